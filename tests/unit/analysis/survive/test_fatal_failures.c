/* Compares the numbers of failures that miss a requirement with taking each failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/known_results.h"
#include "analysis/survive/fatal_failures.h"
#include "analysis/survive/needs.h"
#include "lib/analysed.h"
#include "lib/estates.h"
#include "model/names.h"
#include "reference/each_failure.h"

#define MAX_FAILURES 3u /* in the requirements of estates */
#define MAX_NAMED 4     /* domains in the examples of a measure */

/* ---- what one outcome counts for ---- */

struct failure {
	uint32_t step;
	uint8_t level;
	place_id place;
};
struct failure_set {
	struct failure at[MAX_FAILURES];
	uint32_t n;
};

/* The measures of one set of failures. Those that count failures are 0 or 1. */
struct set_result {
	int64_t of[MEASURE_LOSS + 1];
	uint32_t harmed_shards; /* as bits */
};

struct slow_count {
	const struct model *m;
	const struct fatal_question *q;
	struct state *state, *start;
	struct arena *arena;
	struct extent *extent;
	uint32_t harmed_shards;
	/* of the current levels */
	int64_t sums[MEASURE_LOSS + 1];
	struct strbuf names[MEASURE_PAUSE];
};

static void keep_longest(int64_t *longest, duration time)
{
	*longest = MAX(*longest, time == DURATION_NONE ? MEASURE_UNBOUNDED : time);
}

static bool count_stops(const struct slow_count *c, uint32_t shard, const struct outcome *was,
                        const struct outcome *is, struct set_result *ret)
{
	const miss_set missed = misses_of_outcome(c->m, shard, c->q->requirement, was, is);
	static const enum measure_kind kinds[] = {MEASURE_STOPS_WRITES, MEASURE_STOPS_READS};
	bool counts = false;

	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		if (!c->q->requirement->targets[t] || misses_target(was, t, 0) ||
		    is_ended_by_hand(c->q->requirement, is))
			continue;
		const bool stops = c->q->asked & MISSES_REQUESTS && misses_target(is, t, 0);
		const bool strands = c->q->asked & MISSES_CLIENTS &&
		                     missed & (miss_of_target(t) | miss_of_clients(t));

		ret->of[kinds[t]] |= stops;
		ret->of[MEASURE_STOPS_CLIENTS] |= strands;
		counts |= stops || strands;
	}
	return counts;
}

static bool misses_data_goal(const struct slow_count *c, const struct outcome *o)
{
	const struct service *sv = &c->m->services[c->q->service];
	const duration may_lose = survive_accepts_loss(c->m, c->q->service, c->q->requirement);
	const bool has_two_leaders = o->split && sv->sem.has_leader && may_lose != DURATION_NONE;

	if (c->q->asked & MISSES_RPO)
		return sv->rpo.set && is_longer_than(o->loss.rpo_if_moved, sv->rpo.limit);
	return c->q->asked & MISSES_DATA && c->q->requirement->targets[TARGET_DATA] &&
	       (misses_target(o, TARGET_DATA, may_lose) || has_two_leaders);
}

static bool count_loss(const struct slow_count *c, const struct outcome *o, struct set_result *ret)
{
	if (!misses_data_goal(c, o))
		return false;
	const bool loses_all = o->loss.verdict_if_moved == DATA_LOST;

	ret->of[MEASURE_LOSES_ALL] |= loses_all;
	ret->of[MEASURE_LOSES_WRITES] |= loses_all || o->loss.verdict != DATA_SAFE || o->split;
	keep_longest(&ret->of[MEASURE_LOSS], loses_all ? 0 : o->loss.rpo_if_moved);
	return true;
}

static bool count_pause(const struct slow_count *c, const struct outcome *o, struct set_result *ret)
{
	const duration downtime = time_until_running(c->q->requirement, o);

	if (!(c->q->asked & MISSES_RTO) || !c->q->requirement->rto.set ||
	    !is_longer_than(downtime, c->m->services[c->q->service].rto.limit))
		return false;
	const bool stays_down = downtime == DURATION_NONE;

	ret->of[MEASURE_STAYS_DOWN] |= stays_down;
	ret->of[MEASURE_STOPS_WRITES] |= stays_down || misses_target(o, TARGET_WRITES, 0);
	keep_longest(&ret->of[MEASURE_PAUSE], stays_down ? 0 : o->rto);
	return true;
}

