/* forecast - compares each shard before and after steps. Equal shards are compared once. */
#include "analysis/whatif/forecast.h"

#include "analysis/latency/latency.h"
#include "analysis/unknowns/next_step_trials.h"
#include "analysis/whatif/outcome_table.h"
#include "base/table.h"
#include "engine/harm.h"
#include "engine/sweep.h"
#include "model/shown_services.h"

/* ---- a shard at one point in time ---- */

/* A state, and what its outcomes don't show. */
struct point_in_time {
	const struct state *state;
	const struct model *model;
	struct machine_load *machines; /* NULL if none is overloaded */
	struct service_delay *slower;  /* [nservices]; NULL if no domain is slow */
	struct rtts *rtts;
	bool has_strains;
};

static void point_init(struct point_in_time *at, const struct state *s, struct loads *loads)
{
	const struct model *m = engine_model(state_engine(s));
	size_t nslow, ncuts;
	uint32_t others;

	*at = (struct point_in_time){.state = s, .model = m};
	state_cuts(s, &ncuts);
	state_slow_marks(s, &nslow);
	if (nslow) {
		at->slower = latency_find_slower_services(s);
		at->rtts = rtts_new(m, s);
	}
	if (loads && m->knows_load) {
		struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));

		loads_in(loads, s, machines);
		if (load_most_overloaded(m, machines, &others) != NO_DOMAIN)
			at->machines = machines;
		else
			free(machines);
	}
	at->has_strains = ncuts || at->slower || at->machines;
}

static void point_release(struct point_in_time *at)
{
	rtts_free(at->rtts);
	free_all(at->machines, at->slower);
}

static bool is_slower(const struct point_in_time *at, uint32_t service, uint32_t shard)
{
	if (!at->slower || at->slower[service].longer <= 0)
		return false;
	if (at->slower[service].shards == at->model->services[service].nshards)
		return true;
	if (at->slower[service].why == SLOWER_NEEDS)
		return true;
	return latency_find_slower_shard(at->state, at->rtts, shard).longer > 0;
}

/* Returns the flags that depend on where the replicas of a shard are. */
static shard_flags strains_of_shard(const struct point_in_time *at, uint32_t service,
                                    uint32_t shard)
{
	shard_flags strains = 0;

	if (shard_is_cut_off(at->state, shard))
		strains |= SHARD_CUT_OFF;
	if (is_slower(at, service, shard))
		strains |= SHARD_SLOW;
	if (!at->machines)
		return strains;
	ARRAY_EACH(d, shard_places(at->model, shard), shard_size(at->model, shard))
		if (load_is_too_high(&at->machines[*d], 1))
			strains |= SHARD_OVERLOAD;
	return strains;
}

static inline uint64_t key_of_shard(const struct point_in_time *at, uint32_t service,
                                    uint32_t shard)
{
	const uint64_t key = snapshot_key(at->state, &at->model->services[service], shard);

	if (!at->has_strains)
		return key;
	return hash_mix(key + 1) + strains_of_shard(at, service, shard);
}

/* Returns whether the snapshot of a shard, which is slow to find, has more than its outcome. */
static bool needs_snapshot(const struct model *m, const struct service *sv,
                           const struct outcome *o)
{
	if (!outcome_is_running(o))
		return sv->nneeds > 0;
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->mode == NEED_FREEZE || need->mode == NEED_NO_NEW_MEMBERS ||
		    service_is_part(&m->services[need->service]))
			return true;
	return false;
}

static struct service_health describe_shard(const struct point_in_time *at, uint32_t service,
                                            uint32_t shard)
{
	const struct outcome o = *state_outcome(at->state, shard);
	shard_flags flags = shard_flags_of(&o) | strains_of_shard(at, service, shard);
	struct shard_snapshot snapshot = {.waits_for = NO_SERVICE};

	if (needs_snapshot(at->model, &at->model->services[service], &o))
		snapshot = snapshot_of_shard(at->state, shard);
	flags |= snapshot.flags & ~SHARD_PART_REMAINS;
	struct service_health c = service_health_of_equal_shards(flags, 1);

	service_health_add_snapshot(&c, &snapshot);
	c.missing = state_missing_data(at->state, shard);
	if (flags & SHARD_SLOW)
		c.slower = at->slower[service].longer;
	return c;
}

/* ---- a shard before and after ---- */

/* Shards of a service that are equal at both times. The health levels are for one of them. */
struct equal_changes {
	uint32_t first, nshards;
	struct service_health now;
	struct service_change change;
	shard_flags harm; /* the problems that its outcome gains */
};

#define NO_CHANGES UINT32_MAX

struct forecaster {
	struct sweep sweep; /* undoes the steps of the last forecast */
	struct loads *loads;
	struct next_step_trials *trials;
	uncertain_services doubts; /* of the last forecast */
	struct point_in_time now, then;
	struct state *idle; /* after a step in which nothing happens */
	VEC(struct equal_changes) changes;
	struct table index;   /* of `changes` */
	uint32_t *changes_of; /* [nshards] index in `changes`, or NO_CHANGES */
};

