/* odds_report - probabilities of outages and data loss as text, CSV and JSON */
#include <math.h>
#include <stdio.h>

#include "analysis/odds.h"
#include "base/prose.h"
#include "model/shown_services.h"
#include "report/columns.h"
#include "report/odds_report.h"
#include "report/report_p.h"
#include "words/phrases.h"

#define YEAR_DAYS 365.25
#define CAUSES_SHOWN 4   /* of the worst shard */

/* ---- numbers ---- */

/* Adds a probability such as 0.00072 or 1.2e-09. Upper bounds are marked with "<=". */
static void sb_add_odds(struct strbuf *sb, double p, bool exact)
{
	sb_addf(sb, "%s%.3g", exact ? "" : "<= ", p);
}

/* Adds the availability as a number of nines, rounded down: 99.96 % has 3.3. */
static void sb_add_nines(struct strbuf *sb, double p)
{
	if (p <= 0)
		sb_add(sb, "-");
	else
		sb_addf(sb, "%.1f", fabs(floor(-log10(p) * 10 + 1e-9) / 10));
}

static void sb_add_year(struct strbuf *sb, double p)
{
	double microseconds = p * YEAR_DAYS * 86400e6;
	/* rounded to a useful precision */
	duration unit = microseconds < 1e3 ? 1 : microseconds < 1e6 ? 1000 : 1000000;
	char text[32];

	if (p > 0 && microseconds < 1)
		sb_add(sb, "under 1 us");
	else
		sb_add(sb, duration_text((duration)microseconds / unit * unit, text));
}

static const struct report_column importance_columns[] = {
	{.heading = "domain", .key = "domain"},
	{.heading = "down", .key = "down", .show = show_digits},
	{.heading = "if down", .key = "birnbaum", .show = show_digits},
	{.heading = "share", .key = "share", .show = sb_add_percent},
};

static void add_importance(struct rows_out rows, const struct model *m, const struct fleet_odds *f,
                           size_t top)
{
	for (size_t i = 0; i < f->nimportance && i < top; i++) {
		const struct importance *d = &f->importance[i];

		rows_add(&rows, m, "place %u, %g, %g, %g", d->place, d->down, d->birnbaum, d->share);
	}
	rows_done(&rows);
}

/* ---- text ---- */

static bool same_number(double a, double b)
{
	return fabs(a - b) <= 1e-9 * fabs(a);
}

static const struct report_column probability_columns[] = {
	{.heading = "service"}, {.heading = "breaks"},
	{.heading = "expected shards", .align = ALIGN_RIGHT},
	{.heading = "worst", .align = ALIGN_RIGHT},
	{.heading = "nines", .align = ALIGN_RIGHT},
	{.heading = "down a year", .align = ALIGN_RIGHT},
	{.heading = "bounds"}, /* number of shards without exact results */
	{.heading = "worst shard"}, {.heading = "its main causes"},
};

/* Adds the domains that contribute most to a shard's probability: "n31 62 %, rack-7 31 %". */
static void add_causes(struct value *v, struct odds *o, const struct model *m, uint32_t shard,
                       enum target target)
{
	size_t n;
	CLEANUP(free_pointer) struct importance *causes = odds_causes(o, shard, target, &n);

	for (size_t i = 0; i < n && i < CAUSES_SHOWN && causes[i].share > 0; i++) {
		value_text(v, i ? ", " : "");
		sb_add_phrase(&v->text, m, "{place %u} ", causes[i].place);
		sb_add_percent(&v->text, causes[i].share);
	}
}

/* Adds the rows of a service. Targets with the same probabilities share a row. */
static void add_probability_rows(struct rows_out *rows, struct odds *o, const struct model *m,
                                 uint32_t service, const struct service_odds *s, enum target target)
{
	const struct shard_odds *worst = &s->worst;
	bool printed[TARGETS] = {false};

	for (enum target t = 0; t < TARGETS && s->worst_shard != NO_SHARD; t++) {
		bool causes = !printed[target];
		const char *names[TARGETS];
		size_t n = 0;

		if (printed[t])
			continue;
		for (enum target other = t; other < TARGETS; other++)
			if (!printed[other] && same_number(s->expected[t], s->expected[other]) &&
			    same_number(worst->broken[t], worst->broken[other]) &&
			    same_number(worst->at_least[t], worst->at_least[other])) {
				printed[other] = true;
				names[n++] = target_names[other];
			}
		struct value *v = rows_add(rows, m, "name %u, -, -, -, -, -, ?%u, name %u",
		                           m->services[service].name, s->bounds,
		                           m->shards[s->worst_shard].name);
		if (causes && printed[target])
			add_causes(v, o, m, s->worst_shard, target);
		v = rows->values + 1;
		sb_add_names(value_sb(v++), names, n, n);
		sb_add_odds(value_sb(v++), s->expected[t], s->expected[t] <= s->expected_at_least[t]);
		sb_add_odds(value_sb(v++), worst->broken[t], worst->broken[t] <= worst->at_least[t]);
		sb_add_nines(value_sb(v++), worst->broken[t]);
		if (t != TARGET_DATA)
			sb_add_year(value_sb(v), worst->broken[t]);
	}
}

