/* map_narrow_draw - draws the boxes of the map on narrow screens, with their labels and names. */
#include "ui/view/map/map_p.h"

#include <stdio.h>

#include "base/text.h"
#include "model/names.h"
#include "output/words/forecast_words.h"

/* ---- labels ---- */

/* Returns whether the nodes of the item have no labels of their own. */
static bool speaks_for_nodes(const struct drawing *d, const struct map_item *item)
{
	const struct map *map = MAP(d->ui);
	const struct map_item *inner = item + 1, *end = map->items.at + map->items.len;

	return item->look != MAP_BOX || inner == end || inner->look == MAP_ROW;
}

/* Adds the roles of the shown replicas in the order of their nodes: "leader, voter". */
static void add_roles(const struct ui *ui, struct strbuf *sb, domain_id d)
{
	uint32_t shard = shard_on_map(ui), next;
	const place_id *places = shard_places(ui->m, shard);

	for (place_id after = d; after < ui->m->domains[d].end; after = places[next] + 1) {
		next = shard_size(ui->m, shard);
		for (uint32_t i = 0; i < shard_size(ui->m, shard); i++)
			if (places[i] >= after && places[i] < ui->m->domains[d].end &&
			    (next == shard_size(ui->m, shard) || places[i] < places[next]))
				next = i;
		if (next == shard_size(ui->m, shard))
			return;
		sb_addf(sb, "%s%s", sb->len ? ", " : "", replica_role_name(ui, shard, next));
	}
}

/*
 * Adds the longest label that fits into `cells` columns: the forecast, or the replicas if the map
 * shows them. Returns its style.
 */
static enum text_style add_label(const struct drawing *d, const struct map_item *item,
                                 const struct tile *s, int cells, struct strbuf *sb)
{
	static const char loses_writes[] = "will lose writes";

	if (shows_replicas(d->ui)) {
		if (MAP(d->ui)->service != NO_SERVICE)
			sb_add_replica_counts(sb, d->ui, item->place);
		else if (speaks_for_nodes(d, item))
			add_roles(d->ui, sb, item->place);
		return is_filled(s) ? body_style(s) : STYLE_STRONG;
	}
	if (!d->labels || is_filled(s))
		return STYLE_FAINT;
	if (!s->total)
		sb_add(sb, glyph(d->ui->ascii, GLYPH_PENDING));
	else if (cells >= (int)sizeof(loses_writes) - 1 && is_losing_side(d->ui, item->place, s))
		sb_add(sb, loses_writes);
	else
		sb_add_failure_label_within(sb, d->ui->m, s->total, cells);
	return label_style(s->danger);
}

/*
 * Draws " text " at the right end of a border, with a piece of the border after it if there is
 * room. `p` ends before the corner. `after_name`: there already is a blank before it.
 */
static void put_in_border(struct pen *p, enum text_style style, const char *text, bool after_name)
{
	int room = pen_room(p), cells = least(text_cells(text), room - 2 + after_name);
	bool has_blank = !after_name || room > cells + 2;

	if (cells < 1)
		return;
	pen_skip(p, larger(0, room - cells - 2 - has_blank));
	if (has_blank)
		pen_put(p, style, " ");
	pen_left(p, cells, style, text);
	pen_put(p, style, " ");
}

/* ---- names ---- */

void sb_add_path_to(struct strbuf *sb, const struct ui *ui, domain_id d, int cells)
{
	domain_id above = ui->m->domains[d].parent;

	if (above == ROOT)
		return;
	cells -= text_cells(place_name(ui->m, above)) + 3;
	if (cells < 0)
		return;
	sb_add_path_to(sb, ui, above, cells);
	sb_addf(sb, "%s %s ", place_name(ui->m, above), glyph(ui->ascii, GLYPH_THEN));
}

static void add_title(const struct ui *ui, place_id p, int cells, struct strbuf *sb)
{
	int room = larger(1, cells - ui_is_marked(ui, p));
	CLEANUP(free_pointer) char *name = name_fit(place_name(ui->m, p), room, ui->ascii);

	sb_addf(sb, "%s%s", mark_sign(ui, p), name);
}

/* ---- domains that are up ---- */

/* Draws "side 2" in the border of an outermost box if there is a split brain. */
static void put_side(const struct drawing *d, const struct map_item *item, const struct tile *s,
                     struct pen *p, bool after_name)
{
	unsigned side = s->frame || !d->labels ? 0 : side_of_domain(d->ui, item->place);
	char text[24];

