/* evaluate - evaluates single shards without a state: see engine/evaluate.h */
#include <stdlib.h>
#include <string.h>

#include "base/work_meter.h"
#include "engine/state/state_p.h"

transition_id evaluate_healthy(struct engine *e, uint32_t shard)
{
	return e->start ? e->start->at[shard] :
	                  e->shard_classes.all.at[e->shard_classes.of_shard[shard]].healthy;
}

uint32_t evaluate_moved_replicas(struct engine *e, uint32_t shard)
{
	static const uint8_t all_alive[MAX_REPLICAS];
	uint32_t new = shard_class_renew(&e->shard_classes, shard);

	if (new == NO_CLASS)
		return EVALUATE_NEEDS_NEW_ENGINE;
	struct shard_class *k = &e->shard_classes.all.at[new];
	k->healthy = transition_healthy(e, k, all_alive, 0);
	return new;
}

void evaluate_previous_locations(struct engine *e, uint32_t shard, uint32_t before)
{
	e->shard_classes.of_shard[shard] = before;
}

/* Combines the faults before a step with the failures in it. */
static void add_failures(const struct shard_state *before, const uint8_t *failures, uint8_t *ret)
{
	for (uint16_t i = 0; i < before->class->n; i++)
		ret[i] = failures[i] ?
		             (uint8_t)((before->faults[i] & (GONE_DOWN | GONE_LOST)) | failures[i]) :
		             before->faults[i];
}

transition_id state_transition(const struct state *s, uint32_t shard)
{
	return s->at[shard];
}

const uint8_t *transition_gone(struct engine *e, transition_id s)
{
	const struct shard_state *c = state_after(e, s);

	for (uint16_t i = 0; i < c->class->n; i++)
		e->gone[i] = c->faults[i] |
		             (c->unready && (c->unready[i] & UNREADY_EMPTY) ? GONE_EMPTY : 0);
	return e->gone;
}

/* The input uses `faults` as its memory. */
static struct step_input input_with_failures(const struct engine *e, transition_id before,
                                             const uint8_t *failures, uint8_t *faults)
{
	const struct shard_state *c = state_after(e, before);

	add_failures(c, failures, faults);
	return (struct step_input){.code = faults_code(faults, c->class->n),
	                           .faults = faults,
	                           .limits = e->transitions.at[before]->limits,
	                           .partition = c->partition};
}

transition_id evaluate_step(struct engine *e, transition_id before, const uint8_t *failures)
{
	uint8_t faults[transition_class(e, before)->n];

	return transition_after(e, before, input_with_failures(e, before, failures, faults));
}

static void expand_failures(const fault_changes *failures, uint16_t n, uint8_t *ret)
{
	memset(ret, 0, n);
	VEC_EACH(failure, failures)
		ret[failure->replica] = failure->faults;
}

transition_id evaluate_step_of_changes(struct engine *e, transition_id before,
                                       const fault_changes *failures, bool may_stand_in)
{
	const uint16_t n = transition_class(e, before)->n;
	uint8_t of_all[n], faults[n];

	expand_failures(failures, n, of_all);
	const struct step_input input = input_with_failures(e, before, of_all, faults);

	return may_stand_in ? transition_of_stand_ins(e, before, input) :
	                      transition_after(e, before, input);
}

#define FIRST_KNOWN_OUTCOMES 64u
#define USUAL_KNOWN_OUTCOMES 4096u
#define MAX_KNOWN_OUTCOMES 131072u
#define OUTCOMES_OF_CLASS 16u /* twice the sets of three replicas */

/*
 * Returns whether the table of outcomes is too small. Each service has classes of its own, so the
 * outcomes in use grow with the services. An engine of `suggest` often needs only a few.
 */
static bool needs_more_outcomes(const struct engine *e)
{
	const uint32_t n = e->nknown_outcomes;

	return e->nstored_outcomes >= n / 2 && n < MAX_KNOWN_OUTCOMES &&
	       (n < USUAL_KNOWN_OUTCOMES || n < e->shard_classes.all.len * OUTCOMES_OF_CLASS);
}

static void enlarge_known_outcomes(struct engine *e)
{
	e->nknown_outcomes = e->nknown_outcomes ? 2 * e->nknown_outcomes : FIRST_KNOWN_OUTCOMES;
	e->nstored_outcomes = 0;
	free(e->known_outcomes);
	e->known_outcomes = xcalloc(e->nknown_outcomes, sizeof(*e->known_outcomes));
}

