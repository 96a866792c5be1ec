/*
 * deciding_unknowns - finds the open unknowns under which a maintenance step does harm
 *
 * Each round is asked what `can` asks of the stated model. All unknowns turn out badly together.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/can/maintenance_p.h"
#include "analysis/drain_harm_p.h"
#include "analysis/unknowns/trials_p.h"

#define KEPT_ALONE 8u /* each has states, and can have a copy of the model */

/* Some unknowns, and their rounds. */
struct unknown_set {
	unknown_list untried;
	round_list rounds;
	struct maintenance *asked; /* [round] has begun if its `settled` is set */
};

struct unknown_check {
	const struct state *start;
	const struct model *m;
	struct protection only;
	struct maintenance_question question;
	unknown_list open;
	bool *is_reached;        /* [nunknowns] by the steps of `start` */
	unknown_list ids;        /* the first open unknown with each ID */
	struct unknown_set *all; /* created on demand, since a harmful step needs no unknowns */
	/* the unknowns with each of the first IDs, created on demand: `batches` explains many steps */
	struct unknown_set *alone[KEPT_ALONE];
	bool was_undecided;
};

/* ---- the harm under some unknowns ---- */

/* `unknowns` are in the order of the model. */
static struct unknown_set *set_new(const struct unknown_check *c, const unknown_list *unknowns)
{
	struct unknown_set *set = xcalloc(1, sizeof(*set));

	VEC_EACH(u, unknowns)
		if (unknown_row(*u)->round == ROUND_UNTRIED)
			vec_push(&set->untried, *u);
	rounds_add(&set->rounds, unknowns, GROUP_TOGETHER, STRENGTH_QUORUMS_ALONE);
	set->asked = xcalloc(set->rounds.len + 1, sizeof(*set->asked));
	VEC_EACH(r, &set->rounds)
		round_begin(r, trial_start_at(c->start), NULL);
	return set;
}

static void set_free(struct unknown_set *set)
{
	if (!set)
		return;
	ARRAY_EACH(x, set->asked, set->rounds.len)
		if (x->settled)
			maintenance_end(x);
	rounds_release(&set->rounds);
	free_all(set->asked, set->untried.at, set);
}

/* Begins a round with the same unknowns as `like`, which makes one step as bad as it can. */
static struct round round_aimed_at(const struct unknown_check *c, const struct round *like,
                                   const struct step *step)
{
	struct round r = {.strength = like->strength};

	VEC_EACH(u, &like->unknowns)
		vec_push(&r.unknowns, *u);
	round_begin(&r, trial_start_at(c->start), &(struct aim){c->start, step, true});
	return r;
}

/* `read` is a step from round_read_step(). Begins `x` if that is still to do. */
static bool ask_round(struct unknown_check *c, struct round *r, struct maintenance *x,
                      const struct step *read, struct possible_harm *ret)
{
	if (!x->settled) {
		maintenance_begin(x, &c->question, r->state);
		x->vague = &r->unknowns;
		state_step(r->state, &(struct step){NULL, 0}, NULL);
	}
	const bool harms = find_harm_of_step(x, r->state, read, c->m->nshards, ret);

	c->was_undecided |= x->is_undecided;
	return harms;
}

static bool harms_in_round(struct unknown_check *c, struct unknown_set *set, struct round *r,
                           const struct step *step, struct possible_harm *ret)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step read = round_read_step(r, c->start, step, &actions);

	if (!round_changes(r, CHANGES_PLACES) && !round_takes_unknown_state(r, &read))
		return ask_round(c, r, &set->asked[r - set->rounds.at], &read, ret);
	CLEANUP(round_release) struct round aimed = round_aimed_at(c, r, step);
	CLEANUP(maintenance_end) struct maintenance x = {0};

	return ask_round(c, &aimed, &x, &read, ret);
}

/*
 * Returns whether the step may reach an unknown that no round tries, in any state and location, or
 * concerns a service that earlier steps have left in doubt.
 */
