/* document_columns - tables whose columns depend on the input */
#include "words/document/document_columns.h"

#include <assert.h>

void document_column(struct document *doc, enum column_content content, const char *title)
{
	assert(doc->headings.ncells < MAX_DOCUMENT_COLUMNS);
	const uint8_t column = doc->headings.ncells++;

	doc->headings.cells[column] = (struct document_cell){arena_strdup(&doc->arena, title),
	                                                     TONE_FAINT};
	if (content == COLUMN_OF_WORDS)
		doc->wrapping |= (uint8_t)(1u << column);
	else
		doc->right_aligned |= (uint8_t)(1u << column);
}

void document_add_rest(struct document *doc, size_t n, const char *one, const char *many)
{
	if (!n)
		return;
	document_row(doc);
	document_cell(doc, TONE_FAINT, "and %zu more %s", n, n == 1 ? one : many);
	if (!doc->is_verbose)
		document_line(doc, LABEL_MORE, "--verbose shows every row");
}
