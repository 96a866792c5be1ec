/*
 * batch_unknowns - asks whether a batch does harm under the open unknowns
 *
 * That takes far longer than the batch itself. The planner tries many batches after the same
 * earlier ones, and plays whole plans again, so both the trials and their answers are kept.
 */
#include <string.h>

#include "analysis/batches/batches_p.h"

#define UNKNOWN_WORK 64 /* cost of a refusal for each domain, which can have an unseen member */

static struct maintenance_question question_for_unknowns(const struct batch_planner *p)
{
	return (struct maintenance_question){
		.pause = p->q->pause, .headroom = p->q->headroom, .only = &p->q->protects};
}

void batch_unknowns_begin(struct batch_planner *p)
{
	const struct maintenance_question q = question_for_unknowns(p);

	p->unknowns = unknown_check_new(p->before, &q);
}

void batch_unknowns_end(struct batch_planner *p)
{
	unknown_check_free(p->unknowns);
	unknown_check_free(p->later_unknowns);
	state_free(p->later);
	table_release(&p->refusal_of);
	vec_free(&p->refusals);
}

void note_batch_unknown(struct batch_planner *p, const struct unknown *u)
{
	VEC_EACH(known, &p->ret->unknowns)
		if (!strcmp((*known)->id, u->id))
			return;
	vec_push(&p->ret->unknowns, u);
}

/* ---- the state to ask from ---- */

static uint64_t hash_planned_step(uint64_t hash, const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions) {
		hash = hash_mix(hash + hash_pair(a->verb, a->role));
		hash = hash_mix(hash + hash_pair(a->place, a->other));
		hash = hash_mix(hash + hash_pair(a->service, a->shard));
	}
	return hash_mix(hash + 1);
}

static uint64_t hash_earlier_batches(const struct batch_planner *p, const struct state *s)
{
	uint64_t hash = 0;

	for (size_t i = p->start; i < state_position(s); i++)
		hash = hash_planned_step(hash, state_step_at(s, i));
	return hash;
}

/* Otherwise, it is enough to ask from the start, which is much cheaper. */
static bool do_earlier_batches_matter(const struct batch_planner *p, const struct state *settled)
{
	return state_position(settled) != p->start + 1 &&
	       (p->some_hand_over || p->some_may_promote || unknown_check_minds_returns(p->unknowns));
}

static struct unknown_check *check_after_batches(struct batch_planner *p,
                                                 const struct state *settled, uint64_t hash)
{
	const struct maintenance_question q = question_for_unknowns(p);
	struct state *earlier = p->later;

	if (earlier && p->later_hash == hash)
		return p->later_unknowns;
	p->later = state_clone(settled);
	p->later_hash = hash;
	p->later_unknowns = unknown_check_move(p->later_unknowns, p->later, &q);
	state_free(earlier);
	return p->later_unknowns;
}

/* ---- one batch ---- */

static struct batch_refusal ask_about_batch(struct batch_planner *p, struct unknown_check *check)
{
	CLEANUP(vec_release) deciding_list deciding = {0};
	CLEANUP(vec_release) shard_numbers shards = {0};
	const unknown_list *noted = &p->ret->unknowns;
	const bool has_several = p->question.step->nactions > 1;

	if (has_several && !unknown_check_list_harmed(check, p->question.step, &shards))
		return (struct batch_refusal){.unknown = NULL};
	/* the result only says which unknown refuses a single place */
	if (!has_several || !noted->len || unknown_check_has_other_id(check, p->question.step, noted)) {
		unknown_check_explain(check, p->question.step, &deciding);
		VEC_EACH(d, &deciding)
			note_batch_unknown(p, d->unknown);
		if (!deciding.len)
			return (struct batch_refusal){.unknown = NULL};
	}
	return (struct batch_refusal){deciding.len ? deciding.at[0].unknown : noted->at[0],
	                              ARENA_COPY(&p->arena, &shards), shards.len};
}

struct batch_refusal find_unknown_against_batch(struct batch_planner *p,
                                                const struct state *settled)
{
	if (!p->unknowns)
		return (struct batch_refusal){.unknown = NULL};
	const bool is_later = do_earlier_batches_matter(p, settled);
	const uint64_t earlier = is_later ? hash_earlier_batches(p, settled) : 0;
	const uint32_t i = table_find_or_add(
		&p->refusal_of, hash_planned_step(earlier, p->question.step), (uint32_t)p->refusals.len);

	if (i == p->refusals.len) {
		const struct batch_refusal found = ask_about_batch(
			p, is_later ? check_after_batches(p, settled, earlier) : p->unknowns);

		vec_push(&p->refusals, found);
	}
	if (p->refusals.at[i].unknown) /* the place goes to the next batch, which can refuse it again */
		planner_spend(p, (uint64_t)p->m->ndomains * UNKNOWN_WORK);
	return p->refusals.at[i];
}
