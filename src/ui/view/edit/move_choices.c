/* move_choices - the replicas that a selection stands for, and the edits that a column offers. */
#include "ui/view/edit/edit_p.h"

#include "advice/moves/homes.h"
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

/* Appends the edits, the most misplaced first. Equal ones keep their order. */
static void list_by_misplacement(const ranked_edits *ranked, edit_list *ret)
{
	for (int rank = MISPLACED; rank >= WELL_PLACED; rank--)
		VEC_EACH(r, ranked)
			if ((int)r->rank == rank)
				vec_push(ret, r->edit);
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
	list_by_misplacement(&ranked, ret);
}

static place_id column_of_selection(const struct ui *ui, place_id selected)
{
	domain_id column = grid_columns(ui)->all.at[grid_selected_column(ui)];

	return column != NO_DOMAIN ? column : selected;
}

static void rank_edits_of_row(const struct ui *ui, enum move_task task, place_id p,
                              ranked_edits *ret)
{
	CLEANUP(vec_release) selected_shards shards = {0};

	grid_list_selected_shards(ui, &shards);
	VEC_EACH(shard, &shards)
		rank_edits_of(ui, task, *shard, p, ret);
	if (ret->len || shards.len == 1)
		return;
	VEC_EACH(shard, &shards) /* each has its own machine in the column */
		rank_edits_of(ui, task, *shard, column_of_selection(ui, p), ret);
}

static bool has_replica_at(const struct model *m, uint32_t shard, place_id p)
{
	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		if (is_replica_in(m, *d, p))
			return true;
	return false;
}

bool place_has_replicas(const struct model *m, place_id p)
{
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (has_replica_at(m, shard, p))
			return true;
	return false;
}

/* Keeps the shards that can't be edited only if there are no others, so that they can say why. */
static void rank_edits_in_place(const struct ui *ui, enum move_task task, place_id p,
                                ranked_edits *ret)
{
	enum { MAX_WELL_PLACED = 1000 }; /* shards; nobody steps through more */
	/* a new replica needs a reason to be for one service rather than another */
	const uint32_t most = task == PENDING_ADD ? 0 : MAX_WELL_PLACED;
	uint32_t nwell_placed = 0, fixed = NO_SHARD;

	for (uint32_t shard = 0; shard < ui->m->nshards; shard++) {
		const bool misses = !ui->lasting.forecasts_hidden &&
		                    requirements_missed_by_shard(ui, shard);

		if ((!misses && nwell_placed == most) || !has_replica_at(ui->m, shard, p))
			continue;
		nwell_placed += !misses;
		if (shard_why_unmovable(ui->m, shard))
			fixed = MIN(fixed, shard);
		else
			rank_edits_of(ui, task, shard, p, ret);
	}
	if (!ret->len && fixed != NO_SHARD)
		rank_edits_of(ui, task, fixed, p, ret);
}

void list_selected_replicas(const struct ui *ui, enum move_task task, edit_list *ret)
{
	CLEANUP(vec_release) ranked_edits ranked = {0};

	if (ui_place(ui) == NO_PLACE)
		return;
	if (grid_is_row_selected(ui))
		rank_edits_of_row(ui, task, ui_place(ui), &ranked);
	else
		rank_edits_in_place(ui, task, ui_place(ui), &ranked);
	list_by_misplacement(&ranked, ret);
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

		find_suggestions(ui, real, (struct suggest_scope){model_service_of(ui->m, shard), shard},
		                 &limit, &found);
		state_free(real);
	}
	return homes_find_other(move->homes, &found);
}
