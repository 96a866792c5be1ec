/*
 * slides - the logic of lessons and quiz questions: the current slide, the state that it needs, and
 * the score.
 *
 * While a question is open, forecasts are hidden in all views. The engine determines
 * the right answers. With votes of an audience, the answer with the most votes counts.
 */
#include <stdlib.h>
#include <string.h>

#include "ui/core/ui_actions_p.h"
#include "ui/lesson_score.h"
#include "ui/view/lesson/lesson_p.h"

/* ---- the current slide ---- */

const struct lesson_step *lesson_slide(const struct ui *ui)
{
	const struct lesson *l = LESSON(ui);

	return lesson_is_interrupted(l)            ? &l->quiz :
	       l->progress->slide < ui->m->nlesson ? &ui->m->lesson[l->progress->slide] :
	                                             NULL;
}

enum beat lesson_beat(const struct ui *ui)
{
	const struct lesson_step *slide = lesson_slide(ui);

	return slide && slide->shows_beats ? ui->lasting.lesson.beat : NO_BEAT;
}

/* Returns whether a slide goes on after its beats. */
static bool has_more_than_beats(const struct lesson_step *slide)
{
	return slide->act == LESSON_ASK || slide->nquestions || slide->shows_plan ||
	       slide->shows_timeline;
}

static enum beat last_beat_of(const struct lesson_step *slide)
{
	return slide->shows_beats && !has_more_than_beats(slide) ? BEAT_DECIDE : NO_BEAT;
}

bool lesson_has_more_beats(const struct ui *ui)
{
	return lesson_beat(ui) != last_beat_of(lesson_slide(ui));
}

bool lesson_is_asking(const struct ui *ui)
{
	const struct lesson_step *slide = lesson_slide(ui);

	return slide && slide->act == LESSON_ASK && !ui->lasting.lesson.revealed && !lesson_beat(ui);
}

static bool has_only_text(const struct lesson_step *slide)
{
	return !slide->nsteps && !slide->nquestions && !slide->writes && !slide->shows_plan &&
	       !slide->shows_beats && !slide->shows_timeline;
}

struct questions lesson_questions(const struct ui *ui)
{
	const struct lesson_step *slide = lesson_slide(ui);

	while (has_only_text(slide) && slide > ui->m->lesson)
		slide--;
	return questions_of_slide(slide);
}

struct slide_question lesson_question(const struct ui *ui)
{
	return lesson_questions(ui).at[ui->lasting.lesson.question];
}

static void update_covered(struct ui *ui)
{
	ui->lasting.forecasts_hidden = ui->lasting.lesson.quiz_mode || lesson_is_asking(ui);
}

/* ---- the simulated state of a slide ---- */

static void undo_to(struct ui *ui, size_t position)
{
	if (state_position(ui->state) > position)
		actions_go(ui, position ? ui->history.line.at[position - 1] : START);
}

/* Brings the state to where the slides before this one leave it. Undoes anything else. */
static void prepare_state(struct ui *ui, uint32_t slide)
{
	size_t kept = 0;

	for (uint32_t i = 0; i < slide; i++)
		for (uint32_t k = 0; k < ui->m->lesson[i].nsteps; k++) {
			const struct step *step = &ui->m->lesson[i].steps[k];

			if (kept < state_position(ui->state) &&
			    step_equals(state_step_at(ui->state, kept), step)) {
				kept++;
				continue;
			}
			undo_to(ui, kept);
			if (actions_play(ui, step))
				kept++;
		}
	undo_to(ui, kept);
}

/* ---- answers ---- */

static void begin_question(struct lesson *l, uint32_t question)
{
	l->progress->question = question;
	l->list = (struct list){0};
	l->asked = 0;
	l->asked_moved = question > 0; /* the text of the slide has been read by then */
}

static void forget_guesses(struct ui *ui)
{
	VEC_EACH(row, &LESSON(ui)->rows)
		ARRAY_EACH(guess, row->guesses, MAX_QUESTIONS)
			*guess = (struct quiz_answer){.choice = NO_CHOICE};
	begin_question(LESSON(ui), 0);
}

static bool has_guess(const struct quiz_row *row)
{
	ARRAY_EACH(guess, row->guesses, MAX_QUESTIONS)
		if (guess->choice != NO_CHOICE)
			return true;
	return false;
}

