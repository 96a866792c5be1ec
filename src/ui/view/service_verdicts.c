/* service_verdicts - the cells of the Map and of the grid: a service now, and in a forecast */
#include "ui/view/service_rows_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"
#include "output/words/phrases.h"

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

struct verdict verdict_of_text(const char *text, enum text_style style)
{
	struct strbuf sb = {0};

	sb_add(&sb, text);
	return plain_verdict(sb, style);
}

bool is_in_doubt_now(const struct ui *ui, uint32_t service)
{
	return !ui->lasting.forecasts_hidden && ui->report.uncertain[service];
}

/* ---- the present ---- */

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

/* Returns whether the name of a dependency has no room in the first row of two. */
static bool waits_on_two_rows(const struct ui *ui, const struct service_health *c,
                              const struct verdict_cell *cell)
{
	if (cell->part == CELL_STATE_AND_DATA || c->requests != HEALTH_WAITS ||
	    (c->missing.flags && cell->part == CELL_DATA) || c->stopped < c->nshards ||
	    ui->m->services[c->waits_for].quorum_name)
		return false;
	return text_cells("would wait for ") + text_cells(service_name(ui, c->waits_for)) >
	       cell->room.cells;
}

/* Returns the verb for the first row, and the name for the second, unless a loss has that one. */
static const char *name_part_of_wait(const struct ui *ui, const struct service_health *c,
                                     const struct verdict_cell *cell, enum mood mood)
{
	if (cell->part == CELL_STATE && mood == MOOD_IS)
		return c->missing.flags ? "WAITS" : health_word(HEALTH_WAITS);
	if (cell->part == CELL_STATE)
		return c->missing.flags ? "would wait" : "would wait for";
	return service_label_in(ui->m, c->waits_for, larger(cell->room.cells, 1), ui->ascii);
}

struct verdict verdict_of_present(const struct ui *ui, const struct service_health *all,
                                  const struct verdict_cell *cell)
{
	const struct service_health now = part_of_health(all, cell->part);

	if (waits_on_two_rows(ui, all, cell))
		return verdict_of_text(name_part_of_wait(ui, all, cell, MOOD_IS),
		                       health_styles[HEALTH_WAITS]);
	if (cell->part == CELL_DATA && !now.missing.flags)
		return verdict_of_text("", STYLE_PLAIN);
	if (cell->is_in_doubt && is_harmless(&now))
		return verdict_of_text("in doubt", STYLE_AT_RISK);
	if (is_harmless(&now) && awaits_doubts(ui))
		return verdict_of_text(glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);
	return (struct verdict){fit_health(ui, &now, cell->room), health_styles[now.requests],
	                        style_of_missing_data(now.missing)};
}

/* ---- the forecast ---- */

/* Returns the health after a step, without the stops and losses that the service has already. */
static struct service_health news_of_service(const struct service_health *now,
                                             const struct service_change *change)
{
	const bool stays_stopped = now->stopped && change->then.stopped &&
	                           !(change->added & STOP_FLAGS) && !change->worsens_outage;
	struct service_health news = change->then;

	if (!(change->added & DATA_FLAGS))
		news = service_health_of_requests(&news);
	return stays_stopped ? service_health_of_data(&news) : news;
}

static bool changes_nothing(const struct service_health *now, const struct service_change *change)
{
	if (change->worsens_outage || change->added & (STOP_FLAGS | DATA_FLAGS))
		return false;
	if (now->stopped)
		return change->then.stopped >= now->stopped;
	return !change->added && !change->then.pause && change->then.worst == now->worst &&
	       now->worst != HEALTH_RUNNING;
}

/* Adds a pause that the words don't have, if there is room. */
static void add_pause(struct fitted_health *words, const struct ui *ui,
                      const struct service_health *then, bool replaces, int cells)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!then->pause || then->pause == DURATION_NONE)
		return;
	if (replaces)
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

/* A stop or a loss stands out, and a pause or a lost spare is dim. */
struct verdict verdict_of_future(const struct ui *ui, const struct service_health *now,
                                 const struct service_change *change,
                                 const struct verdict_cell *cell)
{
	const struct service_health news = news_of_service(now, change);
	const struct service_health then = part_of_health(&news, cell->part);
	struct health_room room = cell->room;
	struct verdict verdict;

	if (!now->stopped && waits_on_two_rows(ui, &news, cell))
		return verdict_of_text(name_part_of_wait(ui, &news, cell, MOOD_WOULD), STYLE_AT_RISK);
	if (cell->part == CELL_DATA && !then.missing.flags)
		return verdict_of_text("", STYLE_PLAIN);
	if ((change->is_in_doubt || cell->is_in_doubt) && !change->then.stopped &&
	    !health_is_failing(then.requests) && !then.missing.flags) {
		verdict = verdict_of_text("in doubt", STYLE_AT_RISK);
		add_pause(&verdict.words, ui, &then, false, room.cells);
		return verdict;
	}
	if (changes_nothing(now, change))
		return verdict_of_text("no change", STYLE_FAINT);
	if (change->then.stopped && is_harmless(&then))
		return verdict_of_text("still stopped", STYLE_FAINT);
	room.mood = MOOD_WOULD;
	verdict = (struct verdict){fit_health(ui, &then, room),
	                           then.requests > HEALTH_PAUSE ? STYLE_AT_RISK : STYLE_FAINT,
	                           STYLE_LOSES};
	if (is_harmless(&then))
		add_pause(&verdict.words, ui, &then, then.requests == HEALTH_RUNNING, room.cells);
	return verdict;
}
