/*
 * Tests known facts about real systems, from documentation, source code or incidents, by running
 * the program.
 *
 * The cases are in tests/truth. Each line is a JSON object:
 *
 *   name, why         what is tested, and the source of the answer
 *   yaml              the text of the placement file that replaces FILE in 'run'
 *   files             texts of other files by name, such as exports
 *   run               arguments of the program
 *   exit              expected exit status, or null for any
 *   groups            expected members of 'groups' in the JSON output, by service and name
 *   codes, not_codes  codes that are or aren't among the findings of the JSON output
 *   text, not_text    extended regular expressions, ignoring case, that the output matches or
 *                     doesn't match
 */
#include <regex.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>
#include <jansson.h>

#include "base/strbuf.h"
#include "lib/randoms.h"

/* natural.jsonl has the first answers to files as newcomers type them */
static const char *const all_cases[] = {"tests/truth/cases.jsonl", "tests/truth/natural.jsonl",
                                        "tests/truth/vendors.jsonl", "tests/truth/optimism.jsonl"};
#define LINE_MAX_BYTES (1 << 16)

static char directory[] = "/tmp/faultline-truth-XXXXXX";
static const char file[] = "case.yaml";

/* ---- running the program ---- */

/* Changes a file in the directory of the cases. With NULL, removes it. */
static void write_file(const char *name, const char *text)
{
	CLEANUP(sb_release) struct strbuf path = {0};
	FILE *f;

	sb_addf(&path, "%s/%s", directory, name);
	if (!text) {
		assert_int_equal(unlink(sb_text(&path)), 0);
		return;
	}
	f = fopen(sb_text(&path), "w");
	assert_non_null(f);
	fputs(text, f);
	assert_int_equal(fclose(f), 0);
}

static void add_quoted(struct strbuf *sb, const char *word)
{
	sb_add(sb, " '");
	for (; *word; word++)
		sb_addf(sb, *word == '\'' ? "'\\%c'" : "%c", *word);
	sb_add(sb, "'");
}

/*
 * Returns the exit status. `ret` is set to standard output and, unless it is JSON, standard error.
 */
static int run(const json_t *words, bool json, struct strbuf *ret)
{
	CLEANUP(sb_release) struct strbuf command = {0};
	const json_t *word;
	char part[4096];
	size_t i, n;
	FILE *out;

	assert_non_null(getenv("FAULTLINE"));
	sb_addf(&command, "cd %s && FAULTLINE_JOURNAL=/dev/null", directory);
	add_quoted(&command, getenv("FAULTLINE"));
	json_array_foreach(words, i, word)
		add_quoted(&command, strcmp(json_string_value(word), "FILE") ? json_string_value(word) : file);
	sb_add(&command, json ? " 2>/dev/null" : " 2>&1");
	out = popen(sb_text(&command), "r");
	assert_non_null(out);
	while ((n = fread(part, 1, sizeof(part), out)) > 0)
		sb_addn(ret, part, n);
	int status = pclose(out);
	return WEXITSTATUS(status);
}

/* ---- comparisons, which return the number of differences ---- */

static bool matches(const char *text, const char *expression)
{
	regex_t r;
	bool found;

	if (regcomp(&r, expression, REG_EXTENDED | REG_ICASE | REG_NOSUB))
		fail_msg("not a regular expression: %s", expression);
	found = regexec(&r, text, 0, NULL, 0) == 0;
	regfree(&r);
	return found;
}

static size_t compare_text(const char *text, const json_t *expressions, bool wanted)
{
	const json_t *one;
	size_t i, wrong = 0;

	json_array_foreach(expressions, i, one)
		if (matches(text, json_string_value(one)) != wanted) {
			print_error("  %s: /%s/\n", wanted ? "nothing matches" : "something matches", json_string_value(one));
			wrong++;
		}
	return wrong;
}

static const json_t *shard_in(const json_t *report, const json_t *wanted)
{
	const json_t *shard;
	size_t i;

	json_array_foreach(json_object_get(report, "groups"), i, shard)
		if (json_equal(json_object_get(shard, "service"), json_object_get(wanted, "service")) &&
		    json_equal(json_object_get(shard, "name"), json_object_get(wanted, "name")))
			return shard;
	return NULL;
}

static bool same_value(const json_t *a, const json_t *b)
{
	return json_is_number(a) && json_is_number(b) ? json_number_value(a) == json_number_value(b) : json_equal(a, b);
}

