/* Tests which of the usual causes explains the harm of a service, and when none of them does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/reasons/harm_cause.h"
#include "lib/analysed.h"
#include "model/names.h"

/* The cause is that of the last service. */
struct known_cause {
	const char *services, *actions, *cause;
};

/* Appends, for example, "too many: 2 of 3 voters, needs 2 @a @b1". */
static void add_cause(struct strbuf *sb, const struct model *m, const struct harm_cause *cause)
{
	static const char *const kinds[] = {
		[HARM_HAS_OTHER_CAUSE] = "other",    [HARM_ALL_FAILED] = "all",
		[HARM_TOO_MANY_FAILED] = "too many", [HARM_PRIMARY_FAILED] = "primary",
		[HARM_WRITES_FAILED] = "writes",     [HARM_IS_ISOLATED] = "isolated",
		[HARM_NO_SIDE] = "no side"};
	static const char *const members[] = {[COUNT_REPLICAS] = "replicas",
	                                      [COUNT_INSTANCES] = "instances",
	                                      [COUNT_VOTERS] = "voters",
	                                      [COUNT_VOTERS_WITH_DATA] = "voters with data"};

	sb_add(sb, kinds[cause->kind]);
	if (cause->kind == HARM_ALL_FAILED || cause->kind == HARM_TOO_MANY_FAILED)
		sb_addf(sb, ": %u of %u %s", cause->ndown, cause->of, members[cause->members]);
	if (cause->kind == HARM_TOO_MANY_FAILED || cause->kind == HARM_NO_SIDE)
		sb_addf(sb, ", needs %u", cause->needed);
	if (cause->kind == HARM_PRIMARY_FAILED && cause->awaits_promotion)
		sb_add(sb, ", awaits promotion");
	ARRAY_EACH(p, cause->places.at, cause->places.len)
		sb_addf(sb, " @%s", *p == NO_PLACE ? "nowhere" : place_name(m, *p));
}

static void add_cause_of_last_service(struct strbuf *sb, const struct analysed *f)
{
	const struct service *sv = &f->model->services[model_count_own_services(f->model) - 1];
	struct outcome_table t;

	outcome_table_init(&t, &(struct outcome_source){.state = f->start});
	CLEANUP(shard_why_release)
	struct shard_why why = state_explain_closest_side(f->start, sv->first_shard);
	const struct harm_cause cause = harm_cause_of(f->start, outcome_line_of(&t, why.shard), &why);

	add_cause(sb, f->model, &cause);
	outcome_table_release(&t);
}

static void assert_causes(const struct known_cause *known, size_t n)
{
	unsigned wrong = 0;

	ARRAY_EACH(k, known, n) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, found = {0};
		struct analysed f;

		sb_addf(&yaml,
		        "faultline: 1\nlevels: [az, node]\n"
		        "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\nservices: {%s}\n",
		        k->services);
		analysed_after(&f, sb_text(&yaml), k->actions);
		add_cause_of_last_service(&found, &f);
		analysed_end(&f);
		if (!strcmp(sb_text(&found), k->cause))
			continue;
		print_error("%s\nafter %s: '%s', not '%s'\n", k->services, k->actions, found.text,
		            k->cause);
		wrong++;
	}
	assert_int_equal(wrong, 0);
}

#define THREE "replicas: [a1, b1, c1]"
#define SIX "replicas: [a1, a2, b1, b2, c1, c2]"
#define ETCD "db: {system: etcd, " THREE "}"
#define WITH_LEARNER "db: {system: etcd, replicas: [a1, b1, c1, {at: c2, role: learner}]}"
#define WITH_ARBITERS \
	"db: {system: mongodb, replicas: [a1, {at: b1, role: arbiter}, {at: c1, role: arbiter}]}"

