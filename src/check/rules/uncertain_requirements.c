/* uncertain_requirements - reports requirements that need an unknown to come out well, FL430 */
#include <string.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "base/messages.h"
#include "base/table.h"
#include "check/check_p.h"
#include "output/words/phrases.h"
#include "output/words/unknown_words.h"

/* Returns the unknowns that leave a requirement open together, or the only one. Don't free it. */
static unknown_list unknowns_behind(struct uncertain_requirement *r)
{
	if (r->ntogether)
		return (unknown_list){.at = r->together, .len = r->ntogether};
	return (unknown_list){.at = &r->unknown, .len = 1};
}

/* Returns what the service may do, as in "may stop", in the arena of the findings. */
static const char *possible_harm(const struct check *c, const struct uncertain_requirement *r)
{
	const bool is_loss = r->target == TARGET_DATA;

	if (r->kind == UNCERTAIN_GAP || r->unknown->has_unknown_effect)
		return "do worse than simulated";
	if (r->only_strands_clients)
		return "fail some requests";
	if (r->kind == UNCERTAIN_TARGET || r->time == DURATION_NONE)
		return is_loss ? "lose data" : "stop";
	return TEXT(&c->diags->arena, sb_add_phrase, c->m,
	            is_loss ? "lose {exact %jd} of writes" : "pause {about %jd}", r->time);
}

/* Returns the note that earlier versions had for an unknown, which baselines may still list. */
static struct former_note note_replaced_by(const struct check *c, const struct unknown *u)
{
	if (u->service == NO_SERVICE)
		return (struct former_note){0};
	const char *name = str_text(c->m->strings, c->m->services[u->service].name);

	if (unknown_row(u)->changes == CHANGES_COPIES)
		return (struct former_note){"FL428", .service = name};
	if (strstr(u->id, UNKNOWN_STATED "failover"))
		return (struct former_note){
			"FL423", .message = arena_printf(&c->diags->arena, MSG_MANUAL_WITHOUT_STANDBY, name)};
	return (struct former_note){0};
}

/* Says what is unknown, one line each, what happens if it turns out badly, and what to do. */
static void explain_doubt(const struct check *c, struct uncertain_requirement *r,
                          struct finding_text *w)
{
	const unknown_list unknowns = unknowns_behind(r);
	CLEANUP(sb_release) struct strbuf interpretation = {0};

	add_unknown_of_service(&w->why, c, r->unknown);
	add_hint_to_settle(&w->hint, c->m, r->unknown);
	sb_add_interpretation(&interpretation, c->m, r->unknown, NULL);
	ARRAY_EACH(u, unknowns.at + 1, unknowns.len - 1) {
		vec_push(&w->causes, TEXT(&c->diags->arena, add_unknown_of_service, c, *u));
		sb_add(&w->alternative, w->alternative.len ? "; or " : "");
		add_hint_to_settle(&w->alternative, c->m, *u);
		sb_add(&interpretation, " and ");
		sb_add_interpretation(&interpretation, c->m, *u, NULL);
	}
	sb_add_phrase(&w->further_why, c->m, "if %s, {name %u} can %s", sb_text(&interpretation),
	              c->sv->name, possible_harm(c, r));
}

/* Returns the IDs of the unknowns behind a doubt, joined by '+', in the arena of the findings. */
static const char *join_ids(const struct check *c, const struct uncertain_requirement *r)
{
	const char *ids = r->unknown->id;

	for (uint32_t i = 1; i < r->ntogether; i++)
		ids = arena_printf(&c->diags->arena, "%s+%s", ids, r->together[i]->id);
	return ids;
}

static void report_requirement(const struct check *c, struct uncertain_requirement *r)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = r->requirement->text};
	struct src_pos pos = r->requirement->pos;

	if (r->kind == UNCERTAIN_TIME) {
		w.requirement = r->target == TARGET_DATA ? "rpo" : "rto";
		pos = r->target == TARGET_DATA ? c->sv->rpo.pos : c->sv->rto.pos;
	}
	sb_add_phrase(&w.message, c->m, r->kind == UNCERTAIN_TIME ?
	              "can't tell whether '{name %u}' meets its '%s'" :
	              "can't tell whether '{name %u}' survives '{text %s}'", c->sv->name, w.requirement);
	explain_doubt(c, r, &w);
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, w.requirement, join_ids(c, r));
	report_text(c, "FL430", pos, NULL, &w)->former = note_replaced_by(c, r->unknown);
}

