/*
 * duel - plays the same steps with the engine and its twin, and compares all shards after each step
 *
 * All steps are taken, undone and redone. Then `back` steps are undone and the next one is taken
 * again, which discards the steps after it.
 */
#ifndef TESTS_DUEL_H
#define TESTS_DUEL_H

#include "base/strbuf.h"
#include "engine/repair/repair.h"
#include "model/actions.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/topology.h"

/* Counts how often rare results occurred. A result that never occurs is never compared. */
struct duel_met {
	uint64_t outcomes, many_sided, promoted, unclean, restored, empty, starting, paused, held, final_tails;
	uint64_t repaired[WAITS]; /* lost replicas by why they waited; WAITS_NOT: replaced */
};

/* Returns false if they differ, and appends the first difference to `ret_difference`. */
bool duel_finds_no_difference(const struct model *m, const step_list *steps, uint32_t back,
                              struct strbuf *ret_difference, struct duel_met *met);

/*
 * A faster duel for many histories of one model. After each step, it compares the outcomes, and
 * what the first shard remembers.
 */
struct duel *duel_open(const struct model *m, struct strbuf *ret_difference);
bool duel_agrees_from_start(struct duel *d, const step_list *steps);
void duel_close(struct duel *d);

#endif
