/* requirement_table - the table of services against levels, and the results without a cell */
#include "check/level_table.h"
#include "output/check/check_report_p.h"
#include "output/words/unknown_words.h"

enum { MAX_ROWS = 15, MAX_LINES = 4, MAX_UNKNOWNS = 2, USUAL_WIDTH = 80, INDENT = 2 };

/* Returns how many of `n` items are shown. A count never stands for a single one. */
static size_t count_shown(const struct report *r, size_t n, size_t most)
{
	return !r->set.verbose && n > most + 1 ? most : n;
}

/* ---- rows ---- */

/* Services with the first of these keep their rows if the table folds. */
enum row_rank { RANK_MISSED, RANK_UNCERTAIN, RANK_MET, RANK_UNCHECKED, ROW_RANKS };

static enum row_rank rank_of(const struct requirement_results *results, uint32_t service)
{
	static const enum row_rank ranks[REQUIREMENT_STATUSES] = {
		[REQUIREMENT_MET] = RANK_MET,
		[REQUIREMENT_UNCERTAIN] = RANK_UNCERTAIN,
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
	const uint32_t n = model_count_own_services(t->model);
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

static void add_folded(struct document *doc, const size_t folded[ROW_RANKS])
{
	static const struct {
		const char *words;
		enum tone tone;
	} ranks[ROW_RANKS] = {
		[RANK_MISSED] = {"with a missed requirement", TONE_BAD},
		[RANK_UNCERTAIN] = {"with a requirement in doubt", TONE_WARNING},
		[RANK_MET] = {"with all requirements met", TONE_PLAIN},
		[RANK_UNCHECKED] = {"without requirements", TONE_FAINT},
	};

	for (enum row_rank rank = 0; rank < ROW_RANKS; rank++) {
		if (!folded[rank])
			continue;
		document_row(doc);
		document_cell(doc, ranks[rank].tone, "and %zu more %s", folded[rank], ranks[rank].words);
	}
}

/* ---- lines ---- */

static void add_unmarked_results(struct report *r, const struct level_table *t,
                                 enum requirement_status status, enum document_label label)
{
	struct document *doc = &r->state->closing;
	const struct requirement_results *all = t->results;
	CLEANUP(vec_release) VEC(const struct requirement_result *) found = {0};

	VEC_EACH(row, &t->rows)
		for (uint32_t i = all->first[row->service]; i < all->first[row->service + 1]; i++)
			if (all->all.at[i].status == status && !level_is_marked_in_row(t, row, &all->all.at[i]))
				vec_push(&found, &all->all.at[i]);
	const size_t shown = count_shown(r, found.len, MAX_LINES);

	ARRAY_EACH(result, found.at, shown) {
		document_line(doc, label, "%s: %s",
		              TEXT(&doc->arena, sb_add_checked_requirement, t->model, *result),
		              (*result)->reason);
		document_subject(doc, "{service %u}", (*result)->service);
	}
	if (shown < found.len)
		document_line(doc, label, "and %zu more", found.len - shown);
}

/* Says what the question marks without a requirement stand for. The others have findings. */
static void add_unknowns_of_cells(struct report *r, const struct level_table *t,
                                  uncertain_services *ret)
{
	struct document *doc = &r->state->closing;
	CLEANUP(vec_release) VEC(const struct unknown *) found = {0};
	CLEANUP(free_pointer) bool *is_found = xcalloc(t->model->nunknowns + 1ul, sizeof(*is_found));

	VEC_EACH(row, &t->rows)
		ARRAY_EACH(cell, row->cells, t->nlevels) {
			if (!cell->unknown || is_found[cell->unknown - t->model->unknowns])
				continue;
			is_found[cell->unknown - t->model->unknowns] = true;
			vec_push(&found, cell->unknown);
		}
	const size_t shown = count_shown(r, found.len, MAX_UNKNOWNS);

	ARRAY_EACH(unknown, found.at, shown) {
		document_line(doc, LABEL_UNKNOWN, "%s",
		              TEXT(&doc->arena, sb_add_unknown, t->model, *unknown));
		if ((*unknown)->service != NO_SERVICE)
			vec_push(ret,
			         str_text(t->model->strings, t->model->services[(*unknown)->service].name));
	}
	if (shown < found.len)
		document_line(doc, LABEL_UNKNOWN, "and %zu more", found.len - shown);
}

void add_requirement_table(struct report *r, const struct checked_file *file,
                           uncertain_services *ret)
{
	const int width = r->set.look.width ? r->set.look.width : USUAL_WIDTH;
	CLEANUP(level_table_release) struct level_table t;
	size_t folded[ROW_RANKS] = {0};

	level_table_begin(&t, file->analysis, file->results);
	add_rows(&t, count_shown(r, model_count_own_services(t.model), MAX_ROWS), folded);
	level_table_mark_unknowns(&t);
	level_table_nest(&t);
	level_table_describe(&r->state->closing, &t, width - INDENT, r->set.look.is_ascii);
	add_folded(&r->state->closing, folded);
	add_unmarked_results(r, &t, REQUIREMENT_MISSED, LABEL_MISSED);
	add_unmarked_results(r, &t, REQUIREMENT_UNCERTAIN, LABEL_UNCERTAIN);
	add_unknowns_of_cells(r, &t, ret);
}
