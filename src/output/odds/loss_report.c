/* loss_report - the probability that simultaneous failures of random domains lose data */
#include <stdio.h>

#include "analysis/odds/odds.h"
#include "model/implied.h"
#include "model/shown_services.h"
#include "output/columns.h"
#include "output/design_text_p.h"
#include "output/document/document_columns.h"
#include "output/odds/loss_report.h"
#include "output/output_p.h"
#include "output/words/name_words.h"
#include "output/words/unknown_lines.h"

/* ---- CSV and JSON ---- */

#define SOME(key_) \
	{ \
		.key = (key_), .object = "some_group" \
	}
#define ESTIMATE(key_) \
	{ \
		.key = (key_), .object = "some_group", .inner = "estimate" \
	}

static const struct report_column columns[] = {
	{.key = "name"},
	{.key = "groups"},
	{.key = "domains"},
	{.key = "replica_sets"},
	{.key = "mean", .object = "scatter_width"},
	{.key = "most", .object = "scatter_width"},
	{.key = "expected_unsafe"},
	{.key = "exact"},
	{.key = "expected_at_least"},
	SOME("exact"),
	SOME("probability"),
	SOME("at_least"),
	SOME("at_most"),
	ESTIMATE("probability"),
	ESTIMATE("low"),
	ESTIMATE("high"),
	ESTIMATE("confidence"),
	ESTIMATE("interval"),
	ESTIMATE("samples"),
	ESTIMATE("hits"),
	ESTIMATE("seed"),
};

/* Adds a row for a service, or for all of them with NO_SERVICE. */
static void add_loss(struct rows_out *rows, struct analysis *a, const struct loss_report *r,
                     uint32_t service)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct fleet_loss l;

	analysis_fleet_loss(a, service, r->level, r->kill, r->seed, &l);
	struct value *v = rows_add(rows, m, "-, %u, %u, %jd, %g, %u, %g", l.shards, l.domains,
	                           (intmax_t)l.sets, l.scatter_mean, l.scatter_most, l.expected);
	if (service < m->nservices)
		value_name(rows->values, m, m->services[service].name);
	if (l.bounds)
		values_set(v, NULL, "!%d, %g", false, l.expected_at_least);
	v = values_set(v + 2, NULL, "!%d, ?%g, %g, %g", l.exact, l.exact ? l.any_loss : -1,
	               l.any_loss_at_least, l.any_loss);
	if (l.samples)
		values_set(v, NULL, "%g, %g, %g, %g, %s, %jd, %jd, %jd", l.estimate, l.low, l.high, 0.95,
		           "Wilson", l.samples, l.hits, l.seed);
}

static void add_loss_services(struct rows_out *rows, struct analysis *a,
                              const struct loss_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));

	for (uint32_t s = 0; s < m->nservices; s++)
		add_loss(rows, a, r, s);
}

/* ---- the answer ---- */

static const char *chance_text(struct document *doc, const struct fleet_loss *l)
{
	if (l->exact)
		return arena_printf(&doc->arena, "%.3g%%", 100 * l->any_loss);
	const double low = l->samples ? MAX(l->low, l->any_loss_at_least) : l->any_loss_at_least;
	const double high = l->samples ? MIN(l->high, l->any_loss) : l->any_loss;

	if (high - low < high / 200)
		return arena_printf(&doc->arena, "about %.3g%%", 100 * high);
	if (l->samples)
		document_line(doc, LABEL_TERMS, "a range is from random samples, with 95%% confidence");
	return arena_printf(&doc->arena, "%.3g%% to %.3g%%", 100 * low, 100 * high);
}

