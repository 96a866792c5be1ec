/* workload_findings - what is wrong with the placement of a single workload */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/messages.h"
#include "base/prose.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/arbiters_p.h"
#include "kubernetes/resources/volumes_p.h"
#include "kubernetes/rules/fixes_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/workloads_p.h"

#define MAX_PODS_NAMED 5u

/* ---- the rule that is too weak ---- */

struct weak_rule { struct src_pos pos; const char *label; };

static struct src_pos first_pos(struct src_pos a, struct src_pos b)
{
	return a.line ? a : b;
}

static struct weak_rule number_of_pods(const struct workload *w)
{
	const bool is_scaled = w->autoscaler && !w->may_have_one_pod;

	return (struct weak_rule){first_pos(w->replicas_pos, w->pos),
	                          is_scaled ? "its autoscaler sets the number of pods" : NULL};
}

static struct weak_rule find_weak_rule(const struct workload *w)
{
	static const char preference[] = "a preference, not a rule";
	static const char others[] = "also counts pods of other workloads";
	struct weak_rule weak = number_of_pods(w);
	const struct domain_rule *s = find_constraint(w);

	if (w->is_ceph_pool && w->rules.domain_rules) /* its failure domain */
		return (struct weak_rule){first_pos(w->rules.domain_rules->pos, weak.pos), NULL};
	if (has_no_spare_copy(w) || w->result.replicas == 1)
		return weak;
	if (s && w->rules.node_name)
		return (struct weak_rule){s->pos, "nodeName bypasses this"};
	if (s && !s->own)
		return (struct weak_rule){s->pos, "doesn't count these pods"};
	if (s && !s->required)
		return (struct weak_rule){first_pos(s->mode_pos, s->pos), preference};
	if (s)
		return (struct weak_rule){
			s->max_skew > 1 ? first_pos(s->skew_pos, s->pos) : s->pos, s->others ? others : NULL,
		};
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_APART && !d->required && d->own &&
		    (is_zone_key(d->key) || is_key_of_level(d->key, w->required)))
			weak = (struct weak_rule){d->pos, preference};
	return weak;
}

/* ---- failures ---- */

struct worst_domain { const char *name; uint32_t pods, placed; };

/* The domain with the most pods of the example. */
static struct worst_domain find_worst_domain(const struct manifests *m, const struct workload *w)
{
	const struct cluster *c = m->cluster;
	CLEANUP(free_pointer) uint32_t *pods = xcalloc(c->nodes.len + 1, sizeof(*pods));
	struct worst_domain worst = {.name = ""};

	for (size_t i = 0; i < c->nodes.len; i++) {
		bool zone = w->required == FAILURE_OF_ZONE;
		size_t domain = zone ? c->nodes.at[i].zone : i;
		const char *name = zone ? c->zones.at[domain] : NULL;

		pods[domain] += w->worst.pods[i];
		worst.placed += w->worst.pods[i];
		if (pods[domain] <= worst.pods)
			continue;
		worst.pods = pods[domain];
		worst.name = name ? name : c->nodes.at[i].name;
	}
	return worst;
}

static const char *members_of(const struct workload *w)
{
	return w->is_ceph_pool ? "replicas" : "pods";
}

/* "etcd-0, etcd-1 and etcd-2 all in eu-a" */
static void add_all_pods(struct strbuf *sb, const struct workload *w, const char *domain)
{
	uint32_t n = w->result.replicas;
	const char *in = w->required == FAILURE_OF_ZONE ? "in" : "on";

	if (n > MAX_PODS_NAMED || strcmp(w->result.kind, "StatefulSet") != 0) {
		if (n == 2)
			sb_addf(sb, "both %s %s %s", members_of(w), in, domain);
		else
			sb_addf(sb, "all %u %s %s %s", n, members_of(w), in, domain);
		return;
	}
	for (uint32_t i = 0; i < n; i++)
		sb_addf(sb, "%s%s-%u", !i ? "" : i + 1 < n ? ", " : " and ", w->result.name, i);
	sb_addf(sb, " %s %s %s", n == 2 ? "both" : "all", in, domain);
}

/* A cloud disk outlives an outage, and so may any other that a claim or an operator provides. */
static bool loses_data_with_nodes(const struct workload *w)
{
	if (w->is_ceph_pool || !has_data(w))
		return false;
	if (w->volumes == VOLUME_ON_NODE)
		return true;
	return w->labels_are_known && !w->claims && !w->shared_claim.name;
}

