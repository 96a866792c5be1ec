/* values - reads the values in the definition of a system from a tree, and reports wrong ones */
#include "base/text.h"
#include "systems/values_p.h"

const char *product_text(struct product_reader *r, const struct yaml_node *node)
{
	const char *text = yaml_text(node);

	if (text)
		return arena_strdup(r->arena, text);
	load_error(r->errors, WRONG_TYPE, node->pos, "expected text, found %s",
	           (const char *[]){"nothing", "a list", "a mapping"}[node->kind]);
	return NULL;
}

struct text_array product_texts(struct product_reader *r, const struct yaml_node *node)
{
	CLEANUP(vec_release) VEC(const char *) texts = {0};

	if (node->kind == YAML_LIST) {
		YAML_EACH(item, node)
			vec_push(&texts, product_text(r, item));
	} else {
		vec_push(&texts, product_text(r, node));
	}
	VEC_KEEP(text, &texts, *text);
	vec_push(&texts, NULL);
	return (struct text_array){ARENA_COPY(r->arena, &texts), (uint32_t)texts.len - 1};
}

unsigned product_word(struct product_reader *r, const char *key, const struct yaml_node *node,
                      const char *const *words)
{
	const char *text = product_text(r, node);
	CLEANUP(sb_release) struct strbuf all = {0};

	if (!text)
		return 0;
	for (unsigned i = 0; words[i]; i++) {
		if (text_is_same_word(words[i], text))
			return i;
		sb_addf(&all, "%s%s", i ? ", " : "", words[i]);
	}
	struct diag *d = load_error(r->errors, UNKNOWN_WORD, node->pos, "'%s' is not valid for '%s'",
	                            load_shown_text(r->errors, text), key);
	load_error_hint(r->errors, d, "write one of: %s", sb_text(&all));
	return 0;
}

bool product_flag(struct product_reader *r, const char *key, const struct yaml_node *node)
{
	return product_word(r, key, node, WORDS("false", "true"));
}

const struct yaml_node *read_embedded_yaml(struct yaml_tree *tree, const char *name,
                                           const char *text, size_t len)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct source source;

	source_from_text(&source, name, text, len);
	yaml_tree_read(tree, &source, &diags);
	source_release(&source);
	return tree->documents.len ? *tree->documents.at : NULL;
}

int index_of_key(struct product_reader *r, const struct yaml_node *key, const char *const *keys)
{
	struct did_you_mean s = did_you_mean_begin(key->text);

	for (int i = 0; keys[i]; i++) {
		if (!strcmp(keys[i], key->text))
			return i;
		did_you_mean_offer(&s, keys[i]);
	}
	struct diag *d = load_error(r->errors, UNKNOWN_KEY, key->pos, "unknown key '%s'",
	                            load_shown_text(r->errors, key->text));
	load_error_suggest(r->errors, d, &s);
	return -1;
}

bool is_of_kind(struct product_reader *r, const struct yaml_node *node, enum yaml_kind kind,
                const char *expected)
{
	if (node->kind != kind)
		load_error(r->errors, WRONG_TYPE, node->pos, "expected %s", expected);
	return node->kind == kind;
}
