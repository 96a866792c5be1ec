/* open_journal - finds and opens the journal, and finds sessions in it */
#ifndef INPUT_SQL_OPEN_JOURNAL_H
#define INPUT_SQL_OPEN_JOURNAL_H

#include "io/error_messages.h"
#include "io/exit_status.h"
#include "sql/journal/journal.h"

/*
 * Opens the journal for a command that requires it. `option` is the value of --journal, or NULL. On
 * an error, prints a message, sets `ret_status` and returns NULL. For reading, a missing journal
 * counts as empty (JOURNAL_MISSING).
 */
struct journal *journal_open_required(const char *option, enum journal_mode mode, int *ret_status);

/* Prints the last error of the journal. Returns EXIT_IO. */
static inline int journal_report_error(const struct journal *j)
{
	print_note("%s", journal_why(j));
	return EXIT_IO;
}
/* Parses a session's number. Returns false unless the text is a positive whole number. */
bool journal_parse_id(const char *text, int64_t *ret);
/*
 * Finds a session by number, or the newest one with this name. Returns EXIT_OK, or another status
 * after a message. A number is returned without checking that the session exists.
 */
int journal_find_session(struct journal *j, const char *word, int64_t *ret);

#endif
