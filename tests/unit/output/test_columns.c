#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "lib/given.h"
#include "output/columns.h"
#include "output/wide_table_p.h"

enum { COL_NAME, COL_SHARDS, COL_RTO, COL_RPO, COL_SHARE, COL_SAFE, COL_HIDDEN, COL_LEVEL };
static const struct report_column columns[] = {
	[COL_NAME] = {.key = "name"},
	[COL_SHARDS] = {.key = "groups"},
	[COL_RTO] = {.key = "rto_s", .object = "worst"},
	[COL_RPO] = {.key = "rpo_ms", .object = "worst"},
	[COL_SHARE] = {.key = "share"},
	[COL_SAFE] = {.key = "safe"},
	[COL_HIDDEN] = {.key = NULL},
	[COL_LEVEL] = {.key = "level", .outer = true},
};

enum { CSV, JSON };

struct output {
	FILE *out;
	char *text;
	size_t len;
	struct json json;
	struct rows_out rows;
};

static void begin(struct output *o, int format, const struct report_column *of, uint32_t n)
{
	o->out = open_memstream(&o->text, &o->len);
	o->json = json_to(o->out);
	if (format == JSON)
		json_open_object(&o->json, NULL);
	o->rows = format == CSV ? rows_csv(o->out, of, n) : rows_json(&o->json, "rows", of, n);
}

static void end(struct output *o, int format)
{
	rows_done(&o->rows);
	if (format == JSON) {
		json_end(&o->json);
	}
	fclose(o->out);
}

/* Prints a row with all values and one with almost none. */
static void assert_rows(int format, const char *expected)
{
	struct output o;

	begin(&o, format, columns, COUNT_OF(columns));
	struct value *row = rows_next(&o.rows);

	value_text(&row[COL_NAME], "orders");
	value_int(&row[COL_SHARDS], 12);
	value_seconds(&row[COL_RTO], 1500000);
	value_ms(&row[COL_RPO], 1500);
	value_known_real(&row[COL_SHARE], 0.5);
	value_flag(&row[COL_SAFE], true);
	value_text(&row[COL_HIDDEN], "a, b");
	value_nonempty_text(&row[COL_LEVEL], "az");
	row = rows_next(&o.rows);
	value_text(&row[COL_NAME], "x");
	value_null(&row[COL_SHARDS]);
	value_known_real(&row[COL_SHARE], -1);
	value_flag(&row[COL_SAFE], false);
	value_nonempty_text(&row[COL_LEVEL], "");
	end(&o, format);
	assert_string_equal(o.text, expected);
	free(o.text);
}

static void csv__has_the_columns_with_a_key(void **state)
{
	(void)state;
	assert_rows(CSV, "name,groups,worst_rto_s,worst_rpo_ms,share,safe,level\n"
	                 "orders,12,1.5,1.5,0.5,1,az\n"
	                 "x,,,,,,\n");
}

static void json__has_objects_and_no_outer_columns(void **state)
{
	(void)state;
	assert_rows(JSON, "{\"rows\": [\n"
	                  "  {\"name\": \"orders\", \"groups\": 12, \"worst\": {\"rto_s\": 1.5, "
	                  "\"rpo_ms\": 1.5}, \"share\": 0.5, \"safe\": true},\n"
	                  "  {\"name\": \"x\", \"groups\": null}]}\n");
}

/* ---- single values ---- */

static void assert_begins(const char *text, const char *expected)
{
	if (strncmp(text, expected, strlen(expected)) != 0)
		assert_string_equal(text, expected);
}

/* Prints one row with one column and compares the text after the heading. */
static void assert_value(int format, const struct value *value, const char *expected)
{
	static const struct report_column one[] = {{.key = "k"}};
	struct output o;
	struct value *v;
	const char *row;

	begin(&o, format, one, 1);
	v = rows_next(&o.rows);
	sb_addn(&v->text, sb_text(&value->text), value->text.len);
	v->type = value->type;
	v->model = value->model; /* or the number, in the same union */
	end(&o, format);
	row = format == JSON ? strstr(o.text, "\"k\": ") + 5 : strchr(o.text, '\n') + 1;
	assert_begins(row, expected);
	free(o.text);
}

