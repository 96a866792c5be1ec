/* command_list - the list of commands */
#ifndef CMD_COMMAND_LIST_P_H
#define CMD_COMMAND_LIST_P_H

#include "cli/command.h"

/* Only main.c uses this list. Others get it in struct request. */

extern const struct command *const commands[]; /* ends with NULL */

#endif
