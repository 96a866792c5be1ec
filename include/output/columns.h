/*
 * columns - prints rows as CSV or JSON, from a single table of columns.
 *
 *	static const struct report_column columns[] = {
 *		{.key = "name"},
 *		{.key = "rpo_s"},
 *	};
 *	struct rows_out out = rows_csv(stdout, columns, COUNT_OF(columns));
 *
 *	for (each service) {
 *		rows_add(&out, m, "name %u, seconds %jd", sv->name, rpo);
 *	}
 *	rows_done(&out);
 *
 * Rows are streamed.
 */
#ifndef OUTPUT_COLUMNS_H
#define OUTPUT_COLUMNS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/intern.h"
#include "model/ids.h"
#include "model/model.h"
#include "output/format.h"
#include "output/json.h"

/* ---- values ---- */

enum value_type {
	VALUE_ABSENT, /* JSON omits the member */
	VALUE_NULL,
	VALUE_BOOL,
	VALUE_INT,
	VALUE_REAL,
	VALUE_SECONDS,
	VALUE_MS, /* duration in this unit */
	VALUE_TEXT,
	VALUE_LIST,   /* texts, each followed by a NUL byte */
	VALUE_PLACES, /* domains, with their full paths */
	VALUE_PLACE,
};

struct value {
	enum value_type type;
	struct strbuf text; /* raw text, or the numbers of domains; escaped when it is printed */
	union {
		int64_t number;
		double real;
		duration time;
		const struct model *model; /* model of the domains */
	};
};

static inline void value_null(struct value *v)
{
	v->type = VALUE_NULL;
}
static inline void value_bool(struct value *v, bool yes)
{
	v->type = VALUE_BOOL;
	v->number = yes;
}
static inline void value_int(struct value *v, int64_t number)
{
	v->type = VALUE_INT;
	v->number = number;
}
static inline void value_real(struct value *v, double real)
{
	v->type = VALUE_REAL;
	v->real = real;
}
/* Makes the value a text. Returns its buffer, to add to. */
static inline struct strbuf *value_sb(struct value *v)
{
	v->type = VALUE_TEXT;
	return &v->text;
}
static inline void value_text(struct value *v, const char *text)
{
	sb_add(value_sb(v), text);
}
static inline void value_name(struct value *v, const struct model *m, str_id name)
{
	value_text(v, str_text(m->strings, name));
}
/* Adds a text to a list. */
static inline void value_item(struct value *v, const char *text)
{
	v->type = VALUE_LIST;
	sb_addn(&v->text, text, strlen(text) + 1);
}
void value_places(struct value *v, const struct model *m, const place_id *places, uint32_t n);

/* ---- columns ---- */

struct report_column {
	const char *key;     /* member in JSON, heading in CSV; NULL: in neither */
	const char *object;  /* object in the row that contains the member, or NULL */
	const char *inner;   /* object in `object` that contains the member, or NULL */
	bool outer;          /* only in CSV; JSON has it in an object around the rows */
	bool quoted;         /* CSV always quotes text */
};

/* ---- rows ---- */

struct rows_out {
	enum format format;
	FILE *out;
	struct json *json;
	bool members;         /* write to the current object instead of an array */
	const struct report_column *columns;
	uint32_t n;
	struct value *values; /* of the current row */
	bool has_row;           /* there is a current row */
	struct strbuf line;
};

struct rows_out rows_csv(FILE *out, const struct report_column *columns, uint32_t n);
/*
 * Begins an array in `j`. If `key` is NULL, there is a single row, whose values become members of
 * the current object.
 */
struct rows_out rows_json(struct json *j, const char *key, const struct report_column *columns,
                          uint32_t n);
/* Ends the current row and begins the next one. Returns its values: one a column, all absent. */
struct value *rows_next(struct rows_out *r);
/*
 * Sets the next values of a row, in the form of json_add without keys:
 *
 *	v = values_set(v, m, "shard %u, ms %jd, ?%s, ?!%d, -, place %u", g, time, help, down, at);
 *
 * `shard %u` sets two values, the names of the service and the shard. Values after `?` stay absent
 * if they are 0, false, empty, NULL, or for `%g` negative. `-` leaves one absent. Returns the next
 * value. rows_add begins a row with such values.
 */
__attribute__((format(printf, 3, 4)))
struct value *values_set(struct value *v, const struct model *m, const char *form, ...);
#define rows_add(r, ...) values_set(rows_next(r), __VA_ARGS__)
/* Ends the last row and frees memory. */
void rows_done(struct rows_out *r);

#endif
