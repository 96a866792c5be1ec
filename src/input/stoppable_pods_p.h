/* stoppable_pods - applies `survive: none` of the settings to the workloads of a running cluster */
#ifndef INPUT_STOPPABLE_PODS_P_H
#define INPUT_STOPPABLE_PODS_P_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Settles the unknowns about whether such workloads can lose their pods, as --assume does. The
 * settings are those of the working directory. Budgets and known quorums still count.
 */
void assume_stoppable_pods(struct model *m);
/* Settles the unknowns about the pods of "NAME.NAMESPACE". Returns false if there are none. */
bool let_workload_stop(struct model *m, const char *name);

#endif
