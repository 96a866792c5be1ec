/*
 * about - prints the description of a placement file: title, text and scenarios.
 *
 * `faultline explain FILE` prints this and the assumptions (assumptions.h). Both need only the
 * model, and simulate nothing.
 */
#ifndef OUTPUT_EXPLAIN_ABOUT_H
#define OUTPUT_EXPLAIN_ABOUT_H

#include <stdio.h>

#include "model/ids.h"

/* maximum width of a line */
#define PROSE_CELLS 88

/*
 * Prints the description under the name `file`, and the defaults that the loader has chosen: values
 * from the topology, roles and copies.
 */
void about_print(FILE *out, const char *file, const struct model *m);

#endif
