/*
 * Edits random placements of the built-in systems, and compares what `diff` calls worse and better
 * with trying each failure in both files.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/survive/survive.h"
#include "engine/harm.h"
#include "engine/health.h"
#include "lib/compared.h"
#include "lib/estates.h"
#include "reference/each_failure.h"

#define SEED 20270303u
#define WORSE_OR_BETTER (DIFF_WORSE | DIFF_BETTER)

/* ---- edits ---- */

struct edited_estate {
	uint64_t seed;
	struct rng rng;
	struct estate estates[DIFF_SIDES];
	struct loaded_estate l[DIFF_SIDES];
	bool edits_requirement;
	bool edits_limit; /* which chooses among the ways to recover, but changes nothing that runs */
	struct compared_files files;
};

static void edit_at_random(struct edited_estate *c)
{
	struct estate *e = &c->estates[DIFF_NEW];
	const uint32_t service = rng_below(&c->rng, e->nservices);
	const enum estate_key key = rng_percent(&c->rng, 45) ? ESTATE_SHARDS : rng_below(&c->rng, ESTATE_KEYS);

	c->edits_requirement = c->edits_limit = false;
	if (rng_percent(&c->rng, 10)) {
		estate_change_shared(e, &c->rng);
	} else if (key == ESTATE_SHARDS && rng_percent(&c->rng, 75)) {
		estate_move_replica(e, service, &c->rng);
	} else {
		estate_change(e, service, key, &c->rng);
		c->edits_requirement = key >= ESTATE_SURVIVE;
		c->edits_limit = key >= ESTATE_SURVIVE && key <= ESTATE_RTO;
	}
}

static const char *text_of(const struct edited_estate *c, enum diff_side side)
{
	return sb_text(&c->l[side].yaml);
}

static void begin_case(struct edited_estate *c, uint64_t seed)
{
	*c = (struct edited_estate){.seed = seed, .rng = rng_seeded(seed)};
	estate_load_random(&c->estates[DIFF_OLD], &c->rng, &c->l[DIFF_OLD]);
	do {
		c->estates[DIFF_NEW] = c->estates[DIFF_OLD];
		edit_at_random(c);
	} while (!estate_load(&c->estates[DIFF_NEW], &c->l[DIFF_NEW]));
	compare_texts(text_of(c, DIFF_OLD), text_of(c, DIFF_NEW), CHECK_ALL_SHARDS, &c->files);
}

static void end_case(struct edited_estate *c)
{
	compared_files_release(&c->files);
	loaded_estate_release(&c->l[DIFF_OLD]);
	loaded_estate_release(&c->l[DIFF_NEW]);
}

static _Noreturn void fail_edit(const struct edited_estate *c, uint32_t service, const char *what)
{
	estate_fail(&c->l[DIFF_OLD], c->seed, "after the edit:\n%ss%u: %s", text_of(c, DIFF_NEW), service, what);
}

/* `more` is what an increase means. */
static unsigned sense_of(int64_t before, int64_t now, unsigned more)
{
	if (before == now)
		return 0;
	return now > before ? more : WORSE_OR_BETTER & ~more;
}

/* ---- the worst single failure ---- */

struct single_failure_search {
	uint32_t service;
	duration accepted_pause;
	enum health requests;
	struct data_amount loss;
};

static void keep_worst_result(const struct state *s, void *context)
{
	struct single_failure_search *x = context;
	const struct service *sv = &engine_model(state_engine(s))->services[x->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct data_amount loss = missing_data_amount(state_missing_data(s, shard), LOSS_FLAGS);
		const struct outcome *o = state_outcome(s, shard);
		const bool pauses = o->writes != AVAILABLE_NO && is_longer_than(o->rto, x->accepted_pause);
		const shard_flags flags = (shard_flags_of(o) & ~RESERVE_FLAGS) | (pauses ? SHARD_PAUSE : 0);

		x->requests = health_worse(x->requests, health_of_requests(flags));
		if (loss.kind > x->loss.kind || (loss.kind == x->loss.kind && loss.limit > x->loss.limit))
			x->loss = loss;
	}
}

