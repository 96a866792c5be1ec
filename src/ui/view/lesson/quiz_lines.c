/* quiz_lines - writes the open question of a slide, with its choices. */
#include "ui/view/lesson/lesson_p.h"

#include "base/text.h"
#include "output/lesson/step_words.h"

enum { RADIO_W = 4, CHOICE_GAP = 2, MARKER_W = 2 };

/* Begins a line. A click anywhere in its row follows the link, or does nothing if it is 0. */
static void begin_line(struct lines *ls, uint16_t link)
{
	ls->section = link;
	lines_begin(ls, NO_PLACE);
	ls->section = 0;
}

static const struct quiz_answer *guess_of_row(const struct ui *ui, size_t row)
{
	return &LESSON(ui)->rows.at[row].guesses[ui->lasting.lesson.question];
}

static const char *name_of_row(const struct ui *ui, size_t row)
{
	return service_name(ui, LESSON(ui)->rows.at[row].service);
}

/* After "east fails", an "it" would mean the east. */
static const char *name_of_subject(const struct ui *ui)
{
	return LESSON(ui)->rows.len == 1 ? name_of_row(ui, 0) : "each service";
}

/* Writes "east fails. Does db run? (1 of 2)". */
static void write_question(const struct ui *ui, struct lines *ls, int width)
{
	const struct lesson_step *slide = lesson_slide(ui);
	CLEANUP(sb_release) struct strbuf text = {0};
	uint32_t n = lesson_questions(ui).n;

	sb_add_steps_in_words(&text, ui->m, slide->steps + slide->nopening,
	                      slide->nsteps - slide->nopening);
	sb_addc(&text, ' ');
	sb_add_slide_question(&text, ui->m, lesson_question(ui), name_of_subject(ui));
	if (n > 1)
		sb_addf(&text, " (%u of %u)", ui->lasting.lesson.question + 1, n);
	lines_wrap(ls, STYLE_FOCUS, 0, width, sb_text(&text));
}

/* Adds "(*) yes", or with votes "(12) yes". */
static void add_choice(struct strbuf *sb, enum question_topic topic, const struct quiz_answer *g,
                       unsigned choice)
{
	bool is_chosen = g->choice == choice;

	if (lesson_count_votes(g))
		sb_addf(sb, is_chosen ? "(%u) " : " %u  ", g->votes[choice]);
	else
		sb_add(sb, is_chosen ? "(*) " : "( ) ");
	sb_add(sb, question_choice_words(topic, choice)->word);
}

/* ---- a row for each service ---- */

static int width_of_choice(enum question_topic topic, unsigned choice)
{
	return RADIO_W + text_cells(question_choice_words(topic, choice)->word) + CHOICE_GAP;
}

static int width_of_names(const struct ui *ui)
{
	return MARKER_W + longest_service_name(ui) + CHOICE_GAP;
}

static bool do_rows_fit(const struct ui *ui, int width)
{
	enum question_topic topic = lesson_question(ui).topic;
	int needed = width_of_names(ui) - CHOICE_GAP; /* the last choice needs no gap */

	for (unsigned i = 0; i < question_count_choices(topic); i++)
		needed += width_of_choice(topic, i);
	return !ui_is_narrow(ui) && needed <= width;
}

static void write_row(const struct ui *ui, struct lines *ls, size_t row)
{
	enum question_topic topic = lesson_question(ui).topic;
	const struct quiz_answer *g = guess_of_row(ui, row);
	bool is_asked = row == LESSON(ui)->asked;
	int x = width_of_names(ui);

	begin_line(ls, lesson_link_to_answer(row, NO_CHOICE));
	lines_add(ls, STYLE_KEY, is_asked ? "> " : "  ");
	lines_add(ls, is_asked ? STYLE_CHOSEN : STYLE_STRONG, name_of_row(ui, row));
	for (unsigned i = 0; i < question_count_choices(topic); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		add_choice(&text, topic, g, i);
		lines_tab(ls, x, g->choice == i ? STYLE_STRONG : STYLE_PLAIN, sb_text(&text));
		ls->spans.at[ls->spans.len - 1].link = lesson_link_to_answer(row, i);
		x += width_of_choice(topic, i);
	}
}

/* Says what the chosen answer means, or else how to choose one. */
static void write_advice(const struct ui *ui, struct lines *ls)
{
	unsigned choice = lesson_current_guess(ui)->choice;

	lines_start(ls, STYLE_FAINT, "  ");
	if (choice != NO_CHOICE) {
		const struct choice_words *words = question_choice_words(lesson_question(ui).topic, choice);

		lines_addf(ls, STYLE_FAINT, "%s: %s", words->word, words->meaning);
	} else if (ui->touch) {
		lines_add(ls, STYLE_FAINT, "Choose an answer, then Next.");
	} else {
		lines_addf(ls, STYLE_FAINT, "%s and %s: answer.", ui_key(ui, "answer-before"),
		           ui_key(ui, "answer"));
	}
	if (ui->touch)
		return;
	if (LESSON(ui)->asked + 1 < LESSON(ui)->rows.len)
		lines_addf(ls, STYLE_FAINT, "   %s: next service", ui_key(ui, "down"));
	else if (choice != NO_CHOICE)
		lines_addf(ls, STYLE_FAINT, "   %s: go on", ui_key(ui, "next-slide"));
}

static void write_rows(struct ui *ui, struct lines *ls)
{
	struct lesson *l = LESSON(ui);

	l->asked_y = (int)(ls->all.len + l->asked);
	l->asked_h = 2;
	for (size_t row = 0; row < l->rows.len; row++)
		write_row(ui, ls, row);
	write_advice(ui, ls);
}

