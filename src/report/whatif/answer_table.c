/* answer_table - the table of services in the answer of `faultline whatif` */
#include <stdio.h>

#include "base/sort.h"
#include "base/text.h"
#include "report/whatif/whatif_p.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/situation_words.h"
#include "words/unit_words.h"
#include "words/verdict_words.h"

enum {
	MOST_LINES = 12,
	MOST_LINES_OF_SERVICE = 4, /* in a table that is too long */
	WIDEST_COLUMN = 44,        /* a longer cell shifts the rest of its own line */
	COLUMNS = 1 + VERDICT_COLUMNS,
};

/* ---- which lines are shown ---- */

static int worst_line_first(const void *pa, const void *pb)
{
	const struct outcome_line *a = *(const struct outcome_line *const *)pa;
	const struct outcome_line *b = *(const struct outcome_line *const *)pb;

	return order_by(ORDER(b->damage, a->damage), ORDER(gravity_of(b->now), gravity_of(a->now)));
}

void list_worst_lines(const struct outcome_table *t, line_list *ret)
{
	VEC_EACH(line, &t->lines)
		vec_push(ret, line);
	vec_sort(ret, worst_line_first);
}

static bool is_unaffected(const struct outcome_line *line)
{
	return line->damage == DAMAGE_NONE && !line->pause;
}

/* The lines of a service follow each other, in the place of its worst one. */
static void show_line(line_list *shown, const struct outcome_line *line)
{
	size_t at = shown->len;

	for (size_t i = 0; i < shown->len; i++)
		if (shown->at[i]->service == line->service)
			at = i + 1;
	vec_push(shown, line);
	for (size_t i = shown->len - 1; i > at; i--)
		shown->at[i] = shown->at[i - 1];
	shown->at[at] = line;
}

static size_t count_lines_of(const line_list *lines, uint32_t service)
{
	size_t n = 0;

	VEC_EACH(line, lines)
		n += (*line)->service == service;
	return n;
}

static void fold_lines(const struct outcome_table *t, line_list *shown, line_list *hidden)
{
	CLEANUP(vec_release) line_list all = {0};

	list_worst_lines(t, &all);
	VEC_EACH(line, &all) {
		bool has_room = shown->len < MOST_LINES &&
		                count_lines_of(shown, (*line)->service) < MOST_LINES_OF_SERVICE;

		if (all.len <= MOST_LINES || (has_room && !is_unaffected(*line)))
			show_line(shown, *line);
		else
			vec_push(hidden, *line);
	}
}

/* ---- cells ---- */

struct printed_row { struct strbuf cells[COLUMNS]; enum text_ink ink; };

enum text_ink ink_of_damage(enum damage damage)
{
	if (damage >= DAMAGE_DATA_OFFLINE || damage == DAMAGE_WRITES_LOST)
		return INK_LOST;
	if (damage >= DAMAGE_OUTAGE)
		return INK_ERROR;
	return damage >= DAMAGE_NO_SPARE ? INK_WARNING : INK_STRONG;
}

void sb_add_leading_service(struct strbuf *sb, const struct model *m, uint32_t service)
{
	char first = *str_text(m->strings, m->services[service].name);
	const char *quote = first == ':' || first == '#' || first == ' ' ? "'" : "";

	sb_add_phrase(sb, m, "%s{service %u}%s", quote, service, quote);
}

/* Adds "sessions", "orders, 6 partitions" or "orders, 2 of 6 partitions". */
static void add_name_cell(struct strbuf *sb, const struct model *m, const struct outcome_line *line)
{
	const struct service *sv = &m->services[line->service];

	sb_add_leading_service(sb, m, line->service);
	if (sv->nshards == 1)
		return;
	sb_addf(sb, ", %u ", line->nshards);
	if (line->nshards < sv->nshards)
		sb_addf(sb, "of %u ", sv->nshards);
	sb_add_unit(sb, sv, true);
}

static struct printed_row row_of_headings(void)
{
	struct printed_row row = {.ink = INK_PLAIN};

	sb_add(&row.cells[0], "Service");
	for (size_t i = 0; i < VERDICT_COLUMNS; i++)
		sb_add(&row.cells[1 + i], verdict_titles[i]);
	return row;
}

