/* odds - selects the method that computes the probability that a shard is broken */
#include <string.h>

#include "analysis/odds/odds_p.h"

/* ---- bounds for effects that locations don't show ---- */

/*
 * Bounds for the effects that the locations of a shard don't show. These are domains that fail with
 * all their children, and networks. All bounds are sums of probabilities (union bounds). They are
 * never too low, and hardly too high for small ones.
 */

/*
 * Returns the probability that all children of a domain fail, by domain. Children fail
 * independently unless a shared domain takes down several. Then the smallest of their probabilities
 * is the upper bound. Children have higher numbers than their parents, so the loop runs backwards.
 */
static double *find_closed(const struct odds *o)
{
	const struct model *m = o->model;
	const struct csr *shared_of = &o->a->shared_of;
	double *closed = xcalloc(m->ndomains + 1, sizeof(*closed));

	for (domain_id d = m->ndomains; d-- > 0;) {
		bool shared = shared_of->first[d + 1] < shared_of->first[m->domains[d].end];
		double all = domain_goes_down_with_children(m, d);

		for (domain_id child = d + 1; child < m->domains[d].end;
		     child = m->domains[child].end) {
			double fails = o->availability[child].down + closed[child];

			CSR_EACH(i, shared_of, child)
				fails += o->availability[m->ndomains + shared_of->at[i]].down;
			if (fails > 1 || (o->a->start && state_gone(o->a->start, child)))
				fails = 1;
			all = !shared ? all * fails : fails < all ? fails : all;
		}
		closed[d] = all;
	}
	return closed;
}

static double residual_of_replicas(const struct odds *o, uint32_t first, uint32_t end)
{
	double p = 0;

	for (uint32_t i = first; i < end && p < 1; i++)
		p += o->closed[o->model->replicas[i]];
	return at_most_one(p);
}

/* Adds up all direct and indirect dependencies of a service. */
static double residual_of_dependencies(struct odds *o, uint32_t service)
{
	const struct model *m = o->model;
	struct dependencies *d = &o->dependencies[service];
	CLEANUP(vec_release) service_list services = {0};

	if (d->has_residual)
		return d->residual;
	d->has_residual = true;
	if (depends_on_others(&m->services[service]))
		list_deciding_services(o->a, service, &services);
	for (size_t s = 0; s < services.len; s++) {
		const struct service *sv = &m->services[services.at[s]];

		d->residual += residual_of_replicas(o, m->first_replica[sv->first_shard],
		                                    m->first_replica[sv->first_shard + sv->nshards]);
	}
	return d->residual = at_most_one(d->residual);
}

/* Returns an upper bound for networks and for domains that fail with all their children. */
static double residual_of_shard(struct odds *o, uint32_t service, uint32_t shard)
{
	const uint32_t *first = o->model->first_replica;

	if (!o->closed)
		return at_most_one(o->networks);
	return at_most_one(o->networks + residual_of_replicas(o, first[shard], first[shard + 1]) +
	                   residual_of_dependencies(o, service));
}

/* ---- odds ---- */

bool odds_are_zero(const struct analysis *a)
{
	if (model_has_failure_rates(a->model))
		return false;
	for (size_t i = 0; i < a->classes.len; i++)
		for (enum target t = 0; t < TARGETS; t++)
			if (!placement_class_holds(&a->classes.at[i], t))
				return false;
	return true;
}

struct odds *odds_new(struct analysis *a, uint64_t seed)
{
	const struct model *m = a->model;
	uint32_t nplaces = m->ndomains + m->nshared;
	struct odds *o = xcalloc(1, sizeof(*o));

	o->a = a;
	o->model = m;
	o->seed = seed;
	o->budget.limit = a->work_limit;
	o->availability = arena_alloc(&o->arena, nplaces * sizeof(*o->availability));
	for (place_id p = 0; p < nplaces; p++)
		o->availability[p] = availability_of(m, p);
	o->dependencies = arena_alloc(&o->arena, (m->nservices + 1ul) * sizeof(*o->dependencies));
	o->by_places_shard = NO_SHARD;
	o->cache = arena_alloc(&o->arena, (a->classes.len + 1) * sizeof(*o->cache));
	/* for residual_of_shard() */
	for (place_id p = m->ndomains; p < nplaces; p++)
		o->networks += is_simulated_place(m, p) ? o->availability[p].down : 0;
	if (a->has_inner)
		o->closed = find_closed(o);
	return o;
}

void odds_free(struct odds *o)
{
	if (!o)
		return;
	for (size_t i = 0; i < o->a->classes.len; i++)
		free_all(o->cache[i].causes.at, o->cache[i].pivotal.at);
	table_release(&o->index);
	arena_release(&o->arena);
	free_all(o->shard.places.at, o->shard.causes.at, o->tables.at, o->closed, o->places.at,
	         o->pivotal.at, o);
}

#define FEW_REPLICAS 8u /* up to this size, counting equivalent replicas never saves time */

/*
 * Computes an exact answer from the numbers of equivalent replicas or from sets of locations.
 * `ignore_needs`: assumes that all dependencies work.
 */
static bool compute_exactly(struct odds *o, uint32_t service, uint32_t shard, bool ignore_needs,
                            bool pivotal, enum target target, struct odds_result *ret)
{
	if ((ignore_needs || !depends_on_others(&o->model->services[service])) &&
	    shard_size(o->model, shard) > FEW_REPLICAS &&
	    counted_result(o, shard, pivotal, target, ret)) {
		ret->by_sets = shard_size(o->model, shard) <= MAX_LOCATIONS;
		return true;
	}
	const struct exact_shard *s = exact_shard_find(o, service, shard, ignore_needs);
	return s && exact_shard_result(o, s, shard, pivotal, target, ret);
}

