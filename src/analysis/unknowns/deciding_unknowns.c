/*
 * deciding_unknowns - finds the open unknowns under which a maintenance step does harm
 *
 * Each round is asked what `can` asks of the stated model. All unknowns turn out badly together.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/can/maintenance_p.h"
#include "analysis/can/network_steps.h"
#include "analysis/drain_harm_p.h"
#include "analysis/unknowns/joint_trials_p.h"
#include "analysis/unknowns/trials_p.h"
#include "model/shard.h"

#define KEPT_ALONE 8u /* each has states, and can have a copy of the model */

/* Some unknowns, and their rounds. */
struct unknown_set {
	unknown_list untried;
	round_list rounds;
	struct maintenance *asked; /* [round] has begun if its `settled` is set */
	bool is_behind;            /* its rounds are at an earlier start of the check */
	size_t ncommon;            /* then: the steps that the two starts share */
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

/* ---- harms ---- */

/* One harm that a step does under some unknowns. */
struct found_harm {
	uint32_t service; /* to which it counts, or NO_SERVICE */
	uint32_t round;   /* from 1; 0 for an unknown that no round tries */
	struct possible_harm harm;
};

/* What a step does under some unknowns: the harms of each round, with the worst first. */
struct harm_list {
	VEC(struct found_harm) all;
	uint32_t nrounds;
	bool wants_all; /* otherwise, the first round that has any is the last */
};

static void harm_list_release(struct harm_list *harms)
{
	vec_free(&harms->all);
}

static bool has_enough(const struct harm_list *harms)
{
	return harms->all.len && !harms->wants_all;
}

/* Sums up the first round. A service that the file lacks comes first, as the cause of the rest. */
static struct possible_harm summarize(const struct harm_list *harms)
{
	struct possible_harm sum = harms->all.at->harm;

	sum.nshards = 0;
	VEC_EACH(h, &harms->all) {
		if (h->round != harms->all.at->round)
			break;
		if (h->harm.shard == NO_SHARD)
			return h->harm;
		sum.nshards += h->harm.harm == sum.harm;
	}
	return sum;
}

/* Sets ret[service_slot()] for the harmed services. */
static void mark_harmed(const struct model *m, const struct harm_list *harms, bool *ret)
{
	VEC_EACH(h, &harms->all)
		ret[service_slot(m, h->service)] = true;
}

/* Returns the service of a shard in a round. One that the file lacks has the name of its user. */
static uint32_t stated_service_of(const struct round *r, uint32_t shard)
{
	if (shard < r->stated->nshards)
		return model_service_of(r->stated, shard);
	const str_id name = r->model->services[model_service_of(r->model, shard)].name;

	VEC_EACH(u, &r->unknowns)
		if (unknown_is_missing_need(*u) && r->stated->services[(*u)->service].name == name)
			return (*u)->service;
	return NO_SERVICE;
}

/* ---- the harm under some unknowns ---- */

/* `unknowns` are in the order of the model. */
static struct unknown_set *set_new(const struct unknown_check *c, const unknown_list *unknowns)
{
	struct unknown_set *set = xcalloc(1, sizeof(*set));

