/* twin_scheduler - see twin_scheduler.h */
#include "reference/twin_scheduler.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/table.h"

/* ---- plans ---- */

static void make_rule(struct planned_rule *rule, const struct scheduler_plan *p, struct rng *r)
{
	static const char *const keys[] = {"zone", "zone", "zone", "host", "host", "rack"};

	*rule = (struct planned_rule){
		.kind = rng_percent(r, 65) ? PLANNED_SPREAD : rng_percent(r, 80) ? PLANNED_APART : PLANNED_TOGETHER,
		.key = keys[rng_below(r, 6)], .skew = 1 + rng_below(r, 3), .min_domains = rng_percent(r, 25) ? 1 + rng_below(r, 4) : 0,
		.required = rng_percent(r, 85), .matches = rng_percent(r, 90), .ignores_affinity = rng_percent(r, 20),
		.honors_taints = rng_percent(r, 25), .per_revision = p->deployment && rng_percent(r, 20),
	};
	rule->is_empty = rule->matches && rng_percent(r, 8);
}

void scheduler_plan_make(struct scheduler_plan *p, struct rng *r)
{
	uint32_t zones = 1 + rng_below(r, 4);

	*p = (struct scheduler_plan){
		.nnodes = 1 + rng_below(r, PLAN_NODES), .replicas = 1 + rng_below(r, 4), .deployment = rng_percent(r, 30),
		.majority = rng_percent(r, 60), .nrules = rng_below(r, PLAN_RULES + 1),
	};
	for (uint32_t i = 0; i < p->nnodes; i++)
		p->nodes[i] = (struct planned_node){
			.zone = rng_percent(r, 4) ? 0 : 1 + rng_below(r, zones), .rack = rng_percent(r, 10) ? 0 : 1 + rng_below(r, 3),
			.tainted = rng_percent(r, 10), .selected = rng_percent(r, 88),
		};
	if (p->deployment) {
		p->surge = rng_below(r, 3);
		p->unavailable = p->surge ? rng_below(r, 2) : 1;
	} else if (rng_percent(r, 35)) {
		p->volume = (enum planned_volume)(1 + rng_below(r, 4));
	}
	for (uint32_t i = 0; i < p->nrules; i++)
		make_rule(&p->rules[i], p, r);
	p->others = rng_percent(r, 25) ? 1 + rng_below(r, 2) : 0;
	if (p->replicas > 1 && !p->volume && rng_percent(r, 20))
		p->peak = p->replicas + 1 + rng_below(r, 2);
	if (p->volume == PLANNED_DISK && rng_percent(r, 40))
		p->closed_zone = 1 + rng_below(r, zones);
	if (!p->volume && rng_percent(r, 3))
		p->node_name = 1 + rng_below(r, p->nnodes);
}

static const char *label_of(const char *key)
{
	return !strcmp(key, "zone") ? "topology.kubernetes.io/zone" :
	       !strcmp(key, "host") ? "kubernetes.io/hostname" : "example.net/rack";
}

void sb_add_planned_nodes(struct strbuf *sb, const struct scheduler_plan *p)
{
	sb_add(sb, "apiVersion: v1\nkind: List\nitems:\n");
	for (uint32_t i = 0; i < p->nnodes; i++) {
		const struct planned_node *n = &p->nodes[i];

		sb_addf(sb, "- {apiVersion: v1, kind: Node, metadata: {name: n%u, labels: {kubernetes.io/hostname: n%u", i, i);
		if (n->zone)
			sb_addf(sb, ", topology.kubernetes.io/zone: z%u", n->zone);
		if (n->rack)
			sb_addf(sb, ", example.net/rack: r%u", n->rack);
		sb_addf(sb, ", pool: %s}}, spec: {%s}}\n", n->selected ? "data" : "other",
		        n->tainted ? "taints: [{key: own, effect: NoSchedule}]" : "");
	}
}

static void add_selector(struct strbuf *sb, const struct planned_rule *rule)
{
	if (rule->is_empty && !rule->own_only)
		sb_add(sb, "labelSelector: {}");
	else
		sb_addf(sb, "labelSelector: {matchLabels: {%s: %s}}", rule->own_only ? "name" : "app", rule->matches ? "db" : "none");
	if (rule->per_revision)
		sb_add(sb, ", matchLabelKeys: [pod-template-hash]");
}

