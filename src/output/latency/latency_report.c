/* latency_report - write and read latencies as CSV and JSON */

#include <stdio.h>

#include "output/columns.h"
#include "output/design_text_p.h"
#include "output/latency/latency_report.h"
#include "output/output_p.h"

static domain_id place_of_replica(const struct model *m, uint32_t shard, uint16_t replica)
{
	return shard_places(m, shard)[replica];
}

#define REQUEST_COLUMNS(kind) \
	{.key = kind "_ms"}, {.key = kind "_ms_before"}, {.key = kind "_by"}, {.key = kind "_from"}, \
	{.key = kind "_ms_farthest"}

static const struct report_column shard_columns[] = {
	{.key = "service"}, {.key = "name"}, {.key = "leader"},
	REQUEST_COLUMNS("write"), REQUEST_COLUMNS("read"),
};

static void add_request(struct value *v, const struct latency_report *r, uint32_t shard,
                        bool has_leader, enum request_kind kind)
{
	const struct latency *l = &r->now[shard].of[kind];

	values_set(v, NULL, "ms %jd", l->time);
	if (r->before)
		values_set(v + 1, NULL, "ms %jd", r->before[shard].of[kind].time);
	if (l->time == DURATION_NONE)
		return;
	v = values_set(v + 2, r->model, "place %u", place_of_replica(r->model, shard, l->by));
	if (!has_leader)
		values_set(v, r->model, "place %u, ms %jd", place_of_replica(r->model, shard, l->from),
		           l->farthest);
}

static void add_latency_shards(struct rows_out rows, const struct latency_report *r)
{
	const struct model *m = r->model;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const struct latency *l = r->now[shard].of;
		bool has_leader = m->services[model_service_of(m, shard)].sem.has_leader;
		/* the leader, from which times are measured, or NO_PEER if it serves no requests */
		uint16_t leader = l[l[REQUEST_WRITE].from != NO_PEER ? REQUEST_WRITE : REQUEST_READ].from;
		struct value *v = rows_add(
			&rows, m, "shard %u, place %u", shard,
			has_leader && leader != NO_PEER ? place_of_replica(m, shard, leader) : NO_PLACE);

		add_request(v, r, shard, has_leader, REQUEST_WRITE);
		add_request(v + 5, r, shard, has_leader, REQUEST_READ);
	}
	rows_done(&rows);
}

#define SUMMARY_COLUMNS(kind) \
	{.key = "median_ms", .object = kind}, {.key = "worst_ms", .object = kind}, \
	{.key = "worst_group", .object = kind}, {.key = "timed", .object = kind}

static const struct report_column service_columns[] = {
	{.key = "name"}, {.key = "groups"},
	SUMMARY_COLUMNS("write"), SUMMARY_COLUMNS("write_before"),
	SUMMARY_COLUMNS("read"), SUMMARY_COLUMNS("read_before"),
};

static void add_summary(struct value *v, const struct model *m, const struct shard_latency *l,
                        uint32_t service, enum request_kind kind)
{
	struct latency_summary sum;

	latency_summarize(&m->services[service], l, kind, &sum);
	values_set(v, m, "ms %jd, ms %jd, -, %u", sum.median, sum.worst, sum.timed);
	if (sum.worst_shard != NO_SHARD)
		value_name(v + 2, m, m->shards[sum.worst_shard].name);
}

static void latency_json(FILE *out, const struct latency_report *r)
{
	struct json j = json_report(out, r->file);

	json_optional(&j, "after", r->after);
	struct rows_out rows = rows_json(&j, "services", service_columns, COUNT_OF(service_columns));
	ARRAY_EACH(sv, r->model->services, r->model->nservices) {
		uint32_t s = (uint32_t)(sv - r->model->services);
		struct value *v = rows_add(&rows, r->model, "name %u, %u", sv->name, sv->nshards);

		for (enum request_kind kind = 0; kind < REQUESTS; kind++, v += 8) {
			add_summary(v, r->model, r->now, s, kind);
			if (r->before)
				add_summary(v + 4, r->model, r->before, s, kind);
		}
	}
	rows_done(&rows);
	add_latency_shards(rows_json(&j, "groups", shard_columns, COUNT_OF(shard_columns)), r);
	json_unknown_placements(&j, r->model);
	json_end(&j);
}

void latency_print(FILE *out, enum format format, const struct latency_report *r)
{
	if (format == FORMAT_CSV)
		add_latency_shards(rows_csv(out, shard_columns, COUNT_OF(shard_columns)), r);
	else
		(format == FORMAT_JSON ? latency_json : print_latency_text)(out, r);
}
