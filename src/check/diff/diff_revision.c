/* diff_revision - finds the files that `diff --git` compares, and both versions of each */
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "check/diff/diff_run_p.h"
#include "git/changed_files.h"
#include "git/removed_files.h"
#include "input/affected_files.h"
#include "input/manifest_nodes.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "model/implied.h"
#include "output/diff/diff_report.h"

/* ---- one file ---- */

/* Files that pre-commit names can be excluded, as in `check`. Their directory may be deleted. */
static bool is_excluded_in_hook(struct diff_run *c, const char *path)
{
	if (!hook_is_pre_commit())
		return false;
	CLEANUP(free_pointer) char *start = xstrdup(path);
	CLEANUP(free_pointer) char *real_start = path_in_real_directory(start);
	const struct settings_file *who;

	while (!real_start && strchr(start, '/')) {
		*strrchr(start, '/') = '\0';
		real_start = path_in_real_directory(start);
	}
	if (!real_start)
		return false;
	const char *real_path = arena_printf(&c->arena, "%s%s", real_start, path + strlen(start));

	return settings_exclude(settings_for(&c->settings, start), real_path, &who);
}

/* Reads the version before the change, even if the file was renamed and rewritten since. */
static enum git_result read_old_version(struct diff_run *c, const char *path,
                                        struct file_version versions[DIFF_SIDES],
                                        struct strbuf *ret_why)
{
	const char *base = c->range.base;
	const struct source *now = &versions[DIFF_NEW].source;
	struct file_version *old = &versions[DIFF_OLD];
	const enum git_result answer = file_version_read(old, base, path, &c->arena, ret_why);

	if (answer != GIT_ABSENT)
		return answer;
	const struct source text = {.name = path, .text = now->text, .len = now->len};
	const char *similar = git_find_renamed(base, &text, &c->arena);
	const char *origin = deleted_placements_find_origin(&c->deleted, now, similar);

	return origin ? file_version_read(old, base, origin, &c->arena, ret_why) : GIT_ABSENT;
}

static enum git_result read_new_version(struct diff_run *c, const char *path,
                                        struct file_version *ret, struct strbuf *ret_why)
{
	const char *unread;

	if (c->range.tip)
		return file_version_read(ret, c->range.tip, path, &c->arena, ret_why);
	ret->name = path;
	if (input_file_read(&ret->source, path, &unread))
		return GIT_FOUND;
	sb_add(ret_why, unread);
	return GIT_FAILED;
}

static int compare_with_revision(struct diff_run *c, const char *path)
{
	CLEANUP(diff_versions_release)
	struct file_version versions[DIFF_SIDES] = {{.cache = &c->cache}, {.cache = &c->cache}};
	struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	CLEANUP(sb_release) struct strbuf why = {0};

	if (is_excluded_in_hook(c, path) || estates_is_part(&c->estates, DIFF_NEW, path))
		return EXIT_OK;
	const enum git_result answer = read_new_version(c, path, new, &why);

	if (answer == GIT_FAILED)
		return report_read_error(new->name, sb_text(&why));
	if (answer != GIT_FOUND) /* only the working tree has it */
		return EXIT_OK;
	switch (read_old_version(c, path, versions, &why)) {
	case GIT_FOUND:
		return diff_versions(c, versions);
	case GIT_OUTSIDE:
		/* the old version was a link out of the repository: an error only for placements */
		if (file_version_load(new) != LOAD_FOREIGN)
			return report_read_error(old->name, "it is a link there that leads out of the repository");
		print_note("%s has no 'faultline' key: skipped", new->name);
		return EXIT_OK;
	case GIT_ABSENT:
		if (!hook_is_pre_commit() && !c->is_quiet_hook)
			print_note("%s did not exist at %s", path, c->range.base);
		return diff_new_file(c, versions);
	default:
		return report_read_error(old->name, sb_text(&why));
	}
}

/* ---- all files ---- */

