/* fatal_failures - counts all failures that miss a requirement */
#include "analysis/survive/fatal_failures.h"

#include "analysis/analysis_p.h"
#include "analysis/known_results.h"
#include "analysis/survive/survive_p.h"
#include "engine/sweep.h"
#include "model/names.h"
#include "model/replica_index.h"

#define MAX_SET_SIZE 8u
#define MAX_SET_WORK 500000u /* replicas evaluated for sets of several failures */
#define MAX_PATTERNS 200u
#define MAX_EXAMPLES 4
#define FAILURE_MEASURES (MEASURE_LOSS + 1)

/* One failure of a set. The steps and levels of a set are its pattern. */
struct fatal_slot {
	uint32_t step;
	uint8_t level;
	place_id place;
};

struct fatal_search {
	struct analysis *a;
	const struct fatal_question *q;
	struct arena *arena;
	struct state *state;                   /* NULL if the shard's own replicas decide */
	place_list candidates[MAX_LEVELS + 1]; /* by level_index() */
	uint64_t trial_cost, work;
	struct table patterns;   /* those that were tried */
	struct table fatal_sets; /* from the hash of a set to the measures that count it, as bits */
	struct table shards;     /* those that some failure harms */
	/* the sets of one size */
	uint32_t size;
	uint8_t widest; /* wider levels are narrowed to this one */
	struct extent *found;
	/* the sets of one pattern */
	struct fatal_slot slots[MAX_SET_SIZE];
	int64_t values[FAILURE_MEASURES];
	place_id examples[FAILURE_MEASURES][MAX_EXAMPLES];
};

static bool is_over_allowance(const struct fatal_search *s)
{
	return s->work > MAX_SET_WORK || s->patterns.len > MAX_PATTERNS || work_ended(s->a->work_limit);
}

/* ---- one outcome. These functions return the measures that count it, as bits ---- */

static void raise_time(struct fatal_search *s, enum measure_kind kind, duration time)
{
	s->values[kind] = MAX(s->values[kind], time == DURATION_NONE ? MEASURE_UNBOUNDED : time);
}

static unsigned measure_requests(const struct fatal_search *s, miss_set missed)
{
	const miss_set asked = missed & s->q->asked;
	const bool stops_clients = s->q->asked & MISSES_CLIENTS &&
	                           missed & (MISSES_CLIENTS | MISSES_REQUESTS);

	return (asked & MISSES_WRITES ? 1u << MEASURE_STOPS_WRITES : 0) |
	       (asked & MISSES_READS ? 1u << MEASURE_STOPS_READS : 0) |
	       (stops_clients ? 1u << MEASURE_STOPS_CLIENTS : 0);
}

/* Domains to which the leader may only have moved aren't counted, or each new replica would be. */
static unsigned measure_loss(struct fatal_search *s, const struct outcome *o)
{
	const struct outcome moved = {.loss.verdict = o->loss.verdict_if_moved,
	                              .loss.rpo = o->loss.rpo_if_moved};
	const struct data_amount loss = missing_data_amount(missing_data_of(&moved), LOSS_FLAGS);

	if (loss.kind >= AMOUNT_PART)
		return 1u << MEASURE_LOSES_ALL | 1u << MEASURE_LOSES_WRITES;
	raise_time(s, MEASURE_LOSS, moved.loss.rpo);
	return 1u << (o->loss.verdict == DATA_SAFE && !o->split ? MEASURE_LOSS : MEASURE_LOSES_WRITES);
}

static unsigned measure_pause(struct fatal_search *s, const struct outcome *o)
{
	if (judge_downtime(s->q->requirement, o) == DURATION_NONE)
		return 1u << MEASURE_STAYS_DOWN | 1u << MEASURE_STOPS_WRITES;
	raise_time(s, MEASURE_PAUSE, o->rto);
	return 1u << (availability_serves(o->writes) ? MEASURE_PAUSE : MEASURE_STOPS_WRITES);
}

static unsigned measure_outcome(struct fatal_search *s, uint32_t shard, struct outcome o)
{
	const miss_set missed = judge_failure(s->a, placement_class_of(s->a, shard), s->q->requirement,
	                                      &o);
	unsigned bits = measure_requests(s, missed);

	if (missed & s->q->asked & (MISSES_DATA | MISSES_RPO))
		bits |= measure_loss(s, &o);
	if (missed & s->q->asked & MISSES_RTO)
		bits |= measure_pause(s, &o);
	if (bits && s->q->counts_shards)
		table_find_or_add(&s->shards, shard, 0);
	return bits;
}

/* ---- one set of failures ---- */

