/* worst_text - the answers of `faultline worst`: the failures that break or slow the most. */
#ifndef CMD_WORST_WORST_TEXT_H
#define CMD_WORST_WORST_TEXT_H

#include "analysis/latency/latency.h"
#include "analysis/whatif/failure_caveats.h"
#include "analysis/worst/uncertain_failures.h"
#include "analysis/worst/worst.h"
#include "words/document/document.h"

/* How far the search got at a level. */
struct searched_level {
	uint8_t level;
	uint32_t domains; /* number of domains that can fail */
	bool undecided;   /* nothing was tried */
	bool proven;      /* there is no worse set */
};

struct worst_facts {
	struct analysis *analysis;
	uint32_t size;                       /* domains in each set */
	size_t top;                          /* outages to name */
	const struct write_outages *outages; /* `of` can be NULL */
	struct uncertain_failures uncertain; /* borrowed */
	struct caveat_filter caveats;
	busiest_list busiest;
	/* from worst_facts_add(), in the same order */
	VEC(struct searched_level) levels;
	affected_services_list impact;
	worst_pauses pauses;
	uint32_t nmore_pauses;
	uint64_t nundescribed; /* harmful sets that `impact` lacks */
};
/* Adds the result of analysis_worst() for one level. */
void worst_facts_add(struct worst_facts *f, uint8_t level, const struct worst *w);
/* Ranks the failures, and keeps the longest pauses. Call it after the last worst_facts_add(). */
void worst_facts_finish(struct worst_facts *f);
void worst_facts_release(struct worst_facts *f);

/* Adds the table of the answer, and the terms that it uses. It is empty if nothing breaks. */
void document_add_worst_table(struct document *doc, const struct worst_facts *f);
/* Fills in the answer of `faultline worst`. Call worst_facts_finish() first. */
void worst_describe(struct document *doc, const struct worst_facts *f);

/* The domains of a level that slow down the most shards: `worst --slow`. */
struct slow_ranking {
	const struct model *model;
	uint8_t level;
	uint64_t top; /* domains to list */
	uint32_t late_ms; /* the delay that was tried */
	bool disk;        /* only disks are slow */
	slow_domain_list domains;
};
/* Fills in the headline, and a row for each of the first r->top domains. */
void worst_describe_slow(struct document *doc, const struct slow_ranking *r);

#endif
