/* evaluate - the stage of `check` that runs the rules on a loaded placement */
#include "input/settings/missing_survive.h"
#include "pipeline/degraded_cluster.h"
#include "pipeline/stages_p.h"
#include "sql/tables/query.h"

int evaluation_begin(struct check_run *c, struct evaluation *e)
{
	struct work_limit *work_limit = &c->task.work_limit;
	/* `watch --once` asks for the current state of a placement, too */
	const bool is_as_found = e->imported->any || c->set->once;

	e->room = exported_room_check(&e->pods, c->in, e->source, e->model, work_limit, &e->room_diags);
	e->engine = engine_new(e->model);
	const int status = start_point_create(
		c->in, e->engine, is_as_found ? as_found_scenario(e->model) : NULL, &e->start);
	if (status != EXIT_OK)
		return status;
	if (e->start.ignores_as_found && !c->in->output.quiet)
		as_found_note_ignored(e->source, e->imported, e->model, as_found_fix(c->in));
	e->analysis = start_point_analysis(e->engine, &e->start);
	analysis_set_work_limit(e->analysis, work_limit);
	work_set_progress(work_limit, "checking files", c->nchecked, c->ninputs);
	if (e->start.found) {
		export_status_compute(e->analysis, e->start.found, &e->now);
		e->now.after = e->start.more ? c->in->input.after : NULL;
		e->now.scenario = e->imported->any ? NULL : AS_FOUND;
		e->healthy = e->start.more ? NULL : analysis_new(e->engine);
	}
	return EXIT_OK;
}

void evaluation_release(struct evaluation *e)
{
	requirement_results_release(&e->results);
	diag_release(&e->custom_diags);
	diag_release(&e->room_diags);
	exported_room_release(&e->pods);
	analysis_free(e->healthy);
	analysis_free(e->analysis);
	state_free(e->start.state);
	engine_free(e->engine);
	export_status_release(&e->now);
}

static void run_builtin_rules(struct evaluation *e, enum check_detail detail, const bool *skipped,
                              struct finding_list *ret)
{
	ret->exists = true;
	diag_append(&ret->diags, e->load_diags, 0);
	ret->diags.dropped = e->load_diags->dropped; /* these still count */
	ret->diags.warnings = e->load_diags->warnings;
	ret->diags.notes = e->load_diags->notes;
	diag_append(&ret->diags, &e->room_diags, 0);
	vec_clear(&e->results.unseen); /* each form finds the same ones */
	if (e->healthy)
		check_degraded(e->healthy, e->analysis, &e->now, detail, &ret->diags, &e->results);
	else
		check_requirements(e->analysis, detail, skipped, &ret->diags, &e->results);
}

void evaluate_rules(struct check_run *c, struct evaluation *e, const bool *skipped,
                    struct file_findings *ret)
{
	requirement_results_begin(&e->results, e->model);
	e->results.is_of_present_state = c->set->once;
	if (compares_findings(c)) { /* the filter merges those that are left */
		run_builtin_rules(e, CHECK_MEASURED, skipped, &ret->forms[FORM_BY_SHARD]);
	} else {
		/* the counts in the journal must not depend on the format */
		if (findings_want(&c->findings, false) || c->findings.journal)
			run_builtin_rules(e, CHECK_MERGED, NULL, &ret->forms[FORM_MERGED]);
		if (findings_want(&c->findings, true))
			run_builtin_rules(e, CHECK_UNIDENTIFIED, NULL, &ret->forms[FORM_BY_SHARD]);
	}
	query_check_rules(e->analysis, &c->rules, &e->custom_diags);
	if (!e->imported->any)
		add_missing_survive(&(struct survive_policy){c->nearest, .selection = &c->selection},
		                    e->source, e->model, &e->custom_diags);
	ARRAY_EACH(list, ret->forms, FINDING_FORMS) {
		if (!list->exists)
			continue;
		diag_append(&list->diags, &e->custom_diags, 0);
		imported_set_positions(e->imported, e->model, &list->diags);
	}
}

void file_findings_release(struct file_findings *f)
{
	ARRAY_EACH(list, f->forms, FINDING_FORMS) {
		vec_free(&list->suppressed);
		diag_release(&list->diags);
	}
}
