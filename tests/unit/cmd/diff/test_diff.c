/* Tests diff with random pairs of files in both directions, renamed domains, and known results. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "check/rule_list.h"
#include "cmd/diff/diff_report.h"
#include "diff/diff_result.h"
#include "lib/analysed.h"

struct judged_file {
	struct analysed f;
	struct diag_list found;
};

static void judge(struct judged_file *j)
{
	j->found = (struct diag_list){0};
	check_model(j->f.analysis, CHECK_EACH_SHARD, NULL, &j->found);
}

static void evaluate_text(struct judged_file *j, const char *yaml)
{
	analysed_healthy(&j->f, yaml);
	judge(j);
}

static void evaluate_random(struct judged_file *j, struct rng *r)
{
	analysed_random(&j->f, r, false);
	judge(j);
}

static void forget(struct judged_file *j)
{
	diag_release(&j->found);
	analysed_end(&j->f);
}

static struct diff *diff_of(const struct judged_file *old, const struct judged_file *new)
{
	return diff_new((struct diff_file[]){
		{"old", old->f.model, old->f.analysis, &old->found},
		{"new", new->f.model, new->f.analysis, &new->found},
	});
}

static unsigned senses_of(const struct judged_file *old, const struct judged_file *new)
{
	struct diff *d = diff_of(old, new);
	unsigned senses = diff_senses(d);

	diff_free(d);
	return senses;
}

/* Such a gain doesn't count, although the loss in the other direction does. */
static bool has_doubtful_gain(const struct judged_file *old, const struct judged_file *new)
{
	struct diff *d = diff_of(old, new);
	const bool has_one = memchr(d->is_more_doubtful, 1, diff_model(d, DIFF_NEW)->nservices);

	diff_free(d);
	return has_one;
}

static unsigned swapped(unsigned senses)
{
	return (senses & DIFF_CHANGED) | (senses & DIFF_WORSE ? DIFF_BETTER : 0) | (senses & DIFF_BETTER ? DIFF_WORSE : 0);
}

/* ---- skipping unchanged shards ---- */

enum { SHARDS = 12 };

static void sb_add_random_shards(struct strbuf *sb, struct rng *r, struct rng changes, uint32_t percent)
{
	static const char *const forms[] = {"[%s, %s, %s]", "[%s, %s, %s]", "[%s, %s, %s]", "\n        [%s, %s, %s]",
	                                    "[%s, {at: %s}, %s]"};
	char names[3][8];

	for (uint32_t shard = 0; shard < SHARDS; shard++) {
		const char *form = forms[rng_below(r, 5)];
		uint32_t at[3] = {rng_below(r, 4), 4 + rng_below(r, 4), 8 + rng_below(r, 4)};

		if (rng_percent(&changes, percent))
			at[rng_below(&changes, 3)] = rng_below(&changes, 4);
		if (at[0] == at[1] || at[0] == at[2] || rng_percent(&changes, percent / 2))
			continue;
		for (int i = 0; i < 3; i++)
			snprintf(names[i], sizeof names[i], "n%u", at[i]);
		sb_addf(sb, "      g%u: ", rng_percent(&changes, percent / 4) ? 100 + shard : shard);
		sb_addf(sb, form, names[0], names[1], names[2]); /* NOLINT */
		sb_addc(sb, '\n');
	}
}

static char *with_random_shards(uint64_t seed, uint64_t change)
{
	struct rng r = rng_seeded(seed), changes = rng_seeded(change);
	struct strbuf sb = {0};

	sb_add(&sb, "faultline: 1\nlevels: [az, node]\ntopology: {a: [n0, n1, n2, n3], b: [n4, n5, n6, n7], c: [n8, n9, n10, n11]}\n"
	            "services:\n");
	for (uint32_t s = 0; s < 2; s++) {
		sb_addf(&sb, "  s%u:\n    system: raft\n    survive: [az, %s]\n    spread: [az]\n    groups:\n", s,
		        change && rng_percent(&changes, 5) ? "node" : "2 node");
		sb_add_random_shards(&sb, &r, changes, change ? 15 : 0);
	}
	return sb.text;
}

