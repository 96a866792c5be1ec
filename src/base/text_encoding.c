/* text_encoding - detects and converts encodings */
#include "base/text_encoding.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"

#define SAMPLE 1024 /* bytes to examine without a byte order mark */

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

/*
 * Returns the number of ASCII characters, or 0 if the text is not valid in this encoding. Also
 * returns 0 if it neither starts with ASCII nor has much of it: with the wrong byte order, a text
 * consists of rare characters.
 */
static size_t count_ascii(const struct encoding_info *e, const char *text, size_t len)
{
	size_t ascii = 0, all = 0;
	bool begins = false;
	int32_t cp;

	for (size_t at = 0, n; at + e->unit <= len; at += n, all++) {
		n = decode(e, text + at, len - at, &cp);
		if (!n && len == SAMPLE && at + e->unit == len)
			break; /* the sample ends within a surrogate pair */
		if (!n || (cp < ' ' && !strchr("\t\n\r", cp)))
			return 0;
		ascii += cp < 0x7f;
		begins |= !at && cp < 0x7f;
	}
	return begins || ascii * 2 >= all ? ascii : 0;
}

enum text_encoding text_encoding_of(const char *text, size_t len)
{
	/* UTF-32 first, because its mark can start like that of UTF-16 */
	for (int i = COUNT_OF(encodings) - 1; i >= 0; i--)
		if (has_mark((enum text_encoding)i, text, len))
			return (enum text_encoding)i;
	if (len > SAMPLE)
		len = SAMPLE;
	enum text_encoding best = TEXT_UTF8;
	size_t most = 0, ascii;
	bool zero = memchr(text, '\0', len);
	for (int i = TEXT_UTF16_LITTLE; zero && i <= TEXT_UTF32_BIG; i++) {
		ascii = count_ascii(&encodings[i], text, len);
		best = ascii > most ? (enum text_encoding)i : best;
		most = ascii > most ? ascii : most;
	}
	return best;
}

/* Detects UTF-8 that was appended to UTF-16: a long run of pairs of ASCII bytes. */
struct foreign_run {
	size_t pairs, begin; /* begin: length of the decoded text before the run */
	bool breaks;         /* includes a line end */
};

static bool is_foreign(struct foreign_run *run, const char *pair, size_t decoded)
{
	for (int i = 0; i < 2; i++) {
		if ((pair[i] < ' ' || pair[i] > '~') && !(pair[i] && strchr("\t\r\n", pair[i]))) {
			*run = (struct foreign_run){0};
			return false;
		}
	}
	if (!run->pairs++)
		run->begin = decoded;
	run->breaks |= memchr(pair, '\n', 2) != NULL;
	return run->breaks && run->pairs >= 16; /* Chinese text in UTF-16 can have shorter runs */
}

bool sb_add_decoded(struct strbuf *sb, enum text_encoding encoding, const char *text, size_t len)
{
	const struct encoding_info *e = &encodings[encoding];
	size_t at = has_mark(encoding, text, len) ? e->mark_len : 0, n = 1;
	struct foreign_run run = {0};
	char out[4];
	int32_t cp;

	if (encoding == TEXT_UTF8) {
		sb_addn(sb, text + at, len - at);
		return true;
	}
	for (; at < len && n; at += n) {
		n = decode(e, text + at, len - at, &cp);
		if (n == 2 && is_foreign(&run, text + at, sb->len)) {
			sb->len = run.begin;
			sb->text[sb->len] = '\0';
			return false;
		}
		if (n)
			sb_addn(sb, out, utf8_put(cp, out));
	}
	return n != 0;
}

/* ---- other encodings ---- */

/*
 * Guesses between the encodings of Western Windows: WINDOWS-1252 has letters from 0xc0 on, the
 * console (CP850) below 0xa6. Returns NULL for several such bytes in a row, as in other scripts.
 */
static const char *likely_encoding(const char *text, size_t len, size_t bad)
{
	size_t run = 0, windows = 0, console = 0;

	len = len - bad < 65536 ? len : bad + 65536;
	for (size_t at = bad; at < len; at++) {
		unsigned char c = (unsigned char)text[at];
		bool in_word = at && ascii_is_letter(text[at - 1]) && at + 1 < len &&
		               ascii_is_letter(text[at + 1]);

		run = c < 0x80 ? 0 : run + 1;
		if (run > 2)
			return NULL;
		windows += c >= 0xc0;
		console += c >= 0x80 && c < 0xa6 && (in_word || c == 0x81);
	}
	return console > windows ? "CP850" : "WINDOWS-1252";
}

static bool has_utf8(const char *text, size_t len)
{
	int32_t cp;

	for (size_t at = 0; at < len; at++)
		if ((unsigned char)text[at] >= 0x80 && utf8_next(text + at, len - at, &cp) > 1)
			return true;
	return false;
}

/* Returns whether a shell accepts the name without quotes. */
static bool is_word(const char *name)
{
	for (; *name; name++)
		if (!ascii_is_letter(*name) && !ascii_is_digit(*name) && !strchr("_./+,@%-", *name))
			return false;
	return true;
}

void sb_add_conversion(struct strbuf *sb, const char *file, const char *text, size_t len,
                       size_t bad)
{
	const char *encoding = likely_encoding(text, len, bad);

	if (has_utf8(text, bad)) {
		sb_add(sb, "other letters of this file are UTF-8, so only this part has another encoding: "
		           "type it again");
		return;
	}
	sb_addf(sb, "convert the file: iconv -f %s -t UTF-8 ", encoding ? encoding : "ENCODING");
	/* "hosts.csv > hosts-utf8.csv" */
	const char *slash = strrchr(file, '/'), *dot = strrchr(file, '.');
	if (!*file || !is_word(file)) {
		file = "FILE";
		dot = NULL;
	}
	if (!dot || dot == file || (slash && dot < slash + 2))
		dot = file + strlen(file);
	sb_addf(sb, "%s > %.*s-utf8%s", file, (int)(dot - file), file, dot);
	if (!encoding)
		sb_add(sb, "; ENCODING is the one of your language, such as WINDOWS-1251 or GB18030");
}
