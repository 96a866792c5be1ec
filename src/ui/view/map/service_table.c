/* service_table - each service's quorum, state and data now, and in a wide window a forecast */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/words/name_words.h"
#include "ui/view/damage_p.h"

enum {
	MEASURED_SERVICES = 200,
	SHORTEST_LABEL_W = 9,
	LONGEST_LABEL_W = 40,
	ROOMY_LEGEND_W = 70,
	USUAL_STATE_W = 9, /* "READ-ONLY" */
};

/* ---- labels ---- */

static const char *sign_of_weakness(const struct ui *ui, const struct service_row *row)
{
	return row->is_weak || row->is_close ? glyph(ui->ascii, GLYPH_WEAK) : "";
}

static int width_of_service_signs(const struct ui *ui, const struct service_row *row)
{
	const int n = text_cells(sign_of_weakness(ui, row)) + row->is_uncertain;

	return n ? 1 + n : 0;
}

/* Returns its label, or " its masters" directly below its owner. The caller frees it. */
static char *name_service_row(const struct ui *ui, const struct service_row *row, bool is_first,
                              int cells)
{
	const struct service *sv = &ui->m->services[row->service];
	CLEANUP(sb_release) struct strbuf name = {0};

	if (!sv->quorum_name || is_first || service_owner(ui->m, row[-1].service) != sv->owner)
		return xstrdup(service_label_in(ui->m, row->service, larger(cells, 1), ui->ascii));
	sb_addf(&name, " its %s", sv->quorum_name);
	if (text_cells(sb_text(&name)) > cells) {
		sb_clear(&name);
		sb_addf(&name, " %s", sv->quorum_name);
	}
	return name_fit(sb_text(&name), cells, ui->ascii);
}

static int measure_service_names(const struct ui *ui, const service_rows *rows)
{
	int cells = text_cells("Service");

	ARRAY_EACH(row, rows->at, MIN(rows->len, (size_t)MEASURED_SERVICES)) {
		CLEANUP(free_pointer) char *name = name_service_row(ui, row, row == rows->at, UI_MAX_W);

		cells = larger(cells, text_cells(name) + larger(width_of_service_signs(ui, row), 2));
	}
	return least(cells, LONGEST_LABEL_W);
}

/* Returns the cells in which the names differ from each other, with their signs. */
static int least_names_width(const struct ui *ui, const service_rows *rows)
{
	int cells = SHORTEST_LABEL_W;

	ARRAY_EACH(row, rows->at, MIN(rows->len, (size_t)MEASURED_SERVICES))
		cells = larger(cells, service_label_least_cells(ui->m, row->service, ui->ascii) +
		                          width_of_service_signs(ui, row));
	return cells;
}

/* ---- columns ---- */

/* Returns the width of a column whose texts are shortened to `cells`, as far as they can be. */
static int measure_service_column(const struct ui *ui, enum verdict_column column, int cells)
{
	const service_rows *rows = &MAP(ui)->services;
	int width = text_cells(verdict_titles[column]);

	ARRAY_EACH(row, rows->at, MIN(rows->len, (size_t)MEASURED_SERVICES)) {
		CLEANUP(verdict_release) struct verdict v = verdict_of_service(ui, row, column, cells);

		width = larger(width, text_cells(sb_text(&v.words.text)));
	}
	return width;
}

static void widen_column(int *width, int wanted, int *left)
{
	const int more = larger(least(wanted - *width, *left), 0);

	*width += more;
	*left -= more;
}

/* Two rows for each service: its name and its state, above its quorum and its data. */
static void plan_double_rows(struct service_columns *c, int width, int names_w)
{
	const int right_w = larger(c->w[VERDICT_NOW], c->w[VERDICT_DATA]);

	c->pitch = 2;
	c->names_w = larger(c->w[VERDICT_QUORUM], least(names_w, width - right_w - 1));
	c->gap = width - c->names_w - right_w > 1 ? 2 : 1;
	c->w[VERDICT_QUORUM] = c->names_w;
	c->w[VERDICT_NOW] = c->w[VERDICT_DATA] = larger(width - c->names_w - c->gap, 0);
}

/* The usual words for failures have their room from the start, so that a step moves little. */
static void share_spare_cells(const struct ui *ui, struct service_columns *c, int names_w, int left)
{
	static const enum verdict_column fuller[] = {VERDICT_DATA, VERDICT_QUORUM};

	widen_column(&c->names_w, names_w, &left);
	if (left >= VERDICT_FORECAST) {
		c->gap++;
		left -= VERDICT_FORECAST;
	}
	widen_column(&c->w[VERDICT_NOW], USUAL_STATE_W, &left);
	widen_column(&c->w[VERDICT_DATA], NARROWEST_HEALTH_W, &left);
	widen_column(&c->w[VERDICT_NOW],
	             measure_service_column(ui, VERDICT_NOW, c->w[VERDICT_NOW] + left), &left);
	if (ui->w >= MAP_FORECAST_W && left >= NARROWEST_HEALTH_W + c->gap) {
		c->w[VERDICT_FORECAST] = least(USUAL_HEALTH_W, left - c->gap);
		left -= c->w[VERDICT_FORECAST] + c->gap;
	}
	ARRAY_EACH(column, fuller, COUNT_OF(fuller))
		widen_column(&c->w[*column], measure_service_column(ui, *column, c->w[*column] + left),
		             &left);
	if (c->w[VERDICT_FORECAST])
		c->w[VERDICT_FORECAST] += left;
}

