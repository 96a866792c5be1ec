/* budget_findings - disruption budgets that permit an outage, block drains or match no pod */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/arbiters_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/rules/resource_findings_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/scheduler/pod_index_p.h"
#include "kubernetes/workloads_p.h"

/* A number or a percentage of the pods, rounded up. */
static uint64_t budget_share(const char *text, uint64_t pods)
{
	uint64_t n = strtoul(text, NULL, 10);

	return strchr(text, '%') ? (n * pods + 99) / 100 : n;
}

/*
 * How many pods may be evicted at once while all are up. `extra`: pods that count as healthy, but
 * whose number the budget doesn't expect.
 */
static uint64_t allowed_evictions(const struct budget *b, uint64_t pods, uint64_t extra)
{
	uint64_t least = pods + extra; /* without a limit, nothing may be evicted */

	if (b->max_unavailable) {
		uint64_t most = budget_share(b->max_unavailable, pods);

		least = most < pods ? pods - most : 0;
	} else if (b->min_available) {
		least = budget_share(b->min_available, pods);
	}
	return least < pods + extra ? pods + extra - least : 0;
}

/* The pods that a budget counts. */
struct budget_pods {
	uint64_t expected; /* of controllers that can be scaled */
	uint64_t lasting;  /* of DaemonSets, and single ones */
	uint64_t passing;  /* of Jobs */
	const struct other_pods *other;    /* the first that belong to no workload, or NULL */
	const struct other_pods *unscaled; /* the first whose controller can't be scaled, or NULL */
};

/* The budget's workloads are in index->matches. */
static struct budget_pods count_budget_pods(const struct manifests *m,
                                            const struct pod_index *index, const struct budget *b)
{
	struct budget_pods pods = {0};

	VEC_EACH(number, &index->matches)
		pods.expected += m->workloads.at[*number].result.replicas;
	VEC_EACH(o, &m->other_pods) {
		if (!o->pods || !selects_other_pods(m, &b->selector, b->namespace, b->file, o))
			continue;
		if (o->owner == OWNER_REPLICA_SET)
			pods.expected += o->pods;
		else if (o->owner == OWNER_JOB)
			pods.passing += o->pods;
		else
			pods.lasting += o->pods;
		if (!pods.other)
			pods.other = o;
		if (!pods.unscaled && (o->owner == OWNER_JOB || o->owner == OWNER_DAEMON_SET))
			pods.unscaled = o;
	}
	return pods;
}

/* Whether the limit depends on how many pods their controllers want. */
static bool needs_scale(const struct budget *b)
{
	return b->max_unavailable || (b->min_available && strchr(b->min_available, '%'));
}

/* Adds a finding in the file that has the budget. */
static struct diag *add_budget_finding(struct manifests *m, const struct budget *b,
                                       const struct workload *w, const char *code,
                                       enum severity severity, const char *text)
{
	struct workload place = *w;

	if (b->pos.line) {
		place.result.file = b->file;
		place.template = b->template;
	}
	return add_manifest_finding(m, &place, code, severity, b->pos.line ? b->pos : w->pos, "%s", text);
}

/* The API doesn't accept both keys in one budget. */
static const char *limit_verb(const struct budget *b)
{
	return b->min_available && !b->max_unavailable ? "replace minAvailable with" : "set";
}

/* Members that must not be evicted together: those of a workload, or of several pools. */
struct evicted {
	const char *name;
	uint32_t replicas, needs;
};

static struct evicted evicted_members(const struct workload *w)
{
	if (w->group)
		return (struct evicted){w->group->name, w->group->replicas, w->group->drain_needs};
	return (struct evicted){w->result.name, w->result.replicas, w->drain_needs};
}

/* Selects the pods that must not be evicted together. */
static const struct selector *budget_selector(const struct workload *w)
{
	return w->group ? &w->group->selector : &w->selector;
}

