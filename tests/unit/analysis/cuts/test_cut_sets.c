/* Tests minimal cut sets with known results, and by killing every set of domains. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/survive.h"
#include "base/work_meter.h"
#include "lib/analysed.h"
#include "lib/between.h"
#include "lib/low_limits.h"
#include "model/level_names.h"
#include "model/names.h"

static struct level_set every_level(const struct model *m)
{
	struct level_set levels = {{true}};

	memset(levels.has, true, m->nlevels + 1);
	return levels;
}

/* Parses "az,node". "" selects all levels. */
static struct level_set levels_named(const struct model *m, const char *names)
{
	struct level_set levels = {{false}};

	if (!*names)
		return every_level(m);
	for (const char *at = names; at; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL)
		levels.has[strncmp(at, "shared", 6) ? level_named(m, at, strcspn(at, ",")) : 0] = true;
	return levels;
}

static void sb_add_cuts(struct strbuf *sb, const struct model *m, const struct cut_sets *cuts)
{
	for (size_t i = 0; i < cuts->ncounts; i++) {
		sb_addf(sb, "%u", (unsigned)cuts->counts[i].cuts);
		for (uint32_t j = 0; j < cuts->counts[i].size; j++) {
			uint8_t level = cuts->counts[i].levels[j];

			sb_addf(sb, " %s", level == LEVEL_SHARED ? "shared" : m->levels[level - 1]);
		}
		sb_addc(sb, '\n');
	}
}

static void sb_add_listed(struct strbuf *sb, const struct model *m, const struct cut_sets *cuts)
{
	for (size_t i = 0; i < cuts->nsets; i++) {
		for (uint32_t j = 0; j < cuts->sets[i].size; j++) {
			sb_add(sb, j ? " " : "");
			sb_add_short(sb, m, cuts->sets[i].domains[j]);
		}
		sb_addc(sb, '\n');
	}
}

/* Checks the last shard of the model. */
static void assert_cuts(const char *yaml, enum target target, const char *levels, uint32_t max, bool listed,
                        const char *expected)
{
	struct analysed f;
	struct level_set set;
	struct cut_finder *finder;
	struct cut_sets cuts;
	struct strbuf found = {0};

	analysed_healthy(&f, yaml);
	set = levels_named(f.model, levels);
	finder = cut_finder_new(f.analysis, target, &set, max);
	cut_finder_shard(finder, f.model->nshards - 1, &cuts);
	assert_int_equal(cuts.complete, max);
	(listed ? sb_add_listed : sb_add_cuts)(&found, f.model, &cuts);
	assert_string_equal(sb_text(&found), expected);
	sb_release(&found);
	cut_finder_free(finder);
	analysed_end(&f);
}

/* ---- known results ---- */

#define SIX_COPIES "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n" \
	"services: {volume: {write: 4, read: 3, leader: none, replicas: [a1, a2, b1, b2, c1, c2]}}\n"

static void six_copies_in_three_zones__have_the_known_cut_sets(void **state)
{
	(void)state;
	assert_cuts(SIX_COPIES, TARGET_WRITES, "az,node", 3, false, "3 az az\n12 az node\n20 node node node\n");
	assert_cuts(SIX_COPIES, TARGET_WRITES, "az", 3, false, "3 az az\n");
	assert_cuts(SIX_COPIES, TARGET_WRITES, "node", 6, false, "20 node node node\n");
	assert_cuts(SIX_COPIES, TARGET_READS, "az,node", 3, false, "3 az az\n18 az node node\n");
	assert_cuts(SIX_COPIES, TARGET_READS, "az,node", 4, false, "3 az az\n18 az node node\n15 node node node node\n");
}

#define HEAD "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n"

/*
 * After the deadline, cached results aren't returned either. Copying them for a million shards
 * would take too long.
 */
static void where_time_is_up__no_more_shards_are_answered(void **state)
{
	struct work_limit work_limit = {.deadline = 0};
	struct analysed f;
	struct level_set levels;
	struct cut_finder *finder;
	struct cut_sets cuts;

	(void)state;
	analysed_healthy(&f, HEAD "services: {s: {groups: {g: [a1, b1], h: [a1, c1]}}}\n");
	levels = every_level(f.model);
	finder = cut_finder_new(f.analysis, TARGET_WRITES, &levels, 2);
	analysis_set_work_limit(f.analysis, &work_limit);
	cut_finder_shard(finder, 0, &cuts);
	assert_int_equal(cuts.complete, 2);
	work_limit.deadline = monotonic_now() - 1;
	assert_true(work_read_clock(&work_limit));
	cut_finder_shard(finder, 0, &cuts);
	assert_int_equal(cuts.complete, 0);
	assert_int_equal(cuts.nsets, 0);
	cut_finder_free(finder);
	analysed_end(&f);
}

