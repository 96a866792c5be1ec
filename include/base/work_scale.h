/*
 * work_scale - lets tests lower the fixed limits of searches.
 *
 * Reaching a real limit takes seconds. A test of what happens there divides it instead. A lower
 * limit never turns an answer into a yes: the search only gives up earlier, and says so.
 */
#ifndef BASE_WORK_SCALE_H
#define BASE_WORK_SCALE_H

#include <stdint.h>

/* Divides the limits from now on. 0 and 1 restore them. */
void work_scale_down(uint32_t divisor);
/* Returns the limit that is in force instead of the usual one. It is at least 1. */
uint64_t scaled_limit(uint64_t usual);

#endif
