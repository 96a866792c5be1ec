/*
 * settings_from_outputs - imports or verifies a cluster's real settings, from the output of the
 * commands that `faultline explain FILE --commands` lists
 */
#ifndef INPUT_EXPORTS_SETTINGS_FROM_OUTPUTS_H
#define INPUT_EXPORTS_SETTINGS_FROM_OUTPUTS_H

#include "base/diag.h"
#include "input/exports/from_exports.h"

/* Adds a warning for each setting in an output that isn't as a placement file assumes. */
void settings_compare_with_outputs(const struct model *m, const struct source *output,
                                   struct diag_list *diags);

/*
 * Copies the settings that e->settings show into the services of e->inv. Relies on the services
 * having the same order in the inventory and in its placement. A setting that an export already has
 * is compared with it instead. Warns about outputs that name no service.
 */
void settings_take_from_outputs(struct exports *e);

#endif
