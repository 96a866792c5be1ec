/* document_columns - tables whose columns depend on the input */
#include "output/document/document_columns.h"

#include <assert.h>

void answer_column(struct answer_form *a, enum column_content content, const char *title)
{
	assert(a->headings.ncells < MOST_ANSWER_COLUMNS);
	const uint8_t column = a->headings.ncells++;

	a->headings.cells[column] = (struct answer_cell){arena_strdup(&a->arena, title), TONE_FAINT};
	if (content == COLUMN_OF_WORDS)
		a->wrapping |= (uint8_t)(1u << column);
	else
		a->right_aligned |= (uint8_t)(1u << column);
}

void answer_add_rest(struct answer_form *a, size_t n, const char *one, const char *many)
{
	if (!n)
		return;
	answer_row(a);
	answer_cell(a, TONE_FAINT, "and %zu more %s", n, n == 1 ? one : many);
	if (!a->is_verbose)
		answer_line(a, LABEL_MORE, "--verbose shows every row");
}
