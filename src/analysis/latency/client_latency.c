/* client_latency - adds the way from the client to the time of a request */
#include "analysis/latency/client_latency.h"

#include "analysis/latency/latency_p.h"

enum { MAX_ROUTE_WORK = 20000000, MAX_ROUTE_DEPTH = 64 }; /* replicas, and dependencies in a row */

struct client_request {
	uint32_t service;
	domain_id from;
	enum request_kind kind;
};

static const struct client_route no_route = {DURATION_NONE, .endpoint = NO_DOMAIN};

/* ---- one shard, without its dependencies ---- */

static bool reads_any_copy(const struct request_scene *sc)
{
	return sc->kind == REQUEST_READ && sc->sem->min_fragments &&
	       (semantics_serve_stale(sc->sem) || sc->sem->read_from == READ_FROM_ANY);
}

/* Returns how long replica `i` takes to answer, or DURATION_NONE if it doesn't take the request. */
static duration time_at_replica(const struct request_scene *sc, const struct replica_why *replica,
                                uint16_t i)
{
	const struct responders *a = sc->answering;
	const bool has_copy = replica->live && role_info[replica->configured_role].holds_live_copy;
	struct request r;

	if (replica->unserved || replica->starting)
		return DURATION_NONE;
	if (has_copy && reads_any_copy(sc))
		return machine_late(sc, i);
	if (a->has_leader ? i != a->leader : !(a->may[i] & RESPONDS_AS_COORDINATOR))
		return DURATION_NONE;
	time_request(sc, i, &r);
	return r.time;
}

/* Returns whether a write can be confirmed before replica `i` has it. */
static bool can_lag(const struct responders *a, uint16_t i)
{
	CLEANUP(vec_release) VEC(uint16_t) others = {0};

	if (!a->writes || (a->has_leader && i == a->leader))
		return false;
	if (a->ack_rule != ACK_EXPR)
		return a->ack_rule == ACK_LEADER || !(a->may[i] & RESPONDS_TO_WRITES);
	for (uint16_t k = 0; k < a->n; k++)
		if (k != i && (a->may[k] & RESPONDS_TO_WRITES))
			vec_push(&others, k);
	return others.len &&
	       responders_needed(a, EXPR_ACK, others.at, (uint32_t)others.len) != RESPONDS_NEVER;
}

static struct client_route route_to_nearest(struct client_routes *r, const struct shard_why *why,
                                            struct client_request q)
{
	struct responders a;
	const struct request_scene sc = {.answering = &a,
	                                 .rtts = r->rtts,
	                                 .places = shard_places(why->model, why->shard),
	                                 .sem = shard_semantics(why->model, why->shard),
	                                 .kind = q.kind,
	                                 .slow = true};
	struct client_route best = no_route;
	duration nearest = INT64_MAX;
	uint16_t chosen = NO_PEER;

	responders_find(state_engine(r->state), state_transition(r->state, why->shard), &a);
	for (uint16_t i = 0; i < a.n; i++) {
		const duration way = rtt_between(r->rtts, q.from, sc.places[i]);

		if (way > nearest || (way == nearest && a.n > LATENCY_COORDINATORS) ||
		    !state_connected(r->state, q.from, sc.places[i]))
			continue;
		const duration there = time_at_replica(&sc, &why->replicas[i], i);

		if (there == DURATION_NONE || (way == nearest && way + there >= best.time))
			continue;
		nearest = way;
		best = (struct client_route){way + there, .endpoint = sc.places[i]};
		chosen = i;
	}
	best.may_be_stale = chosen != NO_PEER && reads_any_copy(&sc) && can_lag(&a, chosen);
	best.may_be_stale |= q.kind == REQUEST_READ && why->outcome.reads == AVAILABLE_STALE;
	return best;
}

/* Returns the machine of a shard that is up, and nearest to `from` or farthest, inside `within`. */
static domain_id find_machine_by_distance(const struct client_routes *r, uint32_t shard,
                                          domain_id from, domain_id within, bool is_farthest)
{
	const struct model *m = engine_model(state_engine(r->state));
	domain_id found = NO_DOMAIN;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id d = shard_places(m, shard)[i];

		if (shard_roles(m, shard)[i] != ROLE_VOTER || state_gone(r->state, d) ||
		    !state_connected(r->state, from, d) || !domain_contains(m, within, d))
			continue;
		if (found == NO_DOMAIN ||
		    (rtt_between(r->rtts, from, d) > rtt_between(r->rtts, from, found)) == is_farthest)
			found = d;
	}
	return found;
}

/* Assumes the farthest machines for copies that the product places. */
static struct client_route route_to_any_copies(const struct client_routes *r, uint32_t shard,
                                               struct client_request q)
{
	const struct model *m = engine_model(state_engine(r->state));
	const struct semantics *sem = shard_semantics(m, shard);
	const bool is_write = q.kind == REQUEST_WRITE;
	const domain_id entry = find_machine_by_distance(r, shard, q.from, ROOT, sem->has_leader);

	if (entry == NO_DOMAIN)
		return no_route;
	struct client_route route = {rtt_between(r->rtts, q.from, entry), entry, .is_bound = true};
	const unsigned local = semantics_local_quorum_level(sem,
	                                                    is_write ? TARGET_WRITES : TARGET_READS);
	const domain_id around = domain_at_level(m, entry, local);

	const bool is_leader_enough = is_write ? sem->quorums.ack_rule == ACK_LEADER :
	                                         sem->read_from != READ_FROM_QUORUM;

