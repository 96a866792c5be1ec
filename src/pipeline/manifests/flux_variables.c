/*
 * flux_variables - finds the values that a Kustomization of Flux substitutes
 *
 * Later entries of substituteFrom override earlier ones, and `substitute` overrides them all.
 */
#include "base/text.h"
#include "kubernetes/pods/labels.h"
#include "pipeline/manifests/manifest_check.h"

/* A ConfigMap or a Secret. */
struct value_source {
	const struct checked_manifest *file;
	const struct yaml_node *node;
};

struct value_sources {
	VEC(struct value_source) all;
	VEC(struct yaml_tree) trees;
};

static void read_sources(const struct manifest_check *m, struct value_sources *ret)
{
	VEC_EACH(f, &m->files) {
		CLEANUP(diag_release) struct diag_list ignored = {0};
		const char *text = (*f)->source.text;
		struct yaml_tree tree;

		if (!(*f)->real_path || (!strstr(text, "ConfigMap") && !strstr(text, "Secret")))
			continue;
		yaml_tree_read_manifest(&tree, &(*f)->source, &ignored);
		VEC_EACH(document, &tree.documents)
			if (text_is_any_of(yaml_text(yaml_get(*document, "kind")), "ConfigMap", "Secret"))
				vec_push(&ret->all, (struct value_source){*f, *document});
		vec_push(&ret->trees, tree);
	}
}

static bool is_named(const struct value_source *s, const struct kustomization *deployer,
                     const struct label *reference)
{
	const char *namespace = yaml_text(yaml_path(s->node, "metadata.namespace"));

	return yaml_is(yaml_get(s->node, "kind"), reference->key) &&
	       yaml_is(yaml_path(s->node, "metadata.name"), reference->value) &&
	       (!namespace || !deployer->namespace || !strcmp(namespace, deployer->namespace));
}

/* `all` has the values of other files with the same resource. Where they differ, neither counts. */
static const struct label *add_values(struct arena *a, const struct yaml_node *mapping,
                                      bool is_readable, const struct label *all)
{
	const struct label *others = all;

	YAML_EACH(key, mapping) {
		const char *value = yaml_text(key->value);

		if (!yaml_text(key) || !value)
			continue;
		const char *other = label_value(others, key->text);

		if (!is_readable || (other && strcmp(other, value) != 0))
			value = UNKNOWN_VALUE;
		all = label_new(a, arena_strdup(a, key->text), arena_strdup(a, value), all);
	}
	return all;
}

/* Puts `over` before `rest`, in its own order. */
static const struct label * override(struct arena *a, const struct label *over,
                                     const struct label *rest)
{
	CLEANUP(vec_release) VEC(const struct label *) all = {0};

	for (; over; over = over->next)
		vec_push(&all, over);
	for (size_t i = all.len; i--;)
		rest = label_new(a, all.at[i]->key, all.at[i]->value, rest);
	return rest;
}

/* Each cluster can have a resource of that name, so those nearest to the deployer count. */
static void apply_reference(struct arena *a, const struct value_sources *sources,
                            struct kustomization *deployer, const struct label *reference)
{
	const struct label *values = NULL;
	unsigned nearest = 0;

	VEC_EACH(s, &sources->all)
		if (is_named(s, deployer, reference))
			nearest = MAX(nearest,
			              manifest_count_common_directories(s->file->real_path, deployer->path));
	if (!nearest)
		deployer->variables.unseen = arena_printf(a, "%s %s", reference->key, reference->value);
	VEC_EACH(s, &sources->all) {
		if (!is_named(s, deployer, reference) ||
		    manifest_count_common_directories(s->file->real_path, deployer->path) < nearest)
			continue;
		const bool is_plain = !yaml_get(s->node, "sops");

		values = add_values(a, yaml_get(s->node, "data"),
		                    is_plain && !strcmp(reference->key, "ConfigMap"), values);
		values = add_values(a, yaml_get(s->node, "stringData"), is_plain, values);
		deployer->is_changed |= !s->file->is_unchanged;
	}
	deployer->variables.values = override(a, deployer->variables.values, values);
}

void flux_variables_find(struct manifest_check *m)
{
	struct value_sources sources = {0};
	bool is_needed = false;

	VEC_EACH(one, &m->kustomizations.all)
		is_needed |= (*one)->value_sources != NULL;
	if (is_needed)
		read_sources(m, &sources);
	VEC_EACH(one, &m->kustomizations.all)
		for (const struct label *reference = (*one)->value_sources; reference;
		     reference = reference->next)
			apply_reference(&m->arena, &sources, *one, reference);
	VEC_EACH(tree, &sources.trees)
		yaml_tree_release(tree);
	free_all(sources.all.at, sources.trees.at);
}
