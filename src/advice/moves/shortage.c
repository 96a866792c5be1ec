/* shortage - finds requirements that need more replicas or domains than there are */
#include <stdlib.h>

#include "advice/moves/suggest_p.h"
#include "model/quorums.h"

/* ---- counting domains ---- */

/* The domains that a replica can be in after the moves: destinations, and those that have one. */
struct usable_domains {
	const struct destinations *destinations;
	bool *has_replica; /* [domain] */
};

static struct usable_domains find_usable_domains(const struct shard_problem *p)
{
	const struct bare_topology *t = p->destinations->topology;
	bool *has_replica = xcalloc(t->model.ndomains, sizeof(*has_replica));

	for (uint16_t i = 0; i < p->n; i++)
		has_replica[p->places[i]] = !(t->gone[p->places[i]] & GONE_LOST);
	return (struct usable_domains){p->destinations, has_replica};
}

static void usable_domains_release(struct usable_domains *u)
{
	free(u->has_replica);
}

static bool is_usable(const struct usable_domains *u, domain_id d)
{
	const struct destinations *h = u->destinations;

	return u->has_replica[d] ||
	       (!h->excluded[d] && h->at_level[h->topology->model.domains[d].level]);
}

/* Counts the domains of a level that replicas can be in. */
static uint32_t count_usable_domains(const struct shard_problem *p, uint8_t level)
{
	const struct model *m = &p->topology->model;
	CLEANUP(usable_domains_release) struct usable_domains usable = find_usable_domains(p);
	uint32_t n = 0;

	for (domain_id d = 1; d < m->ndomains;) {
		domain_id around = is_usable(&usable, d) ? domain_at_level(m, d, level) : NO_DOMAIN;

		n += around != NO_DOMAIN;
		d = around == NO_DOMAIN ? d + 1 : m->domains[around].end;
	}
	return n;
}

/* Returns whether so many usable domains are outside each shared domain, by its size alone. */
static bool has_plenty_outside(const struct shard_problem *p, uint32_t wanted)
{
	const struct model *m = &p->topology->model;
	CLEANUP(usable_domains_release) struct usable_domains usable = find_usable_domains(p);
	uint64_t largest = 0, found = 0;

	ARRAY_EACH(shared, m->shared, m->nshared) {
		uint64_t size = 0;

		ARRAY_EACH(member, shared->members, shared->nmembers)
			size += m->domains[*member].end - *member;
		largest = size > largest ? size : largest;
	}
	for (domain_id d = 1; d < m->ndomains && found < largest + wanted; d++)
		found += is_usable(&usable, d);
	return found == largest + wanted;
}

static bool has_replica_above(const struct shard_problem *p, uint8_t level)
{
	for (uint16_t i = 0; i < p->n; i++)
		if (p->levels[i] < level)
			return true;
	return false;
}

/* Sets `ret` if there are too many replicas for the domains, or too few domains or replicas. */
static void check_spread(const struct shard_problem *p,
                         const struct spread_requirement *requirement, struct shortage *ret)
{
	uint32_t all = 0, domains = count_usable_domains(p, requirement->level);

	for (uint16_t i = 0; i < p->n; i++)
		all += p->roles[i] != ROLE_BACKUP;
	if (requirement->kind == SPREAD_EVEN || has_replica_above(p, requirement->level) ||
	    (requirement->kind == SPREAD_AT_MOST ?
	         all <= domains * requirement->count :
	         all >= requirement->count && domains >= requirement->count))
		return;
	*ret = (struct shortage){
		.found = true, .level = requirement->level, .domains = domains, .fullest = 1, .total = all,
		.in_fullest = domains ? (all + domains - 1) / domains : all};
}

/* ---- counting votes ---- */

#define MAX_SETS 5000u

/* Voters of one kind differ only in their location, so it only matters how many of them fail. */
struct voter { uint32_t kind; uint16_t replica; };

/* Sets of failed voters, to find out whether each of them violates a requirement. */
struct voter_sets {
	struct placement_checker *checker;
	const struct survive_requirement *requirement;
	VEC(struct voter) voters; /* by kind */
	uint8_t *failures;        /* [replica] */
	uint32_t sets;
	enum target target; /* that the last set violates */
};

