/* comparisons - describes how often real clusters agreed with a built-in system */
#include <string.h>

#include "base/mem.h"
#include "loader/builtin_systems.h"
#include "yaml/tree.h"

/* Says in which direction the program was wrong, if it was. */
static void add_directions(struct strbuf *sb, const struct yaml_node *compared)
{
	const char *optimistic = yaml_text(yaml_get(compared, "optimistic"));
	const char *pessimistic = yaml_text(yaml_get(compared, "pessimistic"));

	if (strcmp(optimistic, "0") != 0 || strcmp(pessimistic, "0") != 0)
		sb_addf(sb, "# The forecast is optimistic in %s and pessimistic in %s.\n", optimistic,
		        pessimistic);
}

void sb_add_comparison(struct strbuf *sb, const struct embedded *comparisons, const char *system)
{
	CLEANUP(source_release) struct source source;
	CLEANUP(yaml_tree_release) struct yaml_tree tree;
	CLEANUP(diag_release) struct diag_list diags = {0};

	source_from_text(&source, comparisons->name, comparisons->text, comparisons->len);
	yaml_tree_read(&tree, &source, &diags);
	const struct yaml_node *compared =
		tree.documents.len ? yaml_get(tree.documents.at[0], system) : NULL;
	const struct yaml_node *differences = yaml_get(compared, "differences");
	if (!compared) {
		sb_add(sb, "# Not compared with a real cluster.\n");
		return;
	}
	sb_addf(sb, "# Compared with %s: %s of %s steps agree.\n",
	        yaml_text(yaml_get(compared, "product")), yaml_text(yaml_get(compared, "agree")),
	        yaml_text(yaml_get(compared, "steps")));
	add_directions(sb, compared);
	if (yaml_first(differences))
		sb_add(sb, "# Known differences:\n");
	YAML_EACH(item, differences)
		sb_addf(sb, "#   - %s\n", yaml_text(item));
}
