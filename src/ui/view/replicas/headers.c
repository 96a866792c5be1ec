/* headers - the names of the grid's columns and of the domains above them, and partitions. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"
#include "words/name_words.h"

domain_id header_above(const struct ui *ui, int band, uint32_t column)
{
	const struct replicas *v = REPLICAS(ui);
	const struct domain *all = ui->m->domains;
	domain_id own = v->columns.all.at[column], d = own;

	if (d == NO_DOMAIN || band == v->nbands - 1)
		return d;
	while (all[all[d].parent].level >= v->bands[band])
		d = all[d].parent;
	return d == own ? NO_DOMAIN : d;
}

bool grid_has_header(const struct ui *ui, place_id p)
{
	const struct replica_columns *c = &REPLICAS(ui)->columns;

	if (p >= ui->m->ndomains)
		return p != NO_PLACE;
	return c->all.len && domain_contains(ui->m, c->within, p) &&
	       domain_contains(ui->m, p, c->all.at[c->of[p].first]);
}

/* A header, and the columns of the screen below it. `w` includes the gap after them. */
struct header_span {
	domain_id d;
	uint32_t first, ncolumns;
	int x, w;
};
typedef VEC(struct header_span) header_spans;

/* Lists the headers of a band on the screen. Columns without one have the domain of their own. */
static void list_headers(const struct ui *ui, int band, header_spans *ret)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;

	for (uint32_t i = 0; i < l->columns.len; i++) {
		const uint32_t column = l->first_column + i;
		domain_id d = header_above(ui, band, column);

		if (d == NO_DOMAIN)
			d = v->columns.all.at[column];
		if (!i || ret->at[ret->len - 1].d != d)
			vec_push(ret, (struct header_span){.d = d, .first = column, .x = l->columns.at[i].x});
		ret->at[ret->len - 1].ncolumns++;
		ret->at[ret->len - 1].w += l->columns.at[i].w;
	}
}

/* ---- names ---- */

/*
 * Returns what the corner or the header above says already. A machine must be clear without that.
 */
static size_t shared_prefix_length(const struct model *m, domain_id d)
{
	return label_shared_start(m, d,
	                          domain_is_machine_or_part(m, d) ? ROOT : domain_written_parent(m, d));
}

void add_header_name(struct strbuf *sb, const struct ui *ui, domain_id d, enum header_form form)
{
	if (d == NO_DOMAIN) {
		sb_add(sb, form == HEADER_FULL ? "elsewhere" : "rest");
		return;
	}
	const char *name = place_label(ui->m, d) +
	                   (form == HEADER_FULL ? 0 : shared_prefix_length(ui->m, d));
	const char *part = form == HEADER_PART ? place_label_in(ui->m, d, FEWEST_WORDS, ui->ascii) :
	                                         name;

	sb_add(sb, text_cells(part) < text_cells(name) ? part : name);
}

int header_width(const struct ui *ui, domain_id d, enum header_form form)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	add_header_name(&name, ui, d, form);
	return text_cells(sb_text(&name));
}

/* ---- drawing ---- */

struct header_look { const char *sign; enum text_style style; bool is_down; };

static struct header_look look_of_header(const struct ui *ui, domain_id d, int band)
{
	const uint8_t *strains = REPLICAS(ui)->strains;

	if (d == NO_DOMAIN)
		return (struct header_look){"", STYLE_FAINT, false};
	const struct domain_status status = domain_status_of(ui, d);

	if (status.mark == MARK_KILLED)
		return (struct header_look){sign_of_replica(ui, REPLICA_FAILED), STYLE_KILLED, true};
	if (status.mark == MARK_DRAINED)
		return (struct header_look){sign_of_replica(ui, REPLICA_SHUT_DOWN), STYLE_DRAINED, true};
	if (status.cut && (status.origin != ORIGIN_ABOVE || band == 0))
		return (struct header_look){ui->ascii ? "/" : "⊘", STYLE_CUT, true};
	if (strains && strains[d])
		return (struct header_look){strain_signs[strains[d]], STYLE_AT_RISK, false};
	return (struct header_look){"", STYLE_STRONG, false};
}

