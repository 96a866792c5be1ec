/*
 * mistakes - finds and explains the mistake in a text that libyaml can't parse
 *
 * libyaml reports the first unexpected token, often several lines after the mistake. So this file
 * reads the lines again in a simpler way. Each line has a key, a list item or text in some column,
 * and the first one that can't be in its column is the mistake.
 */
#include "yaml/mistakes.h"

#include <stdarg.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/merge_conflict.h"
#include "base/messages.h"
#include "base/text.h"
#include "yaml/blanks.h"
#include "yaml/errors.h"
#include "yaml/reader.h"
#include "yaml/source.h"

struct diag *yaml_report_merge_conflict(struct load_errors *errors, const struct source *source)
{
	const char *marker = merge_conflict_find(source->text, source->len), *line = NULL;
	struct src_pos pos = {0, 1, CONFLICT_MARKER_LENGTH, source->file};
	size_t at = 0, len;

	if (!marker)
		return NULL;
	while (line != marker && (line = source_next_line(source, &at, &len)))
		pos.line++;
	struct diag *d = load_error(errors, YAML_SYNTAX, pos, MSG_MERGE_CONFLICT,
	                            (int)CONFLICT_MARKER_LENGTH, marker);

	load_error_hint(errors, d, CONFLICT_ADVICE);
	return d;
}

/* ---- explains syntax errors ---- */

enum line_part { PART_TEXT, PART_KEY, PART_ITEM };

struct yaml_line {
	const char *text;
	size_t len;
	uint32_t number;
};

/* Lines with the same kind of content in the same column. */
struct open_block {
	size_t column;          /* starts at 0 */
	enum line_part part;
	struct yaml_line first, last;
	unsigned entries;
	bool first_is_empty;    /* the first entry has no value, although others follow */
};

struct opened {
	char sign;              /* a bracket or a quote */
	bool value;             /* in braces: there was a colon since the last comma */
	struct src_pos pos;
};

struct line_reader {
	struct load_errors *errors;
	const struct source *source;
	const struct yaml_problem *problem;
	struct yaml_line line;
	VEC(struct open_block) blocks;
	VEC(struct opened) opened;
	size_t entry;           /* column of the last key or '-' */
	bool wants_value;       /* the last entry has no value yet */
	bool block_text;        /* the value is a block scalar, after '|' or '>' */
	struct yaml_line text;  /* first line of the block scalar; `number` is 0 before it */
	bool unsupported;       /* found syntax that this reader doesn't support */
	size_t indent_step;     /* usual indentation in spaces; 0 if not determined yet */
	struct diag *found;
};

/* ---- characters ---- */

static bool is_blank_or_end(const struct yaml_line *l, size_t at)
{
	return at >= l->len || yaml_is_blank(l->text[at]);
}

static size_t skip_blanks_in_line(const struct yaml_line *l, size_t at)
{
	return at < l->len ? at + yaml_count_blanks(l->text + at, l->len - at) : at;
}

/* Also skips characters that look like a space. */
static size_t skip_odd_blanks(const struct yaml_line *l, size_t at)
{
	int32_t cp;

	while (at < l->len) {
		size_t bytes = utf8_next(l->text + at, l->len - at, &cp);

		if (!yaml_is_blank(l->text[at]) && !cp_is_odd_blank(cp))
			break;
		at += bytes;
	}
	return at;
}

/* Returns whether only a comment follows. Spaces before `at` must have been skipped. */
static bool is_rest_empty(const struct yaml_line *l, size_t at)
{
	return at >= l->len || (l->text[at] == '#' && (!at || yaml_is_blank(l->text[at - 1])));
}

/* Returns the end of text without quotes: before a comment and trailing spaces. */
static size_t text_end(const struct yaml_line *l, size_t at)
{
	size_t end = at;

	for (; !is_rest_empty(l, at); at++)
		if (!yaml_is_blank(l->text[at]))
			end = at + 1;
	return end;
}