/* ---- narrow screens: only one service at a time shows its choices ---- */

/* The lines of each choice: with a blank line above it, with its meaning, or neither. */
enum stacked_form { STACKED_PLAIN = 1, STACKED_MEANINGS, STACKED_SPACED };

static void write_stacked_choices(const struct ui *ui, struct lines *ls, enum stacked_form form,
                                  int width)
{
	enum question_topic topic = lesson_question(ui).topic;
	size_t row = LESSON(ui)->asked;

	lines_start(ls, STYLE_CHOSEN, name_of_row(ui, row));
	for (unsigned i = 0; i < question_count_choices(topic); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};
		uint16_t link = lesson_link_to_answer(row, i);

		if (form == STACKED_SPACED)
			begin_line(ls, 0);
		add_choice(&text, topic, guess_of_row(ui, row), i);
		begin_line(ls, link);
		lines_add(ls, STYLE_STRONG, sb_text(&text));
		if (form == STACKED_PLAIN)
			continue;
		begin_line(ls, link);
		lines_wrap_on(ls, STYLE_FAINT, RADIO_W, RADIO_W, width,
		              question_choice_words(topic, i)->meaning);
	}
}

/* A service whose choices aren't shown, with a link that shows them. */
static void write_folded_row(const struct ui *ui, struct lines *ls, size_t row, int width)
{
	unsigned choice = chosen_answer(guess_of_row(ui, row));
	const char *action = choice == NO_CHOICE ? "Answer" : "Change";

	begin_line(ls, lesson_link_to_answer(row, NO_CHOICE));
	lines_addf(ls, STYLE_STRONG, "%s  ", name_of_row(ui, row));
	if (choice != NO_CHOICE)
		lines_add(ls, STYLE_PLAIN, question_choice_words(lesson_question(ui).topic, choice)->word);
	lines_tab(ls, width - text_cells(action), STYLE_LINK, action);
}

static void write_stacked(struct ui *ui, struct lines *ls, int width, int room)
{
	struct lesson *l = LESSON(ui);
	int nchoices = (int)question_count_choices(lesson_question(ui).topic);
	int spare = room - (int)(ls->all.len + l->rows.len) - 1;
	enum stacked_form form = (enum stacked_form)least(larger(spare / nchoices, STACKED_PLAIN),
	                                                  STACKED_SPACED);

	for (size_t row = 0; row < l->rows.len; row++) {
		if (row != l->asked) {
			write_folded_row(ui, ls, row, width);
			continue;
		}
		l->asked_y = (int)ls->all.len;
		write_stacked_choices(ui, ls, form, width);
		l->asked_h = (int)ls->all.len - l->asked_y;
	}
}

void write_quiz(struct ui *ui, struct lines *ls, int width, int room)
{
	struct lesson *l = LESSON(ui);

	write_question(ui, ls, width);
	if (!l->rows.len)
		return;
	l->is_stacked = !do_rows_fit(ui, width);
	if (l->is_stacked)
		write_stacked(ui, ls, width, room);
	else
		write_rows(ui, ls);
	if (l->asked)
		return;
	l->asked_h += l->asked_y; /* scrolling to the first row shows the question, too */
	l->asked_y = 0;
}

/* ---- for the audience ---- */

static void write_votes(const struct ui *ui, struct lines *ls, size_t row)
{
	enum question_topic topic = lesson_question(ui).topic;
	const struct quiz_answer *g = guess_of_row(ui, row);
	const char *separator = ": ";

	lines_start(ls, STYLE_STRONG, name_of_row(ui, row));
	for (unsigned i = 0; i < question_count_choices(topic); i++) {
		if (!g->votes[i])
			continue;
		lines_addf(ls, STYLE_PLAIN, "%s%u for %s", separator, g->votes[i],
		           question_choice_words(topic, i)->word);
		separator = ", ";
	}
}

static void write_meanings(const struct ui *ui, struct lines *ls, int width)
{
	const enum question_topic topic = lesson_question(ui).topic;
	const int meanings_x = MARKER_W + text_cells("10-50 ms") + CHOICE_GAP;

	for (unsigned i = 0; i < question_count_choices(topic); i++) {
		lines_begin(ls, NO_PLACE);
		lines_tab(ls, MARKER_W, STYLE_STRONG, question_choice_words(topic, i)->word);
		lines_wrap_on(ls, STYLE_PLAIN, meanings_x, meanings_x, width,
		              question_choice_words(topic, i)->meaning);
	}
}

static void write_choices_in_a_row(const struct ui *ui, struct lines *ls, int width)
{
	const enum question_topic topic = lesson_question(ui).topic;

	lines_start(ls, STYLE_PLAIN, "  ");
	for (unsigned i = 0; i < question_count_choices(topic); i++) {
		lines_add(ls, STYLE_FAINT, i ? " / " : "");
		lines_add(ls, STYLE_STRONG, question_choice_words(topic, i)->word);
	}
	lines_wrap_last(ls, width);
}

void write_quiz_for_audience(const struct ui *ui, struct lines *ls, int width, int room)
{
	CLEANUP(lines_release) struct lines meanings = {0}, votes = {0};

	write_question(ui, ls, width);
	write_meanings(ui, &meanings, width);
	for (size_t row = 0; row < LESSON(ui)->rows.len; row++)
		if (lesson_count_votes(guess_of_row(ui, row)))
			write_votes(ui, &votes, row);
	if ((int)(ls->all.len + meanings.all.len + votes.all.len) <= room)
		lines_append(ls, &meanings);
	else
		write_choices_in_a_row(ui, ls, width);
	lines_append(ls, &votes);
}
