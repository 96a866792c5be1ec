/*
 * Compares the searches that follow dependencies with taking each failure as a step. The models
 * have only four machines, so that most failures affect a service and its dependencies together.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/survive_p.h"
#include "lib/analysed.h"
#include "lib/given.h"
#include "lib/stacks.h"
#include "model/names.h"
#include "reference/each_failure.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])
#define HEAD "faultline: 1\nlevels: [zone, node]\n"
#define MACHINES HEAD "topology: {a: [a1, a2], b: [b1], c: [c1]}\n"
#define NODE 2
#define SERVICES 3u
#define FALLBACK "write: 2, read: 3, fallback: {write: any, read: any}"

/* ---- random models, in which each service can need the later ones ---- */

static void add_replicas(struct strbuf *sb, struct rng *r)
{
	static const char *const nodes[] = {"a1", "a2", "b1", "c1"};
	static const uint32_t sizes[] = {1, 2, 3, 3, 3, 4};
	const uint32_t n = PICK(r, sizes), first = rng_below(r, COUNT_OF(nodes));

	for (uint32_t i = 0; i < n; i++)
		sb_addf(sb, "%s{at: %s, role: %s}", i ? ", " : "[", nodes[(first + i) % COUNT_OF(nodes)],
		        i && rng_percent(r, 20) ? "standby" : "voter");
	sb_add(sb, "]");
}

static void add_service(struct strbuf *sb, struct rng *r, uint32_t service)
{
	static const char *const kinds[] = {
		"write: majority",
		"write: 1, read: 1, leader: none",
		"write: 1, read: 1, lag: 5s, may_lose: 1m",
		"write: 1, read: 1, lag: 5s, fencing: none, may_lose: 1m",
		"write: 1, read: 1, failover: manual",
		"write: 1, read: all",
		"write: all, read: 1",
		"write: 1, read: 1, ack: insync, repair: {after: 1m}",
		FALLBACK,
	};
	static const char *const modes[] = {
		"pass",
		"pass",
		"down",
		"read-only",
		"freeze",
		"no-new-members",
		"start",
		"{mode: pass, of: all}",
		"{mode: down, in: zone}",
	};
	static const char *const failures[] = {
		"node",   "node",        "zone",           "2 node",
		"shared", "zone + node", "node then node", "node then repair then node",
	};

	sb_addf(sb, "  s%u: {%s, ", service, PICK(r, kinds));
	sb_add(sb, rng_percent(r, 25) ? "rto: 8h, needs: {" : "needs: {");
	for (uint32_t other = service + 1; other < SERVICES; other++)
		if (rng_percent(r, 75))
			sb_addf(sb, "s%u: %s, ", other, PICK(r, modes));
	if (rng_percent(r, 80))
		sb_addf(sb, "}, survive: [%s]", PICK(r, failures));
	else
		sb_addf(sb, "}, survive: {writes: %s, min_replicas: 3}", PICK(r, failures));
	sb_add(sb, ", shards: {p: ");
	add_replicas(sb, r);
	if (rng_percent(r, 30)) {
		sb_add(sb, ", q: ");
		add_replicas(sb, r);
	}
	sb_add(sb, "}}\n");
}

static bool is_valid(const char *yaml)
{
	struct model *m = model_or_null(yaml);

	if (!m)
		return false;
	model_free(m);
	return true;
}

static void add_valid_model(struct strbuf *sb, struct rng *r)
{
	do {
		sb_release(sb);
		sb_addf(sb, MACHINES "shared: {f: {members: [a1, b1]%s}}\nservices:\n",
		        rng_percent(r, 40) ? ", effect: apart" : "");
		for (uint32_t service = 0; service < SERVICES; service++)
			add_service(sb, r, service);
	} while (!is_valid(sb_text(sb)));
}

/* ---- taking each failure ---- */

struct question {
	const struct analysed *f;
	uint32_t service;
	const struct survive_requirement *requirement;
	struct state *start;
	/* the answers */
	bool is_broken[TARGETS];
	bool is_stopped[TARGETS][SERVICES]; /* by the index in `needs` */
};

static bool misses(const struct question *q, const struct outcome *o, enum target t)
{
	const struct model *m = q->f->model;
	const duration may_lose = survive_accepts_loss(m, q->service, q->requirement);

	return misses_target(o, t, may_lose) ||
	       (t == TARGET_DATA && o->split && m->services[q->service].sem.has_leader);
}

