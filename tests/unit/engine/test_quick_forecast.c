/* Tests that forecasts of kills and drains match the actual steps in random models. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/whatif/forecast.h"
#include "analysis/worst/worst.h"
#include "engine/repair/repair.h"
#include "engine/state.h"
#include "lib/randoms.h"
#include "lib/trial.h"
#include "model/names.h"

static bool has_replica_there(const struct model *m, uint32_t shard, const struct state *now, const struct state *after,
                              place_id p)
{
	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		domain_id d = shard_places(m, shard)[i];

		if (place_has_domain(m, p, d) || state_gone(now, d) != state_gone(after, d))
			return true;
	}
	return false;
}

/* Returns the state after an empty step. */
static struct state *later_than(const struct state *now)
{
	struct state *later = state_clone(now);

	state_step(later, &(struct step){NULL, 0}, NULL);
	return later;
}

/*
 * Returns whether the step ends one side of a split brain, so that its writes are lost permanently.
 */
static bool ends_a_side(const struct state *now, const struct state *after, uint32_t shard)
{
	struct shard_why then = {0};

	if (!state_outcome(now, shard)->split)
		return false;
	state_why(after, shard, &then);
	return then.sides_met || then.side_stopped_writing;
}

static bool exceeds(duration a, duration b)
{
	return b != DURATION_NONE && (a == DURATION_NONE || a > b);
}

/* Returns whether more is missing than without the step, or more of it is lost permanently. */
static bool loss_grows(const struct outcome *is, const struct outcome *idle)
{
	if (is->loss.verdict != DATA_SAFE && is->loss.verdict != DATA_LOST &&
	    is->loss.verdict == idle->loss.verdict && exceeds(is->loss.rpo, idle->loss.rpo))
		return true;
	return is->loss.final_verdict != DATA_SAFE && !is->loss.is_for_good &&
	       (is->loss.final_verdict > idle->loss.final_verdict ||
	        exceeds(is->loss.final_rpo, idle->loss.final_rpo));
}

static bool loses_data(const struct state *now, const struct state *after,
                       const struct state *later, uint32_t shard)
{
	return loss_grows(state_outcome(after, shard), state_outcome(later, shard)) ||
	       state_outcome(after, shard)->loss.verdict > state_outcome(now, shard)->loss.verdict ||
	       state_outcome(after, shard)->loss.step_verdict >
	           state_outcome(later, shard)->loss.step_verdict ||
	       ends_a_side(now, after, shard);
}

/* Shorter pauses aren't reported. The limit is the service's RTO, or 10 s without one. */
static bool is_long_pause(const struct model *m, uint32_t shard, duration pause)
{
	const struct time_requirement *rto = &m->services[model_service_of(m, shard)].rto;

	return pause && (pause == DURATION_NONE || (rto->set ? pause > rto->limit : pause >= 10 * 1000000));
}

/* Computes the total by comparing the states. */
static struct forecast_total true_total(const struct model *m, const struct state *now,
                                        const struct state *after, place_id p)
{
	struct state *later = later_than(now);
	struct forecast_total n = {0};

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const struct outcome *a = state_outcome(now, shard), *b = state_outcome(after, shard);

		bool inside = has_replica_there(m, shard, now, after, p);
		bool loses = loses_data(now, after, later, shard);
		bool stops_writing = availability_serves(a->writes) && !availability_serves(b->writes);
		bool stops_reading = !availability_serves(b->reads) && b->reads > a->reads; /* old reads, too */

		n.shards_there += inside;
		n.working_there += inside && a->status <= STATUS_AT_RISK;
		n.count[IMPACT_NO_WRITES] += stops_writing;
		n.count[b->reads == AVAILABLE_STALE ? IMPACT_STALE_READS : IMPACT_NO_READS] +=
			stops_reading;
		n.count[IMPACT_UNSAFE] += loses;
		n.count[IMPACT_NO_DATA] += a->loss.verdict != DATA_LOST && b->loss.verdict == DATA_LOST;
		n.count[IMPACT_STOP] += stops_writing || stops_reading;
		n.count[IMPACT_SPLIT] += !a->split && b->split;
		if (b->loss.verdict != DATA_LOST && (loses || (!a->split && b->split))) {
			n.count[IMPACT_RECENT_WRITES]++;
			n.rpo = duration_max(n.rpo, b->loss.rpo);
		}
		if (is_long_pause(m, shard, b->rto) && b->rto != state_outcome(later, shard)->rto &&
		    availability_serves(a->writes) && availability_serves(b->writes)) {
			n.count[IMPACT_PAUSE]++;
			n.pause = duration_max(n.pause, b->rto);
		}
	}
	state_free(later);
	return n;
}

