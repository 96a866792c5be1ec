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

typedef VEC(struct need) need_list;

static bool is_implied_already(const need_list *needs, const struct need *implied)
{
	VEC_EACH(other, needs)
		if (other->origin == NEED_FOR_LOCAL_QUORUM && other->service == implied->service &&
		    other->level == implied->level && other->mode == implied->mode)
			return true;
	return false;
}

/* Adds the need for a dependency's local quorum in a level, if that can stop an instance. */
static void imply(const struct loader *l, const struct need *need, enum need_mode mode,
                  uint8_t level, need_list *needs)
{
	const struct need implied = {
		.service = need->service,
		.mode = mode,
		.advised = mode,
		.all = need->all,
		.level = level,
		.pos = need->pos,
		.origin = NEED_FOR_LOCAL_QUORUM,
	};

	/* the quorum of an only datacenter takes the whole service with it anyway */
	if (level && service_spans_level(&l->builder, &l->services.at[need->service], level) &&
	    !is_implied_already(needs, &implied))
		vec_push(needs, implied);
}

/* The levels of a dependency's local quorums in one of its modes, or 0. */
struct levels_of_mode {
	uint8_t writes, reads;
};

/*
 * Adds the needs for local quorums that `need` implies. An instance stops when it can't read. For
 * those who need it nearby, it must be able to write, too.
 */
static void add_needs_implied_by(const struct loader *l, const struct need *need, bool must_write,
                                 need_list *needs)
{
	const struct semantics *sem = &l->services.at[need->service].sem;
	const struct levels_of_mode usual = {semantics_local_quorum_level(sem, TARGET_WRITES),
	                                     semantics_local_quorum_level(sem, TARGET_READS)};
	const struct levels_of_mode fallback = {semantics_local_fallback_level(sem, TARGET_WRITES),
	                                        semantics_local_fallback_level(sem, TARGET_READS)};
	const struct levels_of_mode modes[] = {usual, fallback};

	if (need->mode != NEED_PASS && need->mode != NEED_DOWN)
		return;
	ARRAY_EACH(mode, modes, COUNT_OF(modes)) {
		const uint8_t of_writes = must_write && need->mode == NEED_PASS ? mode->writes : 0;

		imply(l, need, NEED_PASS, of_writes, needs);
		if (mode->reads != of_writes) /* NEED_PASS includes the reads */
			imply(l, need, NEED_DOWN, mode->reads, needs);
	}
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
	CLEANUP(vec_release) need_list all = {0};

	ARRAY_EACH(need, s->needs, s->nneeds)
		vec_push(&all, *need);
	ARRAY_EACH(need, s->needs, service_count_distinct_needs(s))
		add_needs_implied_by(l, need, must_write, &all);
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
