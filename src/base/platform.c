/* platform - the code that differs between operating systems */
#include "base/platform.h"

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <malloc.h>
#endif
#ifdef __linux__
#include <sys/prctl.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
#else
#include <sys/param.h>
#include <sys/mount.h>
#endif
#ifdef __APPLE__
#include <CommonCrypto/CommonDigest.h>
#include <mach-o/dyld.h>
#else
#include <sha2.h>
#endif

/* ---- memory ---- */

#define MAX_HEAP_ARRAY (32 << 20) /* larger arrays get their own mapping */
#define MAX_FREE_MEMORY (1 << 30)
#define HUGE_PAGE ((uintptr_t)2 << 20)

void platform_keep_freed_memory(void)
{
#ifdef __GLIBC__
	mallopt(M_MMAP_THRESHOLD, MAX_HEAP_ARRAY);
	mallopt(M_TRIM_THRESHOLD, MAX_FREE_MEMORY);
#endif
}

void platform_prefer_huge_pages(void *at, size_t size)
{
#ifdef MADV_HUGEPAGE
	uintptr_t within_page = (uintptr_t)sysconf(_SC_PAGESIZE) - 1;
	uintptr_t start = (uintptr_t)at & ~within_page;
	uintptr_t end = ((uintptr_t)at + size + within_page) & ~within_page;

	if (end - start >= HUGE_PAGE)
		madvise((void *)start, end - start, MADV_HUGEPAGE);
#else
	(void)at;
	(void)size;
#endif
}

size_t platform_address_space_size(void)
{
	char text[64] = "";
	int fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return 0;
	ssize_t n = read(fd, text, sizeof(text) - 1);
	close(fd);
	return n > 0 ? strtoul(text, NULL, 10) * (size_t)sysconf(_SC_PAGESIZE) : 0;
}

/* ---- processes ---- */

void platform_end_with_parent(void)
{
#ifdef __linux__
	prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
}

short platform_new_session_flag(void)
{
#ifdef POSIX_SPAWN_SETSID
	return POSIX_SPAWN_SETSID;
#else
	return POSIX_SPAWN_SETPGROUP;
#endif
}

char *platform_program_path(void)
{
#ifdef __APPLE__
	char path[PATH_MAX];
	uint32_t size = sizeof(path);

	return _NSGetExecutablePath(path, &size) ? NULL : realpath(path, NULL);
#else
	return realpath("/proc/self/exe", NULL);
#endif
}

/* ---- files ---- */

struct timespec platform_modification_time(const struct stat *st)
{
#ifdef __APPLE__
	return st->st_mtimespec;
#else
	return st->st_mtim;
#endif
}

#ifdef __linux__
static bool is_local_file_system(const struct statfs *st)
{
	/* from linux/magic.h, or the source code of the file system */
	static const uint32_t local[] = {
		0xef53,     /* ext2, ext3, ext4 */
		0x58465342, /* XFS */
		0x9123683e, /* Btrfs */
		0x2fc12fc1, /* ZFS */
		0xca451a4e, /* bcachefs */
		0xf2f52010, /* F2FS */
		0x01021994, /* tmpfs */
		0x858458f6, /* ramfs */
		0x794c7630, /* overlayfs */
	};

	for (size_t i = 0; i < sizeof(local) / sizeof(*local); i++)
		if ((uint32_t)st->f_type == local[i])
			return true;
	return false;
}
#else
static bool is_local_file_system(const struct statfs *st)
{
	return st->f_flags & MNT_LOCAL;
}
#endif

bool platform_is_on_local_disk(const char *path)
{
	struct statfs st;

	return statfs(path, &st) == 0 && is_local_file_system(&st);
}

FILE *platform_open_memory_file(void)
{
#ifdef MFD_CLOEXEC
	int fd = memfd_create("faultline", MFD_CLOEXEC);

	return fd >= 0 ? fdopen(fd, "w+") : NULL;
#else
	return NULL;
#endif
}

#ifdef __APPLE__
static int pass_to_writer(void *cookie, const char *text, int len)
#else
static ssize_t pass_to_writer(void *cookie, const char *text, size_t len)
#endif
{
	struct stream_writer *writer = cookie;

	writer->write(writer->context, text, (size_t)len);
	return len;
}

FILE *platform_open_writer_stream(struct stream_writer *writer)
{
#ifdef __APPLE__
	return funopen(writer, NULL, pass_to_writer, NULL, NULL);
#else
	return fopencookie(writer, "w", (cookie_io_functions_t){.write = pass_to_writer});
#endif
}

/* ---- time ---- */

clockid_t platform_coarse_clock(void)
{
#ifdef CLOCK_MONOTONIC_COARSE
	return CLOCK_MONOTONIC_COARSE;
#else
	return CLOCK_MONOTONIC;
#endif
}

/* ---- hashes ---- */

void platform_sha256(const void *data, size_t len, unsigned char out[SHA256_BYTES])
{
#ifdef __APPLE__
	const unsigned char *bytes = data;
	CC_SHA256_CTX hash;

	CC_SHA256_Init(&hash);
	while (len) {
		CC_LONG part = len < INT_MAX ? (CC_LONG)len : INT_MAX; /* it takes 32-bit lengths */

		CC_SHA256_Update(&hash, bytes, part);
		bytes += part;
		len -= part;
	}
	CC_SHA256_Final(out, &hash);
#else
	SHA2_CTX hash;

	SHA256Init(&hash);
	SHA256Update(&hash, data, len);
	SHA256Final(out, &hash);
#endif
}

void platform_copy_extended_attributes(const char *path, int fd)
{
#ifdef __linux__
	static char names[1 << 16], value[1 << 16]; /* the limits of the kernel */
	const ssize_t end = listxattr(path, names, sizeof(names));

	for (ssize_t at = 0; at < end; at += (ssize_t)strlen(names + at) + 1) {
		const ssize_t len = getxattr(path, names + at, value, sizeof(value));

		if (len >= 0)
			fsetxattr(fd, names + at, value, (size_t)len, 0);
	}
#else
	(void)path, (void)fd;
#endif
}

bool platform_passes_group_on(const struct stat *directory)
{
#ifdef __linux__
	return directory->st_mode & S_ISGID;
#else
	(void)directory;
	return true;
#endif
}