static void a_lost_quorum__counts_the_members_that_it_is_made_of(void **state)
{
	static const struct known_cause known[] = {
		{ETCD, "kill a b1", "too many: 2 of 3 replicas, needs 2 @a @b1"},
		{ETCD, "kill a b c", "all: 3 of 3 replicas @a @b @c"},
		{WITH_LEARNER, "kill a b", "too many: 2 of 3 voters, needs 2 @a @b"},
		{WITH_LEARNER, "kill a b c1", "all: 3 of 3 voters @a @b @c1"},
		{WITH_ARBITERS, "kill a1", "all: 1 of 1 voters with data @a1"},
		{"db: {system: kafka, min_insync: 2, " THREE "}", "kill b c",
	     "too many: 2 of 3 replicas, needs 2 @b @c"},
		{"db: {system: minio, " THREE "}", "kill b c", "too many: 2 of 3 replicas, needs 2 @b @c"},
		{"web: {system: stateless, replicas: [a1, a2]}", "kill a", "all: 2 of 2 instances @a"},
		{"db: {system: etcd, replicas: [a1]}", "kill a1", "all: 1 of 1 replicas @a1"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void numbers_that_count_something_else__are_no_cause(void **state)
{
	static const struct known_cause known[] = {
		/* zones */
		{"db: {write: majority in most az, " THREE "}", "kill a b", "other"},
		/* the copies of a key, which can be on any of the machines */
		{"db: {system: cassandra, replication_factor: 3, " SIX "}", "kill a1 b1", "other"},
		/* the member that is up, but empty, doesn't vote */
		{ETCD, "kill a1 b1 then replace a1", "other"},
		/* nothing has failed */
		{"db: {write: 3, replicas: [a1, b1]}", "kill c", "other"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void the_places__are_those_of_the_members_that_are_down(void **state)
{
	static const struct known_cause known[] = {
		{ETCD, "kill a1 b1 c2", "too many: 2 of 3 replicas, needs 2 @a1 @b1"},
		{WITH_LEARNER, "kill a1 b1 c2", "too many: 2 of 3 voters, needs 2 @a1 @b1"},
		{"db: {system: etcd, " SIX "}", "kill a1 a2 b1",
	     "too many: 3 of 6 replicas, needs 4 @a1 @a2 @b1"},
		{"db: {system: etcd, " SIX "}", "kill a1 a2 b1 c1", "too many: 4 of 6 replicas, needs 4"},
		{ETCD, "slow c1 100ms then kill a1 b1", "too many: 2 of 3 replicas, needs 2 @a1 @b1"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void the_only_voter__is_a_primary_if_it_has_standbys(void **state)
{
	static const struct known_cause known[] = {
		{"db: {system: primary-standby, " THREE "}", "kill a", "primary, awaits promotion @a"},
		{"db: {system: primary-standby, failover: none, " THREE "}", "kill a", "primary @a"},
		/* its failover isn't manual, but skips the member that is left */
		{"db: {system: patroni, replicas: [a1, {at: b1, role: nofailover}]}", "kill a",
	     "primary @a"},
		/* a witness votes, but is no primary */
		{"db: {system: primary-standby, "
	     "replicas: [a1, {at: b1, role: standby}, {at: c1, role: witness}]}",
	     "kill a c", "all: 2 of 2 voters @a @c"},
		{"db: {system: primary-standby, " THREE "}", "kill a b c", "all: 3 of 3 replicas @a @b @c"},
		{"db: {system: primary-backup, replicas: [a1, {at: b1, role: backup}]}", "kill a",
	     "primary @a"},
		{"db: {system: sync-standby, " THREE "}", "kill a b", "all: 2 of 2 voters @a @b"},
		{"db: {leader: none, replicas: [a1, {at: b1, role: learner}]}", "kill a",
	     "all: 1 of 1 voters @a"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void uncopied_writes__are_the_cause_only_if_nothing_else_is_wrong(void **state)
{
	static const struct known_cause known[] = {
		{"db: {ack: leader, " THREE "}", "kill a1", "writes @a1"},
		{"db: {system: primary-standby, failover: auto, " THREE "}", "kill a", "writes @a"},
		/* no write is missing */
		{ETCD, "kill a1", "other"},
		/* some requests fail, too */
		{"dep: {system: stateless, shards: {g: [a2], h: [c2]}}, "
	     "db: {ack: leader, needs: {dep: pass}, " THREE "}",
	     "kill a", "other"},
		/* those that are back had them only in memory */
		{"db: {flush: 1s, " THREE "}", "kill a b c then heal b c", "other"},
		/* the replica that had the writes is back */
		{"db: {ack: leader, " THREE "}", "kill a1 then heal a1", "other"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void a_shard_that_waits__has_another_cause(void **state)
{
	static const struct known_cause known[] = {
		/* for a dependency */
		{"dep: {system: etcd, replicas: [a2]}, db: {ack: leader, needs: {dep: down}, " THREE "}",
	     "kill a", "other"},
		/* for somebody to start its standby */
		{"db: {system: primary-standby, restart: manual, replicas: [a1, b1]}",
	     "kill a b then heal b", "other"},
		/* for a standby that has returned without its vote */
		{"db: {system: primary-standby, returns_without: vote, replicas: [a1, b1]}",
	     "kill b then heal b then kill a", "other"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

static void a_partition__is_the_cause_if_it_isolates_the_shard_or_divides_its_votes(void **state)
{
	static const struct known_cause known[] = {
		{"db: {system: etcd, replicas: [a1, a2, b1]}", "isolate a", "isolated @a"},
		{ETCD, "isolate a then isolate b", "no side, needs 2"},
		{ETCD, "isolate a", "other"},
		/* the voters that are up reach each other */
		{ETCD, "isolate c2 then kill a b", "other"},
		/* it counts zones */
		{"db: {write: majority in most az, " THREE "}", "isolate a then isolate b",
	     "no side, needs 0"},
		/* a side has the votes, but too few of them acknowledge */
		{"db: {system: mongodb, w: majority, replicas: [a1, a2, b1, b2, {at: c1, role: arbiter}]}",
	     "isolate a", "other"},
		/* the members reach each other, but not their dependency */
		{"dep: {system: stateless, replicas: [a1, b2]}, "
	     "db: {system: etcd, needs: {dep: {mode: pass, in: az}}, " THREE "}",
	     "cut a b", "other"},
		/* only a later shard of the line is isolated */
		{"web: {system: stateless, shards: {g: [b1, b2], h: [a1, a2]}}", "isolate a", "other"},
		/* its requests fail inside, too */
		{"dep: {system: stateless, shards: {g: [a2], h: [c2]}}, "
	     "db: {system: etcd, needs: {dep: pass}, replicas: [a1]}",
	     "isolate a", "other"},
	};

	(void)state;
	assert_causes(known, COUNT_OF(known));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_quorum__counts_the_members_that_it_is_made_of),
		cmocka_unit_test(numbers_that_count_something_else__are_no_cause),
		cmocka_unit_test(the_places__are_those_of_the_members_that_are_down),
		cmocka_unit_test(the_only_voter__is_a_primary_if_it_has_standbys),
		cmocka_unit_test(uncopied_writes__are_the_cause_only_if_nothing_else_is_wrong),
		cmocka_unit_test(a_shard_that_waits__has_another_cause),
		cmocka_unit_test(a_partition__is_the_cause_if_it_isolates_the_shard_or_divides_its_votes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
