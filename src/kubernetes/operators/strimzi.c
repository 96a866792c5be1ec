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

/* `part` is "kafka" or "zookeeper". */
static const struct label *kafka_labels(const struct resource *r, const char *cluster,
                                        const char *part, const char *pool,
                                        const struct yaml_node *template)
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
		{NULL, NULL},
	};

	return with_labels(r, pairs,
	                   read_labels(&r->m->arena, yaml_path(template, "pod.metadata.labels")));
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

void read_kafka_pool(const struct resource *r)
{
	const char *cluster = label_value(r->labels, "strimzi.io/cluster");
	const struct resource *kafka = find_kafka(r);
	const struct yaml_node *kafka_spec = kafka ? inherit_from(r, kafka,
	                                                          yaml_get(kafka->spec, "kafka")) :
	                                             NULL;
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
	w->rules.labels = with_labels(r, roles,
	                              kafka_labels(r, own->value, "kafka", r->name, template));
	read_pod_rules(&r->m->arena, yaml_get(template, "pod"), &w->rules);
	add_racks(r, w, kafka_spec);
	set_requests(r, w, r->spec);
	set_system(w, controls ? "kraft" : "kafka", controls ? NEEDS_MAJORITY : NEEDS_DATA,
	           own_template || !common ? "spec.template.pod" :
	                                     "a copy of the Kafka resource's template in spec.template.pod");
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
	const struct yaml_node *template = yaml_get(spec, "template");
	const char *name = arena_printf(&r->m->arena, "%s-%s", r->name, part);

	if (!yaml_text(replicas))
		return;
	if (!yaml_get(spec, "storage")) {
		report_missing_key(r, arena_printf(&r->m->arena, "%s.storage", part));
		return;
	}
	struct workload *w = add_workload(r, name, replicas, 0);
	w->rules.labels = kafka_labels(r, r->name, part, part, template);
	w->selector = selector_of(r, "strimzi.io/name", name);
	read_pod_rules(&r->m->arena, yaml_get(template, "pod"), &w->rules);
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
