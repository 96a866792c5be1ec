/* map - the Map's selection, its keys, and the order of its work. */
#include "ui/view/map/map_p.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/whatif/leaders.h"
#include "base/ascii.h"
#include "model/names.h"

/* ---- selecting ---- */

static void select_in_tree(struct ui *ui, place_id p)
{
	struct map *map = MAP(ui);

	map->selected = place_written(ui->m, p);
	map->is_on_services = false;
	map->is_pinned = map->has_moved = true;
}

/* Selects a place that may have no row yet. */
static void reveal_in_tree(struct ui *ui, place_id p)
{
	struct map *map = MAP(ui);

	if (p == NO_PLACE || p == ROOT)
		return;
	while (p < ui->m->ndomains && !domain_contains(ui->m, map->view.top, p))
		zoom_out_of_tree(ui);
	map->selected = place_written(ui->m, p);
	open_way_to(ui, p);
}

static void go_to_place_on_map(struct ui *ui, place_id p)
{
	reveal_in_tree(ui, p);
	select_in_tree(ui, MAP(ui)->selected);
}

static void select_service(struct ui *ui, uint32_t service)
{
	struct map *map = MAP(ui);

	map->selected_service = service;
	map->is_on_services = map->is_pinned = map->has_moved = true;
}

void map_open(struct ui *ui, place_id selected)
{
	struct map *map = MAP(ui);

	while (zoom_out_of_tree(ui))
		continue;
	map->is_on_services = false;
	map->is_pinned = true;
	reveal_in_tree(ui, selected);
}

static place_id selected_map_place(const struct ui *ui)
{
	return MAP(ui)->selected;
}

static uint32_t shard_to_recover(const struct ui *ui)
{
	const struct service_row *row = map_selected_service(ui);

	return row ? row->shard : ui_shard_in(ui, VIEW_REPLICAS);
}

/* ---- keys ---- */

/* Selects the row at the cursor. From a heading, it goes on by `by`. */
static void follow_tree_cursor(struct ui *ui, long by)
{
	struct map *map = MAP(ui);

	if (!map->rows.len)
		return;
	if (map->rows.at[map->list.cur].place == NO_PLACE)
		list_move(&map->list, by < 0 && map->list.cur ? -1 : 1);
	select_in_tree(ui, map->rows.at[map->list.cur].place);
}

static void follow_service_cursor(struct ui *ui)
{
	if (MAP(ui)->services.len)
		select_service(ui, MAP(ui)->services.at[MAP(ui)->service_list.cur].service);
}

static void move_map_cursor(struct ui *ui, long by)
{
	if (MAP(ui)->is_on_services) {
		list_move(&MAP(ui)->service_list, by);
		follow_service_cursor(ui);
	} else {
		list_move(&MAP(ui)->list, by);
		follow_tree_cursor(ui, by);
	}
}

/* Returns the row at the cursor if it can be opened or folded, or else NULL. */
static const struct tree_row *foldable_selection(const struct ui *ui)
{
	const struct map *map = MAP(ui);
	const size_t at = find_tree_row(ui, map->selected);

	if (map->is_on_services || at == map->rows.len || !can_fold_row(ui, &map->rows.at[at]))
		return NULL;
	return &map->rows.at[at];
}

/* Right opens a row, and then leads to the services. Left leads back, folds, and then climbs. */
static void move_map_cursor_aside(struct ui *ui, int by)
{
	const struct map *map = MAP(ui);
	const place_id p = map->selected;
	const struct tree_row *row = foldable_selection(ui);

	if (row && row->is_open == (by < 0))
		toggle_tree_row(ui, row);
	else if (by > 0)
		follow_service_cursor(ui);
	else if (map->is_on_services)
		select_in_tree(ui, p);
	else if (p < ui->m->ndomains && p != map->view.top && domain_written_parent(ui->m, p) != ROOT)
		select_in_tree(ui, domain_written_parent(ui->m, p));
}

static bool can_zoom_into_selection(const struct ui *ui)
{
	return can_fold_row(ui, &(struct tree_row){.place = MAP(ui)->selected});
}

static void enter_map_selection(struct ui *ui)
{
	const place_id p = MAP(ui)->selected;

	MAP(ui)->is_pinned = true;
	if (map_selected_service(ui))
		explain_service_shards(ui, map_selected_service(ui)->service, NULL, VIEW_DOMAINS);
	else if (can_zoom_into_selection(ui))
		zoom_into_tree(ui, p);
	else if (p != NO_PLACE)
		shards_list_in(ui, p);
}

