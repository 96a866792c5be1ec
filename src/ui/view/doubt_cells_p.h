/* doubt_cells - keeps the lists from calling a service or a shard healthy that is in doubt. */
#ifndef UI_VIEW_DOUBT_CELLS_P_H
#define UI_VIEW_DOUBT_CELLS_P_H

#include "ui/core/core_p.h"

/*
 * Draws "in doubt" in place of a health that is no problem, or an ellipsis while the doubts of the
 * present aren't known. Returns whether it has.
 */
bool put_doubt_for_health(const struct ui *ui, struct pen *p, enum health c, bool is_in_doubt);
/* Draws ", in doubt" after the words for a problem, or a question mark if that doesn't fit. */
void put_further_doubt(struct pen *p, enum health c);

#endif
