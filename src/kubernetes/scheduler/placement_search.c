/*
 * placement_search - visits every placement that a small workload can reach
 *
 * A state is kept in one form for all states that differ only by interchangeable nodes and zones.
 */
#include <string.h>

#include "base/mem.h"
#include "base/work_scale.h"
#include "kubernetes/scheduler/reduced_cluster_p.h"
#include "kubernetes/scheduler/worst_placement_p.h"

#define MAX_STATES 60000u
#define MAX_SEARCHED 60u /* replicas */
/*
 * Copied nodes and zones, about 1 ns each, and nodes in memory. Only clusters with hundreds of
 * kinds of nodes need as many.
 */
#define MAX_WORK 3000000000u
#define WORK_OF_STORED_NODE 64u /* limits the memory to 400 MB */

/*
 * What is in a zone. Zones of one type with equal contents have the same number, so a state is
 * short, however many nodes there are.
 */
struct zone_content {
	size_t first;     /* its nodes in `pods` */
	uint32_t type;    /* of the zone */
	uint32_t waiting; /* pods without a node whose volume is in this zone */
};

/* A state is an array: these two numbers, and the content of each zone. */
enum { STATE_UPDATING, STATE_WAITING, STATE_ZONES };

struct placement_search {
	const struct placement_question *q;
	const struct pod_filter *f;
	struct reduced_cluster cluster;
	struct domain_counts counts;
	VEC(struct zone_content) contents;
	VEC(struct node_pods) pods;     /* of all contents */
	struct table content_index;     /* of the contents, by hash */
	size_t words;           /* of a state */
	VEC(uint32_t) states;   /* one after the other */
	uint32_t nstates, visited;
	struct table index;     /* of the states, by hash */
	uint32_t *now, *next;   /* the visited state, and one that follows it */
	struct node_pods *now_pods;     /* [node] of the visited state */
	struct node_pods *changed;      /* the nodes of a zone in `next` */
	VEC(uint32_t) settled;  /* states that can last: all nodes are present */
	bool *seen;             /* [domain] of a rule */
	bool *wanted;           /* [node]: a pod waits that may go there */
	bool has_others;        /* a rule counts pods of other workloads that can close domains */
	bool first;             /* nothing but first placements so far */
	bool full;              /* too many states, or too much work */
	uint64_t work;
	uint32_t crowded;       /* pods of the state that was one too many, if `first`; or UINT32_MAX */
	enum failure_level level;
	uint64_t score;         /* of the example */
	struct worst_placement_result *ret;
};

static void add_work(struct placement_search *s, uint64_t units)
{
	s->work += units;
	s->full |= s->work > MAX_WORK || work_spend(s->q->work_limit, 1 + units / 64);
}

/* ---- contents of zones ---- */

static int compare_pods(const struct node_pods *a, const struct node_pods *b, uint32_t n)
{
	return memcmp(a, b, n * sizeof(*a));
}

/* Returns the number of a content. Its nodes are in `changed`, in their order. */
static uint32_t number_content(struct placement_search *s, const struct reduced_zone *zone,
                               uint32_t waiting)
{
	uint64_t hash = hash_bytes(s->changed, zone->n * sizeof(*s->changed)) +
	                hash_mix(hash_pair(zone->type, waiting));

	TABLE_EACH(at, &s->content_index, hash) {
		const struct zone_content *c = &s->contents.at[table_value(&s->content_index, at)];

		if (c->type == zone->type && c->waiting == waiting &&
		    !compare_pods(s->pods.at + c->first, s->changed, zone->n))
			return table_value(&s->content_index, at);
	}
	table_add(&s->content_index, hash, (uint32_t)s->contents.len);
	vec_push(&s->contents, (struct zone_content){s->pods.len, zone->type, waiting});
	vec_reserve(&s->pods, s->pods.len + zone->n);
	memcpy(s->pods.at + s->pods.len, s->changed, zone->n * sizeof(*s->changed));
	s->pods.len += zone->n;
	add_work(s, (uint64_t)zone->n * WORK_OF_STORED_NODE);
	return (uint32_t)s->contents.len - 1;
}

