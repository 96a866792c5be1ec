/* json - a streaming JSON writer */
#include <assert.h>
#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/escapes.h"
#include "model/names.h"
#include "output/json.h"

#define MICROSECONDS 1000000

/* Writes buffered text to the file if there are at least `min_bytes` bytes. */
static void write_buffered(struct json *j, size_t min_bytes)
{
	if (j->out)
		sb_flush(&j->text, j->out, min_bytes);
}

static void put_string(struct strbuf *out, const char *text)
{
	sb_add_json_string(out, text, strlen(text));
}

/* Writes what precedes a value: a comma after the previous one, and the key. */
static void begin_value(struct json *j, const char *key, bool opens_object)
{
	bool in_array = j->depth && j->closer[j->depth - 1] == ']';

	assert(!j->depth || in_array == !key);
	if (j->depth) {
		if (j->filled[j->depth - 1])
			sb_add(&j->text, in_array && opens_object ? "," : ", ");
		if (in_array && opens_object) {
			sb_addc(&j->text, '\n');
			sb_repeat(&j->text, " ", j->depth);
		}
		j->filled[j->depth - 1] = true;
	}
	if (key) {
		put_string(&j->text, key);
		sb_add(&j->text, ": ");
	}
}

static void open_container(struct json *j, const char *key, char opener, char closer)
{
	begin_value(j, key, opener == '{');
	assert(j->depth < JSON_DEPTH);
	sb_addc(&j->text, opener);
	j->closer[j->depth] = closer;
	j->filled[j->depth] = false;
	j->depth++;
}

void json_open_object(struct json *j, const char *key)
{
	open_container(j, key, '{', '}');
}

void json_open_array(struct json *j, const char *key)
{
	open_container(j, key, '[', ']');
}

void json_close(struct json *j)
{
	assert(j->depth);
	j->depth--;
	sb_addc(&j->text, j->closer[j->depth]);
	write_buffered(j, FLUSH_SIZE);
}

void json_end(struct json *j)
{
	while (j->depth)
		json_close(j);
	sb_addc(&j->text, '\n');
	write_buffered(j, 0);
	if (j->out)
		sb_release(&j->text);
}

struct json json_report(FILE *out, const char *file)
{
	struct json j = json_to(out);

	json_open_object(&j, NULL);
	json_int(&j, "faultline", 1);
	json_optional(&j, "file", file);
	return j;
}

void json_text(struct json *j, const char *key, const char *text)
{
	begin_value(j, key, false);
	put_string(&j->text, text);
}

void json_words(struct json *j, const char *key, const char *const *words, size_t n)
{
	json_open_array(j, key);
	ARRAY_EACH(word, words, n)
		json_text(j, NULL, *word);
	json_close(j);
}

void json_texts(struct json *j, const char *key, const char *const *texts)
{
	if (!texts)
		return;
	json_open_array(j, key);
	for (; *texts; texts++)
		json_text(j, NULL, *texts);
	json_close(j);
}

void json_path(struct json *j, const char *key, const struct model *m, place_id p)
{
	CLEANUP(sb_release) struct strbuf path = {0};

	if (p == NO_PLACE)
		return;
	sb_add_path(&path, m, p);
	json_text(j, key, sb_text(&path));
}

struct json json_element_writer(const struct json *j)
{
	struct json element = *j;

	assert(j->depth);
	element.out = NULL;
	element.text = (struct strbuf){0};
	element.filled[j->depth - 1] = false;
	return element;
}

void json_raw(struct json *j, const char *text, size_t len)
{
	assert(j->depth);
	if (j->filled[j->depth - 1])
		sb_addc(&j->text, ',');
	j->filled[j->depth - 1] = true;
	sb_addn(&j->text, text, len);
	write_buffered(j, FLUSH_SIZE);
}

void json_int(struct json *j, const char *key, int64_t value)
{
	char digits[20], *at = digits + sizeof digits;
	uint64_t left = value < 0 ? -(uint64_t)value : (uint64_t)value;

	begin_value(j, key, false);
	do
		*--at = (char)('0' + left % 10);
	while (left /= 10);
	if (value < 0)
		sb_addc(&j->text, '-');
	sb_addn(&j->text, at, (size_t)(digits + sizeof digits - at));
}

void sb_add_real(struct strbuf *sb, double value)
{
	char digits[40];

	for (int precision = 15; precision <= 17; precision++) {
		snprintf(digits, sizeof digits, "%.*g", precision, value);
		if (strtod(digits, NULL) == value)
			break;
	}
	sb_add(sb, digits);
}

