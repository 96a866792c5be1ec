/* carry_edits - takes unsaved edits along to a newer version of the file */
#ifndef EXPLORER_CARRY_EDITS_P_H
#define EXPLORER_CARRY_EDITS_P_H

#include "explorer/explorer_model_p.h"

/*
 * Adds the unsaved edits of `old` to `ret`, a log for `m`, which is a newer version of the file.
 * Undoing a saved edit is one of them. Describes those that no longer fit in `dropped`. If `old`
 * was imported from exports, its saved edits are carried too, because saving changes no export.
 */
void carry_edits(const struct explorer_model *old, const struct model *m, struct edit_log *ret,
                 struct strbuf *dropped);

#endif