/* Returns whether the shared domains of a side do no more than those of the other, or its zones. */
static bool is_within_a_zone(const struct edited_estate *c, enum diff_side side,
                             const struct single_failure_search *worst)
{
	struct single_failure_search allowed = worst[!side];
	struct state *s = state_new(c->l[!side].engine);

	each_failure_try_level(s, ESTATE_ZONE, 1, keep_worst_result, &allowed);
	each_failure_try_level(s, ESTATE_NODE, 1, keep_worst_result, &allowed);
	state_free(s);
	return worst[side].requests <= allowed.requests &&
	       data_amount_compare(worst[side].loss, allowed.loss) >= 0;
}

static bool edits_shared_domain(const struct diff *d)
{
	VEC_EACH(change, &d->parameters)
		if (strstr(change->what, "shared domain"))
			return true;
	return false;
}

static duration accepted_pause(const struct edited_estate *c, uint32_t service)
{
	const struct service *old = &c->l[DIFF_OLD].m->services[service];
	const struct service *new = &c->l[DIFF_NEW].m->services[service];

	if (old->rto.set != new->rto.set)
		return service_accepted_pause(old->rto.set ? old : new);
	return MIN(service_accepted_pause(old), service_accepted_pause(new));
}

static unsigned compare_worst_results(const struct edited_estate *c, uint32_t service, uint8_t level)
{
	const duration accepted = accepted_pause(c, service);
	struct single_failure_search worst[DIFF_SIDES];

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		struct state *s = state_new(c->l[side].engine);

		worst[side] = (struct single_failure_search){service, accepted};
		each_failure_try_level(s, level, 0, keep_worst_result, &worst[side]);
		each_failure_try_level(s, level, 1, keep_worst_result, &worst[side]);
		state_free(s);
	}
	const struct data_amount was = worst[DIFF_OLD].loss, is = worst[DIFF_NEW].loss;
	unsigned senses = sense_of(worst[DIFF_OLD].requests, worst[DIFF_NEW].requests, DIFF_WORSE);

	if (was.kind != is.kind)
		senses |= sense_of(was.kind, is.kind, DIFF_WORSE);
	else
		senses |= sense_of(was.limit, is.limit, DIFF_WORSE);
	const unsigned listed = diff_senses_at(&c->files.diff->results[ON_FAILURE], service, level);
	const unsigned found = listed & DIFF_ACCEPTED ? (listed & WORSE_OR_BETTER) | DIFF_WORSE :
	                                                listed;
	unsigned required = senses;

	for (enum diff_side side = 0; side < DIFF_SIDES && level == LEVEL_SHARED; side++)
		if (edits_shared_domain(c->files.diff) && is_within_a_zone(c, side, worst))
			required &= side == DIFF_NEW ? DIFF_BETTER : DIFF_WORSE;
	if (c->files.diff->is_more_doubtful[service])
		required &= ~(unsigned)DIFF_BETTER;
	if (found & ~senses || required & ~found)
		fail_edit(c, service, "the worst single failure changes in another way");
	if (listed & DIFF_ACCEPTED && !c->files.diff->applied.len)
		fail_edit(c, service, "a cost is accepted without a reason");
	return listed & WORSE_OR_BETTER;
}

/* ---- each single failure ---- */

enum { MAX_PLACES = 64, MAX_SHARDS_OF_SERVICE = 16 };

/* What each place does to the old shards of a service, by their numbers in the new file. */
struct slow_table {
	int64_t rank[MAX_SHARDS_OF_SERVICE][MAX_PLACES][HARM_SCALES];
	uint32_t broken[MAX_PLACES][TARGETS];
};

static bool is_provider(const struct model *m, place_id p)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->outside == p)
			return true;
	return false;
}