/* Lists the services that went with a file. Returns false if all of them are elsewhere now. */
static bool report_deleted_file(struct diff_run *c, const struct deleted_placement *file)
{
	FILE *out = c->set->format == DIFF_JSON ? error_output() : c->task.out;
	const uint32_t n = file->model ? model_count_own_services(file->model) : 0;
	CLEANUP(free_pointer) bool *is_removed = xcalloc(n + 1ul, sizeof(*is_removed));
	const struct deleted_file deleted = {file->path, file->model, is_removed};
	bool has_any = !n || file->model->nrules;

	for (uint32_t i = 0; i < n; i++) {
		is_removed[i] = !estates_have_kept(
			&c->estates, identity_of_service(file->model, strlen(c->range.base) + 1, i));
		has_any |= is_removed[i];
	}
	if (has_any && c->set->format == DIFF_MARKDOWN)
		diff_markdown_deleted(out, &deleted);
	else if (has_any)
		diff_text_deleted(out, &deleted, look_of_text(&c->in->output));
	return has_any;
}

/* A hook isn't given deleted files. Like a removed service, one is a change, but isn't worse. */
static int report_deleted_files(struct diff_run *c)
{
	bool has_any = false;

	deleted_placements_load(&c->deleted);
	VEC_EACH(file, &c->deleted.all)
		if (!file->has_successor && !is_excluded_in_hook(c, file->path) &&
		    !estates_is_part(&c->estates, DIFF_OLD, file->path))
			has_any |= report_deleted_file(c, file);
	return has_any && c->set->fail_on == FAIL_ON_ANY ? EXIT_FINDINGS : EXIT_OK;
}

static void find_estates(struct diff_run *c, const word_list *paths)
{
	c->estates = (struct estates){.deleted = &c->deleted, .cache = &c->cache};
	VEC_EACH(path, paths)
		if (!is_excluded_in_hook(c, *path))
			estates_add_file(&c->estates, *path);
	estates_find_parts(&c->estates);
}

static bool includes_named_file(struct diff_run *c, const struct input_request *named,
                                const char *path)
{
	ARRAY_EACH(word, named->words, named->nwords)
		if (estates_includes(&c->estates, path, *word))
			return true;
	return false;
}

/* pre-commit only names files that the working tree has, even if another branch is pushed. */
static void add_files_only_in_tip(struct diff_run *c, word_list *paths)
{
	CLEANUP(vec_release) word_list changed = {0};

	git_list_changed(SETTINGS_NAME, c->range.base, c->range.tip, GIT_ADDED_OR_EDITED, &c->arena,
	                 &changed);
	VEC_EACH(path, &changed)
		if (!input_file_has_type(*path, S_IFREG))
			word_list_add_once(paths, *path);
}

int diff_changed_files(struct diff_run *c)
{
	const struct input_request *named = c->in;
	CLEANUP(affected_files_release) struct affected_files affected = {0};
	const bool is_hook = hook_is_pre_commit() || hook_is_git();
	int status = EXIT_OK;

	affected_files_find(named, &(struct affected_options){.follows_commit = true}, &c->settings,
	                    &affected);
	c->range = hook_range_of(c->set->revision, &c->arena);
	c->upstream = hook_upstream_of(c->set->revision, &c->arena);
	c->is_quiet_hook = is_hook && c->set->format == DIFF_TEXT && !named->output.verbose;
	c->deleted = (struct deleted_placements){
		.range = c->range,
		.any_file = named->nwords ? named->words[0] : SETTINGS_NAME,
		.usual_load = share_given(&named->input.load),
	};
	if (c->range.tip)
		add_files_only_in_tip(c, &affected.words);
	const struct input_request all = affected_files_request(named, &affected);
	c->in = &all;
	find_estates(c, &affected.words);
	for (size_t i = 0; i < all.nwords && !work_read_clock(&c->task.work_limit); i++) {
		c->only_changes = i >= named->nwords && !includes_named_file(c, named, all.words[i]);
		status = worse_status(status, compare_with_revision(c, all.words[i]));
	}
	c->in = named;
	if (is_hook && !work_ended(&c->task.work_limit))
		status = worse_status(status, report_deleted_files(c));
	return status;
}
