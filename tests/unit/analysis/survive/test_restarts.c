/* Tests what a reboot does to a service, by restarting each of its members in a state. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/restarts.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

/* ---- roles that drift ---- */

#define HEAD \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2], d: ['n-(1..4000)']}\nservices:\n"
#define STANDBY "replicas: [a1, {at: b1, role: standby}]"
#define PAIR "write: any, read: any, replicas: [a1, b1]"

static void roles__can_drift_only_if_a_failover_moves_them_for_good(void **state)
{
	static const struct {
		const char *keys;
		bool can_drift;
	} rows[] = {
		{"failover: auto, " STANDBY, true},
		{"failover: quorum, " STANDBY, true},
		{"failover: manual, " STANDBY, false},
		{"failover: refill, " STANDBY, false}, /* see role_choices.h */
		{"failover: shard, " STANDBY, false},
		{"failover: auto, replicas: [a1, b1, c1]", false},
		{"failover: auto, shards: {p: [a1], q: [a1, {at: b1, role: standby}]}", true},
		{"failover: auto, replicas: ['n-(1..3999)', {at: b1, role: standby}]", true},
		{"failover: auto, replicas: ['n-(1..4000)', {at: b1, role: standby}]", false},
		/* the leader may move next to its coordinator */
		{PAIR ", needs: {coordinator: freeze}", true},
		{PAIR ", needs: {coordinator: pass}", false},
		{PAIR ", needs: {coordinator: freeze}, leader: none", false},
		{PAIR ", needs: {coordinator: freeze}, next_leader: first", false},
		{"write: majority, replicas: [a1, b1, c1], needs: {coordinator: freeze}", false},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "  coordinator: {replicas: [c2]}\n  s: {%s}\n", row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		if (analysis_roles_can_drift(f.analysis, 1) != row->can_drift)
			fail_msg("%s", row->keys);
		/* nobody has listed the roles of a service that is only implied */
		f.model->services[1].implied = true;
		assert_false(analysis_roles_can_drift(f.analysis, 1));
		analysed_end(&f);
	}
}

struct missed {
	const struct stack *t;
	miss_set all;
};

static void add_missed(const struct state *s, void *context)
{
	struct missed *x = context;
	const struct stack *t = x->t;

	STACK_SHARDS_EACH(shard, t)
	{
		const struct outcome was = *evaluate_outcome(t->f.engine,
		                                             evaluate_healthy(t->f.engine, shard));

		x->all |= misses_of_outcome(t->f.model, shard, t->requirement, &was,
		                            state_outcome(s, shard));
	}
}

static miss_set find_missed(const struct stack *t)
{
	struct missed x = {t};

	each_failure_try(t->state, t->requirement, add_missed, &x);
	return x.all;
}

static void restart(const struct stack *t, place_id p)
{
	state_step_on(t->state, VERB_DRAIN, &p, 1);
	state_step_on(t->state, VERB_HEAL, &p, 1);
}

static void undo_restart(const struct stack *t)
{
	state_undo(t->state);
	state_undo(t->state);
}

/* What the restart itself has cost isn't due to the roles. */
static bool drifts_by_restart(const struct stack *t, place_id p)
{
	miss_set known = find_missed(t);
	bool is_whole = true;

	restart(t, p);
	STACK_SHARDS_EACH(shard, t)
	{
		const struct outcome *o = state_outcome(t->state, shard);

		is_whole &= outcome_is_running(o) && !o->incomplete && !o->starting;
		known |= misses_target(o, TARGET_DATA, 0) ? MISSES_DATA | MISSES_RPO : 0;
	}
	const bool drifts = is_whole && find_missed(t) & ~known;

	undo_restart(t);
	return drifts;
}

static bool drifts_by_any_restart(const struct stack *t, uint8_t level)
{
	const struct model *m = t->f.model;

	if (find_missed(t) & MISSES_TARGETS)
		return false;
	STACK_SHARDS_EACH(shard, t)
	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id own = shard_places(m, shard)[i];

		if (shard_roles(m, shard)[i] != ROLE_VOTER)
			continue;
		if (drifts_by_restart(t, own) ||
		    (level != LEVEL_SHARED && drifts_by_restart(t, domain_at_level(m, own, level))))
			return true;
	}
	return false;
}

static void expect_drift_misses_target(const struct stack *t, const struct role_drift *drift)
{
	struct missed x = {t};

	stack_expect(t, drifts_by_restart(t, drift->restarted), "another restart moves the roles");
	restart(t, drift->restarted);
	stack_take_failures(t, &drift->then);
	add_missed(t->state, &x);
	stack_expect(t, drift->missed && !(drift->missed & ~x.all),
	             "the failures after the restart miss less");
	stack_undo_failures(t);
	undo_restart(t);
}

static void compare_drift(struct stack *t)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const uint8_t level = rng_percent(&t->rng, 70) ? STACK_ZONE : LEVEL_SHARED;
	struct role_drift drift;
	const bool is_found = analysis_find_role_drift(t->a, t->service, t->requirement, level, &arena,
	                                               &drift);

	stack_expect(t, is_found == drifts_by_any_restart(t, level), "drift found: %d", is_found);
	if (is_found)
		expect_drift_misses_target(t, &drift);
}

