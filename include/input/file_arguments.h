/* file_arguments - finds out which words of a command line are files, and of what kind */
#ifndef INPUT_FILE_ARGUMENTS_H
#define INPUT_FILE_ARGUMENTS_H

#include <stdbool.h>
#include <stddef.h>

#include "input/request.h"

/*
 * Returns whether a file is an export or the output of commands that show settings. Manifests and
 * unreadable files are not. The text of a pipe is kept for files_read.
 */
bool argument_is_export(const char *path);
/*
 * Returns whether a file that is named after an export belongs to the same import. A list of
 * StatefulSets is a manifest, but it counts if it has the file name that `import --how` recommends.
 */
bool argument_continues_exports(const char *path);
/*
 * Returns whether a file is a Kubernetes manifest with a workload or, with `any_kind`, with any
 * resource. The text of a pipe is kept for files_read.
 */
bool argument_is_manifest(const char *path, bool any_kind);
/* Returns whether a file is a manifest with a workload of an operator that we don't know. */
bool argument_is_custom_workload(const char *path);
/* Returns how many words, from the first one, are exports of one cluster; 1 for other files. */
size_t arguments_count_exports(const char *const *words, size_t nwords);
/*
 * Returns how many words name the files of a placement. If the command takes other words after
 * them, exports end at the first word that is an action or not a file.
 */
size_t arguments_count_files(const struct input_request *in);

/* Returns whether a word is an action, such as "kill". */
bool argument_is_action(const char *word);

/*
 * Returns whether a word looks like a path, even if there is no such file: it has a slash or a
 * known extension, and no spaces.
 */
bool argument_looks_like_file(const char *word);

#endif
