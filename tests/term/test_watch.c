/*
 * Tests `faultline watch` on a terminal: only the first run of a command may prompt, and no files
 * are left behind.
 */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "lib/harness.h"

#define PATIENCE 20000 /* in milliseconds */
#define TOPICS "tests/fixtures/watch-once/topics.txt"

static char folder[] = "/tmp/faultline-watched-XXXXXX"; /* for temporary files */

static int set_up(void **state)
{
	(void)state;
	return !mkdtemp(folder);
}

/* Fails if a file was left in the directory. */
static int tear_down(void **state)
{
	(void)state;
	return rmdir(folder);
}

static struct harness *watch(const char *option, const char *script)
{
	char where[64];
	const char *const env[] = {where, NULL};

	snprintf(where, sizeof(where), "TMPDIR=%s", folder);
	return harness_start_with(24, 100, env,
	                          (const char *[]){getenv("FAULTLINE"), "watch", option, "--", "sh", "-c", script, NULL});
}

static void a_command__may_ask_on_the_terminal(void **state)
{
	struct harness *h = watch("--once", "printf 'password: ' >/dev/tty; read x </dev/tty; test $x = sesame && cat " TOPICS);

	(void)state;
	assert_true(harness_wait(h, "password:", PATIENCE));
	harness_send(h, "sesame\n");
	assert_true(harness_wait(h, "requirements is missed", PATIENCE));
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 1);
	harness_free(h);
}

static void an_interrupt__ends_the_command_and_leaves_no_file(void **state)
{
	struct harness *h = watch("--once", "cat " TOPICS "; printf asking >/dev/tty; exec sleep 1000");

	(void)state;
	assert_true(harness_wait(h, "asking", PATIENCE));
	harness_send(h, "\x03");
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 128 + SIGINT);
	harness_free(h);
	assert_int_equal(rmdir(folder), 0); /* fails unless it is empty */
	assert_int_equal(mkdir(folder, 0700), 0);
}

/* The second run finds another topic and has no terminal for its output. */
static void a_later_look__does_not_disturb_the_screen(void **state)
{
	struct harness *h = watch("--every=1s", "cat " TOPICS "; test -e $TMPDIR/again && sed s/orders/payments/ " TOPICS
	                          " && echo NOISE >/dev/tty; : >$TMPDIR/again");

	(void)state;
	assert_true(harness_wait(h, "kafka-min2", PATIENCE));
	harness_send(h, "2"); /* opens the shards */
	assert_true(harness_wait(h, "orders", PATIENCE));
	assert_true(harness_wait(h, "payments", PATIENCE));
	assert_null(strstr(harness_screen(h), "NOISE"));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
	char again[64];
	snprintf(again, sizeof(again), "%s/again", folder);
	unlink(again);
}

/* The output has the name of its command, which isn't a file. */
static void the_output_of_a_command__is_no_missing_file(void **state)
{
	struct harness *h = watch("--every=1h", "cat " TOPICS);

	(void)state;
	assert_true(harness_wait(h, "kafka-min2", PATIENCE));
	assert_false(harness_wait(h, "file is missing", 1500));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
}

#define BROKER(id, rack) "k" id ":9092 (id: " id " rack: " rack ") -> (\n\tProduce(0): 0 to 9 [usable: 9]\n)\n"

static void write_file(const char *name, const char *text)
{
	char path[64], next[70];
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	snprintf(next, sizeof(next), "%s.next", path);
	f = fopen(next, "w");
	assert_non_null(f);
	fputs(text, f);
	fclose(f);
	assert_int_equal(rename(next, path), 0);
}

static void write_topics(const char *in_sync)
{
	char text[300];

	snprintf(text, sizeof(text),
	         "Topic: jobs\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
	         "\tTopic: jobs\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: %s\n", in_sync);
	write_file("topics", text);
}

/*
 * The output of two commands describes one cluster. A failure in it is a step that can be undone.
 */
