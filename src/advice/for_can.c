/* for_can - the edits, returns and options that turn a no of `can` into a yes */
#include "advice/plan_p.h"

#include "advice/adviser.h"
#include "words/phrases.h"
#include "words/unknown_words.h"

/* ---- the reasons for a no, as problems ---- */

/* Edits only help with the first four. */
enum objection_kind {
	OBJECTION_STOPS,
	OBJECTION_LOSES,
	OBJECTION_SPLITS,
	OBJECTION_HEADROOM,
	OBJECTION_WAITS,
	OBJECTION_PAUSES,
	OBJECTION_PARTIAL,
	OBJECTION_KINDS
};

static enum objection_kind kind_of_objection(const struct state *after,
                                             const struct harmed_shard *h)
{
	if (h->harm == HARM_PAUSE)
		return OBJECTION_PAUSES;
	if (h->harm == HARM_HEADROOM)
		return OBJECTION_HEADROOM;
	if (state_outcome(after, h->shard)->held)
		return OBJECTION_WAITS;
	if (h->harm == HARM_PARTIAL)
		return OBJECTION_PARTIAL;
	if (h->flags & SHARD_CONFLICTS)
		return OBJECTION_SPLITS;
	return h->harm >= HARM_RECENT_WRITES ? OBJECTION_LOSES : OBJECTION_STOPS;
}

struct objections {
	struct arena *arena;
	const struct maintenance_question *q;
	const struct model *m;
	open_problems *ret;
};

struct objecting_shard {
	uint32_t service;
	enum objection_kind kind;
	uint32_t shard;
};

static int by_objection(const void *a, const void *b)
{
	const struct objecting_shard *x = a, *y = b;

	return order_by(ORDER(x->service, y->service), ORDER(x->kind, y->kind));
}

static uint64_t key_of_objection(uint32_t service, enum objection_kind kind)
{
	return hash_pair(service, kind);
}

static void add_harm(const struct objections *o, const struct objecting_shard *all, size_t n)
{
	static const char *const predicates[OBJECTION_KINDS] = {
		"would stop",
		"would lose data",
		"would have a split brain",
		"would lack headroom",
		"would wait for another service",
		"would pause",
		"would fail some requests",
	};
	const place_id place = o->q->step->actions->place;
	const struct fault fault = {
		.service = all->service,
		.requirement = NO_REQUIREMENT,
		.level = place_level(o->m, place),
		.ailment = all->kind == OBJECTION_PAUSES ? AILMENT_PAUSE : AILMENT_OUTAGE,
	};
	uint32_t *shards = arena_alloc(o->arena, n * sizeof(*shards));
	uint32_t nshards = 0;

	ARRAY_EACH(one, all, n)
		if (model_service_of(o->m, one->shard) == all->service)
			shards[nshards++] = one->shard;
	vec_push(o->ret,
	         (struct open_problem){.service = all->service,
	                               .key = key_of_objection(all->service, all->kind),
	                               .requirement = key_of_objection(all->service, OBJECTION_KINDS),
	                               .severity = SEVERITY_ERROR,
	                               .text = TEXT(o->arena, sb_add_phrase, o->m, "{service %u} %s",
	                                            all->service, predicates[all->kind]),
	                               .fault = arena_copy(o->arena, &fault, sizeof(fault)),
	                               .shards = shards,
	                               .nshards = nshards,
	                               .is_objection = true});
}

static void add_harms(const struct objections *o, const struct maintenance_result *a)
{
	CLEANUP(vec_release) VEC(struct objecting_shard) all = {0};

	VEC_EACH(h, &a->harmed)
		if (!h->needs_only_handover)
			vec_push(&all, (struct objecting_shard){
							   service_owner(o->m, model_service_of(o->m, h->shard)),
							   kind_of_objection(a->after, h), h->shard});
	vec_sort(&all, by_objection);
	for (size_t first = 0, end = 0; first < all.len; first = end) {
		while (end < all.len && !by_objection(&all.at[first], &all.at[end]))
			end++;
		add_harm(o, &all.at[first], end - first);
	}
}

