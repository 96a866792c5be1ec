/* descriptor - pipes, waiting for input and allocating space, with the calls of POSIX alone */
#include "base/descriptor.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

bool descriptor_open_pipe(int fds[2])
{
	if (pipe(fds) != 0)
		return false;
	/* these fail only for a descriptor that isn't open */
	fcntl(fds[0], F_SETFD, FD_CLOEXEC);
	fcntl(fds[1], F_SETFD, FD_CLOEXEC);
	return true;
}

int descriptor_wait_readable(int fd, int64_t ms, const sigset_t *signals)
{
	const struct timespec timeout = {.tv_sec = ms / 1000, .tv_nsec = (long)(ms % 1000) * 1000000};
	fd_set readable;

	if (fd < 0 || fd >= FD_SETSIZE) {
		errno = EBADF;
		return -1;
	}
	FD_ZERO(&readable);
	FD_SET(fd, &readable);
	return pselect(fd + 1, &readable, NULL, NULL, ms < 0 ? NULL : &timeout, signals);
}

/* Returns 0, or the errno of the write that failed. */
static int write_zeros(int fd, off_t from, off_t to)
{
	static const char zeros[1 << 14];

	while (from < to) {
		size_t len = to - from < (off_t)sizeof(zeros) ? (size_t)(to - from) : sizeof(zeros);
		ssize_t written = pwrite(fd, zeros, len, from);

		if (written > 0)
			from += written;
		else if (written == 0)
			return ENOSPC;
		else if (errno != EINTR)
			return errno;
	}
	return 0;
}

int descriptor_extend_file(int fd, off_t size)
{
	struct stat before;

	if (fstat(fd, &before) != 0)
		return errno;
	int error = write_zeros(fd, before.st_size, size);
	if (error && ftruncate(fd, before.st_size) != 0)
		return errno;
	return error;
}
