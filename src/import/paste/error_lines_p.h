/* error_lines - finds the messages of commands that failed in the middle of an output */
#ifndef IMPORT_PASTE_ERROR_LINES_P_H
#define IMPORT_PASTE_ERROR_LINES_P_H

#include "import/reader_p.h"

/*
 * Adds an unknown for each error message in `text`, a whole export, that is inside an output, or
 * next to one without a prompt between them. `first` is the number of the export's first output.
 */
void suspect_error_lines(const struct reader *r, struct slice text, size_t first);

#endif