/* Identifies what the current slide asks about a row, also in another version of the file. */
static uint64_t subject_of_guesses(const struct ui *ui, const struct quiz_row *row)
{
	const struct questions questions = lesson_questions(ui);
	const char *name = service_name(ui, row->service);
	uint64_t hash = hash_bytes(name, strlen(name));

	ARRAY_EACH(question, questions.at, questions.n)
		hash = hash_mix(hash + question->topic);
	return hash;
}

/* Stores the answers and votes, so that they outlast a visit to the explorer or another slide. */
static void keep_guesses(struct ui *ui)
{
	struct lesson_progress *progress = &ui->lasting.lesson;

	VEC_KEEP(kept, &progress->kept, kept->slide != progress->slide);
	VEC_EACH(row, &LESSON(ui)->rows) {
		if (!has_guess(row))
			continue;
		struct kept_guesses kept = {.slide = progress->slide,
		                            .subject = subject_of_guesses(ui, row)};

		memcpy(kept.guesses, row->guesses, sizeof(kept.guesses));
		vec_push(&progress->kept, kept);
	}
}

static void restore_guesses(struct ui *ui)
{
	const struct lesson_progress *progress = &ui->lasting.lesson;

	forget_guesses(ui);
	VEC_EACH(kept, &progress->kept)
		VEC_EACH(row, &LESSON(ui)->rows)
			if (kept->slide == progress->slide && kept->subject == subject_of_guesses(ui, row))
				memcpy(row->guesses, kept->guesses, sizeof(kept->guesses));
}

static bool are_same_questions(const struct questions *a, const struct questions *b)
{
	for (uint32_t i = 0; i < a->n; i++)
		if (a->at[i].topic != b->at[i].topic || a->at[i].clients != b->at[i].clients)
			return false;
	return a->n == b->n;
}

void lesson_update_answers(struct ui *ui, const struct questions *questions)
{
	struct lesson *l = LESSON(ui);

	if (l->version == state_version(ui->state) + 1 && are_same_questions(questions, &l->answered))
		return;
	l->version = state_version(ui->state) + 1;
	l->answered = *questions;
	l->reasons_form = REASONS_OUTDATED;
	CLEANUP(ledger_release) struct ledger run = {0};

	if (lesson_has_writes(ui->m))
		ledger_replay(&run, ui->state, l->progress->slide, &(typed_writes){0});
	VEC_EACH(row, &l->rows)
		for (uint32_t i = 0; i < questions->n; i++)
			row->answers[i] = run.state ?
			                      expect_answer_in_run(&run, row->service, questions->at[i]) :
			                      expect_answer(ui->state, row->service, questions->at[i]);
}

unsigned lesson_count_votes(const struct quiz_answer *g)
{
	unsigned n = 0;

	for (unsigned i = 0; i < MAX_CHOICES; i++)
		n += g->votes[i];
	return n;
}

unsigned chosen_answer(const struct quiz_answer *g)
{
	unsigned most = 0;

	if (!lesson_count_votes(g))
		return g->choice;
	for (unsigned i = 1; i < MAX_CHOICES; i++)
		most = g->votes[i] > g->votes[most] ? i : most;
	return most;
}

static void add_score(struct score *total, struct score more)
{
	total->right += more.right;
	total->answered += more.answered;
}

struct score lesson_score(const struct lesson *l)
{
	struct score total = l->progress->quiz_score;

	VEC_EACH(score, &l->progress->scores)
		add_score(&total, *score);
	return total;
}

void sb_add_lesson_score(struct strbuf *sb, const struct ui *ui)
{
	struct score total = lesson_score(LESSON(ui));

	if (!total.answered)
		return;
	sb_addf(sb, "You got %u of %u right in \"%s\".\n", total.right, total.answered,
	        *ui->m->title ? ui->m->title : ui->name);
}

static void take_asked_steps(struct ui *ui, const struct lesson_step *slide)
{
	struct lesson *l = LESSON(ui);

	for (uint32_t i = slide->nopening; i < slide->nsteps; i++) {
		if (slide == &l->quiz)
			actions_take(ui, &slide->steps[i]);
		else
			actions_play(ui, &slide->steps[i]);
	}
	l->list = (struct list){0};
}

/* ---- turning slides ---- */

