/*
 * large_batches - finds the places that have to leave a large batch
 *
 * Adding one place after the other takes a step for all that have stayed, and so quadratic time.
 * But one trial of the whole batch names every shard that it harms. So each of these gives up one
 * of its places, and what is left is tried again.
 */
#include "analysis/analysis_p.h"
#include "analysis/batches/batches.h"
#include "analysis/batches/batches_p.h"
#include "base/work_scale.h"

#define LARGE_BATCH 2000u /* its places, times the replicas in them */

/*
 * Marks the last place that a shard has in the batch, unless one of its places is leaving already.
 * `position` is [nplaces]: 1 + the index in the batch, or 0.
 */
static void evict_one_place(const struct batch_planner *p, uint32_t shard, const uint32_t *position,
                            struct drain_loss loss, struct drain_loss *losses)
{
	uint32_t last = 0;

	ARRAY_EACH(at, shard_places(p->m, shard), shard_size(p->m, shard)) {
		const uint32_t own = p->index_of[*at] == NO_INDEX ? 0 : position[p->index_of[*at]];

		if (own && losses[own - 1].when)
			return;
		last = MAX(last, own);
	}
	if (last > 1) /* the first place stays, so that every batch makes progress */
		losses[last - 1] = loss;
}

/* Lists the places that have no loss yet. Sets ret_position as for evict_one_place(). */
static void list_staying(const uint32_t *places, uint32_t n, const struct drain_loss *losses,
                         place_list *ret, uint32_t *ret_position)
{
	vec_clear(ret);
	for (uint32_t i = 0; i < n; i++) {
		ret_position[places[i]] = losses[i].when ? 0 : i + 1;
		if (!losses[i].when)
			vec_push(ret, places[i]);
	}
}

struct drain_loss *find_losses_in_large_batch(struct batch_planner *p, const uint32_t *places,
                                              uint32_t n, struct drain_loss loss)
{
	if ((uint64_t)n * n * p->m->nreplicas / p->nplaces < scaled_limit(LARGE_BATCH) ||
	    !p->index_of || p->has_large_shards)
		return NULL;
	struct drain_loss *losses = xcalloc(n, sizeof(*losses));
	CLEANUP(free_pointer) uint32_t *position = xcalloc(p->nplaces, sizeof(*position));
	CLEANUP(vec_release) place_list staying = {0};

	list_staying(places, n, losses, &staying, position);
	while (loss.when && !is_overtime_over(p)) {
		const size_t before = staying.len;

		VEC_EACH(shard, &p->objecting)
			evict_one_place(p, *shard, position, loss, losses);
		list_staying(places, n, losses, &staying, position);
		if (staying.len == before)
			break;
		loss = simulate_batch(p, staying.at, (uint32_t)staying.len, true);
	}
	if (!loss.when)
		return losses;
	free(losses);
	return NULL;
}
