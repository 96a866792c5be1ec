/* outcome_table - merges the rows of the replica table that differ only in their cells. */
#include "analysis/whatif/outcome_table.h"

#include <stdlib.h>

#include "analysis/latency/latency.h"
#include "engine/harm.h"
#include "engine/network/partition_sides.h"

/* ---- lines ---- */

static struct outcome_line begin_line(const struct outcome_table *t, uint32_t shard,
                                      const struct shard_snapshot *now)
{
	struct outcome_line line = {.service = model_service_of(t->model, shard), .now = now};
	const domain_id *places = shard_places(t->model, shard);

	if (!t->sides || (line.now->quorum.margin == QUORUM_LOST && !line.now->outcome.split))
		return line;
	for (size_t i = 0; i < COUNT_OF(line.sides); i++)
		if (line.now->speakers[i] != NO_PEER)
			line.sides[i] = t->sides[places[line.now->speakers[i]]];
	return line;
}

/* Adds the lines, without their shards. Returns the line of each row, for the caller to free. */
static uint32_t *merge_rows(struct outcome_table *t)
{
	uint32_t *line_of = xcalloc(t->replicas.rows.len + 1, sizeof(*line_of));
	CLEANUP(table_release) struct table index = {0};

	for (size_t i = 0; i < t->replicas.rows.len; i++) {
		const struct replica_row *row = &t->replicas.rows.at[i];
		struct outcome_line line = begin_line(t, row->first,
		                                      replica_row_snapshot(&t->replicas, row));
		const uint64_t key[] = {
			line.service, snapshot_hash(line.now), line.sides[0], line.sides[1]};

		line_of[i] =
			table_find_or_add(&index, hash_bytes(key, sizeof(key)), (uint32_t)t->lines.len);
		if (line_of[i] == t->lines.len)
			vec_push(&t->lines, line);
	}
	return line_of;
}

/* ---- what the shards of a line add to it ---- */

static void count_shard(struct outcome_line *line, uint32_t shard, duration pause)
{
	line->pauses_differ |= line->nshards && pause != line->pause;
	if (duration_max(line->pause, pause) != line->pause) {
		line->pause = pause;
		line->paused_shard = shard;
	}
	if (line->nshards < LINE_EXAMPLES)
		line->examples[line->nshards] = shard;
	line->nshards++;
}

static bool is_on_overloaded_machine(const struct model *m, uint32_t shard,
                                     const struct machine_load *machines)
{
	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		if (load_is_too_high(&machines[*d], 1))
			return true;
	return false;
}

/* A line gets the delay of its service if it has the slowest shard, or if all shards are slower. */
static void add_delays(struct outcome_table *t, const uint32_t *line_of)
{
	size_t nslow;

	state_slow_marks(t->state, &nslow);
	if (!nslow)
		return;
	CLEANUP(free_pointer) struct service_delay *all = latency_find_slower_services(t->state);

	VEC_EACH(line, &t->lines) {
		const struct service_delay *of = &all[line->service];

		if (of->longer == DURATION_NONE || of->shard == NO_SHARD)
			continue;
		if (of->shards == t->model->services[line->service].nshards ||
		    line == &t->lines.at[line_of[t->replicas.row_of[of->shard]]])
			line->slower = of->longer;
	}
}

/* ---- the table ---- */

static void fill_replica_table(struct outcome_table *t)
{
	uint32_t budget;

	replica_columns_init(&t->columns, t->model, ROOT, 1);
	replica_table_begin(&t->replicas, &(struct replica_source){
		.state = t->state, .columns = &t->columns, .sides = t->sides});
	do
		budget = UINT32_MAX;
	while (replica_table_fill(&t->replicas, &budget));
}

static bool has_overload(const struct model *m, const struct outcome_source *source)
{
	uint32_t others;

	return source->machines && load_most_overloaded(m, source->machines, &others) != NO_DOMAIN;
}

static void add_shard_to_line(struct outcome_line *line, const struct outcome_table *t,
                              const struct outcome_source *source, uint32_t shard,
                              bool may_be_overloaded)
{
	const struct outcome *o = state_outcome(t->state, shard);

	count_shard(line, shard, o->writes == AVAILABLE_NO || source->are_pauses_over ? 0 : o->rto);
	if (may_be_overloaded && is_on_overloaded_machine(t->model, shard, source->machines))
		line->flags |= SHARD_OVERLOAD;
	if (source->unknowns)
		line->unknowns |= source->unknowns[shard];
	line->ncut_off += shard_is_cut_off(t->state, shard);
}

static void count_shards(struct outcome_table *t, const struct outcome_source *source,
                         const uint32_t *line_of)
{
	const bool may_be_overloaded = has_overload(t->model, source);

	for (uint32_t shard = 0; shard < t->model->nshards; shard++)
		if (!source->only || source->only[shard])
			add_shard_to_line(&t->lines.at[line_of[t->replicas.row_of[shard]]], t, source, shard,
			                  may_be_overloaded);
}

