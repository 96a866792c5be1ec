/* joint_trials - finds the unknowns that reach each service, and those that harm it together */
#include "analysis/unknowns/joint_trials_p.h"

#include <string.h>

#include "analysis/unknowns/trials_p.h"
#include "base/work_scale.h"

/* Each test copies the model. The unit is a replica. */
#define MAX_CAUSE_WORK 2000000u
#define WORK_OF_SERVICE 100u

/* ---- subjects ---- */

void subjects_add_services(subject_list *subjects, const struct model *m)
{
	for (uint32_t service = 0; service < m->nservices; service++)
		vec_push(subjects, (struct subject){service, 0});
	vec_push(subjects, (struct subject){NO_SERVICE, 0});
}

bool *subjects_mark_services(const subject_list *subjects, const struct model *m)
{
	bool *has_subject = xcalloc(m->nservices + 1ul, sizeof(*has_subject));

	VEC_EACH(s, subjects)
		has_subject[service_slot(m, s->service)] = true;
	return has_subject;
}

bool unknowns_have_unlisted_subject(const unknown_list *unknowns)
{
	VEC_EACH(u, unknowns)
		if ((*u)->service == NO_SERVICE && unknown_row(*u)->round == ROUND_UNTRIED)
			return true;
	return false;
}

/* Removes some subjects from a list that has them in the same order. */
static void subjects_remove(subject_list *all, const subject_list *some)
{
	size_t kept = 0, removed = 0;

	VEC_EACH(s, all)
		if (removed < some->len && !memcmp(s, &some->at[removed], sizeof(*s)))
			removed++;
		else
			all->at[kept++] = *s;
	all->len = kept;
}

void list_joinable(const unknown_list *all, unknown_list *ret)
{
	const bool has_location = unknowns_have_kind(all, INTERPRET_LOCATION);

	vec_clear(ret);
	VEC_EACH(u, all)
		if (unknown_row(*u)->round != ROUND_UNTRIED ||
		    (has_location && (*u)->nmachines && !unknown_gap(*u)->is_about_disks))
			vec_push(ret, *u);
}

/* ---- the services that an unknown reaches ---- */

/* Returns the listed service that the service of an unknown may need, or NO_SERVICE. */
static uint32_t suspected_dependency(const struct unknown *u)
{
	return unknown_is_missing_need(u) && unknown_is_open(u) ? u->need.service : NO_SERVICE;
}

struct reaching_ids {
	const char *ids[MAX_COUNTED_IDS];
	uint8_t n;
};

/* Returns whether the ID is new, and there was room for it. */
static bool add_id(struct reaching_ids *to, const char *id)
{
	if (to->n == MAX_COUNTED_IDS)
		return false;
	ARRAY_EACH(known, to->ids, to->n)
		if (!strcmp(*known, id))
			return false;
	to->ids[to->n++] = id;
	return true;
}

static bool add_ids(struct reaching_ids *to, const struct reaching_ids *from)
{
	bool has_grown = false;

	ARRAY_EACH(id, from->ids, from->n)
		has_grown |= add_id(to, *id);
	return has_grown;
}

/* Passes IDs from dependencies on to their users. Returns whether any service got a new one. */
static bool pass_ids_on(struct engine *e, const unknown_list *unknowns, struct reaching_ids *of)
{
	const struct model *m = engine_model(e);
	bool has_grown = false;

	VEC_EACH(u, unknowns)
		if (suspected_dependency(*u) != NO_SERVICE)
			has_grown |= add_ids(&of[(*u)->service], &of[suspected_dependency(*u)]);
	ARRAY_EACH(service, engine_service_order(e), m->nservices)
		ARRAY_EACH(need, m->services[*service].needs, m->services[*service].nneeds)
			has_grown |= add_ids(&of[*service], &of[need->service]);
	return has_grown;
}

uint8_t *count_reaching_ids(struct engine *e, const unknown_list *unknowns)
{
	const struct model *m = engine_model(e);
	CLEANUP(free_pointer) struct reaching_ids *of = xcalloc(m->nservices + 1ul, sizeof(*of));
	uint8_t *counts = xcalloc(m->nservices + 1ul, sizeof(*counts));
	struct reaching_ids *unlisted = &of[m->nservices], of_machines = {.n = 0};

	VEC_EACH(u, unknowns) {
		add_id((*u)->service == NO_SERVICE ? &of_machines : &of[(*u)->service], (*u)->id);
		add_id(unlisted, (*u)->id);
	}
	while (pass_ids_on(e, unknowns, of))
		continue;
	for (uint32_t slot = 0; slot <= m->nservices; slot++) {
		add_ids(&of[slot], &of_machines);
		counts[slot] = of[slot].n;
	}
	return counts;
}

/* ---- the unknowns that reach some services ---- */

/* Adds all that the marked services need or may need, [nservices + 1]. */
static void mark_possible_dependencies(const struct model *m, const unknown_list *unknowns,
                                       bool *marked)
{
	bool has_grown = true;

	if (marked[m->nservices])
		memset(marked, true, m->nservices);
	while (has_grown) {
		has_grown = false;
		services_mark_dependencies(m, marked);
		VEC_EACH(u, unknowns) {
			const uint32_t needed = suspected_dependency(*u);

			if (needed != NO_SERVICE && marked[(*u)->service] && !marked[needed])
				has_grown = marked[needed] = true;
		}
	}
}

