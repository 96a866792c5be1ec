/* from_manifests - makes the worst placement that Kubernetes manifests permit */
#ifndef INPUT_EXPORTS_FROM_MANIFESTS_H
#define INPUT_EXPORTS_FROM_MANIFESTS_H

#include "input/exports/imported.h"
#include "kubernetes/manifests.h"

/* How many members a system needs to accept writes, as the engine evaluates it. */
members_needed_fn members_needed;

/*
 * Creates the worst placement that the `n` manifests in `sources` permit, as a text in memory.
 * Takes ownership of the sources, which become the additional files of `ret`. Returns false if
 * there are errors, which are in `ret_imported`.
 *
 * `nodes` is the option that set the nodes, or NULL; it appears in the command that the text
 * quotes. The caller needn't set `set.members_needed`.
 */
bool manifests_to_placement(const struct cluster *cluster, const char *nodes,
                            struct manifest_options set, struct source *sources, size_t n,
                            struct source *ret, struct imported *ret_imported);

#endif
