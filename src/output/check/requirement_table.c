/* requirement_table - the table of services against levels, and the results without a cell */
#include "check/level_table.h"
#include "output/check/check_report_p.h"
#include "output/words/unknown_words.h"

enum { MOST_ROWS = 15, MOST_LINES = 4, MOST_UNKNOWNS = 2, USUAL_WIDTH = 80, INDENT = 2 };

/* Returns how many of `n` items are shown. A count never stands for a single one. */
static size_t count_shown(const struct report *r, size_t n, size_t most)
{
	return !r->set.verbose && n > most + 1 ? most : n;
}

/* ---- rows ---- */

/* Services with the first of these keep their rows if the table folds. */
enum row_rank { RANK_MISSED, RANK_IN_DOUBT, RANK_MET, RANK_UNCHECKED, ROW_RANKS };

static enum row_rank rank_of(const struct requirement_results *results, uint32_t service)
{
	static const enum row_rank ranks[REQUIREMENT_STATUSES] = {
		[REQUIREMENT_MET] = RANK_MET,
		[REQUIREMENT_IN_DOUBT] = RANK_IN_DOUBT,
		[REQUIREMENT_MISSED] = RANK_MISSED};
	enum row_rank rank = RANK_UNCHECKED;

	for (uint32_t i = results->first[service]; i < results->first[service + 1]; i++)
		if (requirement_counts(&results->all.at[i]))
			rank = MIN(rank, ranks[results->all.at[i].status]);
	return rank;
}

/* Adds the rows in the order of the file. Counts the other services by rank. */
static void add_rows(struct level_table *t, size_t room, size_t ret_folded[ROW_RANKS])
{
	const uint32_t n = count_own_services(t->model);
	size_t rows[ROW_RANKS];

	for (uint32_t service = 0; service < n; service++)
		ret_folded[rank_of(t->results, service)]++;
	for (enum row_rank rank = 0; rank < ROW_RANKS; rank++) {
		rows[rank] = MIN(room, ret_folded[rank]);
		room -= rows[rank];
		ret_folded[rank] -= rows[rank];
	}
	for (uint32_t service = 0; service < n; service++) {
		const enum row_rank rank = rank_of(t->results, service);

		if (!rows[rank])
			continue;
		rows[rank]--;
		level_table_add_row(t, service);
	}
}

static void add_folded(struct answer_form *a, const size_t folded[ROW_RANKS])
{
	static const struct {
		const char *words;
		enum tone tone;
	} ranks[ROW_RANKS] = {
		[RANK_MISSED] = {"with a missed requirement", TONE_BAD},
		[RANK_IN_DOUBT] = {"with a requirement in doubt", TONE_WARNING},
		[RANK_MET] = {"with all requirements met", TONE_PLAIN},
		[RANK_UNCHECKED] = {"without requirements", TONE_FAINT},
	};

	for (enum row_rank rank = 0; rank < ROW_RANKS; rank++) {
		if (!folded[rank])
			continue;
		answer_row(a);
		answer_cell(a, ranks[rank].tone, "and %zu more %s", folded[rank], ranks[rank].words);
	}
}

/* ---- lines ---- */

static void add_unmarked_results(struct report *r, const struct level_table *t,
                                 enum requirement_status status, enum answer_label label)
{
	struct answer_form *a = &r->state->closing;
	const struct requirement_results *all = t->results;
	CLEANUP(vec_release) VEC(const struct requirement_result *) found = {0};

	VEC_EACH(row, &t->rows)
		for (uint32_t i = all->first[row->service]; i < all->first[row->service + 1]; i++)
			if (all->all.at[i].status == status && !is_marked_in_row(t, row, &all->all.at[i]))
				vec_push(&found, &all->all.at[i]);
	const size_t shown = count_shown(r, found.len, MOST_LINES);

	ARRAY_EACH(result, found.at, shown) {
		answer_line(a, label, "%s: %s",
		            TEXT(&a->arena, sb_add_checked_requirement, t->model, *result),
		            (*result)->reason);
		answer_subject(a, "{service %u}", (*result)->service);
	}
	if (shown < found.len)
		answer_line(a, label, "and %zu more", found.len - shown);
}

/* Says what the question marks without a requirement stand for. The others have findings. */
static void add_doubts_of_cells(struct report *r, const struct level_table *t,
                                doubted_services *ret)
{
	struct answer_form *a = &r->state->closing;
	CLEANUP(vec_release) VEC(const struct doubt *) found = {0};
	CLEANUP(free_pointer) bool *is_found = xcalloc(t->model->ndoubts + 1ul, sizeof(*is_found));

	VEC_EACH(row, &t->rows)
		ARRAY_EACH(cell, row->cells, t->nlevels) {
			if (!cell->doubt || is_found[cell->doubt - t->model->doubts])
				continue;
			is_found[cell->doubt - t->model->doubts] = true;
			vec_push(&found, cell->doubt);
		}
	const size_t shown = count_shown(r, found.len, MOST_UNKNOWNS);

	ARRAY_EACH(doubt, found.at, shown) {
		answer_line(a, LABEL_UNKNOWN, "%s", TEXT(&a->arena, sb_add_doubt, t->model, *doubt));
		if ((*doubt)->service != NO_SERVICE)
			vec_push(ret, str_text(t->model->strings, t->model->services[(*doubt)->service].name));
	}
	if (shown < found.len)
		answer_line(a, LABEL_UNKNOWN, "and %zu more", found.len - shown);
}

void add_requirement_table(struct report *r, const struct checked_file *file, doubted_services *ret)
{
	const int width = r->set.look.width ? r->set.look.width : USUAL_WIDTH;
	CLEANUP(level_table_release) struct level_table t;
	size_t folded[ROW_RANKS] = {0};

	level_table_begin(&t, file->analysis, file->results);
	add_rows(&t, count_shown(r, count_own_services(t.model), MOST_ROWS), folded);
	level_table_mark_doubts(&t);
	level_table_nest(&t);
	answer_level_table(&r->state->closing, &t, width - INDENT, r->set.look.is_ascii);
	add_folded(&r->state->closing, folded);
	add_unmarked_results(r, &t, REQUIREMENT_MISSED, LABEL_MISSED);
	add_unmarked_results(r, &t, REQUIREMENT_IN_DOUBT, LABEL_IN_DOUBT);
	add_doubts_of_cells(r, &t, ret);
}