static void sb_add_total(struct strbuf *sb, const char *name, const struct forecast_total *n)
{
	sb_addf(sb, "%s: %u shards there, %u work; RPO %lld, pause %lld; by enum damage:", name,
	        n->shards_there, n->working_there, (long long)n->rpo, (long long)n->pause);
	ARRAY_EACH(count, n->count, IMPACTS)
		sb_addf(sb, " %u", *count);
	sb_addc(sb, '\n');
}

static bool same_impact(const struct forecast_total *a, const struct forecast_total *b)
{
	static const enum impact compared[] = {
		IMPACT_NO_DATA, IMPACT_SPLIT, IMPACT_STOP, IMPACT_NO_WRITES, IMPACT_NO_READS,
		IMPACT_STALE_READS, IMPACT_UNSAFE, IMPACT_RECENT_WRITES, IMPACT_PAUSE};

	ARRAY_EACH(d, compared, COUNT_OF(compared))
		if (a->count[*d] != b->count[*d])
			return false;
	return a->rpo == b->rpo && a->pause == b->pause;
}

static void total_must_be(struct random_state *w, place_id p, enum mark mark, const struct forecast_total *expected)
{
	struct quick_forecast forecast = {0};
	struct strbuf sb = {0};

	while (!forecast_place(w->s, p, mark, 1 + rng_below(&w->t.rng, 3), &forecast))
		continue;
	const struct forecast_total found = forecast.total;

	if (found.shards_there == expected->shards_there &&
	    found.working_there == expected->working_there && same_impact(&found, expected))
		return;
	sb_add_trial(&sb, &w->t);
	sb_add_total(&sb, "foretold", &found);
	sb_add_total(&sb, "happened", expected);
	fputs(sb_text(&sb), stderr);
	sb_release(&sb);
	fail_msg("the total of %s %s is not what was foretold", mark == MARK_KILLED ? "killing" : "draining",
	         place_name(w->t.m, p));
}

/* Compares the reported effects of a step with the states of all shards before and after it. */
static void turn_must_be(struct random_state *w, const struct state *after, place_id p,
                         const struct forecast_total *expected)
{
	struct step_delta turn;
	uint32_t resumed = 0, rejoined = 0;

	state_last_delta(after, &turn);
	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++) {
		const struct outcome *a = state_outcome(w->s, shard), *b = state_outcome(after, shard);

		resumed += !availability_serves(a->writes) && availability_serves(b->writes);
		rejoined += a->split && !b->split;
	}
	if (same_impact(&turn.harm, expected) && turn.resumed == resumed && turn.rejoined == rejoined)
		return;
	fail_msg("seed %llu: what killing %s came to is not what is told", (unsigned long long)w->t.seed,
	         place_name(w->t.m, p));
}

/*
 * Returns whether an empty step would change anything, because shards haven't settled since the
 * last one.
 */
static bool is_unsettled(const struct random_state *w)
{
	struct state *later = later_than(w->s);
	bool changes = false;

	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++) {
		const struct outcome *a = state_outcome(w->s, shard), *b = state_outcome(later, shard);

		changes |= availability_serves(a->writes) != availability_serves(b->writes) ||
		           availability_serves(a->reads) != availability_serves(b->reads) ||
		           a->loss.verdict != b->loss.verdict || a->split != b->split ||
		           a->status != b->status;
	}
	state_free(later);
	return changes;
}

