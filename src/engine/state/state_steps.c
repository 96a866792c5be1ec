/* state_steps - takes, undoes and redoes steps: see engine/state.h */
#include <stdlib.h>

#include "base/mem.h"
#include "base/work_meter.h"
#include "engine/state/state_p.h"

/* Memory limit for undo data. Older steps are undone by replaying from the start. */
#define MAX_LOG_BYTES ((size_t)512 << 20)

/* ---- results of accepts and restores ---- */

static bool is_backup_there(const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);

	return shard_why_backup(&why) != NO_DOMAIN;
}

static enum effect effect_of_restore(const struct state *s, uint32_t shard)
{
	const struct outcome *o = state_outcome(s, shard);

	if (o->restored)
		return EFFECT_DONE;
	if (availability_serves(o->writes))
		return EFFECT_NOT_NEEDED;
	if (o->held)
		return EFFECT_NEED_HOLDS;
	return is_backup_there(s, shard) ? EFFECT_NO_ROOM : EFFECT_NO_BACKUP;
}

/*
 * Returns whether `promote SERVICE on DOMAIN` names a domain that is up, and the leader is
 * elsewhere.
 */
static bool is_led_from_elsewhere(const struct state *s, const struct action *a, uint32_t shard)
{
	const uint16_t leader = state_outcome(s, shard)->leader;

	if (!action_names_successor(a) || !shard_semantics(s->model, shard)->has_leader ||
	    leader >= shard_size(s->model, shard) || state_gone(s, a->place))
		return false;
	const domain_id place = shard_places(s->model, shard)[leader];

	return !state_gone(s, place) && !domain_contains(s->model, a->place, place);
}

static enum effect effect_of_accept(const struct state *s, const struct action *a, uint32_t shard)
{
	const struct outcome *o = state_outcome(s, shard);
	struct shard_why why = {.replicas = NULL};

	if (o->accepted || o->started)
		return EFFECT_DONE;
	if (availability_serves(o->writes))
		return EFFECT_NOT_NEEDED;
	state_why(s, shard, &why);
	if (why.need_stops_writes)
		return EFFECT_NEED_HOLDS;
	return is_led_from_elsewhere(s, a, shard) ? EFFECT_STILL_LED : EFFECT_NOT_ENOUGH;
}

static enum effect effect_of_stop(const struct state *s, const struct action *a, uint32_t shard)
{
	for (uint32_t i = 0; i < shard_size(s->model, shard); i++)
		if (is_for_domain(s->model, a, shard_places(s->model, shard)[i]))
			return EFFECT_DONE;
	return EFFECT_NO_MEMBER;
}

/* Returns EFFECT_DONE if any shard did it, otherwise the reason of the first that needed it. */
static enum effect effect_of_command(const struct state *s, const struct action *a)
{
	struct shard_range shards = shards_of_command(s->model, a);
	enum effect effect = EFFECT_NOT_NEEDED;

	for (uint32_t shard = shards.first; shard < shards.end; shard++) {
		enum effect here = a->verb == VERB_ACCEPT  ? effect_of_accept(s, a, shard) :
		                   a->verb == VERB_RESTORE ? effect_of_restore(s, shard) :
		                                             effect_of_stop(s, a, shard);

		if (here == EFFECT_DONE)
			return EFFECT_DONE;
		if (effect == EFFECT_NOT_NEEDED)
			effect = here;
	}
	return effect;
}

/* Returns whether a `heal` starts replicas that an earlier action of the step stops. */
static bool undoes_stop(const struct state *s, const struct step *step, const struct action *heal)
{
	for (const struct action *a = step->actions; a < heal; a++)
		for (uint32_t shard = 0; a->verb == VERB_STOP && shard < s->model->nshards; shard++)
			for (uint32_t i = 0;
			     is_for_shard(s->model, a, shard) && i < shard_size(s->model, shard); i++)
				if (is_for_domain(s->model, a, shard_places(s->model, shard)[i]) &&
				    is_for_domain(s->model, heal, shard_places(s->model, shard)[i]))
					return true;
	return false;
}

/* ---- steps ---- */

/* Replaces the limits after a change of the segments, and keeps the old ones for an undo. */
static void renew_limits(struct state *s, struct step_record *r)
{
	if (!s->availability_counts)
		return;
	r->limits = limits_take(s);
	limits_make_room(s);
	for (uint32_t v = 0; s->segments.n == 1 && v < s->model->nservices; v++)
		local_needs_recount(s, v);
}

struct step_record *state_apply_actions(struct state *s, enum effect *effects)
{
	struct step_record *r = &s->history.at[s->position];

	vec_clear(&r->marks);
	vec_clear(&r->visited);
	vec_clear(&r->cuts);
	vec_clear(&r->slow);
	vec_clear(&r->unsettled);
	vec_clear(&s->changed);
	r->cuts_saved = r->slow_saved = r->segments_changed = r->commands = r->heals = false;
	r->changes = r->completes = r->forgotten = false;
	apply_actions(s, r, effects);
	/*
	 * A network that fails splits the domains that were up before the step. Searches and odds rely
	 * on that: they leave out failures of domains that hold nothing of a shard.
	 */
	if (r->segments_changed && !r->cuts_saved)
		weigh_sides(s, r);
	for (size_t i = 0; i < r->marks.len; i++)
		marks_update_gone(s, r->marks.at[i].place);
	if (r->segments_changed && r->cuts_saved)
		weigh_sides(s, r);
	if (r->segments_changed)
		renew_limits(s, r);
	vec_clear(&s->local_changes);
	return r;
}

