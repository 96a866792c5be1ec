/* closest_side - which side of a partition explains why a shard accepts no writes */
#ifndef ENGINE_EXPLANATIONS_CLOSEST_SIDE_P_H
#define ENGINE_EXPLANATIONS_CLOSEST_SIDE_P_H

#include "engine/verdict/serving/serving_p.h"

/* Writes two bytes for each replica: whether it votes, and acknowledges, with these faults. */
void find_votes_and_acks(const struct serving *sv, const uint8_t *faults, uint8_t *ret_votes,
                         uint8_t *ret_acks);
/*
 * Returns a replica on the side that lacks the fewest votes for a write, and then the fewest
 * acknowledgments. Among equals, that is the reported side. A side that lacks neither is returned
 * if a dependency stops it. Instances without data have enough on any side, so they are explained
 * on the largest. Returns NO_VIEWPOINT if the reported side explains the shard for another reason.
 */
uint16_t find_closest_side(const struct serving *sv);

#endif
