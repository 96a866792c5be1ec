/*
 * odds_report - probabilities of outages and data loss, from failure rates.
 *
 * A struct odds_report has the options of `faultline odds`, and odds_print() runs analysis/odds
 * with them. loss_report.h is for a fixed number of random failures instead.
 */
#ifndef CMD_ODDS_ODDS_REPORT_H
#define CMD_ODDS_ODDS_REPORT_H

#include <stdio.h>

#include "analysis/analysis.h"
#include "model/requirements.h"
#include "output/format.h"
#include "output/print_document.h"

struct odds_report {
	const char *file;
	enum target target;   /* for importance and worst shards */
	size_t top;           /* maximum number of domains by importance */
	bool always_ranks;    /* text ranks the domains even if failovers matter more */
	uint64_t seed;        /* for simulated results */
	struct text_look look;
};

/* Computes and prints the odds. CSV has the probabilities of each shard. */
void odds_print(FILE *out, enum format format, struct analysis *a, const struct odds_report *r);
/* Doubts are left out, because the report lists all that are open. */
#define CAVEATS_OF_ODDS \
	((struct caveat_filter){ALL_CAVEATS & ~(1u << CAVEAT_DOUBT), NULL, NO_SERVICE, true})

#endif
