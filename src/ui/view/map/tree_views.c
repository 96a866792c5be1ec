/* tree_views - how the user changes the tree: by folding rows, and by zooming in and back out */
#include "ui/view/map/map_p.h"

/* ---- folding ---- */

bool can_fold_row(const struct ui *ui, const struct tree_row *row)
{
	return row->place < ui->m->ndomains && row->place != MAP(ui)->shown_domain &&
	       domain_has_children(ui->m, row->place);
}

void toggle_tree_row(struct ui *ui, const struct tree_row *toggled)
{
	struct map *map = MAP(ui);

	vec_clear(&map->opened);
	VEC_EACH(row, &map->rows)
		if (row->is_open && !domain_contains(ui->m, toggled->place, row->place))
			vec_push(&map->opened, row->place);
	if (!toggled->is_open)
		vec_push(&map->opened, toggled->place);
	map->folding = TREE_BY_HAND;
	map->revealed = toggled->place;
	map->is_pinned = true;
	map->laid_out_for = 0;
}

void unfold_whole_tree(struct ui *ui, bool opens)
{
	struct map *map = MAP(ui);

	map->is_pinned = true;
	if (opens)
		map->folding = map->folding == TREE_FOLDED ? TREE_FITTED : TREE_UNFOLDED;
	else
		map->folding = map->folding == TREE_UNFOLDED ? TREE_FITTED : TREE_FOLDED;
	while (map->folding == TREE_FOLDED && map->selected < ui->m->ndomains &&
	       domain_written_parent(ui->m, map->selected) > map->shown_domain)
		map->selected = domain_written_parent(ui->m, map->selected);
	map->revealed = map->selected;
}

/* ---- zooming ---- */

void zoom_into_tree(struct ui *ui, domain_id d)
{
	struct map *map = MAP(ui);

	vec_push(&map->zooms, (struct tree_view){map->shown_domain, map->revealed, map->folding,
	                                         map->opened, map->list});
	map->opened = (place_list){0};
	if (map->folding == TREE_BY_HAND)
		map->folding = TREE_FITTED;
	map->shown_domain = d;
	map->selected = map->revealed = place_written(ui->m, d + 1);
	list_to_start(&map->list);
}

bool zoom_out_of_tree(struct ui *ui)
{
	struct map *map = MAP(ui);

	if (!map->zooms.len)
		return false;
	const struct tree_view earlier = map->zooms.at[--map->zooms.len];

	vec_free(&map->opened);
	map->selected = map->shown_domain;
	map->shown_domain = earlier.shown_domain;
	map->revealed = earlier.revealed;
	map->folding = earlier.folding;
	map->opened = earlier.opened;
	map->list = earlier.list;
	return true;
}

/* ---- after an edit or a reload ---- */

static bool can_be_open(const struct model *m, place_id p)
{
	return p < m->ndomains && domain_has_children(m, p);
}

/* Returns false if the top of the view is gone, or has moved. */
static bool inherit_tree_view(struct ui *ui, const struct ui *other, const struct tree_view *was)
{
	struct map *map = MAP(ui);
	const place_id top = same_place(ui, other, was->shown_domain);

	if (was->shown_domain != ROOT) {
		if (!can_be_open(ui->m, top) || !domain_contains(ui->m, map->shown_domain, top))
			return false;
		zoom_into_tree(ui, top);
	}
	map->revealed = same_place(ui, other, was->revealed);
	map->folding = was->folding;
	map->list = was->list;
	VEC_EACH(d, &was->opened)
		if (can_be_open(ui->m, same_place(ui, other, *d)))
			vec_push(&map->opened, same_place(ui, other, *d));
	return true;
}

void inherit_tree_views(struct ui *ui, const struct ui *other)
{
	const struct map *was = MAP(other);

	VEC_EACH(view, &was->zooms)
		if (!inherit_tree_view(ui, other, view))
			return;
	inherit_tree_view(ui, other,
	                  &(struct tree_view){was->shown_domain, was->revealed, was->folding,
	                                      was->opened, was->list});
}
