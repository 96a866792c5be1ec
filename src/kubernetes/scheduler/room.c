/* room - finds out whether all pods have room on the nodes that are left after a failure */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/csr.h"
#include "base/shell_words.h"
#include "base/sort.h"
#include "kubernetes/scheduler/displaced_p.h"
#include "kubernetes/scheduler/room_p.h"

#define MAX_SUM ((int64_t)1 << 62)
#define NO_GROUP UINT32_MAX

/* Resources of which percentages are shown, and that of which each pod requests 1. */
enum { CPU, MEMORY, PODS };

/* Nodes that can run the pods of a workload. Several workloads can have the same. */
struct node_set {
	uint64_t *has;     /* bits */
	int64_t *free;     /* [resource]: of its nodes that were up before the failure */
	uint32_t up;       /* their number */
	bool is_asked;     /* by pods that need a node */
};

/* Pods that need the same. */
struct pod_kind {
	struct room_pods *in;
	const struct pod_filter *filter;
	const struct pod_kind *like; /* the first kind that gets the same answers, or itself */
	const struct filter_rule *apart, *spread; /* the last one of each */
	int64_t *size;              /* [resource] */
	uint32_t set;
	bool is_vague;              /* its rules have too many cases for a yes */
	bool tolerates_failure;     /* its pods can stay on a failed node, or be placed there */
	uint32_t waiting;           /* pods without a node before the failure */
	uint32_t moving;            /* pods without a node after it */
	uint32_t needed;            /* of these, those that don't wait for a disk */
};

struct known_slots { uint32_t set; size_t resource; int64_t size, n; };

struct unplaced_pods {
	uint32_t pending;
	size_t why;       /* a resource, or after all of them anti-affinity and spread constraints */
	uint32_t set;     /* the nodes that lack the resource */
	const struct pod_kind *kind; /* that a rule keeps out */
	bool no_node;     /* none of the set is left, which is a better reason than a resource */
};

/*
 * Nodes that no rule tells apart. While pods have no nodes yet, the failure of one differs from
 * that of another one only by the room that is lost.
 */
struct node_class {
	bool has_held;
	struct unplaced_pods held;    /* by rules, after the failure of any of them */
	VEC(uint32_t) spared;         /* nodes without which all pods always fit */
};

struct room_search {
	struct room_question *q;
	const struct cluster *c;
	struct arena arena;
	uint32_t nnodes;
	size_t words;                 /* of a set of nodes */
	word_list resources;
	int64_t *unit;                /* [resource]: all pods request multiples of it */
	int64_t *room, *free;         /* [resource * nnodes + node]: in all, and what is left of it */
	uint32_t *fullest;            /* [resource * nnodes]: nodes, that with the least room first */
	VEC(struct pod_kind) kinds;
	VEC(uint32_t) waiting;        /* kinds with pods that had no node before the failure */
	double all_room[PODS], all_free[PODS]; /* [resource]: of the nodes that were up */
	VEC(struct node_set) sets;    /* the first one has all nodes */
	struct table known_sets, known_slots;
	struct table set_of_filter;   /* by its hash, and the zone of the pods */
	VEC(struct known_slots) slots;
	struct csr there;             /* [node]: the kinds of its pods */
	bool *was_down;               /* [node]: before the failure */
	bool any_was_down;
	uint32_t *up, *nodes_in;      /* [zone]: nodes that were up, and all */

	/* ---- the current failure ---- */
	bool *down;                   /* [node] */
	uint64_t *down_bits;
	uint32_t *failed, nfailed;    /* nodes that were up */
	uint32_t *failed_in;          /* [zone] */
	bool any_down;
	struct node_class *class;     /* of the only failed node, or NULL */
	VEC(uint32_t) displaced;      /* kinds with pods that have no node, in ascending order */
	/* [resource][displaced]: the same kinds, that with the largest pods first */
	VEC(uint32_t) largest;
	size_t is_suspect;            /* index of the displaced kind that last might not fit */
	int64_t *moving;              /* [resource]: what all pods without a node request */
};

/* ---- arithmetic ---- */

static int64_t add_times(int64_t sum, int64_t size, uint64_t n)
{
	return size && n > (uint64_t)((MAX_SUM - sum) / size) ? MAX_SUM : sum + size * (int64_t)n;
}

static int64_t at_least_0(int64_t n)
{
	return n > 0 ? n : 0;
}

static int compare_by_key(const void *a, const void *b, void *keys)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
	int64_t x_key = ((const int64_t *)keys)[x], y_key = ((const int64_t *)keys)[y];

	return x_key != y_key ? ORDER(x_key, y_key) : bisect_compare(a, b);
}

/* Sets `ret` to the numbers of all keys, least first. */
static void sort_keys(int64_t *keys, uint32_t n, uint32_t *ret)
{
	for (uint32_t i = 0; i < n; i++)
		ret[i] = i;
	if (n)
		sort_stable_with(ret, n, sizeof(*ret), compare_by_key, keys);
}

/* ---- sets of nodes ---- */

static bool has_node(const struct room_search *s, uint32_t set, uint32_t node)
{
	return s->sets.at[set].has[node / 64] >> (node % 64) & 1;
}

static void add_bit(uint64_t *bits, uint32_t node)
{
	bits[node / 64] |= (uint64_t)1 << (node % 64);
}

