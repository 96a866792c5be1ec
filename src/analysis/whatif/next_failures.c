/* next_failures - kills the places around some shards and their dependencies */
#include "analysis/whatif/next_failures.h"

#include "analysis/can/network_steps.h"
#include "base/bisect.h"
#include "engine/harm.h"

/* ---- places that can matter ---- */

enum { HAS_REPLICA = 1, IS_AROUND = 2, IS_INSIDE = 4 };

static void mark_replicas_of(const struct model *m, uint32_t shard, uint8_t *marks)
{
	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
		marks[*at] = HAS_REPLICA;
}

/* Returns [nservices], for the caller to free: whether a followed service needs it. */
static bool *find_needed_by_followed(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	bool *is_needed = xcalloc(m->nservices + 1ul, sizeof(*is_needed));
	size_t n;
	const uint32_t *followed = state_followed(s, &n);

	ARRAY_EACH(service, followed, n)
		ARRAY_EACH(need, m->services[*service].needs, m->services[*service].nneeds)
			is_needed[need->service] = true;
	return is_needed;
}

/* Returns [ndomains], for the caller to free: 0 for a domain that is apart from all replicas. */
static uint8_t *mark_domains_that_matter(const struct model *m, const watched_shards *shards,
                                         const bool *is_needed)
{
	uint8_t *marks = xcalloc(m->ndomains, sizeof(*marks));

	VEC_EACH(shard, shards)
		mark_replicas_of(m, *shard, marks);
	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t i = 0; is_needed[v] && i < m->services[v].nshards; i++)
			mark_replicas_of(m, m->services[v].first_shard + i, marks);
	marks[ROOT] = 0; /* that is where external services are */
	for (domain_id d = m->ndomains - 1; d > ROOT; d--)
		if (marks[d])
			marks[m->domains[d].parent] |= IS_AROUND;
	for (domain_id d = 1; d < m->ndomains; d++)
		if (marks[m->domains[d].parent] & (HAS_REPLICA | IS_INSIDE))
			marks[d] |= IS_INSIDE;
	return marks;
}

static bool has_marked_domain_left(const struct state *s, place_id p, const uint8_t *marks)
{
	uint32_t n;
	const domain_id *domains = place_listed_domains(engine_model(state_engine(s)), &p, &n);

	ARRAY_EACH(d, domains, n)
		if (marks[*d] && !(state_gone(s, *d) & GONE_LOST))
			return true;
	return false;
}

static void list_places_that_matter(struct next_failures *f, const struct level_set *levels)
{
	const struct model *m = engine_model(state_engine(f->now));
	CLEANUP(free_pointer) bool *is_needed = find_needed_by_followed(f->then);
	CLEANUP(free_pointer) uint8_t *marks = mark_domains_that_matter(m, &f->followed, is_needed);

	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		if ((levels && !level_set_has(levels, m, p)) || state_mark(f->now, p) == MARK_KILLED)
			continue;
		if (place_is_external(m, p) ? is_needed[m->shared[p - m->ndomains].service] :
		                              has_marked_domain_left(f->now, p, marks))
			vec_push(&f->places, p);
	}
}

/* ---- shards that one kill can change ---- */

static void list_shards_on(const struct shards_on *on, domain_id first, domain_id end,
                           const bool *only, watched_shards *ret)
{
	for (uint32_t i = on->first[first]; i < on->first[end]; i++)
		if (!only || only[on->shards[i]])
			vec_push(ret, on->shards[i]);
}

void list_shards_near(const struct model *m, place_id p, const bool *only, watched_shards *ret)
{
	const struct shards_on *on = model_shards_on(m);
	uint32_t n;
	const domain_id *domains = place_listed_domains(m, &p, &n);

	ARRAY_EACH(d, domains, n) {
		list_shards_on(on, *d, m->domains[*d].end, only, ret);
		for (domain_id around = m->domains[*d].parent; around != ROOT;
		     around = m->domains[around].parent)
			list_shards_on(on, around, around + 1, only, ret);
	}
}

#define FEW_KILLS 8u /* for which sorting shards takes longer than following all */

/* Sets `near`. Otherwise, each kill would evaluate all shards on the drained domains again. */
static void narrow_to_place(struct next_failures *f)
{
	CLEANUP(vec_release) watched_shards all = {0};

	vec_clear(&f->near);
	if (!f->loses_drained || f->places.len <= FEW_KILLS || f->dependent.len == f->followed.len)
		return;
	VEC_EACH(shard, &f->dependent)
		vec_push(&all, *shard);
	list_shards_near(engine_model(state_engine(f->now)), f->place, f->is_watched, &all);
	vec_sort(&all, bisect_compare);
	VEC_EACH(shard, &all)
		if (shard == all.at || shard[-1] != *shard)
			vec_push(&f->near, *shard);
}

