/*
 * change_codes - gives equivalent changes of a large shard the same number: see engine_p.h
 *
 * The replicas of a shard are the leaves of a tree, whose inner nodes are the domains that its
 * quorums or its limits for copies count. verdict/replica_kinds.c says which replicas are of one
 * *kind*. Two domains have the same *shape* if they contain the same kinds and
 * shapes. A code is a hash of the subtree that leads to the changed replicas, with kinds and shapes
 * in place of names:
 *
 *	zone a: n1 n2    zone b: n3 n4    zone c: n5
 *	n1 fails, and n4 fails: one code    n1 and n2, n1 and n3, n5: three others
 *
 * tests/unit/engine/test_stand_ins.c compares the outcomes with those of real steps.
 */
#include <string.h>

#include "engine/transitions/engine_p.h"
#include "engine/verdict/copies_p.h"
#include "engine/verdict/replica_kinds_p.h"

/* The domains of one level of the quorums. */
struct level_shapes {
	uint64_t *of_domain;
	uint16_t *node_of; /* scratch of merge_nodes(): 1 + the index of the domain's node, or 0 */
};

struct shard_symmetry {
	uint64_t *kind_of;            /* [replica]; NULL if no replicas are equivalent */
	struct level_shapes levels[]; /* [nquorum_levels] */
};

/* A replica or a domain, and a hash of what is in it. */
struct tree_node {
	uint64_t hash;
	uint16_t first_replica;
};

static inline uint64_t hash_both(uint64_t a, uint64_t b)
{
	return hash_mix(hash_summand(a) + b);
}

static const uint16_t *domains_of_level(const struct shard_class *k, uint8_t level)
{
	return k->local_domains + (size_t)level * k->n;
}

/*
 * Replaces the nodes in each domain of a level by one, whose hash doesn't depend on their order.
 * Nodes above the level stay. Returns the new number of nodes.
 */
static size_t merge_nodes(const uint16_t *domains, uint16_t *node_of, struct tree_node *nodes,
                          size_t n)
{
	size_t merged = 0;

	for (size_t i = 0; i < n; i++) {
		const struct tree_node node = {hash_both(nodes[i].hash, 0), nodes[i].first_replica};
		const uint16_t domain = domains[node.first_replica];

		if (domain != NO_LOCAL_DOMAIN && node_of[domain]) {
			nodes[node_of[domain] - 1].hash += node.hash;
			continue;
		}
		nodes[merged++] = node;
		if (domain != NO_LOCAL_DOMAIN)
			node_of[domain] = (uint16_t)merged;
	}
	ARRAY_EACH(node, nodes, merged)
		if (domains[node->first_replica] != NO_LOCAL_DOMAIN)
			node_of[domains[node->first_replica]] = 0;
	return merged;
}

/* ---- kinds and shapes ---- */

static uint64_t kind_of_replica(const struct shard_state *c, uint16_t i)
{
	uint64_t kind = replica_kind(c, i, SAME_FUTURE);

	if (c->placements)
		kind = hash_both(kind, c->placements->kind_of[i]);
	for (uint8_t level = 0; level < c->class->nquorum_levels; level++)
		kind = hash_both(kind, domains_of_level(c->class, level)[i] == NO_LOCAL_DOMAIN);
	return kind;
}

/* Returns whether a term of the quorums names the level, or only one that needs each domain. */
static bool has_term_for(const struct quorums *q, uint8_t level, bool only_for_each)
{
	const struct expr *const exprs[] = {&q->write, &q->read, &q->ack};
	const size_t n = q->ack_rule == ACK_EXPR ? 3 : 2;

	ARRAY_EACH(e, exprs, n)
		ARRAY_EACH(t, (*e)->terms, (*e)->nterms) {
			const bool is_for_each = t->scope == SCOPE_LOCAL || t->scope == SCOPE_EACH;

			if (t->scope != SCOPE_WHOLE && t->level == level && (is_for_each || !only_for_each))
				return true;
		}
	return false;
}

/*
 * Returns whether an outcome or its explanation can say which domain of a level lacks its votes.
 * Then no two are equivalent. A term such as "any in 2 nodes" only counts single replicas.
 */
static bool are_domains_named(const struct engine *e, const struct shard_class *k, uint8_t index)
{
	const uint8_t level = quorum_levels_of_class(e, k)->level[index];
	const bool are_single = k->nlocal_domains[index] == k->n;

	return has_term_for(&k->sem->quorums, level, are_single) ||
	       (k->sem->has_fallback && has_term_for(&k->sem->fallback, level, are_single));
}

