/* joint_requirements - checks requirements under all unknowns that reach their services */
#include "analysis/analysis_p.h"
#include "analysis/unknowns/joint_trials_p.h"
#include "analysis/unknowns/trials_p.h"

/* Each entry of `survive` has three subjects, which can be in doubt for different reasons. */
enum requirement_aspect { ASPECT_TARGETS, ASPECT_RTO, ASPECT_RPO, ASPECTS };

struct requirement_search {
	struct analysis *a;
	uint32_t *first_flag; /* [nservices + 1] where its subjects begin in an array of flags */
	uncertain_requirements found; /* by the last test; their `unknown` means nothing */
	uncertain_requirements *doubts;
};

/* ---- subjects ---- */

static void number_subjects(struct requirement_search *x)
{
	const struct model *m = x->a->model;

	x->first_flag = xcalloc(m->nservices + 1ul, sizeof(*x->first_flag));
	for (uint32_t v = 0; v < m->nservices; v++)
		x->first_flag[v + 1] = x->first_flag[v] + m->services[v].nsurvive * ASPECTS;
}

/* Returns a flag for each subject, to be freed. */
static bool *new_flags(const struct requirement_search *x)
{
	return xcalloc(x->first_flag[x->a->model->nservices] + 1ul, sizeof(bool));
}

static uint32_t flag_of_subject(const struct requirement_search *x, const struct subject *s)
{
	return x->first_flag[s->service] + s->item;
}

static uint32_t flag_of_aspect(const struct requirement_search *x,
                               const struct uncertain_requirement *r,
                               enum requirement_aspect aspect)
{
	const uint32_t nth = (uint32_t)(r->requirement - x->a->model->services[r->service].survive);

	return x->first_flag[r->service] + nth * ASPECTS + aspect;
}

/* Returns the time that is in doubt with the target of a result. */
static enum requirement_aspect time_of(const struct uncertain_requirement *r)
{
	return r->target == TARGET_DATA ? ASPECT_RPO : ASPECT_RTO;
}

static uint32_t flag_of_result(const struct requirement_search *x,
                               const struct uncertain_requirement *r)
{
	return flag_of_aspect(x, r, r->kind == UNCERTAIN_TIME ? time_of(r) : ASPECT_TARGETS);
}

static bool is_required(const struct service *sv, enum requirement_aspect aspect)
{
	return aspect == ASPECT_TARGETS || (aspect == ASPECT_RTO ? sv->rto.set : sv->rpo.set);
}

/* Lists what the wanted services require, and no single unknown leaves open. */
static void list_cleared(const struct requirement_search *x, const bool *wanted, subject_list *ret)
{
	const struct model *m = x->a->model;
	CLEANUP(free_pointer) bool *is_doubted = new_flags(x);

	VEC_EACH(r, x->doubts) {
		is_doubted[flag_of_result(x, r)] = is_doubted[flag_of_aspect(x, r, time_of(r))] = true;
		is_doubted[flag_of_aspect(x, r, ASPECT_RPO)] |= r->kind == UNCERTAIN_GAP;
	}
	for (struct subject s = {0, 0}; s.service < m->nservices; s.service++) {
		const struct service *sv = &m->services[s.service];

		for (s.item = 0; wanted[s.service] && s.item < sv->nsurvive * ASPECTS; s.item++)
			if (is_required(sv, s.item % ASPECTS) && !is_doubted[flag_of_subject(x, &s)])
				vec_push(ret, s);
	}
}

/* ---- one reading of some unknowns ---- */

struct reading {
	unknown_list all;
	unknown_list applied;   /* to the model */
	unknown_list left_open; /* to its analysis */
	const bool *wanted;     /* [nservices] */
};

static void reading_release(struct reading *reading)
{
	free_all(reading->all.at, reading->applied.at, reading->left_open.at);
}

