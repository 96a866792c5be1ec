/* suggest_plan - joins the tasks of `suggest` into one numbered plan */
#include "output/suggest/plan_tasks_p.h"

#include "output/suggest/edit_plan_words.h"

/* Lists the steps of --survive, which come first. Returns their number. */
static uint32_t list_edit_plan(const struct edit_plan *plan, struct step_numbers *numbers,
                               struct document *doc, planned_lines *ret)
{
	uint32_t nsteps = 0;

	VEC_EACH(fix, &plan->fixes) {
		const size_t first = ret->len;

		planned_fix_list_lines(&doc->arena, fix, ret);
		step_numbers_assign(numbers, ret->at + first, ret->len - first);
		planned_lines_name_crossings(doc, &fix->advice, ret->at + first, ret->len - first);
	}
	VEC_EACH(line, ret)
		nsteps += !line->label;
	return nsteps;
}

struct plan_extent suggest_list_plan(const struct suggest_facts *f, struct step_numbers *numbers,
                                     struct document *doc, planned_lines *ret)
{
	CLEANUP(plan_tasks_release) plan_tasks tasks = {0};
	struct plan_extent extent = plan_tasks_list(f, doc, &tasks);

	if (f->plan && !f->is_saved)
		extent.nsteps += list_edit_plan(f->plan, numbers, doc, ret);
	size_t first = ret->len;

	plan_tasks_order(doc->model, &tasks);
	VEC_EACH(task, &tasks)
		VEC_EACH(line, &task->lines)
			vec_push(ret, *line);
	/* while the texts are those of the marks */
	step_numbers_assign(numbers, ret->at + first, ret->len - first);
	VEC_EACH(task, &tasks) {
		const struct advice moves = {doc->model, .change = task->change,
		                             .is_down = f->suggestions->is_down};

		if (task->is_moves)
			planned_lines_name_crossings(doc, &moves, &ret->at[first], task->lines.len);
		first += task->lines.len;
	}
	return extent;
}

void suggest_number_plan(const struct suggest_facts *f, struct step_numbers *numbers)
{
	const struct model *m = engine_model(analysis_engine(f->analysis));
	CLEANUP(document_release) struct document texts = {.model = m};
	CLEANUP(vec_release) planned_lines plan = {0};

	if (f->plan) /* its moves are among the suggestions, too */
		list_edit_plan(f->plan, numbers, &texts, &plan);
	else
		suggest_list_plan(f, numbers, &texts, &plan);
}

bool suggest_covers_service(const struct model *m, const struct suggestions *s, uint32_t service)
{
	ARRAY_EACH(doubt, s->doubts, s->nunknowns)
		if (suggest_service_of_finding(m, *doubt) == service)
			return true;
	return suggest_moves_service(m, s, service) || suggest_has_finding(s, service);
}
