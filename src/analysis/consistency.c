/* consistency - checks the placement classes of an analysis by a second, slow computation */
#include "analysis/analysis_p.h"

/* Returns whether replicas share the domains that the placement class says. */
static bool domains_match(const struct model *m, const struct placement_class *f, uint32_t shard)
{
	const domain_id *places = shard_places(m, shard);

	for (unsigned level = 1; level <= m->nlevels; level++)
		for (uint16_t i = 0; i < f->n; i++) {
			domain_id domain = domain_at_level(m, places[i], level);
			uint16_t first = 0;

			while (domain_at_level(m, places[first], level) != domain)
				first++;
			if (placement_class_first_in_domain(f, level, i) !=
			    (domain == NO_DOMAIN ? IN_NO_DOMAIN : first))
				return false;
		}
	return true;
}

/*
 * Returns whether the placement class has all shared domains with a replica of the shard, and the
 * right replicas for each.
 */
static bool shared_domains_match(const struct analysis *a, const struct placement_class *f,
                                 uint32_t shard)
{
	const struct model *m = a->model;
	const domain_id *places = shard_places(m, shard);
	CLEANUP(free_pointer) place_id *shared = placement_class_shared_places(a, shard);
	uint32_t cells = 0;
	bool agrees = true;

	for (uint32_t c = 0; c < f->nshared; c++)
		for (uint16_t i = 0; i < f->n; i++) {
			bool covered = f->coverage[(size_t)c * f->n + i];

			agrees &= covered == place_covers_all_leaves(m, shared[c], places[i]);
			cells += covered;
		}
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		for (uint16_t i = 0; !place_is_network(m, p) && i < f->n; i++)
			cells -= place_covers_all_leaves(m, p, places[i]);
	return agrees && !cells;
}

static const char *check_shard(struct analysis *a, uint32_t service, uint32_t shard)
{
	const struct placement_class *f = &a->classes.at[a->of_shard[shard]];

	if (f->service != service || f->n != shard_size(a->model, shard))
		return "a group has the placement class of another service, or of other replicas";
	if (f->start !=
	    (a->start ? state_transition(a->start, shard) : evaluate_healthy(a->engine, shard)))
		return "groups of a placement class start from different transitions";
	if (!domains_match(a->model, f, shard))
		return "replicas share other domains than their placement class says";
	if (!shared_domains_match(a, f, shard))
		return "shared domains take other replicas than the placement class says";
	return NULL;
}

const char *analysis_check(struct analysis *a)
{
	const struct model *m = a->model;
	CLEANUP(free_pointer) uint32_t *counted = xcalloc(a->classes.len + 1, sizeof(*counted));

	for (uint32_t s = 0; s < m->nservices; s++)
		for (uint32_t i = 0; i < m->services[s].nshards; i++) {
			uint32_t shard = m->services[s].first_shard + i;

			if (a->of_shard[shard] >= a->classes.len)
				return "a group has no placement class";
			const char *wrong = check_shard(a, s, shard);
			if (wrong)
				return wrong;
			counted[a->of_shard[shard]]++;
		}
	for (uint32_t i = 0; i < a->classes.len; i++) {
		const struct placement_class *f = &a->classes.at[i];

		if (f->nshards != counted[i])
			return "the groups of a placement class were miscounted";
		if (a->of_shard[f->first_shard] != i || (i && f[-1].first_shard >= f->first_shard))
			return "placement classes are not in the order of their first groups";
		if (f->broken & ~f->limited)
			return "a target is broken that holds in full";
	}
	return NULL;
}
