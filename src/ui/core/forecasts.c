/* forecasts - what the next failure would do: see forecasts_p.h */
#include "ui/core/core_p.h"

#include "words/load_words.h"

static int compare_memberships(const void *a, const void *b)
{
	const struct membership *x = a, *y = b;

	return order_by(ORDER(x->member, y->member), ORDER(x->shared, y->shared));
}

/* ---- leaders and load of machines ---- */

/*
 * With more shards, finding out where leaders were before the last step would take longer than a
 * frame.
 */
#define SHARDS_FOLLOWED 100000

static void follow_leaders(struct ui *ui)
{
	struct impacts *im = &ui->impacts;
	size_t position = state_position(ui->state);

	leader_moves_release(&im->leader_moves);
	im->leader_moves = (struct leader_moves){.voted = 0};
	if (!position || ui->m->nshards > SHARDS_FOLLOWED)
		return;
	struct state *before = state_clone(ui->state);
	state_undo(before);
	find_leader_moves(im->loads, before, ui->state, state_step_at(ui->state, position - 1),
	                  &im->leader_moves);
	state_free(before);
}

/* Machines that carry too much already count only if they get more. */
static void count_overloads(void *context, const struct failure_load *f)
{
	struct impacts *im = context;

	for (uint32_t i = 0; i < f->ntouched; i++) {
		const struct machine_load *load = &f->machines[f->touched[i]];

		im->overloads_if_killed[f->failed] +=
			has_too_much(load, 1) && load->now > im->machines[f->touched[i]].now;
	}
}

/* More work would take longer than a frame. */
#define OVERLOAD_WORK 100000

static void find_overloads_if_killed(struct ui *ui)
{
	struct impacts *im = &ui->impacts;
	const struct model *m = ui->m;
	struct level_set levels;

	free(im->overloads_if_killed);
	im->overloads_if_killed = NULL;
	if (!m->knows_load ||
	    (uint64_t)m->nshards * m->nlevels + m->ndomains * (uint64_t)50 > OVERLOAD_WORK)
		return;
	im->overloads_if_killed = xcalloc(m->ndomains + m->nshared, sizeof(*im->overloads_if_killed));
	memset(&levels, true, sizeof(levels));
	each_failure_load(im->loads, ui->state, &levels, NULL, count_overloads, im);
}

static struct loads *loads_of(struct ui *ui)
{
	if (!ui->impacts.loads)
		ui->impacts.loads = loads_new(state_first_engine(ui->state));
	return ui->impacts.loads;
}

void impacts_find_overloaded(struct ui *ui, const struct state *s, bool *ret)
{
	const struct model *m = engine_model(state_engine(s));

	if (!m->knows_load)
		return;
	CLEANUP(free_pointer) struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
	loads_in(loads_of(ui), s, machines);
	find_overloaded_services(m, machines, ret);
}

static void loads_update(struct ui *ui)
{
	struct impacts *im = &ui->impacts;
	uint32_t others;

	loads_of(ui);
	free_all(im->machines, im->overloads, im->overloaded);
	im->overloads = NULL;
	im->overloaded = NULL;
	im->machines = xcalloc(ui->m->ndomains, sizeof(*im->machines));
	if (ui->m->knows_load || ui->m->nshards <= SHARDS_FOLLOWED)
		loads_in(im->loads, ui->state, im->machines);
	follow_leaders(ui);
	find_overloads_if_killed(ui);
	if (most_overloaded(ui->m, im->machines, &others) == NO_DOMAIN)
		return;
	im->overloads = xcalloc(ui->m->ndomains, sizeof(*im->overloads));
	im->overloaded = xcalloc(ui->m->nservices + 1ul, sizeof(*im->overloaded));
	find_overloaded_services(ui->m, im->machines, im->overloaded);
	for (domain_id d = 1; d < ui->m->ndomains; d++) {
		unsigned percent = load_percent(im->machines[d].now);

		if (has_too_much(&im->machines[d], 1))
			snprintf(im->overloads[d], sizeof(im->overloads[d]), "%u%%",
			         percent < 99999 ? percent : 99999);
	}
}

/* ---- impact of killing a place ---- */

