/*
 * process - runs other programs without a shell.
 *
 *	struct process p;
 *	if (process_begin(&p, &(struct program){.words = words, .in = -1, .out = fd, .errors = 2}))
 *		status = process_wait(&p);
 */
#ifndef BASE_PROCESS_H
#define BASE_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/strbuf.h"

struct program {
	const char *file;         /* the executable, searched in PATH; NULL for the first word */
	const char *const *words; /* argv, NULL-terminated */
	/* names of environment variables to remove, NULL-terminated, or NULL */
	const char *const *without;
	int in, out, errors;      /* file descriptors; negative for /dev/null */
	/*
	 * Starts a new session without our terminal: the program can't read from it or write to it, and
	 * Ctrl-C doesn't reach the program.
	 */
	bool apart;
};

struct process {
	pid_t pid; /* 0 if it is not running */
	bool apart; /* as in struct program */
};

/* Starts a program with default signal handlers. On failure returns false and sets errno. */
bool process_begin(struct process *p, const struct program *what);
/*
 * Waits for the end of the program, also if a signal arrives. Returns its status as in waitpid().
 */
int process_wait(struct process *p);
/*
 * Returns whether the program ends within `ms` milliseconds. If so, sets *ret_status as
 * process_wait() returns it, and `pid` to 0.
 */
bool process_has_ended(struct process *p, int ms, int *ret_status);
/*
 * Sends SIGTERM, and SIGKILL after a second. With `apart`, also ends the children of the program.
 * Waits for its end, and does nothing if it isn't running.
 */
void process_stop(struct process *p);
/* Returns whether a status from process_wait() means that the program exited with 0. */
bool process_succeeded(int status);

/*
 * Runs a program without input, and adds at most `most` bytes of its output. Returns false if it
 * can't be run, prints more or fails. Then `why` gets the first line of its error output or another
 * reason, which may contain control characters.
 */
bool process_ask(const struct program *what, size_t most, struct strbuf *ret, struct strbuf *why);

#endif
