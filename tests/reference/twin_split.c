/* twin_split - split brain: several sides of a shard that accept writes at once */
#include <assert.h>
#include <string.h>

#include "reference/twin_p.h"

/* ---- sides that split off ---- */

struct parties {
	struct party at[TWIN_MAX_REPLICAS + 1];
	uint32_t n;
};

static set live_members_seen_by(const struct search *f, uint32_t i)
{
	return f->sc->from[i].live;
}

static set live_members_seen_by_all(const struct search *f, const struct parties *ps)
{
	set heard = 0;

	for (uint32_t k = 0; k < ps->n; k++)
		heard |= live_members_seen_by(f, ps->at[k].viewer);
	return heard;
}

/* Returns whether replicas that both sides see can be divided so that each side has a quorum. */
static bool quorums_can_be_disjoint(const struct search *f, const struct party *one, const struct party *other)
{
	set one_sees = live_members_seen_by(f, one->viewer), other_sees = live_members_seen_by(f, other->viewer),
		both = one_sees & other_sees;

	for (set share = 0; share < only(f->s->n); share++)
		if (!(share & ~both)
		    && twin_quorum_to_write(f->s, one->q, &one->verdict.config, (one_sees & ~both) | share) != AVAILABLE_NO
		    && twin_quorum_to_write(f->s, other->q, &other->verdict.config, other_sees & ~share) != AVAILABLE_NO)
			return true;
	return false;
}

static bool disjoint_from_all(const struct search *f, const struct parties *ps, const struct party *p)
{
	for (uint32_t k = 0; k < ps->n; k++)
		if (!quorums_can_be_disjoint(f, &ps->at[k], p))
			return false;
	return true;
}

/* Computes the state of a side that writes after the step. `r` has the conditions of its writes. */
static void settle_party(const struct search *f, const struct rules *conditions, struct party *p)
{
	struct rules r = *conditions;
	struct basis *b = &p->settled;
	uint32_t leader = b->leader;

	b->wrote = true;
	b->leader = twin_next_leader(&b->config, p->viewer, b->write_set, live_members_seen_by(f, p->viewer));
	if (b->leader != leader)
		b->chosen = f->step;
	twin_settle(f->s, b, f->sc, &f->sc->from[p->viewer], p->promoted);
	r.sight.live = b->live;
	if (p->q == twin_quorums_of(f->s, MODE_FALLBACK))
		b->mode = MODE_FALLBACK;
	twin_tighten_mode(f->s, b, r);
}

/*
 * Returns whether the side of replica i can write, with a promotion or the fallback if necessary.
 * *ret has its configuration and its state after the step.
 */
static bool side_writes(const struct search *f, uint32_t i, struct party *ret)
{
	const struct quorums *own = twin_quorums_of(f->s, f->b->mode),
						 *fallen = twin_quorums_of(f->s, MODE_FALLBACK);

	for (int k = 0; k < (f->s->sem->has_fallback && !f->b->mode ? 2 : 1); k++) {
		const struct quorums *q = k ? fallen : own;
		struct rules r = rules_of(f->s, f->b, q, &f->sc->from[i], f->stuck);
		struct basis b = *f->b;
		bool promoted = twin_can_write(f->s, &r, &b.config, b.write_set) == AVAILABLE_NO;

		if (promoted && !twin_promote(f->s, &b.config, &r))
			continue;
		*ret = (struct party){i, promoted, q, b, b};
		settle_party(f, &r, ret);
		return true;
	}
	return false;
}

/*
 * An operator promotes a replica on the first side that can't reach any of these and accepts writes
 * then. Returns false if there is none.
 */
static bool add_side_by_hand(const struct search *f, const struct basis *before, set deposed, struct parties *ps)
{
	const struct quorums *q = twin_quorums_of(f->s, before->mode);
	set copies = f->sc->live & members_with(&before->config, IS_COPY) & ~live_members_seen_by_all(f, ps);

	for (uint32_t i = 0; i < f->s->n && f->s->sem->discards_side; i++) {
		struct rules r = rules_of(f->s, before, q, &f->sc->from[i], f->stuck);
		struct rules by_hand = {q, r.sight, false, false, r.followers};
		struct party p = {i, true, q, *before, *before};

		/* those without a vote that a side reaches stay with it */
		by_hand.sight.live &= ~(live_members_seen_by_all(f, ps) & ~members_with(&before->config, VOTES));
		if (!has(copies, i) || deposed & r.sight.reach || !twin_fill_seats(f->s, &p.verdict.config, &by_hand)
		    || twin_can_write_promoted(f->s, &by_hand, &p.verdict.config) == AVAILABLE_NO || !disjoint_from_all(f, ps, &p))
			continue;
		p.settled.config = p.verdict.config;
		settle_party(f, &r, &p);
		ps->at[ps->n++] = p;
		return true;
	}
	return false;
}