static void add_spread(struct strbuf *sb, const struct planned_rule *rule)
{
	sb_addf(sb, "      - {maxSkew: %u, topologyKey: %s, whenUnsatisfiable: %s", rule->skew, label_of(rule->key),
	        rule->required ? "DoNotSchedule" : "ScheduleAnyway");
	if (rule->min_domains)
		sb_addf(sb, ", minDomains: %u", rule->min_domains);
	sb_addf(sb, "%s%s, ", rule->ignores_affinity ? ", nodeAffinityPolicy: Ignore" : "",
	        rule->honors_taints ? ", nodeTaintsPolicy: Honor" : "");
	add_selector(sb, rule);
	sb_add(sb, "}\n");
}

static void add_affinity(struct strbuf *sb, const struct scheduler_plan *p, enum planned_kind kind, bool required)
{
	bool any = false;

	for (uint32_t i = 0; i < p->nrules; i++) {
		const struct planned_rule *rule = &p->rules[i];

		if (rule->kind != kind || rule->required != required)
			continue;
		if (!any)
			sb_addf(sb, "          %sDuringSchedulingIgnoredDuringExecution:\n", required ? "required" : "preferred");
		any = true;
		sb_addf(sb, "          - %s{topologyKey: %s, ", required ? "" : "{weight: 1, podAffinityTerm: ", label_of(rule->key));
		add_selector(sb, rule);
		sb_addf(sb, "}%s\n", required ? "" : "}");
	}
}

static bool has_kind(const struct scheduler_plan *p, enum planned_kind kind)
{
	for (uint32_t i = 0; i < p->nrules; i++)
		if (p->rules[i].kind == kind)
			return true;
	return false;
}

static void add_allowed_zones(struct strbuf *sb, const struct scheduler_plan *p)
{
	if (!p->closed_zone)
		return;
	sb_add(sb, ", allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [none");
	for (uint32_t zone = 1; zone <= PLAN_NODES; zone++)
		if (zone != p->closed_zone)
			sb_addf(sb, ", z%u", zone);
	sb_add(sb, "]}]}]");
}

void sb_add_planned_manifest(struct strbuf *sb, const struct scheduler_plan *p)
{
	static const char *const classes[] = {
		[PLANNED_DISK] = "provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer",
		[PLANNED_EARLY_DISK] = "provisioner: ebs.csi.aws.com, volumeBindingMode: Immediate",
		[PLANNED_LOCAL_DISK] = "provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer",
		[PLANNED_EARLY_LOCAL_DISK] = "provisioner: kubernetes.io/no-provisioner",
	};
	static const char *const parts[] = {[PLANNED_APART] = "podAntiAffinity", [PLANNED_TOGETHER] = "podAffinity"};

	sb_addf(sb, "apiVersion: apps/v1\nkind: %s\nmetadata: {name: db}\nspec:\n  replicas: %u\n",
	        p->deployment ? "Deployment" : "StatefulSet", p->replicas);
	if (p->deployment)
		sb_addf(sb, "  strategy: {rollingUpdate: {maxSurge: %u, maxUnavailable: %u}}\n", p->surge, p->unavailable);
	if (p->volume)
		sb_add(sb, "  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: disk}}]\n");
	sb_addf(sb, "  selector: {matchLabels: {name: db}}\n  template:\n    metadata: {labels: {app: db, name: db}}\n    spec:\n      containers: [{name: db, image: %s}]\n"
	            "      nodeSelector: {pool: data}\n", p->majority ? "etcd" : "nginx");
	if (p->node_name)
		sb_addf(sb, "      nodeName: n%u\n", p->node_name - 1);
	if (has_kind(p, PLANNED_SPREAD))
		sb_add(sb, "      topologySpreadConstraints:\n");
	for (uint32_t i = 0; i < p->nrules; i++)
		if (p->rules[i].kind == PLANNED_SPREAD)
			add_spread(sb, &p->rules[i]);
	if (has_kind(p, PLANNED_APART) || has_kind(p, PLANNED_TOGETHER))
		sb_add(sb, "      affinity:\n");
	for (enum planned_kind kind = PLANNED_APART; kind <= PLANNED_TOGETHER; kind++) {
		if (!has_kind(p, kind))
			continue;
		sb_addf(sb, "        %s:\n", parts[kind]);
		add_affinity(sb, p, kind, true);
		add_affinity(sb, p, kind, false);
	}
	if (p->volume) {
		sb_addf(sb, "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, %s", classes[p->volume]);
		add_allowed_zones(sb, p);
		sb_add(sb, "}\n");
	}
	if (p->peak)
		sb_addf(sb, "---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: "
		            "{minReplicas: %u, maxReplicas: %u, scaleTargetRef: {name: db, kind: %s}}}\n", p->replicas, p->peak,
		        p->deployment ? "Deployment" : "StatefulSet");
	if (p->others)
		sb_addf(sb, "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: other}\nspec: {replicas: %u, selector: "
		            "{matchLabels: {name: other}}, template: {metadata: {labels: {app: db, name: other}}}}\n", p->others);
}

