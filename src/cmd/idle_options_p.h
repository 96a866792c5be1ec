/* idle_options - reports options that would have no effect, so that none is dropped silently */
#ifndef CMD_IDLE_OPTIONS_P_H
#define CMD_IDLE_OPTIONS_P_H

#include "cli/command.h"

/*
 * Prints a note for each option of the command line that others override or make pointless. Returns
 * EXIT_USAGE after a message if the answer would then be about another cluster or state.
 */
int report_idle_options(const struct invocation *call, const struct parsed_options *parsed);

#endif