void impacts_update(struct ui *ui)
{
	struct impacts *im = &ui->impacts;

	if (im->version == state_version(ui->state))
		return;
	/* A step that adds or removes members leads to another model of the same domains. */
	ui->m = engine_model(state_engine(ui->state));
	im->version = state_version(ui->state);
	free(im->if_killed);
	im->if_killed = xcalloc(ui->m->ndomains + ui->m->nshared, sizeof(*im->if_killed));
	state_summary(ui->state, &im->summary);
	im->killed = state_count_marks(ui->state, MARK_KILLED);
	im->drained = state_count_marks(ui->state, MARK_DRAINED);
	loads_update(ui);
	size_t nslow;
	state_slow_marks(ui->state, &nslow);
	free(im->slower);
	im->slower = nslow ? find_slower_services(ui->state) : NULL;
	rtts_free(im->rtts); /* has the delays of slow domains */
	im->rtts = NULL;
}

/* The engine works in batches of this size, because the last one may need less than its budget. */
#define BATCH 256

bool preview_work(struct ui *ui, place_id p, enum mark mark, struct preview *preview,
                  uint32_t *budget)
{
	while (!preview->impact.known && *budget) {
		uint32_t batch = *budget < BATCH ? *budget : BATCH, seen = preview->impact.shards;

		state_impact(ui->state, p, mark, &preview->impact, &preview->cursor, batch);
		if (preview->impact.known && preview->impact.shards - seen < batch)
			batch = preview->impact.shards - seen + 1;
		*budget -= batch < *budget ? batch : *budget;
	}
	return !preview->impact.known;
}

bool impacts_work_place(struct ui *ui, place_id p, uint32_t *budget)
{
	return preview_work(ui, p, MARK_KILLED, &ui->impacts.if_killed[p], budget);
}

const struct impact *impacts_of(const struct ui *ui, place_id p)
{
	const struct impact *impact = &ui->impacts.if_killed[p].impact;

	return impact->known ? impact : NULL;
}

/* ---- latency of writes ---- */

static const struct rtts *round_trips(struct ui *ui)
{
	if (!ui->impacts.rtts)
		ui->impacts.rtts = rtts_new(engine_model(state_first_engine(ui->state)), ui->state);
	return ui->impacts.rtts;
}

duration impacts_write_time(struct ui *ui, uint32_t shard, transition_id s)
{
	struct shard_latency latency;

	compute_latency(state_engine(ui->state), round_trips(ui), shard, s, &latency);
	return latency.of[REQUEST_WRITE].time;
}

struct slower impacts_slower_shard(struct ui *ui, uint32_t shard)
{
	return find_slower_shard(ui->state, round_trips(ui), shard);
}

void impacts_init(struct ui *ui)
{
	impacts_update(ui);
	struct impacts *im = &ui->impacts;
	for (uint32_t i = 0; i < ui->m->nshared; i++)
		for (uint32_t k = 0; k < ui->m->shared[i].nmembers; k++)
			vec_push(&im->members, (struct membership){ui->m->shared[i].members[k], i});
	vec_sort(&im->members, compare_memberships);
}

void impacts_release(struct ui *ui)
{
	struct impacts *im = &ui->impacts;

	rtts_free(im->rtts);
	loads_free(im->loads);
	leader_moves_release(&im->leader_moves);
	free_all(im->if_killed, im->members.at, im->slower, im->machines, im->overloads,
	         im->overloaded, im->overloads_if_killed);
}

/* ---- effect on each service of the step at the prompt, or of killing the selection ---- */

/* With more shards, the computation would take longer than a frame. */
#define SHARDS_COMPARED 50000

/* Parses the text only if it has changed. */
static void parse_typed_steps(struct ui *ui, struct step_outlook *o, const char *typed)
{
	const char *why;

	if (o->typed && typed && !strcmp(o->typed, typed))
		return;
	free(o->typed);
	vec_clear(&o->steps);
	arena_release(&o->arena);
	o->typed = typed ? xstrdup(typed) : NULL;
	if (typed && !actions_parse_text(ui->m, typed, &o->arena, &o->steps, &why))
		vec_clear(&o->steps);
}

static uint64_t hash_outlook_step(const struct ui *ui, const struct step_outlook *o)
{
	uint64_t hash = hash_mix(state_version(ui->state) + 1);

	if (o->typed)
		return hash_mix(hash ^ hash_bytes(o->typed, strlen(o->typed)));
	for (size_t i = 0; i < o->actions.len; i++)
		hash = hash_mix(hash ^ hash_pair(o->actions.at[i].place, o->actions.at[i].verb));
	return hash;
}