static char *told(struct diff_file files[DIFF_SIDES])
{
	struct diff *d = diff_new(files);
	size_t len;
	char *text;
	FILE *out = open_memstream(&text, &len);

	diff_text(out, d, (struct text_look){.width = 0});
	diff_json(out, d);
	fclose(out);
	diff_free(d);
	return text;
}

/* Compares with findings of all shards. */
static void unchanged_shards__make_no_difference(void **state)
{
	uint32_t left_out = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(300); seed < end; seed++) {
		char *yaml[] = {with_random_shards(seed, 0), with_random_shards(seed, seed + 1)}, *all, *few;
		struct judged_file j[DIFF_SIDES];
		struct diff_file files[DIFF_SIDES];
		struct source sources[DIFF_SIDES];
		bool *unchanged[DIFF_SIDES];

		for (int side = 0; side < DIFF_SIDES; side++) {
			evaluate_text(&j[side], yaml[side]);
			source_from_text(&sources[side], "x", yaml[side], strlen(yaml[side]));
			files[side] = (struct diff_file){"x", j[side].f.model, j[side].f.analysis, &j[side].found};
		}
		all = told(files);
		diff_unchanged_shards((const struct source *[]){&sources[0], &sources[1]},
		                      (const struct model *[]){files[0].model, files[1].model}, unchanged);
		for (int side = 0; side < DIFF_SIDES; side++) {
			diag_release(&j[side].found);
			j[side].found = (struct diag_list){0};
			check_model(j[side].f.analysis, CHECK_EACH_SHARD, unchanged[side], &j[side].found);
			for (uint32_t shard = 0; shard < files[side].model->nshards; shard++)
				left_out += unchanged[side][shard];
		}
		few = told(files);
		if (strcmp(all, few) != 0)
			print_message("seed %llu\n%s%s", (unsigned long long)seed, yaml[0], yaml[1]);
		assert_string_equal(few, all);
		free(all);
		free(few);
		for (int side = 0; side < DIFF_SIDES; side++) {
			free(unchanged[side]);
			forget(&j[side]);
			source_release(&sources[side]);
			free(yaml[side]);
		}
	}
	assert_true(left_out > 100 || cases_are_overridden());
}

/* ---- random files ---- */

static void a_file_and_itself__differ_in_nothing(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(300); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct judged_file j;

		evaluate_random(&j, &r);
		if (senses_of(&j, &j))
			analysed_fail(&j.f, seed, "it differs from itself");
		forget(&j);
	}
}

/* Such an edit may give up spare tolerance, so that undoing it is better without it being worse. */
static bool resolves_a_finding(struct judged_file *old, struct judged_file *new)
{
	struct diff *d = diff_of(old, new);
	const bool resolves = d->own_findings[DIFF_OLD].len > 0;

	diff_free(d);
	return resolves;
}

/*
 * The gains of a changed claim pay for no weak spot. Undoing the edit is no claim, so those same
 * changes do count then, and can outweigh the removal of the spot.
 */
static bool has_weak_spot_beside_claim(struct judged_file *old, struct judged_file *new)
{
	struct diff *d = diff_of(old, new);
	bool has_one = false;

	VEC_EACH(claim, &d->claims)
		VEC_EACH(c, &d->harm_changes)
			has_one |= c->service == claim->service && c->sense == DIFF_WORSE;
	diff_free(d);
	return has_one;
}

static void swapped_files__swap_worse_and_better(void **state)
{
	uint32_t worse = 0, cases = random_cases(1000);

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct judged_file a, b;

		evaluate_random(&a, &r);
		evaluate_random(&b, &r);
		unsigned senses = senses_of(&a, &b);
		const unsigned back = senses_of(&b, &a);
		const bool may_be_fix =
			(senses & DIFF_BETTER && !(back & DIFF_WORSE) && resolves_a_finding(&b, &a)) ||
			(back & DIFF_BETTER && !(senses & DIFF_WORSE) && resolves_a_finding(&a, &b));

		const unsigned open = (has_doubtful_gain(&a, &b) ? DIFF_WORSE : 0) |
		                      (has_doubtful_gain(&b, &a) ? DIFF_BETTER : 0) |
		                      (has_weak_spot_beside_claim(&b, &a) ? DIFF_WORSE : 0) |
		                      (has_weak_spot_beside_claim(&a, &b) ? DIFF_BETTER : 0);

		if ((swapped(senses) ^ back) & ~open && !may_be_fix)
			analysed_fail(&a.f, seed, "the other way round it is not the opposite");
		worse += senses == (DIFF_WORSE | DIFF_CHANGED);
		forget(&a);
		forget(&b);
	}
	if (!cases_are_overridden())
		assert_true(worse > cases / 100);
}

