/* baseline_file - reads and writes the list of findings that a team has accepted */
#ifndef CHECK_RUN_BASELINE_FILE_H
#define CHECK_RUN_BASELINE_FILE_H

#include "base/diag.h"
#include "yaml/tree.h"

#define BASELINE_KEY "faultline-baseline"
#define BASELINE_ID_DIGITS 16
#define PIPED_FILE "-"

/* Paths are relative to the directory of the baseline. */
struct baseline_entry {
	const char *file, *code, *message;
	const char *id; /* a hash of what the finding is about, without its position or wording */
	const char *overlay, *template, *resource, *service, *shard; /* each can be NULL */
	enum severity severity;
	struct src_pos pos;
	bool is_used; /* by a finding of this run */
};
typedef VEC(struct baseline_entry) baseline_entries;

/* Returns false after an error in `diags`. The texts of the entries belong to `tree`. */
bool baseline_read(const struct source *source, struct yaml_tree *tree, struct diag_list *diags,
                   baseline_entries *ret);
/* Sorts the entries, and replaces the file. Returns false with errno. */
bool baseline_write(const char *path, baseline_entries *entries);

#endif