void outlook_set_step(struct ui *ui, const char *typed)
{
	struct step_outlook *o = &ui->outlook;

	/* Heals the targets if all are down, and kills them otherwise. A dead box can't fail again. */
	struct targets targets;

	ui_targets(ui, &targets);
	vec_clear(&o->actions);
	if (are_down_by_others(ui, &targets, MARK_KILLED))
		targets.len = 0;
	o->heals = targets.len > 0;
	VEC_EACH(p, &targets)
		o->heals &= state_mark(ui->state, *p) != MARK_NONE;
	VEC_EACH(p, &targets)
		vec_push(&o->actions, action_on(o->heals ? VERB_HEAL : VERB_KILL, *p, NO_PLACE));
	parse_typed_steps(ui, o, typed);
	uint64_t identity = hash_outlook_step(ui, o);
	if (identity == o->identity)
		return;
	o->identity = identity;
	o->known = false;
}

bool outlook_has_step(const struct ui *ui)
{
	return ui->outlook.typed ? ui->outlook.steps.len : ui->outlook.actions.len;
}

bool outlook_is_large(const struct ui *ui)
{
	return ui->m->nshards > SHARDS_COMPARED;
}

/* ---- several steps as one change ---- */

static uint32_t increase(uint32_t before, uint32_t after)
{
	return after > before ? after - before : 0;
}

static uint32_t count_unsafe(const struct summary *sum)
{
	return sum->shards - sum->data[DATA_SAFE] - sum->data[DATA_LOST];
}

/* Without the shards whose data is offline. */
static uint32_t count_unreadable(const struct summary *sum)
{
	uint32_t stale = sum->status[STATUS_STALE], unreadable = sum->status[STATUS_WRITE_ONLY];

	return increase(sum->data[DATA_LOST], sum->status[STATUS_DOWN] + stale + unreadable);
}

/* Compares the states before and after all steps, so outages that a later step ends don't count. */
static void compare_final_states(struct service_change *c)
{
	const struct summary *a = &c->before, *b = &c->after;
	uint32_t down_before = a->shards - a->status[STATUS_OK] - a->status[STATUS_DEGRADED] -
	                       a->status[STATUS_AT_RISK];
	uint32_t down_after = b->shards - b->status[STATUS_OK] - b->status[STATUS_DEGRADED] -
	                      b->status[STATUS_AT_RISK];

	c->delta.took.lost = increase(a->data[DATA_LOST], b->data[DATA_LOST]);
	c->delta.took.reads = increase(a->reads[ANSWER_NO], b->reads[ANSWER_NO]);
	c->delta.took.writes = increase(a->writes[ANSWER_NO], b->writes[ANSWER_NO]);
	c->delta.took.split = increase(a->status[STATUS_SPLIT], b->status[STATUS_SPLIT]);
	c->delta.took.stops = c->delta.took.reads > c->delta.took.writes ? c->delta.took.reads
	                                                              : c->delta.took.writes;
	c->delta.took.read_only = increase(a->status[STATUS_READ_ONLY], b->status[STATUS_READ_ONLY]);
	c->delta.took.down = increase(count_unreadable(a), count_unreadable(b));
	if (c->delta.took.newest > increase(count_unsafe(a), count_unsafe(b)))
		c->delta.took.newest = increase(count_unsafe(a), count_unsafe(b));
	c->delta.back = increase(down_after, down_before);
}

void compare_services(const struct ui *ui, const struct step *steps, size_t n,
                      struct service_change *ret)
{
	struct state *then = state_clone(ui->state);
	size_t nservices = engine_model(state_engine(then))->nservices;
	CLEANUP(free_pointer) struct step_delta *turns = xcalloc(nservices + 1, sizeof(*turns));

