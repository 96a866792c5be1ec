/* pod_filter - the scheduler's filters: which nodes accept one more pod of a workload */
#include <string.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "kubernetes/scheduler/pod_filter_p.h"
#include "kubernetes/scheduler/pod_rules_p.h"

/* ---- the key of equal rules ---- */

static void add_number(struct strbuf *sb, uint64_t n)
{
	sb_addn(sb, (const char *)&n, sizeof(n));
}

/* `text` may be NULL. */
static void add_text(struct strbuf *sb, const char *text)
{
	add_number(sb, text ? strlen(text) + 1 : 0);
	sb_add(sb, text ? text : "");
}

/* Each entry of a list begins with MORE, so that no key is the beginning of another one. */
enum { END_OF_LIST, MORE };

static void add_selector(struct strbuf *sb, const struct selector *s)
{
	add_number(sb, s->missing);
	for (const struct match_expression *e = s->first; e; e = e->next) {
		add_number(sb, MORE);
		add_text(sb, e->key);
		add_number(sb, e->operator);
		for (const char *const *value = e->values; value && *value; value++)
			add_text(sb, *value);
		add_text(sb, NULL);
	}
	add_number(sb, END_OF_LIST);
}

static void add_terms(struct strbuf *sb, const struct node_term *terms)
{
	for (const struct node_term *t = terms; t; t = t->next) {
		add_number(sb, MORE);
		add_selector(sb, &t->labels);
		add_selector(sb, &t->fields);
	}
	add_number(sb, END_OF_LIST);
}

static void add_disks(struct strbuf *sb, const struct disk_topology *topologies)
{
	for (const struct disk_topology *t = topologies; t; t = t->next) {
		add_number(sb, MORE);
		add_terms(sb, t->terms);
	}
	add_number(sb, END_OF_LIST);
}

static void add_tolerations(struct strbuf *sb, const struct toleration *tolerations)
{
	for (const struct toleration *t = tolerations; t; t = t->next) {
		add_number(sb, MORE);
		add_text(sb, t->key);
		add_text(sb, t->value);
		add_text(sb, t->effect);
		add_number(sb, t->exists);
	}
	add_number(sb, END_OF_LIST);
}

static void add_enforced_rules(struct strbuf *sb, const struct pod_rules *r)
{
	for (const struct domain_rule *d = r->domain_rules; d; d = d->next) {
		const uint32_t numbers[] = {d->kind,          d->own,           d->others,
		                            d->max_skew,      d->min_domains,   d->ignores_affinity,
		                            d->honors_taints, d->others_in_zone};

		if (!rule_is_enforced(r, d))
			continue;
		add_number(sb, MORE);
		add_text(sb, d->key);
		sb_addn(sb, (const char *)numbers, sizeof(numbers));
	}
	add_number(sb, END_OF_LIST);
}

/* Leaves out what every node has enough of. */
static void add_large_requests(struct strbuf *sb, const struct cluster *c,
                               const struct quantity *requests)
{
	for (const struct quantity *q = requests; q; q = q->next) {
		if (q->n <= amount_of(c->least_allocatable, q->resource))
			continue;
		add_number(sb, MORE);
		add_text(sb, q->resource);
		add_number(sb, (uint64_t)q->n);
	}
	add_number(sb, END_OF_LIST);
}

/* Appends bytes that are equal for two workloads only if they have the same pod_filter. */
static void add_rules_key(struct strbuf *sb, const struct cluster *c, const struct pod_rules *r)
{
	add_text(sb, r->node_name);
	add_selector(sb, &r->node_selector);
	add_number(sb, r->has_node_terms);
	add_terms(sb, r->node_terms);
	add_disks(sb, r->disk_topologies);
	add_tolerations(sb, r->tolerations);
	add_enforced_rules(sb, r);
	add_large_requests(sb, c, r->requests);
}

/* ---- rules for given nodes ---- */

/* Clears the flags of nodes that lack the key of a required rule of this kind. */
static void require_keys(const struct cluster *c, const struct pod_rules *r, enum rule_kind kind,
                         bool *flags)
{
	for (const struct domain_rule *d = r->domain_rules; d; d = d->next) {
		if (d->kind != kind || !rule_is_enforced(r, d))
			continue;
		const struct label_domains all = cluster_domains(c, d->key);
		for (size_t i = 0; i < c->nodes.len; i++)
			flags[i] &= all.n && all.domain[i] != NO_DOMAIN;
	}
}

/* What the rules of a pod say about each node. */
struct node_flags {
	bool *selected, *tolerated;
	bool *has_keys; /* of all required spread constraints; without them, it counts for none */
};

