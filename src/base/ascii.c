/* ascii - compares and searches text without regard to the case of ASCII letters */
#include "base/ascii.h"

#include <stdint.h>
#include <string.h>

int ascii_ncasecmp(const char *a, const char *b, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		int order = (unsigned char)ascii_lower(a[i]) - (unsigned char)ascii_lower(b[i]);

		if (order || !a[i])
			return order;
	}
	return 0;
}

int ascii_casecmp(const char *a, const char *b)
{
	return ascii_ncasecmp(a, b, SIZE_MAX);
}

const char *ascii_casestr(const char *text, const char *word)
{
	const char initials[] = {ascii_lower(*word), ascii_upper(*word), '\0'};
	const size_t len = strlen(word);

	if (!len)
		return text;
	for (; (text = strpbrk(text, initials)); text++)
		if (ascii_ncasecmp(text, word, len) == 0)
			return text;
	return NULL;
}
