/*
 * runtime - switches on the bug with the number MUTANT_ON, and shares the marks of all bugs through
 * the file MUTANT_MARKS. `make mutants` links this into its copy, and defines MUTANT_COUNT.
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/syscall.h>
#endif

static char unshared_marks[MUTANT_COUNT];
volatile char *mutant_marks = unshared_marks;
int mutant_on = -1;

static void share_marks(const char *path)
{
	int fd = open(path, O_RDWR);

	if (fd < 0)
		return;
	void *marks = mmap(NULL, MUTANT_COUNT, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (marks != MAP_FAILED)
		mutant_marks = marks;
	close(fd);
}

__attribute__((constructor)) static void read_switches(void)
{
	const char *on = getenv("MUTANT_ON"), *path = getenv("MUTANT_MARKS");
	int saved = errno;

	if (on)
		mutant_on = atoi(on);
	if (path)
		share_marks(path);
	errno = saved;
}

#ifdef __linux__
/* A bug can let the -1 of a failed fork() through, which would signal all of the user's processes. */
__attribute__((weak)) int kill(pid_t pid, int number)
{
	if (pid == -1)
		abort();
	return (int)syscall(SYS_kill, pid, number);
}
#endif
