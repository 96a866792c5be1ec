/* apply_edits - writes edits into a copy of the explored text, and loads that */
#ifndef EXPLORER_APPLY_EDITS_P_H
#define EXPLORER_APPLY_EDITS_P_H

#include "explorer/explorer_model_p.h"
#include "loader/rewrite/rewrite.h"

/*
 * Finds the changes to the text of a model without edits. Returns false with the reason. The caller
 * releases `ret` in any case.
 */
bool rewrite_edits(const struct explorer_model *unedited, const struct edit_log *edits,
                   struct rewritten *ret, struct strbuf *why);
/*
 * Loads the text of `unedited` with the edits into the empty model `w`. Returns false with the
 * reason. It is for the caller to set w->unedited, which takes the ownership.
 */
bool load_with_edits(struct explorer_model *w, const struct explorer_model *unedited,
                     const struct edit_log *edits, struct strbuf *why);
/* Replaces a model that is only loaded so far by one with these edits, if there are any. */
bool apply_first_edits(struct explorer_model **w, const struct edit_log *edits, struct strbuf *why);

/* See struct ui_editor. `with` is the session. */
bool explorer_preview(void *with, const struct edit_log *edits, placement_visitor *visit,
                      void *context, struct strbuf *why);

/*
 * Adds the edits of `old` that its file lacks to a log for `m`, another version of that file. Those
 * that no longer fit are added to `dropped`, as actions.
 */
void carry_edits(const struct explorer_model *old, const struct model *m, struct edit_log *ret,
                 struct strbuf *dropped);

#endif
