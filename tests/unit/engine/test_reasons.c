/*
 * Tests the facts that stand beside an outcome, in random models after random steps: the counts and
 * reasons that explain it, and whether an action had an effect. The twin has only the outcome.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "engine/quorum_count.h"
#include "engine/state.h"
#include "lib/given.h"
#include "lib/trial.h"
#include "model/names.h"

/* What a failure of expect() prints besides the trial. */
struct subject {
	const struct trial *t;
	const char *what;
};

#define expect(subject, condition) ((condition) ? (void)0 : fail_subject(subject, #condition))
#define IMPLIES(a, b) (!(a) || (b))

static void fail_subject(const struct subject *x, const char *condition)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_trial(&sb, x->t);
	fputs(sb_text(&sb), stderr); /* cmocka truncates long messages */
	fail_msg("%s: it isn't true that %s", x->what, condition);
}

/* ---- explanations ---- */

static bool has_role(const struct replica_why *r)
{
	return r->role < ROLES;
}

static void check_replica(const struct subject *x, const struct state *s,
                          const struct shard_why *why, const struct replica_why *r)
{
	const uint8_t gone = state_gone(s, r->place);

	expect(x, IMPLIES(r->live, !gone && r->present));
	expect(x, IMPLIES(r->live,
	                  !r->cut_off && !r->empty && !r->starting && !r->paused && !r->unserved));
	expect(x, IMPLIES(gone & GONE_LOST, !r->present));
	expect(x, IMPLIES(r->cut_off, state_partitioned(s) && !gone));
	expect(x, IMPLIES(r->awaited, why->waiting));
	expect(x, IMPLIES(r->outside, has_role(r)));
	expect(x, IMPLIES(r->side || r->follows_side, why->outcome.split && !gone));
	expect(x, r->side <= why->outcome.sides && r->follows_side <= why->outcome.sides);
	expect(x, IMPLIES(r->side < 2 && r->follows_side < 2, r->role_there == r->role));
}

/* Each count of an explanation is the number of replicas with that fact. */
static void check_counts(const struct subject *x, const struct shard_why *why)
{
	struct shard_why counted = {0};

	for (uint16_t i = (uint16_t)why->nreplicas; i-- > 0;) {
		const struct replica_why *r = &why->replicas[i];

		counted.outcome.live = (uint16_t)(counted.outcome.live + r->live);
		counted.outcome.empty = (uint16_t)(counted.outcome.empty + r->empty);
		counted.outcome.paused = (uint16_t)(counted.outcome.paused + r->paused);
		counted.unserved += r->unserved;
		counted.voted_empty += r->voted_empty;
		counted.standbys += r->live && r->role == ROLE_STANDBY;
		counted.set_before += r->was_in_write_set;
		counted.set_lost += r->was_in_write_set && !r->present;
		counted.set_unflushed += r->was_in_write_set && r->present && r->unflushed;
		counted.voteless += r->live && r->outside;
		counted.first_voteless = r->live && r->outside ? i : counted.first_voteless;
	}
	expect(x, why->outcome.live >= counted.outcome.live);
	expect(x, why->outcome.empty <= counted.outcome.empty);
	expect(x, why->outcome.paused == counted.outcome.paused);
	expect(x, why->unserved == counted.unserved);
	expect(x, why->voted_empty == counted.voted_empty);
	expect(x, why->standbys == counted.standbys);
	expect(x, why->set_before == counted.set_before);
	expect(x, why->set_lost == counted.set_lost);
	expect(x, why->set_unflushed == counted.set_unflushed);
	expect(x, why->voteless == counted.voteless && why->first_voteless == counted.first_voteless);
	expect(x, why->joining <= why->waiting && why->blaming <= why->waiting);
	expect(x, why->set_discarded + why->set_lost <= why->set_before);
}

static void count_marked_replicas(const struct subject *x, const struct state *s,
                                  const struct shard_why *why)
{
	uint32_t empty_down = 0, up = 0;

	ARRAY_EACH(r, why->replicas, why->nreplicas) {
		empty_down += r->empty && state_gone(s, r->place);
		up += !state_gone(s, r->place);
	}
	expect(x, why->empty_down == empty_down);
	expect(x, why->stopped <= up && why->older <= up && why->waiting <= up);
}

