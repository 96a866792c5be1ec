/* twin_quorum - roles of replicas, and quorum expressions */
#include <assert.h>
#include <string.h>

#include "reference/twin_p.h"

uint32_t size_of(set s)
{
	uint32_t n = 0;

	for (; s; s &= s - 1) /* removes the first replica */
		n++;
	return n;
}

uint32_t first_of(set s)
{
	uint32_t i = 0;

	while (!has(s, i))
		i++;
	return i;
}

uint32_t twin_at_least_one(uint32_t rebuild)
{
	return rebuild > 1 ? rebuild : 1;
}

struct shard_facts shard_facts_of(const struct model *m, uint32_t shard)
{
	struct shard_facts s = {.m = m,
	                        .places = shard_places(m, shard),
	                        .listed_roles = shard_roles(m, shard),
	                        .shard = shard,
	                        .n = shard_size(m, shard)};

	for (uint32_t i = 0; i < m->nservices; i++)
		if (shard >= m->services[i].first_shard && shard < m->services[i].first_shard + m->services[i].nshards)
			s.service = &m->services[i];
	assert(s.service && s.n <= TWIN_MAX_REPLICAS);
	s.sem = shard_semantics(m, shard);
	return s;
}

/* Votes elect the leader if `write` needs a majority. */
bool twin_elects(const struct shard_facts *s)
{
	bool majority = false;

	for (uint32_t i = 0; i < s->sem->quorums.write.nterms; i++)
		majority |= s->sem->quorums.write.terms[i].count == COUNT_MAJORITY;
	return majority && s->sem->has_leader;
}

/* ---- roles ---- */

/* The table of roles in docs/concepts.md, column by column. */
static const bool able[ROLES + 1][ABILITIES] = {
	/*                votes  acks   holds  copy */
	[ROLE_VOTER]    = {true,  true,  true,  true},
	[ROLE_FOLLOWER] = {true,  true,  true,  true},
	[ROLE_WITNESS]  = {true,  true,  false, false},
	[ROLE_ARBITER]  = {true,  false, false, false},
	[ROLE_LEARNER]  = {false, false, true,  true},
	[ROLE_STANDBY]  = {false, false, true,  true},
	[ROLE_BACKUP]   = {false, false, true,  false},
	[STRUCK]        = {false, false, false, false},
};

set members_with(const struct config *c, enum ability a)
{
	set s = 0;

	for (uint32_t i = 0; i < c->n; i++)
		if (able[c->roles[i]][a])
			s |= only(i);
	return s;
}

set in_role(const struct config *c, unsigned role)
{
	set s = 0;

	for (uint32_t i = 0; i < c->n; i++)
		if (c->roles[i] == role)
			s |= only(i);
	return s;
}

set voters(const struct config *c)
{
	return in_role(c, ROLE_VOTER) | in_role(c, ROLE_FOLLOWER);
}

set following(const struct config *c)
{
	return in_role(c, ROLE_LEARNER) | in_role(c, ROLE_STANDBY);
}

set twin_electorate(const struct shard_facts *s, const struct config *c)
{
	set arbiters = in_role(c, ROLE_ARBITER), others = members_with(c, VOTES) & ~arbiters;

	if (s->sem->arbiter_votes == ARBITERS_ABSTAIN)
		return others;
	if (s->sem->has_observer)
		return others | (arbiters & c->masters);
	if (s->sem->arbiter_votes == ARBITERS_BREAK_TIES)
		return others | (arbiters && !c->no_ties && size_of(others) % 2 == 0 ? only(first_of(arbiters)) : 0);
	return members_with(c, VOTES) &
	       (semantics_count_current_members(s->sem) ? c->electorate : ~(set)0);
}

/* Without a leader, followers are voters. At first, all voting replicas are in the electorate. */
struct config listed_config(const struct shard_facts *s)
{
	struct config c = {.n = s->n};