/* Skips "&anchor" and "!tag". */
static size_t skip_tag_and_anchor(const struct yaml_line *l, size_t at)
{
	while (at < l->len && strchr("&!", l->text[at])) {
		while (!is_blank_or_end(l, at))
			at++;
		at = skip_blanks_in_line(l, at);
	}
	return at;
}

/*
 * Returns whether the text in quotes ends at *at. Skips the first character of an escape sequence.
 */
static bool ends_quote(const struct yaml_line *l, char quote, size_t *at)
{
	const char *text = l->text + *at;

	if (*text == '\\' && quote == '"')
		++*at;
	else if (*text == quote && quote == '\'' && *at + 1 < l->len && text[1] == quote)
		++*at;
	else
		return *text == quote;
	return false;
}

/* Returns the position after the closing quote, or 0 if it isn't on this line. */
static size_t quote_end(const struct yaml_line *l, size_t at)
{
	char quote = l->text[at++];

	for (; at < l->len; at++)
		if (ends_quote(l, quote, &at))
			return at + 1;
	return 0;
}

/*
 * Returns the position of the colon after the key at `at`, or the line's length if there is none.
 */
static size_t find_colon(const struct yaml_line *l, size_t at)
{
	if (at < l->len && strchr("\"'", l->text[at])) {
		at = quote_end(l, at);
		at = at ? skip_blanks_in_line(l, at) : l->len;
		return at < l->len && l->text[at] == ':' ? at : l->len;
	}
	if (at < l->len && strchr("[{", l->text[at]))
		return l->len;
	for (; !is_rest_empty(l, at); at++)
		if (l->text[at] == ':' && is_blank_or_end(l, at + 1))
			return at;
	return l->len;
}

/* ---- reporting ---- */

#define TO_END SIZE_MAX /* up to a comment, or the end of the line */

static struct src_pos position_in(const struct line_reader *r, struct yaml_line line, size_t at,
                                  size_t len)
{
	len = len == TO_END ? text_end(&line, at) - at : len;
	return (struct src_pos){line.number, (uint32_t)utf8_count(line.text, at) + 1,
	                        pos_width(utf8_count(line.text + at, len)), r->source->file};
}

/* Reports a syntax error at a position. `hint` can be NULL. */
__attribute__((format(printf, 4, 5)))
static void syntax_at(struct line_reader *r, struct src_pos pos, const char *hint, const char *fmt,
                      ...)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	r->found = load_error(r->errors, YAML_SYNTAX, pos, "%s", sb_text(&text));
	if (hint)
		load_error_hint(r->errors, r->found, "%s", hint);
}

#define report(r, line, at, len, ...) \
	syntax_at((r), position_in((r), (line), (at), (len)), __VA_ARGS__)

struct diag *yaml_report_odd_blank(struct load_errors *errors, struct src_pos pos, int32_t cp)
{
	struct diag *d = load_error(errors, YAML_SYNTAX, pos, MSG_BAD_INDENTATION, (unsigned)cp);

	load_error_hint(errors, d, "indent with ordinary spaces: this character only looks like one");
	return d;
}

/* ---- lines without a colon ---- */

static struct yaml_line next_content(const struct line_reader *r, struct yaml_line line)
{
	do {
		line.number++;
		line.text = source_line(r->source, line.number, &line.len);
	} while (is_rest_empty(&line, skip_blanks_in_line(&line, 0)) &&
	         line.text < r->source->text + r->source->len && *line.text);
	return line;
}

