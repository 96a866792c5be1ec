/* path - resolves, simplifies and compares the paths of files */
#ifndef BASE_PATH_H
#define BASE_PATH_H

#include <stdbool.h>
#include <string.h>

/* Returns the part after the last slash, or the whole path if it has none. */
const char *path_file_name(const char *path);
/* Returns the path without symbolic links, or NULL with errno. The caller frees it. */
char *path_real(const char *path);
/*
 * Returns the file that a write to `path` changes or creates, also through a link whose target
 * doesn't exist yet. Returns NULL with errno for a loop of links. The caller frees the path.
 */
char *path_written_to(const char *path);
/*
 * Returns the real path of a file's directory, or NULL with errno. The file doesn't have to exist.
 * The caller frees the path.
 */
char *path_directory(const char *path);
/*
 * Creates the missing directories above a file, for this user only. Returns false with errno if
 * that fails.
 */
bool path_make_directories(const char *path);
/*
 * Returns the path of a file with the links of its directory resolved, but not a link of the file
 * itself. Returns NULL with errno if the directory doesn't exist. The caller frees it.
 */
char *path_in_real_directory(const char *path);
/*
 * Returns the part of a path inside a directory: "b/c" for "/a/b/c" in "/a". Returns NULL if the
 * path is not inside, or is the directory itself. The result points into `path`. Both must be real
 * paths.
 */
const char *path_relative_to(const char *path, const char *folder);
/* Like path_relative_to(), for any file: "../cluster.yaml". The caller frees the result. */
char *path_from(const char *path, const char *folder);
/* Returns whether a name refers to the file with this real path. */
bool path_leads_to(const char *name, const char *real);
/*
 * Returns whether a file exists, and is outside `root` once symbolic links are resolved. `root`
 * must be a real path. Messages must not quote such a file, because it may be somebody else's.
 */
bool path_leads_outside(const char *path, const char *root);
/*
 * Removes redundant parts: "a/./b", "a//b" and "a/c/../b" become "a/b". The caller frees the
 * result.
 */
char *path_simplified(const char *path);
/* Returns whether a part of the path is "..". */
bool path_has_parent_part(const char *path);
/* Returns the length of the common end of both paths. A renamed directory keeps the names in it. */
size_t path_common_end(const char *a, const char *b);

#endif