/* How to keep other pods out of a budget. */
static const char *exclude_from_budget(struct manifests *m, const struct workload *w)
{
	if (w->lookalikes || !w->selector.first)
		return "give the other pods different labels";
	return arena_printf(&m->arena, "set selector: %s",
	                    TEXT(&m->arena, sb_add_selector_yaml, budget_selector(w)));
}

static const char *advice_for_outage(struct manifests *m, const struct budget *b,
                                     const struct workload *w, const struct budget_pods *pods)
{
	const struct evicted e = evicted_members(w);

	if (e.needs >= e.replicas)
		return arena_printf(&m->arena, "use more replicas: %s needs all %u", e.name, e.replicas);
	if (b->is_fixed)
		return arena_printf(
			&m->arena,
			"the operator has no setting for it; drain at most %u of their nodes at "
			"once, and say so here: # faultline:ignore FL602 -- REASON",
			e.replicas - e.needs);
	const char *limit =
		arena_printf(&m->arena, "%s maxUnavailable: %u", limit_verb(b), e.replicas - e.needs);
	if (pods->other)
		return arena_printf(&m->arena, "%s, and %s", limit, exclude_from_budget(m, w));
	if (pods->expected != e.replicas)
		return arena_printf(&m->arena, "%s in a budget for these pods alone", limit);
	return limit;
}

static struct diag *add_outage(struct manifests *m, const struct budget *b,
                               const struct workload *w)
{
	return add_budget_finding(
		m, b, w, "FL602", b->is_fixed ? mild_severity_for(w) : severity_for(w),
		arena_printf(&m->arena, "a budget permits drains to stop '%s'", evicted_members(w).name));
}

static void report_outage(struct manifests *m, const struct budget *b, struct workload *w,
                          uint64_t allowed, const struct budget_pods *pods)
{
	const struct evicted e = evicted_members(w), *r = &e;
	const char *key = b->max_unavailable ? "maxUnavailable" : "minAvailable";
	const char *value = b->max_unavailable ? b->max_unavailable : b->min_available;
	uint32_t lost = allowed < r->replicas ? (uint32_t)allowed : r->replicas;
	CLEANUP(sb_release) struct strbuf text = {0};
	struct diag_list *diags = m->files.at[b->pos.line ? b->file : w->result.file].diags;

	w->result.found[FINDING_BUDGET] = true;
	sb_addf(&text, "%s: ", key);
	sb_add_clean(&text, value ? value : "", value ? strlen(value) : 0);
	sb_add(&text, b->pos.line ? "" : ", the default of the operator,");
	if (pods->expected == r->replicas && !pods->other)
		sb_addf(&text, " lets a drain take %u of %u members; %s needs %u", lost, r->replicas, r->name,
		        r->needs);
	else
		sb_addf(&text, " counts the pods of several workloads, so that a drain may take %u of the %u "
		               "members of %s, which needs %u", lost, r->replicas, r->name, r->needs);
	struct diag *d = add_outage(m, b, w);

	add_why(m, d, "%s", sb_text(&text));
	add_measure(m, d, MEASURE_EVICTIONS, "", (int64_t)lost + r->needs - r->replicas);
	diag_hint(diags, d, "%s", advice_for_outage(m, b, w, pods));
}

/* The budget's controller gives up as long as such a pod exists, even one that has completed. */
static void report_unscaled_pods(struct manifests *m, const struct budget *b,
                                 const struct workload *w, const struct other_pods *other)
{
	struct diag *d = add_budget_finding(
		m, b, w, "FL606", SEVERITY_NOTE,
		arena_printf(&m->arena, "this budget permits no eviction of '%s' while it also matches a pod of "
		             "%s '%s', which has no number of replicas", w->result.name, other->kind,
		             other->name));

	diag_hint(m->files.at[b->pos.line ? b->file : w->result.file].diags, d,
	          "a drain of their nodes never ends; %s", exclude_from_budget(m, w));
}

