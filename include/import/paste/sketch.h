/*
 * sketch - drafts a placement file from an output that people paste, but that can't be checked
 *
 * Some outputs, such as `pvecm status`, name the members but lack what an import needs. The draft
 * is only shown in the error, and is never evaluated. The rest of import/paste finds exports in
 * pasted text: see pasted_text_p.h.
 */
#ifndef IMPORT_PASTE_SKETCH_H
#define IMPORT_PASTE_SKETCH_H

#include "base/diag.h"

/* If `text` is such an output, adds the draft and the members that are down to the error `d`. */
void diag_add_sketch(struct diag_list *diags, struct diag *d, const char *text, size_t len);
/*
 * For a product without an importer, returns the command whose output yields a draft, such as
 * "pvecm status". Returns NULL if there is none.
 */
const char *sketched_command_of(const char *product);

#endif
