/* can_answer - answers `can` once, for files or the saved outputs of a cluster */
#ifndef CMD_CAN_CAN_ANSWER_P_H
#define CMD_CAN_CAN_ANSWER_P_H

#include "cmd/can/can_run.h"
#include "cmd/can/live_cluster_p.h"

#define BROKEN_FILE (-1) /* in place of an exit status: the file is invalid, so waiting is futile */

/*
 * Loads the files in `in->words`, and says whether the step that follows them is allowed. `live` is
 * the cluster that has just produced the files, or NULL. Returns an exit status, or BROKEN_FILE.
 */
int can_answer(const struct input_request *in, const struct can_options *set,
               struct live_cluster *live);

#endif
