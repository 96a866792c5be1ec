/* Tests which combinations of failures a simulation visits, and where it gives up. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/survive_p.h"
#include "lib/stacks.h"
#include "model/names.h"
#include "reference/each_failure.h"

/* ---- comparison with each failure ---- */

/* A set of results, each of all shards of the service. */
struct results {
	const struct stack *t;
	bool has_times;
	struct table seen;
};

static uint64_t hash_result(const struct results *x, const struct state *s)
{
	const struct stack *t = x->t;
	uint64_t hash = 0;

	STACK_SHARDS_EACH(shard, t)
	{
		const struct outcome *o = state_outcome(s, shard);

		hash = hash_mix(hash + hash_pair(o->writes, o->reads)) + o->loss.verdict_if_moved;
		hash = hash_mix(hash) + (x->has_times ? (uint64_t)o->rto : 0);
	}
	return hash_mix(hash);
}

static void add_result(const struct state *s, void *context)
{
	struct results *x = context;

	table_find_or_add(&x->seen, hash_result(x, s), 0);
}

static bool fails_with(const struct model *m, place_id p, place_id other)
{
	return p == other ||
	       (p < m->ndomains && !place_is_network(m, other) && place_covers(m, other, p));
}

static void expect_no_place_twice(const struct stack *t, const struct need_failure *by)
{
	const struct model *m = t->f.model;

	for (uint32_t i = 0; i < by->nfailed; i++)
		ARRAY_EACH(earlier, by->failed, i)
			stack_expect(t, !fails_with(m, by->failed[i], *earlier), "%s has failed already",
			             place_name(m, by->failed[i]));
}

/* Also expects that the failures which the simulation names have a new result. */
static bool add_visited_result(struct failure_sequence *q)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct results *x = q->context;
	const size_t known = x->seen.len;
	struct need_failure by;

	add_result(q->state, x);
	copy_failed_places(q, &arena, &by);
	expect_no_place_twice(x->t, &by);
	if (x->seen.len == known)
		return false;
	stack_take_failures(x->t, &by);
	stack_expect(x->t, hash_result(x, x->t->state) == hash_result(x, q->state),
	             "the named failures have another result");
	stack_undo_failures(x->t);
	return false;
}

static bool has_need_to_start(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (need->mode == NEED_START)
				return true;
	return false;
}

/* A recovery by hand waits for what is needed to start, so its time needs MISSES_RTO. */
static void compare_results(struct stack *t)
{
	const bool asks_for_time = rng_percent(&t->rng, 50);
	const bool has_times = asks_for_time || !has_need_to_start(t->f.model);
	struct results visited = {t, has_times}, all = {t, has_times};
	struct failure_sequence q = {.a = t->a,
	                             .service = t->service,
	                             .requirement = t->requirement,
	                             .visit = add_visited_result,
	                             .context = &visited,
	                             .asked = asks_for_time ? MISSES_RTO : 0,
	                             .wants_whole_sets = true};

	stack_expect(t, !simulate_sequence(&q) && !q.gave_up, "a simulation ended early");
	const size_t nvisited = visited.seen.len;

	each_failure_try(t->state, t->requirement, add_result, &all);
	each_failure_try(t->state, t->requirement, add_result, &visited);
	stack_expect(t, nvisited == all.seen.len && nvisited == visited.seen.len,
	             "%zu results are visited, of %zu", nvisited, all.seen.len);
	table_release(&visited.seen);
	table_release(&all.seen);
}

static void a_simulation__has_the_results_of_all_failures_and_no_others(void **state)
{
	(void)state;
	for_random_stacks(3000, STACK_NEEDS | STACK_REPAIRS | STACK_DAMAGE, compare_results);
}

/* ---- the visited sets ---- */

/* Appends the failures, as in "a b; ", or "-; " if only places fail that don't matter. */
static bool add_failures(struct failure_sequence *q)
{
	VEC_EACH(failure, &q->failed)
		sb_addf(q->context, "%s%s", failure == q->failed.at ? "" : " ",
		        place_name(q->a->model, failure->place));
	sb_add(q->context, q->failed.len ? "; " : "-; ");
	return false;
}

static struct failure_sequence sequence_of(const struct analysed *f,
                                           bool (*visit)(struct failure_sequence *q), void *context)
{
	return (struct failure_sequence){.a = f->analysis,
	                                 .requirement = f->model->services->survive,
	                                 .visit = visit,
	                                 .context = context};
}

#define HEAD \
	"faultline: 1\nlevels: [region, zone, node]\n" \
	"topology: {r1: {a: [a1, a2], b: [b1], c: []}, r2: []}\n"
