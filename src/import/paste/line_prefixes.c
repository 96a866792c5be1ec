/*
 * line_prefixes - removes text that other programs added before each line of an output, such as
 * the container in "kafka-1 | Topic: orders", the time in a log, and the '+' of a review.
 *
 * A prefix is known only by its effect: without it, a line begins one of the known formats, and a
 * neighbor of that line has the same prefix. It is then removed from all lines that have it.
 */
#include "import/paste/line_prefixes_p.h"

#include <string.h>

#include "base/ascii.h"
#include "import/paste/prompts_p.h"
#include "import/recognize_p.h"
#include "import/text/lines_p.h"

#define MAX_PREFIX_LENGTH 160u /* bytes */
#define MAX_PREFIXES 8u
#define MAX_LINES_TRIED 1000u  /* lines to inspect for a prefix; later ones are rarely different */

struct prefix {
	struct slice text; /* in the first line that has it */
	bool timed;        /* has a time, so the digits differ */
	bool any_host;     /* the name of any host, instead of `text` */
};

struct prefixes {
	const struct line_filter *filter;
	struct json_filter json_filter;
	struct slice text;
	struct prefix all[MAX_PREFIXES];
	size_t n;
	bool diff;         /* the text has a part of a diff */
	struct arena arena;
};

/* ---- lines with the same prefix ---- */

static size_t common_length(struct slice a, struct slice b, bool timed)
{
	size_t most = a.len < b.len ? a.len : b.len, n = 0;

	most = most < MAX_PREFIX_LENGTH ? most : MAX_PREFIX_LENGTH;
	while (n < most &&
	       (a.at[n] == b.at[n] || (timed && ascii_is_digit(a.at[n]) && ascii_is_digit(b.at[n]))))
		n++;
	return n;
}

static size_t length_without_spaces(struct slice s)
{
	return slice_strip_end(s, " \t\r").len;
}

/* Returns the length of a host such as "n1: " at the beginning, as pdsh and clush add it, or 0. */
static size_t host_length(struct slice line)
{
	size_t n = 0;

	while (n < line.len && n < MAX_PREFIX_LENGTH &&
	       is_word_with_signs((struct slice){line.at + n, 1}, "-_."))
		n++;
	if (!n || n == line.len || line.at[n] != ':' ||
	    slice_is_like_any((struct slice){line.at, n}, "error|warning|note")) /* messages */
		return 0;
	return length_without_spaces(line) == n + 1 ? line.len : line.at[n + 1] == ' ' ? n + 2 : 0;
}

/* Returns how much of a line is the prefix, or 0. An empty line can lack the spaces at its end. */
static size_t prefix_length(const struct prefix *p, struct slice line)
{
	if (p->any_host)
		return host_length(line);
	size_t common = common_length(p->text, line, p->timed);

	if (common == p->text.len)
		return common;
	return length_without_spaces(line) == length_without_spaces(p->text) &&
	       common >= length_without_spaces(line) ? line.len : 0;
}

/* ---- kinds of prefixes ---- */

/* Returns whether a text has a time such as "10:22", but not only a port as in "db11:2379". */
static bool has_time(struct slice s)
{
	for (size_t i = 0; i + 5 <= s.len; i++) {
		const char *at = s.at + i;
		if (ascii_is_digit(at[0]) && ascii_is_digit(at[1]) && at[2] == ':' &&
		    ascii_is_digit(at[3]) && ascii_is_digit(at[4]) && (!i || strchr(" \t[(T,", at[-1])) &&
		    (i + 5 == s.len || !ascii_is_digit(at[5])))
			return true;
	}
	return false;
}

/* Returns whether the prefix is the sign of a comment. Commented lines of a file don't count. */
static bool is_comment_sign(struct slice prefix)
{
	return slice_is_any(slice_trim(prefix), "#|//|;|--");
}

/*
 * Returns whether a text can only be a prefix: a time, "[kafka-0] ", "kafka-1  | ", "n1: ", or the
 * sign of a list, a comment or a review.
 */
static bool is_certain_prefix(struct slice prefix)
{
	struct slice text = slice_trim(prefix);
	bool spaced = text.at + text.len < prefix.at + prefix.len;

	if (!text.len)
		return false;
	char last = text.at[text.len - 1];
	if (text.len == 1 && strchr("+-*", last))
		return spaced || last != '*';
	if (is_comment_sign(prefix) || (last == '|' && text.len > 1) ||
	    (spaced && host_length(prefix)))
		return true;
	if ((last == ']' && *text.at == '[') || (last == '>' && *text.at == '<'))
		return spaced;
	/* a log can have such a word between the time and the text */
	struct slice word = slice_after_last(text, ' ');
	return spaced && has_time(text) &&
	       (has_time(word) || strchr("]:|-", last) ||
	        slice_is_like_any(word, "trace|debug|info|notice|warn|warning|error|stdout|stderr|f"));
}

