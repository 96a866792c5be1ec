/* diff_files - runs `diff` on two files, on a git revision, or as a diff driver */
#include "cmd/diff/diff_files.h"

#include <stdlib.h>
#include <string.h>

#include "cmd/diff/diff_report.h"
#include "cmd/diff/diff_run_p.h"
#include "input/file_arguments.h"
#include "input/hook_refusal.h"
#include "input/read_files.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"

/* number of arguments from git: PATH, FILE HEX MODE of both versions, and two for renamed files */
enum { BY_GIT = 7, BY_GIT_RENAMED = 9 };

bool diff_files_is_driver(const struct input_request *in, const struct diff_options *set)
{
	return !set->revision && (in->nwords == BY_GIT || in->nwords == BY_GIT_RENAMED ||
	                          (in->nwords == 1 && getenv("GIT_DIFF_PATH_COUNTER")));
}

/* ---- two files ---- */

/* Reads a placement, or makes one of a manifest or an export. Errors come up when it is loaded. */
static int read_named_file(struct diff_run *c, const char *path, struct file_version *ret)
{
	struct read_error unread;

	if (!c->in->exports.from.len && argument_is_manifest(path, c->in->input.nodes))
		return files_read_one(c->in, path, &ret->source, &unread) ?
		           diff_place_manifest(c, ret, NULL) :
		           report_read_error(unread.path, unread.why);
	const int status = files_read(c->in, &(struct files){&path, 1}, &ret->source, &ret->imported,
	                              &unread);

	if (status == EXIT_IO)
		return report_read_error(unread.path, unread.why);
	return status == EXIT_USAGE ? status : EXIT_OK;
}

static int compare_files(struct diff_run *c, const char *const paths[DIFF_SIDES])
{
	CLEANUP(diff_versions_release) struct file_version versions[DIFF_SIDES] = {0};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		struct file_version *v = &versions[side];
		const int status = read_named_file(c, paths[side], v);

		if (status != EXIT_OK)
			return status;
		v->name = v->source.name;
	}
	return diff_versions(c, versions);
}

/* ---- git's external diff ---- */

/* Compares the files that git created. Included ones are read from the working tree. */
static int compare_for_git(struct diff_run *c)
{
	const char *const *words = c->in->words;
	const char *files[DIFF_SIDES] = {words[1], words[4]}, *why;
	const char *path[DIFF_SIDES] = {words[0], c->in->nwords == BY_GIT ? words[0] : words[7]};
	CLEANUP(diff_versions_release) struct file_version versions[DIFF_SIDES] = {0};
	bool is_new = !strcmp(files[DIFF_OLD], "/dev/null");

	if (!strcmp(files[DIFF_NEW], "/dev/null")) {
		print_note("%s is gone: nothing to compare", words[0]);
		if (c->set->format == DIFF_MARKDOWN)
			diff_markdown_without_old(c->task.out, words[0], "is gone", NULL);
		return EXIT_OK;
	}
	for (enum diff_side side = is_new ? DIFF_NEW : DIFF_OLD; side < DIFF_SIDES; side++) {
		struct file_version *v = &versions[side];

		v->name = arena_printf(&c->arena, "%s/%s", side == DIFF_OLD ? "a" : "b", path[side]);
		if (!input_file_read(&v->source, files[side], &why))
			return report_read_error(files[side], why);
		v->source.name = path[DIFF_NEW];
	}
	if (!is_new)
		return diff_versions(c, versions);
	print_note("%s is new: nothing to compare", words[0]);
	versions[DIFF_NEW].name = words[0];
	return diff_new_file(c, versions);
}

/* ---- all files ---- */

/* Like diff_changed_files(), but never prints nothing, because GitHub refuses a blank comment. */
static int compare_for_comment(struct diff_run *c)
{
	CLEANUP(free_pointer) char *text = NULL;
	size_t len = 0;
	FILE *out = c->task.out, *kept = open_memstream(&text, &len);

	c->task.out = kept ? kept : out;
	const int status = diff_changed_files(c);

	c->task.out = out;
	if (!kept)
		return status;
	fclose(kept);
	fwrite(text, 1, len, out);
	if (!len && status == EXIT_OK && !work_ended(&c->task.work_limit))
		diff_markdown_unchanged(out, c->set->revision);
	return status;
}

static int compare_all(struct diff_run *c)
{
	const struct input_request *in = c->in;
	const struct diff_options *set = c->set;
	int status = EXIT_OK;

	if (set->revision)
		status = set->format == DIFF_MARKDOWN ? compare_for_comment(c) : diff_changed_files(c);
	else if (!diff_files_is_driver(in, set))
		status = compare_files(c, in->words);
	else if (in->nwords == 1)
		print_note("%s has merge conflicts: nothing to compare", in->words[0]);
	else
		status = compare_for_git(c);
	/* git stops its diff if a command fails, so changes for the worse count only with --fail-on */
	return diff_files_is_driver(in, set) && status == EXIT_FINDINGS &&
	               set->fail_on == FAIL_BY_DEFAULT ?
	           EXIT_OK :
	           status;
}

int diff_files_run(const struct input_request *in, const struct diff_options *set)
{
	struct diff_run c = {.in = in, .set = set};

	if (hook_runs_afterward() && !in->nwords)
		return EXIT_OK;
	c.is_driver = diff_files_is_driver(in, set);
	c.by_git = set->revision || c.is_driver;
	long_task_begin(&c.task, in->budget.value, "comparing");
	int status = long_task_end(&c.task, compare_all(&c));

	if (c.has_assumed_nodes)
		print_note(
			"manifests were compared on 3 zones of 3 nodes; if yours differ, set 'nodes' in " SETTINGS_NAME);
	if (status == EXIT_FINDINGS && set->revision && !c.is_refused_by_check &&
	    (c.has_worse || !c.invalid_files.len))
		hook_refusal_print(
			in, &(struct hook_refusal){"diff", .usual_id = "faultline-no-worse",
		                               .remote_without_head = c.parents.remote_without_head});
	hook_parents_release(&c.parents);
	repository_settings_release(&c.settings);
	revision_views_release(&c.revisions);
	vec_free(&c.invalid_files);
	table_release(&c.printed);
	arena_release(&c.arena);
	return status;
}
