/* descriptor - portable replacements for calls on file descriptors that macOS lacks */
#ifndef BASE_DESCRIPTOR_H
#define BASE_DESCRIPTOR_H

#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/*
 * Opens a pipe whose ends are closed in programs that this one runs. On failure returns false and
 * sets errno. No other thread may start a program meanwhile.
 */
bool descriptor_open_pipe(int fds[2]);

/*
 * Waits up to `ms` milliseconds, or without a limit if that is negative, until a read of `fd` won't
 * block: it has input, or was closed. Returns 1 then, 0 after the time, or -1 with errno. `signals`
 * is the signal mask while it waits, or NULL. Works for terminals, unlike poll() on macOS.
 */
int descriptor_wait_readable(int fd, int64_t ms, const sigset_t *signals);

/*
 * Extends a regular file with zeros to `size` bytes, so that its space is allocated. Returns 0, or
 * the errno of the write that failed. The file then has its old size again.
 */
int descriptor_extend_file(int fd, off_t size);

#endif
