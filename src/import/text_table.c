/*
 * text_table - reads the rows of a table that people saved: with frames, tabs or spaces, wrapped or
 * indented.
 *
 * A row is returned after the next one was read, because lines in between can continue it.
 */
#include "import/text_table_p.h"

#include <stdio.h>
#include <string.h>

#include "base/messages.h"
#include "import/paste/prompts_p.h"
#include "import/reader_p.h"
#include "import/text/csv_p.h"
#include "import/text/last_line_p.h"
#include "import/text/wrapped_lines_p.h"

/* ---- row counts ---- */

bool parse_row_count(struct slice line, uint64_t *ret)
{
	struct slice number = {0};

	if (slice_begins(line, "("))
		line = slice_from(line, 1);
	return slice_word(&line, &number) && slice_begins(slice_trim(line), "row") &&
	       slice_uint(number, ret);
}

/* Returns whether a line is a row count. If there are fewer rows, the table is incomplete. */
static bool read_row_count(struct text_table *t, struct slice line)
{
	uint64_t announced;

	if (!parse_row_count(line, &announced))
		return false;
	t->partial = t->rows < announced;
	t->ended = true;
	return true;
}

/* ---- text records ---- */

/*
 * Reads tables with a line for each cell, from mysql's "\G", psql's "\x" and "etcdctl -w fields".
 */

static struct slice slice_unquoted(struct slice s)
{
	bool quoted = s.len > 1 && *s.at == '"' && s.at[s.len - 1] == '"';

	return quoted ? slice_between(s.at + 1, s.at + s.len - 1) : s;
}

/* Splits lines such as "MEMBER_HOST: db1", "id | 7" and "\"Name\" : \"m1\"". Can return NULL. */
static const struct table_column *split_pair(const struct table_form *form, struct slice line,
                                             struct slice *ret_value)
{
	struct slice value = slice_trim(line), key = {0};
	char separator = slice_find(value, " | ") ? '|' : ':';

	if (!value.len || !slice_cut(&value, separator, &key) || !value.at)
		return NULL;
	*ret_value = slice_unquoted(slice_trim(value));
	return column_for_heading(form, slice_unquoted(slice_trim(key)));
}

/* Judges the last line of the last record, which is cut inside of its key or before other keys. */
static enum line_end judge_last_pair(const struct text_table *t, struct slice line)
{
	struct slice value;
	const struct table_column *c = split_pair(t->form, line, &value);

	if (is_word_with_signs(line, "_\"") ||
	    continues_above(line, slice_between(t->text.at, line.at)))
		return LINE_CUT;
	if (c && !value.len && (c->flags & CELL_SPARSE))
		return LINE_WHOLE;
	return c && c->fits && !c->fits(value) ? LINE_CUT : LINE_UNSURE;
}

/* All records have the same keys, except that a list has a line for each of its values. */
static void compare_keys(struct text_table *t, const struct table_row *row)
{
	for (size_t i = 0; i < t->form->ncells; i++) {
		const struct table_column *c = &t->form->columns[i];

		t->is_omitted[i] |= !row->cells[i].at;
		if (t->has[i] && t->is_omitted[i] && !(c->flags & CELL_JOINED))
			inv_lacks_field(t->r, row->line, slice_of(c->names[0]));
	}
}

/* A record ends where the next one begins, or where a key column is repeated. */
static void read_record(struct text_table *t)
{
	struct table_row row = {0};
	struct slice value;

	while (t->lines.at < t->lines.end) {
		struct text_lines before = t->lines;
		lines_next(&t->lines);
		const struct table_column *c = split_pair(t->form, t->lines.now, &value);
		size_t i = c ? (size_t)(c - t->form->columns) : t->form->ncells;
		struct slice line = slice_trim(t->lines.now); /* "*** 1. row ***", "-[ RECORD 1 ]---" */
		bool begins = (slice_begins(line, "***") && slice_find(line, ". row ***")) ||
		              slice_begins(line, "-[ RECORD ") ||
		              (i < t->form->ncells && (c->flags & CELL_REQUIRED) && row.cells[i].at);
		if (begins && row.line.at) {
			t->lines = before;
			break;
		}
		if (!c)
			read_row_count(t, line);
		if (i >= t->form->ncells)
			continue;
		t->rows += !row.line.at;
		row.line = row.line.at ? row.line : t->lines.now;
		row.cells[i] = row.cells[i].at ? row.cells[i] : value;
		t->has[i] = true;
	}
	if (row.line.at)
		compare_keys(t, &row);
	if (row.line.at && t->lines.at == t->lines.end && unterminated_line(t->text).len)
		inv_judge_last_line(t->r, t->lines.now, judge_last_pair(t, unterminated_line(t->text)));
	t->next = row;
}

