/*
 * Tries textbook laws on all small designs of each pattern. The laws read only what the file says,
 * so unlike the twin, they share no rule with the engine.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "base/text.h"
#include "engine/state.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "model/shard.h"

enum { ZONES = 3, ALL_ZONES = 7, MAX_MEMBERS = 5, MAX_REPORTS = 12 };
enum family { ELECTS, PROMOTES, SINGLE, LEADERLESS };

static const struct pattern {
	const char *keys;
	enum family family;
	unsigned fragments; /* needed to rebuild a write */
	bool needs_standby;
} patterns[] = {
	{"primary-standby", PROMOTES, 1, false},
	{"active-passive", PROMOTES, 1, false},
	{"sync-standby", PROMOTES, 1, false},
	{"sync-standby, without_standby: stop", PROMOTES, 1, true},
	{"raft", ELECTS, 1, false},
	{"stretch-cluster", ELECTS, 1, false},
	{"primary-backup", SINGLE, 1, false},
	{"multi-master", LEADERLESS, 1, false},
	{"two-phase-commit", LEADERLESS, 1, false},
	{"erasure-code, k: 2", LEADERLESS, 2, false},
	{"stateless", LEADERLESS, 0, false},
};
static const char *const failovers[] = {"auto",   "manual",   "none", "quorum",
                                        "refill", "operator", "shard"};
static const char *const fencings[] = {"none", "quorum", "operator"};
static const char *const acks[] = {"leader", "insync", "1", "2", "majority", "all"};
#define SETTINGS (COUNT_OF(failovers) * COUNT_OF(fencings) * COUNT_OF(acks))

typedef unsigned member_set, zone_set;
#define PRIMARY 1u

struct design {
	const struct pattern *pattern;
	const char *failover, *fencing, *ack;
	unsigned n;
	uint8_t zones[MAX_MEMBERS], roles[MAX_MEMBERS];
};

struct trial {
	struct design d; /* with the roles as the pattern reads them */
	const struct model *m;
	struct state *s;
	const char *service, *actions;
	struct arena arena;
};

static size_t ndesigns, nbroken;

/* ---- what the file says ---- */

static unsigned size_of(member_set members)
{
	return (unsigned)__builtin_popcount(members);
}

static member_set in_role(const struct design *d, enum role role)
{
	member_set found = 0;

	for (unsigned i = 0; i < d->n; i++)
		found |= (unsigned)(d->roles[i] == role) << i;
	return found;
}

static member_set in_zones(const struct design *d, zone_set zones)
{
	member_set found = 0;

	for (unsigned i = 0; i < d->n; i++)
		found |= (zones >> d->zones[i] & 1) << i;
	return found;
}

static member_set synchronous(const struct design *d)
{
	return in_role(d, ROLE_VOTER) | in_role(d, ROLE_FOLLOWER);
}

static member_set copies(const struct design *d)
{
	return synchronous(d) | in_role(d, ROLE_STANDBY) | in_role(d, ROLE_LEARNER);
}

static member_set witnesses(const struct design *d)
{
	return in_role(d, ROLE_WITNESS) | in_role(d, ROLE_ARBITER);
}

static bool has_majority(const struct design *d, member_set up)
{
	member_set votes = synchronous(d) | witnesses(d);

	if (d->pattern->family == PROMOTES)
		votes |= in_role(d, ROLE_STANDBY);
	return size_of(votes & up) > size_of(votes & ~up);
}

/* Returns whether a stretched cluster has both sites, or one of its two zones and the witnesses. */
static bool has_two_parties(const struct design *d, member_set up)
{
	unsigned sites = 0, sites_up = 0;

	if (strcmp(d->pattern->keys, "stretch-cluster") != 0)
		return false;
	for (zone_set zone = 1; zone <= 4; zone <<= 1) {
		const member_set site = synchronous(d) & in_zones(d, zone);

		sites += site != 0;
		sites_up += site && !(site & ~up);
	}
	if (sites == 1) /* two servers in one zone are a site each */
		return sites_up && size_of(synchronous(d)) == 2;
	const bool has_witness = size_of(witnesses(d) & up) > size_of(witnesses(d) & ~up);

	return sites == 2 && sites_up + has_witness >= 2;
}

