/* Tests loading services: systems, requirements, dependencies and shards. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/loaded.h"
#include "model/names.h"
#include "model/topology.h"

static void a_service__lays_its_fields_over_its_system_and_that_over_what_it_is_like(void **state)
{
	struct model *m = load_valid(whole_file);
	const struct service *s = loaded_service(m, "orders");

	(void)state;
	assert_string_equal(s->sem.system, "kk");
	assert_string_equal(s->sem.quorums.write.text, "2");
	assert_string_equal(s->sem.quorums.read.text, "majority in local az");
	assert_int_equal(s->sem.quorums.read.terms[0].level, 2);
	assert_int_equal(s->sem.quorums.ack_rule, ACK_INSYNC);
	assert_true(s->sem.lag == 2000000);
	assert_true(s->sem.detect == 10000000);
	assert_true(s->sem.backup_interval == DURATION_NONE);
	assert_true(semantics_serve_stale(&s->sem) && s->sem.has_leader && !s->sem.has_fallback);
	assert_int_equal(s->sem.min_fragments, 1);
	assert_int_equal(s->quorum_pos.line, 29);
	assert_int_equal(s->quorum_pos.col, 10);
	assert_int_equal(s->pos.line, 27);
	model_free(m);
}

static void a_service_without_a_system__is_raft(void **state)
{
	struct model *m = load_valid(whole_file);
	const struct service *s = loaded_service(m, "meta");

	(void)state;
	assert_string_equal(s->sem.system, "raft");
	assert_string_equal(s->sem.quorums.write.text, "majority");
	assert_string_equal(s->sem.quorums.ack.text, "majority");
	assert_int_equal(s->quorum_pos.line, s->pos.line);
	assert_true(s->sem.has_fallback);
	assert_true(s->sem.fallback_after == 60000000);
	assert_string_equal(s->sem.fallback.write.text, "1");
	assert_string_equal(s->sem.fallback.read.text, "majority");
	assert_string_equal(s->sem.fallback.ack.text, "1");
	model_free(m);
}

static void an_empty_fallback__takes_the_systems_away(void **state)
{
	struct model *m =
		load_valid("faultline: 1\nlevels: [n]\ntopology: [n]\nsystems: {k: {fallback: {write: any}}}\n"
	               "services: {s: {system: k, replicas: [n]}, t: {system: k, fallback: , replicas: [n]}}\n");

	(void)state;
	assert_true(loaded_service(m, "s")->sem.has_fallback);
	assert_false(loaded_service(m, "t")->sem.has_fallback);
	model_free(m);
}

static void no_fallback__overrides_that_of_a_system(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [n]\ntopology: [n]\n"
	                             "systems:\n"
	                             "  k: {params: {timeout: 10s}, fallback: {after: $timeout, write: any}}\n"
	                             "  strict: {like: k, fallback: none}\n"
	                             "services:\n"
	                             "  s: {system: k, replicas: [n]}\n"
	                             "  none: {system: k, fallback: none, replicas: [n]}\n"
	                             "  never: {system: k, timeout: never, replicas: [n]}\n"
	                             "  strict: {system: strict, replicas: [n]}\n"
	                             "  again: {system: strict, fallback: {after: 1m, write: 1}, replicas: [n]}\n");
	static const char *const without[] = { "none", "never", "strict" };

	(void)state;
	assert_true(loaded_service(m, "s")->sem.fallback_after == 10000000);
	assert_true(loaded_service(m, "again")->sem.has_fallback);
	for (size_t i = 0; i < sizeof(without) / sizeof(*without); i++)
		assert_false(loaded_service(m, without[i])->sem.has_fallback);
	model_free(m);
}

static void members_that_come_and_go__and_memory_are_said_by_systems_and_services(void **state)
{
	struct model *m = load_valid(
		"faultline: 1\nlevels: [n]\ntopology: [n]\n"
		"systems:\n"
		"  k:\n"
		"    params: {min_quorum: 3, sync: 10s, may_lose: {default: never, choices: {never: manual, always: auto}}}\n"
		"    electorate: live\n"
		"    floor: $min_quorum\n"
		"    flush: $sync\n"
		"    unclean: $may_lose\n"
		"    failover: quorum\n"
		"services:\n"
		"  plain: {replicas: [n]}\n"
		"  s: {system: k, replicas: [n]}\n"
		"  t: {system: k, min_quorum: 5, sync: 2m, may_lose: always, failover: none, replicas: [n]}\n"
		"  u: {system: k, electorate: configured, flush: 0, replicas: [n]}\n");
	const struct semantics *plain = &loaded_service(m, "plain")->sem, *s = &loaded_service(m, "s")->sem;
	const struct semantics *t = &loaded_service(m, "t")->sem, *u = &loaded_service(m, "u")->sem;

	(void)state;
	assert_false(semantics_count_current_members(plain) || plain->unclean || plain->flush);
	assert_int_equal(plain->floor, 1);
	assert_true(semantics_count_current_members(s) && !s->unclean && s->flush == 10000000);
	assert_int_equal(s->floor, 3);
	assert_int_equal(s->failover, FAILOVER_QUORUM);
	assert_true(semantics_count_current_members(t) && t->unclean && t->flush == 120000000);
	assert_int_equal(t->floor, 5);
	assert_int_equal(t->failover, FAILOVER_NONE);
	assert_false(semantics_count_current_members(u) || u->flush);
	model_free(m);
}

static void what_members_do__is_said_by_systems_and_services(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [n]\ntopology: [n]\n"
	                             "systems:\n"
	                             "  k: {empty: votes, restart: all, partial: pause}\n"
	                             "  old: {params: {restart: 5m, empty: 3}, restore: $restart, rebuild: $empty}\n"
	                             "services:\n"
	                             "  plain: {replicas: [n]}\n"
	                             "  s: {system: k, replicas: [n]}\n"
	                             "  t: {system: k, empty: waits, restart: quorum, partial: serve, replicas: [n]}\n"
	                             "  u: {system: old, restart: 7m, replicas: [n]}\n");
	const struct semantics *plain = &loaded_service(m, "plain")->sem, *s = &loaded_service(m, "s")->sem;
	const struct semantics *t = &loaded_service(m, "t")->sem, *u = &loaded_service(m, "u")->sem;

	(void)state;
	assert_false(plain->empty != EMPTY_WAITS || plain->restart == RESTART_ALL || plain->pauses);
	assert_true(s->empty != EMPTY_WAITS && s->restart == RESTART_ALL && s->pauses);
	assert_false(t->empty != EMPTY_WAITS || t->restart == RESTART_ALL || t->pauses);
	/* the system's parameter has priority, because older files use it */
	assert_int_equal(u->restore, 7 * 60 * (duration)1000000);
	assert_int_equal(u->min_fragments, 3);
	assert_false(u->restart == RESTART_ALL || u->empty != EMPTY_WAITS);
	model_free(m);
}

