/* tidb - clusters of the TiDB operator */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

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

#define COPIES_KEY "max-replicas"

/* The value of that key in a TOML text, such as "3\n...", or NULL. */
static const char *find_copies_in_toml(const char *text)
{
	for (const char *at = text; (at = strstr(at, COPIES_KEY)); at += strlen(COPIES_KEY)) {
		const char *before = at, *after = at + strlen(COPIES_KEY);

		while (before > text && !strchr("\n#", before[-1]))
			before--;
		after += strspn(after, "\"' \t");
		if (*after == '=' && (before == text || before[-1] == '\n'))
			return after + 1;
	}
	return NULL;
}

/* PD has the number of copies of each region. Its configuration is TOML or a mapping. */
static struct data_copies read_copies(const struct resource *r)
{
	const struct yaml_node *config = yaml_path(r->spec, "pd.config");
	const char *text = yaml_text(config) ? find_copies_in_toml(config->text) :
	                                       yaml_text(yaml_path(config, "replication." COPIES_KEY));
	unsigned long copies = text ? strtoul(text, NULL, 10) : 0;

	if (!copies || copies > MAX_WORKLOAD_REPLICAS)
		return (struct data_copies){0};
	return (struct data_copies){
		.system = "tikv", .copies = (uint32_t)copies, .quorum = (uint32_t)copies / 2 + 1,
		.source = arena_printf(&r->m->arena, COPIES_KEY " = %lu", copies),
		.fix = copies < 3 ? "set " COPIES_KEY " = 3 in spec.pd.config, or with pd-ctl if it already "
		                    "runs" : NULL,
	};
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
	w->rules.labels = with_labels(r, pairs, read_labels(a, yaml_get(part, "labels")));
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
	if (!strcmp(name, "tikv"))
		w->data = read_copies(r);
}

void read_tidb(const struct resource *r)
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
