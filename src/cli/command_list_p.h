/* command_list - the list of commands */
#ifndef CLI_COMMAND_LIST_P_H
#define CLI_COMMAND_LIST_P_H

#include "cli/command_p.h"

/* Only main.c uses this list. Others get it in struct request. */

extern const struct command *const commands[]; /* ends with NULL */

#endif
