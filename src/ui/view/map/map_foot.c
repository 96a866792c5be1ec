/* map_foot - the rows below the boxes of the map: legend, shared domains, and partitions. */
#include "ui/view/map/map_p.h"

#include <stdlib.h>

#include "base/text.h"
#include "model/names.h"
#include "output/words/forecast_words.h"
#include "output/words/state_words.h"

/* ---- shared domains ---- */

#define MAX_MEMBERS 4

/* Adds the members, as in "a-rack-1, b-rack-1, 3 more". */
static void add_members(struct strbuf *sb, const struct model *m, place_id p, uint32_t most)
{
	const struct shared *shared = &m->shared[p - m->ndomains];

	for (uint32_t i = 0; i < shared->nmembers && i < most; i++)
		sb_addf(sb, "%s%s", i ? ", " : "", place_name(m, shared->members[i]));
	if (shared->nmembers > most)
		sb_addf(sb, "%s%u more", most ? ", " : "", shared->nmembers - most);
}

int map_shared_cells(const struct ui *ui, place_id p)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_place_and_kind(&text, ui->m, p);
	sb_add(&text, "  ");
	add_members(&text, ui->m, p, MAX_MEMBERS);
	/* columns of its label; a single shared domain gets a longer one */
	return text_cells(sb_text(&text)) + (ui->m->nshared == 1 ? 42 : 24);
}

static bool are_members_down(const struct ui *ui, place_id p)
{
	const struct shared *shared = &ui->m->shared[p - ui->m->ndomains];

	for (uint32_t i = 0; i < shared->nmembers; i++)
		if (domain_status_of(ui, shared->members[i]).mark == MARK_NONE)
			return false;
	return shared->nmembers && !shared->apart;
}

/*
 * Draws " feed-7  would stop 2 shards ", or " feed-7  DEAD " and its members. On a narrow screen,
 * the effect is more important than the members.
 */
static void put_narrow_shared(const struct drawing *d, const struct map_item *item,
                              const struct tile *s, bool is_selected)
{
	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);
	const struct status_look *look = domain_status_look(&s->status);
	CLEANUP(sb_release) struct strbuf title = {0}, label = {0}, members = {0};
	CLEANUP(free_pointer)
	char *name = name_fit(place_name(d->ui->m, item->place), item->r.w / 2, d->ui->ascii);
	uint32_t most = MAX_MEMBERS;

	sb_addf(&title, "%s%s", mark_sign(d->ui, item->place), name);
	put_box_name(d->ui, &p, is_filled(s) ? look->style : STYLE_STRONG, sb_text(&title),
	             is_selected);
	if (is_filled(s)) {
		pen_putf(&p, look->style, " %s ", look->word);
	} else if (d->labels && s->total && !are_members_down(d->ui, item->place)) {
		sb_add_failure_label_within(&label, d->ui->m, s->total, pen_room(&p) - 1);
		pen_putf(&p, label_style(s->danger), " %s", sb_text(&label));
	}
	do {
		sb_clear(&members);
		add_members(&members, d->ui->m, item->place, most);
	} while (text_cells(sb_text(&members)) + 2 > pen_room(&p) && --most > 0);
	if (most > 0)
		pen_putf(&p, STYLE_FAINT, "  %s", sb_text(&members));
}

int label_cells(const struct model *m, const struct forecast_total *total, int form)
{
	CLEANUP(sb_release) struct strbuf label = {0};

	sb_add_failure_label(&label, m, total, form);
	return text_cells(sb_text(&label));
}

void put_shared(const struct drawing *d, const struct map_item *item, const struct tile *s,
                bool is_selected)
{
	if (ui_is_narrow(d->ui)) {
		put_narrow_shared(d, item, s, is_selected);
		return;
	}

	struct pen p = pen_at(d->g, item->r.x, item->r.y, item->r.w);
	CLEANUP(sb_release) struct strbuf name = {0}, members = {0}, forecast = {0};
	uint32_t most = MAX_MEMBERS;
	bool has_label = d->labels && !is_filled(s) && s->total;

	sb_add(&name, mark_sign(d->ui, item->place));
	sb_add_place_and_kind(&name, d->ui->m, item->place);
	if (is_selected)
		put_box_name(d->ui, &p, STYLE_STRONG, sb_text(&name), true);
	else
		pen_put(&p, is_filled(s) ? STYLE_KILLED : STYLE_STRONG, sb_text(&name));
	if (is_filled(s))
		pen_putf(&p, domain_status_look(&s->status)->style, " %s ",
		         domain_status_look(&s->status)->word);
	int label = has_label ? label_cells(d->ui->m, s->total, LABEL_FORMS - 2) + 2 : 0;
	do {
		sb_clear(&members);
		add_members(&members, d->ui->m, item->place, most);
	} while (text_cells(sb_text(&members)) + 2 + label > pen_room(&p) && most-- > 0);
	pen_putf(&p, STYLE_FAINT, "  %s", sb_text(&members));
	if (!has_label || are_members_down(d->ui, item->place))
		return;
	sb_add_failure_label_within(&forecast, d->ui->m, s->total, pen_room(&p) - 2);
	pen_putf(&p, label_style(s->danger), "  %s", sb_text(&forecast));
}

