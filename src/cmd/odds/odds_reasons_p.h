/* odds_reasons - how failures cause the downtime in `odds`, and where their rates come from */
#ifndef CMD_ODDS_ODDS_REASONS_P_H
#define CMD_ODDS_ODDS_REASONS_P_H

#include "analysis/odds/odds.h"
#include "analysis/survive/survive.h"
#include "words/document/document.h"

/*
 * The shard whose downtime is explained, and whether that is about writes, reads or data. `start`
 * is the state that the analysis starts from. Each function leaves it unchanged.
 */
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

/*
 * Returns a minimal set of domains that break the shard only if they fail together, or an empty
 * set. Chooses from the first of the `n` causes, which are sorted by importance.
 */
struct cut_set find_overlap(const struct odds_subject *s, const struct importance *causes,
                            size_t n);
/* Adds a row that says why the set breaks the shard, and lines for its domains' own rates. */
void explain_outage(struct document *doc, const struct odds_subject *s, const struct cut_set *set);
/* Adds a row with the pause after a place fails, and a line if the place has its own rate. */
void explain_failover(struct document *doc, const struct odds_subject *s, place_id failed);
/* Adds a line with the failure rate of each level for which the file has one. */
void add_rates_of_levels(struct document *doc);

#endif
