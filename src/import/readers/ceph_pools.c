/*
 * ceph_pools - combines what several exports contain about pools and their placement groups: see
 * ceph_p.h.
 */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/readers/ceph_p.h"
#include "import/text/natural_order_p.h"

/* ---- rules, erasure code profiles and sites of pools ---- */

/*
 * In stretch mode, a pool has two replicas in each of two sites, and needs one from both sites
 * until a site is given up. faultline has a system for this, with the level of the sites as its
 * parameter. Returns false for other pools, and if the level is not known yet.
 */
static bool set_stretch_sites(struct reader *r, const struct ceph *ceph,
                              const struct ceph_pool *pool)
{
	bool by_mode = ceph->sites && !*pool->profile;
	const char *barrier = by_mode ? ceph->sites : pool->barrier;
	const struct ceph_type *type = ceph->types;

	while (type && strtoull(barrier, NULL, 10) != type->id)
		type = type->next;
	if (!type || !strtoull(barrier, NULL, 10))
		return false;
	if (!by_mode || strcmp(pool->size, "4") != 0) {
		count_note(r, (struct slice){0}, NOTE_GUESSED, MSG_CEPH_STRETCH_POOL);
		return false;
	}
	r->inv->services.at[pool->service].system = kind_text(r, "stretch");
	struct level_limits site = {.n = 1,
	                            .at[0].level = inv_unordered_level(r, slice_of(type->name))};
	inv_set_level_parameter(r, pool->service, "site", &site, NULL);
	return true;
}

#define STRIPE_UNIT 4096u /* default number of bytes of a stripe in each data shard */

/* Returns whether the pool uses the system for stretch mode. */
static bool set_pool_parameters(struct reader *r, const struct ceph *ceph,
                                const struct ceph_pool *pool)
{
	bool sited = set_stretch_sites(r, ceph, pool);
	struct found_service *s = &r->inv->services.at[pool->service];

	if (sited)
		VEC_KEEP(setting, &s->settings, strcmp(setting->key, "min_size") != 0);
	else if (*pool->min_size)
		inv_set_parameter(r, pool->service, "min_size", slice_of(pool->min_size));
	for (struct ceph_rule *rule = ceph->rules; rule; rule = rule->next) {
		if (strcmp(rule->id, pool->rule) != 0)
			continue;
		if (rule->spread.n)
			inv_set_level_parameter(r, pool->service, "spread", &rule->spread,
			                        arena_printf(&r->inv->arena, "rule %s", rule->name));
		if (rule->unread)
			diag_add(r->inv->diags, NOTE_SKIPPED, SEVERITY_NOTE, rule->pos,
			         MSG_CEPH_RULE_NOT_EXPRESSIBLE, rule->name);
		rule->unread = false; /* report it only once */
	}
	/* Set the number of data shards. Only 'ceph osd dump' has the profiles. */
	const struct ceph_profile *p = ceph->profiles;
	while (p && strcmp(p->name, pool->profile) != 0)
		p = p->next;
	if (p)
		inv_set_parameter(r, pool->service, "k", slice_of(p->k));
	else if (pool->stripe >= STRIPE_UNIT && pool->stripe % STRIPE_UNIT == 0)
		inv_set_parameter(r, pool->service, "k",
		                  inv_printf(r, "%llu", (unsigned long long)pool->stripe / STRIPE_UNIT));
	return sited;
}

void ceph_combine_exports(struct reader *r)
{
	const struct ceph *ceph = ceph_data(r);
	bool sited = false;

	withdraw_note(r, MSG_CEPH_STRETCH_POOL);
	withdraw_note(r, MSG_CEPH_STRETCH_SITES_UNKNOWN);
	for (const struct ceph_pool *pool = ceph->pools; pool; pool = pool->next)
		sited |= set_pool_parameters(r, ceph, pool);
	if (!sited && (ceph->stretched || ceph->sites))
		count_note(r, r->text, NOTE_GUESSED, MSG_CEPH_STRETCH_SITES_UNKNOWN);
}

/* ---- placement groups on failed OSDs ---- */