/* ---- one pod after the other ---- */

enum { ABSENT = 254, ANYWHERE = 255, PRESENT_ALL = 255 };

struct twin_pod {
	uint8_t exists; /* 0: the slot is free */
	uint8_t node;   /* ABSENT: it waits */
	uint8_t new;
	uint8_t zone, host; /* where its volume is, or ANYWHERE */
};

struct twin_state {
	struct twin_pod pods[PLAN_PODS];
	uint8_t away, removed, updating;
};

struct twin_scheduler {
	const struct scheduler_plan *p;
	uint32_t needs;
	uint32_t kept; /* pods that are left when an autoscaler scales down; 0: all */
	const uint32_t *asked;
	VEC(struct twin_state) states;
	struct table seen;
	VEC(uint32_t) settled;
	bool first;
	struct twin_answer ret;
};

#define TWIN_STATES 200000u

static int compare_pods(const void *a, const void *b)
{
	return memcmp(b, a, sizeof(struct twin_pod));
}

static void add_state(struct twin_scheduler *s, struct twin_state next)
{
	uint64_t hash;

	qsort(next.pods, PLAN_PODS, sizeof(*next.pods), compare_pods);
	hash = hash_bytes(&next, sizeof(next));
	TABLE_EACH(at, &s->seen, hash)
		if (!memcmp(&s->states.at[table_value(&s->seen, at)], &next, sizeof(next)))
			return;
	if (s->states.len == TWIN_STATES) {
		s->ret.given_up = true;
		return;
	}
	table_add(&s->seen, hash, (uint32_t)s->states.len);
	vec_push(&s->states, next);
}

/* The domain of a node, or 0. */
static uint32_t domain_of(const struct scheduler_plan *p, const char *key, uint32_t node)
{
	return !strcmp(key, "zone") ? p->nodes[node].zone : !strcmp(key, "rack") ? p->nodes[node].rack : node + 1;
}

/* Nodes without the key of any required constraint don't count. */
static bool has_keys(const struct scheduler_plan *p, uint32_t node)
{
	for (uint32_t i = 0; i < p->nrules; i++)
		if (p->rules[i].kind == PLANNED_SPREAD && p->rules[i].required && !domain_of(p, p->rules[i].key, node))
			return false;
	return true;
}

static bool counts_node(const struct twin_scheduler *s, const struct twin_state *now, const struct planned_rule *rule,
                        uint32_t node)
{
	const struct planned_node *n = &s->p->nodes[node];

	if (now->away == node && (now->removed || rule->honors_taints))
		return false;
	return has_keys(s->p, node) && (n->selected || rule->ignores_affinity) && (!n->tainted || !rule->honors_taints);
}

static uint32_t pods_in(const struct twin_scheduler *s, const struct twin_state *now, const struct planned_rule *rule,
                        uint32_t domain, const struct twin_pod *pod, bool all_nodes)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < PLAN_PODS; i++) {
		const struct twin_pod *other = &now->pods[i];

		if (!other->exists || other->node == ABSENT || !rule->matches)
			continue;
		if (rule->per_revision && other->new != pod->new)
			continue;
		n += domain_of(s->p, rule->key, other->node) == domain &&
		     (all_nodes || counts_node(s, now, rule, other->node));
	}
	return n;
}

