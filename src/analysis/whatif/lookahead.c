/* lookahead - single facts about steps that haven't been taken, for views and reports. */
#include "analysis/whatif/lookahead.h"

#include <string.h>

#include "analysis/survive/survive.h"
#include "engine/evaluate.h"
#include "engine/sweep.h"

/* ---- failures ---- */

static struct sweep sweep_for_shard(struct state *s, uint32_t shard)
{
	struct sweep sweep = sweep_begin(s);

	sweep_follow(&sweep, model_service_of(engine_model(state_engine(s)), shard));
	return sweep;
}

uint32_t lookahead_service_harm(struct state *s, place_id failed)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(s);
	CLEANUP(free_pointer) struct step_delta *deltas = xcalloc(m->nservices + 1ul, sizeof(*deltas));
	uint32_t n = 0;

	state_last_service_deltas(sweep_fail(&sweep, &failed, 1), deltas);
	ARRAY_EACH(delta, deltas, model_count_own_services(m))
		n += (delta->harm.count[IMPACT_STOP] > 0) + (delta->harm.count[IMPACT_UNSAFE] > 0);
	return n;
}

struct outcome lookahead_outcome(struct state *s, uint32_t shard, const place_id *failed,
                                 uint32_t n)
{
	CLEANUP(sweep_end) struct sweep sweep = sweep_for_shard(s, shard);

	return *state_outcome(sweep_fail(&sweep, failed, n), shard);
}

void lookahead_single_failures(struct engine *e, uint32_t shard, const place_id *places, size_t n,
                               struct shard_snapshot *ret)
{
	struct sweep sweep = sweep_for_shard(state_new(e), shard);

	for (size_t i = 0; i < n; i++)
		ret[i] = snapshot_of_shard(sweep_fail(&sweep, &places[i], 1), shard);
	state_free(sweep.state);
}

/* Returns the first shard that is broken by itself, or else the last broken one, or NO_SHARD. */
static uint32_t choose_broken_shard(const struct state *s, enum target target,
                                    const uint32_t *shards, size_t n)
{
	uint32_t broken = NO_SHARD;

	ARRAY_EACH(shard, shards, n) {
		const struct outcome *o = state_outcome(s, *shard);

		if (target_holds(target, o))
			continue;
		broken = *shard;
		if (!o->stopped_by_shard)
			break;
	}
	return broken;
}

bool lookahead_broken_shard(struct state *s, const struct suspected_cut *cut,
                            struct shard_why *ret_why, struct shard_snapshot *ret_snapshot)
{
	CLEANUP(vec_release) VEC(uint32_t) intact = {0};

	ARRAY_EACH(shard, cut->shards, cut->nshards)
		if (target_holds(cut->target, state_outcome(s, *shard)))
			vec_push(&intact, *shard);
	if (!intact.len)
		return false;
	CLEANUP(sweep_end) struct sweep sweep = sweep_for_shard(s, intact.at[0]);
	const struct state *then = sweep_fail(&sweep, cut->failed, cut->nfailed);
	const uint32_t broken = choose_broken_shard(then, cut->target, intact.at, intact.len);

	if (broken == NO_SHARD)
		return false;
	*ret_why = state_explain_closest_side(then, broken);
	*ret_snapshot = snapshot_of(then, ret_why);
	return true;
}

/* ---- other steps ---- */

void lookahead_effects(const struct state *s, const struct step *step, enum effect *ret)
{
	struct state *then = state_clone(s);

	state_step(then, step, ret);
	state_free(then);
}

struct shard_snapshot lookahead_in_other_model(const struct state *s, struct engine *other,
                                               uint32_t shard)
{
	struct state *then = state_replayed(s, other);
	const struct shard_snapshot snapshot = snapshot_of_shard(then, shard);

	state_free(then);
	return snapshot;
}

static void count_forced_recovery(struct forced_recoveries *all, const struct outcome *o)
{
	if (!o->accepted)
		return;
	const shard_flags flags = shard_flags_of(o);

	all->shards++;
	all->writing += !(flags & SHARD_NO_WRITES);
	all->losing_data += health_of_data(flags) >= HEALTH_DATA_OFFLINE;
	all->losing_writes += (flags & (SHARD_WRITES_LOST | SHARD_WRITES_AT_RISK)) != 0;
	all->rpo = duration_max(all->rpo, o->loss.rpo);
	all->last = *o;
}

struct forced_recoveries lookahead_forced_recoveries(const struct state *s,
                                                     const struct step *steps, size_t n)
{
	struct state *then = state_clone(s);
	struct forced_recoveries all = {.shards = 0};

	ARRAY_EACH(step, steps, n) {
		size_t ntouched;

		state_step(then, step, NULL);
		const uint32_t *touched = state_touched(then, &ntouched);

		ARRAY_EACH(shard, touched, ntouched) {
			const struct outcome before = *state_outcome(s, *shard);
			struct outcome after = *state_outcome(then, *shard);

			if (outcome_only_has_earlier_loss(&before, &after))
				after.loss = (struct shard_loss){.verdict = DATA_SAFE};
			count_forced_recovery(&all, &after);
		}
	}
	state_free(then);
	return all;
}

struct state *state_after_first_steps(const struct state *s, size_t n)
{
	struct state *then = state_new(state_first_engine(s));

	for (size_t i = 0; i < n; i++)
		state_step(then, state_step_at(s, i), NULL);
	return then;
}

struct state *state_after_failure(const struct state *s, place_id p)
{
	struct state *copy = state_clone(s);

	state_step_on(copy, VERB_KILL, &p, 1);
	return copy;
}

bool lookahead_runs_on_one_replica(struct engine *e, uint32_t shard)
{
	const uint32_t n = shard_size(engine_model(e), shard);
	CLEANUP(free_pointer) uint8_t *failures = xcalloc(n, 1);

	memset(failures + 1, GONE_DOWN, n - 1);
	const struct outcome alone = outcome_after(e, evaluate_healthy(e, shard), failures,
	                                           LIMITS_AS_BEFORE);

	return !(shard_flags_of(&alone) & SHARD_NO_WRITES);
}
