/* Tests which unknowns share a round, and how a round ranks the harm to a shard. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "analysis/unknowns/trials_p.h"
#include "lib/analysed.h"
#include "model/service.h"

/* ---- which unknowns share a round ---- */

static const struct changed_semantics other_value;

#define OF(number, kind) .service = (number), .interpretation = INTERPRET_##kind
/* In the order of a model. Tests call each by its text. */
static const struct unknown samples[] = {
	{"ack", "ack0", OF(0, VALUE), .value.otherwise = &other_value},
	{"flush", "flush0", OF(0, VALUE), .value.otherwise = &other_value},
	{"set", "set0", OF(0, VALUE)},
	{"copies", "copies0", OF(0, COPIES)},
	{"manual", "manual0", OF(0, MANUAL)},
	{"local", "local0", OF(0, LOCAL)},
	{"quorum", "quorum0", OF(0, SERVICE), .need = {NO_SERVICE, .members = 3}},
	{"ack", "ack2", OF(2, VALUE), .value.otherwise = &other_value},
	{"manual", "manual2", OF(2, MANUAL)},
	{"vital", "vital2", OF(2, VITAL)},
	{"place", "place2", OF(2, PLACE)},
	{"down", "down", OF(NO_SERVICE, STATE)},
	{"zone", "zone", OF(NO_SERVICE, LOCATION)},
	{"unseen", "unseen", OF(NO_SERVICE, MORE)},
};

static unknown_list samples_named(const char *names)
{
	unknown_list chosen = {0};

	ARRAY_EACH(u, samples, COUNT_OF(samples))
		if (strstr(names, u->text))
			vec_push(&chosen, u);
	return chosen;
}

/* Compares rounds with a text like "ack0 down | quorum0 (other side)". */
static void assert_rounds(const round_list *rounds, const char *expected)
{
	CLEANUP(sb_release) struct strbuf found = {0};

	VEC_EACH(r, rounds) {
		sb_add(&found, found.len ? " | " : "");
		VEC_EACH(u, &r->unknowns)
			sb_addf(&found, "%s%s", u > r->unknowns.at ? " " : "", (*u)->text);
		sb_add(&found, r->strength == STRENGTH_OTHER_SIDE ? " (other side)" : "");
		sb_add(&found, r->counts_pauses ? " (pauses)" : "");
	}
	assert_string_equal(sb_text(&found), expected);
}

static void assert_grouped(const char *names, enum grouping grouping, const char *expected)
{
	CLEANUP(vec_release) unknown_list all = samples_named(names);
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add(&rounds, &all, grouping, STRENGTH_PLAUSIBLE);
	assert_rounds(&rounds, expected);
}

static void a_service__has_one_other_value_at_a_time(void **state)
{
	(void)state;
	assert_grouped("ack0 flush0 ack2 down", GROUP_TOGETHER, "down | ack0 ack2 down | flush0 down");
	assert_grouped("ack0 flush0 ack2", GROUP_TOGETHER, "ack0 ack2 | flush0");
	assert_grouped("set0 manual0 local0 unseen", GROUP_TOGETHER, "set0 manual0 local0");
	assert_grouped("unseen", GROUP_TOGETHER, "");
}

static void rounds__follow_their_grouping(void **state)
{
	(void)state;
	assert_grouped("ack0 manual0 ack2 manual2 down unseen", GROUP_BY_ID,
	               "ack0 ack2 | manual0 manual2 | down");
	assert_grouped("ack0 manual0 local0 vital2 place2", GROUP_BY_SERVICE,
	               "ack0 vital2 | manual0 place2 | local0");
	assert_grouped("ack0 set0 copies0 local0 quorum0 ack2 vital2 place2 down zone unseen",
	               GROUP_BY_KIND,
	               "down | zone | place2 | ack0 ack2 | quorum0 | copies0 vital2 | local0 | "
	               "quorum0 (other side)");
}

static void assert_without_copies(const char *names, size_t least, const char *expected)
{
	CLEANUP(vec_release) unknown_list all = samples_named(names);
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add_without_copies(&rounds, &all, least, STRENGTH_PLAUSIBLE);
	assert_rounds(&rounds, expected);
}

static void stated_copies__get_a_round_if_enough_others_depend_on_them(void **state)
{
	(void)state;
	assert_without_copies("copies0 down", 1, "down");
	assert_without_copies("copies0 down", 2, "");
	assert_without_copies("copies0 local0 down", 2, "local0 down");
	assert_without_copies("copies0 manual0 vital2", 2, "manual0 vital2");
	assert_without_copies("copies0 manual0 manual2", 2, "");
	assert_without_copies("manual0 down", 1, "");
	/* a dependency stops a service however many copies it has */
	assert_without_copies("copies0 local0 vital2", 1, "");
	/* what no round tries doesn't count */
	assert_without_copies("copies0 down unseen", 2, "");
	assert_without_copies("copies0 local0 unseen", 1, "");
}

static void assert_joint(const char *names, bool may_be_partitioned, const char *expected)
{
	CLEANUP(vec_release) unknown_list all = samples_named(names);
	CLEANUP(rounds_release) round_list rounds = {0};

	rounds_add_joint(&rounds, &all, may_be_partitioned);
	assert_rounds(&rounds, expected);
}

