/* slow_domains - computes how much longer writes take because of slow domains */
#include "analysis/latency/latency.h"
#include "analysis/latency/latency_p.h"

/* ---- how much longer writes take because of slow domains ---- */

const char *const slower_why_names[SLOWER_WHYS] = {"", "leads", "waits", "instead", "needs"};
const char *const slower_replaced_names[REPLACED_VALUES] = {"never", "no", "maybe", "yes"};
const char *const slower_help_names[SLOWER_HELPS] = {"", "move", "drain"};

void slow_shard_of(struct slow_shard *x, const struct rtts *rtts, const struct state *s,
                   uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));

	x->engine = state_engine(s);
	x->state = s;
	x->shard = shard;
	x->transition = state_transition(s, shard);
	x->scene = (struct request_scene){&x->answering, rtts, shard_places(m, shard),
	                                  shard_semantics(m, shard), REQUEST_WRITE, true};
}

duration compare_write_times(struct slow_shard *x)
{
	responders_find(x->engine, x->transition, &x->answering);
	x->scene.slow = true;
	time_best_request(&x->scene, &x->slow);
	if (x->slow.time == DURATION_NONE)
		return DURATION_NONE;
	x->scene.slow = false;
	time_best_request(&x->scene, &x->usual);
	x->scene.slow = true;
	return x->slow.time - x->usual.time;
}

static bool is_replica_slow(const struct slow_shard *x, uint16_t i)
{
	return machine_late(&x->scene, i) || disk_late(&x->scene, i);
}

/* ---- because of whom ---- */

/* Returns the last slow replica that a write waits for, except where it starts, or NO_PEER. */
static uint16_t first_slow(const struct slow_shard *x, const struct request *r)
{
	for (uint32_t i = r->n; i-- > 0;)
		if (r->replies[i].replica != x->slow.from && is_replica_slow(x, r->replies[i].replica))
			return r->replies[i].replica;
	return NO_PEER;
}

struct slow_reason {
	enum slower_why why;
	uint16_t of, now;
};

/* After compare_write_times(), for a shard that is slower. */
static struct slow_reason find_reason(const struct slow_shard *x)
{
	uint16_t start = x->slow.from;
	uint16_t last = x->slow.n ? x->slow.replies[x->slow.n - 1].replica : start;
	duration late = machine_late(&x->scene, start), disk = disk_late(&x->scene, start);
	uint16_t waits = first_slow(x, &x->slow), bypassed = first_slow(x, &x->usual);

	if (last != start) { /* the leader is late for the client, and for the others */
		late *= 2;
		disk = x->scene.sem->disk == DISK_QUORUM ? 0 : disk;
	}
	/* with `disk: quorum`, the disk of the leader is only one of several */
	bool leads = x->answering.has_leader &&
	             (late || x->slow.n < 2 || x->scene.sem->disk != DISK_QUORUM);
	if (2 * (late + disk) >= x->slow.time - x->usual.time ||
	    (waits == NO_PEER && bypassed == NO_PEER))
		return (struct slow_reason){leads ? SLOWER_LEADS : SLOWER_WAITS, start, 0};
	if (bypassed == NO_PEER ||
	    (waits != NO_PEER && (waits == last || x->scene.sem->confirm == CONFIRM_EACH_OTHER)))
		return (struct slow_reason){SLOWER_WAITS, waits, 0};
	return (struct slow_reason){SLOWER_INSTEAD, bypassed, last};
}

/* ---- who replaces it, and what helps ---- */

/*
 * Returns how long a write takes once these replicas are shut down, or DURATION_NONE if writes then
 * stop until a person acts.
 */
static duration time_without(struct slow_shard *x, const uint8_t *gone)
{
	transition_id then = evaluate_step(x->engine, x->transition, gone);
	const struct outcome *o = evaluate_outcome(x->engine, then);
	duration time = DURATION_NONE;

	if (!(o->rto_parts & 1u << RTO_OPERATOR)) {
		struct request r;

		responders_find(x->engine, then, &x->answering);
		time_best_request(&x->scene, &r);
		time = r.time;
	}
	responders_find(x->engine, x->transition, &x->answering);
	return time;
}

