/* Tests stretch-cluster with every failure of two to four hosts in each site, and the witness. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/unknowns/answer_basis.h"
#include "lib/analysed.h"

enum answer { STOPS, IN_DOUBT, RUNS };

/* The hosts of each site, and how many of them are up. The witness is a third site of one. */
struct census {
	uint32_t hosts[3], up[3];
};

static enum answer expected_answer(const struct census *c)
{
	uint32_t hosts = 0, up = 0, sites = 0;
	bool has_partial_site = false;

	for (int i = 0; i < 3; i++) {
		hosts += c->hosts[i];
		up += c->up[i];
		sites += 2 * c->up[i] > c->hosts[i];
		has_partial_site |= c->up[i] && c->up[i] < c->hosts[i];
	}
	const enum answer by_hosts = 2 * up > hosts ? RUNS : STOPS;
	const enum answer by_sites = sites >= 2 ? RUNS : STOPS;

	if (!has_partial_site)
		return by_sites;
	return c->hosts[0] == c->hosts[1] || by_hosts == by_sites ? by_hosts : IN_DOUBT;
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
	state_free(s);
}

static void every_failure__follows_the_rule_of_two_sites(void **state)
{
	(void)state;
	for (uint32_t a = 2; a <= 4; a++)
		for (uint32_t b = 2; b <= 4; b++) {
			CLEANUP(sb_release) struct strbuf yaml = {0};
			struct analysed f;

			sb_addf(&yaml,
			        "faultline: 1\nlevels: [site, host]\n"
			        "topology: {a: [a(1..%u)], b: [b(1..%u)], c: [w]}\n"
			        "services: {s: {system: stretch-cluster,\n"
			        "  replicas: [a(1..%u), b(1..%u), {at: w, role: witness}]}}\n",
			        a, b, a, b);
			analysed_healthy(&f, sb_text(&yaml));
			for (uint32_t failed = 0; failed < 1u << (a + b + 1); failed++)
				try_failure(&f, (struct census){.hosts = {a, b, 1}}, failed);
			analysed_end(&f);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_failure__follows_the_rule_of_two_sites),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
