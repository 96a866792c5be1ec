/* ui_actions - the user's actions on the simulated system. */
#include "ui/core/ui_actions_p.h"

#include "analysis/whatif/lookahead.h"
#include "base/prose.h"
#include "base/text.h"
#include "model/labels.h"
#include "words/no_effect.h"
#include "words/phrases.h"
#include "words/repair_words.h"
#include "words/why_words.h"

static void add_place_name(struct strbuf *sb, const struct ui *ui, place_id p)
{
	sb_add_fitted_place(sb, ui->m, p, UI_MAX_W, ui->ascii);
}

/* ---- result of a step ---- */

static const char *const done_words[VERBS] = {
	[VERB_KILL] = "killed", [VERB_DRAIN] = "shut down", [VERB_HEAL] = "restored",
	[VERB_REPLACE] = "replaced", [VERB_ISOLATE] = "cut off", [VERB_JOIN] = "reconnected",
};

/* Returns whether all actions do the same, each to one domain. */
static bool is_simple_step(const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions) {
		if (a->verb != step->actions->verb || !done_words[a->verb] || a->place == NO_PLACE ||
		    a->other != NO_PLACE)
			return false;
	}
	return step->nactions > 0;
}

/* Adds "us-east-1a killed" or "a, b and c shut down". Other steps are shown as typed. */
static void add_step_summary(struct strbuf *sb, const struct ui *ui, const struct step *step)
{
	uint32_t n = step->nactions;

	if (n == 1 && step->actions->verb == VERB_HEAL && step->actions->place == NO_PLACE) {
		sb_add(sb, "Everything restored");
		return;
	}
	if (!is_simple_step(step)) {
		sb_add_step_as_typed(sb, ui->m, step);
		return;
	}
	for (uint32_t i = 0; i < n; i++) {
		sb_add(sb, !i ? "" : i + 1 < n ? ", " : " and ");
		add_place_name(sb, ui, step->actions[i].place);
	}
	sb_addf(sb, " %s", done_words[step->actions->verb]);
}

/* Adds "2 more services accept writes". `before` precedes the noun, and a predicate follows it. */
static void add_part(struct strbuf *sb, uint32_t n, const char *before, const char *one,
                     const char *many)
{
	if (n)
		sb_addf(sb, "%s%u %s%s %s", sb->len ? "; " : "", n, before, n == 1 ? "service" : "services",
		        n == 1 ? one : many);
}

/*
 * Adds what the headline can't say about the last step: what is back, and how long it has paused
 * writes. `sb` must be empty.
 */
static void add_consequences(struct strbuf *sb, const struct ui *ui)
{
	CLEANUP(free_pointer) struct step_delta *of = xcalloc(ui->m->nservices + 1ul, sizeof(*of));
	uint32_t resumed = 0, found = 0, rejoined = 0;
	duration pause = 0;

	state_last_service_deltas(ui->state, of);
	ARRAY_EACH(service, of, model_count_own_services(ui->m)) {
		resumed += service->resumed > 0;
		found += service->found > 0;
		rejoined += service->rejoined > 0;
		pause = duration_max(pause, service->harm.pause);
	}
	add_part(sb, resumed, "more ", "accepts writes", "accept writes");
	add_part(sb, found, "", "has its data back", "have their data back");
	if (rejoined) {
		sb_add(sb, sb->len ? "; " : "");
		sb_add_count(sb, rejoined, "split brain ended", "split brains ended");
	}
	if (pause && pause != DURATION_NONE)
		sb_add_phrase(sb, ui->m, "%sthe longest pause is {rough %jd}", sb->len ? "; " : "", pause);
}

/* Shows the result of the last step: "us-east-1a killed: the longest pause is 30 s". */
static void show_step_result(struct ui *ui)
{
	const struct history_step *here = step_history_step(ui, step_history_here(ui));
	CLEANUP(sb_release) struct strbuf text = {0}, more = {0};

	if (ui_shows_domains(ui) && !ui->typed)
		return; /* the grid and the map say it all */
	state_report_update(ui);
	add_step_summary(&text, ui, &here->step);
	if (state_repair_result(ui->state))
		sb_add_first_repair(&more, ui->state);
	else if (ui->typed || !is_too_large_to_explain(ui)) /* counting would delay the key */
		add_consequences(&more, ui);
	if (more.len)
		sb_addf(&text, ": %s", sb_text(&more));
	ui_say(ui, "%s", sb_text(&text));
}

/* ---- why an action changes nothing ---- */

