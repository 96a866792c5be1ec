/* quorum - counts votes for quorum expressions: see shard_p.h */
#include <stdlib.h>
#include <string.h>

#include "base/sort.h"
#include "engine/verdict/shard/shard_p.h"

/* ---- one term ---- */

struct local_votes {
	uint16_t configured, there;
};

/*
 * Counts the votes in each domain of a term, and returns the number of domains. A term without a
 * scope has one. `votes` needs room for one domain for each replica.
 */
static uint16_t count_local_votes(const struct vote_scope *scope, const struct term *t,
                                  const uint8_t *have, struct local_votes *votes)
{
	const struct shard_class *k = scope->class;
	const uint16_t *local_domains = class_local_domains(k, scope->quorum_levels, t);

	if (!local_domains) {
		uint16_t configured = 0, there = 0;

		for (uint16_t i = 0; i < k->n; i++) {
			configured = (uint16_t)(configured + member_in_electorate(scope->members[i]));
			there = (uint16_t)(there + (have[i] != 0));
		}
		votes[0] = (struct local_votes){configured, there};
		return 1;
	}
	const uint16_t ndomains = k->nlocal_domains[scope->quorum_levels->of_level[t->level]];
	memset(votes, 0, ndomains * sizeof(*votes));
	for (uint16_t i = 0; i < k->n; i++) {
		uint16_t c = local_domains[i];

		if (c == NO_LOCAL_DOMAIN)
			continue;
		if (member_in_electorate(scope->members[i]))
			votes[c].configured++;
		if (have[i])
			votes[c].there++;
	}
	return ndomains;
}

static void count_scoped(const struct term *t, const struct local_votes *votes, uint16_t ndomains,
                         struct count *ret)
{
	for (uint16_t c = 0; c < ndomains; c++) {
		uint32_t need = term_votes(t, votes[c].configured);

		if (!votes[c].configured)
			continue;
		ret->of++;
		if (votes[c].there >= need) {
			ret->have++;
		} else if (ret->short_domain == NO_LOCAL_DOMAIN) {
			ret->short_domain = c;
			ret->short_have = votes[c].there;
			ret->short_need = need;
		}
	}
	ret->need = term_domains(t, ret->of);
}

void quorum_count(const struct vote_scope *scope, const struct term *t, const uint8_t *have,
                  struct count *ret)
{
	struct local_votes votes[scope->class->n];
	const uint16_t ndomains = count_local_votes(scope, t, have, votes);

	*ret = (struct count){.short_domain = NO_LOCAL_DOMAIN};
	if (t->scope == SCOPE_WHOLE) {
		ret->have = votes[0].there;
		ret->of = votes[0].configured;
		ret->need = term_votes(t, votes[0].configured);
	} else {
		count_scoped(t, votes, ndomains, ret);
	}
	ret->holds = ret->have >= ret->need;
	ret->partial = ret->holds && t->scope == SCOPE_LOCAL && ret->have < ret->of;
	if (t->site_level)
		count_site_votes(scope, t, have, ret);
}

struct scoped_margin quorum_tightest_domain(const struct vote_scope *scope, const struct term *t,
                                            const uint8_t *have)
{
	struct scoped_margin ret = {.local_domain = NO_LOCAL_DOMAIN};
	int64_t least = INT64_MAX;
	struct local_votes votes[scope->class->n];
	const uint16_t ndomains = count_local_votes(scope, t, have, votes);

	for (uint16_t c = 0; t->scope != SCOPE_WHOLE && c < ndomains; c++) {
		uint32_t need = term_votes(t, votes[c].configured);
		int64_t spare = (int64_t)votes[c].there - need;

		if (!votes[c].configured || spare >= least)
			continue;
		least = spare;
		ret = (struct scoped_margin){c, votes[c].there, need, votes[c].configured};
	}
	return ret;
}

enum availability quorum_availability(const struct vote_scope *scope, const struct expr *e,
                                      const uint8_t *have)
{
	enum availability availability = AVAILABLE_YES;

	for (uint32_t i = 0; i < e->nterms; i++) {
		struct count c;

		quorum_count(scope, &e->terms[i], have, &c);
		if (!c.holds)
			return AVAILABLE_NO;
		if (c.partial)
			availability = AVAILABLE_PARTIAL;
	}
	return availability;
}

