/* for_suggest - tries the moves of `suggest`, and gives advice for what they leave */
#include "advice/plan_p.h"

#include "advice/adviser.h"
#include "check/missed_requirements.h"
#include "check/requirement_results.h"
#include "model/offers.h"

static const char *kept_name(struct arena *arena, const char *name)
{
	return name ? arena_strdup(arena, name) : NULL;
}

/* Sets s->missed to all findings, and counts the requirements. */
static void check_and_count(struct analysis *a, struct suggestions *s)
{
	CLEANUP(requirement_results_release) struct requirement_results results;

	requirement_results_begin(&results, engine_model(analysis_engine(a)));
	check_requirements(a, CHECK_MERGED, NULL, &s->missed, &results);
	s->nrequirements = s->ntrusted = s->nuncertain = 0;
	VEC_EACH(r, &results.all) {
		s->nrequirements += requirement_counts(r);
		s->nuncertain += r->status == REQUIREMENT_UNCERTAIN;
		s->ntrusted += r->status == REQUIREMENT_TRUSTED;
	}
}

/* Sets s->missed, for a model that may be freed afterward. */
static void list_missed(const struct model *m, struct work_limit *limit, struct suggestions *s)
{
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct arena *arena = &s->missed.arena;

	analysis_set_work_limit(a, limit);
	check_and_count(a, s);
	DIAG_REMOVE(d, &s->missed, !finding_is_about_requirement(d) && !finding_is_doubt(d));
	DIAG_EACH(d, &s->missed) {
		d->service = kept_name(arena, d->service);
		d->shard = kept_name(arena, d->shard);
		d->requirement = kept_name(arena, d->requirement);
		d->examples = NULL;
		d->units = NULL;
	}
	analysis_free(a);
	engine_free(e);
}

/*
 * Moves that can't be written into the text are still worth knowing, so they are made without it.
 */
static void check_after_moves(struct adviser *adviser, struct suggestions *s, edit_list *ret)
{
	static const struct model_text no_text;
	CLEANUP(changed_model_release) struct changed_model moved = {0};

	vec_clear(ret);
	suggest_list_edits(adviser->origin, s, NO_SERVICE, ret);
	const struct model_change change = {.edits = ret->at, .nedits = ret->len};
	if (ret->len && !change_model(adviser->origin, adviser->text, &change, &moved)) {
		changed_model_release(&moved);
		adviser->text = &no_text;
		change_model(adviser->origin, &no_text, &change, &moved);
	}
	diag_release(&s->missed);
	s->missed = (struct diag_list){0};
	list_missed(moved.model ? moved.model : adviser->origin, adviser->work_limit, s);
}

/* Returns what is unknown. A known danger says that in its message, and any other as its reason. */
static const char *describe_doubt(const struct diag *d)
{
	return d->details && !finding_is_known_danger(d) ? d->details[0] : d->message;
}

/* Keeps the findings that the question is about, and takes out those that are only uncertain. */
static void select_missed(const struct model *m, const struct suggest_question *q,
                          struct suggestions *s)
{
	CLEANUP(vec_release) VEC(const char *) uncertain = {0};
	CLEANUP(vec_release) VEC(const struct diag *) doubts = {0};

	if (q->service != NO_SERVICE) {
		const char *name = str_text(m->strings, m->services[q->service].name);

		DIAG_REMOVE(d, &s->missed, d->service && strcmp(d->service, name) != 0);
		s->ntrusted = s->nuncertain = 0; /* they are about the whole file */
	}
	if (q->shard)
		DIAG_REMOVE(d, &s->missed, !finding_is_about_shard(d, *q->shard));
	diag_sort(&s->missed);
	DIAG_EACH(d, &s->missed) {
		if (!finding_is_doubt(d))
			continue;
		vec_push(&doubts, d);
		vec_push(&uncertain, describe_doubt(d));
	}
	s->doubts = ARENA_COPY(&s->missed.arena, &doubts);
	s->unknowns = ARENA_COPY(&s->missed.arena, &uncertain);
	s->nunknowns = uncertain.len;
	DIAG_REMOVE(d, &s->missed, !finding_is_about_requirement(d));
}

/*
 * While domains are down, a service that has to wait for them or replace them needs nothing else.
 */
static void leave_to_absent_domains(const struct model *m, struct suggestions *s)
{
	CLEANUP(free_pointer) bool *is_left = xcalloc(m->nservices + 1ul, sizeof(*is_left));

	VEC_EACH(u, &s->unsolved)
		is_left[model_service_of(m, u->shard)] |= u->why->can_wait || u->why->lacking.count;
	DIAG_REMOVE(d, &s->missed, d->fault && is_left[d->fault->service]);
}

/* ---- the moves as a part of the plan ---- */

