/*
 * kafka - reads topics with their partitions, from kafka-topics, reassignment files and kcat.
 *
 * Each topic is a service at first. inventory_finish() then merges topics with the same parameters
 * into one service, unless --per topic is set.
 */

#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/strbuf.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/readers/kafka_sizes_p.h"
#include "import/text/key_value_pairs_p.h"
#include "import/text/last_line_p.h"
#include "import/text/lines_p.h"
#include "import/text/wrapped_lines_p.h"

/* ---- which brokers are up ---- */

static const struct unknown_form in_sync_nowhere = {
	"out-of-sync", INTERPRET_STATE, "{machines} [is|are] in sync nowhere, and may be up or down",
	.message = MSG_KAFKA_IDLE_BROKER,
	.starts_down = true,
};

/*
 * A controller can have the same number as a broker, and is on the same machine then.
 * FOUND_CONFIRMED gives the machine the name of the broker.
 */
static uint32_t kafka_broker(struct reader *r, uint64_t id, struct slice where)
{
	uint32_t machine = inv_numbered_machine(r, id, where);

	inv_set_flags(r, machine, FOUND_CONFIRMED);
	return machine;
}

/* ---- kafka-broker-api-versions ---- */

static bool begins_broker(struct slice line)
{
	return slice_find(line, " (id: ");
}

/* The text of an error can have any length. */
static bool is_whole_broker(struct slice line)
{
	const char *reply = slice_find(line, ") -> ");

	return reply && (slice_find(line, ") -> ERROR") ||
	                 slice_is(slice_trim(slice_between(reply, line.at + line.len)), ") -> ("));
}

/* Reads lines such as "HOST:PORT (id: 13 rack: hall a isFenced: false) -> (". */
static void kafka_read_brokers(struct reader *r)
{
	static const struct record_form form = {begins_broker, is_whole_broker};
	uint32_t rack_level = inv_level(r, slice_of("rack"));
	struct record_lines lines = records_of(r, &form);

	inv_lists_all_up(r);
	while (records_next(&lines)) {
		struct slice line = lines.now;
		const char *open = slice_find(line, " (id: "), *close = slice_find(line, ") -> ");
		uint64_t number;

		if (!open)
			continue;
		if (!close || close < open) {
			report_error(r, line, MSG_KAFKA_BAD_BROKER_LINE);
			continue;
		}
		struct slice details = slice_between(open, close + 1),
		             rack = slice_inside(details, " rack: ", " isFenced: "),
		             fenced = slice_inside(details, " isFenced: ", ")");
		rack = rack.at ? rack : slice_inside(details, " rack: ", ")");
		if (!slice_uint(slice_inside(details, "(id: ", " "), &number)) {
			report_error(r, line, MSG_KAFKA_BAD_BROKER_ID);
			continue;
		}
		uint32_t machine = kafka_broker(r, number, slice_between(open + strlen(" (id: "), close));
		inv_set_host(r, machine, slice_between(line.at, open));
		if (!slice_is(rack, "null"))
			inv_add_label(r, machine, rack_level, rack);
		/* it has the versions, or "ERROR: " and a reason; a broker that rejects the login is up */
		struct slice reply = slice_between(close, line.at + line.len);
		bool up = !slice_find(reply, "-> ERROR") || slice_find(reply, "Authentication") ||
		          slice_find(reply, "Authorization") || slice_find(reply, "UnsupportedVersion");
		if (up && !slice_is(fenced, "true"))
			inv_set_flags(r, machine, FOUND_UP);
	}
}

/* Returns the machine of a controller. If it is a broker, too, it keeps the broker's name. */
static uint32_t controller_machine(struct reader *r, uint64_t number, struct slice id)
{
	uint32_t machine = inv_numbered_machine(r, number, id);

	r->inv->machines.at[machine].unconfirmed_name =
		arena_printf(&r->inv->arena, "controller-%.*s", SLICE_ARGS(id));
	return machine;
}

/* ---- kafka-cluster list-endpoints ---- */

static struct slice cut_last_word(struct slice *rest)
{
	struct slice s = slice_trim(*rest);
	size_t at = s.len;

	while (at && s.at[at - 1] != ' ' && s.at[at - 1] != '\t')
		at--;
	*rest = (struct slice){s.at, at};
	return slice_from(s, at);
}

/*
 * Reads lines such as "1 k1 9092 hall a unfenced broker" and "3000 c1 9093 null controller". A
 * fenced broker is down. Only --include-fenced-brokers lists it.
 */
static void kafka_read_endpoints(struct reader *r)
{
	uint32_t rack = inv_level(r, slice_of("rack"));

	if (slice_find(r->text, " STATE ")) /* the list of controllers lacks this column */
		inv_lists_all_up(r);
	LINES_EACH(lines, r->text) {
		struct slice rest = lines.now, id, host, port, state = {0};
		uint64_t number;

		if (!slice_word(&rest, &id) || !slice_uint(id, &number) || !slice_word(&rest, &host) ||
		    !slice_word(&rest, &port))
			continue;
		struct slice type = cut_last_word(&rest);
		if (slice_is(type, "broker")) {
			state = cut_last_word(&rest);
		} else if (!slice_is(type, "controller")) {
			report_error(r, lines.now, MSG_KAFKA_BAD_ENDPOINT_TYPE);
			continue;
		}
		uint32_t machine = state.len ? kafka_broker(r, number, id) :
		                               controller_machine(r, number, id);
		inv_set_host(r, machine, host);
		if (!slice_is(slice_trim(rest), "null"))
			inv_add_label(r, machine, rack, rest);
		if (state_of_word(r, state) == SEEN_UP)
			inv_set_flags(r, machine, FOUND_UP);
	}
}

/* ---- kafka-metadata-quorum ---- */

struct quorum {
	struct reader *r;
	uint32_t shard;
	struct slice leader, voters, lag_time;
};

/* A voter is down if it hasn't fetched for so long. It fetches twice a second while it is up. */
#define MAX_SILENCE_MS 10000u
/* A voter of a live cluster has caught up if it had all entries so recently. */
#define A_MOMENT_MS 2000u
/* What it may lack if an output has no times. */
#define MAX_TRAILING_ENTRIES 250u

#define REPLICATION_COMMAND "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"

/* A controller that is a broker, too, can be up and still not follow. */
static const struct unknown_form unknown_lag = {
	"controller-lag", INTERPRET_MORE, "a controller doesn't follow its leader, and {file} doesn't show which",
	.run = REPLICATION_COMMAND,
	.message = MSG_KAFKA_CONTROLLER_BEHIND,
}, no_lag = {
	"controller-states", INTERPRET_STATE, "{file} doesn't show whether {machines} [follows|follow] the leader",
	.run = REPLICATION_COMMAND, .message = "",
};

struct kafka { VEC(uint32_t) active_controllers; };

static void release_kafka(void *memory)
{
	vec_free(&((struct kafka *)memory)->active_controllers);
}

static bool has_list_of_brokers(const struct reader *r)
{
	VEC_EACH(o, &r->inv->work->sources)
		if (o->kind == r->kind && o->lists_all_up)
			return true;
	return false;
}

