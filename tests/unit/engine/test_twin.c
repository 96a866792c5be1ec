/*
 * Compares the engine with its twin in random models.
 *
 * All outcomes must be equal after every step, undo and redo. See lib/trial.h for how to repeat a
 * failure.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/duel.h"
#include "lib/given.h"
#include "lib/player.h"
#include "lib/randoms.h"
#include "lib/shrink.h"
#include "lib/trial.h"

/* Features that are also tested alone, because each is rare if all are enabled. */
static const uint32_t few_plays[] = {
	PLAY_LOCAL | PLAY_FALLBACK | PLAY_ACCEPT | PLAY_FOLLOWERS | PLAY_ELECTORATE | PLAY_SEATS |
		PLAY_UNCLEAN | PLAY_FLUSH | PLAY_ABOVE,
	PLAY_CUTS | PLAY_APART | PLAY_UNFENCED | PLAY_ELECTORATE | PLAY_REPLACE | PLAY_RESTORE,
	PLAY_NEEDS | PLAY_PASS | PLAY_START | PLAY_IN | PLAY_ABOVE | PLAY_CUTS,
	PLAY_EMPTY | PLAY_RESTART | PLAY_REPLACE | PLAY_ACCEPT | PLAY_ELECTORATE,
	PLAY_RESTART | PLAY_ELECTORATE | PLAY_REBOOT | PLAY_STOP | PLAY_CUTS | PLAY_START,
	PLAY_HANDOVER | PLAY_CONFIRM | PLAY_SEATS | PLAY_FLUSH | PLAY_REBOOT | PLAY_ACCEPT,
	PLAY_PARTIAL | PLAY_CUTS | PLAY_ACCEPT | PLAY_REPLACE,
	PLAY_RETURN | PLAY_CUTS | PLAY_REPLACE | PLAY_FALLBACK | PLAY_REBOOT | PLAY_ACCEPT,
	PLAY_NEEDS | PLAY_PASS | PLAY_REPLACE | PLAY_ACCEPT | PLAY_MEMBERS,
	PLAY_SEATS | PLAY_NEEDS | PLAY_REPLACE | PLAY_REBOOT,
	PLAY_SEATS | PLAY_EMPTY | PLAY_REPLACE | PLAY_ACCEPT | PLAY_CUTS | PLAY_UNFENCED,
	PLAY_MEMBERS,
	PLAY_MEMBERS | PLAY_FOLLOWERS | PLAY_ELECTORATE | PLAY_SEATS | PLAY_EMPTY | PLAY_REPLACE,
	PLAY_LIMITS | PLAY_ACCEPT | PLAY_RESTORE | PLAY_REPLACE | PLAY_MEMBERS,
	PLAY_LIMITS | PLAY_NEEDS | PLAY_PASS | PLAY_START | PLAY_ACCEPT,
	PLAY_REPAIR,
	PLAY_REPAIR | PLAY_MEMBERS | PLAY_ABOVE | PLAY_FOLLOWERS | PLAY_SEATS | PLAY_ACCEPT |
		PLAY_REPLACE,
	PLAY_REPAIR | PLAY_CUTS | PLAY_APART | PLAY_UNFENCED | PLAY_NEEDS | PLAY_PASS | PLAY_IN,
};

static uint32_t a_few_plays(uint64_t seed)
{
	return selected_features(few_plays[seed % (sizeof(few_plays) / sizeof(few_plays[0]))]);
}

/* Every other model is without repairs, which need many steps. */
static uint32_t all_plays(uint64_t seed)
{
	return selected_features(PLAY_ALL | PLAY_MEMBERS | (seed % 2 ? PLAY_REPAIR : 0) |
	                         (seed % 3 ? 0 : PLAY_LIMITS));
}

/* A failing case that can be reduced. */
struct failing {
	uint64_t seed;
	uint32_t back;
	/* Returns whether the results differ, and sets `difference`. */
	bool (*differs)(struct failing *f, const struct model *m, const step_list *steps);
	struct strbuf difference;
	struct duel_met met;
};

static bool still_fails(const struct plan *p, const char *actions, void *context)
{
	struct failing *f = context;
	struct strbuf yaml = {0};
	struct arena arena = {0};
	step_list steps = {0};
	const char *why;
	struct model *m;
	bool differs = false;

	sb_add_plan(&yaml, p, IN_ORDER);
	m = model_or_null(sb_text(&yaml));
	sb_clear(&f->difference);
	if (m && actions_parse_text(m, actions, &arena, &steps, &why))
		differs = f->differs(f, m, &steps);
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
	sb_release(&yaml);
	return differs;
}

