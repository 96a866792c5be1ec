/* Tests how many failures of a level a service tolerates, by taking every set of them as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "lib/between.h"
#include "lib/low_limits.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

struct fewest {
	const struct stack *t;
	const struct state *start;
	uint8_t level;
	int32_t count; /* of the current failures */
	int32_t of_service[TARGETS], for_clients[TARGETS];
};

static bool strands_clients(const struct fewest *x, uint32_t shard, enum target g,
                            const struct outcome *o)
{
	const uint8_t local = level_of_local_clients(&x->t->sv->sem, g);
	const struct outcome *was = state_outcome(x->start, shard);
	const uint64_t stranded = g == TARGET_WRITES ? o->unserved_writes & ~was->unserved_writes :
	                                               o->unserved_reads & ~was->unserved_reads;

	return local && x->level > local && stranded;
}

static void lower_tolerances(const struct state *s, void *context)
{
	struct fewest *x = context;

	STACK_SHARDS_EACH(shard, x->t)
	for (enum target g = 0; g < TARGETS; g++) {
		const struct outcome o = *state_outcome(s, shard);
		const bool misses = misses_target(&o, g, 0);

		if (misses)
			x->of_service[g] = MIN(x->of_service[g], x->count - 1);
		if (misses || strands_clients(x, shard, g, &o))
			x->for_clients[g] = MIN(x->for_clients[g], x->count - 1);
	}
}

static struct fewest tolerance_by_steps(const struct stack *t, uint8_t level)
{
	struct state *start = state_clone(t->state);
	struct fewest x = {t, start, level};

	for (enum target g = 0; g < TARGETS; g++)
		x.of_service[g] = x.for_clients[g] = TOLERANCE_UNBREAKABLE;
	lower_tolerances(start, &x);
	for (; x.count <= (int32_t)t->f.model->level_count[level]; x.count++)
		each_failure_try_level(t->state, level, (uint32_t)x.count, lower_tolerances, &x);
	state_free(start);
	return x;
}

static void expect_tolerance(const struct stack *t, const char *view, const struct tolerance *found,
                             uint8_t level, const int32_t exact[TARGETS])
{
	stack_expect(t, !found->undecided, "a search of few sets gave up");
	for (enum target g = 0; g < TARGETS; g++)
		stack_expect(t, found->at[g][level] == exact[g], "%s, %s at level %u: %d, not %d", view,
		             target_names[g], level, found->at[g][level], exact[g]);
}

/* If the work limit ends a search, it says so, and promises no more than is true. */
static void compare_in_a_hurry(struct stack *t, const struct tolerance *exact)
{
	struct work_limit limit;
	struct analysis *a = stack_hurried_analysis(t, &limit);
	struct tolerance found;

	analysis_tolerance_for_clients(a, t->service, &found);
	analysis_free(a);
	for (uint8_t level = STACK_REGION; level <= STACK_NODE; level++)
		for (enum target g = 0; g < TARGETS; g++) {
			const int32_t at = found.at[g][level], most = exact->at[g][level];

			stack_expect(t, at == most || (found.undecided && at >= 0 && at < most),
			             "%s at level %u in a hurry: %d, not %d", target_names[g], level, at, most);
		}
}

static void compare_tolerance(struct stack *t)
{
	struct tolerance of_service, for_clients, at_level;

	analysis_tolerance(t->a, t->service, &of_service);
	analysis_tolerance_for_clients(t->a, t->service, &for_clients);
	for (uint8_t level = STACK_REGION; level <= STACK_NODE; level++) {
		const struct fewest x = tolerance_by_steps(t, level);

		analysis_tolerance_at_level(t->a, t->service, level, &at_level);
		expect_tolerance(t, "of the service", &of_service, level, x.of_service);
		expect_tolerance(t, "for clients", &for_clients, level, x.for_clients);
		expect_tolerance(t, "of one level", &at_level, level, x.for_clients);
	}
	compare_in_a_hurry(t, &for_clients);
}

static void the_tolerance_of_a_service__is_one_less_than_the_fewest_failures_that_break_it(
	void **state)
{
	(void)state;
	for_random_stacks(4000, STACK_NEEDS | STACK_DAMAGE, compare_tolerance);
}

/* a1 has the leader and the name server of the other voter, so the standbys take over. */
static void a_dependency_that_causes_a_failover__lowers_the_tolerance_for_data(void **state)
{
	struct analysed f;
	struct tolerance own, with_needs;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [zone, node]\n"
	                     "topology: {a: [a1, a2], b: [b1, b2]}\nservices:\n"
	                     "  db: {write: any, read: any, ack: all, failover: auto, lag: 1s,\n"
	                     "       replicas: [a1, a2, {at: b1, role: standby},\n"
	                     "                  {at: b2, role: standby}],\n"
	                     "       needs: {dns: {mode: down, in: zone}}}\n"
	                     "  dns: {shards: {p: [a1], q: [b2]}}\n");
	placement_class_tolerance(f.analysis, 0, &own);
	assert_int_equal(own.at[TARGET_DATA][2], 1);
	analysis_tolerance(f.analysis, 0, &with_needs);
	assert_int_equal(with_needs.at[TARGET_DATA][2], 0);
	analysed_end(&f);
}

/* ---- vague places ---- */

#define ZONE 1
#define ALL TOLERANCE_UNBREAKABLE
#define APP "write: any, read: any, leader: none, rebuild: 0, replicas: [a1, b1, c1, d1, e1]"
#define DB "write: 3, read: 2, ack: insync, leader: none"

