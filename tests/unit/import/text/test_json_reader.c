/*
 * Tests the streaming JSON reader: valid and invalid texts, error messages with positions, and a
 * comparison with jansson.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "base/random.h"
#include "import/text/json_reader_p.h"
#include "import/text/slice_p.h"
#include "import/text/text_locator_p.h"

#define COUNT(a) (sizeof(a) / sizeof(*(a)))

/* ---- reading a complete text ---- */

struct reading {
	struct arena arena;
	struct jr jr;
	struct strbuf events; /* in the form "{a:1 b:[...] }" */
};

static void add_event(struct reading *r)
{
	const struct jr *j = &r->jr;

	if (j->event != JR_CLOSE && j->key.at)
		sb_addf(&r->events, "%.*s:", (int)j->key.len, j->key.at);
	switch (j->event) {
	case JR_OBJECT: sb_add(&r->events, "{ "); break;
	case JR_ARRAY: sb_add(&r->events, "[ "); break;
	case JR_CLOSE: sb_add(&r->events, ") "); break;
	case JR_STRING: sb_addf(&r->events, "'%.*s' ", (int)j->value.len, j->value.at); break;
	default: sb_addf(&r->events, "%.*s ", (int)j->value.len, j->value.at);
	}
}

static void read_as(struct reading *r, const char *text, size_t len, bool shell)
{
	*r = (struct reading){0};
	jr_init(&r->jr, (struct slice){text, len}, &r->arena);
	r->jr.shell = shell;
	while (jr_next(&r->jr) != JR_END)
		add_event(r);
}

static void read_all(struct reading *r, const char *text, size_t len)
{
	read_as(r, text, len, false);
}

static void end(struct reading *r)
{
	arena_release(&r->arena);
	sb_release(&r->events);
}

/* Returns whether the text is a single valid JSON value. */
static bool is_json(const char *text, size_t len)
{
	struct reading r;

	read_all(&r, text, len);
	struct slice rest = slice_between(r.jr.at, r.jr.end);
	bool ok = !r.jr.fault;
	for (size_t i = 0; i < rest.len; i++)
		ok &= strchr(" \t\r\n", rest.at[i]) && rest.at[i];
	end(&r);
	return ok;
}

/* ---- conformance, with the cases of JSONTestSuite ---- */

static const char *const accepted[] = {
	"[[]   ]", "[\"\"]", "[]", "[\"a\"]", "[false]", "[null, 1, \"1\", {}]", "[null]", "[1\n]", " [1]", "[1,null,null,null,2]",
	"[2] ", "[123e65]", "[0e+1]", "[0e1]", "[ 4]", "[-0.000000000000000000000000000000000000000000000000000000000000001]",
	"[20e1]", "[-0]", "[-123]", "[-1]", "[1E22]", "[1E-2]", "[1E+2]", "[123e45]", "[123.456e78]", "[1e-2]", "[123]",
	"[123.456789]", "{\"asd\":\"sdf\", \"dfg\":\"fgh\"}", "{\"asd\":\"sdf\"}", "{\"a\":\"b\",\"a\":\"c\"}", "{}", "{\"\":0}",
	"{\"foo\\u0000bar\": 42}", "{ \"min\": -1.0e+28, \"max\": 1.0e+28 }", "{\"a\":[]}", "{\n\"a\": \"b\"\n}",
	"[\"\\u0060\\u012a\\u12AB\"]", "[\"\\uD801\\udc37\"]", "[\"\\ud83d\\ude39\\ud83d\\udc8d\"]", "[\"\\\"\\\\\\/\\b\\f\\n\\r\\t\"]",
	"[\"\\\\u0000\"]", "[\"\\\"\"]", "[\"a/*b*/c/*d//e\"]", "[\"\\\\a\"]", "[\"\\u0012\"]", "[\"\\uFFFF\"]", "[\"asd\"]",
	"[ \"asd\"]", "[\"\xf4\x8f\xbf\xbf\"]", "[\"\xef\xbf\xbf\"]", "[\"\\u0000\"]", "[\"\\u002c\"]", "[\"\xcf\x80\"]",
	"[\"\\uA66D\"]", "\" \"", "[\"\xe2\x80\xa8\"]", "[\"\\u0061\\u30af\\u30EA\\u30b9\"]", "[\"\x7f\"]", "[\"\xe2\x8d\x82\xe3\x88\xb4\"]",
	"false", "42", "-0.1", "null", "\"asd\"", "true", "\"\"", "[\"a\"]\n", "[true]", " [] ", "[18446744073709551615]",
};