#define TWIN_DOMAINS (PLAN_NODES + 1)

/* `others`: pods of another workload by domain. */
static bool spread_fits(const struct twin_scheduler *s, const struct twin_state *now, const struct planned_rule *rule,
                        uint32_t node, const struct twin_pod *pod, const uint32_t others[TWIN_DOMAINS])
{
	uint32_t least = UINT32_MAX, domains = 0, seen = 0;
	uint32_t own = domain_of(s->p, rule->key, node);

	for (uint32_t i = 0; i < s->p->nnodes; i++) {
		uint32_t domain = domain_of(s->p, rule->key, i), pods;

		if (!counts_node(s, now, rule, i) || seen >> domain & 1)
			continue;
		seen |= 1u << domain;
		domains++;
		pods = pods_in(s, now, rule, domain, pod, false) + others[domain];
		least = pods < least ? pods : least;
	}
	if (domains < rule->min_domains)
		least = 0;
	return pods_in(s, now, rule, own, pod, false) + others[own] + rule->matches <= rule->skew + least;
}

/* Tries all domains for the pods of the other workload, which can move at any time. */
static bool spread_accepts(const struct twin_scheduler *s, const struct twin_state *now, const struct planned_rule *rule,
                           uint32_t node, const struct twin_pod *pod, uint32_t others[TWIN_DOMAINS], uint32_t left)
{
	bool accepts = !left && spread_fits(s, now, rule, node, pod, others);

	for (uint32_t domain = 0; left && !accepts && domain < TWIN_DOMAINS; domain++) {
		others[domain]++;
		accepts = spread_accepts(s, now, rule, node, pod, others, left - 1);
		others[domain]--;
	}
	return accepts;
}

static uint32_t counted_others(const struct twin_scheduler *s, const struct planned_rule *rule)
{
	return rule->matches && !rule->per_revision && !rule->own_only ? s->p->others : 0;
}

static bool any_placed(const struct twin_state *now)
{
	for (uint32_t i = 0; i < PLAN_PODS; i++)
		if (now->pods[i].exists && now->pods[i].node != ABSENT)
			return true;
	return false;
}

static bool rule_accepts(const struct twin_scheduler *s, const struct twin_state *now, const struct planned_rule *rule,
                         uint32_t node, const struct twin_pod *pod)
{
	uint32_t domain = domain_of(s->p, rule->key, node), others[TWIN_DOMAINS] = {0};

	if (!rule->required)
		return true;
	if (rule->kind == PLANNED_SPREAD && rule->is_empty && !rule->own_only && !rule->per_revision)
		return domain; /* it counts no pod */
	switch (rule->kind) {
	case PLANNED_SPREAD:
		return domain && spread_accepts(s, now, rule, node, pod, others, counted_others(s, rule));
	case PLANNED_APART: return !domain || !pods_in(s, now, rule, domain, pod, true);
	default:
		return domain && (!rule->matches || !any_placed(now) || pods_in(s, now, rule, domain, pod, true));
	}
}

static bool accepts(const struct twin_scheduler *s, const struct twin_state *now, uint32_t node, const struct twin_pod *pod)
{
	const struct planned_node *n = &s->p->nodes[node];

	if (s->p->node_name) /* only the kubelet checks the pod */
		return node + 1 == s->p->node_name && n->selected && now->away != node;
	if (s->p->closed_zone && (!n->zone || n->zone == s->p->closed_zone))
		return false;
	if (!n->selected || n->tainted || !has_keys(s->p, node) || now->away == node)
		return false;
	if ((pod->host != ANYWHERE && pod->host != node) ||
	    (pod->zone != ANYWHERE && pod->zone != (n->zone ? n->zone : 100 + node)))
		return false;
	for (uint32_t i = 0; i < s->p->nrules; i++)
		if (!rule_accepts(s, now, &s->p->rules[i], node, pod))
			return false;
	return true;
}

