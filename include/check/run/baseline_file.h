/* baseline_file - reads and writes the list of findings that a team has accepted */
#ifndef CHECK_RUN_BASELINE_FILE_H
#define CHECK_RUN_BASELINE_FILE_H

#include "base/diag.h"
#include "yaml/tree.h"

#define BASELINE_KEY "faultline-baseline" /* the top-level key of a baseline */
#define BASELINE_ID_DIGITS 16             /* length of baseline_entry.id */
#define PIPED_FILE "-"                    /* baseline_entry.file for standard input */

/* An accepted finding. Paths are relative to the directory of the baseline. */
struct baseline_entry {
	const char *file, *code, *message;
	const char *id; /* a hash of what the finding is about, without its position or wording */
	const char *overlay, *template, *resource, *service, *shard; /* each can be NULL */
	enum severity severity;
	struct src_pos pos;
	bool is_used; /* a finding of this run has matched it */
};
typedef VEC(struct baseline_entry) baseline_entries;

/*
 * Parses `source` into `tree`, and appends the entries to `ret`. Their texts belong to `tree`.
 * Returns false, with `ret` empty, after adding an error to `diags`.
 */
bool baseline_read(const struct source *source, struct yaml_tree *tree, struct diag_list *diags,
                   baseline_entries *ret);
/* Sorts the entries, and replaces the file. On failure, returns false and sets errno. */
bool baseline_write(const char *path, baseline_entries *entries);

#endif
