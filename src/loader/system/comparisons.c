/* comparisons - describes how often real clusters agreed with a built-in system */
#include <string.h>

#include "base/mem.h"
#include "loader/builtin_systems.h"
#include "yaml/tree.h"

/* Returns the mapping of systems, or NULL. It lives as long as the source and the tree. */
static const struct yaml_node *read_comparisons(const struct embedded *comparisons,
                                                struct source *source, struct yaml_tree *tree)
{
	CLEANUP(diag_release) struct diag_list diags = {0};

	source_from_text(source, comparisons->name, comparisons->text, comparisons->len);
	yaml_tree_read(tree, source, &diags);
	return tree->documents.len ? tree->documents.at[0] : NULL;
}

const struct system_comparison *system_comparisons(struct arena *arena)
{
	CLEANUP(source_release) struct source source;
	CLEANUP(yaml_tree_release) struct yaml_tree tree;
	const struct yaml_node *systems = read_comparisons(&embedded_comparisons, &source, &tree);
	size_t n = 0;

	YAML_EACH(key, systems)
		n++;
	struct system_comparison *list = arena_alloc(arena, (n + 1) * sizeof(*list));
	list[n] = (struct system_comparison){0};
	n = 0;
	YAML_EACH(key, systems)
		list[n++] = (struct system_comparison){
			.system = arena_strdup(arena, key->text),
			.product = arena_strdup(arena, yaml_text(yaml_get(key->value, "product"))),
		};
	return list;
}

const char *system_compared_product(const struct system_comparison *compared, const char *system)
{
	for (; compared->system; compared++)
		if (!strcmp(compared->system, system))
			return compared->product;
	return NULL;
}

/* Adds "#   new scenarios: 9 of 12 steps agree, 1 optimistic, 2 pessimistic". */
static void add_counts(struct strbuf *sb, const char *label, const struct yaml_node *counts)
{
	sb_addf(sb, "#   %s: %s of %s steps agree, %s optimistic, %s pessimistic\n", label,
	        yaml_text(yaml_get(counts, "agree")), yaml_text(yaml_get(counts, "steps")),
	        yaml_text(yaml_get(counts, "optimistic")), yaml_text(yaml_get(counts, "pessimistic")));
}

void sb_add_comparison(struct strbuf *sb, const struct embedded *comparisons, const char *system)
{
	CLEANUP(source_release) struct source source;
	CLEANUP(yaml_tree_release) struct yaml_tree tree;
	const struct yaml_node *compared =
		yaml_get(read_comparisons(comparisons, &source, &tree), system);
	const struct yaml_node *unseen = yaml_get(compared, "unseen");
	const struct yaml_node *differences = yaml_get(compared, "differences");

	if (!compared) {
		sb_add(sb, "# Not compared with a real cluster.\n");
		return;
	}
	sb_addf(sb, "# Compared with %s:\n", yaml_text(yaml_get(compared, "product")));
	if (unseen)
		add_counts(sb, "new scenarios", unseen);
	add_counts(sb, "scenarios that the rules were fitted to", compared);
	if (yaml_first(differences))
		sb_add(sb, "# Known differences:\n");
	YAML_EACH(item, differences)
		sb_addf(sb, "#   - %s\n", yaml_text(item));
}
