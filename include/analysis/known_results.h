/*
 * known_results - results about single services, which the analyses of similar models share
 *
 * Advice compares a file with hundreds of changed copies, in each of which most services are as in
 * an earlier one. What failures do to a service depends on its own members, and on those of all
 * that it needs. A hash of these is the service's *version*, and results are kept by version.
 */
#ifndef ANALYSIS_KNOWN_RESULTS_H
#define ANALYSIS_KNOWN_RESULTS_H

#include "analysis/analysis.h"
#include "base/mem.h"
#include "base/table.h"

/* Zeroed, it is empty. */
struct known_results {
	struct table index; /* of `values` */
	VEC(const void *) values;
	struct arena arena;
};

void known_results_release(struct known_results *known);

/*
 * Lets an analysis of the healthy state use and extend `known`, which must outlive it. Models with
 * the same number as their `family` may differ only in the members of their shards.
 */
void analysis_share_results(struct analysis *a, struct known_results *known, uint64_t family);

enum result_kind {
	KNOWN_TOLERANCE,
	KNOWN_EXTENT,
};

struct result_key {
	uint32_t service;
	enum result_kind kind;
	uint64_t detail; /* a hash of the rest of the question */
};

/* Returns NULL if the result isn't known, or the analysis shares none. */
const void *analysis_recall(const struct analysis *a, struct result_key key);
/*
 * Returns the arena for what a result points to. Returns NULL if the analysis keeps no result,
 * because it shares none, or its work limit may have cut this one short.
 */
struct arena *analysis_arena_for_results(const struct analysis *a);
/* Keeps a copy of a result, under the same conditions. */
void analysis_remember(const struct analysis *a, struct result_key key, const void *value,
                       size_t size);

#endif