static void raise_ranks(int64_t rank[HARM_SCALES], const struct state *s, uint32_t shard,
                        duration accepted)
{
	const struct outcome *o = state_outcome(s, shard);
	const enum health requests = health_of_requests(shard_flags_of(o) & ~RESERVE_FLAGS);
	struct missing_data missing = state_missing_data(s, shard);

	missing.whole = missing_data_of(o).whole;
	const struct data_amount loss = missing_data_amount(missing, LOSS_FLAGS);
	const duration wait = requests || is_longer_than(o->rto, accepted) ? o->rto : 0;

	rank[SCALE_REQUESTS] = MAX(rank[SCALE_REQUESTS], (int64_t)requests);
	rank[SCALE_DATA] = MAX(rank[SCALE_DATA], ((int64_t)loss.kind << 56) + loss.limit);
	rank[SCALE_TIME] = MAX(rank[SCALE_TIME], wait == DURATION_NONE ? INT64_MAX : wait);
}

/* Takes each failure as a step of a new state. What is wrong at the start stays wrong. */
static void fill_slow_table(const struct edited_estate *c, enum diff_side side, uint32_t service,
                            struct slow_table *ret)
{
	const struct diff *d = c->files.diff;
	const struct model *m = c->l[DIFF_NEW].m;
	const struct service *sv = &m->services[service];
	const duration accepted = accepted_pause(c, service);
	struct state *start = state_new(c->l[side].engine);

	assert_true(m->ndomains + m->nshared <= MAX_PLACES && sv->nshards <= MAX_SHARDS_OF_SERVICE);
	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		if (is_provider(m, p))
			continue;
		struct state *s = state_new(c->l[side].engine);

		state_step_on(s, VERB_KILL, side == DIFF_NEW ? &p : &d->places[DIFF_NEW][p], 1);
		for (uint32_t i = 0; i < sv->nshards; i++) {
			const uint32_t former = d->shards[DIFF_NEW][sv->first_shard + i];
			const uint32_t shard = side == DIFF_NEW ? sv->first_shard + i : former;

			if (former == NO_MATCH)
				continue;
			raise_ranks(ret->rank[i][p], start, shard, accepted);
			raise_ranks(ret->rank[i][p], s, shard, accepted);
			for (enum target t = 0; t < TARGETS; t++)
				ret->broken[p][t] += misses_target(state_outcome(s, shard), t, 0) ||
				                     misses_target(state_outcome(start, shard), t, 0);
		}
		state_free(s);
	}
	state_free(start);
}

static bool is_broken_anyway(const struct compared_side *side)
{
	DIAG_EACH(d, &side->findings)
		if (!strcmp(d->code, "FL203") || !strcmp(d->code, "FL404"))
			return true;
	return false;
}

/* The failures of one level, on one scale. `side` is the one that may have more harm. */
struct slow_count {
	const struct edited_estate *c;
	const struct slow_table *tables; /* [side] */
	enum diff_side side;
	uint32_t service;
	uint8_t level;
	enum harm_scale scale;
};

static bool is_at_level(const struct slow_count *x, place_id p)
{
	return place_level(x->c->l[DIFF_NEW].m, p) == x->level && !is_provider(x->c->l[DIFF_NEW].m, p);
}

static uint32_t count_places(const struct slow_count *x)
{
	return x->c->l[DIFF_NEW].m->ndomains + x->c->l[DIFF_NEW].m->nshared;
}

static uint32_t count_at_least(const struct slow_count *x, enum diff_side side, uint32_t shard,
                               int64_t harm)
{
	uint32_t n = 0;

	for (place_id p = 1; p < count_places(x); p++)
		n += is_at_level(x, p) && x->tables[side].rank[shard][p][x->scale] >= harm;
	return n;
}

/* Returns whether more failures do a shard at least some harm, which must exceed `least`. */
static bool has_more_failures(const struct slow_count *x, int64_t least, int64_t factor)
{
	for (uint32_t i = 0; i < MAX_SHARDS_OF_SERVICE; i++)
		for (place_id p = 1; p < count_places(x); p++) {
			const int64_t harm = x->tables[x->side].rank[i][p][x->scale];

			if (harm > least && is_at_level(x, p) &&
			    count_at_least(x, x->side, i, harm) > count_at_least(x, !x->side, i, harm / factor))
				return true;
		}
	return false;
}

