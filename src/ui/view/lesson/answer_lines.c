/* answer_lines - writes the answers of a slide, and their reasons. */
#include "ui/view/lesson/lesson_p.h"

#include "advice/recovery/recovery.h"
#include "base/text.h"
#include "output/words/outcome_text.h"

enum { COLUMN_GAP = 2, SHORTEST_BAR = 16, MAX_ANSWERED_ROWS = 200 };

static size_t count_shown_rows(const struct lesson *l)
{
	return l->rows.len < MAX_ANSWERED_ROWS ? l->rows.len : MAX_ANSWERED_ROWS;
}

/* ---- an answer, and the remark on its guess ---- */

struct quiz_cell {
	struct strbuf answer, remark;
	enum text_style answer_style, remark_style;
};

static void quiz_cell_release(struct quiz_cell *cell)
{
	free_all(cell->answer.text, cell->remark.text);
}

static enum text_style style_of_answer(enum question_topic topic, struct expected_answer is)
{
	if (is.choice == NO_CHOICE)
		return STYLE_PLAIN;
	if (!is.choice)
		return STYLE_OK;
	return is.choice + 1u == question_count_choices(topic) ? STYLE_STOPS : STYLE_AT_RISK;
}

/* Adds " (right)", " (you said no)" or " (12 of 20 right)". */
static void add_remark(struct quiz_cell *cell, enum question_topic topic, struct expected_answer is,
                       const struct quiz_answer *g, const char *you_said)
{
	enum judgment judgment = expect_judge_guess(topic, is, chosen_answer(g));
	unsigned votes = lesson_count_votes(g);

	cell->remark_style = judgment == GUESS_RIGHT ? STYLE_OK : STYLE_STRONG;
	if (judgment == GUESS_NONE)
		return;
	if (votes && is.choice != NO_CHOICE)
		sb_addf(&cell->remark, " (%u of %u said so)", g->votes[is.choice], votes);
	else if (judgment == GUESS_RIGHT)
		sb_add(&cell->remark, " (right)");
	else
		sb_addf(&cell->remark, " (%s %s%s)", you_said,
		        question_choice_words(topic, chosen_answer(g))->word,
		        judgment == GUESS_OPEN ? ": possible" : "");
}

static struct quiz_cell find_cell(const struct ui *ui, const struct quiz_row *row,
                                    uint32_t question)
{
	enum question_topic topic = LESSON(ui)->answered.at[question].topic;
	struct expected_answer is = row->answers[question];
	struct quiz_cell cell = {.answer_style = style_of_answer(topic, is)};

	sb_add_expected(&cell.answer, ui->state, row->service, topic, is);
	add_remark(&cell, topic, is, &row->guesses[question], ui_is_narrow(ui) ? "you:" : "you said");
	return cell;
}

static void write_cell(const struct ui *ui, struct lines *ls, const struct quiz_row *row,
                       uint32_t question, int x)
{
	CLEANUP(quiz_cell_release) struct quiz_cell cell = find_cell(ui, row, question);

	lines_tab(ls, x, cell.answer_style, sb_text(&cell.answer));
	lines_add(ls, cell.remark_style, sb_text(&cell.remark));
}

/* Returns its width. */
static int write_heading(const struct ui *ui, struct lines *ls, uint32_t question, int x)
{
	CLEANUP(sb_release) struct strbuf heading = {0};

	sb_add_slide_question_heading(&heading, ui->m, LESSON(ui)->answered.at[question]);
	if (ls)
		lines_tab(ls, x, STYLE_FAINT, sb_text(&heading));
	return text_cells(sb_text(&heading));
}

/* ---- the table ---- */

static int width_of_column(const struct ui *ui, uint32_t question)
{
	const struct lesson *l = LESSON(ui);
	int w = write_heading(ui, NULL, question, 0);

	ARRAY_EACH(row, l->rows.at, count_shown_rows(l)) {
		CLEANUP(quiz_cell_release) struct quiz_cell cell = find_cell(ui, row, question);

		w = larger(w, text_cells(sb_text(&cell.answer)) + text_cells(sb_text(&cell.remark)));
	}
	return w;
}

/*
 * Writes the questions from `first` to `end` side by side. `x` has the start of each column, and of
 * the bars for the last one.
 */
static void write_columns(const struct ui *ui, struct lines *ls, const int *x, uint32_t first,
                          uint32_t end, int width)
{
	const struct lesson *l = LESSON(ui);
	const bool has_bars = width - x[end] >= SHORTEST_BAR && has_answer_bars(l, end - 1);

	lines_begin(ls, NO_PLACE);
	for (uint32_t q = first; q < end; q++)
		write_heading(ui, ls, q, x[q]);
	if (has_bars)
		write_bar_legend(ui, ls, end - 1, x[end], width);
	ARRAY_EACH(row, l->rows.at, count_shown_rows(l)) {
		CLEANUP(free_pointer) char *name =
			name_fit(service_name(ui, row->service), x[first] - COLUMN_GAP, ui->ascii);

		lines_start(ls, STYLE_STRONG, name);
		for (uint32_t q = first; q < end; q++)
			write_cell(ui, ls, row, q, x[q]);
		if (has_bars)
			write_answer_bar(ui, ls, row, end - 1, x[end], width);
	}
}

/* Questions that don't fit beside the others continue in another table. */
void write_answer_table(const struct ui *ui, struct lines *ls, int width)
{
	uint32_t n = LESSON(ui)->answered.n, first = 0;
	int names_w = least(longest_service_name(ui), width / 3) + COLUMN_GAP, next_x = names_w;
	int x[MAX_QUESTIONS + 1] = {0};

	for (uint32_t q = 0; q < n; q++) {
		int w = width_of_column(ui, q);

		if (q > first && next_x + w > width) {
			write_columns(ui, ls, x, first, q, width);
			first = q;
			next_x = names_w;
		}
		x[q] = next_x;
		next_x += w + COLUMN_GAP;
		x[q + 1] = next_x;
	}
	if (n)
		write_columns(ui, ls, x, first, n, width);
}

/* ---- reasons ---- */

static void find_plan(const struct state *s, struct document *ret)
{
	CLEANUP(recovery_plan_release) struct recovery_plan plan;

	recovery_plan_find(s, &plan);
	lesson_describe_plan(ret, s, &plan);
}

static void find_reasons(struct ui *ui, enum reasons_form form, struct document *ret)
{
	CLEANUP(outcome_table_release) struct outcome_table t;

	document_release(ret);
	ret->model = ui->m;
	outcome_table_init(&t, &(struct outcome_source){.state = ui->state});
	if (form == REASONS_PLAN)
		find_plan(ui->state, ret);
	else if (form == REASONS_CAUSES)
		document_add_causes(ret, &t, DETAIL_DECISIVE);
	else
		document_add_state_lines(ret, &t, current_ways_out(ui), DETAIL_DECISIVE);
}

void write_reasons(struct ui *ui, struct lines *ls, int width, enum reasons_form form)
{
	struct lesson *l = LESSON(ui);

	if (l->reasons_form != form)
		find_reasons(ui, form, &l->reasons);
	l->reasons_form = form;
	lines_add_document(
		ls, &l->reasons,
		(struct document_frame){.width = width, .is_ascii = ui->ascii, .is_dense = true});
}