	for (size_t i = 0; i < n; i++) {
		state_step(then, &steps[i], NULL);
		memset(turns, 0, (nservices + 1) * sizeof(*turns));
		state_last_service_deltas(then, turns);
		for (size_t k = 0; k < nservices; k++)
			if (i) {
				/* A pause or a loss of writes counts even if a later step restores everything. */
				struct impact *sum = &ret[k].delta.took;
				const struct impact *took = &turns[k].took;

				sum->rpo = duration_max(sum->rpo, took->rpo);
				sum->pause = duration_max(sum->pause, took->pause);
				sum->newest = sum->newest > took->newest ? sum->newest : took->newest;
				sum->pauses = sum->pauses > took->pauses ? sum->pauses : took->pauses;
			} else {
				ret[k].delta = turns[k];
			}
	}
	for (uint32_t s = 0; s < ui->m->nservices; s++) {
		state_service_summary(ui->state, s, &ret[s].before);
		state_service_summary(then, s, &ret[s].after);
		if (n > 1)
			compare_final_states(&ret[s]);
	}
	state_free(then);
}

static void find_drain_outlook(const struct ui *ui, struct step_outlook *o)
{
	CLEANUP(vec_release) VEC(struct action) drains = {0};

	free(o->drained);
	o->drained = NULL;
	if (o->heals || o->typed)
		return;
	for (size_t i = 0; i < o->actions.len; i++)
		vec_push(&drains, action_on(VERB_DRAIN, o->actions.at[i].place, NO_PLACE));
	o->drained = xcalloc(ui->m->nservices + 1, sizeof(*o->drained));
	compare_services(ui, &(struct step){drains.at, (uint32_t)drains.len}, 1, o->drained);
}

bool outlook_is_pending(const struct ui *ui)
{
	return !ui->outlook.known && outlook_has_step(ui) && !outlook_is_large(ui);
}

bool outlook_work(struct ui *ui, uint32_t *budget)
{
	struct step_outlook *o = &ui->outlook;
	struct step selected = {o->actions.at, (uint32_t)o->actions.len};

	if (!outlook_is_pending(ui) || must_wait(ui, ui->m->nshards, *budget))
		return false;
	if (!o->changes)
		o->changes = xcalloc(ui->m->nservices + 1, sizeof(*o->changes));
	compare_services(ui, o->typed ? o->steps.at : &selected, o->typed ? o->steps.len : 1,
	                 o->changes);
	find_drain_outlook(ui, o);
	o->known = true;
	*budget -= *budget < ui->m->nshards ? *budget : ui->m->nshards;
	return false;
}

void outlook_release(struct ui *ui)
{
	struct step_outlook *o = &ui->outlook;

	free_all(o->changes, o->drained, o->typed, o->actions.at, o->steps.at);
	arena_release(&o->arena);
}

/* ---- sides of a split brain: their leaders, and which side keeps its writes ---- */

/*
 * Returns the side whose leader stays leader after the partition while the other sides lose their
 * writes, or 0.
 */
static unsigned find_surviving_side(const struct ui *ui, uint32_t shard,
                                    const struct shard_why *now)
{
	struct state *then = state_clone(ui->state);
	CLEANUP(vec_release) VEC(struct action) joins = {0};
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);
	struct shard_why after = {.replicas = NULL};
	unsigned stays = 0;

	for (size_t i = 0; i < n; i++)
		vec_push(&joins, action_on(VERB_JOIN, cuts[i].place, cuts[i].other));
	state_step(then, &(struct step){joins.at, (uint32_t)joins.len}, NULL);
	state_why(then, shard, &after);
	for (unsigned i = 0; i < now->outcome.sides && i < MAX_SIDES; i++)
		if (now->apart && after.sides_met && now->speakers[i] == after.outcome.leader)
			stays = i + 1;
	state_free(then);
	return stays;
}

void sides_update(struct ui *ui)
{
	struct split_brain *s = &ui->sides;
	struct shard_why why = {.replicas = NULL};

	if (s->known && s->version == state_version(ui->state))
		return;
	*s = (struct split_brain){
		.known = true, .version = state_version(ui->state), .shard = NO_SHARD};
	bool any = ui->impacts.summary.status[STATUS_SPLIT] && !outlook_is_large(ui);
	for (uint32_t g = ui->m->nshards; any && g-- > 0;)
		s->shard = state_outcome(ui->state, g)->split ? g : s->shard;
	if (s->shard == NO_SHARD)
		return;
	state_why(ui->state, s->shard, &why);
	s->count = why.outcome.sides < MAX_SIDES_SHOWN ? why.outcome.sides : MAX_SIDES_SHOWN;
	s->more = why.outcome.sides > MAX_SIDES_SHOWN;
	for (unsigned i = 0; i < s->count; i++)
		s->leaders[i] = shard_places(ui->m, s->shard)[why.speakers[i]];
	if (shard_semantics(ui->m, s->shard)->has_leader)
		s->survivor = find_surviving_side(ui, s->shard, &why);
}

