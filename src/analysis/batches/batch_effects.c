/* batch_effects - finds what pauses during a batch, and what has the least headroom */
#include <string.h>

#include "analysis/batches/batches.h"
#include "analysis/batches/batches_p.h"

/* ---- pauses ---- */

void find_pauses(const struct batch_planner *p, struct batch *ret)
{
	CLEANUP(table_release) struct table spared = {0};
	size_t n;
	const uint32_t *shards = state_affected(p->state, &n);

	VEC_EACH(h, &p->unprepared.harmed)
		table_add(&spared, h->shard, 0);
	ARRAY_EACH(shard, shards, n) {
		const struct outcome *o = state_outcome(p->state, *shard);

		if ((!o->rto && outcome_is_running(o)) || !availability_serves(o->writes))
			continue;
		if (!is_shard_included(p, *shard) || table_first(&spared, *shard) != TABLE_END)
			continue;
		ret->unreadable += !outcome_is_running(o);
		ret->paused += o->rto != 0;
		ret->pause = duration_max(ret->pause, o->rto);
	}
}

/* ---- headroom ---- */

static void keep_smaller(struct margin *least, uint32_t left, uint32_t needed)
{
	if ((int64_t)left - needed < (int64_t)least->left - least->needed)
		*least = (struct margin){left, needed};
}

static void keep_smallest_tally(struct margin *least, const struct verdict_why *w)
{
	for (uint32_t i = 0; i < w->ntallies; i++)
		keep_smaller(least, w->tallies[i].have, w->tallies[i].need);
}

static struct margin margin_of_shard(const struct shard_why *w, enum target keep)
{
	struct margin least = {UINT32_MAX, 0};
	bool writes = keep == TARGET_WRITES;

	if (keep == TARGET_DATA) /* drained replicas keep their data */
		return (struct margin){w->copies_present, w->min_fragments};
	keep_smallest_tally(&least, writes ? &w->write : &w->read);
	if (writes)
		keep_smallest_tally(&least, &w->ack);
	keep_smaller(&least, w->holders_live, writes ? w->holders_needed : w->min_fragments);
	return least;
}

static int64_t headroom_of_shard(const struct low_headroom_shard *s)
{
	return (int64_t)s->left - s->needed;
}

static void rank_by_headroom(struct batch *b, struct low_headroom_shard new)
{
	int64_t headroom = headroom_of_shard(&new);
	int64_t least = b->ntightest ? headroom_of_shard(&b->tightest[0]) : INT64_MAX;
	uint32_t at = 0;

	b->shards++;
	b->as_tight = headroom < least ? 1 : b->as_tight + (headroom == least);
	while (at < b->ntightest && (headroom_of_shard(&b->tightest[at]) < headroom ||
	                             (headroom_of_shard(&b->tightest[at]) == headroom &&
	                              b->tightest[at].shard < new.shard)))
		at++;
	if (at == BATCH_TIGHTEST)
		return;
	b->ntightest += b->ntightest < BATCH_TIGHTEST;
	memmove(&b->tightest[at + 1], &b->tightest[at], (b->ntightest - at - 1) * sizeof(new));
	b->tightest[at] = new;
}

static bool has_replica_in(const struct batch_planner *p, uint32_t shard, const struct batch *b)
{
	ARRAY_EACH(d, b->domains, b->n)
		if (replicas_in_domain(p, shard, *d).len)
			return true;
	return false;
}

static bool is_in_batch(const struct batch_planner *p, uint32_t shard, uint32_t number,
                        const struct batch *b)
{
	const struct drain_set set = {p->partition.of, number, NO_INDEX};

	if (is_large_shard(p, shard) && replica_index_is_cheaper(p->m, shard, b->n))
		return has_replica_in(p, shard, b);
	ARRAY_EACH(d, shard_places(p->m, shard), shard_size(p->m, shard))
		if (is_domain_drained(p, *d, set))
			return true;
	return false;
}

static struct known_margin margin_after(struct batch_planner *p, uint32_t shard, transition_id now)
{
	const uint32_t i = table_find_or_add(&p->margin_of, now, (uint32_t)p->margins.len);

	if (i == p->margins.len) {
		struct shard_why why = {.replicas = NULL};

		evaluate_why(p->a->engine, shard, now, &why);
		vec_push(&p->margins, (struct known_margin){
								  margin_of_shard(&why, protection_main_target(&p->q->protects)),
								  shard_flags_of(evaluate_outcome(p->a->engine, now))});
	}
	return p->margins.at[i];
}

/* Lists the services that have one of the flags. `of` is [nservices]. */
static struct batch_services list_services(const struct batch_planner *p, const shard_flags *of,
                                           shard_flags any)
{
	CLEANUP(vec_release) VEC(uint32_t) found = {0};

	for (uint32_t v = 0; v < p->m->nservices; v++)
		if (of[v] & any)
			vec_push(&found, v);
	return (struct batch_services){
		arena_copy(&p->ret->arena, found.at, found.len * sizeof(*found.at)), (uint32_t)found.len};
}

void rank_shards(struct batch_planner *p, uint32_t batch, struct batch *ret)
{
	CLEANUP(free_pointer) shard_flags *flags = xcalloc(p->m->nservices + 1ul, sizeof(*flags));
	size_t n;
	const uint32_t *touched = state_touched(p->state, &n);

	ARRAY_EACH(shard, touched, n) {
		const uint32_t service = placement_class_of(p->a, *shard)->service;
		const transition_id now = state_transition(p->state, *shard);

		if (!is_shard_included(p, *shard))
			continue;
		const struct known_margin known = margin_after(p, *shard, now);
		const bool has_replica = is_in_batch(p, *shard, batch, ret);

		if (has_replica)
			flags[service_owner(p->m, service)] |= known.flags & SHARD_NO_SPARE;
		if (known.flags & STOP_FLAGS && outcome_is_running(state_outcome(p->judge.settled, *shard)))
			flags[service_owner(p->m, service)] |= known.flags & STOP_FLAGS;
		if (has_replica)
			rank_by_headroom(ret, (struct low_headroom_shard){*shard, now, known.margin.left,
			                                                  known.margin.needed});
	}
	ret->no_spare = list_services(p, flags, SHARD_NO_SPARE);
	ret->stopped = list_services(p, flags, STOP_FLAGS);
}
