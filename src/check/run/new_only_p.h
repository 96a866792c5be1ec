/* new_only - reports the findings that a git revision or a baseline does not have */
#ifndef CHECK_RUN_NEW_ONLY_P_H
#define CHECK_RUN_NEW_ONLY_P_H

#include "check/run/check_run_p.h"

/*
 * Runs the rules, and reports the findings that are neither in the baseline nor in the file's
 * version at the revision of --new-only.
 */
void report_new_findings(struct check_run *c, struct file_findings *f);

#endif
