/* fullest_branch - the branch of the topology that has the most voters of a shard */
#include "analysis/whatif/replica_table.h"

#include "base/bisect.h"
#include "model/service.h"
#include "model/topology.h"

static bool replica_votes(const struct model *m, uint32_t shard, uint32_t i)
{
	return role_info[shard_roles(m, shard)[i]].votes;
}

/* Returns the smallest domain with all voters of a shard, or NO_DOMAIN if it has none. */
static domain_id find_domain_of_voters(const struct model *m, uint32_t shard)
{
	domain_id all = NO_DOMAIN;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id d = shard_places(m, shard)[i];

		if (all == NO_DOMAIN && replica_votes(m, shard, i))
			all = d;
		while (replica_votes(m, shard, i) && !domain_contains(m, all, d))
			all = m->domains[all].parent;
	}
	return all;
}

domain_id shard_fullest_branch(const struct model *m, uint32_t shard)
{
	const domain_id all = find_domain_of_voters(m, shard);
	CLEANUP(vec_release) place_list branches = {0};
	domain_id fullest = NO_DOMAIN;
	size_t most = 1;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		domain_id d = shard_places(m, shard)[i];

		if (!replica_votes(m, shard, i) || d == all)
			continue;
		while (m->domains[d].parent != all)
			d = m->domains[d].parent;
		vec_push(&branches, d);
	}
	vec_sort(&branches, bisect_compare);
	for (size_t i = 0; i + most < branches.len; i++)
		while (i + most < branches.len && branches.at[i + most] == branches.at[i]) {
			fullest = branches.at[i];
			most++;
		}
	return fullest;
}
