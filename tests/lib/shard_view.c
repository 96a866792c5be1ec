/* shard_view - asks the engine who serves and who copies from whom: see shard_view.h */
#include "lib/shard_view.h"

#include <stdio.h>

#include "engine/repair/repair_p.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* What the engine has decided for one side in a step. */
struct decision {
	const uint8_t *before, *members; /* MEMBER_* bytes before the step, and after it has settled */
	uint16_t old_leader, leader, viewpoint;
	uint8_t mode;
	bool accepts_writes;
	bool is_forced;                  /* it goes on, even if writes still wait */
};

static holder_set with_bits(const struct eval *ev, const uint8_t *bytes, uint8_t bits)
{
	holder_set set = 0;

	for (uint16_t i = 0; bytes && i < ev->serving.class->n; i++)
		if (bytes[i] & bits)
			set |= 1u << i;
	return set;
}

static holder_set with_role(const struct eval *ev, enum role role)
{
	holder_set set = 0;

	for (uint16_t i = 0; i < ev->serving.class->n; i++)
		if (ev->serving.class->roles[i] == role)
			set |= 1u << i;
	return set;
}

static holder_set reached_by(const struct eval *ev, uint16_t viewpoint)
{
	holder_set set = 0;

	for (uint16_t i = 0; i < ev->serving.class->n; i++)
		if (viewpoint == NO_VIEWPOINT || reaches(&ev->serving.replicas, viewpoint, i))
			set |= 1u << i;
	return set;
}

static holder_set running_replicas(const struct eval *ev)
{
	const uint8_t unready = (uint8_t)~(UNREADY_FAILED_EARLIER | UNREADY_FORGOT);

	return ~with_bits(ev, ev->serving.replicas.faults_marked, UINT8_MAX) &
	       ~with_bits(ev, ev->settled.unready, unready);
}

static bool satisfies(const struct eval *ev, const struct decision *d, const struct expr *e, holder_set set)
{
	const struct vote_scope scope = {ev->serving.class, ev->serving.quorum_levels, d->members};
	uint8_t have[WRITES_MAX_REPLICAS];

	for (uint32_t i = 0; i < WRITES_MAX_REPLICAS; i++)
		have[i] = set >> i & 1;
	return quorum_availability(&scope, e, have) != AVAILABLE_NO;
}

static void find_acknowledgers(const struct eval *ev, const struct decision *d, holder_set up, struct side_view *side)
{
	const struct quorums *q = quorums_of(ev->serving.class, d->mode);
	holder_set able = 0;

	for (uint16_t i = 0; i < ev->serving.class->n; i++)
		if (member_acknowledges(d->members[i]))
			able |= up & 1u << i;
	if (!ev->serving.class->sem->has_leader &&
	    (uint32_t)__builtin_popcount(able) < ev->serving.class->sem->min_fragments)
		side->accepts_writes = false; /* they are coded for fewer fragments: see writes_pass_time() */
	if (q->ack_rule == ACK_LEADER)
		side->may_acknowledge[1u << d->leader] = true;
	if (q->ack_rule == ACK_INSYNC)
		side->may_acknowledge[side->leader ? able & with_bits(ev, d->members, MEMBER_IN_SYNC) : able] = true;
	for (holder_set set = able; set && q->ack_rule == ACK_EXPR; set = (set - 1) & able)
		if (set & side->receivers) /* a witness only gets writes from a replica with data */
			side->may_acknowledge[set] = (set & side->leader) == side->leader && satisfies(ev, d, &q->ack, set);
}

/*
 * An election compares the logs of all members, and so does a failover among those that acknowledge
 * writes. Any other leader continues from its own data, and from a predecessor that is still there.
 */
static holder_set find_sources(const struct eval *ev, const struct decision *d, holder_set up)
{
	const struct semantics *sem = ev->serving.class->sem;
	const holder_set in_sync = up & with_bits(ev, d->before, MEMBER_IN_SYNC), leader = up & 1u << d->leader;

	if (ev->serving.how.overwritten)
		return 0;
	if (!sem->has_leader)
		return sem->discards_side && (in_sync & ~with_role(ev, ROLE_WITNESS)) ? in_sync : up;
	if (!leader)
		return fills_without_quorum(ev->serving.class, d->members, ev->serving.view.faults) ?
		           in_sync :
		           0;
	if (sem->min_fragments > 1 || semantics_elect_leader(sem))
		return up;
	if (d->leader == d->old_leader || !(leader & in_sync))
		return leader;
	return sem->quorums.ack_rule == ACK_LEADER ? leader | (in_sync & 1u << d->old_leader) : in_sync;
}