/* Ends the test and prints the smallest failing case: a file, and actions for `whatif`. */
static void shrink_and_fail(struct trial *t, struct failing *f)
{
	struct strbuf sb = {0};

	shrink(&t->plan, &t->actions, still_fails, f);
	(void)still_fails(&t->plan, sb_text(&t->actions), f);
	sb_addf(&sb, "FAULTLINE_SEED=%llu FAULTLINE_CASES=%u FAULTLINE_PLAY=%s, made smaller:\n", (unsigned long long)t->seed,
	        LISTS_A_MODEL, getenv("FAULTLINE_PLAY") ? getenv("FAULTLINE_PLAY") : "");
	sb_add_plan(&sb, &t->plan, IN_ORDER);
	sb_addf(&sb, "\nfaultline whatif FILE %s\n%s", sb_text(&t->actions), sb_text(&f->difference));
	fputs(sb_text(&sb), stderr); /* cmocka truncates long messages */
	sb_release(&sb);
	fail_msg("engine and twin differ");
}

static bool duel_differs(struct failing *f, const struct model *m, const step_list *steps)
{
	return !duel_finds_no_difference(m, steps, f->back, &f->difference, &f->met);
}

static void must_agree(struct trial *t, struct duel_met *met)
{
	struct failing f = {.seed = t->seed, .back = rng_below(&t->rng, (uint32_t)t->steps.len + 1), .differs = duel_differs};

	if (!duel_finds_no_difference(t->m, &t->steps, f.back, &f.difference, met))
		shrink_and_fail(t, &f);
}

static struct duel_met play_duels(uint64_t cases, uint32_t (*plays)(uint64_t seed))
{
	struct duel_met met = {0};

	for (uint64_t done = 0; done < cases;) {
		uint64_t seed = first_seed(TRIAL_SEED) + done / LISTS_A_MODEL;
		struct trial t;

		trial_start(&t, seed, plays(seed));
		for (uint32_t i = 0; i < LISTS_A_MODEL && done < cases; i++, done++) {
			trial_actions(&t, 1 + rng_below(&t.rng, MAX_TRIAL_STEPS));
			must_agree(&t, &met);
		}
		trial_end(&t);
	}
	return met;
}

static void engine__says_what_its_slow_twin_says(void **state)
{
	struct duel_met met = play_duels(random_cases(TRIALS), all_plays);

	(void)state;
	if (cases_are_overridden() || getenv("FAULTLINE_PLAY"))
		return;
	/* results that never occur are never compared */
	assert_true(met.many_sided > 0);
	assert_true(met.promoted > 0);
	assert_true(met.unclean > 0);
	assert_true(met.restored > 0);
	assert_true(met.empty > 0);
	assert_true(met.starting > 0);
	assert_true(met.paused > 0);
	assert_true(met.repaired[WAITS_NOT] > 0);
	for (int wait = WAITS_LEVEL; wait < WAITS; wait++)
		assert_true(met.repaired[wait] > 0);
}

static void engine__says_what_its_slow_twin_says_of_a_few_rules_at_a_time(void **state)
{
	(void)state;
	if (!getenv("FAULTLINE_PLAY"))
		play_duels(random_cases(TRIALS / 2), a_few_plays);
}

static bool tolerance_differs(struct failing *f, const struct model *m, const step_list *steps)
{
	(void)steps;
	for (uint32_t s = 0; s < m->nservices; s++)
		for (unsigned target = 0; target < TARGETS; target++)
			for (unsigned level = 1; level <= m->nlevels; level++) {
				int32_t engine = players[ENGINE].tolerance(m, s, target, level);
				int32_t twin = players[TWIN].tolerance(m, s, target, level);

				if (engine == twin)
					continue;
				sb_addf(&f->difference, "%s, %s, %s: analysis says %d, twin %d\n",
				        str_text(m->strings, m->services[s].name), target_names[target], m->levels[level - 1],
				        engine, twin);
				return true;
			}
	return false;
}