/* Growth and spreading have rules of their own, which tests/cli/diff/each-failure.yaml covers. */
static bool may_grow_or_spread(const struct slow_count *x)
{
	const struct diff *d = x->c->files.diff;
	bool has_milder = false;

	for (uint32_t i = 0; i < MAX_SHARDS_OF_SERVICE; i++)
		for (place_id p = 1; p < count_places(x); p++)
			for (enum harm_scale scale = SCALE_DATA; scale <= SCALE_REQUESTS && is_at_level(x, p);
			     scale++)
				has_milder |= x->tables[x->side].rank[i][p][scale] <
				              x->tables[!x->side].rank[i][p][scale];
	VEC_EACH(move, &d->moves)
		if (move->place[!x->side] == NO_MATCH || has_milder)
			return true;
	return !d->same_shards;
}

static void compare_counts(const struct slow_count *x)
{
	const struct diff *d = x->c->files.diff;
	const struct service *sv = &x->c->l[x->side].m->services[x->service];
	const duration surely_long = (duration)5 * 60 * 1000 * 1000 + (sv->rto.set ? sv->rto.limit : 0);
	bool is_listed = false;

	VEC_EACH(change, &d->harm_changes)
		is_listed |= change->service == x->service && change->level == x->level &&
		             change->scale == x->scale && change->side == x->side &&
		             !is_provider(x->c->l[x->side].m, change->place);
	if (is_listed && !d->claims.len && !has_more_failures(x, 0, 1))
		fail_edit(x->c, x->service, "no more failures do that harm");
	if (is_listed || may_grow_or_spread(x) ||
	    (x->side == DIFF_OLD && d->is_more_doubtful[x->service]))
		return;
	if (x->scale == SCALE_TIME ? has_more_failures(x, surely_long, 3) : has_more_failures(x, 0, 1))
		fail_edit(x->c, x->service, "it misses a weak spot");
}

static void compare_broken_shards(const struct slow_count *x, enum target t)
{
	const struct diff *d = x->c->files.diff;
	uint64_t most[DIFF_SIDES] = {0}, listed = 0;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		for (place_id p = 1; p < count_places(x); p++)
			most[side] = MAX(most[side], is_at_level(x, p) ? x->tables[side].broken[p][t] : 0);
	VEC_EACH(change, &d->breakages)
		if (change->service == x->service && change->level == x->level && change->target == t &&
		    change->sense != DIFF_BETTER)
			listed = change->shards[DIFF_NEW];
	if (listed != (most[DIFF_OLD] && most[DIFF_NEW] > most[DIFF_OLD] ? most[DIFF_NEW] : 0))
		fail_edit(x->c, x->service, "the worst failure breaks another number of shards");
}

/* The level of a domain on a short branch can depend on the replicas. */
static bool has_same_domains(const struct edited_estate *c)
{
	for (domain_id d = 0; d < c->l[DIFF_NEW].m->ndomains; d++)
		if (c->files.diff->places[DIFF_NEW][d] != d)
			return false;
	return c->l[DIFF_OLD].m->ndomains == c->l[DIFF_NEW].m->ndomains;
}

/* Both files must have the same places. */
static void compare_each_failure(const struct edited_estate *c, uint32_t service)
{
	static const uint8_t levels[] = {ESTATE_REGION, ESTATE_ZONE, ESTATE_NODE, LEVEL_SHARED};
	CLEANUP(free_pointer) struct slow_table *tables = xcalloc(DIFF_SIDES, sizeof(*tables));

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		if (c->l[side].m->services[service].outside || c->edits_limit ||
		    is_broken_anyway(&c->files.side[side]))
			return;
		fill_slow_table(c, side, service, &tables[side]);
	}
	ARRAY_EACH(level, levels, COUNT_OF(levels)) {
		struct slow_count x = {c, tables, .service = service, .level = *level};

		for (enum target t = 0; t < TARGETS; t++)
			compare_broken_shards(&x, t);
		for (x.side = 0; x.side < DIFF_SIDES; x.side++)
			for (x.scale = 0; x.scale < HARM_SCALES; x.scale++)
				compare_counts(&x);
	}
}

/* ---- failure tolerance ---- */