static const struct report_column fleet_columns[] = {
	{.heading = "of all shards"},
	{.heading = "expected shards", .align = ALIGN_RIGHT},
	{.heading = "any shard"},
};

static void print_fleet(FILE *out, const struct fleet_odds *f)
{
	struct rows_out rows = rows_text(out, 2, fleet_columns, COUNT_OF(fleet_columns));

	for (enum target t = 0; t < TARGETS; t++) {
		const struct any_shard_odds *any_shard = &f->any_shard[t];
		struct value *v = rows_add(&rows, NULL, "%s", target_names[t]);

		sb_add_odds(value_sb(v++), f->expected[t], f->expected[t] <= f->expected_at_least[t]);
		if (any_shard->exact)
			sb_addf(value_sb(v), "%.3g (exact)", any_shard->most);
		else
			sb_addf(value_sb(v), "from %.3g to %.3g (%s)", any_shard->at_least, any_shard->most,
			        any_shard->simulated ? "simulated" : "bounds");
	}
	fputc('\n', out);
	rows_done(&rows);
}

static const char *const of_target[TARGETS] = {
	"write outages", "read outages", "data at risk",
};

static void print_importance(FILE *out, const struct model *m, const struct fleet_odds *f,
                             size_t top)
{
	print_phrase(out, NULL, "\ndomains by importance for %s:\n", of_target[f->target]);
	if (f->left_out)
		fprintf(out, "  (excluding %u shards without an exact result)\n", f->left_out);
	if (!f->nimportance || !top) {
		fputs("  none\n", out);
		return;
	}
	add_importance(rows_text(out, 2, importance_columns, COUNT_OF(importance_columns)), m, f, top);
	if (top < f->nimportance)
		fprintf(out, "  and %zu more; --top %zu lists them\n", f->nimportance - top,
		        f->nimportance);
	fputs("share: reduction of the expected number of shards if the domain never failed\n"
	      "if down: additional shards affected while the domain is down (Birnbaum importance)\n", out);
}

static void odds_text(FILE *out, struct analysis *a, const struct odds_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	CLEANUP(fleet_odds_release) struct fleet_odds f = {0};

	print_phrase(out, NULL, "{file %s}, {count %u|shard|shards}: probability of outage and data "
	             "loss\n", r->file, count_shown_shards(m));
	if (!has_failure_rates(m))
		fputs("no domain has a probability of failure: set 'down', or 'mtbf' and 'mttr', under "
		      "'domains'\n", out);
	if (odds_are_zero(a))
		return;
	struct odds *o = odds_new(a, r->seed);
	odds_leave_out_parts(o);
	odds_fleet(o, r->target, NULL, NULL, &f);
	if (f.expected[TARGET_WRITES] + f.expected[TARGET_READS] + f.expected[TARGET_DATA] > 0) {
		struct rows_out rows =
			rows_text(out, 2, probability_columns, COUNT_OF(probability_columns));

		for (uint32_t s = 0; s < m->nservices; s++)
			add_probability_rows(&rows, o, m, s, &f.services[s], f.target);
		rows_done(&rows);
		fputs("causes: share of the worst shard's probability that disappears if the domain never "
		      "fails\n", out);
		if (count_shown_shards(m) > 1)
			print_fleet(out, &f);
	}
	if (f.expected[r->target] > 0)
		print_importance(out, m, &f, r->top);
	odds_free(o);
}

/* ---- CSV and JSON ---- */

#define TARGET_COLUMNS(object_, writes, reads, data) \
	{.key = (writes), .object = (object_)}, {.key = (reads), .object = (object_)}, \
	{.key = (data), .object = (object_)}

