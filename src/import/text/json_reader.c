/* json_reader - reads JSON as a stream, or by a table of paths */
#include "import/text/json_reader_p.h"

#include <inttypes.h>
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "import/reader_p.h"
#include "import/text/slice_p.h"

/* ---- what MongoDB's shells print instead of JSON ---- */

static bool is_shell_quote(char c)
{
	return c == '\'' || c == '"' || c == '`';
}

static const char *skip_spaces(const char *at, const char *end)
{
	while (at < end && (*at == ' ' || *at == '\n' || *at == '\t' || *at == '\r'))
		at++;
	return at;
}

/* Returns the end of the quoted text at `at`, or NULL if the quote isn't closed. */
static const char *skip_quoted(const char *at, const char *end)
{
	for (const char *p = at + 1; p < end; p++) {
		if (*p == '\\')
			p++;
		else if (*p == *at)
			return p + 1;
	}
	return NULL;
}

static bool is_identifier_character(char c)
{
	return ascii_is_alnum(c) || c == '_' || c == '$';
}

static const char *skip_identifier(const char *at, const char *end)
{
	while (at < end && is_identifier_character(*at))
		at++;
	return at;
}

/* Returns whether the shell omitted values here: "[Object]" or "... 2 more items". */
static bool shell_omitted_values(const char *at, const char *end)
{
	if (*at != '[')
		return *at == '.';
	const char *to = skip_identifier(at + 1, end);
	return to < end && at[1] >= 'A' && at[1] <= 'Z' && (*to == ']' || *to == ':' || *to == ' ');
}

/* Each of these returns the end of what it read, or NULL if it isn't there. */
static const char *shell_key(const char *at, const char *end, struct slice *ret)
{
	const char *to = at < end && is_shell_quote(*at) ? skip_quoted(at, end) :
	                                                   skip_identifier(at, end);

	if (!to || to == at)
		return NULL;
	*ret = is_shell_quote(*at) ? slice_between(at + 1, to - 1) : slice_between(at, to);
	return to;
}

/* Skips "+ 'more text'". The shells split long strings in this way. */
static const char *shell_more_text(const char *at, const char *end)
{
	for (;;) {
		const char *plus = skip_spaces(at, end), *next;
		if (plus == end || *plus != '+')
			return at;
		next = skip_spaces(plus + 1, end);
		next = next < end && is_shell_quote(*next) ? skip_quoted(next, end) : NULL;
		if (!next)
			return at;
		at = next;
	}
}

/*
 * Returns the end of the arguments whose opening parenthesis is at `at`, or NULL if there is none.
 */
static const char *skip_arguments(const char *at, const char *end)
{
	int depth = 0;

	while (at && at < end) {
		if (is_shell_quote(*at)) {
			at = skip_quoted(at, end);
			continue;
		}
		depth += (*at == '(') - (*at == ')');
		at++;
		if (!depth)
			return at;
	}
	return NULL;
}

/* Reads the first argument if it is text or a number, such as 2 in Long('2'). */
static enum jr_event first_argument(const char *at, const char *end, struct slice *ret)
{
	const char *to;

	at = skip_spaces(at, end);
	if (is_shell_quote(*at)) {
		to = skip_quoted(at, end);
		*ret = to ? slice_between(at + 1, to - 1) : (struct slice){0};
		return to ? JR_STRING : JR_NULL;
	}
	for (to = at; to < end && (ascii_is_digit(*to) || *to == '-' || *to == '.'); to++)
		continue;
	*ret = slice_between(at, to);
	return to > at ? JR_NUMBER : JR_NULL;
}

static const char *shell_value(const char *at, const char *end, enum jr_event *ret_event,
                               struct slice *ret)
{
	static const char *const nothing[] = {"undefined", "NaN", "Infinity", NULL};
	const char *name = at, *to;

	*ret = (struct slice){0};
	*ret_event = JR_STRING;
	if (at < end && is_shell_quote(*at))
		return shell_key(at, end, ret);
	to = skip_identifier(name, end);
	if (slice_is(slice_between(name, to), "new")) {
		name = skip_spaces(to, end);
		to = skip_identifier(name, end);
	}
	*ret_event = JR_NULL;
	for (const char *const *word = nothing; *word; word++)
		if (slice_is(slice_between(name, to), *word))
			return to;
	while (to > name && to < end && *to == '.')
		to = skip_identifier(to + 1, end);
	const char *open = skip_spaces(to, end), *closed;
	if (to == name || open == end || *open != '(')
		return NULL;
	closed = skip_arguments(open, end);
	if (closed)
		*ret_event = first_argument(open + 1, closed, ret);
	return closed;
}

