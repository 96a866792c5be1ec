/* distant_quorum - finds single failures that make writes much slower */
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/latency/latency.h"

/* ---- single failures that make writes much slower ---- */

#define MAX_ROUND_TRIPS (SLOWDOWN_REPLICAS * (SLOWDOWN_REPLICAS - 1) / 2)

/*
 * A cached result for a placement class. If the round trips between its replicas don't follow from
 * the placement class, they are part of the key.
 */
struct known_slowdown {
	struct slowdown slowdown;
	uint32_t class, first_round_trip, nround_trips;
};

void slowdowns_release(struct slowdowns *s)
{
	table_release(&s->index);
	free_all(s->all.at, s->round_trips.at);
}

/* ---- one shard ---- */

/*
 * Keeps a failure if writes then take longer than after all others so far, and at least `factor`
 * times as long as before.
 */
static void try_failure(struct slowdowns *s, uint32_t shard, const struct placement_class *f,
                        struct domain_member_ref u, struct slowdown *ret)
{
	struct engine *e = s->a->engine;
	struct shard_latency then;
	uint8_t failures[SLOWDOWN_REPLICAS] = {0};

	if (!is_domain_ref(f, u.level, u.at))
		return;
	mark_unit_lost(f, u, failures);
	latency_compute(e, s->rtts, shard, evaluate_step(e, f->start, failures), &then);
	duration time = then.of[REQUEST_WRITE].time;
	if (time == DURATION_NONE || time <= ret->before.time || time / s->factor < ret->before.time ||
	    (ret->found && time <= ret->after.time))
		return;
	ret->death = u;
	ret->after = then.of[REQUEST_WRITE];
	ret->found = true;
}

/* Tries all domains that have a replica of the shard. */
static struct slowdown evaluate_shard(struct slowdowns *s, uint32_t shard,
                                      const struct placement_class *f)
{
	struct slowdown found = {.found = false};
	struct shard_latency now;

	latency_compute(s->a->engine, s->rtts, shard, f->start, &now);
	found.before = now.of[REQUEST_WRITE];
	if (found.before.time == DURATION_NONE)
		return found;
	for (uint32_t level = 1; level <= s->a->model->nlevels; level++)
		for (uint16_t i = 0; s->levels.has[level] && i < f->n; i++)
			try_failure(s, shard, f, (struct domain_member_ref){0, (uint8_t)level, i}, &found);
	for (uint16_t c = 0; s->levels.has[0] && c < f->nshared; c++)
		try_failure(s, shard, f, (struct domain_member_ref){0, LEVEL_SHARED, c}, &found);
	return found;
}

static uint32_t list_round_trips(const struct slowdowns *s, uint32_t shard, uint16_t n,
                                 duration *ret)
{
	const domain_id *places = shard_places(s->a->model, shard);
	uint32_t round_trips = 0;

	if (rtts_by_level(s->rtts))
		return 0;
	for (uint16_t i = 0; i < n; i++)
		for (uint16_t j = 0; j < i; j++)
			ret[round_trips++] = rtt_between(s->rtts, places[i], places[j]);
	return round_trips;
}

const struct slowdown *slowdown_of(struct slowdowns *s, uint32_t shard)
{
	static const struct slowdown none = {.found = false};
	uint32_t class = analysis_class_of(s->a, shard), n;
	const struct placement_class *f = analysis_placement_class(s->a, class);
	duration round_trips[MAX_ROUND_TRIPS];
	if (f->n > SLOWDOWN_REPLICAS)
		return &none;
	n = list_round_trips(s, shard, f->n, round_trips);
	uint64_t hash = hash_mix(class + hash_bytes(round_trips, n * sizeof(*round_trips)) * 31);
	TABLE_EACH(at, &s->index, hash) {
		const struct known_slowdown *k = &s->all.at[table_value(&s->index, at)];

		if (k->class == class && k->nround_trips == n &&
		    (!n || !memcmp(s->round_trips.at + k->first_round_trip, round_trips,
		                   n * sizeof(*round_trips))))
			return &k->slowdown;
	}
	table_add(&s->index, hash, (uint32_t)s->all.len);
	vec_push(&s->all, (struct known_slowdown){evaluate_shard(s, shard, f), class,
	                                          (uint32_t)s->round_trips.len, n});
	for (uint32_t i = 0; i < n; i++)
		vec_push(&s->round_trips, round_trips[i]);
	return &s->all.at[s->all.len - 1].slowdown;
}

place_id slowdown_place(const struct analysis *a, uint32_t shard, const struct slowdown *s)
{
	if (s->death.level == LEVEL_SHARED)
		return placement_class_shared_place(a, shard, s->death.at);
	return domain_at_level(a->model, shard_places(a->model, shard)[s->death.at], s->death.level);
}
