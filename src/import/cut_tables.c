/* cut_tables - finds the signs that the headings or the last row of a text table are cut short */
#include "import/text_table_p.h"

/* ---- headings ---- */

/* Case doesn't matter. */
static bool begins_name(struct slice text, const char *name)
{
	return text.len < strlen(name) && !ascii_ncasecmp(text.at, name, text.len);
}

/* Returns whether a text is no heading of the form, but the beginning of one. */
static bool begins_heading(const struct table_form *form, struct slice text)
{
	for (size_t c = 0; c < MAX_COLUMNS; c++)
		for (size_t i = 0; i < MAX_HEADINGS && form->columns[c].names[i]; i++)
			if (begins_name(text, form->columns[c].names[i]))
				return !column_for_heading(form, text);
	return false;
}

void suspect_clipped_headings(struct text_table *t, struct slice line)
{
	struct slice rest = slice_trim(line), word;

	if (!strchr(" |", t->layout.separator) || t->layout.framed || t->height > 1)
		return;
	while (rest.len && !slice_is(rest, "|") && !begins_heading(t->form, rest)) {
		slice_word(&rest, &word);
		rest = slice_trim(rest);
	}
	if (rest.len && (size_t)utf8_count(line.at, line.len) == table_width(t))
		inv_cut_line(t->r, line);
}

/* ---- rows ---- */

/* Returns the number of cells in the current line, without the empty ones at its end. */
static size_t reach_of_row(const struct text_table *t)
{
	size_t reach = t->cells.len;

	while (reach && !t->cells.at[reach - 1].len)
		reach--;
	return reach;
}

/* Returns whether a row ends before a column that all others fill, or inside of a cell. */
static bool lacks_cells(const struct text_table *t, enum row_filling filling)
{
	const size_t reach = reach_of_row(t);
	const struct table_column *last = reach ? t->layout.headings.at[reach - 1].column : NULL;

	for (size_t i = 0; i < t->cells.len; i++) {
		const struct table_column *c = t->layout.headings.at[i].column;
		const bool is_usual = i >= reach && i < t->least_reach;
		/* in a full row, the words before the cut can also have moved to later columns */
		const bool is_expected = filling == FILLING_FULL || (i >= reach && !t->least_reach);

		if (!t->cells.at[i].len &&
		    (c ? !(c->flags & CELL_SPARSE) && (is_usual || is_expected) : is_usual))
			return true;
	}
	return last && last->fits && !last->fits(t->cells.at[reach - 1]);
}

void measure_row(struct text_table *t, struct slice line, bool is_last)
{
	const enum row_filling filling = t->form->filling ? t->form->filling(line) : FILLING_UNKNOWN;
	const bool is_empty = filling == FILLING_EMPTY;

	if (is_last)
		inv_judge_last_line(t->r, line,
		                    !is_empty && lacks_cells(t, filling) ? LINE_CUT : LINE_WHOLE);
	if (!is_empty && (!t->least_reach || reach_of_row(t) < t->least_reach))
		t->least_reach = reach_of_row(t);
}
