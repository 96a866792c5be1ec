/*
 * Tests placement classes, survival and tolerance with known results, and by killing every set of domains.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive.h"
#include "lib/analysed.h"
#include "lib/between.h"
#include "lib/given.h"
#include "lib/low_limits.h"
#include "lib/randoms.h"
#include "model/names.h"

struct fixture {
	struct model *model;
	struct engine *engine;
	struct analysis *analysis;
};

#define HEAD "faultline: 1\nlevels: [az, rack, node]\n" \
	"topology: {a: {ra1: [a1, a2], ra2: [a3]}, b: {rb1: [b1, b2], rb2: [b3]}, c: {rc1: [c1, c2, c3]}}\n"

static void begin(struct fixture *f, const char *rest)
{
	struct strbuf yaml = {0};

	sb_addf(&yaml, HEAD "%s\n", rest);
	f->model = given_model(sb_text(&yaml));
	f->engine = engine_new(f->model);
	f->analysis = analysis_new(f->engine);
	sb_release(&yaml);
}

static void end(struct fixture *f)
{
	analysis_free(f->analysis);
	engine_free(f->engine);
	model_free(f->model);
}

/* ---- placement classes ---- */

/* Expects these placement class numbers, in the order of the shards: "0 0 1". */
static void assert_classes(const char *rest, const char *expected)
{
	struct fixture f;
	struct strbuf found = {0};
	uint32_t shards = 0;

	begin(&f, rest);
	for (uint32_t shard = 0; shard < f.model->nshards; shard++)
		sb_addf(&found, "%s%u", shard ? " " : "", analysis_class_of(f.analysis, shard));
	assert_string_equal(sb_text(&found), expected);
	for (uint32_t i = 0; i < analysis_class_count(f.analysis); i++)
		shards += analysis_placement_class(f.analysis, i)->nshards;
	assert_int_equal(shards, f.model->nshards);
	sb_release(&found);
	end(&f);
}

static void shards_alike__share_one_class(void **state)
{
	(void)state;
	assert_classes("services: {s: {groups: {g: [a1, b1, c1], h: [c2, a3, b2], i: [a1, b1, c3]}}}", "0 0 0");
}

static void shards_that_share_domains_differently__do_not(void **state)
{
	(void)state;
	/* two replicas in a rack, two in a zone, and a different order */
	assert_classes("services: {s: {groups: {g: [a1, b1, c1], h: [a1, a2, c1], i: [a1, a3, c1], j: [c1, a1, a2]}}}", "0 1 2 3");
}

static void replicas_placed_higher__make_another_class(void **state)
{
	(void)state;
	assert_classes("services: {s: {groups: {g: [a1, b1, c1], h: [a1, b1, c], i: [b1, a3, rc1]}}}", "0 1 2");
}

static void other_roles__make_another_class(void **state)
{
	(void)state;
	assert_classes("services: {s: {groups: {g: [a1, b1], h: [a1, {at: b1, role: witness}], i: [c1, {at: b1, role: witness}]}}}",
	                  "0 1 1");
}

static void other_services__have_classes_of_their_own(void **state)
{
	struct fixture f;
	uint32_t first, end_;

	(void)state;
	assert_classes("services: {s: {groups: {g: [a1], h: [b1]}}, t: {groups: {g: [a1], h: [b1, c1]}}}", "0 0 1 2");
	begin(&f, "services: {s: {groups: {g: [a1], h: [b1]}}, t: {groups: {g: [a1], h: [b1, c1]}}}");
	analysis_service_classes(f.analysis, 0, &first, &end_);
	assert_int_equal(first, 0);
	assert_int_equal(end_, 1);
	analysis_service_classes(f.analysis, 1, &first, &end_);
	assert_int_equal(first, 1);
	assert_int_equal(end_, 3);
	end(&f);
}

static void shared_domains__set_shards_apart_that_they_touch(void **state)
{
	(void)state;
	assert_classes("shared: {f: {members: [a1]}}\n"
	                  "services: {s: {groups: {g: [a1, b1], h: [a2, b1], i: [b1, a1], j: [c1, b1]}}}", "0 1 2 1");
	/* shared domains with one replica each are equivalent; one with two replicas is different */
	assert_classes("shared: {f: {members: [a]}, e: {members: [ra1]}}\n"
	                  "services: {s: {groups: {g: [a1, b1], h: [a3, b1], i: [a2, b2]}}}", "0 1 0");
}

static void shared_domains_that_touch_alike__are_told_apart_by_shard(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, "shared: {f: {members: [a1]}, e: {members: [a2]}}\nservices: {s: {groups: {g: [a1, b1], h: [a2, b1]}}}");
	assert_int_equal(analysis_class_count(f.analysis), 1);
	assert_int_equal(analysis_placement_class(f.analysis, 0)->nshared, 1);
	assert_string_equal(place_name(f.model, placement_class_shared_place(f.analysis, 0, 0)), "f");
	assert_string_equal(place_name(f.model, placement_class_shared_place(f.analysis, 1, 0)), "e");
	end(&f);
}

