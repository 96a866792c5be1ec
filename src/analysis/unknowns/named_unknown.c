/*
 * named_unknown - finds the unknowns that the result of steps rests on, for `whatif` and the
 * explorer
 *
 * The steps are played again under interpretations, and the outcomes of both are compared.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/interpreted_model_p.h"
#include "analysis/unknowns/unknowns.h"
#include "model/recovery_limits.h"
#include "model/service.h"
#include "model/shard.h"

struct unknown_search {
	const struct state *s;
	const struct model *m;
	duration pause;   /* longest accepted one; DURATION_NONE: that of the service */
	uint32_t service; /* the only one that matters, or NO_SERVICE for all */
	/* the unknown under which a shard was worst so far, and by how much: 0 if none was worse */
	const struct unknown *found;
	int worse;
	VEC(uint32_t) worse_shards; /* also of dependents; may have repeats */
	bool *is_deciding; /* [nunknowns] gets each one that makes its own service worse; or NULL */
	uint8_t targets;            /* as in struct harm_filter */
	bool ignores_past;          /* harm only counts if it is still there after the last step */
};

/* ---- how much worse an outcome is ---- */

/* Returns how much more has stopped in the second outcome: 0 if nothing has. */
static int compare_availability(const struct outcome *is, const struct outcome *then)
{
	return 4 * (then->loss.verdict > is->loss.verdict) + 2 * (then->writes > is->writes) +
	       (then->reads > is->reads);
}

/* Returns whether a service that loses the writes of this time has lost about everything. */
static bool is_nearly_all(duration rpo)
{
	return duration_max(rpo, (duration)86400 * 1000000) == rpo;
}

static bool loses_more(const struct service *sv, const struct outcome *is,
                       const struct outcome *then)
{
	return then->loss.verdict > is->loss.verdict ||
	       (is_nearly_all(then->loss.rpo) && !is_nearly_all(is->loss.rpo)) ||
	       (time_exceeds(then->loss.rpo, &sv->rpo) && !time_exceeds(is->loss.rpo, &sv->rpo));
}

/* The same for a setting, which can also make a pause or a loss longer than the service accepts. */
static int compare_harm(const struct service *sv, const struct outcome *is,
                        const struct outcome *then, duration pause)
{
	enum shard_harm before = shard_harm_now(is, pause), after = shard_harm_now(then, pause);
	bool by_dependency = then->held != is->held || then->wait.length != is->wait.length;

	if (after > before && (after >= HARM_RECENT_WRITES || !by_dependency))
		return 1 + (int)after;
	return after == before && after >= HARM_RECENT_WRITES && loses_more(sv, is, then);
}

/* Returns whether a loss is within the limit of a service only in the first outcome. */
static bool leaves_loss_limit(const struct model *m, uint32_t service, const struct outcome *is,
                              const struct outcome *then)
{
	if (is->loss.rpo_if_moved == then->loss.rpo_if_moved)
		return false;
	const duration limit = service_strictest_loss(m, service);

	return !duration_exceeds(is->loss.rpo_if_moved, limit) &&
	       duration_exceeds(then->loss.rpo_if_moved, limit);
}

int unknown_worsens(const struct unknown *u, const struct model *m, uint32_t service,
                    const struct outcome *is, const struct outcome *then, duration pause)
{
	const struct service *sv = &m->services[service];

	if (u->bounds_loss)
		return leaves_loss_limit(m, service, is, then);
	if (u->is_choice)
		return compare_availability(is, then) + compare_availability(then, is);
	if (u->interpretation == INTERPRET_APART && then->split && !is->split)
		return 1;
	const bool can_pause = u->otherwise || u->interpretation == INTERPRET_PLACE;
	const int worse = can_pause ? compare_harm(sv, is, then, pause) :
	                              compare_availability(is, then);

	if (worse || !u->is_plausible)
		return worse;
	/* lost writes rank above an outage, but don't imply one */
	return outcome_is_running(is) && !outcome_is_running(then);
}

static bool loses_any_target(uint8_t targets, const struct outcome *is, const struct outcome *then)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (targets >> t & 1 && target_holds(t, is) && !target_holds(t, then))
			return true;
	return false;
}

/* ---- the same steps under an interpretation ---- */

