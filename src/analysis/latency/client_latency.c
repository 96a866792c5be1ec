/* client_latency - adds the way from the client to the time of a request */
#include "analysis/latency/client_latency.h"

#include "analysis/latency/latency_p.h"

/* Returns how long replica `i` takes to answer, or DURATION_NONE if it doesn't take the request. */
static duration time_at_replica(const struct request_scene *sc, const struct replica_why *replica,
                                uint16_t i)
{
	const struct responders *a = sc->answering;
	const bool has_copy = replica->live && role_info[replica->configured_role].holds_live_copy;
	struct request r;

	if (sc->kind == REQUEST_READ && semantics_serve_stale(sc->sem) && has_copy)
		return machine_late(sc, i);
	if (a->has_leader ? i != a->leader : !(a->may[i] & RESPONDS_AS_COORDINATOR))
		return DURATION_NONE;
	time_request(sc, i, &r);
	return r.time;
}

duration client_latency(const struct state *s, const struct rtts *r, uint32_t shard,
                        domain_id client, enum request_kind kind)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);
	struct responders a;
	const struct request_scene sc = {.answering = &a,
	                                 .rtts = r,
	                                 .places = shard_places(why.model, shard),
	                                 .sem = shard_semantics(why.model, shard),
	                                 .kind = kind,
	                                 .slow = true};
	duration best = DURATION_NONE;

	responders_find(state_engine(s), state_transition(s, shard), &a);
	if (!a.has_leader && a.n > LATENCY_COORDINATORS)
		return DURATION_NONE;
	for (uint16_t i = 0; i < a.n; i++) {
		const duration there = time_at_replica(&sc, &why.replicas[i], i);

		if (there == DURATION_NONE || !state_connected(s, client, sc.places[i]))
			continue;
		const duration time = rtt_between(r, client, sc.places[i]) + there;

		if (best == DURATION_NONE || time < best)
			best = time;
	}
	return best;
}
