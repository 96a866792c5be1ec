/* delays - how far a replica can be behind */
#include "model/delays.h"

#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "model/service.h"

const struct own_delays *shard_own_delays(const struct model *m, uint32_t shard)
{
	const struct own_delays wanted = {.shard = shard};

	if (!m->ndelays)
		return NULL;
	return bsearch(&wanted, m->delays, m->ndelays, sizeof(wanted), bisect_compare);
}

bool own_delays_equal(const struct own_delays *a, const struct own_delays *b)
{
	if (!a || !b)
		return a == b;
	return a->n == b->n && !memcmp(a->of, b->of, a->n * sizeof(*a->of));
}

duration replica_delay(const struct model *m, uint32_t shard, uint32_t replica)
{
	return delay_in_role(shard_semantics(m, shard), shard_own_delays(m, shard), replica,
	                     shard_roles(m, shard)[replica]);
}
