/* manifest_inputs - chooses the Kubernetes manifests of a run, and evaluates them together */
#ifndef PIPELINE_MANIFEST_INPUTS_P_H
#define PIPELINE_MANIFEST_INPUTS_P_H

#include "pipeline/check_run_p.h"

/* Returns whether a file has one of the names of a kustomization.yaml. */
bool is_kustomization(const struct input *input);
/* Checks the manifests before any is reported. Returns an exit status. */
int check_manifests(struct check_run *c, const struct inputs *inputs);

#endif