static void survive__accepts_any_name_of_a_level(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [a+b, then, and, '2', node]\ntopology: {w: {x: {y: {z: [n]}}}}\n"
		"services: {s: {survive: [a+b, 2 a+b + then, and then then, '2', 2 2 then 2 + node], replicas: [n]}}\n");
	const struct service *s = loaded_service(m, "s");

	(void)state;
	assert_int_equal(s->nsurvive, 5);
	assert_int_equal(s->survive[0].steps[0].terms[0].level, 1);
	assert_int_equal(s->survive[1].steps[0].terms[0].count, 2);
	assert_int_equal(s->survive[1].steps[0].terms[1].level, 2);
	assert_int_equal(s->survive[2].nsteps, 2);
	assert_int_equal(s->survive[2].steps[1].terms[0].level, 2);
	assert_int_equal(s->survive[3].steps[0].terms[0].level, 4);
	assert_int_equal(s->survive[4].steps[0].terms[0].count, 2);
	assert_int_equal(s->survive[4].steps[1].terms[0].count, 1);
	assert_int_equal(s->survive[4].steps[1].nterms, 2);
	model_free(m);
}

static void requirements__keep_their_kinds_and_places(void **state)
{
	struct model *m = load_valid(whole_file);
	const struct service *s = loaded_service(m, "orders");

	(void)state;
	assert_int_equal(s->nspread, 3);
	assert_int_equal(s->spread[0].kind, SPREAD_AT_MOST);
	assert_int_equal(s->spread[1].kind, SPREAD_EVEN);
	assert_int_equal(s->spread[2].kind, SPREAD_AT_LEAST);
	assert_int_equal(s->spread[2].level, LEVEL_SHARED);
	assert_int_equal(s->spread[2].count, 2);
	assert_int_equal(s->spread[1].pos.col, 27);
	assert_int_equal(s->nsurvive, 3);
	assert_string_equal(s->survive[1].text, "2 rack + node then region");
	assert_true(s->survive[1].targets[TARGET_WRITES] && !s->survive[1].targets[TARGET_DATA]);
	assert_int_equal(s->survive[1].nsteps, 2);
	assert_int_equal(s->survive[1].steps[0].nterms, 2);
	assert_int_equal(s->survive[1].steps[0].terms[0].count, 2);
	assert_int_equal(s->survive[1].steps[1].terms[0].level, 1);
	assert_true(s->survive[2].targets[TARGET_DATA] && !s->survive[2].targets[TARGET_READS]);
	assert_true(s->rpo.set && s->rpo.limit == 0 && s->rto.limit == 30000000);
	assert_int_equal(s->rto.pos.line, 35);
	assert_int_equal(s->nneeds, 1);
	assert_int_equal(s->needs[0].mode, NEED_FREEZE);
	assert_string_equal(str_text(m->strings, m->services[s->needs[0].service].name), "meta");
	model_free(m);
}

