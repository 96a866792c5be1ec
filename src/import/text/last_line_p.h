/* last_line - tells from the other lines of a text whether its unterminated last line is cut */
#ifndef IMPORT_TEXT_LAST_LINE_P_H
#define IMPORT_TEXT_LAST_LINE_P_H

#include "import/text/slice_p.h"

/* Returns the last line of a text, trimmed. It is empty if a line break follows it. */
struct slice unterminated_line(struct slice text);
/*
 * Returns whether a line is how one of the lines in `above` begins, although none of them ends
 * there. Words with digits count as equal, because they are what differs between rows.
 */
bool begins_line_above(struct slice line, struct slice above);
/*
 * Returns whether the last value of a line is the beginning of one that ends a line in `above`, and
 * isn't a value of any of them. Numbers are ignored, and so are the settings with other keys.
 */
bool begins_value_above(struct slice line, struct slice above);
/* Returns whether a piece is the beginning of a text: not empty, and not all of it. */
static inline bool is_piece_of(struct slice piece, const char *whole)
{
	return piece.len && piece.len < strlen(whole) && !memcmp(piece.at, whole, piece.len);
}
/* Returns whether a line ends inside of quotes or brackets. */
bool has_open_bracket(struct slice line);
/* Returns whether a line ends inside of an address or a version: "10.0.0." or "10.0.0.1:". */
bool has_open_number(struct slice line);
/*
 * For records of lines such as "key: value": returns whether an earlier record goes on after the
 * key of this line.
 */
bool continues_above(struct slice line, struct slice above);
/* Returns whether a name is the last value of a line, or its last words. */
bool ends_with_name(struct slice line, const char *name);

#endif
