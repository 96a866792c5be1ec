/* Tests the worst failures with known results, and by killing every set of domains. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/worst/worst.h"
#include "lib/analysed.h"
#include "lib/cases.h"
#include "model/names.h"

#define CERTAIN_SIZE 2 /* larger sets aren't proven to be the worst */

/* Appends the results in the form "writes:\n12 /r/a /r/b\n...". */
static void sb_add_worst(struct strbuf *sb, const struct model *m, const struct worst *w)
{
	for (enum target t = 0; t < TARGETS; t++) {
		assert_int_equal(w->of[t].proven, w->size <= CERTAIN_SIZE);
		sb_addf(sb, "%s:\n", target_names[t]);
		for (size_t i = 0; i < w->of[t].nsets; i++) {
			sb_addf(sb, "%u", (unsigned)w->of[t].sets[i].shards);
			for (uint32_t j = 0; j < w->size; j++) {
				sb_addc(sb, ' ');
				sb_add_path(sb, m, w->of[t].sets[i].domains[j]);
			}
			sb_addc(sb, '\n');
		}
	}
}

static char *worst_text(const struct analysed *f, uint8_t level, uint32_t size, size_t top)
{
	struct strbuf sb = {0};
	struct worst w;

	analysis_worst(f->analysis, level, size, top, &w);
	assert_false(w.undecided);
	sb_add_worst(&sb, f->model, &w);
	worst_release(&w);
	return sb.text;
}

static void assert_worst(const char *yaml, const char *level, uint32_t size, const char *expected)
{
	struct analysed f;
	char *found;

	analysed_healthy(&f, yaml);
	found = worst_text(&f, analysed_level(f.model, level), size, SIZE_MAX);
	assert_string_equal(found, expected);
	free(found);
	analysed_end(&f);
}

/* ---- known results ---- */

#define HEAD "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2], d: {}}\n"

static void majorities__break_with_any_two_of_three(void **state)
{
	(void)state;
	assert_worst(HEAD "services: {s: {groups: {g: [a1, b1, c1], h: [a1, b2, c2]}}}\n", "az", 2,
	             "writes:\n2 /a /b\n2 /a /c\n2 /b /c\nreads:\n2 /a /b\n2 /a /c\n2 /b /c\n"
	             "data:\n2 /a /b\n2 /a /c\n2 /b /c\n");
}

static void supersets_of_smaller_cuts__are_included(void **state)
{
	(void)state;
	assert_worst(HEAD "services: {s: {write: all, read: 1, groups: {g: [a1, b1]}}}\n", "az", 2,
	             "writes:\n1 /a /b\n1 /a /c\n1 /a /d\n1 /b /c\n1 /b /d\nreads:\n1 /a /b\ndata:\n1 /a /b\n");
}

static void shards_broken_with_all_alive__do_not_count(void **state)
{
	(void)state;
	assert_worst(HEAD "services: {s: {write: 3, groups: {g: [a1, b1]}}}\n", "az", 1,
	             "writes:\nreads:\n1 /a\n1 /b\ndata:\n");
}

static void shared_domains__go_by_their_names(void **state)
{
	(void)state;
	assert_worst(HEAD "shared: {z: {members: [a1, b1]}, feed: {members: [c]}, y: {members: [b, a2]}}\n"
	             "services: {s: {groups: {g: [a1, b1, c1], h: [a2, b2, c2]}}}\n", "shared", 1,
	             "writes:\n1 y\n1 z\nreads:\n1 y\n1 z\ndata:\n1 y\n1 z\n");
}

static void shards_in_thousands_of_shared_domains__are_evaluated(void **state)
{
	(void)state;
	assert_worst(HEAD "shared: {'feed-(1..5000)': {members: [a1]}, z: {members: [a1, b1]}}\n"
	             "services: {s: {groups: {g: [a1, b1, c1]}}}\n", "shared", 1,
	             "writes:\n1 z\nreads:\n1 z\ndata:\n1 z\n");
}