static uint32_t first_broken_shard(const struct question *q, const struct state *s, enum target t)
{
	const struct service *sv = &q->f->model->services[q->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome was = *state_outcome(q->start, shard), is = *state_outcome(s, shard);

		if (shard_size(q->f->model, shard) >= q->requirement->min_replicas && !misses(q, &was, t) &&
		    misses(q, &is, t) && (t == TARGET_DATA || !is_ended_by_hand(q->requirement, &is)))
			return shard;
	}
	return NO_SHARD;
}

static bool is_down(const struct state *s, const struct need *need, enum target t)
{
	const struct service *sv = &engine_model(state_engine(s))->services[need->service];
	uint32_t down = 0;

	for (uint32_t i = 0; i < sv->nshards; i++)
		down += misses_target(state_outcome(s, sv->first_shard + i), t, 0);
	return need->all ? down > 0 : down == sv->nshards;
}

/* Returns whether a dependency is down, and its mode passes that on to the target of a shard. */
static bool stops_shard(const struct state *s, const struct need *need, uint32_t shard,
                        enum target t)
{
	struct shard_why why = {.replicas = NULL};

	if (t == TARGET_DATA || shard == NO_SHARD)
		return false;
	switch (need->mode) {
	case NEED_PASS:
		return is_down(s, need, t);
	case NEED_DOWN:
		return is_down(s, need, TARGET_READS);
	case NEED_READ_ONLY:
		return t == TARGET_WRITES && is_down(s, need, TARGET_WRITES);
	case NEED_FREEZE:
		state_why(s, shard, &why);
		return why.frozen_stop && is_down(s, need, TARGET_WRITES);
	default:
		return false;
	}
}

static void answer_for_state(const struct state *s, void *context)
{
	struct question *q = context;
	const struct service *sv = &q->f->model->services[q->service];

	for (enum target t = 0; t < TARGETS; t++) {
		const uint32_t shard = first_broken_shard(q, s, t);

		q->is_broken[t] |= shard != NO_SHARD;
		for (uint32_t i = 0; i < sv->nneeds; i++)
			q->is_stopped[t][i] |= stops_shard(s, &sv->needs[i], shard, t);
	}
}

/* The caller frees `start`. */
static struct question answered(const struct analysed *f, uint32_t service,
                                const struct survive_requirement *requirement)
{
	struct question q = {f, service, requirement, state_new(f->engine)};
	struct state *s = state_new(f->engine);

	each_failure_try(s, requirement, answer_for_state, &q);
	state_free(s);
	return q;
}

/* ---- the laws, which return what is wrong, or NULL ---- */

static bool breaks_by_own_replicas(const struct question *q, enum target t)
{
	struct analysis *a = q->f->analysis;
	bool breaks = false;

	CLASSES_EACH(i, a, q->service) {
		struct survival s;

		analysis_survive(a, i, q->requirement, &s);
		breaks |= !s.holds[t] && placement_class_holds(analysis_placement_class(a, i), t);
	}
	return breaks;
}

static struct state *state_after(const struct question *q, const struct need_failure *found)
{
	struct state *s = state_new(q->f->engine);

	for (uint32_t step = 0; step < q->requirement->nsteps; step++) {
		CLEANUP(vec_release) place_list places = {0};

		for (uint32_t i = 0; i < found->nfailed; i++)
			if (step == (found->failed_in_step ? found->failed_in_step[i] : 0))
				vec_push(&places, found->failed[i]);
		if (survive_step_is_repair(&q->requirement->steps[step]))
			state_step_on(s, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
		else
			state_step_on(s, VERB_KILL, places.at, (uint32_t)places.len);
	}
	return s;
}

static const struct need *first_stopping_need(const struct service *sv, const struct state *s,
                                              uint32_t shard, enum target t)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (stops_shard(s, need, shard, t))
			return need;
	return NULL;
}

static const char *check_counterexample(const struct question *q, enum target t,
                                        const struct need_failure *found)
{
	const struct service *sv = &q->f->model->services[q->service];
	struct state *s = state_after(q, found);
	const uint32_t shard = first_broken_shard(q, s, t);
	const struct need *stopping = first_stopping_need(sv, s, shard, t);
	const bool names_need = !q->requirement->repairs &&
	                        analysis_needs_simulation(q->f->analysis, q->service, q->requirement);

	state_free(s);
	if (shard == NO_SHARD)
		return "the failures that were found break nothing";
	return names_need && found->stopped != stopping ? "another dependency stops it first" : NULL;
}

static bool is_missed_at_start(const struct question *q, enum target t)
{
	const struct service *sv = &q->f->model->services[q->service];

	for (uint32_t i = 0; i < sv->nshards; i++)
		if (misses(q, state_outcome(q->start, sv->first_shard + i), t))
			return true;
	return false;
}

