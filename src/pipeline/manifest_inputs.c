/* manifest_inputs - chooses the Kubernetes manifests of a run, and evaluates them together */
#include "pipeline/manifest_inputs_p.h"

#include "base/path.h"
#include "base/text.h"
#include "git/git.h"
#include "input/file_arguments.h"
#include "io/environment.h"

/* ---- which files are manifests ---- */

static bool may_be_checked_manifest(struct check_run *c, const struct input *input)
{
	c->nearest = settings_of_input(c, input->path);
	if (input->more.len || !strcmp(path_file_name(input->path), SETTINGS_NAME))
		return false;
	return is_named_by_user(c, input) || (wants_manifests(c) && !is_excluded(c, input->path));
}

static bool is_checked_manifest(struct check_run *c, const struct input *input, bool any_kind)
{
	return may_be_checked_manifest(c, input) && argument_is_manifest(input->path, any_kind);
}

bool is_kustomization(const struct input *input)
{
	return text_is_any_of(path_file_name(input->path), "kustomization.yaml", "kustomization.yml",
	                      "Kustomization");
}

static bool is_named_custom_workload(const struct check_run *c, const struct input *input)
{
	return is_named_by_user(c, input) && !input->more.len &&
	       argument_is_custom_workload(input->path);
}

/* A file with only other resources, such as a Service, is no error beside a workload. */
static bool checks_any_kind(struct check_run *c, const struct inputs *inputs)
{
	if (c->in->input.nodes || c->set->kustomize || c->set->kubernetes || c->set->if_ours ||
	    hook_is_pre_commit())
		return true;
	VEC_EACH(input, &inputs->all)
		if (is_checked_manifest(c, input, false) || is_named_custom_workload(c, input))
			return true;
	return false;
}

static int add_if_manifest(struct check_run *c, const struct input *input)
{
	if (!argument_is_manifest(input->path, true) && !is_kustomization(input))
		return EXIT_OK;
	c->manifests.has_baseline |= has_baseline(c);
	return manifest_check_add(&c->manifests, input->path, c->nearest, is_named_by_user(c, input));
}

/* ---- the other files of a repository, in a hook ---- */

/* A budget that a commit deletes, or points at other pods, has changed for its former workloads. */
static void add_former_version(struct check_run *c, const char *path)
{
	CLEANUP(git_file_release) struct git_file file = {0};
	struct source source;

	if (git_show(affected_files_base_revision(&c->affected), path, &c->arena, &file) != GIT_FOUND)
		return;
	source_from_text(&source, path, sb_text(&file.text), file.text.len);
	if (manifest_is_recognized(&source, true))
		vec_push(&c->manifests.former, source);
	else
		source_release(&source);
}

/* A hook isn't given deleted files, nor patches that aren't named like YAML. */
static void add_changes_of_commit(struct check_run *c)
{
	VEC_EACH(path, &c->affected.committed) {
		c->nearest = settings_of_input(c, *path);
		if (!c->nearest) /* its directory can be gone */
			c->nearest = settings_of_input(c, SETTINGS_NAME);
		if (!wants_manifests(c) || is_excluded(c, *path))
			continue;
		overlays_add_input(&c->manifests, *path);
		if (git_is_yaml_file(*path) && c->affected.others.len)
			add_former_version(c, *path);
	}
}

/* The order in which a search of directories finds files. */
static int compare_like_directories(const void *a, const void *b)
{
	const struct checked_manifest *const *first = a, *const *second = b;
	const char *x = (*first)->real_path ? (*first)->real_path : "";
	const char *y = (*second)->real_path ? (*second)->real_path : "";

	for (; *x && *x == *y; x++)
		y++;
	return (*x == '/' ? 0 : (unsigned char)*x) - (*y == '/' ? 0 : (unsigned char)*y);
}

static int add_unchanged_manifests(struct check_run *c)
{
	struct manifest_check *m = &c->manifests;
	const size_t changed = m->files.len;
	int status = EXIT_OK;

	if (!changed && !m->former.len && !overlays_have_input(m))
		return EXIT_OK;
	VEC_EACH(path, &c->affected.others) {
		const struct input input = {.path = *path};

		if (may_be_checked_manifest(c, &input))
			status = worse_status(status, add_if_manifest(c, &input));
	}
	for (size_t i = changed; i < m->files.len; i++)
		m->files.at[i]->is_unchanged = true;
	/* some findings are in the first or the last file of a quorum */
	if (changed < m->files.len)
		vec_sort(&m->files, compare_like_directories);
	return status;
}

/* ---- checking ---- */

int check_manifests(struct check_run *c, const struct inputs *inputs)
{
	int status = EXIT_OK;

	if (c->in->live.outputs_directory || c->in->exports.from.len || !checks_any_kind(c, inputs))
		return EXIT_OK;
	c->manifests.in = c->in;
	c->manifests.new_only = c->set->new_only;
	c->manifests.kustomize = c->set->kustomize;
	c->manifests.kubernetes = c->set->kubernetes;
	c->manifests.is_in_hook = c->affected.others.len > 0;
	c->manifests.settings = c->in->input.no_settings ? NULL : &c->settings;
	c->manifests.work_limit = &c->task.work_limit;
	VEC_EACH(input, &inputs->all) {
		if (!may_be_checked_manifest(c, input))
			continue;
		overlays_add_input(&c->manifests, input->path);
		status = worse_status(status, add_if_manifest(c, input));
	}
	add_changes_of_commit(c);
	status = worse_status(status, add_unchanged_manifests(c));
	if (c->manifests.files.len)
		long_task_catch_interrupts(&c->task);
	if (status == EXIT_OK)
		status = overlays_check(&c->manifests);
	return status == EXIT_OK ? manifest_check_run(&c->manifests) : status;
}
