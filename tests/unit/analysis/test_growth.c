/*
 * Tests that work grows with the input, and that it ends soon after Ctrl-C. Work is counted in
 * evaluated replicas, so no clock is needed. Shortcuts for large input are compared with the long way.
 */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "advice/moves/suggest.h"
#include "analysis/analysis_p.h"
#include "analysis/batches/batches.h"
#include "analysis/can/maintenance.h"
#include "analysis/load/load_p.h"
#include "analysis/odds/odds.h"
#include "analysis/survive/needs.h"
#include "analysis/worst/worst.h"
#include "base/work_meter.h"
#include "lib/analysed.h"
#include "lib/between.h"
#include "lib/randoms.h"

enum { AZ = 1, RACK, NODE };

/* ---- models ---- */

/* Node i is in zone i % 3, in racks of `rack_size`. */
static void add_topology(struct strbuf *sb, uint32_t nodes, uint32_t rack_size)
{
	sb_add(sb, "faultline: 1\nlevels: [az, rack, node]\n"
	           "domains: {az: {down: 0.0002}, node: {down: 0.0002}}\ntopology:\n");
	for (uint32_t zone = 0; zone < 3; zone++) {
		sb_addf(sb, "  az%u:", zone);
		for (uint32_t node = zone, i = 0; node < nodes; node += 3, i++) {
			if (i % rack_size == 0)
				sb_addf(sb, "\n    r%u:\n", node);
			sb_addf(sb, "      - n%u\n", node);
		}
	}
	sb_add(sb, "services:\n");
}

/* A fifth of the services are databases. The others need two of the layer below. */
static void begin_services(struct analysed *f, uint32_t n)
{
	static const char *const databases[] = {"etcd", "postgres-patroni", "galera"};
	CLEANUP(sb_release) struct strbuf yaml = {0};
	const uint32_t layer = n / 5, zone_size = n / 6;
	struct rng r = rng_seeded(1);

	add_topology(&yaml, 3 * zone_size, 10);
	for (uint32_t i = 0; i < n; i++) {
		sb_addf(&yaml, "  s%u: {system: %s, survive: [az], replicas: [", i,
		        i < layer ? databases[i % 3] : "load-balancer");
		for (uint32_t zone = 0; zone < 3; zone++)
			sb_addf(&yaml, "%sn%u", zone ? ", " : "", 3 * rng_below(&r, zone_size) + zone);
		for (uint32_t k = 0; k < 2 && i >= layer; k++)
			sb_addf(&yaml, "%ss%u", k ? ", " : "], needs: [",
			        (i / layer - 1) * layer + k * (layer / 2) + rng_below(&r, layer / 2));
		sb_add(&yaml, "]}\n");
	}
	analysed_healthy(f, sb_text(&yaml));
}

static const char *const cluster_systems[] = {"cockroachdb", "kafka", "cassandra", "elasticsearch",
                                              "hdfs"};

/* Each service has three copies on all machines. */
static void begin_clusters(struct analysed *f, uint32_t nodes)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	add_topology(&yaml, nodes, 10);
	for (size_t i = 0; i < COUNT_OF(cluster_systems); i++)
		sb_addf(&yaml, "  s%zu: {system: %s, survive: [az], replication_factor: 3, "
		               "replicas: ['n(0..%u)']}\n", i, cluster_systems[i], nodes - 1);
	analysed_healthy(f, sb_text(&yaml));
}

/* ---- tasks ---- */

static void find_tolerances(struct analysis *a)
{
	for (uint32_t service = 0; service < a->model->nservices; service++) {
		struct tolerance t;

		analysis_tolerance(a, service, &t);
		assert_true(!t.undecided || work_ended(a->work_limit));
	}
}

static void find_longest_times(struct analysis *a)
{
	for (uint32_t service = 0; service < a->model->nservices; service++) {
		CLEANUP(arena_release) struct arena arena = {0};
		struct longest_time rpo, rto;
		struct level_requirement any;

		analysis_longest_times(a, service, survive_any(&any, 1, AZ), &arena, &rpo, &rto);
	}
}

