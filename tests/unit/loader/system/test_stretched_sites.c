/* Tests what the loader concludes from the sites of a service with `stretched_over`. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "model/level_names.h"
#include "model/model.h"
#include "model/shard.h"
#include "model/unknowns.h"

#define WITNESS "{at: w, role: witness}"
#define STRETCHED(members) "system: stretch-cluster, replicas: [" members ", " WITNESS "]"
#define TWO_SHARDS(x, y) \
	"system: stretch-cluster, shards: {x: [" x ", " WITNESS "], y: [" y ", " WITNESS "]}"

struct example {
	const char *service; /* its fields */
	const char *expected;
};

typedef void describe_fn(struct strbuf *sb, const struct model *m);

static void assert_example(const struct example *e, describe_fn *describe)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(sb_release) struct strbuf found = {0};

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [region, az, rack, host]\ntopology:\n"
	        "  r1: {a: {k1: [a1, a2], k2: [a3]}, b: {k3: [b1, b2]}}\n"
	        "  r2: {c: {k4: [c1]}, d: {k5: [d1]}, e: {k6: [w, w2]}}\n"
	        "systems:\n"
	        "  plain: {write: majority, fallback: {after: 30s, ack: any}}\n"
	        "  sites: {stretched_over: az}\n"
	        "  patient: {like: plain, stretched_over: az}\n"
	        "services: {s: {%s}}\n",
	        e->service);
	struct model *m = given_model(sb_text(&yaml));

	describe(&found, m);
	if (strcmp(sb_text(&found), e->expected) != 0)
		fail_msg("%s: '%s' instead of '%s'", e->service, sb_text(&found), e->expected);
	model_free(m);
}

static void describe_level(struct strbuf *sb, const struct model *m)
{
	sb_add(sb, level_label(m, m->services->sem.stretched_over));
}

static void the_level_of_sites__separates_the_voters_with_data(void **state)
{
	static const struct example all[] = {
		{STRETCHED("a1, b1"), "az"},
		{STRETCHED("a1, c1"), "az"},
		{STRETCHED("a1, b1, c1"), "az"},
		{STRETCHED("a1, a3"), "rack"},
		{STRETCHED("a1, a2"), "host"},
		{STRETCHED("a1, a2, {at: b1, role: follower}"), "az"},
		{STRETCHED("a1, a2, {at: b1, role: learner}"), "host"},
		{STRETCHED("a1, a2, {at: b1, role: backup}"), "host"},
		{STRETCHED("a1, a2, {at: b1, role: Mediator}"), "host"},
		{TWO_SHARDS("a1, a2", "a1, b1"), "az"},
		{STRETCHED("a1"), "az"},     /* no level does, so the witness counts */
		{STRETCHED("a1, k1"), "az"}, /* a rack is no second host */
	};

	(void)state;
	ARRAY_EACH(example, all, COUNT_OF(all))
		assert_example(example, describe_level);
}

static void describe_doubt(struct strbuf *sb, const struct model *m)
{
	ARRAY_EACH(unknown, m->unknowns, m->nunknowns)
		if (!strcmp(unknown->id, "s-unequal-sites"))
			sb_add(sb, strstr(unknown->text, "with"));
	assert_int_equal(shard_semantics(m, 0)->trusts_either_count, sb->len > 0);
}

static void only_two_sites_of_unequal_size__raise_a_doubt(void **state)
{
	static const struct example all[] = {
		{STRETCHED("a1, b1, a2, a3"), "with 3 and 1 hosts"},
		{STRETCHED("a1, b1, b2"), "with 1 and 2 hosts"},
		{TWO_SHARDS("a1, b1", "a1, a2, b1"), "with 2 and 1 hosts"},
		{STRETCHED("a1, b1, a2, b2"), ""},
		{STRETCHED("a1, a2, b1, c1"), ""},
		{STRETCHED("a1, a2") ", site: az", ""},
		{STRETCHED("a1, b1, {at: a2, role: learner}"), ""},
		{STRETCHED("a1, b1, {at: a2, role: witness}"), ""},
		{"system: plain, replicas: [a1, a2, b1]", ""},
	};

	(void)state;
	ARRAY_EACH(example, all, COUNT_OF(all))
		assert_example(example, describe_doubt);
}

