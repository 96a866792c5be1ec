/* saved_plan - writes an edit plan into a copy of the text, and asks what is left to do there */
#include "cli/saved_plan_p.h"

#include "advice/new_leaders.h"
#include "check/settings/suppressed_findings.h"
#include "loader/load_quietly.h"
#include "loader/plan_marks.h"
#include "loader/rewrite/rewrite.h"
#include "output/suggest/marked_edits.h"
#include "output/words/advice_words.h"

static const struct model *model_in_question(const struct saving_question *q)
{
	return engine_model(analysis_engine(q->analysis));
}

static void ask_for_advice(const struct saving_question *q, const struct source *source,
                           struct analysis *a, struct suggestions *ret)
{
	const struct model_text text = rewrite_text_of_model(source);

	advise_moves(a, &text, &q->limits,
	             (struct finding_filter){suppressed_findings_filter, (void *)source}, ret);
}

/* Returns why only a person can follow a piece of advice, or NULL. */
static const char *why_left_to_person(const struct advice *fix)
{
	if (fix->kind == ADVICE_ACCEPTS)
		return "only you can accept a risk";
	ARRAY_EACH(note, fix->notes, fix->nnotes)
		if (note->kind == NOTE_IF)
			return "only you can confirm what its fix assumes";
	return advice_needs_new_machine(fix) ? "its fix needs a machine that the file doesn't list" :
	                                       NULL;
}

/* Lists the edits that `suggest` proposes: the moves of each service, and then the other fixes. */
static suggested_advice list_proposed_edits(struct arena *arena, const struct model *m,
                                            const struct suggestions *found)
{
	const struct advice moves = suggest_advice_of_moves(arena, m, found);
	CLEANUP(vec_release) advice_parts of_services = advice_split_by_service(arena, &moves);
	CLEANUP(vec_release) suggested_advice others = {0};
	suggested_advice all = {0};

	vec_append_all(&all, &of_services);
	suggest_list_advice(found, NO_SERVICE, &others);
	VEC_EACH(fix, &others)
		if (!fix->is_alternative && fix->kind != ADVICE_LACKS && !fix->nsteps)
			vec_push(&all, *fix);
	return all;
}

/* ---- the plan ---- */

struct trial_save {
	const struct saving_question *q;
	struct strbuf why;
};

static const char *why_unmarkable(void *with, const struct model_change *change)
{
	struct trial_save *t = with;
	CLEANUP(edit_log_release) struct edit_log log = {0};
	CLEANUP(rewritten_release) struct rewritten changes = {0};

	edit_log_add_change(&log, change, 0);
	log.groups.at->is_fix = true;
	sb_clear(&t->why);
	return marked_edits_write(t->q->source, model_in_question(t->q), &log, &changes, &t->why) ?
	           NULL :
	           sb_text(&t->why);
}

/* With `tries_marks`, the plan leaves out the services whose steps the text can't mark. */
static void find_edit_plan(const struct saving_question *q, bool tries_marks, struct edit_plan *ret)
{
	const struct model *m = model_in_question(q);
	const struct model_text text = rewrite_text_of_model(q->source);
	CLEANUP(free_pointer) bool *scope = xcalloc(m->nservices + 1ul, sizeof(*scope));
	struct trial_save trial = {.q = q};
	struct plan_question question = {.model = m,
	                                 .text = &text,
	                                 .scope = scope,
	                                 .moves = {q->limits.service, .level = q->limits.level},
	                                 .down = q->limits.down,
	                                 .filter = {suppressed_findings_filter, (void *)q->source},
	                                 .why_unsavable = tries_marks ? why_unmarkable : NULL,
	                                 .with = &trial,
	                                 .work_limit = analysis_work_limit(q->analysis)};

	for (uint32_t v = 0; v < m->nservices; v++)
		scope[v] = q->limits.service == NO_SERVICE || v == service_owner(m, q->limits.service);
	if (q->failure)
		services_mark_dependencies(m, scope);
	for (uint32_t v = 0; q->failure && v < model_count_own_services(m); v++)
		if (scope[v])
			vec_push(&question.requirements, (struct new_requirement){v, .failure = q->failure});
	edit_plan_find(&question, ret);
	vec_free(&question.requirements);
	sb_release(&trial.why);
}

/* ---- its steps ---- */

/* Appends the edits of a fix that the list doesn't have yet, if there are any. */
static void add_new_edits(struct arena *arena, const struct advice *fix, suggested_advice *list)
{
	CLEANUP(vec_release) VEC(struct model_change) earlier = {0};

	VEC_EACH(known, list)
		vec_push(&earlier, known->change);
	const struct advice rest = advice_without(arena, fix, earlier.at, earlier.len);

	if (rest.change.nedits || rest.change.nsettings)
		vec_push(list, rest);
}

/*
 * Lists the plan's fixes. Without --survive, the user has seen them among other steps, so they keep
 * the form and the numbers that they have in `preview`.
 */
static suggested_advice list_saved_fixes(const struct saving_question *q, struct saved_plan *p,
                                         struct suggestions *preview)
{
	const struct suggest_facts facts = {.analysis = q->analysis, .suggestions = preview};
	suggested_advice fixes = {0};

	if (!q->failure) {
		ask_for_advice(q, q->source, q->analysis, preview);
		suggest_number_plan(&facts, &p->steps.numbers);
	}
	CLEANUP(vec_release)
	suggested_advice shown = list_proposed_edits(&p->arena, model_in_question(q), preview);

