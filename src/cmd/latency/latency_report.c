/* latency_report - write and read latencies as CSV and JSON */

#include <stdio.h>

#include "cmd/latency/client_table_p.h"
#include "cmd/latency/latency_report.h"
#include "cmd/latency/latency_text_p.h"
#include "output/columns.h"
#include "output/output.h"

static domain_id place_of_replica(const struct model *m, uint32_t shard, uint16_t replica)
{
	return shard_places(m, shard)[replica];
}

enum { REQUEST_TIME, REQUEST_BEFORE, REQUEST_BY, REQUEST_FROM, REQUEST_FARTHEST, REQUEST_VALUES };
#define REQUEST_COLUMNS(kind) \
	{.key = kind "_ms"}, {.key = kind "_ms_before"}, {.key = kind "_by"}, {.key = kind "_from"}, \
	{.key = kind "_ms_farthest"}

enum { COL_SERVICE, COL_SHARD, COL_LEADER, COL_WRITE, COL_READ = COL_WRITE + REQUEST_VALUES };
static const struct report_column shard_columns[] = {
	[COL_SERVICE] = {.key = "service"},
	[COL_SHARD] = {.key = "name"},
	[COL_LEADER] = {.key = "leader"},
	[COL_WRITE] = REQUEST_COLUMNS("write"),
	[COL_READ] = REQUEST_COLUMNS("read"),
};

static void add_request(struct value *v, const struct latency_report *r, uint32_t shard,
                        bool has_leader, enum request_kind kind)
{
	const struct latency *l = &r->now[shard].of[kind];

	value_ms(&v[REQUEST_TIME], l->time);
	if (r->before)
		value_ms(&v[REQUEST_BEFORE], r->before[shard].of[kind].time);
	if (l->time == DURATION_NONE)
		return;
	value_place(&v[REQUEST_BY], r->model, place_of_replica(r->model, shard, l->by));
	if (has_leader)
		return;
	value_place(&v[REQUEST_FROM], r->model, place_of_replica(r->model, shard, l->from));
	value_ms(&v[REQUEST_FARTHEST], l->farthest);
}

static void add_latency_shards(struct rows_out rows, const struct latency_report *r)
{
	const struct model *m = r->model;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const struct latency *l = r->now[shard].of;
		bool has_leader = m->services[model_service_of(m, shard)].sem.has_leader;
		/* the leader, from which times are measured, or NO_PEER if it serves no requests */
		uint16_t leader = l[l[REQUEST_WRITE].from != NO_PEER ? REQUEST_WRITE : REQUEST_READ].from;
		struct value *row = rows_next(&rows);

		value_shard(&row[COL_SERVICE], &row[COL_SHARD], m, shard);
		if (has_leader && leader != NO_PEER)
			value_place(&row[COL_LEADER], m, place_of_replica(m, shard, leader));
		add_request(&row[COL_WRITE], r, shard, has_leader, REQUEST_WRITE);
		add_request(&row[COL_READ], r, shard, has_leader, REQUEST_READ);
	}
	rows_done(&rows);
}

static void json_summary(struct json *j, const char *key, const struct service *sv,
                         const struct shard_latency *l, enum request_kind kind)
{
	struct latency_summary sum;

	latency_summarize(sv, l, kind, &sum);
	json_open_object(j, key);
	json_ms(j, "median_ms", sum.median);
	json_ms(j, "worst_ms", sum.worst);
	if (sum.worst_shard != NO_SHARD)
		json_add(j, "worst_group: name %u", j->model->shards[sum.worst_shard].name);
	json_add(j, "timed: %u}", sum.timed);
}

static void json_service(struct json *j, const struct latency_report *r, const struct service *sv)
{
	json_add(j, "{name: name %u, groups: %u", sv->name, sv->nshards);
	json_summary(j, "write", sv, r->now, REQUEST_WRITE);
	if (r->before)
		json_summary(j, "write_before", sv, r->before, REQUEST_WRITE);
	json_summary(j, "read", sv, r->now, REQUEST_READ);
	if (r->before)
		json_summary(j, "read_before", sv, r->before, REQUEST_READ);
	json_close(j);
}

static void latency_json(FILE *out, const struct latency_report *r)
{
	struct json j = json_report(out, r->file);

	j.model = r->model;
	json_add(&j, "after: ?%s, services: [", r->after);
	ARRAY_EACH(sv, r->model->services, r->model->nservices)
		json_service(&j, r, sv);
	json_close(&j);
	add_latency_shards(rows_json(&j, "groups", shard_columns, COUNT_OF(shard_columns)), r);
	if (r->clients->len)
		clients_json(&j, r);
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
