/* returned_leaders - opens the doubt whether a leader that has failed follows its successor */
#include "analysis/unknowns/trials_p.h"

/* Returns whether a step brings something back after one that wasn't a clean shutdown. */
static bool has_return_after_failure(const struct state *s)
{
	bool has_failed = false;

	for (size_t i = state_as_found_steps(s); i < state_position(s); i++)
		ARRAY_EACH(a, state_step_at(s, i)->actions, state_step_at(s, i)->nactions) {
			if (has_failed && (a->verb == VERB_HEAL || a->verb == VERB_JOIN))
				return true;
			has_failed |= a->verb == VERB_KILL || a->verb == VERB_ISOLATE || a->verb == VERB_CUT ||
			              a->verb == VERB_STOP;
		}
	return false;
}

bool unknown_waits_for_return(const struct state *s, const struct unknown *u)
{
	return u->interpretation == INTERPRET_DIVERGED && !(s && has_return_after_failure(s));
}

bool unknown_is_open_in(const struct state *s, const struct unknown *u)
{
	if (u->interpretation == INTERPRET_DIVERGED)
		return !u->is_assumed && !unknown_waits_for_return(s, u);
	return unknown_is_open(u);
}
