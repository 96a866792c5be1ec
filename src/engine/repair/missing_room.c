/*
 * missing_room - finds failures whose data the other machines can't hold: see
 * engine/repair/repair.h
 */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/sort.h"
#include "engine/repair/repair_p.h"
#include "engine/sweep.h"

struct full_domain { domain_id d; double used; uint32_t replicas; };

static int by_use(const void *a, const void *b)
{
	const struct full_domain *x = a, *y = b;

	if (x->used != y->used)
		return x->used > y->used ? -1 : 1;
	return x->d < y->d ? -1 : x->d > y->d;
}

typedef VEC(struct full_domain) full_list;

/* Lists the domains of a level, the ones with the most data first. */
static void list_domains(const struct repair_work *w, unsigned level, full_list *ret)
{
	const struct domain *domains = w->m->domains;

	for (domain_id d = 1; d < w->m->ndomains; d++) {
		struct full_domain f = {d, 0, 0};

		for (domain_id i = d; i < domains[d].end; i++) {
			f.used += w->used[i];
			f.replicas += w->replicas_on[i];
		}
		if (domains[d].level == level && is_up(w->s, d))
			vec_push(ret, f);
	}
	sort_stable(ret->at, ret->len, sizeof(*ret->at), by_use);
}

/* Adds up what has no room, and keeps the result for services for which it is the worst so far. */
static void keep_worst(const struct repair_work *w, domain_id d, struct missing_room *ret)
{
	struct missing_room now = {.domain = NO_DOMAIN};
	uint32_t service = NO_SERVICE, last = NO_SHARD;

	for (size_t i = 0; i <= w->is->replicas.len; i++) {
		const struct lost_replica *lost = i < w->is->replicas.len ? &w->is->replicas.at[i] : NULL;
		uint32_t of = lost ? model_service_of(w->m, lost->shard) : NO_SERVICE;

		if (of != service) {
			if (now.shards && now.bytes > ret[service].bytes)
				ret[service] = now;
			now = (struct missing_room){.domain = d};
			service = of;
		}
		if (!lost || lost->wait != WAITS_ROOM)
			continue;
		now.shards += lost->shard != last;
		now.bytes += lost->bytes;
		last = lost->shard;
	}
}

/* Takes back what a trial has changed in the work. `used` is from before. */
static void forget_trial(struct repair_work *w, const double *used)
{
	memcpy(w->used, used, w->m->ndomains * sizeof(*used));
	VEC_EACH(lost, &w->is->replicas) {
		if (lost->wait || lost->to == NO_DOMAIN /* its copies are on all other machines */)
			continue;
		w->replicas_on[lost->to]--;
		w->replicas_on[lost->from]++;
	}
	memset(w->owed, 0, w->m->ndomains * sizeof(*w->owed));
	memset(w->received, 0, w->m->ndomains * sizeof(*w->received));
	repairs_release(w->is);
}

/* Tries to repair the shards that the last step of the state has hit. */
static void try_repair(struct repair_work *w)
{
	uint32_t service = NO_SERVICE;
	size_t n;
	const uint32_t *touched = state_touched(w->s, &n);
	uint32_t *shards = xmalloc((n + 1) * sizeof(*shards));

	if (n)
		memcpy(shards, touched, n * sizeof(*shards));
	sort_stable(shards, n, sizeof(*shards), bisect_compare);
	for (size_t i = 0; i < n; i++) {
		member_list members = {0};

		if (model_service_of(w->m, shards[i]) != service) {
			service = model_service_of(w->m, shards[i]);
			begin_repair_of(w, service);
		}
		members_of_shard(w->m, shards[i], &members);
		repair_group(w, shards[i], &members);
		vec_free(&members);
	}
	free(shards);
}

/* Returns how many replicas were lost in the trials, up to `most`. */
static uint32_t try_level(struct repair_work *w, struct state *s, unsigned level, uint32_t most,
                          struct missing_room *ret, uint32_t *ret_untried)
{
	full_list domains = {0};
	uint32_t tried = 0;
	CLEANUP(free_pointer) double *used = xcalloc(w->m->ndomains, sizeof(*used));
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(s);

	memcpy(used, w->used, w->m->ndomains * sizeof(*used));
	list_domains(w, level, &domains);
	size_t i = 0;
	for (; i < domains.len && (!i || (uint64_t)tried + domains.at[i].replicas <= most); i++) {
		tried += domains.at[i].replicas;
		sweep_fail(&sweep, &(place_id){domains.at[i].d}, 1);
		w->is = remember_repairs(s);
		try_repair(w);
		keep_worst(w, domains.at[i].d, ret);
		forget_trial(w, used);
	}
	*ret_untried = (uint32_t)(domains.len - i);
	vec_free(&domains);
	return tried < most ? tried : most;
}

struct missing_room *repair_find_missing_room(struct state *s, const bool levels[], uint32_t most,
                                              uint32_t ret_untried[])
{
	size_t nservices = s->model->nservices, n = (s->model->nlevels + 1) * nservices;
	struct missing_room *found = xcalloc(n + 1, sizeof(*found));
	struct repair_work w;

	for (size_t i = 0; i < n; i++)
		found[i].domain = NO_DOMAIN;
	memset(ret_untried, 0, (s->model->nlevels + 1) * sizeof(*ret_untried));
	begin_repair_work(&w, s);
	repairs_release(w.is);
	/* each level leaves half of the work to the wider ones */
	for (unsigned level = s->model->nlevels; w.capacity && level > 0; level--)
		if (levels[level])
			most -= try_level(&w, s, level, level > 1 ? most / 2 : most, found + level * nservices,
			                  &ret_untried[level]);
	end_repair_work(&w);
	return found;
}
