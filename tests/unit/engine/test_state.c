/* Tests properties of all states, in random models after random steps. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "engine/state.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/trial.h"
#include "model/names.h"

/*
 * Features with which healed replicas are up in the same step, as they were before. Others can make
 * them wait for data, for members or for a dependency, or start a stopped one.
 */
#define BACK_AT_ONCE \
	(PLAY_ALL & ~(PLAY_START | PLAY_REPLACE | PLAY_IN | PLAY_RESTART | PLAY_PARTIAL | PLAY_STOP))

static size_t ncuts(const struct state *s)
{
	size_t n;

	(void)state_cuts(s, &n);
	return n;
}

/* Returns whether replicas that start wait for the coordinator, as brokers do for controllers. */
static bool waits_for_coordinator(const struct model *m, uint32_t shard)
{
	return shard_semantics(m, shard)->coordinator >= COORDINATOR_BOTH;
}

/* Returns whether only the replaced leader is missing, because it can't follow its successor. */
static bool lacks_diverged_leader(const struct semantics *sem, const struct outcome *before,
                                  const struct outcome *after)
{
	return sem->old_leader == OLD_LEADER_DIVERGED && after->leader != before->leader &&
	       after->live + 1 == before->live && after->starting == before->starting + 1;
}

/* Without a partition, all replicas that aren't marked must be up. */
static void lives_must_equal(struct random_state *w, place_id p, const struct state *after)
{
	if (state_partitioned(w->s))
		return;
	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++) {
		const struct outcome *was = state_outcome(w->s, shard), *is = state_outcome(after, shard);

		if (is->live != was->live && !waits_for_coordinator(w->t.m, shard) &&
		    !lacks_diverged_leader(shard_semantics(w->t.m, shard), was, is))
			outcomes_differ(&w->t, place_name(w->t.m, p), shard, "before", was, "after", is);
	}
}

static void check_heal(struct random_state *w)
{
	for (place_id p = 1; p < number_of_places(w->t.m); p++) {
		struct state *s;

		if (state_mark(w->s, p) != MARK_NONE)
			continue;
		s = state_clone(w->s);
		step_with_action(s, VERB_KILL, p);
		step_with_action(s, VERB_HEAL, p);
		lives_must_equal(w, p, s);
		for (domain_id d = 0; d < w->t.m->ndomains; d++)
			assert_int_equal(state_gone(s, d), state_gone(w->s, d));
		state_free(s);
	}
}

static void heal__gives_back_what_a_kill_took_of_liveness(void **state)
{
	(void)state;
	for_random_states(BACK_AT_ONCE, check_heal);
}

/* Isolates the place, or cuts it from `other` if that is set, and then joins it again. */
static void cut_and_join(struct random_state *w, place_id p, place_id other)
{
	struct action cut = {other == NO_PLACE ? VERB_ISOLATE : VERB_CUT, p, other, NO_SERVICE, NO_SHARD};
	struct action rejoin = {VERB_JOIN, p, other, NO_SERVICE, NO_SHARD};
	struct state *s = state_clone(w->s);
	enum effect effect;

	state_step(s, &(struct step){&cut, 1}, &effect);
	if (effect == EFFECT_DONE) {
		assert_int_equal(ncuts(s), ncuts(w->s) + 1);
		state_step(s, &(struct step){&rejoin, 1}, &effect);
		assert_int_equal(effect, EFFECT_DONE);
		assert_int_equal(ncuts(s), ncuts(w->s));
		lives_must_equal(w, p, s);
		for (domain_id a = 0; a < w->t.m->ndomains; a++)
			for (domain_id b = 0; b < w->t.m->ndomains; b++)
				assert_int_equal(state_connected(s, a, b), state_connected(w->s, a, b));
	}
	state_free(s);
}

static void check_join(struct random_state *w)
{
	for (place_id p = 1; p < number_of_places(w->t.m); p++) {
		place_id other = 1 + rng_below(&w->t.rng, number_of_places(w->t.m) - 1);

		cut_and_join(w, p, NO_PLACE);
		if (other != p)
			cut_and_join(w, p, other);
	}
}

