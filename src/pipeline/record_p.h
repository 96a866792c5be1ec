/* record - `check --record`: saves the results in the journal, for `trend` */
#ifndef PIPELINE_RECORD_P_H
#define PIPELINE_RECORD_P_H

#include "pipeline/check_run_p.h"

/*
 * Saves a file's findings and failure tolerance in `run->findings.journal`, which must be open. If
 * that fails, prints a note and raises the exit status to EXIT_IO.
 */
void record_check(struct check_run *run, const struct checked_file *file);

#endif
