/* odds_reasons - how failures cause the downtime in `odds`, and where their rates come from */
#ifndef OUTPUT_ODDS_ODDS_REASONS_P_H
#define OUTPUT_ODDS_ODDS_REASONS_P_H

#include "analysis/odds/odds.h"
#include "analysis/survive/survive.h"
#include "output/document/document.h"

/* `start` is the state that the analysis starts from. Each function leaves it unchanged. */
struct odds_subject {
	struct state *start;
	uint32_t service, shard;
	enum target target;
};

/* A domain whose failure breaks the shard more often than not needs no second failure. */
static inline bool breaks_alone(const struct importance *cause)
{
	return cause->birnbaum >= 0.5;
}

/* Returns a minimal set of the first causes that break it only together, or an empty one. */
struct cut_set find_overlap(const struct odds_subject *s, const struct importance *causes,
                            size_t n);
void explain_outage(struct document *doc, const struct odds_subject *s, const struct cut_set *set);
void explain_failover(struct document *doc, const struct odds_subject *s, place_id failed);
void add_rates_of_levels(struct document *doc);

#endif