/* Explains why a domain without a mark can't be healed. */
static void add_why_not_healed(struct strbuf *sb, const struct ui *ui, place_id p)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);
	struct domain_status status = {.origin = ORIGIN_NONE};
	CLEANUP(sb_release) struct strbuf other = {0};

	const struct cut *cut = p != NO_PLACE ? domain_status_of(ui, p).cut : n ? cuts : NULL;
	if (p == NO_PLACE && !cut) {
		sb_add(sb, "Nothing to restore: everything is up.");
		return;
	}
	if (p != NO_PLACE) {
		add_place_name(sb, ui, p);
		status = domain_status_of(ui, p);
	}
	if (cut) {
		sb_add(sb, p == NO_PLACE ? "Domains are cut off, not down. " : " is cut off, not down. ");
		/* the command that ends the cut: ":join rack-1" */
		struct action join = action_on(VERB_JOIN, cut->place, cut->other);
		const char *key = ui_key(ui, "prompt");
		sb_addf(sb, "%s%s", key, text_cells(key) > 1 ? " " : "");
		sb_add_action(sb, ui->m, &join);
		sb_add(sb, " reconnects it.");
	} else if (status.origin == ORIGIN_NONE && sb_add_other_heal(&other, ui->state, p)) {
		sb_addf(sb, " is up; %s.", sb_text(&other));
	} else if (status.origin == ORIGIN_NONE) {
		sb_add(sb, " is already up.");
	} else {
		sb_addf(sb, " is down because %s is: heal that.", name_cause(ui, &status));
	}
}

/* Shows why the action changes nothing, and what to do instead. */
void show_refused_action(struct ui *ui, const struct action *a, enum effect e)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (e == EFFECT_NO_MARK) {
		add_why_not_healed(&text, ui, a->place);
	} else if (e == EFFECT_ALREADY && (a->verb == VERB_KILL || a->verb == VERB_DRAIN)) {
		add_place_name(&text, ui, a->place);
		sb_addf(&text, " is already %s: 'heal ", done_words[a->verb]);
		add_place_name(&text, ui, a->place);
		sb_add(&text, "' brings it back.");
	} else if (e == EFFECT_KILLED) {
		add_place_name(&text, ui, a->place);
		sb_add(&text, " is killed: there is nothing to shut down.");
	} else if (e == EFFECT_NOT_NEEDED && a->shard != NO_SHARD) {
		sb_add(&text, "Not needed: ");
		sb_add_shard_brief(&text, ui, a->shard);
		sb_add(&text, " is still accepting writes.");
	} else {
		struct action refused = *a;

		sb_add_step_as_typed(&text, ui->m, &(struct step){&refused, 1});
		sb_add(&text, ": ");
		sb_add_effect_why(&text, ui->state, a, e);
	}
	ui_say(ui, "%s", sb_text(&text));
}

/* ---- taking steps ---- */

/* Notifies the views and the journal. Shows a problem of the journal as a notice. */
static void notify_step(struct ui *ui, enum ui_moved how)
{
	ui->acted_on = NO_PLACE;
	current_update(ui);
	requirements_follow_members(ui);
	for (int i = 0; i < VIEWS; i++)
		if (ui->views[i]->moved)
			ui->views[i]->moved(ui, how);
	const char *why = ui->journal ? ui->journal->moved(ui->journal->with, ui->state, how) : NULL;
	if (!why)
		return;
	sb_clear(&ui->notice);
	sb_add(&ui->notice, why);
}

/* Asks the grid or the map to bring the domain of the last step into view. */
static void reveal_last_step(struct ui *ui)
{
	const struct step *step = state_step_at(ui->state, state_position(ui->state) - 1);

	if (step->nactions && step->actions->place != ROOT && !ui->typed)
		ui->acted_on = step->actions->place;
}

/*
 * Predicts the effect of each action. For commands such as accept, the effect is only known from
 * taking the step, which is done in a copy of the state. Returns how many change something.
 */
static uint32_t predict_effects(const struct ui *ui, const struct step *step, enum effect *effects)
{
	bool commands = false, others = false;
	uint32_t n = 0;

	for (uint32_t i = 0; i < step->nactions; i++) {
		effects[i] = state_predict_effect(ui->state, &step->actions[i]);
		commands |= verb_is_command(step->actions[i].verb);
		others |= effects[i] == EFFECT_DONE && !verb_is_command(step->actions[i].verb);
	}
	if (commands && !others)
		lookahead_effects(ui->state, step, effects);
	for (uint32_t i = 0; i < step->nactions; i++)
		n += effects[i] == EFFECT_DONE;
	return n;
}

/*
 * A step that changes nothing isn't taken. If the same step was taken from here before, goes to
 * that one instead of starting a branch.
 */
