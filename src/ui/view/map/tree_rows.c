/*
 * tree_rows - which domains of the tree are open.
 *
 * It is opened once for a window: the way to the selection, and then the most harmful branches, as
 * far as the room allows. Harm is judged with everything up. After that, a search or a step only
 * opens the way to a domain that it names, and nothing but the user folds one.
 */
#include "ui/view/map/map_p.h"

#include "analysis/whatif/lookahead.h"
#include "base/text.h"
#include "model/labels.h"

/* Limits for the failures that are tried: their number, and that times the size of the model. */
enum { MAX_FORECASTS = 600, MAX_FORECAST_WORK = 12000000, MAX_SIBLINGS_TRIED = 50 };

/* ---- the rows ---- */

static int count_children(const struct model *m, domain_id d)
{
	int n = 0;

	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		n++;
	return n;
}

void list_tree_rows(struct ui *ui)
{
	const struct model *m = ui->m;
	struct map *map = MAP(ui);
	const domain_id top = map->view.top, first = place_written(m, top + (top == ROOT));

	vec_clear(&map->rows);
	if (top != ROOT)
		vec_push(&map->rows, (struct tree_row){.place = NO_PLACE});
	for (domain_id d = first; d < m->domains[top].end;) {
		const int depth = (int)(domain_written_depth(m, d) - domain_written_depth(m, first));
		const bool is_open = d == top || map->view.is_open[d];

		vec_push(&map->rows, (struct tree_row){d, depth, is_open});
		d = place_written(m, is_open ? d + 1 : m->domains[d].end);
	}
	if (m->nshared)
		vec_push(&map->rows, (struct tree_row){.place = NO_PLACE});
	for (uint32_t i = 0; i < m->nshared; i++)
		vec_push(&map->rows, (struct tree_row){.place = m->ndomains + i});
}

int count_all_tree_rows(const struct ui *ui)
{
	const struct model *m = ui->m;
	int n = m->nshared ? 1 + (int)m->nshared : 0;

	for (domain_id d = ROOT + 1; d < m->ndomains && n < UI_MAX_H; d++)
		n += !place_is_hidden(m, d);
	return n + (MAP(ui)->view.top != ROOT);
}

void open_way_to(struct ui *ui, place_id p)
{
	const struct tree_view *view = &MAP(ui)->view;

	while (p < ui->m->ndomains && p != view->top && domain_contains(ui->m, view->top, p)) {
		p = domain_written_parent(ui->m, p);
		view->is_open[p] = true;
	}
	list_tree_rows(ui);
}

/* ---- the most harmful branches first ---- */

struct folded_row {
	domain_id domain;
	int depth;
	uint32_t harm;
};

struct tree_opening {
	struct ui *ui;
	VEC(struct folded_row) candidates;
	int left;              /* rows; negative if the tree scrolls */
	int shared_rows;       /* that are kept for the shared domains, besides these */
	int names_w;           /* wider rows aren't opened below the top */
	int harm_depth;        /* of the highest domain that does harm, and had to stay folded */
	struct state *healthy; /* made when it is needed */
};

static uint32_t harm_of_domain(struct tree_opening *o, domain_id d)
{
	uint32_t *known = &MAP(o->ui)->harms[d];

	if (o->ui->lasting.forecasts_hidden || is_too_large_for_frame(o->ui))
		return 0;
	if (!*known && !o->healthy)
		o->healthy = state_new(state_first_engine(o->ui->state));
	if (!*known)
		*known = 1 + lookahead_service_harm(o->healthy, d);
	return *known - 1;
}

static void offer_row(struct tree_opening *o, domain_id d, int depth)
{
	if (domain_has_children(o->ui->m, d) && o->candidates.len < MAX_FORECASTS)
		vec_push(&o->candidates, (struct folded_row){d, depth, harm_of_domain(o, d)});
}

/* Removes the most harmful candidate, and returns it. Among equals, that is the highest. */
static struct folded_row take_worst_row(struct tree_opening *o)
{
	struct folded_row *worst = o->candidates.at;

	VEC_EACH(row, &o->candidates)
		if (order_by(order_by(ORDER(worst->harm, row->harm), ORDER(row->depth, worst->depth)),
		             ORDER(row->domain, worst->domain)) < 0)
			worst = row;
	const struct folded_row taken = *worst;

	*worst = o->candidates.at[--o->candidates.len];
	return taken;
}

