/* cheapest_leader - finds the leader of a shard that has the cheapest writes */
#include <math.h>

#include "analysis/analysis_p.h"
#include "analysis/traffic/traffic.h"
#include "analysis/traffic/traffic_p.h"

/* Limit for cached hops of placement classes, so that they don't fill the memory. */
#define MAX_CACHED_HOPS (1u << 22) /* each has 6 bytes */
/* Each replica is compared with all others, so larger shards are skipped. */
#define MAX_LEADER_REPLICAS 256

struct leader_prices {
	struct analysis *a;
	struct carriers carriers;
	/* [class][replica] hops with this replica as the leader; NULL: unknown or not cached */
	struct hop ***hops_by_leader;
	size_t cached;
	struct hop scratch[MAX_LEADER_REPLICAS];
	struct arena arena;
};

struct leader_prices *leader_prices_new(struct analysis *a)
{
	if (!model_sets_price(a->model))
		return NULL;
	struct leader_prices *p = xcalloc(1, sizeof(*p));
	p->a = a;
	link_props_init(&p->carriers, a->model);
	p->hops_by_leader = xcalloc(analysis_class_count(a) + 1ul, sizeof(*p->hops_by_leader));
	return p;
}

void leader_prices_free(struct leader_prices *p)
{
	if (!p)
		return;
	link_props_release(&p->carriers);
	arena_release(&p->arena);
	free_all(p->hops_by_leader, p);
}

/* The result is valid until the next call. */
static const struct hop *hops_if_led_by(struct leader_prices *p, uint32_t class, uint16_t leader)
{
	const struct placement_class *f = analysis_placement_class(p->a, class);
	struct hop *hops = p->scratch, ***rows = &p->hops_by_leader[class];

	if (*rows && (*rows)[leader])
		return (*rows)[leader];
	if (p->cached < MAX_CACHED_HOPS) {
		if (!*rows)
			*rows = arena_alloc(&p->arena, f->n * sizeof(**rows));
		hops = (*rows)[leader] = arena_alloc(&p->arena, f->n * sizeof(*hops));
		p->cached += f->n;
	}
	list_hops(p->a->engine, f, f->start, leader, hops);
	return hops;
}

/* Returns the monthly price of a shard's writes if the given replica is the leader. */
static double price_from(struct leader_prices *p, uint32_t shard, uint16_t leader)
{
	const struct model *m = p->a->model;
	const struct placement_class *f = placement_class_of(p->a, shard);
	const domain_id *places = shard_places(m, shard);
	const struct hop *hops = hops_if_led_by(p, analysis_class_of(p->a, shard), leader);
	double price = 0;

	for (uint32_t i = 0; i < f->n; i++) {
		if (hops[i].kind != HOP_WRITES || !hops[i].parted_level)
			continue;
		uint32_t carrier =
			carrier_between(&p->carriers, hops[i].parted_level, places[hops[i].from], places[i]);
		price += p->carriers.all.at[carrier].price;
	}
	return price * replica_traffic_of(&m->services[f->service], 0).writes / 1e9 * SECONDS_A_MONTH;
}

static bool is_in_shared_domain(const struct model *m, domain_id at)
{
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (!m->shared[p - m->ndomains].apart && place_covers(m, p, at))
			return true;
	return false;
}

/* Returns whether the data must survive shared domains, and some is only on the leader. */
static bool needs_leader_outside(const struct service *sv)
{
	bool is_required = false;

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		for (uint32_t i = 0; i < requirement->nsteps && requirement->targets[TARGET_DATA]; i++)
			ARRAY_EACH(term, requirement->steps[i].terms, requirement->steps[i].nterms)
				is_required |= term->level == LEVEL_SHARED;
	return is_required && sv->sem.quorums.ack_rule == ACK_LEADER &&
	       !(sv->rpo.set && sv->sem.lag != DURATION_NONE && sv->sem.lag <= sv->rpo.limit);
}

bool leader_prices_of(struct leader_prices *p, uint32_t shard, struct cheapest_leader *ret)
{
	const domain_id *places = shard_places(p->a->model, shard);
	const struct placement_class *f = placement_class_of(p->a, shard);
	const struct service *sv = &p->a->model->services[f->service];
	uint16_t leader = find_sending_replica(p->a->engine, f->start);
	bool can_lead[MAX_LEADER_REPLICAS];

	if (!sv->sem.has_leader || sv->traffic <= 0 || leader == NO_PEER || f->n > MAX_LEADER_REPLICAS)
		return false;
	const struct hop *hops = hops_if_led_by(p, analysis_class_of(p->a, shard), leader);
	bool stays_outside =
		needs_leader_outside(sv) && !is_in_shared_domain(p->a->model, places[leader]);
	for (uint16_t i = 0; i < f->n; i++) /* before the next call, which can change the hops */
		can_lead[i] = role_info[f->roles[i]].leads && hops[i].kind != HOP_AWAY &&
		              !(stays_outside && is_in_shared_domain(p->a->model, places[i]));
	*ret = (struct cheapest_leader){.leader = leader, .replica = leader};
	ret->cost_before = ret->cost_after = price_from(p, shard, leader);
	for (uint16_t i = 0; i < f->n; i++) {
		double price = i != leader && can_lead[i] ? price_from(p, shard, i) : INFINITY;

		if (price >= ret->cost_after)
			continue;
		ret->cost_after = price;
		ret->replica = i;
	}
	return ret->cost_before > 0;
}
