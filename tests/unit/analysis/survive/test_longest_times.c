/*
 * Compares the longest losses, pauses and recoveries by hand of a service, and the failures that
 * are said to cause them, with taking every failure of the requirement as a step.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/manual_recovery.h"
#include "analysis/survive/survive_p.h"
#include "lib/stacks.h"
#include "model/names.h"
#include "reference/each_failure.h"

#define ALL_FEATURES (STACK_NEEDS | STACK_REPAIRS | STACK_DAMAGE)
#define MAX_SERVICES 3u

struct longest {
	const struct stack *t;
	duration rpo, rto, by_hand;
	bool needs_person;
	uint8_t ways[MAX_SERVICES];
};

static void add_ways(struct longest *x, const struct state *s)
{
	CLEANUP(vec_release) service_list needed = {0};

	list_needed(x->t->a, x->t->service, &needed);
	for (uint32_t shard = 0; shard < x->t->f.model->nshards; shard++)
		VEC_EACH(service, &needed)
			if (model_service_of(x->t->f.model, shard) == *service)
				x->ways[*service] |= (uint8_t)(1u << state_outcome(s, shard)->way);
}

static void keep_longest(const struct state *s, void *context)
{
	struct longest *x = context;

	STACK_SHARDS_EACH(shard, x->t)
	{
		const struct outcome *o = state_outcome(s, shard);

		if (!stack_requires(x->t, shard))
			continue;
		if (placement_class_meets(x->t->a, placement_class_of(x->t->a, shard), TARGET_DATA,
		                          survive_loss_of_service(x->t->f.model, x->t->service)))
			x->rpo = duration_max(x->rpo, o->loss.rpo_if_moved);
		if (holds_at_start(x->t->a, shard, TARGET_WRITES))
			x->rto = duration_max(x->rto, time_until_running(x->t->requirement, o));
		if (!outcome_is_back_by_hand(o))
			continue;
		x->needs_person = true;
		x->by_hand = duration_max(x->by_hand, o->rto);
		add_ways(x, s);
	}
}

static struct longest longest_of(const struct stack *t)
{
	struct longest x = {t};

	each_failure_try(t->state, t->requirement, keep_longest, &x);
	return x;
}

static duration time_in(const struct stack *t, const struct outcome *o, bool is_rpo)
{
	return is_rpo ? o->loss.rpo_if_moved : time_until_running(t->requirement, o);
}

static void expect_caused(const struct stack *t, const struct longest_time *l, bool is_rpo)
{
	stack_expect(t, (l->shard == NO_SHARD) == !l->time, "only a time of 0 has no shard");
	if (!l->time)
		return;
	const struct outcome o = stack_outcome_after(t, l->shard, &l->by);

	stack_expect(t, model_service_of(t->f.model, l->shard) == t->service, "a foreign shard");
	stack_expect(t, stack_requires(t, l->shard), "the shard of a time is exempt");
	stack_expect(t, time_in(t, &l->outcome, is_rpo) == l->time, "the outcome has another time");
	/* a shortcut only names the failures that reach one shard, and the others may stop a slower one */
	const bool is_part = !l->by.requirement && l->by.nfailed < t->requirement->steps->terms->count;

	stack_expect(t, time_in(t, &o, is_rpo) == l->time || (is_part && is_longer_than(o.rto, l->time)),
	             "the failures cause another %s", is_rpo ? "rpo" : "rto");
}

static void compare_simulation(const struct stack *t, const struct longest *x)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct longest_time rpo, rto;

	stack_expect(t, analysis_longest_times(t->a, t->service, t->requirement, &arena, &rpo, &rto),
	             "a simulation of few failures gave up");
	stack_expect(t, rpo.time == x->rpo, "simulated rpo");
	stack_expect(t, rto.time == x->rto, "simulated rto");
	expect_caused(t, &rpo, true);
	expect_caused(t, &rto, false);
}

