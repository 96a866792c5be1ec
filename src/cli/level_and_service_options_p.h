/* level_and_service_options - finds what --level, --levels and --service name in a model */
#ifndef CLI_LEVEL_AND_SERVICE_OPTIONS_P_H
#define CLI_LEVEL_AND_SERVICE_OPTIONS_P_H

#include "analysis/analysis.h"
#include "cli/command_p.h"

/* These return EXIT_OK, or EXIT_USAGE after a message. */

/* Finds the level of --level, which can be "shared". Without the option, leaves `ret` unchanged. */
int level_option(const struct invocation *in, const struct model *m, uint8_t *ret);
/* Finds the levels of --levels. Without the option, all, with any shared domains. */
int levels_option(const struct invocation *in, const struct model *m, struct level_set *ret);

/* Finds the service of --service, or NO_SERVICE without the option. */
int service_option(const struct invocation *in, const struct model *m, uint32_t *ret);
/*
 * Prints a note about services that a command leaves out, because the system chooses the machines
 * of each shard (struct copies). `service` is the only one that the command is for, or NO_SERVICE.
 */
void note_chosen_machines(const struct model *m, uint32_t service);

#endif
