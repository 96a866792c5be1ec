/* level_words - the words and marks in the table of services against levels */
#include "base/text.h"
#include "check/level_table.h"
#include "output/words/phrases.h"
#include "output/words/vocabulary.h"

enum { GAP = 2, DEEPEST_BRANCH = 4 };

/* ---- a cell ---- */

static void add_failed_requests(struct strbuf *sb, const struct model *m,
                                const struct level_harm *harm, enum level_form form)
{
	const struct health_details details = {.waits_for = harm->waits_for};

	if (harm->requests == HEALTH_WAITS && form != LEVEL_FORM_FULL)
		sb_add(sb, "WAITS");
	else if (harm->requests == HEALTH_SOME_REQUESTS_FAIL && form != LEVEL_FORM_FULL)
		sb_add(sb, "SOME FAIL");
	else
		sb_add_health(sb, m, harm->requests, &details);
}

static void add_loss(struct strbuf *sb, const struct level_harm *harm)
{
	if (harm->data == HEALTH_CONFLICTS || health_is_outage(harm->data))
		sb_add(sb, health_word(harm->data));
	else if (harm->rpo && harm->rpo != DURATION_NONE)
		sb_add_phrase(sb, NULL, "loses {exact %jd}", harm->rpo);
	else
		sb_add(sb, "loses writes");
}

/* Recent writes of a service that stops are only lost if somebody forces it to go on. */
static void add_data_after_requests(struct strbuf *sb, const struct level_harm *harm)
{
	if (harm->data == HEALTH_DATA_OFFLINE) {
		sb_add(sb, ", data offline");
	} else if (harm->data && !health_is_outage(harm->requests)) {
		sb_add(sb, ", ");
		add_loss(sb, harm);
	}
}

static void add_pause(struct strbuf *sb, const struct model *m, duration pause,
                      enum level_form form)
{
	if (pause == DURATION_NONE)
		sb_add(sb, health_word(HEALTH_PAUSE));
	else
		sb_add_phrase(sb, m, form == LEVEL_FORM_SHORT ? "{rough %jd}" : "pauses {rough %jd}",
		              pause);
}

static void add_harm(struct strbuf *sb, const struct model *m, const struct level_harm *harm,
                     enum level_form form)
{
	if (harm->data == HEALTH_DATA_LOST) {
		add_loss(sb, harm);
	} else if (harm->requests) {
		add_failed_requests(sb, m, harm, form);
		if (form == LEVEL_FORM_FULL)
			add_data_after_requests(sb, harm);
	} else if (harm->data) {
		add_loss(sb, harm);
		if (!harm->pause || form != LEVEL_FORM_FULL)
			return;
		sb_add(sb, ", ");
		add_pause(sb, m, harm->pause, form);
	} else if (harm->pause) {
		add_pause(sb, m, harm->pause, form);
	} else {
		sb_add(sb, harm->is_incomplete ? "not checked" : "ok");
	}
}

void sb_add_level_cell(struct strbuf *sb, const struct level_table *t, const struct level_row *row,
                       unsigned column, enum level_form form)
{
	const struct level_harm *harm = &row->cells[column].harm;
	const bool is_harmed = harm->requests || harm->data || harm->pause;

	if (t->model->services[row->service].outside && !is_harmed) {
		sb_add(sb, "-");
		return;
	}
	add_harm(sb, t->model, harm, form);
	if (harm->is_incomplete && is_harmed && !health_is_outage(harm->requests))
		sb_add(sb, " or worse");
}

const char *level_mark_text(enum level_mark mark, bool is_ascii)
{
	static const char *const marks[LEVEL_MARKS] = {" ", "✓", "?", "✕"};
	static const char *const ascii_marks[LEVEL_MARKS] = {" ", "+", "?", "x"};

	return is_ascii ? ascii_marks[mark] : marks[mark];
}

enum tone level_cell_tone(const struct level_cell *cell)
{
	static const enum tone tones[LEVEL_MARKS] = {TONE_FAINT, TONE_PLAIN, TONE_WARNING, TONE_BAD};