	VEC_EACH(u, unknowns)
		if (unknown_row(*u)->round == ROUND_UNTRIED)
			vec_push(&set->untried, *u);
	rounds_add(&set->rounds, unknowns, GROUP_TOGETHER, STRENGTH_QUORUMS_ALONE);
	rounds_add_without_copies(&set->rounds, unknowns, 1, STRENGTH_QUORUMS_ALONE);
	set->asked = xcalloc(set->rounds.len + 1, sizeof(*set->asked));
	VEC_EACH(r, &set->rounds)
		round_begin(r, trial_start_at(c->start), NULL);
	return set;
}

static void end_questions(struct unknown_set *set)
{
	ARRAY_EACH(x, set->asked, set->rounds.len) {
		if (x->settled)
			maintenance_end(x);
		*x = (struct maintenance){0};
	}
}

static void catch_up_with_start(const struct unknown_check *c, struct unknown_set *set)
{
	end_questions(set);
	VEC_EACH(r, &set->rounds)
		round_restart(r, trial_start_at(c->start), set->ncommon);
	set->is_behind = false;
}

static void set_free(struct unknown_set *set)
{
	if (!set)
		return;
	end_questions(set);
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

static bool is_at_either_end(const struct model *m, const struct action *a, domain_id d)
{
	return place_covers(m, a->place, d) || (a->verb == VERB_CUT && place_covers(m, a->other, d));
}

/* Only replicas that may be up count. `whole` is a step from step_with_lost_supplies(). */
static bool cuts_off_replica(const struct unknown_check *c, const struct round *r,
                             const struct step *whole, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(r->state));

	ARRAY_EACH(a, whole->actions, whole->nactions)
		ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
			if (is_at_either_end(m, a, *place) &&
			    (!state_gone(c->start, *place) || round_changes(r, CHANGES_STATES)))
				return true;
	return false;
}

/* A quorum that the file lacks is assumed to run. */
static bool runs_as_stated(const struct unknown_check *c, uint32_t shard)
{
	return shard >= c->m->nshards || outcome_is_running(state_outcome(c->start, shard));
}

/*
 * Adds the shards that the round stops before the step, if the step cuts off one of their replicas.
 * A partition does nothing to them in the round. But it can stop them in a milder case, in which
 * fewer machines are down, or the copies are on other machines.
 */
static void add_hidden_by_outage(const struct unknown_check *c, const struct round *r,
                                 const struct step *read, harmed_list *ret)
{
	const struct model *m = engine_model(state_engine(r->state));

	if (!step_cuts_network(m, read) || !protection_covers_target(&c->only, TARGET_WRITES))
		return;
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(r->state, read, &actions);

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const uint32_t service = model_service_of(m, shard);

		if (protection_covers_service(&c->only, service) && !may_stop(m, service) &&
		    !outcome_is_running(state_outcome(r->state, shard)) && runs_as_stated(c, shard) &&
		    cuts_off_replica(c, r, &whole, shard))
			vec_push(ret, (struct harmed_shard){.shard = shard, .harm = HARM_WRITES});
	}
}

/* `read` is a step from round_read_step(). Begins `x` if that is still to do. */
static void ask_round(struct unknown_check *c, struct round *r, struct maintenance *x,
                      const struct step *read, struct harm_list *ret)
{
	CLEANUP(vec_release) harmed_list harmed = {0};

	if (!x->settled) {
		maintenance_begin(x, &c->question, r->state);
		x->vague = &r->unknowns;
		state_step(r->state, &(struct step){NULL, 0}, NULL);
	}
	const domain_id overloaded = find_harm_of_step(x, r->state, read, &harmed);

	c->was_undecided |= x->is_undecided;
	if (!harmed.len)
		add_hidden_by_outage(c, r, read, &harmed);
	VEC_EACH(h, &harmed) {
		const uint32_t shard = h->shard < c->m->nshards ? h->shard : NO_SHARD;

		vec_push(&ret->all,
		         (struct found_harm){
					 stated_service_of(r, h->shard), ret->nrounds, {h->harm, 1, shard, NO_DOMAIN}});
	}
	if (overloaded != NO_DOMAIN)
		vec_push(&ret->all, (struct found_harm){
								NO_SERVICE, ret->nrounds, {HARM_NONE, 0, NO_SHARD, overloaded}});
}

static void add_harms_of_round(struct unknown_check *c, struct unknown_set *set, struct round *r,
                               const struct step *step, struct harm_list *ret)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step read = round_read_step(r, c->start, step, &actions);

	ret->nrounds++;
	if (!round_changes(r, CHANGES_PLACES) && !round_takes_unknown_state(r, &read)) {
		ask_round(c, r, &set->asked[r - set->rounds.at], &read, ret);
		return;
	}
	CLEANUP(round_release) struct round aimed = round_aimed_at(c, r, step);
	CLEANUP(maintenance_end) struct maintenance x = {0};

	ask_round(c, &aimed, &x, &read, ret);
}

