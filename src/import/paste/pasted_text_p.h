/*
 * pasted_text - finds the outputs of several commands in a text that was pasted or logged
 *
 * People paste whole terminal sessions, with prompts, log prefixes and error messages. The files of
 * import/paste recognize these, so that a reader gets only its own output. struct outputs iterates
 * over a cleaned text, and yields a struct output for each command. Signs that an output is
 * incomplete, such as an error or a filter, become unknowns.
 */
#ifndef IMPORT_PASTE_PASTED_TEXT_P_H
#define IMPORT_PASTE_PASTED_TEXT_P_H

#include "import/recognize_p.h"
#include "import/text/lines_p.h"

struct output {
	struct format_set formats; /* empty for JSON that is broken or in an unknown format */
	bool json;
	size_t from, to;      /* offsets in the clean text; JSON can end before `to` */
	uint32_t indent;      /* number of spaces at the beginning of each line */
	/* error message if the JSON is broken, with its position in `where`; or NULL */
	const char *fault;
	struct slice where;
	bool truncated;       /* the JSON is truncated */
	bool shell;           /* set for output of MongoDB's shells: see jr.shell */
};

struct outputs {
	const struct cleaned *clean;
	struct arena *arena;  /* for error messages */
	/* where the next output begins; for JSON, the caller moves it to the end of the value */
	size_t at;
	struct text_lines lines; /* the iterator as of the last output, kept for its cache */
	struct line_filter filter;
	struct json_filter json_filter;
};
/* Begins an iteration over the outputs in `clean`. Borrows `clean` and `arena`. */
void outputs_init(struct outputs *all, const struct cleaned *clean, struct arena *arena);
/* Finds the next output. Returns false at the end of the text. */
bool outputs_next(struct outputs *all, struct output *ret);

#endif
