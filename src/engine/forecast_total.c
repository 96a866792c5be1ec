/* forecast_total - counts damage, and compares failures by it */
#include "engine/forecast_total.h"

#include "base/mem.h"

#define NO_DATA (TROUBLE_DATA_OFFLINE | TROUBLE_DATA_LOST)
#define RECENT_WRITES (TROUBLE_WRITES_AT_RISK | TROUBLE_WRITES_LOST | TROUBLE_SPLIT)
#define SOME_REQUESTS (TROUBLE_SOME_CLIENTS | TROUBLE_CUT_OFF)

/* A shard has a damage if the step adds `any` of some troubles. */
static const struct damage_rule {
	trouble_set any, unless_added, unless_then;
	enum condition condition; /* for the total, if no damage before it has one */
} rules[DAMAGES] = {
	[DAMAGE_DATA_LOST] = {.any = TROUBLE_DATA_LOST, .condition = CONDITION_DATA_LOST},
	[DAMAGE_NO_DATA] = {.any = NO_DATA, .condition = CONDITION_DATA_OFFLINE},
	[DAMAGE_SPLIT] = {.any = TROUBLE_SPLIT, .condition = CONDITION_SPLIT_BRAIN},
	[DAMAGE_STOP] = {.any = STOP_TROUBLES, .condition = CONDITION_DOWN},
	[DAMAGE_NO_WRITES] = {.any = TROUBLE_NO_WRITES},
	[DAMAGE_NO_READS] = {.any = TROUBLE_NO_READS},
	[DAMAGE_STALE_READS] = {.any = TROUBLE_STALE_READS},
	[DAMAGE_STOP_WITH_DATA] = {.any = STOP_TROUBLES, .unless_added = NO_DATA},
	[DAMAGE_WRITES_LOST] = {.any = TROUBLE_WRITES_LOST, .unless_added = TROUBLE_SPLIT | NO_DATA,
	                        .condition = CONDITION_LOST_WRITES},
	[DAMAGE_UNSAFE] = {.any = LOSS_TROUBLES, .condition = CONDITION_MAY_LOSE_WRITES},
	[DAMAGE_RECENT_WRITES] = {.any = RECENT_WRITES, .unless_then = NO_DATA},
	[DAMAGE_WRITES_AT_RISK] = {.any = TROUBLE_WRITES_AT_RISK,
	                           .unless_added = TROUBLE_SPLIT | TROUBLE_WRITES_LOST},
	[DAMAGE_SOME_REQUESTS] = {.any = SOME_REQUESTS, .unless_added = STOP_TROUBLES,
	                          .condition = CONDITION_SOME_REQUESTS_FAIL},
	[DAMAGE_OVERLOAD] = {.any = TROUBLE_OVERLOAD, .condition = CONDITION_OVERLOADED},
	[DAMAGE_PAUSE] = {.any = TROUBLE_PAUSE, .condition = CONDITION_PAUSE},
	[DAMAGE_ANY] = {.any = ALL_TROUBLES & ~RESERVE_TROUBLES},
	[DAMAGE_NO_SPARE] = {.any = TROUBLE_NO_SPARE},
	[DAMAGE_DEGRADED] = {.any = TROUBLE_REPLICA_SHORT},
};

damage_set damages_of(trouble_set added, trouble_set then)
{
	damage_set found = 0;

	ARRAY_EACH(rule, rules, DAMAGES) {
		const bool is_excluded = added & rule->unless_added || then & rule->unless_then;

		if (added & rule->any && !is_excluded)
			found |= 1u << (rule - rules);
	}
	return found;
}

void forecast_total_add(struct forecast_total *total, damage_set damages, uint32_t n)
{
	for (; damages; damages &= damages - 1)
		total->count[__builtin_ctz(damages)] += n;
}

void forecast_total_add_shards(struct forecast_total *total, trouble_set added,
                               const struct outcome *then, uint32_t n)
{
	if (!added)
		return;
	const damage_set damages = damages_of(added, troubles_of(then));

	forecast_total_add(total, damages, n);
	if (damages & 1u << DAMAGE_RECENT_WRITES)
		total->rpo = duration_max(total->rpo, then->rpo);
	if (damages & 1u << DAMAGE_PAUSE)
		total->pause = duration_max(total->pause, then->rto);
}

enum condition condition_of_total(const struct forecast_total *total)
{
	for (enum damage d = 0; d < DAMAGES; d++)
		if (total->count[d] && rules[d].condition != CONDITION_RUNNING)
			return rules[d].condition;
	return CONDITION_RUNNING;
}

int compare_forecasts(const struct forecast_total *a, const struct forecast_total *b,
                      damage_set counted)
{
	for (enum damage d = 0; d < DAMAGES; d++)
		if (counted & 1u << d && a->count[d] != b->count[d])
			return a->count[d] > b->count[d] ? 1 : -1;
	return 0;
}

/* ---- one target ---- */

static struct forecast_total effects_on_data(const struct forecast_total *total)
{
	struct forecast_total of = {.rpo = total->rpo};

	for (enum damage d = 0; d < DAMAGE_ANY; d++)
		if (rules[d].any & (NO_DATA | RECENT_WRITES))
			of.count[d] = total->count[d];
	of.count[DAMAGE_ANY] = of.count[DAMAGE_NO_DATA] + of.count[DAMAGE_RECENT_WRITES];
	return of;
}

static void copy_damage(struct forecast_total *to, const struct forecast_total *from, enum damage d)
{
	forecast_total_add(to, damages_of(rules[d].any, 0), from->count[d]);
}

struct forecast_total effects_on(const struct forecast_total *total, unsigned target)
{
	struct forecast_total of = {.pause = 0};

	if (target == ALL_EFFECTS)
		return *total;
	if (target == TARGET_DATA)
		return effects_on_data(total);
	copy_damage(&of, total, DAMAGE_SOME_REQUESTS);
	if (target == TARGET_WRITES) {
		copy_damage(&of, total, DAMAGE_NO_WRITES);
		copy_damage(&of, total, DAMAGE_PAUSE);
		of.pause = total->pause;
	} else {
		copy_damage(&of, total, DAMAGE_NO_READS);
		copy_damage(&of, total, DAMAGE_STALE_READS);
	}
	return of;
}
