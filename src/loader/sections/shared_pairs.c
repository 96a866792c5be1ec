/* shared_pairs - reads `paired_with`, and finds the domains that both of a pair supply */
#include <string.h>

#include "base/bisect.h"
#include "base/did_you_mean.h"
#include "base/messages.h"
#include "loader/sections/shared_domains_p.h"
#include "model/names.h"

/* ---- partners ---- */

/* Returns the shared domain with a name, or reports that there is none, and returns ROOT. */
static place_id find_partner(struct loader *l, struct scalar name)
{
	const struct model *m = l->builder.model;
	struct did_you_mean similar = did_you_mean_begin(name.text);
	place_id p;

	if (place_resolve(m, name.text, strlen(name.text), &p, NULL, 0, NULL) == RESOLVE_OK &&
	    p >= m->ndomains)
		return p;
	struct diag *d = error_at(l, UNKNOWN_DOMAIN, name.pos, MSG_UNKNOWN_PARTNER,
	                          shown(l, name.text));

	ARRAY_EACH(shared, m->shared, m->nshared)
		did_you_mean_offer(&similar, str_text(m->strings, shared->name));
	if (similar.best)
		load_error_suggest(&l->errors, d, &similar);
	else
		add_hint(l, d, "list it under 'shared', with its members");
	return ROOT;
}

/* Returns how to make a valid pair of two shared domains, or NULL if they are one. */
static const char *find_fault_of_pair(const struct model *m, place_id a, place_id b)
{
	if (a == b)
		return "name the other feed or switch";
	if (m->shared[a - m->ndomains].apart != m->shared[b - m->ndomains].apart)
		return "give both the same 'effect'";
	if ((place_partner(m, a) && place_partner(m, a) != b) ||
	    (place_partner(m, b) && place_partner(m, b) != a))
		return "a domain has one partner; for more supplies, see docs/reference/file-format.md#redundant-pairs";
	return NULL;
}

static void read_partner(struct loader *l, place_id own, struct scalar name)
{
	struct model *m = l->builder.model;
	const place_id other = find_partner(l, name);
	const char *fault = other ? find_fault_of_pair(m, own, other) : NULL;

	if (fault) {
		struct diag *d = error_at(l, CLASHING_KEYS, name.pos, MSG_BAD_PAIR,
		                          shown(l, place_name(m, own)), shown(l, name.text));

		add_hint(l, d, "%s", fault);
	} else if (other) {
		m->shared[own - m->ndomains].partner = other;
		m->shared[other - m->ndomains].partner = own;
	}
}

/* ---- members ---- */

enum supply { BY_FIRST = 1, BY_SECOND = 2, BY_BOTH = 3, MIXED = 4 };

struct pair_split {
	const struct model *m;
	uint8_t *supply; /* [domain] enum supply; 0 between pairs */
	domain_list of[BY_BOTH + 1];
};

static void mark_supplied(struct pair_split *x, const struct shared *s, enum supply by)
{
	ARRAY_EACH(member, s->listed, s->nlisted)
		for (domain_id d = *member; d < x->m->domains[*member].end; d++)
			x->supply[d] |= (uint8_t)by;
}

/* Gives a domain the supply that all of its children have, or MIXED. */
static uint8_t settle_supply(struct pair_split *x, domain_id d)
{
	for (domain_id child = d + 1; child < x->m->domains[d].end; child = x->m->domains[child].end) {
		const uint8_t of_child = settle_supply(x, child);

		x->supply[d] = child == d + 1 || of_child == x->supply[d] ? of_child : MIXED;
	}
	return x->supply[d];
}

/* Lists the widest parts of a member that have one kind of supply, and forgets the member. */
static void split_member(struct pair_split *x, domain_id member)
{
	const domain_id end = x->m->domains[member].end;

	if (!settle_supply(x, member)) /* it is inside an earlier one */
		return;
	for (domain_id d = member; d < end; d = x->supply[d] == MIXED ? d + 1 : x->m->domains[d].end)
		if (x->supply[d] != MIXED)
			vec_push(&x->of[x->supply[d]], place_written(x->m, d));
	memset(x->supply + member, 0, end - member);
}

static void split_pair(struct model *m, struct shared *a, struct shared *b, uint8_t *supply)
{
	struct pair_split x = {.m = m, .supply = supply};
	CLEANUP(vec_release) domain_list all = {0};

	mark_supplied(&x, a, BY_FIRST);
	mark_supplied(&x, b, BY_SECOND);
	vec_append(&all, a->listed, a->nlisted);
	vec_append(&all, b->listed, b->nlisted);
	vec_sort(&all, bisect_compare);
	VEC_EACH(member, &all)
		split_member(&x, *member);
	a->members = ARENA_MOVE(&m->arena, &x.of[BY_FIRST], &a->nmembers);
	b->members = ARENA_MOVE(&m->arena, &x.of[BY_SECOND], &b->nmembers);
	a->redundant = b->redundant = ARENA_MOVE(&m->arena, &x.of[BY_BOTH], &a->nredundant);
	b->nredundant = a->nredundant;
}

void pair_shared_domains(struct loader *l)
{
	struct model *m = l->builder.model;
	CLEANUP(free_pointer) uint8_t *supply = xcalloc(m->ndomains, sizeof(*supply));

	for (uint32_t i = 0; i < m->nshared; i++)
		if (l->shared.at[i].paired_with.text)
			read_partner(l, m->ndomains + i, l->shared.at[i].paired_with);
	ARRAY_EACH(s, m->shared, m->nshared) {
		if (!s->partner)
			continue;
		struct shared *partner = &m->shared[s->partner - m->ndomains];

		s->listed = s->members;
		s->nlisted = s->nmembers;
		if (partner < s)
			split_pair(m, partner, s, supply);
	}
}
