/*
 * Compares where `apart_from` lets a replica go with trying each pair of machines, and checks
 * locations that aren't known. tests/properties/passes/anti_affinity.py compares the findings.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/apart.h"
#include "analysis/spread.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "model/names.h"
#include "model/unknowns.h"

#define RACKS "faultline: 1\nlevels: [az, rack, node]\n"
#define MACHINES RACKS "topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4], r4: [n5]}}\n"
#define REGIONS "faultline: 1\nlevels: [region, az]\ntopology: {us: [u1, u2, u3], eu: [e1, e2]}\n"
/* The first service has the rule. */
#define WEB(at, level, db) \
	"services:\n  web: {system: stateless, replicas: [" at "], apart_from: {db: " level "}}\n" \
	"  db: {" db "}\n"
#define MOVED(reading) \
	"doubts: {moved: {text: t, reading: " reading ", level: rack, machines: [n4]}}\n"
#define CROSS_REGION "system: rds-multi-az, replicas: [us, {at: e1, role: standby}]"

/* ---- trying each pair of machines ---- */

static enum closeness closeness_of_pair(const struct model *m, domain_id a, domain_id b,
                                        uint8_t level)
{
	const domain_id around = domain_at_level(m, a, level);

	if (around != NO_DOMAIN && around == domain_at_level(m, b, level))
		return TOGETHER;
	for (domain_id x = a; x < m->domains[a].end; x++)
		for (domain_id y = b; y < m->domains[b].end; y++)
			if (!domain_has_children(m, x) &&
			    domain_at_level(m, x, level) == domain_at_level(m, y, level))
				return MAYBE_TOGETHER;
	return APART;
}

static enum closeness closeness_to_shard(const struct model *m, domain_id d, uint32_t shard)
{
	enum closeness worst = APART;

	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
		worst = MAX(worst, closeness_of_pair(m, d, *at, m->services->apart->level));
	return worst;
}

/* Services 0 and 1 have a rule between them, and one shard each. */
static enum closeness objection_to(const struct model *m, uint32_t service, domain_id d)
{
	const enum closeness there = closeness_to_shard(m, d, !service);

	ARRAY_EACH(at, shard_places(m, service), shard_size(m, service))
		if (there == MAYBE_TOGETHER && closeness_to_shard(m, *at, !service) == MAYBE_TOGETHER)
			return APART;
	return there;
}

static struct model *random_services(uint64_t seed)
{
	static const char *const places[] = {"a", "b", "r1", "r3", "n1", "n2", "n3", "n4", "n5"};
	static const char *const levels[] = {"az", "rack", "node"};
	struct rng r = rng_seeded(seed);
	CLEANUP(sb_release) struct strbuf yaml = {0};
	const char *at[4];

	ARRAY_EACH(place, at, COUNT_OF(at))
		*place = places[rng_below(&r, COUNT_OF(places))];
	sb_addf(
		&yaml,
		MACHINES WEB(
			"%s, %s", "%s",
			"system: stateless, replicas: [%s, %s]") "  free: {system: single, replicas: [n1]}\n",
		at[0], at[1], levels[rng_below(&r, COUNT_OF(levels))], at[2], at[3]);
	return given_model(sb_text(&yaml));
}

static void compare_destinations(const struct model *m, struct apart_index *x, uint32_t service)
{
	for (domain_id d = 1; d < m->ndomains; d++) {
		CLEANUP(vec_release) apart_breaches breaches = {0};

		assert_int_equal(apart_of_destination(x, service, d), objection_to(m, service, d));
		apart_list_breaches(x, service, &(place_list){.at = &d, .len = 1}, &breaches);
		assert_int_equal(breaches.len, objection_to(m, service, d) != APART);
	}
}

static void destinations__are_those_of_trying_each_pair(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(600); seed < end; seed++) {
		struct model *m = random_services(seed);
		struct apart_index *x = apart_index_new(m);

		compare_destinations(m, x, 0);
		compare_destinations(m, x, 1);
		assert_true(apart_restricts(x, 1));
		assert_false(apart_restricts(x, 2));
		apart_index_free(x);
		model_free(m);
	}
}