uint64_t quorum_unserved(const struct vote_scope *scope, const struct expr *e, const uint8_t *have)
{
	uint64_t unserved = 0;

	ARRAY_EACH(t, e->terms, e->nterms) {
		struct local_votes votes[scope->class->n];

		if (t->scope != SCOPE_LOCAL)
			continue;
		const uint16_t *local_domains = class_local_domains(scope->class, scope->quorum_levels, t);
		count_local_votes(scope, t, have, votes);
		for (uint16_t i = 0; i < scope->class->n; i++) {
			uint16_t c = local_domains[i];

			if (c != NO_LOCAL_DOMAIN && votes[c].configured &&
			    votes[c].there < term_votes(t, votes[c].configured))
				unserved |= (uint64_t)1 << (i < LAST_UNSERVED_BIT ? i : LAST_UNSERVED_BIT);
		}
	}
	return unserved;
}

/* ---- votes in an order ---- */

/* Counts the domains, and those that need no votes at all. */
static uint32_t domains_at_start(const struct term *t, const struct local_votes *votes,
                                 uint16_t ndomains, uint32_t *ret_domains)
{
	uint32_t reached = 0;

	*ret_domains = 0;
	for (uint16_t c = 0; c < ndomains; c++) {
		if (!votes[c].configured && t->scope != SCOPE_WHOLE)
			continue;
		++*ret_domains;
		reached += term_votes(t, votes[c].configured) == 0;
	}
	return reached;
}

static uint32_t term_replies_needed(const struct vote_scope *scope, const struct term *t,
                                    const uint16_t *order, uint32_t n)
{
	static const uint8_t nobody[MAX_REPLICAS];
	const uint16_t *local_domains = class_local_domains(scope->class, scope->quorum_levels, t);
	struct local_votes votes[scope->class->n];
	const uint16_t ndomains = count_local_votes(scope, t, nobody, votes);
	uint32_t domains;

	uint32_t reached = domains_at_start(t, votes, ndomains, &domains);
	uint32_t need = term_domains(t, domains);
	for (uint32_t i = 0; i < n && reached < need; i++) {
		uint16_t c = local_domains ? local_domains[order[i]] : 0;

		if (c != NO_LOCAL_DOMAIN && ++votes[c].there == term_votes(t, votes[c].configured) &&
		    ++reached == need)
			return i + 1;
	}
	return reached >= need ? 0 : QUORUM_UNREACHABLE;
}

/* Does the same for a term in which sites vote, by counting again after each reply. */
static uint32_t site_replies_needed(const struct vote_scope *scope, const struct term *t,
                                    const uint16_t *order, uint32_t n)
{
	uint8_t have[scope->class->n];
	struct count c;

	memset(have, 0, scope->class->n);
	for (uint32_t i = 0; i < n; i++) {
		have[order[i]] = 1;
		quorum_count(scope, t, have, &c);
		if (c.holds)
			return i + 1;
	}
	return QUORUM_UNREACHABLE;
}

uint32_t quorum_replies_needed(const struct vote_scope *scope, const struct expr *e,
                               const uint16_t *order, uint32_t n)
{
	uint32_t last = 0;

	ARRAY_EACH(t, e->terms, e->nterms) {
		uint32_t reached = t->site_level ? site_replies_needed(scope, t, order, n) :
		                                   term_replies_needed(scope, t, order, n);

		last = reached > last ? reached : last;
	}
	return last;
}

/* ---- the subset of in-sync replicas with the fewest survivors ---- */

static int by_size(const void *a, const void *b)
{
	return *(const uint16_t *)a - *(const uint16_t *)b;
}

/*
 * Solves the case of one term. In each domain, the smallest subset includes all lost members first.
 * The sum covers the domains with the fewest survivors. The in-sync replicas must satisfy the term.
 */
static uint32_t least_kept(const struct vote_scope *scope, const struct term *t, const uint8_t *set,
                           const uint8_t *gone)
{
	struct local_votes members[scope->class->n], dead[scope->class->n];
	uint16_t kept[scope->class->n];
	uint32_t reached = 0, local_domains = 0, sum = 0, m;

	const uint16_t ndomains = count_local_votes(scope, t, set, members);
	count_local_votes(scope, t, gone, dead);
	for (uint16_t c = 0; c < ndomains; c++) {
		uint32_t need = term_votes(t, members[c].configured);

		if (!members[c].configured)
			continue;
		local_domains++;
		if (members[c].there >= need)
			kept[reached++] = (uint16_t)(need > dead[c].there ? need - dead[c].there : 0);
	}
	sort_stable(kept, reached, sizeof(*kept), by_size);
	m = term_domains(t, local_domains);
	for (uint32_t i = 0; i < m && i < reached; i++)
		sum += kept[i];
	return sum;
}

