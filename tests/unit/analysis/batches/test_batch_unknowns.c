/* Tests the kept trials and answers about unknowns, by asking each question from scratch. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/batches/batches.h"
#include "analysis/batches/batches_p.h"
#include "lib/analysed.h"

enum { HOSTS = 3, QUESTIONS = 40 }; /* hosts in each of three zones */

static void add_draft(struct strbuf *yaml, struct rng *r)
{
	static const char *const systems[] = {"cockroachdb", "kafka, replication_factor: 3",
	                                      "patroni, may_lose: 1m", "elasticsearch", "mongodb"};

	sb_add(yaml, "faultline: 1\nlevels: [zone, node]\n"
	             "topology: {a: [a(0..2)], b: [b(0..2)], c: [c(0..2)]}\nservices:\n");
	for (uint32_t i = 0; i < 3; i++) {
		const uint32_t host = rng_below(r, HOSTS), other = (host + 1) % HOSTS;

		sb_addf(yaml, "  db%u: {system: %s, replicas: [a%u, b%u, c%u", i,
		        systems[rng_below(r, COUNT_OF(systems))], host, other, host);
		sb_addf(yaml, rng_percent(r, 60) ? ", a%u, b%u, c%u]}\n" : "]}\n", other, host, other);
	}
	sb_add(yaml, "  app: {system: stateless, replicas: [a0, b1, c2], needs: [db0, db1]}\n");
	sb_addf(yaml, "doubts: {silent: {text: it didn't answer, reading: state, machines: [b%u]}}\n",
	        rng_below(r, HOSTS));
}

/* Few different batches, so that questions repeat. Returns the number of hosts. */
static uint32_t choose_hosts(struct rng *r, place_id ret[2])
{
	const uint32_t host = rng_below(r, HOSTS);

	ret[0] = ROOT + 2 + rng_below(r, 3) * (1 + HOSTS) + host;
	ret[1] = ROOT + 2 + (host + 1) % HOSTS;
	return 1 + rng_percent(r, 40);
}

/* Takes a further batch, or undoes the last. */
static void change_plan(struct state *s, struct rng *r)
{
	place_id hosts[2];
	const uint32_t n = choose_hosts(r, hosts);

	if (state_position(s) > 1 && rng_percent(r, 50)) {
		for (int i = 0; i < 3; i++)
			state_undo(s);
		return;
	}
	state_step_on(s, VERB_DRAIN, hosts, n);
	state_bring_back(s, hosts, n);
	state_step(s, &(struct step){NULL, 0}, NULL);
}

static bool is_noted(const struct batches *b, const struct unknown *u)
{
	VEC_EACH(noted, &b->unknowns)
		if (!strcmp((*noted)->id, u->id))
			return true;
	return false;
}

static bool agrees_with_new_check(struct batch_planner *p, const struct state *s, struct rng *r)
{
	CLEANUP(vec_release) deciding_list deciding = {0};
	place_id hosts[2];
	const uint32_t n = choose_hosts(r, hosts);
	struct action drains[] = {action_on(VERB_DRAIN, hosts[0], NO_PLACE),
	                          action_on(VERB_DRAIN, hosts[1], NO_PLACE)};
	const struct step step = {drains, n};
	struct unknown_check *check = unknown_check_new(
		s, &(struct maintenance_question){.pause = p->q->pause, .only = &p->q->protects});

	p->question.step = &step;
	const struct unknown *found = find_unknown_against_batch(p, s).unknown;

	p->question.step = NULL;
	unknown_check_explain(check, &step, &deciding);
	unknown_check_free(check);
	VEC_EACH(d, &deciding)
		if (!is_noted(p->ret, d->unknown))
			return false;
	if (!found || !deciding.len)
		return !found && !deciding.len;
	return n > 1 || found == deciding.at[0].unknown;
}

/* Returns whether an unknown has refused a batch. */
static bool ask_along_a_plan(uint64_t seed)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(batches_release) struct batches result = {0};
	const struct batches_question q = {.pause = DURATION_NONE,
	                                   .protects = {.keep = TARGETS, .service = NO_SERVICE}};
	struct rng r = rng_seeded(seed);
	struct analysed f;

	add_draft(&yaml, &r);
	analysed_healthy(&f, sb_text(&yaml));
	struct state *s = state_new(f.engine);
	struct batch_planner p = {.a = f.analysis,
	                          .m = f.model,
	                          .q = &q,
	                          .ret = &result,
	                          .before = state_clone(s),
	                          .some_hand_over = true};

	batch_unknowns_begin(&p);
	state_step(s, &(struct step){NULL, 0}, NULL);
	for (int i = 0; i < QUESTIONS; i++) {
		if (rng_percent(&r, 30))
			change_plan(s, &r);
		if (!agrees_with_new_check(&p, s, &r))
			analysed_fail(&f, seed, "a kept answer differs from a new one");
	}
	batch_unknowns_end(&p);
	arena_release(&p.arena);
	state_free(p.before);
	state_free(s);
	analysed_end(&f);
	return result.unknowns.len;
}

static void kept_trials__answer_like_new_ones(void **state)
{
	uint32_t nrefusing = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + 2 + random_cases(60); seed < end; seed++)
		nrefusing += ask_along_a_plan(seed);
	assert_true(nrefusing > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(kept_trials__answer_like_new_ones)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
