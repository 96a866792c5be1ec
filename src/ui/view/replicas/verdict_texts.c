/* verdict_texts - what a line of the grid says beside its replicas: now, and in a forecast. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "output/words/forecast_words.h"
#include "output/words/quorum_words.h"
#include "ui/view/health_cells_p.h"

const char *const verdict_titles[VERDICT_FORECAST] = {
	[VERDICT_QUORUM] = "Quorum", [VERDICT_NOW] = "Now", [VERDICT_DATA] = "Data"};

void verdict_release(struct verdict *verdict)
{
	fitted_health_release(&verdict->words);
}

void put_verdict(struct grid *g, int x, int y, int cells, const struct verdict *verdict)
{
	const struct fitted_health *words = &verdict->words;
	const char *text = sb_text(&words->text);
	const size_t comma = words->state_len && words->state_len < words->text.len ? strlen(", ") : 0;
	const size_t lost_end = MAX(words->lost_end, words->state_len);
	struct pen p = pen_at(g, x, y, cells);

	pen_putf(&p, verdict->style, "%.*s", (int)(words->state_len - comma), text);
	pen_put(&p, STYLE_FAINT, comma ? ", " : "");
	pen_putf(&p, verdict->loss_style, "%.*s", (int)(lost_end - words->state_len),
	         text + words->state_len);
	pen_put(&p, verdict->loss_style == STYLE_LOST ? STYLE_LOSES : verdict->loss_style,
	        text + lost_end);
}

struct verdict plain_verdict(struct strbuf text, enum text_style style)
{
	return (struct verdict){{text, text.len, 0, true, true}, style, style};
}

static struct fitted_health fit_line_health(const struct ui *ui, const struct shown_line *line,
                                            const struct service_health *c, enum mood mood,
                                            int cells)
{
	return fit_health(
		ui, c, (struct health_room){cells, mood, .counts_services = line->kind == LINE_SINGLES});
}

/* Returns "in doubt", followed by the pause if there is one and it fits. */
static struct verdict verdict_of_doubt(const struct ui *ui, struct service_health then, int cells)
{
	struct strbuf text = {0};

	sb_add(&text, text_cells("in doubt") <= cells ? "in doubt" : "?");
	if (then.pause) {
		CLEANUP(sb_release) struct strbuf pause = {0};

		then.worst = HEALTH_PAUSE;
		sb_add(&pause, ", ");
		sb_add_service_word(&pause, ui->m, &then, MOOD_WOULD);
		if (text_cells(sb_text(&text)) + text_cells(sb_text(&pause)) <= cells)
			sb_add(&text, sb_text(&pause));
	}
	return plain_verdict(text, STYLE_AT_RISK);
}

bool is_in_doubt_now(const struct ui *ui, uint32_t service)
{
	return !ui->lasting.forecasts_hidden && ui->report.uncertain[service];
}

static bool is_line_in_doubt_now(const struct ui *ui, const struct shown_line *line)
{
	return is_of_one_service(line) && is_in_doubt_now(ui, row_of_line(REPLICAS(ui), line)->service);
}

static bool looks_healthy(const struct service_health *now)
{
	return !health_is_problem(now->requests) && !now->missing.flags;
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

	if (is_line_in_doubt_now(ui, line) && looks_healthy(&now))
		return verdict_of_doubt(ui, (struct service_health){0}, cells);
	struct fitted_health words = fit_line_health(ui, line, &now, MOOD_IS, cells);

	if (REPLICAS(ui)->lesson.is_on)
		say_that_it_runs(&words, now.requests, cells);
	return (struct verdict){words, health_styles[now.requests], style_of_missing_data(now.missing)};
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
	struct strbuf text = {0};

	if (has_yet_to_diverge(ui, line)) {
		const bool merges = ledger_of_line(REPLICAS(ui), line)->sides->leader == NO_PEER;

		sb_add(&text, merges ? "no conflict yet" : "same so far");
		return plain_verdict(text, STYLE_AT_RISK);
	}
	if (data.missing.flags)
		return (struct verdict){fit_line_health(ui, line, &data, MOOD_IS, cells),
		                        .loss_style = style_of_missing_data(data.missing)};
	if (is_line_in_doubt_now(ui, line))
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
	if (shown == DATA_FLAGS)
		sum.then = service_health_of_data(&sum.then);
	else if (shown != ALL_SHARD_FLAGS)
		sum.then = service_health_of_requests(&sum.then);
	return sum;
}

/* What is so already, or what nobody would notice, is faint. */
static enum text_style style_of_change(enum health then, shard_flags added)
{
	if (then == HEALTH_NO_SPARE)
		return STYLE_PLAIN;
	return health_is_problem(health_of(added)) ? style_of_forecast(then) : STYLE_FAINT;
}

/* Adds "no spare, pauses 2 s": what lasts comes first. Returns false if it adds nothing. */
static bool add_state_and_pause(struct strbuf *sb, const struct ui *ui, struct service_health c,
                                int cells)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!c.pause || c.worst > HEALTH_PAUSE || shown_effects(ui) != ALL_SHARD_FLAGS)
		return false;
	const bool is_long = c.worst == HEALTH_PAUSE;

	c.worst = health_of(c.flags & ~(SHARD_PAUSE | DATA_FLAGS));
	if (c.worst != HEALTH_RUNNING) {
		sb_add_service_word(&text, ui->m, &c, MOOD_WOULD);
		sb_add(&text, ", ");
	}
	const size_t lasting = text.len;

	c.worst = HEALTH_PAUSE;
	sb_add_service_word(&text, ui->m, &c, MOOD_WOULD);
	if (text_cells(sb_text(&text)) > cells && is_long && lasting) {
		text.len = lasting;
		sb_add(&text, "pause");
	}
	if (text_cells(sb_text(&text)) > cells)
		return false;
	sb_add(sb, sb_text(&text));
	return true;
}

static struct verdict faint_sign(const struct ui *ui, enum glyph sign)
{
	struct strbuf text = {0};

	sb_add(&text, glyph(ui->ascii, sign));
	return plain_verdict(text, STYLE_FAINT);
}

static struct verdict verdict_of_change(const struct ui *ui, const struct shown_line *line,
                                        const struct service_change *change, int cells)
{
	const struct service_health then = service_change_news(change); /* what is lost is in Data */
	const enum text_style style = style_of_change(then.requests, change->added);
	struct strbuf text = {0};

	if (service_change_is_only_doubt(change))
		return verdict_of_doubt(ui, then, cells);
	if (add_state_and_pause(&text, ui, then, cells))
		return plain_verdict(text, style);
	return (struct verdict){
		fit_line_health(ui, line, &then, MOOD_WOULD, cells), style,
		health_is_problem(health_of(change->added)) ? STYLE_LOSES : STYLE_FAINT};
}

struct verdict forecast_of_line(const struct ui *ui, const struct shown_line *line,
                                const struct cached_forecast *f, int cells)
{
	if (!f)
		return faint_sign(ui, GLYPH_PENDING);
	struct service_change change = future_of_line(ui, line, f);

	if (line->kind == LINE_FOLD) /* its label counts services, and not shards */
		change.then.nshards = 0;
	return verdict_of_change(ui, line, &change, cells);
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
