/* level_places - lists the places of a level that batches consist of, and their shards */
#include "analysis/analysis_p.h"
#include "analysis/batches/batches_p.h"
#include "model/level_names.h"

void list_level_places(struct batch_planner *p)
{
	const struct model *m = p->m;

	p->places = arena_alloc(&p->arena, (m->ndomains + m->nshared) * sizeof(*p->places));
	for (uint32_t s = 0; p->q->level == LEVEL_SHARED && s < m->nshared; s++)
		p->places[p->nplaces++] = m->ndomains + s;
	if (p->q->level != LEVEL_SHARED)
		p->index_of = arena_alloc(&p->arena, m->ndomains * sizeof(*p->index_of));
	for (domain_id d = 0; p->index_of && d < m->ndomains; d++) {
		p->index_of[d] = m->domains[d].level > p->q->level ? p->index_of[m->domains[d].parent]
		                                                   : NO_INDEX;
		if (m->domains[d].level != p->q->level)
			continue;
		p->index_of[d] = p->nplaces;
		p->places[p->nplaces++] = d;
	}
}

/* Returns whether a domain has a replica whose machine isn't left to a provider. */
static bool has_self_hosted_replica(const struct model *m, domain_id d)
{
	const struct shards_on *on = model_shards_on(m);

	for (uint32_t i = on->first[d]; i < on->first[d + 1]; i++)
		if (!m->services[service_owner(m, model_service_of(m, on->shards[i]))].regional)
			return true;
	return false;
}

void list_too_wide_places(const struct batch_planner *p, struct batches *ret)
{
	const struct model *m = p->m;
	CLEANUP(vec_release) place_list found = {0};

	for (domain_id d = 1; d < m->ndomains && p->q->level != LEVEL_SHARED; d++) {
		const bool is_exact = !domain_has_children(m, d) || domain_is_machine_or_part(m, d);

		if (m->domains[d].level < p->q->level && is_exact && has_self_hosted_replica(m, d))
			vec_push(&found, d);
	}
	ret->too_wide = ARENA_COPY(&ret->arena, &found);
	ret->ntoo_wide = (uint32_t)found.len;
}

uint32_t list_containing_places(const struct batch_planner *p, domain_id d, uint32_t *ret)
{
	uint32_t n = 0;

	if (p->index_of) {
		ret[0] = p->index_of[d];
		return ret[0] != NO_INDEX;
	}
	for (domain_id x = d;; x = p->m->domains[x].parent) {
		CSR_EACH(t, &p->a->shared_of, x) {
			uint32_t i = 0;

			while (i < n && ret[i] != p->a->shared_of.at[t])
				i++;
			if (i == n)
				ret[n++] = p->a->shared_of.at[t];
		}
		if (x == ROOT)
			return n;
	}
}

/* Returns the replica that leads the shards of a class, or NO_PEER if none matters. */
static uint16_t leader_of_class(const struct batch_planner *p, uint32_t class)
{
	const struct placement_class *f = &p->a->classes.at[class];
	const struct service *sv = &p->m->services[f->service];
	const uint16_t leader = evaluate_outcome(p->a->engine, p->traits[class].settled)->leader;

	if (!p->traits[class].included || !sv->sem.has_leader)
		return NO_PEER;
	return leader < f->n ? leader : NO_PEER;
}

void count_leaders(struct batch_planner *p)
{
	CLEANUP(free_pointer) uint16_t *leader_of = xcalloc(p->a->classes.len + 1, sizeof(*leader_of));

	p->leaders = arena_alloc(&p->arena, (p->nplaces + 1ul) * sizeof(*p->leaders));
	for (uint32_t i = 0; i < p->a->classes.len; i++)
		leader_of[i] = leader_of_class(p, i);
	for (uint32_t shard = 0; shard < p->m->nshards; shard++) {
		const struct placement_class *f = placement_class_of(p->a, shard);
		const uint16_t leader = leader_of[p->a->of_shard[shard]];

		if (leader == NO_PEER)
			continue;
		const uint32_t n = list_containing_places(p, shard_places(p->m, shard)[leader],
		                                          p->containing);
		ARRAY_EACH(place, p->containing, n) {
			p->leaders[*place].any = true;
			p->leaders[*place].services += p->m->services[f->service].nshards == 1;
		}
	}
}

#define LOOK_AHEAD 8u /* shards */

static uint32_t next_entry(struct shard_cursor *c)
{
	const struct model *m = c->p->m;
	const struct shards_on *on = model_shards_on(m);
	uint32_t n;
	const domain_id *domains = place_domains(m, &c->p->places[c->place], &n);

	while (c->at == c->end) {
		if (c->nvisited == n)
			return NO_SHARD;
		domain_id d = domains[c->nvisited++];
		c->at = on->first[d];
		c->end = on->first[m->domains[d].end];
	}
	/* the shards of a place are spread over all memory, so the next ones are fetched in advance */
	if (c->end - c->at > 2 * LOOK_AHEAD) {
		__builtin_prefetch(&m->first_replica[on->shards[c->at + 2 * LOOK_AHEAD]]);
		__builtin_prefetch(&c->p->a->of_shard[on->shards[c->at + 2 * LOOK_AHEAD]]);
		__builtin_prefetch(shard_places(m, on->shards[c->at + LOOK_AHEAD]));
	}
	return on->shards[c->at++];
}

struct replica_range replicas_in_domain(const struct batch_planner *p, uint32_t shard, domain_id d)
{
	return replicas_between(p->m, shard, d, p->m->domains[d].end);
}

/* Returns whether the last entry is that of the first domain in the place that has the shard. */
static bool is_first_entry(const struct shard_cursor *c, uint32_t shard)
{
	const domain_id first = replicas_in_domain(c->p, shard, c->p->places[c->place]).at->domain;

	return c->at <= model_shards_on(c->p->m)->first[first + 1];
}

uint32_t next_shard_in(struct shard_cursor *c)
{
	uint32_t shard = next_entry(c);

	while (shard != NO_SHARD && is_large_shard(c->p, shard) && !is_first_entry(c, shard))
		shard = next_entry(c);
	return shard;
}
