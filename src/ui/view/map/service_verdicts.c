/* service_verdicts - the last columns of the table: each service now, and in the forecast */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/words/phrases.h"

bool table_shows_present(const struct ui *ui)
{
	return !is_all_healthy(ui) || !has_step_to_forecast(ui);
}

bool table_shows_forecast(const struct ui *ui)
{
	return has_step_to_forecast(ui) && (is_all_healthy(ui) || MAP(ui)->service_columns.forecast_w);
}

static struct verdict verdict_of_text(const char *text, enum text_style style)
{
	struct strbuf sb = {0};

	sb_add(&sb, text);
	return plain_verdict(sb, style);
}

static struct service_health part_of_health(const struct service_health *all, enum cell_part part)
{
	if (part == CELL_STATE_AND_DATA)
		return *all;
	return part == CELL_STATE ? service_health_of_requests(all) : service_health_of_data(all);
}

static bool is_harmless(const struct service_health *c)
{
	return !health_is_problem(c->requests) && !c->missing.flags;
}

/* Returns whether the name of a dependency takes the second row, which has no loss to tell. */
static bool waits_on_two_rows(const struct ui *ui, const struct service_health *c,
                              enum cell_part part, int cells)
{
	if (part == CELL_STATE_AND_DATA || c->requests != HEALTH_WAITS || c->missing.flags ||
	    c->stopped < c->nshards || ui->m->services[c->waits_for].quorum_name)
		return false;
	return text_cells("would wait for ") + text_cells(service_name(ui, c->waits_for)) > cells;
}

static const char *name_awaited(const struct ui *ui, const struct service_health *c, int cells)
{
	return service_label_in(ui->m, c->waits_for, larger(cells, 1), ui->ascii);
}

struct verdict present_of_service(const struct ui *ui, const struct service_row *row,
                                  enum cell_part part, int cells)
{
	const struct service_health now = part_of_health(&row->now, part);

	if (waits_on_two_rows(ui, &row->now, part, cells))
		return verdict_of_text(
			part == CELL_STATE ? health_word(HEALTH_WAITS) : name_awaited(ui, &row->now, cells),
			health_styles[HEALTH_WAITS]);
	if (part == CELL_DATA && !now.missing.flags)
		return verdict_of_text("", STYLE_PLAIN);
	if (is_in_doubt_now(ui, row->service) && is_harmless(&now))
		return verdict_of_text("in doubt", STYLE_AT_RISK);
	return (struct verdict){
		fit_health(ui, &now, (struct health_room){cells, MOOD_IS, .stands_alone = true}),
		health_styles[now.requests], style_of_missing_data(now.missing)};
}

/* ---- the forecast ---- */

/* Returns the health after a step, without the stops and losses that the service has already. */
static struct service_health news_of_service(const struct service_row *row,
                                             const struct service_change *change)
{
	const bool stays_stopped = row->now.stopped && change->then.stopped &&
	                           !(change->added & STOP_FLAGS) && !change->worsens_outage;
	struct service_health news = change->then;

	if (!(change->added & DATA_FLAGS))
		news = service_health_of_requests(&news);
	return stays_stopped ? service_health_of_data(&news) : news;
}

static bool changes_nothing(const struct service_row *row, const struct service_change *change)
{
	if (change->worsens_outage || change->added & (STOP_FLAGS | DATA_FLAGS))
		return false;
	if (row->now.stopped)
		return change->then.stopped >= row->now.stopped;
	return !change->added && !change->then.pause && change->then.worst == row->now.worst &&
	       row->now.worst != HEALTH_RUNNING;
}

/* Adds a pause that the service accepts, if there is room. */
static void add_short_pause(struct fitted_health *words, const struct ui *ui,
                            const struct service_health *then, int cells)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!then->pause || then->pause == DURATION_NONE || !is_harmless(then))
		return;
	if (then->requests == HEALTH_RUNNING)
		sb_add(&text, "would ");
	else
		sb_addf(&text, "%s, ", sb_text(&words->text));
	sb_add_phrase(&text, ui->m, "pause {rough %jd}", then->pause);
	if (text_cells(sb_text(&text)) > cells)
		return;
	sb_clear(&words->text);
	sb_add(&words->text, sb_text(&text));
	words->state_len = words->text.len;
}

struct verdict future_of_service(const struct ui *ui, const struct service_row *row,
                                 enum cell_part part, int cells)
{
	const struct cached_forecast *f = forecast_of_selection(ui);

	if (!f)
		return verdict_of_text(part == CELL_DATA ? "" : glyph(ui->ascii, GLYPH_PENDING),
		                       STYLE_FAINT);
	const struct service_change change = change_of_service_row(row, f);
	const struct service_health news = news_of_service(row, &change);
	const struct service_health then = part_of_health(&news, part);
	const bool is_in_doubt = change.is_in_doubt || is_in_doubt_now(ui, row->service);

	if (!row->now.stopped && waits_on_two_rows(ui, &news, part, cells))
		return verdict_of_text(
			part == CELL_STATE ? "would wait for" : name_awaited(ui, &news, cells), STYLE_AT_RISK);
	if (part == CELL_DATA && !then.missing.flags)
		return verdict_of_text("", STYLE_PLAIN);
	if (is_in_doubt && !change.then.stopped && !health_is_failing(then.requests) &&
	    !then.missing.flags)
		return verdict_of_text("in doubt", STYLE_AT_RISK);
	if (changes_nothing(row, &change))
		return verdict_of_text("no change", STYLE_FAINT);
	struct verdict verdict = {
		fit_health(ui, &then, (struct health_room){cells, MOOD_WOULD, .stands_alone = true}),
		health_is_problem(then.requests) ? STYLE_AT_RISK : STYLE_FAINT, STYLE_LOSES};

	add_short_pause(&verdict.words, ui, &then, cells);
	return verdict;
}
