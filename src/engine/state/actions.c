/* actions - the effect of each action on marks and partitions */
#include <stdlib.h>
#include <string.h>

#include "engine/state/state_p.h"

/* ---- marks ---- */

static void change_mark(struct state *s, struct step_record *r, place_id p, enum mark mark)
{
	const bool was_last = marks_is_last(s, p);

	vec_push(&r->marks, (struct mark_change){p, s->mark[p], was_last});
	marks_set(s, p, mark, was_last || s->mark[p] == MARK_NONE);
	if (place_partner(s->model, p) && s->cuts.len) /* its partner may be isolated */
		r->segments_changed = s->segments_stale = true;
}

static bool has_stopped_replicas(const struct state *s)
{
	CLEANUP(vec_release) disrupted_list disrupted = {0};

	list_disrupted(s, &s->population, &disrupted);
	VEC_EACH(t, &disrupted) {
		const struct shard_state *c = state_after(s->engine, t->at);

		for (uint16_t k = 0; c->unready && k < c->class->n; k++)
			if (c->unready[k] & UNREADY_STOPPED)
				return true;
	}
	return false;
}

bool state_has_stopped_in(const struct state *s, place_id p)
{
	if (place_is_network(s->model, p) || !has_stopped_replicas(s))
		return false;
	for (uint32_t shard = 0; shard < s->model->nshards; shard++) {
		const struct shard_state *c = state_after(s->engine, s->at[shard]);

		for (uint32_t i = 0; c->unready && i < shard_size(s->model, shard); i++)
			if ((c->unready[i] & UNREADY_STOPPED) &&
			    place_covers(s->model, p, shard_places(s->model, shard)[i]))
				return true;
	}
	return false;
}

/* A network has nothing to hand over, so draining it equals killing it. */
static enum mark mark_of_action(const struct state *s, const struct action *a)
{
	return a->verb == VERB_KILL || place_is_network(s->model, a->place) ? MARK_KILLED :
	                                                                      MARK_DRAINED;
}

/* Returns what an action would do to the mark of a place. */
static enum effect predict_mark(const struct state *s, const struct action *a)
{
	enum mark mark = s->mark[a->place];

	if (a->verb == VERB_HEAL)
		return mark != MARK_NONE || state_has_stopped_in(s, a->place) ? EFFECT_DONE :
		                                                                EFFECT_NO_MARK;
	if (mark_of_action(s, a) == MARK_KILLED)
		return mark == MARK_KILLED ? EFFECT_ALREADY : EFFECT_DONE;
	return mark == MARK_NONE ? EFFECT_DONE : mark == MARK_KILLED ? EFFECT_KILLED : EFFECT_ALREADY;
}

/* ---- slow domains ---- */

static void save_slow_marks(const struct state *s, struct step_record *r)
{
	for (size_t i = 0; !r->slow_saved && i < s->slow.len; i++)
		vec_push(&r->slow, s->slow.at[i]);
	r->slow_saved = true;
}

/* Ends the slow mark of a place, or of all places. */
static void end_slow_marks(struct state *s, struct step_record *r, place_id p)
{
	if (!s->slow.len)
		return;
	save_slow_marks(s, r);
	VEC_KEEP(mark, &s->slow, p != NO_PLACE && mark->place != p);
}

void restore_slow_marks(struct state *s, const struct step_record *r)
{
	if (!r->slow_saved)
		return;
	vec_clear(&s->slow);
	for (size_t i = 0; i < r->slow.len; i++)
		vec_push(&s->slow, r->slow.at[i]);
}

/* ---- partitions ---- */

static size_t find_cut(const struct state *s, place_id a, place_id b)
{
	const struct cut *c = s->cuts.at;
	size_t i = 0;

	while (i < s->cuts.len && (c[i].place != a || c[i].other != b) &&
	       (c[i].place != b || c[i].other != a))
		i++;
	return i;
}

