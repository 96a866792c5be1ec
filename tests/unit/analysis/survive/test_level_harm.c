/* Compares the worst harm of the failures of a level with taking each of them as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/level_harm.h"
#include "analysis/whatif/shard_snapshot.h"
#include "lib/analysed.h"
#include "lib/estates.h"
#include "model/names.h"
#include "reference/each_failure.h"

#define SECOND 1000000
#define ALL_SPENT (UINT64_MAX / 2) /* as harm_search.work */

/* ---- taking each failure ---- */

struct slow_harm {
	const struct service *sv;
	struct level_harm harm;
	uint64_t awaited; /* the services that some shard waits for, as bits */
};

static void add_shard(struct slow_harm *x, const struct state *s, uint32_t shard)
{
	const struct shard_snapshot now = snapshot_of_shard(s, shard);
	const struct outcome *o = &now.outcome;
	struct level_harm *h = &x->harm;

	h->requests = health_worse(h->requests, health_of_requests(now.flags & ~RESERVE_FLAGS));
	x->awaited |= now.waits_for == NO_SERVICE ? 0 : (uint64_t)1 << now.waits_for;
	missing_data_merge(&h->missing, now.missing);
	h->rpo = duration_max(h->rpo, o->loss.rpo);
	h->restored_age = duration_max(h->restored_age, o->way == WAY_RESTORE ? o->backup_age : 0);
	h->pause = duration_max(h->pause, misses_target(o, TARGET_WRITES, 0) ? 0 : o->rto);
	if (outcome_is_back_by_hand(o))
		h->by_hand = duration_max(h->by_hand, o->rto);
	else if (now.flags & (STOP_FLAGS | SHARD_SPLIT))
		h->by_hand = DURATION_NONE;
}

static void add_state(const struct state *s, void *context)
{
	struct slow_harm *x = context;

	for (uint32_t i = 0; i < x->sv->nshards; i++)
		add_shard(x, s, x->sv->first_shard + i);
}

/* `p` can be NO_PLACE, for a step without a failure. */
static struct slow_harm harm_of_place(struct state *s, const struct service *sv, place_id p)
{
	struct slow_harm x = {sv};

	state_step_on(s, VERB_KILL, &p, p != NO_PLACE);
	add_state(s, &x);
	state_undo(s);
	return x;
}

static struct slow_harm harm_of_level(struct state *s, const struct service *sv, uint8_t level)
{
	struct slow_harm x = harm_of_place(s, sv, NO_PLACE);

	each_failure_try_level(s, level, 1, add_state, &x);
	return x;
}

/* ---- comparing ---- */

static bool have_same_loss(const struct level_harm *a, const struct level_harm *b, shard_flags kind)
{
	return health_of(a->missing.flags & kind) == health_of(b->missing.flags & kind) &&
	       !data_amount_compare(missing_data_amount(a->missing, kind),
	                            missing_data_amount(b->missing, kind));
}

static bool have_same_part(const struct level_harm *a, const struct level_harm *b,
                           enum harm_part part)
{
	if (part == PART_REQUESTS)
		return a->requests == b->requests;
	if (part == PART_PAUSE)
		return a->pause == b->pause;
	return have_same_loss(
		a, b, part == PART_PERMANENT_LOSS ? PERMANENT_LOSS_FLAGS : ~PERMANENT_LOSS_FLAGS);
}

/* These return what is wrong, or NULL. */
static const char *compare_amounts(const struct level_harm *found, const struct slow_harm *slow)
{
	static const char *const parts[HARM_PARTS] = {"requests", "permanent loss", "pending loss",
	                                              "pause"};

	for (enum harm_part part = 0; part < HARM_PARTS; part++)
		if (!have_same_part(found, &slow->harm, part))
			return parts[part];
	if (found->rpo != slow->harm.rpo || found->restored_age != slow->harm.restored_age)
		return "age of the data";
	if (found->requests == HEALTH_WAITS && !(slow->awaited >> found->waits_for & 1))
		return "awaited service";
	return found->by_hand != slow->harm.by_hand ? "time by hand" : NULL;
}

static const char *check_places(struct state *s, const struct service *sv,
                                const struct level_harm *found)
{
	const struct slow_harm idle = harm_of_place(s, sv, NO_PLACE);

	for (enum harm_part part = 0; part < HARM_PARTS; part++) {
		const struct slow_harm there = harm_of_place(s, sv, found->places[part]);

		if (!have_same_part(found, &there.harm, part))
			return "a place doesn't cause its part";
		/* of several shards, a failure may harm one that isn't harmed already */
		if (found->places[part] != NO_PLACE && sv->nshards == 1 &&
		    have_same_part(found, &idle.harm, part))
			return "a place is blamed for what needs no failure";
	}
	return NULL;
}

static const char *check_level(struct harm_search *search, struct state *s, uint32_t service,
                               uint8_t level)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];
	const struct slow_harm slow = harm_of_level(s, sv, level);
	struct level_harm found;

	level_harms_find(search, service, &level, 1, &found);
	const char *wrong = found.is_incomplete ? "incomplete" : compare_amounts(&found, &slow);

	return wrong ? wrong : check_places(s, sv, &found);
}

