/* uncertain_requirements - finds requirements that are met as stated, but not under a reading */
#ifndef ANALYSIS_UNKNOWNS_UNCERTAIN_REQUIREMENTS_H
#define ANALYSIS_UNKNOWNS_UNCERTAIN_REQUIREMENTS_H

#include "analysis/analysis.h"
#include "model/unknowns.h"

/* The placement under the reading of all open doubts with one ID. */
struct doubted_analysis {
	struct analysis *stated, *read;
	const struct doubt **behind; /* [nservices] its own doubt, that of a dependency, or NULL */
};
typedef void doubted_analysis_fn(const struct doubted_analysis *under, void *context);
/*
 * Calls `visit` for each ID that can change one of the `wanted` services, [nservices]. This is
 * about the placement with everything up, so there is no call if the analysis starts after some
 * steps.
 */
void analyze_under_doubts(struct analysis *a, const bool *wanted, doubted_analysis_fn *visit,
                          void *context);

struct doubted_requirement {
	const struct doubt *doubt;
	/* a requirement that is missed under its reading */
	uint32_t service;
	const struct survive_goal *goal;
	enum target target;
};
typedef VEC(struct doubted_requirement) doubted_requirements;

/* Lists them by the ID of the doubt. */
void find_doubted_requirements(struct analysis *a, doubted_requirements *ret);

#endif