	if (cell->mark == LEVEL_UNMARKED && (cell->harm.requests || cell->harm.data))
		return TONE_PLAIN;
	return tones[cell->mark];
}

/* ---- the table ---- */

struct level_column {
	enum level_form form;
	bool has_marks;
};

static int branch_depth(const struct level_row *row)
{
	return MIN((int)row->depth, (int)DEEPEST_BRANCH);
}

static int width_of_names(struct document *doc, const struct level_table *t)
{
	int widest = text_cells(LEVEL_TABLE_TITLE);

	VEC_EACH(row, &t->rows) {
		const int name = text_cells(document_text(doc, "{service %u}", row->service));

		widest = MAX(widest, GAP * branch_depth(row) + name);
	}
	return widest;
}

static int width_of_column(struct document *doc, const struct level_table *t, unsigned i,
                           struct level_column column)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	int widest = text_cells(document_text(doc, "{level %u}", t->levels[i]));

	VEC_EACH(row, &t->rows) {
		sb_clear(&text);
		sb_add_level_cell(&text, t, row, i, column.form);
		widest = MAX(widest, text_cells(sb_text(&text)));
	}
	return GAP + (column.has_marks ? GAP : 0) + widest;
}

static bool has_marks(const struct level_table *t, unsigned column)
{
	VEC_EACH(row, &t->rows)
		if (row->cells[column].mark != LEVEL_UNMARKED)
			return true;
	return false;
}

/* Columns with marks keep their words longest. */
static void fit_columns(struct document *doc, const struct level_table *t, int width,
                        struct level_column *ret)
{
	static const struct {
		enum level_form marked, other;
	} choices[] = {
		{LEVEL_FORM_FULL, LEVEL_FORM_FULL},   {LEVEL_FORM_FULL, LEVEL_FORM_WORST},
		{LEVEL_FORM_WORST, LEVEL_FORM_WORST}, {LEVEL_FORM_WORST, LEVEL_FORM_SHORT},
		{LEVEL_FORM_SHORT, LEVEL_FORM_SHORT},
	};
	const int room = width - width_of_names(doc, t);

	ARRAY_EACH(choice, choices, COUNT_OF(choices)) {
		int needed = 0;

		for (unsigned i = 0; i < t->nlevels; i++) {
			ret[i].has_marks = has_marks(t, i);
			ret[i].form = ret[i].has_marks ? choice->marked : choice->other;
			needed += width_of_column(doc, t, i, ret[i]);
		}
		if (needed <= room)
			return;
	}
}

static void add_row(struct document *doc, const struct level_table *t, const struct level_row *row,
                    const struct level_column *columns, bool is_ascii)
{
	document_row(doc)->depth = (uint8_t)branch_depth(row);
	document_cell(doc, TONE_PLAIN, "{service %u}", row->service);
	for (unsigned i = 0; i < t->nlevels; i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (columns[i].has_marks)
			sb_addf(&text, "%s ", level_mark_text(row->cells[i].mark, is_ascii));
		sb_add_level_cell(&text, t, row, i, columns[i].form);
		document_cell(doc, level_cell_tone(&row->cells[i]), "%s", sb_text(&text));
	}
}

void level_table_describe(struct document *doc, const struct level_table *t, int width,
                          bool is_ascii)
{
	const char *titles[MAX_DOCUMENT_COLUMNS + 1] = {LEVEL_TABLE_TITLE};
	struct level_column columns[MAX_LEVEL_COLUMNS] = {{0}};

	fit_columns(doc, t, width, columns);
	for (unsigned i = 0; i < t->nlevels; i++)
		titles[i + 1] = document_text(doc, "%s{level %u}", columns[i].has_marks ? "  " : "",
		                              t->levels[i]);
	document_headings_of(doc, titles);
	VEC_EACH(row, &t->rows)
		add_row(doc, t, row, columns, is_ascii);
}
