/* columns - prints rows as CSV or JSON */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "model/names.h"
#include "output/columns.h"
#include "output/output.h"

/* ---- values ---- */

void value_places(struct value *v, const struct model *m, const place_id *places, uint32_t n)
{
	v->type = VALUE_PLACES;
	v->model = m;
	sb_addn(&v->text, (const char *)places, n * sizeof(*places));
}

void value_place(struct value *v, const struct model *m, place_id place)
{
	if (place == NO_PLACE)
		return;
	value_places(v, m, &place, 1);
	v->type = VALUE_PLACE;
}

void value_shard(struct value *service, struct value *name, const struct model *m, uint32_t shard)
{
	value_name(service, m, m->services[model_service_of(m, shard)].name);
	value_name(name, m, m->shards[shard].name);
}

static const place_id *value_places_of(const struct value *v, uint32_t *ret_n)
{
	*ret_n = (uint32_t)(v->text.len / sizeof(place_id));
	return (const void *)v->text.text;
}

/* Adds the texts of a list, cleaned and separated by " + ". */
static void add_list(struct strbuf *sb, const struct value *v)
{
	size_t len;

	for (size_t at = 0; at < v->text.len; at += len + 1) {
		len = strlen(v->text.text + at);
		sb_add(sb, at ? " + " : "");
		sb_add_clean(sb, v->text.text + at, len);
	}
}

/* ---- JSON ---- */

static void json_value(struct json *j, const char *key, const struct value *v)
{
	uint32_t n;
	const place_id *places = value_places_of(v, &n);

	switch (v->type) {
	case VALUE_ABSENT: break;
	case VALUE_NULL: json_add_null(j, key); break;
	case VALUE_BOOL: json_bool(j, key, v->number); break;
	case VALUE_INT: json_int(j, key, v->number); break;
	case VALUE_REAL: json_double(j, key, v->real); break;
	case VALUE_SECONDS: json_seconds(j, key, v->time); break;
	case VALUE_MS:
		json_ms(j, key, v->time);
		break;
	case VALUE_TEXT: json_text(j, key, sb_text(&v->text)); break;
	case VALUE_LIST:
		json_open_array(j, key);
		for (size_t at = 0; at < v->text.len; at += strlen(v->text.text + at) + 1)
			json_text(j, NULL, v->text.text + at);
		json_close(j);
		break;
	case VALUE_PLACES: json_places(j, key, v->model, places, n); break;
	case VALUE_PLACE: json_path(j, key, v->model, *places); break;
	}
}

/* Closes objects that don't contain the column, and opens those that do. */
static void enter_objects(struct json *j, const char *open[2], const struct report_column *c)
{
	const char *const wanted[2] = {c->object, c->inner};
	int same = 0;

	while (same < 2 && open[same] && wanted[same] && !strcmp(open[same], wanted[same]))
		same++;
	for (int i = 1; i >= same; i--)
		if (open[i])
			json_close(j);
	for (int i = same; i < 2; i++)
		if ((open[i] = wanted[i]))
			json_open_object(j, wanted[i]);
}

static void json_row(struct rows_out *r)
{
	const char *open[2] = {NULL, NULL}; /* open objects inside the row */

	if (!r->members)
		json_open_object(r->json, NULL);
	for (uint32_t i = 0; i < r->n; i++) {
		const struct report_column *c = &r->columns[i];

		if (!c->key || c->outer || r->values[i].type == VALUE_ABSENT)
			continue;
		enter_objects(r->json, open, c);
		json_value(r->json, c->key, &r->values[i]);
	}
	enter_objects(r->json, open, &(struct report_column){.key = NULL});
	if (!r->members)
		json_close(r->json);
}

/* ---- CSV ---- */

/* Returns whether a spreadsheet would take the text for a formula, also with fullwidth signs. */
static bool begins_formula(const char *text)
{
	static const char *const signs[] = {
		"=", "+", "-", "@", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0",
	};

	for (size_t i = 0; i < COUNT_OF(signs); i++)
		if (!strncmp(text, signs[i], strlen(signs[i])))
			return true;
	return false;
}

/* Returns whether the text is a number such as "-12.5e3". */
static bool is_number(const char *text)
{
	char *end;

	strtod(text, &end);
	return end > text && !*end && !text[strspn(text, "0123456789.eE+-")];
}

/*
 * Adds a field of clean text. Spreadsheets run text that begins with '=', '+', '-' or '@' as a
 * formula, so it gets a leading single quote unless it is a number. "::error::" is a command for CI
 * unless it is in double quotes. `quoted`: use double quotes even if they aren't needed.
 */
