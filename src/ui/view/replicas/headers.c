/* headers - the names of the grid's columns, and of the domains above them. */
#include "ui/view/replicas/replicas_p.h"

#include <stdio.h>
#include <string.h>

static const char elsewhere[] = "elsewhere";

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

/* ---- names ---- */

static bool is_separator(char c)
{
	return c == '-' || c == '_' || c == '.' || c == ' ';
}

static size_t common_length(const char *a, const char *b, size_t most)
{
	size_t n = 0;

	while (n < most && a[n] && a[n] == b[n])
		n++;
	return n;
}

#define MOST_NEIGHBORS 200 /* a domain with more children drops only its own name from theirs */

/* Returns the length of the words that a name shares with all of its neighbors, or its parent. */
static size_t shared_prefix(const struct model *m, domain_id d)
{
	domain_id parent = m->domains[d].parent, other = parent + 1;
	const char *name = place_name(m, d);
	size_t shared = strlen(name) - 1, n = 0;

	for (; other < m->domains[parent].end && n < MOST_NEIGHBORS; other = m->domains[other].end) {
		shared = common_length(name, place_name(m, other), shared);
		n++;
	}
	if (n == 1 || n == MOST_NEIGHBORS)
		shared = common_length(name, place_name(m, parent), strlen(name) - 1);
	if (shared && shared + 1 < strlen(name) && is_separator(name[shared]) && n == 1)
		shared++;
	while (shared && !is_separator(name[shared - 1]))
		shared--;
	return shared;
}

/* Returns the bytes that the short form of a name leaves out, if that saves room. */
static size_t dropped_length(const struct ui *ui, domain_id d)
{
	size_t shared = shared_prefix(ui->m, d);

	return shared > (size_t)text_cells(glyph(ui->ascii, GLYPH_PENDING)) + 1 ? shared : 0;
}

static void add_header_name(struct strbuf *sb, const struct ui *ui, domain_id d,
                            enum header_form form)
{
	if (d == NO_DOMAIN) {
		sb_add(sb, elsewhere);
		return;
	}
	const char *name = place_name(ui->m, d), *dots = glyph(ui->ascii, GLYPH_PENDING);
	size_t dropped = form == HEADER_FULL ? 0 : dropped_length(ui, d);

	sb_addf(sb, "%s%s", ui_is_marked(ui, d) ? glyph(ui->ascii, GLYPH_MARKED) : "",
	        dropped ? dots : "");
	sb_add_clean(sb, name + dropped, strlen(name + dropped));
}

#define SHORT_NAME 7 /* cells of a name that always stays in one line */

/* Returns the bytes of the first of two lines: up to the separator that is nearest the middle. */
static size_t first_line_length(const char *name)
{
	int cells = text_cells(name), best_cells = cells;
	size_t best = strlen(name);

	if (cells <= SHORT_NAME)
		return best;
	for (size_t i = 1; name[i]; i++) {
		int rest = text_cells(name + i), longer = larger(rest, cells - rest);

		if (is_separator(name[i - 1]) && longer < best_cells) {
			best = i;
			best_cells = longer;
		}
	}
	return best;
}

int header_width(const struct ui *ui, domain_id d, enum header_form form)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	add_header_name(&name, ui, d, form);
	int cells = text_cells(sb_text(&name));
	int second = text_cells(sb_text(&name) + first_line_length(sb_text(&name)));

	return form == HEADER_TWO_LINES ? larger(second, cells - second) : cells;
}

/* ---- the state of a domain ---- */

static void add_longest_that_fits(struct strbuf *sb, const char *word, const char *brief, int room)
{
	sb_add(sb, text_cells(word) <= room ? word : brief);
}

/* The shortest form is "#1", because "s1" could be the name of a machine. */
static void add_side(struct strbuf *sb, unsigned side, int room)
{
	int digits = snprintf(NULL, 0, "%u", side);

	if (room >= text_cells("side ") + digits)
		sb_addf(sb, "side %u", side);
	else if (room >= text_cells("side") + digits)
		sb_addf(sb, "side%u", side);
	else
		sb_addf(sb, "#%u", side);
}

static const char *strain_of_header(const struct ui *ui, domain_id d)
{
	const struct replicas *v = REPLICAS(ui);
	bool is_slow = v->strains && v->strains[d] == STRAIN_SLOW;
	const char *own = mark_after_name(ui, d);

	return !*own && is_slow ? "SLOW" : own;
}

enum text_style add_header_status(struct strbuf *sb, const struct ui *ui, domain_id d, int room)
{
	if (d == NO_DOMAIN)
		return INK_FAINT;
	const uint16_t *sides = REPLICAS(ui)->sides;
	struct domain_status status = domain_status_of(ui, d);
	const struct status_look *look = domain_status_look(&status);

	if (status.mark != MARK_NONE) {
		add_longest_that_fits(sb, look->word, status.mark == MARK_KILLED ? "DEAD" : "OFF", room);
		return look->ink;
	}
	if (sides && sides[d])
		add_side(sb, sides[d], room);
	else if (sides)
		add_longest_that_fits(sb, "mixed", "mix", room);
	else if (status.cut)
		add_longest_that_fits(sb, look->word, "CUT", room);
	else
		sb_add(sb, strain_of_header(ui, d));
	if (status.cut)
		return INK_CUT;
	return sb->len && !sides ? INK_AT_RISK : INK_STRONG;
}

/* ---- drawing ---- */

/* A header, in the columns of the screen that it spans. */
struct header { domain_id d; struct rect r; bool is_column, is_selected; };

