/* unknowns - makes one list of the doubts that files, exports and systems raise */
#include "loader/unknowns_p.h"

#include <string.h>

#include "base/bisect.h"
#include "base/messages.h"
#include "loader/loader_p.h"
#include "model/names.h"

/* ---- stated doubts ---- */

static const char *copy_text(struct arena *arena, const char *text)
{
	return text ? arena_strdup(arena, text) : NULL;
}

/* Adds machines to a doubt, and sorts them. Each is there once, unless pods are counted. */
static void add_machines(struct arena *arena, struct doubt *d, const domain_id *more, uint32_t n)
{
	CLEANUP(vec_release) domain_list all = {0};
	size_t kept = 0;

	ARRAY_EACH(machine, d->machines, d->nmachines)
		vec_push(&all, *machine);
	ARRAY_EACH(machine, more, n)
		vec_push(&all, *machine);
	vec_sort(&all, by_number);
	for (size_t i = 0; i < all.len; i++)
		if (!kept || d->spare || all.at[i] != all.at[kept - 1])
			all.at[kept++] = all.at[i];
	if (kept == d->nmachines)
		return;
	d->machines = arena_copy(arena, all.at, kept * sizeof(*all.at));
	d->nmachines = (uint32_t)kept;
}

static uint64_t hash_stated(const struct stated_doubt *s)
{
	return hash_text(hash_text(s->doubt.reading, s->doubt.id), s->service);
}

static bool is_same_doubt(const struct stated_doubt *a, const struct stated_doubt *b)
{
	return a->doubt.reading == b->doubt.reading && !strcmp(a->doubt.id, b->doubt.id) &&
	       !strcmp(a->service ? a->service : "", b->service ? b->service : "");
}

/* Returns false if the loader doesn't have the doubt yet. */
static bool extend_known_doubt(struct loader *l, const struct stated_doubt *again)
{
	TABLE_EACH(at, &l->stated_doubt_index, hash_stated(again)) {
		struct stated_doubt *known = &l->stated_doubts.at[table_value(&l->stated_doubt_index, at)];

		if (!is_same_doubt(known, again))
			continue;
		known->is_repeated = true;
		if (known->doubt.spare) /* its pods would be counted twice */
			return true;
		if (known->doubt.nmachines && again->doubt.nmachines)
			add_machines(&l->builder.model->arena, &known->doubt, again->doubt.machines,
			             again->doubt.nmachines);
		else
			known->doubt.nmachines = 0;
		return true;
	}
	return false;
}

/* Only questions about maintenance look at budgets, evictions and leaders. */
static bool changes_outcomes(enum doubt_reading reading)
{
	return reading != READING_NONE && reading != READING_BUDGET && reading != READING_EVICTION &&
	       reading != READING_LEADER;
}

/* In the file format, the key "kubernetes-NAME.NAMESPACE" says which workload a doubt is about. */
static const char *read_workload(const struct doubt *d)
{
	static const char prefix[] = "kubernetes-", budget[] = "kubernetes-budget-";

	if (strncmp(d->id, prefix, strlen(prefix)) != 0 || !strchr(d->id, '.'))
		return NULL;
	const bool may_be_budget = !strncmp(d->id, budget, strlen(budget)) && !d->restarts;

	if (d->reading == READING_EVICTION || (d->reading == READING_MORE && !may_be_budget))
		return d->id + strlen(prefix);
	return NULL;
}

void add_stated_doubt(struct loader *l, const struct stated_doubt *stated)
{
	struct arena *arena = &l->builder.model->arena;
	const struct doubt *from = &stated->doubt;
	struct stated_doubt own = *stated;

	if (extend_known_doubt(l, stated))
		return;
	own.doubt = (struct doubt){
		.id = copy_text(arena, from->id), .text = copy_text(arena, from->text),
		.assumes = copy_text(arena, from->assumes),
		.run = copy_text(arena, from->run), .fix = copy_text(arena, from->fix),
		.reading = from->reading, .spare = from->spare, .is_movable = from->is_movable,
		.restarts = copy_text(arena, from->restarts),
		.workload = copy_text(arena, read_workload(from)),
		.is_plausible = changes_outcomes(from->reading),
		.is_listed = from->text != NULL,
		.is_of_exports = !stated->is_written || l->source->is_imported,
		.service = NO_SERVICE, .level = from->level, .need.service = NO_SERVICE, .pos = from->pos,
	};
	add_machines(arena, &own.doubt, from->machines, from->nmachines);
	own.service = copy_text(&l->arena, stated->service);
	struct other_value *values = arena_alloc(&l->arena, own.notherwise * sizeof(*values));
	for (uint32_t i = 0; i < own.notherwise; i++)
		values[i] = (struct other_value){copy_text(&l->arena, stated->otherwise[i].key),
		                                 copy_text(&l->arena, stated->otherwise[i].value)};
	own.otherwise = values;
	table_add(&l->stated_doubt_index, hash_stated(&own), (uint32_t)l->stated_doubts.len);
	vec_push(&l->stated_doubts, own);
}

