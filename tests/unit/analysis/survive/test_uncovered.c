/* Tests which requirement is proposed for the harm that some steps have done. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/uncovered.h"
#include "lib/given.h"

#define HEAD \
	"faultline: 1\nlevels: [az, rack, node]\n" \
	"topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4]}, c: {r4: [n5]}}\n" \
	"shared: {feed: {members: [n1, n4]}, pdu: {members: [n5]}}\n"
#define SPREAD "replicas: [n1, n4, n5]"
#define SURVIVE(failures) SPREAD ", survive: " failures

struct example {
	const char *service, *actions;
	/* the target and the requirement to add; "?" if there is none, and "" if none is needed */
	const char *expected;
	size_t earlier; /* steps before the state that it is compared with */
};

static struct state *state_after(struct engine *e, const step_list *steps, size_t n)
{
	struct state *s = state_new(e);

	ARRAY_EACH(step, steps->at, n)
		state_step(s, step, NULL);
	return s;
}

static void add_uncovered(struct strbuf *sb, struct engine *e, const struct example *x)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = given_steps(engine_model(e), x->actions, &arena);
	CLEANUP(vec_release) uncovered_harms harms = {0};
	struct state *before = state_after(e, &steps, x->earlier);
	struct state *now = state_after(e, &steps, steps.len);

	find_uncovered_harms(before, now, &arena, &harms);
	VEC_EACH(harm, &harms)
		if (!harm->is_covered)
			sb_addf(sb, "%s: %s", target_names[harm->target], harm->survive ? harm->survive : "?");
	assert_int_equal(state_position(before), x->earlier);
	state_free(before);
	state_free(now);
}

static void assert_examples(const struct example *examples, size_t n)
{
	ARRAY_EACH(x, examples, n) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, found = {0};

		sb_addf(&yaml, HEAD "services: {db: {%s}}\n", x->service);
		struct model *m = given_model(sb_text(&yaml));
		struct engine *e = engine_new(m);

		add_uncovered(&found, e, x);
		if (strcmp(sb_text(&found), x->expected) != 0)
			fail_msg("{%s} after '%s': '%s' instead of '%s'", x->service, x->actions,
			         sb_text(&found), x->expected);
		engine_free(e);
		model_free(m);
	}
}

static void the_proposal__has_only_the_failures_that_cause_the_harm(void **state)
{
	static const struct example examples[] = {
		{SPREAD, "kill n1", ""},
		{SPREAD, "kill n1 n4", "writes: 2 node"},
		{SPREAD, "kill n1 b", "writes: az + node"},
		{SPREAD, "kill pdu r1", "writes: rack + shared"},
		{SPREAD, "kill feed", "writes: shared"},
		{SPREAD, "kill n2 n1 r2 n4", "writes: 2 node"},
		{SPREAD, "drain n1 then kill n1 n4", "writes: 2 node"},
		{SPREAD, "drain n1 then repair then drain n4", "writes: 2 node"},
		{SPREAD, "isolate a then kill n4", "writes: az + node"},
		{SPREAD, "kill a then heal a then kill n4 n5", "writes: 2 node"},
		{SPREAD, "kill a then heal a then isolate b then kill n5", "writes: az + node"},
		{SPREAD, "isolate a then join a then isolate b then kill c", "writes: 2 az"},
		/* neither end of a link has failed, and nobody can survive the loss of everything */
		{SPREAD, "cut a b then kill n5", "writes: ?"},
		{SPREAD, "kill /", "writes: ?"},
	};

	(void)state;
	assert_examples(examples, COUNT_OF(examples));
}

static void the_target__is_the_first_that_is_newly_missed(void **state)
{
	static const struct example examples[] = {
		{SPREAD, "kill n1 then kill n4", "writes: node", 1},
		{SPREAD, "kill n1 then kill n4 then kill n5", "data: node", 2},
		{SPREAD, "kill n1 then kill n4 then kill n2", "", 2},
		{SPREAD ", write: 1, read: all, leader: none", "kill n4", "reads: node"},
		{"write: 1, lag: 5s, replicas: [n1, {at: n4, role: standby}]", "kill n1", "data: node"},
		{"write: 1, lag: 5s, may_lose: 5s, replicas: [n1, {at: n4, role: standby}]", "kill n1", ""},
	};

	(void)state;
	assert_examples(examples, COUNT_OF(examples));
}

static void a_requirement__covers_the_failures_inside_its_own(void **state)
{
	static const struct example examples[] = {
		{SURVIVE("node"), "kill n1 n4", "writes: 2 node"},
		{SURVIVE("az"), "kill n1 n4", "writes: 2 node"},
		{SURVIVE("[az, 2 node]"), "kill n1 n4", ""},
		{SURVIVE("2 az"), "kill n1 n4", ""},
		{"survive: rack, replicas: [n1, n2, n5]", "kill n1 n2", ""},
		{SURVIVE("2 node"), "kill a n4", "writes: az + node"},
		{SURVIVE("az + rack"), "kill n1 b", ""},
		{SURVIVE("rack + az"), "kill a n4", ""},
		{SURVIVE("{data: 2 node}"), "kill n1 n4", "writes: 2 node"},
		{SURVIVE("node then node"), "kill n1 then kill n4", "writes: 2 node"},
		{SURVIVE("node then 2 node"), "kill n1 n4", ""},
		{SURVIVE("shared"), "kill feed", ""},
		{SURVIVE("2 az"), "kill feed", "writes: shared"},
		{SURVIVE("2 shared"), "kill n1 n4", "writes: 2 node"},
		{SURVIVE("shared + az"), "kill pdu n1", ""},
	};

	(void)state;
	assert_examples(examples, COUNT_OF(examples));
}

/* One failure loses as much as is accepted, and the losses of two steps add up. */
#define IN_TURN "system: multi-master, may_lose: 1s, " SPREAD

static void harm_that_needs_an_order__is_covered_only_by_a_sequence(void **state)
{
	static const struct example examples[] = {
		{IN_TURN, "kill n4 n5", ""},
		{IN_TURN, "kill n4 then kill n5", "data: node then node"},
		{IN_TURN, "kill n4 then kill n2 then kill c", "data: node then az"},
		{IN_TURN ", survive: 2 node", "kill n4 then kill n5", "data: node then node"},
		{IN_TURN ", survive: node then node", "kill n4 then kill c", "data: node then az"},
		{IN_TURN ", survive: rack then az", "kill n4 then kill c", ""},
	};

	(void)state;
	assert_examples(examples, COUNT_OF(examples));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_proposal__has_only_the_failures_that_cause_the_harm),
		cmocka_unit_test(the_target__is_the_first_that_is_newly_missed),
		cmocka_unit_test(a_requirement__covers_the_failures_inside_its_own),
		cmocka_unit_test(harm_that_needs_an_order__is_covered_only_by_a_sequence),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
