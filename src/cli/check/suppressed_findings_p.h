/*
 * suppressed_findings - removes suppressed findings for the explorer and for other versions of a
 * file
 */
#ifndef CLI_CHECK_SUPPRESSED_FINDINGS_P_H
#define CLI_CHECK_SUPPRESSED_FINDINGS_P_H

#include "base/diag.h"
#include "ui/ui.h"

/*
 * Removes the findings that comments in the file suppress and, with `settings`, applies the current
 * settings of the repository. `prefix`: see settings_apply.
 */
void remove_suppressed_findings(const struct source *source, size_t prefix, bool settings,
                                struct diag_list *diags);

/* Finds the requirements that a file misses, by the rules of `check`. `source` is borrowed. */
struct ui_checker requirements_checker(const struct source *source);

#endif