/* Takes no time for the replicas outside of the domain. */
static unsigned fail_one_domain(struct fatal_search *s, domain_id d)
{
	const struct model *m = s->a->model;
	const struct replica_range inside = replicas_between(m, s->q->shard, d, m->domains[d].end);
	const transition_id start = placement_class_of(s->a, s->q->shard)->start;
	CLEANUP(vec_release) fault_changes lost = {0};

	VEC_EACH(each, &inside)
		vec_push(&lost, (struct fault_change){each->replica, GONE_DOWN | GONE_LOST});
	const struct outcome o = outcome_after_changes(s->a->engine, start, &lost, LIMITS_AS_BEFORE);

	return measure_outcome(s, s->q->shard, o);
}

static unsigned fail_own_replicas(struct fatal_search *s)
{
	const struct placement_class *f = placement_class_of(s->a, s->q->shard);
	const domain_id *places = shard_places(s->a->model, s->q->shard);
	transition_id before = f->start;
	uint8_t lost[f->n];

	memset(lost, 0, sizeof(lost));
	for (uint32_t i = 0; i < s->size; i++) {
		if (i && s->slots[i].step != s->slots[i - 1].step)
			before = evaluate_step(s->a->engine, before, lost);
		for (uint16_t replica = 0; replica < f->n; replica++)
			if (place_covers(s->a->model, s->slots[i].place, places[replica]))
				lost[replica] = GONE_DOWN | GONE_LOST;
	}
	const struct outcome o = outcome_after(s->a->engine, before, lost, LIMITS_AS_BEFORE);

	return measure_outcome(s, s->q->shard, o);
}

