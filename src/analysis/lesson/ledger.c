/* ledger - follows the writes of a lesson through the decisions of the engine. */
#include "analysis/lesson/ledger.h"

#include <string.h>

#include "analysis/lesson/beats.h"
#include "analysis/lesson/ledger_quorums_p.h"
#include "engine/evaluate.h"
#include "model/service.h"

replica_set ledger_replica_at(const struct shard_ledger *sl, domain_id place)
{
	for (uint32_t i = 0; i < sl->nreplicas; i++)
		if (sl->places[i] == place)
			return only_replica(i);
	return 0;
}

const struct ledger_write *ledger_last_write(const struct shard_ledger *sl, replica_set replicas)
{
	for (size_t i = sl->writes.len; i-- > 0;)
		if (sl->writes.at[i].holders & replicas)
			return &sl->writes.at[i];
	return NULL;
}

const struct shard_ledger *ledger_of_shard(const struct ledger *l, uint32_t shard)
{
	VEC_EACH(sl, &l->shards)
		if (sl->shard == shard)
			return sl;
	return NULL;
}

static bool is_alive(const struct ledger_write *w)
{
	return w->fate == WRITE_CONFIRMED || w->fate == WRITE_OFFLINE;
}

/* ---- what the engine says about the replicas ---- */

static void read_replica(struct shard_ledger *sl, const struct state *s,
                         const struct shard_why *why, uint32_t i)
{
	const struct replica_why *r = &why->replicas[i];
	const uint8_t gone = state_gone(s, r->place);
	const uint32_t side = why->outcome.split ? MAX(r->side, r->follows_side) : r->live;

	sl->places[i] = r->place;
	if (r->configured_role == ROLE_BACKUP)
		sl->backups |= only_replica(i);
	else if (r->configured_role != ROLE_ARBITER)
		sl->loggers |= only_replica(i);
	if (r->empty)
		sl->empty |= only_replica(i);
	if (r->empty && !gone && !r->cut_off && sl->accepts_writes)
		sl->refilling |= only_replica(i);
	if (gone & GONE_LOST)
		sl->failed |= only_replica(i);
	else if (side)
		sl->sides[side - 1].members |= only_replica(i);
	else if (!r->cut_off && !r->empty)
		sl->stopped |= only_replica(i);
}

static void read_replicas(struct shard_ledger *sl, const struct state *s,
                          const struct shard_why *why)
{
	const struct outcome *o = &why->outcome;
	const bool has_leader = shard_semantics(why->model, why->shard)->has_leader;

	*sl = (struct shard_ledger){.shard = why->shard,
	                            .writes = sl->writes,
	                            .nreplicas = why->nreplicas,
	                            .nsides = o->split ? o->sides : 1,
	                            .accepts_writes = availability_serves(o->writes)};
	for (uint32_t i = 0; i < why->nreplicas; i++)
		read_replica(sl, s, why, i);
	for (uint32_t i = 0; i < sl->nsides; i++) {
		const uint16_t leader = o->split ? why->speakers[i] : o->leader;

		sl->sides[i].leader = has_leader && sl->accepts_writes ? leader : NO_PEER;
	}
}

/* Returns the same machines, after a step that may have changed the members. */
static replica_set carry_over(replica_set set, const struct shard_ledger *was,
                              const struct shard_ledger *sl)
{
	replica_set now = 0;

	for (uint32_t i = 0; i < was->nreplicas; i++)
		if (set & only_replica(i))
			now |= ledger_replica_at(sl, was->places[i]);
	return now;
}

/* ---- copying and losing writes ---- */

static void copy_writes(struct shard_ledger *sl, replica_set from, replica_set to)
{
	VEC_EACH(w, &sl->writes)
		if ((is_alive(w) || w->fate == WRITE_UNCONFIRMED) && (w->holders & from))
			w->holders |= to & sl->loggers;
}

static void drop_unconfirmed_but(struct shard_ledger *sl, replica_set keepers)
{
	VEC_EACH(w, &sl->writes)
		if (w->fate == WRITE_UNCONFIRMED && !(w->holders & keepers))
			w->fate = WRITE_REFUSED;
}

static void lose_all_but(struct shard_ledger *sl, replica_set keepers)
{
	drop_unconfirmed_but(sl, keepers);
	VEC_EACH(w, &sl->writes)
		if (is_alive(w) && !(w->holders & keepers))
			w->fate = WRITE_LOST;
}

