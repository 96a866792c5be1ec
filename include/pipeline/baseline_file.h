/* baseline_file - reads and writes the list of findings that a team has accepted */
#ifndef PIPELINE_BASELINE_FILE_H
#define PIPELINE_BASELINE_FILE_H

#include "base/extent.h"
#include "yaml/tree.h"

#define BASELINE_KEY "faultline-baseline" /* the top-level key of a baseline */
#define BASELINE_ID_DIGITS 16             /* length of `id` and `about` */
#define PIPED_FILE "-"                    /* baseline_entry.file for standard input */

/*
 * An accepted finding about at most one shard: the file joins entries that differ only in their
 * shards. Paths are relative to the directory of the baseline.
 */
struct baseline_entry {
	const char *file, *code, *message;
	const char *overlay, *template, *resource, *service, *shard, *requirement; /* can be NULL */
	/* Exactly one of the next three is set. */
	const struct extent *extent; /* the worst that is accepted */
	const char *about;           /* for a finding without an extent: a hash of what it says */
	const char *id; /* in version 1: a hash of the finding, which is accepted with any extent */
	enum severity severity;
	struct src_pos pos;
};
typedef VEC(struct baseline_entry) baseline_entries;

/*
 * Parses `source` into `tree`, and appends the entries to `ret`. Their texts belong to `tree`.
 * Returns false, with `ret` empty, after adding an error to `diags`.
 */
bool baseline_read(const struct source *source, struct yaml_tree *tree, struct diag_list *diags,
                   baseline_entries *ret);
/* Replaces the file with the sorted entries. On failure, returns false and sets errno. */
bool baseline_write(const char *path, const baseline_entries *entries);

#endif
