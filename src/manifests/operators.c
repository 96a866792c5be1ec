/*
 * operators - workloads that operators create from custom resources.
 *
 * Each reader gives the pods the labels and the default rules of the operator, as far as they are
 * documented. Rules of a pod template in the resource are read as for any other pod.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "manifests/workloads_p.h"

/* ---- what several operators have in common ---- */

struct label_pair { const char *key, *value; };

/* Adds labels; the list ends with a NULL key. */
static const struct label *with_labels(const struct resource *r, const struct label_pair *pairs,
                                       const struct label *rest)
{
	for (; pairs->key; pairs++)
		rest = add_label(&r->m->arena, pairs->key, pairs->value, rest);
	return rest;
}

/* A selector for the first `n` labels. */
static struct selector selector_for(const struct resource *r, const struct label_pair *pairs,
                                    size_t n)
{
	struct selector s = {0};

	while (n--) {
		const char **values = arena_alloc(&r->m->arena, 2 * sizeof(*values));
		struct match_expression e = {pairs[n].key, MATCH_IN, values, s.first};

		*values = pairs[n].value;
		s.first = arena_copy(&r->m->arena, &e, sizeof(e));
	}
	return s;
}

static struct selector selector_of(const struct resource *r, const char *key, const char *value)
{
	return selector_for(r, &(struct label_pair){key, value}, 1);
}

/* The budget of an operator: `set` is a number in the resource, or NULL for the default. */
static void add_operator_budget(const struct resource *r, struct selector selector,
                                const struct yaml_node *set, const char *otherwise)
{
	const char *limit = yaml_text(set);

	add_budget(r, (struct budget){
		.selector = selector, .max_unavailable = limit ? limit : otherwise,
		.pos = set && limit ? set->pos : (struct src_pos){0},
	});
}

/* A budget that is written as in a PodDisruptionBudget. */
static void add_written_budget(const struct resource *r, struct selector selector,
                               const struct yaml_node *spec)
{
	const struct yaml_node *least = yaml_get(spec, "minAvailable");
	const struct yaml_node *most = yaml_get(spec, "maxUnavailable");
	const struct yaml_node *limit = yaml_text(most) ? most : least;

	if (limit)
		add_budget(r, (struct budget){
			.selector = selector, .min_available = yaml_text(least),
			.max_unavailable = yaml_text(most), .pos = limit->pos,
		});
}

/* `rules_in`: the mapping of the resource to which spread constraints are added. */
static void set_system(struct workload *w, const char *system, enum member_need need,
                       const char *rules_in)
{
	w->rules_in = rules_in;
	w->result.system = system;
	w->need = need;
	w->labels_are_known = false;
}

/* A rule that the operator adds: pods prefer, or must have, different domains. */
static void keep_apart(const struct resource *r, struct workload *w, const char *key, bool required,
                       struct src_pos pos)
{
	add_domain_rule(&r->m->arena, (struct domain_rule){
		.kind = RULE_APART, .key = key, .required = required, .own = COUNTS_ALL_PODS, .pos = pos,
		.selector = w->selector, .namespace_selector = {.missing = true},
	}, &w->rules);
}

static bool has_annotation(const struct resource *r, const char *key, const char *value)
{
	return yaml_is(yaml_get(yaml_path(r->node, "metadata.annotations"), key), value);
}

/* Adds a note for a resource without a key that only patches for Kustomize omit. */
static void report_missing_key(const struct resource *r, const char *key)
{
	report_patch(r, arena_printf(&r->m->arena, "without '%s', it counts as a patch", key));
}

typedef VEC(const char *) name_list;

/*
 * Pods are divided evenly among domains that the resource names, if any. This is as strict as a
 * spread constraint over these domains.
 */
static void divide_evenly(const struct resource *r, struct workload *w, const char *key,
                          name_list *names, const struct yaml_node *named_in)
{
	struct match_expression is_named = {.key = key, .operator = MATCH_IN};
	struct domain_rule even = {
		.kind = RULE_SPREAD, .key = key, .max_skew = 1, .required = true, .own = COUNTS_ALL_PODS,
		.selector = w->selector, .min_domains = (uint32_t)names->len,
	};

	if (!names->len)
		return;
	vec_push(names, NULL);
	is_named.values = arena_copy(&r->m->arena, names->at, names->len * sizeof(*names->at));
	is_named.next = w->rules.node_selector.first;
	w->rules.node_selector.first = arena_copy(&r->m->arena, &is_named, sizeof(is_named));
	even.pos = named_in->pos;
	add_domain_rule(&r->m->arena, even, &w->rules);
}

