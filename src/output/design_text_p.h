/*
 * design_text - the text output of the design commands: cuts, odds, latency, traffic and compare.
 * Their *_report.c files write JSON and CSV.
 */
#ifndef OUTPUT_DESIGN_TEXT_P_H
#define OUTPUT_DESIGN_TEXT_P_H

#include "analysis/survive/survive.h"
#include "output/compare/compare_report.h"
#include "output/cuts/cuts_report.h"
#include "output/latency/latency_report.h"
#include "output/odds/odds_report.h"
#include "output/traffic/traffic_report.h"

enum { SERVICES_IN_TABLE = 30, NAMES_IN_LINE = 4 };
typedef VEC(uint32_t) named_ids; /* numbers of services to name in a line */

void print_cuts_text(FILE *out, struct analysis *analysis, const struct cuts_report *r);
/* Prints one table for all targets, as text or CSV. */
void print_single_points(FILE *out, enum format format, struct analysis *analysis,
                         const struct cuts_report *r);
void print_odds_text(FILE *out, struct analysis *analysis, const struct odds_report *r);
void print_latency_text(FILE *out, const struct latency_report *r);
void print_traffic_text(FILE *out, const struct model *m, const struct traffic *t,
                        const struct traffic_report *r);
void print_compare_text(FILE *out, const struct file_profiles *c, struct text_look look);

/* ---- design_parts.c. Texts belong to the document. ---- */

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

/* Returns whether a shard matches r->service and r->shard. */
bool cuts_include_shard(const struct model *m, const struct cuts_report *r, uint32_t shard);
/*
 * Like cuts_include_shard(), for text. It shows the parts of a service only on request, because the
 * service's own cut sets include their effect.
 */
bool cuts_show_shard(const struct model *m, const struct cuts_report *r, uint32_t shard);
/* Names the services that are broken without a failure. */
void add_broken_services(struct document *doc, enum target target, const named_ids *services);
/* Names the levels that aren't in the set. Returns whether there are any. */
bool add_skipped_levels(struct document *doc, const struct level_set *levels);

/* ---- write_path.c ---- */

/* A write to a shard. `model` has the members at the time of the write. */
struct timed_write {
	const struct model *model;
	const struct rtts *rtts;
	uint32_t shard;
	struct latency latency;
};

/* Returns the write to the service's first shard whose writes take `time`. There must be one. */
struct timed_write find_timed_write(const struct model *m, const struct rtts *rtts,
                                    const struct shard_latency *all, uint32_t service,
                                    duration time);
/* Returns what the write waits for, such as "a quorum" or "its only copy". */
const char *name_awaited_copies(const struct timed_write *w);
/* Returns "az a to b" for the longest round trip, or NULL if there is none between replicas. */
const char *name_round_trip(struct document *doc, const struct timed_write *w);
/* Adds where the time of the longest round trip comes from, and what the protocol adds to it. */
void add_latency_origin(struct document *doc, const struct timed_write *w);

/* ---- cut_reasons.c ---- */

/* Adds "site a + host b1 + b2". */
void add_cut_members(struct strbuf *sb, const struct model *m, const struct cut_set *set);
/*
 * Returns why a set breaks the first of the report's shards in a service, in a few words: "depends
 * on db". `start` is unchanged afterward. Returns "-" if it newly breaks none of them.
 */
const char *explain_cut(struct document *doc, struct state *start, const struct cuts_report *r,
                        uint32_t service, const struct cut_set *set);

#endif
