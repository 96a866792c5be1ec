/* text_encoding - converts texts with a byte order mark */
#include "base/text_encoding.h"

#include <string.h>

#include "base/mem.h"
#include "base/text.h"

static const struct encoding_info {
	const char *name, *mark;
	size_t mark_len, unit; /* in bytes */
	bool big;
} encodings[] = {
	[TEXT_UTF8]         = {"UTF-8", "\xef\xbb\xbf", 3, 1, false},
	[TEXT_UTF16_LITTLE] = {"UTF-16", "\xff\xfe", 2, 2, false},
	[TEXT_UTF16_BIG]    = {"UTF-16", "\xfe\xff", 2, 2, true},
	[TEXT_UTF32_LITTLE] = {"UTF-32", "\xff\xfe\0\0", 4, 4, false},
	[TEXT_UTF32_BIG]    = {"UTF-32", "\0\0\xfe\xff", 4, 4, true},
};

const char *text_encoding_name(enum text_encoding encoding)
{
	return encodings[encoding].name;
}

static bool has_mark(enum text_encoding encoding, const char *text, size_t len)
{
	const struct encoding_info *e = &encodings[encoding];

	return len >= e->mark_len && !memcmp(text, e->mark, e->mark_len);
}

static uint32_t unit_at(const struct encoding_info *e, const char *text)
{
	uint32_t unit = 0;

	for (size_t i = 0; i < e->unit; i++)
		unit = unit << 8 | (unsigned char)text[e->big ? i : e->unit - 1 - i];
	return unit;
}

/* Returns the length of the code point at `text`, or 0 if it is invalid or can't be in a text. */
static size_t decode(const struct encoding_info *e, const char *text, size_t len, int32_t *ret_cp)
{
	uint32_t unit = len < e->unit ? 0 : unit_at(e, text), low;

	*ret_cp = (int32_t)unit;
	if (!unit || unit > 0x10ffff)
		return 0;
	if (unit < 0xd800 || unit > 0xdfff)
		return e->unit;
	if (e->unit != 2 || unit > 0xdbff || len < 4)
		return 0;
	low = unit_at(e, text + 2);
	*ret_cp = (int32_t)(0x10000 + ((unit - 0xd800) << 10) + (low - 0xdc00));
	return low >= 0xdc00 && low <= 0xdfff ? 4 : 0;
}

enum text_encoding text_encoding_of(const char *text, size_t len)
{
	/* UTF-32 first, because its mark can start like that of UTF-16 */
	for (int i = COUNT_OF(encodings) - 1; i >= 0; i--)
		if (has_mark((enum text_encoding)i, text, len))
			return (enum text_encoding)i;
	return TEXT_UTF8;
}

/*
 * Counts the units of UTF-16 in a row that are two ASCII characters each. ASCII that was appended
 * would otherwise become one line of Chinese, which a reader of exports skips.
 */
struct ascii_run {
	size_t pairs, begin; /* begin: length of the decoded text before the run */
	bool breaks;         /* includes a line end */
};

static bool is_appended_ascii(struct ascii_run *run, const char *pair, size_t decoded)
{
	for (int i = 0; i < 2; i++) {
		if ((pair[i] < ' ' || pair[i] > '~') && !(pair[i] && strchr("\t\r\n", pair[i]))) {
			*run = (struct ascii_run){0};
			return false;
		}
	}
	if (!run->pairs++)
		run->begin = decoded;
	run->breaks |= memchr(pair, '\n', 2) != NULL;
	return run->breaks && run->pairs >= 16; /* Chinese text can have shorter runs */
}

bool sb_add_decoded(struct strbuf *sb, enum text_encoding encoding, const char *text, size_t len)
{
	const struct encoding_info *e = &encodings[encoding];
	struct ascii_run run = {0};
	char out[4];
	int32_t cp;

	for (size_t at = e->mark_len, n; at < len; at += n) {
		n = decode(e, text + at, len - at, &cp);
		if (!n)
			return false;
		if (n == 2 && is_appended_ascii(&run, text + at, sb->len)) {
			sb->len = run.begin;
			sb->text[sb->len] = '\0';
			return false;
		}
		sb_addn(sb, out, utf8_put(cp, out));
	}
	return true;
}
