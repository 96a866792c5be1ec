/* csv - reads the rows and cells of CSV */
#ifndef IMPORT_TEXT_CSV_P_H
#define IMPORT_TEXT_CSV_P_H

#include "import/text/slice_p.h"

/*
 * Rows of cells as in RFC 4180, with any separator. Lines that begin with '#' are comments. For
 * tables that tools print, see text_table_p.h.
 */

struct csv {
	const char *at, *end;
	char separator;
	slice_list cells;    /* the current row's cells, trimmed */
	struct slice row;    /* the current row */
	bool open;           /* the last cell has an opening quote but no closing one */
	struct arena *arena; /* memory for cells that contain quotes */
};

static inline void csv_begin(struct csv *c, struct slice text, char separator, struct arena *arena)
{
	*c = (struct csv){.at = text.at, .end = text.at + text.len, .separator = separator,
	                  .arena = arena};
}
/* Reads the next row, and skips empty rows and comments. Returns false at the end. */
bool csv_next(struct csv *c);
static inline void csv_release(struct csv *c)
{
	vec_free(&c->cells);
}
/* Returns the first of `separators` with which `fits` accepts the line as headings, or '\0'. */
char csv_separator(struct slice line, const char *separators, bool (*fits)(const struct csv *c));
/*
 * Returns a cell of the current row. It is empty if the row is too short or `column` is SIZE_MAX.
 */
static inline struct slice csv_cell(const struct csv *c, size_t column)
{
	return column < c->cells.len ? c->cells.at[column] : (struct slice){0};
}
/*
 * Finds a column by its heading in the current row, without regard to case. Returns SIZE_MAX if
 * there is none.
 */
static inline size_t csv_column(const struct csv *c, const char *name)
{
	for (size_t i = 0; i < c->cells.len; i++)
		if (slice_is_like(c->cells.at[i], name))
			return i;
	return SIZE_MAX;
}

#endif