static void save_cuts(const struct state *s, struct step_record *r)
{
	r->segments_changed = true;
	if (r->cuts_saved)
		return;
	r->cuts_saved = true;
	for (size_t i = 0; i < s->cuts.len; i++)
		vec_push(&r->cuts, s->cuts.at[i]);
}

/* Collects everything that separates domains: partitions, and networks that are down. */
static void collect_cuts(struct state *s)
{
	const struct model *m = s->model;

	vec_clear(&s->all_cuts);
	for (size_t i = 0; i < s->cuts.len; i++)
		vec_push(&s->all_cuts, s->cuts.at[i]);
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (place_is_network(s->model, p) && s->mark[p] == MARK_KILLED)
			vec_push(&s->all_cuts, (struct cut){p, .other = NO_PLACE});
	VEC_EACH(cut, &s->all_cuts) {
		const place_id partner = cut->other == NO_PLACE ? place_partner(m, cut->place) : ROOT;

		cut->spares_redundant = partner && !state_is_out_of_service(s, partner);
	}
}

static void rebuild_segments(struct state *s)
{
	collect_cuts(s);
	segments_rebuild(&s->segments, s->model, s->all_cuts.at, s->all_cuts.len);
	s->segments_stale = false;
}

/* A step may have hundreds of joins, so segments are only recomputed when they are needed. */
static bool add_cut_to_segments(struct state *s, place_id a, place_id b)
{
	if (s->segments_stale)
		rebuild_segments(s);
	/* for one of a pair, this only tests the limit, since its effect depends on the other */
	s->segments_stale = place_partner(s->model, a);
	return segments_add(&s->segments, s->model, &(struct cut){a, .other = b});
}

void restore_cuts(struct state *s, const struct step_record *r)
{
	if (r->cuts_saved) {
		vec_clear(&s->cuts);
		for (size_t i = 0; i < r->cuts.len; i++)
			vec_push(&s->cuts, r->cuts.at[i]);
	}
	if (!r->segments_changed)
		return;
	rebuild_segments(s);
	vec_clear(&s->down_at_cut);
	VEC_EACH(d, &r->down_at_cut)
		vec_push(&s->down_at_cut, *d);
	segments_count_reached(&s->segments, s->origin->model, &s->down_at_cut);
}

void weigh_sides(struct state *s, struct step_record *r)
{
	vec_clear(&r->down_at_cut);
	VEC_EACH(d, &s->down_at_cut)
		vec_push(&r->down_at_cut, *d);
	vec_clear(&s->down_at_cut);
	for (domain_id d = 0; s->segments.n > 1 && d < s->model->ndomains; d++)
		if (s->gone[d])
			vec_push(&s->down_at_cut, d);
	segments_count_reached(&s->segments, s->origin->model, &s->down_at_cut);
}

/* ---- predictions ---- */

/* Returns whether a `heal` does more than end slow marks. */
static bool heals_more(const struct state *s, place_id p)
{
	uint32_t nplaces = s->model->ndomains + s->model->nshared;

	if (p != NO_PLACE)
		return predict_mark(s, &(struct action){.verb = VERB_HEAL, .place = p}) == EFFECT_DONE;
	return state_count_marks(s, MARK_NONE) < nplaces || has_stopped_replicas(s);
}

static enum effect predict_heal(const struct state *s, const struct action *a)
{
	bool slow = a->place == NO_PLACE ? s->slow.len > 0 : state_slow_mark(s, a->place) != NULL;

	return slow || heals_more(s, a->place) ? EFFECT_DONE : EFFECT_NO_MARK;
}

/* A network has no disks, so replacing it only brings it back. */
static enum effect predict_replace(const struct state *s, const struct action *a)
{
	if (place_is_network(s->model, a->place) && s->mark[a->place] == MARK_NONE)
		return EFFECT_NO_MARK;
	return EFFECT_DONE;
}

static enum effect predict_cut(const struct state *s, const struct action *a)
{
	bool is_cut = find_cut(s, a->place, a->other) < s->cuts.len, joins = a->verb == VERB_JOIN;