static struct set_result judge_state(const struct slow_count *c)
{
	const struct service *sv = &c->m->services[c->q->service];
	struct set_result result = {0};

	for (uint32_t i = 0; i < sv->nshards; i++) {
		const uint32_t shard = sv->first_shard + i;

		if ((c->q->shard != NO_SHARD && shard != c->q->shard) ||
		    shard_size(c->m, shard) < c->q->requirement->min_replicas)
			continue;
		const struct outcome was = *state_outcome(c->start, shard);
		const struct outcome is = *state_outcome(c->state, shard);
		const bool stops = count_stops(c, shard, &was, &is, &result);
		const bool loses = count_loss(c, &is, &result);
		const bool pauses = !misses_target(&was, TARGET_WRITES, 0) && count_pause(c, &is, &result);

		result.harmed_shards |= (uint32_t)(stops || loses || pauses) << i;
	}
	return result;
}

/* ---- each set of failures ---- */

static void take_step(struct slow_count *c, const struct failure_set *set, uint32_t step)
{
	place_id places[MAX_FAILURES];
	uint32_t n = 0;

	ARRAY_EACH(failure, set->at, set->n)
		if (failure->step == step)
			places[n++] = failure->place;
	if (n)
		state_step_on(c->state, VERB_KILL, places, n);
	else if (survive_step_is_repair(&c->q->requirement->steps[step]))
		state_step_on(c->state, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
}

static struct set_result try_set(struct slow_count *c, const struct failure_set *set)
{
	for (uint32_t step = set->at[0].step; step <= set->at[set->n - 1].step; step++)
		take_step(c, set, step);
	const struct set_result result = judge_state(c);

	while (state_position(c->state))
		state_undo(c->state);
	return result;
}

static void drop_what_parts_cause(struct slow_count *c, const struct failure_set *set,
                                  struct set_result *result)
{
	for (uint32_t left_out = 0; set->n > 1 && left_out < set->n; left_out++) {
		struct failure_set part = {.n = 0};

		for (uint32_t i = 0; i < set->n; i++)
			if (i != left_out)
				part.at[part.n++] = set->at[i];
		const struct set_result of_part = try_set(c, &part);

		for (enum measure_kind kind = 0; kind < MEASURE_PAUSE; kind++)
			result->of[kind] &= !of_part.of[kind];
	}
}

static void count_set(struct slow_count *c, const struct failure_set *set)
{
	struct set_result result = try_set(c, set);

	if (result.harmed_shards)
		drop_what_parts_cause(c, set, &result);
	c->harmed_shards |= result.harmed_shards;
	for (enum measure_kind kind = 0; kind < MEASURE_PAUSE; kind++) {
		if (!result.of[kind])
			continue;
		sb_add(&c->names[kind], c->sums[kind]++ ? ", " : "");
		sb_add_short(&c->names[kind], c->m, set->at[0].place);
	}
	keep_longest(&c->sums[MEASURE_PAUSE], result.of[MEASURE_PAUSE]);
	keep_longest(&c->sums[MEASURE_LOSS], result.of[MEASURE_LOSS]);
}

static bool can_be_next(const struct slow_count *c, const struct failure_set *set, uint32_t i,
                        place_id p)
{
	const uint8_t level = p < c->m->ndomains ? c->m->domains[p].level : LEVEL_SHARED;

	ARRAY_EACH(earlier, set->at, i)
		if (earlier->place == p ||
		    (earlier->step == set->at[i].step && earlier->level == level && earlier->place > p))
			return false;
	return level == set->at[i].level && !place_is_external(c->m, p);
}

static void count_all_places(struct slow_count *c, struct failure_set *set, uint32_t i)
{
	if (i == set->n) {
		count_set(c, set);
		return;
	}
	for (place_id p = 1; p < c->m->ndomains + c->m->nshared; p++) {
		set->at[i].place = p;
		if (can_be_next(c, set, i, p))
			count_all_places(c, set, i + 1);
	}
}

static void add_levels(struct strbuf *sb, const struct model *m, const struct failure_set *set)
{
	for (uint32_t i = 0; i < set->n; i++)
		sb_addf(sb, "%s%s",
		        !i                                     ? "" :
		        set->at[i].step == set->at[i - 1].step ? " + " :
		                                                 " then ",
		        level_label(m, set->at[i].level));
}

static void count_levels(struct slow_count *c, struct failure_set *set, const char *where)
{
	memset(c->sums, 0, sizeof(c->sums));
	count_all_places(c, set, 0);
	for (enum measure_kind kind = 0; kind <= MEASURE_LOSS; kind++) {
		const char *names = kind < MEASURE_PAUSE ? sb_to_arena(&c->names[kind], c->arena) : NULL;
		const bool has_names = set->n == 1 && c->sums[kind] <= MAX_NAMED;

		if (c->sums[kind])
			extent_raise(c->extent, c->arena,
			             (struct measure){kind, where, c->sums[kind], has_names ? names : NULL});
	}
}

/* By step, and in a step from the widest level to the narrowest. */
static struct failure_set list_failures(const struct survive_requirement *r)
{
	struct failure_set all = {.n = 0};

	for (uint32_t step = 0; step < r->nsteps; step++)
		for (unsigned level = 1; level <= LEVEL_SHARED; level++)
			ARRAY_EACH(term, r->steps[step].terms, r->steps[step].nterms)
				for (uint32_t i = 0; term->level == level && i < term->count; i++) {
					assert_true(all.n < MAX_FAILURES);
					all.at[all.n++] = (struct failure){step, term->level};
				}
	return all;
}

static struct failure_set narrowed_part(const struct failure_set *all, unsigned chosen,
                                        uint8_t widest)
{
	struct failure_set part = {.n = 0};

	for (uint32_t i = 0; i < all->n; i++)
		if (chosen >> i & 1)
			part.at[part.n++] = (struct failure){all->at[i].step, MAX(all->at[i].level, widest)};
	return part;
}

static void count_slowly(struct slow_count *c)
{
	const struct failure_set all = list_failures(c->q->requirement);
	CLEANUP(table_release) struct table tried = {0};

	for (unsigned chosen = 1; chosen < 1u << all.n; chosen++)
		for (uint8_t widest = 1; widest <= c->m->nlevels; widest++) {
			struct failure_set part = narrowed_part(&all, chosen, widest);
			const char *where = TEXT(c->arena, add_levels, c->m, &part);
			const uint32_t number = (uint32_t)tried.len;

			if (table_find_or_add(&tried, hash_text(0, where), number) == number)
				count_levels(c, &part, where);
		}
	if (c->q->counts_shards && c->harmed_shards)
		extent_raise(c->extent, c->arena,
		             (struct measure){MEASURE_SHARDS, "", __builtin_popcount(c->harmed_shards)});
}

/* ---- comparing ---- */

static int compare_measures(const void *a, const void *b)
{
	const struct measure *x = a, *y = b;

	return x->kind == y->kind ? strcmp(x->where, y->where) : (int)x->kind - (int)y->kind;
}

/* The search leaves out domains that don't matter, and so the times that they only repeat. */
static bool repeats_time(const struct extent *e, const struct measure *own)
{
	if (own->kind != MEASURE_PAUSE && own->kind != MEASURE_LOSS)
		return false;
	VEC_EACH(other, e)
		if (other->kind == own->kind && other->value >= own->value && !strchr(other->where, ' ') &&
		    strchr(own->where, ' '))
			return true;
	return false;
}

static void add_extent(struct strbuf *sb, struct extent *e)
{
	vec_sort(e, compare_measures);
	VEC_EACH(measure, e) {
		if (repeats_time(e, measure))
			continue;
		sb_addf(sb, "%s%s%s%s: ", sb->len ? "; " : "", measure_key(measure->kind),
		        *measure->where ? " " : "", measure->where);
		sb_add_measure_value(sb, measure->kind, measure->value);
		if (measure->examples)
			sb_addf(sb, " (%s)", measure->examples);
	}
}

static const char *measured(struct analysis *a, const struct fatal_question *q, struct arena *arena)
{
	struct extent *extent = extent_new(arena);

	analysis_measure_failures(a, q, arena, extent);
	return TEXT(arena, add_extent, extent);
}

static bool stands_for_other_shards(const struct analysis *a, uint32_t shard)
{
	return shard != NO_SHARD &&
	       analysis_placement_class(a, analysis_class_of(a, shard))->nshards > 1;
}

/* Returns NULL if the goal is missed without any failure. */
static const char *measured_slowly(struct analysis *a, const struct fatal_question *q,
                                   struct arena *arena)
{
	struct engine *e = analysis_engine(a);
	struct slow_count c = {engine_model(e), q,     state_new(e),
	                       state_new(e),    arena, extent_new(arena)};
	const bool is_missed_already = judge_state(&c).harmed_shards;

	count_slowly(&c);
	VEC_EACH(measure, c.extent)
		if (stands_for_other_shards(a, q->shard))
			measure->examples = NULL;
	state_free(c.state);
	state_free(c.start);
	return is_missed_already ? NULL : TEXT(arena, add_extent, c.extent);
}

static struct fatal_question random_question(struct analysis *a, uint32_t service, struct rng *r)
{
	static const unsigned goals[] = {
		MISSES_REQUESTS, MISSES_CLIENTS, MISSES_DATA, MISSES_REQUESTS | MISSES_DATA,
		MISSES_RPO,      MISSES_RTO,
	};
	const struct service *sv = &engine_model(analysis_engine(a))->services[service];
	struct fatal_question q = {service, NO_SHARD, &sv->survive[rng_below(r, sv->nsurvive)]};

	q.asked = goals[rng_below(r, COUNT_OF(goals))];
	q.counts_shards = rng_percent(r, 50);
	if (!sv->nneeds && !sv->vital_shards && !analysis_needs_simulation(a, service, q.requirement))
		q.shard = sv->first_shard + rng_below(r, sv->nshards);
	return q;
}

/* The second answer is a remembered one. */
static void compare_question(const struct loaded_estate *l, struct analysis *a,
                             const struct fatal_question *q, uint64_t seed)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const char *expected = measured_slowly(a, q, &arena);

	for (int i = 0; expected && i < 2; i++) {
		const char *found = measured(a, q, &arena);

		if (strcmp(found, expected) != 0)
			estate_fail(l, seed, "s%u, shard %d, '%s', goals %u:\n%s\ninstead of\n%s", q->service,
			            (int)q->shard, q->requirement->text, q->asked, found, expected);
	}
}

