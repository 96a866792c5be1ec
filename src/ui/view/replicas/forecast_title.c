/* forecast_title - names the step that a forecast is about: "If zone-a also fails". */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "words/name_words.h"

enum { SHORTEST_SUBJECT_W = 10 }; /* of a name that is cut */

/* Adds "zone-a", "zone-a and zone-b", or without room for that "it" or "these 3". */
static void add_subject_of_step(struct strbuf *sb, const struct ui *ui, int cells)
{
	const size_t n = ui->step.actions.len;
	CLEANUP(sb_release) struct strbuf names = {0};

	if (n == 1) {
		sb_add_fitted_place(&names, ui->m, ui->step.actions.at->place,
		                    cells < SHORTEST_SUBJECT_W ? UI_MAX_W : cells, ui->ascii);
		sb_add(sb, text_cells(sb_text(&names)) <= cells ? sb_text(&names) : "it");
		return;
	}
	sb_add_fitted_place(&names, ui->m, ui->step.actions.at[0].place, UI_MAX_W, ui->ascii);
	sb_add(&names, " and ");
	sb_add_fitted_place(&names, ui->m, ui->step.actions.at[1].place, UI_MAX_W, ui->ascii);
	if (n > 2 || text_cells(sb_text(&names)) > cells)
		sb_addf(sb, "these %zu", n);
	else
		sb_add(sb, sb_text(&names));
}

/* Returns the last words of the title. */
static const char *verb_of_step(const struct ui *ui)
{
	if (ui->step.typed)
		return "Enter";
	if (all_is_up(ui))
		return ui->step.actions.len > 1 ? "fail" : "fails";
	return ui->step.actions.len > 1 ? "also fail" : "also fails";
}

/* Adds the words before these. */
static void add_start_of_title(struct strbuf *sb, const struct ui *ui, int cells)
{
	if (ui->step.typed) {
		sb_add(sb, cells >= text_cells("If you press") ? "If you press" : "After");
		return;
	}
	sb_add(sb, "If ");
	add_subject_of_step(sb, ui, cells - text_cells("If "));
}

void add_forecast_title(struct strbuf *sb, const struct ui *ui, int cells)
{
	add_start_of_title(sb, ui, cells - 1 - text_cells(verb_of_step(ui)));
	sb_addf(sb, " %s", verb_of_step(ui));
}

void put_forecast_headings(const struct ui *ui, struct grid *g, int y,
                           const struct verdict_columns *c)
{
	const struct rect state = c->at[VERDICT_STATE];
	const int x = state.y ? 1 : state.x; /* above two rows, it replaces "Service" */
	const int cells = (state.y ? c->at[VERDICT_UP].x - 1 : g->w) - x;
	CLEANUP(sb_release) struct strbuf title = {0};

	add_forecast_title(&title, ui, cells);
	grid_fill(g, x, y, cells, STYLE_PLAIN, " ");
	put_verdict_headings(g, y, c, NULL);
	grid_put(g, x, y, cells, STYLE_FOCUS, sb_text(&title));
}