static void role_drift__is_what_restarting_each_voter_shows(void **state)
{
	(void)state;
	for_random_stacks(5000, STACK_NEEDS, compare_drift);
}

static bool finds_drift(struct analysed *f, uint32_t count, uint8_t level)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct level_requirement any;
	struct role_drift drift;

	survive_any(&any, count, level);
	any.requirement.targets[TARGET_DATA] = false;
	return analysis_find_role_drift(f->analysis, 0, &any.requirement, 1, &arena, &drift);
}

static void a_member_that_waits_to_start__is_no_drift_of_roles(void **state)
{
	struct analysed f;

	(void)state;
	/* after a restart of a1, `keys` waits for an operator, and the member on a1 for `keys` */
	analysed_healthy(&f, HEAD "  s: {replicas: [a1, b1, c1], needs: {keys: start}}\n"
	                          "  keys: {restart: manual, replicas: [a1]}\n");
	assert_false(finds_drift(&f, 1, 1));
	analysed_end(&f);
}

/* Each search takes the 4,095 sets of one or two among 90 nodes. */
static void after_a_long_search__no_further_restart_is_tried(void **state)
{
	struct analysed f;
	CLEANUP(arena_release) struct arena arena = {0};
	struct level_requirement any;
	struct longest_time rpo, rto;

	(void)state;
	analysed_healthy(&f, "faultline: 1\nlevels: [zone, node]\n"
	                     "topology: {'z-(1..5)': ['n-(1..18)']}\n"
	                     "services: {s: {replicas: ['z-(1..5)']}}\n");
	analysis_longest_times(f.analysis, 0, survive_any(&any, 2, 2), &arena, &rpo, &rto);
	const uint64_t one_search = f.analysis->work;

	f.analysis->work = 0;
	assert_false(finds_drift(&f, 2, 2));
	/* one with the listed roles, and one after the first of five restarts */
	assert_true(f.analysis->work > one_search && f.analysis->work < 3 * one_search);
	analysed_end(&f);
}

/* ---- quick restarts ---- */

static duration loss_by_crash(const struct stack *t, place_id p)
{
	struct action crash[] = {action_on(VERB_KILL, p, NO_PLACE), action_on(VERB_HEAL, p, NO_PLACE)};
	duration longest = 0;

	state_step(t->state, &(struct step){crash, COUNT_OF(crash)}, NULL);
	STACK_SHARDS_EACH(shard, t)
	longest = duration_max(longest, state_outcome(t->state, shard)->loss.rpo);
	state_undo(t->state);
	return longest;
}

static duration loss_by_leaders(const struct stack *t, uint32_t store)
{
	const struct model *m = t->f.model;
	const struct service *sv = &m->services[store];
	duration longest = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const uint16_t leader = sv->sem.has_leader ? state_outcome(t->state, shard)->leader : 0;

		longest = duration_max(longest, loss_by_crash(t, shard_places(m, shard)[leader]));
	}
	return longest;
}

static void compare_restart_loss(struct stack *t)
{
	const struct model *m = t->f.model;
	const struct restart_loss loss = analysis_find_restart_loss(t->a, t->service);
	CLEANUP(vec_release) service_list needed = {0};
	duration longest = 0;

	list_needed(t->a, t->service, &needed);
	VEC_EACH(store, &needed)
		if (m->services[*store].sem.flush &&
		    (*store == t->service || service_first_storage(m, t->sv)))
			longest = duration_max(longest, loss_by_leaders(t, *store));
	stack_expect(t, loss.time == longest, "the loss by a quick restart");
	stack_expect(t, !longest || loss_by_crash(t, loss.restarted) == longest, "the restarted place");
	stack_expect(t, !longest || loss_by_leaders(t, loss.leader_of) == longest,
	             "whose leader it is");
}

static void the_loss_by_a_quick_restart__is_what_crashing_each_leader_shows(void **state)
{
	(void)state;
	for_random_stacks(4000, STACK_NEEDS, compare_restart_loss);
}

static void a_quick_restart__loses_only_what_an_unnoticed_leader_has_in_memory(void **state)
{
	static const struct {
		const char *keys;
		duration lost;
		bool loses_all;
	} rows[] = {
		{"flush: 10s", 10000000, false},
		{"flush: never", DURATION_NONE, true},
		{"flush: 10s, after_crash: rejoins", 0, false},
		{"flush: 10s, leader: none", 0, false},
		{"flush: 10s, rebuild: 0", 0, false},
		{"lag: 10s", 0, false},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "  s: {write: any, read: any, replicas: [a1], %s}\n", row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		const struct restart_loss loss = analysis_find_restart_loss(f.analysis, 0);

		if (loss.time != row->lost || loss.loses_all != row->loses_all)
			fail_msg("%s: %lld", row->keys, (long long)loss.time);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(roles__can_drift_only_if_a_failover_moves_them_for_good),
		cmocka_unit_test(role_drift__is_what_restarting_each_voter_shows),
		cmocka_unit_test(a_member_that_waits_to_start__is_no_drift_of_roles),
		cmocka_unit_test(after_a_long_search__no_further_restart_is_tried),
		cmocka_unit_test(the_loss_by_a_quick_restart__is_what_crashing_each_leader_shows),
		cmocka_unit_test(a_quick_restart__loses_only_what_an_unnoticed_leader_has_in_memory),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
