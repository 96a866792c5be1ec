/* summary_table - the table of requirements, with the rows that don't fit folded into one */
#include "output/check/summary_p.h"
#include "output/words/vocabulary.h"

enum { FEWEST_RISKS = 3 }; /* rows for services without `survive`, however little room there is */

/* ---- folding ---- */

/* The order in which lines that are met are folded. */
enum line_weight { WEIGHT_OF_RULE, WEIGHT_OF_PAUSE, WEIGHT_OF_LOSS, WEIGHT_OF_STOP, NEVER_FOLDED };

static enum line_weight weigh_line(const struct summary_line *line)
{
	if (line->mark != LEVEL_MET || line->has_exemption)
		return NEVER_FOLDED;
	if (line->harm.requests)
		return WEIGHT_OF_STOP;
	if (line->harm.missing.flags)
		return WEIGHT_OF_LOSS;
	return line->is_failure ? WEIGHT_OF_PAUSE : WEIGHT_OF_RULE;
}

/* Returns the number of rows, with those that stand for folded lines. */
static size_t count_rows(const summary_lines *lines)
{
	bool is_folded[LEVEL_MARKS] = {false};
	size_t n = 0;

	VEC_EACH(line, lines) {
		n += !line->is_folded || !is_folded[line->mark];
		is_folded[line->mark] |= line->is_folded;
	}
	return n;
}

/*
 * Folds the met lines of a weight, from the last one on, until the table fits. Rules go together.
 */
static void fold_met_lines(summary_lines *lines, enum line_weight weight, size_t room)
{
	size_t rows = count_rows(lines);

	for (size_t i = lines->len; i-- > 0 && (rows > room || weight == WEIGHT_OF_RULE);) {
		if (weigh_line(&lines->at[i]) != weight)
			continue;
		lines->at[i].is_folded = true;
		rows = rows > room + 1 ? rows - 1 : count_rows(lines);
	}
}

/* Risks are the last lines, the worst first. */
static void fold_risks(summary_lines *lines, size_t room)
{
	const size_t rows = count_rows(lines);
	size_t n = 0;

	VEC_EACH(line, lines)
		n += line->mark == LEVEL_UNMARKED;
	if (rows <= room || n <= FEWEST_RISKS)
		return;
	const size_t folded = MIN(rows - room + 1, n - FEWEST_RISKS);

	ARRAY_EACH(line, lines->at + lines->len - folded, folded)
		line->is_folded = true;
}

/* A row for one folded line would only hide it. */
static void unfold_single_line(summary_lines *lines, enum level_mark mark)
{
	struct summary_line *last = NULL;
	size_t n = 0;

	VEC_EACH(line, lines) {
		if (!line->is_folded || line->mark != mark)
			continue;
		last = line;
		n++;
	}
	if (n == 1)
		last->is_folded = false;
}

static void fold_lines(summary_lines *lines, size_t room)
{
	if (lines->len <= room)
		return;
	fold_met_lines(lines, WEIGHT_OF_RULE, room);
	fold_met_lines(lines, WEIGHT_OF_PAUSE, room);
	fold_risks(lines, room);
	fold_met_lines(lines, WEIGHT_OF_LOSS, room);
	fold_met_lines(lines, WEIGHT_OF_STOP, room);
	unfold_single_line(lines, LEVEL_MET);
	unfold_single_line(lines, LEVEL_UNMARKED);
}

/* ---- rows ---- */

static const char *name_folded_harm(struct document *doc, uint32_t service,
                                    const struct level_cell *worst, const char *caveat,
                                    enum level_mark mark)
{
	const struct level_harm *harm = &worst->harm;
	const bool is_by_hand = mark == LEVEL_MET && harm->by_hand && harm->by_hand != DURATION_NONE;
	const char *stop = is_by_hand ? "by hand" : "may stop";

	if (harm->requests && harm->missing.flags)
		return document_text(doc, "%s, %s", stop,
		                     TEXT(&doc->arena, sb_add_missing_data, harm->missing, MOOD_WOULD));
	if (harm->requests)
		return stop;
	if (harm->missing.flags || harm->pause)
		return level_worst_case(doc, service, worst);
	if (caveat)
		return caveat;
	return mark == LEVEL_MET ? "met" : "no outage or loss";
}

/* Leaves out what other services may lose, if one of them loses as much for certain. */
static void keep_greatest_loss(struct missing_data *missing)
{
	const shard_flags permanent = missing->flags & PERMANENT_LOSS_FLAGS;

	if (permanent && data_words_of(*missing).at[0] == health_of(permanent))
		missing->flags = permanent;
}

static void add_folded_row(struct document *doc, const summary_lines *lines, enum level_mark mark,
                           bool is_ascii)
{
	struct level_cell worst = {.mark = LEVEL_UNMARKED};
	uint32_t count = 0, service = 0;
	const char *caveat = NULL;

	VEC_EACH(line, lines) {
		if (!line->is_folded || line->mark != mark)
			continue;
		count += line->count;
		service = line->service;
		caveat = caveat ? caveat : line->caveat;
		level_harm_merge(&worst.harm, &line->harm);
	}
	if (!count)
		return;
	keep_greatest_loss(&worst.harm.missing);
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "%s %u more", level_mark_text(mark, is_ascii), count);
	document_cell(doc, TONE_PLAIN, "%s", mark == LEVEL_MET ? "..." : NO_SURVIVE);
	document_cell(doc, TONE_PLAIN, "%s", name_folded_harm(doc, service, &worst, caveat, mark));
}

static void add_summary_row(struct document *doc, const struct summary_line *line, bool is_ascii)
{
	const enum tone tone = level_cell_tone(&(struct level_cell){line->harm, .mark = line->mark});

	document_row(doc);
	document_cell(doc, tone, "%s {service %u}", level_mark_text(line->mark, is_ascii),
	              line->service);
	document_cell(doc, tone, "%s%s", line->requirements, line->limits);
	document_cell(doc, tone, "%s", line->worst);
}

void summary_add_table(struct document *doc, summary_lines *lines, size_t room, bool is_ascii)
{
	fold_lines(lines, room);
	document_headings(doc, "  Service", "Requirement", "Worst case");
	for (enum level_mark mark = LEVEL_MARKS; mark-- > 0;) {
		VEC_EACH(line, lines)
			if (line->mark == mark && !line->is_folded)
				add_summary_row(doc, line, is_ascii);
		add_folded_row(doc, lines, mark, is_ascii);
	}
}
