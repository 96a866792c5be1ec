/*
 * domains_view - the tree of domains and the shared domains below it: their current state, and what
 * their failure would do.
 */
#include <string.h>

#include "base/ascii.h"
#include "ui/view/view_p.h"
#include "words/name_words.h"
#include "words/unit_words.h"

#define SECTION NO_PLACE /* the heading row between the tree and the shared domains */

struct domain_tree {
	struct list list;
	VEC(place_id) rows;
	uint8_t *open;     /* [domain] whether its children are shown */
	bool folded;       /* the user has folded or unfolded something */
	int names_w;       /* cells of the longest name, with its indent and signs */
};
#define TREE(of) VIEW_STATE(of, struct domain_tree, VIEW_DOMAINS)

/* ---- rows ---- */

static place_id selected_domain(const struct ui *ui)
{
	const struct domain_tree *t = TREE(ui);

	return t->list.cur < t->rows.len ? t->rows.at[t->list.cur] : NO_PLACE;
}

static void rebuild_rows(struct ui *ui)
{
	struct domain_tree *t = TREE(ui);
	const struct model *m = ui->m;
	place_id at = selected_domain(ui);
	size_t cur = t->list.cur;

	vec_clear(&t->rows);
	for (domain_id d = 1; d < m->ndomains; d = t->open[d] ? d + 1 : m->domains[d].end) {
		if (domain_contains(m, d, at))
			cur = t->rows.len;
		vec_push(&t->rows, d);
	}
	if (m->nshared)
		vec_push(&t->rows, SECTION);
	for (uint32_t i = 0; i < m->nshared; i++) {
		if (at == m->ndomains + i)
			cur = t->rows.len;
		vec_push(&t->rows, m->ndomains + i);
	}
	t->list.n = t->rows.len;
	list_go(&t->list, cur);
}

/*
 * Opens as many complete levels as fit on the screen. The first level and the selected domain are
 * always shown.
 */
void domains_fit(struct ui *ui)
{
	if (TREE(ui)->folded)
		return;
	const struct model *m = ui->m;
	struct layout l = layout_for_domains(ui, VIEW_DOMAINS);
	int64_t rows = (l.panel[VIEW_DOMAINS].h - 1) / (ui_is_narrow(ui) ? 2 : 1),
	        shown = (m->nshared ? m->nshared + 1 : 0) + (m->nlevels ? m->level_count[1] : 0);
	place_id at = selected_domain(ui);
	unsigned level = 1;

	while (level < m->nlevels && shown + m->level_count[level + 1] <= rows)
		shown += m->level_count[++level];
	for (domain_id d = 1; d < m->ndomains; d++)
		TREE(ui)->open[d] = m->domains[d].level < level;
	for (domain_id d = at; at < m->ndomains && d != ROOT; d = m->domains[d].parent)
		TREE(ui)->open[m->domains[d].parent] = 1;
	rebuild_rows(ui);
}

/* Returns the cells of a name: first of domains without the root, then of shared ones and kinds. */
static int width_of_domain_name(const struct ui *ui, uint32_t i)
{
	const struct model *m = ui->m;
	place_id p = i + 1;
	int name = text_cells(place_name(m, p));

	return p < m->ndomains ? name + 2 * m->domains[p].level :
	       name + 4 + text_cells(str_text(m->strings, m->shared[p - m->ndomains].kind));
}

static void init_tree(struct ui *ui)
{
	TREE(ui)->names_w =
		longest_name(ui, ui->m->ndomains - 1 + ui->m->nshared, width_of_domain_name);
	TREE(ui)->open = xcalloc(ui->m->ndomains, 1);
	domains_fit(ui);
}