/* Returns whether a replica could lead instead of the leader. */
static bool could_lead(const struct slow_shard *x, const struct shard_why *w, uint16_t i,
                       uint8_t role)
{
	bool in_sync = x->answering.ack_rule != ACK_INSYNC ||
	               (x->answering.may[i] & RESPONDS_TO_WRITES) || role != ROLE_VOTER;

	return i != x->slow.from && w->replicas[i].live && w->replicas[i].role == role && in_sync;
}

static bool others_elect(const struct slow_shard *x, const struct shard_why *w)
{
	enum failover failover = x->scene.sem->failover;
	bool promotes = failover == FAILOVER_AUTO || failover == FAILOVER_QUORUM ||
	                failover == FAILOVER_SHARD;

	for (uint16_t i = 0; i < w->nreplicas; i++)
		if ((could_lead(x, w, i, ROLE_VOTER) && !semantics_replace_leader_by_hand(x->scene.sem)) ||
		    (could_lead(x, w, i, ROLE_STANDBY) && promotes))
			return true;
	return false;
}

static enum slower_replaced find_replaced(struct slow_shard *x, const struct shard_why *w,
                                          const struct slow_reason *reason, duration limit)
{
	duration late = machine_late(&x->scene, reason->of), disk = disk_late(&x->scene, reason->of);
	const struct semantics *sem = x->scene.sem;
	bool others_drop = x->answering.ack_rule == ACK_INSYNC || semantics_choose_who_confirms(sem) ||
	                   sem->confirm == CONFIRM_EACH_OTHER;
	uint8_t gone[w->nreplicas];

	memset(gone, 0, sizeof(gone));
	gone[reason->of] = GONE_DOWN;
	if (reason->why == SLOWER_LEADS ? !others_elect(x, w) :
	                                  !others_drop || time_without(x, gone) == DURATION_NONE)
		return REPLACED_NEVER;
	if (!limit)
		return REPLACED_MAYBE;
	/* a slow disk alone doesn't always delay answers to heartbeats */
	if (late >= limit)
		return REPLACED_YES;
	return 2 * duration_max(late, disk) >= limit ? REPLACED_MAYBE : REPLACED_NO;
}

/* Returns the shortest time of a write if another replica led. */
static duration time_with_other_leader(struct slow_shard *x, const struct shard_why *w)
{
	duration best = DURATION_NONE;
	struct request r;

	for (uint8_t role = ROLE_VOTER; best == DURATION_NONE; role = ROLE_STANDBY) {
		for (uint16_t i = 0; i < w->nreplicas; i++) {
			if (!could_lead(x, w, i, role))
				continue;
			time_request(&x->scene, i, &r);
			if (r.time != DURATION_NONE && (best == DURATION_NONE || r.time < best))
				best = r.time;
		}
		if (role == ROLE_STANDBY || x->answering.ack_rule != ACK_LEADER)
			break;
	}
	return best;
}

/*
 * Marks the replicas on slow domains that are up. Returns false if one is slow because of a
 * network, which can't be shut down.
 */
static bool list_slow_replicas(const struct slow_shard *x, const struct shard_why *w, uint8_t *ret)
{
	const struct model *m = engine_model(x->engine);
	size_t nslow;
	const struct slow_mark *slow = state_slow_marks(x->state, &nslow);

	for (size_t k = 0; k < nslow; k++) {
		place_id p = slow[k].place;

		for (uint16_t i = 0; i < w->nreplicas; i++) {
			if (!w->replicas[i].live || !place_supplies(m, p, x->scene.places[i]))
				continue;
			if (place_is_network(m, p))
				return false;
			ret[i] = GONE_DOWN;
		}
	}
	return true;
}

static enum slower_help find_help(struct slow_shard *x, const struct shard_why *w, bool leads)
{
	uint8_t gone[w->nreplicas];

	memset(gone, 0, sizeof(gone));
	duration moved = leads ? time_with_other_leader(x, w) : DURATION_NONE;
	duration drained = list_slow_replicas(x, w, gone) ? time_without(x, gone) : DURATION_NONE;
	bool move = moved != DURATION_NONE && moved < x->slow.time;
	bool drain = drained != DURATION_NONE && drained < x->slow.time;

	if (move && (!drain || moved <= drained))
		return SLOWER_HELP_MOVE;
	return drain ? SLOWER_HELP_DRAIN : SLOWER_HELP_NONE;
}

static void add_fixes(struct slow_shard *x, const struct slow_reason *reason,
                      struct service_delay *ret)
{
	const struct semantics *sem = x->scene.sem;
	struct replica_why replicas[shard_size(engine_model(x->engine), x->shard)];
	struct shard_why w = {.replicas = replicas};