static void bind_volume(const struct scheduler_plan *p, struct twin_pod *pod)
{
	const struct planned_node *n = &p->nodes[pod->node];

	if (p->volume == PLANNED_DISK)
		pod->zone = (uint8_t)(n->zone ? n->zone : 100u + pod->node);
	if (p->volume == PLANNED_LOCAL_DISK)
		pod->host = pod->node;
}

static bool place_all(struct twin_scheduler *s, const struct twin_state *now)
{
	bool any = false;

	for (uint32_t i = 0; i < PLAN_PODS; i++)
		for (uint32_t node = 0; node < s->p->nnodes; node++) {
			struct twin_state next = *now;

			if (!now->pods[i].exists || now->pods[i].node != ABSENT || !accepts(s, now, node, &now->pods[i]))
				continue;
			next.pods[i].node = (uint8_t)node;
			bind_volume(s->p, &next.pods[i]);
			add_state(s, next);
			any = true;
		}
	return any;
}

/* Whether a waiting pod has a node while the pods that a spread constraint also counts are in these domains. */
static bool any_fits_beside(const struct twin_scheduler *s, const struct twin_state *now, uint32_t rule,
                            const uint32_t others[TWIN_DOMAINS])
{
	struct scheduler_plan relaxed = *s->p;
	const struct twin_scheduler without = {.p = &relaxed};

	relaxed.rules[rule].skew = 2 * PLAN_PODS;
	for (uint32_t i = 0; i < PLAN_PODS; i++)
		for (uint32_t node = 0; node < s->p->nnodes; node++)
			if (now->pods[i].exists && now->pods[i].node == ABSENT && accepts(&without, now, node, &now->pods[i]) &&
			    spread_fits(s, now, &s->p->rules[rule], node, &now->pods[i], others))
				return true;
	return false;
}

/* Tries all domains for the `left` pods of the other workload. */
static bool spread_closes(const struct twin_scheduler *s, const struct twin_state *now, uint32_t rule,
                          uint32_t others[TWIN_DOMAINS], uint32_t left)
{
	bool closes = !left && !any_fits_beside(s, now, rule, others);

	for (uint32_t domain = 0; left && !closes && domain < TWIN_DOMAINS; domain++) {
		others[domain]++;
		closes = spread_closes(s, now, rule, others, left - 1);
		others[domain]--;
	}
	return closes;
}

/* Whether the other workload can close all domains that a rule leaves for waiting pods. */
static bool others_block(const struct twin_scheduler *s, const struct twin_state *now)
{
	if (s->p->node_name)
		return false;
	for (uint32_t k = 0; k < s->p->nrules; k++) {
		const struct planned_rule *rule = &s->p->rules[k];
		uint32_t open = 0;

		if (rule->kind == PLANNED_SPREAD && rule->required && !rule->is_empty && counted_others(s, rule) &&
		    spread_closes(s, now, k, (uint32_t[TWIN_DOMAINS]){0}, s->p->others))
			return true;
		if (rule->kind != PLANNED_APART || !rule->required || !counted_others(s, rule))
			continue;
		for (uint32_t i = 0; i < PLAN_PODS; i++)
			for (uint32_t node = 0; node < s->p->nnodes; node++)
				if (now->pods[i].exists && now->pods[i].node == ABSENT && accepts(s, now, node, &now->pods[i]))
					open |= 1u << domain_of(s->p, rule->key, node);
		if (!(open & 1) && (uint32_t)__builtin_popcount(open) <= s->p->others)
			return true;
	}
	return false;
}

static void drain_on(struct twin_scheduler *s, const struct twin_state *now)
{
	bool empty = true;

	for (uint32_t i = 0; i < PLAN_PODS; i++) {
		struct twin_state next = *now;

		if (!now->pods[i].exists || now->pods[i].node != now->away)
			continue;
		empty = false;
		next.pods[i].node = ABSENT;
		add_state(s, next);
	}
	if (!empty)
		return;
	struct twin_state next = *now;
	next.removed = true;
	add_state(s, next);
	next.removed = false;
	next.away = PRESENT_ALL;
	add_state(s, next);
}

static uint32_t count(const struct twin_state *now, bool new)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < PLAN_PODS; i++)
		n += now->pods[i].exists && now->pods[i].new == new;
	return n;
}