/* Returns whether an output begins after a prefix, and can't begin before it. */
static bool begins_after(struct prefixes *p, struct slice prefix, struct slice rest)
{
	struct jr j;

	if (!rest.len || !is_certain_prefix(prefix))
		return false;
	if (formats_of_line(p->filter, rest, true).n)
		return true;
	if (*rest.at != '{' && *rest.at != '[')
		return false;
	jr_init(&j, rest, &p->arena); /* it can be only the beginning of a value */
	return formats_of_json(&p->json_filter, &j).n || j.truncated;
}

/* ---- finding prefixes ---- */

/* Returns the length of a known prefix at the beginning of the line, or 0. */
static size_t known_prefix_length(const struct prefixes *p, struct slice line)
{
	size_t length = 0;

	for (size_t i = 0; i < p->n && !length; i++)
		length = prefix_length(&p->all[i], line);
	return length;
}

/* Returns whether all lines have the prefix, except for prompts and fences. */
static bool is_before_all_lines(const struct prefixes *p, const struct prefix *prefix)
{
	LINES_EACH(lines, p->text) {
		struct slice line = slice_trim(lines.now);
		if (line.len && !prefix_length(prefix, lines.now) && !is_session_line(line))
			return false;
	}
	return true;
}

static void add_prefix(struct prefixes *p, struct slice text, struct slice line)
{
	struct prefix prefix = {.text = text, .timed = has_time(text)};

	if (text.len < line.len && length_without_spaces(text) == text.len && line.at[text.len] == ' ')
		prefix.text.len++; /* the space that separates it from the text */
	if (!is_comment_sign(text) || is_before_all_lines(p, &prefix))
		p->all[p->n++] = prefix;
}

/* Finds names such as "kafka-0 kafka " before all lines. */
static void find_name_prefix(struct prefixes *p, struct slice line, size_t common)
{
	struct slice rest = line, word;

	for (size_t words = 1; slice_word(&rest, &word); words++) {
		size_t n = (size_t)(rest.at - line.at) + 1;
		struct prefix prefix = {.text = {line.at, n}};
		if (n > common || !is_word_with_signs(word, "-_./"))
			return;
		if (words > 1 && formats_of_line(p->filter, slice_trim(rest), true).n &&
		    is_before_all_lines(p, &prefix)) {
			p->all[p->n++] = prefix;
			return;
		}
	}
}

/*
 * Finds the prefix that a line has in common with its neighbor. It ends where an output begins.
 * `certain`: the line could also be an output without a prefix.
 */
static void find_prefix(struct prefixes *p, struct slice line, struct slice neighbor, bool certain)
{
	size_t common = common_length(line, neighbor, false),
	       timed = common_length(line, neighbor, true), indent = 0, found = 0, named = 0;

	while (indent < timed && strchr(" \t", line.at[indent]))
		indent++;
	for (size_t n = indent + 1; n <= timed; n++) {
		struct slice prefix = {line.at, n}, rest = slice_trim(slice_from(line, n));
		char last = line.at[n - 1];
		if (strchr("\"{}<", last) && !(last == '<' && n == indent + 1)) /* no prefix has these */
			break;
		if (!strchr(" \t|]>+-", line.at[n - 1]) || (n > common && !has_time(prefix)))
			continue;
		bool longer = !found || length_without_spaces(prefix) > found;
		if (longer && begins_after(p, prefix, rest))
			found = n;
		if (!certain && !named && rest.len && line_begins_format(p->filter, rest) == BEGINS_OUTPUT)
			named = n;
	}
	found = found > named ? found : named;
	if (found)
		add_prefix(p, (struct slice){line.at, found}, line);
	else if (!certain)
		find_name_prefix(p, line, common);
}

/* Finds the prefix of a line that has all of a JSON text, so that no neighbor has it. */
static void find_json_prefix(struct prefixes *p, struct slice line)
{
	size_t most = line.len < MAX_PREFIX_LENGTH ? line.len : MAX_PREFIX_LENGTH;
	const char *at = memchr(line.at, '{', most);
	struct jr j;

	if (!at)
		return;
	at -= at > line.at && at[-1] == '[';
	if (!is_certain_prefix(slice_between(line.at, at)))
		return;
	jr_init(&j, slice_between(at, line.at + line.len), &p->arena);
	if (formats_of_json(&p->json_filter, &j).n)
		add_prefix(p, slice_between(line.at, at), line);
}

