/* Compares each field of a struct survival with taking every required failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/stranded_clients.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

/* A struct survival of one shard, whose counterexamples only say whether there is one. */
struct tally {
	const struct stack *t;
	uint32_t shard;
	struct outcome start;
	struct survival sum;
};

static void add_target(struct tally *x, enum target g, const struct outcome *o)
{
	const struct survive_requirement *requirement = x->t->requirement;
	const bool misses = misses_of_outcome(x->t->f.model, x->shard, requirement, &x->start, o) &
	                    miss_of_target(g);

	if (g == TARGET_DATA ? !misses : is_ended_by_hand(requirement, o))
		return;
	x->sum.holds[g] &= !misses;
	x->sum.unserved[g] |= misses ? UINT64_MAX : outcome_unserved_clients(g, o);
	x->sum.partial_by[g].found = x->sum.missed & miss_of_clients(g);
}

static void add_outcome(const struct state *s, void *context)
{
	struct tally *x = context;
	const struct outcome *o = state_outcome(s, x->shard);

	x->sum.missed |= misses_of_outcome(x->t->f.model, x->shard, x->t->requirement, &x->start, o);
	for (enum target g = 0; g < TARGETS; g++)
		if (x->t->requirement->targets[g])
			add_target(x, g, o);
	x->sum.rpo = duration_max(x->sum.rpo, o->loss.rpo_if_moved);
	x->sum.rto = duration_max(x->sum.rto, time_until_running(x->t->requirement, o));
	if (o->writes != AVAILABLE_NO)
		x->sum.pause = duration_max(x->sum.pause, o->rto);
	if (outcome_is_back_by_hand(o)) {
		x->sum.ways |= (uint8_t)(1u << o->way);
		x->sum.by_hand = duration_max(x->sum.by_hand, o->rto);
	}
}

static struct outcome outcome_of(const struct tally *x, const struct counterexample *w)
{
	CLEANUP(vec_release) place_list failed = {0};
	CLEANUP(vec_release) VEC(uint32_t) steps = {0};

	stack_expect(x->t, w->found, "a counterexample is missing");
	for (uint8_t step = 0; step < x->t->requirement->nsteps; step++) {
		counterexample_add_places(x->t->a, x->shard, w, step, &failed);
		while (steps.len < failed.len)
			vec_push(&steps, step);
	}
	const struct need_failure by = {
		.failed = failed.at, .failed_in_step = steps.at, .nfailed = (uint32_t)failed.len};
	const struct outcome o = stack_outcome_after(x->t, x->shard, &by);
	const struct outcome *cached = evaluate_outcome(
		x->t->f.engine, counterexample_transition(x->t->a, x->shard, w));

	stack_expect(x->t, cached->writes == o.writes && cached->reads == o.reads,
	             "the transition of a counterexample has another outcome");
	return o;
}

/* Where replicas share a bit, those in equivalent domains can be missing. */
static bool has_same_clients(const struct tally *x, uint64_t found, uint64_t all)
{
	if (shard_size(x->t->f.model, x->shard) > LAST_UNSERVED_BIT)
		return !(found & ~all) && !found == !all;
	return found == all;
}

static void compare_target(const struct tally *x, const struct survival *s, enum target g)
{
	const struct stack *t = x->t;

	stack_expect(t, s->holds[g] == x->sum.holds[g], "%s: holds", target_names[g]);
	stack_expect(t, s->broken_by[g].found != s->holds[g], "%s: broken_by", target_names[g]);
	stack_expect(t, has_same_clients(x, s->unserved[g], x->sum.unserved[g]), "%s: unserved",
	             target_names[g]);
	stack_expect(t, s->partial_by[g].found == x->sum.partial_by[g].found, "%s: partial_by",
	             target_names[g]);
	if (!s->holds[g]) {
		const struct outcome o = outcome_of(x, &s->broken_by[g]);

		stack_expect(t, misses_target(&o, g, 0) || o.split, "%s: broken_by breaks nothing",
		             target_names[g]);
	}
	if (s->partial_by[g].found) {
		const struct outcome o = outcome_of(x, &s->partial_by[g]);

		stack_expect(t, !misses_target(&o, g, 0) && outcome_loses_clients(g, &x->start, &o),
		             "%s: partial_by takes no clients, or all", target_names[g]);
	}
}

