/* frame - draws a whole screen: the views, and the rows above and below them. */
#include "ui/ui_p.h"

#include <stdio.h>

#include "ui/view/view_p.h"

static void put_sentences(const struct ui *ui, struct grid *g)
{
	lines_put(&ui->sentences, 0, g,
	          (struct rect){1, ui->layout.headline_y, g->w - 2, 1 + ui->layout.sentences});
}

/* ---- panels and the view over them ---- */

static struct rect open_rect(const struct ui *ui)
{
	return ui->views[ui->open]->whole ? (struct rect){1, 0, ui->w - 2, ui->layout.keys_y}
	                                  : ui->layout.body;
}

struct rect frame_open_inside(const struct ui *ui)
{
	return rect_below_title(open_rect(ui));
}

static void put_views(const struct ui *ui, struct grid *g)
{
	if (ui->open != VIEW_NONE) {
		struct rect r = open_rect(ui), in = frame_open_inside(ui);
		struct pen title = pen_at(g, r.x, r.y, r.w);

		ui->views[ui->open]->title(ui, &title);
		g->cursor_x = in.x;
		g->cursor_y = in.y;
		ui->views[ui->open]->draw(ui, g, in, true);
		return;
	}
	for (enum view_id i = 0; i < PANELS; i++) {
		const struct view *v = ui->views[ui_in_panel(ui, i)];
		struct rect r = ui->layout.panel[i];
		struct pen title = pen_at(g, r.x, r.y, r.w);

		if (!r.h)
			continue;
		if (v->title)
			v->title(ui, &title);
		v->draw(ui, g, panel_inside(ui, i), ui->focus == i);
	}
}

int ui_commands_y(const struct ui *ui)
{
	const struct layout *l = &ui->layout;

	if (ui->open != VIEW_NONE && ui->views[ui->open]->whole)
		return l->keys_y;
	return l->steps_y;
}

/* ---- the whole frame ---- */

void ui_prepare_frame(struct ui *ui)
{
	current_update(ui);
	if (ui_shows_grid(ui))
		replicas_update(ui);
	sentences_update(ui);
	layout_make(&ui->layout, ui, ui->focus);
	if (ui_shows_domains(ui))
		selected_step_set(ui, prompt_text(ui, PROMPT_ACTION));
	for (int i = 0; i < PANELS; i++)
		if (layout_has(&ui->layout, (enum view_id)i))
			ui->views[ui_in_panel(ui, (enum view_id)i)]->prepare(
				ui, panel_inside(ui, (enum view_id)i));
	if (ui->open != VIEW_NONE)
		ui->views[ui->open]->prepare(ui, frame_open_inside(ui));
	selected_step_set(ui, prompt_text(ui, PROMPT_ACTION)); /* the selection may have moved */
	if (ui_shows_domains(ui))
		replicas_write_pane(ui);
}

void ui_view(struct ui *ui, struct grid *g)
{
	ui_prepare_frame(ui);

	bool whole = ui->open != VIEW_NONE && ui->views[ui->open]->whole;
	grid_reset(g, ui->w, ui->h);
	if (ui->layout.kind == LAYOUT_TINY) {
		char text[64];

		snprintf(text, sizeof(text), "needs %dx%d, is %dx%d", UI_MIN_W, UI_MIN_H, ui->w, ui->h);
		grid_put(g, 0, 0, g->w, STYLE_STRONG, text);
		grid_put(g, 0, 1, g->w, STYLE_PLAIN,
		         ui->edits.confirmed == UI_QUIT ? "not saved: y quits" : "q quits");
		return;
	}
	if (ui->open == VIEW_STAGE && presentation_is_black(ui) && !ui_is_asking(ui))
		return;
	if (whole) {
		put_views(ui, g);
	} else if (ui->layout.kind == LAYOUT_NARROW) {
		put_narrow_top(ui, g);
		put_sentences(ui, g);
		put_views(ui, g);
	} else {
		bool has_tabs = ui->w >= FULL_W;
		struct pen p = pen_at(g, 1, 0, g->w - 2 - (has_tabs ? cells_of_tabs(ui, false) + 1 : 0));

		put_title(ui, &p);
		if (has_tabs)
			put_tabs(ui, g, false);
		put_sentences(ui, g);
		put_views(ui, g);
	}
	put_bottom(ui, g);
	CHECKED(grid_check(g));
}

/* Draws the presentation without keys. It follows the view that is open here. */
void ui_draw_presentation(struct ui *ui, int w, int h, struct grid *g)
{
	const struct view *stage = ui->views[VIEW_STAGE];
	struct rect r = {1, 1, w - 2, h - 1};

	grid_reset(g, w, h);
	struct pen title = pen_at(g, r.x, 0, r.w);
	presentation_follow(ui);
	stage->prepare(ui, r);
	if (presentation_is_black(ui))
		return;
	stage->title(ui, &title);
	stage->draw(ui, g, r, false);
}
