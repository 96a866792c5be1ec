/*
 * Tests options from the environment: splitting into words, compared with a real shell, and error
 * messages.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/random.h"
#include "base/shell_words.h"
#include "cli/options.h"
#include "cmd/environment_options_p.h"
#include "io/user_files.h"

/* Returns the words in brackets, or "!" and the error if the text can't be split. */
static char *split(const char *text)
{
	struct arena arena = {0};
	word_list words = {0};
	struct strbuf sb = {0};
	const char *why = NULL;

	if (!shell_split_words(text, &arena, &words, &why))
		sb_addf(&sb, "!%s", why);
	else
		for (size_t i = 0; i < words.len; i++)
			sb_addf(&sb, "[%s]", words.at[i]);
	vec_free(&words);
	arena_release(&arena);
	sb_add(&sb, "");
	return sb.text;
}

static void words__are_split_as_people_expect(void **state)
{
	static const struct { const char *text, *words; } cases[] = {
		{ "", "" },
		{ " \t\n ", "" },
		{ "--quiet  --format gcc", "[--quiet][--format][gcc]" },
		{ "--after 'kill us-1 then heal'", "[--after][kill us-1 then heal]" },
		{ "a\"b c\"d'e f'", "[ab cde f]" },
		{ "'' \"\"", "[][]" },
		{ "a\\ b \\' '\\' \"\\\"\\x\"", "[a b]['][\\][\"\\x]" },
		{ "$HOME * ~ #x", "[$HOME][*][~][#x]" },
		{ "'a", "!a quote is not closed" },
		{ "a\\", "[a\\]" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		char *words = split(cases[i].text);

		assert_string_equal(words, cases[i].words);
		free(words);
	}
}

/*
 * Returns the words as split by sh. The text has no characters that are special only for the shell.
 */
static char *split_by_shell(const char *text)
{
	struct strbuf script = {0}, got = {0};
	char piece[256];
	FILE *shell;

	sb_addf(&script, "set -- %s\nfor w; do printf '[%%s]' \"$w\"; done", text);
	setenv("SCRIPT", sb_text(&script), 1);
	shell = popen("sh -c \"$SCRIPT\" 2>/dev/null", "r");
	assert_non_null(shell);
	while (fgets(piece, sizeof piece, shell))
		sb_add(&got, piece);
	if (pclose(shell) != 0) {
		sb_clear(&got);
		sb_add(&got, "!a quote is not closed");
	}
	sb_release(&script);
	sb_add(&got, "");
	return got.text;
}

static void random_texts__are_split_as_sh_does(void **state)
{
	static const char letters[] = "ab  '\"\\x";
	struct random rng = { 20261217 };

	(void)state;
	for (int round = 0; round < 300; round++) {
		struct strbuf text = {0};
		char *ours, *theirs;

		for (uint32_t n = random_below(&rng, 12); n; n--)
			sb_addc(&text, letters[random_below(&rng, sizeof letters - 1)]);
		sb_addc(&text, 'z'); /* a backslash at the end would escape the newline */
		ours = split(sb_text(&text));
		theirs = split_by_shell(sb_text(&text));
		if (strcmp(ours, theirs))
			fail_msg("<%s>: %s, and sh says %s", sb_text(&text), ours, theirs);
		free(ours);
		free(theirs);
		sb_release(&text);
	}
}

struct choices { bool loud; const char *name; };
static const struct option_row rows[] = {
	{ .name = "loud", .kind = OPTION_FLAG, .offset = offsetof(struct choices, loud) },
	{ .name = "name", .kind = OPTION_TEXT, .offset = offsetof(struct choices, name), .argument = "NAME" },
	{ .name = NULL },
};

/* `wrong` is the expected error, or NULL for none. */
static void assert_heard(const char *text, bool loud, const char *name, const char *wrong)
{
	struct choices set = {0};
	struct parsed_options parsed = {0};
	struct arena arena = {0};
	struct strbuf why = {0};

	setenv("TEST_OPTIONS", text, 1);
	assert_int_equal(options_from_environment("TEST_OPTIONS", rows, &set, &parsed, &arena, &why), !wrong);
	assert_string_equal(sb_text(&why), wrong ? wrong : "");
	if (!wrong) {
		assert_int_equal(set.loud, loud);
		assert_string_equal(set.name ? set.name : "-", name);
	}
	vec_free(&parsed.words);
	arena_release(&arena);
	sb_release(&why);
}

static void mistakes__name_the_variable(void **state)
{
	(void)state;
	assert_heard("", false, "-", NULL);
	assert_heard("--loud --name='a b'", true, "a b", NULL);
	assert_heard("--lout", false, "-", "TEST_OPTIONS: unknown option '--lout'; did you mean '--loud'?");
	assert_heard("--name 'x", false, "-", "TEST_OPTIONS: a quote is not closed");
	assert_heard("--loud a.yaml", false, "-", "TEST_OPTIONS: it is for options, and 'a.yaml' is none");
	assert_heard("--loud -- --name", false, "-", "TEST_OPTIONS: it is for options, and '--name' is none");
	assert_heard("--help", false, "-", "TEST_OPTIONS: '--help' is for the command line");
}

struct overridable { bool quiet, tolerance, record; const char *select, *ignore, *after; };
#define CHECK_ROW(name_, kind_) \
	{ .name = #name_, .kind = (kind_), .offset = offsetof(struct overridable, name_), .argument = "" }
static const struct option_row check_rows[] = {
	CHECK_ROW(quiet, OPTION_FLAG), CHECK_ROW(tolerance, OPTION_FLAG), CHECK_ROW(record, OPTION_FLAG),
	CHECK_ROW(select, OPTION_TEXT), CHECK_ROW(ignore, OPTION_TEXT), CHECK_ROW(after, OPTION_TEXT),
	{ .name = NULL },
};

/* Returns the options that apply, with those of the environment and then the command line. */
static struct overridable options_of(const char *environment, const char *option, const char *value)
{
	char *argv[] = { "check", (char *)option, (char *)value, NULL };
	struct overridable set = {0};
	struct parsed_options parsed = {0};
	struct arena arena = {0};
	struct strbuf why = {0};

	setenv("TEST_OPTIONS", environment, 1);
	assert_true(options_from_environment("TEST_OPTIONS", check_rows, &set, &parsed, &arena, &why));
	parsed.source = SOURCE_COMMAND_LINE;
	assert_int_equal(options_parse(check_rows, value ? 3 : 2, argv, &set, &parsed, &why), OPTIONS_OK);
	drop_overridden_options(check_rows, &set, &parsed);
	assert_int_equal(parsed.sources[4], set.ignore ? SOURCE_ENVIRONMENT : SOURCE_NONE);
	vec_free(&parsed.words);
	arena_release(&arena);
	sb_release(&why);
	return set;
}

static void the_command_line__drops_what_contradicts_it(void **state)
{
	(void)state;
	assert_null(options_of("--ignore FL201", "--select", "FL201").ignore);
	assert_non_null(options_of("--ignore FL201", "--after", "kill a").ignore);
	assert_non_null(options_of("--ignore FL201 --select FL2", "--quiet", NULL).ignore);
	assert_false(options_of("--quiet", "--tolerance", NULL).quiet);
	assert_true(options_of("--tolerance --quiet", "--record", NULL).quiet);
	assert_false(options_of("--record", "--after", "kill a").record);
	assert_null(options_of("--after 'kill a'", "--record", NULL).after);
}

/* Accounts of services can have a home that was never created. It must stay so. */
static void sessions__need_a_home_that_exists(void **state)
{
	const char *why;

	(void)state;
	unsetenv("XDG_STATE_HOME");
	unsetenv("FAULTLINE_JOURNAL");
	setenv("HOME", "/nonexistent/home", 1);
	assert_null(user_journal_path(NULL, &why));
	assert_non_null(strstr(why, "HOME doesn't exist"));
	setenv("HOME", "/", 1);
	char *path = user_journal_path(NULL, &why);
	assert_non_null(path);
	free(path);
	setenv("HOME", "/nonexistent/home", 1);
	setenv("XDG_STATE_HOME", "/tmp/new", 1);
	path = user_journal_path(NULL, &why);
	assert_string_equal(path, "/tmp/new/faultline/journal.db");
	free(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words__are_split_as_people_expect),
		cmocka_unit_test(random_texts__are_split_as_sh_does),
		cmocka_unit_test(mistakes__name_the_variable),
		cmocka_unit_test(the_command_line__drops_what_contradicts_it),
		cmocka_unit_test(sessions__need_a_home_that_exists),
	};

	return cmocka_run_group_tests_name("environment", tests, NULL, NULL);
}
