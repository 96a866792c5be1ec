/*
 * unknown_check - asks again whether a step does harm, under the interpretations of the open
 * unknowns
 *
 * The harm is that of harmed_shards.c, found in a state that has replayed the same steps under an
 * interpretation. Unseen shards can't be simulated: taking down a machine that may have one is the
 * harm.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/can/maintenance_p.h"
#include "analysis/drain_harm_p.h"
#include "analysis/unknowns/interpretations.h"
#include "analysis/unknowns/unknowns.h"
#include "engine/stand_ins.h"
#include "engine/sweep.h"

#define KEPT_ALONE 8u /* each has states, and can have a copy of the model */

/* Tries steps from one state. */
struct step_judge {
	struct maintenance x;
	struct state *scratch; /* a copy of x.settled */
};

/* Interpretations that are applied together, and a judge for steps that don't affect them. */
struct round {
	struct interpreter interpreter;
	struct step_judge judge; /* `scratch` is NULL until it is needed */
};

/*
 * Some unknowns. A service can have only one other value at a time, so the first round has none,
 * and each later one has the next value of every service.
 */
struct unknown_set {
	unknown_list unseen; /* those with INTERPRET_MORE */
	VEC(struct round) rounds;
};

struct unknown_check {
	const struct state *start;
	const struct model *m;
	struct unknown_rules rules;
	struct maintenance_question question; /* the same rules, for the judges */
	unknown_list open;
	unknown_list ids; /* the first open unknown with each ID */
	struct unknown_set all; /* created on demand, since a harmful step needs no unknowns */
	bool has_all;
	/* the unknowns with each of the first IDs, created on demand: `batches` explains many steps */
	struct unknown_set *alone[KEPT_ALONE];
	struct step_judge stated; /* only for `keep`: otherwise, callers ask about harmless steps */
	bool was_undecided;
};

/* ---- the harm of a step from one state ---- */

static void judge_begin(struct step_judge *j, const struct unknown_check *c,
                        const struct state *from)
{
	maintenance_begin(&j->x, &c->question, from);
	j->scratch = state_clone(j->x.settled);
	/* headroom and loads depend on which replicas are left */
	state_use_stand_ins(j->scratch, !c->rules.headroom && !c->m->knows_load);
}

static void judge_end(struct step_judge *j)
{
	if (!j->scratch)
		return;
	state_free(j->scratch);
	maintenance_end(&j->x);
}

/* Returns whether a harm is about what the rules protect. The judge has taken the step. */
static bool is_protected(const struct unknown_check *c, const struct step_judge *j,
                         const struct harmed_shard *h)
{
	const enum target keep = c->rules.keep;

	if (h->shard >= c->m->nshards)
		return keep != TARGET_DATA;
	if (c->rules.service != NO_SERVICE && model_service_of(c->m, h->shard) != c->rules.service)
		return false;
	if (keep == TARGETS || h->harm == HARM_HEADROOM || h->harm == HARM_REPAIR)
		return true;
	const duration may_lose = service_accepted_loss(c->m, model_service_of(c->m, h->shard));

	return target_is_met(keep, state_outcome(j->x.settled, h->shard), may_lose) &&
	       !target_is_met(keep, state_outcome(j->scratch, h->shard), may_lose);
}

/* Lists the protected shards that a step harms, worst first. Returns an overloaded machine. */
static domain_id judge_step(struct unknown_check *c, struct step_judge *j, const struct step *step,
                            harmed_list *ret)
{
	domain_id overloaded = NO_DOMAIN;
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(j->scratch);

	sweep_try(&sweep, step);
	list_harmed_shards(&j->x, step, j->scratch, false, ret);
	c->was_undecided |= j->x.is_undecided;
	VEC_KEEP(h, ret, is_protected(c, j, h));
	if (!ret->len && c->rules.keep == TARGETS)
		overloaded = first_overloaded_machine(&j->x, step, j->scratch);
	return overloaded;
}

