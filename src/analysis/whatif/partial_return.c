/* partial_return - restates steps so that a part of a failed place can come back alone */
#include "analysis/whatif/partial_return.h"

#include "model/topology.h"

static bool is_return(const struct action *a)
{
	return a->verb == VERB_HEAL || a->verb == VERB_REPLACE;
}

bool partial_return_is_blocked(const struct state *s, const struct action *a)
{
	return is_return(a) && a->place < engine_model(state_engine(s))->ndomains &&
	       state_gone_by_marks(s, a->place) & GONE_DOWN;
}

/* Appends the domains that are still down after the step that should bring them back. */
static void list_stuck(struct engine *e, const struct step *steps, size_t n, place_list *ret)
{
	struct state *s = state_new(e);

	ARRAY_EACH(step, steps, n) {
		state_step(s, step, NULL);
		ARRAY_EACH(a, step->actions, step->nactions)
			if (partial_return_is_blocked(s, a))
				vec_push(ret, a->place);
	}
	state_free(s);
}

static bool must_split(const struct model *m, const struct action *a, const place_list *stuck)
{
	if (a->place == NO_PLACE || (a->verb != VERB_KILL && a->verb != VERB_DRAIN && !is_return(a)))
		return false;
	if (place_is_network(m, a->place))
		return false;
	VEC_EACH(d, stuck)
		if (*d != a->place && place_covers(m, a->place, *d))
			return true;
	return false;
}

/* Appends the action, or the same one for each part of its place. */
static void add_split(const struct model *m, struct action a, const place_list *stuck,
                      action_list *ret)
{
	const place_id whole = a.place;

	if (!must_split(m, &a, stuck)) {
		vec_push(ret, a);
	} else if (whole < m->ndomains) {
		for (domain_id d = whole + 1; d < m->domains[whole].end; d = m->domains[d].end)
			add_split(m, action_on(a.verb, d, NO_PLACE), stuck, ret);
	} else {
		const struct shared *shared = &m->shared[whole - m->ndomains];

		ARRAY_EACH(d, shared->members, shared->nmembers)
			add_split(m, action_on(a.verb, *d, NO_PLACE), stuck, ret);
	}
}

const struct step *partial_return_restate(struct engine *e, const struct step *steps, size_t n,
                                          size_t nfixed, struct arena *arena)
{
	CLEANUP(vec_release) place_list stuck = {0}, still_stuck = {0};

	list_stuck(e, steps, n, &stuck);
	if (!stuck.len)
		return NULL;
	struct step *restated = arena_copy(arena, steps, n * sizeof(*steps));

	for (size_t i = nfixed; i < n; i++) {
		CLEANUP(vec_release) action_list actions = {0};

		ARRAY_EACH(a, steps[i].actions, steps[i].nactions)
			add_split(engine_model(e), *a, &stuck, &actions);
		restated[i] = (struct step){ARENA_COPY(arena, &actions), (uint32_t)actions.len};
	}
	list_stuck(e, restated, n, &still_stuck);
	return still_stuck.len ? NULL : restated;
}
