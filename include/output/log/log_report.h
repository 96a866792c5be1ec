/*
 * log_report - saved sessions of the explorer: the list, and the steps of one.
 *
 * The journal may come from somebody else, so its text is cleaned or escaped.
 */
#ifndef OUTPUT_LOG_LOG_REPORT_H
#define OUTPUT_LOG_LOG_REPORT_H

#include <stdio.h>

#include "output/format.h"
#include "sql/journal/journal.h"

void log_print_sessions(FILE *out, enum format format, const session_list *all);
/* Prints the steps, a command that repeats them, and how the file has changed since. */
void log_print_session(FILE *out, enum format format, const struct saved_session *e);

/*
 * Adds a command line such as "faultline whatif a.yaml kill eu-1", quoted for a shell and clean.
 * `file` may be NULL. `actions` can be empty, but not NULL. `command` isn't quoted.
 */
void sb_add_command(struct strbuf *sb, const char *command, const char *file, const char *actions);

/* Adds the steps that were not undone as a section `scenarios` of a placement file. */
void sb_add_scenario(struct strbuf *sb, const struct saved_session *e);

#endif
