/* pod_rules - reads the scheduling rules of a pod template, and matches them with nodes */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/scheduler/pod_rules_p.h"

#define NAMESPACE_LABEL "kubernetes.io/metadata.name"
#define MAX_SKEW 1000000u

/* ---- which pods of the workload a selector counts ---- */

/* Running pods have the label already. */
static bool is_own_revision(const struct pod_rules *r, const char *key)
{
	return text_is_any_of(key, DEPLOYMENT_REVISION, ROLLOUT_REVISION, STATEFUL_REVISION) &&
	       (label_value(r->labels, key) || text_is_any_of(r->revision_label, key));
}

/*
 * matchLabelKeys: the pod's own values of these labels become part of the selector. A key that the
 * pod lacks is ignored.
 */
static enum own_pods narrow_by_keys(const struct yaml_node *keys, const struct pod_rules *r)
{
	enum own_pods own = COUNTS_ALL_PODS;

	YAML_EACH(k, keys) {
		const char *key = yaml_text(k);

		/* no two pods share these labels, which Kubernetes adds */
		if (text_is_any_of(key, "statefulset.kubernetes.io/pod-name",
		                   "apps.kubernetes.io/pod-index"))
			return COUNTS_NO_POD;
		if (is_own_revision(r, key))
			own = COUNTS_REVISION;
	}
	return own;
}

/* mismatchLabelKeys: pods with the same values are not selected. */
static bool excludes_own_pods(const struct yaml_node *keys, const struct pod_rules *r)
{
	YAML_EACH(k, keys)
		if (yaml_text(k) && (label_value(r->labels, k->text) || is_own_revision(r, k->text)))
			return true;
	return false;
}

/* Adds what matchLabelKeys requires of other pods to a selector. */
static struct selector with_own_values(struct arena *a, const struct yaml_node *keys,
                                       const struct label *labels, struct selector s)
{
	YAML_EACH(k, keys) {
		const char *value = yaml_text(k) ? label_value(labels, k->text) : NULL;
		const char **values = arena_alloc(a, 2 * sizeof(*values));
		struct match_expression e = {k->text, MATCH_IN, values, s.first};

		*values = value;
		if (value)
			s.first = arena_copy(a, &e, sizeof(e));
	}
	return s;
}

void add_domain_rule(struct arena *a, struct domain_rule rule, struct pod_rules *ret)
{
	struct domain_rule **at = &ret->domain_rules;

	while (rule.kind != RULE_SPREAD && *at && (*at)->kind == RULE_SPREAD)
		at = &(*at)->next;
	rule.next = *at;
	*at = arena_copy(a, &rule, sizeof(rule));
}

/* ---- topologySpreadConstraints ---- */

static uint32_t read_number(const struct yaml_node *node, uint32_t otherwise)
{
	const char *text = yaml_text(node);
	unsigned long n = text ? strtoul(text, NULL, 10) : 0;

	return !text || !n ? otherwise : n < MAX_SKEW ? (uint32_t)n : MAX_SKEW;
}

static struct src_pos pos_of(const struct yaml_node *node)
{
	return node ? node->pos : (struct src_pos){0};
}

static void add_constraint(struct arena *a, const struct yaml_node *item, struct pod_rules *ret)
{
	const char *key = yaml_text(yaml_get(item, "topologyKey"));
	const struct yaml_node *mode = yaml_get(item, "whenUnsatisfiable");
	const struct yaml_node *skew = yaml_get(item, "maxSkew");
	const struct yaml_node *keys = yaml_get(item, "matchLabelKeys");
	struct domain_rule c = {
		.kind = RULE_SPREAD, .key = key ? key : "", .max_skew = read_number(skew, 1),
		.min_domains = read_number(yaml_get(item, "minDomains"), 0),
		.required = key && !yaml_is(mode, "ScheduleAnyway"),
		.ignores_affinity = yaml_is(yaml_get(item, "nodeAffinityPolicy"), "Ignore"),
		.honors_taints = yaml_is(yaml_get(item, "nodeTaintsPolicy"), "Honor"),
		.selector = read_selector(a, yaml_get(item, "labelSelector")),
		.pos = item->pos, .mode_pos = pos_of(mode), .skew_pos = pos_of(skew), .written = item,
	};

	if (selector_matches(&c.selector, ret->labels)) {
		c.own = narrow_by_keys(keys, ret);
		c.selector = with_own_values(a, keys, ret->labels, c.selector);
	}
	/* unlike affinity, a constraint with an empty selector counts no pod */
	if (c.own == COUNTS_ALL_PODS && !c.selector.first)
		c.own = COUNTS_NO_POD;
	add_domain_rule(a, c, ret);
}

