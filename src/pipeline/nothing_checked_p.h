/* nothing_checked - fails a run that has checked no file, and says what would have worked */
#ifndef PIPELINE_NOTHING_CHECKED_P_H
#define PIPELINE_NOTHING_CHECKED_P_H

#include "pipeline/stages_p.h"

/*
 * Reports FL017 if the run would pass without having checked anything, and returns whether it did.
 * A hook may do that, because most commits change no placement. Call it after the last input.
 */
bool report_if_nothing_checked(struct check_run *c);
/* Adds FL017 to a topology without a service or a custom rule, unless another file includes it. */
void report_if_without_services(struct check_run *c, const struct input *input,
                                struct loaded_file *file);

#endif
