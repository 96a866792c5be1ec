/* sampled_fleet - estimates the probability that any shard is broken from random samples */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/odds/odds_p.h"
#include "base/intern.h"

/* ---- the probability that any shard is broken, from random samples ---- */

#define MAX_SAMPLES 4096u
#define MIN_SAMPLES 16u
#define MAX_REPLICAS_SEEN 1e7 /* over all samples */
#define MAX_DRAW_SETS (1u << 22) /* sets of locations, over all picked shards */

struct fleet_simulation {
	struct odds *o;
	struct random random;
	struct fleet_failure failure;
	place_list failing; /* all places that may fail */
	bool *drawn, *down; /* [place] */
	uint32_t n;         /* number of samples */
	double *sets; /* [cause][set] for the shard `sets_shard`: probabilities before each cause */
	uint32_t sets_shard;
	/* The samples of the current estimate. Most are one of a few failures, such as of a zone. */
	struct strings *samples;
	struct table index; /* into `counts`, by str_id */
	VEC(struct shard_counts { uint32_t broken[TARGETS]; }) counts;
};

/* ---- a broken shard ---- */

/* Picks one of the sets that break the target, by its probability. */
static uint32_t draw_set(const struct exact_shard *s, const double *p, enum target target,
                         struct random *r)
{
	uint32_t last = 0;
	double all = 0, reached = 0;

	for (uint32_t set = 0; set < 1u << s->nlocations; set++)
		all += s->broken[set] >> target & 1 ? p[set] : 0;
	all *= random_fraction(r);
	for (uint32_t set = 0; set < 1u << s->nlocations && reached <= all; set++)
		if (s->broken[set] >> target & 1 && p[set] > 0) {
			reached += p[set];
			last = set;
		}
	return last;
}

/*
 * Draws whether a cause failed, given that `set` has failed after it. `p` has the probabilities
 * before it. Returns the set that had failed before it.
 */
static uint32_t draw_cause(const struct failure_cause *c, const double *p, uint32_t set,
                           struct random *r, bool *ret_down)
{
	uint32_t takes = (uint32_t)c->takes;
	double down = c->availability.down, all = p[set], reached = p[set] * c->availability.up;

	*ret_down = false;
	if (down <= 0 || (set & takes) != takes)
		return set;
	for (uint32_t part = takes; part; part = (part - 1) & takes)
		all += p[set & ~part] * down;
	all *= random_fraction(r);
	*ret_down = all >= reached;
	for (uint32_t part = takes; part && all >= reached; part = (part - 1) & takes) {
		reached += p[set & ~part] * down;
		if (all < reached)
			return set & ~part;
	}
	return set;
}

/* Computes `sets` once for each shard. Samples of the same shard follow each other. */
static void compute_cause_sets(struct fleet_simulation *f, const struct exact_shard *s,
                               uint32_t shard)
{
	size_t sets = (size_t)1 << s->nlocations, n = s->causes.len;

	if (f->sets && f->sets_shard == shard)
		return;
	free(f->sets);
	f->sets = xcalloc((n + 1) * sets, sizeof(*f->sets));
	f->sets_shard = shard;
	f->sets[0] = 1;
	for (size_t i = 0; i < n; i++) {
		double *after = f->sets + (i + 1) * sets;

		memcpy(after, after - sets, sets * sizeof(*after));
		apply_cause(&s->causes.at[i], s->nlocations, after);
	}
}

/* Draws which causes have failed, given that the shard is broken. */
static void draw_broken(struct fleet_simulation *f, const struct exact_shard *s, uint32_t shard,
                        enum target target)
{
	size_t sets = (size_t)1 << s->nlocations, n = s->causes.len;

	compute_cause_sets(f, s, shard);
	uint32_t set = draw_set(s, f->sets + n * sets, target, &f->random);
	for (size_t i = n; i-- > 0;) {
		place_id place = s->places.at[i];

		f->drawn[place] = true;
		set = draw_cause(&s->causes.at[i], f->sets + i * sets, set, &f->random, &f->down[place]);
	}
}