static const char *const refused[] = {
	"[1 true]", "[a\xe5]", "[\"\": 1]", "[\"\"],", "[,1]", "[1,,2]", "[\"x\",,]", "[\"x\"]]", "[\"\",]", "[\"x\"", "[x", "[3[4]]",
	"[\xff]", "[1:2]", "[,]", "[-]", "[   , \"\"]", "[\"a\",\n4\n,1,", "[1,]", "[1,,]", "[*]", "[\"\"", "[1,\n1\n,1", "[{}",
	"[fals]", "[nul]", "[tru]", "123\0", "[++1234]", "[+1]", "[+Inf]", "[-01]", "[-1.0.]", "[-2.]", "[-NaN]", "[.-1]",
	"[.2e-3]", "[0.1.2]", "[0.3e+]", "[0.3e]", "[0.e1]", "[0E+]", "[0E]", "[0e+]", "[0e]", "[1.0e+]", "[1.0e-]", "[1.0e]",
	"[1 000.0]", "[1eE2]", "[2.e+3]", "[2.e-3]", "[2.e3]", "[9.e+]", "[Inf]", "[NaN]", "[\xef\xbc\x91]", "[1+2]", "[0x1]",
	"[0x42]", "[Infinity]", "[0e+-1]", "[-123.123foo]", "[123\xe5]", "[1e1\xe5]", "[0\xe5]", "[-Infinity]", "[-foo]", "[- 1]",
	"[-012]", "[-.123]", "[-1x]", "[1ea]", "[1e\xe5]", "[1.]", "[.123]", "[1.2a-3]", "[1.8011670033376514H-308]", "[012]",
	"[\"x\", truth]", "{[: \"x\"}\n", "{\"x\", null}", "{\"x\"::\"b\"}", "{\"a\":\"a\" 123}", "{key: 'value'}", "{\"\xb9\":\"0\",}",
	"{\"a\" b}", "{:\"b\"}", "{\"a\" \"b\"}", "{\"a\":", "{\"a\"", "{1:1}", "{9999E9999:1}", "{null:null,null:null}",
	"{\"id\":0,,,,,}", "{'a':0}", "{\"id\":0,}", "{\"a\":\"b\"}/**/", "{\"a\":\"b\"}//", "{\"a\":\"b\",,\"c\":\"d\"}", "{a: \"b\"}",
	"{\"a\":\"a", "{ \"foo\" : \"bar\", \"a\" }", "{\"a\":\"b\"}#", " ", "[\"\\uD800\\\"]", "[\"\\uD800\\u\"]", "[\"\\uD800\\u1\"]",
	"[\"\\uD800\\u1x\"]", "[\xc3\xa9]", "[\"\\\\\\\"]", "[\"\\\t\"]", "[\"\\\xf0\x9f\x8c\x80\"]", "[\"\\\"]", "[\"\\u00A\"]",
	"[\"\\uD834\\uDd\"]", "[\"\\uD800\\uD800\\x\"]", "[\"\\a\"]", "[\"\\uqqqq\"]", "[\"\\\xe5\"]", "[\\u0020\"asd\"]", "[\\n]", "\"",
	"['single quote']", "abc", "[\"\\", "[\"new\nline\"]", "[\"\t\"]", "\"\\UA66D\"", "\"\"x", "<.>", "[<null>]", "[1]x", "[1]]",
	"[\"asd]", "a\xc3\xa5", "[True]", "1]", "{\"x\": true,", "[][]", "]", "\xef\xbb{}", "\xe5", "[", "", "2@", "{}}", "{\"\":",
	"{\"a\":/*comment*/\"b\"}", "{\"a\": true} \"x\"", "['", "[\"a", "{", "{]", "{,", "{[", "{\"a", "{'a'", "[\"\\{[\"\\{", "*",
	"{\"a\":\"b\"}#{}", "[\\u000A\"\"]", "[1", "[ false, nul", "[ true, fals", "[ false, tru", "{\"asd\":\"asd\"", "\xc3\xa5",
	"[\xe2\x81\xa0]", "[\f]", "[\xc2\xa0]",
	/*
	 * the standard allows either result for these; invalid characters and invalid UTF-8 are errors
	 * here
	 */
	"[\"\\uDADA\"]", "[\"\\uD888\\u1234\"]", "[\"\\uD800\\n\"]", "[\"\\uDd1ea\"]", "[\"\\uDFAA\"]", "[\"\xff\"]", "[\"\xc0\xaf\"]",
	"[\"\xed\xa0\x80\"]", "[\"\x81\"]", "[\"\xf4\xbf\xbf\xbf\"]", "[\"\xe6\x97\xa5\xd1\x88\xfa\"]",
};