static void spread__may_be_a_level(void **state)
{
	struct model *m = load_valid(TREE "services: {s: {replicas: [n1], spread: dc}}\n");
	const struct service *s = loaded_service(m, "s");

	(void)state;
	assert_int_equal(s->nspread, 1);
	assert_int_equal(s->spread[0].level, 1);
	assert_true(s->spread[0].kind == SPREAD_AT_MOST && s->spread[0].count == 1);
	model_free(m);
}

/* Editors and file systems encode accents in different ways. */
static void names__are_equal_however_their_accents_are_composed(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [n]\ntopology: [caf\xc3\xa9, zu\xcc\x88rich]\n"
	                             "services: {\xc3\xa9: {replicas: [cafe\xcc\x81, z\xc3\xbcrich]}}\n");

	(void)state;
	assert_int_equal(loaded_domain(m, "cafe\xcc\x81"), loaded_domain(m, "caf\xc3\xa9"));
	assert_string_equal(place_name(m, loaded_domain(m, "zu\xcc\x88rich")), "z\xc3\xbcrich");
	assert_int_equal(service_named(m, "e\xcc\x81", 3), 0);
	assert_int_equal(shard_named(m, 0, "e\xcc\x81", 3), 0);
	model_free(m);
}

/* ---- dependencies ---- */

