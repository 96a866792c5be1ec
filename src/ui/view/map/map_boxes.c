/*
 * map_boxes - the layout of the map: nested boxes, side by side where each has room for its name
 * and its label.
 *
 * All innermost boxes have the same form, the first of enum map_form that fits. If not even
 * FORM_COUNTED fits, the map has rows instead of boxes, and the last row counts the hidden domains.
 */
#include "ui/view/map/map_p.h"

#include "engine/repair/repair.h"

#include <string.h>

#include "base/text.h"
#include "model/names.h"
#include "output/words/forecast_words.h"
#include "output/words/name_words.h"

enum {
	MIN_W = 14,          /* minimum columns of a box, with its frame */
	COUNT_W = 17,        /* the same with the label "stops 1 shard" */
	LABEL_W = 19,        /* the same with a longer label */
	COUNTED_W = 30,      /* the same with two rows of counts and names */
	ROW_W = 9,           /* minimum columns of an item in FORM_ROWS */
	SERVICES_W = 31,     /* minimum columns of a box that lists the services of its nodes */
	SERVICES_SCREEN = 140,
	MAX_NODE_ROWS = 16,  /* most nodes in a box that get a row each */
};

/* ---- the part of the tree that is drawn ---- */

uint32_t map_count_children(const struct model *m, domain_id d, uint32_t most)
{
	uint32_t n = 0;

	for (domain_id c = d + 1; c < m->domains[d].end && n <= most; c = m->domains[c].end)
		n++;
	return n;
}

bool map_has_boxes(const struct ui *ui, domain_id d)
{
	const struct model *m = ui->m;

	if (m->domains[d].level >= MAP(ui)->deepest_box_level)
		return false;
	for (domain_id c = d + 1; c < m->domains[d].end; c = m->domains[c].end)
		if (domain_has_children(m, c))
			return true;
	return false;
}

domain_id map_box_content(const struct ui *ui, domain_id d)
{
	while (map_count_children(ui->m, d, 1) == 1 && domain_has_children(ui->m, d + 1) &&
	       ui->m->domains[d].level < MAP(ui)->deepest_box_level)
		d++;
	return d;
}

const char *map_short_name(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);

	if (d == ROOT || m->domains[d].parent == ROOT)
		return name;
	const char *above = place_name(m, m->domains[d].parent);
	size_t same = strlen(above);
	if (!same || strncmp(name, above, same) != 0 || !name[same] || !name[same + 1])
		return name;
	return strchr("-_.", name[same]) ? name + same + 1 : name;
}

static bool shows_fullness(const struct ui *ui)
{
	const struct repair_result *r = state_repair_result(ui->state);

	return r && r->fullest.machine != NO_DOMAIN;
}

void sb_add_map_fullness(struct strbuf *sb, const struct ui *ui, place_id p)
{
	struct fullness f = {.capacity = 0};

	if (p < ui->m->ndomains && shows_fullness(ui) && !state_gone(ui->state, p))
		f = state_fullness(ui->state, p);
	if (f.capacity > 0 && !(ui->current.overloads && *ui->current.overloads[p])) /* that wins */
		sb_addf(sb, " %.0f%%", 100 * f.now / f.capacity);
}

const char *map_word_of_node(const struct ui *ui, place_id p)
{
	struct domain_status status = domain_status_of(ui, p);

	if (status.mark == MARK_NONE || (status.origin != ORIGIN_OWN && status.origin != ORIGIN_SHARED))
		return "";
	return domain_status_look(&status)->word;
}

const char *map_word_of_cut(const struct domain_status *status)
{
	bool own = status->origin == ORIGIN_OWN || status->origin == ORIGIN_SHARED;

	return status->mark == MARK_NONE && status->cut && own ? "CUT" : "";
}

int map_longest_name(const struct ui *ui, domain_id d)
{
	const struct model *m = ui->m;
	int longest = 0;

	for (domain_id c = d + 1; c < m->domains[d].end; c = m->domains[c].end)
		longest = larger(longest, text_cells(map_short_name(m, c)) + 1);
	return longest + (ui->current.overloads ? 5 : shows_fullness(ui) ? 4 : 0);
}

/* ---- the width of a box ---- */

#define GAP 1 /* columns between boxes */

struct box_needs { int minimum, preferred; }; /* minimum and preferred columns, with the frame */

