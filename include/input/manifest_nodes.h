/*
 * manifest_nodes - the nodes for Kubernetes manifests that a command line or the settings name.
 *
 * `check` reads manifests with the same nodes as a set. Other commands get a placement file with
 * the worst placement that the manifests permit.
 */
#ifndef INPUT_MANIFEST_NODES_H
#define INPUT_MANIFEST_NODES_H

#include "input/exports/imported.h"
#include "input/read_files.h"
#include "kubernetes/manifests.h"

/* The nodes that manifests are checked with. */
struct manifest_nodes {
	struct cluster *cluster;
	bool assumed;            /* no option or setting names nodes, so they are 3x3 */
	struct source source;    /* the file that lists the nodes, if any */
	struct diag_list diags;
	struct strbuf path;       /* private */
	struct read_error unread; /* private */
};

struct settings_file;

/*
 * Reads the nodes that --nodes sets, or else the settings from `nearest` on, which can be NULL, or
 * else assumes 3x3. Returns EXIT_OK, or a status after a message.
 */
int manifest_nodes_read(struct manifest_nodes *n, const struct input_request *in,
                        const struct settings_file *nearest);
/* Whether both settings lead to the same nodes. Assumed nodes differ from all that are set. */
bool manifest_nodes_are_same(const struct input_request *in, const struct settings_file *a,
                             const struct settings_file *b);
void manifest_nodes_release(struct manifest_nodes *n);
/* Whether --nodes names a file, and not a size such as 3x3. `nodes` can be NULL. */
bool manifest_nodes_is_file(const char *nodes);

/* What manifests are to a command. Each pointer can be NULL. */
struct manifest_version {
	const char *path; /* they are a git version of this file, so they may lack workloads */
	bool is_named;    /* by the user */
	/* `survive` comes from `survive_from`, the settings of their revision, not from today's */
	bool is_of_revision;
	const workload_setting_list *survive_from;
	const struct placed_workloads *sizes; /* see struct manifest_options */
	struct placed_workloads *ret_workloads;
};

/*
 * Creates the worst placement that `n` manifests permit with their nodes and settings, and takes
 * ownership of `sources`. Returns EXIT_OK; EXIT_FINDINGS with errors in `ret_imported`; EXIT_IO
 * with `ret_error`, which is valid as long as `ret_imported`; or EXIT_USAGE after a message.
 */
int manifest_nodes_place(const struct input_request *in, const struct manifest_version *version,
                         struct source *sources, size_t n, struct source *ret,
                         struct imported *ret_imported, struct read_error *ret_error);

#endif