/* Drains wait for ever if no pod may be evicted. */
static void report_blocked_drain(struct manifests *m, const struct budget *b,
                                 const struct workload *w, bool several,
                                 const struct budget_pods *pods)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const struct evicted e = evicted_members(w);
	struct diag_list *diags = m->files.at[b->file].diags;

	if (!b->pos.line)
		return;
	sb_addf(&text, several ? "several budgets match the pods of '%s', so that none can be evicted" :
	                         "this budget never permits to evict a pod of '%s'", w->result.name);
	struct diag *d = add_budget_finding(m, b, w, "FL606", SEVERITY_NOTE, sb_text(&text));
	if (several)
		diag_hint(diags, d, "a drain of their nodes never ends; keep one of the budgets");
	else if (e.replicas > 1 && e.needs == e.replicas)
		diag_hint(diags, d, "a drain of their nodes never ends; use more replicas, because "
		          "%s needs all %u", e.name, e.replicas);
	else
		diag_hint(diags, d, "a drain of their nodes never ends; %s maxUnavailable: 1%s%s",
		          limit_verb(b), pods->other ? ", and " : "",
		          pods->other ? exclude_from_budget(m, w) : "");
}

static void report_blocked_last_pod(struct manifests *m, const struct budget *b,
                                    const struct workload *w)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "this budget permits no eviction while '%s' has one pod, as its autoscaler permits",
	        w->result.name);
	struct diag *d = add_budget_finding(m, b, w, "FL606", SEVERITY_NOTE, sb_text(&text));
	diag_hint(m->files.at[b->file].diags, d, "a drain of its node waits until there are more pods; "
	          "set %s: 2 in the autoscaler, or %s maxUnavailable: 1", w->autoscaler->least_key,
	          limit_verb(b));
}

/* Whether an earlier match is a pool of the same group. */
static bool is_group_known(const struct manifests *m, const struct pod_index *index, size_t match)
{
	const struct pool_group *group = m->workloads.at[index->matches.at[match]].group;

	while (group && match)
		if (m->workloads.at[index->matches.at[--match]].group == group)
			return true;
	return false;
}

void check_budget(struct manifests *m, struct pod_index *index, const struct budget *b,
                  const uint32_t *covering)
{
	find_pods(index, &b->selector, b->namespace, b->file);
	const struct budget_pods pods = count_budget_pods(m, index, b);
	const struct other_pods *blocking = needs_scale(b) ? pods.unscaled : NULL;
	uint64_t usual = allowed_evictions(b, pods.expected, blocking ? 0 : pods.lasting);
	uint64_t most =
		blocking ? usual : allowed_evictions(b, pods.expected, pods.lasting + pods.passing);

	for (size_t i = 0; i < index->matches.len; i++) {
		uint32_t number = index->matches.at[i];
		struct workload *w = &m->workloads.at[number];
		const struct evicted e = evicted_members(w);
		bool is_always_blocked = blocking && blocking->owner == OWNER_DAEMON_SET;

		w->budget = covering[number] == 1 ? b : NULL;
		w->evictable = is_always_blocked ? 0 : most;
		if (blocking && !i)
			report_unscaled_pods(m, b, w, blocking);
		if (covering[number] > 1 || !usual)
			report_blocked_drain(m, b, w, usual, &pods);
		else if (is_always_blocked || has_no_spare_copy(w)) /* they have findings of their own */
			continue;
		else if (e.replicas > 1 && !is_group_known(m, index, i) &&
		         (most >= e.replicas || e.replicas - most < e.needs))
			report_outage(m, b, w, most, &pods);
		else if (w->may_have_one_pod && index->matches.len == 1 &&
		         !allowed_evictions(b, 1, pods.lasting))
			report_blocked_last_pod(m, b, w);
	}
}

/* ---- quorums with several budgets ---- */

/* Returns the workload after `part` in the quorum that begins with `first`, or NULL. */
static const struct workload *next_part(const struct workload *first, const struct workload *part)
{
	if (first->group)
		return part->next_pool;
	return part == first ? first->arbiter : NULL;
}

