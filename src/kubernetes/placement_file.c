/* placement_file - a placement file with the worst permitted placement of each workload. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/operators/operators_p.h"
#include "kubernetes/workloads_p.h"
#include "yaml/quoting.h"

#define MAJORITY_SYSTEM "consensus"
#define PLAIN_SYSTEM "load-balancer" /* any replica is enough */

struct placement_text {
	const struct manifests *m;
	struct strbuf sb;
	bool has_zones;
};

/* A node without a zone gets one for itself, because all nodes need the same levels. */
static void add_zone_name(struct placement_text *t, uint32_t zone, const char *node)
{
	const char *name = t->m->cluster->zones.at[zone];
	CLEANUP(sb_release) struct strbuf own = {0};

	if (!name) {
		sb_addf(&own, "no-zone-%s", node);
		name = sb_text(&own);
	}
	sb_add_yaml(&t->sb, name);
}

/* Adds a node's name; with its zone if a zone has the same name. */
static void add_node_name(struct placement_text *t, size_t node, bool reference)
{
	const struct cluster *c = t->m->cluster;
	const char *name = c->nodes.at[node].name;
	const char *zone = c->zones.at[c->nodes.at[node].zone];
	bool shared = false;
	CLEANUP(sb_release) struct strbuf path = {0};

	for (size_t i = 0; reference && t->has_zones && zone && i < c->zones.len && !shared; i++)
		shared = c->zones.at[i] && !strcmp(c->zones.at[i], name);
	if (shared)
		sb_addf(&path, "%s/", zone);
	sb_add(&path, name);
	sb_add_yaml(&t->sb, sb_text(&path));
}

static void add_topology(struct placement_text *t)
{
	const struct cluster *c = t->m->cluster;

	sb_addf(&t->sb, "levels: [%snode]\ntopology:\n", t->has_zones ? "az, " : "");
	for (uint32_t zone = 0; zone < c->zones.len; zone++) {
		size_t node = 0, written = 0;

		while (c->nodes.at[node].zone != zone)
			node++;
		sb_add(&t->sb, "  ");
		if (!t->has_zones) {
			add_node_name(t, node, false);
			sb_add(&t->sb, ":\n");
			continue;
		}
		add_zone_name(t, zone, c->nodes.at[node].name);
		sb_add(&t->sb, ": [");
		for (; node < c->nodes.len; node++) {
			if (c->nodes.at[node].zone != zone)
				continue;
			sb_add(&t->sb, written++ ? ", " : "");
			add_node_name(t, node, false);
		}
		sb_add(&t->sb, "]\n");
	}
}

/* The engine must need as many members as the check did, and lose data if the check says so. */
static const char *system_of(const struct manifests *m, const struct workload *w)
{
	const struct workload_result *r = &w->result;
	uint32_t needs;

	if (r->system && m->set.members_needed &&
	    m->set.members_needed(r->system, r->replicas, &needs) && needs == r->needs)
		return r->system;
	return r->needs > 1 ? MAJORITY_SYSTEM : has_data(w) ? "multi-master" : PLAIN_SYSTEM;
}

/* Several workloads can have one name, in other namespaces or of other kinds. */
static void add_service_name(struct placement_text *t, size_t number)
{
	const struct workload_result *r = &t->m->workloads.at[number].result;
	CLEANUP(sb_release) struct strbuf name = {0};
	unsigned same_namespace = 0, others = 0;

	for (size_t i = 0; i < number; i++) {
		const struct workload_result *o = &t->m->workloads.at[i].result;

		if (strcmp(o->name, r->name) != 0)
			continue;
		others++;
		same_namespace += !strcmp(o->namespace, r->namespace);
	}
	sb_add(&name, r->name);
	if (others)
		sb_addf(&name, ".%s", r->namespace);
	if (same_namespace)
		sb_addf(&name, ".%s-%u", r->kind, same_namespace);
	sb_add_yaml(&t->sb, sb_text(&name));
}

static void add_service(struct placement_text *t, size_t number)
{
	const struct workload *w = &t->m->workloads.at[number];
	const char *level = w->required == FAILURE_OF_ZONE && t->has_zones ? "az" : "node";
	const char *system = system_of(t->m, w);

	sb_add(&t->sb, "  ");
	add_service_name(t, number);
	sb_add(&t->sb, ":\n    system: ");
	sb_add_yaml(&t->sb, system);
	sb_addc(&t->sb, '\n');
	if (w->required != FAILURE_OF_NOTHING)
		sb_addf(&t->sb, "    survive: {writes: [%s], reads: [%s]}\n", level, level);
	size_t written = 0;
	sb_add(&t->sb, "    replicas: [");
	for (size_t node = 0; node < t->m->cluster->nodes.len; node++)
		for (uint32_t i = 0; i < w->worst.pods[node]; i++) {
			sb_add(&t->sb, written++ ? ", " : "");
			add_node_name(t, node, true);
		}
	sb_add(&t->sb, "]\n");
	/* more than a majority, as an erasure set can need */
	if (strcmp(system, MAJORITY_SYSTEM) != 0 || w->result.needs <= written / 2 + 1 ||
	    w->result.needs > written)
		return;
	sb_addf(&t->sb, "    write: %u\n", w->result.needs);
	/* Kafka needs so many brokers for lack of copies, which must not look like safer data */
	if (t->m->set.ret_placed && text_is_any_of(w->data.system, "kafka"))
		sb_add(&t->sb, "    ack: majority\n");
}

static void add_placed_workload(const struct workload *w, struct placed_workloads *ret)
{
	vec_push(&ret->all, (struct placed_workload){
							.name = arena_strdup(&ret->arena, w->result.name),
							.namespace = arena_strdup(&ret->arena, w->result.namespace),
							.replicas = w->result.replicas,
							.peak = MAX(w->peak, w->result.replicas),
							.is_stateless = is_stateless(w),
							.is_critical = severity_for(w) > SEVERITY_NOTE,
						});
}

bool has_placed_pods(const struct manifests *m, const struct workload *w)
{
	for (size_t i = 0; i < m->cluster->nodes.len; i++)
		if (w->worst.pods[i])
			return true;
	return false;
}

bool manifests_placement(const struct manifests *m, const char *command, FILE *out)
{
	struct placement_text t = {.m = m, .has_zones = m->cluster->nlabeled > 0};
	bool any = false;

	sb_add(&t.sb, "# The worst placements that Kubernetes permits, written by '");
	sb_add_clean(&t.sb, command, strlen(command));
	sb_add(&t.sb, "'\nfaultline: 1\ntitle: Worst permitted placements\n");
	add_topology(&t);
	sb_add(&t.sb, "services:\n");
	for (size_t i = 0; i < m->workloads.len; i++) {
		if (!has_placed_pods(m, &m->workloads.at[i]))
			continue;
		add_service(&t, i);
		if (m->set.ret_placed)
			add_placed_workload(&m->workloads.at[i], m->set.ret_placed);
		any = true;
	}
	if (m->set.ret_placed)
		list_topics(m, &m->set.ret_placed->arena, &m->set.ret_placed->topics);
	if (!any && (m->set.may_be_empty || (m->set.ret_placed && m->set.ret_placed->topics.len))) {
		sb_add(&t.sb, "  {}\n");
		any = true;
	}
	if (any)
		fputs(sb_text(&t.sb), out);
	sb_release(&t.sb);
	return any;
}