/* Explains a line without a key in a mapping. */
static void report_no_colon(struct line_reader *r, struct yaml_line line, size_t at)
{
	static const struct { const char *sign, *name; } others[] = {
		{"\xef\xbc\x9a", "a full-width colon"}, {"=", "'='"}, {":", "':' without a space"},
	};
	size_t end = text_end(&line, at), word = at;
	const char *text = line.text + at;

	for (size_t i = 0; i < COUNT_OF(others); i++) {
		const char *sign = memmem(text, end - at, others[i].sign, strlen(others[i].sign));
		if (!sign)
			continue;
		size_t name = (size_t)(sign - text), after = name + strlen(others[i].sign);
		while (name && yaml_is_blank(text[name - 1]))
			name--;
		int32_t next = 0;
		if (at + after < line.len)
			utf8_next(text + after, line.len - at - after, &next);
		after = skip_odd_blanks(&line, at + after);
		struct src_pos pos =
			position_in(r, line, (size_t)(sign - line.text), strlen(others[i].sign));
		const char *key = load_shown_name(r->errors, text, name);
		if (cp_is_odd_blank(next))
			syntax_at(r, pos, NULL,
			          "':' and U+%04X after '%s': a key ends with ':' and an ordinary space",
			          (unsigned)next, key);
		else
			syntax_at(r, pos, NULL, "%s after '%s': a key ends with ':' and a space",
			          others[i].name, key);
		load_error_hint(
			r->errors, r->found, "write '%s:%s%s'", key, after < end ? " " : "",
			after < end ? load_shown_name(r->errors, line.text + after, end - after) : "");
		return;
	}
	struct yaml_line next = next_content(r, line);
	if (skip_blanks_in_line(&next, 0) > at)
		word = end; /* more indented lines follow as its value, so all of this line is the key */
	while (word < end && !yaml_is_blank(line.text[word]))
		word++;
	report(r, line, at, word - at, NULL,
	       at ? "missing ':' after '%s'" : "missing ':' after '%s', or '#' before a comment",
	       load_shown_name(r->errors, text, word - at));
}

/* ---- indentation ---- */

/* Explains a line without '-' in a list. */
static void report_no_dash(struct line_reader *r, struct yaml_line line, size_t at)
{
	size_t end = text_end(&line, at);

	report(r, line, at, TO_END, "begin each item of a list with '- '", "missing '-' before '%s'",
	       load_shown_name(r->errors, line.text + at, end - at));
}

static void report_too_deep(struct line_reader *r, size_t at)
{
	const struct open_block *above = &r->blocks.at[r->blocks.len - 1];
	size_t end = text_end(&above->last, above->column);

	if (above->part == PART_TEXT) {
		report_no_colon(r, above->last, above->column);
		return;
	}
	report(r, r->line, at, TO_END, "indent both lines by the same number of spaces",
	       "this line is indented deeper than '%s', which already has a value",
	       load_shown_name(r->errors, above->last.text + above->column, end - above->column));
	load_error_also(r->found, position_in(r, above->last, above->column, 1), "this line");
}

/* Returns the most frequent increase of the indentation between lines. */
static size_t usual_step(struct line_reader *r)
{
	enum { WIDEST = 9 };
	size_t counts[WIDEST] = {0}, at = 0, before = 0, best = 2;
	struct yaml_line l;

	while (!r->indent_step && (l.text = source_next_line(r->source, &at, &l.len))) {
		size_t indent = strspn(l.text, " ");

		if (is_rest_empty(&l, indent < l.len ? indent : l.len))
			continue;
		if (indent > before && indent - before < WIDEST)
			counts[indent - before]++;
		before = indent;
	}
	for (size_t i = 1; i < WIDEST; i++)
		if (counts[i] > counts[best])
			best = i;
	r->indent_step = r->indent_step ? r->indent_step : best;
	return r->indent_step;
}

static void report_indent(struct line_reader *r, struct yaml_line line, size_t column,
                          size_t expected)
{
	report(r, line, column, TO_END, NULL,
	       "this line is indented by %zu %s; %zu would match the lines around it", column,
	       column == 1 ? "space" : "spaces", expected);
}

/* Returns whether a line is "key: value", so that no deeper line can belong to it. */
static bool is_whole_entry(const struct yaml_line *l, size_t at)
{
	size_t value = skip_tag_and_anchor(l, skip_blanks_in_line(l, find_colon(l, at) + 1));

	return l->text[at] != '-' && !is_rest_empty(l, value) && !strchr("|>", l->text[value]);
}