/* The times of a service are unknown for a failure that it may not survive. */
static void suspect_results(const struct check *c, const struct uncertain_requirement *r)
{
	const bool is_loss = r->target == TARGET_DATA;
	const uint32_t cause = r->unknown->service;
	const char *harm = possible_harm(c, r);

	if (cause != NO_SERVICE && cause != c->service && !c->m->services[cause].implied)
		harm = TEXT(&c->diags->arena, sb_add_phrase, c->m, "%s, because of {service %u}", harm, cause);
	if (r->kind != UNCERTAIN_TIME)
		set_result(c, survive_item(c, r->requirement), REQUIREMENT_UNCERTAIN, "may %s", harm);
	if (c->sv->rpo.set && (is_loss || r->kind == UNCERTAIN_GAP))
		set_result(c, time_item(c, true), REQUIREMENT_UNCERTAIN, "may %s", harm);
	if (c->sv->rto.set && !is_loss)
		set_result(c, time_item(c, false), REQUIREMENT_UNCERTAIN, "may %s", harm);
	if (r->kind == UNCERTAIN_TIME)
		set_result_of_limits(c, r->requirement, REQUIREMENT_UNCERTAIN,
		                     arena_printf(&c->diags->arena, "may %s", harm));
}

/*
 * Records an unknown, and returns whether it is new. One fix settles all unknowns with an ID, but
 * each managed service has its own zones.
 */
static bool add_reported(const struct check *c, const struct unknown *u, struct table *reported)
{
	const uint64_t hash = hash_text(unknown_place(u)->is_zonal ? u->service : NO_SERVICE, u->id);

	TABLE_EACH(at, reported, hash)
		if (!strcmp(c->m->unknowns[table_value(reported, at)].id, u->id))
			return false;
	table_add(reported, hash, (uint32_t)(u - c->m->unknowns));
	return true;
}

/* Reports a requirement if no finding has named one of its unknowns yet. */
static void report_once(const struct check *c, struct uncertain_requirement *r,
                        struct table *reported)
{
	const unknown_list unknowns = unknowns_behind(r);
	bool is_new = false;

	VEC_EACH(u, &unknowns)
		is_new |= add_reported(c, *u, reported);
	if (is_new)
		report_requirement(c, r);
}

/* Returns whether FL422 or FL439 reports the doubt. */
static bool has_own_finding(const struct check *c, struct uncertain_requirement *r)
{
	const unknown_list unknowns = unknowns_behind(r);

	VEC_EACH(u, &unknowns)
		if (unknown_row(*u)->changes == CHANGES_LOCATIONS)
			return has_location_finding(c, r->requirement);
	return r->unknown->is_namesake && unknowns.len == 1;
}

static bool has_requirement(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nsurvive)
			return true;
	return false;
}

static void report_unseen_shards(const struct check *c, const struct unknown *u)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add(&w.message, "can't tell whether all shards meet the requirements");
	sb_add_unknown(&w.why, c->m, u);
	add_hint_to_settle(&w.hint, c->m, u);
	identify(c, &w, ID_UNSEEN_SHARDS, u->id);
	report_text(c, "FL430", u->pos, NULL, &w);
}

/* Returns whether reading the exports has already given a warning about the unknown. */
static bool has_warning_from_exports(const struct check *c, const struct unknown *u)
{
	DIAG_EACH(d, c->diags)
		if (d->severity == SEVERITY_WARNING && d->unknown && !strcmp(d->unknown, u->id))
			return true;
	return false;
}

static void doubt_unseen_shards(const struct check *c, const struct unknown *u)
{
	const bool only_limits_drains = u->pods.restarts || u->pods.spare;
	const bool lacks_warning = u->is_of_exports && !only_limits_drains &&
	                           !has_warning_from_exports(c, u);
	struct check of = *c;

	if (!u->is_of_exports || lacks_warning)
		report_unseen_shards(c, u);
	if (!c->results || only_limits_drains)
		return;
	vec_push(&c->results->unseen, u);
	c->results->reports_unseen_of_exports |= lacks_warning;
	if (u->service == NO_SERVICE)
		return;
	select_service(&of, u->service);
	suspect_survival(&of, "its shards aren't all known");
}

static void doubt_requirement(const struct check *c, struct uncertain_requirement *r,
                              struct table *reported)
{
	const unknown_list unknowns = unknowns_behind(r);
	struct check of = *c;

	select_service(&of, r->service);
	suspect_results(&of, r);
	ARRAY_EACH(u, unknowns.at, c->results ? unknowns.len : 0)
		vec_push(&c->results->doubted, *u);
	if (!has_own_finding(&of, r))
		report_once(&of, r, reported);
}

/* An unknown that decides alone is reported for itself, before any set that has it. */
static int compare_doubts(const void *a, const void *b)
{
	const struct uncertain_requirement *x = a, *y = b;

	return order_by(ORDER(x->ntogether > 0, y->ntogether > 0), ORDER(x->kind, y->kind));
}

void evaluate_uncertain_requirements(const struct check *c)
{
	CLEANUP(vec_release) uncertain_requirements found = {0};
	CLEANUP(table_release) struct table reported = {0};

	uncertain_requirements_find(c->a, c->must_survive, &found);
	vec_sort(&found, compare_doubts);
	VEC_EACH(r, &found)
		doubt_requirement(c, r, &reported);
}

void evaluate_unseen_shards(const struct check *c)
{
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns)
		if (unknown_row(u)->changes == CHANGES_SHARDS && unknown_is_open(u) &&
		    has_requirement(c->m))
			doubt_unseen_shards(c, u);
}
