/*
 * Tests whether maintenance is allowed, with known results, and with the twin and all further
 * failures.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "advice/adviser.h"
#include "analysis/can/maintenance.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/stories.h"
#include "model/names.h"
#include "model/unknowns.h"
#include "reference/twin.h"

#define SEED 20261221u
#define ACCEPTED ((duration)10 * 1000 * 1000) /* microseconds; for services without an RTO */

/* ---- known results ---- */

struct asked {
	struct model *m;
	struct engine *e;
	struct state *s;
	struct arena arena;
	step_list steps;
	struct maintenance_question q;
	struct maintenance_result a;
};

/* Checks the last step of `actions`. */
static void ask(struct asked *a, struct model *m, const char *actions, uint32_t headroom)
{
	*a = (struct asked){.m = m, .e = engine_new(m)};
	a->steps = given_steps(m, actions, &a->arena);
	a->s = state_new(a->e);
	for (size_t i = 0; i + 1 < a->steps.len; i++)
		state_step(a->s, &a->steps.at[i], NULL);
	a->q = (struct maintenance_question){
		.start = a->s, .step = &a->steps.at[a->steps.len - 1], .pause = DURATION_NONE, .headroom = headroom,
	};
	maintenance_check(&a->q, &a->a);
	advise_maintenance(&a->q, &(struct model_text){0}, &a->a);
}

static void end(struct asked *a)
{
	maintenance_release(&a->a);
	state_free(a->s);
	engine_free(a->e);
	vec_free(&a->steps);
	arena_release(&a->arena);
	model_free(a->m);
}

static void one_misplaced_shard__is_named_with_its_move(void **state)
{
	struct asked a;

	(void)state;
	ask(&a, given_topology("kafka-like"), "drain b-rack-1", 0);
	assert_false(a.a.allowed);
	assert_int_equal(a.a.harmed.len, 1);
	assert_int_equal(a.a.harmed.at[0].harm, HARM_WRITES);
	assert_int_equal(a.a.edits->change.nedits, 1);
	assert_string_equal(place_name(a.m, a.a.edits->change.edits[0].from), "b06");
	assert_string_equal(place_name(a.m, a.a.edits->change.edits[0].to), "b03");
	ARRAY_EACH(note, a.a.edits->notes, a.a.edits->nnotes)
		assert_int_not_equal(note->kind, NOTE_REMAINS);
	assert_int_equal(a.a.instead.len, 3);
	assert_string_equal(place_name(a.m, a.a.instead.at[0].place), "b-rack-2");
	assert_false(a.a.instead.at[0].whole);
	assert_string_equal(place_name(a.m, a.a.instead.at[1].place), "us-east-1a");
	assert_true(a.a.instead.at[1].whole);
	end(&a);
}

static void a_safe_drain__names_the_worst_next_failure(void **state)
{
	struct asked a;

	(void)state;
	ask(&a, given_topology("kafka-like"), "drain b-rack-2", 0);
	assert_true(a.a.allowed);
	assert_int_equal(a.a.no_spare.len, 30);
	assert_true(a.a.risk.keep_up.len > 0);
	assert_int_equal(a.a.next.total.count[IMPACT_STOP], 20);
	end(&a);
}

static const char five[] = "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1]}\nservices:\n"
                           "  etcd: {system: etcd, replicas: [a1, a2, b1, b2, c1]}\n";

/* A limit that is counted again after each removal would also allow the third one. */
static void the_third_of_five__is_refused(void **state)
{
	struct asked a;

	(void)state;
	ask(&a, given_model(five), "drain a1", 0);
	assert_true(a.a.allowed);
	end(&a);
	ask(&a, given_model(five), "drain a1 then drain a2", 0);
	assert_true(a.a.allowed);
	end(&a);
	ask(&a, given_model(five), "drain a1 then drain a2 then drain b1", 0);
	assert_false(a.a.allowed);
	assert_int_equal(a.a.returns.len, 1);
	assert_string_equal(place_name(a.m, a.a.returns.at[0].place), "a1");
	end(&a);
	ask(&a, given_model(five), "drain a1 and drain a2 and drain b1", 0);
	assert_false(a.a.allowed);
	assert_int_equal(a.a.part.len, 2);
	end(&a);
}

static const char sled[] = "faultline: 1\nlevels: [sled, zone]\ntopology: {s1: [z1, z2], s2: [z3], s3: [z4]}\nservices:\n"
                           "  db: {system: raft, replicas: [z1, z2, z3]}\n";