static void tolerance__is_what_the_slow_twin_says(void **state)
{
	uint64_t cases = random_cases(TRIALS / 20);

	(void)state;
	for (uint64_t i = 0; i < cases; i++) {
		struct failing f = {.seed = first_seed(TRIAL_SEED) + i, .differs = tolerance_differs};
		struct trial t;

		trial_start(&t, f.seed, all_plays(f.seed));
		if (tolerance_differs(&f, t.m, &t.steps))
			shrink_and_fail(&t, &f);
		trial_end(&t);
	}
}

/* Sets a field in about half of the services, in a few of them to the `rare` value. */
static void set_in_some_services(struct trial *t, const char *field, const char *usual, const char *rare)
{
	for (uint32_t i = 0; i < t->plan.nservices; i++) {
		char *fields = t->plan.services[i].fields;
		size_t len = strlen(fields);

		if (rng_percent(&t->rng, 60))
			snprintf(fields + len, sizeof(t->plan.services[i].fields) - len, "    %s: %s\n", field,
			         rng_percent(&t->rng, 85) ? usual : rare);
	}
	sb_clear(&t->yaml);
	sb_add_plan(&t->yaml, &t->plan, IN_ORDER);
	model_free(t->m);
	t->m = given_model(sb_text(&t->yaml));
}

static void data_in_other_services__is_what_the_slow_twin_says(void **state)
{
	const uint32_t plays = PLAY_NEEDS | PLAY_PASS | PLAY_START | PLAY_IN | PLAY_CUTS | PLAY_FLUSH |
	                       PLAY_REPLACE | PLAY_RESTORE | PLAY_ACCEPT | PLAY_LIMITS;
	uint64_t cases = random_cases(TRIALS / 20);
	struct duel_met met = {0};

	(void)state;
	for (uint64_t i = 0; i < cases; i++) {
		struct failing f = {.seed = first_seed(TRIAL_SEED) + i, .differs = tolerance_differs};
		struct trial t;

		trial_start(&t, f.seed, plays);
		set_in_some_services(&t, "data_in", "needs", "none");
		trial_actions(&t, 1 + rng_below(&t.rng, MAX_TRIAL_STEPS));
		must_agree(&t, &met);
		if (tolerance_differs(&f, t.m, &t.steps))
			shrink_and_fail(&t, &f);
		trial_end(&t);
	}
}

static void unlisted_quorums__take_the_side_of_the_slow_twin(void **state)
{
	const uint32_t plays = PLAY_CUTS | PLAY_UNFENCED | PLAY_RETURN | PLAY_ACCEPT | PLAY_NEEDS;
	struct duel_met met = {0};

	(void)state;
	for (uint64_t i = 0; i < random_cases(TRIALS / 20); i++) {
		struct trial t;

		trial_start(&t, first_seed(TRIAL_SEED) + i, plays);
		ARRAY_EACH(sv, t.m->services, t.m->nservices)
			sv->unlisted_quorum = UNLISTED_BY_DOMAINS;
		trial_actions(&t, 1 + rng_below(&t.rng, MAX_TRIAL_STEPS));
		must_agree(&t, &met);
		trial_end(&t);
	}
}

static void shards_that_stop_together__do_what_the_slow_twin_says(void **state)
{
	const uint32_t plays = PLAY_NEEDS | PLAY_PASS | PLAY_CUTS | PLAY_REPLACE | PLAY_ACCEPT | PLAY_STOP;
	uint64_t cases = random_cases(TRIALS / 10);
	struct duel_met met = {0};

	(void)state;
	for (uint64_t i = 0; i < cases; i++) {
		struct trial t;

		trial_start(&t, first_seed(TRIAL_SEED) + i, plays | (i % 2 ? PLAY_IN : 0) | (i % 3 ? 0 : PLAY_START));
		set_in_some_services(&t, "shard_outage", "all", "pools");
		trial_actions(&t, 1 + rng_below(&t.rng, MAX_TRIAL_STEPS));
		must_agree(&t, &met);
		trial_end(&t);
	}
}

/* ---- selection of the leader ---- */

#define ONE_OF(r, words) ((words)[rng_below((r), (uint32_t)(sizeof(words) / sizeof(*(words))))])

/*
 * Appends a service with one shard in which few replicas can lead, and where steps often change
 * which are up to date.
 */