/*
 * If a controller has fetched lately but its broker is missing, either the node has only just
 * stopped, or the broker is still starting.
 */
static void set_controller_states(struct reader *r)
{
	static const struct unknown_form disputed = {
		"disputed", INTERPRET_STATE, MSG_KAFKA_DISPUTED,
		.run = REPLICATION_COMMAND, .starts_down = true,
	};
	const struct kafka *kafka = inv_kind_memory(r, sizeof(*kafka));

	if (has_list_of_brokers(r))
		inv_settle(r, &in_sync_nowhere);
	VEC_EACH(machine, &kafka->active_controllers) {
		unsigned flags = r->inv->machines.at[*machine].flags;
		bool lacks_broker = (flags & FOUND_CONFIRMED) && !(flags & FOUND_UP) &&
		                    ((flags & FOUND_SUSPECT) || has_list_of_brokers(r));

		inv_set_flags(r, *machine, lacks_broker ? FOUND_DISPUTED : FOUND_UP);
		if (lacks_broker)
			inv_unknown_add_machine(r, r->text, &disputed, *machine);
	}
}

static void note_active_controller(struct reader *r, uint32_t machine)
{
	struct kafka *kafka = inv_kind_memory(r, sizeof(*kafka));

	vec_push(&kafka->active_controllers, machine);
	inv_call_at_end(r, set_controller_states);
}

/* Returns its machine, or NOTHING after an error. */
static uint32_t add_controller(struct quorum *q, struct slice id, struct slice host)
{
	uint64_t number, leader = 0;
	bool led = slice_uint(q->leader, &leader);

	if (!slice_uint(id, &number)) {
		report_error(q->r, id, MSG_KAFKA_BAD_CONTROLLER_NUMBER);
		return NOTHING;
	}
	uint32_t machine = controller_machine(q->r, number, id);
	inv_set_host(q->r, machine, host);
	inv_add_replica(q->r, q->shard, machine, ROLE_VOTER, led && number == leader ? 0 : 1);
	if (led && number == leader)
		note_active_controller(q->r, machine);
	return machine;
}

/* The status only has the lag of the slowest follower: "-1" if the leader has never heard of it. */
static void set_state_by_lag(struct quorum *q, uint32_t machine)
{
	uint64_t lag;

	if (slice_uint(q->lag_time, &lag) && lag <= MAX_SILENCE_MS) {
		note_active_controller(q->r, machine);
		return;
	}
	inv_unknown_add_machine(q->r, q->voters, &no_lag, machine);
	if (q->lag_time.len)
		inv_unknown_add_machine(q->r, q->lag_time, &unknown_lag, machine);
}

/* In a dynamic quorum, a voter is known by the directory on its disk. In a static one, it is 0. */
static void notice_directory(struct quorum *q, struct slice directory)
{
	if (directory.len && !slice_is(directory, "null") && !slice_has_only(directory, "A"))
		inv_set_parameter(q->r, q->r->inv->shards.at[q->shard].service, "kraft_version",
		                  slice_of("1"));
}

static void read_voter(struct jr *j, void *target)
{
	struct slice id = {0}, directory = {0}, endpoint = {0};

	if (j->event == JR_OBJECT)
		jr_read(j, NULL, {"id", .text = &id}, {"directoryId", .text = &directory},
		        {"endpoints[]", .text = &endpoint});
	else
		id = jr_text(j);
	uint32_t machine = add_controller(target, id, endpoint);
	if (machine != NOTHING)
		set_state_by_lag(target, machine);
	notice_directory(target, directory);
}

/*
 * Reads the value of CurrentVoters, which is JSON in a line of text: [{"id": 3000, "endpoints":
 * ["CONTROLLER://c1:9093"]}], or [3000,3001] up to Kafka 3.8.
 */
static void read_voters(struct quorum *q)
{
	struct jr json;

	jr_init(&json, q->voters, &q->r->inv->arena);
	jr_next(&json);
	jr_each(&json, read_voter, q);
	if (q->leader.at && !slice_has_only(q->leader, "0123456789")) /* "-1" */
		inv_mark_unavailable(q->r, q->shard, MAJORITY);
	if (json.fault)
		report_error(q->r, json.token, "%s", json.fault);
}

/*
 * When a voter has fetched last, and had all entries: a timestamp, "205 ms ago", or -1 for never.
 */
struct last_fetch { struct slice id, lag, time, caught_up; bool is_age; };

/* Reads the cells of a row of --replication that follow its NodeId. Returns the last one. */
static struct slice read_replication_cells(struct slice rest, struct slice *ret_directory,
                                           struct last_fetch *ret)
{
	struct slice word, last = {0};
	unsigned numbers = 0;

	while (slice_word(&rest, &word)) {
		bool is_number = slice_has_only(word, "-0123456789");

		if (!last.at && !is_number)
			*ret_directory = word;
		ret->is_age |= slice_is(word, "ago");
		numbers += is_number;
		if (is_number && numbers == 2) /* after LogEndOffset */
			ret->lag = word;
		else if (is_number && numbers == 3)
			ret->time = word;
		else if (is_number && numbers == 4)
			ret->caught_up = word;
		last = word;
	}
	return last;
}

static void finish_quorum_replication(struct reader *r)
{
	inv_settle(r, &unknown_lag);
}

/* Returns whether a time of a follower is recent. `now` is the latest time in the table. */
static bool is_recent(const struct last_fetch *fetch, struct slice time, uint64_t now,
                      uint64_t limit)
{
	uint64_t ms;

	if (!slice_uint(time, &ms))
		return false;
	return fetch->is_age ? ms <= limit : ms + limit >= now;
}

/* A busy log always has new entries, so the time counts, as in Strimzi's KafkaQuorumCheck. */
static bool is_far_behind(const struct reader *r, const struct last_fetch *fetch, uint64_t now)
{
	const uint64_t limit = r->inv->options.live ? A_MOMENT_MS : MAX_SILENCE_MS;
	uint64_t lag = 0;

	slice_uint(fetch->lag, &lag);
	return fetch->caught_up.len ? lag && !is_recent(fetch, fetch->caught_up, now, limit) :
	                              lag > MAX_TRAILING_ENTRIES;
}

static void mark_behind(struct quorum *q, uint32_t machine, struct slice lag)
{
	uint64_t entries;

	inv_mark_lagging(q->r);
	if (slice_uint(lag, &entries))
		inv_set_lag(q->r, machine, entries, "log entries");
}

/* A follower that is silent can be up as a broker. */
static void add_follower(struct quorum *q, const struct last_fetch *fetch, uint64_t now)
{
	static const struct unknown_form silent_follower = {
		.id = "followers", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "{machines} [has|have] stopped fetching from the active controller",
	};
	uint32_t machine = add_controller(q, fetch->id, (struct slice){0});

	if (!fetch->time.len) {
		inv_lacks_field(q->r, fetch->id, slice_of("LastFetchTimestamp"));
	} else if (is_recent(fetch, fetch->time, now, MAX_SILENCE_MS)) {
		note_active_controller(q->r, machine);
		if (is_far_behind(q->r, fetch, now))
			mark_behind(q, machine, fetch->lag);
	} else {
		inv_unknown_add_machine(q->r, fetch->id, &silent_follower, machine);
		inv_mark_lagging(q->r);
	}
}