/* Returns the number of a set, which is added if it is new. */
static uint32_t number_of_set(struct room_search *s, uint64_t *nodes)
{
	uint64_t hash = hash_bytes(nodes, s->words * sizeof(*nodes));
	struct node_set set = {.has = nodes};
	uint32_t number = (uint32_t)s->sets.len;

	TABLE_EACH(at, &s->known_sets, hash) {
		const uint64_t *known = s->sets.at[table_value(&s->known_sets, at)].has;

		if (!memcmp(known, nodes, s->words * sizeof(*nodes)))
			return table_value(&s->known_sets, at);
	}
	set.free = arena_alloc(&s->arena, s->resources.len * sizeof(*set.free));
	for (size_t i = 0; i < s->words; i++)
		set.up += (uint32_t)__builtin_popcountll(nodes[i] & ~s->down_bits[i]);
	table_add(&s->known_sets, hash, number);
	vec_push(&s->sets, set);
	for (size_t r = 0; r < s->resources.len; r++)
		for (uint32_t i = 0; i < s->nnodes; i++)
			if (has_node(s, number, i) && !s->was_down[i])
				set.free[r] = add_times(set.free[r], at_least_0(s->free[r * s->nnodes + i]), 1);
	return number;
}

/* Whether all nodes of a set that are left are in another one. */
static bool is_inside(const struct room_search *s, uint32_t set, uint32_t other)
{
	const uint64_t *a = s->sets.at[set].has, *b = s->sets.at[other].has;

	for (size_t i = 0; i < s->words; i++)
		if (a[i] & ~b[i] & ~s->down_bits[i])
			return false;
	return true;
}

/* What is free on the nodes of a set that are left. */
static int64_t free_in(const struct room_search *s, uint32_t set, size_t r)
{
	int64_t free = s->sets.at[set].free[r];

	for (uint32_t i = 0; i < s->nfailed; i++)
		if (has_node(s, set, s->failed[i]))
			free -= at_least_0(s->free[r * s->nnodes + s->failed[i]]);
	return free;
}

/* How many pods of this size the nodes of a set that were up had room for. */
static int64_t slots_before(struct room_search *s, uint32_t set, size_t r, int64_t size)
{
	uint64_t hash = hash_mix(hash_mix((uint64_t)size + r) + set);
	struct known_slots k = {set, r, size, 0};

	TABLE_EACH(at, &s->known_slots, hash) {
		const struct known_slots *known = &s->slots.at[table_value(&s->known_slots, at)];

		if (known->set == set && known->resource == r && known->size == size)
			return known->n;
	}
	for (uint32_t i = 0; i < s->nnodes; i++)
		if (has_node(s, set, i) && !s->was_down[i])
			k.n += at_least_0(s->free[r * s->nnodes + i]) / size;
	table_add(&s->known_slots, hash, (uint32_t)s->slots.len);
	vec_push(&s->slots, k);
	return k.n;
}

/* The same for those that are left. */
static int64_t slots_in(struct room_search *s, uint32_t set, size_t r, int64_t size)
{
	int64_t n = slots_before(s, set, r, size);

	for (uint32_t i = 0; i < s->nfailed; i++)
		if (has_node(s, set, s->failed[i]))
			n -= at_least_0(s->free[r * s->nnodes + s->failed[i]]) / size;
	return n;
}

/* ---- the fewest pods that stay pending ---- */

static void offer_shortage(struct unplaced_pods *most, struct unplaced_pods s)
{
	size_t rank = s.no_node ? 0 : s.why + 1, best = most->no_node ? 0 : most->why + 1;

	if (s.pending > most->pending || (s.pending && s.pending == most->pending && rank < best))
		*most = s;
}

static uint32_t count_left(const struct room_search *s, uint32_t set)
{
	uint32_t left = s->sets.at[set].up;

	ARRAY_EACH(node, s->failed, s->nfailed)
		left -= has_node(s, set, *node);
	return left;
}

static struct pod_kind *displaced_kind(const struct room_search *s, size_t i)
{
	return &s->kinds.at[s->displaced.at[i]];
}

/* Whether pods need a node, and can only run on those of the set. `inside`: by set */
static bool asks_for(const struct pod_kind *k, const bool *inside)
{
	return k->needed && inside[k->set];
}

/* How many of the largest pods must go until the others fit in the sum of what is free. */
static uint32_t count_above_sum(const struct room_search *s, const uint32_t *largest, size_t r,
                                const bool *inside, int64_t free)
{
	int64_t over = 0;
	uint32_t n = 0;

	for (size_t i = 0; i < s->displaced.len; i++)
		if (asks_for(displaced_kind(s, i), inside))
			over = add_times(over, displaced_kind(s, i)->size[r], displaced_kind(s, i)->needed);
	over -= free;
	for (uint32_t i = 0; i < s->displaced.len && over > 0; i++) {
		const struct pod_kind *k = &s->kinds.at[largest[i]];
		int64_t size = k->size[r], pods;

		if (!asks_for(k, inside))
			continue;
		if (!size) /* the sum was too large to count */
			break;
		pods = (over + size - 1) / size;
		pods = pods < k->needed ? pods : k->needed;
		over -= pods * size;
		n += (uint32_t)pods;
	}
	return n;
}

/* No node has room for a part of a pod. */
static uint32_t count_above_slots(struct room_search *s, const uint32_t *largest, size_t r,
                                  const bool *inside, uint32_t set, uint32_t least)
{
	const size_t n = s->displaced.len;
	int64_t pods = 0, above;
	uint32_t most = 0;

	for (uint32_t i = 0, next; i < n; i = next) {
		int64_t size = s->kinds.at[largest[i]].size[r];

		if (!size)
			break;
		for (next = i; next < n && s->kinds.at[largest[next]].size[r] == size; next++)
			if (asks_for(&s->kinds.at[largest[next]], inside))
				pods += s->kinds.at[largest[next]].needed;
		if (!pods || pods < least) /* it makes no difference */
			continue;
		above = pods - slots_in(s, set, r, size);
		most = above > most ? (uint32_t)above : most;
	}
	return most;
}