/* Unfolds the ancestors of a place and selects it. */
static void reveal_domain(struct ui *ui, place_id p)
{
	struct domain_tree *t = TREE(ui);

	for (domain_id d = p; p < ui->m->ndomains && d != ROOT; d = ui->m->domains[d].parent)
		if (d != p && !t->open[d])
			t->open[d] = t->folded = true;
	rebuild_rows(ui);
	for (size_t i = 0; i < t->rows.len; i++)
		if (t->rows.at[i] == p)
			list_go(&t->list, i);
}

/* ---- columns ---- */

enum { MARKER = 2, STATUS_W = 15, BAR_W = 18, GAP = 2, MIN_DAMAGE_W = 40 };

/*
 * `names`: width of the names; the others: where the column starts, after the marker. `bar` is 0
 * without room for it.
 */
struct tree_columns { int names, status, bar, damage; };

static struct tree_columns lay_out_tree_columns(const struct ui *ui, int w)
{
	int names = least(TREE(ui)->names_w + 2, w - MARKER - STATUS_W);
	struct tree_columns c = {.names = larger(least(names, larger(w / 3, 24)), 20)};

	c.status = c.names + GAP;
	c.damage = c.status + STATUS_W;
	if (c.damage + BAR_W + GAP + MIN_DAMAGE_W <= w - MARKER) {
		c.bar = c.damage; /* only if enough is left for the text */
		c.damage += BAR_W + GAP;
	}
	return c;
}

static void draw_tree_title(const struct ui *ui, struct pen *p)
{
	struct tree_columns c = lay_out_tree_columns(ui, pen_room(p));
	int x = p->x + MARKER, room = p->end - x;
	struct pen name = pen_at(p->g, x, p->y, c.names);
	struct pen hurt = pen_at(p->g, x + c.bar, p->y, room - c.bar);

	if (ui_is_narrow(ui)) {
		grid_put(p->g, p->x + 1, p->y, pen_room(p) - 1, INK_FAINT, question_about_boxes(ui));
		return;
	}
	for (uint8_t level = 1; level <= ui->m->nlevels && level <= 3; level++) {
		CLEANUP(sb_release) struct strbuf word = {0};

		sb_add_level_word(&word, ui->m, level, false);
		if (level == 1 && word.len)
			*word.text = ascii_upper(*word.text);
		if (text_cells(sb_text(&word)) + 2 > pen_room(&name))
			break;
		pen_putf(&name, INK_FAINT, "%s%s", level > 1 ? ", " : "", sb_text(&word));
	}
	grid_put(p->g, x + c.status, p->y, room - c.status, INK_FAINT, "Now");
	if (c.bar)
		pen_putf(&hurt, INK_FAINT, "%s hurt, of %u", shard_heading(ui->m, true),
		         count_shown_shards(ui->m));
	grid_put(p->g, x + c.damage, p->y, room - c.damage, INK_FAINT,
	         anything_is_down(ui) ? "If it fails too" : "If it fails");
	ui_link_command(ui, p->g, x + c.damage, p->y, room - c.damage, "hurts");
}

/* ---- cells ---- */

/* Counts the outermost domains inside a place that are down with this mark. */
static uint32_t count_failed_within(const struct ui *ui, place_id p, enum mark mark)
{
	const struct domain *all = ui->m->domains;
	uint32_t n = 0;

	for (domain_id d = p + 1; !all_is_up(ui) && p < ui->m->ndomains && d < all[p].end; d++)
		n += mark_of_gone(state_gone(ui->state, d)) == mark &&
		     mark_of_gone(state_gone(ui->state, all[d].parent)) != mark;
	return n;
}

/*
 * Draws "up", or with the first problem of the domain or inside it: "up, 2 DEAD", "up, SLOW". What
 * is inside a slow domain is slow, too.
 */