/*
 * Picks the broken shard for each sample: one for each of `n` equal parts of the sum of
 * probabilities. Skips blocks without a pick.
 */
static void pick_shards(struct fleet_simulation *f, const struct fleet_sums *sums,
                        enum target target, double sum, uint32_t *ret)
{
	double reached = 0, next = random_fraction(&f->random); /* next: position, in parts */
	uint32_t n = 0, last = 0; /* last shard that can be picked */

	for (size_t b = 0; b < sums->blocks.len; b++) {
		uint32_t first = (uint32_t)b * BLOCK_SHARDS, end = first + BLOCK_SHARDS;
		double before = reached, all = sums->blocks.at[b].by_sets[target];

		if (all <= 0)
			continue;
		for (uint32_t shard = first; next * sum < (before + all) * f->n && shard < end &&
		                             shard < f->o->model->nshards; shard++) {
			struct odds_result result;

			if (!is_in_fleet(f->o, model_service_of(f->o->model, shard)))
				continue;
			compute_or_bound(f->o, model_service_of(f->o->model, shard), shard, false, target,
			                 &result);
			if (!result.by_sets || result.odds.broken[target] <= 0)
				continue;
			last = shard;
			reached += result.odds.broken[target];
			/* once for each pick position within its probability */
			while (n < f->n && next * sum < reached * f->n) {
				ret[n++] = shard;
				next = n + random_fraction(&f->random);
			}
		}
		reached = before + all;
	}
	while (n < f->n) /* only by rounding */
		ret[n++] = last;
}

/* ---- samples ---- */

static void forget_samples(struct fleet_simulation *f)
{
	strings_free(f->samples);
	f->samples = NULL;
	table_release(&f->index);
	vec_free(&f->counts);
}

/*
 * Draws the failures of all places that aren't drawn yet, and counts the broken shards. See
 * count_broken_shards() for `targets` and `most`, which must stay the same until forget_samples().
 * Returns false if the work has to stop.
 */
static bool take_sample(struct fleet_simulation *f, uint8_t targets, uint32_t most,
                        uint32_t ret_shards[TARGETS])
{
	place_list *failed = &f->failure.trial.failed;

	vec_clear(failed);
	for (size_t i = 0; i < f->failing.len; i++) {
		place_id p = f->failing.at[i];
		bool down = f->drawn[p] ? f->down[p]
		                        : random_fraction(&f->random) < f->o->availability[p].down;

		f->drawn[p] = false;
		if (down)
			vec_push(failed, p);
	}
	if (!f->samples)
		f->samples = strings_new();
	str_id id = str_intern(f->samples, (const char *)failed->at, failed->len * sizeof(*failed->at));
	uint32_t at = table_find_or_add(&f->index, id, (uint32_t)f->counts.len);
	uint64_t work = f->failing.len;
	if (at == f->counts.len) {
		vec_push(&f->counts, (struct shard_counts){{0}});
		count_broken_shards(&f->failure, targets, most, f->counts.at[at].broken);
		work += f->o->model->nreplicas;
	}
	memcpy(ret_shards, f->counts.at[at].broken, sizeof(f->counts.at[at].broken));
	return !must_stop(&f->o->budget, work);
}

/*
 * Takes samples with a broken shard. Returns false if time ran out, because the answers can then
 * differ from those before.
 */
static bool sample_broken(struct fleet_simulation *f, const struct fleet_sums *sums,
                          enum target target, double sum, double *ret_broken)
{
	CLEANUP(free_pointer) uint32_t *picks = xcalloc(f->n, sizeof(*picks));
	uint32_t i = 0;

	forget_samples(f);
	pick_shards(f, sums, target, sum, picks);
	for (; i < f->n; i++) {
		const struct exact_shard *s = odds_find_shard(f->o, picks[i]);
		uint32_t shards[TARGETS];

		if (!s)
			break;
		draw_broken(f, s, picks[i], target);
		if (!take_sample(f, (uint8_t)(1u << target), UINT32_MAX, shards))
			break;
		*ret_broken += shards[target] ? 1.0 / shards[target] : 0;
	}
	return i == f->n;
}

