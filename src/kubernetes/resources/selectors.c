/* selectors - reads labels and selectors, and explains mismatches */
#include <string.h>

#include "base/text.h"
#include "kubernetes/resources/selectors_p.h"
#include "yaml/quoting.h"

#define MAX_SHOWN 4 /* labels or expressions in a message */

/* ---- labels ---- */

const struct label *read_labels(struct arena *a, const struct yaml_node *mapping)
{
	const struct label *first = NULL, **end = &first;

	YAML_EACH(key, mapping)
		if (yaml_text(key) && yaml_text(yaml_value_of(key))) {
			struct label *label = arena_alloc(a, sizeof(*label));

			*label = (struct label){key->text, key->value->text, NULL};
			*end = label;
			end = &label->next;
		}
	return first;
}

/* ---- reading selectors ---- */

static const char *const *read_values(struct arena *a, const struct yaml_node *list)
{
	size_t n = 0;
	const char **values;

	YAML_EACH(item, list)
		n++;
	values = arena_alloc(a, (n + 1) * sizeof(*values));
	n = 0;
	YAML_EACH(item, list)
		if (yaml_text(item))
			values[n++] = item->text;
	return values;
}

struct match_expression *read_expressions(struct arena *a, const struct yaml_node *list)
{
	struct match_expression *first = NULL, **end = &first;

	YAML_EACH(item, list) {
		const char *key = yaml_text(yaml_get(item, "key"));
		struct match_expression *e = arena_alloc(a, sizeof(*e));
		const enum match_operator op = match_operator_named(yaml_text(yaml_get(item, "operator")));

		*e = (struct match_expression){
			key ? key : "",
			op,
			read_values(a, yaml_get(item, "values")),
			NULL,
		};
		*end = e;
		end = &e->next;
	}
	return first;
}

static struct match_expression *read_equalities(struct arena *a, const struct yaml_node *labels,
                                                struct match_expression *rest)
{
	struct match_expression *first = rest, **end = &first;

	for (const struct label *l = read_labels(a, labels); l; l = l->next) {
		struct match_expression *e = match_expression_equality(a, l->key, l->value, rest);

		*end = e;
		end = &e->next;
	}
	return first;
}

struct selector read_label_selector(struct arena *a, const struct yaml_node *labels)
{
	return (struct selector){.first = read_equalities(a, labels, NULL)};
}

struct selector read_selector(struct arena *a, const struct yaml_node *node)
{
	struct match_expression *rest = read_expressions(a, yaml_get(node, "matchExpressions"));

	return (struct selector){
		.missing = !node || node->kind != YAML_MAPPING,
		.first = read_equalities(a, yaml_get(node, "matchLabels"), rest),
	};
}

/* ---- messages ---- */

static void add_value(struct strbuf *sb, const char *text)
{
	sb_add_clean(sb, text, strlen(text));
}

/* Whether an expression is what matchLabels can say. */
static bool is_single_label(const struct match_expression *e)
{
	return e->operator == MATCH_IN && *e->values && !e->values[1];
}

static void add_expression_text(struct strbuf *sb, const struct match_expression *e)
{
	static const char *const words[] = {
		[MATCH_IN] = " in ", [MATCH_NOT_IN] = " not in ", [MATCH_EXISTS] = " exists",
		[MATCH_DOES_NOT_EXIST] = " does not exist", [MATCH_GREATER] = " > ", [MATCH_LESS] = " < ",
		[MATCH_UNKNOWN] = " (unknown operator)",
	};
	bool single = is_single_label(e);

	add_value(sb, e->key);
	sb_add(sb, single ? "=" : words[e->operator]);
	if (!single && e->operator <= MATCH_NOT_IN)
		sb_addc(sb, '(');
	for (const char *const *v = e->values; *v; v++) {
		sb_add(sb, v > e->values ? ", " : "");
		add_value(sb, *v);
	}
	if (!single && e->operator <= MATCH_NOT_IN)
		sb_addc(sb, ')');
}