static void compare_times(const struct tally *x, const struct survival *s)
{
	const struct stack *t = x->t;

	stack_expect(t, s->rpo == x->sum.rpo && s->rto == x->sum.rto, "rpo or rto");
	stack_expect(t, s->pause == x->sum.pause, "pause");
	stack_expect(t, s->ways == x->sum.ways && s->by_hand == x->sum.by_hand, "ways or by_hand");
	stack_expect(t, !s->rpo || outcome_of(x, &s->rpo_by).loss.rpo_if_moved == s->rpo, "rpo_by");
	if (s->rto) {
		const struct outcome slowest = outcome_of(x, &s->rto_by);

		stack_expect(t, time_until_running(t->requirement, &slowest) == s->rto, "rto_by");
	}
	stack_expect(t, !s->pause || outcome_of(x, &s->pause_by).rto == s->pause, "pause_by");
	stack_expect(t, !s->ways || outcome_of(x, &s->by_hand_after).rto == s->by_hand,
	             "by_hand_after");
}

static void compare_survival(struct stack *t)
{
	if (t->sv->vital_shards || analysis_needs_simulation(t->a, t->service, t->requirement))
		return;
	STACK_SHARDS_EACH(shard, t)
	{
		struct tally x = {t, shard, *state_outcome(t->state, shard), {.holds = {true, true, true}}};
		struct survival s;

		if (stack_requires(t, shard))
			each_failure_try(t->state, t->requirement, add_outcome, &x);
		analysis_survive(t->a, analysis_class_of(t->a, shard), t->requirement, &s);
		stack_expect(t, !s.undecided, "a search of few sets gave up");
		stack_expect(t, s.missed == x.sum.missed, "it misses %u, not %u", x.sum.missed, s.missed);
		for (enum target g = 0; g < TARGETS; g++)
			compare_target(&x, &s, g);
		compare_times(&x, &s);
	}
}

static void each_field_of_a_survival__is_what_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(15000, STACK_DAMAGE, compare_survival);
}

static void each_field_for_a_large_shard__is_what_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(2000, STACK_LARGE, compare_survival);
}

/* ---- local quorums ---- */

#define HEAD \
	"faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3]}\n" \
	"shared: {f: {members: [a1, a2]}}\n"
#define LOCAL(write, read) \
	"leader: none, replicas: [a1, a2, a3, b1, b2, b3], write: " write ", read: " read
#define TWO "2 in local zone"
#define ONE "1 in local zone"
#define FALLS_BACK(quorums) LOCAL("all", "any") ", fallback: {" quorums "}"

/* Appends "w" and "r" for the targets whose clients are stranded, and "-" for the others. */
static void add_stranded(struct strbuf *sb, const struct survival *s)
{
	for (enum target g = 0; g < TARGETS; g++)
		sb_addf(sb, "%c", s->partial_by[g].found ? "wrd"[g] : '-');
}

