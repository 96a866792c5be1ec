/* doubt_cells - draws a doubt in place of a good health, or after a bad one */
#include "ui/view/doubt_cells_p.h"

#include "base/text.h"

bool put_doubt_for_health(const struct ui *ui, struct pen *p, enum health c, bool is_in_doubt)
{
	if (health_is_problem(c) || (!is_in_doubt && !awaits_doubts(ui)))
		return false;
	if (is_in_doubt)
		pen_put(p, STYLE_AT_RISK, "in doubt");
	else
		pen_put(p, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
	return true;
}

void put_further_doubt(struct pen *p, enum health c)
{
	const char *words = health_is_outage(c) ? " in doubt" : ", in doubt"; /* a badge has no comma */

	pen_put(p, STYLE_AT_RISK, text_cells(words) <= pen_room(p) ? words : "?");
}