static void add_map_key_word(const struct ui *ui, const char *command, struct strbuf *sb)
{
	if (!strcmp(command, "enter") && map_selected_service(ui))
		sb_add(sb, "details");
	else if (!strcmp(command, "enter"))
		sb_add(sb, can_zoom_into_selection(ui) ? "zoom in" : "its shards");
	else if (!strcmp(command, "show-replicas") && !map_has_subject(ui))
		sb_add(sb, "pin");
	else if (!strcmp(command, "unfold") && foldable_selection(ui) &&
	         !foldable_selection(ui)->is_open)
		sb_add(sb, "open");
	else if (!strcmp(command, "unfold"))
		sb_add(sb, "services");
	else if (!strcmp(command, "fold"))
		sb_add(sb, "tree");
}

static bool go_back_on_map(struct ui *ui)
{

	if (map_has_subject(ui)) {
		const bool from_shard = ui->mapped != NO_SHARD;

		map_show_service(ui, NO_SERVICE);
		if (from_shard)
			ui_focus(ui, VIEW_SHARDS);
	} else if (MAP(ui)->is_on_services) {
		select_in_tree(ui, MAP(ui)->selected);
	} else {
		return zoom_out_of_tree(ui);
	}
	return true;
}

/* ---- the mouse ---- */

/*
 * Moves the cursor of a list to this cell of its `entries`. Its foot, below these, turns the page.
 * Returns false outside of it.
 */
static bool click_list(struct list *l, struct rect entries, int x, int y)
{
	if (!l->rows ||
	    !rect_contains((struct rect){entries.x, entries.y, entries.w, entries.h + 1}, x, y))
		return false;
	const size_t at = l->top + (size_t)((y - entries.y) / list_item_rows(l));

	if (at < list_end(l))
		list_go(l, at);
	else if (l->n > l->rows)
		list_go(l, list_end(l) < l->n ? list_end(l) + l->rows - 1 : 0);
	else
		return false;
	return true;
}

static bool is_on_triangle(const struct ui *ui, const struct tree_row *row, int x, int y)
{
	const struct map *map = MAP(ui);
	const struct rect triangle = {map->tree.x + row->depth * map->tree_columns.indent,
	                              list_row_y(&map->list, rect_of_entries(map->tree), map->list.cur),
	                              FOLD_SIGN_W, list_item_rows(&map->list)};

	return rect_contains(triangle, x, y);
}

/* A finger is wider than a triangle, so a tap only selects. */
static bool click_map(struct ui *ui, int x, int y)
{
	struct map *map = MAP(ui);
	const place_id in_table = place_in_table(ui, x, y);

	if (in_table != NO_PLACE) {
		go_to_place_on_map(ui, in_table);
		return true;
	}
	if (click_list(&map->service_list, rect_of_entries(map->table), x, y)) {
		follow_service_cursor(ui);
		return true;
	}
	if (!click_list(&map->list, rect_of_entries(map->tree), x, y))
		return false;
	follow_tree_cursor(ui, 1);
	const struct tree_row *row = foldable_selection(ui);

	if (row && !ui->touch && is_on_triangle(ui, row, x, y))
		toggle_tree_row(ui, row);
	return true;
}

void map_turn_wheel(struct ui *ui, int x, int y, long by)
{
	struct map *map = MAP(ui);

	if (rect_contains(map->table, x, y) && map->services.len) {
		list_scroll(&map->service_list, by);
		map->selected_service = map->services.at[map->service_list.cur].service;
	} else if (rect_contains(map->tree, x, y) && map->list.n > map->list.rows) {
		list_scroll(&map->list, by);
		follow_tree_cursor(ui, by);
	}
}

/* ---- search: the places, and then the services ---- */

static uint64_t count_map_names(const struct ui *ui)
{
	return domain_names.count(ui) + model_count_own_services(ui->m);
}

static bool map_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	if (at < domain_names.count(ui))
		return domain_names.has(ui, at, word);
	const uint32_t service = (uint32_t)(at - domain_names.count(ui));

	return ui->m->services[service].nshards && ascii_casestr(service_name(ui, service), word);
}

