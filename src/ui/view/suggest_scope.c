/* suggest_scope - what `S` and `M` are about: the selection, and the failures that are real */
#include "ui/view/suggest_scope_p.h"

#include "model/scenario.h"

size_t count_real_steps(const struct ui *ui)
{
	const struct scenario *found = scenario_named(ui->m, AS_FOUND);
	size_t n = 0;

	while (found && n < found->nsteps && n < state_position(ui->state) &&
	       step_equals(state_step_at(ui->state, n), &found->steps[n]))
		n++;
	return n;
}

void list_real_failures(const struct ui *ui, place_list *ret)
{
	for (size_t i = 0, n = count_real_steps(ui); i < n; i++)
		ARRAY_EACH(a, state_step_at(ui->state, i)->actions, state_step_at(ui->state, i)->nactions)
			if (a->verb == VERB_KILL)
				vec_push(ret, a->place);
}

struct suggest_scope selected_scope(const struct ui *ui)
{
	const struct view *front = ui->views[ui_in_panel(ui, ui_front_id(ui))];
	const uint32_t service = front->service ? front->service(ui) : NO_SERVICE;
	const uint32_t shard = ui->subject == VIEW_SHARDS ? ui_shard_in(ui, VIEW_SHARDS) : NO_SHARD;

	if (service != NO_SERVICE || shard == NO_SHARD)
		return (struct suggest_scope){service, NO_SHARD};
	return (struct suggest_scope){model_service_of(ui->m, shard), shard};
}

void find_suggestions(const struct ui *ui, const struct state *real, struct suggest_scope scope,
                      struct work_limit *limit, struct suggestions *ret)
{
	const struct ui_checker *checker = &ui->requirements.checker;
	const struct suggest_question q = {scope.service,
	                                   .shard = scope.shard == NO_SHARD ? NULL : &scope.shard};
	struct analysis *a = analysis_after(real);

	analysis_set_work_limit(a, limit);
	advise_moves(a, &checker->text, &q, (struct finding_filter){checker->suppress, checker->with},
	             ret);
	analysis_free(a);
}