static void sb_add_contest(struct strbuf *sb, struct rng *r, uint32_t nodes)
{
	static const char *const writes[] = {"majority", "majority", "1", "2"}, *const acks[] = {"leader", "1", "2", "insync"};
	static const char *const failovers[] = {"auto", "manual", "none"}, *const modes[] = {"manual", "auto"};
	static const char *const roles[] = {"voter", "voter", "arbiter", "arbiter", "follower", "witness", "standby", "learner"};

	sb_addf(sb, "faultline: 1\nlevels: [node]\ntopology: [n0, n1, n2, n3, n4]\nservices:\n"
	        "  s: {write: %s, read: 1, ack: %s, failover: %s, unclean: %s, lag: 1s, detect: 5s, elect: 2s, promote: 20s, "
	        "replicas: [n0", ONE_OF(r, writes), ONE_OF(r, acks), ONE_OF(r, failovers), ONE_OF(r, modes));
	for (uint32_t i = 1; i < nodes; i++)
		sb_addf(sb, ", {at: n%u, role: %s}", i, ONE_OF(r, roles));
	sb_add(sb, "]}\n");
}

static void sb_add_blows(struct strbuf *sb, struct rng *r, uint32_t nodes)
{
	static const char *const verbs[] = {"kill", "kill", "heal", "heal", "heal", "drain"};

	for (uint32_t i = 0, n = 3 + rng_below(r, 10); i < n; i++) {
		sb_addf(sb, "%s%s n%u", i == 0 ? "" : rng_percent(r, 30) ? " and " : " then ", ONE_OF(r, verbs),
		        rng_below(r, nodes));
		if (rng_percent(r, 5))
			sb_add(sb, " then accept s");
	}
}

/* Plays models of one service on `nodes` nodes, with their own kind of actions. */
static struct duel_met play_small_duels(
	uint32_t cases, void (*add_model)(struct strbuf *sb, struct rng *r, uint32_t nodes),
	void (*add_actions)(struct strbuf *sb, struct rng *r, uint32_t nodes))
{
	struct duel_met met = {0};

	for (uint32_t i = 0; i < cases; i++) {
		struct rng r = rng_seeded(first_seed(TRIAL_SEED) + i);
		struct strbuf yaml = {0}, actions = {0}, difference = {0};
		struct arena arena = {0};
		uint32_t nodes = 3 + rng_below(&r, 3);
		struct model *m;
		step_list steps;

		add_model(&yaml, &r, nodes);
		add_actions(&actions, &r, nodes);
		m = given_model(sb_text(&yaml));
		steps = given_steps(m, sb_text(&actions), &arena);
		if (!duel_finds_no_difference(m, &steps, 0, &difference, &met))
			fail_msg("seed %llu\n%s%s\n%s", (unsigned long long)first_seed(TRIAL_SEED) + i, sb_text(&yaml),
			         sb_text(&actions), sb_text(&difference));
		vec_free(&steps);
		arena_release(&arena);
		model_free(m);
		sb_release(&yaml);
		sb_release(&actions);
		sb_release(&difference);
	}
	return met;
}

static void next_leaders__are_those_of_the_slow_twin(void **state)
{
	const struct duel_met met = play_small_duels(random_cases(TRIALS), sb_add_contest,
	                                             sb_add_blows);

	(void)state;
	assert_true(met.promoted > 0);
	assert_true(met.unclean > 0);
}

/* ---- moves of members ---- */

/* Appends a service with or without data that has so few members that a move can replace all. */
static void sb_add_few_members(struct strbuf *sb, struct rng *r, uint32_t nodes)
{
	static const char *const writes[] = {"majority", "1", "1", "all"}, *const leaders[] = {"one",
	                                                                                       "none"};
	static const char *const others[] = {
		"", "", ", n1", ", n1, n2", ", {at: n1, role: standby}", ", {at: n1, role: backup}"};
	const uint32_t fragments = rng_below(r, 2);

	(void)nodes;
	sb_addf(sb,
	        "faultline: 1\nlevels: [node]\ntopology: [n0, n1, n2, n3, n4]\nservices:\n"
	        "  s: {write: %s, read: 1, rebuild: %u, every: 1h, ",
	        ONE_OF(r, writes), fragments);
	sb_addf(sb, "leader: %s, ", ONE_OF(r, leaders));
	sb_addf(sb, "replicas: [n0%s]}\n", ONE_OF(r, others));
}