static void limits_of_an_even_spread__set_shards_apart(void **state)
{
	struct fixture f;

	(void)state;
	/* the first two are equal except for the racks of their zone: two in a, one in c */
	begin(&f, "services: {s: {spread: {rack: even, az: 3}, groups: {g: [a, a, a], h: [b, b, b]}}}");
	assert_int_equal(analysis_class_count(f.analysis), 1); /* neither shard has a replica in a rack */
	end(&f);
	begin(&f, "services: {s: {spread: {az: 3, node: even}, groups: {g: [a1, a1, a2], h: [c1, c1, c2], i: [b2, b2, b1]}}}");
	assert_int_equal(analysis_class_count(f.analysis), 2);
	assert_int_equal(analysis_placement_class(f.analysis, 0)->even[0], 0);
	/* three replicas on two nodes of ra1 */
	assert_int_equal(analysis_placement_class(f.analysis, 0)->even[1], 2);
	/* three replicas on three nodes of rc1 */
	assert_int_equal(analysis_placement_class(f.analysis, 1)->even[1], 1);
	end(&f);
}

/* ---- survival ---- */

/*
 * Expects the result of each survive requirement: "wrd" if writes, reads and data survive, "-" for
 * those that don't.
 */
static void assert_survives(const char *service, const char *expected)
{
	struct fixture f;
	struct strbuf rest = {0}, found = {0};

	sb_addf(&rest, "shared: {f: {members: [a1, b1]}, e: {members: [c1]}}\nservices: {s: {%s}}", service);
	begin(&f, sb_text(&rest));
	for (uint32_t i = 0; i < f.model->services[0].nsurvive; i++) {
		struct survival s;

		analysis_survive(f.analysis, 0, &f.model->services[0].survive[i], &s);
		assert_false(s.undecided);
		sb_addf(&found, "%s%s%s%s", i ? " " : "", s.holds[TARGET_WRITES] ? "w" : "-", s.holds[TARGET_READS] ? "r" : "-",
		        s.holds[TARGET_DATA] ? "d" : "-");
	}
	assert_string_equal(sb_text(&found), expected);
	sb_release(&rest);
	sb_release(&found);
	end(&f);
}

static void sums__take_any_domains_of_each_level_at_once(void **state)
{
	(void)state;
	/* two, two and one replica: the failures of a zone and of another node affect three of five */
	assert_survives("survive: [az, rack, az + node, node + node, 2 node, 3 node], replicas: [a1, a3, b1, b3, c1]",
	                "wrd wrd --- wrd wrd ---");
	/* terms can select domains inside each other */
	assert_survives("survive: [az + node], write: 1, read: 1, ack: 3, replicas: [a1, a2, a3]", "---");
	assert_survives("survive: [az + rack + node], write: 1, read: 1, ack: insync, replicas: [a1, a3, b1, b3, c1]", "wrd");
}

static void counts_beyond_what_there_is__take_all_there_are(void **state)
{
	(void)state;
	assert_survives("survive: [3 az, 4 az, 1000000 az, 2 az], write: 1, read: 1, ack: insync, replicas: [a1, b1, c1]",
	                "--- --- --- wrd");
	/* domains without replicas can be among those that fail */
	assert_survives("survive: [7 node, 9 node], write: 1, read: 1, ack: insync, replicas: [a1, b1, c1]", "--- ---");
	assert_survives("survive: [2 shared, 5 shared], write: 1, read: 1, ack: insync, replicas: [a1, b1, c1]", "--- ---");
	assert_survives("survive: [2 shared, 5 shared], write: 1, read: 1, ack: insync, replicas: [a1, b1, c2]", "wrd wrd");
}

static void a_level_without_domains__takes_nothing(void **state)
{
	struct fixture f;
	struct survival s;

	(void)state;
	f.model = given_model("faultline: 1\nlevels: [az, rack]\ntopology: [a, b]\nservices: {s: {survive: rack, replicas: [a, a, b]}}\n");
	f.engine = engine_new(f.model);
	f.analysis = analysis_new(f.engine);
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_true(s.holds[TARGET_WRITES] && s.holds[TARGET_READS] && s.holds[TARGET_DATA]);
	end(&f);
}

static void shared_domains__take_all_their_members(void **state)
{
	(void)state;
	assert_survives("survive: [shared, node], replicas: [a1, b1, c1]", "--- wrd");
	assert_survives("survive: [shared, shared + az], replicas: [a2, b2, c1]", "wrd ---");
}

static void sequences__settle_in_between(void **state)
{
	(void)state;
	/*
	 * simultaneous failures can affect both copies of a write; after separate ones, the remaining
	 * replica has it
	 */
	assert_survives("survive: [2 node, node then node], write: 1, read: 1, ack: 2, replicas: [a1, b1, c1]", "-r- -rd");
	assert_survives("survive: [node then az, az then node, node then node then node], write: 1, read: 1, ack: insync, "
	                "replicas: [a1, a2, b1, c1]", "wrd wrd wrd");
}

static void a_mapping__asks_for_each_target_alone(void **state)
{
	(void)state;
	/* targets that aren't required survive */
	assert_survives("survive: {writes: [az, node], reads: 2 node, data: [2 node, 3 node]}, replicas: [a1, a2, b1]",
	                "-rd wrd w-d wr- wr-");
}

