/*
 * sessions_view - lists the scenarios of the file and the saved sessions. Also names the
 * current session.
 */
#include "ui/view/view_p.h"

#include <string.h>

#include "base/did_you_mean.h"
#include "ui/core/ui_actions_p.h"

struct session_row { int64_t id; char *when, *name, *steps; };
struct sessions {
	struct list list;
	VEC(struct session_row) all;
	int64_t chosen;
};
#define SESSIONS(of) VIEW_STATE(of, struct sessions, VIEW_SESSIONS)

void session_set_name(struct ui *ui, const char *name)
{
	const char *why = ui->journal ? ui->journal->name(ui->journal->with, ui->state, name) : NULL;

	if (why)
		ui_say(ui, "%s", why);
	else if (*name)
		ui_say(ui, "This session is called '%s'", name);
	else
		ui_say(ui, "This session has no name");
}

/* ---- saved sessions ---- */

static void forget_sessions(struct sessions *es)
{
	VEC_EACH(s, &es->all)
		free_all(s->when, s->name, s->steps);
	vec_clear(&es->all);
}

static void release_sessions(struct ui *ui)
{
	forget_sessions(SESSIONS(ui));
	vec_free(&SESSIONS(ui)->all);
}

void ui_add_saved_session(struct ui *ui, int64_t id, const char *when, const char *name,
                          const char *steps)
{
	vec_push(&SESSIONS(ui)->all,
	         (struct session_row){id, xstrdup(when), xstrdup(name), xstrdup(steps)});
}

void ui_preselect_session(struct ui *ui, int64_t id)
{
	SESSIONS(ui)->chosen = id;
}

int64_t ui_chosen_session(const struct ui *ui)
{
	return SESSIONS(ui)->chosen;
}

static bool open_sessions(struct ui *ui)
{
	const char *why = ui->m->nscenarios
		? NULL : "No sessions are saved here: the journal is turned off";

	forget_sessions(SESSIONS(ui));
	if (ui->journal)
		why = ui->journal->list(ui->journal->with, ui);
	if (why)
		ui_say(ui, "%s", why);
	SESSIONS(ui)->list = (struct list){0};
	for (size_t i = 0; i < SESSIONS(ui)->all.len; i++)
		if (SESSIONS(ui)->all.at[i].id == SESSIONS(ui)->chosen)
			SESSIONS(ui)->list.cur = ui->m->nscenarios + i;
	return !why || ui->m->nscenarios;
}

/* ---- the table ---- */

enum { COL_NAME, COL_STEPS, COL_USED, SESSION_COLUMNS };
static const struct ui_table_column session_columns[SESSION_COLUMNS] = {
	[COL_NAME] = {"Name", .max_cells = 40},
	[COL_STEPS] = {"Steps", .before = "steps:"},
	[COL_USED] = {"Last used", .rank = 1},
};

static size_t count_session_rows(const struct ui *ui)
{
	return ui->m->nscenarios + SESSIONS(ui)->all.len;
}

static void draw_session_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	if (row < ui->m->nscenarios) {
		if (column == COL_NAME)
			pen_put(p, STYLE_STRONG, ui->m->scenarios[row].name);
		else if (column == COL_STEPS)
			pen_putf(p, STYLE_PLAIN, "%u", ui->m->scenarios[row].nsteps);
		else
			pen_put(p, STYLE_FAINT, "scenario of the file");
		return;
	}
	const struct session_row *s = &SESSIONS(ui)->all.at[row - ui->m->nscenarios];
	pen_put(p, column == COL_NAME ? STYLE_STRONG : STYLE_PLAIN,
	        column == COL_NAME ? s->name : column == COL_STEPS ? s->steps : s->when);
}

static void add_session_steps(const struct ui *ui, size_t row, struct strbuf *sb)
{
	const struct scenario *sc = ui->m->scenarios + row;

	if (row >= ui->m->nscenarios) {
		if (ui->journal->actions)
			ui->journal->actions(ui->journal->with,
			                     SESSIONS(ui)->all.at[row - ui->m->nscenarios].id, sb);
		return;
	}
	sb_add_sequence(sb, ui->m, sc->steps, sc->nsteps);
}

static const struct ui_table sessions_table = {
	.name = "Sessions",
	.columns = session_columns,
	.ncolumns = SESSION_COLUMNS,
	.question = "Which scenario or session?",
	.rows = count_session_rows,
	.cell = draw_session_cell,
	.sentence = add_session_steps,
	.empty_text = "There is none yet. A session is saved from its first step on.",
};

static void play_scenario(struct ui *ui, const struct scenario *scenario)
{
	actions_scenario(ui, scenario);
	ui_play_scenario(ui, scenario->name);
}

static void start_selected_session(struct ui *ui)
{
	struct sessions *es = SESSIONS(ui);

	if (es->list.cur >= count_session_rows(ui))
		return;
	ui_close(ui);
	if (es->list.cur < ui->m->nscenarios) {
		play_scenario(ui, &ui->m->scenarios[es->list.cur]);
		return;
	}
	es->chosen = es->all.at[es->list.cur - ui->m->nscenarios].id;
	ui->effect = UI_OPEN;
}

void session_start_scenario(struct ui *ui, const char *name)
{
	struct did_you_mean near = did_you_mean_begin(name);
	CLEANUP(sb_release) struct strbuf close = {0};

	for (uint32_t i = 0; i < ui->m->nscenarios; i++) {
		if (!strcmp(ui->m->scenarios[i].name, name)) {
			play_scenario(ui, &ui->m->scenarios[i]);
			return;
		}
		did_you_mean_offer(&near, ui->m->scenarios[i].name);
	}
	sb_add_suggestion(&close, &near);
	if (!ui->m->nscenarios)
		ui_say(ui, "the file has no scenarios");
	else if (!*name)
		ui_toggle(ui, VIEW_SESSIONS);
	else if (near.best)
		ui_say(ui, "the file has no scenario '%s'%s", name, sb_text(&close));
	else
		ui_say(ui, "the file has no scenario '%s': :scenario lists them", name);
}

const struct view sessions_view = {
	.size = sizeof(struct sessions),
	.release = release_sessions,
	.table = &sessions_table,
	UI_TABLE_VIEW,
	.open = open_sessions,
	.enter = start_selected_session,
};
