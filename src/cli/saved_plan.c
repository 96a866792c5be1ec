/*
 * saved_plan - writes the fixes of `suggest` into a copy of the text
 *
 * A fix can uncover the next problem, so this asks again until nothing more can be saved. That is
 * also why a second run changes nothing.
 */
#include "cli/saved_plan_p.h"

#include "advice/adviser.h"
#include "analysis/diff/diff.h"
#include "check/missed_requirements.h"
#include "check/settings/suppressed_findings.h"
#include "loader/load_quietly.h"
#include "loader/rewrite/rewrite.h"
#include "model/offers.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"

enum { MAX_PLAN_ROUNDS = 8 };

/* ---- versions of the text ---- */

static void plan_version_free(struct plan_version *v)
{
	if (!v)
		return;
	diag_release(&v->findings);
	analysis_free(v->analysis);
	engine_free(v->engine);
	model_free(v->model);
	source_release(&v->source);
	free(v);
}

/* Returns NULL if the changed text doesn't load. */
static struct plan_version *plan_version_new(const struct source *source,
                                             const struct rewritten *changes,
                                             struct work_limit *limit)
{
	struct plan_version *v = xcalloc(1, sizeof(*v));

	rewritten_source(changes, source, source->name, &v->source);
	v->model = load_quietly(&v->source);
	if (!v->model) {
		plan_version_free(v);
		return NULL;
	}
	v->engine = engine_new(v->model);
	v->analysis = analysis_new(v->engine);
	analysis_set_work_limit(v->analysis, limit);
	check_measure_services(v->analysis, NULL, &v->findings);
	return v;
}

static bool is_refused_by_diff(const struct plan_version *old, const struct plan_version *new)
{
	const struct diff_file files[] = {
		{old->source.name, old->model, old->analysis, .findings = &old->findings},
		{new->source.name, new->model, new->analysis, .findings = &new->findings},
	};
	struct diff *d = diff_new(files);
	const bool is_worse = diff_senses(d) & DIFF_WORSE;

	diff_free(d);
	return is_worse;
}

/* ---- the fixes of one round ---- */

struct plan_round {
	struct saved_plan *plan;
	suggested_advice taken;      /* each without the edits of those before it */
	struct plan_version *result; /* with these edits, or NULL */
};

/* Adds the moves of each service as one fix. */
static void list_moves_as_fixes(struct saved_plan *p, suggested_advice *ret)
{
	const struct model *m = p->current->model;

	for (uint32_t service = 0; service < m->nservices; service++) {
		const struct advice_note how = {NOTE_HOW, offers_of(&m->services[service])->how_to_move};
		CLEANUP(vec_release) edit_list moves = {0};

		suggest_list_edits(m, &p->rest, service, &moves);
		if (moves.len)
			vec_push(ret, (struct advice){
							  m, .change = {ARENA_COPY(&p->arena, &moves), .nedits = moves.len},
							  .notes = arena_copy(&p->arena, &how, sizeof(how)),
							  .nnotes = how.text && moves.at->role != ROLE_BACKUP});
	}
}

static void note_unsaved(struct saved_plan *p, const struct advice *fix, const char *why)
{
	vec_push(&p->steps.unsaved, (struct service_remark){advice_service(fix), why});
}

/* Returns why only a person can make a fix, or NULL. */
static const char *why_left_to_person(const struct advice *fix)
{
	ARRAY_EACH(note, fix->notes, fix->nnotes)
		if (note->kind == NOTE_IF)
			return "only you can confirm what its fix assumes";
	return advice_needs_new_machine(fix) ? "its fix needs a machine that the file doesn't list" :
	                                       NULL;
}