/*
 * Reports a line whose indentation is between those of the lines above: more than `outer` and less
 * than `deeper`. One of the three is wrong. It is the one that isn't a multiple of the usual step,
 * if there is one. Otherwise, it is the one whose correction fits the lines around it.
 */
static void report_between(struct line_reader *r, size_t at, const struct open_block *outer,
                           const struct open_block *deeper)
{
	struct yaml_line next = next_content(r, r->line);
	size_t indent_step = usual_step(r), below = skip_blanks_in_line(&next, 0);
	bool childless = deeper->entries == 1 && r->wants_value;

	if (at % indent_step && outer && below > at && below <= deeper->column &&
	    !is_whole_entry(&r->line, at))
		report_indent(r, r->line, at, outer->column);
	else if (at % indent_step)
		report_indent(r, r->line, at, deeper->column);
	else if (childless && outer && at > outer->column + indent_step)
		report_indent(r, deeper->first, deeper->column, at - indent_step);
	else if (!outer || deeper->column % indent_step || deeper->first_is_empty || childless)
		report_indent(r, deeper->first, deeper->column, at);
	else if (outer->column % indent_step || below == deeper->column)
		report_indent(r, outer->last, outer->column, at);
	else if (deeper->entries == 1)
		report_indent(r, deeper->first, deeper->column, at);
	else if (deeper->column > outer->column + 2 * indent_step)
		report_indent(r, outer->last, outer->column, deeper->column - indent_step);
	else
		report_indent(r, r->line, at, deeper->column);
}

static void report_mixed(struct line_reader *r, size_t at, enum line_part part,
                         const struct open_block *block)
{
	struct src_pos first = position_in(r, block->first, block->column, 1);

	if (part == PART_TEXT || block->part == PART_TEXT) {
		struct yaml_line text = part == PART_TEXT ? r->line : block->first;

		if (part == PART_ITEM || block->part == PART_ITEM)
			report_no_dash(r, text, part == PART_TEXT ? at : block->column);
		else
			report_no_colon(r, text, part == PART_TEXT ? at : block->column);
		return;
	}
	r->found = load_error_at(r->errors, first);
	/* a list instead of a mapping, or the reverse, was already reported as the mistake */
	if (r->found)
		return;
	bool other = part == PART_KEY && block->entries == 1;
	struct yaml_line line = other ? block->first : r->line;
	report(r, line, at, TO_END, "begin each item of a list with '- ', and no key of a mapping",
	       "some of these lines begin with '-', but not all");
	load_error_also(r->found, position_in(r, other ? r->line : block->first, at, 1),
	                "a line that belongs with it");
}

/* Returns whether a line continues the text above it instead of starting a value. */
static bool continues_text(const struct line_reader *r, size_t at, enum line_part part)
{
	return part == PART_TEXT && !strchr("[{", r->line.text[at]);
}

/* Adds a line to the innermost block, which has the same column. */
static void add_to_block(struct line_reader *r, size_t at, enum line_part part,
                         struct open_block *block)
{
	if (block->part != part)
		report_mixed(r, at, part, block);
	else if (part == PART_TEXT && !continues_text(r, at, part))
		report_no_dash(r, r->line, at);
	block->first_is_empty |= block->entries == 1 && r->wants_value;
	block->last = r->line;
	block->entries++;
}