/*
 * Brokers copy the controllers' log, which grows even while the cluster is idle. One with a new
 * disk has a second row for a while.
 */
static void report_cut_off_brokers(struct reader *r, const struct last_fetch *observers, size_t n,
                                   uint64_t now)
{
	CLEANUP(table_release) struct table current = {0};

	ARRAY_EACH(fetch, observers, n)
		if (!is_far_behind(r, fetch, now))
			table_add(&current, slice_hash(fetch->id), 0);
	ARRAY_EACH(fetch, observers, n) {
		struct member_report report = {.state = REPORT_CUT_OFF};
		uint64_t id;

		if (table_first(&current, slice_hash(fetch->id)) != TABLE_END ||
		    !slice_uint(fetch->id, &id))
			continue;
		report.machine = machine_named(r->inv, inv_numbered_name(r, id));
		inv_report_member(r, report);
	}
}

/*
 * Reads the table of --replication, with the columns "NodeId DirectoryId LogEndOffset ... Status".
 * Observers are brokers, which don't vote.
 */
static void read_quorum_replication(struct quorum *q)
{
	CLEANUP(vec_release) VEC(struct last_fetch) followers = {0}, observers = {0};
	uint64_t now = 0;

	LINES_EACH(lines, q->r->text) {
		struct slice rest = lines.now, directory = {0};
		struct last_fetch fetch = {0};
		uint64_t number, ms;
		if (!slice_word(&rest, &fetch.id) || !slice_uint(fetch.id, &number))
			continue;
		struct slice status = read_replication_cells(rest, &directory, &fetch);
		if (slice_uint(fetch.time, &ms) && ms > now)
			now = ms;
		if (slice_is(status, "Observer")) {
			vec_push(&observers, fetch);
			continue;
		}
		notice_directory(q, directory);
		if (slice_is(status, "Follower")) {
			vec_push(&followers, fetch);
		} else if (slice_is(status, "Leader")) {
			q->leader = fetch.id;
			add_controller(q, fetch.id, (struct slice){0});
		} else {
			report_error(q->r, fetch.id, MSG_KAFKA_BAD_QUORUM_STATUS);
		}
	}
	if (!q->leader.len)
		inv_mark_unavailable(q->r, q->shard, MAJORITY);
	VEC_EACH(fetch, &followers)
		add_follower(q, fetch, now);
	if (q->r->inv->options.live)
		report_cut_off_brokers(q->r, observers.at, observers.len, now);
	inv_call_at_end(q->r, finish_quorum_replication);
}

static void kafka_read_quorum(struct reader *r)
{
	static const struct pair_field fields[] = {
		{"LeaderId", offsetof(struct quorum, leader)},
		{"MaxFollowerLagTimeMs", offsetof(struct quorum, lag_time)},
		{"CurrentVoters", offsetof(struct quorum, voters)},
		{.key = NULL},
	};
	struct quorum q = {.r = r};

	LINES_EACH(lines, r->text)
		read_pairs(lines.now, fields, &q);
	q.shard = inv_single_shard(r, slice_of("controllers"), q.voters.at ? q.voters : r->text);
	inv_set_system(r, q.shard, "controllers");
	inv_add_dependency(r, "controllers", "freeze");
	r->inv->work->sources.at[r->source].auxiliary = true;
	if (q.voters.at)
		read_voters(&q);
	else if (!slice_find(r->text, "NodeId"))
		inv_lacks_field(r, (struct slice){r->text.at, 0}, slice_of("CurrentVoters"));
	else
		read_quorum_replication(&q);
}

/* ---- kind kafka ---- */

/* Which settings of min.insync.replicas an export has. */
enum min_insync_settings {
	MIN_INSYNC_OF_ALL,    /* those of topics and brokers; if there is none, Kafka's default of 1 */
	MIN_INSYNC_OF_TOPICS, /* only those of topics, so the brokers may have another default */
	MIN_INSYNC_ABSENT,
};

/* Whether observers replace replicas that fail. The topic's placement constraints decide. */
enum promotion { PROMOTION_UNKNOWN, PROMOTION_NEVER, PROMOTION_AUTOMATIC };

struct topic {
	uint32_t service;
	uint64_t expected, seen; /* number of different partitions */
	uint64_t in_order;       /* how many came first in the order 0, 1, 2 */
	uint64_t least_insync;   /* what a filter of its partitions shows about min_insync; or 0 */
	struct slice where;      /* its name in the line of the topic; at: NULL without one */
	bool observers;          /* some partition has them: asynchronous replicas of Confluent */
	enum promotion promotion;
	struct slice configs; /* at: NULL if its line lacks the field */
};

/* Options of kafka-topics that print only some partitions, which tells something about them. */
struct topic_filter {
	bool unavailable;     /* --unavailable-partitions: they have no leader */
	bool under, at;       /* their in-sync replicas are fewer than, or exactly, the minimum */
};

struct topics {
	struct reader *r;
	enum min_insync_settings min_insync;
	struct topic_filter filter;
	VEC(struct topic) all;
	VEC(uint32_t) of_service; /* index in `all`, or NOTHING */
	/* machines of replicas that aren't in sync, or whose partition has no leader */
	VEC(uint32_t) maybe_down;
	struct table unordered; /* the partitions that aren't `in_order`, with their topics */
	struct topic_line {
		size_t len;
		struct slice configs;
	} widest;                       /* of the topics so far */
	slice_list maybe_clipped;       /* lines of the current command: see may_hide_min_insync() */
	size_t longest;                 /* of its lines without tabs */
	bool has_eligible, has_offline; /* the line of the last partition has these fields */
	struct strbuf shard_name; /* of the last partition; reused */

	/* the current topic and partition, from JSON or from the text of kcat */
	struct slice topic, partition, leader;
	number_list replicas, in_sync;
	bool stateless; /* only `replicas` are known */
};

/*
 * The order of replicas is the order in which they become the leader, so the first one in sync
 * usually leads. A leader that comes later is moved before that one.
 */
struct leader_order {
	bool is_place_kept; /* for the leader, which has not been read yet */
	bool has_leader;    /* the leader was read */
	unsigned next, kept;
};

/* Returns the rank of the next replica of a partition. */
static unsigned next_rank(struct leader_order *order, bool in_sync, bool leads)
{
	order->has_leader |= leads;
	if (leads && order->is_place_kept)
		return order->kept;
	if (in_sync && !order->has_leader && !order->is_place_kept) {
		order->is_place_kept = true;
		order->kept = order->next++;
	}
	return order->next++;
}

static uint32_t find_or_add_topic(struct topics *t, struct slice name)
{
	uint32_t service = inv_service(t->r, name, name);

	while (t->of_service.len <= service)
		vec_push(&t->of_service, NOTHING);
	if (t->of_service.at[service] == NOTHING) {
		t->of_service.at[service] = (uint32_t)t->all.len;
		vec_push(&t->all, (struct topic){.service = service});
	}
	return t->of_service.at[service];
}