static void describe_fallback(struct strbuf *sb, const struct model *m)
{
	sb_add(sb, shard_semantics(m, 0)->has_fallback ? "kept" : "dropped");
	assert_int_equal(m->services->sem.has_fallback, shard_semantics(m, 0)->has_fallback);
}

static void an_ack_that_never_holds__has_no_fallback(void **state)
{
	static const struct example all[] = {
		{STRETCHED("a1, b1"), "kept"},
		{STRETCHED("a1, a2") ", site: az", "dropped"},
		{STRETCHED("a1, b1") ", ack: any in 3 az", "dropped"},
		{STRETCHED("a1, b1, c1, d1") ", ack: any in 4 az", "kept"},
		{STRETCHED("a1, b1") ", ack: 2", "kept"},
		{STRETCHED("a1, b1") ", ack: 3", "dropped"},
		{STRETCHED("a1, b1, {at: c1, role: learner}") ", ack: 3", "dropped"},
		{STRETCHED("a1, b1, {at: c1, role: learner}") ", ack: majority", "kept"},
		{STRETCHED("a1, b1, {at: c1, role: backup}") ", ack: majority", "kept"},
		{STRETCHED("a1, b1, {at: w2, role: witness}") ", ack: majority", "dropped"},
		{STRETCHED("a1, b1") ", ack: all in any az", "kept"},
		{STRETCHED("a1, b1") ", write: 3, ack: insync", "kept"},
		{"system: plain, replicas: [a1, b1], ack: 3", "kept"},
	};

	(void)state;
	ARRAY_EACH(example, all, COUNT_OF(all))
		assert_example(example, describe_fallback);
}

static void add_if_sites_vote(struct strbuf *sb, const char *name, const struct expr *e)
{
	ARRAY_EACH(term, e->terms, e->nterms)
		if (term->site_level)
			sb_addf(sb, "%s%s", sb->len ? ", " : "", name);
}

static void describe_votes(struct strbuf *sb, const struct model *m)
{
	const struct semantics *sem = shard_semantics(m, 0);

	add_if_sites_vote(sb, "write", &sem->quorums.write);
	add_if_sites_vote(sb, "read", &sem->quorums.read);
	add_if_sites_vote(sb, "ack", &sem->quorums.ack);
	add_if_sites_vote(sb, "later write", &sem->fallback.write);
	add_if_sites_vote(sb, "later read", &sem->fallback.read);
	add_if_sites_vote(sb, "later ack", &sem->fallback.ack);
}

static void sites__vote_in_each_majority_of_write_and_read(void **state)
{
	static const struct example all[] = {
		{"system: sites, replicas: [a1, b1]", "write, read"},
		{"system: patient, replicas: [a1, b1]", "write, read, later write, later read"},
		{"system: sites, replicas: [a1, b1], read: 2", "write"},
		{"system: sites, replicas: [a1, b1], write: majority in each az", "read"},
		{"system: sites, replicas: [a1, a2, b1, b2], replication_factor: 3", ""},
		{"system: plain, replicas: [a1, b1]", ""},
	};

	(void)state;
	ARRAY_EACH(example, all, COUNT_OF(all))
		assert_example(example, describe_votes);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_level_of_sites__separates_the_voters_with_data),
		cmocka_unit_test(only_two_sites_of_unequal_size__raise_a_doubt),
		cmocka_unit_test(an_ack_that_never_holds__has_no_fallback),
		cmocka_unit_test(sites__vote_in_each_majority_of_write_and_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
