/* Tests which open unknowns are named for a state, alone or together, and for which services. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "analysis/unknowns/answer_basis.h"
#include "base/work_meter.h"
#include "doubtful_files.h"
#include "lib/analysed.h"

#define ALL_DOUBTS BASIS_OF_ALL(BASIS_DOUBTS)

static const char *name_of_service(const struct model *m, uint32_t service)
{
	return str_text(m->strings, m->services[service].name);
}

/* Compares with a text like "value of db: db app; +down-a1: db". A '+' is for "only together". */
static void assert_named(const struct analysed *f, const struct named_unknown *named,
                         const char *expected)
{
	const struct model *m = f->model;
	CLEANUP(sb_release) struct strbuf found = {0};

	VEC_EACH(u, &named->about) {
		const unknown_bits bit = unknown_bit((size_t)(u - named->about.at));

		sb_add(&found, found.len ? "; " : "");
		sb_addf(&found, "%s%s", named->only_together & bit ? "+" : "", (*u)->id);
		if ((*u)->service != NO_SERVICE)
			sb_addf(&found, " of %s", name_of_service(m, (*u)->service));
		sb_add(&found, ":");
		for (uint32_t shard = 0; shard < m->nshards; shard++)
			if (named->of_shard[shard] & bit)
				sb_addf(&found, " %s", name_of_service(m, model_service_of(m, shard)));
	}
	assert_string_equal(sb_text(&found), expected);
}

static bool doubts_shard(const struct answer_basis *basis, uint32_t shard)
{
	return basis->doubts.of_shard && basis->doubts.of_shard[shard];
}

/* A question about one service doubts those of its shards that one about all does, and no other. */
static void assert_each_service_agrees(const struct analysed *f, struct basis_question q,
                                       const struct answer_basis *of_all)
{
	for (q.service = 0; q.service < f->model->nservices; q.service++) {
		CLEANUP(answer_basis_release) struct answer_basis of_one;

		answer_basis_find(f->start, q, &of_one);
		for (uint32_t shard = 0; shard < f->model->nshards; shard++)
			assert_int_equal(
				doubts_shard(&of_one, shard),
				model_service_of(f->model, shard) == q.service && doubts_shard(of_all, shard));
	}
}

static void assert_answer(const char *yaml, const char *actions, struct basis_question q,
                          const char *expected)
{
	CLEANUP(analysed_end) struct analysed f;

	analysed_after(&f, yaml, actions);
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(f.start, q, &basis);
	assert_named(&f, &basis.doubts, expected);
	if (q.service == NO_SERVICE)
		assert_each_service_agrees(&f, q, &basis);
}

static void assert_doubts(const char *yaml, const char *actions, const char *expected)
{
	assert_answer(yaml, actions, ALL_DOUBTS, expected);
}

static void assert_lasting_doubts(const char *yaml, const char *actions, const char *expected)
{
	struct basis_question q = ALL_DOUBTS;

	q.ignores_past = true;
	assert_answer(yaml, actions, q, expected);
}

static void assert_doubts_of(uint32_t service, const char *yaml, const char *actions,
                             const char *expected)
{
	struct basis_question q = ALL_DOUBTS;

	q.service = service;
	assert_answer(yaml, actions, q, expected);
}

/* ---- when the harm occurs ---- */

static void without_a_step__only_states_do_harm(void **state)
{
	(void)state;
	assert_doubts(THREE DOUBTS DOWN("a1"), "", "");
	assert_doubts(THREE DOUBTS DOUBT("both", "reading: state, machines: [a1, b1]"), "", "both: db");
	assert_doubts(THREE DOUBTS DOWN("a1") DOWN("b1"), "", "+down-a1: db; +down-b1: db");
	assert_doubts(THREE DOUBTS UNLOCATED("b1") UNSEEN("b1"), "", "");
	assert_doubts(THREE DOUBTS UNLOCATED("b1") VALUE("db", "write: all"), "", "");
}

