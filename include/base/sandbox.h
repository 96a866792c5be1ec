/*
 * sandbox - runs a function in a child process with limits for CPU time and memory.
 *
 * This is for work that can't be interrupted otherwise, such as a single instruction of SQLite's
 * virtual machine. The child is a fork: it can read all data, but changes nothing in this process,
 * and writes its results to a pipe. No other thread may run when it is started.
 *
 *	struct sandboxed_child *c = sandbox_start(&limits, find, context, &why);
 *	while (sandbox_read(c, -1, &text))
 *		continue;
 *	end = sandbox_finish(c);
 */
#ifndef BASE_SANDBOX_H
#define BASE_SANDBOX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/strbuf.h"

struct sandbox_limits {
	double seconds; /* CPU time; 0 for no limit */
	/* additional memory, and also the limit for the output; 0 for no limit */
	size_t bytes;
};

enum sandbox_how {
	SANDBOX_DONE,    /* the function returned */
	SANDBOX_LATE,    /* CPU time limit reached */
	SANDBOX_LARGE,   /* memory or output limit reached */
	SANDBOX_KILLED,  /* ended by a signal from outside: a person, the terminal or the system */
	SANDBOX_CRASHED, /* ended by a signal that means a bug */
};
struct sandbox_end {
	enum sandbox_how how;
	int status; /* for SANDBOX_DONE: the return value of the function, 0 to 99 */
	int signal; /* for SANDBOX_KILLED and SANDBOX_CRASHED */
};

/* Writes its results to `out` and returns a status. */
typedef int sandbox_work(void *context, FILE *out);

struct sandboxed_child;
/*
 * Starts the child. If that is not possible, returns NULL and sets *ret_why to the system's error
 * message. Copies the limits.
 */
struct sandboxed_child *sandbox_start(const struct sandbox_limits *limits, sandbox_work *work,
                                      void *context, const char **ret_why);
/*
 * Appends new output. Waits at most `ms` milliseconds for it, or without a limit if `ms` is
 * negative. Returns false at the end of the output or at its limit, but true if only the wait has
 * timed out.
 */
bool sandbox_read(struct sandboxed_child *c, int ms, struct strbuf *ret);
/* Kills the child if it is still running, and returns how it ended. Frees `c`. */
struct sandbox_end sandbox_finish(struct sandboxed_child *c);

#endif
