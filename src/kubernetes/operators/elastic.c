/* elastic - Elasticsearch clusters of Elastic's operator */
#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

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
	return !roles && !yaml_is_boolean(yaml_get(config, old_key), false) &&
	       !yaml_is_boolean(yaml_path(config, old_key), false);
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
		r, pairs, read_labels(&r->m->arena, yaml_path(template, "metadata.labels")));
	w->selector = selector_for(r, pairs, 2);
	read_pod_rules(&r->m->arena, yaml_get(template, "spec"), &w->rules);
	if (!yaml_path(template, "spec.affinity"))
		keep_apart(r, w, HOST_LABEL, false, set->pos);
	set_requests(r, w, yaml_get(template, "spec"));
	set_system(w, "elasticsearch", masters ? NEEDS_MAJORITY : has_data ? NEEDS_DATA : NEEDS_ONE,
	           "podTemplate.spec of the node set");
	w->has_no_data = !masters && !has_data;
	w->count_key = "count";
	w->task = describe_task(r, set);
	w->part_of = r->name;
	w->group_selector = selector_for(r, group, COUNT_OF(group));
}

void read_elastic(const struct resource *r)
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
