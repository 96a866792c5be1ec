/* level_layout - fits the table of services against levels into a width, and drops nothing */
#include <string.h>

#include "base/table.h"
#include "base/text.h"
#include "check/level_table.h"

#define TITLE "If one fails"

enum {
	GAP = 2,
	MARK_W = 2,
	DEEPEST_BRANCH = 4,
	WIDEST_NAMES = 20, /* cells for the services that share a row; more get a line of their own */
	MAX_NAMED = 50,
};

/* The services of a row. */
struct row_names {
	const char *text;
	bool has_own_line;
};

struct level_column {
	enum level_form form;
	bool has_marks;
	int w; /* of its texts, without marks */
};

struct level_layout {
	struct document *doc;
	const struct level_table *table;
	VEC(struct row_names) names; /* [rows] */
	int width;
	bool is_ascii;
	const char *titles[MAX_LEVEL_COLUMNS];
	struct level_column columns[MAX_LEVEL_COLUMNS];
};

static int branch_depth(const struct level_row *row)
{
	return MIN((int)row->depth, (int)DEEPEST_BRANCH);
}

/* Only the first line of a row has its names. */
static void begin_line(const struct level_layout *l, const struct level_row *row, bool is_first)
{
	const struct row_names *names = &l->names.at[row - l->table->rows.at];

	if (is_first) {
		document_row(l->doc)->depth = (uint8_t)branch_depth(row);
		document_cell(l->doc, TONE_PLAIN, "%s", names->text);
	}
	if (!is_first || names->has_own_line) {
		document_row(l->doc);
		document_cell(l->doc, TONE_PLAIN, "%s", "");
	}
}

static const char *name_level(const struct level_layout *l, unsigned column)
{
	return document_text(l->doc, "{level %u}", l->table->levels[column]);
}

/* ---- services with equal results ---- */

static bool has_dependents(const struct level_table *t, size_t i)
{
	return i + 1 < t->rows.len && t->rows.at[i + 1].depth > t->rows.at[i].depth;
}

static uint64_t hash_results(struct document *doc, const struct level_table *t,
                             const struct level_row *row)
{
	uint64_t hash = row->depth;

	for (unsigned i = 0; i < t->nlevels; i++)
		hash = hash_text(hash + row->cells[i].mark, level_cell_text(doc, row, i, LEVEL_FORM_FULL));
	return hash;
}

/*
 * Sets the rows of `ret`, and their names. A row can stand for later ones with its results that
 * wait for the same service, if nothing waits for them.
 */
static void share_equal_rows(struct level_layout *l, const struct level_table *t, bool may_share,
                             struct level_table *ret)
{
	CLEANUP(free_pointer) uint64_t *results = xcalloc(t->rows.len + 1, sizeof(*results));
	CLEANUP(free_pointer) bool *is_named = xcalloc(t->rows.len + 1, sizeof(*is_named));

	for (size_t i = 0; may_share && i < t->rows.len; i++)
		results[i] = has_dependents(t, i) ? 0 : hash_results(l->doc, t, &t->rows.at[i]);
	for (size_t i = 0; i < t->rows.len; i++) {
		const struct level_row *row = &t->rows.at[i];
		CLEANUP(vec_release) VEC(uint32_t) services = {0};

		if (is_named[i])
			continue;
		vec_push(&services, row->service);
		for (size_t k = i + 1; results[i] && k < t->rows.len && t->rows.at[k].depth >= row->depth;
		     k++)
			if (results[k] == results[i]) {
				is_named[k] = true;
				vec_push(&services, t->rows.at[k].service);
			}
		const char *text = document_list(l->doc, services.at, services.len, MAX_NAMED,
		                                 sb_add_name_of_service);

		vec_push(&ret->rows, *row);
		vec_push(&l->names,
		         (struct row_names){text, services.len > 1 && text_cells(text) > WIDEST_NAMES});
	}
}

/* ---- levels with equal results ---- */

/* A cell without a requirement can share the mark of one, but a doubt is about one level. */
static bool can_share_mark(enum level_mark a, enum level_mark b)
{
	return a == b || (MIN(a, b) == LEVEL_UNMARKED && MAX(a, b) != LEVEL_UNCERTAIN);
}

static bool have_equal_results(struct document *doc, const struct level_table *t, unsigned a,
                               unsigned b)
{
	VEC_EACH(row, &t->rows)
		if (!can_share_mark(row->cells[a].mark, row->cells[b].mark) ||
		    strcmp(level_cell_text(doc, row, a, LEVEL_FORM_FULL),
		           level_cell_text(doc, row, b, LEVEL_FORM_FULL)) != 0)
			return false;
	return true;
}