void list_reaching(const struct model *m, const unknown_list *unknowns,
                   const subject_list *subjects, unknown_list *ret)
{
	CLEANUP(free_pointer) bool *matters = subjects_mark_services(subjects, m);

	mark_possible_dependencies(m, unknowns, matters);
	vec_clear(ret);
	VEC_EACH(u, unknowns)
		if ((*u)->service == NO_SERVICE || matters[(*u)->service])
			vec_push(ret, *u);
}

void list_reaching_ids(const struct model *m, const unknown_list *unknowns, uint32_t service,
                       unknown_list *ret)
{
	CLEANUP(vec_release) unknown_list reaching = {0};
	struct subject subject = {service, 0};

	list_reaching(m, unknowns, &(subject_list){.at = &subject, .len = 1}, &reaching);
	unknowns_list_first_of_each_id(&reaching, ret);
	VEC_EACH(own, &reaching)
		ARRAY_EACH(u, ret->at, (*own)->service == service ? ret->len : 0)
			if ((*u)->service != service && !strcmp((*u)->id, (*own)->id))
				*u = *own;
}

void joint_trial_select(const struct joint_trial *t, subject_list *subjects, unknown_list *ret)
{
	const struct model *m = engine_model(t->engine);
	CLEANUP(free_pointer) uint8_t *nids = count_reaching_ids(t->engine, t->open);
	CLEANUP(vec_release) unknown_list reaching = {0}, ids = {0};

	VEC_KEEP(s, subjects, nids[service_slot(m, s->service)] > 1);
	if (subjects->len)
		list_reaching(m, t->open, subjects, &reaching);
	unknowns_list_first_of_each_id(&reaching, &ids);
	unknowns_list_with_ids(t->open, &ids, ret);
}

void joint_trial_test(const struct joint_trial *t, subject_list *subjects)
{
	CLEANUP(vec_release) unknown_list reaching = {0};

	joint_trial_select(t, subjects, &reaching);
	if (subjects->len)
		t->test(&reaching, subjects, t->context);
}

/* ---- the unknowns that cause harm ---- */

struct cause_search {
	const struct joint_trial *trial;
	const struct model *m;
	unknown_list tested;
	subject_list harmed; /* in the last test */
	uint64_t work;
};

/* Returns whether the unknowns with some IDs harm one of `n` subjects. */
static bool ids_harm(struct cause_search *x, const unknown_list *ids,
                     const struct subject *subjects, size_t n)
{
	x->work += (uint64_t)x->m->nservices * WORK_OF_SERVICE + x->m->nreplicas + x->m->ndomains;
	unknowns_list_with_ids(x->trial->open, ids, &x->tested);
	vec_clear(&x->harmed);
	ARRAY_EACH(s, subjects, n)
		vec_push(&x->harmed, *s);
	x->trial->test(&x->tested, &x->harmed, x->trial->context);
	return x->harmed.len;
}

/* Leaves out up to `n` IDs from `first` on, if the rest still do harm. Returns whether it has. */
static bool drop_if_needless(struct cause_search *x, const struct subject *subject,
                             unknown_list *ids, size_t first, size_t n)
{
	CLEANUP(vec_release) unknown_list rest = {0};

	for (size_t i = 0; i < ids->len; i++)
		if (i < first || i >= first + n)
			vec_push(&rest, ids->at[i]);
	if (!rest.len || !ids_harm(x, &rest, subject, 1))
		return false;
	memcpy(ids->at, rest.at, rest.len * sizeof(*rest.at));
	ids->len = rest.len;
	return true;
}

/* Delta debugging: leaves out ever smaller runs of IDs, as long as the rest still do harm. */
static void drop_needless_ids(struct cause_search *x, const struct subject *subject,
                              unknown_list *ids)
{
	for (size_t n = ids->len / 2; n; n /= 2)
		for (size_t first = 0; first < ids->len;)
			if (!drop_if_needless(x, subject, ids, first, n))
				first += n;
}

/* Tests all subjects under the causes for the first. Returns false if these don't harm it. */
static bool test_causes_of_first(struct cause_search *x, const subject_list *subjects)
{
	CLEANUP(vec_release) unknown_list ids = {0};

	list_reaching_ids(x->m, x->trial->open, subjects->at->service, &ids);
	drop_needless_ids(x, subjects->at, &ids);
	return ids.len && ids_harm(x, &ids, subjects->at, subjects->len) &&
	       !memcmp(x->harmed.at, subjects->at, sizeof(*subjects->at));
}

void joint_trial_find_causes(const struct joint_trial *t, subject_list *harmed)
{
	struct cause_search x = {.trial = t, .m = engine_model(t->engine)};

	while (harmed->len && x.work < scaled_limit(MAX_CAUSE_WORK) &&
	       test_causes_of_first(&x, harmed)) {
		t->report(&x.tested, &x.harmed, t->context);
		subjects_remove(harmed, &x.harmed);
	}
	if (harmed->len && ids_harm(&x, t->open, harmed->at, harmed->len))
		t->report(&x.tested, &x.harmed, t->context);
	vec_clear(harmed);
	free_all(x.tested.at, x.harmed.at);
}
