/* Tests stretch-cluster with every failure of up to four hosts in each site, and any witness. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/unknowns/answer_basis.h"
#include "lib/analysed.h"

enum answer { STOPS, IN_DOUBT, RUNS };

/* The hosts of each site, and how many of them are up. The witness, if any, is a third site. */
struct census {
	uint32_t hosts[3], up[3];
};

/* The two ways to count a census. */
struct counts {
	uint32_t hosts, hosts_up, sites, sites_up; /* a site is up with most of its hosts */
	uint32_t whole_sites, partial_sites;
};

static struct counts counts_of(const struct census *c)
{
	struct counts n = {0};

	for (int i = 0; i < 3; i++) {
		if (!c->hosts[i])
			continue;
		n.hosts += c->hosts[i];
		n.hosts_up += c->up[i];
		n.sites++;
		n.sites_up += 2 * c->up[i] > c->hosts[i];
		n.whole_sites += c->up[i] == c->hosts[i];
		n.partial_sites += c->up[i] && c->up[i] < c->hosts[i];
	}
	return n;
}

static enum answer answer_by_hosts(struct counts n)
{
	return 2 * n.hosts_up > n.hosts ? RUNS : STOPS;
}

/* Follows the table in docs/reference/custom-systems.md, Two sites and a witness. */
static enum answer expected_answer(const struct census *c)
{
	const struct counts n = counts_of(c);
	const enum answer by_hosts = answer_by_hosts(n), by_sites = n.sites_up >= 2 ? RUNS : STOPS;

	if (n.whole_sites >= 2)
		return RUNS;
	if (n.whole_sites + n.partial_sites < 2)
		return STOPS;
	return c->hosts[0] == c->hosts[1] || by_hosts == by_sites ? by_hosts : IN_DOUBT;
}

/* Hosts are shown if they explain the result, unless sites of unequal size are whole or gone. */
static bool shows_right_count(const struct state *s, const struct census *c)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, 0);
	const struct term_result *shown = why.write.tallies;
	const struct counts n = counts_of(c);
	const bool hosts_agree = (expected_answer(c) == STOPS) == (answer_by_hosts(n) == STOPS);

	if (hosts_agree && (c->hosts[0] == c->hosts[1] || n.partial_sites))
		return !shown->counts_sites && shown->have == n.hosts_up && shown->of == n.hosts;
	return shown->counts_sites && shown->have == n.sites_up && shown->need == 2 &&
	       shown->of == n.sites;
}

static enum answer answer_in(const struct state *s)
{
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(s, BASIS_OF_ALL(BASIS_DOUBTS), &basis);
	if (state_outcome(s, 0)->writes != AVAILABLE_YES)
		return STOPS;
	return basis.doubts.about.len ? IN_DOUBT : RUNS;
}

/* Kills the replicas that have a bit in `failed`. */
static void try_failure(const struct analysed *f, struct census c, uint32_t failed)
{
	place_id dead[9];
	uint32_t n = 0;

	for (uint32_t site = 0, i = 0; site < 3; site++)
		for (uint32_t k = 0; k < c.hosts[site]; k++, i++)
			if (failed >> i & 1)
				dead[n++] = shard_places(f->model, 0)[i];
			else
				c.up[site]++;
	struct state *s = analysed_after_failures(f, dead, n);
	const enum answer found = answer_in(s), expected = expected_answer(&c);
	const bool has_whole_site = c.up[0] == c.hosts[0] || c.up[1] == c.hosts[1];

	if (found != expected || (has_whole_site && state_outcome(s, 0)->loss.verdict != DATA_SAFE))
		fail_msg("%u of %u, %u of %u and %u witness: answer %d instead of %d, or a loss", c.up[0],
		         c.hosts[0], c.up[1], c.hosts[1], c.up[2], found, expected);
	if (!shows_right_count(s, &c))
		fail_msg("%u of %u, %u of %u and %u of %u witnesses: the wrong count is shown", c.up[0],
		         c.hosts[0], c.up[1], c.hosts[1], c.up[2], c.hosts[2]);
	state_free(s);
}

