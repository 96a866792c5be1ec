/* manifest_changes - finds the manifests that a change affects, and where a workload has moved */
#include <string.h>

#include "cmd/diff/diff_run_p.h"
#include "git/changed_files.h"

static struct revision_view *view_of_side(struct diff_run *c, enum diff_side side)
{
	return revision_view_of(&c->revisions, side == DIFF_OLD ? c->range.base : c->range.tip);
}

static const struct listed_manifest *find_listed(struct diff_run *c, enum diff_side side,
                                                 const char *path)
{
	return manifest_directory_find(revision_manifests_beside(view_of_side(c, side), path), path);
}

/* ---- changed files ---- */

void diff_prefetch(const struct diff_run *c, const word_list *paths)
{
	git_prefetch(c->range.base, paths);
	if (c->range.tip)
		git_prefetch(c->range.tip, paths);
}

static bool has_same_text(struct diff_run *c, const char *path)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		if (!git_snapshot_is_current(&view_of_side(c, side)->snapshot, path))
			return false;
	return true;
}

static uint64_t hash_survive_settings(const workload_setting_list *settings)
{
	uint64_t hash = 0;

	for (size_t i = 0; settings && i < settings->len; i++)
		if (settings->at[i].survive)
			hash = hash_text(hash_text(hash, settings->at[i].pattern), settings->at[i].survive);
	return hash;
}

bool diff_may_have_changed(struct diff_run *c, const char *path)
{
	return !has_same_text(c, path) ||
	       hash_survive_settings(revision_workload_settings(view_of_side(c, DIFF_OLD), path)) !=
	           hash_survive_settings(revision_workload_settings(view_of_side(c, DIFF_NEW), path));
}

void diff_list_accompanied(struct diff_run *c, const char *path, word_list *ret)
{
	if (has_same_text(c, path))
		return;
	const struct manifest_directory *now = revision_manifests_beside(view_of_side(c, DIFF_NEW),
	                                                                 path);

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct listed_manifest *companion = find_listed(c, side, path);

		VEC_EACH(file, &now->files)
			if (companion && file->outline.workloads.len &&
			    manifest_outline_applies_to(&companion->outline, &file->source))
				word_list_add_once(ret, file->path);
	}
}

/* ---- workloads that move to another file ---- */

static bool defines_workload(struct diff_run *c, enum diff_side side, const char *path,
                             const char *name)
{
	const struct listed_manifest *file = find_listed(c, side, path);

	return file && word_list_has(&file->outline.workloads, name);
}

/* Adds what a changed file has on only one side. */
static void add_unpaired_workloads(struct diff_run *c, const char *path)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct listed_manifest *file = find_listed(c, side, path);

		for (size_t i = 0; file && i < file->outline.workloads.len; i++) {
			const char *name = file->outline.workloads.at[i];

			if (!defines_workload(c, !side, path, name))
				vec_push(&c->unpaired.on[side], (struct unpaired_workload){name, path});
		}
	}
}

static void list_unpaired_workloads(struct diff_run *c)
{
	CLEANUP(vec_release) word_list changed = {0};
	const char *any_file = c->revisions.any_file;

	c->unpaired.is_listed = true;
	git_list_changed(any_file, c->range.base, c->range.tip, GIT_DELETED, &c->arena, &changed);
	git_list_changed(any_file, c->range.base, c->range.tip, GIT_ADDED_OR_EDITED, &c->arena,
	                 &changed);
	diff_prefetch(c, &changed);
	VEC_EACH(path, &changed)
		if (diff_find_exclusion(c, *path) != STILL_EXCLUDED)
			add_unpaired_workloads(c, *path);
}

const char *diff_find_workload_elsewhere(struct diff_run *c, enum diff_side side, const char *path,
                                         const char *name)
{
	const char *best = NULL;

	if (!c->unpaired.is_listed)
		list_unpaired_workloads(c);
	VEC_EACH(w, &c->unpaired.on[side])
		if (!strcmp(w->name, name) && identity_of_path(w->path) != identity_of_path(path) &&
		    (!best || likeness_of_paths(w->path, path) > likeness_of_paths(best, path)))
			best = w->path;
	return best;
}
