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
 * Calls `visit` for each ID that can change one of the `wanted` services, [nservices]. This is
 * about the placement with everything up, so there is no call if the analysis starts after some
 * steps.
 */
void unknowns_analyze(struct analysis *a, const bool *wanted, interpreted_analysis_fn *visit,
                      void *context);

struct uncertain_requirement {
	const struct unknown *unknown;
	/* a requirement that is missed under its interpretation */
	uint32_t service;
	const struct survive_requirement *requirement;
	enum target target;
};
typedef VEC(struct uncertain_requirement) uncertain_requirements;

/* Lists the uncertain requirements, grouped by the ID of their unknown. */
void uncertain_requirements_find(struct analysis *a, uncertain_requirements *ret);

#endif