static void add_label_text(struct strbuf *sb, const struct label *l)
{
	add_value(sb, l->key);
	sb_addc(sb, '=');
	add_value(sb, l->value);
}

/* "app=etcd, tier=store" */
static void add_labels(struct strbuf *sb, const struct label *labels)
{
	unsigned n = 0;

	if (!labels)
		sb_add(sb, "no labels");
	for (; labels && n < MAX_SHOWN; labels = labels->next, n++) {
		sb_add(sb, n ? ", " : "");
		add_label_text(sb, labels);
	}
	sb_add(sb, labels ? ", ..." : "");
}

/* "app=etcd, tier in (a, b)", or "everything" */
static void add_selector(struct strbuf *sb, const struct selector *s)
{
	unsigned n = 0;

	if (!s->first)
		sb_add(sb, "everything");
	for (const struct match_expression *e = s->first; e; e = e->next, n++) {
		if (n == MAX_SHOWN) {
			sb_add(sb, ", ...");
			return;
		}
		sb_add(sb, n ? ", " : "");
		add_expression_text(sb, e);
	}
}

void sb_add_selector_yaml(struct strbuf *sb, const struct selector *s)
{
	const char *before = "{matchLabels: {";

	for (const struct match_expression *e = s->first; e; e = e->next) {
		if (!is_single_label(e))
			continue;
		sb_add(sb, before);
		sb_add_yaml(sb, e->key);
		sb_add(sb, ": ");
		sb_add_yaml(sb, *e->values);
		before = ", ";
	}
	sb_add(sb, *before == ',' ? "}" : "{");
	before = *before == ',' ? ", matchExpressions: [" : "matchExpressions: [";
	for (const struct match_expression *e = s->first; e; e = e->next) {
		if (is_single_label(e) || e->operator == MATCH_UNKNOWN)
			continue;
		sb_add(sb, before);
		sb_add(sb, "{key: ");
		sb_add_yaml(sb, e->key);
		sb_addf(sb, ", operator: %s", match_operator_names[e->operator]);
		for (const char *const *v = e->values; *v; v++) {
			sb_add(sb, v > e->values ? ", " : ", values: [");
			sb_add_yaml(sb, *v);
		}
		sb_add(sb, *e->values ? "]}" : "}");
		before = ", ";
	}
	sb_add(sb, !strcmp(before, ", ") ? "]}" : "}");
}

/* Adds the labels that have a key or a value of the selector, or all if there are none. */
static void add_similar_labels(struct strbuf *sb, const struct selector *s,
                               const struct label *labels)
{
	unsigned n = 0;

	for (const struct label *l = labels; l && n < MAX_SHOWN; l = l->next) {
		const struct match_expression *e = s->missing ? NULL : s->first;

		while (e && strcmp(e->key, l->key) != 0 && !text_is_in_list(l->value, e->values))
			e = e->next;
		if (!e)
			continue;
		sb_add(sb, n++ ? ", " : "");
		add_label_text(sb, l);
	}
	if (!n)
		add_labels(sb, labels);
}

void sb_add_difference(struct strbuf *sb, const struct selector *s, const struct label *labels,
                       const char *pods)
{
	struct match_expression differing[MAX_SHOWN + 1];
	struct selector shown = {.missing = s->missing};
	size_t n = 0;

	for (const struct match_expression *e = s->first; e && n <= MAX_SHOWN; e = e->next) {
		if (match_expression_holds(e, labels))
			continue;
		differing[n] = *e;
		differing[n].next = NULL;
		if (n)
			differing[n - 1].next = &differing[n];
		shown.first = differing;
		n++;
	}
	sb_add(sb, s->missing ? "its selector is missing or empty" : "it asks for ");
	if (!s->missing)
		add_selector(sb, &shown);
	sb_addf(sb, ", the pods%s have ", pods);
	add_similar_labels(sb, &shown, labels);
}
