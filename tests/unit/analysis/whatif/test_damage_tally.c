/* Tests the numbers of services that a forecast harms, in all and for each target. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/whatif/damage_tally.h"
#include "lib/analysed.h"
#include "lib/given.h"

enum { MICROSECONDS = 1000000 }; /* in a second */

/* `tally` is "" if there is no news. */
struct known_tally {
	const char *services, *before, *actions;
	unsigned target;
	const char *tally;
};

static void add_count(struct strbuf *sb, uint32_t n, const char *what)
{
	if (n)
		sb_addf(sb, "%s%u %s", sb->len ? ", " : "", n, what);
}

static void add_tally(struct strbuf *sb, const struct damage_tally *t)
{
	add_count(sb, t->counts.of[DAMAGE_STOPPED], "stop");
	add_count(sb, t->stopped_shards, "shards");
	add_count(sb, t->counts.stop_more, "stop more");
	add_count(sb, t->counts.of[DAMAGE_CUT_OFF], "cut off");
	add_count(sb, t->may_lose[AMOUNT_ALL], "risk all");
	add_count(sb, t->may_lose[AMOUNT_PART], "risk part");
	add_count(sb, t->may_lose[AMOUNT_WRITES] + t->may_lose[AMOUNT_LIMITED], "risk writes");
	add_count(sb, (uint32_t)(t->longest_at_risk / MICROSECONDS), "s at risk");
	add_count(sb, t->miss_copies, "miss copies");
	add_count(sb, t->impaired[IMPAIRED_FOR_SOME], "fail some");
	add_count(sb, t->pause, "pause");
}

static struct damage_tally tally_of_case(const struct known_tally *k)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	struct analysed f;
	struct forecast forecast;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [az, node]\n"
	        "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2], d: [idle]}\nservices: {%s}\n",
	        k->services);
	analysed_after(&f, sb_text(&yaml), k->before);
	CLEANUP(vec_release) step_list steps = given_steps(f.model, k->actions, &arena);

	forecast_init(&forecast, f.start, NULL);
	forecast_steps(&forecast, steps.at, steps.len);
	const struct damage_tally tally = damage_tally_of_forecast(&forecast, k->target);

	forecast_release(&forecast);
	analysed_end(&f);
	return tally;
}

static void assert_tallies(const struct known_tally *known, size_t n)
{
	unsigned wrong = 0;

	ARRAY_EACH(k, known, n) {
		CLEANUP(sb_release) struct strbuf found = {0};
		const struct damage_tally tally = tally_of_case(k);

		add_tally(&found, &tally);
		if (!strcmp(sb_text(&found), k->tally) && damage_tally_has_news(&tally) == (found.len > 0))
			continue;
		print_error("%s\n%s then %s, target %u: '%s', news %d, not '%s'\n", k->services, k->before,
		            k->actions, k->target, sb_text(&found), damage_tally_has_news(&tally),
		            k->tally);
		wrong++;
	}
	assert_int_equal(wrong, 0);
}

#define HEALTHY "kill idle"
#define SINGLE "db: {system: etcd, replicas: [a1]}"
#define SHARDED "db: {system: etcd, shards: {g: [a1], h: [a2], i: [b1]}}"
#define WEB "web: {system: stateless, shards: {g: [a1], h: [b1]}}"
#define READS_ALONE "db: {leader: none, write: all, read: 1, replicas: [a1, b1]}"
#define SLOW_ELECTION "db: {system: etcd, elect: 10m, replicas: [a1, b1, c1]}"
#define LAGGING(name, lag) name ": {system: primary-standby, lag: " lag ", replicas: [a1, b1]}"

static void all_effects__are_counted_by_kind_and_amount(void **state)
{
	static const struct known_tally known[] = {
		{SINGLE, HEALTHY, "kill b", ALL_EFFECTS, ""},
		{SINGLE, HEALTHY, "kill a", ALL_EFFECTS, "1 stop, 1 shards, 1 risk all, 1 miss copies"},
		{SHARDED, HEALTHY, "kill a", ALL_EFFECTS, "1 stop, 2 shards, 1 risk part, 1 miss copies"},
		{LAGGING("x", "7s") ", " LAGGING("y", "3s"), HEALTHY, "kill a", ALL_EFFECTS,
	     "2 stop, 2 shards, 2 risk writes, 7 s at risk"},
		{SINGLE, HEALTHY, "isolate a", ALL_EFFECTS, "1 cut off"},
		{WEB, "kill a", "kill b", ALL_EFFECTS, "1 stop more"},
		{SLOW_ELECTION, HEALTHY, "kill a", ALL_EFFECTS, "1 pause"},
		/* a stop hides the pause of another shard */
		{"db: {system: etcd, elect: 10m, shards: {g: [a1, b1, c1], h: [b1, a1, a2]}}", HEALTHY,
	     "drain a2 then kill a1", TARGET_WRITES, "1 stop"},
	};

	(void)state;
	assert_tallies(known, COUNT_OF(known));
}

static void a_target__counts_only_its_own_effects(void **state)
{
	static const struct known_tally known[] = {
		{SINGLE, HEALTHY, "kill a", TARGET_WRITES, "1 stop"},
		{SINGLE, HEALTHY, "kill a", TARGET_READS, "1 stop"},
		{SINGLE, HEALTHY, "kill a", TARGET_DATA, "1 risk all, 1 miss copies"},
		{READS_ALONE, HEALTHY, "kill a", TARGET_WRITES, "1 stop"},
		{READS_ALONE, HEALTHY, "kill a", TARGET_READS, ""},
		{SLOW_ELECTION, HEALTHY, "kill a", TARGET_WRITES, "1 pause"},
		{SLOW_ELECTION, HEALTHY, "kill a", TARGET_READS, ""},
		{WEB, "kill a", "kill b", TARGET_READS, "1 stop more"},
	};

	(void)state;
	assert_tallies(known, COUNT_OF(known));
}

static void a_read_only_service__stops_once_more_for_its_readers(void **state)
{
	static const struct known_tally known[] = {
		{READS_ALONE, "kill a", "kill b", TARGET_READS, "1 stop"},
		{READS_ALONE, "kill a", "kill b", TARGET_WRITES, ""},
		{READS_ALONE, "kill a", "kill c", TARGET_READS, ""},
	};

	(void)state;
	assert_tallies(known, COUNT_OF(known));
}

static void a_doubt_about_no_listed_service__is_news(void **state)
{
	(void)state;
	assert_true(damage_tally_has_news(&(struct damage_tally){.counts.doubted = SHARD_NO_WRITES}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_effects__are_counted_by_kind_and_amount),
		cmocka_unit_test(a_target__counts_only_its_own_effects),
		cmocka_unit_test(a_read_only_service__stops_once_more_for_its_readers),
		cmocka_unit_test(a_doubt_about_no_listed_service__is_news),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
