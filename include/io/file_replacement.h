/*
 * file_replacement - replaces a file by renaming a complete new one
 *
 * Writing and renaming are separate, so that several files can be ready before any of them changes.
 */
#ifndef IO_FILE_REPLACEMENT_H
#define IO_FILE_REPLACEMENT_H

#include <stdbool.h>
#include <stdio.h>

#include "base/mem.h"
#include "base/strbuf.h"

struct replacement {
	char *path;              /* with symbolic links resolved, so that they aren't replaced */
	struct strbuf temporary; /* path of the new file; empty if there is none */
	FILE *out;               /* the new file, until it is finished */
	FILE *lock;              /* the old file, while replacements_lock() holds it */
};

/* Returns what replacing a file would lose, such as "its owner", or NULL. */
const char *replacement_would_lose(const char *path);

/*
 * Opens `out` beside a file, with its owner, permissions and extended attributes if it exists.
 * Returns false with errno. The caller releases `r` in any case.
 */
bool replacement_begin(struct replacement *r, const char *path);
/* Writes `out` to disk, and closes it. Returns false with errno. */
bool replacement_finish(struct replacement *r);
/* Renames the new file to the old one's name. Returns false with errno. */
bool replacement_commit(struct replacement *r);
/* Deletes the new file unless it was committed. Keeps errno. */
void replacement_release(struct replacement *r);

/*
 * Writes a new file that only its owner can read and write, whatever the umask is. It replaces even
 * a link, and gets nothing from the old file. Returns false with errno.
 */
bool replace_with_private_file(const char *path, const struct strbuf *text);

/* Replaces several files. replacements_commit() returns the path that has failed, or NULL. */
typedef VEC(struct replacement) replacements;
bool replacements_add(replacements *all, const char *path, const char *text, size_t len);
/*
 * Keeps other runs from replacing the files until `all` is released, so call it before comparing
 * them with what was read. Returns the path of one that stays locked for seconds, or NULL.
 */
const char *replacements_lock(replacements *all);
const char *replacements_commit(replacements *all);
void replacements_release(replacements *all);

#endif
