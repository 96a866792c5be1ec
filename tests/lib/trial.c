#include "lib/trial.h"

#ifdef __GLIBC__
#include <malloc.h>
#endif
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"

void trial_start(struct trial *t, uint64_t seed, uint32_t plays)
{
	*t = (struct trial){.seed = seed, .rng = rng_seeded(seed)};
	plan_make_of(&t->plan, &t->rng, plays);
	sb_add_plan(&t->yaml, &t->plan, IN_ORDER);
	t->m = given_model(sb_text(&t->yaml));
}

void trial_actions(struct trial *t, uint32_t nsteps)
{
	sb_clear(&t->actions);
	sb_add_random_actions(&t->actions, &t->plan, &t->rng, nsteps);
	vec_free(&t->steps);
	arena_release(&t->arena);
	t->steps = given_steps(t->m, sb_text(&t->actions), &t->arena);
	t->taken = 0;
}

void trial_end(struct trial *t)
{
	sb_release(&t->yaml);
	sb_release(&t->actions);
	vec_free(&t->steps);
	arena_release(&t->arena);
	model_free(t->m);
}

static bool has_leader(const struct model *m, uint32_t shard)
{
	return m->services[model_service_of(m, shard)].sem.has_leader;
}

void sb_add_trial(struct strbuf *sb, const struct trial *t)
{
	sb_addf(sb, "FAULTLINE_SEED=%llu FAULTLINE_CASES=%u\n%s\n%s\n", (unsigned long long)t->seed, LISTS_A_MODEL,
	        sb_text(&t->yaml), sb_text(&t->actions));
}

void outcomes_differ(const struct trial *t, const char *when, uint32_t shard, const char *name_a,
                     const struct outcome *a, const char *name_b, const struct outcome *b)
{
	const struct model *m = t->m;
	struct strbuf sb = {0};

	sb_add_trial(&sb, t);
	sb_addf(&sb, "%s, step %zu: %s/%s\n%10s: ", when, t->taken,
	        str_text(m->strings, m->services[model_service_of(m, shard)].name),
	        str_text(m->strings, m->shards[shard].name), name_a);
	sb_add_outcome(&sb, a);
	sb_addf(&sb, "\n%10s: ", name_b);
	sb_add_outcome(&sb, b);
	sb_add(&sb, "\n");
	fputs(sb_text(&sb), stderr); /* cmocka truncates long messages */
	sb_release(&sb);
	fail_msg("%s: '%s' and '%s' differ", when, name_a, name_b);
	abort(); /* fail_msg doesn't return, but isn't declared noreturn */
}

void outcomes_must_equal(const struct trial *t, const char *when, uint32_t shard, const char *name_a, struct outcome a,
                         const char *name_b, struct outcome b)
{
	if (!outcomes_equal(&a, &b, has_leader(t->m, shard)))
		outcomes_differ(t, when, shard, name_a, &a, name_b, &b);
}

static void world_start(struct random_state *w, uint64_t seed, uint32_t plays)
{
	trial_start(&w->t, seed, plays);
	w->e = engine_new(w->t.m);
	w->s = state_new(w->e);
	trial_actions(&w->t, rng_below(&w->t.rng, MAX_TRIAL_STEPS));
	for (; w->t.taken < w->t.steps.len; w->t.taken++)
		state_step(w->s, &w->t.steps.at[w->t.taken], NULL);
}

static void world_end(struct random_state *w)
{
	state_free(w->s);
	engine_free(w->e);
	trial_end(&w->t);
}

void for_random_states(uint32_t plays, void (*check)(struct random_state *w))
{
	uint64_t cases = random_cases(TRIALS / 20);

	for (uint64_t i = 0; i < cases; i++) {
		struct random_state w;

		world_start(&w, first_seed(TRIAL_SEED) + i, plays);
		check(&w);
		world_end(&w);
	}
}

void step_with_action(struct state *s, enum verb verb, place_id p)
{
	struct action a = {verb, p, NO_PLACE, NO_SERVICE, NO_SHARD};

	state_step(s, &(struct step){&a, 1}, NULL);
}

place_id number_of_places(const struct model *m)
{
	return m->ndomains + m->nshared;
}

bool place_has_domain(const struct model *m, place_id p, domain_id d)
{
	if (p < m->ndomains)
		return domain_contains(m, p, d);
	for (uint32_t i = 0; i < m->shared[p - m->ndomains].nmembers; i++)
		if (domain_contains(m, m->shared[p - m->ndomains].members[i], d))
			return true;
	return false;
}

void states_must_equal(const struct random_state *w, const char *when, const char *name_a, const struct state *a,
                       const char *name_b, const struct state *b)
{
	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++)
		outcomes_must_equal(&w->t, when, shard, name_a, *state_outcome(a, shard), name_b, *state_outcome(b, shard));
}

void keep_memory(void)
{
#ifdef __GLIBC__
	mallopt(M_TRIM_THRESHOLD, 256 << 20);
	mallopt(M_TOP_PAD, 64 << 20);
#endif
}
