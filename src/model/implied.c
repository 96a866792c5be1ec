/* implied - keeps the services that the loader adds out of answers */
#include "model/implied.h"

uint32_t model_count_own_shards(const struct model *m)
{
	const uint32_t n = model_count_own_services(m);

	return n < m->nservices ? m->services[n].first_shard : m->nshards;
}
