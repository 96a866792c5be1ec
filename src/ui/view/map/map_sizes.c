/*
 * map_sizes - the least width of each domain for each height, as with the shape functions of a
 * slicing floorplan. Children stand in rows of equal length, and each length is tried.
 *
 * The results are exact, so what fits in a window also fits in every larger one.
 */
#include "base/text.h"
#include "ui/view/map/map_p.h"

enum {
	TOO_WIDE = UI_MAX_W + 1,
	WIDEST_NAME = 30, /* a longer name may be shortened */
	FRAME_W = 4,      /* two borders, and a blank beside each */
	MAX_SERVICE_ROWS = 3,
};

int map_leaf_height(const struct ui *ui)
{
	return ui->touch && ui_is_narrow(ui) ? FINGER_H : 1;
}

/* It includes a cell for the sign after the name, and in roomy shapes a blank. */
static int width_of_name(const struct ui *ui, domain_id d)
{
	const int cells = least(text_cells(map_short_name(ui->m, d)), WIDEST_NAME) + 1 +
	                  (MAP(ui)->shape.detail <= MAP_WORDS);

	return map_leaf_height(ui) > 1 ? larger(cells, FINGER_W) : cells;
}

int map_longest_child(const struct ui *ui, domain_id parent)
{
	int longest = 0;

	for (domain_id c = parent + 1; c < ui->m->domains[parent].end; c = ui->m->domains[c].end)
		longest = larger(longest, width_of_name(ui, c));
	return longest;
}

/* Returns the cells that follow a name: the tag, and the contents. */
static int width_after_name(const struct ui *ui, domain_id d)
{
	CLEANUP(sb_release) struct strbuf contents = {0};

	add_map_contents(&contents, ui, d);
	return map_tag_width(ui, d) + (contents.len ? 1 + text_cells(sb_text(&contents)) : 0);
}

struct map_margins map_margins_of(const struct map_sizes *s, domain_id d)
{
	const enum map_look look = map_look_of(s->ui, d);
	const int padding = MAP(s->ui)->shape.detail < MAP_MARKS;
	const int name_w = s->name_w[s->ui->m->domains[d].level];

	if (look == MAP_LEAD)
		return (struct map_margins){.left = name_w + width_after_name(s->ui, d) + MAP_GAP};
	if (look == MAP_NAME)
		return (struct map_margins){.left = 1 + padding, .top = 1};
	const int side = map_look_of(s->ui, d + 1) == MAP_BOX ? 1 : 1 + padding;

	return (struct map_margins){side, side, 1, 1};
}

static int *new_widths(struct map_sizes *s)
{
	int *widths = arena_alloc(&s->arena, ((size_t)s->h + 1) * sizeof(*widths));

	for (int h = 0; h <= s->h; h++)
		widths[h] = TOO_WIDE;
	return widths;
}

/* ---- children ---- */

int map_column_width(const struct ui *ui, domain_id parent)
{
	int after = 0;

	for (domain_id c = parent + 1; c < ui->m->domains[parent].end; c = ui->m->domains[c].end) {
		if (map_look_of(ui, c) != MAP_ROW || MAP(ui)->shape.detail == MAP_SERVICES)
			return 0;
		after = larger(after, width_after_name(ui, c));
	}
	return map_longest_child(ui, parent) + after;
}

int map_width_of_row(const struct map_sizes *s, const domain_id *row, size_t n, int h)
{
	int width = -MAP_GAP;

	for (size_t i = 0; i < n && width < TOO_WIDE; i++)
		width += s->widths[row[i]][h] + MAP_GAP;
	return least(width, TOO_WIDE);
}

int map_height_of_row(const struct map_sizes *s, const domain_id *row, size_t n, int w)
{
	int h = 1;

	while (h <= s->h && map_width_of_row(s, row, n, h) > w)
		h++;
	return h;
}

bool map_can_be_row(const struct map_sizes *s, const place_list *children, size_t n, int w)
{
	const bool has_lists = MAP(s->ui)->shape.detail == MAP_SERVICES &&
	                       map_look_of(s->ui, children->at[0]) == MAP_ROW;

	return n <= (has_lists ? 1 : children->len) && map_width_of_row(s, children->at, n, s->h) <= w;
}

/* Lowers `widths` to what rows of this length need. Each further line goes to the widest row. */
static void try_row_length(const struct map_sizes *s, const place_list *children, size_t length,
                           int *widths)
{
	const size_t nrows = (children->len + length - 1) / length;
	CLEANUP(free_pointer) struct rect *rows = xcalloc(nrows, sizeof(*rows));
	size_t widest = 0;

	ARRAY_EACH(row, rows, nrows)
		row->w = TOO_WIDE;
	for (int h = 1; h <= s->h && nrows <= (size_t)s->h; h++) {
		const size_t first = widest * length;

		rows[widest].h++;
		rows[widest].w = map_width_of_row(s, &children->at[first],
		                                  MIN(length, children->len - first), rows[widest].h);
		for (size_t i = 0; i < nrows; i++)
			if (rows[i].w > rows[widest].w)
				widest = i;
		widths[h] = least(widths[h], rows[widest].w);
	}
}

