/* named_unknown - finds the unknowns that the result of steps rests on */
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/joint_trials_p.h"
#include "analysis/unknowns/trials_p.h"
#include "model/shard.h"

struct unknown_search {
	const struct state *s;
	const struct model *m;
	duration pause; /* longest accepted one; DURATION_NONE: that of the service */
	struct harm_filter only;
	bool ignores_past; /* harm only counts if it is still there after the last step */
	/* the unknown under which a shard was worst so far, and by how much: 0 if none was worse */
	const struct unknown *found;
	int worst;
	worse_list worse;  /* also shards of dependents; may have repeats */
	enum worsening *worsenings; /* [nunknowns] what each one does to its own service; or NULL */
};

static struct unknown_search search_in(const struct state *s, struct basis_question q)
{
	return (struct unknown_search){s,
	                               engine_model(state_first_engine(s)),
	                               q.pause,
	                               {.service = q.service},
	                               .ignores_past = q.ignores_past};
}

/* ---- the unknown that causes a doubt ---- */

/* Returns the unknown location that has a replica of a shard, or NULL. */
static const struct unknown *location_of_shard(const struct round *r, uint32_t shard)
{
	VEC_EACH(u, &r->unknowns)
		ARRAY_EACH(place, shard_places(r->stated, shard), shard_size(r->stated, shard))
			if (unknown_has_machine_around(r->stated, *u, *place))
				return *u;
	return NULL;
}

static void note_worsening(const struct unknown_search *c, const struct round *r, uint32_t shard,
                           enum worsening *worst)
{
	const shard_flags added = shard_flags_of(state_outcome(r->state, shard)) &
	                          ~shard_flags_of(state_outcome(c->s, shard));

	if (*worst != WORSE_IN_KIND)
		*worst = added & (STOP_FLAGS | DATA_FLAGS | SHARD_SPLIT) ? WORSE_IN_KIND : WORSE_IN_DEGREE;
}

/* Names the unknown that reaches a client. One whose own service is worse can replace it. */
static void name_unknown_for_client(struct unknown_search *c, const struct round *r, uint32_t shard)
{
	CLEANUP(vec_release) unknown_list reaching = {0};

	if (c->found)
		return;
	list_reaching_ids(c->m, &r->unknowns, model_service_of(c->m, shard), &reaching);
	if (reaching.len)
		c->found = reaching.at[0];
}

static void name_unknown_for_shard(struct unknown_search *c, const struct round *r,
                                   const struct worse_shard *w)
{
	const struct unknown *u = round_unknown_about(r, model_service_of(c->m, w->shard));

	/* a setting isn't the cause if the assumption of a dependency has stopped the service */
	if (c->worsenings && u && !(unknown_value(u)->otherwise && w->is_newly_held))
		note_worsening(c, r, w->shard, &c->worsenings[u - c->m->unknowns]);
	if (!u && c->only.service == NO_SERVICE) {
		name_unknown_for_client(c, r, w->shard);
		return;
	}
	u = u ? u : r->unknowns.at[0];
	if (u->interpretation == INTERPRET_LOCATION && w->by > c->worst) {
		const struct unknown *own = location_of_shard(r, w->shard);

		if (own || c->found)
			u = own ? own : c->found;
	}
	if (w->by > c->worst || (w->by == c->worst && u->service < c->found->service)) {
		c->worst = w->by;
		c->found = u;
	}
}

/*
 * Begins a round, takes the steps in it, and appends the shards that are worse. Harm because of
 * another value only counts if it is still there after the last step. `takes_running` is that of
 * struct aim.
 */
