#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "words/reason_words.h"
#include "words/why_words.h"

struct fixture {
	struct model *model;
	struct engine *engine;
	struct state *state;
	struct arena arena;
};

static void begin(struct fixture *f, const char *topology, const char *service)
{
	struct strbuf yaml = {0};

	sb_addf(&yaml, "faultline: 1\nlevels: [dc, node]\ntopology: %s\nservices: {s: %s}\n", topology, service);
	*f = (struct fixture){ .model = given_model(sb_text(&yaml)) };
	f->engine = engine_new(f->model);
	f->state = state_new(f->engine);
	sb_release(&yaml);
}

static void end(struct fixture *f)
{
	state_free(f->state);
	engine_free(f->engine);
	model_free(f->model);
	arena_release(&f->arena);
}

static void act(struct fixture *f, const char *actions)
{
	step_list steps = given_steps(f->model, actions, &f->arena);

	for (size_t i = 0; i < steps.len; i++)
		state_step(f->state, &steps.at[i], NULL);
	vec_free(&steps);
}

typedef void piece(struct strbuf *sb, const struct shard_why *w);

static void assert_piece(struct fixture *f, piece *say, const char *expected)
{
	struct replica_why replicas[8];
	struct strbuf sb = {0};
	struct shard_why w = { .replicas = replicas };

	state_why(f->state, 0, &w);
	say(&sb, &w);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void assert_why(const char *topology, const char *service, const char *actions, const char *expected)
{
	struct fixture f;

	begin(&f, topology, service);
	act(&f, actions);
	assert_piece(&f, why_sentence, expected);
	end(&f);
}

#define THREE "{a: [n1], b: [n2], c: [n3]}"
#define SIX "{a: [a1, a2, a3], b: [b1, b2, b3]}"

/* ---- everything is up ---- */

static void with_all_alive__it_says_so(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "", "all 3 replicas are up");
	assert_why(THREE, "{replicas: [n1, n2]}", "", "both replicas are up");
	assert_why(THREE, "{replicas: [n1]}", "", "its only replica is up");
}

static void a_shard_at_risk__says_that_one_more_death_can_stop_it(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "kill a",
	           "2 of 3 replicas are up; losing one more can cause an outage");
}

static void a_degraded_shard__counts_what_is_live(void **state)
{
	(void)state;
	assert_why(SIX, "{replicas: [a1, a2, a3, b1, b2]}", "kill a1", "4 of 5 replicas are up");
}

/* ---- writes and reads ---- */

static void a_shortage_that_stops_writes_and_reads__is_said_once(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "drain a b", "only 1 of the 2 replicas needed to read or write is "
	                                                           "available");
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "drain a b c", "none of the 2 replicas needed to read or write is "
	                                                             "available");
}

static void a_read_only_shard__says_that_reads_go_on(void **state)
{
	(void)state;
	assert_why(THREE, "{read: 1, replicas: [n1, n2, n3]}", "drain a b",
	           "only 1 of the 2 replicas needed to write is available; reads continue");
}

static void a_write_only_shard__says_that_writes_go_on(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 1, ack: 1, read: 3, replicas: [n1, n2, n3]}", "drain a",
	           "only 2 of the 3 replicas needed to read are available; writes continue");
}

static void reads_that_may_be_old__are_told(void **state)
{
	(void)state;
	assert_why(THREE, "{stale: serve, replicas: [n1, n2, n3]}", "drain a b",
	           "only 1 of the 2 replicas needed to read or write is available; the remaining replicas may serve stale "
	           "reads");
	assert_why(THREE, "{stale: serve, read: 3, write: 1, ack: 1, replicas: [n1, n2, n3]}", "drain a",
	           "only 2 of the 3 replicas needed to read are available; the remaining replicas may serve stale reads; "
	           "writes continue");
}

static void where_replicas_in_sync_acknowledge__these_are_counted(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 2, read: 1, ack: insync, replicas: [n1, n2, n3]}", "drain a b",
	           "only 1 of the 2 in-sync replicas needed to write is available; reads continue");
}

