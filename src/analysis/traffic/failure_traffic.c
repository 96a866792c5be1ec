/* failure_traffic - computes the replication traffic after each single failure */
#include <math.h>

#include "analysis/analysis_p.h"
#include "analysis/traffic/traffic.h"
#include "analysis/traffic/traffic_p.h"
#include "engine/sweep.h"

/* ---- how one failure changes the traffic on links ---- */

/*
 * Changes are first counted as integers for each load, so that opposite changes cancel out exactly.
 * Only then are they converted to bytes.
 */

static void begin_failure(struct traffic_work *w)
{
	w->stamp++;
	vec_clear(&w->changed);
	vec_clear(&w->touched);
}

/* Adds `by` to the changes of a load. */
static void change_load(struct traffic_work *w, uint32_t load_at, const struct hop_count *by)
{
	struct link_traffic *load = &w->loads.at[load_at];

	if (load->failure_stamp != w->stamp) {
		load->failure_stamp = w->stamp;
		load->change = (struct hop_count){0};
		vec_push(&w->changed, load_at);
	}
	hop_count_add(&load->change, by);
}

static void change_lane(struct traffic_work *w, const struct link_traffic *load)
{
	struct link_load *lane = &w->lanes.at[load->lane];
	const struct replica_traffic *p = &w->replica_traffic[load->service];
	double more = load_bytes(w, load->service, &load->change);

	if (lane->failure_stamp != w->stamp) {
		lane->failure_stamp = w->stamp;
		lane->change = lane->missed = lane->whole = lane->returning = lane->most_added = 0;
		vec_push(&w->touched, load->lane);
	}
	lane->change += more;
	lane->missed += load->change.away * p->missed;
	lane->whole += load->change.away * p->whole;
	lane->returning += load->change.away * p->writes;
	if (more > lane->most_added) {
		lane->most_added = more;
		lane->added_by = load->service;
	}
}

static void consider_busiest(const struct traffic_work *w, uint32_t at, double bytes_per_s,
                             double *share, struct failure_traffic *ret)
{
	double here = bytes_per_s / w->lanes.at[at].flow.bandwidth;

	if (bytes_per_s <= 0 || here <= *share)
		return;
	*share = here;
	ret->busiest = at;
	ret->busiest_bytes_per_s = bytes_per_s;
}

/*
 * Returns whether the traffic is higher than now and than after any other failure. If two failures
 * are equal, the first in the file counts.
 */
static bool is_worst(const struct traffic_flow *f, place_id p, double then)
{
	return then > f->bytes_per_s * (1 + 1e-9) &&
	       (then > f->worst_bytes_per_s * (1 + 1e-9) ||
	        (then >= f->worst_bytes_per_s * (1 - 1e-9) && p < f->worst));
}

/* Returns the result of a failure, and updates the worst failure of each lane. */
static struct failure_traffic end_failure(struct traffic_work *w, place_id failed)
{
	struct failure_traffic t = {
		.place = failed, .bytes_per_s = w->ret->bytes_per_s, .busiest = NO_LANE,
		.catch_up_s = TIME_UNKNOWN, .refill_s = TIME_UNKNOWN};
	double share = 0;

	VEC_EACH(at, &w->changed)
		if (!hop_count_is_zero(&w->loads.at[*at].change))
			change_lane(w, &w->loads.at[*at]);
	VEC_EACH(at, &w->touched) {
		struct link_load *lane = &w->lanes.at[*at];
		double now = lane->flow.bytes_per_s, then = now + lane->change;
		double more = lane->change + lane->returning;
		double refill = lane->whole > 0 ? catch_up_time(lane, lane->whole, more) : TIME_UNKNOWN;

		if (then <= now * 1e-9)
			then = 0; /* a tiny remainder of the subtraction */
		t.bytes_per_s += lane->change;
		if (lane->missed > 0)
			t.catch_up_s = fmax(t.catch_up_s, catch_up_time(lane, lane->missed, more));
		if (refill > t.refill_s) {
			t.refill_s = refill;
			t.assumed = lane->flow.assumed;
		}
		consider_busiest(w, *at, then, &share, &t);
		if (!is_worst(&lane->flow, failed, then))
			continue;
		lane->flow.worst = failed;
		lane->flow.worst_bytes_per_s = then;
		if (lane->flow.bytes_per_s <= 0)
			lane->flow.service = lane->added_by;
	}
	VEC_EACH(at, &w->by_use) {
		if (w->lanes.at[*at].failure_stamp == w->stamp)
			continue;
		consider_busiest(w, *at, w->lanes.at[*at].flow.bytes_per_s, &share, &t);
		break;
	}
	return t;
}

