/* work_scale - lets tests lower the fixed limits of searches */
#include "base/work_scale.h"

static uint32_t limit_divisor = 1;

void work_scale_down(uint32_t divisor)
{
	limit_divisor = divisor ? divisor : 1;
}

uint64_t scaled_limit(uint64_t usual)
{
	return usual < limit_divisor ? 1 : usual / limit_divisor;
}
