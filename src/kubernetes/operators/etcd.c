/* etcd - clusters of the operators for etcd */
#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

void read_aenix_etcd(const struct resource *r)
{
	const struct yaml_node *template = yaml_get(r->spec, "podTemplate");
	const struct yaml_node *budget = yaml_path(r->spec, "podDisruptionBudgetTemplate.spec");
	const struct label_pair pairs[] = {
		{"app.kubernetes.io/name", "etcd"}, {"app.kubernetes.io/instance", r->name},
		{"app.kubernetes.io/managed-by", "etcd-operator"}, {NULL, NULL},
	};
	struct arena *a = &r->m->arena;
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "replicas"), 3);

	w->rules.labels = with_labels(r, pairs, read_labels(a, yaml_path(template, "metadata.labels")));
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

void read_etcd(const struct resource *r)
{
	struct workload *w = add_workload(r, r->name, yaml_get(r->spec, "size"), 1);

	set_system(w, "etcd", NEEDS_MAJORITY, NULL);
	w->has_no_rules = true;
}