static void find_tolerance(const struct loaded_estate *l, uint32_t service, uint8_t level, int32_t ret[TARGETS])
{
	struct survive_term term = {0, level};
	const struct survive_requirement any = {.steps = &(struct survive_step){&term, 1}, .nsteps = 1};
	struct state *s = state_new(l->engine);
	uint32_t open = TARGETS;

	for (enum target t = 0; t < TARGETS; t++)
		ret[t] = TOLERANCE_UNBREAKABLE;
	for (; open && term.count <= l->m->level_count[level]; term.count++) {
		const struct worst_case worst = worst_case_of(s, service, &any);

		for (enum target t = 0; t < TARGETS; t++)
			if (ret[t] == TOLERANCE_UNBREAKABLE && (worst.misses[t] || worst.strands[t])) {
				ret[t] = (int32_t)term.count - 1;
				open--;
			}
	}
	state_free(s);
}

static bool has_doubts_about_tolerance(const struct edited_estate *c, uint32_t service)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		struct tolerance t;

		analysis_tolerance_for_clients(c->files.diff->files[side].analysis, service, &t);
		ARRAY_EACH(unknown, t.lowered_by, COUNT_OF(t.lowered_by))
			if (*unknown)
				return true;
	}
	return c->files.diff->is_more_doubtful[service];
}

/* Trying the stated failures only gives an upper limit. uneven_trees.py tries the readings. */
static unsigned senses_of_doubtful_tolerance(const struct edited_estate *c, uint32_t service,
                                             uint8_t level, const int32_t stated[TARGETS])
{
	const struct tolerance_changes changes = diff_tolerances_of(c->files.diff, service);
	unsigned senses = 0;

	VEC_EACH(change, &changes)
		for (enum target t = 0; t < TARGETS && change->level == level; t++) {
			if (change->at[DIFF_NEW][t] > stated[t])
				fail_edit(c, service, "a doubt raises a tolerance");
			senses |= diff_sense_of_tolerance(change, t) & WORSE_OR_BETTER;
		}
	return senses;
}

static unsigned compare_tolerances(const struct edited_estate *c, uint32_t service, uint8_t level)
{
	const struct tolerance_changes changes = diff_tolerances_of(c->files.diff, service);
	int32_t expected[DIFF_SIDES][TARGETS];
	unsigned senses = 0;
	bool is_listed = false;
	int32_t lowest = TOLERANCE_UNBREAKABLE; /* of those that fall */

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		find_tolerance(&c->l[side], service, level, expected[side]);
	for (enum target t = 0; t < TARGETS; t++)
		senses |= sense_of(expected[DIFF_OLD][t], expected[DIFF_NEW][t], DIFF_BETTER);
	for (enum target t = 0; t < TARGETS; t++)
		if (expected[DIFF_NEW][t] < expected[DIFF_OLD][t])
			lowest = MIN(lowest, expected[DIFF_NEW][t]);
	if (has_doubts_about_tolerance(c, service))
		return senses_of_doubtful_tolerance(c, service, level, expected[DIFF_NEW]);
	VEC_EACH(change, &changes) {
		if (change->level == level && memcmp(change->at, expected, sizeof(expected)) != 0)
			fail_edit(c, service, "it lists other tolerances");
		is_listed |= change->level == level;
		if (change->level != level)
			continue;
		const unsigned own = change->senses[TARGET_WRITES] | change->senses[TARGET_READS] |
		                     change->senses[TARGET_DATA];

		if (senses & DIFF_WORSE && !(own & (DIFF_WORSE | DIFF_ACCEPTED)) && lowest < 1)
			fail_edit(c, service, "a single failure may break it");
		senses &= own | DIFF_BETTER;
	}
	if (senses && !is_listed)
		fail_edit(c, service, "it doesn't list a change of the tolerance");
	return senses;
}

/* ---- requirements ---- */

static bool misses_required_failure(const struct loaded_estate *l, uint32_t service)
{
	const struct service *sv = &l->m->services[service];
	struct state *s = state_new(l->engine);
	bool misses = false;

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive) {
		const struct worst_case worst = worst_case_of(s, service, requirement);

		for (enum target t = 0; t < TARGETS; t++)
			misses |= requirement->targets[t] && worst.misses[t];
		misses |= time_exceeds(worst.rpo, &sv->rpo) || time_exceeds(worst.rto, &sv->rto);
	}
	state_free(s);
	return misses;
}

