/*
 * to_json - converts YAML exports to JSON, for importers that read only JSON
 *
 * Each value stays on its line and near its column, so that positions in the JSON are valid for the
 * YAML.
 */
#include "yaml/to_json.h"

#include <stdio.h>
#include <string.h>

#include "base/escapes.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "base/text.h"
#include "yaml/encoding.h"
#include "yaml/errors.h"
#include "yaml/reader.h"
#include "yaml/source.h"

#define MAX_JSON_DEPTH 100 /* same limit as for JSON files */

struct json_writing {
	struct strbuf out;
	uint32_t line, col;           /* position of the next output */
	struct json_container { bool object, filled, after_key; } open[MAX_JSON_DEPTH];
	unsigned depth;
	const char *fault;
};

static void write_bytes(struct json_writing *w, const char *text, size_t len)
{
	sb_addn(&w->out, text, len);
	w->col += (uint32_t)utf8_count(text, len);
}

/* Adds line breaks and spaces up to a position, unless it has been passed. */
static void advance_to(struct json_writing *w, uint32_t line, uint32_t col)
{
	for (; w->line < line; w->line++, w->col = 1)
		sb_addc(&w->out, '\n');
	for (; w->line == line && w->col < col; w->col++)
		sb_addc(&w->out, ' ');
}

static void write_string(struct json_writing *w, const char *text, size_t len)
{
	const size_t start = w->out.len;

	sb_add_json_string(&w->out, text, len);
	w->col += (uint32_t)utf8_count(w->out.text + start, w->out.len - start);
}

/* Writes null and booleans. Numbers stay text until an importer converts them. */
static bool write_word(struct json_writing *w, const char *text, size_t len)
{
	static const struct { const char *yaml, *json; } words[] = {
		{"", "null"}, {"~", "null"}, {"null", "null"}, {"true", "true"}, {"false", "false"},
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++) {
		if (strlen(words[i].yaml) != len || memcmp(text, words[i].yaml, len) != 0)
			continue;
		write_bytes(w, words[i].json, strlen(words[i].json));
		return true;
	}
	return false;
}

/* Writes the separator before a value. Returns whether the value is a key. */
static bool begin_value(struct json_writing *w)
{
	struct json_container *in = w->depth ? &w->open[w->depth - 1] : NULL;
	bool key = in && in->object && !in->after_key;

	if (in && in->after_key)
		write_bytes(w, ":", 1);
	else if (in && in->filled)
		write_bytes(w, ",", 1);
	if (in) {
		in->filled = true;
		in->after_key = key;
	}
	return key;
}

static void write_scalar(struct json_writing *w, const struct node_event *ev)
{
	bool key = begin_value(w);

	if (key && ev->plain && !strcmp(ev->text, "<<"))
		w->fault = "a merge key: what a system prints has none";
	advance_to(w, ev->pos.line, ev->pos.col - 1);
	if (key || !ev->plain || !write_word(w, ev->text, ev->len))
		write_string(w, ev->text, ev->len);
}

static void open_container(struct json_writing *w, const struct node_event *ev, bool object)
{
	if (begin_value(w))
		w->fault = "a list or a mapping stands where a key should";
	else if (w->depth == MAX_JSON_DEPTH)
		w->fault = "nested deeper than 100 levels";
	if (w->fault)
		return;
	advance_to(w, ev->pos.line, ev->pos.col - 1);
	write_bytes(w, object ? "{" : "[", 1);
	w->open[w->depth++] = (struct json_container){.object = object};
}

/* Converts events until the end of the text or the first error. */
static void write_events(struct json_writing *w, const struct source *source,
                         struct yaml_meaning *ret)
{
	struct yaml_reader *q = yaml_reader_new(source);
	const struct node_event *ev;
	bool ended = false;

	while (!ended && !w->fault && (ev = yaml_reader_next(q))) {
		ret->pos = ev->pos;
		ended = ev->kind == EVENT_END;
		switch (ev->kind) {
		case EVENT_SCALAR:
			write_scalar(w, ev);
			break;
		case EVENT_MAPPING:
		case EVENT_LIST:
			open_container(w, ev, ev->kind == EVENT_MAPPING);
			break;
		case EVENT_MAPPING_END:
		case EVENT_LIST_END:
			w->depth--;
			write_bytes(w, ev->kind == EVENT_MAPPING_END ? "}" : "]", 1);
			break;
		case EVENT_ALIAS:
			w->fault = "an alias: what a system prints has none";
			break;
		default:
			break;
		}
	}
	if (!ended && !w->fault) {
		const struct yaml_problem *p = yaml_problem(q);
		w->fault = p->endless ? "a value that does not end" : p->what;
		ret->pos = p->endless ? ret->pos : p->pos;
	}
	yaml_reader_free(q);
}

void yaml_to_json(const char *text, size_t len, struct yaml_meaning *ret)
{
	struct json_writing w = {.line = 1, .col = 1};
	CLEANUP(source_release) struct source source;

	*ret = (struct yaml_meaning){0};
	source_from_text(&source, "", text, len);
	source.file = 1; /* only file 0 updates the progress display */
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(load_errors_release) struct load_errors errors = {.diags = &diags};
	if (!encoding_check(&errors, &source)) {
		ret->fault = xstrdup(diags.all.at[0]->message);
		ret->pos = diags.all.at[0]->pos;
	}
	if (!ret->fault)
		write_events(&w, &source, ret);
	if (w.fault)
		ret->fault = xstrdup(w.fault);
	ret->len = w.out.len;
	if (!ret->fault)
		ret->json = xstrndup(sb_text(&w.out), w.out.len);
	sb_release(&w.out);
}
