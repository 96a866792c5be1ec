/*
 * text_table - reads tables that tools print as text.
 *
 * People collapse spaces, change names, wrap lines and remove columns before they share a table.
 * Columns are therefore found by their headings. If a row isn't aligned with them, cells are
 * assigned by their content. Rows that can't be read are errors.
 *
 *	struct text_table t = text_table_open(r, &form);
 *	while (text_table_next(&t))
 *		use(t.row.cells[NODE]);
 *
 * The same loop reads records of "key: value" lines, CSV, and arrays of JSON objects.
 */
#ifndef IMPORT_TEXT_TABLE_P_H
#define IMPORT_TEXT_TABLE_P_H

#include "base/ascii.h"
#include "base/text.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"
#include "import/text/wrapped_lines_p.h"

enum table_column_flags {
	CELL_REQUIRED = 1, /* tables of this form always have this heading */
	CELL_FOREIGN = 2,  /* tables of this form never have this heading */
	CELL_FILLED = 4,   /* never empty */
	CELL_BY_ROW = 8,   /* table_form.filling returns whether it is empty or filled */
	CELL_WORDS = 16,   /* can contain spaces */
	CELL_JOINED = 32,  /* JSON: has all values of a list, separated by commas, not only the first */
	CELL_SPARSE = 64,  /* the tool leaves it empty in some rows, so a whole row can end before it */
};

#define MAX_HEADINGS 5

struct table_column {
	const char *names[MAX_HEADINGS];  /* possible headings; case doesn't matter */
	/* returns whether a cell can have this content; NULL: anything */
	bool (*fits)(struct slice cell);
	unsigned flags; /* enum table_column_flags */
};

#define MAX_COLUMNS 20
#define MAX_READ_CELLS 16

enum row_filling {
	FILLING_UNKNOWN,
	FILLING_EMPTY,   /* the CELL_BY_ROW columns are empty */
	FILLING_PARTIAL, /* they are filled */
	FILLING_FULL,    /* they are filled, and so are most other columns */
};

/* The constant description of a table that a tool prints. */
struct table_form {
	/* the first `ncells` columns are read; the others only help to assign cells to columns */
	struct table_column columns[MAX_COLUMNS];
	size_t ncells;
	/* `fits` for all columns that are not in the form, which can also be empty; or NULL */
	bool (*other)(struct slice cell);
	/* returns whether a word is one that each row of this table has exactly once; or NULL */
	bool (*is_row_word)(struct slice word);
	/* returns whether the CELL_BY_ROW columns of a row are filled; or NULL */
	enum row_filling (*filling)(struct slice line);
	/* possible headings for tools that print none, the most common ones first; or NULL */
	const char *const *unheaded;
	/* JSON: the key of the list of rows, at any depth, if the text is an object */
	const char *rows;
	bool has_paths; /* JSON: some headings are paths to inner values, such as ".Tags.dc" */
};

/* ---- text_columns.c: assigns words to columns ---- */

struct table_heading {
	const struct table_column *column; /* NULL if it is not in the form */
	size_t from, to;                   /* columns of the line, in characters; both 0 if unknown */
};
typedef VEC(struct table_heading) heading_list;

struct text_word {
	struct slice text;
	size_t from, to;   /* columns of the line, in characters */
	bool near;         /* only one space before it */
};
typedef VEC(struct text_word) text_words;

enum split { SPLIT_NONE, SPLIT_AMBIGUOUS, SPLIT_DONE };

bool column_has_heading(const struct table_column *column, struct slice heading);
/*
 * Returns the first column of the form that has this heading, or NULL. Case doesn't matter, and
 * after the first character, ' ', '_', '-' and '.' match each other.
 */
const struct table_column *column_for_heading(const struct table_form *form, struct slice heading);
/* Replaces the contents of `ret` with the headings in a line. */
void find_headings(const struct table_form *form, struct slice line, heading_list *ret);
/*
 * Assigns the words of a row to the headings, and sets a cell for each heading. Returns
 * SPLIT_AMBIGUOUS if a cell that is read could have several values.
 */
enum split split_row(const struct table_form *form, const heading_list *headings,
                     struct slice line, struct slice *ret_cells);
/* Makes split_row() ignore the alignment with the headings. */
static inline void ignore_alignment(heading_list *headings)
{
	VEC_EACH(heading, headings)
		heading->from = heading->to = 0;
}
/* Returns the number of rows in a line, by counting the words that `is_row_word` recognizes. */
size_t count_rows(const struct table_form *form, struct slice line);

/*
 * Functions for table_column.fits. CELL_IS_ANY defines one that accepts the words in a list such as
 * "a|b".
 */
#define CELL_IS_ANY(name, words) \
	static bool name(struct slice cell) { return slice_is_any(cell, words); }
