/* stretched_sites - the sites of a service with `stretched_over`, and their sizes */
#include "loader/system/system_p.h"

/* ---- who makes a site ---- */

static bool makes_site(const struct loader *l, const struct system *system, uint8_t written)
{
	const struct role_info *role = &role_info[role_meant_in(l, system, written)];

	return role->votes && role->holds_data;
}

static struct data_sites find_data_sites(const struct loader *l, const struct system *system,
                                         uint32_t shard, unsigned level)
{
	const struct listed_members listed = listed_members_of(&l->builder, shard);
	struct data_sites sites = {0};
	domain_id domains[COUNT_OF(sites.hosts)];

	for (uint32_t i = 0; i < listed.n; i++) {
		const domain_id d = domain_at_level(l->builder.model, listed.places[i], level);
		uint32_t site = 0;

		if (d == NO_DOMAIN || !makes_site(l, system, listed.roles[i]))
			continue;
		while (site < sites.n && domains[site] != d)
			site++;
		sites.n += site == sites.n;
		if (sites.n > COUNT_OF(domains))
			break;
		domains[site] = d;
		sites.hosts[site]++;
	}
	return sites;
}

bool has_data_in_two_domains(const struct loader *l, const struct system *system,
                             const struct service *s, unsigned level)
{
	for (uint32_t i = 0; i < s->nshards; i++)
		if (find_data_sites(l, system, s->first_shard + i, level).n >= 2)
			return true;
	return false;
}

/* ---- the copies in a site ---- */

/* Returns the hosts of the smallest site, or 0 if a shard doesn't have two. */
static uint32_t size_of_smallest_site(const struct system_use *u)
{
	uint32_t fewest = UINT32_MAX;

	for (uint32_t i = 0; i < u->s->nshards; i++) {
		const struct data_sites sites = find_data_sites(u->l, u->system, u->s->first_shard + i,
		                                                u->s->sem.stretched_over);

		fewest = MIN(fewest, sites.n == 2 ? MIN(sites.hosts[0], sites.hosts[1]) : 0);
	}
	return u->s->nshards ? fewest : 0;
}

static void set_copies_in_site(struct model *m, struct semantics *sem, uint32_t copies)
{
	const char *in_one = arena_printf(&m->arena, "%u", copies);
	const char *in_both = arena_printf(&m->arena, "%u in 2 %s", copies,
	                                   level_label(m, sem->stretched_over));
	const char *why;

	expr_parse(in_both, m->levels, m->nlevels, &m->arena, &sem->quorums.ack, &why);
	expr_parse(in_one, m->levels, m->nlevels, &m->arena, &sem->fallback.ack, &why);
}

/* Puts each write on one more host of each site than the site tolerates, if it has the hosts. */
void apply_storage_policy(const struct system_use *u)
{
	struct service *s = u->s;

	if (!s->sem.site_tolerates || !s->sem.stretched_over || !s->sem.has_fallback ||
	    u->layer.fields[SYSTEM_ACK].pos.line || size_of_smallest_site(u) < 2)
		return;
	const uint32_t policy = semantics_site_policy(&s->sem);
	const uint32_t copies = MIN(policy, (size_of_smallest_site(u) - 1) / 2) + 1;

	set_copies_in_site(u->l->builder.model, &s->sem, copies);
	ARRAY_EACH(by_roles, s->by_roles, s->nby_roles)
		set_copies_in_site(u->l->builder.model, &by_roles->sem, copies);
}

/* ---- sites whose votes are uncertain ---- */

/* Returns whether it is unknown how the sites count if only some hosts of one fail. */
static bool is_count_uncertain(const struct semantics *sem, struct data_sites sites)
{
	if (sem->site_tolerates == SITE_POLICY_UNKNOWN)
		return sites.hosts[0] > 2 || sites.hosts[1] > 2;
	return sem->site_tolerates == SITE_HAS_NO_POLICY && sites.hosts[0] != sites.hosts[1];
}

struct data_sites find_uncertain_sites(const struct system_use *u)
{
	const uint8_t level = u->s->sem.stretched_over;

	for (uint32_t i = 0; level && i < u->s->nshards; i++) {
		const struct data_sites sites = find_data_sites(u->l, u->system, u->s->first_shard + i,
		                                                level);

		if (sites.n == 2 && is_count_uncertain(&u->s->sem, sites))
			return sites;
	}
	return (struct data_sites){0};
}

/* ---- a rule that never holds ---- */

/* Returns whether a term of `ack` asks for more hosts or sites than a shard has. */
static bool asks_too_much(const struct system_use *u, uint32_t shard, const struct term *t)
{
	const struct listed_members listed = listed_members_of(&u->l->builder, shard);
	uint32_t votes = 0, acks = 0;

	if (t->scope == SCOPE_NUMBER) {
		const uint32_t sites = find_data_sites(u->l, u->system, shard, t->level).n;

		return sites <= 2 && t->scope_number > sites;
	}
	ARRAY_EACH(role, listed.roles, listed.n) {
		votes += *role < ROLES && role_info[*role].votes;
		acks += *role < ROLES && role_info[*role].acknowledges;
	}
	return t->scope == SCOPE_WHOLE && term_votes(t, votes) > acks;
}

static bool can_never_acknowledge(const struct system_use *u, uint32_t shard)
{
	const struct quorums *q =
		&semantics_of_roles(u->s, u->l->builder.shards.at[shard].roles)->quorums;

	ARRAY_EACH(term, q->ack.terms, q->ack_rule == ACK_EXPR ? q->ack.nterms : 0)
		if (asks_too_much(u, shard, term))
			return true;
	return false;
}

void drop_permanent_fallback(const struct system_use *u)
{
	struct service *s = u->s;

	for (uint32_t i = 0; s->sem.stretched_over && s->sem.has_fallback && i < s->nshards; i++) {
		if (!can_never_acknowledge(u, s->first_shard + i))
			continue;
		s->sem.has_fallback = false;
		ARRAY_EACH(by_roles, s->by_roles, s->nby_roles)
			by_roles->sem.has_fallback = false;
	}
}
