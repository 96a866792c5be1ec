/* diff_run - the state of a run of `diff`. Its functions return an exit status */
#ifndef CHECK_DIFF_DIFF_RUN_P_H
#define CHECK_DIFF_DIFF_RUN_P_H

#include "analysis/diff/diff.h"
#include "check/diff/deleted_placements.h"
#include "check/diff/diff_files.h"
#include "check/diff/estates_p.h"
#include "check/diff/file_version.h"
#include "check/settings/repository_settings.h"
#include "input/inputs.h"
#include "io/long_task.h"

struct diff_run {
	const struct input_request *in;
	const struct diff_options *set;
	struct long_task task;
	bool is_driver; /* see diff_files_is_driver() */
	bool by_git; /* git selected the files, so those that can't be compared are skipped */
	bool only_changes; /* nobody named the current file, so it is printed only if it differs */
	struct repository_settings settings;
	bool is_quiet_hook; /* a change that passes is only printed if it removes something */
	struct git_cache cache;
	struct estates estates; /* empty without --git */
	struct table printed;   /* the services and topologies whose changes were printed */
	struct hook_upstream upstream;
	struct hook_range range; /* what --git stands for */
	struct deleted_placements deleted;
	struct arena arena;
};

/* ---- diff_versions.c ---- */

/* Compares two versions, whose sources were read. */
int diff_versions(struct diff_run *c, struct file_version versions[DIFF_SIDES]);
/* A file without an old version fails only if it is invalid. */
int diff_new_file(struct diff_run *c, struct file_version versions[DIFF_SIDES]);
void diff_versions_release(struct file_version (*versions)[DIFF_SIDES]);

/* ---- diff_estate.c ---- */

/* Applies --assume and --after to a loaded version. */
int diff_apply_options(struct diff_run *c, struct file_version *v, enum diff_side side);

/*
 * Compares a loaded placement with its old version, which can be NULL, and with the files that its
 * services come from. Prints the changes.
 */
int diff_estate(struct diff_run *c, struct file_version *old, struct file_version *new);

/* ---- diff_revision.c ---- */

/* Compares the named files with the revision, and then those that they affect. */
int diff_changed_files(struct diff_run *c);

#endif
