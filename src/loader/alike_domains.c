/*
 * alike_domains - raises the unknowns about domains that may be one, such as pve1 and
 * pve1.example.com, or a hypervisor that a table lists in two zones
 */
#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"
#include "base/text.h"
#include "import/inventory/unknowns.h"
#include "loader/loader_p.h"
#include "loader/unknowns_p.h"
#include "model/alike_names.h"
#include "model/level_names.h"
#include "model/names.h"

#define MAX_NAMED 4u /* domains in a text */

/* A domain under its whole name, or under the part before one of its dots. */
struct indexed_name {
	uint64_t key;
	domain_id domain;
};

struct alike_search {
	const struct model *m;
	VEC(struct indexed_name) spellings; /* by key, and then by domain */
	domain_id *group;                   /* [ndomains] an earlier domain that it may be, or ROOT */
	bool *is_alike;                     /* [ndomains] */
};

/* ---- the index of names ---- */

static uint64_t spelling_key(const struct model *m, domain_id d, const char *name, size_t len,
                             bool is_whole)
{
	uint64_t key = hash_pair(m->domains[d].level, is_whole);

	ARRAY_EACH(c, name, len)
		key = hash_mix(key ^ (unsigned char)ascii_lower(*c));
	return key;
}

static int compare_spellings(const void *a, const void *b)
{
	const struct indexed_name *x = a, *y = b;

	return order_by(ORDER(x->key, y->key), ORDER(x->domain, y->domain));
}

static bool is_named(const struct model *m, domain_id d)
{
	return !m->domains[d].is_hidden && !domain_is_unknown(m, d);
}

static void index_spellings(struct alike_search *x)
{
	for (domain_id d = 1; d < x->m->ndomains; d++) {
		CLEANUP(free_pointer) char *owned = NULL;
		const char *name = name_in_plain_letters(place_name(x->m, d), &owned);

		if (!is_named(x->m, d))
			continue;
		vec_push(&x->spellings,
		         (struct indexed_name){spelling_key(x->m, d, name, strlen(name), true), d});
		for (const char *dot = strchr(name, '.'); dot; dot = strchr(dot + 1, '.'))
			vec_push(
				&x->spellings,
				(struct indexed_name){spelling_key(x->m, d, name, (size_t)(dot - name), false), d});
	}
	vec_sort(&x->spellings, compare_spellings);
}

