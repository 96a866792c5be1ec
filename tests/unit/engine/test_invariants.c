/* Spoils the evaluation of a step in one place at a time, to show that each invariant can fail. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/state/state_p.h"
#include "lib/given.h"

enum { A, B };

struct evaluated {
	struct model *model;
	struct engine *engine;
	struct state *state;
};

/* Returns the evaluation of the last step for a service on a, b and c. It is valid as it is. */
static struct eval *evaluate(struct evaluated *x, const char *system, const char *actions)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(arena_release) struct arena arena = {0};

	sb_addf(&yaml, "faultline: 1\ntopology: [a, b, c]\nservices: {s: {system: %s, replicas: [a, b, c]}}\n", system);
	x->model = given_model(sb_text(&yaml));
	x->engine = engine_new(x->model);
	x->state = state_new(x->engine);
	CLEANUP(vec_release) step_list steps = given_steps(x->model, actions, &arena);

	VEC_EACH(step, &steps)
		state_step(x->state, step, NULL);
	assert_null(step_check(transition_eval(x->engine, x->state->at[0])));
	return &x->engine->eval;
}

static void expect_violation(struct evaluated *x, const char *words)
{
	const char *violated = step_check(&x->engine->eval);

	if (!violated || !strstr(violated, words))
		fail_msg("expected '%s', but got '%s'", words, violated ? violated : "no violation");
	state_free(x->state);
	engine_free(x->engine);
	model_free(x->model);
}

static void wrong_faults__are_noticed(void **state)
{
	struct evaluated x;

	(void)state;
	evaluate(&x, "etcd", "kill a")->serving.replicas.faults[A] = 0;
	expect_violation(&x, "killed or drained stays so");
	evaluate(&x, "etcd", "isolate a")->serving.faults_seen[A] |= GONE_LOST;
	expect_violation(&x, "a view only hides");
	evaluate(&x, "etcd", "kill a and isolate b")->serving.faults_seen[A] = 0;
	expect_violation(&x, "a view only hides");
	evaluate(&x, "etcd", "isolate a")->settled.faults[A] = 0;
	expect_violation(&x, "settling only starts");
	evaluate(&x, "etcd", "kill a")->settled.faults[A] = 0;
	expect_violation(&x, "settling only starts");
	evaluate(&x, "etcd", "kill a")->settled.faults[B] = GONE_DOWN;
	expect_violation(&x, "settling only starts");
	evaluate(&x, "etcd", "kill a")->serving.replicas.unready[B] = UNREADY_EMPTY;
	expect_violation(&x, "an empty replica only counts");
	evaluate(&x, "etcd", "kill a")->settled.unready[B] = UNREADY_WAITING;
	expect_violation(&x, "settling stops no replica");
}

static void wrong_leadership__is_noticed(void **state)
{
	struct evaluated x;

	(void)state;
	evaluate(&x, "etcd", "kill a")->serving.view.limits = LIMIT_NO_WRITES;
	expect_violation(&x, "without a dependency");
	evaluate(&x, "etcd", "kill a")->serving.blocked_by_freeze = true;
	expect_violation(&x, "a freeze blocks");
	evaluate(&x, "etcd", "kill a")->serving.election = ELECTION_AFTER_QUORUM_LOSS;
	expect_violation(&x, "wait for an election");
	evaluate(&x, "etcd", "kill a")->serving.leader = A;
	expect_violation(&x, "through a leader");
	evaluate(&x, "etcd", "kill a")->serving.members[B] = ROLE_STANDBY;
	expect_violation(&x, "through a leader");
	evaluate(&x, "etcd", "kill a b")->settled.resynced = true;
	expect_violation(&x, "resyncs");
}

