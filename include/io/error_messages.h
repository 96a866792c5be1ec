/* error_messages - messages on standard error, each with its exit status */
#ifndef IO_ERROR_MESSAGES_H
#define IO_ERROR_MESSAGES_H

#include <stdio.h>

#include "base/did_you_mean.h"

/* Errors in the use of a command: one message on standard error, and an exit status. */

/* Returns standard error, after it flushed standard output and removed the progress line. */
FILE *error_output(void);
/* The command that these messages name, or NULL. */
extern const char *current_command;
/* Prints "faultline check: MESSAGE", cleaned, and how to get help. Returns EXIT_USAGE. */
__attribute__((format(printf, 1, 2)))
int report_usage_error(const char *fmt, ...);
/*
 * Does the same without the reference to help, for words that help can't explain, such as an
 * unknown domain.
 */
__attribute__((format(printf, 1, 2)))
int report_argument_error(const char *fmt, ...);
/* The same for a name that isn't `what`: "there is no code 'FL9'; did you mean 'FL009'?" */
int report_unknown_name(const char *what, const struct did_you_mean *s);
/* Prints "faultline: cannot read 'FILE': WHY". Returns EXIT_IO. */
int report_read_error(const char *path, const char *why);
/* Prints "faultline: cannot write 'FILE': WHY". `error` is an errno, or 0. Returns EXIT_IO. */
int report_write_error(const char *path, int error);
/* Prints "faultline: NOTE", for messages that aren't usage errors. */
__attribute__((format(printf, 1, 2)))
void print_note(const char *fmt, ...);

/* Closes standard output. Returns `status`, or EXIT_IO after a message if a write failed. */
int output_finish(int status);

#endif
