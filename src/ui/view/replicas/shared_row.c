/* shared_row - the row of the grid with the shared domains, such as power feeds. */
#include "base/text.h"
#include "output/words/state_words.h"
#include "ui/view/replicas/replicas_p.h"

enum { SHARED_GAP = 3, MORE_W = 9 /* cells of "+12 more" */ };

/* Adds "feed-7 (power)", and its state or what its failure would do. Returns the style of that. */
static enum text_style add_shared_entry(struct strbuf *name, struct strbuf *label,
                                        const struct ui *ui, place_id p)
{
	const struct domain_status status = domain_status_of(ui, p);
	const struct cached_forecast *f = forecast_of_place(ui, p);

	sb_add(name, ui_is_marked(ui, p) ? glyph(ui->ascii, GLYPH_MARKED) : "");
	sb_add_place_and_kind(name, ui->m, p);
	if (status.mark != MARK_NONE || status.cut) {
		sb_addf(label, " %s ", domain_status_look(&status)->word);
		return domain_status_look(&status)->style;
	}
	if (!f || !f->impacted.all.count[IMPACT_STOP]) {
		sb_add(label, mark_after_name(ui, p));
		return STYLE_AT_RISK;
	}
	sb_addf(label, "would stop %u", f->impacted.all.count[IMPACT_STOP]);
	return STYLE_STOPS;
}

static int width_of_entry(const struct ui *ui, place_id p)
{
	CLEANUP(sb_release) struct strbuf name = {0}, label = {0};

	add_shared_entry(&name, &label, ui, p);
	return text_cells(sb_text(&name)) + (label.len ? 1 + text_cells(sb_text(&label)) : 0) +
	       SHARED_GAP;
}

/* Returns the first shared domain that has failed or is shut down, or NO_PLACE. */
static place_id find_marked_shared(const struct ui *ui)
{
	for (place_id p = ui->m->ndomains; p < ui->m->ndomains + ui->m->nshared; p++)
		if (state_mark(ui->state, p) != MARK_NONE)
			return p;
	return NO_PLACE;
}

bool shows_shared_row(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);

	if (!v->is_picture)
		return ui->m->nshared > 0;
	return v->cursor.part == ON_SHARED || find_marked_shared(ui) != NO_PLACE;
}

/* Returns the shared domain that must be on the screen. */
static place_id find_wanted_shared(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);

	if (v->cursor.part == ON_SHARED)
		return v->cursor.place;
	return v->is_picture ? find_marked_shared(ui) : ui->m->ndomains;
}

/* The shared domains on the screen. The row scrolls so that the selected one is among them. */
struct shown_shared { place_id first, end; };

static struct shown_shared find_shown_shared(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	place_id first = ui->m->ndomains, all_end = first + ui->m->nshared;
	place_id selected = find_wanted_shared(ui);
	struct shown_shared shown = {selected, selected + 1};
	int room = v->layout.r.w - v->layout.plan.names_w - MORE_W - width_of_entry(ui, selected);

	while (shown.first > first && width_of_entry(ui, shown.first - 1) <= room)
		room -= width_of_entry(ui, --shown.first);
	while (shown.end < all_end && width_of_entry(ui, shown.end) <= room)
		room -= width_of_entry(ui, shown.end++);
	if (shown.first == first && shown.end + 1 == all_end &&
	    width_of_entry(ui, shown.end) <= room + MORE_W + SHARED_GAP)
		shown.end++;
	return shown;
}

static void put_shared_entry(const struct ui *ui, struct pen *pen, place_id p)
{
	const struct grid_cursor *cursor = &REPLICAS(ui)->cursor;
	bool is_selected = cursor->part == ON_SHARED && cursor->place == p;
	CLEANUP(sb_release) struct strbuf name = {0}, label = {0};
	enum text_style style = add_shared_entry(&name, &label, ui, p);

	if (is_selected) {
		pen->g->cursor_x = least(pen->x, pen->g->w - 1);
		pen->g->cursor_y = pen->y;
	}
	if (is_selected && ui->ascii)
		grid_put(pen->g, pen->x - 1, pen->y, 1, STYLE_CHOSEN, glyph(true, GLYPH_SELECTED));
	pen_put(pen, is_selected ? STYLE_CHOSEN : STYLE_STRONG, sb_text(&name));
	pen_skip(pen, label.len > 0);
	pen_put(pen, style, sb_text(&label));
	pen_skip(pen, SHARED_GAP);
}

void put_shared_row(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct pen pen = pen_at(g, l->r.x, l->shared_y, l->r.w);
	struct shown_shared shown = find_shown_shared(ui);

	pen_left(&pen, l->plan.names_w, STYLE_FAINT, "shared");
	for (place_id p = shown.first; p < shown.end; p++)
		put_shared_entry(ui, &pen, p);
	if (shown.end - shown.first < ui->m->nshared)
		pen_hint(&pen, "+%u more", ui->m->nshared - (shown.end - shown.first));
}

void list_shown_shared(const struct ui *ui, place_list *ret)
{
	if (REPLICAS(ui)->layout.shared_y < 0)
		return;
	const struct shown_shared shown = find_shown_shared(ui);

	for (place_id p = shown.first; p < shown.end; p++)
		vec_push(ret, p);
}

place_id shared_domain_at(const struct ui *ui, int x)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct shown_shared shown = find_shown_shared(ui);

	x -= l->r.x + l->plan.names_w;
	for (place_id p = shown.first; p < shown.end && x >= 0; p++) {
		x -= width_of_entry(ui, p);
		if (x < 0)
			return p;
	}
	return NO_PLACE;
}
