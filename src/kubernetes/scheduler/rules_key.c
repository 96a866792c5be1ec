/* rules_key - describes the rules of a pod as far as they decide which nodes accept it */
#include "kubernetes/scheduler/rules_key_p.h"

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

void add_rules_key(struct strbuf *sb, const struct cluster *c, const struct pod_rules *r)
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
