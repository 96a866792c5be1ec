/* slide_text - the title of a slide, and its text. */
#include "ui/view/lesson/lesson_p.h"

#include "ui/core/ui_actions_p.h"

/* Says what comes after the last slide. */
static void write_end(const struct ui *ui, struct lines *ls, int width)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (ui->touch) {
		lines_start(ls, INK_PLAIN, ui->next_lesson ? "Next lesson: " : "End of the lesson. ");
		if (ui->next_lesson)
			lines_add_link(ls, link_to_command(ui, "next-slide"), ui->next_title);
		else if (ui->open == VIEW_LESSON)
			lines_add_link(ls, link_to_command(ui, "try"), "Try it yourself");
		return;
	}
	if (ui->next_lesson)
		sb_addf(&text, "Next lesson: %s. %s %s.", ui->next_title, ui_press_word(ui, "Press"),
		        ui_key(ui, "next-slide"));
	else
		sb_addf(&text, "End of the lesson. %s %s to try it yourself.", ui_press_word(ui, "Press"),
		        ui_key(ui, "try"));
	lines_wrap(ls, NO_PLACE, INK_FOCUS, 0, width, sb_text(&text));
}

void lesson_write_speech(const struct ui *ui, struct lines *ls, int width)
{
	const struct lesson_step *slide = lesson_slide(ui);

	lines_clear(ls);
	if (slide->say) {
		lines_wrap(ls, NO_PLACE, INK_STRONG, 0, width, slide->say);
	} else if (slide->nsteps && !lesson_is_asking(ui)) {
		CLEANUP(sb_release) struct strbuf steps = {0};

		sb_add_sequence(&steps, ui->m, slide->steps, slide->nsteps);
		lines_wrap(ls, NO_PLACE, INK_STRONG, 0, width, sb_text(&steps));
	}
	if (lesson_is_at_end(ui))
		write_end(ui, ls, width);
}

void lesson_put_title(const struct ui *ui, struct pen *p)
{
	const struct lesson *l = LESSON(ui);
	struct score total = lesson_score(l);
	CLEANUP(sb_release) struct strbuf end = {0};
	struct pen right = *p;

	pen_put(p, INK_STRONG, l->quiz.nsteps      ? "What do you expect?"
	                       : *ui->m->title ? ui->m->title : ui->name);
	if (!l->quiz.nsteps && pen_room(p) >= 40)
		pen_put(p, INK_STRONG, " (simulation)");
	/* on a narrow screen, the number of the slide is more important */
	if (total.answered && (!ui_is_narrow(ui) || pen_room(p) > 24))
		sb_addf(&end, "%u of %u right   ", total.right, total.answered);
	if (!l->quiz.nsteps)
		sb_addf(&end, "%u of %u", l->slide + 1, ui->m->nlesson);
	pen_skip(&right, pen_room(&right) - text_cells(sb_text(&end)) - 1);
	if (right.x > p->x)
		pen_put(&right, INK_FAINT, sb_text(&end));
}