/* Compares what pods request with what is free on their nodes. */
static void find_lacking_resources(struct room_search *s, struct unplaced_pods *most)
{
	CLEANUP(free_pointer) bool *inside = xcalloc(s->sets.len, sizeof(*inside));

	for (uint32_t set = 0; set < s->sets.len; set++)
		s->sets.at[set].is_asked = !set;
	for (size_t i = 0; i < s->displaced.len; i++)
		s->sets.at[displaced_kind(s, i)->set].is_asked |= displaced_kind(s, i)->needed > 0;
	for (uint32_t set = 0; set < s->sets.len; set++) {
		if (!s->sets.at[set].is_asked ||
		    work_spend(s->q->work_limit, 1 + (s->displaced.len + s->sets.len * s->words) / 4))
			continue;
		for (uint32_t other = 0; other < s->sets.len; other++)
			inside[other] = s->sets.at[other].is_asked && is_inside(s, other, set);
		bool no_node = !count_left(s, set);
		for (size_t r = 0; r < s->resources.len; r++) {
			const uint32_t *largest = &s->largest.at[r * s->displaced.len];
			uint32_t sum = count_above_sum(s, largest, r, inside, free_in(s, set, r));
			uint32_t slots = count_above_slots(s, largest, r, inside, set, most->pending);

			offer_shortage(most, (struct unplaced_pods){sum > slots ? sum : slots, r, set, NULL,
			                                            no_node});
		}
	}
}

static struct displaced displaced_of(const struct room_search *s, const struct pod_kind *k,
                                     uint32_t pods)
{
	static const uint32_t none[1];

	return (struct displaced){
		.filter = k->filter, .down = s->down, .pods = pods, .zone = k->in->zone,
		.on = !s->q->placed ? NULL : k->in->placed ? k->in->on : none, .placed = k->in->placed,
		.waits_for_nodes = !restarts_at_once(k->in->w),
	};
}

static bool has_disk(const struct room_pods *p)
{
	return p->zone != NO_DOMAIN || p->disk != VOLUME_ANYWHERE;
}

/* Finds pods that the rules of their own workload keep out. */
static void find_held_pods(struct room_search *s, enum failure_level level,
                           struct unplaced_pods *most)
{
	for (size_t i = 0; i < s->displaced.len; i++) {
		const struct pod_kind *k = displaced_kind(s, i);

		if (k->like != k) {
			memcpy(k->in->held, k->like->in->held, sizeof(k->in->held));
			continue;
		}
		for (uint32_t n = 0; n < k->filter->nrules && k->needed; n++) {
			const struct filter_rule *rule = &k->filter->rules[n];
			struct displaced d = displaced_of(s, k, k->needed);
			size_t why = s->resources.len + (rule->kind == RULE_SPREAD);
			uint32_t held = 0;
			/* once pods are placed, those of other workloads can only keep out more */
			bool is_certain = !rule->others || s->q->placed;

			if (work_spend(s->q->work_limit, 1 + s->nnodes / 32))
				return;
			if (rule->kind == RULE_APART)
				held = count_held_apart(&d, rule);
			else if (rule->kind == RULE_SPREAD && is_certain && !has_disk(k->in))
				held = count_held_by_spread(&d, rule).least;
			offer_shortage(most, (struct unplaced_pods){held, why, 0, k, false});
			if (rule->kind == RULE_SPREAD && level < FAILURE_LEVELS &&
			    held > k->in->held[level].pods)
				k->in->held[level] = (struct held_rule){held, n};
		}
	}
}

/* The workload that requests most of what is short. */
static const struct workload *find_largest(const struct room_search *s,
                                           const struct unplaced_pods *of)
{
	const struct workload *found = NULL;
	int64_t most = -1;

	if (of->kind)
		return of->kind->in->w;
	for (size_t i = 0; i < s->displaced.len; i++) {
		const struct pod_kind *k = displaced_kind(s, i);
		int64_t sum = add_times(0, k->size[of->why], k->in->pods);

		if (k->needed && sum > most && is_inside(s, k->set, of->set)) {
			most = sum;
			found = k->in->w;
		}
	}
	return found;
}

/* ---- pods that always fit ---- */

/*
 * Nodes among which the next pod of a workload has a choice at some time. The rules of the workload
 * always open at least one of its groups.
 */
struct open_group {
	uint32_t nodes;   /* 0: closed */
	uint32_t others;  /* other pods of the workload that can be there at that time */
	uint32_t blocked; /* nodes on which other pods can take the room */
	int64_t left;     /* what these others request, beyond the nodes that are blocked already */
	bool is_closed;
};

/* Whether some nodes of a zone are down, and others are left. */
static bool is_partly_down(const struct room_search *s, uint32_t zone)
{
	uint32_t left = s->up[zone] - s->failed_in[zone];

	return left && left < s->nodes_in[zone];
}

/*
 * Whether pods wait for disks whose places aren't known. They restart only if a part of their zone
 * is left.
 */
static bool waits_for_disk(const struct room_search *s, const struct pod_kind *k)
{
	return !s->q->placed && k->in->disk != VOLUME_ANYWHERE && s->any_down;
}

