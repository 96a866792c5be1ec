/* replica_levels - finds the domain of a replica that is written by levels: {zone: a, rack: r1} */
#include <string.h>

#include "base/messages.h"
#include "loader/references_p.h"
#include "loader/sections/service_keys_p.h"
#include "model/names.h"
#include "model/topology.h"

static bool is_domain_named(const struct model *m, domain_id d, const char *name)
{
	return d != NO_DOMAIN && !strcmp(place_name(m, d), name);
}

/* `names` has a name for some of the levels, of which `level` is the narrowest. */
static bool fits_levels(const struct model *m, domain_id d, const struct scalar *names,
                        unsigned level)
{
	if (d >= m->ndomains || place_written(m, domain_at_level(m, d, level)) != d)
		return false;
	for (unsigned i = 1; i <= level; i++)
		if (names[i].text && !is_domain_named(m, domain_at_level(m, d, i), names[i].text))
			return false;
	return true;
}

/*
 * Returns whether a domain would fit if it were at that narrower level. The topology is then read
 * again with the stated level, and the replica must fit what comes out.
 */
static bool fits_if_lowered(const struct loader *l, domain_id d, const struct scalar *names,
                            unsigned level)
{
	const struct model *m = l->builder.model;

	if (l->reviewed || d >= m->ndomains || m->domains[d].level >= level)
		return false;
	for (unsigned i = 1; i < level; i++)
		if (names[i].text && (i >= m->domains[d].level ||
		                      !is_domain_named(m, domain_at_level(m, d, i), names[i].text)))
			return false;
	return true;
}

static void report_other_place(struct loader *l, struct scalar name, place_id found)
{
	struct diag *d = error_at(l, UNKNOWN_DOMAIN, name.pos, MSG_REPLICA_ELSEWHERE,
	                          shown(l, name.text));

	add_hint(l, d, "the topology has it as %s %s", place_level_name(l->builder.model, found),
	         shown(l, place_path(l->builder.model, found, &l->arena)));
}

void add_replica_by_levels(struct loader *l, const struct scalar names[MAX_LEVELS + 1])
{
	enum { MAX_CANDIDATES = 256 };
	const struct model *m = l->builder.model;
	place_id candidates[MAX_CANDIDATES], found = NO_PLACE;
	unsigned level = MAX_LEVELS;
	size_t n = 0, fitting = 0;

	while (!names[level].text)
		level--;
	const struct scalar name = names[level];

	if (place_resolve(m, name.text, strlen(name.text), candidates, candidates, MAX_CANDIDATES,
	                  &n) == RESOLVE_OK)
		n = 1;
	ARRAY_EACH(d, candidates, n <= MAX_CANDIDATES ? n : 0)
		if (fits_levels(m, *d, names, level)) {
			found = *d;
			fitting++;
		}
	if (n == 1 && !fitting && fits_if_lowered(l, *candidates, names, level)) {
		found = *candidates;
		fitting = 1;
	}
	if (fitting == 1 && m->domains[found].level != level)
		vec_push(&l->stated_levels, (struct stated_level){found, (uint8_t)level});
	if (fitting == 1)
		vec_push(&l->places, found);
	else if (n == 1)
		report_other_place(l, name, *candidates);
	else
		find_place(l, name.text, strlen(name.text), name.pos); /* which reports it */
}
