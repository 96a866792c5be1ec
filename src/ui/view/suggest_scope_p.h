/* suggest_scope - what `S` and `M` are about: the selection, and the failures that are real */
#ifndef UI_VIEW_SUGGEST_SCOPE_P_H
#define UI_VIEW_SUGGEST_SCOPE_P_H

#include "advice/adviser.h"
#include "ui/core/core_p.h"

/* Returns how many of the steps in force a real cluster has reported. They are the first ones. */
size_t count_real_steps(const struct ui *ui);
/* Lists the places that have failed in those steps. */
void list_real_failures(const struct ui *ui, place_list *ret);

/* What `S` is about. */
struct suggest_scope {
	uint32_t service; /* or NO_SERVICE for the whole file */
	uint32_t shard;   /* one of that service, or NO_SHARD */
};

struct suggest_scope selected_scope(const struct ui *ui);
/* The advice that `M` starts from. `real` has only the real steps. */
void find_suggestions(const struct ui *ui, const struct state *real, struct suggest_scope scope,
                      struct work_limit *limit, struct suggestions *ret);

#endif