static void put_bracket(struct grid *g, int x, int y, int cells)
{
	grid_fill(g, x, y, cells, STYLE_FRAME, g->ascii ? "-" : "─");
	grid_put(g, x, y, 1, STYLE_FRAME, g->ascii ? "+" : "╭");
	grid_put(g, x + cells - 1, y, 1, STYLE_FRAME, g->ascii ? "+" : "╮");
}

/* Returns whether a label shows all that a shorter one of the same name does. */
static bool extends_label(const char *label, const char *shorter, const char *dots)
{
	const char *cut = strstr(shorter, dots);

	if (!cut)
		return false;
	const char *tail = cut + strlen(dots);

	return !strncmp(label, shorter, (size_t)(cut - shorter)) && strlen(label) >= strlen(tail) &&
	       !strcmp(label + strlen(label) - strlen(tail), tail);
}

/*
 * Returns the widest cut of a name that still has the words that tell it apart, if those fit. It
 * leaves room for a sign if they do.
 */
static const char *cut_header_name(const struct ui *ui, const struct header_span *h, bool has_sign)
{
	const char *fewest = place_label_in(ui->m, h->d, FEWEST_WORDS, ui->ascii);
	const int room = larger(h->w - 1, 1);

	if (text_cells(fewest) > room)
		return place_label_in(ui->m, h->d, room, ui->ascii);
	for (int cells = room - has_sign; cells > text_cells(fewest); cells--) {
		const char *label = place_label_in(ui->m, h->d, cells, ui->ascii);

		if (extends_label(label, fewest, glyph(ui->ascii, GLYPH_PENDING)))
			return label;
	}
	return fewest;
}

/* Adds a cut name. If much of its room is blank, the start of the next word fills that. */
static void add_cut_header(struct strbuf *sb, const struct ui *ui, const struct header_span *h,
                           bool has_sign)
{
	enum { WORTH_FILLING = 3 }; /* cells */
	const char *label = cut_header_name(ui, h, has_sign), *name = place_label(ui->m, h->d);
	const char *cut = strstr(label, glyph(ui->ascii, GLYPH_PENDING));
	const int blank = h->w - 1 - has_sign - text_cells(label);

	if (!cut || cut == label || blank < WORTH_FILLING) {
		sb_add(sb, label);
		return;
	}
	sb_addn(sb, name, text_fit(name, text_cells(label) - text_cells(cut) + blank));
	sb_add(sb, cut);
}

/* Adds the name and its sign. A name that has to be cut takes the whole width. */
static void add_header_text(struct strbuf *sb, const struct ui *ui, const struct header_span *h,
                            enum header_form form, const char *sign)
{
	if (form == HEADER_PART || header_width(ui, h->d, form) >= h->w)
		form = HEADER_SHORT;
	if (h->d == NO_DOMAIN || header_width(ui, h->d, form) < h->w)
		add_header_name(sb, ui, h->d, form);
	else
		add_cut_header(sb, ui, h, *sign);
	const int cells = text_cells(sb_text(sb));

	/* the marks below it have to do if the sign would touch the next header */
	if (*sign && cells + 1 < h->w)
		sb_addf(sb, "%s%s", cells + 2 < h->w ? " " : "", sign);
}

/* Without colors, a dead header looks like a selected one, so signs show the cursor. */
static void put_cursor_around(struct grid *g, int x, int y, int cells, const struct header_span *h)
{
	grid_put(g, x - 1, y, 1, STYLE_FOCUS, glyph(g->ascii, GLYPH_SELECTED));
	if (g->ascii && x + cells < h->x + h->w)
		grid_put(g, x + cells, y, 1, STYLE_FOCUS, "<");
}

static enum header_form fullest_fitting_form(const struct ui *ui, const struct header_span *h)
{
	enum header_form form = HEADER_FULL;

	while (form < HEADER_SHORT && header_width(ui, h->d, form) >= h->w)
		form++;
	return form;
}

