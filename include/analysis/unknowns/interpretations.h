/*
 * interpretations - the placement and its steps as they would be if some doubts came out badly.
 *
 * Domains, services and shards have the same numbers as in the stated model. Services that the
 * file lacks come after its own.
 *
 *	struct reading r;
 *
 *	reading_begin(&r, state_first_engine(s), &doubts, READ_PLAUSIBLY);
 *	struct state *then = reading_replay(&r, s, state_position(s), NULL);
 *	...
 *	state_free(then);
 *	reading_end(&r);
 */
#ifndef ANALYSIS_UNKNOWNS_INTERPRETATIONS_H
#define ANALYSIS_UNKNOWNS_INTERPRETATIONS_H

#include "analysis/unknowns/unknown_lists.h"
#include "engine/state.h"

typedef VEC(struct action) read_actions;

enum reading_strength {
	READ_PLAUSIBLY, /* as clusters are usually set up: a yes must hold under this */
	/*
	 * The same, but nothing needs a missing service. If the loss of its quorum is harm enough, this
	 * saves each step from visiting all shards of the services that would.
	 */
	READ_QUORUMS_ALONE,
	/*
	 * Without any help from what the file lacks: a missing service has a member on every machine
	 * and replaces no leader, and copies aren't spread. This shows what an answer rests on.
	 */
	READ_AT_WORST,
};

struct reading {
	const struct model *stated;
	doubt_list doubts;
	/* for each doubt: the quorum that its machines of unknown location form, or NO_SHARD */
	VEC(uint32_t) quorums;
	struct model *model;   /* NULL if the doubts change only steps */
	struct engine *engine; /* of `model`, or else the stated one */
};

/*
 * Applies doubts of the engine's model, of which each service may have one with READING_VALUE.
 * Copies the list. Takes time for each replica if the model changes.
 */
void reading_begin(struct reading *r, struct engine *stated, const doubt_list *doubts,
                   enum reading_strength strength);
/*
 * The same, but replicas of unknown place are in what `step` takes, or else in what is down in `s`.
 */
void reading_begin_for(struct reading *r, const struct state *s, const struct step *step,
                       const doubt_list *doubts, enum reading_strength strength);
/* Returns whether that makes a difference for these doubts. */
bool has_unplaced_replicas(const doubt_list *doubts);
/* Free the states of the reading first. */
void reading_end(struct reading *r);

/*
 * Returns a state that has taken the first `nsteps` steps of `stated`. Machines of unknown state
 * are down from the start, except those that `next` takes: these are up. `next` can be NULL.
 */
struct state *reading_replay(const struct reading *r, const struct state *stated, size_t nsteps,
                             const struct step *next);
/* Returns whether `next` has an effect on that, because it takes a machine of unknown state. */
bool reading_depends_on_step(const struct reading *r, const struct step *next);

/*
 * Returns the step with the machines of unknown location that it may take, too. Its actions are in
 * `ret`, which the caller frees. `stated` is a state of the stated model, before or after the step.
 */
struct step reading_of_step(const struct reading *r, const struct state *stated,
                            const struct step *step, read_actions *ret);

/* Returns whether a step kills, drains or isolates a machine, or a part of it. */
bool step_takes_machine(const struct model *m, const struct step *step, domain_id machine);
/*
 * Returns whether a step takes a machine of the doubt that is up in `before`, by a kill, a drain
 * or a partition. If the doubt has a spare, the step must take more pods than that.
 */
bool step_takes_doubted(const struct state *before, const struct step *step, const struct doubt *d);
/* Returns how many of the machines of a doubt the step takes, with repeated ones. */
uint32_t count_taken_pods(const struct state *before, const struct step *step,
                          const struct doubt *d);

/* Returns how many of the first steps of a state are those of the scenario 'as-found'. */
size_t state_as_found_steps(const struct state *s);

#endif
