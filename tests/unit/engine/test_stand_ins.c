/* Tests that stand-ins in large shards give the results of the real replicas, with less work. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/whatif/lookahead.h"
#include "base/work_meter.h"
#include "engine/stand_ins.h"
#include "engine/state/state_p.h"
#include "lib/analysed.h"
#include "lib/between.h"

#define MACHINES 180u /* enough for steps that only look up the replicas of a rack */
#define RACK_SIZE 3u

static const char *const kinds[] = {
	"stateless", "load-balancer", "etcd", "zookeeper", "galera", "mongodb", "kafka", "cassandra",
	"postgres-patroni", "postgres-patroni-quorum", "mysql-group-replication", "rabbitmq-mirrored",
	"rabbitmq-quorum", "redis-sentinels", "glusterfs", "vault", "pacemaker", "keepalived", "consul",
	"clickhouse-replicated", "multi-master", "primary-backup", "prometheus", "nats-jetstream",
	"kafka, replication_factor: 3", "cockroachdb, replication_factor: 3",
	"cassandra, replication_factor: 3", "hdfs, replication_factor: 3",
	"elasticsearch, replication_factor: 2", "hdfs, replication_factor: 4",
	"cassandra, replication_factor: 3, spread: {rack: 1}",
	"raft, write: majority in most az", "raft, write: 2 in 2 rack",
	"raft, write: any in each rack", "raft, write: 1 in 30 node",
	"multi-master, write: majority in local az, read: any in local rack",
};

/* ---- models ---- */

static void add_replicas(struct strbuf *sb, struct rng *r, bool has_roles)
{
	static const char *const roles[] = {"standby", "learner", "witness", "arbiter"};
	const char *role = roles[rng_below(r, COUNT_OF(roles))];
	const uint32_t first = rng_below(r, MACHINES);
	const uint32_t unused = rng_percent(r, 40) ? 0 : rng_below(r, MACHINES - PACKED_REPLICAS);
	const uint32_t n = MACHINES - unused;

	for (uint32_t i = 0; i < n; i++) {
		const uint32_t machine = (first + 7 * i) % MACHINES;

		if (has_roles && i && rng_percent(r, 15))
			sb_addf(sb, "{at: n%u, role: %s}, ", machine, role);
		else
			sb_addf(sb, "n%u, ", machine);
	}
}

static void add_random_model(struct strbuf *sb, struct rng *r)
{
	sb_add(sb, "faultline: 1\nlevels: [az, rack, node]\ntopology:\n");
	for (uint32_t i = 0; i < MACHINES; i += RACK_SIZE) {
		if (i % (MACHINES / 3) == 0)
			sb_addf(sb, "  az%u:\n", i);
		sb_addf(sb, "    r%u: ['n(%u..%u)']\n", i, i, i + RACK_SIZE - 1);
	}
	sb_add(sb, "services:\n");
	for (uint32_t v = 0; v < 3; v++) {
		const char *kind = kinds[rng_below(r, COUNT_OF(kinds))];

		sb_addf(sb, "  s%u: {system: %s, replicas: [", v, kind);
		add_replicas(sb, r, !strchr(kind, ',') && rng_percent(r, 30));
		sb_add(sb, "], needs: {");
		if (v && rng_percent(r, 50))
			sb_addf(sb, rng_percent(r, 70) ? "s%u: down" : "s%u: {in: rack}", v - 1);
		sb_add(sb, "}}\n");
	}
}

static place_id random_domain(const struct model *m, struct rng *r)
{
	return 1 + rng_below(r, m->ndomains - 1);
}

/* Returns a state after up to three steps, which often leave a quorum with little to spare. */
static struct state *random_state(const struct analysed *f, struct rng *r)
{
	static const enum verb verbs[] = {VERB_KILL, VERB_KILL, VERB_DRAIN, VERB_HEAL};
	struct state *s = state_new(f->engine);

