/*
 * wasi - what a browser has instead of base/platform.c, realpath, tzset and child processes. The
 * page makes a "child" by copying the memory of this program into another instance of it.
 */
#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>

#include "base/platform.h"
#include "base/sandbox.h"
#include "web/page/page_p.h"

char *realpath(const char *path, char *resolved)
{
	(void)path, (void)resolved;
	errno = ENOENT;
	return NULL;
}

void platform_prefer_huge_pages(void *at, size_t size)
{
	(void)at;
	(void)size;
}

struct timespec platform_modification_time(const struct stat *st)
{
	return st->st_mtim;
}

void tzset(void)
{
}

/* ---- child processes ---- */

HOST("fork") int page_fork(sandbox_work *work, void *context);
/* Returns the number of bytes copied, 0 at the end, or -1 if nothing has arrived yet. */
HOST("read") int page_read(int child, char *to, size_t size);
/* Returns whether it failed. */
HOST("end") bool page_end(int child);

/* A child is only a number. */
static int number_of(const struct sandboxed_child *c)
{
	return (int)(uintptr_t)c;
}

/* The page calls this in the copy. The output stays there, and the page reads it. */
static char *output;
static size_t output_len;

size_t EXPORT(web_child)(sandbox_work *work, void *context)
{
	FILE *out = open_memstream(&output, &output_len);

	work(context, out);
	fclose(out);
	return output_len;
}
char *EXPORT(web_child_output)(void)
{
	return output;
}

struct sandboxed_child *sandbox_start(const struct sandbox_limits *limits, sandbox_work *work,
                                      void *context, const char **ret_why)
{
	(void)limits;
	*ret_why = NULL;
	return (struct sandboxed_child *)(uintptr_t)page_fork(work, context);
}

bool sandbox_read(struct sandboxed_child *c, int ms, struct strbuf *ret)
{
	char chunk[4096];
	int n;

	(void)ms;
	while ((n = page_read(number_of(c), chunk, sizeof(chunk))) > 0)
		sb_addn(ret, chunk, (size_t)n);
	return n < 0;
}

struct sandbox_end sandbox_finish(struct sandboxed_child *c)
{
	bool failed = page_end(number_of(c));

	return (struct sandbox_end){.how = failed ? SANDBOX_CRASHED : SANDBOX_DONE};
}
