/* diff_revision - reads both versions of each file that `diff --git` compares */
#include <string.h>
#include <sys/stat.h>

#include "cmd/diff/diff_report.h"
#include "cmd/diff/diff_run_p.h"
#include "git/changed_files.h"
#include "git/removed_files.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"

/* ---- one file ---- */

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
	if (!load_is_placement_file(now) && !manifest_is_recognized(now, true))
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

/* Returns whether a version is a placement that loads. It stays as it is. */
static bool is_loadable(struct diff_run *c, const struct file_version *v)
{
	struct model *m = diff_load_copy(&c->deleted, &v->source);

	model_free(m);
	return m;
}

/*
 * Compares a newly excluded file for the last time. Files are often excluded because they don't
 * load, so that is no error: the old text then stands for the new one, as it does for a manifest.
 */
static int compare_newly_excluded(struct diff_run *c, const char *path)
{
	CLEANUP(diff_versions_release) struct file_version versions[DIFF_SIDES] = {0};
	struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	CLEANUP(sb_release) struct strbuf why = {0};

	if (file_version_read(old, c->range.base, path, &c->arena, &why) != GIT_FOUND ||
	    !(manifest_is_recognized(&old->source, false) || is_loadable(c, old)))
		return EXIT_OK;
	if (read_new_version(c, path, new, &why) != GIT_FOUND || !is_loadable(c, new)) {
		file_version_release(new);
		*new = (struct file_version){0};
		file_version_read(new, c->range.base, path, &c->arena, &why);
		new->name = path;
	}
	return diff_versions(c, versions);
}

static int compare_with_revision(struct diff_run *c, const char *path)
{
	CLEANUP(diff_versions_release)
	struct file_version versions[DIFF_SIDES] = {0};
	struct file_version *old = &versions[DIFF_OLD], *new = &versions[DIFF_NEW];
	CLEANUP(sb_release) struct strbuf why = {0};

	if (estates_is_part(&c->estates, DIFF_NEW, path))
		return EXIT_OK;
	if (c->is_newly_excluded)
		return compare_newly_excluded(c, path);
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
	diff_note_moved(diff_notes_of(c), &deleted);
	if (has_any)
		diff_note_deleted(diff_notes_of(c), &deleted);
	return has_any;
}

static bool is_in_merge_base(struct diff_run *c, const char *path)
{
	CLEANUP(git_file_release) struct git_file file = {0};

	return c->parent->merge_base &&
	       git_show(c->parent->merge_base, path, &c->arena, &file) == GIT_FOUND;
}

static bool is_deleted_estate(struct diff_run *c, const struct deleted_placement *file)
{
	if (file->has_successor || is_in_merge_base(c, file->path) ||
	    (c->gets_other_yaml && diff_find_exclusion(c, file->path) == STILL_EXCLUDED))
		return false;
	return diff_sees_deletion(c, file->path) && !estates_is_part(&c->estates, DIFF_OLD, file->path);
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

static void begin_parent(struct diff_run *c, const struct hook_parent *parent)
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
		.any_file = c->revisions.any_file,
		.usual_load = share_given(&c->in->input.load),
		.filter = &c->placements[DIFF_OLD],
	};
	c->estates = (struct estates){.deleted = &c->deleted};
}

static void end_parent(struct diff_run *c)
{
	estates_release(&c->estates);
	free_all(c->unpaired.on[DIFF_OLD].at, c->unpaired.on[DIFF_NEW].at);
	c->unpaired = (struct unpaired_workloads){0};
	deleted_placements_release(&c->deleted);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		git_text_filter_release(&c->placements[side]);
		git_text_filter_release(&c->manifests[side]);
	}
}

/* Compares the files that `in` names, and those that the changes since c->parent affect. */
static int compare_with_parent(struct diff_run *c, const struct input_request *in)
{
	CLEANUP(selected_files_release) struct selected_files selected = {0};
	int status = EXIT_OK;

	diff_select_files(c, in, &selected);
	VEC_EACH(file, &selected.all)
		estates_add_file(&c->estates, file->path);
	estates_find_parts(&c->estates);
	for (size_t i = 0; i < selected.all.len && !work_read_clock(&c->task.work_limit); i++) {
		const struct selected_file *file = &selected.all.at[i];

		c->only_changes = !is_asked_about(c, &selected.named, file->path);
		c->is_newly_excluded = file->is_newly_excluded;
		c->is_used_as_companion = file->is_used_as_companion;
		status = worse_status(status, compare_with_revision(c, file->path));
	}
	if (work_ended(&c->task.work_limit))
		return status;
	status = worse_status(status, report_deleted_files(c));
	if (c->gets_other_yaml && !diff_is_of_other_parent(c))
		diff_report_loosened_settings(c);
	return status;
}

/* Adds the files that a search of the directory has passed over, and that a hook would get. */
static void add_tracked_hidden_files(const char *directory, struct inputs *found)
{
	CLEANUP(vec_release) word_list tracked = {0};
	struct stat st;

	git_list_tracked(directory, &found->arena, &tracked);
	VEC_EACH(path, &tracked)
		if (strstr(*path + strlen(directory) - 1, "/.") && lstat(*path, &st) == 0 &&
		    S_ISREG(st.st_mode)) {
			inputs_add(found, *path);
			vec_clear(&found->empty_directories);
		}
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

	if (found.hidden.len)
		add_tracked_hidden_files(word, &found);
	inputs_note_skipped(&found);
	c->gets_other_yaml = true;
	VEC_EACH(input, &found.all) {
		const size_t here = strncmp(input->path, "./", 2) ? 0 : 2;

		vec_push(ret, arena_strdup(&c->arena, input->path + here));
	}
	return status;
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
	c->revisions.any_file = files.len ? *files.at : SETTINGS_NAME;
	VEC_EACH(parent, &c->parents.all) {
		begin_parent(c, parent);
		status = worse_status(status, compare_with_parent(c, &named));
		end_parent(c);
	}
	if (c->invalid_files.len)
		diff_text_invalid(c->task.out, &c->invalid_files);
	return status;
}