/* Domains are named d0, d1, ..., and shards g0, g1, ... */
static char *with_other_names(const char *yaml, char letter)
{
	char *text = strdup(yaml);

	for (char *at = text; (at = strchr(at, letter)); at++)
		if (at[1] >= '0' && at[1] <= '9' && (at == text || !strchr("abcdefghijklmnopqrstuvwxyz", at[-1])))
			*at = 'x';
	return text;
}

static void what_is_called_otherwise__moves_nothing(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(1000); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct judged_file old, new;

		evaluate_random(&old, &r);
		char *text = with_other_names(sb_text(&old.f.yaml), seed % 2 ? 'd' : 'g');
		evaluate_text(&new, text);
		struct diff *d = diff_of(&old, &new);
		if (d->moves.len || d->senses & (DIFF_WORSE | DIFF_BETTER))
			analysed_fail(&old.f, seed, "with other names it is another placement");
		diff_free(d);
		free(text);
		forget(&old);
		forget(&new);
	}
}

/* ---- known results ---- */

#define HEAD "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\nservices:\n"

static void assert_senses(const char *old, const char *new, unsigned expected)
{
	struct judged_file a, b;

	evaluate_text(&a, old);
	evaluate_text(&b, new);
	assert_int_equal(senses_of(&a, &b), expected);
	forget(&a);
	forget(&b);
}