static size_t first_spelling_from(const struct alike_search *x, struct indexed_name least)
{
	size_t low = 0, high = x->spellings.len;

	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		if (compare_spellings(&x->spellings.at[middle], &least) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* ---- groups of domains that may be one ---- */

static domain_id first_of_group(const struct alike_search *x, domain_id d)
{
	while (x->group[d] != ROOT)
		d = x->group[d];
	return d;
}

static void join_groups(struct alike_search *x, domain_id a, domain_id b)
{
	const domain_id first = first_of_group(x, a), other = first_of_group(x, b);

	x->is_alike[a] = x->is_alike[b] = true;
	if (first != other)
		x->group[MAX(first, other)] = MIN(first, other);
}

/* Returns the smallest domain that has all others that a domain may be. */
static domain_id search_area(const struct alike_search *x, domain_id d)
{
	domain_id area = x->m->domains[d].parent;

	if (x->m->domains[d].level == x->m->hypervisor_level)
		return ROOT;
	for (domain_id above = area; above != ROOT; above = x->m->domains[above].parent)
		if (x->is_alike[above] || !is_named(x->m, above))
			area = x->m->domains[above].parent;
	return area;
}

static void join_under_key(struct alike_search *x, domain_id d, uint64_t key)
{
	const domain_id area = search_area(x, d);

	for (size_t i = first_spelling_from(x, (struct indexed_name){key, area}); i < x->spellings.len;
	     i++) {
		const struct indexed_name *other = &x->spellings.at[i];

		if (other->key != key || !domain_contains(x->m, area, other->domain))
			return;
		if (domains_may_be_one(x->m, d, other->domain))
			join_groups(x, d, other->domain);
	}
}

/* Joins a domain with those that have its name, a longer one or a shorter one. */
static void join_alike(struct alike_search *x, domain_id d)
{
	CLEANUP(free_pointer) char *owned = NULL;
	const char *name = name_in_plain_letters(place_name(x->m, d), &owned);

	join_under_key(x, d, spelling_key(x->m, d, name, strlen(name), true));
	join_under_key(x, d, spelling_key(x->m, d, name, strlen(name), false));
	for (const char *dot = strchr(name, '.'); dot; dot = strchr(dot + 1, '.'))
		join_under_key(x, d, spelling_key(x->m, d, name, (size_t)(dot - name), true));
}

/* Most files have only ASCII without dots or capitals in their names, and need no search. */
static bool may_have_alike_names(const struct model *m)
{
	if (m->hypervisor_level)
		return true;
	for (domain_id d = 1; d < m->ndomains; d++) {
		const char *name = place_name(m, d);

		if (strpbrk(name, ".ABCDEFGHIJKLMNOPQRSTUVWXYZ") ||
		    name[text_ascii_length(name, strlen(name))])
			return true;
	}
	return false;
}

/* ---- unknowns ---- */

static const char *name_group(struct loader *l, const domain_list *group)
{
	const char *names[MAX_NAMED];
	const size_t n = MIN(group->len, MAX_NAMED);

	for (size_t i = 0; i < n; i++)
		names[i] = TEXT(&l->arena, sb_add_short, l->builder.model, group->at[i]);
	return TEXT(&l->arena, sb_add_names, names, n, group->len);
}

/* Returns the domain around `a` whose name is spelled in another way around `b`, or else `a`. */
static domain_id find_respelled(const struct model *m, domain_id a, domain_id b)
{
	for (domain_id x = a, y = b; x != y; x = m->domains[x].parent, y = m->domains[y].parent)
		if (is_named(m, x) && is_named(m, y) && m->domains[x].name != m->domains[y].name)
			return x;
	return a;
}

static const char *how_to_settle(struct model *m, const domain_list *group)
{
	domain_id d = group->at[0], other = group->at[1];

	if (m->hypervisor_level && m->domains[d].level >= m->hypervisor_level) {
		d = domain_at_level(m, d, m->hypervisor_level);
		other = domain_at_level(m, other, m->hypervisor_level);
		if (m->domains[d].parent != m->domains[other].parent)
			return arena_printf(&m->arena,
			                    "give all rows of %s the same location, or each host its own name",
			                    place_name(m, d));
	}
	d = find_respelled(m, group->at[0], group->at[1]);
	return arena_printf(&m->arena,
	                    "spell %s the same everywhere, or use names that differ in more than case, "
	                    "width or a DNS suffix",
	                    place_name(m, d));
}

static void add_alike_group(struct loader *l, const domain_list *group)
{
	struct model *m = l->builder.model;
	struct unknown u = location_of_domains(m, group->at, group->len);
	const char *noun = level_noun(level_label(m, u.location.level));

	u.location.has_alike_names = true;
	u.id = arena_printf(&m->arena, "alike-%s", TEXT(&l->arena, sb_add_short, m, *group->at));
	u.text = arena_printf(&m->arena, "%s may be the same %s", name_group(l, group), noun);
	u.worse = "they are the same";
	u.fix = how_to_settle(m, group);
	vec_push(&l->unknowns, u);
	if (u.location.level != m->hypervisor_level)
		return;
	/* its guests are then also in one rack and zone; the group is in the order of the tree */
	while (--u.location.level &&
	       domain_at_level(m, *group->at, u.location.level) !=
	           domain_at_level(m, group->at[group->len - 1], u.location.level))
		vec_push(&l->unknowns, u);
}

static void add_alike_groups(struct loader *l, const struct alike_search *x)
{
	CLEANUP(vec_release) VEC(struct indexed_name) members = {0};
	CLEANUP(vec_release) domain_list group = {0};

	for (domain_id d = 1; d < x->m->ndomains; d++)
		if (x->is_alike[d])
			vec_push(&members, (struct indexed_name){first_of_group(x, d), d});
	vec_sort(&members, compare_spellings);
	for (size_t i = 0; i < members.len; i++) {
		vec_push(&group, members.at[i].domain);
		if (i + 1 < members.len && members.at[i + 1].key == members.at[i].key)
			continue;
		add_alike_group(l, &group);
		vec_clear(&group);
	}
}

/* Returns whether an import has found hosts in several places. Their own unknowns replace that. */
static bool take_repeated_hosts(struct loader *l)
{
	bool is_stated = false;

	VEC_EACH(stated, &l->stated_unknowns)
		if (!strcmp(stated->unknown.id, "exports-" UNKNOWN_REPEATED_HOSTS)) {
			stated->is_repeated = false;
			is_stated = stated->is_withdrawn = true;
		}
	return is_stated;
}

/* In a tree that a person has written, equal names in two branches are on purpose. */
static uint8_t find_exported_hypervisors(struct loader *l)
{
	const struct machine_levels levels = levels_of_machines(l->builder.model);
	const bool is_exported = l->source->is_imported || l->has_exported_topology;

	if (levels.host < levels.last && take_repeated_hosts(l))
		return levels.host;
	return is_exported && levels.host < levels.machine ? levels.host : 0;
}

void add_alike_domains(struct loader *l)
{
	struct model *m = l->builder.model;

	m->hypervisor_level = find_exported_hypervisors(l);
	if (l->errors.count || !may_have_alike_names(m))
		return;
	struct alike_search x = {
		.m = m,
		.group = xcalloc(m->ndomains, sizeof(*x.group)),
		.is_alike = xcalloc(m->ndomains, sizeof(*x.is_alike)),
	};

	index_spellings(&x);
	for (uint8_t level = 1; level <= m->nlevels; level++) /* parents widen the search */
		for (domain_id d = 1; d < m->ndomains; d++)
			if (m->domains[d].level == level && is_named(m, d))
				join_alike(&x, d);
	add_alike_groups(l, &x);
	free_all(x.spellings.at, x.group, x.is_alike);
}