static bool reaches_untried(const struct unknown_check *c, const struct state *before,
                            const struct step *read, const struct step *whole,
                            const struct unknown *u)
{
	if (c->is_reached[u - c->m->unknowns] && step_concerns_service_of(c->m, read, u))
		return true;
	if (unknown_gap(u)->allows_one_failure)
		return step_exceeds_one_failure(before, whole, u->service, c->question.headroom > 0);
	return unknown_row(u)->mention == MENTION_IF_TAKEN &&
	       whole_step_takes_uncertain(before, whole, u);
}

/*
 * Adds the unknowns that no round tries, if the step may reach them in any state and location, or
 * concerns a service that earlier steps have left in doubt.
 */
static void add_untried_harms(const struct unknown_check *c, const struct unknown_set *set,
                              const struct step *step, struct harm_list *ret)
{
	if (!set->untried.len || c->only.keep == TARGET_DATA)
		return;
	CLEANUP(vec_release) read_actions actions = {0}, whole_actions = {0};
	CLEANUP(round_release) struct round aimed = {0};
	const struct round *r = set->rounds.len ? set->rounds.at : NULL;
	const struct step read = r ? round_read_step(r, c->start, step, &actions) : *step;

	if (r && round_takes_unknown_state(r, &read))
		aimed = round_aimed_at(c, r, step);
	const struct state *before = aimed.state ? aimed.state : c->start;
	const struct step whole = step_with_lost_supplies(before, &read, &whole_actions);

	VEC_EACH(u, &set->untried)
		if (!has_enough(ret) && reaches_untried(c, before, &read, &whole, *u))
			vec_push(&ret->all,
			         (struct found_harm){(*u)->service, 0, {HARM_WRITES, 1, NO_SHARD, NO_DOMAIN}});
}

/* Replaces the harms in `ret`, and returns whether there are any. */
static bool set_harms(struct unknown_check *c, struct unknown_set *set, const struct step *step,
                      struct harm_list *ret)
{
	vec_clear(&ret->all);
	if (set->is_behind)
		catch_up_with_start(c, set);
	add_untried_harms(c, set, step, ret);
	VEC_EACH(r, &set->rounds)
		if (!has_enough(ret))
			add_harms_of_round(c, set, r, step, ret);
	return ret->all.len;
}

static bool unknowns_harm(struct unknown_check *c, const unknown_list *unknowns,
                          const struct step *step, struct harm_list *ret)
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
	       m->services[only].nneeds || first_missing_need(m, only);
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
	VEC_KEEP(u, &c->open, unknown_is_open_in(c->start, *u) || c->is_reached[*u - c->m->unknowns]);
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

static struct unknown_set *take_over_set(struct unknown_set **from, size_t ncommon)
{
	struct unknown_set *set = *from;

	*from = NULL;
	if (!set)
		return NULL;
	set->ncommon = set->is_behind ? MIN(set->ncommon, ncommon) : ncommon;
	set->is_behind = true;
	return set;
}

static size_t count_common_steps(const struct state *a, const struct state *b)
{
	size_t n = 0;

	while (n < MIN(state_position(a), state_position(b)) &&
	       step_equals(state_step_at(a, n), state_step_at(b, n)))
		n++;
	return n;
}

struct unknown_check *unknown_check_move(struct unknown_check *earlier, const struct state *start,
                                         const struct maintenance_question *q)
{
	struct unknown_check *c = unknown_check_new(start, q);

	if (c && earlier && c->open.len == earlier->open.len &&
	    !memcmp(c->open.at, earlier->open.at, c->open.len * sizeof(*c->open.at))) {
		const size_t ncommon = count_common_steps(earlier->start, start);

		c->all = take_over_set(&earlier->all, ncommon);
		for (size_t id = 0; id < KEPT_ALONE; id++)
			c->alone[id] = take_over_set(&earlier->alone[id], ncommon);
	}
	unknown_check_free(earlier);
	return c;
}

