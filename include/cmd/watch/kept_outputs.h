/* kept_outputs - saves the outputs of a cluster's tools as private files, for --keep */
#ifndef CMD_WATCH_KEPT_OUTPUTS_H
#define CMD_WATCH_KEPT_OUTPUTS_H

#include "base/shell_words.h"

/*
 * Copies the files into a directory, which is created if it is missing. `kind` is the kind of the
 * exports, or NULL. Returns an exit status, after a message if it isn't EXIT_OK.
 */
int keep_outputs(const char *directory, const word_list *files, const char *kind);

#endif