/* Adds the content at a column to the open blocks. Returns false after reporting a mistake. */
static bool add_content(struct line_reader *r, size_t at, enum line_part part)
{
	struct open_block popped = {0};

	while (r->blocks.len && r->blocks.at[r->blocks.len - 1].column > at)
		popped = r->blocks.at[--r->blocks.len];
	struct open_block *top = r->blocks.len ? &r->blocks.at[r->blocks.len - 1] : NULL;
	if (top && top->column == at && top->part == PART_ITEM && part == PART_KEY &&
	    r->blocks.len > 1 && top[-1].column == at)
		/* the list was the value of a key in the same column */
		top = &r->blocks.at[--r->blocks.len - 1];
	bool list_of_key = top && top->column == at && top->part == PART_KEY && part == PART_ITEM &&
	                   r->wants_value;
	if (top && top->column == at && !list_of_key)
		add_to_block(r, at, part, top);
	else if (popped.entries && popped.part == PART_TEXT && part != PART_TEXT)
		report_mixed(r, at, part, &popped);
	else if (popped.entries && popped.part != PART_TEXT)
		report_between(r, at, top, &popped);
	else if (top && !r->wants_value && !continues_text(r, at, part))
		report_too_deep(r, at);
	else if (!top || r->wants_value)
		vec_push(&r->blocks, (struct open_block){at, part, r->line, r->line, 1, false});
	return !r->found;
}

/* ---- brackets and quotes ---- */

static void open_sign(struct line_reader *r, size_t at)
{
	vec_push(&r->opened, (struct opened){r->line.text[at], false, position_in(r, r->line, at, 1)});
}

static char open_now(const struct line_reader *r)
{
	return r->opened.len ? r->opened.at[r->opened.len - 1].sign : '\0';
}

static void report_unclosed(struct line_reader *r)
{
	const struct opened *o = &r->opened.at[r->opened.len - 1];

	if (strchr("\"'", o->sign))
		syntax_at(r, o->pos, o->sign == '"' ? "add a \" at the end of the text"
		                                    : "add a ' at the end of the text",
		          "this quote is not closed");
	else
		syntax_at(r, o->pos, o->sign == '[' ? "add the closing ']'" : "add the closing '}'",
		          "'%c' is not closed", o->sign);
}

/* Checks what follows a value in brackets or quotes: a comma, a closing bracket or nothing. */
static void check_text_after(struct line_reader *r, size_t at)
{
	size_t next = skip_blanks_in_line(&r->line, at);
	char in = open_now(r);

	if (is_rest_empty(&r->line, next) || (in && strchr(",]}:", r->line.text[next])))
		return;
	if (in) {
		report(r, r->line, next, 1, NULL, "missing ',' before this value");
		return;
	}
	report(r, r->line, next, TO_END,
	       strchr("]}", r->line.text[at - 1]) ?
	           "put all values in the same brackets, with commas between them" :
	           "put all of the text in quotes; a quote inside is written twice in '', as \\\" in \"\"",
	       "text after the closing '%c'", r->line.text[at - 1]);
}

static void close_bracket(struct line_reader *r, size_t at)
{
	char in = open_now(r), sign = r->line.text[at];

	if (in == (sign == ']' ? '[' : '{')) {
		r->opened.len--;
		check_text_after(r, at + 1);
		return;
	}
	report(r, r->line, at, 1, NULL, "'%c' closes a '%c'", sign, in);
	load_error_also(r->found, r->opened.at[r->opened.len - 1].pos, "opened here");
}

/* Handles a ':' or ',' in braces. Two colons need a comma between them. */
static void check_pair(struct line_reader *r, size_t at)
{
	struct opened *in = &r->opened.at[r->opened.len - 1];
	const char *text = r->line.text;
	size_t word = at;

	if (in->sign != '{' || (text[at] == ':' && !is_blank_or_end(&r->line, at + 1)))
		return;
	while (word && !strchr(" \t,{", text[word - 1]))
		word--;
	if (text[at] == ':' && in->value && word < at)
		report(r, r->line, word, at - word, NULL, "missing ',' before '%s'",
		       load_shown_name(r->errors, text + word, at - word));
	in->value = text[at] == ':';
}

