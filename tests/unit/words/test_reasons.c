#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/given.h"
#include "lib/randoms.h"
#include "words/reason_words.h"

struct played { struct model *model; struct engine *engine; struct state *state; struct arena arena; };

static void played_release(struct played *p)
{
	state_free(p->state);
	engine_free(p->engine);
	model_free(p->model);
	arena_release(&p->arena);
}

static void act(struct played *p, const char *actions)
{
	CLEANUP(vec_release) step_list steps = given_steps(p->model, actions, &p->arena);

	VEC_EACH(step, &steps)
		state_step(p->state, step, NULL);
}

static struct played begin(const char *services)
{
	struct played p = {0};

	p.model = given_model(arena_printf(&p.arena, "faultline: 1\nlevels: [dc, host]\n"
		"topology: {a: [a(0..19)], b: [b(0..19)], c: [c(0..19)]}\nservices: {%s}\n", services));
	p.engine = engine_new(p.model);
	p.state = state_new(p.engine);
	return p;
}

static void every_kind__has_a_text_whose_slots_are_filled(void **state)
{
	CLEANUP(played_release) struct played p = begin("s: {write: all, fallback: {write: any}, replicas: [a1, b1]}");
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(p.state, 0);

	(void)state;
	for (enum reason_kind kind = 0; kind < REASON_KINDS; kind++)
		for (uint32_t n = 1; n <= 3; n++) {
			struct reason r = {kind, .have = n, .need = n, .place = n, .level = 1, .text = "x"};
			struct reason_list list = {&why, {&r, 1, 1}};
			const char *text = TEXT(&p.arena, sb_add_reasons, &list);

			assert_true(*text);
			assert_null(strpbrk(text, "{}[]<>|;"));
		}
}

static void each_dependency__has_the_reason_of_its_own_failure(void **state)
{
	CLEANUP(played_release) struct played p = begin(
		"web: {system: stateless, replicas: [c1], needs: [db, fine, mq]}, db: {write: all, read: any, replicas: [b1, a1]},"
		"fine: {replicas: [b1]}, mq: {replicas: [a1]}");

	(void)state;
	act(&p, "kill a");
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(p.state, 0);
	CLEANUP(reasons_release) struct reason_list list = {&why};

	reasons_for_outcome(&list);
	assert_int_equal(list.all.len, 2);
	assert_int_equal(list.all.at[0].kind, REASON_NEED_NOT_READABLE);
	assert_int_equal(*list.all.at[0].ids, 3);
	assert_int_equal(list.all.at[1].kind, REASON_NEED_NOT_WRITABLE);
	assert_int_equal(*list.all.at[1].ids, 1);
}

/* Host 0 of each datacenter has the app. Two of its other hosts that are down cost it the local quorum. */
static enum availability document_by_counting(const struct played *p)
{
	for (domain_id dc = 1; dc < p->model->ndomains; dc = p->model->domains[dc].end) {
		const bool is_up = !state_gone(p->state, dc + 1);
		uint32_t down = 0;

		for (domain_id host = dc + 2; host <= dc + 4; host++)
			down += state_gone(p->state, host) != 0;
		if (is_up && down < 2)
			return AVAILABLE_YES;
	}
	return AVAILABLE_NO;
}

static void dependent__fails_only_where_an_instance_lacks_its_local_quorum(void **state)
{
	static const char *const files[] = {
		"app: {system: stateless, replicas: [a0, b0, c0], needs: [db]},"
		"db: {system: cassandra, replicas: [a(1..3), b(1..3), c(1..3)]}",
		"app: {system: stateless, replicas: [a0, b0, c0], needs: [db]},"
		"db: {system: cassandra, replication_factor: 3, replicas: [c(1..19), a(1..4), b(1..19)]}",
	};

	(void)state;
	for (uint32_t seed = 0; seed < random_cases(60); seed++) {
		CLEANUP(played_release) struct played p = begin(files[seed % 2]);
		struct rng r = rng_seeded(first_seed(1) + seed);

		for (int step = 0; step < 12; step++) {
			const char dc = "abc"[rng_below(&r, 3)];

			if (rng_percent(&r, 25))
				state_undo(p.state);
			else if (rng_percent(&r, 15))
				act(&p, arena_printf(&p.arena, "drain %c", dc));
			else
				act(&p, arena_printf(&p.arena, "drain %c%u", dc, rng_below(&r, 4)));
			assert_int_equal(state_outcome(p.state, 0)->writes, document_by_counting(&p));
			assert_int_equal(state_outcome(p.state, 0)->reads, document_by_counting(&p));
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_kind__has_a_text_whose_slots_are_filled),
		cmocka_unit_test(each_dependency__has_the_reason_of_its_own_failure),
		cmocka_unit_test(dependent__fails_only_where_an_instance_lacks_its_local_quorum),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