/* Gives neighboring levels one column if their results are equal for all services. */
static void merge_equal_levels(struct document *doc, struct level_table *t, const char **ret_titles)
{
	uint8_t ncolumns = 0;

	for (unsigned i = 0; i < t->nlevels; i++) {
		const char *name = document_text(doc, "{level %u}", t->levels[i]);
		const bool joins_last = ncolumns && have_equal_results(doc, t, ncolumns - 1u, i);
		const unsigned column = joins_last ? ncolumns - 1u : ncolumns++;

		ret_titles[column] = joins_last ? document_text(doc, "%s, %s", ret_titles[column], name) :
		                                  name;
		VEC_EACH(row, &t->rows)
			if (!joins_last || row->cells[i].mark != LEVEL_UNMARKED)
				row->cells[column] = row->cells[i];
	}
	t->nlevels = ncolumns;
}

/* ---- the widths of columns ---- */

static int width_of_names(const struct level_layout *l)
{
	int widest = text_cells(TITLE);

	VEC_EACH(row, &l->table->rows) {
		const struct row_names *names = &l->names.at[row - l->table->rows.at];

		if (!names->has_own_line)
			widest = MAX(widest, GAP * branch_depth(row) + text_cells(names->text));
	}
	return widest;
}

/* Returns the width that a column needs with one phrase on each line. */
static int width_of_phrases(const struct level_layout *l, unsigned column, enum level_form form)
{
	int widest = text_cells(l->titles[column]);

	VEC_EACH(row, &l->table->rows) {
		const struct level_phrases phrases = level_cell_phrases(l->doc, row, column, form);

		VEC_EACH(phrase, &phrases)
			widest = MAX(widest, text_cells(phrase->text));
	}
	return widest;
}

/* Returns the width that it needs with each cell on one line. */
static int width_of_cells(const struct level_layout *l, unsigned column)
{
	const enum level_form form = l->columns[column].form;
	int widest = 0;

	VEC_EACH(row, &l->table->rows)
		widest = MAX(widest, text_cells(level_cell_text(l->doc, row, column, form)));
	return widest;
}

static bool has_marks(const struct level_table *t, unsigned column)
{
	VEC_EACH(row, &t->rows)
		if (row->cells[column].mark != LEVEL_UNMARKED)
			return true;
	return false;
}

/* Makes each column as narrow as the form allows. Returns the room left, which can be negative. */
static int narrow_columns(struct level_layout *l, enum level_form form)
{
	int left = l->width - width_of_names(l);

	for (unsigned i = 0; i < l->table->nlevels; i++) {
		struct level_column *column = &l->columns[i];

		*column = (struct level_column){form, has_marks(l->table, i), width_of_phrases(l, i, form)};
		left -= GAP + (column->has_marks ? MARK_W : 0) + column->w;
	}
	return left;
}

/* Returns false if the levels don't fit side by side. */
static bool fit_columns(struct level_layout *l)
{
	int left = narrow_columns(l, LEVEL_FORM_FULL);

	if (left < 0)
		left = narrow_columns(l, level_short_form(l->is_ascii));
	for (unsigned i = l->table->nlevels; i-- > 0;) {
		const int more = width_of_cells(l, i) - l->columns[i].w;

		if (more <= 0 || more > left)
			continue;
		l->columns[i].w += more;
		left -= more;
	}
	return left >= 0;
}

/* ---- a column for each level ---- */

/* Returns the lines of a cell: all of it if that fits, or else one for each phrase. */
static struct level_phrases lines_of_cell(const struct level_layout *l, const struct level_row *row,
                                          unsigned column)
{
	const enum level_form form = l->columns[column].form;
	const char *whole = level_cell_text(l->doc, row, column, form);

	if (text_cells(whole) <= l->columns[column].w)
		return (struct level_phrases){.at = {{whole, NO_PLACE}}, .len = 1};
	return level_cell_phrases(l->doc, row, column, form);
}

static void add_line_of_cell(const struct level_layout *l, const struct level_cell *cell,
                             unsigned column, const struct level_phrases *lines, size_t line)
{
	const char *mark = level_mark_text(line ? LEVEL_UNMARKED : cell->mark, l->is_ascii);

	if (line >= lines->len)
		document_cell(l->doc, TONE_PLAIN, "%s", "");
	else if (l->columns[column].has_marks)
		document_cell(l->doc, level_cell_tone(cell), "%s %s", mark, lines->at[line].text);
	else
		document_cell(l->doc, level_cell_tone(cell), "%s", lines->at[line].text);
}

