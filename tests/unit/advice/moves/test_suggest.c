/* Tests suggested moves with known results, and with every placement of small random models. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "advice/moves/suggest.h"
#include "advice/moves/suggest_p.h"
#include "analysis/spread.h"
#include "analysis/survive/needs.h"
#include "base/platform.h"
#include "lib/analysed.h"
#include "lib/given.h"
#include "model/implied.h"
#include "model/machines.h"
#include "model/names.h"
#include "model/single_shard_model.h"
#include "output/suggest/suggest_words.h"

static const struct suggest_question all = {.service = NO_SERVICE};

/* ---- known results ---- */

#define HEAD \
	"faultline: 1\nlevels: [az, rack, node]\n" \
	"topology: {a: {ra1: [a1, a2], ra2: [a3]}, b: {rb1: [b1, b2], rb2: [b3]}, c: {rc1: [c1, c2, c3]}}\n"

/*
 * Appends the moves in the form "g1 a2 > c1, h a1 > b3; none for i", or "maybe none for i" if this
 * isn't proven.
 */
static void sb_add_suggestions(struct strbuf *sb, const struct model *m, const struct suggestions *s)
{
	for (size_t i = 0; i < s->shards.len; i++)
		for (uint32_t k = 0; k < s->shards.at[i].nmoves; k++) {
			const struct replica_move *move = &s->shards.at[i].moves[k];
			const struct infeasibility *left = s->shards.at[i].why_incomplete;

			sb_addf(sb, "%s%s ", sb->len ? ", " : "", str_text(m->strings, m->shards[move->shard].name));
			sb_add_short(sb, m, move->from);
			sb_add(sb, " > ");
			sb_add_short(sb, m, move->to);
			for (uint32_t n = 0; left && n < left->missed.nspread + left->missed.nsurvive; n++) {
				sb_add(sb, n ? ", " : " but ");
				sb_add_suggest_requirement(sb, m, "spread", &left->missed, n);
			}
		}
	for (size_t i = 0; i < s->unsolved.len; i++)
		sb_addf(sb, "%s%snone for %s", sb->len ? "; " : "", s->unsolved.at[i].why->proven ? "" : "maybe ",
		        str_text(m->strings, m->shards[s->unsolved.at[i].shard].name));
}

static void assert_suggested(const char *services, const char *actions, const struct suggest_question *q,
                             const char *expected)
{
	struct strbuf yaml = {0}, found = {0};
	struct suggestions s;
	struct analysed f;

	sb_addf(&yaml, HEAD "%s", services);
	if (actions)
		analysed_after(&f, sb_text(&yaml), actions);
	else
		analysed_healthy(&f, sb_text(&yaml));
	analysis_suggest(f.analysis, q, &s);
	sb_add_suggestions(&found, f.model, &s);
	assert_string_equal(sb_text(&found), expected);
	suggestions_release(&s);
	analysed_end(&f);
	sb_release(&yaml);
	sb_release(&found);
}

static void what_holds__is_left_alone(void **state)
{
	(void)state;
	assert_suggested("services: {s: {spread: {az: 1}, survive: az, replicas: [a1, b1, c1]}}", NULL, &all, "");
}

static void one_too_many__moves_to_the_emptiest_domain(void **state)
{
	(void)state;
	assert_suggested(
		"services: {s: {survive: az, groups: {g: [a1, a2, b1], h: [c1, a1, b1], i: [c1, a1, b1], j: [c2, a1, b1]}}}",
		NULL, &all, "g a2 > c2");
}

static void the_leader__is_kept(void **state)
{
	(void)state;
	assert_suggested(
		"services: {s: {spread: {az: 1}, groups: {g: [a1, a2, b1], h: [a1, b2, c1], i: [a1, b1, c1]}}}",
		NULL, &all, "g a2 > c1");
}