static void clients__are_stranded_by_failures_inside_their_domain(void **state)
{
	static const struct {
		const char *keys, *by_classes, *for_simulation;
	} rows[] = {
		{LOCAL(TWO, ONE) ", survive: node", "---", "---"},
		{LOCAL(TWO, ONE) ", survive: 2 node", "w--", "w--"},
		{LOCAL(ONE, TWO) ", survive: 2 node", "-r-", "-r-"},
		{LOCAL(TWO, ONE) ", survive: 3 node", "wr-", "wr-"},
		{LOCAL("any", TWO) ", survive: node then node", "-r-", "-r-"},
		/* the local quorum is that of the fallback mode */
		{FALLS_BACK("write: " TWO) ", survive: node", "---", "---"},
		{FALLS_BACK("write: " TWO) ", survive: 2 node", "w--", "w--"},
		{FALLS_BACK("write: any, read: " TWO) ", survive: 2 node", "-r-", "-r-"},
		{FALLS_BACK("write: " TWO) ", survive: zone", "---", "---"},
		/* these may take the clients along */
		{LOCAL(TWO, ONE) ", survive: zone", "---", "---"},
		{LOCAL(TWO, ONE) ", survive: shared", "---", "---"},
		{LOCAL(TWO, ONE) ", survive: node + shared", "---", "---"},
		/* a simulation finds that the shard stops, which is worse */
		{LOCAL(TWO, ONE) ", survive: 4 node", "wr-", "---"},
		{LOCAL(ONE, TWO) ", survive: 4 node", "wr-", "---"},
		/* only a real repair replaces the first node */
		{LOCAL(TWO, ONE) ", survive: node then repair then node, repair: none", "w--", "w--"},
		{LOCAL(TWO, ONE) ", survive: node then repair then node, repair: {after: 5m}", "---",
	     "---"},
		{LOCAL(TWO, ONE) ", survive: node then node, repair: {after: 5m}", "w--", "w--"},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, by_classes = {0}, for_simulation = {0};
		struct survival own, simulated = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "services: {s: {%s}}\n", row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		analysis_survive(f.analysis, 0, f.model->services->survive, &own);
		analysis_find_stranded_clients(f.analysis, 0, f.model->services->survive, &simulated);
		add_stranded(&by_classes, &own);
		add_stranded(&for_simulation, &simulated);
		if (strcmp(sb_text(&by_classes), row->by_classes) != 0 ||
		    strcmp(sb_text(&for_simulation), row->for_simulation) != 0)
			fail_msg("%s: %s, %s", row->keys, sb_text(&by_classes), sb_text(&for_simulation));
		analysed_end(&f);
	}
}

static void clients__are_stranded_only_for_a_target_with_a_local_quorum(void **state)
{
	const struct outcome some_fail = {.writes = AVAILABLE_PARTIAL,
	                                  .reads = AVAILABLE_PARTIAL,
	                                  .unserved_writes = 1,
	                                  .unserved_reads = 1};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, HEAD "services: {s: {" LOCAL("any", TWO) ", survive: node}}\n");
	const struct placement_class *class = analysis_placement_class(f.analysis, 0);

	assert_int_equal(judge_outcome(f.analysis, class, f.model->services->survive, &some_fail),
	                 MISSES_LOCAL_READS);
	analysed_end(&f);
}

/* ---- the start ---- */

static void a_loss_before_the_failures__meets_only_a_limit_that_covers_it(void **state)
{
	static const struct {
		const char *actions;
		enum target target;
		duration may_lose;
		bool meets;
	} rows[] = {
		{"kill b1", TARGET_DATA, 0, true},
		{"kill a1", TARGET_DATA, 0, false},
		{"kill a1", TARGET_DATA, 4999999, false},
		{"kill a1", TARGET_DATA, 5000000, true},
		{"kill a1 b1", TARGET_DATA, 5000000, false},
		{"kill a1 b1", TARGET_DATA, DURATION_NONE, true},
		{"kill a1 b1", TARGET_WRITES, DURATION_NONE, false},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		struct analysed f;

		analysed_after(&f,
		               HEAD "services: {s: {write: any, read: any, failover: auto, lag: 5s, "
		                    "replicas: [a1, {at: b1, role: standby}]}}\n",
		               row->actions);
		if (placement_class_meets(f.analysis, placement_class_of(f.analysis, 0), row->target,
		                          row->may_lose) != row->meets)
			fail_msg("%s, %lld", row->actions, (long long)row->may_lose);
		analysed_end(&f);
	}
}