/* Whether all pods of a workload wait for their disks. */
static bool all_wait(const struct room_search *s, const struct pod_kind *k)
{
	bool any = false;

	for (uint32_t zone = 0; zone < s->c->zones.len && k->in->disk == VOLUME_IN_ZONE; zone++)
		any |= is_partly_down(s, zone);
	return waits_for_disk(s, k) && !any;
}

/* Returns false if the constraint may leave no group open. */
static bool open_spread_groups(const struct room_search *s, const struct pod_kind *k,
                               struct open_group *groups)
{
	struct displaced d = displaced_of(s, k, k->moving);
	struct spread_after after = spread_after_failure(&d, k->spread);
	uint32_t *there = count_staying(&d, k->spread), open = 0, staying = 0;
	uint32_t skew = k->spread->max_skew;

	for (uint32_t i = 0; d.on && i < d.placed; i++)
		staying += !s->down[d.on[i]];
	for (uint32_t i = 0; i < k->spread->ndomains; i++) {
		struct open_group *g = &groups[i];

		open += g->nodes > 0;
		if (after.fails) {
			g->is_closed = !g->nodes || there[i] >= skew;
			g->others = g->is_closed ? 0 : skew - 1 - there[i];
			continue;
		}
		/* one with the fewest pods is open */
		uint32_t most = after.domains ? (staying + k->moving - 1) / after.domains : 0;
		g->is_closed = !g->nodes;
		g->others = most > there[i] ? most - there[i] : 0;
	}
	free(there);
	return after.fails ? s->q->placed : open == after.domains;
}

/* Returns the group of a node, or NO_GROUP if no pod can go there. Ignores anti-affinity. */
static uint32_t group_of_node(const struct room_search *s, const struct pod_kind *k, uint32_t node)
{
	if (s->down[node] || !has_node(s, k->set, node) ||
	    (waits_for_disk(s, k) && !is_partly_down(s, s->c->nodes.at[node].zone)))
		return NO_GROUP;
	return k->spread ? k->spread->domain[node] : 0;
}

/* Returns the group of each node, to be freed, and counts the nodes of each group. */
static uint32_t *assign_groups(const struct room_search *s, const struct pod_kind *k,
                               struct open_group *groups)
{
	uint32_t *group_of = xcalloc(s->nnodes + 1, sizeof(*group_of));

	for (uint32_t i = 0; i < s->nnodes; i++)
		group_of[i] = group_of_node(s, k, i);
	for (uint32_t i = 0; k->apart && i < k->in->placed; i++)
		group_of[k->in->on[i]] = NO_GROUP;
	for (uint32_t i = 0; i < s->nnodes; i++)
		if (group_of[i] != NO_GROUP)
			groups[group_of[i]].nodes++;
	return group_of;
}

/* Whether others can't take the room on all nodes of a group. `group_of` may be NULL. */
static bool has_open_node(const struct room_search *s, const struct pod_kind *k,
                          struct open_group *groups, uint32_t ngroups, const uint32_t *group_of)
{
	for (uint32_t g = 0; g < ngroups; g++)
		groups[g].blocked = k->apart ? groups[g].others : 0;
	for (size_t r = 0; r < s->resources.len; r++) {
		int64_t others = s->moving[r] - add_times(0, k->size[r], k->moving);
		uint32_t open = 0;

		for (uint32_t g = 0; g < ngroups; g++) {
			groups[g].left = add_times(others, k->size[r], groups[g].others);
			open += groups[g].nodes && groups[g].left >= 0;
		}
		for (uint32_t i = 0; i < s->nnodes && open; i++) {
			uint32_t node = s->fullest[r * s->nnodes + i];
			const uint32_t group = group_of ? group_of[node] : group_of_node(s, k, node);
			struct open_group *g = group == NO_GROUP ? NULL : &groups[group];

			if (!g || g->left < 0)
				continue;
			/* what others must request to leave the node less than the pod needs */
			int64_t spare = s->free[r * s->nnodes + node] - k->size[r];
			g->left -= spare < 0 ? 0 : (spare / s->unit[r] + 1) * s->unit[r];
			g->blocked += g->left >= 0;
			open -= g->left < 0;
		}
	}
	for (uint32_t g = 0; g < ngroups; g++)
		if (!groups[g].is_closed && groups[g].blocked >= groups[g].nodes)
			return false;
	return true;
}

/* Whether a pod has room however the scheduler places the others. */
static bool always_fits(const struct room_search *s, const struct pod_kind *k)
{
	uint32_t ngroups = k->spread ? k->spread->ndomains : 1;

	if (k->is_vague || (k->tolerates_failure && s->any_down))
		return false;
	if (all_wait(s, k))
		return true;
	CLEANUP(free_pointer) struct open_group *groups = xcalloc(ngroups + 1, sizeof(*groups));
	CLEANUP(free_pointer) uint32_t *group_of = NULL;

	if (k->spread || k->apart || waits_for_disk(s, k))
		group_of = assign_groups(s, k, groups);
	else
		groups->nodes = count_left(s, k->set);
	groups->others = k->moving - 1;
	return (!k->spread || open_spread_groups(s, k, groups)) &&
	       has_open_node(s, k, groups, ngroups, group_of);
}

/* ---- failures ---- */

static bool is_any_zone_down(const struct room_search *s)
{
	for (uint32_t zone = 0; zone < s->c->zones.len; zone++)
		if (s->up[zone] == s->failed_in[zone])
			return true;
	return false;
}

