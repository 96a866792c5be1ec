/*
 * stand_ins - lets the first of equivalent steps of a large shard stand for the others
 *
 * See engine/stand_ins.h. A service on thousands of machines has few distinct failures
 * (change_codes.c), and the code of one takes time only for the replicas that fail.
 */
#include "engine/stand_ins.h"

#include "base/work_meter.h"
#include "engine/propagation/propagate_p.h"
#include "engine/state/state_p.h"
#include "model/replica_index.h"

/* ---- transitions by the code of their changes ---- */

/* The code of a step that brings back all that the previous one took down, wherever that was. */
#define ALL_RETURN UINT64_MAX

static uint64_t key_of_step(transition_id before, uint64_t code, uint8_t limits)
{
	return hash_mix(hash_mix(code) + hash_pair(before, limits));
}

static transition_id find_stand_in(const struct engine *e, uint64_t key)
{
	const uint32_t at = table_first(&e->stand_ins, key);

	return at == TABLE_END ? NO_TRANSITION : table_value(&e->stand_ins, at);
}

static transition_id add_stand_in(struct engine *e, uint64_t key, transition_id before,
                                  struct step_input input)
{
	const transition_id to = transition_after(e, before, input);

	table_add(&e->stand_ins, key, to);
	return to;
}

transition_id transition_of_stand_ins(struct engine *e, transition_id before,
                                      struct step_input input)
{
	const struct shard_state *c = state_after(e, before);
	CLEANUP(vec_release) fault_changes changes = {0};

	if (c->class->n <= PACKED_REPLICAS || input.partition || input.events || input.accept ||
	    input.restore)
		return transition_after(e, before, input);
	list_fault_changes(c->faults, input.faults, c->class->n, &changes);
	work_count(WORK_VISITED_REPLICA, c->class->n);
	const uint64_t key = key_of_step(before, code_of_changes(e, before, &changes), input.limits);
	const transition_id known = find_stand_in(e, key);

	return known != NO_TRANSITION ? known : add_stand_in(e, key, before, input);
}

/* Collects the input of the shard only if the code is new. */
static transition_id transition_by_code(const struct state *s, uint32_t shard, transition_id from,
                                        uint64_t code, struct input_assumptions v)
{
	const uint32_t service = state_service_of(s, shard);
	const uint64_t key = key_of_step(from, code, state_limits(s, service, 0));
	const transition_id known = find_stand_in(s->engine, key);

	work_count(WORK_VISITED_REPLICA, LOOKUP_COST);
	if (known != NO_TRANSITION)
		return known;
	return add_stand_in(s->engine, key, from, state_input(s, service, shard, v));
}

/* ---- a step of a state ---- */

void state_use_stand_ins(struct state *s, bool use)
{
	s->uses_stand_ins = use;
	s->real_steps = s->position;
}

bool may_use_stand_ins(const struct state *s, uint32_t service)
{
	const struct needs *n = &s->engine->needs;
	const bool is_needed_locally = n->local && n->first_local_need[service] != NO_LOCAL_NEED;

	if (!s->uses_stand_ins || s->position < s->real_steps) /* an undo can replay real steps */
		return false;
	const bool may_change_members = s->propagation->r->changes || s->repairs;

	return s->segments.n == 1 && !is_needed_locally && !may_change_members;
}

static void list_changes_of_step(const struct state *s, uint32_t shard, fault_changes *ret)
{
	CLEANUP(table_release) struct table seen = {0}; /* a step can change a domain several times */

	for (uint32_t i = 0; i < s->changed.len; i++) {
		const domain_id d = s->changed.at[i];
		const struct replica_range on = replicas_between(s->model, shard, d, d + 1);

		if (!on.len || table_find_or_add(&seen, d, i) != i)
			continue;
		VEC_EACH(r, &on)
			vec_push(ret, (struct fault_change){r->replica, s->gone[d]});
	}
}

/* Returns whether a step that changes no replica leaves the shard as it is. */
static bool is_at_rest(const struct state *s, uint32_t shard, transition_id from)
{
	const struct transition *last = s->engine->transitions.at[from];

	return last->limits == state_limits(s, state_service_of(s, shard), 0) && !last->partitioned &&
	       transition_settled(s->engine, from);
}

transition_id transition_of_changed_domains(const struct state *s, uint32_t shard,
                                            transition_id from)
{
	CLEANUP(vec_release) fault_changes changes = {0};

	list_changes_of_step(s, shard, &changes);
	if (!changes.len && is_at_rest(s, shard, from))
		return from;
	const bool returns = changes.len && s->position > s->real_steps;
	const uint64_t code = returns ? ALL_RETURN : code_of_changes(s->engine, from, &changes);

	return transition_by_code(s, shard, from, code, no_assumptions);
}

bool state_is_like(const struct state *s, const struct state *other)
{
	const struct engine *e = s->engine;

	if (e != other->engine || s->repairs || other->repairs)
		return false;
	for (uint32_t shard = 0; shard < s->model->nshards; shard++) {
		const struct transition *a = e->transitions.at[s->at[shard]];
		const struct transition *b = e->transitions.at[other->at[shard]];

		if (a->after != b->after || a->limits != b->limits ||
		    !same_outcomes(&a->outcome, &b->outcome))
			return false;
	}
	return true;
}

/* ---- one more mark ---- */

static void add_changes_between(const struct state *s, uint32_t shard, domain_id first,
                                domain_id end, uint8_t gone, fault_changes *ret)
{
	const struct replica_range in = replicas_between(s->model, shard, first, end);

	VEC_EACH(r, &in)
		if (gone & ~s->gone[r->domain])
			vec_push(ret, (struct fault_change){r->replica, s->gone[r->domain] | gone});
}

transition_id transition_of_assumed_mark(const struct state *s, uint32_t shard,
                                         const struct assumed_mark *assumed)
{
	const struct input_assumptions v = {.assumed = assumed, .needs = ALL_NEEDS};
	CLEANUP(vec_release) fault_changes changes = {0};

	if (s->segments.n > 1 ||
	    !replica_index_is_cheaper(s->model, shard, assumed->tops.n + assumed->above.len))
		return transition_of_stand_ins(s->engine, s->at[shard],
		                               state_input(s, state_service_of(s, shard), shard, v));
	for (uint32_t i = 0; i < assumed->tops.n; i++) {
		const domain_id top = outermost_domain_at(&assumed->tops, i);

		add_changes_between(s, shard, top, s->model->domains[top].end, assumed->gone, &changes);
	}
	VEC_EACH(above, &assumed->above)
		add_changes_between(s, shard, above->d, above->d + 1, above->gone, &changes);
	const uint64_t code = code_of_changes(s->engine, s->at[shard], &changes);

	return transition_by_code(s, shard, s->at[shard], code, v);
}
