/* reader - reads events with libyaml, and stops at a scalar or a comment that is too long */
#include "yaml/reader.h"

#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "base/mem.h"
#include "base/text.h"
#include "yaml/blanks.h"
#include "yaml/source.h"
#include "yaml/surrogates_p.h"

/* limit for consecutive lines of comments, which are short */
#define MAX_COMMENT_RUN (16 * MAX_SCALAR_BYTES)
#define COMMENT_PROBES (MAX_SCALAR_BYTES / 2) /* bytes between two tests for a long comment */

struct yaml_reader {
	const char *text, *end;
	char *masked;                /* owns `text` if that is a copy: see surrogates_p.h */
	uint16_t file;
	yaml_parser_t parser;
	const char *passed;          /* end of the text that libyaml has */
	const char *since;           /* value of `passed` at the last event */
	size_t allowed;              /* bytes after `since` that can be passed before the next check */
	struct yaml_problem problem;

	struct node_event event;
	yaml_event_t raw;            /* last event of libyaml, with its texts */
	struct strbuf composed;      /* or this one, if its characters were normalized */
	bool ended;
	struct src_pos first_tag;
};

/* ---- text for libyaml ---- */

/*
 * Returns the maximum size of a single scalar or comment in a text. Lines of comments are separate.
 */
static size_t scalar_bytes(const char *text, const char *end)
{
	size_t total = 0, longest = 0;

	while (text < end) {
		const char *eol = memchr(text, '\n', (size_t)(end - text));
		const char *next = eol ? eol + 1 : end;
		size_t len = (size_t)(next - text), at = yaml_count_blanks(text, len);

		if (at == len || text[at] != '#')
			total += len;
		else if (len > longest)
			longest = len;
		text = next;
	}
	return total > longest ? total : longest;
}

/*
 * Returns the length of the comment in the line around `at`, or 0. It only finds one that begins in
 * the first MAX_SCALAR_BYTES of its line, and not after a quote.
 */
static size_t comment_around(const struct yaml_reader *r, const char *at)
{
	const char *begin = at, *end = at;

	while (begin > r->text && begin[-1] != '\n' && begin[-1] != '\r')
		if ((size_t)(at - --begin) > 2 * MAX_SCALAR_BYTES)
			return 0;
	for (const char *line = begin; begin < at; begin++) {
		if (*begin == '"' || *begin == '\'')
			return 0;
		if (*begin == '#' && (begin == line || begin[-1] == ' ' || begin[-1] == '\t'))
			break;
	}
	while (begin < at && end < r->end && *end != '\n' && *end != '\r' &&
	       (size_t)(end - begin) <= MAX_SCALAR_BYTES)
		end++;
	return (size_t)(end - begin);
}

static int supply_text(void *data, unsigned char *buffer, size_t size, size_t *ret_size)
{
	struct yaml_reader *r = data;
	const char *end = r->passed + MIN(size, (size_t)(r->end - r->passed));

	*ret_size = (size_t)(end - r->passed);
	memcpy(buffer, r->passed, *ret_size);
	r->passed = end;
	size_t passed = (size_t)(end - r->since); /* since the last event */
	/* a comment that is too long contains one of these points */
	if (passed / COMMENT_PROBES != (passed - *ret_size) / COMMENT_PROBES &&
	    comment_around(r, end) > MAX_SCALAR_BYTES) {
		r->problem.endless = true;
		return false;
	}
	if (passed <= r->allowed)
		return true;
	if (passed > MAX_COMMENT_RUN || scalar_bytes(r->since, end) > MAX_SCALAR_BYTES) {
		r->problem.endless = true;
		return false;
	}
	r->allowed = 2 * passed;
	return true;
}

/* ---- events of libyaml ---- */

static struct src_pos place_at(const struct yaml_reader *r, const yaml_mark_t *mark)
{
	return (struct src_pos){(uint32_t)mark->line + 1, (uint32_t)mark->column + 1, 1, r->file};
}

