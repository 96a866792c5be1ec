/* map_tree - the part of the topology that the map draws, and its items */
#include "ui/view/map/map_p.h"

#include <string.h>

#include "model/names.h"

uint32_t map_count_children(const struct model *m, domain_id d, uint32_t most)
{
	uint32_t n = 0;

	for (domain_id c = d + 1; c < m->domains[d].end && n <= most; c = m->domains[c].end)
		n++;
	return n;
}

bool map_is_leaf(const struct ui *ui, domain_id d)
{
	return !domain_has_children(ui->m, d) || ui->m->domains[d].level >= MAP(ui)->shape.depth;
}

void map_list_children(const struct model *m, domain_id d, place_list *ret)
{
	for (domain_id c = d + 1; c < m->domains[d].end; c = m->domains[c].end)
		vec_push(ret, c);
}

enum map_look map_look_of(const struct ui *ui, domain_id d)
{
	const struct map_shape *shape = &MAP(ui)->shape;
	const unsigned level = ui->m->domains[d].level;

	if (map_is_leaf(ui, d))
		return level <= shape->framed ? MAP_TILE : MAP_ROW;
	if (level <= shape->framed)
		return MAP_BOX;
	return level >= shape->leads ? MAP_LEAD : MAP_NAME;
}

const char *map_short_name(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);

	if (d == ROOT || m->domains[d].parent == ROOT || domain_has_children(m, d))
		return name;
	const char *above = place_name(m, m->domains[d].parent);
	size_t same = strlen(above);
	if (!same || strncmp(name, above, same) != 0 || !name[same] || !name[same + 1])
		return name;
	return strchr("-_.", name[same]) ? name + same + 1 : name;
}

struct map_item *map_add_item(struct map *map, domain_id d, enum map_look look, struct rect r)
{
	vec_push(&map->items, (struct map_item){.place = d, .look = look, .r = r});
	return &map->items.at[map->items.len - 1];
}

const struct map_item *map_selected(const struct ui *ui)
{
	const struct map *map = MAP(ui);

	return map->list.cur < map->items.len ? &map->items.at[map->list.cur] : NULL;
}

place_id map_place(const struct ui *ui)
{
	const struct map_item *at = map_selected(ui);

	if (MAP(ui)->kept != NO_PLACE)
		return MAP(ui)->kept;
	return at && at->look != MAP_HIDDEN ? at->place : NO_PLACE;
}

bool map_hides_inside_of_selection(const struct ui *ui)
{
	const struct domain *all = ui->m->domains;
	const place_id p = map_place(ui);

	if (p >= ui->m->ndomains || p == MAP(ui)->shown_domain)
		return false;
	return domain_has_children(ui->m, p) && all[all[p].end - 1].level > MAP(ui)->shape.depth;
}
