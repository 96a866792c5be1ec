/* saved_file - converts between a loaded file with its inclusions and the copy in a journal. */
#ifndef SQL_JOURNAL_SAVED_FILE_H
#define SQL_JOURNAL_SAVED_FILE_H

#include "sql/journal/journal.h"
#include "yaml/source.h"

/*
 * Returns the file and its inclusions in the form for a journal, without its own hash. The texts
 * still belong to `source`. The rest is allocated in the arena.
 */
struct saved_file saved_file_from_source(const struct source *source, struct arena *a);
/* Computes the hash unless it is already set. */
void saved_file_set_hash(struct saved_file *file);

/*
 * Reads a file whose path comes from a journal. The path is untrusted, so it must be absolute and
 * name a regular file. Otherwise like source_read.
 */
bool saved_file_read(struct source *source, const char *path, const char **ret_why);
/*
 * Returns whether the file of a session is a placement file on disk, and not an export or a
 * manifest.
 */
bool saved_file_is_placement(const struct saved_session *e);
/*
 * Adds the inclusions from a saved session to a source. If one is missing, returns false and sets
 * *ret_why to a static string.
 */
bool saved_file_add_inclusions(struct source *source, const struct saved_session *e,
                               const char **ret_why);
/* Returns whether a loaded file has the same inclusions as the saved session. */
bool saved_file_has_inclusions(const struct source *source, const struct saved_session *e);
/* Returns whether it also has the same text. */
bool saved_file_is_unchanged(const struct source *source, const struct saved_session *e);

/*
 * Returns a name that leads from the working directory to the file with this real path: `name`,
 * under which it was saved, if that still does. Also returns `name` if the path is "".
 */
const char *saved_file_name_from_here(const char *name, const char *path, struct arena *a);
/* Gives all files of a session such names. It may have been saved in another directory. */
void saved_session_resolve_names(struct saved_session *e, struct arena *a);

#endif