/* Moves a changed node to its place among the interchangeable ones, which are sorted. */
static void sort_node(const struct placement_search *s, const struct reduced_zone *zone, uint32_t i)
{
	const uint32_t *class = s->cluster.node_class + zone->first;
	struct node_pods moved = s->changed[i];

	for (; i && class[i - 1] == class[i] && compare_pods(&s->changed[i - 1], &moved, 1) < 0; i--)
		s->changed[i] = s->changed[i - 1];
	for (; i + 1 < zone->n && class[i + 1] == class[i] &&
	       compare_pods(&s->changed[i + 1], &moved, 1) > 0; i++)
		s->changed[i] = s->changed[i + 1];
	s->changed[i] = moved;
}

static uint32_t waiting_in_zone(const struct placement_search *s, uint32_t zone)
{
	return s->contents.at[s->now[STATE_ZONES + zone]].waiting;
}

/* ---- states ---- */

static bool zones_are_ordered(const struct placement_search *s, uint32_t a, uint32_t b, uint32_t n)
{
	const struct zone_content *x = &s->contents.at[a], *y = &s->contents.at[b];
	int order = a == b ? 0 : compare_pods(s->pods.at + x->first, s->pods.at + y->first, n);

	return order > 0 || (!order && x->waiting >= y->waiting);
}

/* Sorts interchangeable zones, so that equivalent states become equal. */
static void sort_zones(const struct placement_search *s, uint32_t *contents)
{
	const struct reduced_zone *zones = s->cluster.zones;

	for (uint32_t z = 1; z < s->cluster.nzones; z++) {
		uint32_t moved = contents[z], to = z;

		for (; to && zones[to - 1].type == zones[z].type &&
		       !zones_are_ordered(s, contents[to - 1], moved, zones[z].n); to--)
			contents[to] = contents[to - 1];
		contents[to] = moved;
	}
}

/* Adds `next` to the states, unless it is there. */
static void add_next(struct placement_search *s)
{
	size_t bytes = s->words * sizeof(*s->next);

	sort_zones(s, s->next + STATE_ZONES);
	add_work(s, s->words);
	uint64_t hash = hash_bytes(s->next, bytes);
	TABLE_EACH(at, &s->index, hash)
		if (!memcmp(s->states.at + table_value(&s->index, at) * s->words, s->next, bytes))
			return;
	if (s->nstates == scaled_limit(MAX_STATES)) {
		s->full = true;
		if (s->first && !s->q->volumes_first)
			s->crowded = s->q->replicas - s->next[STATE_WAITING];
		return;
	}
	vec_reserve(&s->states, s->states.len + s->words);
	memcpy(s->states.at + s->states.len, s->next, bytes);
	s->states.len += s->words;
	table_add(&s->index, hash, s->nstates++);
}

/* Begins a state that follows the visited one. */
static void begin_next(struct placement_search *s)
{
	memcpy(s->next, s->now, s->words * sizeof(*s->next));
}

/*
 * Adds the state in which this node differs, and the numbers of pods that wait for any node and for
 * one in its zone.
 */
static void add_with_waiting(struct placement_search *s, uint32_t node, struct node_pods pods,
                             uint32_t anywhere, uint32_t in_zone)
{
	uint32_t number = s->f->zone[node];
	const struct reduced_zone *zone = &s->cluster.zones[number];

	begin_next(s);
	memcpy(s->changed, s->now_pods + zone->first, zone->n * sizeof(*s->changed));
	s->changed[node - zone->first] = pods;
	sort_node(s, zone, node - zone->first);
	s->next[STATE_WAITING] = anywhere;
	s->next[STATE_ZONES + number] = number_content(s, zone, in_zone);
	add_work(s, zone->n);
	add_next(s);
}

/* Adds the state in which only this node differs. */
static void add_with_node(struct placement_search *s, uint32_t node, struct node_pods pods)
{
	add_with_waiting(s, node, pods, s->now[STATE_WAITING], waiting_in_zone(s, s->f->zone[node]));
}

