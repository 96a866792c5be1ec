/* unknown_leader - notes that a table doesn't say which member of a service was elected */
#include "loader/system/system_p.h"

uint32_t leading_position(const uint8_t *roles, uint32_t n)
{
	const uint8_t *voter = memchr(roles, ROLE_VOTER, n);

	return voter ? (uint32_t)(voter - roles) : 0;
}

bool has_open_order(const struct system_use *u)
{
	return u->l->unordered_members.len > 1 && u->s->nshards == 1 && !u->s->sem.copies.n;
}

void note_unknown_leader(const struct system_use *u)
{
	if (!has_open_order(u))
		return;
	const struct listed_members listed = listed_members_of(&u->l->builder, u->s->first_shard);
	const domain_id first = listed.places[leading_position(listed.roles, listed.n)];
	bool is_open = false;

	VEC_EACH(d, &u->l->unordered_members)
		is_open |= *d == first;
	u->s->sem.has_unknown_leader = is_open && semantics_elect_leader(&u->s->sem);
	ARRAY_EACH(by_roles, u->s->by_roles, u->s->nby_roles)
		by_roles->sem.has_unknown_leader = is_open && semantics_elect_leader(&by_roles->sem);
}