static void a_single_vote__is_spoken_of_in_the_singular(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1]}", "drain a", "its only replica is unavailable");
}

static void an_expression_beyond_what_is_configured__says_so(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 4, read: 1, replicas: [n1, n2, n3]}", "",
	           "4 replicas are needed to write, but only 3 are configured; reads continue");
	assert_why(THREE, "{write: 2, read: 1, replicas: [n1]}", "",
	           "2 replicas are needed to write, but only 1 is configured; reads continue");
}

static void an_acknowledgement_of_its_own__is_named(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 1, ack: 2, read: 1, replicas: [n1, n2, n3]}", "drain a b",
	           "only 1 of the 2 replicas needed to acknowledge a write is available; reads continue");
}

static void each_domain__names_the_one_that_falls_short(void **state)
{
	(void)state;
	assert_why(SIX, "{write: majority in each dc, read: 1, replicas: [a1, a2, a3, b1, b2, b3]}", "drain b1 b2",
	           "b has only 1 of the 2 replicas required in each dc to write; reads continue");
}

static void a_local_quorum__tells_part_from_none(void **state)
{
	static const char service[] =
		"{leader: none, write: majority in local dc, read: 1, replicas: [a1, a2, a3, b1, b2, b3]}";

	(void)state;
	assert_why(SIX, service, "drain b", "only 1 of 2 domains at level dc has enough replicas to write: b has 0 of 2");
	assert_why(SIX, service, "drain b a1 a2",
	           "no domain at level dc has enough replicas to write, 1 is needed: a has 1 of 2; reads continue");
}

static void some_domains_of_many__are_counted(void **state)
{
	(void)state;
	assert_why(SIX, "{write: majority in 2 dc, read: 1, replicas: [a1, a2, a3, b1, b2, b3]}", "drain b1 b2",
	           "1 of 2 domains at level dc has enough replicas to write, 2 are needed: b has 1 of 2; reads continue");
}

static void one_domain_of_a_level__is_told_by_its_votes(void **state)
{
	static const char service[] = "{leader: none, write: majority in local dc, read: 1, replicas: [a1, a2, a3]}";
	struct fixture f;

	(void)state;
	begin(&f, SIX, service);
	act(&f, "drain a1");
	assert_piece(&f, why_write, "2 of 3 replicas in a are available, 2 are needed to write");
	end(&f);
	assert_why(SIX, service, "drain a1 a2", "only 1 of the 2 replicas needed in a to write is available; reads continue");
}

static void enough_domains__still_name_the_one_with_least_to_spare(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, SIX, "{write: majority in 1 dc, replicas: [a1, a2, a3, b1, b2, b3]}");
	assert_piece(&f, why_write, "2 of 2 domains at level dc have enough replicas to write, 1 is needed");
	act(&f, "drain b2");
	assert_piece(&f, why_write,
	             "2 of 2 domains at level dc have enough replicas to write, 1 is needed: b has 2 of 3 and needs 2");
	end(&f);
}

static void votes_without_data__are_no_replicas_in_sync(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 2, read: 1, ack: insync, replicas: [n1, n2, {at: n3, role: arbiter}]}", "drain a b",
	           "only 1 of the 2 voters needed to write is available; no available replica is known to have the latest "
	           "data");
}

static void terms_that_read_alike__are_said_once(void **state)
{
	(void)state;
	assert_why(THREE, "{write: majority and 2, read: 2, replicas: [n1, n2, n3]}", "drain a b",
	           "only 1 of the 2 replicas needed to read or write is available");
	assert_why(SIX, "{leader: none, write: majority in local dc, read: majority in local dc, "
	           "replicas: [a1, a2, a3, b1, b2, b3]}", "drain b",
	           "only 1 of 2 domains at level dc has enough replicas to read or write: b has 0 of 2");
}

/* ---- data ---- */

