/*
 * map_draw - draws the map. Filled boxes have failed or are drained. Framed boxes are up, and a
 * label in the lower border says what their failure would do.
 */
#include "ui/view/map/map_p.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "model/names.h"
#include "output/words/forecast_words.h"
#include "output/words/name_words.h"

const struct map_item *map_selected(const struct ui *ui)
{
	const struct map *map = MAP(ui);

	return map->list.cur < map->items.len ? &map->items.at[map->list.cur] : NULL;
}

place_id map_place(const struct ui *ui)
{
	const struct map_item *at = map_selected(ui);

	if (MAP(ui)->select_next != NO_PLACE)
		return MAP(ui)->select_next;
	return at && at->look != MAP_HIDDEN ? at->place : NO_PLACE;
}

/* ---- labels ---- */

/*
 * Adds "would overload 4 brokers" if the failure does nothing worse. Then "no outage" would
 * be wrong.
 */
static void add_overload_label(struct strbuf *sb, const struct ui *ui, const struct map_item *item,
                               enum health danger)
{
	const uint32_t *overloads = ui->current.overloads_if_killed;
	uint32_t n = overloads && danger < HEALTH_OVERLOADED ? overloads[item->place] : 0;

	for (int form = 0; n && form < 3; form++) {
		sb_clear(sb);
		sb_add(sb, form == 0 ? "would overload" : form == 1 ? "overloads" : "overload");
		if (form < 2) {
			sb_addf(sb, " %" PRIu32 " ", n);
			sb_add_level_word(sb, ui->m, model_lowest_level(ui->m), n > 1);
		}
		if (text_cells(sb_text(sb)) + 4 <= item->r.w)
			return;
	}
}

/* Draws the forecast in the lower border, right-aligned. */
static void put_forecast_label(const struct drawing *d, const struct map_item *item,
                               const struct tile *s)
{
	CLEANUP(sb_release) struct strbuf label = {0};
	enum text_style style = label_style(s->danger);

	if (!d->labels)
		return;
	if (!s->total)
		sb_add(&label, glyph(d->g->ascii, GLYPH_PENDING));
	else if (item->r.w > 20 && is_losing_side(d->ui, item->place, s))
		sb_add(&label, "will lose writes");
	else
		add_overload_label(&label, d->ui, item, s->danger);
	if (!label.len) {
		/* only boxes without room for a longer label have the shortest one, without the number */
		int form = d->label_form[s->danger], longer = LABEL_FORMS - 2;
		bool fits = form > longer && label_cells(d->ui->m, s->total, longer) + 4 <= item->r.w;

		sb_add_failure_label(&label, d->ui->m, s->total, fits ? longer : form);
	}
	if (!label.len)
		return;
	int cells = least(text_cells(sb_text(&label)), item->r.w - 4);
	int right = item->r.x + item->r.w - (cells + 4 < item->r.w ? 2 : 1);
	struct pen p = pen_at(d->g, right - cells - 2, item->r.y + item->r.h - 1, cells + 2);
	pen_put(&p, style, " ");
	pen_left(&p, cells, style, sb_text(&label));
	pen_put(&p, style, " ");
}

/* If the name is too long, leaves out that of its parent. The caller frees the text. */
static struct row_name domains_name(const struct ui *ui, place_id place, int cells)
{
	const char *name = place_name(ui->m, place), *above = "";
	struct strbuf clean = {0};

	if (place < ui->m->ndomains && ui->m->domains[place].parent != ROOT)
		above = place_name(ui->m, ui->m->domains[place].parent);
	size_t said = strlen(above);
	if (text_cells(name) > cells && said && !strncmp(name, above, said) && name[said]) {
		sb_add(&clean, glyph(ui->ascii, GLYPH_PENDING));
		name += said + (name[said + 1] && strchr("-_.", name[said]) != NULL);
	}
	sb_add_clean(&clean, name, strlen(name));
	return (struct row_name){clean.text, cells};
}

/* ---- domains that are up ---- */