void json_double(struct json *j, const char *key, double value)
{
	if (!isfinite(value)) {
		json_add_null(j, key);
		return;
	}
	begin_value(j, key, false);
	sb_add_real(&j->text, value);
}

void json_bool(struct json *j, const char *key, bool value)
{
	begin_value(j, key, false);
	sb_add(&j->text, value ? "true" : "false");
}

void json_add_null(struct json *j, const char *key)
{
	begin_value(j, key, false);
	sb_add(&j->text, "null");
}

void json_seconds(struct json *j, const char *key, duration d)
{
	char digits[40];

	if (d == DURATION_NONE) {
		json_add_null(j, key);
		return;
	}
	if (d % MICROSECONDS == 0) {
		json_int(j, key, d / MICROSECONDS);
		return;
	}
	begin_value(j, key, false);
	size_t len = (size_t)snprintf(digits, sizeof digits, "%" PRId64 ".%06" PRId64, d / MICROSECONDS,
	                              d % MICROSECONDS);
	while (digits[len - 1] == '0')
		len--;
	sb_addn(&j->text, digits, len);
}

void json_ms(struct json *j, const char *key, duration d)
{
	json_double(j, key, d == DURATION_NONE ? NAN : (double)d / 1000);
}

void json_known(struct json *j, const char *key, double value)
{
	if (value >= 0)
		json_double(j, key, value);
}

/* Writes a value that is part of `form`: 'text', 12, true or false. Returns its end. */
static const char *add_constant(struct json *j, const char *key, const char *form)
{
	bool quoted = *form == '\'';
	const char *start = form + quoted, *end = start + strcspn(start, quoted ? "'" : ",]}");
	const char *quote = quoted ? "\"" : "";

	begin_value(j, key, false);
	sb_addf(&j->text, "%s%.*s%s", quote, (int)(end - start), start, quote);
	return end + quoted;
}

static void add_number(struct json *j, const char *key, char kind, intmax_t number)
{
	switch (kind) {
	case '!': json_bool(j, key, number); break;
	case 'n': json_text(j, key, str_text(j->model->strings, (str_id)number)); break;
	case 'p': json_path(j, key, j->model, (place_id)number); break;
	case 's': json_seconds(j, key, number); break;
	default: json_int(j, key, number);
	}
}

/* Adds the next argument. `type` is its conversion, without the percent sign. */
static void add_argument(struct json *j, const char *key, char kind, bool optional,
                         const char *type, va_list *ap)
{
	if (*type == 's' && optional) {
		json_optional(j, key, va_arg(*ap, const char *));
	} else if (*type == 's') {
		json_text(j, key, va_arg(*ap, const char *));
	} else if (*type == 'g') {
		json_double(j, key, va_arg(*ap, double));
	} else {
		intmax_t number = sb_next_integer(type, ap);

		if (number || !optional)
			add_number(j, key, kind, number);
	}
}

/* Adds the value or the bracket that `form` begins with, and returns the rest of `form`. */
static const char *add_form_value(struct json *j, const char *key, const char *form, va_list *ap)
{
	bool optional = *form == '?';
	char kind = 0;

	form += optional;
	if (strchr("!snp", *form)) { /* boolean, seconds, name, place */
		kind = *form;
		form += strcspn(form, "%");
	}
	if (*form == '}' || *form == ']') {
		json_close(j);
		return form + 1;
	}
	if (*form == '{' || *form == '[') {
		open_container(j, key, *form, *form == '{' ? '}' : ']');
		return form + 1;
	}
	if (*form != '%')
		return add_constant(j, key, form);

	const char *type = form + 1;
	add_argument(j, key, kind, optional, type, ap);
	return type + (*type == 'z' || *type == 'j' ? 2 : 1);
}

void json_add(struct json *j, const char *form, ...)
{
	char name[32], *key = NULL;
	va_list ap;

	va_start(ap, form);
	while (*form) {
		size_t word = strcspn(form, ":, ");

		if (*form == ',' || *form == ' ') {
			form++;
		} else if (!key && form[word] == ':' && !strchr("{[", *form)) {
			assert(word < sizeof name);
			snprintf(name, sizeof name, "%.*s", (int)word, form);
			key = name;
			form += word + 1;
		} else {
			form = add_form_value(j, key, form, &ap);
			key = NULL;
		}
	}
	va_end(ap);
}