static void add_loss_row(struct document *doc, uint32_t service, const struct fleet_loss *l)
{
	begin_design_row(doc, service);
	document_cell(doc, l->any_loss > 0 ? TONE_LOSS : TONE_PLAIN, "%s", chance_text(doc, l));
	if (!model_is_sharded(doc->model))
		return;
	document_cell(doc, TONE_PLAIN, l->bounds ? "up to %s of %u" : "%s of %u",
	              arena_printf(&doc->arena, l->expected < 100 ? "%.3g" : "%.0f", l->expected),
	              l->shards);
	document_cell(doc, TONE_PLAIN, "%ju", (uintmax_t)l->sets);
	if (doc->is_verbose)
		document_cell(doc, TONE_PLAIN, "%s", arena_printf(&doc->arena, "%.1f", l->scatter_mean));
}

static void add_loss_columns(struct document *doc, uint8_t level)
{
	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, "Chance of a loss");
	if (!model_is_sharded(doc->model))
		return;
	document_column(doc, COLUMN_OF_AMOUNTS, "Shards lost on average");
	document_column(doc, COLUMN_OF_AMOUNTS, "Replica sets");
	document_line(doc, LABEL_TERMS, "a replica set is a distinct group of {kinds %u} with a shard",
	              level);
	document_detail(doc, "fewer sets make a loss rarer, but larger");
	if (!doc->is_verbose)
		return;
	document_column(doc, COLUMN_OF_AMOUNTS, "Scatter width");
	document_line(doc, LABEL_TERMS, "scatter width is how many {kinds %u} one shares shards with",
	              level);
}

static void print_loss_text(FILE *out, struct analysis *analysis, const struct loss_report *r)
{
	const struct model *m = engine_model(analysis_engine(analysis));
	CLEANUP(document_release) struct document doc = document_for(m, r->look);
	CLEANUP(free_pointer) uint32_t *services = model_list_shown_services(m);
	const size_t n = model_count_shown_services(m),
				 shown = document_limit(&doc, n, SERVICES_IN_TABLE);
	struct fleet_loss l;

	analysis_fleet_loss(analysis, SHOWN_SERVICES, r->level, r->kill, r->seed, &l);
	document_headline(&doc, "chance of data loss", l.any_loss > 0 ? TONE_LOSS : TONE_STRONG,
	                  r->kill == 1 ? "%s if %u of the %u {kinds %u} fails at random." :
	                                 "%s if %u of the %u {kinds %u} fail at once, at random.",
	                  chance_text(&doc, &l), r->kill, l.domains, r->level);
	if (n > 1 && l.any_loss > 0)
		document_line(&doc, LABEL_OVERALL, "%s that at least one service loses data",
		              chance_text(&doc, &l));
	add_loss_columns(&doc, r->level);
	ARRAY_EACH(service, services, shown) {
		if (n > 1)
			analysis_fleet_loss(analysis, *service, r->level, r->kill, r->seed, &l);
		add_loss_row(&doc, *service, &l);
	}
	document_add_rest(&doc, n - shown, "service", "services");
	document_add_guesses(&doc);
	document_line(&doc, LABEL_ASSUMES,
	              "failed {kinds %u} never return; losing recent writes is a loss", r->level);
	document_print(out, &doc, r->look);
}

void loss_print(FILE *out, enum format format, struct analysis *a, const struct loss_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct rows_out rows;

	if (format == FORMAT_JSON) {
		struct json j = json_report(out, r->file);

		json_add(&j, "level: %s, kill: %u", level_label(m, r->level), r->kill);
		rows = rows_json(&j, NULL, columns, COUNT_OF(columns));
		add_loss(&rows, a, r, NO_SERVICE);
		rows_done(&rows);
		rows = rows_json(&j, "services", columns, COUNT_OF(columns));
		add_loss_services(&rows, a, r);
		rows_done(&rows);
		json_stopped_early(&j, a);
		json_end(&j);
		return;
	}
	if (format == FORMAT_TEXT) {
		print_loss_text(out, a, r);
		return;
	}
	rows = rows_csv(out, columns, COUNT_OF(columns));
	if (m->nservices > 1)
		add_loss_services(&rows, a, r);
	add_loss(&rows, a, r, NO_SERVICE);
	rows_done(&rows);
}
