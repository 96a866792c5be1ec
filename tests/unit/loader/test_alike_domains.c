/* Tests which domains the loader takes for two spellings of one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/diag.h"
#include "lib/loaded.h"
#include "lib/randoms.h"
#include "model/alike_names.h"
#include "model/model.h"
#include "model/topology.h"
#include "model/unknowns.h"

static struct model *load_topology(const char *topology)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *m;

	sb_addf(&text, "faultline: 1\nlevels: [dc, rack, node]\ntopology: %s\n", topology);
	load_as(sb_text(&text), text.len, &diags, LOAD_OK, &m);
	return m;
}

static const struct unknown *group_of(const struct model *m, domain_id d)
{
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		ARRAY_EACH(member, u->machines, u->nmachines)
			if (*member == d && unknown_location(u)->has_alike_names)
				return u;
	return NULL;
}

static void names__may_be_one_if_only_case_or_a_suffix_differs(void **state)
{
	static const struct {
		const char *topology, *a, *b;
		bool may_be_one;
	} cases[] = {
		{"{a: {r: [n1, n1.example.com]}}", "n1", "n1.example.com", true},
		{"{a: {r: [n1.fra, N1.fra.example.com]}}", "n1.fra", "N1.fra.example.com", true},
		{"{a: {r: [n1, n1.x.com, n1.y.com]}}", "n1.x.com", "n1.y.com", false},
		{"{a: {r: [n1, n10.example.com]}}", "n1", "n10.example.com", false},
		{"{a: {r: [osd, osd.3]}}", "osd", "osd.3", false},
		{"{a: {r: [n1]}, b: {r: [n1.example.com]}}", "n1", "n1.example.com", false},
		{"{a: {r: [n1]}, unknown: {r: [n1.example.com]}}", "n1", "n1.example.com", true},
		{"{fra: {r: [n1]}, FRA: {r: [n2]}}", "fra/r", "FRA/r", true},
		{"{a: {r: [n1]}, b: {r: [n2]}}", "a/r", "b/r", false},
	};

	(void)state;
	ARRAY_EACH(c, cases, COUNT_OF(cases)) {
		struct model *m = load_topology(c->topology);

		if (domains_may_be_one(m, loaded_domain(m, c->a), loaded_domain(m, c->b)) != c->may_be_one)
			fail_msg("%s", c->topology);
		model_free(m);
	}
}

static void add_random_domains(struct strbuf *sb, struct rng *rng, unsigned level)
{
	static const char *const endings[] = {"a",     "A",   "a.lan", "a.lan.org",
	                                      "a.org", "a.1", "b",     "b.lan"};

	sb_add(sb, "{");
	for (size_t i = 0; i <= COUNT_OF(endings); i++) {
		if (i && !rng_percent(rng, 25))
			continue;
		if (i)
			sb_addf(sb, ", l%u%s: ", level, endings[i - 1]);
		else if (level < 3 && rng_percent(rng, 40))
			sb_add(sb, level == 1 ? "unknown: " : "unknown-rack: ");
		else
			sb_addf(sb, "l%uc: ", level);
		if (level < 3)
			add_random_domains(sb, rng, level + 1);
		else
			sb_add(sb, "{}");
	}
	sb_add(sb, "}");
}

static void compare_with_all_pairs(const struct model *m, const char *topology)
{
	for (domain_id a = 1; a < m->ndomains; a++) {
		bool has_other = false;

		for (domain_id b = 1; b < m->ndomains; b++) {
			if (m->domains[a].level != m->domains[b].level || !domains_may_be_one(m, a, b))
				continue;
			has_other = true;
			if (group_of(m, a) != group_of(m, b))
				fail_msg("domains %u and %u are apart in %s", a, b, topology);
		}
		if (has_other != (group_of(m, a) != NULL))
			fail_msg("domain %u in %s", a, topology);
	}
}

static void groups__are_those_of_comparing_all_pairs(void **state)
{
	(void)state;
	for (uint32_t i = 0; i < random_cases(300); i++) {
		CLEANUP(sb_release) struct strbuf topology = {0};
		struct rng rng = rng_seeded(first_seed(1) + i);

		add_random_domains(&topology, &rng, 1);
		struct model *m = load_topology(sb_text(&topology));

		compare_with_all_pairs(m, sb_text(&topology));
		model_free(m);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names__may_be_one_if_only_case_or_a_suffix_differs),
		cmocka_unit_test(groups__are_those_of_comparing_all_pairs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