/* Adds the name of a box. The entered domain has its full path. */
static void add_box_title(struct strbuf *sb, const struct ui *ui, const struct map_item *item,
                          int cells)
{
	const char *close = map_close_sign(ui, item);

	cells -= text_cells(close);
	sb_add(sb, mark_sign(ui, item->place));
	if (item->place == MAP(ui)->shown_domain && item->place != ROOT) {
		sb_add_path_to(sb, ui, item->place, INT32_MAX);
		sb_add(sb, place_name(ui->m, item->place));
	} else {
		struct row_name name = domains_name(ui, item->place, cells > 0 ? cells : 1);

		names_fit(&name, 1, ui->ascii);
		sb_add(sb, name.text);
		free(name.text);
	}
	sb_add(sb, close);
}

static void put_box_title(const struct drawing *d, const struct map_item *item,
                          const struct tile *s, bool is_selected)
{
	CLEANUP(sb_release) struct strbuf cut = {0}, title = {0};

	sb_add_partition(&cut, item, s, d->ui);
	int word = cut.len ? text_cells(sb_text(&cut)) + 3 : 0;
	struct pen p = pen_at(d->g, item->r.x + 2, item->r.y, item->r.w - 4 - word);
	bool tight = word && text_cells(place_name(d->ui->m, item->place)) + 2 > pen_room(&p);
	if (item->r.w < 8 || tight) /* the name comes before the line around it */
		p = pen_at(d->g, item->r.x + 1, item->r.y, item->r.w - 2 - (tight ? word - 2 : 0));
	add_box_title(&title, d->ui, item, pen_room(&p) - 2);
	put_box_name(d->ui, &p, STYLE_STRONG, sb_text(&title), is_selected);
	const char *mark = mark_after_name(d->ui, item->place);
	if (*mark && pen_room(&p) > text_cells(mark))
		pen_putf(&p, STYLE_PLAIN, "%s ", mark);
	put_only_children(d->ui, &p, item->place);
	if (cut.len && item->r.w > word + 2) {
		p = pen_at(d->g, item->r.x + item->r.w - 1 - word + 2 * tight, item->r.y, word);
		pen_putf(&p, STYLE_CUT, tight ? "%s" : " %s ", sb_text(&cut));
	}
}

/* ---- boxes that failed or are drained ---- */

/* Returns "SHUT DOWN", or "OFF" if there is no room for it beside the name. */
static const char *word_beside(const struct tile *s, const char *name, int cells)
{
	const char *word = domain_status_look(&s->status)->word;
	bool fits = text_cells(name) + 1 + text_cells(word) <= cells;

	return !fits && s->status.mark == MARK_DRAINED ? "OFF" : word;
}

static void put_filled(const struct drawing *d, const struct map_item *item, const struct tile *s,
                       bool is_selected)
{
	const struct status_look *look = domain_status_look(&s->status);
	bool own = s->status.origin == ORIGIN_OWN, inside = s->in_filled;
	enum text_style head = inside ? body_style(s) : look->style;
	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);
	CLEANUP(sb_release) struct strbuf name = {0};
	const char *text = word_beside(s, place_name(d->ui->m, item->place), item->r.w - 2);
	int word = inside && !own ? 0 : text_cells(text);

	for (int y = item->r.y; y < item->r.y + item->r.h; y++)
		grid_fill(d->g, item->r.x, y, item->r.w, y == item->r.y ? head : body_style(s), " ");
	/* only names that don't need the column are indented */
	int indent = text_cells(place_name(d->ui->m, item->place)) != item->r.w - word - 2;
	pen_skip(&p, indent);
	add_box_title(&name, d->ui, item, item->r.w - word - 2 - indent);
	put_box_name(d->ui, &p, head, sb_text(&name), is_selected);
	if (word && pen_room(&p) >= word) /* with a blank after it, unless the name needs the room */
		pen_right(&p, pen_room(&p) - (pen_room(&p) > word), look->style, text);
}

static void put_box(const struct drawing *d, const struct map_item *item, const struct tile *s,
                    bool is_selected)
{
	put_map_frame(d, item, s, is_selected);
	put_box_title(d, item, s, is_selected);
	if (shows_replicas(d->ui)) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct pen p = pen_at(d->g, item->r.x + 2, item->r.y + item->r.h - 1, item->r.w - 4);

		if (MAP(d->ui)->service != NO_SERVICE)
			sb_add_replica_counts(&text, d->ui, item->place);
		else
			sb_add_own_replicas(d->ui, &text, item->place);
		if (text.len)
			pen_putf(&p, STYLE_STRONG, " %s ", sb_text(&text));
	}
	put_forecast_label(d, item, s);
	if (item->look == MAP_COUNTED)
		put_child_counts(d, item);
}

