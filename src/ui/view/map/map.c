/*
 * map - the map view: selection, navigation and the layout of its rows. map_boxes.c lays out the
 * boxes, map_draw.c draws them.
 */
#include "ui/view/map/map_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "model/names.h"

/* ---- layout ---- */

/* Forces a new layout that keeps the selected place. */
static void invalidate_layout(struct ui *ui)
{
	MAP(ui)->select_next = map_place(ui);
	MAP(ui)->layout_rect = (struct rect){0};
}

#define HIDDEN_COUNT_W 8 /* columns of the "N more" that counts hidden shared domains */

/*
 * Lays out the row of shared domains below the boxes, starting with map->first_shared. Items at its
 * ends count the domains that don't fit.
 */
static void lay_out_shared(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	place_id first = ui->m->ndomains, end = first + ui->m->nshared,
	         from = map->first_shared == NO_PLACE ? first : map->first_shared;
	struct rect at = {r.x + SHARED_X, r.y, HIDDEN_COUNT_W, 1};

	if (from > first) {
		map_add_item(map, first, MAP_HIDDEN, at)->nhidden = from - first;
		at.x += at.w + 2;
	}
	for (place_id p = from; p < end; p++) {
		int cells = map_shared_cells(ui, p), left = r.x + r.w - at.x;
		bool hides = p > from && cells > left - (p + 1 < end ? HIDDEN_COUNT_W : 0);

		at.w = least(hides ? HIDDEN_COUNT_W : cells, left);
		map_add_item(map, p, hides ? MAP_HIDDEN : MAP_SHARED, at)->nhidden = hides ? end - p : 0;
		if (hides)
			return;
		at.x += at.w + 2;
	}
}

/*
 * Selects the item of a place, or the innermost box that contains it. Returns whether the place has
 * an item of its own.
 */
static bool select_item_of(struct ui *ui, place_id at)
{
	struct map *map = MAP(ui);

	map->list.cur = 0;
	for (size_t i = 0; i < map->items.len; i++) {
		place_id p = map->items.at[i].place;

		if (map->items.at[i].look != MAP_HIDDEN &&
		    (p == at || (!map_is_shared(ui, p) && domain_contains(ui->m, p, at))))
			map->list.cur = i;
	}
	return map->items.len && map->items.at[map->list.cur].place == at;
}

#define MIN_H_FOR_LEGEND 24 /* minimum screen height that leaves room for the legend */

static int count_foot_rows(const struct ui *ui)
{
	return (ui->h >= MIN_H_FOR_LEGEND) + (ui->m->nshared > 0) + map_has_cuts(ui);
}

static int end_of_boxes(const struct ui *ui, struct rect r)
{
	int end = r.y;

	VEC_EACH(item, &MAP(ui)->items)
		end = larger(end, item->r.y + item->r.h);
	return end;
}

static void lay_out_map(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	int foot = count_foot_rows(ui);
	struct rect boxes = {r.x, r.y, r.w, r.h - foot};

	vec_clear(&map->items);
	map->layout_rect = r;
	map->layout_room = ui->layout.map_room;
	if (ui_is_narrow(ui)) {
		map_lay_out_narrow(ui, r);
		map->needed_rows = (uint32_t)(end_of_boxes(ui, r) - r.y);
		return;
	}
	if (map->shown_domain == ROOT) {
		map_lay_out(ui, boxes);
	} else { /* with a frame around it, whose title is the path of the domain */
		map_add_item(map, map->shown_domain, MAP_BOX, (struct rect){r.x, r.y, r.w, 1});
		map_lay_out(ui, (struct rect){r.x + 2, r.y + 1, r.w - 4, boxes.h - 2});
		map->items.at[0].r.h = end_of_boxes(ui, boxes) + 1 - r.y;
	}
	map->foot_y = end_of_boxes(ui, r);
	if (foot && map->foot_y + foot < r.y + r.h)
		map->foot_y += ui->layout.legend_gap;
	map->legend_rows = ui->h >= MIN_H_FOR_LEGEND;
	if (ui->m->nshared && r.h > foot)
		lay_out_shared(ui, (struct rect){r.x, map->foot_y + map->legend_rows, r.w, 1});
}

/* Selects a place. If the current layout has no item for it, enters the domain that contains it. */
static void reveal_place(struct ui *ui, place_id p, struct rect r)
{
	struct map *map = MAP(ui);

	if (p == NO_PLACE || select_item_of(ui, p))
		return;
	if (map_is_shared(ui, p)) {
		map->first_shared = p;
	} else {
		map->shown_domain = ui->m->domains[p].parent;
		map->first_shown = p;
	}
	lay_out_map(ui, r);
	select_item_of(ui, p);
}

