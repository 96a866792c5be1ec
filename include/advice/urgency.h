/* urgency - moves what ends an outage to the front of a plan, as far as that is safe */
#ifndef ADVICE_URGENCY_H
#define ADVICE_URGENCY_H

#include "model/edits.h"

enum task_rank { TASK_ENDS_OUTAGE, TASK_HELPS, TASK_ACCEPTS_RISK, TASK_STATES_FACT };

struct ranked_change {
	enum task_rank rank;
	struct model_change change; /* on the servers, with what it shares with earlier ones */
};

/*
 * Sorts `n` items of `size` bytes by rank, but keeps each after the earlier changes that it can
 * rely on. Each item begins with a struct ranked_change.
 */
void sort_by_urgency(const struct model *m, void *items, size_t n, size_t size);

#endif
