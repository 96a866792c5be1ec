/*
 * absent_members - finds what keeps a cluster from being settled: members that are down or behind
 */
#include "analysis/can/maintenance_p.h"

#include "analysis/unknowns/unknown_lists.h"

/* Marks the replicas that a `stop` is about, or removes the marks for a `heal`. */
static void mark_replicas(const struct model *m, const struct action *a, bool *stopped)
{
	uint32_t first = 0, end = m->nshards;

	if (a->verb == VERB_STOP) {
		const struct service *s = &m->services[a->service];

		first = a->shard == NO_SHARD ? s->first_shard : a->shard;
		end = a->shard == NO_SHARD ? s->first_shard + s->nshards : a->shard + 1;
	}
	for (uint32_t i = m->first_replica[first]; i < m->first_replica[end]; i++)
		if (a->place == NO_PLACE || place_covers(m, a->place, m->replicas[i]))
			stopped[i] = a->verb == VERB_STOP;
}

bool *maintenance_find_stopped_replicas(const struct state *s, size_t nsteps)
{
	const struct model *m = engine_model(state_engine(s));
	bool *stopped = xcalloc(m->nreplicas + 1ul, sizeof(*stopped));
	bool any = false;

	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(a, state_step_at(s, i)->actions, state_step_at(s, i)->nactions) {
			const bool stops = a->verb == VERB_STOP && i < nsteps;

			any |= stops;
			if (stops || (any && a->verb == VERB_HEAL))
				mark_replicas(m, a, stopped);
		}
	for (uint32_t i = 0; i < m->nreplicas && any; i++)
		stopped[i] &= !state_gone(s, m->replicas[i]);
	return stopped;
}

static void list_behind(const struct maintenance *x, struct absent_members *ret)
{
	const struct model *m = x->m;
	CLEANUP(free_pointer) bool *stopped = maintenance_find_stopped_replicas(x->q->start, SIZE_MAX);
	CLEANUP(free_pointer) bool *is_listed = xcalloc(m->ndomains, sizeof(*is_listed));

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = m->first_replica[shard]; i < m->first_replica[shard + 1]; i++) {
			if (!stopped[i] || is_listed[m->replicas[i]])
				continue;
			is_listed[m->replicas[i]] = true;
			vec_push(&ret->behind,
			         (struct lagging_member){m->replicas[i], model_service_of(m, shard)});
		}
}

void find_absent_members(const struct maintenance *x, struct absent_members *ret)
{
	CLEANUP(vec_release) unknown_list open = {0};

	for (place_id p = 1; p < x->m->ndomains + x->m->nshared; p++)
		if (state_mark(x->settled, p) != MARK_NONE)
			vec_push(&ret->down, p);
	list_behind(x, ret);
	unknowns_list_open(x->m, &open);
	VEC_KEEP(d, &open, unknown_row(*d)->changes == CHANGES_STATES);
	unknowns_list_first_of_each_id(&open, &ret->unknown);
}