/*
 * After a repair, the search starts anew. It errs on the safe side if a later failure starts a
 * fallback, or if the target was missed at the start.
 */
static bool may_be_pessimistic(const struct question *q, enum target t)
{
	const bool has_fallback = strstr(sb_text(&q->f->yaml), FALLBACK);

	return q->requirement->repairs && (has_fallback || is_missed_at_start(q, t));
}

static const char *check_verdict(const struct question *q, enum target t)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct analysis *a = q->f->analysis;
	struct need_failure found;

	analysis_find_need_failure(a, q->service, t, q->requirement, &arena, &found);
	if (found.undecided)
		return "a small search gave up";
	if (found.found && may_be_pessimistic(q, t))
		return NULL;
	if (found.found)
		return q->is_broken[t] ? check_counterexample(q, t, &found) : "no failure breaks it";
	if (analysis_needs_simulation(a, q->service, q->requirement))
		return q->is_broken[t] ? "the simulation misses a failure" : NULL;
	if (t == TARGET_READS && q->requirement->by_hand_within && q->is_broken[TARGET_WRITES])
		return NULL; /* a dependency that keeps a person waiting is found for writes */
	const bool breaks = breaks_by_own_replicas(q, t) &&
	                    !(t == TARGET_READS &&
	                      analysis_reads_continue(a, q->service, q->requirement));

	return t != TARGET_DATA && breaks != q->is_broken[t] ? "the verdict differs" : NULL;
}

static const char *check_stopped_needs(const struct question *q, enum target t)
{
	bool stopped[SERVICES] = {false};

	analysis_find_stopped_needs(q->f->analysis, q->service, t, q->requirement, stopped);
	return memcmp(stopped, q->is_stopped[t], sizeof(stopped)) ? "other dependencies stop" : NULL;
}

static const char *check_shortcut(const struct analysed *f, uint32_t service, enum target t)
{
	struct level_requirement any;
	const struct question q = answered(f, service, survive_any(&any, 1, NODE));

	state_free(q.start);
	if (is_stopped_with_a_need(f->analysis, service, t, q.requirement) && !q.is_broken[t])
		return "no node stops it with a dependency";
	return NULL;
}

/* Results are cached, so the order of the targets matters. */
static void check_service(const struct analysed *f, uint32_t service, uint64_t seed)
{
	const struct question q = answered(f, service, f->model->services[service].survive);

	for (unsigned i = 0; i < TARGETS; i++) {
		const enum target t = (enum target)((seed + i) % TARGETS);
		const char *wrong = q.requirement->targets[t] ? check_verdict(&q, t) : NULL;

		wrong = wrong ? wrong : check_stopped_needs(&q, t);
		wrong = wrong || t == TARGET_DATA ? wrong : check_shortcut(f, service, t);
		if (wrong)
			analysed_fail(f, seed,
			              arena_printf(&(struct arena){0}, "service %u, %s: %s", service,
			                           target_names[t], wrong));
	}
	state_free(q.start);
}

static void check_model(const char *yaml, uint64_t seed)
{
	struct analysed f;

	analysed_healthy(&f, yaml);
	for (uint32_t service = 0; service < f.model->nservices; service++)
		if (f.model->services[service].nsurvive)
			check_service(&f, service, seed);
	analysed_end(&f);
}

static void failures_through_needs__are_those_of_taking_each(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(16000); seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed);

		add_valid_model(&yaml, &r);
		check_model(sb_text(&yaml), seed);
	}
}

#define ANYWHERE "write: 1, read: 1, ack: insync, leader: none, replicas: [a1, b1, c1]"

static void rare_cases__follow_the_same_laws(void **state)
{
	static const char *const cases[] = {
		/* one failure stops the reads of db, but two start its fallback */
		HEAD "topology: {a: [a1], b: [b1], c: [c1]}\nservices:\n"
			 "  app: {" ANYWHERE ", survive: 2 node, needs: {db: down, log: no-new-members}}\n"
			 "  db: {" FALLBACK ", replicas: [a1, b1, c1]}\n"
			 "  log: {replicas: [a1]}\n",
		/* after a repair, only a dependency stops reads, and nothing stops writes */
		MACHINES "services:\n"
				 "  app: {" ANYWHERE ", survive: node then repair then node, needs: [db]}\n"
				 "  db: {write: 1, read: 2, leader: none, replicas: [a1, b1, c1]}\n",
		/* shard p never accepts writes, so no failure is to blame */
		MACHINES "services:\n"
				 "  app: {write: 2, survive: node, needs: {log: no-new-members},\n"
				 "        shards: {p: [a1, {at: b1, role: learner}], q: [a1, b1, c1]}}\n"
				 "  log: {replicas: [a2]}\n",
		/* two dependencies stop together */
		MACHINES "services:\n"
				 "  app: {" ANYWHERE
				 ", survive: node, needs: {db: {mode: down, in: zone}, log: down}}\n"
				 "  db: {replicas: [a1]}\n"
				 "  log: {replicas: [a1]}\n",
	};

	(void)state;
	ARRAY_EACH(yaml, cases, COUNT_OF(cases))
		for (uint64_t first_target = 0; first_target < TARGETS; first_target++)
			check_model(*yaml, first_target);
}

