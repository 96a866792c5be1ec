/* revisions - the settings and the manifests that the repository had at each compared revision */
#ifndef CMD_DIFF_REVISIONS_P_H
#define CMD_DIFF_REVISIONS_P_H

#include "git/snapshot.h"
#include "input/settings/repository_settings.h"
#include "kubernetes/outline.h"

/* A manifest in a directory. Its source is named like a struct file_version: "HEAD:k8s/a.yaml". */
struct listed_manifest {
	const char *path;
	struct source source;
	struct manifest_outline outline;
};

struct manifest_directory {
	VEC(struct listed_manifest) files;
};

/* Files are read when a question needs them. */
struct revision_view {
	struct git_snapshot snapshot;
	struct repository_settings settings;
	VEC(struct manifest_directory *) directories;
	struct table directory_index;
	struct arena arena;
};

/* The caller sets the first member, and zeroes the other. */
struct revision_views {
	const char *any_file; /* of the repository; it needn't exist */
	VEC(struct revision_view *) all;
};

/* Returns the view of a revision, or for NULL, that of the working tree. */
struct revision_view *revision_view_of(struct revision_views *views, const char *revision);
void revision_views_release(struct revision_views *views);

/* In these, the file or its directory may be gone. Results are valid as long as the view. */
bool revision_excludes(struct revision_view *view, const char *path);
/* Returns the nearest settings, or NULL. */
const struct settings_file *revision_settings_for(struct revision_view *view, const char *path);
/* Returns the settings for the workloads in a file, or NULL. */
const workload_setting_list *revision_workload_settings(struct revision_view *view,
                                                        const char *path);
/* Returns the manifests in the directory of a file, without patches and excluded companions. */
const struct manifest_directory *revision_manifests_beside(struct revision_view *view,
                                                           const char *path);
/* Returns the manifest with the file name of `path`, or NULL. */
const struct listed_manifest *manifest_directory_find(const struct manifest_directory *directory,
                                                      const char *path);

#endif