static void wrong_sides__are_noticed(void **state)
{
	struct evaluated x;

	(void)state;
	evaluate(&x, "multi-master", "kill a")->split.is_split = true;
	expect_violation(&x, "needs a partition");
	evaluate(&x, "etcd", "isolate a")->split.is_split = true;
	expect_violation(&x, "a quorum fences");
	struct eval *ev = evaluate(&x, "multi-master", "isolate a");

	ev->split.sides[0].quorum.viewpoint = ev->serving.view.viewpoint;
	expect_violation(&x, "don't reach each other");
	ev = evaluate(&x, "multi-master", "isolate a");
	ev->serving.writes = AVAILABLE_NO;
	ev->settled.resynced = false;
	expect_violation(&x, "writes on the reported side");
}

static void data_without_a_source__is_noticed(void **state)
{
	struct evaluated x;

	(void)state;
	evaluate(&x, "etcd", "drain a then drain b c")->settled.members[A] |= MEMBER_IN_SYNC;
	expect_violation(&x, "without a source");
	evaluate(&x, "etcd", "drain a then drain b")->settled.members[A] |= MEMBER_IN_SYNC;
	expect_violation(&x, "while it is down");
	evaluate(&x, "etcd", "kill a b c")->data.all.verdict = DATA_SAFE;
	expect_violation(&x, "enough replicas have their disks");
	evaluate(&x, "etcd", "kill a")->serving.how.restored = true;
	expect_violation(&x, "loses data for good");
	evaluate(&x, "etcd", "kill a")->serving.how.overwritten = true;
	expect_violation(&x, "loses data for good");
	struct eval *ev = evaluate(&x, "etcd", "replace a b c");

	ev->settled.unready[A] = 0;
	ev->data.all.verdict = DATA_SAFE;
	expect_violation(&x, "without a source");
}

static void losses_that_contradict_each_other__are_noticed(void **state)
{
	struct evaluated x;

	(void)state;
	evaluate(&x, "etcd", "kill a b then accept s then heal")->data.permanent.verdict = DATA_SAFE;
	expect_violation(&x, "never shrinks");
	evaluate(&x, "etcd", "kill a b then accept s then heal")->data.permanent.rpo = 0;
	expect_violation(&x, "never shrinks");
	evaluate(&x, "etcd", "kill a b then accept s then heal")->data.permanent_if_moved.rpo = 0;
	expect_violation(&x, "never shrinks");
	evaluate(&x, "etcd", "kill a")->data.step_verdict = DATA_STALE;
	expect_violation(&x, "includes its permanent part");
	evaluate(&x, "etcd", "kill a")->data.pending_verdict = DATA_STALE;
	expect_violation(&x, "includes its permanent part");
	evaluate(&x, "etcd", "kill a b then accept s then heal")->data.all.rpo = 0;
	expect_violation(&x, "includes its permanent part");
	evaluate(&x, "etcd", "kill a b")->data.all_if_moved.verdict = DATA_SAFE;
	expect_violation(&x, "not knowing the leader");
	evaluate(&x, "etcd", "kill a b then accept s")->data.permanent_if_moved.rpo = 0;
	expect_violation(&x, "not knowing the leader");
	struct eval *ev = evaluate(&x, "etcd", "kill a");

	ev->data.all.rpo = ev->data.all_if_moved.rpo = 1;
	expect_violation(&x, "an RPO of zero");
	evaluate(&x, "etcd", "kill a b")->data.pending.n = 0;
	expect_violation(&x, "are remembered");
	evaluate(&x, "etcd", "kill a")->outcome.loss.final_verdict = DATA_LOST;
	expect_violation(&x, "when all return");
	evaluate(&x, "etcd", "kill a b then accept s then heal")->outcome.loss.final_verdict =
		DATA_SAFE;
	expect_violation(&x, "when all return");
	evaluate(&x, "etcd", "kill a")->outcome.is_cut_short = true;
	expect_violation(&x, "can't be tracked");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_faults__are_noticed),
		cmocka_unit_test(wrong_leadership__is_noticed),
		cmocka_unit_test(wrong_sides__are_noticed),
		cmocka_unit_test(data_without_a_source__is_noticed),
		cmocka_unit_test(losses_that_contradict_each_other__are_noticed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
