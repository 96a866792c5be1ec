/* forecast_title - names the step that a forecast is about: "If zone-a also fails". */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/words/name_words.h"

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

/* Returns the last words of the title, which can go on a second row. */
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

/* A title that needs the room begins in the row above, or else in the blanks after "Quorum". */
void put_forecast_title(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int x = l->verdicts[VERDICT_FORECAST].x, w = l->verdicts[VERDICT_FORECAST].w;
	const int y = l->lines_y - 1;
	CLEANUP(sb_release) struct strbuf title = {0};
	int earliest = x;

	add_forecast_title(&title, ui, UI_MAX_W);
	const int lacking = larger(text_cells(sb_text(&title)) - w, 0);

	sb_clear(&title);
	if (lacking && y > l->r.y) {
		add_start_of_title(&title, ui, w);
		grid_put(g, x, y - 1, w, STYLE_FOCUS, sb_text(&title));
		grid_put(g, x, y, w, STYLE_FOCUS, verb_of_step(ui));
		return;
	}
	while (earliest > x - lacking && grid_is_blank(g, earliest - 3, y, 3))
		earliest--;
	add_forecast_title(&title, ui, x + w - earliest);
	grid_put(g, earliest, y, x + w - earliest, STYLE_FOCUS, sb_text(&title));
}