static bool has_records(const struct table_form *form, struct slice text)
{
	struct slice value;
	size_t found = 0, wanted = 0;
	bool seen[MAX_READ_CELLS] = {0};

	LINES_EACH(lines, text) {
		const struct table_column *c = split_pair(form, lines.now, &value);
		if (c && (c->flags & CELL_REQUIRED) && (size_t)(c - form->columns) < form->ncells)
			seen[c - form->columns] = true;
	}
	for (size_t i = 0; i < MAX_COLUMNS; i++) {
		wanted += (form->columns[i].flags & CELL_REQUIRED) != 0;
		found += i < form->ncells && seen[i];
	}
	return found && found == wanted;
}

/* ---- cells ---- */

/*
 * Splits a line at the separators of the layout. Returns false if it doesn't have its frame, or if
 * a quote isn't closed.
 */
static bool split_cells(const struct table_layout *layout, struct slice line, struct arena *arena,
                        slice_list *ret)
{
	size_t outside = (size_t)layout->framed + layout->closed;
	struct slice rest = slice_trim(line), cell;

	vec_clear(ret);
	if (layout->separator != '|') {
		CLEANUP(csv_release) struct csv csv;
		csv_begin(&csv, line, layout->separator, arena);
		if (csv_next(&csv) && !csv.open)
			vec_append_all(ret, &csv.cells);
		return ret->len;
	}
	while (slice_cut(&rest, '|', &cell))
		vec_push(ret, slice_trim(cell));
	if (ret->len <= outside || (layout->framed && ret->at[0].len) ||
	    (layout->closed && ret->at[ret->len - 1].len))
		return false;
	ret->len -= outside;
	if (layout->framed)
		memmove(ret->at, ret->at + 1, ret->len * sizeof(*ret->at));
	return true;
}

/* ---- the layout of headings ---- */

static bool layout_has_form(const struct table_layout *layout, const struct table_form *form)
{
	for (size_t c = 0; c < MAX_COLUMNS; c++) {
		bool has = false;
		VEC_EACH(heading, &layout->headings)
			has |= heading->column == &form->columns[c];
		if (form->columns[c].flags & (has ? CELL_FOREIGN : CELL_REQUIRED))
			return false;
	}
	return layout->headings.len;
}

/* A repeated heading stands for the next column of the form that has one of its names, if any. */
static const struct table_column *column_for_repetition(const struct table_form *form,
                                                        const struct table_column *first)
{
	for (const struct table_column *c = first + 1; c < form->columns + MAX_COLUMNS; c++)
		for (size_t i = 0; i < MAX_HEADINGS && first->names[i]; i++)
			if (column_has_heading(c, slice_of(first->names[i])))
				return c;
	return first;
}

static void assign_repeated_headings(const struct table_form *form, heading_list *headings)
{
	bool is_taken[MAX_COLUMNS] = {0};

	VEC_EACH(heading, headings) {
		if (!heading->column)
			continue;
		if (is_taken[heading->column - form->columns])
			heading->column = column_for_repetition(form, heading->column);
		is_taken[heading->column - form->columns] = true;
	}
}

static void find_layout_columns(struct table_layout *layout, const struct table_form *form,
                                struct slice line, struct arena *arena)
{
	CLEANUP(vec_release) slice_list cells = {0};