static void find_suggestions(struct analysis *a)
{
	struct suggestions s;

	analysis_suggest(a, &(struct suggest_question){.service = NO_SERVICE}, &s);
	suggestions_release(&s);
}

static void find_odds(struct analysis *a)
{
	struct odds *o = odds_new(a, 1);
	struct fleet_odds fleet;

	odds_fleet(o, TARGET_WRITES, NULL, NULL, &fleet);
	fleet_odds_release(&fleet);
	odds_free(o);
}

static void find_worst_pairs(struct analysis *a)
{
	struct worst w;

	analysis_worst(a, NODE, 2, 3, &w);
	worst_release(&w);
}

static const struct batches_question node_batches = {
	.level = NODE, .protects = {TARGETS, .service = NO_SERVICE}, .pause = DURATION_NONE};

/* Even after Ctrl-C, the result says something about each machine. */
static void find_batches(struct analysis *a)
{
	CLEANUP(batches_release) struct batches b;

	analysis_batches(a, &node_batches, &b);
	uint32_t places = b.nundrainable + b.nuntried;
	ARRAY_EACH(batch, b.batches, b.nbatches)
		places += batch->n;
	assert_int_equal(places, b.domains);
}

/* ---- growth ---- */

typedef void task_fn(struct analysis *a);

static uint64_t work_for_services(task_fn *task, uint32_t n)
{
	struct analysed f;

	begin_services(&f, n);
	const uint64_t before = replicas_visited();
	task(f.analysis);
	const uint64_t work = replicas_visited() - before;
	analysed_end(&f);
	return work;
}

static void ten_times_the_services__are_about_ten_times_the_work(void **state)
{
	task_fn *const tasks[] = {find_tolerances, find_longest_times, find_suggestions};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(tasks); i++) {
		const uint64_t usual = work_for_services(tasks[i], 120);

		assert_between(work_for_services(tasks[i], 1200), usual, 15 * usual);
	}
}

static void begin_fleet(struct analysed *f, uint32_t nodes)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	add_topology(&yaml, nodes, 10);
	for (uint32_t i = 0; i < 3; i++) {
		sb_addf(&yaml, "  s%u: {system: stateless, replicas: ['n(0..%u)']", i, nodes - 1);
		sb_addf(&yaml, i ? ", needs: [s%u]}\n" : "}\n", i - 1);
	}
	analysed_healthy(f, sb_text(&yaml));
}

static void ask_for_a_drain(struct analysis *a)
{
	struct action drain = action_on(VERB_DRAIN, a->model->ndomains - 1, NO_PLACE);
	struct state *s = state_at_start(a);
	const struct maintenance_question q = {
		.start = s, .step = &(struct step){&drain, 1}, .pause = DURATION_NONE};
	struct maintenance_result answer;

	maintenance_check(&q, &answer);
	maintenance_release(&answer);
	state_free(s);
}

static void find_worst_machines(struct analysis *a)
{
	struct write_outages outages = {0};
	struct worst w;

	analysis_worst(a, NODE, 1, 3, &w);
	worst_add_write_outages(a, NODE, &outages);
	worst_release(&w);
	free_all(outages.of, outages.waiting);
}

/* Adds a fingerprint of the machines that get leaders, which doesn't depend on their order. */
static void add_new_leaders(void *context, const struct failure_load *f)
{
	uint64_t *sum = context;

	ARRAY_EACH(d, f->touched, f->ntouched) {
		const struct machine_load *load = &f->machines[*d];

		if (load->leads > load->leads_before)
			*sum += hash_mix(hash_pair(f->failed, *d) + (uint64_t)llrint(load->leads * 1e6));
	}
}

static uint64_t new_leaders_after_failures(struct engine *e, bool takes_each_step)
{
	const struct level_set levels = {.has = {[AZ] = true, [RACK] = true, [NODE] = true}};
	struct loads *l = loads_new(e);
	uint64_t sum = 0;

	try_failures(l, NULL, &levels, NULL, add_new_leaders, &sum, takes_each_step);
	loads_free(l);
	return sum;
}

