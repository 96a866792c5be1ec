/* lines - iterates over the lines of a text, with any line endings */
#ifndef IMPORT_TEXT_LINES_P_H
#define IMPORT_TEXT_LINES_P_H

#include "import/text/slice_p.h"

/* Iterator over the lines of a text, without line endings: LF, CR LF or a single CR. */
struct text_lines {
	const char *at, *end;
	/*
	 * feed: the next LF, or the end of the text. turn: the next CR before `feed`, or else `feed`.
	 * Cached to read lines that end in CR, and several outputs in a line, in linear time.
	 */
	const char *feed, *turn;
	struct slice now; /* the current line */
};
static inline struct text_lines lines_of(struct slice text)
{
	return (struct text_lines){.at = text.at, .end = text.at + text.len};
}
/* Sets l->now to the next line. Returns false at the end. */
bool lines_next(struct text_lines *l);
/* LINES_EACH(lines, text) use(lines.now); */
#define LINES_EACH(lines, text) for (struct text_lines lines = lines_of(text); lines_next(&lines);)

#endif
