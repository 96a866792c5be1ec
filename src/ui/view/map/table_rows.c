/*
 * table_rows - which services the table has on the screen, and what their rows tell.
 *
 * They keep the order of the file. If they don't all fit, the first page has the worst ones, in
 * that order, and the others follow it.
 */
#include "ui/view/map/map_p.h"

#include "base/sort.h"

/* ---- how bad a row is ---- */

enum row_harm { ROW_OWN_HARM, ROW_WAITS, ROW_IN_DOUBT, ROW_STRAINED, ROW_UNHARMED };

struct row_rank {
	enum row_harm harm;
	enum health worst;
	struct missing_data missing;
};

struct ranked_service {
	struct row_rank now, then;
	const struct service_row *row;
};

static struct row_rank rank_health(const struct service_health *c, bool is_in_doubt)
{
	struct row_rank rank = {ROW_OWN_HARM, c->worst, c->missing};

	if (c->missing.flags || (health_is_failing(c->requests) && c->requests != HEALTH_WAITS))
		return rank;
	if (c->requests == HEALTH_WAITS)
		rank.harm = ROW_WAITS;
	else if (is_in_doubt)
		rank = (struct row_rank){.harm = ROW_IN_DOUBT};
	else if (health_is_problem(c->requests))
		rank.harm = ROW_STRAINED;
	else
		rank = (struct row_rank){.harm = ROW_UNHARMED};
	return rank;
}

/* Returns the forecast that the table has a column for, or NULL. */
static const struct cached_forecast *forecast_in_table(const struct ui *ui)
{
	return table_shows_forecast(ui) ? forecast_of_selection(ui) : NULL;
}

static struct ranked_service rank_service(const struct ui *ui, const struct service_row *row,
                                          const struct cached_forecast *f)
{
	struct ranked_service ranked = {
		rank_health(&row->now, is_in_doubt_now(ui, row->service)), {.harm = ROW_UNHARMED}, row};

	if (f) {
		const struct service_change change = change_of_service_row(row, f);

		if (health_is_problem(health_of(change.added)) || change.is_in_doubt)
			ranked.then = rank_health(&change.then, change.is_in_doubt);
	}
	return ranked;
}

static int compare_ranks(const struct row_rank *x, const struct row_rank *y)
{
	if (x->harm != y->harm || x->harm == ROW_UNHARMED)
		return ORDER(x->harm, y->harm);
	return order_by(order_by(ORDER(health_is_outage(y->worst), health_is_outage(x->worst)),
	                         missing_data_compare(x->missing, y->missing)),
	                ORDER(y->worst, x->worst));
}

static int first_service_first(const void *a, const void *b)
{
	const struct ranked_service *x = a, *y = b;

	return ORDER(x->row->position, y->row->position);
}

static int worst_service_first(const void *a, const void *b)
{
	const struct ranked_service *x = a, *y = b;

	return order_by(
		order_by(compare_ranks(&x->now, &y->now), compare_ranks(&x->then, &y->then)),
		order_by(ORDER(has_weak_sign(y->row), has_weak_sign(x->row)), first_service_first(a, b)));
}

void order_service_rows(struct ui *ui, size_t room)
{
	const struct cached_forecast *f = forecast_in_table(ui);
	service_rows *rows = &MAP(ui)->services;
	CLEANUP(vec_release) VEC(struct ranked_service) ranked = {0};
	service_rows ordered = {0};

	VEC_EACH(row, rows)
		vec_push(&ranked, rank_service(ui, row, f));
	if (room < ranked.len)
		vec_sort(&ranked, worst_service_first);
	if (ranked.len)
		sort_stable(ranked.at, MIN(room, ranked.len), sizeof(*ranked.at), first_service_first);
	VEC_EACH(one, &ranked)
		vec_push(&ordered, *one->row);
	vec_free(rows);
	*rows = ordered;
}

/* ---- the rows on the screen ---- */

/* Returns the shard that the last column is about. Without a forecast, that is the worst one. */
static uint32_t find_marked_shard(const struct ui *ui, const struct service_row *row)
{
	const struct cached_forecast *f = table_shows_present(ui) ? NULL : forecast_of_selection(ui);
	const struct worst_change *worst = NULL;

	ARRAY_EACH(change, f ? f->worst + row->first : NULL, f ? row->nrows : 0)
		if (!worst || worst_change_compare(change, worst) > 0)
			worst = change;
	return worst && worst->health > HEALTH_RUNNING ? worst->shard : row->shard;
}

static void find_shown_quorums(struct ui *ui)
{
	struct map *map = MAP(ui);

	vec_clear(&map->quorums);
	for (size_t i = map->service_list.top; i < list_end(&map->service_list); i++)
		vec_push(&map->quorums, find_shown_quorum(ui, find_marked_shard(ui, &map->services.at[i])));
}

/* ---- what they tell ---- */

static bool tells_whole_loss(const struct ui *ui, const struct service_row *row, struct rect cell,
                             verdict_of_service_fn *verdict_of)
{
	CLEANUP(verdict_release)
	struct verdict v = verdict_of(ui, row, cell.h > 1 ? CELL_DATA : CELL_STATE_AND_DATA, cell.w);

	return v.words.has_whole_loss;
}

/* What is wrong with an inferred quorum counts for its owner. */
static void add_to_told(struct table_story *story, uint32_t owner, struct row_rank rank,
                        bool is_shown, bool has_whole_loss)
{
	const bool is_hidden = !is_shown && rank.harm < ROW_STRAINED;

	story->hides_harm |= is_hidden;
	story->of[owner].state &= !is_hidden;
	story->of[owner].loss &= !rank.missing.flags || has_whole_loss;
}

static void begin_story(struct table_story *story, uint32_t nservices, bool is_shown)
{
	story->hides_harm = !is_shown;
	ARRAY_EACH(told, story->of, nservices)
		*told = (struct told_of_service){is_shown, is_shown};
}

static void find_told_harm(struct ui *ui)
{
	struct map *map = MAP(ui);
	const struct cached_forecast *f = forecast_in_table(ui);
	const struct table_cells cells = find_table_cells(ui, 0);

	begin_story(&map->told_now, ui->m->nservices, map->table.h && map->services.len);
	begin_story(&map->told_then, ui->m->nservices, map->table.h && f);
	for (size_t i = 0; i < map->services.len; i++) {
		const struct service_row *row = &map->services.at[i];
		const struct ranked_service ranked = rank_service(ui, row, f);
		const uint32_t owner = service_owner(ui->m, row->service);
		const bool is_shown = i >= map->service_list.top && i < list_end(&map->service_list);

		add_to_told(&map->told_now, owner, ranked.now, is_shown,
		            is_shown && tells_whole_loss(ui, row, cells.now, present_of_service));
		add_to_told(&map->told_then, owner, ranked.then, is_shown,
		            is_shown && f && tells_whole_loss(ui, row, cells.forecast, future_of_service));
	}
}

void prepare_shown_services(struct ui *ui)
{
	struct map *map = MAP(ui);
	const struct list *l = &map->service_list;

	find_shown_quorums(ui);
	find_told_harm(ui);
	map->grid.legend = (struct legend){.cuts.bridge = NO_DOMAIN};
	if (map->service_columns.is_grid)
		draw_service_grid(ui, map->grid.state, map->services.at + l->top, list_end(l) - l->top,
		                  &map->grid.cells, &map->grid.legend);
}
