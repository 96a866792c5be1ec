/* step_history - a tree of all steps taken. The state follows one line through it. */
#include "ui/core/core_p.h"

#include <assert.h>
#include <string.h>

#include "model/scenario.h"

struct history_step *step_history_step(const struct ui *ui, uint32_t at)
{
	return &ui->history.all.at[at];
}

bool step_history_is_hidden(const struct ui *ui, uint32_t at)
{
	return ui->lasting.forecasts_hidden &&
	       (!step_history_is_on_line(ui, at) ||
	        step_history_step(ui, at)->number > state_position(ui->state));
}

void sb_add_branch(struct strbuf *sb, uint32_t branch, char first)
{
	if (branch >= 26)
		sb_add_branch(sb, branch / 26 - 1, first);
	sb_addc(sb, (char)(first + branch % 26));
}

void sb_add_step_number(struct strbuf *sb, const struct ui *ui, uint32_t at)
{
	const struct history_step *s = step_history_step(ui, at);

	sb_addf(sb, "%u", s->number);
	if (s->branch)
		sb_add_branch(sb, s->branch, 'a');
}

static bool is_manual_recovery(const struct step *step)
{
	return step->nactions == 1 && step->actions->verb == VERB_ACCEPT &&
	       step->actions->service != NO_SERVICE;
}

void sb_add_history_step(struct strbuf *sb, const struct ui *ui, uint32_t at)
{
	const struct step *step = &step_history_step(ui, at)->step;

	if (at == START) {
		sb_add(sb, "start");
	} else if (!is_manual_recovery(step)) {
		sb_add_step_as_typed(sb, ui->m, step);
	} else if (step->actions->shard == NO_SHARD) {
		sb_addf(sb, "promote %s", service_name(ui, step->actions->service));
	} else {
		sb_add(sb, "promote ");
		sb_add_shard_brief(sb, ui, step->actions->shard);
	}
}

/* ---- the tree ---- */

/* Returns the next step after `i` that was taken at `before`, or START if there is none. */
static uint32_t next_after(const struct ui *ui, uint32_t before, uint32_t i)
{
	while (++i < ui->history.all.len)
		if (step_history_step(ui, i)->before == before && !step_history_step(ui, i)->dropped)
			return i;
	return START;
}

uint32_t step_history_next(const struct ui *ui, uint32_t at)
{
	uint32_t next = next_after(ui, at, at), branch = step_history_step(ui, at)->branch;

	while (next != START && step_history_step(ui, next)->branch != branch)
		next = next_after(ui, at, next);
	return next;
}

static bool has_one_next(const struct ui *ui, uint32_t before)
{
	uint32_t first = next_after(ui, before, before);

	return first != START && next_after(ui, before, first) == START;
}

/* The first successor of a step continues its branch. Others start a new one. */
static uint32_t add_after(struct ui *ui, uint32_t before, const struct step *step)
{
	struct step_history *st = &ui->history;
	struct history_step new = {
		.step = {xcalloc(step->nactions + 1, sizeof(*step->actions)), step->nactions},
		.before = before,
		.number = step_history_step(ui, before)->number + 1,
		.branch = next_after(ui, before, before) == START ? step_history_step(ui, before)->branch
		                                                  : st->branches++,
	};

	if (step->nactions)
		memcpy(new.step.actions, step->actions, step->nactions * sizeof(*step->actions));
	vec_push(&st->all, new);
	st->version++;
	return (uint32_t)st->all.len - 1;
}

uint32_t find_equal_step(const struct ui *ui, uint32_t before, const struct step *step)
{
	uint32_t next = next_after(ui, before, before);

	while (next != START && !step_equals(&step_history_step(ui, next)->step, step))
		next = next_after(ui, before, next);
	return next;
}

/* ---- the line that the state follows ---- */

uint32_t step_history_here(const struct ui *ui)
{
	size_t position = state_position(ui->state);

	return position ? ui->history.line.at[position - 1] : START;
}

bool step_history_is_on_line(const struct ui *ui, uint32_t at)
{
	uint32_t number = step_history_step(ui, at)->number;

	return !number || (number <= ui->history.line.len && ui->history.line.at[number - 1] == at);
}

size_t step_history_count_shared(const struct ui *ui, uint32_t to)
{
	while (!step_history_is_on_line(ui, to))
		to = step_history_step(ui, to)->before;
	return step_history_step(ui, to)->number;
}

