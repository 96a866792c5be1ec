/*
 * saved_plan - writes the fixes of `suggest` into a copy of the text
 *
 * A fix can uncover the next problem, so this asks again until nothing more can be saved. That is
 * also why a second run changes nothing.
 */
#include "cli/saved_plan_p.h"

#include "advice/adviser.h"
#include "advice/new_leaders.h"
#include "analysis/diff/diff.h"
#include "check/missed_requirements.h"
#include "check/settings/suppressed_findings.h"
#include "loader/load_quietly.h"
#include "loader/plan_marks.h"
#include "loader/rewrite/rewrite.h"
#include "model/implied.h"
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
		{old->source.name, old->model, old->analysis, .findings = &old->findings,
	     .origin = {old->model, .text = rewrite_text_of_model(&old->source)}},
		{new->source.name, new->model, new->analysis, .findings = &new->findings,
	     .origin = {new->model, .text = rewrite_text_of_model(&new->source)}},
	};
	struct diff *d = diff_new(files);
	const bool is_worse = diff_senses(d) & DIFF_WORSE;

	diff_free(d);
	return is_worse;
}

/* ---- the fixes of one round ---- */

struct plan_round {
	struct saved_plan *plan;
	const struct suggestions *found;
	suggested_advice taken;      /* each without the edits of those before it */
	struct plan_version *result; /* with these edits, or NULL */
};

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

