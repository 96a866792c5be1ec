/* servers - finds the replicas that serve the clients of a shard */
#include <limits.h>

#include "analysis/load/load_p.h"

void servers_cache_release(struct servers_cache *c)
{
	arena_release(&c->arena);
	vec_free(&c->of);
	c->engine = NULL;
}

/* Sets of configured roles, as bits. */
#define VOTERS (1u << ROLE_VOTER)
#define FOLLOWERS (1u << ROLE_FOLLOWER)
#define ALL_ROLES UINT_MAX

/* Returns the roles that have a copy, which can serve reads. */
static unsigned roles_with_copy(void)
{
	unsigned roles = 0;

	for (unsigned role = 0; role < ROLES; role++)
		roles |= (unsigned)role_info[role].holds_live_copy << role;
	return roles;
}

/* Lists the replicas that are up and have one of the roles. */
static const uint16_t *list_live(struct servers_cache *c, const struct shard_why *w, unsigned roles,
                                 uint16_t *ret_n)
{
	uint16_t list[w->nreplicas + 1], n = 0;

	for (uint16_t i = 0; i < w->nreplicas; i++)
		if (w->replicas[i].live && roles >> w->replicas[i].configured_role & 1)
			list[n++] = i;
	*ret_n = n;
	return arena_copy(&c->arena, list, n * sizeof(*list));
}

/* Lists who serves the shard, all together or one of them. In that case, votes decide. */
static void list_servers(struct servers_cache *c, const struct shard_why *w,
                         const struct semantics *sem, uint16_t leader, struct servers *ret)
{
	bool led = sem->has_leader && leader < w->nreplicas;

	ret->together = !led;
	ret->at = list_live(c, w, led ? VOTERS : VOTERS | FOLLOWERS, &ret->n);
	if (!led)
		return;
	ret->led = w->replicas[leader].live;
	if (sem->leads_in_order && ret->n) {
		ret->n = 1;
	} else if (w->replicas[leader].live && leader == ret->first) {
		ret->at = arena_copy(&c->arena, &leader, sizeof(leader));
		ret->n = 1;
	} else if (w->replicas[leader].live) {
		ret->at = list_live(c, w, 1u << w->replicas[leader].configured_role, &ret->n);
	} else if (!ret->n) {
		ret->at = list_live(c, w, roles_with_copy() & ~VOTERS, &ret->n);
		ret->together = true;
	}
}

const struct servers *find_servers(struct servers_cache *c, struct engine *e, uint32_t shard,
                                   transition_id t, uint16_t first)
{
	struct replica_why replicas[shard_size(engine_model(e), shard)];
	struct shard_why why = {.replicas = replicas};

	evaluate_why(e, shard, t, &why);
	const struct outcome *o = evaluate_outcome(e, t);
	struct servers found = {.first = first,
	                        .works = o->writes != AVAILABLE_NO || o->reads != AVAILABLE_NO};
	if (c->engine != e) { /* its transitions have other numbers */
		servers_cache_release(c);
		c->engine = e;
	}
	if (found.works)
		list_servers(c, &why, shard_semantics(engine_model(e), shard), o->leader, &found);
	found.live = list_live(c, &why, ALL_ROLES, &found.nlive);
	found.copies = list_live(c, &why, roles_with_copy(), &found.ncopies);
	while (c->of.len <= t)
		vec_push(&c->of, NULL);
	found.next = c->of.at[t];
	return c->of.at[t] = arena_copy(&c->arena, &found, sizeof(found));
}
