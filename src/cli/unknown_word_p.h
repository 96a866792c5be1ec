/* unknown_word - explains a first word that is not a command */
#ifndef CLI_UNKNOWN_WORD_P_H
#define CLI_UNKNOWN_WORD_P_H

#include "cli/command_p.h"

/*
 * Reports that the first word is not a command or file. For an action, a directory, or a command of
 * other programs, prints the line to type instead. Returns EXIT_USAGE.
 */
int explain_unknown_word(const struct command *const *all, char *const *words);

#endif
