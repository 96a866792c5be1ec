/*
 * partitions - cuts off the same domains in both files, and compares the worst of each level
 *
 * A partition visits every shard that is followed. To stay linear, each service is tried alone, and
 * only with the domains around it. In a service with many shards, one shard of each placement class
 * stands for the others.
 */
#include "analysis/analysis_p.h"
#include "analysis/whatif/outcome_table.h"
#include "diff/diff_p.h"

enum { FEW_SHARDS = 16 };

/* The partitions of one service in one version. */
struct partition_trials {
	struct diff *d;
	enum diff_side side;
	struct sweep sweep;
	uint32_t service;  /* of the new file */
	place_list places; /* that are tried next */
};

/* A shard in each file, or NO_MATCH. */
struct shard_pair {
	uint32_t at[DIFF_SIDES];
};
typedef VEC(struct shard_pair) shard_pairs;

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

/* Adds the places around a shard in either version, so that both try the same ones. */
static void add_places_of_shard(struct partition_trials *t, struct shard_pair shard)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct analysis *a = t->d->files[side].analysis;
		CLEANUP(vec_release) place_list around = {0};

		if (shard.at[side] == NO_MATCH)
			continue;
		ARRAY_EACH(at, shard_places(a->model, shard.at[side]), shard_size(a->model, shard.at[side]))
			places_around(a, NULL, *at, &around);
		VEC_EACH(p, &around)
			vec_push(&t->places, side == t->side ? *p : t->d->places[side][*p]);
	}
}

/* ---- trying them ---- */

/* Takes a step. Returns a hash of what it does to the shards. */
static uint64_t take_event(struct sweep *sweep, enum verb verb, place_id p)
{
	struct action action = action_on(verb, p, NO_PLACE);
	const struct state *s = sweep_try(sweep, &(struct step){&action, 1});
	uint64_t hash = 0;
	size_t n;
	const uint32_t *touched = state_touched(s, &n);

	ARRAY_EACH(shard, touched, n)
		hash += hash_mix(hash_pair(*shard, state_transition(s, *shard)));
	sweep_spend(sweep, 16 + n / 2);
	return hash;
}

/*
 * Returns what a partition does to `n` shards, without what any partition does: some clients are on
 * the wrong side, and a failover pauses and risks as much as after a failure.
 */
static const struct failure_harm *try_partition(struct partition_trials *t, place_id p,
                                                uint32_t first, uint32_t n)
{
	struct level_harm r = {0};

	take_event(&t->sweep, VERB_ISOLATE, p);
	for (uint32_t shard = first; shard < first + n; shard++) {
		level_harm_add_shard(&r, t->sweep.state, shard);
		r.is_cut_off |= shard_is_cut_off(t->sweep.state, shard);
	}
	const duration lost = harm_lost_writes(&r);

	r.requests = health_is_outage(r.requests) ? r.requests : HEALTH_RUNNING;
	r.missing = (struct missing_data){
		.flags = (lost ? SHARD_WRITES_LOST : 0) | (r.missing.flags & SHARD_CONFLICTS),
		.lost = lost};
	r.pause = 0;
	return arena_copy(&t->d->arena, &(struct failure_harm){.worst = r},
	                  sizeof(struct failure_harm));
}

/* Adds a row for each listed place. Those whose failures take equivalent replicas share a trial. */
static void try_listed_partitions(struct partition_trials *t, uint32_t first, uint32_t n)
{
	CLEANUP(table_release) struct table alike = {0};
	harm_rows *rows = &t->d->harms.partitions;

	VEC_KEEP(p, &t->places, *p < diff_model(t->d, t->side)->ndomains);
	place_list_unique(&t->places);
	VEC_EACH(p, &t->places) {
		struct harm_row row = diff_row_of_place(t->d, t->side, *p);

		if (!row.level || sweep_must_stop(&t->sweep))
			continue;
		const uint32_t like = table_find_or_add(&alike, take_event(&t->sweep, VERB_KILL, *p),
		                                        (uint32_t)rows->len);

		row.subject = t->service;
		row.harm = like < rows->len ? rows->at[like].harm : try_partition(t, *p, first, n);
		vec_push(rows, row);
	}
	sweep_undo(&t->sweep);
	vec_clear(&t->places);
}

static void try_partitions_of_service(struct partition_trials *t)
{
	const struct service *sv = diff_service_on(t->d, DIFF_NEW, t->service);
	const struct service *own = diff_service_on(t->d, t->side, t->service);
	const bool is_whole = has_few_shards(t->d, t->service);
	CLEANUP(vec_release) shard_pairs shards = {0};

	list_example_shards(t->d, t->service, &shards);
	ARRAY_EACH(need, sv->needs, is_whole ? sv->nneeds : 0)
		if (t->d->is_edited[need->service] && t->d->is_compared[need->service])
			list_example_shards(t->d, need->service, &shards);
	VEC_EACH(shard, &shards) {
		if (!is_whole && shard->at[t->side] == NO_MATCH)
			continue;
		add_places_of_shard(t, *shard);
		if (is_whole)
			continue;
		state_follow_shards(t->sweep.state, &shard->at[t->side], 1);
		try_listed_partitions(t, shard->at[t->side], 1);
	}
	sweep_follow(&t->sweep, diff_service_number(t->d, t->side, t->service));
	try_listed_partitions(t, own->first_shard, own->nshards);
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

void diff_try_partitions(struct diff *d, enum diff_side side, const bool *is_swept)
{
	struct analysis *a = d->files[side].analysis;
	struct partition_trials t = {d, side, .sweep = sweep_begin(state_at_start(a))};

	sweep_limit(&t.sweep, a->work_limit, SWEEP_UNLIMITED);
	sweep_use_stand_ins(&t.sweep, true);
	for (; t.service < diff_model(d, DIFF_NEW)->nservices && !sweep_must_stop(&t.sweep);
	     t.service++)
		if (is_swept[t.service] && may_partition_differently(d, t.service))
			try_partitions_of_service(&t);
	state_free(t.sweep.state);
	vec_free(&t.places);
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

static void merge_partition(struct result_change *c, const struct harm_row *row)
{
	const struct level_harm *own = &row->harm->worst, *known = &c->at[row->side];

	if (result_exceeds(own, known,
	                   own->requests == known->requests ? RESULT_LOSS : RESULT_REQUESTS))
		c->place[row->side] = row->place;
	level_harm_merge(&c->at[row->side], own);
}

void diff_find_partitions(struct diff *d)
{
	const struct harm_row *all = d->harms.partitions.at;

	for (size_t i = 0, n = d->harms.partitions.len; i < n;) {
		struct result_change c = {all[i].subject, all[i].level, .place = {NO_MATCH, NO_MATCH}};

		for (; i < n && all[i].subject == c.service && all[i].level == c.level; i++)
			merge_partition(&c, &all[i]);
		add_partition_change(d, c);
	}
}
