/* odds_report - probabilities of outages and data loss as CSV and JSON */
#include <stdio.h>

#include "analysis/odds/failover_time.h"
#include "analysis/odds/odds.h"
#include "cmd/odds/odds_report.h"
#include "cmd/odds/odds_text_p.h"
#include "output/columns.h"
#include "output/output.h"
#include "output/unknowns_json.h"

static void json_importance(struct json *j, const struct fleet_odds *f, size_t top)
{
	json_open_array(j, "importance");
	ARRAY_EACH(d, f->importance, MIN(f->nimportance, top))
		json_add(j, "{domain: place %u, down: %g, birnbaum: %g, share: %g}", d->place, d->down,
		         d->birnbaum, d->share);
	json_add(j, "], importance_leaves_out: ?%u", f->left_out);
}

#define TARGET_COLUMNS(object_, writes, reads, data) \
	{.key = (writes), .object = (object_)}, {.key = (reads), .object = (object_)}, \
	{.key = (data), .object = (object_)}

enum {
	COL_SERVICE,
	COL_SHARD,
	COL_BROKEN,
	COL_EXACT = COL_BROKEN + TARGETS,
	COL_AT_LEAST,
	COL_FAILOVER = COL_AT_LEAST + TARGETS,
	COL_DOWNTIME,
};
static const struct report_column shard_columns[] = {
	[COL_SERVICE] = {.key = "service"},
	[COL_SHARD] = {.key = "name"},
	[COL_BROKEN] = TARGET_COLUMNS(NULL, "writes_down", "reads_down", "data_unsafe"),
	[COL_EXACT] = {.key = "exact"},
	[COL_AT_LEAST] = TARGET_COLUMNS("at_least", "writes_down", "reads_down", "data_unsafe"),
	[COL_FAILOVER] = {.key = "failover_s_year"},
	[COL_DOWNTIME] = {.key = "downtime_s_year"},
};

struct shard_rows {
	struct rows_out *rows;
	const struct model *m;
	const struct failover_time *failovers; /* [shard]; NULL if they aren't known */
};

/* Sets the values of TARGET_COLUMNS. */
static void set_targets(struct value *v, const double values[TARGETS])
{
	for (enum target t = 0; t < TARGETS; t++)
		value_real(&v[t], values[t]);
}

static void add_odds_shard(void *context, uint32_t service, uint32_t shard,
                           const struct shard_odds *odds)
{
	const struct shard_rows *g = context;
	struct value *row = rows_next(g->rows);

	(void)service;
	value_shard(&row[COL_SERVICE], &row[COL_SHARD], g->m, shard);
	set_targets(&row[COL_BROKEN], odds->broken);
	if (!odds->exact) {
		value_bool(&row[COL_EXACT], false);
		set_targets(&row[COL_AT_LEAST], odds->at_least);
	}
	if (!g->failovers || g->failovers[shard].lacks_rate)
		return;
	value_real(&row[COL_FAILOVER], g->failovers[shard].seconds);
	value_real(&row[COL_DOWNTIME],
	           failover_yearly_downtime(odds->broken[TARGET_WRITES], &g->failovers[shard]));
}

static void json_targets(struct json *j, const char *key, const double values[TARGETS])
{
	json_open_object(j, key);
	for (enum target t = 0; t < TARGETS; t++)
		json_double(j, target_names[t], values[t]);
	json_close(j);
}

static void json_services(struct json *j, const struct model *m, const struct fleet_odds *f)
{
	json_open_array(j, "services");
	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service_odds *odds = &f->services[s];

		json_add(j, "{name: name %u, groups: %u", m->services[s].name, odds->shards);
		json_targets(j, "expected_down", odds->expected);
		if (odds->bounds) {
			json_bool(j, "exact", false);
			json_targets(j, "expected_at_least", odds->expected_at_least);
		}
		if (odds->worst_shard != NO_SHARD)
			json_add(j, "worst_group: name %u", m->shards[odds->worst_shard].name);
		json_close(j);
	}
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
	struct rows_out rows = j ? rows_json(j, "groups", shard_columns, COUNT_OF(shard_columns)) :
	                           rows_csv(out, shard_columns, COUNT_OF(shard_columns));
	CLEANUP(failover_times_release) struct failover_times failovers = {0};
	CLEANUP(fleet_odds_release) struct fleet_odds f;

	if (model_has_failure_rates(m))
		failover_times_find(a, &failovers);
	struct shard_rows shards = {&rows, m, failovers.undecided ? NULL : failovers.of};

	odds_fleet(o, r->target, add_odds_shard, &shards, &f);
	rows_done(&rows);
	if (j) {
		j->model = m;
		json_services(j, m, &f);
		json_fleet(j, m, &f);
		json_text(j, "target", target_names[f.target]);
		json_importance(j, &f, r->top);
	}
	odds_free(o);
}

static void json_odds_basis(struct json *j, struct analysis *a)
{
	const struct model *m = engine_model(analysis_engine(a));
	CLEANUP(vec_release) unknown_list doubts = {0};

	unknowns_list_about_failures(m, &doubts);
	if (doubts.len)
		json_unknowns(j, m, &doubts);
	json_failure_caveats(j, a, CAVEATS_OF_ODDS);
}

void odds_print(FILE *out, enum format format, struct analysis *a, const struct odds_report *r)
{
	if (format == FORMAT_TEXT) {
		print_odds_text(out, a, r);
	} else if (format == FORMAT_CSV) {
		odds_rows(out, NULL, a, r);
	} else {
		struct json j = json_report(out, r->file);

		json_bool(&j, "has_rates", model_has_failure_rates(engine_model(analysis_engine(a))));
		odds_rows(out, &j, a, r);
		json_odds_basis(&j, a);
		json_stopped_early(&j, a);
		json_end(&j);
	}
}
