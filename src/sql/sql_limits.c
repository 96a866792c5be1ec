/* sql_limits - stops queries that exceed a limit on time or steps */
#include <time.h>

#include "base/platform.h"
#include "sql/sql.h"
#include "sql/sql_p.h"

#define MB ((size_t)1 << 20)

const struct sql_limits sql_limits_by_hand = {UINT64_MAX, 60, 2048 * MB, 1000000, 0, NULL};
const struct sql_limits sql_limits_of_rules = {500000000u, 5, 256 * MB, 10000, 20000, NULL};
const struct sql_limits sql_limits_on_screen = {1000000000u, 20, 256 * MB, 10000, 20000, NULL};

/* minimum seconds between reads of the CPU time, which are slower than reads of the clock */
#define CLOCK_INTERVAL 0.004

static double seconds_of(clockid_t clock)
{
	struct timespec t;

	clock_gettime(clock, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* CPU time, so that the limit doesn't depend on the load of the machine. */
double sql_seconds(void)
{
	return seconds_of(CLOCK_PROCESS_CPUTIME_ID);
}

static bool is_past_deadline(struct sql *db)
{
	double now = seconds_of(platform_coarse_clock());

	if (db->deadline <= 0 || now - db->last_check < CLOCK_INTERVAL)
		return false;
	db->last_check = now;
	return sql_seconds() > db->deadline;
}

int check_limits(void *context)
{
	struct sql *db = context;

	db->steps += WATCH_EVERY;
	if (db->limits && db->steps > db->limits->steps)
		db->stop_reason = "it takes too many steps";
	else if (db->limits && db->limits->interrupted && db->limits->interrupted())
		db->stop_reason = "interrupted";
	else if (is_past_deadline(db))
		db->stop_reason = "it takes too long";
	return db->stop_reason != NULL;
}

void sql_spend(struct sql *db, uint64_t steps)
{
	db->steps += steps;
	if (steps >= WATCH_EVERY && db->limits && check_limits(db))
		sqlite3_interrupt(db->db);
}
