/* mem - memory allocation */
#include "base/mem.h"

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/platform.h"

/*
 * AddressSanitizer only sees what malloc() does. Under it, a small vector has no spare room, so
 * that each new element moves it, and each object of an arena is a block of its own.
 */
#ifdef __SANITIZE_ADDRESS__
enum { IS_SANITIZED = true };
#else
enum { IS_SANITIZED = false };
#endif
enum { SMALL_VECTOR = 256 }; /* elements; copying more each time would take too long */

static memory_hook *hook;

memory_hook *on_out_of_memory(memory_hook *new_hook)
{
	memory_hook *before = hook;

	hook = new_hook;
	return before;
}

void out_of_memory(size_t bytes)
{
	static const char line[] = "faultline: out of memory\n";
	static bool called;

	if (called) /* the hook itself is out of memory */
		_exit(STATUS_NO_MEMORY);
	called = true;
	if (hook)
		hook(bytes);
	if (write(STDERR_FILENO, line, sizeof(line) - 1) < 0)
		_exit(STATUS_NO_MEMORY); /* can't be reported, but the exit status shows it, too */
	_exit(STATUS_NO_MEMORY);
}

void check_memory(void)
{
	if (errno == ENOMEM)
		out_of_memory(0);
}

/* Returns the size if an object can have it: at most PTRDIFF_MAX. */
static size_t checked_size(uint64_t size)
{
	if (size > (uint64_t)PTRDIFF_MAX)
		out_of_memory(SIZE_MAX);
	return (size_t)size;
}

void *xmalloc(uint64_t size)
{
	size_t n = checked_size(size);
	void *at = malloc(n ? n : 1);

	if (!at)
		out_of_memory(n);
	return at;
}

void *xcalloc(uint64_t count, size_t size)
{
	size_t n = checked_size(count);
	void *at = calloc(n ? n : 1, size ? size : 1);

	if (!at)
		out_of_memory(size > SIZE_MAX / (n + 1) ? SIZE_MAX : n * size);
	return at;
}

void *xcalloc_large(uint64_t count, size_t size)
{
	char *at = xcalloc(count, size);

	platform_prefer_huge_pages(at, (size_t)count * size);
	return at;
}

void *xrealloc(void *old, uint64_t size)
{
	size_t n = checked_size(size);
	void *at = realloc(old, n ? n : 1);

	if (!at)
		out_of_memory(n);
	return at;
}

char *xstrndup(const char *text, size_t len)
{
	char *copy = xmalloc(len + 1);

	if (len)
		memcpy(copy, text, len);
	copy[len] = '\0';
	return copy;
}

void *vec_grown(void *at, size_t *cap, size_t want, size_t size)
{
	size_t bytes, grown = *cap + *cap / 2;

	grown = MAX(grown, 8);
	if (grown < want || (IS_SANITIZED && want <= SMALL_VECTOR))
		grown = want;
	if (__builtin_mul_overflow(grown, size, &bytes))
		out_of_memory(SIZE_MAX);
	*cap = grown;
	return xrealloc(at, bytes);
}

/* ---- arena ---- */

enum { FIRST_BLOCK = 4 << 10, LARGEST_BLOCK = 16 << 20 };

struct arena_block {
	struct arena_block *next;
	size_t size, used;
	_Alignas(max_align_t) char data[];
};

static struct arena_block *block_new(size_t size)
{
	struct arena_block *b = xcalloc_large(1, sizeof(*b) + size);

	b->size = size;
	return b;
}

/*
 * Returns a block for `size` bytes. A large allocation gets a separate block behind the current
 * one, which is filled further.
 */
static struct arena_block *block_for(struct arena *a, size_t size)
{
	struct arena_block *newest = a->blocks, *b;
	size_t usual = newest ? newest->size * 2 : FIRST_BLOCK;

	if (IS_SANITIZED)
		usual = 0;
	usual = MIN(usual, LARGEST_BLOCK);
	if (newest && size > usual / 4) {
		b = block_new(size);
		b->next = newest->next;
		newest->next = b;
	} else {
		b = block_new(size > usual ? size : usual);
		b->next = newest;
		a->blocks = b;
	}
	return b;
}

static void *arena_take(struct arena *a, size_t size, size_t align)
{
	struct arena_block *b = a->blocks;
	size_t start = b ? (b->used + align - 1) & ~(align - 1) : 0;

	if (IS_SANITIZED || !b || start > b->size || size > b->size - start) {
		b = block_for(a, size);
		start = 0;
	}
	b->used = start + size;
	a->used += size;
	return b->data + start;
}

void *arena_alloc(struct arena *a, uint64_t size)
{
	return arena_take(a, checked_size(size), _Alignof(max_align_t));
}

void *arena_copy(struct arena *a, const void *data, uint64_t size)
{
	void *copy = arena_alloc(a, size);

	if (size)
		memcpy(copy, data, (size_t)size);
	return copy;
}

char *arena_strndup(struct arena *a, const char *text, size_t len)
{
	char *copy = arena_take(a, len + 1, 1);

	if (len)
		memcpy(copy, text, len);
	return copy;
}

char *arena_printf(struct arena *a, const char *fmt, ...)
{
	va_list ap;
	char *text;

	va_start(ap, fmt);
	int len = vsnprintf(NULL, 0, fmt, ap);
	va_end(ap);
	if (len < 0)
		out_of_memory(0);
	text = arena_take(a, (size_t)len + 1, 1);
	va_start(ap, fmt);
	vsnprintf(text, (size_t)len + 1, fmt, ap);
	va_end(ap);
	return text;
}

void arena_release(struct arena *a)
{
	struct arena_block *next;

	for (struct arena_block *b = a->blocks; b; b = next) {
		next = b->next;
		free(b);
	}
	*a = (struct arena){0};
}
