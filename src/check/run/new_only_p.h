/* new_only - reports the findings that a git revision or a baseline does not have */
#ifndef CHECK_RUN_NEW_ONLY_P_H
#define CHECK_RUN_NEW_ONLY_P_H

#include "check/run/check_run_p.h"

/* Reports the findings that the file didn't have at the revision of --new-only. */
void report_new_findings(struct check_run *c, struct file_findings *f);

#endif