/* Counts a partition, unless its line is repeated: that would make up for one that is missing. */
static void count_partition(struct topics *t, uint32_t index, struct slice text)
{
	struct topic *topic = &t->all.at[index];
	const size_t known = t->unordered.len;
	uint64_t number = UINT64_MAX;

	if (slice_uint(text, &number) && number < topic->in_order)
		return;
	if (number == topic->seen && topic->seen == topic->in_order) {
		topic->seen = ++topic->in_order;
		return;
	}
	table_find_or_add(&t->unordered, slice_hash(text) ^ hash_mix(index), 0);
	topic->seen += t->unordered.len - known;
}

/* Adds the shard "TOPIC-PARTITION". */
static uint32_t add_partition(struct topics *t, uint32_t topic, struct slice name,
                              struct slice number)
{
	t->shard_name.len = 0;
	sb_addn(&t->shard_name, name.at, name.len);
	sb_addc(&t->shard_name, '-');
	sb_addn(&t->shard_name, number.at, number.len);
	count_partition(t, topic, number);
	return inv_add_shard(t->r, t->all.at[topic].service,
	                     (struct slice){t->shard_name.text, t->shard_name.len}, name);
}

/* ---- parameters ---- */

/*
 * Returns the length of the value at the beginning of `s`. It ends at a comma before "name=" that
 * is outside of braces.
 */
static size_t value_length(struct slice s)
{
	int depth = 0;

	for (size_t i = 0; i < s.len; i++) {
		depth += (s.at[i] == '{' || s.at[i] == '[') - (s.at[i] == '}' || s.at[i] == ']');
		if (s.at[i] != ',' || depth > 0)
			continue;
		size_t name = i + 1;
		while (name < s.len && s.at[name] != '=' && s.at[name] != ',' && s.at[name] != ':')
			name++;
		if (name > i + 1 && name < s.len && s.at[name] == '=')
			return i;
	}
	return s.len;
}

/*
 * Reads the JSON in confluent.placement.constraints. Only version 2 promotes observers, by default
 * with the policy under-min-isr.
 */
static enum promotion read_promotion(struct reader *r, struct slice constraints)
{
	struct slice version = {0}, policy = slice_of("under-min-isr");
	struct jr json;

	jr_init(&json, constraints, &r->inv->arena);
	jr_next(&json);
	jr_read(&json, NULL, {"version", .text = &version},
	        {"observerPromotionPolicy", .text = &policy});
	if (json.fault)
		return PROMOTION_UNKNOWN;
	if (slice_is(version, "1") || slice_is(policy, "leader-is-observer"))
		return PROMOTION_NEVER;
	if (slice_is(version, "2") && slice_is_any(policy, "under-min-isr|under-replicated"))
		return PROMOTION_AUTOMATIC;
	return PROMOTION_UNKNOWN;
}

static void read_configs(struct reader *r, struct topic *topic, struct slice configs)
{
	while (configs.len) {
		struct slice one = {configs.at, value_length(configs)};
		const char *equals = memchr(one.at, '=', one.len);
		size_t passed = one.len + (one.len < configs.len);
		configs = slice_from(configs, passed);
		if (!equals)
			continue;
		char *name = arena_strndup(&r->inv->arena, one.at, (size_t)(equals - one.at));
		const char *parameter = kind_subtext(r, "parameters", name);
		struct slice value = slice_trim(slice_between(equals + 1, one.at + one.len));
		uint64_t number;
		if (!strcmp(name, "confluent.placement.constraints"))
			topic->promotion = read_promotion(r, value);
		if (!parameter || slice_is(value, "false")) /* false is the default */
			continue;
		if (strcmp(parameter, "min_insync") != 0 ?
		    slice_is(value, "true") :
		    slice_uint(value, &number) && number >= 1 && number <= MAX_REPLICAS)
			inv_set_parameter(r, topic->service, parameter, value);
		else
			report_error(r, value, MSG_KAFKA_BAD_VALUE, name, SLICE_ARGS(value));
	}
}

/*
 * Returns whether settings end in a piece that is neither "name=value" nor an item of a list, as in
 * "cleanup.policy=compact,delete" or "leader.replication.throttled.replicas=0:1,1:2".
 */
static bool are_configs_cut(struct slice configs)
{
	const struct slice last = slice_trim(slice_after_last(configs, ','));
	const struct slice policy = slice_after(last, "cleanup.policy=");

	if (has_open_bracket(configs))
		return true;
	if (policy.len)
		return !slice_is_any(policy, "compact|delete");
	return configs.len && !slice_find(last, "=") && !slice_find(last, "}") &&
	       !slice_is_any(last, "compact|delete") && !slice_has_only(last, "0123456789:");
}

/*
 * A line can also be clipped inside of a value. It then comes from a screen, which has no tabs, and
 * is as wide as terminals usually are, or as another line with more of the same settings.
 */
static bool may_hide_min_insync(struct topics *t, struct slice line, struct slice configs)
{
	const struct slice other = t->widest.configs,
					   shorter = other.len < configs.len ? other : configs;
	const bool is_as_wide = line.len == t->widest.len && other.len != configs.len && shorter.len &&
	                        !memcmp(other.at, configs.at, shorter.len);
	const bool fills_screen = line.len == 80 || line.len == 100 || line.len == 120 ||
	                          line.len == 132 || line.len == 160;

	if (line.len > t->widest.len)
		t->widest = (struct topic_line){line.len, configs};
	return (is_as_wide || fills_screen) && !slice_find(line, "\t") &&
	       !slice_find(is_as_wide ? shorter : configs, "min.insync.replicas=");
}

/* Ends the output of a command. A longer line in it shows that the screen was wider. */
static void report_clipped_lines(struct topics *t)
{
	VEC_EACH(line, &t->maybe_clipped)
		if (line->len >= t->longest)
			inv_cut_line(t->r, *line);
	vec_free(&t->maybe_clipped);
	t->longest = 0;
}

static const char *find_setting(const struct found_service *s, const char *key)
{
	VEC_EACH(setting, &s->settings)
		if (!strcmp(setting->key, key))
			return setting->value;
	return NULL;
}

#define DESCRIBE_COMMAND "kafka-topics.sh --bootstrap-server HOST:9092 --describe"

/*
 * For a topic without min.insync.replicas. An export with the brokers' settings would show any
 * other value than 1. A placement file that refers to the export sets its own.
 */
static void suspect_min_insync(struct topics *t, const struct topic *topic)
{
	static const struct unknown_form no_parameters = {
		"min-insync", INTERPRET_VALUE, "{file} lacks min.insync.replicas, which is usually 2",
		.run = DESCRIBE_COMMAND,
		.message = MSG_KAFKA_NO_PARAMETERS,
	}, no_default = {
		"min-insync", INTERPRET_VALUE, "{file} lacks the brokers' min.insync.replicas, which is usually 2",
		.run = DESCRIBE_COMMAND,
		.message = MSG_KAFKA_NO_MIN_INSYNC,
	};

	if (t->r->inv->options.in_file || (topic->configs.at && t->min_insync == MIN_INSYNC_OF_ALL))
		return;
	inv_add_unknown_value(t->r, topic->where, topic->configs.at ? &no_default : &no_parameters,
	                      topic->service, "min_insync", "2");
}