static struct twin_pod fresh_pod(void)
{
	return (struct twin_pod){.exists = 1, .node = ABSENT, .zone = ANYWHERE, .host = ANYWHERE};
}

/* A pod of the new revision is made when it can be placed, and an old one goes while enough are up. */
static void update_on(struct twin_scheduler *s, const struct twin_state *now)
{
	uint32_t old = count(now, false), new = count(now, true), all = old + new;
	struct twin_pod pod = fresh_pod();
	bool goes_on = all > s->p->replicas - s->p->unavailable;

	pod.new = 1;
	for (uint32_t node = 0; node < s->p->nnodes && new < s->p->replicas && all < s->p->replicas + s->p->surge; node++) {
		struct twin_state next = *now;
		uint32_t slot = 0;

		if (!accepts(s, now, node, &pod))
			continue;
		while (next.pods[slot].exists)
			slot++;
		goes_on = true;
		next.pods[slot] = pod;
		next.pods[slot].node = (uint8_t)node;
		add_state(s, next);
	}
	for (uint32_t i = 0; i < PLAN_PODS && all > s->p->replicas - s->p->unavailable; i++) {
		struct twin_state next = *now;

		if (!now->pods[i].exists || now->pods[i].new)
			continue;
		next.pods[i] = (struct twin_pod){0};
		add_state(s, next);
	}
	s->ret.stuck |= old && !goes_on;
	if (old)
		return;
	struct twin_state next = *now;
	next.updating = false;
	for (uint32_t i = 0; i < PLAN_PODS; i++)
		next.pods[i].new = 0;
	for (uint32_t i = 0; i < PLAN_PODS && new < s->p->replicas; i++) {
		if (next.pods[i].exists)
			continue;
		next.pods[i] = fresh_pod();
		new++;
	}
	add_state(s, next);
}

static void measure(struct twin_scheduler *s, const struct twin_state *now)
{
	uint32_t host[PLAN_NODES] = {0}, zone[256] = {0}, most_host = 0, most_zone = 0, placed = 0;

	for (uint32_t i = 0; i < PLAN_PODS; i++) {
		uint32_t node = now->pods[i].node;

		if (!now->pods[i].exists || node == ABSENT)
			continue;
		uint32_t *in_zone = &zone[s->p->nodes[node].zone ? s->p->nodes[node].zone : 100 + node];
		placed++;
		most_host = ++host[node] > most_host ? host[node] : most_host;
		most_zone = ++*in_zone > most_zone ? *in_zone : most_zone;
	}
	if (s->first) {
		s->ret.first_zone = most_zone > s->ret.first_zone ? most_zone : s->ret.first_zone;
		s->ret.first_host = most_host > s->ret.first_host ? most_host : s->ret.first_host;
		s->ret.pending |= placed < s->p->replicas;
	}
	s->ret.worst_zone = most_zone > s->ret.worst_zone ? most_zone : s->ret.worst_zone;
	s->ret.worst_host = most_host > s->ret.worst_host ? most_host : s->ret.worst_host;
	s->ret.zone_fails |= placed >= s->needs && placed - most_zone < s->needs;
	s->ret.host_fails |= placed >= s->needs && placed - most_host < s->needs;
	s->ret.permits |= !memcmp(host, s->asked, sizeof(host));
}

/* Removes pods from number `first` on in every way, until `left` of them are gone. */
static void scale_down(struct twin_scheduler *s, struct twin_state now, uint32_t first, uint32_t left)
{
	if (!left) {
		measure(s, &now);
		return;
	}
	for (uint32_t i = first; i < PLAN_PODS; i++) {
		struct twin_state next = now;

		next.pods[i] = (struct twin_pod){0};
		if (now.pods[i].exists && now.pods[i].node != ABSENT)
			scale_down(s, next, i + 1, left - 1);
	}
}

/* Pods that never started go first. */
static void measure_kept(struct twin_scheduler *s, const struct twin_state *now)
{
	uint32_t placed = 0;

	for (uint32_t i = 0; i < PLAN_PODS; i++)
		placed += now->pods[i].exists && now->pods[i].node != ABSENT;
	scale_down(s, *now, 0, s->kept && placed > s->kept ? placed - s->kept : 0);
}

