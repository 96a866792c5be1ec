/* comparison - compares two states of a model */
#include "analysis/whatif/comparison.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/whatif/outcome_table.h"
#include "engine/state.h"
#include "model/service.h"
#include "model/shard.h"

/* ---- differences ---- */

/* Ignores the leader and the reasons. */
static bool outcomes_match(const struct outcome *a, const struct outcome *b)
{
	return a->writes == b->writes && a->reads == b->reads && a->loss.verdict == b->loss.verdict &&
	       a->status == b->status && a->live == b->live && a->loss.rpo == b->loss.rpo &&
	       a->rto == b->rto && a->fallback == b->fallback && a->unclean == b->unclean &&
	       a->empty == b->empty && a->starting == b->starting && a->paused == b->paused &&
	       a->split == b->split && a->sides == b->sides;
}

static uint64_t diff_hash(const struct shard_diff *d)
{
	const struct outcome *os[] = {&d->a, &d->b};
	uint64_t key = hash_pair(d->service, d->moved);

	for (size_t i = 0; i < 2; i++) {
		key = hash_mix(key ^ (uint64_t)os[i]->rto) ^ (uint64_t)os[i]->loss.rpo;
		key = hash_mix(key) ^ hash_pair(os[i]->status, os[i]->live) ^
		      (uint64_t)os[i]->loss.verdict << 16;
	}
	return hash_mix(key);
}

/* ---- passes over the shards ---- */

static struct shard_diff diff_of_shard(const struct state *a, const struct state *b,
                                       uint32_t service, uint32_t shard)
{
	struct shard_diff c = {.service = service,
	                       .a = *state_outcome(a, shard),
	                       .b = *state_outcome(b, shard),
	                       .is_cut_off = {shard_is_cut_off(a, shard), shard_is_cut_off(b, shard)},
	                       .n = 1,
	                       .first = {shard}};

	c.moved = engine_model(state_engine(a))->services[service].sem.has_leader &&
	          !state_same_leader(a, b, shard);
	return c;
}

static bool shows_no_change(const struct shard_diff *d)
{
	return !d->moved && d->is_cut_off[0] == d->is_cut_off[1] && outcomes_match(&d->a, &d->b);
}

bool comparison_shards_equal(const struct state *a, const struct state *b, uint32_t shard)
{
	uint32_t service = model_service_of(engine_model(state_engine(a)), shard);
	struct shard_diff c = diff_of_shard(a, b, service, shard);

	return shows_no_change(&c);
}

static void add_difference(struct comparison *d, uint32_t service, uint32_t shard)
{
	struct shard_diff new = diff_of_shard(d->a, d->b, service, shard);

	if (shows_no_change(&new))
		return;
	d->n++;
	uint64_t key = diff_hash(&new);
	TABLE_EACH(at, &d->index, key) {
		struct shard_diff *known = &d->all.at[table_value(&d->index, at)];

		if (known->service != new.service || known->moved != new.moved ||
		    memcmp(known->is_cut_off, new.is_cut_off, sizeof(new.is_cut_off)) != 0 ||
		    !outcomes_match(&known->a, &new.a) || !outcomes_match(&known->b, &new.b))
			continue;
		if (known->n < DIFF_EXAMPLES)
			known->first[known->n] = shard;
		known->n++;
		return;
	}
	table_add(&d->index, key, (uint32_t)d->all.len);
	vec_push(&d->all, new);
}

static unsigned severity(const struct outcome *o)
{
	const unsigned verdicts = DATA_VERDICTS;

	return o->loss.verdict == DATA_LOST ? STATUSES * verdicts :
	                                      o->status * verdicts + o->loss.verdict;
}

static int worst_first(const void *pa, const void *pb)
{
	const struct shard_diff *x = pa, *y = pb;

	return order_by(
		ORDER(severity(&y->b), severity(&x->b)),
		order_by(ORDER(severity(&y->a), severity(&x->a)), ORDER(x->first[0], y->first[0])));
}

void comparison_begin(struct comparison *d, const struct state *a, const struct state *b)
{
	*d = (struct comparison){.a = a, .b = b};
}

bool comparison_continue(struct comparison *d, uint32_t *budget)
{
	const struct model *m = engine_model(state_engine(d->a));
	uint32_t service = d->next < m->nshards ? model_service_of(m, d->next) : 0;

	if (d->next == m->nshards)
		return false;
	for (; d->next < m->nshards && *budget; d->next++, --*budget) {
		while (d->next >= m->services[service].first_shard + m->services[service].nshards)
			service++;
		add_difference(d, service, d->next);
	}
	if (d->next < m->nshards)
		return true;
	vec_sort(&d->all, worst_first);
	table_release(&d->index);
	return false;
}

void comparison_release(struct comparison *d)
{
	vec_free(&d->all);
	table_release(&d->index);
}