/* Returns the fewest members of `up` that have a write which the healthy service has confirmed. */
static unsigned count_holders(const struct design *d, member_set up)
{
	const member_set all = synchronous(d) | in_role(d, ROLE_WITNESS);
	unsigned confirmed = size_of(all);

	if (d->pattern->family != LEADERLESS && (up & PRIMARY))
		return 1;
	if (!strcmp(d->ack, "leader"))
		return 0;
	if (!strcmp(d->ack, "majority"))
		confirmed = size_of(all | witnesses(d)) / 2 + 1;
	if (text_is_any_of(d->ack, "1", "2"))
		confirmed = (unsigned)(*d->ack - '0');
	confirmed = MIN(confirmed, size_of(all));
	return confirmed - MIN(confirmed, size_of(all & ~up));
}

/* ---- playing ---- */

static const char *names_of(zone_set zones)
{
	static const char *const names[] = {"", "a", "b", "a b", "c", "a c", "b c", "a b c"};

	return names[zones];
}

/* Returns the outcome of these actions in the healthy state. */
static struct outcome play_text(struct trial *t, const char *actions)
{
	CLEANUP(vec_release) step_list steps = given_steps(t->m, actions, &t->arena);

	while (state_undo(t->s))
		continue;
	t->actions = actions;
	VEC_EACH(step, &steps)
		state_step(t->s, step, NULL);
	return *state_outcome(t->s, 0);
}
#define PLAY(t, ...) play_text(t, arena_printf(&(t)->arena, __VA_ARGS__))

static bool writes(struct outcome o)
{
	return o.writes != AVAILABLE_NO;
}

static void require(const struct trial *t, bool holds, const char *law)
{
	if (!holds && nbroken++ < MAX_REPORTS)
		print_error("%s: %s: %s\n", law, t->actions, t->service);
}

/* ---- the laws ---- */

static void check_election(const struct trial *t, struct outcome o, member_set up)
{
	if (has_majority(&t->d, up) || has_two_parties(&t->d, up))
		return;
	require(t, !writes(o), "nobody leads without a majority");
	if (up & in_role(&t->d, ROLE_VOTER))
		require(t, o.way == WAY_NONE || o.way == WAY_RESTORE, "a forced majority is an emergency");
}

static void check_promotion(struct trial *t, struct outcome o, member_set up)
{
	const struct design *d = &t->d;
	const bool by_quorum = text_is_any_of(d->failover, "quorum", "shard");
	const bool is_automatic = by_quorum || !strcmp(d->failover, "auto");
	const bool may_promote = is_automatic && (has_majority(d, up) || (!witnesses(d) && !by_quorum));
	const bool is_fenced = witnesses(d) && !strcmp(d->fencing, "quorum") && !has_majority(d, up);
	const bool has_candidate = up & (in_role(d, ROLE_VOTER) | in_role(d, ROLE_STANDBY));
	const bool has_primary = !is_fenced && has_candidate && ((up & PRIMARY) || may_promote);

	require(t, has_primary || !writes(o), "writes need a primary");
	if (!d->pattern->needs_standby && text_is_any_of(d->ack, "leader", "insync", "1"))
		require(t, !has_primary || writes(o), "a primary is enough");
	if (writes(o) || !has_candidate || !strcmp(d->failover, "none"))
		return;
	require(t, o.way == WAY_PROMOTE || o.way == WAY_ALONE, "a person can go on with a survivor");
	require(t, writes(PLAY(t, "%s then accept s then accept s", t->actions)), "that plan works");
}

