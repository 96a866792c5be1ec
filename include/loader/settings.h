/*
 * settings - reads .faultline.yaml without checking its values
 *
 * The callers know the valid codes, formats and severities.
 *
 *	format: gcc
 *	fail-on: warning
 *	ignore: [FL406]                   # or {FL406: [sites, labs]}: patterns for paths
 *	severity: {FL401: warning, FL4: {labs: note}}
 *	exclude: [vendor]
 *	nodes: 3x3                        # Kubernetes manifests are checked with these nodes
 *	workloads: {ledger: {system: raft, survive: node}}
 */
#ifndef LOADER_SETTINGS_H
#define LOADER_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/diag.h"
#include "yaml/source.h"

/* A text and its position; `text` is NULL if the file doesn't set it. */
struct scalar {
	const char *text;
	struct src_pos pos;
};
typedef VEC(struct scalar) setting_list;

/* Ignores findings, or changes their severity, by the prefix of their code and by path. */
struct code_settings {
	struct scalar code, glob,
		severity; /* glob NULL: all files; severity NULL: ignore the findings */
};

/* Sets the requirements of Kubernetes workloads whose name matches a pattern. */
struct parsed_workload {
	const char *pattern;
	struct scalar system, survive;
};

struct parsed_settings {
	struct arena arena;
	struct scalar format, fail_on, baseline;
	setting_list exclude;
	struct scalar nodes; /* for Kubernetes manifests: "3x3", or a file */
	VEC(struct parsed_workload) workloads;
	VEC(struct code_settings) codes; /* in file order */
};

#define SETTINGS_NAME ".faultline.yaml"
/* limit for all settings of one file, because each finding may be matched with all patterns */
#define MAX_SETTINGS_BYTES ((size_t)1 << 16)

/*
 * Reads the settings file at `path`, which must be a real path, if it has at most `most` bytes.
 * Messages use `name`, which is borrowed. Returns false if it can't be read, with NULL in *ret_why
 * if there is no such file.
 */
bool settings_read_file(struct source *ret, const char *path, const char *name, size_t most,
                        const char **ret_why);

/* Adds errors to `diags`, and returns the settings that are valid. The caller releases `ret`. */
void load_settings(const struct source *source, struct diag_list *diags,
                   struct parsed_settings *ret);
void parsed_settings_release(struct parsed_settings *s);

#endif
