/* known_findings - decides which findings are new, and which are worse than they were */
#include "diff/known_findings.h"

/* A later round only gets the findings that earlier ones have left. */
static const struct matching_round {
	enum finding_match match;
	bool needs_same_requirement;
} matching_rounds[] = {
	{FINDING_ACCEPTED, true},
	{FINDING_WORSE, true},
	{FINDING_ACCEPTED, false},
	{FINDING_WORSE, false},
};

void known_findings_add(struct known_findings *known, struct compared_finding finding)
{
	table_add(&known->index, finding.key, (uint32_t)known->all.len);
	vec_push(&known->all, finding);
}

static bool can_pair(const struct compared_finding *old, const struct compared_finding *now,
                     const struct matching_round *round)
{
	if (old->match != FINDING_UNMATCHED)
		return false;
	if (round->needs_same_requirement &&
	    hash_text(0, old->requirement) != hash_text(0, now->requirement))
		return false;
	return round->match == FINDING_WORSE ||
	       (now->severity <= old->severity && !extent_is_worse(now->extent, old->extent));
}

/* Takes the mildest one that fits, because another finding may need the others. */
static void pair_finding(struct known_findings *known, struct compared_finding *now,
                         const struct matching_round *round)
{
	struct compared_finding *best = NULL;

	TABLE_EACH(at, &known->index, now->key) {
		struct compared_finding *old = &known->all.at[table_value(&known->index, at)];

		if (!can_pair(old, now, round))
			continue;
		if (!best ||
		    (old->severity <= best->severity && !extent_is_worse(old->extent, best->extent)))
			best = old;
	}
	if (!best)
		return;
	now->match = best->match = round->match;
	now->partner = (uint32_t)(best - known->all.at);
}

void known_findings_match(struct known_findings *known, compared_findings *current)
{
	ARRAY_EACH(round, matching_rounds, COUNT_OF(matching_rounds))
		VEC_EACH(now, current)
			if (now->key && now->match == FINDING_UNMATCHED)
				pair_finding(known, now, round);
}

void known_findings_release(struct known_findings *known)
{
	vec_free(&known->all);
	table_release(&known->index);
}
