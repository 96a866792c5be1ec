/*
 * reduced_cluster - a cluster without the nodes that make no difference
 *
 * Nodes of a zone that differ only in their names are interchangeable, and so are zones with equal
 * nodes. Of each kind, more than the pods can use are left out. What is permitted stays the same.
 */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/sort.h"
#include "base/strbuf.h"
#include "kubernetes/scheduler/reduced_cluster_p.h"

#define MIXED (UINT32_MAX - 1)

struct sorted_node { uint32_t node, zone, class, type; };

/* ---- which nodes are interchangeable ---- */

/* The common value of all that were added, MIXED if they differ, or NO_DOMAIN if there are none. */
static void add_common(uint32_t *common, uint32_t value)
{
	*common = *common == NO_DOMAIN || *common == value ? value : MIXED;
}

/*
 * Adds what a rule says about each node: that its domain is the whole zone, that it is a domain of
 * its own, or the number of the domain.
 */
static void describe_rule(const struct pod_filter *f, const struct filter_rule *rule,
                          struct strbuf *descriptions)
{
	CLEANUP(free_pointer) uint32_t *zone_of = xcalloc(rule->ndomains + 1, sizeof(*zone_of));
	CLEANUP(free_pointer) uint32_t *domain_of = xcalloc(f->nzones + 1, sizeof(*domain_of));
	CLEANUP(free_pointer) uint32_t *nodes = xcalloc(rule->ndomains + 1, sizeof(*nodes));

	memset(zone_of, 0xff, rule->ndomains * sizeof(*zone_of));
	memset(domain_of, 0xff, f->nzones * sizeof(*domain_of));
	for (uint32_t i = 0; i < f->nnodes; i++) {
		if (rule->domain[i] == NO_DOMAIN)
			continue;
		add_common(&zone_of[rule->domain[i]], f->zone[i]);
		add_common(&domain_of[f->zone[i]], rule->domain[i]);
		nodes[rule->domain[i]]++;
	}
	for (uint32_t i = 0; i < f->nnodes; i++) {
		uint32_t d = rule->domain[i];

		if (d == NO_DOMAIN)
			sb_add(&descriptions[i], "-");
		else if (zone_of[d] == f->zone[i] && domain_of[f->zone[i]] == d)
			sb_add(&descriptions[i], "zone ");
		else if (nodes[d] == 1)
			sb_add(&descriptions[i], "node ");
		else
			sb_addf(&descriptions[i], "%u ", d);
	}
}

/* ---- leaving out ---- */

static int compare_nodes(const void *a, const void *b)
{
	const struct sorted_node *x = a, *y = b;

	return x->type != y->type   ? bisect_compare(&x->type, &y->type) :
	       x->zone != y->zone   ? bisect_compare(&x->zone, &y->zone) :
	       x->class != y->class ? bisect_compare(&x->class, &y->class) :
	                              bisect_compare(&x->node, &y->node);
}

/* Zones with the same classes of nodes have the same type. */
static void find_zone_types(struct sorted_node *nodes, uint32_t n)
{
	struct strings *types = strings_new();
	CLEANUP(sb_release) struct strbuf classes = {0};

	for (uint32_t first = 0, end; first < n; first = end) {
		sb_clear(&classes);
		for (end = first; end < n && nodes[end].zone == nodes[first].zone; end++)
			sb_addf(&classes, "%u ", nodes[end].class);
		str_id type = str_intern(types, sb_text(&classes), classes.len);
		for (uint32_t i = first; i < end; i++)
			nodes[i].type = type;
	}
	strings_free(types);
}

static uint32_t leave_out_zones(struct sorted_node *nodes, uint32_t n, uint32_t most)
{
	uint32_t kept = 0, run = 0;

	for (uint32_t i = 0; i < n; i++) {
		bool new_type = !i || nodes[i].type != nodes[i - 1].type;

		run = new_type ? 1 : nodes[i].zone != nodes[i - 1].zone ? run + 1 : run;
		if (run <= most)
			nodes[kept++] = nodes[i];
	}
	return kept;
}

/* ---- the result ---- */

