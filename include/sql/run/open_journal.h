/* open_journal - finds and opens the journal, and finds sessions in it */
#ifndef SQL_RUN_OPEN_JOURNAL_H
#define SQL_RUN_OPEN_JOURNAL_H

#include "io/error_messages.h"
#include "io/exit_status.h"
#include "sql/journal/journal.h"

/*
 * Opens the journal for a command that requires it. Returns NULL and sets `ret_status` after a
 * message. For reading, a missing journal counts as empty (JOURNAL_MISSING).
 */
struct journal *open_needed_journal(const char *option, enum journal_mode mode, int *ret_status);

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
