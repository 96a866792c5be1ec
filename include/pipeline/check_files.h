/*
 * check_files - runs `check` on all files of a command line
 *
 * This directory has all of `check` around its rules: which files are read, what a baseline or
 * --new-only hides, what is recorded, and what the user is told was skipped. The caller fills in
 * struct check_options. The files here share struct check_run (check_run_p.h).
 *
 * Invariants:
 * 1. Options override .faultline.yaml, and only options can raise the limits of custom rules.
 * 2. Manifests are checked together before any file is reported, because they refer to each other.
 * 3. No baseline hides an error that makes a file invalid.
 * 4. The exit status is the worst one that any file causes.
 */
#ifndef PIPELINE_CHECK_FILES_H
#define PIPELINE_CHECK_FILES_H

#include <stdbool.h>

#include "base/mem.h"
#include "input/request.h"
#include "io/option_values.h"

#define CHECK_VARIABLE "FAULTLINE_OPTIONS" /* environment variable with more options for `check` */
#define CHECK_MEGABYTE ((size_t)1 << 20)

/* The options of `check`. A text is NULL if its option isn't set. */
struct check_options {
	output_list outputs;           /* one for each --format */
	int fail_on;                   /* enum fail_on */
	bool has_fail_on;              /* `fail_on` was set, so it overrides the settings */
	const char *select, *ignore;   /* codes or their prefixes, separated by commas */
	const char *new_only;          /* a git revision whose findings are left out */
	const char *baseline;          /* path of the baseline to apply */
	const char *write_baseline;    /* path of the baseline to record */
	bool tighten_baseline;         /* update the baseline without accepting anything new */
	bool if_ours;                  /* skip files without a `faultline` key, as a hook does */
	bool show_settings;            /* print the effective settings instead of checking */
	bool kubernetes;               /* check manifests; build overlays if Kustomize is installed */
	bool kustomize;                /* check manifests; overlays must be built */
	bool tolerance;                /* show the failure tolerance of each service */
	bool record;                   /* save the results in the journal, for `trend` */
	const char *journal;           /* path of that journal */
	struct time_option rules_time; /* CPU time for the custom rules of a file */
	uint64_t rules_memory;         /* megabytes for these rules; 0 for the default */
	bool once; /* the files are a running cluster of `watch --once`: no hook or baseline applies */
};

/* An option as --show-settings lists it. */
struct shown_option {
	const char *name;
	const char *value; /* NULL for --format, for numbers, and if it has no value */
	enum option_source source;
};
typedef VEC(struct shown_option) shown_options;

/*
 * Checks the files and directories in `in->words`, and writes the reports. With `show_settings`,
 * prints `options` and the settings of each file instead. Returns the exit status.
 */
int check_files_run(const struct input_request *in, const struct check_options *set,
                    const shown_options *options);

#endif
