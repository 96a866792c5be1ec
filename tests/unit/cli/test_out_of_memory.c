/*
 * Tests that the program handles failed allocations, including those in libraries.
 *
 * Either it prints a line to standard error and exits with status 3, or it doesn't need the memory.
 * Then the output must be the same as without the failure, or as in the C locale, because setlocale
 * doesn't distinguish a missing locale from missing memory.
 *
 * Each call site, identified by its callers, is tried once, in the first command that uses it.
 */
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/mem.h"
#include "lib/between.h"
#include "lib/failing.h"
#include "lib/program.h"
#include "lib/randoms.h"
#include "sql/journal/journal.h"

#define MAX_WORDS 12
#define SECONDS 60  /* limit for one run, which takes milliseconds */
#define MAX_PLACES (1 << 19)
#define NONE LONG_MAX
#define TRACED (LONG_MAX - 1) /* none fails either, and `places` gets the call sites, which is slow */

static const char last_words[] = "faultline: out of memory\n";

/* The result of running the program. */
struct run {
	int status; /* as returned by waitpid */
	long allocations;
	char *out, *err;
};

static char folder[] = "/tmp/faultline-memory-XXXXXX";
static int out_fd, err_fd;
static long *allocations; /* in memory shared with child processes */
static uint64_t *places;  /* call site of each allocation; also shared */
static size_t nfound, ntried; /* call sites */
static uint64_t tried[MAX_PLACES]; /* hash table of tried call sites with linear probing */

/* ---- running the program ---- */

_Noreturn static void be_faultline(const char *const *words, long failing)
{
	const char *argv[MAX_WORDS + 2] = {"faultline"};
	int argc = 1;

	for (; words[argc - 1]; argc++)
		argv[argc] = words[argc - 1];
	dup2(out_fd, STDOUT_FILENO);
	dup2(err_fd, STDERR_FILENO);
	alarm(SECONDS);
	failing_at(failing, allocations);
	failing_places_in(failing == TRACED ? places : NULL, MAX_PLACES);
	_exit(faultline_main(argc, (char **)argv));
}

static char *taken_from(int fd)
{
	off_t len = lseek(fd, 0, SEEK_END);
	char *text = xcalloc(1, (size_t)len + 1);

	assert_int_equal(pread(fd, text, (size_t)len, 0), len);
	assert_int_equal(ftruncate(fd, 0), 0);
	lseek(fd, 0, SEEK_SET);
	return text;
}

static struct run run_faultline(const char *const *words, long failing)
{
	struct run run = {0};
	pid_t pid;

	*allocations = 0;
	fflush(stdout);
	pid = fork();
	if (!pid)
		be_faultline(words, failing);
	assert_int_equal(waitpid(pid, &run.status, 0), pid);
	run.allocations = *allocations;
	run.out = taken_from(out_fd);
	run.err = taken_from(err_fd);
	return run;
}

static void run_release(struct run *run)
{
	free(run->out);
	free(run->err);
}

static struct run run_plain(const char *const *words)
{
	struct run run;

	setenv("LC_ALL", "C", 1);
	run = run_faultline(words, NONE);
	setenv("LC_ALL", "C.UTF-8", 1);
	return run;
}

/* ---- all runs of a command ---- */

static bool is_the_way_out(const struct run *run, const struct run *whole)
{
	size_t len = strlen(run->err), last = strlen(last_words);

	return WIFEXITED(run->status) && WEXITSTATUS(run->status) == STATUS_NO_MEMORY && len >= last &&
	       !strcmp(run->err + len - last, last_words) && !strncmp(run->err, whole->err, len - last);
}

static bool is_the_whole(const struct run *run, const struct run *whole)
{
	return run->status == whole->status && !strcmp(run->out, whole->out) && !strcmp(run->err, whole->err);
}

static void tell(const char *const *words, long failing, const struct run *run)
{
	printf("allocation %ld of 'faultline", failing);
	for (; *words; words++)
		printf(" %s", *words);
	printf("' failed: status %d, signal %d, says: %s\n", WEXITSTATUS(run->status),
	       WIFSIGNALED(run->status) ? WTERMSIG(run->status) : 0, run->err);
}

static bool is_new(uint64_t place)
{
	size_t at = place % MAX_PLACES;

	for (; tried[at]; at = (at + 1) % MAX_PLACES)
		if (tried[at] == place)
			return false;
	tried[at] = place;
	return true;
}