const char *reason_of_need(struct arena *a, const struct workload *w)
{
	return w->data.source ? arena_printf(a, " (%s)", w->data.source) : "";
}

/* What it takes to reach the worst placement. Empty if the scheduler has no better choice. */
static const char *describe_condition(struct manifests *m, const struct workload *w)
{
	const struct workload_result *r = &w->result;
	const struct domain_rule *s = find_constraint(w);
	uint32_t domains = count_open_domains(m->cluster, &w->rules, w->required);
	bool at_first = r->replicas - r->first[w->required] < r->needs;

	if (w->worst.scaled_down[w->required])
		return arena_printf(&m->arena, " after its autoscaler has scaled down from %u", w->peak);
	if (w->is_ceph_pool || w->shared_claim.scope != VOLUME_ANYWHERE || w->worst.pending ||
	    (uint64_t)(r->replicas - r->needs) * domains < r->replicas)
		return "";
	if (!at_first && w->update.surge && s && s->own == COUNTS_ALL_PODS)
		return " after an update or a drain";
	if (!at_first)
		return " after nodes were drained or replaced";
	if (s && s->required && s->others)
		return " if other pods that its constraint counts run elsewhere";
	return arena_printf(&m->arena, " if the other %ss are full or cordoned",
	                    name_of_level(w->required));
}

static void explain_single_domain(struct manifests *m, const struct workload *w, struct diag *d,
                                  const char *domain)
{
	CLEANUP(sb_release) struct strbuf pods = {0};

	add_all_pods(&pods, w, domain);
	add_why(m, d, "it may end up %s one %s%s: %s", w->required == FAILURE_OF_ZONE ? "in" : "on",
	        name_of_level(w->required), describe_condition(m, w), sb_text(&pods));
	if (!loses_data_with_nodes(w))
		return;
	if (w->claims)
		add_why(m, d, "it can lose its data, which is on local disks");
	else
		add_why(m, d, "it loses its data, which is on no persistent volume");
}

static void explain_failure(struct manifests *m, const struct workload *w, struct diag *d)
{
	const struct workload_result *r = &w->result;
	const char *level = name_of_level(w->required), *members = members_of(w);
	const char *in = w->required == FAILURE_OF_ZONE ? "in" : "on";
	const char *condition = describe_condition(m, w), *reason = reason_of_need(&m->arena, w);
	const struct worst_domain worst = find_worst_domain(m, w);
	const uint32_t left = worst.placed - worst.pods;

	if (r->replicas == 1) {
		add_why(m, d, "it has only one %s", w->is_ceph_pool ? "replica" : "pod");
		return;
	}
	if (has_no_spare_copy(w)) {
		add_why(m, d, "it can't lose any of its %u %s%s", r->replicas, members, reason);
		return;
	}
	if (!w->worst.shown) {
		add_why(m, d, "it may have up to %u of its %u %s %s one %s%s", r->worst[w->required],
		        r->replicas, members, in, level, condition);
		add_why(m, d, "it needs %u%s", r->needs, reason);
		return;
	}
	if (worst.pods == r->replicas) {
		explain_single_domain(m, w, d, worst.name);
		return;
	}
	if (worst.placed < r->replicas)
		add_why(m, d, "it may run only %u of its %u %s, %u of them %s %s%s", worst.placed, r->replicas,
		        members, worst.pods, in, worst.name, condition);
	else
		add_why(m, d, "it may have %u of its %u %s %s %s%s", worst.pods, r->replicas, members, in,
		        worst.name, condition);
	add_why(m, d, "if %s fails, %u %s left, and it needs %u%s", worst.name, left,
	        prose_is_or_are(left), r->needs, reason);
}

void offer_to_require_nothing(const struct manifests *m, const struct workload *w, struct diag *d)
{
	if (d->severity != SEVERITY_WARNING || (d->hint && !may_be_for_development(m, w)))
		return;
	*(d->hint ? &d->alternative : &d->hint) =
		may_be_for_development(m, w) ?
			"if this cluster is for development, add 'workloads: {\"*\": {survive: none}}' to "
			".faultline.yaml" :
			"if it may stop, set the annotation faultline/survive: none";
}

