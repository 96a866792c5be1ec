/* low_limits - runs a test with a small share of each work limit, so that it reaches one quickly */
#ifndef TESTS_LOW_LIMITS_H
#define TESTS_LOW_LIMITS_H

#include "base/work_scale.h"

static inline int lower_work_limits(void **state)
{
	(void)state;
	work_scale_down(100);
	return 0;
}

static inline int restore_work_limits(void **state)
{
	(void)state;
	work_scale_down(1);
	return 0;
}

/* Takes the place of cmocka_unit_test(). */
#define LOW_LIMITS_TEST(name) \
	cmocka_unit_test_setup_teardown(name, lower_work_limits, restore_work_limits)

#endif
