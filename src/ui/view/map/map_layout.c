/*
 * map_layout - chooses the shape of the map, and places its items.
 *
 * If room is short, frames go first, then the names of services, then the words of forecasts, and
 * only then the narrowest level.
 * If nothing fits, the outermost domains are rows, and the last row counts the hidden ones.
 */
#include "ui/view/map/map_p.h"

#include "model/names.h"

/* ---- nested items: each function returns the rows that it has used ---- */

static int place_children(const struct map_sizes *s, domain_id parent, struct rect r);

static int place_domain(const struct map_sizes *s, domain_id d, int name_w, struct rect r)
{
	const enum map_look look = map_look_of(s->ui, d);

	r.h = map_height_of_row(s, &d, 1, r.w);
	struct map_item *item = map_add_item(MAP(s->ui), d, look, r);

	item->name_w = name_w;
	if (is_leaf_item(item))
		return r.h;
	const struct map_margins around = map_margins_of(s, d);

	if (look == MAP_LEAD) {
		item->name_w = s->name_w[s->ui->m->domains[d].level];
		item->r.w = around.left - MAP_GAP;
	}
	place_children(
		s, d,
		(struct rect){r.x + around.left, r.y + around.top, r.w - around.left - around.right, 0});
	return r.h;
}

/* Places domains side by side. They share the free cells, and their frames are equally high. */
static int place_row(const struct map_sizes *s, const domain_id *row, size_t n, int name_w,
                     struct rect r)
{
	struct map *map = MAP(s->ui);
	const int h = map_height_of_row(s, row, n, r.w);
	int spare = r.w - map_width_of_row(s, row, n, h);

	for (size_t i = 0; i < n; i++) {
		const size_t item = map->items.len;
		const int share = spare / (int)(n - i);

		r.w = s->widths[row[i]][h] + share;
		place_domain(s, row[i], name_w, r);
		if (is_framed(&map->items.at[item]))
			map->items.at[item].r.h = h;
		spare -= share;
		r.x += r.w + MAP_GAP;
	}
	return h;
}

/* Returns how many children to put side by side: the fewest that give the least height. */
static size_t choose_row_length(const struct map_sizes *s, const place_list *children, int w)
{
	size_t best = 1;
	int lowest = s->h + 1;

	for (size_t n = 1; map_can_be_row(s, children, n, w); n++) {
		int h = 0;

		for (size_t first = 0; first < children->len && h < lowest; first += n)
			h += map_height_of_row(s, &children->at[first], MIN(n, children->len - first), w);
		if (h < lowest) {
			lowest = h;
			best = n;
		}
	}
	return best;
}

/* Places leaves in equal columns. Free cells make room for their states in words. */
static int place_columns_of_leaves(struct ui *ui, const place_list *leaves, int column_w,
                                   int name_w, struct rect r)
{
	enum { MOST_SPARE = 18 };
	const int n = (int)leaves->len, h = map_leaf_height(ui);
	const int fitting = larger((r.w + MAP_GAP) / (column_w + MAP_GAP), 1);
	const int nrows = (n + fitting - 1) / fitting, ncolumns = (n + nrows - 1) / nrows;
	const int pitch = least((r.w + MAP_GAP) / ncolumns, column_w + MOST_SPARE);

	for (int i = 0; i < n; i++) {
		const struct rect at = {r.x + i % ncolumns * pitch, r.y + i / ncolumns * h, pitch - MAP_GAP,
		                        h};

		map_add_item(MAP(ui), leaves->at[i], MAP_ROW, at)->name_w = name_w;
	}
	return nrows * h;
}

static int place_children(const struct map_sizes *s, domain_id parent, struct rect r)
{
	CLEANUP(vec_release) place_list children = {0};
	const int column_w = map_column_width(s->ui, parent), top = r.y;
	const int name_w = map_longest_child(s->ui, parent);

	map_list_children(s->ui->m, parent, &children);
	if (column_w)
		return place_columns_of_leaves(s->ui, &children, column_w, name_w, r);
	const size_t n = choose_row_length(s, &children, r.w);

	for (size_t first = 0; first < children.len; first += n)
		r.y += place_row(s, &children.at[first], MIN(n, children.len - first), name_w, r);
	return r.y - top;
}

/* ---- rows instead of boxes ---- */

/*
 * Returns how many children to hide before map->first_shown. Hides fewer if rows would stay empty
 * at the end.
 */
static uint32_t count_hidden_before(const struct ui *ui, uint32_t n, uint32_t room)
{
	const struct domain *all = ui->m->domains;
	domain_id parent = MAP(ui)->shown_domain, first = MAP(ui)->first_shown;
	uint32_t i = 0;

	if (n <= room || room < 3 || first <= parent || first >= all[parent].end)
		return 0;
	for (domain_id c = parent + 1; all[c].end <= first; c = all[c].end)
		i++;
	i = i > n - room + 1 ? n - room + 1 : i;
	return i > 1 ? i : 0;
}

