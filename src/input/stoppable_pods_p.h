/* stoppable_pods - applies `survive: none` of the settings to the workloads of a running cluster */
#ifndef INPUT_STOPPABLE_PODS_P_H
#define INPUT_STOPPABLE_PODS_P_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * For each workload with `survive: none` in the working directory's settings, ignores the unknown
 * about whether it can lose its pods, as --assume does. Budgets and known quorums still count.
 */
void assume_stoppable_pods(struct model *m);
/* Settles the unknowns about the pods of "NAME.NAMESPACE". Returns false if there are none. */
bool let_workload_stop(struct model *m, const char *name);

#endif
