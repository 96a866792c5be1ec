/* cut_off_pairs - kills each network together with the shared domains that its shards also use */
#include "analysis/whatif/cut_off_pairs.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/whatif/outcome_table.h"
#include "engine/sweep.h"

enum { MAX_PAIR_WORK = 2000000, WORK_OF_PAIR = 10 }; /* the unit is a replica */

struct pair_search {
	const struct model *m;
	struct sweep sweep;
	bool *is_settled;     /* [service] it has been found, or can't be */
	VEC(uint32_t) behind; /* the shards of the other services with a replica behind the network */
	bool *is_used;        /* [domain] it has one of their replicas */
	caveat_list *found;
};

static bool can_fail(const struct pair_search *x, place_id p)
{
	return state_mark(x->sweep.state, p) != MARK_KILLED && !place_is_external(x->m, p);
}

static void mark_replicas_as_used(struct pair_search *x, uint32_t shard)
{
	ARRAY_EACH(place, shard_places(x->m, shard), shard_size(x->m, shard))
		for (domain_id d = *place; d != ROOT && !x->is_used[d]; d = x->m->domains[d].parent)
			x->is_used[d] = true;
	sweep_spend(&x->sweep, shard_size(x->m, shard));
}

static void list_shards_behind(struct pair_search *x, place_id network)
{
	const struct shards_on *on = model_shards_on(x->m);
	uint32_t n;
	const domain_id *members = place_listed_domains(x->m, &network, &n);

	vec_clear(&x->behind);
	memset(x->is_used, 0, x->m->ndomains * sizeof(*x->is_used));
	ARRAY_EACH(d, members, n)
		for (uint32_t i = on->first[*d]; i < on->first[x->m->domains[*d].end]; i++) {
			const uint32_t shard = on->shards[i];

			if (x->is_settled[model_service_of(x->m, shard)] ||
			    shard_is_cut_off(x->sweep.state, shard))
				continue;
			vec_push(&x->behind, shard);
			mark_replicas_as_used(x, shard);
		}
}

static bool supplies_used_domain(const struct pair_search *x, place_id p)
{
	uint32_t n;
	const domain_id *members = place_listed_domains(x->m, &p, &n);

	ARRAY_EACH(d, members, n)
		if (x->is_used[*d])
			return true;
	return false;
}

static void kill_pair(struct pair_search *x, place_id network, place_id second)
{
	const struct state *then = sweep_fail(&x->sweep, (place_id[]){network, second}, 2);

	sweep_spend(&x->sweep, WORK_OF_PAIR + x->behind.len + sweep_evaluated(&x->sweep));
	VEC_EACH(shard, &x->behind) {
		const uint32_t service = model_service_of(x->m, *shard);

		if (x->is_settled[service] || !shard_is_cut_off(then, *shard))
			continue;
		x->is_settled[service] = true;
		vec_push(x->found, (struct failure_caveat){service, network, CAVEAT_CUT_OFF, NULL, second});
	}
	sweep_undo(&x->sweep);
}

/* Tries the pairs with `paired_with`, or else all others. Returns false at the limit of work. */
static bool kill_pairs(struct pair_search *x, bool are_partners)
{
	const place_id first = x->m->ndomains, end = first + x->m->nshared;

	for (place_id network = first; network < end; network++) {
		if (!place_is_network(x->m, network) || !can_fail(x, network))
			continue;
		list_shards_behind(x, network);
		for (place_id p = first; p < end && x->behind.len; p++) {
			if (sweep_must_stop(&x->sweep))
				return false;
			if (p != network && (p == place_partner(x->m, network)) == are_partners &&
			    can_fail(x, p) && supplies_used_domain(x, p))
				kill_pair(x, network, p);
		}
	}
	return true;
}

bool list_cut_off_by_pairs(struct state *s, const caveat_list *singles, caveat_list *ret)
{
	const struct model *m = engine_model(state_engine(s));
	struct pair_search x = {m, sweep_begin(s), .found = ret};

	x.is_settled = xcalloc(m->nservices + 1ul, sizeof(*x.is_settled));
	x.is_used = xcalloc(m->ndomains, sizeof(*x.is_used));
	for (uint32_t v = 0; v < m->nservices; v++)
		x.is_settled[v] = m->services[v].implied || service_may_be_cut_off(m, v);
	VEC_EACH(single, singles)
		if (single->kind == CAVEAT_CUT_OFF)
			x.is_settled[single->service] = true;
	sweep_limit(&x.sweep, NULL, MAX_PAIR_WORK);
	const bool is_complete = kill_pairs(&x, true) && kill_pairs(&x, false);

	sweep_end(&x.sweep);
	free_all(x.is_settled, x.is_used, x.behind.at);
	return is_complete;
}