static void the_leader__is_like_no_other(void **state)
{
	(void)state;
	/*
	 * both zones have a learner and a voter; only b has the leader, the only replica that
	 * acknowledges
	 */
	assert_survives("survive: {data: az}, ack: leader, replicas: [{at: a1, role: learner}, {at: b1, role: learner}, b3, a3]",
	                "wr-");
}

static void a_promotion__lets_writes_go_on(void **state)
{
	(void)state;
	assert_survives("survive: [az, 2 az, az then az], write: 1, replicas: [a1, {at: b1, role: standby}, {at: c1, role: standby}]",
	                "wr- wr- wr-");
}

static void assert_counterexample(const struct fixture *f, const struct counterexample *w, uint32_t shard, const char *expected)
{
	struct strbuf found = {0};
	place_list places = {0};

	for (uint8_t step = 0; step < 2; step++) {
		vec_clear(&places);
		counterexample_add_places(f->analysis, shard, w, step, &places);
		sb_add(&found, step ? " then" : "");
		for (size_t i = 0; i < places.len; i++)
			sb_addf(&found, "%s%s", sb_text(&found)[0] ? " " : "", place_name(f->model, places.at[i]));
	}
	assert_string_equal(sb_text(&found), expected);
	sb_release(&found);
	vec_free(&places);
}

static void a_counterexample__names_each_shards_own_domains(void **state)
{
	struct fixture f;
	struct survival s;

	(void)state;
	begin(&f, "services: {s: {survive: {writes: node then az}, groups: {g: [a1, b1, c1], h: [c2, a2, b2]}}}");
	assert_int_equal(analysis_class_count(f.analysis), 1);
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_false(s.holds[TARGET_WRITES]);
	assert_true(s.broken_by[TARGET_WRITES].found);
	assert_counterexample(&f, &s.broken_by[TARGET_WRITES], 0, "a1 then b");
	assert_counterexample(&f, &s.broken_by[TARGET_WRITES], 1, "c2 then a");
	assert_int_equal(evaluate_outcome(f.engine, counterexample_transition(f.analysis, 1, &s.broken_by[TARGET_WRITES]))->writes, AVAILABLE_NO);
	end(&f);
}

static void times__are_the_worst_over_all_sets(void **state)
{
	struct fixture f;
	struct survival s;

	(void)state;
	begin(&f, "services: {s: {write: 1, lag: 2s, every: 1h, detect: 5s, promote: 10s, survive: {reads: az},"
	          " replicas: [a1, {at: b1, role: standby}, {at: c1, role: backup}]}}");
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_int_equal(s.rpo, 2000000);
	assert_int_equal(s.rto, 15000000);
	assert_counterexample(&f, &s.rpo_by, 0, "a then");
	assert_counterexample(&f, &s.rto_by, 0, "a then");
	end(&f);
}

static void a_counterexample__leaves_out_what_has_failed_already(void **state)
{
	struct analysed after;
	struct survival s;

	(void)state;
	analysed_after(&after, HEAD "services: {s: {survive: 2 node, replicas: [rc1]}}", "kill c2");
	analysis_survive(after.analysis, 0, after.model->services->survive, &s);
	assert_counterexample(&(struct fixture){after.model, after.engine, after.analysis},
	                      &s.broken_by[TARGET_WRITES], 0, "c1 c3 then");
	analysed_end(&after);
}

/* No two racks of different zones are equivalent, but the zones are. */
static void sets_of_racks_in_equivalent_zones__are_tried_once(void **state)
{
	struct analysed f;
	struct survival s;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [az, rack, node]\n"
	                     "topology: {'z-(1..16)': {'r-(1..3)': ['n-(1..2)']}}\n"
	                     "services: {s: {replication_factor: 9, anti_affinity: {rack: 1, az: 2}, "
	                     "write: any, read: any, survive: {reads: [8 rack, 9 rack]}, "
	                     "replicas: ['z-(1..16)/r-(1..3)/n-(1..2)']}}\n");
	analysis_survive(f.analysis, 0, &f.model->services->survive[0], &s);
	assert_true(s.holds[TARGET_READS] && !s.undecided);
	analysis_survive(f.analysis, 0, &f.model->services->survive[1], &s);
	assert_false(s.holds[TARGET_READS]); /* all copies of some keys */
	analysed_end(&f);
}

/* ---- tolerance ---- */

static void a_fallback__may_read_with_more_dead_what_stops_with_fewer(void **state)
{
	struct fixture f;
	struct tolerance t;

	(void)state;
	begin(&f, "services: {s: {write: 2, read: 3, fallback: {write: any, read: any}, replicas: [a1, b1, c]}}");
	analysis_tolerance(f.analysis, 0, &t);
	assert_int_equal(t.at[TARGET_WRITES][3], 4); /* c isn't a node, but fails with its three nodes */
	assert_int_equal(t.at[TARGET_READS][3], 0);
	assert_int_equal(t.at[TARGET_WRITES][1], 2);
	end(&f);
}

