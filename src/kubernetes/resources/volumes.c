/*
 * volumes - finds where the volumes of a workload keep its pods
 *
 * A disk of a cloud exists in one zone, and a local disk on one node. A pod whose volume has such a
 * disk always returns there. Network file systems, and classes that are not in the input, don't
 * restrict pods here: that permits more placements, never fewer. A class can also exclude nodes,
 * and a disk that all pods mount keeps them together.
 */
#include <fnmatch.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/resources/volumes_p.h"
#include "kubernetes/workloads_p.h"

static const struct { const char *provisioner; enum volume_scope scope; } provisioners[] = {
	{"ebs.csi.aws.com", VOLUME_IN_ZONE}, {"ebs.csi.eks.amazonaws.com", VOLUME_IN_ZONE},
	{"kubernetes.io/aws-ebs", VOLUME_IN_ZONE}, {"pd.csi.storage.gke.io", VOLUME_IN_ZONE},
	{"kubernetes.io/gce-pd", VOLUME_IN_ZONE}, {"disk.csi.azure.com", VOLUME_IN_ZONE},
	{"kubernetes.io/azure-disk", VOLUME_IN_ZONE}, {"cinder.csi.openstack.org", VOLUME_IN_ZONE},
	{"kubernetes.io/cinder", VOLUME_IN_ZONE}, {"diskplugin.csi.alibabacloud.com", VOLUME_IN_ZONE},
	{"vpc.block.csi.ibm.io", VOLUME_IN_ZONE}, {"blockvolume.csi.oraclecloud.com", VOLUME_IN_ZONE},
	{"csi.hetzner.cloud", VOLUME_IN_ZONE}, {"kubernetes.io/no-provisioner", VOLUME_ON_NODE},
	{"rancher.io/local-path", VOLUME_ON_NODE}, {"openebs.io/local", VOLUME_ON_NODE},
	{"local.csi.openebs.io", VOLUME_ON_NODE}, {"zfs.csi.openebs.io", VOLUME_ON_NODE},
	{"topolvm.io", VOLUME_ON_NODE}, {"topolvm.cybozu.com", VOLUME_ON_NODE},
	{"directpv-min-io", VOLUME_ON_NODE}, {"docker.io/hostpath", VOLUME_ON_NODE},
	{"k8s.io/minikube-hostpath", VOLUME_ON_NODE}, {"microk8s.io/hostpath", VOLUME_ON_NODE},
	{"csi.scaleway.com", VOLUME_IN_ZONE},
};

/* Values of parameters, in any case, for which a disk exists in several zones. */
static const struct { const char *key, *pattern; } redundant[] = {
	{"skuName", "*_zrs"},
	{"storageAccountType", "*_zrs"}, /* an old name of skuName */
	{"replication-type", "regional-pd"},
	{"type", "hyperdisk-balanced-high-availability"},
	{"type", "*cloud_regional_disk_auto*"}, /* of Alibaba, perhaps in a list of types */
};

bool has_redundant_disks(const struct yaml_node *parameters)
{
	YAML_EACH(k, parameters)
		for (size_t i = 0; i < COUNT_OF(redundant); i++)
			if (yaml_text(k) && !ascii_casecmp(k->text, redundant[i].key) &&
			    yaml_text(yaml_value_of(k)) &&
			    !fnmatch(redundant[i].pattern, k->value->text, FNM_CASEFOLD))
				return true;
	return false;
}

static enum volume_scope scope_of(const struct storage_class *class)
{
	for (size_t i = 0; i < COUNT_OF(provisioners) && !class->is_redundant; i++)
		if (!strcmp(provisioners[i].provisioner, class->provisioner))
			return provisioners[i].scope;
	return VOLUME_ANYWHERE;
}

/* The closest class for a claim of a workload, or NULL if it isn't known. */
static const struct storage_class *class_of_claim(const struct manifests *m,
                                                  const struct workload *w,
                                                  const struct yaml_node *claim)
{
	const char *name = yaml_text(yaml_path(claim, "spec.storageClassName"));
	const struct storage_class *found = NULL;
	unsigned best = 0, defaults = 0;

	for (const struct storage_class *c = m->classes; c; c = c->next) {
		if ((name ? strcmp(c->name, name) != 0 : !c->is_default) || !can_apply_to(m, c->file, w))
			continue;
		unsigned close = closeness(m, c->file, w->result.file);
		defaults += !name;
		found = close >= best ? c : found;
		best = close > best ? close : best;
	}
	/* the newest of several is the default, and their age isn't known */
	return defaults > 1 ? NULL : found;
}

/* ---- allowedTopologies ---- */

/* Drivers have labels of their own for the zone, which nodes of a size lack. */
static const char *known_key(const struct cluster *c, const char *key)
{
	return *c->size && !fnmatch("*[./]zone", key, 0) ? ZONE_LABEL : key;
}

static struct node_term *read_topology_terms(struct manifests *m, const struct yaml_node *list)
{
	struct node_term *terms = NULL;

	YAML_EACH(item, list) {
		struct node_term term = {.next = terms};

		term.labels.first = read_expressions(&m->arena, yaml_get(item, "matchLabelExpressions"));
		for (struct match_expression *e = term.labels.first; e; e = e->next) {
			e->key = known_key(m->cluster, e->key);
			e->operator = MATCH_IN;
		}
		terms = arena_copy(&m->arena, &term, sizeof(term));
	}
	return terms;
}

