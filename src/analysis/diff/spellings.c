/* spellings - rewrites the old model where the new one only says the same in other words */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "model/delays.h"
#include "model/objectives.h"

/* ---- the order of standbys ---- */

/* Returns whether a shard has the same members, and only its voters and standbys swap places. */
static bool only_reorders_standbys(const struct diff *d, uint32_t former, uint32_t shard)
{
	const struct model *old = diff_model(d, DIFF_OLD), *now = diff_model(d, DIFF_NEW);
	const uint32_t n = shard_size(now, shard);
	const uint8_t *roles = shard_roles(now, shard);
	uint64_t balance = 0;

	if (shard_size(old, former) != n || memcmp(shard_roles(old, former), roles, n) != 0 ||
	    shard_own_delays(old, former))
		return false;
	for (uint32_t i = 0; i < n; i++) {
		const domain_id was = shard_places(old, former)[i];
		const domain_id is = d->places[DIFF_NEW][shard_places(now, shard)[i]];

		if (was != is && (!i || (roles[i] != ROLE_VOTER && roles[i] != ROLE_STANDBY)))
			return false;
		balance += hash_summand(was) - hash_summand(is);
	}
	return !balance;
}

bool diff_align_standbys(struct model *old, const struct model *now)
{
	struct diff *d = NULL;
	bool has_any = false;

	ARRAY_EACH(sv, now->services, now->nservices) {
		if (sv->sem.failover != FAILOVER_REFILL)
			continue;
		d = d ? d : diff_begin((struct diff_file[]){{.model = old}, {.model = now}});
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			const uint32_t former = d->shards[DIFF_NEW][shard];

			if (former == NO_MATCH || shard_semantics(old, former)->failover != FAILOVER_REFILL ||
			    !only_reorders_standbys(d, former, shard))
				continue;
			has_any = true;
			for (uint32_t i = 0; i < shard_size(now, shard); i++)
				old->replicas[old->first_replica[former] + i] =
					d->places[DIFF_NEW][shard_places(now, shard)[i]];
		}
	}
	diff_free(d);
	return has_any;
}

/* ---- one limit, or one for each failure ---- */

static bool has_same_limit_for_all(const struct service *sv, bool is_rpo)
{
	ARRAY_EACH(failure, sv->survive, sv->nsurvive) {
		const struct time_requirement *own = failure_limit(failure, is_rpo);

		if (!limit_is_stated(own) || own->limit != service_limit(sv, is_rpo)->limit)
			return false;
	}
	return sv->nsurvive > 0;
}

/* Turns a single limit into a mapping, or back, if `now` has it so. Returns whether it did. */
static bool respell_limit(struct service *old, const struct service *now, bool is_rpo)
{
	struct time_requirement *whole = is_rpo ? &old->rpo : &old->rto;
	const bool is_mapping = service_limit(now, is_rpo)->is_by_failure;

	if (whole->is_by_failure == is_mapping || !service_limit(now, is_rpo)->set ||
	    !has_same_limit_for_all(old, is_rpo))
		return false;
	whole->is_by_failure = is_mapping;
	for (uint32_t i = 0; i < old->nsurvive; i++) {
		struct time_requirement *own = is_rpo ? &old->survive[i].rpo : &old->survive[i].rto;

		*own = *whole;
		if (is_mapping) /* the findings about its entries differ in their positions */
			own->pos.col += i;
	}
	return true;
}

static bool has_any_limit_mapping(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (service_has_limits_by_failure(sv))
			return true;
	return false;
}

bool diff_align_limits(struct model *old, const struct model *now)
{
	if (!has_any_limit_mapping(old) && !has_any_limit_mapping(now))
		return false;
	struct diff *d = diff_begin((struct diff_file[]){{.model = old}, {.model = now}});
	bool has_any = false;

	for (uint32_t v = 0; v < now->nservices; v++) {
		const uint32_t former = d->services[DIFF_NEW][v];

		if (former == NO_MATCH)
			continue;
		has_any |= respell_limit(&old->services[former], &now->services[v], true);
		has_any |= respell_limit(&old->services[former], &now->services[v], false);
	}
	diff_free(d);
	return has_any;
}