static void a_shard_as_large_as_can_be__is_judged(void **state)
{
	struct fixture f;
	struct tolerance t;

	(void)state;
	f.model = given_model("faultline: 1\nlevels: [az, node]\ntopology: {a: [n-(1..4095)], b: [m]}\n"
	                      "services: {s: {replicas: [n-(1..4095), m]}}\n");
	f.engine = engine_new(f.model);
	f.analysis = analysis_new(f.engine);
	analysis_tolerance(f.analysis, 0, &t);
	assert_false(t.undecided);
	assert_int_equal(t.at[TARGET_WRITES][1], 0);
	assert_int_equal(t.at[TARGET_WRITES][2], 2047); /* the majority is 2049 */
	assert_int_equal(t.at[TARGET_DATA][2], 2048);   /* one of the 2049 replicas that acknowledged survives */
	end(&f);
}

static void a_search_that_gives_up__says_so_and_promises_no_more_than_it_tried(void **state)
{
	struct strbuf yaml = {0};
	struct fixture f;
	struct tolerance t;

	(void)state;
	sb_add(&yaml, "faultline: 1\nlevels: [az, node]\ntopology: {a: [n-(1..64)]}\nservices: {s: {write: all, replicas: [n-1");
	for (unsigned i = 2; i <= 64; i++) /* with standbys, no two shards are equivalent */
		sb_addf(&yaml, ", {at: n-%u, role: %s}", i, i == 2 ? "standby" : "voter");
	sb_add(&yaml, "]}}\n");
	f.model = given_model(sb_text(&yaml));
	f.engine = engine_new(f.model);
	f.analysis = analysis_new(f.engine);
	analysis_tolerance(f.analysis, 0, &t);
	assert_true(t.undecided);
	assert_int_equal(t.at[TARGET_WRITES][2], 1); /* one standby is promoted */
	assert_between(t.at[TARGET_DATA][2], 2, 62);
	end(&f);
	sb_release(&yaml);
}

static void after_many_hard_searches__one_more_may_cost_little(void **state)
{
	struct strbuf yaml = {0};
	struct fixture f;
	struct survival s;

	(void)state;
	sb_add(&yaml, "faultline: 1\nlevels: [node]\ntopology: {n-(1..40): {}}\n"
	              "services: {s: {survive: 3 node, replicas: [n-1");
	for (unsigned i = 2; i <= 40; i++) /* with standbys, no two shards are equivalent */
		sb_addf(&yaml, ", {at: n-%u, role: %s}", i, i == 2 ? "standby" : "voter");
	sb_add(&yaml, "]}}\n");
	f.model = given_model(sb_text(&yaml));
	f.engine = engine_new(f.model);
	f.analysis = analysis_new(f.engine);
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_false(s.undecided);
	assert_true(f.analysis->work > 0);
	f.analysis->work = 8 * MAX_WORK;
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_true(s.undecided);
	end(&f);
	sb_release(&yaml);
}

static void a_sequence_too_long_to_follow__is_undecided(void **state)
{
	struct strbuf rest = {0};
	struct fixture f;
	struct survival s;

	(void)state;
	sb_add(&rest, "services: {s: {replicas: [a1, b1, c1], survive: node");
	for (unsigned i = 0; i < 100000; i++)
		sb_add(&rest, " then node");
	sb_add(&rest, "}}");
	begin(&f, sb_text(&rest));
	analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
	assert_true(s.undecided);
	end(&f);
	sb_release(&rest);
}

static void a_sequence__can_have_200_steps(void **state)
{
	(void)state;
	for (unsigned steps = 200; steps <= 201; steps++) {
		CLEANUP(sb_release) struct strbuf rest = {0};
		struct fixture f;
		struct survival s;

		sb_add(&rest, "services: {s: {replicas: [a1, b1, c1], survive: 3 az");
		for (unsigned i = 1; i < steps; i++)
			sb_add(&rest, " then 3 az");
		sb_add(&rest, "}}");
		begin(&f, sb_text(&rest));
		analysis_survive(f.analysis, 0, &f.model->services[0].survive[0], &s);
		assert_int_equal(s.undecided, steps > 200);
		assert_int_equal(s.holds[TARGET_WRITES], steps > 200);
		end(&f);
	}
}

/* ---- comparison with every set of failures ---- */

#define MAX_SETS 4000 /* for a requirement; random ones with more sets are skipped */

/* A random model with a survive requirement for all services. */
struct trial {
	uint64_t seed;
	struct rng rng;
	struct analysed f;
	struct strbuf text;
	struct model *m;
	struct engine *e;
	struct analysis *a;
	struct survive_term terms[2][2];
	struct survive_step steps[2];
	struct survive_requirement requirement;
};

static void random_step(struct trial *t, uint32_t step)
{
	struct survive_step *s = &t->steps[step];

	s->terms = t->terms[step];
	s->nterms = 1 + rng_below(&t->rng, 2);
	for (uint32_t i = 0; i < s->nterms; i++) {
		uint8_t level = (uint8_t)(1 + rng_below(&t->rng, t->m->nlevels + (t->m->nshared > 0)));

		s->terms[i].level = level > t->m->nlevels ? LEVEL_SHARED : level;
		s->terms[i].count = 1 + rng_below(&t->rng, rng_percent(&t->rng, 20) ? 9 : 2);
		sb_addf(&t->text, "%s%u %s", i ? " + " : step ? " then " : "", s->terms[i].count,
		        s->terms[i].level == LEVEL_SHARED ? "shared" : t->m->levels[level - 1]);
	}
}