	for (uint32_t i = 0; i < s->n; i++)
		c.roles[i] = s->listed_roles[i] == ROLE_FOLLOWER && !s->sem->has_leader ? ROLE_VOTER : s->listed_roles[i];
	c.electorate = members_with(&c, VOTES);
	c.masters = s->sem->has_observer ? in_role(&c, ROLE_ARBITER) : 0;
	if (c.masters && s->sem->promoted_by == PROMOTED_BY_FIRST_OBSERVER)
		c.masters = only(first_of(c.masters));
	return c;
}

/* ---- quorum expressions ---- */

static uint32_t votes_asked(const struct term *t, uint32_t n)
{
	if (t->count == COUNT_MAJORITY)
		return n / 2 + 1;
	if (t->count == COUNT_ALL)
		return n ? (uint32_t)MAX((int)n - (int)t->number, 1) : 0;
	return t->number;
}

static uint32_t domains_asked(const struct term *t, uint32_t d)
{
	if (t->scope == SCOPE_EACH)
		return d;
	if (t->scope == SCOPE_MOST)
		return d / 2 + 1;
	return t->scope == SCOPE_LOCAL ? 1 : t->scope_number;
}

/* Returns NO_DOMAIN for replicas above this level. They are in no domain of it. */
domain_id twin_domain_of_level(const struct model *m, domain_id d, unsigned level)
{
	while (m->domains[d].level > level)
		d = m->domains[d].parent;
	return m->domains[d].level == level ? d : NO_DOMAIN;
}

static set inside(const struct shard_facts *s, set members, domain_id domain, unsigned level)
{
	set in = 0;

	for (uint32_t i = 0; i < s->n; i++)
		if (has(members, i) && twin_domain_of_level(s->m, s->places[i], level) == domain)
			in |= only(i);
	return in;
}

/* Returns whether the parties agree by their votes. `parties` are the two sites and the witnesses. */
static bool parties_agree(const struct shard_facts *s, const set parties[3], set have,
                          bool by_hosts)
{
	bool by_sites = false, has_two = false;

	for (int i = 0; i < 3; i++) {
		const set a = parties[i], b = parties[(i + 1) % 3];

		if (a && b && !((a | b) & ~have))
			return true;
		has_two |= (a & have) && (b & have);
		by_sites |= 2 * size_of(a & have) > size_of(a) && 2 * size_of(b & have) > size_of(b);
	}
	if (!has_two)
		return false;
	if (size_of(parties[0]) == size_of(parties[1]) || by_hosts == by_sites)
		return by_hosts;
	return s->sem->trusts_either_count;
}

/* A site that has failed hosts answers for `failed` of them, and needs 2 * failed + 1 for that. */
static bool policy_covers(uint32_t policy, const set parties[3], set have)
{
	const bool has_witness = size_of(parties[2] & have) > size_of(parties[2] & ~have);
	uint32_t covered = 0;

	for (int i = 0; i < 2; i++) {
		const uint32_t failed = size_of((has_witness ? parties[i] : parties[0] | parties[1]) &
		                                ~have);

		covered += !(parties[i] & ~have) || (failed <= policy && 2 * failed < size_of(parties[i]));
	}
	return covered >= (has_witness ? 1 : 2);
}

/* Applies the rules for two sites and a witness in docs/reference/custom-systems.md. */
static bool sites_agree(const struct shard_facts *s, unsigned level, set with_data, set witnesses,
                        set have, bool by_hosts)
{
	if (!with_data)
		return by_hosts;
	const domain_id one = twin_domain_of_level(s->m, s->places[first_of(with_data)], level);
	const set first = inside(s, with_data, one, level), second = with_data & ~first;

	if (!second)
		return by_hosts;
	const domain_id other = twin_domain_of_level(s->m, s->places[first_of(second)], level);

	if (one == NO_DOMAIN || other == NO_DOMAIN || inside(s, second, other, level) != second)
		return by_hosts;
	const set parties[] = {first, second, witnesses};

	if (s->sem->site_tolerates == SITE_HAS_NO_POLICY)
		return parties_agree(s, parties, have, by_hosts);
	return policy_covers(semantics_site_policy(s->sem), parties, have);
}

