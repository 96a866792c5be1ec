/*
 * map_narrow - the layout of the map on narrow screens. Boxes are below each other and touch. Only
 * innermost boxes can be side by side.
 *
 * If the map can't be seen as a whole, it still has boxes with nodes, and the user scrolls. On
 * small terminals, rows with labels replace the inner boxes.
 *
 * On touch screens, the cells around a node belong to it. If there are too many nodes for that, the
 * user enters a box to select one.
 */
#include "base/text.h"
#include "model/names.h"
#include "ui/view/map/map_p.h"

enum {
	BOX_W = 19,           /* minimum columns of a box, so that "may lose writes" fits */
	MAX_SCREENS = 3,      /* boxes with nodes can be this many times as high as the screen */
	COUNTED_H = 3,
	MAX_PACKED = 12,      /* more nodes are aligned in columns */
};

const char *word_of_node(const struct ui *ui, domain_id d)
{
	struct domain_status status = domain_status_of(ui, d);

	return status.mark == MARK_NONE ? map_word_of_cut(&status) : map_word_of_node(ui, d);
}

/* Puts as many nodes into each row as fit. Returns the first row below them. */
static int place_nodes(struct ui *ui, domain_id d, struct rect r)
{
	const struct domain *all = ui->m->domains;
	struct map *map = MAP(ui);
	/* the cell before a node belongs to it, too, if it is for fingers */
	int before = map->node_h > 1, least_w = before ? FINGER_W - 1 : 0, x = 0;
	uint32_t most = (uint32_t)larger(0, (map->end - r.y) * r.w / 2);
	bool is_packed = map_count_children(ui->m, d, MAX_PACKED) <= MAX_PACKED;

	if (map_count_children(ui->m, d, most) > most)
		return map->end + 1;
	int longest = map_longest_name(ui, d);
	for (domain_id c = d + 1; c < all[d].end; c = all[c].end) {
		CLEANUP(sb_release) struct strbuf full = {0};

		sb_add_map_fullness(&full, ui, c);
		int own = text_cells(map_short_name(ui->m, c)) + text_cells(sb_text(&full)) + 1;
		int word = text_cells(word_of_node(ui, c));
		int w = (is_packed ? own : longest) + word;
		w += word && !state_gone(ui->state, c); /* nodes that are up can have "!", too */
		w = least(larger(w, least_w), r.w);
		if (x && x + w > r.w) {
			x = 0;
			r.y += map->node_h;
		}
		map_add_item(map, c, MAP_ROW,
		             (struct rect){r.x + x - before, r.y, w + before, map->node_h});
		x += w + 1;
	}
	return r.y + map->node_h;
}

/* ---- innermost boxes, side by side ---- */

static bool is_box_with_nodes(const struct ui *ui, domain_id d)
{
	domain_id in = map_box_content(ui, d);

	return domain_has_children(ui->m, in) && !map_has_boxes(ui, in);
}

/* Returns the first row below the box. */
static int place_innermost(struct ui *ui, domain_id d, struct rect r, bool is_alone)
{
	struct map *map = MAP(ui);
	/* an outermost box always has a frame */
	bool is_bare = map->form == FORM_BARE && (ui->m->domains[d].parent || map->shown_domain);
	size_t at = map->items.len;

	map_add_item(map, d, is_bare ? MAP_NAME : MAP_BOX, r)->label_above = is_alone;
	int end = place_nodes(ui, map_box_content(ui, d),
	                      (struct rect){r.x + 2 + is_bare, r.y + 1, r.w - 3, 0}) + !is_bare;
	map->items.at[at].r.h = end - r.y;
	return end;
}

/*
 * Places the boxes from `first` to before `end` side by side, in as many rows as needed. Returns
 * the first row below them.
 */
static int place_side_by_side(struct ui *ui, domain_id first, domain_id end, struct rect r)
{
	const struct domain *all = ui->m->domains;
	struct map *map = MAP(ui);
	int n = 0, wish = BOX_W, i = 0, below = r.y;
	size_t row_start = map->items.len;

	for (domain_id c = first; c < end; c = all[c].end, n++)
		wish = larger(wish, map_longest_name(ui, map_box_content(ui, c)) + 3);
	int each = larger(1, least(n, r.w / wish));
	int rows = (n + each - 1) / each;
	each = (n + rows - 1) / rows;
	for (domain_id c = first; c < end && r.y <= map->end; c = all[c].end, i++) {
		int column = i % each, left = r.w * column / each;
		struct rect box = {r.x + left, r.y, r.w * (column + 1) / each - left, 0};

		below = larger(below, place_innermost(ui, c, box, each == 1));
		if (column + 1 < each && all[c].end < end)
			continue;
		for (; row_start < map->items.len; row_start++)
			if (map->items.at[row_start].look != MAP_ROW)
				map->items.at[row_start].r.h = below - r.y;
		r.y = below;
	}
	return below;
}