static void replicas_that_go_down_together__count_together(void **state)
{
	struct asked a;

	(void)state;
	ask(&a, given_model(sled), "drain s1", 0);
	assert_false(a.a.allowed);
	assert_int_equal(a.a.edits->change.nedits, 1);
	end(&a);
	ask(&a, given_model(sled), "drain s2", 0);
	assert_true(a.a.allowed);
	end(&a);
	ask(&a, given_model(sled), "drain s2", 1);
	assert_true(a.a.allowed); /* s1 stops the service even without the maintenance */
	end(&a);
	ask(&a, given_model(sled), "drain z3", 1);
	assert_false(a.a.allowed);
	assert_int_equal(a.a.harmed.at[0].harm, HARM_HEADROOM);
	end(&a);
}

#define TWO_OF_THREE_IN_ONE_ZONE \
	"faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1]}\nservices:\n" \
	"  db: {system: raft, replicas: [a1, a2, b1]}\n"

static void moves__say_what_remains(void **state)
{
	static const char hopeless[] = TWO_OF_THREE_IN_ONE_ZONE "  each: {write: all, replicas: [a1, b1, b2, c1]}\n",
	                  needing[] = TWO_OF_THREE_IN_ONE_ZONE "  app: {needs: {db: down}, replicas: [b1, b2, c1]}\n";
	struct asked a;

	(void)state;
	ask(&a, given_model(hopeless), "drain a", 0);
	assert_int_equal(a.a.harmed.len, 2);
	assert_string_equal(a.a.edits->notes[a.a.edits->nnotes - 1].text, "each would stop");
	end(&a);
	ask(&a, given_model(needing), "drain a", 0);
	assert_int_equal(a.a.harmed.len, 2);
	assert_int_equal(a.a.edits->change.nedits, 1);
	end(&a);
}

static void domains_instead__are_allowed_with_headroom_at_their_own_level(void **state)
{
	struct asked a, other;

	(void)state;
	ask(&a, given_topology("raft-two-azs"), "drain a-1", 1);
	assert_true(a.a.instead.len > 0);
	VEC_EACH(choice, &a.a.instead) {
		CLEANUP(sb_release) struct strbuf actions = {0};

		sb_addf(&actions, "drain %s", place_name(a.m, choice->place));
		ask(&other, given_topology("raft-two-azs"), sb_text(&actions), 1);
		assert_true(other.a.allowed);
		end(&other);
	}
	end(&a);
}

/* ---- comparison with the twin ---- */

static bool works(const struct outcome *o)
{
	return availability_serves(o->writes) && availability_serves(o->reads) && !o->split;
}

/* Returns whether a domain with a replica of the shard was up, and is down after the last step. */
static bool takes_replica(const struct asked *q, uint32_t shard)
{
	for (uint32_t i = 0; i < shard_size(q->m, shard); i++) {
		domain_id d = shard_places(q->m, shard)[i];

		if (!state_gone(q->s, d) && state_gone(q->a.after, d))
			return true;
	}
	return false;
}

static bool harms(const struct asked *q, const struct twin *was, const struct twin *is, uint32_t shard)
{
	const struct time_requirement *rto = &q->m->services[model_service_of(q->m, shard)].rto;
	struct outcome a = twin_outcome(was, shard), b = twin_outcome(is, shard);
	bool pauses = availability_serves(a.writes) && b.rto && b.rto != a.rto &&
	              (b.rto == DURATION_NONE || (rto->set ? b.rto > rto->limit : b.rto >= ACCEPTED));

	return b.writes > a.writes || b.reads > a.reads || b.loss.verdict > a.loss.verdict ||
	       (b.split && !a.split) || pauses ||
	       (!works(&a) && (b.live < a.live || takes_replica(q, shard)));
}

static struct twin *played(const struct model *m, const step_list *steps, size_t n)
{
	struct twin *t = twin_new(m);

	for (size_t i = 0; i < n; i++)
		twin_step(t, &steps->at[i]);
	twin_step(t, &(struct step){NULL, 0});
	return t;
}

/*
 * Returns whether the last step harms no shard. `unclear` is set if a shard had already lost
 * writes, serves only some clients or waits for a dependency, because the twin doesn't show whether
 * it loses more.
 */
static bool is_harmless(const struct asked *q, bool *ret_unclear)
{
	const struct model *m = q->m;
	const step_list *steps = &q->steps;
	struct twin *was = played(m, steps, steps->len - 1), *is = played(m, steps, steps->len - 1);
	bool harmless = true;

	twin_step(is, &steps->at[steps->len - 1]);
	*ret_unclear = false;
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		struct outcome o = twin_outcome(was, shard);

		*ret_unclear |= o.loss.verdict != DATA_SAFE && o.loss.verdict != DATA_LOST;
		*ret_unclear |= o.loss.verdict == DATA_LOST && availability_serves(o.writes); /* it has new writes */
		*ret_unclear |= o.writes == AVAILABLE_PARTIAL || o.reads == AVAILABLE_PARTIAL;
		*ret_unclear |= !availability_serves(o.writes) &&
		                m->services[model_service_of(m, shard)].nneeds;
		harmless &= !harms(q, was, is, shard);
	}
	twin_free(was);
	twin_free(is);
	return harmless;
}

