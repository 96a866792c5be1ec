/* slice - compares, searches and splits parts of an export's text */
#include "import/text/slice_p.h"

#include <string.h>

#include "base/ascii.h"

bool slice_is_like(struct slice s, const char *word)
{
	return s.len == strlen(word) && !ascii_ncasecmp(s.at, word, s.len);
}

bool slice_is_any(struct slice s, const char *words)
{
	struct slice rest = slice_of(words), word;

	while (slice_cut(&rest, '|', &word))
		if (slice_equal(s, word))
			return true;
	return false;
}

bool slice_is_like_any(struct slice s, const char *words)
{
	char text[32];

	for (size_t i = 0; i < s.len && i < sizeof(text); i++)
		text[i] = ascii_lower(s.at[i]);
	return s.len <= sizeof(text) && slice_is_any((struct slice){text, s.len}, words);
}

bool slice_has_only(struct slice s, const char *characters)
{
	return s.len && !slice_strip_start(s, characters).len;
}

bool slice_has_digit(struct slice s)
{
	ARRAY_EACH(c, s.at, s.len)
		if (ascii_is_digit(*c))
			return true;
	return false;
}

/* memmem() first prepares a table, which takes longer than searching a line. */
const char *slice_find_part(struct slice s, struct slice part)
{
	if (!s.len || !part.len)
		return s.len ? s.at : NULL;
	const char *at = s.at, *end = s.at + s.len;
	while ((size_t)(end - at) >= part.len) {
		at = memchr(at, *part.at, (size_t)(end - at) - part.len + 1);
		if (!at || !memcmp(at, part.at, part.len))
			return at;
		at++;
	}
	return NULL;
}

struct slice slice_trim(struct slice s)
{
	s = slice_trim_start(s);
	while (s.len && is_slice_space(s.at[s.len - 1]))
		s.len--;
	return s;
}

struct slice slice_strip_start(struct slice s, const char *characters)
{
	while (s.len && *s.at && strchr(characters, *s.at))
		s = slice_from(s, 1);
	return s;
}

struct slice slice_strip_end(struct slice s, const char *characters)
{
	while (s.len && s.at[s.len - 1] && strchr(characters, s.at[s.len - 1]))
		s.len--;
	return s;
}

struct slice slice_strip(struct slice s, const char *characters)
{
	return slice_strip_end(slice_strip_start(s, characters), characters);
}

struct slice slice_value(struct slice line, const char *key, char separator)
{
	struct slice name;

	if (!slice_begins(line, key) || !slice_cut(&line, separator, &name) || !line.at ||
	    !slice_is(slice_trim(name), key))
		return (struct slice){0};
	return slice_trim(line);
}

bool slice_cut(struct slice *rest, char separator, struct slice *ret)
{
	if (!rest->at)
		return false;
	const char *end = rest->at + rest->len;
	const char *cut = rest->len ? memchr(rest->at, separator, rest->len) : NULL;
	*ret = slice_between(rest->at, cut ? cut : end);
	*rest = cut ? slice_between(cut + 1, end) : (struct slice){0};
	return true;
}

bool slice_list_has(struct slice list, char separator, const char *word)
{
	struct slice one;

	while (list.len && slice_cut(&list, separator, &one))
		if (slice_is(one, word))
			return true;
	return false;
}

bool slice_word(struct slice *rest, struct slice *ret)
{
	struct slice s = slice_trim(*rest);
	size_t len = 0;

	if (!s.len) {
		*ret = *rest = s;
		return false;
	}
	while (len < s.len && !is_slice_space(s.at[len]))
		len++;
	*ret = (struct slice){s.at, len};
	*rest = slice_from(s, len);
	return true;
}

struct slice host_of(struct slice address)
{
	if (!address.len)
		return address;
	struct slice url = slice_after(address, "://");

	if (url.at)
		address = slice_before(url, "/");
	if (slice_begins(address, "[")) {
		const char *bracket = memchr(address.at, ']', address.len);
		return bracket ? slice_between(address.at + 1, bracket) : address;
	}
	const char *colon = slice_find(address, ":");
	if (!colon || memchr(colon + 1, ':', (size_t)(address.at + address.len - colon - 1)))
		return address;
	return slice_between(address.at, colon);
}

bool slice_uint(struct slice s, uint64_t *ret)
{
	uint64_t value = 0;

	for (size_t i = 0; i < s.len; i++) {
		unsigned digit = (unsigned)(s.at[i] - '0');
		if (digit > 9 || value > UINT64_MAX / 10 || value * 10 > UINT64_MAX - digit)
			return false;
		value = value * 10 + digit;
	}
	*ret = value;
	return s.len > 0;
}

bool slice_hex(struct slice s, uint64_t *ret)
{
	uint64_t value = 0;

	for (size_t i = 0; i < s.len; i++) {
		char c = ascii_lower(s.at[i]);
		if (!ascii_is_digit(c) && (c < 'a' || c > 'f'))
			return false;
		value = value << 4 | (uint64_t)(ascii_is_digit(c) ? c - '0' : c - 'a' + 10);
	}
	*ret = value;
	return s.len && s.len <= 16;
}
