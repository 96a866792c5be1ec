/* complete_line - shell completion */
#ifndef CMD_COMPLETE_LINE_P_H
#define CMD_COMPLETE_LINE_P_H

#include "cli/command.h"

/*
 * Prints completions for a command line that is being typed.
 *
 *	faultline complete FILE WORD...       after 'faultline whatif FILE'
 *	faultline complete --line WORD...     after 'faultline'
 *	faultline complete --bash WORD...     the same, with words in bash syntax
 *
 * The last word is being completed; it is "" if it hasn't begun. Each line of output is a word,
 * followed by a tab and a description, except for bash. An empty line means that a file name is
 * possible. There are no error messages. Pipes are not read, and the program exits after a few
 * seconds.
 */

/*
 * Prints the completions of the last of `words`, which ends with NULL. Always returns EXIT_OK. Sets
 * an alarm that ends the process if this takes too long.
 */
int complete_line(const struct command *const *all, char *const *words);

#endif
