/* wrapped_lines - joins lines that a terminal or a mail program broke */
#ifndef IMPORT_TEXT_WRAPPED_LINES_P_H
#define IMPORT_TEXT_WRAPPED_LINES_P_H

#include "import/text/lines_p.h"
#include "import/text/slice_p.h"

/* Returns the length of the longest line, in characters. */
size_t widest_line(struct slice text);
/*
 * Joins two lines that were one before a program wrapped them. Terminals break lines at their
 * width, even inside words, and spaces at the end of a line can be lost. Other programs break lines
 * between words. `other` selects the less likely of these. `widest` is the result of widest_line().
 */
struct slice join_wrapped(struct slice first, struct slice second, size_t widest, bool other,
                          struct arena *arena);

/*
 * Iterator over the lines of a text with one record on each line. Joins records that were wrapped.
 * Returns other lines unchanged.
 */
struct reader;
struct record_form {
	bool (*begins)(struct slice line);   /* whether a record starts in this line */
	bool (*is_whole)(struct slice text); /* the text is a complete record and nothing else */
};
struct record_lines {
	struct slice now;  /* the record, which can consist of several lines */
	struct slice line; /* its first line */

	const struct record_form *form; /* private from here on */
	struct reader *r;
	struct text_lines lines;
	size_t widest; /* 0 if not computed yet */
};
struct record_lines records_of(struct reader *r, const struct record_form *form);
/* Sets r->now to the next record or other line. Returns false at the end. */
bool records_next(struct record_lines *r);

#endif
