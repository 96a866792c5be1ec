/* pods_needed - how many pods of a workload must be up */
#include "kubernetes/pods/pods_needed.h"

static uint32_t smaller(uint32_t a, uint32_t b)
{
	return a < b ? a : b;
}

static uint32_t larger(uint32_t a, uint32_t b)
{
	return a > b ? a : b;
}

struct data_copies pods_usual_copies(struct pod_product product)
{
	const uint32_t copies = product.name ? product.signs->copies : 0;

	if (!copies)
		return (struct data_copies){0};
	return (struct data_copies){.system = product.name, .copies = copies, .quorum = copies / 2 + 1};
}

bool pods_can_share_copies(const struct data_copies *data, uint32_t replicas, bool zone_fails)
{
	return !zone_fails || data->ignores_zones || data->copies >= replicas;
}

uint32_t pods_for_votes(enum member_need need, uint32_t replicas)
{
	return need == NEEDS_MAJORITY ? replicas / 2 + 1 : 1;
}

/*
 * A system that spreads copies over zones can lose all pods of one, if it has pods in enough zones.
 * Three zones are used if none has half of the pods. An even spread is never asked to be better.
 */
uint32_t pods_for_copies(const struct data_copies *data, uint32_t replicas, uint32_t zones)
{
	uint32_t quorum = smaller(data->quorum, replicas);

	if (!data->copies)
		return quorum;
	uint32_t copies = smaller(data->copies, replicas), spare = copies - smaller(quorum, copies);
	if (pods_can_share_copies(data, replicas, zones > 0) || (uint64_t)zones * spare < copies)
		return replicas - spare;
	if (2 * spare >= copies) /* two zones are enough */
		return quorum;
	uint32_t left_if_even = replicas - (replicas + zones - 1) / zones;
	return larger(quorum, smaller(replicas / 2 + 1, left_if_even));
}
