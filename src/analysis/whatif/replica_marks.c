/* replica_marks - what the cells of a replica table show: marks for replicas, or their numbers. */
#include "analysis/whatif/replica_table.h"

#include "base/table.h"
#include "engine/evaluate.h"
#include "model/service.h"
#include "model/topology.h"

static int compare_marks(const void *a, const void *b)
{
	const struct replica_mark *x = a, *y = b;

	if (x->columns.first != y->columns.first)
		return ORDER(x->columns.first, y->columns.first);
	return order_by(ORDER(x->columns.last, y->columns.last),
	                order_by(ORDER(x->place, y->place), ORDER(x->state, y->state)));
}

static struct replica_mark mark_of_replica(const struct replica_table *t, uint32_t shard,
                                           uint32_t i)
{
	domain_id d = shard_places(t->model, shard)[i];

	return (struct replica_mark){.columns = t->source.columns->of[d],
	                             .state = replica_table_states(t, shard)[i],
	                             .strain = t->source.strains ? t->source.strains[d] : STRAIN_NONE,
	                             .count = 1,
	                             .place = d,
	                             .is_close = replica_table_is_close(t, shard, i),
	                             .votes = role_info[shard_roles(t->model, shard)[i]].votes};
}

void replica_marks_of_shard(const struct replica_table *t, uint32_t shard, replica_marks *ret)
{
	for (uint32_t i = 0; i < shard_size(t->model, shard); i++)
		vec_push(ret, mark_of_replica(t, shard, i));
	vec_sort(ret, compare_marks);
}

uint64_t replica_table_hash_placement(const struct replica_table *t, uint32_t shard)
{
	uint64_t hash = 0;

	for (uint32_t i = 0; i < shard_size(t->model, shard); i++) {
		const struct column_range c = t->source.columns->of[shard_places(t->model, shard)[i]];
		const uint64_t where = hash_pair(c.first, c.last) << 1 |
		                       replica_table_is_close(t, shard, i);

		hash += hash_summand((where << 8) + shard_roles(t->model, shard)[i]);
	}
	return hash;
}

static int compare_states_of_marks(const void *a, const void *b)
{
	const struct replica_mark *x = a, *y = b;
	const int by_kind = order_by(ORDER(x->is_close, y->is_close), ORDER(x->state, y->state));

	return order_by(ORDER(x->columns.first, y->columns.first),
	                order_by(ORDER(x->columns.last, y->columns.last), by_kind));
}

static void list_marks_by_state(const struct replica_table *t, const struct replica_row *row,
                                replica_marks *ret)
{
	for (uint32_t i = 0; i < shard_size(t->model, row->first); i++) {
		struct replica_mark mark = mark_of_replica(t, row->first, i);

		if (!row->same_leaders && mark.state == REPLICA_LEADS)
			mark.state = REPLICA_UP;
		vec_push(ret, mark);
	}
	vec_sort(ret, compare_states_of_marks);
}

static void merge_mark(struct replica_mark *mark, const struct replica_mark *other)
{
	mark->is_partial |= replica_serves_nothing(mark->state) != replica_serves_nothing(other->state);
	if (mark->state == REPLICA_LEADS && other->state != REPLICA_LEADS)
		mark->state = REPLICA_UP;
	if (other->strain > mark->strain)
		mark->strain = other->strain;
}

void replica_marks_list(const struct replica_table *t, const uint32_t *rows, size_t n,
                        replica_marks *ret)
{
	list_marks_by_state(t, &t->rows.at[rows[0]], ret);
	for (size_t i = 1; i < n; i++) {
		CLEANUP(vec_release) replica_marks others = {0};

		list_marks_by_state(t, &t->rows.at[rows[i]], &others);
		for (size_t k = 0; k < ret->len && k < others.len; k++)
			merge_mark(&ret->at[k], &others.at[k]);
	}
	vec_sort(ret, compare_marks);
}

/* Counts the replicas of a shard `n` times. */
static void count_replicas(const struct replica_table *t, uint32_t shard, uint32_t n,
                           struct table *index, replica_marks *ret)
{
	for (uint32_t i = 0; i < shard_size(t->model, shard); i++) {
		struct replica_mark mark = mark_of_replica(t, shard, i);

		if (mark.state == REPLICA_LEADS)
			mark.state = REPLICA_UP;
		uint64_t key = hash_pair(mark.columns.first, mark.columns.last) << 8 |
		               (uint64_t)mark.is_close << 7 | (uint64_t)mark.strain << 4 | mark.state;
		uint32_t at = table_find_or_add(index, key, (uint32_t)ret->len);

		mark.count = 0;
		mark.place = NO_DOMAIN;
		if (at == ret->len)
			vec_push(ret, mark);
		ret->at[at].count += n;
	}
}

static void count_mixed_row(const struct replica_table *t, uint32_t at, struct table *index,
                            replica_marks *ret)
{
	uint32_t left = t->rows.at[at].nshards;

	for (uint32_t shard = t->rows.at[at].first; left; shard++) {
		if (t->row_of[shard] != at)
			continue;
		count_replicas(t, shard, 1, index, ret);
		left--;
	}
}

void replica_marks_count(const struct replica_table *t, const uint32_t *rows, size_t n,
                         replica_marks *ret)
{
	CLEANUP(table_release) struct table index = {0};

	ARRAY_EACH(at, rows, n) {
		const struct replica_row *row = &t->rows.at[*at];

		if (row->is_mixed)
			count_mixed_row(t, *at, &index, ret);
		else
			count_replicas(t, row->first, row->nshards, &index, ret);
	}
	vec_sort(ret, compare_marks);
}

/* ---- quorums that depend on one domain ---- */

struct crowded_domain replica_table_count_crowd(const struct state *s, uint32_t shard, place_id p)
{
	struct engine *e = state_engine(s);
	const struct model *m = engine_model(e);
	CLEANUP(free_pointer) uint8_t *failures = xcalloc(shard_size(m, shard) + 1ul, 1);
	struct crowded_domain crowd = {.domain = NO_DOMAIN};

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const bool votes = role_info[shard_roles(m, shard)[i]].votes;

		if (state_place_covers(s, p, shard_places(m, shard)[i]))
			failures[i] = GONE_DOWN | GONE_LOST;
		crowd.of += votes;
		crowd.voters += votes && failures[i];
	}
	if (crowd.voters < 2 || shard_copies(m, shard) < shard_size(m, shard))
		return crowd;
	const struct outcome then =
		outcome_after(e, evaluate_healthy(e, shard), failures, LIMITS_AS_BEFORE);

	if (shard_flags_of(&then) & SHARD_NO_WRITES)
		crowd.domain = p;
	return crowd;
}

struct crowded_domain replica_table_crowded_branch(const struct state *s, uint32_t shard)
{
	struct engine *e = state_engine(s);
	const domain_id d = shard_fullest_branch(engine_model(e), shard);

	if (d == NO_DOMAIN || !outcome_has_spare(evaluate_outcome(e, evaluate_healthy(e, shard))))
		return (struct crowded_domain){.domain = NO_DOMAIN};
	return replica_table_count_crowd(s, shard, d);
}