static void compare_estate(uint64_t seed)
{
	CLEANUP(known_results_release) struct known_results known = {0};
	struct rng r = rng_seeded(seed);
	struct estate e;
	struct loaded_estate l;

	estate_load_random(&e, &r, &l);
	struct analysis *a = analysis_new(l.engine);

	analysis_share_results(a, &known, 0);
	for (uint32_t service = 0; service < e.nservices; service++)
		for (int i = 0; l.m->services[service].nsurvive && i < 3; i++) {
			const struct fatal_question q = random_question(a, service, &r);

			compare_question(&l, a, &q, seed);
		}
	analysis_free(a);
	loaded_estate_release(&l);
}

static void measures__are_those_of_taking_each_failure(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(6000); seed < end; seed++)
		compare_estate(seed);
}

/* ---- known results ---- */

#define NODES "faultline: 1\nlevels: [node]\ntopology: [n(1..800)]\n"
#define ZONES "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a(1..40)], b: [b(1..40)]}\n"

/* Asks about the first requirement of the first service. */
static void assert_measures(const char *yaml, struct fatal_question q, const char *expected)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct analysed f;

	analysed_healthy(&f, yaml);
	q.requirement = f.model->services->survive;
	assert_string_equal(measured(f.analysis, &q, &arena), expected);
	analysed_end(&f);
}

