/* process - runs other programs */
#include "base/process.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "base/mem.h"
#include "base/platform.h"

#define POLL_INTERVAL 10 /* ms */
#define TERMINATION_TIMEOUT 1000 /* ms between SIGTERM and SIGKILL */

extern char **environ;

/* ---- start ---- */

static int redirect(posix_spawn_file_actions_t *files, int fd, int as)
{
	return fd < 0 ? posix_spawn_file_actions_addopen(files, as, "/dev/null", O_RDWR, 0) :
	                posix_spawn_file_actions_adddup2(files, fd, as);
}

/* Returns the environment without some variables. The caller frees the array, not its strings. */
static char **environment_without(const char *const *names)
{
	VEC(char *) kept = {0};

	for (char **variable = environ; variable && *variable; variable++) {
		size_t len = strcspn(*variable, "=");
		const char *const *name = names;
		while (name && *name && (strlen(*name) != len || strncmp(*variable, *name, len) != 0))
			name++;
		if (!name || !*name)
			vec_push(&kept, *variable);
	}
	vec_push(&kept, NULL);
	return kept.at;
}

static int spawn(struct process *p, const struct program *what,
                 const posix_spawn_file_actions_t *files)
{
	posix_spawnattr_t attributes;
	sigset_t none, all;
	int error = posix_spawnattr_init(&attributes);

	if (error)
		return error;
	CLEANUP(free_pointer) char **environment = environment_without(what->without);
	sigemptyset(&none);
	sigfillset(&all);
	short flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
	if (what->apart)
		flags |= platform_new_session_flag();
	posix_spawnattr_setflags(&attributes, flags);
	posix_spawnattr_setsigmask(&attributes, &none);
	posix_spawnattr_setsigdefault(&attributes, &all);
	error = posix_spawnp(&p->pid, what->file ? what->file : what->words[0], files, &attributes,
	                     (char *const *)(uintptr_t)what->words, environment);
	posix_spawnattr_destroy(&attributes);
	return error;
}

bool process_begin(struct process *p, const struct program *what)
{
	posix_spawn_file_actions_t files;
	int error = posix_spawn_file_actions_init(&files);

	signal(SIGCHLD, SIG_DFL); /* waitpid() fails while SIGCHLD is ignored */
	*p = (struct process){.apart = what->apart};
	if (!error) {
		error = redirect(&files, what->in, STDIN_FILENO);
		error = error ? error : redirect(&files, what->out, STDOUT_FILENO);
		error = error ? error : redirect(&files, what->errors, STDERR_FILENO);
		error = error ? error : spawn(p, what, &files);
		posix_spawn_file_actions_destroy(&files);
	}
	if (error)
		p->pid = 0;
	errno = error;
	return !error;
}

/* ---- end ---- */

int process_wait(struct process *p)
{
	int status = 0;

	while (waitpid(p->pid, &status, 0) < 0 && errno == EINTR)
		continue;
	p->pid = 0;
	return status;
}

bool process_has_ended(struct process *p, int ms, int *ret_status)
{
	const struct timespec pause = {.tv_nsec = POLL_INTERVAL * 1000000};

	while (waitpid(p->pid, ret_status, WNOHANG) != p->pid) {
		if (ms <= 0)
			return false;
		nanosleep(&pause, NULL);
		ms -= POLL_INTERVAL;
	}
	p->pid = 0;
	return true;
}

void process_stop(struct process *p)
{
	pid_t all = p->apart ? -p->pid : p->pid;
	int status;

	if (!p->pid)
		return;
	kill(all, SIGTERM);
	if (process_has_ended(p, TERMINATION_TIMEOUT, &status))
		return;
	kill(all, SIGKILL);
	process_wait(p);
}

bool process_succeeded(int status)
{
	return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

/* ---- output of a program ---- */

/* Reads to the end. Returns false if there are more than `most` bytes, or on an error. */
static bool read_all(int fd, size_t most, struct strbuf *ret)
{
	size_t before = ret->len;
	char part[1 << 16];
	ssize_t n;

	while ((n = read(fd, part, sizeof(part))) > 0 || (n < 0 && errno == EINTR)) {
		if (n > 0)
			sb_addn(ret, part, (size_t)n);
		if (ret->len - before > most)
			return false;
	}
	return n == 0;
}

static void add_first_line(struct strbuf *sb, FILE *from, const char *otherwise)
{
	char line[1024] = "";

	rewind(from);
	if (!fgets(line, sizeof(line), from) || !line[strspn(line, "\n")])
		sb_add(sb, otherwise);
	else
		sb_addn(sb, line, strcspn(line, "\n"));
}

/* Closes both ends of the pipe. */
static bool run_and_read(const struct program *what, int pipe[2], FILE *errors, size_t most,
                         struct strbuf *ret, struct strbuf *why)
{
	struct program asked = *what;
	struct process p;
	bool begun, whole;

	asked.in = -1;
	asked.out = pipe[1];
	asked.errors = fileno(errors);
	begun = process_begin(&p, &asked);
	if (!begun)
		sb_addf(why, "%s can't be run: %s", what->words[0], strerror(errno));
	close(pipe[1]);
	whole = begun && read_all(pipe[0], most, ret);
	close(pipe[0]); /* ends a program that still writes */
	if (!begun || (process_succeeded(process_wait(&p)) && whole))
		return begun;
	if (whole)
		add_first_line(why, errors, "it did not say why");
	else
		sb_add(why, "it is too large");
	return false;
}

bool process_ask(const struct program *what, size_t most, struct strbuf *ret, struct strbuf *why)
{
	FILE *errors = tmpfile();
	int fds[2];
	bool ok = errors && descriptor_open_pipe(fds);

	if (ok)
		ok = run_and_read(what, fds, errors, most, ret, why);
	else
		sb_addf(why, "%s can't be run: %s", what->words[0], strerror(errno));
	if (errors)
		fclose(errors);
	return ok;
}
