/* product_limits - checks for placements that the product of a service can't have, FL437 */
#include "base/messages.h"
#include "check/check_p.h"
#include "model/level_names.h"
#include "words/phrases.h"

static bool has_too_many_voters(const struct check *c, uint32_t class)
{
	return count_voters(analysis_placement_class(c->a, class)) > offers_of(c->sv)->most_voters;
}

static void describe_too_many_voters(const struct check *c, uint32_t shard,
                                     struct finding_text *ret)
{
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' has more voters than {text %s} allows", shard,
	              c->sv->sem.system);
	sb_addf(&ret->why, "it has %u, and the limit is %u", count_voters(class_of(c, shard)),
	        offers_of(c->sv)->most_voters);
	sb_add(&ret->hint, "write each replica's actual role, such as 'role: learner'");
	identify(c, ret, ID_BEYOND_PRODUCT, shard, "voters");
}

static bool has_voters_in_two_regions(const struct check *c, uint32_t class)
{
	const struct placement_class *f = analysis_placement_class(c->a, class);
	const unsigned level = level_of_regions(c->m);
	uint16_t home = IN_NO_DOMAIN;

	for (uint16_t i = 0; i < f->n; i++) {
		if (!role_info[f->roles[i]].votes)
			continue;
		if (home != IN_NO_DOMAIN && placement_class_first_in_domain(f, level, i) != home)
			return true;
		home = placement_class_first_in_domain(f, level, i);
	}
	return false;
}

static void describe_two_regions(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' has voters in two regions", shard);
	sb_add_phrase(&ret->why, NULL, "{text %s} keeps them in one, so the results are too good",
	              c->sv->sem.system);
	sb_add(&ret->hint, c->sv->default_roles.outside ?
	                       "remove 'role' from the replica in the other region" :
	                       "describe each region as a service of its own");
	identify(c, ret, ID_BEYOND_PRODUCT, shard, "regions");
}

void evaluate_product_limits(const struct check *c)
{
	const struct offers *offers = offers_of(c->sv);

	if (offers->most_voters)
		report_finding(c, &(struct finding){CODE_BEYOND_PRODUCT, c->sv->pos, has_too_many_voters,
		                                    .describe = describe_too_many_voters});
	if (offers->is_in_one_region && level_of_regions(c->m))
		report_finding(c,
		               &(struct finding){CODE_BEYOND_PRODUCT, c->sv->pos, has_voters_in_two_regions,
		                                 .describe = describe_two_regions});
}