/* Returns the number of failed runs. */
static size_t try_command(const char *const *words)
{
	struct run whole = run_faultline(words, TRACED), plain = run_plain(words);
	size_t wrong = 0;

	assert_true(WIFEXITED(whole.status));
	assert_between(whole.allocations, 10, MAX_PLACES);
	for (long i = 0; i < whole.allocations; i++) {
		struct run run;

		if (!is_new(places[i]) || !is_sampled(nfound++))
			continue;
		run = run_faultline(words, i);
		if (!is_the_way_out(&run, &whole) && !is_the_whole(&run, &whole) && !is_the_whole(&run, &plain)) {
			tell(words, i, &run);
			wrong++;
		}
		run_release(&run);
		ntried++;
	}
	run_release(&whole);
	run_release(&plain);
	return wrong;
}

/* ---- commands, in a directory with a placement file and a journal ---- */

static const char all_yaml[] =
	"faultline: 1\n"
	"title: All\n"
	"levels: [region, az, node]\n"
	"topology: {eu: {a: [n-(1..3)], b: [n-4, n-5]}, us: {c: [n-6], d: [n-7]}}\n"
	"shared: {feed: {kind: power, members: [n-1, n-4]}}\n"
	"domains: {az: {mtbf: 2y, mttr: 4h}, node: {mtbf: 1y, mttr: 1h}, n-1: {rtt: 1ms}}\n"
	"links: [{between: [eu, us], rtt: 70ms}]\n"
	"systems: {own: {like: raft, params: {w: majority}, write: $w}}\n"
	"services:\n"
	"  kv:\n"
	"    system: own\n"
	"    spread: {az: 1}\n"
	"    survive: [az, node + node]   # faultline:ignore FL201 -- until there is a third zone\n"
	"    groups: {g: [n-1, n-4, n-6], h: [n-1, n-2, {at: n-7, role: standby}]}\n"
	"  web: {needs: [kv], rto: 30s, replicas: [n-3, n-5], traffic: 20MB/s, size: 100GB}\n"
	"scenarios: {out: [kill a, heal a]}\n"
	"rules:\n"
	"  leaders: {sql: \"SELECT grp, az FROM replicas WHERE leader\", message: '{az} leads', severity: note}\n"
	"  broken: {sql: \"SELECT nothing FROM grps\"}\n";

static const char other_yaml[] =
	"faultline: 1\n"
	"levels: [region, az, node]\n"
	"topology: {eu: {a: [n-(1..3)], b: [n-4, n-50]}, us: {c: [n-6]}}\n"
	"services: {kv: {survive: [node], groups: {g: [n-1, n-2, n-6], i: [n-4]}}, site: {replicas: [n-3, n-50]}}\n";

static const char topics[] =
	"Topic: orders\tTopicId: 4Vn1wZ7rTfm0bqkXo2pQ8g\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
	"\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 3,2,1\tIsr: 2,1\n"
	"\tTopic: orders\tPartition: 1\tLeader: 1\tReplicas: 1,3,2\tIsr: 1,2\n";

static const char cluster_yaml[] =
	"faultline: 1\n"
	"topology: {from: {file: [machines.csv, topics.txt]}}\n"
	"services: {orders: {system: kafka, survive: [az], groups: {from: {file: topics.txt}}}}\n";

static const char broken_yaml[] =
	"faultline: 1\n"
	"topology: {eu: {a: [n-1, n-1], b: &b {c: [d]}}}\n"
	"services: {kv: {replicas: [n-9, n-1], survive: [zone], colour: blue}, <<: *b}\n"
	"x: [\n";

static const char settings_yaml[] =
	"format: json\n"
	"fail-on: nevr\n"
	"ignore: {FL4: [set, x], FL9: y}\n"
	"severity: {FL2: {all.yaml: note}}\n"
	"exclude: [old]\n";

/* One command for each layer and library. Other commands use the same call sites. */
static const char *const lines[][MAX_WORDS] = {
	{"check", "--format", "json", "broken.yaml", "set/all.yaml"},
	{"check", "--record", "--journal", "kept.db", "all.yaml"},
	{"suggest", "all.yaml", "--format", "patch"},
	{"import", "topics.txt", "machines.csv", "--refer", "-o", "written.yaml", "--force"},
	{"sql", "all.yaml", "SELECT d.path, v.lost FROM domains d, verdict('kill ' || d.word) v ORDER BY 2, printf('%5s', 1)"},
	{"render", "all.yaml", "--keys", "jKw:sql SELECT name, why FROM grps<Enter>"},
	{"log", "--journal", "journal.db"},
	{"chekc"},
};