static bool reaches_untried(const struct unknown_check *c, const struct unknown_set *set,
                            const struct step *step)
{
	if (!set->untried.len || c->only.keep == TARGET_DATA)
		return false;
	CLEANUP(vec_release) read_actions actions = {0}, whole_actions = {0};
	CLEANUP(round_release) struct round aimed = {0};
	const struct round *r = set->rounds.len ? set->rounds.at : NULL;
	const struct step read = r ? round_read_step(r, c->start, step, &actions) : *step;

	if (r && round_takes_unknown_state(r, &read))
		aimed = round_aimed_at(c, r, step);
	const struct state *before = aimed.state ? aimed.state : c->start;
	const struct step whole = step_with_lost_supplies(before, &read, &whole_actions);

	VEC_EACH(u, &set->untried) {
		if (c->is_reached[*u - c->m->unknowns] && step_concerns_service_of(c->m, &read, *u))
			return true;
		if (unknown_row(*u)->mention == MENTION_IF_TAKEN &&
		    whole_step_takes_uncertain(before, &whole, *u))
			return true;
	}
	return false;
}

static bool set_harms(struct unknown_check *c, struct unknown_set *set, const struct step *step,
                      struct possible_harm *ret)
{
	if (reaches_untried(c, set, step)) {
		*ret = (struct possible_harm){HARM_WRITES, 1, NO_SHARD, NO_DOMAIN};
		return true;
	}
	VEC_EACH(r, &set->rounds)
		if (harms_in_round(c, set, r, step, ret))
			return true;
	return false;
}

static bool unknowns_harm(struct unknown_check *c, const unknown_list *unknowns,
                          const struct step *step, struct possible_harm *ret)
{
	struct unknown_set *set = set_new(c, unknowns);
	const bool harms = set_harms(c, set, step, ret);

	set_free(set);
	return harms;
}

/* ---- all open unknowns ---- */

static bool is_needed(const struct model *m, uint32_t service)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->may_stop ? 0 : sv->nneeds)
			if (need->service == service ||
			    (may_stop(m, need->service) && m->services[need->service].nneeds))
				return true;
	return false;
}

/* Returns whether an unknown can matter to the services that count. `only` can be NO_SERVICE. */
static bool can_matter(const struct model *m, const struct unknown *u, uint32_t only)
{
	if (u->interpretation == INTERPRET_SERVICE && may_stop(m, u->service) &&
	    !is_needed(m, u->service))
		return false;
	return only == NO_SERVICE || u->service == NO_SERVICE || u->service == only ||
	       m->services[only].nneeds;
}

/* Lists the open unknowns that can matter, and those that the steps of the start have opened. */
static void list_open_at_start(struct unknown_check *c)
{
	CLEANUP(vec_release) unknown_list of_services = {0};

	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns) {
		if (u->is_assumed || !can_matter(c->m, u, c->only.service))
			continue;
		vec_push(&c->open, u);
		if (u->service != NO_SERVICE)
			vec_push(&of_services, u);
	}
	c->is_reached = xcalloc(c->m->nunknowns + 1ul, sizeof(*c->is_reached));
	state_mark_reached_unknowns(c->start, &of_services, c->is_reached);
	VEC_KEEP(u, &c->open, (*u)->is_plausible || c->is_reached[*u - c->m->unknowns]);
	unknowns_list_first_of_each_id(&c->open, &c->ids);
}

struct unknown_check *unknown_check_new(const struct state *start,
                                        const struct maintenance_question *q)
{
	struct unknown_check *c = xcalloc(1, sizeof(*c));

	c->start = start;
	c->m = engine_model(state_first_engine(start));
	c->only = q->only ? *q->only : (struct protection){.keep = TARGETS, .service = NO_SERVICE};
	c->only.first_missing = c->m->nservices;
	c->question = (struct maintenance_question){
		.pause = q->pause, .headroom = q->headroom, .only = &c->only};
	list_open_at_start(c);
	if (c->open.len)
		return c;
	unknown_check_free(c);
	return NULL;
}

void unknown_check_free(struct unknown_check *c)
{
	if (!c)
		return;
	set_free(c->all);
	ARRAY_EACH(set, c->alone, KEPT_ALONE)
		set_free(*set);
	free_all(c->is_reached, c->open.at, c->ids.at, c);
}

static struct unknown_set *all_unknowns(struct unknown_check *c)
{
	if (!c->all)
		c->all = set_new(c, &c->open);
	return c->all;
}