/* Returns whether only this side has a service's `rpo` or `rto`. These both require and excuse. */
static bool has_extra_limit(const struct edited_estate *c, enum diff_side side)
{
	for (uint32_t v = 0; v < c->estates[side].nservices; v++) {
		const struct service *own = &c->l[side].m->services[v];
		const struct service *other = &c->l[!side].m->services[v];

		if ((own->rpo.set && !other->rpo.set) || (own->rto.set && !other->rto.set))
			return true;
		/* an `rpo` only excuses a loss while there is no `may_lose` */
		if (own->rpo.set && !own->may_lose_pos.line && other->may_lose_pos.line)
			return true;
	}
	return false;
}

/* It is worse to miss a requirement, and also to meet one only by relaxing it. */
static unsigned compare_requirements(const struct edited_estate *c, uint32_t service)
{
	const bool missed = misses_required_failure(&c->l[DIFF_OLD], service);
	const bool misses = misses_required_failure(&c->l[DIFF_NEW], service);

	if (missed == misses || is_broken_anyway(&c->files.side[misses ? DIFF_OLD : DIFF_NEW]))
		return 0;
	if (c->edits_requirement)
		return missed || has_extra_limit(c, DIFF_OLD) ? DIFF_WORSE : DIFF_BETTER;
	return misses ? DIFF_WORSE : DIFF_BETTER;
}

/* ---- the verdict ---- */

/* Returns the senses that the answer has a row for. */
static unsigned senses_of_rows(const struct diff *d)
{
	unsigned senses = 0;

	ARRAY_EACH(results, d->results, DESIGN_EVENTS)
		VEC_EACH(change, results)
			senses |= change->requests_sense | change->loss_sense;
	VEC_EACH(change, &d->tolerances)
		for (enum target t = 0; t < TARGETS; t++)
			senses |= diff_sense_of_tolerance(change, t);
	VEC_EACH(change, &d->breakages)
		senses |= change->sense;
	VEC_EACH(change, &d->harm_changes)
		senses |= change->is_news ? change->sense : 0;
	for (uint32_t shard = 0; shard < diff_model(d, DIFF_NEW)->nshards; shard++)
		senses |= diff_senses_of_shard(d, shard);
	VEC_EACH(change, &d->requirements)
		senses |= change->sense;
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const unsigned sense = side == DIFF_NEW ? DIFF_WORSE : DIFF_BETTER;

		VEC_EACH(type, &d->finding_types[side])
			senses |= diff_finding_counts(d, side, type->first) ? sense : 0;
		VEC_EACH(change, &d->extents[side])
			senses |= diff_finding_counts(d, side, change->finding) ? sense : 0;
	}
	return senses;
}

static unsigned compare_service(const struct edited_estate *c, uint32_t service)
{
	unsigned senses = compare_requirements(c, service);

	if (c->files.diff->is_more_doubtful[service])
		senses &= ~(unsigned)DIFF_BETTER;
	for (uint8_t level = ESTATE_REGION; level <= ESTATE_NODE; level++)
		senses |= compare_worst_results(c, service, level);
	if (c->l[DIFF_OLD].m->nshared || c->l[DIFF_NEW].m->nshared)
		senses |= compare_worst_results(c, service, LEVEL_SHARED);
	if (!edits_shared_domain(c->files.diff) && has_same_domains(c))
		compare_each_failure(c, service);
	/* tolerances don't know `may_lose` */
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		c->l[side].m->services[service].may_lose = 0;
	for (uint8_t level = ESTATE_REGION; level <= ESTATE_NODE; level++)
		senses |= compare_tolerances(c, service, level);
	return senses;
}