static bool counts_for(const struct domain_rule *d, const struct node_flags *flags, uint32_t node)
{
	return d->kind != RULE_SPREAD ||
	       (flags->has_keys[node] && (d->ignores_affinity || flags->selected[node]) &&
	        (!d->honors_taints || flags->tolerated[node]));
}

/* Numbers the domains that have a node that counts. Other nodes have NO_DOMAIN. */
static void add_rule(struct pod_filter *f, const struct cluster *c, const struct node_flags *flags,
                     const struct domain_rule *d, struct arena *arena)
{
	const struct label_domains all = cluster_domains(c, d->key);
	CLEANUP(free_pointer) uint32_t *numbers = xcalloc(all.n + 1, sizeof(*numbers)); /* plus one */
	struct filter_rule *rule = &f->rules[f->nrules++];

	*rule = (struct filter_rule){
		.kind = d->kind,
		.per_revision = d->own == COUNTS_REVISION,
		.honors_taints = d->honors_taints,
		.max_skew = d->max_skew,
		.min_domains = d->min_domains,
		.others = d->others,
		.others_in_zone = d->others_in_zone,
		.domain = arena_alloc(arena, f->nnodes * sizeof(*rule->domain)),
	};
	for (uint32_t i = 0; i < f->nnodes; i++) {
		rule->domain[i] = NO_DOMAIN;
		if (!all.n || all.domain[i] == NO_DOMAIN || !counts_for(d, flags, i))
			continue;
		if (!numbers[all.domain[i]])
			numbers[all.domain[i]] = ++rule->ndomains;
		rule->domain[i] = numbers[all.domain[i]] - 1;
	}
}

/* Nodes that are too small, or that get no disks, still count for the rules. */
static void exclude_unfit_nodes(struct pod_filter *f, const struct cluster *c,
                                const struct pod_rules *r)
{
	bool all_are_large = true;

	for (const struct quantity *q = r->requests; q; q = q->next)
		all_are_large &= q->n <= amount_of(c->least_allocatable, q->resource);
	if (all_are_large && !r->disk_topologies)
		return;
	for (uint32_t i = 0; i < f->nnodes; i++)
		f->usable[i] &= node_is_large_enough(r, &c->nodes.at[i]) &&
		                !class_without_disks(r, &c->nodes.at[i]);
}

void pod_filter_number_domains(struct pod_filter *f)
{
	f->ndomains = 0;
	for (uint32_t i = 0; i < f->nrules; i++) {
		f->rules[i].first = f->ndomains;
		f->ndomains += f->rules[i].ndomains;
	}
}

static struct pod_filter *new_filter(const struct cluster *c, const struct pod_rules *r,
                                     struct arena *arena)
{
	struct pod_filter *f = arena_alloc(arena, sizeof(*f));
	size_t n = 1;

	*f = (struct pod_filter){.nnodes = (uint32_t)c->nodes.len, .nzones = (uint32_t)c->zones.len};
	f->usable = arena_alloc(arena, f->nnodes * sizeof(*f->usable));
	f->zone = arena_alloc(arena, f->nnodes * sizeof(*f->zone));
	for (const struct domain_rule *d = r->domain_rules; d; d = d->next)
		n++;
	f->rules = arena_alloc(arena, n * sizeof(*f->rules));
	CLEANUP(free_pointer) bool *all = xcalloc((uint64_t)f->nnodes * 3 + 1, sizeof(*all));
	const struct node_flags flags = {all, all + f->nnodes, all + (size_t)f->nnodes * 2};
	bool selects_all = !r->node_name && !r->has_node_terms && !r->node_selector.first;

	memset(flags.has_keys, true, f->nnodes);
	require_keys(c, r, RULE_SPREAD, flags.has_keys);
	for (uint32_t i = 0; i < f->nnodes; i++) {
		const struct cluster_node *node = &c->nodes.at[i];

		flags.selected[i] = selects_all || node_is_selected(r, node);
		flags.tolerated[i] = !node->taints || taints_are_tolerated(r, node);
		f->zone[i] = node->zone;
		f->usable[i] = flags.selected[i] && flags.tolerated[i] && flags.has_keys[i];
	}
	require_keys(c, r, RULE_TOGETHER, f->usable);
	exclude_unfit_nodes(f, c, r);
	for (const struct domain_rule *d = r->domain_rules; d; d = d->next)
		if (rule_is_enforced(r, d) && d->own)
			add_rule(f, c, &flags, d, arena);
	pod_filter_number_domains(f);
	return f;
}

static uint64_t hash_filter(const struct pod_filter *f)
{
	uint64_t hash = hash_bytes(f->usable, f->nnodes * sizeof(*f->usable));

	ARRAY_EACH(r, f->rules, f->nrules) {
		const uint32_t rule[] = {r->kind,        r->per_revision, r->honors_taints, r->max_skew,
		                         r->min_domains, r->others,       r->others_in_zone};

		hash = hash_mix(hash) + hash_bytes(rule, sizeof(rule));
		hash = hash_mix(hash) + hash_bytes(r->domain, f->nnodes * sizeof(*r->domain));
	}
	return hash;
}