bool unknown_check_allows(struct unknown_check *c, const struct step *step)
{
	struct possible_harm unused;

	if (c && model_find_saved_plan(c->m))
		return false;
	return !c || !set_harms(c, all_unknowns(c), step, &unused);
}

bool unknown_check_minds_returns(const struct unknown_check *c)
{
	for (size_t i = 0; c && i < c->open.len; i++)
		if (unknown_gap(c->open.at[i])->verbs & (1u << VERB_HEAL | 1u << VERB_JOIN))
			return true;
	return false;
}

bool unknown_check_was_undecided(const struct unknown_check *c)
{
	return c && c->was_undecided;
}

/* ---- which of them decide ---- */

/* Returns the unknown of a list that is about the harmed service, or else the first. */
static const struct unknown *suspect_behind(const struct model *m, const unknown_list *same_id,
                                            const struct possible_harm *harm)
{
	VEC_EACH(d, same_id)
		if (harm->shard != NO_SHARD && (*d)->service == model_service_of(m, harm->shard))
			return *d;
	return same_id->at[0];
}

static bool id_harms(struct unknown_check *c, size_t id, const unknown_list *same_id,
                     const struct step *step, struct possible_harm *ret)
{
	if (id >= KEPT_ALONE)
		return unknowns_harm(c, same_id, step, ret);
	if (!c->alone[id])
		c->alone[id] = set_new(c, same_id);
	return set_harms(c, c->alone[id], step, ret);
}

/* If one ID stands for several setups of a service, returns the first that does harm. */
static const struct unknown *find_harmful_setup(struct unknown_check *c,
                                                const unknown_list *same_id,
                                                const struct step *step, struct possible_harm *ret)
{
	VEC_EACH(u, same_id)
		if (unknowns_harm(c, &(unknown_list){.at = u, .len = 1}, step, ret))
			return *u;
	return same_id->at[0];
}

static void list_deciding_alone(struct unknown_check *c, const struct step *step,
                                deciding_list *ret)
{
	CLEANUP(vec_release) unknown_list same_id = {0};
	struct possible_harm harm;

	for (size_t i = 0; i < c->ids.len; i++) {
		unknowns_list_with_id(&c->open, c->ids.at[i]->id, &same_id);
		if (!id_harms(c, i, &same_id, step, &harm))
			continue;
		const struct unknown *suspect = unknown_value(same_id.at[0])->has_other_roles ?
		                                    find_harmful_setup(c, &same_id, step, &harm) :
		                                    suspect_behind(c->m, &same_id, &harm);

		vec_push(ret, (struct deciding_unknown){suspect, harm, true});
	}
}

/* Leaves out one unknown after the other, as long as the rest still do harm. */
static void list_deciding_together(struct unknown_check *c, const struct step *step,
                                   struct possible_harm harm, deciding_list *ret)
{
	CLEANUP(vec_release) unknown_list kept = {0}, fewer = {0};

	VEC_EACH(d, &c->open)
		vec_push(&kept, *d);
	VEC_EACH(id, &c->ids) {
		vec_clear(&fewer);
		VEC_EACH(d, &kept)
			if (strcmp((*d)->id, (*id)->id) != 0)
				vec_push(&fewer, *d);
		if (unknowns_harm(c, &fewer, step, &harm))
			VEC_KEEP(d, &kept, strcmp((*d)->id, (*id)->id) != 0);
		else
			vec_push(ret, (struct deciding_unknown){.unknown = *id});
	}
	VEC_EACH(deciding, ret)
		deciding->harm = harm;
}

void unknown_check_explain(struct unknown_check *c, const struct step *step, deciding_list *ret)
{
	const struct unknown *plan = c ? model_find_saved_plan(c->m) : NULL;
	struct possible_harm harm = {HARM_WRITES, 1, NO_SHARD, NO_DOMAIN};

	if (plan)
		vec_push(ret, (struct deciding_unknown){plan, harm, true});
	if (!c || plan || !set_harms(c, all_unknowns(c), step, &harm))
		return;
	list_deciding_alone(c, step, ret);
	if (!ret->len)
		list_deciding_together(c, step, harm, ret);
}
