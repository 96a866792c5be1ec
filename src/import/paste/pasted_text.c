/* pasted_text - finds the outputs of several commands in a text that was pasted or logged */
#include "import/paste/pasted_text_p.h"

#include <string.h>

#include "base/ascii.h"
#include "import/paste/prompts_p.h"
#include "import/reader_p.h"
#include "import/recognize_p.h"

/* ---- JSON ---- */

/*
 * Returns whether a line can begin a JSON value. Excludes prompts such as "[root@host ~]# " and
 * "[10:22:33] ana@host:~$ ".
 */
static bool begins_json(struct slice line)
{
	const char *after = line.at + 1, *end = line.at + line.len, *digits = after;

	if (!line.len || (*line.at != '{' && *line.at != '['))
		return false;
	while (digits < end && ascii_is_digit(*digits))
		digits++;
	if (digits > after && digits < end && strchr(":-/", *digits))
		return false;
	while (after < end && *after == ' ')
		after++;
	return after == end || *line.at == '{' || strchr("{[]\"-0123456789", *after);
}

/*
 * Reads JSON until its formats are known, or to its end if it has none. `shell` also accepts the
 * output of MongoDB's shells.
 */
static struct output parse_json(const struct outputs *all, const char *begin, bool shell)
{
	const struct cleaned *c = all->clean;
	struct jr j;

	jr_init(&j, slice_between(begin, c->text + c->len), all->arena);
	j.shell = shell;
	struct format_set formats = formats_of_json(&all->json_filter, &j);
	while (!formats.n && jr_next(&j) != JR_END)
		continue;
	return (struct output){
		.formats = formats, .json = true, .from = (size_t)(begin - c->text),
		.to = formats.n ? c->len : (size_t)(j.at - c->text),
		.fault = formats.n ? NULL : j.fault, .where = j.token, .truncated = j.truncated,
		.shell = shell,
	};
}

static struct output json_output(const struct outputs *all, const char *begin)
{
	struct output json = parse_json(all, begin, false);

	if (!json.fault)
		return json;
	struct output shell = parse_json(all, begin, true);
	json.shell = !shell.fault || shell.where.at > json.where.at;
	return shell.formats.n || (shell.fault && json.shell) ? shell : json;
}

/* ---- text ---- */

/*
 * Returns whether a line can belong to the output, and updates the formats that fit. `is_heading`:
 * the line has the headings of this output.
 */
static bool add_line_formats(const struct outputs *all, struct output *out, struct slice line,
                             bool is_heading)
{
	/* headings have no digits; without them, rows can look like headings */
	bool general = !out->formats.n || !(is_heading || slice_has_digit(line));
	struct format_set formats = formats_of_line(&all->filter, line, general);

	if (!formats.n)
		return true;
	struct format_set both = common_formats(&out->formats, &formats);
	if (out->formats.n &&
	    (!both.n || both.all[0].shape->general)) /* the headings of another table */
		return false;
	out->formats = out->formats.n ? both : formats;
	return true;
}

/* ---- text and JSON ---- */

struct scan {
	struct outputs *all;
	struct output out;      /* the output found so far */
	struct text_lines lines;
	struct slice line;      /* the current line, trimmed */
	struct slice first;     /* the line with the first mark of the output */
	const char *json_end;   /* end of the last JSON that was tried */
	bool measured;          /* the indentation is known */
	/* the previous line, if it is the upper or lower edge of a table; or NULL */
	const char *frame;
	bool framed;            /* that line is a mark of this output */
	/* the first of the messages above this line, perhaps with a frame after them; or NULL */
	const char *messages;
};

static bool is_yaml(const struct scan *s)
{
	return s->out.formats.n && s->out.formats.all[0].shape->form == FORM_YAML;
}

static uint32_t line_indent(const struct scan *s)
{
	return (uint32_t)(s->line.at - s->lines.now.at);
}

/* Returns whether a line such as "[ 10s ] clients: 2" has stopped being JSON before any name. */
static bool is_text_in_brackets(struct slice line, const struct output *json)
{
	return json->fault && !json->truncated && *line.at == '[' && json->where.at >= line.at &&
	       json->where.at < line.at + line.len &&
	       !slice_find(slice_between(line.at, json->where.at), "\"") &&
	       !slice_find(slice_between(line.at, json->where.at), "{");
}

/* Returns whether JSON begins in this line. Broken JSON can be a part of a text output. */
static bool find_json(struct scan *s, struct output *ret)
{
	if (s->line.at < s->json_end || !begins_json(s->line) || is_tool_message(s->line))
		return false;
	const struct output json = json_output(s->all, s->line.at);

	if (is_text_in_brackets(s->line, &json))
		return false;
	*ret = json;
	s->json_end = s->all->clean->text + ret->to;
	return !s->out.formats.n || ret->formats.n || !ret->fault;
}

