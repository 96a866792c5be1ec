/* level_and_service_options - finds what --level, --levels and --service name in a model */
#ifndef CLI_LEVEL_AND_SERVICE_OPTIONS_P_H
#define CLI_LEVEL_AND_SERVICE_OPTIONS_P_H

#include "analysis/analysis.h"

/* These return EXIT_OK, or EXIT_USAGE after a message. */

/* Finds the level of --level, which can be "shared". Without the option, leaves `ret` unchanged. */
int level_option(const char *name, const struct model *m, uint8_t *ret);
/* Finds the levels of --levels. Without the option, all, with any shared domains. */
int levels_option(const char *names, const struct model *m, struct level_set *ret);

/* Finds the service of --service, or NO_SERVICE without the option. */
int service_option(const char *name, const struct model *m, uint32_t *ret);
#endif
