/* blanks - spaces and tabs in the lines of a YAML text */
#ifndef YAML_BLANKS_H
#define YAML_BLANKS_H

#include <stdbool.h>
#include <stddef.h>

static inline bool yaml_is_blank(char c)
{
	return c == ' ' || c == '\t';
}
/* Returns the number of spaces and tabs at the start of a text. */
static inline size_t yaml_count_blanks(const char *text, size_t len)
{
	size_t n = 0;

	while (n < len && yaml_is_blank(text[n]))
		n++;
	return n;
}

#endif