static void compare_shortcuts(const struct stack *t, const struct longest *x)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct simulated_times times;
	duration rpo, rto;

	if (analysis_simulate_times(t->a, t->service, t->requirement, false, &arena, &times))
		stack_expect(t, times.rpo.time == x->rpo && times.rto.time == x->rto,
		             "times that replace those of the shards aren't the longest");
	expect_caused(t, &times.rpo, true);
	if (!t->sv->vital_shards) /* the failures that pause one shard may stop another */
		expect_caused(t, &times.rto, false);
	stack_expect(t, analysis_longest_time(t->a, t->service, t->requirement, true, &rpo), "unknown");
	stack_expect(t, analysis_longest_time(t->a, t->service, t->requirement, false, &rto),
	             "unknown");
	stack_expect(t, rpo == x->rpo, "rpo: %lld, not %lld", (long long)rpo, (long long)x->rpo);
	stack_expect(t, rto == x->rto, "rto: %lld, not %lld", (long long)rto, (long long)x->rto);
}

static void compare_manual_recovery(const struct stack *t, const struct longest *x)
{
	struct manual_recovery found = {0}, without_ways = {0};
	uint8_t ways[MAX_SERVICES] = {0};

	analysis_find_manual_recovery(t->a, t->service, t->requirement, &found, ways);
	analysis_find_manual_recovery(t->a, t->service, t->requirement, &without_ways, NULL);
	stack_expect(t, found.is_needed == x->needs_person, "whether a person is needed");
	stack_expect(t, found.outcome.rto == x->by_hand && without_ways.outcome.rto == x->by_hand,
	             "the time of the person");
	stack_expect(t, !found.is_needed || stack_requires(t, found.shard), "the shard is exempt");
	for (uint32_t i = 0; i < MAX_SERVICES; i++)
		stack_expect(t, !((ways[i] ^ x->ways[i]) & ~(1u << WAY_NONE)), "the ways of s%u", i);
}

/* If the work limit ends a search, it says so, and has found no time that is too long. */
static void compare_in_a_hurry(struct stack *t, bool is_rpo, duration longest)
{
	struct work_limit limit;
	struct analysis *a = stack_hurried_analysis(t, &limit);
	duration found;
	const bool is_known = analysis_longest_time(a, t->service, t->requirement, is_rpo, &found);

	analysis_free(a);
	stack_expect(t, is_known ? found == longest : !is_longer_than(found, longest),
	             "%s in a hurry: %lld", is_rpo ? "rpo" : "rto", (long long)found);
}

static bool starts_with_writes(const struct stack *t)
{
	STACK_SHARDS_EACH(shard, t)
	if (!holds_at_start(t->a, shard, TARGET_WRITES))
		return false;
	return true;
}

static void compare_times(struct stack *t)
{
	if (t->sv->vital_shards && !starts_with_writes(t))
		return; /* then all shards are down, although some of their classes hold */
	const struct longest x = longest_of(t);

	compare_simulation(t, &x);
	/* the shortcuts assume the worst for a shard that its dependencies limit at the start */
	if (t->sv->nneeds && (!starts_with_writes(t) || t->a->partitioned))
		return;
	compare_shortcuts(t, &x);
	compare_in_a_hurry(t, true, x.rpo);
	compare_in_a_hurry(t, false, x.rto);
	if (starts_with_writes(t) && !t->sv->vital_shards)
		compare_manual_recovery(t, &x);
}

static void the_longest_times__are_what_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(8000, ALL_FEATURES, compare_times);
}