static void what_is_dead__is_left_and_no_destination(void **state)
{
	(void)state;
	assert_suggested("services: {s: {spread: {rack: 1}, replicas: [a1, b1, c1]}}", "kill c and kill ra1", &all,
	                 "s a1 > a3, s c1 > b3");
}

static void what_can_not_all_hold__is_repaired_in_part(void **state)
{
	(void)state;
	assert_suggested("services: {s: {spread: {az: 1}, replicas: [a1, b1, c1]}}", "kill c", &all,
	                 "s c1 > a3 but spread: {az: 1}; none for s");
	assert_suggested("services: {s: {survive: [az, rack], replicas: [a1, b1, c1]}}", "kill c", &all,
	                 "s c1 > a3 but survive: az; none for s");
	assert_suggested("services: {s: {survive: {data: [az], writes: [rack]}, replicas: [a1, a3, b1, c1]}}",
	                 "kill b", &all, "s b1 > c2 but survive: rack; none for s");
	/* there is one free node for two failed replicas */
	assert_suggested("services: {s: {survive: node, replicas: [a3, b1, c1]}}",
	                 "kill c and kill b and kill a1", &all, "s b1 > a2 but survive: node; none for s");
	/* replicas with data have priority over the witness */
	assert_suggested("services: {s: {survive: node, replicas: [a3, {at: b1, role: witness}, c1]}}",
	                 "kill c and kill b and kill a1", &all, "s c1 > a2 but survive: node; none for s");
}

static void the_nearest_domain__is_taken_before_emptier_ones(void **state)
{
	(void)state;
	/* ra2 and the zone c are free, and both keep the replicas on different racks */
	assert_suggested("services: {s: {spread: {rack: 1}, replicas: [a1, a2, b1]}, t: {replicas: [a3]}, u: {replicas: [a3, b1]}}",
	                 NULL, &all, "s a2 > a3");
}

static void machines_of_other_services__are_the_last_choice(void **state)
{
	(void)state;
	assert_suggested("services: {s: {spread: {rack: 1}, replicas: [a1, a2, b1]}, t: {replicas: [a3]}}", NULL, &all,
	                 "s a2 > c1");
	assert_suggested("services: {s: {spread: {az: 1}, replicas: [a1, a2, b1]}, t: {replicas: [c1, c2, c3]}}", NULL,
	                 &all, "none for s");
	assert_suggested("services: {s: {spread: {az: 1}, groups: {g: [a1, a2, b1], h: [a1]}},\n"
	                 "  t: {groups: {g: [c1, c2], h: [c3]}}}", NULL, &all, "g a2 > c1");
}

#define CONTROLLERS_AND_BROKERS \
	"services: {controllers: {system: kraft, survive: az, replicas: [a1, b1, c1]},\n" \
	"  log: {system: kafka, spread: {az: 1}, groups: {g: [a2, b2, c2], h: [a3, b3, c3]}}}"

static void after_a_failure__no_controller_moves_to_a_broker(void **state)
{
	(void)state;
	assert_suggested(CONTROLLERS_AND_BROKERS, "kill a1", &all, "none for controllers");
	assert_suggested(CONTROLLERS_AND_BROKERS, "kill a2", &all, "g a2 > a3");
}

static void data__never_moves_to_a_witness(void **state)
{
	(void)state;
	/* a site with nothing but a witness, although it has empty machines */
	assert_suggested("services: {s: {replicas: [a1, b1, {at: c1, role: witness}]}}", "kill b", &all, "s b1 > a3");
	assert_suggested("services: {s: {replicas: [a1, b1, {at: c1, role: arbiter}]}}", "kill a2 a3 b", &all, "none for s");
	/* a witness may move there, and data may if the site has data already */
	assert_suggested("services: {s: {replicas: [a1, b1, {at: c1, role: witness}]}}", "kill c1", &all, "s c1 > c2");
	assert_suggested("services: {s: {replicas: [a1, b1, {at: c1, role: witness}]}, t: {replicas: [c1]}}", "kill a2 a3 b",
	                 &all, "s b1 > c2");
}