static void find_shapes(struct engine *e, const struct shard_class *k, struct shard_symmetry *s)
{
	CLEANUP(free_pointer) struct tree_node *nodes = xcalloc(k->n, sizeof(*nodes));
	size_t n = k->n;

	for (uint16_t i = 0; i < k->n; i++)
		nodes[i] = (struct tree_node){s->kind_of[i], i};
	for (uint8_t level = k->nquorum_levels; level-- > 0;) {
		struct level_shapes *shapes = &s->levels[level];
		const uint16_t *domains = domains_of_level(k, level);
		const bool is_named = are_domains_named(e, k, level);

		shapes->of_domain = arena_alloc(&e->arena, k->nlocal_domains[level] * sizeof(uint64_t));
		shapes->node_of = arena_alloc(&e->arena, k->nlocal_domains[level] * sizeof(uint16_t));
		n = merge_nodes(domains, shapes->node_of, nodes, n);
		ARRAY_EACH(node, nodes, n) {
			if (domains[node->first_replica] == NO_LOCAL_DOMAIN)
				continue;
			if (is_named)
				node->hash = hash_both(node->hash, node->first_replica);
			shapes->of_domain[domains[node->first_replica]] = node->hash;
		}
	}
}

static struct shard_symmetry *find_symmetry(struct engine *e, const struct shard_state *c)
{
	const struct shard_class *k = c->class;
	struct shard_symmetry *s = arena_alloc(&e->arena,
	                                       sizeof(*s) + k->nquorum_levels * sizeof(*s->levels));

	if (c->partition || order_matters(c, SAME_FUTURE))
		return s;
	s->kind_of = arena_alloc(&e->arena, k->n * sizeof(*s->kind_of));
	for (uint16_t i = 0; i < k->n; i++)
		s->kind_of[i] = kind_of_replica(c, i);
	find_shapes(e, k, s);
	return s;
}

static const struct shard_symmetry *symmetry_of(struct engine *e, uint32_t state)
{
	const uint32_t at = table_find_or_add(&e->symmetry_index, state, (uint32_t)e->symmetries.len);

	if (at == e->symmetries.len)
		vec_push(&e->symmetries, find_symmetry(e, &e->shard_states.at[state]));
	return e->symmetries.at[at];
}

/* ---- codes ---- */

/* The order of the replicas decides who leads next. */
static bool needs_next_leader(const struct shard_state *c, const fault_changes *changes)
{
	if (!c->class->sem->has_leader || c->placements)
		return false;
	VEC_EACH(change, changes)
		if (change->replica == c->config.leader)
			return true;
	return c->faults[c->config.leader];
}

static uint64_t code_by_name(const fault_changes *changes)
{
	uint64_t code = 0;

	VEC_EACH(change, changes)
		code += hash_both(change->replica, change->faults);
	return code;
}

static uint64_t code_by_shape(const struct shard_class *k, const struct shard_symmetry *s,
                              const fault_changes *changes)
{
	struct tree_node nodes[changes->len + 1];
	size_t n = 0;
	uint64_t code = 1;

	VEC_EACH(change, changes)
		nodes[n++] = (struct tree_node){hash_both(s->kind_of[change->replica], change->faults),
		                                change->replica};
	for (uint8_t level = k->nquorum_levels; level-- > 0;) {
		const uint16_t *domains = domains_of_level(k, level);

		n = merge_nodes(domains, s->levels[level].node_of, nodes, n);
		ARRAY_EACH(node, nodes, n)
			if (domains[node->first_replica] != NO_LOCAL_DOMAIN)
				node->hash = hash_both(node->hash,
				                       s->levels[level].of_domain[domains[node->first_replica]]);
	}
	ARRAY_EACH(node, nodes, n)
		code += node->hash;
	return code;
}

uint64_t code_of_changes(struct engine *e, transition_id before, const fault_changes *changes)
{
	const struct shard_state *c = state_after(e, before);

	if (needs_next_leader(c, changes))
		return code_by_name(changes);
	const struct shard_symmetry *s = symmetry_of(e, e->transitions.at[before]->after);

	return s->kind_of ? code_by_shape(c->class, s, changes) : code_by_name(changes);
}

/* ---- lists of changes ---- */

/* Returns the first index from `i` on at which the arrays differ, or `n`. */
static uint32_t next_difference(const uint8_t *a, const uint8_t *b, uint32_t i, uint32_t n)
{
	const uint32_t block = 64;

	if (i < n && a[i] != b[i])
		return i;
	while (i + block <= n && !memcmp(a + i, b + i, block))
		i += block;
	while (i < n && a[i] == b[i])
		i++;
	return i;
}

void list_fault_changes(const uint8_t *unchanged, const uint8_t *changed, uint16_t n,
                        fault_changes *ret)
{
	for (uint32_t i = 0; (i = next_difference(unchanged, changed, i, n)) < n; i++)
		vec_push(ret, (struct fault_change){(uint16_t)i, changed[i]});
}
