/* save_edits - writes the edits of the explorer into its files, into a copy, or into a plan */
#ifndef EXPLORER_SAVE_EDITS_P_H
#define EXPLORER_SAVE_EDITS_P_H

#include "explorer/explorer_model_p.h"

/*
 * Describes what saving would write, for the user to confirm. `with` is the explorer_session. If
 * saving isn't possible, ret->note says why, and there is no ret->question.
 */
void explorer_offer(void *with, const struct ui *ui, struct save_offer *ret);

enum save_result {
	SAVE_FAILED,
	SAVED_IN_PLACE,
	SAVED_AS_PLAN, /* for exports and manifests: a Kafka reassignment or a new placement */
	SAVED_AS_COPY, /* the copy is the file to explore from now on */
};
/*
 * Writes what explorer_offer() has offered. Adds the message for the user to `said`, also after a
 * failure. For SAVED_AS_COPY, adds the new file's name to `ret_copy`.
 */
enum save_result save_edits(const struct explorer_model *w, struct strbuf *said,
                            struct strbuf *ret_copy);

/* Returns whether the files on disk have the explored text with exactly these edits. */
bool do_files_have_edits(const struct explorer_model *w, const struct edit_log *edits);

#endif
