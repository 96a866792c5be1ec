/* verdict_texts - what a line of the grid says beside its replicas: now, and in a forecast. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "output/words/forecast_words.h"
#include "output/words/quorum_words.h"
#include "ui/view/health_cells_p.h"

static struct verdict_cell cell_of_line(const struct ui *ui, const struct shown_line *line,
                                        int cells)
{
	return (struct verdict_cell){
		{cells, .stands_alone = true, .counts_services = line->kind == LINE_SINGLES},
		.is_in_doubt = is_of_one_service(line) &&
	                   is_in_doubt_now(ui, row_of_line(REPLICAS(ui), line)->service)};
}

/* ---- the quorum ---- */

static uint32_t count_singles_up(const struct replicas *v, const struct shown_line *line)
{
	uint32_t n = 0;

	ARRAY_EACH(at, &v->line_rows.at[line->first], line->nrows) {
		const struct replica_row *row = &v->table.rows.at[*at];

		if (replica_row_snapshot(&v->table, row)->quorum.up)
			n += row->nshards;
	}
	return n;
}

static struct verdict quorum_of_line(const struct ui *ui, const struct shown_line *line, int cells)
{
	const struct shard_snapshot *now = snapshot_of_line(REPLICAS(ui), line);
	struct strbuf text = {0};

	if (line->kind == LINE_FOLD)
		return plain_verdict(text, STYLE_PLAIN);
	if (line->kind == LINE_SINGLES) {
		sb_addf(&text, "%u of %u up", count_singles_up(REPLICAS(ui), line), line->nshards);
		return plain_verdict(text, STYLE_PLAIN);
	}
	enum text_style style = sb_add_fitting_quorum(&text, ui, row_of_line(REPLICAS(ui), line)->first,
	                                              now, cells);

	if (REPLICAS(ui)->picture.beat == BEAT_PROPOSE) /* the class is still to guess */
		style = STYLE_PLAIN;

	return plain_verdict(text, style);
}

/* ---- now ---- */

/* Returns what a snapshot doesn't show, and sets the delay of writes. */
static shard_flags find_strains_of_line(const struct ui *ui, const struct shown_line *line,
                                        duration *ret_slower)
{
	const uint32_t service = row_of_line(REPLICAS(ui), line)->service;
	shard_flags flags = 0;

	*ret_slower = line->slower;
	VEC_EACH(mark, &line->marks)
		if (mark->strain == STRAIN_OVERLOADED)
			flags |= SHARD_OVERLOAD;
	if (ui->current.slower && line->nshards > 1 && is_of_one_service(line))
		*ret_slower = ui->current.slower[service].longer;
	return *ret_slower > 0 ? flags | SHARD_SLOW : flags;
}

struct service_health present_of_line(const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	struct service_health sum = {.nworst = 0};
	duration slower;
	const shard_flags strains = find_strains_of_line(ui, line, &slower);

	ARRAY_EACH(at, &v->line_rows.at[line->first], line->nrows) {
		const struct service_health part = health_of_row(ui, &v->table.rows.at[*at], strains,
		                                                 slower);

		service_health_merge(&sum, &part);
	}
	return sum;
}

/* Returns whether no write of a split brain is lost or in conflict yet. */
static bool has_yet_to_diverge(const struct ui *ui, const struct shown_line *line)
{
	const struct shard_ledger *sl = ledger_of_line(REPLICAS(ui), line);

	return sl && sl->nsides > 1 && sl->has_unseen_loss;
}

/* Makes "runs, degraded" of "degraded", which a student could take for a partial outage. */
static void say_that_it_runs(struct fitted_health *words, enum health requests, int cells)
{
	static const char runs[] = "runs, ";
	struct strbuf text = {0};

	if ((requests != HEALTH_NO_SPARE && requests != HEALTH_DEGRADED) || !words->state_len ||
	    text_cells(runs) + text_cells(sb_text(&words->text)) > cells)
		return;
	sb_addf(&text, "%s%s", runs, sb_text(&words->text));
	sb_release(&words->text);
	words->text = text;
	words->state_len += strlen(runs);
	words->lost_end += words->lost_end ? strlen(runs) : 0;
}

/* Without the column Data, Now also has the loss. */
static struct verdict state_of_line(const struct ui *ui, const struct shown_line *line, int cells)
{
	const bool has_data = REPLICAS(ui)->layout.verdicts[VERDICT_DATA].w > 0 || cells == UI_MAX_W;
	const struct service_health all = present_of_line(ui, line);
	const struct service_health now = has_data || has_yet_to_diverge(ui, line) ?
	                                      service_health_of_requests(&all) :
	                                      all;
	struct verdict_cell cell = cell_of_line(ui, line, cells);