/*
 * Adds sides that split off from the side of `f`, in the order of the file. Each one can't be
 * reached by the sides so far. It has either a candidate and a separate quorum, or a standby that
 * is promoted because it can't reach a live leader. `others` are the in-sync replicas of other
 * existing sides.
 */
static void add_splinters(const struct search *f, struct parties *ps, set others)
{
	uint32_t leader = f->b->leader;

	for (uint32_t i = 0; i < f->s->n; i++) {
		bool candidate = has(twin_candidates(f->s, f->b, f->sc->live), i)
		                 || (semantics_write_alone(f->s->sem) && f->b->config.roles[i] == ROLE_VOTER && !has(others, i));
		struct party p;

		if (!has(f->sc->live, i) || has(live_members_seen_by_all(f, ps), i) || twin_keeps_leader(f, i)
		    || twin_shares_coordinator(f, i) || !side_writes(f, i, &p))
			continue;
		if (f->s->sem->has_leader && has(f->sc->live, leader) &&
		    f->sc->from[leader].detector_domains > f->sc->from[i].detector_domains)
			continue;
		if (f->s->sem->has_leader && has(f->sc->live, leader) && f->s->service->unlisted_quorum &&
		    f->sc->from[leader].detector_domains == f->sc->from[i].detector_domains &&
		    has(f->sc->from[i].meets & ~f->sc->from[i].reach, leader))
			continue;
		const bool misses_source = f->s->sem->has_leader ?
		                               has(f->sc->live & ~live_members_seen_by(f, i), leader) :
		                               f->s->sem->min_fragments > 0;

		if (candidate ? disjoint_from_all(f, ps, &p) :
		                f->b->config.roles[i] == ROLE_STANDBY && !has(others, i) &&
		                    p.verdict.config.roles[i] == ROLE_VOTER && misses_source)
			ps->at[ps->n++] = p;
	}
}

static set write_sets(const struct basis *judged, const struct basis *rivals, uint32_t nrivals, uint32_t but)
{
	set s = but == NOBODY ? 0 : judged->write_set;

	for (uint32_t k = 0; k < nrivals; k++)
		s |= k == but ? 0 : rivals[k].write_set;
	return s;
}

/* An existing side continues if it has a candidate that no other side reaches. */
static void follow_rival(const struct search *f, struct parties *ps, struct basis *rival)
{
	struct search own = *f;
	set may = twin_candidates(f->s, rival, f->sc->live) & ~live_members_seen_by_all(f, ps);
	uint32_t i;

	own.b = rival;
	i = twin_writer(&own, may, 0);
	if (i != NOBODY && side_writes(&own, i, &ps->at[ps->n]))
		*rival = ps->at[ps->n++].settled;
}

/*
 * Stores the replicas that write with each side: in-sync replicas that it reaches. Each is listed
 * once, with the first such side.
 */
static void store_sides(const struct search *f, struct shard_condition *g, const struct parties *ps)
{
	set told = 0;

	for (uint32_t k = 0; k < ps->n; k++) {
		const struct party *p = &ps->at[k];

		g->sides[k] = ((p->settled.write_set & live_members_seen_by(f, p->viewer)) | only(p->viewer)) & ~told;
		told |= g->sides[k];
	}
}