static struct unknown_set *all_unknowns(struct unknown_check *c)
{
	if (!c->all)
		c->all = set_new(c, &c->open);
	return c->all;
}

bool unknown_check_allows(struct unknown_check *c, const struct step *step)
{
	CLEANUP(harm_list_release) struct harm_list unused = {0};

	if (c && model_find_saved_plan(c->m))
		return false;
	return !c || !set_harms(c, all_unknowns(c), step, &unused);
}

bool unknown_check_list_harmed(struct unknown_check *c, const struct step *step, shard_numbers *ret)
{
	CLEANUP(harm_list_release) struct harm_list harms = {.wants_all = true};

	if (!c || model_find_saved_plan(c->m) || !set_harms(c, all_unknowns(c), step, &harms))
		return c && model_find_saved_plan(c->m);
	VEC_EACH(h, &harms.all)
		if (h->harm.shard != NO_SHARD)
			vec_push(ret, h->harm.shard);
	return true;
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
                     const struct step *step, struct harm_list *ret)
{
	if (id >= KEPT_ALONE)
		return unknowns_harm(c, same_id, step, ret);
	if (!c->alone[id])
		c->alone[id] = set_new(c, same_id);
	return set_harms(c, c->alone[id], step, ret);
}

bool unknown_check_has_other_id(struct unknown_check *c, const struct step *step,
                                const unknown_list *known)
{
	CLEANUP(vec_release) unknown_list same_id = {0};
	CLEANUP(harm_list_release) struct harm_list unused = {0};

	for (size_t i = 0; c && i < c->ids.len; i++) {
		if (unknowns_find_id(known, c->ids.at[i]->id))
			continue;
		unknowns_list_with_id(&c->open, c->ids.at[i]->id, &same_id);
		if (unknown_row(c->ids.at[i])->round != ROUND_UNTRIED ||
		    unknowns_have_kind(&c->open, INTERPRET_LOCATION) ||
		    unknowns_have_kind(&c->open, INTERPRET_STATE) ||
		    id_harms(c, i, &same_id, step, &unused))
			return true;
	}
	return false;
}

static bool has_several_setups(const unknown_list *same_id)
{
	const struct unknown *first = same_id->at[0];

	if (unknown_is_missing_need(first))
		return same_id->len > 1 && same_id->at[1]->service == first->service;
	return unknown_value(first)->has_other_roles || unknown_value(first)->norder;
}

/*
 * If one ID stands for several setups of a service, finds the first that does harm. `of_id` are the
 * harms under all of them, so only those services and their dependencies are tried.
 */
static void find_harmful_setup(struct unknown_check *c, const unknown_list *same_id,
                               const struct step *step, const struct harm_list *of_id,
                               struct deciding_unknown *ret)
{
	CLEANUP(harm_list_release) struct harm_list harms = {0};
	CLEANUP(free_pointer) bool *matters = xcalloc(c->m->nservices + 1ul, sizeof(*matters));

	mark_harmed(c->m, of_id, matters);
	services_mark_dependencies(c->m, matters);
	ret->unknown = same_id->at[0];
	VEC_EACH(u, same_id)
		if ((matters[service_slot(c->m, NO_SERVICE)] ||
		     matters[service_slot(c->m, (*u)->service)]) &&
		    unknowns_harm(c, &(unknown_list){.at = u, .len = 1}, step, &harms)) {
			ret->unknown = *u;
			ret->harm = summarize(&harms);
			return;
		}
}

struct explanation {
	struct unknown_check *check;
	const struct step *step;
	struct harm_list harms; /* of the last trial */
	deciding_list *deciding;
};