static void update_map(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	if (memcmp(&map->layout_rect, &r, sizeof(r)) != 0 || map->layout_room != ui->layout.map_room) {
		invalidate_layout(ui);
		map->shown_domain = map->entered_domain;
		lay_out_map(ui, r);
	}
	if (map->select_next != NO_PLACE)
		reveal_place(ui, map->select_next, r);
	map->select_next = NO_PLACE;
	map->list.n = map->items.len;
	map->list.rows = map->items.len ? 1 : 0;
}

void map_fit(struct ui *ui)
{
	struct map *map = MAP(ui);
	struct layout l = layout_for_map(ui);

	invalidate_layout(ui);
	map->shown_domain = map->entered_domain;
	ui->layout.legend_gap = l.legend_gap;
	ui->layout.map_room = l.map_room;
	struct rect r = l.panel[VIEW_DOMAINS];
	lay_out_map(ui, r);
	if (ui_is_narrow(ui))
		reveal_place(ui, map->select_next, r);
	if (!ui_is_narrow(ui))
		map->needed_rows = (uint32_t)(map->foot_y - r.y + count_foot_rows(ui));
	map->layout_rect = (struct rect){0};
}

/* ---- keys ---- */

/* Returns the distance between two ranges plus 1, or 0 if they overlap. */
static int range_distance(int a, int a_end, int b, int b_end)
{
	return b >= a_end ? b - a_end + 1 : a >= b_end ? a - b_end + 1 : 0;
}

/*
 * Returns the distance in columns to an item on the right (dx 1) or left (dx -1) that shares a row
 * with `from`, or -1 if `to` isn't such an item.
 */
static int distance_aside(const struct ui *ui, const struct map_item *from,
                          const struct map_item *to, int dx)
{
	struct rect a = from->r, b = to->r;
	bool is_beside = dx > 0 ? b.x >= a.x + a.w : b.x + b.w <= a.x;

	(void)ui;
	return is_beside && !range_distance(a.y, a.y + a.h, b.y, b.y + b.h)
	               ? range_distance(a.x, a.x + a.w, b.x, b.x + b.w) : -1;
}

/*
 * Returns the item to select in the adjacent box: the nearest one at the level of the selected
 * item, or else at the deepest level above it.
 */
static size_t choose_in_next_box(const struct ui *ui, size_t next, int dx)
{
	const struct map *map = MAP(ui);
	const struct map_item *from = map_selected(ui), *box = &map->items.at[next], *best = box;
	const struct domain *all = ui->m->domains;

	for (const struct map_item *to = box + 1; to < map->items.at + map->items.len; to++) {
		int way = distance_aside(ui, from, to, dx);

		if (map_is_shared(ui, box->place) || !domain_contains(ui->m, box->place, to->place))
			break;
		if (way >= 0 && all[to->place].level <= all[from->place].level &&
		    (all[to->place].level > all[best->place].level ||
		     (all[to->place].level == all[best->place].level &&
		      way < distance_aside(ui, from, best, dx))))
			best = to;
	}
	return (size_t)(best - map->items.at);
}

/* Returns the item with the smallest distance that isn't negative, or their number. */
static size_t find_nearest(const struct ui *ui, int by,
                           int (*distance)(const struct ui *ui, const struct map_item *from,
                                           const struct map_item *to, int by))
{
	const struct map *map = MAP(ui);
	size_t nearest = map->items.len;
	int least = -1;

	for (size_t i = 0; map_selected(ui) && i < map->items.len; i++) {
		int way = distance(ui, map_selected(ui), &map->items.at[i], by);

		if (way < 0 || (least >= 0 && way >= least))
			continue;
		least = way;
		nearest = i;
	}
	return nearest;
}

static void select_item_aside(struct ui *ui, int dx)
{
	size_t next = find_nearest(ui, dx, distance_aside);

	if (next < MAP(ui)->items.len)
		MAP(ui)->list.cur = choose_in_next_box(ui, next, dx);
}

/*
 * Returns the distance to an item below (dy 1) or above (dy -1), or -1 if `to` isn't in that
 * direction. Boxes must share a column. Shared domains needn't, but columns count as distance.
 */
