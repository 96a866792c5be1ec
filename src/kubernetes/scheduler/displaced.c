/* displaced - counts the pods that their own rules keep pending after a failure */
#include "kubernetes/scheduler/displaced_p.h"

/* ---- displaced pods ---- */

/* Whether a node is left that can run the pods. */
static bool can_run_displaced(const struct displaced *d, uint32_t node)
{
	return !d->down[node] && d->filter->usable[node] &&
	       (d->zone == NO_DOMAIN || d->zone == d->filter->zone[node]);
}

uint32_t *count_staying(const struct displaced *d, const struct filter_rule *rule)
{
	uint32_t *pods = xcalloc(rule->ndomains + 1, sizeof(*pods));

	for (uint32_t i = 0; d->on && i < d->placed; i++)
		if (!d->down[d->on[i]] && rule->domain[d->on[i]] != NO_DOMAIN)
			pods[rule->domain[d->on[i]]]++;
	return pods;
}

/* ---- anti-affinity ---- */

uint32_t count_held_apart(const struct displaced *d, const struct filter_rule *rule)
{
	CLEANUP(free_pointer) uint32_t *pods = count_staying(d, rule);
	uint32_t places = 0;

	for (uint32_t i = 0; i < d->filter->nnodes && places < d->pods; i++) {
		if (!can_run_displaced(d, i))
			continue;
		if (rule->domain[i] == NO_DOMAIN) /* without the label, any number of pods */
			places = d->pods;
		else if (!pods[rule->domain[i]]++)
			places++;
	}
	return d->pods > places ? d->pods - places : 0;
}

/* ---- spread constraints ---- */

struct spread_after spread_after_failure(const struct displaced *d,
                                         const struct filter_rule *rule)
{
	enum { COUNTS = 1, IS_LEFT = 2 };
	CLEANUP(free_pointer) uint8_t *domains = xcalloc(rule->ndomains + 1, sizeof(*domains));
	uint8_t failed = rule->honors_taints || d->waits_for_nodes ? 0 : COUNTS;
	struct spread_after after = {0};

	for (uint32_t i = 0; i < d->filter->nnodes; i++)
		if (rule->domain[i] != NO_DOMAIN)
			domains[rule->domain[i]] |= !d->down[i] ? COUNTS | IS_LEFT : failed;
	for (uint32_t i = 0; i < rule->ndomains; i++) {
		after.domains += domains[i] != 0;
		after.fails |= domains[i] == COUNTS;
	}
	after.fails |= after.domains < rule->min_domains;
	return after;
}

/* How many more pods the domains accept if none may have more than `skew`. */
static uint64_t count_open(uint64_t places, uint64_t skew, uint64_t low, uint64_t more)
{
	uint64_t full = more / skew, rest = low + more % skew;
	uint64_t open = rest < skew && full < places ? skew - rest : 0;

	return low < skew && full + 1 < places ? open + (places - full - 1) * (skew - low) : open;
}

/* The same for an even distribution, which leaves the fewest places open. */
static uint64_t count_open_if_even(uint64_t places, uint64_t skew, uint64_t low, uint64_t more)
{
	uint64_t open = low < skew ? places * (skew - low) : 0;

	return open > more ? open - more : 0;
}

/*
 * The constraint held when the pods were placed, so that `low` is the fewest pods in a domain, and
 * `low + skew` the most. `failed` domains had `lost` pods. With one more lost pod, at most one more
 * place is open, so that the fewest lost pods are the best case.
 */
static struct held_pods count_held_anywhere(uint64_t pods, uint64_t failed, uint64_t places,
                                            uint64_t skew)
{
	struct held_pods held = {UINT32_MAX, 0};

	for (uint64_t low = 0; failed + places && low <= pods / (places + failed); low++) {
		uint64_t above = pods - low * (places + failed); /* that domains have more than `low` */
		uint64_t fewest = above > skew * places ? above - skew * places : 0;
		uint64_t most = above < skew * failed ? above : skew * failed;

		if (fewest > most)
			continue;
		uint64_t open = count_open(places, skew, low, above - fewest);
		uint64_t lost = low * failed + fewest;
		if (lost <= open)
			return (struct held_pods){0};
		held.least = lost - open < held.least ? (uint32_t)(lost - open) : held.least;
		open = count_open_if_even(places, skew, low, above - most);
		lost = low * failed + most;
		held.most = lost > open + held.most ? (uint32_t)(lost - open) : held.most;
	}
	return held.most ? held : (struct held_pods){0};
}

/* Domains that can run the pods, before and after the failure. */
static uint32_t count_places(const struct displaced *d, const struct filter_rule *rule, bool after)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(rule->ndomains + 1, sizeof(*seen));
	uint32_t n = 0;

	for (uint32_t i = 0; i < d->filter->nnodes; i++) {
		uint32_t domain = rule->domain[i];

		if (domain == NO_DOMAIN || seen[domain] ||
		    !(after ? can_run_displaced(d, i) : d->filter->usable[i]))
			continue;
		seen[domain] = true;
		n++;
	}
	return n;
}

struct held_pods count_held_by_spread(const struct displaced *d, const struct filter_rule *rule)
{
	uint64_t open = 0;

	if (!d->pods || !spread_after_failure(d, rule).fails)
		return (struct held_pods){0};
	uint32_t places = count_places(d, rule, true);
	if (!d->on)
		return count_held_anywhere(d->pods, count_places(d, rule, false) - places, places,
		                           rule->max_skew);
	CLEANUP(free_pointer) uint32_t *staying = count_staying(d, rule);
	for (uint32_t i = 0; i < d->filter->nnodes; i++) {
		uint32_t domain = rule->domain[i];

		if (domain == NO_DOMAIN || !can_run_displaced(d, i) || staying[domain] >= rule->max_skew)
			continue;
		open += rule->max_skew - staying[domain];
		staying[domain] = rule->max_skew; /* counted once */
	}
	uint32_t held = d->pods > open ? d->pods - (uint32_t)open : 0;
	return (struct held_pods){held, held};
}