static void add_objection(const struct objections *o, enum severity severity, const char *text)
{
	vec_push(o->ret, (struct open_problem){.service = NO_SERVICE,
	                                       .key = hash_text(0, text),
	                                       .requirement = hash_text(0, text),
	                                       .severity = severity,
	                                       .text = text,
	                                       .is_objection = true});
}

static void list_objections(struct arena *arena, const struct maintenance_question *q,
                            const struct maintenance_result *a, open_problems *ret)
{
	const struct objections o = {arena, q, engine_model(state_engine(a->after)), ret};

	add_harms(&o, a);
	if (a->overloaded != NO_DOMAIN)
		add_objection(&o, SEVERITY_ERROR, "a machine would be overloaded");
	VEC_EACH(budget, &a->blocking)
		add_objection(&o, SEVERITY_ERROR, TEXT(arena, sb_add_unknown, o.m, budget->unknown));
	VEC_EACH(h, &a->handovers)
		add_objection(
			&o, SEVERITY_WARNING,
			TEXT(arena, sb_add_phrase, o.m, "{service %u} has to hand over first", h->service));
	VEC_EACH(deciding, &a->unknowns)
		add_objection(&o, SEVERITY_WARNING, TEXT(arena, sb_add_unknown, o.m, deciding->unknown));
	if (a->is_undecided)
		add_objection(&o, SEVERITY_WARNING, "there are too many further failures to try");
	if (a->is_unsettled || a->is_unconfirmed)
		add_objection(&o, SEVERITY_WARNING, "not every member is known to have caught up");
}

static void ask_engine(struct arena *arena, struct maintenance_question q, struct engine *e,
                       open_problems *ret)
{
	struct state *start = state_replayed(q.start, e);
	struct maintenance_result a;

	q.start = start;
	q.only_verdict = true;
	maintenance_check(&q, &a);
	list_objections(arena, &q, &a, ret);
	maintenance_release(&a);
	state_free(start);
}

static void ask_can(struct adviser *adviser, struct engine *e, open_problems *ret)
{
	struct maintenance_question q = *(const struct maintenance_question *)adviser->question;

	q.work_limit = &adviser->stage;
	ask_engine(&adviser->arena, q, e, ret);
}

/* ---- edits ---- */

/* Nobody moves data to avoid one failover, and a provider places its own replicas. */
static bool can_edits_help(const struct model *m, const struct open_problem *p)
{
	if (!p->is_objection || p->service == NO_SERVICE || m->services[p->service].regional)
		return false;
	for (enum objection_kind kind = 0; kind <= OBJECTION_HEADROOM; kind++)
		if (p->key == key_of_objection(p->service, kind))
			return true;
	return false;
}

static const struct open_problem *next_objection(const struct model *m, const open_problems *all,
                                                 const bool *is_handled)
{
	VEC_EACH(p, all)
		if (can_edits_help(m, p) && !is_handled[p->service])
			return p;
	return NULL;
}

/* Returns NULL for a trial without edits. */
static const struct advice *keep_advice(struct adviser *adviser, const struct trial *t,
                                        enum advice_kind kind)
{
	if (!t || t == adviser->unchanged)
		return NULL;
	const struct advice advice = advice_of_trial(adviser, t, kind, NULL);
	return arena_copy(adviser->results, &advice, sizeof(advice));
}

/* A service that may stop is often one whose data doesn't matter. */
static const struct trial *accept_losses(struct adviser *adviser)
{
	const struct trial *all = adviser->unchanged;

	VEC_EACH(p, &adviser->unchanged->problems) {
		if (p->key != key_of_objection(p->service, OBJECTION_LOSES) ||
		    !adviser->m->services[p->service].may_stop)
			continue;
		const struct trial *t = accept_any_loss(adviser, all, p);
		if (t)
			all = t;
	}
	return all;
}

