/*
 * intern - stores strings once and identifies them by 32-bit numbers. They never move in memory.
 *
 * Number 0 is the empty string. str_add() stores a string without a search for an equal one. It is
 * for names that are known to be different, such as a million shard names.
 */
#ifndef BASE_INTERN_H
#define BASE_INTERN_H

#include <stddef.h>
#include <stdint.h>

typedef uint32_t str_id;

struct strings; /* owns the text of all strings */

struct strings *strings_new(void);
void strings_free(struct strings *s);
/* Returns the number of a string, and stores a copy if it is new. */
str_id str_intern(struct strings *s, const char *text, size_t len);
/*
 * Stores a copy under a new number (0 if it is empty). str_find() and str_intern() won't find it.
 */
str_id str_add(struct strings *s, const char *text, size_t len);
/* Returns the number of an interned string, or 0 if it is unknown or empty. */
str_id str_find(const struct strings *s, const char *text, size_t len);
/* NUL-terminated */
const char *str_text(const struct strings *s, str_id id);
size_t str_len(const struct strings *s, str_id id);
/* Returns the memory in use, for benchmarks. */
size_t strings_bytes(const struct strings *s);

#endif
