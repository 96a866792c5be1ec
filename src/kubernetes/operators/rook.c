/*
 * rook - monitors and pools of Ceph, by Rook
 *
 * A pool is checked like a workload: its replicas are kept apart by the failure domain of the pool,
 * as pods are by anti-affinity.
 */
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/workloads_p.h"

#define MONITOR_LABEL "rook-ceph-mon"

/* ---- monitors ---- */

/* A value for all daemons, unless there is one for `daemon`. */
static const struct yaml_node *find_placement(const struct resource *r, const char *daemon,
                                              const char *key)
{
	const struct yaml_node *placement = yaml_get(r->spec, "placement");
	const struct yaml_node *own = yaml_get(yaml_get(placement, daemon), key);

	return own ? own : yaml_get(yaml_get(placement, "all"), key);
}

static void read_placement(const struct resource *r, const char *daemon, struct pod_rules *ret)
{
	struct arena *a = &r->m->arena;

	read_node_affinity(a, find_placement(r, daemon, "nodeAffinity"), ret);
	read_pod_affinity(a, find_placement(r, daemon, "podAntiAffinity"), true, ret);
	read_pod_affinity(a, find_placement(r, daemon, "podAffinity"), false, ret);
	read_tolerations(a, yaml_path(r->spec, "placement.all.tolerations"), ret);
	read_tolerations(a, yaml_get(yaml_get(yaml_get(r->spec, "placement"), daemon), "tolerations"),
	                 ret);
	read_spread_constraints(a, find_placement(r, daemon, "topologySpreadConstraints"), ret);
}

/* Monitors are divided among zones that the resource names. */
static void divide_among_zones(const struct resource *r, struct workload *w,
                               const struct yaml_node *mon)
{
	const struct yaml_node *stretch = yaml_get(mon, "stretchCluster");
	const struct yaml_node *zones = yaml_get(stretch ? stretch : mon, "zones");
	const char *key = yaml_text(yaml_get(stretch ? stretch : mon, "failureDomainLabel"));
	CLEANUP(vec_release) word_list names = {0};

	YAML_EACH(z, zones)
		if (yaml_text(yaml_get(z, "name")))
			vec_push(&names, yaml_get(z, "name")->text);
	divide_evenly(r, w, key ? key : ZONE_LABEL, &names, zones);
}

void read_ceph_cluster(const struct resource *r)
{
	const struct yaml_node *mon = yaml_get(r->spec, "mon"), *count = yaml_get(mon, "count");
	const struct label_pair pairs[] = {
		{"app", MONITOR_LABEL},
		{"rook_cluster", r->namespace},
		{"mon_cluster", r->namespace},
		{NULL, NULL},
	};
	bool on_hosts = yaml_is(yaml_path(r->spec, "network.provider"), "host") ||
	                yaml_is_boolean(yaml_path(r->spec, "network.hostNetwork"), true);

	if (yaml_is_boolean(yaml_path(r->spec, "external.enable"), true)) /* it runs elsewhere */
		return;
	if (!yaml_get(r->spec, "cephVersion")) {
		report_missing_key(r, "cephVersion");
		return;
	}
	struct workload *w = add_workload(r, MONITOR_LABEL, count, 3);
	w->rules.labels = with_labels(r, pairs, NULL);
	w->selector = selector_for(r, pairs, 1);
	read_placement(r, "mon", &w->rules);
	keep_apart(r, w, HOST_LABEL,
	           on_hosts || !yaml_is_boolean(yaml_get(mon, "allowMultiplePerNode"), true),
	           mon ? mon->pos : w->pos);
	divide_among_zones(r, w, mon);
	set_system(w, "consensus", NEEDS_MAJORITY, "spec.placement.mon");
	w->count_key = "count";
	if (yaml_is_boolean(yaml_path(r->spec, "disruptionManagement.managePodBudgets"), true) &&
	    w->result.replicas > 2)
		add_operator_budget(r, w->selector, NULL, w->result.replicas < 5 ? "1" : "2");
}

/* ---- pools ---- */

/*
 * Replicas are on nodes where the cluster of the same namespace can use disks. Without the cluster,
 * that may be any node.
 */
