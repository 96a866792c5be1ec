/*
 * Compares the engine with its twin for the dependents of a service whose quorums are local to
 * different levels: for writes, for reads, and in its fallback mode. Some wait for a failover.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/duel.h"
#include "lib/given.h"
#include "lib/randoms.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])

enum { HISTORIES = 12, STEPS = 4 };

static const char *const quorums[] = {"all",
                                      "majority",
                                      "any",
                                      "2 in local zone",
                                      "all in local zone",
                                      "2 in local rack",
                                      "any in local rack"};
static const char *const domains[] = {"a1", "a2", "a3", "a4", "a5", "b1", "b2", "b3", "r1", "r2"};

static void add_dependency(struct strbuf *sb, struct rng *r)
{
	sb_add(sb, "  db: {leader: none, replicas: [a1, a2, a4, a5, b1, b2]");
	sb_addf(sb, ", write: %s", PICK(r, quorums));
	sb_addf(sb, ", read: %s", PICK(r, quorums));
	sb_addf(sb, ", fallback: {write: %s", PICK(r, quorums));
	sb_addf(sb, ", read: %s}}\n", PICK(r, quorums));
}

/* A person brings it back, by promoting one of its replicas or one of its own dependency. */
static void add_dependency_with_failover(struct strbuf *sb, struct rng *r)
{
	static const char *const kinds[] = {"leader: one, failover: operator",
	                                    "leader: none, needs: [store]"};
	static const char *const replicas[] = {
		"replicas: [a1, a2, a4, a5, b1, b2]", "replicas: [a2, a1, a4, b1, b2]",
		"shards: {p: [a1, a2, a4, b1, b2], q: [a4, a5, a1, b1, b2]}"};

	sb_add(sb, "  store: {write: any, read: any, failover: operator, replicas: [a1, b1]}\n");
	sb_addf(sb, "  db: {%s", PICK(r, kinds));
	sb_addf(sb, ", %s", PICK(r, replicas));
	sb_addf(sb, ", write: %s", PICK(r, quorums));
	sb_addf(sb, ", read: %s}\n", PICK(r, quorums));
}

static void add_dependents(struct strbuf *sb, struct rng *r)
{
	static const char *const apps[] = {
		"system: stateless, replicas: [a3]", "system: stateless, replicas: [a3, a4]",
		"system: stateless, replicas: [a3, b3]", "system: stateless, replicas: [a1, a3, b3]",
		"write: any, read: any, failover: manual, replicas: [a1, {at: a3, role: standby}]"};
	static const char *const modes[] = {"pass", "pass", "down", "read-only"};

	sb_addf(sb, "  app: {%s", PICK(r, apps));
	sb_addf(sb, ", needs: {db: %s}}\n", PICK(r, modes));
	if (rng_percent(r, 50))
		sb_add(sb, "  front: {system: stateless, replicas: [a3], needs: {app: {in: rack}}}\n");
}

static void add_history(struct strbuf *sb, struct rng *r)
{
	static const char *const verbs[] = {"kill", "kill", "kill", "heal", "isolate"};

	for (int step = 0; step < STEPS; step++) {
		sb_addf(sb, "%s%s", step ? " then " : "", PICK(r, verbs));
		sb_addf(sb, " %s", PICK(r, domains));
	}
}

static void play_histories(const char *yaml, struct rng *r)
{
	CLEANUP(sb_release) struct strbuf difference = {0};
	struct model *m = given_model(yaml);
	struct duel *duel = duel_open(m, &difference);

	for (int i = 0; i < HISTORIES; i++) {
		CLEANUP(sb_release) struct strbuf actions = {0};
		CLEANUP(arena_release) struct arena arena = {0};

		add_history(&actions, r);
		CLEANUP(vec_release) step_list steps = given_steps(m, sb_text(&actions), &arena);

		if (!duel_agrees_from_start(duel, &steps))
			fail_msg("%s%s\n%s", yaml, sb_text(&actions), sb_text(&difference));
	}
	duel_close(duel);
	model_free(m);
}

static void play_random_files(void (*add_db)(struct strbuf *, struct rng *))
{
	for (uint32_t i = 0; i < random_cases(200); i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(first_seed(1) + i);

		sb_add(&yaml, "faultline: 1\nlevels: [zone, rack, node]\n"
		              "topology: {a: {r1: [a1, a2, a3], r2: [a4, a5]}, b: {r3: [b1, b2, b3]}}\n"
		              "services:\n");
		add_db(&yaml, &r);
		add_dependents(&yaml, &r);
		play_histories(sb_text(&yaml), &r);
	}
}

static void dependents_of_mixed_levels__agree_with_the_twin(void **state)
{
	(void)state;
	play_random_files(add_dependency);
}

static void dependents_of_a_failover__agree_with_the_twin(void **state)
{
	(void)state;
	play_random_files(add_dependency_with_failover);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(dependents_of_mixed_levels__agree_with_the_twin),
		cmocka_unit_test(dependents_of_a_failover__agree_with_the_twin),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