static void a_large_shard__is_measured_like_a_small_one(void **state)
{
	const struct fatal_question q = {.asked = MISSES_REQUESTS};

	(void)state;
	/* any 2 of 70 */
	assert_measures(NODES "services: {s: {write: 69, survive: {writes: 2 node}, "
	                      "replicas: [n(1..70)]}}",
	                q, "stops-writes node + node: 2415");
	assert_measures(ZONES
	                "services: {s: {survive: {writes: zone}, replicas: [a(1..40), b(1..30)]}}",
	                q, "stops-writes zone: 1 (a)");
	assert_measures(ZONES
	                "shared: {few: {members: [a1]}, most: {members: [a]}}\n"
	                "services: {s: {survive: {writes: shared}, replicas: [a(1..40), b(1..30)]}}",
	                q, "stops-writes shared: 1 (most)");
}

static void stranded_clients__count_only_if_their_quorum_is_lost(void **state)
{
	(void)state;
	/* zone a can spare one of three, and zone b none of two */
	assert_measures(ZONES "services: {s: {write: majority in local zone, leader: none, "
	                      "survive: {writes: node}, replicas: [a1, a2, a3, b1, b2]}}",
	                (struct fatal_question){.asked = MISSES_CLIENTS},
	                "stops-clients node: 2 (b1, b2)");
}