static suggested_advice list_savable_fixes(struct saved_plan *p)
{
	CLEANUP(vec_release) suggested_advice all = {0};
	suggested_advice savable = {0};

	list_moves_as_fixes(p, &savable);
	suggest_list_advice(&p->rest, NO_SERVICE, &all);
	VEC_EACH(fix, &all) {
		if (fix->is_alternative || fix->kind == ADVICE_LACKS || fix->nsteps)
			continue;
		if (fix->kind == ADVICE_ACCEPTS)
			note_unsaved(p, fix, "only you can accept a risk");
		else if (why_left_to_person(fix))
			note_unsaved(p, fix, why_left_to_person(fix));
		else
			vec_push(&savable, *fix);
	}
	return savable;
}

/* Sets r->result to the text with all that is taken. Returns NULL, or why that can't be saved. */
static const char *try_taken(struct plan_round *r)
{
	struct saved_plan *p = r->plan;
	const struct model_change all = advice_join_changes(&p->arena, r->taken.at, r->taken.len);
	CLEANUP(rewritten_release) struct rewritten changes = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!rewrite_change(&p->current->source, p->current->model, &all, &changes, &why))
		return arena_strdup(&p->arena, sb_text(&why));
	struct plan_version *next = plan_version_new(&p->current->source, &changes, p->work_limit);

	if (!next || is_refused_by_diff(p->current, next) ||
	    (p->current != p->original && is_refused_by_diff(p->original, next))) {
		plan_version_free(next);
		return "'faultline diff' would refuse its fix";
	}
	plan_version_free(r->result);
	r->result = next;
	return NULL;
}

/* Takes `n` more fixes, or none of them. Returns like try_taken(). */
static const char *take_fixes(struct plan_round *r, const struct advice *fixes, size_t n)
{
	struct arena *arena = &r->plan->arena;
	const size_t before = r->taken.len;

	ARRAY_EACH(fix, fixes, n) {
		const struct model_change earlier = advice_join_changes(arena, r->taken.at, r->taken.len);

		vec_push(&r->taken, advice_without(arena, fix, &earlier, 1));
	}
	const char *why = try_taken(r);

	if (why)
		r->taken.len = before;
	return why;
}

static void take_savable_fixes(struct plan_round *r)
{
	CLEANUP(vec_release) suggested_advice fixes = list_savable_fixes(r->plan);

	if (!fixes.len || !take_fixes(r, fixes.at, fixes.len))
		return;
	VEC_EACH(fix, &fixes) {
		const char *why = work_ended(r->plan->work_limit) ? NULL : take_fixes(r, fix, 1);

		if (why)
			note_unsaved(r->plan, fix, why);
	}
}

/* ---- what is said about them ---- */

/* Lists the steps of one service, and comments on them. Returns where its entry is. */
static struct src_pos describe_part(struct plan_round *r, const struct advice *part,
                                    line_comments *ret)
{
	struct arena *arena = &r->plan->arena;
	const uint32_t service = advice_service(part);
	const struct src_pos pos = r->result->model->services[service].pos;
	CLEANUP(vec_release) advice_lines steps = {0};

	advice_list_steps(arena, part, SIZE_MAX, &steps);
	VEC_EACH(step, &steps) {
		vec_push(&r->plan->steps.saved, (struct service_remark){service, step->text});
		vec_push(ret, (struct line_comment){pos, arena_printf(arena, "planned: %s", step->text)});
	}
	return pos;
}

static void describe_fix(struct plan_round *r, const struct advice *fix, line_comments *ret)
{
	struct arena *arena = &r->plan->arena;
	CLEANUP(vec_release) advice_parts parts = advice_split_by_service(arena, fix);
	struct src_pos pos = {0};

	VEC_EACH(part, &parts)
		pos = describe_part(r, part, ret);
	ARRAY_EACH(note, fix->notes, parts.len ? fix->nnotes : 0) {
		if (note->kind == NOTE_HOW)
			vec_push(ret, (struct line_comment){pos, arena_printf(arena, "  how: %s", note->text)});
		if (note->kind == NOTE_COST)
			vec_push(&r->plan->steps.costs,
			         (struct service_remark){advice_service(fix), arena_strdup(arena, note->text)});
	}
}