/* Pods can land anywhere, so it counts the fatal domains that one placement can have at most. */
static void measure_failure(struct manifests *m, const struct workload *w, enum failure_level level,
                            struct diag *d)
{
	const struct workload_result *r = &w->result;
	const uint32_t running = w->worst.pending ? w->worst.fewest : r->replicas;
	const uint32_t spare = running - MIN(r->needs, running);
	const uint32_t domains = count_open_domains(m->cluster, &w->rules, level);
	const char *where = name_of_level(level);

	if (!w->worst.fails[level])
		return;
	add_measure(m, d, MEASURE_STOPS, where, MAX(MIN(running / (spare + 1), domains), 1));
	add_measure(m, d, MEASURE_UNAVOIDABLE, where, (uint64_t)spare * domains < running);
	if (r->worst[level] < running)
		return;
	add_measure(m, d, MEASURE_LOSES_ALL, where, has_data(w));
	add_measure(m, d, MEASURE_LOSES_WRITES, where, loses_data_with_nodes(w));
}

static void report_failure(struct manifests *m, const struct workload *w)
{
	const struct weak_rule weak = find_weak_rule(w);
	const bool is_guess = survives_in_listed_namespace(m, w);
	const struct manifest_fix fix =
		is_guess ? (struct manifest_fix){.text = NAMESPACE_ADVICE} : choose_fix(m, w);
	struct diag *d = add_manifest_finding(
		m, w, "FL601", is_guess ? mild_severity_for(w) : failure_severity(m, w), weak.pos,
		MSG_WORKLOAD_MAY_FAIL, w->result.name, w->required == FAILURE_OF_ZONE ? "zone" : "node");

	if (!(weak.pos.file & INHERITED_POSITION))
		d->label = weak.label;
	else if (weak.label)
		add_why(m, d, "there: %s", weak.label);
	explain_failure(m, w, d);
	for (enum failure_level level = w->required; level < FAILURE_LEVELS; level++)
		measure_failure(m, w, level, d);
	if (is_guess)
		add_why(m, d, "this assumes the namespace 'default', because the manifest names none");
	if (w->required == FAILURE_OF_ZONE)
		add_assumed_zones(m, d);
	set_manifest_fix(m, w, d, fix);
	offer_to_require_nothing(m, w, d);
	if (!is_guess && w->required == FAILURE_OF_ZONE && severity_for(w) == SEVERITY_NOTE)
		d->topic = "pods without data";
}

/* ---- a whole zone leaves ---- */

/* With nodeTaintsPolicy: Honor, it is enough to cordon the zone, as an upgrade may do. */
static void add_gathering(struct manifests *m, const struct workload *w, const char *name,
                          const struct domain_rule *s, struct manifest_fix fix)
{
	bool is_cordoned = s && s->honors_taints;
	bool may_have_disks = w->claims || !w->labels_are_known;
	struct diag *d = add_manifest_finding(
		m, w, "FL609", is_cordoned && !may_have_disks ? SEVERITY_WARNING : SEVERITY_NOTE,
		s ? s->pos : w->pos, MSG_PODS_GATHER, name);

	add_why(m, d, "if all nodes of a zone are %s, they move to the other zones and stay there%s",
	        is_cordoned ? "drained or deleted" : "deleted",
	        may_have_disks ? ", unless their disks hold them back" : "");
	add_why(m, d, "one more zone failure then stops it");
	add_assumed_zones(m, d);
	if (!fix.text && d->severity == SEVERITY_WARNING)
		fix.text = "remove nodeTaintsPolicy: Honor, so that a drained zone still counts";
	set_manifest_fix(m, w, d, fix);
}

static bool may_gather(const struct placement_question *q)
{
	return q->needs > 1 && q->volumes == VOLUME_ANYWHERE && gathers_without_zone(q);
}

void report_common_gathering(struct manifests *m, const struct workload *w, const char *name,
                             const struct placement_question *q)
{
	const struct domain_rule *s = q->rules->domain_rules;

	while (s && !(s->kind == RULE_SPREAD && s->required && is_zone_key(s->key)))
		s = s->next;
	if (!s || !may_gather(q))
		return;
	const char *text = arena_printf(&m->arena, "set minDomains: %u here, and for its other members",
	                                choose_min_domains(m, q->rules, q->replicas, FAILURE_OF_ZONE));

	add_gathering(m, w, name, s, (struct manifest_fix){.text = text});
}

