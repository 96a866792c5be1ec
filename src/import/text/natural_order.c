/* natural_order - orders names with numbers in them: "n2" is before "n10" */
#include "import/text/natural_order_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"

/* Compares the numbers at both positions, and moves these behind them. */
static int compare_numbers(const char **a, const char **b)
{
	const char *p = *a, *q = *b;
	size_t n = 0, m = 0;

	while (*p == '0')
		p++;
	while (*q == '0')
		q++;
	while (ascii_is_digit(p[n]))
		n++;
	while (ascii_is_digit(q[m]))
		m++;
	*a = p + n;
	*b = q + m;
	return n != m ? ORDER(n, m) : memcmp(p, q, n);
}

size_t natural_start(const char *a, const char *b, size_t most)
{
	size_t n = 0;

	while (n < most && a[n] && a[n] == b[n])
		n++;
	while (n && ascii_is_digit(a[n - 1]))
		n--;
	return n;
}

/*
 * Fills the key byte by byte from the highest. A number becomes one byte for its number of digits,
 * which sorts like a digit, and half a byte for each digit.
 */
uint64_t natural_key(const char *name)
{
	uint64_t key = 0;

	for (int room = 64; *name && room > 0;) {
		size_t n = 0;
		room -= 8;
		if (!ascii_is_digit(*name)) {
			key |= (uint64_t)(unsigned char)*name++ << room;
			continue;
		}
		while (*name == '0')
			name++;
		while (ascii_is_digit(name[n]))
			n++;
		key |= (uint64_t)('0' + (n < 9 ? n : 9)) << room;
		for (size_t i = 0; i < n && n < 9 && room > 0; i++)
			key |= (uint64_t)(name[i] - '0') << (room -= 4);
		room = n < 9 ? room & ~7 : 0;
		name += n;
	}
	return key;
}

int natural_order(const char *a, const char *b)
{
	size_t same = natural_start(a, b, SIZE_MAX);
	const char *p = a + same, *q = b + same;

	while (*p && *q) {
		if (ascii_is_digit(*p) && ascii_is_digit(*q)) {
			int order = compare_numbers(&p, &q);
			if (order)
				return order;
		} else if (*p != *q) {
			return (unsigned char)*p < (unsigned char)*q ? -1 : 1;
		} else {
			p++;
			q++;
		}
	}
	return *p || *q ? (*p != 0) - (*q != 0) : strcmp(a, b);
}

int compare_naturally(const void *a, const void *b)
{
	return natural_order(*(const char *const *)a, *(const char *const *)b);
}