static size_t compare_shards(const json_t *report, const json_t *shards)
{
	const json_t *wanted, *value;
	size_t i, wrong = 0;
	const char *key;

	json_array_foreach(shards, i, wanted) {
		const json_t *shard = shard_in(report, wanted);

		assert_non_null(shard);
		json_object_foreach((json_t *)wanted, key, value)
			if (!same_value(json_object_get(shard, key), value)) {
				char *is = json_dumps(json_object_get(shard, key), JSON_ENCODE_ANY);

				print_error("  %s is %s\n", key, is ? is : "absent");
				free(is);
				wrong++;
			}
	}
	return wrong;
}

static bool has_code(const json_t *report, const char *code)
{
	const json_t *one, *finding;
	size_t i, k;

	json_array_foreach(json_object_get(report, "files"), i, one)
		json_array_foreach(json_object_get(one, "diagnostics"), k, finding)
			if (!strcmp(json_string_value(json_object_get(finding, "code")), code))
				return true;
	return false;
}

static size_t compare_codes(const json_t *report, const json_t *codes, bool wanted)
{
	const json_t *code;
	size_t i, wrong = 0;

	json_array_foreach(codes, i, code)
		if (has_code(report, json_string_value(code)) != wanted) {
			print_error("  %s %s\n", wanted ? "no" : "unexpected", json_string_value(code));
			wrong++;
		}
	return wrong;
}

/* ---- the cases ---- */

static size_t try_case(const json_t *c)
{
	const json_t *shards = json_object_get(c, "groups"), *codes = json_object_get(c, "codes"),
	             *not_codes = json_object_get(c, "not_codes"), *status = json_object_get(c, "exit"),
	             *files = json_object_get(c, "files"), *text;
	bool json = shards || codes || not_codes;
	CLEANUP(sb_release) struct strbuf out = {0};
	size_t wrong = 0;
	const char *name;
	int got;

	write_file(file, json_string_value(json_object_get(c, "yaml")) ? json_string_value(json_object_get(c, "yaml")) : "");
	json_object_foreach((json_t *)files, name, text)
		write_file(name, json_string_value(text));
	got = run(json_object_get(c, "run"), json, &out);
	json_object_foreach((json_t *)files, name, text)
		write_file(name, NULL);
	if (json_is_integer(status) && json_integer_value(status) != got) {
		print_error("  exit status %d\n", got);
		wrong++;
	}
	wrong += compare_text(sb_text(&out), json_object_get(c, "text"), true);
	wrong += compare_text(sb_text(&out), json_object_get(c, "not_text"), false);
	if (json) {
		json_t *report = json_loads(sb_text(&out), 0, NULL);

		assert_non_null(report);
		wrong += compare_shards(report, shards) + compare_codes(report, codes, true) +
		         compare_codes(report, not_codes, false);
		json_decref(report);
	}
	if (wrong)
		print_error("%s: %s\n", json_string_value(json_object_get(c, "name")),
		            json_string_value(json_object_get(c, "why")));
	return wrong;
}

/* Returns how many cases fail, and adds the number of all to *ret_n. */
static size_t try_cases(const char *path, size_t *ret_n)
{
	FILE *cases = fopen(path, "r");
	char *line = malloc(LINE_MAX_BYTES);
	size_t wrong = 0;

	assert_non_null(line);
	if (!cases)
		fail_msg("cannot open '%s': run tests in the top directory of the project", path);
	while (fgets(line, LINE_MAX_BYTES, cases)) {
		json_t *c = json_loads(line, 0, NULL);

		assert_non_null(c);
		wrong += is_sampled(*ret_n) && try_case(c) > 0;
		json_decref(c);
		++*ret_n;
	}
	fclose(cases);
	free(line);
	return wrong;
}

static void systems_behave_as_documented(void **state)
{
	size_t n = 0, wrong = 0;

	(void)state;
	for (size_t i = 0; i < sizeof(all_cases) / sizeof(*all_cases); i++)
		wrong += try_cases(all_cases[i], &n);
	print_message("%zu cases\n", n);
	assert_true(n > 50);
	assert_int_equal(wrong, 0);
}

static int set_up(void **state)
{
	(void)state;
	return mkdtemp(directory) ? 0 : -1;
}

static int tear_down(void **state)
{
	(void)state;
	write_file(file, NULL);
	return rmdir(directory);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(systems_behave_as_documented)};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
