/* diff_run - the state of a run of `diff`. Its functions return an exit status */
#ifndef CHECK_DIFF_DIFF_RUN_P_H
#define CHECK_DIFF_DIFF_RUN_P_H

#include "analysis/diff/diff.h"
#include "check/diff/deleted_placements.h"
#include "check/diff/diff_files.h"
#include "check/diff/estates_p.h"
#include "check/diff/file_version.h"
#include "check/settings/repository_settings.h"
#include "input/hook_config.h"
#include "input/hook_parents.h"
#include "input/inputs.h"
#include "io/long_task.h"

struct diff_run {
	const struct input_request *in;
	const struct diff_options *set;
	struct long_task task;
	bool is_driver; /* see diff_files_is_driver() */
	bool by_git; /* git selected the files, so those that can't be compared are skipped */
	bool gets_other_yaml; /* from a hook or a directory, so skipping it is no news */
	bool only_changes; /* nobody named the current file, so it is printed only if it differs */
	struct repository_settings settings;
	bool is_quiet_hook; /* a change that passes is only printed if it removes something */
	struct check_hook check;
	word_list invalid_files; /* those whose errors are left to `check` */
	bool has_worse;
	bool is_refused_by_check;    /* that hook has said how to go on deliberately */
	word_list skipped_manifests; /* among other YAML, for lack of nodes */
	struct table printed; /* the services and topologies whose changes were printed */
	struct hook_parents parents;
	/* with --git: the revision that is being compared with, and what is known about it */
	const struct hook_parent *parent;
	struct hook_range range;
	struct git_text_filter placements[DIFF_SIDES], manifests[DIFF_SIDES];
	struct deleted_placements deleted;
	struct estates estates;
	struct arena arena;
};

/* Returns whether this is a further parent of a merge. Notes and errors were printed by then. */
static inline bool diff_is_of_other_parent(const struct diff_run *c)
{
	return c->parent != c->parents.all.at;
}

/* While a hook refuses an invalid file, the services that seem to be removed may be in that. */
static inline bool diff_lists_removals(const struct diff_run *c)
{
	return !c->is_quiet_hook || !estates_have_invalid(&c->estates);
}

/* ---- diff_versions.c ---- */

/* Returns whether there are nodes on which the manifests at a path can be placed. */
bool diff_compares_manifests(struct diff_run *c, const char *path);
/* Compares two versions, whose sources were read. */
int diff_versions(struct diff_run *c, struct file_version versions[DIFF_SIDES]);
/* A file without an old version fails only if it is invalid. */
int diff_new_file(struct diff_run *c, struct file_version versions[DIFF_SIDES]);
void diff_versions_release(struct file_version (*versions)[DIFF_SIDES]);

/* ---- other_versions.c ---- */

/* Applies --assume and --after to a loaded version. */
int diff_apply_options(struct diff_run *c, struct file_version *v, enum diff_side side);
/* Checks a version, if that wasn't done yet. `unchanged` is for file_version_check(). */
struct diff_file diff_check_version(struct diff_run *c, struct file_version *v,
                                    const bool *unchanged);
/* Loads a version that was read from git, or else its last valid ancestor. False: there is none. */
bool diff_load_last_valid(struct diff_run *c, struct file_version *v);
/* Drops the changes between two versions that another side of a merge or a push answers for. */
void diff_excuse_other_sides(struct diff_run *c, struct diff *d, struct file_version *old,
                             struct file_version *new);
/* Marks the services of `old`, a further parent's version, that the merge base has, too. */
void diff_mark_common_services(struct diff_run *c, const struct file_version *old, bool *ret);

/* ---- refusal.c ---- */

/* Prints a change for the worse as a hook does: the edits first, and each thing once. */
void diff_print_refusal(struct diff_run *c, const struct diff *d, const struct file_version *old,
                        const struct file_version *new);

/* ---- diff_estate.c ---- */

/* Says which services have moved from a file to other estates. */
void diff_print_moved(const struct diff_run *c, const struct former_file *file);

/*
 * Compares a loaded placement with its old version, which can be NULL, and with the files that its
 * services come from. Prints the changes.
 */
int diff_estate(struct diff_run *c, struct file_version *old, struct file_version *new);

/* ---- diff_revision.c ---- */

/* Compares the named files with the revision, and then those that they affect. */
int diff_changed_files(struct diff_run *c);

#endif
