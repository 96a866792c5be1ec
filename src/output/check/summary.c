/* summary - puts together what `check` prints above the findings */
#include "model/advice.h"
#include "model/service.h"
#include "output/check/summary_p.h"
#include "words/caveat_lines.h"
#include "words/loss_lines.h"
#include "words/unknown_words.h"

enum { MAX_SEARCHED = 120 }; /* services, so that a huge file is still checked fast */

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
	const struct unknown *last = NULL;

	VEC_EACH(row, &t->rows)
		ARRAY_EACH(cell, row->cells, t->nlevels)
			if (cell->unknown && (cell->required || !r->state->hides_failures))
				is_named[cell->unknown - m->unknowns] = true;
	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		if (!is_named[u - m->unknowns])
			continue;
		/* one for each service that a dependency can be is still one missing fact */
		const bool is_repeated = last && last->service == u->service && !strcmp(last->id, u->id);

		last = u;
		if (!is_repeated && !result_doubts_unknown(t->results, u))
			document_line(doc, LABEL_UNKNOWN, "%s", TEXT(&doc->arena, sb_add_unknown, m, u));
		vec_push(ret, u->service);
	}
}

/*
 * Prints the table of all failures above that of the requirements, and returns its losses. Beside a
 * missed requirement, only small failures deserve a row.
 */
static shard_flags print_all_failures(struct report *r, const struct level_table *t,
                                      const summary_lines *lines)
{
	CLEANUP(document_release) struct document doc = {.model = t->model};
	const bool is_short = !r->set.verbose && lines->at->mark == LEVEL_MISSED;
	const shard_flags losses = add_all_failures(&doc, t, is_short, r->set.look);

	if (is_short)
		count_wider_failures(&r->state->closing, t);
	if (doc.rows.len)
		begin_part(r);
	document_print(r->set.out, &doc, r->set.look);
	return losses;
}

/* Adds the lines about the results of a file that is checked alone, and lists its requirements. */
static void add_results(struct report *r, const struct checked_file *file,
                        const struct diag_list *printed, uncertain_services *uncertain,
                        summary_lines *ret)
{
	struct document *doc = &r->state->closing;
	CLEANUP(level_table_release) struct level_table t;
	shard_flags losses = 0;

	search_failures(r, file, &t);
	summary_list_lines(doc, &t, r->set.verbose ? NULL : printed, ret);
	r->state->hides_failures = !r->set.verbose && model_requires_survival(t.model);
	if (r->state->hides_failures)
		summary_list_risks(doc, &t, ret);
	else if (ret->len)
		losses = print_all_failures(r, &t, ret);
	else
		losses = add_all_failures(doc, &t, false, r->set.look);
	add_unrequired_failures(doc, &t, printed);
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

void add_summary(struct report *r, const struct checked_file *file, const struct diag_list *printed)
{
	struct document *doc = &r->state->closing;
	CLEANUP(vec_release) uncertain_services uncertain = {0};
	CLEANUP(vec_release) summary_lines lines = {0};

	doc->model = file->model;
	if (file->is_alone && file->results && file->model->nservices)
		add_results(r, file, printed, &uncertain, &lines);
	add_assumptions(r, file, &uncertain);
	if (r->set.verbose && asks_for_new_machine(printed))
		document_line(doc, LABEL_TERMS,
		              "'a new machine' means that the listed ones there are in use");
	if (lines.len && r->set.look.width) /* so that it keeps its shape on a narrow terminal */
		doc->wrapping = 1 << 1 | 1 << 2;
	if (lines.len)
		summary_add_table(doc, &lines, r->set.verbose, r->set.look.is_ascii);
	doc->model = NULL; /* it doesn't outlive the file */
}
