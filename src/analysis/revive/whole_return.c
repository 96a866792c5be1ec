/* whole_return - joins the comebacks of all services into one, and tries it */
#include "analysis/revive/whole_return.h"

#include "analysis/revive/losses.h"
#include "model/id_lists.h"

void whole_return_release(struct whole_return *r)
{
	free_all(r->healed.at, r->to_start.at, r->left.at, r->losers.at);
}

/* ---- choosing ---- */

/* Returns how many of a service's first comebacks lose the least, and no more than the plan. */
static size_t count_best(const comeback_list *ways)
{
	size_t n = 0;

	while (n < ways->len && !ways->at[n].loses_more_than_plan &&
	       !loss_compare(ways->at[n].loss, ways->at->loss) &&
	       !loss_compare(ways->at[n].side_effect.loss, ways->at->side_effect.loss))
		n++;
	return n;
}

static bool includes_comeback(const struct whole_return *r, const struct comeback *way)
{
	ARRAY_EACH(action, way->advice.steps->actions, way->advice.steps->nactions)
		if ((action->verb == VERB_HEAL && !id_list_has(&r->healed, action->place)) ||
		    (action->verb == VERB_JOIN && !r->ends_partition))
			return false;
	return true;
}

/* Returns one of the best comebacks of a service that `r` includes, or NULL. */
static const struct comeback *find_included(const struct whole_return *r, const comeback_list *ways)
{
	ARRAY_EACH(way, ways->at, count_best(ways))
		if (includes_comeback(r, way))
			return way;
	return NULL;
}

static bool is_enough_alone(const struct ways_out *ways, place_id p)
{
	const struct whole_return one = {.healed = {.at = &p, .len = 1}};
	bool helps = false;

	ARRAY_EACH(own, ways->comebacks, ways->nservices) {
		if (count_best(own) && !find_included(&one, own))
			return false;
		helps |= count_best(own) > 0;
	}
	return helps;
}

static void include_comeback(struct whole_return *r, const struct comeback *way)
{
	ARRAY_EACH(action, way->advice.steps->actions, way->advice.steps->nactions) {
		r->ends_partition |= action->verb == VERB_JOIN;
		if (action->verb == VERB_HEAL)
			id_list_add_once(&r->healed, action->place);
	}
}

/* Services without a choice come first, because the others may then need nothing more. */
static void include_best_comebacks(struct whole_return *r, const struct ways_out *ways)
{
	ARRAY_EACH(own, ways->comebacks, ways->nservices)
		if (count_best(own) == 1)
			include_comeback(r, own->at);
	ARRAY_EACH(own, ways->comebacks, ways->nservices)
		if (count_best(own) && !find_included(r, own))
			include_comeback(r, own->at);
}

/* A service that is cut off runs, so it has no comeback of its own. */
static void reconnect_services(struct whole_return *r, const struct state *s,
                               const struct damage *now)
{
	VEC_EACH(own, &now->services) {
		if (!service_damage_is(own, DAMAGE_CUT_OFF))
			continue;
		if (own->inside == NO_PLACE || state_mark(s, own->inside) != MARK_KILLED)
			r->ends_partition = true;
		else
			id_list_add_once(&r->healed, own->inside);
	}
}

static void choose_returns(struct whole_return *r, const struct state *s, const struct damage *now,
                           const struct ways_out *ways)
{
	state_marked_places(s, &r->healed);
	VEC_KEEP(p, &r->healed, is_enough_alone(ways, *p));
	const size_t nenough = r->healed.len;

	include_best_comebacks(r, ways);
	reconnect_services(r, s, now);
	r->are_alternatives = nenough > 1 && r->healed.len == nenough && !r->ends_partition;
	for (uint32_t v = 0; v < ways->nservices; v++) {
		const struct comeback *way = find_included(r, &ways->comebacks[v]);

		if (way && way->advice.nsteps > 1)
			vec_push(&r->to_start, v);
	}
}

/* ---- trying ---- */

static void take_returns(struct state *s, const struct whole_return *r)
{
	CLEANUP(vec_release) VEC(struct action) returns = {0}, starts = {0};
	size_t ncuts;
	const struct cut *cuts = state_cuts(s, &ncuts);

	ARRAY_EACH(p, r->healed.at, r->are_alternatives ? 1 : r->healed.len)
		vec_push(&returns, action_on(VERB_HEAL, *p, NO_PLACE));
	ARRAY_EACH(cut, cuts, r->ends_partition ? ncuts : 0)
		vec_push(&returns, action_on(VERB_JOIN, cut->place, cut->other));
	vec_push(&returns, action_completing_returns());
	state_step(s, &(struct step){returns.at, (uint32_t)returns.len}, NULL);
	VEC_EACH(service, &r->to_start) {
		vec_push(&starts, action_on(VERB_ACCEPT, NO_PLACE, NO_PLACE));
		starts.at[starts.len - 1].service = *service;
	}
	if (starts.len)
		state_step(s, &(struct step){starts.at, (uint32_t)starts.len}, NULL);
}

static void try_returns(struct whole_return *r, const struct state *s, const struct damage *now)
{
	struct state *then = state_clone(s);

	take_returns(then, r);
	for (uint32_t v = 0; v < now->services.len; v++) {
		struct summary sum;

		state_service_summary(then, v, &sum);
		if (sum.stopped)
			vec_push(&r->left, v);
		if (data_amount_compare(missing_data_amount(sum.missing, PERMANENT_LOSS_FLAGS),
		                        service_damage_amount(&now->services.at[v], DAMAGE_LOST)) < 0)
			vec_push(&r->losers, v);
	}
	state_free(then);
}

struct whole_return whole_return_find(const struct state *s, const struct damage *now,
                                      const struct ways_out *ways)
{
	struct whole_return r = {.ends_partition = false};

	choose_returns(&r, s, now, ways);
	if (r.healed.len || r.ends_partition)
		try_returns(&r, s, now);
	if (r.are_alternatives && (r.left.len || r.losers.len)) { /* only the first one was tried */
		r.are_alternatives = false;
		r.healed.len = 1;
	}
	return r;
}