/* Lists the kinds that had pods without a node, or on a failed one, and counts these pods. */
static void list_displaced(struct room_search *s)
{
	vec_clear(&s->displaced);
	vec_append_all(&s->displaced, &s->waiting);
	ARRAY_EACH(node, s->failed, s->nfailed)
		CSR_EACH(pod, &s->there, *node)
			vec_push(&s->displaced, s->there.at[pod]);
	vec_sort(&s->displaced, bisect_compare);
	VEC_KEEP(kind, &s->displaced, kind == s->displaced.at || kind[-1] != *kind);
	VEC_EACH(kind, &s->displaced)
		s->kinds.at[*kind].moving = s->kinds.at[*kind].waiting;
	ARRAY_EACH(node, s->failed, s->nfailed)
		CSR_EACH(pod, &s->there, *node)
			s->kinds.at[s->there.at[pod]].moving++;
}

static void sort_displaced_by_size(struct room_search *s)
{
	const uint32_t n = (uint32_t)s->displaced.len;
	CLEANUP(free_pointer) int64_t *sizes = xcalloc(n + 1, sizeof(*sizes));

	vec_reserve(&s->largest, s->resources.len * n + 1);
	for (size_t r = 0; r < s->resources.len; r++) {
		uint32_t *largest = &s->largest.at[r * n];

		for (uint32_t i = 0; i < n; i++)
			sizes[i] = -displaced_kind(s, i)->size[r];
		sort_keys(sizes, n, largest);
		for (uint32_t i = 0; i < n; i++)
			largest[i] = s->displaced.at[largest[i]];
	}
}

/* Returns whether pods may wait for their disks, so that they aren't counted. */
static bool count_moving(struct room_search *s)
{
	const bool loses_disks[] = {
		[VOLUME_IN_ZONE] = is_any_zone_down(s), [VOLUME_ON_NODE] = s->any_down,
	};
	bool any_waits = false;

	memset(s->moving, 0, s->resources.len * sizeof(*s->moving));
	for (size_t i = 0; i < s->displaced.len; i++) {
		struct pod_kind *k = displaced_kind(s, i);
		uint32_t zone = k->in->zone;

		if (zone != NO_DOMAIN && s->up[zone] == s->failed_in[zone]) {
			any_waits |= k->moving > 0;
			k->moving = 0;
		}
		any_waits |= k->moving && loses_disks[k->in->disk];
		k->needed = k->in->disk != VOLUME_ANYWHERE && s->any_down ? 0 : k->moving;
		for (size_t r = 0; r < s->resources.len; r++)
			s->moving[r] = add_times(s->moving[r], k->size[r], k->moving);
	}
	return any_waits;
}

/* Marks the nodes in `failed`, or marks them as up again. */
static void mark_failed(struct room_search *s, bool down)
{
	for (uint32_t i = 0; i < s->nfailed; i++) {
		uint32_t node = s->failed[i];

		s->down[node] = down;
		s->down_bits[node / 64] ^= (uint64_t)1 << (node % 64);
		s->failed_in[s->c->nodes.at[node].zone] += down ? 1 : UINT32_MAX;
	}
}

/* The share of what is left that pods request. */
static double share_used(const struct room_search *s, size_t r)
{
	double room = s->all_room[r], free = s->all_free[r];

	ARRAY_EACH(node, s->failed, s->nfailed) {
		room -= (double)s->room[r * s->nnodes + *node];
		free -= (double)s->free[r * s->nnodes + *node];
	}
	return room > 0 ? (room - free + (double)s->moving[r]) / room : 0;
}

static struct unplaced_pods held_after_failure(struct room_search *s, enum failure_level level)
{
	struct unplaced_pods held = {0};

	if (s->class && s->class->has_held)
		return s->class->held;
	find_held_pods(s, level, &held);
	if (s->class) {
		s->class->held = held;
		s->class->has_held = true;
	}
	return held;
}

static bool has_no_more_free(const struct room_search *s, uint32_t node, uint32_t other)
{
	for (size_t r = 0; r < s->resources.len; r++)
		if (s->free[r * s->nnodes + node] > s->free[r * s->nnodes + other])
			return false;
	return true;
}

/* What fits without a node also fits without a smaller one of its class. */
static bool all_always_fit(struct room_search *s)
{
	if (s->class)
		VEC_EACH(node, &s->class->spared)
			if (has_no_more_free(s, *s->failed, *node))
				return true;
	for (size_t i = 0; i < s->displaced.len; i++) {
		size_t number = (s->is_suspect + i) % s->displaced.len;
		const struct pod_kind *k = displaced_kind(s, number);

		if (!k->moving || k->like != k)
			continue;
		if (work_spend(s->q->work_limit, 1 + s->nnodes / 16) || !always_fits(s, k)) {
			s->is_suspect = number;
			return false;
		}
	}
	if (s->class)
		vec_push(&s->class->spared, *s->failed);
	return true;
}

/* Answers for the nodes in `failed`. */
static struct room_result answer_failure(struct room_search *s, enum failure_level level,
                                         const char *domain)
{
	struct room_result a = {.level = level, .domain = domain};
	struct unplaced_pods most = {0};

	mark_failed(s, true);
	s->any_down = s->nfailed > 0 || s->any_was_down;
	list_displaced(s);
	sort_displaced_by_size(s);
	a.waits_for_disks = count_moving(s);
	find_lacking_resources(s, &most);
	offer_shortage(&most, held_after_failure(s, level));
	if (most.pending) {
		a.room = ROOM_NO;
		a.pending = most.pending;
		a.lacks = most.no_node                 ? "nodes" :
		          most.why < s->resources.len  ? s->resources.at[most.why] :
		          most.why == s->resources.len ? "affinity" : "spread";
		a.most = find_largest(s, &most);
	} else if (!all_always_fit(s)) {
		a.room = ROOM_MAYBE;
	}
	a.used[CPU] = share_used(s, CPU);
	a.used[MEMORY] = share_used(s, MEMORY);
	mark_failed(s, false);
	return a;
}