static int compare_use(const void *x, const void *y, void *work)
{
	const struct traffic_work *w = work;
	uint32_t a = *(const uint32_t *)x, b = *(const uint32_t *)y;
	const struct traffic_flow *on_a = &w->lanes.at[a].flow, *on_b = &w->lanes.at[b].flow;
	double of_a = on_a->bytes_per_s / on_a->bandwidth, of_b = on_b->bytes_per_s / on_b->bandwidth;

	if (of_a != of_b)
		return of_a > of_b ? -1 : 1;
	return (a > b) - (a < b);
}

#define NO_FAILURE UINT32_MAX
/* each failure can change each hop, which takes half a GB in the worst case */
#define MAX_PAIRS (1u << 25)
#define INITIAL_SUMS 32u       /* initial sums for a failure, half a kB */
#define NO_RESULT (-1.0)        /* no result yet for `bytes_per_s` */

/* ---- services whose failures are simulated ---- */

/* Limit for the shards that all steps visit; takes a few seconds. */
#define MAX_VISITS (1u << 23)
#define STEP_VISITS 32u /* a step without visits takes as long as visiting this many shards */

/*
 * Returns whether traffic changes depend on more than the lost replicas. That is so if the service
 * has dependencies, or if domains can fail with all their children.
 */
static bool is_simulated(const struct analysis *a, const struct service *sv)
{
	return (sv->nneeds || a->has_inner) && service_sets_traffic(sv);
}

/* Adds the changes of the shards that the last step of a state visited. */
static void add_visited(struct traffic_work *w, const struct state *then)
{
	size_t n;
	const uint32_t *visited = state_touched(then, &n);

	for (size_t i = 0; i < n; i++) {
		uint32_t shard = visited[i], class = analysis_class_of(w->a, shard);
		const struct placement_class *f = analysis_placement_class(w->a, class);
		const domain_id *places = shard_places(w->m, shard);
		transition_id from = then == w->idle ? f->start : state_transition(w->idle, shard);

		if (!is_simulated(w->a, &w->m->services[f->service]))
			continue;
		struct changes c = hop_changes_between(w, class, from, state_transition(then, shard));
		ARRAY_EACH(h, c.all, c.n) {
			struct hop_count by = h->by;

			if (then == w->idle)
				by.away = 0; /* no failure causes it */
			change_load(w, load_between(w, f->service, h->parted_level, places[h->from],
			                            places[h->to]), &by);
		}
	}
	w->visits += n + STEP_VISITS;
}

/* ---- changes by a failure ---- */

static void change_loads(struct traffic_work *w, const load_sums *sums)
{
	VEC_EACH(sum, sums)
		change_load(w, sum->load, &sum->by);
}

/* Adds up the elements of each load, and doubles the array if it is still almost full. */
static void join_sums(struct traffic_work *w, load_sums *sums)
{
	begin_failure(w);
	change_loads(w, sums);
	vec_clear(sums);
	VEC_EACH(at, &w->changed)
		if (!hop_count_is_zero(&w->loads.at[*at].change))
			vec_push(sums, (struct load_sum){*at, w->loads.at[*at].change});
	if (sums->len * 4 >= sums->cap * 3)
		vec_reserve(sums, sums->cap ? sums->cap * 2 : INITIAL_SUMS);
}

static inline void add_sum(struct traffic_work *w, uint32_t failure, uint32_t load,
                           const struct hop_count *by)
{
	load_sums *sums = &w->sums[failure];

	if (sums->len == sums->cap)
		join_sums(w, sums);
	sums->at[sums->len++] = (struct load_sum){load, *by};
}

static void add_changes(struct traffic_work *w, uint32_t failure, uint32_t service,
                        const domain_id *places, const struct changes *changes)
{
	ARRAY_EACH(c, changes->all, changes->n)
		add_sum(w, failure,
		        load_between(w, service, c->parted_level, places[c->from], places[c->to]), &c->by);
}

static void add_losses(struct traffic_work *w, uint32_t service, uint32_t shard)
{
	const struct losses *losses = find_class_losses(w, analysis_class_of(w->a, shard));
	const domain_id *places = shard_places(w->m, shard);
	uint16_t nshared = losses->shared ? placement_class_of(w->a, shard)->nshared : 0;
	CLEANUP(free_pointer)
	place_id *shared = nshared ? placement_class_shared_places(w->a, shard) : NULL;

	ARRAY_EACH(l, losses->all, losses->n) {
		uint32_t failure = w->failure_of[domain_above(&w->carriers, l->level, places[l->at])];

		if (failure != NO_FAILURE)
			add_changes(w, failure, service, places, &l->beyond);
	}
	for (uint16_t i = 0; i < nshared; i++)
		if (w->failure_of[shared[i]] != NO_FAILURE)
			add_changes(w, w->failure_of[shared[i]], service, places, &losses->shared[i]);
	add_changes(w, w->ret->nfailures, service, places, &losses->idle_changes);
}