static void show_slide(struct ui *ui, uint32_t at, bool revealed)
{
	const struct lesson_step *slide = &ui->m->lesson[at];
	struct lesson *l = LESSON(ui);

	keep_guesses(ui);
	l->progress->slide = at;
	restore_guesses(ui);
	prepare_state(ui, at);
	ARRAY_EACH(step, slide->steps, slide->nopening)
		actions_play(ui, step);
	l->progress->has_begun = true;
	l->progress->beat = revealed && slide->shows_beats ? (uint8_t)last_beat_of(slide) :
	                                                     BEAT_PROPOSE;
	vec_clear(&l->progress->writes);
	l->progress->revealed = slide->act == LESSON_ASK && revealed;
	if (l->progress->revealed)
		take_asked_steps(ui, slide);
	sb_clear(&ui->message); /* the slide itself shows the result */
	update_covered(ui);
}

static void forget_quiz(struct ui *ui)
{
	struct lesson *l = LESSON(ui);

	l->quiz = (struct lesson_step){.nsteps = 0};
	l->progress->revealed = l->progress->was_revealed;
	restore_guesses(ui);
	l->progress->question = l->progress->was_question;
	l->progress->beat = l->progress->was_beat;
	arena_release(&l->arena);
	update_covered(ui);
}

static void end_quiz(struct ui *ui)
{
	bool taken = ui->lasting.lesson.revealed || LESSON(ui)->quiz.shows_beats;

	forget_quiz(ui);
	ui->open = LESSON(ui)->return_to;
	if (!taken)
		ui_say(ui, "Nothing changed");
}

/* Counts only guesses that are right or wrong. */
static struct score score_guesses(const struct lesson *l)
{
	struct score score = {0};

	VEC_EACH(row, &l->rows)
		for (uint32_t i = 0; i < l->answered.n; i++) {
			enum judgment judgment = expect_judge_guess(l->answered.at[i].topic, row->answers[i],
			                                            chosen_answer(&row->guesses[i]));

			score.answered += judgment == GUESS_RIGHT || judgment == GUESS_WRONG;
			score.right += judgment == GUESS_RIGHT;
		}
	return score;
}

static void reveal_answers(struct ui *ui)
{
	size_t before = state_position(ui->state);
	struct lesson *l = LESSON(ui);
	struct questions questions = lesson_questions(ui);

	take_asked_steps(ui, lesson_slide(ui));
	l->progress->revealed = true;
	l->asked_moved = true;
	lesson_update_answers(ui, &questions);
	if (lesson_is_interrupted(l))
		add_score(&l->progress->quiz_score, score_guesses(l));
	else
		l->progress->scores.at[l->progress->slide] = score_guesses(l);
	update_covered(ui);
	/* keep the message that says why nothing happened */
	if (state_position(ui->state) != before)
		sb_clear(&ui->message);
}

/* Moves between the beats and the rest of the slide. Returns false at either end. */
static bool turn_beat(struct ui *ui, int by)
{
	struct lesson_progress *progress = &ui->lasting.lesson;
	const struct lesson_step *slide = lesson_slide(ui);
	const int nviews = BEAT_DECIDE + 1;

	if (!slide || !slide->shows_beats || progress->question || progress->revealed)
		return false;
	if (progress->beat == (by > 0 ? last_beat_of(slide) : BEAT_PROPOSE))
		return false;
	progress->beat = (uint8_t)((progress->beat + by + nviews) % nviews);
	update_covered(ui);
	return true;
}

/* Shows the current slide again, at the same beat. */
static void return_to_slide(struct ui *ui, bool revealed)
{
	struct lesson_progress *progress = &ui->lasting.lesson;
	const uint8_t beat = progress->has_begun ? progress->beat : BEAT_PROPOSE;

	show_slide(ui, progress->slide, revealed);
	progress->beat = beat;
	update_covered(ui);
}

void lesson_turn(struct ui *ui, int by)
{
	struct lesson *l = LESSON(ui);
	bool is_asking = lesson_is_asking(ui);

	ui->lasting.stage.notes = false;
	if (turn_beat(ui, by))
		return;
	if (is_asking && by > 0 && l->progress->question + 1 < lesson_questions(ui).n) {
		begin_question(l, l->progress->question + 1);
	} else if (is_asking && by > 0) {
		reveal_answers(ui);
	} else if (is_asking && l->progress->question) {
		begin_question(l, l->progress->question - 1);
	} else if (lesson_is_interrupted(l)) {
		end_quiz(ui);
	} else if (by < 0 && l->progress->revealed) {
		l->progress->scores.at[l->progress->slide] = (struct score){0};
		return_to_slide(ui, false);
	} else if (by < 0 && l->progress->slide) {
		show_slide(ui, l->progress->slide - 1, true);
	} else if (by < 0) {
		ui_say(ui, "This is the first slide.");
	} else if (l->progress->slide + 1 < ui->m->nlesson) {
		show_slide(ui, l->progress->slide + 1, false);
	} else if (ui->next_lesson) {
		free(ui->wanted_file);
		ui->wanted_file = xstrdup(ui->next_lesson);
		ui->effect = UI_OPEN;
	} else {
		ui_say(ui,
		       ui->touch ? "This is the end of the lesson."
		                 : "End of the lesson. %s %s to try it yourself.",
		       ui_press_word(ui, "Press"), ui_key(ui, "try"));
	}
}

