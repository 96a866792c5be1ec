/*
 * twin_repair - replaces the replicas of failed machines, and gives them back after a heal
 *
 * A machine is a domain that replicas can be on. Sizes are whole bytes.
 */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "reference/twin_p.h"

/* A repair in progress. */
struct repairing {
	const struct model *file;    /* with the members of the file */
	struct snapshot *w;
	struct member_list *members; /* of all shards, including new replicas */
	int64_t *owed;               /* [ndomains] for `choose: hash` */
};

static bool is_up(const struct snapshot *w, domain_id d)
{
	return !is_down(w->m, w->marks, d, DRAINED);
}

static uint32_t service_end(const struct service *sv)
{
	return sv->first_shard + sv->nshards;
}

/* ---- bytes ---- */

/* Arbiters and witnesses store nothing, nor do shards with rebuild: 0. */
static bool stores(const struct shard_facts *s, uint8_t role)
{
	return s->sem->min_fragments && role_info[role].holds_data;
}

static uint64_t known_size(const struct shard_facts *s, uint8_t role)
{
	return stores(s, role) && s->service->size >= 0 ? (uint64_t)s->service->size / s->sem->min_fragments : 0;
}

/* Returns the bytes of the replicas of known size that a machine has in the file. */
static uint64_t known_bytes(const struct model *file, domain_id d)
{
	uint64_t known = 0;

	for (uint32_t shard = 0; shard < file->nshards; shard++) {
		struct shard_facts s = shard_facts_of(file, shard);

		for (uint32_t i = 0; i < s.n; i++)
			known += s.places[i] == d ? known_size(&s, s.listed_roles[i]) : 0;
	}
	return known;
}

/* Returns what a machine has in the file: `used`, or else its replicas of known size. */
static uint64_t bytes_in_file(const struct model *file, domain_id d)
{
	double used = place_attributes(file, d).used;

	return used < 0 ? known_bytes(file, d) : (uint64_t)used;
}

/* Returns the size of each replica whose service has none: an equal part of the rest of `used`. */
static uint64_t unknown_size(const struct model *file, domain_id d)
{
	uint64_t replicas = 0, all = bytes_in_file(file, d), known = known_bytes(file, d);

	for (uint32_t shard = 0; shard < file->nshards; shard++) {
		struct shard_facts s = shard_facts_of(file, shard);

		for (uint32_t i = 0; i < s.n; i++)
			replicas += s.places[i] == d && s.service->size < 0 && stores(&s, s.listed_roles[i]);
	}
	return replicas && all > known ? (all - known) / replicas : 0;
}

/* `home` is where the replica was before a repair moved it. */
static uint64_t size_at(const struct model *file, const struct shard_facts *s, uint8_t role, domain_id home)
{
	return stores(s, role) && s->service->size < 0 ? unknown_size(file, home) : known_size(s, role);
}

/* Returns the bytes of the replicas on a machine. */
static uint64_t sum_of_sizes(const struct model *file, const struct model *m, const struct member_list *members,
                             domain_id d)
{
	uint64_t sum = 0;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		struct shard_facts s = shard_facts_of(m, shard);

		for (uint32_t i = 0; i < members[shard].n; i++)
			if (members[shard].places[i] == d)
				sum += size_at(file, &s, members[shard].roles[i], members[shard].homes[i]);
	}
	return sum;
}

static uint64_t sum_of_sizes_in_file(const struct model *file, domain_id d)
{
	uint64_t sum = 0;

	for (uint32_t shard = 0; shard < file->nshards; shard++) {
		struct shard_facts s = shard_facts_of(file, shard);

		for (uint32_t i = 0; i < s.n; i++)
			if (s.places[i] == d)
				sum += size_at(file, &s, s.listed_roles[i], d);
	}
	return sum;
}

/*
 * Returns `used` with the replicas that came since, and without those that left. It is negative if
 * `used` is less than these.
 */
static int64_t bytes_on(const struct model *file, const struct model *m, const struct member_list *members,
                         domain_id d)
{
	int64_t now = (int64_t)sum_of_sizes(file, m, members, d);

	return (int64_t)bytes_in_file(file, d) + now - (int64_t)sum_of_sizes_in_file(file, d);
}

