/* environment_options - options from an environment variable */
#ifndef CMD_ENVIRONMENT_OPTIONS_P_H
#define CMD_ENVIRONMENT_OPTIONS_P_H

#include "cli/options.h"

/*
 * Parses the options in an environment variable, before those of the command line. Returns false
 * with a clean sentence in `why` if they are invalid. Strings belong to the arena.
 */
bool options_from_environment(const char *variable, const struct option_row *rows, void *settings,
                              struct parsed_options *parsed, struct arena *a, struct strbuf *why);
/*
 * Resets options from the environment that contradict the command line. Call it after both were
 * parsed.
 */
void drop_overridden_options(const struct option_row *rows, void *settings,
                             struct parsed_options *parsed);

#endif
