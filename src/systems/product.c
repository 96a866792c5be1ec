/* product - reads the keys of a system that describe its product */
#include "systems/product.h"

#include "base/text.h"
#include "systems/values_p.h"

#define LONGEST_SHARD_NAME 30

/* The name becomes a part of sentences and headings. */
static bool is_shard_name(const char *text)
{
	const size_t len = strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz- ");

	return len && len <= LONGEST_SHARD_NAME && !text[len];
}

static struct shard_name read_shard_name(struct product_reader *r, const struct yaml_node *node)
{
	const struct text_array forms = product_texts(r, node);
	bool is_valid = forms.n == 1 || forms.n == 2;

	ARRAY_EACH(form, forms.at, forms.n)
		is_valid &= is_shard_name(*form);
	if (!is_valid) {
		struct diag *d = load_error(r->errors, WRONG_TYPE, node->pos,
		                            "'shard_name' requires a word of at most %d letters",
		                            LONGEST_SHARD_NAME);
		load_error_hint(r->errors, d, "write 'shard_name: partition', or both forms: [index, indexes]");
		return (struct shard_name){0};
	}
	if (forms.n == 2)
		return (struct shard_name){forms.at[0], forms.at[1]};
	return (struct shard_name){forms.at[0], arena_printf(r->arena, "%ss", forms.at[0])};
}

void product_read_key(struct product_reader *r, struct product *product, const char *key,
                      const struct yaml_node *value)
{
	if (!strcmp(key, "names")) {
		product->names = product_texts(r, value);
	} else if (!strcmp(key, "shard_name")) {
		product->shard_name = read_shard_name(r, value);
	} else if (!strcmp(key, "purpose")) {
		product->purpose = product_word(r, key, value, WORDS("data", "routing", "control"));
		product->states_purpose = true;
	} else if (!strcmp(key, "general")) {
		product->general = GENERAL_QUORUM + product_word(r, key, value, WORDS("quorum", "instances"));
	} else if (!strcmp(key, "late")) {
		product->is_late = product_flag(r, key, value);
	} else if (!strcmp(key, "late_params")) {
		product->late_params = product_texts(r, value);
	} else if (!strcmp(key, "offers")) {
		product->offers = read_offers(r, value);
	} else if (!strcmp(key, "recovery")) {
		product->procedures = read_procedures(r, value);
	} else if (!strcmp(key, "kubernetes")) {
		product->pods = read_pod_signs(r, value);
	}
}

bool product_has_same_word(const struct text_array *words, const char *word)
{
	ARRAY_EACH(listed, words->at, words->n)
		if (text_is_same_word(*listed, word))
			return true;
	return false;
}