static void take_step_of_set(struct fatal_search *s, uint32_t step)
{
	place_id places[MAX_SET_SIZE];
	uint32_t n = 0;

	ARRAY_EACH(slot, s->slots, s->size)
		if (slot->step == step)
			places[n++] = slot->place;
	if (n)
		state_step_on(s->state, VERB_KILL, places, n);
	else if (survive_step_is_repair(&s->q->requirement->steps[step]))
		state_step_on(s->state, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
}

static unsigned measure_in_state(struct fatal_search *s, uint32_t shard)
{
	const struct fatal_question *q = s->q;
	const miss_set asked = q->asked | (q->asked & MISSES_CLIENTS ? MISSES_REQUESTS : 0);

	return measure_outcome(s, shard,
	                       *outcome_to_judge(s->state, q->service, shard, q->requirement, asked));
}

static unsigned fail_in_state(struct fatal_search *s)
{
	const struct service *sv = &s->a->model->services[s->q->service];
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(s->state);
	unsigned bits = 0;

	sweep_use_stand_ins(&sweep, s->size == 1);
	for (uint32_t step = s->slots->step; step <= s->slots[s->size - 1].step; step++)
		take_step_of_set(s, step);
	if (s->q->shard != NO_SHARD)
		return measure_in_state(s, s->q->shard);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		bits |= measure_in_state(s, shard);
	return bits;
}

static unsigned fail_set(struct fatal_search *s)
{
	if (s->state)
		return fail_in_state(s);
	/* the replicas of a borrowed analysis can move, so they have no index */
	if (s->size == 1 && s->slots->level != LEVEL_SHARED && !s->a->lender &&
	    replica_index_is_cheaper(s->a->model, s->q->shard, 1))
		return fail_one_domain(s, s->slots->place);
	return fail_own_replicas(s);
}

static void count_set(struct fatal_search *s)
{
	unsigned bits = fail_set(s);
	uint64_t hash = 0;

	s->work += s->size > 1 ? s->trial_cost : 0;
	work_spend(s->a->work_limit, s->trial_cost);
	if (!bits)
		return;
	ARRAY_EACH(slot, s->slots, s->size)
		hash += hash_summand(slot->place);
	table_add(&s->fatal_sets, hash, bits);
	ARRAY_EACH(slot, s->slots, s->size) /* a part of it may be enough */
		TABLE_EACH(at, &s->fatal_sets, hash - hash_summand(slot->place))
			bits &= ~table_value(&s->fatal_sets, at);
	for (enum measure_kind kind = 0; kind < MEASURE_PAUSE; kind++) {
		if (!(bits >> kind & 1))
			continue;
		if (s->values[kind] < MAX_EXAMPLES)
			s->examples[kind][s->values[kind]] = s->slots->place;
		s->values[kind]++;
	}
}

/* ---- all sets of a pattern ---- */

/* Returns whether a slot has the place of an earlier one, or only changes their order. */
static bool repeats_choice(const struct fatal_search *s, uint32_t i)
{
	const struct fatal_slot *own = &s->slots[i];

	ARRAY_EACH(slot, s->slots, i)
		if (slot->place == own->place ||
		    (slot->step == own->step && slot->level == own->level && slot->place > own->place))
			return true;
	return false;
}

static void fill_slots(struct fatal_search *s, uint32_t i)
{
	if (i == s->size) {
		count_set(s);
		return;
	}
	VEC_EACH(place, &s->candidates[level_index(s->slots[i].level)]) {
		if (is_over_allowance(s))
			return;
		s->work += s->size > 1;
		s->slots[i].place = *place;
		if (!repeats_choice(s, i))
			fill_slots(s, i + 1);
	}
}

static void add_pattern_name(struct strbuf *sb, const struct fatal_search *s)
{
	ARRAY_EACH(slot, s->slots, s->size) {
		if (slot > s->slots)
			sb_add(sb, slot->step == slot[-1].step ? " + " : " then ");
		sb_add(sb, level_label(s->a->model, slot->level));
	}
}

static const char *name_examples(const struct fatal_search *s, enum measure_kind kind)
{
	struct strbuf names = {0};

	if (s->size > 1 || kind >= MEASURE_PAUSE || s->values[kind] > MAX_EXAMPLES)
		return NULL;
	if (s->q->shard != NO_SHARD && placement_class_of(s->a, s->q->shard)->nshards > 1)
		return NULL; /* the other shards are elsewhere */
	ARRAY_EACH(place, s->examples[kind], (size_t)s->values[kind]) {
		sb_add(&names, names.len ? ", " : "");
		sb_add_short(&names, s->a->model, *place);
	}
	return sb_to_arena(&names, s->arena);
}

static void count_pattern(struct fatal_search *s)
{
	CLEANUP(sb_release) struct strbuf name = {0};
	const uint32_t number = (uint32_t)s->patterns.len;

	add_pattern_name(&name, s);
	if (table_find_or_add(&s->patterns, hash_bytes(name.text, name.len), number) != number)
		return;
	const char *where = arena_strdup(s->arena, name.text);

	memset(s->values, 0, sizeof(s->values));
	fill_slots(s, 0);
	for (enum measure_kind kind = 0; kind < FAILURE_MEASURES; kind++)
		if (s->values[kind])
			extent_raise(s->found, s->arena,
			             (struct measure){kind, where, s->values[kind], name_examples(s, kind)});
}

/* ---- all patterns ---- */

typedef VEC(struct fatal_slot) slot_list;

static int compare_slots(const void *a, const void *b)
{
	const struct fatal_slot *x = a, *y = b;

	return order_by(ORDER(x->step, y->step), ORDER(x->level, y->level));
}

/* Lists the failures of a requirement, as far as a set can have them. Returns their full number. */
static int64_t list_slots(const struct survive_requirement *requirement, slot_list *ret)
{
	int64_t total = 0;

	for (uint32_t step = 0; step < requirement->nsteps; step++)
		ARRAY_EACH(term, requirement->steps[step].terms, requirement->steps[step].nterms) {
			total += term->count;
			for (uint32_t i = 0; i < MIN(term->count, MAX_SET_SIZE); i++)
				vec_push(ret, (struct fatal_slot){step, term->level, NO_PLACE});
		}
	vec_sort(ret, compare_slots);
	return total;
}

/* Completes a pattern that has `n` slots in each way, with those of `all` from index `first` on. */
static void choose_slots(struct fatal_search *s, const slot_list *all, size_t first, uint32_t n)
{
	if (n == s->size) {
		count_pattern(s);
		return;
	}
	for (size_t i = first; i < all->len && !is_over_allowance(s); i++) {
		if (i > first && !compare_slots(&all->at[i], &all->at[i - 1]))
			continue;
		s->work += s->size > 1;
		s->slots[n] = all->at[i];
		s->slots[n].level = MAX(all->at[i].level, s->widest);
		choose_slots(s, all, i + 1, n + 1);
	}
}

/* Returns false if there are too many sets of s->size, and then adds nothing. */
static bool count_size(struct fatal_search *s, const slot_list *all, struct extent *ret)
{
	if (s->size > MAX_SET_SIZE)
		return false;
	s->found = extent_new(s->arena);
	for (s->widest = 1; s->widest <= s->a->model->nlevels; s->widest++)
		choose_slots(s, all, 0, 0);
	if (is_over_allowance(s))
		return false;
	VEC_EACH(measure, s->found)
		extent_raise(ret, s->arena, *measure);
	return true;
}

/* ---- the places that matter ---- */

static void prepare_shard(struct fatal_search *s, place_list *ret)
{
	const struct placement_class *f = placement_class_of(s->a, s->q->shard);

	ARRAY_EACH(at, shard_places(s->a->model, s->q->shard), f->n)
		places_around(s->a, NULL, *at, ret);
	place_list_unique(ret);
	s->trial_cost = f->n;
	if (!f->closing)
		return;
	/* only a state knows when a domain has failed with all of its children */
	s->state = state_at_start(s->a);
	s->trial_cost *= s->a->model->services[s->q->service].nshards;
	state_follow(s->state, &s->q->service, 1);
}

static void prepare_service(struct fatal_search *s, place_list *ret)
{
	const struct model *m = s->a->model;
	CLEANUP(vec_release) service_list services = {0};
	const struct fatal_question *q = s->q;
	const bool with_start_needs = may_wait_for_start_needs(s->a, q->service, q->requirement,
	                                                       q->asked);

	s->state = state_at_start(s->a);
	list_candidate_failures(s->a, q->service, q->requirement, with_start_needs, ret);
	if (q->requirement->repairs) {
		s->trial_cost = s->a->step_cost;
		return;
	}
	list_services_behind(s->a, q->service, with_start_needs, &services);
	state_follow(s->state, &s->q->service, 1);
	VEC_EACH(v, &services) {
		const uint32_t *first = &m->first_replica[m->services[*v].first_shard];

		s->trial_cost += first[m->services[*v].nshards] - *first;
	}
	s->trial_cost = cost_of_step(s->trial_cost, services.len);
}

static void fatal_search_release(struct fatal_search *s)
{
	state_free(s->state);
	ARRAY_EACH(list, s->candidates, COUNT_OF(s->candidates))
		vec_free(list);
	free_all(s->patterns.slots, s->fatal_sets.slots, s->shards.slots);
}

static void search_fatal_failures(struct analysis *a, const struct fatal_question *q,
                                  struct arena *arena, struct extent *ret)
{
	CLEANUP(fatal_search_release)
	struct fatal_search s = {.a = a, .q = q, .arena = arena, .size = 1};
	CLEANUP(vec_release) place_list places = {0};
	CLEANUP(vec_release) slot_list slots = {0};
	const int64_t total = list_slots(q->requirement, &slots);

	if (q->shard == NO_SHARD)
		prepare_service(&s, &places);
	else
		prepare_shard(&s, &places);
	VEC_EACH(p, &places)
		vec_push(&s.candidates[level_index(place_level(a->model, *p))], *p);
	while (s.size <= total && count_size(&s, &slots, ret))
		s.size++;
	if (s.size <= total) {
		const int64_t shortfall = q->fewest ? total - q->fewest + 1 : 0;

		extent_raise(ret, arena, (struct measure){MEASURE_UNTRIED, "", total - s.size + 1, NULL});
		extent_raise(ret, arena, (struct measure){MEASURE_SHORTFALL, "", shortfall, NULL});
	} else if (s.shards.len) {
		extent_raise(ret, arena, (struct measure){MEASURE_SHARDS, "", (int64_t)s.shards.len, NULL});
	}
}

/* ---- known results ---- */

static struct result_key key_of_fatal_question(const struct fatal_question *q)
{
	const struct survive_requirement *r = q->requirement;
	const int64_t parts[] = {q->shard,           q->asked,          q->counts_shards,
	                         q->fewest,          r->min_replicas,   r->accepts_loss,
	                         r->rpo_allows_loss, r->by_hand_within, r->rpo.set,
	                         r->rpo.limit,       r->rto.set,        r->rto.limit};
	const uint64_t hash = hash_bytes(parts, sizeof(parts)) + hash_bytes(r->targets, TARGETS);

	return (struct result_key){q->service, KNOWN_EXTENT, hash_text(hash, r->text)};
}

/* Raises the measures of `ret` to those of another extent, with copies of their texts. */
static void raise_to_extent(const struct extent *other, struct arena *arena, struct extent *ret)
{
	VEC_EACH(each, other) {
		struct measure copy = *each;

		copy.where = arena_strdup(arena, copy.where);
		copy.examples = copy.examples ? arena_strdup(arena, copy.examples) : NULL;
		extent_raise(ret, arena, copy);
	}
}

void analysis_measure_failures(struct analysis *a, const struct fatal_question *q,
                               struct arena *arena, struct extent *ret)
{
	const struct result_key key = key_of_fatal_question(q);
	const struct extent *known = analysis_recall(a, key);
	struct extent found = {0}, kept = {0};

	if (!known)
		search_fatal_failures(a, q, arena, &found);
	raise_to_extent(known ? known : &found, arena, ret);
	if (known || !analysis_arena_for_results(a))
		return;
	raise_to_extent(&found, analysis_arena_for_results(a), &kept);
	analysis_remember(a, key, &kept, sizeof(kept));
}