	for (uint32_t steps = rng_below(r, 4); steps > 0; steps--) {
		place_id places[10];
		const uint32_t n = 1 + rng_below(r, COUNT_OF(places));

		for (uint32_t i = 0; i < n; i++)
			places[i] = random_domain(f->model, r);
		state_step_on(s, verbs[rng_below(r, COUNT_OF(verbs))], places, n);
	}
	return s;
}

/* ---- comparisons ---- */

static bool are_same(const struct model *m, uint32_t shard, struct outcome a, struct outcome b)
{
	if (!shard_semantics(m, shard)->has_leader)
		a.leader = b.leader;
	return same_outcomes(&a, &b) && a.spare == b.spare &&
	       a.loss.final_verdict == b.loss.final_verdict && a.unserved_writes == b.unserved_writes &&
	       a.unserved_reads == b.unserved_reads && a.loss.is_for_good == b.loss.is_for_good &&
	       a.incomplete == b.incomplete;
}

static bool have_same_outcomes(const struct model *m, const struct state *a, const struct state *b)
{
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (!are_same(m, shard, *state_outcome(a, shard), *state_outcome(b, shard)))
			return false;
	return true;
}

static void compare_steps(const struct analysed *f, const struct state *start, struct rng *r,
                          uint64_t seed)
{
	const place_id place = random_domain(f->model, r);
	const enum verb verb = rng_percent(r, 50) ? VERB_KILL : VERB_DRAIN;
	struct state *real = state_clone(start), *trial = state_clone(start);

	state_use_stand_ins(trial, true);
	state_step_on(real, verb, &place, 1);
	state_step_on(trial, verb, &place, 1);
	if (!have_same_outcomes(f->model, real, trial))
		analysed_fail(f, seed, "a step with stand-ins has another outcome");
	if (!state_gone(start, place) && verb == VERB_DRAIN) {
		state_bring_back(real, &place, 1);
		state_bring_back(trial, &place, 1);
		if (!have_same_outcomes(f->model, real, trial))
			analysed_fail(f, seed, "the return of stand-ins has another outcome");
		state_step(real, &(struct step){NULL, 0}, NULL);
		state_step(trial, &(struct step){NULL, 0}, NULL);
		if (state_is_like(trial, start) && !state_is_like(real, start))
			analysed_fail(f, seed, "only the real replicas leave a trace");
	}
	state_free(real);
	state_free(trial);
}

/* Failures of few replicas are often equivalent to earlier ones. */
static uint32_t random_percent(struct rng *r)
{
	return rng_percent(r, 50) ? 1 : rng_below(r, 70);
}

static void compare_failures(const struct analysed *f, const struct state *start, struct rng *r,
                             uint64_t seed)
{
	const uint32_t shard = rng_below(r, f->model->nshards), percent = random_percent(r);
	const transition_id before = state_transition(start, shard);
	uint8_t failures[MACHINES] = {0};

	for (uint32_t i = 0; i < shard_size(f->model, shard); i++)
		failures[i] = rng_percent(r, percent) ? GONE_DOWN | GONE_LOST : 0;
	struct outcome quick = outcome_after(f->engine, before, failures, LIMITS_AS_BEFORE);
	const struct outcome real =
		*evaluate_outcome(f->engine, evaluate_step(f->engine, before, failures));
	quick.status = real.status; /* outcome_after() leaves these out */
	quick.spare = real.spare;
	if (!are_same(f->model, shard, quick, real))
		analysed_fail(f, seed, "the failure of stand-ins has another outcome");
}

/* Analyses look up the replicas in the failed places. */
static void compare_trials(const struct analysed *f, struct analysis *a, struct rng *r,
                           uint64_t seed)
{
	struct failure_trial t = {.a = a};
	struct state *real = state_clone(analysis_start(a));

	for (uint32_t n = 1 + rng_below(r, 3); n > 0; n--)
		vec_push(&t.failed, random_domain(f->model, r));
	state_step_on(real, VERB_KILL, t.failed.at, (uint32_t)t.failed.len);
	/* the first service needs no other */
	const struct outcome quick = trial_outcome(&t, 0, trial_dependency_limits(&t, 0));
	if (broken_targets(state_outcome(real, 0)) != broken_targets(&quick))
		analysed_fail(f, seed, "a trial breaks other targets than the real failure");
	state_free(real);
	failure_trial_release(&t);
}

