/*
 * amount - parses and prints sizes and rates of data: "100GB", "20MB/s", "10Gbps".
 *
 * Units are decimal: a kB has 1,000 bytes. Values are bytes or bytes per second, as doubles. These
 * are exact up to 2^53, and sums can't overflow.
 */
#ifndef BASE_AMOUNT_H
#define BASE_AMOUNT_H

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

/* unknown; all other values are at least 0 */
#define AMOUNT_NONE (-1.0)

/* Returns the length of a decimal such as "12" or "1.5" at the start of a text, or 0. */
size_t amount_decimal_length(const char *text);

/*
 * Parse a decimal without sign, followed by a unit: B, kB, MB, GB or TB. Rates also have "/s", or
 * are in bits: bps, kbps, Mbps, Gbps, Tbps. "0" needs no unit. On failure, or for more than 10^18
 * bytes, return false and set *ret_why to an error message.
 */
bool size_parse(const char *text, double *ret, const char **ret_why);
bool rate_parse(const char *text, double *ret, const char **ret_why);

/*
 * Print three significant digits, or all digits of a larger whole number: "1.25 GB", "20 MB/s", "10
 * Gbps". Return `out`.
 */
char *size_text(double bytes, char out[32]);
char *rate_text(double bytes_per_s, char out[32]);
char *bandwidth_text(double bytes_per_s, char out[32]);

#endif