	if (layout->separator == ' ') {
		find_headings(form, line, &layout->headings);
		assign_repeated_headings(form, &layout->headings);
		return;
	}
	if (layout->separator == '|') {
		line = slice_trim(line);
		layout->framed = slice_begins(line, "|");
		layout->closed = layout->framed && line.at[line.len - 1] == '|';
	}
	split_cells(layout, line, arena, &cells);
	vec_clear(&layout->headings);
	VEC_EACH(cell, &cells)
		vec_push(&layout->headings,
		         (struct table_heading){.column = column_for_heading(form, *cell)});
	assign_repeated_headings(form, &layout->headings);
}

/*
 * Finds the layout of a line of headings. Returns whether it has the headings of the form. Always
 * sets *ret, and the caller frees its headings.
 */
static bool layout_find(struct table_layout *ret, const struct table_form *form, struct slice line,
                        struct arena *arena)
{
	char separator = 0;

	for (const char *s = "|\t;,"; *s && !separator; s++)
		separator = line.len && memchr(line.at, *s, line.len) ? *s : 0;
	*ret = (struct table_layout){.separator = separator ? separator : ' '};
	find_layout_columns(ret, form, line, arena);
	if (layout_has_form(ret, form))
		return true;
	/* if tabs only replace spaces, there are empty cells between the headings */
	if (separator != '\t' ||
	    !(slice_find(line, "\t\t") || slice_find(line, " \t") || slice_find(line, "\t ")))
		return false;
	ret->separator = ' ';
	find_layout_columns(ret, form, line, arena);
	return layout_has_form(ret, form);
}

static size_t layout_unknown(const struct table_layout *layout)
{
	size_t n = 0;

	VEC_EACH(heading, &layout->headings)
		n += !heading->column;
	return n;
}

/* ---- separator lines ---- */

#define MAX_ROW_LINES 8u /* lines of a row */
#define MAX_TRIED_LINES 64u /* lines to inspect to find out how a table was changed */
#define MAX_UNREADABLE_ROWS 20u /* after so many unreadable rows, the rest is skipped */

/* Returns whether a line only separates rows: "+-----+", "---- ----", "|:---|" or "---,---". */
static bool is_separator_line(struct slice line)
{
	size_t dashes = 0;

	for (size_t i = 0; i < line.len; i++) {
		if (!line.at[i] || !strchr("-=+|: \t,;", line.at[i]))
			return false;
		dashes += line.at[i] == '-' || line.at[i] == '=';
	}
	return dashes > 1;
}

/* ---- joining lines ---- */

static struct slice join_lines(struct text_table *t, struct slice first, struct slice second,
                               bool other)
{
	second = skip_indent(second, t->r->locator.indent);
	return join_wrapped(first, second, table_width(t), other, t->arena);
}

/* ---- reading headings ---- */

static bool can_have_more_headings(const struct table_layout *layout, struct slice next)
{
	if (!next.len || is_separator_line(next))
		return false;
	if (layout->separator == '|')
		return layout->framed && (!layout->closed || !slice_begins(next, "|"));
	return layout->separator == ' ' && layout->headings.len && layout->headings.at[0].column;
}

/* Uses the headings of a longer line, unless that adds words that are not headings. */
static bool use_longer_headings(struct text_table *t, struct slice line,
                                struct table_layout *layout)
{
	struct table_layout wider;

	layout_find(&wider, t->form, line, t->arena);
	if (wider.separator != layout->separator || layout_unknown(&wider) > layout_unknown(layout)) {
		vec_free(&wider.headings);
		return false;
	}
	vec_free(&layout->headings);
	*layout = wider;
	return true;
}

/*
 * Narrow terminals wrap the line of headings. Adds the lines below it as long as they have only
 * headings. Returns whether the headings have the form.
 */
static bool add_wrapped_headings(struct text_table *t, struct slice line,
                                 struct table_layout *layout)
{
	struct text_lines ahead = t->lines;