static void needed_services__take_their_dependents_with_them(void **state)
{
	(void)state;
	assert_worst(HEAD "services: {pd: {replicas: [a1, a2, d]}, "
	             "kv: {needs: [pd], groups: {g: [b1, b2, c1], h: [c1, c2, b1]}}}\n",
	             "az", 1, "writes:\n3 /a\n1 /b\n1 /c\nreads:\n3 /a\n1 /b\n1 /c\ndata:\n1 /a\n1 /b\n1 /c\n");
}

static void needed_services_that_recover__do_so_here(void **state)
{
	(void)state;
	/*
	 * without one replica, pd isn't readable; without two, it enters fallback mode and is readable
	 * again
	 */
	assert_worst("faultline: 1\nlevels: [node]\ntopology: [c1, c2, c3, k]\n"
	             "services: {pd: {write: 2, read: all, ack: 1, "
	             "fallback: {after: 1s, write: any, read: any, ack: any}, replicas: [c1, c2, c3]}, "
	             "kv: {needs: [pd], groups: {g: [k], h: [k]}}}\n", "node", 2,
	             "writes:\n2 /c1 /k\n2 /c2 /k\n2 /c3 /k\nreads:\n3 /c1 /k\n3 /c2 /k\n3 /c3 /k\n"
	             "data:\n3 /c1 /k\n3 /c2 /k\n3 /c3 /k\n1 /c1 /c2\n1 /c1 /c3\n1 /c2 /c3\n");
}

static void more_domains_than_there_are__break_nothing(void **state)
{
	(void)state;
	assert_worst(HEAD "services: {s: {groups: {g: [a1, b1, c1]}}}\n", "az", 5, "writes:\nreads:\ndata:\n");
	assert_worst(HEAD "services: {s: {groups: {g: [a1, b1, c1]}}}\n", "shared", 1, "writes:\nreads:\ndata:\n");
}

/* ---- worked examples ---- */

static void sb_add_expected(struct strbuf *sb, const json_t *worst)
{
	for (enum target t = 0; t < TARGETS; t++) {
		size_t i, j;
		json_t *set, *domain;

		sb_addf(sb, "%s:\n", target_names[t]);
		json_array_foreach(json_object_get(worst, target_names[t]), i, set) {
			sb_addf(sb, "%u", (unsigned)json_integer_value(json_object_get(set, "groups")));
			json_array_foreach(json_object_get(set, "domains"), j, domain)
				sb_addf(sb, " %s", json_string_value(domain));
			sb_addc(sb, '\n');
		}
	}
}

static void worked_cases__are_answered_exactly(void **state)
{
	struct cases cases;

	(void)state;
	cases_load(&cases, "tests/semantics/engine/worst.jsonl");
	for (size_t i = 0; i < cases.len; i++) {
		const json_t *c = cases.at[i].json;
		struct strbuf expected = {0};
		struct analysed f;
		char *found;

		analysed_healthy(&f, case_text(&cases.at[i], "yaml"));
		found = worst_text(&f, analysed_level(f.model, case_text(&cases.at[i], "level")),
		                   (uint32_t)json_integer_value(json_object_get(c, "size")), SIZE_MAX);
		sb_add_expected(&expected, json_object_get(c, "worst"));
		if (strcmp(found, sb_text(&expected)))
			fail_msg("%s:%u\n%s\nexpected:\n%sfound:\n%s", cases.path, cases.at[i].line,
			         case_text(&cases.at[i], "yaml"), sb_text(&expected), found);
		free(found);
		sb_release(&expected);
		analysed_end(&f);
	}
	cases_release(&cases);
}

/* ---- comparison with every set ---- */

struct brute {
	const struct analysed *f;
	char *paths[64];
	place_id places[64];
	uint32_t n, size, chosen[WORST_MAX_SIZE];
	size_t len;
	struct tried { uint64_t shards[TARGETS]; uint32_t set[WORST_MAX_SIZE]; } *sets;
};