/* Sets r->event. Its texts stay in r->raw. */
static void convert_event(struct yaml_reader *r)
{
	static const uint8_t kinds[] = {
		[YAML_STREAM_START_EVENT] = EVENT_OTHER, [YAML_STREAM_END_EVENT] = EVENT_END,
		[YAML_DOCUMENT_START_EVENT] = EVENT_DOCUMENT, [YAML_DOCUMENT_END_EVENT] = EVENT_OTHER,
		[YAML_ALIAS_EVENT] = EVENT_ALIAS, [YAML_SCALAR_EVENT] = EVENT_SCALAR,
		[YAML_SEQUENCE_START_EVENT] = EVENT_LIST, [YAML_SEQUENCE_END_EVENT] = EVENT_LIST_END,
		[YAML_MAPPING_START_EVENT] = EVENT_MAPPING, [YAML_MAPPING_END_EVENT] = EVENT_MAPPING_END,
	};
	const yaml_event_t *raw = &r->raw;
	const yaml_mark_t *start = &raw->start_mark, *end = &raw->end_mark;
	struct node_event *event = &r->event;
	const yaml_char_t *anchor = NULL, *tag = NULL;
	size_t len;

	*event = (struct node_event){.kind = kinds[raw->type], .pos = place_at(r, start)};
	event->pos.width = start->line == end->line ? pos_width(end->column - start->column) : 1;
	switch (raw->type) {
	case YAML_SCALAR_EVENT:
		len = raw->data.scalar.length;
		/* names are normalized, so that é is the same character however it is encoded */
		event->text = text_composed((const char *)raw->data.scalar.value, &len, &r->composed);
		event->len = (uint32_t)len;
		event->plain = raw->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
		anchor = raw->data.scalar.anchor;
		tag = raw->data.scalar.tag;
		break;
	case YAML_ALIAS_EVENT:
		event->text = (const char *)raw->data.alias.anchor;
		break;
	case YAML_SEQUENCE_START_EVENT:
		anchor = raw->data.sequence_start.anchor;
		tag = raw->data.sequence_start.tag;
		break;
	case YAML_MAPPING_START_EVENT:
		anchor = raw->data.mapping_start.anchor;
		tag = raw->data.mapping_start.tag;
		event->block = raw->data.mapping_start.style == YAML_BLOCK_MAPPING_STYLE;
		break;
	default:
		break;
	}
	event->anchor = (const char *)anchor;
	if (tag && !r->first_tag.line)
		r->first_tag = event->pos;
}

/* Reads the next event. Returns false after an error. */
static bool read_with_libyaml(struct yaml_reader *r)
{
	yaml_event_delete(&r->raw);
	if (yaml_parser_parse(&r->parser, &r->raw)) {
		r->ended = r->raw.type == YAML_STREAM_END_EVENT;
		if (r->masked)
			surrogates_unmask(&r->raw);
		convert_event(r);
		return true;
	}
	const yaml_parser_t *p = &r->parser;
	if (p->error == YAML_MEMORY_ERROR)
		out_of_memory(0);
	r->problem.what = p->problem ? p->problem : "not YAML";
	r->problem.context = p->context;
	r->problem.pos = place_at(r, p->problem_mark.index ? &p->problem_mark : &p->mark);
	r->problem.context_pos = place_at(r, &p->context_mark);
	r->problem.reached = place_at(r, &p->mark);
	r->ended = true;
	return false;
}

/* ---- reading ---- */

volatile size_t load_progress;

const struct node_event *yaml_reader_next(struct yaml_reader *r)
{
	if (r->ended || !read_with_libyaml(r))
		return NULL;
	r->since = r->passed;
	r->allowed = MAX_SCALAR_BYTES;
	if (!r->file)
		load_progress = (size_t)(r->passed - r->text);
	return &r->event;
}

const struct yaml_problem *yaml_problem(const struct yaml_reader *r)
{
	return &r->problem;
}

struct yaml_reader *yaml_reader_new(const struct source *source)
{
	struct yaml_reader *r = xcalloc(1, sizeof(*r));

	r->masked = surrogates_mask(source->text, source->len);
	r->text = r->masked ? r->masked : source->text;
	r->file = source->file;
	r->passed = r->text + (source_has_mark(source) ? 3 : 0);
	r->end = r->text + source->len;
	r->since = r->passed;
	r->allowed = MAX_SCALAR_BYTES;
	if (!yaml_parser_initialize(&r->parser))
		out_of_memory(0);
	yaml_parser_set_encoding(&r->parser, YAML_UTF8_ENCODING);
	yaml_parser_set_input(&r->parser, supply_text, r);
	return r;
}

void yaml_reader_free(struct yaml_reader *r)
{
	if (!r)
		return;
	yaml_parser_delete(&r->parser);
	yaml_event_delete(&r->raw);
	sb_release(&r->composed);
	free(r->masked);
	free(r);
}

struct src_pos yaml_first_tag(const struct yaml_reader *r)
{
	return r->first_tag;
}
