/* text_locator - finds the line and the column of a part of an export */
#ifndef IMPORT_TEXT_TEXT_LOCATOR_P_H
#define IMPORT_TEXT_TEXT_LOCATOR_P_H

#include "base/diag.h"
#include "import/text/clean_p.h"
#include "import/text/slice_p.h"

/* Converts positions in a text to lines and columns. Searches start at the previous result. */
struct text_locator {
	const char *text, *end;        /* the whole text */
	uint16_t file;
	/* private from here on: `cleaned` is set if `text` is a clean copy; or NULL */
	const struct cleaned *cleaned;
	uint32_t indent;               /* number of spaces before each line, which are not located */
	const char *first, *last;      /* the text as it is in the file */
	/* position in the file of the previous result, at `line` and `col` */
	const char *at;
	uint32_t line, col;
};
/* Returns a locator that borrows `text`. `file` becomes the src_pos.file of its results. */
struct text_locator new_text_locator(struct slice text, uint16_t file);
/* Removes up to `indent` spaces and tabs from the beginning of a line. */
struct slice skip_indent(struct slice line, uint32_t indent);
/* Returns the position of `what` in the file. Its line is 0 if `what` isn't part of the text. */
struct src_pos locate_text(struct text_locator *p, struct slice what);

#endif
