/* amount - parses and prints sizes and rates */
#include "base/amount.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

#define MAX_BYTES 1e18

struct amount_unit { const char *name; double bytes; };

static const struct amount_unit size_units[] = {
	{"B", 1}, {"kB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"TB", 1e12}, {NULL, 0},
};
static const struct amount_unit rate_units[] = {
	{"B/s", 1},      {"kB/s", 1e3},    {"MB/s", 1e6},    {"GB/s", 1e9},    {"TB/s", 1e12},
	{"bps", 0.125},  {"kbps", 125},    {"Mbps", 125e3},  {"Gbps", 125e6},  {"Tbps", 125e9},
	{NULL, 0},
};
#define FIRST_BITS 5 /* index of the first unit in bits */

static const struct amount_unit *unit_named(const struct amount_unit *units, const char *name)
{
	for (; units->name; units++)
		if (!strcmp(units->name, name))
			return units;
	return NULL;
}

static bool parse(const char *text, const struct amount_unit *units, const char *expected,
                  double *ret, const char **ret_why)
{
	size_t len = amount_decimal_length(text);
	double number = len ? strtod(text, NULL) : 0;
	const struct amount_unit *unit =
		len && !text[len] && number == 0 ? &units[0] : unit_named(units, text + len);

	if (!len || !unit || number * unit->bytes > MAX_BYTES) {
		*ret_why = !len || !unit ? expected : "value too large";
		return false;
	}
	*ret = number * unit->bytes;
	return true;
}

bool size_parse(const char *text, double *ret, const char **ret_why)
{
	return parse(text, size_units,
	             "a size is a decimal and one unit of B, kB, MB, GB and TB: 100GB", ret, ret_why);
}

bool rate_parse(const char *text, double *ret, const char **ret_why)
{
	return parse(text, rate_units,
	             "a rate is a decimal and one unit, of bytes or of bits: 20MB/s, 10Gbps", ret,
	             ret_why);
}

/* Writes the amount in the largest of `n` units that gives at least 1. */
static char *format_amount(const struct amount_unit *units, size_t n, double bytes, char out[32])
{
	size_t at = 0;
	double number;

	while (at + 1 < n && bytes >= units[at + 1].bytes * 0.9995)
		at++;
	number = bytes / units[at].bytes;
	snprintf(out, 32, number < 999.5 ? "%.3g %s" : "%.0f %s", number, units[at].name);
	return out;
}

char *size_text(double bytes, char out[32])
{
	return format_amount(size_units, COUNT_OF(size_units) - 1, bytes, out);
}

char *rate_text(double bytes_per_s, char out[32])
{
	return format_amount(rate_units, FIRST_BITS, bytes_per_s, out);
}

char *bandwidth_text(double bytes_per_s, char out[32])
{
	return format_amount(rate_units + FIRST_BITS, COUNT_OF(rate_units) - 1 - FIRST_BITS,
	                     bytes_per_s, out);
}

size_t amount_decimal_length(const char *text)
{
	size_t whole = strspn(text, "0123456789");
	size_t after = whole && text[whole] == '.' ? strspn(text + whole + 1, "0123456789") : 0;

	return after ? whole + 1 + after : whole;
}