/* As stated, `db` tolerates 1, 2 and 3 zones. If x1 is in the zone of another replica, one less. */
static void a_vague_place__lowers_the_targets_that_rest_on_it(void **state)
{
	static const struct {
		const char *keys;
		int32_t at[TARGETS];
		bool is_lowered;
	} rows[] = {
		{DB ", replicas: [a1, b1, c1, x1]", {0, 1, 2}, true},
		{DB ", replicas: [a1, b1, c1, d1]", {1, 2, 3}, false},
		{DB ", shards: {p: [a1, b1, c1, x1], q: [a1, a1, c1, d1]}", {0, 1, 2}, false},
		{APP ", needs: {db: pass}", {0, 1, ALL}, true},
		{APP ", needs: {db: down}", {1, 1, ALL}, true},
		{APP ", needs: {db: read-only}", {0, 4, ALL}, true},
		{APP ", needs: {db: start}", {4, 4, ALL}, false},
		{APP ", needs: {db: no-new-members}", {4, 4, ALL}, false},
		{APP ", needs: {db: pass}, data_in: needs", {0, 1, 2}, true},
		{APP ", needs: {proxy: down}", {1, 1, ALL}, true},
		{APP ", needs: {proxy: start, exact: pass, db: down}", {1, 1, ALL}, true},
		{APP ", needs: {db: no-new-members, exact: pass}", {1, 2, ALL}, false},
		{"write: all, read: all, rebuild: 0, replicas: [a1], needs: {db: pass}",
	     {0, 0, ALL},
	     false},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;
		struct tolerance t;

		sb_addf(&yaml,
		        "faultline: 1\nlevels: [zone, node]\n"
		        "topology: {a: [a1], b: [b1], c: [c1], d: [d1], e: [e1], unknown: [x1]}\n"
		        "services:\n  s: {%s}\n  proxy: {" APP ", needs: {db: pass}}\n"
		        "  db: {" DB ", replicas: [a1, b1, c1, x1]}\n"
		        "  exact: {" DB ", replicas: [a1, b1, c1, d1]}\n",
		        row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		analysis_tolerance_for_clients(f.analysis, 0, &t);
		for (enum target g = 0; g < TARGETS; g++)
			if (t.at[g][ZONE] != row->at[g])
				fail_msg("%s: %s tolerate %d", row->keys, target_names[g], t.at[g][ZONE]);
		if ((t.lowered_by[ZONE] != NULL) != row->is_lowered || t.undecided)
			fail_msg("%s", row->keys);
		analysed_end(&f);
	}
}

static void too_many_readings__cost_one_failure_for_each_vague_replica(void **state)
{
	struct analysed f;
	struct tolerance t;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [zone, node]\n"
	                     "topology: {'z-(1..39)': [n], unknown: [x1, x2]}\n"
	                     "services: {s: {replicas: ['z-(1..39)/n', x1, x2]}}\n");
	analysis_tolerance(f.analysis, 0, &t);
	assert_false(t.undecided);
	assert_int_equal(t.at[TARGET_WRITES][ZONE], 19); /* 20 of 41, with x1 and x2 in one zone */
	analysis_tolerance_for_clients(f.analysis, 0, &t);
	assert_true(t.undecided);
	assert_between(t.at[TARGET_WRITES][ZONE], 17, 18); /* 18, if they are with other replicas */
	analysed_end(&f);
}

static void a_target__is_missed_by_a_reading_only_if_the_stated_places_meet_it(void **state)
{
	static const struct {
		uint32_t zones;
		bool targets[TARGETS];
		enum target missed;
	} rows[] = {
		{1, {true, true, true}, TARGET_WRITES}, {1, {false, true, true}, TARGETS},
		{2, {true, true, true}, TARGET_READS},  {3, {true, true, true}, TARGET_DATA},
		{4, {true, true, true}, TARGETS},
	};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [zone, node]\n"
	                     "topology: {a: [a1], b: [b1], c: [c1], unknown: [x1]}\n"
	                     "services: {db: {" DB ", replicas: [a1, b1, c1, x1]}}\n");
	const struct vague_class *v = vague_class_of(f.analysis, 0, ZONE);
	struct level_requirement any;

	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		survive_any(&any, row->zones, ZONE);
		memcpy(any.requirement.targets, row->targets, sizeof(row->targets));
		assert_int_equal(vague_class_missed_target(f.analysis, v, &any.requirement), row->missed);
	}
	/* a reading that wasn't tried may miss it */
	analysis_set_work_limit(f.analysis, &(struct work_limit){.ended = WORK_INTERRUPTED});
	survive_any(&any, 1, ZONE);
	any.requirement.targets[TARGET_WRITES] = false;
	assert_int_equal(vague_class_missed_target(f.analysis, v, &any.requirement), TARGET_READS);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_tolerance_of_a_service__is_one_less_than_the_fewest_failures_that_break_it),
		cmocka_unit_test(a_dependency_that_causes_a_failover__lowers_the_tolerance_for_data),
		cmocka_unit_test(a_vague_place__lowers_the_targets_that_rest_on_it),
		LOW_LIMITS_TEST(too_many_readings__cost_one_failure_for_each_vague_replica),
		cmocka_unit_test(a_target__is_missed_by_a_reading_only_if_the_stated_places_meet_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