/* What the workloads of one quorum let a drain take. */
struct split_quorum {
	uint32_t members, evictable;
	const struct workload *budgeted; /* the last one with a budget, or NULL */
	const struct workload *open;     /* the last one without any, or NULL */
	uint32_t budgets;
	bool is_reported;                /* one of the budgets alone permits an outage */
};

/* Returns how many pods of a part a drain can take, besides those of earlier parts. */
static uint32_t count_evictable(const struct workload *first, const struct workload *part,
                                bool *ret_is_shared)
{
	uint64_t left = part->evictable;

	for (const struct workload *w = first; w != part; w = next_part(first, w)) {
		if (w->budget != part->budget)
			continue;
		left -= left < w->result.replicas ? left : w->result.replicas;
		*ret_is_shared = true;
	}
	return left < part->result.replicas ? (uint32_t)left : part->result.replicas;
}

static struct split_quorum add_up_budgets(const struct manifests *m, const struct workload *first,
                                          const uint32_t *covering)
{
	struct split_quorum q = {0};

	for (const struct workload *w = first; w; w = next_part(first, w)) {
		bool is_shared = false;

		q.members += w->result.replicas;
		q.is_reported |= w->result.found[FINDING_BUDGET];
		if (w->budget) {
			q.evictable += count_evictable(first, w, &is_shared);
			q.budgets += !is_shared;
			q.budgeted = w;
		} else if (!covering[w - m->workloads.at]) {
			q.evictable += w->result.replicas;
			q.open = w;
		}
	}
	return q;
}

static void check_split_budgets(struct manifests *m, struct workload *w, const uint32_t *covering)
{
	const struct split_quorum q = add_up_budgets(m, w, covering);
	const uint32_t needs = w->group ? w->group->drain_needs : q.members / 2 + 1;

	if (!q.budgeted || q.is_reported || needs >= q.members || q.members - q.evictable >= needs)
		return;
	const struct budget *b = q.budgeted->budget;
	const struct selector all = w->group ? w->group->selector : selector_with_arbiter(&m->arena, w);
	struct diag *d = add_outage(m, b, w);
	CLEANUP(sb_release) struct strbuf selector = {0};

	w->result.found[FINDING_BUDGET] = true;
	if (q.open)
		add_why(m, d, "'%s' has no budget", q.open->result.name);
	else
		add_why(m, d, "its members have %u separate budgets", q.budgets);
	add_why(m, d, "a drain may take %u of %u members; it needs %u", q.evictable, q.members, needs);
	add_measure(m, d, MEASURE_EVICTIONS, "", (int64_t)q.evictable + needs - q.members);
	sb_add_selector_yaml(&selector, &all);
	diag_hint(m->files.at[b->pos.line ? b->file : w->result.file].diags, d,
	          "use a single budget for all members, with maxUnavailable: %u%s%s", q.members - needs,
	          all.first ? " and selector: " : "", all.first ? sb_text(&selector) : "");
}

void report_split_budgets(struct manifests *m, const uint32_t *covering)
{
	VEC_EACH(w, &m->workloads)
		if (w->group ? w->group->first == w : w->arbiter != NULL)
			check_split_budgets(m, w, covering);
}

/* ---- quorums without a budget ---- */

static bool lacks_budget(const struct manifests *m, const struct workload *w)
{
	const struct evicted e = evicted_members(w);
	bool is_kafka_pool = !strcmp(w->result.kind, "KafkaNodePool"); /* its Kafka resource has one */

	return e.needs > 1 && e.needs < e.replicas && !w->is_ceph_pool && !is_kafka_pool &&
	       (!w->group || w->group->first == w) && !w->has_unused_budget &&
	       !w->result.found[FINDING_BUDGET] &&
	       find_required_level(m, w, e.replicas) != FAILURE_OF_NOTHING;
}