static void trial_start(struct trial *t, uint64_t seed, bool needs, bool after)
{
	*t = (struct trial){ .seed = seed, .rng = rng_seeded(seed) };
	(needs ? analysed_random : analysed_random_alone)(&t->f, &t->rng, after);
	t->m = t->f.model;
	t->e = t->f.engine;
	t->a = t->f.analysis;
	t->requirement.nsteps = rng_percent(&t->rng, 30) ? 2 : 1;
	t->requirement.steps = t->steps;
	for (uint32_t i = 0; i < t->requirement.nsteps; i++)
		random_step(t, i);
	for (enum target g = 0; g < TARGETS; g++)
		t->requirement.targets[g] = true;
}

static void trial_end(struct trial *t)
{
	analysed_end(&t->f);
	sb_release(&t->text);
}

static struct state *trial_state(const struct trial *t)
{
	return t->f.start ? state_clone(t->f.start) : state_new(t->e);
}

/* Enumerates the sets of places that can fail in each step, as kill actions. */
struct sets {
	const struct trial *t;
	const struct survive_requirement *requirement;
	struct action actions[2][PLAN_DOMAINS + PLAN_SHARED];
	uint32_t nactions[2];
	void (*visit)(void *context, const struct state *s);
	void *context;
	uint64_t left; /* sets that can still be tried */
};

static bool take_term(struct sets *s, uint32_t step, uint32_t term);

static bool is_of_level(const struct model *m, place_id p, uint8_t level)
{
	return p < m->ndomains ? m->domains[p].level == level : level == LEVEL_SHARED;
}

/* Terms with the same level count together. The first of them returns the sum, and the others 0. */
static uint32_t wanted(const struct survive_step *step, uint32_t term)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < step->nterms; i++) {
		if (step->terms[i].level != step->terms[term].level)
			continue;
		if (i < term)
			return 0;
		n += step->terms[i].count;
	}
	return n;
}

static bool play(struct sets *s)
{
	struct state *state = trial_state(s->t);

	for (uint32_t i = 0; i < s->requirement->nsteps; i++)
		state_step(state, &(struct step){ s->actions[i], s->nactions[i] }, NULL);
	s->visit(s->context, state);
	state_free(state);
	return s->left-- > 1;
}

static bool take_places(struct sets *s, uint32_t step, uint32_t term, place_id from, uint32_t left)
{
	const struct model *m = s->t->m;

	if (!left)
		return take_term(s, step, term + 1);
	for (place_id p = from; p < m->ndomains + m->nshared; p++) {
		if (!is_of_level(m, p, s->requirement->steps[step].terms[term].level) || !analysed_can_fail(&s->t->f, p))
			continue;
		s->actions[step][s->nactions[step]++] = (struct action){ VERB_KILL, p, NO_PLACE, NO_SERVICE, NO_SHARD };
		if (!take_places(s, step, term, p + 1, left - 1))
			return false;
		s->nactions[step]--;
	}
	return true;
}

static bool take_term(struct sets *s, uint32_t step, uint32_t term)
{
	const struct model *m = s->t->m;
	const struct survive_step *at;
	uint32_t want, there = 0;

	if (step == s->requirement->nsteps)
		return play(s);
	at = &s->requirement->steps[step];
	if (term == at->nterms)
		return take_term(s, step + 1, 0);
	want = wanted(at, term);
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		there += is_of_level(m, p, at->terms[term].level) && analysed_can_fail(&s->t->f, p);
	return take_places(s, step, term, 1, want < there ? want : there);
}

/*
 * Kills each set that the requirement allows, starting from a new state. Returns false if there are
 * more than `most`.
 */
static bool try_all(const struct trial *t, const struct survive_requirement *requirement,
                    uint64_t most, void (*visit)(void *context, const struct state *s),
                    void *context)
{
	struct sets s = {
		.t = t, .requirement = requirement, .visit = visit, .context = context, .left = most};

	return take_term(&s, 0, 0);
}

/* The worst results of all sets, by shard. */
struct all_sets {
	uint32_t nshards;
	struct worst { bool broken[TARGETS]; duration rpo, rto; } of[PLAN_SERVICES * PLAN_SHARDS];
};

static void keep_worst(void *context, const struct state *s)
{
	struct all_sets *all = context;

	for (uint32_t shard = 0; shard < all->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);
		struct worst *w = &all->of[shard];

		w->broken[TARGET_WRITES] |= o->writes == AVAILABLE_NO;
		w->broken[TARGET_READS] |= o->reads == AVAILABLE_NO || o->reads == AVAILABLE_STALE;
		w->broken[TARGET_DATA] |= o->loss.verdict_if_moved != DATA_SAFE;
		w->rpo = duration_max(w->rpo, o->loss.rpo_if_moved);
		w->rto = duration_max(w->rto, o->rto);
	}
}

static void fail_trial(const struct trial *t, uint32_t shard, const char *what)
{
	fprintf(stderr, "FAULTLINE_SEED=%llu FAULTLINE_CASES=1: '%s', group %u\n", (unsigned long long)t->seed,
	        sb_text(&t->text), shard);
	analysed_fail(&t->f, t->seed, what);
}

