/* profile - collects the main results for each service: see analysis/compare/profile.h */
#include "analysis/compare/profile.h"

#include <stdlib.h>

#include "analysis/analysis_p.h"
#include "analysis/latency/inner_latency.h"
#include "analysis/survive/needs.h"
#include "analysis/whatif/failure_caveats.h"

/* Finds the longest times over all shards, after the failure of any domain of the level. */
static void find_times(struct analysis *a, uint32_t service, uint8_t level, struct profile *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct level_requirement any;
	const struct survive_requirement *requirement = survive_any(&any, 1, level);
	struct simulated_times simulated;
	bool all = analysis_simulate_times(a, service, requirement, true, &arena, &simulated);
	ret->rpo = duration_max(ret->rpo, simulated.rpo.time);
	ret->rto = duration_max(ret->rto, simulated.rto.time);
	ret->undecided |= simulated.undecided;
	CLASSES_EACH(i, a, service) {
		struct survival s;

		if (all)
			break;
		analysis_survive(a, i, requirement, &s);
		ret->rpo = duration_max(ret->rpo, s.rpo);
		ret->rto = duration_max(ret->rto, s.rto);
		ret->undecided |= s.undecided;
	}
}

static void count_places(const struct model *m, const struct service *sv, uint8_t level,
                         struct profile *ret)
{
	CLEANUP(free_pointer) bool *holds = xcalloc(m->ndomains, sizeof(*holds));

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		ret->replicas = shard_size(m, shard) > ret->replicas ? shard_size(m, shard) : ret->replicas;
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			domain_id d = domain_at_level(m, shard_places(m, shard)[i], level);

			if (d == NO_DOMAIN || holds[d])
				continue;
			holds[d] = true;
			ret->domains++;
		}
	}
}

struct profile *profile_services(struct analysis *a, uint8_t level, bool *ret_priced)
{
	const struct model *m = a->model;
	struct profile *all = xcalloc(m->nservices + 1ul, sizeof(*all));
	struct shard_latency *latencies = latency_compute_all(a->engine, a->start);
	struct traffic traffic;

	latency_include_inner(m, latencies);
	analysis_traffic(a, 0, false, &traffic);
	*ret_priced = traffic.priced;
	for (uint32_t s = 0; s < m->nservices; s++) {
		struct latency_summary write, read;
		struct tolerance t;

		count_places(m, &m->services[s], level, &all[s]);
		analysis_tolerance_at_level(a, s, level, &t);
		for (enum target target = 0; target < TARGETS; target++)
			all[s].tolerance[target] = t.at[target][level];
		all[s].undecided = t.undecided;
		all[s].is_in_doubt = caveat_at_level(a, s, level, CAVEAT_DOUBT);
		all[s].is_overloaded = caveat_at_level(a, s, level, CAVEAT_OVERLOAD);
		find_times(a, s, level, &all[s]);
		latency_summarize(&m->services[s], latencies, REQUEST_WRITE, &write);
		latency_summarize(&m->services[s], latencies, REQUEST_READ, &read);
		all[s].write = write.median;
		all[s].read = read.median;
		all[s].traffic = traffic.services[s];
	}
	free(latencies);
	traffic_release(&traffic);
	return all;
}