/* Chooses the system for a topic whose observers can be promoted. */
static void set_observer_system(struct reader *r, const struct topic *topic)
{
	static const struct unknown_form no_policy = {
		"observers", INTERPRET_VALUE, MSG_KAFKA_NO_POLICY,
		.run = DESCRIBE_COMMAND,
	};
	struct found_service *s = &r->inv->services.at[topic->service];

	s->system = kind_text(r, "observers");
	if (!find_setting(s, "min_insync")) /* this system has another default than the brokers */
		inv_set_parameter(r, topic->service, "min_insync", slice_of("1"));
	if (topic->promotion == PROMOTION_UNKNOWN)
		inv_add_unknown_value(r, topic->where, &no_policy, topic->service, "failover", "none");
}

static void finish_topics(struct topics *t)
{
	struct reader *r = t->r;

	VEC_EACH(topic, &t->all) {
		struct found_service *s = &r->inv->services.at[topic->service];

		/* its own line is missing, because a filter by this parameter printed its partitions */
		if (!topic->where.at && topic->least_insync)
			inv_set_parameter(r, topic->service, "min_insync",
			                  inv_printf(r, "%llu", (unsigned long long)topic->least_insync));
		const char *min = find_setting(s, "min_insync"),
		           *unclean = find_setting(s, "unclean_leader_election");
		if (!min)
			suspect_min_insync(t, topic);
		if (topic->observers && topic->promotion != PROMOTION_NEVER)
			set_observer_system(r, topic);
		/* the service for all topics with the same parameters, such as "kafka-min2" */
		s->merge_into = arena_printf(&r->inv->arena, "%s%s%s%s", s->system, min ? "-min" : "",
		                             min ? min : "",
		                             unclean && !strcmp(unclean, "true") ? "-unclean" : "");
		if (min)
			s->comment = arena_printf(&r->inv->arena, "topics with min.insync.replicas=%s", min);
	}
	free_all(t->all.at, t->of_service.at, t->maybe_down.at, t->shard_name.text, t->replicas.at,
	         t->in_sync.at, t->unordered.slots);
}

/* ---- kafka-topics --describe ---- */

struct described { /* the values of a line */
	struct slice topic, partition, leader, replicas, isr, adding, observers, live_observers, count,
		factor, configs, eligible, offline, other;
};
#define FIELD(key, name) {key, offsetof(struct described, name)}
static const struct pair_field describe_fields[] = {
	FIELD("Topic", topic), FIELD("Partition", partition), FIELD("Leader", leader),
	FIELD("Replicas", replicas),
	FIELD("Isr", isr), FIELD("Observers", observers), FIELD("LiveObservers", live_observers),
	FIELD("Adding Replicas", adding), FIELD("PartitionCount", count), FIELD("Configs", configs),
	FIELD("Elr", eligible), FIELD("Offline", offline),
	/* only for whole lines: values must end before these keys if tabs were replaced by spaces */
	FIELD("TopicId", other), FIELD("ReplicationFactor", factor), FIELD("Removing Replicas", other),
	FIELD("LastKnownElr", other), FIELD("MarkedForDeletion", other),
	{.key = NULL},
};

static bool has_id(struct slice ids, uint64_t id)
{
	struct slice one;
	uint64_t other;

	while (ids.len && slice_cut(&ids, ',', &one))
		if (slice_uint(slice_trim(one), &other) && other == id)
			return true;
	return false;
}

/*
 * Like slice_cut(), for a number before the next comma. After the last one, `rest->at` is the end
 * of the text. Returns false, and changes nothing, if anything else is there.
 */
static bool cut_id(struct slice *rest, uint64_t *ret)
{
	const char *at = rest->at, *end = at + rest->len;
	uint64_t value = 0;

	while (at < end && ascii_is_digit(*at) && value < UINT64_MAX / 16)
		value = value * 10 + (uint64_t)(*at++ - '0');
	if (at == rest->at || (at < end && *at != ','))
		return false;
	*rest = slice_between(at + (at < end), end);
	*ret = value;
	return true;
}

/*
 * Reads the next broker ID of a list, and sets *ret_where to its position. Reports an error and
 * returns false if it is not a number.
 */
static bool next_broker_id(struct reader *r, struct slice *ids, uint64_t *ret,
                           struct slice *ret_where)
{
	*ret_where = *ids;
	if (cut_id(ids, ret)) {
		ret_where->len = (size_t)(ids->at - ret_where->at) - (ids->at[-1] == ',');
		return true;
	}
	slice_cut(ids, ',', ret_where);
	*ret_where = slice_trim(*ret_where);
	if (slice_uint(*ret_where, ret))
		return true;
	report_error(r, *ret_where, MSG_KAFKA_BAD_BROKER_NUMBER, SLICE_ARGS(*ret_where));
	return false;
}

static void note_eligible_leaders(struct reader *r, struct slice eligible)
{
	struct slice rest = eligible;
	uint64_t id;

	if (rest.len && cut_id(&rest, &id)) /* it can be "N/A" */
		count_note(r, eligible, NOTE_SKIPPED, MSG_KAFKA_ELIGIBLE_LEADERS);
}

/*
 * Returns the least min.insync.replicas with which a filter prints a partition, or 0. Without a
 * leader, it counts as under any minimum, and Isr keeps its last member whatever the setting is.
 */
static uint64_t least_min_insync(struct topic_filter filter, uint64_t in_sync, bool has_leader)
{
	if (filter.under)
		return has_leader ? in_sync + 1 : 0;
	return filter.at && (has_leader || in_sync > 1) ? in_sync : 0;
}

/* Adds what a partition shows about its topic: observers, and min.insync.replicas. */
static void update_topic(const struct topics *t, struct topic *topic, const struct described *d,
                         bool has_leader)
{
	const uint64_t in_sync = d->isr.len ? slice_count(d->isr, ',') + 1 : 0;
	const uint64_t least = least_min_insync(t->filter, in_sync, has_leader);

	topic->observers |= d->observers.len || d->live_observers.len;
	topic->least_insync = MAX(topic->least_insync, least);
}

/* A partition of kafka-topics whose replicas are being added. */
struct described_partition {
	const struct described *d;
	uint32_t topic, shard;
	uint64_t leader;
	bool has_leader, all_in_sync;
	struct leader_order order;
};

/* An observer that is in sync has been promoted. */
static enum role role_of_kafka_replica(const struct topic *topic, const struct described *d,
                                       uint64_t id, bool in_sync)
{
	if (in_sync || !(has_id(d->observers, id) || has_id(d->live_observers, id)))
		return ROLE_VOTER;
	return topic->promotion == PROMOTION_NEVER ? ROLE_LEARNER : ROLE_STANDBY;
}

