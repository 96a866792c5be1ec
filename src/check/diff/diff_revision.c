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

/* Files that no person has named can be excluded, as in `check`. Their directory may be deleted. */
static bool is_excluded_from_diff(struct diff_run *c, const char *path)
{
	if (!c->gets_other_yaml)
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
	if (!load_is_placement_file(now) &&
	    !(diff_compares_manifests(c, path) && manifest_is_recognized(now, true)))
		return GIT_ABSENT;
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

/* Returns whether a file is for another tool, and was so before. Notes skipped manifests. */
static bool is_other_yaml(struct diff_run *c, const char *path)
{
	CLEANUP(source_release) struct source now = {0};
	const bool has_manifests = diff_compares_manifests(c, path);
	struct git_text_filter *filters = has_manifests ? c->manifests : c->placements;
	const char *why;

	if (c->range.tip)
		return !git_text_may_match(&filters[DIFF_NEW], path) &&
		       !git_text_may_match(&filters[DIFF_OLD], path);
	if (!input_file_has_type(path, S_IFREG) || !input_file_read(&now, path, &why) ||
	    load_is_placement_file(&now) || (has_manifests && manifest_is_recognized(&now, true)))
		return false;
	if (!c->check.has_run && !diff_is_of_other_parent(c) && manifest_is_recognized(&now, false))
		vec_push(&c->skipped_manifests, arena_strdup(&c->arena, path));
	return !git_text_may_match(&filters[DIFF_OLD], path);
}

static int compare_with_revision(struct diff_run *c, const char *path)
{
	CLEANUP(diff_versions_release)
	struct file_version versions[DIFF_SIDES] = {0};
	struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	CLEANUP(sb_release) struct strbuf why = {0};

	if (estates_is_part(&c->estates, DIFF_NEW, path))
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
		if (!c->gets_other_yaml || (!c->is_quiet_hook && load_is_placement_file(&new->source)))
			print_note("%s did not exist at %s", path, c->range.base);
		return diff_new_file(c, versions);
	default:
		return report_read_error(old->name, sb_text(&why));
	}
}

/* ---- deleted files ---- */

/* Lists the services that went with a file. Returns false if all of them are elsewhere now. */
static bool report_deleted_file(struct diff_run *c, const struct deleted_placement *file)
{
	FILE *out = c->set->format == DIFF_JSON ? error_output() : c->task.out;
	const uint32_t n = file->model ? model_count_own_services(file->model) : 0;
	CLEANUP(free_pointer) struct lost_service *fates = xcalloc(n + 1ul, sizeof(*fates));
	const struct former_file deleted = {file->path, diff_lists_removals(c) ? file->model : NULL,
	                                    fates};
	bool has_any = !n || file->model->nrules;

	for (uint32_t i = 0; i < n; i++) {
		fates[i] = estates_find_fate(
			&c->estates, file->path,
			identity_of_service(file->model, strlen(c->range.base) + 1, i));
		has_any |= !fates[i].moved_to;
	}
	diff_print_moved(c, &deleted);
	if (has_any && c->set->format == DIFF_MARKDOWN)
		diff_markdown_deleted(out, &deleted);
	else if (has_any)
		diff_text_deleted(out, &deleted, look_of_text(&c->in->output));
	return has_any;
}

static bool is_in_merge_base(struct diff_run *c, const char *path)
{
	CLEANUP(git_file_release) struct git_file file = {0};

	return c->parent->merge_base &&
	       git_show(c->parent->merge_base, path, &c->arena, &file) == GIT_FOUND;
}

/* Returns whether a file was in a named directory or that of a named file, or below. */
static bool was_among_named(struct diff_run *c, const char *path)
{
	ARRAY_EACH(word, c->in->words, c->in->nwords) {
		CLEANUP(free_pointer)
		char *folder = input_file_has_type(*word, S_IFDIR) ? path_real(*word) :
		                                                     path_directory(*word);

		if (folder && git_path_of(&(struct git_repository){.top = folder}, path, &c->arena))
			return true;
	}
	return false;
}

static bool is_deleted_estate(struct diff_run *c, const struct deleted_placement *file)
{
	if (file->has_successor || is_excluded_from_diff(c, file->path) ||
	    is_in_merge_base(c, file->path))
		return false;
	return (hook_is_pre_commit() || hook_is_git() || was_among_named(c, file->path)) &&
	       !estates_is_part(&c->estates, DIFF_OLD, file->path);
}

/* Nobody can name a deleted file. Like a removed service, one is a change, but isn't worse. */
static int report_deleted_files(struct diff_run *c)
{
	bool has_any = false;

	deleted_placements_load(&c->deleted);
	VEC_EACH(file, &c->deleted.all)
		if (is_deleted_estate(c, file))
			has_any |= report_deleted_file(c, file);
	return has_any && c->gets_other_yaml && c->set->fail_on == FAIL_ON_ANY ? EXIT_FINDINGS :
	                                                                         EXIT_OK;
}

