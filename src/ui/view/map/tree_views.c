/* tree_views - how the user changes the tree: by folding rows, and by zooming in and back out */
#include "ui/view/map/map_p.h"

#include <stdlib.h>

/* ---- folding ---- */

bool can_fold_row(const struct ui *ui, const struct tree_row *row)
{
	return row->place < ui->m->ndomains && row->place != MAP(ui)->view.top &&
	       domain_has_children(ui->m, row->place);
}

void toggle_tree_row(struct ui *ui, const struct tree_row *toggled)
{
	struct map *map = MAP(ui);

	for (domain_id d = toggled->place; d < ui->m->domains[toggled->place].end; d++)
		map->view.is_open[d] = d == toggled->place && !toggled->is_open;
	map->view.folding = TREE_BY_HAND;
	map->is_pinned = true;
	list_tree_rows(ui);
	measure_tree_rows(ui);
}

void unfold_whole_tree(struct ui *ui, bool opens)
{
	struct map *map = MAP(ui);
	struct tree_view *view = &map->view;

	map->is_pinned = true;
	if (opens)
		view->folding = view->folding == TREE_FOLDED ? TREE_FITTED : TREE_UNFOLDED;
	else
		view->folding = view->folding == TREE_UNFOLDED ? TREE_FITTED : TREE_FOLDED;
	while (view->folding == TREE_FOLDED && map->selected < ui->m->ndomains &&
	       domain_written_parent(ui->m, map->selected) > view->top)
		map->selected = domain_written_parent(ui->m, map->selected);
	view->opened_for = 0;
}

/* ---- zooming ---- */

void zoom_into_tree(struct ui *ui, domain_id d)
{
	struct map *map = MAP(ui);
	const enum tree_folding folding = map->view.folding;

	vec_push(&map->zooms, (struct tree_zoom){map->view, map->list});
	map->view = (struct tree_view){d, folding == TREE_BY_HAND ? TREE_FITTED : folding,
	                               .is_open = xcalloc(ui->m->ndomains, sizeof(bool))};
	map->selected = place_written(ui->m, d + 1);
	list_to_start(&map->list);
}

bool zoom_out_of_tree(struct ui *ui)
{
	struct map *map = MAP(ui);

	if (!map->zooms.len)
		return false;
	const struct tree_zoom earlier = map->zooms.at[--map->zooms.len];

	free(map->view.is_open);
	map->selected = map->view.top;
	map->view = earlier.view;
	map->list = earlier.list;
	open_way_to(ui, map->selected);
	return true;
}

/* ---- after an edit or a reload ---- */

static bool can_be_open(const struct model *m, place_id p)
{
	return p < m->ndomains && domain_has_children(m, p);
}

static bool has_same_branches(const struct ui *ui, const struct ui *other)
{
	for (domain_id d = ROOT + 1; d < other->m->ndomains; d++)
		if (can_be_open(other->m, d) && same_place(ui, other, d) == NO_PLACE)
			return false;
	return ui->m->ndomains == other->m->ndomains;
}

/* Returns false if the top of the view is gone, or has moved. Other domains open it anew. */
static bool inherit_tree_view(struct ui *ui, const struct ui *other, const struct tree_zoom *was)
{
	struct map *map = MAP(ui);
	const place_id top = same_place(ui, other, was->view.top);

	if (was->view.top != ROOT) {
		if (!can_be_open(ui->m, top) || !domain_contains(ui->m, map->view.top, top))
			return false;
		zoom_into_tree(ui, top);
	}
	map->view.folding = was->view.folding;
	map->view.opened_for = has_same_branches(ui, other) ? was->view.opened_for : 0;
	map->view.names_w = was->view.names_w;
	map->view.least_names_w = was->view.least_names_w;
	map->list = was->list;
	for (domain_id d = ROOT + 1; d < ui->m->ndomains; d++)
		map->view.is_open[d] = false;
	for (domain_id d = ROOT + 1; d < other->m->ndomains; d++)
		if (was->view.is_open[d] && can_be_open(ui->m, same_place(ui, other, d)))
			map->view.is_open[same_place(ui, other, d)] = true;
	return true;
}

void inherit_tree_views(struct ui *ui, const struct ui *other)
{
	const struct map *was = MAP(other);

	VEC_EACH(zoom, &was->zooms)
		if (!inherit_tree_view(ui, other, zoom))
			return;
	inherit_tree_view(ui, other, &(struct tree_zoom){was->view, was->list});
}