	snprintf(text, sizeof(text), "side %u", side);
	put_in_border(p, STYLE_STRONG, side ? text : "", after_name);
}

static void put_framed(const struct drawing *d, const struct map_item *item, const struct tile *s,
                       bool is_selected)
{
	struct rect r = item->r;
	CLEANUP(sb_release) struct strbuf title = {0}, cut = {0}, label = {0}, shortest = {0};
	struct pen top = pen_at(d->g, r.x + 2, r.y, r.w - 3);
	struct pen foot = pen_at(d->g, r.x + 1, r.y + r.h - 1, r.w - 2);
	enum text_style style;
	int room = pen_room(&top) - 2;
	bool is_entered = item->place == MAP(d->ui)->shown_domain;

	put_map_frame(d, item, s, is_selected);
	sb_add_partition(&cut, item, s, d->ui);
	if (item->label_above && !cut.len)
		add_label(d, item, s, 0, &shortest);
	if (shortest.len)
		room -= least(text_cells(sb_text(&shortest)), r.w / 2) + 1;
	if (is_entered)
		sb_add_path_to(&title, d->ui, item->place,
		               room - text_cells(place_name(d->ui->m, item->place)) - LONGEST_LABEL);
	add_title(d->ui, item->place, room - text_cells(sb_text(&title)), &title);
	sb_add(&title, map_close_sign(d->ui, item));
	put_box_name(d->ui, &top, STYLE_STRONG, sb_text(&title), is_selected);
	const char *mark = item->place < d->ui->m->ndomains ? mark_after_box(d->ui, item->place) : "";
	if (*mark && text_cells(mark) < pen_room(&top))
		pen_putf(&top, STYLE_PLAIN, "%s ", mark);
	if (cut.len && text_cells(sb_text(&cut)) < pen_room(&top)) {
		pen_putf(&top, STYLE_CUT, "%s ", sb_text(&cut));
		sb_clear(&cut);
	}
	if (item->label_above) {
		style = add_label(d, item, s, pen_room(&top) - 1, &label);
		/* directly after a partition, it would seem to belong to it */
		if (!s->status.cut || text_cells(sb_text(&label)) + 4 <= pen_room(&top)) {
			struct pen names = top;

			names.end -= text_cells(sb_text(&label)) + 2;
			if (!is_entered)
				put_only_children(d->ui, &names, item->place);
			top.x = names.x;
			put_in_border(&top, style, sb_text(&label), true);
		}
		put_side(d, item, s, &foot, false);
		return;
	}
	put_side(d, item, s, &top, true);
	style = add_label(d, item, s, pen_room(&foot) - 2, &label);
	put_in_border(&foot, cut.len ? STYLE_CUT : style, sb_text(cut.len ? &cut : &label), false);
}

static void put_filled(const struct drawing *d, const struct map_item *item, const struct tile *s,
                       bool is_selected)
{
	const struct status_look *look = domain_status_look(&s->status);
	bool has_word = !s->in_filled || s->status.origin == ORIGIN_OWN;
	enum text_style head = s->in_filled ? body_style(s) : look->style;
	struct rect r = item->r;
	struct pen p = pen_at(d->g, r.x, r.y, r.w);
	CLEANUP(sb_release) struct strbuf name = {0}, replicas = {0};
	int word = has_word ? text_cells(look->word) + 1 : 0, indent = is_framed(item) ? 2 : 0;

	for (int y = r.y; y < r.y + r.h; y++)
		grid_fill(d->g, r.x, y, r.w, y == r.y ? head : body_style(s), " ");
	add_title(d->ui, item->place, r.w - word - 2, &name);
	pen_skip(&p, least(indent, r.w - word - 2 - text_cells(sb_text(&name))));
	put_box_name(d->ui, &p, head, sb_text(&name), is_selected);
	if (item->look == MAP_LABELED)
		pen_skip(&p, least(r.x + item->name_cells + 3 - p.x, pen_room(&p) - word));
	else if (has_word && pen_room(&p) > word)
		pen_skip(&p, 1);
	if (has_word)
		pen_put(&p, look->style, look->word);
	if (!shows_replicas(d->ui) || !speaks_for_nodes(d, item))
		return;
	add_label(d, item, s, r.w - 4, &replicas);
	if (r.h > 1)
		p = pen_at(d->g, r.x + 2, r.y + r.h - 1, r.w - 3);
	else
		pen_skip(&p, 2);
	pen_put(&p, r.h > 1 ? body_style(s) : head, sb_text(&replicas));
}

/* ---- rows ---- */