static void add_row_in_columns(const struct level_layout *l, const struct level_row *row)
{
	const unsigned nlevels = l->table->nlevels;
	struct level_phrases cells[MAX_LEVEL_COLUMNS];
	size_t nlines = 1;

	for (unsigned i = 0; i < nlevels; i++) {
		cells[i] = lines_of_cell(l, row, i);
		nlines = MAX(nlines, cells[i].len);
	}
	for (size_t line = 0; line < nlines; line++) {
		begin_line(l, row, line == 0);
		for (unsigned i = 0; i < nlevels; i++)
			add_line_of_cell(l, &row->cells[i], i, &cells[i], line);
	}
}

static void add_columns(const struct level_layout *l)
{
	const char *titles[MAX_DOCUMENT_COLUMNS + 1] = {TITLE};

	for (unsigned i = 0; i < l->table->nlevels; i++)
		titles[i + 1] = document_text(l->doc, "%s%s", l->columns[i].has_marks ? "  " : "",
		                              l->titles[i]);
	document_headings_of(l->doc, titles);
	VEC_EACH(row, &l->table->rows)
		add_row_in_columns(l, row);
}

/* ---- a row for each distinct result ---- */

static void add_marked_level(struct strbuf *sb, const struct level_layout *l,
                             const struct level_row *row, unsigned column)
{
	const enum level_mark mark = row->cells[column].mark;

	sb_add(sb, sb->len ? ", " : "");
	if (mark != LEVEL_UNMARKED)
		sb_addf(sb, "%s ", level_mark_text(mark, l->is_ascii));
	sb_add(sb, name_level(l, column));
}

/* A list of levels doesn't wrap, so it must at least fit on an indented line of its own. */
static bool has_room_for_level(const struct level_layout *l, const struct strbuf *levels,
                               unsigned column)
{
	const int more = text_cells(", ") + MARK_W + text_cells(name_level(l, column));

	return GAP + text_cells(sb_text(levels)) + more <= l->width;
}

/* Adds a row for the level `first` and further ones with its result. Returns the next level. */
static unsigned add_equal_levels(const struct level_layout *l, const struct level_row *row,
                                 unsigned first)
{
	const char *result = level_cell_text(l->doc, row, first, LEVEL_FORM_FULL);
	const struct level_cell *worst = &row->cells[first];
	CLEANUP(sb_release) struct strbuf levels = {0};
	unsigned i = first;

	for (; i < l->table->nlevels; i++) {
		if (strcmp(level_cell_text(l->doc, row, i, LEVEL_FORM_FULL), result) != 0)
			break;
		if (i > first && !has_room_for_level(l, &levels, i))
			break;
		add_marked_level(&levels, l, row, i);
		if (row->cells[i].mark > worst->mark)
			worst = &row->cells[i];
	}
	begin_line(l, row, first == 0);
	document_cell(l->doc, level_cell_tone(worst), "%s", sb_text(&levels));
	document_cell(l->doc, level_cell_tone(worst), "%s", result);
	return i;
}

static void add_folded_levels(const struct level_layout *l)
{
	document_headings(l->doc, "Service", TITLE, "Then");
	VEC_EACH(row, &l->table->rows)
		for (unsigned next = 0; next < l->table->nlevels;)
			next = add_equal_levels(l, row, next);
}

void level_table_describe(struct document *doc, const struct level_table *t, int width,
                          bool shares_rows, bool is_ascii)
{
	CLEANUP(level_table_release)
	struct level_table shared = {.model = t->model, .nlevels = t->nlevels}, merged = shared;
	struct level_layout layout = {
		.doc = doc, .table = &merged, .width = width, .is_ascii = is_ascii};

	memcpy(shared.levels, t->levels, sizeof(shared.levels));
	memcpy(merged.levels, t->levels, sizeof(merged.levels));
	share_equal_rows(&layout, t, shares_rows, &shared);
	VEC_EACH(row, &shared.rows)
		vec_push(&merged.rows, *row);
	merge_equal_levels(doc, &merged, layout.titles);
	if (fit_columns(&layout)) {
		add_columns(&layout);
	} else {
		layout.table = &shared;
		add_folded_levels(&layout);
	}
	vec_free(&layout.names);
}