/*
 * Returns whether the headings are repeated, so that another output of the same kind begins.
 * Clients that print page by page repeat headings, too, but without a frame.
 */
static bool repeats_first_heading(const struct scan *s)
{
	const struct export_shape *shape = s->out.formats.n ? s->out.formats.all[0].shape : NULL;

	if (shape && shape->single_words && !shape->general) /* a word of a reply, not a heading */
		return false;
	return slice_equal(s->line, s->first) && !slice_has_digit(s->line) &&
	       (*s->line.at == '|' || !slice_find(s->line, "|"));
}

/* If no output has begun, it can only begin after this line. */
static void skip_lines_above(struct scan *s)
{
	if (!s->out.formats.n)
		s->out.from = (size_t)(s->lines.at - s->all->clean->text);
}

/* Updates what the next lines depend on. `mark`: the line is a mark of the output. */
static void update_scan(struct scan *s, bool first, bool mark)
{
	const char *begin = s->lines.now.at;

	if (first && is_yaml(s))
		s->out.from = (size_t)(begin - s->all->clean->text);
	if (first)
		s->first = s->line;
	/* the smallest indentation between the first mark of the output and the next empty line */
	if (s->out.formats.n && (first || (!s->measured && line_indent(s) < s->out.indent)))
		s->out.indent = line_indent(s);
	s->frame = *s->line.at == '+' ? begin : NULL;
	s->framed = s->frame && mark;
	if (is_tool_message(s->line))
		s->messages = s->messages ? s->messages : begin;
	else if (!s->frame)
		s->messages = NULL;
}

/* Returns whether the output ends before this line. If that is because of JSON, sets `json`. */
static bool ends_output(struct scan *s, struct output *json)
{
	bool found = s->out.formats.n;

	if (!s->line.len) {
		s->measured = found;
		s->frame = s->messages = NULL;
		skip_lines_above(s);
		return false;
	}
	if (is_yaml(s) && line_indent(s) > s->out.indent)
		return false;
	bool first_record = slice_begins(s->line, "-[ RECORD 1 ]") ||
	                    (slice_begins(s->line, "***") && slice_find(s->line, " 1. row "));
	if ((found && !is_yaml(s) && (repeats_first_heading(s) || first_record)) || find_json(s, json))
		return true;
	const struct export_shape *shape = s->out.formats.n == 1 ? s->out.formats.all->shape : NULL;
	bool own = shape && !shape->general && line_has_format(&s->all->filter, s->line, shape);
	if (!own && is_session_line(s->line)) {
		skip_lines_above(s);
		return found;
	}
	/* a line without indentation can't be YAML if it is, for example, a sentence */
	if (!own && is_yaml(s) && !strchr("-#.{}[]", *s->line.at) && !slice_find(s->line, ":"))
		return true;
	if (!own && !add_line_formats(s->all, &s->out, s->line, s->framed))
		return true;
	update_scan(s, !found && s->out.formats.n, own || (!found && s->out.formats.n));
	return false;
}

void outputs_init(struct outputs *all, const struct cleaned *clean, struct arena *arena)
{
	*all = (struct outputs){.clean = clean, .arena = arena};
	line_filter_init(&all->filter);
	json_filter_init(&all->json_filter);
}

bool outputs_next(struct outputs *all, struct output *ret)
{
	const struct cleaned *c = all->clean;
	struct output json = {0};
	struct scan s = {
		.all = all, .out = {.from = all->at, .to = c->len},
		.lines = lines_of(slice_between(c->text + all->at, c->text + c->len)),
		.json_end = c->text,
	};
	if (all->lines.now.at && s.lines.at >= all->lines.now.at) { /* in the same line or later */
		s.lines.feed = all->lines.feed;
		s.lines.turn = all->lines.turn;
	}

	for (bool ended = false; !ended && lines_next(&s.lines);) {
		s.line = slice_trim(s.lines.now);
		ended = ends_output(&s, &json);
		/* a frame or messages above this line belong to the next output */
		const char *end = s.messages                      ? s.messages :
		                  s.frame && *s.line.at == '|' ? s.frame : s.lines.now.at;
		if (ended)
			s.out.to = (size_t)(end - c->text);
	}
	all->lines = s.lines;
	*ret = json.json && !s.out.formats.n ? json : s.out;
	all->at = ret->to;
	return ret->json || ret->formats.n;
}