/* Returns whether the round saves the moves of a service. */
static bool saves_moves_of(const struct plan_round *r, uint32_t service)
{
	CLEANUP(vec_release) edit_list moves = {0};

	suggest_list_edits(r->plan->current->model, &r->plan->rest, service, &moves);
	VEC_EACH(fix, &r->taken)
		if (moves.len && fix->change.nedits && advice_service(fix) == service)
			return true;
	return false;
}

static bool saves_any_move(const struct plan_round *r)
{
	for (uint32_t service = 0; service < r->plan->current->model->nservices; service++)
		if (saves_moves_of(r, service))
			return true;
	return false;
}

/* Lists what the moves make worse. Unlike other fixes, they are priced together. */
static void describe_costs_of_moves(struct plan_round *r)
{
	struct saved_plan *p = r->plan;

	if (!saves_any_move(r))
		return;
	VEC_EACH(c, &p->rest.latencies) {
		if (!latency_gets_worse(c) || !saves_moves_of(r, c->service))
			continue;
		const char *text = TEXT(&p->arena, sb_add_latency_change, p->current->model, c);

		vec_push(&p->steps.slower, (struct service_remark){c->service, text});
	}
	ARRAY_EACH(cost, p->rest.costs, p->rest.ncosts)
		vec_push(&p->steps.costs,
		         (struct service_remark){NO_SERVICE, arena_strdup(&p->arena, cost->text)});
}

/* Replaces r->result with the same text and its `# planned:` comments. */
static void add_planned_comments(struct plan_round *r)
{
	CLEANUP(vec_release) line_comments comments = {0};
	CLEANUP(rewritten_release) struct rewritten changes = {0};

	VEC_EACH(fix, &r->taken)
		describe_fix(r, fix, &comments);
	rewrite_with_comments(&r->result->source, &comments, &changes);
	struct plan_version *commented = plan_version_new(&r->result->source, &changes,
	                                                  r->plan->work_limit);

	if (!commented)
		return;
	plan_version_free(r->result);
	r->result = commented;
}

/* ---- all rounds ---- */

static void ask_for_rest(struct saved_plan *p, const struct suggest_question *q)
{
	const struct model_text text = rewrite_text_of_model(&p->current->source);
	const struct finding_filter filter = {suppressed_findings_filter, &p->current->source};

	vec_clear(&p->steps.unsaved);
	advise_moves(p->current->analysis, &text, q, filter, &p->rest);
}

/* Returns whether some fix of p->rest is now in p->current. */
static bool apply_rest(struct saved_plan *p)
{
	struct plan_round r = {.plan = p};

	take_savable_fixes(&r);
	if (r.result) {
		describe_costs_of_moves(&r);
		add_planned_comments(&r);
	}
	vec_free(&r.taken);
	if (!r.result)
		return false;
	suggestions_release(&p->rest);
	p->rest = (struct suggestions){0};
	if (p->current != p->original)
		plan_version_free(p->current);
	p->current = r.result;
	return true;
}

void saved_plan_find(const struct source *source, const struct suggest_question *q,
                     struct work_limit *limit, struct saved_plan *ret)
{
	*ret = (struct saved_plan){.work_limit = limit};
	ret->original = ret->current = plan_version_new(source, &(struct rewritten){0}, limit);
	if (!ret->original)
		return;
	ask_for_rest(ret, q);
	for (int round = 0; round < MAX_PLAN_ROUNDS && !work_ended(limit) && apply_rest(ret); round++)
		ask_for_rest(ret, q);
}

void saved_plan_release(struct saved_plan *p)
{
	suggestions_release(&p->rest);
	if (p->current != p->original)
		plan_version_free(p->current);
	plan_version_free(p->original);
	free_all(p->steps.saved.at, p->steps.unsaved.at, p->steps.slower.at, p->steps.costs.at);
	arena_release(&p->arena);
}