static void requirements__are_looser_when_less_is_asked_for(void **state)
{
	static const char *const looser[][2] = {
		{"survive: [node]", "rto: 0s"}, {"survive: [az]", "survive: [node]"}, {"survive: [2 node]", "survive: [node]"},
		{"survive: [az + node]", "survive: [az]"}, {"spread: {az: 1}", "spread: {az: 2}"},
		{"spread: {az: at least 3}", "spread: {az: at least 2}"}, {"rpo: 1s", "rpo: 2s"},
		{"system: kafka, min_insync: 2", "system: kafka, min_insync: 1"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(looser) / sizeof(*looser); i++) {
		struct judged_file a, b;
		struct strbuf old = {0}, new = {0};

		sb_addf(&old, HEAD "  s: {%s, replicas: [a1, b1, c1]}\n", looser[i][0]);
		sb_addf(&new, HEAD "  s: {%s, replicas: [a1, b1, c1]}\n", looser[i][1]);
		evaluate_text(&a, sb_text(&old));
		evaluate_text(&b, sb_text(&new));
		assert_true(senses_of(&a, &b) & DIFF_WORSE);
		assert_true(senses_of(&b, &a) & DIFF_BETTER);
		forget(&a);
		forget(&b);
		sb_release(&old);
		sb_release(&new);
	}
}

static void more_of_the_same__is_not_worse(void **state)
{
	(void)state;
	assert_senses(HEAD "  s: {groups: {g: [a1, b1, c1]}}\n", HEAD "  s: {groups: {g: [a1, b1, c1], h: [a2, b2, c2]}}\n",
	              DIFF_CHANGED);
	assert_senses(HEAD "  s: {groups: {g: [a1], h: [b1]}}\n", HEAD "  s: {groups: {g: [a1], h: [c1]}}\n", DIFF_CHANGED);
}

static void a_shard_that_got_weak__is_worse_where_another_was(void **state)
{
	(void)state;
	assert_senses(HEAD "  s: {groups: {g: [a1, a2, c1], h: [a1, b1, c1]}}\n",
	              HEAD "  s: {groups: {g: [a1, a2, c1], h: [a1, a2, c1]}}\n", DIFF_CHANGED | DIFF_WORSE);
}

static void all_copies_in_one_domain__are_worse(void **state)
{
	static const char two_zones[] = HEAD "  s: {system: primary-standby, replicas: [a1, b1]}\n";

	(void)state;
	assert_senses(two_zones, HEAD "  s: {system: primary-standby, replicas: [a1, a2]}\n",
	              DIFF_CHANGED | DIFF_WORSE);
	assert_senses(two_zones, HEAD "  s: {system: primary-standby, replicas: [a1]}\n",
	              DIFF_CHANGED | DIFF_WORSE);
	assert_senses(HEAD "  s: {system: primary-standby, replicas: [a1, a2]}\n", two_zones,
	              DIFF_CHANGED | DIFF_BETTER);
	assert_senses(two_zones, HEAD "  s: {system: primary-standby, replicas: [a1, c1]}\n",
	              DIFF_CHANGED);
}

static void a_service_with_another_name__is_known_again(void **state)
{
	(void)state;
	assert_senses(HEAD "  s: {survive: [az], groups: {g: [a1, a2, c1], h: [a1, b1, c1], i: [a2, b1, c1]}}\n",
	              HEAD "  t: {survive: [az], groups: {g: [a1, a2, c1], h: [a1, b1, c1], i: [a2, b1, c1]}}\n", DIFF_CHANGED);
	/* also if another shard became weaker */
	assert_senses(HEAD "  s: {survive: [az], groups: {g: [a1, a2, c1], h: [a1, b1, c1], i: [a2, b1, c1]}}\n",
	              HEAD "  t: {survive: [az], groups: {x: [a1, a2, c1], y: [a1, b1, c1], z: [a2, a1, c1]}}\n",
	              DIFF_CHANGED | DIFF_WORSE);
}

static void a_file_and_itself__differ_in_nothing_if_the_time_is_up(void **state)
{
	static const char text[] =
		"faultline: 1\nlevels: [az, node]\n"
		"topology: {a: [n-(1..30)], b: [m-(1..30)], c: [o-(1..30)]}\n"
		"services: {k: {system: kafka, survive: [az, 2 node], groups: "
		"{generate: {count: 50, replicas: 5, spread: {az: 2}}}}}\n";
	struct work_limit spent = {.ended = WORK_OVER_BUDGET};
	struct judged_file old, new;

	(void)state;
	evaluate_text(&old, text);
	analysis_set_work_limit(old.f.analysis, &spent);
	analysed_healthy(&new.f, text);
	analysis_set_work_limit(new.f.analysis, &spent);
	judge(&new);
	assert_int_not_equal(old.found.all.len, 0);
	assert_int_equal(senses_of(&old, &new), 0);
	forget(&old);
	forget(&new);
}

static void requirements__include_those_of_narrower_levels(void **state)
{
	(void)state;
	static const struct { const char *old, *new; unsigned senses; } all[] = {
		{"survive: [node]", "survive: [az]", DIFF_BETTER},
		{"survive: [az, node]", "survive: [az]", 0},
		{"survive: [2 node]", "survive: [az + node]", DIFF_BETTER},
		{"survive: [2 node]", "survive: [az]", DIFF_BETTER | DIFF_WORSE},
		{"survive: [node]", "survive: {writes: [az], reads: [node], data: [node]}", DIFF_BETTER},
		{"spread: {node: 1}", "spread: {az: 1}", DIFF_BETTER},
		{"spread: {node: 1}", "spread: {az: 2}", DIFF_BETTER | DIFF_WORSE},
		{"spread: {az: even}", "spread: {az: 1}", DIFF_BETTER},
		{"spread: {node: at least 3}", "spread: {az: at least 3}", DIFF_BETTER},
		{"rpo: 1s", "rpo: 1s, survive: {load: [az]}", DIFF_BETTER},
		{"survive: {load: [az]}", "survive: {load: {az: 80%}}", DIFF_BETTER},
		{"survive: {writes: [az], load: none}", "survive: {writes: [az]}", DIFF_BETTER},
		{"survive: {writes: [az], load: [az]}", "survive: {writes: [az]}", 0},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		struct judged_file files[DIFF_SIDES];

		for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
			CLEANUP(sb_release) struct strbuf text = {0};

			sb_addf(&text, HEAD "  s: {%s, replicas: [a1, b1, c1]}\ndomains: {a1: {load: 10%%}, b1: {load: 10%%}, "
			        "c1: {load: 10%%}}\n", side == DIFF_OLD ? all[i].old : all[i].new);
			evaluate_text(&files[side], sb_text(&text));
			diag_release(&files[side].found); /* only the requirements count */
		}
		if ((senses_of(&files[DIFF_OLD], &files[DIFF_NEW]) & ~(unsigned)DIFF_CHANGED) != all[i].senses ||
		    (senses_of(&files[DIFF_NEW], &files[DIFF_OLD]) & ~(unsigned)DIFF_CHANGED) != swapped(all[i].senses))
			fail_msg("from %s to %s", all[i].old, all[i].new);
		forget(&files[DIFF_OLD]);
		forget(&files[DIFF_NEW]);
	}
}

