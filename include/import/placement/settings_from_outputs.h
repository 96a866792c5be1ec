/* settings_from_outputs - takes or compares the settings that the output of their commands shows */
#ifndef IMPORT_PLACEMENT_SETTINGS_FROM_OUTPUTS_H
#define IMPORT_PLACEMENT_SETTINGS_FROM_OUTPUTS_H

#include "base/diag.h"
#include "import/placement/from_exports.h"

/* Adds a warning for each setting in an output that isn't as a placement file assumes. */
void settings_compare_with_outputs(const struct model *m, const struct source *output,
                                   struct diag_list *diags);

/*
 * Sets what the outputs show in the services of the inventory. They are in the same order in a
 * placement.
 */
void settings_take_from_outputs(struct exports *e);

#endif
