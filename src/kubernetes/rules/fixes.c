/*
 * fixes - finds what to change in a manifest so that a workload survives what it must
 *
 * Each change is tried, and only one that works is recommended: the smallest first.
 */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/prose.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/arbiters_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/resources/volumes_p.h"
#include "kubernetes/rules/fixes_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/scheduler/assumed_nodes_p.h"
#include "kubernetes/workloads_p.h"
#include "yaml/quoting.h"

/* Changes of a spread constraint, which becomes required in any case. */
enum fix_change {
	SMALLEST_SKEW = 1, /* maxSkew: 1 */
	ALL_DOMAINS = 2,   /* minDomains: all */
	OWN_PODS = 4,      /* pods of other workloads don't count */
};
/* In the order in which they are tried. */
static const unsigned fix_changes[] = {
	0, SMALLEST_SKEW, SMALLEST_SKEW | ALL_DOMAINS,
	OWN_PODS, OWN_PODS | SMALLEST_SKEW, OWN_PODS | SMALLEST_SKEW | ALL_DOMAINS,
};

struct manifest_fix_search {
	struct manifests *m;
	const struct workload *w;
	struct pod_rules rules; /* those of the workload, after changes outside of the constraint */
	const char *key;       /* of the topology */
	const char *level;     /* "zone" or "node" */
	uint32_t domains;
	const struct domain_rule *changed; /* the constraint that exists, or NULL */
	uint32_t replicas;
	bool volumes_wait;     /* for the pods, unlike those of the workload */
};

/* ---- the constraint ---- */

/* The API server accepts one required constraint for a key, so that one has to change. */
const struct domain_rule *find_constraint(const struct workload *w)
{
	const struct domain_rule *found = NULL;
	unsigned best = 0;

	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		unsigned rank = (d->required ? 2u : 0u) + (d->own != COUNTS_NO_POD);

		if (d->kind == RULE_SPREAD && is_key_of_level(d->key, w->required) && rank > best) {
			found = d;
			best = rank;
		}
	}
	return found;
}

const char *replacement_text(const struct workload *w, const char *key)
{
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_SPREAD && d->required && d->written && !strcmp(d->key, key))
			return ", in place of the existing one";
	return "";
}

uint32_t count_open_domains(const struct cluster *c, const struct pod_rules *rules,
                            enum failure_level level)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(c->nodes.len + 1, sizeof(*seen));
	uint32_t n = 0;

	for (size_t i = 0; i < c->nodes.len; i++) {
		size_t domain = domain_of_node(c, i, level);

		if (seen[domain] || !node_is_open(rules, &c->nodes.at[i]) ||
		    (level == FAILURE_OF_ZONE && !c->zones.at[domain]))
			continue;
		seen[domain] = true;
		n++;
	}
	return n;
}

uint32_t choose_min_domains(const struct manifests *m, const struct pod_rules *rules, uint32_t pods,
                            enum failure_level level)
{
	uint32_t domains = count_open_domains(m->cluster, rules, level);

	return domains < pods ? domains : pods;
}

static bool sets_selector(const struct manifest_fix_search *r, unsigned changes)
{
	return r->w->selector.first && !r->w->completes_spread &&
	       (!r->changed || !r->changed->own || ((changes & OWN_PODS) && r->changed->others));
}

/* The constraint after these changes. */
static struct domain_rule changed_constraint(const struct manifest_fix_search *r, unsigned changes)
{
	const struct workload *w = r->w;
	struct domain_rule s = {.kind = RULE_SPREAD, .key = r->key, .max_skew = 1};

	if (r->changed)
		s = *r->changed;
	if (!r->changed || sets_selector(r, changes)) {
		s.own = s.own ? s.own : COUNTS_ALL_PODS;
		s.others = w->lookalikes;
	}
	/* a failed domain doesn't count: see displaced_p.h */
	s.honors_taints |= should_restart_elsewhere(w) && !w->completes_spread &&
	                   (!s.required || restarts_at_once(w));
	s.required = true;
	if (changes & SMALLEST_SKEW)
		s.max_skew = 1;
	/* old pods can be anywhere, and would push the new ones of an update together */
	if (w->update.surge && s.own)
		s.own = COUNTS_REVISION;
	if (s.own == COUNTS_REVISION)
		s.others = 0;
	if (changes & ALL_DOMAINS) {
		uint32_t pods = (w->peak > r->replicas ? w->peak : r->replicas) + s.others;

		s.min_domains = choose_min_domains(r->m, &r->rules, pods, w->required);
	}
	return s;
}