	if (!sem->min_fragments || (sem->has_leader && is_leader_enough) ||
	    (is_write && sem->confirm == CONFIRM_OWN))
		return route;
	route.time += rtt_between(
		r->rtts, entry,
		find_machine_by_distance(r, shard, entry, around == NO_DOMAIN ? ROOT : around, true));
	return route;
}

/* ---- dependencies ---- */

/* Returns whether a dependency only chooses leaders or members, so that no request waits for it. */
static bool is_coordinator_of(const struct model *m, const struct service *sv,
                              const struct need *need)
{
	const struct service *needed = &m->services[need->service];

	if (needed->implied || needed->purpose == PURPOSE_CONTROL || need->advised != need->mode)
		return true;
	return need->mode == NEED_READ_ONLY && sv->sem.min_fragments &&
	       semantics_need_majority(&needed->sem);
}

static bool is_on_request_path(const struct model *m, const struct service *sv,
                               const struct need *need, enum request_kind kind)
{
	const struct service *needed = &m->services[need->service];
	const bool is_only_an_address = needed->purpose == PURPOSE_ROUTING && !needed->nneeds;

	if (need->origin != NEED_LISTED || is_only_an_address || is_coordinator_of(m, sv, need))
		return false;
	return need->mode == NEED_PASS || need->mode == NEED_DOWN ||
	       (need->mode == NEED_READ_ONLY && kind == REQUEST_WRITE);
}

static void keep_slower_route(struct client_route *slowest, struct client_route other)
{
	if (duration_exceeds(other.time, slowest->time) || slowest->endpoint == NO_DOMAIN)
		slowest->endpoint = other.endpoint;
	slowest->time = duration_max(slowest->time, other.time);
	slowest->fails |= other.fails;
	slowest->may_be_stale |= other.may_be_stale;
	slowest->is_bound |= other.is_bound;
	slowest->has_provider |= other.has_provider;
}

/* Returns the whole route, given the one to a member and the one from there to a dependency. */
static struct client_route join_routes(const struct client_routes *r, const struct service *sv,
                                       domain_id client, struct client_route first,
                                       struct client_route rest)
{
	rest.fails = false; /* the engine has said that the request works, so its time is unknown */
	if (rest.time == DURATION_NONE)
		return rest;
	if (service_only_routes(sv)) {
		rest.time += rtt_between(r->rtts, client, rest.endpoint) -
		             rtt_between(r->rtts, first.endpoint, rest.endpoint);
		return rest;
	}
	rest.time += first.time;
	rest.may_be_stale |= first.may_be_stale;
	rest.endpoint = first.endpoint;
	return rest;
}

static struct client_route add_dependencies(struct client_routes *r, struct client_request q,
                                            struct client_route own)
{
	const struct model *m = engine_model(state_engine(r->state));
	const struct service *sv = &m->services[q.service];
	struct client_route slowest = {.endpoint = NO_DOMAIN, .is_bound = own.is_bound};
	bool has_any = false;

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		const bool only_reads = need->mode == NEED_DOWN && !service_only_routes(sv);

		if (!is_on_request_path(m, sv, need, q.kind))
			continue;
		if (m->services[need->service].outside) {
			own.has_provider = slowest.has_provider = true;
			continue;
		}
		const struct client_route rest = client_route_of(r, need->service, own.endpoint,
		                                                 only_reads ? REQUEST_READ : q.kind);

		keep_slower_route(&slowest, join_routes(r, sv, q.from, own, rest));
		has_any = true;
	}
	return has_any ? slowest : own;
}

/* ---- a service ---- */

static struct client_route route_of_shard(struct client_routes *r, uint32_t shard,
                                          struct client_request q)
{
	const struct model *m = engine_model(state_engine(r->state));
	const enum availability answer = q.kind == REQUEST_WRITE ?
	                                     state_client_writes(r->state, shard, q.from) :
	                                     state_client_reads(r->state, shard, q.from);
	struct client_route own = no_route;

	own.fails = answer == AVAILABLE_NO;
	r->work += shard_size(m, shard);
	if (own.fails || r->work > MAX_ROUTE_WORK)
		return own;
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(r->state, shard);

	own = shard_semantics(m, shard)->copies.n ? route_to_any_copies(r, shard, q) :
	                                            route_to_nearest(r, &why, q);
	return own.time == DURATION_NONE ? own : add_dependencies(r, q, own);
}

struct client_route client_route_of(struct client_routes *r, uint32_t service, domain_id client,
                                    enum request_kind kind)
{
	const struct service *sv = &engine_model(state_engine(r->state))->services[service];
	const uint32_t next = (uint32_t)r->known.len;
	struct client_route slowest = {.endpoint = NO_DOMAIN};

	if (r->depth == MAX_ROUTE_DEPTH)
		return no_route;
	const uint32_t at = table_find_or_add(&r->index, hash_pair(service * REQUESTS + kind, client),
	                                      next);

	if (at != next)
		return r->known.at[at];
	vec_push(&r->known, no_route); /* which is what a circle of dependencies gets */
	r->depth++;
	for (uint32_t i = 0; i < sv->nshards; i++)
		keep_slower_route(&slowest, route_of_shard(r, sv->first_shard + i,
		                                           (struct client_request){service, client, kind}));
	r->depth--;
	r->known.at[at] = slowest;
	return slowest;
}

struct client_routes client_routes_begin(const struct state *s)
{
	return (struct client_routes){s, .rtts = rtts_new(engine_model(state_engine(s)), s)};
}

void client_routes_end(struct client_routes *r)
{
	rtts_free(r->rtts);
	vec_free(&r->known);
	table_release(&r->index);
}