static void the_region_of_an_outside_service__is_the_last_choice(void **state)
{
	(void)state;
	assert_suggested("services: {s: {spread: {az: 1}, replicas: [a1, a2]}, t: {system: stateless, replicas: [b]}}", NULL,
	                 &all, "s a2 > c1");
}

static void impossible_requirements__are_proven_so(void **state)
{
	(void)state;
	assert_suggested("services: {s: {survive: 2 az, replicas: [a1, a2, b1]}}", NULL, &all, "none for s");
	assert_suggested("services: {s: {spread: {az: 1}, replicas: [a1, a2, b1, c1]}}", NULL, &all, "none for s");
}

/* There are far too many sets of 75 voters to try each one. */
static void a_large_shard_in_two_zones__is_proven_impossible(void **state)
{
	struct suggestions s;
	struct analysed f;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [az, node]\n"
	                     "topology: {a: ['n(1..80)'], b: ['n(81..160)']}\n"
	                     "services: {s: {survive: az, replicas: ['n(6..155)']}}");
	analysis_suggest(f.analysis, &all, &s);
	assert_int_equal(s.unsolved.len, 1);
	assert_true(s.unsolved.at[0].why->shortage.found);
	assert_int_equal(s.unsolved.at[0].why->shortage.in_fullest, 75);
	suggestions_release(&s);
	analysed_end(&f);
}

static void a_level__is_where_they_go(void **state)
{
	uint8_t rack = 2;

	(void)state;
	assert_suggested("services: {s: {spread: {az: 1}, replicas: [a1, a2, b1]}}", NULL,
	                 &(struct suggest_question){NO_SERVICE, .level = rack}, "s a2 > rc1");
}

/* ---- comparison with every placement ---- */

#define MAX_PLACEMENTS 800u
#define MAX_REQUIREMENTS 8u

/* The cost of a solution. Lower is better, and the first different number decides. */
struct distance { uint32_t shared, crossing[MAX_LEVELS + 1]; };

/* A shard of a random model, and the number of evaluated placements. */
struct brute {
	const struct model *m;
	const struct service *sv;
	uint32_t shard, n, judged;
	domain_id places[PLAN_REPLICAS];
	const struct state *start;
	bool some_stay; /* some replicas stay on failed domains */
	/* set to find the nearest of all solutions with the same number of moves */
	bool all, found;
	struct distance nearest;
};

static bool survives(struct analysis *a, const struct survive_requirement *requirement)
{
	struct arena arena = {0};
	struct survival s;
	bool holds = true;

	for (enum target t = 0; t < TARGETS; t++)
		holds &= !requirement->targets[t] ||
		         placement_class_holds(analysis_placement_class(a, 0), t);
	for (enum target t = 0; t < TARGETS && holds && analysis_needs_simulation(a, 0, requirement);
	     t++) {
		struct need_failure f;

		if (!requirement->targets[t])
			continue;
		analysis_find_need_failure(a, 0, t, requirement, &arena, &f);
		holds = !f.found;
	}
	if (holds && !analysis_needs_simulation(a, 0, requirement)) {
		analysis_survive(a, 0, requirement, &s);
		holds = s.holds[TARGET_WRITES] && s.holds[TARGET_READS] && s.holds[TARGET_DATA];
	}
	arena_release(&arena);
	return holds;
}

static bool is_dead(const struct brute *b, domain_id d)
{
	return b->start && state_gone(b->start, d) & GONE_LOST;
}

/* Returns whether the domain is up, and can be reached from the largest side of the shard. */
static bool is_available(const struct brute *b, domain_id d)
{
	const domain_id *places = shard_places(b->m, b->shard);
	domain_id source = ROOT;
	uint32_t most = 0;

	if (!b->start)
		return true;
	for (uint32_t i = 0; i < b->n; i++) {
		uint32_t reached = 0;

		if (is_dead(b, places[i]) || !role_info[shard_roles(b->m, b->shard)[i]].holds_live_copy)
			continue;
		for (uint32_t k = 0; k < b->n; k++)
			reached += !is_dead(b, places[k]) && state_connected(b->start, places[i], places[k]);
		if (reached > most || (reached == most && !state_connected(b->start, source, ROOT) &&
		                       state_connected(b->start, places[i], ROOT))) {
			most = reached;
			source = places[i];
		}
	}
	return !state_gone(b->start, d) && state_connected(b->start, source, d);
}