static void update_fates(struct shard_ledger *sl)
{
	lose_all_but(sl, sl->loggers | sl->backups);
	VEC_EACH(w, &sl->writes) {
		if (!is_alive(w))
			continue;
		w->fate = w->holders & ~sl->failed ? WRITE_CONFIRMED : WRITE_OFFLINE;
		w->only_on = NO_DOMAIN;
		for (uint32_t i = 0; i < sl->nreplicas; i++)
			if (w->holders == only_replica(i))
				w->only_on = sl->places[i];
	}
}

/* Without a leader, every member passes its writes on. */
static replica_set sources_of(const struct ledger_side *side)
{
	return side->leader == NO_PEER ? side->members : only_replica(side->leader);
}

static void catch_up(struct shard_ledger *sl)
{
	ARRAY_EACH(side, sl->sides, sl->nsides) {
		copy_writes(sl, sources_of(side) & sl->loggers, side->members);
		VEC_EACH(w, &sl->writes)
			if (w->fate == WRITE_LOST || w->fate == WRITE_REFUSED)
				w->holders &= ~side->members;
	}
	update_fates(sl);
}

replica_set ledger_find_lagging(const struct ledger *l, const struct shard_ledger *sl)
{
	replica_set lagging = sl->refilling;

	ARRAY_EACH(side, sl->sides, l->has_new_write ? 0 : sl->nsides)
		VEC_EACH(w, &sl->writes)
			if (is_alive(w) && (w->holders & sources_of(side) & sl->loggers))
				lagging |= side->members & ~w->holders;
	return lagging & sl->loggers;
}

static bool lacks_a_write(const struct shard_ledger *sl, const struct ledger_side *side)
{
	VEC_EACH(w, &sl->writes)
		if (is_alive(w) && !(w->holders & side->members))
			return true;
	return false;
}

/*
 * Returns whether a write is lost or offline, or the sides of a split brain have diverged. Sides
 * without leaders merge their writes, so these conflict only if several have written.
 */
static bool shows_damage(const struct shard_ledger *sl)
{
	uint32_t nlacking = 0;

	VEC_EACH(w, &sl->writes)
		if (w->fate == WRITE_LOST || w->fate == WRITE_OFFLINE)
			return true;
	ARRAY_EACH(side, sl->sides, sl->nsides)
		nlacking += lacks_a_write(sl, side);
	return sl->nsides > 1 && nlacking >= (sl->sides->leader == NO_PEER ? sl->nsides : 1);
}

static void compare_with_verdict(struct shard_ledger *sl, const struct state *s)
{
	const struct outcome *o = state_outcome(s, sl->shard);

	sl->has_unseen_loss = (o->split || o->loss.verdict != DATA_SAFE) && !shows_damage(sl);
}

/* ---- quorums ---- */

static replica_set find_voters(const struct responders *a)
{
	replica_set voters = 0;

	for (uint32_t i = 0; i < a->n; i++)
		if (a->may[i] & RESPONDS_TO_READS)
			voters |= only_replica(i);
	return voters;
}

/* Returns the smallest of the read quorums with the fewest of `holders`, or the empty set. */
static replica_set find_unluckiest_readers(const struct responders *a, replica_set holders)
{
	const replica_set voters = find_voters(a);
	replica_set best = 0;
	int best_rank = 0;

	for (replica_set part = 1; part <= voters; part++) {
		const int rank = __builtin_popcount(part & holders) * a->n + __builtin_popcount(part);

		if ((part & ~voters) || (best && rank >= best_rank) ||
		    !replicas_are_quorum(a, EXPR_READ, part))
			continue;
		best = part;
		best_rank = rank;
	}
	return best;
}

static bool has_held_election(const struct shard_ledger *sl, const struct shard_ledger *was,
                              const struct shard_why *why)
{
	const replica_set leader = only_replica(sl->sides->leader);

	return leader && leader != carry_over(only_replica(was->sides->leader), was, sl) &&
	       semantics_elect_leader(shard_semantics(why->model, why->shard));
}

