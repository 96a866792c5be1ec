/* problem_details - the problems of the grid's pane, above the details and below the map. */
#include "ui/view/details/details_p.h"
#include "ui/view/view_p.h"

bool problems_work(struct ui *ui, uint32_t *budget)
{
	return state_report_work(ui, *budget);
}

void problems_write(struct ui *ui, int width)
{
	CLEANUP(pane_release) struct pane p = {.width = width};

	write_problems(&p, ui);
	if (!p.lines.all.len)
		pane_fact(&p, STYLE_FAINT, "Nothing is down or at risk.");
	lines_append(&WHY(ui)->lines, &p.lines);
}

int problems_rows(const struct ui *ui, int width)
{
	CLEANUP(pane_release) struct pane p = {.width = width};

	write_problems(&p, ui);
	return p.lines.all.len ? least((int)p.lines.all.len + 1, MAX_PROBLEM_ROWS) : 0;
}

void problems_draw(const struct ui *ui, struct grid *g, struct rect r)
{
	CLEANUP(pane_release) struct pane p = {.width = r.w};

	sb_add(&p.title, "Problems");
	write_problems(&p, ui);
	pane_draw(&p, g, r, NULL, link_to_command(ui, "why"));
}