/*
 * Completes placement groups after all exports are read.
 *
 * Ceph removes OSDs that failed from a placement group, so replicas are missing. Pools have the
 * number of replicas, but no export says which of the failed OSDs has them. They are spread evenly
 * over those that the CRUSH rule permits.
 */

static inline bool is_on_failed_machine(const struct inventory *inv, uint32_t replica)
{
	return inv->machines.at[inv->replicas.at[replica].machine].flags & FOUND_DOWN;
}

struct group_limits {
	uint32_t size, min_size;   /* size: 0 if unknown */
	struct level_limits apart; /* largest number of replicas in a domain */
};

struct missing_replica { uint32_t shard, osd; };

struct completion {
	struct reader *r;
	struct group_limits *pools;   /* by service */
	VEC(uint32_t) failed;         /* OSDs by number */
	size_t next;                  /* the failed OSD to try first */
	VEC(uint32_t) incomplete;     /* shards with too few replicas, by name */
	VEC(struct missing_replica) missing;
	bool *has_failed;             /* by shard: it has replicas on failed OSDs */
};

/* ---- pools ---- */

static uint32_t parse_count(const char *text)
{
	uint64_t n;

	return slice_uint(slice_of(text), &n) && n <= MAX_REPLICAS ? (uint32_t)n : 0;
}

static bool is_same_domain(struct inventory *inv, uint32_t a, uint32_t b, uint32_t level)
{
	const struct found_label *x = find_machine_label(inv, a, level),
	                         *y = find_machine_label(inv, b, level);

	return x && y && !strcmp(x->value, y->value);
}

static bool has_replicas_on_one_host(struct inventory *inv, uint32_t service, uint32_t host)
{
	for (uint32_t shard = 0; shard < inv->shards.len; shard++)
		for (uint32_t i = inv->shards.at[shard].first; inv->shards.at[shard].service == service &&
		     i < end_of_replicas(inv, shard); i++)
			for (uint32_t k = inv->shards.at[shard].first; k < i; k++)
				if (is_same_domain(inv, inv->replicas.at[i].machine, inv->replicas.at[k].machine,
				                   host))
					return true;
	return false;
}

/* Sets the sizes of a pool, which is NULL if no export has its settings. */
static void find_size_limits(struct completion *c, const struct ceph_seen *seen,
                             const struct ceph_pool *pool)
{
	static const struct unknown_form unknown_size = {
		"pools", INTERPRET_MORE, "no output shows how many copies a pool needs",
		.run = "ceph osd dump -f json",
		.message = MSG_CEPH_MIN_SIZE_GUESSED,
	};
	struct group_limits *limits = &c->pools[seen->service];

	limits->size = pool ? parse_count(pool->size) : 0;
	limits->min_size = pool ? parse_count(pool->min_size) : 0;
	if (!limits->size)
		limits->size = seen->replicas;
	if (limits->min_size)
		return;
	limits->min_size = limits->size - limits->size / 2;
	if (seen->undersized) /* the default for what is left of a group would be too low */
		inv_set_parameter(c->r, seen->service, "min_size", inv_printf(c->r, "%u", limits->min_size));
	/* larger pools can be erasure-coded; a list of pools without this one is damaged */
	if (seen->undersized || limits->size > 3 || ceph_data(c->r)->pools)
		inv_add_unknown(c->r, c->r->text, &unknown_size);
}

/* Sets how a pool spreads replicas. Without its rule, that is Ceph's default: one on each host. */
static void find_spread_limits(struct completion *c, uint32_t service, const struct ceph_pool *pool)
{
	struct level_limits *apart = &c->pools[service].apart;
	const struct ceph_rule *rule = pool ? ceph_data(c->r)->rules : NULL;
	uint32_t host = inv_unordered_level(c->r, slice_of("host"));

	while (rule && strcmp(rule->id, pool->rule) != 0)
		rule = rule->next;
	if (rule && !rule->unread)
		*apart = rule->spread;
	else if (!has_replicas_on_one_host(c->r->inv, service, host))
		*apart = (struct level_limits){.at[0] = {host, 1}, .n = 1};
}

