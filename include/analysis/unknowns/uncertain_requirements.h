/*
 * uncertain_requirements - finds requirements that are met as stated, but not under an
 * interpretation
 */
#ifndef ANALYSIS_UNKNOWNS_UNCERTAIN_REQUIREMENTS_H
#define ANALYSIS_UNKNOWNS_UNCERTAIN_REQUIREMENTS_H

#include "analysis/analysis.h"
#include "model/unknowns.h"

/* The placement under the interpretation of all open unknowns with one ID. */
struct interpreted_analysis {
	struct analysis *stated, *read; /* as the input states it, and under the interpretation */
	/* [nservices] the unknown about the service or a dependency, or NULL */
	const struct unknown **behind;
};
typedef void interpreted_analysis_fn(const struct interpreted_analysis *under, void *context);
/*
 * Calls `visit` for each ID that can change one of the `wanted` services, [nservices]. If the
 * analysis starts after some steps, so does the one under the interpretation.
 */
void unknowns_analyze(struct analysis *a, const bool *wanted, interpreted_analysis_fn *visit,
                      void *context);
/* Returns whether the analysis tries an unknown as a choice of roles (survive/role_choices.h). */
bool unknown_is_role_choice(const struct analysis *a, const struct unknown *u);

enum uncertainty {
	UNCERTAIN_TARGET, /* the target is missed under the interpretation */
	UNCERTAIN_TIME,   /* it holds, but `rto` is missed, or for TARGET_DATA `rpo` */
	UNCERTAIN_GAP,    /* the failure can't be simulated, so nothing is known about it */
	UNCERTAINTIES
};

struct uncertain_requirement {
	const struct unknown *unknown;
	uint32_t service;
	const struct survive_requirement *requirement; /* the failures after which it shows */
	enum target target;
	enum uncertainty kind;
	duration time; /* for UNCERTAIN_TIME: the pause or the loss under the interpretation */
	/* if it takes several unknowns: all of them, with `unknown` first. The analysis owns them */
	const struct unknown **together;
	uint32_t ntogether;
	bool only_strands_clients; /* for UNCERTAIN_TARGET: just some clients lose their local quorum */
};
typedef VEC(struct uncertain_requirement) uncertain_requirements;

/*
 * Lists each requirement once for each unknown that leaves it open, or else for a set of unknowns
 * that does so together. `wanted` is [nservices].
 */
void uncertain_requirements_find(struct analysis *a, const bool *wanted,
                                 uncertain_requirements *ret);

#endif
