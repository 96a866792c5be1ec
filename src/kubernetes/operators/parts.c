/* parts - labels, selectors, budgets and rules that several operators give their pods */
#include "base/mem.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/rules/resource_findings_p.h"
#include "kubernetes/workloads_p.h"

const struct label *with_labels(const struct resource *r, const struct label_pair *pairs,
                                const struct label *rest)
{
	for (; pairs->key; pairs++)
		rest = label_new(&r->m->arena, pairs->key, pairs->value, rest);
	return rest;
}

struct selector selector_for(const struct resource *r, const struct label_pair *pairs,
                             size_t n)
{
	struct selector s = {0};

	while (n--) {
		const char **values = arena_alloc(&r->m->arena, 2 * sizeof(*values));
		struct match_expression e = {pairs[n].key, MATCH_IN, values, s.first};

		*values = pairs[n].value;
		s.first = arena_copy(&r->m->arena, &e, sizeof(e));
	}
	return s;
}

struct selector selector_of(const struct resource *r, const char *key, const char *value)
{
	return selector_for(r, &(struct label_pair){key, value}, 1);
}

void add_operator_budget(const struct resource *r, struct selector selector,
                         const struct yaml_node *set, const char *otherwise)
{
	const char *limit = yaml_text(set);

	add_budget(r, (struct budget){
		.selector = selector, .max_unavailable = limit ? limit : otherwise,
		.pos = set && limit ? set->pos : (struct src_pos){0},
	});
}

void add_written_budget(const struct resource *r, struct selector selector,
                        const struct yaml_node *spec)
{
	const struct yaml_node *least = yaml_get(spec, "minAvailable");
	const struct yaml_node *most = yaml_get(spec, "maxUnavailable");
	const struct yaml_node *limit = yaml_text(most) ? most : least;

	if (limit)
		add_budget(r, (struct budget){
			.selector = selector, .min_available = yaml_text(least),
			.max_unavailable = yaml_text(most), .pos = limit->pos,
		});
}

void set_system(struct workload *w, const char *system, enum member_need need,
                const char *rules_in)
{
	w->rules_in = rules_in;
	w->result.system = system;
	w->need = need;
	w->labels_are_known = false;
}

void keep_apart(const struct resource *r, struct workload *w, const char *key, bool required,
                struct src_pos pos)
{
	add_domain_rule(&r->m->arena, (struct domain_rule){
		.kind = RULE_APART, .key = key, .required = required, .own = COUNTS_ALL_PODS, .pos = pos,
		.selector = w->selector, .namespace_selector = {.missing = true},
	}, &w->rules);
}

bool has_annotation(const struct resource *r, const char *key, const char *value)
{
	return yaml_is(yaml_get(yaml_path(r->node, "metadata.annotations"), key), value);
}

void report_missing_key(const struct resource *r, const char *key)
{
	report_patch(r, arena_printf(&r->m->arena, "without '%s', it counts as a patch", key));
}

void divide_evenly(const struct resource *r, struct workload *w, const char *key, word_list *names,
                   const struct yaml_node *named_in)
{
	struct match_expression is_named = {.key = key, .operator = MATCH_IN};
	struct domain_rule even = {
		.kind = RULE_SPREAD, .key = key, .max_skew = 1, .required = true, .own = COUNTS_ALL_PODS,
		.selector = w->selector, .min_domains = (uint32_t)names->len,
	};

	if (!names->len)
		return;
	vec_push(names, NULL);
	is_named.values = arena_copy(&r->m->arena, names->at, names->len * sizeof(*names->at));
	is_named.next = w->rules.node_selector.first;
	w->rules.node_selector.first = arena_copy(&r->m->arena, &is_named, sizeof(is_named));
	even.pos = named_in->pos;
	add_domain_rule(&r->m->arena, even, &w->rules);
}

bool is_closer(const struct resource *r, const struct resource *best,
               const struct resource *pool)
{
	return !best || closeness(r->m, r->file, pool->file) > closeness(r->m, best->file, pool->file);
}