static void single_points_of_failure__are_sets_of_one(void **state)
{
	(void)state;
	assert_cuts(HEAD "shared: {feed: {members: [a1, b1]}, spare: {members: [c2]}}\n"
	            "services: {s: {replicas: [a1, b1, c1]}}\n", TARGET_WRITES, "", 1, true, "feed\n");
	assert_cuts(HEAD "services: {s: {replicas: [a1, a2, c1]}}\n", TARGET_WRITES, "", 1, true, "a\n");
	assert_cuts(HEAD "services: {s: {write: all, replicas: [a1, b1]}}\n", TARGET_WRITES, "", 1, true, "a\nb\na1\nb1\n");
}

static void domains_inside_one_another__are_in_no_set_together(void **state)
{
	(void)state;
	assert_cuts(HEAD "shared: {feed: {members: [a]}}\nservices: {s: {replicas: [a1, b1, c1]}}\n", TARGET_WRITES, "",
	            2, true, "a b\na c\nb c\na b1\na c1\nb a1\nb c1\nc a1\nc b1\nb feed\nc feed\n"
	            "a1 b1\na1 c1\nb1 c1\nb1 feed\nc1 feed\n");
}

static void shards_broken_already__have_none(void **state)
{
	(void)state;
	assert_cuts(HEAD "services: {s: {write: 3, replicas: [a1, b1]}}\n", TARGET_WRITES, "", 3, true, "");
}

static void needed_services__give_their_cut_sets_too(void **state)
{
	(void)state;
	assert_cuts(HEAD "services: {pd: {replicas: [c2]}, kv: {needs: [pd], replicas: [a1, b1, c1]}}\n", TARGET_WRITES,
	            "node", 2, true, "c2\na1 b1\na1 c1\nb1 c1\n");
	assert_cuts(HEAD "services: {pd: {replicas: [a2, b2, c2]}, kv: {needs: {pd: freeze}, replicas: [a1, b1, c1]}}\n",
	            TARGET_WRITES, "node", 3, true, "a1 b1\na1 c1\nb1 c1\na1 a2 b2\na1 a2 c2\na1 b2 c2\n");
}

static void shards_of_one_class__have_their_own_domains(void **state)
{
	(void)state;
	assert_cuts(HEAD "shared: {z: {members: [a1, b1]}, y: {members: [b2, c2]}}\n"
	            "services: {s: {groups: {g: [a1, b1, c1], h: [b2, c2, a2]}}}\n", TARGET_WRITES, "", 1, true, "y\n");
}

static void what_takes_too_long__is_cut_off_by_size(void **state)
{
	struct analysed f;
	struct level_set levels;
	struct cut_finder *finder;
	struct cut_sets cuts;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [node]\ntopology: [n(1..300)]\n"
	      "services: {s: {write: all, read: 293, replicas: [n(1..300)]}}\n");
	levels = every_level(f.model);
	finder = cut_finder_new(f.analysis, TARGET_READS, &levels, 8);
	cut_finder_shard(finder, 0, &cuts);
	assert_int_equal(cuts.complete, 7);
	assert_int_equal(cuts.nsets, 0);
	cut_finder_free(finder);
	finder = cut_finder_new(f.analysis, TARGET_WRITES, &levels, 8);
	cut_finder_shard(finder, 0, &cuts);
	assert_int_equal(cuts.complete, 8);
	assert_int_equal(cuts.nsets, 300);
	cut_finder_free(finder);
	analysed_end(&f);
}

/* ---- comparison with every set ---- */

#define MAX_BRUTE 3

struct brute {
	const struct analysed *f;
	struct level_set levels;
	uint32_t shard, max;
	enum target target;
};

static bool breaks(const struct brute *b, const place_id *set, uint32_t size)
{
	struct state *s = analysed_after_failures(b->f, set, size);
	bool holds = target_holds(b->target, state_outcome(s, b->shard));

	state_free(s);
	return !holds;
}

/* Tries every proper subset. */
static bool is_minimal(const struct brute *b, const place_id *set, uint32_t size)
{
	if (!breaks(b, set, size))
		return false;
	for (uint32_t bits = 0; bits + 1 < 1u << size; bits++) {
		place_id part[MAX_BRUTE] = {0};
		uint32_t n = 0;

		for (uint32_t i = 0; i < size; i++)
			if (bits >> i & 1)
				part[n++] = set[i];
		if (breaks(b, part, n))
			return false;
	}
	return true;
}

static bool is_listed(const struct cut_sets *cuts, const place_id *set, uint32_t size)
{
	for (size_t i = 0; i < cuts->nsets; i++) {
		uint32_t shared = 0;

		for (uint32_t j = 0; j < cuts->sets[i].size; j++)
			for (uint32_t k = 0; k < size; k++)
				shared += cuts->sets[i].domains[j] == set[k];
		if (cuts->sets[i].size == size && shared == size)
			return true;
	}
	return false;
}

