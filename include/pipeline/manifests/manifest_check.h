/*
 * manifest_check - checks the Kubernetes manifests of a run, and the room for exported pods
 *
 * This directory groups the files of a `check` into clusters, builds their overlays, and passes
 * them to the rules in `kubernetes`. A struct manifest_check has all files, each as a struct
 * checked_manifest. Call manifest_check_add for each, then overlays_check and manifest_check_run.
 *
 * Invariants:
 * 1. Manifests with the same nodes are checked together. A file without nodes is context for
 *    every cluster, but gets its own findings only once.
 * 2. The output of a built overlay is checked in place of its files, and the findings are moved
 *    back to these files.
 */
#ifndef PIPELINE_MANIFESTS_MANIFEST_CHECK_H
#define PIPELINE_MANIFESTS_MANIFEST_CHECK_H

#include "diff/known_findings.h"
#include "input/kustomize/kustomizations.h"
#include "input/manifest_nodes.h"
#include "input/settings/repository_settings.h"
#include "output/check/workloads_report.h"

/* A manifest file, with its results after manifest_check_run. */
struct checked_manifest {
	const char *path;
	const char *real_path;         /* or NULL, as for standard input */
	struct settings_file *nearest; /* the settings that apply to it, or NULL */
	kustomize_change_list changes; /* private */
	const struct variable_set *variables; /* private */
	bool is_unchanged; /* a hook reads it, because changed files may belong to its workloads */
	bool is_affected;  /* it has to be reported, even if it isn't an input */
	bool is_named;    /* the user named it; it wasn't found in a directory or by a hook */
	bool is_patch;    /* a kustomization lists it as a patch */
	bool has_group;   /* private */
	bool is_built;    /* the output of Kustomize is checked in its place */
	bool is_reported; /* set by the caller once it is in the reports */
	bool is_template; /* an unrendered Helm template that nobody named, so it is skipped */
	struct source source;
	struct diag_list diags;
	struct reported_workloads workloads;
	const struct room_report *room; /* whether the pods fit after failures, or NULL */
	struct known_findings *earlier; /* what its cluster had at the revision of --new-only */
};

struct manifest_check {
	const struct input_request *in;
	const char *new_only; /* a git revision to compare with, or NULL */
	bool kustomize;       /* overlays must be built */
	bool kubernetes;      /* overlays are built if Kustomize is installed */
	struct work_limit *work_limit;
	struct repository_settings *settings; /* NULL with --no-settings */
	VEC(struct checked_manifest *) files;
	VEC(struct checked_manifest *) outputs; /* private: what Kustomize has built */
	struct kustomizations kustomizations;
	word_list inputs;            /* private: the real paths from overlays_add_input */
	VEC(struct source) former;   /* changed files before the commit, named by absolute paths */
	bool has_baseline, is_in_hook;
	/* overlays are built; they would be if Kustomize were installed */
	bool builds, lacks_kustomize;
	size_t nclusters; /* number of groups whose settings name different nodes */
	VEC(struct manifest_group *) groups; /* private */
	struct arena arena;
};

/*
 * Reads a file, and adds it to the check. Borrows `path` and `nearest`, the closest settings file.
 * Returns EXIT_OK, or EXIT_IO after a message.
 */
int manifest_check_add(struct manifest_check *m, const char *path,
                       struct settings_file *nearest, bool named_by_user);
/*
 * Checks all files that were added. With --new-only, also their earlier versions. Returns EXIT_OK,
 * or a status after a message.
 */
int manifest_check_run(struct manifest_check *m);
/*
 * Returns a finding as `earlier` has it. If it is still in the same file and resource, its key has
 * both. Otherwise, `file` is NULL, and the key fits any place to which it has moved.
 */
struct compared_finding manifest_compared_finding(const struct checked_manifest *file,
                                                  const struct diag *d);
/* Returns the file that was added with this path, or NULL. */
struct checked_manifest *manifest_check_find(const struct manifest_check *m, const char *path);
void manifest_check_end(struct manifest_check *m);

/* Checks a file that is not in `m->files` as a cluster of its own. Returns an exit status. */
int manifest_check_alone(struct manifest_check *m, struct checked_manifest *file);

/* ---- overlay_check.c ---- */

/* Finds the kustomizations of an input, which can be one itself. Call it before the check runs. */
void overlays_add_input(struct manifest_check *m, const char *path);
/* Returns whether any input is a kustomization, or part of one. */
bool overlays_have_input(struct manifest_check *m);
/*
 * Builds and checks overlays if the options ask for it, and finds what kustomizations may change in
 * the other files. Returns an exit status.
 */
int overlays_check(struct manifest_check *m);

/* ---- flux_variables.c ---- */

/* Adds the values from ConfigMaps and Secrets to the variables of each Flux Kustomization. */
void flux_variables_find(struct manifest_check *m);

/* ---- manifest_check.c ---- */

/* The room for the pods of a cluster, whose nodes and pods were exported. */
struct exported_room {
	struct strbuf missing_pods; /* why the exports may lack pods, if they may */
	struct manifests *pods;
	struct source *files; /* that `pods` was read from */
	size_t nfiles;
	struct manifest_nodes nodes; /* from --nodes, if the exports have no nodes */
	struct diag_list diags;
};
/*
 * Computes whether the exported pods fit on the nodes that survive each failure. The result is
 * valid until `r` is released. Returns NULL with --after, or if `source` lacks such exports.
 */
const struct room_report *exported_room_find(struct exported_room *r,
                                             const struct input_request *in,
                                             const struct source *source, const struct model *m,
                                             struct work_limit *work_limit);
/*
 * If the request has the trait `checks_room`, returns exported_room_find and adds its findings to
 * `diags`. Otherwise returns NULL.
 */
const struct room_report *exported_room_check(struct exported_room *r,
                                              const struct input_request *in,
                                              const struct source *source, const struct model *m,
                                              struct work_limit *work_limit,
                                              struct diag_list *diags);
void exported_room_release(struct exported_room *r);

#endif
