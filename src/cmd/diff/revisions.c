/* revisions - the settings and the manifests that the repository had at each compared revision */
#include <string.h>

#include "base/path.h"
#include "cmd/diff/revisions_p.h"

static bool read_former_settings(void *snapshot, const char *path, const char *name,
                                 struct source *ret)
{
	return git_snapshot_read(snapshot, path, name, ret);
}

struct revision_view *revision_view_of(struct revision_views *views, const char *revision)
{
	VEC_EACH(known, &views->all)
		if (hash_text(0, (*known)->snapshot.revision) == hash_text(0, revision))
			return *known;
	struct revision_view *view = xcalloc(1, sizeof(*view));

	view->snapshot.any_file = views->any_file;
	if (revision) {
		view->snapshot.revision = arena_strdup(&view->arena, revision);
		view->settings.reader = (struct settings_reader){read_former_settings, &view->snapshot};
	}
	vec_push(&views->all, view);
	return view;
}

static void release_view(struct revision_view *view)
{
	VEC_EACH(directory, &view->directories) {
		VEC_EACH(file, &(*directory)->files) {
			source_release(&file->source);
			manifest_outline_release(&file->outline);
		}
		vec_free(&(*directory)->files);
	}
	vec_free(&view->directories);
	table_release(&view->directory_index);
	repository_settings_release(&view->settings);
	git_snapshot_release(&view->snapshot);
	arena_release(&view->arena);
	free(view);
}

void revision_views_release(struct revision_views *views)
{
	VEC_EACH(view, &views->all)
		release_view(*view);
	vec_free(&views->all);
}

/* ---- settings ---- */

/* A file's nearest settings, and its real path as far as its directories still exist. */
struct located_file {
	const struct settings_file *nearest;
	const char *real_path;
};

static struct located_file locate_file(struct revision_view *view, const char *path)
{
	CLEANUP(free_pointer) char *start = xstrdup(path);
	CLEANUP(free_pointer) char *real_start = path_in_real_directory(start);

	while (!real_start && strchr(start, '/')) {
		*strrchr(start, '/') = '\0';
		real_start = path_in_real_directory(start);
	}
	if (!real_start)
		return (struct located_file){NULL, path};
	return (struct located_file){
		settings_for(&view->settings, start),
		arena_printf(&view->arena, "%s%s", real_start, path + strlen(start)),
	};
}

const struct settings_file *revision_settings_for(struct revision_view *view, const char *path)
{
	return locate_file(view, path).nearest;
}

bool revision_excludes(struct revision_view *view, const char *path)
{
	const struct located_file file = locate_file(view, path);
	const struct settings_file *who;

	return settings_exclude(file.nearest, file.real_path, &who);
}

const workload_setting_list *revision_workload_settings(struct revision_view *view,
                                                        const char *path)
{
	const struct settings_file *nearest = locate_file(view, path).nearest;

	return nearest ? &nearest->workloads : NULL;
}

/* ---- manifests ---- */

static bool is_worth_listing(struct revision_view *view, const struct listed_manifest *file)
{
	if (!file->outline.workloads.len &&
	    (!file->outline.keywords.len || revision_excludes(view, file->path)))
		return false;
	return !settings_of_manifest(NULL, file->path, false).is_patch;
}

static void list_if_manifest(struct revision_view *view, const char *path,
                             struct manifest_directory *ret)
{
	const char *revision = view->snapshot.revision;
	const char *title = revision ? arena_printf(&view->arena, "%s:%s", revision, path) : path;
	struct listed_manifest file = {.path = path};

	if (!git_snapshot_read(&view->snapshot, path, title, &file.source))
		return;
	manifest_outline_read(&file.source, &view->arena, &file.outline);
	if (is_worth_listing(view, &file)) {
		vec_push(&ret->files, file);
		return;
	}
	source_release(&file.source);
	manifest_outline_release(&file.outline);
}

const struct manifest_directory *revision_manifests_beside(struct revision_view *view,
                                                           const char *path)
{
	const int len = (int)(path_file_name(path) - path);
	const uint32_t number = table_find_or_add(&view->directory_index, hash_bytes(path, (size_t)len),
	                                          (uint32_t)view->directories.len);
	CLEANUP(vec_release) word_list names = {0};

	if (number < view->directories.len)
		return view->directories.at[number];
	struct manifest_directory *directory = arena_alloc(&view->arena, sizeof(*directory));

	vec_push(&view->directories, directory);
	git_snapshot_list_beside(&view->snapshot, path, &names);
	VEC_EACH(name, &names)
		list_if_manifest(view, arena_printf(&view->arena, "%.*s%s", len, path, *name), directory);
	return directory;
}

const struct listed_manifest *manifest_directory_find(const struct manifest_directory *directory,
                                                      const char *path)
{
	VEC_EACH(file, &directory->files)
		if (!strcmp(path_file_name(file->path), path_file_name(path)))
			return file;
	return NULL;
}