static void find_new_leaders(struct analysis *a)
{
	new_leaders_after_failures(a->engine, false);
}

typedef void model_fn(struct analysed *f, uint32_t nodes);

static uint64_t work_for_machines(model_fn *begin, task_fn *task, uint32_t nodes)
{
	struct analysed f;

	begin(&f, nodes);
	const uint64_t before = replicas_visited();
	task(f.analysis);
	const uint64_t work = replicas_visited() - before;
	analysed_end(&f);
	return work;
}

static void ten_times_the_machines__are_about_ten_times_the_work(void **state)
{
	model_fn *const models[] = {begin_fleet, begin_clusters};
	task_fn *const tasks[] = {ask_for_a_drain, find_worst_machines, find_new_leaders, find_batches,
	                          find_tolerances};
	size_t npairs = 0;

	(void)state;
	ARRAY_EACH(model, models, COUNT_OF(models))
		ARRAY_EACH(task, tasks, COUNT_OF(tasks)) {
			if (!is_sampled(npairs++))
				continue;
			const uint64_t usual = work_for_machines(*model, *task, 600);

			assert_between(work_for_machines(*model, *task, 6000), usual, 15 * usual);
		}
}

/* ---- Ctrl-C ---- */

/* Evaluated replicas, which take less than a tenth of a second. */
#define MAX_BETWEEN_CHECKS ((uint64_t)1 << 20)
#define MAX_TO_VERIFY_BATCHES ((uint64_t)3 << 20)

static struct {
	uint64_t interrupt_at; /* value of replicas_visited() */
	uint64_t last_check, longest_gap;
} user;

static bool is_interrupted(void)
{
	const uint64_t gap = replicas_visited() - user.last_check;

	user.longest_gap = gap > user.longest_gap ? gap : user.longest_gap;
	user.last_check = replicas_visited();
	return replicas_visited() >= user.interrupt_at;
}

static void assert_stops(struct analysed *f, task_fn *task, uint64_t after)
{
	struct work_limit limit = {.interrupted = is_interrupted};

	user.last_check = replicas_visited();
	user.interrupt_at = replicas_visited() + after;
	user.longest_gap = 0;
	analysis_set_work_limit(f->analysis, &limit);
	task(f->analysis);
	analysis_set_work_limit(f->analysis, NULL);
	assert_true(limit.ended == WORK_INTERRUPTED || after); /* else it may be complete before */
	assert_between(user.longest_gap, 0, MAX_BETWEEN_CHECKS);
	assert_between(replicas_visited() - user.last_check, 0,
	                task == find_batches ? MAX_TO_VERIFY_BATCHES : MAX_BETWEEN_CHECKS);
}

static void large_shards__stop_at_ctrl_c(void **state)
{
	task_fn *const tasks[] = {find_tolerances, find_odds, find_worst_pairs, find_batches};
	struct analysed f;

	(void)state;
	begin_clusters(&f, 600);
	for (size_t i = 0; i < COUNT_OF(tasks); i++) {
		assert_stops(&f, tasks[i], 0);
		assert_stops(&f, tasks[i], 2000000);
	}
	assert_stops(&f, find_batches, 30000000);
	analysed_end(&f);
}

static void many_services__stop_at_ctrl_c(void **state)
{
	task_fn *const tasks[] = {find_odds, find_worst_pairs, find_batches};
	struct analysed f;

	(void)state;
	begin_services(&f, 600);
	for (size_t i = 0; i < COUNT_OF(tasks); i++) {
		assert_stops(&f, tasks[i], 0);
		assert_stops(&f, tasks[i], 200000);
	}
	analysed_end(&f);
}

/* ---- shortcuts ---- */