/* Continues in open brackets or quotes until they or the line end. */
static void read_opened(struct line_reader *r, size_t at)
{
	const struct yaml_line *l = &r->line;

	for (bool fresh = true; at < l->len && r->opened.len && !r->found; at++) {
		char in = open_now(r), c = l->text[at];

		if (strchr("\"'", in)) {
			if (ends_quote(l, in, &at)) {
				r->opened.len--;
				check_text_after(r, at + 1);
			}
			fresh = false;
			continue;
		}
		if (c == '#' && is_rest_empty(l, at))
			return;
		if (strchr("[{", c) || (fresh && strchr("\"'", c)))
			open_sign(r, at);
		else if (strchr("]}", c))
			close_bracket(r, at);
		else if (strchr(",:", c))
			check_pair(r, at);
		fresh = strchr("[{,:", c) || (fresh && yaml_is_blank(c));
	}
}

/* ---- values ---- */

static void read_plain(struct line_reader *r, size_t at, bool after_key)
{
	const struct yaml_line *l = &r->line;
	size_t colon = find_colon(l, at), end = text_end(l, at);

	if (strchr("@`%", l->text[at])) {
		report(r, *l, at, 1, NULL, "a value can't begin with '%c'", l->text[at]);
		load_error_hint(r->errors, r->found, "put quotes around text that begins with '%c'",
		                l->text[at]);
	} else if (after_key && l->text[at] == '-' && is_blank_or_end(l, at + 1)) {
		report(r, *l, at, 1, "begin it on the next line, or write it in brackets: [a, b]",
		       "a list can't begin behind its key");
	} else if (after_key && colon < end) {
		report(r, *l, colon, 1,
		       "put quotes around text with ': ' in it, and braces around a mapping: {a: b}",
		       "a second ':' in this line");
	}
}

/* Reads the value after a key, or text without a key. */
static void read_value(struct line_reader *r, size_t at, bool after_key)
{
	const struct yaml_line *l = &r->line;

	at = skip_tag_and_anchor(l, skip_blanks_in_line(l, at));
	if (is_rest_empty(l, at))
		return;
	r->wants_value = false;
	if (strchr("|>", l->text[at])) {
		r->block_text = true;
		r->text.number = 0;
	} else if (strchr("[{\"'", l->text[at])) {
		open_sign(r, at);
		read_opened(r, at + 1);
	} else {
		read_plain(r, at, after_key);
	}
}

/* ---- lines ---- */

static void read_entry(struct line_reader *r, size_t at)
{
	const struct yaml_line *l = &r->line;

	while (at < l->len && l->text[at] == '-' && is_blank_or_end(l, at + 1)) {
		if (!add_content(r, at, PART_ITEM))
			return;
		r->entry = at;
		r->wants_value = true;
		at = skip_blanks_in_line(l, at + 1);
		if (is_rest_empty(l, at))
			return;
	}
	size_t key = skip_tag_and_anchor(l, at), colon = find_colon(l, key);
	if (is_rest_empty(l, key))
		return;
	if (l->text[key] == '?' && is_blank_or_end(l, key + 1)) {
		r->unsupported = true;
	} else if (colon == l->len) {
		if (add_content(r, at, PART_TEXT))
			read_value(r, key, false);
	} else if (add_content(r, at, PART_KEY)) {
		r->entry = at;
		r->wants_value = true;
		read_value(r, colon + 1, true);
	}
}

/* Detects lines such as "$ cat cluster.yaml" and "[root@k1 ~]# cat cluster.yaml". */
static bool is_prompt(const struct yaml_line *l, size_t at)
{
	const char *text = l->text + at;
	size_t len = l->len - at, word = 0;

	while (word < len && !yaml_is_blank(text[word]))
		word++;
	return (word == 1 && *text == '$') ||
	       (memchr(text, '@', word) && (memmem(text, len, "$ ", 2) || memmem(text, len, "# ", 2)));
}

/*
 * Detects text that was copied from mail, a terminal or Markdown, templates ("{{ .Values.x }}",
 * "{% if x %}"), and the rest of a conflict.
 */
