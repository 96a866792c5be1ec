/*
 * Compares the answers of `can` with taking the step and every further failure, for random
 * placements of the built-in systems with limits for pauses and losses, and with doubts.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/can/maintenance.h"
#include "analysis/can/network_steps.h"
#include "lib/built.h"
#include "lib/estates.h"
#include "lib/given.h"
#include "reference/each_failure.h"

#define SEED 20270302u
#define SECOND ((duration)1000 * 1000)

/* ---- the harm of a step, the slow way ---- */

/* STEP_UNCLEAR: a shard had lost writes or clients already, or loses them without the step, too. */
enum step_judgment { STEP_HARMLESS, STEP_UNCLEAR, STEP_HARMFUL };

struct taken_step {
	const struct model *m;
	struct state *before, *after; /* `before` has settled */
	struct state *idle;           /* after a step without actions instead */
	duration pause;               /* as in the question */
};

static struct taken_step take_step(const struct state *start, const struct step *step, duration pause)
{
	struct taken_step t = {engine_model(state_engine(start)), state_clone(start), .pause = pause};

	state_step(t.before, &(struct step){NULL, 0}, NULL);
	t.after = state_clone(t.before);
	state_step(t.after, step, NULL);
	t.idle = state_clone(t.before);
	state_step(t.idle, &(struct step){NULL, 0}, NULL);
	return t;
}

static void taken_step_release(struct taken_step *t)
{
	state_free(t->before);
	state_free(t->after);
	state_free(t->idle);
}

static const struct service *owner_of(const struct model *m, uint32_t shard)
{
	return &m->services[service_owner(m, model_service_of(m, shard))];
}

static bool is_shown(const struct model *m, uint32_t shard)
{
	return !service_is_part(&m->services[model_service_of(m, shard)]);
}

static duration longest_pause(const struct taken_step *t, uint32_t shard)
{
	const struct service *sv = &t->m->services[model_service_of(t->m, shard)];

	if (t->pause != DURATION_NONE)
		return t->pause;
	return sv->rto.set ? sv->rto.limit : MAX(10 * SECOND - 1, sv->sem.switchover);
}

static bool takes_replica(const struct taken_step *t, uint32_t shard)
{
	ARRAY_EACH(d, shard_places(t->m, shard), shard_size(t->m, shard))
		if (!state_gone(t->before, *d) && state_gone(t->after, *d))
			return true;
	return state_outcome(t->after, shard)->live < state_outcome(t->before, shard)->live;
}

static bool accepts_loss(const struct outcome *o, duration may_lose)
{
	return may_lose == DURATION_NONE || (may_lose && !o->split && !is_longer_than(o->loss.rpo, may_lose));
}

static bool serves_less(const struct outcome *a, const struct outcome *b)
{
	return a->writes > b->writes || a->reads > b->reads;
}

/* In a partition, no `may_lose` allows a split brain. */
static enum step_judgment judge_shard(const struct taken_step *t, uint32_t shard)
{
	const struct outcome was = *state_outcome(t->before, shard), is = *state_outcome(t->after, shard);
	const struct service *owner = owner_of(t->m, shard);
	const bool ran = was.writes <= AVAILABLE_PARTIAL && was.reads <= AVAILABLE_PARTIAL && !was.split;
	const bool loses = is.loss.verdict > was.loss.verdict || (is.split && !was.split);
	const bool was_whole = was.loss.verdict == DATA_SAFE && !was.split;

	if (loses && ((is.split && state_partitioned(t->after)) || !accepts_loss(&is, owner->may_lose)))
		return was_whole ? STEP_HARMFUL : STEP_UNCLEAR;
	if (owner->may_stop)
		return was_whole ? STEP_HARMLESS : STEP_UNCLEAR;
	if (state_partitioned(t->after) && shard_becomes_cut_off(t->before, t->after, shard))
		return STEP_HARMFUL;
	if (!ran && takes_replica(t, shard))
		return STEP_HARMFUL;
	if (serves_less(&is, &was))
		return serves_less(&is, state_outcome(t->idle, shard)) ? STEP_HARMFUL : STEP_UNCLEAR;
	if (ran && is.rto != was.rto && is_longer_than(is.rto, longest_pause(t, shard)))
		return STEP_HARMFUL;
	return was_whole && was.writes == AVAILABLE_YES && was.reads == AVAILABLE_YES ? STEP_HARMLESS :
	                                                                                STEP_UNCLEAR;
}

