/* maintenance - decides whether domains can be taken down now, and suggests what to do if not */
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

/* The part of all harm that counts. */
struct protection {
	enum target keep; /* only the loss of this, so no pause and no overload; TARGETS: all harm */
	bool partial;     /* it is enough if some clients are served */
	uint32_t service; /* only this one, or NO_SERVICE for all */
};

/* These take NULL for a protection from all harm. */
static inline bool protection_covers_service(const struct protection *p, uint32_t service)
{
	return !p || p->service == NO_SERVICE || p->service == service;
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
	const struct step *step; /* one or more 'drain' and 'kill' actions */
	/* longest accepted pause of writes; DURATION_NONE: the service's rto, or 10 s */
	duration pause;
	/* further failures at the level of the first domain that must do no more harm than now */
	uint32_t headroom;
	const struct protection *only; /* NULL: all harm counts */
	bool needs_settled; /* every member must be up and have caught up */
	bool only_verdict;  /* and handovers, but neither the risk nor other domains */
	bool has_unasked_members;                 /* of a live cluster, so that can't be confirmed */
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

/* `flags` has what is new for it. A harm that only maintenance knows adds none. */
struct harmed_shard {
	uint32_t shard;
	enum shard_harm harm;
	shard_flags flags;
	bool needs_only_handover;
};
typedef VEC(struct harmed_shard) harmed_list;

/* A domain that can be taken down instead. `whole`: a larger one, as a whole. */
struct maintenance_choice { place_id place; bool whole; };

/* Shards of a service whose leader can hand over before it is stopped. */
struct leader_handover {
	uint32_t service, shards, first;
	domain_id leader, successor; /* of the first one */
};

/* A machine that is up, and the first service with a replica on it that serves nothing. */
struct lagging_member { domain_id machine; uint32_t service; };

/* What isn't as it should be before the step. */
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
	bool is_unsettled; /* only these keep the answer from being yes: see `needs_settled` */
	bool is_unconfirmed; /* only `has_unasked_members` keeps it from being yes */
	bool is_undecided; /* no harm was found, but `headroom` has too many failures to try them all */
	/* If the step does no harm as stated, the unknowns under whose interpretations it does. */
	deciding_list unknowns;
	/* Budgets that permit no eviction, and workloads that would lose their last pods. */
	budget_list blocking;
	/* Budgets that wait for evicted pods, which may lack room or have it; and unknown leaders. */
	budget_list may_block, slowing;
	struct state *after;                 /* the state with the step applied */
	harmed_list harmed;                  /* worst first, then in file order */
	/* the load of machines after the step, [domain], and where leaders move */
	struct machine_load *machines;
	struct leader_moves leader_moves;
	/* [domain] what it may carry: 1, unless `load` in `survive` sets a limit or turns it off */
	double *limits;
	/* the busiest machine that would carry too much, and more than before; or NO_DOMAIN */
	domain_id overloaded;
	uint32_t other_overloads;            /* number of others */
	bool is_limited;                     /* the limit of any of these isn't 1 */

	/* If not allowed, what to do first. Only one of `returns`, `catching_up` and `edits` is set. */
	VEC(struct leader_handover) handovers;      /* of services with a command for it */
	VEC(uint32_t) incomplete; /* services whose members are back, but wait for an operator */
	VEC(struct action) returns;          /* failed domains that must come back before the step */
	VEC(domain_id) catching_up;          /* members that must catch up before the step */
	/* from advise_maintenance(), in `arena`; NULL if there are none */
	const struct advice *edits, *options;
	bool advice_ran_out;
	struct arena arena;
	/* domains that can be taken down now instead */
	VEC(struct maintenance_choice) instead;
	VEC(place_id) part; /* if the step has several domains: those that can be taken down together */

	VEC(uint32_t) restarted; /* shards whose only pod a drain starts again elsewhere */

	/* If allowed, the risk until the domains are back. */
	/* under their interpretations, a shard lacks the spare that it shows */
	deciding_list spare_unknowns;
	/* shards that one more failure can stop or leave with less data, but not before the step */
	VEC(uint32_t) no_spare;
	/* of these, shards that get new replicas from the system, and when at the earliest */
	uint32_t repaired;
	duration repaired_after;
	struct next_failure next;            /* worst next failure, at the level of the first domain */
	struct data_risk risk;               /* the one that leaves the least of the data */
};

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

void maintenance_check(const struct maintenance_question *q, struct maintenance_result *ret);
void maintenance_release(struct maintenance_result *a);

/*
 * Returns [nshards], for the caller to free: whether a shard has a replica on the domains of the
 * step, or is changed by it.
 */
bool *maintenance_find_concerned_shards(const struct maintenance_question *q,
                                        const struct maintenance_result *a);

#endif
