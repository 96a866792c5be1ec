/* split_brains - finds the partitions that give a service with one leader a second one */
#include "analysis/survive/split_brains.h"

#include "analysis/analysis_p.h"

#define MAX_SPLIT_WORK 200000u

static void begin_split_search(struct split_search *search)
{
	search->sweep = sweep_begin(state_at_start(search->a));
	sweep_limit(&search->sweep, search->a->work_limit, MAX_SPLIT_WORK);
	sweep_use_stand_ins(&search->sweep, true);
}

static bool splits_if_cut_off(struct sweep *sweep, uint32_t shard, place_id p)
{
	struct action action = action_on(VERB_ISOLATE, p, NO_PLACE);
	const struct state *s = sweep_try(sweep, &(struct step){&action, 1});

	sweep_spend(sweep, 16 + shard_size(engine_model(state_engine(s)), shard));
	return shard_flags_of(state_outcome(s, shard)) & SHARD_SPLIT;
}

/* Returns the narrower of `known` and the level at which a shard splits. */
static uint8_t try_partitions_of_shard(struct split_search *search, uint32_t shard, uint8_t known)
{
	const struct model *m = search->a->model;
	CLEANUP(vec_release) place_list places = {0};

	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
		places_around(search->a, NULL, *at, &places);
	place_list_unique(&places);
	state_follow_shards(search->sweep.state, &shard, 1);
	VEC_EACH(p, &places) {
		const uint8_t level = place_level(m, *p);

		if (level != LEVEL_SHARED && level > known && !sweep_must_stop(&search->sweep) &&
		    splits_if_cut_off(&search->sweep, shard, *p))
			known = level;
	}
	sweep_undo(&search->sweep);
	return known;
}

uint8_t level_of_split_brain(struct split_search *search, uint32_t service)
{
	const struct semantics *sem = &search->a->model->services[service].sem;
	uint8_t level = 0;

	if (!sem->discards_side || !sem->min_fragments)
		return 0;
	if (!search->sweep.state)
		begin_split_search(search);
	CLASSES_EACH(i, search->a, service)
		if (!sweep_must_stop(&search->sweep))
			level = try_partitions_of_shard(search, search->a->classes.at[i].first_shard, level);
	return level;
}

void split_search_release(struct split_search *search)
{
	state_free(search->sweep.state);
}
