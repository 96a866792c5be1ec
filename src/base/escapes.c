/* escapes - writes any text into JSON and XML */
#include "base/escapes.h"

#include <string.h>

#include "base/mem.h"
#include "base/text.h"

#define REPLACEMENT 0xfffd

/* ---- JSON ---- */

static void put_escaped(struct strbuf *out, int32_t cp)
{
	if (cp > 0xffff) {
		cp -= 0x10000;
		sb_addf(out, "\\u%04x\\u%04x", 0xd800 + (unsigned)(cp >> 10),
		        0xdc00 + (unsigned)(cp & 0x3ff));
	} else {
		sb_addf(out, "\\u%04x", (unsigned)cp);
	}
}

#define BLOCK 16 /* block size for a loop that the compiler vectorizes */

static bool is_plain_block(const char *text)
{
	unsigned char odd = 0;

	for (size_t i = 0; i < BLOCK; i++) {
		unsigned char c = (unsigned char)text[i];

		odd |= (unsigned char)((c < ' ') | (c > '~') | (c == '"') | (c == '\\'));
	}
	return !odd;
}

/* Returns the number of leading bytes without escapes. This is fast for nearly all text. */
static size_t unescaped_length(const char *text, size_t len)
{
	size_t n = 0;

	while (n + BLOCK <= len && is_plain_block(text + n))
		n += BLOCK;
	while (n < len && text[n] >= ' ' && text[n] <= '~' && text[n] != '"' && text[n] != '\\')
		n++;
	return n;
}

static void put_character(struct strbuf *out, const char *text, size_t bytes, int32_t cp)
{
	if (cp == '"' || cp == '\\') {
		sb_addc(out, '\\');
		sb_addc(out, (char)cp);
	} else if (cp == '\n') {
		sb_add(out, "\\n");
	} else if (cp == '\t') {
		sb_add(out, "\\t");
	} else if (cp < 0) {
		put_escaped(out, REPLACEMENT);
	} else if (cp < 0x20 || cp == 0x2028 || cp == 0x2029 || cp_is_hostile(cp)) {
		put_escaped(out, cp);
	} else {
		sb_addn(out, text, bytes);
	}
}

void sb_add_json_string(struct strbuf *out, const char *text, size_t len)
{
	size_t left = len, bracket = text_ci_command_bracket(text, left);

	sb_addc(out, '"');
	while (left) {
		size_t bytes = unescaped_length(text, bracket);
		int32_t cp;

		if (!bracket) {
			put_escaped(out, *text);
			bytes = 1;
			bracket = 1 + text_ci_command_bracket(text + 1, left - 1);
		} else if (bytes) {
			sb_addn(out, text, bytes);
		} else {
			bytes = utf8_next(text, left, &cp);
			put_character(out, text, bytes, cp);
		}
		text += bytes;
		left -= bytes;
		bracket -= bytes;
	}
	sb_addc(out, '"');
}

/* ---- XML ---- */

/* Returns whether a bracket at the end of this text would begin a command. */
static bool bracket_begins_command(const struct strbuf *sb)
{
	char tail[sizeof("##vso[")];
	const size_t len = MIN(sb->len, sizeof(tail) - 2);

	memcpy(tail, sb_text(sb) + sb->len - len, len);
	tail[len] = '[';
	return text_ci_command_bracket(tail, len + 1) == len;
}

void sb_add_xml_character(struct strbuf *sb, int32_t cp)
{
	static const char *const entities[] = {
		['&'] = "&amp;", ['<'] = "&lt;", ['>'] = "&gt;", ['"'] = "&quot;", ['\''] = "&apos;",
	};
	char bytes[4];

	if ((uint32_t)cp < COUNT_OF(entities) && entities[cp])
		sb_add(sb, entities[cp]);
	else if (cp == '[' && bracket_begins_command(sb))
		sb_add(sb, "&#91;");
	else /* XML can't represent the last two */
		sb_addn(sb, bytes,
		        utf8_put(cp < 0 || cp == 0xfffe || cp == 0xffff ? REPLACEMENT : cp, bytes));
}

void sb_add_xml(struct strbuf *sb, const char *text)
{
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, text, strlen(text));
	for (size_t at = 0; at < clean.len;) {
		int32_t cp;

		at += utf8_next(clean.text + at, clean.len - at, &cp);
		sb_add_xml_character(sb, cp);
	}
}

void sb_add_xml_attribute(struct strbuf *sb, const char *name, const char *text)
{
	sb_addf(sb, " %s=\"", name);
	sb_add_xml(sb, text);
	sb_addc(sb, '"');
}