static void lost_newest_writes__count_who_had_them(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "kill a b",
	           "only 1 of the 2 replicas needed to read or write is available; recent writes may be lost: 2 of the 3 "
	           "replicas that acknowledged writes are down");
}

static void a_dead_leader__took_what_it_alone_acknowledged(void **state)
{
	(void)state;
	assert_why(THREE, "{write: 1, read: 1, ack: leader, replicas: [n1, n2, n3]}", "kill a",
	           "2 of 3 replicas are up; recent writes may be lost: the leader has failed, and only it was "
	           "guaranteed to have them; the service has resumed, so the missing writes are permanently lost");
}

static void only_followers_left__says_how_far_behind(void **state)
{
	(void)state;
	assert_why(THREE, "{lag: 5s, failover: none, replicas: [n1, {at: n2, role: standby}]}", "kill a",
	           "the primary is unavailable; the only remaining copy was lagging by up to 5 s");
	assert_why(THREE, "{failover: none, replicas: [n1, {at: n2, role: standby}]}", "kill a",
	           "the primary is unavailable; the only remaining copy was lagging by an "
	           "unknown amount");
}

static void a_backup_left__says_how_old(void **state)
{
	(void)state;
	assert_why(THREE, "{every: 24h, restore: 4h, replicas: [n1, {at: n2, role: backup}]}", "kill a",
	           "the primary is unavailable; only a backup remains, up to 24 h old; waiting "
	           "for a restore from backup");
}

static void nothing_left__says_so(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1]}", "kill a",
	           "its only replica is unavailable; no copy of the data is up, and there is no "
	           "backup");
}

static void too_few_pieces_of_coded_data__are_counted(void **state)
{
	(void)state;
	assert_why(SIX, "{rebuild: 3, write: 3, read: 3, leader: none, replicas: [a1, a2, a3, b1]}", "kill a1 a2",
	           "only 2 of the 3 replicas needed to read or write are available; only 2 of the 3 members needed to "
	           "reconstruct the data are up, and there is no backup");
}

static void an_earlier_loss__is_told_from_one_of_this_step(void **state)
{
	(void)state;
	assert_why(THREE, "{leader: none, write: 1, read: 1, replicas: [n1, n2, n3]}", "kill a then drain b",
	           "1 of 3 replicas is up; losing one more can cause an outage; recent writes may have been lost in an "
	           "earlier step");
	assert_why(THREE, "{write: 1, read: 1, replicas: [n1, n2, n3]}", "kill a then heal",
	           "all 3 replicas are up; the service resumed without its most recent writes; they are permanently lost");
}

static void data_of_a_stateless_shard__can_not_be_lost(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, THREE, "{rebuild: 0, write: 1, read: 1, leader: none, replicas: [n1, n2]}");
	act(&f, "kill a b");
	assert_piece(&f, why_data, "the service stores no data");
	end(&f);
}

/* ---- reported events ---- */

static void a_promotion__is_told(void **state)
{
	(void)state;
	assert_why(THREE, "{lag: 0, replicas: [n1, {at: n2, role: standby}]}", "drain a",
	           "1 of 2 replicas is up; losing one more can cause an outage; a standby was promoted");
}

static void a_standby_that_only_votes__did_not_take_over(void **state)
{
	(void)state;
	assert_why(THREE, "{lag: 0, ack: insync, write: 2, read: 1, replicas: [n1, n2, {at: n3, role: standby}]}", "drain b",
	           "2 of 3 replicas are up; losing one more can cause an outage; a standby replaced a voter");
	assert_why(THREE, "{lag: 0, ack: insync, write: 2, read: 1, replicas: [n1, n2, {at: n3, role: standby}]}", "drain a",
	           "2 of 3 replicas are up; losing one more can cause an outage; a standby replaced a voter");
	assert_why(SIX, "{lag: 0, write: 3, replicas: [a1, a2, a3, {at: b1, role: standby}, {at: b2, role: standby}]}",
	           "drain a2 a3", "3 of 5 replicas are up; losing one more can cause an outage; standbys replaced voters");
}