/* A step on this node leads to the same state as one on a node before it. */
static bool repeats_previous(const struct placement_search *s, uint32_t node)
{
	uint32_t zone = s->f->zone[node];

	if (zone && s->now[STATE_ZONES + zone] == s->now[STATE_ZONES + zone - 1])
		return true;
	return node > s->cluster.zones[zone].first &&
	       s->cluster.node_class[node] == s->cluster.node_class[node - 1] &&
	       !compare_pods(&s->now_pods[node], &s->now_pods[node - 1], 1);
}

/* ---- placing ---- */

/* The numbers of waiting pods that may be placed on a node: anywhere, in its zone, on it. */
static void place_on(struct placement_search *s, uint32_t node)
{
	uint32_t anywhere = s->now[STATE_WAITING], in_zone = waiting_in_zone(s, s->f->zone[node]);
	struct node_pods pods = s->now_pods[node];

	pods.old++;
	if (anywhere)
		add_with_waiting(s, node, pods, anywhere - 1, in_zone);
	if (in_zone)
		add_with_waiting(s, node, pods, anywhere, in_zone - 1);
	if (pods.waiting) {
		pods.waiting--;
		add_with_node(s, node, pods);
	}
}

static bool any_waits_for(const struct placement_search *s, uint32_t node)
{
	return s->now[STATE_WAITING] || waiting_in_zone(s, s->f->zone[node]) ||
	       s->now_pods[node].waiting;
}

/* Returns whether any waiting pod can be placed. */
static bool place_waiting_pods(struct placement_search *s)
{
	bool any = false;

	for (uint32_t i = 0; i < s->f->nnodes; i++) {
		if (!any_waits_for(s, i) || repeats_previous(s, i) ||
		    !node_accepts(s->f, &s->counts, s->now_pods, i, REVISION_OLD))
			continue;
		any = true;
		place_on(s, i);
	}
	return any;
}

/* Whether the other pods that an anti-affinity counts are enough for all open domains. */
static bool others_can_occupy(struct placement_search *s, const struct filter_rule *rule)
{
	uint32_t open = 0, open_in_zone = 0;

	memset(s->seen, 0, rule->ndomains * sizeof(*s->seen));
	for (uint32_t i = 0; i < s->f->nnodes; i++) {
		if (i && s->f->zone[i] != s->f->zone[i - 1])
			open_in_zone = 0;
		if (!s->wanted[i] || !node_accepts(s->f, &s->counts, s->now_pods, i, REVISION_OLD))
			continue;
		if (rule->domain[i] == NO_DOMAIN) /* anti-affinity never closes this node */
			return false;
		if (s->seen[rule->domain[i]])
			continue;
		s->seen[rule->domain[i]] = true;
		open++;
		open_in_zone++;
		if (open > rule->others || (rule->others_in_zone && open_in_zone > rule->others_in_zone))
			return false;
	}
	return true;
}

/*
 * Whether pods of other workloads can be in all domains that are left for the waiting pods. Each
 * rule is looked at alone.
 */
static bool others_can_block(struct placement_search *s)
{
	for (uint32_t i = 0; i < s->f->nnodes; i++)
		s->wanted[i] = any_waits_for(s, i);
	for (uint32_t i = 0; i < s->f->nrules; i++)
		if (others_can_close_spread(s->f, &s->counts, s->now_pods, s->wanted, i))
			return true;
	ARRAY_EACH(rule, s->f->rules, s->f->nrules)
		if (rule->kind == RULE_APART && rule->others && others_can_occupy(s, rule))
			return true;
	return false;
}

/* ---- a node leaves ---- */

static void evict_pod(struct placement_search *s, uint32_t node)
{
	uint32_t anywhere = s->now[STATE_WAITING], in_zone = waiting_in_zone(s, s->f->zone[node]);
	struct node_pods pods = s->now_pods[node];

	pods.old--;
	if (s->q->volumes == VOLUME_ON_NODE)
		pods.waiting++;
	else if (s->q->volumes == VOLUME_IN_ZONE)
		in_zone++;
	else
		anywhere++;
	add_with_waiting(s, node, pods, anywhere, in_zone);
}

