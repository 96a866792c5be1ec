/* chosen_moves - replaces the moves that a search has found with those that a plan has chosen */
#include "advice/moves/suggest_p.h"
#include "base/bisect.h"

static int by_moved_replica(const void *first, const void *second)
{
	const struct replica_move *a = first, *b = second;

	return order_by(ORDER(a->shard, b->shard), ORDER(a->replica, b->replica));
}

void suggest_put_moves_first(struct engine *e, const edit_list *edits, const struct table *unproven,
                             struct suggestions *s)
{
	struct replica_move *all = arena_alloc(&s->arena, (edits->len + 1) * sizeof(*all));
	CLEANUP(table_release) struct table moved = {0};

	VEC_EACH(edit, edits) {
		all[edit - edits->at] = (struct replica_move){edit->shard, edit->replica, edit->from,
		                                              edit->to};
		table_find_or_add(&moved, edit->shard, 0);
	}
	sort_stable(all, edits->len, sizeof(*all), by_moved_replica);
	VEC_KEEP(own, &s->shards, table_first(&moved, own->shard) == TABLE_END);
	ARRAY_EACH(move, all, edits->len) {
		if (move == all || move[-1].shard != move->shard)
			vec_push(&s->shards, (struct shard_moves){
									 move->shard, .moves = move,
									 .fewest = table_first(unproven, move->shard) == TABLE_END});
		s->shards.at[s->shards.len - 1].nmoves++;
	}
	vec_sort(&s->shards, bisect_compare);
	vec_clear(&s->latencies);
	find_latency_changes(e, s);
}
