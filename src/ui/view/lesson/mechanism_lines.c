/* mechanism_lines - shows how a step has worked: overlapping quorums, elections, and beats. */
#include "ui/view/lesson/lesson_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/lesson/beat_words.h"
#include "output/lesson/ledger_words.h"

/* ---- the members that two quorums share ---- */

enum overlap_column { OVERLAP_WROTE, OVERLAP_ASKED, OVERLAP_BOTH, OVERLAP_COLUMNS };

static replica_set replicas_in_column(const struct shard_ledger *sl, enum overlap_column column)
{
	if (column == OVERLAP_BOTH)
		return sl->overlap.wrote & sl->overlap.asked;
	return column == OVERLAP_WROTE ? sl->overlap.wrote : sl->overlap.asked;
}

/* Returns the width of each column, or 0 if no service has a row. */
static int measure_overlaps(const struct ui *ui, const struct ledger *ledger)
{
	CLEANUP(arena_release) struct arena arena = {0};
	int w = 0;

	VEC_EACH(sl, &ledger->shards)
		for (enum overlap_column c = 0; c < OVERLAP_COLUMNS && sl->overlap.asked; c++) {
			const char *names = TEXT(&arena, sb_add_replica_set, ui->m, sl,
			                         replicas_in_column(sl, c));

			w = larger(w, larger(text_cells(names), text_cells("Wrote #12")) + COLUMN_GAP);
		}
	return w;
}

static void write_overlap_row(const struct ui *ui, const struct shard_ledger *sl, struct lines *ls,
                              int x, int column_w)
{
	CLEANUP(arena_release) struct arena arena = {0};

	lines_start(ls, STYLE_STRONG, service_name(ui, model_service_of(ui->m, sl->shard)));
	for (enum overlap_column c = 0; c < OVERLAP_COLUMNS; c++, x += column_w) {
		const replica_set set = replicas_in_column(sl, c);

		if (set)
			lines_tab(ls, x, c == OVERLAP_BOTH ? STYLE_OK : STYLE_PLAIN,
			          TEXT(&arena, sb_add_replica_set, ui->m, sl, set));
		else
			lines_tab(ls, x, STYLE_AT_RISK, "none");
	}
}

static void write_overlaps(const struct ui *ui, const struct ledger *ledger, struct lines *ls,
                           int width)
{
	const int x = longest_service_name(ui) + COLUMN_GAP, column_w = measure_overlaps(ui, ledger);

	if (!column_w || x + OVERLAP_COLUMNS * column_w - COLUMN_GAP > width)
		return;
	lines_begin(ls, NO_PLACE);
	lines_tab(ls, x, STYLE_FAINT, "Wrote ");
	lines_addf(ls, STYLE_FAINT, "#%u", ledger->last_number);
	lines_tab(ls, x + OVERLAP_ASKED * column_w, STYLE_FAINT, "Asked now");
	lines_tab(ls, x + OVERLAP_BOTH * column_w, STYLE_FAINT, "In both");
	VEC_EACH(sl, &ledger->shards)
		if (sl->overlap.asked)
			write_overlap_row(ui, sl, ls, x, column_w);
}

/* ---- elections ---- */

static void write_election(const struct ui *ui, const struct shard_ledger *sl, struct lines *ls,
                           int width)
{
	const int x = least(longest_service_name(ui) + COLUMN_GAP, width / 3);
	CLEANUP(sb_release) struct strbuf text = {0};
	const char *name = service_label_in(ui->m, model_service_of(ui->m, sl->shard), larger(x - 1, 0),
	                                    ui->ascii);

	sb_add_outvoted(&text, ui->m, sl);
	lines_start(ls, STYLE_STRONG, name);
	lines_wrap_on(ls, STYLE_PLAIN, x, x, width, sb_text(&text));
}

void write_mechanisms(const struct ui *ui, const struct ledger *ledger, struct lines *ls, int width)
{
	write_overlaps(ui, ledger, ls, width);
	VEC_EACH(sl, &ledger->shards)
		if (sl->outvoted)
			write_election(ui, sl, ls, width);
}

/* ---- the beats of a write ---- */

void write_beat_caption(struct lines *ls, enum beat current, int width)
{
	lines_begin(ls, NO_PLACE);
	for (enum beat beat = BEAT_PROPOSE; beat <= BEAT_DECIDE; beat++)
		lines_addf(ls, beat == current ? STYLE_CHOSEN : STYLE_FAINT,
		           beat == current ? "[%d %s]" : " %d %s ", (int)beat, beat_captions[beat].name);
	lines_addf(ls, STYLE_STRONG, "  %s", beat_captions[current].meaning);
	lines_wrap_last(ls, width);
}
