/*
 * Tests that a yes holds under the interpretations of unknowns. The slow twins write each world
 * that an unknown stands for as a file without unknowns, and ask about that.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "analysis/batches/batches.h"
#include "analysis/can/maintenance.h"
#include "analysis/unknowns/uncertain_requirements.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/stories.h"

#define ZONES "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n"

/* Adds "yes", "no", or the IDs of the deciding unknowns. Starts from 'as-found', like `can`. */
static void add_answer(struct strbuf *sb, const char *yaml, const char *actions, const char *assumed)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct model *m = given_model(yaml);
	const struct scenario *found = scenario_named(m, AS_FOUND);
	CLEANUP(vec_release) step_list steps = given_steps(m, actions, &arena);
	struct maintenance_result a;

	if (assumed)
		assert_true(model_assume(m, assumed));
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	for (uint32_t i = 0; found && i < found->nsteps; i++)
		state_step(s, &found->steps[i], NULL);
	maintenance_check(&(struct maintenance_question){.start = s, .step = steps.at, .pause = DURATION_NONE}, &a);
	if (!a.unknowns.len)
		sb_add(sb, a.allowed ? "yes" : "no");
	VEC_EACH(u, &a.unknowns)
		sb_addf(sb, "%s%s", u == a.unknowns.at ? "" : u->alone ? " or " : " and ", u->unknown->id);
	assert_false(a.allowed && a.unknowns.len);
	maintenance_release(&a);
	state_free(s);
	engine_free(e);
	model_free(m);
}

static void assert_assuming(const char *yaml, const char *actions, const char *assumed, const char *expected)
{
	CLEANUP(sb_release) struct strbuf got = {0};

	add_answer(&got, yaml, actions, assumed);
	assert_string_equal(sb_text(&got), expected);
}

static void assert_answer(const char *yaml, const char *actions, const char *expected)
{
	assert_assuming(yaml, actions, NULL, expected);
}

static bool is_yes(const char *yaml, const char *actions)
{
	CLEANUP(sb_release) struct strbuf got = {0};

	add_answer(&got, yaml, actions, NULL);
	return !strcmp(sb_text(&got), "yes");
}

/* ---- each interpretation ---- */

#define THREE "services: {db: {system: etcd, replicas: [a1, b1, c1]}}\n"
#define STATE(machine) machine ": {text: unknown, reading: state, machines: [" machine "]}"

static void unknown_state__is_down_but_up_if_the_step_takes_it(void **state)
{
	(void)state;
	assert_answer(ZONES "doubts: {" STATE("c1") "}\n" THREE, "drain b1", "c1");
	assert_answer(ZONES "doubts: {" STATE("c1") "}\n" THREE, "drain c1", "yes");
	assert_answer(ZONES "doubts: {" STATE("c1") "}\n" THREE, "drain b2", "yes");
	assert_answer(ZONES "doubts: {" STATE("c1") "}\n" THREE, "drain a b", "no");
	/* as stated, it is down already */
	assert_answer(ZONES "doubts: {" STATE("c1") "}\n" THREE "scenarios: {as-found: [kill b1 c1]}\n", "drain c1", "c1");
	assert_assuming(ZONES "doubts: {" STATE("c1") "}\n" THREE, "drain b1", "c1", "yes");
}

static void unknowns__can_decide_together(void **state)
{
	static const char yaml[] = ZONES "doubts: {" STATE("b1") ", " STATE("c2") ", " STATE("c1") "}\n"
		"services: {db: {system: etcd, replicas: [a1, a2, b1, b2, c1]}}\n";

	(void)state;
	assert_answer(yaml, "drain a2", "b1 and c1");
	assert_answer(yaml, "drain a", "b1 or c1");
	assert_assuming(yaml, "drain a", "b1", "c1");
}

static void unseen_shards__block_only_their_machines(void **state)
{
	static const char yaml[] = ZONES "doubts: {page: {text: one page, reading: more, machines: [a2, b2]}}\n" THREE
		"scenarios: {as-found: [kill b2]}\n";

	(void)state;
	assert_answer(yaml, "drain a2", "page");
	assert_answer(yaml, "drain a", "page");
	assert_answer(yaml, "drain c", "yes");
	assert_answer(yaml, "drain b", "yes");
}