static void writes_that_no_disk_had__are_told_so(void **state)
{
	(void)state;
	assert_why(THREE, "{flush: 5s, replicas: [n1, n2, n3]}", "kill a b c then heal",
	           "all 3 replicas are up; recent writes may be lost: all 3 replicas that acknowledged them were killed "
	           "before they flushed them to disk; the service has resumed, so the missing writes are permanently lost");
	assert_why(THREE, "{flush: 5s, replicas: [n1]}", "kill a then heal",
	           "its only replica is up; recent writes may be lost: the only replica that acknowledged them was "
	           "killed before it flushed them to disk; the service has resumed, so the missing writes are permanently "
	           "lost");
}

static void replicas_that_wait__name_those_that_they_need(void **state)
{
	(void)state;
	assert_why(THREE, "{system: kafka, replicas: [n1, n2, n3]}", "kill a then drain b c then heal a",
	           "1 replica waits to start until one of node n2 and node n3 is back, or an operator starts the service "
	           "with 'accept'");
	assert_why(THREE, "{system: kafka, replicas: [n1, n2, n3]}", "kill a then drain b and kill c then heal a",
	           "1 replica waits to start until node n2 is back, or an operator starts the service with 'accept'");
	assert_why(THREE, "{restart: manual, replicas: [n1, n2, n3]}", "drain a b c then heal a",
	           "1 replica waits to start until node n2 and node n3 are back, and an operator starts the service with "
	           "'accept'");
	assert_why(THREE, "{restart: manual, replicas: [n1, n2, n3]}", "drain a b c then heal a b",
	           "2 replicas wait until an operator starts the service with 'accept'");
	/* the component has all voters, also one that failed earlier */
	assert_why(THREE, "{restart: component, replicas: [n1, n2, n3]}", "kill a then kill b c then heal b c",
	           "2 replicas wait to start until node n1 is back, or an operator starts the service with 'accept'");
	assert_why(THREE, "{restart: component, replicas: [n1, n2, n3]}", "kill a b then heal and isolate c",
	           "3 replicas wait until the partition ends, or an operator starts the service with 'accept'");
}

static void a_shard_that_an_operator_can_help__waits_for_one(void **state)
{
	(void)state;
	assert_why(THREE, "{failover: manual, operator: 30m, replicas: [n1, {at: n2, role: standby}]}", "drain a",
	           "the primary is unavailable; waiting for an operator");
}

static void a_fallback__is_told(void **state)
{
	(void)state;
	assert_why(THREE, "{write: all, read: 1, fallback: {after: 60s, write: any, read: any, ack: any}, replicas: [n1, n2]}",
	           "kill b", "1 of 2 replicas is up; losing one more can cause an outage; it is running in fallback "
	                     "mode: write 'all' relaxed to 'any'");
	assert_why(THREE, "{write: 2, read: 2, ack: insync, fallback: {after: 60s, write: 1, read: 1}, replicas: [n1, n2, n3]}",
	           "kill b c", "1 of 3 replicas is up; losing one more can cause an outage; it is running in fallback "
	                       "mode: write '2' relaxed to '1', read '2' relaxed to '1'");
}

static void a_fallback_that_helps_no_more__is_not_run_on(void **state)
{
	(void)state;
	assert_why(THREE, "{write: all, read: 1, fallback: {after: 60s, write: any, read: any, ack: any}, replicas: [n1, n2]}",
	           "drain b then drain a", "no replica is available to read or write; fallback mode is "
	                                   "active: write 'all' relaxed to 'any'");
}

/* ---- partitions ---- */

static void replicas_that_are_cut_off__are_counted(void **state)
{
	(void)state;
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "isolate c",
	           "2 of 3 replicas are up, 1 is unreachable; losing one more can cause an outage");
	assert_why(THREE, "{replicas: [n1, n2, n3]}", "isolate b and isolate c",
	           "only 1 of the 2 replicas needed to read or write is available; 2 replicas are unreachable");
}

