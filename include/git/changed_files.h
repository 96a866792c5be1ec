/*
 * changed_files - lists the YAML files that differ between two revisions, or that git tracks
 *
 * `any_file` selects the repository, and needn't exist. If `tip` is NULL, it is the working tree.
 * The paths are those of git_name_of(). If git fails, nothing is added.
 */
#ifndef GIT_CHANGED_FILES_H
#define GIT_CHANGED_FILES_H

#include "base/mem.h"
#include "base/shell_words.h"

/* A renamed file is deleted under one name, and added under another. */
enum git_change { GIT_DELETED, GIT_ADDED_OR_EDITED };

void git_list_changed(const char *any_file, const char *base, const char *tip,
                      enum git_change change, struct arena *a, word_list *ret);
/* Lists the YAML files in a directory or below that git tracks, with paths that begin with it. */
void git_list_tracked(const char *directory, struct arena *a, word_list *ret);

#endif
