/* move_choices - the replicas that a selection stands for, and the edits that a column offers. */
#include "ui/view/edit/edit_p.h"

#include "analysis/suggest/homes.h"
#include "analysis/whatif/lookahead.h"
#include "ui/view/suggest_scope_p.h"

/* ---- which replica ---- */

/* How much a replica is out of place. */
enum misplacement {
	WELL_PLACED,
	CROWDED,          /* its shard has another replica in the selected place */
	OF_MISSING_SHARD, /* its shard misses a requirement */
	MISPLACED,        /* that is because of the domain that it is in */
};

struct ranked_edit { enum misplacement rank; struct replica_edit edit; };
typedef VEC(struct ranked_edit) ranked_edits;

static int by_misplacement(const void *a, const void *b)
{
	return ORDER(((const struct ranked_edit *)b)->rank, ((const struct ranked_edit *)a)->rank);
}

static enum misplacement rank_replica(const struct ui *ui, uint32_t shard, uint32_t i)
{
	const bool *is_close = shown_close_replicas(ui);
	const domain_id d = shard_places(ui->m, shard)[i];

	if (is_close && is_close[ui->m->first_replica[shard] + i])
		return MISPLACED;
	if (ui->lasting.forecasts_hidden || !requirements_missed_by_shard(ui, shard))
		return WELL_PLACED;
	VEC_EACH(m, &ui->requirements.all)
		if (!m->is_anti_affinity && missed_by_shard(m, shard) && missed_near(ui, m, d))
			return MISPLACED;
	return OF_MISSING_SHARD;
}

/* A replica on a higher level than the columns is in each column below it. */
static bool is_replica_in(const struct model *m, domain_id d, place_id p)
{
	return place_covers(m, p, d) || (p < m->ndomains && domain_contains(m, d, p));
}

/* The last replica comes first, so that the leader stays where it is. */
static void rank_replicas_in(const struct ui *ui, uint32_t shard, place_id p, ranked_edits *ret)
{
	const domain_id *places = shard_places(ui->m, shard);
	size_t first = ret->len;

	for (uint32_t i = shard_size(ui->m, shard); i--;)
		if (is_replica_in(ui->m, places[i], p))
			vec_push(ret, (struct ranked_edit){
							  rank_replica(ui, shard, i),
							  {shard, i, places[i], places[i], shard_roles(ui->m, shard)[i]}});
	for (size_t i = first; i < ret->len && ret->len - first > 1; i++)
		if (ret->at[i].rank == WELL_PLACED)
			ret->at[i].rank = CROWDED;
}

static void rank_edits_of(const struct ui *ui, enum move_task task, uint32_t shard, place_id p,
                          ranked_edits *ret)
{
	enum misplacement rank = requirements_missed_by_shard(ui, shard) ? MISPLACED : WELL_PLACED;

	if (task == PENDING_ADD)
		vec_push(ret, (struct ranked_edit){
			rank, edit_that_adds(ui->m, shard, shard_places(ui->m, shard)[0])});
	else
		rank_replicas_in(ui, shard, p, ret);
}

void list_named_replicas(const struct ui *ui, enum move_task task, const struct action *named,
                         edit_list *ret)
{
	const struct service *sv = &ui->m->services[named->service];
	CLEANUP(vec_release) ranked_edits ranked = {0};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (named->shard == NO_SHARD || named->shard == shard)
			rank_edits_of(ui, task, shard, named->place, &ranked);
	vec_sort(&ranked, by_misplacement);
	VEC_EACH(r, &ranked)
		vec_push(ret, r->edit);
}

/* Without a row, the selection stands for the shards that miss a requirement. */
static void list_shards_of_selection(const struct ui *ui, selected_shards *ret)
{
	if (grid_is_row_selected(ui)) {
		grid_list_selected_shards(ui, ret);
		return;
	}
	for (uint32_t shard = 0; shard < ui->m->nshards && !ui->lasting.forecasts_hidden; shard++)
		if (requirements_missed_by_shard(ui, shard))
			vec_push(ret, shard);
}