static void begin_random_cluster(struct analysed *f, struct rng *r)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	const uint32_t nodes = 33 + rng_below(r, 12);

	add_topology(&yaml, nodes, 1 + rng_below(r, 6));
	sb_addf(&yaml, "  large: {system: %s, replication_factor: %u, replicas: ['n(0..%u)']}\n",
	        cluster_systems[rng_below(r, COUNT_OF(cluster_systems))], 3 + 2 * rng_below(r, 2),
	        nodes - 1);
	sb_addf(&yaml, "  small: {system: etcd, replicas: [n%u, n%u, n%u]}\n", rng_below(r, 10),
	        10 + rng_below(r, 10), 20 + rng_below(r, 10));
	sb_addf(&yaml, "  user: {system: kafka, needs: {small: freeze, large: pass}, "
	               "replicas: [n%u, n%u]}\n", rng_below(r, 10), 10 + rng_below(r, 10));
	analysed_healthy(f, sb_text(&yaml));
}

static bool same_batches(const struct batches *a, const struct batches *b)
{
	for (uint32_t i = 0; i < a->nbatches && i < b->nbatches; i++)
		if (a->batches[i].n != b->batches[i].n ||
		    memcmp(a->batches[i].domains, b->batches[i].domains, a->batches[i].n * sizeof(place_id)))
			return false;
	return a->nbatches == b->nbatches;
}

static bool same_worst(const struct worst_target *a, const struct worst_target *b, uint32_t size)
{
	for (size_t i = 0; i < a->nsets && i < b->nsets; i++)
		if (memcmp(a->sets[i].domains, b->sets[i].domains, size * sizeof(place_id)))
			return false;
	return a->nsets == b->nsets;
}

static bool same_write_outages(struct analysis *a, struct analysis *b, uint8_t level)
{
	struct write_outages x = {0}, y = {0};
	bool same = true;

	worst_add_write_outages(a, level, &x);
	worst_add_write_outages(b, level, &y);
	for (uint32_t service = 0; service < a->model->nservices; service++)
		same &= x.of[service].place == y.of[service].place &&
		        x.of[service].delta.pause.length == y.of[service].delta.pause.length;
	free_all(x.of, x.waiting, y.of, y.waiting);
	return same;
}

/* An analysis of a state, even the healthy one, takes no two machines of a cluster for equivalent. */
static void equivalent_machines__have_the_results_of_each_one(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(20);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct batches_question q = node_batches;
		struct batches fast, slow;
		struct worst fast_worst, slow_worst;
		struct analysed f;

		begin_random_cluster(&f, &r);
		q.level = rng_percent(&r, 70) ? NODE : RACK;
		struct state *healthy = state_new(f.engine);
		struct analysis *each = analysis_after(healthy);
		analysis_batches(f.analysis, &q, &fast);
		analysis_batches(each, &q, &slow);
		if (!same_batches(&fast, &slow))
			analysed_fail(&f, seed, "the batches differ");
		analysis_worst(f.analysis, q.level, 2, 1000, &fast_worst);
		analysis_worst(each, q.level, 2, 1000, &slow_worst);
		for (enum target t = 0; t < TARGETS; t++)
			if (!same_worst(&fast_worst.of[t], &slow_worst.of[t], 2))
				analysed_fail(&f, seed, "the worst pairs differ");
		if (!same_write_outages(f.analysis, each, q.level))
			analysed_fail(&f, seed, "the longest pauses differ");
		worst_release(&fast_worst);
		worst_release(&slow_worst);
		batches_release(&fast);
		batches_release(&slow);
		analysis_free(each);
		state_free(healthy);
		analysed_end(&f);
	}
}