/*
 * Draws " rack-1!  would turn 1 read-only", or only the name and "!" for a box without a frame. Its
 * replicas are always shown.
 */
static void put_name_row(const struct drawing *d, const struct map_item *item,
                         const struct tile *s, bool is_selected)
{
	bool has_label = item->look == MAP_LABELED,
		 is_harmful = d->labels && health_is_failing(s->danger);
	bool has_sign = has_label ? is_harmful : is_weak_spot(d, s);
	int cells = has_label ? item->name_cells : item->r.w - 3;
	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);
	CLEANUP(sb_release) struct strbuf title = {0}, cut = {0}, label = {0};
	/* without the name of the parent if the whole name doesn't fit */
	const char *whole = place_name(d->ui->m, item->place);
	const char *own = map_short_name(d->ui->m, item->place);
	bool is_cut = text_cells(whole) > cells && text_cells(own) <= cells;
	CLEANUP(free_pointer) char *name = name_fit(is_cut ? own : whole, cells, d->ui->ascii);

	sb_addf(&title, "%s%s%s%s", mark_sign(d->ui, item->place), name, map_close_sign(d->ui, item),
	        has_sign ? "!" : "");
	put_box_name(d->ui, &p, has_sign && is_harmful ? label_style(s->danger) : STYLE_STRONG,
	             sb_text(&title), is_selected);
	if (has_label)
		pen_skip(&p, larger(0, item->r.x + cells + 3 - p.x));
	sb_add_partition(&cut, item, s, d->ui);
	if (cut.len)
		pen_putf(&p, STYLE_CUT, "%s  ", sb_text(&cut));
	enum text_style style = add_label(d, item, s, pen_room(&p), &label);
	if (has_label || shows_replicas(d->ui))
		pen_put(&p, style, sb_text(&label));
}

/* Draws a node beside others, with a word if it failed or is cut off alone. */
static void put_node(const struct drawing *d, const struct map_item *item, const struct tile *s,
                     bool is_selected)
{
	bool is_own = is_filled(s) && (!s->in_filled || s->status.origin == ORIGIN_OWN);
	int before = ui_is_marked(d->ui, item->place) || (is_selected && d->ui->ascii);
	struct pen p = pen_at(d->g, item->r.x - before, item->r.y, item->r.w + 2 * before);
	CLEANUP(sb_release) struct strbuf replicas = {0}, full = {0};
	const char *mark = mark_sign(d->ui, item->place);
	const char *sign = is_weak_spot(d, s) ? "!" : is_own && d->ui->ascii ? "x" : "";
	CLEANUP(free_pointer) char *name = name_fit(map_short_name(d->ui->m, item->place),
	                                            larger(1, item->r.w - 1), d->ui->ascii);
	enum text_style style;

	if (shows_replicas(d->ui))
		sb_add_replicas(d->ui, &replicas, item->place);
	style = is_own ? domain_status_look(&s->status)->style : node_style(d, s, replicas.len > 0);
	if (!is_own && *map_close_sign(d->ui, item))
		sign = map_close_sign(d->ui, item);
	/* signs are in the gaps beside it */
	if (is_selected && d->ui->ascii)
		pen_putf(&p, STYLE_CHOSEN, ">%s<%s", name, sign);
	else
		pen_putf(&p, is_selected ? STYLE_CHOSEN : style, "%s%s%s", mark, name, sign);
	sb_add_map_fullness(&full, d->ui, item->place);
	pen_put(&p, STYLE_FAINT, sb_text(&full));
	const char *word = word_of_node(d->ui, item->place);
	if (*word && text_cells(word) + 1 <= pen_room(&p))
		pen_putf(&p, domain_status_look(&s->status)->style, " %s", word);
}

void put_narrow_item(const struct drawing *d, const struct map_item *item, const struct tile *s,
                     bool is_selected)
{
	struct map_item middle = *item; /* the text of a node or row with more cells for fingers */
	int before = item->look == MAP_ROW && item->r.h > 1;

	if (item->look == MAP_ROW || item->look == MAP_LABELED) {
		middle.r = (struct rect){item->r.x + before, item->r.y + item->r.h / 2,
		                         item->r.w - before, 1};
		item = &middle;
	}
	if (item->look == MAP_ROW)
		put_node(d, item, s, is_selected);
	else if (is_filled(s))
		put_filled(d, item, s, is_selected);
	else if (is_framed(item))
		put_framed(d, item, s, is_selected);
	else
		put_name_row(d, item, s, is_selected);
	if (item->look == MAP_COUNTED && !is_filled(s))
		put_child_counts(d, item);
}
