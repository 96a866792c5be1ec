/* file_version - a placement as it is now or at a git revision, loaded and checked */
#ifndef INPUT_FILE_VERSION_H
#define INPUT_FILE_VERSION_H

#include "analysis/analysis.h"
#include "base/work_limit.h"
#include "git/git.h"
#include "input/exports/imported.h"
#include "input/manifest_nodes.h"
#include "input/read_files.h"
#include "loader/loader.h"
#include "model/implied.h"

/*
 * A version of a file, current or from a git revision. Both are checked in the same way, so that
 * they can be compared.
 *
 *	struct file_version old = {0};
 *	if (file_version_at(&old, "HEAD", &now, &arena, &why) == GIT_FOUND &&
 *	    file_version_load(&old) == LOAD_OK)
 *		file_version_check(&old, NULL, NULL);
 *	file_version_release(&old);
 */

struct file_version {
	const char *name; /* for messages, such as "HEAD:a.yaml" */
	size_t prefix; /* length of the prefix of file names before the path, such as "HEAD:" */
	bool no_settings; /* set by the caller: ignore .faultline.yaml */
	struct source source;
	struct imported imported;
	struct diag_list diags, suppressed;
	struct model *model;
	struct engine *engine;
	/* the state to check, or NULL for the healthy one; a caller that sets it also sets `engine` */
	struct state *start;
	struct analysis *analysis;
	struct include_provider neighbours; /* private: reads included files at the same revision */
	const char *revision;               /* that it was read at, or NULL */
	const char *read_error;             /* why git failed to read an included file, or NULL */
	word_list wanted;    /* private: the paths that were looked up there, its own first */
	unsigned steps_back; /* see file_version_step_back() */
	/* for a manifest, whose companions are the further files of `source` */
	struct manifest_version placed_as;
	struct placed_workloads workloads;
	bool lacks_neighbors; /* other files can have workloads that its selectors are meant for */
};

/*
 * Reads a file at a revision, even if it was renamed since. Files that it includes or refers to
 * with `from` are read at the same revision when it is loaded. `v` must not move until then, and is
 * valid as long as `arena`. With GIT_FAILED, adds a clean sentence to `ret_why`.
 */
enum git_result file_version_at(struct file_version *v, const char *revision,
                                const struct source *now, struct arena *arena,
                                struct strbuf *ret_why);
/* The same for exactly this path. */
enum git_result file_version_read(struct file_version *v, const char *revision, const char *path,
                                  struct arena *arena, struct strbuf *ret_why);
/*
 * Replaces a version from git that has failed to load by the one before the last change of its
 * files, which is then still to be loaded. Returns false if there is no recent one.
 */
bool file_version_step_back(struct file_version *v, struct arena *arena);
/* Loads a placement from git, or else its last ancestor that loads. Returns whether one did. */
bool file_version_load_last_valid(struct file_version *v, struct arena *arena);
/* Returns the path and the borrowed text of its file, for file_version_at(). */
struct source file_version_as_written(const struct file_version *v);

/* Returns the workload behind a service of a manifest. */
static inline const struct placed_workload *file_version_workload(const struct file_version *v,
                                                                  uint32_t service)
{
	return &v->workloads.all.at[service_owner(v->model, service)];
}

/* Loads `v->source` into `v->model`. Errors go to `v->diags`. */
static inline enum load_result file_version_load(struct file_version *v)
{
	return files_load(&v->source, &v->imported, &v->diags, &v->model);
}
/*
 * Adds the findings of `check`, one for each shard, without those that comments in the file or the
 * current settings of the repository suppress. Skips the shards in `skipped_shards` ([shard]).
 * `skipped_shards` and `work_limit` may be NULL. Needs a loaded model. Sets `v->analysis`, and
 * `v->engine` if that is NULL.
 */
void file_version_check(struct file_version *v, const bool *skipped_shards,
                        struct work_limit *work_limit);
/* Frees all members, also a `start` and an `engine` that the caller has set. */
void file_version_release(struct file_version *v);

#endif