/* ---- all boxes ---- */

/* Returns whether the domain is a row. `in`: the domain whose children would be in its box. */
static bool is_row(const struct ui *ui, domain_id in)
{
	return !domain_has_children(ui->m, in) ||
	       (MAP(ui)->form == FORM_LABELED &&
	        ui->m->domains[in].level >= MAP(ui)->deepest_box_level);
}

/* Returns the columns for names of rows, so that their labels are aligned. */
static int measure_row_names(const struct ui *ui, domain_id parent, int room)
{
	const struct domain *all = ui->m->domains;
	int longest = 0;

	for (domain_id c = parent + 1; c < all[parent].end; c = all[c].end)
		if (is_row(ui, map_box_content(ui, c)))
			longest = larger(longest, text_cells(place_name(ui->m, c)));
	return least(longest, room - LONGEST_LABEL - 3);
}

static int place_children(struct ui *ui, domain_id parent, struct rect r);

/* Places a box around the children of `in`. Returns the first row below it. */
static int place_box(struct ui *ui, domain_id d, domain_id in, struct rect r)
{
	struct map *map = MAP(ui);
	size_t at = map->items.len;

	map_add_item(map, d, MAP_BOX, r)->label_above = true;
	int end = place_children(ui, in, (struct rect){r.x + 1, r.y + 1, r.w - 2, 0}) + 1;
	map->items.at[at].r.h = end - r.y;
	return end;
}

/* Returns the first row below the children of `parent`, or more than map->end if they don't fit. */
static int place_children(struct ui *ui, domain_id parent, struct rect r)
{
	const struct domain *all = ui->m->domains;
	struct map *map = MAP(ui);
	uint32_t most = (uint32_t)(larger(0, map->end - r.y) * (r.w / BOX_W + 1));
	bool is_alone = map->stacks && parent == map->shown_domain;

	if (map_count_children(ui->m, parent, most) > most)
		return map->end + 1;
	int names = measure_row_names(ui, parent, r.w);
	for (domain_id c = parent + 1, next; c < all[parent].end && r.y <= map->end; c = next) {
		domain_id in = map_box_content(ui, c);

		next = all[c].end;
		if (is_row(ui, in)) {
			map_add_item(map, c, MAP_LABELED, (struct rect){r.x, r.y, r.w, map->node_h})
				->name_cells = names;
			r.y += map->node_h;
		} else if (map->form == FORM_LABELED || map_has_boxes(ui, in)) {
			r.y = place_box(ui, c, in, r);
		} else if (map->form == FORM_COUNTED) {
			map_add_item(map, c, MAP_COUNTED, (struct rect){r.x, r.y, r.w, COUNTED_H})
				->label_above = true;
			r.y += COUNTED_H;
		} else {
			while (!is_alone && next < all[parent].end && is_box_with_nodes(ui, next))
				next = all[next].end;
			r.y = place_side_by_side(ui, c, next, r);
		}
	}
	return r.y;
}

/* ---- the form ---- */

/*
 * Places everything with boxes down to this level, if possible with the outermost ones below each
 * other. Returns whether it fits into `rows` rows.
 */
static bool try_form(struct ui *ui, enum map_form form, unsigned level, struct rect r, int rows)
{
	struct map *map = MAP(ui);
	domain_id shown = map->shown_domain;
	int end = 0;

	map->form = form;
	map->deepest_box_level = level;
	map->end = r.y + rows;
	for (int stacks = 1; stacks >= 0 && (stacks || end > map->end); stacks--) {
		vec_clear(&map->items);
		map->stacks = stacks;
		end = shown == ROOT ? place_children(ui, ROOT, r) : place_box(ui, shown, shown, r);
	}
	return end <= map->end;
}

/*
 * Finds the most detailed form, with so many rows for each node. Returns false if not even a row
 * for each outermost domain fits.
 */
