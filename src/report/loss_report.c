/* loss_report - the probability that simultaneous failures of random domains lose data */
#include <stdio.h>

#include "analysis/odds.h"
#include "model/shown_services.h"
#include "report/columns.h"
#include "report/loss_report.h"
#include "report/report_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

#define SERVICES_SHOWN 16 /* for more services, the text has only the total */

/* In a table, the total is the row of a single service. */
static bool has_service_rows(const struct model *m, enum format format)
{
	const uint32_t shown = count_shown_services(m);

	if (format != FORMAT_TEXT)
		return m->nservices > 1;
	return shown > 1 && shown <= SERVICES_SHOWN;
}

static void show_chance(struct strbuf *sb, double p)
{
	sb_addf(sb, "%.4g%%", 100 * p);
}

#define SOME(key_, ...) {.key = (key_), .object = "some_group", __VA_ARGS__}
#define ESTIMATE(key_, ...) SOME(key_, .inner = "estimate", __VA_ARGS__)
#define ESTIMATE_COLUMNS 8

static const struct report_column columns[] = {
	{.heading = "service", .key = "name", .none = "all"},
	{.heading = "shards", .key = "groups"},
	{.heading = "domains", .key = "domains"},
	{.heading = "replica sets", .key = "replica_sets"},
	{.heading = "scatter width", .key = "mean", .object = "scatter_width", .show = show_digits},
	{.heading = "at most", .key = "most", .object = "scatter_width"},
	{.heading = "shards lost", .key = "expected_unsafe", .show = show_digits},
	{.key = "exact"},
	{.heading = "at least", .key = "expected_at_least", .show = show_digits},
	SOME("exact", .heading = NULL),
	SOME("probability", .heading = "any lost", .show = show_chance),
	SOME("at_least", .heading = NULL),
	SOME("at_most", .heading = NULL),
	ESTIMATE("probability", .heading = "any lost, about", .show = show_chance),
	ESTIMATE("low", .heading = "from", .show = show_chance),
	ESTIMATE("high", .heading = "to", .show = show_chance),
	ESTIMATE("confidence", .heading = NULL),
	ESTIMATE("interval", .heading = NULL),
	ESTIMATE("samples", .heading = "samples"),
	ESTIMATE("hits", .heading = NULL),
	ESTIMATE("seed", .heading = "seed"),
	{.heading = "surely from", .show = show_chance}, /* if there is no exact result */
	{.heading = "to", .show = show_chance},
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
	if (!l.exact)
		values_set(v + ESTIMATE_COLUMNS, NULL, "%g, %g", l.any_loss_at_least, l.any_loss);
}

static void add_loss_services(struct rows_out *rows, enum format format, struct analysis *a,
                              const struct loss_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));

	for (uint32_t s = 0; s < m->nservices; s++)
		if (format != FORMAT_TEXT || !is_part_of_service(&m->services[s]))
			add_loss(rows, a, r, s);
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
		add_loss_services(&rows, format, a, r);
		rows_done(&rows);
		json_stopped_early(&j, a);
		json_end(&j);
		return;
	}
	if (format == FORMAT_TEXT)
		print_phrase(out, m, "{file %s}, {count %u|shard|shards}: any {count %u|domain|domains} of "
		             "level {level %u} failing%s\n", r->file, count_shown_shards(m), r->kill, r->level,
		             r->kill > 1 ? " at once" : "");
	rows = format == FORMAT_CSV ? rows_csv(out, columns, COUNT_OF(columns))
	                            : rows_text(out, 2, columns, COUNT_OF(columns));
	if (has_service_rows(m, format))
		add_loss_services(&rows, format, a, r);
	add_loss(&rows, a, r, format == FORMAT_TEXT ? SHOWN_SERVICES : NO_SERVICE);
	rows_done(&rows);
	if (count_shown_services(m) > 1 && !has_service_rows(m, format))
		fprintf(out, "--format csv has a row for each of the %u services\n", count_shown_services(m));
	if (format == FORMAT_TEXT)
		fputs("scatter width: how many others a domain shares shards with, on average\n"
		      "shards lost: how many to expect; any lost: how likely it is that there is one\n",
		      out);
}
