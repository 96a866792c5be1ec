/*
 * worst_report - the failures of each level that break the most shards.
 *
 * `faultline worst` searches one level at a time. These functions write each struct worst
 * (analysis/worst) as CSV or JSON. For text, worst_text.h collects all levels into one document.
 */
#ifndef CMD_WORST_WORST_REPORT_H
#define CMD_WORST_WORST_REPORT_H

#include <stdio.h>

#include "cmd/worst/worst_text.h"
#include "output/columns.h"
#include "output/print_document.h"

/* Prints the CSV heading. Call worst_rows() for each level, and then rows_done(). */
struct rows_out worst_begin_csv(FILE *out);
/* Adds the rows of a level. Targets that are broken by the same sets share rows. */
void worst_rows(struct rows_out *rows, const struct model *m, uint8_t level, const struct worst *w);
/*
 * These add members to the open JSON object, and need j->model. `complete`: the search for outages
 * wasn't stopped.
 */
void worst_level_json(struct json *j, uint8_t level, const struct worst *w, bool complete);
void worst_write_outages_json(struct json *j, const struct write_outages *outages);
/* Adds a row for each failure whose result is in doubt. */
void worst_uncertain_rows(struct rows_out *rows, const struct model *m,
                          const struct uncertain_failures *found);

/* Prints the result of `worst --slow`. */
void worst_print_slow(FILE *out, enum format format, const char *file,
                      const struct slow_ranking *r, struct text_look look);

#endif