/* Lists the IDs that turn the answer alone, and sets ret[service_slot()] for what they harm. */
static void list_deciding_alone(struct explanation *x, bool *ret)
{
	struct unknown_check *c = x->check;
	CLEANUP(vec_release) unknown_list same_id = {0};

	for (size_t i = 0; i < c->ids.len; i++) {
		unknowns_list_with_id(&c->open, c->ids.at[i]->id, &same_id);
		if (!id_harms(c, i, &same_id, x->step, &x->harms))
			continue;
		struct deciding_unknown deciding = {.harm = summarize(&x->harms), .alone = true};

		mark_harmed(c->m, &x->harms, ret);
		if (has_several_setups(&same_id))
			find_harmful_setup(c, &same_id, x->step, &x->harms, &deciding);
		else
			deciding.unknown = suspect_behind(c->m, &same_id, &deciding.harm);
		vec_push(x->deciding, deciding);
	}
}

/* Keeps the subjects that the last trial has harmed, and their harms. */
static void keep_harmed_subjects(struct explanation *x, subject_list *subjects)
{
	const struct model *m = x->check->m;
	CLEANUP(free_pointer) bool *has_subject = subjects_mark_services(subjects, m);
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(m->nservices + 1ul, sizeof(*is_harmed));

	VEC_KEEP(h, &x->harms.all, has_subject[service_slot(m, h->service)]);
	mark_harmed(m, &x->harms, is_harmed);
	VEC_KEEP(s, subjects, is_harmed[service_slot(m, s->service)]);
}

static void test_step(const unknown_list *unknowns, subject_list *subjects, void *explanation)
{
	struct explanation *x = explanation;

	unknowns_harm(x->check, unknowns, x->step, &x->harms);
	keep_harmed_subjects(x, subjects);
}

/* Returns the place of an ID in a list, or the length of the list. */
static size_t find_deciding(const deciding_list *all, const char *id)
{
	size_t i = 0;

	while (i < all->len && strcmp(all->at[i].unknown->id, id) != 0)
		i++;
	return i;
}

static void list_causes(const unknown_list *causes, const subject_list *harmed, void *explanation)
{
	const struct explanation *x = explanation;
	const struct possible_harm harm = summarize(&x->harms);
	const size_t nknown = x->deciding->len;
	CLEANUP(vec_release) unknown_list ids = {0}, same_id = {0};
	unknown_bits together = 0;

	(void)harmed;
	unknowns_list_first_of_each_id(causes, &ids);
	VEC_EACH(u, &ids) {
		const size_t at = find_deciding(x->deciding, (*u)->id);

		together |= unknown_bit(at);
		if (at < x->deciding->len)
			continue;
		unknowns_list_with_id(causes, (*u)->id, &same_id);
		vec_push(x->deciding, (struct deciding_unknown){
								  suspect_behind(x->check->m, &same_id, &harm), .harm = harm});
	}
	if (x->deciding->len > nknown)
		x->deciding->at[x->deciding->len - 1].together = together;
}

/* Explains the harms of the last trial, which had all unknowns. */
static void explain_harms(struct explanation *x)
{
	const struct unknown_check *c = x->check;
	CLEANUP(free_pointer)
	bool *is_explained = xcalloc(c->m->nservices + 1ul, sizeof(*is_explained));
	CLEANUP(vec_release) subject_list harmed = {0};

	subjects_add_services(&harmed, c->m);
	keep_harmed_subjects(x, &harmed);
	list_deciding_alone(x, is_explained);
	VEC_KEEP(s, &harmed, !is_explained[service_slot(c->m, s->service)]);
	joint_trial_find_causes(
		&(struct joint_trial){state_first_engine(c->start), &c->open, test_step, list_causes, x},
		&harmed);
}

void unknown_check_explain(struct unknown_check *c, const struct step *step, deciding_list *ret)
{
	const struct unknown *plan = c ? model_find_saved_plan(c->m) : NULL;

	if (plan)
		vec_push(ret, (struct deciding_unknown){
						  plan, {HARM_WRITES, 1, NO_SHARD, NO_DOMAIN}, .alone = true});
	if (!c || plan)
		return;
	struct explanation x = {c, step, {.wants_all = c->ids.len > 1}, ret};

	if (set_harms(c, all_unknowns(c), step, &x.harms))
		explain_harms(&x);
	harm_list_release(&x.harms);
}
