/*
 * lookahead - single facts about steps that haven't been taken, for views and reports.
 *
 * Each function tries the steps and returns plain values. A const state is copied for that. Any
 * other state is used in place, which is faster: it has the same steps in force afterward, but
 * nothing to redo. For the effects on all shards and services, see analysis/whatif/forecast.h.
 */
#ifndef ANALYSIS_WHATIF_LOOKAHEAD_H
#define ANALYSIS_WHATIF_LOOKAHEAD_H

#include "analysis/whatif/shard_snapshot.h"

/* ---- failures ---- */

/* Counts the services that would stop if a place failed, plus those that would miss data. */
uint32_t lookahead_service_harm(struct state *s, place_id failed);
/* Returns the outcome that a shard would have if the `n` places failed at once. */
struct outcome lookahead_outcome(struct state *s, uint32_t shard, const place_id *failed,
                                 uint32_t n);
/* Sets ret[i] to the snapshot of a shard if everything is up and only places[i] fails. */
void lookahead_single_failures(struct engine *e, uint32_t shard, const place_id *places, size_t n,
                               struct shard_snapshot *ret);

/* Failures that may take writes, reads or data from some shards of one service. */
struct suspected_cut {
	const place_id *failed;
	uint32_t nfailed;
	const uint32_t *shards;
	size_t nshards;
	enum target target;
};
/*
 * Explains the first of the shards that the failures would newly break. Prefers one that doesn't
 * merely stop with another shard. Returns false if none breaks. Otherwise, the caller passes
 * `ret_why` to shard_why_release().
 */
bool lookahead_broken_shard(struct state *s, const struct suspected_cut *cut,
                            struct shard_why *ret_why, struct shard_snapshot *ret_snapshot);

/* ---- other steps ---- */

/* Sets ret[i] to the effect that action `i` of the step would have. */
void lookahead_effects(const struct state *s, const struct step *step, enum effect *ret);
/* Returns the snapshot of a shard if the steps of `s` were taken on the model of another engine. */
struct shard_snapshot lookahead_in_other_model(const struct state *s, struct engine *other,
                                               uint32_t shard);

/* What the `accept` actions of some steps would do. */
struct forced_recoveries {
	uint32_t shards;        /* that are forced to continue */
	uint32_t writing;       /* how many of them accept writes again */
	uint32_t losing_data;   /* how many of them lose all data */
	uint32_t losing_writes; /* how many of them lose recent writes, or may */
	duration rpo;           /* the longest RPO among them */
	struct outcome last;    /* the outcome of the last of them */
};
struct forced_recoveries lookahead_forced_recoveries(const struct state *s,
                                                     const struct step *steps, size_t n);

/* Returns a new state with only the first `n` steps of `s`. The caller frees it. */
struct state *state_after_first_steps(const struct state *s, size_t n);
/* Returns a copy of `s` in which a place has failed. The caller frees it. */
struct state *state_after_failure(const struct state *s, place_id p);
/* Returns whether a shard would accept writes with only its first replica, its needs aside. */
bool lookahead_runs_on_one_replica(struct engine *e, uint32_t shard);

#endif