static void what_goes_down__is_the_first_step(void **state)
{
	char where[64];
	const char *const env[] = {where, NULL};
	struct harness *h;

	(void)state;
	snprintf(where, sizeof(where), "TMPDIR=%s", folder);
	write_topics("1,2,3");
	write_file("brokers", BROKER("1", "hall-a") BROKER("2", "hall-b") BROKER("3", "hall-c"));
	h = harness_start_with(50, 100, env, (const char *[]){
		getenv("FAULTLINE"), "watch", "--every=1s", "--run", "sh -c 'cat $TMPDIR/topics'",
		"--run", "sh -c 'cat \"$TMPDIR/brokers\"'", NULL});
	assert_true(harness_wait(h, "hall-c", PATIENCE));
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));
	harness_send(h, ":drain broker-1\r");
	assert_true(harness_wait(h, "broker-1 is shut down", PATIENCE));

	write_file("brokers", BROKER("1", "hall-a") BROKER("2", "hall-b"));
	write_topics("1,2");
	assert_true(harness_wait(h, "already down: broker-3", PATIENCE));
	assert_true(harness_wait(h, "broker-3 failed, broker-1 is shut down", PATIENCE));
	harness_send(h, "uu");
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));

	/* if a command fails, the last state stays */
	char brokers[64];
	snprintf(brokers, sizeof(brokers), "%s/brokers", folder);
	unlink(brokers);
	assert_true(harness_wait(h, "'sh' failed, with status 1", PATIENCE));
	assert_non_null(strstr(harness_screen(h), "broker-3"));
	/* but it is old, so no answer may rest on it */
	harness_send(h, ":drain broker-1\r");
	harness_send(h, "2"); /* opens the shards */
	assert_true(harness_wait(h, "unknown: ", PATIENCE));
	assert_non_null(strstr(harness_screen(h), "'sh' failed"));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
	snprintf(brokers, sizeof(brokers), "%s/topics", folder);
	unlink(brokers);
}

static void write_tool(const char *name, const char *text)
{
	char path[64];

	write_file(name, text);
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	assert_int_equal(chmod(path, 0700), 0);
}

static void remove_file(const char *name)
{
	char path[64];

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	assert_int_equal(remove(path), 0);
}

#define STATE "echo 'Zookeeper version: 3.8.0'; echo 'Mode: follower'\n"

static void a_server_without_a_first_answer__is_down_until_it_answers(void **state)
{
	char where[64], path[64], kept[64];
	const char *const env[] = {where, path, NULL};

	(void)state;
	snprintf(where, sizeof(where), "TMPDIR=%s", folder);
	snprintf(path, sizeof(path), "PATH=%s", folder);
	snprintf(kept, sizeof(kept), "%s/kept", folder);
	write_tool("curl", "#!/bin/sh\ncase $* in *z3*) exit 7; esac\n" STATE);
	write_tool("zkCli.sh", "#!/bin/sh\nprintf 'server.%s:2888:3888\\n' 1=z1 2=z2 3=z3\n");
	struct harness *h = harness_start_with(24, 100, env, (const char *[]){
		getenv("FAULTLINE"), "connect", "zookeeper", "z1", "z2", "z3", "--every=1s", "--keep", kept,
		NULL});
	assert_true(harness_wait(h, "K heal z3", PATIENCE));
	assert_true(harness_wait(h, "'curl' failed", PATIENCE)); /* after a later round */
	assert_non_null(strstr(harness_screen(h), "K heal z3"));

	write_tool("curl", "#!/bin/sh\n" STATE);
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
	const char *const files[] = {"kept/state-z1.txt", "kept/state-z2.txt", "kept/state-z3.txt",
	                             "kept/servers.txt", "kept", "curl", "zkCli.sh"};
	for (size_t i = 0; i < sizeof(files) / sizeof(*files); i++)
		remove_file(files[i]);
}

static void a_command_that_fails_at_first__is_tried_again(void **state)
{
	char where[64], path[64];
	const char *const env[] = {where, path, NULL};

	(void)state;
	snprintf(where, sizeof(where), "TMPDIR=%s", folder);
	snprintf(path, sizeof(path), "PATH=%s", folder);
	write_tool("kafka-topics.sh", "#!/bin/sh\n"
	           "printf 'Topic: t\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2\\tIsr: 1,2\\n'\n");
	write_tool("kafka-broker-api-versions.sh", "#!/bin/sh\nexit 1\n");
	write_tool("kafka-metadata-quorum.sh", "#!/bin/sh\nexit 1\n");
	struct harness *h = harness_start_with(24, 100, env, (const char *[]){
		getenv("FAULTLINE"), "connect", "kafka", "b1", "--every=1s", NULL});
	assert_true(harness_wait(h, "broker-1", PATIENCE));

	write_tool("kafka-broker-api-versions.sh", "#!/bin/sh\n"
	           "printf 'b%s:9092 (id: %s rack: hall-%s) -> (\\n)\\n' 1 1 1 2 2 2\n");
	assert_true(harness_wait(h, "hall-2", PATIENCE));
	harness_send(h, "y");
	assert_true(harness_wait(h, "put in your own exports", PATIENCE));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
	remove_file("kafka-topics.sh");
	remove_file("kafka-broker-api-versions.sh");
	remove_file("kafka-metadata-quorum.sh");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command__may_ask_on_the_terminal),
		cmocka_unit_test(an_interrupt__ends_the_command_and_leaves_no_file),
		cmocka_unit_test(a_later_look__does_not_disturb_the_screen),
		cmocka_unit_test(the_output_of_a_command__is_no_missing_file),
		cmocka_unit_test(what_goes_down__is_the_first_step),
		cmocka_unit_test(a_server_without_a_first_answer__is_down_until_it_answers),
		cmocka_unit_test(a_command_that_fails_at_first__is_tried_again),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