static const char *check_requirement(struct analysis *a, struct state *s, uint32_t service,
                                     const struct survive_requirement *requirement)
{
	struct slow_harm slow = {&engine_model(state_engine(s))->services[service]};
	const struct level_harm found = requirement_harm_find(&(struct harm_search){a}, service,
	                                                      requirement);

	each_failure_try(s, requirement, add_state, &slow);
	return found.is_incomplete ? "incomplete" : compare_amounts(&found, &slow);
}

static void compare_service(const struct loaded_estate *l, struct analysis *a, uint32_t service,
                            uint64_t seed)
{
	static const uint8_t levels[] = {ESTATE_REGION, ESTATE_ZONE, ESTATE_NODE, LEVEL_SHARED};
	const struct service *sv = &l->m->services[service];
	struct state *s = state_new(l->engine);
	const char *wrong;

	ARRAY_EACH(level, levels, COUNT_OF(levels))
		if ((wrong = check_level(&(struct harm_search){a}, s, service, *level)))
			estate_fail(l, seed, "s%u, %s: %s", service, level_label(l->m, *level), wrong);
	if (sv->nsurvive && (wrong = check_requirement(a, s, service, sv->survive)))
		estate_fail(l, seed, "s%u, '%s': %s", service, sv->survive->text, wrong);
	state_free(s);
}

static void harms__are_those_of_taking_each_failure(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(5000); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct estate e;
		struct loaded_estate l;

		estate_load_random(&e, &r, &l);
		struct analysis *a = analysis_new(l.engine);

		for (uint32_t service = 0; service < e.nservices; service++)
			compare_service(&l, a, service, seed);
		analysis_free(a);
		loaded_estate_release(&l);
	}
}

/* ---- services with several shards, and searches that have spent their allowance ---- */

#define TOPOLOGY \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1], far: [f(1..1100)]}\nservices:\n"
#define APP(rest) TOPOLOGY "  app: {system: stateless, " rest "}\n"
#define LARGE "shards: {p(1..1100): [b1, f1]}"
#define DB "  db: {system: etcd, replicas: [a2, a3, c1]}\n"
#define ZONE 1

/* Returns the harm to the first service. */
static struct level_harm harm_at_last(const char *yaml, uint8_t level)
{
	struct analysed f;
	struct level_harm harm;

	analysed_healthy(&f, yaml);
	level_harms_find(&(struct harm_search){f.analysis, ALL_SPENT}, 0, &level, 1, &harm);
	analysed_end(&f);
	return harm;
}

static void without_allowance__harms_are_still_exact(void **state)
{
	static const struct {
		const char *yaml;
		uint8_t level;
	} cases[] = {
		/* a small service is always simulated, however many machines the file has */
		{APP("needs: {db: {in: zone}}, replicas: [a1]") DB, ZONE},
		/* a large one stops with its dependency, or pauses with it */
		{APP("needs: [db], " LARGE) DB, ZONE},
		{APP("needs: [db], " LARGE) "  db: {system: etcd, replicas: [a2, b2, c1]}\n", ZONE},
		/* both zones have a replica of each shard, but only one has all of their data */
		{TOPOLOGY "  s: {shards: {p: [a1, a2, {at: b1, role: arbiter}], "
	              "q: [a2, a3, {at: b2, role: arbiter}]}}\n",
	     ZONE},
		{TOPOLOGY "  s: {shards: {p: [b1, b2, {at: a1, role: arbiter}], "
	              "q: [b2, b1, {at: a2, role: arbiter}]}}\n",
	     ZONE},
		{TOPOLOGY "  s: {shards: {p: [a1, a2], q: [b1, b2]}}\n", ZONE},
	};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		struct analysed f;

		analysed_healthy(&f, one->yaml);
		struct state *s = state_new(f.engine);
		const char *wrong = check_level(&(struct harm_search){f.analysis, ALL_SPENT}, s, 0,
		                                one->level);

		if (wrong)
			analysed_fail(&f, 0, wrong);
		state_free(s);
		analysed_end(&f);
	}
}

static void what_only_a_simulation_shows__is_incomplete_without_one(void **state)
{
	(void)state;
	assert_true(harm_at_last(APP("needs: {db: {in: zone}}, " LARGE) DB, ZONE).is_incomplete);
	const struct level_harm of_storage = harm_at_last(
		TOPOLOGY "  s: {data_in: needs, needs: [disk], shards: {p(1..700): [a1, b1, c1]}}\n"
				 "  disk: {replicas: [a2]}\n",
		ZONE);

	assert_true(of_storage.is_incomplete);
	assert_int_equal(of_storage.missing.whole & ~of_storage.missing.flags, 0);
}

