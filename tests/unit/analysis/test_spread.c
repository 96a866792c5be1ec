/* Compares the anti-affinity of placement classes with counting the replicas in each domain. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/spread.h"
#include "lib/analysed.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])
#define MOST_REPLICAS 7u

/* A service with one shard and one rule. Some replicas are in a zone, but on no machine. */
static void add_random_model(struct strbuf *sb, struct rng *r)
{
	static const char *const places[] = {"a1", "a2", "a3", "b1", "b2", "c1", "c2", "d1", "a"};
	static const char *const roles[] = {"voter",   "voter",   "voter",  "voter",  "learner",
	                                    "learner", "witness", "backup", "standby"};
	static const char *const levels[] = {"zone", "zone", "node", "shared"};
	static const char *const limits[] = {"1", "1", "1", "2", "even", "at least 3"};
	const char *level = PICK(r, levels);
	const char *limit = limits[rng_below(r, *level == 's' ? 4 : COUNT_OF(limits))];
	const uint32_t n = 2 + rng_below(r, MOST_REPLICAS - 1);

	sb_addf(sb,
	        "faultline: 1\nlevels: [zone, node]\n"
	        "topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2], d: [d1]}\n"
	        "shared: {e: {members: [a]}, f: {members: [b1, c1]}, g: {members: [c1, c2]}, "
	        "h: {members: [d1, b2]}}\n"
	        "services: {s: {anti_affinity: {%s: %s}, replicas: [%s",
	        level, limit, PICK(r, places));
	for (uint32_t i = 1; i < n; i++) {
		sb_addf(sb, ", {at: %s", PICK(r, places));
		sb_addf(sb, ", role: %s}", PICK(r, roles));
	}
	sb_add(sb, "]}}\n");
}

/* ---- counting ---- */

/* Sets of replicas are bits. */
struct census {
	uint32_t allowed;
	uint32_t most, domains, excess, domains_with_voters;
	unsigned crowded, voters, learners;
};

static unsigned replicas_in(const struct model *m, place_id p)
{
	unsigned inside = 0;

	for (uint32_t i = 0; i < shard_size(m, 0); i++)
		if (shard_roles(m, 0)[i] != ROLE_BACKUP && place_covers(m, p, shard_places(m, 0)[i]))
			inside |= 1u << i;
	return inside;
}

static void count_domain(struct census *c, unsigned inside)
{
	const uint32_t n = (uint32_t)__builtin_popcount(inside);

	c->most = MAX(c->most, n);
	c->domains += n > 0;
	c->domains_with_voters += (inside & c->voters) != 0;
	if (n <= c->allowed)
		return;
	c->excess += n - c->allowed;
	c->crowded |= inside;
}

static struct census take_census(const struct model *m, uint8_t level, uint32_t allowed)
{
	struct census c = {allowed};

	for (uint32_t i = 0; i < shard_size(m, 0); i++) {
		const uint8_t role = shard_roles(m, 0)[i];

		c.voters |= (unsigned)role_info[role].votes << i;
		c.learners |= (unsigned)(role == ROLE_LEARNER) << i;
	}
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (level == (p < m->ndomains ? m->domains[p].level : LEVEL_SHARED))
			count_domain(&c, replicas_in(m, p));
	return c;
}

/* "One learner may share a domain with a voter, if the voters are in three or more domains." */
static bool is_migration(const struct census *c)
{
	return c->excess == 1 && c->crowded & c->learners && c->crowded & c->voters &&
	       c->domains_with_voters >= 3;
}

/* ---- comparing ---- */

static unsigned marked_as_crowded(const struct placement_class *f, const struct service *sv)
{
	bool is_marked[MOST_REPLICAS] = {false};
	unsigned marked = 0;

	spread_mark_crowded(f, sv, sv->spread, is_marked);
	for (unsigned i = 0; i < MOST_REPLICAS; i++)
		marked |= (unsigned)is_marked[i] << i;
	return marked;
}

/* Returns what is wrong, or NULL. */
static const char *compare_with_census(const struct model *m, const struct placement_class *f)
{
	const struct service *sv = m->services;
	const struct spread_requirement *rule = sv->spread;
	const bool is_limit = rule->kind != SPREAD_AT_LEAST;
	const struct census c = take_census(m, rule->level, is_limit ? spread_allowed(f, sv, rule) : 1);
	const struct domain_load fullest = spread_fullest_domain(f, rule->level);
	const bool holds = is_limit ? !c.excess || is_migration(&c) : c.domains >= rule->count;
	const int exempt = c.crowded & c.learners ? __builtin_ctz(c.crowded & c.learners) : f->n;

	if (fullest.most != c.most || fullest.distinct != c.domains)
		return "the fullest domain differs";
	if (spread_excess(f, rule->level, c.allowed) != c.excess)
		return "the excess differs";
	if (spread_holds(f, sv, rule) != holds)
		return "the verdict differs";
	if (!holds)
		return marked_as_crowded(f, sv) != c.crowded ? "other replicas are crowded" : NULL;
	return is_limit && spread_exempt_learner(f, sv, rule) != exempt ? "another is exempt" : NULL;
}

static void spread__is_that_of_counting_each_domain(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(40000); seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed);
		struct analysed f;

		add_random_model(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		const char *wrong = compare_with_census(f.model, analysis_placement_class(f.analysis, 0));

		if (wrong)
			analysed_fail(&f, seed, wrong);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(spread__is_that_of_counting_each_domain),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