static void unknown_location__is_in_the_domain_of_the_step(void **state)
{
	static const char yaml[] = "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1], b: [b1], unknown: [c1]}\n" THREE;
	static const char power[] = ZONES "shared: {feed: {members: [a1]}}\n"
		"doubts: {feeds: {text: one page, reading: location, level: shared}}\n" THREE;

	(void)state;
	assert_answer(yaml, "drain b", "unknown-zone");
	assert_answer(yaml, "drain b1", "yes");
	assert_answer(power, "drain feed", "feeds");
	assert_answer(power, "drain a", "yes");
}

static void other_values__are_tried_one_at_a_time(void **state)
{
	static const char yaml[] = ZONES "doubts:\n"
		"  slow: {text: unknown, reading: value, services: db, else: {detect: 1s}}\n"
		"  all: {text: unknown, reading: value, services: db, else: {write: all}}\n" THREE;

	(void)state;
	assert_answer(yaml, "drain b1", "all");
	assert_assuming(yaml, "drain b1", "all", "yes");
	assert_null(model_or_null(ZONES "doubts: {x: {text: t, reading: value, services: db, else: {no_such: 1}}}\n" THREE));
	assert_null(model_or_null(ZONES "doubts: {x: {text: t, reading: value, services: nobody, else: {write: 1}}}\n" THREE));
}

#define KAFKA(keys) "services: {log: {system: kafka, " keys "replicas: [a1, a2, b1, b2, c1, c2]}}\n"

static void healthy_kafka__keeps_its_yes_for_a_zone(void **state)
{
	(void)state;
	assert_answer(ZONES KAFKA(""), "drain a", "kafka-replication_factor");
	assert_assuming(ZONES KAFKA(""), "drain a", "kafka-replication_factor", "yes");
	assert_answer(ZONES KAFKA("replication_factor: 6, "), "drain a1 b1", "kafka-controllers");
	assert_assuming(ZONES KAFKA(""), "drain a1 b1 c1", "kafka-controllers",
	                "kafka-replication_factor or kafka-copies");
}

static void two_machines__cannot_keep_an_unlisted_majority(void **state)
{
	static const char db[] = "services: {db: {system: postgres-patroni, replicas: [a1, b1]}}\n";
	char yaml[300];

	(void)state;
	snprintf(yaml, sizeof(yaml), "faultline: 1\nlevels: [node]\ntopology: [a1, b1]\n%s", db);
	assert_answer(yaml, "drain b1", "postgres-patroni-etcd");
	snprintf(yaml, sizeof(yaml), ZONES "%s", db);
	assert_answer(yaml, "drain b", "postgres-patroni-etcd");
	assert_answer(yaml, "drain c", "yes");
	snprintf(yaml, sizeof(yaml), "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1, b2]}\n%s", db);
	assert_answer(yaml, "drain b2", "yes");
	assert_answer(yaml, "drain b1", "postgres-patroni-etcd");
}

/* ---- twins ---- */

#define MACHINES 7

struct cluster {
	uint32_t zones, zone_of[MACHINES];
	struct strbuf head, step;
	uint32_t down, drained; /* a bit for each machine */
};

static void add_machines(struct strbuf *sb, uint32_t mask, const char *between)
{
	const char *separator = "";

	for (uint32_t i = 0; i < MACHINES; i++)
		if (mask >> i & 1) {
			sb_addf(sb, "%sn%u", separator, i);
			separator = between;
		}
}

static uint32_t random_machines(struct rng *r, uint32_t n)
{
	uint32_t mask = 0;

	while (n) {
		uint32_t bit = 1u << rng_below(r, MACHINES);

		n -= !(mask & bit);
		mask |= bit;
	}
	return mask;
}

static uint32_t machines_in(const struct cluster *c, uint32_t zone)
{
	uint32_t mask = 0;

	for (uint32_t i = 0; i < MACHINES; i++)
		mask |= (uint32_t)(c->zone_of[i] == zone) << i;
	return mask;
}

