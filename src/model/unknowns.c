/* unknowns - looks up, adds and settles the unknowns of a model */
#include "model/unknowns.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/glob.h"
#include "model/alike_names.h"
#include "model/assumed_setting.h"
#include "model/model.h"
#include "model/names.h"
#include "model/service.h"
#include "model/topology.h"

/* ---- the kind of an unknown ---- */

const struct interpretation_row *interpretation_row(enum interpretation kind)
{
	static const struct interpretation_row rows[INTERPRETATIONS] = {
#define INTERPRETATION(id, ...) {__VA_ARGS__},
#include "model/interpretations.inc"
#undef INTERPRETATION
	};

	return &rows[kind];
}

void unknown_set_kind(struct unknown *u, enum interpretation kind)
{
	const size_t details = offsetof(struct unknown, value);

	if (interpretation_row(kind)->details != unknown_row(u)->details)
		memset((char *)u + details, 0, sizeof(*u) - details);
	u->interpretation = kind;
}

const struct unknown_value *unknown_value(const struct unknown *u)
{
	static const struct unknown_value none;

	return unknown_row(u)->details == DETAILS_VALUE ? &u->value : &none;
}

const struct unknown_pods *unknown_pods(const struct unknown *u)
{
	static const struct unknown_pods none;

	return unknown_row(u)->details == DETAILS_PODS ? &u->pods : &none;
}

const struct unknown_gap *unknown_gap(const struct unknown *u)
{
	static const struct unknown_gap none;

	return unknown_row(u)->details == DETAILS_GAP ? &u->gap : &none;
}

const struct suspected_need *unknown_need(const struct unknown *u)
{
	static const struct suspected_need none = {.service = NO_SERVICE};

	return unknown_row(u)->details == DETAILS_NEED ? &u->need : &none;
}

const struct unknown_location *unknown_location(const struct unknown *u)
{
	static const struct unknown_location none;

	return unknown_row(u)->details == DETAILS_LOCATION ? &u->location : &none;
}

const struct unknown_place *unknown_place(const struct unknown *u)
{
	static const struct unknown_place none;

	return unknown_row(u)->details == DETAILS_PLACE ? &u->place : &none;
}

bool unknowns_are_alike(const struct unknown *a, const struct unknown *b)
{
	return a->interpretation == b->interpretation && !strcmp(a->id, b->id);
}

bool unknown_is_missing_need(const struct unknown *u)
{
	return u->interpretation == INTERPRET_SERVICE;
}

bool unknown_is_unwritten_need(const struct unknown *u)
{
	return unknown_is_missing_need(u) && !u->is_of_exports;
}

bool unknown_is_unlisted_quorum(const struct unknown *u)
{
	return unknown_is_missing_need(u) && u->need.members;
}

bool unknown_counts_copies(const struct unknown *u)
{
	return u->interpretation == INTERPRET_COPIES;
}

bool unknown_guesses_zones(const struct unknown *u)
{
	return unknown_place(u)->zone_level && !u->place.is_zonal && unknown_is_open(u);
}

bool unknown_is_unstated(const struct unknown *u)
{
	return u->interpretation == INTERPRET_STATED || u->interpretation == INTERPRET_STATED_NEED ||
	       u->interpretation == INTERPRET_MEMBERS;
}

bool unknown_is_budget(const struct unknown *u)
{
	return u->interpretation == INTERPRET_BUDGET;
}

bool unknown_guards_workload(const struct unknown *u)
{
	return u->interpretation == INTERPRET_EVICTION;
}

bool unknown_is_about_leader(const struct unknown *u)
{
	return u->interpretation == INTERPRET_LEADER;
}

/* ---- machines and services ---- */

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

static const struct unknown *find_unsettled(const struct model *m, uint32_t service,
                                            enum interpretation kind)
{
	UNKNOWNS_EACH(u, m, service)
		if (u->interpretation == kind && !u->is_assumed)
			return u;
	return NULL;
}

const struct unknown *service_unknown_copies(const struct model *m, uint32_t service)
{
	return find_unsettled(m, service, INTERPRET_COPIES);
}

const struct unknown *service_contradicted_spread(const struct model *m, uint32_t service,
                                                  uint8_t level)
{
	const struct unknown *u = find_unsettled(m, service, INTERPRET_SPREAD);

	return u && level <= u->contradicted_level ? u : NULL;
}

bool service_has_unknown_leader(const struct model *m, uint32_t service)
{
	return find_unsettled(m, service, INTERPRET_LEADER);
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
	UNKNOWNS_EACH(u, m, service) {
		const struct assumed_setting *setting = unknown_value(u)->setting;

		if (setting && setting->limits_reads && setting->pos.line && setting->effect)
			return setting;
	}
	return NULL;
}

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

	while (above != ROOT && m->domains[above].level >= u->location.level)
		above = m->domains[above].parent;
	return domain_known_around(m, above);
}

static bool has_alike_domain_in(const struct model *m, const struct unknown *u, domain_id machine,
                                place_id p)
{
	ARRAY_EACH(other, u->machines, u->nmachines)
		if (place_covers(m, p, *other) && domains_may_be_one(m, machine, *other))
			return true;
	return false;
}

bool unknown_can_be_in(const struct model *m, const struct unknown *u, domain_id machine,
                       place_id p)
{
	uint32_t n;
	const domain_id *domains = place_domains(m, &p, &n);

	if (place_covers(m, p, machine))
		return false;
	if (u->location.level == LEVEL_SHARED)
		return p >= m->ndomains;
	if (u->location.has_alike_names)
		return has_alike_domain_in(m, u, machine, p);
	const domain_id area = unknown_area(m, u, machine);

	if (u->location.is_skipped_level &&
	    (!place_is_hidden(m, p) || domain_written_parent(m, p) != area))
		return false;
	if (place_is_network(m, p))
		return false;
	ARRAY_EACH(d, domains, n)
		if (m->domains[*d].level == u->location.level && domain_contains(m, area, *d))
			return true;
	return false;
}

const struct unknown *service_unknown_machines(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (u->interpretation == INTERPRET_PLACE && !u->place.zone_level && unknown_is_open(u))
			return u;
	return NULL;
}

/* A file has no other mark for it than the ID, and PostgreSQL's is a released one. */
bool unknown_is_split_brain(const struct unknown *u)
{
	return u->interpretation == INTERPRET_MORE && u->is_listed && u->text &&
	       (!strcmp(u->id, "postgres-primaries") || strstr(u->id, "-split-brain"));
}

const struct unknown *model_find_saved_plan(const struct model *m)
{
	return find_unsettled(m, NO_SERVICE, INTERPRET_PLAN);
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
	return find_unsettled(m, NO_SERVICE, INTERPRET_LEVELS);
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
		if (unknown_is_unwritten_need(u))
			return u;
	return NULL;
}
