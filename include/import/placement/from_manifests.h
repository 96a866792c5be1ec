/* from_manifests - makes the worst placement that Kubernetes manifests permit */
#ifndef IMPORT_PLACEMENT_FROM_MANIFESTS_H
#define IMPORT_PLACEMENT_FROM_MANIFESTS_H

#include "import/placement/imported.h"
#include "kubernetes/manifests.h"

/* How many members a system needs to accept writes, as the engine evaluates it. */
members_needed_fn members_needed;

/*
 * Makes a placement of manifests, the worst that they permit, as exports_to_placement does. Takes
 * ownership of `sources`, which become the other files of `ret`. `nodes` is the option that sets
 * the nodes, or NULL, for the command in the text. `set.members_needed` isn't needed.
 */
bool manifests_to_placement(const struct cluster *cluster, const char *nodes,
                            struct manifest_options set, struct source *sources, size_t n,
                            struct source *ret, struct imported *ret_imported);

#endif
