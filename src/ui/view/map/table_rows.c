/*
 * table_rows - which services the table has on the screen, and what their rows tell.
 *
 * They keep the order of the file. If they don't all fit, the first page has those with weak spots,
 * and the others follow it. Only a step changes that page: harmed services replace healthy ones.
 */
#include "ui/view/map/map_p.h"

#include "base/sort.h"
#include "base/text.h"

/* ---- the order ---- */

/* The claim of a service to a row of the first page, from the best to the least. */
enum row_claim { ROW_STAYS, ROW_OWN_HARM, ROW_WAITS, ROW_IN_DOUBT, ROW_WEAK, ROW_HEALTHY };

struct ranked_service {
	enum row_claim claim;
	const struct service_row *row;
};

static enum row_claim claim_of_harm(const struct service_health *c, bool is_in_doubt)
{
	if (c->missing.flags || (c->requests >= HEALTH_OVERLOADED && c->requests != HEALTH_WAITS))
		return ROW_OWN_HARM;
	if (c->requests == HEALTH_WAITS)
		return ROW_WAITS;
	return is_in_doubt ? ROW_IN_DOUBT : ROW_HEALTHY;
}

static bool is_harmed_now(const struct ui *ui, const struct service_row *row)
{
	return claim_of_harm(&row->now, is_in_doubt_now(ui, row->service)) != ROW_HEALTHY;
}

static enum row_claim claim_of_row(const struct ui *ui, const struct service_row *row,
                                   bool was_shown)
{
	const bool is_selected = MAP(ui)->is_on_services && MAP(ui)->selected_service == row->service;

	if (was_shown && (is_selected || is_harmed_now(ui, row)))
		return ROW_STAYS;
	if (is_harmed_now(ui, row))
		return claim_of_harm(&row->now, true);
	return has_weak_sign(row) ? ROW_WEAK : ROW_HEALTHY;
}

static int first_service_first(const void *a, const void *b)
{
	const struct ranked_service *x = a, *y = b;

	return ORDER(x->row->position, y->row->position);
}

static int best_claim_first(const void *a, const void *b)
{
	const struct ranked_service *x = a, *y = b;
	const struct service_health *of_x = &x->row->now, *of_y = &y->row->now;

	if (x->claim != y->claim || x->claim >= ROW_IN_DOUBT)
		return order_by(ORDER(x->claim, y->claim), first_service_first(a, b));
	return order_by(order_by(ORDER(health_is_outage(of_y->worst), health_is_outage(of_x->worst)),
	                         missing_data_compare(of_x->missing, of_y->missing)),
	                order_by(ORDER(of_y->worst, of_x->worst), first_service_first(a, b)));
}

/* A page that was chosen before the doubts were known gives no service a claim to stay. */
static void note_last_page(struct ui *ui)
{
	struct map *map = MAP(ui);

	if (!map->is_order_provisional) {
		vec_clear(&map->last_page);
		ARRAY_EACH(service, map->order.at, MIN(map->order.len, map->service_list.rows))
			vec_push(&map->last_page, *service);
	}
	map->is_order_provisional = awaits_doubts(ui);
}

/* Sets map->order for the present state. */
static void choose_first_page(struct ui *ui, const service_rows *rows, size_t room)
{
	struct map *map = MAP(ui);
	CLEANUP(free_pointer) bool *was_shown = xcalloc(ui->m->nservices + 1ul, sizeof(*was_shown));
	CLEANUP(vec_release) VEC(struct ranked_service) ranked = {0};
	const size_t n = MIN(room, rows->len);

	note_last_page(ui);
	VEC_EACH(service, &map->last_page)
		was_shown[*service] = true;
	VEC_EACH(row, rows)
		vec_push(&ranked,
		         (struct ranked_service){claim_of_row(ui, row, was_shown[row->service]), row});
	vec_sort(&ranked, best_claim_first);
	sort_stable(ranked.at, n, sizeof(*ranked.at), first_service_first);
	sort_stable(ranked.at + n, ranked.len - n, sizeof(*ranked.at), first_service_first);
	vec_clear(&map->order);
	VEC_EACH(one, &ranked)
		vec_push(&map->order, one->row->service);
}

/* A table that the user has scrolled keeps its order. */
void order_service_rows(struct ui *ui, size_t room)
{
	struct map *map = MAP(ui);
	CLEANUP(vec_release) service_rows rows = {0};
	CLEANUP(free_pointer) uint32_t *row_of = xcalloc(ui->m->nservices + 1ul, sizeof(*row_of));

	vec_clear(&map->services);
	list_service_rows(ui, &rows);
	if (!rows.len)
		return;
	if (!map->service_list.top || map->order.len != rows.len)
		choose_first_page(ui, &rows, room);
	VEC_EACH(row, &rows)
		row_of[row->service] = row->position;
	VEC_EACH(service, &map->order)
		vec_push(&map->services, rows.at[row_of[*service]]);
}