/*
 * Finds the hosts before all lines. They can differ from line to line, as the keys of an output
 * such as "LeaderId: 1" do. Therefore no line may begin an output together with its host.
 */
static bool find_hosts(struct prefixes *p, const slice_list *lines)
{
	const struct prefix hosts = {.any_host = true};
	bool found = false;

	if (!is_before_all_lines(p, &hosts))
		return false;
	VEC_EACH(line, lines) {
		size_t n = host_length(*line);
		struct slice rest = n ? slice_trim(slice_from(*line, n)) : (struct slice){0};

		if (!rest.len)
			continue;
		if (!strchr("{[", *rest.at) && line_begins_format(p->filter, *line) == BEGINS_OUTPUT &&
		    line_begins_format(p->filter, rest) != BEGINS_OUTPUT)
			return false;
		found = found || begins_after(p, (struct slice){line->at, n}, rest);
	}
	if (found)
		p->all[p->n++] = hosts;
	return found;
}

static void find_prefixes(struct prefixes *p)
{
	struct text_lines all = lines_of(p->text);
	CLEANUP(vec_release) slice_list lines = {0}; /* those with text, between two empty ones */

	vec_push(&lines, (struct slice){0});
	while (lines.len <= MAX_LINES_TRIED && lines_next(&all)) {
		p->diff |= slice_begins(all.now, "@@ -") && slice_find(all.now, " @@");
		if (slice_trim(all.now).len)
			vec_push(&lines, all.now);
	}
	vec_push(&lines, (struct slice){0});
	if (find_hosts(p, &lines))
		return;
	for (size_t i = 1; i + 1 < lines.len && p->n < MAX_PREFIXES; i++) {
		struct slice line = lines.at[i], before = lines.at[i - 1], after = lines.at[i + 1];
		enum beginning begins = line_begins_format(p->filter, slice_trim(line));
		size_t known = p->n;
		if (begins == BEGINS_OUTPUT || known_prefix_length(p, line))
			continue;
		if (!before.len && !after.len) /* a single line, often of JSON */
			find_prefix(p, line, line, true);
		find_prefix(p, line, after, begins);
		if (p->n == known)
			find_prefix(p, line, before, begins);
		if (p->n == known)
			find_json_prefix(p, line);
	}
}

/* ---- removing them ---- */

/* Appends a part of the clean text to a copy. `shift` is the next shift, and is updated. */
static void append_part(struct cleaned *to, const struct cleaned *from, struct slice part,
                        size_t *shift)
{
	size_t at = (size_t)(part.at - from->text), end = at + part.len;

	if (!part.len)
		return;
	vec_push(&to->shifts, (struct clean_shift){to->len, clean_origin(from, at)});
	for (; *shift < from->shifts.len && from->shifts.at[*shift].clean < end; ++*shift)
		if (from->shifts.at[*shift].clean > at)
			vec_push(&to->shifts, (struct clean_shift){
				to->len + from->shifts.at[*shift].clean - at, from->shifts.at[*shift].given,
			});
	memcpy(to->own + to->len, part.at, part.len);
	to->len += part.len;
}

/* Returns how much of a line to remove. In a diff, only the new version of the text is kept. */
static size_t removed_length(const struct prefixes *p, struct slice line, bool *in_diff)
{
	bool begins = slice_begins(line, "@@ -");

	*in_diff = begins || (*in_diff && line.len && strchr("+- \\", *line.at));
	if (begins || !*in_diff)
		return begins ? 0 : known_prefix_length(p, line);
	return *line.at == '-' || *line.at == '\\' ? line.len : 1;
}

void remove_prefixes(struct cleaned *c, const struct line_filter *filter)
{
	struct prefixes p = {.filter = filter, .text = {c->text, c->len}};

	json_filter_init(&p.json_filter);
	struct cleaned rest = {.given = c->given, .given_len = c->given_len};
	const char *kept = c->text; /* what is kept from here on is not copied yet */
	bool in_diff = false;
	size_t shift = 0;

	find_prefixes(&p);
	arena_release(&p.arena);
	if (!p.n && !p.diff)
		return;
	rest.text = rest.own = xcalloc_large(c->len + 1, 1);
	LINES_EACH(lines, p.text) {
		size_t removed = removed_length(&p, lines.now, &in_diff);
		if (!removed)
			continue;
		append_part(&rest, c, slice_between(kept, lines.now.at), &shift);
		kept = lines.now.at + removed;
	}
	append_part(&rest, c, slice_between(kept, c->text + c->len), &shift);
	clean_release(c);
	*c = rest;
}
