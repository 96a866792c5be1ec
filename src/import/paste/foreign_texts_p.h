/* foreign_texts - files of other tools that describe machines, but can't be imported */
#ifndef IMPORT_PASTE_FOREIGN_TEXTS_P_H
#define IMPORT_PASTE_FOREIGN_TEXTS_P_H

#include "import/exports.h"
#include "import/text/slice_p.h"

/*
 * Returns what a text looks like, or NULL. An export can have the same marks, for example in a
 * pasted session, so a specific format takes precedence.
 */
const struct foreign_text *find_foreign_text(struct slice text);

#endif