static void join__gives_back_what_a_cut_took_of_hearing_and_liveness(void **state)
{
	(void)state;
	for_random_states(BACK_AT_ONCE, check_join);
}

static void check_undo(struct random_state *w)
{
	struct state *replayed = state_new(w->e);
	size_t n = w->t.steps.len;

	/* state k of a replay must equal the state after n - k undos */
	for (size_t k = 0; k <= n; k++) {
		struct state *undone = state_clone(w->s);

		for (size_t i = k; i < n; i++)
			assert_true(state_undo(undone));
		assert_int_equal(state_position(undone), k);
		assert_int_equal(state_length(undone), n);
		states_must_equal(w, "undo", "undone", undone, "replayed", replayed);
		for (size_t i = k; i < n; i++)
			assert_true(state_redo(undone));
		assert_false(state_redo(undone));
		states_must_equal(w, "redo", "redone", undone, "never left", w->s);
		state_free(undone);
		if (k < n)
			state_step(replayed, &w->t.steps.at[k], NULL);
	}
	state_free(replayed);
}

static void undo__gives_back_each_earlier_outcome_and_redo_each_later_one(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_undo);
}

static uint32_t same_shard(const struct model *from, uint32_t shard, const struct model *to)
{
	const char *service = str_text(from->strings, from->services[model_service_of(from, shard)].name);
	const char *name = str_text(from->strings, from->shards[shard].name);

	return shard_named(to, service_named(to, service, strlen(service)), name, strlen(name));
}

static void check_order(struct random_state *w)
{
	struct strbuf yaml = {0};
	struct arena arena = {0};
	struct model *m;
	struct engine *e;
	struct state *s;
	step_list steps;

	sb_add_plan(&yaml, &w->t.plan, SERVICES_AND_SHARDS_REVERSED);
	m = given_model(sb_text(&yaml));
	steps = given_steps(m, sb_text(&w->t.actions), &arena);
	e = engine_new(m);
	s = state_new(e);
	for (size_t i = 0; i < steps.len; i++)
		state_step(s, &steps.at[i], NULL);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		outcomes_must_equal(&w->t, "order", same_shard(m, shard, w->t.m), "as written",
		                    *state_outcome(w->s, same_shard(m, shard, w->t.m)), "reversed", *state_outcome(s, shard));
	state_free(s);
	engine_free(e);
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
	sb_release(&yaml);
}

static void order_of_services_and_shards__does_not_matter(void **state)
{
	(void)state;
	/* without repairs: systems replace replicas in the order of the file */
	for_random_states(PLAY_ALL | PLAY_MEMBERS, check_order);
}

/* Returns a step that kills every leaf domain in `p`, and every domain there that has a replica. */
static struct step kill_of_the_parts(const struct model *m, place_id p, struct action *actions)
{
	struct step step = {actions, 0};

	for (domain_id d = 0; d < m->ndomains; d++)
		if (place_has_domain(m, p, d) &&
		    (m->domains[d].end == d + 1 || model_shards_on(m)->first[d + 1] > model_shards_on(m)->first[d]))
			actions[step.nactions++] = (struct action){VERB_KILL, d, NO_PLACE, NO_SERVICE, NO_SHARD};
	return step;
}

static void check_parts(struct random_state *w)
{
	for (place_id p = 1; p < number_of_places(w->t.m); p++) {
		struct action actions[PLAN_DOMAINS + 1];
		struct step parts = kill_of_the_parts(w->t.m, p, actions);
		struct state *whole = state_clone(w->s), *piecewise = state_clone(w->s);

		step_with_action(whole, VERB_KILL, p);
		state_step(piecewise, &parts, NULL);
		states_must_equal(w, place_name(w->t.m, p), "whole", whole, "parts", piecewise);
		state_free(whole);
		state_free(piecewise);
	}
}

static void kill__equals_killing_what_is_beneath(void **state)
{
	(void)state;
	/* killing a network doesn't kill its members */
	for_random_states((PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR) & ~PLAY_APART, check_parts);
}

