/* apply_edits - writes edits into a copy of the explored text, and loads that */
#ifndef EXPLORER_APPLY_EDITS_P_H
#define EXPLORER_APPLY_EDITS_P_H

#include "explorer/explorer_model_p.h"
#include "loader/rewrite/rewrite.h"

/*
 * Computes how `edits` change the text of `unedited`. Returns false with the reason in `why`. The
 * caller releases `ret` in any case.
 */
bool rewrite_edits(const struct explorer_model *unedited, const struct edit_log *edits,
                   struct rewritten *ret, struct strbuf *why);
/* Returns whether saving the edits in force writes the marks of a plan. */
bool edits_include_fix(const struct edit_log *edits);
/*
 * Loads the text of `unedited` with the edits into the empty model `w`. Returns false with the
 * reason in `why`. To make `w` own `unedited`, the caller sets `w->unedited`.
 */
bool load_with_edits(struct explorer_model *w, const struct explorer_model *unedited,
                     const struct edit_log *edits, struct strbuf *why);
/*
 * Replaces `*w`, which has no ui yet, by a model with these edits, if there are any. Returns false
 * with the reason in `why`.
 */
bool apply_first_edits(struct explorer_model **w, const struct edit_log *edits, struct strbuf *why);

/*
 * Calls `visit` with a temporary model that has the edits. `with` is the struct explorer_session.
 * Returns false with the reason in `why`.
 */
bool explorer_preview(void *with, const struct edit_log *edits, placement_visitor *visit,
                      void *context, struct strbuf *why);

#endif