/* Returns the unknown location that has a replica of a shard, or NULL. */
static const struct unknown *location_of_shard(const struct interpreter *r, uint32_t shard)
{
	VEC_EACH(u, &r->unknowns)
		ARRAY_EACH(place, shard_places(r->stated, shard), shard_size(r->stated, shard))
			if (unknown_has_machine_around(r->stated, *u, *place))
				return *u;
	return NULL;
}

static void compare_shard(struct unknown_search *c, const struct interpreter *r,
                          const struct state *is, const struct state *then, uint32_t shard)
{
	const uint32_t service = model_service_of(c->m, shard);
	const struct service *sv = &c->m->services[service];
	const struct unknown *u = interpreter_unknown_about(r, service);
	const struct unknown *cause = u ? u : r->unknowns.at[0];

	if (c->service != NO_SERVICE && service != c->service)
		return;
	const struct outcome *a = state_outcome(is, shard), *b = state_outcome(then, shard);
	duration pause = c->pause == DURATION_NONE ? service_accepted_pause(sv) : c->pause;
	const int worse = c->targets ? loses_any_target(c->targets, a, b) :
	                               unknown_worsens(cause, c->m, service, a, b, pause);

	if (!worse)
		return;
	/* a setting isn't to blame if the assumption of a dependency has stopped the service */
	if (c->is_deciding && u && !(u->otherwise && b->held && !a->held))
		c->is_deciding[u - c->m->unknowns] = true;
	vec_push(&c->worse_shards, shard);
	if (!u && c->service == NO_SERVICE) /* its dependency is worse, too */
		return;
	u = cause;
	if (u->interpretation == INTERPRET_LOCATION && worse > c->worse) {
		const struct unknown *own = location_of_shard(r, shard);

		if (own || c->found)
			u = own ? own : c->found;
	}
	if (worse > c->worse || (worse == c->worse && u->service < c->found->service)) {
		c->worse = worse;
		c->found = u;
	}
}

static void compare_touched(struct unknown_search *c, const struct interpreter *r,
                            const struct state *is, const struct state *then)
{
	size_t n;
	const uint32_t *touched = state_touched(then, &n);

	ARRAY_EACH(shard, touched, n)
		if (*shard < c->m->nshards)
			compare_shard(c, r, is, then, *shard);
}

/* A loss, or an outage, lasts through later steps that don't touch its shard. */
static void compare_all(struct unknown_search *c, const struct interpreter *r,
                        const struct state *is, const struct state *then)
{
	for (uint32_t shard = 0; shard < c->m->nshards; shard++)
		if (shard_flags_of(state_outcome(then, shard)) & (LOSS_FLAGS | STOP_FLAGS))
			compare_shard(c, r, is, then, shard);
}

/* Only these interpretations take machines down without a step. */
static bool has_unknown_states(const unknown_list *unknowns)
{
	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == INTERPRET_STATE)
			return true;
	return false;
}

/*
 * Plays the steps as stated and under the interpretations of some unknowns. Harm because of
 * another value only counts if it is still there after the last step.
 */
static void compare_under(struct unknown_search *c, const unknown_list *unknowns,
                          enum interpretation_strength strength)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const size_t nsteps = state_position(c->s), nfound = state_as_found_steps(c->s);
	struct interpreter r;

	if (!unknowns->len || (!nsteps && !has_unknown_states(unknowns)))
		return;
	interpreter_begin_for(&r, c->s, nsteps ? state_step_at(c->s, nsteps - 1) : NULL, unknowns,
	                      strength);
	struct state *is = state_new(state_first_engine(c->s));
	struct state *then = interpreter_replay(&r, c->s, nfound, NULL);
	const bool only_last = c->ignores_past || unknowns->at[0]->otherwise;

	for (size_t i = 0; i < nfound; i++)
		state_step(is, state_step_at(c->s, i), NULL);
	if (state_position(then) && (!only_last || nfound == nsteps))
		compare_touched(c, &r, is, then);
	for (size_t i = nfound; i < nsteps; i++) {
		struct step step = interpreter_actions_for_step(&r, c->s, state_step_at(c->s, i), &actions);

		state_step(is, state_step_at(c->s, i), NULL);
		state_step(then, &step, NULL);
		if (!only_last || i + 1 == nsteps)
			compare_touched(c, &r, is, then);
	}
	if (c->ignores_past ? nsteps > 1 || has_unknown_states(unknowns) :
	                      only_last && nsteps > nfound + 1)
		compare_all(c, &r, is, then);
	state_free(is);
	state_free(then);
	interpreter_end(&r);
}

