/*
 * selectors - reads labels and selectors from manifests, and explains mismatches.
 *
 * Texts and lists belong to an arena or to the YAML tree that they were read from.
 */
#ifndef KUBERNETES_RESOURCES_SELECTORS_P_H
#define KUBERNETES_RESOURCES_SELECTORS_P_H

#include <stdbool.h>
#include <string.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "kubernetes/pods/labels.h"
#include "yaml/tree.h"

/* Returns the labels of a mapping, in its order. */
const struct label *read_labels(struct arena *a, const struct yaml_node *mapping);

/* A label selector: matchLabels and matchExpressions. */
struct selector read_selector(struct arena *a, const struct yaml_node *node);
/* The same from a mapping of labels, such as nodeSelector. */
struct selector read_label_selector(struct arena *a, const struct yaml_node *labels);
/* Reads a list of expressions. */
struct match_expression *read_expressions(struct arena *a, const struct yaml_node *list);
/* Adds a selector as a manifest has it: "{matchLabels: {app: etcd, tier: store}}". */
void sb_add_selector_yaml(struct strbuf *sb, const struct selector *s);
/*
 * Adds why a selector doesn't match: "it asks for app=etcd, the pods have app=web". `pods` is
 * inserted after "the pods", such as " of 'db'".
 */
void sb_add_difference(struct strbuf *sb, const struct selector *s, const struct label *labels,
                       const char *pods);

#endif