static void an_outage_that_has_ended__counts_unless_the_past_is_ignored(void **state)
{
	static const char yaml[] = THREE DOUBTS DOWN("c1");

	(void)state;
	assert_doubts(yaml, "drain b1 then heal b1", "down-c1: db");
	assert_lasting_doubts(yaml, "drain b1 then heal b1", "");
	assert_lasting_doubts(yaml, "drain b1", "down-c1: db");
}

static void an_outage__lasts_through_steps_elsewhere(void **state)
{
	(void)state;
	assert_lasting_doubts(THREE DOUBTS UNLOCATED("c1"), "drain b then drain x1", "zone-c1: db");
	assert_lasting_doubts(THREE DOUBTS DOUBT("both", "reading: state, machines: [a1, b1]"),
	                      "drain x1", "both: db");
}

static void another_value__only_counts_with_what_is_left(void **state)
{
	static const char yaml[] = THREE DOUBTS VALUE("db", "write: all");

	(void)state;
	assert_doubts(yaml, "drain b1", "value of db: db");
	assert_doubts(yaml, "drain b1 then drain x1", "value of db: db");
	assert_doubts(yaml, "drain b1 then heal b1", "");
}

/* ---- which service an unknown is named for ---- */

static void an_id__is_named_for_the_first_service_that_it_harms_most(void **state)
{
	static const char twins[] = THREE ETCD("other", "b1, c1, d1")
		DOUBTS VALUE("db, other", "write: all");
	static const char with_loss[] = THREE ETCD("other", "b1, c1, d1")
		DOUBTS VALUE("db, other", "write: all, ack: leader");

	(void)state;
	assert_doubts(twins, "drain c1", "value of db: db other");
	assert_doubts(twins, "drain d1", "value of other: other");
	assert_doubts(twins, "drain d1 a1", "value of db: db other");
	assert_doubts(with_loss, "kill b1", "value of other: db other");
}

static void a_user__is_in_doubt_with_its_dependency(void **state)
{
	static const char yaml[] = ZONES NEEDS_DB ETCD("db", "a1, b1, c1")
		DOUBTS VALUE("db", "write: all");

	(void)state;
	assert_doubts(yaml, "drain b1", "value of db: app db");
	assert_doubts_of(0, yaml, "drain b1", "value of db: app");
}

static void a_coordinator_without_data__is_a_doubt_of_its_user(void **state)
{
	static const char yaml[] = ZONES
		"  zk: {system: zookeeper, replicas: [x1]}\n"
		"  log: {system: kafka, needs: {zk: freeze}, replicas: [a1, b1, c1]}\n";

	(void)state;
	assert_doubts(yaml, "drain x1", "");
	assert_doubts(yaml, "replace x1", "kafka-metadata of log: log");
	assert_doubts_of(1, yaml, "replace x1", "kafka-metadata of log: log");
	assert_doubts_of(0, yaml, "replace x1", "");
}

/* ---- several unknowns together ---- */

static void an_unseen_shard__can_be_in_the_zone_that_fails(void **state)
{
	(void)state;
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("d1"), "kill e", "+zone-d1:; +unseen:");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("x1"), "kill e", "");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("e1"), "kill e", "unseen:");
	assert_doubts(THREE DOUBTS UNLOCATED("d1") UNSEEN("d1"), "kill x1", "");
	assert_doubts(THREE DOUBTS DOWN("d1") UNSEEN("d1"), "kill e", "");
}

static void a_service_that_one_unknown_harms__needs_no_set(void **state)
{
	static const char yaml[] = FIVE DOUBTS DOWN("d1") DOWN("e1") VALUE("db", "write: all");

	(void)state;
	assert_doubts(yaml, "drain b1", "value of db: db");
}

