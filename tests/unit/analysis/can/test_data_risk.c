/*
 * Tests what is left of the data if a domain fails during a maintenance, with known results, and by
 * taking the steps.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "analysis/can/data_risk.h"
#include "engine/shard_flags.h"
#include "lib/analysed.h"
#include "model/names.h"

#define HEAD "faultline: 1\nlevels: [node]\ntopology: [a, b, c, d]\nservices:\n"

/* Drains a node, and compares the result with "a backup 1": the domain, what is left, how often. */
static void assert_risk(const char *services, const char *drained, const char *expected)
{
	struct strbuf yaml = {0}, actions = {0}, found = {0};
	struct data_risk risk;
	struct analysed f;

	sb_addf(&yaml, HEAD "%s", services);
	sb_addf(&actions, "drain %s", drained);
	analysed_after(&f, sb_text(&yaml), sb_text(&actions));
	struct state *before = state_new(f.engine);
	data_risk_find(&(struct risk_question){before, f.start, 1, NO_PLACE, NULL}, &risk);
	if (risk.domain != NO_PLACE)
		sb_addf(&found, "%s %s %u", place_name(f.model, risk.domain), data_names[risk.data],
		        risk.affected);
	assert_string_equal(sb_text(&found), expected);
	data_risk_release(&risk);
	state_free(before);
	analysed_end(&f);
	sb_release(&yaml);
	sb_release(&actions);
	sb_release(&found);
}

static void the_last_other_copy__is_missed(void **state)
{
	static const char with_backup[] = "  s: {system: primary-standby, every: 24h, replicas: "
	                                  "[a, {at: b, role: standby}, {at: c, role: backup}]}\n";

	(void)state;
	assert_risk(with_backup, "b", "a backup 1");
	assert_risk(with_backup, "c", "");
	assert_risk("  s: {replicas: [a, {at: b, role: learner}]}\n", "b", "a lost 1");
	assert_risk("  s: {write: any, ack: insync, failover: manual, replicas: [a, b, {at: c, role: standby}]}\n",
	            "b", "a stale 1");
}

static void enough_copies__are_no_risk(void **state)
{
	(void)state;
	assert_risk("  s: {replicas: [a, b, c]}\n", "b", "");
	assert_risk("  s: {system: kafka, replicas: [a, b, c]}\n", "b", "");
}

/* ---- random models ---- */

/* Kills a domain, and with it all that are drained. */
static struct outcome outcome_after_kill(const struct state *s, uint32_t shard, domain_id d)
{
	const struct model *m = engine_model(state_engine(s));
	struct state *then = state_clone(s);
	place_id *killed = xcalloc(m->ndomains + m->nshared + 1ul, sizeof(*killed));
	uint32_t n = 0;

	killed[n++] = d;
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) == MARK_DRAINED)
			killed[n++] = p;
	state_step_on(then, VERB_KILL, killed, n);
	const struct outcome o = *state_outcome(then, shard);
	state_free(then);
	free(killed);
	return o;
}

static bool has_replica_up_in(const struct state *s, uint32_t shard, place_id p)
{
	const struct model *m = engine_model(state_engine(s));

	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
		if (place_covers(m, p, *at) && !state_gone(s, *at))
			return true;
	return false;
}

/* What the failure of a domain costs in addition, because of the maintenance. */
struct added_cost {
	bool is_any;
	uint64_t shards[DATA_VERDICTS]; /* bits, by what is left of their data */
};

static struct added_cost find_added_cost(const struct state *before, const struct state *after,
                                         domain_id d)
{
	struct added_cost cost = {.is_any = false};
	size_t n;
	const uint32_t *touched = state_touched(after, &n);

	ARRAY_EACH(shard, touched, n) {
		if (!has_replica_up_in(after, *shard, d))
			continue;
		const struct outcome was = outcome_after_kill(before, *shard, d);
		const struct outcome is = outcome_after_kill(after, *shard, d);
		const bool loses_data = is.loss.verdict_if_moved > was.loss.verdict_if_moved;

		cost.shards[is.loss.verdict_if_moved] |= (uint64_t)loses_data << *shard;
		cost.is_any |= loses_data;
		cost.is_any |= outcome_loses_clients(TARGET_WRITES, &was, &is);
		cost.is_any |= outcome_loses_clients(TARGET_READS, &was, &is);
	}
	return cost;
}