	for (unsigned i = 1; i < MAX_ROW_LINES && lines_next(&ahead); i++) {
		struct slice next = slice_trim(ahead.now);
		if (!next.len && t->height > 1 && t->height == i)
			/* the last headings took only spaces in this line, but rows can have text there */
			t->height++;
		if (!can_have_more_headings(layout, next))
			break;
		struct slice likely = join_lines(t, line, ahead.now, false),
		             other = join_lines(t, line, ahead.now, true);
		bool found = use_longer_headings(t, likely, layout);
		line = found || !use_longer_headings(t, other, layout) ? likely : other;
		if (found || line.at == other.at) {
			t->lines = ahead;
			t->height = i + 1;
		}
	}
	return layout_has_form(layout, t->form);
}

static void set_layout(struct text_table *t, struct table_layout layout)
{
	vec_free(&t->layout.headings);
	t->layout = layout;
	memset(t->has, 0, sizeof(t->has));
	VEC_EACH(heading, &layout.headings)
		if (heading->column && heading->column < t->form->columns + t->form->ncells)
			t->has[heading->column - t->form->columns] = true;
}

/*
 * Returns whether the headings or the first rows have two spaces in a row. If not, spaces were
 * collapsed, and the alignment of cells means nothing.
 */
static bool has_wide_space(struct slice headings, struct text_lines rows)
{
	bool wide = slice_find(slice_trim(headings), "  ");

	for (size_t n = 0; n < MAX_TRIED_LINES && !wide && lines_next(&rows); n++)
		wide = slice_find(slice_trim(rows.now), "  ");
	return wide;
}

static bool read_headings(struct text_table *t, struct slice line)
{
	struct table_layout layout;
	struct text_lines begin = t->lines;
	unsigned height = t->height;

	layout_find(&layout, t->form, line, t->arena);
	t->height = 1;
	if (!add_wrapped_headings(t, line, &layout)) {
		vec_free(&layout.headings);
		t->lines = begin;
		t->height = height;
		return false;
	}
	if (layout.separator == ' ' && !has_wide_space(line, t->lines))
		ignore_alignment(&layout.headings);
	set_layout(t, layout);
	suspect_clipped_headings(t, line);
	t->above = t->previous;
	t->previous = line;
	t->rows = 0;
	t->least_reach = 0;
	t->partial = t->endless = false;
	return true;
}

/* ---- rows ---- */

static bool is_last_line(const struct text_table *t, struct slice line)
{
	return line.at + line.len == t->text.at + t->text.len;
}

static enum split split_text(struct text_table *t, struct slice line, struct table_row *ret)
{
	const heading_list *headings = &t->layout.headings;
	enum split result;

	if (t->layout.separator == ' ') {
		vec_reserve(&t->cells, headings->len);
		t->cells.len = headings->len;
		result = split_row(t->form, headings, line, t->cells.at);
	} else {
		bool split = split_cells(&t->layout, line, t->arena, &t->cells);
		/*
		 * Add empty cells at the end, because editors remove tabs there. The text can also end
		 * before the last tab of a row.
		 */
		while (t->layout.separator == '\t' && !is_last_line(t, line) && t->cells.len > 1 &&
		       t->cells.len < headings->len) {
			const struct table_column *c = headings->at[t->cells.len].column;
			if (c && (c->flags & CELL_FILLED))
				break;
			vec_push(&t->cells, (struct slice){0});
		}
		result = split && t->cells.len == headings->len ? SPLIT_DONE : SPLIT_NONE;
	}
	if (result == SPLIT_DONE) {
		memset(ret->cells, 0, sizeof(ret->cells));
		for (size_t i = t->cells.len; i--;) { /* the first one of repeated headings counts */
			const struct table_column *c = headings->at[i].column;
			if (c && (size_t)(c - t->form->columns) < t->form->ncells)
				ret->cells[c - t->form->columns] = t->cells.at[i];
		}
		ret->text = line;
		ret->above = t->above;
	}
	return result;
}

/* Does the same for a row that continues in a second line. */
static bool split_joined(struct text_table *t, struct slice first, struct slice second,
                         struct table_row *ret)
{
	return split_text(t, join_lines(t, first, second, false), ret) == SPLIT_DONE ||
	       split_text(t, join_lines(t, first, second, true), ret) == SPLIT_DONE;
}