/* Returns whether all terms hold. */
static bool check_terms(const struct subject *x, const struct shard_why *why,
                        const struct verdict_why *v)
{
	bool all_hold = true;

	ARRAY_EACH(t, v->tallies, v->ntallies) {
		const bool is_scoped = t->term->scope != SCOPE_WHOLE;

		expect(x, t->holds == (t->have >= t->need));
		expect(x, t->partial == (t->holds && t->term->scope == SCOPE_LOCAL && t->have < t->of));
		expect(x, (t->short_domain != NO_DOMAIN) == (is_scoped && t->have < t->of));
		expect(x, (t->scarce_domain != NO_DOMAIN) == (is_scoped && t->of));
		if (t->short_domain != NO_DOMAIN) {
			expect(x, why->model->domains[t->short_domain].level == t->term->level);
			expect(x, t->short_have < t->short_need);
			expect(x, t->scarce_need - t->scarce_have >= t->short_need - t->short_have);
		} else if (t->scarce_domain != NO_DOMAIN) {
			expect(x, t->scarce_have >= t->scarce_need);
		}
		all_hold &= t->holds;
	}
	return all_hold;
}

/* A shard that serves has no reason against it, and its quorum isn't shown as lost. */
static void check_reasons(const struct subject *x, const struct state *s,
                          const struct shard_why *why)
{
	const struct outcome *o = &why->outcome;
	const bool has_votes = check_terms(x, why, &why->write),
			   has_acks = check_terms(x, why, &why->ack);
	const bool has_read_votes = check_terms(x, why, &why->read);
	const bool writes = o->writes != AVAILABLE_NO, reads = availability_serves(o->reads);
	const bool has_leader = shard_semantics(why->model, why->shard)->has_leader;
	const struct quorum_count count = quorum_count_of(s, why);

	expect(x, IMPLIES(writes, has_votes && has_acks));
	expect(x, IMPLIES(writes, !why->need_stops_writes && !why->frozen_stop));
	expect(x, IMPLIES(writes && has_leader && why->min_fragments && !o->accepted,
	                  why->holders_live >= why->holders_needed && !why->nobody_leads));
	expect(x, IMPLIES(reads, has_read_votes && !why->need_stops_reads && !why->never_synced));
	expect(x, IMPLIES(writes && reads, count.margin != QUORUM_LOST));
	expect(x, IMPLIES(!has_votes || !has_acks, count.margin == QUORUM_LOST));
	expect(x, (count.margin == QUORUM_LOST) == (count.up < count.needed));
	expect(x, IMPLIES(count.for_reads, writes));
	expect(x, IMPLIES(count.unit == UNIT_LEADER, has_leader));
	expect(x, IMPLIES(why->standby_leads, why->seated));
	expect(x, IMPLIES(why->side_is_guessed, writes && state_partitioned(s)));
	expect(x, IMPLIES(why->separated || why->viewpoint != NO_PEER, state_partitioned(s)));
	expect(x, o->loss.verdict >= MAX(why->step_data, MAX(why->remembered_data, why->final_data)));
}

static void check_speakers(const struct subject *x, const struct shard_why *why)
{
	for (uint8_t side = 0; side < why->outcome.sides; side++)
		expect(x, why->replicas[why->speakers[side]].side == side + 1);
}

static const struct need *need_of(const struct service *sv, const struct unmet_need *unmet)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == unmet->service && need->mode == unmet->mode && need->all == unmet->all)
			return need;
	return NULL;
}

static bool serves_fully(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (state_outcome(s, shard)->writes != AVAILABLE_YES ||
		    state_outcome(s, shard)->reads != AVAILABLE_YES)
			return false;
	return true;
}

/* Only dependencies that lack something are blamed, and each limit has one to blame. */
static void check_unmet_needs(const struct subject *x, const struct state *s,
                              const struct shard_why *why)
{
	const struct service *sv = &why->model->services[model_service_of(why->model, why->shard)];
	bool stops_writes = false, stops_reads = false;

	ARRAY_EACH(unmet, why->all_unmet, why->nunmet) {
		const struct need *need = need_of(sv, unmet);

		expect(x, need != NULL);
		expect(x, IMPLIES(!state_partitioned(s) && unmet->within == NO_DOMAIN,
		                  !serves_fully(s, &why->model->services[unmet->service])));
		expect(x, unmet->partly <= unmet->going && unmet->going <= unmet->shards);
		expect(x, IMPLIES(unmet->elsewhere, state_partitioned(s)));
		stops_writes |= unmet->stops_writes;
		stops_reads |= unmet->stops_reads;
	}
	expect(x, IMPLIES(why->need_stops_writes, stops_writes));
	expect(x, IMPLIES(why->need_stops_reads, stops_reads));
	expect(x, IMPLIES(why->need_limits || why->need_freezes || why->need_ages || why->unserved,
	                  why->nunmet));
	expect(x, why->unmet.service == (why->nunmet ? why->all_unmet[0].service : NO_SERVICE));
}

