/* document_columns - tables whose columns depend on the input, and which fit the width. */
#ifndef WORDS_DOCUMENT_DOCUMENT_COLUMNS_H
#define WORDS_DOCUMENT_DOCUMENT_COLUMNS_H

#include "words/document/document.h"

enum column_content { COLUMN_OF_WORDS, COLUMN_OF_AMOUNTS }; /* words wrap, amounts align right */

/*
 * Adds a column, up to MAX_DOCUMENT_COLUMNS. Copies `title`, which the caller must have sanitized.
 */
void document_column(struct document *doc, enum column_content content, const char *title);
/*
 * Ends a shortened table with "and 3 more links", and says that --verbose has them. `one` and
 * `many` are the singular and the plural. Does nothing if `n` is 0.
 */
void document_add_rest(struct document *doc, size_t n, const char *one, const char *many);

#endif
