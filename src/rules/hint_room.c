/* hint_room - hints at a domain that has room for one more replica */
#include <stdlib.h>

#include "model/names.h"
#include "rules/check_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

static uint32_t replicas_in(const struct model *m, uint32_t shard, domain_id d, bool backups)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += (backups || shard_roles(m, shard)[i] != ROLE_BACKUP) &&
		     domain_contains(m, d, shard_places(m, shard)[i]);
	return n;
}

/* Returns how the current service can use each domain. */
static const enum machine_use *uses_of_machines(const struct check *c)
{
	struct machine_cache *k = c->machines;

	if (!k->all.m)
		machines_begin(&k->all, c->m);
	if (!k->uses || k->service != c->service) {
		free(k->uses);
		k->uses = machine_uses(&k->all, c->service);
		k->service = c->service;
	}
	return k->uses;
}

/* Returns the level of the machines that the shard's replicas are on. */
static uint8_t machine_level(const struct model *m, uint32_t shard)
{
	uint8_t level = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		uint8_t own = m->domains[shard_places(m, shard)[i]].level;

		level = own > level ? own : level;
	}
	return level;
}

/* Returns whether a replica of the shard can move to a machine in the domain, or to the domain. */
static bool has_free_machine(const struct check *c, uint32_t shard, domain_id d)
{
	const struct domain *all = c->m->domains;
	const enum machine_use *uses = uses_of_machines(c);
	uint8_t level = machine_level(c->m, shard);

	if (all[d].level >= level)
		return machine_is_offered(uses[d]);
	for (domain_id i = d + 1; i < all[d].end; i++)
		if (all[i].level == level && machine_is_offered(uses[i]) &&
		    !replicas_in(c->m, shard, i, true))
			return true;
	return false;
}

/*
 * Returns the known domain with the fewest replicas, if it has fewer than `most`. With
 * `free_machine`, it has a machine for one more.
 */
static domain_id emptiest(const struct check *c, uint32_t shard, struct room room,
                          bool free_machine)
{
	const struct model *m = c->m;
	const struct state *start = analysis_start(c->a);
	domain_id found = NO_DOMAIN;

	for (domain_id d = room.inside; d < m->domains[room.inside].end && room.most;) {
		bool there = m->domains[d].level == room.level;
		bool known = d == ROOT || !is_unknown_domain(m, d);
		uint32_t n = there && known && !(start && state_gone(start, d)) ?
		             replicas_in(m, shard, d, false) : UINT32_MAX;

		if (n < room.most && (!free_machine || has_free_machine(c, shard, d))) {
			found = d;
			room.most = n;
		}
		d = there || !known ? m->domains[d].end : d + 1;
	}
	return found;
}

bool hint_domain_with_room(const struct check *c, uint32_t shard, struct room room,
                           const char *what, struct strbuf *hint)
{
	domain_id d = emptiest(c, shard, room, true);

	if (d != NO_DOMAIN) {
		sb_add_places(hint, c->m, &d, 1);
		if (replicas_in(c->m, shard, d, true))
			sb_addf(hint, " has room for more %s; %s", members_of(c), what);
		else
			sb_addf(hint, " has none of its %s; %s", members_of(c), what);
		return true;
	}
	d = room.level < machine_level(c->m, shard) ? emptiest(c, shard, room, false) : NO_DOMAIN;
	if (d == NO_DOMAIN)
		return false;
	sb_add_phrase(hint, c->m, "{domain %u} has no free machine for this service; add one", d);
	return true;
}
