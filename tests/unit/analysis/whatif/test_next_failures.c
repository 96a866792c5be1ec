/* Compares the sweep of next failures with killing every place in a state that follows all shards. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "analysis/whatif/lookahead.h"
#include "analysis/whatif/next_failures.h"
#include "lib/analysed.h"
#include "model/names.h"

static bool have_same_result(const struct state *a, const struct state *b, uint32_t shard)
{
	const struct outcome x = *state_outcome(a, shard), y = *state_outcome(b, shard);

	return target_holds(TARGET_WRITES, &x) == target_holds(TARGET_WRITES, &y) &&
	       target_holds(TARGET_READS, &x) == target_holds(TARGET_READS, &y) &&
	       x.loss.verdict == y.loss.verdict;
}

static bool has_shard(const watched_shards *all, uint32_t shard)
{
	VEC_EACH(one, all)
		if (*one == shard)
			return true;
	return false;
}

/* A shard that the sweep doesn't report must be as if only time had passed. Counts the others. */
static uint32_t compare_with_all_kills(const struct analysed *f, const watched_shards *watched,
                                       uint64_t seed)
{
	CLEANUP(next_failures_end) struct next_failures next;
	struct state *idle = state_clone(f->start);
	uint32_t harmed = 0;

	state_step(idle, &(struct step){NULL, 0}, NULL);
	next_failures_begin(&next, f->start, watched, NULL);
	next_failures_advance(&next);
	for (place_id p = 1; p < f->model->ndomains + f->model->nshared; p++) {
		struct state *killed = state_after_failure(f->start, p);

		VEC_EACH(shard, watched) {
			const bool is_reported = next.place == p && has_shard(&next.changed, *shard);

			if (!have_same_result(killed, is_reported ? next.then : idle, *shard)) {
				print_message("kill %s, shard %u\n", place_name(f->model, p), *shard);
				analysed_fail(f, seed, "a whole step has another result");
			}
			harmed += !have_same_result(killed, idle, *shard);
		}
		if (next.place == p)
			next_failures_advance(&next);
		state_free(killed);
	}
	state_free(idle);
	return harmed;
}

static void random_models__miss_no_harmful_failure(void **state)
{
	const uint64_t seed = first_seed(211000);
	uint32_t harmed = 0;

	(void)state;
	for (uint32_t i = 0, n = random_cases(3000); i < n; i++) {
		struct rng r = rng_seeded(seed + i);
		CLEANUP(sb_release) struct strbuf yaml = {0}, actions = {0};
		CLEANUP(vec_release) watched_shards watched = {0};
		struct plan plan = {0};
		struct analysed f;

		plan_make_of(&plan, &r, PLAY_ALL);
		sb_add_plan(&yaml, &plan, IN_ORDER);
		sb_add_random_actions(&actions, &plan, &r, 1);
		analysed_after(&f, sb_text(&yaml), sb_text(&actions));
		for (uint32_t shard = 0; shard < f.model->nshards; shard++)
			if (!rng_below(&r, 3))
				vec_push(&watched, shard);
		harmed += compare_with_all_kills(&f, &watched, seed + i);
		analysed_end(&f);
	}
	assert_true(cases_are_overridden() || harmed > 1000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_models__miss_no_harmful_failure),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
