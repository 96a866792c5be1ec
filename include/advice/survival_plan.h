/*
 * survival_plan - adds a failure to `survive` of services, with the changes that meet it
 *
 * A service only gets the requirement if `check` then has no new error or warning. The plan never
 * accepts a risk, states a fact or asks for a new machine: a service that needs one of these keeps
 * its replicas and settings, unless another one needs it, and is listed with what it lacks.
 */
#ifndef ADVICE_SURVIVAL_PLAN_H
#define ADVICE_SURVIVAL_PLAN_H

#include "base/work_limit.h"
#include "engine/state.h"
#include "model/advice.h"
#include "model/changed_model.h"

/* A failure that a service should survive, as in the file: "az", "2 rack". */
struct survival_wish {
	uint32_t service;
	const char *failure;
};
typedef VEC(struct survival_wish) survival_wishes;

struct survival_question {
	const struct model *model;
	const struct model_text *text; /* it must be able to change settings */
	const struct state *down;      /* no replica goes to what is down in it; or NULL */
	struct work_limit *work_limit; /* or NULL */
};

struct unmet_wish {
	struct survival_wish wish;
	const char *lacks; /* "a new machine in az b for db" */
	const char *why;   /* the finding that it would have, or NULL */
	const char *fix;   /* what a person can do about it, or NULL */
};
typedef VEC(struct unmet_wish) unmet_wishes;

struct survival_plan {
	survival_wishes met;
	unmet_wishes unmet;
	setting_edits requirements; /* the new values of `survive` */
	VEC(struct advice) fixes;   /* in their order, each without the edits of those before it */
	struct model_change whole;  /* the requirements and the fixes */
	bool is_incomplete;         /* the work limit has ended the search, so nothing is met */
	/* private */
	VEC(struct survival_round *) rounds;
	struct arena arena;
};

/* Returns [nservices], to be freed: a service and all that it needs, or all for NO_SERVICE. */
bool *survival_services_in_scope(const struct model *m, uint32_t service);
/*
 * Lists the services that a failure harms or leaves in doubt, unless their `survive` has it or a
 * larger one. `only` selects a service and all that it needs, or is NO_SERVICE. Borrows `failure`.
 * Returns false if no service can be given the requirement.
 */
bool survival_list_harmed(const struct survival_question *q, const char *failure, uint32_t only,
                          survival_wishes *ret);

/* Plans for at most one wish of each service. The caller releases `ret`. */
void survival_plan_find(const struct survival_question *q, const survival_wishes *wishes,
                        struct survival_plan *ret);
/*
 * Takes back the requirements that a model with some fixes doesn't meet, each with `lacks`. That is
 * for callers who make the fixes their own way. Returns whether there were any.
 */
bool survival_plan_withdraw_unmet(const struct survival_question *q, const struct model *fixed,
                                  const char *lacks, struct survival_plan *plan);
void survival_plan_release(struct survival_plan *plan);

#endif