/* Counts the domains that have enough of their own replicas. */
static enum availability term_satisfied(const struct shard_facts *s, const struct term *t, set configured, set have)
{
	uint32_t d = 0, enough = 0;
	set counted = 0;

	if (t->scope == SCOPE_WHOLE)
		return size_of(configured & have) >= votes_asked(t, size_of(configured)) ? AVAILABLE_YES : AVAILABLE_NO;
	for (uint32_t i = 0; i < s->n; i++) {
		domain_id domain = twin_domain_of_level(s->m, s->places[i], t->level);
		set own;

		/* only domains that have a voting replica count */
		if (!has(configured, i) || has(counted, i) || domain == NO_DOMAIN)
			continue;
		own = inside(s, configured, domain, t->level);
		counted |= own;
		d++;
		enough += size_of(own & have) >= votes_asked(t, size_of(own));
	}
	if (enough < domains_asked(t, d))
		return AVAILABLE_NO;
	/* partial if some domains don't have enough of their replicas */
	return t->scope == SCOPE_LOCAL && enough < d ? AVAILABLE_PARTIAL : AVAILABLE_YES;
}

/* Asks for each replica whether its own domain has the votes of each local term. */
static uint64_t unserved_by(const struct shard_facts *s, const struct expr *e, const struct config *c, set have)
{
	uint64_t unserved = 0;

	for (uint32_t i = 0; i < s->n; i++)
		for (const struct term *t = e->terms; t < e->terms + e->nterms; t++) {
			if (t->scope != SCOPE_LOCAL)
				continue;
			domain_id domain = twin_domain_of_level(s->m, s->places[i], t->level);
			set own = domain == NO_DOMAIN ? 0 : inside(s, twin_electorate(s, c), domain, t->level);

			if (own && size_of(own & have) < votes_asked(t, size_of(own)))
				unserved |= (uint64_t)1 << i;
		}
	return unserved;
}

void twin_find_unserved(const struct shard_facts *s, const struct quorums *q, const struct config *c, set live,
                        struct outcome *o)
{
	if (o->reads == AVAILABLE_PARTIAL)
		o->unserved_reads = unserved_by(s, &q->read, c, live & members_with(c, VOTES));
	if (o->writes == AVAILABLE_PARTIAL)
		o->unserved_writes = unserved_by(s, &q->write, c, live & members_with(c, VOTES));
	if (o->writes == AVAILABLE_PARTIAL && q->ack_rule == ACK_EXPR)
		o->unserved_writes |= unserved_by(s, &q->ack, c, live & members_with(c, ACKNOWLEDGES));
}

/*
 * All terms must be satisfied. Totals are counted over all configured voting replicas, up or not,
 * or over the electorate with electorate: live.
 */
enum availability twin_satisfied(const struct shard_facts *s, const struct expr *e, const struct config *c, set have)
{
	set counted = twin_electorate(s, c), arbiters = in_role(c, ROLE_ARBITER);
	enum availability answer = AVAILABLE_YES;

	if (s->sem->arbiter_votes == ARBITERS_BREAK_TIES)
		have = 2 * size_of(have & arbiters) > size_of(arbiters) ? have | arbiters : have & ~arbiters;

	for (uint32_t i = 0; i < e->nterms; i++) {
		enum availability one = term_satisfied(s, &e->terms[i], counted, have);
		const set with_data = counted & voters(c);

		if (e->terms[i].site_level)
			one = sites_agree(s, e->terms[i].site_level, with_data, counted & ~with_data, have,
			                  one == AVAILABLE_YES) ?
			          AVAILABLE_YES :
			          AVAILABLE_NO;
		if (one == AVAILABLE_NO)
			return AVAILABLE_NO;
		if (one == AVAILABLE_PARTIAL)
			answer = AVAILABLE_PARTIAL;
	}
	return answer;
}
