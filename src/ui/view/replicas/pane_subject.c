/* pane_subject - whether the pane and the Map's table are about the present, or the selection */
#include "ui/view/replicas/replicas_p.h"

bool pane_has_forecast(const struct ui *ui)
{
	return has_step_to_forecast(ui) && REPLICAS(ui)->lines.len;
}

bool has_moved_since_step(const struct ui *ui)
{
	if (ui->domains == VIEW_MAP)
		return MAP(ui)->has_moved;
	return grid_has_moved_since_step(ui);
}

bool is_detour(const struct ui *ui)
{
	return REPLICAS(ui)->lesson.is_on && ui->domains == VIEW_REPLICAS;
}

static bool is_selection_impaired(const struct ui *ui)
{
	const place_id p = ui_place_in(ui, VIEW_DOMAINS);

	return p != NO_PLACE && !ui->marked.len &&
	       (domain_status_of(ui, p).origin != ORIGIN_NONE || *mark_after_name(ui, p));
}

/*
 * On the Map, in a lesson, and if no failed domain could be selected, the result of a step stays
 * the subject until the user selects something.
 */
bool is_about_present(const struct ui *ui)
{
	if (pane_has_forecast(ui) && (ui->step.typed || is_all_healthy(ui)))
		return false;
	if (!has_moved_since_step(ui) && (ui->domains == VIEW_MAP || is_detour(ui) || all_is_up(ui)))
		return true;
	return !line_in_pane(ui) && (!pane_has_forecast(ui) || is_selection_impaired(ui));
}
