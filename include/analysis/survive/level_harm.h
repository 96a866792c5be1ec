/* level_harm - the worst that the failure of one domain of a level does to a service */
#ifndef ANALYSIS_SURVIVE_LEVEL_HARM_H
#define ANALYSIS_SURVIVE_LEVEL_HARM_H

#include "analysis/analysis.h"

/* Each member is the worst of all these failures, so they can come from different ones. */
struct level_harm {
	enum health requests; /* HEALTH_RUNNING unless requests fail */
	enum health data;
	uint32_t waits_for; /* for HEALTH_WAITS: the dependency */
	duration pause;     /* the longest pause among shards that accept writes afterward */
	duration rpo;
	place_id place;     /* the first of the worst failures; NO_PLACE if none does harm */
	bool is_incomplete; /* some failures weren't tried, so it may be worse */
};

/* What the calls for one analysis share. All but `a` starts as zeros. */
struct harm_search {
	struct analysis *a;
	uint64_t work; /* past a limit, large services with dependencies are no longer simulated */
};

/*
 * Finds the harm to a service for each of `levels`, which can include LEVEL_SHARED, and writes
 * ret[nlevels]. Overloads don't count. Visits only the service and its dependencies.
 */
void level_harms_find(struct harm_search *search, uint32_t service, const uint8_t *levels,
                      size_t nlevels, struct level_harm *ret);

#endif