/* Returns whether the names of a domain's children fit beside the table. */
static bool are_children_narrow(const struct tree_opening *o, struct folded_row row)
{
	const struct model *m = o->ui->m;
	const int cells = o->names_w - width_around_tree_name(o->ui);

	for (domain_id child = row.domain + 1; child < m->domains[row.domain].end;
	     child = m->domains[child].end)
		if (row.depth + 1 + text_cells(place_label(m, place_written(m, child))) > cells)
			return false;
	return true;
}

/* No harmless domain is open beside a harmful one that is folded. Harm outranks shared domains. */
static bool should_open(const struct tree_opening *o, struct folded_row row)
{
	const struct model *m = o->ui->m;
	const bool is_top = m->domains[row.domain].level < ui_widest_level(o->ui) ||
	                    (row.harm && !row.depth);

	if (count_children(m, row.domain) > o->left + (row.harm && !row.depth ? o->shared_rows : 0))
		return false;
	return (row.harm || row.depth < o->harm_depth) && (is_top || are_children_narrow(o, row));
}

static void open_harmful_branches(struct tree_opening *o)
{
	const struct model *m = o->ui->m;
	struct map *map = MAP(o->ui);

	VEC_EACH(row, &map->rows)
		if (row->place < m->ndomains && !row->is_open && o->left + o->shared_rows > 0)
			offer_row(o, row->place, row->depth);
	while (o->candidates.len && o->left + o->shared_rows > 0) {
		const struct folded_row row = take_worst_row(o);

		if (!should_open(o, row)) {
			o->harm_depth = row.harm ? least(o->harm_depth, row.depth) : o->harm_depth;
			continue;
		}
		map->view.is_open[row.domain] = true;
		o->left -= count_children(m, row.domain);
		for (domain_id child = row.domain + 1; child < m->domains[row.domain].end && o->left > 0;
		     child = m->domains[child].end)
			offer_row(o, place_written(m, child), row.depth + 1);
	}
}

/* The grid only proposes a domain that it has on the screen, which may be a harmless one. */
static void select_worst_sibling(struct tree_opening *o)
{
	const struct model *m = o->ui->m;
	struct map *map = MAP(o->ui);

	if (map->is_pinned || map->selected >= m->ndomains || !all_is_up(o->ui) ||
	    o->ui->requirements.missed || harm_of_domain(o, map->selected))
		return;
	const domain_id parent = domain_written_parent(m, map->selected);
	int tried = 0;

	for (domain_id d = parent + 1; d < m->domains[parent].end && tried++ < MAX_SIBLINGS_TRIED;
	     d = m->domains[d].end)
		if (harm_of_domain(o, place_written(m, d)) > harm_of_domain(o, map->selected))
			map->selected = place_written(m, d);
}

void open_tree(struct ui *ui, int room, int names_w)
{
	const struct model *m = ui->m;
	struct map *map = MAP(ui);
	const int all_shared = m->nshared ? 1 + (int)m->nshared : 0;
	struct tree_opening o = {ui, .shared_rows = least(all_shared, room / 3), .names_w = names_w,
	                         .harm_depth = MAX_LEVELS};

	for (domain_id d = 0; d < m->ndomains && map->view.folding != TREE_BY_HAND; d++)
		map->view.is_open[d] = map->view.folding == TREE_UNFOLDED && domain_has_children(m, d);
	select_worst_sibling(&o);
	open_way_to(ui, map->selected);
	o.left = room - o.shared_rows - ((int)map->rows.len - all_shared);
	if (map->view.folding == TREE_FITTED)
		open_harmful_branches(&o);
	list_tree_rows(ui);
	state_free(o.healthy);
	vec_free(&o.candidates);
}

size_t find_tree_row(const struct ui *ui, place_id p)
{
	size_t i = 0;

	while (i < MAP(ui)->rows.len && MAP(ui)->rows.at[i].place != p)
		i++;
	return i;
}

void list_map_forecasts(const struct ui *ui, place_list *ret)
{
	const struct map *map = MAP(ui);
	const uint64_t size = 1ull + ui->m->nshards + 32ull * ui->m->nservices + ui->m->ndomains;
	const size_t end = ret->len + (size_t)MIN(MAX_FORECAST_WORK / size, (uint64_t)MAX_FORECASTS);

	for (int depth = 0; depth <= MAX_LEVELS && !map_has_subject(ui); depth++)
		for (size_t i = map->list.top; i < list_end(&map->list) && ret->len < end; i++)
			if (map->rows.at[i].depth == depth && map->rows.at[i].place != NO_PLACE)
				vec_push(ret, map->rows.at[i].place);
}
