/* regressions - names the domains behind the changes that a comparison has found */
#include "advice/regressions_p.h"
#include "analysis/survive/survive.h"

struct regression_search {
	const struct diff *d;
	const struct model *m;
	/* by place: a replica moves out of it, into it, or it has more than that one replica */
	struct table sources, destinations, crowded;
	struct table listed;   /* harm that a failure does, which a partition needn't repeat */
	regression_list moved; /* amounts that a domain has taken over, for the current service */
	regression_list *ret;
};

/* ---- where replicas move ---- */

static void list_places_around(const struct model *m, domain_id d, place_list *ret)
{
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (place_covers(m, p, d))
			vec_push(ret, p);
	for (; d != ROOT; d = m->domains[d].parent)
		vec_push(ret, d);
}

static void mark_places_around(const struct model *m, domain_id d, struct table *set)
{
	CLEANUP(vec_release) place_list around = {0};

	list_places_around(m, d, &around);
	VEC_EACH(p, &around)
		table_find_or_add(set, hash_mix(*p), 0);
}

static bool is_marked_place(const struct table *set, place_id p)
{
	return set->len && table_first(set, hash_mix(p)) != TABLE_END;
}

/* Marks a destination, and the places around it. One that gets a second replica is crowded. */
static void mark_destination(struct regression_search *s, struct table *arrivals,
                             const struct replica_edit *edit)
{
	CLEANUP(vec_release) place_list around = {0};

	list_places_around(s->m, edit->to, &around);
	VEC_EACH(p, &around) {
		const uint32_t next = (uint32_t)arrivals->len;
		const bool is_first = table_find_or_add(arrivals, hash_pair(edit->shard, *p), next) == next;

		table_find_or_add(is_first && edit_is_move(edit) ? &s->destinations : &s->crowded,
		                  hash_mix(*p), 0);
	}
}

static void mark_places_of_moves(struct regression_search *s, const struct model_change *change)
{
	const struct model *old = diff_model(s->d, DIFF_OLD);
	CLEANUP(table_release) struct table arrivals = {0};

	ARRAY_EACH(edit, change->edits, change->nedits) {
		if (edit->to != NO_DOMAIN)
			mark_destination(s, &arrivals, edit);
		if (!edit_is_move(edit))
			continue;
		ARRAY_EACH(at, shard_places(old, edit->shard), shard_size(old, edit->shard))
			mark_places_around(old, *at, &s->crowded);
		mark_places_around(old, edit->from, &s->sources);
	}
}

/* ---- the harm of one event ---- */

/* The failures, or the partitions, of one level for one service. */
struct level_events {
	const struct compared_event *at;
	size_t len;
	bool is_partition;
};

static enum result_part part_of_kind(enum regression_kind kind)
{
	switch (kind) {
	case REGRESSION_RISKS_ALL:
	case REGRESSION_RISKS_PART:
	case REGRESSION_RISKS_WRITES:
		return RESULT_LOSS;
	case REGRESSION_LOSES_WRITES:
		return RESULT_LOST;
	case REGRESSION_PAUSES:
		return RESULT_PAUSE;
	default:
		return RESULT_REQUESTS;
	}
}

/* Returns the worst harm without an amount that is new, or REGRESSION_KINDS. */
static enum regression_kind name_new_outage(const struct compared_event *e)
{
	const struct level_harm *before = &e->at[DIFF_OLD], *now = &e->at[DIFF_NEW];

	if (harm_loss(now).kind >= AMOUNT_PART && result_exceeds(now, before, RESULT_LOSS))
		return harm_loss(now).kind == AMOUNT_ALL ? REGRESSION_RISKS_ALL : REGRESSION_RISKS_PART;
	if (!result_exceeds(now, before, RESULT_REQUESTS))
		return REGRESSION_KINDS;
	if (now->requests == HEALTH_SPLIT_BRAIN)
		return now->missing.flags & SHARD_CONFLICTS ? REGRESSION_CONFLICTS : REGRESSION_SPLIT_BRAIN;
	if (!health_is_outage(now->requests))
		return REGRESSION_SOME_FAIL;
	if (before->requests < HEALTH_READ_ONLY)
		return REGRESSION_STOPS;
	return now->requests == HEALTH_STALE_READS ? REGRESSION_STALE_READS : REGRESSION_NO_READS;
}

