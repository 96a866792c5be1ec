/*
 * csr - a list of numbers for each row, stored in one array (compressed sparse rows).
 *
 *	struct csr c;
 *	csr_init(&c, nrows);
 *	for (each entry) csr_count(&c, row);
 *	csr_allocate_rows(&c, nrows);
 *	for (each entry) csr_put(&c, row, value);	// as many as were counted
 *	CSR_EACH(i, &c, row) use(c.at[i]);
 *	csr_release(&c);
 *
 * Values of a row keep the order in which they were added.
 */
#ifndef BASE_CSR_H
#define BASE_CSR_H

#include <stdint.h>
#include <stdlib.h>

#include "base/mem.h"

struct csr {
	/* [rows + 1] start of each row in `at`, which is the end of the previous one */
	uint32_t *first;
	uint32_t *at;
};

static inline void csr_init(struct csr *c, size_t rows)
{
	*c = (struct csr){.first = xcalloc(rows + 2, sizeof(*c->first))};
}

/* Counts a value that csr_put() will add to a row. */
static inline void csr_count(struct csr *c, uint32_t row)
{
	c->first[row + 2]++;
}

/* Counts several values that csr_put_all() adds. */
static inline void csr_count_all(struct csr *c, uint32_t row, uint32_t n)
{
	c->first[row + 2] += n;
}

/* Allocates the rows. Until a row is complete, first[row + 1] is the index for its next value. */
static inline void csr_allocate_rows(struct csr *c, size_t rows)
{
	for (size_t row = 0; row < rows; row++)
		c->first[row + 2] += c->first[row + 1];
	c->at = xcalloc(c->first[rows + 1] + (size_t)1, sizeof(*c->at));
}

/* Adds a value and returns its index, for use with parallel arrays. */
static inline uint32_t csr_put(struct csr *c, uint32_t row, uint32_t value)
{
	uint32_t at = c->first[row + 1]++;

	c->at[at] = value;
	return at;
}

/* Returns where to write `n` values of a row. */
static inline uint32_t *csr_put_all(struct csr *c, uint32_t row, uint32_t n)
{
	uint32_t *at = c->at + c->first[row + 1];

	c->first[row + 1] += n;
	return at;
}

static inline uint32_t csr_len(const struct csr *c, uint32_t row)
{
	return c->first[row + 1] - c->first[row];
}

#define CSR_EACH(i, c, row) \
	for (uint32_t i = (c)->first[row]; i < (c)->first[(row) + 1]; i++)

static inline void csr_release(struct csr *c)
{
	free(c->first);
	free(c->at);
	*c = (struct csr){NULL, NULL};
}

#endif