static bool repeats_headings(const struct text_table *t, const struct table_row *row)
{
	bool any = false;

	for (size_t c = 0; c < t->form->ncells; c++) {
		if (row->cells[c].len && !column_has_heading(&t->form->columns[c], row->cells[c]))
			return false;
		any |= row->cells[c].len != 0;
	}
	return any;
}

/* ---- cells of several lines ---- */

/*
 * Returns whether a line only has more text for the cells of the row above. This is so if all cells
 * are empty that must be filled.
 */
static bool is_more_text(const struct text_table *t, const struct table_row *row)
{
	bool any = false, filled = false;

	for (size_t c = 0; c < t->form->ncells; c++)
		if (t->has[c] && (t->form->columns[c].flags & CELL_FILLED)) {
			any = true;
			filled |= row->cells[c].len;
		}
	return any && !filled && t->layout.separator == '|';
}

/* ---- unreadable lines ---- */

/* Recognizes what ends a table, such as "$ ls", "[root@k1 ~]# ", "db1> " and "```". */
static bool ends_table(struct slice line)
{
	struct slice text = slice_trim(line);
	const char *end = text.at + text.len;

	if (slice_begins(text, "```"))
		return true;
	for (const char *at = text.at; at < end; at++)
		if (*at && strchr("$#>%", *at) &&
		    (at + 1 == end || (at[1] == ' ' && (at == text.at || strchr("~])/:", at[-1])))))
			return true;
	return false;
}

/* Returns whether machines could be missing if the line is ignored. */
static bool may_be_row(const struct text_table *t, struct slice line)
{
	switch (t->layout.separator) {
	case '|': return slice_find(line, "|") && (!t->is_closed || slice_begins(slice_trim(line), "|"));
	case ' ': return count_rows(t->form, line) || !t->maybe_ended;
	default: return !t->maybe_ended;
	}
}

static void report_row(struct text_table *t, struct slice line, bool ambiguous)
{
	struct reader *r = t->r;
	const char *again = kind_subtext(r, "again", r->shape->name);
	const struct src_pos pos = locate_text(&r->locator, line);
	struct diag *d = t->assumed_headings && !ambiguous ?
	                     diag_error(r->inv->diags, "FL091", pos, MSG_ROW_LACKS_COLUMNS,
	                                t->assumed_headings) :
	                     diag_error(r->inv->diags, "FL091", pos,
	                                ambiguous ? MSG_ROW_AMBIGUOUS : MSG_ROW_DOES_NOT_FIT);

	if (again)
		diag_hint(r->inv->diags, d, "this command prints JSON: %s", again);
	else
		diag_hint(r->inv->diags, d, "write the output to a file, and don't change its spaces");
	if (++t->faults == MAX_UNREADABLE_ROWS)
		t->lines.at = t->lines.end;
}

static void report_incomplete_row(struct text_table *t)
{
	struct slice line = t->incomplete_row.line;

	t->incomplete_row.line.at = NULL;
	if (!line.at || !may_be_row(t, line))
		return;
	if (is_last_line(t, line))
		report_truncated(t->r, line, MSG_NETBOX_LAST_ROW_CUT);
	else
		report_row(t, line, false);
}

/* ---- wrapped rows ---- */

/* Reads a row that takes as many lines as the headings, or fewer if its last cells are short. */
static bool read_multiline_row(struct text_table *t, struct slice line)
{
	for (unsigned height = t->incomplete_row.line.at ? 1 : t->height; height > 1; height--) {
		for (int other = 0; other < 2; other++) {
			struct text_lines ahead = t->lines;
			struct slice joined = line;
			size_t rows = count_rows(t->form, line);
			for (unsigned i = 1; i < height && lines_next(&ahead); i++) {
				joined = join_lines(t, joined, ahead.now, other);
				rows += count_rows(t->form, ahead.now);
			}
			if (rows > 1 || count_rows(t->form, joined) != 1 ||
			    split_text(t, joined, &t->next) != SPLIT_DONE)
				continue;
			report_incomplete_row(t);
			t->next.line = line;
			t->lines = ahead;
			return true;
		}
	}
	return false;
}