static struct equal_changes compare_shard(const struct forecaster *work, uint32_t service,
                                          uint32_t shard)
{
	const struct service *sv = &work->now.model->services[service];
	const struct outcome was = *state_outcome(work->now.state, shard);
	const struct outcome idle = *state_outcome(work->idle, shard);
	const struct outcome is = *state_outcome(work->then.state, shard);
	const struct service_health now = describe_shard(&work->now, service, shard);
	struct service_health then = describe_shard(&work->then, service, shard);

	if (availability_serves(is.writes))
		service_health_add_pause(&then, sv, is.rto);
	const shard_flags worse = shard_flags_between(&was, &idle, &is, service_accepted_pause(sv));
	shard_flags added = worse | (then.flags & ~now.flags);

	if (then.slower > now.slower)
		added |= SHARD_SLOW;
	if (now.stopped)
		added &= ~(STOP_FLAGS | SHARD_WAITS);
	if (was.loss.verdict ==
	    DATA_LOST) /* these writes were missing before, with the rest of the data */
		added &= worse | ~SHARD_WRITES_AT_RISK;
	const bool worsens_outage = now.stopped && worse & STOP_FLAGS;
	const impact_mask impacts = impacts_of(added, then.flags) |
	                            (worsens_outage ? 1u << IMPACT_ANY : 0);

	return (struct equal_changes){
		.first = shard,
		.now = now,
		.harm = worse & ~RESERVE_FLAGS,
		.change = {
			.then = then, .added = added, .impacts = impacts, .worsens_outage = worsens_outage}};
}

static void add_shard_to_forecast(struct forecaster *work, uint32_t service, uint32_t shard)
{
	const uint64_t before = key_of_shard(&work->now, service, shard);
	const uint64_t after = key_of_shard(&work->then, service, shard);
	const uint32_t known = (uint32_t)work->changes.len;
	const uint32_t at = table_find_or_add(&work->index, hash_mix(before + 1) + after, known);

	if (at == known)
		vec_push(&work->changes, compare_shard(work, service, shard));
	work->changes.at[at].nshards++;
	work->changes_of[shard] = at;
}

const struct service_change *service_change_of_shard(const struct forecast *f, uint32_t shard)
{
	const uint32_t at = f->work->changes_of[shard];

	return at == NO_CHANGES ? NULL : &f->work->changes.at[at].change;
}

/* ---- a service ---- */

void service_change_merge(struct service_change *sum, const struct service_change *part)
{
	service_health_merge(&sum->then, &part->then);
	sum->added |= part->added;
	sum->impacts |= part->impacts;
	sum->worsens_outage |= part->worsens_outage;
	sum->is_in_doubt |= part->is_in_doubt;
}

static struct service_health repeat_shard(struct service_health c, uint32_t n)
{
	c.nshards = c.nworst = c.nrequests = c.ndata = n;
	c.stopped *= n;
	return c;
}

static enum health_trend trend_between(const struct service_health *now,
                                       const struct service_health *then, bool is_harmed)
{
	if (health_is_outage(now->worst) && !health_is_outage(then->worst))
		return TREND_RUNS_AGAIN;
	if (is_harmed || !health_is_problem(now->worst))
		return TREND_OTHER;
	if (then->worst != now->worst || then->nworst != now->nworst)
		return TREND_OTHER;
	if (then->requests != now->requests || then->data != now->data)
		return TREND_OTHER;
	if (then->stopped != now->stopped || then->slower != now->slower)
		return TREND_OTHER;
	return TREND_SAME;
}

/* What the steps before the last one have done to a service. */
struct earlier_harm { duration pause; bool loses_data; };

static void forecast_service(struct forecast *f, uint32_t service, struct earlier_harm earlier)
{
	struct forecaster *work = f->work;
	const struct service *sv = &work->now.model->services[service];
	const size_t first = work->changes.len;
	struct service_change *sum = &f->services[service];
	struct service_health now = {.nshards = 0};
	bool is_harmed = earlier.pause || earlier.loses_data;

	for (uint32_t i = 0; i < sv->nshards; i++)
		add_shard_to_forecast(work, service, sv->first_shard + i);
	for (size_t i = first; i < work->changes.len; i++) {
		struct equal_changes *equal = &work->changes.at[i];

		equal->change.is_in_doubt = sum->is_in_doubt && !equal->change.then.stopped;
		const struct service_health before = repeat_shard(equal->now, equal->nshards);
		struct service_change change = equal->change;

		change.then = repeat_shard(change.then, equal->nshards);
		service_health_merge(&now, &before);
		service_change_merge(sum, &change);
		forecast_total_add_shards(&f->total, equal->harm, state_outcome(f->then, equal->first),
		                          equal->nshards);
		is_harmed |= equal->harm != 0;
	}
	if (earlier.pause) {
		service_health_add_pause(&sum->then, sv, earlier.pause);
		sum->added |= SHARD_PAUSE;
	}
	if (earlier.loses_data)
		sum->added |= sum->then.flags & LOSS_FLAGS;
	sum->trend = trend_between(&now, &sum->then, is_harmed);
}

