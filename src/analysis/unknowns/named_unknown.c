/*
 * named_unknown - finds the doubts that the result of steps rests on, for `whatif` and the explorer
 *
 * The steps are played again under readings, and the outcomes of both are compared.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/interpretations.h"
#include "analysis/unknowns/unknowns.h"
#include "model/service.h"
#include "model/shard.h"

struct doubt_search {
	const struct state *s;
	const struct model *m;
	duration pause;   /* longest accepted one; DURATION_NONE: that of the service */
	uint32_t service; /* the only one that matters, or NO_SERVICE for all */
	/* the doubt under which a shard was worst so far, and by how much: 0 if none was worse */
	const struct doubt *found;
	int worse;
	VEC(uint32_t) worse_shards; /* also of dependents; may have repeats */
};

/* ---- how much worse an outcome is ---- */

/* Returns how much more has stopped in the second outcome: 0 if nothing has. */
static int compare_availability(const struct outcome *is, const struct outcome *then)
{
	return 4 * (then->data > is->data) + 2 * (then->writes > is->writes) +
	       (then->reads > is->reads);
}

static bool exceeds(const struct time_goal *goal, duration d)
{
	return goal->set && duration_max(d, goal->limit) != goal->limit;
}

/* Returns whether a service that loses the writes of this time has lost about everything. */
static bool is_nearly_all(duration rpo)
{
	return duration_max(rpo, (duration)86400 * 1000000) == rpo;
}

static bool loses_more(const struct service *sv, const struct outcome *is,
                       const struct outcome *then)
{
	return then->data > is->data || (is_nearly_all(then->rpo) && !is_nearly_all(is->rpo)) ||
	       (exceeds(&sv->rpo, then->rpo) && !exceeds(&sv->rpo, is->rpo));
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

/* ---- the same steps under a reading ---- */

/* Returns the first doubt of a reading that is about a service or about none, or NULL. */
static const struct doubt *doubt_about(const struct reading *r, uint32_t service)
{
	size_t low = 0, high = r->doubts.len;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (r->doubts.at[middle]->service < service)
			low = middle + 1;
		else
			high = middle;
	}
	if (low < r->doubts.len && r->doubts.at[low]->service == service)
		return r->doubts.at[low];
	const struct doubt *last = r->doubts.at[r->doubts.len - 1];
	return last->service == NO_SERVICE ? last : NULL;
}

static void compare_shard(struct doubt_search *c, const struct reading *r, const struct state *is,
                          const struct state *then, uint32_t shard)
{
	const uint32_t service = model_service_of(c->m, shard);
	const struct service *sv = &c->m->services[service];
	const struct doubt *d = doubt_about(r, service);
	const struct doubt *cause = d ? d : r->doubts.at[0];

	if (c->service != NO_SERVICE && service != c->service)
		return;
	const struct outcome *a = state_outcome(is, shard), *b = state_outcome(then, shard);
	duration pause = c->pause == DURATION_NONE ? accepted_pause(sv) : c->pause;
	const bool can_pause = cause->otherwise || cause->reading == READING_PLACE;
	int worse = can_pause ? compare_harm(sv, a, b, pause) : compare_availability(a, b);

	if (!worse && cause->is_plausible) /* lost writes rank above an outage, but don't imply one */
		worse = is_running(a) && !is_running(b);
	if (!worse)
		return;
	vec_push(&c->worse_shards, shard);
	if (!d)
		return;
	if (worse > c->worse || (worse == c->worse && d->service < c->found->service)) {
		c->worse = worse;
		c->found = d;
	}
}

static void compare_touched(struct doubt_search *c, const struct reading *r, const struct state *is,
                            const struct state *then)
{
	size_t n;
	const uint32_t *touched = state_touched(then, &n);

	ARRAY_EACH(shard, touched, n)
		if (*shard < c->m->nshards)
			compare_shard(c, r, is, then, *shard);
}

/* Only these readings take machines down without a step. */
static bool has_unknown_states(const doubt_list *doubts)
{
	VEC_EACH(d, doubts)
		if ((*d)->reading == READING_STATE)
			return true;
	return false;
}

/*
 * Plays the steps as stated and under the readings of some doubts. A pause or loss because of
 * another value only counts after the last step.
 */