/* Expects that exactly the minimal sets of up to `max` places are listed. Returns their number. */
static size_t compare_all(const struct brute *b, const struct cut_sets *cuts, place_id *set, uint32_t size,
                          place_id from)
{
	const struct model *m = b->f->model;
	size_t minimal = 0;

	if (size) {
		bool expected = is_minimal(b, set, size);

		if (expected != is_listed(cuts, set, size)) {
			print_error("%s of %u:", expected ? "a minimal set is missing," : "a set is not minimal,", b->shard);
			for (uint32_t i = 0; i < size; i++)
				print_error(" %s", place_name(m, set[i]));
			print_error("\n");
			return SIZE_MAX;
		}
		minimal += expected;
	}
	for (place_id p = from; size < b->max && p < m->ndomains + m->nshared; p++) {
		size_t more;

		if (!level_set_lists(&b->levels, m, p) || !analysed_can_fail(b->f, p))
			continue;
		set[size] = p;
		more = compare_all(b, cuts, set, size + 1, p + 1);
		if (more == SIZE_MAX)
			return more;
		minimal += more;
	}
	return minimal;
}

static void compare_shard(struct brute *b, struct cut_finder *finder, uint64_t seed)
{
	struct cut_sets cuts;
	place_id set[MAX_BRUTE];
	bool broken_at_start = !analysed_holds(b->f, b->shard, b->target);

	cut_finder_shard(finder, b->shard, &cuts);
	if (cuts.broken_at_start != broken_at_start)
		analysed_fail(b->f, seed, "what is broken already");
	if (broken_at_start ? cuts.nsets != 0 : compare_all(b, &cuts, set, 0, 1) != cuts.nsets)
		analysed_fail(b->f, seed, "the cut sets are not those of brute force");
}

static void cut_random_models(uint64_t seed, bool after)
{
	seed = first_seed(seed);
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(1500); i < models; i++) {
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {.f = &f, .target = (enum target)rng_below(&r, TARGETS)};
		struct cut_finder *finder;

		analysed_random(&f, &r, after);
		b.max = 1 + rng_below(&r, f.model->ndomains > 12 ? 2 : MAX_BRUTE);
		for (uint32_t level = 0; level <= f.model->nlevels; level++)
			b.levels.has[level] = rng_percent(&r, 70);
		finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);
		for (b.shard = 0; b.shard < f.model->nshards; b.shard++)
			compare_shard(&b, finder, seed + i);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

static void random_models__have_the_cut_sets_of_brute_force(void **state)
{
	(void)state;
	cut_random_models(31000, false);
}

static void damaged_models__have_the_cut_sets_of_brute_force(void **state)
{
	(void)state;
	cut_random_models(83000, true);
}

/* ---- dependencies within a domain, whose search skips failures that are alike ---- */

/* Most machines run every service, so that many of them are alike, but not all. */
static void add_local_services(struct strbuf *yaml, struct rng *r)
{
	static const char *const systems[] = {
		"stateless", "raft",    "primary-standby", "galera",
		"kafka",     "mongodb", "patroni",         "cassandra, replication_factor: 3"};
	static const char *const modes[] = {"pass", "down"};
	bool is_used[9] = {true, true, true, true, true, true, true, true, true};

	sb_add(yaml, "faultline: 1\nlevels: [rack, node]\n"
	             "topology: {a: [n0, n1, n2], b: [n3, n4, n5], c: [n6, n7, n8]}\n");
	if (rng_percent(r, 30))
		sb_add(yaml, "shared: {feed: {members: [n1, n2, n4]}}\n");
	sb_add(yaml, "services:\n");
	for (uint32_t s = 0; s < 3; s++) {
		sb_addf(yaml, "  s%u: {system: %s, replicas: [n3, n0, n6", s,
		        systems[rng_below(r, COUNT_OF(systems))]);
		for (uint32_t node = 0; node < 9; node++) {
			is_used[node] &= node % 3 && rng_percent(r, 80);
			if (is_used[node])
				sb_addf(yaml, ", n%u", node);
		}
		const char *mode = modes[rng_below(r, COUNT_OF(modes))];

		if (s)
			sb_addf(yaml, "], needs: {s%u: {mode: %s, in: %s}}}\n", s - 1, mode,
			        rng_percent(r, 60) ? "node" : "rack");
		else
			sb_add(yaml, "]}\n");
	}
}

