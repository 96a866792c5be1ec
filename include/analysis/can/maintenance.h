/*
 * maintenance - decides whether domains can be taken down now, and suggests what to do if not
 *
 * This is the main header of `faultline can`. maintenance_check() takes the step of a struct
 * maintenance_question on a copy of the start state, and fills a struct maintenance_result.
 *
 * A step is allowed only if it harms no shard and overloads no machine, both as the input states it
 * and if the open unknowns turn out badly. If a search for further failures reaches its limit, the
 * result is undecided, and not a yes. `batches` uses the same definition of harm.
 */
#ifndef ANALYSIS_CAN_MAINTENANCE_H
#define ANALYSIS_CAN_MAINTENANCE_H

#include "analysis/can/data_risk.h"
#include "analysis/can/next_failure.h"
#include "analysis/load/load.h"
#include "analysis/unknowns/unknowns.h"
#include "base/mem.h"
#include "engine/harm.h"
#include "engine/state.h"

#define MAINTENANCE_MAX_HEADROOM 8u

/* Restricts which harm counts. */
struct protection {
	/* only losing this target counts, not pauses or overloads; TARGETS: all harm */
	enum target keep;
	bool partial;     /* it is enough if some clients are served */
	uint32_t service; /* only this one, or NO_SERVICE for all */
	/* if not 0: services from this number on are quorums that the file lacks, and count, too */
	uint32_t first_missing;
};

/* Return whether harm to a service, or to a target, counts. If `p` is NULL, all harm counts. */
static inline bool protection_covers_service(const struct protection *p, uint32_t service)
{
	return !p || p->service == NO_SERVICE || p->service == service ||
	       (p->first_missing && service >= p->first_missing);
}
static inline bool protection_covers_target(const struct protection *p, enum target t)
{
	return !p || p->keep == TARGETS || p->keep == t;
}
/* Returns the target whose quorum a report shows. */
static inline enum target protection_main_target(const struct protection *p)
{
	return !p || p->keep == TARGETS ? TARGET_WRITES : p->keep;
}

struct maintenance_question {
	const struct state *start;
	const struct step *step; /* one or more 'drain', 'kill', 'cut' and 'isolate' actions */
	/* longest accepted pause of writes; DURATION_NONE: the service's rto, or 10 s */
	duration pause;
	/* further failures at the level of the first domain that must do no more harm than now */
	uint32_t headroom;
	const struct protection *only; /* NULL: all harm counts */
	bool needs_settled; /* every member must be up and have caught up */
	bool only_verdict; /* find the verdict and handovers, but not the risk or alternative domains */
	/* some members of a live cluster weren't asked, so they aren't confirmed to be up */
	bool has_unasked_members;
	struct work_limit *work_limit;            /* can end the search for suggestions; or NULL */
	/*
	 * Returns whether the pods that the step evicts certainly have room elsewhere; or NULL. It is
	 * only called if a disruption budget waits for them.
	 */
	bool (*has_room)(const struct maintenance_question *q);
	const void *context; /* for `has_room` */
};

/*
 * An unknown about a budget, an eviction or a leader, and the number of its pods that a step takes.
 */
struct exceeded_budget { const struct unknown *unknown; uint32_t pods; };
typedef VEC(struct exceeded_budget) budget_list;

/* A shard that the step harms. */
struct harmed_shard {
	uint32_t shard;
	enum shard_harm harm;
	shard_flags flags; /* what the step adds; none for a harm that only maintenance defines */
	bool needs_only_handover; /* a leader handover before the step avoids the harm */
};
typedef VEC(struct harmed_shard) harmed_list;

/* A domain that can be taken down instead. `whole`: a larger one, as a whole. */
struct maintenance_choice { place_id place; bool whole; };

/* Shards of a service whose leader can hand over before it is stopped. */
struct leader_handover {
	uint32_t service, shards, first; /* the number of shards, and the first one */
	domain_id leader, successor;     /* in the shard `first` */
};

/* A machine that is up, and the first service with a replica on it that serves nothing. */
struct lagging_member { domain_id machine; uint32_t service; };