static enum step_judgment judge_step(const struct state *start, const struct step *step, duration pause)
{
	CLEANUP(taken_step_release) struct taken_step t = take_step(start, step, pause);
	enum step_judgment worst = STEP_HARMLESS;

	for (uint32_t shard = 0; shard < t.m->nshards; shard++) {
		const enum step_judgment own = is_shown(t.m, shard) ? judge_shard(&t, shard) : STEP_HARMLESS;

		worst = MAX(worst, own);
	}
	return worst;
}

/* ---- questions ---- */

struct asked_estate {
	uint64_t seed;
	struct rng rng;
	struct estate estate;
	struct loaded_estate l;
	struct strbuf actions; /* the last step is the question */
	struct arena arena;
	step_list steps;
	struct state *start;
	struct maintenance_question q;
	struct maintenance_result a;
};

static void begin_case(struct asked_estate *c, uint64_t seed)
{
	*c = (struct asked_estate){.seed = seed, .rng = rng_seeded(seed), .q.pause = DURATION_NONE};
}

static const char *random_place(struct rng *r)
{
	return rng_percent(r, 65) ? estate_random_node(r) : estate_random_zone(r);
}

static void add_earlier_failure(struct asked_estate *c)
{
	static const char *const verbs[] = {"kill", "kill", "drain", "isolate", "stop s0"};
	const char *verb = verbs[rng_below(&c->rng, COUNT_OF(verbs))];

	sb_addf(&c->actions, "%s %s then ", verb, random_place(&c->rng));
}

static void add_question(struct asked_estate *c)
{
	if (strstr(c->estate.shared, "switch") && rng_percent(&c->rng, 25)) {
		sb_add(&c->actions, "kill switch");
		return;
	}
	sb_add(&c->actions, rng_percent(&c->rng, 65) ? "drain " : "kill ");
	sb_add(&c->actions, random_place(&c->rng));
	if (rng_percent(&c->rng, 20))
		sb_addf(&c->actions, " %s", random_place(&c->rng));
}

/* Returns the state before the last of these steps, which the caller frees. */
static struct state *state_before_last(const struct loaded_estate *l, const step_list *steps)
{
	struct state *s = state_new(l->engine);

	for (size_t i = 0; i + 1 < steps->len; i++)
		state_step(s, &steps->at[i], NULL);
	return s;
}

static void ask(struct asked_estate *c)
{
	c->steps = given_steps(c->l.m, sb_text(&c->actions), &c->arena);
	c->q.start = c->start = state_before_last(&c->l, &c->steps);
	c->q.step = &c->steps.at[c->steps.len - 1];
	maintenance_check(&c->q, &c->a);
}

static void end_case(struct asked_estate *c)
{
	maintenance_release(&c->a);
	state_free(c->start);
	vec_free(&c->steps);
	arena_release(&c->arena);
	sb_release(&c->actions);
	loaded_estate_release(&c->l);
}

static _Noreturn void fail_answer(const struct asked_estate *c, const char *what)
{
	estate_fail(&c->l, c->seed, "can %s, headroom %u, pause %lld us: %s", sb_text(&c->actions),
	            c->q.headroom, (long long)c->q.pause, what);
}

/* Judges the last of some actions in an estate. */
static enum step_judgment judge_actions(const struct loaded_estate *l, const char *actions)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = given_steps(l->m, actions, &arena);
	struct state *start = state_before_last(l, &steps);
	const enum step_judgment judgment = judge_step(start, &steps.at[steps.len - 1], DURATION_NONE);

	state_free(start);
	return judgment;
}

/* ---- yes or no ---- */

