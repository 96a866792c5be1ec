/* selected_step - the step at the prompt, or the one that kills or heals the selection */
#include "ui/core/core_p.h"

#include <stdlib.h>
#include <string.h>

/* Parses the text only if it has changed. */
static void parse_typed_steps(struct ui *ui, struct selected_step *o, const char *typed)
{
	const char *why;

	if (o->typed && typed && !strcmp(o->typed, typed))
		return;
	free(o->typed);
	vec_clear(&o->steps);
	arena_release(&o->arena);
	o->typed = typed ? xstrdup(typed) : NULL;
	if (typed && !actions_parse_text(ui->m, typed, &o->arena, &o->steps, &why))
		vec_clear(&o->steps);
}

void selected_step_set(struct ui *ui, const char *typed)
{
	struct selected_step *o = &ui->step;

	/* Heals the targets if all are down, and kills them otherwise. */
	struct targets targets;

	ui_targets(ui, &targets);
	vec_clear(&o->actions);
	if (are_down_by_others(ui, &targets, MARK_KILLED))
		targets.len = 0;
	o->heals = targets.len > 0;
	VEC_EACH(p, &targets)
		o->heals &= state_mark(ui->state, *p) != MARK_NONE;
	VEC_EACH(p, &targets)
		vec_push(&o->actions, action_on(o->heals ? VERB_HEAL : VERB_KILL, *p, NO_PLACE));
	parse_typed_steps(ui, o, typed);
}

bool has_selected_step(const struct ui *ui)
{
	return ui->step.typed ? ui->step.steps.len : ui->step.actions.len;
}

bool selects_failure(const struct ui *ui)
{
	return !ui->step.typed && !ui->step.heals;
}

void selected_step_release(struct ui *ui)
{
	struct selected_step *o = &ui->step;

	free_all(o->typed, o->actions.at, o->steps.at);
	arena_release(&o->arena);
}

bool has_step_to_forecast(const struct ui *ui)
{
	return has_selected_step(ui) && !ui->lasting.forecasts_hidden &&
	       (ui->step.typed || !ui->step.heals);
}
