/*
 * positions - decides which members have caught up, from their positions in the log.
 *
 * A member that was asked twice has caught up if it has now applied what the most advanced member
 * had the first time. That holds for any rate and size of writes. A single sample, such as a saved
 * export, proves less, so there a member may lack the `tolerance` of its kind.
 *
 * On an idle cluster, a member that is cut off or paused has the same position as the others. So
 * its state and its last contact with the leader count, too.
 */
#include <inttypes.h>
#include <stdlib.h>

#include "base/amount.h"
#include "import/inventory/inventory_p.h"
#include "import/member_reports_p.h"

/* The keys under `log` and `idle` of a kind. */
struct log_rules {
	const char *unit;
	uint64_t tolerance;
	uint64_t drift;  /* the tolerance toward a member whose position was read later */
	bool has_epochs; /* in the upper 32 bits; the lower ones begin again in each */
	uint64_t pings;  /* how far a position can move between two samples without a write */
	double silence;  /* seconds without contact after which a member is cut off; or 0 */
};

/* A replica with one report about it. */
struct reported_replica {
	struct found_replica *replica;
	const struct member_report *report;
};
typedef VEC(struct reported_replica) reported_list;

struct compared_log {
	struct inventory *inv;
	const struct found_shard *shard;
	struct log_rules rules;
	reported_list twice, once; /* by how often their positions were read */
};

static uint64_t limit_of_kind(const struct kind *kind, const char *key)
{
	const char *text = text_of_kind(kind->name, "log", key);

	return text ? strtoull(text, NULL, 10) : UINT64_MAX;
}

static struct log_rules rules_of_kind(const struct kind *kind)
{
	const char *silence = text_of_kind(kind->name, "idle", "silence");
	const char *pings = text_of_kind(kind->name, "idle", "pings");

	return (struct log_rules){
		.silence = silence ? strtod(silence, NULL) : 0,
		.pings = pings ? strtoull(pings, NULL, 10) : 0,
		.unit = text_of_kind(kind->name, "log", "unit"),
		.tolerance = limit_of_kind(kind, "tolerance"),
		.drift = limit_of_kind(kind, "drift"),
		.has_epochs = text_of_kind(kind->name, "log", "epochs") != NULL,
	};
}

static uint64_t end_of_log(const struct log_position *p)
{
	return MAX(p->applied, p->end);
}

/* Across epochs, only the entries of the last one can be counted. A new one has none. */
static uint64_t lag_behind(const struct log_rules *rules, uint64_t own, uint64_t target)
{
	if (own >= target)
		return 0;
	if (rules->has_epochs && own >> 32 != target >> 32)
		return target & UINT32_MAX;
	return target - own;
}

static const char *lag_text(struct arena *a, const char *unit, uint64_t lag)
{
	char size[32];

	if (!unit)
		return NULL;
	if (!strcmp(unit, "bytes"))
		return arena_strdup(a, size_text((double)lag, size));
	const struct slice word = lag == 1 ? slice_before(slice_of(unit), "|") :
	                                     slice_after(slice_of(unit), "|");

	return arena_printf(a, "%" PRIu64 " %.*s", lag, SLICE_ARGS(word));
}

/* Only it writes the log, so another member can't be ahead of it for longer than a sample takes. */
static bool is_only_voter(const struct compared_log *log, const struct found_replica *replica)
{
	const struct inventory *inv = log->inv;
	const uint32_t end = end_of_replicas(inv, (size_t)(log->shard - inv->shards.at));

	if (replica->role != ROLE_VOTER)
		return false;
	for (uint32_t i = log->shard->first; i < end; i++)
		if (&inv->replicas.at[i] != replica && inv->replicas.at[i].role == ROLE_VOTER)
			return false;
	return true;
}

static void mark_behind(const struct compared_log *log, struct found_replica *replica, uint64_t lag)
{
	if (is_only_voter(log, replica))
		return;
	replica->lagging = true;
	replica->stalls = true;
	log->inv->machines.at[replica->machine].lag = lag_text(&log->inv->arena, log->rules.unit, lag);
}

/* ---- two samples ---- */