/*
 * ---- monitors and pools of Ceph, by Rook ----
 *
 * A pool is checked like a workload: its replicas are kept apart by the failure domain of the pool,
 * as pods are by anti-affinity.
 */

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
	CLEANUP(vec_release) name_list names = {0};

	YAML_EACH(z, zones)
		if (yaml_text(yaml_get(z, "name")))
			vec_push(&names, yaml_get(z, "name")->text);
	divide_evenly(r, w, key ? key : ZONE_LABEL, &names, zones);
}

static void read_ceph_cluster(const struct resource *r)
{
	const struct yaml_node *mon = yaml_get(r->spec, "mon"), *count = yaml_get(mon, "count");
	const struct label_pair pairs[] = {
		{"app", MONITOR_LABEL}, {"rook_cluster", r->space}, {"mon_cluster", r->space}, {NULL, NULL},
	};
	bool on_hosts = yaml_is(yaml_path(r->spec, "network.provider"), "host") ||
	                yaml_is(yaml_path(r->spec, "network.hostNetwork"), "true");

	if (yaml_is(yaml_path(r->spec, "external.enable"), "true")) /* it runs elsewhere */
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
	           on_hosts || !yaml_is(yaml_get(mon, "allowMultiplePerNode"), "true"),
	           mon ? mon->pos : w->pos);
	divide_among_zones(r, w, mon);
	set_system(w, "consensus", NEEDS_MAJORITY, "spec.placement.mon");
	w->count_key = "count";
	if (yaml_is(yaml_path(r->spec, "disruptionManagement.managePodBudgets"), "true") &&
	    w->result.replicas > 2)
		add_operator_budget(r, w->selector, NULL, w->result.replicas < 5 ? "1" : "2");
}

/* ---- pools ---- */

/* Whether a resource is closer to a pool than `best`, which can be NULL. */
static bool is_closer(const struct resource *r, const struct resource *best,
                      const struct resource *pool)
{
	return !best || closeness(r->m, r->file, pool->file) > closeness(r->m, best->file, pool->file);
}

/*
 * Replicas are on nodes where the cluster of the same namespace can use disks. Without the cluster,
 * that may be any node.
 */