bool actions_play(struct ui *ui, const struct step *step)
{
	CLEANUP(free_pointer) enum effect *effects = xcalloc(step->nactions + 1, sizeof(*effects));
	uint32_t done = predict_effects(ui, step, effects), refused = step->nactions;
	uint32_t known = done == step->nactions
	                         ? find_equal_step(ui, step_history_here(ui), step) : START;

	if (done && known != START) {
		actions_go(ui, known);
	} else if (done) {
		state_step(ui->state, step, effects);
		step_history_add(ui);
		ui->history.journaled = state_position(ui->state);
		notify_step(ui, UI_STEPPED);
	}
	if (done)
		show_step_result(ui);
	while (refused > 0 && effects[refused - 1] == EFFECT_DONE)
		refused--;
	if (refused)
		show_refused_action(ui, &step->actions[refused - 1], effects[refused - 1]);
	return done;
}

void actions_take(struct ui *ui, const struct step *step)
{
	if (actions_play(ui, step))
		edits_follow_step(ui);
}

/* Returns whether the steps have an action with this verb, or with another one if `is` is false. */
static bool has_verb(const struct step *steps, size_t n, enum verb verb, bool is)
{
	for (size_t i = 0; i < n; i++)
		for (uint32_t k = 0; k < steps[i].nactions; k++)
			if ((steps[i].actions[k].verb == verb) == is)
				return true;
	return false;
}

/*
 * In quiz mode, asks for a prediction, and takes the steps after it. Slow domains change no
 * outcome, so it asks nothing about them.
 */
static void take_steps(struct ui *ui, const struct step *steps, size_t n)
{
	if (ui->lasting.forecasts_hidden && has_verb(steps, n, VERB_SLOW, false))
		ui->views[VIEW_LESSON]->predict_steps(ui, steps, n);
	else
		for (size_t i = 0; i < n; i++)
			actions_take(ui, &steps[i]);
}

/* Finds the targets of an action. If there are none, shows how to select one. */
static void find_targets(struct ui *ui, struct targets *ret)
{
	if (ui_front(ui)->hold)
		ui_front(ui)->hold(ui);
	ui_targets(ui, ret);
	if (!ret->len)
		ui_say(ui, "No domain selected. %s %s to select one.", ui_press_word(ui, "Press"),
		       ui_key(ui, "domains"));
}

/* Takes one step on all places that it changes. If it changes none, shows the reason. */
static void take_action_on(struct ui *ui, enum verb verb, const place_id *places, size_t n)
{
	CLEANUP(free_pointer) struct action *actions = xcalloc(n + 1, sizeof(*actions));
	struct step step = {actions, 0};

	for (size_t i = 0; i < n; i++) {
		const place_id place = place_written(ui->m, places[i]);
		struct action a = action_in_effect(ui->m, action_on(verb, place, NO_PLACE));
		enum effect e = state_predict_effect(ui->state, &a);

		if (e == EFFECT_DONE)
			actions[step.nactions++] = a;
		else
			show_refused_action(ui, &a, e);
	}
	if (step.nactions) {
		take_steps(ui, &step, 1);
		vec_clear(&ui->marked);
	}
}

/* Returns EFFECT_DONE if the action changes any place, or EFFECT_ALREADY if none needs it. */
static enum effect predict_effect_on(const struct ui *ui, enum verb verb,
                                     const struct targets *targets)
{
	enum effect effect = EFFECT_ALREADY;

	for (size_t i = 0; i < targets->len && effect != EFFECT_DONE; i++) {
		struct action a = action_in_effect(ui->m, action_on(verb, targets->at[i], NO_PLACE));
		enum effect e = state_predict_effect(ui->state, &a);

		effect = e != EFFECT_ALREADY ? e : effect;
	}
	return effect;
}

enum effect actions_would_toggle(const struct ui *ui, enum verb verb)
{
	struct targets targets;

	ui_targets(ui, &targets);
	return predict_effect_on(ui, verb, &targets);
}

void actions_toggle(struct ui *ui, int verb)
{
	struct targets targets;

	find_targets(ui, &targets);
	bool undo = predict_effect_on(ui, (enum verb)verb, &targets) == EFFECT_ALREADY;
	take_action_on(ui, undo ? VERB_HEAL : (enum verb)verb, targets.at, targets.len);
}

