/*
 * fix_steps - the order in which people can make the edits of a fix on running servers
 *
 * Services come before those that need them. Within a service, the order is that of enum
 * fix_step_kind, and each step changes at most one member. Only a conversion that makes writes wait
 * for the members comes after them.
 */
#ifndef MODEL_FIX_STEPS_H
#define MODEL_FIX_STEPS_H

#include "model/advice.h"
#include "model/offers.h"

enum fix_step_kind {
	FIX_NEW_SERVICE, /* a coordinator */
	FIX_CONVERSION,  /* another system takes over the servers, and lets members join */
	FIX_MEMBER,      /* failed members are replaced, then new ones join, then the others move */
	FIX_SETTINGS,    /* settings and roles, which may wait for the new members */
};

struct fix_step {
	enum fix_step_kind kind;
	uint32_t service;
	struct advice part;          /* the fix with only this step's edits and their `hows` */
	const struct offers *offers; /* of the service's system, after a conversion if it has had one */
	bool is_converted;
	bool needs_further_machine; /* the step before it has another new machine in the same domain */
	bool is_second_member;      /* it joins a single server */
	/* it is the service's first step that changes a member, or that needs a new server */
	bool is_first_change, is_first_copy;
	const struct standby_list *standbys; /* after this step, or NULL if they aren't known */
};
typedef VEC(struct fix_step) fix_steps;

/* Returns the steps of a fix, for the caller to release. Their parts are in the arena. */
fix_steps fix_steps_of(struct arena *arena, const struct advice *a);

/*
 * A line of a saved plan. Without a label, it is a step, and otherwise about the steps before it.
 */
struct planned_line {
	uint32_t service;
	const char *label, *text;
	uint32_t number; /* of its step; 0: the step follows the last one */
};
typedef VEC(struct planned_line) planned_lines;

#endif
