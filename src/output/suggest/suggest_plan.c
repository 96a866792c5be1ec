/* suggest_plan - numbers the plan of `suggest`, and after it the tasks that are left to a person */
#include "output/suggest/plan_tasks_p.h"

#include "output/suggest/edit_plan_words.h"

/* The names of crossed domains come last, because a mark finds its number by the plain text. */
static void number_steps(struct step_numbers *numbers, struct document *doc,
                         const struct advice *fix, struct planned_line *lines, size_t n)
{
	step_numbers_assign(numbers, lines, n);
	if (fix->change.nedits)
		planned_lines_name_crossings(doc, fix, lines, n);
}

/* Returns the number of the steps. */
static uint32_t list_edit_plan(const struct edit_plan *plan, struct step_numbers *numbers,
                               struct document *doc, planned_lines *ret)
{
	uint32_t nsteps = 0;

	VEC_EACH(fix, &plan->fixes) {
		const size_t first = ret->len;

		planned_fix_list_lines(&doc->arena, fix, ret);
		number_steps(numbers, doc, &fix->advice, ret->at + first, ret->len - first);
	}
	VEC_EACH(line, ret)
		nsteps += !line->label;
	return nsteps;
}

struct plan_extent suggest_list_plan(const struct suggest_facts *f, struct step_numbers *numbers,
                                     struct document *doc, struct listed_plan *ret)
{
	CLEANUP(plan_tasks_release) plan_tasks tasks = {0};
	struct plan_extent extent = plan_tasks_list(f, doc, &tasks);

	if (f->plan && !f->is_saved)
		extent.nplanned = list_edit_plan(f->plan, numbers, doc, &ret->planned);
	extent.nedits += extent.nplanned;
	sort_by_urgency(doc->model, tasks.at, tasks.len, sizeof(*tasks.at));
	VEC_EACH(task, &tasks) {
		number_steps(numbers, doc, &task->fix, task->lines.at, task->lines.len);
		vec_append_all(&ret->left, &task->lines);
	}
	return extent;
}

void listed_plan_release(struct listed_plan *plan)
{
	free_all(plan->planned.at, plan->left.at);
}

void suggest_number_plan(const struct suggest_facts *f, struct step_numbers *numbers)
{
	const struct model *m = engine_model(analysis_engine(f->analysis));
	CLEANUP(document_release) struct document texts = {.model = m};
	CLEANUP(listed_plan_release) struct listed_plan lines = {0};
	struct plan_extent extent = suggest_list_plan(f, numbers, &texts, &lines);

	plan_extent_release(&extent);
}

bool suggest_covers_service(const struct model *m, const struct suggestions *s, uint32_t service)
{
	ARRAY_EACH(doubt, s->doubts, s->nunknowns)
		if (suggest_service_of_finding(m, *doubt) == service)
			return true;
	return suggest_moves_service(m, s, service) || suggest_has_finding(s, service);
}
