/* interpreted_steps - adds the machines of unknown location to the steps that may take them */
#include "analysis/unknowns/trials_p.h"

#include <stdlib.h>

#include "base/bisect.h"

static uint32_t count_replicas_in(const struct model *m, uint32_t shard, domain_id domain)
{
	uint32_t n = 0;

	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		n += domain_contains(m, domain, *place);
	return n;
}

static bool is_only_shard_in(const struct model *m, uint32_t shard, domain_id domain)
{
	if (count_replicas_in(m, shard, domain) < shard_size(m, shard))
		return false;
	for (uint32_t other = 0; other < m->nshards; other++)
		if (other != shard && count_replicas_in(m, other, domain))
			return false;
	return true;
}

/* It is that of a service that others need, such as dedicated controllers. */
uint32_t find_unlocated_quorum(const struct model *m, const struct unknown *u)
{
	if (u->interpretation != INTERPRET_LOCATION || u->is_listed || u->nmachines != 1)
		return NO_SHARD;
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			const struct service *needed = &m->services[need->service];

			if (needed->nshards == 1 && is_only_shard_in(m, needed->first_shard, *u->machines))
				return needed->first_shard;
		}
	return NO_SHARD;
}

static void add_unlocated(const struct round *r, const struct unknown *u, const struct action *a,
                          read_actions *ret)
{
	/* machines in an isolated domain would still reach each other, which a step can't express */
	enum verb verb = a->verb == VERB_ISOLATE || a->verb == VERB_CUT ? VERB_KILL : a->verb;
	const struct model *m = r->stated;
	const bool is_narrowed = r->relevant && r->relevant->len < u->nmachines;

	ARRAY_EACH(machine, is_narrowed ? r->relevant->at : u->machines,
	           is_narrowed ? r->relevant->len : u->nmachines) {
		if (is_narrowed &&
		    !bsearch(machine, u->machines, u->nmachines, sizeof(*machine), bisect_compare))
			continue;
		if (unknown_can_be_in(m, u, *machine, a->place) ||
		    (a->verb == VERB_CUT && unknown_can_be_in(m, u, *machine, a->other)))
			vec_push(ret, action_on(verb, *machine, NO_PLACE));
	}
}

static bool has_marked_member(const struct model *m, const struct state *s, uint32_t shard)
{
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		for (domain_id d = *place; d != ROOT; d = m->domains[d].parent)
			if (state_mark(s, d) != MARK_NONE)
				return true;
	return false;
}

static bool step_names_place(const struct step *step, place_id p)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (action_takes_down(a) && a->place == p)
			return true;
	return false;
}

/*
 * Reads a quorum without locations like one that isn't listed at all: it is spread evenly. Each
 * domain that is down, or that the step takes, has the largest share, and other members than the
 * rest. Returns false, and adds nothing, if the step does more than take domains down.
 */
static bool add_shares_of_quorum(const struct model *m, const struct state *stated,
                                 const struct unknown *u, uint32_t shard, const struct step *step,
                                 read_actions *ret)
{
	uint32_t n = shard_size(m, shard), domains = 0, taken = 0;
	enum verb verb = VERB_DRAIN;

	ARRAY_EACH(a, step->actions, step->nactions) {
		if (!action_takes_down(a))
			return false;
		if (a->verb == VERB_KILL)
			verb = VERB_KILL;
	}
	bool takes_any = false;

	for (domain_id p = 1; p < m->ndomains; p++) {
		if (!unknown_can_be_in(m, u, *u->machines, p))
			continue;
		domains++;
		takes_any |= step_names_place(step, p);
		taken += step_names_place(step, p) || state_mark(stated, p) != MARK_NONE;
	}
	for (uint32_t i = 0; takes_any && i < n && i < taken * ((n + domains - 1) / domains); i++)
		vec_push(ret, action_on(verb, shard_places(m, shard)[i], NO_PLACE));
	return true;
}

struct step round_read_step(const struct round *r, const struct state *stated,
                            const struct step *step, read_actions *ret)
{
	CLEANUP(vec_release) read_actions whole = {0};

	step_with_lost_supplies(stated, step, &whole);
	vec_clear(ret);
	ARRAY_EACH(a, step->actions, step->nactions)
		vec_push(ret, *a);
	VEC_EACH(u, &r->unknowns) {
		uint32_t quorum = r->quorums.at[u - r->unknowns.at];

		if ((*u)->interpretation != INTERPRET_LOCATION)
			continue;
		if (quorum != NO_SHARD && !has_marked_member(r->stated, stated, quorum) &&
		    add_shares_of_quorum(r->stated, stated, *u, quorum, step, ret))
			continue;
		VEC_EACH(a, &whole)
			if (action_takes_down(a) || a->verb == VERB_CUT ||
			    (a->verb == VERB_HEAL && a->place != NO_PLACE))
				add_unlocated(r, *u, a, ret);
	}
	return (struct step){ret->at, (uint32_t)ret->len};
}