/* Appends a line to the incomplete row. Returns whether that is complete now. */
static bool complete_row(struct text_table *t, struct slice line)
{
	struct table_row *row = &t->incomplete_row;

	if (!row->line.at || (t->layout.separator == ' ' &&
	                      count_rows(t->form, row->text) + count_rows(t->form, line) > 1) ||
	    !split_joined(t, row->text, line, &t->next))
		return false;
	t->next.line = row->line;
	row->line.at = NULL;
	t->has_wrapped_rows = true;
	return true;
}

/*
 * Reads a line that is not a row. It belongs to the last row if that was wrapped inside its last
 * cell. Otherwise, it starts or extends an incomplete row, which the next lines can complete.
 */
static void read_part_of_row(struct text_table *t, struct slice line)
{
	struct table_row *row = &t->incomplete_row;

	if (row->line.at && t->wrapped < MAX_ROW_LINES) {
		row->text = join_lines(t, row->text, line, false);
		t->wrapped++;
	} else if (row->line.at || !t->row.line.at || t->maybe_ended || t->layout.separator != ' ' ||
	           count_rows(t->form, line) || !split_joined(t, t->row.text, line, &t->row)) {
		report_incomplete_row(t);
		*row = (struct table_row){.line = line, .text = line};
		t->wrapped = 1;
	} else {
		if (!t->has_wrapped_rows && t->height <= 1) /* then it is the beginning of another row */
			inv_judge_last_line(t->r, line, LINE_CUT);
		t->has_wrapped_rows = true;
	}
}

/* ---- reading ---- */

/* After this, more rows can follow, but other lines don't belong to the table. */
static void suspend_table(struct text_table *t)
{
	report_incomplete_row(t);
	t->maybe_ended = true;
}

static void read_possible_row(struct text_table *t, struct slice line)
{
	struct table_row row = {0};
	enum split split = split_text(t, line, &row);

	if (split == SPLIT_AMBIGUOUS) {
		report_incomplete_row(t);
		report_row(t, line, true);
	} else if (split == SPLIT_DONE && !repeats_headings(t, &row)) {
		if (!is_more_text(t, &row)) {
			report_incomplete_row(t);
			t->next = row;
			t->next.line = line;
			measure_row(t, line, is_last_line(t, line));
		} else if (t->row.line.at) {
			for (size_t c = 0; c < t->form->ncells; c++) {
				struct slice *cell = &t->row.cells[c], text = row.cells[c];
				if (!text.len)
					continue;
				const char *both = arena_printf(t->arena, "%.*s %.*s", (int)cell->len,
				                                cell->len ? cell->at : "", SLICE_ARGS(text));
				*cell = slice_trim(slice_of(both));
			}
		}
	} else if (complete_row(t, line)) {
		return;
	} else if (read_headings(t, line)) {
		report_incomplete_row(t);
	} else if (ends_table(line)) {
		suspend_table(t);
	} else {
		read_part_of_row(t, line);
	}
}

