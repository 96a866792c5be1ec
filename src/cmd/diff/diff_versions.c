/* diff_versions - loads, checks and compares two versions of one file */
#include <stdlib.h>
#include <string.h>

#include "check/rule_list.h"
#include "cmd/diff/diff_report.h"
#include "cmd/diff/diff_run_p.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "input/root_files.h"
#include "input/unstaged_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/check/diagnostics.h"
#include "output/format.h"

void diff_versions_release(struct file_version (*versions)[DIFF_SIDES])
{
	file_version_release(&(*versions)[DIFF_OLD]);
	file_version_release(&(*versions)[DIFF_NEW]);
}

/* Leaves the errors to `check`. In case that doesn't run, it prints the first of all. */
static void note_invalid_in_hook(struct diff_run *c, struct file_version *v)
{
	CLEANUP(root_files_release) struct root_files roots = {0};

	vec_push(&c->invalid_files, arena_strdup(&c->arena, v->name));
	if (c->check.may_run || c->invalid_files.len > 1)
		return;
	diag_sort(&v->diags);
	root_files_explain(&roots, &v->source, &v->diags);
	diagnostics_first_error(c->task.out, &v->source, &v->diags);
}

/* Prints the errors of a version that can't be loaded, once. */
static int report_invalid_version(struct diff_run *c, struct file_version *v)
{
	struct output_options output = c->in->output;

	if (diff_is_of_other_parent(c))
		return EXIT_OK;
	if (c->is_quiet_hook && !v->imported.any && load_is_placement_file(&v->source)) {
		note_invalid_in_hook(c, v);
		return EXIT_FINDINGS;
	}
	if (c->set->format == DIFF_MARKDOWN) {
		bool in_settings = v->imported.manifests &&
		                   settings_with_errors(settings_for(&c->settings, v->source.name));

		diff_markdown_without_old(c->task.out, v->name,
		                          in_settings ? "has invalid settings" : "is invalid", &v->diags);
		return EXIT_FINDINGS;
	}
	output.format = c->set->format == DIFF_JSON ? FORMAT_JSON : FORMAT_TEXT;
	return input_report_invalid(&output, &v->source, &v->diags);
}

static enum load_result load_as_committed(struct diff_run *c, struct file_version *v)
{
	v->source.usual_load = share_given(&c->in->input.load);
	const enum load_result result = file_version_load(v);

	if (result == LOAD_OK && c->set->revision &&
	    unstaged_files_refuse(&v->source, &v->diags, &v->model))
		return LOAD_FAILED;
	return result;
}

/* Replaces an old version that doesn't load by its last valid ancestor, and says how that went. */
static bool fall_back_to_ancestor(struct diff_run *c, struct file_version *v,
                                  enum load_result result)
{
	const char *name = v->name;
	const char *problem = result == LOAD_FOREIGN ? "has no 'faultline' key" : "is invalid";
	const bool is_found = file_version_step_back(v, &c->arena) && diff_load_last_valid(c, v);

	if (is_found)
		print_note("%s %s: comparing with %s instead", name, problem, v->name);
	else
		print_note("%s %s, and no recent ancestor loads: nothing to compare", name, problem);
	return is_found;
}

/* Loads a version. If it can't be compared, sets `ret_usable` to false and reports the reason. */
static int load_version(struct diff_run *c, struct file_version versions[DIFF_SIDES],
                        enum diff_side side, bool *ret_usable)
{
	struct file_version *v = &versions[side];
	const enum load_result result = load_as_committed(c, v);

