/* tolerance_changes - compares how many failures services and their shards survive */
#include "analysis/known_results.h"
#include "analysis/survive/survive.h"
#include "base/mem.h"
#include "diff/diff_p.h"

enum { AMPLE_TOLERANCE = 2 };

/* ---- services ---- */

/* Returns how many simultaneous failures count at a level: two, or what `survive` asks for. */
static int32_t count_compared_failures(const struct diff *d, uint32_t service, uint8_t level)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const struct service *sv = &m->services[service_owner(m, service)];
	uint64_t most = AMPLE_TOLERANCE;

	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		ARRAY_EACH(step, failure->steps, failure->nsteps)
			most = MAX(
				most, diff_count_failures(d, DIFF_NEW, step, (struct file_level){DIFF_NEW, level}));
	return (int32_t)MIN(most, TOLERANCE_UNBREAKABLE);
}

static bool is_implied_without_data(const struct service *sv)
{
	return sv->quorum_name && sv->sem.data_in == DATA_IN_NONE;
}

/* An implied quorum counts as having no data, but listing it changes nothing in the cluster. */
static bool is_implied_on_one_side(const struct diff *d, uint32_t service)
{
	const struct service *was = &diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]];
	const struct service *is = &diff_model(d, DIFF_NEW)->services[service];

	return is_implied_without_data(was) != is_implied_without_data(is);
}

/* Fills in a change from its `service` and `level`. Returns its senses. */
static unsigned compare_at_level(const struct diff *d, const struct tolerance *old,
                                 const struct tolerance *new, struct tolerance_change *ret)
{
	unsigned senses = 0;

	for (enum target t = 0; t < TARGETS && d->old_level[ret->level]; t++) {
		ret->at[DIFF_OLD][t] = old->at[t][d->old_level[ret->level]];
		ret->at[DIFF_NEW][t] = new->at[t][ret->level];
		if (t == TARGET_DATA && is_implied_on_one_side(d, ret->service))
			ret->at[DIFF_OLD][t] = ret->at[DIFF_NEW][t];
		ret->senses[t] = diff_sense_of_more(ret->at[DIFF_OLD][t], ret->at[DIFF_NEW][t],
		                                    DIFF_BETTER);
		if (ret->senses[t] == DIFF_WORSE &&
		    ret->at[DIFF_NEW][t] >= count_compared_failures(d, ret->service, ret->level))
			ret->senses[t] = DIFF_CHANGED;
		senses |= ret->senses[t];
	}
	return senses;
}

/* The result has no `lowered_by`, which would point into another model. */
static struct tolerance tolerance_to_compare(struct analysis *a, uint32_t service)
{
	const struct result_key key = {service, KNOWN_TOLERANCE, 0};
	const struct tolerance *known = analysis_recall(a, key);
	struct tolerance found;

	if (known)
		return *known;
	analysis_tolerance_for_clients(a, service, &found);
	memset(found.lowered_by, 0, sizeof(found.lowered_by));
	analysis_remember(a, key, &found, sizeof(found));
	return found;
}

static void compare_services(struct diff *d, uint32_t old, uint32_t new)
{
	const struct tolerance before = tolerance_to_compare(d->files[DIFF_OLD].analysis, old);
	const struct tolerance now = tolerance_to_compare(d->files[DIFF_NEW].analysis, new);

	d->undecided |= before.undecided || now.undecided;
	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++) {
		struct tolerance_change c = {.service = new, .level = level};
		unsigned senses = compare_at_level(d, &before, &now, &c);

		if (senses)
			vec_push(&d->tolerances, c);
	}
}

void diff_index_tolerances(struct diff *d)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;

	d->first_tolerance = arena_alloc(&d->arena, (n + 1ul) * sizeof(*d->first_tolerance));
	VEC_EACH(c, &d->tolerances)
		d->first_tolerance[c->service + 1]++;
	for (uint32_t s = 0; s < n; s++)
		d->first_tolerance[s + 1] += d->first_tolerance[s];
}

struct tolerance_changes diff_tolerances_of(const struct diff *d, uint32_t service)
{
	const size_t first = d->first_tolerance[service], n = d->first_tolerance[service + 1] - first;

	return (struct tolerance_changes){n ? &d->tolerances.at[first] : NULL, n};
}

/* ---- shards: some may get weaker while the weakest one of the service stays the same ---- */

/* Returns whether the worst reading of a vague place can change a tolerance without any edit. */
static bool may_have_vague_places(const struct diff *d)
{
	ARRAY_EACH(file, d->files, DIFF_SIDES)
		for (uint32_t v = 0; v < file->model->nservices; v++)
			if (service_may_have_vague_places(file->analysis, v))
				return true;
	return false;
}

