/*
 * Tests the savings for tiers of services that use what is in their own datacenter, by taking every
 * failure as a step: the search by path sets, and the states that services share.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/survive/survive_p.h"
#include "lib/analysed.h"
#include "reference/each_failure.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])

enum { DC = 1, NODE, NODES = 9 };

/* ---- placements ---- */

static void add_nodes(struct strbuf *yaml, struct rng *r, uint32_t percent)
{
	const uint32_t first = rng_below(r, 3);

	sb_addf(yaml, "[n%u, n%u, n%u", first, first + 3, first + 6);
	for (uint32_t node = 0; node < NODES; node++)
		if (node % 3 != first && rng_percent(r, percent))
			sb_addf(yaml, ", n%u", node);
	sb_add(yaml, "]");
}

static void add_needs_below(struct strbuf *yaml, struct rng *r, uint32_t service)
{
	static const char *const modes[] = {"pass",
	                                    "pass",
	                                    "{in: dc}",
	                                    "{in: dc}",
	                                    "{mode: down, in: dc}",
	                                    "down",
	                                    "read-only",
	                                    "freeze",
	                                    "{mode: pass, of: all}",
	                                    "{in: dc, of: all}",
	                                    "start"};

	sb_add(yaml, ", needs: {");
	for (uint32_t other = 0; other < service; other++)
		if (other + 1 == service || rng_percent(r, 15))
			sb_addf(yaml, "s%u: %s, ", other, PICK(r, modes));
	sb_add(yaml, "}");
}

static void add_tier(struct strbuf *yaml, struct rng *r, uint32_t service)
{
	static const char *const stores[] = {"system: cassandra",
	                                     "system: cassandra, replication_factor: 3",
	                                     "system: cassandra, read_consistency: LOCAL_ONE",
	                                     "write: majority in local dc, read: any, leader: none",
	                                     "write: 1 in local dc, read: 2 in local dc, leader: none",
	                                     "system: raft",
	                                     "write: 2, read: any, ack: insync",
	                                     "system: primary-standby, failover: auto"};
	static const char *const failures[] = {"node", "dc", "2 node", "dc + node"};
	const bool is_store = !service || rng_percent(r, 15);
	const char *keys = is_store ? PICK(r, stores) : "system: stateless";
	const bool has_factor = strstr(keys, "replication_factor");
	const bool has_shards = !has_factor && rng_percent(r, 30);

	sb_addf(yaml, "  s%u: {%s, %s", service, keys, has_shards ? "shards: {p: " : "replicas: ");
	add_nodes(yaml, r, has_factor ? 100 : is_store ? 85 : 50);
	if (has_shards) {
		sb_add(yaml, ", q: ");
		add_nodes(yaml, r, 50);
		sb_add(yaml, "}");
	}
	sb_addf(yaml, ", survive: [%s]", PICK(r, failures));
	add_needs_below(yaml, r, service);
	sb_add(yaml, "}\n");
}

static void begin_tiers(struct analysed *f, struct rng *r, uint32_t nservices)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_add(&yaml, "faultline: 1\nlevels: [dc, node]\n"
	              "topology: {a: [n0, n1, n2], b: [n3, n4, n5], c: [n6, n7, n8]}\nservices:\n");
	for (uint32_t service = 0; service < nservices; service++)
		add_tier(&yaml, r, service);
	analysed_healthy(f, sb_text(&yaml));
}

/* ---- the fewest failures ---- */

struct first_stops {
	const struct analysed *f;
	int32_t count;                        /* of the current failures */
	int32_t fewest[16][TARGET_READS + 1]; /* [service] */
};

static void note_stops(const struct state *s, void *context)
{
	struct first_stops *x = context;

	for (uint32_t shard = 0; shard < x->f->model->nshards; shard++)
		for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
			int32_t *fewest = &x->fewest[model_service_of(x->f->model, shard)][t];

			if (x->count < *fewest && misses_target(state_outcome(s, shard), t, 0) &&
			    analysed_holds(x->f, shard, t))
				*fewest = x->count;
		}
}

/* Returns for how many services the search applies. */
static uint32_t compare_fewest_failures(const struct analysed *f, uint8_t level, uint64_t seed)
{
	struct first_stops x = {.f = f};
	struct state *s = state_new(f->engine);
	uint32_t nsearched = 0;

	ARRAY_EACH(fewest, x.fewest, COUNT_OF(x.fewest))
		(*fewest)[TARGET_WRITES] = (*fewest)[TARGET_READS] = INT32_MAX;
	for (x.count = 1; x.count <= (int32_t)f->model->level_count[level]; x.count++)
		each_failure_try_level(s, level, (uint32_t)x.count, note_stops, &x);
	state_free(s);
	for (uint32_t v = 0; v < f->model->nservices; v++) {
		struct failure_count found[TARGET_READS + 1];

		if (!simulated_failures_only_harm(f->analysis, v))
			continue;
		find_fewest_failures(f->analysis, v, level, found);
		for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++)
			if (!found[t].is_exact || found[t].n != x.fewest[v][t])
				analysed_fail(f, seed, "the fewest failures aren't those of trying all sets");
		nsearched++;
	}
	return nsearched;
}

static void path_sets__find_the_fewest_failures_that_stop_a_service(void **state)
{
	uint32_t nsearched = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(600); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		begin_tiers(&f, &r, rng_percent(&r, 85) ? 2 + rng_below(&r, 3) : 12);
		nsearched += compare_fewest_failures(&f, DC, seed);
		nsearched += compare_fewest_failures(&f, NODE, seed);
		analysed_end(&f);
	}
	assert_true(nsearched > 0);
}

/* ---- shared states ---- */

static void compare_with_each_failure(const struct analysed *f, uint32_t service, uint64_t seed)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct survive_requirement *requirement = f->model->services[service].survive;
	struct state *s = state_new(f->engine);
	const struct worst_case worst = worst_case_of(s, service, requirement);
	const miss_set missed = misses_of_failures(s, service, requirement);
	struct longest_time rpo, rto;

	state_free(s);
	if (!analysis_longest_times(f->analysis, service, requirement, &arena, &rpo, &rto) ||
	    rpo.time != worst.rpo || rto.time != worst.rto)
		analysed_fail(f, seed, "the longest times aren't those of taking each failure");
	for (enum target t = 0; t < TARGETS; t++) {
		struct need_failure by;

		find_failure_of_requirement(f->analysis, service, t, requirement, true, &arena, &by);
		if (by.undecided || by.found != ((missed & miss_of_target(t)) != 0))
			analysed_fail(f, seed, "a target differs from taking each failure");
	}
}

static bool has_kept_state(const struct analysed *f)
{
	struct action kill = action_on(VERB_KILL, ROOT + 1, NO_PLACE);

	return find_kept_state(f->analysis, &(struct step){&kill, 1}, 0);
}

static void long_chains__share_states_and_get_the_results_of_each_failure(void **state)
{
	uint32_t nsharing = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + 2 + random_cases(120); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		begin_tiers(&f, &r, 16);
		for (uint32_t service = 0; service < 16; service++)
			compare_with_each_failure(&f, service, seed);
		nsharing += has_kept_state(&f);
		analysed_end(&f);
	}
	assert_true(nsharing > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(path_sets__find_the_fewest_failures_that_stop_a_service),
		cmocka_unit_test(long_chains__share_states_and_get_the_results_of_each_failure),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