static void try_each_failure(uint32_t a, uint32_t b, bool has_witness)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	struct analysed f;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [site, host]\n"
	        "topology: {a: [a(1..%u)], b: [b(1..%u)], c: [w]}\n"
	        "services: {s: {system: stretch-cluster, replicas: [a(1..%u), b(1..%u)%s]}}\n",
	        a, b, a, b, has_witness ? ", {at: w, role: witness}" : "");
	analysed_healthy(&f, sb_text(&yaml));
	for (uint32_t failed = 0; failed < 1u << (a + b + has_witness); failed++)
		try_failure(&f, (struct census){.hosts = {a, b, has_witness}}, failed);
	analysed_end(&f);
}

static void every_failure__follows_the_rule_of_two_sites(void **state)
{
	(void)state;
	for (uint32_t a = 1; a <= 4; a++)
		for (uint32_t b = 1; b <= 4; b++) {
			try_each_failure(a, b, true);
			try_each_failure(a, b, false);
		}
}

/*
 * Counts the votes of vSAN's worst object, in 210ths of a party. It has 2n + 1 components in a site
 * that tolerates n failures, and needs most of them in one site, and half of all votes.
 */
static bool is_each_object_accessible(const struct census *c, uint32_t policy)
{
	enum { PARTY = 210 };
	uint32_t votes = c->up[2] * PARTY;
	bool has_copy = false;

	for (int i = 0; i < 2; i++) {
		const uint32_t components = 2 * MIN(policy, (c->hosts[i] - 1) / 2) + 1;
		const uint32_t left = components - MIN(components, c->hosts[i] - c->up[i]);

		votes += left * PARTY / components;
		has_copy |= 2 * left > components;
	}
	return has_copy && 2 * votes > 3 * PARTY;
}

static enum answer answer_for_vsan(const struct census *c, const char *policy)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	place_id dead[11];
	uint32_t n = 0;
	struct analysed f;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [site, host]\n"
	        "topology: {a: [a(1..%u)], b: [b(1..%u)], c: [w]}\n"
	        "services: {s: {system: vsan-stretched, %s\n"
	        "  replicas: [a(1..%u), b(1..%u), {at: w, role: witness}]}}\n",
	        c->hosts[0], c->hosts[1], policy, c->hosts[0], c->hosts[1]);
	analysed_healthy(&f, sb_text(&yaml));
	for (uint32_t site = 0, i = 0; site < 3; site++)
		for (uint32_t k = 0; k < c->hosts[site]; k++, i++)
			if (k >= c->up[site])
				dead[n++] = shard_places(f.model, 0)[i];
	struct state *s = analysed_after_failures(&f, dead, n);
	const enum answer found = answer_in(s);

	state_free(s);
	analysed_end(&f);
	return found;
}

static void try_policies(const struct census *c)
{
	const enum answer unstated = answer_for_vsan(c, "");

	for (uint32_t policy = 0; policy <= 2; policy++) {
		CLEANUP(sb_release) struct strbuf key = {0};
		const enum answer expected = is_each_object_accessible(c, policy) ? RUNS : STOPS;

		sb_addf(&key, "failures_to_tolerate: %u,", policy);
		if (answer_for_vsan(c, sb_text(&key)) != expected ||
		    (unstated != IN_DOUBT && unstated != expected))
			fail_msg("%u and %u of %u hosts, and %u witness, with %s", c->up[0], c->up[1],
			         c->hosts[0], c->up[2], sb_text(&key));
	}
	if (is_each_object_accessible(c, 0))
		assert_int_equal(unstated, RUNS);
}

static void vsan__counts_the_votes_of_its_objects(void **state)
{
	(void)state;
	for (uint32_t hosts = 2; hosts <= 5; hosts++)
		for (uint32_t a = 0; a <= hosts; a++)
			for (uint32_t b = 0; b <= a; b++)
				for (uint32_t w = 0; w <= 1; w++)
					try_policies(&(struct census){{hosts, hosts, 1}, {a, b, w}});
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_failure__follows_the_rule_of_two_sites),
		cmocka_unit_test(vsan__counts_the_votes_of_its_objects),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