/*
 * Returns whether the replica moved to a domain without children that another replica of the shard
 * uses.
 */
static bool is_taken(const struct brute *b, uint32_t replica)
{
	domain_id at = b->places[replica];
	bool taken = false;

	for (uint32_t i = 0; i < b->n; i++)
		taken |= i != replica && b->places[i] == at;
	return taken && at != shard_places(b->m, b->shard)[replica] && !domain_has_children(b->m, at);
}

/* Returns whether a domain has replicas, and none of them has data. */
static bool has_only_witnesses(const struct model *m, domain_id d)
{
	bool any = false;

	for (uint32_t shard = 0; shard < model_count_own_shards(m); shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			if (!domain_contains(m, d, shard_places(m, shard)[i]))
				continue;
			if (role_info[shard_roles(m, shard)[i]].holds_data)
				return false;
			any = true;
		}
	return any;
}

/* Returns whether the replica has data, and the domain is reserved for witnesses. */
static bool is_for_witnesses(const struct brute *b, uint32_t replica, domain_id d)
{
	const uint8_t *roles = shard_roles(b->m, b->shard);
	bool reserved = false;

	for (uint32_t i = 0; i < b->n && !domain_has_children(b->m, d); i++)
		reserved |= shard_places(b->m, b->shard)[i] == d && !role_info[roles[i]].holds_data;
	for (; d != ROOT; d = b->m->domains[d].parent)
		reserved |= has_only_witnesses(b->m, d);
	return reserved && role_info[roles[replica]].holds_data;
}

/* Evaluates the placement in a new model with only this shard. */
static bool holds(struct brute *b)
{
	struct single_shard_model *solo = single_shard_model_new(
		b->m, b->sv, shard_roles(b->m, b->shard), b->n, b->places,
		shard_own_delays(b->m, b->shard));
	struct engine *e = engine_new(&solo->model);
	struct analysis *a = analysis_new(e);
	bool good = true;

	for (uint32_t i = 0; i < b->n; i++)
		good &= (b->some_stay || !is_dead(b, b->places[i])) && !is_taken(b, i);
	for (uint32_t i = 0; i < b->sv->nspread && good; i++)
		good = spread_holds(analysis_placement_class(a, 0), b->sv, &b->sv->spread[i]);
	for (uint32_t i = 0; i < b->sv->nsurvive && good; i++)
		good = survives(a, &b->sv->survive[i]);
	b->judged++;
	analysis_free(a);
	engine_free(e);
	single_shard_model_free(solo);
	return good;
}

/*
 * Counts moves to a domain that is already used, and moves by the level of the closest common
 * domain.
 */
static struct distance distance_of(const struct brute *b, const domain_id *to)
{
	const domain_id *from = shard_places(b->m, b->shard);
	struct distance d = {0};

	for (uint32_t i = 0; i < b->n; i++) {
		domain_id around = from[i];

		if (to[i] == from[i])
			continue;
		while (!domain_contains(b->m, around, to[i]))
			around = b->m->domains[around].parent;
		d.crossing[b->m->domains[around].level]++;
		for (uint32_t k = 0; k < b->n; k++)
			if (k != i && to[k] == to[i] && (to[k] == from[k] || k < i))
				d.shared++, k = b->n;
	}
	return d;
}

static int compare_distances(const struct distance *a, const struct distance *b)
{
	if (a->shared != b->shared)
		return a->shared < b->shared ? -1 : 1;
	for (uint32_t level = 0; level <= MAX_LEVELS; level++)
		if (a->crossing[level] != b->crossing[level])
			return a->crossing[level] < b->crossing[level] ? -1 : 1;
	return 0;
}