static void report_gathering(struct manifests *m, const struct workload *w)
{
	struct placement_question q = question_of(m, w);

	if (w->required != FAILURE_OF_ZONE || w->is_ceph_pool)
		return;
	if (may_gather(&q)) {
		add_gathering(m, w, w->result.name, find_constraint(w), prevent_gathering(m, w));
	} else if (w->arbiter) {
		const struct pod_rules rules = common_rules(&m->arena, &w->rules, w->arbiter);

		q = question_with_arbiter(m, w, &rules);
		report_common_gathering(m, w, w->result.name, &q);
	}
}

/* ---- a quorum in two zones ---- */

void report_two_zones(struct manifests *m, const struct workload *w, const char *name,
                      uint32_t pods, uint32_t needs)
{
	const uint32_t in_smaller = pods / 2;

	if (needs <= in_smaller || needs >= pods) /* if it needs all, a third zone doesn't help */
		return;
	struct diag *d = add_manifest_finding(m, w, "FL407", SEVERITY_NOTE, number_of_pods(w).pos,
	                                      MSG_PODS_IN_TWO_ZONES, name);

	add_why(m, d, "one of them has at least %u of its %u pods, and it needs %u", pods - in_smaller,
	        pods, needs);
	add_why(m, d, "losing that zone stops it");
	set_advice(m, w, d, m->cluster->nlabeled > 2 ? "let its pods run in a third zone" :
	                                               "add nodes in a third zone");
}

static void report_stretched_quorum(struct manifests *m, const struct workload *w)
{
	if (w->required != FAILURE_OF_HOST || w->is_ceph_pool || w->is_arbiter ||
	    m->cluster->nlabeled < 2 || count_open_domains(m->cluster, &w->rules, FAILURE_OF_ZONE) != 2)
		return;
	if (w->arbiter && m->cluster->nlabeled > 2) /* it may be in the third zone */
		return;
	const uint32_t pods = w->result.replicas + (w->arbiter ? w->arbiter->result.replicas : 0);

	report_two_zones(m, w, w->result.name, pods, pods_needed(m, w, pods, FAILURE_OF_ZONE));
}

/* ---- other findings ---- */

/* A label that required rules need and that no node has, or NULL. */
static const char *find_missing_label(const struct manifests *m, const struct workload *w)
{
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		size_t i = 0;

		while (i < m->cluster->nodes.len && !label_value(m->cluster->nodes.at[i].labels, d->key))
			i++;
		if (d->kind == RULE_SPREAD && d->required && i == m->cluster->nodes.len)
			return d->key;
	}
	return NULL;
}

/* Why pods may stay pending, with what to do. */
static void explain_pending(struct manifests *m, const struct workload *w, struct strbuf *sb)
{
	const char *label = w->is_ceph_pool ? NULL : find_missing_label(m, w);
	struct manifest_fix fix;
	const char *class = NULL;
	size_t selected = 0, open = 0, large = 0;

	VEC_EACH(node, &m->cluster->nodes) {
		if (!class && node_is_selected(&w->rules, node))
			class = class_without_disks(&w->rules, node);
		selected += node_is_selected(&w->rules, node);
		open += node_is_open(&w->rules, node);
		large += node_is_open(&w->rules, node) && node_is_large_enough(&w->rules, node);
	}
	if (label)
		sb_addf(sb, "no node has the label '%s' of its topologySpreadConstraints", label);
	else if (w->is_ceph_pool)
		sb_add(sb, "use fewer replicas or chunks, or add failure domains");
	else if (!selected)
		sb_addf(sb, "no node matches its %snodeSelector and nodeAffinity",
		        w->rules.node_name ? "nodeName, " : "");
	else if (w->shared_claim.scope != VOLUME_ANYWHERE && w->worst.fewest)
		sb_add(sb, explain_shared_claim(&m->arena, w));
	else if (class)
		sb_addf(sb, "the StorageClass '%s' has no disks for some nodes, which still count for its rules; "
		            "allow all zones in its allowedTopologies", class);
	else if (!open)
		sb_add(sb, "all nodes that it selects are cordoned, or have taints that it doesn't tolerate");
	else if (!large)
		sb_add(sb, "each pod requests more CPU, memory or other resources than a node has");
	else if ((fix = exclude_other_pods(m, w, FAILURE_OF_NOTHING)).text ||
	         (fix.text = start_without_pins(m, w)))
		sb_add_manifest_fix(sb, fix);
	else if (w->volumes_first)
		sb_addf(sb, "the %s of its volumes are chosen before its pods are placed; set "
		            "volumeBindingMode: WaitForFirstConsumer in the StorageClass",
		        w->volumes == VOLUME_ON_NODE ? "nodes" : "zones");
	else
		sb_addf(sb, "use fewer replicas, or %s", w->has_host_ports ? "no ports of the nodes" :
		        "rules that permit more pods in a zone or on a node");
}

