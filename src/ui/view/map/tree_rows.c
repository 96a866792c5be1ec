/*
 * tree_rows - which domains of the tree are open.
 *
 * The way to the selection is always open. Then, as far as the room allows: the ways to what has
 * failed, the levels above the grid's columns, the ways to domains that do harm alone, and the rest
 * from the top. Harm is judged with everything up, so that killing a visible domain moves no row.
 * If a step leaves less room, the branches that are down fold first. Once the user has opened or
 * folded a row, only the user and searches open others.
 */
#include "ui/view/map/map_p.h"

#include "analysis/whatif/lookahead.h"
#include "base/text.h"
#include "model/labels.h"

/* Limits for the failures that are tried: their number, and that times the size of the model. */
enum { MAX_FORECASTS = 600, MAX_FORECAST_WORK = 12000000 };

enum { ZOOM_ROWS = 2 }; /* the path, and the domain itself */

struct tree_opening {
	struct ui *ui;
	bool *is_open;         /* [ndomains] */
	int left;              /* rows; negative if the tree scrolls */
	int names_w;           /* rows that would be wider are only opened if they must be */
	struct state *healthy; /* made when it is needed */
};

static int count_children(const struct model *m, domain_id d)
{
	int n = 0;

	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		n++;
	return n;
}

/* Opens a domain and those around it, if that fits or `must` be. */
static void open_domain(struct tree_opening *o, domain_id d, bool must)
{
	const struct model *m = o->ui->m;
	int rows = 0;

	if (!domain_contains(m, MAP(o->ui)->shown_domain, d) || (o->left <= 0 && !must))
		return;
	for (domain_id above = d; !o->is_open[above]; above = domain_written_parent(m, above))
		rows += count_children(m, above);
	if (rows > o->left && !must)
		return;
	o->left -= rows;
	for (; !o->is_open[d]; d = domain_written_parent(m, d))
		o->is_open[d] = true;
}

/* Returns whether the names of a domain's children fit beside the table. */
static bool are_children_narrow(const struct tree_opening *o, domain_id d)
{
	const struct model *m = o->ui->m;
	const domain_id top = MAP(o->ui)->shown_domain;
	const int depth = (int)domain_written_depth(m, d) - (int)domain_written_depth(m, top) +
	                  (top != ROOT);

	if (count_children(m, d) > o->left)
		return true; /* they have no room anyway */
	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		if (FOLD_SIGN_W + depth + text_cells(place_label(m, place_written(m, child))) > o->names_w)
			return false;
	return true;
}

static void open_way_to(struct tree_opening *o, place_id p, bool must)
{
	if (p != ROOT && p < o->ui->m->ndomains)
		open_domain(o, domain_written_parent(o->ui->m, p), must);
}

static void open_ways_to_failures(struct tree_opening *o)
{
	for (size_t i = state_position(o->ui->state); i-- > 0;) {
		CLEANUP(vec_release) place_list places = step_places(state_step_at(o->ui->state, i));

		VEC_EACH(p, &places)
			if (*p != NO_PLACE && domain_status_of(o->ui, *p).origin == ORIGIN_OWN)
				open_way_to(o, *p, false);
	}
}

static void open_ways_to_replicas(struct tree_opening *o, uint32_t shard)
{
	ARRAY_EACH(d, shard_places(o->ui->m, shard), shard_size(o->ui->m, shard))
		open_way_to(o, *d, false);
}

/* ---- harm ---- */

static bool does_harm_alone(struct tree_opening *o, domain_id d)
{
	uint8_t *known = &MAP(o->ui)->harms[d];

	if (*known != HARM_UNTRIED)
		return *known == HARM_DONE;
	if (!o->healthy)
		o->healthy = state_new(state_first_engine(o->ui->state));
	const struct forecast_total total = lookahead_total(o->healthy, &d, 1);

	*known = total.count[IMPACT_STOP] || total.count[IMPACT_UNSAFE] ? HARM_DONE : HARM_ABSENT;
	return *known == HARM_DONE;
}

/* An only child is no smaller than its parent, so this looks at the first domains that are. */
static void open_if_part_does_harm(struct tree_opening *o, domain_id d)
{
	const struct model *m = o->ui->m;

	while (count_children(m, d) == 1)
		d++;
	if (count_children(m, d) > o->left || !are_children_narrow(o, d))
		return;
	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		if (does_harm_alone(o, child)) {
			open_domain(o, d, false);
			return;
		}
}

/* ---- all domains ---- */

static domain_id next_visible(const struct tree_opening *o, domain_id d)
{
	return place_written(o->ui->m, o->is_open[d] ? d + 1 : o->ui->m->domains[d].end);
}

static void open_if_it_fits(struct tree_opening *o, domain_id d)
{
	open_domain(o, d, MAP(o->ui)->folding == TREE_UNFOLDED);
}

static void open_if_it_is_narrow(struct tree_opening *o, domain_id d)
{
	if (MAP(o->ui)->folding == TREE_UNFOLDED || are_children_narrow(o, d))
		open_if_it_fits(o, d);
}

/* Offers each closed row above the level `end` to `open`, the widest first. */
static void open_levels(struct tree_opening *o, unsigned end,
                        void (*open)(struct tree_opening *o, domain_id d))
{
	const struct model *m = o->ui->m;
	const domain_id top = MAP(o->ui)->shown_domain;

	for (unsigned level = 1; level < end; level++)
		for (domain_id d = top; d < m->domains[top].end; d = next_visible(o, d))
			if (m->domains[d].level == level && !o->is_open[d] && domain_has_children(m, d))
				open(o, d);
}