/* Changes one service after another. */
static void plan_edits(struct adviser *adviser, const struct step *step, bool *is_handled,
                       struct fix_plan *plan)
{
	struct fix_question fix = {.vacated = step};

	while ((fix.problem = next_objection(adviser->m, &adviser->unchanged->problems, is_handled))) {
		fix.service = fix.problem->service;
		is_handled[fix.service] = true;
		const struct trial *t = find_fix(adviser, &fix);
		if (t)
			plan_adopt(plan, adviser, t, fix.problem->key);
	}
}

static void describe_plan(struct adviser *adviser, const struct fix_plan *plan,
                          struct maintenance_result *result)
{
	adviser_rewind(adviser);
	adviser_begin_stage(adviser);
	result->edits = keep_advice(adviser, plan_try(plan, adviser, NULL), ADVICE_CHANGES);
	if (!adviser->origin->is_imported)
		result->options = keep_advice(adviser, accept_losses(adviser), ADVICE_ACCEPTS);
}

static void advise_edits(const struct maintenance_question *q, const struct model_text *text,
                         struct maintenance_result *result)
{
	CLEANUP(plan_release) struct fix_plan plan = {0};
	struct adviser adviser = {
		.origin = engine_model(state_first_engine(q->start)),
		.text = text,
		.down = q->start,
		.ask = ask_can,
		.question = q,
		.allowance = QUICK_ALLOWANCE,
		.work_limit = q->work_limit,
		.results = &result->arena,
		.planned_machines = &plan.new_machines,
	};
	CLEANUP(free_pointer) bool *is_handled = xcalloc(adviser.origin->nservices + 1ul, sizeof(bool));
	CLEANUP(vec_release) open_problems now = {0};

	list_objections(&result->arena, q, result, &now);
	if (!next_objection(adviser.origin, &now, is_handled))
		return;
	const bool can_try = adviser_begin(&adviser);
	if (can_try)
		plan_edits(&adviser, q->step, is_handled, &plan);
	const bool search_ran_out = adviser_ran_out(&adviser);
	if (can_try)
		describe_plan(&adviser, &plan, result);
	result->advice_ran_out = !result->edits && (search_ran_out || adviser_ran_out(&adviser));
	adviser_end(&adviser);
}

/* ---- a return that isn't enough ---- */

enum { MAX_RETURNS_TRIED = 8 };

static bool last_step_loses_data(const struct state *s)
{
	size_t n;
	const uint32_t *touched = state_touched(s, &n);

	ARRAY_EACH(shard, touched, n)
		if (state_outcome(s, *shard)->loss.step_verdict != DATA_SAFE)
			return true;
	return false;
}

/* Lists the objections once a place is back. Returns false if the return itself loses data. */
static bool ask_after_return(struct arena *arena, struct maintenance_question q, place_id place,
                             open_problems *ret)
{
	struct state *back = state_clone(q.start);

	state_bring_back(back, &place, 1);
	const bool is_harmless = !last_step_loses_data(back);

	q.start = back;
	if (is_harmless)
		ask_engine(arena, q, state_first_engine(back), ret);
	state_free(back);
	return is_harmless;
}

static bool can_return_first(const struct maintenance_question *q, place_id place)
{
	const struct model *m = engine_model(state_engine(q->start));

	if (state_mark(q->start, place) == MARK_NONE)
		return false;
	ARRAY_EACH(a, q->step->actions, q->step->nactions)
		if (a->place == place || (place < m->ndomains && place_covers(m, a->place, place)))
			return false;
	return true;
}

static size_t count_harmed_services(const struct model *m, const open_problems *objections)
{
	CLEANUP(free_pointer) bool *is_counted = xcalloc(m->nservices + 1ul, sizeof(*is_counted));
	size_t n = 0;

	VEC_EACH(p, objections) {
		if (p->service == NO_SERVICE || is_counted[p->service])
			continue;
		is_counted[p->service] = true;
		n++;
	}
	return n;
}

