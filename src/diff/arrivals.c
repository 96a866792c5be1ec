/*
 * arrivals - lets a service grow and spread out, although more failures then concern it
 *
 * Growing from three members to five adds two machines whose failure can pause writes. That isn't
 * worse, if the failure of an old member could pause them as long and lose as much. Likewise, a new
 * shard may harm its clients as an old one did. If one of two replicas leaves their rack, both
 * racks count as one failure, as long as neither is as harmful as the crowded rack was.
 */
#include "analysis/analysis_p.h"
#include "diff/diff_p.h"

enum arrival { NEW_REPLICA = 1, NEW_SHARD = 2, MOVED_REPLICA = 4, OWN_REPLICA = 8 };

/* ---- where replicas have arrived ---- */

static void note_arrival(struct arrivals *x, uint32_t shard, domain_id at, enum arrival kind)
{
	const struct analysis *a = x->d->files[x->side].analysis;
	CLEANUP(vec_release) place_list around = {0};

	places_around(a, NULL, at, &around);
	VEC_EACH(p, &around) {
		const uint64_t key = hash_pair(placement_class_of(a, shard)->service, *p);
		const uint32_t i = table_find_or_add(&x->index, key, (uint32_t)x->kinds.len);

		if (i == x->kinds.len)
			vec_push(&x->kinds, 0);
		x->kinds.at[i] |= (uint8_t)kind;
	}
}

/* Notes the replicas of a shard that is new, or whose machines are in other domains now. */
static void note_arrivals_of_shard(struct arrivals *x, uint32_t shard)
{
	const struct diff *d = x->d;
	const struct model *m = diff_model(d, x->side);

	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard)) {
		const domain_id other = d->places[x->side][*at];

		if (d->shards[x->side][shard] == NO_MATCH)
			note_arrival(x, shard, *at, NEW_SHARD);
		else if (other != NO_MATCH && d->is_rearranged[x->side == DIFF_NEW ? *at : other])
			note_arrival(x, shard, *at, MOVED_REPLICA);
	}
}

static void list_arrivals(struct arrivals *x)
{
	const struct diff *d = x->d;

	VEC_EACH(c, &d->moves) {
		const uint32_t shard = x->side == DIFF_NEW ? c->shard : d->shards[DIFF_NEW][c->shard];
		const domain_id at = c->place[x->side];

		if (c->place[!x->side] == NO_MATCH)
			note_arrival(x, shard, at, NEW_REPLICA | MOVED_REPLICA);
		else if (at != NO_MATCH && d->places[x->side][at] != c->place[!x->side])
			note_arrival(x, shard, at, MOVED_REPLICA);
	}
	for (uint32_t shard = 0; shard < diff_model(d, x->side)->nshards; shard++)
		note_arrivals_of_shard(x, shard);
}

/* Lists a service with what it needs in both versions, and finds its worst harm in the other. */
static void begin_service(struct arrivals *x, uint32_t service)
{
	const struct diff *d = x->d;
	const struct model *other = diff_model(d, !x->side);
	CLEANUP(free_pointer) bool *is_needed = xcalloc(other->nservices, sizeof(*is_needed));

	if (x->service == NO_SERVICE)
		list_arrivals(x);
	x->service = service;
	x->known = (struct level_harm){0};
	ARRAY_EACH(harm, d->worst[!x->side][service].at + 1, diff_model(d, DIFF_NEW)->nlevels)
		level_harm_merge(&x->known, harm);
	vec_clear(&x->needed);
	is_needed[diff_service_number(d, !x->side, service)] = true;
	services_mark_dependencies(other, is_needed);
	for (uint32_t v = 0; v < other->nservices; v++)
		if (is_needed[v] && d->services[!x->side][v] != NO_MATCH)
			vec_push(&x->needed, d->services[!x->side][v]);
}

