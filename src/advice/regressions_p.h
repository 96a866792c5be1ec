/*
 * regressions - what a change of the placement makes worse, whether or not anything requires it
 *
 * The comparison of `diff` tries the failures and partitions, and judges them. A regression names
 * one domain, so that advice can say when a cost arises. An
 * outage counts for each domain that didn't cause it before. So do lost writes and pauses, but
 * if they only move, and the worst case of a level stays, only the widest such domains are listed.
 * A partition is only listed if it does more harm than the failure of the same domain.
 */
#ifndef ADVICE_REGRESSIONS_P_H
#define ADVICE_REGRESSIONS_P_H

#include "diff/diff_result.h"
#include "model/edits.h"

enum regression_kind {
	REGRESSION_SPLIT_BRAIN,
	REGRESSION_CONFLICTS,
	REGRESSION_RISKS_ALL,
	REGRESSION_RISKS_PART,
	REGRESSION_STOPS,
	REGRESSION_NO_READS,    /* writes stopped before, too */
	REGRESSION_STALE_READS, /* likewise */
	REGRESSION_SOME_FAIL,
	/* these have amounts */
	REGRESSION_LOSES_WRITES,
	REGRESSION_RISKS_WRITES,
	REGRESSION_PAUSES,
	REGRESSION_SLOWER,    /* writes take much longer, always or after a failure */
	REGRESSION_TOLERANCE, /* fewer domains of a level can fail at once, but still one */
	REGRESSION_KINDS
};

/* How a regression compares with what other domains of its level did to the service before. */
enum regression_novelty {
	NOVELTY_WORST,   /* none did as much harm */
	NOVELTY_FURTHER, /* one did as much */
	NOVELTY_MOVED, /* a replica has left such a domain, and is the only reason for the harm here */
};

struct regression {
	uint32_t service;
	enum regression_kind kind;
	bool is_partition; /* the place is cut off, and doesn't fail */
	place_id place;    /* NO_PLACE if it isn't about one failure */
	uint8_t level;
	int64_t before, after; /* durations, or numbers of domains */
	bool is_indirect;      /* the service itself doesn't change */
	bool is_trade;         /* a partition whose harm `diff` accepts */
	enum regression_novelty novelty;
};
typedef VEC(struct regression) regression_list;

/*
 * Lists the regressions in a comparison of two models that differ by `change`. They are sorted by
 * service, partition, kind, amount and place, and are incomplete if the work limit has ended.
 */
void regressions_list(struct diff *d, const struct model_change *change, regression_list *ret);

/* slower_writes.c: adds those of REGRESSION_SLOWER. `failures` is from diff_list_events(). */
void find_slower_writes(const struct diff *d, uint32_t service, const compared_events *failures,
                        regression_list *ret);

#endif