/* ---- trying changes ---- */

static struct placement_question question_with(const struct manifest_fix_search *r,
                                               const struct pod_rules *rules)
{
	struct placement_question q = question_of(r->m, r->w);

	q.rules = rules;
	q.volumes_first &= !r->volumes_wait;
	if (r->replicas != q.replicas) {
		resize_question(&q, r->w, r->replicas);
		q.needs = pods_needed(r->m, r->w, r->replicas, r->w->required);
	}
	return q;
}

static bool rules_work(const struct manifest_fix_search *r, const struct pod_rules *rules)
{
	struct placement_question q = question_with(r, rules);
	struct worst_placement_result result;

	place_workload(&q, r->w, r->w->required, &result);
	bool works = !result.pending && !result.fails[r->w->required] &&
	             (!result.stuck || r->w->worst.stuck);
	free(result.pods);
	return works;
}

static struct pod_rules changed_rules(const struct manifest_fix_search *r, unsigned changes)
{
	struct pod_rules rules = r->rules;

	rules.domain_rules = NULL;
	for (const struct domain_rule *d = r->rules.domain_rules; d; d = d->next)
		if (d != r->changed)
			add_domain_rule(&r->m->arena, *d, &rules);
	add_domain_rule(&r->m->arena, changed_constraint(r, changes), &rules);
	return rules;
}

/* ---- the text ---- */

const char *selector_text(const struct selector *selector, struct arena *a)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add(&sb, "labelSelector: ");
	sb_add_selector_yaml(&sb, selector);
	return sb_to_arena(&sb, a);
}

/* A disk keeps its pod where it is, even if the rules no longer permit that. */
static const char *warning_about_disks(struct manifests *m, const struct workload *w,
                                       enum failure_level level)
{
	bool is_operated = !w->labels_are_known && has_data(w);
	bool has_own_disks = w->claims && scope_of_disks(m, w) != VOLUME_ANYWHERE;

	if (w->shared_claim.name)
		return arena_printf(&m->arena, ". First make sure that nodes in all zones can mount its "
		                    "claim '%s' at once, or pods will stay Pending", w->shared_claim.name);
	if (!is_operated && !has_own_disks)
		return "";
	return arena_printf(&m->arena, ". If it already runs, first move disks that share a %s, one "
	                    "member at a time: a pod whose disk breaks the new rule stays Pending",
	                    name_of_level(level));
}

const char *promise_text(struct manifests *m, const struct workload *w, uint32_t replicas,
                         enum failure_level level)
{
	const char *disks = warning_about_disks(m, w, level), *domain = name_of_level(level);

	if (may_vote_unseen(w))
		return arena_printf(&m->arena, "; any %s may then fail, if one pod is enough for it%s", domain,
		                    disks);
	if (needs_only_pods(w, replicas, level))
		return arena_printf(&m->arena, "; any %s may then fail%s", domain, disks);
	return arena_printf(&m->arena, "; that spreads the pods, but %s must also keep the copies of its "
	                    "data in different %ss%s", w->result.system, domain, disks);
}

static bool has_key(const struct selector *s, const char *key)
{
	for (const struct match_expression *e = s->first; e; e = e->next)
		if (!strcmp(e->key, key))
			return true;
	return false;
}

/*
 * The new matchLabelKeys, or NULL if they stay. Keys must go if a new selector has them, or if they
 * keep the constraint from counting the pods.
 */
static const char *label_keys_text(const struct manifest_fix_search *r, unsigned changes)
{
	const struct yaml_node *old = r->changed ? yaml_get(r->changed->written, "matchLabelKeys") : NULL;
	const char *revision = r->rules.revision_label;
	bool adds_revision = r->w->update.surge && !has_item(old, revision), differs = adds_revision;
	CLEANUP(sb_release) struct strbuf keys = {0};

	YAML_EACH(k, old) {
		const char *key = yaml_text(k);
		bool is_known = key && (label_value(r->rules.labels, key) || text_is_any_of(revision, key));
		bool must_go = sets_selector(r, changes) && (!is_known || has_key(&r->w->selector, key));

		differs |= must_go;
		if (must_go || !is_known)
			continue;
		sb_add(&keys, keys.len ? ", " : "");
		sb_add_yaml(&keys, key);
	}
	if (adds_revision)
		sb_addf(&keys, "%s%s", keys.len ? ", " : "", revision);
	return differs ? arena_printf(&r->m->arena, "matchLabelKeys: [%s]", sb_text(&keys)) : NULL;
}

