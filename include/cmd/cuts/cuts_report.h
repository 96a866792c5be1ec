/*
 * cuts_report - minimal cut sets. Text merges the sets of a service's shards, CSV and JSON list
 * them by shard.
 *
 * A struct cuts_report has the question of `faultline cuts`. There can be millions of sets, so
 * cuts_print() runs the search itself (struct cut_finder), one shard at a time.
 */
#ifndef CMD_CUTS_CUTS_REPORT_H
#define CMD_CUTS_CUTS_REPORT_H

#include <stdio.h>

#include "analysis/analysis.h"
#include "analysis/unknowns/unknowns.h"
#include "analysis/whatif/failure_caveats.h"
#include "output/format.h"
#include "output/print_document.h"

struct cuts_report {
	const char *file;
	enum target target;      /* what the sets break */
	struct level_set levels; /* the levels of their domains */
	uint32_t max;            /* the most domains in a set, up to CUTS_MAX_SIZE */
	bool count_only;      /* only count the sets by levels */
	bool all_targets;     /* text and CSV have one table of single points of failure */
	uint32_t service;     /* only this service, or NO_SERVICE */
	const char *shard;    /* only shards with this name, or NULL */
	struct text_look look;
};

/* Returns which harm the question is about. */
static inline struct harm_filter cuts_harm_filter(const struct cuts_report *r)
{
	const unsigned targets = r->all_targets ? (1u << TARGETS) - 1 : 1u << r->target;

	return (struct harm_filter){r->service, .targets = (uint8_t)targets};
}

/* Searches for cut sets from the start state of the analysis, and prints them. */
void cuts_print(FILE *out, enum format format, struct analysis *a, const struct cuts_report *r);
/* Selects the dead networks that cut a service off. No data is at risk there. */
static inline struct caveat_filter cuts_caveat_filter(const struct cuts_report *r)
{
	const struct harm_filter harm = cuts_harm_filter(r);

	return (struct caveat_filter){harm.targets == 1u << TARGET_DATA ? 0 : 1u << CAVEAT_CUT_OFF,
	                              &r->levels, harm.service, .has_pairs = r->max > 1};
}

#endif
