/* selector_findings - disruption budgets that permit an outage, and selectors that match no pod. */
#include "manifests/workloads_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/text.h"

/* ---- the workloads whose pods a selector matches ---- */

/* A label of the pods of a workload. */
struct pod_label { uint32_t hash, workload; };

/* Workloads by each of their labels, so that a selector is not compared with all of them. */
struct pod_index {
	const struct manifests *m;
	VEC(struct pod_label) labels; /* sorted */
	VEC(uint32_t) matches;        /* of the last selector */
};

static uint32_t hash_label(const char *key, const char *value)
{
	return (uint32_t)hash_text(hash_text(0, key), value);
}

static int compare_labels(const void *a, const void *b)
{
	const struct pod_label *x = a, *y = b;

	return x->hash != y->hash ? by_number(x, y) : by_number(&x->workload, &y->workload);
}

static void index_pods(struct pod_index *index, const struct manifests *m)
{
	*index = (struct pod_index){.m = m};
	for (size_t i = 0; i < m->workloads.len; i++)
		for (const struct label *l = m->workloads.at[i].rules.labels; l; l = l->next)
			vec_push(&index->labels, (struct pod_label){hash_label(l->key, l->value), (uint32_t)i});
	vec_sort(&index->labels, compare_labels);
}

static void add_match(struct pod_index *index, const struct selector *s, const char *space,
                      uint32_t scope, uint32_t number)
{
	const struct manifests *m = index->m;
	const struct workload *w = &m->workloads.at[number];

	if (!w->is_ceph_pool && (!space || !strcmp(w->result.space, space)) &&
	    m->files.at[w->result.file].scope == scope && selector_matches(s, w->rules.labels) &&
	    (!index->matches.len || index->matches.at[index->matches.len - 1] != number))
		vec_push(&index->matches, number);
}

/*
 * Finds the workloads of a namespace whose pods match; of all namespaces if `space` is NULL.
 * `file`: the one that has the selector.
 */
static void find_pods(struct pod_index *index, const struct selector *s, const char *space,
                      size_t file)
{
	uint32_t scope = index->m->files.at[file].scope;
	/* An expression that is a single label, or NULL. */
	const struct match_expression *label = s->first;
	while (label && !(label->operator == MATCH_IN && *label->values && !label->values[1]))
		label = label->next;

	vec_clear(&index->matches);
	if (s->missing)
		return;
	if (label) {
		uint32_t hash = hash_label(label->key, *label->values);
		size_t i =
			first_from(index->labels.at, index->labels.len, sizeof(*index->labels.at), hash);

		for (; i < index->labels.len && index->labels.at[i].hash == hash; i++)
			add_match(index, s, space, scope, index->labels.at[i].workload);
		return;
	}
	for (size_t i = 0; i < index->m->workloads.len; i++)
		add_match(index, s, space, scope, (uint32_t)i);
}

static void pod_index_release(struct pod_index *index)
{
	free_all(index->labels.at, index->matches.at);
}

/* Whether pods of a namespace match that belong to no workload. `file` has the selector. */
static bool matches_other_pods(const struct manifests *m, const struct selector *s,
                               const char *space, size_t file)
{
	VEC_EACH(o, &m->other_pods)
		if (!strcmp(o->rules.space, space) && !s->missing &&
		    m->files.at[o->file].scope == m->files.at[file].scope &&
		    selector_matches(s, o->rules.labels))
			return true;
	return false;
}

/* ---- rules that count pods of other workloads ---- */

static uint32_t count_matches(const struct pod_index *index, const struct workload *w,
                              const struct domain_rule *t)
{
	const struct workload *all = index->m->workloads.at;
	uint64_t n = 0;

	for (size_t i = 0; i < index->matches.len; i++) {
		const struct workload *other = &all[index->matches.at[i]];

		if (other != w && (!t || term_selects_namespace(t, w->result.space, other->result.space)))
			n += other->result.replicas;
	}
	return n < MOST_REPLICAS ? (uint32_t)n : MOST_REPLICAS;
}

/* Pods with a required anti-affinity also keep out the pods that it selects. */
static void mark_kept_apart(struct manifests *m, const struct pod_index *index,
                            const struct pod_rules *own, const struct domain_rule *d)
{
	for (size_t i = 0; i < index->matches.len && d->kind == RULE_APART && d->required; i++) {
		struct workload *other = &m->workloads.at[index->matches.at[i]];

		other->is_kept_apart |= &other->rules != own &&
		                        term_selects_namespace(d, own->space, other->result.space);
	}
}