/* minimum screen height for the row of partitions; frames show them, too */
#define MIN_H_FOR_CUTS 27

bool map_has_cuts(const struct ui *ui)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);

	for (size_t i = 0; i < n && ui->h >= MIN_H_FOR_CUTS; i++)
		if (cuts[i].other != NO_PLACE)
			return true;
	return false;
}

/* Draws "Cut      a from b, c from d". */
static void put_partitions(const struct ui *ui, struct pen p)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);
	const char *before = "";

	pen_left(&p, SHARED_X, STYLE_FAINT, "Cut");
	for (size_t i = 0; i < n; i++) {
		if (cuts[i].other == NO_PLACE)
			continue;
		pen_putf(&p, STYLE_PLAIN, "%s%s", before, place_name(ui->m, cuts[i].place));
		pen_putf(&p, STYLE_PLAIN, " from %s", place_name(ui->m, cuts[i].other));
		before = ", ";
	}
}

/* ---- legend ---- */

/* Returns whether the map has a sign "!". */
static bool has_weak_spot(const struct drawing *d)
{
	const struct map *map = MAP(d->ui);

	for (size_t i = 0; d->labels && i < map->items.len; i++) {
		const struct map_item *item = &map->items.at[i];
		const struct tile *s = &d->tiles[i];

		if (item->look == MAP_COUNTED && !is_filled(s) ? has_weak_spot_inside(d->ui, item->place) :
		    item->look == MAP_LABELED ? health_is_failing(s->danger) :
		    (item->look == MAP_ROW || item->look == MAP_NAME) && is_weak_spot(d, s))
			return true;
	}
	return false;
}

/* The legend is only there if it explains something on the map. */
static bool has_narrow_legend(const struct drawing *d)
{
	return d->ui->h >= SHORT_H &&
	       (MAP(d->ui)->service != NO_SERVICE || has_weak_spot(d) || map_has_close_sign(d->ui));
}

int map_count_changing_rows(const struct ui *ui)
{
	struct drawing d = find_status_of_boxes(ui, NULL);
	int rows = map_has_cuts(ui) + has_narrow_legend(&d);

	free(d.tiles);
	return rows;
}

/* Shortens the rest of the legend to make room for the sign of replicas that are too close. */
static void put_legend_with_close(const struct drawing *d, struct pen *p)
{
	if (has_weak_spot(d)) {
		pen_put(p, STYLE_STRONG, "!");
		pen_put(p, STYLE_FAINT, " weak spot  ");
	} else if (MAP(d->ui)->service != NO_SERVICE || uses_replica_letters(d->ui)) {
		put_replica_letters(d->ui, p);
	}
	put_close_legend(d->ui, p);
}

static void put_narrow_foot(const struct drawing *d, struct rect r)
{
	const struct map *map = MAP(d->ui);
	int y = map->foot_y, end = r.y + r.h;

	VEC_EACH(item, &map->items)
		if (map_is_shared(d->ui, item->place))
			y = item->r.y + 1;
	if (y > map->foot_y)
		grid_put(d->g, r.x, map->foot_y, SHARED_X - 1, STYLE_FAINT, "Shared");
	if (map_has_cuts(d->ui) && y < end)
		put_partitions(d->ui, pen_at(d->g, r.x, y++, r.w));
	if (!has_narrow_legend(d) || y >= end)
		return;
	struct pen p = pen_at(d->g, r.x, y, r.w);
	if (map_has_close_sign(d->ui)) {
		put_legend_with_close(d, &p);
		return;
	}
	if (map->service != NO_SERVICE) {
		put_replica_letters(d->ui, &p);
		return;
	}
	pen_put(&p, STYLE_STRONG, "!");
	pen_put(&p, STYLE_FAINT, "  weak spot: it alone does damage");
}

void put_map_foot(const struct drawing *d, struct rect r)
{
	const struct map *map = MAP(d->ui);
	struct pen p = pen_at(d->g, r.x, map->foot_y, r.w);

	if (ui_is_narrow(d->ui)) {
		put_narrow_foot(d, r);
		return;
	}
	if (map->legend_rows && map->service == NO_SERVICE && map_has_close_sign(d->ui)) {
		put_legend_with_close(d, &p);
	} else if (map->legend_rows && has_weak_spot(d)) {
		pen_left(&p, SHARED_X, STYLE_STRONG, "!");
		pen_put(&p, STYLE_FAINT, "weak spot: its failure alone already does damage");
	} else if (map->legend_rows && map->service != NO_SERVICE) {
		pen_put(&p, STYLE_STRONG, service_name(d->ui, map->service));
		pen_put(&p, STYLE_FAINT, "  replicas: ");
		put_replica_letters(d->ui, &p);
		if (map_has_close_sign(d->ui))
			put_close_legend(d->ui, &p);
	} else if (map->legend_rows && uses_replica_letters(d->ui)) {
		put_replica_letters(d->ui, &p);
	}
	if (d->ui->m->nshared)
		grid_put(d->g, r.x, map->foot_y + map->legend_rows, SHARED_X, STYLE_FAINT, "Shared");
	if (map_has_cuts(d->ui))
		put_partitions(d->ui,
		               pen_at(d->g, r.x, map->foot_y + map->legend_rows + (d->ui->m->nshared > 0),
		                      r.w));
}
