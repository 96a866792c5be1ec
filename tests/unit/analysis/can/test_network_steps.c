/* Tests which steps divide the machines of a shard, by asking about each pair of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/can/network_steps.h"
#include "lib/analysed.h"
#include "model/shard.h"

static const char yaml[] =
	"faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1], x: [x1]}\n"
	"shared: {switch: {effect: apart, members: [a2, b2]}}\n"
	"services:\n  pool:\n    system: stateless\n"
	"    shards: {all: [a1, a2, b1, b2, c1], back: [c1, b2, b1, a2, a1], one: [a1],\n"
	"      near: [a1, a2], far: [a1, c1], three: [b1, a2, c1]}\n";

static const char *const steps[] = {
	"kill a1",   "drain b",   "kill switch", "cut a b",    "cut b c",
	"cut a1 a2", "cut a2 c1", "cut c x",     "isolate a1", "isolate b",
};

static bool loses_link_of_live_pair(const struct analysed *before, const struct analysed *after,
                                    uint32_t shard)
{
	const domain_id *places = shard_places(after->model, shard);

	ARRAY_EACH(one, places, shard_size(after->model, shard))
		ARRAY_EACH(other, places, (size_t)(one - places))
			if (!state_gone(after->start, *one) && !state_gone(after->start, *other) &&
			    state_connected(before->start, *one, *other) &&
			    !state_connected(after->start, *one, *other))
				return true;
	return false;
}

/* Returns the number of shards that the second step divides. */
static uint32_t compare_second_step(const char *first, const char *second)
{
	CLEANUP(sb_release) struct strbuf both = {0};
	CLEANUP(analysed_end) struct analysed before, after;
	uint32_t ndivided = 0;

	sb_addf(&both, "%s then %s", first, second);
	analysed_after(&before, yaml, first);
	analysed_after(&after, yaml, sb_text(&both));
	for (uint32_t shard = 0; shard < after.model->nshards; shard++) {
		const bool is_divided = shard_becomes_divided(before.start, after.start, shard);

		if (is_divided != loses_link_of_live_pair(&before, &after, shard))
			fail_msg("%s: wrong answer for shard %u", sb_text(&both), shard);
		ndivided += is_divided;
	}
	return ndivided;
}

static void a_shard__becomes_divided_if_two_live_machines_lose_their_link(void **state)
{
	(void)state;
	ARRAY_EACH(first, steps, COUNT_OF(steps))
		ARRAY_EACH(second, steps, COUNT_OF(steps))
			compare_second_step(*first, *second);
}

static void links_that_were_down_and_machines_that_are__divide_no_shard(void **state)
{
	(void)state;
	assert_int_equal(compare_second_step("cut c x", "cut a1 a2"), 3);
	assert_int_equal(compare_second_step("isolate a1", "cut a1 a2"), 0);
	assert_int_equal(compare_second_step("kill a1", "cut a1 a2"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_shard__becomes_divided_if_two_live_machines_lose_their_link),
		cmocka_unit_test(links_that_were_down_and_machines_that_are__divide_no_shard),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
