/* slide_layout - lays out a slide: its text, the grid of replicas, and the lines below it. */
#include "ui/view/lesson/lesson_p.h"

#include <string.h>

enum {
	USUAL_SPEECH_H = 3, /* the picture stays in its place on all slides with no more text */
	CAUSES_H = 2,       /* rows that a scenario keeps for its reasons */
	MAX_SPEECH_W = 110, /* longer lines would be hard to follow */
	MAX_TABLE_W = 150,
};

void slide_layout_init(struct slide_layout *layout)
{
	*layout = (struct slide_layout){.picture = grid_picture_new()};
	grid_init(&layout->cells, false);
}

void slide_layout_release(struct slide_layout *layout)
{
	lines_release(&layout->speech);
	lines_release(&layout->lines);
	grid_picture_free(layout->picture);
	grid_release(&layout->cells);
}

/* ---- the parts ---- */

/* Returns the rows for the lines. All slides keep as many, so the picture keeps its size. */
static int count_kept_rows(const struct ui *ui, const struct slide_layout *layout,
                           const struct lesson_step *slide)
{
	if (!slide)
		return CAUSES_H;
	return larger((int)LESSON(ui)->rows.len + 2,
	              layout->is_for_audience ? (int)MAX_CHOICES + 1 : 0);
}

static void draw_slide_picture(struct ui *ui, struct slide_layout *layout,
                               const struct lesson_step *slide, int w, int room)
{
	const struct lesson *l = LESSON(ui);
	const bool is_lesson = slide && slide != &l->quiz;

	layout->cells.ascii = ui->ascii;
	grid_picture_draw(
		ui, layout->picture, &layout->cells,
		&(struct picture_request){.w = w,
	                              .h = room - least(count_kept_rows(ui, layout, slide), room / 2),
	                              .may_grow = !layout->is_for_audience,
	                              .is_lesson = is_lesson,
	                              .lit = slide ? slide->show : NO_PLACE,
	                              .ledger = is_lesson && l->ledger.shards.len ? &l->ledger : NULL});
}

static void update_answers(struct ui *ui, const struct lesson_step *slide)
{
	const struct questions questions = slide ? lesson_questions(ui) : (struct questions){0};

	lesson_update_answers(ui, &questions);
}

static bool is_explained(const struct lesson_step *slide)
{
	return slide->explain || (slide->say && slide->act != LESSON_ASK);
}

/* The causes are left out if the text explains the result, or if they don't all fit. */
static void write_results(struct ui *ui, const struct lesson_step *slide, struct lines *ls,
                          int width, int room)
{
	update_answers(ui, slide);
	write_answer_table(ui, ls, width);
	const size_t table_end = ls->all.len;
	const bool shows_plan = slide && slide->shows_plan;

	if (slide && is_explained(slide) && !shows_plan)
		return;
	if (table_end)
		lines_begin(ls, NO_PLACE);
	write_reasons(ui, ls, width, shows_plan ? REASONS_PLAN : REASONS_CAUSES);
	if ((int)ls->all.len > room && !shows_plan)
		ls->all.len = table_end;
}

/* Notes take the place of the picture: what `whatif` tells an operator, and the description. */
static void write_notes(struct ui *ui, const struct lesson_step *slide, struct lines *ls, int width)
{
	CLEANUP(free_pointer) char *about = xstrdup(ui->m->about);

	update_answers(ui, slide);
	write_reasons(ui, ls, width, REASONS_FOR_OPERATORS);
	if (ls->all.len)
		lines_begin(ls, NO_PLACE);
	for (char *at = about; (at = strchr(at, '\n'));)
		*at = ' ';
	lines_wrap(ls, NO_PLACE, STYLE_FAINT, 0, width, *about ? about : "The file has no notes.");
}

void slide_layout_write(struct ui *ui, struct slide_layout *layout, const struct lesson_step *slide,
                        struct rect r)
{
	const int w = least(r.w, MAX_TABLE_W), gap = (r.h >= 18) + (r.h >= 40);

	write_speech(ui, slide, &layout->speech, least(w, MAX_SPEECH_W));
	const int speech_h = (int)layout->speech.all.len;

	layout->margin = (r.w - w) / 2;
	layout->speech_y = gap;
	layout->picture_y = gap + (speech_h ? larger(speech_h, gap ? USUAL_SPEECH_H : 0) + gap : 0);
	lines_clear(&layout->lines);
	if (PRESENTATION(ui)->notes && layout->is_for_audience == (ui->open == VIEW_STAGE)) {
		grid_reset(&layout->cells, w, 0);
		layout->lines_y = layout->picture_y;
		write_notes(ui, slide, &layout->lines, w);
		return;
	}
	draw_slide_picture(ui, layout, slide, w, r.h - layout->picture_y - gap);
	layout->lines_y = layout->picture_y + layout->cells.h + gap;
	if (!slide || !lesson_is_asking(ui))
		write_results(ui, slide, &layout->lines, w, r.h - layout->lines_y);
	else if (layout->is_for_audience)
		write_quiz_for_audience(ui, &layout->lines, w);
	else
		write_quiz(ui, &layout->lines, w, r.h - layout->lines_y);
}

/* ---- drawing ---- */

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

void slide_layout_draw(const struct slide_layout *layout, int top, struct grid *g, struct rect r)
{
	for (int i = 0; i < r.h; i++) {
		struct rect row = {r.x + layout->margin, r.y + i, r.w - layout->margin, 1};

		draw_text_row(&layout->speech, top + i - layout->speech_y, g, row);
		draw_picture_row(&layout->cells, top + i - layout->picture_y, g, row);
		draw_text_row(&layout->lines, top + i - layout->lines_y, g, row);
	}
}
