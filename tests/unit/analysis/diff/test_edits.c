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

static unsigned compare_worst_results(const struct edited_estate *c, uint32_t service, uint8_t level)
{
	const struct service *old = &c->l[DIFF_OLD].m->services[service],
						 *new = &c->l[DIFF_NEW].m->services[service];
	const duration accepted = old->rto.set != new->rto.set ?
	                              service_accepted_pause(old->rto.set ? old : new) :
	                              MIN(service_accepted_pause(old), service_accepted_pause(new));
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

static void add_shard_result(struct failure_harm *harm, const struct state *s, uint32_t shard,
                             duration accepted)
{
	const struct outcome *o = state_outcome(s, shard);
	const enum health requests = health_of_requests(shard_flags_of(o) & ~RESERVE_FLAGS);

	harm->worst.requests = health_worse(harm->worst.requests, requests);
	missing_data_merge(&harm->worst.missing, state_missing_data(s, shard));
	if (requests != HEALTH_RUNNING || is_longer_than(o->rto, accepted))
		harm->wait = duration_max(harm->wait, o->rto);
}

/* Tries a failure on all shards that both files have. What is wrong at the start stays wrong. */
static struct failure_harm harm_of_failure(const struct edited_estate *c, enum diff_side side,
                                           uint32_t service, place_id p)
{
	const struct service *sv = &c->l[side].m->services[service];
	const struct service *other = &c->l[!side].m->services[service];
	const duration accepted = sv->rto.set != other->rto.set ?
	                              service_accepted_pause(sv->rto.set ? sv : other) :
	                              MIN(service_accepted_pause(sv), service_accepted_pause(other));
	struct action kill = action_on(VERB_KILL, p, NO_PLACE);
	struct state *s = state_new(c->l[side].engine), *start = state_new(c->l[side].engine);
	struct failure_harm harm = {0};

	state_step(s, &(struct step){&kill, 1}, NULL);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct failure_harm own = {0};

		if (c->files.diff->shards[side][shard] == NO_MATCH)
			continue;
		add_shard_result(&own, start, shard, accepted);
		add_shard_result(&own, s, shard, accepted);
		level_harm_merge(&harm.worst, &own.worst);
		harm.wait = duration_max(harm.wait, own.wait);
		harm.nstopped += own.worst.requests != HEALTH_RUNNING;
		harm.nat_risk += harm_loss(&own.worst).kind != AMOUNT_NOTHING;
	}
	state_free(s);
	state_free(start);
	return harm;
}

static bool stops_more(const struct failure_harm *a, const struct failure_harm *b)
{
	return a->worst.requests > b->worst.requests || a->nstopped > b->nstopped;
}

static bool is_more_harm(const struct failure_harm *a, const struct failure_harm *b)
{
	return stops_more(a, b) || a->nat_risk > b->nat_risk ||
	       data_amount_compare(harm_loss(&a->worst), harm_loss(&b->worst)) < 0 ||
	       (!a->nstopped == !b->nstopped && is_longer_than(a->wait, b->wait));
}

static bool is_broken_anyway(const struct compared_side *side)
{
	DIAG_EACH(d, &side->findings)
		if (!strcmp(d->code, "FL203") || !strcmp(d->code, "FL404"))
			return true;
	return false;
}

static bool is_provider(const struct model *m, place_id p)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->outside == p)
			return true;
	return false;
}

/* Both files must have the same places. `side` is the one with more harm. */
static void compare_each_failure(const struct edited_estate *c, enum diff_side side,
                                 uint32_t service)
{
	const struct model *m = c->l[side].m;
	const struct harm_summary *found = &c->files.diff->harms[side][service];
	bool has_more = false, has_new_stop = false;

	if (m->services[service].outside || c->edits_limit)
		return;
	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		if (place_is_hidden(m, p) || is_provider(m, p))
			continue;
		const struct failure_harm more = harm_of_failure(c, side, service, p);
		const struct failure_harm less = harm_of_failure(c, !side, service,
		                                                 c->files.diff->places[side][p]);

		has_more |= is_more_harm(&more, &less);
		has_new_stop |= stops_more(&more, &less);
		if (found->gravest && found->gravest->place == p &&
		    (is_more_harm(&more, &found->gravest->at[side]) ||
		     is_more_harm(&found->gravest->at[side], &more)))
			fail_edit(c, service, "a failure has another result");
	}
	if (has_more != found->has_more)
		fail_edit(
			c, service,
			has_more ? "it misses a failure that does more harm" : "no failure does more harm");
	if (has_new_stop && c->files.diff->same_shards && !found->gravest && !is_broken_anyway(&c->files.side[side]))
		fail_edit(c, service, "a failure that stops more isn't serious");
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
		if (change->level == level && (change->is_accepted || lowest >= change->enough))
			senses &= ~(unsigned)DIFF_WORSE;
		if (change->level == level && senses & DIFF_WORSE && change->enough < 1)
			fail_edit(c, service, "a single failure may break it");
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
	for (enum diff_side side = 0; side < DIFF_SIDES && !edits_shared_domain(c->files.diff); side++)
		compare_each_failure(c, side, service);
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