static void check_side_by_side(struct random_state *w)
{
	struct state *other = state_new(w->e), *copy = state_clone(w->s);
	struct engine *own_engine = engine_new(w->t.m);
	struct state *alone = state_new(own_engine);
	struct rng rng = w->t.rng;
	struct strbuf sb = {0};
	struct arena arena = {0};
	step_list steps;

	sb_add_random_actions(&sb, &w->t.plan, &rng, MAX_TRIAL_STEPS);
	steps = given_steps(w->t.m, sb_text(&sb), &arena);
	for (size_t i = 0; i < steps.len; i++) {
		state_step(other, &steps.at[i], NULL);
		state_step(alone, &steps.at[i], NULL);
		states_must_equal(w, sb_text(&sb), "beside", other, "alone", alone);
	}
	states_must_equal(w, sb_text(&sb), "left alone", w->s, "its copy", copy);
	vec_free(&steps);
	arena_release(&arena);
	sb_release(&sb);
	state_free(alone);
	engine_free(own_engine);
	state_free(copy);
	state_free(other);
}

static void states__of_one_engine_do_not_disturb_each_other(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_side_by_side);
}

/*
 * Shards that weren't visited must have the same outcome, except for the time that they wait for
 * dependencies.
 */
static void check_touched(struct random_state *w)
{
	struct state *s = state_new(w->e);

	for (size_t i = 0; i < w->t.steps.len; i++) {
		struct state *before = state_clone(s);
		bool *is_touched = xcalloc(w->t.m->nshards + 1, sizeof(*is_touched));
		const uint32_t *touched;
		size_t n;

		state_step(s, &w->t.steps.at[i], NULL);
		touched = state_touched(s, &n);
		for (size_t k = 0; k < n; k++) {
			assert_false(is_touched[touched[k]]);
			is_touched[touched[k]] = true;
		}
		for (uint32_t shard = 0; shard < w->t.m->nshards; shard++)
			if (!is_touched[shard]) {
				struct outcome was = *state_outcome(before, shard), is = *state_outcome(s, shard);

				was.rto = is.rto;
				outcomes_must_equal(&w->t, "a step that did not touch it", shard, "before", was, "after", is);
			}
		free(is_touched);
		state_free(before);
	}
	state_free(s);
}

static void shards_that_a_step_did_not_touch__are_as_they_were(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_touched);
}

/* A network that fails before a cut must give the sides the same numbers as an undo does. */
static void undo__of_a_partition_leaves_later_steps_as_they_are(void **state)
{
	struct model *m = given_model(
		"faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n"
		"shared: {net: {effect: apart, members: [a]}}\nservices:\n"
		"  db: {system: raft, replicas: [a1, a1, c1]}\n"
		"  api: {system: stateless, replicas: [a2, b2], needs: [db]}\n"
		"  web: {system: stateless, replicas: [a1, a2, b1], needs: {db: {mode: down, in: zone}}}\n");
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release)
	step_list steps = given_steps(m, "kill net then isolate b then isolate c1 then kill b2 a2",
	                              &arena);

	(void)state;
	state_step(s, &steps.at[0], NULL);
	state_step(s, &steps.at[1], NULL);
	struct state *direct = state_clone(s);

	state_step(s, &steps.at[2], NULL);
	state_undo(s);
	state_step(s, &steps.at[3], NULL);
	state_step(direct, &steps.at[3], NULL);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		assert_true(outcomes_equal(state_outcome(s, shard), state_outcome(direct, shard), true));
	state_free(direct);
	state_free(s);
	engine_free(e);
	model_free(m);
}

int main(void)
{
	keep_memory();

	const struct CMUnitTest tests[] = {
		cmocka_unit_test(heal__gives_back_what_a_kill_took_of_liveness),
		cmocka_unit_test(join__gives_back_what_a_cut_took_of_hearing_and_liveness),
		cmocka_unit_test(undo__gives_back_each_earlier_outcome_and_redo_each_later_one),
		cmocka_unit_test(undo__of_a_partition_leaves_later_steps_as_they_are),
		cmocka_unit_test(order_of_services_and_shards__does_not_matter),
		cmocka_unit_test(kill__equals_killing_what_is_beneath),
		cmocka_unit_test(states__of_one_engine_do_not_disturb_each_other),
		cmocka_unit_test(shards_that_a_step_did_not_touch__are_as_they_were),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
