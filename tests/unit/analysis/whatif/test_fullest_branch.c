/* Compares the fullest branch of each shard with a search through all domains. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "analysis/whatif/replica_table.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "model/service.h"
#include "model/topology.h"

static uint32_t count_voters_in(const struct model *m, uint32_t shard, domain_id d)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += role_info[shard_roles(m, shard)[i]].votes &&
		     domain_contains(m, d, shard_places(m, shard)[i]);
	return n;
}

/* Domains are in pre-order, so the first one with the most voters is also the widest. */
static domain_id find_fullest_slowly(const struct model *m, uint32_t shard)
{
	const uint32_t all = count_voters_in(m, shard, ROOT);
	domain_id fullest = NO_DOMAIN;
	uint32_t most = 1;

	for (domain_id d = ROOT + 1; d < m->ndomains; d++) {
		const uint32_t n = count_voters_in(m, shard, d);

		if (n > most && n < all) {
			fullest = d;
			most = n;
		}
	}
	return fullest;
}

static void the_fullest_branch__is_that_of_a_full_search(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(2000); seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct rng r = rng_seeded(seed);
		struct plan plan;

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		struct model *m = given_model(sb_text(&text));

		for (uint32_t shard = 0; shard < m->nshards; shard++)
			if (shard_fullest_branch(m, shard) != find_fullest_slowly(m, shard))
				fail_msg("seed %llu, shard %u:\n%s", (unsigned long long)seed, shard, text.text);
		model_free(m);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_fullest_branch__is_that_of_a_full_search),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