	return is_cut == joins ? EFFECT_DONE : joins ? EFFECT_NO_CUT : EFFECT_ALREADY;
}

/* The result is only known after the step. */
static enum effect predict_command(const struct state *s, const struct action *a)
{
	(void)s, (void)a;
	return EFFECT_DONE;
}

static enum effect predict_slow(const struct state *s, const struct action *a)
{
	const struct slow_mark *now = state_slow_mark(s, a->place);

	if (s->mark[a->place] != MARK_NONE)
		return EFFECT_DOWN;
	if (!a->late_ms)
		return now ? EFFECT_DONE : EFFECT_NOT_SLOW;
	return now && now->late_ms == a->late_ms && now->disk == a->disk ? EFFECT_ALREADY : EFFECT_DONE;
}

static bool has_incomplete_members(const struct state *s)
{
	for (transition_id at = 0; at < s->population.shards.len; at++)
		if (s->population.shards.at[at] && transition_outcome(s->engine, at)->incomplete)
			return true;
	return false;
}

static enum effect predict_repair(const struct state *s, const struct action *a)
{
	(void)a;
	if (has_incomplete_members(s))
		return EFFECT_DONE;
	for (domain_id d = 1; d < s->model->ndomains; d++)
		if (s->gone[d] & GONE_DOWN)
			return EFFECT_DONE;
	return has_stopped_replicas(s) || s->segments.n > 1 ? EFFECT_ONLY_STOPPED : EFFECT_NOTHING_DOWN;
}

/* ---- execution ---- */

static enum effect do_mark(struct state *s, struct step_record *r, const struct action *a)
{
	if (place_is_network(s->model, a->place)) {
		if (!add_cut_to_segments(s, a->place, NO_PLACE))
			return EFFECT_TOO_MANY;
		r->segments_changed = true;
	}
	change_mark(s, r, a->place, mark_of_action(s, a));
	return EFFECT_DONE;
}

/* Returns whether the place had no mark before the step and was killed in it. */
static bool was_killed_now(const struct state *s, const struct step_record *r, place_id p)
{
	for (size_t i = 0; s->mark[p] == MARK_KILLED && i < r->marks.len; i++)
		if (r->marks.at[i].place == p)
			return r->marks.at[i].was == MARK_NONE;
	return false;
}

static enum effect do_heal(struct state *s, struct step_record *r, const struct action *a)
{
	uint32_t nplaces = s->model->ndomains + s->model->nshared;
	place_id from = a->place == NO_PLACE ? 0 : a->place;
	place_id to = a->place == NO_PLACE ? nplaces : a->place + 1;

	end_slow_marks(s, r, a->place);
	if (!heals_more(s, a->place))
		return EFFECT_DONE;
	if (!r->heals)
		r->meets_stopped = has_stopped_replicas(s);
	r->heals = true;
	if (r->meets_stopped)
		marks_add_event(s, from, REPLICA_HEALED);
	for (place_id p = from; p < to; p++) {
		if (s->mark[p] == MARK_NONE)
			continue;
		if (was_killed_now(s, r, p))
			marks_add_event(s, p, REPLICA_RESTARTED);
		if (place_is_network(s->model, p))
			r->segments_changed = s->segments_stale = true;
		change_mark(s, r, p, MARK_NONE);
	}
	return EFFECT_DONE;
}

/* What still runs in the place is killed first, without a chance to hand over its writes. */
static enum effect do_replace(struct state *s, struct step_record *r, const struct action *a)
{
	if (s->mark[a->place] == MARK_NONE)
		change_mark(s, r, a->place, MARK_KILLED);
	marks_add_event(s, a->place, REPLICA_REPLACED);
	return do_heal(s, r, a);
}

static enum effect do_slow(struct state *s, struct step_record *r, const struct action *a)
{
	save_slow_marks(s, r);
	end_slow_marks(s, r, a->place);
	if (a->late_ms)
		vec_push(&s->slow, (struct slow_mark){a->place, a->late_ms, a->disk});
	return EFFECT_DONE;
}