/* A forecast includes the pause of its step, which is over in the health of a state. */
static void add_pause_of_step(const struct state *s, uint32_t service, struct service_health *is)
{
	struct summary sum;

	state_service_summary(s, service, &sum);
	if (!health_is_outage(health_of(is->flags & ~(SHARD_CUT_OFF | SHARD_OVERLOAD))))
		service_health_add_pause(is, &engine_model(state_engine(s))->services[service], sum.rto);
}

/* Compares the forecast of each service with the totals of the state after the step. */
static void services_must_be(const struct forecast *f, const struct state *after)
{
	const uint32_t n = engine_model(state_engine(after))->nservices;
	CLEANUP(free_pointer) struct service_health *all = xcalloc(n + 1ul, sizeof(*all));

	service_health_find_all(after, NULL, all);
	ARRAY_EACH(is, all, n) {
		const struct service_health *told = &f->services[is - all].then;

		add_pause_of_step(after, (uint32_t)(is - all), is);
		assert_int_equal(told->worst, is->worst);
		assert_int_equal(told->data, is->data);
		assert_int_equal(told->stopped, is->stopped);
		assert_int_equal(missing_data_compare(told->missing, is->missing), 0);
		if (is->worst != HEALTH_PAUSE)
			assert_int_equal(told->nworst, is->nworst);
		if (!health_is_outage(is->worst))
			assert_int_equal(told->pause, is->pause);
	}
}

static void check_total(struct random_state *w)
{
	bool unsettled = is_unsettled(w);
	CLEANUP(forecast_release) struct forecast f;

	forecast_init(&f, w->s, NULL);
	for (place_id p = 1; p < number_of_places(w->t.m); p++) {
		struct state *after = state_clone(w->s);
		struct action kill = action_on(VERB_KILL, p, NO_PLACE);
		struct forecast_total expected;

		step_with_action(after, VERB_KILL, p);
		expected = true_total(engine_model(state_engine(w->s)), w->s, after, p);
		turn_must_be(w, after, p, &expected);
		forecast_steps(&f, &(struct step){&kill, 1}, 1);
		assert_true(same_impact(&f.total, &expected));
		services_must_be(&f, after);
		if (!unsettled)
			total_must_be(w, p, MARK_KILLED, &expected);
		state_free(after);
	}
}

static void total__is_what_the_kill_then_does(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_total);
}

static void check_drain(struct random_state *w)
{
	if (is_unsettled(w))
		return;
	for (place_id p = 1; p < number_of_places(w->t.m); p++) {
		struct action drain = {VERB_DRAIN, p, NO_PLACE, NO_SERVICE, NO_SHARD};
		struct state *after = state_clone(w->s);
		struct forecast_total expected;

		if (state_predict_effect(w->s, &drain) == EFFECT_DONE) {
			step_with_action(after, VERB_DRAIN, p);
			expected = true_total(engine_model(state_engine(w->s)), w->s, after, p);
			total_must_be(w, p, MARK_DRAINED, &expected);
		}
		state_free(after);
	}
}

static void total__of_a_drain_is_what_the_drain_then_does(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_drain);
}

/* ---- worst failures of one domain ---- */

static uint64_t shards_broken_by(const struct worst_target *t, place_id p)
{
	for (size_t i = 0; i < t->nsets; i++)
		if (t->sets[i].domains[0] == p)
			return t->sets[i].shards;
	return 0;
}

static void worst_must_be(struct random_state *w, place_id p, const char *who, enum target target, uint64_t worst,
                          uint64_t n)
{
	struct strbuf sb = {0};

	if (worst == n)
		return;
	sb_add_trial(&sb, &w->t);
	fputs(sb_text(&sb), stderr);
	sb_release(&sb);
	fail_msg("the death of %s breaks %s of %llu groups by worst, of %llu by %s", place_name(w->t.m, p),
	         target_names[target], (unsigned long long)worst, (unsigned long long)n, who);
}