/* Makes the return of a place the first step, instead of any edits. */
static void adopt_return(const struct model *m, place_id place, const open_problems *left,
                         struct maintenance_result *result)
{
	CLEANUP(vec_release) advice_notes notes = {0};

	VEC_EACH(p, left)
		add_advice_note(&notes, NOTE_REMAINS, p->text);
	const struct advice rest = {m, .notes = ARENA_COPY(&result->arena, &notes),
	                            .nnotes = notes.len};

	vec_clear(&result->returns);
	vec_push(&result->returns, action_on(VERB_HEAL, place, NO_PLACE));
	result->after_return = arena_copy(&result->arena, &rest, sizeof(rest));
	result->edits = NULL;
}

/* Advises bringing back the place that spares the most services, if any does. */
static void advise_partial_return(const struct maintenance_question *q,
                                  struct maintenance_result *result)
{
	const struct model *m = engine_model(state_first_engine(q->start));
	CLEANUP(vec_release) open_problems now = {0};
	uint32_t tried = 0;

	list_objections(&result->arena, q, result, &now);
	size_t fewest = count_harmed_services(m, &now);

	for (place_id p = 1; fewest && p < m->ndomains + m->nshared && tried < MAX_RETURNS_TRIED; p++) {
		CLEANUP(vec_release) open_problems left = {0};

		if (!can_return_first(q, p) || work_ended(q->work_limit))
			continue;
		tried++;
		if (!ask_after_return(&result->arena, *q, p, &left))
			continue;
		const size_t harmed = count_harmed_services(m, &left);

		if (harmed < fewest) {
			fewest = harmed;
			adopt_return(m, p, &left, result);
		}
	}
}

/* ---- options ---- */

static void advise_options(struct maintenance_question q, struct maintenance_result *result)
{
	const struct model *m = engine_model(state_first_engine(q.start));
	const duration pause = pause_to_accept(result);
	struct arena *arena = &result->arena;
	CLEANUP(changed_model_release) struct changed_model with_options;
	CLEANUP(vec_release) option_words words = {0};
	CLEANUP(vec_release) open_problems left = {0};
	CLEANUP(vec_release) advice_notes notes = {0};

	change_model(m, &(struct model_text){0}, &(struct model_change){0}, &with_options);
	allow_stops(result, with_options.model, &words);
	if (pause) {
		q.pause = pause;
		vec_push(&words, "--pause");
		vec_push(&words, TEXT(arena, sb_add_duration, pause));
	}
	if (!words.len || words.len > 2 * MAX_STOPPED)
		return;
	struct engine *e = engine_new(with_options.model);
	ask_engine(arena, q, e, &left);
	engine_free(e);
	VEC_EACH(p, &left) {
		if (pause && p->severity == SEVERITY_ERROR)
			return;
		add_advice_note(&notes, NOTE_REMAINS, p->text);
	}
	const struct advice options = {
		.model = m,
		.kind = ADVICE_ACCEPTS,
		.options = ARENA_COPY(arena, &words),
		.noptions = words.len,
		.notes = ARENA_COPY(arena, &notes),
		.nnotes = notes.len,
	};
	result->options = arena_copy(arena, &options, sizeof(options));
}

void advise_maintenance(const struct maintenance_question *q, const struct model_text *text,
                        struct maintenance_result *result)
{
	if (!result->harmed.len)
		return;
	/* members mustn't change while one of them is missing or behind */
	if (!result->incomplete.len && !result->absent.behind.len && !result->catching_up.len &&
	    !result->returns.len) {
		advise_edits(q, text, result);
		if (!result->edits || advice_is_partial(result->edits))
			advise_partial_return(q, result);
	}
	advise_options(*q, result);
}
