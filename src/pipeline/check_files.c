/* check_files - runs `check` on all files of a command line */
#include "pipeline/check_files.h"

#include "input/affected_files.h"
#include "input/hook_range.h"
#include "input/hook_refusal.h"
#include "input/inputs.h"
#include "input/settings/repository_settings.h"
#include "input/sql/open_journal.h"
#include "input/streams/findings_output.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/long_task.h"
#include "pipeline/baseline_p.h"
#include "pipeline/check_run_p.h"
#include "pipeline/manifest_inputs_p.h"
#include "pipeline/manifests/manifest_check.h"
#include "pipeline/nothing_checked_p.h"
#include "pipeline/pipeline_p.h"
#include "pipeline/show_settings_p.h"
#include "pipeline/stages_p.h"
#include "pipeline/unchecked_files_p.h"

/* ---- settings ---- */

/*
 * Reports errors in a settings file, once. Unlike placements, settings files aren't recorded in the
 * journal.
 */
static void report_settings_errors(struct check_run *c, struct settings_file *f, bool named)
{
	struct checked_file file = {.source = &f->source,
	                            .diags = &f->diags,
	                            .fail_severity = failing_severities[c->set->fail_on]};

	if (f->reported)
		return;
	f->reported = true;
	c->has_invalid_file |= f->diags.errors > 0;
	if (f->why)
		report_unreadable(c, f->source.name, f->why);
	else if (named || f->diags.all.len)
		findings_file(&c->findings, &file, &file);
}

/* ---- all inputs ---- */

/* Sets the limits, the selection and the outputs of the run. Returns an exit status. */
static int apply_options(struct check_run *c)
{
	const struct check_options *set = c->set;
	CLEANUP(sb_release) struct strbuf why = {0};

	/* only options can raise the limits for custom rules, not files or settings */
	if (set->rules_memory)
		c->rules.bytes = (size_t)set->rules_memory * CHECK_MEGABYTE;
	if (set->rules_time.text) {
		c->rules.seconds = duration_seconds(set->rules_time.value);
		c->rules.steps = UINT64_MAX; /* only the time counts */
	}
	if (!selection_parse(&c->selection, set->select, set->ignore, &why))
		return report_usage_error("%s", sb_text(&why));
	return findings_choose_outputs(&set->outputs, &c->outputs);
}

/* ---- reports ---- */

/*
 * Returns the settings file that sets the format for all files, or NULL if there is none or an
 * option sets it.
 */
static const struct settings_file *find_format_settings(struct check_run *c,
                                                        const struct inputs *inputs)
{
	CLEANUP(vec_release) word_list names = {0};

	if (findings_standard_output(&c->outputs) || c->in->input.no_settings)
		return NULL;
	for (size_t i = 0; i < inputs->all.len; i++)
		vec_push(&names, inputs->all.at[i].path);
	if (!names.len)
		vec_push(&names, "./");
	return settings_of_format(settings_for_all(&c->settings, names.at, names.len));
}

static void begin_reports(struct check_run *c, const struct inputs *inputs)
{
	const struct output_choice *stdout_output = findings_standard_output(&c->outputs);
	const struct settings_file *f = find_format_settings(c, inputs);
	int status = EXIT_OK;

	findings_begin(&c->findings, &c->in->output,
	               stdout_output ? stdout_output->choice :
	               f             ? f->format :
	                               FINDINGS_text);
	if (is_run_by_hook(c) && !c->in->output.verbose)
		findings_set_hook(&c->findings);
	for (size_t i = 0; i < c->outputs.len; i++)
		if (c->outputs.at[i].file)
			findings_add(&c->findings, &c->in->output, c->outputs.at[i].choice,
			             c->outputs.at[i].file);
	if (c->set->record)
		c->findings.journal = journal_open_required(c->set->journal, JOURNAL_WRITE, &status);
	findings_raise_status(&c->findings, status);
	c->ninputs = inputs->all.len;
	c->is_alone = !c->in->output.quiet && !is_run_by_hook(c) && c->ninputs == 1 &&
	              is_named_by_user(c, &inputs->all.at[0]);
}

/* Reports the files that aren't inputs, but are part of their overlays or depend on them. */
static void report_other_manifests(struct check_run *c)
{
	VEC_EACH(m, &c->manifests.files) {
		if ((*m)->is_reported || !(*m)->is_affected)
			continue;
		c->nearest = (*m)->nearest;
		check_manifest_file(c, *m);
	}
}

/* Checks an input with settings, manifests or a placement, and adds it to the reports. */
static void check_input(struct check_run *c, struct input *input)
{
	struct settings_file *named = settings_named(&c->settings, input->path);
	struct checked_manifest *manifest = manifest_check_find(&c->manifests, input->path);
	bool has_result = manifest && !manifest->workloads.stopped;

	/* results that are there are reported after the time limit, too */
	if (c->nchecked && work_read_clock(&c->task.work_limit) && !has_result)
		return;
	c->has_checked |= is_named_by_user(c, input);
	c->has_kustomization |= is_kustomization(input) && is_named_by_user(c, input);
	c->nearest = settings_of_input(c, c->in->live.outputs_directory ? "-" : input->path);
	find_baseline(c);
	if (named) {
		report_settings_errors(c, named, true);
		return;
	}
	for (struct settings_file *f = c->nearest; f; f = f->parent)
		report_settings_errors(c, f, false);
	if (manifest)
		check_manifest_file(c, manifest);
	else
		check_placement_file(c, input);
}