static void compare_under(struct doubt_search *c, const doubt_list *doubts,
                          enum reading_strength strength)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const size_t nsteps = state_position(c->s), nfound = state_as_found_steps(c->s);
	struct reading r;

	if (!doubts->len || (!nsteps && !has_unknown_states(doubts)))
		return;
	reading_begin_for(&r, c->s, nsteps ? state_step_at(c->s, nsteps - 1) : NULL, doubts, strength);
	struct state *is = state_new(state_first_engine(c->s));
	struct state *then = reading_replay(&r, c->s, nfound, NULL);
	const bool only_last = doubts->at[0]->otherwise;

	for (size_t i = 0; i < nfound; i++)
		state_step(is, state_step_at(c->s, i), NULL);
	if (state_position(then) && (!only_last || nfound == nsteps))
		compare_touched(c, &r, is, then);
	for (size_t i = nfound; i < nsteps; i++) {
		struct step step = reading_of_step(&r, c->s, state_step_at(c->s, i), &actions);

		state_step(is, state_step_at(c->s, i), NULL);
		state_step(then, &step, NULL);
		if (!only_last || i + 1 == nsteps)
			compare_touched(c, &r, is, then);
	}
	state_free(is);
	state_free(then);
	reading_end(&r);
}

/* ---- open doubts ---- */

/* Returns whether the user's steps take a machine of the doubt. */
static bool steps_take_doubted(const struct state *s, const struct doubt *d)
{
	struct state *healthy = state_new(state_first_engine(s));
	bool takes = false;

	for (size_t i = state_as_found_steps(s); i < state_position(s); i++)
		takes |= step_takes_doubted(healthy, state_step_at(s, i), d);
	state_free(healthy);
	return takes;
}

/* Compares under each value in turn. `values` has only doubts with another value. */
static void compare_under_values(struct doubt_search *c, const doubt_list *values,
                                 enum reading_strength strength)
{
	CLEANUP(vec_release) doubt_list chosen = {0};

	for (uint32_t round = 1; choose_round(values, round, &chosen); round++)
		compare_under(c, &chosen, strength);
}

/* Searches anew, under the open doubts that have the ID of `d`. */
static void try_open_doubt(struct doubt_search *c, const doubt_list *open, const struct doubt *d)
{
	CLEANUP(vec_release) doubt_list same_id = {0};

	c->found = NULL;
	c->worse = 0;
	vec_clear(&c->worse_shards);
	list_doubts_with_id(open, d->id, &same_id);
	if (d->reading == READING_MORE)
		c->found = steps_take_doubted(c->s, d) ? d : NULL;
	else if (d->otherwise)
		compare_under_values(c, &same_id, READ_PLAUSIBLY);
	else
		compare_under(c, &same_id, READ_PLAUSIBLY);
}

static void find_open_doubts(struct doubt_search *c, struct named_doubt *ret)
{
	CLEANUP(vec_release) doubt_list open = {0}, ids = {0};

	list_open_doubts(c->m, &open);
	list_first_of_each_id(&open, &ids);
	VEC_EACH(id, &ids) {
		try_open_doubt(c, &open, *id);
		if (!c->found)
			continue;
		if (!ret->of_shard)
			ret->of_shard = xcalloc(c->m->nshards + 1ul, sizeof(*ret->of_shard));
		VEC_EACH(shard, &c->worse_shards)
			ret->of_shard[*shard] |= doubt_bit(ret->about.len);
		vec_push(&ret->about, c->found);
		ret->decides = true;
	}
	vec_free(&c->worse_shards);
}

/* ---- doubts that explain why a service stopped ---- */

static bool explains_outcome(const struct model *m, const struct doubt *d, uint32_t shard,
                             const struct outcome *o)
{
	const bool lacks_member = o->live < shard_size(m, shard);

	if (d->reading == READING_NONE)
		return d->assumes && lacks_member;
	if (d->reading != READING_STATED || is_yes_or_partial(o->writes))
		return false;
	/* without any member, every system would stop */
	if (m->services[d->service].without_system && !(o->live && lacks_member))
		return false;
	return (d->need.service != NO_SERVICE) == o->held;
}

static bool explains_service(const struct state *s, const struct doubt *d)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[d->service];

	if (d->is_assumed || (d->reading != READING_STATED && d->reading != READING_NONE))
		return false;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (explains_outcome(m, d, shard, state_outcome(s, shard)))
			return true;
	return false;
}

