/*
 * edit_plan - the fixes that can be applied without a person's decision, as one change
 *
 * `suggest --write`, `suggest --survive` and the explorer's S all show and apply this plan. It
 * never accepts a risk, states a fact, adds a machine, or has a change that `diff` refuses. A
 * service that needs one of these is left out, with what it lacks.
 *
 * A new requirement is added to a copy of the placement, and is then planned for like any other. A
 * service only keeps it if `check` finds it met after the plan, with no new error or warning.
 */
#ifndef ADVICE_EDIT_PLAN_H
#define ADVICE_EDIT_PLAN_H

#include "advice/adviser.h"

/* A failure to add to a service's `survive`, as in the file: "az", "2 rack". */
struct new_requirement {
	uint32_t service;
	const char *failure;
	/* in a plan: why only a person can write it, such as "web2 would inherit it"; or NULL */
	const char *why_unwritten;
};
typedef VEC(struct new_requirement) new_requirements;

struct plan_question {
	const struct model *model;
	const struct model_text *text;
	const bool *scope;             /* [nservices] those whose own requirements count */
	struct suggest_question moves; /* only its `service`, `shard` and `level` count */
	const struct state *down;      /* no replica goes to what is down in it; or NULL */
	bool evacuates;                /* replicas also leave what has failed there, at any cost */
	struct finding_filter filter;
	/* At most one for each service. Those that the service meets already are dropped. */
	new_requirements requirements;
	/* Returns why a change can't be saved, or NULL. The text is copied. Can be NULL. */
	const char *(*why_unsavable)(void *with, const struct model_change *change);
	void *with;
	struct work_limit *work_limit; /* or NULL */
};

/* All edits of one service. Its notes have what they cost when the whole plan is applied. */
struct planned_fix {
	struct advice advice;
	const char *why;               /* a finding that it is for, or NULL */
	struct latency_change latency; /* if it only moves replicas; otherwise zeros */
};

static inline bool planned_fix_only_moves(const struct planned_fix *fix)
{
	ARRAY_EACH(edit, fix->advice.change.edits, fix->advice.change.nedits)
		if (!edit_is_move(edit))
			return false;
	return !fix->advice.change.nsettings;
}

/* A service that misses a requirement after the plan, or doesn't get its new one. */
struct left_out_service {
	uint32_t service;
	const char *failure; /* that of the new requirement, or NULL */
	const char *lacks;   /* "a new machine for db in az b" */
	const char *why;     /* the finding that remains, or NULL */
	const char *fix;     /* the edits that a person could make, or NULL */
	const char *refusal; /* if these can't be saved as they are: the reason; otherwise NULL */
};

/* All texts belong to the plan. */
struct edit_plan {
	VEC(struct planned_fix) fixes;         /* in a safe order */
	new_requirements requirements;         /* by service */
	VEC(struct left_out_service) left_out; /* by service */
	struct model_change change;            /* the fixes, and the requirements that can be written */
	size_t nunplanned; /* new requirements that the text can't take; these are left out */
	size_t ntrusted;   /* requirements that `check` takes on trust after the plan */
	/* The work limit has ended the search. `fixes` has those so far, and `change` is empty. */
	bool is_incomplete;
	struct arena arena;
};

/* The caller releases `ret`. */
void edit_plan_find(const struct plan_question *q, struct edit_plan *ret);
/* Appends the edits of the fixes that only move replicas. */
void edit_plan_list_moves(const struct edit_plan *plan, edit_list *ret);
void edit_plan_release(struct edit_plan *plan);

#endif