/* Makes `d` the domain of the risk if it leaves less data than that one, or as little in more shards. */
static void keep_worse_domain(struct data_risk *risk, domain_id d, const struct added_cost *cost)
{
	for (enum data_verdict v = DATA_RECENT_LOST; v < DATA_VERDICTS; v++) {
		const uint32_t n = (uint32_t)__builtin_popcountll(cost->shards[v]);

		if (!n || v < risk->data || (v == risk->data && n <= risk->affected))
			continue;
		risk->domain = d;
		risk->data = v;
		risk->affected = n;
		risk->first = (uint32_t)__builtin_ctzll(cost->shards[v]);
	}
}

/* Returns the shards at risk as bits, and sets the other fields. */
static uint64_t find_risk_slowly(const struct state *before, const struct state *after,
                                 uint8_t level, struct data_risk *ret)
{
	const struct model *m = engine_model(state_engine(after));
	uint64_t shards = 0;

	*ret = (struct data_risk){.domain = NO_PLACE, .data = DATA_SAFE};
	for (place_id d = 1; d < m->ndomains + m->nshared; d++) {
		if (d < m->ndomains && m->domains[d].level != level)
			continue;
		const struct added_cost cost = find_added_cost(before, after, d);

		if (cost.is_any)
			vec_push(&ret->keep_up, d);
		ARRAY_EACH(bits, cost.shards, DATA_VERDICTS)
			shards |= *bits;
		keep_worse_domain(ret, d, &cost);
	}
	return shards;
}

/* Returns the name of a field that differs, or NULL. */
static const char *find_difference(const struct data_risk *found, const struct data_risk *expected,
                                   uint64_t expected_shards)
{
	uint64_t shards = 0;

	VEC_EACH(shard, &found->shards)
		shards |= (uint64_t)1 << *shard;
	if (shards != expected_shards)
		return "shards";
	if (found->keep_up.len != expected->keep_up.len)
		return "keep_up";
	for (size_t i = 0; i < found->keep_up.len; i++)
		if (found->keep_up.at[i] != expected->keep_up.at[i])
			return "keep_up";
	if (found->domain != expected->domain || found->data != expected->data)
		return "domain or data";
	return found->affected != expected->affected || found->first != expected->first ?
	           "affected or first" :
	           NULL;
}

static void compare(const struct analysed *f, domain_id drained, uint64_t seed, uint32_t *risky)
{
	const uint8_t level = f->model->domains[drained].level;
	CLEANUP(data_risk_release) struct data_risk found = {0}, expected = {0};
	struct state *before = state_clone(f->start), *after;

	state_step(before, &(struct step){NULL, 0}, NULL);
	after = state_clone(before);
	state_step_on(after, VERB_DRAIN, &drained, 1);
	data_risk_find(&(struct risk_question){before, after, level, NO_PLACE, NULL}, &found);
	const uint64_t shards = find_risk_slowly(before, after, level, &expected);
	const char *difference = find_difference(&found, &expected, shards);

	if (difference) {
		print_message("drain %s: %s\n", place_name(f->model, drained), difference);
		analysed_fail(f, seed, "taking the steps has another result");
	}
	*risky += (uint32_t)found.shards.len;
	state_free(before);
	state_free(after);
}

static void random_models__lose_what_their_steps_lose(void **state)
{
	uint64_t seed = first_seed(81200);
	uint32_t risky = 0;

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, n = random_cases(6000); i < n; i++) {
		struct rng r = rng_seeded(seed + i);
		struct strbuf yaml = {0}, actions = {0};
		struct plan plan = {0};
		struct analysed f;

		plan_make_of(&plan, &r, PLAY_ALL & ~(PLAY_ABOVE | PLAY_APART | PLAY_CUTS));
		plan_remove_needs(&plan);
		sb_add_plan(&yaml, &plan, IN_ORDER);
		sb_add_random_actions(&actions, &plan, &r, 1);
		analysed_after(&f, sb_text(&yaml), sb_text(&actions));
		domain_id drained = 1 + rng_below(&r, f.model->ndomains - 1);
		if (!state_gone(f.start, drained))
			compare(&f, drained, seed + i, &risky);
		analysed_end(&f);
		sb_release(&yaml);
		sb_release(&actions);
	}
	assert_true(cases_are_overridden() || risky > 200);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_last_other_copy__is_missed),
		cmocka_unit_test(enough_copies__are_no_risk),
		cmocka_unit_test(random_models__lose_what_their_steps_lose),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