void count_other_pods(struct manifests *m)
{
	CLEANUP(pod_index_release) struct pod_index index;

	index_pods(&index, m);
	VEC_EACH(w, &m->workloads) {
		if (w->is_ceph_pool)
			continue;
		for (struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
			bool spread = d->kind == RULE_SPREAD;

			if (d->kind == RULE_TOGETHER || (d->own != COUNTS_ALL_PODS && spread))
				continue;
			find_pods(&index, &d->selector, spread ? w->result.space : NULL, w->result.file);
			mark_kept_apart(m, &index, &w->rules, d);
			w->is_kept_apart |= d->required &&
				matches_other_pods(m, &d->selector, w->result.space, w->result.file);
			/* no other workload has pods of the same revision */
			if (d->own != COUNTS_ALL_PODS)
				continue;
			d->others = count_matches(&index, w, spread ? NULL : d);
		}
	}
	VEC_EACH(o, &m->other_pods)
		for (const struct domain_rule *d = o->rules.domain_rules; d; d = d->next) {
			find_pods(&index, &d->selector, NULL, o->file);
			mark_kept_apart(m, &index, &o->rules, d);
		}
}

/* ---- budgets ---- */

/* A number or a percentage of the pods, rounded up. */
static uint64_t budget_share(const char *text, uint64_t pods)
{
	uint64_t n = strtoul(text, NULL, 10);

	return strchr(text, '%') ? (n * pods + 99) / 100 : n;
}

/* How many pods may be evicted at once while all are up. */
static uint64_t allowed_evictions(const struct budget *b, uint64_t pods)
{
	if (b->max_unavailable) {
		uint64_t most = budget_share(b->max_unavailable, pods);
		return most < pods ? most : pods;
	}
	uint64_t least = b->min_available ? budget_share(b->min_available, pods) : pods;
	return least < pods ? pods - least : 0;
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
		return (struct evicted){w->group->name, w->group->replicas, w->group->needs};
	return (struct evicted){w->result.name, w->result.replicas, w->drain_needs};
}

static void report_outage(struct manifests *m, const struct budget *b, struct workload *w,
                          uint64_t allowed, uint64_t pods)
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
	if (pods == r->replicas)
		sb_addf(&text, " lets a drain take %u of %u members; %s needs %u", lost, r->replicas, r->name,
		        r->needs);
	else
		sb_addf(&text, " counts the pods of several workloads, so that a drain may take %u of the %u "
		               "members of %s, which needs %u", lost, r->replicas, r->name, r->needs);
	struct diag *d = add_budget_finding(m, b, w, "FL602", SEVERITY_ERROR, sb_text(&text));
	diag_identity(diags, d, "a budget permits drains to stop '%s'", r->name);
	if (r->needs < r->replicas)
		diag_hint(diags, d, "%s maxUnavailable: %u%s", limit_verb(b), r->replicas - r->needs,
		          pods == r->replicas ? "" : " in a budget for these pods alone");
	else
		diag_hint(diags, d, "use more replicas: %s needs all %u", r->name, r->replicas);
}

/* Drains wait for ever if no pod may be evicted. */
static void report_blocked_drain(struct manifests *m, const struct budget *b,
                                 const struct workload *w, bool several)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const struct evicted e = evicted_members(w);
	struct diag_list *diags = m->files.at[b->file].diags;

	if (!b->pos.line)
		return;
	sb_addf(&text, several ? "several budgets match the pods of '%s', so that none can be evicted" :
	                         "this budget never permits to evict a pod of '%s'", w->result.name);
	struct diag *d = add_budget_finding(m, b, w, "FL606", SEVERITY_WARNING, sb_text(&text));
	if (several)
		diag_hint(diags, d, "a drain of their nodes never ends; keep one of the budgets");
	else if (e.replicas > 1 && e.needs == e.replicas)
		diag_hint(diags, d, "a drain of their nodes never ends; use more replicas, because "
		          "%s needs all %u", e.name, e.replicas);
	else
		diag_hint(diags, d, "a drain of their nodes never ends; %s maxUnavailable: 1",
		          limit_verb(b));
}

static void report_blocked_last_pod(struct manifests *m, const struct budget *b,
                                    const struct workload *w)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "this budget permits no eviction while '%s' has one pod, as its autoscaler permits",
	        w->result.name);
	struct diag *d = add_budget_finding(m, b, w, "FL606", SEVERITY_WARNING, sb_text(&text));
	diag_hint(m->files.at[b->file].diags, d, "a drain of its node waits until there are more pods; "
	          "set minReplicas: 2 in the autoscaler, or %s maxUnavailable: 1", limit_verb(b));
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

