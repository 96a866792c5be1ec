/*
 * even_votes - spreads the voters of a large shard evenly, one move or swap after the other
 *
 * move_search.c tries all sets of replicas that could leave, which is hopeless if many have to.
 * This greedy method takes one evaluation for each voter that it moves.
 */
#include <string.h>

#include "advice/moves/suggest_p.h"

#define NOBODY UINT16_MAX

struct vote_balance {
	const struct move_question *q;
	const struct model *m;
	const struct placement_checker *c;
	uint8_t level;
	domain_id *at;      /* [replica] */
	uint32_t *votes;    /* [domain] of the level */
	uint16_t *occupant; /* [domain] 1 + a replica that is or was there, or 0 */
};

/* Returns the widest level that the requirements name, and whether they name no other. */
static uint8_t find_widest_level(const struct service *sv, bool *ret_is_only)
{
	uint8_t widest = LEVEL_SHARED, deepest = 0;

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement) {
			widest = MIN(widest, term->level);
			deepest = MAX(deepest, term->level);
		}
	*ret_is_only = widest == deepest;
	return widest;
}

static uint32_t *votes_around(const struct vote_balance *b, domain_id d)
{
	return &b->votes[domain_at_level(b->m, d, b->level)];
}

static bool is_unmoved(const struct vote_balance *b, uint16_t replica)
{
	return b->at[replica] == b->q->places[replica];
}

/*
 * Returns a voter of the fullest domain, or NOBODY. It is the last one, so that the leader stays.
 */
static uint16_t choose_voter(const struct vote_balance *b)
{
	uint16_t found = NOBODY;

	for (uint16_t i = 0; i < b->c->n; i++) {
		if (b->c->roles[i] != ROLE_VOTER || !is_unmoved(b, i))
			continue;
		if (found == NOBODY || *votes_around(b, b->at[i]) >= *votes_around(b, b->at[found]))
			found = i;
	}
	return found;
}

static bool can_host(const struct vote_balance *b, domain_id d, uint16_t replica)
{
	const struct destinations *h = b->q->destinations;

	return is_destination(h, d, b->q->levels[replica]) && !h->topology->witness_only[d] &&
	       !is_kept_out(h, d);
}

/* A voter takes a free domain, or swaps with a standby. */
static bool can_take(const struct vote_balance *b, domain_id d, uint16_t voter)
{
	if (!can_host(b, d, voter))
		return false;
	if (!b->occupant[d])
		return true;
	const uint16_t other = b->occupant[d] - 1;

	return b->c->roles[other] == ROLE_STANDBY && is_unmoved(b, other) &&
	       can_host(b, b->at[voter], other);
}

static bool is_better_target(const struct vote_balance *b, domain_id d, domain_id best)
{
	if (*votes_around(b, d) != *votes_around(b, best))
		return *votes_around(b, d) < *votes_around(b, best);
	if (!b->occupant[d] != !b->occupant[best])
		return !b->occupant[d];
	return is_emptier(b->q->destinations, d, best);
}

/* Returns the number of replicas that it has moved, or 0 if the votes can't be more even. */
static uint16_t move_one_voter(struct vote_balance *b)
{
	const uint16_t voter = choose_voter(b);
	domain_id to = NO_DOMAIN;

	if (voter == NOBODY)
		return 0;
	const domain_id from = b->at[voter];

	for (domain_id d = ROOT + 1; d < b->m->ndomains; d++)
		if (can_take(b, d, voter) && (to == NO_DOMAIN || is_better_target(b, d, to)))
			to = d;
	if (to == NO_DOMAIN || *votes_around(b, to) + 1 >= *votes_around(b, from))
		return 0;
	const bool swaps = b->occupant[to];

	if (swaps)
		b->at[b->occupant[to] - 1] = from;
	b->at[voter] = to;
	b->occupant[to] = voter + 1;
	--*votes_around(b, from);
	++*votes_around(b, to);
	return swaps ? 2 : 1;
}

/* Returns false unless each replica has a domain of its own, at the level or inside it. */
static bool count_votes_by_domain(struct vote_balance *b)
{
	for (uint16_t i = 0; i < b->c->n; i++) {
		const domain_id d = b->at[i];

		if (b->occupant[d] || MIN(b->m->domains[d].level, b->q->levels[i]) < b->level)
			return false;
		b->occupant[d] = i + 1;
		*votes_around(b, d) += role_info[b->c->roles[i]].votes;
	}
	return true;
}

enum even_result find_even_votes(const struct move_question *q, struct move_result *ret)
{
	struct placement_checker *c = q->checkers->full;
	const struct model *m = &c->topology->model;
	CLEANUP(free_pointer) uint32_t *votes = xcalloc(m->ndomains, sizeof(*votes));
	CLEANUP(free_pointer) uint16_t *occupant = xcalloc(m->ndomains, sizeof(*occupant));
	bool is_only_level;
	struct vote_balance b = {q,       m,     c,       find_widest_level(c->service, &is_only_level),
	                         ret->to, votes, occupant};

	memcpy(ret->to, q->places, c->n * sizeof(*ret->to));
	if (c->service->nspread || b.level == LEVEL_SHARED || !count_votes_by_domain(&b))
		return EVEN_UNKNOWN;
	while (!work_spend(c->topology->analysis->work_limit, m->ndomains + 16ull * c->n)) {
		const uint16_t moved = move_one_voter(&b);

		if (!moved)
			return is_only_level ? EVEN_NOT_ENOUGH : EVEN_UNKNOWN;
		ret->moves = (uint16_t)(ret->moves + moved);
		const struct placement_result r = check_placement(c, ret->to);

		if (r.undecided)
			break;
		if (!r.least_moves)
			return EVEN_SOLVES;
	}
	return EVEN_UNKNOWN;
}