static void put_centered_text(struct grid *g, struct rect r, enum text_style ink, const char *text)
{
	int x = r.x + larger(r.w - text_cells(text), 0) / 2;

	names_put(g, x, r.y, r.x + r.w - x, ink, text);
}

static void put_bracket(struct grid *g, struct rect r)
{
	grid_fill(g, r.x, r.y, r.w, INK_FRAME, g->ascii ? "-" : "─");
	grid_put(g, r.x, r.y, 1, INK_FRAME, g->ascii ? "+" : "╭");
	grid_put(g, r.x + r.w - 1, r.y, 1, INK_FRAME, g->ascii ? "+" : "╮");
}

/* Draws a name with blanks beside it. In ASCII, a selected one is ">zone-a<". */
static void put_header_name(struct grid *g, const struct header *h, enum text_style ink,
                            const char *name)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	bool has_arrows = h->is_selected && g->ascii;
	struct rect r = h->r;

	if (text_cells(name) + 2 <= r.w) {
		sb_addf(&text, has_arrows ? ">%s<" : " %s ", name);
	} else if (has_arrows) { /* uses the gap before it */
		sb_addf(&text, ">%s", name);
		r = (struct rect){r.x - 1, r.y, r.w + 1, r.h};
	} else {
		sb_add(&text, name);
		if (h->is_selected)
			grid_fill(g, r.x, r.y, r.w, INK_CHOSEN, " ");
	}
	put_centered_text(g, r, h->is_selected ? INK_CHOSEN : ink, sb_text(&text));
	if (h->is_selected) {
		g->cursor_x = least(h->r.x, g->w - 1);
		g->cursor_y = h->r.y;
	}
}

static void put_header(const struct ui *ui, struct grid *g, struct header h)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	CLEANUP(sb_release) struct strbuf name = {0}, status = {0};
	enum text_style ink = add_header_status(&status, ui, h.d, h.r.w);
	bool is_filled = ink == INK_KILLED || ink == INK_DRAINED || ink == INK_CUT;
	bool fits_whole = !h.is_column && header_width(ui, h.d, HEADER_FULL) <= h.r.w;

	add_header_name(&name, ui, h.d, fits_whole ? HEADER_FULL : l->header_form);
	for (int i = 0; i < h.r.h && is_filled; i++)
		grid_fill(g, h.r.x, h.r.y + i, h.r.w, ink, " ");
	if (h.is_column && l->has_status_row)
		put_centered_text(g, (struct rect){h.r.x, h.r.y + h.r.h - 1, h.r.w, 1},
		                  ink == INK_STRONG ? INK_PLAIN : ink, sb_text(&status));
	else if (status.len && (h.is_column || is_filled) &&
	         text_cells(sb_text(&name)) + 1 + text_cells(sb_text(&status)) <= h.r.w)
		sb_addf(&name, " %s", sb_text(&status));
	if (!is_filled && (!h.is_column || l->has_brackets) &&
	    text_cells(sb_text(&name)) + 4 <= h.r.w)
		put_bracket(g, h.r);
	if (h.is_column && l->header_form == HEADER_TWO_LINES) {
		size_t len = first_line_length(sb_text(&name));

		put_centered_text(g, (struct rect){h.r.x, h.r.y + 1, h.r.w, 1},
		                  h.is_selected ? INK_CHOSEN : ink, sb_text(&name) + len);
		name.text[len] = '\0';
	}
	put_header_name(g, &h, ink, sb_text(&name));
}

static void put_band(const struct ui *ui, struct grid *g, int band)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	bool is_last = band == v->nbands - 1;
	int y = l->r.y + band;

	for (uint32_t i = 0, end; i < l->columns.len; i = end) {
		domain_id d = header_above(ui, band, l->first_column + i);

		for (end = i + 1; end < l->columns.len; end++)
			if (is_last || header_above(ui, band, l->first_column + end) != d)
				break;
		const struct shown_column *from = &l->columns.at[i], *to = &l->columns.at[end - 1];
		bool has_cursor = v->cursor.part == ON_HEADER && v->cursor.band == band &&
		                  v->cursor.column - (l->first_column + i) < end - i;

		if (d != NO_DOMAIN || is_last)
			put_header(ui, g, (struct header){
				.d = d, .is_column = is_last, .is_selected = has_cursor,
				.r = {from->x, y, to->x + to->w - 1 - from->x, is_last ? l->lines_y - y : 1}});
	}
}

/* Draws "us-east-…" before the columns, if all of their names begin with it and leave it out. */
static void put_dropped_prefix(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	domain_id first = v->columns.all.at[l->first_column];
	CLEANUP(sb_release) struct strbuf prefix = {0};

	if (l->header_form == HEADER_FULL || first == NO_DOMAIN)
		return;
	const char *name = place_name(ui->m, first);
	size_t len = dropped_length(ui, first);

	for (uint32_t i = 1; i < l->columns.len; i++) {
		domain_id d = v->columns.all.at[l->first_column + i];

		if (d != NO_DOMAIN &&
		    (dropped_length(ui, d) != len || strncmp(place_name(ui->m, d), name, len) != 0))
			return;
	}
	sb_add_clean(&prefix, name, len);
	if (len && text_cells(sb_text(&prefix)) + 2 <= l->names_w)
		sb_add(&prefix, glyph(ui->ascii, GLYPH_PENDING));
	if (text_cells(sb_text(&prefix)) <= l->names_w)
		grid_put(g, l->r.x, l->r.y + v->nbands - 1, l->names_w, INK_FAINT, sb_text(&prefix));
}

void put_headers(const struct ui *ui, struct grid *g)
{
	put_dropped_prefix(ui, g);
	for (int band = 0; band < REPLICAS(ui)->nbands; band++)
		put_band(ui, g, band);
}
