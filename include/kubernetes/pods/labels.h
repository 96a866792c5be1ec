/*
 * labels - Kubernetes labels, and the selectors that match them, in manifests and in exports
 *
 * Texts and lists belong to an arena, or to the file that they were read from.
 */
#ifndef KUBERNETES_PODS_LABELS_H
#define KUBERNETES_PODS_LABELS_H

#include <stdbool.h>

#include "base/mem.h"

/* A linked list of labels. NULL is the empty list. */
struct label {
	const char *key, *value;
	const struct label *next;
};

/* Returns the list `rest` with a new label in front. */
const struct label *label_new(struct arena *a, const char *key, const char *value,
                              const struct label *rest);
/* The value of a label, or NULL. */
const char *label_value(const struct label *labels, const char *key);

enum match_operator {
	MATCH_IN, MATCH_NOT_IN, MATCH_EXISTS, MATCH_DOES_NOT_EXIST, MATCH_GREATER, MATCH_LESS,
	MATCH_UNKNOWN /* matches nothing */
};

struct match_expression {
	const char *key;
	enum match_operator operator;
	const char *const *values; /* ends with NULL */
	struct match_expression *next;
};

/* All expressions must match. A missing selector matches nothing, an empty one everything. */
struct selector {
	bool missing;
	struct match_expression *first;
};

extern const char *const match_operator_names[MATCH_UNKNOWN];
/* Returns MATCH_UNKNOWN for other names, and for NULL. */
enum match_operator match_operator_named(const char *name);
/* Returns the expression for an entry of matchLabels, before `rest`. Borrows `key` and `value`. */
struct match_expression *match_expression_equality(struct arena *a, const char *key,
                                                   const char *value,
                                                   struct match_expression *rest);
/* Without the expression's label, only MATCH_NOT_IN and MATCH_DOES_NOT_EXIST hold. */
bool match_expression_holds(const struct match_expression *e, const struct label *labels);
/* Returns whether all expressions hold. An empty selector always matches, a missing one never. */
bool selector_matches(const struct selector *s, const struct label *labels);

#endif