static uint64_t selected_map_name(const struct ui *ui)
{
	if (!MAP(ui)->is_pinned)
		return UINT64_MAX;
	if (MAP(ui)->is_on_services)
		return domain_names.count(ui) + MAP(ui)->selected_service;
	return domain_names.selected(ui);
}

static void go_to_map_name(struct ui *ui, uint64_t at)
{
	if (at < domain_names.count(ui))
		go_to_place_on_map(ui, (place_id)at);
	else
		select_service(ui, (uint32_t)(at - domain_names.count(ui)));
}

static uint64_t find_exact_map_name(const struct ui *ui, const char *word)
{
	const uint64_t place = domain_names.find_exact(ui, word);
	const uint32_t service = service_named(ui->m, word, strlen(word));

	if (place != NO_NAME || service >= model_count_own_services(ui->m))
		return place;
	return domain_names.count(ui) + service;
}

static const struct view_names map_names = {
	"name", map_name_has, count_map_names, selected_map_name, go_to_map_name, find_exact_map_name};

/* ---- the replicas of a shard or a service ---- */

void map_show_selected_shard(struct ui *ui)
{
	const uint32_t shard = ui_shard_in(ui, VIEW_SHARDS);

	ui->mapped = shard;
	MAP(ui)->service = NO_SERVICE;
	map_open(ui, MAP(ui)->selected);
	if (shard == NO_SHARD)
		return;
	const struct leaders leaders = leaders_find(ui->state, shard);

	for (uint32_t i = 0; i < shard_size(ui->m, shard); i++)
		if (leader_is_known(&leaders, i))
			map_open(ui, shard_places(ui->m, shard)[i]);
}

void map_show_service(struct ui *ui, uint32_t service)
{
	ui->mapped = NO_SHARD;
	MAP(ui)->service = service;
}

void map_show_next(struct ui *ui)
{
	const struct service_row *row = map_selected_service(ui);

	if (row && row->service != MAP(ui)->service)
		map_show_service(ui, row->service);
	else if (MAP(ui)->service != NO_SERVICE)
		map_show_service(ui, NO_SERVICE);
	else if (ui->mapped != NO_SHARD)
		map_show_service(ui, model_service_of(ui->m, ui->mapped));
	else if (ui_shard_in(ui, VIEW_SHARDS) != NO_SHARD)
		map_show_selected_shard(ui);
	else
		ui_say(ui, "No shard selected to show the replicas of. %s %s to select one.",
		       ui_press_word(ui, "Press"), ui_key(ui, "groups"));
}

/* ---- the view ---- */

/* The tree may choose a more harmful sibling, but not once a requirement is known to be missed. */
static bool is_new_proposal(const struct ui *ui, place_id proposed)
{
	const struct map *map = MAP(ui);

	return !map->is_pinned && (map->proposed != proposed ||
	                           map->is_proposed_for_miss != (ui->requirements.missed != 0));
}

/* Follows the grid's proposal until the user selects something, and then typed steps. */
static void prepare_map(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	if (ui->acted_on != NO_PLACE) {
		go_to_place_on_map(ui, ui->acted_on);
		map->has_moved = false;
		ui->acted_on = NO_PLACE;
	}
	replicas_prepare_unseen(ui);
	const place_id proposed = place_written(ui->m, ui_place_in(ui, VIEW_REPLICAS));

	if (map->selected == NO_PLACE ? proposed != NO_PLACE : is_new_proposal(ui, proposed)) {
		map->selected = map->proposed = proposed;
		map->is_proposed_for_miss = ui->requirements.missed != 0;
		map->view.opened_for = 0;
	}
	selected_step_set(ui, ui->step.typed);
	map_lay_out(ui, r);
	if (!is_too_large_for_frame(ui))
		replica_counts_work(ui, &(uint32_t){UINT32_MAX});
	layout_put_details_below_map(&ui->layout, map->pane.y);
}

static void draw_map(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct map *map = MAP(ui);

	(void)focused;
	for (int y = 0; map->table.x > r.x && y < map->tree.h; y++)
		grid_put(g, map->table.x - 1, r.y + y, 1, STYLE_FRAME, ui->ascii ? "|" : "│");
	if (map->tree.h > 0)
		draw_tree(ui, g);
	if (map->table.h > 0)
		draw_service_table(ui, g);
	if (layout_has(&ui->layout, VIEW_DETAILS))
		return;
	put_grid_pane(ui, g, map->pane);
	if (map->pane.x > r.x && map->pane.h)
		grid_put(g, map->table.x - 1, map->pane.y, 2, STYLE_FRAME, ui->ascii ? "+-" : "├─");
}

