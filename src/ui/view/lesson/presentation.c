/*
 * presentation - presentation mode: the slides of a lesson without the answers to choose from, or
 * else the steps of the timeline, such as those of a scenario.
 */
#include "ui/view/lesson/lesson_p.h"

#include <string.h>

#include "ui/core/commands_p.h"
#include "ui/core/ui_actions_p.h"

static const struct lesson_step *shown_slide(const struct ui *ui)
{
	return ui->lasting.stage.shows_lesson ? lesson_slide(ui) : NULL;
}

static void update_presentation(struct ui *ui, struct rect r)
{
	slide_layout_write(ui, &PRESENTATION(ui)->layout, shown_slide(ui), r);
	list_resize(&PRESENTATION(ui)->list, 0, 0);
}

static void draw_presentation_title(const struct ui *ui, struct pen *p)
{
	put_slide_title(ui, shown_slide(ui), p);
}

static void draw_presentation(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	(void)focused;
	slide_layout_draw(&PRESENTATION(ui)->layout, 0, g, r);
}

bool presentation_is_black(const struct ui *ui)
{
	return ui->lasting.stage.black;
}

void presentation_follow(struct ui *ui)
{
	ui->lasting.stage.has_audience_screen = true;
	if (ui->open != VIEW_STAGE)
		ui->lasting.stage.shows_lesson = ui->open == VIEW_LESSON;
}

void presentation_toggle_black(struct ui *ui)
{
	struct stage_mode *st = &ui->lasting.stage;

	if (ui->open != VIEW_STAGE && !st->has_audience_screen) {
		ui_say(ui, "The audience has no screen of its own. Option --projector opens one.");
		return;
	}
	st->black = !st->black;
	if (ui->open != VIEW_STAGE)
		ui_say(ui, st->black ? "The screen of the audience is black." : "The audience sees it again.");
}

void presentation_toggle_notes(struct ui *ui)
{
	ui->lasting.stage.notes = !ui->lasting.stage.notes;
}

/* ---- actions of the presenter ---- */

/* Returns the domain that was chosen, or else that of the slide, the explorer or the picture. */
static place_id target_of_presenter(const struct ui *ui)
{
	const struct presentation *p = PRESENTATION(ui);
	const struct lesson_step *slide = shown_slide(ui);
	const place_id given = slide ? slide->show : ui_place_in(ui, VIEW_DOMAINS);

	if (p->chosen != NO_PLACE)
		return p->chosen;
	return given != NO_PLACE ? given : grid_picture_column(p->layout.picture, ui->m, NO_PLACE, 0);
}

/* The first press only shows which one is the target. */
static void choose_target(struct ui *ui, int by)
{
	struct presentation *p = PRESENTATION(ui);

	p->chosen = p->chosen == NO_PLACE ?
	                target_of_presenter(ui) :
	                grid_picture_column(p->layout.picture, ui->m, p->chosen, by);
}

/* An action leaves the slides of a lesson, or the steps that are still to come. */
static struct stage_detour plan_detour(const struct ui *ui)
{
	const size_t at = state_position(ui->state);

	if (ui->lasting.stage.shows_lesson)
		return (struct stage_detour){true, at, START};
	if (at < ui->history.line.len && !step_history_step(ui, ui->history.line.at[at])->taken)
		return (struct stage_detour){true, at, ui->history.line.at[at]};
	return (struct stage_detour){.is_on = false};
}

void presentation_act(struct ui *ui, const struct ui_command *c)
{
	struct stage_mode *st = &ui->lasting.stage;
	const place_id target = target_of_presenter(ui);
	const struct stage_detour detour = st->detour.is_on ? st->detour : plan_detour(ui);

	ui->lasting.lesson.was_presented |= st->shows_lesson;
	while (ui_close(ui))
		continue;
	ui_go(ui, target);
	ui_toggle(ui, VIEW_STAGE);
	st->detour = detour;
	PRESENTATION(ui)->chosen = target;
	if (c->run)
		c->run(ui);
	else
		c->run_with(ui, c->with);
	if (detour.is_on)
		ui_say(ui, "This is a detour. The next slide continues the %s.",
		       detour.next_step == START ? "lesson" : "scenario");
}

/* Returns to the slide that was left, or with `goes_on` to the next step of a scenario. */
static void end_detour(struct ui *ui, bool goes_on)
{
	const uint32_t next_step = ui->lasting.stage.detour.next_step;

	ui->lasting.stage.detour.is_on = false;
	if (next_step == START) {
		ui_close(ui);
		ui_toggle(ui, VIEW_LESSON);
		ui_toggle(ui, VIEW_STAGE);
		ui->lasting.lesson.was_presented = false;
		return;
	}
	actions_go(ui, next_step);
	if (!goes_on)
		actions_undo(ui);
	sb_clear(&ui->message);
}

