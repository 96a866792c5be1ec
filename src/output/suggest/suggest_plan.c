/* suggest_plan - joins the tasks of `suggest` into one numbered plan */
#include "output/suggest/plan_tasks_p.h"

/* Returns the widest domain around `place` that doesn't contain `other`. */
static place_id widest_without(const struct model *m, place_id place, place_id other)
{
	if (place >= m->ndomains || other >= m->ndomains)
		return place;
	while (place != ROOT && !domain_contains(m, m->domains[place].parent, other))
		place = m->domains[place].parent;
	return place;
}

/* Adds the wider domains that a move leaves and enters to its step: "(us-a to us-c)". */
static void name_crossing(struct document *doc, const struct replica_edit *move,
                          struct planned_line *step)
{
	const place_id from = widest_without(doc->model, move->from, move->to);
	const place_id to = widest_without(doc->model, move->to, move->from);
	const uint32_t service = model_service_of(doc->model, move->shard);

	if (service_has_unwritten_shards(doc->model, service)) /* the machines tell which is meant */
		step->text = document_text(doc, "move {service %u} from {place %u} to {place %u}", service,
		                           move->from, move->to);
	if (from != move->from)
		step->text = document_text(doc, "%s ({place %u} to {place %u})", step->text, from, to);
}

/* `lines` are those of the task in the plan. */
static void name_crossings(const struct suggestions *s, const struct plan_task *task,
                           struct document *doc, struct planned_line *lines)
{
	const struct advice moves = {doc->model, .change = task->change, .is_down = s->is_down};
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&doc->arena, &moves);
	size_t next = 0;

	ARRAY_EACH(line, lines, task->lines.len) {
		if (line->label || next == steps.len)
			continue;
		const struct model_change *own = &steps.at[next++].part.change;

		if (own->nedits == 1)
			name_crossing(doc, own->edits, line);
	}
}

struct plan_extent suggest_list_plan(const struct suggest_facts *f, struct step_numbers *numbers,
                                     struct document *doc, planned_lines *ret)
{
	CLEANUP(plan_tasks_release) plan_tasks tasks = {0};
	const struct plan_extent extent = plan_tasks_list(f, doc, &tasks);
	size_t first = 0;

	plan_tasks_order(doc->model, &tasks);
	VEC_EACH(task, &tasks)
		VEC_EACH(line, &task->lines)
			vec_push(ret, *line);
	step_numbers_assign(numbers, ret->at, ret->len); /* while the texts are those of the marks */
	VEC_EACH(task, &tasks) {
		if (task->is_moves)
			name_crossings(f->suggestions, task, doc, &ret->at[first]);
		first += task->lines.len;
	}
	return extent;
}

void suggest_number_plan(const struct suggest_facts *f, struct step_numbers *numbers)
{
	const struct model *m = engine_model(analysis_engine(f->analysis));
	CLEANUP(document_release) struct document texts = {.model = m};
	CLEANUP(vec_release) planned_lines plan = {0};

	suggest_list_plan(f, numbers, &texts, &plan);
}

bool suggest_covers_service(const struct model *m, const struct suggestions *s, uint32_t service)
{
	ARRAY_EACH(doubt, s->doubts, s->nunknowns)
		if (suggest_service_of_finding(m, *doubt) == service)
			return true;
	return suggest_moves_service(m, s, service) || suggest_has_finding(s, service);
}