static void sb_add_moves(struct strbuf *sb, struct rng *r, uint32_t nodes)
{
	static const char *const verbs[] = {"kill",    "kill",  "drain",   "heal",
	                                    "replace", "add s", "remove s"};

	for (uint32_t i = 0, n = 2 + rng_below(r, 5); i < n; i++) {
		const uint32_t from = rng_below(r, nodes), to = rng_below(r, nodes);

		sb_add(sb, i == 0 ? "" : rng_percent(r, 20) ? " and " : " then ");
		if (rng_percent(r, 45))
			sb_addf(sb, "add s n%u and remove s n%u", to, from);
		else
			sb_addf(sb, "%s n%u", ONE_OF(r, verbs), from);
	}
}

static void moves_of_members__end_as_in_the_slow_twin(void **state)
{
	(void)state;
	play_small_duels(random_cases(TRIALS / 2), sb_add_few_members, sb_add_moves);
}

/* ---- known results of partitions ---- */

/*
 * Returns the outcome of a service without fencing in three zones, after these actions. Each zone
 * has one node.
 */
static struct outcome in_three_azs(const char *fields, const char *actions)
{
	struct strbuf yaml = {0};
	struct arena arena = {0};
	struct outcome o[PLAYERS];
	struct model *m;
	step_list steps;

	sb_addf(&yaml, "faultline: 1\nlevels: [az, node]\ntopology: {z1: [a], z2: [b], z3: [c]}\nservices:\n"
	        "  s: {fencing: none, replicas: [a, b, c], %s}\n", fields);
	m = given_model(sb_text(&yaml));
	steps = given_steps(m, actions, &arena);
	for (size_t i = 0; i < PLAYERS; i++) {
		void *game = players[i].open(m);

		for (size_t k = 0; k < steps.len; k++)
			players[i].step(game, &steps.at[k]);
		o[i] = players[i].outcome(game, 0);
		players[i].close(game);
	}
	assert_true(outcomes_equal(&o[ENGINE], &o[TWIN], true));
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
	sb_release(&yaml);
	return o[ENGINE];
}

static void two_azs_that_hear_a_third__are_not_two_halves(void **state)
{
	struct outcome o = in_three_azs("write: majority", "cut z1 z2");

	(void)state;
	/* both sides see two of three replicas, but the third one has only one vote */
	assert_false(o.split);
	assert_int_equal(o.writes, AVAILABLE_YES);
	assert_int_equal(o.leader, 0);
	assert_int_equal(o.live, 2);
	/* the third replica reaches both, so nobody else can write */
	o = in_three_azs("write: all", "cut z1 z2");
	assert_int_equal(o.writes, AVAILABLE_YES);
	assert_int_equal(o.live, 3);
	/* without the third, there are two sides with one replica each */
	o = in_three_azs("write: majority", "cut z1 z2 and kill z3");
	assert_int_equal(o.writes, AVAILABLE_NO);
	assert_int_equal(o.live, 1);
	o = in_three_azs("write: any", "cut z1 z2 and kill z3");
	assert_true(o.split);
}

/*
 * Expects the side that each of three or four replicas writes with, as digits, from both players.
 * "000" means no split brain.
 */
static void sides_must_be(const char *fields, const char *actions, const char *expected)
{
	struct strbuf yaml = {0};
	struct arena arena = {0};
	struct model *m;
	step_list steps;

	sb_addf(&yaml, "faultline: 1\nlevels: [az, node]\ntopology: {z1: [a], z2: [b], z3: [c], z4: [d]}\nservices:\n"
	        "  s: {fencing: none, replicas: [a, b, c%s], %s}\n", expected[3] ? ", d" : "", fields);
	m = given_model(sb_text(&yaml));
	steps = given_steps(m, actions, &arena);
	for (size_t p = 0; p < PLAYERS; p++) {
		void *game = players[p].open(m);
		char sides[5] = "";

		for (size_t k = 0; k < steps.len; k++)
			players[p].step(game, &steps.at[k]);
		for (uint32_t i = 0; expected[i]; i++)
			sides[i] = (char)('0' + players[p].side(game, 0, i));
		if (strcmp(sides, expected) != 0)
			fail_msg("%s, '%s': sides %s, expected %s", players[p].name, actions, sides, expected);
		players[p].close(game);
	}
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
	sb_release(&yaml);
}