static struct printed_row row_of_line(const struct model *m, const struct outcome_line *line)
{
	struct printed_row row = {
		.ink = line->damage >= DAMAGE_NO_SPARE ? ink_of_damage(line->damage) : INK_PLAIN};
	const struct row_facts facts = {
		.model = m, .now = line->now, .pause = line->pause, .pauses_differ = line->pauses_differ,
		.slower = line->slower, .is_overloaded = line->is_overloaded,
		.sides = {line->sides[0], line->sides[1]}};

	add_name_cell(&row.cells[0], m, line);
	sb_add_quorum_cell(&row.cells[1 + VERDICT_QUORUM], &facts, WORDING_FULL);
	sb_add_now_cell(&row.cells[1 + VERDICT_NOW], &facts, WORDING_FULL);
	if (m->services[line->service].implied && line->now->is_stateless)
		sb_add(&row.cells[1 + VERDICT_DATA], "-"); /* its members' data is in another row */
	else
		sb_add_data_cell(&row.cells[1 + VERDICT_DATA], &facts, WORDING_FULL);
	return row;
}

/* ---- printing ---- */

static void print_row(FILE *out, const struct printed_row *row, const int *widths, bool colour)
{
	for (size_t i = 0; i < COLUMNS; i++) {
		const char *text = sb_text(&row->cells[i]);
		bool has_ink = colour && i == 1 + VERDICT_NOW && row->ink != INK_PLAIN;
		int padding = i + 1 < COLUMNS ? widths[i] - text_cells(text) : 0;

		fprintf(out, "  %s%s%s%*s", ink_code(has_ink, row->ink), text,
		        ink_code(has_ink, INK_PLAIN), padding > 0 ? padding : 0, "");
	}
	fputc('\n', out);
}

static void print_lines(FILE *out, const struct model *m, const line_list *lines, bool colour)
{
	CLEANUP(vec_release) VEC(struct printed_row) rows = {0};
	int widths[COLUMNS] = {0};

	vec_push(&rows, row_of_headings());
	VEC_EACH(line, lines)
		vec_push(&rows, row_of_line(m, *line));
	VEC_EACH(row, &rows)
		for (size_t i = 0; i < COLUMNS; i++) {
			int cells = text_cells(sb_text(&row->cells[i]));

			if (cells > widths[i] && cells <= WIDEST_COLUMN)
				widths[i] = cells;
		}
	VEC_EACH(row, &rows) {
		print_row(out, row, widths, colour);
		ARRAY_EACH(cell, row->cells, COLUMNS)
			sb_release(cell);
	}
}

/* Prints "Not shown: 23 services and 140 shards of those above, all unaffected." */
static void print_hidden(FILE *out, const struct model *m, const line_list *shown,
                         const line_list *hidden)
{
	CLEANUP(free_pointer) bool *is_counted = xcalloc(m->nservices, sizeof(*is_counted));
	uint32_t services = 0, shards = 0;
	bool is_affected = false;

	VEC_EACH(at, hidden) {
		const struct outcome_line *line = *at;

		is_affected |= !is_unaffected(line);
		if (count_lines_of(shown, line->service))
			shards += line->nshards;
		else if (!is_counted[line->service])
			services++;
		is_counted[line->service] = true;
	}
	fputs("  Not shown: ", out);
	if (services)
		print_phrase(out, m, "{count %u|service|services}%s", services, shards ? " and " : "");
	if (shards)
		print_phrase(out, m, "{count %u|shard|shards} of the services above", shards);
	if (is_affected)
		fprintf(out, " (worst: %s).\n", damage_words[hidden->at[0]->damage]);
	else
		fputs(" (not affected).\n", out);
}

void print_outcome_table(FILE *out, const struct outcome_table *t, bool colour)
{
	CLEANUP(vec_release) line_list shown = {0}, hidden = {0};

	fold_lines(t, &shown, &hidden);
	if (!shown.len)
		return;
	fputc('\n', out);
	print_lines(out, t->model, &shown, colour);
	if (hidden.len)
		print_hidden(out, t->model, &shown, &hidden);
}
