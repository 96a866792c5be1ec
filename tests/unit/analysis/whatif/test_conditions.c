/* Compares the orders that conditions name with typing each order out, for all built-in systems. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "analysis/whatif/conditions.h"
#include "lib/behaviors.h"
#include "lib/given.h"
#include "lib/randoms.h"

/* The step in the middle applies the verb to the members, each of which is a letter. */
static const struct story {
	const char *before, *verb, *members, *after;
} stories[] = {
	{"kill a b c", "heal", "abc", ""},
	{"kill a b", "heal", "ab", ""},
	{"kill b c", "heal", "bc", " then kill a"},
	{"kill b c then kill a", "heal", "abc", ""},
	{"kill c then kill a b", "heal", "abc", ""},
	{"kill b then kill a", "heal", "ab", " then drain c"},
	{"kill a then kill b then kill c", "heal", "abc", ""},
	{"kill a then kill b then kill c", "heal", "bc", " then accept s"},
	{"drain a then drain b then drain c", "heal", "abc", ""},
	{"drain c then drain b then drain a", "heal", "ab", ""},
	{"kill a b c then replace b", "heal", "ac", ""},
	{"kill a b then isolate c", "heal", "ab", " then join c"},
	{"heal", "drain", "ab", " then heal"},
	{"heal", "drain", "abc", " then heal b c"},
	{"heal", "drain", "abc", " then heal b then accept s"},
	{"kill c", "drain", "ab", " then heal b c"},
	{"heal", "drain", "ab", " then replace a and heal b"},
};

struct told {
	const struct story *story;
	struct engine *engine;
};

static struct state *state_after_text(struct engine *e, const char *text)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = given_steps(engine_model(e), text, &arena);
	struct state *s = state_new(e);

	VEC_EACH(step, &steps)
		state_step(s, step, NULL);
	return s;
}

static unsigned set_of_members(const struct story *story)
{
	unsigned set = 0;

	for (const char *c = story->members; *c; c++)
		set |= 1u << (*c - 'a');
	return set;
}

static void add_step_of_set(struct strbuf *sb, const char *verb, unsigned set)
{
	if (set)
		sb_addf(sb, " then %s%s%s%s", verb, set & 1 ? " a" : "", set & 2 ? " b" : "",
		        set & 4 ? " c" : "");
}

static struct state *state_with_first(struct told t, unsigned first)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, t.story->before);
	add_step_of_set(&text, t.story->verb, set_of_members(t.story) & first);
	add_step_of_set(&text, t.story->verb, set_of_members(t.story) & ~first);
	sb_add(&text, t.story->after);
	return state_after_text(t.engine, sb_text(&text));
}

static struct data_amount loss_with_first(struct told t, unsigned first)
{
	struct state *s = state_with_first(t, first);
	const struct data_amount loss = missing_data_amount(missing_data_of(state_outcome(s, 0)),
	                                                    PERMANENT_LOSS_FLAGS);

	state_free(s);
	return loss;
}

static bool loses_more_with_first(struct told t, unsigned first)
{
	return data_amount_compare(loss_with_first(t, first), loss_with_first(t, 0)) < 0;
}

/* Returns the set of those candidates that lose more if they come last. */
static unsigned find_urgent(struct told t, unsigned candidates)
{
	unsigned urgent = 0;

	for (unsigned one = 1; one <= candidates; one <<= 1)
		if ((candidates & one) && loses_more_with_first(t, ~one))
			urgent |= one;
	return urgent;
}

static unsigned set_of_places(const struct model *m, const place_list *places)
{
	unsigned set = 0;

	for (uint32_t i = 0; i < shard_size(m, 0); i++)
		VEC_EACH(p, places)
			set |= (unsigned)(*p == shard_places(m, 0)[i]) << i;
	return set;
}

/* Returns the members that the condition of a step puts first, or last: all if they must go together, and none without one. */
static unsigned find_named(struct told t, size_t step, bool as_last)
{
	struct state *s = state_with_first(t, 0);
	CLEANUP(data_conditions_release) struct data_conditions found = data_conditions_find(s);
	unsigned named = 0;

	assert_false(found.is_cut_short);
	VEC_EACH(c, &found.all)
		if (c->shard == 0 && c->step == step && c->kind <= CONDITION_DRAIN_TOGETHER &&
		    (c->kind == CONDITION_DRAIN_LAST) == as_last)
			named = set_of_places(engine_model(t.engine), &c->places);
	state_free(s);
	return named;
}

/* Returns whether members that start first lose more if they have also stopped first. */
static bool must_stop_last(struct told t, unsigned members)
{
	CLEANUP(sb_release) struct strbuf after = {0};
	struct story story = *t.story;

	add_step_of_set(&after, "heal", members);
	sb_add(&after, story.after);
	story.after = sb_text(&after);
	t.story = &story;
	return loses_more_with_first(t, members) && !loses_more_with_first(t, ~members);
}

/* Returns the last leader as a set, if the rule for a full stop replaces the orders. Otherwise 0. */
static unsigned find_leader_of_full_stop(struct told t)
{
	struct state *s = state_with_first(t, 0);
	CLEANUP(data_conditions_release) struct data_conditions found = data_conditions_find(s);
	unsigned leader = 0;

	VEC_EACH(c, &found.all)
		if (c->shard == 0 && c->kind == CONDITION_LEADER_FIRST)
			leader = set_of_places(engine_model(t.engine), &c->places);
	state_free(s);
	return leader;
}

static bool names_right_order(struct told t, unsigned *norders)
{
	struct state *before = state_after_text(t.engine, t.story->before);
	const uint16_t leader = state_outcome(before, 0)->leader;
	const unsigned named = find_named(t, state_position(before) + 1, false);
	const unsigned last = find_named(t, state_position(before) + 1, true);
	unsigned candidates = set_of_members(t.story);

	const unsigned last_leader = find_leader_of_full_stop(t);

	state_free(before);
	if (last_leader) /* the rule is the only advice, and following it loses no more */
		return !named && !last &&
		       (!strcmp(t.story->verb, "drain") || !loses_more_with_first(t, last_leader));
	if (last && !must_stop_last(t, last))
		return false;
	if (!strcmp(t.story->verb, "drain"))
		candidates &= shard_semantics(engine_model(t.engine), 0)->has_leader && leader != NO_PEER ?
		                  1u << leader :
		                  0;
	const unsigned urgent = find_urgent(t, candidates);

	*norders += urgent != 0;
	return named == (loses_more_with_first(t, urgent) ? set_of_members(t.story) : urgent);
}

static bool has_three_own_members(const struct model *m)
{
	return !m->services[0].regional && !memchr(shard_roles(m, 0), ROLE_BACKUP, 3);
}

static void named_orders__are_those_of_separate_steps(void **state)
{
	CLEANUP(behaviors_release) behavior_list behaviors = behaviors_with_replicas(3);
	unsigned norders = 0, nwrong = 0;

	(void)state;
	for (size_t i = 0; i < behaviors.len; i++) {
		if (!is_sampled(i) || !has_three_own_members(behaviors.at[i].model))
			continue;
		struct engine *e = engine_new(behaviors.at[i].model);

		ARRAY_EACH(story, stories, COUNT_OF(stories)) {
			if (names_right_order((struct told){story, e}, &norders))
				continue;
			fprintf(stderr, "%s | %s then %s %s%s\n", behaviors.at[i].service, story->before,
			        story->verb, story->members, story->after);
			nwrong++;
		}
		engine_free(e);
	}
	assert_true(norders > 0);
	assert_int_equal(nwrong, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(named_orders__are_those_of_separate_steps)};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