void withdraw_exported_doubt(struct loader *l, const char *id)
{
	VEC_EACH(stated, &l->stated_doubts)
		stated->is_withdrawn |= !stated->is_written && !strcmp(stated->doubt.id, id);
}

/* ---- all doubts ---- */

/* A state or a location is always that of certain machines: without a list, of all. */
static void use_all_machines(struct model *m, struct doubt *d)
{
	CLEANUP(vec_release) domain_list all = {0};

	for (domain_id machine = 1; machine < m->ndomains; machine++)
		if (!has_children(m, machine))
			vec_push(&all, machine);
	add_machines(&m->arena, d, all.at, (uint32_t)all.len);
}

/* Those with another value are in the list already, because their service has resolved it. */
static void list_stated(struct loader *l, const struct stated_doubt *stated)
{
	struct doubt d = stated->doubt;
	uint32_t service = stated->service ? find_loaded_service(l, stated->service) : NO_SERVICE;

	if (stated->service && service == NO_SERVICE && !is_at(l, EVENT_STOP))
		error_at(l, UNKNOWN_WORD, stated->service_pos, MSG_DOUBT_UNKNOWN_SERVICE,
		         shown(l, stated->service));
	if (d.restarts && find_loaded_service(l, d.restarts) == NO_SERVICE && !is_at(l, EVENT_STOP))
		error_at(l, UNKNOWN_WORD, d.pos, MSG_DOUBT_UNKNOWN_SERVICE, shown(l, d.restarts));
	if (d.reading == READING_VALUE)
		return;
	if (d.reading == READING_NONE || d.reading == READING_LEADER)
		d.service = service;
	if ((d.reading == READING_STATE || d.reading == READING_LOCATION) && !d.nmachines)
		use_all_machines(l->builder.model, &d);
	vec_push(&l->doubts, d);
}

/* Machines below a domain called `unknown` can be in any other domain of its level. */
static void list_unknown_location(struct loader *l, domain_id unknown)
{
	struct model *m = l->builder.model;
	const char *level = m->levels[m->domains[unknown].level - 1];
	domain_id first = unknown;

	while (has_children(m, first))
		first++;
	bool has_one = m->domains[unknown].end == first + 1;
	struct doubt d = {
		.id = arena_printf(&m->arena, "unknown-%s", level),
		.text = arena_printf(&m->arena, "the %s of %s%s is unknown", level, place_name(m, first),
		                     has_one ? "" : " and other machines"),
		.fix = "add their locations to the topology, or import them with --topology",
		.reading = READING_LOCATION, .is_plausible = true, .service = NO_SERVICE,
		.level = m->domains[unknown].level, .need.service = NO_SERVICE,
		.pos = m->domains[unknown].pos,
	};
	add_machines(&m->arena, &d, &unknown, 1);
	vec_push(&l->doubts, d);
}

/* Settings come after the other doubts of their service, because they matter least. */
static int by_service(const void *a, const void *b)
{
	const struct doubt *x = a, *y = b;

	return order_by(ORDER(x->service, y->service), ORDER(x->setting != NULL, y->setting != NULL));
}

void collect_doubts(struct loader *l)
{
	struct model *m = l->builder.model;

	VEC_EACH(stated, &l->stated_doubts)
		if (!stated->is_withdrawn || stated->is_repeated)
			list_stated(l, stated);
	for (domain_id d = 1; d < m->ndomains && !l->errors.count; d++)
		if (has_children(m, d) && is_unknown_domain(m, d))
			list_unknown_location(l, d);
	vec_sort(&l->doubts, by_service);
	m->ndoubts = (uint32_t)l->doubts.len;
	m->doubts = ARENA_COPY(&m->arena, &l->doubts);
}