static void compare_harmed_shards(const struct asked_estate *c)
{
	CLEANUP(taken_step_release) struct taken_step t = take_step(c->start, c->q.step, c->q.pause);

	for (uint32_t shard = 0; shard < t.m->nshards; shard++) {
		const enum step_judgment judgment = is_shown(t.m, shard) ? judge_shard(&t, shard) : STEP_HARMLESS;
		bool is_listed = false;

		VEC_EACH(h, &c->a.harmed)
			is_listed |= h->shard == shard;
		if (judgment == STEP_HARMFUL && c->a.allowed)
			fail_answer(c, "the answer is yes, but the step does harm");
		if (judgment == STEP_HARMLESS && is_listed)
			fail_answer(c, "it names a shard that the step doesn't harm");
	}
	if (c->a.allowed != !c->a.harmed.len)
		fail_answer(c, "the answer doesn't follow from the harm");
}

static enum step_judgment judge_places(const struct asked_estate *c, const place_id *places, size_t n)
{
	struct action actions[2];

	for (size_t i = 0; i < n; i++)
		actions[i] = action_on(c->q.step->actions->verb, places[i], NO_PLACE);
	return judge_step(c->start, &(struct step){actions, (uint32_t)n}, c->q.pause);
}

static bool overlaps_step(const struct asked_estate *c, domain_id d)
{
	ARRAY_EACH(a, c->q.step->actions, c->q.step->nactions)
		if (domain_contains(c->l.m, a->place, d) || domain_contains(c->l.m, d, a->place))
			return true;
	return false;
}

/* The neighbors of the first domain are tried first, so none of them may be missing. */
static void compare_alternatives(const struct asked_estate *c)
{
	const struct model *m = c->l.m;
	const place_id first = c->q.step->actions->place;

	if (c->a.part.len && judge_places(c, c->a.part.at, c->a.part.len) == STEP_HARMFUL)
		fail_answer(c, "the part of the step that it offers does harm");
	for (domain_id d = 1; d < m->ndomains && first < m->ndomains; d++) {
		const bool is_free = !overlaps_step(c, d) && !state_gone(c->start, d);
		const bool is_neighbor = m->domains[d].parent == m->domains[first].parent &&
		                         !place_is_hidden(m, d);
		bool is_offered = false;

		VEC_EACH(choice, &c->a.instead)
			is_offered |= choice->place == d;
		if (is_offered && (!is_free || judge_places(c, &d, 1) == STEP_HARMFUL))
			fail_answer(c, "it offers a domain that can't be taken down instead");
		if (!is_offered && is_neighbor && is_free && judge_places(c, &d, 1) == STEP_HARMLESS)
			fail_answer(c, "it doesn't offer a neighbor that can be taken down instead");
	}
}

/* Sets the accepted pause to one that the step causes, or just below it. */
static void tighten_pause(struct asked_estate *c)
{
	CLEANUP(vec_release) step_list steps = given_steps(c->l.m, sb_text(&c->actions), &c->arena);
	struct state *start = state_before_last(&c->l, &steps);
	CLEANUP(taken_step_release) struct taken_step t = take_step(start, &steps.at[steps.len - 1], 0);
	const duration pause = state_outcome(t.after, rng_below(&c->rng, t.m->nshards))->rto;

	c->q.pause = pause > 0 ? pause - rng_below(&c->rng, 2) : 0;
	state_free(start);
}

static void the_answer__is_yes_if_and_only_if_the_step_does_no_harm(void **state)
{
	const uint32_t cases = random_cases(8000);
	uint32_t allowed = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		struct asked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_load_random(&c.estate, &c.rng, &c.l);
		if (rng_percent(&c.rng, 35))
			add_earlier_failure(&c);
		add_question(&c);
		if (rng_percent(&c.rng, 25))
			tighten_pause(&c);
		ask(&c);
		compare_harmed_shards(&c);
		if (!c.a.allowed)
			compare_alternatives(&c);
		allowed += c.a.allowed;
		end_case(&c);
	}
	assert_true(cases_are_overridden() || (allowed > cases / 5 && allowed < cases - cases / 5));
}

