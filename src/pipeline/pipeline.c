/* pipeline - takes one file through the stages of `check`: see stages_p.h */
#include "pipeline/pipeline_p.h"

#include "pipeline/earlier_version_p.h"
#include "pipeline/nothing_checked_p.h"
#include "pipeline/record_p.h"
#include "pipeline/stages_p.h"
#include "pipeline/unchecked_files_p.h"

/*
 * Returns an exit status for what keeps the file from being checked. `refused` describes the whole
 * file if the model is only its valid part, and is NULL otherwise.
 */
static int check_model_of_file(struct check_run *c, const struct loaded_file *loaded,
                               const struct checked_file *refused)
{
	CLEANUP(evaluation_release)
	struct evaluation e = {
		.source = &loaded->source,
		.imported = &loaded->imported,
		.model = loaded->model,
		.load_diags = refused ? &loaded->rest_diags : &loaded->diags,
	};
	CLEANUP(earlier_version_release) struct earlier_version earlier = {0};
	CLEANUP(file_findings_release) struct file_findings findings = {0};
	int status = earlier_version_load(c, loaded, &earlier);

	if (status == EXIT_OK)
		status = evaluation_begin(c, &e);
	if (status != EXIT_OK)
		return status;
	struct checked_file file = describe_placement(c, loaded, &e);

	evaluate_rules(c, &e, earlier.unchanged[DIFF_NEW], &findings);
	earlier_version_evaluate(c, &earlier);
	filter_placement(c, &file, &earlier, &findings);
	advise_file(c, &e, &findings);
	if (refused) {
		add_errors_of_left_out(loaded, &findings);
		file.edits = refused->edits;
		file.edited_services = refused->edited_services;
	} else {
		find_refused_edits(c, &findings.forms[preferred_form(&findings)].diags, &file);
	}
	render_file(c, &file, &findings);
	return EXIT_OK;
}

/* Nothing can suppress its errors, so it skips the filter. */
static void report_invalid_file(struct check_run *c, struct loaded_file *loaded)
{
	struct checked_file file = describe_placement(c, loaded, NULL);

	c->has_invalid_file = true;
	diag_sort(&loaded->diags);
	root_files_explain(&c->roots, &loaded->source, &loaded->diags);
	find_refused_edits(c, &loaded->diags, &file);
	file.diags = &loaded->diags;
	if (c->findings.journal)
		record_check(c, &file);
	if (load_rest_of_file(c, loaded))
		findings_raise_status(&c->findings, check_model_of_file(c, loaded, &file));
	else
		findings_file(&c->findings, &file, &file);
}

void check_placement_file(struct check_run *c, struct input *input)
{
	CLEANUP(loaded_file_release) struct loaded_file loaded = {0};

	if (!load_input(c, input, &loaded))
		return;
	c->has_checked = true;
	if (!loaded.model) {
		report_invalid_file(c, &loaded);
		return;
	}
	report_if_without_services(c, input, &loaded);
	findings_raise_status(&c->findings, check_model_of_file(c, &loaded, NULL));
}

/* Returns whether a manifest has a workload, or a finding that the user must fix or accept. */
static bool has_checked_resource(const struct checked_manifest *m)
{
	DIAG_EACH(d, &m->diags)
		if (d->severity > SEVERITY_NOTE)
			return true;
	return m->workloads.n > 0;
}

static bool has_unchecked_resource(const struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		if (d->units || d->is_undecided)
			return true;
	return false;
}

void check_manifest_file(struct check_run *c, struct checked_manifest *m)
{
	CLEANUP(file_findings_release) struct file_findings findings = {0};
	struct checked_file file = describe_manifest(c, m);

	m->is_reported = true;
	if (m->is_template) {
		c->skipped_templates = true;
		note_unchecked_file(c, m->path, "Helm templates");
		findings_unchecked(&c->findings, m->source.name, NULL);
		return;
	}
	c->checked_manifests = true;
	c->has_checked |= has_checked_resource(m);
	c->has_kustomization |= m->is_patch && m->is_named;
	findings.forms[FORM_MERGED] = (struct finding_list){.exists = true, .diags = m->diags};
	m->diags = (struct diag_list){0};
	filter_manifest(c, &file, m, &findings);
	file.diags = &findings.forms[FORM_MERGED].diags;
	if (has_unchecked_resource(file.diags))
		vec_push(&c->unseen_workloads, m->path);
	suspect_regression(c, &file);
	render_file(c, &file, &findings);
}