/* Returns whether the moves have changed. */
static bool vet_suggestions(struct adviser adviser, struct suggestions *s)
{
	const bool has_changed = adviser_begin(&adviser) && vet_moves(&adviser, s);

	adviser_end(&adviser);
	return has_changed;
}

static int by_kind(const void *a, const void *b)
{
	const struct advice_note *x = a, *y = b;

	return ORDER(x->kind, y->kind);
}

/* Sets what the moves make worse, the minor costs last. `rest` is what follows them. */
static void find_costs_of_moves(struct adviser adviser, const edit_list *moves,
                                const struct fix_plan *rest, struct suggestions *s)
{
	CLEANUP(table_release) struct table real_machines = {0};
	CLEANUP(advice_draft_release) struct advice_draft whole = {0};
	CLEANUP(vec_release) advice_notes costs = {0};
	const struct advice_draft own = {.edits = *moves};

	VEC_EACH(edit, moves)
		table_find_or_add(&real_machines, hash_pair(edit->shard, edit->to), false);
	adviser.planned_machines = &real_machines;
	if (adviser_begin(&adviser)) {
		draft_append(&whole, &own);
		plan_draft(rest, &adviser, NULL, &whole);
		note_costs_of_moves(&adviser, &own, rest->steps.len ? &whole : NULL, &costs);
	} else {
		add_advice_note(&costs, NOTE_COST, UNKNOWN_COST);
	}
	adviser_end(&adviser);
	vec_sort(&costs, by_kind);
	s->costs = ARENA_COPY(adviser.results, &costs);
	VEC_EACH(cost, &costs)
		s->ncosts += cost->kind == NOTE_COST;
	s->nminor_costs = costs.len - s->ncosts;
}

struct move_advice {
	struct adviser adviser;
	const struct suggest_question *q;
	struct finding_filter filter;
	edit_list moves;     /* those in the result */
	edit_list withdrawn; /* those that are a part of other fixes instead */
	struct fix_plan plan;
};

/*
 * Marks the services whose replicas the plan moves again. Each list of standbys that a step prints
 * builds on the last one, so such a service also needs all of its edits in one fix.
 */
static void find_revised_moves(const struct move_advice *a, const struct suggestions *s, bool *ret)
{
	VEC_EACH(step, &a->plan.steps) {
		CLEANUP(advice_draft_release) struct advice_draft own = {0};

		suggest_list_edits(a->adviser.origin, s, step->service, &own.edits);
		ret[step->service] |= draft_is_revised_by(&own, &step->draft);
		if (offers_of(&a->adviser.origin->services[step->service])->standbys)
			ret[step->service] |= own.edits.len && step->draft.edits.len;
	}
}

/* Marks the services whose moves the plan makes needless. */
static void find_needless_moves(const struct move_advice *a, bool *ret)
{
	struct adviser adviser = a->adviser;
	CLEANUP(plan_release) struct fix_plan all = {0};

	plan_add_steps(&all, adviser.origin, &(struct advice_draft){.edits = a->moves}, NO_PROBLEM);
	const size_t nmoving = all.steps.len;
	VEC_EACH(step, &a->plan.steps)
		if (!draft_is_empty(&step->draft))
			plan_add_steps(&all, adviser.origin, &step->draft, step->problem);
	if (adviser_begin(&adviser)) {
		CLEANUP(free_pointer)
		bool *is_needed = plan_find_needed_steps(&all, &adviser, 0, all.steps.len);

		for (size_t i = 0; i < nmoving; i++)
			ret[all.steps.at[i].service] |= !is_needed[i];
	}
	adviser_end(&adviser);
}

/* Takes the moves that don't fit the plan out of the result, and lists them in `withdrawn`. */
static void withdraw_moves(struct move_advice *a, struct suggestions *s)
{
	const struct model *m = a->adviser.origin;
	CLEANUP(free_pointer) bool *is_withdrawn = xcalloc(m->nservices + 1ul, sizeof(*is_withdrawn));

	find_revised_moves(a, s, is_withdrawn);
	find_needless_moves(a, is_withdrawn);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_withdrawn[v])
			suggest_list_edits(m, s, v, &a->withdrawn);
	drop_moves_of(m, is_withdrawn, s);
}

/* Plans the fixes for what check_after_moves() has found. */
static void advise_rest(struct move_advice *a, struct suggestions *s)
{
	struct adviser adviser = a->adviser;

	if (a->filter.apply)
		a->filter.apply(a->filter.with, &s->missed);
	select_missed(adviser.origin, a->q, s);
	if (adviser.down && state_position(adviser.down))
		leave_to_absent_domains(adviser.origin, s);
	adviser.made = (struct model_change){.edits = a->moves.at, .nedits = a->moves.len};
	plan_release(&a->plan);
	advise_with(adviser, &a->plan, &a->withdrawn, &s->missed);
}