static suggested_advice list_savable_fixes(struct saved_plan *p, const struct model *m,
                                           const struct suggestions *found)
{
	const struct advice moves = suggest_advice_of_moves(&p->arena, m, found);
	CLEANUP(vec_release) advice_parts of_services = advice_split_by_service(&p->arena, &moves);
	CLEANUP(vec_release) suggested_advice all = {0};
	suggested_advice savable = {0};

	VEC_EACH(part, &of_services)
		vec_push(&savable, *part);
	suggest_list_advice(found, NO_SERVICE, &all);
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

/*
 * Sets r->result to the text with all that is taken. Returns NULL, or why that can't be saved. Sets
 * *ret_is_reordered if a survivor was put at the head of a list.
 */
static const char *try_text(struct plan_round *r, bool hands_over_to_new, bool *ret_is_reordered)
{
	struct saved_plan *p = r->plan;
	const struct model_change taken = advice_join_changes(&p->arena, r->taken.at, r->taken.len);
	const struct model_text text = rewrite_text_of_model(&p->current->source);
	const struct leader_question q = {p->current->model, &text, taken, taken,
	                                  .hands_over_to_new = hands_over_to_new};
	CLEANUP(rewritten_release) struct rewritten changes = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	CLEANUP(vec_release) planned_lines lines = {0};

	VEC_EACH(fix, &r->taken)
		advice_list_planned_lines(&p->arena, fix, &lines);
	step_numbers_assign(&p->steps.numbers, lines.at, lines.len);
	const struct model_change all = new_leaders_list_first(&p->arena, &q, &lines);

	*ret_is_reordered = all.nedits > taken.nedits;
	if (!rewrite_change(&p->current->source, p->current->model, &all, &changes, &why))
		return arena_strdup(&p->arena, sb_text(&why));
	const char *unmarked = rewritten_mark_plan(&changes, &p->current->source, p->current->model,
	                                           &lines);

	if (unmarked)
		return unmarked;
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

/* Like try_text(). If a survivor mustn't stay the leader, it hands over to the new member. */
static const char *try_taken(struct plan_round *r)
{
	bool is_reordered;
	const char *why = try_text(r, false, &is_reordered);

	return why && is_reordered ? try_text(r, true, &is_reordered) : why;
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
	CLEANUP(vec_release)
	suggested_advice fixes = list_savable_fixes(r->plan, r->plan->current->model, r->found);

	if (!fixes.len || !take_fixes(r, fixes.at, fixes.len))
		return;
	VEC_EACH(fix, &fixes) {
		const char *why = work_ended(r->plan->work_limit) ? NULL : take_fixes(r, fix, 1);

		if (why)
			note_unsaved(r->plan, fix, why);
	}
}

/* ---- what is said about them ---- */

static void record_saved_fix(struct saved_plan *p, const struct advice *fix)
{
	CLEANUP(vec_release) advice_parts parts = advice_split_by_service(&p->arena, fix);

	VEC_EACH(part, &parts) {
		CLEANUP(vec_release) advice_lines lines = {0};

		advice_list_steps(&p->arena, part, SIZE_MAX, &lines);
		VEC_EACH(line, &lines)
			vec_push(&p->steps.saved,
			         (struct planned_line){advice_service(part), line->label,
			                               .text = arena_strdup(&p->arena, line->text)});
	}
	ARRAY_EACH(note, fix->notes, fix->nstated)
		if (note->kind == NOTE_COST)
			vec_push(&p->steps.costs,
			         (struct service_remark){parts.len == 1 ? advice_service(fix) : NO_SERVICE,
			                                 arena_strdup(&p->arena, note->text)});
	edit_log_add_change(&p->edits, &fix->change, 0);
}

/*
 * Compares the final text with the original, because a later fix can end the cost of a first one.
 */
static void record_final_costs(struct saved_plan *p)
{
	const struct model_text text = rewrite_text_of_model(&p->original->source);
	struct advice whole = {p->original->model,
	                       .change = edit_log_change(&p->edits, 0, p->edits.made)};
	const uint32_t nshards = model_count_own_shards(whole.model);
	CLEANUP(vec_release) edit_list edits = {0};
	CLEANUP(vec_release) setting_edits settings = {0};

	/* a service that the plan has added can't be worse than before */
	ARRAY_EACH(edit, whole.change.edits, whole.change.nedits)
		if (edit->shard < nshards)
			vec_push(&edits, *edit);
	ARRAY_EACH(setting, whole.change.settings, whole.change.nsettings)
		if (setting->service < model_count_own_services(whole.model))
			vec_push(&settings, *setting);
	whole.change = (struct model_change){edits.at, edits.len, settings.at, settings.len};
	advise_costs(&text, &p->arena, &whole);
	ARRAY_EACH(note, whole.notes, whole.nnotes)
		if (note->kind == NOTE_COST)
			vec_push(&p->steps.costs, (struct service_remark){NO_SERVICE, note->text});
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
	const struct suggest_facts facts = {.analysis = p->current->analysis, .suggestions = &p->rest};
	const size_t first = p->steps.saved.len;
	struct plan_round r = {p, .found = &p->rest};

	suggest_number_plan(&facts, &p->steps.numbers);
	take_savable_fixes(&r);
	VEC_EACH(fix, &r.taken)
		record_saved_fix(p, fix);
	if (r.taken.len)
		step_numbers_assign_saved(&p->steps.numbers, p->steps.saved.at + first,
		                          p->steps.saved.len - first);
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
	*ret = (struct saved_plan){.work_limit = limit, .steps.service = q->service};
	ret->original = ret->current = plan_version_new(source, &(struct rewritten){0}, limit);
	if (!ret->original)
		return;
	ret->steps.numbers.last = plan_marks_find(source, ret->original->model).last_number;
	ask_for_rest(ret, q);
	for (int round = 0; round < MAX_PLAN_ROUNDS && !work_ended(limit) && apply_rest(ret); round++)
		ask_for_rest(ret, q);
	if (ret->edits.made && !work_ended(limit))
		record_final_costs(ret);
}

/* ---- without trying ---- */

static bool announces_refusal(const struct advice_note *notes, size_t n)
{
	ARRAY_EACH(note, notes, n)
		if (!strcmp(note->text, COST_OF_REFUSAL))
			return true;
	return false;
}

/* What `diff` refuses alone can pass with another fix of the same service. */
static bool is_refused_alone(const suggested_advice *all, const struct advice *fix)
{
	if (!announces_refusal(fix->notes, fix->nnotes))
		return false;
	VEC_EACH(other, all)
		if (other != fix && advice_service(other) == advice_service(fix))
			return false;
	return true;
}

static bool edits_only_listed_shards(const struct advice *fix)
{
	ARRAY_EACH(edit, fix->change.edits, fix->change.nedits)
		if (shard_why_unmovable(fix->model, edit->shard))
			return false;
	return true;
}

bool saved_plan_has_savable_fix(const struct source *source, const struct model *m,
                                const struct suggestions *found)
{
	CLEANUP(saved_plan_release) struct saved_plan p = {0};
	CLEANUP(vec_release) suggested_advice fixes = list_savable_fixes(&p, m, found);

	if (source->encoding || (fixes.len == 1 && announces_refusal(found->costs, found->ncosts)))
		return false;
	VEC_EACH(fix, &fixes)
		if (rewrite_can_mark_service(source, m, advice_service(fix)) &&
		    edits_only_listed_shards(fix) && !is_refused_alone(&fixes, fix))
			return true;
	return false;
}

void saved_plan_release(struct saved_plan *p)
{
	suggestions_release(&p->rest);
	if (p->current != p->original)
		plan_version_free(p->current);
	plan_version_free(p->original);
	free_all(p->steps.saved.at, p->steps.unsaved.at, p->steps.costs.at, p->steps.files.at,
	         p->steps.broken_roots.at);
	step_numbers_release(&p->steps.numbers);
	edit_log_release(&p->edits);
	arena_release(&p->arena);
}
