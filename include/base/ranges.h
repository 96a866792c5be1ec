/* ranges - names with ranges, such as "node-(1..9)" */
#ifndef BASE_RANGES_H
#define BASE_RANGES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strbuf.h"

/*
 * Iterates over the names of a range:
 *
 *	struct range r;
 *	if (range_parse(&r, text, len, &why))
 *		for (uint64_t i = 0; i < r.count; i++)
 *			range_name(&r, i, &name);
 */
#define MAX_RANGE_PARTS 8 /* in one name */

struct range {
	const char *text; /* borrowed */
	size_t len;
	uint64_t count;   /* number of names, 1 without a range; at most UINT32_MAX */
	struct range_part {
		size_t start, end; /* position of "(a..b)" in the text */
		uint64_t from, count;
		/* minimum number of digits, if numbers have leading zeros; otherwise 0 */
		int width;
	} parts[MAX_RANGE_PARTS];
	size_t nparts;
};

/*
 * Parses a name, with or without ranges. Returns false if it is invalid, with a static message in
 * *ret_why.
 */
bool range_parse(struct range *r, const char *text, size_t len, const char **ret_why);
/* Sets `name` to name number `i`. The leftmost range changes slowest. */
void range_name(const struct range *r, uint64_t i, struct strbuf *name);
/*
 * Calls `add` with the shortest list of ranges for the names `first` to `last`. Without the fourth
 * name, "n-(1..9)" becomes "n-(1..3)" and "n-(5..9)".
 */
void range_write(const struct range *r, uint64_t first, uint64_t last,
                 void (*add)(void *context, const char *name), void *context);

#endif