static struct box_needs needed_width(const struct ui *ui, domain_id d);

static bool is_outermost(const struct ui *ui, domain_id d)
{
	while (ui->m->domains[d].parent != MAP(ui)->shown_domain && d != ROOT &&
	       map_count_children(ui->m, ui->m->domains[d].parent, 1) == 1)
		d = ui->m->domains[d].parent;
	return ui->m->domains[d].parent == MAP(ui)->shown_domain;
}

static struct box_needs needed_width_of_innermost(const struct ui *ui, domain_id d, int title)
{
	int nodes = map_longest_name(ui, d) + 4, n = (int)map_count_children(ui->m, d, 4);

	switch (MAP(ui)->form) {
	case FORM_SERVICES:
		return (struct box_needs){larger(SERVICES_W, title), larger(SERVICES_W, title)};
	case FORM_NODES:
		return (struct box_needs){larger(MIN_W, nodes), larger(LABEL_W, larger(title, nodes))};
	case FORM_INLINE:
		return (struct box_needs){larger(MIN_W, nodes),
		                      larger(LABEL_W, larger(title, n * (nodes - 3) + 3))};
	case FORM_BARE:
		if (is_outermost(ui, d)) /* it has a frame */
			return (struct box_needs){least(larger(COUNT_W, title), 20), larger(COUNT_W, title)};
		return (struct box_needs){larger(MIN_W, nodes), larger(MIN_W, nodes)};
	case FORM_COUNTED:
	case FORM_LABELED:
	case FORM_ROWS: break;
	}
	return (struct box_needs){LABEL_W, larger(COUNTED_W, title)};
}

static struct box_needs needed_width(const struct ui *ui, domain_id d)
{
	int title = least(text_cells(place_name(ui->m, d)) + 6, 40);
	struct box_needs sum = {0, 0};
	domain_id in = map_box_content(ui, d);

	if (!domain_has_children(ui->m, in))
		return (struct box_needs){ROW_W, larger(ROW_W, text_cells(map_short_name(ui->m, d)) + 2)};
	if (!map_has_boxes(ui, in))
		return needed_width_of_innermost(ui, in, title);
	for (domain_id c = in + 1; c < ui->m->domains[in].end; c = ui->m->domains[c].end) {
		struct box_needs one = needed_width(ui, c);
		sum.minimum = larger(sum.minimum, one.minimum); /* boxes can be below each other */
		sum.preferred = map_has_boxes(ui, map_box_content(ui, c)) ?
		                    sum.preferred + one.preferred + (sum.preferred > 0) * GAP :
		                    larger(sum.preferred, one.preferred);
	}
	sum.minimum += 2 + 2 * MAP(ui)->pad;
	sum.preferred += 2 + 2 * MAP(ui)->pad;
	return (struct box_needs){larger(sum.minimum, MIN_W),
	                          larger(sum.preferred, larger(title, LABEL_W))};
}

/* ---- siblings side by side ---- */

struct box { domain_id d; struct box_needs needs; int w; size_t item; /* index of its item */ };
typedef VEC(struct box) box_list;

/*
 * Distributes `w` columns among the boxes of a row. Each gets its preferred width and a share of
 * the rest. If there is less room, each gets its minimum and a share of what is left.
 */
static void share_columns(struct box *row, int n, int w)
{
	int64_t least_sum = 0, wish_sum = 0;
	int room = w - (n - 1) * GAP, left = room;

	for (int i = 0; i < n; i++) {
		least_sum += row[i].needs.minimum;
		wish_sum += row[i].needs.preferred;
	}
	for (int i = 0; i < n; i++) {
		int64_t least = row[i].needs.minimum, wish = row[i].needs.preferred;

		if (wish_sum <= room)
			row[i].w = (int)(wish + (room - wish_sum) * wish / wish_sum);
		else
			row[i].w = (int)(least + (room - least_sum) * (wish - least) / (wish_sum - least_sum));
		left -= row[i].w;
	}
	for (int i = 0; left > 0; i = (i + 1) % n, left--)
		row[i].w++;
}

/*
 * Returns how many boxes to put side by side. Boxes that contain boxes only need their minimum
 * width, innermost ones their preferred width.
 */
