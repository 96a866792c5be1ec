/* focus - the view that gets the keys, and its selection. */
#include "ui/core/core_p.h"

#include <stdlib.h>

#include "ui/core/commands_p.h"

enum view_id ui_in_panel(const struct ui *ui, enum view_id panel)
{
	return panel == VIEW_DOMAINS ? ui->domains : panel;
}

enum view_id ui_front_id(const struct ui *ui)
{
	return ui->open != VIEW_NONE ? ui->open : ui_in_panel(ui, ui->focus);
}

const struct view *ui_front(const struct ui *ui)
{
	return ui->views[ui_front_id(ui)];
}

unsigned ui_mode(const struct ui *ui)
{
	const unsigned matrix = ui_shows_grid(ui) && ui->lasting.grid_mode == GRID_MATRIX ?
	                            MODE_MATRIX :
	                            0;

	return matrix | 1u << ui_front_id(ui) | (ui->open == VIEW_NONE ? 1u << ui->focus : 0);
}

/* The state of each view starts with its list. */
struct list *ui_list(struct ui *ui, enum view_id view)
{
	return ui->own[ui_in_panel(ui, view)];
}

struct list *ui_front_list(struct ui *ui)
{
	return ui->own[ui_front_id(ui)];
}

/*
 * Only domains and shards can be the subject of the details. They are explained again each time
 * they get the focus.
 */
void ui_focus(struct ui *ui, enum view_id panel)
{
	ui->focus = panel;
	if (panel != VIEW_DETAILS) {
		ui->details_from = panel;
		ui->topic = panel == VIEW_TIMELINE ? ABOUT_STEP : ABOUT_SELECTION;
	}
	if (panel == VIEW_DOMAINS)
		ui->views[VIEW_SHARDS]->watched(ui, false);
	if (panel == VIEW_DOMAINS || panel == VIEW_SHARDS) {
		ui->subject = panel;
		ui->subject_changes++;
	}
	if (ui->views[panel]->focused)
		ui->views[panel]->focused(ui);
}

void ui_open_details(struct ui *ui, enum details_topic topic)
{
	while (ui->open != VIEW_NONE)
		ui_close(ui);
	ui_focus(ui, VIEW_DETAILS);
	ui->topic = topic;
}

void ui_release_view(struct ui *ui, enum view_id view)
{
	const struct view *v = ui->views[view];

	if (v->release)
		v->release(ui);
	for (size_t i = 0; i < COUNT_OF(v->owns) && v->owns[i]; i++)
		free_pointer((char *)ui->own[view] + v->owns[i]);
	free(ui->own[view]);
}

void ui_go(struct ui *ui, place_id p)
{
	if (p == NO_PLACE)
		return;
	ui_close(ui);
	ui_focus(ui, VIEW_DOMAINS);
	ui->views[ui->domains]->go(ui, p);
}

void ui_toggle(struct ui *ui, int view)
{
	enum view_id previous = view == VIEW_HELP ? ui->open : VIEW_NONE;

	if (ui->queries[view].stopped) /* it starts again */
		background_query_end(&ui->queries[view]);
	if ((int)ui->open == view) {
		ui_close(ui);
	} else if (!ui->views[view]->open || ui->views[view]->open(ui)) {
		ui->open = (enum view_id)view;
		ui->previous_view = previous;
	}
}

bool ui_close(struct ui *ui)
{
	enum view_id was = ui->open;

	ui->open = ui->previous_view;
	ui->previous_view = VIEW_NONE;
	if (was != VIEW_NONE && ui->open == VIEW_NONE && ui->views[was]->closed)
		ui->views[was]->closed(ui);
	return was != VIEW_NONE;
}

place_id ui_place_in(const struct ui *ui, enum view_id panel)
{
	const struct view *v = ui->views[ui_in_panel(ui, panel)];

	return v->place ? v->place(ui) : NO_PLACE;
}

uint32_t ui_shard_in(const struct ui *ui, enum view_id panel)
{
	return ui->views[panel]->shard ? ui->views[panel]->shard(ui) : NO_SHARD;
}

uint32_t ui_shard_to_accept(const struct ui *ui)
{
	return ui_shard_in(ui,
	                   ui_shows_domains(ui) || ui_explains_domains(ui) ? ui->domains : ui->subject);
}

/*
 * An open view has its own selection. If a line in the details panel is about no domain, the
 * subject of the details is selected.
 */
static size_t find_selected_places(const struct ui *ui, place_id ret[2])
{
	const struct view *v = ui_front(ui);

	if (v->places)
		return v->places(ui, ret);
	ret[0] = v->place ? v->place(ui) : ui_place_in(ui, ui->focus);
	if (ret[0] == NO_PLACE && ui->focus == VIEW_DETAILS && ui->topic <= ABOUT_PROBLEMS)
		ret[0] = ui_place_in(ui, ui->subject);
	return ret[0] != NO_PLACE;
}

size_t ui_places(const struct ui *ui, place_id ret[2])
{
	const size_t n = find_selected_places(ui, ret);

	ARRAY_EACH(p, ret, n)
		*p = place_written(ui->m, *p);
	return n;
}

place_id ui_place(const struct ui *ui)
{
	place_id places[2];

	return ui_places(ui, places) ? places[0] : NO_PLACE;
}

void ui_targets(const struct ui *ui, struct targets *ret)
{
	size_t n = ui_places(ui, ret->selected);
	bool uses_marked = n < 2 && ui->marked.len;

	ret->at = uses_marked ? ui->marked.at : ret->selected;
	ret->len = uses_marked ? ui->marked.len : n;
}

bool ui_is_marked(const struct ui *ui, place_id p)
{
	for (size_t i = 0; i < ui->marked.len; i++)
		if (ui->marked.at[i] == p)
			return true;
	return false;
}