/* ---- after a drain or a partition ---- */

struct stops {
	const struct stack *t;
	bool of[TARGET_DATA];
};

static void note_stops(const struct state *s, void *context)
{
	struct stops *x = context;

	STACK_SHARDS_EACH(shard, x->t)
	for (enum target g = TARGET_WRITES; g <= TARGET_READS; g++)
		x->of[g] |= stack_requires(x->t, shard) && holds_at_start(x->t->a, shard, g) &&
		            misses_target(state_outcome(s, shard), g, 0);
}

static void compare_after_damage(struct stack *t)
{
	if (!t->f.start || !t->sv->nneeds || t->sv->vital_shards)
		return;
	CLEANUP(arena_release) struct arena arena = {0};
	const struct survive_requirement automatic = survive_by_hand_within(t->requirement, 0);
	const struct question q = {&t->f, t->service, &automatic};
	struct stops x = {t};

	each_failure_try(t->state, &automatic, note_stops, &x);
	for (enum target g = TARGET_WRITES; g <= TARGET_READS; g++) {
		struct need_failure by;

		if (!automatic.targets[g])
			continue;
		analysis_find_need_failure(t->a, t->service, g, &automatic, &arena, &by);
		stack_expect(t, !by.undecided, "a small search gave up");
		stack_expect(t, !by.found || x.of[g], "no failure stops %s", target_names[g]);
		stack_expect(t, by.found || !x.of[g] || breaks_by_own_replicas(&q, g),
		             "a failure that stops %s is missed", target_names[g]);
	}
}

static void stops_through_needs_after_damage__are_those_of_taking_each_failure(void **state)
{
	(void)state;
	for_random_stacks(30000, STACK_NEEDS | STACK_DAMAGE, compare_after_damage);
}

/* ---- known results ---- */

static struct need_failure find_for_first_service(const struct analysed *f, enum target t)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct need_failure found;

	analysis_find_need_failure(f->analysis, 0, t, f->model->services->survive, &arena, &found);
	return (struct need_failure){.found = found.found, .undecided = found.undecided};
}

static bool finds_stop(const struct analysed *f, uint32_t service,
                       const struct survive_requirement *requirement)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct need_failure found;

	analysis_find_need_failure(f->analysis, service, TARGET_WRITES, requirement, &arena, &found);
	return found.found;
}

/* Each question follows one that differs in one thing, and that found no failure. */
static void a_search_with_a_repair__is_not_reused_for_another_question(void **state)
{
	struct analysed f;

	(void)state;
	analysed_healthy(&f, MACHINES "services:\n"
	                              "  any: {" ANYWHERE ", survive: [node then repair then node,\n"
	                              "        node then repair then 2 node]}\n"
	                              "  most: {replicas: [a1, b1, c1]}\n"
	                              "  pair: {write: 1, failover: manual, rto: 8h,\n"
	                              "         survive: node then repair then node, replicas: [a1,\n"
	                              "         {at: b1, role: standby}, {at: c1, role: standby}]}\n");
	const struct survive_requirement *two = f.model->services[0].survive, *three = two + 1;
	const struct survive_requirement *by_hand = f.model->services[2].survive;
	const struct survive_requirement automatic = survive_by_hand_within(by_hand, 0);
	struct survive_requirement of_larger = *two;

	of_larger.min_replicas = 4;
	assert_false(finds_stop(&f, 0, two));
	assert_true(finds_stop(&f, 0, three));
	assert_true(finds_stop(&f, 1, two));
	assert_false(finds_stop(&f, 1, &of_larger));
	assert_true(finds_stop(&f, 1, two));
	assert_false(finds_stop(&f, 2, by_hand));
	assert_true(finds_stop(&f, 2, &automatic));
	analysed_end(&f);
}

