/* unknowns - makes one list of the unknowns that files, exports and systems raise */
#include "loader/unknowns_p.h"

#include <string.h>

#include "base/bisect.h"
#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/plan_marks.h"
#include "loader/references_p.h"

/* ---- stated unknowns ---- */

/* Adds machines to an unknown, and sorts them. Each is there once, unless pods are counted. */
static void add_machines(struct arena *arena, struct unknown *u, const domain_id *more, uint32_t n)
{
	CLEANUP(vec_release) domain_list all = {0};
	size_t kept = 0;

	vec_append(&all, u->machines, u->nmachines);
	vec_append(&all, more, n);
	vec_sort(&all, bisect_compare);
	for (size_t i = 0; i < all.len; i++)
		if (!kept || unknown_pods(u)->spare || all.at[i] != all.at[kept - 1])
			all.at[kept++] = all.at[i];
	if (kept == u->nmachines)
		return;
	u->machines = arena_copy(arena, all.at, kept * sizeof(*all.at));
	u->nmachines = (uint32_t)kept;
}

static uint64_t hash_stated(const struct stated_unknown *s)
{
	return hash_text(hash_text(s->unknown.interpretation, s->unknown.id), s->service);
}

static bool is_same_unknown(const struct stated_unknown *a, const struct stated_unknown *b)
{
	return unknowns_are_alike(&a->unknown, &b->unknown) &&
	       !strcmp(a->service ? a->service : "", b->service ? b->service : "");
}

/* Returns false if the loader doesn't have the unknown yet. */
static bool extend_known_unknown(struct loader *l, const struct stated_unknown *again)
{
	TABLE_EACH(at, &l->stated_unknown_index, hash_stated(again)) {
		struct stated_unknown *known =
			&l->stated_unknowns.at[table_value(&l->stated_unknown_index, at)];

		if (!is_same_unknown(known, again))
			continue;
		known->is_repeated = true;
		if (unknown_pods(&known->unknown)->is_of_from)
			known->unknown.pods.is_of_from = again->unknown.pods.is_of_from;
		if (unknown_pods(&known->unknown)->spare) /* its pods would be counted twice */
			return true;
		if (known->unknown.nmachines && again->unknown.nmachines)
			add_machines(&l->builder.model->arena, &known->unknown, again->unknown.machines,
			             again->unknown.nmachines);
		else
			known->unknown.nmachines = 0;
		return true;
	}
	return false;
}

static bool changes_outcomes(const struct unknown *u)
{
	return unknown_row(u)->changes != CHANGES_NOTHING &&
	       unknown_row(u)->changes != CHANGES_MAINTENANCE;
}

/*
 * In the file format, the key "kubernetes-NAME.NAMESPACE" says which workload an unknown is about.
 */
static const char *read_workload(const struct unknown *u)
{
	static const char prefix[] = "kubernetes-", budget[] = "kubernetes-budget-";

	if (strncmp(u->id, prefix, strlen(prefix)) != 0 || !strchr(u->id, '.'))
		return NULL;
	const bool may_be_budget = !strncmp(u->id, budget, strlen(budget)) && !u->pods.restarts;

	if (unknown_guards_workload(u) || (unknown_row(u)->changes == CHANGES_SHARDS && !may_be_budget))
		return u->id + strlen(prefix);
	return NULL;
}

/* Returns a copy with its own texts, and without machines. */
static struct unknown copy_stated(struct arena *arena, const struct unknown *from)
{
	struct unknown u = *from;

	u.id = arena_strdup_or_null(arena, from->id);
	u.text = arena_strdup_or_null(arena, from->text);
	u.assumes = arena_strdup_or_null(arena, from->assumes);
	u.run = arena_strdup_or_null(arena, from->run);
	u.fix = arena_strdup_or_null(arena, from->fix);
	u.group = arena_strdup_or_null(arena, from->group);
	u.is_plausible = changes_outcomes(from);
	u.is_listed = from->text != NULL;
	u.service = NO_SERVICE;
	u.nmachines = 0;
	u.machines = NULL;
	if (unknown_row(from)->details == DETAILS_PODS) {
		u.pods.restarts = arena_strdup_or_null(arena, from->pods.restarts);
		u.pods.workload = arena_strdup_or_null(arena, read_workload(from));
	}
	return u;
}