/* The grid computes the verdicts and the forecasts, which can change its proposal. */
static bool compute_map(struct ui *ui, uint32_t *budget)
{
	if (replica_counts_work(ui, budget))
		return true;
	if (must_wait(ui, ui->m->nshards, *budget))
		return false;
	if (is_new_proposal(ui, place_written(ui->m, ui_place_in(ui, VIEW_REPLICAS)))) {
		prepare_map(ui, panel_inside(ui, VIEW_DOMAINS));
		selected_step_set(ui, ui->step.typed);
	}
	return ui->views[VIEW_REPLICAS]->work(ui, budget) || replica_counts_work(ui, budget);
}

static void init_map(struct ui *ui)
{
	struct map *map = MAP(ui);

	map->selected = map->proposed = NO_PLACE;
	map->service = map->selected_service = NO_SERVICE;
	map->harms = xcalloc(ui->m->ndomains, sizeof(*map->harms));
	map->view.is_open = xcalloc(ui->m->ndomains, sizeof(*map->view.is_open));
	map->told_now = xcalloc(ui->m->nservices + 1ul, sizeof(*map->told_now));
	map->told_then = xcalloc(ui->m->nservices + 1ul, sizeof(*map->told_then));
}

static uint32_t same_service(const struct ui *ui, const struct ui *other, uint32_t service)
{
	if (service == NO_SERVICE)
		return NO_SERVICE;
	return service_named(ui->m, service_name(other, service), strlen(service_name(other, service)));
}

static void inherit_map(struct ui *ui, const struct ui *other)
{
	const struct map *was = MAP(other);
	struct map *map = MAP(ui);
	const place_id selected = same_place(ui, other, was->selected);

	inherit_tree_views(ui, other);
	list_tree_rows(ui);
	reveal_in_tree(ui, selected == NO_PLACE ? map->view.top : selected);
	map->laid_out_for = map->ordered_for = 0;
	vec_clear(&map->order);
	map->is_order_provisional = false;
	map->service_list = was->service_list;
	map->has_moved = was->has_moved;
	map->is_pinned = was->is_pinned;
	map->service = same_service(ui, other, was->service);
	map->selected_service = same_service(ui, other, was->selected_service);
	map->is_on_services = was->is_on_services && map->selected_service != NO_SERVICE;
	if (other->mapped != NO_SHARD)
		ui->mapped = same_shard(ui, other, other->mapped);
}

static void pin_map(struct ui *ui)
{
	MAP(ui)->is_pinned = true;
}

static void release_map(struct ui *ui)
{
	VEC_EACH(zoom, &MAP(ui)->zooms)
		free(zoom->view.is_open);
	free_all(MAP(ui)->zooms.at, MAP(ui)->view.is_open, MAP(ui)->order.at, MAP(ui)->last_page.at,
	         MAP(ui)->shown.at, MAP(ui)->told_now, MAP(ui)->told_then);
}

static void follow_step_on_map(struct ui *ui, enum ui_moved how)
{
	(void)how;
	MAP(ui)->has_moved = false;
	MAP(ui)->is_pinned |= ui->domains == VIEW_MAP;
}

static uint32_t selected_map_service(const struct ui *ui)
{
	return map_selected_service(ui) ? map_selected_service(ui)->service : NO_SERVICE;
}

const struct view map_view = {
	.size = sizeof(struct map),
	.start = init_map,
	.owns = {offsetof(struct map, rows), offsetof(struct map, services),
             offsetof(struct map, harms), offsetof(struct map, replica_counts.sums)},
	.prepare = prepare_map,
	.untitled = true,
	.draw = draw_map,
	.release = release_map,
	.inherit = inherit_map,
	.hold = pin_map,
	.moved = follow_step_on_map,
	.work = compute_map,
	.place = selected_map_place,
	.shard = shard_to_recover,
	.service = selected_map_service,
	.go = go_to_place_on_map,
	.names = &map_names,
	.move = move_map_cursor,
	.aside = move_map_cursor_aside,
	.enter = enter_map_selection,
	.unfold = unfold_whole_tree,
	.back = go_back_on_map,
	.click = click_map,
	.word = add_map_key_word,
};
