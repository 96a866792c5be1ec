/* manifest_check - checks the Kubernetes manifests of a run, and the room for exported pods */
#ifndef KUBERNETES_RUN_MANIFEST_CHECK_H
#define KUBERNETES_RUN_MANIFEST_CHECK_H

#include "check/settings/repository_settings.h"
#include "input/manifest_nodes.h"
#include "kubernetes/kustomize/kustomizations.h"
#include "output/check/workloads_report.h"

/*
 * Kubernetes manifests of a run. Those with the same nodes are read and checked together. A file
 * without nodes can belong to any cluster. They are reported file by file.
 */
struct checked_manifest {
	const char *path;
	const char *real_path;         /* or NULL, as for standard input */
	struct settings_file *nearest; /* or NULL */
	kustomize_change_list changes; /* private */
	const struct variable_set *variables; /* private */
	bool is_unchanged; /* a hook reads it, because changed files may belong to its workloads */
	bool is_affected;  /* it has to be reported, even if it isn't an input */
	bool is_named;    /* by the user */
	bool is_patch;    /* a kustomization lists it as one */
	bool has_group;   /* private */
	bool is_built;    /* by Kustomize, whose output is checked in its place */
	bool is_reported; /* for the caller */
	bool is_template; /* of a chart, and so no YAML; nobody named it */
	struct source source;
	struct diag_list diags;
	struct reported_workloads workloads;
	const struct room_report *room; /* see manifests_room */
};

struct manifest_check {
	const struct input_request *in;
	const char *new_only; /* a git revision whose findings are left out, or NULL */
	bool kustomize;       /* overlays must be built */
	bool kubernetes;      /* overlays are built if Kustomize is installed */
	struct work_limit *work_limit;
	struct repository_settings *settings; /* NULL if they are ignored */
	VEC(struct checked_manifest *) files;
	VEC(struct checked_manifest *) outputs; /* private: of Kustomize */
	struct kustomizations kustomizations;
	word_list inputs;            /* private: their real paths */
	VEC(struct source) former;   /* changed files before the commit, named by absolute paths */
	bool has_baseline, is_in_hook;
	bool builds, lacks_kustomize; /* for overlays */
	size_t nclusters; /* with different nodes in settings */
	VEC(struct manifest_group *) groups; /* private */
	struct arena arena;
};

/* Reads a file. Returns EXIT_IO after a message if that fails. */
int manifest_check_add(struct manifest_check *m, const char *path,
                       struct settings_file *nearest, bool named_by_user);
/*
 * Checks all files that were added. With --new-only, known findings are removed. Returns EXIT_OK,
 * or a status after a message.
 */
int manifest_check_run(struct manifest_check *m);
/* The file of that path, or NULL if it is no manifest. */
struct checked_manifest *manifest_check_find(const struct manifest_check *m, const char *path);
void manifest_check_end(struct manifest_check *m);

/* Checks a file that is in no list of `m` as a cluster of its own. */
int manifest_check_alone(struct manifest_check *m, struct checked_manifest *file);

/* ---- overlay_check.c ---- */

/* Finds the kustomizations of an input, which can be one itself. Call it before the check runs. */
void overlays_add_input(struct manifest_check *m, const char *path);
/* Returns whether any input is a kustomization, or part of one. */
bool overlays_have_input(struct manifest_check *m);
/* Builds overlays if that is wanted, and finds what kustomizations may change in other files. */
int overlays_check(struct manifest_check *m);

/* ---- flux_variables.c ---- */

/* Adds the values from ConfigMaps and Secrets to the variables of all deployers. */
void flux_variables_find(struct manifest_check *m);

/* ---- manifest_check.c ---- */

/* The room for the pods of a cluster, whose nodes and pods were exported. */
struct exported_room {
	struct strbuf missing_pods;
	struct manifests *pods;
	struct manifest_nodes nodes; /* of --nodes, if the exports have none */
	struct diag_list diags;
};
/* Valid until `r` is released. Returns NULL if the source wasn't made from such exports. */
const struct room_report *exported_room_find(struct exported_room *r,
                                             const struct input_request *in,
                                             const struct source *source, const struct model *m,
                                             struct work_limit *work_limit);
/* The same for commands that check the room. Adds the findings to `diags`. */
const struct room_report *exported_room_check(struct exported_room *r,
                                              const struct input_request *in,
                                              const struct source *source, const struct model *m,
                                              struct work_limit *work_limit,
                                              struct diag_list *diags);
void exported_room_release(struct exported_room *r);

#endif
