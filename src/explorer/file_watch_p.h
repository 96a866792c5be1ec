/* file_watch - notices that the explored files have changed on disk */
#ifndef EXPLORER_FILE_WATCH_P_H
#define EXPLORER_FILE_WATCH_P_H

#include "explorer/explorer_model_p.h"

#define FILE_HAS_CHANGED "file has changed" /* a label for ui_set_file_problem */

/* Returns a number that changes with any of the files, or 0 if none of them exists. */
uint64_t stamp_on_disk(const struct explorer_model *w);
/*
 * Returns that number as it was before the files were read, so that a write during loading counts
 * as a change. For texts from the journal, it is today's.
 */
uint64_t stamp_when_read(const struct explorer_model *w);
/* Labels the screen if the files no longer have what was read or saved last. */
void label_changed_files(const struct explorer_session *s);

#endif