void report_missing_budgets(struct manifests *m, const uint32_t *covering)
{
	for (size_t i = 0; i < m->workloads.len; i++) {
		const struct workload *w = &m->workloads.at[i];
		const struct evicted e = evicted_members(w);

		if (covering[i] || !lacks_budget(m, w))
			continue;
		struct diag *d = add_manifest_finding(
			m, w, "FL610", SEVERITY_NOTE, w->pos, "'%s' has no disruption budget in these files",
			e.name);
		add_why(m, d, "drains may evict all %u members at once; it needs %u", e.replicas, e.needs);
		bool has_selector = w->selector.first && !w->lookalikes;
		diag_identity(m->files.at[w->result.file].diags, d, ID_NO_BUDGET, e.name);
		const char *text = arena_printf(&m->arena, "add a PodDisruptionBudget with maxUnavailable: 1 and %s",
		                                has_selector ? "selector: " : "a selector for its pods alone");
		const struct manifest_fix fix = {text, has_selector ? budget_selector(w) : NULL, NULL};

		set_manifest_fix(m, w, d, fix);
	}
}

/* ---- budgets without pods ---- */

static bool is_beside(const struct manifests *m, const struct budget *b, const struct workload *w)
{
	return !w->is_ceph_pool && !strcmp(w->result.namespace, b->namespace) &&
	       m->files.at[w->result.file].scope == m->files.at[b->file].scope;
}

/* Adds a note about a budget that isn't checked. */
static void report_unchecked_budget(struct manifests *m, const struct budget *b, const char *why,
                                    const char *hint)
{
	const struct workload nobody = {.result.name = b->name};
	struct diag *d = add_budget_finding(
		m, b, &nobody, "FL605", SEVERITY_NOTE,
		arena_printf(&m->arena, "the budget '%s' is not checked: %s", b->name, why));

	d->is_undecided = true;
	diag_hint(m->files.at[b->file].diags, d, "%s", hint);
}

/* Adds a note if an operator may give pods the labels. Returns whether it does. */
static bool report_unknown_labels(struct manifests *m, const struct budget *b)
{
	bool any = false;

	VEC_EACH(w, &m->workloads) {
		if (w->labels_are_known || !is_beside(m, b, w) || surely_differs(&b->selector, w))
			continue;
		if (!any)
			report_unchecked_budget(
				m, b, arena_printf(&m->arena, "not all labels of the pods of '%s' are known", w->result.name),
				"check what the operator creates: kubectl get statefulsets,deployments,pdb -A -o yaml | "
				"faultline check -");
		w->has_unused_budget = any = true;
	}
	return any;
}

/*
 * Returns whether a budget would let a drain evict a pod of a workload. One that wouldn't is for
 * pods that must finish, such as jobs that start later, and would block every drain of this one.
 */
static bool would_permit_evictions(const struct budget *b, const struct workload *w)
{
	return b->is_unknown || allowed_evictions(b, w->result.replicas, 0);
}

/* Returns whether a budget that matches no pod may be the one that a workload lacks. */
static bool may_be_meant_for(const struct budget *b, const struct workload *w, uint32_t budgets)
{
	return !budgets && MAX(w->result.replicas, w->peak) > 1 && would_permit_evictions(b, w);
}

#define ADVICE_FOR_STRICT_BUDGET "remove it, unless its pods start later or are in other files"

/* A budget only counts pods of its own namespace. Returns whether others match. */
static bool report_other_namespace(struct manifests *m, struct pod_index *index,
                                   const struct budget *b, const uint32_t *covering)
{
	find_pods(index, &b->selector, NULL, b->file);
	if (!index->matches.len || !b->selector.first)
		return false;
	size_t meant = *index->matches.at;

	VEC_EACH(i, &index->matches)
		if (!may_be_meant_for(b, &m->workloads.at[meant], covering[meant]))
			meant = *i;
	struct workload *w = &m->workloads.at[meant];
	struct diag_list *diags = m->files.at[b->file].diags;
	const bool is_for_it = may_be_meant_for(b, w, covering[meant]);
	struct diag *d = add_budget_finding(
		m, b, w, "FL604", is_for_it ? SEVERITY_WARNING : SEVERITY_NOTE,
		arena_printf(&m->arena,
	                 "this budget matches no pod: it is %sin the namespace '%s', and the pods of "
	                 "'%s' are %sin '%s'",
	                 b->names_no_namespace ? "assumed to be " : "", b->namespace, w->result.name,
	                 w->names_no_namespace ? "assumed to be " : "", w->result.namespace));

	diag_identity(diags, d, ID_BUDGET_MATCHES_NOTHING, b->name);
	diag_hint(diags, d,
	          is_for_it ? "give both the same metadata.namespace" : ADVICE_FOR_STRICT_BUDGET);
	w->has_unused_budget |= is_for_it;
	return true;
}