static int compare_voters(const void *a, const void *b)
{
	const struct voter *x = a, *y = b;

	return order_by(ORDER(x->kind, y->kind), ORDER(x->replica, y->replica));
}

static void list_voters(struct voter_sets *v)
{
	const struct placement_checker *c = v->checker;

	for (uint16_t i = 0; i < c->n; i++)
		if (role_info[c->roles[i]].votes)
			vec_push(&v->voters, (struct voter){c->replica_kinds[i], i});
	vec_sort(&v->voters, compare_voters);
}

static bool violates_requirement(struct voter_sets *v)
{
	v->sets++;
	v->target = first_missed_target(judge_without(v->checker, v->failures, v->requirement) &
	                                MISSES_TARGETS);
	return v->target != TARGETS;
}

static size_t end_of_kind(const struct voter_sets *v, size_t first)
{
	size_t end = first;

	while (end < v->voters.len && v->voters.at[end].kind == v->voters.at[first].kind)
		end++;
	return end;
}

/* Lets the first `count` of a range of voters fail, and none of the others. */
static void fail_first(struct voter_sets *v, size_t first, size_t end, size_t count)
{
	for (size_t i = first; i < end; i++)
		v->failures[v->voters.at[i].replica] = i < first + count ? GONE_DOWN | GONE_LOST : 0;
}

/* Returns whether each set with this many more failed voters, from `first` on, violates it. */
static bool always_violates(struct voter_sets *v, size_t first, size_t additional)
{
	if (!additional)
		return v->sets <= MAX_SETS && violates_requirement(v);
	const size_t end = end_of_kind(v, first), others = v->voters.len - end;
	const size_t least = additional > others ? additional - others : 0;
	const size_t most = additional < end - first ? additional : end - first;
	bool violates = true;

	for (size_t count = most + 1; violates && count-- > least;) {
		fail_first(v, first, end, count);
		violates = always_violates(v, end, additional - count);
	}
	fail_first(v, first, end, 0);
	return violates;
}

static uint32_t votes_needed(const struct shard_problem *p, uint32_t votes)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct semantics sem = semantics_with(&p->topology->model, p->service, p->roles, p->n, &arena);
	const struct expr *write = &sem.quorums.write;

	return write->nterms == 1 ? term_votes(&write->terms[0], votes) : 0;
}

/* Sets `ret` if the failure of any `found.in_fullest` voters violates the requirement. */
static void check_voter_loss(const struct shard_problem *p,
                             const struct survive_requirement *requirement, struct shortage found,
                             struct shortage *ret)
{
	if (!found.in_fullest || !p->checker->monotone)
		return;
	CLEANUP(free_pointer) uint8_t *failures = xcalloc(p->n, sizeof(*failures));
	struct voter_sets v = {.checker = p->checker, .requirement = requirement, .failures = failures};

	list_voters(&v);
	if (always_violates(&v, 0, found.in_fullest)) {
		*ret = found;
		ret->found = true;
		ret->votes_left = found.total - found.in_fullest;
		ret->all_vote = found.total == p->n;
		ret->target = v.target;
		ret->votes_needed = v.target == TARGET_WRITES ? votes_needed(p, found.total) : 0;
	}
	vec_free(&v.voters);
}

static uint32_t count_votes(const struct shard_problem *p)
{
	uint32_t votes = 0;

	for (uint16_t i = 0; i < p->n; i++)
		votes += role_info[p->roles[i]].votes;
	return votes;
}

/*
 * If D domains hold v votes, the N fullest ones hold at least ceil(v N / D) votes. They hold at
 * least one each if there are enough votes.
 */