const struct pod_filter *filter_of_rules(const struct cluster *c, const struct pod_rules *r)
{
	struct known_domains *known = c->known;
	CLEANUP(sb_release) struct strbuf key = {0};

	add_rules_key(&key, c, r);
	const uint64_t hash = hash_bytes(key.text, key.len);
	TABLE_EACH(at, &known->filter_index, hash) {
		const struct known_filter *k = &known->filters.at[table_value(&known->filter_index, at)];

		if (k->len == key.len && !memcmp(k->key, key.text, key.len))
			return k->filter;
	}
	struct pod_filter *f = new_filter(c, r, &known->arena);

	f->hash = hash_filter(f);
	table_add(&known->filter_index, hash, (uint32_t)known->filters.len);
	vec_push(&known->filters,
	         (struct known_filter){arena_copy(&known->arena, key.text, key.len), key.len, f});
	return f;
}

const struct pod_filter *filter_without_zone(const struct cluster *c, const struct pod_rules *r,
                                             uint32_t zone, struct arena *arena)
{
	struct pod_filter *f = new_filter(c, r, arena);

	for (uint32_t i = 0; i < f->nnodes; i++) {
		if (f->zone[i] != zone)
			continue;
		f->usable[i] = false;
		ARRAY_EACH(rule, f->rules, f->nrules)
			rule->domain[i] = NO_DOMAIN;
	}
	return f;
}

/* ---- pods by domain ---- */

struct domain_counts domain_counts_new(const struct pod_filter *f)
{
	return (struct domain_counts){
		.pods = {xcalloc(f->ndomains + 1, sizeof(uint32_t)),
		         xcalloc(f->ndomains + 1, sizeof(uint32_t))},
		.known = xcalloc(f->ndomains + 1, sizeof(bool)),
		.least = xcalloc(f->nrules * REVISIONS + 1, sizeof(uint32_t)),
	};
}

void domain_counts_free(struct domain_counts *counts)
{
	free_all(counts->pods[REVISION_OLD], counts->pods[REVISION_NEW], counts->known, counts->least);
}

static uint32_t pods_in(const struct filter_rule *rule, const struct domain_counts *counts,
                        uint32_t domain, enum pod_revision revision)
{
	const uint32_t at = rule->first + domain;

	return rule->per_revision ? counts->pods[revision][at] :
	                            counts->pods[REVISION_OLD][at] + counts->pods[REVISION_NEW][at];
}

/* The fewest pods in a known domain; 0 if there are fewer domains than minDomains. */
static uint32_t least_pods(const struct filter_rule *rule, const struct domain_counts *counts,
                           enum pod_revision revision)
{
	uint32_t least = rule->more ? 0 : UINT32_MAX, known = rule->more;

	for (uint32_t d = 0; d < rule->ndomains; d++) {
		if (!counts->known[rule->first + d])
			continue;
		uint32_t pods = pods_in(rule, counts, d, revision);
		least = pods < least ? pods : least;
		known++;
	}
	return known < rule->min_domains || least == UINT32_MAX ? 0 : least;
}

void count_pods(const struct pod_filter *f, const struct node_pods *pods, struct domain_counts *ret)
{
	memset(ret->pods[REVISION_OLD], 0, f->ndomains * sizeof(uint32_t));
	memset(ret->pods[REVISION_NEW], 0, f->ndomains * sizeof(uint32_t));
	memset(ret->known, 0, f->ndomains * sizeof(bool));
	ret->placed = 0;
	for (uint32_t i = 0; i < f->nnodes; i++)
		ret->placed += (uint32_t)pods[i].old + pods[i].new;
	for (uint32_t i = 0; i < f->nrules; i++) {
		const struct filter_rule *rule = &f->rules[i];

		for (uint32_t k = 0; k < f->nnodes; k++) {
			if (rule->domain[k] == NO_DOMAIN || (pods[k].presence != NODE_PRESENT &&
			    (pods[k].presence != NODE_CORDONED || rule->honors_taints)))
				continue;
			ret->known[rule->first + rule->domain[k]] = true;
			ret->pods[REVISION_OLD][rule->first + rule->domain[k]] += pods[k].old;
			ret->pods[REVISION_NEW][rule->first + rule->domain[k]] += pods[k].new;
		}
		for (enum pod_revision r = 0; rule->kind == RULE_SPREAD && r < REVISIONS; r++)
			ret->least[i * REVISIONS + r] = least_pods(rule, ret, r);
	}
}

