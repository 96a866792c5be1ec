/* Compares the local quorums that dependencies end with taking every required failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/stranded_clients.h"
#include "lib/analysed.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

static uint32_t strandings;

static void expect_clients_lost(struct stack *t, const struct stranding *found, enum target g)
{
	const struct outcome was = *state_outcome(t->state, found->shard);
	const struct outcome is = stack_outcome_after(t, found->shard, &found->failure);

	stack_expect(t, stack_requires(t, found->shard), "the shard is exempt");
	stack_expect(t, outcome_loses_clients(g, &was, &is), "these failures strand no client");
	strandings++;
}

static void compare_strandings(struct stack *t)
{
	CLEANUP(arena_release) struct arena arena = {0};

	if (!service_has_local_need(t->sv))
		return;
	const struct worst_case worst = worst_case_of(t->state, t->service, t->requirement);

	for (enum target g = TARGET_WRITES; g <= TARGET_READS; g++) {
		const struct stranding found = analysis_find_stranding_need(t->a, t->service, g,
		                                                            t->requirement, &arena);

		if (found.failure.found)
			expect_clients_lost(t, &found, g);
		else
			stack_expect(t, !t->requirement->targets[g] || worst.misses[g] || !worst.strands[g],
			             "clients lose %s", target_names[g]);
	}
}

static void a_local_need__strands_the_clients_that_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(3000, STACK_NEEDS, compare_strandings);
	assert_true(strandings || cases_are_overridden());
}

/* The local quorums of the first service survive one failure, which only a simulation shows. */
static const char with_neighbors[] =
	"faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3]}\nservices:\n"
	"  db: {leader: none, write: any in local zone, read: any in local zone,\n"
	"       replicas: [a1, a2, b1, b2], needs: {near: {in: zone}}, survive: {writes: node}}\n"
	"  near: {system: stateless, replicas: [a2, a3, b2, b3]}\n";

static void a_search_that_is_interrupted__is_undecided(void **state)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(analysed_end) struct analysed f;
	struct work_limit ended = {.ended = WORK_INTERRUPTED};

	(void)state;
	analysed_healthy(&f, with_neighbors);
	const struct survive_requirement *requirement = f.model->services->survive;
	struct stranding found = simulate_stranding(f.analysis, 0, TARGET_WRITES, requirement, &arena);

	assert_false(found.failure.found || found.failure.undecided);
	analysis_set_work_limit(f.analysis, &ended);
	found = simulate_stranding(f.analysis, 0, TARGET_WRITES, requirement, &arena);
	assert_false(found.failure.found);
	assert_true(found.failure.undecided);
}

static bool loses_quorum_after(const char *actions)
{
	CLEANUP(analysed_end) struct analysed f;
	const struct outcome partial = {.writes = AVAILABLE_PARTIAL, .unserved_writes = 3};

	analysed_after(&f, with_neighbors, actions);
	return judge_outcome(f.analysis, analysis_placement_class(f.analysis, 0),
	                     f.model->services->survive, &partial) &
	       MISSES_LOCAL_WRITES;
}

static void a_local_quorum__is_only_lost_if_it_held_at_the_start(void **state)
{
	(void)state;
	assert_true(loses_quorum_after("kill a1"));
	assert_false(loses_quorum_after("kill a1 a2"));
	assert_false(loses_quorum_after("kill a1 a2 b1 b2"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_local_need__strands_the_clients_that_the_failures_show),
		cmocka_unit_test(a_search_that_is_interrupted__is_undecided),
		cmocka_unit_test(a_local_quorum__is_only_lost_if_it_held_at_the_start),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
