/* answer_lines - writes the answers of a slide, and their reasons. */
#include "ui/view/lesson/lesson_p.h"

#include "advice/recovery/recovery.h"
#include "base/text.h"
#include "model/labels.h"
#include "words/outcome_text.h"

enum { SHORTEST_BAR = 16, MAX_ANSWERED_ROWS = 200 };

/* ---- times and prices as bars ---- */

static double amount_of(const struct expected_answer *is)
{
	return is->time == DURATION_NONE ? is->price : (double)is->time;
}

static double find_largest_amount(const struct lesson *l, uint32_t question)
{
	double largest = 0;

	VEC_EACH(row, &l->rows)
		largest = MAX(largest, amount_of(&row->answers[question]));
	return largest;
}

/* Returns whether the answers to a question are amounts that bars can compare. */
static bool has_answer_bars(const struct lesson *l, uint32_t question)
{
	const enum question_topic topic = l->answered.at[question].topic;

	return topic != TOPIC_RPO && topic != TOPIC_RTO && find_largest_amount(l, question) > 0;
}

/* Continues the current line in the cells from `x` to `end`. */
static void write_answer_bar(const struct ui *ui, struct lines *ls, const struct quiz_row *row,
                             uint32_t question, int x, int end)
{
	const double share = amount_of(&row->answers[question]) /
	                     find_largest_amount(LESSON(ui), question);
	CLEANUP(sb_release) struct strbuf bar = {0};

	sb_repeat(&bar, ui->ascii ? "#" : "█", (size_t)(MAX(share, 0.0) * (end - x - 1) + 0.5));
	if (!bar.len && share > 0)
		sb_add(&bar, ui->ascii ? "|" : "▏");
	lines_tab(ls, x, STYLE_FOCUS, sb_text(&bar));
}

/* ---- answers ---- */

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

static int width_of_cell(const struct quiz_cell *cell)
{
	return text_cells(sb_text(&cell->answer)) + text_cells(sb_text(&cell->remark));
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

		w = larger(w, width_of_cell(&cell));
	}
	return w;
}

/* Questions side by side. */
struct answer_table {
	uint32_t questions[MAX_QUESTIONS], n;
	int x[MAX_QUESTIONS + 1]; /* the start of each column, and of the bars for the last one */
};

static void write_table(const struct ui *ui, struct lines *ls, const struct answer_table *t,
                        int width)
{
	const struct lesson *l = LESSON(ui);
	const uint32_t last = t->questions[t->n - 1];
	const bool has_bars = width - t->x[t->n] >= SHORTEST_BAR && has_answer_bars(l, last);

	lines_begin(ls, NO_PLACE);
	for (uint32_t i = 0; i < t->n; i++)
		write_heading(ui, ls, t->questions[i], t->x[i]);
	ARRAY_EACH(row, l->rows.at, count_shown_rows(l)) {
		const char *name = service_label_in(ui->m, row->service, larger(t->x[0] - COLUMN_GAP, 0),
		                                    ui->ascii);

		lines_start(ls, STYLE_STRONG, name);
		for (uint32_t i = 0; i < t->n; i++)
			write_cell(ui, ls, row, t->questions[i], t->x[i]);
		if (has_bars)
			write_answer_bar(ui, ls, row, last, t->x[t->n], width);
	}
}

bool slide_has_timeline(const struct ui *ui, const struct lesson_step *slide, int width)
{
	if (!slide || lesson_is_asking(ui) || lesson_beat(ui) || width < NARROWEST_TIMELINE)
		return false;
	ARRAY_EACH(question, LESSON(ui)->answered.at, LESSON(ui)->answered.n)
		if (question->topic == TOPIC_RTO)
			return true;
	return slide->shows_timeline;
}

/* What a slide has besides the table of answers. */
struct other_answers {
	bool grid, timeline;
};

/* Returns whether the columns Now and Data, or the timeline, answer a question. */
static bool is_answered_elsewhere(const struct ui *ui, uint32_t question, struct other_answers by)
{
	const enum question_topic topic = LESSON(ui)->answered.at[question].topic;

	if (topic == TOPIC_RTO || topic == TOPIC_RPO)
		return by.timeline || (by.grid && topic == TOPIC_RPO);
	return by.grid && (topic == TOPIC_RUNS || topic == TOPIC_DATA || topic == TOPIC_SPARE ||
	                   topic == TOPIC_SIDES);
}

/* Questions that don't fit beside the others continue in another table. */
static void write_tables(const struct ui *ui, struct lines *ls, struct other_answers by, int width)
{
	struct answer_table t = {.x = {least(longest_service_name(ui), width / 3) + COLUMN_GAP}};

	for (uint32_t q = 0; q < LESSON(ui)->answered.n; q++) {
		if (is_answered_elsewhere(ui, q, by))
			continue;
		const int w = width_of_column(ui, q);

		if (t.n && t.x[t.n] + w > width) {
			write_table(ui, ls, &t, width);
			t.n = 0;
		}
		t.questions[t.n] = q;
		t.x[t.n + 1] = t.x[t.n] + w + COLUMN_GAP;
		t.n++;
	}
	if (t.n)
		write_table(ui, ls, &t, width);
}

/* ---- guesses about what the picture shows ---- */