void state_end(struct state *s, enum effect *effects)
{
	struct step_record *r = &s->history.at[s->position];

	marks_forget_events(s);
	s->position++;
	state_changed(s);
	for (uint32_t i = 0; effects && r->commands && i < r->step.nactions; i++) {
		const struct action *a = &r->step.actions[i];

		if (verb_is_command(a->verb) && !action_changes_members(a))
			effects[i] = effect_of_command(s, a);
		else if (a->verb == VERB_HEAL && effects[i] != EFFECT_DONE && undoes_stop(s, &r->step, a))
			effects[i] = EFFECT_DONE;
	}
	if (r->changes || (r->heals && s->repairs)) {
		change_members(s, r, effects);
		state_changed(s);
	}
	vec_trim(&r->visited);
	vec_trim(&r->unsettled);
	s->log_bytes += r->visited.cap * sizeof(*r->visited.at);
	for (size_t i = 0; s->log_bytes > MAX_LOG_BYTES && i + 1 < s->position; i++)
		if (!s->history.at[i].forgotten)
			discard_undo_data(s, &s->history.at[i]);
	CHECKED(state_check(s));
}

void state_plan(struct state *s, const struct step *steps, size_t n)
{
	while (s->history.len > s->position)
		step_record_release(s, &s->history.at[--s->history.len]);
	for (size_t i = 0; i < n; i++)
		vec_push(&s->history, (struct step_record){.step = step_copy(&steps[i])});
}

void state_step(struct state *s, const struct step *step, enum effect *effects)
{
	work_count(WORK_STEP, 1);
	state_plan(s, step, 1);
	find_affected_shards(s, state_apply_actions(s, effects));
	move_affected_shards(s, NULL);
	state_end(s, effects);
}

struct state *state_replayed(const struct state *like, struct engine *e)
{
	struct state *s = state_new(e);

	for (size_t i = 0; i < state_position(like); i++)
		state_step(s, state_step_at(like, i), NULL);
	return s;
}

void state_step_on(struct state *s, enum verb verb, const place_id *places, uint32_t n)
{
	struct step step = {xcalloc(n + 1ul, sizeof(*step.actions)), n};

	for (uint32_t i = 0; i < n; i++)
		step.actions[i] = action_on(verb, places[i], NO_PLACE);
	state_step(s, &step, NULL);
	free(step.actions);
}

void state_bring_back(struct state *s, const place_id *places, uint32_t n)
{
	struct step step = {xcalloc(n + 1ul, sizeof(*step.actions)), n + 1};

	for (uint32_t i = 0; i < n; i++)
		step.actions[i] = action_on(VERB_HEAL, places[i], NO_PLACE);
	step.actions[n] = action_completing_returns();
	state_step(s, &step, NULL);
	free(step.actions);
}

static void undo_step(struct state *s, struct step_record *r)
{
	for (size_t i = r->marks.len; i-- > 0;)
		marks_set(s, r->marks.at[i].place, r->marks.at[i].was, r->marks.at[i].was_last);
	vec_clear(&s->changed);
	for (size_t i = 0; i < r->marks.len; i++)
		marks_update_gone(s, r->marks.at[i].place);
	for (size_t i = r->visited.len; i-- > 0;) {
		uint32_t shard = r->visited.at[i].shard;

		set_shard_transition(s, state_service_of(s, shard), shard, r->visited.at[i].was);
	}
	restore_cuts(s, r);
	restore_slow_marks(s, r);
	propagation_undo(s, r);
	s->position--;
}

bool state_undo(struct state *s)
{
	size_t target = s->position - 1;

	if (!s->position)
		return false;
	struct step_record *r = &s->history.at[target];
	if (!r->forgotten && !r->changes) {
		s->log_bytes -= r->visited.cap * sizeof(*r->visited.at);
		undo_step(s, r);
		vec_free(&r->visited);
	} else {
		for (size_t i = 0; i <= target; i++)
			discard_undo_data(s, &s->history.at[i]);
		reset_to_healthy(s);
		while (s->position < target)
			state_redo(s);
	}
	state_changed(s);
	CHECKED(state_check(s));
	return true;
}

bool state_redo(struct state *s)
{
	if (s->position == s->history.len)
		return false;
	find_affected_shards(s, state_apply_actions(s, NULL));
	move_affected_shards(s, NULL);
	state_end(s, NULL);
	return true;
}

size_t state_position(const struct state *s)
{
	return s->position;
}

size_t state_length(const struct state *s)
{
	return s->history.len;
}

const struct step *state_step_at(const struct state *s, size_t i)
{
	return &s->history.at[i].step;
}

const uint32_t *state_touched(const struct state *s, size_t *ret_n)
{
	const struct step_record *last = s->position ? &s->history.at[s->position - 1] : NULL;
	struct state *cache = (struct state *)s; /* only the cache changes */

	if (!s->has_touched) {
		vec_clear(&cache->touched);
		for (size_t i = 0; last && i < last->visited.len; i++)
			vec_push(&cache->touched, last->visited.at[i].shard);
		cache->has_touched = true;
	}
	*ret_n = s->touched.len;
	return s->touched.at;
}

uint64_t state_version(const struct state *s)
{
	return s->version;
}