/* Sets `overlap` and `outvoted`. Call it before a new leader gets the writes of its voters. */
static void compare_quorums(struct shard_ledger *sl, const struct ledger *l, bool has_elected)
{
	const struct ledger_write *last = ledger_last_write(sl, sl->loggers);
	struct responders a;

	if (sl->nsides > 1 || !last || last->side || !is_alive(last))
		return;
	responders_find(state_engine(l->state), state_transition(l->state, sl->shard), &a);
	const replica_set voters = find_voters(&a) & sl->sides->members;
	const replica_set gone = ~(sl->sides->members | sl->stopped);

	if (has_elected && (last->holders & only_replica(sl->sides->leader)) &&
	    state_outcome(l->state, sl->shard)->loss.verdict == DATA_SAFE)
		sl->outvoted = voters & sl->loggers & ~last->holders;
	if (!l->has_new_write || last->number != l->last_number || !(last->holders & gone) || sl->empty)
		return;
	if (has_elected)
		sl->overlap = (struct ledger_overlap){last->holders, voters};
	else if (!a.has_leader && a.reads)
		sl->overlap = (struct ledger_overlap){last->holders,
		                                      find_unluckiest_readers(&a, last->holders)};
}

/* ---- a step ---- */

/* Members that were empty have been filled before the step, and new ones are filled in it. */
static void carry_writes(struct shard_ledger *sl, const struct shard_ledger *was)
{
	const replica_set known = carry_over(~was->empty, was, sl);

	VEC_EACH(w, &sl->writes) {
		const bool is_copied = is_alive(w) && (w->holders & sources_of(was->sides) & was->loggers);

		w->holders = carry_over(w->holders, was, sl);
		if (is_copied)
			w->holders |= (sl->loggers | sl->backups) & ~known;
		w->holders &= ~sl->empty;
	}
}

/* A replica that shuts down cleanly sends its last writes to its side. */
static void hand_over(struct shard_ledger *sl, const struct shard_ledger *was)
{
	ARRAY_EACH(side, was->sides, was->nsides) {
		const replica_set members = carry_over(side->members | was->empty, was, sl);

		copy_writes(sl, members & sl->stopped & sl->loggers, members & ~sl->failed & ~sl->empty);
	}
}

/* An election finds the newest writes of the voters. A standby continues from its own data. */
static void inform_leaders(struct shard_ledger *sl, const struct shard_why *why)
{
	const bool elects = semantics_elect_leader(shard_semantics(why->model, why->shard));

	if (!elects && sl->nsides == 1 && sl->sides->leader != NO_PEER)
		drop_unconfirmed_but(sl, only_replica(sl->sides->leader));
	if (why->step_data != DATA_SAFE && !elects)
		return;
	ARRAY_EACH(side, sl->sides, sl->nsides)
		copy_writes(sl, side->members & sl->loggers, only_replica(side->leader));
}

static void follow_step(struct shard_ledger *sl, const struct ledger *l)
{
	const struct state *s = l->state;
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, sl->shard);
	const struct shard_ledger was = *sl;
	const struct ledger_side *side = sl->sides;

	read_replicas(sl, s, &why);
	carry_writes(sl, &was);
	sl->caught_up = carry_over(was.caught_up, &was, sl) & ~sl->empty;
	const replica_set old_side = carry_over(was.sides->members, &was, sl);

	if (why.need_freezes)
		sl->unnoticed = (old_side | carry_over(was.unnoticed, &was, sl)) & ~side->members;
	if (why.outcome.restored || why.outcome.overwritten)
		lose_all_but(sl, sl->backups);
	if (why.outcome.restored)
		copy_writes(sl, sl->backups, side->members);
	if (why.sides_met && !why.outcome.split)
		lose_all_but(sl, side->leader == NO_PEER ? old_side : sources_of(side));
	if (why.step_data == DATA_SAFE)
		hand_over(sl, &was);
	compare_quorums(sl, l, has_held_election(sl, &was, &why));
	inform_leaders(sl, &why);
	if (sl->nsides == 1 && side->leader != NO_PEER)
		lose_all_but(sl, sources_of(side));
	update_fates(sl);
	compare_with_verdict(sl, s);
}

static bool can_follow(const struct model *m, uint32_t shard)
{
	const uint32_t n = shard_size(m, shard);
	const struct semantics *sem = shard_semantics(m, shard);

	if (n > LEDGER_REPLICAS || shard_copies(m, shard) < n || sem->min_fragments != 1 ||
	    sem->data_in != DATA_IN_MEMBERS)
		return false;
	for (uint32_t i = 0; i < n; i++)
		for (uint32_t k = 0; k < i; k++)
			if (shard_places(m, shard)[i] == shard_places(m, shard)[k])
				return false;
	return true;
}

static bool changes_own_members(const struct state *s, const struct shard_ledger *sl)
{
	const struct model *m = engine_model(state_engine(s));
	const uint32_t n = shard_size(m, sl->shard);

	return n != sl->nreplicas ||
	       memcmp(shard_places(m, sl->shard), sl->places, n * sizeof(domain_id)) != 0;
}

