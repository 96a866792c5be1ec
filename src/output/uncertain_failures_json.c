/* uncertain_failures_json - the failures whose result depends on an unknown, as JSON */
#include "output/unknowns_json_p.h"

void json_uncertain_failures(struct json *j, const struct uncertain_failures *found)
{
	if (!found->all.len && !found->is_incomplete)
		return;
	json_add(j, "in_doubt: {complete: !%d, failures: [", !found->is_incomplete);
	VEC_EACH(failure, &found->all) {
		json_add(j, "{doubt: %s, domains: [", failure->unknown->id);
		ARRAY_EACH(place, failure->domains, failure->size)
			json_add(j, "place %u", *place);
		json_add(j, "]}");
	}
	json_add(j, "]}");
}