/* Members that are down, behind or in an unknown state before the step. */
struct absent_members {
	VEC(place_id) down;
	VEC(struct lagging_member) behind;
	unknown_list unknown; /* about the states of members, one for each ID */
};
static inline bool maintenance_has_absent_members(const struct absent_members *absent)
{
	return absent->down.len || absent->behind.len || absent->unknown.len;
}

struct maintenance_result {
	bool allowed; /* as stated, and under the interpretations of all open unknowns */
	struct absent_members absent;
	bool is_unsettled;   /* only `absent` prevents a yes: see `needs_settled` */
	bool is_unconfirmed; /* only `has_unasked_members` prevents a yes */
	bool is_undecided; /* no harm was found, but `headroom` has too many failures to try them all */
	/* If the step does no harm as stated, the unknowns under whose interpretations it does. */
	deciding_list unknowns;
	/* Budgets that permit no eviction, and workloads that would lose their last pods. */
	budget_list blocking;
	/*
	 * Budgets that wait for evicted pods: `may_block` if the pods may lack room elsewhere, and
	 * `slowing` if they have it. `may_block` also has the unknown leaders that could do harm.
	 */
	budget_list may_block, slowing;
	struct state *after;                 /* the state with the step applied */
	harmed_list harmed;                  /* worst first, then in file order */
	/* the load of machines after the step, [domain], and where leaders move */
	struct machine_load *machines;
	struct leader_moves leader_moves;
	/* [domain] highest allowed share of capacity: 1, unless `load` in `survive` changes it */
	double *limits;
	/* the busiest machine that would carry too much, and more than before; or NO_DOMAIN */
	domain_id overloaded;
	uint32_t other_overloads; /* number of further overloaded machines */
	bool is_limited;          /* some overloaded machine has a limit other than 1 */

	/* If not allowed, what to do first. Only one of `returns`, `catching_up` and `edits` is set. */
	VEC(struct leader_handover) handovers; /* only for services with a handover command */
	VEC(uint32_t) incomplete; /* services whose members are back, but wait for an operator */
	VEC(struct action) returns;          /* failed domains that must come back before the step */
	VEC(domain_id) catching_up;          /* members that must catch up before the step */
	/* from advise_maintenance(), in `arena`; NULL if there are none */
	const struct advice *edits, *options;
	const struct advice *after_return; /* only notes: what remains if `returns` isn't enough */
	bool advice_ran_out; /* advise_maintenance() reached its work limit */
	struct arena arena;
	/* domains that can be taken down now instead */
	VEC(struct maintenance_choice) instead;
	VEC(place_id) part; /* if the step has several domains: those that can be taken down together */

	VEC(uint32_t) restarted; /* shards whose only pod a drain starts again elsewhere */

	/* If allowed, the risk until the domains are back. */
	/* unknowns that could leave a shard without the spare that it seems to have */
	deciding_list spare_unknowns;
	/* shards that one more failure can stop or leave with less data, but not before the step */
	VEC(uint32_t) no_spare;
	/* how many `no_spare` shards the system re-replicates, and when at the earliest */
	uint32_t repaired;
	duration repaired_after;
	struct next_failure next;            /* worst next failure, at the level of the first domain */
	struct data_risk risk;               /* the next failure that leaves the least data */
};

/* Returns whether an unknown, a search limit or an unasked member leaves the answer open. */
static inline bool maintenance_is_undecided(const struct maintenance_result *a)
{
	return a->unknowns.len || a->is_undecided || a->is_unconfirmed;
}

/* Returns the command with which an operator replaces the leader of a shard, or NULL. */
const char *maintenance_handover_command(const struct model *m, uint32_t shard);
/*
 * Returns for each replica whether one of the first `nsteps` steps has stopped it, and its machine
 * is up. The caller frees the array.
 */
bool *maintenance_find_stopped_replicas(const struct state *s, size_t nsteps);

/* Answers the question. Release `ret` with maintenance_release(). */
void maintenance_check(const struct maintenance_question *q, struct maintenance_result *ret);
void maintenance_release(struct maintenance_result *a);

/*
 * Returns [nshards], for the caller to free: whether a shard or one of its parts has a replica on
 * the domains of the step, or is changed or harmed by it. False for the shards in a->restarted.
 */
bool *maintenance_find_concerned_shards(const struct maintenance_question *q,
                                        const struct maintenance_result *a);

#endif