static void each_allocation_that_fails__is_told_in_one_way(void **state)
{
	size_t wrong = 0;

	(void)state;
	if (!FAILING)
		skip();
	for (size_t i = 0; i < COUNT_OF(lines); i++)
		wrong += try_command(lines[i]);
	print_message("%zu places\n", ntried);
	assert_true(ntried > 0);
	assert_int_equal(wrong, 0);
}

/* ---- checks of the exit message ---- */

static void wave(size_t bytes)
{
	dprintf(STDOUT_FILENO, "%zu", bytes);
}

_Noreturn static void want_too_much(void)
{
	dup2(out_fd, STDOUT_FILENO);
	dup2(err_fd, STDERR_FILENO);
	on_out_of_memory(wave);
	vec_grown(NULL, &(size_t){0}, SIZE_MAX / 4, 16);
	_exit(0);
}

static void the_way_out__leads_by_the_hook(void **state)
{
	struct run run = {0};
	pid_t pid;

	(void)state;
	fflush(stdout);
	pid = fork();
	if (!pid)
		want_too_much();
	assert_int_equal(waitpid(pid, &run.status, 0), pid);
	run.out = taken_from(out_fd);
	run.err = taken_from(err_fd);
	assert_int_equal(WEXITSTATUS(run.status), STATUS_NO_MEMORY);
	assert_string_equal(run.err, last_words);
	assert_true(strtoull(run.out, NULL, 10) == SIZE_MAX);
	run_release(&run);
}

/* ---- the directory ---- */

static void write_file(const char *path, const char *text)
{
	FILE *out = fopen(path, "w");

	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
}

static void keep_an_session(void)
{
	struct journal *j = journal_open("journal.db", JOURNAL_WRITE);
	struct saved_file file = {.name = "all.yaml", .path = "", .text = all_yaml, .len = strlen(all_yaml)};
	struct saved_outcome outcome = {.status = {1, 2}, .data = {3}};
	struct recording *r;

	sha256_hex(file.text, file.len, file.hash);
	r = recording_new(j, &file, 1767225600000);
	assert_true(recording_step(r, "kill /eu/a", 1767225601000, &outcome));
	assert_true(recording_step(r, "heal /eu/a", 1767225602000, &outcome));
	assert_true(recording_name(r, "tuesday"));
	assert_true(recording_undo(r));
	recording_free(r);
	journal_close(j);
}

static void keep_two_checks(void)
{
	static const char *const words[] = {"check", "--record", "--journal", "journal.db", "all.yaml", NULL};

	for (int i = 0; i < 2; i++) {
		struct run run;

		write_file("all.yaml", all_yaml);
		if (!i) { /* the first version has one shard less */
			int fd = open("all.yaml", O_WRONLY | O_APPEND);

			assert_int_equal(write(fd, "  more: {sql: SELECT 1}\n", 24), 24);
			close(fd);
		}
		run = run_faultline(words, NONE);
		run_release(&run);
	}
}

static int set_up(void **state)
{
	(void)state;
	if (!mkdtemp(folder) || chdir(folder))
		return -1;
	clear_environment_but_sample();
	setenv("LC_ALL", "C.UTF-8", 1);
	setenv("TERM", "dumb", 1);
	setenv("TZ", "Europe/Berlin", 1);
	setenv("HOME", "/nonexistent", 1);
	setenv("SOURCE_DATE_EPOCH", "1767225700", 1);
	out_fd = memfd_create("out", MFD_CLOEXEC);
	err_fd = memfd_create("err", MFD_CLOEXEC);
	allocations = mmap(NULL, sizeof(*allocations), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	places = mmap(NULL, MAX_PLACES * sizeof(*places), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (out_fd < 0 || err_fd < 0 || allocations == MAP_FAILED || places == MAP_FAILED)
		return -1;
	write_file("all.yaml", all_yaml);
	write_file("other.yaml", other_yaml);
	write_file("broken.yaml", broken_yaml);
	write_file("topics.txt", topics);
	write_file("machines.csv", "node,az\n1,a\n2,a\n3,b\n");
	write_file("cluster.yaml", cluster_yaml);
	if (mkdir("set", 0755))
		return -1;
	write_file("set/all.yaml", all_yaml);
	write_file("set/.faultline.yaml", settings_yaml);
	keep_an_session();
	keep_two_checks();
	return 0;
}

static int tear_down(void **state)
{
	char command[128];

	(void)state;
	setenv("PATH", "/usr/bin:/bin", 1);
	snprintf(command, sizeof(command), "rm -rf %s", folder);
	return system(command);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_way_out__leads_by_the_hook),
		cmocka_unit_test(each_allocation_that_fails__is_told_in_one_way),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
