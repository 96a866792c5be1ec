/*
 * verdict_columns - which verdicts are beside the replicas, and their titles. While everything is
 * healthy, the forecast takes the room of Now and Data.
 */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "ui/view/edit/edit_p.h"

const char *const verdict_titles[VERDICT_FORECAST] = {
	[VERDICT_QUORUM] = "Quorum", [VERDICT_NOW] = "Now", [VERDICT_DATA] = "Data"};

/* Below its line, a forecast would have no title that tells it from the present. */
static bool can_show_forecast(const struct ui *ui)
{
	return has_step_to_forecast(ui) && !move_is_pending(ui) &&
	       !REPLICAS(ui)->layout.plan.is_stacked && !looks_like_slide(REPLICAS(ui));
}

static bool forecast_replaces_present(const struct ui *ui)
{
	const bool has_own_column = REPLICAS(ui)->layout.plan.verdict_w[VERDICT_FORECAST] > 0;

	return can_show_forecast(ui) && (is_all_healthy(ui) || (ui->step.typed && !has_own_column));
}

static bool is_verdict_shown(const struct ui *ui, enum verdict_column column)
{
	const int *widths = REPLICAS(ui)->layout.plan.verdict_w;

	if (column == VERDICT_QUORUM || !widths[VERDICT_NOW])
		return widths[column] > 0;
	if (forecast_replaces_present(ui))
		return column == VERDICT_FORECAST;
	if (column == VERDICT_FORECAST && (!can_show_forecast(ui) || is_about_present(ui)))
		return false;
	return widths[column] > 0;
}

void place_verdicts(struct ui *ui)
{
	struct grid_layout *l = &REPLICAS(ui)->layout;
	const int end = l->r.x + l->r.w + 1; /* the last text may use the margin of the screen */
	int x = l->plan.is_stacked ? l->r.x + 1 : l->columns_end;
	enum verdict_column last = VERDICT_COLUMNS;

	memset(l->verdicts, 0, sizeof(l->verdicts));
	for (enum verdict_column c = 0; c < VERDICT_COLUMNS; c++) {
		if (!is_verdict_shown(ui, c))
			continue;
		l->verdicts[c].x = x;
		l->verdicts[c].w = l->plan.verdict_w[c] - 1;
		x += l->plan.verdict_w[c];
		last = c;
	}
	if (last < VERDICT_COLUMNS)
		l->verdicts[last].w = larger(end - l->verdicts[last].x, 0);
}

void put_verdict_titles(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	for (enum verdict_column c = 0; c < VERDICT_FORECAST; c++)
		if (l->verdicts[c].w)
			grid_put(
				g, l->verdicts[c].x, l->lines_y - 1, l->verdicts[c].w, STYLE_FAINT,
				c == VERDICT_NOW && REPLICAS(ui)->picture.beat ? "The write" : verdict_titles[c]);
	if (l->verdicts[VERDICT_FORECAST].w)
		put_forecast_title(ui, g);
}
