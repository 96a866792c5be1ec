/* running_pods - reads the pods of a cluster, as kubectl prints them */
#include <string.h>

#include "base/table.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/pods/workload_kinds.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

/* ---- pods of the same kind ---- */

static uint64_t hash_node(uint64_t hash, const struct yaml_node *node)
{
	if (!node)
		return hash_mix(hash + 1);
	hash = hash_text(hash, node->kind == YAML_TEXT ? node->text : "");
	for (const struct yaml_node *i = node->first; i; i = i->next) {
		hash = hash_node(hash, i);
		hash = node->kind == YAML_MAPPING ? hash_node(hash, i->value) : hash;
	}
	return hash_mix(hash + 2);
}

static uint64_t hash_pod(const struct resource *r, const struct yaml_node *owner,
                         const struct running_pod *pod)
{
	static const char *const rules[] = {
		"affinity", "nodeSelector", "tolerations", "topologySpreadConstraints",
	};
	uint64_t hash = hash_text(pod->has_disk, r->namespace);

	hash = hash_node(hash, yaml_get(owner, "kind"));
	hash = hash_node(hash, owner ? yaml_get(owner, "name") : yaml_path(r->node, "metadata.labels"));
	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++)
		hash = hash_node(hash, yaml_get(r->spec, rules[i]));
	for (const struct quantity *a = pod->requests; a; a = a->next)
		hash = hash_mix(hash_text(hash, a->resource) + (uint64_t)a->n);
	return hash;
}

/* ---- owners ---- */

/* The controller of a pod, or its only owner. */
static const struct yaml_node *find_owner(const struct yaml_node *metadata)
{
	YAML_EACH(o, yaml_get(metadata, "ownerReferences"))
		if (yaml_is_boolean(yaml_get(o, "controller"), true) || !o->next)
			return o;
	return NULL;
}

static void add_kind(const struct resource *r, const struct yaml_node *owner,
                     const struct running_pod *pod)
{
	struct manifests *m = r->m;
	const char *name = owner ? yaml_text(yaml_get(owner, "name")) : r->name;
	struct workload *w = add_workload(r, name, NULL, 0);
	const char *hash = label_value(r->labels, TEMPLATE_HASH_LABEL);

	w->result.kind = owner ? yaml_text(yaml_get(owner, "kind")) : r->kind;
	w->result.name =
		arena_strndup(&m->arena, name, workload_name_length(w->result.kind, name, hash));
	w->pos = w->replicas_pos = r->node->pos;
	read_pod_rules(&m->arena, r->spec, &w->rules);
	w->requests = pod->requests;
	w->has_host_ports = has_host_ports(r->spec);
	w->volumes = pod->has_disk ? VOLUME_IN_ZONE : VOLUME_ANYWHERE;
	find_system_by_image(w, r->spec);
}

/* Pods of these owners are on given nodes, and nothing replaces a pod without an owner. */
static bool is_replaced(const struct yaml_node *owner)
{
	const char *kind = yaml_text(yaml_get(owner, "kind"));

	return kind && yaml_text(yaml_get(owner, "name")) &&
	       !pod_is_bound_to_node(pod_keeper_of(kind, strlen(kind)));
}

/* ---- pods ---- */

static bool has_claim(const struct yaml_node *spec)
{
	YAML_EACH(v, yaml_get(spec, "volumes"))
		if (yaml_get(v, "persistentVolumeClaim"))
			return true;
	return false;
}

/*
 * A pod that is being deleted has a replacement already, unless this has the same name. Then it
 * needs the room again.
 */
static bool is_leaving(const struct resource *r, const struct yaml_node *owner)
{
	const struct workload w = {.result.kind = yaml_text(yaml_get(owner, "kind"))};

	return yaml_path(r->node, "metadata.deletionTimestamp") &&
	       (!is_replaced(owner) || restarts_at_once(&w));
}

static void read_pod(struct resource *r)
{
	const struct yaml_node *metadata = yaml_get(r->node, "metadata"), *owner = find_owner(metadata);
	const struct yaml_node *phase = yaml_path(r->node, "status.phase");
	struct manifests *m = r->m;
	struct running_pod pod = {.workload = NOT_REPLACED};

	uint64_t name = hash_text(hash_text(0, r->namespace), r->name);
	if (!table_add_new(&m->running_names, name)) /* it is in several exports */
		return;
	if (yaml_is(phase, "Succeeded") || yaml_is(phase, "Failed") || is_leaving(r, owner))
		return;
	pod.node = yaml_text(yaml_get(r->spec, "nodeName"));
	pod.requests = requests_of(m, r->file, r->spec);
	pod.has_disk = has_claim(r->spec);
	if (yaml_is(yaml_get(owner, "kind"), "DaemonSet") && yaml_text(yaml_get(owner, "name")))
		table_add(&m->running_daemons,
		          hash_text(hash_text(0, r->namespace), yaml_get(owner, "name")->text), 0);
	if (is_replaced(owner) || (!owner && !pod.node)) { /* it needs a node, now or after a failure */
		pod.workload = table_find_or_add(&m->running_kinds, hash_pod(r, owner, &pod),
		                                 (uint32_t)m->workloads.len);
		if (pod.workload == m->workloads.len) {
			r->labels = read_labels(&m->arena, yaml_get(metadata, "labels"));
			add_kind(r, owner, &pod);
		}
		m->workloads.at[pod.workload].result.replicas++;
	} else {
		uint64_t hash = hash_node(hash_text(0, r->namespace), yaml_get(metadata, "labels"));
		uint32_t next = (uint32_t)m->other_pods.len;

		hash = hash_node(hash, yaml_path(r->spec, "affinity.podAntiAffinity"));
		if (table_find_or_add(&m->other_kinds, hash, next) == next)
			add_other_pods(r, r->node);
	}
	vec_push(&m->running, pod);
}

void read_exported(struct manifests *m, size_t file, const struct yaml_node *document,
                   const struct yaml_node *list)
{
	const struct yaml_node *items = yaml_get(document, "items"), *kind = yaml_get(document, "kind");
	const char *namespace = yaml_text(yaml_path(document, "metadata.namespace"));
	struct resource r = {
		.m = m,
		.node = document,
		.file = file,
		.kind = "Pod",
		.spec = yaml_get(document, "spec"),
		.name = yaml_text(yaml_path(document, "metadata.name")),
		.namespace = namespace ? namespace : "default",
	};

	if (items && !list)
		for (const struct yaml_node *item = items->first; item; item = item->next)
			read_exported(m, file, item, document);
	else if (!r.name || !r.spec)
		return;
	else if (yaml_is(kind, "DaemonSet"))
		read_daemon_set(&r);
	else if (yaml_is(kind, "Pod") || (list && !kind && yaml_is(yaml_get(list, "kind"), "PodList")))
		read_pod(&r);
}
