/* user_files - the paths of the user's configuration and journal */
#ifndef IO_USER_FILES_H
#define IO_USER_FILES_H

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
char *user_journal_path(const char *option, const char **ret_why);

#endif