static void a_split_brain__names_its_sides(void **state)
{
	(void)state;
	assert_why(THREE, "{fencing: none, lag: 0, replicas: [n1, {at: n2, role: standby}]}", "cut a b",
	           "split brain: the sides of n1 and n2 each accept writes; when the partition heals, only one side's "
	           "writes are kept; as seen from n1, 1 of 2 replicas is up, 1 is unreachable");
	assert_why(THREE, "{fencing: none, leader: none, write: 1, read: 1, replicas: [n1, n2]}", "cut a b",
	           "diverged: the sides of n1 and n2 each accept writes, and merge them when the partition heals; as "
	           "seen from n1, 1 of 2 replicas is up, 1 is unreachable");
	assert_why(THREE, "{fencing: none, leader: none, write: 1, read: 1, replicas: [n1, n2, n3]}",
	           "isolate a and isolate b",
	           "diverged: the sides of n1, n2 and n3 each accept writes, and merge them when the partition heals; as "
	           "seen from n1, 1 of 3 replicas is up, 2 are unreachable");
}

static void the_end_of_a_split__costs_one_side_its_writes(void **state)
{
	(void)state;
	assert_why(THREE, "{fencing: none, lag: 0, replicas: [n1, {at: n2, role: standby}]}", "cut a b then join a b",
	           "both replicas are up; the service resumed without its most recent writes; they are permanently lost; "
	           "the partition healed, and only one side's writes were kept");
}

/* ---- dependencies ---- */

/*
 * Uses a shard in zone c that needs another service. Zones a and b have the majority of that
 * service.
 */
static void assert_why_needing(const char *needs, const char *actions, const char *expected)
{
	struct strbuf service = {0};

	sb_addf(&service, "{needs: %s, replicas: [c1, c2, c3]}, pd: {replicas: [a1, b1, c1]}", needs);
	assert_why("{a: [a1], b: [b1], c: [c1, c2, c3]}", sb_text(&service), actions, expected);
	sb_release(&service);
}

static void a_needed_service_that_is_down__is_named(void **state)
{
	(void)state;
	assert_why_needing("[pd]", "drain a b", "its dependency pd is not readable");
	assert_why_needing("{pd: down}", "drain a b", "its dependency pd is not readable");
	assert_why_needing("{pd: read-only}", "drain a b", "its dependency pd is not accepting writes; reads continue");
}

static void a_shortage_of_its_own__is_named_beside_it(void **state)
{
	(void)state;
	assert_why_needing("[pd]", "drain a b c2 c3",
	                   "its dependency pd is not readable; only 1 of the 2 replicas needed to read or write is available");
}

static void a_frozen_shard__says_what_can_not_be_decided(void **state)
{
	(void)state;
	assert_why_needing("{pd: freeze}", "drain a b",
	                   "all 3 replicas are up; no new leader can be elected while its dependency pd is not accepting "
	                   "writes");
	assert_why_needing("{pd: freeze}", "drain a b then kill c1",
	                   "it lost its leader and can't elect a new one while its dependency pd is not accepting "
	                   "writes; reads continue");
}

static void a_standby_that_may_not_take_over__says_what_keeps_it(void **state)
{
	(void)state;
	assert_why("{a: [a1], b: [b1], c: [c1]}", "{lag: 1s, needs: {deciders: freeze}, replicas: [a1, {at: b1, role: standby}]}, "
	           "deciders: {rebuild: 0, replicas: [c1]}", "kill c then kill a",
	           "the primary is unavailable; no standby can be promoted while its dependency "
	           "deciders is not accepting writes; the only remaining copy was lagging by up to 1 s");
	assert_why("{a: [a1], b: [b1], c: [c1]}", "{needs: {deciders: freeze}, write: 2, read: 1, replicas: [a1, b1], "
	           "fallback: {after: 1s, write: 1, ack: 1}}, deciders: {rebuild: 0, replicas: [c1]}", "drain c then drain a",
	           "only 1 of the 2 replicas needed to write is available; it can't switch to fallback mode while its "
	           "dependency deciders is not accepting writes; reads continue");
}