/* Reads the sizes of pools. Without them, the largest placement group of a pool is complete. */
static void find_pool_sizes(struct completion *c)
{
	const struct ceph *ceph = ceph_data(c->r);

	for (const struct ceph_seen *seen = ceph->seen; seen; seen = seen->next) {
		const struct ceph_pool *pool = ceph->pools;

		while (pool && pool->service != seen->service)
			pool = pool->next;
		find_size_limits(c, seen, pool);
		find_spread_limits(c, seen->service, pool);
	}
}

static void count_groups(struct reader *r)
{
	const struct ceph *ceph = ceph_data(r);

	for (const struct ceph_pool *pool = ceph->pools; pool; pool = pool->next) {
		const struct ceph_seen *seen = ceph->seen;

		while (seen && seen->service != pool->service)
			seen = seen->next;
		struct slice what = inv_printf(r, "placement groups of the pool '%s'",
		                               r->inv->services.at[pool->service].merge_into);
		inv_check_count(r, r->text, what.at, pool->groups, seen ? seen->groups : 0);
	}
}

/* ---- replicas on failed OSDs ---- */

static int compare_osds(const void *a, const void *b, void *inventory)
{
	const struct inventory *inv = inventory;

	return natural_order(inv->machines.at[*(const uint32_t *)a].name,
	                     inv->machines.at[*(const uint32_t *)b].name);
}

/* Lists the failed OSDs. Those without a host are not in the CRUSH map, and have no replicas. */
static void list_failed_osds(struct completion *c)
{
	struct inventory *inv = c->r->inv;
	const char *osd = kind_text(c->r, "machine");
	bool located = false;

	VEC_EACH(machine, &inv->machines)
		located |= machine->host && !strcmp(machine->word, osd);
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];
		if ((m->flags & FOUND_DOWN) && (m->flags & FOUND_CONFIRMED) && m->number &&
		    (m->host || !located) && !strcmp(m->word, osd))
			vec_push(&c->failed, i);
	}
	vec_sort_with(&c->failed, compare_osds, inv);
}

static bool can_have_replica(struct inventory *inv, const struct level_limits *apart,
                             const uint32_t *machines, size_t n, uint32_t osd)
{
	for (size_t i = 0; i < n; i++)
		if (machines[i] == osd)
			return false;
	for (size_t i = 0; i < apart->n; i++) {
		uint32_t same = 0;
		for (size_t k = 0; k < n; k++)
			same += is_same_domain(inv, machines[k], osd, apart->at[i].level);
		if (same >= apart->at[i].most)
			return false;
	}
	return true;
}

/* Returns the next failed OSD that can have a replica beside the others, or NOTHING. */
static uint32_t find_failed_osd(struct completion *c, const struct level_limits *apart,
                                const uint32_t *machines, size_t n)
{
	for (size_t i = 0; i < c->failed.len; i++) {
		size_t at = (c->next + i) % c->failed.len;
		if (!can_have_replica(c->r->inv, apart, machines, n, c->failed.at[at]))
			continue;
		c->next = at + 1;
		return c->failed.at[at];
	}
	return NOTHING;
}

static void place_missing_replicas(struct completion *c, uint32_t shard)
{
	struct inventory *inv = c->r->inv;
	const struct found_shard *found = &inv->shards.at[shard];
	const struct group_limits *limits = &c->pools[found->service];
	CLEANUP(vec_release) VEC(uint32_t) machines = {0};

	for (uint32_t i = found->first; i < end_of_replicas(inv, shard); i++)
		vec_push(&machines, inv->replicas.at[i].machine);
	for (size_t n = machines.len; n < limits->size; n++) {
		uint32_t osd = find_failed_osd(c, &limits->apart, machines.at, machines.len);
		if (osd == NOTHING) {
			count_shard_note(inv, found, NOTE_SKIPPED,
			                 "[copy of a placement group is|copies of placement groups are] on no OSD, and left out");
			continue;
		}
		count_shard_note(inv, found, NOTE_GUESSED,
		                 "[replica of a placement group was|replicas of placement groups were] on [a failed OSD, and|failed OSDs, and on] which [one|ones] is a guess");
		vec_push(&machines, osd);
		vec_push(&c->missing, (struct missing_replica){shard, osd});
		c->has_failed[shard] = true;
	}
}

