/*
 * trials - takes the same steps as stated and under unknowns, and decides which shards are worse
 *
 * Every command and view tries unknowns here. A round is a copy of the placement in which some of
 * them turned out badly. Domains, services and shards have the same numbers as in the stated model,
 * and services that the file lacks come after its own.
 *
 *	rounds_add(&rounds, &unknowns, GROUP_BY_KIND, STRENGTH_PLAUSIBLE);
 *	VEC_EACH(r, &rounds) {
 *		round_begin(r, trial_start_at(now), NULL);
 *		round_compare(r, &comparison, &worse);
 *	}
 *	rounds_release(&rounds);
 */
#ifndef ANALYSIS_UNKNOWNS_TRIALS_P_H
#define ANALYSIS_UNKNOWNS_TRIALS_P_H

#include "analysis/unknowns/answer_basis.h"
#include "analysis/unknowns/taken_machines.h"
#include "analysis/unknowns/uncertain_requirements.h"
#include "model/guessed_levels.h"

typedef VEC(struct action) read_actions; /* the actions of a step under an interpretation */

/* How pessimistically unknowns are interpreted. */
enum strength {
	STRENGTH_PLAUSIBLE, /* as clusters are usually set up: a yes must hold under this */
	/*
	 * The same, but no service depends on one that the file lacks. If the loss of that service's
	 * quorum is harm enough, steps then needn't visit all shards of its dependents.
	 */
	STRENGTH_QUORUMS_ALONE,
	/*
	 * Without any help from what the file lacks: a missing service has a member on every machine
	 * and replaces no leader, and copies aren't spread. This shows what an answer assumes.
	 */
	STRENGTH_WORST,
	/* Quorums stay unlisted, but are on the other side of a partition that ties them. */
	STRENGTH_OTHER_SIDE,
};

/* ---- trials.c: rounds ---- */

struct round {
	unknown_list unknowns; /* in the model's order */
	enum strength strength;
	bool counts_pauses;         /* a machine of unknown location can also make a pause too long */
	const place_list *relevant; /* if set, steps take no other machines of unknown location */
	/* if set, the model is a copy for an analysis that reads these itself: see leave_open() */
	const unknown_list *left_open;
	/* round_begin() sets the rest */
	const struct model *stated;
	struct model *model; /* NULL if the unknowns change only steps */
	struct state *state;
	size_t nadded; /* steps at its beginning that the stated state doesn't have */
	/* for each unknown: the quorum that its machines of unknown location form, or NO_SHARD */
	VEC(uint32_t) quorums;
};
typedef VEC(struct round) round_list;

enum grouping {
	/* all at once. A service has one other value at a time, so each value adds a round */
	GROUP_TOGETHER,
	GROUP_BY_ID,      /* the same for each ID */
	GROUP_BY_SERVICE, /* one of each service at a time */
	GROUP_BY_KIND,    /* as enum round_kind says, which takes the fewest rounds that can tell why */
};

/* Appends rounds for the unknowns that can be tried. */
void rounds_add(round_list *rounds, const unknown_list *all, enum grouping grouping,
                enum strength strength);
/* Appends those for all unknowns with STRENGTH_OTHER_SIDE, if one is an unlisted quorum. */
void rounds_add_other_side(round_list *rounds, const unknown_list *all);
/*
 * Appends those for all unknowns but the numbers of copies, if `least` IDs are left. Fewer copies
 * can also survive more: three need two, where four need three.
 */
void rounds_add_without_copies(round_list *rounds, const unknown_list *all, size_t least,
                               enum strength strength);
/* Appends the rounds of a joint trial that compares shards. They count pauses, as `can` does. */
void rounds_add_joint(round_list *rounds, const unknown_list *all, bool may_be_partitioned);
void rounds_release(round_list *rounds);

/* The stated state from which a round begins. */
struct trial_start {
	struct engine *engine;
	const struct state *state; /* NULL: the healthy one */
	size_t nsteps;             /* how many of its steps count */
};
struct trial_start trial_start_at(const struct state *s);
struct trial_start trial_start_of(const struct analysis *a);

/* A step that a round makes as bad as it can. */
struct aim {
	const struct state *state; /* stated, before or after the step */
	const struct step *step;   /* or NULL, for what is down in the state */
	bool takes_running;        /* the machines of unknown state that it takes are up */
};

/*
 * Builds the model of a round, and replays the steps of `from` in r->state. Takes time for each
 * replica if the model changes. `aim` can be NULL.
 */
void round_begin(struct round *r, struct trial_start from, const struct aim *aim);
/*
 * Moves a round that has begun without an aim to another start, with the same places down. The
 * first `ncommon` steps of the two are the same, and include those of 'as-found'.
 */