/* Split brain is possible only with fencing: none. */
void find_split(const struct search *f, struct shard_condition *g, const struct basis *before, struct party judged,
                bool accept)
{
	struct parties ps = {{judged}, 1};
	struct basis then[TWIN_MAX_REPLICAS];
	uint32_t nthen = g->nrivals;
	bool writes[TWIN_MAX_REPLICAS] = {false};
	uint32_t follows;

	if (f->s->sem->fencing == FENCING_QUORUM)
		return;
	memcpy(then, g->rivals, sizeof(then));
	for (uint32_t k = 0; k < nthen; k++) {
		uint32_t n = ps.n;

		follow_rival(f, &ps, &g->rivals[k]);
		writes[k] = ps.n > n;
	}
	follows = ps.n;
	for (uint32_t k = 0; k <= nthen; k++) {
		struct search side = *f;

		side.b = k ? &then[k - 1] : before;
		if (f->s->sem->fencing == FENCING_NONE && (!k || writes[k - 1]))
			add_splinters(&side, &ps, write_sets(before, then, nthen, k ? k - 1 : NOBODY));
	}
	g->outcome.accepted |= accept && add_side_by_hand(f, before, g->deposed, &ps);
	assert(g->nrivals + ps.n - follows <= TWIN_MAX_REPLICAS);
	for (uint32_t k = follows; k < ps.n; k++)
		g->rivals[g->nrivals++] = ps.at[k].settled;
	for (uint32_t k = 1; k < ps.n; k++)
		twin_store_availability(&(struct search){f->s, f->sc, &ps.at[k].verdict, ps.at[k].q, f->stuck, f->step}, g,
		                        ps.at[k].promoted, &ps.at[k].settled);
	g->outcome.sides = ps.n > 1 ? (uint8_t)ps.n : 0;
	g->outcome.split = ps.n > 1;
	store_sides(f, g, &ps);
}

/* ---- sides that merge or end ---- */

/* Returns the reported side for 0, otherwise rival k - 1. */
static struct basis *side_at(struct shard_condition *g, uint32_t k)
{
	return k ? &g->rivals[k - 1] : &g->now;
}

/* Returns the leader. If it is down, returns the first in-sync replica that is up, or NOBODY. */
static uint32_t leader_or_first_member(const struct shard_facts *s, const struct scene *sc, const struct basis *b)
{
	if (s->sem->has_leader && has(sc->live, b->leader))
		return b->leader;
	set members = sc->live & b->write_set & (s->sem->discards_side ? ~(set)0 : members_with(&b->config, HOLDS_DATA));

	return members ? first_of(members) : NOBODY;
}

static void swap_sides(struct basis *a, struct basis *b)
{
	struct basis other = *a;

	*a = *b;
	*b = other;
}

static void drop_side(struct shard_condition *g, uint32_t k)
{
	for (; k < g->nrivals; k++)
		g->rivals[k - 1] = g->rivals[k];
	g->nrivals--;
}

/* The writes of one side since the partition are lost. */
static void lose_writes_of_side(struct shard_condition *g)
{
	g->final = twin_worst_of(g->final, (struct verdict){DATA_RECENT_LOST, DURATION_NONE});
}

/*
 * Prefers the side with the latest change of leader, then the one with more in-sync replicas, then
 * the reported one.
 */
static bool stays_over(const struct basis *other, const struct basis *one)
{
	if (other->chosen != one->chosen)
		return other->chosen > one->chosen;
	return size_of(other->write_set) > size_of(one->write_set);
}

static void join_sides(const struct shard_facts *s, struct shard_condition *g, uint32_t a, uint32_t b)
{
	struct basis *one = side_at(g, a), *other = side_at(g, b);

	if (!s->sem->discards_side) {
		one->old = (one->old & one->write_set) | (other->old & other->write_set);
		one->write_set |= other->write_set;
		one->followers |= other->followers;
		one->config.electorate |= other->config.electorate;
		one->electorate_then |= other->electorate_then;
	} else {
		if (stays_over(other, one))
			swap_sides(one, other);
		lose_writes_of_side(g);
	}
	drop_side(g, b);
}

/* Merges two sides if the leader of one reaches that of the other. */
static bool join_first_pair(const struct shard_facts *s, struct shard_condition *g, const struct scene *sc)
{
	for (uint32_t a = 0; a <= g->nrivals; a++)
		for (uint32_t b = a + 1; b <= g->nrivals; b++) {
			uint32_t one = leader_or_first_member(s, sc, side_at(g, a)),
					 other = leader_or_first_member(s, sc, side_at(g, b));

			if (one == NOBODY || other == NOBODY || !has(sc->from[one].live, other))
				continue;
			join_sides(s, g, a, b);
			return true;
		}
	return false;
}

/* Returns whether an in-sync replica of the side can still write. */
static bool still_writes(const struct shard_step_input *t, struct shard_condition *g, const struct scene *sc,
                         uint32_t k)
{
	const struct basis *b = side_at(g, k);
	struct search f = {t->s, sc, b, twin_quorums_of(t->s, b->mode), g->stuck, t->step}, fallen = f;
	set may = twin_candidates(t->s, b, sc->live) & b->write_set;

	fallen.q = twin_quorums_of(t->s, MODE_FALLBACK);
	for (uint32_t i = 0; i < t->s->n; i++)
		if (has(may, i) &&
		    (twin_writes_from(&f, i, false) || (t->s->sem->has_fallback && twin_writes_from(&fallen, i, false))))
			return true;
	return false;
}

