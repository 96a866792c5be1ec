/*
 * service_table - the table below the map: each service now, and after the selected
 * step.
 */
#include "ui/ui_p.h"

#include "base/sort.h"
#include "base/text.h"
#include "model/names.h"
#include "model/shown_services.h"
#include "output/words/forecast_words.h"
#include "ui/view/health_cells_p.h"
#include "ui/view/view_p.h"

struct row {
	uint32_t service;
	enum health worst; /* of its owner and the owner's quorums, now or then */
};

static bool knows_forecasts(const struct ui *ui)
{
	return known_changes(ui, IF_STEP_IS_TAKEN) && !ui->forecasts_hidden;
}

static const struct service_change *change_of_service(const struct ui *ui, uint32_t service)
{
	return &known_changes(ui, IF_STEP_IS_TAKEN)[service];
}

/* ---- headings ---- */

/* Adds "If c-rack-1 fails", "If it fails" if that is too long, or "If these 2 fail". */
static void add_premise(struct strbuf *sb, const struct ui *ui, int cells, const char *one,
                        const char *many)
{
	const struct selected_step *o = &ui->step;

	if (o->actions.len != 1) {
		sb_addf(sb, "If these %zu %s", o->actions.len, many);
		return;
	}
	const char *name = place_name(ui->m, o->actions.at[0].place);
	const bool fits = text_cells("If  ") + text_cells(name) + text_cells(one) <= cells;

	sb_addf(sb, "If %s %s", fits ? name : "it", one);
}

static void add_forecast_heading(struct strbuf *sb, const struct ui *ui, int cells)
{
	if (!has_selected_step(ui))
		return;
	if (ui->step.typed)
		sb_add(sb, "If you press Enter");
	else if (ui->step.heals)
		add_premise(sb, ui, cells, "comes back", "come back");
	else if (anything_is_down(ui))
		add_premise(sb, ui, cells, "fails too", "fail too");
	else
		add_premise(sb, ui, cells, "fails", "fail");
}

/* ---- the table ---- */

enum { COL_SERVICE, COL_NOW, COL_THEN, COL_DRAINED, COLUMNS };

