/* answer_bars - shows times and prices as bars, all on one linear scale. */
#include "base/text.h"
#include "ui/view/lesson/lesson_p.h"

/* The phases of an outage. Other amounts have only the middle part. */
enum bar_part { BAR_DETECTING, BAR_MAIN, BAR_REROUTING, BAR_PARTS };

static const struct { const char *sign, *ascii, *phase; } bar_parts[BAR_PARTS] = {
	[BAR_DETECTING] = {"░", "-", "noticing"},
	[BAR_MAIN] = {"█", "#", "recovering"},
	[BAR_REROUTING] = {"▒", "=", "clients switching"},
};

static const char *sign_of_part(const struct ui *ui, enum bar_part part)
{
	return ui->ascii ? bar_parts[part].ascii : bar_parts[part].sign;
}

static double amount_of(const struct expected_answer *is)
{
	return is->time == DURATION_NONE ? is->price : (double)is->time;
}

static double amount_of_part(const struct expected_answer *is, enum bar_part part)
{
	if (part == BAR_MAIN)
		return amount_of(is) - (double)(is->detecting + is->rerouting);
	return (double)(part == BAR_DETECTING ? is->detecting : is->rerouting);
}

static double find_largest_amount(const struct lesson *l, uint32_t question)
{
	double largest = 0;

	VEC_EACH(row, &l->rows)
		largest = MAX(largest, amount_of(&row->answers[question]));
	return largest;
}

bool has_answer_bars(const struct lesson *l, uint32_t question)
{
	return l->answered.at[question].topic != TOPIC_RPO && find_largest_amount(l, question) > 0;
}

static bool is_part_used(const struct lesson *l, uint32_t question, enum bar_part part)
{
	VEC_EACH(row, &l->rows)
		if (amount_of_part(&row->answers[question], part) > 0)
			return true;
	return false;
}

void write_bar_legend(const struct ui *ui, struct lines *ls, uint32_t question, int x, int end)
{
	CLEANUP(sb_release) struct strbuf legend = {0};

	if (LESSON(ui)->answered.at[question].topic != TOPIC_RTO)
		return;
	for (enum bar_part part = 0; part < BAR_PARTS; part++)
		if (is_part_used(LESSON(ui), question, part))
			sb_addf(&legend, "%s%s %s", legend.len ? "  " : "", sign_of_part(ui, part),
			        bar_parts[part].phase);
	if (x + text_cells(sb_text(&legend)) <= end)
		lines_tab(ls, x, STYLE_FAINT, sb_text(&legend));
}

void write_answer_bar(const struct ui *ui, struct lines *ls, const struct quiz_row *row,
                      uint32_t question, int x, int end)
{
	const struct expected_answer *is = &row->answers[question];
	const enum question_topic topic = LESSON(ui)->answered.at[question].topic;
	const int longest = end - x - 1;
	const double cells_per_unit = longest / find_largest_amount(LESSON(ui), question);
	CLEANUP(sb_release) struct strbuf bar = {0};
	double sum = 0;

	for (enum bar_part part = 0; part < BAR_PARTS; part++) {
		sum += MAX(amount_of_part(is, part), 0.0);
		const int cells = (int)(sum * cells_per_unit + 0.5) - text_cells(sb_text(&bar));

		sb_repeat(&bar, sign_of_part(ui, part), (size_t)cells);
	}
	if (!bar.len && sum > 0)
		sb_add(&bar, ui->ascii ? "|" : "▏");
	if (topic == TOPIC_RTO && is->time == DURATION_NONE && is->choice != NO_CHOICE) {
		sb_repeat(&bar, sign_of_part(ui, BAR_MAIN), (size_t)longest);
		sb_addc(&bar, '>');
	}
	lines_tab(ls, x, topic == TOPIC_RTO ? STYLE_STOPS : STYLE_FOCUS, sb_text(&bar));
}