/* Only Confluent's tool lists the replicas that are offline, or the observers that aren't. */
static bool is_listed_as_online(const struct described *d, uint64_t id)
{
	return has_id(d->live_observers, id) || (d->offline.at && !has_id(d->offline, id));
}

/* A replica that is being added doesn't belong to the partition until it is in sync. */
static void add_described_replica(struct topics *t, struct described_partition *p, uint64_t id,
                                  struct slice where)
{
	const struct described *d = p->d;
	uint32_t machine = kafka_broker(t->r, id, where);
	bool leads = p->has_leader && p->leader == id;
	bool in_sync = p->all_in_sync || has_id(d->isr, id) ||
	               (!p->has_leader && has_id(d->eligible, id));
	enum role role = role_of_kafka_replica(&t->all.at[p->topic], d, id, in_sync);

	/* without a leader, Isr still has the last replicas in sync, even if they are down */
	if (leads || (p->has_leader && in_sync) || is_listed_as_online(d, id))
		inv_set_flags(t->r, machine, FOUND_UP);
	if (!in_sync && has_id(d->adding, id)) {
		count_note(t->r, where, NOTE_SKIPPED, MSG_KAFKA_REPLICAS_BEING_ADDED);
		return;
	}
	if (!p->has_leader || !in_sync)
		vec_push(&t->maybe_down, machine);
	inv_add_replica(t->r, p->shard, machine, role,
	                next_rank(&p->order, in_sync && p->has_leader, leads));
	if (role == ROLE_VOTER ? !in_sync : has_id(d->offline, id))
		inv_mark_lagging(t->r);
}

/* Returns whether a line ends inside of a list of brokers, or of the key that follows one. */
static bool is_partition_cut(const struct described *d, struct slice line)
{
	const struct slice text = slice_trim(line);
	const struct slice last = slice_after_last(slice_after_last(text, '\t'), ' ');

	if (text.at[text.len - 1] == ',' || (d->eligible.at && !slice_find(text, "LastKnownElr:")))
		return true;
	for (const struct pair_field *f = describe_fields; f->key; f++)
		if (last.len <= strlen(f->key) && !memcmp(last.at, f->key, last.len))
			return true;
	return false;
}

/* Fields such as "Adding Replicas" are only in some lines, but these two are in all or in none. */
static void check_partition_fields(struct topics *t, const struct described *d, struct slice line)
{
	const bool lacks_field = (t->has_eligible && !d->eligible.at) ||
	                         (t->has_offline && !d->offline.at);

	if (is_partition_cut(d, line))
		inv_cut_line(t->r, line);
	else
		inv_judge_last_line(t->r, line, lacks_field ? LINE_CUT : LINE_WHOLE);
	t->has_eligible = d->eligible.at;
	t->has_offline = d->offline.at;
}

static void read_partition(struct topics *t, const struct described *d, struct slice line)
{
	struct described_partition p = {
		.d = d, .topic = find_or_add_topic(t, d->topic),
		.all_in_sync = slice_equal(d->isr, d->replicas), /* the usual case */
	};
	struct slice replicas = d->replicas, where;
	uint64_t id;

	p.shard = add_partition(t, p.topic, d->topic, d->partition);
	p.has_leader = !t->filter.unavailable && slice_uint(d->leader, &p.leader);
	update_topic(t, &t->all.at[p.topic], d, p.has_leader);
	check_partition_fields(t, d, line);
	if (p.has_leader)
		note_eligible_leaders(t->r, d->eligible);
	else if (t->filter.unavailable || slice_is_any(d->leader, "none|-1"))
		inv_mark_unavailable(t->r, p.shard, 1);
	else
		inv_lacks_field(t->r, d->topic, slice_of("Leader"));
	while (replicas.len)
		if (next_broker_id(t->r, &replicas, &id, &where))
			add_described_replica(t, &p, id, where);
}

static void read_topic(struct topics *t, const struct described *d, struct slice line)
{
	uint32_t number = find_or_add_topic(t, d->topic);
	struct topic *topic = &t->all.at[number];
	uint64_t partitions;

	if (topic->where.at && !slice_equal(topic->configs, d->configs))
		report_repeated(t->r->inv, locate_text(&t->r->locator, topic->where),
		                locate_text(&t->r->locator, d->topic), inv_copy_text(t->r, d->topic),
		                "has other settings in each");
	topic->where = d->topic;
	topic->configs = d->configs;
	if (slice_uint(d->count, &partitions))
		topic->expected = MAX(topic->expected, partitions);
	if (!d->configs.at || are_configs_cut(d->configs))
		inv_cut_line(t->r, line);
	else if (may_hide_min_insync(t, line, d->configs))
		vec_push(&t->maybe_clipped, line);
	read_configs(t->r, topic, d->configs);
}

static void read_command_line(struct topics *t, struct slice line)
{
	if (slice_find(line, "--describe"))
		report_clipped_lines(t);
	if (slice_find(line, "--zookeeper "))
		t->min_insync = MIN_INSYNC_OF_TOPICS;
	t->filter.unavailable |= slice_find(line, "--unavailable-partitions") != NULL;
	t->filter.under |= slice_find(line, "--under-min-isr-partitions") != NULL;
	t->filter.at |= slice_find(line, "--at-min-isr-partitions") != NULL;
}

static bool begins_topic_line(struct slice line)
{
	return slice_begins(slice_trim(line), "Topic:");
}

static bool are_ids(struct slice list)
{
	return !list.len || slice_is(list, "N/A") || slice_has_only(list, "0123456789, ");
}

static bool is_whole_topic_line(struct slice line)
{
	struct described d = {0};
	uint64_t number;

	if (!read_pairs(line, describe_fields, &d) || !d.topic.len)
		return false;
	if (d.count.at)
		return slice_uint(d.count, &number) && slice_uint(d.factor, &number) && d.configs.at &&
		       !slice_find(d.configs, " ");
	return slice_uint(d.partition, &number) && d.leader.len && d.replicas.len && d.isr.at &&
	       (slice_is(d.leader, "none") || slice_has_only(d.leader, "-0123456789")) &&
	       are_ids(d.replicas) && are_ids(d.isr) && are_ids(d.adding) && are_ids(d.observers) &&
	       are_ids(d.live_observers) && are_ids(d.eligible) && are_ids(d.offline) &&
	       are_ids(d.other);
}

/*
 * Reports topics without all of their partitions. Returns false if a topic has no line of its own,
 * as in filtered output.
 */
static bool check_topics_complete(const struct topics *t)
{
	static const struct unknown_form filtered = {
		"partitions",
		INTERPRET_MORE,
		"{file} has only some partitions",
		.run = DESCRIBE_COMMAND,
		.message = MSG_KAFKA_FILTERED_PARTITIONS,
		.lacks_only_rows = true,
	};
	bool complete = true;

	VEC_EACH(topic, &t->all) {
		complete &= topic->where.at != NULL;
		if (!topic->where.at)
			inv_add_unknown(t->r, t->r->text, &filtered);
		else if (topic->seen < topic->expected)
			report_truncated(t->r, topic->where, MSG_KAFKA_PARTITIONS_MISSING,
			                 t->r->inv->services.at[topic->service].name,
			                 (unsigned long long)topic->expected, (unsigned long long)topic->seen);
	}
	return complete;
}