bool lesson_is_at_end(const struct ui *ui)
{
	const struct lesson *l = LESSON(ui);

	return !lesson_is_interrupted(l) && l->progress->slide + 1 == ui->m->nlesson &&
	       !lesson_is_asking(ui) && !lesson_has_more_beats(ui);
}

bool lesson_open(struct ui *ui)
{
	struct lesson *l = LESSON(ui);

	if (!ui->m->nlesson) {
		ui_say(ui, "This file has no lesson. 'faultline lesson' lists the built-in ones.");
		return false;
	}
	if (lesson_is_interrupted(l))
		forget_quiz(ui);
	const uint32_t question = l->progress->question;

	return_to_slide(ui, l->progress->revealed);
	l->progress->question = question;
	return true;
}

bool lesson_is_shown(const struct ui *ui)
{
	const enum view_id view = ui_view_behind_help(ui);

	if (lesson_is_interrupted(LESSON(ui)))
		return false;
	return view == VIEW_LESSON || (view == VIEW_STAGE && ui->lasting.stage.shows_lesson);
}

/* ---- on to the next version of the placement ---- */

void lesson_store_progress(struct ui *ui)
{
	if (lesson_is_interrupted(LESSON(ui)))
		end_quiz(ui);
	keep_guesses(ui);
}

void lesson_adopt_progress(struct ui *ui)
{
	struct lesson_progress *progress = &ui->lasting.lesson;
	const uint32_t nslides = ui->m->nlesson, question = progress->question;

	while (progress->scores.len < nslides)
		vec_push(&progress->scores, (struct score){0});
	VEC_KEEP(kept, &progress->kept, kept->slide < nslides);
	vec_clear(&progress->writes);
	if (progress->slide >= nslides)
		progress->slide = nslides ? nslides - 1 : 0;
	restore_guesses(ui);
	if (nslides && question < lesson_questions(ui).n)
		progress->question = question;
}

/* ---- quiz questions about steps of the user ---- */

void lesson_toggle_quiz(struct ui *ui)
{
	struct lesson *l = LESSON(ui);

	l->progress->quiz_mode = !ui->lasting.forecasts_hidden;
	ui->lasting.forecasts_hidden = l->progress->quiz_mode;
	if (l->progress->quiz_mode && ui->touch)
		ui_say(ui, "Quiz mode: forecasts are hidden, and you say first what will happen.");
	else if (l->progress->quiz_mode)
		ui_say(ui, "Quiz mode: forecasts are hidden, and you say first what will happen. %s ends it.",
		       ui_key(ui, "predict"));
	else
		ui_say(ui, "Quiz mode is off.");
}

/* Puts the slide aside, and opens the lesson's view for another one. */
static void interrupt_lesson(struct ui *ui)
{
	struct lesson *l = LESSON(ui);

	if (!lesson_is_interrupted(l)) {
		keep_guesses(ui);
		l->progress->was_revealed = l->progress->revealed;
		l->progress->was_question = l->progress->question;
		l->progress->was_beat = l->progress->beat;
	}
	arena_release(&l->arena);
	l->progress->revealed = false;
	l->return_to = ui->open;
	forget_guesses(ui);
	ui->open = VIEW_LESSON;
}

void lesson_show_write(struct ui *ui, uint32_t number)
{
	struct lesson *l = LESSON(ui);

	interrupt_lesson(ui);
	l->quiz = (struct lesson_step){
		.act = LESSON_SAY,
		.say = arena_printf(&l->arena, "Clients send write #%u.", number),
		.show = NO_PLACE,
		.shows_beats = true};
	l->progress->beat = BEAT_PROPOSE;
}

void lesson_end_write(struct ui *ui)
{
	if (ui->open == VIEW_LESSON && LESSON(ui)->quiz.shows_beats)
		end_quiz(ui);
}