struct service_health service_change_news(const struct service_change *change)
{
	const struct service_health *then = &change->then;

	if (change->trend != TREND_OTHER || change->added & DATA_FLAGS)
		return *then;
	if (then->data >= HEALTH_DATA_OFFLINE)
		return *then;
	return service_health_of_requests(then);
}

/* ---- all services ---- */

void forecast_init(struct forecast *f, const struct state *now, struct loads *loads)
{
	const struct model *m = engine_model(state_engine(now));
	struct forecaster *work = xcalloc(1, sizeof(*work));

	work->loads = loads;
	work->trials = next_step_trials_new(now, NO_SERVICE);
	point_init(&work->now, now, loads);
	work->idle = state_clone(now);
	state_step(work->idle, &(struct step){NULL, 0}, NULL);
	work->changes_of = xcalloc(m->nshards + 1ul, sizeof(*work->changes_of));
	*f = (struct forecast){.then = state_clone(now), .work = work};
	work->sweep = sweep_begin(f->then);
	f->services = xcalloc(m->nservices + 1ul, sizeof(*f->services));
}

void forecast_release(struct forecast *f)
{
	point_release(&f->work->now);
	state_free(f->work->idle);
	state_free(f->then);
	next_step_trials_free(f->work->trials);
	free_all(f->work->doubts.at, f->work->changes.at, f->work->changes_of, f->work, f->services);
}

const struct state *forecast_start(const struct forecast *f)
{
	return f->work->now.state;
}

static void forget_last_forecast(struct forecast *f)
{
	const struct model *m = f->work->now.model;

	sweep_undo(&f->work->sweep);
	vec_clear(&f->work->changes);
	memset(f->work->changes_of, 0xff, m->nshards * sizeof(*f->work->changes_of));
	memset(f->services, 0, m->nservices * sizeof(*f->services));
	f->total = (struct forecast_total){.pause = 0};
	f->doubted = 0;
}

static void add_harm_of_last_step(const struct state *s, struct earlier_harm *ret)
{
	const uint32_t nservices = engine_model(state_engine(s))->nservices;
	CLEANUP(free_pointer) struct step_delta *deltas = xcalloc(nservices + 1ul, sizeof(*deltas));

	state_last_service_deltas(s, deltas);
	for (uint32_t service = 0; service < nservices; service++) {
		ret[service].pause = duration_max(ret[service].pause, deltas[service].harm.pause);
		ret[service].loses_data |= deltas[service].harm.count[IMPACT_UNSAFE] > 0;
	}
}

static void mark_services_in_doubt(struct forecast *f)
{
	next_step_trials_find(f->work->trials, f->then, &f->work->doubts);
	VEC_EACH(doubt, &f->work->doubts) {
		f->doubted |= doubt->is_about_data ? LOSS_FLAGS : STOP_FLAGS;
		if (doubt->service != NO_SERVICE)
			f->services[service_owner(f->work->now.model, doubt->service)].is_in_doubt = true;
	}
}

void forecast_steps(struct forecast *f, const struct step *steps, size_t n)
{
	const struct model *m = f->work->now.model;
	CLEANUP(free_pointer)
	struct earlier_harm *earlier = xcalloc(m->nservices + 1ul, sizeof(*earlier));

	forget_last_forecast(f);
	for (size_t i = 0; i < n; i++) {
		if (i > 0)
			add_harm_of_last_step(f->then, earlier);
		state_step(f->then, &steps[i], NULL);
	}
	if (!f->only)
		mark_services_in_doubt(f);
	point_init(&f->work->then, f->then, f->work->loads);
	for (uint32_t service = 0; service < m->nservices; service++) {
		if (f->only && !f->only[service])
			continue;
		if (!service_is_part(&m->services[service]))
			forecast_service(f, service, earlier[service]);
	}
	point_release(&f->work->then);
	table_release(&f->work->index);
}

struct impacted_services forecast_count_services(const struct forecast *f)
{
	const struct model *m = f->work->now.model;
	const uint32_t nown = model_count_own_services(m);
	const impact_mask stops = impacts_of(STOP_FLAGS, 0);
	CLEANUP(free_pointer) impact_mask *inherited = xcalloc(m->nservices + 1ul, sizeof(*inherited));
	struct impacted_services totals = {.all.pause = 0};

	/* a quorum that we infer can stop while its owner runs */
	for (uint32_t service = nown; service < m->nservices; service++)
		inherited[service_owner(m, service)] |= f->services[service].impacts & ~stops;
	for (uint32_t service = 0; service < nown; service++) {
		const impact_mask impacts = f->services[service].impacts | inherited[service];

		forecast_total_add(&totals.all, impacts, 1);
		if (!service_has_one_replica(m, service))
			forecast_total_add(&totals.replicated, impacts, 1);
		totals.all.in_doubt += f->services[service].is_in_doubt && !(impacts & 1u << IMPACT_STOP);
	}
	VEC_EACH(doubt, &f->work->doubts)
		totals.all.in_doubt += doubt->service == NO_SERVICE;
	totals.all.pause = f->total.pause;
	totals.all.rpo = f->total.rpo;
	return totals;
}