/* Appends a last step that drains or kills one or two domains of a level. */
static void add_question(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	const char *verb = rng_percent(r, 70) ? "drain" : "kill";

	sb_addf(sb, "%s%s d%u", sb->len ? " then " : "", verb, (unsigned)rng_below(r, p->ndomains));
	if (rng_percent(r, 30))
		sb_addf(sb, " and %s d%u", verb, (unsigned)rng_below(r, p->ndomains));
}

/*
 * An open unknown about where replicas are in a zone can only turn a yes into a no, and is named.
 */
static void assert_unknown_only_refuses(const char *yaml, const char *actions, bool as_stated)
{
	struct asked a;

	ask(&a, given_model(yaml), actions, 0);
	assert_true(a.a.allowed == (as_stated && !a.a.unknowns.len));
	end(&a);
}

static void answers__are_those_of_the_twin(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));
	uint32_t refused = 0, rounds = random_cases(2000);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0; round < rounds; round++) {
		CLEANUP(sb_release) struct strbuf text = {0}, actions = {0};
		struct plan plan;
		struct asked a;
		bool harmless, unclear;

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		if (rng_percent(&r, 60))
			sb_add_random_actions(&actions, &plan, &r, 1 + rng_below(&r, 3));
		add_question(&actions, &plan, &r);
		struct model *m = given_model(sb_text(&text));
		/* the twin takes the file as stated */
		bool has_unknown = model_assume(m, "placement");

		has_unknown |= model_assume(m, "*" UNKNOWN_STATED "*");
		has_unknown |= model_assume(m, "*-tiebreaker");
		has_unknown |= model_assume(m, "*-metadata");
		has_unknown |= model_assume(m, "sync-standby");
		has_unknown |= model_assume(m, "*-system");

		ask(&a, m, sb_text(&actions), 0);
		if (has_unknown)
			assert_unknown_only_refuses(sb_text(&text), sb_text(&actions), a.a.allowed);
		harmless = is_harmless(&a, &unclear);
		if (unclear) {
			end(&a);
			continue;
		}
		if (a.a.allowed != harmless)
			fprintf(stderr, "round %u, harmed: %zu, group %u, harm %d\n%s\nfaultline can FILE %s\n", round, a.a.harmed.len,
			        a.a.harmed.len ? a.a.harmed.at[0].shard : 0, a.a.harmed.len ? (int)a.a.harmed.at[0].harm : 0, sb_text(&text),
			        sb_text(&actions));
		assert_true(a.a.allowed == harmless);
		refused += !harmless;
		end(&a);
	}
	assert_true(cases_are_overridden() || (refused > rounds / 20 && refused < rounds - rounds / 20));
}

/* Returns whether a shard accepts writes and is readable after one more failure. */
static bool survives(const struct state *before, uint32_t shard, place_id d)
{
	struct state *s = state_clone(before);

	state_step_on(s, VERB_KILL, &d, 1);
	bool yes = works(state_outcome(s, shard));
	state_free(s);
	return yes;
}

/* Returns whether a replica is on a whole zone, which also fails if its last rack does. */
static bool is_on_larger_domain(const struct model *m, uint32_t shard)
{
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		if (domain_has_children(m, shard_places(m, shard)[i]))
			return true;
	return false;
}

/* `start` has everything up. The plain way: each failure, in both states. */
static bool a_failure_newly_stops(const struct asked *q, const struct state *start, uint32_t shard, unsigned level)
{
	for (uint32_t i = 0; i < shard_size(q->m, shard); i++) {
		domain_id d = domain_at_level(q->m, shard_places(q->m, shard)[i], level);

		if (d != NO_DOMAIN && !state_gone(q->a.after, d) && survives(start, shard, d) &&
		    !survives(q->a.after, shard, d))
			return true;
	}
	return false;
}

static void with_headroom__no_failure_newly_stops_a_shard(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));
	uint32_t allowed = 0, rounds = random_cases(2000);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0; round < rounds; round++) {
		CLEANUP(sb_release) struct strbuf text = {0}, actions = {0};
		struct plan plan;
		struct asked a;

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		sb_addf(&actions, "drain d%u", (unsigned)rng_below(&r, plan.ndomains));
		ask(&a, given_model(sb_text(&text)), sb_text(&actions), 1);
		unsigned level = a.m->domains[a.q.step->actions[0].place].level;
		for (uint32_t shard = 0; a.a.allowed && shard < a.m->nshards; shard++)
			if (!a.m->services[model_service_of(a.m, shard)].nneeds &&
			    !is_on_larger_domain(a.m, shard) && a_failure_newly_stops(&a, a.s, shard, level)) {
				fprintf(stderr, "%s\nfaultline can FILE %s --headroom 1\n", sb_text(&text), sb_text(&actions));
				fail_msg("round %u, group %u", round, shard);
			}
		allowed += a.a.allowed;
		end(&a);
	}
	assert_true(cases_are_overridden() || (allowed > rounds / 20 && allowed < rounds - rounds / 20));
}