/* ---- headroom ---- */

#define MAX_SHARDS 64u /* with those of implied services */

/* What further failures do, as bits by shard. */
struct further_harm {
	const struct model *m;
	uint64_t misses[TARGETS]; /* in any of them */
	VEC(uint64_t) each;       /* for each failure and shard and target, the clients without service */
};

static uint64_t clients_without(const struct outcome *o, enum target t, duration may_lose)
{
	if (misses_target(o, t, may_lose))
		return UINT64_MAX;
	if (t == TARGET_DATA || (t == TARGET_WRITES ? o->writes : o->reads) == AVAILABLE_YES)
		return 0;
	return (t == TARGET_WRITES ? o->unserved_writes : o->unserved_reads) | 1ull << 63;
}

static void record_further_harm(const struct state *s, void *context)
{
	struct further_harm *harm = context;

	for (uint32_t shard = 0; shard < harm->m->nshards; shard++) {
		const struct service *owner = owner_of(harm->m, shard);

		for (enum target t = 0; t < TARGETS && is_shown(harm->m, shard) && !owner->may_stop; t++) {
			const uint64_t clients = clients_without(state_outcome(s, shard), t, owner->may_lose);

			harm->misses[t] |= (uint64_t)(clients == UINT64_MAX) << shard;
			vec_push(&harm->each, clients);
		}
	}
}

/* Returns whether a service survives any such failures before, and no longer does. */
static bool has_lost_tolerance(const struct further_harm *was, const struct further_harm *is)
{
	uint64_t missed_before = 0, missed_now = 0;

	for (enum target t = 0; t < TARGETS; t++) {
		missed_before |= was->misses[t];
		missed_now |= is->misses[t];
	}
	return missed_now && !missed_before;
}

static bool has_worse_failure(const struct further_harm *was, const struct further_harm *is)
{
	for (size_t i = 0; i < is->each.len; i++)
		if (is->each.at[i] & ~was->each.at[i])
			return true;
	return false;
}

/*
 * A yes may not cost any tolerance. A no needs some failures that do more harm than before, unless
 * it is about a dependency: that also counts if the same failures stop the service anyway.
 */
static void compare_headroom(const struct asked_estate *c)
{
	CLEANUP(taken_step_release) struct taken_step t = take_step(c->start, c->q.step, c->q.pause);
	const uint8_t level = t.m->domains[c->q.step->actions->place].level;
	bool is_worse = false;

	assert_true(t.m->nshards <= MAX_SHARDS);
	for (uint32_t failures = 1; failures <= c->q.headroom; failures++) {
		struct further_harm was = {t.m}, is = {t.m};

		each_failure_try_level(t.before, level, failures, record_further_harm, &was);
		each_failure_try_level(t.after, level, failures, record_further_harm, &is);
		if (c->a.allowed && has_lost_tolerance(&was, &is))
			fail_answer(c, "the answer is yes, but further failures do harm that they didn't before");
		is_worse |= has_worse_failure(&was, &is);
		free_all(was.each.at, is.each.at);
	}
	VEC_EACH(h, &c->a.harmed)
		if (h->harm == HARM_HEADROOM && !is_worse && !t.m->services[model_service_of(t.m, h->shard)].nneeds)
			fail_answer(c, "it lacks headroom, but no further failures do more harm than before");
}

/* Such a replica only fails with the last machine of its zone, which `can` doesn't count down. */
static bool has_replica_on_zone(const struct model *m)
{
	ARRAY_EACH(d, m->replicas, m->nreplicas)
		if (m->domains[*d].level == ESTATE_ZONE)
			return true;
	return false;
}

static void with_headroom__the_answer_is_what_further_failures_show(void **state)
{
	const uint32_t cases = random_cases(5000);
	uint32_t refused = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		struct asked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_load_random(&c.estate, &c.rng, &c.l);
		sb_addf(&c.actions, "drain %s", random_place(&c.rng));
		c.q.headroom = rng_percent(&c.rng, 75) ? 1 : 2;
		c.q.pause = 3600 * SECOND;
		c.q.only_verdict = true;
		ask(&c);
		if (!has_replica_on_zone(c.l.m))
			compare_headroom(&c);
		refused += c.a.harmed.len && c.a.harmed.at[0].harm == HARM_HEADROOM;
		end_case(&c);
	}
	assert_true(cases_are_overridden() || refused > cases / 10);
}