void step_history_set_line(struct ui *ui, uint32_t to, bool beyond)
{
	struct step_history *st = &ui->history;
	size_t common = step_history_count_shared(ui, to), position = state_position(ui->state);
	CLEANUP(vec_release) VEC(struct step) ahead = {0};

	assert(position <= common || to == step_history_here(ui));
	while (st->line.len < step_history_step(ui, to)->number)
		vec_push(&st->line, START);
	st->line.len = step_history_step(ui, to)->number;
	for (uint32_t at = to; at != START && step_history_step(ui, at)->number > common;
	     at = step_history_step(ui, at)->before)
		st->line.at[step_history_step(ui, at)->number - 1] = at;
	while (beyond && (to = step_history_next(ui, to)) != START)
		vec_push(&st->line, to);
	st->journaled = st->journaled < common ? st->journaled : common;
	for (size_t i = position; i < st->line.len; i++)
		vec_push(&ahead, step_history_step(ui, st->line.at[i])->step);
	state_plan(ui->state, ahead.at, ahead.len);
	st->version++;
}

void step_history_add(struct ui *ui)
{
	struct step_history *st = &ui->history;
	size_t position = state_position(ui->state);
	uint32_t before = position > 1 ? st->line.at[position - 2] : START;

	st->line.len = position - 1;
	vec_push(&st->line, add_after(ui, before, state_step_at(ui->state, position - 1)));
	step_history_step(ui, st->line.at[position - 1])->taken = true;
}

uint32_t step_history_plan(struct ui *ui, const struct step *steps, size_t n)
{
	uint32_t at = START;

	for (size_t i = 0; i < n; i++) {
		uint32_t known = find_equal_step(ui, at, &steps[i]);

		at = known == START ? add_after(ui, at, &steps[i]) : known;
	}
	return at;
}

/* ---- deleting branches ---- */

static bool is_ancestor(const struct ui *ui, uint32_t from, uint32_t to)
{
	while (to > from)
		to = step_history_step(ui, to)->before;
	return to == from;
}

uint32_t step_history_droppable(struct ui *ui, uint32_t at)
{
	while (at != START && step_history_step(ui, at)->before != START &&
	       has_one_next(ui, step_history_step(ui, at)->before))
		at = step_history_step(ui, at)->before;
	if (at == START)
		ui_say(ui, "this is the start: select a step of the branch to drop");
	else if (has_one_next(ui, step_history_step(ui, at)->before))
		ui_say(ui, "all steps come after this one: select one of the branch to drop");
	else if (is_ancestor(ui, at, step_history_here(ui)))
		ui_say(ui, "this branch is where you are: go to a step of another one first");
	else
		return at;
	return START;
}

uint32_t step_history_count_from(const struct ui *ui, uint32_t at)
{
	uint32_t n = 0;

	for (uint32_t i = at; i < ui->history.all.len; i++)
		n += !step_history_step(ui, i)->dropped && is_ancestor(ui, at, i);
	return n;
}

void step_history_drop(struct ui *ui, uint32_t from)
{
	uint32_t before = step_history_step(ui, from)->before;

	if (step_history_is_on_line(ui, from))
		step_history_set_line(ui, before, false);
	for (uint32_t i = (uint32_t)ui->history.all.len; i-- > from;)
		if (is_ancestor(ui, from, i))
			step_history_step(ui, i)->dropped = true;
	/* if the branch that continued before a fork was deleted, the remaining one gets its name */
	uint32_t at = step_history_next(ui, before) == START ? next_after(ui, before, before) : START;
	for (uint32_t next; at != START; at = next) {
		next = step_history_next(ui, at);
		step_history_step(ui, at)->branch = step_history_step(ui, before)->branch;
	}
	ui->history.version++;
}

/* ---- separate states ---- */

static void advance_to(const struct ui *ui, struct history_cursor *cursor, uint32_t to)
{
	if (to == cursor->at)
		return;
	advance_to(ui, cursor, step_history_step(ui, to)->before);
	state_step(cursor->state, &step_history_step(ui, to)->step, NULL);
	cursor->at = to;
}

/* The cursor may stay at a deleted step until it moves again. */
void history_cursor_go(const struct ui *ui, struct history_cursor *cursor, uint32_t to)
{
	if (!cursor->state)
		*cursor = (struct history_cursor){state_new(state_first_engine(ui->state)), START};
	while (!is_ancestor(ui, cursor->at, to)) {
		state_undo(cursor->state);
		cursor->at = step_history_step(ui, cursor->at)->before;
	}
	advance_to(ui, cursor, to);
}

void history_cursor_release(struct history_cursor *cursor)
{
	state_free(cursor->state);
	*cursor = (struct history_cursor){0};
}

/* ---- reloading the file ---- */

