/* summary - puts together what `check` prints between the findings and the last line */
#include <string.h>

#include "model/advice.h"
#include "model/service.h"
#include "output/check/summary_p.h"
#include "output/words/caveat_lines.h"
#include "output/words/loss_lines.h"
#include "output/words/unknown_words.h"

enum {
	MAX_SEARCHED = 120, /* services, so that a huge file is still checked fast */
	LINES_OF_SCREEN = 23,
	LINES_AFTER_FINDINGS = 15,
	FIXED_LINES = 5, /* the headings, `more`, the verdict and two empty lines */
	FEWEST_ROWS = 8,
	LINE_CELLS = 62, /* of the text after a label, on 80 columns */
};

/* ---- the failures of each service ---- */

/* Returns whether the report says how a service fares in failures that no requirement names. */
static bool shows_unrequired_failures(const struct report *r, const struct level_table *t)
{
	VEC_EACH(row, &t->rows) {
		const struct service *sv = &t->model->services[row->service];

		if (!sv->nsurvive && !sv->outside)
			return true;
	}
	return r->set.verbose;
}

static void search_failures(struct report *r, const struct checked_file *file,
                            struct level_table *ret)
{
	const uint32_t all = model_count_own_services(file->model);
	const uint32_t searched = r->set.verbose ? all : MIN(all, (uint32_t)MAX_SEARCHED);

	level_table_begin(ret, file->analysis, file->results);
	for (uint32_t service = 0; service < searched; service++)
		level_table_add_row(ret, service);
	level_table_add_caveats(ret);
	if (shows_unrequired_failures(r, ret) && analysis_caveats(file->analysis)->is_incomplete)
		document_line(&r->state->closing, LABEL_NOT_CHECKED, CAVEATS_NOT_CHECKED);
	if (searched < all)
		document_line(&r->state->closing, LABEL_NOT_CHECKED,
		              "what else can happen to {count %u} more [service|services]; add --verbose",
		              all - searched);
}

/* Says what could make a shown result worse. Unknowns that decide a requirement have findings. */
static void add_unknowns_of_cells(struct report *r, const struct level_table *t,
                                  uncertain_services *ret)
{
	struct document *doc = &r->state->closing;
	const struct model *m = t->model;
	CLEANUP(free_pointer) bool *is_named = xcalloc(m->nunknowns + 1ul, sizeof(*is_named));

	VEC_EACH(row, &t->rows)
		ARRAY_EACH(cell, row->cells, t->nlevels)
			if (cell->unknown && (cell->required || !r->state->hides_failures))
				is_named[cell->unknown - m->unknowns] = true;
	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		if (!is_named[u - m->unknowns])
			continue;
		if (!result_doubts_unknown(t->results, u))
			document_line(doc, LABEL_UNKNOWN, "%s", TEXT(&doc->arena, sb_add_unknown, m, u));
		vec_push(ret, u->service);
	}
}

/* Prints the table of all failures above that of the requirements. Returns its losses. */
static shard_flags print_all_failures(struct report *r, const struct level_table *t)
{
	CLEANUP(document_release) struct document doc = {.model = t->model};
	const shard_flags losses = add_all_failures(&doc, t, r->set.look);

	begin_part(r);
	document_print(r->set.out, &doc, r->set.look);
	return losses;
}

/* Adds the lines about the results of a file that is checked alone, and lists its requirements. */
static void add_results(struct report *r, const struct checked_file *file,
                        uncertain_services *uncertain, summary_lines *ret)
{
	struct document *doc = &r->state->closing;
	CLEANUP(level_table_release) struct level_table t;
	shard_flags losses = 0;

	search_failures(r, file, &t);
	summary_list_lines(doc, &t, ret);
	r->state->hides_failures = !r->set.verbose && model_requires_survival(t.model);
	if (r->state->hides_failures)
		summary_list_risks(doc, &t, ret);
	else if (ret->len)
		losses = print_all_failures(r, &t);
	else
		losses = add_all_failures(doc, &t, r->set.look);
	add_unrequired_failures(doc, &t);
	VEC_EACH(line, ret)
		losses |= line->harm.missing.flags;
	if (!r->state->hides_failures)
		document_add_loss_condition(doc, losses & PENDING_LOSS_FLAGS, NULL);
	add_unknowns_of_cells(r, &t, uncertain);
	add_manual_recoveries(r, file->results);
}

/* ---- the whole summary ---- */

static bool asks_for_new_machine(const struct diag_list *printed)
{
	DIAG_EACH(d, printed)
		for (size_t i = 0; has_tried_advice(d) && i < d->advice->at->change.nedits; i++)
			if (advice_parent_of_new_machine(d->advice->at, i) != NO_DOMAIN &&
			    !d->advice->at->host_guesses &&
			    !service_has_process_per_replica(d->advice->at->model,
			                                     advice_service(d->advice->at)))
				return true;
	return false;
}

static size_t room_for_rows(const struct report *r, const struct diag_list *printed)
{
	const size_t all = printed->errors ? LINES_AFTER_FINDINGS : LINES_OF_SCREEN;
	size_t taken = FIXED_LINES;

	if (r->set.verbose)
		return SIZE_MAX;
	VEC_EACH(line, &r->state->closing.lines)
		taken += 1 + strlen(line->text) / LINE_CELLS;
	return taken + FEWEST_ROWS < all ? all - taken : FEWEST_ROWS;
}

void add_summary(struct report *r, const struct checked_file *file, const struct diag_list *printed)
{
	struct document *doc = &r->state->closing;
	CLEANUP(vec_release) uncertain_services uncertain = {0};
	CLEANUP(vec_release) summary_lines lines = {0};

	doc->model = file->model;
	if (file->is_alone && file->results && file->model->nservices)
		add_results(r, file, &uncertain, &lines);
	add_assumptions(r, file, &uncertain);
	if (asks_for_new_machine(printed))
		document_line(doc, LABEL_TERMS,
		              "'a new machine' means that the listed ones there are in use");
	if (lines.len && r->set.look.width) /* so that it keeps its shape on a narrow terminal */
		doc->wrapping = 1 << 1 | 1 << 2;
	if (lines.len)
		summary_add_table(doc, &lines, room_for_rows(r, printed), r->set.look.is_ascii);
	doc->model = NULL; /* it doesn't outlive the file */
}
