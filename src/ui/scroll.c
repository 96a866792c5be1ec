/* scroll - scrolling of the content on narrow screens: see struct layout. */
#include "ui/ui_p.h"
#include "ui/view/view_p.h"

int scroll_content_row(const struct ui *ui, int y)
{
	struct rect r = ui->layout.window;

	if (!r.h || (ui->open != VIEW_NONE && ui->views[ui->open]->whole))
		return y;
	return y >= r.y && y < r.y + r.h ? y - r.y + ui->scrolled : -1;
}

#define SEEN_H 8 /* rows of a selected box that must be visible */

void scroll_prepare(struct ui *ui)
{
	const struct layout *l = &ui->layout;
	const struct map_item *at = ui->domains == VIEW_MAP ? map_selected(ui) : NULL;

	if (!l->window.h || ui->open != VIEW_NONE || ui->focus != VIEW_DOMAINS) {
		ui->scrolled = 0;
		ui->scrolled_to = NO_PLACE;
		return;
	}
	if (at && at->place != ui->scrolled_to) {
		int last = at->r.y + least(at->r.h, SEEN_H); /* the row after it may name the rest */

		/* also shows the sentences, but a tap doesn't move what is under the finger */
		if (last < l->window.h && !ui->touch)
			ui->scrolled = 0;
		ui->scrolled = least(at->r.y, larger(ui->scrolled, last + 1 - l->window.h));
		ui->scrolled_to = at->place;
	}
	ui->scrolled = larger(0, least(ui->scrolled, l->content_h - l->window.h));
}
