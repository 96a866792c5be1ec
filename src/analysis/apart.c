/* apart - finds the domains that hold replicas of two services */
#include "analysis/apart.h"

#include "base/bisect.h"
#include "base/table.h"
#include "model/alike_names.h"
#include "model/moves.h"
#include "model/names.h"
#include "model/topology.h"
#include "model/unknowns.h"

/* What a replica has to do with a place. */
enum presence {
	IS_IN,     /* a domain of the level, or one below an unknown domain of the level */
	MAY_BE_IN, /* a shared domain, or a wider domain in which it can be anywhere */
	IS_BELOW,  /* a domain around one of those */
};
struct trace {
	place_id place;
	enum presence presence;
};

/* Where a service is, at one level. */
struct footprint {
	uint32_t version;    /* of its service when it was filled, plus 1 */
	place_list replicas; /* each location once */
	struct table traces; /* from a place and a presence to the location of such a replica */
	bool is_at_level;
};

struct shared_member {
	domain_id member;
	place_id shared;
};
struct restriction {
	struct apart_requirement rule;
	bool is_uncertain;
};
typedef VEC(struct restriction) restrictions;

struct indexed_service {
	uint32_t version; /* counts its planned changes */
	place_list added;
	restrictions restrictions;
	bool knows_uncertain; /* `is_uncertain` of these is set */
};

struct apart_index {
	const struct model *m;
	struct indexed_service *services; /* NULL until the first question */
	struct table moved;               /* from an index of m->replicas to one of `destinations` */
	place_list destinations;
	VEC(struct shared_member) memberships; /* sorted by member */
	struct table unlocated; /* has a domain and a level if its location at that level is unknown */
	struct table alike;     /* from a domain to the unknown that says that it may be another one */
	struct table footprint_index; /* from a service and a level */
	VEC(struct footprint *) footprints;
	VEC(struct trace) traces; /* the result of find_traces() */
};

/* ---- the index ---- */

struct apart_index *apart_index_new(const struct model *m)
{
	struct apart_index *x = xcalloc(1, sizeof(*x));

	x->m = m;
	return x;
}

static void index_memberships(struct apart_index *x)
{
	const struct model *m = x->m;

	for (uint32_t s = 0; s < m->nshared; s++)
		if (!m->shared[s].apart)
			ARRAY_EACH(member, m->shared[s].members, m->shared[s].nmembers)
				vec_push(&x->memberships, (struct shared_member){*member, m->ndomains + s});
	vec_sort(&x->memberships, bisect_compare);
}

static void index_unknown_locations(struct apart_index *x)
{
	UNKNOWNS_EACH(u, x->m, NO_SERVICE) {
		if (unknown_row(u)->changes != CHANGES_LOCATIONS || !unknown_is_open(u))
			continue;
		ARRAY_EACH(d, u->machines, u->nmachines)
			if (u->location.has_alike_names)
				table_add(&x->alike, hash_mix(*d), (uint32_t)(u - x->m->unknowns));
			else
				table_find_or_add(&x->unlocated, hash_pair(*d, u->location.level), 0);
	}
}

static void index_rules(struct apart_index *x)
{
	for (uint32_t v = 0; v < x->m->nservices; v++)
		ARRAY_EACH(rule, x->m->services[v].apart, x->m->services[v].napart) {
			vec_push(&x->services[v].restrictions, (struct restriction){.rule = *rule});
			vec_push(&x->services[rule->other].restrictions,
			         (struct restriction){.rule = apart_reversed(rule, v)});
		}
}

static struct indexed_service *indexed(struct apart_index *x, uint32_t service)
{
	if (!x->services) {
		x->services = xcalloc(x->m->nservices, sizeof(*x->services));
		index_memberships(x);
		index_unknown_locations(x);
		index_rules(x);
	}
	return &x->services[service];
}

void apart_index_free(struct apart_index *x)
{
	if (!x)
		return;
	for (uint32_t v = 0; x->services && v < x->m->nservices; v++)
		free_all(x->services[v].added.at, x->services[v].restrictions.at);
	VEC_EACH(f, &x->footprints) {
		table_release(&(*f)->traces);
		free_all((*f)->replicas.at, *f);
	}
	table_release(&x->moved);
	table_release(&x->unlocated);
	table_release(&x->alike);
	table_release(&x->footprint_index);
	free_all(x->services, x->destinations.at, x->memberships.at, x->footprints.at, x->traces.at, x);
}

