/*
 * Compares `replication_factor` with each placement written out, in long histories of few clusters.
 * test_replication_factor has short ones in many topologies.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/state.h"
#include "engine/verdict/copies_p.h"
#include "lib/given.h"
#include "lib/randoms.h"

struct cluster {
	const char *keys;
	uint32_t machines, copies;
};

static const struct cluster clusters[] = {
	{"leader: none, flush: 10s", 4, 3},
	{"leader: none, write: any, read: any, catch_up: new", 4, 2},
	{"leader: none, write: any, read: any, ack: insync, restart: all", 4, 2},
	{"leader: none, write: any, read: any, fencing: none", 4, 2},
	{"leader: none, write: 2, read: 2, rebuild: 2, returns_without: writes", 4, 3},
	{"leader: none, write: any, read: any, ack: insync", 20, 2},
	{"leader: one", 4, 3},
	{"leader: one, write: any, read: any, ack: leader", 4, 2},
	{"leader: one, write: 2, read: 2, ack: 2, rebuild: 2", 5, 4},
	{"leader: one, write: 3, read: 2, ack: insync, rebuild: 2", 5, 4},
};

static void sb_add_machines(struct strbuf *sb, const uint32_t *machines, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++)
		sb_addf(sb, "%sn%u", i ? ", " : "[", machines ? machines[i] : i);
	sb_add(sb, "]");
}

/* Appends a shard for each way to go on from the first `n` copies. */
static void sb_add_placements(struct strbuf *sb, const struct cluster *c, uint32_t *chosen,
                              uint32_t n, uint32_t taken)
{
	if (n == c->copies) {
		sb_addf(sb, "p%zu: ", sb->len);
		sb_add_machines(sb, chosen, n);
		sb_add(sb, ", ");
		return;
	}
	for (chosen[n] = 0; chosen[n] < c->machines; chosen[n]++)
		if (!(taken >> chosen[n] & 1))
			sb_add_placements(sb, c, chosen, n + 1, taken | 1u << chosen[n]);
}

static struct model *model_of(const struct cluster *c, bool is_written_out)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	uint32_t chosen[MAX_COPIES];

	sb_add(&yaml, "faultline: 1\nlevels: [node]\ntopology: ");
	sb_add_machines(&yaml, NULL, c->machines);
	sb_addf(&yaml, "\nservices:\n  s: {lag: 1s, detect: 2s, elect: 4s, reroute: 8s, %s, ", c->keys);
	if (is_written_out) {
		sb_add(&yaml, "shards: {");
		sb_add_placements(&yaml, c, chosen, 0, 0);
		sb_add(&yaml, "}");
	} else {
		sb_addf(&yaml, "replication_factor: %u, replicas: ", c->copies);
		sb_add_machines(&yaml, NULL, c->machines);
	}
	sb_add(&yaml, "}\n");
	return given_model(sb_text(&yaml));
}

/* Leaders move back to machines that return, which shards that are written out don't do. */
static void sb_add_history(struct strbuf *sb, const struct cluster *c, struct rng *r)
{
	static const char *const verbs[] = {"kill", "drain",   "isolate", "heal",
	                                    "heal", "replace", "join"};
	const uint32_t nverbs = strstr(c->keys, "leader: one") ? 3 : COUNT_OF(verbs);
	const uint32_t first = rng_below(r, c->machines);

	for (uint32_t i = 0; i < 2 + nverbs * 2 / 3; i++) {
		const char *verb = verbs[rng_below(r, i ? nverbs : 3)];
		const uint32_t machine = (first + 7 * rng_below(r, 4)) % c->machines;

		if (i)
			sb_add(sb, rng_percent(r, 30) ? " and " : " then ");
		sb_addf(sb, "%s n%u", verb, machine);
	}
}

static struct outcome worst_outcome(const struct state *s)
{
	struct outcome worst = *state_outcome(s, 0);

	for (uint32_t shard = 1; shard < engine_model(state_engine(s))->nshards; shard++)
		add_placement_outcome(&worst, state_outcome(s, shard));
	return worst;
}

static bool are_as_bad(const struct outcome *a, const struct outcome *b)
{
	return a->writes == b->writes && a->reads == b->reads && a->split == b->split &&
	       a->rto == b->rto && a->loss.verdict == b->loss.verdict && a->loss.rpo == b->loss.rpo &&
	       a->loss.final_verdict == b->loss.final_verdict && !a->is_cut_short;
}

static void compare_history(const struct cluster *c, struct engine *compact, struct engine *full,
                            const char *actions)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = given_steps(engine_model(full), actions, &arena);
	struct state *one = state_new(compact), *all = state_new(full);

	for (size_t i = 0; i < steps.len; i++) {
		CLEANUP(sb_release) struct strbuf both = {0};

		state_step(one, &steps.at[i], NULL);
		state_step(all, &steps.at[i], NULL);
		const struct outcome worst = worst_outcome(all);

		if (are_as_bad(state_outcome(one, 0), &worst))
			continue;
		sb_add_outcome(&both, state_outcome(one, 0));
		sb_add(&both, "\nwritten out: ");
		sb_add_outcome(&both, &worst);
		fail_msg("%s: %s, step %zu:\n%s", c->keys, actions, i + 1, sb_text(&both));
	}
	state_free(one);
	state_free(all);
}

static void a_replication_factor__is_as_bad_as_its_worst_placement(void **state)
{
	(void)state;
	ARRAY_EACH(c, clusters, COUNT_OF(clusters)) {
		struct model *compact = model_of(c, false), *full = model_of(c, true);
		struct engine *one = engine_new(compact), *all = engine_new(full);

		for (uint32_t i = 0, n = random_cases(2000); i < n; i++) {
			CLEANUP(sb_release) struct strbuf actions = {0};
			struct rng r = rng_seeded(first_seed(1) + i);

			sb_add_history(&actions, c, &r);
			compare_history(c, one, all, sb_text(&actions));
		}
		engine_free(one);
		engine_free(all);
		model_free(compact);
		model_free(full);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_replication_factor__is_as_bad_as_its_worst_placement),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
