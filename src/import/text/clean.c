/* clean - removes what terminals, mail programs and web pages added to an export */
#include "import/text/clean_p.h"

#include <string.h>

#include "base/text.h"

#define MAX_ACCENTS 4u

/* What a character, or a few of them, are replaced by. */
struct clean_piece {
	size_t taken;  /* length in the original, in bytes */
	char text[4 + MAX_ACCENTS * 2];
	uint8_t len;   /* 0: removed */
	bool erases;   /* removes the character before it, too */
};

/* ---- escape sequences ---- */

/* Returns the length of "ESC ] title BEL" and similar sequences. They can also end with "ESC \". */
static size_t string_length(const char *begin, const char *end)
{
	const char *p = begin + 2;

	while (p < end && *p != '\a' && *p != '\n' && *p != '\x1b')
		p++;
	if (p < end && *p == '\x1b' && p + 1 < end && p[1] == '\\')
		return (size_t)(p - begin) + 2;
	return (size_t)(p - begin) + (p < end && *p == '\a');
}

static size_t escape_length(const char *begin, const char *end)
{
	const char *p = begin + 1;
	char last = 0x20;

	if (p < end && strchr("]P_^X", *p) && *p)
		return string_length(begin, end);
	if (p < end && *p == '[') {
		p++;
		last = 0x40; /* parameter bytes precede the final byte */
	}
	while (p < end && *p >= ' ' && *p < (last == 0x40 ? 0x40 : 0x30))
		p++;
	return (size_t)(p - begin) + (p < end && *p >= ' ' && *p <= '~');
}

/* ---- characters ---- */

static struct clean_piece piece_removed(size_t bytes)
{
	return (struct clean_piece){.taken = bytes};
}

static struct clean_piece piece_replaced(size_t bytes, char by)
{
	return (struct clean_piece){.taken = bytes, .text = {by}, .len = 1};
}

/* In this order, two horizontal lines alternate with two vertical ones. Then come the corners. */
static char line_drawing(int32_t cp)
{
	bool vertical = cp < 0x250c ? cp & 2 : cp & 1;

	return cp < 0x250c || cp == 0x2550 || cp == 0x2551 ? vertical ? '|' : '-' : '+';
}

/*
 * Invisible characters that names don't need. Emoji and some scripts need joiners, so these are
 * only removed after ASCII.
 */
static bool is_removed(int32_t cp, bool after_ascii)
{
	return cp == 0xad || cp == 0x61c || cp == 0x200b || cp == 0x200e || cp == 0x200f ||
	       cp == 0x2060 || cp == 0xfeff || (cp >= 0x202a && cp <= 0x202e) ||
	       (cp >= 0x2066 && cp <= 0x2069) ||
	       ((cp == 0x200c || cp == 0x200d) && after_ascii);
}

/* Returns the length of the combining accents at `at`, in bytes. */
static size_t accents_length(const struct cleaned *c, size_t at)
{
	size_t len = 0;
	int32_t cp;

	while (at + len < c->given_len && len < MAX_ACCENTS * 2 &&
	       ((unsigned char)c->given[at + len] & 0xfe) == 0xcc &&
	       utf8_next(c->given + at + len, c->given_len - at - len, &cp) == 2 &&
	       cp >= 0x300 && cp < 0x370)
		len += 2;
	return len;
}

/* Composes a letter and its accents into one character if possible, because they look the same. */
static struct clean_piece piece_with_accents(const char *text, size_t len)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	struct clean_piece p = {.taken = len};
	const char *composed = text_composed(text, &len, &sb);

	p.len = (uint8_t)len;
	memcpy(p.text, composed, len);
	return p;
}

static struct clean_piece replacement_for_ascii(const char *at, const char *end)
{
	switch (*at) {
	case '\x1b': return piece_removed(escape_length(at, end));
	case '\b': return (struct clean_piece){.taken = 1, .erases = true};
	case '\f': case '\v': return piece_replaced(1, ' ');
	/* kept, because names with it are reported as errors */
	case '\0': return piece_replaced(1, '\0');
	case '\n': case '\r': return piece_replaced(1, *at);
	default: return piece_removed(1);
	}
}

/*
 * Returns the replacement for the character at `at`, which is not plain ASCII. `taken` is 0 if it
 * is not valid UTF-8.
 */
static struct clean_piece replacement_at(const struct cleaned *c, size_t at)
{
	const char *text = c->given + at;
	struct clean_piece p = {0};
	int32_t cp;

