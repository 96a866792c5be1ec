/* Laws about lost data, for each way in which the built-in systems keep it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "engine/missing_data.h"
#include "engine/state.h"
#include "lib/behaviors.h"
#include "lib/given.h"
#include "lib/randoms.h"

/* Each is followed by the failure of each set of members. */
static const char *const beginnings[] = {
	"heal",
	"kill a",
	"kill b",
	"drain a",
	"drain b",
	"isolate a",
	"isolate b",
	"kill a then heal a",
	"kill b then kill a then heal b",
	"isolate a then join a",
	"kill a then accept s",
};

typedef bool law_fn(struct state *s);

static struct data_amount missing_amount(const struct state *s)
{
	return missing_data_amount(missing_data_of(state_outcome(s, 0)), LOSS_FLAGS);
}

static bool wiping_loses_no_less(struct state *s)
{
	const struct data_amount if_never_back = missing_amount(s);
	CLEANUP(vec_release) place_list failed = {0};

	state_marked_places(s, &failed);
	VEC_KEEP(p, &failed, state_mark(s, *p) == MARK_KILLED);
	state_step_on(s, VERB_REPLACE, failed.at, (uint32_t)failed.len);
	bool holds = data_amount_compare(missing_amount(s), if_never_back) <= 0;

	state_step(s, &(struct step){0}, NULL); /* and it doesn't shrink with time */
	holds &= data_amount_compare(missing_amount(s), if_never_back) <= 0;
	state_undo(s);
	state_undo(s);
	return holds;
}

static bool new_loss_has_cause(struct state *s)
{
	const struct shard_loss is = state_outcome(s, 0)->loss;

	state_undo(s);
	const struct shard_loss was = state_outcome(s, 0)->loss;

	state_redo(s);
	if (is.verdict == DATA_SAFE)
		return !is.causes && !is.final_causes;
	if (is.final_verdict != DATA_SAFE && is.final_rpo != was.final_rpo && !is.final_causes)
		return false;
	return is.causes || (is.verdict == is.final_verdict && is.rpo == is.final_rpo);
}

struct tally {
	unsigned losses, violations;
};

static void try_failures(const struct behavior *b, struct engine *e, const char *beginning,
                         law_fn *law, struct tally *tally)
{
	const uint32_t n = shard_size(b->model, 0);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = given_steps(b->model, beginning, &arena);
	struct state *s = state_new(e);

	VEC_EACH(step, &steps)
		state_step(s, step, NULL);
	for (unsigned set = 1; set < 1u << n; set++) {
		CLEANUP(vec_release) place_list failed = {0};
		CLEANUP(sb_release) struct strbuf text = {0};

		for (uint32_t i = 0; i < n; i++)
			if (set >> i & 1)
				vec_push(&failed, shard_places(b->model, 0)[i]);
		state_step_on(s, VERB_KILL, failed.at, (uint32_t)failed.len);
		sb_add_step(&text, b->model, state_step_at(s, steps.len));
		tally->losses += missing_amount(s).kind != AMOUNT_NOTHING;
		if (!law(s)) {
			fprintf(stderr, "%s | %s then %s\n", b->service, beginning, sb_text(&text));
			tally->violations++;
		}
		state_undo(s);
	}
	state_free(s);
}

static const uint32_t sizes[] = {2, 3, 5};
static behavior_list of_size[COUNT_OF(sizes)]; /* listing them takes longer than trying a law */

static int list_behaviors(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT_OF(sizes); i++)
		of_size[i] = behaviors_with_replicas(sizes[i]);
	return 0;
}

static int release_behaviors(void **state)
{
	(void)state;
	ARRAY_EACH(behaviors, of_size, COUNT_OF(of_size))
		behaviors_release(behaviors);
	return 0;
}

static void check_law(law_fn *law)
{
	struct tally tally = {0};

	ARRAY_EACH(behaviors, of_size, COUNT_OF(of_size)) {
		for (size_t i = 0; i < behaviors->len; i++) {
			struct engine *e = engine_new(behaviors->at[i].model);

			ARRAY_EACH(beginning, beginnings, is_sampled(i) ? COUNT_OF(beginnings) : 1)
				try_failures(&behaviors->at[i], e, *beginning, law, &tally);
			engine_free(e);
		}
	}
	assert_true(tally.losses > 1000);
	assert_int_equal(tally.violations, 0);
}

static void wiping_all_failed_members__loses_no_less_than_their_never_returning(void **state)
{
	(void)state;
	check_law(wiping_loses_no_less);
}

static void each_loss__has_a_cause(void **state)
{
	(void)state;
	check_law(new_loss_has_cause);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wiping_all_failed_members__loses_no_less_than_their_never_returning),
		cmocka_unit_test(each_loss__has_a_cause),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, list_behaviors, release_behaviors);
}