static void put_up_status(const struct ui *ui, struct pen *p, place_id place)
{
	const char *mark = mark_after_name(ui, place);
	size_t ncuts, nslow;
	const struct cut *cuts = state_cuts(ui->state, &ncuts);
	const struct slow_mark *slow = state_slow_marks(ui->state, &nslow);
	uint32_t cuts_within = 0, slow_within = 0;
	char n[16];

	for (domain_id d = place; !*mark && d < ui->m->ndomains && ui->m->domains[d].parent != ROOT;) {
		d = ui->m->domains[d].parent;
		mark = strcmp(mark_after_name(ui, d), "SLOW") ? "" : "SLOW";
	}
	for (size_t i = 0; place < ui->m->ndomains && i < ncuts; i++)
		cuts_within += domain_contains(ui->m, place, cuts[i].place) ||
		               domain_contains(ui->m, place, cuts[i].other);
	for (size_t i = 0; !*mark && place < ui->m->ndomains && i < nslow; i++)
		slow_within += domain_contains(ui->m, place, slow[i].place);
	const struct { const char *word; uint32_t n; } found[] = {
		{"DEAD", count_failed_within(ui, place, MARK_KILLED)},
		{"OFF", count_failed_within(ui, place, MARK_DRAINED)},
		{"CUT", cuts_within},
		{"SLOW", slow_within},
	};

	pen_put(p, INK_FAINT, "up");
	for (size_t i = 0; i < COUNT_OF(found); i++)
		if (found[i].n) {
			pen_putf(p, INK_PLAIN, ", %s %s", short_number(found[i].n, n), found[i].word);
			return;
		}
	if (*mark)
		pen_putf(p, INK_PLAIN, ", %s", mark);
}

/* Returns the indent of a name. Long names at deep levels get less. */
static int name_indent(const struct ui *ui, place_id place, int cells)
{
	int indent = place < ui->m->ndomains ? 2 * (ui->m->domains[place].level - 1) : 0;
	int room = cells - 2 - least(text_cells(place_name(ui->m, place)), cells * 2 / 3);

	return larger(0, least(indent, room));
}

static bool can_open(const struct ui *ui, place_id p)
{
	return p < ui->m->ndomains && has_children(ui->m, p);
}

static void put_domain_name(const struct ui *ui, struct pen p, place_id place, const char *name)
{
	bool marked = ui_is_marked(ui, place), shared = place >= ui->m->ndomains;
	enum glyph fold = !shared && TREE(ui)->open[place] ? GLYPH_UNFOLDED : GLYPH_FOLDED;
	const char *kind =
		shared ? str_text(ui->m->strings, ui->m->shared[place - ui->m->ndomains].kind) : "";

	pen_skip(&p, name_indent(ui, place, pen_room(&p)));
	pen_put(&p, INK_FAINT, can_open(ui, place) ? glyph(ui->ascii, fold) : " ");
	pen_put(&p, marked ? INK_NOTICE : INK_PLAIN, marked ? glyph(ui->ascii, GLYPH_MARKED) : " ");
	pen_put(&p, INK_PLAIN, name);
	if (*kind)
		pen_hint(&p, " (%s)", kind);
}

