/* next_failures - next_failures - kills the places around some shards and their dependencies */
#include "analysis/whatif/next_failures.h"

#include "analysis/can/network_steps.h"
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

/* ---- the sweep ---- */

/* Lists the watched shards, and all others of a service that stops with any of its shards. */
static void list_followed_shards(const struct model *m, const watched_shards *watched,
                                 watched_shards *ret)
{
	const struct service *sv = m->services;

	VEC_EACH(shard, watched) {
		while (*shard >= sv->first_shard + sv->nshards)
			sv++;
		if (!sv->vital_shards)
			vec_push(ret, *shard);
		else if (!ret->len || ret->at[ret->len - 1] < *shard)
			for (uint32_t i = 0; i < sv->nshards; i++)
				vec_push(ret, sv->first_shard + i);
	}
}

static struct sweep sweep_on_copy(const struct state *s, const watched_shards *followed)
{
	struct state *copy = state_clone(s);

	state_follow_shards(copy, followed->at, followed->len);
	return sweep_begin(copy);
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
	list_followed_shards(m, watched, &f->followed);
	f->sweep = sweep_on_copy(now, &f->followed);
	f->then = f->sweep.state;
	list_places_that_matter(f, levels);
}

void next_failures_end(struct next_failures *f)
{
	state_free(f->sweep.state);
	state_free(f->other.state);
	free_all(f->changed.at, f->followed.at, f->is_watched, f->places.at);
	*f = (struct next_failures){.now = NULL};
}

bool next_failures_advance(struct next_failures *f)
{
	size_t n;

	if (f->ntried == f->places.len)
		return false;
	f->place = f->places.at[f->ntried++];
	const uint32_t *affected = state_affected(sweep_fail(&f->sweep, &f->place, 1), &n);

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
	return 1 + naffected + sweep_evaluated(&f->sweep);
}

const struct state *next_failures_repeat_in(struct next_failures *f, const struct state *other)
{
	if (!f->other.state)
		f->other = sweep_on_copy(other, &f->followed);
	return sweep_fail(&f->other, &f->place, 1);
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