static int choose_boxes_per_row(const struct ui *ui, const box_list *all, int w)
{
	int n = (int)all->len, most = 1, wish = 0;
	int64_t least_sum = 0;
	bool outer = false;

	VEC_EACH(box, all) {
		least_sum += box->needs.minimum + GAP;
		wish = larger(wish, box->needs.preferred);
		outer |= map_has_boxes(ui, map_box_content(ui, box->d));
	}
	if (outer && least_sum - GAP <= w)
		return n;
	while (most < n && (most + 1) * (wish + GAP) - GAP <= w)
		most++;
	return most;
}

/* ---- the items of the layout ---- */

static int place_children(struct ui *ui, domain_id parent, struct rect r);

struct map_item *map_add_item(struct map *map, domain_id d, enum map_look look, struct rect r)
{
	vec_push(&map->items, (struct map_item){.place = d, .look = look, .r = r});
	return &map->items.at[map->items.len - 1];
}

/* Returns "CUT", "SLOW" or "120%" for a node that is up, or "". */
static const char *map_word_of_node_up(const struct ui *ui, domain_id d)
{
	struct domain_status status = domain_status_of(ui, d);
	const char *cut = map_word_of_cut(&status);

	return status.mark != MARK_NONE ? "" : *cut ? cut : mark_after_name(ui, d);
}

/*
 * Widens columns of nodes for words, as long as the row has blank columns at its end. "DEAD" comes
 * before the words of nodes that are up. `w`: of each column, without the gap.
 */
static void widen_for_words(const struct ui *ui, domain_id d, int columns, int blank, int *w)
{
	const struct domain *all = ui->m->domains;

	for (int pass = 0; pass < 2; pass++) {
		int i = 0;

		for (domain_id c = d + 1; c < all[d].end && blank > 0; c = all[c].end, i++) {
			/* beside the name: the word, and the replica of a shard */
			int word = text_cells(pass ? map_word_of_node_up(ui, c) : map_word_of_node(ui, c));
			int column = i % columns;
			CLEANUP(sb_release) struct strbuf replicas = {0};

			if (uses_replica_letters(ui))
				sb_add_replicas(ui, &replicas, c);
			int beside = (word ? 1 + word : 0) +
			             (replicas.len ? 1 + text_cells(sb_text(&replicas)) : 0);
			int more = beside ? text_cells(map_short_name(ui->m, c)) + beside - w[column] : 0;

			more = least(larger(more, 0), blank);
			w[column] += more;
			blank -= more;
		}
	}
}

/*
 * Puts nodes below each other, or side by side if the form requires it. Returns the rows that they
 * need.
 */
static int place_nodes(struct ui *ui, domain_id d, struct rect r)
{
	const struct model *m = ui->m;
	int n = (int)map_count_children(m, d, 10000), x = 0, y = 0, i = 0;
	int cell = map_longest_name(ui, d) + 1;
	bool rows = MAP(ui)->form <= FORM_NODES && n <= MAX_NODE_ROWS;
	int columns = rows ? 1 : least(larger(1, (r.w + 1) / cell), larger(1, n));
	CLEANUP(free_pointer) int *w = xcalloc((size_t)columns, sizeof(*w));

	for (int k = 0; k < columns; k++)
		w[k] = rows ? r.w : least(cell - 1, r.w);
	widen_for_words(ui, d, columns, r.w + 1 - columns * cell, w);
	for (domain_id c = d + 1; c < m->domains[d].end; c = m->domains[c].end, i++) {
		if (i && i % columns == 0) {
			x = 0;
			y++;
		}
		map_add_item(MAP(ui), c, MAP_ROW, (struct rect){r.x + x, r.y + y, w[i % columns], 1});
		x += w[i % columns] + 1;
	}
	return y + 1;
}

/* Returns the rows that the box needs. */
static int place_box(struct ui *ui, domain_id d, struct rect r)
{
	struct map *map = MAP(ui);
	domain_id in = map_box_content(ui, d);
	int pad = 1 + map->pad;

	if (!domain_has_children(ui->m, in)) {
		map_add_item(map, d, MAP_ROW, r);
		return 1;
	}
	if (map_has_boxes(ui, in)) {
		map_add_item(map, d, MAP_BOX, r);
		return 2 + place_children(ui, in, (struct rect){r.x + pad, r.y + 1, r.w - 2 * pad, 1});
	}
	if (map->form == FORM_BARE && !is_outermost(ui, in)) {
		map_add_item(map, d, MAP_NAME, r);
		return 1 + place_nodes(ui, in, (struct rect){r.x + 2, r.y + 1, r.w - 2, 1});
	}
	map_add_item(map, d, map->form == FORM_COUNTED ? MAP_COUNTED : MAP_BOX, r);
	return map->form == FORM_COUNTED
	               ? 4 : 2 + place_nodes(ui, in, (struct rect){r.x + 2, r.y + 1, r.w - 4, 1});
}