/* Returns the outcome of a shard after the failures of a counterexample. */
static struct outcome outcome_of_counterexample(const struct trial *t, uint32_t shard, const struct counterexample *w)
{
	struct state *s = trial_state(t);
	struct arena arena = {0};
	struct outcome o;

	for (uint8_t step = 0; step < t->requirement.nsteps; step++) {
		place_list places = {0};

		counterexample_add_places(t->a, shard, w, step, &places);
		struct action *actions = arena_alloc(&arena, (places.len + 1) * sizeof(*actions));
		for (size_t i = 0; i < places.len; i++)
			actions[i] = (struct action){ VERB_KILL, places.at[i], NO_PLACE, NO_SERVICE, NO_SHARD };
		state_step(s, &(struct step){ actions, (uint32_t)places.len }, NULL);
		vec_free(&places);
	}
	o = *state_outcome(s, shard);
	state_free(s);
	arena_release(&arena);
	return o;
}

static void compare_shard(const struct trial *t, uint32_t shard, const struct worst *w)
{
	struct survival s;

	if (analysis_needs_simulation(t->a, model_service_of(t->m, shard), &t->requirement))
		return; /* compare_service() checks these by service */
	analysis_survive(t->a, analysis_class_of(t->a, shard), &t->requirement, &s);
	if (s.undecided)
		fail_trial(t, shard, "a search of few sets gave up");
	for (enum target g = 0; g < TARGETS; g++) {
		struct outcome o;

		if (s.holds[g] == w->broken[g])
			fail_trial(t, shard, target_names[g]);
		o = outcome_of_counterexample(t, shard, &s.broken_by[g]);
		if (!s.holds[g] && target_holds(g, &o))
			fail_trial(t, shard, "a witness does not show what it is for");
	}
	if (s.rpo != w->rpo || s.rto != w->rto)
		fail_trial(t, shard, "the worst times differ");
	if (s.rpo && outcome_of_counterexample(t, shard, &s.rpo_by).loss.rpo_if_moved != s.rpo)
		fail_trial(t, shard, "the witness does not show this rpo");
	if (s.rto && outcome_of_counterexample(t, shard, &s.rto_by).rto != s.rto)
		fail_trial(t, shard, "the witness does not show this rto");
}

static void compare_survival(bool after)
{
	uint64_t seed = first_seed(1), cases = random_cases(3000), compared = 0;

	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint64_t i = 0; i < cases; i++) {
		struct trial t;
		struct all_sets all = {0};

		trial_start(&t, seed + i, false, after);
		all.nshards = t.m->nshards;
		if (try_all(&t, &t.requirement, MAX_SETS, keep_worst, &all)) {
			for (uint32_t shard = 0; shard < all.nshards; shard++)
				compare_shard(&t, shard, &all.of[shard]);
			compared++;
		}
		trial_end(&t);
	}
	assert_true(cases_are_overridden() || compared * 2 > cases);
}

static void survival__is_what_all_sets_of_domains_show(void **state)
{
	(void)state;
	compare_survival(false);
}

static void survival_from_a_damaged_state__is_what_all_sets_of_domains_show(void **state)
{
	(void)state;
	compare_survival(true);
}

/* ---- survival with dependencies ---- */

/*
 * Returns whether the analysis finds a failure that breaks some shard of the service. Small models
 * never reach the search limit.
 */
static bool found_to_break(const struct trial *t, uint32_t service, enum target target)
{
	struct arena arena = {0};
	struct need_failure failure;
	uint32_t first, end;
	bool broken = false;

	analysis_service_classes(t->a, service, &first, &end);
	for (uint32_t i = first; i < end; i++) {
		struct survival s;

		if (analysis_needs_simulation(t->a, service, &t->requirement))
			break;
		analysis_survive(t->a, i, &t->requirement, &s);
		broken |= placement_class_holds(analysis_placement_class(t->a, i), target) && !s.holds[target];
	}
	broken = broken && !(target == TARGET_READS && analysis_reads_continue(t->a, service, &t->requirement));
	analysis_find_need_failure(t->a, service, target, &t->requirement, &arena, &failure);
	if (failure.undecided)
		fail_trial(t, service, "a search of few sets gave up");
	arena_release(&arena);
	return broken || failure.found;
}

static void compare_service(const struct trial *t, uint32_t service, const struct all_sets *all)
{
	const struct service *sv = &t->m->services[service];

	bool played = analysis_needs_simulation(t->a, service, &t->requirement);

	for (enum target target = 0; target < (played ? TARGETS : TARGET_DATA); target++) {
		bool breaks = false, found = found_to_break(t, service, target);

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			breaks |= all->of[shard].broken[target] && analysed_holds(&t->f, shard, target);
		if (breaks != found)
			fail_trial(t, service, breaks ? "a set breaks a group, and is not found" :
			                                "nothing breaks what is said to break");
	}
}