/* ---- local quorums, counted by hand ---- */

#define DCS 3u
#define NODES_IN_DC 5u

/* Each datacenter has NODES_IN_DC bits in a set of nodes. Its first `size` nodes have a copy. */
static uint32_t dcs_with_quorum(const uint32_t *size, uint32_t down)
{
	uint32_t dcs = 0;

	for (uint32_t dc = 0; dc < DCS; dc++) {
		uint32_t up = (~down >> dc * NODES_IN_DC) & ((1u << size[dc]) - 1);

		dcs |= (uint32_t)(2 * (uint32_t)__builtin_popcount(up) > size[dc]) << dc;
	}
	return dcs;
}

/* Returns the datacenters that keep their quorum after any further `failures`. */
static uint32_t dcs_that_survive(const uint32_t *size, uint32_t down, uint32_t failures)
{
	uint32_t dcs = dcs_with_quorum(size, down);

	for (uint32_t i = 0; failures && i < DCS * NODES_IN_DC; i++)
		dcs &= dcs_that_survive(size, down | 1u << i, failures - 1);
	return dcs;
}

static void add_random_node(struct strbuf *sb, struct rng *r, const uint32_t *size, uint32_t *nodes)
{
	uint32_t dc = (uint32_t)rng_below(r, DCS), node = (uint32_t)rng_below(r, size[dc]);

	sb_addf(sb, " %c%u", 'a' + dc, node + 1);
	*nodes |= 1u << (dc * NODES_IN_DC + node);
}

static void with_headroom__each_datacenter_keeps_its_local_quorum(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));
	uint32_t allowed = 0, rounds = random_cases(400);

	(void)state;
	for (uint32_t round = 0; round < rounds; round++) {
		CLEANUP(sb_release) struct strbuf text = {0}, actions = {0};
		uint32_t size[DCS], down = 0, headroom = (uint32_t)rng_below(&r, 3);
		bool keeps = true;
		struct asked a;

		for (uint32_t dc = 0; dc < DCS; dc++)
			size[dc] = 3 + (uint32_t)rng_below(&r, NODES_IN_DC - 2);
		sb_addf(&text, "faultline: 1\nlevels: [dc, node]\ntopology: {a: [a(1..5)], b: [b(1..5)], c: [c(1..5)]}\n"
		        "services: {s: {write: majority in local dc, read: majority in local dc, leader: none, rebuild: 0,\n"
		        "  replicas: [a(1..%u), b(1..%u), c(1..%u)]}}\n", size[0], size[1], size[2]);
		if (rng_percent(&r, 50)) {
			sb_add(&actions, "kill c then ");
			down = ((1u << NODES_IN_DC) - 1) << 2 * NODES_IN_DC;
		}
		uint32_t drained = down;
		sb_add(&actions, "drain");
		for (uint64_t n = 1 + rng_below(&r, 2); n; n--)
			add_random_node(&actions, &r, size, &drained);
		for (uint32_t failures = 0; failures <= headroom; failures++)
			keeps &= !(dcs_that_survive(size, down, failures) & ~dcs_that_survive(size, drained, failures));
		ask(&a, given_model(sb_text(&text)), sb_text(&actions), headroom);
		if (a.a.allowed != keeps)
			fail_msg("%s%s --headroom %u", sb_text(&text), sb_text(&actions), headroom);
		allowed += keeps;
		end(&a);
	}
	assert_true(cases_are_overridden() || (allowed > rounds / 10 && allowed < rounds - rounds / 10));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_misplaced_shard__is_named_with_its_move),
		cmocka_unit_test(a_safe_drain__names_the_worst_next_failure),
		cmocka_unit_test(the_third_of_five__is_refused),
		cmocka_unit_test(replicas_that_go_down_together__count_together),
		cmocka_unit_test(moves__say_what_remains),
		cmocka_unit_test(domains_instead__are_allowed_with_headroom_at_their_own_level),
		cmocka_unit_test(answers__are_those_of_the_twin),
		cmocka_unit_test(with_headroom__no_failure_newly_stops_a_shard),
		cmocka_unit_test(with_headroom__each_datacenter_keeps_its_local_quorum),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
