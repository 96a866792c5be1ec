/* recovery_changes - finds recoveries by hand that have become much slower, or impossible */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "model/objectives.h"

/* `service` is one of the new file, here and below. */
static struct setting_change begin_recovery_change(const struct diff *d, uint32_t service,
                                                   enum diff_side worse, const char *what)
{
	return (struct setting_change){
		.service = diff_name_in(diff_model(d, DIFF_NEW),
	                            diff_service_on(d, DIFF_NEW, service)->name),
		.what = what,
		.sense = worse == DIFF_NEW ? DIFF_WORSE : DIFF_BETTER,
		.measure = MEASURES_RECOVERY,
	};
}

/* ---- slower ---- */

static duration time_by_hand(const struct diff *d, enum diff_side side, uint32_t service,
                             uint8_t level)
{
	return diff_result_on_side(d, side, d->worst[side], service, level)->by_hand;
}

static bool has_recovery_doubled(duration before, duration now)
{
	return before > 0 && before != DURATION_NONE && now != DURATION_NONE && now - before > before;
}

/* Returns whether the `rto` of a side applies to one failure at a level of the new file. */
static bool has_rto_at(const struct diff *d, enum diff_side side, uint32_t service, uint8_t level)
{
	const struct service *sv = diff_service_on(d, side, service);

	if (!sv->rto.set)
		return false;
	return !sv->nsurvive || diff_required_failure(d, side, sv, level);
}

/* Returns whether the `rto` limits the recovery at a level, or one elsewhere that is as slow. */
static bool is_recovery_limited(const struct diff *d, enum diff_side side, uint32_t service,
                                uint8_t level)
{
	for (uint8_t other = 1; other <= diff_model(d, DIFF_NEW)->nlevels; other++)
		if (d->old_level[other] && has_rto_at(d, side, service, other) &&
		    time_by_hand(d, side, service, other) == time_by_hand(d, side, service, level))
			return true;
	return has_rto_at(d, side, service, level);
}

/* Returns whether `slow` states a time that `fast` leaves to us, and stays within its `rto`. */
static bool states_time_within_rto(const struct service *slow, const struct service *fast,
                                   duration time)
{
	const bool states_more = slow->sem.states_operator > fast->sem.states_operator ||
	                         slow->sem.states_promote > fast->sem.states_promote ||
	                         slow->sem.states_restore > fast->sem.states_restore;

	return states_more && slow->rto.set && !time_exceeds(time, &slow->rto);
}

/* Adds the first recovery that takes more than twice as long on a side, and has no limit there. */
static void find_slow_recovery(struct diff *d, uint32_t service, enum diff_side slow)
{
	struct setting_change c = begin_recovery_change(d, service, slow,
	                                                "recovery by hand, without an rto");

	for (uint8_t i = (uint8_t)(diff_model(d, DIFF_NEW)->nlevels + 1); i-- > 0;) {
		const uint8_t level = i ? i : LEVEL_SHARED;

		if (i && !d->old_level[level])
			continue;
		const duration longer = time_by_hand(d, slow, service, level);
		const duration shorter = time_by_hand(d, !slow, service, level);

		if (!has_recovery_doubled(shorter, longer) || is_recovery_limited(d, slow, service, level))
			continue;
		if (states_time_within_rto(diff_service_on(d, slow, service),
		                           diff_service_on(d, !slow, service), longer))
			continue;
		c.at[slow] = diff_time_words(d, longer);
		c.at[!slow] = diff_time_words(d, shorter);
		vec_push(&d->requirements, c);
		return;
	}
}

/* ---- impossible ---- */

/* Adds a change if only this side has `failover: none`. Another system may have no use for one. */
static void find_missing_failover(struct diff *d, uint32_t service, enum diff_side side)
{
	const struct service *own = diff_service_on(d, side, service);
	const struct service *other = diff_service_on(d, !side, service);
	struct setting_change c = begin_recovery_change(d, service, side, "can fail over");

	if (own->sem.failover != FAILOVER_NONE || other->sem.failover == FAILOVER_NONE)
		return;
	if (strcmp(own->sem.system, other->sem.system) != 0 &&
	    !service_has_standby(diff_model(d, side), own))
		return;
	c.at[side] = "no";
	c.at[!side] = "yes";
	vec_push(&d->requirements, c);
}

void diff_compare_recoveries(struct diff *d, uint32_t service)
{
	find_slow_recovery(d, service, DIFF_NEW);
	find_slow_recovery(d, service, DIFF_OLD);
	find_missing_failover(d, service, DIFF_NEW);
	find_missing_failover(d, service, DIFF_OLD);
}