/* ---- nodes, and boxes without a frame ---- */

/* Lists the services on a node: "catalogue, orders, 2 more". */
static void put_node_services(const struct ui *ui, struct pen *p, domain_id d)
{
	const struct shards_on *on = model_shards_on(ui->m);
	uint32_t last = NO_SERVICE, n = 0, shown = 0;
	char rest[16];

	for (uint32_t k = on->first[d]; k < on->first[d + 1]; k++) {
		uint32_t service = model_service_of(ui->m, on->shards[k]);

		if (service_is_part(&ui->m->services[service]))
			service = service_owner(ui->m, service);
		if (service == last)
			continue;
		last = service;
		const char *name = service_name(ui, service);
		if (shown == n && text_cells(name) + 10 <= pen_room(p)) {
			pen_putf(p, STYLE_FAINT, "%s%s", n ? ", " : "", name);
			shown++;
		}
		n++;
	}
	if (n > shown)
		pen_putf(p, STYLE_FAINT, "%s%s more", shown ? ", " : "", short_number(n - shown, rest));
	else if (!n)
		pen_put(p, STYLE_FAINT, glyph(ui->ascii, GLYPH_NOTHING));
}

/* Draws the name of a node with the sign after it. Returns the pen after them. */
static struct pen put_node_name(const struct drawing *d, const struct map_item *item,
                                const char *name, const char *sign, enum text_style style)
{
	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);

	if (style != STYLE_CHOSEN || !d->ui->ascii) {
		pen_putf(&p, style, "%s%s", name, sign);
		return p;
	}
	if (text_cells(name) + 2 > item->r.w) /* covers the gaps beside it */
		p = pen_at(d->g, item->r.x - 1, item->r.y, item->r.w + 2);
	pen_putf(&p, style, ">%s<%s", name, sign);
	return p;
}

static void put_node(const struct drawing *d, const struct map_item *item, const struct tile *s,
                     bool is_selected)
{
	CLEANUP(sb_release) struct strbuf name = {0}, replicas = {0}, full = {0};
	bool own = is_filled(s) && (!s->in_filled || s->status.origin == ORIGIN_OWN);
	const char *mark = is_filled(s) ? "" : mark_after_name(d->ui, item->place);
	char sign[8];
	const char *cut = map_word_of_cut(&s->status);

	snprintf(sign, sizeof(sign), "%s%s", own ? "" : map_close_sign(d->ui, item),
	         is_weak_spot(d, s) ? "!" : "");
	if (shows_replicas(d->ui))
		sb_add_replicas(d->ui, &replicas, item->place);
	const char *short_name = map_short_name(d->ui->m, item->place);
	int cells = item->r.w - (MAP(d->ui)->form == FORM_ROWS); /* rows have no gap between them */
	const char *word = own ? word_beside(s, short_name, cells) : "";
	int room = own ? cells - text_cells(word) - 1 : UI_MAX_W;
	/* the word matters more than the name */
	bool is_named = room >= 3 || text_cells(short_name) <= room;
	CLEANUP(free_pointer) char *fitted = name_fit(short_name, larger(room, 1), d->ui->ascii);

	sb_addf(&name, "%s%s", mark_sign(d->ui, item->place), is_named ? fitted : word);
	enum text_style style =
		own ? domain_status_look(&s->status)->style : node_style(d, s, replicas.len > 0);
	struct pen p = put_node_name(d, item, sb_text(&name), sign, is_selected ? STYLE_CHOSEN : style);
	const char *gap = uses_replica_letters(d->ui) ? " " : "  ";
	int kept = replicas.len ? text_cells(gap) + text_cells(sb_text(&replicas)) : 0;
	int spare = pen_room(&p) - text_cells(mark) - kept;

	if (*mark && spare >= !*sign) /* the sign can take the place of the blank */
		pen_putf(&p, STYLE_PLAIN, "%s%s", spare ? " " : "", mark);
	if (*cut && pen_room(&p) > text_cells(cut) + kept)
		pen_putf(&p, STYLE_CUT, " %s", cut);
	sb_add_map_fullness(&full, d->ui, item->place);
	if (!is_filled(s))
		pen_put(&p, STYLE_PLAIN, sb_text(&full));
	if (own && is_named)
		pen_putf(&p, style, " %s", word);
	if (replicas.len)
		pen_putf(&p, is_filled(s) ? style : STYLE_STRONG, "%s%s", gap, sb_text(&replicas));
	else if (MAP(d->ui)->form == FORM_SERVICES && !shows_replicas(d->ui) && !is_filled(s)) {
		pen_skip(&p, *sign ? 1 : 2);
		put_node_services(d->ui, &p, item->place);
	}
}

