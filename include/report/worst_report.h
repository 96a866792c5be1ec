/* worst_report - the failures of each level that break the most shards. */
#ifndef REPORT_WORST_REPORT_H
#define REPORT_WORST_REPORT_H

#include <stdio.h>

#include "analysis/latency.h"
#include "analysis/worst.h"
#include "report/columns.h"

/* Begins text or CSV. Add rows for one or more levels, and end it with rows_done(). */
struct rows_out worst_begin(FILE *out, enum format format, const char *file, const struct model *m,
                            uint32_t size);
/* Adds the rows of a level. Targets that are broken by the same sets share rows. */
void worst_rows(struct rows_out *rows, const struct model *m, uint8_t level, const struct worst *w);
/*
 * These add members to the open object of a document that has a model. `complete`: the search for
 * outages wasn't stopped.
 */
void worst_level_json(struct json *j, uint8_t level, const struct worst *w, bool complete);
void write_outages_json(struct json *j, const struct write_outages *outages);
/*
 * Prints a sentence for each service that can't write because of a dependency: at most `top`, the
 * longest outages first.
 */
void write_outages_text(FILE *out, const struct model *m, const struct write_outages *outages,
                        size_t top);

/* The domains of a level that slow down the most shards: `worst --slow`. */
struct slow_ranking {
	const char *file;
	const struct model *model;
	uint8_t level;
	uint64_t top; /* domains to list */
	uint32_t late_ms;
	bool disk;
	slow_domain_list domains;
};
void slow_ranking_print(FILE *out, enum format format, const struct slow_ranking *r);

/*
 * Prints the failure at each level of `survive` that gives a machine the most leaders, or the most
 * load if it is known. `level` is the only one to try, or 0 for all.
 */
void busiest_failures_text(FILE *out, const struct model *m, const struct analysis *a,
                           uint8_t level);

#endif
