/* cluster - the nodes that pods can run on, from a size such as "3x3" or from an export */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/intern.h"
#include "base/messages.h"
#include "base/prose.h"
#include "base/table.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/scheduler/cluster_p.h"

static struct cluster *empty_cluster(void)
{
	struct cluster *c = xcalloc(1, sizeof(*c));

	c->known = arena_alloc(&c->arena, sizeof(*c->known));
	return c;
}

/* ---- domains of any label ---- */

static struct label_domains number_values(const struct cluster *c, const char *key)
{
	CLEANUP(table_release) struct table first = {0}; /* first node of each domain, by its value */
	CLEANUP(free_pointer) uint32_t *domain = xcalloc(c->nodes.len + 1, sizeof(*domain));
	struct label_domains d = {.key = arena_strdup(&c->known->arena, key)};

	for (uint32_t i = 0; i < c->nodes.len; i++) {
		const char *value = label_value(c->nodes.at[i].labels, key);

		domain[i] = NO_DOMAIN;
		if (!value)
			continue;
		uint64_t hash = hash_text(0, value);
		TABLE_EACH(at, &first, hash)
			if (!strcmp(label_value(c->nodes.at[table_value(&first, at)].labels, key), value))
				domain[i] = domain[table_value(&first, at)];
		if (domain[i] != NO_DOMAIN)
			continue;
		domain[i] = d.n++;
		table_add(&first, hash, i);
	}
	if (d.n)
		d.domain = arena_copy(&c->known->arena, domain, c->nodes.len * sizeof(*domain));
	return d;
}

struct label_domains cluster_domains(const struct cluster *c, const char *key)
{
	struct known_domains *known = c->known;
	uint64_t hash = hash_text(0, key);

	TABLE_EACH(at, &known->index, hash)
		if (!strcmp(known->all.at[table_value(&known->index, at)].key, key))
			return known->all.at[table_value(&known->index, at)];
	const struct label_domains d = number_values(c, key);
	table_add(&known->index, hash, (uint32_t)known->all.len);
	vec_push(&known->all, d);
	return d;
}

/* ---- zones ---- */

/* Assigns nodes to zones, after the last one was added. */
static void find_zones(struct cluster *c)
{
	struct strings *names = strings_new();
	CLEANUP(vec_release) VEC(uint32_t) zone_of = {0}; /* by name */

	vec_clear(&c->zones);
	c->nlabeled = 0;
	for (size_t i = 0; i < c->nodes.len; i++) {
		const char *new = label_value(c->nodes.at[i].labels, ZONE_LABEL);
		const char *zone = new ? new : label_value(c->nodes.at[i].labels, OLD_ZONE_LABEL);
		str_id id = zone ? str_intern(names, zone, strlen(zone)) : 0;

		while (zone && zone_of.len <= id)
			vec_push(&zone_of, UINT32_MAX);
		if (!zone || zone_of.at[id] == UINT32_MAX) {
			c->nodes.at[i].zone = (uint32_t)c->zones.len;
			if (zone)
				zone_of.at[id] = c->nodes.at[i].zone;
			c->nlabeled += zone != NULL;
			vec_push(&c->zones, zone);
		} else {
			c->nodes.at[i].zone = zone_of.at[id];
		}
	}
	strings_free(names);
}

/* ---- a size ---- */

/* Reads a number from 1 on, and moves behind it. Returns 0 if there is none. */
static uint32_t read_size_part(const char **at)
{
	uint32_t n = 0;

	for (; ascii_is_digit(**at) && n <= MAX_CLUSTER_NODES; ++*at)
		n = n * 10 + (uint32_t)(**at - '0');
	return n;
}

/* Kubernetes sets the old names of labels on every node, too. */
static void add_sized_node(struct cluster *c, uint32_t zone, uint32_t number, const char *zone_name)
{
	struct arena *a = &c->arena;
	const char *name = arena_printf(a, "node-%u-%u", zone, number);
	const struct { const char *key, *value; } pairs[] = {
		{"beta.kubernetes.io/arch", "amd64"}, {"kubernetes.io/arch", "amd64"},
		{"beta.kubernetes.io/os", "linux"}, {"kubernetes.io/os", "linux"},
		{"failure-domain.beta.kubernetes.io/region", "region-1"},
		{"topology.kubernetes.io/region", "region-1"},
		{OLD_ZONE_LABEL, zone_name}, {HOST_LABEL, name}, {ZONE_LABEL, zone_name},
	};
	const struct label *labels = NULL;

	for (size_t i = 0; i < COUNT_OF(pairs); i++)
		labels = label_new(a, pairs[i].key, pairs[i].value, labels);
	vec_push(&c->nodes, (struct cluster_node){.name = name, .labels = labels});
}

