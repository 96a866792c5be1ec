/* selector_findings - selectors of scheduling rules that match no pod */
#include "base/messages.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/resource_findings_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/scheduler/pod_index_p.h"
#include "kubernetes/workloads_p.h"

/* ---- selectors that match no pod ---- */

/* A rule without effect only fails the check if it was to keep several pods apart for certain. */
static enum severity severity_of_idle_rule(const struct workload *w, const struct domain_rule *rule)
{
	return rule->required && w->result.replicas > 1 ? SEVERITY_WARNING : SEVERITY_NOTE;
}

static void advise_own_selector(struct manifests *m, const struct workload *w, struct diag *d)
{
	if (w->selector.first)
		set_manifest_fix(m, w, d, (struct manifest_fix){"set labelSelector: ", &w->selector, NULL});
	else
		set_advice(m, w, d, "set labelSelector to labels that its pods have");
}

static struct diag *report_no_match(struct manifests *m, struct workload *w,
                                    const struct domain_rule *rule, const char *what,
                                    const char *mistake)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct diag_list *diags = m->files.at[w->result.file].diags;
	struct diag *d;

	w->result.found[FINDING_NO_MATCH] = true;
	sb_add_difference(&text, &rule->selector, w->rules.labels, "");
	d = add_manifest_finding(m, w, "FL604", severity_of_idle_rule(w, rule), rule->pos, "this %s %s",
	                         what, mistake);
	add_why(m, d, "%s", sb_text(&text));
	diag_identity(diags, d, ID_SELECTOR_MATCHES_NOTHING, what, w->result.name);
	advise_own_selector(m, w, d);
	return d;
}

static void add_namespaces(struct strbuf *sb, const struct domain_rule *t)
{
	YAML_EACH(n, t->namespaces)
		sb_addf(sb, "%s'%s'", n == t->namespaces->first ? "" : ", ", yaml_text(n) ? n->text : "");
}

/* A term with the labels of its own pods that is only about other namespaces. */
static void check_namespaces(struct manifests *m, struct pod_index *index, struct workload *w,
                             const struct domain_rule *t)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	struct diag *d;

	find_pods(index, &t->selector, NULL, w->result.file);
	for (size_t i = 0; i < index->matches.len; i++)
		if (term_selects_namespace(t, w->result.namespace,
		                           m->workloads.at[index->matches.at[i]].result.namespace))
			return;
	w->result.found[FINDING_NO_MATCH] = true;
	add_namespaces(&names, t);
	d = add_manifest_finding(m, w, "FL604", severity_of_idle_rule(w, t), t->pos,
	                         "this anti-affinity matches no pod");
	add_why(m, d, "it is only about the namespace %s", sb_text(&names));
	add_why(m, d,
	        w->names_no_namespace ?
	            "the manifest names no namespace, so the pods count as in '%s'" :
	            "the pods are in '%s'",
	        w->result.namespace);
	set_advice(
		m, w, d,
		w->names_no_namespace ? NAMESPACE_ADVICE : "remove 'namespaces' from the anti-affinity");
	diag_identity(m->files.at[w->result.file].diags, d, ID_AFFINITY_MATCHES_NOTHING,
	              w->result.name);
}

/* Only an installation in one of the listed namespaces lets the term count the workload's pods. */
static void report_assumed_namespace(struct manifests *m, struct workload *w,
                                     const struct domain_rule *t)
{
	CLEANUP(sb_release) struct strbuf names = {0};

	add_namespaces(&names, t);
	const enum severity severity = MIN(mild_severity_for(w), severity_of_idle_rule(w, t));
	struct diag *d = add_manifest_finding(m, w, "FL604", severity, t->pos,
	                                      "this anti-affinity may match no pod");
	add_why(m, d, "it is only about the namespace %s", sb_text(&names));
	add_why(m, d, "'%s' names none, and is assumed to be installed there", w->result.name);
	diag_identity(m->files.at[w->result.file].diags, d, ID_AFFINITY_MATCHES_NOTHING,
	              w->result.name);
	set_advice(m, w, d, NAMESPACE_ADVICE);
}

/* Reports a constraint that selects every pod, and so counts none. */
static void report_empty_selector(struct manifests *m, struct workload *w,
                                  const struct domain_rule *s)
{
	struct diag *d = add_manifest_finding(
		m, w, "FL604", severity_of_idle_rule(w, s), s->pos,
		"this spread constraint counts no pod: its selector is empty");

	w->result.found[FINDING_NO_MATCH] = true;
	diag_identity(m->files.at[w->result.file].diags, d, ID_SPREAD_MATCHES_NOTHING, w->result.name);
	advise_own_selector(m, w, d);
}

/* Reports a term of anti-affinity that matches no pod. */
static void check_anti_affinity(struct manifests *m, struct pod_index *index, struct workload *w,
                                const struct domain_rule *d)
{
	if (d->own && w->names_no_namespace && yaml_first(d->namespaces) &&
	    d->namespace_selector.missing)
		report_assumed_namespace(m, w, d);
	else if (d->wrong_namespace)
		check_namespaces(m, index, w, d);
	/* those of an operator match by definition */
	if (d->own || d->other_namespaces || !surely_differs(&d->selector, w))
		return;
	find_pods(index, &d->selector, w->result.namespace, w->result.file);
	if (index->matches.len || has_unread_pods(m, w->result.namespace) ||
	    matches_other_pods(m, &d->selector, w->result.namespace, w->result.file))
		return;
	struct diag *finding = report_no_match(m, w, d, "anti-affinity", "matches no pod");

	finding->alternative = "if it is for the pods of another workload, check both together";
}

static void check_selectors(struct manifests *m, struct pod_index *index, struct workload *w)
{
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next) {
		if (!check_rule_values(m, w, d))
			continue;
		if (d->kind == RULE_SPREAD && !d->own && !d->selector.missing && !d->selector.first)
			report_empty_selector(m, w, d);
		else if (d->kind == RULE_SPREAD && surely_differs(&d->selector, w))
			report_no_match(m, w, d, "spread constraint", "doesn't match its own pods");
		if (d->kind == RULE_APART)
			check_anti_affinity(m, index, w, d);
	}
}

/* ---- all of them ---- */

void report_all_pods(struct manifests *m)
{
	/* [workload] budgets that match its pods */
	CLEANUP(free_pointer) uint32_t *covering = xcalloc(m->workloads.len + 1, sizeof(*covering));
	CLEANUP(pod_index_release) struct pod_index index;

	index_pods(&index, m);
	VEC_EACH(b, &m->budgets) {
		find_pods(&index, &b->selector, b->namespace, b->file);
		for (size_t k = 0; k < index.matches.len; k++)
			covering[index.matches.at[k]]++;
	}
	for (size_t i = 0; i < m->budgets.len; i++) {
		if (!check_budget_values(m, &m->budgets.at[i]))
			continue;
		check_budget(m, &index, &m->budgets.at[i], covering);
		if (!index.matches.len)
			check_unused_budget(m, &index, &m->budgets.at[i], covering);
	}
	for (size_t i = 0; i < m->workloads.len; i++)
		check_selectors(m, &index, &m->workloads.at[i]);
	report_split_budgets(m, covering);
	report_missing_budgets(m, covering);
}