static void read_describe(struct reader *r)
{
	static const struct record_form form = {begins_topic_line, is_whole_topic_line};
	struct topics t = {.r = r};
	struct record_lines lines = records_of(r, &form);

	/* the line above the output can be a prompt with the command line */
	struct slice before = slice_between(r->locator.text, r->text.at);
	read_command_line(&t, slice_after_last(slice_strip_end(before, " \t\r\n"), '\n'));
	while (records_next(&lines)) {
		struct described d = {0};
		bool known = lines.now.len && read_pairs(lines.now, describe_fields, &d) && d.topic.len;

		/*
		 * kafka-topics prints the brokers' settings since 2.4, except with --zookeeper, which 3.0
		 * removed. Up to 2.3, "Topic:orders" had no space after the colon.
		 */
		if (known && d.count.at && d.topic.at[-1] == ':')
			t.min_insync = MIN_INSYNC_OF_TOPICS;
		if (known && lines.now.len > t.longest && !slice_find(lines.now, "\t"))
			t.longest = lines.now.len;
		if (known && d.count.at)
			read_topic(&t, &d, lines.now);
		else if (known && d.partition.len && d.replicas.len && d.isr.at)
			read_partition(&t, &d, lines.now);
		else if (!known && d.isr.at)
			report_error(r, lines.line, MSG_KAFKA_WRAPPED_LINE);
		else if (!known) /* a command line without a prompt is a line of the output */
			read_command_line(&t, lines.now);
		else if (lines.line.at + lines.line.len == r->text.at + r->text.len)
			report_truncated(r, lines.line, MSG_KAFKA_LAST_LINE_CUT);
		else
			report_error(r, lines.line, MSG_KAFKA_BAD_PARTITION);
	}
	report_clipped_lines(&t);
	bool lacks_all = t.all.len;
	VEC_EACH(topic, &t.all)
		lacks_all &= !topic->seen && topic->expected;
	if (lacks_all) {
		report_error(r, t.all.at[0].where, MSG_KAFKA_NO_PARTITIONS);
	} else if (check_topics_complete(&t)) {
		/* a broker that leads or is in sync under a leader has FOUND_UP, too, and counts as up */
		VEC_EACH(machine, &t.maybe_down)
			if (!(r->inv->machines.at[*machine].flags & (FOUND_UP | FOUND_SUSPECT)))
				inv_unknown_add_seen_machine(r, &in_sync_nowhere, *machine);
	}
	finish_topics(&t);
}

/* ---- reassignment files ---- */

/* Adds the current partition, and clears all but its topic. */
static void add_listed_partition(struct topics *t, struct slice where)
{
	struct reader *r = t->r;
	uint32_t shard = add_partition(t, find_or_add_topic(t, t->topic), t->topic, t->partition);
	uint64_t leader = 0;
	bool led = slice_uint(t->leader, &leader);
	struct leader_order order = {0};

	if (!led && !t->stateless)
		inv_mark_unavailable(r, shard, 1);
	VEC_EACH(id, &t->replicas) {
		uint32_t machine = kafka_broker(r, *id, where);
		bool in_sync = t->stateless;
		VEC_EACH(other, &t->in_sync)
			in_sync |= *other == *id;
		if (in_sync && led)
			inv_set_flags(r, machine, FOUND_UP);
		inv_add_replica(r, shard, machine, ROLE_VOTER,
		                next_rank(&order, in_sync && led, led && *id == leader));
		if (!in_sync)
			inv_mark_lagging(r);
	}
	vec_clear(&t->replicas);
	vec_clear(&t->in_sync);
	t->partition = t->leader = (struct slice){0};
}

static void read_replica_id(struct jr *j, void *target)
{
	struct slice where = j->token;
	uint64_t id;

	if (slice_uint(jr_text(j), &id))
		vec_push(&((struct topics *)target)->replicas, id);
	else
		jr_fail(j, where, "the number of a broker is expected");
}

static void read_assignment(struct jr *j, void *target)
{
	struct topics *t = target;
	struct slice where = j->token;

	t->topic = (struct slice){0};
	jr_read(j, t, {"topic", .text = &t->topic}, {"partition", .text = &t->partition},
	        {"replicas[]", .call = read_replica_id});
	if (t->topic.len && t->partition.len)
		add_listed_partition(t, where);
	else
		jr_fail(j, where, "a partition must have 'topic' and 'partition'");
}

/*
 * Returns whether a document should be skipped. --generate prints the current assignment and a
 * plan. The plan is used only with --proposed.
 */
static bool is_unwanted_document(const struct reader *r)
{
	static const char current[] = "Current partition replica assignment",
	                  plan[] = "Proposed partition reassignment";
	struct slice all = slice_between(r->locator.text, r->locator.end);
	struct slice before = slice_between(r->locator.text, r->text.at);
	const char *current_heading = slice_find(all, current), *plan_heading = slice_find(all, plan);

	if (!current_heading || !plan_heading)
		return false;
	/* the plan is printed second */
	bool proposed = slice_find(before, plan) && plan_heading > current_heading;
	return proposed != r->inv->options.proposed;
}

static void read_reassignment(struct reader *r)
{
	struct topics t = {.r = r, .min_insync = MIN_INSYNC_ABSENT, .stateless = true};

	inv_lacks_states(r);
	if (is_unwanted_document(r))
		return;
	read_json(r, &t, {"partitions[]", .call = read_assignment});
	finish_topics(&t);
}

/* ---- kcat -L -J ---- */

static void add_kcat_broker(struct reader *r, uint64_t id, struct slice host, struct slice where)
{
	uint32_t machine = kafka_broker(r, id, where);

	inv_set_host(r, machine, host);
	inv_set_flags(r, machine, FOUND_UP);
}

static void read_kcat_broker(struct jr *j, void *target)
{
	const struct topics *t = target;
	struct slice where = j->token, name = {0};
	uint64_t id = 0;

	jr_read(j, NULL, {"id", .number = &id}, {"name", .text = &name});
	add_kcat_broker(t->r, id, name, where);
}

static void read_kcat_partition(struct jr *j, void *target)
{
	struct topics *t = target;
	struct slice where = j->token;

	jr_read(j, NULL, {"partition", .text = &t->partition}, {"leader", .text = &t->leader},
	        {"replicas[].id", .numbers = &t->replicas}, {"isrs[].id", .numbers = &t->in_sync});
	if (t->topic.len && t->partition.len)
		add_listed_partition(t, where);
	else
		jr_fail(j, where, "a partition without its topic's name, or without its number");
}

static void read_kcat_topic(struct jr *j, void *target)
{
	struct topics *t = target;

	t->topic = json_text_at(t->r, j->token.at, "topic");
	jr_read(j, t, {"partitions[]", .call = read_kcat_partition});
}