/* ---- open unknowns ---- */

/* Returns whether the user's steps take a machine of the unknown. */
static bool steps_take_uncertain(const struct state *s, const struct unknown *u)
{
	struct state *healthy = state_new(state_first_engine(s));
	bool takes = false;

	for (size_t i = state_as_found_steps(s); i < state_position(s); i++)
		takes |= step_takes_uncertain(healthy, state_step_at(s, i), u);
	state_free(healthy);
	return takes;
}

/* Compares under each value in turn. `values` has only unknowns with another value. */
static void compare_under_values(struct unknown_search *c, const unknown_list *values,
                                 enum interpretation_strength strength)
{
	CLEANUP(vec_release) unknown_list chosen = {0};

	for (uint32_t round = 1; unknowns_choose_round(values, round, &chosen); round++)
		compare_under(c, &chosen, strength);
}

/* Returns whether a step has cut the network, or has taken a shared domain, which can be a link. */
static bool may_have_had_partition(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(a, state_step_at(s, i)->actions, state_step_at(s, i)->nactions)
			if (a->verb == VERB_ISOLATE || a->verb == VERB_CUT ||
			    (a->place != NO_PLACE && a->place >= m->ndomains))
				return true;
	return false;
}

/* Searches anew, under the open unknowns that have the ID of `u`. */
static void try_open_unknown(struct unknown_search *c, const unknown_list *open,
                             const struct unknown *u)
{
	CLEANUP(vec_release) unknown_list same_id = {0};

	c->found = NULL;
	c->worse = 0;
	vec_clear(&c->worse_shards);
	unknowns_list_with_id(open, u->id, &same_id);
	VEC_EACH(gap, &same_id)
		if ((*gap)->interpretation == INTERPRET_MORE && !c->found &&
		    steps_take_uncertain(c->s, *gap))
			c->found = *gap;
	VEC_KEEP(d, &same_id, (*d)->interpretation != INTERPRET_MORE);
	if (same_id.len && same_id.at[0]->otherwise)
		compare_under_values(c, &same_id, READ_PLAUSIBLY);
	else
		compare_under(c, &same_id, READ_PLAUSIBLY);
	if (unknown_is_unlisted_quorum(u) && !c->found && may_have_had_partition(c->s))
		compare_under(c, &same_id, READ_OTHER_SIDE);
}

static void try_each_id(struct unknown_search *c, const unknown_list *open,
                        struct named_unknown *ret)
{
	CLEANUP(vec_release) unknown_list ids = {0};

	unknowns_list_first_of_each_id(open, &ids);
	VEC_EACH(id, &ids) {
		try_open_unknown(c, open, *id);
		if (!c->found)
			continue;
		if (!ret->of_shard)
			ret->of_shard = xcalloc(c->m->nshards + 1ul, sizeof(*ret->of_shard));
		VEC_EACH(shard, &c->worse_shards)
			ret->of_shard[*shard] |= unknown_bit(ret->about.len);
		vec_push(&ret->about, c->found);
	}
	vec_free(&c->worse_shards);
}

static void find_open_unknowns(struct unknown_search *c, struct named_unknown *ret)
{
	CLEANUP(vec_release) unknown_list open = {0};

	unknowns_list_open(c->m, &open);
	try_each_id(c, &open, ret);
}

void named_unknown_find_among(const struct state *s, const unknown_list *open,
                              struct harm_filter only, struct named_unknown *ret)
{
	struct unknown_search c = {.s = s,
	                           .m = engine_model(state_first_engine(s)),
	                           .pause = DURATION_NONE,
	                           .service = only.service,
	                           .targets = only.targets};

	*ret = (struct named_unknown){0};
	try_each_id(&c, open, ret);
}

/* ---- coordinators that have lost their data, or missed a promotion ---- */

static bool has_lost_data(const struct state *s, uint32_t service)
{
	struct summary now;

	state_service_summary(s, service, &now);
	return now.flags & SHARD_DATA_LOST;
}

/* Returns whether an operator has promoted a lagging replica of the service in the last step. */
static bool was_promoted_by_hand(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);

		if (o->accepted && o->loss.step_verdict != DATA_SAFE)
			return true;
	}
	return false;
}

