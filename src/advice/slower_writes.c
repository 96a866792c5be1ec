/* slower_writes - finds writes that take much longer after an edit, always or after a failure */
#include "advice/moves/suggest.h"
#include "advice/regressions_p.h"
#include "analysis/latency/latency.h"
#include "engine/sweep.h"

/* The longest for any shard. */
struct write_times {
	duration usual, after_failure;
};

static struct write_times find_write_times(const struct diff_file *file, uint32_t service)
{
	struct analysis *a = file->analysis;
	struct rtts *rtts = rtts_new(file->model, NULL);
	struct slowdowns search = {.a = a, .rtts = rtts, .factor = SLOWDOWN_FACTOR};
	struct write_times times = {0};

	for (uint32_t level = 1; level <= file->model->nlevels; level++)
		search.levels.has[level] = true;
	CLASSES_EACH(i, a, service) {
		const struct placement_class *class = analysis_placement_class(a, i);
		struct shard_latency usual;

		latency_compute(analysis_engine(a), rtts, class->first_shard, class->start, &usual);
		times.usual = duration_max(times.usual, usual.of[REQUEST_WRITE].time);
		const struct slowdown *slowdown = slowdown_of(&search, class->first_shard);

		if (slowdown->found)
			times.after_failure = duration_max(times.after_failure, slowdown->after.time);
	}
	slowdowns_release(&search);
	rtts_free(rtts);
	return times;
}

/* Returns the longest time of the shards that still accept writes after a failure. */
static duration find_write_time_after(struct sweep *sweep, const struct analysis *a,
                                      const struct rtts *rtts, const struct compared_event *failure)
{
	const struct state *s = sweep_fail(sweep, &failure->place[DIFF_NEW], 1);
	duration longest = 0;

	CLASSES_EACH(i, a, failure->service) {
		const uint32_t shard = analysis_placement_class(a, i)->first_shard;
		struct shard_latency then;

		sweep_spend(sweep, 4);
		latency_compute(analysis_engine(a), rtts, shard, state_transition(s, shard), &then);
		if (then.of[REQUEST_WRITE].time != DURATION_NONE)
			longest = MAX(longest, then.of[REQUEST_WRITE].time);
	}
	return longest;
}

static bool is_inside_any(const struct model *m, const place_list *outer, domain_id d)
{
	VEC_EACH(p, outer)
		if (domain_contains(m, *p, d))
			return true;
	return false;
}

/* Lists the widest domains whose failure makes writes much slower than `like.before`. */
static void list_slowing_failures(const struct diff_file *now, const compared_events *failures,
                                  struct regression like, regression_list *ret)
{
	struct rtts *rtts = rtts_new(now->model, NULL);
	struct sweep sweep = sweep_begin(state_new(analysis_engine(now->analysis)));
	CLEANUP(vec_release) place_list listed = {0};

	sweep_follow(&sweep, like.service);
	sweep_limit(&sweep, analysis_work_limit(now->analysis), SWEEP_UNLIMITED);
	VEC_EACH(e, failures) {
		like.place = e->place[DIFF_NEW];
		if (e->service != like.service || e->level == LEVEL_SHARED || sweep_must_stop(&sweep) ||
		    is_inside_any(now->model, &listed, like.place))
			continue;
		like.after = find_write_time_after(&sweep, now->analysis, rtts, e);
		if (!write_is_much_slower(like.before, like.after))
			continue;
		vec_push(&listed, like.place);
		vec_push(ret, like);
	}
	state_free(sweep.state);
	rtts_free(rtts);
}

void find_slower_writes(const struct diff *d, uint32_t service, const compared_events *failures,
                        regression_list *ret)
{
	if (!diff_model(d, DIFF_NEW)->services[service].sem.min_fragments) /* it writes nothing */
		return;
	const struct write_times was = find_write_times(&d->files[DIFF_OLD], service);
	const struct write_times is = find_write_times(&d->files[DIFF_NEW], service);
	const duration worst = duration_max(was.usual, was.after_failure);
	struct regression r = {service, REGRESSION_SLOWER, .place = NO_PLACE, .before = was.usual,
	                       .after = is.usual};

	if (write_is_much_slower(was.usual, is.usual))
		vec_push(ret, r);
	r.before = duration_max(worst, is.usual);
	if (write_is_much_slower(worst, is.after_failure))
		list_slowing_failures(&d->files[DIFF_NEW], failures, r, ret);
}