static struct cluster *new_cluster(uint32_t zones, uint32_t hosts, const char *const *names)
{
	struct cluster *c = empty_cluster();

	c->size[0] = zones;
	c->size[1] = hosts;
	for (uint32_t zone = 1; zone <= zones; zone++) {
		const char *name = names && names[zone - 1] ? arena_strdup(&c->arena, names[zone - 1]) :
		                                              arena_printf(&c->arena, "zone-%u", zone);

		for (uint32_t host = 1; host <= hosts; host++)
			add_sized_node(c, zone, host, name);
	}
	find_zones(c);
	return c;
}

struct cluster *cluster_with_zones(const struct cluster *c, const char *const *names)
{
	return new_cluster(c->size[0], c->size[1], names);
}

struct cluster *cluster_of_size(const char *size)
{
	uint32_t zones = read_size_part(&size), hosts;

	if (!zones || (*size != 'x' && *size != 'X'))
		return NULL;
	size++;
	hosts = read_size_part(&size);
	if (!hosts || *size || zones > MAX_CLUSTER_NODES / hosts)
		return NULL;
	return new_cluster(zones, hosts, NULL);
}

/* ---- node resources ---- */

static const struct taint *add_taint(struct arena *a, const char *key, const char *value,
                                     const char *effect, const struct taint *rest)
{
	const struct taint taint = {
		key, value ? value : "",
		!strcmp(effect, "NoExecute")  ? EFFECT_NO_EXECUTE :
		!strcmp(effect, "NoSchedule") ? EFFECT_NO_SCHEDULE :
		                                EFFECT_PREFER_NO_SCHEDULE,
		rest,
	};

	return arena_copy(a, &taint, sizeof(taint));
}

static const struct taint *read_taints(struct arena *a, const struct yaml_node *spec)
{
	const struct yaml_node *list = yaml_get(spec, "taints");
	const struct taint *taints = NULL;

	/* what `kubectl cordon` sets; the taint itself follows a moment later */
	if (yaml_is_boolean(yaml_get(spec, "unschedulable"), true))
		taints = add_taint(a, "node.kubernetes.io/unschedulable", "", "NoSchedule", NULL);
	YAML_EACH(t, list) {
		const char *key = yaml_text(yaml_get(t, "key")), *effect = yaml_text(yaml_get(t, "effect"));

		if (key && effect)
			taints = add_taint(a, key, yaml_text(yaml_get(t, "value")), effect, taints);
	}
	return taints;
}

/* Whether a condition says that the node is not ready. */
static bool is_down(const struct yaml_node *status)
{
	YAML_EACH(c, yaml_get(status, "conditions"))
		if (yaml_is(yaml_get(c, "type"), "Ready"))
			return !yaml_is(yaml_get(c, "status"), "True");
	return false;
}

/* What pods can use of a node. Without a number of pods, it is the usual one. */
static const struct quantity *read_allocatable(struct amount_reader *r,
                                             const struct yaml_node *status)
{
	static const struct quantity usual = {PODS_RESOURCE, 110, NULL};
	const struct yaml_node *known = yaml_get(status, "allocatable");
	const struct yaml_node *amounts = known ? known : yaml_get(status, "capacity");
	const struct quantity *all = read_amounts(r, amounts);
	struct quantity pods = usual;

	pods.next = all;
	if (!all || yaml_get(amounts, PODS_RESOURCE))
		return all;
	return arena_copy(r->arena, &pods, sizeof(pods));
}

/* Lowers the amounts that all nodes have to those of one more. */
static void lower_least(struct cluster *c, const struct quantity *allocatable)
{
	const struct quantity *least = NULL;
	bool is_lower = false;

	if (!c->has_amounts) {
		c->least_allocatable = allocatable;
		return;
	}
	for (const struct quantity *q = c->least_allocatable; q; q = q->next)
		is_lower |= amount_of(allocatable, q->resource) < q->n;
	if (!is_lower)
		return;
	for (const struct quantity *q = c->least_allocatable; q; q = q->next) {
		int64_t n = amount_of(allocatable, q->resource);
		const struct quantity lower = {q->resource, n < q->n ? n : q->n, least};

		least = arena_copy(&c->arena, &lower, sizeof(lower));
	}
	c->least_allocatable = least;
}

static void add_node(struct cluster *c, const struct yaml_node *resource,
                     struct amount_reader *amounts)
{
	const char *name = yaml_text(yaml_path(resource, "metadata.name"));
	const struct yaml_node *status = yaml_get(resource, "status");