#define PAIRED \
	"shared: {f: {members: [a1]}, g: {members: [a1], paired_with: f}, h: {members: [b1]}}\n"

static void a_simulation__visits_each_set_of_the_places_that_matter(void **state)
{
	static const struct {
		const char *shared, *keys;
		bool fails_bare;
		const char *visited;
	} rows[] = {
		{"", "replicas: [a1, b1], survive: node", false, "a1; b1; -; "},
		{"", "replicas: [a1, b1], survive: 2 node", false, "a1 b1; a1; b1; "},
		{"", "replicas: [a1, b1], survive: node + node", false, "a1 b1; a1; b1; "},
		{"", "replicas: [a1, b1], survive: 9 node", false, "a1 b1; "},
		{"", "replicas: [a1], survive: region + node", false, "r1 a1; r1; a1; -; "},
		/* c and r2 are only names, so they also count as a node, and r2 as a zone */
		{"", "replicas: [a1, c, r2], survive: zone", false, "a; c; -; "},
		{"", "replicas: [a1, c, r2], survive: zone", true, "a; c; r2; -; "},
		{"", "replicas: [a1, c, r2], survive: node", true, "a1; c; r2; -; "},
		{PAIRED, "replicas: [b1, c, r2], survive: shared", true, "h; -; "},
		/* one half of a pair only matters with a second failure */
		{PAIRED, "replicas: [a1, b1], survive: shared", false, "h; -; "},
		{PAIRED, "replicas: [a1, b1], survive: 2 shared", false, "f g; f h; g h; "},
		{PAIRED, "replicas: [a1], survive: region + shared", false, "r1; -; "},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, visited = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "%sservices: {s: {%s}}\n", row->shared, row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		struct failure_sequence q = sequence_of(&f, add_failures, &visited);

		q.fails_bare_domains = row->fails_bare;
		simulate_sequence(&q);
		assert_string_equal(sb_text(&visited), row->visited);
		analysed_end(&f);
	}
}

static void a_requirement__needs_a_simulation_only_if_the_replicas_dont_decide_it(void **state)
{
	static const char network[] = "shared: {f: {members: [a1], effect: apart}}\n";
	static const struct {
		const char *shared, *keys;
		bool is_simulated;
	} rows[] = {
		{"", "replicas: [a1, b1], survive: zone + node then shared", false},
		{"", "replicas: [a1, b1], survive: node then repair then node", true},
		{"", "replicas: [a1, b1], survive: node, needs: {t: pass}", false},
		{"", "replicas: [a1, b1], survive: node, needs: {t: {mode: pass, in: zone}}", true},
		{network, "replicas: [a1, b1], survive: shared", true},
		{network, "replicas: [a1, b1], survive: zone", false},
		/* zone a also fails with both of its nodes */
		{"", "replicas: [a, b1], survive: 2 node", false},
		{"", "replicas: [a, b1], survive: zone + node", true},
		{"", "replicas: [a, b1], survive: node then node", true},
		{"shared: {f: {members: [a1]}}\n", "replicas: [a, b1], survive: shared", true},
		{"", "shards: {p: [a1], q: [a1, b1]}, survive: {writes: node, min_replicas: 2}", false},
		{"",
	     "shards: {p: [a1], q: [a1, b1]}, shard_outage: all, survive: {writes: node, min_replicas: 1}",
	     false},
		{"",
	     "shards: {p: [a1], q: [a1, b1]}, shard_outage: all, survive: {writes: node, min_replicas: 2}",
	     true},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "%sservices: {s: {%s}, t: {shards: {p: [a2], q: [b1]}}}\n", row->shared,
		        row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		if (analysis_needs_simulation(f.analysis, 0, f.model->services->survive) !=
		    row->is_simulated)
			fail_msg("%s", row->keys);
		analysed_end(&f);
	}
}

/* ---- limits ---- */

#define NODES "faultline: 1\nlevels: [zone, node]\ntopology: {a: ['n-(1..%u)'], b: [b1]}\n"
#define ON_ZONE "services: {s: {replicas: [a], survive: %s}}\n"
/* A service that looks for its dependency in its own zone is always simulated. */
#define ALWAYS_SIMULATED \
	"services: {s: {replicas: [a], survive: %s, needs: {t: {mode: down, in: zone}}}, " \
	"t: {shards: {p: [a], q: [b1]}}}\n"

static void begin_on_nodes(struct analysed *f, uint32_t nodes, bool is_always_simulated,
                           const char *failure)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml, is_always_simulated ? NODES ALWAYS_SIMULATED : NODES ON_ZONE, nodes, failure);
	analysed_healthy(f, sb_text(&yaml));
}

