/*
 * vague_places - which replicas of a shard may share a domain, although the file doesn't say so
 *
 * The place of a replica is vague at a level if it is in a domain called `unknown`, if its branch
 * skips the level, or if it is listed on a wider domain. Each case has an open unknown. Managed
 * replicas and backups on a wider domain are in none of its parts, so they aren't vague.
 */
#ifndef ANALYSIS_VAGUE_PLACES_H
#define ANALYSIS_VAGUE_PLACES_H

#include "analysis/analysis.h"
#include "model/unknowns.h"

/* The shards of a placement class whose places are vague in the same way, at one level. */
struct vague_class {
	/*
	 * The class, with other rows in `coverage`: for each domain of the level, all replicas that may
	 * be in it. So a question about its LEVEL_SHARED gets the answer for the worst reading.
	 */
	struct placement_class worst;
	const struct unknown *unknown; /* about the first replica that may have more neighbors */
	uint32_t shard;                /* one of them */
	uint32_t number;               /* unique in the analysis */
	uint16_t nvague;               /* replicas */
};

/* Returns whether replicas of a service can have vague places. */
bool service_may_have_vague_places(struct analysis *a, uint32_t service);
/* Returns NULL if all readings are alike. `level` can be LEVEL_SHARED. `a` owns the result. */
const struct vague_class *vague_class_of(struct analysis *a, uint32_t shard, uint8_t level);

typedef VEC(const struct vague_class *) vague_class_list;
/* Replaces `ret` with the distinct vague classes of a service. */
void list_vague_classes(struct analysis *a, uint32_t service, uint8_t level, vague_class_list *ret);

/* Returns whether each reading meets a rule for anti-affinity that the stated one meets. */
bool vague_class_keeps_spread(const struct analysis *a, const struct vague_class *v,
                              const struct spread_requirement *rule);

#endif