static void sets_beyond_the_limits__are_counted_as_untried(void **state)
{
	const struct fatal_question q = {.asked = MISSES_REQUESTS, .counts_shards = true};
	const struct fatal_question of_known_size = {.asked = MISSES_REQUESTS, .fewest = 2};

	(void)state;
	assert_measures(NODES "services: {s: {survive: {writes: 8 node}, replicas: [n1, n2, n3]}}", q,
	                "stops-writes node + node: 3; shards: 1");
	assert_measures(NODES "services: {s: {survive: {writes: 9 node}, replicas: [n1, n2, n3]}}", q,
	                "stops-writes node + node: 3; untried: 1");
	/* pairs are too many already, and one failure more than a pair is required */
	assert_measures(NODES "services: {s: {write: 119, survive: {writes: 3 node}, "
	                      "replicas: [n(1..120)]}}",
	                of_known_size, "untried: 2; shortfall: 2");
}

/*
 * The 3,570 pairs of 85 nodes cost 499,972 units of work with 138 replicas, of the 500,000 that are
 * allowed. Writes stop if both nodes are among the 53 that have two replicas.
 */
static void pairs__have_the_whole_allowance_after_single_failures(void **state)
{
	const struct fatal_question q = {.asked = MISSES_REQUESTS};

	(void)state;
	assert_measures(NODES "services: {s: {write: 135, survive: {writes: 2 node}, "
	                      "replicas: [n(1..85), n(1..53)]}}",
	                q, "stops-writes node + node: 1378");
	assert_measures(NODES "services: {s: {write: 136, survive: {writes: 2 node}, "
	                      "replicas: [n(1..85), n(1..54)]}}",
	                q, "untried: 1");
}

static void single_failures__are_tried_however_many_there_are(void **state)
{
	(void)state;
	assert_measures(NODES "services: {s: {write: all, survive: {writes: node}, "
	                      "replicas: [n(1..800)]}}",
	                (struct fatal_question){.asked = MISSES_REQUESTS}, "stops-writes node: 800");
}

static void an_interrupted_count__is_untried_and_not_remembered(void **state)
{
	CLEANUP(known_results_release) struct known_results known = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, NODES "services: {s: {survive: {writes: node}, replicas: [n1]}}");
	const struct fatal_question q = {0, 0, f.model->services->survive, MISSES_REQUESTS};
	struct work_limit ended = {.ended = WORK_INTERRUPTED};

	analysis_share_results(f.analysis, &known, 0);
	analysis_set_work_limit(f.analysis, &ended);
	assert_string_equal(measured(f.analysis, &q, &arena), "untried: 1");
	analysis_set_work_limit(f.analysis, NULL);
	assert_string_equal(measured(f.analysis, &q, &arena), "stops-writes node: 1 (n1)");
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(measures__are_those_of_taking_each_failure),
		cmocka_unit_test(a_large_shard__is_measured_like_a_small_one),
		cmocka_unit_test(stranded_clients__count_only_if_their_quorum_is_lost),
		cmocka_unit_test(sets_beyond_the_limits__are_counted_as_untried),
		cmocka_unit_test(pairs__have_the_whole_allowance_after_single_failures),
		cmocka_unit_test(single_failures__are_tried_however_many_there_are),
		cmocka_unit_test(an_interrupted_count__is_untried_and_not_remembered),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
