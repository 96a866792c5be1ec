/*
 * derived_members - finds the members of a service if its list of replicas has more, or less
 *
 * People list the agents of K3s with its servers, and a managed database on its region.
 */
#include "loader/roles_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

struct draft_members {
	domain_list places;
	VEC(uint8_t) roles;
};

static void add_member(struct draft_members *members, domain_id place, uint8_t role)
{
	vec_push(&members->places, place);
	vec_push(&members->roles, role);
}

static void draft_members_release(struct draft_members *members)
{
	free_all(members->places.at, members->roles.at);
}

/* ---- replacing the members of the current service ---- */

/* Adds the members of a shard with this list to `ret`. */
typedef void derive_fn(const struct system_use *u, struct listed_members listed,
                       struct draft_members *ret);

static void derive_members(const struct system_use *u, derive_fn *derive)
{
	struct builder *b = &u->l->builder;
	const struct service *s = u->s;
	const uint32_t first = b->first_replica.at[s->first_shard];
	CLEANUP(draft_members_release) struct draft_members all = {0};

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const size_t before = all.places.len;

		derive(u, listed_members_of(b, shard), &all);
		b->first_replica.at[shard] = first + (uint32_t)before;
		b->shards.at[shard].roles =
			builder_roles(b, all.roles.at + before, (uint32_t)(all.roles.len - before));
	}
	b->replicas.len = first;
	vec_append_all(&b->replicas, &all.places);
	if (!b->unlisted.len || b->unlisted.at[b->unlisted.len - 1].end <= s->first_shard)
		builder_mark_unlisted(b, s->first_shard, SHARDS_DERIVED);
}

/* ---- machines that are no members ---- */

static bool is_member(const struct system_use *u, uint8_t role)
{
	return role <= ROLE_UNSET || !is_word_for_non_member(u, role_word_of(u->l, role));
}

/* A list without any member keeps its first entry, and is reported because it has no voter. */
static void keep_members(const struct system_use *u, struct listed_members listed,
                         struct draft_members *ret)
{
	const size_t before = ret->places.len;

	for (uint32_t i = 0; i < listed.n; i++)
		if (is_member(u, listed.roles[i]))
			add_member(ret, listed.places[i], listed.roles[i]);
	if (ret->places.len == before)
		add_member(ret, listed.places[0], listed.roles[0]);
}

void remove_non_members(struct system_use *u)
{
	bool has_non_member = false;

	if (!u->s->nshards)
		return;
	VEC_EACH(word, &u->l->role_words)
		has_non_member |= is_word_for_non_member(u, word->text);
	const struct listed_members first = listed_members_of(&u->l->builder, u->s->first_shard);
	u->names_members = has_non_member || !memchr(first.roles, ROLE_UNSET, first.n);
	if (has_non_member)
		derive_members(u, keep_members);
}

static bool is_in_any(const struct model *m, const domain_list *domains, domain_id place)
{
	VEC_EACH(d, domains)
		if (domain_contains(m, *d, place))
			return true;
	return false;
}

static void keep_members_of_domains(const struct system_use *u, struct listed_members listed,
                                    struct draft_members *ret)
{
	for (uint32_t i = 0; i < listed.n; i++)
		if (is_in_any(u->l->builder.model, u->member_domains, listed.places[i]))
			add_member(ret, listed.places[i], listed.roles[i]);
}

void keep_members_in(struct loader *l, struct service *s, const domain_list *domains)
{
	const struct listed_members listed = listed_members_of(&l->builder, s->first_shard);
	bool has_others = false;

	ARRAY_EACH(place, listed.places, listed.n)
		has_others |= !is_in_any(l->builder.model, domains, *place);
	if (has_others)
		derive_members(&(struct system_use){.l = l, .s = s, .member_domains = domains},
		               keep_members_of_domains);
}

/* ---- machines in sites ---- */

/* Returns the role of a domain whose machines have two, whichever is listed first. */
static uint8_t role_of_both(uint8_t a, uint8_t b)
{
	if (a == ROLE_UNSET || b == ROLE_UNSET)
		return ROLE_UNSET;
	if (role_info[a].holds_data != role_info[b].holds_data)
		return role_info[a].holds_data ? a : b;
	return MIN(a, b);
}

static void keep_distinct_domains(const struct system_use *u, struct listed_members listed,
                                  struct draft_members *ret)
{
	CLEANUP(table_release) struct table seen = {0};

	for (uint32_t i = 0; i < listed.n; i++) {
		const domain_id d = domain_at_level(u->l->builder.model, listed.places[i], u->member_level);
		const uint32_t at = table_find_or_add(&seen, d, (uint32_t)ret->places.len);

		if (at == ret->places.len)
			add_member(ret, d, listed.roles[i]);
		else
			ret->roles.at[at] = role_of_both(ret->roles.at[at], listed.roles[i]);
	}
}

void replace_members_with_domains(const struct system_use *u, uint8_t level)
{
	derive_members(&(struct system_use){.l = u->l, .s = u->s, .member_level = level},
	               keep_distinct_domains);
}

/* ---- managed services on a region ---- */

bool is_region_with_zones(const struct model *m, domain_id d)
{
	const unsigned level = m->domains[d].level;

	if (!level || !domain_has_children(m, d) || domain_is_machine_or_part(m, d + 1))
		return false;
	return level == level_of_system(m, "region") || level + 1 == level_meant(m, "az", 2);
}

static uint32_t usual_zones(const struct system_use *u)
{
	uint32_t n = 1;

	parse_number(u->l, u->system->zones, 1, MAX_COPIES, &n);
	return n;
}

