/* assumptions - prints what the answers about a file assume. */
#ifndef CMD_EXPLAIN_ASSUMPTIONS_H
#define CMD_EXPLAIN_ASSUMPTIONS_H

#include <stdio.h>

#include "model/ids.h"

/*
 * Prints the systems of a model and their assumptions, by service. `files` has the names of the
 * input files, quoted for a shell, for the commands that it suggests.
 */
void assumptions_print(FILE *out, const char *files, const struct model *m);
/* Prints a script with the commands that show the settings: see import/setting_output.h. */
void assumptions_script(FILE *out, const char *files, const struct model *m);

#endif
