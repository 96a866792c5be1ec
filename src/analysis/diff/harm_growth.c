/*
 * harm_growth - judges how much more harm one failure does to a service in one of the files
 *
 * Any increase makes a trade of a gain elsewhere. Only a serious one makes an edit worse.
 */
#include "analysis/analysis_p.h"
#include "analysis/diff/diff_p.h"
#include "model/objectives.h"

/* Without an `rto`, an outage or a pause may grow to this length. */
#define SHORT_WAIT ((duration)5 * 60 * 1000 * 1000)

/* ---- any increase ---- */

static bool waits_longer(const struct failure_harm *more, const struct failure_harm *less)
{
	return !more->nstopped == !less->nstopped && duration_exceeds(more->wait, less->wait);
}

bool failure_harm_exceeds(const struct failure_harm *more, const struct failure_harm *less)
{
	return result_exceeds(&more->worst, &less->worst, RESULT_REQUESTS) ||
	       result_exceeds(&more->worst, &less->worst, RESULT_LOSS) ||
	       more->nstopped > less->nstopped || more->nat_risk > less->nat_risk ||
	       waits_longer(more, less);
}

/* ---- new replicas and shards ---- */

static uint64_t key_of_addition(uint32_t service, place_id p, bool is_shard)
{
	return hash_pair(service * 2 + is_shard, p);
}

static void note_addition(struct harm_judge *j, enum diff_side side, uint32_t shard, domain_id at,
                          bool is_shard)
{
	const uint32_t service = model_service_of(diff_model(j->d, side), shard);
	CLEANUP(vec_release) place_list around = {0};

	places_around(j->d->files[side].analysis, NULL, at, &around);
	VEC_EACH(p, &around)
		table_find_or_add(&j->additions[side], key_of_addition(service, *p, is_shard), 0);
}

static void list_additions(struct harm_judge *j, enum diff_side side)
{
	const struct diff *d = j->d;
	const struct model *m = diff_model(d, side);

	VEC_EACH(c, &d->moves)
		if (c->place[!side] == NO_MATCH)
			note_addition(j, side, side == DIFF_NEW ? c->shard : d->shards[DIFF_NEW][c->shard],
			              c->place[side], false);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (d->shards[side][shard] == NO_MATCH &&
		    d->services[side][model_service_of(m, shard)] != NO_MATCH)
			ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
				note_addition(j, side, shard, *at, true);
	j->has_additions[side] = true;
}

/* Returns whether the failure takes an addition to the service, or to what it has always needed. */
static bool takes_addition(struct harm_judge *j, const struct harm_change *c, bool is_shard)
{
	const struct model *other = diff_model(j->d, !c->side);

	if (!j->has_additions[c->side])
		list_additions(j, c->side);
	if (!j->additions[c->side].len)
		return false;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(other->nservices + 1ul, sizeof(*is_needed));

	is_needed[diff_service_number(j->d, !c->side, c->service)] = true;
	services_mark_dependencies(other, is_needed);
	for (uint32_t v = 0; v < other->nservices; v++) {
		const uint32_t own = j->d->services[!c->side][v];

		if (is_needed[v] && own != NO_MATCH &&
		    table_first(&j->additions[c->side], key_of_addition(own, c->place, is_shard)) !=
		        TABLE_END)
			return true;
	}
	return false;
}

static struct level_harm worst_of_any_level(const struct diff *d, enum diff_side side,
                                            uint32_t service)
{
	const struct service_results *own = &d->worst[side][diff_service_number(d, side, service)];
	struct level_harm worst = {0};

	ARRAY_EACH(harm, own->at + 1, diff_model(d, side)->nlevels)
		level_harm_merge(&worst, harm);
	return worst;
}

/* A new replica may fail with the pause and the loss of an old one, and a new shard in any way. */
static bool is_like_old_ones(struct harm_judge *j, const struct harm_change *c)
{
	const struct level_harm known = worst_of_any_level(j->d, !c->side, c->service);
	const struct failure_harm *now = &c->at[c->side];

	if (c->kind == GROWTH_LOSS || c->kind == GROWTH_SHARDS_AT_RISK)
		return !result_exceeds(&now->worst, &known, RESULT_LOSS) &&
		       (takes_addition(j, c, false) || takes_addition(j, c, true));
	if (c->kind == GROWTH_WAIT && !now->nstopped)
		return !duration_exceeds(now->wait, known.pause) &&
		       (takes_addition(j, c, false) || takes_addition(j, c, true));
	return !result_exceeds(&now->worst, &known, RESULT_REQUESTS) && takes_addition(j, c, true);
}

void harm_judge_release(struct harm_judge *j)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		table_release(&j->additions[side]);
}

/* ---- a serious one ---- */

static duration allowed_wait(const struct diff *d, const struct harm_change *c)
{
	const struct service *sv = diff_service_on(d, c->side, c->service);
	const struct survive_requirement *failure = diff_required_failure(d, c->side, sv, c->level);

	if (failure && failure->rto.set)
		return failure->rto.limit;
	return sv->rto.set ? sv->rto.limit : SHORT_WAIT;
}

static bool has_wait_doubled(const struct diff *d, const struct harm_change *c)
{
	const struct failure_harm *more = &c->at[c->side], *less = &c->at[!c->side];

	return waits_longer(more, less) &&
	       duration_exceeds(more->wait, duration_add(less->wait, less->wait)) &&
	       duration_exceeds(more->wait, allowed_wait(d, c));
}

static bool has_grown(const struct diff *d, const struct harm_change *c)
{
	const struct failure_harm *more = &c->at[c->side], *less = &c->at[!c->side];

	switch (c->kind) {
	case GROWTH_NO_RECOVERY:
		return less->nstopped && less->wait != DURATION_NONE && less->worst.by_hand &&
		       less->worst.by_hand != DURATION_NONE && more->nstopped &&
		       more->wait == DURATION_NONE;
	case GROWTH_REQUESTS:
		return result_exceeds(&more->worst, &less->worst, RESULT_REQUESTS);
	case GROWTH_LOSS:
		return result_exceeds(&more->worst, &less->worst, RESULT_LOSS);
	case GROWTH_SHARDS_STOPPED:
		return more->nstopped > less->nstopped;
	case GROWTH_SHARDS_AT_RISK:
		return more->nat_risk > less->nat_risk;
	default:
		return has_wait_doubled(d, c);
	}
}

void harm_judge_growth(struct harm_judge *j, struct harm_change *c, enum harm_growth below)
{
	for (c->kind = 0; c->kind < below; c->kind++)
		if (has_grown(j->d, c) && !is_like_old_ones(j, c))
			return;
	c->kind = GROWTH_NONE;
}
