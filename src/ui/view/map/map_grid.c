/* map_grid - the grid of all replicas below the table, as a picture without verdicts */
#include "ui/view/map/map_p.h"

#include "base/table.h"

static uint64_t hash_selection(const struct ui *ui)
{
	uint64_t hash = hash_mix(MAP(ui)->selected);

	VEC_EACH(place, &ui->marked)
		hash = hash_mix(hash ^ (*place + 1ull));
	return hash;
}

static void redraw_map_grid(struct ui *ui)
{
	struct map_grid *grid = &MAP(ui)->grid;
	const struct picture_request request = {.w = grid->room.w - 1,
	                                        .h = grid->room.h,
	                                        .is_dense = true,
	                                        .is_bare = true,
	                                        .lit = MAP(ui)->selected};

	if (!grid->picture) {
		grid->picture = grid_picture_new();
		grid_init(&grid->cells, ui->ascii);
	}
	grid->selection = hash_selection(ui);
	grid_picture_draw(ui, grid->picture, &grid->cells, &request);
}

int place_map_grid(struct ui *ui, struct rect room)
{
	struct map_grid *grid = &MAP(ui)->grid;

	grid->room = room;
	if (room.h < LEAST_GRID_H || is_too_large_for_frame(ui) || !MAP(ui)->services.len) {
		grid->room.h = 0;
		return 0;
	}
	redraw_map_grid(ui);
	if (!grid->cells.h)
		grid->room.h = 0;
	return grid->cells.h;
}

void follow_selection_in_grid(struct ui *ui)
{
	if (MAP(ui)->grid.room.h && MAP(ui)->grid.selection != hash_selection(ui))
		redraw_map_grid(ui);
}

void draw_map_grid(const struct ui *ui, struct grid *g)
{
	const struct map_grid *grid = &MAP(ui)->grid;

	for (int y = 0; y < least(grid->room.h, grid->cells.h); y++)
		grid_copy_row(g, grid->room.x - 1, grid->room.y + y, &grid->cells, y);
}

place_id place_in_map_grid(struct ui *ui, int x, int y)
{
	const struct map_grid *grid = &MAP(ui)->grid;

	if (!rect_contains(grid->room, x, y) || y >= grid->room.y + grid->cells.h)
		return NO_PLACE;
	return grid_picture_place_at(ui, grid->picture, x - grid->room.x + 1, y - grid->room.y);
}

void map_grid_release(struct map_grid *grid)
{
	if (!grid->picture)
		return;
	grid_picture_free(grid->picture);
	grid_release(&grid->cells);
}