static uint64_t key_of_sample(const struct compared_log *log, const struct found_replica *replica)
{
	const struct inventory *inv = log->inv;
	uint64_t key = hash_text(0, inv->services.at[log->shard->service].name);

	key = hash_text(key, log->shard->name);
	return hash_text(key, inv->machines.at[replica->machine].name);
}

/* Returns what a member said in the earlier sample, or else what it says now. */
static struct log_sample earlier_sample(const struct compared_log *log,
                                        const struct reported_replica *one)
{
	const struct log_position *now = &one->report->position;

	if (has_two_samples(log->inv)) {
		const struct inventory_work *w = log->inv->options.live->earlier_sample->work;

		TABLE_EACH(at, &w->sample_index, key_of_sample(log, one->replica))
			return w->samples.at[table_value(&w->sample_index, at)];
	}
	return (struct log_sample){.end = end_of_log(now)};
}

static uint64_t earlier_end(const struct compared_log *log, const struct reported_replica *one)
{
	return earlier_sample(log, one).end;
}

/* A member advances if it applies something that it hadn't received before. */
static void keep_sample(const struct compared_log *log, const struct reported_replica *one)
{
	struct inventory_work *w = log->inv->work;
	const struct log_position *now = &one->report->position;
	const struct log_sample earlier = earlier_sample(log, one);
	const bool has_advanced = earlier.has_advanced || now->applied > earlier.end + log->rules.pings;

	one->replica->is_idle = !has_advanced && !is_only_voter(log, one->replica);
	table_add(&w->sample_index, key_of_sample(log, one->replica), (uint32_t)w->samples.len);
	vec_push(&w->samples, (struct log_sample){end_of_log(now), has_advanced});
}

static uint64_t furthest_end(const struct reported_replica *all, size_t n)
{
	uint64_t end = 0;

	ARRAY_EACH(one, all, n)
		end = MAX(end, end_of_log(&one->report->position));
	return end;
}

/* Returns whether one log has grown much more than another, so that one of them isn't in step. */
static bool grow_apart(const struct compared_log *log, const struct reported_replica *a,
                       const struct reported_replica *b)
{
	const uint64_t a_before = earlier_end(log, a), a_now = a->report->position.applied;
	const uint64_t b_before = earlier_end(log, b), b_now = b->report->position.applied;

	if (a_now < a_before || b_now < b_before) /* old entries were deleted */
		return false;
	const uint64_t most = MAX(a_now - a_before, b_now - b_before);
	const uint64_t least = MIN(a_now - a_before, b_now - b_before);

	return most - least > log->rules.tolerance && least < most / 2;
}

static void compare_with_earlier_sample(const struct compared_log *log)
{
	const struct reported_replica *ahead = log->twice.at;

	VEC_EACH(one, &log->twice)
		if (earlier_end(log, one) > earlier_end(log, ahead))
			ahead = one;
	VEC_EACH(one, &log->twice) {
		const struct log_position *p = &one->report->position;
		const uint64_t lag = lag_behind(&log->rules, p->applied, earlier_end(log, ahead));

		if (lag && (!p->has_own_origin || grow_apart(log, one, ahead)))
			mark_behind(log, one->replica, lag);
	}
}

/* Records whether one more sample could show that a member which seems current isn't. */
static void find_unproven_members(const struct compared_log *log)
{
	struct inventory *inv = log->inv;
	const uint64_t end = furthest_end(log->twice.at, log->twice.len);

	VEC_EACH(one, &log->twice) {
		const struct log_position *p = &one->report->position;

		if (one->replica->lagging || !one->replica->is_idle)
			continue;
		inv->idle_watch = MAX(inv->idle_watch, log->rules.silence);
		if (!p->has_own_origin && lag_behind(&log->rules, p->applied, end))
			inv->has_standstill = true;
	}
}

/* ---- one sample ---- */

/* The most advanced one comes first among those that were read together. */
static int compare_times(const void *a, const void *b)
{
	const struct log_position *x = &((const struct reported_replica *)a)->report->position;
	const struct log_position *y = &((const struct reported_replica *)b)->report->position;

	if (x->sample != y->sample)
		return x->sample < y->sample ? -1 : 1;
	if (x->time != y->time)
		return x->time < y->time ? -1 : 1;
	return ORDER(end_of_log(y), end_of_log(x));
}