static void check_level(const struct shard_problem *p,
                        const struct survive_requirement *requirement, struct shortage *ret)
{
	const struct survive_term *term = &requirement->steps[0].terms[0];
	uint32_t votes = count_votes(p), domains = count_usable_domains(p, term->level);
	uint32_t fullest = term->count < domains ? term->count : domains;
	uint32_t in_fullest = domains ? (votes * fullest + domains - 1) / domains : 0;

	if (in_fullest < fullest)
		in_fullest = fullest < votes ? fullest : votes;
	check_voter_loss(p, requirement, (struct shortage){
		.level = term->level, .domains = domains, .fullest = fullest, .total = votes,
		.in_fullest = in_fullest}, ret);
}

/* Returns the shared domain with the most open domains, and how many are outside. */
static uint32_t largest_shared(const struct shard_problem *p, uint32_t *ret_outside)
{
	const struct model *m = &p->topology->model;
	CLEANUP(free_pointer) uint32_t *met = xcalloc(m->ndomains, sizeof(*met));
	CLEANUP(usable_domains_release) struct usable_domains usable = find_usable_domains(p);
	uint32_t all = 0, most = 0, largest = 0;

	for (domain_id d = 1; d < m->ndomains; d++)
		all += is_usable(&usable, d);
	for (uint32_t s = 0; s < m->nshared; s++) {
		uint32_t inside = 0;

		for (uint32_t i = 0; !m->shared[s].apart && i < m->shared[s].nmembers; i++) {
			domain_id member = m->shared[s].members[i];

			for (domain_id d = member; d < m->domains[member].end; d++) {
				inside += is_usable(&usable, d) && met[d] != s + 1;
				met[d] = s + 1;
			}
		}
		largest = inside > most ? s : largest;
		most = inside > most ? inside : most;
	}
	*ret_outside = all - most;
	return largest;
}

/* Returns whether each replica needs an open domain of its own. */
static bool needs_domain_for_each_replica(const struct shard_problem *p)
{
	const struct model *m = &p->topology->model;

	for (uint16_t i = 0; i < p->n; i++)
		for (uint16_t k = 0; k < i; k++)
			if (p->places[i] == p->places[k])
				return false;
	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].level == p->level && domain_has_children(m, d))
			return false;
	return p->level;
}

/* If few open domains are outside a shared domain, it always holds too many votes. */
static void check_shared(const struct shard_problem *p,
                         const struct survive_requirement *requirement, struct shortage *ret)
{
	uint32_t votes = count_votes(p), outside, shared;

	if (!p->topology->model.nshared || has_plenty_outside(p, votes) ||
	    !needs_domain_for_each_replica(p))
		return;
	shared = largest_shared(p, &outside);
	if (outside < votes)
		check_voter_loss(p, requirement, (struct shortage){
			.level = LEVEL_SHARED, .shared = shared, .domains = outside, .fullest = 1,
			.total = votes, .in_fullest = votes - outside}, ret);
}

static void check_survive_requirement(const struct shard_problem *p,
                                      const struct survive_requirement *requirement,
                                      struct shortage *ret)
{
	uint8_t level = requirement->steps[0].terms[0].level;

	if (requirement->nsteps > 1 || requirement->steps[0].nterms > 1)
		return;
	if (level == LEVEL_SHARED)
		check_shared(p, requirement, ret);
	else if (!has_replica_above(p, level))
		check_level(p, requirement, ret);
}

bool find_shortage(const struct shard_problem *p, struct arena *arena, struct infeasibility *ret)
{
	const struct service *sv = p->service;
	struct requirement_list *g = &ret->requirements;

	g->spread = arena_alloc(arena, sizeof(struct spread_requirement *));
	g->survive = arena_alloc(arena, sizeof(struct survive_requirement *));
	for (uint32_t i = 0; i < sv->nspread && !ret->shortage.found; i++) {
		if (sv->spread[i].level != LEVEL_SHARED)
			check_spread(p, &sv->spread[i], &ret->shortage);
		g->spread[0] = &sv->spread[i];
		g->nspread = ret->shortage.found;
	}
	for (uint32_t i = 0; i < sv->nsurvive && !ret->shortage.found; i++) {
		check_survive_requirement(p, &sv->survive[i], &ret->shortage);
		g->survive[0] = &sv->survive[i];
		g->nsurvive = ret->shortage.found;
	}
	return ret->shortage.found;
}
