/* unchecked_files - says what was skipped, so that nobody takes it as checked */
#ifndef PIPELINE_UNCHECKED_FILES_P_H
#define PIPELINE_UNCHECKED_FILES_P_H

#include "pipeline/check_run_p.h"

/*
 * Adds a file to a hook's "not checked" line. `what` is a static text, such as "Helm releases".
 * Borrows `path` until the run ends.
 */
void note_unchecked_file(struct check_run *c, const char *path, const char *what);
/* Returns whether a text has the keys of a placement, perhaps apart from `faultline`. */
bool looks_like_placement(const struct source *source);
/* Notes a file that was skipped if it is a manifest, or looks like a placement. */
void note_skipped_file(struct check_run *c, const char *path, const struct source *source);
/* Prints what was skipped: one line in a hook, and otherwise how to check each kind of file. */
void print_unchecked(struct check_run *c);

#endif