/* Returns whether a workload fills all nodes, and these were only made from a size. */
static bool lacks_assumed_nodes(const struct manifests *m, const struct workload *w)
{
	return m->cluster->size[0] && w->worst.fewest == m->cluster->nodes.len;
}

static void report_pending(struct manifests *m, const struct workload *w)
{
	const struct workload_result *r = &w->result;
	struct diag_list *diags = m->files.at[r->file].diags;
	CLEANUP(sb_release) struct strbuf reason = {0};
	struct diag *d = add_manifest_finding(
		m, w, "FL603", severity_for(w), first_pos(w->replicas_pos, w->pos),
		w->is_ceph_pool ? "'%s' may lack replicas" : "'%s' may have pods that never start", r->name);

	add_why(m, d, "%s only %u of %u to be placed",
	        w->is_ceph_pool ? "its failure domain permits" : "its rules permit", w->worst.fewest,
	        r->replicas);
	diag_identity(diags, d, ID_PODS_NEVER_START, r->name);
	add_measure(m, d, MEASURE_PENDING, "", (int64_t)r->replicas - w->worst.fewest);
	explain_pending(m, w, &reason);
	if (!lacks_assumed_nodes(m, w)) {
		add_assumed_zones(m, d);
		diag_hint(diags, d, "%s", sb_text(&reason));
		return;
	}
	diag_hint(
		diags, d,
		"if the cluster has more than %zu nodes, set them with --nodes, or 'nodes' in .faultline.yaml",
		m->cluster->nodes.len);
	d->alternative = arena_strdup(&diags->arena, sb_text(&reason));
}

/* Returns whether updates end if they may stop an old pod first. */
static bool can_update_with_one_less(struct manifests *m, const struct workload *w)
{
	struct placement_question q = question_of(m, w);
	struct worst_placement_result result;

	q.unavailable = 1;
	find_worst_placement(&q, FAILURE_OF_ZONE, &result);
	free(result.pods);
	return !result.stuck;
}

/* matchLabelKeys would help a new workload, but the rules of old pods keep new ones out, too. */
static void report_stuck_update(struct manifests *m, const struct workload *w)
{
	struct diag *d = add_manifest_finding(m, w, "FL603", mild_severity_for(w),
	                                      first_pos(w->replicas_pos, w->pos), MSG_UPDATE_NEVER_ENDS,
	                                      w->result.name);
	const char *advice = "add nodes, or prefer different nodes instead of requiring them";

	add_why(m, d, "no node accepts a new pod until an old one stops, and the update waits for the new "
	        "pod first");
	if (w->update.path && can_update_with_one_less(m, w))
		advice = arena_printf(&m->arena, "set maxUnavailable: 1 in %s", w->update.path);
	set_advice(m, w, d, advice);
}

/* ---- what isn't checked ---- */

static void report_unseen_data(struct manifests *m, const struct workload *w)
{
	const char *how = w->data.copies      ? "as if the copies of its data were in different zones" :
	                  w->result.needs > 1 ? "as if all pods had the same data" :
	                                        "only for the loss of all pods";
	struct diag *d = add_manifest_finding(
		m, w, "FL605", SEVERITY_NOTE, w->pos,
		"'%s' is checked %s: manifests don't show which pods of %s have which data", w->result.name,
		how, w->result.system);

	diag_identity(m->files.at[w->result.file].diags, d, ID_POD_DATA_UNKNOWN, w->result.name,
	              w->system_is_set && w->result.needs > 1 ? "as if all pods had the same data" :
	                                                        "only for the loss of all pods",
	              w->result.system);
	set_advice(m, w, d,
	           "to check its shards, import them from the running cluster; see 'faultline import'");
}

static bool is_unknown_database(const struct workload *w)
{
	return may_vote_unseen(w) && !w->has_no_data && has_disks(w) && w->result.needs == 1 &&
	       w->required != FAILURE_OF_NOTHING;
}

