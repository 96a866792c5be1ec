/*
 * log_report - saved sessions of the explorer: the list, and the steps of one.
 *
 * The journal may come from somebody else, so its text is cleaned or escaped.
 */
#ifndef OUTPUT_LOG_LOG_REPORT_H
#define OUTPUT_LOG_LOG_REPORT_H

#include <stdio.h>

#include "base/shell_words.h"
#include "output/format.h"
#include "sql/journal/journal.h"

/* The placement that a session had on the screen. */
struct session_placement {
	word_list edits;  /* in words, sanitized */
	bool is_on_disk;  /* the session's files have exactly this placement now */
	const char *text; /* with the edits; NULL if it isn't known, or includes other files */
};

/* Returns why the files on disk don't give the answers of the session, or NULL if they do. */
const char *why_files_differ(const struct session_placement *p);

void log_print_sessions(FILE *out, enum format format, const session_list *all);
/* Prints the steps, a command that repeats them, and how the file has changed since. */
void log_print_session(FILE *out, enum format format, const struct saved_session *e,
                       const struct session_placement *p);

/*
 * Adds a command line such as "faultline whatif a.yaml kill eu-1", quoted for a shell and clean.
 * `file` may be NULL. `actions` can be empty, but not NULL. `command` isn't quoted.
 */
void sb_add_command(struct strbuf *sb, const char *command, const char *file, const char *actions);

/* Adds the steps that were not undone as a section `scenarios` of a placement file. */
void sb_add_scenario(struct strbuf *sb, const struct saved_session *e);

#endif
