/* placement_inputs - loads and checks one placement file, or the exports of one cluster */
#ifndef CHECK_RUN_PLACEMENT_INPUTS_P_H
#define CHECK_RUN_PLACEMENT_INPUTS_P_H

#include "check/run/check_run_p.h"

/*
 * Loads a file, checks it, and adds it to the reports. Nothing is reported for a part of another
 * placement that is checked, too. A file that may be such a part is marked as `postponed`.
 */
void check_placement_file(struct check_run *c, struct input *input);

#endif