uint64_t twin_bytes_on(const struct model *file, const struct snapshot *w, domain_id d)
{
	struct member_list *members = twin_all_members(w);
	int64_t bytes = bytes_on(file, w->m, members, d);

	free(members);
	return bytes > 0 ? (uint64_t)bytes : 0;
}

/* Returns 0 if it is unknown. */
static int64_t capacity_of(const struct model *m, domain_id d)
{
	double capacity = place_attributes(m, d).capacity;

	return capacity > 0 ? (int64_t)capacity : 0;
}

/* ---- the machines of a service ---- */

/* With `only_live`, backups and witnesses don't count. */
static bool is_on(const struct model *file, const struct service *sv, domain_id d, bool only_live)
{
	for (uint32_t shard = sv->first_shard; shard < service_end(sv); shard++)
		for (uint32_t i = 0; i < shard_size(file, shard); i++)
			if (shard_places(file, shard)[i] == d &&
			    (!only_live || role_info[shard_roles(file, shard)[i]].holds_live_copy))
				return true;
	return false;
}

static bool is_same_system(const struct service *a, const struct service *b)
{
	return !strcmp(a->sem.system, b->sem.system);
}

/* Returns whether a service has live copies on a machine with any service of a system. */
static bool shares_a_machine(const struct model *file, const struct service *sv, const struct service *system)
{
	for (uint32_t v = 0; v < file->nservices; v++)
		for (domain_id d = 1; d < file->ndomains; d++)
			if (is_same_system(&file->services[v], system) &&
			    is_on(file, &file->services[v], d, true) && is_on(file, sv, d, true))
				return true;
	return false;
}

/*
 * A service uses machines that are empty, that have its system, or that only have systems with which
 * it shares a machine somewhere.
 */
static bool can_use(const struct model *file, uint32_t service, domain_id d)
{
	const struct service *sv = &file->services[service];
	bool only_neighbors = true;

	for (uint32_t v = 0; v < file->nservices; v++) {
		if (!is_on(file, &file->services[v], d, false))
			continue;
		if (is_same_system(&file->services[v], sv))
			return true;
		only_neighbors &= shares_a_machine(file, sv, &file->services[v]);
	}
	return only_neighbors;
}

static bool is_machine_of(const struct model *file, uint32_t service, unsigned level, domain_id d)
{
	return d != ROOT && file->domains[d].level == level && can_use(file, service, d);
}

/* ---- machines that a service gives up ---- */

static bool *given_up(const struct snapshot *w, uint32_t service, domain_id d)
{
	return &w->given_up[(size_t)service * w->m->ndomains + d];
}

domain_id twin_awaited_domain(const struct snapshot *w, uint32_t service, domain_id machine)
{
	for (domain_id d = 1; d <= machine; d++)
		if (domain_lies_in(w->m, machine, d) && w->m->domains[d].level <= w->m->services[service].repair.except
		    && !is_up(w, d))
			return d;
	return NO_DOMAIN;
}

static void give_up_machines_of_level(const struct repairing *r, uint32_t service, unsigned level)
{
	const struct model *m = r->w->m;
	uint64_t all = 0, in = 0;

	for (domain_id d = 1; d < m->ndomains; d++) {
		if (!is_machine_of(r->file, service, level, d))
			continue;
		all++;
		in += !*given_up(r->w, service, d);
	}
	for (domain_id d = 1; d < m->ndomains; d++) {
		if (!is_machine_of(r->file, service, level, d) || is_up(r->w, d) ||
		    *given_up(r->w, service, d) || twin_awaited_domain(r->w, service, d) != NO_DOMAIN ||
		    in * 100 < m->services[service].repair.least * all)
			continue;
		*given_up(r->w, service, d) = true;
		in--;
	}
}

