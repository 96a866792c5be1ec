/*
 * kafka_sizes - the sizes of partitions on each broker, as positions in their logs.
 *
 * No tool prints the offsets of followers: `offsetLag` is the distance to the high watermark, which
 * waits for them. Replicas store the same bytes, but each broker deletes and compacts its own
 * segments. So sizes only compare exactly while a log has lost nothing.
 */
#include "import/readers/kafka_sizes_p.h"

#include "import/inventory/inventory_p.h"
#include "import/member_reports_p.h"
#include "import/text/lines_p.h"

struct partition_size {
	struct slice name;
	uint64_t bytes;
	bool is_future;
};

struct log_sizes {
	struct reader *r;
	struct table rewritten; /* names of topics that are compacted, or use remote storage */
	struct table whole;     /* names of partitions that still have all that was written */
	VEC(struct partition_size) of_broker;
};

/* Reads the lines "Topic: NAME ... Configs: cleanup.policy=compact" of kafka-topics. */
static void find_rewritten_topics(struct log_sizes *s, struct slice text)
{
	LINES_EACH(lines, text) {
		const struct slice configs = slice_after(lines.now, "Configs:");
		struct slice rest = slice_after(lines.now, "Topic:"), topic;

		if (!configs.len || !slice_word(&rest, &topic))
			continue;
		if (slice_find(configs, "compact") || slice_find(configs, "remote.storage.enable=true"))
			table_add(&s->rewritten, slice_hash(topic), 0);
	}
}

/* Reads the lines "TOPIC:PARTITION:OFFSET" with the earliest offsets. */
static void find_whole_partitions(struct log_sizes *s, struct slice text)
{
	LINES_EACH(lines, text) {
		struct slice rest = slice_trim(lines.now), topic, number;

		if (!slice_cut(&rest, ':', &topic) || !slice_cut(&rest, ':', &number))
			continue;
		if (!slice_is(rest, "0") || table_first(&s->rewritten, slice_hash(topic)) != TABLE_END)
			continue;
		const struct slice name = inv_printf(s->r, "%.*s-%.*s", SLICE_ARGS(topic),
		                                     SLICE_ARGS(number));

		table_add(&s->whole, slice_hash(name), 0);
	}
}

static void read_partition_size(struct jr *j, void *target)
{
	struct log_sizes *s = target;
	struct partition_size p = {0};

	jr_read(j, NULL, {"partition", .text = &p.name}, {"size", .number = &p.bytes},
	        {"isFuture", .flag = &p.is_future});
	if (p.name.len && !p.is_future && !j->fault) /* a future log is a copy to another disk */
		vec_push(&s->of_broker, p);
}

static void read_broker_sizes(struct jr *j, void *target)
{
	struct log_sizes *s = target;
	uint64_t broker = UINT64_MAX;

	vec_clear(&s->of_broker);
	jr_read(j, s, {"broker", .number = &broker},
	        {"logDirs[].partitions[]", .call = read_partition_size});
	const uint32_t machine = machine_named(s->r->inv, inv_numbered_name(s->r, broker));

	VEC_EACH(p, &s->of_broker) {
		const bool is_whole = table_first(&s->whole, slice_hash(p->name)) != TABLE_END;

		inv_report_member(
			s->r,
			(struct member_report){
				.machine = machine,
				.shard = p->name,
				.is_own = true,
				.position = {.is_known = true, .applied = p->bytes, .has_own_origin = !is_whole},
			});
	}
}

/* The JSON follows lines about the progress. */
static void read_log_directories(struct log_sizes *s, struct slice text)
{
	LINES_EACH(lines, text) {
		struct jr json;

		if (!slice_begins(lines.now, "{"))
			continue;
		jr_init(&json, lines.now, &s->r->inv->arena);
		jr_next(&json);
		jr_read(&json, s, {"brokers[]", .call = read_broker_sizes});
	}
}

void read_kafka_sizes(struct reader *r, const struct live_reply *replies, size_t n)
{
	struct log_sizes s = {.r = r};

	VEC_EACH(o, &r->inv->work->sources)
		if (o->kind == r->kind)
			find_rewritten_topics(&s, o->text);
	ARRAY_EACH(reply, replies, n)
		if (reply->text)
			find_whole_partitions(&s, slice_of(reply->text));
	ARRAY_EACH(reply, replies, n)
		if (reply->text)
			read_log_directories(&s, slice_of(reply->text));
	free_all(s.rewritten.slots, s.whole.slots, s.of_broker.at);
}