/*
 * Solves the case of several terms. A subset can include all lost members at no cost. The search
 * adds at most `spare` of the present ones. Members with the same domains in all terms are
 * interchangeable, so it only varies how many of each sort are included.
 */
struct subset_search {
	const struct vote_scope *scope;
	const struct expr *expr;
	uint8_t *taken; /* lost members, and chosen ones */
	uint16_t *sort; /* sort of each present member; they are chosen in listed order */
	uint16_t nsorts;
};

static bool alike(const struct subset_search *s, uint16_t i, uint16_t j)
{
	for (uint32_t t = 0; t < s->expr->nterms; t++) {
		const uint16_t *local_domains = class_local_domains(
			s->scope->class, s->scope->quorum_levels, &s->expr->terms[t]);

		if (local_domains && local_domains[i] != local_domains[j])
			return false;
	}
	return true;
}

static void classify_members(struct subset_search *s, const uint8_t *set)
{
	const struct shard_class *k = s->scope->class;
	uint16_t first[k->n];

	for (uint16_t i = 0; i < k->n; i++) {
		uint16_t c = 0;

		s->sort[i] = NO_LOCAL_DOMAIN;
		if (!set[i] || s->taken[i])
			continue;
		while (c < s->nsorts && !alike(s, first[c], i))
			c++;
		if (c == s->nsorts)
			first[s->nsorts++] = i;
		s->sort[i] = c;
	}
}

/* Returns whether even all members of this and later sorts are not enough. */
static bool is_unsatisfiable(const struct subset_search *s, uint16_t sort)
{
	uint8_t all[s->scope->class->n];
	const struct shard_class *k = s->scope->class;

	for (uint16_t i = 0; i < k->n; i++)
		all[i] = s->taken[i] || (s->sort[i] != NO_LOCAL_DOMAIN && s->sort[i] >= sort);
	return quorum_availability(s->scope, s->expr, all) == AVAILABLE_NO;
}

static bool some_subset_holds(struct subset_search *s, uint16_t sort, uint32_t spare)
{
	const struct shard_class *k = s->scope->class;
	bool found = quorum_availability(s->scope, s->expr, s->taken) != AVAILABLE_NO;

	if (found || !spare || sort == s->nsorts || is_unsatisfiable(s, sort))
		return found;
	found = some_subset_holds(s, (uint16_t)(sort + 1), spare);
	for (uint16_t i = 0; i < k->n && !found && spare; i++) {
		if (s->sort[i] != sort)
			continue;
		s->taken[i] = 1;
		found = some_subset_holds(s, (uint16_t)(sort + 1), --spare);
	}
	for (uint16_t i = 0; i < s->scope->class->n; i++)
		if (s->sort[i] == sort)
			s->taken[i] = 0;
	return found;
}

bool quorum_may_keep_fewer(const struct vote_scope *scope, const struct expr *e,
                           const uint8_t *kept, uint32_t enough)
{
	const struct shard_class *k = scope->class;
	uint8_t set[k->n], taken[k->n];
	uint16_t sort[k->n];
	struct subset_search s = {.scope = scope, .expr = e, .taken = taken, .sort = sort};
	uint32_t all = 0;

	if (!enough)
		return false;
	for (uint16_t i = 0; i < k->n; i++) {
		bool member = (scope->members[i] & MEMBER_IN_SYNC) != 0;

		/* after a merge of two sides, a member may only vote on one of them */
		set[i] = member && member_in_electorate(scope->members[i]);
		s.taken[i] = set[i] && !kept[i];
		all += member && kept[i];
	}
	if (quorum_availability(scope, e, set) == AVAILABLE_NO)
		return all < enough;
	if (e->nterms == 1)
		return least_kept(scope, &e->terms[0], set, s.taken) < enough;
	classify_members(&s, set);
	return some_subset_holds(&s, 0, enough - 1);
}