static void check_budget(struct manifests *m, struct pod_index *index, const struct budget *b,
                         const uint32_t *covering)
{
	uint64_t pods = 0, allowed;

	find_pods(index, &b->selector, b->space, b->file);
	for (size_t i = 0; i < index->matches.len; i++)
		pods += m->workloads.at[index->matches.at[i]].result.replicas;
	allowed = allowed_evictions(b, pods);
	for (size_t i = 0; i < index->matches.len; i++) {
		uint32_t number = index->matches.at[i];
		struct workload *w = &m->workloads.at[number];
		const struct evicted e = evicted_members(w);

		if (covering[number] > 1 || !allowed)
			report_blocked_drain(m, b, w, allowed);
		else if (e.replicas > 1 && !is_group_known(m, index, i) &&
		         (allowed >= e.replicas || e.replicas - allowed < e.needs))
			report_outage(m, b, w, allowed, pods);
		else if (w->may_have_one_pod && index->matches.len == 1 && !allowed_evictions(b, 1))
			report_blocked_last_pod(m, b, w);
	}
}

/* ---- selectors that match no pod ---- */

/* Whether a selector can't match the pods, also if an operator adds labels that are not known. */
static bool surely_differs(const struct selector *s, const struct workload *w)
{
	if (w->labels_are_known || s->missing)
		return !selector_matches(s, w->rules.labels);
	for (const struct match_expression *e = s->first; e; e = e->next) {
		const struct selector one = {
			.first = &(struct match_expression){e->key, e->operator, e->values, NULL},
		};

		if (label_value(w->rules.labels, e->key) && !selector_matches(&one, w->rules.labels))
			return true;
	}
	return false;
}

static void report_no_match(struct manifests *m, struct workload *w, const struct selector *s,
                            struct src_pos pos, const char *what, const char *mistake)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct diag_list *diags = m->files.at[w->result.file].diags;
	struct diag *d;

	w->result.found[FINDING_NO_MATCH] = true;
	sb_addf(&text, "this %s %s: ", what, mistake);
	sb_add_difference(&text, s, w->rules.labels, "");
	d = add_manifest_finding(m, w, "FL604", SEVERITY_WARNING, pos, "%s", sb_text(&text));
	diag_identity(diags, d, "a %s of '%s' matches no pod", what, w->result.name);
}

/* A term with the labels of its own pods that is only about other namespaces. */
static void check_namespaces(struct manifests *m, struct pod_index *index, struct workload *w,
                             const struct domain_rule *t)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	struct diag *d;

	find_pods(index, &t->selector, NULL, w->result.file);
	for (size_t i = 0; i < index->matches.len; i++)
		if (term_selects_namespace(t, w->result.space,
		                           m->workloads.at[index->matches.at[i]].result.space))
			return;
	w->result.found[FINDING_NO_MATCH] = true;
	for (const struct yaml_node *n = t->namespaces->first; n; n = n->next)
		sb_addf(&names, "%s'%s'", n == t->namespaces->first ? "" : ", ", yaml_text(n) ? n->text : "");
	d = add_manifest_finding(m, w, "FL604", SEVERITY_WARNING, t->pos,
	                         "this anti-affinity matches no pod: it is only about the namespace %s, and "
	                         "the pods are in '%s'", sb_text(&names), w->result.space);
	diag_identity(m->files.at[w->result.file].diags, d, "a anti-affinity of '%s' matches no pod",
	              w->result.name);
}

static void check_selectors(struct manifests *m, struct pod_index *index, struct workload *w)
{
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		if (!*d->key) {
			add_manifest_finding(m, w, "FL023", SEVERITY_ERROR, d->pos,
			                     "Kubernetes refuses this %s: it has no topologyKey",
			                     d->kind == RULE_SPREAD ? "spread constraint" : "affinity term");
			continue;
		}
		if (d->unknown_mode)
			add_manifest_finding(m, w, "FL043", SEVERITY_ERROR, d->mode_pos,
			                     "whenUnsatisfiable is DoNotSchedule or ScheduleAnyway, not '%s'",
			                     d->unknown_mode);
		if (d->too_small)
			add_manifest_finding(m, w, "FL041", SEVERITY_ERROR, d->too_small->pos,
			                     "Kubernetes refuses '%s': %s must be at least 1", d->too_small->text,
			                     d->too_small->pos.line == d->skew_pos.line &&
			                     d->too_small->pos.col == d->skew_pos.col ? "maxSkew" : "minDomains");
		if (d->kind == RULE_SPREAD && surely_differs(&d->selector, w))
			report_no_match(m, w, &d->selector, d->pos, "spread constraint",
			                "doesn't match its own pods");
		if (d->kind == RULE_APART && d->wrong_namespace)
			check_namespaces(m, index, w, d);
		/* those of an operator match by definition */
		if (d->kind != RULE_APART || d->own || d->other_namespaces ||
		    !surely_differs(&d->selector, w))
			continue;
		find_pods(index, &d->selector, w->result.space, w->result.file);
		if (!index->matches.len &&
		    !matches_other_pods(m, &d->selector, w->result.space, w->result.file))
			report_no_match(m, w, &d->selector, d->pos, "anti-affinity", "matches no pod");
	}
}