static void where_nobody_leads__no_leader_is_missed(void **state)
{
	(void)state;
	assert_why("{a: [a1], c: [c1]}", "{leader: none, rebuild: 0, needs: {panel: freeze}, replicas: [a1]}, "
	           "panel: {replicas: [c1]}", "drain c",
	           "its only instance is up");
}

static void reads_made_old_by_a_need__name_it(void **state)
{
	(void)state;
	assert_why("{a: [a1, a2], b: [b1], c: [c1]}", "{rebuild: 0, needs: [db], replicas: [c1]}, "
	           "db: {stale: serve, replicas: [a1, a2, b1]}", "drain a",
	           "its dependency db is not accepting writes; its dependency db is serving stale reads");
}

static void replicas_that_a_need_keeps_back__are_counted(void **state)
{
	static const char beside[] = "{leader: none, rebuild: 0, write: 1, read: 1, needs: {db: {mode: down, in: dc}}, "
		"replicas: [a2, b2]}, db: {groups: {a: [a1], b: [b1]}}";

	(void)state;
	assert_why("{a: [a1, a2], b: [b1, b2]}", beside, "drain a1",
	           "1 of 2 instances is up; losing one more can cause an outage; 1 instance is not serving: service db is "
	           "unavailable in its own dc");
	assert_why("{a: [a1, a2], b: [b1, b2]}", beside, "drain a1 b1",
	           "no instance is available to run; 2 instances are not serving: service db is "
	           "unavailable in their own dc");
	assert_why("{a: [a1], b: [b1]}", "{needs: {keys: start}, replicas: [a1]}, keys: {replicas: [b1]}",
	           "drain a b then heal a", "1 replica can't start until its dependency keys is accepting writes");
}

static void a_need_that_is_out_of_hearing__is_told_from_one_that_is_down(void **state)
{
	(void)state;
	assert_why_needing("{pd: read-only}", "isolate c",
	                   "its dependency pd is not writable from this side of the partition; reads continue");
}

static void one_need_of_several__is_the_one_that_is_named(void **state)
{
	(void)state;
	assert_why("{a: [a1], b: [b1], c: [c1]}",
	           "{needs: [pd, dns], replicas: [c1]}, pd: {replicas: [a1]}, dns: {replicas: [b1]}", "drain b",
	           "its dependency dns is not readable");
}

static void a_need_that_is_met_in_part__is_counted(void **state)
{
	(void)state;
	assert_why("{a: [a1], b: [b1], c: [c1]}",
	           "{needs: {pd: down}, replicas: [c1]}, pd: {groups: {one: [a1], two: [b1]}}", "drain b",
	           "only 1 of 2 shards of its dependency pd is readable");
}

static void assert_first_link(const char *actions, const char *expected)
{
	struct fixture f;
	struct strbuf sb = {0};

	begin(&f, "{a: [a1], b: [b1], c: [c1, c2, c3]}",
	      "{needs: [app], replicas: [c1]}, app: {needs: {db: read-only}, replicas: [c2]}, "
	      "db: {needs: {etcd: read-only}, replicas: [c3]}, etcd: {replicas: [a1, b1, c1]}");
	act(&f, actions);
	assert_int_equal(why_first_link(&sb, f.state, 1), expected != NULL);
	assert_string_equal(sb_text(&sb), expected ? expected : "");
	sb_release(&sb);
	end(&f);
}

static void a_chain_of_needs__is_followed_to_the_first_link_that_broke(void **state)
{
	(void)state;
	assert_first_link("", NULL);
	assert_first_link("drain a b", "etcd: only 1 of the 2 replicas needed to read or write is available");
	assert_first_link("drain c3", "db: its only replica is unavailable");
	assert_first_link("isolate c2", "db: available, but unreachable from this side of the partition");
}