void apart_index_move(struct apart_index *x, uint32_t shard, uint32_t replica, domain_id to)
{
	const uint32_t service = model_service_of(x->m, shard);

	if (!apart_restricts(x, service))
		return;
	const uint32_t at = table_find_or_add(&x->moved, x->m->first_replica[shard] + replica,
	                                      (uint32_t)x->destinations.len);
	if (at == x->destinations.len)
		vec_push(&x->destinations, to);
	x->destinations.at[at] = to;
	indexed(x, service)->version++;
}

void apart_index_add(struct apart_index *x, uint32_t service, domain_id at)
{
	struct indexed_service *own = indexed(x, service);

	vec_push(&own->added, at);
	own->version++;
}

/* ---- where a replica is ---- */

/* The file lists a region, and the zones in the model only stand for the provider's choice. */
static bool has_guessed_zones(const struct model *m, uint32_t shard)
{
	if (!shard_has_derived_members(m, shard))
		return false;
	const uint32_t service = model_service_of(m, shard);

	UNKNOWNS_EACH(u, m, service)
		if (unknown_place(u)->zone_level && unknown_is_open(u))
			return true;
	return m->services[service].regional && shard_copies(m, shard) < shard_size(m, shard);
}

/* Returns the smallest domain that surely has the replica, or NO_DOMAIN if it doesn't count. */
static domain_id location_of(const struct apart_index *x, uint32_t shard, uint32_t replica)
{
	const struct model *m = x->m;
	const domain_id *places = shard_places(m, shard);
	const domain_id parent = m->domains[places[replica]].parent;
	const uint32_t moved = table_first(&x->moved, m->first_replica[shard] + replica);

	if (shard_roles(m, shard)[replica] == ROLE_BACKUP || places[replica] == ROOT)
		return NO_DOMAIN;
	if (moved != TABLE_END)
		return x->destinations.at[table_value(&x->moved, moved)];
	if (parent == m->domains[places[0]].parent && has_guessed_zones(m, shard))
		return parent;
	return places[replica];
}

static bool is_unlocated(const struct apart_index *x, domain_id d, uint8_t level)
{
	for (; x->unlocated.len && d != ROOT; d = x->m->domains[d].parent)
		if (table_first(&x->unlocated, hash_pair(d, level)) != TABLE_END)
			return true;
	return false;
}

static void add_trace(struct apart_index *x, place_id place, enum presence presence)
{
	vec_push(&x->traces, (struct trace){place, presence});
}

/* Adds the shared domains with a member in [first, end). */
static void trace_members(struct apart_index *x, domain_id first, domain_id end,
                          enum presence presence)
{
	const struct shared_member *all = x->memberships.at;
	const size_t n = x->memberships.len;

	for (size_t i = bisect_first_from(all, n, sizeof(*all), first); i < n && all[i].member < end;
	     i++)
		add_trace(x, all[i].shared, presence);
}

/* Adds the shared domains whose members fill a domain. One of them must have its first leaf. */
static void trace_filling_members(struct apart_index *x, domain_id d)
{
	const struct shared_member *all = x->memberships.at;
	const size_t n = x->memberships.len;
	domain_id leaf = d;

	while (x->m->domains[leaf].end > leaf + 1)
		leaf++;
	for (size_t i = bisect_first_from(all, n, sizeof(*all), d + 1); i < n && all[i].member <= leaf;
	     i++)
		if (place_covers_all_leaves(x->m, all[i].shared, d))
			add_trace(x, all[i].shared, IS_IN);
}

static void trace_shared_domains(struct apart_index *x, domain_id d)
{
	for (domain_id around = d; around != ROOT; around = x->m->domains[around].parent)
		trace_members(x, around, around + 1, IS_IN);
	trace_filling_members(x, d);
	trace_members(x, d + 1, x->m->domains[d].end, MAY_BE_IN);
	add_trace(x, ROOT, is_unlocated(x, d, LEVEL_SHARED) ? MAY_BE_IN : IS_BELOW);
}

/* Two replicas on one machine share a rack, even if nobody knows which. */
static void trace_below_level(struct apart_index *x, domain_id d, uint8_t level)
{
	for (; x->m->domains[d].level > level; d = x->m->domains[d].parent)
		if (!domain_is_unknown(x->m, d))
			add_trace(x, d, IS_IN);
}