/* Returns the amount of a harm, or 0 if another kind says it better. */
static duration amount_of(const struct level_harm *r, enum regression_kind kind)
{
	const duration at_risk = harm_loss(r).kind == AMOUNT_WRITES ? DURATION_NONE :
	                                                              harm_loss(r).limit;

	if (kind == REGRESSION_LOSES_WRITES)
		return harm_lost_writes(r);
	if (kind == REGRESSION_RISKS_WRITES)
		return duration_exceeds(at_risk, harm_lost_writes(r)) ? at_risk : 0;
	return health_is_outage(r->requests) ? 0 : r->pause;
}

static enum regression_novelty find_novelty(const struct regression_search *s,
                                            const struct level_events *level,
                                            const struct compared_event *e, enum result_part part)
{
	const place_id p = e->place[DIFF_NEW];
	const bool is_gained = is_marked_place(&s->destinations, p) && !is_marked_place(&s->crowded, p);
	struct level_harm worst = {0};

	work_spend(analysis_work_limit(s->d->files[DIFF_NEW].analysis), level->len);
	work_count(WORK_ITEM, level->len);
	VEC_EACH(other, level) {
		const bool was_as_harmful = !result_exceeds(&e->at[DIFF_NEW], &other->at[DIFF_OLD], part);

		if (was_as_harmful && is_gained && is_marked_place(&s->sources, other->place[DIFF_OLD]))
			return NOVELTY_MOVED;
		level_harm_merge(&worst, &other->at[DIFF_OLD]);
	}
	if (!level->is_partition)
		worst = s->d->worst[DIFF_OLD][e->service].at[level_index(e->level)];
	return result_exceeds(&e->at[DIFF_NEW], &worst, part) ? NOVELTY_WORST : NOVELTY_FURTHER;
}

static void add_regression(struct regression_search *s, struct regression r)
{
	const uint64_t key = hash_mix(hash_pair(r.service, r.kind)) ^ r.place;
	const uint32_t next = (uint32_t)s->ret->len;
	const uint32_t known = table_find_or_add(&s->listed, key, next);

	if (known == next || duration_exceeds(r.after, s->ret->at[known].after))
		vec_push(s->ret, r);
}

/* Harm that moves to a zone also moves to a rack and a machine in it, which is no news. */
static void add_moved_amount(struct regression_search *s, const struct regression *r)
{
	VEC_EACH(wider, &s->moved)
		if (wider->kind == r->kind && !duration_exceeds(r->after, wider->after) &&
		    r->place < s->m->ndomains && place_covers(s->m, wider->place, r->place))
			return;
	vec_push(&s->moved, *r);
	add_regression(s, *r);
}

/* `r` has the service and the event. */
static void list_amounts(struct regression_search *s, const struct level_events *level,
                         const struct compared_event *e, struct regression r)
{
	/* its requests failed for as long as the failure lasted, which is worse than any pause */
	const bool was_stopped = r.is_indirect && e->at[DIFF_OLD].requests;
	const enum regression_kind last = was_stopped ? REGRESSION_RISKS_WRITES : REGRESSION_PAUSES;

	for (r.kind = REGRESSION_LOSES_WRITES; r.kind <= last; r.kind++) {
		r.after = amount_of(&e->at[DIFF_NEW], r.kind);
		if (!r.after || !result_exceeds(&e->at[DIFF_NEW], &e->at[DIFF_OLD], part_of_kind(r.kind)))
			continue;
		r.novelty = find_novelty(s, level, e, part_of_kind(r.kind));
		if (r.novelty == NOVELTY_WORST)
			add_regression(s, r);
		else
			add_moved_amount(s, &r);
	}
}