static void fill_room(struct tree_opening *o)
{
	const struct ui *ui = o->ui;

	open_ways_to_failures(o);
	if (shard_on_map(ui) != NO_SHARD)
		open_ways_to_replicas(o, shard_on_map(ui));
	open_levels(o, ui_widest_level(ui), open_if_it_fits);
	if (!ui->lasting.forecasts_hidden && !is_too_large_for_frame(ui))
		open_levels(o, ui->m->nlevels, open_if_part_does_harm);
	open_levels(o, ui->m->nlevels, open_if_it_is_narrow);
}

static void list_visible_domains(const struct tree_opening *o)
{
	const struct model *m = o->ui->m;
	struct map *map = MAP(o->ui);
	const domain_id top = map->shown_domain;

	const domain_id first = place_written(m, top + (top == ROOT));

	for (domain_id d = first; d < m->domains[top].end; d = next_visible(o, d)) {
		struct tree_row row = {.place = d, .is_open = o->is_open[d]};

		row.depth = (uint8_t)(domain_written_depth(m, d) - domain_written_depth(m, first));
		vec_push(&map->rows, row);
	}
}

void make_tree_rows(struct ui *ui, int room, int names_w)
{
	const struct model *m = ui->m;
	struct map *map = MAP(ui);
	const int shared_rows = m->nshared ? least(1 + (int)m->nshared, room / 3) : 0;
	CLEANUP(free_pointer) bool *is_open = xcalloc(m->ndomains, sizeof(*is_open));
	struct tree_opening o = {
		ui, is_open, .left = room - shared_rows - (map->shown_domain != ROOT ? ZOOM_ROWS : 0),
		.names_w = names_w};

	is_open[map->shown_domain] = true;
	o.left -= count_children(m, map->shown_domain);
	open_way_to(&o, map->revealed, true);
	if (map->folding == TREE_BY_HAND) {
		VEC_EACH(d, &map->opened)
			open_domain(&o, *d, true);
	} else if (map->folding != TREE_FOLDED) {
		fill_room(&o);
	}
	open_way_to(&o, map->selected, true);
	state_free(o.healthy);
	vec_clear(&map->rows);
	if (map->shown_domain != ROOT)
		vec_push(&map->rows, (struct tree_row){.place = NO_PLACE});
	list_visible_domains(&o);
	if (m->nshared)
		vec_push(&map->rows, (struct tree_row){.place = NO_PLACE});
	for (uint32_t i = 0; i < m->nshared; i++)
		vec_push(&map->rows, (struct tree_row){.place = m->ndomains + i});
}

/* ---- less room ---- */

/* From the first row to fold to the last one. */
enum fold_order { FOLD_DOWN, FOLD_UNTOUCHED, FOLD_WITH_FAILURE, FOLD_NEVER };

static enum fold_order fold_order_of(const struct ui *ui, const struct tree_row *row)
{
	const struct map *map = MAP(ui);
	const struct tree_row *end = map->rows.at + map->rows.len;
	enum fold_order order = FOLD_UNTOUCHED;

	if (!row->is_open || !can_fold_row(ui, row))
		return FOLD_NEVER;
	for (const struct tree_row *child = row + 1; child < end && child->depth > row->depth;
	     child++) {
		if (child->is_open || child->place == map->selected)
			return FOLD_NEVER;
		if (domain_status_of(ui, child->place).origin == ORIGIN_OWN)
			order = FOLD_WITH_FAILURE;
	}
	return domain_status_of(ui, row->place).mark != MARK_NONE ? FOLD_DOWN : order;
}

/* Returns the next row to fold, or NULL. Among equals, that is the deepest, and then the last. */
static struct tree_row *find_row_to_fold(const struct ui *ui)
{
	struct tree_row *found = NULL;
	enum fold_order first = FOLD_NEVER;

	VEC_EACH(row, &MAP(ui)->rows) {
		const enum fold_order order = fold_order_of(ui, row);

		if (order < first || (found && order == first && row->depth >= found->depth)) {
			found = row;
			first = order;
		}
	}
	return found;
}

int count_upper_tree_rows(const struct ui *ui)
{
	const struct map *map = MAP(ui);
	const struct model *m = ui->m;
	const uint8_t level = ui_widest_level(ui);
	int n = 0;

	VEC_EACH(row, &map->rows)
		n += map->folding != TREE_FITTED || row->place >= m->ndomains ||
		     m->domains[row->place].level <= level ||
		     (map->selected < m->ndomains &&
		      domain_contains(m, domain_written_parent(m, row->place), map->selected) &&
		      domain_written_parent(m, row->place) != map->selected);
	return n;
}

void fold_tree_rows(struct ui *ui, int room)
{
	struct map *map = MAP(ui);

	while (map->folding == TREE_FITTED && (int)map->rows.len > room) {
		struct tree_row *folded = find_row_to_fold(ui);

		if (!folded)
			return;
		const domain_id d = folded->place;

		folded->is_open = false;
		VEC_KEEP(row, &map->rows, row->place <= d || row->place >= ui->m->domains[d].end);
	}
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
