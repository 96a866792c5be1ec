/*
 * ascii - classes and case of ASCII characters, the same in every locale.
 *
 * Use these instead of <ctype.h> and strcasecmp(). In a UTF-8 locale, macOS takes bytes above 127
 * for Latin-1, so its toupper() damages UTF-8. In a Turkish locale, glibc doesn't pair 'I' and 'i'.
 */
#ifndef BASE_ASCII_H
#define BASE_ASCII_H

#include <stdbool.h>
#include <stddef.h>

static inline bool ascii_is_digit(char c)
{
	return c >= '0' && c <= '9';
}
static inline bool ascii_is_lower(char c)
{
	return c >= 'a' && c <= 'z';
}
static inline bool ascii_is_upper(char c)
{
	return c >= 'A' && c <= 'Z';
}
static inline bool ascii_is_letter(char c)
{
	return ascii_is_lower(c) || ascii_is_upper(c);
}
static inline bool ascii_is_alnum(char c)
{
	return ascii_is_letter(c) || ascii_is_digit(c);
}

/* These return all other bytes unchanged. */
static inline char ascii_lower(char c)
{
	return ascii_is_upper(c) ? (char)(c - 'A' + 'a') : c;
}
static inline char ascii_upper(char c)
{
	return ascii_is_lower(c) ? (char)(c - 'a' + 'A') : c;
}

/* Like strcmp(), strncmp() and strstr(), without regard to the case of ASCII letters. */
int ascii_casecmp(const char *a, const char *b);
int ascii_ncasecmp(const char *a, const char *b, size_t len);
const char *ascii_casestr(const char *text, const char *word);

#endif
