/* worst_levels - prints the worst failures of each level, as soon as they are ranked */
#include "cmd/worst/worst_levels.h"

#include "cmd/worst/worst_report.h"
#include "output/json.h"
#include "output/unknowns_json.h"

struct worst_output {
	FILE *out;
	bool has_outages; /* for single failures, if services need others */
	struct write_outages outages;
	struct uncertain_failures uncertain;
	struct level_set levels; /* those printed so far */
	/* the results of all levels go to one of these, by format */
	struct worst_facts text;
	struct rows_out rows;
	struct json json;
};

static void print_level(const struct worst_question *q, struct worst_output *o, uint8_t level)
{
	CLEANUP(worst_release) struct worst w;

	const size_t top = MAX((size_t)q->top, q->format == FORMAT_TEXT ? WORST_MAX_RANKED : 0);

	o->levels.has[level_index(level)] = true;
	analysis_worst(q->analysis, level, (uint32_t)q->size, top, &w);
	if (o->has_outages)
		worst_add_write_outages(q->analysis, level, &o->outages);
	worst_add_uncertain_failures(q->analysis, level, (uint32_t)q->size, &o->uncertain);
	if (q->format == FORMAT_TEXT) {
		worst_facts_add(&o->text, level, &w);
		return;
	}
	if (q->format == FORMAT_CSV) {
		worst_rows(&o->rows, q->model, level, &w);
		return;
	}
	if (!q->level)
		json_add(&o->json, "{");
	worst_level_json(&o->json, level, &w, !o->outages.incomplete);
	if (!q->level)
		json_close(&o->json);
}

/* The doubts are in `uncertain`, which also has sets of failures. */
static struct caveat_filter caveats_of_worst(const struct worst_question *q,
                                             const struct worst_output *o)
{
	return (struct caveat_filter){ALL_CAVEATS & ~(1u << CAVEAT_DOUBT), &o->levels, NO_SERVICE,
	                              .has_pairs = q->size > 1};
}

static void print_levels(const struct worst_question *q, struct worst_output *o)
{
	const struct model *m = q->model;

	if (q->level) {
		print_level(q, o, q->level);
		return;
	}
	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (m->level_count[level] >= q->size)
			print_level(q, o, level);
	if (m->nshared >= q->size)
		print_level(q, o, LEVEL_SHARED);
}

/* The members of a single level are those of the document. Several levels are a list. */
static void print_json(const struct worst_question *q, struct worst_output *o)
{
	o->json = json_report(o->out, q->file);
	o->json.model = q->model;
	if (!q->level)
		json_open_array(&o->json, "levels");
	print_levels(q, o);
	if (!q->level)
		json_close(&o->json);
	if (o->has_outages)
		worst_write_outages_json(&o->json, &o->outages);
	json_uncertain_failures(&o->json, &o->uncertain);
	json_failure_caveats(&o->json, q->analysis, caveats_of_worst(q, o));
	json_end(&o->json);
}

static void print_csv(const struct worst_question *q, struct worst_output *o)
{
	o->rows = worst_begin_csv(o->out);
	print_levels(q, o);
	worst_uncertain_rows(&o->rows, q->model, &o->uncertain);
	rows_done(&o->rows);
}

static void print_text(const struct worst_question *q, struct worst_output *o)
{
	CLEANUP(document_release)
	struct document doc = {.model = q->model, .is_verbose = q->look.is_verbose};

	o->text = (struct worst_facts){.analysis = q->analysis,
	                               .size = (uint32_t)q->size,
	                               .top = (size_t)q->top,
	                               .outages = &o->outages};
	print_levels(q, o);
	o->text.uncertain = o->uncertain;
	o->text.caveats = caveats_of_worst(q, o);
	worst_facts_finish(&o->text);
	if (q->size == 1)
		worst_find_busiest_failures(q->analysis, q->level, &o->text.busiest);
	worst_describe(&doc, &o->text);
	document_print(o->out, &doc, q->look);
	worst_facts_release(&o->text);
}

void worst_print_levels(FILE *out, const struct worst_question *q)
{
	struct worst_output o = {.out = out, .uncertain.only = ANY_HARM};

	for (uint32_t i = 0; i < q->model->nservices && q->size == 1; i++)
		o.has_outages |= q->format != FORMAT_CSV && q->model->services[i].nneeds;
	if (q->format == FORMAT_JSON)
		print_json(q, &o);
	else if (q->format == FORMAT_CSV)
		print_csv(q, &o);
	else
		print_text(q, &o);
	free_all(o.outages.of, o.outages.waiting, o.uncertain.all.at);
}
