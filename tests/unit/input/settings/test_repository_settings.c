/*
 * Tests which `.faultline.yaml` files apply to a file: how far up the search goes, and when it
 * ends.
 */
#include <ftw.h>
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

#include "base/path.h"
#include "base/strbuf.h"
#include "input/settings/repository_settings.h"

static char top[64];

static int enter_folder(void **state)
{
	(void)state;
	strcpy(top, "/tmp/test_repository_settings-XXXXXX");
	return mkdtemp(top) ? chdir(top) : -1;
}

static int forget(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	(void)st;
	(void)kind;
	(void)ftw;
	return remove(path);
}

static int remove_folder(void **state)
{
	(void)state;
	return chdir("/") || nftw(top, forget, 8, FTW_DEPTH | FTW_PHYS);
}

/* Creates a file and its directories. */
static void make(const char *path, const char *text)
{
	char folder[128];
	FILE *out;

	for (const char *at = strchr(path, '/'); at; at = strchr(at + 1, '/')) {
		snprintf(folder, sizeof folder, "%.*s", (int)(at - path), path);
		mkdir(folder, 0755);
	}
	out = fopen(path, "w");
	assert_non_null(out);
	fputs(text, out);
	fclose(out);
}

/* Expects these settings files, starting with the nearest. */
static void assert_chain(struct settings_file *f, const char *expected)
{
	struct strbuf sb = {0};

	for (; f; f = f->parent)
		sb_addf(&sb, "%s%s", sb.len ? " " : "", f->source.name);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void they_are_looked_for__up_to_the_top_of_the_repository(void **state)
{
	struct repository_settings s = {0};

	(void)state;
	make("r/.git/HEAD", "");
	make(".faultline.yaml", "fail-on: note\n");
	make("r/.faultline.yaml", "fail-on: note\n");
	make("r/a/b/.faultline.yaml", "format: gcc\n");
	make("r/a/module/.git", "gitdir: elsewhere\n");
	make("r/a/module/x/a.yaml", "");
	assert_chain(settings_for(&s, "r/a/b/any.yaml"), "r/a/b/.faultline.yaml r/.faultline.yaml");
	assert_chain(settings_for(&s, "r/a/any.yaml"), "r/.faultline.yaml");
	assert_chain(settings_for(&s, "r/a/module/x/any.yaml"), "");
	assert_chain(settings_for(&s, "nosuch/any.yaml"), "");
	assert_int_equal(s.files.len, 2);
	repository_settings_release(&s);
}

/* A link could disclose another file. The other settings still apply. */
static void what_is_no_file__is_an_error_with_its_name(void **state)
{
	struct repository_settings s = {0};

	(void)state;
	make("r/.git/HEAD", "");
	make("r/.faultline.yaml", "fail-on: note\n");
	make("r/linked/other", "fail-on: never\n");
	make("r/dangling/a.yaml", "");
	make("r/folder/.faultline.yaml/a.yaml", "");
	assert_int_equal(symlink("other", "r/linked/.faultline.yaml"), 0);
	assert_int_equal(symlink("nothing", "r/dangling/.faultline.yaml"), 0);
	assert_chain(settings_for(&s, "r/linked/any.yaml"), "r/linked/.faultline.yaml r/.faultline.yaml");
	assert_chain(settings_for(&s, "r/dangling/any.yaml"), "r/dangling/.faultline.yaml r/.faultline.yaml");
	assert_chain(settings_for(&s, "r/folder/any.yaml"), "r/folder/.faultline.yaml r/.faultline.yaml");
	assert_string_equal(settings_for(&s, "r/linked/any.yaml")->why,
	                    ".faultline.yaml must not be a symbolic link");
	assert_non_null(settings_for(&s, "r/folder/any.yaml")->why);
	assert_string_equal(settings_of_fail_on(settings_for(&s, "r/linked/any.yaml"))->parsed.fail_on.text, "note");
	repository_settings_release(&s);
}

static void without_a_repository__up_to_the_working_directory(void **state)
{
	struct repository_settings s = {0}, elsewhere = {0};
	char *real = path_real("."), expected[128];

	(void)state;
	make(".faultline.yaml", "fail-on: note\n");
	make("a/b/.faultline.yaml", "fail-on: note\n");
	assert_chain(settings_for(&s, "a/b/any.yaml"), "a/b/.faultline.yaml .faultline.yaml");
	assert_chain(settings_for(&s, "-"), ".faultline.yaml");
	assert_int_equal(mkdir("c", 0755), 0);
	assert_int_equal(chdir("c"), 0);
	snprintf(expected, sizeof expected, "%s/a/b/.faultline.yaml", real);
	/* outside the working directory, the search doesn't go up */
	assert_chain(settings_for(&elsewhere, "../a/b/any.yaml"), expected);
	assert_chain(settings_for(&elsewhere, "../any.yaml"), "../.faultline.yaml");
	repository_settings_release(&elsewhere);
	repository_settings_release(&s);
	free(real);
}

static void the_format__is_what_all_files_have_in_common(void **state)
{
	static const char *const names[] = { "r/a/b/1.yaml", "r/a/b/c/2.yaml", "r/a/ab/3.yaml" };
	struct repository_settings s = {0};

	(void)state;
	make("r/.git/HEAD", "");
	make("r/.faultline.yaml", "format: gcc\n");
	make("r/a/.faultline.yaml", "fail-on: note\n");
	make("r/a/b/.faultline.yaml", "format: json\n");
	make("r/a/b/c/.faultline.yaml", "format: github\n");
	make("r/a/ab/.faultline.yaml", "format: gitlab\n");
	assert_string_equal(settings_of_format(settings_for_all(&s, names, 2))->parsed.format.text, "json");
	assert_string_equal(settings_of_format(settings_for_all(&s, names + 1, 1))->parsed.format.text, "github");
	assert_string_equal(settings_of_format(settings_for_all(&s, names, 3))->parsed.format.text, "gcc");
	assert_null(settings_for_all(&s, names, 0));
	repository_settings_release(&s);
}

static void excluded__is_what_any_of_them_excludes(void **state)
{
	struct repository_settings s = {0};
	const struct settings_file *f, *who = NULL;
	char *path;

	(void)state;
	make("r/.git/HEAD", "");
	make("r/.faultline.yaml", "exclude: [/a/*.yaml]\n");
	make("r/a/.faultline.yaml", "exclude: old\n");
	f = settings_for(&s, "r/a/x.yaml");
	path = path_in_real_directory("r/a/x.yaml");
	assert_string_equal(settings_exclude(f, path, &who)->text, "/a/*.yaml");
	assert_string_equal(who->source.name, "r/.faultline.yaml");
	free(path);
	path = path_in_real_directory("r/a/x.yml");
	assert_null(settings_exclude(f, path, &who));
	free(path);
	repository_settings_release(&s);
}

/*
 * Every finding may be compared with all patterns, so their total size is limited like that of one
 * file.
 */
static void settings_above_each_other__are_bounded_together(void **state)
{
	struct repository_settings s = {0};
	const struct settings_file *f;
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "fail-on: note\n# ");
	sb_repeat(&text, "x", MAX_SETTINGS_BYTES / 2);
	make("r/.git/HEAD", "");
	make("r/.faultline.yaml", sb_text(&text));
	make("r/a/.faultline.yaml", sb_text(&text));
	f = settings_for(&s, "r/a/x.yaml");
	assert_non_null(f->why);
	assert_null(f->parent->why);
	assert_ptr_equal(settings_of_fail_on(f), f->parent);
	repository_settings_release(&s);
	sb_release(&text);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, enter_folder, remove_folder)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(they_are_looked_for__up_to_the_top_of_the_repository),
		TEST(what_is_no_file__is_an_error_with_its_name),
		TEST(without_a_repository__up_to_the_working_directory),
		TEST(the_format__is_what_all_files_have_in_common),
		TEST(excluded__is_what_any_of_them_excludes),
		TEST(settings_above_each_other__are_bounded_together),
	};

	return cmocka_run_group_tests_name("repository settings", tests, NULL, NULL);
}