int least_table_width(const struct ui *ui)
{
	int width = SERVICE_SIGN_W + least(measure_service_names(ui, &MAP(ui)->services), ui->w / 4);

	for (enum verdict_column column = 0; column < VERDICT_FORECAST; column++)
		width += 1 + measure_service_column(ui, column, 0);
	return width;
}

/* The quorum gets shorter before a name does, if that helps. Returns the cells that it frees. */
static int shorten_quorums(const struct ui *ui, struct service_columns *c, int lacking)
{
	enum { WORTH_SAVING = 3 };

	if (lacking <= 0)
		return 0;
	const int saved = c->w[VERDICT_QUORUM] - measure_service_column(ui, VERDICT_QUORUM, 1);

	if (saved < least(lacking, WORTH_SAVING))
		return 0;
	c->w[VERDICT_QUORUM] -= saved;
	return saved;
}

void plan_service_columns(struct ui *ui, int width)
{
	struct service_columns *c = &MAP(ui)->service_columns;
	const int names_w = measure_service_names(ui, &MAP(ui)->services);

	*c = (struct service_columns){
		.names_w = least(names_w, SHORTEST_LABEL_W), .gap = 1, .pitch = 1};
	int left = width - SERVICE_SIGN_W - c->names_w;

	for (enum verdict_column column = 0; column < VERDICT_FORECAST; column++) {
		c->w[column] = measure_service_column(ui, column, 0);
		left -= c->w[column] + c->gap;
	}
	left += shorten_quorums(ui, c, names_w - c->names_w - left);
	if (left < names_w - c->names_w &&
	    left < least_names_width(ui, &MAP(ui)->services) - c->names_w)
		plan_double_rows(c, width - SERVICE_SIGN_W, names_w);
	else
		share_spare_cells(ui, c, names_w, left);
}

static bool has_forecast_column(const struct ui *ui)
{
	return MAP(ui)->service_columns.w[VERDICT_FORECAST] && has_step_to_forecast(ui);
}

/* Returns a pen for a cell of the service whose name is in the row `y`. */
static struct pen pen_for_verdict(const struct ui *ui, struct grid *g, enum verdict_column column,
                                  int y)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	const int names_x = MAP(ui)->table.x + SERVICE_SIGN_W;
	int x = names_x + c->names_w + c->gap;

	if (c->pitch > 1)
		return pen_at(g, column == VERDICT_QUORUM ? names_x : x, y + (column != VERDICT_NOW),
		              c->w[column]);
	ARRAY_EACH(w, c->w, column)
		x += *w + c->gap;
	if (column == VERDICT_DATA && !has_forecast_column(ui))
		return pen_at(g, x, y, g->w - x);
	return pen_at(g, x, y, c->w[column]);
}

/* ---- drawing ---- */

static void put_service_headings(const struct ui *ui, struct grid *g, struct rect r)
{
	const bool is_double = MAP(ui)->service_columns.pitch > 1;
	struct pen p = pen_for_verdict(ui, g, VERDICT_NOW, r.y);
	CLEANUP(sb_release) struct strbuf title = {0};

	grid_put(g, r.x + SERVICE_SIGN_W, r.y, r.w, STYLE_FAINT, "Service");
	if (is_double) {
		pen_put(&p, STYLE_FAINT, "Now, and data");
		return;
	}
	for (enum verdict_column column = 0; column < VERDICT_FORECAST; column++) {
		p = pen_for_verdict(ui, g, column, r.y);
		pen_put(&p, STYLE_FAINT, verdict_titles[column]);
	}
	if (!has_forecast_column(ui))
		return;
	p = pen_for_verdict(ui, g, VERDICT_FORECAST, r.y);
	add_forecast_title(&title, ui, pen_room(&p));
	pen_put(&p, STYLE_FOCUS, sb_text(&title));
}

static void put_service_label(const struct ui *ui, struct pen p, const struct service_row *row,
                              const char *name)
{
	const bool is_selected = row == map_selected_service(ui);

	pen_left(
		&p, 1, STYLE_FOCUS,
		is_hosted_in(ui, row->service, MAP(ui)->selected) ? glyph(ui->ascii, GLYPH_HOSTED) : "");
	pen_left(&p, 1, STYLE_FOCUS, is_selected ? glyph(ui->ascii, GLYPH_SELECTED) : "");
	if (is_selected) {
		p.g->cursor_x = p.x;
		p.g->cursor_y = p.y;
	}
	pen_put(&p, is_selected ? STYLE_CHOSEN : STYLE_STRONG, name);
	pen_skip(&p, 1);
	pen_putf(&p, STYLE_AT_RISK, "%s%s", sign_of_weakness(ui, row), row->is_uncertain ? "?" : "");
}

