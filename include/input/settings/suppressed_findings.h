/* suppressed_findings - applies ignore comments and settings outside of a run of `check` */
#ifndef INPUT_SETTINGS_SUPPRESSED_FINDINGS_H
#define INPUT_SETTINGS_SUPPRESSED_FINDINGS_H

#include "base/diag.h"
#include "model/ids.h"
#include "yaml/source.h"

/*
 * Removes the findings that comments in the file suppress and, with `settings`, applies the
 * repository's current settings. `prefix` is the number of bytes before the path in file names,
 * such as 5 for "HEAD:a.yaml".
 */
void suppressed_findings_remove(const struct source *source, size_t prefix, bool settings,
                                struct diag_list *diags);
/*
 * The same, and appends them to `ret`. Their texts stay in `diags`. With the file's model, it first
 * adds the findings that only settings ask for.
 */
void suppressed_findings_move(const struct source *source, size_t prefix, bool settings,
                              const struct model *m, struct diag_list *diags,
                              struct diag_list *ret);
/*
 * A callback that removes the suppressed findings of a file. `with` is its struct source. Settings
 * don't apply to standard input and built-in files.
 */
void suppressed_findings_filter(void *with, struct diag_list *diags);

#endif
