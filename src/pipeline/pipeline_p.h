/* pipeline - takes one file through the stages of `check`: see stages_p.h */
#ifndef PIPELINE_PIPELINE_P_H
#define PIPELINE_PIPELINE_P_H

#include "pipeline/check_run_p.h"

/* Checks a placement file, or the exports of one cluster, and adds it to the reports. */
void check_placement_file(struct check_run *c, struct input *input);
/*
 * Adds an evaluated manifest to the reports, and sets m->is_reported. A Helm template is only
 * listed as not checked.
 */
void check_manifest_file(struct check_run *c, struct checked_manifest *m);

#endif
