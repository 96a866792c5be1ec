/* k8ssandra - Cassandra datacenters of K8ssandra */
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

/* Each rack has as many pods as the others, and can have a zone of its own. */
static void tie_racks(const struct resource *r, struct workload *w, const struct yaml_node *racks)
{
	CLEANUP(vec_release) word_list values = {0};
	const char *key = NULL;

	YAML_EACH(rack, racks) {
		const struct label *labels = read_labels(&r->m->arena,
		                                         yaml_get(rack, "nodeAffinityLabels"));

		if (!labels || labels->next || (key && strcmp(key, labels->key) != 0))
			return;
		if (word_list_has(&values, labels->value))
			return;
		key = labels->key;
		vec_push(&values, labels->value);
	}
	divide_evenly(r, w, key, &values, racks);
}

void read_cassandra(const struct resource *r)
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
		if (!yaml_is_boolean(yaml_text(soft) ? soft : all_soft, true))
			keep_apart(r, w, HOST_LABEL, true, c->pos);
		tie_racks(r, w, racks ? racks : yaml_path(r->spec, "cassandra.racks"));
		set_requests(r, w, yaml_get(c, "resources") ? c : yaml_get(r->spec, "cassandra"));
		set_system(w, "cassandra", NEEDS_DATA, NULL);
	}
}
