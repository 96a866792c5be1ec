/*
 * bisect - binary search in ascending numbers, or in structs that start with such a number:
 *
 *	size_t at = bisect_first_from(list.at, list.len, sizeof(*list.at), d);
 */
#ifndef BASE_BISECT_H
#define BASE_BISECT_H

#include <stddef.h>
#include <stdint.h>

/* Returns the number at the start of element `i`. Elements have `size` bytes. */
static inline uint32_t bisect_key(const void *items, size_t size, size_t i)
{
	return *(const uint32_t *)(const void *)((const char *)items + i * size);
}

/* Compares two such numbers or structs for sort_stable and bsearch. */
static inline int bisect_compare(const void *a, const void *b)
{
	uint32_t x = bisect_key(a, 0, 0), y = bisect_key(b, 0, 0);

	return (x > y) - (x < y);
}

/* Returns the index of the first number that is at least `least`, or n if there is none. */
static inline size_t bisect_first_from(const void *items, size_t n, size_t size, uint32_t least)
{
	size_t low = 0, high = n;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (bisect_key(items, size, middle) < least)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/*
 * Returns the index of the last number that is at most `most`, or 0 if there is none. For the
 * starts of ranges, that is the range with `most`.
 */
static inline size_t bisect_last_upto(const void *items, size_t n, size_t size, uint32_t most)
{
	size_t low = 0, high = n;

	while (high - low > 1) {
		size_t middle = low + (high - low) / 2;

		if (bisect_key(items, size, middle) <= most)
			low = middle;
		else
			high = middle;
	}
	return low;
}

#endif
