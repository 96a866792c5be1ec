/* document - collects the parts of an answer */
#include "output/document/document.h"

#include <assert.h>
#include <string.h>

#include "base/table.h"
#include "output/words/phrases.h"

const char *const answer_labels[ANSWER_LABELS] = {
	[LABEL_DOWN_ALREADY] = "already down",
	[LABEL_BEHIND] = "behind",
	[LABEL_NO_EFFECT] = "no effect",
	[LABEL_SIDES] = "sides",
	[LABEL_GONE] = "gone",
	[LABEL_STAYS_DOWN] = "stays down",
	[LABEL_MISSED] = "missed",
	[LABEL_IN_DOUBT] = "in doubt",
	[LABEL_WHY] = "why",
	[LABEL_UNKNOWN] = "unknown",
	[LABEL_RISK] = "risk",
	[LABEL_FIND_OUT] = "find out",
	[LABEL_WAY_OUT] = "way out",
	[LABEL_FIX] = "fix",
	[LABEL_FIRST] = "first",
	[LABEL_HOW] = "how",
	[LABEL_MANUAL] = "manual",
	[LABEL_OPTIONAL] = "optional",
	[LABEL_INSTEAD] = "instead",
	[LABEL_NEVER] = "never",
	[LABEL_RUN] = "run",
	[LABEL_KEEP_UP] = "keep up",
	[LABEL_THEN] = "then",
	[LABEL_PAUSES] = "pauses",
	[LABEL_SLOWER] = "slower",
	[LABEL_LOAD] = "load",
	[LABEL_LEADERS] = "leaders",
	[LABEL_REPAIRS] = "repairs",
	[LABEL_BUDGETS] = "budgets",
	[LABEL_COST] = "cost",
	[LABEL_OVERALL] = "overall",
	[LABEL_EARLIER] = "earlier",
	[LABEL_NOT_CHECKED] = "not checked",
	[LABEL_ASSUMES] = "assumes",
	[LABEL_TERMS] = "terms",
	[LABEL_SOURCE] = "source",
	[LABEL_MORE] = "more",
};

void answer_release(struct answer_form *a)
{
	vec_free(&a->rows);
	vec_free(&a->lines);
	arena_release(&a->arena);
	*a = (struct answer_form){.model = a->model, .is_verbose = a->is_verbose};
}

/* ---- texts ---- */

static const char *keep_text(struct answer_form *a, const struct strbuf *text)
{
	return arena_strdup(&a->arena, sb_text(text));
}

static const char *fill_template(struct answer_form *a, const char *fmt, va_list *ap)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_vadd_phrase_with_limit(&text, a->model, a->pause_limit, fmt, ap);
	return keep_text(a, &text);
}

/* Sets `ret` to the text of the template `fmt`, the last named parameter of the function. */
#define FILL_TEMPLATE(a, fmt, ret) \
	do { \
		va_list ap; \
		va_start(ap, fmt); \
		(ret) = fill_template((a), (fmt), &ap); \
		va_end(ap); \
	} while (0)

const char *answer_text(struct answer_form *a, const char *fmt, ...)
{
	const char *text;

	FILL_TEMPLATE(a, fmt, text);
	return text;
}

size_t answer_limit(const struct answer_form *a, size_t n, size_t most)
{
	/* a name says more than "and 1 more" */
	if (a->is_verbose || (most > 1 && n == most + 1))
		return n;
	return MIN(n, most);
}

const char *answer_list(struct answer_form *a, const uint32_t *ids, size_t n, size_t most,
                        add_item_fn *add)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_list_of(&text, a->model, ids, n, MAX(most, answer_limit(a, n, most)), add);
	return keep_text(a, &text);
}

const char *answer_choices(struct answer_form *a, const uint32_t *ids, size_t n, size_t most,
                           add_item_fn *add)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const size_t shown = n < most ? n : most;

	for (size_t i = 0; i < shown; i++) {
		if (i)
			sb_add(&text, i + 1 < shown ? ", " : " or ");
		add(&text, a->model, ids[i]);
	}
	return keep_text(a, &text);
}

