/* slide_sheet - lays out a slide: its text, the grid of replicas, and the lines below it. */
#include "ui/view/lesson/lesson_p.h"

enum {
	USUAL_SPEECH_H = 4,  /* the picture has the same size on all slides with no more text */
	MIN_PICTURE_H = 9,
	MAX_PICTURE_W = 130, /* a wider one would be hard to follow */
};

void slide_sheet_init(struct slide_sheet *sheet)
{
	*sheet = (struct slide_sheet){.picture = grid_picture_new()};
	grid_init(&sheet->cells, false);
}

void slide_sheet_release(struct slide_sheet *sheet)
{
	lines_release(&sheet->speech);
	lines_release(&sheet->lines);
	grid_picture_free(sheet->picture);
	grid_release(&sheet->cells);
}

void slide_sheet_lay_out(struct ui *ui, struct slide_sheet *sheet, struct rect r, int kept_rows,
                         place_id lit)
{
	int speech_h = (int)sheet->speech.all.len, gap = r.h >= 18;
	int room = r.h - larger(speech_h, USUAL_SPEECH_H) - 3 * gap - kept_rows;
	int least_room = r.w + 2 < FULL_W ? 2 * MIN_PICTURE_H : MIN_PICTURE_H; /* lines of two rows */

	if (!sheet->scrolls)
		least_room = least(least_room, r.h - speech_h - 3 * gap);
	sheet->cells.ascii = ui->ascii;
	grid_picture_draw(ui, sheet->picture, &sheet->cells, least(r.w, MAX_PICTURE_W),
	                  larger(room, least_room), lit);
	sheet->speech_y = gap;
	sheet->picture_y = sheet->speech_y + speech_h + (speech_h ? gap : 0);
	sheet->lines_y = sheet->picture_y + sheet->cells.h + gap;
}

static void draw_text_row(const struct lines *ls, int line, struct grid *g, struct rect row)
{
	if (line < 0 || line >= (int)ls->all.len)
		return;
	lines_put(ls, (size_t)line, g, row);
	if (ls->all.at[line].section)
		grid_link(g, row.x, row.y, row.w, (uint16_t)ls->all.at[line].section);
}

/* The picture has a margin of one cell on each side. */
static void draw_picture_row(const struct grid *cells, int y, struct grid *g, struct rect row)
{
	if (y < 0 || y >= cells->h)
		return;
	for (int x = 0; x < cells->w && row.x - 1 + x < g->w; x++) {
		struct cell *to = grid_at(g, row.x - 1 + x, row.y);

		*to = *grid_at(cells, x, y);
		to->link = 0;
	}
}

void slide_sheet_draw(const struct slide_sheet *sheet, int top, struct grid *g, struct rect r)
{
	for (int i = 0; i < r.h; i++) {
		struct rect row = {.x = r.x, .y = r.y + i, .w = r.w, .h = 1};

		draw_text_row(&sheet->speech, top + i - sheet->speech_y, g, row);
		draw_picture_row(&sheet->cells, top + i - sheet->picture_y, g, row);
		draw_text_row(&sheet->lines, top + i - sheet->lines_y, g, row);
	}
}
