/* systems_report - the list of built-in systems, and the file of one */
#ifndef CMD_SYSTEMS_SYSTEMS_REPORT_H
#define CMD_SYSTEMS_SYSTEMS_REPORT_H

#include <stdbool.h>
#include <stdio.h>

/* Prints a row for each built-in system. `width` is the terminal's width, or 0 for a pipe. */
void systems_print_all(FILE *out, int width);
/* Returns whether a word is the name, another name or a keyword of a built-in system. */
bool systems_know_word(const char *word);
/* Prints the system that a known word names, or lists the systems if it fits several. */
void systems_print_meaning(FILE *out, const char *word, int width);

#endif
