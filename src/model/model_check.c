/* model_check - checks that the data of a model is consistent */
#include <stdbool.h>
#include <string.h>

#include "base/mem.h"
#include "model/roles.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

static const char *check_domain(const struct model *m, domain_id d)
{
	const struct domain *domain = &m->domains[d], *parent = &m->domains[domain->parent];

	if (domain->end <= d || domain->end > m->ndomains)
		return "a domain ends before it begins, or behind the last one";
	if (d == ROOT)
		return domain->parent == ROOT && domain->end == m->ndomains && !domain->level
		               ? NULL : "the root is not the root of all domains";
	if (domain->parent >= d || domain->end > parent->end)
		return "a domain is not inside its parent: they are not in pre-order";
	if (domain->level != parent->level + 1 || domain->level > m->nlevels)
		return "a domain's level is not the one below its parent's";
	return NULL;
}

static const char *check_domains(const struct model *m)
{
	uint32_t count[MAX_LEVELS + 1] = {0};
	const char *wrong = NULL;

	for (domain_id d = 0; !wrong && d < m->ndomains; d++) {
		wrong = check_domain(m, d);
		count[m->domains[d].level]++;
	}
	if (!wrong && memcmp(count, m->level_count, (m->nlevels + 1) * sizeof(*count)) != 0)
		wrong = "level_count is not what there is at each level";
	return wrong;
}

static const char *check_shared(const struct model *m)
{
	for (uint32_t i = 0; i < m->nshared; i++)
		for (uint32_t k = 0; k < m->shared[i].nmembers; k++)
			if (m->shared[i].members[k] >= m->ndomains)
				return "a member of a shared domain is no domain of the tree";
	return NULL;
}

/* The shards of the services must be consecutive and complete. */
static const char *check_services(const struct model *m)
{
	uint32_t next = 0;

	ARRAY_EACH(sv, m->services, m->nservices) {
		if (sv->first_shard != next)
			return "a service's groups don't begin where those before it end";
		next += sv->nshards;
		for (uint32_t k = 0; k < sv->nneeds; k++)
			if (sv->needs[k].service >= m->nservices)
				return "a service needs one that there is not";
	}
	return next == m->nshards ? NULL : "some groups belong to no service";
}

static const char *check_shard(const struct model *m, uint32_t shard)
{
	uint32_t size = m->first_replica[shard + 1] - m->first_replica[shard];

	if (m->first_replica[shard + 1] < m->first_replica[shard] || size > MAX_REPLICAS)
		return "a group's replicas don't begin where those before it end";
	if (m->shards[shard].roles >= m->nrolesets || m->rolesets[m->shards[shard].roles].len != size)
		return "a group has not as many roles as replicas";
	for (uint32_t i = 0; i < size; i++)
		if (shard_places(m, shard)[i] >= m->ndomains || shard_roles(m, shard)[i] >= ROLES)
			return "a replica sits on no domain, or has no role";
	return NULL;
}

static const char *check_shards(const struct model *m)
{
	const char *wrong = m->first_replica[0] ? "the first group's replicas are not the first" : NULL;

	for (uint32_t shard = 0; !wrong && shard < m->nshards; shard++)
		wrong = check_shard(m, shard);
	return wrong                                        ? wrong :
	       m->first_replica[m->nshards] == m->nreplicas ? NULL :
	                                                      "some replicas belong to no group";
}

const char *model_check(const struct model *m)
{
	static const char *(*const checks[])(const struct model *m) = {
		check_domains, check_shared, check_services, check_shards,
	};
	const char *wrong = NULL;

	for (size_t i = 0; !wrong && i < COUNT_OF(checks); i++)
		wrong = checks[i](m);
	return wrong;
}
