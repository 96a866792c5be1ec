/* result_assumptions - the one list of what the results of `check` assume, for every format */
#include "check/result_assumptions.h"

#include <string.h>

#include "analysis/unknowns/relied_on.h"
#include "analysis/unknowns/answer_basis.h"
#include "base/text.h"
#include "check/check_p.h"
#include "check/result_findings.h"
#include "model/names.h"
#include "words/phrases.h"
#include "words/topology_assumptions.h"

struct assumption_search {
	const struct assuming_check *check;
	const struct model *m;
	const bool *matters;    /* [service] whether a requirement depends on it */
	unknown_list relied_on; /* by the requirements that are met */
	struct arena *arena;
	assumption_list *all;
};

/* ---- unknowns ---- */

static bool has_finding(const struct diag_list *findings, const char *code, const char *service)
{
	DIAG_EACH(d, findings)
		if (d->service && !strcmp(d->code, code) && !strcmp(d->service, service))
			return true;
	return false;
}

/* FL420, FL426 and FL428 report these, and an ignore comment settles the first two. */
static bool has_own_rule(const struct model *m, const struct diag_list *findings,
                         const struct unknown *u)
{
	if (unknown_row(u)->changes == CHANGES_COPIES && !unknown_counts_copies(u))
		return has_finding(findings, "FL428", str_text(m->strings, m->services[u->service].name));
	if (strstr(u->id, UNKNOWN_UNREAD)) /* FL423 */
		return true;
	if (u->is_choice && u->is_plausible) /* FL429 */
		return true;
	return unknown_counts_copies(u) || u == first_missing_need(m, u->service);
}

static bool has_choice(const struct model *m)
{
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (u->is_choice && !u->is_plausible)
			return true;
	return false;
}

/* Replaces the loader's choices in `ret` by those that decide any result, also a missed one. */
static void list_deciding_choices(struct analysis *a, const required_failures *all,
                                  unknown_list *ret)
{
	CLEANUP(vec_release) unknown_list relied_on = {0};

	unknowns_list_relied_on(a, all, &relied_on);
	VEC_KEEP(u, ret, !(*u)->is_choice);
	VEC_EACH(u, &relied_on)
		if ((*u)->is_choice)
			vec_push(ret, *u);
}

static void list_relied_on(const struct requirement_results *r, struct analysis *a,
                           bool counts_any_pause, unknown_list *ret)
{
	const struct model *m = engine_model(analysis_engine(a));
	CLEANUP(vec_release) required_failures met = {0}, all = {0};

	VEC_EACH(result, &r->all) {
		const struct service *sv = &m->services[result->service];
		const struct survive_requirement *stated = failure_of_result(sv, result);

		if (!stated)
			continue;
		const struct required_failure failure = {result->service, stated,
		                                         .counts_pause = counts_any_pause || sv->rto.set};

		vec_push(&all, failure);
		if (result->status <= REQUIREMENT_TRUSTED)
			vec_push(&met, failure);
	}
	unknowns_list_relied_on(a, &met, ret);
	if (met.len < all.len && has_choice(m))
		list_deciding_choices(a, &all, ret);
	unknowns_sort_by_weight(ret);
}

static void assume_unknowns(struct assumption_search *s)
{
	VEC_EACH(u, &s->relied_on)
		if ((*u)->assumes && !has_own_rule(s->m, s->check->findings, *u) &&
		    !result_doubts_unknown(s->check->results, *u))
			vec_push(s->all, assumption_of_unknown(s->m, *u, s->arena));
}

static void assume_client_duties(struct assumption_search *s)
{
	ARRAY_EACH(u, s->m->unknowns, s->m->nunknowns)
		if (unknown_concerns_clients(s->m, NULL, u) && s->matters[u->service])
			vec_push(s->all, assumption_of_unknown(s->m, u, s->arena));
}

/* ---- recoveries by hand ---- */

static bool takes_way(const struct requirement_results *results, uint32_t service,
                      enum way_back way)
{
	return results->ways && (results->ways[service] >> way & 1);
}

uint16_t assumed_parts_of_recoveries(const struct model *m,
                                     const struct requirement_results *results, uint32_t service)
{
	uint16_t parts = 0;

	for (enum way_back way = WAY_ALONE; way <= WAY_RESTORE; way++)
		if (takes_way(results, service, way))
			parts |= assumed_parts_of_way_back(&m->services[service].sem, way);
	return parts;
}

static void assume_recoveries(struct assumption_search *s)
{
	const struct requirement_results *results = s->check->results;
	uint16_t *parts = arena_alloc(s->arena, (s->m->nservices + 1ul) * sizeof(*parts));

	for (uint32_t v = 0; v < s->m->nservices; v++)
		parts[v] = assumed_parts_of_recoveries(s->m, results, v);
	VEC_EACH(u, &results->doubted)
		if (unknown_value(*u)->is_default_time &&
		    (*u)->value.otherwise->sem.restore != s->m->services[(*u)->service].sem.restore)
			parts[(*u)->service] &= (uint16_t) ~(1u << RTO_RESTORE);
	assumptions_add_times(s->m, parts, s->arena, s->all);
	for (uint32_t v = 0; v < s->m->nservices; v++) {
		if (!takes_way(results, v, WAY_RESTORE))
			continue;
		struct stated_assumption a = assumption_about(s->m, v, "room", s->arena);

		a.before = "there is room to restore ";
		vec_push(s->all, a);
	}
}

/* ---- notes ---- */

bool is_implied_by_error(const struct diag_list *all, const struct diag *d)
{
	if (!d->requirement || !d->service || d->severity == SEVERITY_ERROR)
		return false;
	DIAG_EACH(other, all)
		if (other->severity == SEVERITY_ERROR && other->requirement && other->service &&
		    !strcmp(other->requirement, d->requirement) && !strcmp(other->service, d->service))
			return true;
	return false;
}