/* ---- slides ---- */

static void turn_step(struct ui *ui, int by)
{
	const size_t before = state_position(ui->state);

	ui->lasting.stage.notes = false;
	if (by < 0)
		actions_undo(ui);
	else if (before == state_length(ui->state))
		ui_say(ui, "There is no further step.");
	else if (!lesson_ask_next(ui))
		actions_redo(ui);
	if (state_position(ui->state) != before)
		sb_clear(&ui->message); /* the slide has the text */
}

void presentation_turn(struct ui *ui, int by)
{
	struct stage_mode *st = &ui->lasting.stage;

	if (st->black) {
		st->black = false;
		return;
	}
	PRESENTATION(ui)->chosen = NO_PLACE;
	if (st->detour.is_on && (by > 0 || state_position(ui->state) <= st->detour.position + 1))
		end_detour(ui, by > 0);
	else if (st->shows_lesson)
		lesson_turn(ui, by);
	else
		turn_step(ui, by);
}

bool presentation_has_explorer_keys(const struct ui *ui)
{
	return ui->open == VIEW_STAGE && ui->lasting.stage.has_explorer_keys;
}

static void say_scenario_keys(struct ui *ui, const char *name)
{
	size_t steps = state_length(ui->state);

	if (ui->touch)
		ui_say(ui, "Scenario %s, %zu step%s. Next step takes the first one.", name, steps,
		       steps == 1 ? "" : "s");
	else
		ui_say(ui, "Scenario %s, %zu step%s: %s %s for the next one, %s to go back, %s for notes",
		       name, steps, steps == 1 ? "" : "s", ui_press_word(ui, "press"), ui_key(ui, "redo"),
		       ui_key(ui, "undo"), ui_key(ui, "about"));
}

/* A screen reader has no use for a picture, and that of a very large file would delay each key. */
void ui_play_scenario(struct ui *ui, const char *name)
{
	ui_show_level_of_steps(ui);
	if (ui->open == VIEW_STAGE)
		return;
	if (ui->typed || is_too_large_for_frame(ui)) {
		say_scenario_keys(ui, name);
		return;
	}
	ui_close(ui);
	ui_toggle(ui, VIEW_STAGE);
	sb_clear(&ui->message);
	ui->lasting.stage.has_explorer_keys = !ui->touch;
}

static bool open_presentation(struct ui *ui)
{
	ui->lasting.stage.shows_lesson = ui->open == VIEW_LESSON;
	ui->lasting.stage.return_to = ui->open;
	ui->lasting.stage.black = false;
	ui->lasting.stage.has_explorer_keys = false;
	ui->lasting.stage.detour.is_on = false;
	PRESENTATION(ui)->chosen = NO_PLACE;
	return true;
}

static void close_presentation(struct ui *ui)
{
	ui->open = ui->lasting.stage.return_to;
}

/* On a touch screen, Back is the button that ends the presentation. */
static void add_label(const struct ui *ui, const char *command, struct strbuf *sb)
{
	if (ui->touch && !strcmp(command, "slide-before"))
		sb_add(sb, "previous");
	else if (!ui->touch && !strcmp(command, "back"))
		sb_add(sb, ui->lasting.stage.shows_lesson ? "leave" : "explore");
	else if (!strcmp(command, "undo"))
		sb_add(sb, "back");
	else if (!strcmp(command, "unfold"))
		sb_add(sb, "choose");
}

static void init_presentation(struct ui *ui)
{
	slide_layout_init(&PRESENTATION(ui)->layout);
	PRESENTATION(ui)->layout.is_for_audience = true;
	PRESENTATION(ui)->chosen = NO_PLACE;
	ui->lasting.stage.return_to = VIEW_NONE;
}

static void release_presentation(struct ui *ui)
{
	slide_layout_release(&PRESENTATION(ui)->layout);
}

const struct view stage_view = {
	.size = sizeof(struct presentation),
	.start = init_presentation,
	.release = release_presentation,
	.prepare = update_presentation,
	.title = draw_presentation_title,
	.draw = draw_presentation,
	.whole = true,
	.place = target_of_presenter,
	.aside = choose_target,
	.word = add_label,
	.open = open_presentation,
	.closed = close_presentation,
};