/* ---- the sweep ---- */

/* Follows the watched shards, and all others of a service that stops with any of its shards. */
static void list_followed_shards(struct next_failures *f, const watched_shards *watched)
{
	const struct service *sv = engine_model(state_engine(f->now))->services;
	uint32_t next = 0;

	VEC_EACH(shard, watched) {
		while (*shard >= sv->first_shard + sv->nshards)
			sv++;
		const uint32_t end = sv->vital_shards ? sv->first_shard + sv->nshards : *shard + 1;

		for (next = MAX(next, sv->vital_shards ? sv->first_shard : *shard); next < end; next++) {
			vec_push(&f->followed, next);
			if (sv->nneeds || sv->vital_shards)
				vec_push(&f->dependent, next);
		}
	}
}

static struct kill_sweep sweep_on_copy(const struct state *s, const watched_shards *followed)
{
	const struct model *m = engine_model(state_engine(s));
	struct kill_sweep ret = {.sweep = sweep_begin(state_clone(s))};

	state_follow_shards(ret.sweep.state, followed->at, followed->len);
	vec_push(&ret.places, NO_PLACE);
	for (place_id p = 0; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) == MARK_DRAINED)
			vec_push(&ret.places, p);
	return ret;
}

static const struct state *kill_current_place(const struct next_failures *f, struct kill_sweep *in)
{
	sweep_undo(&in->sweep);
	sweep_use_stand_ins(&in->sweep, f->uses_stand_ins);
	if (f->near.len)
		state_follow_shards(in->sweep.state, f->near.at, f->near.len);
	in->places.at[0] = f->place;
	return sweep_fail(&in->sweep, in->places.at, f->loses_drained ? (uint32_t)in->places.len : 1);
}

void next_failures_begin(struct next_failures *f, const struct state *now,
                         const watched_shards *watched, const struct level_set *levels)
{
	const struct model *m = engine_model(state_engine(now));

	*f = (struct next_failures){.now = now};
	if (!watched->len)
		return;
	f->is_watched = xcalloc(m->nshards, sizeof(*f->is_watched));
	VEC_EACH(shard, watched)
		f->is_watched[*shard] = true;
	list_followed_shards(f, watched);
	f->own = sweep_on_copy(now, &f->followed);
	f->then = f->own.sweep.state;
	list_places_that_matter(f, levels);
}

void next_failures_end(struct next_failures *f)
{
	state_free(f->own.sweep.state);
	state_free(f->other.sweep.state);
	free_all(f->own.places.at, f->other.places.at, f->changed.at, f->followed.at, f->dependent.at,
	         f->near.at, f->is_watched, f->places.at);
	*f = (struct next_failures){.now = NULL};
}

bool next_failures_advance(struct next_failures *f)
{
	size_t n;

	if (f->ntried == f->places.len)
		return false;
	f->place = f->places.at[f->ntried++];
	narrow_to_place(f);
	const uint32_t *affected = state_affected(kill_current_place(f, &f->own), &n);

	vec_clear(&f->changed);
	ARRAY_EACH(shard, affected, n)
		if (f->is_watched[*shard])
			vec_push(&f->changed, *shard);
	return true;
}

uint64_t next_failures_work(const struct next_failures *f)
{
	size_t naffected;

	state_affected(f->then, &naffected);
	return 1 + naffected + sweep_evaluated(&f->own.sweep);
}

const struct state *next_failures_repeat_in(struct next_failures *f, const struct state *other)
{
	if (!f->other.sweep.state)
		f->other = sweep_on_copy(other, &f->followed);
	return kill_current_place(f, &f->other);
}

shard_flags next_failures_harm(const struct next_failures *f, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(f->now));
	const duration accepted = service_accepted_pause(&m->services[model_service_of(m, shard)]);
	shard_flags added = shard_flags_between_states(f->now, f->then, shard, accepted);

	if (added & STOP_FLAGS) /* a read-only shard that loses its reads is down */
		added |= shard_flags_of(state_outcome(f->then, shard)) & STOP_FLAGS;
	if (shard_becomes_cut_off(f->now, f->then, shard))
		added |= SHARD_CUT_OFF;
	return added;
}
