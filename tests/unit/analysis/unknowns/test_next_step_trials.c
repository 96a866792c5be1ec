/* Tests the doubts that forecasts have about further steps. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "analysis/unknowns/next_step_trials.h"
#include "doubtful_files.h"
#include "lib/analysed.h"
#include "lib/stories.h"

struct forecast_question {
	const char *yaml, *past, *actions;
	uint32_t only;
};

struct forecast_work {
	uint64_t search, blame;
};

/* Adds a text like "db: value (data); unlisted: unseen (joint)". */
static void sb_add_doubts(struct strbuf *sb, const struct model *m,
                          const uncertain_services *doubts)
{
	VEC_EACH(d, doubts) {
		const char *name = d->service == NO_SERVICE ?
		                       "unlisted" :
		                       str_text(m->strings, m->services[d->service].name);

		sb_addf(sb, "%s%s: %s", d > doubts->at ? "; " : "", name, d->unknown->id);
		sb_add(sb, d->is_about_data ? " (data)" : "");
		sb_add(sb, d->is_joint ? " (joint)" : "");
	}
}

static struct forecast_work find_doubts(struct forecast_question q, struct strbuf *ret)
{
	CLEANUP(analysed_end) struct analysed f;
	CLEANUP(vec_release) uncertain_services doubts = {0};
	struct forecast_work work;

	analysed_after(&f, q.yaml, q.past);
	struct next_step_trials *trials = next_step_trials_new(f.start, q.only);
	struct state *then = state_clone(f.start);

	play_actions(then, q.actions);
	work.search = next_step_trials_find(trials, then, &doubts);
	work.blame = next_step_trials_find_causes(trials, &doubts);
	sb_add_doubts(ret, f.model, &doubts);
	next_step_trials_free(trials);
	state_free(then);
	return work;
}

static struct forecast_work assert_answer(struct forecast_question q, const char *expected)
{
	CLEANUP(sb_release) struct strbuf found = {0};
	const struct forecast_work work = find_doubts(q, &found);

	assert_string_equal(sb_text(&found), expected);
	return work;
}

static struct forecast_work assert_doubts(const char *yaml, const char *actions,
                                          const char *expected)
{
	return assert_answer((struct forecast_question){yaml, "", actions, NO_SERVICE}, expected);
}

/* ---- one unknown ---- */

static void an_unseen_shard__is_a_doubt_without_any_round(void **state)
{
	(void)state;
	assert_doubts(THREE DOUBTS UNSEEN("d1"), "kill d", "unlisted: unseen");
	assert_doubts(THREE DOUBTS UNSEEN("d1"), "kill e then kill d", "unlisted: unseen");
	assert_doubts(THREE DOUBTS UNSEEN("d1"), "kill e", "");
	assert_doubts(THREE, "kill a", "");
}

static void a_doubt__is_only_about_data_if_the_service_would_run_without_some(void **state)
{
	(void)state;
	assert_doubts(THREE DOUBTS VALUE("db", "ack: leader"), "kill a", "db: value (data)");
	assert_doubts(THREE DOUBTS VALUE("db", "write: all"), "kill b", "db: value");
	assert_doubts(THREE DOUBTS VALUE("db", "write: all, ack: leader"), "kill a", "db: value");
	assert_doubts(WITH_RTO("1m") DOUBTS VALUE("db", "detect: 5m"), "kill a", "db: value");
}

static void steps__are_not_blamed_for_what_was_in_doubt_before(void **state)
{
	static const char yaml[] = FIVE DOUBTS VALUE("db", "write: all");

	(void)state;
	assert_answer((struct forecast_question){yaml, "drain b", "drain c", NO_SERVICE}, "");
	assert_answer((struct forecast_question){yaml, "drain x", "drain c", NO_SERVICE}, "db: value");
	assert_answer((struct forecast_question){yaml, "drain b", "", NO_SERVICE}, "");
}

static void a_service_that_stops_anyway__is_only_in_doubt_if_it_is_the_subject(void **state)
{
	static const char yaml[] = ZONES
		"  db: {system: raft, shards: {one: [a1], two: [a1, b1, c1]}}\n" DOUBTS DOWN("b1");

	(void)state;
	assert_doubts(THREE DOUBTS DOWN("c1"), "drain a b", "");
	assert_doubts(yaml, "drain a", "");
	assert_answer((struct forecast_question){yaml, "", "drain a", 0}, "db: down-b1");
}

