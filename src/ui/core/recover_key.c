/*
 * recover_key - takes the next step of the recovery plan for the selected shard or service
 *
 * Where the plan has none, as on one side of a partition, the user can still force a recovery.
 */
#include "analysis/revive/recovery_plan.h"
#include "model/labels.h"
#include "ui/core/ui_actions_p.h"
#include "words/recovery_words.h"

/* Returns the first step in which a person acts for the shard, or NULL. */
static const struct recovery_step *find_planned_step(const struct ui *ui, uint32_t shard)
{
	if (!(shard_flags_of(state_outcome(ui->state, shard)) & STOP_FLAGS) || !current_ways_out(ui))
		return NULL;
	VEC_EACH(step, &current_ways_out(ui)->plan.steps)
		if (step->recovery_action && step->service == model_service_of(ui->m, shard) &&
		    recovery_step_is_for(step, state_transition(ui->state, shard)))
			return step;
	return NULL;
}

const struct recovery_step *find_ready_step(const struct ui *ui, uint32_t shard)
{
	const struct recovery_step *step = find_planned_step(ui, shard);

	return step && !step->stage ? step : NULL;
}

bool accept_helps(const struct ui *ui, uint32_t shard, struct outcome *ret_then)
{
	const shard_flags now = shard_flags_of(state_outcome(ui->state, shard));

	*ret_then = state_outcome_if_accepted(ui->state, shard);
	return (ret_then->accepted || ret_then->started) &&
	       now & ~shard_flags_of(ret_then) & STOP_FLAGS;
}

void sb_add_accept_verb(struct strbuf *sb, const struct ui *ui, uint32_t shard)
{
	static const char *const verbs[RECOVERY_ACTIONS] = {
		[RECOVERY_REFILL] = "catch up",   [RECOVERY_START] = "start it",
		[RECOVERY_DEPLOY] = "redeploy",   [RECOVERY_LOWER] = "lower quorum",
		[RECOVERY_ADD] = "add a replica", [RECOVERY_PROMOTE] = "promote",
		[RECOVERY_RESTORE] = "restore",   [RECOVERY_FORCE] = "force recovery",
		[RECOVERY_EMPTY] = "start empty", [RECOVERY_RECREATE] = "recreate",
	};
	const struct recovery_step *step = find_ready_step(ui, shard);

	if (!step) {
		sb_add(sb,
		       verbs[state_outcome(ui->state, shard)->starting ? RECOVERY_START : RECOVERY_FORCE]);
		return;
	}
	sb_add(sb, verbs[step->recovery_action]);
	if (step->recovery_action == RECOVERY_PROMOTE && step->places.len == 1)
		sb_addf(sb, " %s", place_label(ui->m, *step->places.at));
}

/* Adds "billing: ". The rows of the grid and the map stand for whole services. */
static void add_subject_of_question(struct strbuf *sb, const struct ui *ui, uint32_t shard)
{
	if (ui_shows_domains(ui))
		sb_add(sb, service_name(ui, model_service_of(ui->m, shard)));
	else
		sb_add_shard_brief(sb, ui, shard);
	sb_add(sb, ": ");
}

/* Makes a step of the question from these actions. In other views, it is only for the shard. */
static void set_question_step(struct ui *ui, uint32_t shard, const struct step *step)
{
	CLEANUP(vec_release) VEC(struct action) actions = {0};

	ARRAY_EACH(planned, step->actions, step->nactions) {
		struct action action = *planned;

		action.is_promote = action.verb == VERB_ACCEPT;
		if (!ui_shows_domains(ui) && action.service != NO_SERVICE)
			action.shard = shard;
		if (planned->shard == NO_SHARD || planned->shard == action.shard)
			vec_push(&actions, action);
	}
	vec_push(&ui->question.steps,
	         (struct step){ARENA_COPY(&ui->question.arena, &actions), (uint32_t)actions.len});
}

static void ask_for_planned_step(struct ui *ui, uint32_t shard, const struct recovery_step *step)
{
	struct strbuf *cost = &ui->question.cost;
	CLEANUP(sb_release) struct strbuf about = {0};

	add_subject_of_question(&about, ui, shard);
	sb_add_recovery_action(&about, step, NULL);
	sb_add(cost, step->ends_outage ? "writes resume; it " : "one more step follows; it ");
	sb_add_cost(cost, step->loss);
	if (step->side_effect.loss.extent) {
		sb_add(cost, "; ");
		sb_add_service_cost(cost, ui->m, step->side_effect);
	}
	set_question_step(ui, shard, step->advice.steps);
	take_or_confirm(ui, sb_text(&about));
}

static void refuse_recovery(struct ui *ui, uint32_t shard, struct action accept)
{
	const struct recovery_step *later = find_planned_step(ui, shard);
	const bool writes = !(shard_flags_of(state_outcome(ui->state, shard)) & SHARD_NO_WRITES);

	accept.shard = shard;
	accept.is_promote = true;
	if (later && later->after != NO_SERVICE)
		ui_say(ui, "Recover %s first: %s needs it.", service_name(ui, later->after),
		       service_name(ui, later->service));
	else
		show_refused_action(ui, &accept, writes ? EFFECT_NOT_NEEDED : EFFECT_NOT_ENOUGH);
}

static void ask_to_force(struct ui *ui, uint32_t shard)
{
	const struct outcome then = state_outcome_if_accepted(ui->state, shard);
	struct action accept = action_on(VERB_ACCEPT, NO_PLACE, NO_PLACE);
	CLEANUP(sb_release) struct strbuf about = {0};

	accept.service = model_service_of(ui->m, shard);
	if (!then.accepted && !then.started) {
		refuse_recovery(ui, shard, accept);
		return;
	}
	add_subject_of_question(&about, ui, shard);
	sb_add_accept_verb(&about, ui, shard);
	set_question_step(ui, shard, &(struct step){&accept, 1});
	take_or_confirm(ui, sb_text(&about));
}

/* A step such as a forced quorum is only taken for a service that the user has chosen. */
static void ask_to_select_service(struct ui *ui)
{
	const struct ways_out *ways = health_is_failing(ui->report.worst) ? current_ways_out(ui) : NULL;

	for (size_t i = 0; ways && i < ways->plan.steps.len; i++) {
		const struct recovery_step *step = &ways->plan.steps.at[i];

		if (!step->recovery_action)
			continue;
		ui_say(ui, "To %s %s, select it first.",
		       step->recovery_action == RECOVERY_FORCE ? "force" : "recover",
		       service_name(ui, step->service));
		return;
	}
	ui_say(ui, "No service waits for an operator. To force a recovery, select its row first.");
}

void actions_accept(struct ui *ui)
{
	const uint32_t shard = ui_shard_to_accept(ui);

	if (shard == NO_SHARD && ui_shows_domains(ui))
		ask_to_select_service(ui);
	else if (shard == NO_SHARD)
		ui_say(ui, "No shard selected. %s %s to select one.", ui_press_word(ui, "Press"),
		       ui_key(ui, "groups"));
	else if (find_ready_step(ui, shard))
		ask_for_planned_step(ui, shard, find_ready_step(ui, shard));
	else
		ask_to_force(ui, shard);
}
