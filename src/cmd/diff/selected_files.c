/* selected_files - finds the files that `diff --git` compares with a revision */
#include <sys/stat.h>

#include "base/path.h"
#include "cmd/diff/diff_run_p.h"
#include "git/changed_files.h"
#include "io/environment.h"
#include "io/input_file.h"

void selected_files_release(struct selected_files *s)
{
	free_all(s->all.at, s->named.at);
	table_release(&s->index);
	affected_files_release(&s->affected);
}

/* Adds a file, unless it is there already. */
static void select_file(struct selected_files *s, struct selected_file file)
{
	if (table_find_or_add(&s->index, identity_of_path(file.path), (uint32_t)s->all.len) ==
	    s->all.len)
		vec_push(&s->all, file);
}

/* ---- what a file is ---- */

enum yaml_use { USE_PLACEMENT, USE_MANIFEST, USE_OTHER };

/* Returns what a file is or was for. That can be a guess, but USE_OTHER is certain. */
static enum yaml_use find_use_of(struct diff_run *c, const char *path)
{
	CLEANUP(source_release) struct source now = {0};
	const char *why;

	if (c->range.tip && !git_text_may_match(&c->manifests[DIFF_NEW], path) &&
	    !git_text_may_match(&c->manifests[DIFF_OLD], path))
		return USE_OTHER;
	if (!input_file_has_type(path, S_IFREG) || !input_file_read(&now, path, &why))
		return c->range.tip ? USE_MANIFEST : USE_PLACEMENT;
	if (load_is_placement_file(&now))
		return USE_PLACEMENT;
	if (manifest_is_recognized(&now, true))
		return USE_MANIFEST;
	return c->range.tip || git_text_may_match(&c->manifests[DIFF_OLD], path) ? USE_PLACEMENT :
	                                                                           USE_OTHER;
}

/* ---- manifests that a companion affects ---- */

/* Adds the manifests that a changed file applies to. Returns whether there are any. */
static bool select_accompanied(struct diff_run *c, const char *path, struct selected_files *ret)
{
	CLEANUP(vec_release) word_list accompanied = {0};

	diff_list_accompanied(c, path, &accompanied);
	VEC_EACH(other, &accompanied)
		if (diff_find_exclusion(c, *other) == NOT_EXCLUDED)
			select_file(ret, (struct selected_file){.path = *other});
	return accompanied.len > 0;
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

bool diff_sees_deletion(struct diff_run *c, const char *path)
{
	return hook_is_pre_commit() || hook_is_git() || was_among_named(c, path);
}

/* ---- all files ---- */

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

/* A file that may have to be compared. */
struct candidate_file {
	struct selected_file file;
	bool is_given; /* the command line has it, or its directory */
	bool is_manifest;
};
typedef VEC(struct candidate_file) candidate_files;

static void offer_file(struct diff_run *c, const char *path, bool is_given, candidate_files *ret)
{
	const bool is_named_by_person = is_given && !c->gets_other_yaml;
	const enum exclusion exclusion = diff_find_exclusion(c, path);
	const struct selected_file file = {path, .is_newly_excluded = exclusion == NEWLY_EXCLUDED};

	if (exclusion == STILL_EXCLUDED && !is_named_by_person)
		return;
	const enum yaml_use use = find_use_of(c, path);
	const bool is_quiet_manifest = use == USE_MANIFEST && !is_named_by_person &&
	                               !diff_has_nodes(c, path);

	if (use == USE_OTHER && !is_named_by_person)
		return;
	if (!is_quiet_manifest || file.is_newly_excluded || diff_may_have_changed(c, path))
		vec_push(ret, (struct candidate_file){file, is_given, use == USE_MANIFEST});
}

/* A commit can change or move hundreds of manifests. */
static void prefetch_manifests(struct diff_run *c, const candidate_files *candidates)
{
	CLEANUP(vec_release) word_list paths = {0};

	deleted_placements_load(&c->deleted);
	VEC_EACH(path, &c->deleted.paths)
		vec_push(&paths, *path);
	VEC_EACH(one, candidates)
		if (one->is_manifest)
			vec_push(&paths, one->file.path);
	diff_prefetch(c, &paths);
}

static void select_candidate(struct diff_run *c, struct candidate_file one,
                             struct selected_files *ret)
{
	if (one.is_manifest)
		one.file.is_used_as_companion = select_accompanied(c, one.file.path, ret);
	select_file(ret, one.file);
	if (one.is_given && !diff_is_of_other_parent(c))
		vec_push(&ret->named, one.file.path);
}

void diff_select_files(struct diff_run *c, const struct input_request *in,
                       struct selected_files *ret)
{
	const struct affected_options options = {
		.has_manifests = true,
		.has_excluded = true,
		.follows_commit = true,
		.command = "diff",
		.other_parent = diff_is_of_other_parent(c) ? c->parent->revision : NULL,
	};
	CLEANUP(vec_release) candidate_files candidates = {0};

	affected_files_find(in, &options, &c->settings, &ret->affected);
	if (c->range.tip)
		add_files_only_in_tip(c, &ret->affected.words);
	for (size_t i = 0; i < ret->affected.words.len; i++)
		offer_file(c, ret->affected.words.at[i], i < in->nwords, &candidates);
	prefetch_manifests(c, &candidates);
	VEC_EACH(one, &candidates)
		select_candidate(c, *one, ret);
	VEC_EACH(path, &c->deleted.paths)
		if (diff_sees_deletion(c, *path))
			select_accompanied(c, *path, ret);
}