static void needs__have_mode_count_and_level(void **state)
{
	struct model *m = load_valid(TREE "services:\n"
	                                  "  t: {replicas: [n1]}\n"
	                                  "  u: {replicas: [n2]}\n"
	                                  "  listed: {replicas: [n1], needs: [t, u]}\n"
	                                  "  worded: {replicas: [n1], needs: {t: read-only, u: }}\n"
	                                  "  full: {replicas: [n1, {at: a, role: learner}], needs: {t: {mode: down, of: "
	                                  "all, in: dc}, u: {in: dc, of: any}}}\n"
	                                  "  frozen: {replicas: [b], needs: {t: {mode: freeze, of: all}, u: start}}\n");
	static const struct { const char *service; enum need_mode mode[2]; bool all[2]; uint8_t level[2]; } expected[] = {
		{ "listed", { NEED_PASS, NEED_PASS }, { false, false }, { 0, 0 } },
		{ "worded", { NEED_READ_ONLY, NEED_PASS }, { false, false }, { 0, 0 } },
		{ "full", { NEED_DOWN, NEED_PASS }, { true, false }, { 1, 1 } },
		{ "frozen", { NEED_FREEZE, NEED_START }, { true, false }, { 0, 0 } },
	};

	(void)state;
	for (size_t i = 0; i < sizeof(expected) / sizeof(*expected); i++) {
		const struct service *s = loaded_service(m, expected[i].service);
		assert_int_equal(s->nneeds, 2);
		for (int n = 0; n < 2; n++) {
			assert_int_equal(s->needs[n].mode, expected[i].mode[n]);
			assert_int_equal(s->needs[n].all, expected[i].all[n]);
			assert_int_equal(s->needs[n].level, expected[i].level[n]);
		}
	}
	model_free(m);
}

static void a_circle_of_needs__may_have_a_start_in_it(void **state)
{
	struct model *m = load_valid(TREE "services:\n"
	                                  "  a: {replicas: [n1], needs: {b: start, a: start}}\n"
	                                  "  b: {replicas: [n2], needs: {c: down}}\n"
	                                  "  c: {replicas: [n3], needs: [a]}\n");

	(void)state;
	assert_int_equal(loaded_service(m, "a")->needs[1].mode, NEED_START);
	assert_int_equal(loaded_service(m, "c")->needs[0].mode, NEED_PASS);
	model_free(m);
}

/* ---- shards ---- */

static void shards__have_their_replicas_in_listed_order_with_ranges_expanded(void **state)
{
	struct model *m = load_valid(whole_file);
	uint32_t shard = loaded_shard(m, "orders", "o-1");

	(void)state;
	assert_int_equal(loaded_service(m, "orders")->nshards, 4);
	assert_int_equal(shard_size(m, shard), 5);
	assert_int_equal(shard_places(m, shard)[1], loaded_domain(m, "k-4"));
	assert_int_equal(shard_places(m, shard)[3], loaded_domain(m, "us-a/rack-2/n-09"));
	assert_int_equal(shard_roles(m, shard)[1], ROLE_WITNESS);
	assert_int_equal(shard_roles(m, shard)[3], ROLE_VOTER);
	assert_int_equal(shard_roles(m, shard)[4], ROLE_LEARNER);
	assert_int_equal(m->shards[shard].line, 37);
	assert_int_equal(m->shards[shard].col, 7);
	assert_int_equal(shard_size(m, loaded_shard(m, "meta", "meta")), 3);
	model_free(m);
}