static void joint_rounds__add_only_readings_that_can_differ(void **state)
{
	(void)state;
	assert_joint("copies0 down", true, "copies0 down");
	assert_joint("copies0 down zone", true, "copies0 down zone (pauses) | down zone (pauses)");
	assert_joint("quorum0 down", false, "quorum0 down");
	assert_joint("quorum0 down", true, "quorum0 down | quorum0 down (other side)");
}

static const char *sample_about(const char *names, uint32_t service)
{
	CLEANUP(round_release) struct round r = {.unknowns = samples_named(names)};
	const struct unknown *u = round_unknown_about(&r, service);

	return u ? u->text : "none";
}

static void a_service__has_its_own_unknown_or_one_about_machines(void **state)
{
	(void)state;
	assert_string_equal(sample_about("ack0 local0 ack2 vital2 down", 0), "ack0");
	assert_string_equal(sample_about("ack0 local0 ack2 vital2 down", 1), "down");
	assert_string_equal(sample_about("ack0 local0 ack2 vital2 down", 2), "ack2");
	assert_string_equal(sample_about("ack0 local0 ack2 vital2 down", 3), "down");
	assert_string_equal(sample_about("ack0 ack2", 1), "none");
	assert_string_equal(sample_about("ack0 ack2", 3), "none");
	assert_string_equal(sample_about("ack0 ack2", NO_SERVICE), "none");
}

/* ---- the model of a round ---- */

#define ZONES \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1], b: [b1], c: [c1], d: [d1], e: [e1]}\n"
#define WITH_DOUBT(service, doubt) \
	ZONES "services: {db: {" service "}}\ndoubts: {it: {text: it is unknown, " doubt "}}\n"
#define WITH_VALUE(service, value) \
	WITH_DOUBT(service, "reading: value, services: [db], else: {" value "}")
#define THREE "replicas: [a1, b1, c1]"

static struct round round_of_open_unknowns(const struct model *m)
{
	struct round r = {.strength = STRENGTH_PLAUSIBLE};

	unknowns_list_open(m, &r.unknowns);
	assert_true(r.unknowns.len);
	return r;
}

static bool round_copies_model(const char *yaml, const unknown_list *left_open)
{
	CLEANUP(analysed_end) struct analysed f;

	analysed_healthy(&f, yaml);
	CLEANUP(round_release) struct round r = round_of_open_unknowns(f.model);

	r.left_open = left_open;
	round_begin(&r, trial_start_of(f.analysis), NULL);
	return state_engine(r.state) != f.engine;
}

static void a_round__copies_the_model_only_to_change_it(void **state)
{
	static const char may_be_down[] = WITH_DOUBT(THREE, "reading: state, machines: [a1]");

	(void)state;
	assert_false(round_copies_model(may_be_down, NULL));
	assert_true(round_copies_model(may_be_down, &(unknown_list){0}));
	assert_true(round_copies_model(WITH_VALUE(THREE, "write: all"), NULL));
}

/* ---- how much worse a shard is ---- */

/* Returns how much worse the first shard is after some steps, under all open unknowns. */
static int worsening(const char *yaml, const char *actions)
{
	CLEANUP(analysed_end) struct analysed f;

	analysed_after(&f, yaml, actions);
	CLEANUP(round_release) struct round r = round_of_open_unknowns(f.model);

	round_begin(&r, trial_start_at(f.start), NULL);
	return round_worsens(&r, &(struct trial_question){f.start, DURATION_NONE, .only = ANY_HARM}, 0);
}

static void another_value__ranks_by_its_harm(void **state)
{
	const int nothing = worsening(WITH_VALUE(THREE, "write: all"), "kill d");
	const int pause = worsening(WITH_VALUE(THREE ", rto: 1m", "detect: 5m"), "kill a");
	const int outage = worsening(WITH_VALUE(THREE, "write: all"), "drain b");
	const int split = worsening(WITH_VALUE(THREE, "write: 1, fencing: none"), "isolate a");

	(void)state;
	assert_int_equal(nothing, 0);
	assert_true(pause > nothing);
	assert_true(outage > pause);
	assert_true(split > outage);
}

static void a_switch__can_split_what_its_loss_of_power_would_not(void **state)
{
	static const char behind_switch[] = ZONES
		"shared: {sw1: {kind: switch, members: [a]}}\n"
		"services: {db: {write: 1, fencing: none, replicas: [a1, b1, c1]}}\n";

	(void)state;
	assert_true(worsening(behind_switch, "kill sw1") > 0);
	assert_int_equal(worsening(behind_switch, "kill a"), 0);
	assert_int_equal(worsening(behind_switch, "isolate a"), 0); /* it is split as stated */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_service__has_one_other_value_at_a_time),
		cmocka_unit_test(rounds__follow_their_grouping),
		cmocka_unit_test(stated_copies__get_a_round_if_enough_others_depend_on_them),
		cmocka_unit_test(joint_rounds__add_only_readings_that_can_differ),
		cmocka_unit_test(a_service__has_its_own_unknown_or_one_about_machines),
		cmocka_unit_test(a_round__copies_the_model_only_to_change_it),
		cmocka_unit_test(another_value__ranks_by_its_harm),
		cmocka_unit_test(a_switch__can_split_what_its_loss_of_power_would_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