/* Returns whether the search can end. */
static bool try_placement(struct brute *b)
{
	struct distance d;

	if (!holds(b))
		return false;
	d = distance_of(b, b->places);
	if (!b->found || compare_distances(&d, &b->nearest) < 0)
		b->nearest = d;
	b->found = true;
	return !b->all;
}

/*
 * Returns whether a placement with exactly this many moves, starting with replica `from`, meets the
 * requirements.
 */
static bool some_hold(struct brute *b, uint32_t from, uint32_t moves)
{
	if (!moves)
		return try_placement(b);
	for (uint32_t i = from; i < b->n && b->judged < MAX_PLACEMENTS; i++) {
		domain_id was = b->places[i];

		for (domain_id d = 1; d < b->m->ndomains; d++) {
			if (d == was || b->m->domains[d].level != b->m->domains[was].level || !is_available(b, d) ||
			    is_for_witnesses(b, i, d))
				continue;
			b->places[i] = d;
			if (some_hold(b, i + 1, moves - 1))
				return true;
		}
		b->places[i] = was;
	}
	return false;
}

/* Returns the smallest number of moves, or n + 1 if there is no solution. */
static uint32_t fewest_moves(struct brute *b)
{
	uint32_t moves = 0;

	for (; moves <= b->n; moves++) {
		memcpy(b->places, shard_places(b->m, b->shard), b->n * sizeof(*b->places));
		if (some_hold(b, 0, moves))
			break;
	}
	return moves;
}

static uint32_t suggested_moves(const struct suggestions *s, const struct brute *b)
{
	for (size_t i = 0; i < s->unsolved.len; i++)
		if (s->unsolved.at[i].shard == b->shard)
			return b->n + 1;
	for (size_t i = 0; i < s->shards.len; i++)
		if (s->shards.at[i].shard == b->shard)
			return s->shards.at[i].nmoves;
	return 0;
}

/* Compares the moves with the nearest solution that has the same number of moves. */
static void compare_nearest(const struct analysed *f, const struct shard_moves *moves,
                            uint64_t seed)
{
	const struct model *m = f->model;
	struct brute b = {.m = m,
	                  .sv = &m->services[model_service_of(m, moves->shard)],
	                  .shard = moves->shard,
	                  .n = shard_size(m, moves->shard),
	                  .start = f->start,
	                  .all = true};
	domain_id to[PLAN_REPLICAS];
	struct distance d;

	memcpy(to, shard_places(m, moves->shard), b.n * sizeof(*to));
	memcpy(b.places, to, b.n * sizeof(*to));
	for (uint32_t i = 0; i < moves->nmoves; i++)
		to[moves->moves[i].replica] = moves->moves[i].to;
	some_hold(&b, 0, moves->nmoves);
	d = distance_of(&b, to);
	if (b.judged < MAX_PLACEMENTS && compare_distances(&b.nearest, &d) < 0)
		analysed_fail(f, seed, "there is a nearer solution");
}

static void compare_all_nearest(const struct analysed *f, const struct suggestions *s, uint64_t seed)
{
	/* with several services, the nearest machine can be skipped because another service uses it */
	for (size_t i = 0; f->model->nservices == 1 && i < s->shards.len; i++)
		if (!s->shards.at[i].why_incomplete)
			compare_nearest(f, &s->shards.at[i], seed);
}

static void compare_shards(const struct analysed *f, const struct suggestions *s, uint64_t seed)
{
	const struct model *m = f->model;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		struct brute b = {.m = m, .sv = &m->services[model_service_of(m, shard)], .shard = shard,
		                  .n = shard_size(m, shard), .start = f->start};
		uint32_t fewest = fewest_moves(&b), found = suggested_moves(s, &b);
		char what[96];

		if (b.judged >= MAX_PLACEMENTS || fewest == found)
			continue;
		snprintf(what, sizeof(what), "group %u: %u moves were found, %u will do, of %u replicas", shard, found, fewest,
		         b.n);
		analysed_fail(f, seed, what);
	}
}