static void check_explanations(struct random_state *w)
{
	for (uint32_t shard = 0; shard < w->t.m->nshards; shard++) {
		CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(w->s, shard);
		const struct subject x = {&w->t, arena_printf(&w->t.arena, "shard %u", shard)};

		ARRAY_EACH(r, why.replicas, why.nreplicas)
			check_replica(&x, w->s, &why, r);
		check_counts(&x, &why);
		count_marked_replicas(&x, w->s, &why);
		check_reasons(&x, w->s, &why);
		check_speakers(&x, &why);
		check_unmet_needs(&x, w->s, &why);
	}
}

static void explanations__agree_with_outcomes_and_marks(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL, check_explanations);
	for_random_states(PLAY_ALL & ~PLAY_CUTS, check_explanations);
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_explanations);
}

/* ---- effects ---- */

static bool have_same_marks(const struct state *a, const struct state *b)
{
	size_t cuts_a, cuts_b;

	for (place_id p = 1; p < number_of_places(engine_model(state_engine(a))); p++)
		if (state_mark(a, p) != state_mark(b, p))
			return false;
	(void)state_cuts(a, &cuts_a);
	(void)state_cuts(b, &cuts_b);
	return cuts_a == cuts_b;
}

static bool have_same_shard(const struct state *a, const struct state *b, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why x = state_explain_shard(a, shard);
	CLEANUP(shard_why_release) struct shard_why y = state_explain_shard(b, shard);

	if (x.nreplicas != y.nreplicas || x.stopped != y.stopped)
		return false;
	for (uint32_t i = 0; i < x.nreplicas; i++)
		if (x.replicas[i].place != y.replicas[i].place || x.replicas[i].role != y.replicas[i].role)
			return false;
	return outcomes_equal(&x.outcome, &y.outcome, shard_semantics(x.model, shard)->has_leader);
}

static bool are_alike(const struct state *a, const struct state *b)
{
	for (uint32_t shard = 0; shard < engine_model(state_engine(a))->nshards; shard++)
		if (!have_same_shard(a, b, shard))
			return false;
	return have_same_marks(a, b);
}

/* These also act on what is down, which only a later step shows. */
static bool can_act_unseen(const struct state *s, const struct action *a)
{
	if (a->verb == VERB_HEAL)
		return a->place == NO_PLACE ||
		       state_count_marks(s, MARK_NONE) < number_of_places(engine_model(state_engine(s)));
	return a->verb == VERB_STOP || a->verb == VERB_REPLACE;
}

/* Compares the state after one action with `idle`, which is after a step without any. */
static void check_effect(struct random_state *w, const struct state *idle, const char *text)
{
	CLEANUP(vec_release) step_list steps = given_steps(w->t.m, text, &w->t.arena);
	const struct action *a = steps.at[0].actions;
	const struct subject x = {&w->t, text};
	const enum effect predicted = state_predict_effect(w->s, a);
	struct state *after = state_clone(w->s);
	enum effect effect;

	state_step(after, &steps.at[0], &effect);
	expect(&x, IMPLIES(!verb_is_command(a->verb), predicted == effect));
	expect(&x, IMPLIES(effect != EFFECT_DONE, are_alike(after, idle)));
	expect(&x, IMPLIES(effect == EFFECT_DONE && !can_act_unseen(w->s, a), !are_alike(after, idle)));
	state_free(after);
}

static void check_effects(struct random_state *w)
{
	static const char *const on_places[] = {"kill", "drain", "heal", "isolate", "join"};
	const struct model *m = w->t.m;
	struct state *idle = state_clone(w->s);

	state_step(idle, &(struct step){NULL, 0}, NULL);
	for (place_id p = 1; p < number_of_places(m); p++)
		ARRAY_EACH(verb, on_places, COUNT_OF(on_places))
			check_effect(w, idle, arena_printf(&w->t.arena, "%s %s", *verb, place_name(m, p)));
	for (uint32_t service = 0; service < w->t.plan.nservices; service++) {
		const char *at = place_name(m, shard_places(m, m->services[service].first_shard)[0]);

		check_effect(w, idle, arena_printf(&w->t.arena, "accept s%u", service));
		check_effect(w, idle, arena_printf(&w->t.arena, "restore s%u", service));
		check_effect(w, idle, arena_printf(&w->t.arena, "remove s%u %s", service, at));
	}
	state_free(idle);
}

static void an_action__has_an_effect_if_and_only_if_it_changes_something(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL, check_effects);
	for_random_states(PLAY_STOP | PLAY_REPLACE | PLAY_EMPTY | PLAY_RESTART, check_effects);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(explanations__agree_with_outcomes_and_marks),
		cmocka_unit_test(an_action__has_an_effect_if_and_only_if_it_changes_something),
	};

	keep_memory();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
