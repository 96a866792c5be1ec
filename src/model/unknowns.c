/* unknowns - looks up, adds and settles the unknowns of a model */
#include "model/unknowns.h"

#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/glob.h"
#include "model/assumed_setting.h"
#include "model/model.h"
#include "model/names.h"
#include "model/service.h"
#include "model/topology.h"

const char *const interpretation_names[INTERPRETATIONS] = {
	[INTERPRET_NONE] = "none",         [INTERPRET_STATE] = "state",
	[INTERPRET_MORE] = "more",         [INTERPRET_LOCATION] = "location",
	[INTERPRET_VALUE] = "value",       [INTERPRET_SERVICE] = "service",
	[INTERPRET_MANUAL] = "manual",     [INTERPRET_COPIES] = "copies",
	[INTERPRET_SPREAD] = "spread",     [INTERPRET_STATED] = "stated",
	[INTERPRET_BUDGET] = "budget",     [INTERPRET_EVICTION] = "eviction",
	[INTERPRET_LEADER] = "leader",     [INTERPRET_PLACE] = "place",
	[INTERPRET_CLIENTS] = "clients",   [INTERPRET_LOCAL] = "local",
	[INTERPRET_METADATA] = "metadata", [INTERPRET_VITAL] = "vital",
	[INTERPRET_SHARDS] = "shards",     [INTERPRET_RESTART] = "restart",
	[INTERPRET_UNDONE] = "undone",     [INTERPRET_LEVELS] = "levels",
	[INTERPRET_PLAN] = "plan",         [INTERPRET_APART] = "apart",
	[INTERPRET_CUT_OFF] = "cut-off",
};

const struct unknown *unknowns_first_from(const struct model *m, uint32_t service)
{
	uint32_t low = 0, high = m->nunknowns;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (m->unknowns[middle].service < service)
			low = middle + 1;
		else
			high = middle;
	}
	return m->unknowns + low;
}

bool model_assume(struct model *m, const char *pattern)
{
	bool found = false;

	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (!strcmp(u->id, pattern) || glob_matches(pattern, u->id)) {
			u->is_assumed = true;
			found = true;
		}
	return found;
}

bool service_has_unknown_leader(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (u->interpretation == INTERPRET_LEADER && !u->is_assumed)
			return true;
	return false;
}

struct changed_semantics service_changeable_semantics(const struct service *sv)
{
	return (struct changed_semantics){sv->sem, sv->formulas, sv->by_roles, sv->nby_roles,
	                                  sv->repair};
}

const struct unknown *service_namesake(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
	if (u->is_namesake && !u->is_assumed)
		return u;
	return NULL;
}

void service_use_semantics(struct service *sv, const struct changed_semantics *otherwise)
{
	sv->sem = otherwise->sem;
	sv->formulas = otherwise->formulas;
	sv->by_roles = otherwise->by_roles;
	sv->nby_roles = otherwise->nby_roles;
	sv->repair = otherwise->repair;
}

const struct assumed_setting *service_setting_that_limits_reads(const struct model *m,
                                                                uint32_t service)
{
	const struct semantics *sem = &m->services[service].sem;

	if (sem->frozen != FROZEN_LEADER || sem->quorums.read.terms->count != COUNT_NUMBER)
		return NULL;
	UNKNOWNS_EACH(u, m, service)
	if (u->setting && u->setting->limits_reads && u->setting->pos.line && u->setting->effect)
		return u->setting;
	return NULL;
}

/* A file has no other mark for it than the ID, and PostgreSQL's is a released one. */
bool unknown_has_machine_around(const struct model *m, const struct unknown *u, domain_id d)
{
	for (; d != ROOT && u->nmachines; d = m->domains[d].parent)
		if (bsearch(&d, u->machines, u->nmachines, sizeof(d), bisect_compare))
			return true;
	return false;
}

domain_id unknown_area(const struct model *m, const struct unknown *u, domain_id machine)
{
	domain_id above = m->domains[machine].parent;

	while (above != ROOT && m->domains[above].level >= u->level)
		above = m->domains[above].parent;
	return domain_known_around(m, above);
}

bool unknown_can_be_in(const struct model *m, const struct unknown *u, domain_id machine,
                       place_id p)
{
	uint32_t n;
	const domain_id *domains = place_domains(m, &p, &n);

	if (place_covers(m, p, machine))
		return false;
	if (u->level == LEVEL_SHARED)
		return p >= m->ndomains;
	const domain_id area = unknown_area(m, u, machine);

	if (u->is_skipped_level && (!place_is_hidden(m, p) || domain_written_parent(m, p) != area))
		return false;
	if (p >= m->ndomains && m->shared[p - m->ndomains].apart)
		return false;
	ARRAY_EACH(d, domains, n)
		if (m->domains[*d].level == u->level && domain_contains(m, area, *d))
			return true;
	return false;
}

const struct unknown *service_unknown_machines(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
	if (u->interpretation == INTERPRET_PLACE && !u->level && unknown_is_open(u))
		return u;
	return NULL;
}

bool unknown_is_split_brain(const struct unknown *u)
{
	return u->interpretation == INTERPRET_MORE && u->is_listed && u->text &&
	       (!strcmp(u->id, "postgres-primaries") || strstr(u->id, "-split-brain"));
}

const struct unknown *model_find_saved_plan(const struct model *m)
{
	UNKNOWNS_EACH(u, m, NO_SERVICE)
		if (u->interpretation == INTERPRET_PLAN && unknown_is_open(u))
			return u;
	return NULL;
}

const struct unknown *model_find_split_brain(const struct model *m)
{
	UNKNOWNS_EACH(u, m, NO_SERVICE)
	{
		if (unknown_is_open(u) && unknown_is_split_brain(u))
			return u;
	}
	return NULL;
}

const struct unknown *model_find_guessed_levels(const struct model *m)
{
	UNKNOWNS_EACH(u, m, NO_SERVICE)
	if (u->interpretation == INTERPRET_LEVELS && !u->is_assumed)
		return u;
	return NULL;
}

bool service_may_be_cut_off(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service_owner(m, service))
		if (u->interpretation == INTERPRET_CUT_OFF)
			return u->is_assumed;
	return false;
}

const struct unknown *first_missing_need(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (u->interpretation == INTERPRET_SERVICE && !u->is_of_exports)
			return u;
	return NULL;
}
