/* Tests `.faultline.yaml`: valid settings, and errors with their positions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "loader/settings.h"

struct read {
	struct diag_list diags;
	struct parsed_settings said;
	struct strbuf text;
};

static void read_text(struct read *r, const char *text)
{
	struct source source;

	*r = (struct read){0};
	source_from_text(&source, ".faultline.yaml", text, strlen(text));
	load_settings(&source, &r->diags, &r->said);
	source_release(&source);
	diag_sort(&r->diags);
}

static void forget(struct read *r)
{
	diag_release(&r->diags);
	parsed_settings_release(&r->said);
	sb_release(&r->text);
}

static void add(struct strbuf *sb, const char *name, const struct scalar *s)
{
	if (s->text)
		sb_addf(sb, "%s %s@%u:%u\n", name, s->text, s->pos.line, s->pos.col);
}

static void assert_said(const char *text, const char *expected)
{
	struct read r;

	read_text(&r, text);
	add(&r.text, "format", &r.said.format);
	add(&r.text, "fail-on", &r.said.fail_on);
	for (size_t i = 0; i < r.said.exclude.len; i++)
		add(&r.text, "exclude", &r.said.exclude.at[i]);
	for (size_t i = 0; i < r.said.codes.len; i++) {
		add(&r.text, "code", &r.said.codes.at[i].code);
		add(&r.text, " in", &r.said.codes.at[i].glob);
		add(&r.text, " is", &r.said.codes.at[i].severity);
	}
	for (size_t i = 0; i < r.diags.all.len; i++)
		sb_addf(&r.text, "%s@%u:%u %s\n", r.diags.all.at[i]->code, r.diags.all.at[i]->pos.line,
		        r.diags.all.at[i]->pos.col, r.diags.all.at[i]->message);
	assert_string_equal(sb_text(&r.text), expected);
	forget(&r);
}

static void settings__are_read_with_their_places(void **state)
{
	(void)state;
	assert_said("format: gcc\nfail-on: warning\nexclude: [vendor, 'x/**']\n",
	            "format gcc@1:9\nfail-on warning@2:10\nexclude vendor@3:11\nexclude x/**@3:19\n");
	assert_said("exclude: vendor\n", "exclude vendor@1:10\n");
	assert_said("ignore: FL4\n", "code FL4@1:9\n");
	assert_said("ignore: [FL4, FL201]\n", "code FL4@1:10\ncode FL201@1:15\n");
	assert_said("ignore: {FL4: a, FL201: [b, c]}\n",
	            "code FL4@1:10\n in a@1:15\ncode FL201@1:18\n in b@1:26\ncode FL201@1:18\n in c@1:29\n");
	assert_said("severity: {FL4: note, FL201: {a: warning, b: error}}\n",
	            "code FL4@1:12\n is note@1:17\ncode FL201@1:23\n in a@1:31\n is warning@1:34\n"
	            "code FL201@1:23\n in b@1:43\n is error@1:46\n");
}

static void nothing__is_said_by_an_empty_file(void **state)
{
	(void)state;
	assert_said("", "");
	assert_said("# nothing\n", "");
	assert_said("{}\n", "");
	assert_said("ignore: []\nseverity: {}\nexclude: []\n", "");
}

static void mistakes__are_told_and_the_rest_is_read(void **state)
{
	(void)state;
	assert_said("ignroe: [FL4]\nformat: gcc\n", "format gcc@2:9\nFL020@1:1 unknown key 'ignroe'\n");
	assert_said("format: [gcc]\nfail-on: note\n", "fail-on note@2:10\nFL022@1:9 expected text, found a list\n");
	assert_said("severity: [FL4]\n", "FL022@1:11 expected a mapping from codes to severities, found a list\n");
	assert_said("ignore: {FL4: {a: b}}\n", "FL022@1:15 expected a pattern for paths, or a list of them, found a mapping\n");
	assert_said("format: gcc\nformat: text\n", "format gcc@1:9\nFL021@2:1 duplicate key 'format'\n");
	assert_said("- a\n", "FL022@1:1 expected a mapping of settings, found a list\n");
	assert_said("format: *x\n", "FL012@1:9 undefined alias: there is no anchor '&x' before it\n");
	assert_said("format: \"gcc\n", "FL001@1:9 this quote is not closed\n");
	assert_said("format: gcc\n---\nformat: text\n", "format gcc@1:9\nFL007@2:1 a second YAML document starts here; a "
	                                                "file must contain only one\n");
}

static void what_a_repository_may_not_say__is_said_where_it_can_be(void **state)
{
	struct read r;

	(void)state;
	read_text(&r, "rules-time: 1h\nrules-memory: 9000\nfaultline: 1\nfail-on: note\n");
	assert_int_equal(r.diags.errors, 3);
	assert_string_equal(r.diags.all.at[0]->code, "FL020");
	assert_string_equal(r.diags.all.at[0]->message,
	                    ".faultline.yaml can't set the time limit of custom rules");
	assert_string_equal(r.diags.all.at[0]->hint,
	                    "use --rules-time on the command line or in FAULTLINE_OPTIONS");
	assert_string_equal(r.said.fail_on.text, "note");
	forget(&r);
}

static const char *why_not(const char *path, size_t most)
{
	struct source source;
	const char *why = NULL;

	assert_false(settings_read_file(&source, path, "s", most, &why));
	return why;
}

static void only_a_regular_file__is_read_and_no_large_one(void **state)
{
	char dir[] = "/tmp/test_settings-XXXXXX", path[64], other[64];
	struct source source;
	const char *why;
	FILE *out;

	(void)state;
	assert_non_null(mkdtemp(dir));
	snprintf(path, sizeof(path), "%s/s", dir);
	snprintf(other, sizeof(other), "%s/link", dir);
	assert_null(why_not(path, 100)); /* the file doesn't exist */
	assert_non_null(out = fopen(path, "w"));
	fputs("format: gcc\n", out);
	fclose(out);
	assert_true(settings_read_file(&source, path, "s", 100, &why));
	source_release(&source);
	assert_non_null(why_not(path, 10));
	assert_int_equal(symlink("s", other), 0);
	assert_string_equal(why_not(other, 100), ".faultline.yaml must not be a symbolic link");
	unlink(other);
	assert_int_equal(mkfifo(other, 0600), 0);
	assert_string_equal(why_not(other, 100), "it is not a regular file");
	unlink(other);
	unlink(path);
	rmdir(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(settings__are_read_with_their_places),
		cmocka_unit_test(nothing__is_said_by_an_empty_file),
		cmocka_unit_test(mistakes__are_told_and_the_rest_is_read),
		cmocka_unit_test(what_a_repository_may_not_say__is_said_where_it_can_be),
		cmocka_unit_test(only_a_regular_file__is_read_and_no_large_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
