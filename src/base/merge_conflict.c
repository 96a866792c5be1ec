/* merge_conflict - finds the markers that Git leaves in a file after a merge conflict */
#include "base/merge_conflict.h"

#include <string.h>

bool merge_conflict_is_marker(const char *line, size_t len, char sign)
{
	size_t n = 0;

	while (n < len && line[n] == sign)
		n++;
	return n == CONFLICT_MARKER_LENGTH && (n == len || strchr(" \r\n", line[n]));
}

static const char *find_marker(const char *text, size_t len, char sign)
{
	char marker[CONFLICT_MARKER_LENGTH];
	const char *end = text + len;

	memset(marker, sign, sizeof(marker));
	for (const char *at = text; (at = memmem(at, (size_t)(end - at), marker, sizeof(marker))); at++)
		if ((at == text || at[-1] == '\n') &&
		    merge_conflict_is_marker(at, (size_t)(end - at), sign))
			return at;
	return NULL;
}

const char *merge_conflict_find(const char *text, size_t len)
{
	const char *first = find_marker(text, len, '<');

	return first ? first : find_marker(text, len, '>');
}