static void trace_topology(struct apart_index *x, domain_id d, uint8_t level)
{
	const struct model *m = x->m;
	domain_id around = domain_at_level(m, d, level);
	enum presence presence = MAY_BE_IN;

	if (around == NO_DOMAIN) {
		around = domain_known_around(m, d);
	} else if (is_unlocated(x, d, level)) {
		trace_below_level(x, d, level);
		const domain_id known = domain_known_around(m, around);

		around = known != around ? known : ROOT;
	} else {
		presence = IS_IN;
	}
	add_trace(x, around, presence);
	while (around != ROOT) {
		around = m->domains[around].parent;
		add_trace(x, around, IS_BELOW);
	}
}

/* Adds that a replica may be where a domain is that may be the same as one of its own. */
static void trace_alike_domain(struct apart_index *x, domain_id other, uint8_t level)
{
	if (level <= x->m->domains[other].level)
		add_trace(x, domain_at_level(x->m, other, level), MAY_BE_IN);
	if (level != LEVEL_SHARED)
		return;
	for (domain_id around = other; around != ROOT; around = x->m->domains[around].parent)
		trace_members(x, around, around + 1, MAY_BE_IN);
}

static void trace_alike_domains(struct apart_index *x, domain_id d, uint8_t level)
{
	for (; x->alike.len && d != ROOT; d = x->m->domains[d].parent)
		TABLE_EACH(at, &x->alike, hash_mix(d)) {
			const struct unknown *u = &x->m->unknowns[table_value(&x->alike, at)];

			ARRAY_EACH(other, u->machines, u->nmachines)
				if (domains_may_be_one(x->m, d, *other))
					trace_alike_domain(x, *other, level);
		}
}

/* Sets x->traces for a replica on `d`. */
static void find_traces(struct apart_index *x, domain_id d, uint8_t level)
{
	vec_clear(&x->traces);
	if (level == LEVEL_SHARED)
		trace_shared_domains(x, d);
	else
		trace_topology(x, d, level);
	trace_alike_domains(x, d, level);
}

/* ---- where a service is ---- */

static void add_location(struct table *seen, domain_id d, place_list *ret)
{
	if (d != NO_DOMAIN && table_find_or_add(seen, d, (uint32_t)ret->len) == ret->len)
		vec_push(ret, d);
}

static void list_locations(const struct apart_index *x, uint32_t service, place_list *ret)
{
	const struct service *sv = &x->m->services[service];
	CLEANUP(table_release) struct table seen = {0};

	vec_clear(ret);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(x->m, shard); i++)
			add_location(&seen, location_of(x, shard, i), ret);
	VEC_EACH(d, &x->services[service].added)
		add_location(&seen, *d, ret);
}

static void fill_footprint(struct apart_index *x, uint32_t service, uint8_t level,
                           struct footprint *f)
{
	list_locations(x, service, &f->replicas);
	table_release(&f->traces);
	f->is_at_level = false;
	VEC_EACH(d, &f->replicas) {
		find_traces(x, *d, level);
		VEC_EACH(t, &x->traces) {
			table_find_or_add(&f->traces, hash_pair(t->place, t->presence), *d);
			f->is_at_level |= t->presence != IS_BELOW;
		}
	}
}

static const struct footprint *footprint_of(struct apart_index *x, uint32_t service, uint8_t level)
{
	const uint32_t version = indexed(x, service)->version + 1;
	const uint32_t at = table_find_or_add(&x->footprint_index, hash_pair(service, level),
	                                      (uint32_t)x->footprints.len);

	if (at == x->footprints.len)
		vec_push(&x->footprints, xcalloc(1, sizeof(struct footprint)));
	struct footprint *f = x->footprints.at[at];

	if (f->version != version)
		fill_footprint(x, service, level, f);
	f->version = version;
	return f;
}

bool apart_is_at_level(struct apart_index *x, uint32_t service, uint8_t level)
{
	return footprint_of(x, service, level)->is_at_level;
}

/* ---- comparing ---- */

/* For two replicas with a trace in the same place. */
static enum closeness closeness_of(enum presence a, enum presence b)
{
	if (a == MAY_BE_IN || b == MAY_BE_IN)
		return MAYBE_TOGETHER;
	return a == IS_IN && b == IS_IN ? TOGETHER : APART;
}

