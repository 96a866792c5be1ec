/* user_files - the paths of the user's configuration and journal */
#ifndef IO_USER_FILES_H
#define IO_USER_FILES_H

/*
 * Returns the path of a file of the user, for the caller to free: $VARIABLE/faultline/NAME or
 * ~/USUAL/faultline/NAME. Returns NULL if neither the variable nor HOME is an absolute path.
 */
char *user_file_path(const char *variable, const char *usual, const char *name);
/*
 * Returns the journal's path, for the caller to free: `option` (the value of --journal, or NULL),
 * FAULTLINE_JOURNAL, $XDG_STATE_HOME/faultline/journal.db or ~/.local/state/faultline/journal.db.
 * Returns NULL if the path is /dev/null, which disables the journal. If there is no default path,
 * returns NULL and sets `ret_why`, which is NULL otherwise.
 */
char *user_journal_path(const char *option, const char **ret_why);

#endif
