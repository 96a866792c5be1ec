/* wide_table - prints a table with more rows or columns than an answer holds */
#include "output/wide_table_p.h"

#include <string.h>

#include "base/text.h"

enum { MEASURED_ROWS = 1000, WIDEST_COLUMN = 60 };

static void write_piece(void *out, enum tone tone, const char *text, size_t len)
{
	(void)tone;
	fwrite(text, 1, len, out);
}

static void write_line_end(void *out)
{
	fputc('\n', out);
}

/* Prints the first row of `texts`, and returns the next one. */
static const char *print_wide_row(const struct wide_table *t, const char *texts)
{
	const struct document_output out = {write_piece, write_line_end, t->out, .indent = t->indent};
	CLEANUP(free_pointer) struct document_cell *cells = xcalloc(t->ncolumns, sizeof(*cells));

	ARRAY_EACH(cell, cells, t->ncolumns) {
		cell->text = texts;
		texts += strlen(texts) + 1;
	}
	document_lay_out_row(&out, t->columns.at, cells, t->ncolumns);
	return texts;
}

static void print_rule(const struct wide_table *t)
{
	CLEANUP(sb_release) struct strbuf texts = {0};

	VEC_EACH(column, &t->columns) {
		sb_repeat(&texts, "-", (size_t)column->w);
		sb_addn(&texts, "", 1);
	}
	print_wide_row(t, sb_text(&texts));
}

void wide_table_flush(struct wide_table *t)
{
	for (const char *texts = t->texts.text; t->ncells; t->ncells -= t->ncolumns) {
		texts = print_wide_row(t, texts);
		if (t->is_ruled && !t->is_measured)
			print_rule(t);
		t->is_measured = true;
	}
	sb_clear(&t->texts);
}

static void measure_cell(struct wide_table *t, const char *text, bool is_words)
{
	if (t->columns.len < t->ncolumns)
		vec_push(&t->columns, (struct column_layout){.w = 1, .is_number = true, .is_whole = true});
	struct column_layout *column = &t->columns.at[t->ncells % t->ncolumns];
	const int w = MIN(text_cells(text), WIDEST_COLUMN);

	column->w = MAX(column->w, w);
	column->is_number &= !is_words;
}

void wide_table_add(struct wide_table *t, const char *text, bool is_words)
{
	if (!t->is_measured)
		measure_cell(t, text, is_words);
	sb_addn(&t->texts, text, strlen(text) + 1);
	t->ncells++;
	if (t->ncells == t->ncolumns * (t->is_measured ? 1 : 1 + MEASURED_ROWS))
		wide_table_flush(t);
}

void wide_table_release(struct wide_table *t)
{
	vec_free(&t->columns);
	sb_release(&t->texts);
}