static place_id column_of_selection(const struct ui *ui, place_id selected)
{
	domain_id column = grid_columns(ui)->all.at[grid_selected_column(ui)];

	return column != NO_DOMAIN ? column : selected;
}

static void list_replicas_in(const struct ui *ui, enum move_task task, place_id p, edit_list *ret)
{
	CLEANUP(vec_release) selected_shards shards = {0};
	CLEANUP(vec_release) ranked_edits ranked = {0};

	list_shards_of_selection(ui, &shards);
	if (grid_is_row_selected(ui) && shards.len > 1) /* each has its own machine in the column */
		p = column_of_selection(ui, p);
	VEC_EACH(shard, &shards)
		rank_edits_of(ui, task, *shard, p, &ranked);
	vec_sort(&ranked, by_misplacement);
	VEC_EACH(r, &ranked)
		if (r->rank == MISPLACED || grid_is_row_selected(ui))
			vec_push(ret, r->edit);
}

void list_selected_replicas(const struct ui *ui, enum move_task task, edit_list *ret)
{
	if (ui_place(ui) != NO_PLACE)
		list_replicas_in(ui, task, ui_place(ui), ret);
	if (!ret->len && task == PENDING_MOVE && !grid_is_row_selected(ui))
		list_replicas_in(ui, task, ROOT, ret);
}

bool move_can_pick_up(const struct ui *ui)
{
	return grid_is_row_selected(ui) || (ui->requirements.missed && !ui->lasting.forecasts_hidden);
}

/* ---- where to ---- */

static size_t list_removals(const struct ui *ui, uint32_t column, edit_list *ret)
{
	const struct replica_edit *held = &ui->pending_move.choices.at[ui->pending_move.choice];
	const domain_id *places = shard_places(ui->m, held->shard);
	const uint8_t *roles = shard_roles(ui->m, held->shard);
	size_t best = SIZE_MAX;

	for (uint32_t i = 0; i < shard_size(ui->m, held->shard); i++) {
		if (grid_columns(ui)->of[places[i]].first != column)
			continue;
		if (i == held->replica)
			best = ret->len;
		vec_push(ret, (struct replica_edit){held->shard, i, places[i], NO_DOMAIN, roles[i]});
	}
	return best < ret->len ? best : ret->len - 1;
}

size_t list_edits_in_column(struct ui *ui, uint32_t column, edit_list *ret)
{
	const struct pending_move *move = &ui->pending_move;
	struct replica_edit edit = move->choices.at[move->choice];
	domain_id within = grid_columns(ui)->all.at[column];
	CLEANUP(vec_release) place_list homes = {0};
	size_t best = 0;

	vec_clear(ret);
	if (move->task == PENDING_REMOVE)
		return list_removals(ui, column, ret);
	if (within != NO_DOMAIN)
		homes_list(move->homes, within, &homes);
	domain_id best_home = edit.from; /* in an exercise, the student chooses */

	if (homes.len && !ui->requirements.checker.is_grader)
		best_home = homes_find_best(move->homes, &homes);

	VEC_EACH(home, &homes) {
		if (*home == best_home)
			best = ret->len;
		edit.to = *home;
		vec_push(ret, move->task == PENDING_ADD ? edit_that_adds(ui->m, edit.shard, *home) : edit);
	}
	return best;
}

#define MAX_SECONDS_FOR_KEY 1

domain_id find_first_target(struct ui *ui)
{
	const struct pending_move *move = &ui->pending_move;
	const uint32_t shard = move->choices.at[move->choice].shard;
	CLEANUP(suggestions_release) struct suggestions found = {0};

	if (move->task == PENDING_MOVE && requirements_missed_by_shard(ui, shard) &&
	    !is_too_large_for_frame(ui)) {
		struct work_limit limit = {.deadline = monotonic_now() + MAX_SECONDS_FOR_KEY};
		struct state *real = state_after_first_steps(ui->state, count_real_steps(ui));

		find_suggestions(ui, real, shard, &limit, &found);
		state_free(real);
	}
	return homes_find_other(move->homes, &found);
}