	cell.room.stands_alone = !looks_like_slide(REPLICAS(ui));
	struct verdict verdict = verdict_of_present(ui, &now, &cell);

	if (REPLICAS(ui)->lesson.is_on && !cell.is_in_doubt)
		say_that_it_runs(&verdict.words, now.requests, cells);
	return verdict;
}

static struct verdict beat_of_line(const struct ui *ui, const struct shown_line *line)
{
	struct strbuf text = {0};
	const enum text_style style = add_beat_of_line(&text, ui, line);

	return plain_verdict(text, style);
}

static struct verdict data_of_line(const struct ui *ui, const struct shown_line *line, int cells)
{
	const struct service_health all = present_of_line(ui, line);
	const struct service_health data = service_health_of_data(&all);
	struct verdict_cell cell = cell_of_line(ui, line, cells);
	struct strbuf text = {0};

	if (has_yet_to_diverge(ui, line)) {
		const bool merges = ledger_of_line(REPLICAS(ui), line)->sides->leader == NO_PEER;

		sb_add(&text, merges ? "no conflict yet" : "same so far");
		return plain_verdict(text, STYLE_AT_RISK);
	}
	cell.room.stands_alone = false; /* it has a heading */
	if (data.missing.flags)
		return verdict_of_present(ui, &data, &cell);
	if (cell.is_in_doubt || awaits_doubts(ui))
		return plain_verdict(text, STYLE_FAINT);
	if (is_of_one_service(line))
		sb_add_data(&text, snapshot_of_line(REPLICAS(ui), line));
	else
		sb_add_data_health(&text, data.missing);
	return plain_verdict(text, STYLE_FAINT);
}

/* ---- forecasts ---- */

static shard_flags shown_effects(const struct ui *ui)
{
	static const shard_flags of_target[TARGETS] = {
		[TARGET_WRITES] = SHARD_NO_WRITES | SHARD_PAUSE | SHARD_SOME_CLIENTS,
		[TARGET_READS] = SHARD_NO_READS | SHARD_STALE_READS | SHARD_SOME_CLIENTS,
		[TARGET_DATA] = DATA_FLAGS,
	};
	const unsigned effects = REPLICAS(ui)->effects;

	return effects && ui->lasting.grid_mode == GRID_MATRIX ? of_target[effects - 1] :
	                                                         ALL_SHARD_FLAGS;
}

struct service_change future_of_line(const struct ui *ui, const struct shown_line *line,
                                     const struct cached_forecast *f)
{
	const shard_flags shown = shown_effects(ui);
	struct service_change sum = {.added = 0};

	ARRAY_EACH(row, &REPLICAS(ui)->line_rows.at[line->first], line->nrows)
		if (shown == ALL_SHARD_FLAGS || f->changes[*row].then.flags & shown)
			service_change_merge(&sum, &f->changes[*row]);
	sum.then.nshards = line->nshards;
	sum.added &= shown;
	if (shown == DATA_FLAGS)
		sum.then = service_health_of_data(&sum.then);
	else if (shown != ALL_SHARD_FLAGS)
		sum.then = service_health_of_requests(&sum.then);
	return sum;
}

struct verdict forecast_of_line(const struct ui *ui, const struct shown_line *line,
                                const struct cached_forecast *f, int cells)
{
	if (!f)
		return verdict_of_text(glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);
	const struct verdict_cell cell = cell_of_line(ui, line, cells);
	const struct service_health now = present_of_line(ui, line);
	struct service_change change = future_of_line(ui, line, f);

	if (line->kind == LINE_FOLD) /* its label counts services, and not shards */
		change.then.nshards = 0;
	if (shown_effects(ui) != ALL_SHARD_FLAGS && !(shown_effects(ui) & SHARD_PAUSE))
		change.then.pause = 0;
	return verdict_of_future(ui, &now, &change, &cell);
}

struct verdict verdict_of_line(const struct ui *ui, const struct shown_line *line,
                               enum verdict_column column, int cells)
{
	switch (column) {
	case VERDICT_QUORUM:
		return quorum_of_line(ui, line, cells);
	case VERDICT_NOW:
		return REPLICAS(ui)->picture.beat ? beat_of_line(ui, line) : state_of_line(ui, line, cells);
	case VERDICT_DATA:
		return data_of_line(ui, line, cells);
	default:
		return forecast_of_line(ui, line, forecast_of_selection(ui), cells);
	}
}
