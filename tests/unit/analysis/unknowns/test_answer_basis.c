/* Tests that each part of the basis of an answer has its own unknowns. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/unknowns/answer_basis.h"
#include "lib/given.h"
#include "lib/stories.h"

#define NODES "faultline: 1\ntopology: [a, b, c, d, e]\n"

/* Compares the IDs of the assumptions that some parts have, with a space after each. */
static void assert_assumptions(const char *yaml, const char *actions, unsigned parts,
                               const char *expected)
{
	CLEANUP(sb_release) struct strbuf ids = {0};
	CLEANUP(answer_basis_release) struct answer_basis basis;
	struct model *m = given_model(yaml);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);

	play_actions(s, actions);
	answer_basis_find(s, BASIS_OF_ALL(parts), &basis);
	VEC_EACH(u, &basis.assumptions)
		sb_addf(&ids, "%s ", (*u)->id);
	assert_string_equal(sb_text(&ids), expected);
	state_free(s);
	engine_free(e);
	model_free(m);
}

/* Without a `system`, the service counts as a majority quorum, which another one may not need. */
static void a_cause_of_an_outage__is_only_among_the_causes(void **state)
{
	static const char yaml[] = NODES "services: {db: {replicas: [a, b, c]}}\n";

	(void)state;
	assert_assumptions(yaml, "kill a b", BASIS_CAUSES, "system ");
	assert_assumptions(yaml, "kill a b", BASIS_DOUBTS | BASIS_ASSUMPTIONS, "");
	assert_assumptions(yaml, "kill a", BASIS_CAUSES, "");
}

static void what_survival_assumes__is_no_cause(void **state)
{
	static const char yaml[] = NODES
		"services: {db: {write: majority, read: majority, replicas: [a, b, c]}}\n"
		"doubts: {setup: {assumes: it is set up well, reading: none, services: db}}\n";

	(void)state;
	assert_assumptions(yaml, "kill a", BASIS_ASSUMPTIONS, "setup ");
	assert_assumptions(yaml, "kill a", BASIS_DOUBTS, "");
	assert_assumptions(yaml, "kill d", WHOLE_BASIS, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_cause_of_an_outage__is_only_among_the_causes),
		cmocka_unit_test(what_survival_assumes__is_no_cause),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