/* Machines are domains of the levels that the service has replicas on. */
static void give_up_machines(const struct repairing *r, uint32_t service)
{
	const struct service *sv = &r->w->m->services[service];

	for (unsigned level = 1; level <= r->w->m->nlevels && sv->repair.happens; level++) {
		bool used = false;

		for (uint32_t shard = sv->first_shard; shard < service_end(sv); shard++)
			for (uint32_t i = 0; i < shard_size(r->w->m, shard); i++)
				used |= r->w->m->domains[shard_places(r->w->m, shard)[i]].level == level;
		if (used)
			give_up_machines_of_level(r, service, level);
	}
}

/* ---- whether members can change ---- */

/* Returns the members that serve the reported side of a partition. */
static set serving_side(const struct shard_facts *s, const struct snapshot *w, const struct shard_condition *g)
{
	set side = 0;

	for (uint32_t i = 0; i < s->n; i++)
		if (has(g->serving, i) && can_reach_each_other(s->m, w, s->places[g->viewer], s->places[i]))
			side |= only(i);
	return side;
}

/* A new replica gets its data from the others. */
static bool can_join(const struct shard_facts *s, const struct snapshot *w, const struct shard_condition *g,
                     domain_id d)
{
	set side = serving_side(s, w, g);

	for (uint32_t i = 0; i < s->n; i++)
		if (has(side, i) && !can_reach_each_other(s->m, w, s->places[i], d))
			return false;
	return true;
}

/*
 * The shard must accept writes, or with needs: data only have every acknowledged write. The sides of
 * a split brain don't agree about members.
 */
static enum repair_wait why_unchangeable(const struct shard_facts *s, const struct snapshot *w,
                                         const struct shard_condition *g)
{
	set current = serving_side(s, w, g) & g->now.write_set & members_with(&g->now.config, HOLDS_DATA) & ~g->now.old;
	struct scene sc = scene_of(s, w, g, AS_IT_IS);

	if (twin_keeps_members(s, &sc.from[g->viewer].left))
		return WAITS_NEED;
	if (g->nrivals || (!s->service->repair.needs_data && g->outcome.writes == AVAILABLE_NO))
		return WAITS_QUORUM;
	return size_of(current) < s->sem->min_fragments ? WAITS_DATA : WAITS_NOT;
}

/* ---- spread ---- */

/* Backups don't count. */
static bool counts(const struct member_list *r, uint32_t i)
{
	return r->roles[i] != ROLE_BACKUP;
}

/* Returns how many members in a place are up. */
static uint32_t members_up_in(const struct snapshot *w, const struct member_list *r, place_id p)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < r->n; i++)
		n += counts(r, i) && is_up(w, r->places[i]) && domain_lies_in(w->m, r->places[i], p);
	return n;
}

static bool is_unit(const struct model *m, const struct spread_requirement *requirement, place_id p)
{
	return requirement->level == LEVEL_SHARED ? p >= m->ndomains : p < m->ndomains && p && m->domains[p].level == requirement->level;
}

/* Returns how many replicas may share a domain. `even` divides them among all, up or not. */
static uint32_t most_together(const struct model *m, const struct spread_requirement *requirement, const struct member_list *before)
{
	uint32_t replicas = 0, units = 0;

	if (requirement->kind == SPREAD_AT_MOST)
		return requirement->count;
	for (uint32_t i = 0; i < before->n; i++)
		replicas += counts(before, i);
	for (place_id p = 0; p < m->ndomains + m->nshared; p++)
		units += is_unit(m, requirement, p);
	return units ? (replicas + units - 1) / units : replicas;
}

/* Returns whether one more member on d breaks the requirement. */
static bool breaks(const struct snapshot *w, const struct spread_requirement *requirement, const struct member_list *r,
                   const struct member_list *before, domain_id d)
{
	const struct model *m = w->m;
	uint32_t units = 0, missing = 0;

	for (uint32_t i = 0; i < r->n; i++)
		missing += counts(r, i) && !is_up(w, r->places[i]);
	for (place_id p = 0; p < m->ndomains + m->nshared; p++) {
		if (!is_unit(m, requirement, p))
			continue;
		if (requirement->kind != SPREAD_AT_LEAST && domain_lies_in(m, d, p)
		    && members_up_in(w, r, p) >= most_together(m, requirement, before))
			return true;
		units += domain_lies_in(m, d, p) || members_up_in(w, r, p);
	}
	/* each of the others that are still missing can be in one more domain, or in all shared ones */
	return requirement->kind == SPREAD_AT_LEAST &&
	       units + (missing - 1) * (requirement->level == LEVEL_SHARED ? m->nshared : 1) <
	           requirement->count;
}

