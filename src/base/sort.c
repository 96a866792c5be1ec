/* sort - a top-down merge sort, with a buffer for the first half of the elements */
#include "base/sort.h"

#include <stdint.h>
#include <string.h>

#include "base/mem.h"

#define STACK_BUFFER 1024 /* bytes; most arrays are the replicas of one shard */

struct sorting {
	size_t size; /* of an element */
	/* one of these is set */
	int (*compare)(const void *, const void *);
	int (*compare_with)(const void *, const void *, void *);
	void *argument;
	char *buffer;
};

static inline int order_of(const struct sorting *s, const void *a, const void *b)
{
	return s->compare ? s->compare(a, b) : s->compare_with(a, b, s->argument);
}

/* With a constant size, the compiler copies the usual elements without a call. */
static inline void copy_element(void *to, const void *from, size_t size)
{
	if (size == 4)
		memcpy(to, from, 4);
	else if (size == 8)
		memcpy(to, from, 8);
	else if (size == 16)
		memcpy(to, from, 16);
	else
		memcpy(to, from, size);
}

/*
 * Merges the sorted ranges [to, right) and [right, end). The left one is moved to the buffer first.
 * The comparison then gets aligned elements, because the buffer is aligned for any type.
 */
static void merge_ranges(const struct sorting *s, char *to, const char *right, const char *end)
{
	const size_t size = s->size;
	const char *left = s->buffer, *left_end = left + (right - to);

	memcpy(s->buffer, to, (size_t)(right - to));
	for (; left < left_end && right < end; to += size) {
		if (order_of(s, left, right) <= 0) {
			copy_element(to, left, size);
			left += size;
		} else {
			copy_element(to, right, size);
			right += size;
		}
	}
	memcpy(to, left, (size_t)(left_end - left));
}

static void sort_range(const struct sorting *s, char *at, size_t n)
{
	const size_t half = n / 2;
	char *middle = at + half * s->size;

	if (half > 1)
		sort_range(s, at, half);
	if (n - half > 1)
		sort_range(s, middle, n - half);
	if (order_of(s, middle - s->size, middle) > 0)
		merge_ranges(s, at, middle, at + n * s->size);
}

static void sort_all(struct sorting *s, void *at, size_t n)
{
	_Alignas(max_align_t) char on_stack[STACK_BUFFER];
	const uint64_t needed = (uint64_t)(n / 2) * s->size;

	if (n < 2)
		return;
	CLEANUP(free_pointer) char *on_heap = needed > sizeof(on_stack) ? xmalloc(needed) : NULL;
	s->buffer = on_heap ? on_heap : on_stack;
	sort_range(s, at, n);
	s->buffer = NULL;
}

void sort_stable(void *at, size_t n, size_t size, int (*compare)(const void *, const void *))
{
	sort_all(&(struct sorting){.size = size, .compare = compare}, at, n);
}

void sort_stable_with(void *at, size_t n, size_t size,
                      int (*compare)(const void *, const void *, void *), void *argument)
{
	sort_all(&(struct sorting){.size = size, .compare_with = compare, .argument = argument}, at, n);
}