static void find_osds(const struct resource *pool, struct pod_rules *ret)
{
	static const struct toleration any = {.exists = true};
	const struct resource *cluster = NULL;

	VEC_EACH(r, &pool->m->operated)
		if (!strcmp(r->kind, "CephCluster") && !strcmp(r->namespace, pool->namespace) &&
		    is_closer(r, cluster, pool))
			cluster = r;
	if (!cluster) {
		ret->tolerations = &any;
		return;
	}
	read_placement(cluster, "osd", ret);
	ret->domain_rules = NULL; /* those of disks say nothing about replicas */
}

/* The label of nodes for a failure domain, such as "rack". */
static const char *failure_domain_label(const struct resource *r, const char *domain)
{
	if (!domain || !strcmp(domain, "host") || !strcmp(domain, "osd"))
		return HOST_LABEL;
	bool usual = !strcmp(domain, "region") || !strcmp(domain, "zone");
	return arena_printf(&r->m->arena, "topology.%s.io/%s", usual ? "kubernetes" : "rook", domain);
}

/* `name`: of the pool; NULL for that of the resource. */
static void add_pool(const struct resource *r, const struct yaml_node *pool, const char *name)
{
	const struct yaml_node *size = yaml_path(pool, "replicated.size");
	const struct yaml_node *code = yaml_get(pool, "erasureCoded");
	const struct yaml_node *domain = yaml_get(pool, "failureDomain");
	uint32_t data = replica_number(r, yaml_get(code, "dataChunks"), 0);
	uint32_t parity = replica_number(r, yaml_get(code, "codingChunks"), 0);
	uint32_t replicas = data ? data + parity : replica_number(r, size, 0);
	uint32_t in_domain =
		replica_number(r, yaml_path(pool, "replicated.replicasPerFailureDomain"), 1);

	if (!replicas) /* there is no such pool, or this is a patch for Kustomize */
		return;
	struct workload *w = add_workload(r, name ? name : r->name, NULL, replicas);
	w->replicas_pos = (data ? code : size)->pos;
	w->is_ceph_pool = true;
	w->pool_needs = data ? data + (parity > 1) : replicas - replicas / 2;
	find_osds(r, &w->rules);
	if (in_domain > 1) {
		add_domain_rule(&r->m->arena, (struct domain_rule){
			.kind = RULE_SPREAD, .key = failure_domain_label(r, yaml_text(domain)),
			.max_skew = in_domain, .min_domains = UINT32_MAX, .required = true,
			.own = COUNTS_ALL_PODS, .pos = pool->pos,
		}, &w->rules);
		keep_apart(r, w, HOST_LABEL, true, pool->pos);
	} else if (!yaml_is(domain, "osd")) {
		keep_apart(r, w, failure_domain_label(r, yaml_text(domain)), true,
		           domain ? domain->pos : (struct src_pos){0});
	}
	set_system(w, data ? "ceph-ec" : "ceph", NEEDS_ONE, NULL);
	w->labels_are_known = true; /* it has none */
}

void read_ceph_pool(const struct resource *r)
{
	add_pool(r, r->spec, yaml_text(yaml_get(r->spec, "name")));
}

void read_ceph_filesystem(const struct resource *r)
{
	struct arena *a = &r->m->arena;
	unsigned number = 0;

	add_pool(r, yaml_get(r->spec, "metadataPool"), arena_printf(a, "%s-metadata", r->name));
	YAML_EACH(p, yaml_get(r->spec, "dataPools")) {
		const char *name = yaml_text(yaml_get(p, "name"));

		add_pool(r, p, name ? arena_printf(a, "%s-%s", r->name, name) :
		                      arena_printf(a, "%s-data%u", r->name, number));
		number++;
	}
}

void read_ceph_store(const struct resource *r)
{
	struct arena *a = &r->m->arena;

	add_pool(r, yaml_get(r->spec, "metadataPool"), arena_printf(a, "%s.rgw.meta", r->name));
	add_pool(r, yaml_get(r->spec, "dataPool"), arena_printf(a, "%s.rgw.buckets.data", r->name));
}