static const struct report_column shard_columns[] = {
	{.key = "service"}, {.key = "name"},
	TARGET_COLUMNS(NULL, "writes_down", "reads_down", "data_unsafe"), {.key = "exact"},
	TARGET_COLUMNS("at_least", "writes_down", "reads_down", "data_unsafe"),
};

struct shard_rows { struct rows_out *rows; const struct model *m; };

/* Sets a value for each target. Returns the next one. */
static struct value *add_targets(struct value *v, const double values[TARGETS])
{
	for (enum target t = 0; t < TARGETS; t++)
		value_real(v++, values[t]);
	return v;
}

static void add_odds_shard(void *context, uint32_t service, uint32_t shard,
                           const struct shard_odds *odds)
{
	const struct shard_rows *g = context;
	struct value *v = add_targets(rows_add(g->rows, g->m, "shard %u", shard), odds->broken);

	(void)service;
	if (!odds->exact) {
		value_bool(v, false);
		add_targets(v + 1, odds->at_least);
	}
}

static const struct report_column service_columns[] = {
	{.key = "name"}, {.key = "groups"},
	TARGET_COLUMNS("expected_down", "writes", "reads", "data"), {.key = "exact"},
	TARGET_COLUMNS("expected_at_least", "writes", "reads", "data"), {.key = "worst_group"},
};

static void json_targets(struct json *j, const char *key, const double values[TARGETS])
{
	json_open_object(j, key);
	for (enum target t = 0; t < TARGETS; t++)
		json_double(j, target_names[t], values[t]);
	json_close(j);
}

static void json_fleet(struct json *j, const struct model *m, const struct fleet_odds *f)
{
	json_add(j, "fleet: {groups: %u", m->nshards);
	json_targets(j, "expected_down", f->expected);
	if (f->bounds)
		json_targets(j, "expected_at_least", f->expected_at_least);
	json_open_object(j, "some_group");
	for (enum target t = 0; t < TARGETS; t++) {
		const struct any_shard_odds *any = &f->any_shard[t];

		json_open_object(j, target_names[t]);
		json_bool(j, "exact", any->exact);
		if (any->exact)
			json_double(j, "probability", any->most);
		json_add(j, "at_least: %g, at_most: %g", any->at_least, any->most);
		if (any->simulated)
			json_double(j, "confidence", ODDS_CONFIDENCE);
		json_close(j);
	}
	json_add(j, "}}");
}

/* Writes the shards as CSV if `j` is NULL, or else everything as JSON. */
static void odds_rows(FILE *out, struct json *j, struct analysis *a, const struct odds_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct odds *o = odds_new(a, r->seed);
	struct rows_out rows = j ? rows_json(j, "groups", shard_columns, COUNT_OF(shard_columns))
	                         : rows_csv(out, shard_columns, COUNT_OF(shard_columns));
	struct shard_rows shards = {&rows, m};
	CLEANUP(fleet_odds_release) struct fleet_odds f;

	odds_fleet(o, r->target, add_odds_shard, &shards, &f);
	rows_done(&rows);
	if (j) {
		rows = rows_json(j, "services", service_columns, COUNT_OF(service_columns));
		for (uint32_t s = 0; s < m->nservices; s++) {
			const struct service_odds *odds = &f.services[s];
			struct value *v = rows_add(&rows, m, "name %u, %u", m->services[s].name, odds->shards);

			v = add_targets(v, odds->expected);
			if (odds->bounds) {
				value_bool(v, false);
				add_targets(v + 1, odds->expected_at_least);
			}
			if (odds->worst_shard != NO_SHARD)
				value_name(v + 1 + TARGETS, m, m->shards[odds->worst_shard].name);
		}
		rows_done(&rows);
		json_fleet(j, m, &f);
		json_text(j, "target", target_names[f.target]);
		add_importance(rows_json(j, "importance", importance_columns, COUNT_OF(importance_columns)),
		               m, &f, r->top);
		json_add(j, "importance_leaves_out: ?%u", f.left_out);
	}
	odds_free(o);
}

void odds_print(FILE *out, enum format format, struct analysis *a, const struct odds_report *r)
{
	if (format == FORMAT_TEXT) {
		odds_text(out, a, r);
	} else if (format == FORMAT_CSV) {
		odds_rows(out, NULL, a, r);
	} else {
		struct json j = json_report(out, r->file);

		odds_rows(out, &j, a, r);
		json_stopped_early(&j, a);
		json_end(&j);
	}
}
