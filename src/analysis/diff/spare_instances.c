/*
 * spare_instances - lets a stateless service shrink to what its `survive` asks for
 *
 * Its instances come and go with the load, and it has no data to lose. So it may survive fewer
 * failures at once than before, and so may the services that need it.
 */
#include "analysis/diff/diff_p.h"
#include "analysis/survive/survive.h"

static bool meets_requirement(struct analysis *a, uint32_t service,
                              const struct survive_requirement *requirement)
{
	CLASSES_EACH(i, a, service) {
		struct survival s;

		analysis_survive(a, i, requirement, &s);
		if (s.undecided || !s.holds[TARGET_WRITES] || !s.holds[TARGET_READS])
			return false;
	}
	return requirement->targets[TARGET_WRITES] || requirement->targets[TARGET_READS];
}

static bool may_shrink(const struct diff *d, uint32_t service)
{
	const struct service *now = &diff_model(d, DIFF_NEW)->services[service];
	const struct service *before =
		&diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]];

	if (before->sem.min_fragments || now->sem.min_fragments || now->sem.has_leader)
		return false;
	ARRAY_EACH(requirement, now->survive, now->nsurvive)
		if (!meets_requirement(d->files[DIFF_NEW].analysis, service, requirement))
			return false;
	return now->nsurvive > 0;
}

/* Marks the services that need a marked one, and aren't edited themselves. */
static void mark_dependents(const struct diff *d, bool *has_spare)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	for (bool has_grown = true; has_grown;) {
		has_grown = false;
		for (uint32_t v = 0; v < m->nservices; v++)
			ARRAY_EACH(need, m->services[v].needs, m->services[v].nneeds)
				if (has_spare[need->service] && !has_spare[v] && !d->is_edited[v])
					has_grown = has_spare[v] = true;
	}
}

/* These two return whether a single failure is fatal now that wasn't before. */
static bool fails_with_one_domain(const struct tolerance_change *c)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (c->at[DIFF_NEW][t] <= 0 && c->at[DIFF_NEW][t] < c->at[DIFF_OLD][t])
			return true;
	return false;
}

static bool shard_fails_with_one_domain(const struct diff *d, uint32_t shard)
{
	struct analysis *old = d->files[DIFF_OLD].analysis, *new = d->files[DIFF_NEW].analysis;
	struct tolerance before, now;

	placement_class_tolerance(old, analysis_class_of(old, d->shards[DIFF_NEW][shard]), &before);
	placement_class_tolerance(new, analysis_class_of(new, shard), &now);
	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++) {
		struct tolerance_change c = {.level = level};

		if (diff_compare_at_level(d, &before, &now, &c) && fails_with_one_domain(&c))
			return true;
	}
	return false;
}

void diff_find_spare_tolerance(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *has_spare = xcalloc(m->nservices + 1ul, sizeof(*has_spare));

	for (uint32_t v = 0; v < m->nservices; v++)
		has_spare[v] = d->is_compared[v] && d->is_edited[v] && may_shrink(d, v);
	mark_dependents(d, has_spare);
	VEC_EACH(c, &d->tolerances)
		c->is_spare = has_spare[c->service] && !fails_with_one_domain(c);
	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t i = 0; has_spare[v] && i < m->services[v].nshards; i++) {
			const uint32_t shard = m->services[v].first_shard + i;

			if (d->shard_senses[shard] & DIFF_WORSE && !shard_fails_with_one_domain(d, shard))
				d->shard_senses[shard] &= (uint8_t)~DIFF_WORSE;
		}
}