/* Adds the requirements that the model of a round misses, wherever its vague places are. */
static void add_missed_in_analysis(struct requirement_search *x, const struct reading *reading,
                                   struct analysis *read)
{
	const struct interpreted_analysis under = {x->a, read, NULL};
	const struct service *stated = x->a->model->services, *as_read = read->model->services;
	CLEANUP(vec_release) uncertain_requirements with_places = {0};

	for (uint32_t v = 0; v < x->a->model->nservices; v++)
		for (uint32_t i = 0; reading->wanted[v] && i < stated[v].nsurvive; i++)
			compare_requirement(
				&under, &reading->all, &as_read[v].survive[i],
				(struct uncertain_requirement){.service = v, .requirement = &stated[v].survive[i]},
				&x->found);
	list_missed_with_unlocated(read, reading->wanted, true, &with_places);
	VEC_EACH(r, &with_places) {
		r->requirement = stated[r->service].survive +
		                 (r->requirement - as_read[r->service].survive);
		if (is_met_as_stated(x->a, r))
			vec_push(&x->found, *r);
	}
}

static bool may_have_networks(const struct model *m, const unknown_list *unknowns)
{
	return model_has_networks(m) || unknowns_have_kind(unknowns, INTERPRET_APART);
}

static void try_reading(struct requirement_search *x, const struct reading *reading)
{
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add(&rounds, &reading->applied, GROUP_TOGETHER, STRENGTH_PLAUSIBLE);
	if (may_have_networks(x->a->model, &reading->applied))
		rounds_add_other_side(&rounds, &reading->applied);
	if (!rounds.len)
		vec_push(&rounds, (struct round){.strength = STRENGTH_PLAUSIBLE});
	VEC_EACH(r, &rounds) {
		r->left_open = &reading->left_open;
		struct analysis *read = round_begin_analysis(r, x->a);

		add_missed_in_analysis(x, reading, read);
		analysis_free(read);
		round_end(r);
	}
}

/* ---- all readings ---- */

/* Where unknowns can be read in two ways, each can hide a harm of the other. */
enum reading_choice {
	/* replicas on wider domains join their neighbors, which also shows pauses and losses */
	PLACES_FIXED = 1,
	/* the requirements mean what they say: other levels can be easier, and all shards untimed */
	REQUIREMENTS_AS_STATED = 2,
	/* each machine has a copy: fewer copies can also survive more */
	COPIES_AS_STATED = 4,
	READING_CHOICES = 8
};

/* Returns the choice that changes how an unknown is read, or 0. */
static unsigned choice_about(const struct unknown *u)
{
	if (u->interpretation == INTERPRET_LEVELS || u->interpretation == INTERPRET_SHARDS)
		return REQUIREMENTS_AS_STATED;
	if (unknown_counts_copies(u))
		return COPIES_AS_STATED;
	return unknown_is_vague_place(u) && unknown_changes_model(u) ? PLACES_FIXED : 0;
}

/* Returns false if one of the choices is about none of the unknowns, or fewer than two are left. */
static bool choose_reading(const unknown_list *unknowns, unsigned choices, struct reading *ret)
{
	unsigned offered = 0;

	VEC_EACH(u, unknowns) {
		const unsigned choice = choice_about(*u) & choices;
		const bool is_applied = unknown_changes_model(*u) &&
		                        (!unknown_is_vague_place(*u) || choice);

		offered |= choice;
		if (choice & (REQUIREMENTS_AS_STATED | COPIES_AS_STATED) || is_gap_in_failures(*u))
			continue;
		vec_push(&ret->all, *u);
		vec_push(is_applied ? &ret->applied : &ret->left_open, *u);
	}
	return offered == choices && ret->all.len > 1;
}

