/* sampled_shard - estimates the probability that a shard is broken from random samples */
#include <math.h>
#include <stdlib.h>

#include "analysis/odds/odds_p.h"
#include "analysis/symmetry_p.h"

/* ---- the probability that a shard is broken, from random samples ---- */

/*
 * All states with at most one failed place are evaluated exactly, and only the others are sampled.
 * That keeps the interval narrow if failures are rare.
 *
 * Random numbers are integers, and the only function of libm is sqrt, whose result is exact. So the
 * same file and seed give the same results on every machine.
 */

/* ln 200: 99% confidence, with half of the rest on each side */
#define LOG_CONFIDENCE 5.298317366548036

/* Returns the upper bound for the expected sum if independent values up to 1 add up to `sum`. */
static double most_expected(double sum)
{
	double root = sqrt(2 * LOG_CONFIDENCE) + sqrt(2 * LOG_CONFIDENCE + 4 * sum);

	return sum <= 0 ? LOG_CONFIDENCE : root * root / 4;
}

static double least_expected(double sum)
{
	double excess = sum - LOG_CONFIDENCE / 3;
	double root = excess <= 0 ? 0
	                          : sqrt(2 * LOG_CONFIDENCE + 4 * excess) - sqrt(2 * LOG_CONFIDENCE);

	return root * root / 4;
}

void find_interval(double sum, double n, double *ret_low, double *ret_high)
{
	double low = least_expected(sum) / n, low_by_rest = 1 - most_expected(n - sum) / n;
	double high = most_expected(sum) / n, high_by_rest = 1 - least_expected(n - sum) / n;

	*ret_low = low > low_by_rest ? low : low_by_rest;
	*ret_high = high < high_by_rest ? high : high_by_rest;
}

bool narrow_bounds(double low, double high, double *least, double *most)
{
	if (low > *most || high < *least || (low <= *least && high >= *most))
		return false;
	*least = low > *least ? low : *least;
	*most = high < *most ? high : *most;
	return true;
}

/* ---- one shard ---- */

#define MIN_SHARD_SAMPLES 1000u
#define MAX_SHARD_SAMPLES 16384u
#define ALL_SHARD_WORK (MAX_ODDS_WORK / 4) /* for all shards together */

struct shard_simulation {
	struct odds *o;
	struct failure_trial trial;
	uint32_t service, shard;
	const place_list *places; /* places that may fail */
	/* [place][m] probability that at least m of this place and the later ones fail */
	double (*at_least_failing)[3];
	struct symmetry symmetry; /* only begun if each sample takes a step */
	struct table broken;      /* targets as bits, by symmetry_key() */
	bool stopped; /* by the work limit: the samples are incomplete */
};

/* Draws at least two failed places. */
static void draw_failures(struct shard_simulation *s, struct random *r)
{
	int missing = 2;

	vec_clear(&s->trial.failed);
	for (size_t i = 0; i < s->places->len; i++) {
		double down = s->o->availability[s->places->at[i]].down;

		if (missing)
			down *= s->at_least_failing[i + 1][missing - 1] / s->at_least_failing[i][missing];
		if (random_fraction(r) >= down)
			continue;
		vec_push(&s->trial.failed, s->places->at[i]);
		missing -= missing > 0;
	}
}

static uint8_t broken_by_sample(struct shard_simulation *s)
{
	if (!s->symmetry.shape)
		return broken_in_trial(&s->trial, s->service, s->shard);
	const uint64_t key = symmetry_key(&s->symmetry, s->trial.failed.at, s->trial.failed.len);

	if (table_first(&s->broken, key) == TABLE_END)
		table_add(&s->broken, key, broken_in_trial(&s->trial, s->service, s->shard));
	return (uint8_t)table_value(&s->broken, table_first(&s->broken, key));
}

static void add_outcome(struct shard_simulation *s, double weight, double sums[TARGETS])
{
	const uint8_t broken = broken_by_sample(s);

	for (enum target t = 0; t < TARGETS; t++)
		sums[t] += broken >> t & 1 ? weight : 0;
	s->stopped = must_stop(&s->o->budget, 1 + s->trial.evaluated);
	s->trial.evaluated = 0;
}

