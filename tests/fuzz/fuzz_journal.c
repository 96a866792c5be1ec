/*
 * fuzz_journal - opens a valid journal with some changed bytes
 *
 * It must be rejected with a reason or read within a short time, and all values must be in their
 * range.
 *
 * The input is a list of changes with four bytes each: three for the position and one for the new
 * value.
 */
#include <assert.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sql/db_p.h"
#include "sql/journal/journal_p.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define CHANGE 4
#define SECONDS 1

static char path[64];
static uint8_t *good; /* the bytes of a valid journal */
static size_t len;

/* ---- a valid journal ---- */

static void keep_something(struct journal *j)
{
	static const char text[] = "faultline: 1\ntopology: {a: {}}\n";
	struct saved_file file = {.name = "c.yaml", .path = "/here/c.yaml", .text = text, .len = sizeof(text) - 1};
	struct saved_outcome outcome = {.status = {1, 2, 3}, .data = {4}, .rpo = 5, .rto = DURATION_NONE};
	struct saved_check check = {.at = 1000, .commit = "abc", .errors = 1};
	struct recording *r;

	sha256_hex(file.text, file.len, file.hash);
	check.file = file;
	vec_push(&check.findings,
	         (struct saved_finding){"FL201", "error", "kv", 3, "it does not survive 'az'", "az",
	                                "it runs only on a"});
	vec_push(&check.settings, (struct saved_setting){"kv", "replica on az a"});
	vec_push(&check.tolerances, (struct saved_tolerance){"kv", "writes", "az", 1});
	r = recording_new(j, &file, 1000);
	assert(recording_step(r, "kill /a", 2000, &outcome) && recording_step(r, "heal", 3000, &outcome));
	assert(recording_undo(r) && recording_name(r, "tuesday"));
	assert(journal_check(j, &check));
	recording_free(r);
	vec_free(&check.findings);
	vec_free(&check.settings);
	vec_free(&check.tolerances);
}

static void remove_files(void)
{
	static const char *const ends[] = {"", "-wal", "-shm", "-journal", ".v1", ".v2"};
	char name[128];

	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++) {
		snprintf(name, sizeof(name), "%s%s", path, ends[i]);
		unlink(name);
	}
}

static void remove_folder(void)
{
	remove_files();
	*strrchr(path, '/') = '\0';
	rmdir(path);
}

static void make_good(void)
{
	struct journal *j;
	int fd;

	snprintf(path, sizeof(path), "%s/faultline-fuzz-XXXXXX", access("/dev/shm", W_OK) ? "/tmp" : "/dev/shm");
	if (!mkdtemp(path))
		abort();
	strcat(path, "/journal.db");
	atexit(remove_folder);
	j = journal_open(path, JOURNAL_WRITE);
	keep_something(j);
	assert(db_exec(j->db, "PRAGMA journal_mode = DELETE"));
	journal_close(j);
	fd = open(path, O_RDONLY);
	len = (size_t)lseek(fd, 0, SEEK_END);
	good = xmalloc(len);
	assert(pread(fd, good, len, 0) == (ssize_t)len);
	close(fd);
}

/* ---- a changed journal ---- */

static void make_other(const uint8_t *data, size_t size)
{
	uint8_t *bytes = xmalloc(len);
	int fd;

	remove_files();
	memcpy(bytes, good, len);
	for (size_t i = 0; i + CHANGE <= size; i += CHANGE)
		bytes[((size_t)data[i] << 16 | (size_t)data[i + 1] << 8 | data[i + 2]) % len] = data[i + 3];
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL, 0600);
	assert(fd >= 0 && write(fd, bytes, len) == (ssize_t)len);
	close(fd);
	free(bytes);
}

static void must_be_a_time(int64_t ms)
{
	assert(ms >= -62135596800000 && ms <= 253402300799999);
}

static void look_at_sessions(struct journal *j)
{
	struct arena arena = {0};
	session_list all = {0};
	struct saved_session e;

	if (!journal_list(j, &(struct log_filter){.text = "KILL"}, &arena, &all))
		assert(*journal_why(j));
	for (size_t i = 0; i < all.len; i++) {
		must_be_a_time(all.at[i].began);
		must_be_a_time(all.at[i].last);
	}
	if (journal_read(j, 1, &arena, &e) == JOURNAL_FOUND)
		for (size_t i = 0; i < e.nsteps; i++) {
			must_be_a_time(e.steps[i].at);
			assert(e.steps[i].outcome.rpo >= DURATION_NONE && e.steps[i].outcome.rto >= DURATION_NONE);
			assert(strlen(e.steps[i].actions) < JOURNAL_MAX_TEXT);
		}
	vec_free(&all);
	arena_release(&arena);
}

static void look_at_checks(struct journal *j)
{
	struct arena arena = {0};
	check_list checks = {0};

	if (!journal_checks(j, "/here/c.yaml", NULL, 0, &arena, &checks))
		assert(*journal_why(j));
	for (size_t i = 0; i < checks.len; i++)
		must_be_a_time(checks.at[i].at);
	check_list_release(&checks);
	arena_release(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct journal *j;
	struct pruned pruned;

	if (!good)
		make_good();
	make_other(data, size);
	j = journal_open(path, JOURNAL_WRITE);
	j->time_limit = SECONDS;
	if (journal_error(j) == JOURNAL_FINE) {
		look_at_sessions(j);
		look_at_checks(j);
		journal_prune(j, 1500, &pruned);
	} else {
		assert(*journal_why(j));
	}
	journal_close(j);
	return 0;
}
