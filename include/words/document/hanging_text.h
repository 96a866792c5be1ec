/* hanging_text - a text that wraps below its own start */
#ifndef WORDS_DOCUMENT_HANGING_TEXT_H
#define WORDS_DOCUMENT_HANGING_TEXT_H

#include "base/strbuf.h"

/*
 * Adds a text in printable form, and a newline. The line already has `indent` cells, and so will
 * the following ones. `width` is that of the whole line, or 0 if lines never wrap.
 */
void sb_add_hanging_text(struct strbuf *sb, const char *text, int indent, int width);

#endif
