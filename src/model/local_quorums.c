/* local_quorums - ties the instances of a service to the local quorum of its dependency */
#include "model/local_quorums.h"

#include <string.h>

#include "base/mem.h"
#include "model/model.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

bool level_span_add(struct level_span *span, const struct model *m, const domain_id *places,
                    const uint8_t *roles, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		const domain_id d = domain_at_level(m, places[i], span->level);

		if (d == NO_DOMAIN || roles[i] == ROLE_BACKUP)
			continue;
		if (span->first != NO_DOMAIN && d != span->first)
			return true;
		span->first = d;
	}
	return false;
}

static bool spans_level(const struct model *m, const struct service *sv, unsigned level)
{
	struct level_span span = {level, NO_DOMAIN};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (level_span_add(&span, m, shard_places(m, shard), shard_roles(m, shard),
		                   shard_size(m, shard)))
			return true;
	return false;
}

/* Returns [services], to be freed: those whose instances are needed in their own domain. */
static bool *find_locally_needed(const struct model *m)
{
	bool *is_needed = xcalloc(m->nservices + 1ul, sizeof(*is_needed));

	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			is_needed[need->service] |= need->level && need->origin != NEED_FOR_LOCAL_QUORUM;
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
static void imply(const struct model *m, const struct need *need, enum need_mode mode,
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
	if (level && spans_level(m, &m->services[need->service], level) &&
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
static void add_needs_implied_by(const struct model *m, const struct need *need, bool must_write,
                                 need_list *needs)
{
	const struct semantics *sem = &m->services[need->service].sem;
	const struct levels_of_mode usual = {semantics_local_quorum_level(sem, TARGET_WRITES),
	                                     semantics_local_quorum_level(sem, TARGET_READS)};
	const struct levels_of_mode fallback = {semantics_local_fallback_level(sem, TARGET_WRITES),
	                                        semantics_local_fallback_level(sem, TARGET_READS)};
	const struct levels_of_mode modes[] = {usual, fallback};

	if (need->mode != NEED_PASS && need->mode != NEED_DOWN)
		return;
	ARRAY_EACH(mode, modes, COUNT_OF(modes)) {
		const uint8_t of_writes = must_write && need->mode == NEED_PASS ? mode->writes : 0;

		imply(m, need, NEED_PASS, of_writes, needs);
		if (mode->reads != of_writes) /* NEED_PASS includes the reads */
			imply(m, need, NEED_DOWN, mode->reads, needs);
	}
}

/* Returns whether an instance elsewhere may not be enough: it is a standby, or several must run. */
static bool counts_its_writers(const struct model *m, const struct service *sv)
{
	if (sv->sem.min_fragments || !sv->nshards)
		return false;
	const uint32_t n = shard_size(m, sv->first_shard);

	ARRAY_EACH(term, sv->sem.quorums.write.terms, sv->sem.quorums.write.nterms)
		if (term_votes(term, n) > 1)
			return true;
	return memchr(shard_roles(m, sv->first_shard), ROLE_STANDBY, n);
}

static void replace_implied_needs(struct model *m, struct service *sv, bool must_write)
{
	CLEANUP(vec_release) need_list all = {0};

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->origin != NEED_FOR_LOCAL_QUORUM)
			vec_push(&all, *need);
	const size_t nkept = all.len;

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->origin == NEED_LISTED)
			add_needs_implied_by(m, need, must_write, &all);
	if (nkept == sv->nneeds && nkept == all.len)
		return;
	sv->needs = ARENA_COPY(&m->arena, &all);
	sv->nneeds = (uint32_t)all.len;
}

void model_tie_to_local_quorums(struct model *m)
{
	CLEANUP(free_pointer) bool *is_needed_locally = find_locally_needed(m);

	for (uint32_t service = 0; service < m->nservices; service++) {
		struct service *sv = &m->services[service];

		if (sv->nneeds)
			replace_implied_needs(m, sv, is_needed_locally[service] || counts_its_writers(m, sv));
	}
}