static void check_foreign(struct line_reader *r, size_t at)
{
	const struct yaml_line *l = &r->line;

	if (l->text[at] == '>' && is_blank_or_end(l, at + 1))
		report(r, *l, at, 1, "remove the '> ' before all lines: sed 's/^> //'",
		       "this line is quoted with '>', as in mail");
	else if (is_prompt(l, at))
		report(r, *l, at, l->len - at, "remove this line, and others with a prompt",
		       "this is a command, not a part of the file");
	else if (l->len >= at + 3 && !memcmp(l->text + at, "```", 3))
		report(r, *l, at, 3, "remove this line, and the one that ends the block",
		       "'```' begins a block of code in Markdown");
	else if (!at && merge_conflict_is_marker(l->text, l->len, '=') &&
	         !(r->blocks.len && r->blocks.at[0].part == PART_TEXT)) /* under text it is a heading */
		report(r, *l, 0, l->len, "remove it, and the version of the lines around it that is wrong",
		       "this line is a part of a merge conflict");
	else if (l->text[at] == '{' && at + 1 < l->len && strchr("{%", l->text[at + 1]))
		report(r, *l, at, 2, "check the file that is made of the template",
		       "'%.2s' begins an expression of a template", l->text + at);
}

/* Detects tabs, and characters that only look like spaces. */
static void check_indent(struct line_reader *r, size_t at)
{
	const struct yaml_line *l = &r->line;
	int32_t cp = 0;
	size_t bytes = at < l->len ? utf8_next(l->text + at, l->len - at, &cp) : 0;

	if (cp == '\t' && !is_rest_empty(l, skip_blanks_in_line(l, at))) {
		report(r, *l, at, bytes, "indent with spaces; YAML does not allow tabs for indentation",
		       "a tab in the indentation");
	} else if (cp_is_odd_blank(cp)) {
		r->found = yaml_report_odd_blank(r->errors, position_in(r, *l, at, bytes), cp);
	}
}

static void read_line(struct line_reader *r)
{
	const struct yaml_line *l = &r->line;
	size_t at = strspn(l->text, " ");

	if (r->opened.len) {
		size_t word = skip_blanks_in_line(l, 0);

		/* if a new entry starts, the open brackets or quotes were not closed */
		if (r->blocks.len && word <= r->entry && !is_rest_empty(l, word) &&
		    find_colon(l, word) < l->len)
			report_unclosed(r);
		else
			read_opened(r, 0);
		return;
	}
	if (r->block_text && at < l->len && at > r->entry) {
		/* a line of a block scalar can't be indented less than the first one */
		size_t first = skip_blanks_in_line(&r->text, 0);
		struct yaml_line next;

		if (!r->text.number)
			r->text = r->line;
		else if (at < first && (next = next_content(r, r->line)).len &&
		         skip_blanks_in_line(&next, 0) == at)
			report_indent(r, r->text, first, at);
		else if (at < first)
			report_indent(r, r->line, at, first);
		return;
	}
	if (at >= l->len || is_rest_empty(l, at))
		return;
	if (r->block_text && !r->text.number) {
		report(r, *l, at, TO_END, NULL, "text after '|' or '>' must be indented");
		return;
	}
	r->block_text = false;
	if (!at && (*l->text == '%' || (l->len >= 3 && !memcmp(l->text, "---", 3))))
		return;
	check_indent(r, at);
	if (!r->found)
		check_foreign(r, at);
	if (!r->found)
		read_entry(r, at);
}

static void read_lines(struct line_reader *r)
{
	size_t at = 0;
	uint32_t last = r->problem->pos.line;

	while (!r->found && !r->unsupported && r->line.number < last &&
	       (r->line.text = source_next_line(r->source, &at, &r->line.len))) {
		r->line.number++;
		read_line(r);
	}
	if (!r->found && r->opened.len && at >= r->source->len)
		report_unclosed(r);
}

/* ---- messages of libyaml ---- */

