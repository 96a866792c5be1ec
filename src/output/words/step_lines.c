/* step_lines - the lines about a step that no outcome of a shard shows */
#include "output/words/step_lines.h"

#include "output/words/no_effect.h"

enum { MOST_PLACES = 3 };

/* ---- the step in a headline ---- */

/* Returns whether all actions do the same to a place. */
static bool is_uniform(const struct step *step)
{
	ARRAY_EACH(action, step->actions, step->nactions)
		if (action->verb != step->actions->verb || action->place == NO_PLACE ||
		    action->other != NO_PLACE || (action->verb == VERB_SLOW && !action->late_ms))
			return false;
	return step->nactions > 0;
}

const char *answer_name_of_step(struct answer_form *a, const struct step *step)
{
	static const struct { const char *one, *many; } forms[VERBS] = {
		[VERB_KILL] = {"if %s fails", "if %s fail"},
		[VERB_DRAIN] = {"if %s is drained", "if %s are drained"},
		[VERB_HEAL] = {"if %s comes back", "if %s come back"},
		[VERB_ISOLATE] = {"if %s is isolated", "if %s are isolated"},
		[VERB_SLOW] = {"if %s is slow", "if %s are slow"},
	};
	CLEANUP(vec_release) place_list places = step_places(step);
	CLEANUP(sb_release) struct strbuf text = {0};
	const struct action *first = step->actions;

	if (is_uniform(step) && forms[first->verb].one)
		return answer_text(a, places.len == 1 ? forms[first->verb].one : forms[first->verb].many,
		                   answer_list(a, places.at, places.len, MOST_PLACES, sb_add_place));
	if (step->nactions == 1 && first->verb == VERB_CUT)
		return answer_text(a, "if {place %u} is cut from {place %u}", first->place, first->other);
	if (step->nactions > MOST_PLACES)
		return answer_text(a, "after these %u actions", step->nactions);
	sb_add_step(&text, a->model, step);
	return answer_text(a, "after '%s'", sb_text(&text));
}

/* ---- actions and repairs ---- */

void answer_add_idle_actions(struct answer_form *a, const struct state *s, const struct step *step,
                             const enum effect *effects)
{
	for (uint32_t i = 0; i < step->nactions; i++) {
		CLEANUP(sb_release) struct strbuf action = {0}, why = {0};

		if (effects[i] != EFFECT_DONE)
			sb_add_effect_why(&why, s, &step->actions[i], effects[i]);
		else if (!sb_add_still_down(&why, s, &step->actions[i]))
			continue;
		sb_add_action(&action, engine_model(state_engine(s)), &step->actions[i]);
		answer_line(a, LABEL_NO_EFFECT, "'%s': %s", sb_text(&action), sb_text(&why));
	}
}