void actions_repair(struct ui *ui)
{
	take_action_on(ui, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
}

/* Ends the cuts of a single target that is up. Returns false if it has none. */
static bool reconnect(struct ui *ui, const struct targets *targets)
{
	CLEANUP(vec_release) VEC(struct action) joins = {0};
	size_t ncuts;
	const struct cut *cuts = state_cuts(ui->state, &ncuts);

	if (targets->len != 1 || state_mark(ui->state, *targets->at) != MARK_NONE)
		return false;
	ARRAY_EACH(cut, cuts, ncuts)
		if (cut->place == *targets->at || cut->other == *targets->at)
			vec_push(&joins, action_on(VERB_JOIN, cut->place, cut->other));
	if (!joins.len)
		return false;
	take_steps(ui, &(struct step){joins.at, (uint32_t)joins.len}, 1);
	vec_clear(&ui->marked);
	return true;
}

/* Heals what was taken down inside a target that wasn't. Returns false if there is nothing. */
static bool heal_inside(struct ui *ui, const struct targets *targets)
{
	CLEANUP(vec_release) place_list down = {0};

	if (targets->len != 1 || *targets->at >= ui->m->ndomains ||
	    state_mark(ui->state, *targets->at) != MARK_NONE)
		return false;
	for (domain_id d = *targets->at; d < ui->m->domains[*targets->at].end; d++)
		if (state_mark(ui->state, d) != MARK_NONE)
			vec_push(&down, d);
	if (down.len)
		take_action_on(ui, VERB_HEAL, down.at, down.len);
	return down.len > 0;
}

void actions_heal(struct ui *ui)
{
	uint32_t shard = ui_shard_in(ui, ui->subject), n = 0;
	place_id missing[16] = {NO_PLACE};
	struct targets targets;
	/* the details of a shard, in a line that is about no domain */
	bool is_in_details = ui->focus == VIEW_DETAILS && shard != NO_SHARD && ui_place(ui) == NO_PLACE;

	if (ui->open != VIEW_NONE || (ui->focus != VIEW_SHARDS && !is_in_details)) {
		find_targets(ui, &targets);
		if (!reconnect(ui, &targets) && !heal_inside(ui, &targets))
			take_action_on(ui, VERB_HEAL, targets.at, targets.len);
		return;
	}
	if (shard != NO_SHARD)
		n = find_places_to_restore(ui, shard, COUNT_OF(missing), missing);
	take_action_on(ui, VERB_HEAL, missing, n);
	if (!n)
		ui_say(ui, "All replicas of this shard are up.");
}

void actions_cut(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf fault = {0};
	struct targets targets;

	find_targets(ui, &targets);
	if (reconnect(ui, &targets))
		return;
	if (targets.len != 2) {
		bool undo = predict_effect_on(ui, VERB_ISOLATE, &targets) == EFFECT_ALREADY;

		take_action_on(ui, undo ? VERB_JOIN : VERB_ISOLATE, targets.at, targets.len);
		return;
	}
	struct action cut = action_on(VERB_CUT, targets.at[0], targets.at[1]);
	if (state_predict_effect(ui->state, &cut) == EFFECT_ALREADY)
		cut.verb = VERB_JOIN;
	/* a domain can't be cut off from another one inside it */
	if (sb_add_pair_fault(&fault, ui->m, cut.verb, targets.at[0], targets.at[1])) {
		ui_say(ui, "%s", sb_text(&fault));
	} else {
		take_steps(ui, &(struct step){&cut, 1}, 1);
		vec_clear(&ui->marked);
	}
}

#define USUAL_LATE_MS 200 /* other times are typed */

void actions_slow(struct ui *ui)
{
	struct targets targets;
	CLEANUP(vec_release) VEC(struct action) actions = {0};
	bool all_slow = true;

	find_targets(ui, &targets);
	VEC_EACH(p, &targets)
		all_slow &= state_slow_mark(ui->state, *p) != NULL;
	VEC_EACH(p, &targets) {
		struct action slow = action_on(VERB_SLOW, *p, NO_PLACE);

		slow.late_ms = all_slow ? 0 : USUAL_LATE_MS;
		vec_push(&actions, slow);
	}
	if (actions.len)
		actions_take(ui, &(struct step){actions.at, (uint32_t)actions.len});
	vec_clear(&ui->marked);
}

/* ---- steps that need a confirmation, because they lose data or can't be undone ---- */

void actions_clear_question(struct ui *ui)
{
	struct question *q = &ui->question;

	free_all(q->text.text, q->summary.text, q->cost.text, q->steps.at);
	arena_release(&q->arena);
	*q = (struct question){.text = {0}};
}

/*
 * Adds what is lost if these steps force recoveries: "3 of 4 shards accept writes again; 2 lose
 * writes; 1 loses all data (RPO unbounded)". Returns false and adds nothing if they don't.
 */
static bool add_accept_cost(struct strbuf *sb, const struct ui *ui, const step_list *steps)
{
	if (!has_verb(steps->at, steps->len, VERB_ACCEPT, true))
		return false;
	const struct forced_recoveries forced =
		lookahead_forced_recoveries(ui->state, steps->at, steps->len);

	if (forced.shards == 1)
		why_accept(sb, &forced.last);
	if (forced.shards < 2)
		return forced.shards;
	sb_addf(sb, "%u of %u shards %s writes again", forced.writing, forced.shards,
	        forced.writing == 1 ? "accepts" : "accept");
	if (forced.losing_writes)
		sb_add_phrase(sb, NULL, "; {count %u} [loses|lose] writes", forced.losing_writes);
	if (forced.losing_data)
		sb_add_phrase(sb, NULL, "; {count %u} [loses|lose] all data", forced.losing_data);
	if (forced.losing_writes || forced.losing_data)
		sb_add_phrase(sb, NULL, " (RPO {time %jd})", forced.rpo);
	else
		sb_add(sb, "; nothing is lost");
	return true;
}

void take_or_confirm(struct ui *ui, const char *about)
{
	struct question *q = &ui->question;

	if (ui->lasting.forecasts_hidden ||
	    (!q->cost.len && !add_accept_cost(&q->cost, ui, &q->steps))) {
		take_steps(ui, ui->question.steps.at, ui->question.steps.len);
		actions_clear_question(ui);
		return;
	}
	sb_add(&q->summary, about);
	sb_addf(&q->text, "%s? %s.%s", about, sb_text(&q->cost), ui->touch ? "" : " y/N");
}

void actions_answer(struct ui *ui, bool yes)
{
	if (yes) {
		if (ui->question.delete_from != START)
			step_history_drop(ui, ui->question.delete_from);
		take_steps(ui, ui->question.steps.at, ui->question.steps.len);
		ui_say(ui, "%s: %s", sb_text(&ui->question.summary), sb_text(&ui->question.cost));
	} else {
		ui_say(ui, "Nothing changed");
	}
	actions_clear_question(ui);
}

void actions_run_text(struct ui *ui, const char *text)
{
	const char *why = NULL;

	if (actions_parse_text(ui->m, text, &ui->question.arena, &ui->question.steps, &why)) {
		const size_t before = state_position(ui->state);

		take_or_confirm(ui, text);
		if (state_position(ui->state) > before)
			reveal_last_step(ui);
	} else {
		ui_say(ui, "%s", why);
		actions_clear_question(ui);
	}
}

/* ---- undo and redo ---- */

static bool undo_step(struct ui *ui)
{
	bool done = state_undo(ui->state);

	if (done)
		notify_step(ui, UI_UNDID);
	return done;
}

/* The journal records a step from another branch as a new one. */
static bool redo_step(struct ui *ui)
{
	struct step_history *st = &ui->history;
	bool again = state_position(ui->state) < st->journaled, done = state_redo(ui->state);

	if (done && !again)
		st->journaled = state_position(ui->state);
	if (done)
		notify_step(ui, again ? UI_REDID : UI_PLAYED);
	return done;
}

void actions_undo(struct ui *ui)
{
	if (!undo_step(ui))
		ui_say(ui, "Nothing to undo");
}

/* A step of a scenario may have its own text. */
void actions_redo(struct ui *ui)
{
	bool done = redo_step(ui);
	const char *scenario_text = step_history_text(ui, step_history_here(ui));

	if (done)
		reveal_last_step(ui);
	if (!done)
		ui_say(ui, "Nothing to redo");
	else if (scenario_text)
		ui_say(ui, "Step %zu of %zu: %s", state_position(ui->state), state_length(ui->state),
		       scenario_text);
}

void actions_go(struct ui *ui, uint32_t to)
{
	size_t common = step_history_count_shared(ui, to);

	while (state_position(ui->state) > common && undo_step(ui))
		continue;
	if (!step_history_is_on_line(ui, to))
		step_history_set_line(ui, to, true);
	while (state_position(ui->state) < step_history_step(ui, to)->number && redo_step(ui))
		continue;
}

void actions_scenario(struct ui *ui, const struct scenario *scenario)
{
	actions_go(ui, START);
	uint32_t last = step_history_plan(ui, scenario->steps, scenario->nsteps);
	if (!step_history_is_on_line(ui, last) || ui->history.line.len > scenario->nsteps)
		step_history_set_line(ui, last, false);
}

bool ui_is_asking(const struct ui *ui)
{
	return ui->question.text.len > 0;
}
