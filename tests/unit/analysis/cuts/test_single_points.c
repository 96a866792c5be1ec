/* Tests single points of failure, with known results, and by failing each domain in turn. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "analysis/cuts/single_points.h"
#include "lib/analysed.h"
#include "words/phrases.h"

#define HEAD "faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a, b], r2: [c, d]}\nservices:\n"

/* `expected` has each place with its number of services, and "..." if the list is incomplete. */
static void assert_points(const char *yaml, uint32_t most_shards, const char *expected)
{
	CLEANUP(sb_release) struct strbuf found = {0};
	struct single_points points;
	struct analysed f;

	analysed_healthy(&f, yaml);
	single_points_find(f.analysis, most_shards, &points);
	VEC_EACH(point, &points.all)
		sb_add_phrase(&found, f.model, "{place %u}=%u ", point->place, point->nservices);
	sb_add(&found, points.incomplete ? "..." : "");
	assert_string_equal(sb_text(&found), expected);
	single_points_release(&points);
	analysed_end(&f);
}

static void a_rack__is_listed_only_if_it_stops_more_than_a_node_in_it(void **state)
{
	(void)state;
	assert_points(HEAD "  db: {replicas: [a]}\n"
	                   "  web: {system: load-balancer, replicas: [c, d], needs: [db]}\n",
	              0, "a=2 r2=1 ");
	assert_points(HEAD "  db: {replicas: [a]}\n  etcd: {replicas: [a, b, c]}\n", 0, "a=1 r1=2 ");
}

static void the_limit__counts_only_shards_that_may_have_a_single_point(void **state)
{
	static const char lone[] = HEAD "  db: {shards: {x: [a], y: [b], z: [c]}}\n";

	(void)state;
	assert_points(lone, 2, "a=1 b=1 c=1 ");
	assert_points(lone, 1, "a=1 b=1 ...");
	assert_points(HEAD "  web: {system: load-balancer, shards: {x: [a, c], y: [b, d]}}\n", 0, "");
}

/* ---- random models ---- */

static uint32_t count_stopped_services(const struct analysed *f, place_id p)
{
	if (!analysed_can_fail(f, p))
		return 0;
	struct state *s = analysed_after_failures(f, &p, 1);
	uint32_t n = 0;

	ARRAY_EACH(sv, f->model->services, f->model->nservices) {
		bool stopped = false;

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			stopped |= analysed_breaks(f, s, shard, TARGET_WRITES) ||
			           analysed_breaks(f, s, shard, TARGET_READS);
		n += stopped && !sv->implied;
	}
	state_free(s);
	return n;
}

/* Returns the number of services with which a place must be listed, or 0. */
static uint32_t expected_services(const struct model *m, const uint32_t *stopped, place_id p)
{
	domain_id end = p < m->ndomains ? m->domains[p].end : 0;

	for (domain_id inside = p + 1; inside < end; inside++)
		if (stopped[inside] >= stopped[p])
			return 0;
	return stopped[p];
}

static void compare_with_failures(const struct analysed *f, uint64_t seed)
{
	uint32_t nplaces = f->model->ndomains + f->model->nshared;
	uint32_t *stopped = xcalloc(nplaces, sizeof(*stopped));
	uint32_t *listed = xcalloc(nplaces, sizeof(*listed));
	bool has_other_roles = false; /* tests/properties/diff/design_events.py tries those */
	struct single_points points;

	single_points_find(f->analysis, UINT32_MAX, &points);
	VEC_EACH(point, &points.all) {
		listed[point->place] = point->nservices;
		has_other_roles |= point->needs_other_roles;
	}
	for (place_id p = ROOT + 1; p < nplaces; p++)
		stopped[p] = count_stopped_services(f, p);
	for (place_id p = ROOT + 1; p < nplaces && !has_other_roles; p++)
		if (points.incomplete || listed[p] != expected_services(f->model, stopped, p))
			analysed_fail(f, seed, "the single points differ from those of brute force");
	single_points_release(&points);
	free_all(stopped, listed);
}

static void random_models__have_the_single_points_of_brute_force(void **state)
{
	uint64_t seed = first_seed(47000);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, n = random_cases(600); i < n; i++) {
		struct rng r = rng_seeded(seed + i);
		struct analysed f;

		analysed_random(&f, &r, i % 2);
		compare_with_failures(&f, seed + i);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_rack__is_listed_only_if_it_stops_more_than_a_node_in_it),
		cmocka_unit_test(the_limit__counts_only_shards_that_may_have_a_single_point),
		cmocka_unit_test(random_models__have_the_single_points_of_brute_force),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