static const struct manifest_fix no_fix = {.text = NULL};

static struct manifest_fix plain_fix(const char *text)
{
	return (struct manifest_fix){.text = text};
}

#define MAX_FIX_KEYS 6

/* Lists the keys to set in the spread constraint, such as "maxSkew: 1". Returns their number. */
static size_t list_constraint_keys(const struct manifest_fix_search *r, unsigned changes,
                                   const char *names[MAX_FIX_KEYS])
{
	struct domain_rule s = changed_constraint(r, changes);
	struct arena *a = &r->m->arena;
	bool is_complete = r->w->completes_spread;
	const char *label_keys = label_keys_text(r, changes);
	size_t n = 0;

	if (!is_complete && (!r->changed || !r->changed->required))
		names[n++] = "whenUnsatisfiable: DoNotSchedule";
	if (r->changed ? r->changed->max_skew != s.max_skew : !is_complete)
		names[n++] = arena_printf(a, "maxSkew: %u", s.max_skew);
	if (s.min_domains && (!r->changed || r->changed->min_domains != s.min_domains))
		names[n++] = arena_printf(a, "minDomains: %u", s.min_domains);
	if (s.honors_taints && !(r->changed && r->changed->honors_taints))
		names[n++] = "nodeTaintsPolicy: Honor";
	if (label_keys)
		names[n++] = label_keys;
	if (sets_selector(r, changes))
		names[n++] = "labelSelector: "; /* last, because the selector follows the list */
	return n;
}

static void add_replica_change(struct strbuf *sb, const struct manifest_fix_search *r)
{
	if (r->w->autoscaler)
		sb_addf(sb, "%s: %u in the autoscaler", r->w->autoscaler->least_key, r->replicas);
	else
		sb_addf(sb, "%s: %u", r->w->count_key, r->replicas);
}

/* "set whenUnsatisfiable: DoNotSchedule and minDomains: 3". No fix if nothing changes. */
static struct manifest_fix fix_with_changes(const struct manifest_fix_search *r, unsigned changes)
{
	const char *names[MAX_FIX_KEYS];
	CLEANUP(sb_release) struct strbuf sb = {0};
	size_t n = list_constraint_keys(r, changes, names);

	if (!r->changed) {
		sb_addf(&sb, "add a topologySpreadConstraint for %s", r->key);
		if (r->w->rules_in)
			sb_addf(&sb, " to %s", r->w->rules_in);
	}
	if (n) {
		sb_add(&sb, r->changed ? "set " : " with ");
		sb_add_names(&sb, names, n, n);
	}
	struct manifest_fix fix = {.selector = sets_selector(r, changes) ? &r->w->selector : NULL};

	if (r->replicas != r->w->result.replicas)
		fix.rest = arena_printf(&r->m->arena, "%s %s", sb.len ? ", and set" : "set",
		                        TEXT(&r->m->arena, add_replica_change, r));
	if (sb.len || fix.rest)
		fix.text = arena_strdup(&r->m->arena, sb_text(&sb));
	return fix;
}

/* ---- choosing a change ---- */

/* The first change that works, with those in `always`, if there is one. */
static struct manifest_fix try_changes(const struct manifest_fix_search *r, unsigned always)
{
	ARRAY_EACH(more, fix_changes, COUNT_OF(fix_changes)) {
		unsigned changes = *more | always;

		/* after a failure, fewer domains are left, and its pods could not restart there */
		if ((*more & ALL_DOMAINS) && (always || should_restart_elsewhere(r->w)))
			continue;
		struct manifest_fix fix = fix_with_changes(r, changes);
		struct pod_rules rules = changed_rules(r, changes);
		if (fix.text && rules_work(r, &rules))
			return fix;
	}
	return no_fix;
}

/* Members that vote get minDomains, so that they wait while a whole zone is gone. */
static struct manifest_fix try_constraints(const struct manifest_fix_search *r)
{
	const bool may_be_quorum = r->w->result.needs > 1 || (has_disks(r->w) && may_vote_unseen(r->w));
	bool should_wait = may_be_quorum && r->w->required == FAILURE_OF_ZONE;
	struct manifest_fix fix = should_wait ? try_changes(r, ALL_DOMAINS) : no_fix;

	return fix.text ? fix : try_changes(r, 0);
}