static void play_round(struct unknown_search *c, struct round *r, bool takes_running)
{
	const size_t nsteps = state_position(c->s), nfound = state_as_found_steps(c->s);
	const bool has_states = round_changes(r, CHANGES_STATES); /* which need no step */
	const bool only_last = c->ignores_past || round_has_value(r);
	const bool has_past = c->ignores_past ? nsteps > 1 || has_states : nsteps > nfound + 1;
	const struct trial_question comparison = {c->s,   c->pause,   c->only,
	                                          nfound, !only_last, only_last && has_past};

	if (!nsteps && !has_states)
		return;
	round_begin(r, (struct trial_start){state_first_engine(c->s), c->s, nfound},
	            &(struct aim){c->s, nsteps ? state_step_at(c->s, nsteps - 1) : NULL,
	                          nsteps && takes_running});
	round_compare(r, &comparison, &c->worse);
}

static void try_round(struct unknown_search *c, struct round *r)
{
	const size_t nknown = c->worse.len;

	play_round(c, r, false);
	for (size_t i = nknown; i < c->worse.len; i++)
		name_unknown_for_shard(c, r, &c->worse.at[i]);
	round_end(r);
}

static void try_rounds(struct unknown_search *c, const unknown_list *unknowns,
                       enum grouping grouping, enum strength strength)
{
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add(&rounds, unknowns, grouping, strength);
	VEC_EACH(r, &rounds)
		try_round(c, r);
}

/* ---- open unknowns ---- */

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
	c->worst = 0;
	vec_clear(&c->worse);
	unknowns_list_with_id(open, u->id, &same_id);
	VEC_EACH(untried, &same_id)
		if (!c->found && state_reaches_unknown(c->s, *untried))
			c->found = *untried;
	try_rounds(c, &same_id, GROUP_TOGETHER, STRENGTH_PLAUSIBLE);
	if (unknown_is_unlisted_quorum(u) && !c->worst && may_have_had_partition(c->s))
		try_rounds(c, &same_id, GROUP_TOGETHER, STRENGTH_OTHER_SIDE);
}

/* Adds an unknown to those that are named. Returns its bit. */
static unknown_bits name_unknown(const struct model *m, const struct unknown *u,
                                 struct named_unknown *named)
{
	if (!named->of_shard)
		named->of_shard = xcalloc(m->nshards + 1ul, sizeof(*named->of_shard));
	vec_push(&named->about, u);
	return unknown_bit(named->about.len - 1);
}

static void mark_whole_service(const struct service *sv, unknown_bits bit,
                               struct named_unknown *named)
{
	ARRAY_EACH(bits, named->of_shard + sv->first_shard, sv->nshards)
		*bits |= bit;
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
		const unknown_bits bit = name_unknown(c->m, c->found, ret);

		VEC_EACH(w, &c->worse)
			ret->of_shard[w->shard] |= bit;
		if (unknown_gap(c->found)->allows_one_failure)
			mark_whole_service(&c->m->services[c->found->service], bit, ret);
	}
	vec_free(&c->worse);
}

/* ---- several unknowns together ---- */

struct joint_search {
	struct unknown_search *search;
	struct named_unknown *named;
	bool *is_harmed; /* [nservices + 1] in the last test */
};

/* Marks the services whose untried unknowns the steps reach with machines of unknown location. */
static void mark_reached_in_round(const struct joint_search *x, const struct round *r,
                                  const unknown_list *unknowns)
{
	const struct unknown_search *c = x->search;

	if (!r->state || !round_changes(r, CHANGES_LOCATIONS))
		return;
	VEC_EACH(u, unknowns)
		if (unknown_row(*u)->mention == MENTION_IF_TAKEN && !state_reaches_unknown(c->s, *u) &&
		    state_reaches_unknown(r->state, *u))
			x->is_harmed[service_slot(c->m, (*u)->service)] = true;
}

static void keep_worse_services(const unknown_list *unknowns, subject_list *subjects, void *context)
{
	const struct joint_search *x = context;
	struct unknown_search *c = x->search;
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add_joint(&rounds, unknowns, may_have_had_partition(c->s));
	memset(x->is_harmed, false, c->m->nservices + 1ul);
	vec_clear(&c->worse);
	VEC_EACH(r, &rounds) {
		play_round(c, r, true); /* a member that was down before may have lost its vote */
		mark_reached_in_round(x, r, unknowns);
		round_end(r);
	}
	VEC_EACH(w, &c->worse)
		x->is_harmed[model_service_of(c->m, w->shard)] = true;
	VEC_KEEP(s, subjects, x->is_harmed[service_slot(c->m, s->service)]);
}

