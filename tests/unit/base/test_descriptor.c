#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/descriptor.h"

static void pipe__is_private_and_readable_with_input_or_at_its_end(void **state)
{
	int fds[2];
	char byte;

	(void)state;
	assert_true(descriptor_open_pipe(fds));
	assert_true(fcntl(fds[0], F_GETFD) & fcntl(fds[1], F_GETFD) & FD_CLOEXEC);
	assert_int_equal(descriptor_wait_readable(fds[0], 1, NULL), 0);
	assert_int_equal(write(fds[1], "x", 1), 1);
	assert_int_equal(descriptor_wait_readable(fds[0], -1, NULL), 1);
	assert_int_equal(read(fds[0], &byte, 1), 1);
	close(fds[1]);
	assert_int_equal(descriptor_wait_readable(fds[0], -1, NULL), 1);
	close(fds[0]);
	assert_int_equal(descriptor_wait_readable(fds[0], 0, NULL), -1);
}

static void extended_file__keeps_its_text_and_on_failure_its_size(void **state)
{
	FILE *file = tmpfile();
	int fd = fileno(file);
	struct rlimit before;
	char text[4];

	(void)state;
	assert_int_equal(write(fd, "abc", 3), 3);
	assert_int_equal(descriptor_extend_file(fd, 1), 0);
	assert_int_equal(descriptor_extend_file(fd, 50000), 0);
	assert_int_equal(lseek(fd, 0, SEEK_END), 50000);

	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){.rlim_cur = 70000, .rlim_max = before.rlim_max});
	int error = descriptor_extend_file(fd, 90000);
	setrlimit(RLIMIT_FSIZE, &before);
	assert_int_equal(error, EFBIG);
	assert_int_equal(lseek(fd, 0, SEEK_END), 50000);
	assert_int_equal(pread(fd, text, 4, 0), 4);
	assert_string_equal(text, "abc");
	fclose(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pipe__is_private_and_readable_with_input_or_at_its_end),
		cmocka_unit_test(extended_file__keeps_its_text_and_on_failure_its_size),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