/* The pods can't run in some domains at all. Returns NULL if they can run in every one. */
static const char *explain_closed_domains(const struct manifest_fix_search *r)
{
	const struct pod_rules *rules = &r->w->rules;
	uint32_t n = count_open_domains(r->m->cluster, rules, r->w->required), tainted = 0;
	const char *class = NULL;

	if (n >= r->domains)
		return NULL;
	VEC_EACH(node, &r->m->cluster->nodes) {
		if (!node_is_selected(rules, node))
			continue;
		tainted += !taints_are_tolerated(rules, node);
		class = class ? class : class_without_disks(rules, node);
	}
	const char *limit =
		arena_printf(&r->m->arena, "its pods can run in only %u of %u %ss", n, r->domains, r->level);
	if (class)
		return arena_printf(&r->m->arena, "%s; allow more of them in allowedTopologies of the "
		                    "StorageClass '%s'", limit, class);
	if (tainted)
		return arena_printf(&r->m->arena, "%s: %u nodes are cordoned, or have taints that it doesn't "
		                    "tolerate", limit, tainted);
	return arena_printf(&r->m->arena, "%s; allow more of them", limit);
}

const char *explain_too_few_domains(struct manifests *m, const struct workload *w,
                                    uint32_t replicas, enum failure_level level)
{
	uint32_t domains =
		level == FAILURE_OF_ZONE ? m->cluster->nlabeled : (uint32_t)m->cluster->nodes.len;
	uint32_t spare = replicas - pods_needed(m, w, replicas, level);
	const char *domain = name_of_level(level);

	if (has_no_spare_copy(w))
		return w->data.fix;
	if (!domains || (uint64_t)spare * domains >= replicas)
		return NULL;
	if (replicas == 1)
		return "use more replicas";
	if (!spare)
		return arena_printf(&m->arena, "use more replicas: it needs all %u", replicas);
	return arena_printf(&m->arena,
	                    "no rule is enough: it can lose only %u of its %u pods, which takes "
	                    "%u %ss, and there %s %u; add %ss%s%s",
	                    spare, replicas, (replicas + spare - 1) / spare, domain,
	                    prose_is_or_are(domains), domains, domain, w->data.fix ? ", or " : "",
	                    w->data.fix ? w->data.fix : "");
}

/*
 * Whether all pods start, and survive a failure of the level, if a spread constraint counts only
 * them. NULL stands for all terms of anti-affinity.
 */
static bool works_without_others(struct manifests *m, const struct workload *w,
                                 enum failure_level level, const struct domain_rule *spread)
{
	struct placement_question q = question_of(m, w);
	struct pod_rules rules = w->rules;
	struct worst_placement_result result;
	bool any = false;

	rules.domain_rules = NULL;
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		struct domain_rule copy = *d;
		bool is_meant = spread ? d == spread : d->kind == RULE_APART;

		if (is_meant && d->required && d->others > w->lookalikes) {
			copy.others = w->lookalikes;
			any = true;
		}
		add_domain_rule(&m->arena, copy, &rules);
	}
	if (!any)
		return false;
	q.rules = &rules;
	place_workload(&q, w, level == FAILURE_OF_HOST ? level : FAILURE_OF_ZONE, &result);
	free(result.pods);
	return !result.pending && (level == FAILURE_OF_NOTHING || !result.fails[level]);
}

struct manifest_fix exclude_other_pods(struct manifests *m, const struct workload *w,
                                       enum failure_level level)
{
	if (!w->selector.first)
		return no_fix;
	if (works_without_others(m, w, level, NULL))
		return (struct manifest_fix){
			"its anti-affinity also excludes nodes with pods of other workloads; set labelSelector: ",
			&w->selector, " there"};
	if (!w->worst.pending)
		return no_fix;
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_SPREAD && !yaml_get(d->written, "matchLabelKeys") &&
		    works_without_others(m, w, level, d))
			return (struct manifest_fix){
				arena_printf(&m->arena, "its topologySpreadConstraint for %s also counts pods of other "
				             "workloads; set labelSelector: ", d->key),
				&w->selector, " there"};
	return no_fix;
}

const char *start_without_pins(struct manifests *m, const struct workload *w)
{
	struct pod_rules rules = w->rules;
	const char *advice = unpin_hosts(&m->arena, &rules);
	struct placement_question q = question_of(m, w);
	struct worst_placement_result result;

	if (!advice)
		return NULL;
	q.rules = &rules;
	place_workload(&q, w, FAILURE_OF_ZONE, &result);
	free(result.pods);
	return result.pending ? NULL : advice;
}