/* Places the boxes of the children. Returns the rows that they need. */
static int place_children(struct ui *ui, domain_id parent, struct rect r)
{
	const struct domain *domains = ui->m->domains;
	struct map *map = MAP(ui);
	CLEANUP(vec_release) box_list all = {0};
	int y = r.y;

	for (domain_id c = parent + 1; c < domains[parent].end; c = domains[c].end)
		vec_push(&all, (struct box){.d = c, .needs = needed_width(ui, c)});
	int n = (int)all.len, per_row = choose_boxes_per_row(ui, &all, r.w);
	for (int from = 0; from < n; from += per_row) {
		struct box *row = &all.at[from];
		int in_row = least(per_row, n - from), x = r.x, h = 0;

		if (n == per_row)
			share_columns(row, n, r.w);
		for (int i = 0; i < in_row; i++) {
			if (n > per_row) /* all rows have the same columns */
				row[i].w = (r.w + GAP) * (i + 1) / per_row - (r.w + GAP) * i / per_row - GAP;
			row[i].item = map->items.len;
			h = larger(h, place_box(ui, row[i].d, (struct rect){x, y, row[i].w, 1}));
			x += row[i].w + GAP;
		}
		for (int i = 0; i < in_row; i++)
			if (map->items.at[row[i].item].look != MAP_ROW)
				map->items.at[row[i].item].r.h = h;
		y += h;
	}
	return y - r.y;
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

void map_place_rows(struct ui *ui, struct rect r)
{
	const struct model *m = ui->m;
	domain_id parent = MAP(ui)->shown_domain;
	uint32_t n = map_count_children(m, parent, UINT32_MAX - 1), i = 0, at = 0;
	uint32_t h = (uint32_t)r.h, most = r.w / ROW_W > 0 ? (uint32_t)(r.w / ROW_W) : 1;
	uint32_t columns = n / h < most ? (n + h - 1) / h : most, room = columns * h;
	uint32_t before = count_hidden_before(ui, n, room);

	MAP(ui)->form = FORM_ROWS;
	MAP(ui)->deepest_box_level = m->domains[parent].level + 1;
	for (domain_id c = parent + 1; at < room && c < m->domains[parent].end;
	     c = m->domains[c].end, i++) {
		int column = (int)(at / h), left = r.w * column / (int)columns;
		struct rect row = {r.x + left, r.y + (int)(at % h),
		                   r.w * (column + 1) / (int)columns - left, 1};
		uint32_t nhidden = before && !i ? before : at + 1 == room && n - i > 1 ? n - i : 0;

		if (i && i < before)
			continue;
		map_add_item(MAP(ui), c, nhidden ? MAP_HIDDEN : MAP_ROW, row)->nhidden = nhidden;
		at++;
	}
}

/* ---- the form ---- */

/*
 * Returns whether there are so few boxes that they might fit. Measuring them all would take too
 * long otherwise.
 */
static bool has_few_boxes(const struct ui *ui, struct rect r)
{
	const struct domain *all = ui->m->domains;
	domain_id inside = MAP(ui)->shown_domain;
	int64_t most = (int64_t)r.w * r.h / 8, n = 0;

	if (MAP(ui)->form != FORM_COUNTED)
		return all[inside].end - inside <= 2 * most;
	for (domain_id d = inside + 1; d < all[inside].end && n <= most; n++)
		d = all[d].level >= MAP(ui)->deepest_box_level ? all[d].end : d + 1;
	return n <= most;
}

/*
 * Places everything in this form, with or without blank columns between frames. Returns false if it
 * doesn't fit.
 */
static bool place_in_form(struct ui *ui, struct rect r)
{
	const struct domain *all = ui->m->domains;
	struct map *map = MAP(ui);
	size_t before = map->items.len;

	for (map->pad = 1; map->pad >= 0 && has_few_boxes(ui, r); map->pad--) {
		bool fits = place_children(ui, map->shown_domain, r) <= r.h;

		for (domain_id c = map->shown_domain + 1; c < all[map->shown_domain].end; c = all[c].end)
			fits &= needed_width(ui, c).minimum <= r.w;
		if (fits)
			return true;
		map->items.len = before;
	}
	return false;
}

/* Uses the most detailed form and spacing that fit. Returns false if only rows do. */
static bool place_all(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	map->deepest_box_level = ui->m->nlevels + 1;
	for (map->form = ui->w < SERVICES_SCREEN ? FORM_NODES : FORM_SERVICES; map->form <= FORM_BARE;
	     map->form++)
		if (place_in_form(ui, r))
			return true;
	map->form = FORM_COUNTED;
	for (map->deepest_box_level = ui->m->nlevels - 1;
	     map->deepest_box_level > ui->m->domains[map->shown_domain].level; map->deepest_box_level--)
		if (place_in_form(ui, r))
			return true;
	return false;
}

void map_lay_out(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	map->form = FORM_ROWS;
	if (r.w < 1 || r.h < 1 || !domain_has_children(ui->m, map->shown_domain))
		return;
	if (map->folded || !place_all(ui, r))
		map_place_rows(ui, r);
}

enum frame_look { FRAME_PLAIN, FRAME_HEAVY, FRAME_DASHED, FRAME_ASCII, FRAME_LOOKS };

/* ---- the state of each item ---- */

/* Returns HEALTH_RUNNING if nobody would notice the failure, or if that isn't known yet. */
static enum health danger_of_place(const struct ui *ui, place_id p)
{
	const struct forecast_total *i = known_total(ui, p, MARK_KILLED);

	if (!i || domain_status_of(ui, p).mark != MARK_NONE || !health_is_problem(health_of_total(i)))
		return HEALTH_RUNNING;
	return health_of_total(i);
}

struct drawing find_status_of_boxes(const struct ui *ui, struct grid *g)
{
	const struct map *map = MAP(ui);
	struct drawing d = {.ui = ui, .g = g, .labels = !ui->forecasts_hidden && !shows_replicas(ui)};

	d.tiles = xcalloc(map->items.len + 1, sizeof(*d.tiles));
	for (size_t i = 0; i < map->items.len; i++) {
		const struct map_item *item = &map->items.at[i];
		struct tile *s = &d.tiles[i];

		s->status = domain_status_of(ui, item->place);
		s->total = item->look == MAP_HIDDEN ? NULL : known_total(ui, item->place, MARK_KILLED);
		s->danger = s->total ? danger_of_place(ui, item->place) : HEALTH_RUNNING;
	}
	for (size_t i = 0; i < map->items.len; i++) {
		struct tile *s = &d.tiles[i];
		place_id p = map->items.at[i].place;

		for (size_t k = i + 1; !map_is_shared(ui, p) && k < map->items.len &&
		                       domain_contains(ui->m, p, map->items.at[k].place); k++) {
			if (is_framed(&map->items.at[i]))
				d.tiles[k].frame = s; /* inner frames come later and overwrite this */
			if (is_framed(&map->items.at[k]) && d.tiles[k].danger > s->inside)
				s->inside = d.tiles[k].danger;
			d.tiles[k].in_filled |= is_filled(s);
		}
	}
	return d;
}

enum text_style label_style(enum health danger)
{
	return health_is_failing(danger) ? style_of_forecast(danger) : STYLE_FAINT;
}

bool will_lose_writes(const struct ui *ui, place_id p)
{
	unsigned side = ui->sides.survivor && p < ui->m->ndomains ? side_of_domain(ui, p) : 0;

	return side && side != ui->sides.survivor;
}

static const struct frame_glyphs {
	const char *across, *down, *corners[4]; /* upper left and right, lower left and right */
} frames[FRAME_LOOKS] = {
	[FRAME_PLAIN] = {"─", "│", {"╭", "╮", "╰", "╯"}},
	[FRAME_HEAVY] = {"━", "┃", {"┏", "┓", "┗", "┛"}},
	[FRAME_DASHED] = {"╌", "╎", {"╭", "╮", "╰", "╯"}},
	[FRAME_ASCII] = {"-", "|", {"+", "+", "+", "+"}},
};

void put_map_frame(const struct drawing *d, const struct map_item *item, const struct tile *s,
                   bool is_selected)
{
	bool is_cut = s->status.origin != ORIGIN_NONE;
	struct rect r = item->r;
	bool tells = d->labels && health_is_failing(s->danger) &&
	             (is_selected || s->danger > s->inside);
	enum text_style style = tells       ? label_style(s->danger) :
	                        is_selected ? STYLE_FOCUS :
	                                      STYLE_FRAME;
	const struct frame_glyphs *f = &frames[d->g->ascii   ? FRAME_ASCII
	                                       : is_selected ? FRAME_HEAVY
	                                       : is_cut      ? FRAME_DASHED
	                                                     : FRAME_PLAIN];
	int right = r.x + r.w - 1, bottom = r.y + r.h - 1;

	grid_fill(d->g, r.x, r.y, r.w, style, f->across);
	grid_fill(d->g, r.x, bottom, r.w, style, f->across);
	for (int y = r.y; y <= bottom; y++) {
		grid_put(d->g, r.x, y, 1, style, f->down);
		grid_put(d->g, right, y, 1, style, f->down);
	}
	for (int i = 0; i < 4; i++)
		grid_put(d->g, i % 2 ? right : r.x, i / 2 ? bottom : r.y, 1, style, f->corners[i]);
}

/* ---- names ---- */

void put_box_name(const struct ui *ui, struct pen *p, enum text_style style, const char *name,
                  bool is_selected)
{
	const char *sign = is_selected && ui->ascii ? ">" : " ";

	pen_putf(p, is_selected ? STYLE_CHOSEN : style, "%s%s%s", sign, name,
	         is_selected && ui->ascii ? "<" : " ");
}

const char *mark_sign(const struct ui *ui, place_id p)
{
	return ui_is_marked(ui, p) ? glyph(ui->ascii, GLYPH_MARKED) : "";
}

void put_only_children(const struct ui *ui, struct pen *p, place_id place)
{
	domain_id inner = map_is_shared(ui, place) ? place : map_box_content(ui, place);

	for (domain_id d = place + 1; d <= inner && d < ui->m->ndomains; d++) {
		if (text_cells(place_name(ui->m, d)) + 4 > pen_room(p))
			return;
		pen_putf(p, STYLE_FAINT, "%s %s ", glyph(ui->ascii, GLYPH_THEN), place_name(ui->m, d));
	}
}

void sb_add_partition(struct strbuf *sb, const struct map_item *item, const struct tile *s,
                      const struct ui *ui)
{
	struct domain_status status = s->status;
	place_id place = item->place,
	         inner = map_is_shared(ui, place) ? place : map_box_content(ui, place);
	int room = item->r.w - text_cells(place_name(ui->m, place)) - 9;

	/* only children share the box */
	while (status.mark == MARK_NONE && !*map_word_of_cut(&status) && place < inner)
		status = domain_status_of(ui, ++place);
	if (status.origin != ORIGIN_OWN && status.origin != ORIGIN_SHARED)
		return;
	const struct cut *cut = status.cut;
	if (cut && cut->other != NO_PLACE)
		sb_addf(sb, "CUT FROM %s",
		        place_name(ui->m, cut->place == place ? cut->other : cut->place));
	if (!sb->len || text_cells(sb_text(sb)) > room) {
		const char *word = domain_status_look(&status)->word;

		sb_clear(sb);
		sb_add(sb, text_cells(word) > room ? "CUT" : word);
	}
}

enum text_style body_style(const struct tile *s)
{
	return s->status.mark == MARK_KILLED ? STYLE_KILLED_BODY : STYLE_DRAINED_BODY;
}

bool is_weak_spot(const struct drawing *d, const struct tile *s)
{
	bool is_as_bad_as_frame = health_is_problem(s->danger) && s->frame &&
	                          s->danger == s->frame->danger;

	return d->labels && (health_is_failing(s->danger) || is_as_bad_as_frame);
}

enum text_style node_style(const struct drawing *d, const struct tile *s, bool has_replica)
{
	if (is_filled(s))
		return body_style(s);
	if (shows_replicas(d->ui))
		return has_replica ? STYLE_STRONG : STYLE_FAINT;
	return is_weak_spot(d, s) && health_is_failing(s->danger) ? label_style(s->danger) :
	                                                            STYLE_PLAIN;
}

/* ---- boxes that only count their domains ---- */

struct counts { uint32_t n, safe, pauses, known; };

static struct counts count_inside(const struct ui *ui, domain_id d)
{
	const struct model *m = ui->m;
	struct counts counts = {0};

	for (domain_id c = d + 1; c < m->domains[d].end; c = m->domains[c].end) {
		const struct forecast_total *total = known_total(ui, c, MARK_KILLED);
		const enum health danger = danger_of_place(ui, c);

		counts.n++;
		counts.known += total || !can_fail(ui, c);
		counts.safe += total && can_fail(ui, c) && !health_is_problem(danger) &&
		               !forecast_are_all_out(total);
		counts.pauses += danger == HEALTH_PAUSE;
	}
	return counts;
}

/* Adds how many can fail without damage. */
static void put_harmless(const struct drawing *d, struct pen *p, struct counts counts)
{
	if (!d->labels)
		return;
	if (counts.known < counts.n) {
		pen_putf(p, STYLE_FAINT, ": %s", glyph(d->g->ascii, GLYPH_PENDING));
	} else if (counts.safe == counts.n) {
		pen_put(p, STYLE_FAINT, ": " NO_OUTAGE);
	} else {
		if (counts.safe)
			pen_putf(p, STYLE_FAINT, ": %u can fail", counts.safe);
		if (counts.pauses)
			pen_putf(p, STYLE_FAINT, "%s%u pause%s", counts.safe ? ", " : ": ", counts.pauses,
			         counts.pauses == 1 ? "s" : "");
	}
}

bool has_weak_spot_inside(const struct ui *ui, place_id p)
{
	domain_id inner = map_box_content(ui, p);

	for (domain_id c = inner + 1; c < ui->m->domains[inner].end; c = ui->m->domains[c].end)
		if (health_is_failing(danger_of_place(ui, c)))
			return true;
	return false;
}

/*
 * Lists the children that are down, then those whose failure does damage, then "+2" for the rest.
 */
static void put_notable_children(const struct drawing *d, struct pen p, domain_id inner)
{
	const struct model *m = d->ui->m;
	uint32_t rest = 0;

	for (int down = 1; down >= 0; down--)
		for (domain_id c = inner + 1; c < m->domains[inner].end; c = m->domains[c].end) {
			struct domain_status status = domain_status_of(d->ui, c);
			enum health danger = danger_of_place(d->ui, c);
			bool is_down = status.mark != MARK_NONE;
			const char *name = map_short_name(m, c);

			if (is_down != (bool)down || (!is_down && !(d->labels && health_is_failing(danger))))
				continue;
			if (rest || text_cells(name) + (is_down ? 9 : 2) + 8 > pen_room(&p)) {
				rest++;
				continue;
			}
			if (is_down)
				pen_putf(&p, domain_status_look(&status)->style, " %s %s ", name,
				         domain_status_look(&status)->word);
			else
				pen_putf(&p, label_style(danger), "%s!", name);
			pen_skip(&p, 1);
		}
	if (rest)
		pen_putf(&p, STYLE_FAINT, "%u more", rest);
}

void put_child_counts(const struct drawing *d, const struct map_item *item)
{
	domain_id inner = map_box_content(d->ui, item->place);
	struct pen p = pen_at(d->g, item->r.x + 2, item->r.y + 1, item->r.w - 4);
	struct counts counts = count_inside(d->ui, inner);

	if (!counts.n)
		return;
	CLEANUP(sb_release) struct strbuf level = {0};
	sb_add_level_word(&level, d->ui->m, d->ui->m->domains[inner].level + 1, counts.n != 1);
	pen_putf(&p, STYLE_PLAIN, "%u %s", counts.n, sb_text(&level));
	if (!ui_is_narrow(d->ui)) {
		put_harmless(d, &p, counts);
		p = pen_at(d->g, item->r.x + 2, item->r.y + 2, item->r.w - 4);
	} else if (counts.known < counts.n || counts.safe + counts.pauses == counts.n) {
		put_harmless(d, &p, counts);
		return;
	} else {
		pen_put(&p, STYLE_PLAIN, ": ");
	}
	put_notable_children(d, p, inner);
}
