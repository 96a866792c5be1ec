/* strimzi - Kafka and ZooKeeper, by Strimzi */
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/workloads_p.h"

/* Whether a cluster has a node pool; with the role, unless that is NULL. */
static bool has_kafka_pool(const struct resource *kafka, const char *role)
{
	VEC_EACH(r, &kafka->m->operated)
		if (!strcmp(r->kind, "KafkaNodePool") && !strcmp(r->group, STRIMZI) &&
		    find_kafka(r) == kafka &&
		    (!role || has_item(yaml_get(r->spec, "roles"), role)))
			return true;
	return false;
}

/* Returns the labels of a pod template, and then those that Strimzi copies from its resource. */
static const struct label *own_labels(const struct resource *r, const struct yaml_node *pod)
{
	static const char *const not_copied[] = {"app.kubernetes.io/", "kustomize.toolkit.fluxcd.io"};
	const struct yaml_node *written = yaml_path(pod, "metadata.labels");
	const struct label *labels = read_labels(&r->m->arena, written);

	for (const struct label *l = r->labels; l; l = l->next) {
		bool is_copied = !yaml_get(written, l->key);

		ARRAY_EACH(prefix, not_copied, COUNT_OF(not_copied))
			is_copied &= strncmp(l->key, *prefix, strlen(*prefix)) != 0;
		if (is_copied)
			labels = label_new(&r->m->arena, l->key, l->value, labels);
	}
	return labels;
}

/* `part` is "kafka" or "zookeeper". */
static const struct label *kafka_labels(const struct resource *r, const char *cluster,
                                        const char *part, const char *pool,
                                        const struct yaml_node *pod)
{
	const struct label_pair pairs[] = {
		{"strimzi.io/cluster", cluster},
		{"strimzi.io/kind", "Kafka"},
		{"strimzi.io/component-type", part},
		{"strimzi.io/pool-name", pool},
		{"strimzi.io/name", arena_printf(&r->m->arena, "%s-%s", cluster, part)},
		{"app.kubernetes.io/name", part},
		{"app.kubernetes.io/instance", cluster},
		{"app.kubernetes.io/managed-by", "strimzi-cluster-operator"},
		{"app.kubernetes.io/part-of", arena_printf(&r->m->arena, "strimzi-%s", cluster)},
		{NULL, NULL},
	};

	return with_labels(r, pairs, own_labels(r, pod));
}

/* With racks, nodes must have the label. Strimzi doesn't spread the pods over them. */
static void add_racks(const struct resource *r, struct workload *w, const struct yaml_node *kafka)
{
	const struct yaml_node *key = yaml_path(kafka, "rack.topologyKey");
	static const char *const no_values[] = {NULL};
	const struct match_expression has_key = {
		yaml_text(key), MATCH_EXISTS, no_values, w->rules.node_selector.first,
	};

	if (has_key.key)
		w->rules.node_selector.first = arena_copy(&r->m->arena, &has_key, sizeof(has_key));
}

/* Pools with and without controllers are checked apart, but their brokers share the topics. */
static bool has_mixed_brokers(const struct resource *kafka)
{
	bool seen[2] = {false, false}; /* by whether they are controllers, too */

	VEC_EACH(r, &kafka->m->operated) {
		const struct yaml_node *roles = yaml_get(r->spec, "roles");

		if (!strcmp(r->kind, "KafkaNodePool") && has_item(roles, "broker") && find_kafka(r) == kafka)
			seen[has_item(roles, "controller")] = true;
	}
	return seen[0] && seen[1];
}

static void set_topics(struct workload *w, const struct resource *kafka)
{
	w->data = weakest_topics(kafka);
	if (kafka && has_mixed_brokers(kafka) && !has_no_spare_copy(w))
		w->data = (struct data_copies){.system = "kafka", .quorum = 1};
}

/*
 * Returns the pod template that applies to a pool. Since Strimzi 0.49, which added the API v1,
 * templates merge by property. Before, any template of the pool replaced the whole common one.
 */
static const struct yaml_node *pod_template_of(const struct resource *pool,
                                               const struct yaml_node *common_pod)
{
	const struct yaml_node *own = yaml_get(pool->spec, "template");
	const bool merges = strcmp(pool->version, STRIMZI "/v1beta2") != 0;

	return yaml_get(own, "pod") || (own && !merges) ? yaml_get(own, "pod") : common_pod;
}

void read_kafka_pool(const struct resource *r)
{
	const char *cluster = label_value(r->labels, "strimzi.io/cluster");
	const struct resource *kafka = find_kafka(r);
	const struct yaml_node *kafka_spec = kafka ? inherit_from(r, kafka,
	                                                          yaml_get(kafka->spec, "kafka")) :
	                                             NULL;
	const struct yaml_node *common_pod = yaml_path(kafka_spec, "template.pod");
	const struct yaml_node *pod = pod_template_of(r, common_pod);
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
	w->rules.labels = with_labels(r, roles, kafka_labels(r, own->value, "kafka", r->name, pod));
	read_pod_rules(&r->m->arena, pod, &w->rules);
	add_racks(r, w, kafka_spec);
	set_requests(r, w, r->spec);
	set_system(w, controls ? "kraft" : "kafka", controls ? NEEDS_MAJORITY : NEEDS_DATA,
	           pod && pod == common_pod ?
	               "a copy of the Kafka resource's template in spec.template.pod" :
	               "spec.template.pod");
	if (has_item(yaml_get(r->spec, "roles"), "broker"))
		set_topics(w, kafka);
	w->part_of = cluster;
	w->task = controls ? "controller" : "broker";
	w->group_selector = selector_for(r, group, COUNT_OF(group));
}

static void read_kafka_part(const struct resource *r, const char *part, const char *system,
                            enum member_need need)
{
	const struct yaml_node *spec = yaml_get(r->spec, part);
	const struct yaml_node *replicas = yaml_get(spec, "replicas");
	const struct yaml_node *pod = yaml_path(spec, "template.pod");
	const char *name = arena_printf(&r->m->arena, "%s-%s", r->name, part);

	if (!yaml_text(replicas))
		return;
	if (!yaml_get(spec, "storage")) {
		report_missing_key(r, arena_printf(&r->m->arena, "%s.storage", part));
		return;
	}
	struct workload *w = add_workload(r, name, replicas, 0);
	w->rules.labels = kafka_labels(r, r->name, part, part, pod);
	w->selector = selector_of(r, "strimzi.io/name", name);
	read_pod_rules(&r->m->arena, pod, &w->rules);
	add_racks(r, w, spec);
	set_requests(r, w, spec);
	set_system(w, system, need, arena_printf(&r->m->arena, "spec.%s.template.pod", part));
	if (need == NEEDS_DATA)
		set_topics(w, r);
}

/*
 * Strimzi ignores the replicas of brokers if there are node pools, and ZooKeeper in KRaft mode. Old
 * versions required both in every resource, so many still have them.
 */
void read_kafka(const struct resource *r)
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