/* The arbiter may be in the same domain as a member. */
static struct manifest_fix separate_arbiter(const struct manifest_fix_search *r)
{
	const struct workload *w = r->w;
	struct arena *a = &r->m->arena;
	struct selector both = selector_with_arbiter(a, w);
	uint32_t members = w->result.replicas + w->arbiter->result.replicas;
	struct domain_rule s = {
		.kind = RULE_SPREAD, .key = r->key, .max_skew = 1, .required = true, .own = COUNTS_ALL_PODS,
		.min_domains = choose_min_domains(r->m, &w->rules, members, w->required),
	};
	struct pod_rules rules = w->rules;
	const char *replaces = replacement_text(w, r->key);

	rules.domain_rules = &s;
	if (!survives_with_arbiter(r->m, w, &rules))
		return no_fix;
	return (struct manifest_fix){
		.text = arena_printf(a, "add a topologySpreadConstraint for %s to '%s' and '%s' with "
		                     "whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: %u and %s",
		                     r->key, w->result.name, w->arbiter->result.name, s.min_domains,
		                     both.first ? "labelSelector: " : "a labelSelector for the pods of both"),
		.selector = both.first ? arena_copy(a, &both, sizeof(both)) : NULL,
		.rest = *replaces ? replaces : replacement_text(w->arbiter, r->key),
	};
}

/* The failure domain of a pool keeps its replicas apart. */
static const char *widen_failure_domain(const struct manifest_fix_search *r)
{
	struct domain_rule apart = {
		.kind = RULE_APART, .key = r->key, .required = true, .own = COUNTS_ALL_PODS,
	};
	struct pod_rules rules = r->w->rules;

	rules.domain_rules = &apart;
	if (!rules_work(r, &rules))
		return NULL;
	return arena_printf(&r->m->arena, "set failureDomain: %s; any %s may then fail",
	                    r->w->required == FAILURE_OF_ZONE ? "zone" : "host", r->level);
}

#define MAX_COUNTS_TRIED 3u

/* An autoscaler must keep more pods than one domain can have at the peak. */
static struct manifest_fix try_more_replicas(struct manifest_fix_search *r)
{
	const struct workload *w = r->w;
	uint32_t first = r->replicas + 1, last = r->replicas;

	if (w->peak > r->replicas && r->domains) {
		uint32_t in_one = (w->peak + r->domains - 1) / r->domains;

		first = in_one < first ? first : in_one + 1;
		if (w->result.needs > 1 && in_one * 2 > first)
			first = in_one * 2 < w->peak ? in_one * 2 : w->peak;
		last = first + MAX_COUNTS_TRIED <= w->peak ? first + MAX_COUNTS_TRIED - 1 : w->peak;
	} else if (r->replicas == 1) {
		last = 3; /* the smallest quorum with a spare */
	} else if ((w->need == NEEDS_MAJORITY && r->replicas % 2 == 0) ||
	           (w->data.copies > r->replicas && !w->data.is_complete)) {
		last = first; /* an even number of members survives no more failures than one less */
	}
	for (r->replicas = first; r->replicas <= last; r->replicas++) {
		struct manifest_fix fix = try_constraints(r);

		if (fix.text)
			return fix;
	}
	r->replicas = w->result.replicas;
	return no_fix;
}

static struct manifest_fix try_constraints_and_replicas(struct manifest_fix_search *r)
{
	struct manifest_fix fix = try_constraints(r);

	return fix.text ? fix : try_more_replicas(r);
}

/* Returns a change that was made in `r`, and what else it takes, if that is enough. */
static struct manifest_fix continue_change(struct manifest_fix_search *r, const char *change)
{
	if (rules_work(r, &r->rules))
		return plain_fix(change);
	struct manifest_fix fix = try_constraints_and_replicas(r);

	if (fix.text)
		fix.text = arena_printf(&r->m->arena, "%s, and %s", change, fix.text);
	return fix;
}

/* Returns the change without its promise, if there is one. */
static struct manifest_fix find_change(struct manifest_fix_search *r)
{
	if (r->w->arbiter)
		return separate_arbiter(r);
	if (r->rules.node_name) {
		r->rules.node_name = NULL;
		return continue_change(r, "remove nodeName");
	}
	struct manifest_fix fix = try_constraints_and_replicas(r);
	const char *unpinned = fix.text ? NULL : unpin_hosts(&r->m->arena, &r->rules);