static int distance_down(const struct ui *ui, const struct map_item *from,
                         const struct map_item *to, int dy)
{
	int rows = (to->r.y - from->r.y) * dy;
	int columns = range_distance(from->r.x, from->r.x + from->r.w, to->r.x, to->r.x + to->r.w);

	if (rows <= 0 || (columns && !map_is_shared(ui, from->place) && !map_is_shared(ui, to->place)))
		return -1;
	return rows + 4 * columns;
}

/*
 * Moves up or down. A distance of at least the number of items selects the first or the last one.
 */
static void move_map_cursor(struct ui *ui, long by)
{
	size_t len = MAP(ui)->items.len, next = 0;

	if (len && labs(by) >= (long)len) {
		MAP(ui)->list.cur = by < 0 ? 0 : len - 1;
		return;
	}
	for (long n = labs(by); n > 0 && next < len; n--) {
		next = find_nearest(ui, by < 0 ? -1 : 1, distance_down);
		if (next < len)
			MAP(ui)->list.cur = next;
	}
}

/* On a narrow screen, the other blocks follow the map, so its rows must be known before a frame. */
static void count_rows_again(struct ui *ui)
{
	if (ui_is_narrow(ui))
		map_fit(ui);
}

static void enter_domain(struct ui *ui, domain_id d, place_id at)
{
	MAP(ui)->shown_domain = MAP(ui)->entered_domain = d;
	MAP(ui)->layout_rect = (struct rect){0};
	MAP(ui)->select_next = at;
	count_rows_again(ui);
}

/* Enters a domain with children. Lists the shards of any other domain. */
static void enter_map_item(struct ui *ui)
{
	const struct map_item *at = map_selected(ui);
	place_id p = at ? at->place : NO_PLACE;

	if (!at)
		return;
	if (at->look == MAP_HIDDEN && map_is_shared(ui, p)) {
		MAP(ui)->first_shared = p;
		enter_domain(ui, MAP(ui)->entered_domain, p);
	} else if (at->look == MAP_HIDDEN) {
		/* enters the domain that contains the hidden ones, or scrolls if it is already entered */
		MAP(ui)->first_shown = p;
		enter_domain(ui, ui->m->domains[p].parent, p);
	} else if (!map_is_shared(ui, p) && domain_has_children(ui->m, p)) {
		enter_domain(ui, p, p + 1);
	} else {
		shards_list_in(ui, p);
	}
}

static bool go_back_on_map(struct ui *ui)
{
	domain_id inside = MAP(ui)->shown_domain;

	if (map_has_subject(ui)) {
		bool from_shard = ui->mapped != NO_SHARD;

		map_show_service(ui, NO_SERVICE);
		if (from_shard)
			ui_focus(ui, VIEW_SHARDS);
	} else if (inside != ROOT) {
		enter_domain(ui, ui->m->domains[inside].parent, inside);
	} else {
		return false;
	}
	return true;
}

/* Returns whether the item is a node beside others in a single row, too small for a finger. */
static bool is_too_small(const struct ui *ui, const struct map_item *item)
{
	return ui->touch && ui_is_narrow(ui) && item->look == MAP_ROW && item->r.h < FINGER_H &&
	       ui->m->domains[item->place].parent != MAP(ui)->shown_domain;
}

/* Selects the innermost item at the position. */
static bool click_map(struct ui *ui, int x, int y)
{
	struct map *map = MAP(ui);
	bool hit = false;

	for (size_t i = 0; i < map->items.len; i++) {
		struct rect r = map->items.at[i].r;

		if (!is_too_small(ui, &map->items.at[i]) &&
		    x >= r.x && x < r.x + r.w && y >= r.y && y < r.y + r.h) {
			map->list.cur = i;
			hit = true;
		}
	}
	return hit;
}

static void select_place_on_map(struct ui *ui, place_id p)
{
	if (MAP(ui)->folded && !select_item_of(ui, p)) {
		invalidate_layout(ui);
		MAP(ui)->folded = false;
	}
	MAP(ui)->select_next = p;
	count_rows_again(ui);
}

static void unfold_map(struct ui *ui, bool all)
{
	invalidate_layout(ui);
	MAP(ui)->folded = !all;
	count_rows_again(ui);
}