/* ---- shared domains, and planned changes ---- */

#define FEEDS \
	"shared: {f: {members: [r1, n4]}, g: {members: [n3, n5]}, h: {members: [b]}, " \
	"net: {members: [n1, n3], effect: apart}}\n"

/* Returns whether a shared domain has all machines in `d`, or at least one. */
static bool has_machines(const struct model *m, place_id shared, domain_id d, bool all)
{
	for (domain_id x = d; x < m->domains[d].end; x++)
		if (!domain_has_children(m, x) && place_covers(m, shared, x) != all)
			return !all;
	return all;
}

static enum closeness closeness_by_shared(const struct model *m, domain_id a, domain_id b)
{
	enum closeness worst = APART;

	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++) {
		if (m->shared[p - m->ndomains].apart)
			continue;
		if (has_machines(m, p, a, true) && has_machines(m, p, b, true))
			return TOGETHER;
		if (has_machines(m, p, a, false) && has_machines(m, p, b, false))
			worst = MAYBE_TOGETHER;
	}
	return worst;
}

static enum closeness closeness_by_rule(const struct model *m, domain_id a, domain_id b)
{
	const uint8_t level = m->services->apart->level;

	return level == LEVEL_SHARED ? closeness_by_shared(m, a, b) : closeness_of_pair(m, a, b, level);
}

/* The second service has a backup beside the first service, which doesn't count. */
static void compare_plans(const struct model *m, domain_id own, domain_id other)
{
	const struct apart_requirement *rule = m->services->apart;
	const struct apart_requirement reversed = apart_reversed(rule, 0);
	const enum closeness expected = closeness_by_rule(m, own, other);
	const domain_id added = shard_places(m, 0)[0];
	struct apart_index *x = apart_index_new(m);

	assert_int_equal(apart_of_service(x, rule, 0), APART);
	apart_index_move(x, 0, 0, other);
	apart_index_move(x, 0, 0, own);
	apart_index_move(x, 1, 0, other);
	assert_int_equal(apart_of_shard(x, rule, 0), expected);
	assert_int_equal(apart_of_shard(x, &reversed, 1), expected);
	assert_int_equal(apart_of_service(x, rule, 0), expected);
	apart_index_add(x, 1, added);
	assert_int_equal(apart_of_service(x, rule, 0), MAX(expected, closeness_by_rule(m, own, added)));
	apart_index_free(x);
}

static void planned_replicas__are_as_close_as_their_machines(void **state)
{
	static const char *const levels[] = {"az", "rack", "node", "shared"};

	(void)state;
	ARRAY_EACH(level, levels, COUNT_OF(levels)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};

		sb_addf(&yaml, MACHINES FEEDS WEB("n1", "%s", "replicas: [n5, {at: n1, role: backup}]"),
		        *level);
		struct model *m = given_model(sb_text(&yaml));

		for (domain_id own = 1; own < m->ndomains; own++)
			for (domain_id other = 1; other < m->ndomains; other++)
				compare_plans(m, own, other);
		model_free(m);
	}
}

static void a_service__is_at_a_level_if_a_replica_may_be_in_a_domain_of_it(void **state)
{
	static const struct {
		const char *yaml;
		bool expected;
	} cases[] = {
		{MACHINES "shared: {f: {members: [n1]}}\n" WEB("n1", "shared", "replicas: [n4]"), true},
		{MACHINES "shared: {f: {members: [n1]}}\n" WEB("a", "shared", "replicas: [n4]"), true},
		{MACHINES "shared: {f: {members: [n1]}}\n" WEB("n2", "shared", "replicas: [n4]"), false},
		{MACHINES WEB("a", "rack", "replicas: [n4]"), true},
	};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		struct model *m = given_model(one->yaml);
		struct apart_index *x = apart_index_new(m);

		assert_int_equal(apart_is_at_level(x, 0, m->services->apart->level), one->expected);
		apart_index_free(x);
		model_free(m);
	}
}

/* ---- locations that aren't known ---- */

