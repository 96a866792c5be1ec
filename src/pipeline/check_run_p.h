/* check_run - the state of a run of `check`, which all stages share */
#ifndef PIPELINE_CHECK_RUN_P_H
#define PIPELINE_CHECK_RUN_P_H

#include "git/text_filter.h"
#include "input/affected_files.h"
#include "input/exports/imported.h"
#include "input/inputs.h"
#include "input/root_files.h"
#include "input/settings/repository_settings.h"
#include "input/streams/findings_output.h"
#include "io/long_task.h"
#include "pipeline/check_files.h"
#include "pipeline/manifests/manifest_check.h"
#include "sql/sql.h"

/* state of a run of `check` */
struct check_run {
	const struct input_request *in;
	const struct check_options *set;
	struct findings findings; /* the reports and the exit status */
	struct selection selection; /* the codes of --select and --ignore */
	output_list outputs;
	struct repository_settings settings;
	struct manifest_check manifests;
	struct settings_file *nearest; /* settings that apply to the current file, or NULL */
	struct sql_limits rules; /* limits for custom rules */
	struct long_task task;
	struct inputs *inputs;
	struct affected_files affected; /* in a hook: the files that the commit affects */
	struct git_text_filter old_placements; /* in a hook */
	struct root_files roots;
	VEC(struct open_baseline *) baselines;
	/* what a hook lists as not checked; `why` is the kind of file, such as "Helm templates" */
	VEC(struct unchecked_file) unchecked;
	size_t ninputs, nchecked;
	bool has_checked; /* a placement, a workload or a file that a person has named */
	bool is_alone; /* a person checks a single file */
	word_list skipped_manifests; /* paths of manifests that were skipped for lack of nodes */
	word_list unseen_workloads;  /* paths of manifests with a resource that is not checked */
	bool skipped_templates; /* Helm templates were skipped */
	bool checked_manifests, has_kustomization;
	bool skipped_load; /* --load went unchecked for a service without `survive` */
	bool fails_by_edits;      /* in a hook: a file fails only by findings that the change adds */
	bool may_have_regression; /* in a hook: some finding that fails isn't known to be older */
	bool has_invalid_file; /* no baseline can make the run pass */
	bool has_stale_entry;
	bool fails_in_files, fails_by_stale_entry; /* a finding of an input fails the run; FL450 does */
	bool has_failing_error;
	const char *failing_warning;               /* the code of a warning that fails it, or NULL */
	struct arena arena; /* text that the reports refer to */
};

/*
 * Returns whether pre-commit or a git hook runs the check, or --if-ours says so. Always false for
 * `watch --once`.
 */
bool is_run_by_hook(const struct check_run *c);
/*
 * Returns whether a person named this file. False if it was found in a directory, under pre-commit,
 * and with --if-ours.
 */
bool is_named_by_user(const struct check_run *c, const struct input *input);
/* Returns whether --tolerance is set, and --quiet isn't. */
bool shows_tolerance(const struct check_run *c);
/* Returns a file's nearest settings, or NULL. The functions below expect them in `c->nearest`. */
struct settings_file *settings_of_input(struct check_run *c, const char *path);
/* Returns the lowest severity that fails the run. Options override the settings. */
int fail_severity(const struct check_run *c);
/* Returns whether an `exclude` pattern in the settings matches a file. */
bool is_excluded(const struct check_run *c, const char *path);
/* Returns the path of the baseline to apply or write, or NULL. Options override the settings. */
const char *name_of_baseline(const struct check_run *c);
bool has_baseline(const struct check_run *c);
/* Returns whether a baseline or --new-only decides which findings count. */
bool compares_findings(const struct check_run *c);
/*
 * Returns whether manifests that nobody named are checked. That takes an option or a setting, or a
 * repository would get findings for files that have nothing to do with faultline.
 */
bool wants_manifests(const struct check_run *c);

/* [enum fail_on] lowest severity that fails the run */
extern const int failing_severities[];
/*
 * Reports an unreadable file, and where options go if its name looks like one. Raises the exit
 * status. The reports borrow both texts until they end.
 */
void report_unreadable(struct check_run *c, const char *path, const char *why);

#endif