const struct exact_shard *odds_find_shard(struct odds *o, uint32_t shard)
{
	uint32_t service = model_service_of(o->model, shard);
	const struct exact_shard *s = NULL;

	if (must_simulate(o->a, service) || residual_of_shard(o, service, shard) > 0)
		s = exact_shard_by_places(o, service, shard);
	return s ? s : exact_shard_find(o, service, shard, false);
}

/* ---- dependencies on too many locations ---- */

/*
 * Returns an upper bound. If the service needs any one shard, all shards fail at most as often as
 * the best one. If it needs all, or has its data in any of them, it is their sum.
 */
static double dependency_fails(struct odds *o, const struct need *need, enum target target)
{
	const struct service *sv = &o->model->services[need->service];
	double sum = 0, least = 1;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards && sum < 1;
	     shard++) {
		struct odds_result result;

		odds_result_of(o, need->service, shard, false, target, &result);
		sum += result.odds.broken[target];
		if (result.odds.broken[target] < least)
			least = result.odds.broken[target];
	}
	return need->all || target == TARGET_DATA ? at_most_one(sum) : least;
}

/*
 * Returns an upper bound for a dependency's effect. Without its writes, no standby is promoted that
 * could have served reads. Only its storage puts the data of a service at risk.
 */
static double dependency_breaks(struct odds *o, uint32_t service, const struct need *need,
                                enum target target)
{
	double sum = 0;

	if (target == TARGET_DATA && need_is_storage(&o->model->services[service], need))
		return dependency_fails(o, need, TARGET_DATA);
	if (need->mode == NEED_START || target == TARGET_DATA) /* failures start nothing */
		return 0;
	if (need->mode == NEED_DOWN)
		return dependency_fails(o, need, TARGET_READS);
	if (need->mode != NEED_PASS || target == TARGET_WRITES || service_may_recover(o->a, service))
		sum += dependency_fails(o, need, TARGET_WRITES);
	if (need->mode == NEED_PASS && target == TARGET_READS)
		sum += dependency_fails(o, need, TARGET_READS);
	return sum;
}

/* Returns an upper bound for the probability that any shard's own replicas stop the service. */
static double any_shard_out(struct odds *o, uint32_t service)
{
	const struct service *sv = &o->model->services[service];
	double sum = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct odds_result own;

		if (!compute_exactly(o, service, shard, true, false, TARGET_WRITES, &own))
			return 1;
		sum += own.odds.broken[TARGET_WRITES];
	}
	return sum;
}

/* Returns an upper bound for what other shards add to each target. It is valid for all shards. */
static const double *dependency_bounds(struct odds *o, uint32_t service)
{
	const struct service *sv = &o->model->services[service];
	struct dependencies *b = &o->dependencies[service];

	for (enum target t = 0; t < TARGETS && !b->has_bounds; t++)
		for (uint32_t i = 0; i < sv->nneeds; i++)
			b->most[t] += dependency_breaks(o, service, &sv->needs[i], t);
	if (!b->has_bounds && stops_as_a_whole(sv)) {
		const double out = any_shard_out(o, service);

		/* a shard that only can't be read stops the others when a dependency takes its writes */
		b->most[TARGET_READS] += out + b->most[TARGET_WRITES];
		b->most[TARGET_WRITES] += out;
	}
	b->has_bounds = true;
	return b->most;
}

/* ---- one shard ---- */

/* Returns whether the residual is too small to change the result for any target. */
static bool is_negligible(double residual, const struct shard_odds *odds)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (residual > 1e-12 * odds->at_least[t])
			return false;
	return true;
}

bool compute_or_bound(struct odds *o, uint32_t service, uint32_t shard, bool pivotal,
                      enum target target, struct odds_result *ret)
{
	double residual = residual_of_shard(o, service, shard);
	/* by the locations of the shard, except for the effects that the residual limits */
	bool decided = !must_simulate(o->a, service);
	const struct exact_shard *s;

	*ret = (struct odds_result){.odds = {.broken = {1, 1, 1}}};
	must_stop(&o->budget, WORK_UNITS / 64); /* then there are only bounds and known results */
	if (!decided || residual > 0) {
		s = exact_shard_by_places(o, service, shard);
		if (s && exact_shard_result(o, s, shard, pivotal, target, ret))
			return true;
	}
	if (decided && compute_exactly(o, service, shard, false, pivotal, target, ret)) {
		if (residual <= 0 || is_negligible(residual, &ret->odds))
			return true;
	} else if (decided && compute_exactly(o, service, shard, true, false, TARGET_WRITES, ret)) {
		const double *added = dependency_bounds(o, service);

		for (enum target t = 0; t < TARGETS; t++)
			ret->odds.broken[t] = at_most_one(ret->odds.broken[t] + added[t]);
	}
	for (enum target t = 0; t < TARGETS; t++) {
		double least = ret->odds.at_least[t];

		ret->odds.broken[t] = at_most_one(ret->odds.broken[t] + residual);
		ret->odds.at_least[t] = least > residual ? least - residual : 0;
	}
	ret->pivotal = NULL;
	ret->by_sets = false;
	return false;
}

void odds_result_of(struct odds *o, uint32_t service, uint32_t shard, bool pivotal,
                    enum target target, struct odds_result *ret)
{
	if (compute_or_bound(o, service, shard, pivotal, target, ret))
		return;
	simulate_shard(o, service, shard, &ret->odds);
	ret->odds.exact = !memcmp(ret->odds.broken, ret->odds.at_least, sizeof(ret->odds.broken));
}

void odds_shard(struct odds *o, uint32_t shard, struct shard_odds *ret)
{
	struct odds_result result;

	odds_result_of(o, model_service_of(o->model, shard), shard, false, TARGET_WRITES, &result);
	*ret = result.odds;
}