static void a_requirement__is_incomplete_once_the_allowance_is_spent(void **state)
{
	struct analysed f;

	(void)state;
	analysed_healthy(&f, TOPOLOGY "  s: {survive: 2 node, replicas: [f(1..60)]}\n");
	struct harm_search search = {f.analysis};

	for (int i = 0; i < 2; i++)
		assert_true(requirement_harm_find(&search, 0, f.model->services->survive).is_incomplete);
	analysed_end(&f);
}

static void the_first_large_service__is_simulated(void **state)
{
	struct analysed f;

	(void)state;
	analysed_healthy(&f, APP("needs: {db: {in: zone}}, " LARGE) DB);
	struct state *s = state_new(f.engine);

	assert_null(check_level(&(struct harm_search){f.analysis}, s, 0, ZONE));
	state_free(s);
	analysed_end(&f);
}

static void an_interrupted_search__is_incomplete(void **state)
{
	struct work_limit ended = {.ended = WORK_INTERRUPTED};
	struct analysed f;
	struct level_harm harm = {0};

	(void)state;
	analysed_healthy(&f, APP("survive: zone, replicas: [a1]"));
	analysis_set_work_limit(f.analysis, &ended);
	struct harm_search search = {f.analysis};

	level_harms_find(&search, 0, &(uint8_t){ZONE}, 1, &harm);
	assert_true(harm.is_incomplete);
	assert_true(requirement_harm_find(&search, 0, f.model->services->survive).is_incomplete);
	analysed_end(&f);
}

/* ---- merging ---- */

#define RUNGS 5

/* Each part alone, from no harm to the worst. */
static const struct level_harm ladders[HARM_PARTS][RUNGS] = {
	[PART_REQUESTS] = {{0},
                       {.requests = HEALTH_SOME_REQUESTS_FAIL},
                       {.requests = HEALTH_WAITS},
                       {.requests = HEALTH_READ_ONLY},
                       {.requests = HEALTH_DOWN}},
	[PART_PERMANENT_LOSS] = {{0},
                             {.missing = {SHARD_WRITES_LOST, .lost = SECOND}},
                             {.missing = {SHARD_WRITES_LOST, .lost = DURATION_NONE}},
                             {.missing = {SHARD_DATA_LOST}},
                             {.missing = {SHARD_DATA_LOST, .whole = NO_COPY_FLAGS}}},
	[PART_PENDING_LOSS] = {{0},
                           {.missing = {SHARD_WRITES_AT_RISK, .at_risk = SECOND}},
                           {.missing = {SHARD_WRITES_AT_RISK, .at_risk = DURATION_NONE}},
                           {.missing = {SHARD_DATA_OFFLINE}},
                           {.missing = {SHARD_DATA_OFFLINE, .whole = SHARD_DATA_OFFLINE}}},
	[PART_PAUSE] = {{0}, {.pause = 1}, {.pause = 2}, {.pause = SECOND}, {.pause = DURATION_NONE}},
};

static struct level_harm caused_by(enum harm_part part, unsigned rung, place_id p)
{
	struct level_harm harm = ladders[part][rung];

	for (enum harm_part each = 0; each < HARM_PARTS; each++)
		harm.places[each] = each == part && rung ? p : NO_PLACE;
	return harm;
}

static void a_merge__keeps_the_worse_part_with_its_first_cause(void **state)
{
	(void)state;
	for (enum harm_part part = 0; part < HARM_PARTS; part++)
		for (unsigned i = 0; i < RUNGS * RUNGS; i++) {
			const struct level_harm first = caused_by(part, i / RUNGS, 1);
			const struct level_harm second = caused_by(part, i % RUNGS, 2);
			const struct level_harm *worse = i % RUNGS > i / RUNGS ? &second : &first;
			struct level_harm merged = first;

			level_harm_merge(&merged, &second);
			assert_true(have_same_part(&merged, worse, part));
			assert_memory_equal(merged.places, worse->places, sizeof(merged.places));
		}
}

static void a_restore__risks_the_writes_since_the_backup(void **state)
{
	const struct level_harm restored = {.restored_age = SECOND}, unharmed = {0};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, APP("replicas: [a1]") DB);
	const struct service *app = &f.model->services[0], *db = &f.model->services[1];

	assert_int_equal(level_harm_missing_after_recovery(&restored, db).at_risk, SECOND);
	assert_int_equal(level_harm_missing_after_recovery(&restored, app).flags, 0);
	assert_int_equal(level_harm_missing_after_recovery(&unharmed, db).flags, 0);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(harms__are_those_of_taking_each_failure),
		cmocka_unit_test(without_allowance__harms_are_still_exact),
		cmocka_unit_test(what_only_a_simulation_shows__is_incomplete_without_one),
		cmocka_unit_test(a_requirement__is_incomplete_once_the_allowance_is_spent),
		cmocka_unit_test(the_first_large_service__is_simulated),
		cmocka_unit_test(an_interrupted_search__is_incomplete),
		cmocka_unit_test(a_merge__keeps_the_worse_part_with_its_first_cause),
		cmocka_unit_test(a_restore__risks_the_writes_since_the_backup),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
