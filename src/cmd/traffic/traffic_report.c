/* traffic_report - replication traffic, its cost, and recovery times as CSV and JSON */

#include <stdio.h>

#include "cmd/traffic/traffic_report.h"
#include "cmd/traffic/traffic_text_p.h"
#include "output/columns.h"
#include "output/output.h"

enum {
	FLOW_FROM, FLOW_TO, FLOW_BYTES, FLOW_BANDWIDTH, FLOW_ASSUMED, FLOW_USED, FLOW_PRICE,
	FLOW_WORST_DOMAIN, FLOW_WORST_BYTES, FLOW_WORST_USED,
};
static const struct report_column flow_columns[] = {
	[FLOW_FROM] = {.key = "from"},
	[FLOW_TO] = {.key = "to"},
	[FLOW_BYTES] = {.key = "bytes_per_s"},
	[FLOW_BANDWIDTH] = {.key = "bandwidth"},
	[FLOW_ASSUMED] = {.key = "assumed"},
	[FLOW_USED] = {.key = "used"},
	[FLOW_PRICE] = {.key = "price_month"},
	[FLOW_WORST_DOMAIN] = {.key = "domain", .object = "worst"},
	[FLOW_WORST_BYTES] = {.key = "bytes_per_s", .object = "worst"},
	[FLOW_WORST_USED] = {.key = "used", .object = "worst"},
};

static void add_flow(struct rows_out *rows, const struct model *m, const struct traffic *t,
                     const struct traffic_flow *f)
{
	struct value *row = rows_next(rows);

	value_place(&row[FLOW_FROM], m, f->from);
	value_place(&row[FLOW_TO], m, f->to);
	value_real(&row[FLOW_BYTES], f->bytes_per_s);
	value_real(&row[FLOW_BANDWIDTH], f->bandwidth);
	value_flag(&row[FLOW_ASSUMED], f->assumed);
	value_real(&row[FLOW_USED], f->bytes_per_s / f->bandwidth);
	if (t->priced)
		value_known_real(&row[FLOW_PRICE], f->price_month);
	if (f->worst != NO_PLACE) {
		value_place(&row[FLOW_WORST_DOMAIN], m, f->worst);
		value_real(&row[FLOW_WORST_BYTES], f->worst_bytes_per_s);
		value_real(&row[FLOW_WORST_USED], f->worst_bytes_per_s / f->bandwidth);
	}
}

static void json_service(struct json *j, const struct traffic *t, uint32_t service)
{
	const struct service_traffic *s = &t->services[service];

	json_add(j, "{name: name %u, bytes_per_s: %g", j->model->services[service].name,
	         s->bytes_per_s);
	if (t->priced)
		json_known(j, "price_month", s->price_month);
	if (s->is_set) {
		json_known(j, "catch_up_s", s->catch_up_s);
		json_known(j, "refill_s", s->refill_s);
	}
	json_close(j);
}

static void json_failure(struct json *j, const struct traffic *t, const struct failure_traffic *d)
{
	const struct traffic_flow *f = &t->flows[d->busiest];
	const double busiest = d->busiest_bytes_per_s;

	json_add(j, "{domain: place %u, bytes_per_s: %g", d->place, d->bytes_per_s);
	if (busiest > 0) {
		json_add(j, "busiest: {from: place %u, to: place %u, bytes_per_s: %g", f->from, f->to,
		         busiest);
		json_known(j, "used", busiest / f->bandwidth);
		json_close(j);
	}
	json_known(j, "catch_up_s", d->catch_up_s);
	json_known(j, "refill_s", d->refill_s);
	json_close(j);
}

static void add_flows(struct rows_out rows, const struct model *m, const struct traffic *t)
{
	for (uint32_t i = 0; i < t->nflows; i++)
		if (t->flows[i].bytes_per_s > 0)
			add_flow(&rows, m, t, &t->flows[i]);
	rows_done(&rows);
}

/* The traffic is unknown if the system chooses the machines of each shard. */
static bool has_known_traffic(const struct model *m, uint32_t service)
{
	return !m->services[service].sem.copies.n;
}

static void traffic_json(FILE *out, const struct analysis *a, const struct traffic *t,
                         const struct traffic_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct json j = json_report(out, r->file);

	j.model = m;
	json_add(&j, "after: ?%s, currency: ?%s, away_s: seconds %jd, total: {bytes_per_s: %g",
	         r->after, *m->currency ? m->currency : NULL, r->away, t->bytes_per_s);
	if (t->priced)
		json_double(&j, "price_month", t->price_month);
	json_close(&j);
	add_flows(rows_json(&j, "flows", flow_columns, COUNT_OF(flow_columns)), m, t);
	json_open_array(&j, "services");
	for (uint32_t s = 0; s < m->nservices; s++)
		if (has_known_traffic(m, s))
			json_service(&j, t, s);
	json_add(&j, "], deaths: [");
	ARRAY_EACH(failure, t->failures, t->nfailures)
		json_failure(&j, t, failure);
	json_add(&j, "], undecided: ?!%d", t->undecided);
	json_unknown_placements(&j, m);
	json_stopped_early(&j, a);
	json_end(&j);
}

void traffic_print(FILE *out, enum format format, const struct analysis *a, const struct traffic *t,
                   const struct traffic_report *r)
{
	if (format == FORMAT_CSV)
		add_flows(rows_csv(out, flow_columns, COUNT_OF(flow_columns)),
		          engine_model(analysis_engine(a)), t);
	else if (format == FORMAT_JSON)
		traffic_json(out, a, t, r);
	else
		print_traffic_text(out, engine_model(analysis_engine(a)), t, r);
}