/* Shows the replicas of the selected shard, and selects its leader if it has one. */
void map_show_selected_shard(struct ui *ui)
{
	uint32_t shard = ui_shard_in(ui, VIEW_SHARDS);

	ui->mapped = shard;
	MAP(ui)->service = NO_SERVICE;
	MAP(ui)->layout_rect = (struct rect){0}; /* nodes need room for their roles */
	for (uint32_t i = 0; shard != NO_SHARD && i < shard_size(ui->m, shard); i++) {
		place_id leader = shard_places(ui->m, shard)[i];

		if (strcmp(replica_role_name(ui, shard, i), "leader") != 0)
			continue;
		/* a narrow map without nodes would only show the leader's rack, not the other replicas */
		if (!ui_is_narrow(ui) || select_item_of(ui, leader))
			MAP(ui)->select_next = leader;
	}
}

void map_show_service(struct ui *ui, uint32_t service)
{
	ui->mapped = NO_SHARD;
	MAP(ui)->service = service;
	MAP(ui)->layout_rect = (struct rect){0};
}

void map_show_next(struct ui *ui)
{
	uint32_t shard = ui->mapped;

	if (MAP(ui)->service != NO_SERVICE)
		map_show_service(ui, NO_SERVICE);
	else if (shard != NO_SHARD)
		map_show_service(ui, model_service_of(ui->m, shard));
	else if (ui_shard_in(ui, VIEW_SHARDS) != NO_SHARD)
		map_show_selected_shard(ui);
	else
		ui_say(ui, "No shard selected to show the replicas of. %s %s to select one.",
		       ui_press_word(ui, "Press"), ui_key(ui, "groups"));
}

/* ---- names ---- */

static uint64_t count_domain_names(const struct ui *ui)
{
	return (uint64_t)ui->m->ndomains + ui->m->nshared;
}

static uint64_t selected_domain_index(const struct ui *ui)
{
	place_id p = ui_place_in(ui, VIEW_DOMAINS);

	return p == NO_PLACE ? 0 : p;
}

static bool domain_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	return at != ROOT && ascii_casestr(place_name(ui->m, (place_id)at), word);
}

static void go_to_domain_at(struct ui *ui, uint64_t at)
{
	ui_go(ui, (place_id)at);
}

const struct view_names domain_names = {"domain", domain_name_has, count_domain_names,
                                        selected_domain_index, go_to_domain_at};

/* ---- the view ---- */

static void init_map(struct ui *ui)
{
	MAP(ui)->select_next = MAP(ui)->first_shared = NO_PLACE;
	MAP(ui)->service = NO_SERVICE;
}

/* A box that only counts its children needs their forecasts, too. */
static bool compute_children(struct ui *ui, place_id box, uint32_t *budget)
{
	const struct domain *all = ui->m->domains;
	const domain_id inner = map_box_content(ui, box);

	for (domain_id c = inner + 1; c < all[inner].end; c = all[c].end)
		if (can_fail(ui, c) && forecasts_work_on_total(ui, c, MARK_KILLED, budget))
			return true;
	return false;
}

/* Computes forecasts, for the selected item first. */
static bool compute_map(struct ui *ui, uint32_t *budget)
{
	const struct map *map = MAP(ui);

	if (map->service != NO_SERVICE && replica_counts_work(ui, map->service, budget))
		return true;

	bool more = map_selected(ui) &&
	            forecasts_work_on_total(ui, map_selected(ui)->place, MARK_KILLED, budget);

	for (size_t i = 0; !more && i < map->items.len; i++)
		if (map->items.at[i].look != MAP_HIDDEN)
			more = forecasts_work_on_total(ui, map->items.at[i].place, MARK_KILLED, budget);
	for (size_t i = 0; !more && i < map->items.len; i++)
		if (map->items.at[i].look == MAP_COUNTED)
			more = compute_children(ui, map->items.at[i].place, budget);
	return more;
}

static uint32_t count_map_rows(const struct ui *ui)
{
	uint32_t rows = MAP(ui)->needed_rows ? MAP(ui)->needed_rows : 1;

	return ui_is_narrow(ui) ? rows + (uint32_t)map_count_changing_rows(ui) : rows;
}

const struct view map_view = {
	.size = sizeof(struct map),
	.start = init_map,
	.owns = {offsetof(struct map, items), offsetof(struct map, replica_counts.sums)},
	.prepare = update_map,
	.untitled = true,
	.draw = map_draw,
	.rows = count_map_rows,
	.work = compute_map,
	.place = map_place,
	.go = select_place_on_map,
	.names = &domain_names,
	.move = move_map_cursor,
	.aside = select_item_aside,
	.enter = enter_map_item,
	.unfold = unfold_map,
	.back = go_back_on_map,
	.click = click_map,
};