/* ---- errors ---- */

static enum jr_event fail_at(struct jr *j, const char *at, size_t len, const char *sentence)
{
	if (!j->fault) {
		j->fault = sentence;
		j->token = (struct slice){at, len};
	}
	j->value = (struct slice){0};
	return j->event = JR_END;
}

void jr_fail(struct jr *j, struct slice where, const char *sentence)
{
	fail_at(j, where.at, where.len, sentence);
}

static enum jr_event fail_truncated(struct jr *j)
{
	j->truncated = j->truncated || !j->fault;
	return fail_at(j, j->end, 0, "the text ends before its JSON does");
}

/* Reports a word that JSON doesn't have, such as a call in a shell or a key without quotes. */
static enum jr_event fail_word(struct jr *j, const char *at)
{
	const char *to = skip_identifier(at, j->end), *after = to;
	size_t len = (size_t)(to - at);
	char *word = arena_strndup(j->arena, at, len < 40 ? len : 40);

	while (after < j->end && *after == ' ')
		after++;
	if (after < j->end && *after == '(')
		return fail_at(j, at, len,
		               arena_printf(j->arena, "'%s(…)' is what a shell prints, and no JSON", word));
	if (after < j->end && *after == ':')
		return fail_at(j, at, len, arena_printf(j->arena,
		                            "the key '%s' stands without quotes, which is no JSON", word));
	return fail_at(j, at, len, arena_printf(j->arena, "'%s' is no value of JSON", word));
}

/* Reports that something other than `expected` was found. */
static enum jr_event fail_unexpected(struct jr *j, const char *expected)
{
	const char *at = j->at;

	if (at == j->end)
		return fail_truncated(j);
	if (is_identifier_character(*at) && !ascii_is_digit(*at))
		return fail_word(j, at);
	if (*at == '/' || *at == '#')
		return fail_at(j, at, 1, "a comment, which JSON does not have");
	if (*at == '\'')
		return fail_at(j, at, 1, "text in single quotes, which is no JSON");
	int32_t cp;
	size_t len = utf8_next(at, (size_t)(j->end - at), &cp);
	CLEANUP(sb_release) struct strbuf seen = {0};
	sb_add_quoted(&seen, at, len);
	return fail_at(j, at, len, arena_printf(j->arena, "%s is expected here, not %s", expected,
	                                        sb_text(&seen)));
}

/* ---- strings ---- */

/* Returns the value of "\u" and four digits, or -1. */
static int32_t read_utf16_unit(const struct jr *j, const char *at)
{
	uint64_t unit;

	return j->end - at >= 6 && at[0] == '\\' && at[1] == 'u' &&
	       slice_hex((struct slice){at + 2, 4}, &unit) ? (int32_t)unit : -1;
}

/* Decodes the escape at `at`. Returns its length, or 0 after an error. */
static size_t decode_escape(struct jr *j, const char *at, struct strbuf *ret)
{
	static const char letters[] = "\"\\/bfnrt", meanings[] = "\"\\/\b\f\n\r\t";
	const char *letter = at + 1 < j->end && at[1] ? strchr(letters, at[1]) : NULL;
	char utf8[4];

	if (letter) {
		sb_addc(ret, meanings[letter - letters]);
		return 2;
	}
	int32_t unit = read_utf16_unit(j, at), low;
	size_t len = 6;
	if (unit < 0) {
		if (j->end - at < 6 && !memchr(at, '"', (size_t)(j->end - at)))
			fail_truncated(j);
		else
			fail_at(j, at, 2, "no such escape in JSON's text");
		return 0;
	}
	if (unit >= 0xd800 && unit < 0xe000) {
		low = unit < 0xdc00 ? read_utf16_unit(j, at + 6) : -1;
		if (low < 0xdc00 || low >= 0xe000) {
			fail_at(j, at, 6, "half of a surrogate pair, which is no character");
			return 0;
		}
		unit = 0x10000 + ((unit - 0xd800) << 10) + (low - 0xdc00);
		len = 12;
	}
	sb_addn(ret, utf8, utf8_put(unit, utf8));
	return len;
}

