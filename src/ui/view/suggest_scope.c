/* suggest_scope - which failures `S` takes as real, and what it says about the simulated ones. */
#include "ui/view/suggest_scope_p.h"

#include "model/changed_model.h"
#include "model/scenario.h"

enum { SERVICES_NAMED = 4 };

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

static bool has_same_cure(const struct uncovered_harm *a, const struct uncovered_harm *b)
{
	if (!a->survive || !b->survive)
		return a->survive == b->survive;
	return !strcmp(a->survive, b->survive) && a->has_survive == b->has_survive &&
	       (a->target == TARGET_DATA) == (b->target == TARGET_DATA);
}

/* Names the services that have the same cure as `like`, or all of them for NULL. */
static const char *name_services_in_scope(struct document *doc, const uncovered_harms *harms,
                                          const struct uncovered_harm *like)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(harm, harms)
		if (!like || has_same_cure(harm, like))
			vec_push(&services, harm->service);
	return document_list(doc, services.at, services.len, SERVICES_NAMED, sb_add_name_of_service);
}

static const char *value_of_survive(struct document *doc, const struct uncovered_harm *harm)
{
	return arena_printf(&doc->arena, harm->target == TARGET_DATA ? "{data: [%s]}" : "[%s]",
	                    harm->survive);
}

/* Exports and shared pages have no file for a new requirement. */
static bool can_add_requirements(const struct ui *ui)
{
	return ui->requirements.checker.text.edit && !ui->m->is_imported;
}

static bool can_describe_any(const uncovered_harms *harms)
{
	VEC_EACH(harm, harms)
		if (harm->survive)
			return true;
	return false;
}

/* Adds a line for each requirement to add, and empties `harms`. */
static void add_missing_requirements(struct document *doc, uncovered_harms *harms)
{
	while (harms->len) {
		const struct uncovered_harm first = harms->at[0];
		const char *names = name_services_in_scope(doc, harms, &first);

		if (!first.survive)
			document_line(doc, LABEL_RISK, "'survive' can't describe what happened to %s", names);
		else if (first.has_survive)
			document_line(doc, LABEL_FIX, "merge 'survive: %s' into that of %s",
			              value_of_survive(doc, &first), names);
		else
			document_line(doc, LABEL_FIX, "add 'survive: %s' to %s", value_of_survive(doc, &first),
			              names);
		VEC_KEEP(harm, harms, !has_same_cure(harm, &first));
	}
}

static void add_way_to_evacuate(struct document *doc, const struct ui *ui)
{
	document_line(doc, LABEL_MORE,
	              ui->edits.unsaved ? "to evacuate what you killed, save and run" :
	                                  "to evacuate what you killed, run");
	document_command(doc, "%s", TEXT(&doc->arena, sb_add_evacuation_command, ui));
}

/* Takes the steps again with the plan, and drops the services that then run with all their data. */
static void drop_rescued_services(uncovered_harms *harms, const struct ui *ui,
                                  const struct model_change *plan)
{
	const struct model *m = engine_model(state_first_engine(ui->state));
	CLEANUP(changed_model_release) struct changed_model then;

	if (!change_model(m, &ui->requirements.checker.text, plan, &then) ||
	    then.model->nshards < m->nshards)
		return; /* a step could name a shard that is gone */
	struct engine *e = engine_new(then.model);

	drop_rescued_harms(harms, ui->state, e);
	engine_free(e);
}

bool describe_simulated_steps(struct document *doc, const struct ui *ui, const struct state *real,
                              const struct model_change *plan, struct uncovered_failure *f)
{
	uncovered_harms *harms = &f->harms;

	if (state_count_marks(ui->state, MARK_KILLED) > state_count_marks(real, MARK_KILLED))
		add_way_to_evacuate(doc, ui);
	if (f->is_planned)
		VEC_KEEP(harm, harms, !harm->survive);
	else if (harms->len && plan->nedits + plan->nsettings)
		drop_rescued_services(harms, ui, plan);
	const bool has_harm = harms->len;

	if (can_describe_any(harms))
		document_line(doc, LABEL_RISK, "no requirement covers what happens to %s",
		              name_services_in_scope(doc, harms, NULL));
	if (can_describe_any(harms) && can_add_requirements(ui) && !f->plan.is_incomplete) {
		document_line(doc, LABEL_FIX, "apply these changes, then press %s again for a plan",
		              ui_key(ui, "suggest"));
		VEC_KEEP(harm, harms, !harm->survive);
	}
	add_missing_requirements(doc, harms);
	return has_harm;
}

void uncovered_failure_find(const struct ui *ui, struct state *real, uint32_t service,
                            struct uncovered_failure *ret)
{
	if (state_position(real) == state_position(ui->state))
		return;
	const struct model *m = engine_model(state_engine(real));
	CLEANUP(free_pointer) bool *is_needed = survival_services_in_scope(m, service);

	find_uncovered_harms(real, ui->state, &ret->arena, &ret->harms);
	VEC_KEEP(harm, &ret->harms, is_needed[harm->service]);
}

void uncovered_failure_plan(const struct ui *ui, const struct state *real, struct work_limit *limit,
                            struct uncovered_failure *f)
{
	const struct survival_question q = {engine_model(state_first_engine(real)),
	                                    &ui->requirements.checker.text,
	                                    state_position(real) ? real : NULL, limit};
	CLEANUP(vec_release) survival_wishes wishes = {0};

	VEC_EACH(harm, &f->harms)
		if (harm->survive)
			vec_push(&wishes, (struct survival_wish){harm->service, harm->survive});
	if (!wishes.len || !can_add_requirements(ui))
		return;
	survival_plan_find(&q, &wishes, &f->plan);
	f->is_planned = !f->plan.is_incomplete;
}

void uncovered_failure_release(struct uncovered_failure *f)
{
	survival_plan_release(&f->plan);
	vec_free(&f->harms);
	arena_release(&f->arena);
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
