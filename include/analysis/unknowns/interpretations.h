/*
 * interpretations - the placement and its steps as they would be if some unknowns came out badly.
 *
 * Domains, services and shards have the same numbers as in the stated model, which is the one that
 * the input describes. Services that the file lacks come after its own.
 *
 *	struct interpreter r;
 *
 *	interpreter_begin(&r, state_first_engine(s), &unknowns, READ_PLAUSIBLY);
 *	struct state *then = interpreter_replay(&r, s, state_position(s), NULL);
 *	...
 *	state_free(then);
 *	interpreter_end(&r);
 */
#ifndef ANALYSIS_UNKNOWNS_INTERPRETATIONS_H
#define ANALYSIS_UNKNOWNS_INTERPRETATIONS_H

#include "analysis/unknowns/unknown_lists.h"
#include "engine/state.h"

typedef VEC(struct action) read_actions; /* the actions of a step under an interpretation */

/* How pessimistically unknowns are interpreted. */
enum interpretation_strength {
	READ_PLAUSIBLY, /* as clusters are usually set up: a yes must hold under this */
	/*
	 * Like READ_PLAUSIBLY, but no service depends on one that the file lacks. If the loss of that
	 * service's quorum is harm enough, steps then needn't visit all shards of its dependents.
	 */
	READ_QUORUMS_ALONE,
	/*
	 * Without any help from what the file lacks: a missing service has a member on every machine
	 * and replaces no leader, and copies aren't spread. This shows what an answer assumes.
	 */
	READ_AT_WORST,
	/* Quorums stay unlisted, but are on the other side of a partition that ties them. */
	READ_OTHER_SIDE,
};

struct interpreter {
	const struct model *stated;
	unknown_list unknowns;
	/* for each unknown: the quorum that its machines of unknown location form, or NO_SHARD */
	VEC(uint32_t) quorums;
	const place_list *relevant; /* if set, steps take no other machines of unknown location */
	struct model *model;   /* NULL if the unknowns change only steps */
	struct engine *engine; /* for `model`, or else the stated engine */
};

/*
 * Applies unknowns of the engine's model, of which each service may have one with INTERPRET_VALUE.
 * Copies the list. Takes time for each replica if the model changes.
 */
void interpreter_begin(struct interpreter *r, struct engine *stated, const unknown_list *unknowns,
                       enum interpretation_strength strength);
/*
 * Like interpreter_begin(), but puts replicas of unknown location in the domains that `step` takes
 * down, or else in those that are down in `s`.
 */
void interpreter_begin_for(struct interpreter *r, const struct state *s, const struct step *step,
                           const unknown_list *unknowns, enum interpretation_strength strength);
/* Returns whether any unknown is about where replicas are, and so needs interpreter_begin_for(). */
bool unknowns_have_unplaced_replicas(const unknown_list *unknowns);
/* Returns the first of its unknowns that is about a service or about none, or NULL. */
const struct unknown *interpreter_unknown_about(const struct interpreter *r, uint32_t service);
/* Free the states from interpreter_replay() before you call this. */
void interpreter_end(struct interpreter *r);

/*
 * Returns a state that has taken the first `nsteps` steps of `stated`. Machines of unknown state
 * are down from the start, except those that `next` takes: these are up. `next` can be NULL. The
 * caller frees the state.
 */
struct state *interpreter_replay(const struct interpreter *r, const struct state *stated,
                                 size_t nsteps, const struct step *next);
/* Returns whether `next` takes a machine of unknown state, which affects interpreter_replay(). */
bool interpreter_depends_on_step(const struct interpreter *r, const struct step *next);

/*
 * Returns the step with the machines of unknown location that it may take, too. Its actions are in
 * `ret`, which the caller frees. `stated` is a state of the stated model, before or after the step.
 */
struct step interpreter_actions_for_step(const struct interpreter *r, const struct state *stated,
                                         const struct step *step, read_actions *ret);

/*
 * Moves members whose zones the file leaves to a provider into the zones that the steps take, so
 * that no result depends on the order of the topology. Returns whether the model has such members.
 * Its engines are then out of date.
 */
bool guess_zones_for_steps(struct model *m, const struct step *steps, size_t n);

/* Returns whether a step kills, drains or isolates a machine, or a part of it. */
bool step_takes_machine(const struct model *m, const struct step *step, domain_id machine);
/*
 * Returns whether a step takes a machine of the unknown that is up in `before`, by a kill, a drain
 * or a partition. If the unknown has a spare, the step must take more pods than that.
 */
bool step_takes_uncertain(const struct state *before, const struct step *step,
                          const struct unknown *u);
/*
 * Returns how many of u->machines are up in `before` and taken down by the step. A machine that is
 * listed several times, once for each pod, counts each time.
 */
uint32_t step_count_taken_pods(const struct state *before, const struct step *step,
                               const struct unknown *u);

/*
 * Returns the number of steps in the scenario 'as-found' if the state begins with all of them, or
 * 0.
 */
size_t state_as_found_steps(const struct state *s);

#endif