static void local_dependencies__have_the_cut_sets_of_brute_force(void **state)
{
	static const char *const starts[] = {"kill n4", "drain n0", "kill n3 then heal n3", "cut a b"};
	const uint64_t seed = first_seed(61000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(150); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {.f = &f, .max = MAX_BRUTE, .target = (enum target)rng_below(&r, TARGETS)};

		add_local_services(&yaml, &r);
		if (rng_percent(&r, 40))
			analysed_after(&f, sb_text(&yaml), starts[rng_below(&r, COUNT_OF(starts))]);
		else
			analysed_healthy(&f, sb_text(&yaml));
		b.levels = every_level(f.model);
		struct cut_finder *finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);

		for (b.shard = 1; b.shard < 3; b.shard++)
			compare_shard(&b, finder, seed + i);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

static void machines_that_are_alike__are_simulated_once(void **state)
{
	const uint64_t before = replicas_visited(), sets_of_three = 48 * 47 * 46 / 6;

	(void)state;
	assert_cuts(
		"faultline: 1\nlevels: [rack, node]\ntopology: {a: ['n(1..16)'], b: ['n(17..32)'], c: ['n(33..48)']}\n"
		"services:\n  proxy: {system: stateless, replicas: ['n(1..48)']}\n"
		"  app: {system: stateless, replicas: ['n(1..48)'], needs: {proxy: {mode: pass, in: node}}}\n",
		TARGET_WRITES, "", 3, true, "a b c\n");
	assert_between(replicas_visited() - before, 1, sets_of_three * 48 / 10);
}

/* ---- switches and pairs, after which the search skips what can't affect a service ---- */

/* Racks differ in size, and most hold no replica, but they can decide which side is larger. */
static void add_racks_with_switches(struct strbuf *yaml, struct rng *r)
{
	static const char *const systems[] = {
		"stateless", "raft",           "primary-standby, failover: auto, fencing: quorum",
		"galera",    "kafka",          "redis-sentinel",
		"pacemaker", "mysql-semisync", "multi-master",
		"vsphere-ha"};
	static const char *const modes[] = {"pass", "down", "freeze", "start"};
	const uint32_t racks = 3 + rng_below(r, 3);

	sb_add(yaml, "faultline: 1\nlevels: [rack, node]\ntopology:\n");
	for (uint32_t i = 0; i < racks; i++)
		sb_addf(yaml, "  r%u: [n%u-(0..%u)]\n", i, i, 1 + rng_below(r, 2));
	sb_add(yaml, "shared:\n");
	for (uint32_t i = 0; i < racks; i++) {
		const char *effect = rng_percent(r, 80) ? "apart" : "down";

		sb_addf(yaml, "  s%u: {effect: %s, members: [r%u]}\n", i, effect, i);
		if (rng_percent(r, 15))
			sb_addf(yaml, "  t%u: {effect: %s, members: [r%u], paired_with: s%u}\n", i, effect, i,
			        i);
	}
	if (rng_percent(r, 50))
		sb_addf(yaml, "  port: {effect: apart, members: [n%u-1]}\n", rng_below(r, racks));
	sb_add(yaml, "services:\n");
	for (uint32_t s = 0; s < 2; s++) {
		sb_addf(yaml, "  v%u: {system: %s, replicas: [n0-%u, n1-%u%s]", s,
		        systems[rng_below(r, COUNT_OF(systems))], rng_below(r, 2), rng_below(r, 2),
		        rng_percent(r, 50) ? ", n2-0" : "");
		if (s && rng_percent(r, 70))
			sb_addf(yaml, ", needs: {v0: %s}", modes[rng_below(r, COUNT_OF(modes))]);
		sb_add(yaml, "}\n");
	}
}

static void racks_with_switches__have_the_cut_sets_of_brute_force(void **state)
{
	const uint64_t seed = first_seed(47000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(60); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {
			.f = &f, .shard = 1, .max = MAX_BRUTE, .target = (enum target)rng_below(&r, TARGETS)};

		add_racks_with_switches(&yaml, &r);
		if (rng_percent(&r, 25))
			analysed_after(&f, sb_text(&yaml), rng_percent(&r, 50) ? "kill r2" : "drain n1-1");
		else
			analysed_healthy(&f, sb_text(&yaml));
		b.levels = every_level(f.model);
		struct cut_finder *finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);

		compare_shard(&b, finder, seed + i);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

/* So many shards that some failures are simulated for each alone, and then for all at once. */
static void add_shards_behind_switches(struct strbuf *yaml, struct rng *r)
{
	static const char *const systems[] = {"kafka, min.insync.replicas: 2",
	                                      "kafka",
	                                      "raft",
	                                      "raft, shard_outage: all",
	                                      "stateless",
	                                      "galera",
	                                      "primary-standby, failover: auto, fencing: quorum"};
	static const char *const needs[] = {"", "v0: pass", "v0: freeze", "v0: {in: rack}"};

	add_racks_with_switches(yaml, r);
	sb_addf(yaml, "  many:\n    {system: %s, ", systems[rng_below(r, COUNT_OF(systems))]);
	sb_addf(yaml, "needs: {%s}, shards: {", needs[rng_below(r, COUNT_OF(needs))]);
	for (uint32_t i = 0, n = 40 + rng_below(r, 160); i < n; i++) {
		const uint32_t first = rng_below(r, 3), nodes = rng_below(r, 8);

		sb_addf(yaml, "p%u: [n%u-%u, n%u-%u", i, first, nodes & 1, (first + 1) % 3, nodes >> 1 & 1);
		sb_addf(yaml, rng_percent(r, 80) ? ", n%u-%u], " : "], ", (first + 2) % 3, nodes >> 2);
	}
	sb_add(yaml, "}}\n");
}

static void many_shards_behind_switches__have_the_cut_sets_of_brute_force(void **state)
{
	const uint64_t seed = first_seed(52000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(40); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {.f = &f, .max = 2, .target = (enum target)rng_below(&r, TARGETS)};
		struct cut_sets unused;

		add_shards_behind_switches(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		b.levels = every_level(f.model);
		struct cut_finder *finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);

		for (b.shard = 0; b.shard < f.model->nshards; b.shard++)
			if (b.shard < 6 || rng_percent(&r, 5))
				compare_shard(&b, finder, seed + i);
			else
				cut_finder_shard(finder, b.shard, &unused);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

/* With `freeze`, or with standbys, the app needs its own search. Otherwise, sets are combined. */
static void add_app_on_all_shards(struct strbuf *yaml, struct rng *r)
{
	static const char *const stores[] = {
		"system: raft", "system: raft, needs: [ctl]", "system: kafka, needs: {ctl: freeze}",
		"system: primary-standby, failover: auto", "system: raft, shard_outage: all"};
	static const char *const modes[] = {"pass", "pass", "down", "read-only"};
	const uint32_t stride = 1 + rng_below(r, 4);

	sb_add(yaml, "faultline: 1\nlevels: [rack, node]\n"
	             "topology: {a: [n(0..3)], b: [n(4..7)], c: [n(8..11)]}\n"
	             "shared: {feed: {members: [n1, n6]}}\nservices:\n"
	             "  ctl: {system: raft, replicas: [n0, n4, n8]}\n");
	sb_addf(yaml, "  kv: {%s, shards: {", stores[rng_below(r, COUNT_OF(stores))]);
	for (uint32_t i = 0, n = 64 + rng_below(r, 30); i < n; i++) {
		const uint32_t first = rng_below(r, 12);
		const uint32_t last = first + 2 * stride + (rng_percent(r, 3) ? 1 : 0);

		sb_addf(yaml, "p%u: [n%u, n%u, n%u], ", i, first, (first + stride) % 12, last % 12);
	}
	sb_addf(
		yaml,
		"}}\n  app: {system: stateless, replicas: [n2, n7], needs: {kv: {mode: %s, of: all}}}\n",
		modes[rng_below(r, COUNT_OF(modes))]);
}

static void an_app_on_all_of_many_shards__has_the_cut_sets_of_brute_force(void **state)
{
	static const char *const starts[] = {"kill n5", "drain n9", "kill n2 n3"};
	const uint64_t seed = first_seed(57000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(100); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {.f = &f, .max = 2, .target = (enum target)rng_below(&r, TARGET_DATA)};

		add_app_on_all_shards(&yaml, &r);
		if (rng_percent(&r, 30))
			analysed_after(&f, sb_text(&yaml), starts[rng_below(&r, COUNT_OF(starts))]);
		else
			analysed_healthy(&f, sb_text(&yaml));
		b.levels = every_level(f.model);
		b.shard = f.model->services[2].first_shard;
		struct cut_finder *finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);

		compare_shard(&b, finder, seed + i);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

/* The database needs its own search. The cache is on whole zones, which few nodes may not empty. */
static void add_apps_on_a_database(struct strbuf *yaml, struct rng *r)
{
	static const char *const databases[] = {
		"system: postgres-patroni-sync, needs: [ctl]", "system: postgres-patroni, needs: [ctl]",
		"system: raft, needs: {ctl: freeze}", "system: primary-standby, failover: auto"};
	static const char *const modes[] = {"pass", "pass", "down", "read-only"};

	sb_add(yaml, "faultline: 1\nlevels: [zone, node]\n"
	             "topology: {a: [n(0..1)], b: [n(2..4)], c: [n(5..8)]}\nservices:\n"
	             "  ctl: {system: etcd, replicas: [n0, n2, n5]}\n");
	sb_addf(yaml, "  cache: {system: stateless, replicas: [%s, c]}\n",
	        rng_percent(r, 50) ? "a" : "b");
	sb_addf(yaml, "  db: {%s, ", databases[rng_below(r, COUNT_OF(databases))]);
	sb_addf(yaml, "replicas: [n%u, ", rng_below(r, 3));
	sb_addf(yaml, "n%u, n8]}\n", 3 + rng_below(r, 5));
	sb_addf(yaml, "  api: {system: stateless, replicas: [n1, n6], needs: {db: %s}}\n",
	        modes[rng_below(r, COUNT_OF(modes))]);
	sb_add(yaml, "  web: {system: stateless, replicas: [n4, n7], needs: [api, cache]}\n");
}

static void apps_on_a_database__have_the_cut_sets_of_brute_force(void **state)
{
	static const char *const starts[] = {"kill n5", "drain n6 n7", "kill n0", "drain n2"};
	const uint64_t seed = first_seed(58000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(60); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		struct brute b = {
			.f = &f, .max = 2 + i % 2, .target = (enum target)rng_below(&r, TARGET_DATA)};

		add_apps_on_a_database(&yaml, &r);
		if (rng_percent(&r, 50))
			analysed_after(&f, sb_text(&yaml), starts[rng_below(&r, COUNT_OF(starts))]);
		else
			analysed_healthy(&f, sb_text(&yaml));
		b.levels = every_level(f.model);
		struct cut_finder *finder = cut_finder_new(f.analysis, b.target, &b.levels, b.max);

		for (b.shard = 1; b.shard < 5; b.shard++)
			compare_shard(&b, finder, seed + i);
		cut_finder_free(finder);
		analysed_end(&f);
	}
}

#define PRIMARY_AND_STANDBY \
	"services: {db: {system: primary-standby, failover: auto, fencing: quorum, replicas: [n0, n1]}}\n"

/* The standby takes over, and writes are lost, once its side of the partition is the larger one. */
static void networks_without_replicas__count_if_they_decide_the_larger_side(void **state)
{
	(void)state;
	assert_cuts("faultline: 1\nlevels: [rack, node]\n"
	            "topology: {r0: [n0], r1: [n1, x(1..3)], r2: [y(1..6)]}\n"
	            "shared: {own: {effect: apart, members: [r1]},\n"
	            "  other: {effect: apart, members: [r2]}}\n" PRIMARY_AND_STANDBY,
	            TARGET_DATA, "shared", 2, true, "other own\n");
}

/* `start` is NULL for the healthy state. */
static void begin_after(struct analysed *f, const char *yaml, const char *start)
{
	if (start)
		analysed_after(f, yaml, start);
	else
		analysed_healthy(f, yaml);
}

/* Compares the cut sets that have only shared domains, for each shard and target. */
static void compare_shared_sets(const struct analysed *f)
{
	struct brute b = {.f = f, .levels = levels_named(f->model, "shared"), .max = MAX_BRUTE};

	for (b.target = 0; b.target < TARGETS; b.target++) {
		struct cut_finder *finder = cut_finder_new(f->analysis, b.target, &b.levels, b.max);

		for (b.shard = 0; b.shard < f->model->nshards; b.shard++)
			compare_shard(&b, finder, 0);
		cut_finder_free(finder);
	}
}

/*
 * `own` isolates the rack r1, and `other` a zone without replicas. The sizes are such that the rack
 * becomes the smaller side, an equal one, or the larger one. `app` notices which side goes on.
 */
static void compare_while_sides_tip(const char *db, const char *start)
{
	for (unsigned spares = 5; spares <= 9; spares++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml,
		        "faultline: 1\nlevels: [az, rack, node]\ntopology:\n"
		        "  a: {r1: [x1, x2, w, f(1..%u)], r2: [x3]}\n"
		        "  b: {r3: [y(1..4)]}\n  c: {r4: [z(1..5)]}\n"
		        "shared:\n  own: {effect: apart, members: [r1]}\n"
		        "  other: {effect: apart, members: [c]}\n  feed: {members: [y2]}\n"
		        "services:\n  db: {%s}\n"
		        "  app: {system: stateless, replicas: [y1], needs: {db: pass}}\n",
		        spares, db);
		begin_after(&f, sb_text(&yaml), start);
		compare_shared_sets(&f);
		analysed_end(&f);
	}
}

static void quorums_that_two_sides_can_have__depend_on_other_networks(void **state)
{
	static const char *const services[] = {
		"leader: none, write: 1, read: 1, replicas: [y1, x1]",
		"leader: none, write: 1, read: 1, replicas: [x1, y1]",
		"leader: none, write: majority in any az, replicas: [y1, x1]",
		"leader: none, write: majority in local az, replicas: [y1, x1]",
		"leader: none, write: '$(voters > 2 ? majority : 1)', read: 1, replicas: [y1, x1]",
		"leader: none, write: majority, fallback: {after: 5s, write: 1, read: 1}, "
		"replicas: [y1, x1]",
		"leader: none, write: majority, failover: auto, "
		"replicas: [y2, {at: y1, role: standby}, {at: x1, role: standby}]",
		"leader: none, write: majority, ack: 2, stretched_over: az, "
		"replicas: [y(1..4), x(1..3), {at: w, role: arbiter}]",
		"system: redis-sentinel, replicas: [y1, x1]",
		"system: redis-sentinel, replicas: [x1, y1]",
	};

	(void)state;
	ARRAY_EACH(service, services, COUNT_OF(services))
		compare_while_sides_tip(*service, NULL);
}

static void a_partition_at_the_start__depends_on_other_networks(void **state)
{
	static const char *const starts[] = {"kill own", "isolate r1", "kill other", "cut r1 b"};

	(void)state;
	ARRAY_EACH(start, starts, COUNT_OF(starts)) {
		compare_while_sides_tip("system: redis-sentinel, replicas: [y1, x1]", *start);
		compare_while_sides_tip("system: etcd, replicas: [y1, x1, x3]", *start);
	}
}

/* Returns the work for the cut sets of a service in three of many racks, each with a switch. */
static uint64_t work_beside_racks(const char *service, const char *start, uint32_t racks)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	struct analysed f;
	struct cut_sets cuts;

	sb_add(&yaml, "faultline: 1\nlevels: [rack, node]\ntopology:\n");
	for (uint32_t i = 0; i < racks; i++)
		sb_addf(&yaml, "  r%u: [n%u]\n", i, i);
	sb_add(&yaml, "shared:\n");
	for (uint32_t i = 0; i < racks; i++)
		sb_addf(&yaml, "  s%u: {effect: apart, members: [r%u]}\n", i, i);
	sb_addf(&yaml, "  spares: {members: [r(3..%u)]}\n", racks - 1);
	sb_addf(&yaml, "services:\n  s: {%s, replicas: [n0, n1, n2]}\n", service);
	sb_add(&yaml, "  registry: {system: stateless, replicas: [n0]}\n");
	begin_after(&f, sb_text(&yaml), start);
	const struct level_set levels = every_level(f.model);
	struct cut_finder *finder = cut_finder_new(f.analysis, TARGET_WRITES, &levels, 3);
	const uint64_t before = replicas_visited();

	cut_finder_shard(finder, 0, &cuts);
	assert_int_equal(cuts.complete, 3);
	const uint64_t work = replicas_visited() - before;

	cut_finder_free(finder);
	analysed_end(&f);
	return work;
}

static void switches_of_other_racks__are_not_tried(void **state)
{
	static const struct {
		const char *service, *start;
	} cases[] = {
		{"system: etcd"},
		{"system: mysql-semisync"},
		{"system: stateless"},
		{"system: etcd, needs: {registry: start}"},
		{"system: etcd, needs: {registry: down}", "drain n2"},
		{"system: etcd", "kill n2"},
		{"system: mysql-semisync", "kill spares"},
		{"system: mysql-semisync", "drain n2"},
	};

	(void)state;
	ARRAY_EACH(c, cases, COUNT_OF(cases))
		assert_between(work_beside_racks(c->service, c->start, 60), 1,
		               2 * work_beside_racks(c->service, c->start, 20));
}

/* ---- properties ---- */

/* Returns whether further failures can make a shard available again, or recover data. */
static bool may_recover(const struct model *m, const struct service *sv)
{
	for (uint32_t i = 0; i < m->nshared; i++)
		if (m->shared[i].apart)
			return true;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (shard_roles(m, shard)[i] == ROLE_STANDBY)
				return true;
	return sv->sem.has_fallback || sv->sem.fencing == FENCING_NONE; /* it can have a split brain */
}

/*
 * Returns the size of the smallest cut set of one level in any shard, or 0 if a shard is already
 * broken.
 */
static uint32_t smallest_cut(const struct analysed *f, const struct service *sv, enum target target, unsigned level)
{
	struct level_set levels = {{false}};
	struct cut_finder *finder;
	uint32_t smallest = UINT32_MAX;

	levels.has[level] = true;
	finder = cut_finder_new(f->analysis, target, &levels, PLAN_REPLICAS);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct cut_sets cuts;

		cut_finder_shard(finder, shard, &cuts);
		assert_int_equal(cuts.complete, PLAN_REPLICAS);
		if (cuts.broken_at_start)
			smallest = 0;
		else if (cuts.nsets && cuts.sets[0].size < smallest)
			smallest = cuts.sets[0].size;
	}
	cut_finder_free(finder);
	return smallest;
}

static void assert_tolerance_is_one_less(const struct analysed *f, uint32_t service, uint64_t seed)
{
	struct tolerance t;

	analysis_tolerance(f->analysis, service, &t);
	for (enum target target = 0; target < TARGETS; target++)
		for (unsigned level = 1; level <= f->model->nlevels; level++) {
			uint32_t smallest = smallest_cut(f, &f->model->services[service], target, level);
			int32_t expected = smallest == UINT32_MAX ? TOLERANCE_UNBREAKABLE : (int32_t)smallest - 1;

			if (t.at[target][level] == expected ||
			    /* larger than the search limit */
			    (expected == TOLERANCE_UNBREAKABLE && t.at[target][level] >= PLAN_REPLICAS))
				continue;
			fprintf(stderr, "service %u, %s, level %u: tolerance %d, smallest cut %u\n", service,
			        target_names[target], level, t.at[target][level], smallest);
			analysed_fail(f, seed, "the tolerance is not one less than the smallest cut");
		}
}

/* A shard that waits for a dependency doesn't resume, and so doesn't discard writes by resuming. */
static bool waits_instead_of_losing(const struct brute *b, const place_id *set, uint32_t size)
{
	struct state *fewer = analysed_after_failures(b->f, set, size - 1);
	struct state *more = analysed_after_failures(b->f, set, size);
	const struct outcome *resumed = state_outcome(fewer, b->shard);
	const struct outcome *waiting = state_outcome(more, b->shard);
	const bool waits = resumed->writes != AVAILABLE_NO && waiting->writes == AVAILABLE_NO &&
	                   waiting->held;

	state_free(fewer);
	state_free(more);
	return waits;
}

/* Expects that each cut set still breaks the shard with any additional domain. */
static void assert_supersets_break(const struct analysed *f, uint32_t shard, uint64_t seed)
{
	struct brute b = {.f = f, .levels = every_level(f->model), .shard = shard, .target = TARGET_DATA};
	struct cut_finder *finder = cut_finder_new(f->analysis, b.target, &b.levels, 2);
	struct cut_sets cuts;

	cut_finder_shard(finder, shard, &cuts);
	for (size_t i = 0; i < cuts.nsets; i++)
		for (place_id p = 1; p < f->model->ndomains + f->model->nshared; p++) {
			place_id set[3];

			memcpy(set, cuts.sets[i].domains, cuts.sets[i].size * sizeof(*set));
			set[cuts.sets[i].size] = p;
			if (!breaks(&b, set, cuts.sets[i].size + 1u) &&
			    !waits_instead_of_losing(&b, set, cuts.sets[i].size + 1u))
				analysed_fail(f, seed, "a superset of a cut set holds");
		}
	cut_finder_free(finder);
}

static void follow_cut_sets(uint64_t seed, bool after)
{
	seed = first_seed(seed);
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, models = random_cases(500); i < models; i++) {
		struct rng r = rng_seeded(seed + i);
		struct analysed f;

		analysed_random(&f, &r, after);
		for (uint32_t s = 0; s < f.model->nservices; s++)
			assert_tolerance_is_one_less(&f, s, seed + i);
		for (uint32_t shard = 0; shard < f.model->nshards; shard++)
			if (!may_recover(f.model, &f.model->services[model_service_of(f.model, shard)]))
				assert_supersets_break(&f, shard, seed + i);
		analysed_end(&f);
	}
}

static void tolerances_and_supersets__follow_from_the_cut_sets(void **state)
{
	(void)state;
	follow_cut_sets(52000, false);
}

static void damaged_models__have_tolerances_that_follow_from_the_cut_sets(void **state)
{
	(void)state;
	follow_cut_sets(97000, true);
}

/* The tolerance is searched for one level at a time, where more failures are alike. */
static void local_dependencies__have_the_tolerance_of_all_sets(void **state)
{
	enum { NODE = 2, NODES = 9, SERVICE = 2 };
	const uint64_t seed = first_seed(62000);

	(void)state;
	for (uint32_t i = 0, models = random_cases(100); i < models; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed + i);
		struct analysed f;
		const struct brute b = {
			.f = &f, .shard = SERVICE, .target = (enum target)rng_below(&r, TARGETS)};
		int32_t expected = TOLERANCE_UNBREAKABLE;
		struct tolerance t;

		add_local_services(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		for (uint32_t bits = 0; bits < 1u << NODES; bits++) {
			place_id set[NODES];
			int32_t n = 0;

			for (uint32_t node = 0; node < NODES; node++)
				if (bits >> node & 1)
					set[n++] = 2 + node + node / 3; /* after the root and the racks so far */
			if (n <= expected && breaks(&b, set, (uint32_t)n))
				expected = n - 1;
		}
		analysis_tolerance(f.analysis, SERVICE, &t);
		if (t.undecided || t.at[b.target][NODE] != expected)
			analysed_fail(&f, seed + i, "the tolerance is not that of brute force");
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(six_copies_in_three_zones__have_the_known_cut_sets),
		cmocka_unit_test(where_time_is_up__no_more_shards_are_answered),
		cmocka_unit_test(single_points_of_failure__are_sets_of_one),
		cmocka_unit_test(domains_inside_one_another__are_in_no_set_together),
		cmocka_unit_test(shards_broken_already__have_none),
		cmocka_unit_test(needed_services__give_their_cut_sets_too),
		cmocka_unit_test(shards_of_one_class__have_their_own_domains),
		LOW_LIMITS_TEST(what_takes_too_long__is_cut_off_by_size),
		cmocka_unit_test(random_models__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(damaged_models__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(local_dependencies__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(local_dependencies__have_the_tolerance_of_all_sets),
		cmocka_unit_test(machines_that_are_alike__are_simulated_once),
		cmocka_unit_test(racks_with_switches__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(an_app_on_all_of_many_shards__has_the_cut_sets_of_brute_force),
		cmocka_unit_test(apps_on_a_database__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(many_shards_behind_switches__have_the_cut_sets_of_brute_force),
		cmocka_unit_test(networks_without_replicas__count_if_they_decide_the_larger_side),
		cmocka_unit_test(quorums_that_two_sides_can_have__depend_on_other_networks),
		cmocka_unit_test(a_partition_at_the_start__depends_on_other_networks),
		cmocka_unit_test(switches_of_other_racks__are_not_tried),
		cmocka_unit_test(tolerances_and_supersets__follow_from_the_cut_sets),
		cmocka_unit_test(damaged_models__have_tolerances_that_follow_from_the_cut_sets),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
