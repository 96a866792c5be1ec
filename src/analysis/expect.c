/*
 * expect - sums up what users can expect of each service: see analysis/expect.h
 *
 * Further failures are tried once for each transition. A million shards have only a few of these.
 */
#include "analysis/expect.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "engine/evaluate.h"

#define NO_REPLICA UINT32_MAX

struct spare_trial {
	uint32_t last; /* the first replica whose failure would stop writes or reads, or NONE */
	bool lost_split_writes; /* in the last step, a side of a split brain gave up its writes */
};
struct spare_trials { struct table index; VEC(struct spare_trial) all; };

static bool is_running(const struct outcome *o)
{
	return is_yes_or_partial(o->writes) && is_yes_or_partial(o->reads);
}

/* Returns the first replica whose failure would stop writes or reads, or NONE. */
static uint32_t find_vital_replica(const struct state *s, uint32_t shard, transition_id now)
{
	struct engine *e = state_engine(s);
	uint32_t n = shard_size(engine_model(e), shard);
	uint8_t gone[MAX_REPLICAS], failures[MAX_REPLICAS] = {0};

	memcpy(gone, transition_gone(e, now), n);
	for (uint32_t i = 0; i < n; i++) {
		if (gone[i] & ~GONE_EMPTY)
			continue;
		failures[i] = GONE_DOWN | GONE_LOST;
		struct outcome then = outcome_after(e, now, failures, LIMITS_AS_BEFORE);
		failures[i] = 0;
		if (!is_running(&then))
			return i;
	}
	return NO_REPLICA;
}

static bool lost_split_writes(const struct state *s, uint32_t shard)
{
	struct shard_why why = {.replicas = NULL};

	state_why(s, shard, &why);
	return why.sides_met || why.side_stopped_writing;
}

static bool has_lost(const struct outcome *o)
{
	return o->split || o->data == DATA_LOST || o->step_data >= DATA_STALE ||
	       (o->step_data == DATA_RECENT_LOST && is_yes_or_partial(o->writes));
}

static struct expected expected_of_shard(struct spare_trials *t, const struct state *s,
                                         uint32_t shard)
{
	const struct outcome *o = state_outcome(s, shard);
	struct expected e = {EXPECT_SPARE, 1, shard, NO_DOMAIN};

	if (has_lost(o) || !is_running(o)) {
		e.what = has_lost(o) ? EXPECT_LOSS : EXPECT_STOP;
		return e;
	}
	transition_id now = state_transition(s, shard);
	uint32_t i = table_find_or_add(&t->index, now, (uint32_t)t->all.len);
	if (i == t->all.len)
		vec_push(&t->all, (struct spare_trial){find_vital_replica(s, shard, now),
		                                       lost_split_writes(s, shard)});
	if (t->all.at[i].lost_split_writes) {
		e.what = EXPECT_LOSS;
	} else if (t->all.at[i].last != NO_REPLICA) {
		e.what = EXPECT_NO_SPARE;
		e.last = shard_places(engine_model(state_engine(s)), shard)[t->all.at[i].last];
	}
	return e;
}

void expect_after_step(const struct state *s, struct expected *all)
{
	const struct model *m = engine_model(state_engine(s));
	struct spare_trials trials = {.index = {0}};

	for (uint32_t i = 0; i < m->nservices; i++) {
		const struct service *sv = &m->services[i];

		if (all[i].shards && all[i].what == EXPECT_LOSS &&
		    state_outcome(s, all[i].shard)->data != DATA_SAFE)
			continue;
		all[i] = (struct expected){.last = NO_DOMAIN};
		for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
			struct expected e = expected_of_shard(&trials, s, g);

			if (!all[i].shards || e.what > all[i].what)
				all[i] = e;
			else
				all[i].shards += e.what == all[i].what;
		}
	}
	vec_free(&trials.all);
	table_release(&trials.index);
}