/* Expects that each replica is on a working domain of the same level as before. */
static void try_moves(const struct analysed *f, const struct suggestions *s, uint64_t seed)
{
	for (size_t i = 0; i < s->shards.len; i++) {
		uint32_t shard = s->shards.at[i].shard;
		struct brute b = {.m = f->model, .sv = &f->model->services[model_service_of(f->model, shard)], .shard = shard,
		                  .n = shard_size(f->model, shard), .start = f->start};

		memcpy(b.places, shard_places(f->model, shard), b.n * sizeof(*b.places));
		if (s->shards.at[i].why_incomplete) {
			b.sv = s->shards.at[i].why_incomplete->reduced_service;
			b.some_stay = s->shards.at[i].why_incomplete->too_few_destinations;
		}
		for (uint32_t k = 0; k < s->shards.at[i].nmoves; k++) {
			const struct replica_move *move = &s->shards.at[i].moves[k];

			if (move->shard != shard || b.places[move->replica] != move->from || move->from == move->to ||
			    !is_available(&b, move->to))
				analysed_fail(f, seed, "a move from elsewhere, or to nowhere");
			b.places[move->replica] = move->to;
		}
		if (!holds(&b))
			analysed_fail(f, seed, "a goal is missed after the moves");
	}
}

/* Expects that dropped requirements can't be met together with the others. */
static void try_missed(const struct analysed *f, const struct suggestions *s, uint64_t seed)
{
	for (size_t i = 0; i < s->unsolved.len; i++) {
		const struct infeasibility *why = s->unsolved.at[i].why;
		uint32_t shard = s->unsolved.at[i].shard;

		for (uint32_t k = 0; why->reduced_service && k < why->missed.nsurvive; k++) {
			struct survive_requirement requirements[MAX_REQUIREMENTS];
			struct service sv = *why->reduced_service;
			struct brute b = {.m = f->model,
			                  .sv = &sv,
			                  .shard = shard,
			                  .n = shard_size(f->model, shard),
			                  .start = f->start};

			assert_true(sv.nsurvive < MAX_REQUIREMENTS);
			memcpy(requirements, sv.survive, sv.nsurvive * sizeof(*requirements));
			requirements[sv.nsurvive++] = *why->missed.survive[k];
			sv.survive = requirements;
			if (fewest_moves(&b) <= b.n && b.judged < MAX_PLACEMENTS)
				analysed_fail(f, seed, "a goal was left out that could hold");
		}
	}
}

static void sb_add_random_requirements(struct strbuf *sb, struct rng *r, const struct plan *p)
{
	static const char *const levels[] = {"region", "az", "rack", "node"};
	static const char *const spreads[] = {"1", "1", "2", "even", "at least 2", "at least 3"};
	static const char *const forms[] = {"%s", "%s", "%s", "2 %s", "%s + %s", "%s then %s", "{data: [%s]}",
	                                    "{writes: [%s], data: [2 %s]}"};
	const char *a = levels[rng_below(r, p->nlevels)], *b = levels[rng_below(r, p->nlevels)];
	const char *form = forms[rng_below(r, sizeof(forms) / sizeof(*forms))];

	if (p->nshared && rng_percent(r, 20))
		a = "shared";
	if (rng_percent(r, 60))
		sb_addf(sb, "    spread: {%s: %s}\n", rng_percent(r, 10) && p->nshared ? "shared" : b,
		        spreads[rng_below(r, sizeof(spreads) / sizeof(*spreads))]);
	if (rng_percent(r, 70)) {
		sb_add(sb, "    survive: ");
		for (const char *c = form, *said = a; *c; c++) {
			if (*c == '%') {
				sb_add(sb, said);
				said = b;
				c++;
			} else {
				sb_addc(sb, *c);
			}
		}
		sb_add(sb, "\n");
	}
}

