/* help_command - the help of all commands */
#ifndef CMD_HELP_HELP_COMMAND_P_H
#define CMD_HELP_HELP_COMMAND_P_H

#include "cli/command.h"

/*
 * Prints a command's help, or the overview if `command` is NULL. `is_full` adds the less common
 * commands to the overview.
 */
void print_help(const struct command *const *all, const struct command *command, bool is_full);
/*
 * Reports an unknown command and suggests a similar one. `what` is "command" or "command or file".
 * Returns EXIT_USAGE.
 */
int unknown_command(const struct command *const *all, const char *what, const char *name);

#endif