static void list_places(struct brute *b, uint8_t level, struct arena *arena)
{
	const struct model *m = b->f->model;

	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		uint8_t at = p < m->ndomains ? m->domains[p].level : LEVEL_SHARED;
		uint32_t i = b->n;

		if (at != level || !analysed_can_fail(b->f, p))
			continue;
		for (char *path = place_path(m, p, arena); ; i--) {
			if (i && strcmp(b->paths[i - 1], path) > 0) {
				b->paths[i] = b->paths[i - 1];
				b->places[i] = b->places[i - 1];
				continue;
			}
			b->paths[i] = path;
			b->places[i] = p;
			break;
		}
		b->n++;
	}
}

/* Returns the number of shards that the selected places newly break. */
static void take_step(const struct brute *b, uint64_t ret[TARGETS])
{
	const struct model *m = b->f->model;
	place_id dead[WORST_MAX_SIZE];
	struct state *s;

	for (uint32_t i = 0; i < b->size; i++)
		dead[i] = b->places[b->chosen[i]];
	s = analysed_after_failures(b->f, dead, b->size);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (enum target t = 0; t < TARGETS; t++)
			ret[t] += analysed_breaks(b->f, s, shard, t);
	state_free(s);
}

static void try_all(struct brute *b, uint32_t n, uint32_t from)
{
	if (n == b->size) {
		struct tried *t;

		b->sets = xrealloc(b->sets, (b->len + 1) * sizeof(*b->sets));
		t = &b->sets[b->len++];
		memset(t, 0, sizeof(*t));
		memcpy(t->set, b->chosen, sizeof(t->set));
		take_step(b, t->shards);
		return;
	}
	for (uint32_t i = from; i < b->n; i++) {
		b->chosen[n] = i;
		try_all(b, n + 1, i + 1);
	}
}

/* Sets are enumerated in order, so the first of equal ones comes next. */
static void sb_add_tried(struct strbuf *sb, struct brute *b, size_t top)
{
	for (enum target t = 0; t < TARGETS; t++) {
		sb_addf(sb, "%s:\n", target_names[t]);
		for (size_t k = 0; k < top; k++) {
			struct tried *worst = NULL;

			for (size_t i = 0; i < b->len; i++)
				if (b->sets[i].shards[t] && (!worst || b->sets[i].shards[t] > worst->shards[t]))
					worst = &b->sets[i];
			if (!worst)
				break;
			sb_addf(sb, "%u", (unsigned)worst->shards[t]);
			for (uint32_t j = 0; j < b->size; j++)
				sb_addf(sb, " %s", b->paths[worst->set[j]]);
			sb_addc(sb, '\n');
			worst->shards[t] = 0;
		}
	}
}

static void assert_like_brute_force(const struct analysed *f, uint8_t level, uint32_t size, size_t top, uint64_t seed)
{
	struct brute b = {.f = f, .size = size};
	struct arena arena = {0};
	struct strbuf expected = {0};
	char *found = worst_text(f, level, size, top);

	list_places(&b, level, &arena);
	try_all(&b, 0, 0);
	sb_add_tried(&expected, &b, top);
	if (strcmp(found, sb_text(&expected))) {
		fprintf(stderr, "level %u, size %u, top %zu\nexpected:\n%sfound:\n%s", level, size, top, sb_text(&expected),
		        found);
		analysed_fail(f, seed, "the worst sets are not those of brute force");
	}
	free(found);
	free(b.sets);
	sb_release(&expected);
	arena_release(&arena);
}

static void rank_random_models(uint64_t seed, bool after)
{
	static const size_t tops[] = {1, 3, 10, SIZE_MAX};

	seed = first_seed(seed);
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(2500); i < models; i++) {
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		uint32_t level;

		analysed_random(&f, &r, after);
		level = rng_below(&r, f.model->nlevels + 1);
		for (uint32_t size = 1; size <= 4; size++)
			assert_like_brute_force(&f, level ? (uint8_t)level : LEVEL_SHARED, size, tops[rng_below(&r, 4)], seed + i);
		analysed_end(&f);
	}
}