/* Returns the shards that only had old reads before, which `worst` doesn't count. */
static uint32_t count_old_reads(const struct state *now, const struct state *after, uint32_t shards)
{
	uint32_t n = 0;

	for (uint32_t shard = 0; shard < shards; shard++)
		n += state_outcome(now, shard)->reads == AVAILABLE_STALE && state_outcome(after, shard)->reads == AVAILABLE_NO;
	return n;
}

/* Returns the shards that only lose recent writes if the leadership has moved, which only `worst` counts. */
static uint32_t count_losses_if_moved(const struct state *now, const struct state *after,
                                      uint32_t shards)
{
	uint32_t n = 0;

	for (uint32_t shard = 0; shard < shards; shard++)
		n += state_outcome(now, shard)->loss.verdict == DATA_SAFE &&
		     state_outcome(after, shard)->loss.verdict == DATA_SAFE &&
		     state_outcome(after, shard)->loss.verdict_if_moved != DATA_SAFE;
	return n;
}

static uint32_t count_broken(const struct random_state *w, const struct state *after,
                             const struct forecast_total *total, enum target t)
{
	if (t == TARGET_WRITES)
		return total->count[IMPACT_NO_WRITES];
	if (t == TARGET_READS)
		return total->count[IMPACT_NO_READS] + total->count[IMPACT_STALE_READS] -
		       count_old_reads(w->s, after, w->t.m->nshards);
	uint32_t unsafe = total->count[IMPACT_UNSAFE] +
	                  count_losses_if_moved(w->s, after, w->t.m->nshards);
	struct state *later = later_than(w->s);

	/* `worst` leaves out what was never safe */
	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++)
		unsafe -= state_outcome(w->s, shard)->loss.verdict != DATA_SAFE &&
		          loses_data(w->s, after, later, shard);
	state_free(later);
	return unsafe;
}

static void compare_worst(struct random_state *w, const struct worst *worst, place_id p)
{
	struct state *after = state_clone(w->s);

	step_with_action(after, VERB_KILL, p);
	const struct forecast_total happened = true_total(engine_model(state_engine(w->s)), w->s, after, p);
	const struct forecast_total foretold = forecast_total_if_marked(w->s, p, MARK_KILLED);

	for (enum target t = 0; t < TARGETS; t++) {
		uint64_t found = shards_broken_by(&worst->of[t], p);

		assert_true(worst->of[t].proven);
		worst_must_be(w, p, "its total", t, found, count_broken(w, after, &foretold, t));
		worst_must_be(w, p, "whatif", t, found, count_broken(w, after, &happened, t));
	}
	state_free(after);
}

/* Uses the healthy state. */
static void check_worst(struct random_state *w)
{
	struct analysis *a = analysis_new(w->e);

	while (state_undo(w->s))
		;
	for (unsigned level = 1; level <= w->t.m->nlevels + (w->t.m->nshared ? 1 : 0) && !is_unsettled(w); level++) {
		bool shared = level > w->t.m->nlevels;
		struct worst worst;

		analysis_worst(a, shared ? LEVEL_SHARED : (uint8_t)level, 1, SIZE_MAX, &worst);
		assert_false(worst.undecided);
		for (place_id p = 1; p < number_of_places(w->t.m); p++)
			if (shared ? p >= w->t.m->ndomains : p < w->t.m->ndomains && w->t.m->domains[p].level == level)
				compare_worst(w, &worst, p);
		worst_release(&worst);
	}
	analysis_free(a);
}

static void worst__of_one_domain_is_what_its_death_does(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_worst);
}

/* ---- failures whose data the other machines can't hold ---- */

