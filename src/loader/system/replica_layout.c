/* replica_layout - classifies a list of replicas, to find the system for an ambiguous name */
#include "loader/system/system_p.h"
#include "model/level_names.h"

enum replica_layout layout_of(const struct builder *b, const struct service *s)
{
	if (s->nshards != 1)
		return s->nshards ? LAYOUT_OTHER : LAYOUT_WITHOUT_REPLICAS;
	const struct model *m = b->model;
	const struct roleset *set = &b->rolesets.at[b->shards.at[s->first_shard].roles];
	const domain_id *places = b->replicas.at + b->first_replica.at[s->first_shard];
	const unsigned region = level_of_system(m, "region");
	bool has_machine = false, has_other_region = false;
	uint32_t n = 0;

	for (uint32_t i = 0; i < set->len; i++) {
		if (set->roles[i] == ROLE_BACKUP)
			continue;
		n++;
		has_machine |= domain_is_machine_or_part(m, places[i]);
		has_other_region |=
			domain_at_level(m, places[i], region) != domain_at_level(m, places[0], region);
	}
	if (n == 1)
		return is_region_with_zones(m, places[0]) ? LAYOUT_ON_REGION : LAYOUT_ALONE;
	if (!n || has_machine)
		return LAYOUT_OTHER;
	return has_other_region ? LAYOUT_ON_REGIONS : LAYOUT_ON_ZONES;
}
