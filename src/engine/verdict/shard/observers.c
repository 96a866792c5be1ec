/*
 * observers - Data Guard's fast-start failover: `promoted_by: observer`
 *
 * Source: Oracle Data Guard Broker 21c, When Fast-Start Failover Is Enabled and the Observer Is
 * Running, and What Happens if the Master Observer Fails?
 *
 * 1. Only the master observer fails over, and only to a target standby that is up to date.
 * 2. A primary stops if it reaches neither of them, because they may have replaced it.
 * 3. If it loses one of them, it agrees with the other one that no failover can happen. From then
 *    on, it runs alone, too.
 * 4. While the primary reaches the target, they replace a lost master with another observer.
 *
 * The arbiters are the observers, and those in the electorate can be the master. A *partner* is the
 * primary, or a standby that can be the target. If it isn't known which ones have these parts,
 * `trusts_any_observer` says whether any of them will do, or all are needed.
 */
#include "engine/verdict/shard/shard_p.h"

enum { PRIMARY_AND_TARGET = 2 };

struct observed_members {
	uint32_t masters, masters_up, partners, partners_up;
};

static bool is_observer(uint8_t member)
{
	return member_role(member) == ROLE_ARBITER;
}

/* If a standby is synchronous, an asynchronous one isn't the target. */
static bool is_partner(const struct shard_class *k, uint8_t member)
{
	const unsigned role = member_role(member);

	return member_is_current(member) &&
	       (role == ROLE_VOTER || (role == ROLE_STANDBY && !k->sem->has_second_voter));
}

static struct observed_members take_roll_call(const struct shard_class *k, const uint8_t *members,
                                       const uint8_t *faults)
{
	struct observed_members n = {0};

	for (uint16_t i = 0; i < k->n; i++) {
		const bool is_master = is_observer(members[i]) && member_in_electorate(members[i]);

		n.masters += is_master;
		n.masters_up += is_master && is_live(faults, i);
		n.partners += is_partner(k, members[i]);
		n.partners_up += is_partner(k, members[i]) && is_live(faults, i);
	}
	return n;
}

static bool is_armed(struct observed_members n)
{
	return n.masters && n.partners >= PRIMARY_AND_TARGET;
}

static bool reaches_master(const struct shard_class *k, struct observed_members n)
{
	return n.masters_up >= (k->sem->trusts_any_observer ? 1 : n.masters);
}

/* Returns how many partners must be up so that the primary and the target are among them. */
static uint32_t partners_for_both(const struct shard_class *k, struct observed_members n)
{
	return k->sem->trusts_any_observer ? PRIMARY_AND_TARGET : n.partners;
}

bool is_isolated_primary(const struct shard_class *k, const uint8_t *members, const uint8_t *faults)
{
	const struct observed_members n = take_roll_call(k, members, faults);

	return is_armed(n) && !reaches_master(k, n) && n.partners_up < partners_for_both(k, n);
}

bool can_observer_fail_over(const struct shard_class *k, const uint8_t *members,
                            const uint8_t *faults)
{
	const struct observed_members n = take_roll_call(k, members, faults);

	return is_armed(n) && reaches_master(k, n) && n.partners_up + 1 >= partners_for_both(k, n);
}

struct manager_votes count_observed_parties(const struct shard_class *k, const uint8_t *members,
                                            const uint8_t *faults, bool is_stopped)
{
	const struct observed_members n = take_roll_call(k, members, faults);
	const uint32_t up = reaches_master(k, n) + MIN(n.partners_up, PRIMARY_AND_TARGET);

	if (!is_stopped && !is_armed(n))
		return (struct manager_votes){0};
	return (struct manager_votes){is_stopped ? MIN(n.partners_up, 1u) : up, PRIMARY_AND_TARGET + 1};
}

static void set_master(uint8_t *member, bool can_be_master)
{
	*member = (uint8_t)(can_be_master ? *member & ~MEMBER_NONVOTING : *member | MEMBER_NONVOTING);
}

void choose_first_master(const struct shard_class *k, uint8_t *members)
{
	bool is_first = true;

	if (!k->sem->has_observer || k->sem->promoted_by != PROMOTED_BY_FIRST_OBSERVER)
		return;
	for (uint16_t i = 0; i < k->n; i++)
		if (is_observer(members[i])) {
			set_master(&members[i], is_first);
			is_first = false;
		}
}

void replace_lost_master(const struct shard_class *k, uint8_t *members, const uint8_t *faults)
{
	if (!k->sem->has_observer)
		return;
	const struct observed_members n = take_roll_call(k, members, faults);
	const bool can_choose = n.partners_up >= PRIMARY_AND_TARGET;

	if (n.masters && n.masters_up == n.masters)
		return;
	for (uint16_t i = 0; i < k->n; i++)
		if (is_observer(members[i]))
			set_master(&members[i], can_choose && is_live(faults, i));
}