static void find_disks(const struct resource *pool, struct pod_rules *ret)
{
	static const struct toleration any = {.exists = true};
	const struct resource *cluster = NULL;

	VEC_EACH(r, &pool->m->operated)
		if (!strcmp(r->kind, "CephCluster") && !strcmp(r->space, pool->space) &&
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
	find_disks(r, &w->rules);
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

static void read_ceph_pool(const struct resource *r)
{
	add_pool(r, r->spec, yaml_text(yaml_get(r->spec, "name")));
}

static void read_ceph_filesystem(const struct resource *r)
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

/* An object store, or a zone of several. */
static void read_ceph_store(const struct resource *r)
{
	struct arena *a = &r->m->arena;

	add_pool(r, yaml_get(r->spec, "metadataPool"), arena_printf(a, "%s.rgw.meta", r->name));
	add_pool(r, yaml_get(r->spec, "dataPool"), arena_printf(a, "%s.rgw.buckets.data", r->name));
}

/* ---- Kafka and ZooKeeper, by Strimzi ---- */

#define STRIMZI "kafka.strimzi.io"

/* The closest one, because staging and production can have clusters of the same name. */
static const struct resource *find_kafka(const struct resource *pool, const char *cluster)
{
	const struct resource *found = NULL;

	VEC_EACH(r, &pool->m->operated)
		if (cluster && !strcmp(r->kind, "Kafka") && !strcmp(r->group, STRIMZI) &&
		    !strcmp(r->name, cluster) && !strcmp(r->space, pool->space) &&
		    is_closer(r, found, pool))
			found = r;
	return found;
}

/* Whether a cluster has a node pool; with the role, unless that is NULL. */
static bool has_kafka_pool(const struct resource *kafka, const char *role)
{
	VEC_EACH(r, &kafka->m->operated)
		if (!strcmp(r->kind, "KafkaNodePool") && !strcmp(r->group, STRIMZI) &&
		    find_kafka(r, label_value(r->labels, "strimzi.io/cluster")) == kafka &&
		    (!role || has_item(yaml_get(r->spec, "roles"), role)))
			return true;
	return false;
}

static const struct label *kafka_labels(const struct resource *r, const char *cluster,
                                        const char *pool, const struct yaml_node *template)
{
	const struct label_pair pairs[] = {
		{"strimzi.io/cluster", cluster}, {"strimzi.io/kind", "Kafka"},
		{"strimzi.io/component-type", "kafka"}, {"strimzi.io/pool-name", pool},
		{"strimzi.io/name", arena_printf(&r->m->arena, "%s-kafka", cluster)},
		{"app.kubernetes.io/name", "kafka"}, {"app.kubernetes.io/instance", cluster},
		{"app.kubernetes.io/managed-by", "strimzi-cluster-operator"}, {NULL, NULL},
	};

	return with_labels(r, pairs,
	                   read_labels(&r->m->arena, yaml_path(template, "pod.metadata.labels"), NULL));
}

/* With racks, nodes must have the label, and brokers prefer different racks. */
static void add_racks(const struct resource *r, struct workload *w, const struct yaml_node *kafka)
{
	const struct yaml_node *key = yaml_path(kafka, "rack.topologyKey");
	static const char *const no_values[] = {NULL};
	const struct match_expression has_key = {
		yaml_text(key), MATCH_EXISTS, no_values, w->rules.node_selector.first,
	};

	if (!has_key.key)
		return;
	w->rules.node_selector.first = arena_copy(&r->m->arena, &has_key, sizeof(has_key));
	keep_apart(r, w, has_key.key, false, key->pos);
}

static void read_kafka_pool(const struct resource *r)
{
	const char *cluster = label_value(r->labels, "strimzi.io/cluster");
	const struct resource *kafka = find_kafka(r, cluster);
	const struct yaml_node *kafka_spec = kafka ? yaml_get(kafka->spec, "kafka") : NULL;
	const struct yaml_node *own_template = yaml_get(r->spec, "template");
	const struct yaml_node *common = yaml_get(kafka_spec, "template");
	const struct yaml_node *template = own_template ? own_template : common; /* never merged */
	bool controls = has_item(yaml_get(r->spec, "roles"), "controller");
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "replicas"), 0);

	const struct label_pair own[] = {
		{"strimzi.io/cluster", cluster ? cluster : ""}, {"strimzi.io/pool-name", r->name},
	};
	const struct label_pair group[] = {
		*own, {controls ? "strimzi.io/controller-role" : "strimzi.io/broker-role", "true"},
	};
	const struct label_pair roles[] = {
		{"strimzi.io/controller-role", controls ? "true" : "false"},
		{"strimzi.io/broker-role", has_item(yaml_get(r->spec, "roles"), "broker") ? "true" : "false"},
		{NULL, NULL},
	};
	w->selector = selector_for(r, own, COUNT_OF(own));
	w->rules.labels = with_labels(r, roles, kafka_labels(r, own->value, r->name, template));
	read_pod_rules(&r->m->arena, yaml_get(template, "pod"), &w->rules);
	add_racks(r, w, kafka_spec);
	set_requests(r, w, r->spec);
	set_system(w, controls ? "kraft" : "kafka", controls ? NEEDS_MAJORITY : NEEDS_DATA,
	           own_template || !common ? "spec.template.pod" :
	                                     "a copy of the Kafka resource's template in spec.template.pod");
	w->part_of = cluster;
	w->task = controls ? "controller" : "broker";
	w->group_selector = selector_for(r, group, COUNT_OF(group));
}

static void read_kafka_part(const struct resource *r, const char *part, const char *system,
                            enum member_need need)
{
	const struct yaml_node *spec = yaml_get(r->spec, part);
	const struct yaml_node *replicas = yaml_get(spec, "replicas");
	const struct yaml_node *template = yaml_get(spec, "template");
	const char *name = arena_printf(&r->m->arena, "%s-%s", r->name, part);