	*ret_usable = false;
	if (result == LOAD_OK) {
		const int status = diff_apply_options(c, v, side);

		*ret_usable = status == EXIT_OK;
		return status;
	}
	if (v->read_error)
		return report_read_error(v->name, v->read_error);
	if (result == LOAD_FAILED && side == DIFF_OLD && c->set->revision && !v->imported.any &&
	    estates_is_part(&c->estates, side, v->source.name + v->prefix))
		return EXIT_OK;
	if (side == DIFF_OLD && c->set->revision) {
		*ret_usable = fall_back_to_ancestor(c, v, result);
		return EXIT_OK;
	}
	/* git selected a file that isn't a placement, and wasn't one before */
	if (c->by_git && (side == DIFF_OLD || (result == LOAD_FOREIGN &&
	                  file_version_load(&versions[DIFF_OLD]) == LOAD_FOREIGN))) {
		print_note("%s %s: skipped", v->name,
		           result == LOAD_FOREIGN ? "has no 'faultline' key" :
		                                    "is invalid, with nothing to compare to");
		return EXIT_OK;
	}
	if (result == LOAD_FOREIGN)
		load_report_foreign_file(&v->source, &v->diags);
	return report_invalid_version(c, v);
}

static bool has_budget(const struct source *manifest)
{
	return manifest->text && strstr(manifest->text, "PodDisruptionBudget");
}

static const char without_workloads[] = "has no workloads: skipped";
static const char without_key[] = "has no 'faultline' key: skipped";
static const char only_stateless[] =
	"has only stateless workloads: skipped; add --nodes 3x3 to compare them";
static const char compared_elsewhere[] = "is compared together with the workloads beside it";

/* Among other YAML, only a gap is news. Without nodes, the hook `check` has listed those. */
static bool is_worth_a_note(struct diff_run *c, const char *path, const char *skipped)
{
	if (!c->gets_other_yaml)
		return true;
	if (skipped == without_workloads || skipped == without_key || skipped == only_stateless ||
	    skipped == compared_elsewhere)
		return false;
	return !c->check.has_run || diff_has_nodes(c, path);
}

/* Returns why there is nothing to compare if neither version of a manifest has pods, or NULL. */
static const char *explain_lack_of_pods(const struct diff_run *c, const struct file_version *new,
                                        const char *path, bool has_findings)
{
	const struct source *written = source_file(&new->source, 1);

	if (settings_of_manifest(NULL, path, false).is_patch)
		return "is listed as a patch in a kustomization: skipped";
	if (c->is_used_as_companion)
		return compared_elsewhere;
	if (has_budget(written))
		return "has a budget without its workload: skipped; 'faultline check --new-only' checks "
			   "several files together";
	if (has_findings)
		return NULL;
	return manifest_has_custom_workload(written) ? "has no known workloads: skipped" :
	                                               without_workloads;
}

/* Returns why two versions aren't compared, of which neither is a placement file. Or NULL. */
static const char *explain_skipping(struct diff_run *c, const struct file_version *old,
                                    const struct file_version *new, const char *path)
{
	const struct imported *was = &old->imported, *is = &new->imported;
	const bool has_pods = was->nservices || was->diags.errors || is->nservices ||
	                      is->diags.errors || new->workloads.topics.len;
	const bool has_findings = was->findings.all.len || is->findings.all.len;
	const char *skipped = NULL;

	if (is->any && !settings_with_errors(settings_for(&c->settings, path)) &&
	    manifest_is_template(source_file(&new->source, 1), &is->diags))
		return "is a Helm template: skipped";
	if (!has_pods && is->any)
		skipped = explain_lack_of_pods(c, new, path, has_findings);
	else if (!has_pods && !has_findings)
		skipped = without_key;
	if (skipped || diff_has_nodes(c, path) || diff_has_critical_workload(old) ||
	    diff_has_critical_workload(new) || (is->diags.errors && !c->gets_other_yaml))
		return skipped;
	return has_pods ? only_stateless : without_workloads;
}

/*
 * Replaces versions of a Kubernetes manifest in git by the worst placements that they permit.
 * Returns why the file is skipped in `ret_skipped`, if it is.
 */
