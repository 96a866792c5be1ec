#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/between.h"
#include "lib/randoms.h"
#include "model/service.h"
#include "words/phrases.h"
#include "words/rough_time.h"

#define SECOND ((duration)1000 * 1000)

/* Both are in seconds. An `rto` of 0 isn't set. */
static duration rough(duration time, duration rto)
{
	struct service services[2] = {[1] = {.rto = {.set = rto > 0, .limit = rto * SECOND}}};

	return rough_time(&(struct model){.services = services, .nservices = 2}, time * SECOND);
}

static void assert_rough(duration time, duration rto, const char *expected)
{
	char text[32];

	assert_string_equal(duration_text(rough(time, rto), text), expected);
}

static void long_times__are_rounded(void **state)
{
	(void)state;
	assert_rough(31, 0, "31 s");
	assert_rough(61, 0, "60 s");
	assert_rough(127, 0, "2 min");
	assert_rough(150, 0, "2 min 30 s");
	assert_rough(689, 0, "11 min");
	assert_rough(1890, 0, "30 min");
	assert_rough(14700, 0, "4 h");
	assert_rough(75960, 0, "21 h");
	assert_true(rough_time(&(struct model){0}, DURATION_NONE) == DURATION_NONE);
}

static void times_near_an_rto__are_more_precise(void **state)
{
	(void)state;
	assert_rough(1890, 3600, "30 min");
	assert_rough(1890, 1800, "32 min");
	assert_rough(1810, 1800, "31 min");
	assert_rough(1690, 1740, "28 min");
	assert_rough(3610, 3600, "1 h 1 min");
	assert_rough(86410, 86400, "1 d 1 h");
}

static void all_times__keep_their_order_and_their_side_of_the_rto(void **state)
{
	(void)state;
	for (duration rto = 300; rto < 600000; rto += rto / 3) {
		duration before = 0;

		for (duration time = rto / 2; time < 2 * rto; time += 1 + rto / 5000) {
			const duration rounded = rough(time, rto);

			assert_int_equal(rounded > rto * SECOND, time > rto);
			assert_between(rounded, time * SECOND / 10 * 9, time * SECOND / 10 * 11);
			assert_true(rounded >= before);
			before = rounded;
		}
	}
}

static void assert_phrase(const struct model *m, const char *template, duration time,
                          const char *expected)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_phrase(&text, m, template, (intmax_t)time);
	assert_string_equal(sb_text(&text), expected);
}

static void placeholders__round_in_their_direction(void **state)
{
	(void)state;
	assert_phrase(NULL, "{rough %jd}", 1890 * SECOND, "30 min");
	assert_phrase(NULL, "{about %jd}", 1890 * SECOND, "about 30 min");
	assert_phrase(NULL, "{about %jd}", 9 * SECOND, "9 s");
	assert_phrase(NULL, "{about %jd}", 10 * SECOND - 1, "about 9.9 s");
	assert_phrase(NULL, "{most %jd}", 1890 * SECOND, "32 min");
	assert_phrase(NULL, "{least %jd}", 1790 * SECOND, "29 min");
	assert_phrase(NULL, "{exact %jd}", 3610 * SECOND, "1 h 10 s");
	assert_phrase(NULL, "{about %jd}", DURATION_NONE, "unbounded");
}

static void times_that_a_service_sets__stay_as_written(void **state)
{
	struct service service = {.sem.restore = 2820 * SECOND};
	const struct model m = {.services = &service, .nservices = 1};

	(void)state;
	assert_phrase(NULL, "{about %jd}", 2820 * SECOND, "about 45 min");
	assert_phrase(&m, "{about %jd}", 2820 * SECOND, "47 min");
	assert_phrase(&m, "{about %jd}", 2830 * SECOND, "about 47 min");
}

/* ---- random times ---- */

/* Returns a whole number of some unit, or a time just beside that. */
static duration random_time(struct rng *r)
{
	static const duration units[] = {1000,        SECOND / 10,   SECOND,
	                                 60 * SECOND, 3600 * SECOND, 86400 * SECOND};
	const uint32_t unit = rng_below(r, COUNT_OF(units));
	const duration whole = units[unit] * (1 + rng_below(r, 400));
	const duration smaller = unit ? units[rng_below(r, unit)] : 1;

	return whole + smaller * ((duration)rng_below(r, 19) - 9);
}

/* Returns a limit within an eighth of a time, often a round one. */
static duration random_limit(struct rng *r, duration time)
{
	const duration near = time + time / 800 * ((duration)rng_below(r, 201) - 100);

	return rng_percent(r, 50) ? near : rough_time(NULL, near);
}

/* Prints a time, and parses what a person would read. */
static duration as_read(duration time)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	char in_one_unit[DURATION_GUESS];
	const char *why;
	duration read = 0;

	sb_add_exact_time(&text, time);
	assert_true(duration_guess(sb_text(&text), in_one_unit));
	assert_true(duration_parse(in_one_unit, &read, &why));
	return read;
}

static void check_random_time(uint64_t seed)
{
	struct rng r = rng_seeded(seed);
	const duration time = random_time(&r);
	duration limits[5] = {[3] = 10 * SECOND - 1, [4] = 300 * SECOND};

	for (int i = 0; i < 3; i++)
		limits[i] = rng_percent(&r, 50) ? random_limit(&r, time) : 0;
	struct service services[2] = {{.rto = {.set = true, .limit = limits[0]}},
	                              {.rto = {.set = true, .limit = limits[1]}}};
	const struct model m = {.services = services, .nservices = 2};

	assert_true(as_read(time) == time);
	for (enum time_rounding way = ROUND_NEAREST; way <= ROUND_DOWN; way++) {
		const duration read = as_read(rough_estimate(&m, time, way, limits[2]));

		ARRAY_EACH(limit, limits, COUNT_OF(limits))
			if ((read > *limit) != (time > *limit))
				fail_msg("seed %ju: rounded across %jd us", (uintmax_t)seed, (intmax_t)*limit);
		assert_true(read >= (way == ROUND_UP ? time : time - time / 8));
		assert_true(read <= (way == ROUND_DOWN ? time : time + time / 8));
	}
}

static void random_times__are_printed_on_their_side_of_every_limit(void **state)
{
	const uint64_t first = first_seed(1), end = first + random_cases(50000);

	(void)state;
	for (uint64_t seed = first; seed < end; seed++)
		check_random_time(seed);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(long_times__are_rounded),
		cmocka_unit_test(times_near_an_rto__are_more_precise),
		cmocka_unit_test(all_times__keep_their_order_and_their_side_of_the_rto),
		cmocka_unit_test(placeholders__round_in_their_direction),
		cmocka_unit_test(times_that_a_service_sets__stay_as_written),
		cmocka_unit_test(random_times__are_printed_on_their_side_of_every_limit),
	};

	return cmocka_run_group_tests_name("rough_time", tests, NULL, NULL);
}