/* Compares the longest RPO and RTO of a service, which rules use with dependencies or networks. */
static void compare_times(const struct trial *t, uint32_t service, const struct all_sets *all)
{
	const struct service *sv = &t->m->services[service];
	struct arena arena = {0};
	struct longest_time rpo, rto;
	duration worst_rpo = 0, worst_rto = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (analysed_holds(&t->f, shard, TARGET_DATA))
			worst_rpo = duration_max(worst_rpo, all->of[shard].rpo);
		if (analysed_holds(&t->f, shard, TARGET_WRITES))
			worst_rto = duration_max(worst_rto, all->of[shard].rto);
	}
	if (!analysis_longest_times(t->a, service, &t->requirement, &arena, &rpo, &rto) || rpo.time != worst_rpo || rto.time != worst_rto)
		fail_trial(t, service, "the longest times differ");
	arena_release(&arena);
}

/* Compares the longest times as `check` finds them: partly without a simulation. */
static void compare_longest(const struct trial *t, uint32_t service, const struct all_sets *all)
{
	const struct service *sv = &t->m->services[service];
	duration worst_rpo = 0, worst_rto = 0, rpo, rto;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (analysed_holds(&t->f, shard, TARGET_DATA))
			worst_rpo = duration_max(worst_rpo, all->of[shard].rpo);
		if (analysed_holds(&t->f, shard, TARGET_WRITES))
			worst_rto = duration_max(worst_rto, all->of[shard].rto);
	}
	if (!analysis_longest_time(t->a, service, &t->requirement, true, &rpo) || rpo != worst_rpo)
		fail_trial(t, service, "the longest RPO differs");
	if (!analysis_longest_time(t->a, service, &t->requirement, false, &rto) || rto != worst_rto)
		fail_trial(t, service, "the longest RTO differs");
}

static void compare_survival_with_needs(bool after)
{
	uint64_t seed = first_seed(1), cases = random_cases(3000);

	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint64_t i = 0; i < cases; i++) {
		struct trial t;
		struct all_sets all = {0};

		trial_start(&t, seed + i, true, after);
		all.nshards = t.m->nshards;
		if (try_all(&t, &t.requirement, MAX_SETS, keep_worst, &all))
			for (uint32_t s = 0; s < t.m->nservices; s++)
				if (t.m->services[s].nneeds || analysis_needs_simulation(t.a, s, &t.requirement)) {
					compare_service(&t, s, &all);
					compare_times(&t, s, &all);
					compare_longest(&t, s, &all);
				}
		trial_end(&t);
	}
}

static void survival_with_needs_and_networks__is_what_all_sets_of_domains_show(void **state)
{
	(void)state;
	compare_survival_with_needs(false);
}

static void survival_with_needs_and_networks_from_a_damaged_state__is_what_all_sets_show(void **state)
{
	(void)state;
	compare_survival_with_needs(true);
}

/*
 * MinIO stops if any of its erasure sets does. There are too many combinations of failures, but the
 * tolerance of each set is known.
 */
static void a_need_of_all_of_many_shards__is_decided_by_these(void **state)
{
	struct survive_term three_drives = { .level = 3, .count = 3 };
	struct survive_step step = { &three_drives, 1 };
	struct survive_requirement requirement = {.steps = &step, .nsteps = 1, .targets = {true, true}};
	struct strbuf yaml = {0};
	struct arena arena = {0};
	struct need_failure failure;
	struct tolerance t;
	struct analysed f;

	(void)state;
	sb_add(&yaml, "faultline: 1\nlevels: [rack, node, drive]\ntopology: {'r-(1..4)': {'n-(1..4)': ['d-(1..64)']}}\n"
	       "services:\n  s3: {write: any, read: any, leader: none, rebuild: 0, needs: {sets: {mode: pass, of: all}}, "
	       "replicas: ['r-(1..4)/n-1']}\n  sets:\n    system: minio\n    groups:\n");
	for (int i = 1; i <= 64; i++)
		sb_addf(&yaml, "      set-%d: ['r-(1..4)/n-(1..4)/d-%d']\n", i, i);
	analysed_healthy(&f, sb_text(&yaml));
	analysis_tolerance(f.analysis, 0, &t);
	assert_int_equal(t.at[TARGET_WRITES][3], 7);
	assert_int_equal(t.at[TARGET_READS][3], 4);
	for (enum target target = 0; target < TARGET_DATA; target++) {
		analysis_find_need_failure(f.analysis, 0, target, &requirement, &arena, &failure);
		assert_false(failure.found || failure.undecided);
	}
	arena_release(&arena);
	analysed_end(&f);
	sb_release(&yaml);
}

/* Findings contain these failures, so their fingerprints depend on the order. */
static void a_chain_of_needs__stops_with_the_first_failures_in_the_file_that_stop_a_link(void **state)
{
	struct survive_term two_nodes = { .level = 3, .count = 2 };
	struct survive_step step = { &two_nodes, 1 };
	struct survive_requirement requirement = {.steps = &step, .nsteps = 1, .targets = {true, true}};
	struct arena arena = {0};
	struct need_failure failure;
	struct fixture f;

	(void)state;
	begin(&f, "services:\n  s1: {replicas: [a2, b3, c1], needs: [s2]}\n  s2: {replicas: [a3, b1, c2], needs: [s3]}\n"
	      "  s3: {replicas: [a1, b2, c3]}");
	for (enum target target = 0; target < TARGET_DATA; target++) {
		analysis_find_need_failure(f.analysis, 0, target, &requirement, &arena, &failure);
		assert_true(failure.found);
		assert_int_equal(failure.needed, 1);
		assert_int_equal(failure.nfailed, 2);
		assert_string_equal(place_path(f.model, failure.failed[0], &arena), "/a/ra1/a1");
		assert_string_equal(place_path(f.model, failure.failed[1], &arena), "/b/rb1/b2");
	}
	arena_release(&arena);
	end(&f);
}