/* Draws what the failure of the place would do. `bar`: without a grid if there is no room. */
static void put_domain_forecast(const struct ui *ui, struct pen bar, struct pen damage,
                                place_id place)
{
	const struct forecast_total *i = known_total(ui, place, MARK_KILLED);

	if (domain_status_of(ui, place).mark == MARK_KILLED)
		return;
	if (ui->forecasts_hidden || !i) {
		pen_put(&damage, INK_FAINT,
		        ui->forecasts_hidden ? "you say first" : glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	if (bar.g)
		ranking_put_bar(ui, &bar, i);
	ranking_put_damage(&damage, ui->m, i);
}

/* Draws the name and the state, and the forecast beside them, or below them in a second row. */
static void put_domain_row(const struct ui *ui, struct grid *g, struct rect r,
                           const struct tree_columns *c, place_id place, const char *name)
{
	struct pen now = pen_at(g, r.x + c->status, r.y, STATUS_W - 1), bar = {.g = NULL};

	if (place == SECTION) {
		grid_put(g, r.x, r.y + r.h - 1, r.w, INK_FAINT, "Shared");
		return;
	}
	int indent = name_indent(ui, place, c->names) + 2;
	put_domain_name(ui, pen_at(g, r.x, r.y, c->names), place, name);
	struct domain_status status = domain_status_of(ui, place);
	if (status.origin == ORIGIN_NONE)
		put_up_status(ui, &now, place);
	else
		pen_putf(&now, domain_status_look(&status)->ink, " %s ", domain_status_look(&status)->word);
	if (c->bar)
		bar = pen_at(g, r.x + c->bar, r.y, BAR_W);
	if (r.h > 1)
		put_domain_forecast(ui, bar, pen_at(g, r.x + indent, r.y + 1, r.w - indent), place);
	else if (!ui_is_narrow(ui))
		put_domain_forecast(ui, bar, pen_at(g, r.x + c->damage, r.y, r.w - c->damage), place);
}

struct row_name domains_name(const struct ui *ui, place_id place, int cells)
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

static struct row_name *fit_domain_names(const struct ui *ui, const struct tree_columns *c,
                                         size_t n)
{
	const struct domain_tree *t = TREE(ui);
	struct row_name *names = xcalloc(n + 1, sizeof(*names));

	for (size_t i = 0; i < n; i++) {
		place_id place = t->rows.at[t->list.top + i];

		if (place == SECTION)
			names[i].text = xstrdup("");
		else
			names[i] = domains_name(ui, place, c->names - 2 - name_indent(ui, place, c->names));
	}
	names_fit(names, n, ui->ascii);
	return names;
}

static struct rect tree_text_rect(const struct ui *ui, struct rect r)
{
	int marker = ui_is_narrow(ui) ? 1 : MARKER;

	return (struct rect){r.x + marker, r.y, r.w - marker, r.h};
}

static void draw_tree(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct list *l = &TREE(ui)->list;
	struct tree_columns c = lay_out_tree_columns(ui, r.w);
	struct rect text = tree_text_rect(ui, r);
	size_t n = list_end(l) - l->top;
	struct row_name *names = fit_domain_names(ui, &c, n);

	if (!l->n)
		grid_put(g, text.x, r.y, text.w, INK_FAINT,
		         ui_is_narrow(ui) ? "The file has no domains."
		                          : "The file has no domains: its key 'topology' would have them.");
	text.h = list_item_rows(l);
	for (size_t i = 0; i < n; i++) {
		text.y = list_row_y(l, r, l->top + i);
		put_domain_row(ui, g, text, &c, TREE(ui)->rows.at[l->top + i], names[i].text);
		list_mark(l, g, r, l->top + i, focused);
	}
	list_put_rest(l, g, r);
	names_free(names, n);
}

/* ---- the panel ---- */

static void update_tree(struct ui *ui, struct rect r)
{
	struct list *l = &TREE(ui)->list;

	list_resize_items(l, TREE(ui)->rows.len, ui_is_narrow(ui) ? 2 : 0, r.h);
	if (selected_domain(ui) == SECTION && l->cur + 1 < l->n)
		list_go(l, l->cur + 1);
}

/* Computes the forecasts of the rows on the screen, for the selected one first. */
static bool compute_tree(struct ui *ui, uint32_t *budget)
{
	const struct list *l = &TREE(ui)->list;
	bool more = selected_domain(ui) != NO_PLACE &&
	            forecasts_work_on_total(ui, selected_domain(ui), MARK_KILLED, budget);

	for (size_t i = l->top; !more && i < list_end(l); i++)
		if (TREE(ui)->rows.at[i] != SECTION)
			more = forecasts_work_on_total(ui, TREE(ui)->rows.at[i], MARK_KILLED, budget);
	return more;
}

/*
 * Without folding, only the open rows count: other panels get the space that the next level
 * wouldn't fit into.
 */
static uint32_t count_tree_rows(const struct ui *ui)
{
	const struct domain_tree *t = TREE(ui);

	if (!t->folded)
		return t->rows.len ? (uint32_t)t->rows.len : 1;
	return ui->m->ndomains - 1 + (ui->m->nshared ? ui->m->nshared + 1 : 0);
}

/* ---- keys ---- */

/* Skips the heading row. */
static void move_tree_cursor(struct ui *ui, long by)
{
	struct list *l = &TREE(ui)->list;

	list_move(l, by);
	if (selected_domain(ui) == SECTION)
		list_move(l, by < 0 ? -1 : 1);
}

static void set_domain_open(struct ui *ui, place_id p, bool open)
{
	TREE(ui)->open[p] = open;
	TREE(ui)->folded = true;
	rebuild_rows(ui);
}

/* A folded domain leads to its parent, and an unfolded one to its first child. */
static void fold_or_unfold(struct ui *ui, int by)
{
	place_id p = selected_domain(ui);

	if (can_open(ui, p) && TREE(ui)->open[p] == (by < 0))
		set_domain_open(ui, p, by > 0);
	else if (by < 0 && p < ui->m->ndomains && ui->m->domains[p].parent != ROOT)
		reveal_domain(ui, ui->m->domains[p].parent);
	else if (by > 0 && can_open(ui, p))
		list_move(&TREE(ui)->list, 1);
}

/* Selects the row. A click on its fold sign also folds or unfolds it. */
static bool click_tree(struct ui *ui, int x, int y)
{
	struct rect r = rect_below_title(ui->layout.panel[VIEW_DOMAINS]);
	struct tree_columns c = lay_out_tree_columns(ui, r.w);
	size_t row = TREE(ui)->list.top + (size_t)((y - r.y) / list_item_rows(&TREE(ui)->list));

	if (y < r.y || row >= TREE(ui)->list.top + TREE(ui)->list.rows || row >= TREE(ui)->rows.len)
		return false;
	list_go(&TREE(ui)->list, row);
	place_id p = selected_domain(ui);
	if (can_open(ui, p) && x - tree_text_rect(ui, r).x == name_indent(ui, p, c.names))
		set_domain_open(ui, p, !TREE(ui)->open[p]);
	return true;
}

static void list_shards_of_domain(struct ui *ui)
{
	if (selected_domain(ui) != NO_PLACE)
		shards_list_in(ui, selected_domain(ui));
}

static void unfold_or_fold_all(struct ui *ui, bool all)
{
	memset(TREE(ui)->open, all, ui->m->ndomains);
	TREE(ui)->folded = true;
	rebuild_rows(ui);
}

/* ---- names ---- */

static uint64_t count_domain_names(const struct ui *ui)
{
	return (uint64_t)ui->m->ndomains + ui->m->nshared;
}

static uint64_t selected_domain_index(const struct ui *ui)
{
	place_id p = ui_place_in(ui, VIEW_DOMAINS);

	return p == NO_PLACE ? 0 : p;
}

static bool domain_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	return at != ROOT && ascii_casestr(place_name(ui->m, (place_id)at), word);
}

static void go_to_domain_at(struct ui *ui, uint64_t at)
{
	ui_go(ui, (place_id)at);
}

const struct view_names domain_names = {"domain", domain_name_has, count_domain_names,
                                        selected_domain_index, go_to_domain_at};

const struct view domains_view = {
	.size = sizeof(struct domain_tree),
	.start = init_tree,
	.owns = {offsetof(struct domain_tree, rows), offsetof(struct domain_tree, open)},
	.prepare = update_tree,
	.title = draw_tree_title,
	.draw = draw_tree,
	.rows = count_tree_rows,
	.work = compute_tree,
	.place = selected_domain,
	.go = reveal_domain,
	.names = &domain_names,
	.move = move_tree_cursor,
	.aside = fold_or_unfold,
	.unfold = unfold_or_fold_all,
	.enter = list_shards_of_domain,
	.click = click_tree,
};