static void add_disk_topology(struct manifests *m, struct workload *w,
                              const struct storage_class *c)
{
	if (!c || !yaml_first(c->topologies))
		return;
	const struct disk_topology t = {
		c->name, read_topology_terms(m, c->topologies), w->rules.disk_topologies,
	};

	w->rules.disk_topologies = arena_copy(&m->arena, &t, sizeof(t));
}

/* ---- a claim that all pods mount ---- */

static const struct resource *find_claim(const struct manifests *m, const struct workload *w,
                                         const char *name)
{
	const struct resource *found = NULL;

	VEC_EACH(r, &m->claims)
		if (!strcmp(r->name, name) && may_be_in_namespace(w, r->namespace, r->names_no_namespace) &&
		    can_apply_to(m, r->file, w) &&
		    (!found ||
		     closeness(m, r->file, w->result.file) > closeness(m, found->file, w->result.file)))
			found = r;
	return found;
}

/* A claim template of a StatefulSet replaces the volume with its name. */
static bool is_replaced_by_template(const struct workload *w, const struct yaml_node *volume)
{
	const char *name = yaml_text(yaml_get(volume, "name"));

	YAML_EACH(t, w->claims)
		if (name && yaml_is(yaml_path(t, "metadata.name"), name))
			return true;
	return false;
}

static void add_shared_claim(struct manifests *m, struct workload *w, const char *name)
{
	const struct resource *claim = find_claim(m, w, name);
	const struct storage_class *c = claim ? class_of_claim(m, w, claim->node) : NULL;
	const struct yaml_node *modes = claim ? yaml_get(claim->spec, "accessModes") : NULL;
	bool is_for_many = has_item(modes, "ReadWriteMany") || has_item(modes, "ReadOnlyMany");
	bool is_for_one_pod = has_item(modes, "ReadWriteOncePod");
	enum volume_scope scope = c ? scope_of(c) : VOLUME_ANYWHERE;

	add_disk_topology(m, w, c);
	if (scope == VOLUME_ANYWHERE && is_for_many)
		return;
	/* ReadWriteOnce means one node, and a zonal disk is attached to one at a time */
	if (!is_for_many &&
	    (scope == VOLUME_IN_ZONE || is_for_one_pod || has_item(modes, "ReadWriteOnce")))
		scope = VOLUME_ON_NODE;
	if (!w->shared_claim.name || scope > w->shared_claim.scope || is_for_one_pod)
		w->shared_claim = (struct shared_claim){name, scope, is_for_one_pod};
}

const char *explain_shared_claim(struct arena *a, const struct workload *w)
{
	return arena_printf(
		a,
		"all its pods mount the claim '%s', which %s; give each pod a disk of its "
		"own, or use a network file system with ReadWriteMany",
		w->shared_claim.name,
		w->shared_claim.is_for_one_pod ? "only one pod can use" : "keeps them together");
}

static void keep_together(struct manifests *m, struct workload *w)
{
	bool in_zone = w->shared_claim.scope == VOLUME_IN_ZONE;

	if (w->shared_claim.scope == VOLUME_ANYWHERE || w->result.replicas < 2 ||
	    (in_zone && !m->cluster->nlabeled))
		return;
	add_domain_rule(&m->arena, (struct domain_rule){
		.kind = RULE_TOGETHER, .key = in_zone ? ZONE_LABEL : HOST_LABEL, .required = true,
		.own = COUNTS_ALL_PODS, .selector = w->selector, .pos = w->pos,
	}, &w->rules);
	if (w->shared_claim.is_for_one_pod) /* no second pod meets both rules */
		add_domain_rule(&m->arena,
		                (struct domain_rule){
							.kind = RULE_APART,
							.key = HOST_LABEL,
							.required = true,
							.own = COUNTS_ALL_PODS,
							.selector = w->selector,
							.pos = w->pos,
						},
		                &w->rules);
}

/* ---- all volumes ---- */

void find_volume_scope(struct manifests *m, struct workload *w)
{
	YAML_EACH(t, w->claims) {
		const struct storage_class *c = class_of_claim(m, w, t);
		enum volume_scope scope = c ? scope_of(c) : VOLUME_ANYWHERE;

		add_disk_topology(m, w, c);
		if (scope == VOLUME_ANYWHERE || scope < w->volumes)
			continue;
		w->volumes_first = !c->waits || (scope == w->volumes && w->volumes_first);
		w->volumes = scope;
	}
	YAML_EACH(v, w->mounted) {
		const char *name = yaml_text(yaml_path(v, "persistentVolumeClaim.claimName"));
		const struct yaml_node *own = yaml_path(v, "ephemeral.volumeClaimTemplate");

		if (own)
			add_disk_topology(m, w, class_of_claim(m, w, own));
		if (name && !is_replaced_by_template(w, v))
			add_shared_claim(m, w, name);
	}
	keep_together(m, w);
}

void limit_early_disks(const struct manifests *m, struct workload *w)
{
	if (!w->rules.disk_topologies)
		return;
	VEC_EACH(node, &m->cluster->nodes)
		if (class_without_disks(&w->rules, node))
			w->volumes_first = false;
}

enum volume_scope scope_of_disks(const struct manifests *m, const struct workload *w)
{
	enum volume_scope scope = w->volumes;

	YAML_EACH(t, w->claims) {
		const struct storage_class *c = class_of_claim(m, w, t);
		enum volume_scope own = c ? scope_of(c) : VOLUME_IN_ZONE;

		scope = own > scope ? own : scope;
	}
	YAML_EACH(v, w->mounted)
		if (yaml_get(v, "persistentVolumeClaim") && scope == VOLUME_ANYWHERE)
			scope = VOLUME_IN_ZONE;
	return scope;
}
