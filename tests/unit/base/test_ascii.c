/* Compares base/ascii.h with the C library, which runs in the locale "C" here. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/random.h"

static void bytes__have_the_class_and_case_of_the_c_locale(void **state)
{
	(void)state;
	for (int c = 0; c < 256; c++) {
		assert_int_equal(ascii_is_digit((char)c), isdigit(c) != 0);
		assert_int_equal(ascii_is_letter((char)c), isalpha(c) != 0);
		assert_int_equal(ascii_is_alnum((char)c), isalnum(c) != 0);
		assert_int_equal((unsigned char)ascii_lower((char)c), tolower(c));
		assert_int_equal((unsigned char)ascii_upper((char)c), toupper(c));
	}
}

/* 0xc3 and 0xe3 are one letter in Latin-1, but begin different characters in UTF-8. */
static void random_word(struct random *r, char *to, uint32_t size)
{
	static const char bytes[] = "aAbB_\xc3\xe3";
	uint32_t len = random_below(r, size);

	for (uint32_t i = 0; i < len; i++)
		to[i] = bytes[random_below(r, sizeof(bytes) - 1)];
	to[len] = '\0';
}

static void random_words__compare_and_are_found_as_in_the_c_locale(void **state)
{
	struct random r = {71};

	(void)state;
	for (int round = 0; round < 20000; round++) {
		char a[8], b[4];
		size_t len = random_below(&r, 5);

		random_word(&r, a, sizeof(a));
		random_word(&r, b, sizeof(b));
		assert_int_equal(ORDER(ascii_casecmp(a, b), 0), ORDER(strcasecmp(a, b), 0));
		assert_int_equal(ORDER(ascii_ncasecmp(a, b, len), 0), ORDER(strncasecmp(a, b, len), 0));
		assert_ptr_equal(ascii_casestr(a, b), strcasestr(a, b));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bytes__have_the_class_and_case_of_the_c_locale),
		cmocka_unit_test(random_words__compare_and_are_found_as_in_the_c_locale),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
