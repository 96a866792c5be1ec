/* unknown_word - explains a first word that is not a command */
#ifndef CMD_UNKNOWN_WORD_P_H
#define CMD_UNKNOWN_WORD_P_H

#include "cli/command.h"

/*
 * Reports that the first word is not a command or file. For an action, a directory, or a command of
 * other programs, prints the line to type instead. Returns EXIT_USAGE.
 */
int explain_unknown_word(const struct command *const *all, char *const *words);

#endif