/* Whether the namespace has pods whose labels are not all known. */
static bool has_unknown_labels(const struct manifests *m, const char *space)
{
	for (size_t i = 0; i < m->workloads.len; i++)
		if (!m->workloads.at[i].labels_are_known && !strcmp(m->workloads.at[i].result.space, space))
			return true;
	return false;
}

/* A budget only counts pods of its own namespace. */
static void report_other_namespace(struct manifests *m, struct pod_index *index,
                                   const struct budget *b)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	find_pods(index, &b->selector, NULL, b->file);
	if (!index->matches.len || !b->selector.first)
		return;
	const struct workload *w = &m->workloads.at[*index->matches.at];
	sb_addf(&text, "this budget matches no pod: it is in the namespace '%s', and the pods of '%s' are in "
	               "'%s'", b->space, w->result.name, w->result.space);
	diag_identity(m->files.at[b->file].diags,
	              add_budget_finding(m, b, w, "FL604", SEVERITY_WARNING, sb_text(&text)),
	              "the budget '%s' matches no pod", b->name);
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
		if (w->is_ceph_pool || strcmp(w->result.space, b->space) != 0 || b->selector.missing ||
		    !selector_matches(&b->selector, w->rules.labels))
			continue;
		struct diag *d = add_budget_finding(
			m, b, w, "FL605", SEVERITY_NOTE,
			arena_printf(&m->arena, "the budget '%s' is not checked: the files are for several "
			                        "clusters, and it is in none of them", b->name));

		diag_hint(m->files.at[b->file].diags, d, "check it together with the files of one cluster");
		return true;
	}
	return false;
}

/* A budget without pods, for the workloads of its namespace that have no other one. */
static void check_unused_budget(struct manifests *m, struct pod_index *index,
                                const struct budget *b, const uint32_t *covering)
{
	struct workload *first = NULL;
	CLEANUP(sb_release) struct strbuf text = {0}, name = {0};

	if (!b->pos.line || report_unknown_cluster(m, b) || has_unknown_labels(m, b->space) ||
	    matches_other_pods(m, &b->selector, b->space, b->file))
		return;
	for (size_t i = 0; i < m->workloads.len; i++) {
		struct workload *w = &m->workloads.at[i];

		if (covering[i] || w->is_ceph_pool || strcmp(w->result.space, b->space) != 0 ||
		    m->files.at[w->result.file].scope != m->files.at[b->file].scope)
			continue;
		w->result.found[FINDING_NO_MATCH] = true;
		first = first ? first : w;
	}
	if (!first) {
		report_other_namespace(m, index, b);
		return;
	}
	sb_addf(&name, " of '%s'", first->result.name);
	sb_add(&text, "this budget matches no pod: ");
	sb_add_difference(&text, &b->selector, first->rules.labels, sb_text(&name));
	struct diag *d = add_budget_finding(m, b, first, "FL604", SEVERITY_WARNING, sb_text(&text));
	diag_identity(m->files.at[b->file].diags, d, "the budget '%s' matches no pod", b->name);
}

/* ---- all of them ---- */

void report_all_pods(struct manifests *m)
{
	/* [workload] budgets that match its pods */
	CLEANUP(free_pointer) uint32_t *covering = xcalloc(m->workloads.len + 1, sizeof(*covering));
	CLEANUP(pod_index_release) struct pod_index index;

	index_pods(&index, m);
	VEC_EACH(b, &m->budgets) {
		find_pods(&index, &b->selector, b->space, b->file);
		for (size_t k = 0; k < index.matches.len; k++)
			covering[index.matches.at[k]]++;
	}
	for (size_t i = 0; i < m->budgets.len; i++) {
		check_budget(m, &index, &m->budgets.at[i], covering);
		if (!index.matches.len)
			check_unused_budget(m, &index, &m->budgets.at[i], covering);
	}
	for (size_t i = 0; i < m->workloads.len; i++)
		check_selectors(m, &index, &m->workloads.at[i]);
}