	if (!yaml_text(replicas))
		return;
	if (!yaml_get(spec, "storage")) {
		report_missing_key(r, arena_printf(&r->m->arena, "%s.storage", part));
		return;
	}
	struct workload *w = add_workload(r, name, replicas, 0);
	w->rules.labels = kafka_labels(r, r->name, part, template);
	w->rules.labels = add_label(&r->m->arena, "strimzi.io/name", name, w->rules.labels);
	w->selector = selector_of(r, "strimzi.io/name", name);
	read_pod_rules(&r->m->arena, yaml_get(template, "pod"), &w->rules);
	add_racks(r, w, spec);
	set_requests(r, w, spec);
	set_system(w, system, need, arena_printf(&r->m->arena, "spec.%s.template.pod", part));
}

/*
 * Strimzi ignores the replicas of brokers if there are node pools, and ZooKeeper in KRaft mode. Old
 * versions required both in every resource, so many still have them.
 */
static void read_kafka(const struct resource *r)
{
	struct arena *a = &r->m->arena;

	if (!has_annotation(r, "strimzi.io/node-pools", "enabled") && !has_kafka_pool(r, NULL))
		read_kafka_part(r, "kafka", "kafka", NEEDS_DATA);
	add_operator_budget(r, selector_of(r, "strimzi.io/name", arena_printf(a, "%s-kafka", r->name)),
	                    yaml_path(r->spec, "kafka.template.podDisruptionBudget.maxUnavailable"),
	                    "1");
	if (!yaml_get(r->spec, "zookeeper") || has_annotation(r, "strimzi.io/kraft", "enabled") ||
	    has_kafka_pool(r, "controller"))
		return;
	read_kafka_part(r, "zookeeper", "zookeeper", NEEDS_MAJORITY);
	add_operator_budget(r, selector_of(r, "strimzi.io/name",
	                                   arena_printf(a, "%s-zookeeper", r->name)),
	                    yaml_path(r->spec, "zookeeper.template.podDisruptionBudget.maxUnavailable"),
	                    "1");
}

/* ---- TiDB ---- */

/* Parts without data can run on any number of pods. */
static const struct { const char *name, *system; enum member_need need; } parts[] = {
	{"pd", "pd", NEEDS_MAJORITY}, {"tikv", "tikv", NEEDS_DATA}, {"tidb", NULL, NEEDS_ONE},
	{"tiflash", NULL, NEEDS_ONE}, {"ticdc", NULL, NEEDS_ONE}, {"tiproxy", NULL, NEEDS_ONE},
};

/* A value of a part, or else that of the cluster. */
static const struct yaml_node *find_value(const struct resource *r, const struct yaml_node *part,
                                          const char *key)
{
	const struct yaml_node *own = yaml_get(part, key);

	return own && own->first ? own : yaml_get(r->spec, key);
}

static void read_part(const struct resource *r, size_t number)
{
	const char *name = parts[number].name;
	const struct yaml_node *part = yaml_get(r->spec, name);
	const struct yaml_node *replicas = yaml_get(part, "replicas");
	const struct label_pair pairs[] = {
		{"app.kubernetes.io/instance", r->name}, {"app.kubernetes.io/component", name},
		{"app.kubernetes.io/name", "tidb-cluster"},
		{"app.kubernetes.io/managed-by", "tidb-operator"}, {NULL, NULL},
	};
	struct arena *a = &r->m->arena;

	if (!yaml_text(replicas))
		return;
	struct workload *w = add_workload(r, arena_printf(a, "%s-%s", r->name, name), replicas, 0);
	w->rules.labels = with_labels(r, pairs, read_labels(a, yaml_get(part, "labels"), NULL));
	w->selector = selector_for(r, pairs, 2);
	w->rules.node_selector = read_label_selector(a, find_value(r, part, "nodeSelector"));
	read_affinity(a, find_value(r, part, "affinity"), &w->rules);
	read_tolerations(a, find_value(r, part, "tolerations"), &w->rules);
	read_spread_constraints(a, find_value(r, part, "topologySpreadConstraints"), &w->rules);
	/* the operator requires these constraints, and selects the pods of the part */
	for (struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_SPREAD) {
			d->selector = w->selector;
			d->own = COUNTS_ALL_PODS;
			d->required = true;
		}
	set_system(w, parts[number].system, parts[number].need, arena_printf(a, "spec.%s", name));
	w->completes_spread = true;
}

