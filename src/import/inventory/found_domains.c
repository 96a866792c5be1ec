/* found_domains - in which domains the replicas of a finished inventory are */
#include "import/inventory/found_domains.h"

#include <string.h>

#include "base/table.h"

/* Domains are in pre-order, so it is the last one of that depth before the replica's own. */
uint32_t found_domain_at(const struct inventory *inv, const struct found_replica *replica,
                         size_t level)
{
	uint32_t domain = inv->machines.at[replica->machine].domain;

	while (domain && inv->domains.at[domain].depth > level + 1)
		domain--;
	return domain;
}

uint32_t inventory_count_domains(const struct inventory *inv, const char *level_name,
                                 uint32_t first, uint32_t end)
{
	CLEANUP(table_release) struct table machines = {0}, domains = {0};
	uint32_t n = 0;
	size_t level = 0;

	while (level < inv->levels.len && strcmp(inv->levels.at[level].name, level_name) != 0)
		level++;
	if (level == inv->levels.len)
		return 0;
	ARRAY_EACH(shard, inv->shards.at + first, end - first)
		ARRAY_EACH(replica, inv->replicas.at + shard->first, shard->nreplicas) {
			if (!table_add_new(&machines, replica->machine))
				continue;
			n += table_find_or_add(&domains, found_domain_at(inv, replica, level), n) == n;
		}
	return n;
}