void read_spread_constraints(struct arena *a, const struct yaml_node *list, struct pod_rules *ret)
{
	YAML_EACH(item, list)
		if (item->kind == YAML_MAPPING)
			add_constraint(a, item, ret);
}

/* ---- affinity to pods ---- */

bool has_item(const struct yaml_node *list, const char *text)
{
	YAML_EACH(item, list)
		if (yaml_is(item, text))
			return true;
	return false;
}

/* Without namespaces and namespaceSelector, a term is about the namespace of the pod. */
bool term_selects_namespace(const struct domain_rule *t, const char *own, const char *namespace)
{
	const struct label name = {NAMESPACE_LABEL, namespace, NULL};

	if (t->namespace_selector.missing && (!t->namespaces || !t->namespaces->first))
		return !strcmp(own, namespace);
	return has_item(t->namespaces, namespace) || selector_matches(&t->namespace_selector, &name);
}

static bool lists_only(const struct yaml_node *list, const char *text)
{
	YAML_EACH(item, list)
		if (!yaml_is(item, text))
			return false;
	return true;
}

void count_own_pods(struct arena *a, const struct pod_rules *r, struct domain_rule *term)
{
	const struct yaml_node *keys = yaml_get(term->written, "matchLabelKeys");

	if (!excludes_own_pods(yaml_get(term->written, "mismatchLabelKeys"), r))
		term->own = narrow_by_keys(keys, r);
	term->selector = with_own_values(a, keys, r->labels, term->selector);
}

static void add_term(struct arena *a, const struct yaml_node *term, bool required, bool apart,
                     struct pod_rules *ret)
{
	const char *key = yaml_text(yaml_get(term, "topologyKey"));
	const struct yaml_node *mismatch = yaml_get(term, "mismatchLabelKeys");
	struct domain_rule t = {
		.kind = apart ? RULE_APART : RULE_TOGETHER, .key = key ? key : "",
		.required = key && required,
		.namespaces = yaml_get(term, "namespaces"),
		.namespace_selector = read_selector(a, yaml_get(term, "namespaceSelector")),
		.selector = read_selector(a, yaml_get(term, "labelSelector")),
		.pos = term->pos, .written = term,
	};
	bool own_labels = selector_matches(&t.selector, ret->labels);

	t.other_namespaces = !t.namespace_selector.missing || !lists_only(t.namespaces, ret->namespace);
	if (own_labels && term_selects_namespace(&t, ret->namespace, ret->namespace))
		count_own_pods(a, ret, &t);
	else
		t.wrong_namespace = own_labels && t.namespace_selector.missing && !mismatch;
	add_domain_rule(a, t, ret);
}

void read_pod_affinity(struct arena *a, const struct yaml_node *affinity, bool apart,
                       struct pod_rules *ret)
{
	const struct yaml_node *required =
		yaml_get(affinity, "requiredDuringSchedulingIgnoredDuringExecution");
	const struct yaml_node *preferred =
		yaml_get(affinity, "preferredDuringSchedulingIgnoredDuringExecution");

	YAML_EACH(t, required)
		add_term(a, t, true, apart, ret);
	YAML_EACH(t, preferred)
		if (yaml_get(t, "podAffinityTerm"))
			add_term(a, yaml_get(t, "podAffinityTerm"), false, apart, ret);
}

/* ---- nodes ---- */

void read_node_affinity(struct arena *a, const struct yaml_node *affinity, struct pod_rules *ret)
{
	const struct yaml_node *terms =
		yaml_path(affinity, "requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms");

	YAML_EACH(t, terms) {
		struct node_term term = {
			.labels = {.first = read_expressions(a, yaml_get(t, "matchExpressions"))},
			.fields = {.first = read_expressions(a, yaml_get(t, "matchFields"))},
			.next = ret->node_terms,
		};

		ret->has_node_terms = true;
		if (term.labels.first || term.fields.first) /* an empty term matches no node */
			ret->node_terms = arena_copy(a, &term, sizeof(term));
	}
}