/* Returns whether a result rests on what a note assumes. */
static bool is_relied_on(const struct assumption_search *s, const struct diag *d, uint32_t service)
{
	if (!model_requires_survival(s->m) || !strcmp(d->code, "FL423"))
		return true;
	if (!text_is_any_of(d->code, "FL420", "FL426"))
		return s->matters[service];
	bool (*is_its_subject)(const struct unknown *) = strcmp(d->code, "FL420") ?
	                                                     unknown_counts_copies :
	                                                     unknown_is_missing_need;

	VEC_EACH(u, &s->relied_on)
		if ((*u)->service == service && is_its_subject(*u))
			return true;
	return false;
}

/* Returns whether a warning doubts the setup that a note would assume. */
static bool is_doubted_instead(const struct assumption_search *s, const struct diag *d)
{
	return text_is_any_of(d->code, "FL420", "FL426", "FL428", "FL429") &&
	       has_finding(s->check->findings, "FL430", d->service);
}

static void assume_notes(struct assumption_search *s)
{
	DIAG_EACH(d, s->check->findings) {
		if (!d->assumption || !d->service)
			continue;
		const uint32_t service = service_named(s->m, d->service, strlen(d->service));

		if (service == NO_SERVICE || !is_relied_on(s, d, service) || is_doubted_instead(s, d) ||
		    is_implied_by_error(s->check->findings, d))
			continue;
		struct stated_assumption a = assumption_about(s->m, service, d->code, s->arena);

		a.after = arena_printf(s->arena, " %s", d->assumption);
		a.fix = d->hint;
		a.finding = d;
		vec_push(s->all, a);
	}
}

/* ---- systems ---- */

static bool is_primary_with_standbys(const struct model *m, const struct service *sv)
{
	uint32_t voters = 0, standbys = 0;

	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard)) {
		voters += *role == ROLE_VOTER;
		standbys += *role == ROLE_STANDBY;
	}
	return voters <= 1 && standbys;
}

static bool has_warning_about_system(const struct assumption_search *s, uint32_t service)
{
	UNKNOWNS_EACH(u, s->m, service)
		if (unknown_gap(u)->verbs && result_doubts_unknown(s->check->results, u))
			return true;
	return service_namesake(s->m, service);
}

static void assume_default_system(struct assumption_search *s, uint32_t service)
{
	const struct service *sv = &s->m->services[service];
	struct stated_assumption a = assumption_about(s->m, service, "system", s->arena);

	if (!sv->without_system || !sv->nshards || has_warning_about_system(s, service))
		return;
	if (is_primary_with_standbys(s->m, sv)) {
		a.before = "for ";
		a.after = ", standbys take over automatically, since 'system' is not set";
	} else {
		a.before = "Raft for ";
		a.after = ", since no 'system' is set; an app needs 'system: stateless'";
	}
	a.fix = "set 'system'";
	vec_push(s->all, a);
}

static void assume_pattern(struct assumption_search *s, uint32_t service)
{
	const struct service *sv = &s->m->services[service];

	if (!sv->product)
		return;
	vec_push(s->all,
	         (struct stated_assumption){
				 "pattern", service, .before = "a pattern fits ", .after = "", .is_minor = true,
				 .name = TEXT(s->arena, sb_add_phrase, s->m, "{text %s} ({text %s})", sv->product,
	                          sv->like ? sv->like : sv->sem.system)});
}

/* ---- all of them ---- */

/* ---- assumptions that change no decision ---- */

/* Returns [nservices]: whether it meets a required failure, or a service that needs it does. */
static bool *find_services_behind_passes(const struct assumption_search *s)
{
	bool *is_behind = arena_alloc(s->arena, s->m->nservices + 1ul);

	VEC_EACH(result, &s->check->results->all)
		if (failure_of_result(&s->m->services[result->service], result))
			is_behind[result->service] |= result->status <= REQUIREMENT_TRUSTED;
	services_mark_dependencies(s->m, is_behind);
	return is_behind;
}

/* Marks the hopeful assumptions about services that miss their requirements anyway. */
static void mark_minor_assumptions(const struct assumption_search *s, size_t first)
{
	const bool *is_behind_pass = find_services_behind_passes(s);

	for (size_t i = first; i < s->all->len && model_requires_survival(s->m); i++) {
		struct stated_assumption *a = &s->all->at[i];
		const bool is_hopeful = a->finding ? !text_is_any_of(a->id, "FL429", "FL423", "FL408") :
		                                     a->unknown && !a->unknown->is_choice;

		a->is_minor |= is_hopeful && !is_behind_pass[a->service];
	}
}

void assumptions_of_results(const struct assuming_check *check, struct arena *arena,
                            assumption_list *ret)
{
	const struct model *m = engine_model(analysis_engine(check->a));
	CLEANUP(free_pointer) bool *matters = services_behind_requirements(m);
	struct assumption_search s = {check, m, matters, .arena = arena, .all = ret};

	list_relied_on(check->results, check->a, check->counts_any_pause, &s.relied_on);
	assumptions_add_topology(m, NULL, arena, ret);
	assume_recoveries(&s);
	const size_t first = ret->len;

	assume_notes(&s);
	assume_client_duties(&s);
	for (uint32_t v = 0; v < model_count_own_services(m); v++) {
		if (!matters[v])
			continue;
		assume_default_system(&s, v);
		assume_pattern(&s, v);
	}
	assume_unknowns(&s);
	mark_minor_assumptions(&s, first);
	vec_free(&s.relied_on);
}
