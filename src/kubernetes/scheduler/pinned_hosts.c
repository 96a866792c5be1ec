/* pinned_hosts - rules that name the nodes of a pod: N names are at most N nodes in any cluster */

#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/scheduler/assumed_nodes_p.h"

#define MAX_NAMES 1000u /* of one workload that keep their node from one rule to the next */

static bool is_pin(const struct match_expression *e)
{
	return e->operator== MATCH_IN && text_is_any_of(e->key, HOST_LABEL, "metadata.name");
}

/* ---- nodes of a size ---- */

struct host_names {
	struct manifests *m;
	const struct pod_rules *rules;
	const struct label *nodes; /* for each name */
	uint32_t n, turn;
};

static bool permits_zone(const struct selector *s, const struct cluster_node *node)
{
	for (const struct match_expression *e = s->first; e; e = e->next)
		if (is_zone_key(e->key) && !match_expression_holds(e, node->labels))
			return false;
	return true;
}

/* `own` is the term with the name, or NULL for nodeSelector. */
static bool is_in_permitted_zone(const struct pod_rules *rules, const struct node_term *own,
                                 const struct cluster_node *node)
{
	bool has_term = !rules->node_terms;

	for (const struct node_term *t = rules->node_terms; t; t = t->next)
		has_term |= (!own || t == own) && permits_zone(&t->labels, node);
	return has_term && permits_zone(&rules->node_selector, node);
}

/* Takes the zones in turn. */
static const char *choose_pinned_node(struct host_names *h, const struct node_term *own)
{
	const struct cluster *c = h->m->cluster;
	const struct cluster_node *node = c->nodes.at;

	for (uint32_t tried = 0; tried < c->size[0]; tried++) {
		const uint32_t zone = h->turn % c->size[0], number = h->turn / c->size[0] % c->size[1];

		node = &c->nodes.at[zone * c->size[1] + number];
		h->turn++;
		if (is_in_permitted_zone(h->rules, own, node))
			break;
	}
	return node->name;
}

static const char *node_for_name(struct host_names *h, const struct node_term *own,
                                 const char *name)
{
	const char *node = label_value(h->nodes, name);

	if (node)
		return node;
	node = choose_pinned_node(h, own);
	if (h->n++ < MAX_NAMES)
		h->nodes = label_new(&h->m->arena, name, node, h->nodes);
	return node;
}

static bool names_existing_node(const struct cluster *c, const struct match_expression *e)
{
	VEC_EACH(node, &c->nodes)
		if (text_is_in_list(node->name, e->values))
			return true;
	return false;
}

static void replace_names(struct host_names *h, const struct node_term *own,
                          const struct selector *s)
{
	for (struct match_expression *e = s->first; e; e = e->next) {
		CLEANUP(vec_release) VEC(const char *) nodes = {0};

		if (!is_pin(e) || names_existing_node(h->m->cluster, e))
			continue;
		for (const char *const *name = e->values; *name; name++) {
			const char *node = node_for_name(h, own, *name);

			vec_push(&nodes, node);
		}
		vec_push(&nodes, NULL);
		e->values = ARENA_COPY(&h->m->arena, &nodes);
	}
}

uint32_t assume_hosts(struct manifests *m, struct pod_rules *rules)
{
	struct host_names h = {.m = m, .rules = rules};

	replace_names(&h, NULL, &rules->node_selector);
	for (const struct node_term *t = rules->node_terms; t; t = t->next) {
		replace_names(&h, t, &t->labels);
		replace_names(&h, t, &t->fields);
	}
	return h.n;
}

/* ---- advice ---- */

/* Replaces the expressions by copies, because other rules share them. */
static bool remove_pins(struct arena *a, struct selector *s)
{
	const struct match_expression *all = s->first;
	bool has_pin = false;

	s->first = NULL;
	for (const struct match_expression *e = all; e; e = e->next) {
		const struct match_expression copy = {e->key, e->operator, e->values, s->first};

		if (is_pin(e))
			has_pin = true;
		else
			s->first = arena_copy(a, &copy, sizeof(copy));
	}
	return has_pin;
}

const char *unpin_hosts(struct arena *a, struct pod_rules *rules)
{
	const struct node_term *terms = rules->node_terms;
	const bool in_selector = remove_pins(a, &rules->node_selector);
	bool in_affinity = false;

	rules->node_terms = NULL;
	for (const struct node_term *t = terms; t; t = t->next) {
		struct node_term copy = {t->labels, t->fields, rules->node_terms};

		in_affinity |= remove_pins(a, &copy.labels);
		in_affinity |= remove_pins(a, &copy.fields);
		rules->node_terms = arena_copy(a, &copy, sizeof(copy));
	}
	if (in_selector && in_affinity)
		return "remove the names of nodes from its nodeSelector and nodeAffinity";
	if (in_affinity)
		return "remove the names of nodes from its nodeAffinity";
	return in_selector ? "remove " HOST_LABEL " from its nodeSelector" : NULL;
}