static void read_kcat(struct reader *r)
{
	struct topics t = {.r = r, .min_insync = MIN_INSYNC_ABSENT};

	inv_lists_all_up(r);
	read_json(r, &t, {"brokers[]", .call = read_kcat_broker},
	          {"topics[]", .call = read_kcat_topic});
	finish_topics(&t);
}

/* ---- kcat -L ---- */

/*
 * Removes the text before `separator` and the separator from `rest`. Returns the text, or an empty
 * slice if there is no separator.
 */
static struct slice cut_before_text(struct slice *rest, const char *separator)
{
	struct slice before = slice_before(*rest, separator), after = slice_after(*rest, separator);

	if (!after.at)
		return after;
	*rest = after;
	return before;
}

static void read_ids(struct topics *t, struct slice ids, number_list *ret)
{
	struct slice where;
	uint64_t id;

	while (ids.len && next_broker_id(t->r, &ids, &id, &where))
		vec_push(ret, id);
}

static bool begins_kcat(struct slice line)
{
	line = slice_trim(line);
	return slice_begins(line, "broker ") || slice_begins(line, "topic ") ||
	       slice_begins(line, "partition ") || slice_begins(line, "Metadata ");
}

/* Only lines of partitions are long enough to be wrapped. */
static bool is_whole_kcat(struct slice line)
{
	struct slice in_sync = slice_after(line, ", isrs:");

	return in_sync.at && slice_begins(slice_trim(line), "partition ") &&
	       are_ids(slice_trim(in_sync));
}

/* Reads "broker 2 at k2:9092 (controller)", without the first word. Returns the broker's number. */
static uint64_t read_kcat_broker_line(struct reader *r, struct slice line)
{
	struct slice rest = line, id = cut_before_text(&rest, " at "), host;
	uint64_t number = 0;

	if (id.len && slice_uint(id, &number) && slice_word(&rest, &host))
		add_kcat_broker(r, number, host, id);
	else
		report_error(r, line, MSG_KAFKA_BAD_BROKER);
	return number;
}

/* Reads 'topic "orders" with 2 partitions:', without the first word. */
static void read_kcat_topic_line(struct topics *t, struct slice line)
{
	struct slice rest = line, count;

	cut_before_text(&rest, "\"");
	t->topic = cut_before_text(&rest, "\" with ");
	if (!t->topic.len) {
		report_error(t->r, line, MSG_KAFKA_UNQUOTED_TOPIC);
		return;
	}
	uint32_t number = find_or_add_topic(t, t->topic);
	struct topic *topic = &t->all.at[number];
	topic->where = t->topic;
	if (slice_word(&rest, &count))
		slice_uint(count, &topic->expected);
	if (slice_is(slice_after(rest, "Broker: "), "Unknown topic or partition"))
		inv_judge_last_line(t->r, line, LINE_ENDED);
}

/*
 * Reads "partition 0, leader 2, replicas: 2,3,1, isrs: 2,3", without the first word. An error such
 * as ", Broker: Leader not available" can follow.
 */
static void read_kcat_partition_line(struct topics *t, struct slice line)
{
	struct slice rest = line, replicas, in_sync;

	t->partition = cut_before_text(&rest, ", leader ");
	t->leader = cut_before_text(&rest, ", replicas: ");
	replicas = cut_before_text(&rest, ", isrs:");
	if (!t->topic.len || !t->partition.len || !replicas.at) {
		report_error(t->r, line, MSG_KAFKA_BAD_KCAT_PARTITION);
		return;
	}
	inv_judge_last_line(t->r, line, line.at[line.len - 1] == ',' ? LINE_CUT : LINE_WHOLE);
	slice_word(&rest, &in_sync);
	if (in_sync.len && in_sync.at[in_sync.len - 1] == ',')
		in_sync.len--;
	read_ids(t, replicas, &t->replicas);
	read_ids(t, in_sync, &t->in_sync);
	add_listed_partition(t, line);
}

static void read_kcat_text(struct reader *r)
{
	struct topics t = {.r = r, .min_insync = MIN_INSYNC_ABSENT};
	static const struct record_form form = {begins_kcat, is_whole_kcat};
	struct record_lines lines = records_of(r, &form);
	CLEANUP(table_release) struct table brokers = {0};
	uint64_t all_brokers = 0, all_topics = 0;

	while (records_next(&lines)) {
		struct slice line = slice_trim(lines.now), rest = line, word;
		if (!slice_word(&rest, &word))
			continue;
		rest = slice_trim(rest);
		if (slice_is(rest, "brokers:"))
			slice_uint(word, &all_brokers);
		else if (slice_is(rest, "topics:"))
			slice_uint(word, &all_topics);
		else if (slice_is(word, "broker"))
			table_find_or_add(&brokers, read_kcat_broker_line(r, rest), 0);
		else if (slice_is(word, "topic"))
			read_kcat_topic_line(&t, rest);
		else if (slice_is(word, "partition"))
			read_kcat_partition_line(&t, rest);
		else if (slice_is(word, "Metadata"))
			inv_lists_all_up(r);
	}
	inv_check_count(r, r->text, "brokers", all_brokers, brokers.len);
	inv_check_count(r, r->text, "topics", all_topics, t.all.len);
	check_topics_complete(&t);
	finish_topics(&t);
}

static const struct export_shape kafka_shapes[] = {
	{.name = "describe", .read = read_describe,
	 .marks = {"Topic:*Partition:*Replicas:*Isr:", "Topic:*PartitionCount:"}},
	{.name = "reassignment", .form = FORM_JSON, .read = read_reassignment,
	 .marks = {"partitions[].topic partitions[].partition partitions[].replicas"}},
	{.name = "kcat", .form = FORM_JSON, .read = read_kcat,
	 .marks = {"originating_broker brokers[].id", "controllerid brokers[].id"}},
	{.name = "metadata", .read = read_kcat_text,
	 .marks = {"^Metadata for *(from broker ", "^partition *, leader *, replicas: *, isrs:"}},
	{.name = "brokers", .read = kafka_read_brokers, .marks = {"(id: *rack: *) -> "}},
	{.name = "endpoints", .read = kafka_read_endpoints, .marks = {"^ID*HOST*PORT*RACK*ENDPOINT_TYPE"}},
	{.name = "quorum", .read = kafka_read_quorum,
	 .marks = {"^ClusterId:", "^CurrentVoters:", "^NodeId*LogEndOffset*Status"}},
	{.name = "broker", .form = FORM_JSON, .marks = {"endpoints[] listener_security_protocol_map"}},
	{.name = "clients", .marks = {"^PARTITION*LEADER*EPOCH*REPLICAS", "^Topic | Partition | Leader | Replicas"}},
	{.name = "partial", .form = FORM_JSON, .marks = {"brokers[].logDirs[].partitions"}},
	{.name = "partial", .marks = {"^GROUP*TOPIC*PARTITION*CURRENT-OFFSET",
	                              "^Status of partition reassignment:",
	                              "^Current partition reassignments:"}},
	{.name = NULL},
};
const struct kind kafka_kind = {
	.name = "kafka",
	.shapes = kafka_shapes,
	.read_replies = read_kafka_sizes,
	.release = release_kafka,
};