static void check_takeover(struct trial *t, const char *verb, zone_set failed)
{
	const struct outcome o = PLAY(t, "%s %s", verb, names_of(failed));
	const member_set up = in_zones(&t->d, ~failed);

	if (t->d.pattern->family == ELECTS)
		check_election(t, o, up);
	else if (t->d.pattern->family == PROMOTES)
		check_promotion(t, o, up);
}

static void check_cut(struct trial *t, zone_set one, zone_set other, const char *cut)
{
	struct shard_why why = {.replicas = NULL};

	if (!writes(PLAY(t, "kill %s", names_of(one))) || !writes(PLAY(t, "kill %s", names_of(other))))
		return;
	const struct outcome o = play_text(t, cut);

	state_why(t->s, 0, &why);
	require(t, o.split || why.side_is_guessed, "two halves that can each go on need a referee");
}

static void check_halves(struct trial *t)
{
	check_cut(t, 1, 6, "isolate a");
	check_cut(t, 2, 5, "isolate b");
	check_cut(t, 4, 3, "isolate c");
	if (!in_zones(&t->d, 4))
		check_cut(t, 1, 2, "cut a b");
}

static void check_safety(struct trial *t, zone_set failed)
{
	const struct design *d = &t->d;
	const unsigned needed = d->pattern->fragments;
	const member_set up = in_zones(d, ~failed);
	const struct outcome o = PLAY(t, "kill %s", names_of(failed));

	if (o.loss.verdict == DATA_SAFE)
		require(t, count_holders(d, up) >= needed && size_of(up & copies(d)) >= needed,
		        "safe data can be rebuilt");
	for (zone_set next = 1; next < ALL_ZONES && writes(o); next++) {
		if (next & failed)
			continue;
		const member_set stayed = in_zones(d, ~failed & ~next);
		const struct outcome later = PLAY(t, "kill %s then kill %s then heal %s", names_of(failed),
		                                  names_of(next), names_of(failed));

		if (later.loss.verdict == DATA_SAFE)
			require(t, size_of(stayed & copies(d)) >= needed, "a member lacks what it has missed");
	}
}

static bool is_lost(struct outcome o)
{
	return o.loss.final_verdict != DATA_SAFE;
}

/* For a primary that confirms writes alone, and fails with these zones. */
static void check_finality(struct trial *t, zone_set failed)
{
	static const char *const sequels[] = {"", " then accept s", " then heal a0"};

	ARRAY_EACH(sequel, sequels, COUNT_OF(sequels)) {
		const struct outcome o = PLAY(t, "kill %s%s", names_of(failed), *sequel);

		require(t, is_lost(o) == (o.leader != 0), "writes are lost once another member leads");
	}
	require(t, is_lost(PLAY(t, "kill %s then replace a0", names_of(failed))),
	        "writes are lost with their only disk");
}

static void check_laws(struct trial *t)
{
	const bool has_data = t->d.pattern->fragments;

	for (zone_set failed = 1; failed <= ALL_ZONES; failed++) {
		check_takeover(t, "kill", failed);
		check_takeover(t, "drain", failed);
		if (has_data)
			check_safety(t, failed);
		if (has_data && (failed & 1) && !strcmp(t->d.ack, "leader"))
			check_finality(t, failed);
	}
	if (has_data)
		check_halves(t);
}

/* ---- the designs ---- */

static void sb_add_design(struct strbuf *sb, const struct design *d)
{
	sb_addf(sb, "system: %s, failover: %s, fencing: %s, ack: %s, replicas: [", d->pattern->keys,
	        d->failover, d->fencing, d->ack);
	for (unsigned i = 0; i < d->n; i++)
		sb_addf(sb, "%s{at: %c%u, role: %s}", i ? ", " : "", 'a' + d->zones[i], i,
		        role_info[d->roles[i]].name);
	sb_add(sb, "]");
}

