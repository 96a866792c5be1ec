/*
 * data_risk - what is left of the data if a domain fails while others are down for maintenance.
 *
 * Copies on domains that are down count as lost, because nobody can use them meanwhile. Only shards
 * count that would keep more of their data if the domain failed without a maintenance.
 */
#ifndef ANALYSIS_CAN_DATA_RISK_H
#define ANALYSIS_CAN_DATA_RISK_H

#include "engine/outcome.h"
#include "engine/state.h"

struct data_risk {
	VEC(uint32_t) shards; /* shards whose data one more failure puts at risk */
	place_list keep_up;   /* domains whose failure would do that, or newly affect any client */
	/* The domain whose failure leaves the least of the data; NO_PLACE: there is no risk. */
	place_id domain;
	enum data_verdict data; /* what is left then */
	uint32_t affected;      /* number of shards with that verdict */
	uint32_t first;         /* the first of them */
	duration rpo;           /* for DATA_RECENT_LOST: the span of writes that this shard loses */
};

/*
 * Compares the state before a maintenance with the one after its step. The next failure is at
 * `level`. Of equally bad domains, `preferred` is chosen if it is one of them. It can be NO_PLACE.
 */
void data_risk_find(const struct state *before, const struct state *after, uint8_t level,
                    place_id preferred, struct data_risk *ret);
void data_risk_release(struct data_risk *r);

#endif