/* Returns whether the place, or a member of a shared one, is inside the domain. */
static bool has_inside(const struct model *m, domain_id d, place_id p)
{
	const struct shared *sh = p < m->ndomains ? NULL : &m->shared[p - m->ndomains];

	for (uint32_t i = 0; sh && i < sh->nmembers; i++)
		if (has_inside(m, d, sh->members[i]))
			return true;
	return !sh && p != d && domain_contains(m, d, p);
}

/* Returns whether a cut or a failed network separates parts of the domain. */
static bool is_cut_inside(const struct ui *ui, domain_id d)
{
	const struct model *m = ui->m;
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);

	for (size_t i = 0; i < n; i++)
		if ((cuts[i].place != NO_PLACE && has_inside(m, d, cuts[i].place)) ||
		    (cuts[i].other != NO_PLACE && has_inside(m, d, cuts[i].other)))
			return true;
	for (uint32_t i = 0; i < m->nshared; i++)
		if (m->shared[i].apart && state_mark(ui->state, m->ndomains + i) != MARK_NONE &&
		    has_inside(m, d, m->ndomains + i))
			return true;
	return false;
}

unsigned side_of_domain(const struct ui *ui, domain_id d)
{
	const struct split_brain *s = &ui->sides;
	unsigned side = 0;

	if (!s->known || s->shard == NO_SHARD || s->more || is_cut_inside(ui, d))
		return 0;
	for (unsigned i = 0; i < s->count; i++) {
		if (!state_connected(ui->state, d, s->leaders[i]))
			continue;
		if (side)
			return 0;
		side = i + 1;
	}
	return side;
}

uint32_t shards_in_danger(enum danger danger, const struct impact *i)
{
	switch (danger) {
	case DANGER_DATA_LOSS: return i->lost;
	case DANGER_STOP: return i->down;
	case DANGER_READ_ONLY: return i->read_only;
	case DANGER_RECENT_WRITES: return i->newest;
	default: return i->pauses;
	}
}

/* ---- the worst effect of each place's failure ---- */

bool is_worse_failure(const struct impact *a, const struct impact *b)
{
	enum danger x = danger_of(a), y = danger_of(b);

	return x != y ? x > y : shards_in_danger(x, a) > shards_in_danger(y, b);
}

static void record_danger(struct ui *ui, place_id p, const struct impact *i)
{
	struct worst_place this = {.place = p, .danger = danger_of(i), .impact = *i};
	struct worst_place *worst = &ui->dangers.worst;
	struct level_dangers *l =
		&ui->dangers.by_level[p < ui->m->ndomains ? ui->m->domains[p].level : 0];

	if (this.danger > l->worst.danger)
		l->places = 0;
	if (!l->places || is_worse_failure(i, &l->worst.impact))
		l->worst = this;
	if (this.danger == l->worst.danger && l->places++ < LEVEL_NAMES)
		l->first[l->places - 1] = p;
	if (worst->place == NO_PLACE || is_worse_failure(i, &worst->impact))
		*worst = this;
}

/* ---- more about the worst failure, for sentences ---- */

/* Returns whether the place contains all replicas of the services that lose data. */
static bool has_all_replicas(const struct ui *ui, place_id p, const struct service_change *changes)
{
	for (uint32_t s = 0; s < ui->m->nservices; s++) {
		const struct service *sv = &ui->m->services[s];

		if (!changes[s].delta.took.lost)
			continue;
		for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++)
			for (uint32_t i = 0; i < shard_size(ui->m, g); i++)
				if (!place_covers(ui->m, p, shard_places(ui->m, g)[i]))
					return false;
	}
	return true;
}

uint8_t safe_level(const struct ui *ui)
{
	const struct level_dangers *of = ui->dangers.by_level;

	for (uint8_t level = 1; level <= ui->m->nlevels; level++)
		if (of[level].places && of[level].worst.danger < DANGER_READ_ONLY)
			return level;
	return 0;
}

static void compare_after_failure(const struct ui *ui, place_id p, struct service_change *ret)
{
	struct action kill = action_on(VERB_KILL, p, NO_PLACE);

	compare_services(ui, &(struct step){&kill, 1}, 1, ret);
}

