/*
 * large_batches - finds the places that have to leave a large batch
 *
 * Adding one place after the other takes a step for all that have stayed, and so quadratic time.
 * But a place is nearly always refused because of those with which it shares a shard. So each is
 * only tried with these, and what is left is then tried as a whole.
 */
#include "analysis/analysis_p.h"
#include "analysis/batches/batches.h"
#include "analysis/batches/batches_p.h"
#include "base/work_scale.h"

#define LARGE_BATCH 100u /* places */

/* Lists a place and the staying ones with which it shares a shard, in ascending order. */
static void list_with_neighbors(const struct batch_planner *p, uint32_t place, const bool *stays,
                                place_list *ret)
{
	struct shard_cursor c = {.p = p, .place = place};

	vec_clear(ret);
	vec_push(ret, place);
	for (uint32_t shard; (shard = next_shard_in(&c)) != NO_SHARD;)
		ARRAY_EACH(at, shard_places(p->m, shard), shard_size(p->m, shard))
			if (p->index_of[*at] != NO_INDEX && stays[p->index_of[*at]])
				vec_push(ret, p->index_of[*at]);
	place_list_unique(ret);
}

struct drain_loss *find_losses_in_large_batch(struct batch_planner *p, const uint32_t *places,
                                              uint32_t n)
{
	if (n < scaled_limit(LARGE_BATCH) || !p->index_of || p->has_large_shards)
		return NULL;
	struct drain_loss *losses = xcalloc(n, sizeof(*losses));
	CLEANUP(free_pointer) bool *stays = xcalloc(p->nplaces, sizeof(*stays));
	CLEANUP(vec_release) place_list near = {0}, staying = {0};

	for (uint32_t i = 0; i < n && !is_overtime_over(p); i++) {
		list_with_neighbors(p, places[i], stays, &near);
		losses[i] = simulate_batch(p, near.at, (uint32_t)near.len, true);
		stays[places[i]] = losses[i].when == LOST_NOTHING;
		if (stays[places[i]])
			vec_push(&staying, places[i]);
	}
	if (!is_overtime_over(p) && staying.len && staying.len < n &&
	    simulate_batch(p, staying.at, (uint32_t)staying.len, true).when == LOST_NOTHING)
		return losses;
	free(losses);
	return NULL;
}
