/* failover_time - adds up the pauses of each shard in a year: see analysis/odds/failover_time.h */
#include "analysis/odds/failover_time.h"

#include "analysis/odds/odds_p.h"
#include "engine/sweep.h"

#define MAX_FAILOVER_WORK ((uint64_t)1 << 29) /* evaluated replicas, which take some seconds */
#define RATE_UNKNOWN (-1.0)

/* Any two of `down`, `mtbf` and `mttr` say how often a place fails. */
static double failures_a_year(const struct model *m, place_id p)
{
	const struct attributes given = place_attributes(m, p);
	const struct place_odds v = availability_of(m, p);

	if (given.down >= 0 && v.down <= 0)
		return 0;
	if (given.mttr > 0 && v.down > 0)
		return v.down * SECONDS_A_YEAR / duration_seconds(given.mttr);
	if (given.mtbf > 0)
		return v.up * SECONDS_A_YEAR / duration_seconds(given.mtbf);
	return v.down > 0 ? RATE_UNKNOWN : 0;
}

struct failing_place {
	place_id place;
	double rate;
	double seconds_down; /* in a year */
};

/* A pause of unknown length lasts until the place is back. */
static void add_pause(struct failover_time *t, const struct failing_place *f, duration pause)
{
	if (f->rate < 0) {
		t->lacks_rate = true;
		return;
	}
	const double seconds = pause == DURATION_NONE ? f->seconds_down :
	                                                f->rate * duration_seconds(pause);

	t->count += f->rate;
	t->seconds += seconds;
	if ((float)seconds > t->most_seconds) {
		t->most_seconds = (float)seconds;
		t->cause = f->place;
	}
}

static void note_outage(struct failover_time *t, const struct failing_place *f)
{
	if ((float)f->seconds_down <= t->most_outage_seconds)
		return;
	t->most_outage_seconds = (float)f->seconds_down;
	t->outage_cause = f->place;
}

static void add_failure(struct sweep *sweep, const struct failing_place *f,
                        struct failover_time *all)
{
	const struct state *s = sweep_fail(sweep, &f->place, 1);
	size_t n;
	const uint32_t *affected = state_affected(s, &n);

	ARRAY_EACH(shard, affected, n) {
		const struct outcome *o = state_outcome(s, *shard);

		if (!target_holds(TARGET_WRITES, o))
			note_outage(&all[*shard], f);
		else if (o->rto)
			add_pause(&all[*shard], f, o->rto);
	}
	sweep_spend(sweep, sweep_evaluated(sweep) + n + STEP_REPLICAS);
}

void failover_times_find(struct analysis *a, struct failover_times *ret)
{
	const struct model *m = a->model;
	const uint32_t nplaces = m->ndomains + m->nshared;
	struct state *s = state_at_start(a);

	*ret = (struct failover_times){.of = xcalloc(m->nshards + 1ul, sizeof(*ret->of))};
	state_step(s, &(struct step){NULL, 0}, NULL); /* ends the pauses of earlier steps */
	struct sweep sweep = sweep_begin(s);

	sweep_use_stand_ins(&sweep, true);
	sweep_limit(&sweep, a->work_limit, MAX_FAILOVER_WORK);
	for (place_id p = ROOT + 1; p < nplaces; p++) {
		const struct failing_place f = {p, failures_a_year(m, p),
		                                place_down_probability(m, p) * SECONDS_A_YEAR};

		if ((f.rate <= 0 && f.seconds_down <= 0) || !place_can_fail(a, p))
			continue;
		ret->undecided = sweep_must_stop(&sweep);
		if (ret->undecided)
			break;
		work_set_progress(a->work_limit, "failovers", p, nplaces);
		add_failure(&sweep, &f, ret->of);
	}
	state_free(s);
}

void failover_times_release(struct failover_times *t)
{
	free_all(t->of);
}
