/* Tests which domain has too many voters of a shard, and that rows tell such shards apart. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/whatif/replica_table.h"
#include "lib/analysed.h"
#include "model/names.h"

static void begin_case(struct analysed *f, const char *service)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [az, rack, node]\ntopology:\n"
	        "  a: {r1: [a1, a2], r2: [a3], r3: [a4]}\n  b: {r4: [b1, b2]}\n  c: {r5: [c1, idle]}\n"
	        "services: {s: {%s}}\n",
	        service);
	analysed_after(f, sb_text(&yaml), "kill idle");
}

/* `expected` is "a: 2 of 3", or "" for no crowded domain. */
static void assert_crowded_branch(const char *service, const char *expected)
{
	CLEANUP(sb_release) struct strbuf found = {0};
	struct analysed f;

	begin_case(&f, service);
	const struct crowded_domain crowd = replica_table_crowded_branch(f.start, 0);

	if (crowd.domain != NO_DOMAIN)
		sb_addf(&found, "%s: %u of %u", place_name(f.model, crowd.domain), crowd.voters, crowd.of);
	analysed_end(&f);
	assert_string_equal(sb_text(&found), expected);
}

static void a_branch__is_crowded_if_it_stops_a_shard_that_can_spare_a_replica(void **state)
{
	(void)state;
	assert_crowded_branch("system: etcd, replicas: [a1, a3, b1]", "a: 2 of 3");
	assert_crowded_branch("system: etcd, replicas: [a1, a2, a3]", "r1: 2 of 3");
	assert_crowded_branch("system: etcd, replicas: [a1, a3, b1, {at: a4, role: learner}]",
	                      "a: 2 of 3");
	assert_crowded_branch("system: etcd, replicas: [a1, b1, c1]", "");
	assert_crowded_branch("system: etcd, replicas: [a1, a3, b1, b2, c1]", "");
	assert_crowded_branch("write: all, replicas: [a1, a3, b1]", "");
}

/* All replicas are in the same column, so the cells of the shards are equal. */
static void crowded_shards__share_no_row_with_others(void **state)
{
	uint8_t crowding[3] = {0};
	struct analysed f;
	struct replica_columns columns;

	(void)state;
	begin_case(&f, "system: etcd, shards: {g: [a1, a3, a4], h: [a1, a2, a3], i: [a2, a3, a4]}");
	replica_columns_init(&columns, f.model, ROOT, 1);
	for (int pass = 0; pass < 2; pass++) { /* the second one reuses `crowding` */
		const struct replica_source source = {
			.state = f.start, .columns = &columns, .crowding = crowding};
		struct replica_table t;
		uint32_t budget = UINT32_MAX;

		replica_table_begin(&t, &source);
		replica_table_fill(&t, &budget);
		assert_int_equal(t.rows.len, 2);
		assert_int_equal(t.row_of[0], t.row_of[2]);
		assert_false(t.rows.at[t.row_of[0]].is_crowded);
		assert_true(t.rows.at[t.row_of[1]].is_crowded);
		replica_table_release(&t);
	}
	replica_columns_release(&columns);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_branch__is_crowded_if_it_stops_a_shard_that_can_spare_a_replica),
		cmocka_unit_test(crowded_shards__share_no_row_with_others),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