static void texts__run_no_formula_and_move_no_cursor(void **state)
{
	struct value v = {0};

	(void)state;
	value_text(&v, "=1+1");
	assert_value(CSV, &v, "'=1+1\n");
	sb_clear(&v.text);
	value_text(&v, "a\x1b[31m\"b\"");
	assert_value(CSV, &v, "\"a\\x1b[31m\"\"b\"\"\"\n");
	assert_value(JSON, &v, "\"a\\u001b[31m\\\"b\\\"\"");
	sb_release(&v.text);
}

static void lists__are_arrays_or_sums(void **state)
{
	struct value v = {0};

	(void)state;
	value_item(&v, "az");
	value_item(&v, "rack");
	assert_value(CSV, &v, "az + rack\n");
	assert_value(JSON, &v, "[\"az\", \"rack\"]");
	sb_release(&v.text);
}

static void places__have_whole_paths(void **state)
{
	struct model *m = given_model("faultline: 1\nlevels: [az, node]\n"
	                              "topology: {a: [a1, a2], b: [b1]}\nservices: {}\n");
	place_id both[2] = {2, 5};
	struct value v = {0};

	(void)state;
	value_places(&v, m, both, 2);
	both[0] = both[1] = 0; /* the values were copied */
	assert_value(CSV, &v, "/a/a1 + /b/b1\n");
	assert_value(JSON, &v, "[\"/a/a1\", \"/b/b1\"]");
	sb_release(&v.text);
	model_free(m);
}

static void numbers__that_are_none_are_null(void **state)
{
	struct value v = {0};

	(void)state;
	value_real(&v, INFINITY);
	assert_value(JSON, &v, "null");
	value_seconds(&v, DURATION_NONE);
	assert_value(JSON, &v, "null");
	assert_value(CSV, &v, "\n");
}

/* ---- many rows ---- */

static void long_tables__are_aligned_by_their_first_rows(void **state)
{
	struct output o;
	struct wide_table t = {.out = open_memstream(&o.text, &o.len), .ncolumns = 2, .indent = 2};
	size_t lines = 0;

	(void)state;
	wide_table_add(&t, "n", false);
	wide_table_add(&t, "name", false);
	for (int i = 0; i < 5000; i++) {
		char number[16];

		snprintf(number, sizeof(number), "%d", i == 4999 ? 123456 : i % 100);
		wide_table_add(&t, number, false);
		wide_table_add(&t, "x", true);
		if (i == 2000)
			assert_int_equal(t.texts.len, 0);
	}
	wide_table_flush(&t);
	wide_table_release(&t);
	fclose(t.out);
	for (const char *at = o.text; (at = strchr(at, '\n')); at++)
		lines++;
	assert_int_equal(lines, 5001);
	assert_begins(o.text, "   n  name\n   0  x\n   1  x\n");
	assert_string_equal(o.text + o.len - 29, "\n  97  x\n  98  x\n  123456  x\n");
	assert_non_null(strstr(o.text, "\n  99  x\n   0  x\n"));
	assert_null(strstr(o.text, "\n  0"));
	free(o.text);
}

static void rows__may_be_none(void **state)
{
	static const struct report_column two[] = {{.key = "groups"}, {.key = "name"}};
	static const char *const expected[] = {
		[CSV] = "groups,name\n",
		[JSON] = "{\"rows\": []}\n",
	};

	(void)state;
	for (int format = CSV; format <= JSON; format++) {
		struct output o;

		begin(&o, format, two, 2);
		end(&o, format);
		assert_string_equal(o.text, expected[format]);
		free(o.text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(csv__has_the_columns_with_a_key),
		cmocka_unit_test(json__has_objects_and_no_outer_columns),
		cmocka_unit_test(texts__run_no_formula_and_move_no_cursor),
		cmocka_unit_test(lists__are_arrays_or_sums),
		cmocka_unit_test(places__have_whole_paths),
		cmocka_unit_test(numbers__that_are_none_are_null),
		cmocka_unit_test(long_tables__are_aligned_by_their_first_rows),
		cmocka_unit_test(rows__may_be_none),
	};

	return cmocka_run_group_tests_name("columns", tests, NULL, NULL);
}
