/* Tests which members the figures of a quorum count. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/whatif/shard_snapshot.h"
#include "lib/analysed.h"

#define SERVICES "faultline: 1\ntopology: [n1, n2, n3, n4, n5, n6, n7]\nservices:\n"

static struct quorum_figures figures_of_first_shard(const char *yaml, const char *actions)
{
	struct analysed f;

	analysed_after(&f, yaml, actions);
	const struct quorum_figures figures = snapshot_of_shard(f.start, 0).figures;

	analysed_end(&f);
	return figures;
}

static void standbys__only_count_while_their_coordinator_can_promote_them(void **state)
{
	static const char yaml[] = SERVICES
		"  cache: {system: redis-sentinel, replicas: [n1, n2, n3],\n"
		"          needs: {sentinels: freeze, proxy: down}}\n"
		"  sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}\n"
		"  proxy: {system: stateless, replicas: [n7]}\n";

	(void)state;
	assert_int_equal(figures_of_first_shard(yaml, "kill n4").up, 3);
	assert_int_equal(figures_of_first_shard(yaml, "kill n4 n5").up, 1);
	assert_int_equal(figures_of_first_shard(yaml, "kill n4 n7").up, 3);
	assert_int_equal(figures_of_first_shard(yaml, "kill n4 n5 n7").up, 1);
}

static void expelled_voters__still_count_but_a_removed_arbiter_does_not(void **state)
{
	static const char yaml[] = SERVICES
		"  db: {system: galera, force_keeps: data,\n"
		"       replicas: [n1, n2, n3, n4, {at: n5, role: arbiter}]}\n";

	(void)state;
	assert_int_equal(figures_of_first_shard(yaml, "kill n4 n5").of, 5);
	assert_int_equal(figures_of_first_shard(yaml, "kill n3 n4 n5 then accept db").of, 4);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(standbys__only_count_while_their_coordinator_can_promote_them),
		cmocka_unit_test(expelled_voters__still_count_but_a_removed_arbiter_does_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