/* `services` is [service of the new file]. */
static bool is_old_shard_of(const struct diff *d, const bool *services, uint32_t shard)
{
	struct analysis *a = d->files[DIFF_NEW].analysis;

	return d->shards[DIFF_NEW][shard] != NO_MATCH &&
	       services[analysis_placement_class(a, analysis_class_of(a, shard))->service];
}

/* `cache`: [class] tolerances that are known already */
static const struct tolerance *get_tolerance(struct diff *d, struct tolerance **cache,
                                             enum diff_side side, uint32_t shard)
{
	uint32_t class = analysis_class_of(d->files[side].analysis, shard);

	if (!cache[class]) {
		cache[class] = arena_alloc(&d->arena, sizeof(**cache));
		placement_class_tolerance(d->files[side].analysis, class, cache[class]);
		d->undecided |= cache[class]->undecided;
	}
	return cache[class];
}

/* The tolerances of one side under the worst reading, by the numbers of its vague classes. */
typedef VEC(struct tolerance *) vague_tolerances;

/* Returns `stated`, or the tolerance that a shard's vague places leave it at a level. */
static const struct tolerance *at_worst_reading(struct diff *d, vague_tolerances *cache,
                                                struct analysis *a, uint32_t shard, uint8_t level,
                                                const struct tolerance *stated)
{
	const struct vague_class *v = level ? vague_class_of(a, shard, level) : NULL;

	if (!v)
		return stated;
	while (cache->len <= v->number)
		vec_push(cache, NULL);
	if (!cache->at[v->number]) {
		cache->at[v->number] = arena_copy(&d->arena, stated, sizeof(*stated));
		lower_by_vague_class(a, v, cache->at[v->number]);
	}
	return cache->at[v->number];
}

static void keep_example(struct diff *d, uint32_t shard, unsigned senses,
                         const struct tolerance_change *c)
{
	struct tolerance_change *examples =
		d->shard_examples[model_service_of(diff_model(d, DIFF_NEW), shard)];

	if (senses & DIFF_BETTER && !examples[false].level)
		examples[false] = *c;
	if (senses & DIFF_WORSE && !examples[true].level)
		examples[true] = *c;
}

void diff_find_tolerances(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const bool *may_differ = may_have_vague_places(d) ? d->is_compared : d->is_affected;
	struct tolerance **cache[DIFF_SIDES];
	CLEANUP(vec_release) vague_tolerances old_vague = {0}, new_vague = {0};

	d->shard_examples = arena_alloc(&d->arena, (m->nservices + 1ul) * sizeof(*d->shard_examples));
	d->falls_to_zero = arena_alloc(&d->arena, m->nshards + 1ul);
	for (uint32_t s = 0; s < m->nservices; s++)
		if (may_differ[s])
			compare_services(d, d->services[DIFF_NEW][s], s);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		cache[side] = arena_alloc(&d->arena, analysis_class_count(d->files[side].analysis) *
		                                         sizeof(**cache));
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		if (!is_old_shard_of(d, may_differ, shard))
			continue;
		const struct tolerance *before =
			get_tolerance(d, cache[DIFF_OLD], DIFF_OLD, d->shards[DIFF_NEW][shard]);
		const struct tolerance *now = get_tolerance(d, cache[DIFF_NEW], DIFF_NEW, shard);
		const uint32_t service = model_service_of(m, shard);

		for (uint8_t level = 1; level <= m->nlevels; level++) {
			struct tolerance_change c = {.service = service, .level = level};
			const struct tolerance *was = at_worst_reading(
				d, &old_vague, d->files[DIFF_OLD].analysis, d->shards[DIFF_NEW][shard],
				d->old_level[level], before);
			const struct tolerance *is = at_worst_reading(
				d, &new_vague, d->files[DIFF_NEW].analysis, shard, level, now);
			const unsigned senses = compare_at_level(d, was, is, &c) & ~(unsigned)DIFF_CHANGED;

			if (senses == DIFF_WORSE && diff_were_instances_idle(d, shard, &c))
				continue;
			if (senses)
				keep_example(d, shard, senses, &c);
			d->shard_senses[shard] |= (uint8_t)senses;
			for (enum target t = 0; t < TARGETS; t++)
				d->falls_to_zero[shard] |= c.at[DIFF_NEW][t] < MIN(c.at[DIFF_OLD][t], 1);
		}
	}
}
