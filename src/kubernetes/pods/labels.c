/* labels - looks up labels, and matches them with selectors */
#include "kubernetes/pods/labels.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* ---- labels ---- */

const struct label *label_new(struct arena *a, const char *key, const char *value,
                              const struct label *rest)
{
	const struct label label = {key, value, rest};

	return arena_copy(a, &label, sizeof(label));
}

const char *label_value(const struct label *labels, const char *key)
{
	for (; labels; labels = labels->next)
		if (!strcmp(labels->key, key))
			return labels->value;
	return NULL;
}

/* ---- selectors ---- */

const char *const match_operator_names[MATCH_UNKNOWN] = {
	[MATCH_IN] = "In", [MATCH_NOT_IN] = "NotIn", [MATCH_EXISTS] = "Exists",
	[MATCH_DOES_NOT_EXIST] = "DoesNotExist", [MATCH_GREATER] = "Gt", [MATCH_LESS] = "Lt",
};

enum match_operator match_operator_named(const char *name)
{
	for (enum match_operator op = 0; name && op < MATCH_UNKNOWN; op++)
		if (!strcmp(name, match_operator_names[op]))
			return op;
	return MATCH_UNKNOWN;
}

struct match_expression *match_expression_equality(struct arena *a, const char *key,
                                                   const char *value, struct match_expression *rest)
{
	const char *const values[] = {value, NULL};
	const struct match_expression e = {key, MATCH_IN, arena_copy(a, values, sizeof(values)), rest};

	return arena_copy(a, &e, sizeof(e));
}

/* ---- matching ---- */

/* Gt and Lt compare whole numbers; anything else doesn't match. */
static bool compare_numbers(const struct match_expression *e, const char *value)
{
	char *end, *limit_end;
	long long number = strtoll(value, &end, 10);
	long long limit = *e->values ? strtoll(*e->values, &limit_end, 10) : 0;

	if (!*e->values || end == value || *end || limit_end == *e->values || *limit_end)
		return false;
	return e->operator == MATCH_GREATER ? number > limit : number < limit;
}

bool match_expression_holds(const struct match_expression *e, const struct label *labels)
{
	const char *value = label_value(labels, e->key);

	switch (e->operator) {
	case MATCH_IN: return value && text_is_in_list(value, e->values);
	case MATCH_NOT_IN: return !value || !text_is_in_list(value, e->values);
	case MATCH_EXISTS: return value;
	case MATCH_DOES_NOT_EXIST: return !value;
	case MATCH_GREATER: case MATCH_LESS: return value && compare_numbers(e, value);
	default: return false;
	}
}

bool selector_matches(const struct selector *s, const struct label *labels)
{
	if (s->missing)
		return false;
	for (const struct match_expression *e = s->first; e; e = e->next)
		if (!match_expression_holds(e, labels))
			return false;
	return true;
}