static void set_presence(struct placement_search *s, uint32_t node, enum node_presence presence)
{
	struct node_pods pods = s->now_pods[node];

	pods.presence = (uint16_t)presence;
	add_with_node(s, node, pods);
}

/* Its pods leave one by one. The empty node may be removed, and returns. */
static void continue_drain(struct placement_search *s, uint32_t node)
{
	const struct node_pods *pods = &s->now_pods[node];

	if (pods->old) {
		evict_pod(s, node);
		return;
	}
	if (pods->presence == NODE_CORDONED)
		set_presence(s, node, NODE_REMOVED);
	set_presence(s, node, NODE_PRESENT);
}

/* An empty node makes a difference only to pods that wait. */
static void begin_drains(struct placement_search *s)
{
	bool waiting = false;

	for (uint32_t i = 0; i < s->f->nnodes && !waiting; i++)
		waiting = any_waits_for(s, i);
	for (uint32_t i = 0; i < s->f->nnodes; i++)
		if ((s->now_pods[i].old || waiting) && !repeats_previous(s, i))
			set_presence(s, i, NODE_CORDONED);
}

/* ---- a rolling update ---- */

static void begin_update(struct placement_search *s)
{
	if (!s->q->surge && !s->q->unavailable)
		return;
	begin_next(s);
	s->next[STATE_UPDATING] = 1;
	s->next[STATE_WAITING] = 0; /* the old pods that never started are deleted first */
	add_next(s);
}

static void continue_update(struct placement_search *s)
{
	const struct node_pods *pods = s->now_pods;
	uint32_t old = 0, new = 0, replicas = s->q->replicas;
	bool goes_on = false;

	for (uint32_t i = 0; i < s->f->nnodes; i++) {
		old += pods[i].old;
		new += pods[i].new;
	}
	if (!old) {
		begin_next(s);
		for (uint32_t z = 0; z < s->cluster.nzones; z++) {
			const struct reduced_zone *zone = &s->cluster.zones[z];

			memcpy(s->changed, s->now_pods + zone->first, zone->n * sizeof(*s->changed));
			for (uint32_t i = 0; i < zone->n; i++) {
				s->changed[i].old = s->changed[i].new;
				s->changed[i].new = 0;
			}
			s->next[STATE_ZONES + z] = number_content(s, zone, waiting_in_zone(s, z));
		}
		s->next[STATE_UPDATING] = 0;
		s->next[STATE_WAITING] = s->q->replicas - new;
		add_next(s);
	}
	for (uint32_t i = 0; i < s->f->nnodes; i++) {
		struct node_pods changed = pods[i];

		if (repeats_previous(s, i))
			continue;
		if (new < replicas && old + new < replicas + s->q->surge &&
		    node_accepts(s->f, &s->counts, pods, i, REVISION_NEW)) {
			changed.new++;
			add_with_node(s, i, changed);
			changed.new--;
			goes_on = true;
		}
		if (changed.old && old + new > replicas - s->q->unavailable) {
			changed.old--;
			add_with_node(s, i, changed);
			goes_on = true;
		}
	}
	s->ret->stuck |= old && !goes_on;
}

/* ---- measuring ---- */

static void raise(uint32_t *most, uint32_t n)
{
	*most = n > *most ? n : *most;
}