/* Removes the shards that the step harms as stated, too. */
static void remove_stated_harm(struct unknown_check *c, const struct step *step,
                               harmed_list *harmed)
{
	CLEANUP(vec_release) harmed_list stated = {0};
	CLEANUP(table_release) struct table shards = {0};

	if (!harmed->len || c->rules.keep == TARGETS)
		return;
	if (!c->stated.scratch)
		judge_begin(&c->stated, c, c->start);
	judge_step(c, &c->stated, step, &stated);
	VEC_EACH(h, &stated)
		table_add(&shards, h->shard, 0);
	VEC_KEEP(h, harmed, table_first(&shards, h->shard) == TABLE_END);
}

/* A service that the file lacks comes first, because it is the cause of what happens to others. */
static struct possible_harm summarize_harm(const struct unknown_check *c, const harmed_list *harmed)
{
	struct possible_harm ret = {harmed->at[0].harm, 0, harmed->at[0].shard, NO_DOMAIN};

	VEC_EACH(h, harmed) {
		if (h->shard >= c->m->nshards)
			return (struct possible_harm){h->harm, 1, NO_SHARD, NO_DOMAIN};
		ret.nshards += h->harm == ret.harm;
	}
	return ret;
}

/* ---- the harm under some unknowns ---- */

static void begin_under_interpretation(struct step_judge *j, const struct unknown_check *c,
                                       const struct interpreter *r, const struct step *next)
{
	struct state *from = interpreter_replay(r, c->start, state_position(c->start), next);

	judge_begin(j, c, from);
	j->x.vague = &r->unknowns;
	state_free(from);
}

static bool harms_under_interpretation(struct unknown_check *c, struct round *r,
                                       const struct step *asked, struct possible_harm *ret)
{
	CLEANUP(vec_release) read_actions actions = {0};
	CLEANUP(vec_release) harmed_list harmed = {0};
	const struct step step = interpreter_actions_for_step(&r->interpreter, c->start, asked,
	                                                      &actions);
	struct step_judge own = {0}, *judge = &r->judge;

	if (interpreter_depends_on_step(&r->interpreter, &step)) {
		judge = &own;
		begin_under_interpretation(judge, c, &r->interpreter, &step);
	} else if (!judge->scratch) {
		begin_under_interpretation(judge, c, &r->interpreter, NULL);
	}
	domain_id overloaded = judge_step(c, judge, &step, &harmed);
	judge_end(&own);
	remove_stated_harm(c, asked, &harmed);
	if (harmed.len)
		*ret = summarize_harm(c, &harmed);
	else if (overloaded != NO_DOMAIN)
		*ret = (struct possible_harm){HARM_NONE, 0, NO_SHARD, overloaded};
	return harmed.len || overloaded != NO_DOMAIN;
}

/* Where replicas of unknown place hurt most depends on the step, and so does the model. */
static bool harms_in_round(struct unknown_check *c, struct round *r, const struct step *asked,
                           struct possible_harm *ret)
{
	struct round for_step = {0};

	if (!unknowns_have_unplaced_replicas(&r->interpreter.unknowns))
		return harms_under_interpretation(c, r, asked, ret);
	interpreter_begin_for(&for_step.interpreter, c->start, asked, &r->interpreter.unknowns,
	                      READ_QUORUMS_ALONE);
	const bool harms = harms_under_interpretation(c, &for_step, asked, ret);

	judge_end(&for_step.judge);
	interpreter_end(&for_step.interpreter);
	return harms;
}

/* Returns whether the step may take a machine with an unseen shard, in any state and location. */
static bool takes_unseen_shard(const struct unknown_check *c, const struct unknown_set *set,
                               const struct step *asked)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct interpreter *r = set->rounds.len ? &set->rounds.at[0].interpreter : NULL;
	const struct step step = r ? interpreter_actions_for_step(r, c->start, asked, &actions) :
	                             *asked;
	bool takes = false;

	if (!set->unseen.len || c->rules.keep == TARGET_DATA)
		return false;
	struct state *own = r && interpreter_depends_on_step(r, &step) ?
	                        interpreter_replay(r, c->start, state_position(c->start), &step) : NULL;
	VEC_EACH(d, &set->unseen)
		takes |= step_takes_uncertain(own ? own : c->start, &step, *d);
	state_free(own);
	return takes;
}

