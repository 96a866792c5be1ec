/* record - `check --record`: saves the results in the journal, for `trend` */
#ifndef CHECK_RUN_RECORD_P_H
#define CHECK_RUN_RECORD_P_H

#include "check/run/check_run_p.h"

/* Records the results of a check. Needs --record. */
void record_check(struct check_run *run, const struct checked_file *file);

#endif
