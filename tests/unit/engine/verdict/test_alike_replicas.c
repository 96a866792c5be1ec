/* Compares the shortcuts for replicas that are alike with a failure of each one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/shard_flags.h"
#include "engine/state/state_p.h"
#include "engine/verdict/replica_kinds_p.h"
#include "lib/themes.h"

enum { MOST_REPLICAS = 15 };

static struct eval failure, scratch;

/* The shard after a step, and what one more failure needs. */
struct settled_shard {
	const struct eval *ev;
	struct shard_state state;
};

static struct settled_shard settled_shard_of(const struct state *s)
{
	const struct eval *ev = transition_eval(s->engine, s->at[0]);

	return (struct settled_shard){ev, step_after(ev)};
}

/* `replica` can be NO_PEER. */
static struct outcome outcome_without(const struct settled_shard *x, uint16_t replica)
{
	uint8_t faults[MOST_REPLICAS];
	const struct step_input input = {
		.faults = memcpy(faults, x->state.faults, x->state.class->n),
		.limits = x->ev->serving.view.limits,
		.partition = x->state.partition,
	};

	if (replica != NO_PEER)
		faults[replica] = GONE_DOWN | GONE_LOST;
	step_evaluate(&failure, &scratch, &x->state, x->ev->serving.quorum_levels, &input);
	return failure.outcome;
}

/* ---- spares ---- */

static enum spare spare_by_each_failure(const struct settled_shard *x)
{
	const struct outcome now = outcome_without(x, NO_PEER);
	enum spare spare = SPARE_FOR_ALL;

	for (uint16_t i = 0; i < x->state.class->n; i++) {
		if (!is_live(x->ev->settled.faults, i))
			continue;
		const struct outcome then = outcome_without(x, i);

		if (!outcome_is_running(&then))
			return SPARE_NONE;
		if (outcome_loses_clients(TARGET_WRITES, &now, &then) ||
		    outcome_loses_clients(TARGET_READS, &now, &then))
			spare = SPARE_FOR_SOME;
	}
	return spare;
}

static const char *spare_needs_no_more_trials(struct state *s, const struct step *back)
{
	const struct settled_shard x = settled_shard_of(s);

	(void)back;
	if (!outcome_is_running(&x.ev->outcome))
		return NULL;
	const enum spare spare = step_spare(&scratch.serving, &x.state, x.ev->serving.quorum_levels,
	                                    x.ev->settled.faults, x.ev->serving.view.limits);

	return spare == spare_by_each_failure(&x) ? NULL : "a failure that was skipped matters";
}

static void spares__are_those_after_each_failure(void **state)
{
	static const struct theme theme = {
		.keys =
			{
				"write: any|any|2|majority|any in 2 zone|majority in local zone",
				"read: any|any|2|any in local zone",
				"ack: insync|leader|any|2",
				"leader: one|one|none",
				"rebuild: 1|1|2",
				"failover: auto|auto|quorum|operator",
				"returns_without: writes||",
				"catch_up: new||",
				"arbiter_votes: ties|",
				"fencing: none||",
				"needs: {dep: freeze}||",
			},
		.sizes = "3|4|5|9|10",
		.roles = "voter|voter|voter|voter|voter|follower|witness|arbiter|learner|standby",
		.verbs = MARKS "|replace|flip|" CUTS,
	};

	(void)state;
	theme_obeys(&theme, spare_needs_no_more_trials);
}

/* ---- kinds ---- */

static bool does_same_harm(const struct outcome *a, const struct outcome *b)
{
	return a->writes == b->writes && a->reads == b->reads && a->rto == b->rto &&
	       a->loss.verdict_if_moved == b->loss.verdict_if_moved &&
	       a->loss.rpo_if_moved == b->loss.rpo_if_moved;
}

static const char *replicas_of_a_kind_fail_alike(struct state *s, const struct step *back)
{
	const struct settled_shard x = settled_shard_of(s);
	struct outcome outcomes[MOST_REPLICAS];

	(void)back;
	if (x.state.partition || order_matters(&x.state, SAME_OUTCOME))
		return NULL;
	for (uint16_t i = 0; i < x.state.class->n; i++) {
		const uint64_t kind = replica_kind(&x.state, i, SAME_OUTCOME);

		outcomes[i] = outcome_without(&x, i);
		for (uint16_t k = 0; k < i; k++)
			if (replica_kind(&x.state, k, SAME_OUTCOME) == kind &&
			    !does_same_harm(&outcomes[i], &outcomes[k]))
				return "replicas of one kind fail differently";
	}
	return NULL;
}

static void replicas_of_one_kind__fail_alike(void **state)
{
	static const struct theme theme = {
		.keys =
			{
				"write: any|2|majority",
				"ack: insync|leader|",
				"leader: one|one|none",
				"failover: auto|manual",
				"confirm: listed||",
				"unclean: auto||",
				"arbiter_votes: ties|",
				"flush: 10s||",
			},
		.sizes = "3|4|5",
		.roles = "voter|voter|voter|arbiter|standby|standby, lag: 1m|backup|backup, every: 1h",
		.verbs = MARKS "|replace|accept",
	};

	(void)state;
	theme_obeys(&theme, replicas_of_a_kind_fail_alike);
}

static void a_split_brain__makes_each_replica_unique(void **state)
{
	static const uint8_t voters[] = {ROLE_VOTER, ROLE_VOTER, ROLE_VOTER};
	static const struct semantics sem = {.min_fragments = 1, .failover = FAILOVER_NONE};
	static const struct shard_class class = {.sem = &sem, .n = COUNT_OF(voters), .roles = voters};
	const struct shard_state united = {.class = &class, .config.members = voters};
	struct shard_state split = united;

	(void)state;
	split.other_sides = &united.config;
	split.nother_sides = 1;
	for (enum likeness likeness = SAME_OUTCOME; likeness <= SAME_FUTURE; likeness++) {
		assert_false(order_matters(&united, likeness));
		assert_true(order_matters(&split, likeness));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(spares__are_those_after_each_failure),
		cmocka_unit_test(replicas_of_one_kind__fail_alike),
		cmocka_unit_test(a_split_brain__makes_each_replica_unique),
	};

	eval_init(&failure, MOST_REPLICAS);
	eval_init(&scratch, MOST_REPLICAS);
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);

	eval_release(&failure);
	eval_release(&scratch);
	return failed;
}
