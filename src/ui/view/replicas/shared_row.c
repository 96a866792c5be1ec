/* shared_row - the rows of the grid with the shared domains, such as power feeds. */
#include "base/text.h"
#include "ui/view/replicas/replicas_p.h"
#include "words/state_words.h"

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
	if (!f || !f->counts.of[DAMAGE_STOPPED]) {
		sb_add(label, mark_after_name(ui, p));
		return STYLE_AT_RISK;
	}
	sb_addf(label, has_stopped_service(ui) ? "would stop %u more" : "would stop %u",
	        f->counts.of[DAMAGE_STOPPED]);
	return STYLE_AT_RISK;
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
	const place_id marked = find_marked_shared(ui);

	return marked != NO_PLACE ? marked : ui->m->ndomains;
}

int count_shared_rows(const struct ui *ui, int width)
{
	int rows = 1, x = 0;

	for (uint32_t i = 0; i < ui->m->nshared && rows < ui->h; i++) {
		CLEANUP(sb_release) struct strbuf entry = {0};

		sb_add_place_and_kind(&entry, ui->m, ui->m->ndomains + i);
		sb_addf(&entry, " would stop %u more", ui->m->nservices);
		if (x && x + text_cells(sb_text(&entry)) > width) {
			rows++;
			x = 0;
		}
		x += text_cells(sb_text(&entry)) + SHARED_GAP;
	}
	return rows;
}

struct shared_entry {
	place_id place;
	struct rect r;
};
typedef VEC(struct shared_entry) shared_entries;

/* Places the shared domains from `first` on that fit, and leaves the last `reserved` cells free. */
static void flow_shared(const struct ui *ui, place_id first, int reserved, shared_entries *ret)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int left = l->r.x + l->plan.names_w, last_y = l->shared_y + l->plan.shared_h - 1;
	struct rect r = {left, l->shared_y, 0, 1};

	vec_clear(ret);
	for (place_id p = first; p < ui->m->ndomains + ui->m->nshared; p++) {
		const int end = l->r.x + l->r.w + SHARED_GAP - (r.y == last_y ? reserved : 0);

		r.w = width_of_entry(ui, p);
		if (r.x > left && r.x + r.w > end)
			r = (struct rect){left, r.y + 1, r.w, 1};
		if (r.y > last_y)
			return;
		vec_push(ret, (struct shared_entry){p, r});
		r.x += r.w;
	}
}

/* Lists an entry after as many of those before it as fit. */
static void flow_shared_up_to(const struct ui *ui, place_id last, shared_entries *ret)
{
	place_id first = last;

	for (; first > ui->m->ndomains; first--) {
		flow_shared(ui, first - 1, MORE_W + SHARED_GAP, ret);
		if (first - 1 + ret->len <= last)
			break;
	}
	flow_shared(ui, first, MORE_W + SHARED_GAP, ret);
}

/* Lists the shared domains on the screen. They scroll so that the selected one is among them. */
static void find_shown_shared(const struct ui *ui, shared_entries *ret)
{
	const place_id wanted = find_wanted_shared(ui);
	place_id first = ui->m->ndomains;

	if (REPLICAS(ui)->layout.shared_y < 0)
		return;
	flow_shared(ui, first, 0, ret);
	if (ret->len == ui->m->nshared)
		return;
	flow_shared(ui, first, MORE_W + SHARED_GAP, ret);
	if (first + ret->len <= wanted)
		flow_shared_up_to(ui, wanted, ret);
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
	if (is_selected && (ui->ascii || !REPLICAS(ui)->is_picture))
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
	CLEANUP(vec_release) shared_entries shown = {0};

	find_shown_shared(ui, &shown);
	pen_put(&pen, STYLE_FAINT, "shared");
	VEC_EACH(entry, &shown) {
		pen = pen_at(g, entry->r.x, entry->r.y, l->r.x + l->r.w - entry->r.x);
		put_shared_entry(ui, &pen, entry->place);
	}
	if (shown.len < ui->m->nshared)
		pen_hint(&pen, "+%zu more", ui->m->nshared - shown.len);
}

void list_shown_shared(const struct ui *ui, place_list *ret)
{
	CLEANUP(vec_release) shared_entries shown = {0};

	find_shown_shared(ui, &shown);
	VEC_EACH(entry, &shown)
		vec_push(ret, entry->place);
}

place_id shared_domain_at(const struct ui *ui, int x, int y)
{
	CLEANUP(vec_release) shared_entries shown = {0};

	find_shown_shared(ui, &shown);
	VEC_EACH(entry, &shown)
		if (y == entry->r.y && x >= entry->r.x && x < entry->r.x + entry->r.w)
			return entry->place;
	return NO_PLACE;
}