void read_affinity(struct arena *a, const struct yaml_node *affinity, struct pod_rules *ret)
{
	read_pod_affinity(a, yaml_get(affinity, "podAntiAffinity"), true, ret);
	read_pod_affinity(a, yaml_get(affinity, "podAffinity"), false, ret);
	read_node_affinity(a, yaml_get(affinity, "nodeAffinity"), ret);
}

void read_tolerations(struct arena *a, const struct yaml_node *list, struct pod_rules *ret)
{
	YAML_EACH(item, list) {
		const char *value = yaml_text(yaml_get(item, "value"));
		struct toleration t = {
			.key = yaml_text(yaml_get(item, "key")), .value = value ? value : "",
			.effect = yaml_text(yaml_get(item, "effect")),
			.exists = yaml_is(yaml_get(item, "operator"), "Exists"),
			.expires = yaml_text(yaml_get(item, "tolerationSeconds")) != NULL,
			.pos = item->pos, .next = ret->tolerations,
		};

		t.key = t.key && *t.key ? t.key : NULL;
		t.effect = t.effect && *t.effect ? t.effect : NULL;
		ret->tolerations = arena_copy(a, &t, sizeof(t));
	}
}

void read_pod_rules(struct arena *a, const struct yaml_node *spec, struct pod_rules *ret)
{
	ret->node_selector = read_label_selector(a, yaml_get(spec, "nodeSelector"));
	read_affinity(a, yaml_get(spec, "affinity"), ret);
	read_tolerations(a, yaml_get(spec, "tolerations"), ret);
	read_spread_constraints(a, yaml_get(spec, "topologySpreadConstraints"), ret);
}

bool rule_is_enforced(const struct pod_rules *r, const struct domain_rule *rule)
{
	return rule->required && !(r->node_name && rule->written);
}

static bool matches_any_term(const struct node_term *terms, const struct cluster_node *node)
{
	const struct label name = {"metadata.name", node->name, NULL};

	for (const struct node_term *t = terms; t; t = t->next)
		if (selector_matches(&t->labels, node->labels) && selector_matches(&t->fields, &name))
			return true;
	return false;
}

bool node_is_selected(const struct pod_rules *r, const struct cluster_node *node)
{
	return (!r->node_name || !strcmp(r->node_name, node->name)) &&
	       (!r->has_node_terms || matches_any_term(r->node_terms, node)) &&
	       selector_matches(&r->node_selector, node->labels);
}

const char *class_without_disks(const struct pod_rules *r, const struct cluster_node *node)
{
	for (const struct disk_topology *t = r->disk_topologies; t; t = t->next)
		if (!matches_any_term(t->terms, node))
			return t->class;
	return NULL;
}

static bool tolerates(const struct toleration *t, const struct taint *taint)
{
	const char *effect = taint->effect == EFFECT_NO_EXECUTE ? "NoExecute" : "NoSchedule";

	return (!t->effect || !strcmp(t->effect, effect)) &&
	       (t->key ? !strcmp(t->key, taint->key) : t->exists) &&
	       (t->exists || !strcmp(t->value, taint->value));
}

bool taints_are_tolerated(const struct pod_rules *r, const struct cluster_node *node)
{
	for (const struct taint *taint = node->taints; taint; taint = taint->next) {
		const struct toleration *t = r->tolerations;

		if (taint->effect == EFFECT_PREFER_NO_SCHEDULE ||
		    (taint->effect == EFFECT_NO_SCHEDULE && r->node_name))
			continue;
		while (t && !tolerates(t, taint))
			t = t->next;
		if (!t)
			return false;
	}
	return true;
}

const struct toleration *toleration_of_failure(const struct pod_rules *r, enum taint_effect effect)
{
	const struct taint failed = {"node.kubernetes.io/unreachable", "", effect, NULL};

	for (const struct toleration *t = r->tolerations; t; t = t->next)
		if (tolerates(t, &failed) && !(t->expires && effect == EFFECT_NO_EXECUTE))
			return t;
	return NULL;
}

bool node_is_large_enough(const struct pod_rules *r, const struct cluster_node *node)
{
	for (const struct quantity *q = node->allocatable ? r->requests : NULL; q; q = q->next)
		if (q->n > amount_of(node->allocatable, q->resource))
			return false;
	return true;
}