static void a_set__can_have_an_unknown_that_harms_another_service_alone(void **state)
{
	static const char yaml[] = FIVE ETCD("small", "a1, b1, d1") DOUBTS DOWN("d1") DOWN("e1");

	(void)state;
	assert_doubts(yaml, "drain b1", "down-d1: db small; +down-e1: db");
	assert_doubts_of(0, yaml, "drain b1", "+down-d1: db; +down-e1: db");
	assert_doubts_of(1, yaml, "drain b1", "down-d1: small");
}

static void a_location__needs_no_other_unknown_for_a_pause(void **state)
{
	(void)state;
	assert_doubts(WITH_RTO("1ms") DOUBTS UNLOCATED("a1") DOWN("x1"), "kill e", "zone-a1: db");
	assert_doubts(WITH_RTO("1m") DOUBTS UNLOCATED("a1") DOWN("x1"), "kill e", "");
}

/* Asks about the open unknowns whose IDs are in a text. */
static void assert_among(const char *ids, const char *yaml, const char *actions,
                         const char *expected)
{
	CLEANUP(analysed_end) struct analysed f;
	CLEANUP(vec_release) unknown_list some = {0};
	CLEANUP(named_unknown_release) struct named_unknown named = {0};

	analysed_after(&f, yaml, actions);
	unknowns_list_open(f.model, &some);
	VEC_KEEP(u, &some, strstr(ids, (*u)->id));
	named_unknown_find_among(f.start, &some, ANY_HARM, &named);
	assert_named(&f, &named, expected);
}

static void some_unknowns__are_only_blamed_for_harm_that_needs_them(void **state)
{
	static const char yaml[] = FIVE DOUBTS DOWN("x1") DOWN("d1") DOWN("x2") DOWN("e1") DOWN("x3");
	static const char both[] = "+down-d1: db; +down-e1: db";

	(void)state;
	assert_among("down-d1", yaml, "drain b1", both);
	assert_among("down-e1", yaml, "drain b1", both);
	assert_among("down-x1 down-x2 down-e1", yaml, "drain b1", both);
	assert_among("down-x1 down-d1 down-x2 down-e1 down-x3", yaml, "drain b1", both);
	assert_among("down-x1", yaml, "drain b1", "");
	assert_among("down-x1 down-x2 down-x3", yaml, "drain b1", "");
	assert_among("down-d1", yaml, "drain b1 c1", "down-d1: db");
}

/* Returns the work to find that the unknown `value` doesn't harm the first service. */
static uint64_t work_to_clear_first_service(const char *yaml)
{
	CLEANUP(analysed_end) struct analysed f;
	CLEANUP(vec_release) unknown_list open = {0}, some = {0};
	CLEANUP(named_unknown_release) struct named_unknown named = {0};

	analysed_after(&f, yaml, "drain b1");
	unknowns_list_open(f.model, &open);
	unknowns_list_with_id(&open, "value", &some);
	const uint64_t before = work_done.total;

	named_unknown_find_among(f.start, &some, (struct harm_filter){.service = 0}, &named);
	assert_named(&f, &named, "");
	return work_done.total - before;
}

#define BESIDE_OTHER FIVE ETCD("other", "a1, b1, c1") DOUBTS VALUE("other", "write: all")

/* All searches share one allowance, so needless ones could make others give up. */
static void a_service_that_some_unknowns_do_not_reach__is_not_tried_with_the_rest(void **state)
{
	(void)state;
	assert_int_equal(work_to_clear_first_service(BESIDE_OTHER DOWN("d1") DOWN("e1")),
	                 work_to_clear_first_service(BESIDE_OTHER));
}

/* The primaries go on without their sentinels, which are on the three servers of each. */
#define CACHES \
	ZONES \
	"  log: {system: redis-sentinel, replicas: [a1, b1, c1]}\n" \
	"  wide: {system: redis-sentinel, replicas: [a1, c1, b1]}\n" \
	"  web: {system: stateless, replicas: [x1, x2]}\n" DOUBTS