/*
 * A member can lack what was written until another one was read. Outputs of different commands can
 * be minutes apart, so toward these, only a tenth of the whole log counts as behind.
 */
static void compare_in_sample(const struct compared_log *log, const struct reported_replica *all,
                              size_t n, uint64_t end_in_any)
{
	const struct log_rules *rules = &log->rules;
	const uint64_t end_in_sample = furthest_end(all, n);
	uint64_t end_so_far = 0;

	ARRAY_EACH(one, all, n) {
		const uint64_t own = one->report->position.applied;
		const uint64_t lag = lag_behind(rules, own, end_in_any);

		end_so_far = MAX(end_so_far, end_of_log(&one->report->position));
		if (lag_behind(rules, own, end_so_far) > rules->tolerance ||
		    lag_behind(rules, own, end_in_sample) > rules->drift ||
		    lag > MAX(rules->tolerance, end_in_any / 10))
			mark_behind(log, one->replica, lag);
	}
}

static void compare_with_tolerance(struct compared_log *log)
{
	const uint64_t end_in_any = furthest_end(log->once.at, log->once.len);
	size_t first = 0;

	vec_sort(&log->once, compare_times);
	for (size_t i = 1; i <= log->once.len; i++) {
		const uint32_t sample = log->once.at[first].report->position.sample;

		if (i < log->once.len && log->once.at[i].report->position.sample == sample)
			continue;
		compare_in_sample(log, log->once.at + first, i - first, end_in_any);
		first = i;
	}
}

/* ---- members that don't replicate ---- */

static bool is_leader_up(const struct compared_log *log)
{
	const struct inventory *inv = log->inv;
	const uint32_t end = end_of_replicas(inv, (size_t)(log->shard - inv->shards.at));

	for (uint32_t i = log->shard->first; i < end; i++) {
		const struct found_replica *replica = &inv->replicas.at[i];

		if (replica->rank == 0 && !starts_down(&inv->machines.at[replica->machine]))
			return true;
	}
	return false;
}

static void apply_state(const struct compared_log *log, struct found_replica *replica,
                        enum member_state state)
{
	struct found_machine *m = &log->inv->machines.at[replica->machine];

	switch (state) {
	case REPORT_SYNCING:
		break;
	case REPORT_CUT_OFF:
		/* an export from the middle of a failover must still show how that ends */
		if (!log->inv->options.live && !is_leader_up(log))
			return;
		m->fault = "has lost its replication link";
		break;
	case REPORT_OUTSIDE:
		m->fault = "isn't in this cluster, by its own answer";
		break;
	case REPORT_PAUSED:
		m->fault = "has stopped applying writes";
		break;
	case REPORT_LOCKED:
		m->fault = "is locked against writes";
		break;
	default:
		return;
	}
	replica->lagging = true;
	replica->stalls = true;
}

/* All other reports are about the data of a member, not about its vote in a coordinator. */
static void mark_outsider(const struct compared_log *log, const reported_list *of_replica)
{
	VEC_EACH(one, of_replica)
		if (one->report->state == REPORT_OUTSIDE)
			apply_state(log, one->replica, REPORT_OUTSIDE);
}

/* The latest contact counts, because a leader can still list an old connection of the member. */
static void check_last_contact(const struct compared_log *log, const reported_list *of_replica)
{
	const struct reported_replica *latest = NULL;

	VEC_EACH(one, of_replica)
		if (one->report->has_silence && (!latest || one->report->silence < latest->report->silence))
			latest = one;
	if (!latest)
		return;
	latest->replica->shows_link = true;
	if (!latest->replica->lagging &&
	    duration_seconds(latest->report->silence) >= log->rules.silence)
		apply_state(log, latest->replica, REPORT_CUT_OFF);
}

/* ---- the reports about each replica ---- */

static uint64_t key_of_report(const struct kind *kind, uint32_t machine, const char *shard,
                              size_t len)
{
	return hash_text(hash_mix(machine), kind->name) ^ (len ? hash_bytes(shard, len) : 0);
}