/*
 * Finds a step of another model of the same file by its names, or adds it after `before`. Returns
 * START if it is no longer valid.
 */
static uint32_t import_step(struct ui *ui, uint32_t before, const struct ui *other, uint32_t at)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = {0};
	uint32_t found = START;
	const char *why;

	sb_add_step(&text, other->m, &step_history_step(other, at)->step);
	if (actions_parse_step(ui->m, sb_text(&text), &arena, &steps, &why) && steps.len == 1) {
		found = find_equal_step(ui, before, &steps.at[0]);
		if (found == START)
			found = add_after(ui, before, &steps.at[0]);
	}
	return found;
}

uint32_t step_history_import(struct ui *ui, const struct ui *other)
{
	CLEANUP(free_pointer) uint32_t *now = xcalloc(other->history.all.len, sizeof(*now));
	uint32_t nskipped = 0;

	for (uint32_t i = 1; i < other->history.all.len; i++) {
		const struct history_step *step = step_history_step(other, i);

		if (step->dropped)
			continue;
		if (step->before == START || now[step->before] != START)
			now[i] = import_step(ui, now[step->before], other, i);
		if (now[i] != START)
			ui->history.all.at[now[i]].taken |= step->taken;
		else
			nskipped++;
	}
	return nskipped;
}

/* Returns whether the user has taken a step, and none after it. */
static bool ends_taken_branch(const struct ui *ui, uint32_t at)
{
	for (uint32_t next = next_after(ui, at, at); next != START; next = next_after(ui, at, next))
		if (step_history_step(ui, next)->taken)
			return false;
	return step_history_step(ui, at)->taken && !step_history_step(ui, at)->dropped;
}

void ui_visit_left_branches(const struct ui *ui, branch_visitor *visit, void *context)
{
	for (uint32_t end = 1; end < ui->history.all.len; end++) {
		if (!ends_taken_branch(ui, end) || is_ancestor(ui, end, step_history_here(ui)))
			continue;
		const uint32_t n = step_history_step(ui, end)->number;
		CLEANUP(free_pointer) struct step *steps = xcalloc(n, sizeof(*steps));

		for (uint32_t at = end; at != START; at = step_history_step(ui, at)->before)
			steps[step_history_step(ui, at)->number - 1] = step_history_step(ui, at)->step;
		visit(context, steps, n);
	}
}

/* ---- texts of scenarios ---- */

/*
 * Returns how many first steps of a scenario match the path to `at` and the line beyond it, or 0 if
 * the path itself differs.
 */
static uint32_t count_matching_steps(const struct ui *ui, const struct scenario *sc, uint32_t at)
{
	uint32_t number = step_history_step(ui, at)->number, n = 0;

	if (number > sc->nsteps)
		return 0;
	for (uint32_t i = at; i != START; i = step_history_step(ui, i)->before)
		if (!step_equals(&step_history_step(ui, i)->step,
		                 &sc->steps[step_history_step(ui, i)->number - 1]))
			return 0;
	while (step_history_is_on_line(ui, at) && n < ui->history.line.len && n < sc->nsteps &&
	       step_equals(&step_history_step(ui, ui->history.line.at[n])->step, &sc->steps[n]))
		n++;
	return n > number ? n : number;
}

const char *step_history_text(const struct ui *ui, uint32_t at)
{
	const char *scenario_text = NULL;
	uint32_t most = 0;

	for (uint32_t i = 0; at != START && i < ui->m->nscenarios; i++) {
		const struct scenario *sc = &ui->m->scenarios[i];
		uint32_t n = count_matching_steps(ui, sc, at);

		if (n > most && sc->says && sc->says[step_history_step(ui, at)->number - 1]) {
			scenario_text = sc->says[step_history_step(ui, at)->number - 1];
			most = n;
		}
	}
	return scenario_text;
}

/* The state may already have steps, for example from a saved session. */
void step_history_start(struct ui *ui)
{
	struct step_history *st = &ui->history;
	uint32_t at = START;

	vec_push(&st->all, (struct history_step){.before = START});
	st->branches = 1;
	for (size_t i = 0; i < state_length(ui->state); i++) {
		at = add_after(ui, at, state_step_at(ui->state, i));
		vec_push(&st->line, at);
		step_history_step(ui, at)->taken = i < state_position(ui->state);
	}
	st->journaled = st->line.len;
}

void step_history_release(struct ui *ui)
{
	struct step_history *st = &ui->history;

	VEC_EACH(s, &st->all)
		free(s->step.actions);
	free_all(st->all.at, st->line.at);
}