static void random_requirements(struct analysed *f, struct rng *r, uint32_t plays, bool after)
{
	struct plan plan = {0};
	struct strbuf yaml = {0}, actions = {0};

	plan_make_of(&plan, r, plays);
	plan_remove_needs(&plan);
	if (rng_percent(r, 60))
		plan.nservices = 1;
	for (uint32_t s = 0; s < plan.nservices; s++) {
		struct strbuf requirements = {0};

		sb_add_random_requirements(&requirements, r, &plan);
		strncat(plan.services[s].fields, sb_text(&requirements),
		        sizeof(plan.services[s].fields) - 400);
		sb_release(&requirements);
	}
	sb_add_plan(&yaml, &plan, IN_ORDER);
	if (after)
		sb_add_random_actions(&actions, &plan, r, 1);
	if (after)
		analysed_after(f, sb_text(&yaml), sb_text(&actions));
	else
		analysed_healthy(f, sb_text(&yaml));
	sb_release(&yaml);
	sb_release(&actions);
}

static void suggest_for_random_models(uint64_t seed, uint32_t plays, bool after, uint32_t cases)
{
	seed = first_seed(seed);
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(cases); i < models; i++) {
		struct rng r = rng_seeded(seed + i);
		struct suggestions s;
		struct analysed f;

		random_requirements(&f, &r, plays, after);
		analysis_suggest(f.analysis, &all, &s);
		try_moves(&f, &s, seed + i);
		try_missed(&f, &s, seed + i);
		compare_shards(&f, &s, seed + i);
		compare_all_nearest(&f, &s, seed + i);
		suggestions_release(&s);
		analysed_end(&f);
	}
}

static void plain_models__move_as_few_as_by_brute_force(void **state)
{
	(void)state;
	suggest_for_random_models(4000, 0, false, 20);
}

static void random_models__move_as_few_as_by_brute_force(void **state)
{
	(void)state;
	suggest_for_random_models(52000, PLAY_ALL, false, 20);
}

static void damaged_models__move_as_few_as_by_brute_force(void **state)
{
	(void)state;
	suggest_for_random_models(91000, PLAY_ALL & ~PLAY_CUTS, true, 20);
}

/* ---- many shards ---- */

/* Adds irregular power feeds, so that few shards are equivalent. */
static void sb_add_irregular_cluster(struct strbuf *sb, struct rng *r)
{
	sb_add(sb, "faultline: 1\nlevels: [az, node]\ntopology:\n");
	for (uint32_t z = 0; z < 5; z++)
		sb_addf(sb, "  z%u: [n%u-(0..7)]\n", z, z);
	sb_add(sb, "shared:\n");
	for (uint32_t f = 0; f < 12; f++) {
		sb_addf(sb, "  feed-%u: {members: [n%u-%u", f, f % 5, f % 8);
		for (uint32_t n = 0; n < 40; n++)
			if (n != f % 5 * 8 + f % 8 && rng_percent(r, 12))
				sb_addf(sb, ", n%u-%u", n / 8, n % 8);
		sb_add(sb, "]}\n");
	}
	sb_add(sb, "services:\n  s:\n    spread: {node: 1}\n    survive: [az, shared]\n    groups:\n");
	for (uint32_t shard = 0; shard < 400; shard++) {
		sb_addf(sb, "      g%u: [", shard);
		for (uint32_t i = 0; i < 4; i++) {
			uint32_t node = (i * 10 + rng_below(r, 10)) % 40;

			sb_addf(sb, "%sn%u-%u", i ? ", " : "", node / 8, node % 8);
		}
		sb_add(sb, "]\n");
	}
}