static struct cluster random_cluster(struct rng *r)
{
	struct cluster c = {.zones = 2 + rng_below(r, 3)};

	for (uint32_t i = 0; i < MACHINES; i++)
		c.zone_of[i] = i < c.zones ? i : rng_below(r, c.zones);
	sb_add(&c.head, "faultline: 1\nlevels: [zone, node]\ntopology:\n");
	for (uint32_t z = 0; z < c.zones; z++) {
		sb_addf(&c.head, "  z%u: [", z);
		add_machines(&c.head, machines_in(&c, z), ", ");
		sb_add(&c.head, "]\n");
	}
	c.drained = random_machines(r, 1 + rng_below(r, 2));
	c.down = random_machines(r, rng_below(r, 2)) & ~c.drained;
	sb_add(&c.step, "drain ");
	add_machines(&c.step, c.drained, " ");
	return c;
}

static bool is_yes_in(const struct cluster *c, const char *sections, uint32_t down)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml, "%s%s", sb_text(&c->head), sections);
	if (down) {
		sb_add(&yaml, "scenarios: {as-found: [kill ");
		add_machines(&yaml, down, " ");
		sb_add(&yaml, "]}\n");
	}
	return is_yes(sb_text(&yaml), sb_text(&c->step));
}

static void random_unknown_states__give_a_yes_only_if_every_state_does(void **state)
{
	uint32_t rounds = random_cases(600), turned = 0, kept = 0;

	(void)state;
	for (uint64_t seed = first_seed(73); rounds--; seed++) {
		struct rng r = rng_seeded(seed);
		struct cluster c = random_cluster(&r);
		CLEANUP(sb_release) struct strbuf services = {0}, uncertain = {0};
		uint32_t unknown = random_machines(&r, 1 + rng_below(&r, 2)) & ~c.down;
		uint32_t stated_down = c.down | (unknown & rng_below(&r, 1u << MACHINES));
		bool always = true;

		sb_add(&services, "services:\n");
		for (uint32_t i = 0; i < 2; i++) {
			sb_addf(&services, "  s%u: {system: raft, replicas: [", i);
			add_machines(&services, random_machines(&r, 3 + 2 * rng_below(&r, 2)), ", ");
			sb_add(&services, "]}\n");
		}
		if (unknown) {
			sb_add(&uncertain, "doubts: {x: {text: unknown, reading: state, machines: [");
			add_machines(&uncertain, unknown, ", ");
			sb_add(&uncertain, "]}}\n");
		}
		sb_add(&uncertain, sb_text(&services));
		for (uint32_t down = 0; down < 1u << MACHINES; down++)
			if (!(down & ~unknown))
				always &= is_yes_in(&c, sb_text(&services), c.down | down);
		if (is_yes_in(&c, sb_text(&uncertain), stated_down) != always)
			fail_msg("seed %ju: %s%s%s", (uintmax_t)seed, sb_text(&c.head), sb_text(&uncertain), sb_text(&c.step));
		kept += always;
		turned += !always && is_yes_in(&c, sb_text(&services), stated_down);
		free_all(c.head.text, c.step.text);
	}
	assert_true(cases_are_overridden() || (turned > 30 && kept > 30));
}

static bool is_spread_evenly(const struct cluster *c, uint32_t three)
{
	for (uint32_t z = 0; z < c->zones; z++)
		if (__builtin_popcount(three & machines_in(c, z)) > (c->zones == 2 ? 2 : 1))
			return false;
	return true;
}