void count_new_pod(const struct pod_filter *f, uint32_t node, struct domain_counts *counts)
{
	counts->placed++;
	for (uint32_t i = 0; i < f->nrules; i++) {
		const struct filter_rule *rule = &f->rules[i];
		uint32_t *least = &counts->least[i * REVISIONS], before;

		if (rule->domain[node] == NO_DOMAIN)
			continue;
		before = pods_in(rule, counts, rule->domain[node], REVISION_OLD);
		counts->pods[REVISION_OLD][rule->first + rule->domain[node]]++;
		if (rule->kind != RULE_SPREAD || before > least[REVISION_OLD])
			continue;
		for (enum pod_revision r = 0; r < REVISIONS; r++)
			least[r] = least_pods(rule, counts, r);
	}
}

/*
 * Whether pods of other workloads can fill all domains but this one, so that each has at least
 * `wanted` pods.
 */
static bool others_can_fill(const struct filter_rule *rule, const struct domain_counts *counts,
                            uint32_t domain, uint32_t wanted, enum pod_revision revision)
{
	uint64_t missing = (uint64_t)rule->more * wanted;
	uint32_t known = rule->more;

	for (uint32_t d = 0; d < rule->ndomains; d++) {
		uint32_t pods = pods_in(rule, counts, d, revision);

		if (!counts->known[rule->first + d])
			continue;
		known++;
		missing += d != domain && pods < wanted ? wanted - pods : 0;
	}
	return known >= rule->min_domains && missing <= rule->others;
}

static bool rule_accepts(const struct pod_filter *f, const struct domain_counts *counts,
                         uint32_t rule_number, uint32_t node, enum pod_revision revision)
{
	const struct filter_rule *rule = &f->rules[rule_number];
	uint32_t domain = rule->domain[node], pods;

	if (domain == NO_DOMAIN) /* of a usable node: only anti-affinity permits that */
		return true;
	pods = pods_in(rule, counts, domain, revision);
	switch (rule->kind) {
	case RULE_SPREAD:
		return pods + 1 <= rule->max_skew + counts->least[rule_number * REVISIONS + revision] ||
		       (rule->others &&
		        others_can_fill(rule, counts, domain, pods + 1 - rule->max_skew, revision));
	case RULE_APART: return !pods;
	default: return pods || !counts->placed; /* the first pod can start anywhere */
	}
}

bool node_accepts(const struct pod_filter *f, const struct domain_counts *counts,
                  const struct node_pods *pods, uint32_t node, enum pod_revision revision)
{
	if (!f->usable[node] || pods[node].presence != NODE_PRESENT)
		return false;
	for (uint32_t i = 0; i < f->nrules; i++)
		if (!rule_accepts(f, counts, i, node, revision))
			return false;
	return true;
}

static bool other_rules_accept(const struct pod_filter *f, const struct domain_counts *counts,
                               const struct node_pods *pods, uint32_t node, uint32_t except)
{
	if (!f->usable[node] || pods[node].presence != NODE_PRESENT)
		return false;
	for (uint32_t i = 0; i < f->nrules; i++)
		if (i != except && !rule_accepts(f, counts, i, node, REVISION_OLD))
			return false;
	return true;
}

/*
 * The other pods must lift each open domain maxSkew above the emptiest closed one. Without a closed
 * domain, the emptiest one always accepts a pod.
 */
bool others_can_close_spread(const struct pod_filter *f, const struct domain_counts *counts,
                             const struct node_pods *pods, const bool *wanted,
                             uint32_t rule_number)
{
	const struct filter_rule *rule = &f->rules[rule_number];

	if (rule->kind != RULE_SPREAD || !rule->others)
		return false;
	CLEANUP(free_pointer) bool *open = xcalloc(rule->ndomains + 1, sizeof(*open));
	uint32_t least = UINT32_MAX, known = rule->more;
	uint64_t missing = 0;

	for (uint32_t i = 0; i < f->nnodes; i++)
		if ((!wanted || wanted[i]) && rule->domain[i] != NO_DOMAIN &&
		    other_rules_accept(f, counts, pods, i, rule_number))
			open[rule->domain[i]] = true;
	for (uint32_t d = 0; d < rule->ndomains; d++) {
		uint32_t n = pods_in(rule, counts, d, REVISION_OLD);

		known += counts->known[rule->first + d];
		if (counts->known[rule->first + d] && !open[d] && n < least)
			least = n;
	}
	if (known < rule->min_domains)
		least = 0;
	if (least == UINT32_MAX)
		return false;
	for (uint32_t d = 0; d < rule->ndomains; d++) {
		uint32_t n = pods_in(rule, counts, d, REVISION_OLD);

		if (open[d] && n < least + rule->max_skew)
			missing += least + rule->max_skew - n;
	}
	return missing <= rule->others;
}
