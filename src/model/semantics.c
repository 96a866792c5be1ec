/* semantics - looks up the replication semantics of a shard, and the levels that they count by */
#include <string.h>

#include "base/bisect.h"
#include "model/semantics.h"
#include "model/service.h"

/* ---- levels ---- */

static void mark_levels(const struct expr *e, bool *used)
{
	ARRAY_EACH(term, e->terms, e->nterms) {
		if (term->scope != SCOPE_WHOLE)
			used[term->level] = true;
		if (term->site_level)
			used[term->site_level] = true;
	}
}

static void mark_quorums(const struct quorums *q, bool *used)
{
	mark_levels(&q->write, used);
	mark_levels(&q->read, used);
	if (q->ack_rule == ACK_EXPR)
		mark_levels(&q->ack, used);
}

static void mark_semantics(const struct semantics *sem, bool *used)
{
	mark_quorums(&sem->quorums, used);
	if (sem->has_fallback)
		mark_quorums(&sem->fallback, used);
	if (sem->copies.within)
		used[sem->copies.within] = true;
	for (uint8_t i = 0; i < sem->copies.nlimits; i++)
		used[sem->copies.limits[i].level] = true;
}

void service_levels(const struct service *sv, bool ret_used[MAX_LEVELS + 1])
{
	memset(ret_used, 0, (MAX_LEVELS + 1) * sizeof(*ret_used));
	mark_semantics(&sv->sem, ret_used);
	for (uint32_t i = 0; i < sv->nby_roles; i++)
		mark_semantics(&sv->by_roles[i].sem, ret_used);
}

static uint8_t deepest_local_level(const struct expr *e, uint8_t level)
{
	for (uint32_t i = 0; i < e->nterms; i++)
		if (e->terms[i].scope == SCOPE_LOCAL && e->terms[i].level > level)
			level = e->terms[i].level;
	return level;
}

static uint8_t local_level_of(const struct quorums *q, enum target t)
{
	if (t != TARGET_WRITES)
		return t == TARGET_READS ? deepest_local_level(&q->read, 0) : 0;
	uint8_t level = deepest_local_level(&q->write, 0);
	return q->ack_rule == ACK_EXPR ? deepest_local_level(&q->ack, level) : level;
}

uint8_t semantics_local_quorum_level(const struct semantics *sem, enum target t)
{
	return local_level_of(&sem->quorums, t);
}

uint8_t semantics_local_fallback_level(const struct semantics *sem, enum target t)
{
	return sem->has_fallback ? local_level_of(&sem->fallback, t) : 0;
}

/* ---- semantics by roles ---- */

const struct semantics *semantics_of_roles(const struct service *sv, uint32_t roles)
{
	size_t i = bisect_first_from(sv->by_roles, sv->nby_roles, sizeof(*sv->by_roles), roles);

	return i < sv->nby_roles && sv->by_roles[i].roles == roles ? &sv->by_roles[i].sem : &sv->sem;
}

bool semantics_elect_leader(const struct semantics *sem)
{
	return sem->has_leader && semantics_need_majority(sem);
}

bool semantics_need_majority(const struct semantics *sem)
{
	const struct expr *write = &sem->quorums.write;

	for (uint32_t i = 0; i < write->nterms; i++)
		if (write->terms[i].count == COUNT_MAJORITY)
			return true;
	return false;
}