static bool find_form(struct ui *ui, int node_h, struct rect r, int room)
{
	unsigned all = ui->m->nlevels + 1, top = ui->m->domains[MAP(ui)->shown_domain].level + 1;
	int scrolled = least(r.h, ui->h * MAX_SCREENS);

	MAP(ui)->node_h = node_h;
	if (MAP(ui)->folded)
		return try_form(ui, FORM_LABELED, top, r, r.h);
	if (try_form(ui, FORM_INLINE, all, r, room) || try_form(ui, FORM_BARE, all, r, room))
		return true;
	if (ui->h < SHORT_H) { /* rows with labels replace boxes */
		for (unsigned level = ui->m->nlevels - 1; level > top; level--)
			if (try_form(ui, FORM_LABELED, level, r, room))
				return true;
		if (try_form(ui, FORM_LABELED, top + 1, r, r.h))
			return true;
	}
	/* the user scrolls to see frames around nodes only on large screens */
	if ((ui->h >= ROOMY_H && try_form(ui, FORM_INLINE, all, r, scrolled)) ||
	    try_form(ui, FORM_BARE, all, r, scrolled))
		return true;
	for (unsigned level = ui->m->nlevels - 1; level > top; level--)
		if (try_form(ui, FORM_COUNTED, level, r, room))
			return true;
	return try_form(ui, FORM_COUNTED, top, r, r.h) || try_form(ui, FORM_LABELED, top, r, r.h);
}

/* ---- shared domains ---- */

#define COUNT_W 8 /* columns of the "+N more" that counts hidden shared domains */

static void add_count(struct map *map, place_id first, uint32_t n, int x, int y)
{
	map_add_item(map, first, MAP_HIDDEN, (struct rect){x, y, COUNT_W, 1})->nhidden = n;
}

/*
 * Gives each shared domain a row, starting with map->first_shared. Those that don't fit are counted
 * at the start of the first row and at the end of the last one.
 */
static void place_shared(const struct ui *ui, struct map *map, struct rect r)
{
	place_id first = ui->m->ndomains, end = first + ui->m->nshared,
	         from = map->first_shared == NO_PLACE ? first : map->first_shared;

	if (end - from < (uint32_t)r.h)
		from = end - (uint32_t)r.h;
	for (int i = 0; i < r.h; i++) {
		place_id p = from + (uint32_t)i;
		struct rect row = {r.x + SHARED_X - 1, r.y + i, r.w - SHARED_X + 1, 1};

		if (!i && from > first) {
			add_count(map, first, from - first, row.x + 1, row.y);
			row.x += COUNT_W + 1;
			row.w -= COUNT_W + 1;
		}
		if (i == r.h - 1 && p + 1 < end)
			row.w -= COUNT_W + 1;
		map_add_item(map, p, MAP_SHARED, row);
		if (i == r.h - 1 && p + 1 < end)
			add_count(map, p + 1, end - p - 1, row.x + row.w + 1, row.y);
	}
}

void map_lay_out_narrow(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	int nshared = least((int)ui->m->nshared, ui->h / 8);
	struct rect boxes = {r.x, r.y, r.w, r.h - nshared};

	map->form = FORM_ROWS;
	map->foot_y = r.y;
	if (boxes.h < 1 || r.w < BOX_W || !domain_has_children(ui->m, map->shown_domain))
		return;
	int room = least(ui->layout.map_room, r.h) - nshared;
	if (!(ui->touch && find_form(ui, FINGER_H, boxes, room)) && !find_form(ui, 1, boxes, room)) {
		/* a row for each outermost domain; if they don't all fit, "+N" counts the others */
		vec_clear(&map->items);
		if (map->shown_domain != ROOT && boxes.h > 2) {
			map_add_item(map, map->shown_domain, MAP_BOX, boxes)->label_above = true;
			boxes = (struct rect){boxes.x + 1, boxes.y + 1, boxes.w - 2, boxes.h - 2};
		}
		map_place_rows(ui, boxes);
	}
	for (size_t i = 0; i < map->items.len; i++)
		map->foot_y = larger(map->foot_y, map->items.at[i].r.y + map->items.at[i].r.h);
	place_shared(ui, map, (struct rect){r.x, map->foot_y, r.w, nshared});
}

/*
 * Draws boxes and rows of the map on narrow screens. A box as wide as its parent has its label
 * beside its name, since it would seem to belong to an inner box at its foot.
 */