/*
 * The engine lets a shard settle between two steps, so only a new write can be on its way. A change
 * of members waits for that one, too.
 */
void ledger_take_step(struct ledger *l, const struct step *step)
{
	CLEANUP(free_pointer) enum effect *effects = xcalloc(step->nactions + 1ul, sizeof(*effects));

	state_step(l->state, step, effects);
	if (l->after_step)
		l->after_step(l->context, l->state, step, effects);
	VEC_EACH(sl, &l->shards) {
		sl->caught_up = ledger_find_lagging(l, sl);
		if (!l->has_new_write || changes_own_members(l->state, sl))
			catch_up(sl);
		if (can_follow(engine_model(state_engine(l->state)), sl->shard))
			follow_step(sl, l);
		else
			vec_free(&sl->writes);
	}
	VEC_KEEP(sl, &l->shards, sl->writes.len > 0);
	l->has_new_write = false;
}

/* ---- a write ---- */

/* The sides of a split brain get their letters in the order of their first members. */
static void add_write(struct shard_ledger *sl, const struct ledger *l)
{
	struct ledger_write w = {.number = l->last_number, .only_on = NO_DOMAIN};

	if (!sl->accepts_writes) {
		const struct write_beats beats = write_beats_find(l, sl);

		w.fate = write_is_waiting(&beats) ? WRITE_UNCONFIRMED : WRITE_REFUSED;
		w.holders = write_is_waiting(&beats) ? beats.proposed & sl->loggers : 0;
		vec_push(&sl->writes, w);
		return;
	}
	w.fate = WRITE_CONFIRMED;
	for (uint32_t first = 0, n = 0; first < sl->nreplicas; first++)
		ARRAY_EACH(side, sl->sides, sl->nsides) {
			if ((side->members & -side->members) != only_replica(first))
				continue;
			w.side = (char)(sl->nsides > 1 ? 'a' + n++ : 0);
			w.holders = ledger_find_acknowledgers(l->state, sl, side) & sl->loggers;
			vec_push(&sl->writes, w);
		}
	update_fates(sl);
}

/* ---- slides ---- */

void ledger_move_on(struct ledger *l, bool writes)
{
	l->last_number += writes;
	l->has_new_write = writes;
	VEC_EACH(sl, &l->shards) {
		catch_up(sl);
		sl->outvoted = 0;
		sl->overlap = (struct ledger_overlap){0};
		sl->slide_has_write = writes;
		if (writes)
			add_write(sl, l);
		compare_with_verdict(sl, l->state);
	}
}

void ledger_open_slide(struct ledger *l, const struct lesson_step *slide)
{
	ARRAY_EACH(step, slide->steps, slide->nopening)
		ledger_take_step(l, step);
	ledger_move_on(l, slide->writes);
}

void ledger_finish_slide(struct ledger *l, const struct lesson_step *slide)
{
	if (slide->nopening == slide->nsteps)
		return;
	for (uint32_t i = slide->nopening; i < slide->nsteps; i++)
		ledger_take_step(l, &slide->steps[i]);
	if (!step_only_repairs(&slide->steps[slide->nsteps - 1]))
		return;
	VEC_EACH(sl, &l->shards)
		if (!sl->outvoted) /* or else the slide shows the moment of the election */
			catch_up(sl);
}

static void add_shard(struct ledger *l, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(l->state, shard);
	struct shard_ledger sl = {0};

	read_replicas(&sl, l->state, &why);
	vec_push(&sl.writes,
	         (struct ledger_write){.number = FIRST_WRITE, .holders = sl.loggers | sl.backups});
	update_fates(&sl);
	vec_push(&l->shards, sl);
}

void ledger_begin(struct ledger *l, struct engine *e)
{
	const struct model *m = engine_model(e);

	*l = (struct ledger){.state = state_new(e), .last_number = FIRST_WRITE};
	l->has_numbers = lesson_has_writes(m);
	ARRAY_EACH(sv, m->services, model_count_own_services(m))
		if (sv->nshards == 1 && lesson_asks_about(m, (uint32_t)(sv - m->services)) &&
		    can_follow(m, sv->first_shard))
			add_shard(l, sv->first_shard);
}

void ledger_release(struct ledger *l)
{
	VEC_EACH(sl, &l->shards)
		vec_free(&sl->writes);
	vec_free(&l->shards);
	state_free(l->state);
	l->state = NULL;
}