#define TWO_STORES ETCD("other", "c1, d1, e1") ETCD("db", "a1, b1, c1")
#define OF_OTHER DOUBT("of-other", "reading: value, services: [other], else: {write: all}")

static void a_user__gets_the_unknown_of_its_own_dependency(void **state)
{
	static const char yaml[] = ZONES NEEDS_DB TWO_STORES DOUBTS OF_OTHER VALUE("db", "write: all");

	(void)state;
	assert_doubts(yaml, "drain b", "app: value; db: value");
	assert_doubts(yaml, "drain c", "app: value; other: of-other; db: value");
	assert_answer((struct forecast_question){yaml, "", "drain d", 0}, "");
}

/* ---- several unknowns ---- */

static void an_unseen_shard__can_be_in_the_zone_that_fails(void **state)
{
	(void)state;
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("d1"), "kill e", "unlisted: unseen (joint)");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("e1"), "kill e", "unlisted: unseen");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("x1"), "kill e", "");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("d1"), "kill x1", "");
}

static uint64_t work_without_doubt(const char *yaml)
{
	return assert_doubts(yaml, "kill e", "").search;
}

/* The search has a limit of work, which must not be spent on a question that has its answer. */
static void an_unseen_shard__takes_no_work_in_rounds_without_locations(void **state)
{
	const uint64_t alone = work_without_doubt(FIVE DOUBTS UNSEEN("x1"));
	const uint64_t others = work_without_doubt(FIVE DOUBTS DOWN("x2") DOWN("x3"));
	const uint64_t all = work_without_doubt(FIVE DOUBTS DOWN("x2") DOWN("x3") UNSEEN("x1"));

	(void)state;
	assert_int_equal(all, alone + others);
}

static void a_bystander__is_not_blamed(void **state)
{
	static const char two[] = FIVE DOUBTS DOWN("d1") DOWN("e1");
	static const char four[] = FIVE DOUBTS DOWN("x1") DOWN("d1") DOWN("e1") DOWN("x2");

	(void)state;
	assert_doubts(four, "drain b", "db: down-d1 (joint)");
	assert_doubts(FIVE DOUBTS DOWN("x1") DOWN("d1") DOWN("e1"), "drain b", "db: down-d1 (joint)");
	/* these take no search: each of two is to blame, and so is one that decides alone */
	assert_int_equal(assert_doubts(two, "drain b", "db: down-e1 (joint)").blame, 0);
	assert_int_equal(assert_doubts(four, "drain b c", "db: down-d1").blame, 0);
}

static void the_unknowns_of_another_service__change_no_doubt(void **state)
{
	static const char alone[] = WITH_RTO("1ms") DOUBTS UNLOCATED("a1");
	static const char with_other[] = WITH_RTO("1ms") ETCD("other", "b1, c1, d1")
		DOUBTS UNLOCATED("a1") VALUE("other", "write: all");
	CLEANUP(sb_release) struct strbuf expected = {0};

	(void)state;
	find_doubts((struct forecast_question){alone, "", "kill x", NO_SERVICE}, &expected);
	assert_doubts(with_other, "kill x", sb_text(&expected));
}

static void a_location__is_named_for_the_pause_that_it_adds(void **state)
{
	(void)state;
	assert_doubts(WITH_RTO("1ms") DOUBTS UNLOCATED("a1") VALUE("db", "read: 1"), "kill x",
	              "db: zone-a1 (joint)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unseen_shard__is_a_doubt_without_any_round),
		cmocka_unit_test(a_doubt__is_only_about_data_if_the_service_would_run_without_some),
		cmocka_unit_test(steps__are_not_blamed_for_what_was_in_doubt_before),
		cmocka_unit_test(a_service_that_stops_anyway__is_only_in_doubt_if_it_is_the_subject),
		cmocka_unit_test(a_user__gets_the_unknown_of_its_own_dependency),
		cmocka_unit_test(an_unseen_shard__can_be_in_the_zone_that_fails),
		cmocka_unit_test(an_unseen_shard__takes_no_work_in_rounds_without_locations),
		cmocka_unit_test(a_bystander__is_not_blamed),
		cmocka_unit_test(the_unknowns_of_another_service__change_no_doubt),
		cmocka_unit_test(a_location__is_named_for_the_pause_that_it_adds),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