static bool why_start_circle(struct strbuf *sb, const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

	reasons_for_start_circle(&reasons, s);
	sb_add_reasons(sb, &reasons);
	return reasons.all.len;
}

static void assert_circle(const char *services, const char *expected)
{
	struct fixture f;
	struct strbuf circle = {0}, link = {0};

	begin(&f, "{a: [a1], b: [b1], c: [c1]}", services);
	act(&f, "kill a b c");
	assert_false(why_start_circle(&circle, f.state, 0));
	act(&f, "heal");
	assert_int_equal(why_start_circle(&circle, f.state, 0), expected != NULL);
	assert_string_equal(sb_text(&circle), expected ? expected : "");
	assert_int_equal(why_first_link(&link, f.state, 0), expected != NULL);
	assert_string_equal(sb_text(&link), expected ? expected : "");
	sb_release(&circle);
	sb_release(&link);
	end(&f);
}

static void services_that_wait_for_each_other_to_start__are_named(void **state)
{
	(void)state;
	assert_circle("{needs: {dns: start}, replicas: [a1]}, dns: {needs: {s: start}, replicas: [b1]}",
	              "services s and dns are waiting for each other to start; an operator must start one of them with "
	              "'accept'");
	/* through a service that would run, and from outside the circular dependency */
	assert_circle("{needs: {dns: start}, replicas: [a1]}, dns: {needs: [auth], replicas: [b1]}, "
	              "auth: {needs: {dns: start}, replicas: [c1]}",
	              "services dns and auth are waiting for each other to start; an operator must start one of them "
	              "with 'accept'");
	assert_circle("{needs: {dns: start}, replicas: [a1]}, dns: {replicas: [b1]}", NULL);
}

/* ---- forecasts of accept ---- */

static void assert_accept(const char *service, const char *actions, const char *expected)
{
	struct fixture f;
	struct strbuf sb = {0};
	struct outcome then;

	begin(&f, THREE, service);
	act(&f, actions);
	then = state_outcome_if_accepted(f.state, 0);
	assert_int_equal(then.accepted, expected != NULL);
	if (then.accepted)
		why_accept(&sb, &then);
	assert_string_equal(sb_text(&sb), expected ? expected : "");
	act(&f, "accept s");
	assert_int_equal(state_outcome(f.state, 0)->writes, then.writes);
	assert_int_equal(state_outcome(f.state, 0)->loss.verdict, then.loss.verdict);
	assert_int_equal(state_outcome(f.state, 0)->loss.rpo, then.loss.rpo);
	sb_release(&sb);
	end(&f);
}

static void an_accept__says_before_what_it_costs(void **state)
{
	(void)state;
	assert_accept("{replicas: [n1, n2, n3]}", "", NULL);
	assert_accept("{replicas: [n1, n2, n3]}", "kill a b c", NULL);
	assert_accept("{replicas: [n1, n2, n3]}", "drain a b", "writes resume; no acknowledged write is lost");
	assert_accept("{replicas: [n1, n2, n3]}", "kill a b",
	              "writes resume; recent writes are permanently lost (RPO unbounded)");
	assert_accept("{lag: 30s, failover: manual, replicas: [n1, {at: n2, role: standby}]}", "kill a",
	              "writes resume; writes missing from the remaining copies are permanently lost (RPO 30 s)");
}

/* ---- single functions ---- */