/* Counts a state in which nothing changes by itself. */
static void measure(struct placement_search *s)
{
	const struct node_pods *pods = s->now_pods;
	uint32_t most[FAILURE_LEVELS] = {0}, placed = 0;
	uint64_t score;

	ARRAY_EACH(zone, s->cluster.zones, s->cluster.nzones) {
		uint32_t in_zone = 0;

		for (uint32_t i = zone->first; i < zone->first + zone->n; i++) {
			in_zone += pods[i].old;
			raise(&most[FAILURE_OF_HOST], pods[i].old);
		}
		raise(&most[FAILURE_OF_ZONE], in_zone);
		placed += in_zone;
	}
	for (enum failure_level l = 0; l < FAILURE_LEVELS; l++) {
		if (s->first)
			raise(&s->ret->first[l], most[l]);
		raise(&s->ret->worst[l], most[l]);
		s->ret->fails[l] |= placed >= s->q->needs && placed - most[l] < s->q->needs;
	}
	if (s->first && placed < s->ret->fewest)
		s->ret->fewest = placed;
	score = (uint64_t)(placed >= s->q->needs && placed - most[s->level] < s->q->needs) << 48 |
	        (uint64_t)most[s->level] << 32 | (uint64_t)most[FAILURE_OF_HOST] << 16 | placed;
	if (score > s->score) {
		s->score = score;
		memset(s->ret->pods, 0, s->q->cluster->nodes.len * sizeof(*s->ret->pods));
		for (uint32_t i = 0; i < s->f->nnodes; i++)
			s->ret->pods[s->cluster.original[i]] = pods[i].old;
	}
}

/* ---- visiting all ---- */

static void load_state(struct placement_search *s, uint32_t number)
{
	memcpy(s->now, s->states.at + number * s->words, s->words * sizeof(*s->now));
	for (uint32_t z = 0; z < s->cluster.nzones; z++) {
		const struct reduced_zone *zone = &s->cluster.zones[z];

		memcpy(s->now_pods + zone->first,
		       s->pods.at + s->contents.at[s->now[STATE_ZONES + z]].first,
		       zone->n * sizeof(*s->now_pods));
	}
	count_pods(s->f, s->now_pods, &s->counts);
	add_work(s, (uint64_t)s->f->nnodes * (s->f->nrules + 2));
}

static void visit(struct placement_search *s, uint32_t number)
{
	uint32_t away = 0;

	load_state(s, number);
	if (s->now[STATE_UPDATING]) {
		continue_update(s);
		return;
	}
	while (away < s->f->nnodes && s->now_pods[away].presence == NODE_PRESENT)
		away++;
	bool placed = place_waiting_pods(s);
	if (away < s->f->nnodes) {
		continue_drain(s, away);
	} else if (!placed || (s->has_others && others_can_block(s))) {
		measure(s);
		vec_push(&s->settled, number);
	}
}

static void visit_all(struct placement_search *s)
{
	while (s->visited < s->nstates && !s->full)
		visit(s, s->visited++);
}

/* Adds a start for the volumes that wait for their pods in each zone and on each node. */
static void add_start(struct placement_search *s, const uint32_t *in_zone, const uint32_t *on_node)
{
	for (uint32_t z = 0; z < s->cluster.nzones; z++) {
		const struct reduced_zone *zone = &s->cluster.zones[z];

		memset(s->changed, 0, zone->n * sizeof(*s->changed));
		for (uint32_t i = 0; i < zone->n; i++)
			s->changed[i].waiting = (uint16_t)on_node[zone->first + i];
		s->next[STATE_ZONES + z] = number_content(s, zone, in_zone[z]);
	}
	add_next(s);
}

/*
 * Adds a start for each way to choose the zones of the volumes. Volumes of consecutive replicas are
 * in consecutive zones, so no zone has two more than another. `left`: the zones with one more.
 */
static void choose_zones(struct placement_search *s, uint32_t *in_zone, const uint32_t *on_node,
                         uint32_t zone, uint32_t left)
{
	uint32_t each = s->q->replicas / (uint32_t)s->q->cluster->zones.len;
	const struct reduced_zone *zones = s->cluster.zones;

	if (zone == s->cluster.nzones) {
		if (!left)
			add_start(s, in_zone, on_node);
		return;
	}
	in_zone[zone] = each + 1;
	/* of interchangeable zones, the first ones have more */
	if (left && (!zone || zones[zone - 1].type != zones[zone].type || in_zone[zone - 1] > each))
		choose_zones(s, in_zone, on_node, zone + 1, left - 1);
	in_zone[zone] = each;
	if (left < s->cluster.nzones - zone && !s->full)
		choose_zones(s, in_zone, on_node, zone + 1, left);
}