/* Each node also has a shared domain of its own, in the order of the topology. */
static void begin_random_fleet(struct analysed *f, struct rng *r)
{
	static const char *const systems[] = {
		"stateless", "etcd", "zookeeper", "galera", "raft, write: majority in each az",
		"kafka, replication_factor: 3", "cassandra, replication_factor: 3",
		"hdfs, replication_factor: 3", "cockroachdb, replication_factor: 5"};
	CLEANUP(sb_release) struct strbuf yaml = {0};
	const uint32_t nodes = 66 + rng_below(r, 20);

	add_topology(&yaml, nodes, 1 + rng_below(r, 10));
	for (uint32_t i = 0; i < 2; i++)
		sb_addf(&yaml, "  s%u: {system: %s, replicas: ['n(%u..%u)']}\n", i,
		        systems[rng_below(r, COUNT_OF(systems))], i, nodes - 1);
	sb_addf(&yaml, "  small: {system: etcd, replicas: [n0, n%u, n%u]}\nshared:\n",
	        1 + rng_below(r, 30), 31 + rng_below(r, 30));
	for (uint32_t zone = 0; zone < 3; zone++)
		for (uint32_t node = zone; node < nodes; node += 3)
			sb_addf(&yaml, "  only-n%u: {members: [n%u]}\n", node, node);
	analysed_healthy(f, sb_text(&yaml));
}

static void replace_shared_by_members(const struct model *m, struct batches *b)
{
	ARRAY_EACH(batch, b->batches, b->nbatches)
		ARRAY_EACH(place, (place_id *)batch->domains, batch->n)
			*place = m->shared[*place - m->ndomains].members[0];
}

static void screened_failures__move_the_same_leaders(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(60);
	uint64_t with_new_leaders = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		begin_random_fleet(&f, &r);
		const uint64_t slow = new_leaders_after_failures(f.engine, true);
		if (new_leaders_after_failures(f.engine, false) != slow)
			analysed_fail(&f, seed, "other machines get leaders");
		with_new_leaders += slow != 0;
		analysed_end(&f);
	}
	assert_true(with_new_leaders > 0 || cases < 10);
}

/* For shared domains, each forecast passes over all replicas of a shard. */
static void running_sums_of_large_shards__give_the_same_batches(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(20);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct batches_question q = node_batches;
		CLEANUP(batches_release) struct batches fast, slow;
		struct analysed f;

		begin_random_fleet(&f, &r);
		q.pause = (duration)600 * 1000 * 1000;
		analysis_batches(f.analysis, &q, &fast);
		q.level = LEVEL_SHARED;
		analysis_batches(f.analysis, &q, &slow);
		replace_shared_by_members(f.model, &slow);
		/* only nodes can be regrouped by a wider level, which is kept if it saves a batch */
		const bool is_regrouped = fast.nbatches < slow.nbatches;

		if ((!is_regrouped && !same_batches(&fast, &slow)) ||
		    fast.nundrainable != slow.nundrainable)
			analysed_fail(&f, seed, "the batches differ");
		analysed_end(&f);
	}
}

static uint32_t kill_random_set(const struct analysed *f, struct state *s, uint8_t level,
                                uint32_t n, struct rng *r)
{
	CLEANUP(vec_release) place_list places = {0};

	while (places.len < n) {
		const domain_id d = 1 + rng_below(r, f->model->ndomains - 1);

		if (f->model->domains[d].level == level && !place_list_has(&places, d))
			vec_push(&places, d);
	}
	state_step_on(s, VERB_KILL, places.at, n);
	const uint8_t broken = broken_targets(state_outcome(s, 0));
	state_undo(s);
	return broken;
}

/* The search skips sets that begin like earlier ones. Any random set is among those that count. */
static void no_random_set__breaks_what_a_large_shard_survives(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(100);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct level_requirement any;
		struct survival found;
		struct analysed f;

		begin_random_fleet(&f, &r);
		const uint8_t level = rng_percent(&r, 50) ? NODE : RACK;
		const uint32_t n = 2 + rng_below(&r, 2);
		struct state *s = state_new(f.engine);
		uint32_t broken = 0;

		analysis_survive(f.analysis, 0, survive_any(&any, n, level), &found);
		for (int i = 0; i < 100; i++)
			broken |= kill_random_set(&f, s, level, n, &r);
		for (enum target t = 0; t < TARGETS; t++)
			if (found.undecided || (found.holds[t] && broken >> t & 1))
				analysed_fail(&f, seed, "the search missed a set");
		state_free(s);
		analysed_end(&f);
	}
}

