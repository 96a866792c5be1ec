/*
 * two_sites - the votes of two sites and their witness: `stretched_over`
 *
 * The hosts with data form two sites, and the voters without data are a third party, wherever they
 * run. Source: VMware, vSAN Planning and Deployment, Introduction to Stretched Clusters.
 *
 * 1. Two parties that are wholly up are a quorum, and one party alone never is.
 * 2. Otherwise, sites of equal size need a majority of all votes.
 * 3. Products weigh the hosts of unequal sites in their own ways. The hosts may need a majority, or
 *    two parties may each need most of their members. `trusts_either_count` says which holds if the
 *    two counts disagree.
 * 4. With `site_tolerates`, as in vSAN, each party has a third of an object's votes, and a site
 *    spreads its third over the hosts with the object. Beside the witness, one site must keep its
 *    copy. Without the witness, both together can only lose as many hosts as one tolerates.
 *    Source: Broadcom, Understanding vSAN Stretched Cluster Failure Scenarios.
 * 5. An unknown number counts as the largest. The loader adds the doubt that it is 0.
 *
 * With any other number of sites, only hosts count.
 */
#include "engine/verdict/shard/shard_p.h"

enum { SITES = 2, WITNESSES = SITES, PARTIES, PARTIES_NEEDED = 2 };

struct party {
	uint16_t domain;
	uint32_t members, up;
};

/* Returns the site that a domain is or becomes, or NULL if it would be a third one. */
static struct party *site_of_domain(struct party parties[PARTIES], uint16_t domain)
{
	ARRAY_EACH(site, parties, domain == NO_LOCAL_DOMAIN ? 0 : SITES)
		if (!site->members || site->domain == domain)
			return site;
	return NULL;
}

/* Sorts the electorate into `parties`, which start empty. Returns whether there are two sites. */
static bool find_parties(const struct vote_scope *scope, uint8_t level, const uint8_t *have,
                         struct party parties[PARTIES])
{
	const struct term of_sites = {.scope = SCOPE_EACH, .level = level};
	const uint16_t *domains = class_local_domains(scope->class, scope->quorum_levels, &of_sites);

	for (uint16_t i = 0; i < scope->class->n; i++) {
		if (!member_in_electorate(scope->members[i]))
			continue;
		const bool has_data = member_votes_with_data(scope->members[i]);
		struct party *party = has_data ? site_of_domain(parties, domains[i]) : &parties[WITNESSES];

		if (!party)
			return false;
		party->domain = domains[i];
		party->members++;
		party->up += have[i] != 0;
	}
	return parties[1].members;
}

/* The number of parties of which all, most, and any members are up, and of those that exist. */
struct party_counts {
	uint32_t all, most, any, of;
};

static struct party_counts count_parties(const struct party parties[PARTIES])
{
	struct party_counts n = {0};

	ARRAY_EACH(party, parties, PARTIES) {
		n.all += party->members && party->up == party->members;
		n.most += 2 * party->up > party->members;
		n.any += party->up > 0;
		n.of += party->members > 0;
	}
	return n;
}

static bool has_votes_of_parties(const struct semantics *sem, struct party_counts n, bool are_equal,
                                 bool by_hosts)
{
	const bool by_sites = n.most >= PARTIES_NEEDED;

	if (n.all >= PARTIES_NEEDED || n.any < PARTIES_NEEDED)
		return by_sites;
	if (are_equal)
		return by_hosts;
	return sem->trusts_either_count ? by_hosts || by_sites : by_hosts && by_sites;
}

/* Tolerating n failures takes at least 2n + 1 hosts. */
static bool tolerates(const struct party *site, uint32_t policy, uint32_t failed)
{
	return failed <= MIN(policy, (site->members - 1) / 2);
}

static bool is_within_policy(const struct party parties[PARTIES], uint32_t policy)
{
	const uint32_t first = parties[0].members - parties[0].up;
	const uint32_t second = parties[1].members - parties[1].up;

	if (2 * parties[WITNESSES].up > parties[WITNESSES].members)
		return tolerates(&parties[0], policy, first) || tolerates(&parties[1], policy, second);
	return (!first || tolerates(&parties[0], policy, first + second)) &&
	       (!second || tolerates(&parties[1], policy, first + second));
}

void count_site_votes(const struct vote_scope *scope, const struct term *t, const uint8_t *have,
                      struct count *count)
{
	struct party parties[PARTIES] = {{0}};

	if (!find_parties(scope, t->site_level, have, parties))
		return;
	const struct party_counts n = count_parties(parties);
	const bool are_equal = parties[0].members == parties[1].members;
	const struct semantics *sem = scope->class->sem;
	const bool holds = sem->site_tolerates ? is_within_policy(parties, semantics_site_policy(sem)) :
	                                         has_votes_of_parties(sem, n, are_equal, count->holds);
	const bool has_partial_failure = n.all < n.any;

	if (holds == count->holds && (are_equal || has_partial_failure))
		return; /* the count of hosts explains the result */
	count->have = holds ? MAX(n.most, PARTIES_NEEDED) : MIN(n.most, PARTIES_NEEDED - 1);
	count->need = PARTIES_NEEDED;
	count->of = n.of;
	count->holds = holds;
	count->counts_sites = true;
}