/* Kills a domain, and adds up which replicas of each service then find no room. */
static void repair_without(const struct random_state *w, domain_id d, struct missing_room *ret)
{
	struct action actions[] = {action_on(VERB_KILL, d, NO_PLACE), action_on(VERB_REPAIR, NO_PLACE, NO_PLACE)};
	struct state *s = state_clone(w->s);
	const struct repair_result *r;

	state_step(s, &(struct step){actions, 2}, NULL);
	r = state_repair_result(s);
	for (uint32_t v = 0; v < w->t.m->nservices; v++)
		ret[v] = (struct missing_room){.domain = d};
	for (uint32_t i = 0; i < r->nreplicas; i++) {
		struct missing_room *room = &ret[model_service_of(w->t.m, r->replicas[i].shard)];
		bool again = false;

		if (r->replicas[i].wait != WAITS_ROOM)
			continue;
		for (uint32_t k = 0; k < i; k++)
			again |= r->replicas[k].wait == WAITS_ROOM && r->replicas[k].shard == r->replicas[i].shard;
		room->shards += !again;
		room->bytes += r->replicas[i].bytes;
	}
	state_free(s);
}

static void room_must_be(struct random_state *w, const struct missing_room *found, const struct missing_room *repaired,
                         const struct missing_room *worst)
{
	struct strbuf sb = {0};

	if (found->domain == NO_DOMAIN ? worst->bytes == 0
	                               : found->bytes == worst->bytes && found->bytes == repaired->bytes
	                                 && found->shards == repaired->shards)
		return;
	sb_add_trial(&sb, &w->t);
	fputs(sb_text(&sb), stderr);
	sb_release(&sb);
	fail_msg("without %s, %g B of %u shards should find no room; %g B of %u do, and at most %g B",
	         found->domain == NO_DOMAIN ? "any domain" : place_name(w->t.m, found->domain), found->bytes, found->shards,
	         repaired->bytes, repaired->shards, worst->bytes);
}

/* Uses the healthy state. */
static void check_missing_room(struct random_state *w)
{
	uint32_t n = w->t.m->nservices;
	struct missing_room *found, *one = xcalloc(n, sizeof(*one));
	struct missing_room *worst = xcalloc(n, sizeof(*worst)), *repaired = xcalloc(n, sizeof(*repaired));
	bool levels[MAX_LEVELS + 1];

	while (state_undo(w->s))
		;
	memset(levels, true, sizeof(levels));
	struct state *s = state_clone(w->s);
	found = repair_find_missing_room(s, levels, UINT32_MAX, (uint32_t[MAX_LEVELS + 1]){0});
	state_free(s);
	for (unsigned level = 1; level <= w->t.m->nlevels; level++) {
		const struct missing_room *here = found + level * n;

		memset(worst, 0, n * sizeof(*worst));
		memset(repaired, 0, n * sizeof(*repaired));
		for (domain_id d = 1; d < w->t.m->ndomains; d++) {
			if (w->t.m->domains[d].level != level)
				continue;
			repair_without(w, d, one);
			for (uint32_t v = 0; v < n; v++) {
				if (one[v].bytes > worst[v].bytes)
					worst[v] = one[v];
				if (here[v].domain == d)
					repaired[v] = one[v];
			}
		}
		for (uint32_t v = 0; v < n; v++)
			room_must_be(w, &here[v], &repaired[v], &worst[v]);
	}
	free(found);
	free(one);
	free(worst);
	free(repaired);
}

static void missing_room__is_what_a_repair_lacks(void **state)
{
	(void)state;
	for_random_states(PLAY_REPAIR | PLAY_ABOVE | PLAY_FOLLOWERS | PLAY_NEEDS, check_missing_room);
}

int main(void)
{
	keep_memory();

	const struct CMUnitTest tests[] = {
		cmocka_unit_test(total__is_what_the_kill_then_does),
		cmocka_unit_test(total__of_a_drain_is_what_the_drain_then_does),
		cmocka_unit_test(worst__of_one_domain_is_what_its_death_does),
		cmocka_unit_test(missing_room__is_what_a_repair_lacks),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