static void custom_rules__are_requirements(void **state)
{
	(void)state;
#define WITH_RULE(name, severity, sql) \
	HEAD "  s: {replicas: [a1, b1, c1]}\nrules: {" name ": {severity: " severity ", sql: " sql "}}\n"
	static const char rule[] = WITH_RULE("a", "error", "SELECT 1");

	assert_senses(rule, HEAD "  s: {replicas: [a1, b1, c1]}\n", DIFF_CHANGED | DIFF_WORSE);
	assert_senses(rule, WITH_RULE("a", "warning", "SELECT 1"), DIFF_CHANGED | DIFF_WORSE);
	assert_senses(rule, WITH_RULE("a", "error", "SELECT 2"), DIFF_CHANGED);
	assert_senses(rule, WITH_RULE("b", "error", "SELECT 1"), 0);
}

static void a_level_with_a_synonym__is_the_same_level(void **state)
{
	(void)state;
#define WITH_LEVEL(level, service) \
	"faultline: 1\nlevels: [" level ", node]\ntopology: {a: [a1, a2], b: [b1], c: [c1]}\nservices: {s: {" service "}}\n"
	static const struct { const char *old, *new; unsigned senses; } all[] = {
		{WITH_LEVEL("az", "survive: [az], spread: {az: even}, replicas: [a1, b1, c1]"),
		 WITH_LEVEL("zone", "survive: [zone], spread: {zone: even}, replicas: [a1, b1, c1]"), 0},
		{WITH_LEVEL("az", "replicas: [a1, b1, c1]"), WITH_LEVEL("zone", "replicas: [a1, a2, c1]"), DIFF_WORSE},
		{WITH_LEVEL("az", "survive: [az], replicas: [a1, b1, c1]"),
		 WITH_LEVEL("zone", "survive: [node], replicas: [a1, b1, c1]"), DIFF_WORSE},
		/* any other name, too, if the level has the same domains */
		{WITH_LEVEL("az", "survive: [az], replicas: [a1, b1, c1]"),
		 WITH_LEVEL("rack", "survive: [rack], replicas: [a1, b1, c1]"), 0},
	};

	for (size_t i = 0; i < COUNT_OF(all); i++) {
		struct judged_file old, new;

		evaluate_text(&old, all[i].old);
		evaluate_text(&new, all[i].new);
		assert_int_equal(senses_of(&old, &new), all[i].senses | DIFF_CHANGED);
		assert_int_equal(senses_of(&new, &old), swapped(all[i].senses | DIFF_CHANGED));
		forget(&old);
		forget(&new);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unchanged_shards__make_no_difference),
		cmocka_unit_test(a_file_and_itself__differ_in_nothing),
		cmocka_unit_test(all_copies_in_one_domain__are_worse),
		cmocka_unit_test(a_file_and_itself__differ_in_nothing_if_the_time_is_up),
		cmocka_unit_test(swapped_files__swap_worse_and_better),
		cmocka_unit_test(what_is_called_otherwise__moves_nothing),
		cmocka_unit_test(a_service_with_another_name__is_known_again),
		cmocka_unit_test(requirements__are_looser_when_less_is_asked_for),
		cmocka_unit_test(more_of_the_same__is_not_worse),
		cmocka_unit_test(a_shard_that_got_weak__is_worse_where_another_was),
		cmocka_unit_test(requirements__include_those_of_narrower_levels),
		cmocka_unit_test(a_level_with_a_synonym__is_the_same_level),
		cmocka_unit_test(custom_rules__are_requirements),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