	VEC_EACH(fix, &shown)
		if (!why_left_to_person(fix) && model_change_is_among(&fix->change, &p->plan.change, 1))
			add_new_edits(&p->arena, fix, &fixes);
	VEC_EACH(fix, &p->plan.fixes)
		add_new_edits(&p->arena, &fix->advice, &fixes);
	return fixes;
}

static void record_saved_steps(struct saved_plan *p, const suggested_advice *fixes)
{
	VEC_EACH(fix, fixes) {
		CLEANUP(vec_release) advice_parts parts = advice_split_by_service(&p->arena, fix);

		VEC_EACH(part, &parts) {
			CLEANUP(vec_release) advice_lines lines = {0};

			advice_list_steps(&p->arena, part, SIZE_MAX, &lines);
			VEC_EACH(line, &lines)
				vec_push(&p->steps.saved,
				         (struct planned_line){advice_service(part), line->label,
				                               .text = arena_strdup(&p->arena, line->text)});
		}
	}
	step_numbers_assign_saved(&p->steps.numbers, p->steps.saved.at, p->steps.saved.len);
	VEC_EACH(fix, &p->plan.fixes)
		ARRAY_EACH(note, fix->advice.notes, fix->advice.nnotes) {
			const bool names_service = note >= fix->advice.notes + fix->advice.nstated;

			if (note->kind == NOTE_COST)
				vec_push(
					&p->steps.costs,
					(struct service_remark){
						names_service ? NO_SERVICE : advice_service(&fix->advice), note->text});
		}
}

/* Writes the plan with its marks. Returns false if the text can't have them. */
static bool write_marked_plan(const struct saving_question *q, struct saved_plan *p,
                              struct rewritten *ret)
{
	const struct model *m = model_in_question(q);
	const struct model_text text = rewrite_text_of_model(q->source);
	const struct leader_question leaders = {m, &text, p->plan.change, .steps = p->plan.change};
	CLEANUP(suggestions_release) struct suggestions preview = {0};
	CLEANUP(vec_release) suggested_advice fixes = list_saved_fixes(q, p, &preview);
	CLEANUP(vec_release) planned_lines lines = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	VEC_EACH(fix, &fixes)
		advice_list_planned_lines(&p->arena, fix, &lines);
	step_numbers_assign(&p->steps.numbers, lines.at, lines.len);
	const struct model_change all = new_leaders_list_first(&p->arena, &leaders, &lines);

	if (!rewrite_change(q->source, m, &all, ret, &why) ||
	    rewritten_mark_plan(ret, q->source, m, &lines))
		return false;
	record_saved_steps(p, &fixes);
	return true;
}

/* ---- the changed text ---- */

/* Sets `source` and `analysis` to the text with the plan. Returns false if it can't be written. */
static bool apply_plan(const struct saving_question *q, struct saved_plan *p)
{
	CLEANUP(rewritten_release) struct rewritten changes = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	step_numbers_release(&p->steps.numbers);
	p->steps.numbers = (struct step_numbers){
		.last = plan_marks_find(q->source, model_in_question(q)).last_number};
	if (!p->plan.change.nedits && !p->plan.change.nsettings)
		return true;
	if (q->marks_steps ?
	        !write_marked_plan(q, p, &changes) :
	        !rewrite_change(q->source, model_in_question(q), &p->plan.change, &changes, &why))
		return false;
	rewritten_source(&changes, q->source, q->source->name, &p->changed);
	p->model = load_quietly(&p->changed);
	if (!p->model) {
		source_release(&p->changed);
		return false;
	}
	p->source = &p->changed;
	p->analysis = analysis_new(engine_new(p->model));
	analysis_set_work_limit(p->analysis, analysis_work_limit(q->analysis));
	return true;
}

static void list_unsaved(struct saved_plan *p)
{
	CLEANUP(vec_release)
	suggested_advice rest = list_proposed_edits(
		&p->arena, engine_model(analysis_engine(p->analysis)), &p->rest);

	VEC_EACH(fix, &rest)
		if (why_left_to_person(fix))
			vec_push(&p->steps.unsaved,
			         (struct service_remark){advice_service(fix), why_left_to_person(fix)});
	VEC_EACH(one, &p->plan.left_out)
		if (one->refusal && !one->failure)
			vec_push(&p->steps.unsaved, (struct service_remark){one->service, one->refusal});
}

bool saved_plan_find(const struct saving_question *q, struct saved_plan *ret)
{
	*ret = (struct saved_plan){
		.source = q->source, .analysis = q->analysis, .steps.service = q->limits.service};
	find_edit_plan(q, false, &ret->plan);
	if (!apply_plan(q, ret)) {
		edit_plan_release(&ret->plan);
		find_edit_plan(q, true, &ret->plan);
		if (!apply_plan(q, ret))
			return false;
	}
	ask_for_advice(q, ret->source, ret->analysis, &ret->rest);
	list_unsaved(ret);
	return !work_ended(analysis_work_limit(q->analysis));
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
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) suggested_advice fixes = list_proposed_edits(&arena, m, found);

	VEC_KEEP(fix, &fixes, !why_left_to_person(fix));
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
	if (p->model) {
		struct engine *e = analysis_engine(p->analysis);

		analysis_free(p->analysis);
		engine_free(e);
		model_free(p->model);
		source_release(&p->changed);
	}
	free_all(p->steps.saved.at, p->steps.unsaved.at, p->steps.costs.at, p->steps.files.at,
	         p->steps.broken_roots.at);
	step_numbers_release(&p->steps.numbers);
	edit_plan_release(&p->plan);
	arena_release(&p->arena);
}
