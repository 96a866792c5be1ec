/*
 * conditions - what the data after some steps depends on, beyond what the steps say
 *
 * The actions of a step happen at the same time, and each step lasts until the cluster has settled.
 * Real machines boot and stop seconds apart, and can be back before a failover. So this takes the
 * steps again with such differences, and lists those that lose more. It changes no outcome.
 */
#ifndef ANALYSIS_WHATIF_CONDITIONS_H
#define ANALYSIS_WHATIF_CONDITIONS_H

#include "engine/missing_data.h"
#include "engine/state.h"

enum condition_kind {
	CONDITION_DRAIN_LAST,     /* the leader stops after the others, because it has to start first */
	CONDITION_START_FIRST,    /* the places start before the other members of the step */
	CONDITION_START_TOGETHER, /* none of the orders that were tried is safe */
	CONDITION_DRAIN_FIRST,    /* the leader stops before the other members of the step */
	CONDITION_DRAIN_TOGETHER, /* neither before nor after them */
	CONDITION_LATE_RESTART,   /* the leader stays down until it has been replaced */
	CONDITION_REBUILT,        /* the old leader was made a standby before it returned */
	CONDITION_RETIRED,        /* the members that a restore has replaced stay off */
	CONDITION_CAUGHT_UP,      /* the standby had all writes when the old leader was shut down */
	CONDITION_RAISED,         /* a person has undone a lowered quorum */
	CONDITION_LEADER_FIRST,   /* after a full stop, the last leader leads before the others start */
	CONDITION_KINDS
};
extern const char *const condition_names[CONDITION_KINDS];

struct data_condition {
	enum condition_kind kind;
	size_t step; /* counts from 1 */
	uint32_t shard;
	bool is_example; /* it stands for other shards of its service, to which the steps do the same */
	place_list places;
	struct data_amount loss; /* for good, if the condition isn't met; before CONDITION_REBUILT */
	bool has_lost;           /* less than that is lost anyway */
	bool needs_failover;     /* the loss only comes if an operator then promotes a standby */
	bool needs_start;        /* it comes when the members start, which no step does yet */
};

struct data_conditions {
	VEC(struct data_condition) all; /* by shard, and then by step */
	bool is_cut_short;              /* the limit on work has left some untried */
};

/* Returns whether the last leader has to lead before the others start, after a full stop. */
bool has_start_rule(const struct service *sv);
/* Returns whether a shard has several members that can take the lead, and all of them are down. */
bool is_fully_stopped(const struct state *s, uint32_t shard);

/* Returns the conditions of the steps that are in force. The caller releases them. */
struct data_conditions data_conditions_find(const struct state *s);
void data_conditions_release(struct data_conditions *conditions);

#endif