	if (!name || c->nodes.len == MAX_CLUSTER_NODES)
		return;
	vec_push(&c->nodes,
	         (struct cluster_node){
				 .name = name,
				 .labels = read_labels(&c->arena, yaml_path(resource, "metadata.labels")),
				 .taints = read_taints(&c->arena, yaml_get(resource, "spec")),
				 .allocatable = read_allocatable(amounts, status),
				 .is_down = is_down(status),
			 });
	const struct quantity *allocatable = c->nodes.at[c->nodes.len - 1].allocatable;
	if (!allocatable)
		return;
	lower_least(c, allocatable);
	c->has_amounts = true;
}

/* `list`: the one that has the document among its items, or NULL. Its items can omit their kind. */
static void add_resources(struct cluster *c, const struct yaml_node *document,
                          const struct yaml_node *list, struct amount_reader *amounts)
{
	const struct yaml_node *items = yaml_get(document, "items"), *kind = yaml_get(document, "kind");

	if (items && !list)
		for (const struct yaml_node *item = items->first; item; item = item->next)
			add_resources(c, item, document, amounts);
	else if (yaml_is(kind, "Node") || (list && !kind && !yaml_is(yaml_get(list, "kind"), "PodList")))
		add_node(c, document, amounts);
}

struct cluster *cluster_of_exports(const struct yaml_tree *const *trees, size_t n,
                                   struct amount_reader *amounts)
{
	struct cluster *c = empty_cluster();

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < trees[i]->documents.len; k++)
			add_resources(c, trees[i]->documents.at[k], NULL, amounts);
	/* Removes nodes that are in several exports. */
	CLEANUP(table_release) struct table seen = {0};
	size_t kept = 0;

	for (size_t i = 0; i < c->nodes.len; i++) {
		uint64_t hash = hash_text(0, c->nodes.at[i].name);

		if (!table_add_new(&seen, hash))
			continue;
		c->nodes.at[kept++] = c->nodes.at[i];
	}
	c->nodes.len = kept;
	find_zones(c);
	return c;
}

struct cluster *cluster_read(const struct source *source, struct diag_list *diags)
{
	struct cluster *c = empty_cluster();
	struct amount_reader amounts = {.arena = &c->arena, .diags = diags, .severity = SEVERITY_ERROR};
	bool ok = yaml_tree_read_manifest(&c->tree, source, diags);

	for (size_t i = 0; i < c->tree.documents.len; i++)
		add_resources(c, c->tree.documents.at[i], NULL, &amounts);
	ok = ok && !amounts.failed;
	if (ok && c->nodes.len == MAX_CLUSTER_NODES) {
		diag_error(diags, "FL090", ((struct src_pos){0}), MSG_TOO_MANY_CLUSTER_NODES,
		           MAX_CLUSTER_NODES);
		ok = false;
	}
	if (ok && !c->nodes.len) {
		struct diag *d = diag_error(diags, "FL090", ((struct src_pos){0}), MSG_NO_CLUSTER_NODES);

		diag_hint(diags, d, "run: kubectl get nodes -o json > nodes.json");
		ok = false;
	}
	if (!ok) {
		cluster_free(c);
		return NULL;
	}
	find_zones(c);
	return c;
}

void cluster_free(struct cluster *c)
{
	if (!c)
		return;
	vec_free(&c->known->all);
	table_release(&c->known->index);
	vec_free(&c->known->filters);
	table_release(&c->known->filter_index);
	arena_release(&c->known->arena);
	vec_free(&c->nodes);
	vec_free(&c->zones);
	yaml_tree_release(&c->tree);
	arena_release(&c->arena);
	free(c);
}

/* ---- messages ---- */

/* The number of nodes in each zone, or 0 if zones differ. */
static uint32_t nodes_per_zone(const struct cluster *c)
{
	CLEANUP(free_pointer) uint32_t *count = xcalloc(c->zones.len, sizeof(*count));

	for (size_t i = 0; i < c->nodes.len; i++)
		count[c->nodes.at[i].zone]++;
	uint32_t same = *count;
	for (size_t i = 0; i < c->zones.len; i++)
		same = count[i] == same ? same : 0;
	return same;
}

void sb_add_cluster(struct strbuf *sb, const struct cluster *c)
{
	uint32_t each = c->nlabeled == c->zones.len ? nodes_per_zone(c) : 0;

	if (each) {
		sb_add_count(sb, c->nlabeled, "zone", "zones");
		sb_add(sb, " of ");
		sb_add_count(sb, each, "node", "nodes");
		return;
	}
	sb_add_count(sb, c->nodes.len, "node", "nodes");
	if (c->nlabeled) {
		sb_add(sb, " in ");
		sb_add_count(sb, c->nlabeled, "zone", "zones");
	}
}
