/* Tests that files are written completely or not at all. */
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#ifdef __linux__
#include <sys/mount.h>
#endif
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "io/output_file.h"
#include "base/mem.h"

static char dir[64], path[128];

static int make_folder(void **state)
{
	(void)state;
	strcpy(dir, "/tmp/test_whole_file-XXXXXX");
	if (!mkdtemp(dir))
		return -1;
	snprintf(path, sizeof path, "%s/report", dir);
	return 0;
}

static int remove_folder(void **state)
{
	(void)state;
	unlink(path);
	return rmdir(dir); /* fails if a file was left behind */
}

static void write_text(const char *text)
{
	struct output_file w;

	assert_true(output_file_begin(&w, path));
	fputs(text, w.out);
	assert_true(output_file_end(&w));
}

static void assert_has(const char *expected)
{
	char text[64] = "";
	FILE *in = fopen(path, "r");

	assert_non_null(in);
	text[fread(text, 1, sizeof text - 1, in)] = '\0';
	fclose(in);
	assert_string_equal(text, expected);
}

static mode_t mode_of(const char *name)
{
	struct stat st;

	assert_int_equal(stat(name, &st), 0);
	return st.st_mode & 0777;
}

static void a_hard_link__gets_the_new_text(void **state)
{
	CLEANUP(sb_release) struct strbuf other = {0};

	(void)state;
	sb_addf(&other, "%s.link", path);
	write_text("old");
	assert_int_equal(link(path, other.text), 0);
	write_text("new");
	assert_int_equal(unlink(path), 0);
	assert_int_equal(rename(other.text, path), 0);
	assert_has("new");
}

static void what_was_there__stays_until_the_end(void **state)
{
	struct output_file w;

	(void)state;
	umask(022);
	write_text("old");
	assert_int_equal(mode_of(path), 0644);
	chmod(path, 0640);
	assert_true(output_file_begin(&w, path));
	fputs("new", w.out);
	fflush(w.out);
	assert_has("old");
	assert_true(output_file_end(&w));
	assert_has("new");
	assert_int_equal(mode_of(path), 0640);
}

static void a_link__stays_one(void **state)
{
	char target[128];
	struct stat st;

	(void)state;
	snprintf(target, sizeof target, "%s/target", dir);
	fclose(fopen(target, "w"));
	assert_int_equal(symlink("target", path), 0);
	write_text("text");
	assert_int_equal(lstat(path, &st), 0);
	assert_true(S_ISLNK(st.st_mode));
	assert_has("text");
	unlink(target);
}

/* Simulates a full disk with a limit on the file size, so that writing fails in the middle. */
static void what_can_not_be_written__leaves_the_old(void **state)
{
	struct rlimit limit, was;
	struct output_file w;

	(void)state;
	write_text("old");
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &was);
	limit = was;
	limit.rlim_cur = 1000;
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
	assert_true(output_file_begin(&w, path));
	for (int i = 0; i < 10000; i++)
		fputc('x', w.out);
	errno = 0;
	assert_false(output_file_end(&w));
	setrlimit(RLIMIT_FSIZE, &was);
	assert_has("old");
}

static void what_is_no_place_for_a_file__is_told_at_once(void **state)
{
	struct output_file w;
	char beneath[128];

	(void)state;
	assert_false(output_file_begin(&w, dir));
	assert_int_equal(errno, EISDIR);
	snprintf(beneath, sizeof beneath, "%s/none/report", dir);
	assert_false(output_file_begin(&w, beneath));
	assert_int_equal(errno, ENOENT);
}

static void a_device__is_written_as_it_is(void **state)
{
	struct output_file w;
	struct stat st;

	(void)state;
	assert_true(output_file_begin(&w, "/dev/null"));
	fputs("text", w.out);
	assert_true(output_file_end(&w));
	assert_int_equal(stat("/dev/null", &st), 0);
	assert_true(S_ISCHR(st.st_mode));
}

/* ---- files that can't be replaced ---- */

static void a_file_in_a_folder_that_can_t_be_written__is_overwritten(void **state)
{
	bool was_root = geteuid() == 0;
	struct output_file w;

	(void)state;
	write_text("a long old text");
	chmod(path, 0666);
	chmod(dir, 0555);
	if (was_root)
		assert_int_equal(seteuid(65534), 0);
	write_text("new");
	assert_has("new");
	assert_true(output_file_begin(&w, path));
	fputs("newer, and longer", w.out);
	fflush(w.out);
	assert_has("new");
	assert_true(output_file_end(&w));
	assert_has("newer, and longer");
	if (was_root)
		assert_int_equal(seteuid(0), 0);
	chmod(dir, 0755);
}

/* root can restore the owner. Other users must overwrite the file instead. */
static void a_file__keeps_its_owner(void **state)
{
	struct stat st;

	(void)state;
	if (geteuid() != 0)
		skip();
	write_text("old");
	chmod(dir, 0777);
	chmod(path, 0666);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(chown(path, 12345, 54321), 0);
		assert_int_equal(seteuid(i ? 65534 : 0), 0);
		write_text(i ? "others" : "root");
		assert_int_equal(seteuid(0), 0);
		assert_has(i ? "others" : "root");
		assert_int_equal(stat(path, &st), 0);
		assert_int_equal(st.st_uid, 12345);
		assert_int_equal(st.st_gid, 54321);
		assert_int_equal(st.st_mode & 0777, 0666);
	}
}

#ifdef __linux__
/* Like docker with -v report:/report. Requires the permission to mount. */
static void a_mounted_file__is_overwritten(void **state)
{
	char other[128];

	(void)state;
	/* the mount is visible only to this process */
	if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		skip();
	write_text("old");
	snprintf(other, sizeof other, "%s/mounted", dir);
	fclose(fopen(other, "w"));
	if (mount(path, other, NULL, MS_BIND, NULL) != 0) {
		unlink(other);
		skip();
	}
	strcpy(path, other);
	write_text("new");
	assert_has("new");
	assert_int_equal(umount(path), 0);
	assert_has("");
	unlink(path);
	snprintf(path, sizeof path, "%s/report", dir);
	assert_has("new");
}
#endif

#define TEST(name) cmocka_unit_test_setup_teardown(name, make_folder, remove_folder)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(what_was_there__stays_until_the_end),
		TEST(a_link__stays_one),
		TEST(a_hard_link__gets_the_new_text),
		TEST(what_can_not_be_written__leaves_the_old),
		TEST(what_is_no_place_for_a_file__is_told_at_once),
		TEST(a_device__is_written_as_it_is),
		TEST(a_file_in_a_folder_that_can_t_be_written__is_overwritten),
		TEST(a_file__keeps_its_owner),
#ifdef __linux__
		TEST(a_mounted_file__is_overwritten),
#endif
	};

	return cmocka_run_group_tests_name("whole_file", tests, NULL, NULL);
}