/* Forecasts don't take the step if no service needs another. */
static void check_forecasts(const struct analysed *f, const struct state *start, struct rng *r,
                              uint64_t seed)
{
	const place_id place = random_domain(f->model, r);
	struct assumed_mark failure = assume_mark(start, place, MARK_KILLED);
	struct state *killed = state_after_failure(start, place);

	for (uint32_t shard = 0; shard < f->model->nshards && !f->engine->needs.any; shard++) {
		const transition_id quick = transition_of_assumed_mark(start, shard, &failure);
		const transition_id real = state_transition(killed, shard);

		if (!are_same(f->model, shard, *evaluate_outcome(f->engine, quick),
		              *evaluate_outcome(f->engine, real)))
			analysed_fail(f, seed, "the forecast with stand-ins has another outcome");
	}
	state_free(killed);
	assumed_mark_release(&failure);
}

static void stand_ins__have_the_outcomes_of_the_real_replicas(void **unused)
{
	(void)unused;
	for (uint64_t seed = 1; seed <= random_cases(300); seed++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct rng r = rng_seeded(seed);
		struct analysed f;

		add_random_model(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		struct state *start = random_state(&f, &r);
		struct analysis *a = analysis_after(start);

		for (int i = 0; i < 20; i++) {
			compare_steps(&f, start, &r, seed);
			compare_failures(&f, start, &r, seed);
			compare_trials(&f, a, &r, seed);
			check_forecasts(&f, start, &r, seed);
		}
		analysis_free(a);
		state_free(start);
		analysed_end(&f);
	}
}

/* ---- a fleet: services on all machines ---- */

static void begin_fleet(struct analysed *f, uint32_t machines, const char *system)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml, "faultline: 1\nlevels: [node]\ntopology: ['n(1..%u)']\nservices:\n"
	               "  base: {system: %s, replicas: ['n(1..%u)']}\n"
	               "  web: {system: stateless, replicas: ['n(1..%u)'], needs: [base]}\n",
	        machines, system, machines, machines);
	analysed_healthy(f, sb_text(&yaml));
}

static size_t count_transitions_of_forecasts(uint32_t machines)
{
	struct analysed f;

	begin_fleet(&f, machines, "stateless");
	struct state *s = state_new(f.engine);
	for (domain_id d = 1; d < f.model->ndomains; d++) {
		const struct forecast_total total = forecast_total_if_marked(s, d, MARK_KILLED);

		assert_int_equal(total.working_there, 2);
		assert_int_equal(total.count[IMPACT_STOP], 0);
	}
	const size_t n = engine_transition_count(f.engine);
	state_free(s);
	analysed_end(&f);
	return n;
}

static void forecasts__take_as_many_evaluations_for_more_machines(void **unused)
{
	(void)unused;
	assert_int_equal(count_transitions_of_forecasts(40), count_transitions_of_forecasts(400));
}

static void tolerance__of_a_large_quorum_takes_few_evaluations(void **unused)
{
	(void)unused;
	for (uint32_t machines = 31; machines < 1000; machines = machines * 3 / 2) {
		struct analysed f;
		struct tolerance t;

		begin_fleet(&f, machines, "etcd");
		const uint64_t before = replicas_visited();
		analysis_tolerance(f.analysis, 0, &t);
		assert_int_equal(t.at[TARGET_WRITES][1], (machines - 1) / 2);
		assert_between((replicas_visited() - before) / machines, 1, 100);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(stand_ins__have_the_outcomes_of_the_real_replicas),
		cmocka_unit_test(forecasts__take_as_many_evaluations_for_more_machines),
		cmocka_unit_test(tolerance__of_a_large_quorum_takes_few_evaluations),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
