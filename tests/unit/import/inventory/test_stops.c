/* Tests that the actions found for random replicas stop all that must stop, and no others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/random.h"
#include "import/inventory/stops.h"

#define PLACES 6u
#define COUNT(a) (sizeof(a) / sizeof(*(a)))

static bool is_stopped_by(const struct found_stop *stop, const struct stoppable_replica *replica)
{
	return stop->service == replica->service &&
	       (stop->shard == EVERY || stop->shard == replica->shard) &&
	       (stop->place == EVERY || stop->place == replica->place);
}

static void the_actions__stop_what_must_stop_and_nothing_else(void **state)
{
	struct random random = {7};

	(void)state;
	for (unsigned round = 0; round < 3000; round++) {
		struct stoppable_replica replicas[60];
		uint32_t services = 1 + random_below(&random, 3), shards = 1 + random_below(&random, 6),
		         weight = random_below(&random, 5);
		size_t n = 0;
		stop_list stops = {0};

		for (uint32_t s = 0; s < services; s++)
			for (uint32_t shard = 0; shard < shards; shard++)
				for (uint32_t p = random_below(&random, 3); p < PLACES && n < COUNT(replicas); p += 2)
					replicas[n++] = (struct stoppable_replica){
						s, s * shards + shard, p,
						random_below(&random, 4) < weight ? MUST_STOP : random_below(&random, 3) ?
						KEEPS_RUNNING : CAN_STOP,
					};
		stops_find(replicas, n, PLACES, &stops);
		for (size_t i = 0; i < n; i++) {
			bool stopped = false;

			for (size_t k = 0; k < stops.len; k++)
				stopped |= is_stopped_by(&stops.at[k], &replicas[i]);
			if (replicas[i].effect != CAN_STOP)
				assert_int_equal(stopped, replicas[i].effect == MUST_STOP);
		}
		vec_free(&stops);
	}
}

static void a_place__needs_one_action_if_all_replicas_there_stop(void **state)
{
	struct stoppable_replica replicas[2000];
	stop_list stops = {0};

	(void)state;
	for (uint32_t i = 0; i < COUNT(replicas); i++)
		replicas[i] = (struct stoppable_replica){0, i / 2, i % 2, i % 2 ? MUST_STOP : KEEPS_RUNNING};
	stops_find(replicas, COUNT(replicas), PLACES, &stops);
	assert_int_equal(stops.len, 1);
	assert_int_equal(stops.at[0].shard, EVERY);
	assert_int_equal(stops.at[0].place, 1);
	vec_free(&stops);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_actions__stop_what_must_stop_and_nothing_else),
		cmocka_unit_test(a_place__needs_one_action_if_all_replicas_there_stop),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
