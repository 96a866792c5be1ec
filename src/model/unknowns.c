/* unknowns - looks up, adds and settles the doubts of a model */
#include "model/unknowns.h"

#include <string.h>

#include "base/glob.h"
#include "model/model.h"

const char *const reading_names[READINGS] = {
	[READING_NONE] = "none",         [READING_STATE] = "state",   [READING_MORE] = "more",
	[READING_LOCATION] = "location", [READING_VALUE] = "value",   [READING_SERVICE] = "service",
	[READING_MANUAL] = "manual",     [READING_COPIES] = "copies", [READING_SPREAD] = "spread",
	[READING_STATED] = "stated",     [READING_BUDGET] = "budget", [READING_EVICTION] = "eviction",
	[READING_LEADER] = "leader",     [READING_PLACE] = "place",   [READING_CLIENTS] = "clients",
};

const struct doubt *first_doubt_from(const struct model *m, uint32_t service)
{
	uint32_t low = 0, high = m->ndoubts;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (m->doubts[middle].service < service)
			low = middle + 1;
		else
			high = middle;
	}
	return m->doubts + low;
}

bool model_assume(struct model *m, const char *pattern)
{
	bool found = false;

	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (!strcmp(d->id, pattern) || glob_matches(pattern, d->id)) {
			d->is_assumed = true;
			found = true;
		}
	return found;
}

bool is_leader_unknown(const struct model *m, uint32_t service)
{
	DOUBTS_EACH(d, m, service)
		if (d->reading == READING_LEADER && !d->is_assumed)
			return true;
	return false;
}