static void pieces__say_how_things_stand_when_nothing_is_wrong(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, THREE, "{replicas: [n1, n2, n3]}");
	assert_piece(&f, why_write, "3 of 3 replicas are available, 2 are needed to write");
	assert_piece(&f, why_read, "3 of 3 replicas are available, 2 are needed to read");
	assert_piece(&f, why_data, "every acknowledged write is on a surviving replica");
	act(&f, "kill a");
	assert_piece(&f, why_data, "every acknowledged write is still on a surviving replica, although 1 of 3 is down");
	end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(with_all_alive__it_says_so),
		cmocka_unit_test(a_shard_at_risk__says_that_one_more_death_can_stop_it),
		cmocka_unit_test(a_degraded_shard__counts_what_is_live),
		cmocka_unit_test(a_shortage_that_stops_writes_and_reads__is_said_once),
		cmocka_unit_test(a_read_only_shard__says_that_reads_go_on),
		cmocka_unit_test(a_write_only_shard__says_that_writes_go_on),
		cmocka_unit_test(reads_that_may_be_old__are_told),
		cmocka_unit_test(where_replicas_in_sync_acknowledge__these_are_counted),
		cmocka_unit_test(a_single_vote__is_spoken_of_in_the_singular),
		cmocka_unit_test(an_expression_beyond_what_is_configured__says_so),
		cmocka_unit_test(an_acknowledgement_of_its_own__is_named),
		cmocka_unit_test(each_domain__names_the_one_that_falls_short),
		cmocka_unit_test(a_local_quorum__tells_part_from_none),
		cmocka_unit_test(some_domains_of_many__are_counted),
		cmocka_unit_test(one_domain_of_a_level__is_told_by_its_votes),
		cmocka_unit_test(enough_domains__still_name_the_one_with_least_to_spare),
		cmocka_unit_test(votes_without_data__are_no_replicas_in_sync),
		cmocka_unit_test(terms_that_read_alike__are_said_once),
		cmocka_unit_test(lost_newest_writes__count_who_had_them),
		cmocka_unit_test(a_dead_leader__took_what_it_alone_acknowledged),
		cmocka_unit_test(only_followers_left__says_how_far_behind),
		cmocka_unit_test(a_backup_left__says_how_old),
		cmocka_unit_test(nothing_left__says_so),
		cmocka_unit_test(too_few_pieces_of_coded_data__are_counted),
		cmocka_unit_test(an_earlier_loss__is_told_from_one_of_this_step),
		cmocka_unit_test(data_of_a_stateless_shard__can_not_be_lost),
		cmocka_unit_test(a_promotion__is_told),
		cmocka_unit_test(a_standby_that_only_votes__did_not_take_over),
		cmocka_unit_test(writes_that_no_disk_had__are_told_so),
		cmocka_unit_test(replicas_that_wait__name_those_that_they_need),
		cmocka_unit_test(a_shard_that_an_operator_can_help__waits_for_one),
		cmocka_unit_test(a_fallback__is_told),
		cmocka_unit_test(a_fallback_that_helps_no_more__is_not_run_on),
		cmocka_unit_test(replicas_that_are_cut_off__are_counted),
		cmocka_unit_test(a_split_brain__names_its_sides),
		cmocka_unit_test(the_end_of_a_split__costs_one_side_its_writes),
		cmocka_unit_test(a_needed_service_that_is_down__is_named),
		cmocka_unit_test(a_shortage_of_its_own__is_named_beside_it),
		cmocka_unit_test(a_frozen_shard__says_what_can_not_be_decided),
		cmocka_unit_test(a_standby_that_may_not_take_over__says_what_keeps_it),
		cmocka_unit_test(where_nobody_leads__no_leader_is_missed),
		cmocka_unit_test(reads_made_old_by_a_need__name_it),
		cmocka_unit_test(replicas_that_a_need_keeps_back__are_counted),
		cmocka_unit_test(a_need_that_is_out_of_hearing__is_told_from_one_that_is_down),
		cmocka_unit_test(one_need_of_several__is_the_one_that_is_named),
		cmocka_unit_test(a_need_that_is_met_in_part__is_counted),
		cmocka_unit_test(a_chain_of_needs__is_followed_to_the_first_link_that_broke),
		cmocka_unit_test(services_that_wait_for_each_other_to_start__are_named),
		cmocka_unit_test(an_accept__says_before_what_it_costs),
		cmocka_unit_test(pieces__say_how_things_stand_when_nothing_is_wrong),
	};

	return cmocka_run_group_tests_name("why", tests, NULL, NULL);
}