/* ---- the headline and the table ---- */

void answer_headline(struct answer_form *a, const char *verdict, enum tone tone, const char *fmt,
                     ...)
{
	a->verdict = verdict ? arena_strdup(&a->arena, verdict) : NULL;
	a->tone = tone;
	FILL_TEMPLATE(a, fmt, a->headline);
}

void answer_headings_of(struct answer_form *a, const char *const *titles)
{
	a->headings.ncells = 0;
	for (; *titles; titles++) {
		assert(a->headings.ncells < MOST_ANSWER_COLUMNS);
		a->headings.cells[a->headings.ncells++] =
			(struct answer_cell){arena_strdup(&a->arena, *titles), TONE_FAINT};
	}
}

struct answer_row *answer_row(struct answer_form *a)
{
	vec_push(&a->rows, (struct answer_row){.ncells = 0});
	return &a->rows.at[a->rows.len - 1];
}

void answer_cell(struct answer_form *a, enum tone tone, const char *fmt, ...)
{
	assert(a->rows.len && a->rows.at[a->rows.len - 1].ncells < MOST_ANSWER_COLUMNS);
	struct answer_row *row = &a->rows.at[a->rows.len - 1];
	struct answer_cell *cell = &row->cells[row->ncells++];

	cell->tone = tone;
	FILL_TEMPLATE(a, fmt, cell->text);
}

/* ---- labeled lines ---- */

void answer_line(struct answer_form *a, enum answer_label label, const char *fmt, ...)
{
	struct answer_line line = {.label = label};

	FILL_TEMPLATE(a, fmt, line.text);
	vec_push(&a->lines, line);
}

static struct answer_line *last_line(const struct answer_form *a)
{
	assert(a->lines.len);
	return &a->lines.at[a->lines.len - 1];
}

void answer_detail(struct answer_form *a, const char *fmt, ...)
{
	struct answer_line line = {last_line(a)->label, last_line(a)->subject, .is_detail = true};

	FILL_TEMPLATE(a, fmt, line.text);
	vec_push(&a->lines, line);
}

void answer_subject(struct answer_form *a, const char *fmt, ...)
{
	FILL_TEMPLATE(a, fmt, last_line(a)->subject);
}

void answer_command(struct answer_form *a, const char *fmt, ...)
{
	FILL_TEMPLATE(a, fmt, last_line(a)->command);
}

void answer_pin_lines(struct answer_form *a)
{
	for (size_t i = a->lines.len; i > 0 && !a->lines.at[i - 1].is_pinned; i--) {
		a->lines.at[i - 1].is_pinned = true;
		a->lines.at[i - 1].rows_above = (uint32_t)a->rows.len;
	}
}

static int rank_of_line(const struct answer_line *line)
{
	return line->is_pinned ? -1 : (int)line->label;
}

static int by_rank(const void *a, const void *b)
{
	return ORDER(rank_of_line(a), rank_of_line(b));
}

static bool may_repeat(const struct answer_line *line)
{
	return line->is_detail || line->is_instruction || line->is_pinned;
}

static uint64_t hash_optional(const char *text)
{
	return text ? hash_bytes(text, strlen(text)) : 0;
}

/* Adds the line to `seen`. Returns whether it was new there. */
static bool is_new_line(struct table *seen, const struct answer_line *line, uint32_t number)
{
	const uint64_t parts[] = {line->label, hash_optional(line->subject), hash_optional(line->text),
	                          hash_optional(line->command)};

	return table_find_or_add(seen, hash_bytes(parts, sizeof(parts)), number) == number;
}

void answer_order_lines(struct answer_form *a)
{
	CLEANUP(table_release) struct table seen = {0};

	vec_sort(&a->lines, by_rank);
	VEC_KEEP(line, &a->lines,
	         may_repeat(line) || is_new_line(&seen, line, (uint32_t)(line - a->lines.at)));
}