static void put_forecast(const struct ui *ui, struct pen *p, uint32_t service)
{
	if (ui->forecasts_hidden)
		pen_put(p, STYLE_FAINT, "you say first");
	else if (knows_forecasts(ui))
		put_service_change(ui, p, service, change_of_service(ui, service));
	else if (ui->forecasts.why_not)
		pen_putf(p, STYLE_FAINT, "no forecast, %s", ui->forecasts.why_not);
	else
		pen_put(p, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
}

static void draw_forecast_cell(const struct ui *ui, size_t id, int column, struct pen *p)
{
	const struct service_change *if_drained = known_changes(ui, IF_SELECTION_IS_DRAINED);
	const uint32_t service = (uint32_t)id;

	if (column == COL_SERVICE)
		put_listed_service(ui, p, service);
	else if (column == COL_NOW)
		put_service_health(ui, p, service, &current_service_health(ui)[service]);
	else if (column == COL_THEN && has_selected_step(ui))
		put_forecast(ui, p, service);
	else if (column == COL_DRAINED && knows_forecasts(ui) && if_drained)
		put_service_change(ui, p, service, &if_drained[service]);
}

/* A narrow screen has only the forecasts. */
static void put_table(const struct ui *ui, struct grid *g, struct rect r, const uint32_t *services,
                      const struct list *rows)
{
	enum { FORECAST_W = 30 };
	const bool narrow = ui_is_narrow(ui);
	const bool has_drain = ui->w >= TWO_FORECASTS_W && selects_failure(ui) && has_selected_step(ui);
	const int names_w = narrow ? longest_service_name(ui) :
	                             least(larger(longest_service_name(ui), 7), r.w / 3);
	CLEANUP(arena_release) struct arena a = {0};
	const char *heading = TEXT(&a, add_forecast_heading, ui,
	                           narrow ? r.w : larger(r.w / 4, FORECAST_W));
	const struct ui_table_column columns[COLUMNS] = {
		{narrow ? "" : "Service", .cells = names_w, .shortens = true},
		{"Now", .max_cells = r.w - names_w - (1 + has_drain) * (FORECAST_W + 2) - 2,
	     .is_off = narrow},
		{narrow ? "" : heading, .max_cells = FORECAST_W, .is_forecast = true, .shortens = true},
		{TEXT(&a, add_premise, ui, r.w / 4, "is shut down", "are shut down"),
	     .max_cells = FORECAST_W, .is_forecast = true, .is_off = !has_drain},
	};
	const struct ui_table table = {
		.columns = columns, .ncolumns = COLUMNS, .ids = services, .cell = draw_forecast_cell};

	ui_table_draw_rows(ui, &table, rows, g, (struct rect){r.x - 1, r.y + 1, r.w + 1, r.h - 1},
	                   rows->item_rows == 1);
	if (narrow)
		grid_put(g, r.x, r.y, r.w, STYLE_FOCUS, heading);
}

static bool keeps_problem(const struct ui *ui, const struct service_change *changes)
{
	ARRAY_EACH(change, changes, ui->m->nservices)
		if (health_is_failing(change->then.worst))
			return true;
	return false;
}

/* Draws "If zone-a is shut down instead: 2 services would stop", in one row or in two. */
static void put_drain_row(const struct ui *ui, struct grid *g, struct rect r)
{
	CLEANUP(sb_release) struct strbuf premise = {0}, text = {0};
	struct pen p = pen_at(g, r.x, r.y, r.w);
	const struct service_change *if_drained = known_changes(ui, IF_SELECTION_IS_DRAINED);

	if (!ui->m->nservices || !knows_forecasts(ui) || !if_drained)
		return;
	const enum health worst = sb_add_new_problems(&text, ui->m, if_drained);

	if (!health_is_problem(worst))
		sb_add(&text, keeps_problem(ui, if_drained) ? "nothing more stops" : NO_OUTAGE);
	add_premise(&premise, ui, r.w, "is shut down instead: ", "are shut down instead: ");
	pen_put(&p, STYLE_FAINT, sb_text(&premise));
	if (r.h > 1)
		p = pen_at(g, r.x, r.y + 1, r.w);
	pen_put(&p, health_is_problem(worst) ? style_of_forecast(worst) : STYLE_PLAIN, sb_text(&text));
}

/* ---- the order of rows ---- */

static enum health worst_problem(const struct ui *ui, uint32_t service)
{
	enum health c = current_service_health(ui)[service].worst;

	if (knows_forecasts(ui))
		c = health_worse(c, health_of_change(change_of_service(ui, service)));
	return health_is_problem(c) ? c : HEALTH_RUNNING;
}

static void find_rows(const struct ui *ui, struct row *rows, size_t n)
{
	CLEANUP(free_pointer) uint32_t *services = model_list_shown_services(ui->m);
	CLEANUP(free_pointer) enum health *worst = xcalloc(ui->m->nservices + 1ul, sizeof(*worst));

	ARRAY_EACH(service, services, n) {
		enum health *of_owner = &worst[service_owner(ui->m, *service)];

		*of_owner = health_worse(*of_owner, worst_problem(ui, *service));
	}
	for (size_t i = 0; i < n; i++)
		rows[i] = (struct row){services[i], worst[service_owner(ui->m, services[i])]};
}

static int worst_row_first(const void *a, const void *b)
{
	return ORDER(((const struct row *)b)->worst, ((const struct row *)a)->worst);
}

/* Draws "3 more services". The rows are sorted, so the first hidden one speaks for all. */
static void put_hidden_services(const struct ui *ui, struct pen p, const struct row *first,
                                size_t n)
{
	pen_putf(&p, STYLE_FAINT, "%zu more", n);
	if (ui_is_narrow(ui))
		return;
	pen_put(&p, STYLE_FAINT, n == 1 ? " service" : " services");
	if (knows_forecasts(ui) && !health_is_problem(first->worst))
		pen_put(&p, STYLE_FAINT, ": " NO_OUTAGE);
}

void service_table_draw(const struct ui *ui, struct grid *g, struct rect r)
{
	bool narrow = ui_is_narrow(ui);
	size_t n = model_count_shown_services(ui->m);
	CLEANUP(free_pointer) struct row *rows = xcalloc(n + 1, sizeof(*rows));
	int row_h = narrow && ui_has_long_names(ui) ? 2 : 1;
	int drain = ui->layout.drain ? 1 + narrow : 0, end = r.h - drain;
	size_t shown = (size_t)least((end - 1) / row_h, (int)n);

	find_rows(ui, rows, n);
	if (narrow || shown < n)
		sort_stable(rows, n, sizeof(*rows), worst_row_first);
	if (shown < n)
		shown -= shown > narrow;
	CLEANUP(free_pointer) uint32_t *services = xcalloc(shown + 1, sizeof(*services));

	for (size_t i = 0; i < shown; i++)
		services[i] = rows[i].service;
	put_table(ui, g, r, services,
	          &(struct list){.n = shown, .rows = shown, .cur = shown, .item_rows = row_h});
	int below = 1 + (int)shown * row_h;
	if (shown < n && below < end)
		put_hidden_services(ui, pen_at(g, r.x, r.y + below, r.w), &rows[shown], n - shown);
	if (drain)
		put_drain_row(ui, g, (struct rect){r.x, r.y + end, r.w, drain});
}