/* ---- all shards ---- */

/* Returns how many samples there is time for if each has to check this many replicas. */
static uint32_t affordable_fleet_samples(const struct fleet_simulation *f, double replicas)
{
	double samples = MAX_REPLICAS_SEEN / (replicas + (double)f->failing.len);

	return (uint32_t)fmax(MIN_SAMPLES, fmin(samples, MAX_SAMPLES));
}

/*
 * Estimates the probability for targets with at least one broken shard on average, by random
 * samples of all states.
 */
static void simulate_frequent(struct fleet_simulation *f, uint8_t targets, double least_sum,
                              struct any_shard_odds ret[TARGETS])
{
	uint32_t shards[TARGETS], broken[TARGETS] = {0};

	/* finding the first broken shard takes about this part of a full pass */
	f->n = affordable_fleet_samples(f, f->o->model->nreplicas / (1 + least_sum));
	forget_samples(f);
	for (uint32_t i = 0; i < f->n; i++) {
		if (!take_sample(f, targets, 1, shards))
			return;
		for (enum target t = 0; t < TARGETS; t++)
			broken[t] += shards[t] > 0;
	}
	for (enum target t = 0; t < TARGETS; t++) {
		double low, high;

		find_interval(broken[t], f->n, &low, &high);
		if (targets >> t & 1)
			ret[t].simulated = narrow_bounds(low, high, &ret[t].at_least, &ret[t].most);
	}
}

/*
 * `sum` is the sum of probabilities over the shards that can be picked. The upper bounds of the
 * others are in `sums`.
 */
static void simulate_rare(struct fleet_simulation *f, const struct fleet_sums *sums,
                          enum target target, double sum, struct any_shard_odds *ret)
{
	double others = sums->others[target], broken = 0, low, high;
	uint32_t locations = sums->most_replicas < MAX_LOCATIONS ? sums->most_replicas : MAX_LOCATIONS;
	uint32_t most = MAX_DRAW_SETS >> locations;

	f->n = affordable_fleet_samples(f, f->o->model->nreplicas);
	f->n = f->n < most ? f->n : most;
	if (sum <= 0 || !sample_broken(f, sums, target, sum, &broken))
		return;
	find_interval(broken, f->n, &low, &high);
	ret->simulated = narrow_bounds(sum * low, sum * high + others, &ret->at_least, &ret->most);
}

static void simulate_targets(struct fleet_simulation *f, const struct fleet_sums *sums,
                             struct any_shard_odds ret[TARGETS])
{
	double least = (double)f->o->model->nshards;
	uint8_t frequent = 0;

	for (enum target t = 0; t < TARGETS; t++) {
		double sum = 0;

		for (size_t b = 0; b < sums->blocks.len; b++)
			sum += sums->blocks.at[b].by_sets[t];
		if (ret[t].exact || ret[t].most <= 1.0001 * ret[t].at_least)
			continue;
		if (sum + sums->others[t] < 1) {
			simulate_rare(f, sums, t, sum, &ret[t]);
			continue;
		}
		frequent |= (uint8_t)(1u << t);
		least = sum + sums->others[t] < least ? sum + sums->others[t] : least;
	}
	if (frequent)
		simulate_frequent(f, frequent, least, ret);
}

void simulate_fleet(struct odds *o, const struct fleet_sums *sums,
                    struct any_shard_odds ret[TARGETS])
{
	struct fleet_simulation f = {.o = o, .random = {o->seed}};
	uint32_t nplaces = o->model->ndomains + o->model->nshared;

	for (place_id p = 0; p < nplaces; p++)
		if (o->availability[p].down > 0)
			vec_push(&f.failing, p);
	fleet_failure_init(&f.failure, o);
	f.drawn = xcalloc(nplaces + 1, sizeof(*f.drawn));
	f.down = xcalloc(nplaces + 1, sizeof(*f.down));
	simulate_targets(&f, sums, ret);
	forget_samples(&f);
	fleet_failure_release(&f.failure);
	free_all(f.failing.at, f.drawn, f.down, f.sets);
}
