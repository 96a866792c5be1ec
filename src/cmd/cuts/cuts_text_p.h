/* cuts_text - the text of cuts */
#ifndef CMD_CUTS_CUTS_TEXT_P_H
#define CMD_CUTS_CUTS_TEXT_P_H

#include "cmd/cuts/cuts_report.h"
#include "output/design_parts.h"

void print_cuts_text(FILE *out, struct analysis *analysis, const struct cuts_report *r);
/* Prints one table for all targets, as text or CSV. */
void print_single_points(FILE *out, enum format format, struct analysis *analysis,
                         const struct cuts_report *r);

/* ---- cuts_question.c ---- */

/* Returns whether a shard matches r->service and r->shard. */
bool cuts_include_shard(const struct model *m, const struct cuts_report *r, uint32_t shard);
/*
 * Like cuts_include_shard(), for text. It shows the parts of a service only on request, because the
 * service's own cut sets include their effect.
 */
bool cuts_show_shard(const struct model *m, const struct cuts_report *r, uint32_t shard);
/* Names the services that are broken without a failure. */
void add_broken_services(struct document *doc, enum target target, const named_ids *services);

#endif
