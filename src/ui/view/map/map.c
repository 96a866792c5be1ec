/* map - the Map's selection, its keys, and the order of its work. */
#include "ui/view/map/map_p.h"

#include <string.h>

#include "base/ascii.h"
#include "model/names.h"

/* ---- selecting ---- */

static void select_in_tree(struct ui *ui, place_id p)
{
	struct map *map = MAP(ui);

	map->selected = p;
	map->is_on_services = false;
	map->is_pinned = map->has_moved = true;
}

/* Selects a place that may have no row yet. */
static void reveal_in_tree(struct ui *ui, place_id p)
{
	struct map *map = MAP(ui);

	if (p == NO_PLACE || p == ROOT)
		return;
	map->selected = p;
	if (p < ui->m->ndomains && !domain_contains(ui->m, map->shown_domain, p))
		map->shown_domain = ROOT;
	if (find_tree_row(ui, p) == map->rows.len)
		map->revealed = p;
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

void map_open(struct ui *ui, domain_id within, place_id selected)
{
	struct map *map = MAP(ui);

	map->shown_domain = within;
	map->revealed = selected;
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

/* Selects the row at the cursor. From the heading of the shared domains, it goes on by `by`. */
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

/* Right leads to the services, and left back to the tree and then up in it. */
static void move_map_cursor_aside(struct ui *ui, int by)
{
	const struct map *map = MAP(ui);
	const place_id p = map->selected;

	if (by > 0)
		follow_service_cursor(ui);
	else if (map->is_on_services)
		select_in_tree(ui, p);
	else if (p < ui->m->ndomains && p != map->shown_domain && ui->m->domains[p].parent != ROOT)
		select_in_tree(ui, ui->m->domains[p].parent);
}

static bool can_zoom_into_selection(const struct ui *ui)
{
	const place_id p = MAP(ui)->selected;

	return p < ui->m->ndomains && p != MAP(ui)->shown_domain && domain_has_children(ui->m, p);
}

static void enter_map_selection(struct ui *ui)
{
	const place_id p = MAP(ui)->selected;

	MAP(ui)->is_pinned = true;
	if (map_selected_service(ui))
		explain_service_shards(ui, map_selected_service(ui)->service, NULL, VIEW_DOMAINS);
	else if (can_zoom_into_selection(ui))
		map_open(ui, p, p + 1);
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
		sb_add(sb, "its replicas");
}

static bool go_back_on_map(struct ui *ui)
{
	const domain_id inside = MAP(ui)->shown_domain;

	if (map_has_subject(ui)) {
		const bool from_shard = ui->mapped != NO_SHARD;

		map_show_service(ui, NO_SERVICE);
		if (from_shard)
			ui_focus(ui, VIEW_SHARDS);
	} else if (MAP(ui)->is_on_services) {
		select_in_tree(ui, MAP(ui)->selected);
	} else if (inside != ROOT) {
		map_open(ui, ui->m->domains[inside].parent, inside);
	} else {
		return false;
	}
	return true;
}

/* Folding takes the selection to the outermost domain around it. */
static void unfold_map(struct ui *ui, bool opens)
{
	struct map *map = MAP(ui);
	const struct domain *all = ui->m->domains;

	map->is_pinned = true;
	if (opens)
		map->folding = map->folding == TREE_FOLDED ? TREE_FITTED : TREE_UNFOLDED;
	else
		map->folding = map->folding == TREE_UNFOLDED ? TREE_FITTED : TREE_FOLDED;
	while (map->folding == TREE_FOLDED && map->selected < ui->m->ndomains &&
	       all[map->selected].parent > map->shown_domain)
		map->selected = all[map->selected].parent;
	map->revealed = map->selected;
}

/* ---- the mouse ---- */

/* Moves the cursor of a list to this cell. Its foot turns the page. Returns false outside of it. */
static bool click_list(struct list *l, struct rect r, int x, int y)
{
	if (!rect_contains(rect_below_title(r), x, y))
		return false;
	const size_t at = l->top + (size_t)((y - r.y - 1) / list_item_rows(l));

	if (at < list_end(l))
		list_go(l, at);
	else if (l->n > l->rows)
		list_go(l, list_end(l) < l->n ? list_end(l) + l->rows - 1 : 0);
	else
		return false;
	return true;
}

static bool click_map(struct ui *ui, int x, int y)
{
	struct map *map = MAP(ui);

	if (click_list(&map->list, map->tree, x, y))
		follow_tree_cursor(ui, 1);
	else if (click_list(&map->service_list, map->table, x, y))
		follow_service_cursor(ui);
	else
		return false;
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

static uint64_t index_of_map_place(const struct ui *ui, place_id p)
{
	return domain_names.of_place(ui, p);
}

static const struct view_names map_names = {
	"name", map_name_has, count_map_names, selected_map_name, go_to_map_name, index_of_map_place};

/* ---- the replicas of a shard or a service ---- */

void map_show_selected_shard(struct ui *ui)
{
	const uint32_t shard = ui_shard_in(ui, VIEW_SHARDS);

	ui->mapped = shard;
	MAP(ui)->service = NO_SERVICE;
	map_open(ui, ROOT, MAP(ui)->selected);
	for (uint32_t i = 0; shard != NO_SHARD && i < shard_size(ui->m, shard); i++)
		if (!strcmp(replica_role_name(ui, shard, i), "leader"))
			map_open(ui, ROOT, shard_places(ui->m, shard)[i]);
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

static void find_shown_services(struct ui *ui)
{
	const struct map *map = MAP(ui);

	hosted_services_find(ui, map->selected);
	for (size_t i = map->list.top; map->tree_columns.hosted_w && i < list_end(&map->list); i++)
		if (!map->rows.at[i].is_open)
			hosted_services_find(ui, map->rows.at[i].place);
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
	if (!map->is_pinned || map->selected == NO_PLACE)
		map->selected = map->revealed = ui_place_in(ui, VIEW_REPLICAS);
	map_lay_out(ui, r);
	if (!is_too_large_for_frame(ui))
		find_shown_services(ui);
	layout_end_map_at(&ui->layout, map->pane.y);
}

static void draw_map(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct map *map = MAP(ui);

	(void)focused;
	for (int y = 0; map->table.x > r.x && y < map->table.h; y++)
		grid_put(g, map->table.x - 1, r.y + y, 1, STYLE_FRAME, ui->ascii ? "|" : "│");
	if (map->tree.h > 0)
		draw_tree(ui, g);
	if (map->table.h > 0)
		draw_service_table(ui, g);
	put_grid_pane(ui, g, map->pane);
}

/* The grid computes the verdicts and the forecasts, which can change its proposal. */
static bool compute_map(struct ui *ui, uint32_t *budget)
{
	const struct map *map = MAP(ui);

	if (map->service != NO_SERVICE && replica_counts_work(ui, map->service, budget))
		return true;
	if (must_wait(ui, ui->m->nshards, *budget))
		return false;
	if (!map->is_pinned && map->selected != ui_place_in(ui, VIEW_REPLICAS)) {
		prepare_map(ui, panel_inside(ui, VIEW_DOMAINS));
		selected_step_set(ui, ui->step.typed);
	}
	hosted_services_find(ui, map->selected);
	return ui->views[VIEW_REPLICAS]->work(ui, budget);
}

static void init_map(struct ui *ui)
{
	struct map *map = MAP(ui);

	map->selected = map->revealed = NO_PLACE;
	map->service = map->selected_service = NO_SERVICE;
	map->harms = xcalloc(ui->m->ndomains, sizeof(*map->harms));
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
	place_id within = same_place(ui, other, was->shown_domain);

	if (within >= ui->m->ndomains || !domain_has_children(ui->m, within))
		within = ROOT;
	map_open(ui, within, selected == NO_PLACE ? within : selected);
	map->revealed = same_place(ui, other, was->revealed);
	map->laid_out_for = 0;
	map->list = was->list;
	map->service_list = was->service_list;
	map->folding = was->folding;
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
	hosted_services_release(&MAP(ui)->hosted);
}

/* After a step, the table begins with the worst services again. */
static void follow_step_on_map(struct ui *ui, enum ui_moved how)
{
	struct map *map = MAP(ui);

	(void)how;
	map->has_moved = false;
	map->is_pinned |= ui->domains == VIEW_MAP;
	list_to_start(&map->service_list);
	if (!map->is_on_services)
		map->selected_service = NO_SERVICE;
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
	.go = go_to_place_on_map,
	.names = &map_names,
	.move = move_map_cursor,
	.aside = move_map_cursor_aside,
	.enter = enter_map_selection,
	.unfold = unfold_map,
	.back = go_back_on_map,
	.click = click_map,
	.word = add_map_key_word,
};