/* Writes "Runs  by-rack: no (you said yes)  by-dc: yes (right)", for the rows with a guess. */
static void write_guesses(const struct ui *ui, struct lines *ls, uint32_t question, int width)
{
	const int indent = write_heading(ui, NULL, question, 0) + COLUMN_GAP;
	int x = 0;

	VEC_EACH(row, &LESSON(ui)->rows) {
		CLEANUP(quiz_cell_release) struct quiz_cell cell = find_cell(ui, row, question);
		const char *name = service_name(ui, row->service);
		const int w = text_cells(name) + text_cells(": ") + width_of_cell(&cell);

		if (!cell.remark.len)
			continue;
		if (!x || x + w > width) {
			lines_begin(ls, NO_PLACE);
			if (!x)
				write_heading(ui, ls, question, 0);
			x = indent;
		}
		lines_tab(ls, x, STYLE_STRONG, name);
		lines_add(ls, STYLE_PLAIN, ": ");
		lines_add(ls, cell.answer_style, sb_text(&cell.answer));
		lines_add(ls, cell.remark_style, sb_text(&cell.remark));
		x += w + COLUMN_GAP;
	}
}

void write_answers(const struct ui *ui, const struct replicas *picture, struct lines *ls, int width)
{
	/* a screen reader finds the answers more easily in a table */
	const struct other_answers by = {
		.grid = !ui->typed && picture && grid_picture_has_answers(picture),
		.timeline = !ui->typed && slide_has_timeline(ui, lesson_slide(ui), width)};

	for (uint32_t q = 0; q < LESSON(ui)->answered.n; q++)
		if (is_answered_elsewhere(ui, q, by))
			write_guesses(ui, ls, q, width);
	write_tables(ui, ls, by, width);
}

enum timeline_form write_slide_timeline(const struct ui *ui, struct lines *ls, int width, int room)
{
	CLEANUP(vec_release) outage_spans spans = {0};

	ARRAY_EACH(row, LESSON(ui)->rows.at, count_shown_rows(LESSON(ui)))
		vec_push(&spans, outage_span_in_state(ui->state, row->service));
	return write_outage_timeline(ls, ui, &spans, width, room);
}

/* ---- reasons ---- */

static void find_plan(const struct state *s, struct document *ret)
{
	CLEANUP(recovery_plan_release) struct recovery_plan plan;

	recovery_plan_find(s, &plan);
	lesson_describe_plan(ret, s, &plan);
}

static void update_reasons(struct ui *ui, enum reasons_form form)
{
	struct lesson *l = LESSON(ui);

	if (l->reasons_form == form)
		return;
	CLEANUP(outcome_table_release) struct outcome_table t;

	l->reasons_form = form;
	document_release(&l->reasons);
	document_release(&l->pauses);
	l->reasons.model = l->pauses.model = ui->m;
	outcome_table_init(&t, &(struct outcome_source){.state = ui->state});
	t.omits_elections = is_in_lesson(ui) && lesson_has_writes(ui->m);
	document_add_pauses(&l->pauses, &t, DETAIL_DECISIVE);
	if (form == REASONS_PLAN)
		find_plan(ui->state, &l->reasons);
	else if (form == REASONS_CAUSES)
		document_add_causes(&l->reasons, &t, DETAIL_DECISIVE);
	else
		document_add_state_lines(&l->reasons, &t, current_ways_out(ui), DETAIL_DECISIVE);
}

static struct document_frame dense_frame(const struct ui *ui, int width)
{
	return (struct document_frame){.width = width, .is_ascii = ui->ascii, .is_dense = true};
}

void write_reasons(struct ui *ui, struct lines *ls, int width, enum reasons_form form)
{
	update_reasons(ui, form);
	lines_add_document(ls, &LESSON(ui)->reasons, dense_frame(ui, width));
}

/* ---- how long a failover takes ---- */

/* The pause after a repair is no failover, and would pass for the length of the outage. */
static bool is_after_repair(const struct state *s)
{
	return state_position(s) && step_only_repairs(state_step_at(s, state_position(s) - 1));
}

static bool is_promoted_next(const struct state *s, uint32_t service)
{
	if (state_position(s) == state_length(s))
		return false;
	const struct step *next = state_step_at(s, state_position(s));

	ARRAY_EACH(a, next->actions, next->nactions)
		if (a->verb == VERB_ACCEPT && a->service == service)
			return true;
	return false;
}

static void write_manual_failover(const struct ui *ui, uint32_t service, struct lines *ls,
                                  int width)
{
	const struct expected_answer outage = expect_answer(
		ui->state, service, (struct slide_question){TOPIC_RTO, NO_DOMAIN});
	CLEANUP(sb_release) struct strbuf time = {0};

	if (!outage.time || outage.time == DURATION_NONE)
		return;
	sb_add_expected(&time, ui->state, service, TOPIC_RTO, outage);
	lines_start(ls, STYLE_FAINT, "manual failover:  ");
	lines_addf(ls, STYLE_PLAIN, "%s  %s", service_name(ui, service), sb_text(&time));
	lines_wrap_last(ls, width);
}

void write_pauses(struct ui *ui, struct lines *ls, int width)
{
	update_reasons(ui, REASONS_CAUSES);
	if (!is_after_repair(ui->state))
		lines_add_document(ls, &LESSON(ui)->pauses, dense_frame(ui, width));
	for (uint32_t service = 0; service < ui->m->nservices; service++)
		if (is_promoted_next(ui->state, service))
			write_manual_failover(ui, service, ls, width);
}
