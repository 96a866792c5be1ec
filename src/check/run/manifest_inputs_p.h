/* manifest_inputs - chooses the Kubernetes manifests of a run, and reports their findings */
#ifndef CHECK_RUN_MANIFEST_INPUTS_P_H
#define CHECK_RUN_MANIFEST_INPUTS_P_H

#include "check/run/check_run_p.h"

/* Returns whether a file has one of the names of a kustomization.yaml. */
bool is_kustomization(const struct input *input);
/* Checks the manifests before any is reported. Returns an exit status. */
int check_manifests(struct check_run *c, const struct inputs *inputs);
/*
 * Removes the suppressed findings of a checked manifest, and adds it to the reports. Takes over
 * m->diags, and sets m->is_reported. A Helm template is only listed as not checked.
 */
void report_manifest(struct check_run *c, struct checked_manifest *m);
/* Reports the files that aren't inputs, but are part of their overlays or depend on them. */
void report_other_manifests(struct check_run *c);

#endif