/* ---- doubts ---- */

/* `worse` is for the step if the doubt comes true. Returns whether the doubt decides. */
static bool compare_with_doubt(const struct asked_estate *c, enum step_judgment worse)
{
	if (c->a.allowed && worse == STEP_HARMFUL)
		fail_answer(c, "the answer is yes, but the step does harm if the doubt comes true");
	if (c->a.unknowns.len && worse == STEP_HARMLESS)
		fail_answer(c, "it can't tell, but the step is harmless either way");
	return c->a.unknowns.len > 0;
}

static void a_doubt_about_a_setting__blocks_what_that_setting_forbids(void **state)
{
	const uint32_t cases = random_cases(3000);
	uint32_t blocked = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		CLEANUP(loaded_estate_release) struct loaded_estate worse = {0};
		struct asked_estate c;
		struct estate other;

		begin_case(&c, first_seed(SEED) + i);
		estate_make(&c.estate, &c.rng);
		estate_doubt_setting(&c.estate, &c.rng, &other);
		if (!estate_load_with_doubt(&c.estate, &other, &c.l, &worse))
			continue;
		add_question(&c);
		ask(&c);
		blocked += compare_with_doubt(&c, judge_actions(&worse, sb_text(&c.actions)));
		end_case(&c);
	}
	assert_true(cases_are_overridden() || blocked > cases / 100);
}

static void a_machine_that_may_be_down__blocks_what_its_failure_forbids(void **state)
{
	const uint32_t cases = random_cases(3000);
	uint32_t blocked = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		CLEANUP(sb_release) struct strbuf worse = {0};
		struct asked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_make(&c.estate, &c.rng);
		snprintf(c.estate.doubt, ESTATE_TEXT, "reading: state, machines: [x1]");
		if (!estate_load(&c.estate, &c.l))
			continue;
		add_question(&c);
		ask(&c);
		/* if the step takes the machine itself, it is worse if that was up */
		sb_addf(&worse, "%s%s", state_gone(c.a.after, place_of(c.l.m, "x1")) ? "" : "kill x1 then ",
		        sb_text(&c.actions));
		blocked += compare_with_doubt(&c, judge_actions(&c.l, sb_text(&worse)));
		end_case(&c);
	}
	assert_true(cases_are_overridden() || blocked > cases / 50);
}

static void a_machine_of_unknown_location__goes_down_with_any_zone_of_its_region(void **state)
{
	const uint32_t cases = random_cases(2000);
	uint32_t blocked = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		CLEANUP(sb_release) struct strbuf worse = {0};
		struct asked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_make(&c.estate, &c.rng);
		c.estate.zone_of_x1 = "unknown";
		if (!estate_load(&c.estate, &c.l))
			continue;
		const char *place = random_place(&c.rng);

		sb_addf(&c.actions, "%s %s", rng_percent(&c.rng, 50) ? "drain" : "kill", place);
		sb_addf(&worse, "%s%s", sb_text(&c.actions), !place[1] && *place != 'd' ? " x1" : "");
		ask(&c);
		blocked += compare_with_doubt(&c, judge_actions(&c.l, sb_text(&worse)));
		end_case(&c);
	}
	assert_true(cases_are_overridden() || blocked > cases / 200);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_answer__is_yes_if_and_only_if_the_step_does_no_harm),
		cmocka_unit_test(with_headroom__the_answer_is_what_further_failures_show),
		cmocka_unit_test(a_doubt_about_a_setting__blocks_what_that_setting_forbids),
		cmocka_unit_test(a_machine_that_may_be_down__blocks_what_its_failure_forbids),
		cmocka_unit_test(a_machine_of_unknown_location__goes_down_with_any_zone_of_its_region),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