static bool breaks_any(const struct snapshot *w, const struct service *sv, const struct member_list *r,
                       const struct member_list *before, domain_id d)
{
	for (uint32_t i = 0; i < sv->nspread; i++)
		if (breaks(w, &sv->spread[i], r, before, d))
			return true;
	return false;
}

/* ---- the machine for a new replica ---- */

static int64_t bytes_now(const struct repairing *r, domain_id d)
{
	return bytes_on(r->file, r->w->m, r->members, d);
}

static bool has_room(const struct repairing *r, const struct service *sv, uint64_t size, domain_id d)
{
	int64_t capacity = capacity_of(r->file, d);

	return !capacity || (bytes_now(r, d) + (int64_t)size) * 100 <= sv->repair.fill * capacity;
}

static uint32_t replicas_on(const struct repairing *r, domain_id d)
{
	uint32_t n = 0;

	for (uint32_t shard = 0; shard < r->file->nshards; shard++)
		for (uint32_t i = 0; i < r->members[shard].n; i++)
			n += r->members[shard].places[i] == d;
	return n;
}

/*
 * Returns whether a is better than b: fewest members in the same domain, the widest level first, then
 * the lowest share of used capacity, then the fewest replicas.
 */
static bool is_better(const struct repairing *r, const struct member_list *members, uint64_t size, domain_id a,
                      domain_id b)
{
	const struct model *m = r->file;
	int64_t x = capacity_of(m, a), y = capacity_of(m, b), full, other;

	for (unsigned level = 1; level < m->domains[a].level; level++) {
		uint32_t beside_a = members_up_in(r->w, members, twin_domain_of_level(m, a, level));
		uint32_t beside_b = members_up_in(r->w, members, twin_domain_of_level(m, b, level));

		if (beside_a != beside_b)
			return beside_a < beside_b;
	}
	/* the share of a machine with unknown capacity is 0 */
	full = (x ? bytes_now(r, a) + (int64_t)size : 0) * (y ? y : 1);
	other = (y ? bytes_now(r, b) + (int64_t)size : 0) * (x ? x : 1);
	return full != other ? full < other : replicas_on(r, a) < replicas_on(r, b);
}

/* Returns the capacity of the machines in d, up or not. They are equal unless all capacities are known. */
static int64_t weight_of(const struct model *m, unsigned level, domain_id outer)
{
	bool equal = false;
	int64_t machines = 0, sum = 0;

	for (domain_id d = 1; d < m->ndomains; d++) {
		if (m->domains[d].level != level)
			continue;
		equal |= !capacity_of(m, d);
		machines += domain_lies_in(m, d, outer);
		sum += domain_lies_in(m, d, outer) ? capacity_of(m, d) : 0;
	}
	return equal ? machines : sum;
}

static bool contains_any(const struct model *m, const bool *machines, domain_id outer)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (machines[d] && domain_lies_in(m, d, outer))
			return true;
	return false;
}

/*
 * Goes down the tree. At each level, every domain with candidates is owed its capacity. The one that
 * is owed most gets the replica, and pays for all.
 */
static domain_id choose_by_hash(const struct repairing *r, const bool *candidates, unsigned machines)
{
	const struct model *m = r->file;
	domain_id inside = ROOT;

	for (unsigned level = 1; level <= machines; level++) {
		domain_id most = NO_DOMAIN;
		int64_t sum = 0;

		for (domain_id d = 1; d < m->ndomains; d++) {
			if (m->domains[d].level != level || !domain_lies_in(m, d, inside) || !contains_any(m, candidates, d))
				continue;
			r->owed[d] += weight_of(m, machines, d);
			sum += weight_of(m, machines, d);
			if (most == NO_DOMAIN || r->owed[d] > r->owed[most])
				most = d;
		}
		r->owed[most] -= sum;
		inside = most;
	}
	return inside;
}

