/* sandbox - runs a function in a child process with limits for CPU time and memory */
#include "base/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "base/mem.h"
#include "base/platform.h"

#define STATUS_OVER_LIMIT 100       /* exit status of the child: it reached its memory limit */
#define STATUS_OUT_OF_MEMORY 101    /* exit status of the child: the machine has no more memory */
#define SLACK ((size_t)4 << 20)     /* the heap grows by more than the requested size */
#define CHUNK ((size_t)64 << 10)

struct sandboxed_child {
	pid_t pid;
	int fd;
	size_t most, got; /* limit, and bytes read so far */
	bool large, ended; /* the limit is exceeded; the end of the output was reached */
};

/* ---- child ---- */

static size_t memory_limit; /* of the address space; 0 for no limit */

/*
 * Exits with a status that tells whether the limit or the machine is the reason. The parent prints
 * the message.
 */
static void on_no_memory(size_t bytes)
{
	size_t used = memory_limit ? platform_address_space_size() : 0;

	_exit(used && (bytes > memory_limit || used + bytes + SLACK > memory_limit) ?
	          STATUS_OVER_LIMIT :
	          STATUS_OUT_OF_MEMORY);
}

/* Not with AddressSanitizer, whose mappings change the size of the address space. */
static void limit_memory(size_t bytes)
{
#if !defined(__SANITIZE_ADDRESS__)
	size_t used = bytes ? platform_address_space_size() : 0;
	struct rlimit limit;

	if (!used || getrlimit(RLIMIT_AS, &limit))
		return;
	if (limit.rlim_cur != RLIM_INFINITY && limit.rlim_cur < used + bytes)
		return;
	limit.rlim_cur = used + bytes;
	if (!setrlimit(RLIMIT_AS, &limit))
		memory_limit = used + bytes;
#else
	(void)bytes;
#endif
}

static bool is_ignored(int sig)
{
	struct sigaction action;

	return !sigaction(sig, NULL, &action) && action.sa_handler == SIG_IGN;
}

/*
 * Removes the parent's signal handlers and mask. Ignored signals stay ignored, as `nohup` expects,
 * but the time limit needs SIGPROF.
 */
static void reset_signals(void)
{
	struct sigaction usual = {.sa_handler = SIG_DFL};
	sigset_t none;

	sigemptyset(&usual.sa_mask);
	for (int sig = 1; sig < NSIG; sig++)
		if (sig == SIGPROF || !is_ignored(sig))
			sigaction(sig, &usual, NULL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* The kernel sends SIGPROF after that CPU time, which ends the child. 0 is no limit. */
static void limit_seconds(double seconds)
{
	double whole, part = modf(seconds, &whole);
	struct itimerval timer = {.it_value = {.tv_sec = (time_t)whole,
	                                       .tv_usec = (suseconds_t)(part * 1e6)}};

	if (seconds > 0 && !timer.it_value.tv_sec && !timer.it_value.tv_usec)
		timer.it_value.tv_usec = 1;
	setitimer(ITIMER_PROF, &timer, NULL);
}

_Noreturn static void run_child(const struct sandbox_limits *limits, sandbox_work *work,
                                void *context, int fd, pid_t parent)
{
	int status;

	reset_signals();
	platform_end_with_parent();
	if (getppid() != parent) /* the parent ended before that took effect */
		_exit(STATUS_OUT_OF_MEMORY);
	on_out_of_memory(on_no_memory);
	limit_memory(limits->bytes);
	limit_seconds(limits->seconds);
	FILE *out = fdopen(fd, "w");
	if (!out)
		out_of_memory(0);
	status = work(context, out);
	_exit(fflush(out) ? STATUS_OUT_OF_MEMORY : status);
}

/* ---- parent ---- */

struct sandboxed_child *sandbox_start(const struct sandbox_limits *limits, sandbox_work *work,
                                      void *context, const char **ret_why)
{
	struct sandboxed_child *c = xcalloc(1, sizeof(*c));
	int fds[2] = {-1, -1};
	pid_t parent = getpid();

	signal(SIGCHLD, SIG_DFL); /* waitpid() fails while SIGCHLD is ignored */
	c->pid = descriptor_open_pipe(fds) ? fork() : -1;
	if (!c->pid)
		run_child(limits, work, context, fds[1], parent);
	if (c->pid < 0)
		*ret_why = strerror(errno);
	c->fd = fds[0];
	c->most = limits->bytes ? limits->bytes : SIZE_MAX;
	close(fds[1]);
	if (c->pid > 0)
		return c;
	close(c->fd);
	free(c);
	return NULL;
}

bool sandbox_read(struct sandboxed_child *c, int ms, struct strbuf *ret)
{
	struct pollfd in = {.fd = c->fd, .events = POLLIN};
	char chunk[CHUNK];
	ssize_t n;

	if (c->large || c->ended)
		return false;
	if (poll(&in, 1, ms < 0 ? -1 : ms) <= 0)
		return true;
	n = read(c->fd, chunk, sizeof(chunk));
	if (n < 0)
		return errno == EINTR;
	c->ended = !n;
	c->got += (size_t)n;
	c->large = c->got > c->most;
	if (!c->large)
		sb_addn(ret, chunk, (size_t)n);
	return !c->ended && !c->large;
}

/* Tells a crash from a signal that someone sent, often to the parent's whole process group. */
static enum sandbox_how meaning_of_signal(int sig)
{
	switch (sig) {
	case SIGPROF:
		return SANDBOX_LATE;
	case SIGABRT:
	case SIGBUS:
	case SIGFPE:
	case SIGILL:
	case SIGSEGV:
	case SIGSYS:
	case SIGTRAP:
		return SANDBOX_CRASHED;
	default:
		return SANDBOX_KILLED;
	}
}

struct sandbox_end sandbox_finish(struct sandboxed_child *c)
{
	struct sandbox_end end = {.how = SANDBOX_DONE};
	int status = 0;

	close(c->fd);
	if (!c->ended)
		kill(c->pid, SIGKILL);
	while (waitpid(c->pid, &status, 0) < 0 && errno == EINTR)
		continue;
	if (WIFEXITED(status) && WEXITSTATUS(status) == STATUS_OUT_OF_MEMORY)
		out_of_memory(0);
	if (WIFEXITED(status)) {
		end.status = WEXITSTATUS(status);
		end.how = end.status == STATUS_OVER_LIMIT ? SANDBOX_LARGE : SANDBOX_DONE;
	} else {
		end.signal = WTERMSIG(status);
		end.how = meaning_of_signal(end.signal);
	}
	if (c->large)
		end.how = SANDBOX_LARGE;
	free(c);
	return end;
}