/*
 * Returns the only service that the worst failures at the deepest level hurt, if each of them hurts
 * all of its shards.
 */
static uint32_t find_weakest(const struct ui *ui, struct service_change *changes)
{
	const struct level_dangers *l = &ui->dangers.by_level[lowest_level(ui->m)];
	uint32_t found = NO_SERVICE;

	if (l->worst.danger < DANGER_READ_ONLY || l->places > LEVEL_NAMES)
		return NO_SERVICE;
	for (uint32_t i = 0; i < l->places; i++) {
		compare_after_failure(ui, l->first[i], changes);
		for (uint32_t s = 0; s < ui->m->nservices; s++) {
			const struct impact *took = &changes[s].delta.took;

			if (danger_of(took) != l->worst.danger)
				continue;
			if ((found != NO_SERVICE && found != s) ||
			    shards_in_danger(l->worst.danger, took) < ui->m->services[s].nshards)
				return NO_SERVICE;
			found = s;
		}
	}
	return found;
}

void light_harm_add(struct light_harm *h, uint32_t service, bool pauses, duration pause,
                    bool loses_writes, duration rpo)
{
	if (pauses) {
		h->paused++;
		h->first_paused = service;
		h->pause = duration_max(h->pause, pause);
	}
	if (loses_writes) {
		h->lost++;
		h->first_lost = service;
		h->rpo = duration_max(h->rpo, rpo);
	}
}

static struct light_harm find_light_harm(const struct ui *ui, struct service_change *changes)
{
	uint8_t level = safe_level(ui);
	struct light_harm h = {0};

	if (!level || !ui->dangers.by_level[level].worst.danger)
		return h;
	compare_after_failure(ui, ui->dangers.by_level[level].worst.place, changes);
	for (uint32_t s = ui->m->nservices; s-- > 0;) {
		const struct impact *took = &changes[s].delta.took;

		light_harm_add(&h, s, took->pauses, took->pause, took->newest, took->rpo);
	}
	return h;
}

static void find_worst_details(struct ui *ui, uint32_t *budget)
{
	struct dangers *ds = &ui->dangers;

	ds->complete = true;
	if (ds->worst.danger == DANGER_NONE || outlook_is_large(ui))
		return;
	struct service_change *changes = xcalloc(ui->m->nservices + 1ul, sizeof(*changes));
	ds->weakest = find_weakest(ui, changes);
	ds->light = find_light_harm(ui, changes);
	compare_after_failure(ui, ds->worst.place, changes);
	ds->changes = changes;
	ds->has_all_replicas = has_all_replicas(ui, ds->worst.place, ds->changes);
	*budget -= *budget < ui->m->nshards ? *budget : ui->m->nshards;
}

/* "unknown" is a placeholder for missing locations, which can't fail. */
static bool can_fail(const struct ui *ui, place_id p)
{
	return domain_status_of(ui, p).mark == MARK_NONE &&
	       (p >= ui->m->ndomains || !is_unknown_domain(ui->m, p));
}

bool dangers_work(struct ui *ui, uint32_t *budget)
{
	struct dangers *ds = &ui->dangers;
	place_id end = ui->m->ndomains + ui->m->nshared;

	if (ds->version != state_version(ui->state)) {
		free(ui->dangers.changes);
		ui->dangers = (struct dangers){
			.version = state_version(ui->state), .next = ROOT + 1, .worst = {.place = NO_PLACE},
			.weakest = NO_SERVICE,
		};
	}
	for (; ds->next < end && *budget; ds->next++) {
		bool fails = can_fail(ui, ds->next);

		if (fails && impacts_work_place(ui, ds->next, budget))
			return true;
		if (fails)
			record_danger(ui, ds->next, impacts_of(ui, ds->next));
		*budget -= *budget > 0;
	}
	if (ds->next == end && !ds->complete && *budget && !must_wait(ui, ui->m->nshards, *budget))
		find_worst_details(ui, budget);
	return !ds->complete;
}

bool dangers_get(const struct ui *ui, place_id p, enum danger *ret)
{
	const struct impact *impact = impacts_of(ui, p);

	*ret = impact && can_fail(ui, p) ? danger_of(impact) : DANGER_NONE;
	return impact || !can_fail(ui, p);
}