/* Returns the enum arrival bits of what a failure takes from the service and its dependencies. */
static unsigned find_arrivals(const struct arrivals *x, const struct failure_pair *pair)
{
	unsigned kinds = 0;

	VEC_EACH(service, &x->needed)
		TABLE_EACH(at, &x->index, hash_pair(*service, pair->place[x->side])) {
			kinds |= x->kinds.at[table_value(&x->index, at)];
			kinds |= *service == diff_service_number(x->d, x->side, x->service) ? OWN_REPLICA : 0;
		}
	return kinds;
}

void arrivals_release(struct arrivals *x)
{
	free_all(x->index.slots, x->kinds.at, x->needed.at);
}

/* ---- what they may do ---- */

/* Counts a failure as no worse on one scale than it is on the other side. */
static void forgive(const struct arrivals *x, struct failure_pair *pair, enum harm_scale scale)
{
	pair->rank[x->side][scale] = MIN(pair->rank[x->side][scale], pair->rank[!x->side][scale]);
}

static void allow_growth(const struct arrivals *x, struct failure_pair *pair, unsigned kinds)
{
	const struct failure_harm *harm = pair->harm[x->side];
	const struct failure_harm known = {x->known, .wait = x->known.pause};

	if (harm_rank(harm, SCALE_DATA) <= harm_rank(&known, SCALE_DATA))
		forgive(x, pair, SCALE_DATA);
	if (!harm->nstopped && harm_rank(harm, SCALE_TIME) <= harm_rank(&known, SCALE_TIME))
		forgive(x, pair, SCALE_TIME);
	if (!(kinds & NEW_SHARD) || !harm->nstopped || harm->worst.requests > x->known.requests)
		return;
	forgive(x, pair, SCALE_REQUESTS);
	forgive(x, pair, SCALE_TIME);
}

/* Returns whether a failure is milder than `crowded` was. Only own replicas can save the data. */
static bool is_milder_than(const struct arrivals *x, const struct failure_pair *pair,
                           const struct failure_pair *crowded, bool is_own)
{
	const struct level_harm *now = &pair->harm[x->side]->worst;
	const struct level_harm *before = &crowded->harm[!x->side]->worst;

	return now->requests < before->requests ||
	       (is_own && harm_loss(before).kind >= AMOUNT_PART && harm_loss(now).kind < AMOUNT_PART);
}

/* Returns the worst of the failures that have become milder, or NULL. */
static struct failure_pair *find_relieved(const struct arrivals *x, const struct level_pairs *level)
{
	struct failure_pair *worst = NULL;

	VEC_EACH(pair, level)
		if (is_milder_than(x, pair, pair, true) &&
		    (!worst ||
		     pair->rank[!x->side][SCALE_REQUESTS] > worst->rank[!x->side][SCALE_REQUESTS]))
			worst = pair;
	return worst;
}

/* Lets a failure that takes a moved replica count as a part of the one that it has left. */
static void allow_spreading(const struct arrivals *x, struct failure_pair *pair,
                            struct failure_pair *crowded, bool is_own)
{
	if (pair == crowded || !is_milder_than(x, pair, crowded, is_own) ||
	    !is_milder_than(x, crowded, crowded, is_own))
		return;
	for (enum harm_scale scale = 0; scale < HARM_SCALES; scale++) {
		const int64_t rank = pair->rank[x->side][scale];

		if (rank <= pair->rank[!x->side][scale] || rank > crowded->rank[!x->side][scale])
			continue;
		crowded->rank[x->side][scale] = MAX(crowded->rank[x->side][scale], rank);
		forgive(x, pair, scale);
	}
}

void diff_allow_arrivals(struct arrivals *x, uint32_t service, const struct level_pairs *level)
{
	if (service != x->service)
		begin_service(x, service);
	struct failure_pair *crowded = x->kinds.len ? find_relieved(x, level) : NULL;

	VEC_EACH(pair, level) {
		const unsigned kinds = x->kinds.len ? find_arrivals(x, pair) : 0;

		if (kinds & (NEW_REPLICA | NEW_SHARD))
			allow_growth(x, pair, kinds);
		if (kinds & MOVED_REPLICA && crowded)
			allow_spreading(x, pair, crowded, kinds & OWN_REPLICA);
	}
}