/*
 * Adds a note if a budget belongs to no cluster, but matches pods of one. Its limit can be meant
 * for any of them, so it isn't checked. Returns whether there is such a workload.
 */
static bool report_unknown_cluster(struct manifests *m, const struct budget *b)
{
	if (m->files.at[b->file].scope_has_workloads)
		return false;
	VEC_EACH(w, &m->workloads) {
		if (w->is_ceph_pool || strcmp(w->result.namespace, b->namespace) != 0 ||
		    b->selector.missing || !selector_matches(&b->selector, w->rules.labels))
			continue;
		struct diag *d = add_budget_finding(
			m, b, w, "FL605", SEVERITY_NOTE,
			arena_printf(&m->arena, "the budget '%s' is not checked: the files are for several "
			                        "clusters, and it is in none of them", b->name));

		d->is_undecided = true;
		diag_hint(m->files.at[b->file].diags, d, "check it together with the files of one cluster");
		return true;
	}
	return false;
}

/* `w` is the workload that the budget seems to be for. A second budget would block its drains. */
static const char *advice_for_unused_budget(struct manifests *m, const struct budget *b,
                                            const struct workload *w, bool has_budget)
{
	if (!would_permit_evictions(b, w))
		return ADVICE_FOR_STRICT_BUDGET;
	if (has_budget || !budget_selector(w)->first)
		return "remove it, or check it together with its workload";
	return arena_printf(&m->arena, "if it is for '%s', set selector: %s", w->result.name,
	                    TEXT(&m->arena, sb_add_selector_yaml, budget_selector(w)));
}

void check_unused_budget(struct manifests *m, struct pod_index *index,
                         const struct budget *b, const uint32_t *covering)
{
	const struct workload *first = NULL, *any = NULL;
	CLEANUP(sb_release) struct strbuf text = {0}, name = {0};

	if (!b->pos.line || report_unknown_cluster(m, b) || has_unread_pods(m, b->namespace) ||
	    matches_other_pods(m, &b->selector, b->namespace, b->file) || report_unknown_labels(m, b))
		return;
	for (size_t i = 0; i < m->workloads.len; i++) {
		struct workload *w = &m->workloads.at[i];

		if (!is_beside(m, b, w))
			continue;
		if (!any || (!would_permit_evictions(b, any) && would_permit_evictions(b, w)))
			any = w;
		if (!may_be_meant_for(b, w, covering[i]))
			continue;
		w->result.found[FINDING_NO_MATCH] = w->has_unused_budget = true;
		first = first ? first : w;
	}
	if (!first && report_other_namespace(m, index, b, covering))
		return;
	if (!any) {
		report_unchecked_budget(m, b, "these files have no workload in its namespace",
		                        "check it together with its workload");
		return;
	}
	const enum severity severity = first ? SEVERITY_WARNING : SEVERITY_NOTE;

	first = first ? first : any;
	sb_addf(&name, " of '%s'", first->result.name);
	sb_add(&text, "this budget matches no pod: ");
	sb_add_difference(&text, &b->selector, first->rules.labels, sb_text(&name));
	struct diag *d = add_budget_finding(m, b, first, "FL604", severity, sb_text(&text));

	diag_identity(m->files.at[b->file].diags, d, ID_BUDGET_MATCHES_NOTHING, b->name);
	diag_hint(m->files.at[b->file].diags, d, "%s",
	          advice_for_unused_budget(m, b, first, covering[first - m->workloads.at]));
}