	size_t bytes = utf8_next(text, c->given_len - at, &cp), accents = accents_length(c, at + bytes);
	if (cp < 0)
		return p;
	if (accents && !cp_is_hostile(cp))
		return piece_with_accents(text, bytes + accents);
	if (cp < 0x80)
		return replacement_for_ascii(text, c->given + c->given_len);
	if (cp == 0x85 || cp == 0x2028 || cp == 0x2029)
		return piece_replaced(bytes, '\n');
	if (cp < 0xa0 || is_removed(cp, !at || (unsigned char)text[-1] < 0x80))
		return piece_removed(bytes);
	if (cp_is_odd_blank(cp))
		return piece_replaced(bytes, ' ');
	if (cp >= 0x2500 && cp <= 0x257f)
		return piece_replaced(bytes, line_drawing(cp));
	p.taken = p.len = (uint8_t)bytes;
	memcpy(p.text, text, bytes);
	return p;
}

/* ---- quoted lines ---- */

static bool begins_quoted_line(const struct cleaned *c, size_t at)
{
	return at < c->given_len && c->given[at] == '>' &&
	       (at + 1 == c->given_len || strchr(" >\r\n", c->given[at + 1]));
}

/*
 * Returns the length of the "> > " at the beginning of a quoted line. A single line that begins
 * with '>' could begin with a prompt instead. It only counts as quoted if it is JSON. `quoted`: the
 * last non-empty line before it is quoted.
 */
static size_t quote_length(const struct cleaned *c, size_t begin, bool quoted)
{
	const char *feed = begins_quoted_line(c, begin) ?
	                   memchr(c->given + begin, '\n', c->given_len - begin) : NULL;
	size_t at = begin, next = feed ? (size_t)(feed - c->given) : c->given_len;

	while (begins_quoted_line(c, at))
		at += at + 1 < c->given_len && c->given[at + 1] == ' ' ? 2 : 1;
	while (next < c->given_len && strchr("\r\n", c->given[next]) && c->given[next])
		next++;
	quoted |= begins_quoted_line(c, next);
	quoted |= at < c->given_len && (c->given[at] == '{' || c->given[at] == '[');
	return quoted ? at - begin : 0;
}

static bool has_quoted_lines(const struct cleaned *c)
{
	const char *at = c->given, *end = at + c->given_len;
	bool has = quote_length(c, 0, false);

	for (; !has && (at = memchr(at, '>', (size_t)(end - at))); at++)
		has = at > c->given && at[-1] == '\n' && quote_length(c, (size_t)(at - c->given), false);
	return has;
}

/* ---- text ---- */

/* Returns the offset of the first character that must change, or the length of the text. */
static size_t unchanged_length(const struct cleaned *c)
{
	size_t at = text_plain_length(c->given, c->given_len);

	while (at < c->given_len && !accents_length(c, at)) {
		struct clean_piece p = replacement_at(c, at);
		if (!p.taken || p.len != p.taken || memcmp(p.text, c->given + at, p.len) != 0)
			break;
		at += p.taken;
		at += text_plain_length(c->given + at, c->given_len - at);
	}
	return at;
}

/*
 * Returns the length of the printable ASCII characters at an offset. Excludes a last letter that is
 * followed by an accent.
 */
static size_t printable_length(const struct cleaned *c, size_t at)
{
	size_t end = at;

	while (end < c->given_len &&
	       ((c->given[end] >= ' ' && c->given[end] <= '~') || c->given[end] == '\t'))
		end++;
	return end - at - (end > at && accents_length(c, end));
}

/* Appends text to the copy. It is at offset `at` of the original. */
static void append_clean(struct cleaned *c, size_t at, const char *text, size_t len)
{
	while (c->shifts.len && c->shifts.at[c->shifts.len - 1].clean >= c->len)
		c->shifts.len--; /* erased */
	const struct clean_shift *last = c->shifts.len ? &c->shifts.at[c->shifts.len - 1] : NULL;
	if (at - c->len != (last ? last->given - last->clean : 0))
		vec_push(&c->shifts, (struct clean_shift){c->len, at});
	memcpy(c->own + c->len, text, len);
	c->len += len;
}