/*
 * If a side can't write any more, another one continues, and the writes of the first side are lost.
 */
static void end_silent_sides(const struct shard_step_input *t, struct shard_condition *g, const struct scene *sc)
{
	bool writing[TWIN_MAX_REPLICAS + 1], some = false;

	for (uint32_t k = 0; k <= g->nrivals; k++)
		some |= writing[k] = still_writes(t, g, sc, k);
	if (!some)
		return;
	for (uint32_t k = g->nrivals; k > 0; k--)
		if (!writing[k]) {
			drop_side(g, k);
			lose_writes_of_side(g);
		}
	if (!writing[0]) {
		g->now = g->rivals[0];
		drop_side(g, 1);
		lose_writes_of_side(g);
	}
}

/*
 * Returns the side to report: the first one that can write now, otherwise the first one that could
 * after a promotion.
 */
static uint32_t side_to_judge(const struct shard_step_input *t, struct shard_condition *g, const struct scene *sc)
{
	for (uint32_t k = 0; k <= g->nrivals; k++)
		if (still_writes(t, g, sc, k))
			return k;
	for (uint32_t k = 0; k <= g->nrivals; k++) {
		struct search f = {t->s, sc, side_at(g, k), NULL, g->stuck, t->step};

		if (twin_find_writer(&f, ~(set)0) != NOBODY)
			return k;
	}
	return 0;
}

void end_split(const struct shard_step_input *t, struct shard_condition *g, const struct scene *sc)
{
	uint32_t judged;

	while (join_first_pair(t->s, g, sc))
		;
	if (t->s->sem->has_leader && !has(g->old_leaders, side_at(g, side_to_judge(t, g, sc))->leader))
		end_silent_sides(t, g, sc);
	judged = side_to_judge(t, g, sc);
	if (judged)
		swap_sides(&g->now, &g->rivals[judged - 1]);
}

/* ---- restart: as-before ---- */

bool twin_restarts_as_leader(const struct shard_facts *s)
{
	return s->sem->restart == RESTART_AS_BEFORE && s->sem->has_leader && s->sem->fencing == FENCING_NONE;
}

set twin_starting_empty(const struct shard_facts *s, const struct shard_condition *g, const struct scene *sc)
{
	return s->sem->has_leader && s->sem->flush == DURATION_NONE ? g->down & sc->fillable : 0;
}

set twin_leaders(const struct shard_condition *g)
{
	set leaders = only(g->now.leader);

	ARRAY_EACH(rival, g->rivals, g->nrivals)
		leaders |= only(rival->leader);
	return leaders;
}

void twin_start_old_leaders(const struct shard_facts *s, struct shard_condition *g, const struct scene *sc)
{
	const set stale = members_with(&g->now.config, IS_COPY) & ~g->now.write_set & ~g->now.followers;

	for (uint32_t i = 0; i < s->n; i++) {
		const struct sight *own = &sc->from[i];
		struct basis side = {.config = g->now.config, .write_set = only(i), .leader = i};

		if (s->sem->fencing == FENCING_QUORUM ||
		    !has(g->old_leaders & (sc->live | twin_starting_empty(s, g, sc)), i))
			continue;
		bool is_told = has(own->reach, g->now.leader);

		if (twin_restarts_as_leader(s))
			is_told = !own->left.frozen && (is_told || !s->service->unlisted_quorum);
		if (is_told)
			g->old_leaders &= ~only(i);
		if (is_told || own->live & twin_leaders(g) ||
		    size_of(own->live & stale & ~only(i)) < s->sem->min_standbys)
			continue;
		side.config.roles[g->now.leader] = side.config.roles[i];
		side.config.roles[i] = ROLE_VOTER;
		side.config.electorate = side.electorate_then = only(s->n) - 1;
		side.config.masters = in_role(&side.config, ROLE_ARBITER);
		g->now.chosen = MAX(g->now.chosen, 1u); /* it wins even if it has led from the start */
		if (has(sc->live, i))
			g->rivals[g->nrivals++] = side;
		else
			lose_writes_of_side(g);
	}
}