static void list_harm_of_level(struct regression_search *s, const struct level_events *level)
{
	const result_changes *partitions = &s->d->results[ON_PARTITION];

	VEC_EACH(e, level) {
		struct regression r = {
			.service = e->service,
			.kind = name_new_outage(e),
			.is_partition = level->is_partition,
			.place = e->place[DIFF_NEW],
			.level = e->level,
			.is_indirect = !s->d->is_edited[e->service],
			.is_trade = level->is_partition &&
		                !(diff_senses_at(partitions, e->service, e->level) & DIFF_WORSE),
		};

		if (work_ended(analysis_work_limit(s->d->files[DIFF_NEW].analysis)))
			return;
		if (r.kind != REGRESSION_KINDS) {
			r.novelty = find_novelty(s, level, e, part_of_kind(r.kind));
			add_regression(s, r);
		}
		list_amounts(s, level, e, r);
	}
}

/* Lists the harm to a service, whose events begin at index *at. Moves *at behind them. */
static void list_harm(struct regression_search *s, uint32_t service, const compared_events *all,
                      bool is_partition, size_t *at)
{
	while (*at < all->len && all->at[*at].service == service) {
		struct level_events level = {&all->at[*at], .is_partition = is_partition};

		for (; *at < all->len && all->at[*at].service == service &&
		       all->at[*at].level == level.at->level;
		     (*at)++)
			level.len++;
		list_harm_of_level(s, &level);
	}
}

/* ---- all together ---- */

static void list_lower_tolerances(const struct diff *d, uint32_t service, regression_list *ret)
{
	const struct tolerance_changes changes = diff_tolerances_of(d, service);

	VEC_EACH(c, &changes) {
		const int32_t was = c->at[DIFF_OLD][TARGET_WRITES], is = c->at[DIFF_NEW][TARGET_WRITES];

		if (is > 0 && is < was && was != TOLERANCE_UNBREAKABLE)
			vec_push(ret, (struct regression){service, REGRESSION_TOLERANCE, .place = NO_PLACE,
			                                  .level = c->level, .before = was, .after = is});
	}
}

static int by_subject(const void *a, const void *b)
{
	const struct regression *x = a, *y = b;
	const int order = order_by(ORDER(x->service, y->service),
	                           ORDER(x->is_partition, y->is_partition));
	const int by_harm = order_by(ORDER(x->kind, y->kind), ORDER(x->after, y->after));
	const int by_place = order_by(ORDER(x->level, y->level), ORDER(x->place, y->place));

	return order_by(order_by(order, by_harm), by_place);
}

void regressions_list(struct diff *d, const struct model_change *change, regression_list *ret)
{
	struct regression_search s = {.d = d, .m = diff_model(d, DIFF_NEW), .ret = ret};
	CLEANUP(vec_release) compared_events failures = {0}, partitions = {0};
	size_t failure = 0, partition = 0;

	diff_list_events(d, &d->harms.services, &failures);
	diff_list_events(d, &d->harms.partitions, &partitions);
	mark_places_of_moves(&s, change);
	for (uint32_t v = 0, n = model_count_own_services(s.m); v < n; v++) {
		vec_clear(&s.moved);
		list_harm(&s, v, &failures, false, &failure);
		list_harm(&s, v, &partitions, true, &partition);
		if (!d->is_edited[v] || d->services[DIFF_NEW][v] == NO_MATCH)
			continue;
		list_lower_tolerances(d, v, ret);
		find_slower_writes(d, v, &failures, ret);
	}
	vec_sort(ret, by_subject);
	free_all(s.sources.slots, s.destinations.slots, s.crowded.slots, s.listed.slots, s.moved.at);
}