static void a_loss_of_the_storage__counts_against_the_limit_of_its_user(void **state)
{
	struct analysed f;

	(void)state;
	analysed_after(&f,
	               HEAD "services: {s: {system: stateless, data_in: needs, needs: [db], "
	                    "replicas: [b2]},\n  db: {write: any, read: any, failover: auto, lag: 5s, "
	                    "replicas: [a1, {at: b1, role: standby}]}}\n",
	               "kill a1");
	const struct placement_class *class = placement_class_of(f.analysis, 0);

	assert_false(placement_class_meets(f.analysis, class, TARGET_DATA, 4999999));
	assert_true(placement_class_meets(f.analysis, class, TARGET_DATA, 5000000));
	analysed_end(&f);
}

/* The data of the first shard is within the limit after the actions, but not a step later. */
static void a_loss_that_grows_without_a_failure__does_not_meet_its_limit(void **state)
{
	static const struct {
		const char *services, *actions;
		duration may_lose;
	} rows[] = {
		{"s: {write: 1 in most node, rebuild: 2, leader: none, lag: 5s,\n"
	     "    fallback: {after: 45s, write: any}, replicas: [a2, a2, a1, b1]}",
	     "isolate a1 then drain a2 and kill a1", 5000000},
		/* its storage gets a second leader */
		{"s: {system: stateless, data_in: needs, needs: [db], replicas: [b2]},\n"
	     "  db: {write: any, rebuild: 0, partial: pause, electorate: leaving, fencing: none,\n"
	     "       replicas: [a1, b1, a2]}",
	     "cut a1 a2", 0},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "services: {%s}\n", row->services);
		analysed_after(&f, sb_text(&yaml), row->actions);
		const struct placement_class *class = placement_class_of(f.analysis, 0);
		struct state *later = analysed_after_failures(&f, NULL, 0);

		assert_false(misses_target(state_outcome(f.start, 0), TARGET_DATA, row->may_lose));
		assert_true(misses_target(state_outcome(later, 0), TARGET_DATA, row->may_lose));
		assert_false(placement_class_meets(f.analysis, class, TARGET_DATA, row->may_lose));
		state_free(later);
		analysed_end(&f);
	}
}

/* ---- limits ---- */

/* 128 steps that each choose 63 nodes are 8,192 levels of recursion, and only one sequence. */
static void a_search_that_would_nest_too_deeply__gives_up_before_any_work(void **state)
{
	(void)state;
	for (int is_too_deep = 0; is_too_deep <= 1; is_too_deep++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;
		struct survival s;

		sb_add(&yaml, "faultline: 1\nlevels: [zone, node]\ntopology: {a: [n(1..63)]}\n"
		              "services: {s: {replicas: [n(1..63)], survive: ");
		for (int step = 1; step < 128; step++)
			sb_add(&yaml, "63 node then ");
		sb_add(&yaml, is_too_deep ? "63 node + zone}}" : "63 node}}");
		analysed_healthy(&f, sb_text(&yaml));
		analysis_survive(f.analysis, 0, f.model->services->survive, &s);
		assert_int_equal(s.undecided, is_too_deep);
		assert_int_equal(s.broken_by[TARGET_WRITES].found, !is_too_deep);
		assert_int_equal(f.analysis->work == 0, is_too_deep);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_field_of_a_survival__is_what_the_failures_show),
		cmocka_unit_test(each_field_for_a_large_shard__is_what_the_failures_show),
		cmocka_unit_test(clients__are_stranded_by_failures_inside_their_domain),
		cmocka_unit_test(clients__are_stranded_only_for_a_target_with_a_local_quorum),
		cmocka_unit_test(a_loss_before_the_failures__meets_only_a_limit_that_covers_it),
		cmocka_unit_test(a_loss_of_the_storage__counts_against_the_limit_of_its_user),
		cmocka_unit_test(a_loss_that_grows_without_a_failure__does_not_meet_its_limit),
		cmocka_unit_test(a_search_that_would_nest_too_deeply__gives_up_before_any_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
