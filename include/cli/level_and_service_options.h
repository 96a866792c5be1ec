/* level_and_service_options - finds what --level, --levels and --service name in a model */
#ifndef CLI_LEVEL_AND_SERVICE_OPTIONS_H
#define CLI_LEVEL_AND_SERVICE_OPTIONS_H

#include "analysis/analysis.h"

/* Each takes the text of its option, or NULL. It returns EXIT_OK, or EXIT_USAGE after a message. */

/*
 * Finds the level of --level, which can be "shared". Without the option, leaves `ret` unchanged. A
 * level without domains gets a note, or is an error if the file has no `levels`.
 */
int level_option(const char *name, const struct model *m, uint8_t *ret);
/* Finds the levels in a list with commas. The default is all levels and the shared domains. */
int levels_option(const char *names, const struct model *m, struct level_set *ret);

/* Finds the service of --service, or NO_SERVICE without the option. */
int service_option(const char *name, const struct model *m, uint32_t *ret);
#endif