static void apply_losses(struct traffic_work *w, uint32_t failure)
{
	place_id p = w->ret->failures[failure].place;
	uint32_t outer = p < w->m->ndomains ? w->failure_of[w->m->domains[p].parent] : NO_FAILURE;
	load_sums *sums = &w->sums[failure];

	if (outer != NO_FAILURE) {
		join_sums(w, sums);
		VEC_EACH(sum, sums)
			add_sum(w, outer, sum->load, &sum->by);
	}
	begin_failure(w);
	change_loads(w, sums);
	vec_free(sums);
}

/* Adds the losses of all shards, and prepares the states for services that are simulated. */
static void add_all_services(struct traffic_work *w)
{
	for (uint32_t s = 0; s < w->m->nservices; s++) {
		const struct service *sv = &w->m->services[s];
		bool simulated = is_simulated(w->a, sv);
		uint32_t end = service_sets_traffic(sv) && !simulated ? sv->first_shard + sv->nshards : 0;

		for (uint32_t shard = sv->first_shard; shard < end && !work_spend(w->a->work_limit, 1);
		     shard++)
			add_losses(w, s, shard);
		if (!simulated || w->state)
			continue;
		w->state = state_at_start(w->a);
		w->idle = state_clone(w->state);
		state_step(w->idle, &(struct step){NULL, 0}, NULL);
	}
	w->ret->undecided |= work_ended(w->a->work_limit);
}

/* ---- all failures ---- */

/*
 * Lists the failures to evaluate, in file order. Networks are excluded, because their failure takes
 * down no replicas.
 */
static void list_failures(struct traffic_work *w)
{
	const struct model *m = w->m;
	uint32_t places = m->ndomains + m->nshared;

	w->ret->failures = xcalloc(places, sizeof(*w->ret->failures));
	w->failure_of = arena_alloc(&w->arena, places * sizeof(*w->failure_of));
	w->failure_of[ROOT] = NO_FAILURE;
	for (place_id p = 1; p < places; p++) {
		w->failure_of[p] = p < m->ndomains ? w->failure_of[m->domains[p].parent] : NO_FAILURE;
		if (!level_set_lists(&w->levels, m, p) || place_is_network(m, p) ||
		    !place_can_fail(w->a, p))
			continue;
		w->failure_of[p] = w->ret->nfailures;
		w->ret->failures[w->ret->nfailures++] =
			(struct failure_traffic){.place = p, .bytes_per_s = NO_RESULT};
	}
	w->sums = xcalloc(w->ret->nfailures + 1ul, sizeof(*w->sums));
}

static void evaluate_failure(struct traffic_work *w, uint32_t failure)
{
	struct failure_traffic *result = &w->ret->failures[failure];

	apply_losses(w, failure);
	if (w->visits > MAX_VISITS) {
		w->ret->undecided = true;
		return;
	}
	if (w->state) {
		CLEANUP(sweep_end) struct sweep sweep = sweep_begin(w->state);

		add_visited(w, sweep_fail(&sweep, &result->place, 1));
	}
	/* what changes without any failure doesn't count */
	bool changes = false;
	VEC_EACH(at, &w->changed)
		changes |= !hop_count_is_zero(&w->loads.at[*at].change);
	change_loads(w, &w->sums[w->ret->nfailures]);
	if (w->idle)
		add_visited(w, w->idle);
	*result = end_failure(w, result->place);
	result->changes = changes;
	w->ret->undecided |= work_spend(w->a->work_limit, w->touched.len + 1);
}

uint64_t traffic_failure_work(const struct analysis *a)
{
	uint64_t pairs = 0;

	VEC_EACH(f, &a->classes)
		pairs += (uint64_t)f->n * f->n;
	return pairs;
}

void evaluate_failure_traffic(struct traffic_work *w)
{
	struct traffic *ret = w->ret;
	uint32_t evaluated = 0;

	ret->undecided = traffic_failure_work(w->a) > MAX_PAIRS;
	if (ret->undecided)
		return;
	for (uint32_t s = 0; s < w->m->nservices; s++)
		survive_levels(&w->m->services[s], &w->levels);
	w->losses = arena_alloc(&w->arena, (w->a->classes.len + 1) * sizeof(*w->losses));
	for (uint32_t i = 0; i < w->lanes.len; i++)
		if (w->lanes.at[i].flow.bytes_per_s > 0)
			vec_push(&w->by_use, i);
	vec_sort_with(&w->by_use, compare_use, w);
	list_failures(w);
	if (ret->nfailures)
		add_all_services(w);
	/* inner domains have higher numbers, and add their sums to outer ones */
	for (uint32_t i = ret->nfailures; i-- && !ret->undecided;)
		evaluate_failure(w, i);
	for (uint32_t i = 0; i <= ret->nfailures; i++)
		vec_free(&w->sums[i]);
	for (uint32_t i = 0; i < ret->nfailures; i++)
		if (ret->failures[i].bytes_per_s != NO_RESULT)
			ret->failures[evaluated++] = ret->failures[i];
	ret->nfailures = evaluated;
}
