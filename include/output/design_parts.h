/*
 * design_parts - what the answers of cuts, odds, latency, traffic and compare share
 *
 * The texts belong to the document.
 */
#ifndef OUTPUT_DESIGN_PARTS_H
#define OUTPUT_DESIGN_PARTS_H

#include "analysis/survive/survive.h"
#include "words/document/document.h"

enum { SERVICES_IN_TABLE = 30, NAMES_IN_LINE = 4 };
typedef VEC(uint32_t) named_ids; /* numbers of services to name in a line */

const char *design_service_name(struct document *doc, uint32_t service);
const char *design_service_names(struct document *doc, const named_ids *services);
/* Begins a row with the name of a service, and explains a name that the file doesn't have. */
void begin_design_row(struct document *doc, uint32_t service);
/* Returns "detect 9 s + elect 2 s" for a known RTO, and says where such times come from. */
const char *explain_recovery_time(struct document *doc, uint32_t shard, const struct outcome *o);
/* Returns a time with two digits, for estimates: "6.6 h". */
const char *rough_seconds(struct document *doc, double seconds);
/* Like rough_seconds(), but rounds up: "up to 6.7 h". */
const char *rough_upper_bound(struct document *doc, double seconds);
/* Adds a line that outages of external services aren't checked, if there are such services. */
void add_external_services(struct document *doc);
/* Names the levels that aren't in the set. Returns whether there are any. */
bool add_skipped_levels(struct document *doc, const struct level_set *levels);

#endif