/* Carried out for each shard after all other actions. */
static enum effect do_command(struct state *s, struct step_record *r, const struct action *a)
{
	(void)s;
	if (action_restores_elsewhere(a))
		r->changes = true;
	else
		r->commands = true;
	return EFFECT_DONE;
}

/* Carried out after all other actions by membership.c. */
static enum effect do_change(struct state *s, struct step_record *r, const struct action *a)
{
	(void)s, (void)a;
	r->changes = true;
	return EFFECT_DONE;
}

/* Members that are back get what they lack with the step, and lost ones are replaced after it. */
static enum effect do_repair(struct state *s, struct step_record *r, const struct action *a)
{
	ARRAY_EACH(sv, s->model->services, s->model->nservices)
		r->completes |= sv->sem.returns_without != WITHOUT_NOTHING;
	r->commands |= r->completes;
	r->changes |= action_lets_time_pass(a);
	return EFFECT_DONE;
}

static enum effect do_cut(struct state *s, struct step_record *r, const struct action *a)
{
	if (!add_cut_to_segments(s, a->place, a->other))
		return EFFECT_TOO_MANY;
	save_cuts(s, r);
	vec_push(&s->cuts, (struct cut){a->place, .other = a->other});
	return EFFECT_DONE;
}

static enum effect do_join(struct state *s, struct step_record *r, const struct action *a)
{
	size_t at = find_cut(s, a->place, a->other);

	save_cuts(s, r);
	memmove(&s->cuts.at[at], &s->cuts.at[at + 1], (s->cuts.len - at - 1) * sizeof(*s->cuts.at));
	s->cuts.len--;
	s->segments_stale = true;
	return EFFECT_DONE;
}

/* ---- table of actions ---- */

static const struct verb_row {
	enum effect (*predict)(const struct state *s, const struct action *a);
	enum effect (*act)(struct state *s, struct step_record *r, const struct action *a);
} verb_rows[VERBS] = {
	[VERB_KILL] = {predict_mark, do_mark},          [VERB_DRAIN] = {predict_mark, do_mark},
	[VERB_HEAL] = {predict_heal, do_heal},          [VERB_REPLACE] = {predict_replace, do_replace},
	[VERB_RESTORE] = {predict_command, do_command}, [VERB_CUT] = {predict_cut, do_cut},
	[VERB_ISOLATE] = {predict_cut, do_cut},         [VERB_JOIN] = {predict_cut, do_join},
	[VERB_ACCEPT] = {predict_command, do_command},  [VERB_ADD] = {predict_command, do_change},
	[VERB_REMOVE] = {predict_command, do_change},   [VERB_STOP] = {predict_command, do_command},
	[VERB_REPAIR] = {predict_repair, do_repair},    [VERB_SLOW] = {predict_slow, do_slow},
};

bool verb_is_command(enum verb verb)
{
	return verb_rows[verb].predict == predict_command;
}

enum effect state_predict_effect(const struct state *s, const struct action *a)
{
	return verb_rows[a->verb].predict(s, a);
}

void apply_actions(struct state *s, struct step_record *r, enum effect *effects)
{
	for (uint32_t i = 0; i < r->step.nactions; i++) {
		const struct action *a = &r->step.actions[i];
		/* a repair comes last: change_members() finds out whether anything is down then */
		enum effect effect = a->verb == VERB_REPAIR ? EFFECT_DONE : state_predict_effect(s, a);

		if (effect == EFFECT_DONE)
			effect = verb_rows[a->verb].act(s, r, a);
		if (effects)
			effects[i] = effect;
	}
	/*
	 * An undo rebuilds the segments, and its saved limits need the same numbers as now. These
	 * depend on the order of the cuts, in which a rebuild puts networks last.
	 */
	if (s->segments_stale || (r->segments_changed && model_has_networks(s->model))) {
		rebuild_segments(s);
	} else if (r->segments_changed) {
		collect_cuts(s);
		segments_find_reachable(&s->segments, s->model, s->all_cuts.at, s->all_cuts.len);
	}
}
