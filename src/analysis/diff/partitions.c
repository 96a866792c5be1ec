/*
 * partitions - cuts off the same domains in both files, and compares the worst of each level
 *
 * A partition visits every shard that is followed. To stay linear, each service is tried alone, and
 * only with the domains around it. In a service with many shards, one shard of each placement class
 * stands for the others.
 */
#include "analysis/analysis_p.h"
#include "analysis/diff/diff_p.h"
#include "analysis/whatif/outcome_table.h"

enum { FEW_SHARDS = 16 };

struct event_trials {
	struct diff *d;
	struct sweep sweep[DIFF_SIDES];
	place_list places[DIFF_SIDES]; /* that are tried next */
};

/* A shard in each file, or NO_MATCH. */
struct shard_pair {
	uint32_t at[DIFF_SIDES];
};
typedef VEC(struct shard_pair) shard_pairs;

static struct event_trials begin_event_trials(struct diff *d)
{
	struct event_trials t = {.d = d};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		struct analysis *a = d->files[side].analysis;

		t.sweep[side] = sweep_begin(state_at_start(a));
		sweep_limit(&t.sweep[side], a->work_limit, SWEEP_UNLIMITED);
		sweep_use_stand_ins(&t.sweep[side], true);
	}
	return t;
}

static void end_event_trials(struct event_trials *t)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		state_free(t->sweep[side].state);
		vec_free(&t->places[side]);
	}
}

/* ---- what is tried ---- */

static bool has_few_shards(const struct diff *d, uint32_t service)
{
	return diff_service_on(d, DIFF_OLD, service)->nshards <= FEW_SHARDS &&
	       diff_service_on(d, DIFF_NEW, service)->nshards <= FEW_SHARDS;
}

static void add_shard_pair(const struct diff *d, enum diff_side side, uint32_t shard,
                           struct table *listed, shard_pairs *ret)
{
	const uint32_t next = (uint32_t)ret->len;
	struct shard_pair pair;

	pair.at[side] = shard;
	pair.at[!side] = d->shards[side][shard];
	if (table_find_or_add(listed, hash_pair(pair.at[DIFF_OLD], pair.at[DIFF_NEW]), next) == next)
		vec_push(ret, pair);
}

/* Lists the shards that stand for a service. */
static void list_example_shards(const struct diff *d, uint32_t service, shard_pairs *ret)
{
	CLEANUP(table_release) struct table listed = {0};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct analysis *a = d->files[side].analysis;
		const struct service *sv = diff_service_on(d, side, service);

		CLASSES_EACH(i, a, diff_service_number(d, side, service))
			add_shard_pair(d, side, a->classes.at[i].first_shard, &listed, ret);
		for (uint32_t i = 0; i < sv->nshards && has_few_shards(d, service); i++)
			add_shard_pair(d, side, sv->first_shard + i, &listed, ret);
	}
}

static void add_places_of_shard(struct event_trials *t, struct shard_pair shard)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct analysis *a = t->d->files[side].analysis;

		if (shard.at[side] == NO_MATCH)
			continue;
		ARRAY_EACH(at, shard_places(a->model, shard.at[side]), shard_size(a->model, shard.at[side]))
			places_around(a, NULL, *at, &t->places[side]);
	}
}

static void add_places_of_service(struct event_trials *t, uint32_t service)
{
	CLEANUP(vec_release) shard_pairs shards = {0};

	list_example_shards(t->d, service, &shards);
	VEC_EACH(shard, &shards)
		add_places_of_shard(t, *shard);
}

/* Adds an event for a topology domain, if both files have its level. */
static void add_event_at(const struct diff *d, enum diff_side side, place_id p,
                         compared_events *ret)
{
	struct compared_event event = {.level = place_level(diff_model(d, side), p)};

	event.place[side] = p;
	event.place[!side] = d->places[side][p];
	if (event.level == LEVEL_SHARED)
		return;
	if (side == DIFF_OLD)
		event.level = d->new_level[event.level];
	if (event.level && d->old_level[event.level])
		vec_push(ret, event);
}