static void add_csv_text(struct strbuf *sb, const char *text, bool quoted)
{
	quoted |= !*text || strpbrk(text, ",;\"\n\r") || strstr(text, "::");
	sb_add(sb, quoted ? "\"" : "");
	if (begins_formula(text) && !is_number(text))
		sb_addc(sb, '\'');
	for (; *text; text++) {
		if (*text == '"')
			sb_addc(sb, '"');
		sb_addc(sb, *text);
	}
	sb_add(sb, quoted ? "\"" : "");
}

/* Adds a value. Numbers are written as in JSON, booleans as 1 and 0, and null as an empty field. */
static void csv_value(struct strbuf *line, const struct report_column *c, const struct value *v)
{
	CLEANUP(sb_release) struct strbuf raw = {0}, clean = {0};
	struct json number = {.text = *line};
	uint32_t n;
	const place_id *places = value_places_of(v, &n);

	switch (v->type) {
	case VALUE_ABSENT:
	case VALUE_NULL: return;
	case VALUE_BOOL: sb_addc(line, v->number ? '1' : '0'); return;
	case VALUE_REAL: sb_add_real(line, v->real); return;
	case VALUE_INT:
	case VALUE_SECONDS:
	case VALUE_MS:
		json_value(&number, NULL, v);
		*line = number.text;
		return;
	case VALUE_TEXT: sb_add_clean(&clean, sb_text(&v->text), v->text.len); break;
	case VALUE_LIST: add_list(&clean, v); break;
	case VALUE_PLACES:
	case VALUE_PLACE:
		for (uint32_t i = 0; i < n; i++) {
			sb_add(&raw, i ? " + " : "");
			sb_add_path(&raw, v->model, places[i]);
		}
		sb_add_clean(&clean, sb_text(&raw), raw.len);
	}
	add_csv_text(line, sb_text(&clean), c->quoted);
}

/* Ends a line. Removes the comma after the last field. */
static void print_fields(struct rows_out *r)
{
	r->line.len--;
	sb_addc(&r->line, '\n');
	sb_flush(&r->line, r->out, 0);
}

static void csv_row(struct rows_out *r)
{
	for (uint32_t i = 0; i < r->n; i++)
		if (r->columns[i].key) {
			csv_value(&r->line, &r->columns[i], &r->values[i]);
			sb_addc(&r->line, ',');
		}
	print_fields(r);
}

/* ---- rows ---- */

static struct rows_out begin_rows(enum format format, FILE *out,
                                  const struct report_column *columns, uint32_t n)
{
	return (struct rows_out){.format = format, .out = out, .columns = columns, .n = n,
	                         .values = xcalloc(n, sizeof(struct value))};
}

struct rows_out rows_csv(FILE *out, const struct report_column *columns, uint32_t n)
{
	struct rows_out r = begin_rows(FORMAT_CSV, out, columns, n);

	/* members of an object get its name as a prefix */
	ARRAY_EACH(c, r.columns, r.n) {
		CLEANUP(sb_release) struct strbuf name = {0};

		if (!c->key)
			continue;
		if (c->object)
			sb_addf(&name, "%s_", c->inner ? c->inner : c->object);
		sb_add_clean(&name, c->key, strlen(c->key));
		add_csv_text(&r.line, sb_text(&name), false);
		sb_addc(&r.line, ',');
	}
	print_fields(&r);
	return r;
}

struct rows_out rows_json(struct json *j, const char *key, const struct report_column *columns,
                          uint32_t n)
{
	struct rows_out r = begin_rows(FORMAT_JSON, NULL, columns, n);

	r.json = j;
	r.members = !key;
	if (key)
		json_open_array(j, key);
	return r;
}

static void end_row(struct rows_out *r)
{
	if (r->has_row && r->format == FORMAT_CSV)
		csv_row(r);
	else if (r->has_row)
		json_row(r);
	r->has_row = false;
}

struct value *rows_next(struct rows_out *r)
{
	end_row(r);
	r->has_row = true;
	for (uint32_t i = 0; i < r->n; i++) {
		r->values[i].type = VALUE_ABSENT;
		sb_clear(&r->values[i].text);
	}
	return r->values;
}

void rows_done(struct rows_out *r)
{
	end_row(r);
	if (r->format == FORMAT_JSON && !r->members)
		json_close(r->json);
	for (uint32_t i = 0; i < r->n; i++)
		sb_release(&r->values[i].text);
	free(r->values);
	sb_release(&r->line);
}
