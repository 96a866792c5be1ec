/*
 * recognize - finds the formats that a text can have
 *
 * A format is a shape of a kind. Its marks are the typical words or JSON paths that identify it:
 * see struct export_shape.
 */
#ifndef IMPORT_RECOGNIZE_P_H
#define IMPORT_RECOGNIZE_P_H

#include "import/reader_p.h"
#include "import/text/json_reader_p.h"
#include "import/text/slice_p.h"

struct known_format { const struct kind *kind; const struct export_shape *shape; };
#define MAX_FORMATS 8u
struct format_set { struct known_format all[MAX_FORMATS]; size_t n; };

/*
 * Rejects most lines without marks and without headings quickly, because exports have millions of
 * them. Never rejects one that has them.
 */
struct line_filter {
	uint64_t marks[1024], headings[1024];
	/* set if a mark is too short for the filter, which then accepts all lines */
	bool useless;
	struct format_set single_words; /* formats that can have a line without spaces */
};
void line_filter_init(struct line_filter *f);
/* Returns whether a line has a mark, the headings or a typical row of the shape. */
bool line_has_format(const struct line_filter *f, struct slice line,
                     const struct export_shape *shape);
/*
 * Returns the text formats with a mark in the line. `general` includes formats that fit many texts,
 * such as any table.
 */
struct format_set formats_of_line(const struct line_filter *f, struct slice line, bool general);
/*
 * Whether an output begins at the very start of a line. MAY_BEGIN_OUTPUT: the line looks like a row
 * without headings, but other text can precede the row.
 */
enum beginning { BEGINS_NOTHING, MAY_BEGIN_OUTPUT, BEGINS_OUTPUT };
enum beginning line_begins_format(const struct line_filter *f, struct slice line);
/* What the paths of all JSON marks have in common, so that most values need no comparison. */
struct json_filter {
	unsigned steps;  /* the most keys and arrays in a path */
	unsigned arrays; /* the most arrays at its beginning */
};
void json_filter_init(struct json_filter *f);
/* Returns the formats of the JSON that `j` was opened for. Reads only as much as necessary. */
struct format_set formats_of_json(const struct json_filter *f, struct jr *j);
/* Returns the formats that are in both sets. */
struct format_set common_formats(const struct format_set *a, const struct format_set *b);

#endif