static void place_rows(struct ui *ui, struct rect r)
{
	const struct domain *all = ui->m->domains;
	const domain_id parent = MAP(ui)->shown_domain;
	const int row_h = least(map_leaf_height(ui), r.h), rows = r.h / row_h;
	const int name_w = map_longest_child(ui, parent);
	const int row_w = name_w + map_tag_width(ui, parent + 1) + MAP_GAP;
	const uint32_t n = map_count_children(ui->m, parent, UINT32_MAX - 1);
	const int columns = least(((int)n + rows - 1) / rows, larger((r.w + MAP_GAP) / row_w, 1));
	const uint32_t before = count_hidden_before(ui, n, (uint32_t)(columns * rows));
	uint32_t i = 0;
	int at = 0;

	for (domain_id c = parent + 1; at < columns * rows && c < all[parent].end;
	     c = all[c].end, i++) {
		const int w = (r.w + MAP_GAP) / columns;
		const struct rect row = {r.x + at / rows * w, r.y + at % rows * row_h, w - MAP_GAP, row_h};
		uint32_t nhidden = i ? 0 : before;

		if (i && i < before)
			continue;
		if (++at == columns * rows && n - i > 1)
			nhidden = n - i;
		struct map_item *item = map_add_item(MAP(ui), c, nhidden ? MAP_HIDDEN : MAP_ROW, row);

		item->nhidden = nhidden;
		item->name_w = name_w;
	}
}

/* ---- the shape ---- */

/* Makes this the map's shape, and returns whether it fits. */
static bool try_shape(struct ui *ui, struct map_shape shape, struct rect r)
{
	CLEANUP(map_sizes_release) struct map_sizes sizes;

	MAP(ui)->shape = shape;
	return map_sizes_measure(&sizes, ui, r);
}

/* Tries ever fewer frames, but keeps those down to the level `framed`. */
static bool try_frames(struct ui *ui, unsigned depth, enum map_detail detail, unsigned framed,
                       struct rect r)
{
	enum { MOST_LEADS = 3, MOST_FRAMES = 2 /* more around a name only clutter it */ };
	const unsigned outermost = ui->m->domains[MAP(ui)->shown_domain + 1].level;
	/* the narrowest domains have frames only if there would be no others */
	const bool has_tiles = depth < model_lowest_level(ui->m) || depth == outermost;

	for (unsigned level = MIN(depth + has_tiles, outermost + MOST_FRAMES); level-- > framed;)
		for (unsigned n = 0; n <= MOST_LEADS && (!n || depth - n > level); n++)
			if (try_shape(ui, (struct map_shape){depth, level, depth - n, detail}, r))
				return true;
	return false;
}

static bool try_depth(struct ui *ui, unsigned depth, struct rect r, int modest_h)
{
	const unsigned top = ui->m->domains[MAP(ui)->shown_domain].level;
	const unsigned outermost = MIN(top + 1, depth - 1);
	const struct rect modest = {r.x, r.y, r.w, least(larger(modest_h, r.h * 3 / 4), r.h)};
	enum map_detail detail = is_too_large_for_frame(ui) ? MAP_WORDS : MAP_SERVICES;

	if (!try_frames(ui, depth, MAP_MARKS, top, r))
		return false;
	const struct map_shape densest = MAP(ui)->shape;

	for (detail = shows_replicas(ui) ? MAP_COUNTS : detail; detail <= MAP_MARKS; detail++)
		if (try_frames(ui, depth, detail, outermost, modest) ||
		    (detail != MAP_SERVICES && try_frames(ui, depth, detail, outermost, r)))
			return true;
	MAP(ui)->shape = densest;
	return true;
}

static bool find_shape(struct ui *ui, struct rect r, int modest_h)
{
	const unsigned top = ui->m->domains[MAP(ui)->shown_domain].level;

	for (unsigned depth = model_lowest_level(ui->m); depth > top; depth--)
		if (try_depth(ui, depth, r, modest_h))
			return true;
	return false;
}

void map_lay_out(struct ui *ui, struct rect r, int modest_h, bool keeps_shape)
{
	struct map *map = MAP(ui);
	CLEANUP(map_sizes_release) struct map_sizes sizes = {0};

	if (r.w < 1 || r.h < 1 || !domain_has_children(ui->m, map->shown_domain))
		return;
	if (!map->folded &&
	    ((keeps_shape && try_shape(ui, map->shape, r)) || find_shape(ui, r, modest_h))) {
		map_sizes_measure(&sizes, ui, r);
		place_children(&sizes, map->shown_domain, r);
		return;
	}
	map->shape = (struct map_shape){.depth = ui->m->domains[map->shown_domain].level + 1u,
	                                .detail = MAP_MARKS};
	place_rows(ui, r);
}