void round_restart(struct round *r, struct trial_start from, size_t ncommon);
/* Frees the model and the state, if the round has begun. It can begin again. */
void round_end(struct round *r);
/* Ends a round, and frees its list. */
void round_release(struct round *r);
/* Returns whether one of its unknowns changes that. With CHANGES_PLACES, it depends on its aim. */
bool round_changes(const struct round *r, enum interpretation_change what);
/* Returns whether a result of round_read_step() takes a machine of unknown state. */
bool round_takes_unknown_state(const struct round *r, const struct step *read);
/* Returns whether one of its unknowns is another value of a setting. */
bool round_has_value(const struct round *r);
/* Returns the first of its unknowns that is about a service or about none, or NULL. */
const struct unknown *round_unknown_about(const struct round *r, uint32_t service);

/* ---- trials.c: what is worse ---- */

struct trial_question {
	const struct state *stated;
	duration pause; /* the longest accepted one, or DURATION_NONE for each service's own */
	struct harm_filter only;
	size_t first;            /* the first step of `stated` that the round hasn't taken */
	bool is_after_each_step; /* otherwise, only the shards that the last step touches count */
	bool has_lasting_harm;   /* losses and outages from any step count if they are still there */
};

struct worse_shard {
	uint32_t shard;
	int by;
	bool is_newly_held; /* only the round has a dependency that stops it */
};
typedef VEC(struct worse_shard) worse_list;

/* Returns how much worse a shard is in a round than in c->stated, or 0. */
int round_worsens(const struct round *r, const struct trial_question *c, uint32_t shard);
/*
 * Takes the remaining steps of c->stated in a round, and appends the shards that are worse. Returns
 * the work, in replicas, unless it compares after each step.
 */
uint64_t round_compare(struct round *r, const struct trial_question *c, worse_list *ret);

/* ---- unknown_lists.c ---- */

bool unknowns_have_kind(const unknown_list *unknowns, enum interpretation kind);

/* ---- interpreted_model.c ---- */

/* Returns whether the service has another setting or other roles under an unknown. */
static inline bool unknown_is_other_setup(const struct unknown *u)
{
	return unknown_value(u)->otherwise || unknown_value(u)->norder;
}
/* Returns whether the interpretation of an unknown is about its service, and not about steps. */
bool unknown_changes_service(const struct unknown *u);
bool unknown_changes_model(const struct unknown *u);
/*
 * Returns a copy of the model under the interpretations, or NULL if none of them changes it. It
 * shares data with `m`, so free it first, with model_free_members().
 */
struct model *interpreted_model(const struct model *m, const unknown_list *unknowns,
                                enum strength strength);

/*
 * Settles the vague places of such a copy, except those in a list. If the list has guessed levels,
 * gives all requirements the other ones. No engine may use the copy yet.
 */
void leave_open(struct model *m, const unknown_list *unknowns);
/* Returns whether an unknown is about a location, or about machines inside of wider domains. */
bool unknown_is_vague_place(const struct unknown *u);
/* Returns a requirement with the levels that it has under another reading of the topology. */
struct survive_requirement with_other_levels(const struct model *m, level_reading reading,
                                             struct survive_requirement r, struct arena *arena);

/* ---- interpreted_steps.c ---- */

/* Returns the shard that the machines of an unknown location form alone, or NO_SHARD. */
uint32_t find_unlocated_quorum(const struct model *m, const struct unknown *u);
/*
 * Returns the step with the machines of unknown location that it may take, too. Its actions are in
 * `ret`, which the caller frees. `stated` is a state of the stated model, before or after the step.
 */
struct step round_read_step(const struct round *r, const struct state *stated,
                            const struct step *step, read_actions *ret);

/* ---- worst_places.c ---- */

/* Returns [ndomains], to be freed: 2 for domains that the aim takes, 1 for those that are down. */
uint8_t *find_danger(const struct aim *aim);
/* Applies INTERPRET_PLACE to a result of interpreted_model(). `danger` can be NULL. */
void place_at_worst(struct model *m, const struct unknown *u, const uint8_t *danger);

/* ---- taken_machines.c ---- */

/* Returns whether an action kills, drains or isolates its place. */
bool action_takes_down(const struct action *a);
/*
 * Returns the step with one more action for each domain that it leaves without both supplies of a
 * pair. `s` is the state before or after it. The actions are in `ret`, which the caller frees.
 */
struct step step_with_lost_supplies(const struct state *s, const struct step *step,
                                    read_actions *ret);
