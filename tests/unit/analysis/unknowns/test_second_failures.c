/* Compares the doubt about several failures with its rules, on a sample of all histories. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/unknowns/answer_basis.h"
#include "base/text.h"
#include "lib/given.h"
#include "lib/stories.h"

static const char group[] =
	"faultline: 1\nlevels: [site, host]\n"
	"topology: {a: [n0, n1], b: [n2, n3], c: [n4, x]}\n"
	"services: {ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n(0..4)]}}\n";

/* Each has the hosts of one step, and a bit for each member among them. */
static const struct taken_hosts {
	const char *names;
	unsigned members;
	bool is_one_domain;
} choices[] = {
	{"n0", 1, true},    {"n2", 4, true},     {"n4", 16, true},     {"x", 0, true},
	{"n4 x", 16, true}, {"n2 n3", 12, true}, {"n1 n3", 10, false}, {"n3 n4 x", 24, false},
};
static const char *const verbs[] = {"kill", "drain", "heal"};
enum { KILL, DRAIN, HEAL, CHOICES = COUNT_OF(choices), STEPS = CHOICES * COUNT_OF(verbs) };

struct expected_doubt {
	unsigned down;
	bool has_failed, is_open;
};

static void take_step(struct expected_doubt *x, unsigned verb, const struct taken_hosts *hosts,
                      bool was_running)
{
	if (!hosts->members)
		return;
	if (verb == HEAL) {
		x->is_open |= x->has_failed && !was_running;
		x->down &= ~hosts->members;
		return;
	}
	x->is_open |= x->down || x->has_failed || !hosts->is_one_domain;
	x->has_failed |= verb == KILL;
	x->down |= hosts->members;
}

static bool names_several_failures(const struct state *s)
{
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(s, BASIS_OF_ALL(BASIS_DOUBTS), &basis);
	VEC_EACH(u, &basis.doubts.about)
		if (text_is_any_of((*u)->id, "ag-several-failures"))
			return true;
	return false;
}

/* Plays the steps that are the digits of a number, and counts the states with and without doubt. */
static void compare_history(struct engine *e, unsigned digits, unsigned counts[2])
{
	CLEANUP(sb_release) struct strbuf story = {0};
	struct state *s = state_new(e);
	struct expected_doubt x = {0};

	for (int i = 0; i < 4; i++, digits /= STEPS) {
		const struct taken_hosts *hosts = &choices[digits % CHOICES];
		const unsigned verb = digits % STEPS / CHOICES;
		CLEANUP(sb_release) struct strbuf step = {0};

		take_step(&x, verb, hosts, outcome_is_running(state_outcome(s, 0)));
		sb_addf(&step, "%s %s", verbs[verb], hosts->names);
		sb_addf(&story, "%s; ", sb_text(&step));
		play_actions(s, sb_text(&step));
		const bool expected = x.is_open && outcome_is_running(state_outcome(s, 0));

		if (names_several_failures(s) != expected)
			fail_msg("%sthe doubt should be %s", sb_text(&story), expected ? "named" : "absent");
		counts[expected]++;
	}
	state_free(s);
}

static void second_failures__follow_their_rules(void **state)
{
	(void)state;
	struct model *m = given_model(group);
	struct engine *e = engine_new(m);
	unsigned counts[2] = {0};

	for (unsigned digits = 0; digits < STEPS * STEPS * STEPS * STEPS; digits += 1009)
		compare_history(e, digits, counts);
	assert_true(counts[false] > 100 && counts[true] > 100);
	engine_free(e);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(second_failures__follow_their_rules)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