static void complete_flags(struct outcome_line *line, duration accepted)
{
	line->flags |= line->now->flags;
	if (duration_max(line->pause, accepted) != accepted)
		line->flags |= SHARD_PAUSE;
	if (line->slower > 0)
		line->flags |= SHARD_SLOW;
	if (line->ncut_off)
		line->flags |= SHARD_CUT_OFF;
}

static void begin_table(struct outcome_table *t, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	*t = (struct outcome_table){.state = s, .model = m, .sides = partition_sides_find(s, NULL, 0),
	                            .flags = xcalloc(m->nservices + 1ul, sizeof(*t->flags))};
}

/* Removes the lines without shards, and those of parts. */
static void drop_unseen_lines(struct outcome_table *t)
{
	CLEANUP(free_pointer) uint32_t *moved_to = xcalloc(t->lines.len + 1, sizeof(*moved_to));
	uint32_t kept = 0;

	VEC_EACH(line, &t->lines) {
		moved_to[line - t->lines.at] = kept;
		if (line->nshards && !service_is_part(&t->model->services[line->service]))
			t->lines.at[kept++] = *line;
	}
	t->lines.len = kept;
	for (size_t i = 0; i < t->replicas.rows.len; i++)
		t->line_of_row[i] = moved_to[t->line_of_row[i]];
}

static void complete_table(struct outcome_table *t, const struct outcome_source *source)
{
	const struct model *m = t->model;

	drop_unseen_lines(t);
	VEC_EACH(line, &t->lines) {
		const duration own = service_accepted_pause(&m->services[line->service]);

		complete_flags(line, source->accepted_pause ? *source->accepted_pause : own);
		if (line->unknowns)
			t->nunknowns = source->nunknowns;
		t->flags[line->service] |= line->flags;
		t->worst = health_worse(t->worst, health_of(line->flags));
	}
	/* if a pause is the news, its count includes the accepted ones, as the list of pauses does */
	VEC_EACH(line, &t->lines)
		if (t->worst == HEALTH_PAUSE && line->pause && !m->services[line->service].implied)
			t->flags[line->service] |= SHARD_PAUSE;
}

void outcome_table_init(struct outcome_table *t, const struct outcome_source *source)
{
	begin_table(t, source->state);
	if (source->only) {
		t->only = xcalloc(t->model->nshards + 1ul, sizeof(*t->only));
		memcpy(t->only, source->only, t->model->nshards * sizeof(*t->only));
	}
	fill_replica_table(t);
	t->line_of_row = merge_rows(t);
	count_shards(t, source, t->line_of_row);
	add_delays(t, t->line_of_row);
	complete_table(t, source);
}

static duration find_delay_of_shard(const struct state *s, uint32_t shard)
{
	size_t nslow;

	state_slow_marks(s, &nslow);
	if (!nslow)
		return 0;
	struct rtts *rtts = rtts_new(engine_model(state_first_engine(s)), s);
	const duration longer = latency_find_slower_shard(s, rtts, shard).longer;

	rtts_free(rtts);
	return longer == DURATION_NONE ? 0 : longer;
}

void outcome_table_of_shard(struct outcome_table *t, const struct outcome_source *source,
                            uint32_t shard)
{
	begin_table(t, source->state);
	t->only_snapshot = snapshot_of_shard(t->state, shard);
	vec_push(&t->lines, begin_line(t, shard, &t->only_snapshot));
	add_shard_to_line(t->lines.at, t, source, shard, has_overload(t->model, source));
	t->lines.at->slower = find_delay_of_shard(t->state, shard);
	complete_table(t, source);
}

void outcome_table_release(struct outcome_table *t)
{
	replica_table_release(&t->replicas);
	replica_columns_release(&t->columns);
	free_all(t->lines.at, t->flags, t->sides, t->line_of_row, t->only);
}

int outcome_lines_compare(const struct outcome_line *a, const struct outcome_line *b,
                          shard_flags counted)
{
	const enum health of_a = health_of(a->flags & counted), of_b = health_of(b->flags & counted);

	if (health_is_outage(of_a) != health_is_outage(of_b))
		return ORDER(of_b, of_a);
	return order_by(missing_data_compare(a->now->missing, b->now->missing), ORDER(of_b, of_a));
}

static int worst_line_first(const void *pa, const void *pb)
{
	const struct outcome_line *a = *(const struct outcome_line *const *)pa;
	const struct outcome_line *b = *(const struct outcome_line *const *)pb;

	return order_by(outcome_lines_compare(a, b, ALL_SHARD_FLAGS),
	                ORDER(health_of_snapshot(b->now), health_of_snapshot(a->now)));
}

void outcome_table_worst_lines(const struct outcome_table *t, outcome_line_list *ret)
{
	VEC_EACH(line, &t->lines)
		vec_push(ret, line);
	vec_sort(ret, worst_line_first);
}
