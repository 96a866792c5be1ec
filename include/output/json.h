/*
 * json - a streaming writer, so that large reports need little memory.
 *
 *	struct json j = json_to(out);
 *	json_open_object(&j, NULL);
 *	json_text(&j, "file", name);
 *	json_open_array(&j, "domains");
 *	json_text(&j, NULL, "/r/a");
 *	json_end(&j);
 *
 * Members of an object have a key, and elements of an array have NULL. Each object in an array
 * starts a new line, so that line-based tools can compare reports. Write errors remain in `out`
 * (see ferror). Output is buffered: don't write to `out` before json_end.
 */
#ifndef OUTPUT_JSON_H
#define OUTPUT_JSON_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/duration.h"
#include "base/strbuf.h"
#include "model/ids.h"

#define JSON_DEPTH 32 /* the deepest nesting of objects and arrays */

struct json {
	FILE *out;          /* NULL: everything stays in `text`, which the caller releases */
	struct strbuf text; /* buffered output */
	const struct model *model; /* resolves names and places in json_add() */
	unsigned depth;
	char closer[JSON_DEPTH]; /* '}' or ']' for each open container */
	bool filled[JSON_DEPTH]; /* the container at this depth has a value */
};

static inline struct json json_to(FILE *out)
{
	return (struct json){.out = out};
}
/* Begins a report: an object with the version of the format and `file`, unless it is NULL. */
struct json json_report(FILE *out, const char *file);
void json_open_object(struct json *j, const char *key);
void json_open_array(struct json *j, const char *key);
/* Closes the innermost open object or array. */
void json_close(struct json *j);
/*
 * Closes what is open, ends the document with a newline, and frees memory. If `out` is NULL, the
 * document stays in `text`, which the caller releases.
 */
void json_end(struct json *j);
/*
 * Returns a writer for an object that json_raw adds to the current array of `j` later. Its text
 * belongs to the caller.
 */
struct json json_element_writer(const struct json *j);
/* Appends finished JSON from json_element_writer() to the current array. */
void json_raw(struct json *j, const char *text, size_t len);

/*
 * Writes several values in the form that they have in the report, without quotes:
 *
 *	json_add(&j, "file: %s, lines: [%u, %u], place: {region: 'us', up: !%d}", name, from, to, up);
 *
 * It may open objects and arrays that later calls close. `!%d` is a boolean, and `seconds %jd` a
 * duration. `%g` writes as many digits as the number needs. `name %u` is a str_id, and `place %u`
 * the path of a domain, left out if it is NO_PLACE. Other values are left out after `?` if they are
 * NULL, 0 or false: `?%s`, `?!%d`.
 */
void json_add(struct json *j, const char *form, ...) __attribute__((format(printf, 2, 3)));

/*
 * Writes any bytes as a string. Control, bidirectional and invisible characters are escaped.
 * Invalid UTF-8 becomes U+FFFD.
 */
void json_text(struct json *j, const char *key, const char *text);
/* Write a text, or a list of texts that ends with NULL. They write nothing for NULL. */
static inline void json_optional(struct json *j, const char *key, const char *text)
{
	if (text)
		json_text(j, key, text);
}
void json_texts(struct json *j, const char *key, const char *const *texts);
/* Writes an array of `n` texts. */
void json_words(struct json *j, const char *key, const char *const *words, size_t n);
/* Writes the full path of a domain, or nothing for NO_PLACE. */
void json_path(struct json *j, const char *key, const struct model *m, place_id p);
void json_int(struct json *j, const char *key, int64_t value);
/* Writes the shortest digits that read back as the same number, or null if it isn't finite. */
void json_double(struct json *j, const char *key, double value);
void json_bool(struct json *j, const char *key, bool value);
void json_add_null(struct json *j, const char *key);
/* Writes seconds, exact to the microsecond, or null for DURATION_NONE. */
void json_seconds(struct json *j, const char *key, duration d);
/* Writes milliseconds, or null for DURATION_NONE. */
void json_ms(struct json *j, const char *key, duration d);
/* Writes a number, or nothing if it is negative, which stands for unknown. */
void json_known(struct json *j, const char *key, double value);

/* Adds the shortest digits that read back as the same number, or "inf". */
void sb_add_real(struct strbuf *sb, double value);

#endif