/* ---- reading the question ---- */

static void take(struct room_search *s, uint32_t node, const int64_t *size)
{
	for (size_t r = 0; r < s->resources.len; r++) {
		int64_t *free = &s->free[r * s->nnodes + node];

		*free = *free < size[r] - MAX_SUM ? -MAX_SUM : *free - size[r];
	}
}

static int64_t *sizes_of(struct room_search *s, const struct quantity *requests)
{
	int64_t *size = arena_alloc(&s->arena, s->resources.len * sizeof(*size));

	for (size_t r = 0; r < s->resources.len; r++)
		size[r] = r == PODS ? 1 : amount_of(requests, s->resources.at[r]);
	return size;
}

static void read_nodes(struct room_search *s)
{
	size_t n = s->resources.len * s->nnodes;

	s->room = arena_alloc(&s->arena, (n + 1) * sizeof(*s->room));
	s->free = arena_alloc(&s->arena, (n + 1) * sizeof(*s->free));
	s->was_down = arena_alloc(&s->arena, s->nnodes + 1);
	s->down = arena_alloc(&s->arena, s->nnodes + 1);
	s->down_bits = arena_alloc(&s->arena, (s->words + 1) * sizeof(*s->down_bits));
	s->failed = arena_alloc(&s->arena, (s->nnodes + 1) * sizeof(*s->failed));
	s->up = arena_alloc(&s->arena, (s->c->zones.len + 1) * sizeof(*s->up));
	s->nodes_in = arena_alloc(&s->arena, (s->c->zones.len + 1) * sizeof(*s->nodes_in));
	s->failed_in = arena_alloc(&s->arena, (s->c->zones.len + 1) * sizeof(*s->failed_in));
	s->moving = arena_alloc(&s->arena, s->resources.len * sizeof(*s->moving));
	for (uint32_t i = 0; i < s->nnodes; i++) {
		const struct cluster_node *node = &s->c->nodes.at[i];

		s->was_down[i] = s->down[i] = node->is_down;
		s->any_was_down |= node->is_down;
		if (node->is_down)
			add_bit(s->down_bits, i);
		s->up[node->zone] += !node->is_down;
		s->nodes_in[node->zone]++;
		for (size_t r = 0; r < s->resources.len; r++)
			s->room[r * s->nnodes + i] = amount_of(node->allocatable, s->resources.at[r]);
	}
	memcpy(s->free, s->room, n * sizeof(*s->free));
	VEC_EACH(pod, &s->q->fixed)
		take(s, pod->node, sizes_of(s, pod->requests));
	VEC_EACH(pods, &s->q->pods) {
		const int64_t *size = sizes_of(s, pods->requests);

		ARRAY_EACH(node, pods->on, pods->placed)
			take(s, *node, size);
	}
}

static void add_up_nodes(struct room_search *s)
{
	for (size_t r = 0; r < COUNT_OF(s->all_room); r++)
		for (uint32_t i = 0; i < s->nnodes; i++) {
			if (s->was_down[i])
				continue;
			s->all_room[r] += (double)s->room[r * s->nnodes + i];
			s->all_free[r] += (double)s->free[r * s->nnodes + i];
		}
}

static void read_rules(const struct room_search *s, struct pod_kind *k)
{
	const struct workload *w = k->in->w;
	uint32_t n = 0;

	k->tolerates_failure = tolerates_failure(w);
	k->is_vague = w->is_kept_apart || w->has_host_ports ||
	              (s->q->placed && !k->in->placed && k->in->disk != VOLUME_ANYWHERE);
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		if (!rule_is_enforced(&w->rules, d))
			continue;
		k->is_vague |= d->kind == RULE_TOGETHER || !d->own || d->others ||
		               (d->kind == RULE_APART && d->other_namespaces);
		k->is_vague |= d->kind == RULE_APART && strcmp(d->key, HOST_LABEL) != 0;
		if (!d->own)
			continue;
		const struct filter_rule *rule = &k->filter->rules[n++];
		k->is_vague |= k->apart || k->spread || (d->kind == RULE_SPREAD && has_disk(k->in));
		if (d->kind == RULE_APART)
			k->apart = rule;
		else if (d->kind == RULE_SPREAD)
			k->spread = rule;
	}
}

/* Returns the set of the nodes that a filter permits in a zone, or in all with NO_DOMAIN. */
static uint32_t set_of_filter(struct room_search *s, const struct pod_filter *filter, uint32_t zone)
{
	const uint64_t key = hash_mix(filter->hash) + zone;
	const uint32_t known = table_first(&s->set_of_filter, key);

	if (known != TABLE_END)
		return table_value(&s->set_of_filter, known);
	uint64_t *nodes = arena_alloc(&s->arena, (s->words + 1) * sizeof(*nodes));
	for (uint32_t i = 0; i < s->nnodes; i++)
		if (filter->usable[i] && (zone == NO_DOMAIN || zone == s->c->nodes.at[i].zone))
			add_bit(nodes, i);
	const uint32_t set = number_of_set(s, nodes);

	table_add(&s->set_of_filter, key, set);
	return set;
}

