/* kustomizations - which ones include a file, what they may change, and if they are safe */
#ifndef KUBERNETES_KUSTOMIZE_KUSTOMIZATIONS_H
#define KUBERNETES_KUSTOMIZE_KUSTOMIZATIONS_H

#include "base/table.h"
#include "kubernetes/manifests.h"
#include "yaml/tree.h"

struct kustomization;
typedef VEC(struct kustomization *) kustomization_list;

/* What the files of a kustomization have. The last one that applies counts. */
enum overlay_content { CONTENT_UNREAD, CONTENT_NO_PODS, CONTENT_UNKNOWN_PODS, CONTENT_WORKLOADS };

/* All paths are real ones, and belong to the arena of the set. */
struct kustomization {
	const char *folder, *path;
	const char *top;     /* the repository, which it must not leave */
	const char *name;    /* of its file, for messages */
	VEC(const char *) resources, patches, missing; /* files */
	VEC(const char *) folders;            /* of the kustomizations that it includes */
	kustomization_list children, parents;
	kustomize_change_list changes;
	bool is_component;
	bool is_of_deployer; /* a resource of Flux or Argo CD, which changes what its child builds */
	/* Why Kustomize must not run on it: "it names the URL ..."; or NULL. */
	const char *obstacle;
	const char *obstacle_kind; /* the same without the path or key */
	struct src_pos obstacle_pos;
	bool is_broken;        /* Kustomize would fail at the obstacle, too */
	bool has_unread_parts; /* it or one of its resources is missing or invalid */
	enum overlay_content content;
	bool is_changed; /* it is an input, or one of its patches or variables is */
	bool has_input;  /* among all that it includes */
	bool is_checked; /* all that it deploys */

	/* of a Kustomization of Flux */
	bool substitutes;
	const char *space;                 /* or NULL */
	const struct label *value_sources; /* kinds and names in substituteFrom, the last one first */
	struct variable_set variables;

	uint32_t visit;
};

struct kustomizations {
	struct arena arena;
	kustomization_list all;
	struct table by_folder; /* also has the folders without one */
	struct table by_file;   /* those that list a file, or that it is */
	struct table searched;  /* repositories */
	uint32_t visits;
};

/* ---- kustomizations.c ---- */

/* Reads all that can include a file. `top` is its repository, or what stands for one. */
void kustomizations_find(struct kustomizations *k, const char *path, const char *top);
/* Adds the resources of Flux and Argo CD in a file that change what they deploy. */
void kustomizations_add_deployers(struct kustomizations *k, const struct source *source,
                                  const char *path, const char *top);
/* Lists those that include a file or are that file, directly or through others. */
void kustomizations_above(struct kustomizations *k, const char *path, kustomization_list *ret);
/* Lists a kustomization and all that it includes. */
void kustomizations_below(struct kustomizations *k, struct kustomization *top,
                          kustomization_list *ret);
/* Returns whether it is an overlay that no other kustomization includes. */
bool kustomization_is_outermost(const struct kustomization *one);
/* Lists what may change the resources of a file. `is_built`: Kustomize has done its part. */
void kustomization_list_changes(struct kustomizations *k, const char *path, bool is_built,
                                kustomize_change_list *ret);
/* Returns the variables of all that deploy a file, or NULL. */
const struct variable_set *kustomization_list_variables(struct kustomizations *k, const char *path);
/* Returns a path for messages: relative to the working directory, if it is inside. */
const char *kustomization_name_of_path(struct arena *a, const char *path);
void kustomizations_release(struct kustomizations *k);

/* ---- kustomization_file.c ---- */

/* Like yaml_get, but it ignores the case of keys, as Kustomize does. */
const struct yaml_node *kustomization_field(const struct yaml_node *mapping, const char *name);
/* Reads the file at `path` of a kustomization. Whatever isn't understood is an obstacle. */
void kustomization_read(struct arena *a, struct kustomization *ret);
/* Reads its resources and patches, the first time. What can't be read counts as a workload. */
enum overlay_content kustomization_content(struct kustomization *one);
/* Adds the changes of a mapping with the keys of a kustomization. */
void kustomization_read_changes(struct arena *a, const struct yaml_node *mapping,
                                struct kustomization *ret);

#endif
