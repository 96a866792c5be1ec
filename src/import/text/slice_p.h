/*
 * slice - compares, searches and splits parts of an export's text
 *
 * The parsers in import/text, for lines, CSV, JSON and columns, all return struct slice. A slice
 * isn't a copy, and doesn't end in a NUL, so the text must outlive it. Because it points into the
 * export, it also serves as the position for a message (text_locator_p.h).
 */
#ifndef IMPORT_TEXT_SLICE_P_H
#define IMPORT_TEXT_SLICE_P_H

#include <string.h>

#include "base/ascii.h"
#include "base/table.h"
#include "base/text.h"

struct slice {
	const char *at; /* NULL if there is none */
	size_t len;
};
typedef VEC(struct slice) slice_list;
typedef VEC(uint64_t) number_list;

static inline struct slice slice_of(const char *text)
{
	return (struct slice){text, strlen(text)};
}
static inline struct slice slice_between(const char *at, const char *end)
{
	return (struct slice){at, (size_t)(end - at)};
}
static inline bool slice_is(struct slice s, const char *word)
{
	return s.len == strlen(word) && (!s.len || !memcmp(s.at, word, s.len));
}
static inline bool slice_begins(struct slice s, const char *word)
{
	return s.len >= strlen(word) && (!*word || !memcmp(s.at, word, strlen(word)));
}
/* Arguments for "%.*s". */
#define SLICE_ARGS(s) (int)(s).len, (s).len ? (s).at : ""
static inline const char *slice_copy(struct arena *arena, struct slice s)
{
	return arena_strndup(arena, s.at, s.len);
}
static inline struct slice slice_from(struct slice s, size_t offset)
{
	return (struct slice){s.at + offset, s.len - offset};
}
/* Returns how often a character occurs. */
static inline size_t slice_count(struct slice s, char c)
{
	size_t n = 0;

	for (size_t i = 0; i < s.len; i++)
		n += s.at[i] == c;
	return n;
}
/* Compares without regard to the case of ASCII letters. */
bool slice_is_like(struct slice s, const char *word);
/* Returns whether `s` is one of the words in a list such as "active|failed". */
bool slice_is_any(struct slice s, const char *words);
/*
 * The same without regard to the case of ASCII letters. The words are in lower case. A slice of
 * more than 32 bytes never matches.
 */
bool slice_is_like_any(struct slice s, const char *words);
static inline bool slice_equal(struct slice a, struct slice b)
{
	return a.len == b.len && (!a.len || !memcmp(a.at, b.at, a.len));
}
static inline uint64_t slice_hash(struct slice s)
{
	return hash_bytes(s.at, s.len);
}
/* Returns whether `s` is not empty and contains only these characters. */
bool slice_has_only(struct slice s, const char *characters);
bool slice_has_digit(struct slice s);
/* Returns the first occurrence of `part` in `s`, or NULL. */
const char *slice_find_part(struct slice s, struct slice part);
static inline const char *slice_find(struct slice s, const char *word)
{
	return slice_find_part(s, slice_of(word));
}
/* Returns the text after the first occurrence of `word`. `at` is NULL if there is none. */
static inline struct slice slice_after(struct slice s, const char *word)
{
	const char *at = slice_find(s, word);

	return at ? slice_between(at + strlen(word), s.at + s.len) : (struct slice){0};
}
/* Returns the text before the first occurrence of `word`, or all of it. */
static inline struct slice slice_before(struct slice s, const char *word)
{
	const char *at = slice_find(s, word);

	return at ? slice_between(s.at, at) : s;
}
/* Returns the text after the last occurrence of a character, or all of it. */
static inline struct slice slice_after_last(struct slice s, char c)
{
	const char *at = text_find_last_byte(s.at, c, s.len);

	return at ? slice_between(at + 1, s.at + s.len) : s;
}
/* Returns the text between `before` and `after`, or an empty slice if either is missing. */
static inline struct slice slice_inside(struct slice s, const char *before, const char *after)
{
	struct slice rest = slice_after(s, before);

	return slice_find(rest, after) ? slice_before(rest, after) : (struct slice){0};
}
/* Returns the value of a line such as "tickTime=2000", or `at` NULL if it has another key. */
struct slice slice_value(struct slice line, const char *key, char separator);
static inline bool is_slice_space(char c)
{
	return c == ' ' || c == '\t' || c == '\r';
}
static inline struct slice slice_trim_start(struct slice s)
{
	while (s.len && is_slice_space(*s.at))
		s.at++, s.len--;
	return s;
}
/* Removes spaces, tabs and carriage returns from both ends. */
struct slice slice_trim(struct slice s);
/* Remove these characters from the start, from the end, or from both. */
struct slice slice_strip_start(struct slice s, const char *characters);
struct slice slice_strip_end(struct slice s, const char *characters);
struct slice slice_strip(struct slice s, const char *characters);
/*
 * Sets *ret to the text before the next separator, or all of it, and removes both from `rest`.
 * Returns false if nothing is left. `rest->at` is NULL after the last part, which can be empty.
 */
bool slice_cut(struct slice *rest, char separator, struct slice *ret);
/* Returns whether a list such as "myself,master" contains the whole word. */
bool slice_list_has(struct slice list, char separator, const char *word);
/* Moves the next word from `rest` to *ret. Returns false if there is none. */
bool slice_word(struct slice *rest, struct slice *ret);
/*
 * Returns the host of an address or a URL, without scheme, port, path and brackets. Accepts
 * "host:9092", "[::1]:9092", "::1" and "https://host:2380/x".
 */
struct slice host_of(struct slice address);
/* Parse decimal and hexadecimal digits. Return false for anything else, and for too many digits. */
bool slice_uint(struct slice s, uint64_t *ret);
bool slice_hex(struct slice s, uint64_t *ret);

#endif