/* Draws "+37 racks" for domains that don't fit. */
static void put_hidden_count(const struct drawing *d, const struct map_item *item,
                             const struct tile *s, bool is_selected)
{
	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);
	CLEANUP(sb_release) struct strbuf text = {0};
	char n[16];

	(void)s;
	if (map_is_shared(d->ui, item->place)) {
		sb_addf(&text, "%s more", short_number(item->nhidden, n));
	} else {
		sb_addf(&text, "+%s ", short_number(item->nhidden, n));
		sb_add_place_level(&text, d->ui->m, item->place, item->nhidden != 1);
	}
	pen_put(&p, is_selected ? STYLE_CHOSEN : STYLE_FAINT, sb_text(&text));
}

/* Draws "side 2" in an outermost box, in the lowest row with enough room at its right end. */
static void put_partition_side(const struct drawing *d, const struct map_item *item,
                               const struct tile *s)
{
	unsigned side = s->frame || !is_framed(item) ? 0 : side_of_domain(d->ui, item->place);
	char text[24];
	int cells = snprintf(text, sizeof(text), "side %u", side);
	int x = item->r.x + item->r.w - cells - 2;

	for (int y = item->r.y + item->r.h - 2; side && x > item->r.x + 1 && y > item->r.y; y--)
		if (grid_is_blank(d->g, x - 1, y, cells + 2)) {
			grid_put(d->g, x, y, cells, STYLE_STRONG, text);
			return;
		}
}

void map_draw(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	static void (*const puts[])(const struct drawing *, const struct map_item *,
	                            const struct tile *, bool) = {
		[MAP_BOX] = put_box, [MAP_NAME] = put_node, [MAP_COUNTED] = put_box,
		[MAP_ROW] = put_node, [MAP_HIDDEN] = put_hidden_count, [MAP_SHARED] = put_shared,
	};
	const struct map *map = MAP(ui);
	struct drawing d = find_status_of_boxes(ui, g);
	bool is_narrow = ui_is_narrow(ui);

	for (size_t i = 0; i < map->items.len; i++) {
		const struct tile *s = &d.tiles[i];
		int *form = &d.label_form[s->danger];

		while (is_framed(&map->items.at[i]) && s->total && !is_filled(s) &&
		       *form < LABEL_FORMS - 1 &&
		       label_cells(d.ui->m, s->total, *form) + 4 > map->items.at[i].r.w)
			++*form;
	}
	for (size_t i = 0; i < map->items.len; i++) {
		const struct map_item *item = &map->items.at[i];
		const struct tile *s = &d.tiles[i];
		bool is_selected = i == map->list.cur;

		if (is_narrow && item->look < MAP_HIDDEN)
			put_narrow_item(&d, item, s, is_selected);
		else if (item->look < MAP_ROW && is_filled(s))
			put_filled(&d, item, s, is_selected);
		else
			puts[item->look](&d, item, s, is_selected);
	}
	for (size_t i = 0; i < map->items.len && d.labels && !is_narrow; i++)
		put_partition_side(&d, &map->items.at[i], &d.tiles[i]);
	put_map_foot(&d, r);
	free(d.tiles);
	if (!map->items.len)
		grid_put(g, r.x, r.y, r.w, STYLE_FAINT, "The file has no domains.");
	if (focused && map_selected(ui)) {
		g->cursor_x = map_selected(ui)->r.x;
		g->cursor_y = map_selected(ui)->r.y;
	}
}