static void random_models__are_ranked_as_by_brute_force(void **state)
{
	(void)state;
	rank_random_models(20251, false);
}

static void damaged_models__are_ranked_as_by_brute_force(void **state)
{
	(void)state;
	rank_random_models(64000, true);
}

/* Creates many shards on few nodes, so that the effects of sets overlap. */
static void sb_add_crowd(struct strbuf *sb, struct rng *r, uint32_t nodes, uint32_t shards, uint32_t most_replicas)
{
	static const char *const kinds[] = {
		"{write: majority, read: 1", "{write: all, read: majority", "{write: 1, read: all, ack: 2",
		"{write: 2, rebuild: 2",
		"{write: majority, ack: insync",
	};

	sb_add(sb, "faultline: 1\nlevels: [node]\ntopology: [");
	for (uint32_t i = 0; i < nodes; i++)
		sb_addf(sb, "%sn%u", i ? ", " : "", i);
	sb_add(sb, "]\nservices:\n");
	for (uint32_t s = 0; s < 2; s++) {
		sb_addf(sb, "  s%u: %s, groups: {", s, kinds[rng_below(r, 5)]);
		for (uint32_t shard = 0; shard < shards; shard++) {
			sb_addf(sb, "%sg%u: [", shard ? ", " : "", shard);
			for (uint32_t n = 2 + rng_below(r, most_replicas - 1), i = 0; i < n; i++)
				sb_addf(sb, "%sn%u", i ? ", " : "", rng_below(r, nodes));
			sb_add(sb, "]");
		}
		sb_add(sb, "}}\n");
	}
}

static void rank_crowd(uint64_t seed, uint32_t least_nodes, uint32_t most_replicas)
{
	struct rng r = rng_seeded(seed);
	struct strbuf yaml = {0};
	struct analysed f;

	sb_add_crowd(&yaml, &r, least_nodes + rng_below(&r, 7), 1 + rng_below(&r, 30), most_replicas);
	analysed_healthy(&f, sb_text(&yaml));
	for (uint32_t size = 1; size <= most_replicas; size++)
		assert_like_brute_force(&f, 1, size, 1 + rng_below(&r, 12), seed);
	analysed_end(&f);
	sb_release(&yaml);
}

static void crowds_of_shards__are_ranked_as_by_brute_force(void **state)
{
	const uint64_t seed = first_seed(7100);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(60); i < models; i++)
		rank_crowd(seed + i, 6, 5);
}

/*
 * With so many nodes, shards are sorted by them, and the results for three nodes mostly come from a
 * table.
 */
static void shards_on_three_of_many_nodes__are_ranked_as_by_brute_force(void **state)
{
	const uint64_t seed = first_seed(7300);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(4); i < models; i++)
		rank_crowd(seed + i, 17, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(majorities__break_with_any_two_of_three),
		cmocka_unit_test(supersets_of_smaller_cuts__are_included),
		cmocka_unit_test(shards_broken_with_all_alive__do_not_count),
		cmocka_unit_test(shared_domains__go_by_their_names),
		cmocka_unit_test(shards_in_thousands_of_shared_domains__are_evaluated),
		cmocka_unit_test(needed_services__take_their_dependents_with_them),
		cmocka_unit_test(needed_services_that_recover__do_so_here),
		cmocka_unit_test(more_domains_than_there_are__break_nothing),
		cmocka_unit_test(worked_cases__are_answered_exactly),
		cmocka_unit_test(random_models__are_ranked_as_by_brute_force),
		cmocka_unit_test(damaged_models__are_ranked_as_by_brute_force),
		cmocka_unit_test(crowds_of_shards__are_ranked_as_by_brute_force),
		cmocka_unit_test(shards_on_three_of_many_nodes__are_ranked_as_by_brute_force),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
