/*
 * source_files - replaces the files of a placement on disk, for the explorer and `suggest --write`
 */
#ifndef INPUT_SOURCE_FILES_H
#define INPUT_SOURCE_FILES_H

#include "base/shell_words.h"
#include "base/strbuf.h"
#include "yaml/source.h"

/* Returns whether a path leads to a regular file with exactly this text. */
bool source_is_on_disk(const char *path, const struct source *text);
/*
 * Replaces each file that differs between what was read and `after`. All new files are written
 * before any old one is replaced. Returns false with the reason, which isn't sanitized.
 */
bool source_files_replace(const struct source *before, const struct source *after,
                          struct strbuf *why);
/* Appends the names of the files whose texts differ. They belong to `before`. */
void source_files_list_changed(const struct source *before, const struct source *after,
                               word_list *ret);

#endif