/* Returns what the row tells. */
static struct told_of_service put_service_verdicts(const struct ui *ui, struct grid *g,
                                                   const struct service_row *row, int y)
{
	const enum verdict_column end = has_forecast_column(ui) ? VERDICT_COLUMNS : VERDICT_FORECAST;
	struct told_of_service told = {.state = true};

	for (enum verdict_column column = 0; column < end; column++) {
		const struct pen p = pen_for_verdict(ui, g, column, y);
		CLEANUP(verdict_release)
		struct verdict v = verdict_of_service(ui, row, column, pen_room(&p));

		put_verdict(g, p.x, p.y, pen_room(&p), &v);
		if (column == VERDICT_DATA)
			told = (struct told_of_service){true, v.words.has_whole_loss};
	}
	return told;
}

static void put_service_rows(const struct ui *ui, struct grid *g, struct rect r,
                             struct told_of_service *told)
{
	const struct list *l = &MAP(ui)->service_list;
	const struct service_row *rows = MAP(ui)->services.at + l->top;
	const size_t n = list_end(l) - l->top;

	for (size_t i = 0; i < n; i++) {
		const int cells = MAP(ui)->service_columns.names_w - width_of_service_signs(ui, &rows[i]);
		CLEANUP(free_pointer) char *name = name_service_row(ui, &rows[i], i == 0, cells);
		const int y = list_row_y(l, r, l->top + i);

		put_service_label(ui, pen_at(g, r.x, y, r.w), &rows[i], name);
		told[rows[i].service] = put_service_verdicts(ui, g, &rows[i], y);
	}
}

static void put_legend_of_hosting(const struct ui *ui, struct pen *p)
{
	const struct map *map = MAP(ui);
	CLEANUP(sb_release) struct strbuf where = {0};

	for (size_t i = map->service_list.top; i < list_end(&map->service_list); i++) {
		if (!is_hosted_in(ui, map->services.at[i].service, map->selected))
			continue;
		sb_add(&where, pen_room(p) >= ROOMY_LEGEND_W ? "has a replica in " : "in ");
		sb_add_fitted_place(&where, ui->m, map->selected, UI_MAX_W, ui->ascii);
		put_sign_and_meaning(p, STYLE_FOCUS, glyph(ui->ascii, GLYPH_HOSTED), sb_text(&where));
		return;
	}
}

static void put_legend_of_findings(const struct ui *ui, struct pen *p)
{
	const struct map *map = MAP(ui);
	bool has_weak = false, has_doubt = false;

	for (size_t i = map->service_list.top; i < list_end(&map->service_list); i++) {
		const struct service_row *row = &map->services.at[i];

		has_weak |= row->is_weak || row->is_close;
		has_doubt |= row->is_uncertain;
	}
	if (has_weak)
		put_sign_and_meaning(p, STYLE_AT_RISK, "!", "weak spot");
	if (has_doubt)
		put_sign_and_meaning(p, STYLE_AT_RISK, "?", "in doubt");
}

/* The harm that has no room comes before the legend. */
static void put_service_foot(const struct ui *ui, struct pen p, const struct told_of_service *told)
{
	CLEANUP(sb_release) struct strbuf harm = {0};

	put_scrolled_count(&p, &MAP(ui)->service_list);
	add_unshown_harm(&harm, ui, told, pen_room(&p));
	pen_put(&p, STYLE_STOPS, sb_text(&harm));
	pen_skip(&p, harm.len ? 2 : 0);
	if (MAP(ui)->grid.room.h)
		return; /* the legend is below the grid */
	if (shows_replicas(ui))
		put_legend_of_marks(ui, &p);
	put_legend_of_hosting(ui, &p);
	put_legend_of_findings(ui, &p);
}

void draw_service_table(const struct ui *ui, struct grid *g)
{
	const struct rect r = MAP(ui)->table;
	CLEANUP(free_pointer)
	struct told_of_service *told = xcalloc(ui->m->nservices + 1ul, sizeof(*told));

	if (!MAP(ui)->services.len) {
		grid_put(g, r.x + SERVICE_SIGN_W, r.y, r.w, STYLE_FAINT,
		         ui->m->nshards ? glyph(ui->ascii, GLYPH_PENDING) : "No services");
		return;
	}
	put_service_headings(ui, g, r);
	put_service_rows(ui, g, rect_of_entries(r), told);
	put_service_foot(ui, pen_at(g, r.x, r.y + r.h - 1, r.w), told);
}
