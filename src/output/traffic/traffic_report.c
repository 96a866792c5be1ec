/* traffic_report - replication traffic, its cost, and recovery times as CSV and JSON */

#include <stdio.h>

#include "output/columns.h"
#include "output/design_text_p.h"
#include "output/output_p.h"
#include "output/traffic/traffic_report.h"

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

enum { SERVICE_NAME, SERVICE_BYTES, SERVICE_PRICE, SERVICE_CATCH_UP, SERVICE_REFILL };
static const struct report_column service_columns[] = {
	[SERVICE_NAME] = {.key = "name"},
	[SERVICE_BYTES] = {.key = "bytes_per_s"},
	[SERVICE_PRICE] = {.key = "price_month"},
	[SERVICE_CATCH_UP] = {.key = "catch_up_s"},
	[SERVICE_REFILL] = {.key = "refill_s"},
};

static void add_service(struct rows_out *rows, const struct model *m, const struct traffic *t,
                        uint32_t service)
{
	const struct service_traffic *s = &t->services[service];
	const struct service *sv = &m->services[service];
	struct value *row = rows_next(rows);

	value_name(&row[SERVICE_NAME], m, sv->name);
	value_real(&row[SERVICE_BYTES], s->bytes_per_s);
	if (t->priced)
		value_known_real(&row[SERVICE_PRICE], s->price_month);
	if (s->is_set) {
		value_known_real(&row[SERVICE_CATCH_UP], s->catch_up_s);
		value_known_real(&row[SERVICE_REFILL], s->refill_s);
	}
}

enum {
	FAILURE_DOMAIN, FAILURE_BYTES, FAILURE_BUSIEST_FROM, FAILURE_BUSIEST_TO, FAILURE_BUSIEST_BYTES,
	FAILURE_BUSIEST_USED, FAILURE_CATCH_UP, FAILURE_REFILL,
};
static const struct report_column failure_columns[] = {
	[FAILURE_DOMAIN] = {.key = "domain"},
	[FAILURE_BYTES] = {.key = "bytes_per_s"},
	[FAILURE_BUSIEST_FROM] = {.key = "from", .object = "busiest"},
	[FAILURE_BUSIEST_TO] = {.key = "to", .object = "busiest"},
	[FAILURE_BUSIEST_BYTES] = {.key = "bytes_per_s", .object = "busiest"},
	[FAILURE_BUSIEST_USED] = {.key = "used", .object = "busiest"},
	[FAILURE_CATCH_UP] = {.key = "catch_up_s"},
	[FAILURE_REFILL] = {.key = "refill_s"},
};

static void add_failure(struct rows_out *rows, const struct model *m, const struct traffic *t,
                        const struct failure_traffic *d)
{
	const struct traffic_flow *f = &t->flows[d->busiest];
	double busiest = d->busiest_bytes_per_s;
	struct value *row = rows_next(rows);

	value_place(&row[FAILURE_DOMAIN], m, d->place);
	value_real(&row[FAILURE_BYTES], d->bytes_per_s);
	if (busiest > 0) {
		value_place(&row[FAILURE_BUSIEST_FROM], m, f->from);
		value_place(&row[FAILURE_BUSIEST_TO], m, f->to);
		value_real(&row[FAILURE_BUSIEST_BYTES], busiest);
		value_known_real(&row[FAILURE_BUSIEST_USED], busiest / f->bandwidth);
	}
	value_known_real(&row[FAILURE_CATCH_UP], d->catch_up_s);
	value_known_real(&row[FAILURE_REFILL], d->refill_s);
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
