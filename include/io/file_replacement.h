/*
 * file_replacement - replaces a file that the user has asked to change, by renaming a complete new
 * one
 *
 * Unlike an output file, it is never overwritten in place. It takes two steps, so that several
 * files can be prepared before any of them changes.
 */
#ifndef IO_FILE_REPLACEMENT_H
#define IO_FILE_REPLACEMENT_H

#include <stdbool.h>

#include "base/mem.h"
#include "base/strbuf.h"

struct replacement {
	char *path;              /* with symbolic links resolved, so that they aren't replaced */
	struct strbuf temporary; /* path of the new file; empty if there is none */
};

/* Returns what replacing a file would lose, such as "its owner", or NULL. */
const char *replacement_would_lose(const char *path);

/*
 * Writes the text to disk beside an existing file, with its owner and permissions. Returns false
 * with errno. The caller releases `r` in any case.
 */
bool replacement_prepare(struct replacement *r, const char *path, const char *text, size_t len);
/* Renames the new file to the old one's name. Returns false with errno. */
bool replacement_commit(struct replacement *r);
/* Deletes the new file unless it was committed. Keeps errno. */
void replacement_release(struct replacement *r);

/* The same for several files. replacements_commit() returns the path that has failed, or NULL. */
typedef VEC(struct replacement) replacements;
bool replacements_add(replacements *all, const char *path, const char *text, size_t len);
const char *replacements_commit(replacements *all);
void replacements_release(replacements *all);

#endif