/* Returns whether a step of the scenario 'as-found' has taken a machine down. */
bool was_found_down(const struct state *s, domain_id machine);

/* ---- returned_leaders.c ---- */

/* Returns whether an unknown is about a return that the steps of a state, or NULL, don't have. */
bool unknown_waits_for_return(const struct state *s, const struct unknown *u);

/* ---- second_failures.c ---- */

/*
 * Returns whether a step from step_with_lost_supplies() goes beyond one failure of a service.
 * `has_sequel`: another failure must be survivable afterward, as with `can --headroom`.
 */
bool step_exceeds_one_failure(const struct state *before, const struct step *whole,
                              uint32_t service, bool has_sequel);
/* The same for the failures of a requirement that something keeps running. */
bool requirement_exceeds_one_failure(struct analysis *a, const struct survive_requirement *r,
                                     uint32_t service);

/* ---- untried_unknowns.c ---- */

/*
 * Returns whether a step takes a machine of the unknown that is up in `before`, and more than it
 * can spare. For a gap, the step's effect counts, not its verb: healing a switch ends a partition.
 */
bool step_takes_uncertain(const struct state *before, const struct step *step,
                          const struct unknown *u);
/* The same for a step from step_with_lost_supplies(), which many unknowns can share. */
bool whole_step_takes_uncertain(const struct state *before, const struct step *whole,
                                const struct unknown *u);
/* The same for any of the user's steps that lead from one state to another. */
bool steps_take_uncertain(const struct state *before, const struct state *after,
                          const struct unknown *u);
/* Returns whether a step takes a replica of the unknown's service, a dependency or a dependent. */
bool step_concerns_service_of(const struct model *m, const struct step *step,
                              const struct unknown *u);
/* Returns whether the user's steps in a state have reached an unknown with ROUND_UNTRIED. */
bool state_reaches_unknown(const struct state *s, const struct unknown *u);
/* The same for several unknowns of its model, in one replay of the steps. Sets ret[nunknowns]. */
void state_mark_reached_unknowns(const struct state *s, const unknown_list *all, bool *ret);

/* ---- named_unknown.c ---- */

/* Adds the open unknowns under which a state is worse. */
void find_unknowns_of_state(const struct state *s, struct basis_question q,
                            struct named_unknown *ret);
/* A longer pause or a larger loss differs in degree, a new outage or loss in kind. */
enum worsening { NOT_WORSE, WORSE_IN_DEGREE, WORSE_IN_KIND };
/* Sets ret[unknown] for the assumptions without which a state is worse. */
void try_assumptions_in_state(const struct state *s, struct basis_question q,
                              const unknown_list *assumptions, enum worsening *ret);

/* ---- answer_basis.c ---- */

/*
 * Returns whether an assumption is about how a service is set up, in a way that no trial can rule
 * out. Every answer names it in which the service gets through the loss of a member.
 */
bool unknown_is_about_setup(const struct model *m, const struct unknown *u);

/* ---- unlocated_failures.c ---- */

/*
 * Appends the requirements for which a failure is only fatal, or only exceeds `rpo` or `rto`, if it
 * also takes machines of unknown location, or replicas in a domain that is only a name. `wanted`
 * has the services that count. With `is_joint`, tries the kinds of vague places together, so the
 * unknown in a result needn't be its cause.
 */
void list_missed_with_unlocated(struct analysis *a, const bool *wanted, bool is_joint,
                                uncertain_requirements *ret);

/* ---- uncertain_requirements.c ---- */

/* Returns whether the stated model meets what `r` doubts. */
bool is_met_as_stated(struct analysis *a, const struct uncertain_requirement *r);
/*
 * Appends what a service only meets as stated of `r.requirement`, which is `as_read` under the
 * unknowns. Copies the other members from `r`.
 */
void compare_requirement(const struct interpreted_analysis *under, const unknown_list *unknowns,
                         const struct survive_requirement *as_read, struct uncertain_requirement r,
                         uncertain_requirements *ret);
/* Begins a round at the start of an analysis, and returns its own. Free that before round_end(). */
struct analysis *round_begin_analysis(struct round *r, struct analysis *a);
/* Returns whether an unknown is open, and a gap that failures can meet. */
bool is_gap_in_failures(const struct unknown *u);
/*
 * Appends the requirements of a service whose failures meet a gap in it, or in a dependency. These
 * failures can also take the machines of `locations`.
 */
void list_gaps(struct analysis *a, uint32_t service, const unknown_list *locations,
               uncertain_requirements *ret);
/* Appends the requirements that single unknowns leave open. */
void list_missed_under_each(struct analysis *a, const bool *wanted, uncertain_requirements *ret);

#endif