static void random_unseen_controllers__give_a_yes_only_if_every_even_placement_does(void **state)
{
	static const char log[] = "services:\n  log: {system: kafka, replication_factor: 7, replicas: ['n(0..6)']";
	uint32_t rounds = random_cases(150), yes = 0, no = 0;

	(void)state;
	for (uint64_t seed = first_seed(73); rounds--; seed++) {
		struct rng r = rng_seeded(seed);
		struct cluster c = random_cluster(&r);
		CLEANUP(sb_release) struct strbuf services = {0};
		bool always = true;

		for (uint32_t three = 0; three < 1u << MACHINES && always; three++) {
			if (__builtin_popcount(three) != 3 || !is_spread_evenly(&c, three))
				continue;
			sb_clear(&services);
			sb_addf(&services, "%s, needs: {controllers: freeze}}\n  controllers: {system: kraft, replicas: [", log);
			add_machines(&services, three, ", ");
			sb_add(&services, "]}\n");
			always = is_yes_in(&c, sb_text(&services), c.down);
		}
		sb_clear(&services);
		sb_addf(&services, "%s}\n", log);
		if (is_yes_in(&c, sb_text(&services), c.down) != always)
			fail_msg("seed %ju: %s%s, down %x", (uintmax_t)seed, sb_text(&c.head), sb_text(&c.step), c.down);
		yes += always;
		no += !always;
		free_all(c.head.text, c.step.text);
	}
	assert_true(cases_are_overridden() || (yes > 20 && no > 20));
}

/* ---- batches and requirements ---- */

static void batches__are_those_that_can_allows(void **state)
{
	static const char yaml[] = ZONES KAFKA("replication_factor: 6, ");
	struct model *m = given_model(yaml);
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct batches b;

	(void)state;
	const struct batches_question question = batches_default_question(2);
	analysis_batches(a, &question, &b);
	assert_int_equal(b.nundrainable, 0);
	assert_int_equal(b.nbatches, 3);
	assert_string_equal(b.unknowns.at[0]->id, "kafka-controllers");
	ARRAY_EACH(batch, b.batches, b.nbatches) {
		assert_int_equal(batch->n, 2);
		assert_int_equal(m->domains[batch->domains[0]].parent, m->domains[batch->domains[1]].parent);
	}
	batches_release(&b);
	analysis_free(a);
	engine_free(e);
	model_free(m);
}

static void assert_uncertain(const char *yaml, const char *expected)
{
	CLEANUP(vec_release) uncertain_requirements found = {0};
	struct model *m = given_model(yaml);
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	CLEANUP(free_pointer) bool *all = xcalloc(m->nservices, sizeof(*all));

	memset(all, true, m->nservices);
	uncertain_requirements_find(a, all, &found);
	assert_string_equal(found.len ? found.at[0].unknown->id : "", expected);
	analysis_free(a);
	engine_free(e);
	model_free(m);
}

static void requirements__are_uncertain_only_if_the_reading_breaks_them(void **state)
{
	(void)state;
	assert_uncertain(ZONES KAFKA("survive: {writes: [zone]}, "), "kafka-replication_factor");
	assert_uncertain(ZONES KAFKA("replication_factor: 6, survive: {writes: [zone]}, "), "");
	assert_uncertain(ZONES KAFKA("replication_factor: 6, survive: {writes: [2 zone]}, "), "kafka-controllers");
	assert_uncertain(ZONES KAFKA("replication_factor: 6, survive: {writes: [3 zone]}, "), "");
	assert_uncertain(
		ZONES "services:\n  log: {system: kafka, replication_factor: 3, replicas: [a1, a2, b1]}\n"
			  "  app: {system: load-balancer, needs: [log], survive: [zone], replicas: [a1, b1]}\n",
		"kafka-controllers");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unknown_state__is_down_but_up_if_the_step_takes_it),
		cmocka_unit_test(unknowns__can_decide_together),
		cmocka_unit_test(unseen_shards__block_only_their_machines),
		cmocka_unit_test(unknown_location__is_in_the_domain_of_the_step),
		cmocka_unit_test(other_values__are_tried_one_at_a_time),
		cmocka_unit_test(healthy_kafka__keeps_its_yes_for_a_zone),
		cmocka_unit_test(two_machines__cannot_keep_an_unlisted_majority),
		cmocka_unit_test(random_unknown_states__give_a_yes_only_if_every_state_does),
		cmocka_unit_test(random_unseen_controllers__give_a_yes_only_if_every_even_placement_does),
		cmocka_unit_test(batches__are_those_that_can_allows),
		cmocka_unit_test(requirements__are_uncertain_only_if_the_reading_breaks_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
