/* timestamp - reads the clock, and parses and prints points in time */
#include "base/timestamp.h"

#include <errno.h>
#include <stdlib.h>
#include <time.h>

#include "base/duration.h"
#include "base/mem.h"

#define MAX_SECONDS 253402300800 /* start of the year 10000 */

int64_t timestamp_now(void)
{
	const char *fixed = getenv("SOURCE_DATE_EPOCH");
	struct timespec ts;

	if (fixed && *fixed)
		return (int64_t)strtoull(fixed, NULL, 10) % MAX_SECONDS * 1000;
	clock_gettime(CLOCK_REALTIME, &ts);
	return (int64_t)ts.tv_sec * 1000 + ts.tv_nsec / 1000000;
}

void sb_add_timestamp(struct strbuf *sb, int64_t ms)
{
	time_t t = (time_t)(ms / 1000);
	struct tm tm;

	errno = 0;
	tzset();
	check_memory(); /* tzset() fails without memory, and the time would be wrong */
	if (localtime_r(&t, &tm)) /* not strftime(), which doesn't pad years */
		sb_addf(sb, "%04d-%02d-%02d %02d:%02d", tm.tm_year + 1900, tm.tm_mon + 1, tm.tm_mday,
		        tm.tm_hour, tm.tm_min);
}

void sb_add_utc(struct strbuf *sb, int64_t ms)
{
	time_t t = (time_t)(ms / 1000);
	struct tm tm;

	if (gmtime_r(&t, &tm))
		sb_addf(sb, "%04d-%02d-%02dT%02d:%02d:%02dZ", tm.tm_year + 1900, tm.tm_mon + 1, tm.tm_mday,
		        tm.tm_hour, tm.tm_min, tm.tm_sec);
}

bool timestamp_parse(const char *text, int64_t *ret)
{
	static const char *const written_times[] = {"%Y-%m-%d", "%Y-%m-%d %H:%M", "%Y-%m-%dT%H:%M"};
	const char *why;
	duration d;

	for (size_t i = 0; i < COUNT_OF(written_times); i++) {
		struct tm tm = {.tm_isdst = -1};
		const char *end = strptime(text, written_times[i], &tm);

		if (end && !*end) {
			*ret = (int64_t)mktime(&tm) * 1000;
			return true;
		}
	}
	if (!duration_parse(text, &d, &why))
		return false;
	*ret = timestamp_now() - d / 1000;
	return true;
}