/* Returns whether the parser stopped at a range as other tools write them, as in [web[1-4]]. */
static bool is_at_other_range(const struct line_reader *r)
{
	const uint32_t column = r->problem->pos.col;

	if (r->line.number != r->problem->pos.line || column < 2 || column >= r->line.len)
		return false;
	const char *at = r->line.text + column - 1;
	return (*at == '[' || *at == '{') && ascii_is_digit(at[1]) && !strchr(" \t,:[]{}", at[-1]);
}

/* Explains the message of libyaml if the lines didn't show the mistake. */
static void report_problem(struct line_reader *r)
{
	static const struct { const char *what, *said, *hint; } known[] = {
		{"did not find expected alphabetic or numeric character", "a name is missing after '&' or '*'",
		 "put quotes around text that begins with one of them"},
		{"found unknown escape character", "unknown escape sequence in double quotes",
		 "write \\\\ for a backslash, or use single quotes"},
		{"did not find expected hexdecimal number", "incomplete escape sequence in double quotes",
		 "write \\\\ for a backslash, or use single quotes"},
		{"found invalid Unicode character escape code", "this escape sequence is not a character",
		 "write \\\\ for a backslash, or use single quotes"},
		{"found undefined tag handle", "unknown tag", "put quotes around text that begins with '!'"},
		{"did not find expected comment or line break", "text after '|' or '>'",
		 "begin the text on the next line, or put it in quotes"},
		{"found incompatible YAML document", "this version of YAML is not supported",
		 "remove the line '%YAML'"},
	};

	for (size_t i = 0; i < COUNT_OF(known); i++)
		if (!strcmp(r->problem->what, known[i].what)) {
			syntax_at(r, r->problem->pos, known[i].hint, "%s", known[i].said);
			return;
		}
	if (is_at_other_range(r)) {
		syntax_at(r, r->problem->pos, "for a range, use parentheses and two dots, as in web(1..4)",
		          "a name in a list can't have brackets");
		return;
	}
	/* YAML limits names to 1,024 characters. Behind a longer one, the parser reports the ':'. */
	uint32_t column = r->problem->pos.col;
	if (r->line.number == r->problem->pos.line && column > 1024 && column <= r->line.len &&
	    memchr(r->line.text + column - 1, ':', r->line.len - column + 1)) {
		syntax_at(r, r->problem->pos, NULL, "a name has more than 1,024 characters");
		return;
	}
	syntax_at(r, r->problem->pos,
	          "check the indentation, colons, quotes and brackets of this line and the one before",
	          "this is not valid YAML (%s)", r->problem->what);
	if (r->problem->context && r->problem->context_pos.line != r->problem->pos.line)
		load_error_also(r->found, r->problem->context_pos, r->problem->context);
}

/*
 * Reports a syntax error at its position. It becomes the only error of its file, because the others
 * may be consequences.
 */
static void report_mistake(struct load_errors *errors, const struct source *source,
                           const struct yaml_problem *problem)
{
	struct line_reader r = {.errors = errors, .source = source, .problem = problem,
	                        .found = yaml_report_merge_conflict(errors, source)};

	read_lines(&r);
	if (!r.found)
		report_problem(&r);
	load_error_only(errors, r.found);
	vec_free(&r.blocks);
	vec_free(&r.opened);
}

void yaml_report_too_long(struct load_errors *errors, struct src_pos pos)
{
	struct diag *d = load_error(errors, TOO_LONG, pos, MSG_TOKEN_TOO_LONG, MAX_SCALAR_BYTES);
	load_error_hint(errors, d, "is a quote or a bracket not closed?");
}

void yaml_report_reader_problem(struct load_errors *errors, const struct source *source,
                                const struct yaml_reader *reader, struct src_pos last)
{
	const struct yaml_problem *p = yaml_problem(reader);

	if (p->endless)
		yaml_report_too_long(errors, last.line ? last : p->reached);
	else
		report_mistake(errors, source, p);
}
