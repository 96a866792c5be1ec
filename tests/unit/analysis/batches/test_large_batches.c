/* Tests the split of a batch by neighbors, which a low limit turns on, against adding each place. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/batches/batches.h"
#include "base/work_scale.h"
#include "lib/analysed.h"

enum { NODE = 2, HOSTS = 6 }; /* in each zone */

static void add_tenants(struct strbuf *yaml, struct rng *r)
{
	static const char *const systems[] = {"redis-sentinel, may_lose: 1m",
	                                      "patroni, may_lose: 1m",
	                                      "mongodb",
	                                      "etcd",
	                                      "stateless",
	                                      "kafka"};

	sb_add(yaml, "faultline: 1\nlevels: [zone, node]\n"
	             "topology: {a: [a(0..5)], b: [b(0..5)], c: [c(0..5)]}\nservices:\n");
	for (uint32_t i = 0; i < 5; i++) {
		sb_addf(yaml, "  s%u: {system: %s, replicas: [", i,
		        systems[rng_below(r, COUNT_OF(systems))]);
		for (uint32_t first = rng_below(r, 3), k = 0; k < 3; k++)
			sb_addf(yaml, "%c%u, ", "abc"[(first + k) % 3], rng_below(r, HOSTS));
		sb_addf(yaml, i && rng_percent(r, 40) ? "], needs: {s%u: pass}}\n" : "]}\n", i - 1);
	}
}

static void add_plan(struct strbuf *sb, const struct analysed *f, uint32_t divisor)
{
	const struct batches_question q = batches_default_question(NODE);
	CLEANUP(batches_release) struct batches b;

	work_scale_down(divisor);
	analysis_batches(f->analysis, &q, &b);
	work_scale_down(1);
	ARRAY_EACH(batch, b.batches, b.nbatches) {
		ARRAY_EACH(d, batch->domains, batch->n)
			sb_addf(sb, "%u ", *d);
		sb_add(sb, "| ");
	}
	ARRAY_EACH(u, b.undrainable, b.nundrainable)
		sb_addf(sb, "not %u: %d, ", u->place, (int)u->loss.when);
}

static void a_split_by_neighbors__gives_the_same_plan(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(200); seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, one_by_one = {0}, by_neighbors = {0};
		struct rng r = rng_seeded(seed);
		struct analysed f;

		add_tenants(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		add_plan(&one_by_one, &f, 1);
		add_plan(&by_neighbors, &f, 50);
		if (strcmp(sb_text(&one_by_one), sb_text(&by_neighbors)) != 0)
			analysed_fail(&f, seed, "the plans differ");
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_split_by_neighbors__gives_the_same_plan)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
