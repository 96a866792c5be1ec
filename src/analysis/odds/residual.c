/*
 * residual - bounds for the effects that the locations of a shard don't show
 *
 * These are domains that fail with all their children, and networks. All bounds are sums of
 * probabilities (union bounds). They are never too low, and hardly too high for small ones.
 */
#include "analysis/odds/odds_p.h"

double *find_closed(const struct odds *o)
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

double residual_of_shard(struct odds *o, uint32_t service, uint32_t shard)
{
	const uint32_t *first = o->model->first_replica;

	if (!o->closed)
		return at_most_one(o->networks);
	return at_most_one(o->networks + residual_of_replicas(o, first[shard], first[shard + 1]) +
	                   residual_of_dependencies(o, service));
}