static void an_edit__is_worse_if_some_failure_shows_it(void **state)
{
	const uint32_t cases = random_cases(3000);
	uint32_t worse = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		struct edited_estate c;

		begin_case(&c, first_seed(SEED) + i);
		const struct diff *d = c.files.diff;
		const unsigned found = diff_senses(d) & WORSE_OR_BETTER,
					   rows = senses_of_rows(d) & WORSE_OR_BETTER;

		for (uint32_t service = 0; service < c.estates[DIFF_NEW].nservices; service++)
			if (compare_service(&c, service) & ~found)
				fail_edit(&c, service, "the verdict leaves out a change");
		const bool may_doubt_gain = memchr(d->is_more_doubtful, true,
		                                   diff_model(d, DIFF_NEW)->nservices);

		if (found != rows && !(may_doubt_gain && (found | DIFF_BETTER) == rows))
			fail_edit(&c, 0, "the verdict doesn't follow from the rows");
		worse += found & DIFF_WORSE;
		end_case(&c);
	}
	assert_true(cases_are_overridden() || (worse > cases / 5 && worse < cases - cases / 5));
}

/* ---- what may not change the verdict ---- */

static unsigned senses_between(const char *old, const char *new, enum compared_shards shards)
{
	CLEANUP(compared_files_release) struct compared_files files;

	compare_texts(old, new, shards, &files);
	return diff_senses(files.diff) & WORSE_OR_BETTER;
}

/* Replaces whole words. `names` has pairs of an old and a new one, and ends with NULL. */
static void add_renamed(struct strbuf *sb, const char *text, const char *const *names)
{
	while (*text) {
		const char *const *pair = names;
		size_t len = 0;

		while (isalnum((unsigned char)text[len]) || text[len] == '-' || text[len] == '_')
			len++;
		while (*pair && (strlen(*pair) != len || strncmp(*pair, text, len) != 0))
			pair += 2;
		len = MAX(len, 1);
		if (*pair)
			sb_add(sb, pair[1]);
		else
			sb_addn(sb, text, len);
		text += len;
	}
}

/* More tolerance is better, but less needn't be worse. Nor need the cost of an applied edit. */
static bool may_be_one_way(const char *old, const char *new)
{
	CLEANUP(compared_files_release) struct compared_files files;

	compare_texts(old, new, CHECK_ALL_SHARDS, &files);
	const struct diff *d = files.diff;

	for (uint32_t shard = 0; shard < diff_model(d, DIFF_NEW)->nshards; shard++)
		if (d->shard_senses[shard] & DIFF_BETTER)
			return true;
	return d->applied.len || d->tolerances.len ||
	       memchr(d->is_more_doubtful, true, diff_model(d, DIFF_NEW)->nservices);
}

static void names_and_shortcuts__dont_change_the_verdict(void **state)
{
	static const char *const renames[][9] = {
		{"a", "north", "b", "south", NULL},
		{"r1", "east", "c", "west", NULL},
		{"node", "host", NULL},
	};
	const uint32_t cases = random_cases(1000);

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		CLEANUP(sb_release) struct strbuf renamed = {0};
		struct edited_estate c;

		begin_case(&c, first_seed(SEED) + i);
		const char *old = text_of(&c, DIFF_OLD), *new = text_of(&c, DIFF_NEW);
		const unsigned senses = diff_senses(c.files.diff) & WORSE_OR_BETTER;
		const unsigned swapped = (senses & DIFF_WORSE ? DIFF_BETTER : 0) | (senses & DIFF_BETTER ? DIFF_WORSE : 0);

		const unsigned undone = senses_between(new, old, SKIP_UNCHANGED_SHARDS);
		const bool toggles_limit = has_extra_limit(&c, DIFF_OLD) || has_extra_limit(&c, DIFF_NEW);
		const bool relaxes_both_ways = toggles_limit && (senses & undone & DIFF_WORSE);

		if (undone != swapped && !relaxes_both_ways && !may_be_one_way(old, new) &&
		    !may_be_one_way(new, old))
			fail_edit(&c, 0, "undoing it, with unchanged shards skipped, isn't the opposite");
		add_renamed(&renamed, new, renames[rng_below(&c.rng, COUNT_OF(renames))]);
		if (senses_between(old, sb_text(&renamed), CHECK_ALL_SHARDS) != senses)
			fail_edit(&c, 0, "other names change the verdict");
		end_case(&c);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_edit__is_worse_if_some_failure_shows_it),
		cmocka_unit_test(names_and_shortcuts__dont_change_the_verdict),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