static bool has_failures(const struct state *start)
{
	return start && state_count_marks(start, MARK_KILLED);
}

/* Every replica has to leave a failed domain, even if its shard is unwritten. */
static void find_moves(struct analysis *a, struct suggest_question q, struct suggestions *ret)
{
	const struct model *m = engine_model(analysis_engine(a));
	CLEANUP(free_pointer) bool *movable = find_movable_services(m, q.among);

	if (!has_failures(analysis_start(a)))
		q.among = movable;
	analysis_suggest(a, &q, ret);
}

static bool is_still_missed(const struct suggestions *s, const struct diag *before)
{
	DIAG_EACH(d, &s->missed)
		if (d->fault && key_of_finding(d) == key_of_finding(before))
			return true;
	return false;
}

static void offer_reason(struct move_reason *reason, struct arena *arena, const struct diag *d)
{
	const bool is_outage = d->fault->ailment == AILMENT_OUTAGE;

	if (!reason->text || is_outage > reason->is_outage)
		*reason = (struct move_reason){arena_strdup(arena, d->message), is_outage};
}

/* Sets s->reasons from the findings before the moves. A service's own finding says the most. */
static void find_reasons_of_moves(const struct model *m, const struct diag_list *before,
                                  struct suggestions *s)
{
	struct move_reason *reasons = arena_alloc(&s->arena, (m->nservices + 1ul) * sizeof(*reasons));
	CLEANUP(vec_release) VEC(const struct diag *) ended = {0};

	DIAG_EACH(d, before)
		if (d->fault && finding_is_about_requirement(d) && !is_still_missed(s, d))
			vec_push(&ended, d);
	VEC_EACH(d, &ended)
		if (!(*d)->fault->ncauses)
			offer_reason(&reasons[(*d)->fault->service], &s->arena, *d);
	VEC_EACH(d, &ended) {
		ARRAY_EACH(cause, (*d)->fault->causes, (*d)->fault->ncauses)
			offer_reason(&reasons[cause->service], &s->arena, *d);
		if (fault_is_apart((*d)->fault))
			offer_reason(&reasons[(*d)->fault->apart.other], &s->arena, *d);
	}
	s->reasons = reasons;
}

static void complete_moves(struct move_advice *a, struct suggestions *s)
{
	/* leaving a failed domain is worth a missed requirement */
	const bool is_evacuation = has_failures(a->adviser.down);

	check_after_moves(&a->adviser, s, &a->moves);
	if (a->moves.len && !is_evacuation && vet_suggestions(a->adviser, s))
		check_after_moves(&a->adviser, s, &a->moves);
	advise_rest(a, s);
	if (!is_evacuation && a->moves.len && a->plan.steps.len)
		withdraw_moves(a, s);
	if (a->withdrawn.len) {
		check_after_moves(&a->adviser, s, &a->moves);
		advise_rest(a, s);
	}
	if (a->moves.len)
		find_costs_of_moves(a->adviser, &a->moves, &a->plan, s);
}

void advise_moves(struct analysis *a, const struct model_text *text,
                  const struct suggest_question *q, struct finding_filter filter,
                  struct suggestions *ret)
{
	const struct state *start = analysis_start(a);
	const struct model_text no_text = {0};
	const struct model *m = engine_model(analysis_engine(a));
	struct adviser adviser = {
		.origin = m,
		.text = text,
		.down = q->down ? q->down : start,
		.allowance = THOROUGH_ALLOWANCE,
		.work_limit = analysis_work_limit(a),
		.results = &ret->missed.arena,
	};

	if (start && state_first_engine(start) != analysis_engine(a))
		adviser.text = &no_text; /* steps have changed the members that it lists */
	*ret = (struct suggestions){0};
	if (!q->down) /* this search would take failed machines; that for other fixes moves, too */
		find_moves(a, *q, ret);
	CLEANUP(diag_release) struct diag_list before = {0};
	const bool explains_moves = ret->shards.len && filter.apply && !has_failures(start);

	if (explains_moves) {
		CLEANUP(diag_release) struct diag_list reported = {0};

		check_services(a, NULL, &before);
		diag_append(&reported, &before, 0);
		filter.apply(filter.with, &reported);
		drop_ignored_moves(m, &before, &reported, ret);
	}
	if (work_ended(adviser.work_limit))
		return;
	struct move_advice advice = {.adviser = adviser, .q = q, .filter = filter};
	complete_moves(&advice, ret);
	if (explains_moves)
		find_reasons_of_moves(m, &before, ret);
	ret->is_down = adviser_find_failed(&adviser);
	ret->service = q->service;
	ret->remaining = ARENA_COPY(adviser.results, &advice.plan.remaining);
	ret->nremaining = advice.plan.remaining.len;
	plan_release(&advice.plan);
	free_all(advice.moves.at, advice.withdrawn.at);
}