static void an_unlisted_quorum__is_a_doubt_of_its_users_if_an_unknown_machine_ends_it(void **state)
{
	static const char of_both[] = "+down-c1: log wide; +redis-sentinel-sentinels of log: log wide";

	(void)state;
	assert_doubts(CACHES DOWN("c1"), "drain b1", of_both);
	assert_doubts_of(0, CACHES DOWN("c1"), "drain b1",
	                 "+down-c1: log; +redis-sentinel-sentinels of log: log");
	/* it keeps its majority */
	assert_doubts(CACHES DOWN("c1"), "drain x1", "");
	assert_doubts(CACHES DOWN("b1"), "drain b1", "");
	/* it ends without any unknown machine */
	assert_doubts_of(0, CACHES DOWN("x1"), "drain b1 c1", "");
	assert_doubts_of(0, CACHES DOWN("c1"), "drain b1 c1", "");
	/* it has stopped anyway */
	assert_doubts_of(0, CACHES DOWN("c1"), "stop log then drain b1", "");
}

/* Returns whether the first service is in doubt for a question about some targets, or about all. */
static bool is_first_in_doubt(const char *yaml, const char *actions, uint8_t targets)
{
	CLEANUP(analysed_end) struct analysed f;
	CLEANUP(vec_release) unknown_list open = {0};
	CLEANUP(named_unknown_release) struct named_unknown named = {0};

	analysed_after(&f, yaml, actions);
	unknowns_list_open(f.model, &open);
	named_unknown_find_among(f.start, &open, (struct harm_filter){0, targets}, &named);
	return named.about.len;
}

static void an_unlisted_quorum__is_no_doubt_about_a_target_that_holds_without_it(void **state)
{
	(void)state;
	assert_true(is_first_in_doubt(CACHES DOWN("c1"), "drain b1", 0));
	assert_false(is_first_in_doubt(CACHES DOWN("c1"), "drain b1", 1 << TARGET_WRITES));
}

/* ---- partitions ---- */

static void an_unlisted_quorum__can_be_on_the_other_side_of_a_partition(void **state)
{
	static const char yaml[] =
		"faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1]}\n"
		"shared: {link: {members: [b], effect: apart}}\nservices:\n"
		"  db: {system: patroni, replicas: [a1, a2, b1, b2]}\n";
	static const char quorum[] = "postgres-patroni-etcd of db: db";

	(void)state;
	assert_doubts(yaml, "isolate b", quorum);
	assert_doubts(yaml, "cut a b", quorum);
	assert_doubts(yaml, "kill link", quorum);
	assert_doubts(yaml, "isolate c", "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_step__only_states_do_harm),
		cmocka_unit_test(an_outage_that_has_ended__counts_unless_the_past_is_ignored),
		cmocka_unit_test(an_outage__lasts_through_steps_elsewhere),
		cmocka_unit_test(another_value__only_counts_with_what_is_left),
		cmocka_unit_test(an_id__is_named_for_the_first_service_that_it_harms_most),
		cmocka_unit_test(a_user__is_in_doubt_with_its_dependency),
		cmocka_unit_test(a_coordinator_without_data__is_a_doubt_of_its_user),
		cmocka_unit_test(an_unseen_shard__can_be_in_the_zone_that_fails),
		cmocka_unit_test(a_service_that_one_unknown_harms__needs_no_set),
		cmocka_unit_test(a_set__can_have_an_unknown_that_harms_another_service_alone),
		cmocka_unit_test(a_location__needs_no_other_unknown_for_a_pause),
		cmocka_unit_test(some_unknowns__are_only_blamed_for_harm_that_needs_them),
		cmocka_unit_test(a_service_that_some_unknowns_do_not_reach__is_not_tried_with_the_rest),
		cmocka_unit_test(an_unlisted_quorum__is_a_doubt_of_its_users_if_an_unknown_machine_ends_it),
		cmocka_unit_test(an_unlisted_quorum__is_no_doubt_about_a_target_that_holds_without_it),
		cmocka_unit_test(an_unlisted_quorum__can_be_on_the_other_side_of_a_partition),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