static domain_id choose_emptiest(const struct repairing *r, const struct service *sv, const struct member_list *members,
                                 uint64_t size, const bool *candidates)
{
	domain_id best = NO_DOMAIN;

	for (domain_id d = 1; d < r->file->ndomains; d++)
		if (candidates[d] && has_room(r, sv, size, d) && (best == NO_DOMAIN || is_better(r, members, size, d, best)))
			best = d;
	return best;
}

static bool has_member(const struct member_list *r, domain_id d)
{
	for (uint32_t i = 0; i < r->n; i++)
		if (r->places[i] == d)
			return true;
	return false;
}

/* Finds the machine for a lost replica. `before` are the members before this repair. */
static enum repair_wait find_machine(const struct repairing *r, uint32_t shard, uint32_t replica,
                                     const struct member_list *before, domain_id *ret)
{
	struct shard_facts s = shard_facts_of(r->w->m, shard);
	const struct member_list *members = &r->members[shard];
	uint32_t service = model_service_of(s.m, shard), n = 0, all = 0;
	unsigned level = s.m->domains[members->places[replica]].level;
	uint64_t size = size_at(r->file, &s, members->roles[replica], members->homes[replica]);
	bool *candidates = xcalloc(s.m->ndomains, sizeof(*candidates));
	const struct spread_requirement apart = {.level = s.service->repair.apart, .kind = SPREAD_AT_MOST, .count = 1};

	for (domain_id d = 1; d < s.m->ndomains; d++) {
		if (!is_machine_of(r->file, service, level, d) || !is_up(r->w, d) || has_member(members, d)
		    || !can_join(&s, r->w, &r->w->shards[shard], d))
			continue;
		all++;
		candidates[d] = !s.service->repair.must_spread || !breaks_any(r->w, s.service, members, before, d);
		if (s.service->repair.apart)
			candidates[d] &= !breaks(r->w, &apart, members, before, d);
		n += candidates[d];
	}
	*ret = NO_DOMAIN;
	if (n && s.service->repair.by_hash)
		*ret = choose_by_hash(r, candidates, level);
	else if (n)
		*ret = choose_emptiest(r, s.service, members, size, candidates);
	free(candidates);
	if (!n)
		return all ? WAITS_SPREAD : WAITS_MACHINES;
	return *ret != NO_DOMAIN && has_room(r, s.service, size, *ret) ? WAITS_NOT : WAITS_ROOM;
}

/* ---- repair ---- */

static uint32_t count_votes(const uint8_t *roles, uint32_t n)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; i < n; i++)
		votes += roles[i] != STRUCK && role_info[roles[i]].votes;
	return votes;
}

/*
 * The new replica has the role that the lost one had last. If an accept took its vote, it gets it
 * back, unless as many members as in the file vote already.
 */
static uint8_t role_of_new(const struct shard_facts *s, const uint8_t *roles, uint32_t replica)
{
	struct config listed = listed_config(s);
	bool voted = role_info[listed.roles[replica]].votes;
	bool votes = roles[replica] != STRUCK && role_info[roles[replica]].votes;

	return voted && !votes && count_votes(roles, s->n) < count_votes(listed.roles, s->n) ? listed.roles[replica]
	                                                                                     : roles[replica];
}

static void move(struct member_list *members, uint32_t replica, domain_id to, uint8_t role)
{
	members->places[replica] = to;
	members->was[replica] = NOBODY;
	members->filled |= only(replica);
	members->acting[replica] = role;
}

static enum repair_wait why_waits(const struct repairing *r, uint32_t shard, domain_id machine)
{
	struct shard_facts s = shard_facts_of(r->w->m, shard);
	uint32_t service = model_service_of(s.m, shard);