/* Returns the entry for the failures with this code. Its `before` is 0 if it has no outcome yet. */
static struct known_outcome *find_known_outcome(struct engine *e, transition_id before,
                                                uint64_t code, uint32_t dependency_limits)
{
	const struct transition *t = e->transitions.at[before];
	const uint8_t limits = dependency_limits == LIMITS_AS_BEFORE ? t->limits :
	                                                               (uint8_t)dependency_limits;
	const uint64_t hash = hash_mix(hash_mix(code) + hash_pair(t->after, limits));

	if (needs_more_outcomes(e))
		enlarge_known_outcomes(e);
	struct known_outcome *known = &e->known_outcomes[hash & (e->nknown_outcomes - 1)];
	if (known->before != t->after + 1 || known->failures != code || known->limits != limits) {
		known->before = 0;
		known->failures = code;
		known->limits = limits;
	}
	return known;
}

static void evaluate_known_outcome(struct engine *e, transition_id before, const uint8_t *failures,
                                   struct known_outcome *known)
{
	const uint32_t from = e->transitions.at[before]->after;
	const struct shard_state *c = &e->shard_states.at[from];
	uint8_t faults[c->class->n];
	const struct step_input now = {
		.faults = faults, .limits = known->limits, .partition = c->partition};

	add_failures(c, failures, faults);
	e->nstored_outcomes++;
	known->outcome = evaluate_input(e, from, &now);
	known->before = from + 1;
}

static uint64_t code_of_failures(struct engine *e, transition_id before, const uint8_t *failures)
{
	static const uint8_t no_failures[MAX_REPLICAS];
	const uint16_t n = transition_class(e, before)->n;

	if (n <= PACKED_REPLICAS)
		return faults_code(failures, n);
	CLEANUP(vec_release) fault_changes changes = {0};
	list_fault_changes(no_failures, failures, n, &changes);
	return code_of_changes(e, before, &changes);
}

struct outcome outcome_after(struct engine *e, transition_id before, const uint8_t *failures,
                             uint32_t dependency_limits)
{
	const uint64_t code = code_of_failures(e, before, failures);
	struct known_outcome *known = find_known_outcome(e, before, code, dependency_limits);

	work_count(WORK_VISITED_REPLICA, transition_class(e, before)->n);
	if (!known->before)
		evaluate_known_outcome(e, before, failures, known);
	return known->outcome;
}

uint64_t evaluate_code_of_failures(struct engine *e, transition_id before,
                                   const fault_changes *failures)
{
	uint64_t code = 0;

	if (transition_class(e, before)->n > PACKED_REPLICAS)
		return code_of_changes(e, before, failures);
	VEC_EACH(failure, failures)
		code |= (uint64_t)packed_gone(failure->faults) << 2 * failure->replica;
	return code;
}

struct outcome outcome_after_changes(struct engine *e, transition_id before,
                                     const fault_changes *failures, uint32_t dependency_limits)
{
	const uint64_t code = evaluate_code_of_failures(e, before, failures);
	struct known_outcome *known = find_known_outcome(e, before, code, dependency_limits);
	const uint16_t n = transition_class(e, before)->n;

	work_count(WORK_VISITED_REPLICA, n <= PACKED_REPLICAS ? n : failures->len + PACKED_REPLICAS);
	if (!known->before) {
		uint8_t of_all[n];

		expand_failures(failures, n, of_all);
		work_count(WORK_VISITED_REPLICA, n <= PACKED_REPLICAS ? 0 : n);
		evaluate_known_outcome(e, before, of_all, known);
	}
	return known->outcome;
}

const struct outcome *evaluate_outcome(const struct engine *e, transition_id s)
{
	return &e->transitions.at[s]->outcome;
}

enum availability evaluate_expression(const struct engine *e, uint32_t shard,
                                      enum evaluated_expr which, const uint8_t *there)
{
	const struct shard_class *k = &e->shard_classes.all.at[e->shard_classes.of_shard[shard]];
	k = k->placement ? k->placement : k;
	const struct quorums *q = which >= EXPR_FALLBACK_WRITE ? &k->sem->fallback : &k->sem->quorums;
	const struct expr *exprs[] = {&q->write, &q->read,
	                              q->ack_rule == ACK_EXPR ? &q->ack : &q->write};
	struct vote_scope scope = {k, quorum_levels_of_class(e, k), k->roles};

	return quorum_availability(&scope, exprs[which % EXPR_FALLBACK_WRITE], there);
}

duration state_own_pause(const struct state *s, uint32_t shard)
{
	return transition_outcome(s->engine, state_transition(s, shard))->rto;
}