/* Expects the tolerance to be one less than the smallest number of failures that breaks a shard. */
static void compare_tolerance(const struct trial *t, uint8_t level, uint32_t shard)
{
	struct survive_term term = { .level = level };
	struct survive_step step = { &term, 1 };
	struct survive_requirement requirement = { .steps = &step, .nsteps = 1 };
	int32_t expected[TARGETS] = { TOLERANCE_UNBREAKABLE, TOLERANCE_UNBREAKABLE, TOLERANCE_UNBREAKABLE };
	struct tolerance found;

	for (term.count = t->m->level_count[level] + 1; term.count--;) {
		struct all_sets all = { .nshards = t->m->nshards };

		try_all(t, &requirement, UINT64_MAX, keep_worst, &all);
		for (enum target g = 0; g < TARGETS; g++)
			if (all.of[shard].broken[g])
				expected[g] = (int32_t)term.count - 1;
	}
	for (enum target g = 0; g < TARGETS; g++)
		if (!analysed_holds(&t->f, shard, g))
			expected[g] = TOLERANCE_NOT_EVEN_HEALTHY;
	placement_class_tolerance(t->a, analysis_class_of(t->a, shard), &found);
	assert_false(found.undecided);
	for (enum target g = 0; g < TARGETS; g++)
		if (found.at[g][level] != expected[g])
			fail_trial(t, shard, t->m->levels[level - 1]);
}

static void tolerance__is_what_all_sets_of_domains_show(void **state)
{
	uint64_t seed = first_seed(1), cases = random_cases(150);

	(void)state;
	for (uint64_t i = 0; i < cases; i++) {
		struct trial t;

		trial_start(&t, seed + i, false, i % 2);
		for (uint8_t level = 1; level <= t.m->nlevels; level++)
			/* these are compared by service, in test_cut_sets.c */
			if (t.m->level_count[level] <= 10 && !(t.f.start && t.a->has_inner))
				compare_tolerance(&t, level, rng_below(&t.rng, t.m->nshards));
		trial_end(&t);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shards_alike__share_one_class),
		cmocka_unit_test(shards_that_share_domains_differently__do_not),
		cmocka_unit_test(replicas_placed_higher__make_another_class),
		cmocka_unit_test(other_roles__make_another_class),
		cmocka_unit_test(other_services__have_classes_of_their_own),
		cmocka_unit_test(shared_domains__set_shards_apart_that_they_touch),
		cmocka_unit_test(shared_domains_that_touch_alike__are_told_apart_by_shard),
		cmocka_unit_test(limits_of_an_even_spread__set_shards_apart),
		cmocka_unit_test(sums__take_any_domains_of_each_level_at_once),
		cmocka_unit_test(counts_beyond_what_there_is__take_all_there_are),
		cmocka_unit_test(a_level_without_domains__takes_nothing),
		cmocka_unit_test(shared_domains__take_all_their_members),
		cmocka_unit_test(sequences__settle_in_between),
		cmocka_unit_test(a_mapping__asks_for_each_target_alone),
		cmocka_unit_test(the_leader__is_like_no_other),
		cmocka_unit_test(a_promotion__lets_writes_go_on),
		cmocka_unit_test(a_counterexample__names_each_shards_own_domains),
		cmocka_unit_test(times__are_the_worst_over_all_sets),
		cmocka_unit_test(a_counterexample__leaves_out_what_has_failed_already),
		LOW_LIMITS_TEST(sets_of_racks_in_equivalent_zones__are_tried_once),
		cmocka_unit_test(a_fallback__may_read_with_more_dead_what_stops_with_fewer),
		cmocka_unit_test(a_shard_as_large_as_can_be__is_judged),
		LOW_LIMITS_TEST(a_search_that_gives_up__says_so_and_promises_no_more_than_it_tried),
		cmocka_unit_test(after_many_hard_searches__one_more_may_cost_little),
		cmocka_unit_test(a_sequence_too_long_to_follow__is_undecided),
		cmocka_unit_test(a_sequence__can_have_200_steps),
		cmocka_unit_test(survival__is_what_all_sets_of_domains_show),
		cmocka_unit_test(survival_from_a_damaged_state__is_what_all_sets_of_domains_show),
		cmocka_unit_test(survival_with_needs_and_networks__is_what_all_sets_of_domains_show),
		cmocka_unit_test(
			survival_with_needs_and_networks_from_a_damaged_state__is_what_all_sets_show),
		cmocka_unit_test(a_need_of_all_of_many_shards__is_decided_by_these),
		cmocka_unit_test(
			a_chain_of_needs__stops_with_the_first_failures_in_the_file_that_stop_a_link),
		cmocka_unit_test(tolerance__is_what_all_sets_of_domains_show),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
