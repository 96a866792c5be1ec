/*
 * large_batches - finds the places that have to leave a large batch
 *
 * Adding one place after the other takes a step for all that have stayed, and so quadratic time.
 * But one trial of the whole batch names every shard that it harms. So each of these gives up one
 * of its places, and what is left is tried again. That is slow if dependencies or handovers refuse
 * one place after the other, so many places are instead each tried with those of the same shards.
 */
#include "analysis/analysis_p.h"
#include "analysis/batches/batches.h"
#include "analysis/batches/batches_p.h"
#include "base/work_scale.h"

#define LARGE_BATCH 2000u /* its places, times the replicas in them */
#define MANY_PLACES 100u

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

static struct drain_loss *try_with_neighbors(struct batch_planner *p, const uint32_t *places,
                                             uint32_t n)
{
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
	if (!p->index_of || p->has_large_shards)
		return NULL;
	if (n >= scaled_limit(MANY_PLACES))
		return try_with_neighbors(p, places, n);
	if ((uint64_t)n * n * p->m->nreplicas / p->nplaces < scaled_limit(LARGE_BATCH))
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