/* Adds the gaps among some unknowns that failures meet if they take the unlocated machines, too. */
static void try_gaps(struct requirement_search *x, const unknown_list *unknowns, const bool *wanted)
{
	CLEANUP(vec_release) unknown_list locations = {0};
	CLEANUP(vec_release) uncertain_requirements gaps = {0};

	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == INTERPRET_LOCATION)
			vec_push(&locations, *u);
	if (!locations.len || !unknowns_have_kind(unknowns, INTERPRET_GAP))
		return;
	for (uint32_t service = 0; service < x->a->model->nservices; service++)
		if (wanted[service])
			list_gaps(x->a, service, &locations, &gaps);
	VEC_EACH(r, &gaps)
		VEC_EACH(u, unknowns)
			if (*u == r->unknown)
				vec_push(&x->found, *r);
}

static void keep_missed(const unknown_list *unknowns, subject_list *subjects, void *search)
{
	struct requirement_search *x = search;
	CLEANUP(free_pointer) bool *wanted = subjects_mark_services(subjects, x->a->model);
	CLEANUP(free_pointer) bool *is_missed = new_flags(x);

	vec_clear(&x->found);
	for (unsigned choices = 0; choices < READING_CHOICES; choices++) {
		CLEANUP(reading_release) struct reading reading = {.wanted = wanted};

		if (choose_reading(unknowns, choices, &reading))
			try_reading(x, &reading);
	}
	try_gaps(x, unknowns, wanted);
	VEC_EACH(r, &x->found)
		is_missed[flag_of_result(x, r)] = true;
	VEC_KEEP(s, subjects, is_missed[flag_of_subject(x, s)]);
}

/* Adds the first result about each harmed subject, with the causes that reach it. */
static void add_with_causes(const unknown_list *causes, const subject_list *harmed, void *search)
{
	struct requirement_search *x = search;
	CLEANUP(free_pointer) bool *lacks_result = new_flags(x);
	CLEANUP(vec_release) unknown_list ids = {0};

	VEC_EACH(s, harmed)
		lacks_result[flag_of_subject(x, s)] = true;
	VEC_EACH(r, &x->found) {
		if (!lacks_result[flag_of_result(x, r)])
			continue;
		lacks_result[flag_of_result(x, r)] = false;
		list_reaching_ids(x->a->model, causes, r->service, &ids);
		r->unknown = ids.at[0];
		r->together = ARENA_COPY(&x->a->arena, &ids);
		r->ntogether = (uint32_t)ids.len;
		vec_push(x->doubts, *r);
	}
}

/* Returns whether requirements are tried under an unknown. */
static bool concerns_requirements(const struct state *start, const struct unknown *u)
{
	if (choice_about(u) == REQUIREMENTS_AS_STATED)
		return !u->is_assumed;
	return is_gap_in_failures(u) || (unknown_is_open_in(start, u) &&
	                                 (unknown_changes_model(u) || unknown_is_vague_place(u)));
}

/* Appends the requirements that aren't in the list yet, and that several unknowns miss together. */
static void list_missed_together(struct analysis *a, const bool *wanted,
                                 uncertain_requirements *ret)
{
	struct requirement_search x = {a, .doubts = ret};
	CLEANUP(vec_release) unknown_list open = {0};
	CLEANUP(vec_release) subject_list subjects = {0};
	const struct joint_trial trial = {analysis_engine(a), &open, keep_missed, add_with_causes, &x};

	ARRAY_EACH(u, a->model->unknowns, a->model->nunknowns)
		if (concerns_requirements(analysis_start(a), u))
			vec_push(&open, u);
	if (open.len < 2)
		return;
	number_subjects(&x);
	list_cleared(&x, wanted, &subjects);
	joint_trial_test(&trial, &subjects);
	joint_trial_find_causes(&trial, &subjects);
	free_all(x.first_flag, x.found.at);
}

void uncertain_requirements_find(struct analysis *a, const bool *wanted,
                                 uncertain_requirements *ret)
{
	list_missed_under_each(a, wanted, ret);
	list_missed_together(a, wanted, ret);
}