static void measure_columns(const struct map_sizes *s, int n, int column_w, int *widths)
{
	for (int h = map_leaf_height(s->ui); h <= s->h; h++) {
		const int rows = h / map_leaf_height(s->ui), columns = (n + rows - 1) / rows;

		widths[h] = least(columns * (column_w + MAP_GAP) - MAP_GAP, TOO_WIDE);
	}
}

static const int *measure_domain(struct map_sizes *s, domain_id d, int name_w);

static const int *measure_children(struct map_sizes *s, domain_id parent)
{
	CLEANUP(vec_release) place_list children = {0};
	const int column_w = map_column_width(s->ui, parent);
	int *widths = new_widths(s);

	map_list_children(s->ui->m, parent, &children);
	if (column_w) {
		measure_columns(s, (int)children.len, column_w, widths);
		return widths;
	}
	const int name_w = map_longest_child(s->ui, parent);

	VEC_EACH(child, &children) {
		s->widths[*child] = measure_domain(s, *child, name_w);
		if (s->widths[*child][s->h] > s->w)
			return widths;
	}
	for (size_t n = 1; map_can_be_row(s, &children, n, s->w); n++)
		try_row_length(s, &children, n, widths);
	return widths;
}

/* ---- one domain ---- */

/* Returns the cells for the services of a leaf in so many rows, or 0 if it shows none. */
static int width_of_text(const struct ui *ui, domain_id d, int rows)
{
	return MAP(ui)->shape.detail == MAP_SERVICES ? width_of_services(ui, d, rows) : 0;
}

/* A tile has its name in the upper border, then a row for its tag, and then its services. */
static void measure_tile(const struct map_sizes *s, domain_id d, int *widths)
{
	enum { LEAST_H = 3 };
	const int label_w = larger(width_of_name(s->ui, d), width_after_name(s->ui, d));

	for (int h = LEAST_H; h <= s->h; h++) {
		if (h - LEAST_H > MAX_SERVICE_ROWS)
			widths[h] = widths[h - 1];
		else
			widths[h] = FRAME_W + larger(label_w, width_of_text(s->ui, d, h - LEAST_H));
	}
}

static void measure_row(const struct map_sizes *s, domain_id d, int name_w, int *widths)
{
	const int label_w = name_w + width_after_name(s->ui, d), least_h = map_leaf_height(s->ui);

	for (int h = least_h; h <= s->h; h++) {
		if (h - least_h >= MAX_SERVICE_ROWS)
			widths[h] = widths[h - 1];
		else
			widths[h] = label_w + 1 + width_of_text(s->ui, d, h - least_h + 1);
	}
}

/* A frame can have its name in the upper border, and the rest in the lower one. */
static void measure_parent(struct map_sizes *s, domain_id d, int name_w, int *widths)
{
	const struct map_margins around = map_margins_of(s, d);
	const int *inside = measure_children(s, d), after = width_after_name(s->ui, d);
	const int around_h = around.top + around.bottom;
	const int label_w = around.bottom ? FRAME_W + larger(width_of_name(s->ui, d), after) :
	                                    name_w + after;

	for (int h = around_h; h <= s->h; h++)
		widths[h] = larger(label_w, around.left + inside[h - around_h] + around.right);
}

/* `name_w` is the width of the longest name among its siblings. */
static const int *measure_domain(struct map_sizes *s, domain_id d, int name_w)
{
	const enum map_look look = map_look_of(s->ui, d);
	int *widths = new_widths(s);

	if (MAP(s->ui)->shape.detail == MAP_SERVICES)
		hosted_services_find(s->ui, d);
	if (look == MAP_TILE)
		measure_tile(s, d, widths);
	else if (look == MAP_ROW)
		measure_row(s, d, name_w, widths);
	else
		measure_parent(s, d, name_w, widths);
	return widths;
}

/* ---- the whole map ---- */

/* Sets `name_w`. Stops and returns false once the names alone would cover the whole map. */
static bool measure_names(struct map_sizes *s)
{
	const struct domain *all = s->ui->m->domains;
	const domain_id inside = MAP(s->ui)->shown_domain;
	int cells = s->w * s->h;

	for (domain_id d = inside + 1; d < all[inside].end && cells >= 0;) {
		const int w = width_of_name(s->ui, d);

		s->name_w[all[d].level] = larger(s->name_w[all[d].level], w);
		cells -= w + map_tag_width(s->ui, d);
		d = map_is_leaf(s->ui, d) ? all[d].end : d + 1;
	}
	return cells >= 0;
}

bool map_sizes_measure(struct map_sizes *ret, struct ui *ui, struct rect room)
{
	*ret = (struct map_sizes){.ui = ui, .w = room.w, .h = room.h};
	if (room.h < 1 || !measure_names(ret))
		return false;
	ret->widths = xcalloc(ui->m->ndomains, sizeof(*ret->widths));
	return measure_children(ret, MAP(ui)->shown_domain)[room.h] <= room.w;
}

void map_sizes_release(struct map_sizes *s)
{
	free(s->widths);
	arena_release(&s->arena);
}