static void every_value_of_json__is_accepted(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT(accepted); i++)
		if (!is_json(accepted[i], strlen(accepted[i])))
			fail_msg("refused: %s", accepted[i]);
}

static void what_is_no_json__is_refused(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT(refused); i++) {
		size_t len = strlen(refused[i]) + !strcmp(refused[i], "123"); /* includes the NUL */
		if (is_json(refused[i], len))
			fail_msg("accepted: %s", refused[i]);
	}
}

/* ---- output of MongoDB shells ---- */

static void the_notation_of_shells__is_read_as_the_values_it_stands_for(void **state)
{
	static const struct { const char *text, *events, *fault; } cases[] = {
		{"{ _id: 0, 'a b': 'x', $c: -1.5 }", "{ _id:0 a b:'x' $c:-1.5 ) ", NULL},
		{"{ t: Long('2'), d: ISODate(\"2026-01-01\"), n: NumberLong(3) }", "{ t:'2' d:'2026-01-01' n:3 ) ", NULL},
		{"[ Timestamp({ t: 1, i: 2 }), new Date('x)'), undefined, ObjectId() ]", "[  'x)'   ) ", NULL},
		{"{ h: Binary(Buffer.from('00', 'hex'), 0), k: 1 }", "{ h: k:1 ) ", NULL},
		{"{ m: \"it's\" +\n   ' long', n: `q` }", "{ m:'it's' n:'q' ) ", NULL},
		{"[ [Object], 1 ]", "[ ", "the shell left out values here"},
		{"[ 1, ... 2 more items ]", "[ 1 ", "the shell left out values here"},
		{"{ a: 'open }", "{ ", "this quote is not closed"},
		{"{ a: Long('2' }", "{ ", "'Long(…)' is what a shell prints, and no JSON"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct reading r;
		read_as(&r, cases[i].text, strlen(cases[i].text), true);
		if (strcmp(sb_text(&r.events), cases[i].events) != 0 ||
		    strcmp(r.jr.fault ? r.jr.fault : "", cases[i].fault ? cases[i].fault : "") != 0)
			fail_msg("%s: %s(%s)", cases[i].text, sb_text(&r.events), r.jr.fault ? r.jr.fault : "");
		end(&r);
	}
}

static void json__is_the_same_in_the_notation_of_shells(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT(accepted); i++) {
		struct reading json, shell;
		read_as(&json, accepted[i], strlen(accepted[i]), false);
		read_as(&shell, accepted[i], strlen(accepted[i]), true);
		assert_string_equal(sb_text(&json.events), sb_text(&shell.events));
		assert_null(shell.jr.fault);
		end(&json);
		end(&shell);
	}
}

static void nesting__ends_at_a_hundred(void **state)
{
	char text[401];

	(void)state;
	for (int depth = 100; depth <= 101; depth++) {
		memset(text, '[', (size_t)depth);
		memset(text + depth, ']', (size_t)depth);
		assert_int_equal(is_json(text, (size_t)depth * 2), depth == 100);
	}
}

/* ---- error messages ---- */

static void faults__say_what_was_seen_and_where(void **state)
{
	static const struct { const char *text, *said, *token, *path; bool early; } cases[] = {
		{"{\"a\": NumberLong(5)}", "'NumberLong(…)' is what a shell prints, and no JSON", "NumberLong", "a"},
		{"{a: 1}", "the key 'a' stands without quotes, which is no JSON", "a", ""},
		{"[1, NaN]", "'NaN' is no value of JSON", "NaN", "[1]"},
		{"[1, -Infinity]", "not a number as JSON writes them", "-Infinity", "[1]"},
		{"[1, 2,]", "a comma after the last value, which JSON does not have", ",", "[1]"},
		{"{\"x\": [0, {\"y\": 'z'}]}", "text in single quotes, which is no JSON", "'", "x[1].y"},
		{"[1 2]", "',' or ']' is expected here, not '2'", "2", "[0]"},
		{"[1, // one\n2]", "a comment, which JSON does not have", "/", "[1]"},
		{"[\"\\ud83d\"]", "half of a surrogate pair, which is no character", "\\ud83d", "[0]"},
		{"[\"\xff\"]", "a byte that is no UTF-8", "\xff", "[0]"},
		{"{\"a\": [1", "the text ends before its JSON does", "", "a[0]", true},
		{"{\"a\": tru", "the text ends before its JSON does", "", "a", true},
		{"{\"a\": \"tr", "the text ends before its JSON does", "", "a", true},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct reading r;
		struct strbuf path = {0};
		read_all(&r, cases[i].text, strlen(cases[i].text));
		assert_string_equal(r.jr.fault, cases[i].said);
		assert_true(slice_is(r.jr.token, cases[i].token));
		assert_int_equal(r.jr.truncated, cases[i].early);
		jr_add_path(&r.jr, &path);
		assert_string_equal(sb_text(&path), cases[i].path);
		sb_release(&path);
		end(&r);
	}
}