/* Names an unknown if its ID is new. Returns the ID's bit. */
static unknown_bits name_cause(const struct model *m, const struct unknown *u, bool is_alone,
                               struct named_unknown *named)
{
	VEC_EACH(known, &named->about)
		if (!strcmp((*known)->id, u->id))
			return unknown_bit((size_t)(known - named->about.at));
	const unknown_bits bit = name_unknown(m, u, named);

	named->only_together |= is_alone ? 0 : bit;
	return bit;
}

static void name_causes(const unknown_list *causes, const subject_list *harmed, void *context)
{
	const struct joint_search *x = context;
	const struct model *m = x->search->m;
	CLEANUP(free_pointer)
	unknown_bits *of_service = xcalloc(m->nservices + 1ul, sizeof(*of_service));
	CLEANUP(vec_release) unknown_list ids = {0};

	VEC_EACH(s, harmed) {
		list_reaching_ids(m, causes, s->service, &ids);
		VEC_EACH(u, &ids)
			of_service[service_slot(m, s->service)] |= name_cause(m, *u, ids.len == 1, x->named);
	}
	VEC_EACH(w, &x->search->worse)
		x->named->of_shard[w->shard] |= of_service[model_service_of(m, w->shard)];
}

static bool is_in_doubt(const struct model *m, const struct named_unknown *named, uint32_t service)
{
	if (!named->of_shard || service == NO_SERVICE)
		return false;
	ARRAY_EACH(bits, named->of_shard + m->services[service].first_shard,
	           m->services[service].nshards)
		if (*bits)
			return true;
	return false;
}

/* Removes the subjects that are harmed without any of `some` unknowns. */
static void drop_harmed_by_others(const struct joint_trial *t, const unknown_list *some,
                                  subject_list *harmed)
{
	const struct joint_search *x = t->context;
	CLEANUP(vec_release) unknown_list others = {0};
	size_t next = 0;

	VEC_EACH(u, t->open) {
		while (next < some->len && some->at[next] < *u)
			next++;
		if (next == some->len || some->at[next] != *u)
			vec_push(&others, *u);
	}
	if (!others.len || !harmed->len)
		return;
	keep_worse_services(&others, &(subject_list){0}, t->context);
	VEC_KEEP(s, harmed, !x->is_harmed[service_slot(x->search->m, s->service)]);
}

/* Lists the services that count, that one of `some` unknowns reaches, and that aren't in doubt. */
static void list_cleared_services(const struct unknown_search *c, const unknown_list *some,
                                  const struct named_unknown *named, subject_list *ret)
{
	CLEANUP(free_pointer) uint8_t *nids = count_reaching_ids(state_first_engine(c->s), some);

	subjects_add_services(ret, c->m);
	VEC_KEEP(s, ret, nids[service_slot(c->m, s->service)] && !is_in_doubt(c->m, named, s->service));
	if (c->only.service != NO_SERVICE)
		VEC_KEEP(s, ret, s->service == c->only.service);
}

/* Adds the sets of open unknowns, with one of `some`, that harm a service which none does alone. */
static void try_together(struct unknown_search *c, const unknown_list *some,
                         const unknown_list *open, struct named_unknown *ret)
{
	CLEANUP(vec_release) unknown_list joinable = {0};
	CLEANUP(vec_release) subject_list subjects = {0};

	list_joinable(open, &joinable);
	if (joinable.len < 2)
		return;
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(c->m->nservices + 1ul, sizeof(*is_harmed));
	struct joint_search x = {c, ret, is_harmed};
	const struct joint_trial t = {state_first_engine(c->s), &joinable, keep_worse_services,
	                              name_causes, &x};

	list_cleared_services(c, some, ret, &subjects);
	if (!unknowns_have_unlisted_subject(&joinable))
		VEC_KEEP(s, &subjects, s->service != NO_SERVICE);
	joint_trial_test(&t, &subjects);
	drop_harmed_by_others(&t, some, &subjects);
	joint_trial_find_causes(&t, &subjects);
	vec_free(&c->worse);
}