static bool count_visit(struct failure_sequence *q)
{
	++*(uint32_t *)q->context;
	return false;
}

static void of_many_failures_that_are_alike__one_is_visited(void **state)
{
	/* besides the nodes of zone a, there is b1 */
	static const struct {
		uint32_t nodes;
		const char *failure;
		uint32_t visits;
	} rows[] = {
		{4, "node", 5},           {40, "node", 2},
		{4, "2 node", 2},         {4, "node then node", 25},
		{4, "2 node + zone", 20}, {4, "2 node then zone", 20},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		struct analysed f;
		uint32_t visits = 0;

		begin_on_nodes(&f, row->nodes, true, row->failure);
		struct failure_sequence q = sequence_of(&f, count_visit, &visits);

		simulate_sequence(&q);
		assert_int_equal(visits, row->visits);
		analysed_end(&f);
	}
}

static bool accept_first(struct failure_sequence *q)
{
	(void)q;
	return true;
}

static void a_step__can_have_2048_failures(void **state)
{
	(void)state;
	for (uint32_t nodes = 2048; nodes <= 2049; nodes++) {
		struct analysed f;

		begin_on_nodes(&f, nodes, false, "3000 node");
		struct failure_sequence q = sequence_of(&f, accept_first, NULL);

		assert_int_equal(simulate_sequence(&q), nodes == 2048);
		assert_int_equal(q.gave_up, nodes != 2048);
		analysed_end(&f);
	}
}

static void a_simulation__takes_as_many_steps_as_its_allowance_pays_for(void **state)
{
	struct analysed f;
	uint32_t visits = 0;

	(void)state;
	begin_on_nodes(&f, 100, false, "node");
	f.analysis->work = 8 * MAX_WORK;
	struct failure_sequence q = sequence_of(&f, count_visit, &visits);

	simulate_sequence(&q);
	assert_true(q.gave_up);
	assert_int_equal(visits, search_allowance(f.analysis) / TRIAL_COST / cost_of_step(1, 0));
	analysed_end(&f);
}

static void a_distant_deadline__lets_a_simulation_go_on(void **state)
{
	struct work_limit limit = {.deadline = monotonic_now() + 3600};
	struct analysed f;
	uint32_t visits = 0;

	(void)state;
	begin_on_nodes(&f, 100, false, "node");
	f.analysis->work = 8 * MAX_WORK;
	analysis_set_work_limit(f.analysis, &limit);
	struct failure_sequence q = sequence_of(&f, count_visit, &visits);

	simulate_sequence(&q);
	assert_false(q.gave_up);
	assert_int_equal(visits, 101);
	analysed_end(&f);
}

static bool interrupt(struct failure_sequence *q)
{
	q->a->work_limit->ended = WORK_INTERRUPTED;
	*(uint64_t *)q->context = q->evaluated;
	return false;
}

static void an_interrupt__also_ends_the_skipping_of_failures_that_are_alike(void **state)
{
	struct work_limit limit = {0};
	struct analysed f;
	uint64_t before = 0;

	(void)state;
	begin_on_nodes(&f, 100, true, "node");
	analysis_set_work_limit(f.analysis, &limit);
	struct failure_sequence q = sequence_of(&f, interrupt, &before);

	simulate_sequence(&q);
	assert_true(q.gave_up);
	assert_int_equal(q.evaluated, before + 1);
	analysed_end(&f);
}

static void failures_that_are_skipped__count_toward_the_allowance(void **state)
{
	struct analysed f;
	uint32_t visits = 0;

	(void)state;
	begin_on_nodes(&f, 3000, true, "node");
	f.analysis->work = 8 * MAX_WORK;
	struct failure_sequence q = sequence_of(&f, count_visit, &visits);

	simulate_sequence(&q);
	assert_true(q.gave_up);
	assert_int_equal(q.evaluated, search_allowance(f.analysis) / TRIAL_COST + 1);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_simulation__has_the_results_of_all_failures_and_no_others),
		cmocka_unit_test(a_simulation__visits_each_set_of_the_places_that_matter),
		cmocka_unit_test(a_requirement__needs_a_simulation_only_if_the_replicas_dont_decide_it),
		cmocka_unit_test(of_many_failures_that_are_alike__one_is_visited),
		cmocka_unit_test(a_step__can_have_2048_failures),
		cmocka_unit_test(a_simulation__takes_as_many_steps_as_its_allowance_pays_for),
		cmocka_unit_test(a_distant_deadline__lets_a_simulation_go_on),
		cmocka_unit_test(an_interrupt__also_ends_the_skipping_of_failures_that_are_alike),
		cmocka_unit_test(failures_that_are_skipped__count_toward_the_allowance),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