static bool has_forced_recovery(const struct state *s)
{
	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(action, state_step_at(s, i)->actions, state_step_at(s, i)->nactions)
			if (action->verb == VERB_ACCEPT)
				return true;
	return false;
}

/* Returns whether the coordinator was down during a promotion, and nobody has forced it since. */
static bool has_missed_promotion(const struct unknown_search *c, const struct unknown *u)
{
	const struct service *coordinator = &c->m->services[u->need.service];
	bool has_missed = false;

	if (!coordinator->nshards || !has_forced_recovery(c->s))
		return false;
	struct state *s = state_new(state_first_engine(c->s));

	for (size_t i = 0; i < state_position(c->s); i++) {
		state_step(s, state_step_at(c->s, i), NULL);
		const struct outcome o = *state_outcome(s, coordinator->first_shard);

		if (o.accepted)
			has_missed = false;
		else if (!outcome_is_running(&o))
			has_missed |= was_promoted_by_hand(s, &c->m->services[u->service]);
	}
	state_free(s);
	return has_missed;
}

static bool is_raised_by_steps(const struct unknown_search *c, const struct unknown *u)
{
	if (u->interpretation == INTERPRET_METADATA)
		return has_lost_data(c->s, u->need.service);
	return u->interpretation == INTERPRET_UNDONE && has_missed_promotion(c, u);
}

static void find_coordinator_doubts(const struct unknown_search *c, struct named_unknown *ret)
{
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns) {
		if (u->is_assumed || (c->service != NO_SERVICE && u->service != c->service) ||
		    !is_raised_by_steps(c, u))
			continue;
		const struct service *sv = &c->m->services[u->service];

		if (!ret->of_shard)
			ret->of_shard = xcalloc(c->m->nshards + 1ul, sizeof(*ret->of_shard));
		ARRAY_EACH(bits, ret->of_shard + sv->first_shard, sv->nshards)
			*bits |= unknown_bit(ret->about.len);
		vec_push(&ret->about, u);
	}
}

/* ---- all together ---- */

static struct unknown_search search_in(const struct state *s, duration pause, uint32_t service)
{
	return (struct unknown_search){
		.s = s, .m = engine_model(state_first_engine(s)), .pause = pause, .service = service};
}

void find_doubts_of_state(const struct state *s, struct basis_question q, struct named_unknown *ret)
{
	struct unknown_search c = search_in(s, q.pause, q.service);

	c.ignores_past = q.ignores_past;
	find_coordinator_doubts(&c, ret);
	find_open_unknowns(&c, ret);
}

void try_assumptions_in_state(const struct state *s, struct basis_question q,
                              const unknown_list *assumptions, bool *is_deciding)
{
	struct unknown_search c = search_in(s, q.pause, q.service);
	CLEANUP(vec_release) unknown_list chosen = {0};

	c.ignores_past = q.ignores_past;
	c.is_deciding = is_deciding;
	for (uint32_t round = 0; unknowns_choose_one_of_each_service(assumptions, round, &chosen);
	     round++)
		compare_under(&c, &chosen, READ_AT_WORST);
	vec_free(&c.worse_shards);
}

unknown_bits *unknowns_find_uncertain_shards(const struct state *s, duration pause,
                                             const deciding_list *unknowns)
{
	struct unknown_search c = search_in(s, pause, NO_SERVICE);
	unknown_bits *of_shard = xcalloc(c.m->nshards + 1ul, sizeof(*of_shard));
	CLEANUP(vec_release) unknown_list open = {0};

	unknowns_list_open(c.m, &open);
	for (size_t i = 0; i < unknowns->len; i++) {
		const struct deciding_unknown *deciding = &unknowns->at[i];

		try_open_unknown(&c, &open, deciding->unknown);
		if (deciding->harm.nshards && deciding->harm.shard < c.m->nshards)
			vec_push(&c.worse_shards, deciding->harm.shard);
		VEC_EACH(shard, &c.worse_shards)
			of_shard[*shard] |= unknown_bit(i);
	}
	vec_free(&c.worse_shards);
	return of_shard;
}

void named_unknown_release(struct named_unknown *d)
{
	vec_free(&d->about);
	free(d->of_shard);
	d->of_shard = NULL;
}