/* Lists the first such doubt, and the others with its ID. */
static void list_about_stops(const struct state *s, uint32_t service, doubt_list *ret)
{
	const struct model *m = engine_model(state_first_engine(s));

	ARRAY_EACH(d, m->doubts, m->ndoubts) {
		if (d->service == NO_SERVICE || (service != NO_SERVICE && d->service != service))
			continue;
		if ((!ret->len || !strcmp(ret->at[0]->id, d->id)) && explains_service(s, d))
			vec_push(ret, d);
	}
}

/* ---- what the file lacks, and settings ---- */

/* Lists the doubts with one of two readings that the user hasn't settled. */
static void list_with_readings(const struct model *m, enum doubt_reading a, enum doubt_reading b,
                               doubt_list *ret)
{
	vec_clear(ret);
	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if ((d->reading == a || d->reading == b) && d->assumes && !d->is_assumed)
			vec_push(ret, d);
}

static void find_unlikely_doubt(struct doubt_search *c)
{
	/* a service that the file lacks comes last, because it usually exists and works */
	static const enum doubt_reading order[][2] = {
		{READING_SPREAD, READING_SPREAD},
		{READING_COPIES, READING_COPIES},
		{READING_SERVICE, READING_MANUAL},
	};
	CLEANUP(vec_release) doubt_list doubts = {0};

	for (size_t i = 0; i < COUNT_OF(order) && !c->found; i++) {
		list_with_readings(c->m, order[i][0], order[i][1], &doubts);
		compare_under(c, &doubts, READ_AT_WORST);
	}
	if (c->found)
		return;
	list_with_readings(c->m, READING_VALUE, READING_VALUE, &doubts);
	VEC_KEEP(d, &doubts, (*d)->otherwise);
	compare_under_values(c, &doubts, READ_AT_WORST);
}

/* ---- all together ---- */

static struct doubt_search search_in(const struct state *s, duration pause, uint32_t service)
{
	return (struct doubt_search){
		.s = s, .m = engine_model(state_first_engine(s)), .pause = pause, .service = service};
}

static void find_other_doubt(struct doubt_search *c, struct named_doubt *ret)
{
	list_about_stops(c->s, c->service, &ret->about);
	if (ret->about.len)
		return;
	find_unlikely_doubt(c);
	vec_free(&c->worse_shards);
	if (c->found)
		vec_push(&ret->about, c->found);
}

void find_named_doubt(const struct state *s, duration pause, uint32_t service,
                      struct named_doubt *ret)
{
	struct doubt_search c = search_in(s, pause, service);

	*ret = (struct named_doubt){0};
	find_open_doubts(&c, ret);
	if (!ret->decides)
		find_other_doubt(&c, ret);
}

doubt_bits *find_doubted_shards(const struct state *s, duration pause, const deciding_list *doubts)
{
	struct doubt_search c = search_in(s, pause, NO_SERVICE);
	doubt_bits *of_shard = xcalloc(c.m->nshards + 1ul, sizeof(*of_shard));
	CLEANUP(vec_release) doubt_list open = {0};

	list_open_doubts(c.m, &open);
	for (size_t i = 0; i < doubts->len; i++) {
		const struct deciding_doubt *deciding = &doubts->at[i];

		try_open_doubt(&c, &open, deciding->doubt);
		if (deciding->harm.nshards && deciding->harm.shard < c.m->nshards)
			vec_push(&c.worse_shards, deciding->harm.shard);
		VEC_EACH(shard, &c.worse_shards)
			of_shard[*shard] |= doubt_bit(i);
	}
	vec_free(&c.worse_shards);
	return of_shard;
}

void find_assumption(const struct state *s, duration pause, struct named_doubt *ret)
{
	struct doubt_search c = search_in(s, pause, NO_SERVICE);

	*ret = (struct named_doubt){0};
	find_other_doubt(&c, ret);
}

void find_doubt_about_stop(const struct state *s, struct named_doubt *ret)
{
	*ret = (struct named_doubt){0};
	list_about_stops(s, NO_SERVICE, &ret->about);
}

void named_doubt_release(struct named_doubt *d)
{
	vec_free(&d->about);
	free(d->of_shard);
	d->of_shard = NULL;
}
