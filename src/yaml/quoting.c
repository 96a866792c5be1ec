/* quoting - writes strings as YAML scalars that all parsers read as text */
#include "yaml/quoting.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"

/* Words that YAML 1.1 or 1.2 doesn't read as text. */
static bool is_yaml_keyword(const char *text)
{
	static const char *const words[] = {
		"true", "false", "yes", "no", "on", "off", "y", "n", "null", "~", ".inf", "-.inf", "+.inf",
		".nan", "=", "<<",
	};

	if (strlen(text) > strlen("false"))
		return false;
	for (size_t i = 0; i < COUNT_OF(words); i++)
		if (!ascii_casecmp(text, words[i]))
			return true;
	return false;
}

/* Returns whether YAML could read the text as a number, a time (12:30) or a date. */
static bool is_number_like(const char *text)
{
	const char *at = text + (*text == '-' || *text == '+');
	size_t dots = 0;

	if (!((*at >= '0' && *at <= '9') || *at == '.'))
		return false;
	if (at[0] == '0' && (at[1] == 'x' || at[1] == 'o' || at[1] == 'b'))
		return true;
	if (at[strspn(at, "0123456789.,_:eE+-")])
		return false;
	for (const char *p = at; *p; p++)
		dots += *p == '.';
	return dots < 2 && strpbrk(at, "0123456789"); /* IP addresses have more dots, and are text */
}

/*
 * Returns whether the text needs no quotes. It can have letters of any script, digits, and
 * characters that YAML doesn't treat as special at their position.
 */
static bool is_plain_scalar(const char *text)
{
	static const char marks[] = "_./()<>;$^+*@%=~!&|-\\";
	size_t len = strlen(text);
	int32_t cp;

	if (!len || is_yaml_keyword(text) || is_number_like(text))
		return false;
	if (strchr("<>*@%=~!&|;\\)", *text) || (*text == '-' && (len == 1 || text[1] == '-')))
		return false;
	for (size_t at = 0; at < len; at += utf8_next(text + at, len - at, &cp)) {
		char c = text[at];
		bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
		if ((unsigned char)c >= 0x80) {
			utf8_next(text + at, len - at, &cp);
			if (cp < 0xa1 || cp_is_hostile(cp))
				return false;
		} else if (!letter && !strchr(marks, c) && !(c == ':' && at && text[at + 1])) {
			return false;
		}
	}
	return true;
}

/* Writes invisible characters as escapes, which only double quotes allow. */
static void add_quoted(struct strbuf *sb, const char *text)
{
	size_t len = strlen(text), bracket = text_ci_command_bracket(text, len);
	int32_t cp;

	sb_addc(sb, '"');
	for (size_t at = 0, n; at < len; at += n) {
		n = utf8_next(text + at, len - at, &cp);
		if (at == bracket) {
			sb_add(sb, "\\x5b");
			bracket += 1 + text_ci_command_bracket(text + at + 1, len - at - 1);
		} else if (cp == '"' || cp == '\\') {
			sb_addf(sb, "\\%c", (int)cp);
		} else if (cp < 0) {
			sb_add(sb, "\xef\xbf\xbd");
		} else if (cp_is_hostile(cp)) {
			sb_addf(sb,
			        cp < 0x100   ? "\\x%02x" : cp < 0x10000 ? "\\u%04x" : "\\U%08x", (unsigned)cp);
		} else {
			sb_addn(sb, text + at, n);
		}
	}
	sb_addc(sb, '"');
}

void sb_add_yaml(struct strbuf *sb, const char *text)
{
	if (is_plain_scalar(text))
		sb_add(sb, text);
	else
		add_quoted(sb, text);
}