/* ---- all files ---- */

/* Returns whether a file is among `named`, or includes one of them. */
static bool is_asked_about(struct diff_run *c, const word_list *named, const char *path)
{
	if (word_list_has(named, path))
		return true;
	VEC_EACH(word, named)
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

static void begin_parent(struct diff_run *c, const struct hook_parent *parent, const char *any_file)
{
	c->parent = parent;
	c->range.base = parent->revision;
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const char *revision = side == DIFF_OLD ? c->range.base : c->range.tip;

		c->placements[side] = (struct git_text_filter){revision, .pattern = PLACEMENT_PATTERN};
		c->manifests[side] = (struct git_text_filter){revision,
		                                              .pattern = PLACEMENT_OR_MANIFEST_PATTERN};
	}
	c->deleted = (struct deleted_placements){
		.range = c->range,
		.any_file = any_file,
		.usual_load = share_given(&c->in->input.load),
		.filter = &c->placements[DIFF_OLD],
	};
	c->estates = (struct estates){.deleted = &c->deleted};
}

static void end_parent(struct diff_run *c)
{
	estates_release(&c->estates);
	deleted_placements_release(&c->deleted);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		git_text_filter_release(&c->placements[side]);
		git_text_filter_release(&c->manifests[side]);
	}
}

/* Compares the files that `in` names, and those that the changes since c->parent affect. */
static int compare_with_parent(struct diff_run *c, const struct input_request *in)
{
	const struct affected_options options = {
		.follows_commit = true,
		.command = "diff",
		.other_parent = diff_is_of_other_parent(c) ? c->parent->revision : NULL,
	};
	CLEANUP(affected_files_release) struct affected_files affected = {0};
	CLEANUP(vec_release) word_list paths = {0}, named = {0};
	int status = EXIT_OK;

	affected_files_find(in, &options, &c->settings, &affected);
	if (c->range.tip)
		add_files_only_in_tip(c, &affected.words);
	VEC_EACH(path, &affected.words) {
		if (c->gets_other_yaml && (is_excluded_from_diff(c, *path) || is_other_yaml(c, *path)))
			continue;
		vec_push(&paths, *path);
		estates_add_file(&c->estates, *path);
		if (path < affected.words.at + in->nwords && !options.other_parent)
			vec_push(&named, *path);
	}
	estates_find_parts(&c->estates);
	for (size_t i = 0; i < paths.len && !work_read_clock(&c->task.work_limit); i++) {
		c->only_changes = !is_asked_about(c, &named, paths.at[i]);
		status = worse_status(status, compare_with_revision(c, paths.at[i]));
	}
	return work_ended(&c->task.work_limit) ? status : worse_status(status, report_deleted_files(c));
}

/* Adds a named file, or the YAML files in a named directory. */
static int add_named_files(struct diff_run *c, const char *word, word_list *ret)
{
	CLEANUP(inputs_release) struct inputs found = {0};

	if (!input_file_has_type(word, S_IFDIR)) {
		vec_push(ret, word);
		return EXIT_OK;
	}
	const int status = inputs_add(&found, word);

	c->gets_other_yaml = true;
	VEC_EACH(input, &found.all) {
		const size_t here = strncmp(input->path, "./", 2) ? 0 : 2;

		vec_push(ret, arena_strdup(&c->arena, input->path + here));
	}
	return status;
}

static void note_manifests_without_nodes(const word_list *paths)
{
	if (paths->len == 1)
		print_note("%s is a Kubernetes manifest: skipped; add --nodes 3x3 to compare it",
		           *paths->at);
	else if (paths->len)
		print_note("%zu Kubernetes manifests were skipped; add --nodes 3x3 to compare them",
		           paths->len);
}

int diff_changed_files(struct diff_run *c)
{
	const bool is_hook = hook_is_pre_commit() || hook_is_git();
	CLEANUP(vec_release) word_list files = {0};
	struct input_request named = *c->in;
	int status = EXIT_OK;

	c->gets_other_yaml = is_hook;
	c->is_quiet_hook = is_hook && c->set->format == DIFF_TEXT && !named.output.verbose;
	ARRAY_EACH(word, c->in->words, c->in->nwords)
		status = worse_status(status, add_named_files(c, *word, &files));
	named.words = files.at;
	named.nwords = files.len;
	c->range = hook_range_of(c->set->revision, &c->arena);
	if (c->is_quiet_hook && !c->range.tip) /* `check` reads the files that are checked out */
		c->check = hook_config_find_check();
	hook_parents_find(c->set->revision, c->range.base, &c->parents);
	VEC_EACH(parent, &c->parents.all) {
		begin_parent(c, parent, files.len ? *files.at : SETTINGS_NAME);
		status = worse_status(status, compare_with_parent(c, &named));
		end_parent(c);
	}
	if (c->invalid_files.len)
		diff_text_invalid(c->task.out, &c->invalid_files);
	note_manifests_without_nodes(&c->skipped_manifests);
	return status;
}