static void read_tidb(const struct resource *r)
{
	/* a patch for Kustomize has no images */
	if (!yaml_get(r->spec, "version") && !yaml_path(r->spec, "pd.baseImage") &&
	    !yaml_path(r->spec, "pd.image")) {
		report_missing_key(r, "version");
		return;
	}
	for (size_t i = 0; i < COUNT_OF(parts); i++)
		read_part(r, i);
}

/* ---- operators ---- */

#define ROOK "ceph.rook.io"

/* ---- CloudNativePG ---- */

static void read_postgres(const struct resource *r)
{
	const struct yaml_node *affinity = yaml_get(r->spec, "affinity");
	const struct yaml_node *key = yaml_get(affinity, "topologyKey");
	const struct label_pair pairs[] = {
		{"cnpg.io/cluster", r->name}, {"cnpg.io/podRole", "instance"}, {NULL, NULL},
	};
	static const char *const poolers[] = {"pooler", NULL};
	const struct match_expression no_pooler = {"cnpg.io/podRole", MATCH_NOT_IN, poolers, NULL};
	struct arena *a = &r->m->arena;
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "instances"), 1);

	w->rules.labels = with_labels(r, pairs, NULL);
	/*
	 * All pods of the cluster but its poolers. Those of Jobs must count: a Job creates the volume
	 * of each instance, which then stays in the zone of the Job.
	 */
	w->selector = selector_of(r, "cnpg.io/cluster", r->name);
	w->selector.first->next = arena_copy(a, &no_pooler, sizeof(no_pooler));
	read_pod_rules(a, affinity, &w->rules); /* nodeSelector and tolerations */
	read_spread_constraints(a, yaml_get(r->spec, "topologySpreadConstraints"), &w->rules);
	read_node_affinity(a, yaml_get(affinity, "nodeAffinity"), &w->rules);
	read_pod_affinity(a, yaml_get(affinity, "additionalPodAntiAffinity"), true, &w->rules);
	read_pod_affinity(a, yaml_get(affinity, "additionalPodAffinity"), false, &w->rules);
	if (!yaml_is(yaml_get(affinity, "enablePodAntiAffinity"), "false"))
		keep_apart(r, w, yaml_text(key) ? key->text : HOST_LABEL,
		           yaml_is(yaml_get(affinity, "podAntiAffinityType"), "required"),
		           affinity ? affinity->pos : w->pos);
	set_requests(r, w, r->spec);
	set_system(w, "cloudnative-pg", NEEDS_ONE, "spec");
	if (!yaml_is(yaml_get(r->spec, "enablePDB"), "false"))
		add_operator_budget(r, selector_of(r, "cnpg.io/cluster", r->name), NULL, "1");
}

/* ---- etcd ---- */

static void read_aenix_etcd(const struct resource *r)
{
	const struct yaml_node *template = yaml_get(r->spec, "podTemplate");
	const struct yaml_node *budget = yaml_path(r->spec, "podDisruptionBudgetTemplate.spec");
	const struct label_pair pairs[] = {
		{"app.kubernetes.io/name", "etcd"}, {"app.kubernetes.io/instance", r->name},
		{"app.kubernetes.io/managed-by", "etcd-operator"}, {NULL, NULL},
	};
	struct arena *a = &r->m->arena;
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "replicas"), 3);

	w->rules.labels =
		with_labels(r, pairs, read_labels(a, yaml_path(template, "metadata.labels"), NULL));
	w->selector = selector_for(r, pairs, 3);
	read_pod_rules(a, yaml_get(template, "spec"), &w->rules);
	set_requests(r, w, yaml_get(template, "spec"));
	set_system(w, "etcd", NEEDS_MAJORITY, "spec.podTemplate.spec");
	if (yaml_get(budget, "minAvailable") || yaml_get(budget, "maxUnavailable"))
		add_written_budget(r, selector_of(r, "app.kubernetes.io/instance", r->name), budget);
	else
		add_budget(r, (struct budget){
			.selector = selector_of(r, "app.kubernetes.io/instance", r->name),
			.min_available = arena_printf(a, "%u", w->result.replicas / 2 + 1),
		});
}

