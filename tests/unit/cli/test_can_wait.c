/* Tests when 'can --wait' asks again. The file changes while the program sleeps, which takes no time here. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "lib/program.h"

#define TOPIC "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n" \
	"\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: "
#define NO TOPIC "1,2\n"
#define YES TOPIC "1,2,3\n"
#define GONE ""  /* no file */
#define EMPTY " "
#define BROKEN "faultline: 1\ntopology: [a, b\n"

static char file[] = "/tmp/faultline-wait-XXXXXX";
static const char *const *next; /* the contents of the file after the next pause, and so on */
static unsigned attempts;
static char messages[4096];     /* of the last question */

static void write_next(void)
{
	const char *text = *next;

	unlink(file);
	attempts++;
	next += next[1] != NULL;
	if (!*text)
		return;
	FILE *f = fopen(file, "w");
	assert_non_null(f);
	fputs(text + strspn(text, " "), f);
	fclose(f);
}

/* Replaces that of the C library. */
unsigned sleep(unsigned seconds)
{
	(void)seconds;
	write_next();
	return 0;
}

static time_t clock_jump; /* seconds that each look at the clock adds */

/* Replaces that of the C library. */
int clock_gettime(clockid_t clock, struct timespec *ret)
{
	static time_t ahead;
	struct timeval now;

	(void)clock;
	gettimeofday(&now, NULL);
	ahead += clock_jump;
	*ret = (struct timespec){.tv_sec = now.tv_sec + ahead, .tv_nsec = now.tv_usec * 1000};
	return 0;
}

/* Returns the exit status. `script` gets the file as $0. If it is NULL, the file is read. */
static int ask(const char *const *contents, const char *script)
{
	const char *of_file[] = {"faultline", "can", file, "drain", "broker-1", "--wait", "1h", NULL};
	const char *of_output[] = {
		"faultline", "can", "drain", "broker-1", "--wait", "1h", "--", "sh", "-c", script, file, NULL,
	};
	FILE *out = stdout, *errors = stderr;

	attempts = 0;
	next = contents;
	write_next();
	stdout = fopen("/dev/null", "w"); /* the program closes it */
	memset(messages, 0, sizeof(messages));
	stderr = fmemopen(messages, sizeof(messages) - 1, "w");
	int status = faultline_main(script ? 11 : 7, (char **)(script ? of_output : of_file));
	fclose(stderr);
	stdout = out;
	stderr = errors;
	return status;
}

#define ASK(of_command, ...) \
	ask((const char *const[]){__VA_ARGS__, NULL}, (of_command) ? "cat \"$0\"" : NULL)

static void no__is_asked_again(void **state)
{
	(void)state;
	assert_int_equal(ASK(false, NO, NO, YES), 0);
	assert_int_equal(attempts, 3);
	assert_int_equal(ASK(true, NO, NO, YES), 0);
	assert_int_equal(attempts, 3);
}

static void an_error_in_a_placement_file__ends_the_wait(void **state)
{
	(void)state;
	assert_int_equal(ASK(false, BROKEN, YES), 1);
	assert_int_equal(attempts, 1);
}

static void a_file_that_is_being_written__is_read_again(void **state)
{
	(void)state;
	assert_int_equal(ASK(false, EMPTY, TOPIC, YES), 0);
	assert_int_equal(attempts, 3);
}

/* A wrong name of a file is reported at once, but a cluster can be out of reach for a moment. */
static void a_cluster_out_of_reach__is_asked_again(void **state)
{
	(void)state;
	for (int of_command = 0; of_command < 2; of_command++) {
		assert_int_equal(ASK(of_command, GONE, YES), of_command ? 0 : 3);
		assert_int_equal(attempts, of_command ? 2 : 1);
		assert_int_equal(ASK(of_command, GONE, GONE, GONE, YES), 3);
		assert_int_equal(attempts, of_command ? 3 : 1);
		assert_int_equal(strstr(messages, "none of the first 3 attempts") != NULL, of_command);
		assert_int_equal(ASK(of_command, NO, GONE, GONE, YES), 0);
		assert_int_equal(attempts, 4);
	}
}

static void a_command_that_hangs__is_stopped_at_the_end_of_the_wait(void **state)
{
	(void)state;
	clock_jump = 600;
	int status = ask((const char *const[]){YES, NULL}, "sleep 60; cat \"$0\"");
	clock_jump = 0;
	assert_int_equal(status, 3);
	assert_int_equal(attempts, 1);
}

static int remove_file(void **state)
{
	(void)state;
	unlink(file);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no__is_asked_again),
		cmocka_unit_test(an_error_in_a_placement_file__ends_the_wait),
		cmocka_unit_test(a_file_that_is_being_written__is_read_again),
		cmocka_unit_test(a_cluster_out_of_reach__is_asked_again),
		cmocka_unit_test(a_command_that_hangs__is_stopped_at_the_end_of_the_wait),
	};
	int fd = mkstemp(file);

	if (fd < 0)
		return 1;
	close(fd);
	return cmocka_run_group_tests(tests, NULL, remove_file);
}