static void list_reports(const struct compared_log *log, const struct table *index,
                         struct found_replica *replica, reported_list *ret)
{
	const struct inventory_work *w = log->inv->work;
	const struct kind *kind = w->service_kinds.at[log->shard->service];
	const uint64_t keys[] = {
		key_of_report(kind, replica->machine, NULL, 0),
		key_of_report(kind, replica->machine, log->shard->name, strlen(log->shard->name)),
	};

	ARRAY_EACH(key, keys, COUNT_OF(keys))
		TABLE_EACH(at, index, *key)
			vec_push(ret,
			         (struct reported_replica){replica, &w->reports.at[table_value(index, at)]});
}

static bool was_read_twice(const struct inventory *inv, const struct member_report *report)
{
	return has_two_samples(inv) && report->is_own && report->position.is_known;
}

/* What a member has just said twice replaces what others believe about its position. */
static void add_reports(struct compared_log *log, const reported_list *of_replica)
{
	bool is_measured = false, is_delayed = false;

	VEC_EACH(one, of_replica) {
		is_measured |= was_read_twice(log->inv, one->report);
		is_delayed |= one->report->is_delayed;
	}
	VEC_EACH(one, of_replica) {
		const struct member_report *report = one->report;
		const bool is_comparable = report->position.is_known && !report->position.has_own_origin;

		one->replica->has_position |= is_comparable || is_delayed;
		one->replica->shows_pause |= report->shows_pause;
		if (!is_delayed || report->state != REPORT_PAUSED)
			apply_state(log, one->replica, report->state);
		if (report->leads && one->replica->role == ROLE_STANDBY) /* it follows nobody */
			apply_state(log, one->replica, REPORT_CUT_OFF);
		if (report->state != REPORT_READY || is_delayed)
			continue;
		if (report->is_own && report->position.is_known)
			keep_sample(log, one);
		if (was_read_twice(log->inv, report))
			vec_push(&log->twice, *one);
		if (is_measured)
			continue;
		if (is_comparable)
			vec_push(&log->once, *one);
		if (report->lag > log->rules.tolerance)
			mark_behind(log, one->replica, report->lag);
	}
}

/* Appends the member if it says itself that it leads. */
static void note_primary(const reported_list *of_replica, machine_list *primaries)
{
	VEC_EACH(one, of_replica) {
		if (one->report->leads && one->report->state != REPORT_DOWN) {
			vec_push(primaries, one->replica->machine);
			return;
		}
	}
}

void compare_positions(struct inventory *inv)
{
	const struct inventory_work *w = inv->work;
	CLEANUP(table_release) struct table index = {0};
	CLEANUP(vec_release) reported_list of_replica = {0};
	CLEANUP(vec_release) machine_list primaries = {0};
	struct compared_log log = {.inv = inv};

	if (!w->reports.len)
		return;
	VEC_EACH(r, &w->reports)
		table_add(&index, key_of_report(r->kind, r->machine, r->shard.at, r->shard.len),
		          (uint32_t)(r - w->reports.at));
	gather_replicas(inv);
	for (size_t shard = 0; shard < inv->shards.len; shard++) {
		const uint32_t service = inv->shards.at[shard].service;

		if (!log.shard || log.shard->service != service)
			log.rules = rules_of_kind(w->service_kinds.at[service]);
		log.shard = &inv->shards.at[shard];
		vec_clear(&log.twice);
		vec_clear(&log.once);
		vec_clear(&primaries);
		for (uint32_t i = log.shard->first; i < end_of_replicas(inv, shard); i++) {
			vec_clear(&of_replica);
			list_reports(&log, &index, &inv->replicas.at[i], &of_replica);
			if (is_coordinator(inv, service)) {
				mark_outsider(&log, &of_replica);
				continue;
			}
			add_reports(&log, &of_replica);
			check_last_contact(&log, &of_replica);
			note_primary(&of_replica, &primaries);
		}
		inv_suspect_split_brain(inv, w->service_kinds.at[service], primaries.at, primaries.len);
		compare_with_earlier_sample(&log);
		find_unproven_members(&log);
		compare_with_tolerance(&log);
	}
	free_all(log.twice.at, log.once.at);
}