static void add_side(const struct eval *ev, const struct decision *d, struct shard_view *view)
{
	const struct semantics *sem = view->sem;
	const holder_set reached = running_replicas(ev) & reached_by(ev, d->viewpoint);
	const holder_set up = reached & ~view->backups & ~with_role(ev, ROLE_ARBITER);
	const holder_set copies = up & ~with_role(ev, ROLE_WITNESS);
	const holder_set following = copies & with_bits(ev, d->members, MEMBER_IN_SYNC | MEMBER_ASYNC);
	const holder_set empty = view->wiped |
	                         with_bits(ev, ev->serving.replicas.before->unready, UNREADY_EMPTY);
	struct side_view *side = &view->sides[view->nsides++];

	side->leader = sem->has_leader ? up & 1u << d->leader : 0;
	side->accepts_writes = d->accepts_writes;
	side->sources = find_sources(ev, d, up & ~empty);
	side->receivers = copies;
	side->catch_up = following | (copies & empty); /* an empty replica only runs once it is filled */
	side->backups = reached & view->backups & (d->accepts_writes ? ~0u : empty);
	side->overwrites = (sem->has_leader || sem->discards_side) && (d->accepts_writes || d->is_forced);
	if (sem->returns_without == WITHOUT_WRITES)
		side->catch_up &= empty | with_bits(ev, ev->serving.replicas.events, REPLICA_COMPLETED);
	if (d->accepts_writes)
		find_acknowledgers(ev, d, up, side);
}

static void add_sides(const struct eval *ev, uint16_t old_leader, struct shard_view *view)
{
	const struct decision reported = {
		ev->serving.members_before,
		ev->settled.members,
		old_leader,
		ev->serving.leader,
		ev->serving.view.viewpoint,
		ev->settled.config.mode,
		ev->serving.writes != AVAILABLE_NO,
		ev->serving.how.recovery_forced || ev->serving.how.elected_early,
	};

	add_side(ev, &reported, view);
	for (uint16_t k = 0; k < ev->split.nsides; k++) {
		const struct split_side *r = &ev->split.sides[k];
		const struct config *settled = &ev->settled.other_sides[k];
		const struct decision other = {
			k < ev->serving.nother_sides ? r->config.members : NULL,
			settled->members,
			r->config.leader,
			settled->leader,
			r->quorum.viewpoint,
			settled->mode,
			true,
			false,
		};

		if (view->nsides == WRITES_MAX_REPLICAS)
			abort();
		if (r->accepts_writes)
			add_side(ev, &other, view);
		else
			view->nsides++; /* it keeps its writes, and copies nothing */
	}
	if (ev->serving.how.recovery_forced && view->sem->returns_without != WITHOUT_WRITES)
		view->sides->catch_up |= with_bits(ev, ev->settled.members, MEMBER_IN_SYNC) &
		                         ~with_role(ev, ROLE_WITNESS);
	if (!ev->serving.how.restored)
		return;
	view->sides->sources = view->backups & ~view->killed;
	view->sides->catch_up |= with_bits(ev, ev->serving.members_before, MEMBER_IN_SYNC);
	view->sides->overwrites = true;
}

/* The engine keeps a transition, with its events, through later steps that change nothing. */
static holder_set killed_by(const struct model *m, const struct step *step)
{
	holder_set set = 0;

	ARRAY_EACH(a, step->actions, step->nactions)
		for (uint32_t i = 0; i < shard_size(m, 0); i++)
			if (a->verb == VERB_KILL && a->place == shard_places(m, 0)[i])
				set |= 1u << i;
	return set;
}

static void read_view(const struct eval *ev, holder_set killed_now, uint16_t old_leader, struct shard_view *ret)
{
	*ret = (struct shard_view){.sem = ev->serving.class->sem, .n = ev->serving.class->n};
	ret->backups = with_role(ev, ROLE_BACKUP);
	ret->running = running_replicas(ev);
	ret->killed = with_bits(ev, ev->serving.replicas.faults_marked, GONE_LOST);
	ret->drained = with_bits(ev, ev->serving.replicas.faults_marked, GONE_DOWN) & ~ret->killed;
	ret->restarted = with_bits(ev, ev->serving.replicas.events, REPLICA_RESTARTED) & killed_now;
	ret->wiped = with_bits(ev, ev->serving.replicas.events, REPLICA_REPLACED) & killed_now;
	if (ret->sem->empty == EMPTY_WIPES) /* these have copied an empty leader */
		ret->wiped |= with_bits(ev, ev->settled.unready, UNREADY_EMPTY) & ~ret->drained;
	for (uint16_t i = 0; i < ev->serving.class->n; i++)
		ret->reach[i] = reached_by(ev, i);
	add_sides(ev, old_leader, ret);
}