	state_why(x->state, x->shard, &w);
	responders_find(x->engine, x->transition, &x->answering);
	ret->limit = sem->detect ? sem->detect : sem->elect / 2;
	if (reason->why != SLOWER_INSTEAD)
		ret->replaced = find_replaced(x, &w, reason, ret->limit);
	ret->help = find_help(x, &w, ret->why == SLOWER_LEADS);
}

/* ---- services ---- */

bool has_slow_replica(const struct slow_shard *x, const uint8_t *gone)
{
	for (uint16_t i = 0; i < shard_size(engine_model(x->engine), x->shard); i++)
		if (!(gone && gone[i] & GONE_DOWN) && is_replica_slow(x, i))
			return true;
	return false;
}

/* Compares the shards from `first` up to, but not including, `end`. */
static struct service_delay compare_shards(struct slow_shard *x, const struct rtts *rtts,
                                           const struct state *s, uint32_t first, uint32_t end)
{
	struct service_delay ret = {.longer = DURATION_NONE, .shard = NO_SHARD};
	struct slow_reason reason = {.why = SLOWER_NOT};
	bool different = false;

	for (uint32_t shard = first; shard < end; shard++) {
		slow_shard_of(x, rtts, s, shard);
		if (ret.longer == DURATION_NONE && availability_serves(state_outcome(s, shard)->writes))
			ret.longer = 0;
		if (!has_slow_replica(x, NULL))
			continue;
		ret.touched = ret.touched || has_slow_replica(x, transition_gone(x->engine, x->transition));
		duration longer = compare_write_times(x);
		if (longer == DURATION_NONE)
			continue;
		if (x->slow.farthest != DURATION_NONE && x->usual.farthest != DURATION_NONE)
			ret.farthest = duration_max(ret.farthest, x->slow.farthest - x->usual.farthest);
		if (longer <= 0)
			continue;
		struct slow_reason here = find_reason(x);
		different |= ret.shards++ && here.why != reason.why;
		if (longer <= ret.longer)
			continue;
		ret.longer = longer;
		ret.shard = shard;
		reason = here;
	}
	if (ret.shard == NO_SHARD)
		return ret;
	slow_shard_of(x, rtts, s, ret.shard);
	compare_write_times(x);
	/* a machine that leads some shards and follows in others */
	ret.why = reason.why == SLOWER_LEADS && different ? SLOWER_WAITS : reason.why;
	ret.of = x->scene.places[reason.of];
	ret.now = x->scene.places[reason.now];
	add_fixes(x, &reason, &ret);
	return ret;
}

struct service_delay latency_find_slower_shard(const struct state *s, const struct rtts *r,
                                               uint32_t shard)
{
	CLEANUP(free_pointer) struct slow_shard *x = xmalloc(sizeof(*x));
	return compare_shards(x, r, s, shard, shard + 1);
}

/* ---- dependencies ---- */

void add_longest_need(const struct model *m, struct service_delay *all, uint32_t service)
{
	const struct service *sv = &m->services[service];
	struct service_delay *to = &all[service];
	duration own = to->longer;

	for (uint32_t i = 0; i < sv->nneeds && own != DURATION_NONE; i++) {
		duration more = all[sv->needs[i].service].longer;

		if (sv->needs[i].mode != NEED_PASS || more <= 0 || own + more <= to->longer)
			continue;
		to->longer = own + more;
		to->shards = sv->nshards;
		if (own)
			continue;
		to->why = SLOWER_NEEDS;
		to->needs = sv->needs[i].service;
		to->shard = sv->first_shard;
	}
}

struct service_delay *latency_find_slower_services(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	struct service_delay *all = xcalloc(m->nservices + 1ul, sizeof(*all));
	const uint32_t *order = engine_service_order(state_engine(s));
	struct rtts *rtts = rtts_new(m, s);
	CLEANUP(free_pointer) struct slow_shard *x = xmalloc(sizeof(*x));

	for (uint32_t i = 0; i < m->nservices; i++) {
		const struct service *sv = &m->services[i];

		all[i] = compare_shards(x, rtts, s, sv->first_shard, sv->first_shard + sv->nshards);
	}
	for (uint32_t i = 0; i < m->nservices; i++)
		add_longest_need(m, all, order[i]);
	rtts_free(rtts);
	return all;
}