static bool same_classes(const struct placement_class *a, const struct placement_class *b)
{
	return a->key_size == b->key_size && !memcmp(a->key, b->key, a->key_size) &&
	       !memcmp(a->gone, b->gone, a->n);
}

static void an_analysis_after_a_step__has_the_same_classes(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(200);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		analysed_random(&f, &r, true);
		struct state *s = state_at_start(f.analysis);
		const place_id place = 1 + rng_below(&r, f.model->ndomains - 1);
		state_step_on(s, rng_percent(&r, 50) ? VERB_KILL : VERB_DRAIN, &place, 1);
		struct analysis *whole = analysis_after(s), *quick = analysis_after_step(f.analysis, s);
		for (uint32_t shard = 0; shard < f.model->nshards; shard++)
			if (!same_classes(placement_class_of(whole, shard), placement_class_of(quick, shard)))
				analysed_fail(&f, seed, "a shard has another class");
		assert_null(analysis_check(quick));
		analysis_free(quick);
		analysis_free(whole);
		state_free(s);
		analysed_end(&f);
	}
}

static void an_analysis_in_parts__has_the_same_classes(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(200);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		analysed_random(&f, &r, true);
		struct state *s = f.start ? state_clone(f.start) : state_new(f.engine);
		struct analysis *whole = analysis_after(s), *parts = analysis_begin(s);
		while (!analysis_continue(parts, rng_below(&r, 3)))
			continue;
		for (uint32_t shard = 0; shard < f.model->nshards; shard++)
			if (analysis_class_of(whole, shard) != analysis_class_of(parts, shard))
				analysed_fail(&f, seed, "a shard has another class");
		analysis_free(analysis_begin(s));
		analysis_free(parts);
		analysis_free(whole);
		state_free(s);
		analysed_end(&f);
	}
}

static bool same_counts(const struct cut_sets *a, const struct cut_sets *b)
{
	for (size_t i = 0; i < a->ncounts && i < b->ncounts; i++)
		if (a->counts[i].size != b->counts[i].size || a->counts[i].cuts != b->counts[i].cuts ||
		    memcmp(a->counts[i].levels, b->counts[i].levels, a->counts[i].size))
			return false;
	return a->ncounts == b->ncounts && a->complete == b->complete &&
	       a->broken_at_start == b->broken_at_start;
}

static void counts_of_cut_sets__are_the_same_without_the_sets(void **state)
{
	const uint64_t first = first_seed(1), cases = random_cases(200);

	(void)state;
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		struct level_set levels;
		struct analysed f;

		analysed_random(&f, &r, seed % 2);
		memset(&levels, true, sizeof(levels));
		struct cut_finder *listing = cut_finder_new(f.analysis, TARGET_WRITES, &levels, 2);
		struct cut_finder *counting = cut_finder_new(f.analysis, TARGET_WRITES, &levels, 2);
		for (uint32_t shard = 0; shard < f.model->nshards; shard++) {
			struct cut_sets listed, counted;

			cut_finder_shard(listing, shard, &listed);
			cut_finder_count(counting, shard, &counted);
			if (!same_counts(&listed, &counted))
				analysed_fail(&f, seed, "the counts differ");
		}
		cut_finder_free(listing);
		cut_finder_free(counting);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ten_times_the_services__are_about_ten_times_the_work),
		cmocka_unit_test(ten_times_the_machines__are_about_ten_times_the_work),
		cmocka_unit_test(large_shards__stop_at_ctrl_c),
		cmocka_unit_test(many_services__stop_at_ctrl_c),
		cmocka_unit_test(equivalent_machines__have_the_results_of_each_one),
		cmocka_unit_test(screened_failures__move_the_same_leaders),
		cmocka_unit_test(running_sums_of_large_shards__give_the_same_batches),
		cmocka_unit_test(no_random_set__breaks_what_a_large_shard_survives),
		cmocka_unit_test(an_analysis_after_a_step__has_the_same_classes),
		cmocka_unit_test(an_analysis_in_parts__has_the_same_classes),
		cmocka_unit_test(counts_of_cut_sets__are_the_same_without_the_sets),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
