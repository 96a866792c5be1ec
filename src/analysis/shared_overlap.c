/* shared_overlap - finds shared domains of one kind that have machines in common */
#include "analysis/shared_overlap.h"

#include "base/mem.h"
#include "base/table.h"
#include "model/model.h"

static uint64_t key_of_membership(const struct shared *s, domain_id member)
{
	return hash_mix(hash_pair(s->kind, 2 * member + s->apart));
}

/* Pairs a shared domain with those that list its member, or a domain around that. */
static void pair_by_member(const struct model *m, const struct table *first_to_list,
                           uint32_t shared, domain_id member, place_id *partners)
{
	for (domain_id d = member;; d = m->domains[d].parent) {
		const uint32_t at = table_first(first_to_list, key_of_membership(&m->shared[shared], d));
		const uint32_t other = at == TABLE_END ? shared : table_value(first_to_list, at);

		if (other != shared && !m->shared[shared].partner && !m->shared[other].partner) {
			partners[shared] = MIN(partners[shared], m->ndomains + other);
			partners[other] = MIN(partners[other], m->ndomains + shared);
		}
		if (d == ROOT)
			return;
	}
}

place_id *shared_find_overlaps(const struct model *m)
{
	place_id *partners = xcalloc(m->nshared + 1ul, sizeof(*partners));
	CLEANUP(table_release) struct table first_to_list = {0};

	for (uint32_t i = 0; i < m->nshared; i++) {
		partners[i] = NO_PLACE;
		ARRAY_EACH(member, m->shared[i].members, m->shared[i].nmembers)
			table_find_or_add(&first_to_list, key_of_membership(&m->shared[i], *member), i);
	}
	for (uint32_t i = 0; i < m->nshared; i++)
		ARRAY_EACH(member, m->shared[i].members, m->shared[i].nmembers)
			pair_by_member(m, &first_to_list, i, *member, partners);
	return partners;
}
