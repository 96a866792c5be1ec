/*
 * placement - places the replicas of generated shards by a rule.
 *
 * A rule has candidates, which are domains that don't contain each other. Replicas of a shard are
 * placed on different candidates, with at most `most[level]` of them inside any domain of a level.
 * Such nested limits form a laminar matroid: if any shard can be placed at all, a partly placed
 * shard can always be completed. placement_room() returns whether that is so.
 *
 *	struct placement *p = placement_new(m, &rule);
 *	if (placement_room(p) >= rule.replicas && placement_begin(p))
 *		for (...)
 *			placement_next(p, places);
 *	placement_free(p);
 *
 * The result only depends on the rule and the domains, not on the machine.
 */
#ifndef MODEL_PLACEMENT_H
#define MODEL_PLACEMENT_H

#include <stdbool.h>

#include "model/ids.h"

#define MAX_PLACED 256              /* replicas of one shard */
#define MAX_COPYSET_PLACES 10000000u /* permutations times candidates */

enum placement_method {
	/*
	 * Places each shard independently. Each replica goes to a random one of the remaining
	 * candidates.
	 */
	PLACE_RANDOM,
	/*
	 * Computes ceil(scatter / (replicas - 1)) random permutations of the candidates, and divides
	 * each into sets of `replicas`. Candidates that don't fit into a set are used in the next
	 * permutation. Shards use the sets in turn, and start with another member in each round. (Cidon
	 * et al.: Copysets, USENIX ATC 2013.)
	 */
	PLACE_COPYSET,
	/*
	 * Arranges the candidates in a ring, so that neighbors are far apart in the topology. Each
	 * shard starts one position after the previous one, and uses the next candidates within the
	 * limits.
	 */
	PLACE_ROUND_ROBIN,
};

struct placement_rule {
	enum placement_method method;
	uint32_t replicas;             /* in each shard: 1 to MAX_PLACED */
	uint32_t most[MAX_LEVELS + 1]; /* by level: a shard's replicas in one domain; 0 for no limit */
	/* for copysets: scatter width, the number of candidates that each one shares shards with */
	uint32_t scatter;
	uint64_t seed;
	const domain_id *candidates;    /* in pre-order; borrowed until the placement is freed */
	uint32_t ncandidates;
};

struct placement;

/* The domains of the model must be sealed. Borrows `m`, and copies the rule. */
struct placement *placement_new(const struct model *m, const struct placement_rule *rule);
/* Returns how many replicas of one shard fit, at most `replicas`. */
uint32_t placement_room(const struct placement *p);
/*
 * Prepares the first shard. The replicas must fit, see placement_room(). Returns false if that
 * takes too much work: copysets would need more than MAX_COPYSET_PLACES.
 */
bool placement_begin(struct placement *p);
/*
 * Writes the domains of the next shard to `places`, in the order of its replicas. Returns false if
 * a ring takes too much work.
 */
bool placement_next(struct placement *p, domain_id *places);
/* Returns the number of copysets, or 0 for other methods. */
uint32_t placement_sets(const struct placement *p);
void placement_free(struct placement *p);

#endif
