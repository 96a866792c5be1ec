/* loss_report - the probability that simultaneous failures of random domains lose data */
#include <stdio.h>

#include "analysis/odds/odds.h"
#include "cmd/odds/loss_report.h"
#include "cmd/odds/odds_report.h"
#include "model/implied.h"
#include "model/shown_services.h"
#include "output/columns.h"
#include "output/design_parts.h"
#include "output/output.h"
#include "words/document/document_columns.h"
#include "words/name_words.h"
#include "words/unknown_lines.h"

/* ---- CSV and JSON ---- */

#define SOME(key_) \
	{ \
		.key = (key_), .object = "some_group" \
	}
#define ESTIMATE(key_) \
	{ \
		.key = (key_), .object = "some_group", .inner = "estimate" \
	}

enum {
	LOSS_COL_SERVICE,
	LOSS_COL_SHARDS,
	LOSS_COL_DOMAINS,
	LOSS_COL_SETS,
	LOSS_COL_SCATTER_MEAN,
	LOSS_COL_SCATTER_MOST,
	LOSS_COL_EXPECTED,
	LOSS_COL_EXACT,
	LOSS_COL_EXPECTED_AT_LEAST,
	LOSS_COL_SOME_EXACT,
	LOSS_COL_SOME_PROBABILITY,
	LOSS_COL_SOME_AT_LEAST,
	LOSS_COL_SOME_AT_MOST,
	LOSS_COL_ESTIMATE,
	LOSS_COL_LOW,
	LOSS_COL_HIGH,
	LOSS_COL_CONFIDENCE,
	LOSS_COL_INTERVAL,
	LOSS_COL_SAMPLES,
	LOSS_COL_HITS,
	LOSS_COL_SEED,
};
static const struct report_column columns[] = {
	[LOSS_COL_SERVICE] = {.key = "name"},
	[LOSS_COL_SHARDS] = {.key = "groups"},
	[LOSS_COL_DOMAINS] = {.key = "domains"},
	[LOSS_COL_SETS] = {.key = "replica_sets"},
	[LOSS_COL_SCATTER_MEAN] = {.key = "mean", .object = "scatter_width"},
	[LOSS_COL_SCATTER_MOST] = {.key = "most", .object = "scatter_width"},
	[LOSS_COL_EXPECTED] = {.key = "expected_unsafe"},
	[LOSS_COL_EXACT] = {.key = "exact"},
	[LOSS_COL_EXPECTED_AT_LEAST] = {.key = "expected_at_least"},
	[LOSS_COL_SOME_EXACT] = SOME("exact"),
	[LOSS_COL_SOME_PROBABILITY] = SOME("probability"),
	[LOSS_COL_SOME_AT_LEAST] = SOME("at_least"),
	[LOSS_COL_SOME_AT_MOST] = SOME("at_most"),
	[LOSS_COL_ESTIMATE] = ESTIMATE("probability"),
	[LOSS_COL_LOW] = ESTIMATE("low"),
	[LOSS_COL_HIGH] = ESTIMATE("high"),
	[LOSS_COL_CONFIDENCE] = ESTIMATE("confidence"),
	[LOSS_COL_INTERVAL] = ESTIMATE("interval"),
	[LOSS_COL_SAMPLES] = ESTIMATE("samples"),
	[LOSS_COL_HITS] = ESTIMATE("hits"),
	[LOSS_COL_SEED] = ESTIMATE("seed"),
};

static void set_estimate(struct value *row, const struct fleet_loss *l)
{
	value_real(&row[LOSS_COL_ESTIMATE], l->estimate);
	value_real(&row[LOSS_COL_LOW], l->low);
	value_real(&row[LOSS_COL_HIGH], l->high);
	value_real(&row[LOSS_COL_CONFIDENCE], 0.95);
	value_text(&row[LOSS_COL_INTERVAL], "Wilson");
	value_int(&row[LOSS_COL_SAMPLES], (int64_t)l->samples);
	value_int(&row[LOSS_COL_HITS], (int64_t)l->hits);
	value_int(&row[LOSS_COL_SEED], (int64_t)l->seed);
}

/* Adds a row for a service, or for all of them with NO_SERVICE. */
static void add_loss(struct rows_out *rows, struct analysis *a, const struct loss_report *r,
                     uint32_t service)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct fleet_loss l;

	analysis_fleet_loss(a, service, r->level, r->kill, r->seed, &l);
	struct value *row = rows_next(rows);

	if (service < m->nservices)
		value_name(&row[LOSS_COL_SERVICE], m, m->services[service].name);
	value_int(&row[LOSS_COL_SHARDS], l.shards);
	value_int(&row[LOSS_COL_DOMAINS], l.domains);
	value_int(&row[LOSS_COL_SETS], (int64_t)l.sets);
	value_real(&row[LOSS_COL_SCATTER_MEAN], l.scatter_mean);
	value_int(&row[LOSS_COL_SCATTER_MOST], l.scatter_most);
	value_real(&row[LOSS_COL_EXPECTED], l.expected);
	if (l.bounds) {
		value_bool(&row[LOSS_COL_EXACT], false);
		value_real(&row[LOSS_COL_EXPECTED_AT_LEAST], l.expected_at_least);
	}
	value_bool(&row[LOSS_COL_SOME_EXACT], l.exact);
	if (l.exact)
		value_known_real(&row[LOSS_COL_SOME_PROBABILITY], l.any_loss);
	value_real(&row[LOSS_COL_SOME_AT_LEAST], l.any_loss_at_least);
	value_real(&row[LOSS_COL_SOME_AT_MOST], l.any_loss);
	if (l.samples)
		set_estimate(row, &l);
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
