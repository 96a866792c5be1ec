/*
 * error_messages - messages on standard error, each with its exit status.
 *
 * This is the main header of io, which has the program's own files and streams: input files and
 * pipes (input_file.h), atomic writes (output_file.h, file_replacement.h), standard output
 * (text_output.h), and the progress line with Ctrl-C (long_task.h). Commands follow these rules:
 *
 * 1. They write messages to error_output(), because it removes the progress line first.
 * 2. They read files with input_file_read(), because a pipe can be read only once.
 * 3. They write text to text_output(), so that CI doesn't run a line of it as a command.
 * 4. An output file keeps its old content until the new one is complete, and doesn't replace an
 *    input file unless the command allows it.
 *
 * The report_* functions print one message, and return the exit status for it (exit_status.h).
 */
#ifndef IO_ERROR_MESSAGES_H
#define IO_ERROR_MESSAGES_H

#include <stdio.h>

#include "base/did_you_mean.h"

/* Returns standard error, after it flushed standard output and removed the progress line. */
FILE *error_output(void);
/* The command that these messages name, or NULL. */
extern const char *current_command;
/*
 * Prints "faultline check: MESSAGE", without control characters, and how to get help. Returns
 * EXIT_USAGE.
 */
__attribute__((format(printf, 1, 2)))
int report_usage_error(const char *fmt, ...);
/*
 * Does the same without the reference to help, for words that help can't explain, such as an
 * unknown domain.
 */
__attribute__((format(printf, 1, 2)))
int report_argument_error(const char *fmt, ...);
/*
 * The same for an unknown name. With "there is no code" as `what`: "there is no code 'FL9'; did you
 * mean 'FL009'?"
 */
int report_unknown_name(const char *what, const struct did_you_mean *s);
/* Prints "faultline: cannot read 'FILE': WHY". Returns EXIT_IO. */
int report_read_error(const char *path, const char *why);
/*
 * Prints "faultline: cannot write 'FILE': WHY". `error` is an errno, ERROR_IS_INPUT
 * (io/output_file.h), or 0 if unknown. Returns EXIT_IO.
 */
int report_write_error(const char *path, int error);
/* Prints "faultline: NOTE", for messages that aren't usage errors. */
__attribute__((format(printf, 1, 2)))
void print_note(const char *fmt, ...);

/*
 * Closes standard output. Returns `status`, or the worse of it and EXIT_IO after a message if a
 * write failed.
 */
int output_finish(int status);

#endif
