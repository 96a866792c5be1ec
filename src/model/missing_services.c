/* missing_services - copies a model with the services that its file lacks */
#include "model/missing_services.h"

#include <assert.h>
#include <string.h>

#include "base/amount.h"
#include "base/mem.h"
#include "model/members.h"
#include "model/service.h"

static struct semantics majority(struct arena *arena, const struct missing_service *x)
{
	const struct term most = {.count = COUNT_MAJORITY};
	struct expr e = {arena_copy(arena, &most, sizeof(most)), 1, "majority"};

	return (struct semantics){
		.system = "", .quorums = {.write = e, .read = e}, .failover = FAILOVER_NONE, .floor = 1,
		.lag = DURATION_NONE, .backup_interval = DURATION_NONE, .restore = DURATION_NONE,
		.copies = x->copies,
	};
}

/* Returns the number of a list of voters, which it adds. */
static uint32_t add_voters(struct model *m, uint32_t n)
{
	m->rolesets[m->nrolesets] = (struct roleset){arena_alloc(&m->arena, n), n};
	memset(m->rolesets[m->nrolesets].roles, ROLE_VOTER, n);
	return m->nrolesets++;
}

/* Adds a service with one shard. */
static void add_service(struct model *m, const struct missing_service *x)
{
	assert(x->nplaces && x->nplaces <= MAX_REPLICAS);
	m->services[m->nservices++] = (struct service){
		.first_shard = m->nshards, .nshards = 1, .name = x->name,
		.sem = majority(&m->arena, x), .assumed = "", .traffic = AMOUNT_NONE, .size = AMOUNT_NONE,
		.load = AMOUNT_NONE,
	};
	m->shards[m->nshards] = (struct shard){.name = x->name,
	                                       .roles = add_voters(m, x->nplaces)};
	memcpy(m->replicas + m->nreplicas, x->places, x->nplaces * sizeof(*x->places));
	m->nreplicas += x->nplaces;
	m->first_replica[++m->nshards] = m->nreplicas;
}

/* Returns a copy of an array with room for more elements. */
static void *with_room(struct arena *arena, const void *from, size_t n, size_t more, size_t size)
{
	char *ret = arena_alloc(arena, (n + more) * size);

	if (n)
		memcpy(ret, from, n * size);
	return ret;
}

/* Each guess is possible alone, but two together can make services need each other. */
static bool closes_cycle(const struct model *m, const struct missing_need *x)
{
	if (!m->services[x->service].nneeds)
		return x->service == x->needed_by;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(m->nservices, sizeof(*is_needed));

	is_needed[x->service] = true;
	services_mark_dependencies(m, is_needed);
	return is_needed[x->needed_by];
}

static void add_need(struct model *m, const struct missing_need *x)
{
	struct service *sv = &m->services[x->needed_by];
	struct need *needs = with_room(&m->arena, sv->needs, sv->nneeds, 1, sizeof(*needs));

	needs[sv->nneeds++] =
		(struct need){.service = x->service, .mode = x->mode, .advised = x->mode};
	sv->needs = needs;
}

struct model *model_with_missing_services(const struct model *m, const struct missing_service *all,
                                          uint32_t n, const struct missing_need *needs,
                                          size_t nneeds)
{
	struct model *ret = model_with_own_services(m);
	struct arena *arena = &ret->arena;
	size_t places = 0;

	for (uint32_t i = 0; i < n; i++)
		places += all[i].nplaces;
	ret->services = with_room(arena, m->services, m->nservices, n, sizeof(*m->services));
	ret->shards = with_room(arena, m->shards, m->nshards, n, sizeof(*m->shards));
	ret->first_replica = with_room(arena, m->first_replica, m->nshards + 1ul, n,
	                               sizeof(*m->first_replica));
	ret->replicas = with_room(arena, m->replicas, m->nreplicas, places, sizeof(*m->replicas));
	ret->rolesets = with_room(arena, m->rolesets, m->nrolesets, n, sizeof(*m->rolesets));
	ret->homes = NULL;
	ARRAY_EACH(service, all, n)
		add_service(ret, service);
	ARRAY_EACH(need, needs, nneeds)
		if (!closes_cycle(ret, need))
			add_need(ret, need);
	CHECKED(model_check(ret));
	return ret;
}