void shard_view_read(const struct state *s, struct shard_view *ret)
{
	const struct eval *ev = transition_eval(s->engine, s->at[0]);

	read_view(ev, 0, ev->serving.config.leader, ret);
}

/* ---- steps ---- */

/* Members are told apart by their machines, so that this doesn't depend on the engine's lists. */
static struct member_view view_member(const struct state *s, const struct model *was, uint32_t member)
{
	const domain_id place = shard_places(s->model, 0)[member];
	const bool can_copy = !state_gone(s, place) && role_info[shard_roles(s->model, 0)[member]].holds_data;
	struct member_view view = {0};

	for (uint32_t i = 0; i < shard_size(was, 0); i++) {
		const domain_id other = shard_places(was, 0)[i];

		if (other == place && shard_roles(was, 0)[i] == shard_roles(s->model, 0)[member])
			return (struct member_view){.was = 1u << i};
		if (other == place)
			view.was = 1u << i;
		if (can_copy && state_connected(s, place, other))
			view.reaches |= 1u << i;
	}
	return view;
}

/* The engine still has the evaluation if it was the last one. It had `nknown` transitions before. */
static const struct eval *evaluation_of(struct engine *e, transition_id t, size_t nknown)
{
	if (t < nknown || t + 1 != e->transitions.len)
		return transition_eval(e, t);
	const struct step_input input = transition_input(e, t);

	e->eval.serving.replicas.before = &e->shard_states.at[e->transitions.at[t]->before];
	e->eval.serving.replicas.faults_marked = input.faults;
	e->eval.serving.replicas.events = input.events;
	e->eval.serving.replicas.partition = input.partition;
	return &e->eval;
}

static void assert_invariants(const struct eval *ev)
{
	const char *violated = step_check(ev);

	if (!violated)
		return;
	fprintf(stderr, "an invariant is violated: %s\n", violated);
	abort();
}

/* `view` is from before the change, and `leader` the machine that led then. */
static void follow_change(const struct state *s, const struct model *was, domain_id leader, struct writes *w,
                          struct shard_view *view)
{
	const struct eval *ev = transition_eval(s->engine, s->at[0]);
	const bool is_same_leader = shard_places(s->model, 0)[ev->serving.config.leader] == leader;
	struct member_view members[WRITES_MAX_REPLICAS];

	for (uint32_t i = 0; i < ev->serving.class->n; i++)
		members[i] = view_member(s, was, i);
	writes_follow_change(w, view, members, ev->serving.class->n);
	read_view(ev, 0, is_same_leader ? ev->serving.config.leader : WRITES_MAX_REPLICAS, view);
	writes_follow_step(w, view);
}

/* As state_step(), which evaluates a shard with its old members first, and then with the new ones. */
void shard_view_step(struct state *s, const struct step *step, bool is_last, struct writes *w, struct shard_view *ret)
{
	const struct model *was = s->model;
	const size_t nknown = s->engine->transitions.len;

	s->revisits_shards = is_last;
	state_plan(s, step, 1);
	find_affected_shards(s, state_apply_actions(s, NULL));
	move_affected_shards(s, NULL);
	s->revisits_shards = false;

	const struct eval *ev = evaluation_of(s->engine, s->at[0], nknown);
	const domain_id leader = shard_places(was, 0)[ev->serving.leader];

	assert_invariants(ev);
	read_view(ev, killed_by(was, step), ev->serving.config.leader, ret);
	writes_follow_step(w, ret);
	state_end(s, NULL);
	if (s->model != was)
		follow_change(s, was, leader, w, ret);
}

const struct outcome *shard_view_outcome(const struct state *s)
{
	return transition_outcome(s->engine, s->at[0]);
}

static uint64_t hash_members(const struct model *m)
{
	const uint32_t n = shard_size(m, 0);
	const uint64_t places = hash_bytes(shard_places(m, 0), n * sizeof(domain_id));
	const uint64_t homes = m->homes ? hash_bytes(m->homes, n * sizeof(domain_id)) : places;

	return hash_mix(hash_mix(places) + homes) + hash_bytes(shard_roles(m, 0), n);
}

uint64_t shard_view_hash_state(const struct state *s)
{
	const struct state_key *key =
		&s->engine->shard_state_keys.at[s->engine->transitions.at[s->at[0]]->after];
	uint64_t hash = hash_mix(hash_bytes(key->bytes, key->len)) + hash_members(s->model);

	hash = hash_mix(hash) + hash_bytes(s->mark, s->model->ndomains);
	VEC_EACH(cut, &s->cuts)
		hash += hash_bytes(cut, sizeof(*cut));
	if (s->repairs)
		VEC_EACH(given_up, &s->repairs->pairs)
			hash += hash_mix(*given_up);
	return hash;
}