static uint32_t count_domains(const struct filter_rule *rule, uint32_t nnodes)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(rule->ndomains + 1, sizeof(*seen));
	uint32_t n = 0;

	for (uint32_t i = 0; i < nnodes; i++) {
		if (rule->domain[i] == NO_DOMAIN || seen[rule->domain[i]])
			continue;
		seen[rule->domain[i]] = true;
		n++;
	}
	return n;
}

static void copy_nodes(struct reduced_cluster *r, const struct pod_filter *whole,
                       const struct sorted_node *nodes)
{
	struct pod_filter *f = &r->filter;

	r->zones = arena_alloc(&r->arena, f->nnodes * sizeof(*r->zones));
	r->original = arena_alloc(&r->arena, f->nnodes * sizeof(*r->original));
	r->node_class = arena_alloc(&r->arena, f->nnodes * sizeof(*r->node_class));
	f->usable = arena_alloc(&r->arena, f->nnodes * sizeof(*f->usable));
	f->zone = arena_alloc(&r->arena, f->nnodes * sizeof(*f->zone));
	for (uint32_t i = 0; i < f->nnodes; i++) {
		if (!i || nodes[i].zone != nodes[i - 1].zone)
			r->zones[r->nzones++] = (struct reduced_zone){.first = i, .type = nodes[i].type};
		r->zones[r->nzones - 1].n++;
		r->original[i] = nodes[i].node;
		r->node_class[i] = nodes[i].class;
		f->usable[i] = whole->usable[nodes[i].node];
		f->zone[i] = r->nzones - 1;
	}
	f->nzones = r->nzones;
}

void reduced_cluster_init(struct reduced_cluster *r, const struct pod_filter *whole,
                          uint32_t pods)
{
	CLEANUP(free_pointer) struct sorted_node *nodes = xcalloc(whole->nnodes + 1, sizeof(*nodes));
	struct strbuf *descriptions = xcalloc(whole->nnodes + 1, sizeof(*descriptions));
	struct strings *classes = strings_new();

	for (uint32_t i = 0; i < whole->nrules; i++)
		describe_rule(whole, &whole->rules[i], descriptions);
	for (uint32_t i = 0; i < whole->nnodes; i++) {
		sb_addc(&descriptions[i], whole->usable[i] ? '+' : '!');
		nodes[i] = (struct sorted_node){
			.node = i, .zone = whole->zone[i],
			.class = str_intern(classes, sb_text(&descriptions[i]), descriptions[i].len),
		};
		sb_release(&descriptions[i]);
	}
	strings_free(classes);
	free(descriptions);
	/* one for each pod, one that stays empty, and one that leaves */
	uint32_t most = pods + 2, kept = 0, run = 0;

	*r = (struct reduced_cluster){0};
	sort_stable(nodes, whole->nnodes, sizeof(*nodes), compare_nodes);
	/* Keeps `most` nodes of each class in a zone. */
	for (uint32_t i = 0; i < whole->nnodes; i++) {
		bool same = i && nodes[i].zone == nodes[i - 1].zone && nodes[i].class == nodes[i - 1].class;

		run = same ? run + 1 : 1;
		if (run <= most)
			nodes[kept++] = nodes[i];
	}
	find_zone_types(nodes, kept);
	sort_stable(nodes, kept, sizeof(*nodes), compare_nodes);
	r->filter.nnodes = leave_out_zones(nodes, kept, most);
	copy_nodes(r, whole, nodes);
	r->filter.nrules = whole->nrules;
	r->filter.rules =
		arena_copy(&r->arena, whole->rules, whole->nrules * sizeof(*whole->rules));
	ARRAY_EACH(rule, r->filter.rules, r->filter.nrules) {
		const uint32_t *domain = rule->domain;

		rule->more = count_domains(rule, whole->nnodes);
		rule->domain = arena_alloc(&r->arena, r->filter.nnodes * sizeof(*domain));
		for (uint32_t i = 0; i < r->filter.nnodes; i++)
			rule->domain[i] = domain[nodes[i].node];
		rule->more -= count_domains(rule, r->filter.nnodes);
	}
	pod_filter_number_domains(&r->filter);
}
