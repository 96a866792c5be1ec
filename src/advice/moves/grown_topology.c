/*
 * grown_topology - a topology with more domains, for all services that try these
 *
 * A copy takes time for each domain. Most services without a solution try the same few, such as one
 * more zone.
 */
#include <stdlib.h>
#include <string.h>

#include "advice/moves/suggest_p.h"

#define MAX_GROWN 32u /* each has some arrays for all domains */

static bool same_expansion(const struct domain_expansion *a, const struct domain_expansion *b)
{
	return a->inside == b->inside && a->level == b->level && a->domains == b->domains &&
	       a->deepest == b->deepest && a->replicas == b->replicas;
}

void grown_list_release(grown_list *all)
{
	VEC_EACH(grown, all) {
		destinations_free((*grown)->destinations);
		bare_topology_end(&(*grown)->topology);
		free(*grown);
	}
	vec_free(all);
}

struct grown_topology *grown_topology_for(grown_list *all, const struct destinations *destinations,
                                          const struct service *sv,
                                          const struct domain_expansion *x)
{
	const bool by_shared_domains = requires_shared_domains(sv);

	VEC_EACH(known, all)
		if (same_expansion(&(*known)->expansion, x) &&
		    (*known)->by_shared_domains == by_shared_domains &&
		    !memcmp((*known)->destinations->at_level, destinations->at_level,
		            sizeof(destinations->at_level)))
			return *known;
	if (all->len == MAX_GROWN)
		grown_list_release(all);
	struct grown_topology *grown = xcalloc(1, sizeof(*grown));
	grown->expansion = *x;
	grown->by_shared_domains = by_shared_domains;
	bare_topology_extend(&grown->topology, destinations->topology, x, &grown->first, &grown->shift);
	grown->destinations = destinations_new(&grown->topology, sv, destinations->at_level, NULL);
	vec_push(all, grown);
	return grown;
}
