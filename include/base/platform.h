/*
 * platform - everything that differs between Linux and macOS.
 *
 * No other file tests for an operating system or a C library. Where POSIX has a way that is as
 * fast, all platforms use that way, so that the tests on Linux cover it: see base/sort.h,
 * base/ascii.h and base/descriptor.h.
 */
#ifndef BASE_PLATFORM_H
#define BASE_PLATFORM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>

/* ---- memory ---- */

/*
 * Makes malloc keep freed memory for later allocations. Call it at the start of the program. Each
 * step of a large state allocates and frees megabytes, and on many virtual machines a new page
 * costs more than writing to it. With a million shards, killing a region is four times as fast.
 */
void platform_keep_freed_memory(void);
/* Asks for huge pages, if the range is large enough and the system has them. Only a hint. */
void platform_prefer_huge_pages(void *at, size_t size);
/* Returns the size of the address space in bytes, or 0 if it is unknown. Doesn't allocate. */
size_t platform_address_space_size(void);

/* ---- processes ---- */

/* Has this process killed when its parent ends. Does nothing on macOS, which can't. */
void platform_end_with_parent(void);
/* Returns the flag of posix_spawn() that detaches a child from our terminal and its signals. */
short platform_new_session_flag(void);
/* Returns the path of the running program without symbolic links, to be freed, or NULL. */
char *platform_program_path(void);

/* ---- files ---- */

struct timespec platform_modification_time(const struct stat *st);
/* Returns false for network file systems and unknown ones. */
bool platform_is_on_local_disk(const char *path);
/* Opens an empty file that needs no directory, for reading and writing, or returns NULL. */
FILE *platform_open_memory_file(void);

/* Takes what is written to a stream. It can't fail. */
struct stream_writer {
	void (*write)(void *context, const char *text, size_t len);
	void *context;
};
/*
 * Opens a stream that passes its bytes to `writer`, which must outlive it. Returns NULL without
 * memory.
 */
FILE *platform_open_writer_stream(struct stream_writer *writer);

/* ---- time ---- */

/* Returns the monotonic clock that is cheapest to read. It can be a few milliseconds behind. */
clockid_t platform_coarse_clock(void);

/* ---- hashes ---- */

#define SHA256_BYTES 32

/* Uses libmd, or CommonCrypto on macOS. */
void platform_sha256(const void *data, size_t len, unsigned char out[SHA256_BYTES]);

/*
 * On Linux, copies the extended attributes of `path`, such as access control lists, to an open
 * file, as far as it is permitted.
 */
void platform_copy_extended_attributes(const char *path, int fd);
/* Returns whether new files in a directory get its group. */
bool platform_passes_group_on(const struct stat *directory);

#endif
