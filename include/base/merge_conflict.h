/* merge_conflict - finds the markers that Git leaves in a file with a merge conflict */
#ifndef BASE_MERGE_CONFLICT_H
#define BASE_MERGE_CONFLICT_H

#include <stdbool.h>
#include <stddef.h>

#define CONFLICT_MARKER_LENGTH 7u
#define CONFLICT_ADVICE \
	"keep one of the versions between '<<<<<<<' and '>>>>>>>', and remove the lines that mark them"

/* Returns whether a line is seven times `sign`, such as '<', maybe with a name after it. */
bool merge_conflict_is_marker(const char *line, size_t len, char sign);
/* Returns the first line that begins a conflict, or else the first that ends one, or NULL. */
const char *merge_conflict_find(const char *text, size_t len);

#endif