/* Skips characters that are not special. Returns false after an error. */
static bool skip_plain(struct jr *j, const char **at)
{
	const char *p = *at;

	while (p < j->end && *p != '"' && *p != '\\') {
		if ((unsigned char)*p >= ' ' && (unsigned char)*p < 0x80) {
			p++;
			continue;
		}
		if ((unsigned char)*p < 0x20) {
			fail_at(j, p, 1,
			        "a control character or a line's end inside text: JSON writes it \\n, \\t or \\u00..");
			return false;
		}
		int32_t cp;
		size_t len = utf8_next(p, (size_t)(j->end - p), &cp);
		if (cp < 0) {
			fail_at(j, p, 1, "a byte that is no UTF-8");
			return false;
		}
		p += len;
	}
	*at = p;
	return true;
}

/* Reads the string whose opening quote is next. Only strings with escapes are copied. */
static bool read_string(struct jr *j, struct slice *ret)
{
	const char *begin = j->at + 1, *p = begin;
	CLEANUP(sb_release) struct strbuf decoded = {0};
	bool ok = skip_plain(j, &p), escaped = false;

	for (const char *plain = begin; ok && p < j->end && *p == '\\'; escaped = true) {
		sb_addn(&decoded, plain, (size_t)(p - plain));
		size_t len = decode_escape(j, p, &decoded);
		plain = p += len;
		ok = len && skip_plain(j, &p);
		if (ok && (p == j->end || *p != '\\'))
			sb_addn(&decoded, plain, (size_t)(p - plain));
	}
	if (ok && p == j->end)
		fail_truncated(j);
	if (!ok || p == j->end)
		return false;
	*ret = slice_between(begin, p);
	if (escaped)
		*ret = (struct slice){arena_strndup(j->arena, sb_text(&decoded), decoded.len), decoded.len};
	j->at = p + 1;
	return true;
}

/* ---- numbers ---- */

static const char *skip_digits(const struct jr *j, const char *p)
{
	while (p < j->end && *p >= '0' && *p <= '9')
		p++;
	return p;
}

/* Returns the end of the number at `p`, or NULL if there is no valid one. */
static const char *number_end(const struct jr *j, const char *p)
{
	const char *begin = p += p < j->end && *p == '-';

	p = skip_digits(j, p);
	if (p == begin || (*begin == '0' && p > begin + 1))
		return NULL;
	if (p < j->end && *p == '.') {
		begin = p + 1;
		p = skip_digits(j, begin);
		if (p == begin)
			return NULL;
	}
	if (p < j->end && (*p == 'e' || *p == 'E')) {
		p++;
		p += p < j->end && (*p == '+' || *p == '-');
		begin = p;
		p = skip_digits(j, p);
		if (p == begin)
			return NULL;
	}
	return p;
}

static enum jr_event read_number(struct jr *j)
{
	const char *end = number_end(j, j->at), *p = j->at;

	if (end && (end == j->end || !(is_identifier_character(*end) || *end == '.'))) {
		j->value = slice_between(j->at, end);
		j->at = end;
		return j->event = JR_NUMBER;
	}
	while (p < j->end && (is_identifier_character(*p) || (*p && strchr("+-.0123456789", *p))))
		p++;
	if (p == j->end)
		return fail_truncated(j);
	return fail_at(j, j->at, (size_t)(p - j->at), "not a number as JSON writes them");
}

/* ---- values ---- */

static enum jr_event read_word(struct jr *j)
{
	static const struct { const char *word; enum jr_event event; } words[] = {
		{"true", JR_TRUE}, {"false", JR_FALSE}, {"null", JR_NULL},
	};
	struct slice s = slice_between(j->at, skip_identifier(j->at, j->end));

	for (size_t i = 0; i < COUNT_OF(words); i++) {
		if (!slice_is(s, words[i].word))
			continue;
		j->value = s;
		j->at += s.len;
		return j->event = words[i].event;
	}
	if (j->shell) {
		enum jr_event event;
		const char *to = shell_value(j->at, j->end, &event, &j->value);
		if (!to && (*j->at == '\'' || *j->at == '`'))
			return fail_at(j, j->at, 1, "this quote is not closed");
		if (!to)
			return fail_unexpected(j, "a value");
		j->at = to;
		return j->event = event;
	}
	if (s.len && s.at + s.len == j->end)
		return fail_truncated(j);
	return fail_unexpected(j, "a value");
}

