/* old_replace - translates the `replace` actions of old sessions */
#include "session/old_replace.h"

#include <string.h>

/* Returns whether the place of an action is killed or drained when its turn in the step comes. */
static bool is_marked_before(const struct state *s, const struct step *step,
                             const struct action *action)
{
	bool is_marked = state_mark(s, action->place) != MARK_NONE;

	for (const struct action *a = step->actions; a < action; a++) {
		if (a->place != action->place && a->place != NO_PLACE)
			continue;
		if (a->verb == VERB_KILL || a->verb == VERB_DRAIN)
			is_marked = true;
		else if (a->verb == VERB_HEAL || a->verb == VERB_REPLACE)
			is_marked = false;
	}
	return is_marked;
}

/* Returns an action without an effect on a place that is up. `heal` would end its delay. */
static struct action idle_action(const struct state *s, place_id p)
{
	const struct slow_mark *slow = state_slow_mark(s, p);
	struct action idle = action_on(slow ? VERB_SLOW : VERB_HEAL, p, NO_PLACE);

	if (slow) {
		idle.late_ms = slow->late_ms;
		idle.disk = slow->disk;
	}
	return idle;
}

struct step old_replace_translate(const struct state *s, const struct step *old,
                                  struct arena *arena)
{
	struct step step = {arena_alloc(arena, 2ul * old->nactions * sizeof(*step.actions)), 0};

	ARRAY_EACH(a, old->actions, old->nactions) {
		if (a->verb != VERB_REPLACE || is_marked_before(s, old, a)) {
			step.actions[step.nactions++] = *a;
		} else if (state_has_stopped_in(s, a->place)) {
			step.actions[step.nactions++] = action_on(VERB_DRAIN, a->place, NO_PLACE);
			step.actions[step.nactions++] = *a;
		}
	}
	/* the step itself stays, because failovers complete between steps */
	if (old->nactions && !step.nactions)
		step.actions[step.nactions++] = idle_action(s, old->actions->place);
	return step;
}

bool old_replace_occurs_in(const struct saved_session *e)
{
	ARRAY_EACH(step, e->steps, e->nsteps)
		if (e->has_old_replace && strstr(step->actions, verb_names[VERB_REPLACE]))
			return true;
	return false;
}

/* Translates a step, and takes it. Returns false if it is invalid. */
static bool take_saved_step(struct state *s, const struct model *m, struct saved_step *saved,
                            struct arena *arena)
{
	CLEANUP(vec_release) step_list parsed = {0};
	const char *why;

	if (!actions_parse_step(m, saved->actions, arena, &parsed, &why) || parsed.len != 1)
		return false;
	const struct step step = old_replace_translate(s, parsed.at, arena);

	if (!step_equals(&step, parsed.at))
		saved->translated = TEXT(arena, sb_add_step, m, &step);
	state_step(s, &step, NULL);
	return true;
}

void old_replace_translate_session(struct saved_session *e, const struct model *m,
                                   struct arena *arena)
{
	if (!old_replace_occurs_in(e))
		return;
	struct engine *engine = engine_new(m);
	struct state *s = state_new(engine);

	ARRAY_EACH(step, e->steps, e->nsteps)
		if (!step->undone && !take_saved_step(s, m, step, arena))
			break;
	state_free(s);
	engine_free(engine);
}
