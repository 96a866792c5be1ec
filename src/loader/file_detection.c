/*
 * file_detection - detects placement files without parsing them
 *
 * Directories can contain templates and other files that aren't valid YAML. Those must not cause
 * errors.
 */

#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "loader/files_p.h"
#include "loader/loader.h"
#include "yaml/blanks.h"

static const char version_key[] = "faultline";

/* A line and its number of leading blanks. */
struct key_line {
	const char *text;
	size_t len, indent;
};

/*
 * Returns whether a line can be above the first key: empty lines, comments, directives and '---'.
 */
static bool is_preamble(const struct key_line *l)
{
	return l->indent == l->len || strchr("#%`", l->text[l->indent]) || /* "```" of Markdown */
	       (l->len == 3 && !memcmp(l->text, "---", 3));
}

/* Finds the first line with content. */
static bool first_line(const struct source *source, struct key_line *ret)
{
	size_t at = 0, len;
	const char *text;

	while ((text = source_next_line(source, &at, &len))) {
		*ret = (struct key_line){text, len, yaml_count_blanks(text, len)};
		if (!is_preamble(ret))
			return true;
	}
	return false;
}

/* Returns whether the whole document is in braces. Two braces are an expression of a template. */
static bool is_in_braces(const struct key_line *first)
{
	const char *brace = memchr(first->text, '{', first->len);

	return brace && (brace == first->text + first->indent || !memcmp(first->text, "---", 3)) &&
	       (brace + 1 == first->text + first->len || brace[1] != '{');
}

/*
 * Returns whether the text after "faultline" makes it a key: "faultline:", "'faultline' :", or "?
 * faultline" with the colon on the next line.
 */
static bool is_key(const char *after, const char *end)
{
	if (after < end && strchr("\"'", *after))
		after++;
	while (after < end && strchr(" \t\r\n", *after))
		after++;
	return after < end && *after == ':';
}

static const char *next_top_level_key(const char *at, const char *end)
{
	while ((at = memmem(at, (size_t)(end - at), version_key, strlen(version_key))) &&
	       !is_key(at + strlen(version_key), end))
		at++;
	return at;
}

/* Returns whether nothing else is before it on its line, and its indentation is at most `most`. */
static bool begins_line(const char *text, const char *at, size_t most)
{
	const char *line = at;

	while (line > text && strchr(" \t?\"'", line[-1]))
		line--;
	if (line > text && !strchr("\r\n", line[-1]))
		return false;
	return yaml_count_blanks(line, (size_t)(at - line)) <= most;
}

/* Skips blanks, comments and an anchor. */
static const char *skip_to_value(const char *at)
{
	for (at += strspn(at, " \t\r\n"); *at == '#' || *at == '&'; at += strspn(at, " \t\r\n"))
		at += strcspn(at, *at == '#' ? "\r\n" : " \t\r\n");
	return at;
}

/* Returns whether the key has a section, a switch or a release, where a format version would be. */
static bool has_foreign_value(const char *key)
{
	const char *after = strchr(key, ':') + 1, *value = skip_to_value(after);
	const bool is_below = after + strcspn(after, "\r\n") < value;
	const char *digits = value + strspn(value, "\"'v");
	const size_t len = strspn(digits, "0123456789.");

	if (len)
		return len >= strlen("0.2.0") && memchr(digits, '.', len);
	if (is_below)
		return *value && (*value == '-' || value[-1] == ' ');
	return (*value && strchr("{[*!|>", *value)) || !strncmp(value, "true", 4) ||
	       !strncmp(value, "false", 5);
}

/* GitLab CI also has `include` and `services`, so only these tell a placement. */
static bool has_topology(const char *text, size_t indent)
{
	static const char *const keys[] = {"topology:", "levels:"};

	ARRAY_EACH(key, keys, COUNT_OF(keys))
		for (const char *at = text; (at = strstr(at, *key)); at++)
			if (begins_line(text, at, indent))
				return true;
	return false;
}

static bool has_key(const struct source *source)
{
	const char *text = source->text + (source_has_mark(source) ? 3 : 0),
	           *end = source->text + source->len;
	const char *at = next_top_level_key(text, end);
	struct key_line first;

	if (!at || !first_line(source, &first))
		return false;
	while (at && !is_in_braces(&first) && !begins_line(text, at, first.indent))
		at = next_top_level_key(at + 1, end);
	if (!at)
		return false;
	if (!has_foreign_value(at))
		return true;
	return is_in_braces(&first) ? strstr(text, "topology") != NULL :
	                              has_topology(text, first.indent);
}

/* ---- mistyped keys ---- */

/* Skips all kinds of spaces, and the characters in `others`. */
static size_t skip_blanks(const char *text, size_t len, size_t at, const char *others)
{
	while (at < len) {
		int32_t cp;
		size_t bytes = utf8_next(text + at, len - at, &cp);

		if (cp != ' ' && cp != '\t' && !cp_is_odd_blank(cp) && !(cp < 0x80 && strchr(others, cp)))
			break;
		at += bytes;
	}
	return at;
}

/* Returns whether a line is "faultline: 1", possibly with a typo in case, colon or indentation. */
static bool is_version(const char *text, size_t len)
{
	static const char *const signs[] = {":", "\xef\xbc\x9a", "="};
	size_t at = skip_blanks(text, len, 0, "-\"'");

	if (len - at <= strlen(version_key) ||
	    ascii_ncasecmp(text + at, version_key, strlen(version_key)) != 0)
		return false;
	at = skip_blanks(text, len, at + strlen(version_key), "\"'");
	for (size_t i = 0; i < COUNT_OF(signs); i++)
		if (len - at > strlen(signs[i]) && !memcmp(text + at, signs[i], strlen(signs[i]))) {
			at += strlen(signs[i]);
			break;
		}
	at = skip_blanks(text, len, at, "\"'");
	return at < len && ascii_is_digit(text[at]) && skip_blanks(text, len, at + 1, "\"'") == len;
}

/* Returns whether a line is "fautline: 1": a top-level key with one wrong letter. */
static bool is_misspelled_version(const char *text, size_t len)
{
	char name[16] = "";
	size_t colon = strcspn(text, ":\r\n");

	if (colon >= sizeof name || colon + 3 > len || memcmp(text + colon, ": 1", 3) != 0 ||
	    skip_blanks(text, len, colon + 3, "") != len)
		return false;
	memcpy(name, text, colon);
	return edit_distance(name, version_key, 1) <= 1;
}

uint32_t find_version_line(const struct source *source)
{
	size_t at = 0, len;
	const char *text;

	for (uint32_t line = 1; (text = source_next_line(source, &at, &len)); line++)
		if (is_version(text, len) || is_misspelled_version(text, len))
			return line;
	return 0;
}

/* Such a file can't be read, but a hook must say so, and not skip it. */
static bool has_key_in_unmarked_utf16(const struct source *source)
{
	static const char key[] = "f\0a\0u\0l\0t\0l\0i\0n\0e\0:";

	return source->len > 1 && !(source->text[0] && source->text[1]) &&
	       memmem(source->text, source->len, key, sizeof(key) - 1);
}

bool load_is_placement_file(const struct source *source)
{
	return has_key(source) || find_version_line(source) || has_key_in_unmarked_utf16(source);
}

bool load_may_include(const struct source *source)
{
	return source->text && strstr(source->text, "include") && load_is_placement_file(source);
}
