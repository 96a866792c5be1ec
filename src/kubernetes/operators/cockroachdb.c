/* cockroachdb - clusters of the CockroachDB operator */
#include "base/mem.h"
#include "base/messages.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/rules/resource_findings_p.h"
#include "kubernetes/workloads_p.h"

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
		d = diag_add(diags, "FL605", SEVERITY_NOTE, node->pos, MSG_OPERATOR_IGNORES, r->name,
		             rules[i].key);
		d->service = r->name;
		diag_hint(diags, d, "start the operator with -feature-gates=%s=true", rules[i].gate);
	}
}

void read_cockroach(const struct resource *r)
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
	w->rules.labels = with_labels(r, pairs, read_labels(a, yaml_get(r->spec, "additionalLabels")));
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
