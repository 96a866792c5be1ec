/*
 * columns - prints rows as CSV or JSON, from a single table of columns.
 *
 *	enum { COL_NAME, COL_RPO };
 *	static const struct report_column columns[] = {
 *		[COL_NAME] = {.key = "name"},
 *		[COL_RPO] = {.key = "rpo_s"},
 *	};
 *	struct rows_out out = rows_csv(stdout, columns, COUNT_OF(columns));
 *
 *	for (each service) {
 *		struct value *row = rows_next(&out);
 *
 *		value_name(&row[COL_NAME], m, sv->name);
 *		value_seconds(&row[COL_RPO], rpo);
 *	}
 *	rows_done(&out);
 *
 * Each row is printed when the next one begins. A value that isn't set is absent: CSV has an empty
 * field for it, and JSON has no member.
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
	VALUE_SECONDS, /* a duration, printed in seconds */
	VALUE_MS,      /* a duration, printed in milliseconds */
	VALUE_TEXT,
	VALUE_LIST,   /* texts, each followed by a NUL byte */
	VALUE_PLACES, /* domains, with their full paths */
	VALUE_PLACE,  /* one domain, which JSON has as a text instead of an array */
};

struct value {
	enum value_type type;
	struct strbuf text; /* raw text, or the numbers of domains; escaped when it is printed */
	union {
		int64_t number;
		double real;
		duration time;
		const struct model *model; /* has the names for VALUE_PLACES and VALUE_PLACE */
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
/* Sets true, or leaves the value absent. */
static inline void value_flag(struct value *v, bool is_set)
{
	if (is_set)
		value_bool(v, true);
}
/* Leaves the value absent if the number is negative, which stands for unknown. */
static inline void value_known_real(struct value *v, double real)
{
	if (real >= 0)
		value_real(v, real);
}
/* Sets a duration that is printed in seconds, or null for DURATION_NONE. */
static inline void value_seconds(struct value *v, duration time)
{
	v->type = time == DURATION_NONE ? VALUE_NULL : VALUE_SECONDS;
	v->time = time;
}
/* Sets a duration that is printed in milliseconds, or null for DURATION_NONE. */
static inline void value_ms(struct value *v, duration time)
{
	v->type = time == DURATION_NONE ? VALUE_NULL : VALUE_MS;
	v->time = time;
}
/* Makes the value a text. Returns its buffer, to add to. */
static inline struct strbuf *value_sb(struct value *v)
{
	v->type = VALUE_TEXT;
	return &v->text;
}
/* Copies the text. NULL leaves the value absent. */
static inline void value_text(struct value *v, const char *text)
{
	if (text)
		sb_add(value_sb(v), text);
}
/* Copies the text. NULL and "" leave the value absent. */
static inline void value_nonempty_text(struct value *v, const char *text)
{
	if (text && *text)
		value_text(v, text);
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
/* Copies the places, which are printed with their full paths. */
void value_places(struct value *v, const struct model *m, const place_id *places, uint32_t n);
/* Sets one place, which is printed with its full path. NO_PLACE leaves the value absent. */
void value_place(struct value *v, const struct model *m, place_id place);
/* Sets two values: the name of the shard's service, and the name of the shard. */
void value_shard(struct value *service, struct value *name, const struct model *m, uint32_t shard);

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
	struct value *values; /* [n] the current row */
	bool has_row;         /* a row has begun, and isn't printed yet */
	struct strbuf line;
};

/* Prints the heading of a CSV table. Borrows the `n` columns. */
struct rows_out rows_csv(FILE *out, const struct report_column *columns, uint32_t n);
/*
 * Begins an array in `j`. If `key` is NULL, there is a single row, whose values become members of
 * the current object.
 */
struct rows_out rows_json(struct json *j, const char *key, const struct report_column *columns,
                          uint32_t n);
/* Prints the current row and begins the next. Returns its values, by column and all absent. */
struct value *rows_next(struct rows_out *r);
/* Ends the last row and frees memory. */
void rows_done(struct rows_out *r);

#endif
