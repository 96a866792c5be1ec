/*
 * session_log - runs `log`: lists, shows, exports and deletes saved sessions
 *
 * sql/journal stores the sessions, and output/log formats them. struct log_options chooses what
 * happens. Only `remove` and `prune` write to the journal, and an export never replaces a file.
 */
#ifndef CMD_LOG_SESSION_LOG_H
#define CMD_LOG_SESSION_LOG_H

#include "input/request.h"
#include "sql/journal/journal.h"

/* The options of `log`. A text is NULL if its option isn't set. */
struct log_options {
	const char *file;    /* list only sessions of this file */
	const char *since;   /* list only sessions since this date or age */
	const char *grep;    /* list only sessions with this text */
	bool source;         /* print the session's saved file */
	const char *export;  /* write the session as a scenario to this path */
	const char *remove;  /* number of the session to delete */
	const char *prune;   /* delete sessions and recorded checks above this age */
	const char *journal; /* path of the journal */
};

/*
 * Does the first that applies: `remove`, `prune`, showing or exporting the session whose number or
 * name is the first word of `in`, or listing sessions. Returns the exit status.
 */
int session_log_run(const struct input_request *in, const struct log_options *set,
                    struct journal *j);

#endif
