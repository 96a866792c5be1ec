/* overlay_build - runs Kustomize on an overlay, and traces what it built back to the files */
#ifndef INPUT_KUSTOMIZE_OVERLAY_BUILD_H
#define INPUT_KUSTOMIZE_OVERLAY_BUILD_H

#include "input/kustomize/kustomizations.h"

/* ---- overlay_build.c ---- */

bool kustomize_is_installed(void);

enum build_result { BUILD_DONE, BUILD_FAILED, BUILD_NO_TOOL, BUILD_STOPPED };

/*
 * Runs Kustomize, and sets `ret` to its output. With BUILD_FAILED, adds the reason to `why`.
 * BUILD_STOPPED means that the work was interrupted. Nothing that the overlay includes may have an
 * obstacle.
 */
enum build_result overlay_build(const struct kustomization *overlay, struct work_limit *work_limit,
                                struct source *ret, struct strbuf *why);

/* ---- overlay_inputs.c ---- */

/* An input of a build: a file, or a patch that is written inline in a file. */
struct origin_file {
	const char *path;
	struct source source;
	struct yaml_tree tree;
	enum origin_role { ORIGIN_RESOURCE, ORIGIN_PATCH, ORIGIN_KUSTOMIZATION } role;
	const struct origin_file *outer; /* for an inline patch, the file that has it; else NULL */
	struct src_pos outer_pos;
};

/* A value that a kustomization writes into resources. */
struct override {
	const struct origin_file *file;
	const char *kind, *name, *labels; /* select the resources; NULL: any */
	bool has_other_conditions;        /* it may skip some of the selected resources */
	const char *field;                /* where it writes: "spec/replicas", or "" for the top */
	char separator;                   /* the character between the keys in `field` */
	const struct yaml_node *value;
	bool is_copy; /* `value` is only the instruction to copy another field */
};

/* The output of a build, and what went into it. */
struct origins {
	struct yaml_tree built;
	VEC(struct origin_file *) files; /* in the order of their roles */
	VEC(struct override) overrides;  /* in the order in which Kustomize applies them */
};

/*
 * Parses the output of a build and its inputs. `parts` has the overlay first, and then all
 * kustomizations that it includes.
 */
void origins_read(struct origins *ret, const struct source *built, const kustomization_list *parts);
void origins_release(struct origins *o);

/* ---- overlay_origins.c: both take a position in the output ---- */

struct value_origin {
	const struct origin_file *file; /* NULL: unknown */
	struct src_pos pos;
};

/* Returns where the value at `pos` was set, or else the closest position in its resource. */
struct value_origin origins_find(const struct origins *o, struct src_pos pos);
/* Returns the closest place in a manifest, even if a kustomization overrides its value. */
struct value_origin origins_find_in_manifests(const struct origins *o, struct src_pos pos);

#endif
