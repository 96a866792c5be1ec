/*
 * Tests requirements with a repair, such as 'node then repair then node', against every combination
 * of failures, each applied to a state.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "analysis/survive/needs.h"
#include "base/mem.h"
#include "engine/state.h"
#include "lib/given.h"
#include "lib/randoms.h"

static void kill(struct state *s, place_id p)
{
	struct action action = action_on(VERB_KILL, p, NO_PLACE);

	state_step(s, &(struct step){&action, 1}, NULL);
}

static void repair(struct state *s)
{
	struct action action = action_on(VERB_REPAIR, NO_PLACE, NO_PLACE);

	state_step(s, &(struct step){&action, 1}, NULL);
}

/* Marks the targets of the service that its shards have lost since `start`. */
static void add_broken(const struct state *start, const struct state *now, const struct service *sv,
                       bool broken[TARGETS])
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (enum target t = 0; t < TARGETS; t++)
			broken[t] |= target_holds(t, state_outcome(start, shard)) &&
			             !target_holds(t, state_outcome(now, shard));
}

static void try_all(const struct model *m, struct engine *e, const struct service *sv,
                    uint8_t level, bool broken[TARGETS])
{
	struct state *start = state_new(e), *s = state_new(e);

	for (domain_id first = 1; first < m->ndomains; first++) {
		if (m->domains[first].level != level)
			continue;
		kill(s, first);
		repair(s);
		for (domain_id next = 1; next < m->ndomains; next++) {
			if (m->domains[next].level != level)
				continue;
			kill(s, next);
			add_broken(start, s, sv, broken);
			state_undo(s);
		}
		state_undo(s);
		state_undo(s);
	}
	state_free(s);
	state_free(start);
}

static void same_as_every_combination(void **state)
{
	uint32_t cases = random_cases(1500), found = 0, kept = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		CLEANUP(sb_release) struct strbuf text = {0};
		struct plan plan;

		plan_make_of(&plan, &r, PLAY_REPAIR | (rng_percent(&r, 30) ? PLAY_PASS : 0));
		sb_add_plan(&text, &plan, IN_ORDER);
		struct model *m = model_or_null(sb_text(&text));
		if (!m)
			continue;
		struct engine *e = engine_new(m);
		struct analysis *a = analysis_new(e);
		uint8_t level = (uint8_t)(1 + rng_below(&r, m->nlevels));
		struct survive_term term = {1, level};
		struct survive_step steps[] = {{&term, 1}, {NULL, 0}, {&term, 1}};
		struct survive_requirement requirement = {
			.targets = {true, true, true}, .steps = steps, .nsteps = 3, .repairs = true};

		for (uint32_t i = 0; i < m->nservices; i++) {
			bool broken[TARGETS] = {false};

			try_all(m, e, &m->services[i], level, broken);
			for (enum target t = 0; t < TARGETS; t++) {
				CLEANUP(arena_release) struct arena arena = {0};
				struct need_failure f;

				analysis_find_need_failure(a, i, t, &requirement, &arena, &f);
				if (f.found != broken[t] || f.undecided)
					fail_msg("seed %u: service %u, %s at level %u: expected %d, found %d\n%s",
					         (unsigned)seed, i, target_names[t], level, broken[t], f.found,
					         sb_text(&text));
				found += f.found;
				kept += !f.found;
			}
		}
		analysis_free(a);
		engine_free(e);
		model_free(m);
	}
	if (!cases_are_overridden())
		assert_true(found > cases / 10 && kept > cases / 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(same_as_every_combination)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
