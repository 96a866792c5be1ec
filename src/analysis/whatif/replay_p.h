/* replay - takes the steps of a state again for one shard, to try other timings of each */
#ifndef ANALYSIS_WHATIF_REPLAY_P_H
#define ANALYSIS_WHATIF_REPLAY_P_H

#include "analysis/whatif/conditions.h"
#include "model/service.h"

/* What a step does to a domain. One that goes down and up again has both bits. */
enum { DOMAIN_KILLED = 1, DOMAIN_DRAINED = 2, DOMAIN_RETURNS = 4, DOMAIN_WIPED = 8 };

struct shard_replay {
	const struct state *actual; /* after all steps */
	size_t nsteps;
	uint8_t *changes;   /* [nsteps][ndomains] DOMAIN_* bits */
	bool keeps_members; /* so the steps can skip all other shards */
	uint64_t work_end;

	uint32_t shard;
	size_t step;         /* the one to vary; counts from 0 */
	struct state *state; /* before that step */
	struct data_conditions *found;
};

/* ---- replay.c ---- */

struct shard_replay replay_begin(const struct state *actual, struct data_conditions *found);
void replay_end(struct shard_replay *r);
/* Goes back to before the first step, for another shard. */
void replay_restart(struct shard_replay *r, uint32_t shard);
/* Takes the step as it was given. */
void replay_advance(struct shard_replay *r);
/* Returns whether the limit on work is reached, and notes that in the result. */
bool replay_must_stop(struct shard_replay *r);

/* Returns the DOMAIN_* bits of a step. */
uint8_t replay_change(const struct shard_replay *r, size_t step, domain_id d);
/* Returns the domain of the shard's leader in r->state, or NO_DOMAIN. */
domain_id replay_leader(const struct shard_replay *r);
/* Returns what the shard has lost for good. */
struct data_amount lost_amount(const struct state *s, uint32_t shard);
/* Records a condition of this shard, by default for this step. Copies the places. */
void replay_report(struct shard_replay *r, struct data_condition condition, const place_id *places,
                   size_t n);

static inline const struct model *replay_model(const struct shard_replay *r)
{
	return engine_model(state_engine(r->state));
}

static inline bool is_larger_amount(struct data_amount a, struct data_amount b)
{
	return data_amount_compare(a, b) < 0;
}

/* ---- full_stop.c ---- */

/* Returns whether the step stops the last of several members that will race when they start. */
bool step_stops_racing_members(const struct shard_replay *r);

/* ---- step_order.c: both leave r->state as it was ---- */

/* Lets each member that returns in the step come last. */
void try_start_orders(struct shard_replay *r);
/* Lets the leader stop before and after the other members that the step drains. */
void try_drain_order(struct shard_replay *r);

#endif