/* ---- the verdicts ---- */

struct verdict verdict_in_table(const struct ui *ui, const struct service_row *row,
                                enum map_column column, int line)
{
	const struct rect r = find_table_cell(ui, column, 0);
	const enum cell_part part = r.h == 1 ? CELL_STATE_AND_DATA : line ? CELL_DATA : CELL_STATE;
	const struct verdict_cell cell = {
		{r.w, .stands_alone = true}, part, is_in_doubt_now(ui, row->service)};
	const struct cached_forecast *f = forecast_of_selection(ui);

	if (column == MAP_COLUMN_VERDICT && table_shows_present(ui))
		return verdict_of_present(ui, &row->now, &cell);
	if (!f)
		return verdict_of_text(line ? "" : glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);
	const struct service_change change = change_of_service_row(row, f);

	return verdict_of_future(ui, &row->now, &change, &cell);
}

/* ---- the rows on the screen ---- */

/* Returns the shard that the first verdict is about. Without a forecast, that is the worst one. */
static uint32_t find_marked_shard(const struct ui *ui, const struct service_row *row)
{
	const struct cached_forecast *f = table_shows_present(ui) ? NULL : forecast_of_selection(ui);
	const struct worst_change *worst = NULL;

	ARRAY_EACH(change, f ? f->worst + row->first : NULL, f ? row->nrows : 0)
		if (!worst || worst_change_compare(change, worst) > 0)
			worst = change;
	return worst && worst->health > HEALTH_RUNNING ? worst->shard : row->shard;
}

/* Returns whether the last row of a service's present has room for the words about an election. */
static bool has_room_for_election(const struct ui *ui, const struct service_row *row)
{
	const struct rect r = find_table_cell(ui, MAP_COLUMN_VERDICT, 0);
	CLEANUP(verdict_release)
	struct verdict v = verdict_in_table(ui, row, MAP_COLUMN_VERDICT, r.h - 1);

	return table_shows_present(ui) &&
	       text_cells(sb_text(&v.words.text)) + text_cells(", " NEW_LEADER) <= r.w;
}

static bool is_harmed_then(const struct service_row *row, const struct cached_forecast *f)
{
	const struct service_change change = change_of_service_row(row, f);

	return (health_is_problem(health_of(change.added)) || change.is_in_doubt) &&
	       claim_of_harm(&change.then, change.is_in_doubt) != ROW_HEALTHY;
}

/* What is wrong with an inferred quorum counts for its owner. */
static void add_to_told(struct told_of_service *told, const struct ui *ui, size_t at,
                        enum map_column column)
{
	const struct service_row *row = &MAP(ui)->services.at[at];
	const struct list *l = &MAP(ui)->service_list;

	told += service_owner(ui->m, row->service);
	if (at < l->top || at >= list_end(l)) {
		*told = (struct told_of_service){.state = false};
		return;
	}
	CLEANUP(verdict_release)
	struct verdict v = verdict_in_table(ui, row, column, MAP(ui)->service_columns.pitch - 1);

	told->loss &= v.words.has_whole_loss;
}

static void find_told_harm(struct ui *ui)
{
	struct map *map = MAP(ui);
	const struct cached_forecast *f = table_shows_forecast(ui) ? forecast_of_selection(ui) : NULL;
	const bool has_rows = map->table.h && map->services.len;

	for (uint32_t v = 0; v < ui->m->nservices; v++) {
		map->told_now[v] = (struct told_of_service){has_rows, has_rows};
		map->told_then[v] = (struct told_of_service){has_rows && f, has_rows && f};
	}
	for (size_t i = 0; i < map->services.len; i++) {
		if (is_harmed_now(ui, &map->services.at[i]))
			add_to_told(map->told_now, ui, i, MAP_COLUMN_VERDICT);
		if (f && is_harmed_then(&map->services.at[i], f))
			add_to_told(map->told_then, ui, i,
			            table_shows_present(ui) ? MAP_COLUMN_NEXT : MAP_COLUMN_VERDICT);
	}
}

void prepare_shown_services(struct ui *ui)
{
	struct map *map = MAP(ui);

	vec_clear(&map->quorums);
	for (size_t i = map->service_list.top; i < list_end(&map->service_list) && map->services.len;
	     i++) {
		const struct service_row *row = &map->services.at[i];
		struct shown_quorum shown = find_shown_quorum(ui, find_marked_shard(ui, row));

		shown.tells_election = has_unknown_leader(shown.now) && has_room_for_election(ui, row);
		vec_push(&map->quorums, shown);
	}
	find_told_harm(ui);
}