static int compare_shards(const void *a, const void *b, void *inventory)
{
	const struct found_shard *shards = ((const struct inventory *)inventory)->shards.at;
	uint32_t shard = *(const uint32_t *)a, h = *(const uint32_t *)b;
	int order = natural_order(shards[shard].name, shards[h].name);

	return order_by(order, ORDER(shard, h));
}

/* Handles the shards in the order of their names, so that their order in exports doesn't matter. */
static void complete_shards(struct completion *c)
{
	struct inventory *inv = c->r->inv;

	for (uint32_t shard_id = 0; shard_id < inv->shards.len; shard_id++) {
		for (uint32_t i = inv->shards.at[shard_id].first; i < end_of_replicas(inv, shard_id); i++)
			c->has_failed[shard_id] |= is_on_failed_machine(inv, i);
		if (end_of_replicas(inv, shard_id) - inv->shards.at[shard_id].first <
		    c->pools[inv->shards.at[shard_id].service].size)
			vec_push(&c->incomplete, shard_id);
	}
	vec_sort_with(&c->incomplete, compare_shards, inv);
	VEC_EACH(shard, &c->incomplete)
		place_missing_replicas(c, *shard);
}

/* ---- placement groups that serve nothing ---- */

/*
 * Marks as many replicas as not in sync that the shard needs one on a failed OSD. No export says
 * which ones they are. The primary is the last to be chosen.
 */
static void mark_waiting_shard(struct completion *c, uint32_t shard)
{
	struct inventory *inv = c->r->inv;
	uint32_t first = inv->shards.at[shard].first, end = end_of_replicas(inv, shard), up = 0,
	         enough = c->pools[inv->shards.at[shard].service].min_size;

	for (uint32_t i = first; i < end; i++)
		up += !is_on_failed_machine(inv, i);
	for (int primary = 0; primary < 2; primary++)
		for (uint32_t i = end; i-- > first && up >= enough;) {
			if (is_on_failed_machine(inv, i) || (inv->replicas.at[i].rank == 0) != primary)
				continue;
			inv->replicas.at[i].lagging = true;
			up--;
		}
	inv_mark_unavailable(c->r, shard, enough);
}

/* Finds out why shards were not active: failed OSDs can explain it. */
static void explain_inactive_shards(struct completion *c)
{
	for (const struct ceph_inactive *i = ceph_data(c->r)->inactive; i; i = i->next) {
		uint32_t min_size = c->pools[c->r->inv->shards.at[i->shard].service].min_size;
		if (i->reason == INACTIVE_WAITS && c->has_failed[i->shard])
			mark_waiting_shard(c, i->shard);
		else
			inv_mark_unavailable(c->r, i->shard, i->reason == INACTIVE_TOO_FEW ? min_size : 1);
	}
}

/* Adds the replicas on failed OSDs. Call it after all exports are read. */
void ceph_finish_groups(struct reader *r)
{
	struct inventory *inv = r->inv;
	struct completion c = {.r = r};

	gather_replicas(inv);
	c.pools = xcalloc(inv->services.len + 1, sizeof(*c.pools));
	c.has_failed = xcalloc(inv->shards.len + 1, sizeof(*c.has_failed));
	count_groups(r);
	find_pool_sizes(&c);
	list_failed_osds(&c);
	complete_shards(&c);
	explain_inactive_shards(&c);
	VEC_EACH(copy, &c.missing) {
		inv_add_replica(r, copy->shard, copy->osd, ROLE_VOTER, UINT16_MAX);
		inv_set_instance(r, inv->replicas.len); /* one failed OSD can stand for several */
	}
	free_all(c.pools, c.has_failed, c.failed.at, c.incomplete.at, c.missing.at);
}
