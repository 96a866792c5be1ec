/* rabbitmq - clusters of the RabbitMQ operator */
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

void read_rabbitmq(const struct resource *r)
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

	w->rules.labels = with_labels(r, pairs,
	                              read_labels(a, yaml_path(set, "template.metadata.labels")));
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
