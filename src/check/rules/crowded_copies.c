/*
 * crowded_copies - reports exported copies that share a domain beside a free one, FL440
 *
 * Nobody wrote an anti-affinity rule for an export, so no other finding would name them.
 */
#include "analysis/spread.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/level_names.h"
#include "model/names.h"
#include "words/phrases.h"

struct crowding { domain_id crowded, free; };

static uint32_t count_copies_in(const struct model *m, uint32_t shard, domain_id d)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += role_info[shard_roles(m, shard)[i]].holds_live_copy &&
		     domain_contains(m, d, shard_places(m, shard)[i]);
	return n;
}

/* Returns a domain with the same parent that has no copy, or NO_DOMAIN. */
static domain_id find_free_sibling(const struct model *m, uint32_t shard, domain_id crowded)
{
	const domain_id parent = m->domains[crowded].parent;

	for (domain_id d = parent + 1; d < m->domains[parent].end; d = m->domains[d].end)
		if (!domain_is_unknown(m, d) && !count_copies_in(m, shard, d))
			return d;
	return NO_DOMAIN;
}

/* A shard may be meant for a single site or, without a leader, to have all copies in each. */
static bool may_be_crowded_at(const struct check *c, const struct placement_class *f, uint8_t level)
{
	const struct domain_load load = spread_fullest_domain(f, level);

	if (load.most < 2)
		return false;
	if (c->sv->sem.has_leader && load.distinct > 1)
		return true;
	return level > level_of_regions(c->m) && level != level_of_system(c->m, "dc");
}

/* Finds the widest such domain. Returns false if there is none. */
static bool find_crowding(const struct check *c, uint32_t shard, struct crowding *ret)
{
	const struct model *m = c->m;

	for (uint8_t level = 1; level < m->nlevels; level++) {
		if (!may_be_crowded_at(c, class_of(c, shard), level))
			continue;
		ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard)) {
			const domain_id d = domain_at_level(m, *place, level);

			if (d == NO_DOMAIN || count_copies_in(m, shard, d) < 2 || domain_is_unknown(m, d))
				continue;
			const domain_id sibling = find_free_sibling(m, shard, d);

			if (sibling != NO_DOMAIN) {
				*ret = (struct crowding){d, sibling};
				return true;
			}
		}
	}
	return false;
}

static bool misses_requirement(const struct check *c, uint32_t class)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		struct survival s;

		analysis_survive(c->a, class, requirement, &s);
		for (size_t target = 0; target < COUNT_OF(s.holds); target++)
			if (requirement->targets[target] && !s.holds[target])
				return true;
	}
	return false;
}

/* An error already names the shards that miss a requirement. */
static bool may_need_note(const struct check *c, uint32_t class)
{
	for (uint8_t level = 1; level < c->m->nlevels; level++)
		if (may_be_crowded_at(c, analysis_placement_class(c->a, class), level))
			return !misses_requirement(c, class);
	return false;
}

static bool is_crowded(const struct check *c, uint32_t shard)
{
	struct crowding found;

	return find_crowding(c, shard, &found);
}

static void describe_crowding(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	struct crowding found = {0};

	find_crowding(c, shard, &found);
	ret->domains = arena_copy(&c->diags->arena, &found.crowded, sizeof(place_id));
	ret->ndomains = 1;
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' has %u copies in {domain %u}", shard,
	              count_copies_in(c->m, shard, found.crowded), found.crowded);
	sb_add_phrase(&ret->why, c->m, "they fail together, and {place %u} has none", found.free);
	sb_add_phrase(&ret->hint, c->m, "save the placement with 'faultline import', and add "
	              "'anti_affinity: {{{level %u}: even}'; 'faultline suggest' then lists the moves",
	              c->m->domains[found.crowded].level);
	share_note(ret, count_copies_in(c->m, shard, found.crowded));
	identify(c, ret, ID_CROWDED_COPIES, shard);
}

/* A plain list of members has one shard with the name of its service. */
static bool lists_copies_of_shards(const struct check *c)
{
	const struct service *sv = c->sv;

	if (!sv->nshards || sv->sem.min_fragments != 1 || sv->sem.copies.n)
		return false;
	return sv->nshards > 1 || c->m->shards[sv->first_shard].name != sv->name;
}

void evaluate_crowded_copies(const struct check *c)
{
	if (c->m->is_imported && !c->sv->nspread && lists_copies_of_shards(c))
		report_finding(c, &(struct finding){"FL440", c->sv->pos, may_need_note, is_crowded,
		                                    .describe = describe_crowding});
}
