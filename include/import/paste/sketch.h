/* sketch - drafts a placement file from an output that people paste, but that can't be checked */
#ifndef IMPORT_PASTE_SKETCH_H
#define IMPORT_PASTE_SKETCH_H

#include "base/diag.h"

/* If the text is such an output, adds the draft to an error about it, and who is down. */
void diag_add_sketch(struct diag_list *diags, struct diag *d, const char *text, size_t len);
/* Returns the command with such an output for a product without an importer, or NULL. */
const char *sketched_command_of(const char *product);

#endif