/* It is a doubt if the workload would fail as a quorum, which takes three pods or more. */
static void report_assumed_need(struct manifests *m, const struct workload *w)
{
	const struct workload_result *r = &w->result;
	const char *level = w->required == FAILURE_OF_ZONE ? "zone" : "node";
	const bool decides = r->replicas >= 3 && 2 * r->worst[w->required] >= r->replicas;
	struct diag *d = decides ? add_manifest_finding(m, w, "FL430", SEVERITY_WARNING, w->pos,
	                                                MSG_ONE_POD_NEEDED, r->name, level) :
	                           add_manifest_finding(m, w, "FL605", SEVERITY_NOTE, w->pos,
	                                                MSG_ONE_POD_ASSUMED, r->name);

	d->is_undecided = true;
	add_why(m, d, "its pods have disks, but its image doesn't show how they replicate");
	if (decides)
		add_why(m, d, "one %s can have %u of its %u pods, which leaves no majority", level,
		        r->worst[w->required], r->replicas);
	set_advice(m, w, d,
	           "set the annotation faultline/system: raft if it needs a majority, or "
	           "multi-master if any pod is enough; 'faultline systems' lists others");
}

static void report_unknown_claim(struct manifests *m, const struct workload *w)
{
	struct diag *d = add_manifest_finding(m, w, "FL605", SEVERITY_NOTE, w->pos, MSG_SHARED_CLAIM,
	                                      w->result.name, w->shared_claim.name);

	set_advice(m, w, d, "check it together with the PersistentVolumeClaim and its StorageClass");
}

/* A single pod needn't survive anything, but replicas beside it suggest that it would. */
static void report_single_master(struct manifests *m, const struct workload *w)
{
	if (w->result.replicas != 1 || w->has_no_data ||
	    !text_is_any_of(w->result.system, "redis-sentinel"))
		return;
	VEC_EACH(other, &m->workloads) {
		if (!other->has_no_data || !text_is_any_of(other->result.system, w->result.system) ||
		    other->result.file != w->result.file ||
		    strcmp(other->result.namespace, w->result.namespace) != 0)
			continue;
		struct diag *d = add_manifest_finding(m, w, "FL605", SEVERITY_NOTE, w->pos, MSG_SINGLE_POD,
		                                      w->result.name, other->result.name);
		set_advice(m, w, d, "for automatic failover, run Sentinel");
		return;
	}
}

/* Returns whether one pod of three wouldn't be enough for its system. */
static bool is_quorum_system(const struct manifests *m, const struct workload *w)
{
	if (w->is_ceph_pool || w->is_arbiter || w->arbiter)
		return false;
	return pods_needed(m, w, 3, FAILURE_OF_NOTHING) > 1;
}

static void report_lone_member(struct manifests *m, const struct workload *w)
{
	if (w->result.replicas != 1 || w->group || !(w->survive || is_quorum_system(m, w)) ||
	    find_required_level(m, w, 3) == FAILURE_OF_NOTHING)
		return;
	struct diag *d = add_manifest_finding(m, w, "FL612", SEVERITY_NOTE, number_of_pods(w).pos,
	                                      MSG_LONE_MEMBER, w->result.name);

	d->units = "workloads with a single pod";
	add_why(m, d, "a single pod is only checked if 'survive' is set for it by name");
	set_advice(m, w, d, "add pods, or set the annotation faultline/survive: none");
}

void report_workload(struct manifests *m, struct workload *w)
{
	const bool *found = w->result.found;
	bool fails = found[FINDING_ZONE] || found[FINDING_HOST];

	if (fails)
		report_failure(m, w);
	if (found[FINDING_PENDING])
		report_pending(m, w);
	else if (w->worst.stuck)
		report_stuck_update(m, w);
	report_stretched_quorum(m, w);
	if (fails) /* it matters more than the other notes */
		return;
	if (is_unknown_database(w))
		report_assumed_need(m, w);
	if (w->has_parts && !w->has_no_data && w->result.replicas > 1)
		report_unseen_data(m, w);
	if (!w->group && w->result.replicas > 1)
		check_kafka_copies(m, w, w->required);
	if (w->shared_claim.name && w->shared_claim.scope == VOLUME_ANYWHERE &&
	    w->required != FAILURE_OF_NOTHING)
		report_unknown_claim(m, w);
	if (!found[FINDING_PENDING])
		report_gathering(m, w);
	report_single_master(m, w);
	report_lone_member(m, w);
}