	if (!s.service->repair.happens)
		return s.service->repair.is_described ? WAITS_SYSTEM : WAITS_UNKNOWN;
	if (!*given_up(r->w, service, machine))
		return twin_awaited_domain(r->w, service, machine) == NO_DOMAIN ? WAITS_LEAST : WAITS_LEVEL;
	return why_unchangeable(&s, r->w, &r->w->shards[shard]);
}

static bool repair_group(struct repairing *r, uint32_t shard)
{
	struct shard_facts s = shard_facts_of(r->w->m, shard);
	struct member_list *members = &r->members[shard], before = *members;
	uint8_t roles[TWIN_MAX_REPLICAS];
	bool changed = false;

	memcpy(roles, r->w->shards[shard].now.config.roles, sizeof(roles));
	for (uint32_t i = 0; i < members->n; i++) {
		domain_id from = members->places[i], to = NO_DOMAIN;
		enum repair_wait wait;

		if (is_up(r->w, from) || members->roles[i] == ROLE_BACKUP)
			continue;
		wait = why_waits(r, shard, from);
		if (!wait)
			wait = find_machine(r, shard, i, &before, &to);
		vec_push(&r->w->lost,
		         (struct lost_replica){
					 .shard = shard,
					 .replica = (uint16_t)i,
					 .wait = wait,
					 .from = from,
					 .to = wait ? NO_DOMAIN : to,
					 .awaited = wait == WAITS_LEVEL ?
		                            twin_awaited_domain(r->w, model_service_of(s.m, shard), from) :
		                            NO_DOMAIN,
					 .bytes = (double)size_at(r->file, &s, members->roles[i], members->homes[i])});
		if (wait)
			continue;
		roles[i] = role_of_new(&s, roles, i);
		move(members, i, to, roles[i]);
		changed = true;
	}
	return changed;
}

struct model *twin_repair(const struct model *file, struct snapshot *w, bool *ret_changed)
{
	struct repairing r = {file, w, twin_all_members(w), xcalloc(file->ndomains, sizeof(*r.owed))};
	struct model *own;

	for (uint32_t v = 0; v < file->nservices; v++) {
		give_up_machines(&r, v);
		for (uint32_t shard = file->services[v].first_shard;
		     shard < service_end(&file->services[v]); shard++)
			ret_changed[shard] = repair_group(&r, shard);
	}
	own = twin_with_members(w, r.members, ret_changed);
	free(r.members);
	free(r.owed);
	return own;
}

/* ---- after a heal ---- */

static uint32_t count_at(const domain_id *places, uint32_t n, domain_id d)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < n; i++)
		count += places[i] == d;
	return count;
}

/* Returns a replica that can go back, or NOBODY. A machine gets no more of a shard than in the file. */
static uint32_t next_to_return(const struct model *file, const struct snapshot *w, uint32_t shard,
                               const struct member_list *members)
{
	struct shard_facts s = shard_facts_of(w->m, shard);

	for (uint32_t i = 0; i < members->n; i++) {
		domain_id home = members->homes[i];
		uint32_t now = count_at(members->places, members->n, home);
		uint32_t at_first = count_at(shard_places(file, shard), shard_size(file, shard), home);

		if (members->places[i] != home && is_up(w, home) && can_join(&s, w, &w->shards[shard], home) && now < at_first)
			return i;
	}
	return NOBODY;
}

struct model *twin_return_replicas(const struct model *file, const struct snapshot *w, bool *ret_changed)
{
	struct member_list *members = twin_all_members(w);
	struct model *own;

	for (uint32_t shard = 0; shard < file->nshards; shard++) {
		struct shard_facts s = shard_facts_of(w->m, shard);

		ret_changed[shard] = false;
		if (!s.service->repair.by_hash || why_unchangeable(&s, w, &w->shards[shard]))
			continue;
		for (uint32_t i; (i = next_to_return(file, w, shard, &members[shard])) != NOBODY; ret_changed[shard] = true)
			move(&members[shard], i, members[shard].homes[i], w->shards[shard].now.config.roles[i]);
	}
	own = twin_with_members(w, members, ret_changed);
	free(members);
	return own;
}
