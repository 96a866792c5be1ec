/* Tests how `check` searches directories for files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "input/exports/imported.h"
#include "input/file_arguments.h"
#include "input/inputs.h"
#include "input/read_files.h"
#include "io/exit_status.h"

static void a_fifo_in_a_directory__is_passed_over_and_one_named_is_not(void **state)
{
	char dir[] = "/tmp/test_inputs-XXXXXX", path[64];
	struct inputs in = {0};

	(void)state;
	assert_non_null(mkdtemp(dir));
	snprintf(path, sizeof(path), "%s/pipe.yaml", dir);
	assert_int_equal(mkfifo(path, 0600), 0);
	assert_int_equal(inputs_add(&in, dir), 0);
	assert_int_equal(in.all.len, 0);
	assert_int_equal(inputs_add(&in, path), 0);
	assert_int_equal(in.all.len, 1);
	assert_true(in.all.at[0].named_by_user);
	inputs_release(&in);
	unlink(path);
	rmdir(dir);
}

static void a_dangling_link__is_an_input(void **state)
{
	char dir[] = "/tmp/test_inputs-XXXXXX", path[64];
	struct inputs in = {0};

	(void)state;
	assert_non_null(mkdtemp(dir));
	snprintf(path, sizeof(path), "%s/link.yaml", dir);
	assert_int_equal(symlink("nowhere", path), 0);
	assert_int_equal(inputs_add(&in, dir), 0);
	assert_int_equal(in.all.len, 1); /* loading it will report the error */
	inputs_release(&in);
	unlink(path);
	rmdir(dir);
}

static void write_text(const char *dir, const char *name, const char *text, char *ret_path)
{
	FILE *f;

	sprintf(ret_path, "%s/%s", dir, name);
	f = fopen(ret_path, "w");
	assert_non_null(f);
	fputs(text, f);
	fclose(f);
}

/* All exports in the arguments belong to one cluster. */
static size_t count_inputs(const char *word)
{
	struct inputs in = {0};

	assert_int_equal(inputs_add(&in, word), 0);
	size_t n = in.all.len;
	inputs_release(&in);
	return n;
}

static void a_link_to_the_outside__is_only_followed_by_name(void **state)
{
	char dir[] = "/tmp/test_inputs-XXXXXX", outside[64], git[64], inner[64], link[80];

	(void)state;
	assert_non_null(mkdtemp(dir));
	write_text(dir, "outside.yaml", "faultline: 1\n", outside);
	snprintf(inner, sizeof(inner), "%s/inner", dir);
	snprintf(link, sizeof(link), "%s/link.yaml", inner);
	assert_int_equal(mkdir(inner, 0700), 0);
	assert_int_equal(symlink("../outside.yaml", link), 0);
	assert_int_equal(count_inputs(inner), 0);
	assert_int_equal(count_inputs(link), 1);
	write_text(dir, ".git", "", git); /* now both are in one repository */
	assert_int_equal(count_inputs(inner), 1);
	unlink(git);
	unlink(link);
	unlink(outside);
	rmdir(inner);
	rmdir(dir);
}

static void exports__are_one_input(void **state)
{
	static const struct { const char *name, *text; } files[] = {
		{"a.yaml", "faultline: 1\n"}, {"places.csv", "node,rack\na,r1\nb,r2\n"},
		{"b.yaml", "kind: Pod\n"}, {"shards.csv", "group,node\ng,a\ng,b\n"},
	};
	char dir[] = "/tmp/test_inputs-XXXXXX", paths[4][64];
	struct inputs in = {0};

	(void)state;
	assert_non_null(mkdtemp(dir));
	for (size_t i = 0; i < 4; i++) {
		write_text(dir, files[i].name, files[i].text, paths[i]);
		inputs_add(&in, paths[i]);
	}
	inputs_join_exports(&in);
	assert_int_equal(in.all.len, 3);
	assert_string_equal(in.all.at[1].path, paths[1]);
	assert_int_equal(in.all.at[1].more.len, 1);
	assert_string_equal(in.all.at[1].more.at[0], paths[3]);
	assert_string_equal(in.all.at[2].path, paths[2]);
	assert_int_equal(
		arguments_count_exports((const char *const[]){paths[1], paths[3], paths[0]}, 3), 2);
	assert_int_equal(arguments_count_exports((const char *const[]){paths[0], paths[1]}, 2), 1);
	inputs_release(&in);
	for (size_t i = 0; i < 4; i++)
		unlink(paths[i]);
	rmdir(dir);
}

/* Looking at the start of a pipe must not lose data. */
static void a_pipe__is_read_once(void **state)
{
	struct input_request in = {0};
	struct imported imported;
	struct source source;
	struct read_error unread;
	char path[32];
	int ends[2];

	(void)state;
	assert_int_equal(pipe(ends), 0);
	assert_int_equal(write(ends[1], "faultline: 1\n", 13), 13);
	close(ends[1]);
	snprintf(path, sizeof(path), "/dev/fd/%d", ends[0]);
	assert_false(argument_is_export(path));
	assert_int_equal(files_read(&in, &(struct files){(const char *const[]){path}, 1}, &source,
	                            &imported, &unread), EXIT_OK);
	assert_string_equal(source.text, "faultline: 1\n");
	assert_false(imported.any);
	source_release(&source);
	close(ends[0]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fifo_in_a_directory__is_passed_over_and_one_named_is_not),
		cmocka_unit_test(a_dangling_link__is_an_input),
		cmocka_unit_test(a_link_to_the_outside__is_only_followed_by_name),
		cmocka_unit_test(exports__are_one_input),
		cmocka_unit_test(a_pipe__is_read_once),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
