/* Tests which outages a product may avoid by recounting its votes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "analysis/unknowns/fixed_votes.h"
#include "lib/given.h"
#include "lib/stories.h"

#define HOSTS \
	"faultline: 1\nlevels: [site, host]\n" \
	"topology: {a: [s1, s2], b: [s3, s4], c: [s5, w]}\nservices:\n"
#define DRBD HOSTS "  disk: {system: drbd, quorum: majority, "
#define GROUP HOSTS "  ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, "

static const char three_disks[] = DRBD "replicas: [s1, s2, s3]}\n"
									   "  web: {system: stateless, replicas: [s1, s2, s3]}\n";

static bool has_outage_by_fixed_votes(const struct model *m, const char *actions)
{
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	bool rests = false;

	play_actions(s, actions);
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		rests |= outage_rests_on_fixed_votes(s, u);
	state_free(s);
	engine_free(e);
	return rests;
}

static bool may_recount(const char *yaml, const char *actions)
{
	struct model *m = given_model(yaml);

	assert_true(model_has_fixed_votes(m));
	const bool rests = has_outage_by_fixed_votes(m, actions);

	model_free(m);
	return rests;
}

static void votes__can_be_lost_in_any_way(void **state)
{
	(void)state;
	assert_true(may_recount(three_disks, "drain s3 then drain s2"));
	assert_true(may_recount(three_disks, "kill b then kill s2"));
	assert_true(may_recount(three_disks, "isolate s3 then isolate s2"));
	assert_true(may_recount(three_disks, "cut a b then drain s2"));
	assert_true(may_recount(three_disks, "stop disk s3 then stop disk s2"));
	assert_true(may_recount(three_disks, "drain s3 s4 then drain s2 s5"));
}

static void votes_lost_at_once__are_not_recounted(void **state)
{
	(void)state;
	assert_false(may_recount(three_disks, "drain s3 s2"));
	assert_false(may_recount(three_disks, "drain s4 then drain s3 s2"));
	assert_false(may_recount(three_disks, "stop web s3 then drain s3 s2"));
	assert_false(may_recount(three_disks, "stop disk s4 then drain s3 s2"));
	assert_false(may_recount(three_disks, "slow s3 10ms then drain s3 s2"));
	assert_false(may_recount(three_disks, "cut s4 s5 then drain s3 s2"));
	assert_false(may_recount(DRBD "replicas: [s1, s2, s3, {at: s4, role: backup}]}\n",
	                         "drain s4 then drain s3 s2"));
}

static void a_cut__is_the_same_in_both_directions(void **state)
{
	(void)state;
	assert_int_equal(may_recount(three_disks, "cut s4 s3 then drain s3 s2"),
	                 may_recount(three_disks, "cut s3 s4 then drain s3 s2"));
}

static void a_recount__needs_a_member_that_can_serve(void **state)
{
	static const char with_witness[] = GROUP "replicas: [s1, s3, {at: w, role: witness}]}\n";

	(void)state;
	assert_false(may_recount(three_disks, "drain s3 then drain a"));
	assert_true(may_recount(with_witness, "drain s3 then drain w"));
	assert_false(may_recount(with_witness, "drain s3 then drain s1"));
}

static void a_recount__ends_no_other_outage(void **state)
{
	static const char on_storage[] = HOSTS
		"  nas: {system: stateless, replicas: [w]}\n"
		"  vms: {system: vm-cluster, manager: hyper-v, needs: {nas: down},\n"
		"        replicas: [s1, s2, s3, s4, s5]}\n";
	static const char with_secondaries[] = GROUP
		"required_synchronized_secondaries_to_commit: 2,\n"
		"       replicas: [s1, s2, s3, s4, {at: w, role: witness}]}\n";

	(void)state;
	assert_false(may_recount(on_storage, "drain s5 then drain s4 w"));
	assert_false(may_recount(with_secondaries, "drain s4 then drain s3"));
}

static void a_recount__concerns_each_own_shard(void **state)
{
	static const char volumes[] = DRBD "shards: {one: [s1, s2, s5], two: [s1, s3, s4]}}\n"
									   "  db: {system: etcd, replicas: [s1, s3, w]}\n";

	(void)state;
	assert_true(may_recount(volumes, "drain s5 then drain s2"));
	assert_true(may_recount(volumes, "drain s4 then drain s3"));
	assert_false(may_recount(volumes, "drain w then drain s3"));
}

static void a_separate_cluster__has_the_votes_of_its_user(void **state)
{
	static const char separate[] = GROUP "needs: {cluster: down, dns: start}, replicas: [s1, s2]}\n"
										 "  cluster: {system: raft, replicas: [s1, s2, s3]}\n"
										 "  dns: {system: raft, replicas: [s4, s5, w]}\n";
	static const char own_votes[] = DRBD "needs: {db: down}, replicas: [s1, s2, s3]}\n"
										 "  db: {system: raft, replicas: [s4, s5, w]}\n";

	(void)state;
	assert_true(may_recount(separate, "drain s3 then drain s2"));
	assert_false(may_recount(separate, "drain s3 s2"));
	assert_false(may_recount(separate, "drain s3"));
	assert_false(may_recount(separate, "drain s4 then drain s5"));
	assert_false(may_recount(own_votes, "drain s4 then drain s5"));
}

static void other_products__keep_their_votes(void **state)
{
	struct model *m = given_model(HOSTS "  db: {system: etcd, replicas: [s1, s2, s3]}\n");

	(void)state;
	assert_false(model_has_fixed_votes(m));
	assert_false(has_outage_by_fixed_votes(m, "drain s3 then drain s2"));
	model_free(m);
}

static void fixed_votes__can_be_assumed(void **state)
{
	struct model *m = given_model(three_disks);

	(void)state;
	assert_true(model_assume(m, "*-fixed-votes"));
	assert_false(has_outage_by_fixed_votes(m, "drain s3 then drain s2"));
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(votes__can_be_lost_in_any_way),
		cmocka_unit_test(votes_lost_at_once__are_not_recounted),
		cmocka_unit_test(a_cut__is_the_same_in_both_directions),
		cmocka_unit_test(a_recount__needs_a_member_that_can_serve),
		cmocka_unit_test(a_recount__ends_no_other_outage),
		cmocka_unit_test(a_recount__concerns_each_own_shard),
		cmocka_unit_test(a_separate_cluster__has_the_votes_of_its_user),
		cmocka_unit_test(other_products__keep_their_votes),
		cmocka_unit_test(fixed_votes__can_be_assumed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