/* Reads the next row into t->next. Lines before it can still extend t->row. */
static void read_next_row(struct text_table *t)
{
	t->next = (struct table_row){0};
	while (!t->next.line.at && lines_next(&t->lines)) {
		struct slice text = slice_trim(t->lines.now);
		if (!text.len) {
			suspend_table(t);
			continue;
		}
		if (t->ended && !is_separator_line(text)) { /* another table, whose rows look like ours */
			t->ended = !read_headings(t, t->lines.now);
			t->previous = t->lines.now;
			continue;
		}
		if (is_separator_line(text)) {
			t->ended |= t->layout.separator == '|' && is_separator_line(slice_trim(t->previous));
			t->endless |= !t->rows && slice_begins(text, "|"); /* Markdown has no bottom edge */
			t->partial = false;
			t->is_closed = t->layout.framed && t->rows > 0;
		} else if (t->layout.separator == '|' && !t->incomplete_row.line.at &&
		           !slice_find(text, "|")) {
			/* a row count, or the end of a cell that a terminal wrapped */
			size_t width = utf8_count(t->previous.at, t->previous.len);
			if (!read_row_count(t, text) && t->row.line.at && !t->maybe_ended &&
			    !t->layout.closed && !ends_table(t->lines.now) && width == table_width(t))
				split_text(t, join_lines(t, t->row.text, t->lines.now, false), &t->row);
		} else if (t->layout.separator != ' ' || !read_multiline_row(t, t->lines.now)) {
			read_possible_row(t, t->lines.now);
		}
		t->previous = t->lines.now;
	}
	if (!t->next.line.at)
		report_incomplete_row(t);
}

/* ---- tables without headings ---- */

/* Uses the given headings for the text. Returns the number of rows that don't fit them. */
static size_t try_headings(struct text_table *t, const char *headings)
{
	struct text_lines lines = lines_of(t->text);
	struct table_row row;
	struct table_layout layout = {.separator = ' '};
	size_t failed = 0;

	find_headings(t->form, slice_of(headings), &layout.headings);
	ignore_alignment(&layout.headings); /* the positions are not those of the text */
	set_layout(t, layout);
	for (size_t n = 0; n < MAX_TRIED_LINES && lines_next(&lines); n++)
		if (count_rows(t->form, lines.now))
			failed += split_text(t, lines.now, &row) != SPLIT_DONE;
	return failed;
}

static bool find_unheaded(struct text_table *t)
{
	const char *best = NULL;
	size_t least = SIZE_MAX;

	for (const char *const *h = t->form->unheaded; h && *h; h++) {
		size_t failed = try_headings(t, *h);
		best = failed < least ? *h : best;
		least = failed < least ? failed : least;
	}
	if (best)
		try_headings(t, best);
	t->assumed_headings = best;
	return best;
}

/* ---- functions for readers ---- */

static bool find_table(struct text_table *t)
{
	while (lines_next(&t->lines)) {
		if (read_headings(t, t->lines.now))
			return true;
		if (slice_trim(t->lines.now).len)
			t->previous = t->lines.now;
	}
	t->lines = lines_of(t->text);
	t->records = has_records(t->form, t->text);
	return t->records || find_unheaded(t);
}

static struct text_table new_table(const struct table_form *form, struct slice text,
                                   struct arena *arena)
{
	return (struct text_table){.form = form, .text = text, .lines = lines_of(text), .arena = arena};
}

struct text_table text_table_open(struct reader *r, const struct table_form *form)
{
	struct text_table t = new_table(form, r->text, &r->inv->arena);

	t.r = r;
	if (r->shape->form == FORM_JSON) {
		jr_next(r->json);
		while (form->rows && r->json->event != JR_END &&
		       !(r->json->event == JR_ARRAY &&
		         (r->json->depth == 1 || slice_is_like(r->json->key, form->rows))))
			jr_next(r->json);
		t.inside = jr_enter(r->json, JR_ARRAY);
		t.single = r->json->event == JR_OBJECT;
	} else if (!find_table(&t)) {
		report_error(r, r->text, MSG_TABLE_WITHOUT_HEADINGS);
	} else if (t.records) {
		read_record(&t);
	} else {
		read_next_row(&t);
	}
	return t;
}

/* Returns the values of a list in JSON as "a,b", without quotes and the spaces between them. */
static struct slice join_list(struct text_table *t, struct slice list)
{
	char *text = arena_strndup(t->arena, list.at, list.len), *end = text;
	bool quoted = false;

	for (const char *c = text; *c; c++) {
		quoted ^= *c == '"';
		if (*c != '"' && (quoted || !strchr(" \t\r\n", *c)))
			*end++ = *c;
	}
	return slice_between(text, end);
}

