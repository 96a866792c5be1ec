/* traffic_report - replication traffic, its cost, and recovery times as CSV and JSON */

#include <stdio.h>

#include "output/columns.h"
#include "output/design_text_p.h"
#include "output/output_p.h"
#include "output/traffic/traffic_report.h"

static const struct report_column flow_columns[] = {
	{.key = "from"},
	{.key = "to"},
	{.key = "bytes_per_s"},
	{.key = "bandwidth"},
	{.key = "assumed"},
	{.key = "used"},
	{.key = "price_month"},
	{.key = "domain", .object = "worst"},
	{.key = "bytes_per_s", .object = "worst"},
	{.key = "used", .object = "worst"},
};

static void add_flow(struct rows_out *rows, const struct model *m, const struct traffic *t,
                     const struct traffic_flow *f)
{
	struct value *v = rows_add(rows, m, "place %u, place %u, %g, %g, ?!%d, %g, ?%g, place %u",
	                           f->from, f->to, f->bytes_per_s, f->bandwidth, f->assumed,
	                           f->bytes_per_s / f->bandwidth, t->priced ? f->price_month : -1,
	                           f->worst);

	if (f->worst != NO_PLACE) {
		value_real(v, f->worst_bytes_per_s);
		value_real(v + 1, f->worst_bytes_per_s / f->bandwidth);
	}
}

static const struct report_column service_columns[] = {
	{.key = "name"},       {.key = "bytes_per_s"}, {.key = "price_month"},
	{.key = "catch_up_s"}, {.key = "refill_s"},
};

static void add_service(struct rows_out *rows, const struct model *m, const struct traffic *t,
                        uint32_t service)
{
	const struct service_traffic *s = &t->services[service];
	const struct service *sv = &m->services[service];

	rows_add(rows, m, "name %u, %g, ?%g, ?%g, ?%g", sv->name, s->bytes_per_s,
	         t->priced ? s->price_month : -1, s->is_set ? s->catch_up_s : TIME_UNKNOWN,
	         s->is_set ? s->refill_s : TIME_UNKNOWN);
}

static const struct report_column failure_columns[] = {
	{.key = "domain"},
	{.key = "bytes_per_s"},
	{.key = "from", .object = "busiest"},
	{.key = "to", .object = "busiest"},
	{.key = "bytes_per_s", .object = "busiest"},
	{.key = "used", .object = "busiest"},
	{.key = "catch_up_s"},
	{.key = "refill_s"},
};

static void add_failure(struct rows_out *rows, const struct model *m, const struct traffic *t,
                        const struct failure_traffic *d)
{
	const struct traffic_flow *f = &t->flows[d->busiest];
	double busiest = d->busiest_bytes_per_s;

	rows_add(rows, m, "place %u, %g, place %u, place %u, ?%g, ?%g, ?%g, ?%g", d->place,
	         d->bytes_per_s, busiest > 0 ? f->from : NO_PLACE, busiest > 0 ? f->to : NO_PLACE,
	         busiest > 0 ? busiest : -1, busiest > 0 ? busiest / f->bandwidth : -1, d->catch_up_s,
	         d->refill_s);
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

	json_add(&j, "after: ?%s, currency: ?%s, away_s: seconds %jd, total: {bytes_per_s: %g",
	         r->after, *m->currency ? m->currency : NULL, r->away, t->bytes_per_s);
	if (t->priced)
		json_double(&j, "price_month", t->price_month);
	json_close(&j);
	add_flows(rows_json(&j, "flows", flow_columns, COUNT_OF(flow_columns)), m, t);
	struct rows_out rows = rows_json(&j, "services", service_columns, COUNT_OF(service_columns));
	for (uint32_t s = 0; s < m->nservices; s++)
		if (has_known_traffic(m, s))
			add_service(&rows, m, t, s);
	rows_done(&rows);
	rows = rows_json(&j, "deaths", failure_columns, COUNT_OF(failure_columns));
	for (uint32_t i = 0; i < t->nfailures; i++)
		add_failure(&rows, m, t, &t->failures[i]);
	rows_done(&rows);
	json_add(&j, "undecided: ?!%d", t->undecided);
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