/* Checks all that the command line names, and writes the reports. Returns the exit status. */
static int check_all_inputs(struct check_run *c)
{
	int status = discover_inputs(c);

	begin_reports(c, c->inputs);
	findings_raise_status(&c->findings, status);
	find_baseline(c);
	status = check_manifests(c, c->inputs);
	findings_raise_status(&c->findings, status);
	if (status == EXIT_OK)
		for (; c->nchecked < c->inputs->all.len; c->nchecked++)
			check_input(c, &c->inputs->all.at[c->nchecked]);
	if (status == EXIT_OK)
		report_other_manifests(c);
	const bool has_said_why = report_if_nothing_checked(c);

	if (!has_said_why)
		inputs_note_skipped(c->inputs);
	c->fails_in_files = findings_have_failed(&c->findings);
	finish_baselines(c);
	c->findings.was_stopped = work_ended(&c->task.work_limit);
	status = findings_end(&c->findings);
	if (!c->in->output.quiet) {
		if (!has_said_why)
			print_unchecked(c);
		print_baseline_advice(c);
	}
	return status;
}

/* Says which files are checked although they weren't named. */
static void note_affected_files(const struct input_request *in, const word_list *all)
{
	size_t n = all->len - in->nwords;

	if (n == 1)
		print_note("also checked %s, which depends on a changed file", all->at[in->nwords]);
	else if (n)
		print_note("also checked %s and %zu more, which depend on changed files",
		           all->at[in->nwords], n - 1);
}

/* Checks the changed files that a hook names, and those that they affect. */
static int check_for_hook(struct check_run *c)
{
	const struct input_request *named = c->in;
	const struct affected_options options = {
		.baseline = c->set->baseline,
		.has_manifests = c->set->kubernetes || c->set->kustomize,
		.follows_commit = c->set->if_ours,
		.command = "check",
	};

	affected_files_find(named, &options, &c->settings, &c->affected);
	const struct input_request all = affected_files_request(named, &c->affected);
	c->in = &all;
	c->old_placements = (struct git_text_filter){.revision = c->affected.base,
	                                             .pattern = PLACEMENT_PATTERN};
	int status = check_all_inputs(c);
	c->in = named;
	if (!named->output.quiet && status != EXIT_OK && !c->fails_by_edits)
		note_affected_files(named, &c->affected.words);
	return status;
}

/* Says how to go on after a refusal, or after a pass that has left the baseline outdated. */
static void print_next_steps(const struct check_run *c, bool has_passed)
{
	const bool has_stale_baseline = has_passed ? c->has_stale_entry : c->fails_by_stale_entry;
	/* whoever is about to commit a new finding should fix it, or accept it with a reason */
	const bool baseline_helps = !c->may_have_regression && !c->has_invalid_file &&
	                            !c->set->new_only && !c->set->write_baseline;
	const struct hook_refusal refusal = {
		.command = "check",
		.usual_id = c->set->kubernetes ? "faultline-kubernetes" : "faultline",
		.has_manifests = c->set->kubernetes,
		.baseline_helps = baseline_helps,
		.baseline = name_of_baseline(c),
		.warning = c->failing_warning,
		.has_error = c->has_failing_error,
		.has_invalid_file = c->has_invalid_file,
		.has_stale_baseline = has_stale_baseline,
		.is_only_stale = has_stale_baseline && !c->fails_in_files,
	};

	hook_refusal_print(c->in, &refusal);
}

/* Answers --show-settings. Returns the exit status. */
static int show_settings_of_inputs(struct check_run *c, const shown_options *options)
{
	int status = discover_inputs(c);
	const struct shown_settings shown = {
		.in = c->in,
		.set = c->set,
		.options = options,
		.outputs = &c->outputs,
		.selection = &c->selection,
		.rules = &c->rules,
		.settings = &c->settings,
		.format = find_format_settings(c, c->inputs),
	};

	inputs_note_skipped(c->inputs);
	return worse_status(status, show_settings(&shown, c->inputs));
}

int check_files_run(const struct input_request *in, const struct check_options *set,
                    const shown_options *options)
{
	CLEANUP(inputs_release) struct inputs inputs = {0};
	struct check_options own = *set;
	struct check_run c = {.in = in, .set = &own, .rules = sql_limits_of_rules, .inputs = &inputs};

	if (hook_runs_afterward() && !in->nwords)
		return EXIT_OK;
	own.new_only = hook_range_of(set->new_only, &c.arena).base;
	long_task_begin(&c.task, in->budget.value, "reading files");
	int status = apply_options(&c);
	if (status == EXIT_OK && set->show_settings)
		status = show_settings_of_inputs(&c, options);
	else if (status == EXIT_OK)
		status = is_run_by_hook(&c) ? check_for_hook(&c) : check_all_inputs(&c);
	status = long_task_end(&c.task, status);
	if (is_run_by_hook(&c) && (status == EXIT_FINDINGS || (status == EXIT_OK && c.has_stale_entry)))
		print_next_steps(&c, status == EXIT_OK);
	journal_close(c.findings.journal);
	release_baselines(&c);
	manifest_check_end(&c.manifests);
	selection_release(&c.selection);
	free_all(c.outputs.at, c.skipped_manifests.at, c.unseen_workloads.at, c.unchecked.at);
	affected_files_release(&c.affected);
	root_files_release(&c.roots);
	git_text_filter_release(&c.old_placements);
	repository_settings_release(&c.settings);
	arena_release(&c.arena);
	return status;
}