void add_stated_unknown(struct loader *l, const struct stated_unknown *stated)
{
	struct arena *arena = &l->builder.model->arena;
	const struct unknown *from = &stated->unknown;
	struct stated_unknown own = *stated;

	if (extend_known_unknown(l, stated))
		return;
	own.unknown = copy_stated(arena, from);
	own.unknown.is_of_exports = !stated->is_written || l->source->is_imported;
	add_machines(arena, &own.unknown, from->machines, from->nmachines);
	own.service = arena_strdup_or_null(&l->arena, stated->service);
	struct other_value *values = arena_alloc(&l->arena, own.notherwise * sizeof(*values));
	for (uint32_t i = 0; i < own.notherwise; i++)
		values[i] = (struct other_value){
			arena_strdup_or_null(&l->arena, stated->otherwise[i].key),
			arena_strdup_or_null(&l->arena, stated->otherwise[i].value)};
	own.otherwise = values;
	table_add(&l->stated_unknown_index, hash_stated(&own), (uint32_t)l->stated_unknowns.len);
	vec_push(&l->stated_unknowns, own);
}

void withdraw_exported_unknown(struct loader *l, const char *id)
{
	VEC_EACH(stated, &l->stated_unknowns)
		stated->is_withdrawn |= !stated->is_written && !strcmp(stated->unknown.id, id);
}

/* ---- all unknowns ---- */

/* A state or a location is always that of certain machines: without a list, of all. */
static void use_all_machines(struct model *m, struct unknown *u)
{
	CLEANUP(vec_release) domain_list all = {0};

	for (domain_id machine = 1; machine < m->ndomains; machine++)
		if (!domain_has_children(m, machine))
			vec_push(&all, machine);
	add_machines(&m->arena, u, all.at, (uint32_t)all.len);
}

/* Those with another value are in the list already, because their service has resolved it. */
static void list_stated(struct loader *l, const struct stated_unknown *stated)
{
	struct unknown d = stated->unknown;
	const enum interpretation_change changes = unknown_row(&d)->changes;
	const char *restarts = unknown_pods(&d)->restarts;
	uint32_t service = stated->service ? find_loaded_service(l, stated->service) : NO_SERVICE;

	if (stated->service && service == NO_SERVICE && !is_at(l, EVENT_STOP))
		error_at(l, UNKNOWN_WORD, stated->service_pos, MSG_DOUBT_UNKNOWN_SERVICE,
		         shown(l, stated->service));
	if (restarts && find_loaded_service(l, restarts) == NO_SERVICE && !is_at(l, EVENT_STOP))
		error_at(l, UNKNOWN_WORD, d.pos, MSG_DOUBT_UNKNOWN_SERVICE, shown(l, restarts));
	if (changes == CHANGES_SEMANTICS)
		return;
	if (changes == CHANGES_NOTHING || unknown_is_about_leader(&d))
		d.service = service;
	if ((changes == CHANGES_STATES || changes == CHANGES_LOCATIONS) && !d.nmachines)
		use_all_machines(l->builder.model, &d);
	vec_push(&l->unknowns, d);
}

/* Settings come after the other unknowns of their service, because they matter least. */
static int by_service(const void *a, const void *b)
{
	const struct unknown *x = a, *y = b;

	return order_by(ORDER(x->service, y->service),
	                ORDER(unknown_value(x)->setting != NULL, unknown_value(y)->setting != NULL));
}

/* A plan also vacates machines that no service lists anymore, so the doubt is about all. */
static void suspect_saved_plan(struct loader *l)
{
	struct model *m = l->builder.model;
	const struct plan_marks marks = plan_marks_find(l->source, m);

	if (!marks.n)
		return;
	const char *file = source_file(l->source, marks.next.file)->name;
	const char *text = arena_printf(
		&m->arena, "the file shows a plan, not the cluster: %u %s still marked '# planned:'",
		marks.n, marks.n == 1 ? "step is" : "steps are");
	const char *fix = arena_printf(
		&m->arena,
		"delete the comment at %s:%u when that step is done, or revert the edit if it is canceled",
		file, marks.next.line);

	vec_push(&l->unknowns, (struct unknown){.id = "planned",
	                                        .text = text,
	                                        .worse = "the cluster hasn't changed yet",
	                                        .fix = fix,
	                                        .interpretation = INTERPRET_PLAN,
	                                        .is_plausible = true,
	                                        .service = NO_SERVICE,
	                                        .pos = marks.next});
}

void collect_unknowns(struct loader *l)
{
	struct model *m = l->builder.model;

	VEC_EACH(stated, &l->stated_unknowns)
		if (!stated->is_withdrawn || stated->is_repeated)
			list_stated(l, stated);
	VEC_EACH(service, &l->partial_services)
		if (*service < m->nservices)
			m->services[*service].may_lack_shards = true;
	suspect_saved_plan(l);
	vec_sort(&l->unknowns, by_service);
	m->nunknowns = (uint32_t)l->unknowns.len;
	m->unknowns = ARENA_COPY(&m->arena, &l->unknowns);
}
