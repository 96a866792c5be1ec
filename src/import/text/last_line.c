/* last_line - tells from the other lines of a text whether its unterminated last line is cut */
#include "import/text/last_line_p.h"

#include "base/ascii.h"
#include "import/text/lines_p.h"

struct slice unterminated_line(struct slice text)
{
	size_t at = text.len;

	while (at && text.at[at - 1] != '\n' && text.at[at - 1] != '\r')
		at--;
	return slice_trim(slice_from(text, at));
}

bool has_open_bracket(struct slice line)
{
	int depth = 0;

	/* Kafka's lines about brokers end with "(", and are often all that people keep of its output */
	line.len -= line.len && line.at[line.len - 1] == '(';
	for (size_t i = 0; i < line.len; i++) {
		const char c = line.at[i];

		depth += (c == '(' || c == '[' || c == '{') - (c == ')' || c == ']' || c == '}');
	}
	return depth > 0 || slice_count(line, '"') % 2;
}

/* ---- the words of a line ---- */

/* Returns the comma, colon or bracket at the end of a word, or 0. */
static char closing_sign(struct slice word)
{
	const char last = word.at[word.len - 1];

	return ascii_is_alnum(last) ? '\0' : last;
}

static bool are_alike(struct slice a, struct slice b)
{
	return slice_equal(a, b) ||
	       (slice_has_digit(a) && slice_has_digit(b) && closing_sign(a) == closing_sign(b) &&
	        slice_count(a, '[') == slice_count(b, '['));
}

/* Returns whether a word is the beginning of a longer one, except for its digits. */
static bool begins_word(struct slice part, struct slice word)
{
	for (size_t i = 0; i < part.len; i++)
		if (i == word.len || (part.at[i] != word.at[i] &&
		                      !(ascii_is_digit(part.at[i]) && ascii_is_digit(word.at[i]))))
			return false;
	return part.len < word.len;
}

enum line_likeness { LINE_DIFFERS, LINE_BEGINS, LINE_IS_ALIKE };

static enum line_likeness compare_words(struct slice line, struct slice other)
{
	struct slice word, theirs;

	while (slice_word(&line, &word)) {
		if (!slice_word(&other, &theirs))
			return LINE_DIFFERS;
		if (are_alike(word, theirs))
			continue;
		const bool is_cut = begins_word(word, theirs) ||
		                    (slice_has_digit(word) && slice_has_digit(theirs) &&
		                     !closing_sign(word) && closing_sign(theirs));

		return is_cut && !slice_trim(line).len ? LINE_BEGINS : LINE_DIFFERS;
	}
	return slice_trim(other).len ? LINE_BEGINS : LINE_IS_ALIKE;
}

bool begins_line_above(struct slice line, struct slice above)
{
	bool begins = false;

	for (struct text_lines lines = lines_of(above); lines_next(&lines);) {
		const enum line_likeness likeness = compare_words(line, lines.now);

		if (likeness == LINE_IS_ALIKE)
			return false;
		begins |= likeness == LINE_BEGINS;
	}
	return begins;
}

/* ---- the key of a line ---- */

/* Returns nothing for a line without a key. */
static struct slice key_of(struct slice line)
{
	const struct slice key = slice_before(slice_before(line, ":"), " |");

	return key.len < line.len ? slice_trim(key) : (struct slice){0};
}

bool continues_above(struct slice line, struct slice above)
{
	const struct slice key = key_of(line);
	struct slice previous = {0};
	bool continues = false;

	for (struct text_lines lines = lines_of(above); key.len && lines_next(&lines);) {
		const struct slice other = key_of(lines.now);

		if (slice_equal(previous, key) && !other.len)
			return false;
		continues |= slice_equal(previous, key) && !slice_equal(other, key);
		previous = other;
	}
	return continues;
}

/* ---- the last value of a line ---- */

static bool separates_values(char c)
{
	return c && strchr(" \t\r\n,;|=", c);
}

static struct slice last_value(struct slice line)
{
	size_t at = line.len;

	while (at && !separates_values(line.at[at - 1]))
		at--;
	return at ? slice_from(line, at) : line; /* a missing cell has no text at all */
}

/* Returns whether two lines such as "dataDir=/data" set different keys, whatever their digits. */
static bool set_other_keys(struct slice a, struct slice b)
{
	const struct slice key = slice_before(a, "="), other = slice_before(b, "=");

	if (slice_count(a, '=') != 1 || slice_count(b, '=') != 1 || slice_find(slice_trim(key), " "))
		return false;
	return key.len && other.len && !are_alike(key, other);
}

bool begins_value_above(struct slice line, struct slice above)
{
	const struct slice value = last_value(line);
	struct text_lines lines = lines_of(above);
	bool begins = false;

	if (!value.len || ascii_is_digit(*value.at))
		return false;
	for (bool is_heading = true; lines_next(&lines); is_heading = false) {
		const struct slice other = last_value(slice_trim(lines.now));

		if (slice_equal(value, other))
			return false;
		if (set_other_keys(line, slice_trim(lines.now)))
			continue;
		begins |= (!is_heading || slice_has_digit(lines.now)) && other.len > value.len &&
		          !memcmp(other.at, value.at, value.len);
	}
	return begins;
}

bool has_open_number(struct slice line)
{
	const struct slice value = last_value(line);

	return value.len > 1 && ascii_is_digit(value.at[value.len - 2]) && slice_find(value, ".") &&
	       (closing_sign(value) == '.' || closing_sign(value) == ':');
}

bool ends_with_name(struct slice line, const char *name)
{
	const size_t len = strlen(name);

	if (!len || len > line.len || !slice_is(slice_from(line, line.len - len), name))
		return false;
	return len == line.len || separates_values(line.at[line.len - len - 1]) ||
	       line.at[line.len - len - 1] == '/';
}