static bool set_harms(struct unknown_check *c, struct unknown_set *set, const struct step *step,
                      struct possible_harm *ret)
{
	if (takes_unseen_shard(c, set, step)) {
		*ret = (struct possible_harm){HARM_WRITES, 1, NO_SHARD, NO_DOMAIN};
		return true;
	}
	VEC_EACH(round, &set->rounds)
		if (harms_in_round(c, round, step, ret))
			return true;
	return false;
}

/* `unknowns` are in the order of the model. */
static void set_begin(struct unknown_set *set, const struct unknown_check *c,
                      const unknown_list *unknowns)
{
	CLEANUP(vec_release) unknown_list chosen = {0};

	*set = (struct unknown_set){0};
	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == INTERPRET_MORE)
			vec_push(&set->unseen, *u);
	for (uint32_t round = 0; unknowns_choose_round(unknowns, round, &chosen); round++) {
		if (!chosen.len)
			continue;
		vec_push(&set->rounds, (struct round){0});
		interpreter_begin(&set->rounds.at[set->rounds.len - 1].interpreter,
		                  state_first_engine(c->start), &chosen, READ_QUORUMS_ALONE);
	}
}

static void set_end(struct unknown_set *set)
{
	VEC_EACH(round, &set->rounds) {
		judge_end(&round->judge);
		interpreter_end(&round->interpreter);
	}
	free_all(set->rounds.at, set->unseen.at);
}

static bool unknowns_harm(struct unknown_check *c, const unknown_list *unknowns,
                          const struct step *step, struct possible_harm *ret)
{
	struct unknown_set set;

	set_begin(&set, c, unknowns);
	bool harms = set_harms(c, &set, step, ret);
	set_end(&set);
	return harms;
}

/* ---- all open unknowns ---- */

static bool is_needed(const struct model *m, uint32_t service)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->may_stop ? 0 : sv->nneeds)
			if (need->service == service || (may_stop(m, need->service) &&
			                                 m->services[need->service].nneeds))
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

struct unknown_check *unknown_check_new(const struct state *start,
                                        const struct unknown_rules *rules)
{
	const struct model *m = engine_model(state_first_engine(start));
	unknown_list open = {0};

	unknowns_list_open(m, &open);
	VEC_KEEP(d, &open, can_matter(m, *d, rules->service));
	if (!open.len && !model_find_saved_plan(m)) {
		vec_free(&open);
		return NULL;
	}
	struct unknown_check *c = xcalloc(1, sizeof(*c));
	*c = (struct unknown_check){
		.start = start, .m = m, .rules = *rules, .open = open,
		.question = {.pause = rules->pause, .headroom = rules->headroom},
	};
	unknowns_list_first_of_each_id(&c->open, &c->ids);
	return c;
}

void unknown_check_free(struct unknown_check *c)
{
	if (!c)
		return;
	judge_end(&c->stated);
	set_end(&c->all);
	for (size_t i = 0; i < KEPT_ALONE; i++) {
		if (c->alone[i])
			set_end(c->alone[i]);
		free(c->alone[i]);
	}
	free_all(c->open.at, c->ids.at, c);
}

static struct unknown_set *all_unknowns(struct unknown_check *c)
{
	if (!c->has_all)
		set_begin(&c->all, c, &c->open);
	c->has_all = true;
	return &c->all;
}

bool unknown_check_allows(struct unknown_check *c, const struct step *step)
{
	struct possible_harm unused;

	if (c && model_find_saved_plan(c->m))
		return false;
	return !c || !set_harms(c, all_unknowns(c), step, &unused);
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
	if (!c->alone[id]) {
		c->alone[id] = xmalloc(sizeof(*c->alone[id]));
		set_begin(c->alone[id], c, same_id);
	}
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
		const struct unknown *suspect = same_id.at[0]->has_other_roles ?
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