/* `db` has its leader on a1, and elects another one in 5 s. */
static void the_outage_through_a_dependency__is_its_longest_pause_or_needs_a_simulation(
	void **state)
{
	static const struct {
		const char *keys;
		bool is_decided;
		const char *failed;
	} rows[] = {
		{"needs: {db: pass}", true, "a1"},
		{"needs: {db: pass, single: pass}", false, ""},
		{"needs: {slow: pass, db: pass}", true, "b2"},
		{"needs: {db: pass, slow: pass}", true, "b2"},
		{"needs: {db: down}", true, ""},
		{"needs: {db: read-only}, detect: 1s, elect: 1s", true, "a1"},
		{"needs: {db: pass}, detect: 5s, elect: 1s", false, ""}, /* its own pause is longer */
		{"needs: {db: read-only}, detect: 5s", true, ""},        /* over before it is noticed */
		{"needs: {single: start}", true, ""},
		{"needs: {db: freeze}, detector: coordinator", false, ""},
		{"needs: {local: {mode: pass, in: zone}}", false, ""},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(arena_release) struct arena arena = {0};
		CLEANUP(sb_release) struct strbuf yaml = {0}, failed = {0};
		struct level_requirement any;
		struct need_failure by = {.found = false};
		struct analysed f;

		sb_addf(&yaml,
		        "faultline: 1\nlevels: [zone, node]\n"
		        "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\nservices:\n"
		        "  s: {replicas: [a2, b1, c1], %s}\n"
		        "  db: {replicas: [a1, b1, c1], detect: 4s, elect: 1s}\n"
		        "  slow: {replicas: [b2, a2, c1], detect: 1m}\n"
		        "  single: {replicas: [c2]}\n  local: {shards: {p: [a1], q: [b1], r: [c1]}}\n",
		        row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		const bool is_decided = analysis_find_passed_pause(f.analysis, 0, survive_any(&any, 1, 2),
		                                                   &arena, &by);

		ARRAY_EACH(p, by.failed, is_decided && by.found ? by.nfailed : 0)
			sb_add(&failed, place_name(f.model, *p));
		if (is_decided != row->is_decided || strcmp(sb_text(&failed), row->failed) != 0)
			fail_msg("%s: %d, '%s'", row->keys, is_decided, sb_text(&failed));
		analysed_end(&f);
	}
}

static void simulated_times__replace_those_of_the_shards_if_they_cover_them(void **state)
{
	static const struct {
		const char *keys;
		bool wants_loss, is_interrupted, replaces;
	} rows[] = {
		{"needs: {}", true, false, false},
		/* db only passes a pause on, unless the loss of its data is asked for */
		{"needs: {db: pass}", true, false, false},
		{"needs: {db: pass}, data_in: needs", false, false, false},
		{"needs: {db: pass}, data_in: needs", true, false, true},
		/* a simulation that ends early covers too little */
		{"needs: {single: pass}", false, false, true},
		{"needs: {single: pass}", false, true, false},
		/* with a local dependency, there are no other times */
		{"needs: {db: {mode: pass, in: zone}}", false, false, true},
		{"needs: {db: {mode: pass, in: zone}}", false, true, true},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(arena_release) struct arena arena = {0};
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct work_limit ended = {.ended = WORK_INTERRUPTED};
		struct level_requirement any;
		struct simulated_times times;
		struct analysed f;

		sb_addf(&yaml,
		        "faultline: 1\nlevels: [zone, node]\n"
		        "topology: {a: [a1], b: [b1], c: [c1]}\nservices:\n"
		        "  s: {system: stateless, replicas: [a1, b1, c1], %s}\n"
		        "  db: {replicas: [a1, b1, c1]}\n  single: {replicas: [c1]}\n",
		        row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		analysis_set_work_limit(f.analysis, row->is_interrupted ? &ended : NULL);
		const bool replaces = analysis_simulate_times(f.analysis, 0, survive_any(&any, 1, 2),
		                                              row->wants_loss, &arena, &times);

		if (replaces != row->replaces || times.undecided != row->is_interrupted)
			fail_msg("%s: %d, undecided: %d", row->keys, replaces, times.undecided);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_longest_times__are_what_the_failures_show),
		cmocka_unit_test(
			the_outage_through_a_dependency__is_its_longest_pause_or_needs_a_simulation),
		cmocka_unit_test(simulated_times__replace_those_of_the_shards_if_they_cover_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