static void read_etcd(const struct resource *r)
{
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "size"), 1);

	set_system(w, "etcd", NEEDS_MAJORITY, NULL);
	w->has_no_rules = true;
}

/* ---- Elastic ---- */

static const struct yaml_node *find_roles(const struct yaml_node *set)
{
	const struct yaml_node *config = yaml_get(set, "config");
	const struct yaml_node *roles = yaml_get(config, "node.roles");

	return roles ? roles : yaml_path(config, "node.roles");
}

/*
 * Whether nodes have a role, such as "master". Without roles, they have all of them. Several roles
 * are for data, such as "data_hot".
 */
static bool has_role(const struct yaml_node *set, const char *role)
{
	const struct yaml_node *roles = find_roles(set), *config = yaml_get(set, "config");
	char old_key[16];

	YAML_EACH(item, roles)
		if (yaml_text(item) && !strncmp(item->text, role, strlen(role)))
			return true;
	snprintf(old_key, sizeof(old_key), "node.%s", role);
	return !roles && !yaml_is(yaml_get(config, old_key), "false") &&
	       !yaml_is(yaml_path(config, old_key), "false");
}

/* Masters vote together. Other nodes can replace each other if they have the same roles. */
static const char *describe_task(const struct resource *r, const struct yaml_node *set)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (has_role(set, "master"))
		return "master";
	YAML_EACH(item, find_roles(set))
		sb_addf(&text, "%s ", yaml_text(item) ? item->text : "");
	return sb_to_arena(&text, &r->m->arena);
}

static void read_elastic_set(const struct resource *r, const struct yaml_node *set)
{
	const struct yaml_node *template = yaml_get(set, "podTemplate");
	const char *set_name = yaml_text(yaml_get(set, "name"));
	const char *name =
		arena_printf(&r->m->arena, "%s-es-%s", r->name, set_name ? set_name : "default");
	bool masters = has_role(set, "master"), has_data = has_role(set, "data");
	const struct label_pair pairs[] = {
		{"elasticsearch.k8s.elastic.co/cluster-name", r->name},
		{"elasticsearch.k8s.elastic.co/statefulset-name", name},
		{"elasticsearch.k8s.elastic.co/node-master", masters ? "true" : "false"},
		{"common.k8s.elastic.co/type", "elasticsearch"}, {NULL, NULL},
	};
	const struct label_pair group[] = {pairs[0], pairs[2]};
	struct workload *w = add_workload(r, name, yaml_get(set, "count"), 0);

	w->rules.labels = with_labels(
		r, pairs, read_labels(&r->m->arena, yaml_path(template, "metadata.labels"), NULL));
	w->selector = selector_for(r, pairs, 2);
	read_pod_rules(&r->m->arena, yaml_get(template, "spec"), &w->rules);
	if (!yaml_path(template, "spec.affinity"))
		keep_apart(r, w, HOST_LABEL, false, set->pos);
	set_requests(r, w, yaml_get(template, "spec"));
	set_system(w, "elasticsearch", masters ? NEEDS_MAJORITY : has_data ? NEEDS_DATA : NEEDS_ONE,
	           "podTemplate.spec of the node set");
	w->count_key = "count";
	w->task = describe_task(r, set);
	w->part_of = r->name;
	w->group_selector = selector_for(r, group, COUNT_OF(group));
}

static void read_elastic(const struct resource *r)
{
	struct selector selector = selector_of(r, "elasticsearch.k8s.elastic.co/cluster-name", r->name);
	const struct yaml_node *budget = yaml_get(r->spec, "podDisruptionBudget");

	YAML_EACH(set, yaml_get(r->spec, "nodeSets"))
		read_elastic_set(r, set);
	if (budget) /* an empty one turns the default off */
		add_written_budget(r, selector, yaml_get(budget, "spec"));
	else
		add_operator_budget(r, selector, NULL, "1");
}

/* ---- K8ssandra ---- */