/* The same for volumes of `left` pods that exist on any nodes. */
static void choose_nodes(struct placement_search *s, const uint32_t *in_zone, uint32_t *on_node,
                         uint32_t node, uint32_t left)
{
	uint32_t most = left;

	if (node == s->f->nnodes) {
		if (!left)
			add_start(s, in_zone, on_node);
		return;
	}
	if (node > s->cluster.zones[s->f->zone[node]].first &&
	    s->cluster.node_class[node] == s->cluster.node_class[node - 1])
		most = on_node[node - 1] < left ? on_node[node - 1] : left;
	for (uint32_t n = 0; n <= most && !s->full; n++) {
		on_node[node] = n;
		choose_nodes(s, in_zone, on_node, node + 1, left - n);
	}
}

static void add_starts(struct placement_search *s)
{
	CLEANUP(free_pointer) uint32_t *in_zone = xcalloc(s->cluster.nzones + 1, sizeof(*in_zone));
	CLEANUP(free_pointer) uint32_t *on_node = xcalloc(s->f->nnodes + 1, sizeof(*on_node));
	uint32_t replicas = s->q->replicas;

	if (!s->q->volumes_first) {
		s->next[STATE_WAITING] = replicas;
		add_start(s, in_zone, on_node);
	} else if (s->q->volumes == VOLUME_ON_NODE) {
		choose_nodes(s, in_zone, on_node, 0, replicas);
	} else {
		choose_zones(s, in_zone, on_node, 0, replicas % (uint32_t)s->q->cluster->zones.len);
	}
}

bool search_placements(const struct placement_question *q, const struct pod_filter *filter,
                       enum failure_level level, struct worst_placement_result *ret,
                       uint32_t *ret_crowded)
{
	struct placement_search s = {.q = q, .level = level, .ret = ret, .crowded = UINT32_MAX};
	uint32_t others = 0; /* the most pods of other workloads that can close domains */

	if (q->replicas > MAX_SEARCHED)
		return false;
	ARRAY_EACH(rule, filter->rules, filter->nrules)
		if (rule->kind != RULE_TOGETHER)
			raise(&others, rule->others);
	s.has_others = others > 0;
	reduced_cluster_init(&s.cluster, filter, q->replicas + q->surge + others);
	s.f = &s.cluster.filter;
	s.counts = domain_counts_new(s.f);
	s.words = STATE_ZONES + s.cluster.nzones;
	s.now = xcalloc(s.words, sizeof(*s.now));
	s.next = xcalloc(s.words, sizeof(*s.next));
	s.now_pods = xcalloc(s.f->nnodes + 1, sizeof(*s.now_pods));
	s.changed = xcalloc(s.f->nnodes + 1, sizeof(*s.changed));
	s.seen = xcalloc(s.f->ndomains + 1, sizeof(*s.seen));
	s.wanted = xcalloc(s.f->nnodes + 1, sizeof(*s.wanted));
	s.first = true;
	s.ret->fewest = s.q->replicas;
	add_starts(&s);
	visit_all(&s);
	s.ret->pending = s.ret->fewest < s.q->replicas;
	s.first = false;
	for (size_t i = 0; i < s.settled.len && !s.full; i++) {
		load_state(&s, s.settled.at[i]);
		begin_drains(&s);
		begin_update(&s);
		visit_all(&s);
	}
	table_release(&s.content_index);
	free_all(s.now, s.next, s.now_pods, s.changed, s.seen, s.contents.at, s.pods.at, s.states.at,
	         s.settled.at, s.wanted);
	table_release(&s.index);
	domain_counts_free(&s.counts);
	arena_release(&s.cluster.arena);
	if (s.crowded != UINT32_MAX)
		*ret_crowded = s.crowded;
	return !s.full;
}