/* Turns the places that were added into events without a result, one for each pair of places. */
static void take_listed_events(struct event_trials *t, compared_events *ret)
{
	const uint32_t *new_place = t->d->places[DIFF_OLD];

	VEC_EACH(p, &t->places[DIFF_OLD])
		if (new_place[*p] != NO_MATCH)
			vec_push(&t->places[DIFF_NEW], new_place[*p]);
	VEC_KEEP(p, &t->places[DIFF_OLD], new_place[*p] == NO_MATCH);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		place_list_unique(&t->places[side]);
		VEC_EACH(p, &t->places[side])
			add_event_at(t->d, side, *p, ret);
		vec_clear(&t->places[side]);
	}
}

static int by_event(const void *a, const void *b)
{
	const struct compared_event *x = a, *y = b;
	const int by_subject = order_by(ORDER(x->service, y->service), ORDER(x->level, y->level));

	return order_by(by_subject, ORDER(x->place[DIFF_NEW], y->place[DIFF_NEW]));
}

/* Takes a step, which is empty for NO_MATCH. Returns a hash of what it does to the shards. */
static uint64_t take_event(struct sweep *sweep, enum verb verb, place_id p)
{
	struct action action = action_on(verb, p, NO_PLACE);
	const struct state *s = sweep_try(sweep, &(struct step){&action, p != NO_MATCH});
	uint64_t hash = 0;
	size_t n;
	const uint32_t *touched = state_touched(s, &n);

	ARRAY_EACH(shard, touched, n)
		hash += hash_mix(hash_pair(*shard, state_transition(s, *shard)));
	sweep_spend(sweep, 16 + n / 2);
	return hash;
}

/* ---- trying them ---- */

/* The shards that are followed in one file. */
struct followed_shards {
	uint32_t first, n;
};

/*
 * Returns what a partition does, without what any partition does: some clients are on the wrong
 * side, and a failover pauses and risks as much as after a failure.
 */
static struct level_harm try_partition(struct sweep *sweep, place_id p,
                                       struct followed_shards shards)
{
	struct level_harm r = {0};

	take_event(sweep, VERB_ISOLATE, p);
	for (uint32_t shard = shards.first; shard < shards.first + shards.n; shard++) {
		level_harm_add_shard(&r, sweep->state, shard);
		r.is_cut_off |= shard_is_cut_off(sweep->state, shard);
	}
	const duration lost = harm_lost_writes(&r);

	r.requests = health_is_outage(r.requests) ? r.requests : HEALTH_RUNNING;
	r.missing = (struct missing_data){
		.flags = (lost ? SHARD_WRITES_LOST : 0) | (r.missing.flags & SHARD_CONFLICTS),
		.lost = lost};
	r.pause = 0;
	return r;
}

/* Sets one side of the results. Places whose failures take equivalent replicas share a trial. */
static void try_partitions_on_side(struct event_trials *t, enum diff_side side,
                                   struct followed_shards shards, compared_events *events)
{
	CLEANUP(table_release) struct table alike = {0};
	struct sweep *sweep = &t->sweep[side];

	for (uint32_t i = 0; i < events->len && !sweep_must_stop(sweep); i++) {
		struct compared_event *e = &events->at[i];
		const uint64_t failure = take_event(sweep, VERB_KILL, e->place[side]);
		const uint32_t first = table_find_or_add(&alike, failure, i);

		e->at[side] = first < i ? events->at[first].at[side] :
		                          try_partition(sweep, e->place[side], shards);
	}
	sweep_undo(sweep);
}

/* Follows one shard, or the whole service for NULL. */
static struct followed_shards follow_on_side(struct event_trials *t, enum diff_side side,
                                             uint32_t service, const struct shard_pair *shard)
{
	const struct service *sv = diff_service_on(t->d, side, service);

	if (!shard) {
		sweep_follow(&t->sweep[side], diff_service_number(t->d, side, service));
		return (struct followed_shards){sv->first_shard, sv->nshards};
	}
	state_follow_shards(t->sweep[side].state, &shard->at[side], 1);
	return (struct followed_shards){shard->at[side], 1};
}

/* Cuts off each place that was added. `shard` is NULL for the whole service. */
static void try_listed_partitions(struct event_trials *t, uint32_t service,
                                  const struct shard_pair *shard)
{
	CLEANUP(vec_release) compared_events events = {0};

	take_listed_events(t, &events);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		if (!shard || shard->at[side] != NO_MATCH)
			try_partitions_on_side(t, side, follow_on_side(t, side, service, shard), &events);
	VEC_EACH(e, &events) {
		e->service = service;
		vec_push(&t->d->tried_partitions, *e);
	}
}