static void a_split__has_as_many_sides_as_write_apart(void **state)
{
	(void)state;
	sides_must_be("write: any", "isolate z1 and isolate z2", "123");
	sides_must_be("write: any", "isolate z1", "122");
	sides_must_be("write: any", "isolate z1 then isolate z2", "123");
	sides_must_be("write: any, leader: none", "isolate z1 and isolate z2", "123");
	/* a side that splits off can continue with replicas that were not in sync on the other one */
	sides_must_be("write: any, leader: none, rebuild: 0", "isolate z4 then isolate z1", "1223");
	sides_must_be("write: majority", "isolate z1 and isolate z2", "000");
	/* one side rejoins, and the others stay separate */
	sides_must_be("write: any", "isolate z1 and isolate z2 then join z1", "121");
	assert_int_equal(in_three_azs("write: any", "isolate z1 and isolate z2").sides, 3);
	/* with a leader, the writes of one side are lost permanently; the latest leader wins */
	assert_int_equal(in_three_azs("write: any", "isolate z1 and isolate z2").loss.verdict,
	                 DATA_RECENT_LOST);
	assert_int_equal(
		in_three_azs("write: any", "isolate z1 and isolate z2 then join z1").loss.verdict,
		DATA_RECENT_LOST);
	assert_int_equal(
		in_three_azs("write: any", "isolate z1 and isolate z2 then join z1 and join z2").loss.rpo,
		DURATION_NONE);
	assert_int_equal(in_three_azs("write: any", "isolate z1 then join z1").leader, 1);
	assert_int_equal(in_three_azs("write: any", "isolate z1 then join z1").loss.rpo, DURATION_NONE);
	/* without a leader, none are lost */
	assert_int_equal(in_three_azs("write: any, leader: none",
	                              "isolate z1 and isolate z2 then join z1 and join z2")
	                     .loss.verdict,
	                 DATA_SAFE);
}

static void a_fallback__makes_a_side_of_what_is_cut_off(void **state)
{
	const char *fallback = "write: majority, fallback: {after: 60s, write: any, read: any, ack: any}";

	(void)state;
	sides_must_be(fallback, "isolate z1", "211");
	assert_int_equal(in_three_azs(fallback, "isolate z1").sides, 2);
	/* the reported side still has a majority */
	assert_false(in_three_azs(fallback, "isolate z1").fallback);
	sides_must_be(fallback, "isolate z1 and isolate z2", "123");
	assert_true(in_three_azs(fallback, "isolate z1 and isolate z2").fallback);
}

static void a_side_without_its_coordinator__stays_stopped_after_a_restart(void **state)
{
	static const char yaml[] =
		"faultline: 1\nlevels: [az, node]\ntopology: {z1: [a], z2: [b], z3: [c]}\nservices:\n"
		"  votes: {replicas: [c]}\n"
		"  s: {write: any, failover: quorum, unclean: auto, fencing: none, needs: {votes: freeze},\n"
		"      replicas: [a, {at: a, role: arbiter}, {at: b, role: standby}]}\n";
	struct arena arena = {0};
	struct model *m = given_model(yaml);
	step_list steps = given_steps(m, "isolate z1 then kill z1 z2 z3 and heal z1 z2 z3", &arena);

	(void)state;
	for (size_t p = 0; p < PLAYERS; p++) {
		void *game = players[p].open(m);
		struct outcome o;

		for (size_t k = 0; k < steps.len; k++)
			players[p].step(game, &steps.at[k]);
		o = players[p].outcome(game, 1);
		assert_int_equal(o.writes, AVAILABLE_YES);
		assert_int_equal(o.leader, 2);
		assert_false(o.split);
		players[p].close(game);
	}
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
}

int main(void)
{
	keep_memory();

	const struct CMUnitTest tests[] = {
		cmocka_unit_test(engine__says_what_its_slow_twin_says),
		cmocka_unit_test(engine__says_what_its_slow_twin_says_of_a_few_rules_at_a_time),
		cmocka_unit_test(tolerance__is_what_the_slow_twin_says),
		cmocka_unit_test(data_in_other_services__is_what_the_slow_twin_says),
		cmocka_unit_test(unlisted_quorums__take_the_side_of_the_slow_twin),
		cmocka_unit_test(shards_that_stop_together__do_what_the_slow_twin_says),
		cmocka_unit_test(next_leaders__are_those_of_the_slow_twin),
		cmocka_unit_test(moves_of_members__end_as_in_the_slow_twin),
		cmocka_unit_test(two_azs_that_hear_a_third__are_not_two_halves),
		cmocka_unit_test(a_split__has_as_many_sides_as_write_apart),
		cmocka_unit_test(a_fallback__makes_a_side_of_what_is_cut_off),
		cmocka_unit_test(a_side_without_its_coordinator__stays_stopped_after_a_restart),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
