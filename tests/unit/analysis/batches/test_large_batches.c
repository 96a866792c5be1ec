/* Tests the split of a batch by its harmed shards, which a low limit turns on, against adding each place. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/batches/batches.h"
#include "base/bisect.h"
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

/* Lists the places that a plan drains, in their order in the file. Returns the number of batches. */
static uint32_t plan(const struct analysed *f, uint32_t divisor, place_list *ret)
{
	const struct batches_question q = batches_default_question(NODE);
	CLEANUP(batches_release) struct batches b;

	work_scale_down(divisor);
	analysis_batches(f->analysis, &q, &b);
	work_scale_down(1);
	ARRAY_EACH(batch, b.batches, b.nbatches)
		ARRAY_EACH(d, batch->domains, batch->n)
			vec_push(ret, *d);
	vec_sort(ret, bisect_compare);
	return b.nbatches;
}

static void a_split_by_harmed_shards__drains_the_same_places_in_about_as_many_batches(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(200); seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		CLEANUP(vec_release) place_list one_by_one = {0}, at_once = {0};
		struct rng r = rng_seeded(seed);
		struct analysed f;

		add_tenants(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		const uint32_t fewest = plan(&f, 1, &one_by_one);

		if (plan(&f, 500, &at_once) > fewest + 1)
			analysed_fail(&f, seed, "the plan has too many batches");
		if (at_once.len != one_by_one.len ||
		    (at_once.len && memcmp(at_once.at, one_by_one.at, at_once.len * sizeof(*at_once.at))))
			analysed_fail(&f, seed, "the plans drain other places");
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(
		a_split_by_harmed_shards__drains_the_same_places_in_about_as_many_batches)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