static int place_versions(struct diff_run *c, struct file_version versions[DIFF_SIDES],
                          const char **ret_skipped)
{
	const struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	const char *path = new->source.name + new->prefix;
	const bool ours = load_is_placement_file(&old->source) || load_is_placement_file(&new->source);

	ARRAY_EACH(v, versions, DIFF_SIDES) {
		const int status = manifest_is_recognized(&v->source, !ours) ?
		                       diff_place_manifest(c, v, path) :
		                       EXIT_OK;

		if (status != EXIT_OK)
			return status;
	}
	if (!ours)
		*ret_skipped = explain_skipping(c, old, new, path);
	return EXIT_OK;
}

/* Says once that settings are used only in part. They decide which findings count. */
static void note_settings_errors(struct diff_run *c, const char *path)
{
	struct settings_file *f = settings_with_errors(settings_for(&c->settings, path));

	if (!f || f->reported)
		return;
	f->reported = true;
	if (f->why)
		report_read_error(f->source.name, f->why);
	else
		print_note("%s has errors, so some settings don't apply; to see them, run: "
		           "faultline check %s", f->source.name, f->source.name);
}

/* Says what the comparison of two loaded versions leaves out. */
static void note_limits(struct diff_run *c, const struct file_version *old,
                        const struct file_version *new)
{
	if (c->is_driver && !old->imported.any && source_nfiles(&old->source) > 1)
		print_note("%s: included files are taken from the working tree", old->name);
	note_settings_errors(c, old->source.name + old->prefix);
	note_settings_errors(c, new->source.name + new->prefix);
	if (!c->only_changes && !c->is_quiet_hook && !c->in->input.after)
		as_found_note_ignored(&new->source, &new->imported, new->model, NULL);
	if (!c->is_quiet_hook)
		input_note_saved_plan(new->model);
}

int diff_versions(struct diff_run *c, struct file_version versions[DIFF_SIDES])
{
	struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	const char *skipped = NULL, *path = new->source.name + new->prefix;
	int status = c->by_git ? place_versions(c, versions, &skipped) : EXIT_OK;
	bool is_usable = false;

	if (skipped && !c->only_changes && is_worth_a_note(c, path, skipped))
		print_note("%s %s", new->name, skipped);
	/* the new version first, because its errors matter more */
	if (status == EXIT_OK && !skipped)
		status = load_version(c, versions, DIFF_NEW, &is_usable);
	if (!is_usable)
		return status;
	status = load_version(c, versions, DIFF_OLD, &is_usable);
	if (status != EXIT_OK)
		return status;
	if (is_usable)
		note_limits(c, old, new);
	return diff_estate(c, is_usable ? old : NULL, new);
}

/* Describes a valid new file, so that a comment on a pull request isn't empty. */
static void print_new_file(struct diff_run *c, struct file_version *new)
{
	CLEANUP(diag_release) struct diag_list merged = {0};

	long_task_catch_interrupts(&c->task);
	file_version_check(new, NULL, &c->task.work_limit);
	diag_sort(&new->diags);
	check_merge_findings(&new->diags, &merged);
	diff_markdown_without_old(c->task.out, new->name, "is new", &merged);
}

int diff_new_file(struct diff_run *c, struct file_version versions[DIFF_SIDES])
{
	struct file_version *new = &versions[DIFF_NEW];
	bool markdown = c->set->format == DIFF_MARKDOWN && !diff_is_of_other_parent(c);
	const char *skipped = NULL;

	source_from_text(&versions[DIFF_OLD].source, new->name, "", 0);
	int status = place_versions(c, versions, &skipped);
	if (status != EXIT_OK || skipped)
		return status;
	const enum load_result result = load_as_committed(c, new);
	if (result == LOAD_FAILED)
		return report_invalid_version(c, new);
	if (result != LOAD_OK) {
		if (markdown)
			diff_markdown_without_old(c->task.out, new->name, "is new", NULL);
		return EXIT_OK;
	}
	status = diff_apply_options(c, new, DIFF_NEW);
	if (status != EXIT_OK)
		return status;
	if (markdown)
		print_new_file(c, new);
	return diff_estate(c, NULL, new);
}