static void shards_unlike_each_other__all_hold_after_their_moves(void **state)
{
	uint64_t seed = first_seed(600);
	struct rng r = rng_seeded(seed);
	struct strbuf yaml = {0};
	struct suggestions s;
	struct analysed f;

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	sb_add_irregular_cluster(&yaml, &r);
	analysed_healthy(&f, sb_text(&yaml));
	analysis_suggest(f.analysis, &all, &s);
	assert_true(s.shards.len > 100);
	try_moves(&f, &s, seed);
	suggestions_release(&s);
	analysed_end(&f);
	sb_release(&yaml);
}

/* ---- the emptiest destination ---- */

/* Looks at every domain inside. */
static domain_id emptiest_by_scan(const struct destinations *h, domain_id around, uint8_t level)
{
	domain_id best = NO_DOMAIN;

	for (domain_id d = around + 1; d < h->topology->model.domains[around].end; d++)
		if (is_destination(h, d, level) && (best == NO_DOMAIN || is_emptier(h, d, best)))
			best = d;
	return best;
}

static void compare_emptiest(struct destinations *h)
{
	const struct model *m = &h->topology->model;

	for (domain_id d = ROOT; d < m->ndomains; d++) {
		for (uint8_t level = m->domains[d].level + 1; level <= m->nlevels; level++)
			assert_int_equal(emptiest_destination(h, d, level), emptiest_by_scan(h, d, level));
		for (domain_id inside = d; h->uniform[d] && inside < m->domains[d].end; inside++)
			assert_int_equal(h->class[inside], h->class[d]);
	}
}

static void the_emptiest_destination__is_known_after_each_move(void **state)
{
	uint64_t seed = first_seed(7300);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(40); i < models; i++) {
		struct rng r = rng_seeded(seed + i);
		struct bare_topology t;
		struct work_limit w = {0};
		struct analysed f;

		random_requirements(&f, &r, PLAY_ALL & ~PLAY_CUTS, i % 2);
		bare_topology_begin(&t, f.model, f.start, &w);
		struct machine_survey survey = survey_begin(f.model);
		uint32_t *load = xcalloc(f.model->ndomains, sizeof(*load));
		bool at_level[MAX_LEVELS + 1] = {[2] = true, [3] = true};
		struct service_machines used = {&survey, 0, load};
		struct destinations *h = destinations_new(&t, f.model->services, at_level, &used);

		for (uint32_t k = 0; k < 10; k++) {
			domain_id d = 1 + rng_below(&r, f.model->ndomains - 1);

			compare_emptiest(h);
			load[d] = rng_below(&r, 4);
			destinations_load_changed(h, d);
		}
		destinations_free(h);
		free(load);
		survey_end(&survey);
		bare_topology_end(&t);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_holds__is_left_alone),
		cmocka_unit_test(one_too_many__moves_to_the_emptiest_domain),
		cmocka_unit_test(the_leader__is_kept),
		cmocka_unit_test(what_is_dead__is_left_and_no_destination),
		cmocka_unit_test(what_can_not_all_hold__is_repaired_in_part),
		cmocka_unit_test(the_nearest_domain__is_taken_before_emptier_ones),
		cmocka_unit_test(machines_of_other_services__are_the_last_choice),
		cmocka_unit_test(after_a_failure__no_controller_moves_to_a_broker),
		cmocka_unit_test(data__never_moves_to_a_witness),
		cmocka_unit_test(the_region_of_an_outside_service__is_the_last_choice),
		cmocka_unit_test(impossible_requirements__are_proven_so),
		cmocka_unit_test(a_large_shard_in_two_zones__is_proven_impossible),
		cmocka_unit_test(a_level__is_where_they_go),
		cmocka_unit_test(plain_models__move_as_few_as_by_brute_force),
		cmocka_unit_test(random_models__move_as_few_as_by_brute_force),
		cmocka_unit_test(damaged_models__move_as_few_as_by_brute_force),
		cmocka_unit_test(shards_unlike_each_other__all_hold_after_their_moves),
		cmocka_unit_test(the_emptiest_destination__is_known_after_each_move),
	};

	platform_keep_freed_memory(); /* each placement creates an engine */
	return cmocka_run_group_tests(tests, NULL, NULL);
}