static void only_an_open_question_about_the_place__leaves_a_doubt(void **state)
{
	static const struct {
		const char *yaml;
		enum closeness open, assumed;
	} cases[] = {
		{MACHINES MOVED("location") WEB("n1", "rack", "replicas: [n4]"), MAYBE_TOGETHER, APART},
		{MACHINES MOVED("location") WEB("n4", "rack", "replicas: [n4]"), TOGETHER, TOGETHER},
		{MACHINES MOVED("location") WEB("n1", "node", "replicas: [n4]"), APART, APART},
		{RACKS
	     "topology: {a: {unknown: [n1]}, b: {r2: [n2]}}\n" WEB("n1", "rack", "replicas: [n2]"),
	     APART, APART},
		{RACKS "topology: {a: {unknown: [n1, n2]}}\n" WEB("n1", "rack", "replicas: [n2]"),
	     MAYBE_TOGETHER, TOGETHER},
		{MACHINES MOVED("state") WEB("n1", "rack", "replicas: [n4]"), APART, APART},
		{RACKS "topology: {a: {r1: [n1, unknown]}}\n" WEB("n1", "rack", "replicas: [unknown]"),
	     TOGETHER, TOGETHER},
		{RACKS "topology: {a: {r1: [n1, unknown]}}\n" WEB("n1", "node", "replicas: [unknown]"),
	     MAYBE_TOGETHER, APART},
		{RACKS
	     "topology: {a: {r1: [n1], unknown: [n2]}}\n" WEB("n1", "rack", "replicas: [unknown]"),
	     MAYBE_TOGETHER, APART},
		{REGIONS WEB("u1", "az", "system: rds-multi-az, replicas: [us]"), MAYBE_TOGETHER,
	     MAYBE_TOGETHER},
		{REGIONS WEB("e1", "az", "system: rds-multi-az, replicas: [eu]"), TOGETHER, TOGETHER},
		{REGIONS WEB("u1", "az", CROSS_REGION), MAYBE_TOGETHER, TOGETHER},
		{REGIONS WEB("e1", "az", CROSS_REGION), TOGETHER, TOGETHER},
		{REGIONS WEB("e1", "az", "system: cloud-sql, replicas: [eu]"), MAYBE_TOGETHER, TOGETHER},
	};

	(void)state;
	for (size_t i = 0; i < 2 * COUNT_OF(cases); i++) {
		struct model *m = given_model(cases[i / 2].yaml);
		struct apart_index *x = apart_index_new(m);

		ARRAY_EACH(u, m->unknowns, m->nunknowns)
			u->is_assumed = i % 2;
		if (apart_of_service(x, m->services->apart, 0) !=
		    (i % 2 ? cases[i / 2].assumed : cases[i / 2].open))
			fail_msg("%s unknowns:\n%s", i % 2 ? "assumed" : "open", cases[i / 2].yaml);
		apart_index_free(x);
		model_free(m);
	}
}

/* ---- what a finding names, which is a part of its fingerprint ---- */

static void of_equally_full_domains__the_first_is_named(void **state)
{
	struct model *m = given_model(MACHINES "services: {db: {replicas: [n1, n2, n4, n5]}}\n");
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);

	(void)state;
	assert_int_equal(spread_fullest_domain(analysis_placement_class(a, 0), 1).at, 0);
	analysis_free(a);
	engine_free(e);
	model_free(m);
}

static void of_equally_close_replicas__the_nearest_is_named(void **state)
{
	struct model *m = given_model(MACHINES WEB("n1", "node", "replicas: [a, r1]"));
	struct apart_index *x = apart_index_new(m);

	(void)state;
	assert_string_equal(place_name(m, apart_of_replica(x, m->services->apart, 0, 0).at), "r1");
	apart_index_free(x);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(destinations__are_those_of_trying_each_pair),
		cmocka_unit_test(planned_replicas__are_as_close_as_their_machines),
		cmocka_unit_test(a_service__is_at_a_level_if_a_replica_may_be_in_a_domain_of_it),
		cmocka_unit_test(only_an_open_question_about_the_place__leaves_a_doubt),
		cmocka_unit_test(of_equally_full_domains__the_first_is_named),
		cmocka_unit_test(of_equally_close_replicas__the_nearest_is_named),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