static enum jr_event open_container(struct jr *j, enum jr_event event)
{
	if (j->depth == JR_DEPTH)
		return fail_at(j, j->at, 1, "JSON nested deeper than 100 levels");
	j->at++;
	j->depth++;
	j->levels[j->depth].array = event == JR_ARRAY;
	j->levels[j->depth].filled = false;
	return j->event = event;
}

static enum jr_event read_value(struct jr *j)
{
	const char *begin = j->at;
	enum jr_event event;

	if (j->at == j->end)
		return fail_truncated(j);
	if (j->shell && shell_omitted_values(j->at, j->end))
		return fail_at(j, j->at, 1, "the shell left out values here");
	switch (*j->at) {
	case '{': event = open_container(j, JR_OBJECT); break;
	case '[': event = open_container(j, JR_ARRAY); break;
	case '"': event = read_string(j, &j->value) ? (j->event = JR_STRING) : JR_END; break;
	default: event = ascii_is_digit(*j->at) || *j->at == '-' ? read_number(j) : read_word(j);
	}
	if (!j->fault)
		j->token = slice_between(begin, j->at);
	if (j->shell && event == JR_STRING)
		j->at = shell_more_text(j->at, j->end);
	return event;
}

static bool read_key(struct jr *j)
{
	bool quoted = j->at < j->end && *j->at == '"';
	const char *to = j->shell && !quoted ? shell_key(j->at, j->end, &j->key) : NULL;

	if (quoted ? !read_string(j, &j->key) : !to) {
		if (!quoted)
			fail_unexpected(j, "a key in quotes");
		return false;
	}
	j->at = to ? to : j->at;
	j->at = skip_spaces(j->at, j->end);
	if (j->at == j->end || *j->at != ':') {
		fail_unexpected(j, "':'");
		return false;
	}
	j->at++;
	j->at = skip_spaces(j->at, j->end);
	return true;
}

/* Reads the next value in a container, with its comma and key, or the end of the container. */
static enum jr_event read_in_container(struct jr *j)
{
	bool array = j->levels[j->depth].array, filled = j->levels[j->depth].filled;
	char closer = array ? ']' : '}';

	if (j->at < j->end && *j->at == closer) {
		j->token = (struct slice){j->at, 1};
		j->at++;
		j->depth--;
		j->key = j->depth ? j->levels[j->depth].key : (struct slice){0};
		return j->event = JR_CLOSE;
	}
	if (filled) {
		const char *comma = j->at;
		if (j->at == j->end || *j->at != ',')
			return fail_unexpected(j, array ? "',' or ']'" : "',' or '}'");
		j->at++;
		j->at = skip_spaces(j->at, j->end);
		if (j->at < j->end && *j->at == closer)
			return fail_at(j, comma, 1, "a comma after the last value, which JSON does not have");
	}
	j->levels[j->depth].index = filled ? j->levels[j->depth].index + 1 : 0;
	j->levels[j->depth].filled = true;
	j->key = (struct slice){0};
	if (!array && !read_key(j))
		return JR_END;
	j->levels[j->depth].key = j->key;
	return read_value(j);
}

enum jr_event jr_next(struct jr *j)
{
	if (!j->depth && j->event != JR_END)
		j->done = true;
	j->value = (struct slice){0};
	if (j->fault || j->done)
		return j->event = JR_END;
	j->at = skip_spaces(j->at, j->end);
	return j->depth ? read_in_container(j) : read_value(j);
}

/* ---- walking ---- */

bool jr_more(struct jr *j, unsigned in)
{
	if (!in || j->depth < in)
		return false;
	while (j->depth > in)
		if (jr_next(j) == JR_END)
			return false;
	enum jr_event event = jr_next(j);
	return event != JR_END && event != JR_CLOSE;
}

/* Returns the text of a scalar without spaces around it. "3.0" becomes "3". */
static struct slice scalar_text(const struct jr *j)
{
	struct slice text = slice_trim(j->value);
	const char *point = j->event == JR_NUMBER ? slice_find(text, ".") : NULL;
	const char *end = text.at + text.len, *zero = point;