/* Each rack has as many pods as the others, and can have a zone of its own. */
static void tie_racks(const struct resource *r, struct workload *w, const struct yaml_node *racks)
{
	CLEANUP(vec_release) name_list values = {0};
	const char *key = NULL;

	YAML_EACH(rack, racks) {
		const struct label *labels =
			read_labels(&r->m->arena, yaml_get(rack, "nodeAffinityLabels"), NULL);

		if (!labels || labels->next || (key && strcmp(key, labels->key) != 0))
			return;
		VEC_EACH(value, &values)
			if (!strcmp(*value, labels->value))
				return;
		key = labels->key;
		vec_push(&values, labels->value);
	}
	divide_evenly(r, w, key, &values, racks);
}

static void read_cassandra(const struct resource *r)
{
	const struct yaml_node *all_soft = yaml_path(r->spec, "cassandra.softPodAntiAffinity");

	YAML_EACH(c, yaml_path(r->spec, "cassandra.datacenters")) {
		const struct yaml_node *racks = yaml_get(c, "racks");
		const struct yaml_node *soft = yaml_get(c, "softPodAntiAffinity");
		const char *center = yaml_text(yaml_path(c, "metadata.name"));
		const char *name = arena_printf(&r->m->arena, "%s-%s", r->name, center ? center : "dc");
		const struct label_pair pairs[] = {
			{"cassandra.datastax.com/cluster", r->name},
			{"cassandra.datastax.com/datacenter", center ? center : "dc"}, {NULL, NULL},
		};
		struct workload *w = add_workload(r, name, yaml_get(c, "size"), 0);

		w->rules.labels = with_labels(r, pairs, NULL);
		w->selector = selector_for(r, pairs, 2);
		w->has_racks = true;
		if (!yaml_is(yaml_text(soft) ? soft : all_soft, "true"))
			keep_apart(r, w, HOST_LABEL, true, c->pos);
		tie_racks(r, w, racks ? racks : yaml_path(r->spec, "cassandra.racks"));
		set_requests(r, w, yaml_get(c, "resources") ? c : yaml_get(r->spec, "cassandra"));
		set_system(w, "cassandra", NEEDS_DATA, NULL);
	}
}

/* ---- RabbitMQ ---- */

static void read_rabbitmq(const struct resource *r)
{
	const struct yaml_node *set = yaml_path(r->spec, "override.statefulSet.spec");
	const struct yaml_node *other_replicas = yaml_get(set, "replicas");
	const struct yaml_node *replicas =
		yaml_text(other_replicas) ? other_replicas : yaml_get(r->spec, "replicas");
	const struct label_pair pairs[] = {
		{"app.kubernetes.io/name", r->name}, {"app.kubernetes.io/component", "rabbitmq"},
		{"app.kubernetes.io/part-of", "rabbitmq"}, {NULL, NULL},
	};
	struct arena *a = &r->m->arena;
	struct workload *w = add_workload(r, arena_printf(a, "%s-server", r->name), replicas, 1);

	w->rules.labels =
		with_labels(r, pairs, read_labels(a, yaml_path(set, "template.metadata.labels"), NULL));
	w->selector = selector_for(r, pairs, 1);
	read_pod_rules(a, yaml_path(set, "template.spec"), &w->rules);
	read_affinity(a, yaml_get(r->spec, "affinity"), &w->rules);
	read_tolerations(a, yaml_get(r->spec, "tolerations"), &w->rules);
	/*
	 * The operator merges its own preference for different zones with a constraint for zones, which
	 * then gets its selector.
	 */
	for (struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_SPREAD && d->selector.missing && !strcmp(d->key, ZONE_LABEL)) {
			d->selector = w->selector;
			d->own = COUNTS_ALL_PODS;
		}
	set_requests(r, w, r->spec);
	set_system(w, "rabbitmq-quorum", NEEDS_DATA, "spec.override.statefulSet.spec.template.spec");
}

/* ---- CockroachDB ---- */

/* An operator that was installed as documented ignores these keys. */
static void report_disabled_rules(const struct resource *r)
{
	static const struct { const char *key, *gate; } rules[] = {
		{"affinity", "AffinityRules"}, {"topologySpreadConstraints", "TopologySpreadRules"},
	};
	struct diag_list *diags = r->m->files.at[r->file].diags;

	for (size_t i = 0; i < COUNT_OF(rules); i++) {
		const struct yaml_node *node = yaml_get(r->spec, rules[i].key);
		struct diag *d;

		if (!node || !node->first)
			continue;
		d = diag_add(diags, "FL605", SEVERITY_NOTE, node->pos,
		             "the operator of '%s' ignores '%s' unless that is enabled", r->name, rules[i].key);
		d->service = r->name;
		diag_hint(diags, d, "start the operator with -feature-gates=%s=true", rules[i].gate);
	}
}

