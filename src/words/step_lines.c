/* step_lines - the lines about a step that no outcome of a shard shows */
#include "words/step_lines.h"

#include "engine/rebuilds.h"
#include "words/no_effect.h"

enum { MAX_PLACES_PER_STEP = 3, MAX_SERVICES_PER_STEP = 3 };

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

const char *document_name_of_step(struct document *doc, const struct step *step)
{
	static const struct { const char *one, *many; } forms[VERBS] = {
		[VERB_KILL] = {"if %s fails", "if %s fail"},
		[VERB_DRAIN] = {"if %s is drained", "if %s are drained"},
		[VERB_HEAL] = {"if %s comes back", "if %s come back"},
		[VERB_REPLACE] = {"if %s is wiped", "if %s are wiped"},
		[VERB_ISOLATE] = {"if %s is isolated", "if %s are isolated"},
		[VERB_SLOW] = {"if %s is slow", "if %s are slow"},
	};
	CLEANUP(vec_release) place_list places = step_places(step);
	CLEANUP(sb_release) struct strbuf text = {0};
	const struct action *first = step->actions;

	if (is_uniform(step) && forms[first->verb].one)
		return document_text(
			doc, places.len == 1 ? forms[first->verb].one : forms[first->verb].many,
			document_list(doc, places.at, places.len, MAX_PLACES_PER_STEP, sb_add_place));
	if (step->nactions == 1 && first->verb == VERB_CUT)
		return document_text(doc, "if {place %u} is cut from {place %u}", first->place,
		                     first->other);
	if (step->nactions > MAX_PLACES_PER_STEP)
		return document_text(doc, "after these %u actions", step->nactions);
	sb_add_step_as_typed(&text, doc->model, step);
	return document_text(doc, "after '%s'", sb_text(&text));
}

/* ---- actions and repairs ---- */

void document_add_idle_actions(struct document *doc, const struct state *s, const struct step *step,
                               const enum effect *effects)
{
	for (uint32_t i = 0; i < step->nactions; i++) {
		CLEANUP(sb_release) struct strbuf action = {0}, why = {0};
		const bool is_done = effects[i] == EFFECT_DONE;

		if (!is_done)
			sb_add_effect_why(&why, s, &step->actions[i], effects[i]);
		else if (!sb_add_still_down(&why, s, &step->actions[i]))
			continue;
		sb_add_action(&action, engine_model(state_engine(s)), &step->actions[i]);
		document_line(doc, is_done ? LABEL_STAYS_DOWN : LABEL_NO_EFFECT, "'%s': %s",
		              sb_text(&action), sb_text(&why));
	}
}

void document_add_assumed_rebuilds(struct document *doc, const struct state *s)
{
	CLEANUP(free_pointer) bool *is_rebuilt = state_find_rebuilt_services(s);
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t v = 0; is_rebuilt && v < model_count_own_services(doc->model); v++)
		if (is_rebuilt[v])
			vec_push(&services, v);
	if (services.len)
		document_line(doc, LABEL_RISK,
		              "%s can lose data unless each rebuild finishes before the next step",
		              document_list(doc, services.at, services.len, MAX_SERVICES_PER_STEP,
		                            sb_add_name_of_service));
}

/* Returns whether a shard runs on a lowered quorum, and has lost more than one member. */
static bool relies_on_lower_quorum(const struct state *s, uint32_t shard)
{
	const struct outcome *o = state_outcome(s, shard);

	return o->is_lowered && outcome_is_running(o) &&
	       o->live + 1u < shard_size(engine_model(state_engine(s)), shard);
}

void document_add_lowered_quorums(struct document *doc, const struct state *s)
{
	size_t n;
	const uint32_t *touched = state_touched(s, &n);

	ARRAY_EACH(shard, touched, n)
		if (relies_on_lower_quorum(s, *shard))
			document_line(
				doc, LABEL_ASSUMES,
				"you lower the quorum of {service %u} for each absent member; until then, writes wait",
				model_service_of(doc->model, *shard));
}