/* only digits */
static inline bool cell_is_number(struct slice cell)
{
	uint64_t n;

	return slice_uint(cell, &n);
}
/* begins with a digit, or is "-" */
static inline bool cell_is_measure(struct slice cell)
{
	if (slice_begins(cell, "-") && cell.len > 1)
		return ascii_is_digit(cell.at[1]);
	return cell.len && (ascii_is_digit(*cell.at) || *cell.at == '-');
}
bool cell_is_size(struct slice cell); /* a number, perhaps with a unit: "31.1mb", "7d" */
bool cell_is_ip(struct slice cell);   /* also with x or * in place of numbers */
/* a host and a port */
static inline bool cell_is_endpoint(struct slice cell)
{
	const char *colon = text_find_last_byte(cell.at, ':', cell.len);

	return colon && colon > cell.at &&
	       cell_is_number(slice_between(colon + 1, cell.at + cell.len));
}
/* true or false */
static inline bool cell_is_flag(struct slice cell)
{
	return slice_is_like(cell, "true") || slice_is_like(cell, "false");
}

/* ---- text_table.c: finds the separator of columns ---- */

struct table_layout {
	char separator;       /* space, tab, comma, semicolon or vertical bar */
	bool framed, closed;  /* lines begin with a vertical bar, and end with one */
	heading_list headings;
};

/* ---- text_table.c ---- */

struct table_row {
	struct slice line;    /* position in the export; at: NULL if there is no row */
	struct slice text;    /* the whole row, joined if it was wrapped */
	struct slice above;   /* the line above the headings */
	struct slice cells[MAX_READ_CELLS]; /* empty if the table doesn't have the column */
};

struct text_table {
	struct table_row row;
	bool has[MAX_READ_CELLS]; /* the columns that the table has */
	const char *assumed_headings; /* for a table without any, or NULL */

	/* private */
	struct reader *r;
	const struct table_form *form;
	struct arena *arena;
	struct slice text;
	struct text_lines lines;
	struct slice above, previous; /* the lines before the headings and before the current line */
	struct table_layout layout;
	slice_list cells;     /* cells of the current line, one for each heading */
	struct table_row next;
	struct table_row incomplete_row; /* lines that are only the beginning of a row so far */
	unsigned wrapped;     /* number of lines in `incomplete_row` */
	unsigned height;      /* number of lines that the headings take */
	bool maybe_ended;     /* the table seems to have ended, but more rows can follow */
	/* a row count or another frame followed it, so only headings begin another table */
	bool ended;
	bool is_closed;       /* its frame has a lower edge, so only a line of the frame can be a row */
	bool records;         /* the text has records of "key: value" lines instead of rows */
	unsigned inside;      /* JSON: the array, for jr_more() */
	bool single;          /* JSON: the text is a single object, one of several documents */
	size_t widest;        /* length of the longest line in characters; 0 if not computed yet */
	uint64_t rows;
	size_t least_reach; /* how many columns all rows so far extend to; 0 before the first */
	bool has_wrapped_rows;
	bool is_omitted[MAX_READ_CELLS]; /* the keys that some record lacks */
	unsigned faults;       /* number of rows that couldn't be read */
	bool partial, endless; /* the frame isn't closed yet; this kind of frame is never closed */
};

/* Returns the length of the longest line, in characters. */
static inline size_t table_width(struct text_table *t)
{
	t->widest = t->widest ? t->widest : widest_line(t->text);
	return t->widest;
}

/* ---- cut_tables.c ---- */

/* Adds an unknown if the line of headings ends inside of one, and no row goes beyond it. */
void suspect_clipped_headings(struct text_table *t, struct slice line);
/* Compares the row in t->cells with those above it. `is_last`: it ends the text. */
void measure_row(struct text_table *t, struct slice line, bool is_last);

/* ---- text_table.c: functions for readers ---- */

/*
 * Opens the table in r->text, and reads its headings or the beginning of the JSON array. Reports an
 * error if there is no such table.
 */
struct text_table text_table_open(struct reader *r, const struct table_form *form);
/* Reads the next row into t->row. If there is none, closes the table and returns false. */
bool text_table_next(struct text_table *t);
/* Closes the table before its last row, and warns if its end is missing. */
void text_table_close(struct text_table *t);
/* Reads a line below a table, such as "(3 rows)" or "3 rows in set". Returns false for others. */
bool parse_row_count(struct slice line, uint64_t *ret);
/* Returns whether a line has the form's headings. `first`: it must also begin with one. */
bool has_table_headings(const struct table_form *form, struct slice line, bool first);
/* Returns whether a line can be a row of a table that was printed without headings. */
bool is_unheaded_row(const struct table_form *form, struct slice line);

#endif