static void visit_from(struct twin_scheduler *s, size_t at)
{
	for (; at < s->states.len && !s->ret.given_up; at++) {
		struct twin_state now = s->states.at[at];

		if (now.updating) {
			update_on(s, &now);
			continue;
		}
		bool placed = place_all(s, &now);
		if (now.away != PRESENT_ALL) {
			drain_on(s, &now);
		} else if (!placed || others_block(s, &now)) {
			measure_kept(s, &now);
			vec_push(&s->settled, (uint32_t)at);
		}
	}
}

static uint8_t zone_of(const struct scheduler_plan *p, uint32_t node)
{
	return (uint8_t)(p->nodes[node].zone ? p->nodes[node].zone : 100 + node);
}

/* Whether no zone has two volumes more than another one. */
static bool zones_are_even(const struct scheduler_plan *p, const struct twin_state *start)
{
	uint32_t most = 0, least = UINT32_MAX;

	for (uint32_t node = 0; node < p->nnodes; node++) {
		uint32_t n = 0;

		for (uint32_t i = 0; i < p->replicas; i++)
			n += start->pods[i].zone == zone_of(p, node);
		most = n > most ? n : most;
		least = n < least ? n : least;
	}
	return most - least < 2;
}

static void choose_volumes(struct twin_scheduler *s, struct twin_state *start, uint32_t pod)
{
	if (pod == s->p->replicas) {
		if (s->p->volume == PLANNED_EARLY_LOCAL_DISK || zones_are_even(s->p, start))
			add_state(s, *start);
		return;
	}
	for (uint32_t node = 0; node < s->p->nnodes; node++) {
		if (s->p->volume == PLANNED_EARLY_DISK)
			start->pods[pod].zone = zone_of(s->p, node);
		else
			start->pods[pod].host = (uint8_t)node;
		choose_volumes(s, start, pod + 1);
	}
}

static struct twin_answer play(const struct scheduler_plan *p, uint32_t needs, uint32_t kept,
                               const uint32_t asked[PLAN_NODES])
{
	struct twin_scheduler s = {.p = p, .needs = needs, .kept = kept, .asked = asked, .first = true};
	struct twin_state start = {.away = PRESENT_ALL};

	for (uint32_t i = 0; i < p->replicas; i++)
		start.pods[i] = fresh_pod();
	if (p->volume == PLANNED_EARLY_DISK || p->volume == PLANNED_EARLY_LOCAL_DISK)
		choose_volumes(&s, &start, 0);
	else
		add_state(&s, start);
	visit_from(&s, 0);
	s.first = false;
	for (size_t i = 0; i < s.settled.len && !s.ret.given_up; i++) {
		struct twin_state now = s.states.at[s.settled.at[i]];
		size_t before = s.states.len;

		for (uint32_t node = 0; node < p->nnodes; node++) {
			struct twin_state next = now;

			next.away = (uint8_t)node;
			add_state(&s, next);
		}
		if (p->deployment) {
			struct twin_state next = now;

			next.updating = true;
			for (uint32_t k = 0; k < PLAN_PODS; k++) /* those that never started go first */
				if (next.pods[k].node == ABSENT)
					next.pods[k] = (struct twin_pod){0};
			add_state(&s, next);
		}
		visit_from(&s, before);
	}
	vec_free(&s.states);
	vec_free(&s.settled);
	table_release(&s.seen);
	return s.ret;
}

struct twin_answer twin_schedule(const struct scheduler_plan *p, uint32_t needs, const uint32_t asked[PLAN_NODES])
{
	struct twin_answer all = play(p, needs, 0, asked);
	struct scheduler_plan grown = *p;

	for (grown.replicas = p->replicas + 1; grown.replicas <= p->peak; grown.replicas++) {
		struct twin_answer later = play(&grown, needs, p->replicas, asked);

		all.worst_zone = later.worst_zone > all.worst_zone ? later.worst_zone : all.worst_zone;
		all.worst_host = later.worst_host > all.worst_host ? later.worst_host : all.worst_host;
		all.zone_fails |= later.zone_fails;
		all.host_fails |= later.host_fails;
		all.permits |= later.permits;
		all.given_up |= later.given_up;
	}
	return all;
}