	if (unpinned)
		return continue_change(r, unpinned);
	if (fix.text || !r->w->volumes_first)
		return fix;
	/* disks that exist before their pods can exclude pods from other zones and nodes */
	r->volumes_wait = true;
	return continue_change(r, "set volumeBindingMode: WaitForFirstConsumer in the StorageClass");
}

/* What stands in the way if no change works, or NULL. */
static const char *explain_no_change(const struct manifest_fix_search *r)
{
	const struct workload *w = r->w;
	const char *text = explain_closed_domains(r);

	if (w->shared_claim.scope != VOLUME_ANYWHERE)
		return explain_shared_claim(&r->m->arena, w);
	if (!text && !w->arbiter)
		text = explain_too_few_domains(r->m, w, w->result.replicas, w->required);
	if (!text && w->lookalikes)
		text = "other pods have all of its labels, so that no rule can tell them apart; give its pods a "
		       "label of their own";
	return text;
}

static struct manifest_fix_search begin_search(struct manifests *m, const struct workload *w)
{
	const struct domain_rule *changed = find_constraint(w);
	bool zone = w->required == FAILURE_OF_ZONE;

	return (struct manifest_fix_search){
		.m = m, .w = w, .rules = w->rules, .level = name_of_level(w->required), .changed = changed,
		.key = changed ? changed->key : key_of_level(w->required),
		.domains = zone ? m->cluster->nlabeled : (uint32_t)m->cluster->nodes.len,
		.replicas = w->result.replicas,
	};
}

bool survives_in_listed_namespace(struct manifests *m, const struct workload *w)
{
	const struct manifest_fix_search r = begin_search(m, w);
	struct pod_rules rules = w->rules;
	bool any = false;

	if (!w->names_no_namespace)
		return false;
	rules.domain_rules = NULL;
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		struct domain_rule copy = *d;

		if (d->wrong_namespace)
			count_own_pods(&m->arena, &w->rules, &copy);
		any |= d->wrong_namespace;
		add_domain_rule(&m->arena, copy, &rules);
	}
	return any && rules_work(&r, &rules);
}

struct manifest_fix prevent_gathering(struct manifests *m, const struct workload *w)
{
	const struct manifest_fix_search r = begin_search(m, w);

	return try_changes(&r, ALL_DOMAINS);
}

/*
 * Running pods were placed under one rule. With a second one, each rule can send an updated pod
 * where the other forbids it.
 */
static const char *warning_about_other_rule(const struct manifest_fix_search *r)
{
	if (*warning_about_disks(r->m, r->w, r->w->required))
		return "";
	for (const struct domain_rule *d = r->w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_SPREAD && d->required && d->own && strcmp(d->key, r->key) != 0)
			return ". If it already runs, first even out its pods, one at a time: under both rules, "
			       "an updated pod may find no node";
	return "";
}

static const char *remark_on_change(const struct manifest_fix_search *r)
{
	if (r->volumes_wait)
		return ". To change the class, delete it and create it again";
	if (r->w->peak > r->w->result.replicas && r->replicas > r->w->result.replicas)
		return ". With a lower maximum, or with a descheduler, fewer pods are enough";
	return "";
}

struct manifest_fix choose_fix(struct manifests *m, const struct workload *w)
{
	struct manifest_fix_search r = begin_search(m, w);

	if (has_no_spare_copy(w))
		return plain_fix(w->data.fix);
	if (w->has_no_rules)
		return plain_fix(arena_printf(
			&m->arena, "%s has no scheduling rules, so nothing keeps these pods apart", w->result.kind));
	if (w->has_racks && w->required == FAILURE_OF_ZONE)
		return plain_fix(
			"add a rack to the datacenter for each zone, with nodeAffinityLabels: {" ZONE_LABEL
			": ZONE}; a keyspace with a copy in each rack then survives the failure of a zone");
	if (w->has_racks)
		return no_fix;
	if (w->is_ceph_pool)
		return plain_fix(widen_failure_domain(&r));
	struct manifest_fix fix = exclude_other_pods(m, w, w->required);
	if (fix.text)
		return fix;
	fix = find_change(&r);
	if (work_ended(m->set.work_limit)) /* what was tried last has no answer */
		return no_fix;
	if (!fix.text)
		return plain_fix(explain_no_change(&r));
	fix.rest = arena_printf(&m->arena, "%s%s%s%s", fix.rest ? fix.rest : "",
	                        promise_text(m, w, r.replicas, w->required),
	                        warning_about_other_rule(&r), remark_on_change(&r));
	return fix;
}