/* ---- all doubts ---- */

/* Names the unknowns that only steps open, such as the one about a coordinator without its data. */
static void name_opened_by_steps(const struct unknown_search *c, struct named_unknown *ret)
{
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns) {
		if (u->is_plausible || u->is_assumed ||
		    (c->only.service != NO_SERVICE && u->service != c->only.service) ||
		    !state_reaches_unknown(c->s, u))
			continue;
		mark_whole_service(&c->m->services[u->service], name_unknown(c->m, u, ret), ret);
	}
}

void named_unknown_find_among(const struct state *s, const unknown_list *some,
                              struct harm_filter only, struct named_unknown *ret)
{
	struct unknown_search c = search_in(s, BASIS_OF_ALL(BASIS_DOUBTS));
	CLEANUP(vec_release) unknown_list open = {0};

	c.only = only;
	*ret = (struct named_unknown){0};
	unknowns_list_open_in(c.m, c.s, &open);
	try_each_id(&c, some, ret);
	try_together(&c, some, &open, ret);
}

static void find_all_doubts(struct unknown_search *c, struct named_unknown *ret)
{
	CLEANUP(vec_release) unknown_list open = {0};

	name_opened_by_steps(c, ret);
	unknowns_list_open_in(c->m, c->s, &open);
	try_each_id(c, &open, ret);
	try_together(c, &open, &open, ret);
}

void named_unknown_find(const struct state *s, struct harm_filter only, struct named_unknown *ret)
{
	struct unknown_search c = search_in(s, BASIS_OF_ALL(BASIS_DOUBTS));

	c.only = only;
	*ret = (struct named_unknown){0};
	find_all_doubts(&c, ret);
}

void find_unknowns_of_state(const struct state *s, struct basis_question q,
                            struct named_unknown *ret)
{
	struct unknown_search c = search_in(s, q);

	find_all_doubts(&c, ret);
}

void try_assumptions_in_state(const struct state *s, struct basis_question q,
                              const unknown_list *assumptions, enum worsening *ret)
{
	struct unknown_search c = search_in(s, q);

	c.worsenings = ret;
	try_rounds(&c, assumptions, GROUP_BY_SERVICE, STRENGTH_WORST);
	vec_free(&c.worse);
}

unknown_bits *unknowns_find_uncertain_shards(const struct state *s, duration pause,
                                             const deciding_list *unknowns)
{
	struct unknown_search c = search_in(s, BASIS_OF_ALL(BASIS_DOUBTS));
	struct named_unknown named = {0};
	CLEANUP(vec_release) unknown_list open = {0}, deciding = {0};

	c.pause = pause;
	unknowns_list_open_in(c.m, c.s, &open);
	VEC_EACH(d, unknowns) {
		const unknown_bits bit = name_unknown(c.m, d->unknown, &named);

		try_open_unknown(&c, &open, d->unknown);
		VEC_EACH(w, &c.worse)
			named.of_shard[w->shard] |= bit;
	}
	unknowns_list_with_ids(&open, &named.about, &deciding);
	try_together(&c, &deciding, &deciding, &named);
	VEC_EACH(d, unknowns)
		if (d->harm.nshards && d->harm.shard < c.m->nshards)
			named.of_shard[d->harm.shard] |= unknown_bit((size_t)(d - unknowns->at)) | d->together;
	free_all(c.worse.at, named.about.at);
	return named.of_shard;
}

void named_unknown_release(struct named_unknown *d)
{
	vec_free(&d->about);
	free(d->of_shard);
	d->of_shard = NULL;
}
