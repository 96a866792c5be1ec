/*
 * local_quorums - ties the instances of a service to the local quorum of its dependency
 *
 * With LOCAL_QUORUM, a client only uses its own datacenter, whether or not its need has `in`.
 */
#include "loader/inference/inference_p.h"

#include <string.h>

#include "loader/system/system_p.h"

/* Returns [services], to be freed: those whose instances are needed in their own domain. */
static bool *find_locally_needed(const struct loader *l)
{
	bool *is_needed = xcalloc(l->services.len + 1, sizeof(*is_needed));

	VEC_EACH(s, &l->services)
		ARRAY_EACH(need, s->needs, s->nneeds)
			is_needed[need->service] |= need->level != 0;
	return is_needed;
}

/*
 * Returns the need for a local quorum that `need` implies, with level 0 if there is none. An
 * instance stops when it can't read. For those who need it nearby, it must be able to write, too.
 */
static struct need implied_by(const struct loader *l, const struct need *need, bool must_write)
{
	const struct service *needed = &l->services.at[need->service];
	const uint8_t of_writes = semantics_local_quorum_level(&needed->sem, TARGET_WRITES);
	struct need implied = {
		.service = need->service,
		.mode = NEED_DOWN,
		.all = need->all,
		.level = semantics_local_quorum_level(&needed->sem, TARGET_READS),
		.pos = need->pos,
		.origin = NEED_FOR_LOCAL_QUORUM,
	};

	if (need->mode != NEED_PASS && need->mode != NEED_DOWN)
		return (struct need){0};
	if (must_write && need->mode == NEED_PASS && of_writes) {
		implied.mode = NEED_PASS;
		implied.level = of_writes;
	}
	implied.advised = implied.mode;
	/* the quorum of an only datacenter takes the whole service with it anyway */
	if (implied.level && !service_spans_level(&l->builder, needed, implied.level))
		implied.level = 0;
	return implied;
}

/* Returns whether an instance elsewhere may not be enough: it is a standby, or several must run. */
static bool counts_its_writers(const struct loader *l, const struct service *s)
{
	if (s->sem.min_fragments || !s->nshards)
		return false;
	const struct listed_members listed = listed_members_of(&l->builder, s->first_shard);

	ARRAY_EACH(term, s->sem.quorums.write.terms, s->sem.quorums.write.nterms)
		if (term_votes(term, listed.n) > 1)
			return true;
	return memchr(listed.roles, ROLE_STANDBY, listed.n);
}

static void add_implied_needs(struct loader *l, struct service *s, bool must_write)
{
	CLEANUP(vec_release) VEC(struct need) all = {0};

	ARRAY_EACH(need, s->needs, s->nneeds)
		vec_push(&all, *need);
	ARRAY_EACH(need, s->needs, service_count_distinct_needs(s)) {
		const struct need implied = implied_by(l, need, must_write);

		if (implied.level)
			vec_push(&all, implied);
	}
	if (all.len == s->nneeds)
		return;
	s->needs = ARENA_COPY(&l->builder.model->arena, &all);
	s->nneeds = (uint32_t)all.len;
}

void tie_instances_to_local_quorums(struct loader *l)
{
	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	CLEANUP(free_pointer) bool *is_needed_locally = find_locally_needed(l);

	for (uint32_t service = 0; service < l->services.len; service++)
		add_implied_needs(
			l, &l->services.at[service],
			is_needed_locally[service] || counts_its_writers(l, &l->services.at[service]));
}