/* Returns whether it points at the target of actions. */
static bool put_header(const struct ui *ui, struct grid *g, const struct header_span *h, int band)
{
	const struct replicas *v = REPLICAS(ui);
	const struct header_look look = look_of_header(ui, h->d, band);
	const bool is_column = band == v->nbands - 1;
	const enum header_form form = is_column ? v->layout.plan.header_form :
	                                          fullest_fitting_form(ui, h);
	const bool is_selected = v->cursor.part == ON_HEADER && v->cursor.band == band &&
	                         v->cursor.column - h->first < h->ncolumns &&
	                         (v->is_picture || v->cursor.place == h->d);
	CLEANUP(sb_release) struct strbuf text = {0};
	int x = h->x, y = v->layout.r.y + band;

	add_header_text(&text, ui, h, form, look.sign);
	const int cells = text_cells(sb_text(&text));

	if (!is_column && cells + 3 <= h->w) {
		put_bracket(g, h->x, y, h->w - 1);
		x += (h->w - 1 - cells) / 2;
		if (cells + 5 <= h->w)
			grid_fill(g, x - 1, y, cells + 2, STYLE_PLAIN, " ");
	} else if (is_column && (look.is_down || (is_selected && !ui->ascii))) {
		grid_fill(g, x, y, h->w - 1, look.is_down ? look.style : STYLE_CHOSEN, " ");
	}
	grid_put(g, x, y, cells, is_selected && !look.is_down ? STYLE_CHOSEN : look.style,
	         sb_text(&text));
	const bool has_room = x > h->x || grid_is_blank(g, x - 1, y, 1); /* a neighbor's sign stays */
	const bool has_pointer = is_selected && (v->is_picture ? ui->ascii || look.is_down : has_room);

	if (has_pointer)
		put_cursor_around(g, x, y, cells, h);
	if (h->d != NO_DOMAIN && ui_is_marked(ui, h->d))
		grid_put(g, x - 1, y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_MARKED));
	if (is_selected) {
		g->cursor_x = least(x, g->w - 1);
		g->cursor_y = y;
	}
	return has_pointer;
}

/* Draws "rack-…" before the columns, if all of their names begin with it and leave it out. */
static void put_dropped_prefix(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	domain_id first = v->columns.all.at[l->first_column];
	CLEANUP(sb_release) struct strbuf prefix = {0};

	if (l->plan.header_form == HEADER_FULL || first == NO_DOMAIN)
		return;
	const char *name = place_label(ui->m, first);
	size_t len = shared_prefix_length(ui->m, first);

	if (header_width(ui, first, l->plan.header_form) != header_width(ui, first, HEADER_SHORT))
		return;

	for (uint32_t i = 1; i < l->columns.len; i++) {
		domain_id d = v->columns.all.at[l->first_column + i];

		if (d != NO_DOMAIN && (shared_prefix_length(ui->m, d) != len ||
		                       strncmp(place_label(ui->m, d), name, len) != 0))
			return;
	}
	sb_addn(&prefix, name, len);
	sb_add(&prefix, len ? glyph(ui->ascii, GLYPH_PENDING) : "");
	const int cells = text_cells(sb_text(&prefix));

	if (cells + 2 <= l->plan.names_w)
		grid_put(g, l->r.x + l->plan.names_w - cells - 2, l->lines_y - 1, cells, STYLE_FAINT,
		         sb_text(&prefix));
}

/* Names a selected domain that no header points at, above the names of the lines. */
static void put_selection_in_corner(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_fitted_place(&name, ui->m, REPLICAS(ui)->cursor.place, l->plan.names_w - 1, ui->ascii);
	grid_fill(g, l->r.x, l->r.y, l->plan.names_w - 1, STYLE_PLAIN, " ");
	grid_put(g, l->r.x - 1, l->r.y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_SELECTED));
	names_put(g, l->r.x, l->r.y, l->plan.names_w - 1, STYLE_CHOSEN, sb_text(&name));
	g->cursor_x = l->r.x;
	g->cursor_y = l->r.y;
}

void put_headers(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	bool is_shown = v->is_picture || (v->cursor.part != ON_HEADER && v->cursor.part != ON_MARKS);

	put_dropped_prefix(ui, g);
	for (int band = 0; band < v->nbands; band++) {
		CLEANUP(vec_release) header_spans headers = {0};

		list_headers(ui, band, &headers);
		VEC_EACH(h, &headers)
			if (band == v->nbands - 1 || header_above(ui, band, h->first) != NO_DOMAIN)
				is_shown |= put_header(ui, g, h, band);
	}
	if (!is_shown && v->cursor.place != NO_PLACE)
		put_selection_in_corner(ui, g);
}