static void places__count_lines_and_characters(void **state)
{
	static const char text[] = "\xef\xbb\xbf{\r\n \"\xc3\xa9\": 1,\n\"x\": 12}";
	struct text_locator p = new_text_locator(slice_of(text), 3);
	struct src_pos one = locate_text(&p, (struct slice){strstr(text, "12"), 2});
	struct src_pos other =
		locate_text(&p, (struct slice){strstr(text, " 1,") + 1, 1}); /* to an earlier position */

	(void)state;
	assert_int_equal(one.line, 3);
	assert_int_equal(one.col, 6);
	assert_int_equal(one.width, 2);
	assert_int_equal(one.file, 3);
	assert_int_equal(other.line, 2);
	assert_int_equal(other.col, 7);
}

/* ---- reading objects into structures ---- */

struct record { struct slice name; uint64_t id, count; bool on; };

static void count_member(struct jr *j, void *target)
{
	(void)j;
	((struct record *)target)->count++;
}

static void count_members(struct jr *j, void *target)
{
	jr_each(j, count_member, target);
}

static void fields__are_found_among_others(void **state)
{
	static const char text[] = "{\"x\": {\"id\": 1, \"y\": [[]]}, \"members\": [1, {\"id\": 2}, [3]], \"id\": 17344006751478806447, "
	                           "\"on\": true, \"id2\": \"no\", \"name\": {\"$oid\": \"a\\u0062c\"}}";
	struct arena arena = {0};
	struct record record = {0};
	const struct jr_field fields[] = {
		{"name", .text = &record.name}, {"id", .number = &record.id}, {"on", .flag = &record.on},
		{"members", .call = count_members}, {.path = NULL},
	};
	struct jr j;

	(void)state;
	jr_init(&j, slice_of(text), &arena);
	jr_next(&j);
	jr_fields(&j, fields, &record);
	assert_null(j.fault);
	assert_int_equal(jr_next(&j), JR_END);
	assert_true(record.id == 17344006751478806447u);
	assert_int_equal(record.count, 3);
	assert_true(record.on);
	assert_true(slice_is(record.name, "abc"));
	arena_release(&arena);
}

struct server { struct slice site, rack, place; slice_list names; number_list ports; };

static void paths__lead_into_objects_and_arrays(void **state)
{
	static const char text[] = "{\"labels\": {\"a\": 1}, \"sites\": {\"name\": \"no\"}, \"ports\": [[1, 2], {}, [3]], "
	                           "\"site\": {\"rack\": {\"name\": \"r1\"}, \"name\": \"s1\", \"x\": {\"name\": \"no\"}}, "
	                           "\"disks\": {\"x\": {\"name\": \"d1\"}, \"y\": [{\"name\": \"no\"}], \"z\": {\"name\": null}}}";
	struct arena arena = {0};
	struct server server = {0};
	const struct jr_field fields[] = {
		{"site.name", .text = &server.site}, {"site.rack.name", .text = &server.rack},
		{"disks.*.name", .texts = &server.names}, {"ports[][]", .numbers = &server.ports},
		{"labels", .place = &server.place}, {.path = NULL},
	};
	struct jr j, again;

	(void)state;
	jr_init(&j, slice_of(text), &arena);
	jr_next(&j);
	jr_fields(&j, fields, &server);
	assert_null(j.fault);
	assert_true(slice_is(server.site, "s1") && slice_is(server.rack, "r1"));
	assert_int_equal(server.names.len, 2); /* null is an empty text */
	assert_true(slice_is(server.names.at[0], "d1") && !server.names.at[1].len);
	assert_int_equal(server.ports.len, 3);
	assert_int_equal(server.ports.at[2], 3);
	jr_reopen(&j, server.place, &again);
	assert_true(jr_more(&again, jr_enter(&again, JR_OBJECT)) && jr_key_is(&again, "a"));
	vec_free(&server.names);
	vec_free(&server.ports);
	arena_release(&arena);
}

/* ---- comparison with jansson ---- */

static void add_tree(struct strbuf *sb, const json_t *value);

