/* text_output - streams for text that escape what CI systems would run as commands */
#ifndef IO_TEXT_OUTPUT_H
#define IO_TEXT_OUTPUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/*
 * Standard output and standard error for text. GitHub and Azure run lines such as "::error::x" and
 * "##[error]x" in a log as commands, so these are written as ":\x3aerror::x" and "##\x5berror]x".
 * They can be mixed with stdout and stderr.
 */
FILE *text_output(void);
FILE *text_errors(void);
/*
 * Returns text_output(), or stdout if the command's --format is one for programs, whose output must
 * be exact.
 */
FILE *result_output(void);
/* Called before the command runs. `is_data` says that its format is one for programs. */
void result_output_choose(bool is_data);

/* Prints a text of several lines to standard output, without control characters. */
void text_output_print_clean(const char *text, size_t len);

#endif
