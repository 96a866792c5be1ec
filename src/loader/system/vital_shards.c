/*
 * vital_shards - finds the shards whose outage stops the rest of their service: `shard_outage`
 *
 * `first_pool` states which shards are in the first pool. Without it, their names decide:
 * pool-0-set-0 and pool-0-set-1 are in one pool, and so are set-1 and set-2. A shard without "set"
 * in its name is a pool of its own.
 */
#include <string.h>

#include "base/messages.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"

static bool in_same_pool(const char *one, const char *other)
{
	const char *set = strstr(one, "set");

	return set && !strncmp(one, other, (size_t)(set - one) + strlen("set"));
}

/* Counts the shards up to the last one of the first pool. Returns 0 if there is only one pool. */
static uint32_t count_first_pool(const struct builder *b, const struct service *s)
{
	const char *first = str_text(b->model->strings, b->shards.at[s->first_shard].name);
	uint32_t end = 1, in_pool = 1;

	for (uint32_t i = 1; i < s->nshards; i++) {
		const str_id name = b->shards.at[s->first_shard + i].name;

		if (!in_same_pool(first, str_text(b->model->strings, name)))
			continue;
		in_pool++;
		end = i + 1;
	}
	return in_pool < s->nshards ? end : 0;
}

/* `first_pool` is what the names make of it. */
static void note_pools_by_name(const struct system_use *u, uint32_t first_pool)
{
	struct loader *l = u->l;
	struct arena *arena = &l->builder.model->arena;
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, "first_pool");

	d.interpretation = INTERPRET_STATED;
	d.assumes = "one pool, because of the names of its shards";
	if (first_pool < u->s->nshards)
		d.assumes = "several pools, because of the names of its shards";
	d.fix = arena_printf(arena, "write how many shards the first pool has: 'first_pool: %u'",
	                     (unsigned)first_pool);
	d.pos = u->s->pos;
	vec_push(&l->unknowns, d);
}

/* One list of servers can also be several pools, of which each must be up. */
static void assume_one_pool(const struct system_use *u)
{
	struct loader *l = u->l;
	const struct service *s = u->s;

	if (s->nshards != 1 || s->sem.shard_outage != OUTAGE_STOPS_POOLS || l->source->is_imported ||
	    u->layer.fields[SYSTEM_FIRST_POOL].pos.line ||
	    listed_members_of(&l->builder, s->first_shard).n < 2)
		return;
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, "pools");

	d.interpretation = INTERPRET_NONE;
	d.is_always_named = true;
	d.assumes = "all its servers are in one pool";
	d.run = "mc admin info ALIAS";
	d.fix = "if so, write 'first_pool: 1'; otherwise, list each pool under 'shards'";
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

static void check_first_pool(const struct system_use *u)
{
	const struct service *s = u->s;
	const struct src_pos pos = u->layer.fields[SYSTEM_FIRST_POOL].pos;

	if (!s->sem.first_pool || !pos.line)
		return;
	if (s->sem.shard_outage != OUTAGE_STOPS_POOLS)
		error_at(u->l, CLASHING_KEYS, pos, MSG_FIRST_POOL_WITHOUT_POOLS);
	else if (s->sem.first_pool > s->nshards)
		error_at(u->l, BAD_NUMBER, pos, MSG_FIRST_POOL_TOO_LARGE, (unsigned)s->nshards);
}

void set_vital_shards(const struct system_use *u)
{
	struct service *s = u->s;

	check_first_pool(u);
	assume_one_pool(u);
	if (s->nshards < 2 || s->sem.shard_outage == OUTAGE_ALONE)
		return;
	if (s->sem.shard_outage == OUTAGE_STOPS_ALL) {
		s->vital_shards = s->nshards;
	} else if (s->sem.first_pool) {
		s->vital_shards = s->sem.first_pool < s->nshards ? s->sem.first_pool : 0;
	} else {
		s->vital_shards = count_first_pool(&u->l->builder, s);
		if (!has_imported_shards(u->l, s))
			note_pools_by_name(u, s->vital_shards ? s->vital_shards : s->nshards);
	}
}