static void try_partitions_of_service(struct event_trials *t, uint32_t service)
{
	const struct service *sv = diff_service_on(t->d, DIFF_NEW, service);
	CLEANUP(vec_release) shard_pairs shards = {0};

	if (has_few_shards(t->d, service)) {
		add_places_of_service(t, service);
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (t->d->is_edited[need->service])
				add_places_of_service(t, need->service);
		try_listed_partitions(t, service, NULL);
		return;
	}
	list_example_shards(t->d, service, &shards);
	VEC_EACH(shard, &shards) {
		add_places_of_shard(t, *shard);
		try_listed_partitions(t, service, shard);
	}
}

/* Without data, a service can't split, and only stops with a dependency that is tried itself. */
static bool may_partition_differently(const struct diff *d, uint32_t service)
{
	const struct service *sv = diff_service_on(d, DIFF_NEW, service);

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (d->is_edited[need->service] && sv->sem.min_fragments)
			return true;
	return d->is_edited[service];
}

static void try_partitions(struct diff *d)
{
	CLEANUP(vec_release) service_list services = {0};

	for (uint32_t v = 0, n = model_count_own_services(diff_model(d, DIFF_NEW)); v < n; v++)
		if (d->is_compared[v] && !diff_service_on(d, DIFF_OLD, v)->implied &&
		    may_partition_differently(d, v))
			vec_push(&services, v);
	if (!services.len)
		return;
	CLEANUP(end_event_trials) struct event_trials t = begin_event_trials(d);

	for (size_t i = 0; i < services.len && !sweep_must_stop(t.sweep); i++)
		try_partitions_of_service(&t, services.at[i]);
	if (sweep_must_stop(t.sweep)) {
		d->undecided = true;
		vec_clear(&d->tried_partitions);
	}
	sort_stable(d->tried_partitions.at, d->tried_partitions.len, sizeof(struct compared_event),
	            by_event);
}

/* ---- comparing them ---- */

/*
 * Judges one part of a change. A partition that does no more harm than a failure is no news. Harm
 * that takes the place of an unreachable service is a trade, and so neither worse nor better:
 * whoever spreads replicas or automates a failover makes it.
 */
static unsigned sense_of_partition(const struct diff *d, const struct result_change *c,
                                   enum result_part part)
{
	const unsigned sense = diff_sense_of_part(c, part);
	const enum diff_side worse = sense == DIFF_WORSE ? DIFF_NEW : DIFF_OLD;
	const struct level_harm *milder = &c->at[!worse];
	const struct level_harm *failure = &d->worst[worse][c->service].at[c->level];
	const bool stops = health_is_outage(milder->requests) && milder->requests != HEALTH_SPLIT_BRAIN;

	if (!sense || !result_exceeds(&c->at[worse], failure, part))
		return 0;
	return milder->is_cut_off || (part == RESULT_LOSS && stops) ? DIFF_CHANGED : sense;
}

static void add_partition_change(struct diff *d, struct result_change c)
{
	const enum health worst = health_worse(c.at[DIFF_OLD].requests, c.at[DIFF_NEW].requests);

	c.requests_sense = sense_of_partition(d, &c, RESULT_REQUESTS);
	if (!c.requests_sense || worst != HEALTH_SPLIT_BRAIN) /* which implies its lost writes */
		c.loss_sense = sense_of_partition(d, &c, RESULT_LOSS);
	if (c.requests_sense || c.loss_sense)
		vec_push(&d->results[ON_PARTITION], c);
}

static void merge_partition(struct result_change *c, const struct compared_event *e)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct level_harm *own = &e->at[side], *known = &c->at[side];
		const enum result_part part = own->requests == known->requests ? RESULT_LOSS :
		                                                                 RESULT_REQUESTS;

		if (result_exceeds(own, known, part))
			c->place[side] = e->place[side];
		level_harm_merge(&c->at[side], own);
	}
}

void diff_find_partitions(struct diff *d)
{
	try_partitions(d);
	const struct compared_event *all = d->tried_partitions.at;

	for (size_t i = 0, n = d->tried_partitions.len; i < n;) {
		struct result_change c = {all[i].service, all[i].level, .place = {NO_MATCH, NO_MATCH}};

		for (; i < n && all[i].service == c.service && all[i].level == c.level; i++)
			merge_partition(&c, &all[i]);
		add_partition_change(d, c);
	}
}