	while (zero && ++zero < end && *zero == '0')
		continue;
	return point && zero == end ? slice_between(text.at, point) : text;
}

struct slice jr_text(struct jr *j)
{
	struct slice text = {0};

	if (j->event >= JR_STRING && j->event != JR_NULL)
		return scalar_text(j);
	for (unsigned in = jr_enter(j, JR_OBJECT); jr_more(j, in);)
		if (slice_begins(j->key, "$") && (j->event == JR_STRING || j->event == JR_NUMBER))
			text = scalar_text(j);
	return text;
}

static void read_field(struct jr *j, const struct jr_field *field, void *target)
{
	struct slice where = j->token, key = j->key, text;
	uint64_t number;

	if (field->call) {
		field->call(j, target);
		return;
	}
	if (field->place) {
		*field->place = where;
		return;
	}
	text = jr_text(j);
	if (field->texts)
		vec_push(field->texts, text);
	if (!text.at)
		return;
	if (field->text)
		*field->text = text;
	if (field->flag)
		*field->flag = slice_is(text, "true") || slice_is(text, "1");
	if (!field->number && !field->numbers)
		return;
	if (!key.len) /* an item of a list */
		key = slice_of(field->path);
	if (!slice_uint(text, &number))
		jr_fail(j, where, arena_printf(j->arena, "'%.*s' must be a whole number", SLICE_ARGS(key)));
	else if (field->numbers)
		vec_push(field->numbers, number);
	else
		*field->number = number;
}

static bool ends_step(char c)
{
	return !c || c == '.' || c == '[';
}

/* Returns the end of the step at `path` if the current value is there, otherwise NULL. */
static const char *match_step(const struct jr *j, const char *path)
{
	size_t n = 0;

	if (!j->key.at)
		return *path == '[' ? path + 2 : NULL;
	if (*path == '*')
		return path + 1;
	while (n < j->key.len && path[n] == j->key.at[n] && path[n])
		n++;
	return n && n == j->key.len && ends_step(path[n]) ? path + n : NULL;
}

/*
 * Returns the end of a field's step for the current value, or NULL if it is for others. The first
 * `len` characters of `prefix` are the path of the container.
 */
static const char *find_step(const struct jr *j, const char *path, const char *prefix, size_t len)
{
	if (!path || (len && (strncmp(path, prefix, len) != 0 || !ends_step(path[len]))))
		return NULL;
	return match_step(j, path + len + (len && path[len] == '.'));
}

static void read_fields(struct jr *j, const struct jr_field *fields, const char *prefix, size_t len,
                        void *target)
{
	const struct jr_field *next = fields;

	for (unsigned in = j->event == JR_OBJECT || j->event == JR_ARRAY ? j->depth : 0;
	     jr_more(j, in);) {
		const struct jr_field *field = next;
		const char *end = find_step(j, field->path, prefix, len);
		bool element = !j->key.at;
		for (size_t i = 0; !end && fields[i].path; i++) { /* not in the table's order */
			field = &fields[i];
			end = find_step(j, field->path, prefix, len);
		}
		if (!end)
			continue;
		if (*end)
			read_fields(j, fields, field->path, (size_t)(end - field->path), target);
		else
			read_field(j, field, target);
		next = element ? field : field + 1;
	}
}

void jr_fields(struct jr *j, const struct jr_field *fields, void *target)
{
	if (*fields->path)
		read_fields(j, fields, "", 0, target);
	else
		read_field(j, fields, target);
}

struct slice json_text_at(struct reader *r, const char *object, const char *key)
{
	struct slice found = {0};
	struct jr j;

	jr_init(&j, slice_between(object, r->text.at + r->text.len), &r->inv->arena);
	jr_next(&j);
	for (unsigned in = jr_enter(&j, JR_OBJECT); jr_more(&j, in) && !found.len;)
		if (jr_key_is(&j, key))
			found = jr_text(&j);
	return found;
}

void jr_add_path(const struct jr *j, struct strbuf *sb)
{
	for (unsigned i = 1; i <= j->depth; i++) {
		if (!j->levels[i].filled)
			break;
		if (j->levels[i].array) {
			sb_addf(sb, "[%" PRIu64 "]", j->levels[i].index);
			continue;
		}
		sb_add(sb, sb->len ? "." : "");
		sb_add_clean(sb, j->levels[i].key.at, j->levels[i].key.len);
	}
}