static void shards_by_rule__are_numbered_and_stand_where_the_rule_does(void **state)
{
	static const char text[] =
		"faultline: 1\nlevels: [az, rack, node]\ntopology: {'az-(1..3)': {'r-(1..2)': ['n-(1..3)']}}\n"
		"services:\n"
		"  kv:\n"
		"    groups:\n"
		"      generate: &rule {count: 30, roles: [voter, voter, witness], spread: {az: 2, rack: 1}, in: [az-1, az-3]}\n"
		"  racks: {groups: {generate: {<<: *rule, level: rack, count: 5, in: [az-1, az-2], spread: []}}}\n"
		"  again: {groups: {<<: {generate: {count: 2, replicas: 1}}, generate: *rule}}\n"
		"  list: {groups: {generate: [az-1/r-1/n-1]}}\n";
	struct model *m;

	(void)state;
	m = load_valid("faultline: 1\nlevels: [az, rack]\ntopology: {'az-(1..3)': ['r-(1..2)']}\n"
	               "services: {racks: {groups: {generate: {count: 5, replicas: 2, level: rack, in: az-2}}}}\n");
	for (uint32_t shard = 0; shard < 5; shard++)
		for (uint32_t i = 0; i < 2; i++)
			assert_true(domain_contains(m, loaded_domain(m, "az-2"), shard_places(m, shard)[i]));
	model_free(m);

	m = load_valid(text);
	const struct service *kv = loaded_service(m, "kv");
	assert_int_equal(kv->nshards, 30);
	assert_int_equal(loaded_shard(m, "kv", "kv-0"), kv->first_shard);
	assert_int_equal(loaded_shard(m, "kv", "kv-29"), kv->first_shard + 29);
	for (uint32_t shard = kv->first_shard; shard < kv->first_shard + kv->nshards; shard++) {
		const domain_id *at = shard_places(m, shard);

		assert_int_equal(shard_size(m, shard), 3);
		assert_int_equal(shard_roles(m, shard)[2], ROLE_WITNESS);
		assert_int_equal(m->shards[shard].line, 7);
		assert_int_equal(m->shards[shard].col, 7);
		for (int i = 0; i < 3; i++) {
			assert_false(domain_contains(m, loaded_domain(m, "az-2"), at[i]));
			assert_int_equal(m->domains[at[i]].level, 3);
			assert_int_not_equal(m->domains[at[i]].parent, m->domains[at[(i + 1) % 3]].parent);
		}
	}
	assert_int_equal(loaded_service(m, "racks")->nshards, 5);
	assert_int_equal(loaded_service(m, "again")->nshards, 30);
	assert_memory_equal(shard_places(m, loaded_shard(m, "again", "again-7")), shard_places(m, loaded_shard(m, "kv", "kv-7")),
	                    3 * sizeof(domain_id));
	assert_int_equal(loaded_service(m, "list")->nshards, 1);
	model_free(m);
}

static void followers__vote_where_another_leads_or_nobody_does(void **state)
{
	struct model *m = load_valid(
		TREE "services:\n"
			 "  led: {replicas: [{at: n1, role: follower}, n2]}\n"
			 "  leaderless: {leader: none, replicas: [{at: 'n(1..3)', role: follower}]}\n"
			 "  placed: {groups: {generate: {count: 5, roles: [follower, voter, learner]}}}\n"
			 "  placed-leaderless: {leader: none, groups: {generate: {count: 5, roles: [follower, follower]}}}\n");

	(void)state;
	assert_int_equal(shard_roles(m, loaded_service(m, "led")->first_shard)[0], ROLE_FOLLOWER);
	assert_int_equal(shard_roles(m, loaded_service(m, "leaderless")->first_shard)[2], ROLE_FOLLOWER);
	assert_int_equal(shard_roles(m, loaded_service(m, "placed")->first_shard + 4)[0], ROLE_FOLLOWER);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_service__lays_its_fields_over_its_system_and_that_over_what_it_is_like),
		cmocka_unit_test(a_service_without_a_system__is_raft),
		cmocka_unit_test(an_empty_fallback__takes_the_systems_away),
		cmocka_unit_test(no_fallback__overrides_that_of_a_system),
		cmocka_unit_test(members_that_come_and_go__and_memory_are_said_by_systems_and_services),
		cmocka_unit_test(what_members_do__is_said_by_systems_and_services),
		cmocka_unit_test(survive__accepts_any_name_of_a_level),
		cmocka_unit_test(requirements__keep_their_kinds_and_places),
		cmocka_unit_test(spread__may_be_a_level),
		cmocka_unit_test(names__are_equal_however_their_accents_are_composed),
		cmocka_unit_test(needs__have_mode_count_and_level),
		cmocka_unit_test(a_circle_of_needs__may_have_a_start_in_it),
		cmocka_unit_test(shards__have_their_replicas_in_listed_order_with_ranges_expanded),
		cmocka_unit_test(shards_by_rule__are_numbered_and_stand_where_the_rule_does),
		cmocka_unit_test(followers__vote_where_another_leads_or_nobody_does),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
