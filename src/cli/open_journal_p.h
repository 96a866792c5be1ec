/* open_journal - finds and opens the journal, and finds sessions in it */
#ifndef CLI_OPEN_JOURNAL_P_H
#define CLI_OPEN_JOURNAL_P_H

#include "cli/command_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "sql/journal/journal.h"

#define JOURNAL_ROWS \
	OPTION_ROW(0, "journal", OPTION_TEXT, journal, .argument = "FILE", \
	           .help = "journal file (default: FAULTLINE_JOURNAL or the standard location)")

/*
 * Returns the path of a file of the user, for the caller to free: $VARIABLE/faultline/NAME or
 * ~/USUAL/faultline/NAME. Returns NULL if neither the variable nor HOME is set.
 */
char *user_file_path(const char *variable, const char *usual, const char *name);
/*
 * Returns the path of the journal, for the caller to free: --journal, FAULTLINE_JOURNAL,
 * $XDG_STATE_HOME/faultline/journal.db or ~/.local/state/faultline/journal.db. Returns NULL if it
 * is disabled (--no-journal or /dev/null), or if there is no default path. In that case, `ret_why`
 * is set.
 */
char *find_journal_path(const struct options *set, const char **ret_why);
/*
 * Opens the journal for a command that requires it. Returns NULL and sets `ret_status` after a
 * message. For reading, a missing journal counts as empty (JOURNAL_MISSING).
 */
struct journal *open_needed_journal(const struct invocation *in, enum journal_mode mode,
                                    int *ret_status);

/* Prints the last error of the journal. Returns EXIT_IO. */
static inline int report_journal_error(const struct journal *j)
{
	print_note("%s", journal_why(j));
	return EXIT_IO;
}
/* Parses a number from 1. */
bool parse_id(const char *text, int64_t *ret);
/*
 * Finds a session by number, or the newest one with this name. Returns EXIT_OK, or another status
 * after a message.
 */
int find_session(struct journal *j, const char *word, int64_t *ret);

#endif