static void read_pods(struct room_search *s, struct room_pods *p)
{
	struct pod_kind k = {.in = p, .size = sizes_of(s, p->requests), .waiting = p->pods - p->placed};
	struct pod_rules rules = p->w->rules;

	rules.requests = NULL; /* the room that is left is compared later */
	k.filter = filter_of_rules(s->c, &rules);
	k.set = set_of_filter(s, k.filter, p->zone);
	for (uint32_t i = 0; i < p->placed; i++)
		k.waiting += s->was_down[p->on[i]];
	read_rules(s, &k);
	if (k.waiting)
		vec_push(&s->waiting, (uint32_t)s->kinds.len);
	vec_push(&s->kinds, k);
}

/* Returns a hash of all that always_fits() and find_held_pods() read of pods without nodes. */
static uint64_t hash_kind(const struct room_search *s, const struct pod_kind *k)
{
	const uint32_t numbers[] = {k->waiting, k->in->zone, k->in->disk, k->is_vague,
	                            k->tolerates_failure, restarts_at_once(k->in->w)};
	const uint64_t sizes = hash_bytes(k->size, s->resources.len * sizeof(*k->size));

	return hash_mix(hash_mix(k->filter->hash) + sizes) + hash_bytes(numbers, sizeof(numbers));
}

/* Pods that have their nodes already are never alike. */
static void find_alike_kinds(struct room_search *s)
{
	CLEANUP(table_release) struct table first = {0};

	for (uint32_t i = 0; i < s->kinds.len; i++) {
		struct pod_kind *k = &s->kinds.at[i];

		k->like = s->q->placed ? k : &s->kinds.at[table_find_or_add(&first, hash_kind(s, k), i)];
	}
}

/* Sorts the pods by their nodes. */
static void index_pods_by_node(struct room_search *s)
{
	csr_init(&s->there, s->nnodes);
	VEC_EACH(kind, &s->kinds)
		for (uint32_t k = 0; k < kind->in->placed; k++)
			csr_count(&s->there, kind->in->on[k]);
	csr_allocate_rows(&s->there, s->nnodes);
	for (size_t i = 0; i < s->kinds.len; i++)
		for (uint32_t k = 0; k < s->kinds.at[i].in->placed; k++)
			csr_put(&s->there, s->kinds.at[i].in->on[k], (uint32_t)i);
}

/* Most pods request whole MiB, and so can't take less from a node. */
static void choose_units(struct room_search *s)
{
	s->unit = arena_alloc(&s->arena, s->resources.len * sizeof(*s->unit));
	for (size_t r = 0; r < s->resources.len; r++) {
		s->unit[r] = r == MEMORY ? 1 << 20 : 1;
		for (size_t i = 0; i < s->kinds.len; i++)
			while (s->kinds.at[i].size[r] % s->unit[r])
				s->unit[r] /= 2;
	}
}

static void sort_nodes(struct room_search *s)
{
	s->fullest = arena_alloc(&s->arena, (s->resources.len * s->nnodes + 1) * sizeof(*s->fullest));
	for (size_t r = 0; r < s->resources.len; r++)
		sort_keys(&s->free[r * s->nnodes], s->nnodes, &s->fullest[r * s->nnodes]);
}

/* ---- nodes that are alike ---- */

/* Mixes into the hash of each node what a rule says about it. */
static void hash_rule(const struct room_search *s, const struct filter_rule *rule, uint64_t *hashes)
{
	const uint32_t own_domain = NO_DOMAIN - 1;
	CLEANUP(free_pointer) uint32_t *nodes = xcalloc(rule->ndomains + 1, sizeof(*nodes));

	for (uint32_t i = 0; i < s->nnodes; i++)
		if (rule->domain[i] != NO_DOMAIN)
			nodes[rule->domain[i]]++;
	for (uint32_t i = 0; i < s->nnodes; i++) {
		uint32_t domain = rule->domain[i];
		bool is_alone = domain != NO_DOMAIN && nodes[domain] == 1;

		hashes[i] = hash_mix(hashes[i] + (is_alone ? own_domain : domain));
	}
}

/* A hash for each node that is equal within a class. To be freed. */
static uint64_t *hash_classes(const struct room_search *s)
{
	uint64_t *hashes = xcalloc(s->nnodes + 1, sizeof(*hashes));
	CLEANUP(table_release) struct table seen = {0};

	for (uint32_t i = 0; i < s->nnodes; i++) {
		hashes[i] = hash_mix(s->c->nodes.at[i].zone + 1);
		for (uint32_t set = 0; set < s->sets.len; set++)
			hashes[i] = hash_mix(hashes[i] + has_node(s, set, i) + 1);
	}
	for (uint32_t i = 0; i < s->kinds.len; i++) {
		const struct pod_filter *filter = s->kinds.at[i].filter;

		if (table_find_or_add(&seen, filter->hash, i) == i)
			ARRAY_EACH(rule, filter->rules, filter->nrules)
				hash_rule(s, rule, hashes);
	}
	return hashes;
}

static uint64_t hash_amounts(const struct room_search *s, uint32_t node, uint64_t hash)
{
	for (size_t r = 0; r < s->resources.len; r++) {
		hash = hash_mix(hash + (uint64_t)s->room[r * s->nnodes + node]);
		hash = hash_mix(hash + (uint64_t)s->free[r * s->nnodes + node]);
	}
	return hash;
}

