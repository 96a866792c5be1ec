/* load - the stage of `check` that reads a placement file, or the exports of one cluster */
#include "input/exports/settings_from_outputs.h"
#include "input/read_files.h"
#include "input/unstaged_files.h"
#include "io/environment.h"
#include "io/input_file.h"
#include "pipeline/baseline_p.h"
#include "pipeline/stages_p.h"
#include "pipeline/unchecked_files_p.h"

/* Reads a file, or reports why that fails. Returns whether the file has to be checked. */
static bool read_input(struct check_run *c, const struct input *input, struct source *ret,
                       struct imported *ret_imported)
{
	struct read_error error = {.path = input->path};
	bool named = is_named_by_user(c, input);
	CLEANUP(vec_release) word_list paths = {0};
	int status;

	vec_push(&paths, input->path);
	for (size_t i = 0; i < input->more.len; i++)
		vec_push(&paths, input->more.at[i]);
	if (named)
		status = files_read(c->in, &(struct files){paths.at, paths.len}, ret, ret_imported, &error);
	else
		status = input_file_read(ret, input->path, &error.why) ? EXIT_OK : EXIT_IO;
	if (status == EXIT_IO) {
		report_unreadable(c, error.path, error.why);
	} else if (status == EXIT_USAGE) {
		findings_raise_status(&c->findings, status);
	} else if (named || load_is_placement_file(ret)) {
		files_note_unused_topology(c->in, ret, ret_imported);
		return true;
	} else if (!is_baseline_file(ret)) {
		note_skipped_file(c, input->path, ret);
		if (!hook_hides_file(input->path))
			findings_unchecked(&c->findings, ret->name, NULL);
	}
	return false;
}

/*
 * Compares a placement file with the output of its commands: see settings_compare_with_outputs().
 */
static void compare_outputs(struct check_run *c, const struct input *input, struct source *source,
                            const struct model *m, struct diag_list *diags)
{
	for (size_t i = 0; i < input->settings.len; i++) {
		const char *path = input->settings.at[i], *why;
		struct source file;

		if (!input_file_read(&file, path, &why)) {
			report_unreadable(c, path, why);
			continue;
		}
		const struct source *kept = source_add_export(source, &file);
		if (kept)
			settings_compare_with_outputs(m, kept, diags);
	}
}

/* Returns whether a service lists no failure after which its machines must carry the load. */
static bool has_unchecked_load(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (!sv->implied && !sv->nsurvive && !sv->load_requirements_pos.line)
			return true;
	return false;
}

static void apply_arguments(struct check_run *c, const struct input *input,
                            struct loaded_file *file)
{
	if (c->is_alone)
		input_assume(file->model, &c->in->input.assumed);
	else
		input_assume_quietly(file->model, &c->in->input.assumed);
	compare_outputs(c, input, &file->source, file->model, &file->diags);
	c->skipped_load |= c->in->input.load.text && has_unchecked_load(file->model);
}

bool load_input(struct check_run *c, struct input *input, struct loaded_file *ret)
{
	if (input->is_covered || (!is_named_by_user(c, input) && is_excluded(c, input->path)))
		return false;
	if (!read_input(c, input, &ret->source, &ret->imported))
		return false;
	ret->diags.cap = findings_for_people(&c->findings) ? TEXT_CAP : 0;
	ret->source.usual_load = share_given(&c->in->input.load);
	enum load_result result = files_load(&ret->source, &ret->imported, &ret->diags, &ret->model);

	long_task_catch_interrupts(&c->task);
	if (ret->imported.any) /* an import counts no work, but can use up the time */
		work_read_clock(&c->task.work_limit);
	if (c->set->once && ret->imported.diags.errors) /* the state of the cluster is unknown */
		findings_raise_status(&c->findings, EXIT_IO);
	if (result == LOAD_OK && unstaged_files_refuse(&ret->source, &ret->diags, &ret->model))
		result = LOAD_FAILED;
	if (result == LOAD_FAILED)
		return !input->is_included;
	if (result == LOAD_FOREIGN && !is_named_by_user(c, input)) {
		findings_unchecked(&c->findings, ret->source.name, NULL);
		return false;
	}
	if (result == LOAD_FOREIGN)
		load_report_foreign_file(&ret->source, &ret->diags);
	else
		apply_arguments(c, input, ret);
	return true;
}

void loaded_file_release(struct loaded_file *file)
{
	model_free(file->model);
	diag_release(&file->diags);
	diag_release(&file->rest_diags);
	left_out_services_release(&file->left_out);
	imported_release(&file->imported);
	source_release(&file->source);
}
