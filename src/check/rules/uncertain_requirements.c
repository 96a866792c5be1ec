/* uncertain_requirements - reports requirements that need an unknown to come out well, FL430 */
#include <string.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "base/messages.h"
#include "base/table.h"
#include "check/check_p.h"
#include "words/phrases.h"
#include "words/unknown_words.h"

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
	if (unknown_value(r->unknown)->is_default_time)
		return is_loss ? "lose more than allowed" : "stay down too long";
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
	if (unknown_is_default_copies(u))
		return (struct former_note){"FL429", .service = name, .pos = u->pos};
	if (strstr(u->id, "-authenticator"))
		return (struct former_note){"FL423", name, "authenticator", u->pos};
	if (strstr(u->id, UNKNOWN_STATED "failover"))
		return (struct former_note){
			"FL423", .message = arena_printf(&c->diags->arena, MSG_MANUAL_WITHOUT_STANDBY, name)};
	return (struct former_note){0};
}

/* On more machines than copies, their number also raises the question of how they are spread. */
static const struct unknown *unknown_with_whole_fix(const struct check *c, const struct unknown *u)
{
	const struct unknown *usual = unknown_is_default_copies(u) ?
	                                  service_unknown_copies(c->m, u->service) :
	                                  NULL;

	return usual ? usual : u;
}

/* Says what is unknown, one line each, what happens if it turns out badly, and what to do. */
static void explain_doubt(const struct check *c, struct uncertain_requirement *r,
                          struct finding_text *w)
{
	const unknown_list unknowns = unknowns_behind(r);
	CLEANUP(sb_release) struct strbuf interpretation = {0};

	add_unknown_of_service(&w->why, c, r->unknown);
	add_hint_to_settle(&w->hint, c->m, unknown_with_whole_fix(c, r->unknown));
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
	struct diag *d = report_text(c, "FL430", pos, NULL, &w);

	d->former = note_replaced_by(c, r->unknown);
	if (unknown_is_default_copies(r->unknown)) /* which no move settles, unlike other doubts */
		d->unknown = r->unknown->id;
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

/* The unknowns that findings have named, each with the service of its finding. */
struct reported_unknowns {
	struct table index;
	VEC(struct reported_unknown {
		const char *id;
		uint32_t service;
	})
	all;
};

/* Returns whether a key of its own service settles an unknown, and so none of another service. */
static bool is_settled_for_each_service(const struct unknown *u)
{
	const enum interpretation_change changes = unknown_row(u)->changes;

	return unknown_place(u)->is_zonal ||
	       (!u->is_listed && (changes == CHANGES_SEMANTICS || changes == CHANGES_COPIES));
}

/* Records an unknown for the current service unless one fix settles it and a known one. */
static struct reported_unknown add_reported(const struct check *c, const struct unknown *u,
                                            struct reported_unknowns *reported)
{
	const char *id = unknown_counts_copies(u) || unknown_is_default_copies(u) ? "copies" : u->id;
	const uint64_t hash = hash_text(is_settled_for_each_service(u) ? u->service : NO_SERVICE, id);

	TABLE_EACH(at, &reported->index, hash)
		if (!strcmp(reported->all.at[table_value(&reported->index, at)].id, id))
			return reported->all.at[table_value(&reported->index, at)];
	table_add(&reported->index, hash, (uint32_t)reported->all.len);
	vec_push(&reported->all, (struct reported_unknown){id, c->service});
	return reported->all.at[reported->all.len - 1];
}

/*
 * Reports a requirement if no finding has named one of its unknowns yet. Returns the service whose
 * finding covers it.
 */
static uint32_t report_once(const struct check *c, struct uncertain_requirement *r,
                            struct reported_unknowns *reported)
{
	const unknown_list unknowns = unknowns_behind(r);
	const size_t known = reported->all.len;
	uint32_t service = c->service;

	VEC_EACH(u, &unknowns)
		service = add_reported(c, *u, reported).service;
	if (reported->all.len == known)
		return service;
	report_requirement(c, r);
	return c->service;
}

/* Lets the doubts of the current service point to the finding of another one. */
static void refer_to_finding(const struct check *c, uint32_t service)
{
	if (!c->results || service == c->service)
		return;
	for (uint32_t i = c->results->first[c->service]; i < c->results->first[c->service + 1]; i++)
		if (c->results->all.at[i].status == REQUIREMENT_UNCERTAIN)
			c->results->all.at[i].reported_for = service;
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

static void report_unseen_shards(const struct check *c, const struct unknown *u)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add(&w.message, "can't tell whether all shards meet the requirements");
	sb_add_unknown(&w.why, c->m, u);
	add_hint_to_settle(&w.hint, c->m, u);
	identify(c, &w, ID_UNSEEN_SHARDS, u->id);
	report_text(c, "FL430", u->pos, NULL, &w);
}

/* Returns whether exports that are checked without a file have a warning about the unknown. */
static bool has_warning_from_exports(const struct check *c, const struct unknown *u)
{
	DIAG_EACH(d, c->diags)
		if (c->m->is_imported && d->severity == SEVERITY_WARNING && d->unknown &&
		    !strcmp(d->unknown, u->id))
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
                              struct reported_unknowns *reported)
{
	const unknown_list unknowns = unknowns_behind(r);
	struct check of = *c;

	select_service(&of, r->service);
	suspect_results(&of, r);
	ARRAY_EACH(u, unknowns.at, c->results ? unknowns.len : 0)
		vec_push(&c->results->doubted, *u);
	if (!has_own_finding(&of, r))
		refer_to_finding(&of, report_once(&of, r, reported));
}

/*
 * An unknown that decides alone is reported for itself, before any set that has it. A product's
 * default number of copies comes late, because the fix for the usual number settles it, too.
 */
static int compare_doubts(const void *a, const void *b)
{
	const struct uncertain_requirement *x = a, *y = b;

	const int by_default = ORDER(unknown_is_default_copies(x->unknown),
	                             unknown_is_default_copies(y->unknown));

	return order_by(ORDER(x->ntogether > 0, y->ntogether > 0),
	                order_by(by_default, ORDER(x->kind, y->kind)));
}

void evaluate_uncertain_requirements(const struct check *c)
{
	CLEANUP(vec_release) uncertain_requirements found = {0};
	struct reported_unknowns reported = {.all = {0}};

	uncertain_requirements_find(c->a, c->must_survive, &found);
	vec_sort(&found, compare_doubts);
	VEC_EACH(r, &found)
		doubt_requirement(c, r, &reported);
	free_all(reported.index.slots, reported.all.at);
}

void evaluate_unseen_shards(const struct check *c)
{
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns)
		if (unknown_row(u)->changes == CHANGES_SHARDS && unknown_is_open(u) &&
		    model_requires_survival(c->m) && unseen_shards_may_miss(c->m, u))
			doubt_unseen_shards(c, u);
}
