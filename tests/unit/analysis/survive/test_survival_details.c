/* Compares each field of a struct survival with taking every required failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

/* A struct survival of one shard, whose counterexamples only say whether there is one. */
struct tally {
	const struct stack *t;
	uint32_t shard;
	struct outcome start;
	struct survival sum;
};

static bool is_ended_by_hand(const struct outcome *o, duration within)
{
	return within && outcome_is_back_by_hand(o) && !is_longer_than(o->rto, within);
}

static void add_target(struct tally *x, enum target g, const struct outcome *o)
{
	const struct survive_requirement *requirement = x->t->requirement;
	const duration may_lose = survive_accepts_loss(x->t->f.model, x->t->service, requirement);
	const bool misses = misses_target(o, g, may_lose);

	if (g == TARGET_DATA ? !misses : is_ended_by_hand(o, requirement->by_hand_within))
		return;
	x->sum.holds[g] &= !misses;
	x->sum.unserved[g] |= outcome_unserved_clients(g, o);
	x->sum.partial_by[g].found |= !misses && outcome_loses_clients(g, &x->start, o);
}

static void add_outcome(const struct state *s, void *context)
{
	struct tally *x = context;
	const struct outcome *o = state_outcome(s, x->shard);

	for (enum target g = 0; g < TARGETS; g++)
		if (x->t->requirement->targets[g])
			add_target(x, g, o);
	x->sum.rpo = duration_max(x->sum.rpo, o->loss.rpo_if_moved);
	x->sum.rto = duration_max(x->sum.rto, o->rto);
	if (o->writes != AVAILABLE_NO)
		x->sum.pause = duration_max(x->sum.pause, o->rto);
	if (outcome_is_back_by_hand(o)) {
		x->sum.ways |= (uint8_t)(1u << o->way);
		x->sum.by_hand = duration_max(x->sum.by_hand, o->rto);
	}
}

static struct outcome outcome_of(const struct tally *x, const struct counterexample *w)
{
	CLEANUP(vec_release) place_list failed = {0};
	CLEANUP(vec_release) VEC(uint32_t) steps = {0};

	stack_expect(x->t, w->found, "a counterexample is missing");
	for (uint8_t step = 0; step < x->t->requirement->nsteps; step++) {
		counterexample_add_places(x->t->a, x->shard, w, step, &failed);
		while (steps.len < failed.len)
			vec_push(&steps, step);
	}
	const struct need_failure by = {
		.failed = failed.at, .failed_in_step = steps.at, .nfailed = (uint32_t)failed.len};
	const struct outcome o = stack_outcome_after(x->t, x->shard, &by);
	const struct outcome *cached = evaluate_outcome(
		x->t->f.engine, counterexample_transition(x->t->a, x->shard, w));

	stack_expect(x->t, cached->writes == o.writes && cached->reads == o.reads,
	             "the transition of a counterexample has another outcome");
	return o;
}

static void compare_target(const struct tally *x, const struct survival *s, enum target g)
{
	const struct stack *t = x->t;

	stack_expect(t, s->holds[g] == x->sum.holds[g], "%s: holds", target_names[g]);
	stack_expect(t, s->broken_by[g].found != s->holds[g], "%s: broken_by", target_names[g]);
	stack_expect(t, s->unserved[g] == x->sum.unserved[g], "%s: unserved", target_names[g]);
	stack_expect(t, s->partial_by[g].found == x->sum.partial_by[g].found, "%s: partial_by",
	             target_names[g]);
	if (!s->holds[g]) {
		const struct outcome o = outcome_of(x, &s->broken_by[g]);

		stack_expect(t, misses_target(&o, g, 0), "%s: broken_by breaks nothing", target_names[g]);
	}
	if (s->partial_by[g].found) {
		const struct outcome o = outcome_of(x, &s->partial_by[g]);

		stack_expect(t, !misses_target(&o, g, 0) && outcome_loses_clients(g, &x->start, &o),
		             "%s: partial_by takes no clients, or all", target_names[g]);
	}
}

static void compare_times(const struct tally *x, const struct survival *s)
{
	const struct stack *t = x->t;

	stack_expect(t, s->rpo == x->sum.rpo && s->rto == x->sum.rto, "rpo or rto");
	stack_expect(t, s->pause == x->sum.pause, "pause");
	stack_expect(t, s->ways == x->sum.ways && s->by_hand == x->sum.by_hand, "ways or by_hand");
	stack_expect(t, !s->rpo || outcome_of(x, &s->rpo_by).loss.rpo_if_moved == s->rpo, "rpo_by");
	stack_expect(t, !s->rto || outcome_of(x, &s->rto_by).rto == s->rto, "rto_by");
	stack_expect(t, !s->pause || outcome_of(x, &s->pause_by).rto == s->pause, "pause_by");
	stack_expect(t, !s->ways || outcome_of(x, &s->by_hand_after).rto == s->by_hand,
	             "by_hand_after");
}

static void compare_survival(struct stack *t)
{
	if (t->sv->vital_shards || analysis_needs_simulation(t->a, t->service, t->requirement))
		return;
	STACK_SHARDS_EACH(shard, t)
	{
		struct tally x = {t, shard, *state_outcome(t->state, shard), {.holds = {true, true, true}}};
		struct survival s;

		if (stack_requires(t, shard))
			each_failure_try(t->state, t->requirement, add_outcome, &x);
		analysis_survive(t->a, analysis_class_of(t->a, shard), t->requirement, &s);
		stack_expect(t, !s.undecided, "a search of few sets gave up");
		for (enum target g = 0; g < TARGETS; g++)
			compare_target(&x, &s, g);
		compare_times(&x, &s);
	}
}

static void each_field_of_a_survival__is_what_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(15000, STACK_DAMAGE, compare_survival);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_field_of_a_survival__is_what_the_failures_show),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
