/* placement_inputs - loads and checks one placement file, or the exports of one cluster */
#include "check/run/placement_inputs_p.h"

#include <string.h>

#include "check/run/baseline_p.h"
#include "check/run/check_run_p.h"
#include "check/run/new_only_p.h"
#include "check/run/placement_findings_p.h"
#include "check/run/record_p.h"
#include "check/run/unchecked_files_p.h"
#include "import/placement/imported.h"
#include "import/placement/settings_from_outputs.h"
#include "input/command_input.h"
#include "input/inputs.h"
#include "input/read_files.h"
#include "io/environment.h"
#include "io/input_file.h"
#include "io/long_task.h"
#include "kubernetes/run/manifest_check.h"
#include "output/streams/findings_output.h"

/* ---- a loaded placement ---- */

/* Returns whether a service lists no failure after which its machines must carry the load. */
static bool has_unchecked_load(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (!sv->implied && !sv->nsurvive && !sv->load_requirements_pos.line)
			return true;
	return false;
}

/* Checks a loaded model, and adds it to the reports. */
static void check_loaded(struct check_run *c, struct file_findings *f)
{
	struct evaluation e;
	int status = begin_evaluation(c, f, &e);

	findings_raise_status(&c->findings, status);
	if (status == EXIT_OK && (c->set->new_only || has_baseline(c))) {
		report_new_findings(c, f);
	} else if (status == EXIT_OK) {
		CLEANUP(file_findings_release) struct file_findings by_shard = {
			.imported = f->imported, .file = f->file,
		};
		bool both = wants_merged_findings(c) && findings_want(&c->findings, true);

		by_shard.file.diags = &by_shard.diags;
		by_shard.file.suppressed = &by_shard.suppressed;
		run_rules(c, f, both ? &by_shard : NULL);
		advise_file(f);
		if (both)
			advise_file(&by_shard);
		findings_file(&c->findings, &f->file, both ? &by_shard.file : &f->file);
	}
	end_evaluation(f, &e);
}

/* ---- files ---- */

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

/* Returns whether names are unknown, as in a part of a placement whose topology is elsewhere. */
static bool may_be_part(const struct diag_list *diags)
{
	VEC_EACH(d, &diags->all)
		if (!strcmp(d->code, "FL030"))
			return true;
	return false;
}

void check_placement_file(struct check_run *c, struct input *input)
{
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(imported_release) struct imported imported = {0};
	CLEANUP(file_findings_release) struct file_findings f = {
		.diags.cap = findings_for_people(&c->findings) ? TEXT_CAP : 0, .imported = &imported,
	};
	CLEANUP(exported_room_release) struct exported_room room = {0};
	struct model *model = NULL;

	if (!is_named_by_user(c, input) && is_excluded(c, input->path))
		return;
	if (read_input(c, input, &source, &imported)) {
		source.usual_load = share_given(&c->in->input.load);
		enum load_result result = files_load(&source, &imported, &f.diags, &model);

		long_task_catch_interrupts(&c->task);
		if (imported.any) /* an import counts no work, but can use up the time */
			work_read_clock(&c->task.work_limit);
		inputs_mark_included(c->inputs, &source);
		if (result == LOAD_FAILED && !input->postponed && !is_named_by_user(c, input) &&
		    may_be_part(&f.diags)) {
			input->postponed = true;
			return;
		}
		if (result == LOAD_FAILED && included_files_have(&c->included, c->in, input->path))
			return;
		f.file = (struct checked_file){
			.source = &source,
			.diags = &f.diags,
			.model = model,
			.after = c->in->input.after,
			.suppressed = &f.suppressed,
			.is_alone = c->is_alone,
			.show_tolerance = shows_tolerance(c),
			.show_tables = c->is_alone || shows_tolerance(c),
			.fail_severity = fail_severity(c),
			.imported = imported.any,
		};
		if (result == LOAD_OK) {
			if (c->is_alone)
				input_assume(model, &c->in->input.assumed);
			else
				input_assume_quietly(model, &c->in->input.assumed);
			compare_outputs(c, input, &source, model, &f.diags);
			f.file.room =
				exported_room_check(&room, c->in, &source, model, &c->task.work_limit, &f.diags);
			c->skipped_load |= c->in->input.load.text && has_unchecked_load(model);
			check_loaded(c, &f);
		} else if (result == LOAD_FOREIGN && !is_named_by_user(c, input)) {
			findings_unchecked(&c->findings, source.name, NULL);
		} else {
			if (result == LOAD_FOREIGN)
				load_report_foreign_file(&source, &f.diags);
			diag_sort(&f.diags);
			findings_file(&c->findings, &f.file, &f.file);
			if (c->findings.journal)
				record_check(c, &f.file);
		}
		if (c->set->once && imported.diags.errors)
			/* no export could be read, so the state of the cluster is unknown */
			findings_raise_status(&c->findings, EXIT_IO);
	}
	model_free(model);
}