/* Adds the results of all states with at most one failed place. */
static void add_single_failures(struct shard_simulation *s, double sums[TARGETS])
{
	double none = 1;

	for (size_t i = 0; i < s->places->len; i++)
		none *= s->o->availability[s->places->at[i]].up;
	vec_clear(&s->trial.failed);
	add_outcome(s, none, sums);
	for (size_t i = 0; i < s->places->len && !s->stopped; i++) {
		struct place_odds v = s->o->availability[s->places->at[i]];

		vec_clear(&s->trial.failed);
		vec_push(&s->trial.failed, s->places->at[i]);
		add_outcome(s, none / v.up * v.down, sums);
	}
}

/* Returns how many samples there is time for, or 0 if they are too few to be useful. */
static uint32_t affordable_shard_samples(struct odds *o, uint32_t service, uint32_t shard,
                                         size_t nplaces)
{
	bool whole = o->a->simulates_shared || must_simulate(o->a, service) ||
	             depends_on_others(&o->model->services[service]);
	uint64_t replicas = shard_size(o->model, shard) +
	                    (whole ? o->model->nreplicas + STEP_REPLICAS : 0);
	uint64_t samples = ALL_SHARD_WORK / o->model->nshards / (replicas * REPLICA_WORK);

	if (samples < nplaces + MIN_SHARD_SAMPLES)
		return 0;
	samples = samples - nplaces < MAX_SHARD_SAMPLES ? samples - nplaces : MAX_SHARD_SAMPLES;
	return spend_work(&o->budget, (samples + nplaces) * replicas * REPLICA_WORK)
	               ? (uint32_t)samples
	               : 0;
}

static bool is_narrow(const struct shard_odds *odds)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (odds->broken[t] > 1.01 * odds->at_least[t])
			return false;
	return true;
}

void simulate_shard(struct odds *o, uint32_t service, uint32_t shard, struct shard_odds *ret)
{
	struct shard_simulation s = {.o = o, .trial = {.a = o->a}, .service = service,
	                             .shard = shard, .places = &o->places};
	double single[TARGETS] = {0}, hits[TARGETS] = {0};
	struct random r = {o->seed};

	if (is_narrow(ret) || !list_failing_places(o, service, shard, SIZE_MAX, &o->places))
		return;
	size_t nplaces = o->places.len;
	uint32_t n = affordable_shard_samples(o, service, shard, nplaces);
	if (!n)
		return;
	s.at_least_failing = xcalloc(nplaces + 1, sizeof(*s.at_least_failing));
	s.at_least_failing[nplaces][0] = 1;
	for (size_t i = nplaces; i-- > 0;) {
		struct place_odds v = o->availability[o->places.at[i]];
		const double *later = s.at_least_failing[i + 1];

		s.at_least_failing[i][0] = 1;
		for (int m = 1; m <= 2; m++)
			s.at_least_failing[i][m] = v.down * later[m - 1] + v.up * later[m];
	}
	if (must_simulate(o->a, service)) {
		symmetry_begin(&s.symmetry, o->a, service, ANY_LEVEL);
		trial_follow(&s.trial, service);
	}
	add_single_failures(&s, single);
	for (uint32_t i = 0; i < n && s.at_least_failing[0][2] > 0 && !s.stopped; i++) {
		draw_failures(&s, &r);
		add_outcome(&s, 1, hits);
	}
	for (enum target t = 0; t < TARGETS && !s.stopped; t++) {
		double low, high, several = s.at_least_failing[0][2];

		find_interval(hits[t], n, &low, &high);
		narrow_bounds(single[t] + several * low, single[t] + several * high, &ret->at_least[t],
		              &ret->broken[t]);
	}
	failure_trial_release(&s.trial);
	symmetry_release(&s.symmetry);
	table_release(&s.broken);
	free(s.at_least_failing);
}
