/*
 * recovery_plan - how services run again, as data. advice/recovery/recovery.h makes it, and has
 * simulated all of its actions. Reports and views only display it.
 */
#ifndef ANALYSIS_REVIVE_RECOVERY_PLAN_H
#define ANALYSIS_REVIVE_RECOVERY_PLAN_H

#include "engine/evaluate.h"
#include "model/advice.h"

/* ---- without the failed domains ---- */

enum recovery_action {
	RECOVERY_NONE,   /* it follows by itself, once its dependencies run */
	RECOVERY_REFILL, /* time passes until its new members have the data */
	RECOVERY_START,  /* members that wait for an operator */
	RECOVERY_DEPLOY, /* new instances of a service without data */
	RECOVERY_LOWER,  /* the number of replicas that writes need */
	RECOVERY_ADD,    /* a new replica, if that number can't be lowered */
	RECOVERY_PROMOTE,
	RECOVERY_FORCE, /* the survivors continue without their quorum */
	RECOVERY_RESTORE,
	RECOVERY_EMPTY,    /* it starts without its data */
	RECOVERY_RECREATE, /* the same on new members, if it has no data worth keeping */
	RECOVERY_ACTIONS
};

/* Returns whether the old members would disagree with the new ones if they still ran. */
static inline bool recovery_needs_fencing(enum recovery_action recovery_action)
{
	return recovery_action >= RECOVERY_PROMOTE;
}

/* Acknowledged writes that are lost, from least to most. */
enum loss_extent {
	LOSES_NOTHING,
	LOSES_MAYBE, /* nothing if the survivor was up to date, which nobody has checked */
	LOSES_RECENT,
	LOSES_SINCE_BACKUP,
	LOSES_EVERYTHING,
};
struct recovery_loss {
	enum loss_extent extent;
	duration bound; /* DURATION_NONE if there is none */
};

/* What a person needs for a step if the system has no `operator`. */
#define USUAL_OPERATOR_TIME ((duration)30 * 60 * 1000000)

/* One recovery action for the shards of one service. */
struct recovery_step {
	struct advice advice; /* one step, or none for RECOVERY_NONE */
	enum recovery_action recovery_action;
	uint32_t stage; /* from 0; the steps of a stage don't depend on each other */
	uint32_t service, nshards;
	uint32_t after;               /* the dependency that is back last before it, or NO_SERVICE */
	VEC(transition_id) snapshots; /* of its shards before the plan */
	place_list places; /* the survivors or the new members; empty if shards differ in them */
	const char *how;   /* the product's procedure, with commands in backticks; or NULL */
	const char *manual;     /* the vendor's procedure and page, or NULL */
	bool may_be_impossible; /* it forces a quorum, and the product isn't known to allow that */
	bool keeps_leader; /* it promotes a standby to a synchronous replica, and not to the leader */
	bool has_choice;   /* several survivors have data */
	bool ends_outage;  /* otherwise, a further step does */
	struct recovery_loss loss;
	duration takes, done_after; /* the latter since the failure; DURATION_NONE if unknown */
	bool is_time_assumed;       /* `takes` includes USUAL_OPERATOR_TIME */
};

static inline bool recovery_step_is_for(const struct recovery_step *step, transition_id snapshot)
{
	VEC_EACH(own, &step->snapshots)
		if (*own == snapshot)
			return true;
	return false;
}

/* What becomes of a service. Of its shards, the one with the last of these decides. */
enum fate {
	FATE_KEEPS_RUNNING,
	FATE_RUNS_APART, /* only inside an isolated domain, so it must not be forced outside */
	FATE_RECOVERS,
	/* it stays down: */
	FATE_NOT_TRIED, /* the allowance of work ran out */
	FATE_NO_WAY,
	FATE_WAITS, /* for a dependency that stays down */
	FATE_EXTERNAL,
	FATE_NO_ROOM,     /* no domain is up that could take it */
	FATE_SHUT_DOWN,   /* members were only drained, so it is better to start them */
	FATE_PARTITIONED, /* voters still run on another side */
	FATE_UNSUPPORTED, /* the product can't continue with a minority */
	FATE_GONE,        /* too little of its data is left */
	FATES
};

struct service_fate {
	enum fate fate;
	uint32_t nshards;          /* with that fate */
	uint32_t waits_for;        /* for FATE_WAITS */
	struct recovery_loss loss; /* in all, with that of automatic failovers */
	duration done_after;
	bool misses_rpo, misses_rto;
};

struct recovery_plan {
	struct advice advice;            /* the whole plan: a step for each stage */
	VEC(struct recovery_step) steps; /* by stage */
	struct service_fate *services;   /* [nservices] */
	uint32_t nstopped, nrecovered;   /* services of the file */
	duration done_after;
	struct arena arena;
};

/* ---- with them ---- */

/* What can come back to end the problems of a service. */
struct comeback {
	/* One step that heals, joins or does both. A second one starts the service by hand. */
	struct advice advice;
	struct recovery_loss loss;
};
typedef VEC(struct comeback) comeback_list;

struct ways_out {
	uint32_t nservices;
	comeback_list *comebacks; /* [nservices] alternatives */
	struct recovery_plan plan;
};

#endif
