/* assumptions - prints what the answers about a file rest on. */
#ifndef OUTPUT_EXPLAIN_ASSUMPTIONS_H
#define OUTPUT_EXPLAIN_ASSUMPTIONS_H

#include <stdio.h>

#include "model/ids.h"

/*
 * Prints what answers rest on, by service. Prints nothing if there is nothing. `files`: the files
 * as words for a shell.
 */
void assumptions_print(FILE *out, const char *files, const struct model *m);
/* Prints a script with the commands that show the settings: see import/setting_output.h. */
void assumptions_script(FILE *out, const char *files, const struct model *m);

#endif