/* Returns the column of a key, or NULL. Keys are usually in order, so `next` is tried first. */
static const struct table_column *column_for_key(const struct table_form *form, struct slice key,
                                                 size_t next)
{
	if (next < form->ncells && column_has_heading(&form->columns[next], key))
		return &form->columns[next];
	return column_for_heading(form, key);
}

/* Reads the current JSON value into a cell. Of a list, that is the first text, or all joined. */
static void read_json_cell(struct text_table *t, size_t column)
{
	struct jr *j = t->r->json;
	struct slice *cell = &t->row.cells[column];
	bool list = j->event == JR_ARRAY;
	const char *first = j->token.at + list;

	for (unsigned all = jr_enter(j, JR_ARRAY); jr_more(j, all);)
		if (!cell->len)
			*cell = jr_text(j);
	if (list && (t->form->columns[column].flags & CELL_JOINED) && j->event == JR_CLOSE)
		*cell = join_list(t, slice_between(first, j->token.at));
	if (!cell->len)
		*cell = jr_text(j);
	t->has[column] = true;
}

/*
 * Reads the cells of an object. `path` is that of the object: headings such as ".Tags.dc" are found
 * in inner ones.
 */
static void read_object(struct text_table *t, const char *path)
{
	const struct table_form *form = t->form;
	struct jr *j = t->r->json;
	size_t next = 0;

	for (unsigned in = jr_enter(j, JR_OBJECT); jr_more(j, in);) {
		const struct table_column *c = *path ? NULL : column_for_key(form, j->key, next);
		char whole[80];
		if (form->has_paths) {
			snprintf(whole, sizeof(whole), "%s.%.*s", path, SLICE_ARGS(j->key));
			if (j->event == JR_OBJECT) {
				read_object(t, whole);
				continue;
			}
			if (!c)
				c = column_for_heading(form, slice_of(whole));
		}
		size_t i = c ? (size_t)(c - form->columns) : form->ncells;
		if (i >= form->ncells)
			continue;
		read_json_cell(t, i);
		next = i + 1;
	}
}

static bool read_row(struct text_table *t)
{
	if (t->r->shape->form == FORM_JSON) {
		if (!t->single && !jr_more(t->r->json, t->inside))
			return false;
		t->single = false;
		t->row = (struct table_row){.line = t->r->json->token};
		read_object(t, "");
		return true;
	}
	t->row = t->next;
	if (!t->row.line.at)
		return false;
	if (t->records) {
		read_record(t);
		return true;
	}
	t->rows++;
	t->maybe_ended = false;
	t->partial = t->layout.separator == '|' && !t->endless;
	read_next_row(t);
	return true;
}

void text_table_close(struct text_table *t)
{
	static const struct unknown_form open_frame = {
		.id = "table",
		.interpretation = INTERPRET_MORE,
		.text = "the table in {file} lacks rows or its end",
		.fix = "copy the whole table",
		.message = MSG_TABLE_CUT,
	};

	if (t->partial)
		inv_add_unknown(t->r, t->records ? t->lines.now : t->previous, &open_frame);
	else if (t->previous.at && !t->rows && !t->ended && !t->maybe_ended)
		inv_judge_last_line(t->r, t->previous, LINE_CUT);
	free_all(t->layout.headings.at, t->cells.at);
}

bool text_table_next(struct text_table *t)
{
	bool more = read_row(t);

	if (!more)
		text_table_close(t);
	return more;
}

bool has_table_headings(const struct table_form *form, struct slice line, bool first)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct table_layout layout;
	bool has = layout_find(&layout, form, line, &arena) &&
	           (!first || layout.headings.at[0].column);

	vec_free(&layout.headings);
	return has;
}

bool is_unheaded_row(const struct table_form *form, struct slice line)
{
	if (!form->unheaded || !count_rows(form, line))
		return false;

	CLEANUP(arena_release) struct arena arena = {0};
	struct text_table t = new_table(form, line, &arena);
	bool is = false;
	for (const char *const *h = form->unheaded; *h && !is; h++)
		is = !try_headings(&t, *h);
	free_all(t.layout.headings.at, t.cells.at);
	return is;
}
