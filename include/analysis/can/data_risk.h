/*
 * data_risk - what is left of the data if a domain fails while others are down for maintenance.
 *
 * Copies on domains that are down count as lost, because nobody can use them meanwhile. Only shards
 * count that would keep more of their data if the domain failed without a maintenance.
 */
#ifndef ANALYSIS_CAN_DATA_RISK_H
#define ANALYSIS_CAN_DATA_RISK_H

#include "base/work_limit.h"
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
	bool is_incomplete;     /* the work limit ended before all failures were tried */
};

struct risk_question {
	const struct state *before, *after; /* the last step of `after` is the maintenance */
	uint8_t level;                      /* of the next failure; shared domains are tried, too */
	place_id preferred;                 /* is chosen among equally bad domains; can be NO_PLACE */
	struct work_limit *work_limit;      /* can be NULL */
};

void data_risk_find(const struct risk_question *q, struct data_risk *ret);
void data_risk_release(struct data_risk *r);

#endif