void lesson_predict_steps(struct ui *ui, const struct step *steps, size_t n)
{
	struct lesson *l = LESSON(ui);

	if (!n)
		return;
	interrupt_lesson(ui);
	struct step *copy = arena_alloc(&l->arena, n * sizeof(*copy));
	for (size_t i = 0; i < n; i++) {
		size_t size = steps[i].nactions * sizeof(*steps[i].actions);

		copy[i] = (struct step){arena_alloc(&l->arena, size), steps[i].nactions};
		memcpy(copy[i].actions, steps[i].actions, size);
	}
	l->quiz = (struct lesson_step){
		.act = LESSON_ASK, .show = NO_PLACE, .steps = copy, .nsteps = (uint32_t)n};
}

bool lesson_ask_next(struct ui *ui)
{
	size_t at = state_position(ui->state);
	bool asks = ui->lasting.forecasts_hidden && at < state_length(ui->state);

	if (asks)
		lesson_predict_steps(ui, state_step_at(ui->state, at), 1);
	return asks;
}

/* ---- choosing answers ---- */

void lesson_ask_about(struct ui *ui, size_t row)
{
	LESSON(ui)->asked = row;
	LESSON(ui)->asked_moved = true;
}

struct quiz_answer *lesson_current_guess(const struct ui *ui)
{
	const struct lesson *l = LESSON(ui);

	return lesson_is_asking(ui) && l->rows.len ?
	           &l->rows.at[l->asked].guesses[l->progress->question] :
	           NULL;
}

/* Without an answer, either direction chooses the first one. */
void lesson_change_answer(struct ui *ui, int by)
{
	struct quiz_answer *g = lesson_current_guess(ui);

	if (!g)
		return;
	int n = (int)question_count_choices(lesson_question(ui).topic);

	if (g->choice == NO_CHOICE)
		g->choice = 0;
	else
		g->choice = (uint8_t)((g->choice + n + by) % n);
	g->typing = false;
	LESSON(ui)->asked_moved = true;
}

#define LINKS_OF_ROW (MAX_CHOICES + 1)

uint16_t lesson_link_to_answer(size_t row, unsigned choice)
{
	return row < (LINK_STEP - LINK_ANSWER) / LINKS_OF_ROW
		? (uint16_t)(LINK_ANSWER + row * LINKS_OF_ROW + choice) : 0;
}

/* On narrow screens, continues with the next service that has no answer. */
void lesson_follow_link(struct ui *ui, unsigned link)
{
	unsigned choice = (link - LINK_ANSWER) % LINKS_OF_ROW;
	size_t row = (link - LINK_ANSWER) / LINKS_OF_ROW, next = 0;
	const struct lesson *l = LESSON(ui);

	lesson_ask_about(ui, row);
	if (choice == NO_CHOICE)
		return;
	lesson_current_guess(ui)->choice = (uint8_t)choice;
	lesson_current_guess(ui)->typing = false;
	while (next < l->rows.len &&
	       chosen_answer(&l->rows.at[next].guesses[l->progress->question]) != NO_CHOICE)
		next++;
	if (l->is_stacked && next < l->rows.len)
		lesson_ask_about(ui, next);
}

void lesson_type_votes(struct ui *ui, int digit)
{
	struct quiz_answer *g = lesson_current_guess(ui);

	if (!g)
		return;
	if (g->choice == NO_CHOICE)
		g->choice = 0;
	unsigned hands = (g->typing ? g->votes[g->choice] * 10u : 0) + (unsigned)digit;
	g->votes[g->choice] = (uint16_t)(hands < 1000 ? hands : 999);
	g->typing = true;
}

bool lesson_is_start(const struct ui *ui)
{
	return ui->touch && ui->lasting.lesson.is_start;
}

bool lesson_is_on_first_slide(const struct ui *ui)
{
	const struct lesson *l = LESSON(ui);

	return ui->open == VIEW_LESSON && !l->progress->slide && !l->progress->question &&
	       !l->progress->revealed && !lesson_is_interrupted(l) && l->progress->beat == BEAT_PROPOSE;
}

void lesson_set_start(struct ui *ui)
{
	ui->lasting.lesson.is_start = true;
}

void lesson_close(struct ui *ui)
{
	if (lesson_is_interrupted(LESSON(ui))) {
		end_quiz(ui);
		return;
	}
	grid_begin_detour(ui);
	if (ui->touch)
		ui_say(ui, "This is the explorer. %s leads back to the lesson.",
		       lesson_is_start(ui) ? "Back" : "More");
	else
		ui_say(ui, "This is the explorer. %s %s to go back to the lesson.",
		       ui_press_word(ui, "Press"), ui_key(ui, "lesson"));
}