static void needs_decide_data__if_they_store_it_or_can_stop_a_catching_up(void **state)
{
	static const struct {
		const char *keys;
		bool decides;
	} cases[] = {
		{"needs: [db], data_in: needs, survive: node", true},
		{"needs: [db], survive: {data: node then node}", true},
		{"needs: [db], survive: node then node, rto: 8h", true},
		{"survive: {data: node then node}", false},
		{"needs: [db], survive: {data: node}", false},
		{"needs: [db], system: stateless, survive: {data: node then node}", false},
		{"needs: [db], survive: node then node", true},
		/* the service's own replicas miss this anyway */
		{"needs: [db], survive: {data: 2 zone then zone}", false},
	};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml,
		        MACHINES "services: {app: {%s, replicas: [a1, b1, c1]}, db: {replicas: [a2]}}",
		        one->keys);
		analysed_healthy(&f, sb_text(&yaml));
		if (analysis_needs_decide_data(f.analysis, 0, f.model->services->survive) != one->decides)
			fail_msg("%s", one->keys);
		analysed_end(&f);
	}
}

/* `db` survives any node, but after the cut, `app` reaches only its replica on c1. */
static void a_dependency_that_survives__can_be_out_of_reach_after_a_cut(void **state)
{
	static const struct {
		const char *actions;
		bool stops;
	} cases[] = {{"cut a b", true}, {"cut b c", false}};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		struct analysed f;

		analysed_after(&f,
		               MACHINES "services:\n"
		                        "  app: {system: stateless, survive: node, needs: [db],\n"
		                        "        replicas: [a1, a2]}\n"
		                        "  db: {write: 1, read: 1, leader: none, fencing: none,\n"
		                        "       replicas: [b1, c1]}\n",
		               one->actions);
		if (finds_stop(&f, 0, f.model->services->survive) != one->stops)
			fail_msg("%s", one->actions);
		analysed_end(&f);
	}
}

/* The dependency can fail in many ways, and none of them stops the service. */
#define MANY_WAYS \
	HEAD "topology: {a: [n(1..12)]}\nservices:\n" \
		 "  app: {write: 1, leader: none, survive: {writes: 3 node},\n" \
		 "        needs: {log: no-new-members}, replicas: [n(1..12)]}\n" \
		 "  log: {write: all, replicas: [n(1..12)]}\n"

static void a_search_beyond_its_allowance__is_undecided(void **state)
{
	struct analysed f;

	(void)state;
	analysed_healthy(&f, MANY_WAYS);
	assert_false(find_for_first_service(&f, TARGET_WRITES).undecided);
	f.analysis->work = 8 * MAX_WORK;
	assert_true(find_for_first_service(&f, TARGET_WRITES).undecided);
	analysed_end(&f);
}

static void a_search_that_is_interrupted__is_undecided(void **state)
{
	struct work_limit ended = {.ended = WORK_INTERRUPTED};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, MANY_WAYS);
	analysis_set_work_limit(f.analysis, &ended);
	assert_true(find_for_first_service(&f, TARGET_WRITES).undecided);
	analysed_end(&f);
}

/* A simulation would have to try each set of up to 5 of the 60 machines. */
static void a_fallback_in_a_dependency__leaves_a_large_tolerance_exact(void **state)
{
	struct analysed f;
	struct tolerance t;

	(void)state;
	analysed_healthy(&f, HEAD "topology: {a: [n(1..30)], b: [m(1..30)]}\nservices:\n"
	                          "  app: {write: 26, read: 26, leader: none, needs: {db: down}, "
	                          "replicas: [n(1..30)]}\n"
	                          "  db: {write: 2, read: 1, fallback: {write: any, read: any}, "
	                          "leader: none, replicas: [m(1..30)]}\n");
	f.analysis->work = 8 * MAX_WORK;
	analysis_tolerance(f.analysis, 0, &t);
	assert_false(t.undecided);
	assert_int_equal(t.at[TARGET_WRITES][NODE], 4);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(failures_through_needs__are_those_of_taking_each),
		cmocka_unit_test(rare_cases__follow_the_same_laws),
		cmocka_unit_test(stops_through_needs_after_damage__are_those_of_taking_each_failure),
		cmocka_unit_test(a_search_with_a_repair__is_not_reused_for_another_question),
		cmocka_unit_test(needs_decide_data__if_they_store_it_or_can_stop_a_catching_up),
		cmocka_unit_test(a_dependency_that_survives__can_be_out_of_reach_after_a_cut),
		cmocka_unit_test(a_search_beyond_its_allowance__is_undecided),
		cmocka_unit_test(a_search_that_is_interrupted__is_undecided),
		cmocka_unit_test(a_fallback_in_a_dependency__leaves_a_large_tolerance_exact),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