/* The loader moves backups to the end, and a pattern can have its own meaning for a role. */
static void read_members_back(const struct model *m, struct design *d)
{
	for (unsigned i = 0; i < d->n; i++) {
		const struct domain *node = &m->domains[shard_places(m, 0)[i]];

		d->zones[i] = (uint8_t)(*str_text(m->strings, node->name) - 'a');
		d->roles[i] = shard_roles(m, 0)[i];
	}
}

/* Skips a design that doesn't load, or that doesn't run in its usual mode while all is up. */
static void try_design(struct design d, size_t settings)
{
	d.failover = failovers[settings % COUNT_OF(failovers)];
	settings /= COUNT_OF(failovers);
	d.fencing = fencings[settings % COUNT_OF(fencings)];
	d.ack = acks[settings / COUNT_OF(fencings)];
	struct trial t = {.d = d};

	t.service = TEXT(&t.arena, sb_add_design, &d);
	struct model *m = model_or_null(
		arena_printf(&t.arena,
	                 "faultline: 1\nlevels: [zone, node]\n"
	                 "topology: {a: [a(0..4)], b: [b(0..4)], c: [c(0..4)]}\nservices: {s: {%s}}\n",
	                 t.service));

	if (m) {
		struct engine *e = engine_new(m);

		t.m = m;
		t.s = state_new(e);
		read_members_back(m, &t.d);
		if (writes(*state_outcome(t.s, 0)) && !state_outcome(t.s, 0)->fallback) {
			check_laws(&t);
			ndesigns++;
		}
		state_free(t.s);
		engine_free(e);
		model_free(m);
	}
	arena_release(&t.arena);
}

/* Tries a design with all settings, and then with each further member. Zones are used in order. */
static void try_with_more_members(struct design d, unsigned nzones, struct rng *sampler)
{
	enum { USUAL_SAMPLE = 1000, OF = 10000 };

	for (size_t settings = 0; settings < SETTINGS; settings++)
		if (!cases_are_overridden() || rng_below(sampler, OF) < random_cases(USUAL_SAMPLE))
			try_design(d, settings);
	if (d.n == 3)
		return;
	const unsigned last = d.n++;

	for (d.zones[last] = 0; d.zones[last] <= nzones; d.zones[last]++)
		for (d.roles[last] = 0; d.roles[last] < ROLES; d.roles[last]++)
			try_with_more_members(d, MAX(nzones, d.zones[last] + 1u), sampler);
}

static void conclude(void)
{
	const size_t tried = ndesigns, broken = nbroken;

	ndesigns = nbroken = 0;
	print_message("%zu designs\n", tried);
	assert_true(tried > 0);
	assert_int_equal(broken, 0);
}

static void designs_of_up_to_three__follow_the_textbook(void **state)
{
	struct rng sampler = rng_seeded(first_seed(1));

	(void)state;
	ARRAY_EACH(pattern, patterns, COUNT_OF(patterns))
		try_with_more_members((struct design){.pattern = pattern, .n = 1}, 1, &sampler);
	conclude();
}

static void designs_of_four_and_five__follow_the_textbook(void **state)
{
	struct rng rng = rng_seeded(first_seed(1));

	(void)state;
	for (uint32_t left = random_cases(20000); left; left--) {
		struct design d = {.pattern = &patterns[left % COUNT_OF(patterns)],
		                   .n = 4 + rng_below(&rng, 2)};

		for (unsigned i = 1; i < d.n; i++) {
			d.zones[i] = (uint8_t)rng_below(&rng, ZONES);
			d.roles[i] = (uint8_t)(rng_percent(&rng, 30) ? ROLE_VOTER : rng_below(&rng, ROLES));
		}
		try_design(d, rng_below(&rng, SETTINGS));
	}
	conclude();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(designs_of_up_to_three__follow_the_textbook),
		cmocka_unit_test(designs_of_four_and_five__follow_the_textbook),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