static void read_cockroach(const struct resource *r)
{
	const struct yaml_node *nodes = yaml_get(r->spec, "nodes");
	const struct yaml_node *least = yaml_get(r->spec, "minAvailable");
	const struct label_pair pairs[] = {
		{"app.kubernetes.io/name", "cockroachdb"}, {"app.kubernetes.io/instance", r->name},
		{"app.kubernetes.io/component", "database"}, {NULL, NULL},
	};
	struct arena *a = &r->m->arena;

	if (!nodes) { /* a patch for Kustomize, or a cluster of another operator */
		report_unchecked_resource(r);
		return;
	}
	struct workload *w = add_workload(r, r->name, nodes, 3);
	w->rules.labels =
		with_labels(r, pairs, read_labels(a, yaml_get(r->spec, "additionalLabels"), NULL));
	w->selector = selector_for(r, pairs, 3);
	read_pod_rules(a, r->spec, &w->rules);
	set_requests(r, w, r->spec);
	set_system(w, "cockroachdb", NEEDS_DATA, "spec");
	report_disabled_rules(r);
	if (yaml_text(least))
		add_written_budget(r, w->selector, r->spec);
	else
		add_operator_budget(r, w->selector, yaml_get(r->spec, "maxUnavailable"), "1");
}

/* ---- all of them ---- */

static const struct {
	const char *kind, *group;
	const char *required; /* a key that only patches for Kustomize omit, or NULL */
	void (*read)(const struct resource *r);
} kinds[] = {
	{"KafkaNodePool", STRIMZI, "storage", read_kafka_pool},
	{"Kafka", STRIMZI, NULL, read_kafka},
	{"Cluster", "postgresql.cnpg.io", "storage", read_postgres},
	{"EtcdCluster", "etcd.aenix.io", NULL, read_aenix_etcd},
	{"EtcdCluster", "operator.etcd.io", "version", read_etcd},
	{"Elasticsearch", "elasticsearch.k8s.elastic.co", "version", read_elastic},
	{"K8ssandraCluster", "k8ssandra.io", NULL, read_cassandra},
	{"RabbitmqCluster", "rabbitmq.com", NULL, read_rabbitmq},
	{"TidbCluster", "pingcap.com", NULL, read_tidb},
	{"CrdbCluster", "crdb.cockroachlabs.com", NULL, read_cockroach},
	{"CephCluster", ROOK, NULL, read_ceph_cluster},
	{"CephBlockPool", ROOK, NULL, read_ceph_pool},
	{"CephFilesystem", ROOK, NULL, read_ceph_filesystem},
	{"CephObjectStore", ROOK, NULL, read_ceph_store},
	{"CephObjectZone", ROOK, NULL, read_ceph_store},
};

bool is_operator_resource(const char *kind, const char *group)
{
	ARRAY_EACH(k, kinds, COUNT_OF(kinds))
		if (!strcmp(kind, k->kind) && (!group || !strcmp(group, k->group)))
			return true;
	return false;
}

void read_operator_resource(const struct resource *r)
{
	size_t first = r->m->workloads.len;

	ARRAY_EACH(k, kinds, COUNT_OF(kinds)) {
		if (strcmp(r->kind, k->kind) != 0 || strcmp(r->group, k->group) != 0)
			continue;
		if (k->required && !yaml_get(r->spec, k->required))
			report_missing_key(r, k->required);
		else
			k->read(r);
	}
	/* Annotations of a resource are about all of its workloads, from number `first` on. */
	struct workload set = {0};

	if (first < r->m->workloads.len)
		read_annotations(r, yaml_get(r->node, "metadata"), &set);
	for (size_t i = first; i < r->m->workloads.len; i++) {
		struct workload *w = &r->m->workloads.at[i];

		w->survive = set.survive;
		w->result.system = set.system_is_set ? set.result.system : w->result.system;
		w->system_pos = set.system_pos;
		w->system_is_set = set.system_is_set;
	}
}