/* Copies the text without what must be removed. Returns false if it is not valid UTF-8. */
static bool copy_clean(struct cleaned *c, size_t *ret_bad)
{
	bool begins = true, quoted = false;
	size_t line = 0;

	c->text = c->own = xcalloc_large(c->given_len + 1, 1);
	c->len = 0;
	for (size_t at = 0; at < c->given_len;) {
		size_t quote = begins ? quote_length(c, at, quoted) : 0;
		if (begins) {
			line = c->len;
			quoted = quote || (quoted && strchr("\r\n", c->given[at]) && c->given[at]);
			at += quote;
			begins = false;
			continue;
		}
		size_t printable = printable_length(c, at);
		if (printable) {
			append_clean(c, at, c->given + at, printable);
			at += printable;
			continue;
		}
		struct clean_piece piece = replacement_at(c, at);
		if (piece.erases)
			while (c->len > line && ((unsigned char)c->own[--c->len] & 0xc0) == 0x80)
				continue;
		if (piece.len)
			append_clean(c, at, piece.text, piece.len);
		begins = piece.len && strchr("\r\n", *piece.text) && *piece.text;
		at += piece.taken;
		if (!piece.taken) {
			*ret_bad = at;
			return false;
		}
	}
	return true;
}

/* ---- typographic quotes in JSON ---- */

static bool is_typographic(const char *at, const char *end)
{
	return end - at >= 3 && !memcmp(at, "\xe2\x80", 2) && (unsigned char)at[2] >= 0x9c &&
	       (unsigned char)at[2] <= 0x9f;
}

/*
 * Returns the closing typographic quote of a string. Returns NULL if an ordinary quote or the end
 * of the line comes first.
 */
static const char *typographic_end(const char *at, const char *end)
{
	while (at < end && !is_typographic(at, end) && !strchr("\"\n", *at))
		at++;
	return is_typographic(at, end) ? at : NULL;
}

/* Returns the end of the string in ordinary quotes that begins at `at`. */
static const char *ordinary_end(const char *at, const char *end)
{
	for (at++; at < end && *at != '"'; at++)
		at += *at == '\\' && at + 1 < end;
	return at + (at < end);
}

/*
 * Checks the quotes of a JSON value, and replaces typographic ones if `out` is not NULL. `out` is a
 * copy of `text`. Returns false if a string doesn't end clearly.
 */
static bool replace_quotes(const char *text, const char *end, char *out)
{
	int depth = 0;

	for (const char *at = text; at < end;) {
		const char *close = is_typographic(at, end) ? typographic_end(at + 3, end) : NULL;
		if (is_typographic(at, end) && !close)
			return false;
		if (close && out) { /* JSON ignores spaces outside of strings */
			memcpy(out + (at - text), "  \"", 3);
			memcpy(out + (close - text), "\"  ", 3);
		}
		depth += (*at == '{' || *at == '[') - (*at == '}' || *at == ']');
		at = close ? close + 3 : *at == '"' ? ordinary_end(at, end) : at + 1;
		if (!depth)
			break;
	}
	return true;
}

/* Returns whether JSON with typographic quotes begins here, such as "{“" or "[{“". */
static bool begins_typographic(const char *at, const char *end)
{
	bool brackets = at < end && (*at == '{' || *at == '[');

	while (at < end && strchr("{[ \r\n\t", *at) && *at)
		at++;
	return brackets && is_typographic(at, end);
}

static void replace_all_quotes(struct cleaned *c)
{
	const char *end = c->text + c->len, *first = memchr(c->text, 0xe2, c->len);

	if (first) /* memmem() is much slower than memchr(), and most exports have only ASCII */
		first = memmem(first, (size_t)(end - first), "\xe2\x80\x9c", 3);
	for (const char *line = first ? c->text : NULL; line;
	     line = memchr(line, '\n', (size_t)(end - line))) {
		while (line < end && strchr(" \t\r\n", *line) && *line)
			line++;
		if (!begins_typographic(line, end))
			continue;
		if (!replace_quotes(line, end, NULL))
			return;
		size_t at = (size_t)(line - c->text);
		if (!c->own)
			c->text = c->own = memcpy(xmalloc(c->len + 1), c->text, c->len);
		end = c->text + c->len;
		line = c->text + at;
		replace_quotes(line, end, c->own + at);
	}
}

bool clean_text(struct cleaned *c, const char *text, size_t len, size_t *ret_bad)
{
	*c = (struct cleaned){.given = text, .given_len = len, .text = text, .len = len};
	if (len && (unchanged_length(c) != len || has_quoted_lines(c)) && !copy_clean(c, ret_bad))
		return false;
	replace_all_quotes(c);
	return true;
}

size_t clean_origin(const struct cleaned *c, size_t offset)
{
	size_t low = 0, high = c->shifts.len;

	if (c->own && offset >= c->len)
		return c->given_len;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (c->shifts.at[middle].clean <= offset)
			low = middle + 1;
		else
			high = middle;
	}
	return low ? c->shifts.at[low - 1].given + offset - c->shifts.at[low - 1].clean : offset;
}

