/* error_lines - finds the messages of commands that failed in the middle of an output */
#ifndef IMPORT_PASTE_ERROR_LINES_P_H
#define IMPORT_PASTE_ERROR_LINES_P_H

#include "import/reader_p.h"

/*
 * Raises an unknown for each error in the text of an export that is in one of its outputs, or
 * beside one without a prompt between them. `first` is the number of its first output.
 */
void suspect_error_lines(const struct reader *r, struct slice text, size_t first);

#endif