static void add_members(struct strbuf *sb, const json_t *value)
{
	const char *key;
	json_t *member;
	size_t i;

	json_object_foreach((json_t *)value, key, member) {
		sb_addf(sb, "%s:", key);
		add_tree(sb, member);
	}
	json_array_foreach(value, i, member)
		add_tree(sb, member);
	sb_add(sb, ") ");
}

static void add_tree(struct strbuf *sb, const json_t *value)
{
	switch (json_typeof(value)) {
	case JSON_OBJECT: sb_add(sb, "{ "); add_members(sb, value); break;
	case JSON_ARRAY: sb_add(sb, "[ "); add_members(sb, value); break;
	case JSON_STRING: sb_addf(sb, "'%s' ", json_string_value(value)); break;
	case JSON_INTEGER: sb_addf(sb, "%lld ", (long long)json_integer_value(value)); break;
	case JSON_REAL: sb_add(sb, "real "); break;
	default: sb_addf(sb, "%s ", json_is_true(value) ? "true" : json_is_false(value) ? "false" : "null");
	}
}

static json_t *random_value(struct random *r, int depth)
{
	static const char *const texts[] = {"", "a", "\xc3\xa9\xf0\x9f\x98\x80", "\"\\/\b\n", "\x7f", "{", "1"};
	json_t *value;
	char key[8];

	switch (random_below(r, depth ? 7 : 4)) {
	case 0: return json_integer((json_int_t)random_below(r, 1000) - 500);
	case 1: return json_string(texts[random_below(r, COUNT(texts))]);
	case 2: return json_boolean(random_below(r, 2));
	case 3: return json_null();
	case 4: case 5:
		value = json_array();
		for (uint64_t n = random_below(r, 5); n; n--)
			json_array_append_new(value, random_value(r, depth - 1));
		return value;
	default:
		value = json_object();
		for (uint64_t n = random_below(r, 5); n; n--) {
			snprintf(key, sizeof(key), "k%d", (int)n);
			json_object_set_new(value, key, random_value(r, depth - 1));
		}
		return value;
	}
}

/* `changed` means that the text can have duplicate keys, which jansson handles differently. */
static void assert_same(const char *text, size_t len, bool changed)
{
	json_error_t error;
	json_t *tree = json_loadb(text, len, JSON_DECODE_ANY | JSON_ALLOW_NUL, &error);
	struct strbuf expected = {0};
	struct reading r;

	if (tree != NULL && !is_json(text, len))
		fail_msg("jansson takes it, and we do not: %.*s", (int)len, text);
	if (tree == NULL && is_json(text, len))
		fail_msg("we take it, and jansson says '%s': %.*s", error.text, (int)len, text);
	if (tree && !changed) {
		read_all(&r, text, len);
		add_tree(&expected, tree);
		if (!strstr(sb_text(&expected), "real") && !memchr(text, '\0', len))
			assert_string_equal(sb_text(&r.events), sb_text(&expected));
		end(&r);
	}
	sb_release(&expected);
	json_decref(tree);
}

static void random_values__are_read_as_jansson_reads_them(void **state)
{
	static const size_t formats[] = {JSON_COMPACT, JSON_INDENT(2), JSON_ENSURE_ASCII, JSON_ESCAPE_SLASH};
	struct random r = {20261121};

	(void)state;
	for (int i = 0; i < 3000; i++) {
		json_t *value = random_value(&r, 5);
		char *text = json_dumps(value, JSON_ENCODE_ANY | formats[random_below(&r, COUNT(formats))]);
		size_t len = strlen(text);
		assert_same(text, len, false);
		if (len > 1)
			assert_same(text, random_below(&r, (uint32_t)len), false); /* truncated */
		if (len) { /* replaces one byte with a significant one */
			text[random_below(&r, (uint32_t)len)] = "{}[]\",:\\0123-.eEtfn \n\x80"[random_below(&r, 22)];
			assert_same(text, len, true);
		}
		free(text);
		json_decref(value);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_value_of_json__is_accepted),
		cmocka_unit_test(what_is_no_json__is_refused),
		cmocka_unit_test(the_notation_of_shells__is_read_as_the_values_it_stands_for),
		cmocka_unit_test(json__is_the_same_in_the_notation_of_shells),
		cmocka_unit_test(nesting__ends_at_a_hundred),
		cmocka_unit_test(faults__say_what_was_seen_and_where),
		cmocka_unit_test(places__count_lines_and_characters),
		cmocka_unit_test(fields__are_found_among_others),
		cmocka_unit_test(paths__lead_into_objects_and_arrays),
		cmocka_unit_test(random_values__are_read_as_jansson_reads_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