static struct nearest_replica find_nearest(struct apart_index *x, const struct footprint *other,
                                           domain_id d, uint8_t level)
{
	struct nearest_replica nearest = {.closeness = APART};

	find_traces(x, d, level);
	VEC_EACH(t, &x->traces)
		for (enum presence theirs = IS_IN; theirs <= IS_BELOW; theirs++) {
			const enum closeness closeness = closeness_of(t->presence, theirs);

			if (closeness <= nearest.closeness)
				continue;
			const uint32_t at = table_first(&other->traces, hash_pair(t->place, theirs));
			if (at != TABLE_END)
				nearest = (struct nearest_replica){closeness, t->place, d,
				                                   table_value(&other->traces, at),
				                                   t->presence == MAY_BE_IN};
		}
	return nearest;
}

struct nearest_replica apart_of_replica(struct apart_index *x, const struct apart_requirement *rule,
                                        uint32_t shard, uint32_t replica)
{
	const domain_id d = location_of(x, shard, replica);

	if (d == NO_DOMAIN)
		return (struct nearest_replica){.closeness = APART};
	return find_nearest(x, footprint_of(x, rule->other, rule->level), d, rule->level);
}

static enum closeness closer(enum closeness a, enum closeness b)
{
	return a > b ? a : b;
}

enum closeness apart_of_shard(struct apart_index *x, const struct apart_requirement *rule,
                              uint32_t shard)
{
	enum closeness worst = APART;

	for (uint32_t i = 0; i < shard_size(x->m, shard) && worst != TOGETHER; i++)
		worst = closer(worst, apart_of_replica(x, rule, shard, i).closeness);
	return worst;
}

/* Visits the smaller service, so that many rules about a large one don't each take its time. */
enum closeness apart_of_service(struct apart_index *x, const struct apart_requirement *rule,
                                uint32_t service)
{
	const struct footprint *own = footprint_of(x, service, rule->level);
	const struct footprint *other = footprint_of(x, rule->other, rule->level);
	const struct footprint *small = own->replicas.len < other->replicas.len ? own : other;
	const struct footprint *large = small == own ? other : own;
	enum closeness worst = APART;

	VEC_EACH(d, &small->replicas)
		worst = closer(worst, find_nearest(x, large, *d, rule->level).closeness);
	return worst;
}

/* ---- where replicas may go ---- */

bool apart_restricts(struct apart_index *x, uint32_t service)
{
	return indexed(x, service)->restrictions.len > 0;
}

static bool has_uncertain_replica(struct apart_index *x, const struct apart_requirement *rule,
                                  uint32_t service)
{
	const struct footprint *own = footprint_of(x, service, rule->level);
	const struct footprint *other = footprint_of(x, rule->other, rule->level);

	VEC_EACH(d, &own->replicas)
		if (find_nearest(x, other, *d, rule->level).closeness == MAYBE_TOGETHER)
			return true;
	return false;
}

enum closeness apart_of_destination(struct apart_index *x, uint32_t service, domain_id d)
{
	struct indexed_service *own = indexed(x, service);
	enum closeness worst = APART;

	VEC_EACH(r, &own->restrictions) {
		const struct footprint *other = footprint_of(x, r->rule.other, r->rule.level);
		const enum closeness closeness = find_nearest(x, other, d, r->rule.level).closeness;

		if (!own->knows_uncertain)
			r->is_uncertain = has_uncertain_replica(x, &r->rule, service);
		if (closeness == TOGETHER || !r->is_uncertain)
			worst = closer(worst, closeness);
	}
	own->knows_uncertain = true;
	return worst;
}

void apart_list_breaches(struct apart_index *x, uint32_t service, const place_list *domains,
                         apart_breaches *ret)
{
	VEC_EACH(r, &indexed(x, service)->restrictions) {
		const struct footprint *other = footprint_of(x, r->rule.other, r->rule.level);
		enum closeness worst = APART;

		VEC_EACH(d, domains)
			worst = closer(worst, find_nearest(x, other, *d, r->rule.level).closeness);
		if (worst == TOGETHER || (worst == MAYBE_TOGETHER && !r->is_uncertain))
			vec_push(ret, (struct apart_breach){r->rule, worst});
	}
}