/* The node with the most that is free comes first. */
static int compare_free(const void *a, const void *b, void *search)
{
	const struct room_search *s = search;
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
	int order = 0;

	for (size_t r = 0; r < s->resources.len && !order; r++)
		order = ORDER(s->free[r * s->nnodes + y], s->free[r * s->nnodes + x]);
	return order;
}

/* ---- all failures ---- */

static struct room_result answer_node(struct room_search *s, uint32_t node)
{
	s->nfailed = 1;
	*s->failed = node;
	return answer_failure(s, FAILURE_OF_HOST, s->c->nodes.at[node].name);
}

/* Answers once for nodes of a class with equal amounts. `ret`: [node] */
static void answer_classes(struct room_search *s, struct room_result *ret)
{
	CLEANUP(free_pointer) uint64_t *hashes = hash_classes(s);
	CLEANUP(free_pointer) struct node_class *classes = xcalloc(s->nnodes + 1, sizeof(*classes));
	CLEANUP(table_release) struct table first_of_class = {0}, first_equal = {0};
	CLEANUP(vec_release) VEC(uint32_t) order = {0};

	for (uint32_t i = 0; i < s->nnodes; i++)
		if (!s->was_down[i])
			vec_push(&order, i);
	vec_sort_with(&order, compare_free, s);
	for (size_t i = 0; i < order.len && !work_ended(s->q->work_limit); i++) {
		uint32_t node = order.at[i];
		uint32_t equal = table_find_or_add(&first_equal, hash_amounts(s, node, hashes[node]), node);

		s->class = &classes[table_find_or_add(&first_of_class, hashes[node], node)];
		ret[node] = equal == node ? answer_node(s, node) : ret[equal];
		ret[node].domain = s->c->nodes.at[node].name;
	}
	s->class = NULL;
	ARRAY_EACH(class, classes, s->nnodes)
		vec_free(&class->spared);
}

static void answer_nodes(struct room_search *s, room_result_list *ret)
{
	CLEANUP(free_pointer)
	struct room_result *room_results = xcalloc(s->nnodes + 1, sizeof(*room_results));

	if (!s->q->placed)
		answer_classes(s, room_results);
	for (uint32_t i = 0; i < s->nnodes && !work_ended(s->q->work_limit); i++)
		if (!s->was_down[i])
			vec_push(ret, s->q->placed ? answer_node(s, i) : room_results[i]);
}

/* Failures after which no node is left have no answer. */
static void answer_all(struct room_search *s, room_result_list *ret)
{
	uint32_t up = 0;

	for (uint32_t i = 0; i < s->nnodes; i++)
		up += !s->was_down[i];
	if (up)
		vec_push(ret, answer_failure(s, FAILURE_OF_NOTHING, NULL));
	for (uint32_t zone = 0; zone < s->c->zones.len && !work_ended(s->q->work_limit); zone++) {
		if (!s->c->zones.at[zone] || !s->up[zone] || s->up[zone] == up)
			continue;
		s->nfailed = 0;
		for (uint32_t i = 0; i < s->nnodes; i++)
			if (s->c->nodes.at[i].zone == zone && !s->was_down[i])
				s->failed[s->nfailed++] = i;
		vec_push(ret, answer_failure(s, FAILURE_OF_ZONE, s->c->zones.at[zone]));
	}
	if (up > 1)
		answer_nodes(s, ret);
}

void find_room(struct room_question *q, room_result_list *ret)
{
	struct room_search s = {.q = q, .c = q->cluster, .nnodes = (uint32_t)q->cluster->nodes.len};

	s.words = (s.nnodes + 63) / 64;
	word_list_add_once(&s.resources, CPU_RESOURCE);
	word_list_add_once(&s.resources, MEMORY_RESOURCE);
	word_list_add_once(&s.resources, PODS_RESOURCE);
	for (size_t i = 0; i < s.q->pods.len; i++)
		for (const struct quantity *a = s.q->pods.at[i].requests; a; a = a->next)
			if (a->n)
				word_list_add_once(&s.resources, a->resource);
	read_nodes(&s);
	add_up_nodes(&s);
	uint64_t *all = arena_alloc(&s.arena, (s.words + 1) * sizeof(*all));
	for (uint32_t i = 0; i < s.nnodes; i++)
		add_bit(all, i);
	number_of_set(&s, all);
	for (size_t i = 0; i < q->pods.len && !work_spend(q->work_limit, 1 + s.nnodes / 16); i++)
		read_pods(&s, &q->pods.at[i]);
	index_pods_by_node(&s);
	choose_units(&s);
	sort_nodes(&s);
	find_alike_kinds(&s);
	answer_all(&s, ret);
	if (work_ended(q->work_limit))
		vec_free(ret);
	csr_release(&s.there);
	free_all(s.kinds.at, s.resources.at, s.sets.at, s.slots.at, s.waiting.at, s.displaced.at,
	         s.largest.at);
	table_release(&s.set_of_filter);
	table_release(&s.known_sets);
	table_release(&s.known_slots);
	arena_release(&s.arena);
}

static bool has_less_room(const struct room_result *a, const struct room_result *b)
{
	if (a->room != b->room)
		return a->room > b->room;
	if (a->pending != b->pending)
		return a->pending > b->pending;
	return fmax(a->used[0], a->used[1]) > fmax(b->used[0], b->used[1]);
}

const struct room_result *room_worst_result(const struct room_report *r, enum failure_level level)
{
	const struct room_result *worst = NULL;

	ARRAY_EACH(a, r->all, r->n)
		if (a->level == level && (!worst || has_less_room(a, worst)))
			worst = a;
	return worst;
}
