/* suggest_scope - which failures `S` takes as real, and what it says about the simulated ones. */
#include "ui/view/suggest_scope_p.h"

#include "analysis/survive/uncovered.h"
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

bool describe_simulated_steps(struct document *doc, const struct ui *ui, struct state *real,
                              const struct model_change *plan)
{
	CLEANUP(vec_release) uncovered_harms harms = {0};

	if (state_position(real) == state_position(ui->state))
		return false;
	if (state_count_marks(ui->state, MARK_KILLED) > state_count_marks(real, MARK_KILLED))
		add_way_to_evacuate(doc, ui);
	find_uncovered_harms(real, ui->state, &doc->arena, &harms);
	if (harms.len && plan->nedits + plan->nsettings)
		drop_rescued_services(&harms, ui, plan);
	if (!harms.len)
		return false;
	document_line(doc, LABEL_RISK, "no requirement covers what happens to %s",
	              name_services_in_scope(doc, &harms, NULL));
	add_missing_requirements(doc, &harms);
	return true;
}

void find_suggestions(const struct ui *ui, const struct state *real, uint32_t shard,
                      struct work_limit *limit, struct suggestions *ret)
{
	const struct ui_checker *checker = &ui->requirements.checker;
	struct suggest_question q = {.service = NO_SERVICE};
	struct analysis *a = analysis_after(real);

	if (shard != NO_SHARD)
		q = (struct suggest_question){.service = model_service_of(ui->m, shard), .shard = &shard};
	analysis_set_work_limit(a, limit);
	advise_moves(a, &checker->text, &q, (struct finding_filter){checker->suppress, checker->with},
	             ret);
	analysis_free(a);
}