/* Counts the first replicas that are on the region of the leader, and have no role of their own. */
static uint32_t count_on_home_region(struct listed_members listed)
{
	uint32_t n = 1;

	while (n < listed.n && listed.places[n] == listed.places[0] && listed.roles[n] == ROLE_UNSET)
		n++;
	return n;
}

static uint32_t count_members_in_zones(const struct system_use *u, struct listed_members listed)
{
	if (u->zones.count == ZONES_ONE)
		return 1;
	const uint32_t usual = usual_zones(u), written = count_on_home_region(listed);

	return written > usual && written <= MAX_COPIES ? written : usual;
}

struct named_zone {
	const char *name;
	domain_id domain;
};

static int compare_zone_names(const void *a, const void *b)
{
	return strcmp(((const struct named_zone *)a)->name, ((const struct named_zone *)b)->name);
}

/* Adds the first zones by name, whatever their order in the file. Returns how many. */
static uint32_t add_zones(const struct model *m, domain_id region, uint32_t most,
                          struct draft_members *ret)
{
	CLEANUP(vec_release) VEC(struct named_zone) zones = {0};

	for (domain_id d = region + 1; d < m->domains[region].end; d = m->domains[d].end)
		if (!domain_is_unknown(m, d)) /* its machines may be in any of the others */
			vec_push(&zones, (struct named_zone){place_name(m, d), d});
	vec_sort(&zones, compare_zone_names);
	const uint32_t n = MIN((uint32_t)zones.len, most);

	ARRAY_EACH(zone, zones.at, n)
		add_member(ret, zone->domain, ROLE_VOTER);
	return n;
}

/*
 * If there is nothing but the region, lists all of its zones, of which any may have the members.
 * Otherwise, takes the first ones. Members for zones that the file lacks stay on the region.
 */
static void spread_over_zones(const struct system_use *u, struct listed_members listed,
                              struct draft_members *ret)
{
	const struct model *m = u->l->builder.model;
	const domain_id region = listed.places[0];
	const uint32_t wanted = count_members_in_zones(u, listed);
	uint32_t rest = 0;

	if (is_region_with_zones(m, region) && listed.n + wanted <= MAX_REPLICAS) {
		rest = count_on_home_region(listed);
		const uint32_t most = rest == listed.n && u->s->nshards == 1 ? MAX_REPLICAS : wanted;

		for (uint32_t n = add_zones(m, region, most, ret); n < wanted; n++)
			add_member(ret, region, ROLE_VOTER);
	}
	for (; rest < listed.n; rest++)
		add_member(ret, listed.places[rest], listed.roles[rest]);
}

static uint32_t count_known_zones(const struct model *m, domain_id region)
{
	uint32_t n = 0;

	for (domain_id d = region + 1; d < m->domains[region].end; d = m->domains[d].end)
		n += !domain_is_unknown(m, d);
	return n;
}

static void suspect_zones(const struct system_use *u, domain_id region, uint32_t members)
{
	struct model *m = u->l->builder.model;
	const char *zone = place_level_name(m, region + 1), *name = place_name(m, region);
	const char *service = str_text(m->strings, u->s->name);
	const uint32_t zones = count_known_zones(m, region);
	struct unknown d = {
		.id = PLACEMENT_UNKNOWN,
		.interpretation = INTERPRET_PLACE,
		.is_plausible = true,
		.service = (uint32_t)u->l->services.len,
		.place.zone_level = m->domains[region + 1].level,
		.pos = u->s->pos,
	};

	if (zones < members) {
		d.text = arena_printf(&m->arena, "%s runs in %u %ss of %s, but the file has only %u", service,
		                      members, zone, name, zones);
		d.fix = arena_printf(&m->arena, "add the other %ss of %s to the topology, even if they are "
		                     "empty", zone, name);
		d.worse = arena_printf(&m->arena, "two of its members are in the same %s", zone);
	} else {
		d.text = arena_printf(&m->arena, "the file doesn't say in which %s of %s %s has its primary",
		                      zone, name, service);
		d.fix = arena_printf(&m->arena, "list its %ss instead of %s, the primary first", zone, name);
	}
	vec_push(&u->l->unknowns, d);
}

/* Returns the first shard whose leader is on a region with zones, or NO_SHARD. */
static uint32_t find_shard_on_region(const struct builder *b, const struct service *s)
{
	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
		if (is_region_with_zones(b->model, listed_members_of(b, shard).places[0]))
			return shard;
	return NO_SHARD;
}

static struct copies replace_region(const struct system_use *u, uint32_t shard)
{
	const struct builder *b = &u->l->builder;
	const struct listed_members listed = listed_members_of(b, shard);
	const domain_id region = listed.places[0];
	const uint32_t n = count_members_in_zones(u, listed);
	const bool is_alone = u->s->nshards == 1 && count_on_home_region(listed) == listed.n;

	derive_members(u, spread_over_zones);
	if (!is_alone || count_known_zones(b->model, region) < n) {
		suspect_zones(u, region, n);
		return (struct copies){0};
	}
	/* Even if each zone has a member, any of them may be the primary. */
	return (struct copies){.n = n, .all = n};
}

struct copies place_in_zones(const struct system_use *u)
{
	const struct builder *b = &u->l->builder;
	const bool has_zones = u->system->zones.text || u->zones.count == ZONES_ONE;
	const uint32_t shard = has_zones || u->zones.option ? find_shard_on_region(b, u->s) : NO_SHARD;
	struct copies copies = {0};

	if (shard == NO_SHARD)
		return copies;
	const domain_id region = listed_members_of(b, shard).places[0];
	const bool is_listed_once = count_on_home_region(listed_members_of(b, shard)) == 1;

	if (has_zones)
		copies = replace_region(u, shard);
	if (is_listed_once)
		suspect_zone_redundancy(u, region);
	return copies;
}
